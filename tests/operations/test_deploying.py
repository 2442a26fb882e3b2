"""The container file and the systemd unit, as far as that can be told without their engines."""

import json
import re
import shutil
import subprocess
from fnmatch import fnmatch
from pathlib import Path

import pytest
import yaml
from typer.main import get_command
from typer.testing import CliRunner

from bot.commands.cli import app
from bot.config import Config
from bot.settings.installation_folder import HOME

ROOT = Path(__file__).parents[2]
UNIT = ROOT / "docs" / "thidua.service"


def instructions():
    """(word, the rest) of each line of the container file, continued lines joined."""
    text = (ROOT / "Dockerfile").read_text("utf-8").replace("\\\n", "")
    lines = [line for line in text.splitlines() if line and not line.startswith("#")]
    return [tuple(line.split(maxsplit=1)) for line in lines]


def given(word):
    return [rest for instruction, rest in instructions() if instruction == word]


def test_the_image_copies_only_existing_and_allowed_files():
    copied = [name for rest in given("COPY") for name in rest.split()[:-1]]
    rules = (ROOT / ".dockerignore").read_text("utf-8").splitlines()
    let_in = [rule.removeprefix("!") for rule in rules if rule.startswith("!")]

    assert rules[0] == "*", "no .env, keys or data ever reach the engine"
    assert all((ROOT / name).exists() for name in copied)
    assert sorted(copied) == sorted(let_in)
    assert not any(fnmatch(secret, rule) for secret in (".env", "keys", "data") for rule in let_in)


def test_the_image_sets_what_there_is_and_runs_a_command():
    names = {pair.partition("=")[0] for rest in given("ENV") for pair in rest.split()}
    [entry], [command] = (
        [json.loads(rest) for rest in given(word)] for word in ("ENTRYPOINT", "CMD")
    )

    assert names <= {HOME, *(name.upper() for name in Config.model_fields)}
    assert entry == ["thidua"]
    assert command[0] in get_command(app).commands


def test_the_unit_is_one_that_systemd_takes(tmp_path):
    """With programs and users of this machine in it, as those it names are made by its reader."""
    if not (analyze := shutil.which("systemd-analyze")):
        pytest.skip("no systemd-analyze")
    text = UNIT.read_text("utf-8")
    program, words = re.search(r"^ExecStart=(\S+)(.*)$", text, re.MULTILINE).groups()
    here = tmp_path / UNIT.name
    here.write_text(text.replace(f"={program}", f"={shutil.which('true')}"), "utf-8")
    process = subprocess.run([analyze, "verify", here], capture_output=True, text=True, check=False)

    assert [line for line in process.stderr.splitlines() if UNIT.name in line] == []
    assert words.split()[0] in get_command(app).commands
    assert program.endswith("/.venv/bin/thidua")


def test_the_unit_has_a_state_folder_beside_the_installations():
    lines = dict(re.findall(r"^(\w+)=(.*)$", UNIT.read_text("utf-8"), re.MULTILINE))
    environment = dict(pair.split("=") for pair in lines["Environment"].split())
    writable = [f"/var/lib/{name}" for name in lines["StateDirectory"].split()]

    assert [environment[HOME], environment["XDG_STATE_HOME"]] == writable
    assert not Path(environment["XDG_STATE_HOME"]).is_relative_to(environment[HOME])


def test_the_steps_in_the_unit_work_on_a_new_installation(tmp_path, monkeypatch):
    text = UNIT.read_text("utf-8")
    steps = re.findall(r"^#.*/bin/thidua ([^>\n]+)", text, re.MULTILINE)
    monkeypatch.setenv(HOME, str(tmp_path))
    monkeypatch.delenv("DATABASE_URL", raising=False)
    assert CliRunner().invoke(app, ["migrate"]).exit_code == 0  # as the first start does

    unit, link = (
        CliRunner().invoke(app, [word.replace("/var/lib/thidua", str(tmp_path)) for word in words])
        for words in map(str.split, steps)
    )

    assert unit.stdout == text
    assert "/quan-tri/vao#" in link.stdout


def test_the_compose_file_gives_settings_that_the_program_takes():
    text = (ROOT / "compose.yaml").read_text("utf-8")
    text = text.replace("${DOMAIN:?}", "thidua.example.vn").replace("${POSTGRES_PASSWORD:?}", "x")
    services = yaml.safe_load(text)["services"]
    settings = {name.lower(): value for name, value in services["thidua"]["environment"].items()}
    mounted = [volume.partition(":")[2] for volume in services["thidua"]["volumes"]]

    assert settings.keys() <= Config.model_fields.keys()
    assert Config(_env_file=None, **settings).sqlite_path is None
    assert mounted == json.loads(*given("VOLUME"))
    assert services["caddy"]["command"].endswith(f"--to thidua:{given('EXPOSE')[0]}")
    assert [name for name, service in services.items() if "ports" in service] == ["caddy"]
