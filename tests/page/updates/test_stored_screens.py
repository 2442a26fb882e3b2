"""No stored screen is served after its day or its topics have changed."""

import re
from datetime import timedelta

import pytest

from models.people.outbox import invalidate_screens
from models.people.tables import Cluster, identify_channel
from models.shared.messaging_tables import Card
from tests.page.tab import Tab
from tests.page.visitor import Visitor, served
from tests.voting.sessions import SessionDriver
from tests.zalo.zalo_chat_helpers import reminded


@pytest.fixture
async def member(stage):
    async with served(stage) as url:
        visitor = await Visitor(stage, url).joins("Kho bạc")
        stage.open_period(days=11)
        await stage.settle()
        yield visitor


async def open_home_in_telegram(stage):
    """Return a function that reads home's message, whatever arrives below it."""
    await stage.head()
    stage.open_period(days=11)
    phone = await stage.joins("Kho bạc")
    message_id = phone.card_id
    return lambda: phone.chat.posts[message_id].data["text"]


async def switch_off(stage, **pause):
    stage.moment += timedelta(**pause)
    await stage.restart()


@pytest.mark.parametrize("route", ["home.show", "reminders.mine"])
async def test_the_page_counts_from_today_before_any_job_has_run(stage, member, route):
    await (await Tab(member).open("help.show")).press(route)
    stage.clock.advance(timedelta(days=2))
    await member.look()

    assert "còn 9 ngày" in member.card


async def test_a_tab_left_open_overnight_gets_the_new_day(stage, member):
    tab = await Tab(member).open("reminders.mine")
    stage.clock.advance(timedelta(days=1))

    assert "còn 11 ngày" in tab.card
    assert "còn 10 ngày" in (await tab.wait_for_news()).card


async def test_home_shows_a_vote_before_the_cards_are_redrawn(stage):
    async with served(stage) as url:
        voter = await Visitor(stage, url).joins("Cục Thuế")
        sitting = SessionDriver(stage)
        sitting.add()
        await stage.settle()
        await (await Tab(voter).open("help.show")).press("home.show")
        sitting.open()
        await voter.look()

    assert "Biểu quyết: Nội dung 1" in voter.card


async def test_a_stored_screen_follows_its_topic_before_it_is_redrawn(either_stage):
    def rename(session):
        session.get_one(Cluster, 1).name = "Cụm mới đổi tên"
        invalidate_screens(session, "cluster:1")

    async with served(either_stage) as url:
        member = await Visitor(either_stage, url).joins("Kho bạc")
        await (await Tab(member).open("help.show")).press("calendar.show:1:2026")
        either_stage.do(rename)
        await member.look()

    assert "Cụm mới đổi tên" in member.card


@pytest.mark.parametrize("days", [2, 5])
async def test_telegrams_cards_are_redrawn_after_any_outage(stage, days):
    read_home = await open_home_in_telegram(stage)
    await switch_off(stage, days=days)

    assert f"còn {11 - days} ngày" in read_home()


async def test_a_restart_finishes_the_round_that_a_dead_process_began(stage):
    read_home = await open_home_in_telegram(stage)
    stage.moment += timedelta(days=5)
    await stage.app.presence.record_heartbeat()
    await switch_off(stage, seconds=5)

    assert "còn 6 ngày" in read_home()


async def test_a_zalo_reply_that_waited_overnight_is_written_anew(stage):
    def undeliver(session):
        card = session.get_one(Card, chat_id)
        card.wanted = card.fresh_from = card.wanted + 1

    chat = await reminded(stage)
    await chat.send("menu")
    (chat_id,) = (
        row.chat_id for row in stage.rows(Card) if identify_channel(row.chat_id) == "zalo"
    )
    days, sent = int(re.search(r"còn (\d+) ngày", chat.last)[1]), len(chat.received)
    stage.do(undeliver)
    stage.moment += timedelta(days=1)
    await chat.zalo.restart()

    assert f"còn {days - 1} ngày" in chat.received[sent]
