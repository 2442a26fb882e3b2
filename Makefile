# Each target prepares what it needs: a .venv from this machine's Python, uv if it is there.

PORT ?= 8080
VENV := .venv
BIN := $(VENV)/bin
# uv's installer puts it into ~/.local/bin, which the present shell may not search yet.
UV := $(shell PATH="$$PATH:$$HOME/.local/bin"; command -v uv)

NEW_ENOUGH := import sys; sys.exit(sys.version_info < (3, 14))
# python-crfsuite has no wheel for a newer Python, where it must be compiled.
HAS_WHEELS := import sys; sys.exit(sys.version_info[:2] != (3, 14))
HAS_COMPILER := import os, shutil, sys, sysconfig; \
  compiler = os.getenv("CXX") or sysconfig.get_config_var("CXX"); \
  sys.exit(not shutil.which(compiler.split()[0]))

# Many images set it; each process of the tests would compile the whole program anew.
unexport PYTHONDONTWRITEBYTECODE

define THIDUA
#!/bin/sh
exec '$(abspath $(BIN)/python)' -P -c 'import sys
sys.path.insert(0, "$(CURDIR)")
sys.argv[0] = "thidua"
from bot.__main__ import main
main()' "$$@"
endef
export THIDUA

# Shell functions for the first installation. PYTHON names an interpreter; otherwise one is chosen.
define PYTHONS
# Prints the first Python that passes a check. pyenv's own folders are searched too, because
# .python-version hides every other version from its shims.
find_python() (
  pyenv_root=$$(pyenv root 2>/dev/null)
  IFS=:
  for folder in $$PATH $${pyenv_root:+"$$pyenv_root"/versions/3.*/bin}; do
    for name in $(if $(PYTHON),"$(PYTHON)",python3 python3.14 python3.15); do
      case $$name in */*) python=$$name ;; *) python=$$folder/$$name ;; esac
      if "$$python" -c "$$1" 2>/dev/null; then
        echo "$$python"
        exit 0
      fi
    done
  done
  exit 1
)

create_venv() {
  if [ -n "$(UV)" ]; then
    "$(UV)" venv -q --seed --python "$$1" $(VENV) && return
  else
    "$$1" -m venv $(VENV) && return
  fi
  rm -rf $(VENV)
  return 1
}

name_ways_to_wheels() {
  if command -v pyenv >/dev/null; then
    echo "  pyenv install 3.14"
  fi
  if [ -n "$(UV)" ]; then
    echo "  $(UV) python install 3.14"
  else
    echo "  curl -LsSf https://astral.sh/uv/install.sh | sh   # uv then fetches 3.14"
  fi
}

choose_python() {
  if python=$$(find_python '$(HAS_WHEELS)'); then
    create_venv "$$python"
    return
  fi
  if [ -z "$(PYTHON)" ] && [ -n "$(UV)" ]; then
    echo "Asking uv for Python 3.14."
    create_venv 3.14 && return
  fi
  python=$$(find_python '$(NEW_ENOUGH)')
  if [ -n "$$python" ] && "$$python" -c '$(HAS_COMPILER)'; then
    echo "Using $$python, for which one library is compiled. This takes a minute or two."
    create_venv "$$python"
    return
  fi
  echo "Python 3.14 is needed, or 3.15 with a C++ compiler."
  echo "Run one of these, and then make again$(if $(PYTHON), without PYTHON=):"
  name_ways_to_wheels
  if [ -n "$$python" ] && command -v apt-get >/dev/null; then
    echo "  sudo apt-get install g++"
  fi
  return 1
}

# A half-made environment would tie the next try to its Python.
undo_first_installation() {
  if [ -e $(VENV)/.run ]; then
    return
  fi
  if ! $(BIN)/python -c '$(HAS_WHEELS)'; then
    echo "If python-crfsuite failed to compile, get Python 3.14 with one of these, and run make again:"
    name_ways_to_wheels
  fi
  rm -rf $(VENV)
}
endef
export PYTHONS

ifeq ($(UV),)
INSTALL = $(BIN)/python -m pip install -q --disable-pip-version-check --require-hashes $(COMPILE)
else
INSTALL = "$(UV)" pip install -q --python $(BIN)/python --require-hashes
endif
# Tests compile the few modules that they import; a service may not write beside its libraries.
$(VENV)/.dev: COMPILE = --no-compile

NOT_INSTALLED := echo "The libraries were not installed; the lines above say why."

PYTEST = $(BIN)/python -m pytest -n auto --dist loadfile --no-loadscope-reorder \
  $(SUBJECT:%=--subject=%) $(WITHOUT:%=--without=%) $(SHARD:%=--shard=%) $(SEEDS:%=--seeds=%) \
  $(STEPS:%=--steps=%) $(SLIPS:%=--slips=%) $(DURATIONS:%=--durations=%) $(if $(GUARDS),-p tests.guards)
FEATURES := practices movements announcements consultation pledges reports meetings honours elections dossier autopilot
CONVERSATIONS := $(addprefix tests/,home people criteria scoring year voting reminders record $(FEATURES))

.DEFAULT_GOAL := help
.PHONY: help demo demo-empty demo-text run install test test-ci test-all test-slow test-install test-windows pages replay release-check bench screenshots lint lock words intents migration clean

help: ## this list
	@grep -E '^[a-z-]+:.*## ' $(MAKEFILE_LIST) | sed 's/:.*## /\t/' | expand -t 15

demo: $(BIN)/thidua ## a tour and three clusters in the browser, without a token (PORT=8080)
	$(BIN)/thidua demo --port $(PORT)

demo-empty: $(BIN)/thidua ## start a cluster of your own in imitated chats, without a token (LANGUAGE=en or vi)
	$(BIN)/thidua demo --empty --port $(PORT)

# Systems set LANGUAGE too, so it is an option only if it was typed here.
demo-text: $(BIN)/thidua ## the tour in this terminal, without a browser (LANGUAGE=en or vi)
	@$(BIN)/thidua demo --text$(if $(filter command line,$(origin LANGUAGE)), --language $(LANGUAGE))

run: $(BIN)/thidua ## the bot itself: the page, and each chat whose token is in .env
	$(if $(filter command line,$(origin PORT)),WEB_LISTEN=127.0.0.1:$(PORT) )$(BIN)/thidua run

# A service cannot write into the checkout, and would compile the source at every start.
install: $(BIN)/thidua ## the command line alone: .venv/bin/thidua
	$(BIN)/python -m compileall -q -j 0 bot handlers models

test: $(VENV)/.dev ## the rules, and each main job in Zalo and Telegram
	$(PYTEST) --tier=quick
	@echo "That was the quick tier. make test-all runs everything; SUBJECT=voting narrows it."

test-ci: $(VENV)/.dev ## what CI runs after make lint and make test
	$(PYTEST) --tier=ci

# Only a whole run can tell which guards no test reaches.
test-all: GUARDS = $(if $(SUBJECT)$(WITHOUT)$(SHARD),,1)
test-all: $(VENV)/.dev ## every test, with PostgreSQL, browsers and LibreOffice (SUBJECT=voting)
	@rm -rf .guards
	$(PYTEST)
	$(if $(SUBJECT)$(WITHOUT)$(SHARD),,$(BIN)/python -m tests.guards check)

test-slow: $(VENV)/.dev ## only what make test leaves out
	$(PYTEST) --tier=slow

test-install: $(VENV)/.dev ## install the last release by pip, pipx and uv, upgrade, clean the caches (needs an index)
	$(BIN)/python -m pytest tests/operations/real_installs.py

test-windows: $(VENV)/bin/python ## from set-up to a restored backup, under Wine (needs MinGW, micromamba)
	tests/windows/wine.sh $(BIN)/python

pages: $(VENV)/.dev ## the conversation tests once more, with everybody on the page
	$(PYTEST) --page everybody -k 'not postgresql' --ignore-glob='*/rules/*' $(CONVERSATIONS)

replay: $(VENV)/.dev ## what the conversations say differently in another checkout (OTHER=../old SUBJECT=zalo)
	$(if $(OTHER),,$(error Name the other checkout: make replay OTHER=../old))
	$(BIN)/python -m tests.replay "$(OTHER)" $(SUBJECT:%=tests/%)

release-check: $(VENV)/.dev ## every check that has not yet passed at this commit (PARTS="lint slips")
	$(BIN)/python -m tests.release_check $(PARTS)

bench: $(VENV)/.dev ## measure, on SQLite and PostgreSQL, beside a minimal aiohttp bot
	$(BIN)/python -m tests.bench

screenshots: $(VENV)/.dev ## make the pictures of the guides and the docs anew (needs Chromium)
	$(BIN)/python -m tests.page.picture

lint: $(VENV)/.dev ## style, types and contracts
	$(BIN)/python -m pytest -q tests/test_style.py
	$(BIN)/mypy

words: $(VENV)/.dev ## collect the messages of the code into the catalogues
	$(BIN)/python -m tests.words

intents: $(VENV)/.dev ## train the models that read typed requests (five minutes)
	$(INSTALL) -r tests/intents/training/requirements.lock || { $(NOT_INSTALLED); exit 1; }
	$(BIN)/python -m tests.intents.training

migration: $(VENV)/.dev ## draft the next migration from the tables (NAME="Add a caption")
	$(BIN)/python -m tests.new_migration "$(NAME)"

LOCK := uv pip compile -q --upgrade --universal --python-version 3.14 --generate-hashes \
  --no-emit-index-url --no-header --no-annotate

lock: ## resolve the dependencies anew (needs uv); what tests add bounds what runs
	$(LOCK) pyproject.toml --group dev -o tests/requirements.lock
	$(LOCK) pyproject.toml -c tests/requirements.lock -o requirements.lock
	$(LOCK) --group training -o tests/intents/training/requirements.lock

clean: ## remove what the targets made
	rm -rf $(VENV) .mypy_cache .ruff_cache .pytest_cache .import_linter_cache .hypothesis .guards .release .replay .wine
	find bot handlers models tests -name __pycache__ -prune -exec rm -r {} +

$(VENV)/bin/python:
	@eval "$$PYTHONS"; choose_python

$(VENV)/.run: requirements.lock | $(VENV)/bin/python
	@$(BIN)/python -c '$(NEW_ENOUGH)' || { \
	  echo "$(VENV) was made with a Python before 3.14. Run make clean, then make again."; exit 1; }
	@echo "Installing the libraries into $(VENV)."
	@eval "$$PYTHONS"; $(INSTALL) -r requirements.lock || { \
	  $(NOT_INSTALLED); undo_first_installation; exit 1; }
	@touch $@

$(BIN)/thidua: Makefile | $(VENV)/.run
	@printf '%s\n' "$$THIDUA" > $@ && chmod +x $@

$(VENV)/.dev: tests/requirements.lock $(BIN)/thidua
	@echo "Installing the libraries of the tests."
	@$(INSTALL) -r tests/requirements.lock || { $(NOT_INSTALLED); exit 1; }
	@touch $@
