"""Scripts get the old names of released versions, and the bot itself runs without them."""

import os
import subprocess
import sys
from contextlib import ExitStack
from pathlib import Path

import pytest

from bot.files.worker_pool import Workers
from models.released import has_import_hook
from tests.bench import programs
from tests.bench.clients.people import gather_people
from tests.import_hook import NEED_HOOK

ROOT = Path(__file__).parent.parent
REPORT_AT_EXIT = """
import atexit

@atexit.register
def report():
    from handlers.practices.practice import show_practice
    from handlers.screen import Screen
    from importlib.util import find_spec

    is_wrapped = hasattr(show_practice, "__wrapped__")
    print(bool(find_spec("models.post")), hasattr(Screen, "noticing"), is_wrapped)
"""


def run_python(*arguments, cwd=ROOT, **variables):
    environment = {
        name: value for name, value in os.environ.items() if not name.startswith("PYTEST_")
    }
    result = subprocess.run(
        [sys.executable, *arguments],
        cwd=cwd,
        env=environment | variables,
        capture_output=True,
        text=True,
        check=False,
    )
    assert result.returncode == 0, result.stdout + result.stderr
    return result.stdout.splitlines()


def test_the_released_names_and_calls_pass_their_tests(pytestconfig, tmp_path):
    guards = ["-p", "tests.guards"] if pytestconfig.pluginmanager.has_plugin("tests.guards") else []
    files = [f"tests/{name}" for name in NEED_HOOK]

    lines = run_python("-m", "pytest", "-q", f"--basetemp={tmp_path}", *guards, *files)

    assert " passed" in lines[-1]


@pytest.mark.parametrize(
    ("start", "has_old_names"),
    [
        (("-m", "bot"), False),
        (("-c", "from bot.launcher import main; main()"), False),
        (("-c", "from bot.__main__ import main; main()"), True),
        (("-c", "import runpy; runpy.run_module('bot', run_name='__main__')"), True),
    ],
    ids=["module", "thidua", "script", "script-with-runpy"],
)
def test_only_a_script_that_starts_the_program_has_old_names(tmp_path, start, has_old_names):
    (tmp_path / "sitecustomize.py").write_text(REPORT_AT_EXIT)

    lines = run_python(*start, "--help", PYTHONPATH=str(tmp_path))

    assert lines[-1].split() == [str(has_old_names)] * 3


async def test_a_bot_that_a_script_starts_answers_and_keeps_the_old_names(sqlite_url, tmp_path):
    script = f"{REPORT_AT_EXIT}\nfrom bot.__main__ import main; main()"

    def start_script(folder, name, *_arguments, **environment):
        return programs.Program(folder, name, "-c", script, "run", **environment)

    with ExitStack() as stack:
        playground, url = programs.playground(tmp_path)
        stack.callback(playground.stop)
        [person] = await gather_people(url, 1)
        stack.callback(person.wire.close)
        stack.callback(programs.bot(tmp_path, url, sqlite_url, start=start_script).stop)
        await person.send("/start")
        [greeting] = await person.answered()

    assert "mã tham gia" in greeting["text"]
    assert (tmp_path / "bot.log").read_text().splitlines()[-1] == "True True True"


def test_the_tests_and_the_workers_run_without_the_hook():
    assert [has_import_hook(), Workers().run(has_import_hook)] == [False, False]


def test_a_folder_with_fixtures_of_its_own_runs_without_the_hook(tmp_path):
    (tmp_path / "sitecustomize.py").write_text(REPORT_AT_EXIT)

    lines = run_python("-m", "pytest", "--co", "tests/authorization", PYTHONPATH=str(tmp_path))

    assert lines[-1] == "False False False"


def test_the_script_of_the_manual_lists_each_units_sheet(flat, tmp_path):
    page = (ROOT / "docs/design/libraries.md").read_text("utf-8")
    script = page.split("```python\n")[1].split("```")[0]
    flat.open_period()

    lines = run_python(
        "-c", script, cwd=tmp_path, PYTHONPATH=str(ROOT), DATABASE_URL=flat.database.url
    )

    assert len(set(lines)) == 8
    assert [line.split("\t")[2:] for line in lines] == [["draft", "0"]] * 8
