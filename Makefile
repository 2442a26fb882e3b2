# Each target prepares what it needs: a .venv from this machine's Python, uv if it is there.

PORT ?= 8080
NEW_ENOUGH := import sys; sys.exit(sys.version_info < (3, 14))
# python-crfsuite has no wheel for a newer Python, which is therefore used only if it is named.
HAS_WHEELS := import sys; sys.exit(sys.version_info[:2] != (3, 14))
PYTHON ?= $(shell for each in python3 python3.14; do \
  $$each -c '$(HAS_WHEELS)' 2>/dev/null && echo $$each && break; done)
VENV := .venv
BIN := $(VENV)/bin
UV := $(shell command -v uv 2>/dev/null)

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

ifeq ($(UV),)
INSTALL = $(BIN)/python -m pip install -q --disable-pip-version-check --require-hashes $(COMPILE)
else
INSTALL = uv pip install -q --python $(BIN)/python --require-hashes
endif
# Tests compile the few modules that they import; a service may not write beside its libraries.
$(VENV)/.dev: COMPILE = --no-compile

FETCHED = || { echo "The libraries could not be fetched: check the network, then run make again."; exit 1; }

PYTEST = $(BIN)/python -m pytest -n auto --dist loadfile --no-loadscope-reorder \
  $(SUBJECT:%=--subject=%) $(WITHOUT:%=--without=%) $(SHARD:%=--shard=%) $(SEEDS:%=--seeds=%) \
  $(STEPS:%=--steps=%) $(SLIPS:%=--slips=%) $(DURATIONS:%=--durations=%) $(if $(GUARDS),-p tests.guards)
FEATURES := practices movements announcements consultation pledges reports meetings honours elections dossier autopilot
CONVERSATIONS := $(addprefix tests/,home people criteria scoring year voting reminders record $(FEATURES))

.DEFAULT_GOAL := help
.PHONY: help demo demo-text run install test test-ci test-all test-slow test-install test-windows pages replay release-check bench screenshots lint lock words intents migration clean

help: ## this list
	@grep -E '^[a-z-]+:.*## ' $(MAKEFILE_LIST) | sed 's/:.*## /\t/' | expand -t 15

demo: $(BIN)/thidua ## a tour and three clusters in the browser, without a token (PORT=8080)
	$(BIN)/thidua demo --port $(PORT)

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
	$(INSTALL) -r tests/intents/training/requirements.lock $(FETCHED)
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
	@$(or $(PYTHON),false) -c '$(NEW_ENOUGH)' || { \
	  echo "Python 3.14 is needed. Install it, then run make again."; \
	  echo "A newer one needs a C++ compiler. To use it, name it: make run PYTHON=python3"; \
	  exit 1; }
ifeq ($(UV),)
	$(PYTHON) -m venv $(VENV) || { rm -rf $(VENV); exit 1; }
else
	uv venv -q --seed --python $(PYTHON) $(VENV)
endif

$(VENV)/.run: requirements.lock | $(VENV)/bin/python
	@$(BIN)/python -c '$(NEW_ENOUGH)' || { \
	  echo "$(VENV) was made with a Python before 3.14. Run make clean, then make again."; exit 1; }
	$(INSTALL) -r requirements.lock $(FETCHED)
	@touch $@

$(BIN)/thidua: Makefile | $(VENV)/.run
	@printf '%s\n' "$$THIDUA" > $@ && chmod +x $@

$(VENV)/.dev: tests/requirements.lock $(BIN)/thidua
	$(INSTALL) -r tests/requirements.lock $(FETCHED)
	@touch $@
