"""A channel's libraries are loaded only if the channel is configured."""

import re
from pathlib import Path

import pytest

from tests.bench import programs

LIBRARIES = {"telegram", "aiohttp", "httpx", "smtplib", "webpush"}
SET_UP_CHANNELS = """
import bot.serve
from bot.config import load_config
assert bot.serve.bells_of(load_config(), None, None)
"""


def list_loaded(program):
    """Return the libraries that a program run with `-X importtime` has imported."""
    log = Path(program.log.name).read_text()
    return LIBRARIES.intersection(re.findall(r"^import time:.*\| +(\w+)$", log, re.MULTILINE))


@pytest.mark.parametrize(
    ("settings", "expected"),
    [
        pytest.param({}, set(), id="page"),
        pytest.param({"PUBLIC_URL": "https://localhost"}, {"webpush"}, id="push"),
        pytest.param({"SMTP_HOST": "127.0.0.1", "SMTP_SENDER": "a@b.vn"}, {"smtplib"}, id="mail"),
        pytest.param(
            {"TELEGRAM_TOKEN": programs.TOKEN}, {"telegram", "aiohttp", "httpx"}, id="telegram"
        ),
    ],
)
def test_a_running_server_has_loaded_only_its_channels(sqlite_url, tmp_path, settings, expected):
    port, monitor = programs.free_port(), programs.free_port()
    program = programs.Program(
        tmp_path, "bot", "-X", "importtime", "-m", "bot", "run",
        DATABASE_URL=sqlite_url, WEB_LISTEN=f"127.0.0.1:{port}",
        MONITOR_LISTEN=f"127.0.0.1:{monitor}",
        TELEGRAM_API_URL=f"http://127.0.0.1:{programs.free_port()}", **settings,
    )  # fmt: skip
    try:
        programs.wait_for(monitor, "/ready", program)
        programs.wait_for(port, "/", program)
    finally:
        program.stop()

    assert program.process.returncode == 0
    assert list_loaded(program) == expected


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
