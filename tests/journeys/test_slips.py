"""A year with one slip at a time at each message: a double, news, a remark, a restart.

The facts must then be those of the clean run, or else unchanged with the question put again.
After a harmless message, every option of the screen must do just what it would have done.
No remark on an item, and no photo's caption, may lead to a score that she did not give.
`make test-all` tries a seeded sample, and with `SLIPS=1` every slip.
"""

import pytest

from tests.journeys.eventful_year_helpers import TABLE_WITH_LEVELS, work_through_eventful_year
from tests.journeys.idle_helpers import IDLE_TEXTS, IdleTrials
from tests.journeys.installation_helpers import install
from tests.journeys.people_helpers import TelegramUser, ZaloUser
from tests.journeys.remark_helpers import COMMUNE_TABLE, RemarkTrials, score_commune
from tests.journeys.school_year_helpers import UNITS, invite_schools
from tests.journeys.sheet_talk_helpers import open_scoring
from tests.journeys.slip_helpers import SlipTrials
from tests.journeys.vote_command_helpers import SIZE, decide_review, submit_sheets

SEED = 1


@pytest.mark.parametrize("user", [ZaloUser, TelegramUser], ids=["zalo", "telegram"])
async def test_a_slip_changes_no_fact(user, empty_url, tmp_path, monkeypatch, pytestconfig):
    async with install(empty_url, tmp_path, monkeypatch) as installation:
        people, invitations = await invite_schools(installation, user, table=TABLE_WITH_LEVELS)
        trials = SlipTrials(installation, people, UNITS, pytestconfig.getoption("slips"), SEED)
        for person in people:
            person.before_message = trials.try_slips
        await work_through_eventful_year(installation.stage, people, invitations)
    print(f"tried {dict(trials.tried)}; {trials.moved_on} stayed where her draft had led")

    assert trials.faults == []
    assert {*+trials.tried} == {*trials.slips, "news that arrived"}


@pytest.mark.parametrize("user", [ZaloUser, TelegramUser], ids=["zalo", "telegram"])
async def test_a_harmless_message_changes_no_key(
    user, empty_url, tmp_path, monkeypatch, pytestconfig
):
    async with install(empty_url, tmp_path, monkeypatch) as installation:
        people, invitations = await invite_schools(installation, user, table=TABLE_WITH_LEVELS)
        trials = IdleTrials(installation, pytestconfig.getoption("slips"), SEED)
        for person in (people[0], people[-1]):  # the other members are alike
            person.before_message = trials.try_pairs
        await work_through_eventful_year(installation.stage, people, invitations)
    print(f"of {trials.tried.total()} pairs, {len(trials.faults)} broke")
    print(f"as intended: {dict(trials.intended)}")

    assert trials.faults == []
    assert trials.tried.keys() == IDLE_TEXTS.keys()


@pytest.mark.parametrize("user", [ZaloUser, TelegramUser], ids=["zalo", "telegram"])
async def test_a_remark_or_caption_changes_no_score(
    user, empty_url, tmp_path, monkeypatch, pytestconfig
):
    async with install(empty_url, tmp_path, monkeypatch) as installation:
        _, clerk = await open_scoring(installation, user, COMMUNE_TABLE)
        trials = RemarkTrials(installation, COMMUNE_TABLE, pytestconfig.getoption("slips"), SEED)
        clerk.before_message = trials.try_remarks
        await score_commune(clerk)
    print(f"of {trials.tried.total()} trials, {len(trials.faults)} broke")

    assert trials.faults == []
    assert trials.tried.keys() == {"remark", "caption"}


async def test_a_slip_changes_no_vote_without_a_meeting(
    empty_url, tmp_path, monkeypatch, pytestconfig
):
    async with install(empty_url, tmp_path, monkeypatch) as installation:
        people, invitations = await invite_schools(installation, ZaloUser, size=SIZE)
        await submit_sheets(installation.stage, people, invitations, has_meeting=False)
        trials = SlipTrials(installation, people, UNITS, pytestconfig.getoption("slips"), SEED)
        for person in (people[0], people[-1]):  # the other members are alike
            person.before_message = trials.try_slips
        await decide_review(installation.stage, people, is_year_end=True, has_meeting=False)
    print(f"tried {dict(trials.tried)}")

    assert trials.faults == []
    assert trials.tried.total() > 0
