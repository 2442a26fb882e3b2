"""`.env` as operators really write it, and what the command line does about it."""

import asyncio
import os
import signal
import subprocess
import sys
from datetime import timedelta
from unittest.mock import AsyncMock

import pytest

from bot.commands.terminal import get_translator
from bot.config import ConfigError, load_config
from bot.settings.installation_folder import read_language_setting
from bot.system.signals import listen_for_stop
from bot.timing.clock import read_system_clock
from models.shared.dates import convert_to_local
from tests.bench.programs import ROOT, free_port
from tests.bot.backups.backup_helpers import touch_nightly_backup
from tests.bot.cli_helpers import ROSTER, called_from, place, run  # noqa: F401 - a fixture for every test


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "cp1258"])
def test_env_is_read_as_notepad_and_powershell_write_it(tmp_path, encoding):
    text = "LANGUAGE=VI\r\nDAYS_OFF=\r\nSMTP_SENDER=Thi đua <thidua@example.vn>\r\n"
    (tmp_path / ".env").write_bytes(text.encode(encoding))
    config = load_config()

    assert (config.language, config.smtp_sender) == ("vi", "Thi đua <thidua@example.vn>")
    assert read_language_setting() == "VI"
    assert "không có tệp" in run("restore", "nothing.tar").stderr


@pytest.mark.parametrize(
    ("setting", "is_terminal", "language"),
    [("", True, "vi"), ("", False, "en"), ("en", True, "en")],
)
def test_a_terminal_gets_the_default_language(monkeypatch, setting, is_terminal, language):
    monkeypatch.setenv("LANGUAGE", setting)
    monkeypatch.setattr(sys.stdout, "isatty", lambda: is_terminal)

    assert get_translator().locale == language


@pytest.mark.parametrize(
    ("in_environment", "in_file", "language"),
    [
        ("en", "vi", "en"),
        ("vi", "en", "vi"),
        (None, "en", "en"),
        ("en_US:en", "vi", "vi"),
        ("en_US:en", "", "en"),
        ("fr_FR:fr", "en", "en"),
        ("fr_FR:fr", "", "vi"),
        ("de:en_GB", "", "en"),
        ("de", "", "vi"),
        ("C.UTF-8", "", "vi"),
    ],
)
def test_the_systems_locales_yield_to_the_operators_language(
    monkeypatch, tmp_path, in_environment, in_file, language
):
    (tmp_path / ".env").write_text(f"LANGUAGE={in_file}\nLOG_LEVEL=INFO\n")
    monkeypatch.delenv("LANGUAGE", raising=False)
    if in_environment:
        monkeypatch.setenv("LANGUAGE", in_environment)
    monkeypatch.setattr(sys.stdout, "isatty", lambda: True)

    assert (load_config().language, get_translator().locale) == (language, language)


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "cp1258"])
def test_passwords_and_paths_in_env_are_read_as_they_were_typed(tmp_path, encoding):
    password, folder = "!@%^&*()~|<>?;", "Tê\u0323p"
    text = f"SMTP_PASSWORD={password}\nFILES_DIR={folder}"
    (tmp_path / ".env").write_bytes(text.encode(encoding))
    config = load_config()

    assert (config.smtp_password.get_secret_value(), config.files_dir.name) == (password, folder)


def test_env_that_has_lost_letters_is_refused_in_a_line(tmp_path):
    text = "SMTP_SENDER=Cụm thi đua <a@example.vn>"
    (tmp_path / ".env").write_bytes(text.encode("cp1258", "replace"))

    with pytest.raises(ConfigError, match="UTF-8"):
        load_config()


def test_vietnamese_help_is_printed_into_a_pipe_with_an_old_code_page():
    env = os.environ | {"PYTHONIOENCODING": "cp1258", "LANGUAGE": "VI"}
    command = [sys.executable, "-m", "bot", "doctor", "--help"]
    process = subprocess.run(command, cwd=ROOT, env=env, capture_output=True, check=True)

    assert "Kiểm tra" in process.stdout.decode()


async def test_ctrl_c_stops_an_event_loop_that_takes_no_signal_handlers(monkeypatch):
    def as_on_windows(*_):
        raise NotImplementedError

    monkeypatch.setattr(asyncio.get_running_loop(), "add_signal_handler", as_on_windows)
    before = {name: signal.getsignal(name) for name in (signal.SIGINT, signal.SIGTERM)}
    try:
        stop = listen_for_stop()
        signal.raise_signal(signal.SIGINT)
        assert await asyncio.wait_for(stop.wait(), 60)
    finally:
        for name, handler in before.items():
            signal.signal(name, handler)


@pytest.mark.parametrize(
    ("name", "good", "bad"),
    [
        ("PUBLIC_URL", "https://a.example.vn:8443/", "https:///thidua"),
        ("PUBLIC_URL", "http://[::1]:8080", "https://a.example.vn?x"),
        ("PUBLIC_URL", "http://192.168.1.10", "https://"),
        ("TRUSTED_PROXIES", "10.0.0.5, 172.16.0.0/12 ::1", "*"),
    ],
)
def test_addresses_are_checked(monkeypatch, name, good, bad):
    monkeypatch.setenv(name, good)
    load_config()
    monkeypatch.setenv(name, bad)

    with pytest.raises(ConfigError, match=name) as refused:
        load_config()
    assert "Value error" not in str(refused.value)


def test_a_path_in_the_public_address_is_a_warning(monkeypatch):
    monkeypatch.setenv("WEB_LISTEN", f"127.0.0.1:{free_port()}")
    monkeypatch.setattr("bot.serving.serve.serve_until_stopped", serve := AsyncMock())
    monkeypatch.setenv("PUBLIC_URL", "https://thidua.example/")
    assert "has a path" not in run("run").output
    monkeypatch.setenv("PUBLIC_URL", "https://thidua.example/thidua/")

    result, doctor = run("run"), run("doctor")

    assert (result.exit_code, "PUBLIC_URL has a path" in result.stderr) == (0, True)
    assert serve.await_args.args[0].public_url == "https://thidua.example/thidua"
    unwrapped = " ".join(doctor.stdout.split())
    assert (doctor.exit_code, "PUBLIC_URL has a path" in unwrapped) == (1, True)


def test_adding_env_begins_no_second_database(tmp_path, monkeypatch):
    elsewhere = called_from(tmp_path, monkeypatch, tmp_path)
    assert run("migrate").exit_code == 0  # beside the program, as nothing lies here yet
    (elsewhere / ".env").write_text(run("settings").stdout, "utf-8")
    monkeypatch.setenv("WEB_LISTEN", f"127.0.0.1:{free_port()}")

    for command in ("migrate", "run", "status"):
        result = run(command)
        assert result.exit_code == 1
        assert str(tmp_path / "data" / "thidua.db") in result.stderr
    assert not list(elsewhere.rglob("*.db"))
    assert run("--home", elsewhere, "migrate").exit_code == 0
    assert (elsewhere / "data" / "thidua.db").exists()


def test_the_doctor_wants_plain_http_to_be_chosen(monkeypatch):
    run("migrate")
    monkeypatch.setenv("WEB_LISTEN", f"127.0.0.1:{free_port()}")  # not running, so not tried
    monkeypatch.setenv("PUBLIC_URL", "http://office.test:8080")
    unchosen = run("doctor")
    monkeypatch.setenv("PLAIN_HTTP", "true")
    chosen = run("doctor")

    assert (unchosen.exit_code, "PLAIN_HTTP=true" in unchosen.stdout) == (1, True)
    assert chosen.exit_code == 0
    assert "secret ballots can be read" in " ".join(chosen.stdout.split())


def test_doctor_and_status_tell_of_the_nightly_backup():
    run("migrate")
    assert " backup:" not in run("doctor").stdout
    run("cluster", "import", ROSTER)
    assert "! backup: none yet" in run("doctor").stdout
    assert "Nightly backup: none yet" in run("status").stdout
    for hours, complete, sign in [(30, True, "✗"), (5, True, "✓"), (2, False, "✗")]:
        made_at = convert_to_local(read_system_clock() - timedelta(hours=hours))
        touch_nightly_backup(load_config(), made_at, complete=complete)

        assert f"{sign} backup" in run("doctor").stdout
        assert f"{made_at:%H:%M}" in run("status").stdout
