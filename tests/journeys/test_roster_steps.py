"""A cluster is set up by the manual's roster, criteria file and three commands."""

import re
import shlex
from asyncio import to_thread

from bot.config import load_config
from bot.telegram.bot_name import note_bot_name
from bot.timing.clock import read_system_clock
from tests.architecture_helpers import ROOT
from tests.bot.cli_helpers import place, run  # noqa: F401 - a fixture
from tests.journeys.installation_helpers import install
from tests.journeys.people_helpers import TelegramUser

MANUAL = (ROOT / "docs/setup.md").read_text("utf-8")


def read_block(language):
    return re.search(rf"```{language}\n(.*?)```", MANUAL, re.DOTALL)[1]


def run_commands():
    """Run the three commands, and return what the last one prints."""
    lines = [shlex.split(line, comments=True) for line in read_block("sh").splitlines()]
    assert [words[0] for words in lines] == [".venv/bin/thidua"] * 3
    results = [run(*words[1:]) for words in lines]
    assert [result.output for result in results if result.exit_code] == []
    return results[-1].stdout


async def test_the_head_joins_and_finds_her_criteria(empty_url, tmp_path, monkeypatch):
    monkeypatch.setattr("handlers.toolkit.i18n._default_locale", "en")
    settings = {"DATABASE_URL": empty_url, "LANGUAGE": "en", "TELEGRAM_TOKEN": "123456:token"}
    for name, value in settings.items():
        monkeypatch.setenv(name, value)
    for language, name in {"yaml": "roster.yaml", "csv": "criteria.csv"}.items():
        assert f"`{name}`" in MANUAL
        (tmp_path / name).write_text(read_block(language), "utf-8")
    note_bot_name(load_config(), "river_bot")

    async with install(empty_url, tmp_path, monkeypatch) as office:
        printed = await to_thread(run_commands)
        codes = dict(re.findall(r"(\w+ \w+)  https://t.me/river_bot\?start=(\w+)", printed))
        office.stage.clock.set(read_system_clock())  # which the commands have used
        head = TelegramUser(office, "Ann Lee")
        head.phone.person.language_code = "en"
        await head.send(f"/start {codes['Water Board']}")
        await head.choose("Yes")
        await head.send(head.name)

        assert list(codes) == ["Water Board", "Port Authority"]
        assert "River Cluster · Water Board" in head.screen
        assert "Criteria table · ✅ Done" in head.screen
