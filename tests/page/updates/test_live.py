"""A waiting tab hears of what others do, and of a vote that opens in its meeting."""

import asyncio
import re
from datetime import timedelta

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from bot.page import endpoints, long_polling
from bot.page.screens import TabVersion
from models.people.outbox import invalidate_screens
from models.shared.topic_versions import count_changes
from tests.page.tab import Tab
from tests.page.updates.live_helpers import call_meeting
from tests.page.visitor import Visitor, served
from tests.statements import record_statements


@pytest.fixture
async def member(stage, monkeypatch):
    monkeypatch.setattr(long_polling, "LOOK_SECONDS", 0.005)
    async with served(stage) as url:
        yield await Visitor(stage, url).joins("Cục Thuế")


async def open_vote(sitting):
    motion = sitting.add()
    sitting.open()
    await sitting.stage.later(seconds=6)
    return motion


async def test_a_change_is_counted_once_before_and_after_cards_are_redrawn(stage):
    for expected in (2, 4):
        stage.do(lambda session: invalidate_screens(session, "a:1", "a:1", "a:2"))
        assert stage.do(lambda session: count_changes(session, ["a:1"])) == expected
        await stage.settle()
        assert stage.do(lambda session: count_changes(session, ["a:1"])) == expected


async def test_a_letter_arrives_without_moving_the_tab(stage, member):
    tab = await Tab(member).open("criteria.show:1")
    stage.open_period()
    await asyncio.gather(tab.wait_for_news(), stage.settle())

    assert "tự chấm điểm" in tab.texts("letter")[-1].lower()
    assert tab.route.startswith("criteria.show:1")


async def test_her_own_answer_is_no_news(stage, member, monkeypatch):
    monkeypatch.setattr(endpoints, "WAIT_SECONDS", 0.1)
    stage.open_period()
    await stage.settle()
    tab = await Tab(member).open("sheet.item:1:1")
    await tab.say("92")
    await stage.settle()

    assert (await tab.wait_for_news()).answer.status_code == 204


async def test_waiting_for_news_reads_only_topics_and_devices(stage, member, monkeypatch):
    monkeypatch.setattr(endpoints, "WAIT_SECONDS", 0.05)
    tab = await Tab(member).open("criteria.show:1")
    with record_statements(stage.database.engine) as statements:
        assert (await tab.wait_for_news()).answer.status_code == 204

    assert [sql for sql in statements if not re.search("FROM (topic|device)", sql)] == []


async def test_of_seven_tabs_only_three_hold_a_connection(stage, member):
    tabs = [await Tab(member).open("home.show") for _ in range(7)]
    waits = asyncio.as_completed([tab.wait_for_news() for tab in tabs])
    released = [(await next(waits)).answer for _ in range(4)]
    stage.open_period()

    assert {(response.status_code, response.headers["Retry-After"]) for response in released} == {
        (204, "3")
    }
    assert [(await wait).answer.status_code for wait in waits] == [200] * 3


async def test_a_vote_comes_up_but_not_over_the_chair_or_another_ballot(stage, member):
    sitting = call_meeting(stage)
    tab, chair = await Tab(member).open("criteria.show:1"), await Tab(member).open("chair.show:1")
    motion = await open_vote(sitting)
    assert (await tab.wait_for_news()).data("follow") == f"/s/ballot.show:{motion}"
    assert not (await chair.wait_for_news()).data("follow")

    await tab.open(f"ballot.show:{motion}")
    await open_vote(sitting)
    assert not (await tab.wait_for_news()).data("follow")


async def test_a_vote_before_its_meeting_only_sends_a_letter(stage, member):
    sitting = call_meeting(stage, starts_in=timedelta(days=2))
    tab = await Tab(member).open("criteria.show:1")
    await open_vote(sitting)

    assert not (await tab.wait_for_news()).data("follow")
    assert tab.texts("letter")


@settings(derandomize=True, max_examples=30)
@given(st.tuples(*[st.integers(0, 2**32 - 1)] * 5), st.text("az.:09"))
def test_a_version_is_read_back_whole_or_not_at_all(numbers, route):
    version = TabVersion(*numbers, route, day=739_929)

    assert TabVersion.parse(str(version)) == version
    assert TabVersion.parse(str(version)[1:]) is None
