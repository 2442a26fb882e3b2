"""A start loads the libraries of the configured channels, and none that can wait for its use."""

import re
from pathlib import Path

import pytest

from tests.bench import programs

LIBRARIES = {"telegram", "aiohttp", "httpx", "smtplib", "webpush"} | {
    *("docx", "lxml", "openpyxl", "xlrd", "xlsxwriter"),
    *("pdfplumber", "pypdfium2", "typst", "PIL"),
    *("alembic", "icalendar", "markdown_it"),
}
SET_UP_CHANNELS = """
import bot.serving.serve
from bot.config import load_config
assert bot.serving.serve.create_notifiers(load_config(), None, None)
"""


def list_loaded(program):
    """Return the libraries that a program run with `-X importtime` has imported."""
    log = Path(program.log.name).read_text()
    return LIBRARIES.intersection(re.findall(r"^import time:.*\| +(\w+)$", log, re.MULTILINE))


def run_server(folder, database_url, **settings):
    """Start the server, open its page, stop it, and return the libraries that it loaded."""
    port, monitor = programs.free_port(), programs.free_port()
    program = programs.Program(
        folder, "bot", "-X", "importtime", "-m", "bot", "run",
        DATABASE_URL=database_url, WEB_LISTEN=f"127.0.0.1:{port}",
        MONITOR_LISTEN=f"127.0.0.1:{monitor}",
        TELEGRAM_API_URL=f"http://127.0.0.1:{programs.free_port()}", **settings,
    )  # fmt: skip
    try:
        programs.wait_for(monitor, "/ready", program)
        programs.wait_for(port, "/", program)
    finally:
        program.stop()

    assert program.process.returncode == 0
    return list_loaded(program)


@pytest.mark.parametrize(
    ("settings", "expected"),
    [
        pytest.param({}, set(), id="page"),
        pytest.param({"SMTP_HOST": "127.0.0.1", "SMTP_SENDER": "a@b.vn"}, {"smtplib"}, id="mail"),
        pytest.param(
            {"TELEGRAM_TOKEN": programs.TOKEN}, {"telegram", "aiohttp", "httpx"}, id="telegram"
        ),
    ],
)
def test_a_running_server_has_loaded_only_its_channels(sqlite_url, tmp_path, settings, expected):
    assert run_server(tmp_path, sqlite_url, **settings) == expected


def test_web_push_is_loaded_only_at_the_first_start_to_make_its_key(sqlite_url, tmp_path):
    assert run_server(tmp_path, sqlite_url, PUBLIC_URL="https://localhost") == {"webpush"}
    (tmp_path / "bot.log").unlink()
    assert run_server(tmp_path, sqlite_url, PUBLIC_URL="https://localhost") == set()


@pytest.mark.parametrize(
    "names",
    [
        ["ZALO_BOT_TOKEN"],
        ["ZALO_OA_APP_ID", "ZALO_OA_SECRET", "ZALO_OA_SECRET_KEY", "ZALO_OA_REFRESH_TOKEN"],
    ],
    ids=["bot", "official account"],
)
def test_zalo_loads_only_httpx(tmp_path, names):
    """The server is not started here, because it would call Zalo."""
    settings = {name: "123456" if name.endswith("ID") else "123456:secret" for name in names}
    program = programs.Program(
        tmp_path, "bot", "-X", "importtime", "-c", SET_UP_CHANNELS,
        PUBLIC_URL="https://localhost", **settings,
    )  # fmt: skip
    try:
        assert program.process.wait(120) == 0
    finally:
        program.kill()

    assert list_loaded(program) == {"httpx"}
