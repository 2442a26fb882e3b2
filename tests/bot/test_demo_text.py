"""`thidua demo --text`: the tour in a terminal."""

import asyncio
import os
import re
import subprocess
import sys
from pathlib import Path

import pytest
from typer.testing import CliRunner

from bot.commands.cli import app
from bot.demo.tour import autoplay
from bot.demo.tour.text_tour import play_text_tour
from bot.system.refusals import TourUnfinished

ROOT = Path(__file__).parents[2]
VIETNAMESE_WORD = re.compile(r"\w*[À-ÖØ-öø-ưẠ-ỹ]\w*")


async def test_the_english_tour_is_played_to_its_end():
    lines = []
    await play_text_tour("en", lines.append, asyncio.Event())

    assert VIETNAMESE_WORD.findall(" ".join(lines)) == []
    assert lines[-1].endswith("make run LANGUAGE=en")

    tour = "\n".join(lines)
    summary = tour.partition("The meeting is over")[2].partition("\n\n")[0]
    assert tour.count("Passed: 6 of 6") == 2, "once in Zalo, and once in Telegram"
    assert "Approval of the 2026 score table\n  │ until 09:00 today" in tour
    assert tour.index("steps 3 to 5") < tour.index("step 6 of 6")
    assert tour.count("agreed and locked") == 2
    assert "Telegram\n  │ The meeting is over" in tour, "a new message, and no edit"
    assert tour.count("The results have been published") == 2
    assert [
        summary.count(part) for part in ("Passed", "100 points", "nothing was altered", "http")
    ] == [1] * 4


@pytest.mark.before_release
def test_the_command_plays_in_the_language_of_the_setting_and_leaves_nothing_behind(tmp_path):
    settings = {"LANGUAGE": "vi_VN:vi", "PYTHONPATH": str(ROOT), "PYTHONUTF8": "1"}
    folders = dict.fromkeys(("TMPDIR", "HOME", "XDG_DATA_HOME"), str(tmp_path))

    ended = subprocess.run(
        [sys.executable, "-m", "bot", "demo", "--text"],
        cwd=tmp_path,
        env=os.environ | settings | folders,
        capture_output=True,
        encoding="utf-8",
        check=False,
    )

    assert (ended.returncode, ended.stderr) == (0, "")
    sent = re.findall(r"→ ([^\[].*)", ended.stdout.partition("══")[2])
    assert sent[:3] == ["CHẤM", "ĐẠT HẾT", "NỘP"]
    assert "1. Hải quan · 100" in ended.stdout.partition("══ Kết quả ══")[2]
    assert list(tmp_path.iterdir()) == []


@pytest.mark.before_release
async def test_a_step_that_finds_no_way_on_ends_the_tour(monkeypatch):
    monkeypatch.setattr(autoplay, "MOST_MOVES", 2)
    lines = []

    with pytest.raises(TourUnfinished):
        await play_text_tour("en", lines.append, asyncio.Event())

    assert [line[:5] for line in lines if line.startswith("══")] == ["══ 1.", "══ 2."]


def test_an_unfinished_tour_is_an_error_of_the_command(monkeypatch):
    async def give_up(language, write):
        write(language)
        raise TourUnfinished

    monkeypatch.setattr("bot.demo.startup.run_text_demo", give_up)
    monkeypatch.setattr("bot.system.logs.set_up", lambda _level: None)

    ended = CliRunner().invoke(app, ["demo", "--text", "--language", "vi"], env={"LANGUAGE": "en"})

    assert ended.exit_code == 1
    assert ended.output.splitlines() == ["vi", "The tour stopped before its end."]


@pytest.mark.parametrize(
    "options",
    [("--text", "--keep", "demo.db"), ("--language", "en"), ("--text", "--language", "fr")],
)
def test_options_that_would_have_no_effect_are_refused(options):
    assert CliRunner().invoke(app, ["demo", *options]).exit_code == 2
