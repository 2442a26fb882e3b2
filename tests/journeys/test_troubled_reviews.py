"""A review stays fair when units are late, absent, silent or opposed.

Each seed draws a story (`troubled/story.py`), which is played from an imported table with 2 to 30
units on mixed channels. `troubled/model` works out totals, counts, attendance and decisions without
the program's code. Screens, the lock, the minutes, the voting minutes and the proposal letter must
agree with it, and the verifier must accept the record. A refusal fails the story. Paper is counted
only in the hall, and tellers make no mistakes.

CI plays four seeds and the approved text, `zalo_troubled_review.txt`. `--seeds=100-199` plays other
stories. After a change of wording, run this with `APPROVE=1`, and review the difference like code.
"""

import os
from dataclasses import replace
from pathlib import Path

import pytest

from tests.journeys.school_year_helpers import write_transcript
from tests.journeys.troubled.afterwards import finish_year
from tests.journeys.troubled.cluster import install_cluster, join_clerk, join_cluster
from tests.journeys.troubled.conference import decide_review
from tests.journeys.troubled.drawing import draw_story
from tests.journeys.troubled.membership import change_members
from tests.journeys.troubled.model.counts import Matter
from tests.journeys.troubled.papers import check_papers
from tests.journeys.troubled.review import Review
from tests.journeys.troubled.sheets import collect_sheets, open_scoring
from tests.journeys.troubled.story import (
    Channel,
    Choice,
    Manner,
    Pace,
    Presence,
    Sheet,
    Split,
    Story,
    Unit,
    Voting,
)

SEEDS = (
    64,  # the clerk chairs; a unit leaves; the flag is refused, and the election has no winner
    2104,  # a table changes during its vote; a tied election on paper goes by the totals
)
RELEASE_SEEDS = (
    681,  # a merger; the deputy chairs until the head comes; the flag goes by lot after the meeting
    856,  # the table is never agreed, and the chair tries to lock it
    1063,  # no meeting; the vote on honours is void, and a second office confirms them
    1354,  # a substitute chairs; a vote from the eve; a correction exchanges the honours
    8411,  # the deputy chairs, and chooses the level of the honours by the vote command
)
APPROVED = Path(__file__).with_name("zalo_troubled_review.txt")
ZALO = Channel.ZALO
EIGHT_UNITS = Story(
    (
        Unit("Lê Lợi", ZALO, 87, first_choice=Choice.SILENT),
        Unit("Nguyễn Trãi", ZALO, 89),
        Unit("Quang Trung", ZALO, 85),
        Unit("Hàm Rồng", ZALO, 89, sheet=Sheet.LEFT_RETURNED, first_choice=Choice.NO, objects=True),
        Unit("Đông Sơn", ZALO, 83, presence=Presence.LATE),
        Unit("Ba Đình", ZALO, 88, sheet=Sheet.LATE),
        Unit("Tân Lộc", ZALO, 80, sheet=Sheet.NEVER, first_choice=Choice.SILENT),
        Unit("Phú Khê", ZALO, 81),
    ),
    pace=Pace.HASTY,
    has_meeting=True,
    honours=Voting(Manner.PAPER, first_round=Split.EVEN, further_round=Split.NARROW),
)
FOUR_UNITS = Story(
    (
        Unit("Lê Lợi", ZALO, 40),
        Unit("Nguyễn Trãi", Channel.TELEGRAM, 42),
        Unit("Quang Trung", ZALO, 48),
        Unit("Hàm Rồng", ZALO, 46),
    ),
    has_meeting=True,
)
TROUBLES = {
    "late closing": {"closes_late": True},
    "honours before a late closing": {"closes_late": True, "postpones_honours": True},
    "long question": {"asks_long_question": True},
    "correction after the honours": {"corrects_in_hall": True},
}


def pytest_generate_tests(metafunc):
    if "seed" in metafunc.fixturenames:
        later = [pytest.param(seed, marks=pytest.mark.before_release) for seed in RELEASE_SEEDS]
        metafunc.parametrize("seed", metafunc.config.getoption("seeds") or [*SEEDS, *later])


async def play_story(installation, story):
    review = Review(installation.stage, story, await join_cluster(installation, story))
    if story.change:
        await change_members(review)
    await open_scoring(review)
    installation.zalo.arrivals.clear()
    await collect_sheets(review)
    await decide_review(review)
    await finish_year(review)
    return review


async def test_a_review_ends_as_the_model_says(seed, empty_url, tmp_path, monkeypatch):
    story = draw_story(seed)
    print(story)
    async with install_cluster(story, empty_url, tmp_path, monkeypatch) as installation:
        review = await play_story(installation, story)
        await check_papers(review)


@pytest.mark.before_release
@pytest.mark.parametrize("trouble", TROUBLES)
async def test_the_papers_stay_true_in_one_trouble(trouble, empty_url, tmp_path, monkeypatch):
    story = replace(FOUR_UNITS, **TROUBLES[trouble])
    async with install_cluster(story, empty_url, tmp_path, monkeypatch) as installation:
        review = await play_story(installation, story)
        await check_papers(review)

    matters = [count.question.matter for count in review.decisions.counts]
    assert (Matter.FUND in matters) == story.asks_long_question
    assert bool(review.decisions.exchanged) == story.corrects_in_hall


async def test_a_refusal_stops_the_story(empty_url, tmp_path, monkeypatch):
    async with install_cluster(EIGHT_UNITS, empty_url, tmp_path, monkeypatch) as installation:
        clerk = await join_clerk(installation)

        with pytest.raises(AssertionError, match="is refused"):
            await clerk.send("/start AAAAA-AAAAA")


async def test_eight_units_in_zalo_read_as_approved(empty_url, tmp_path, monkeypatch):
    async with install_cluster(EIGHT_UNITS, empty_url, tmp_path, monkeypatch) as installation:
        review = await play_story(installation, EIGHT_UNITS)
        [objector] = [person for unit, person in review.people.items() if unit.objects]
        teller = review.people[EIGHT_UNITS.units[2]]
        transcript = write_transcript(installation.zalo, [review.head, objector, teller])
        await check_papers(review)

    if os.environ.get("APPROVE"):
        APPROVED.write_text(transcript, "utf-8")

    assert transcript == APPROVED.read_text("utf-8")
