"""Zalo's bot rings who has sent it their code; its platform is imitated on this machine."""

import logging
import traceback

import httpx
import pytest

from bot.playground.zalo.bot_platform import BOT_ID, BotPlatform
from bot.zalo.incoming import Doorway
from bot.zalo.service import receive_zalo_messages
from bot.zalo.zalo_bot import ZaloBot
from models.people.tables import AddressKind, AddressProblem, NotificationAddress
from tests.notifications.mail_helpers import PAGE, opens_a_period, to_bells
from tests.page.visitor import Visitor, served
from tests.zalo.zalo_bot_helpers import sees

TOKEN = "1783:very-secret"


@pytest.fixture
async def zalo(stage):
    platform = BotPlatform(stage.clock, TOKEN, idle=0.05)
    bot = ZaloBot(TOKEN, "http://zalo", httpx.ASGITransport(platform.app))
    bot.pause = bot.poll_pause = 0.0
    stage.notifiers, stage.address = {AddressKind.ZALO_BOT: bot}, PAGE
    await stage.restart()
    async with receive_zalo_messages(stage.notifiers, Doorway(stage.database, stage.clock, PAGE)):
        await sees(lambda: bot.contact)
        yield platform


@pytest.fixture
async def url(stage, zalo):
    async with served(stage) as server_url:
        yield server_url


async def answered(platform, count):
    """Wait until so many messages have come from the bot."""
    await sees(lambda: len([arrival for arrival in platform.arrivals if not arrival.mine]) >= count)
    return platform.arrivals[-1].text


async def code_on(visitor):
    await to_bells(visitor)
    await visitor.tap("Qua Zalo")
    await visitor.tap("Chỉ nhận tin báo")
    return visitor.secret[:9]


async def bound(stage, url, platform, person="6ede01"):
    """Somebody with the page alone, who has sent their code from Zalo."""
    visitor = await Visitor(stage, url).joins("Kho bạc")
    platform.write(person, await code_on(visitor))
    await answered(platform, len(platform.arrivals))
    await stage.settle()
    return visitor


async def test_the_code_that_the_page_shows_binds_who_sends_it(stage, url, zalo):
    visitor = await Visitor(stage, url).joins("Kho bạc")
    code = await code_on(visitor)

    assert f"https://zalo.me/{BOT_ID}" in visitor.card

    zalo.write("6ede01", "xin chào")

    assert "chỉ gửi tin báo ngắn" in await answered(zalo, 1)
    assert PAGE in zalo.arrivals[-1].text

    zalo.write("6ede01", f" {code.lower()} ")

    assert "Đã kết nối" in await answered(zalo, 2)

    await stage.settle()
    await visitor.look()

    assert "Zalo (bot)\nsẵn sàng" in visitor.card

    zalo.write("another", code)

    assert "chỉ gửi tin báo ngắn" in await answered(zalo, 3)

    await opens_a_period(stage)

    assert zalo.arrivals[-1].address == "6ede01"
    assert zalo.arrivals[-1].text.startswith("Cụm thi đua số 10\nĐã mở đợt tự chấm điểm")


async def test_a_code_ends_after_five_minutes_and_with_the_next_one(stage, url, zalo):
    visitor = await Visitor(stage, url).joins("Kho bạc")
    first = await code_on(visitor)
    await visitor.tap("Lấy mã khác")
    zalo.write("a", first)

    assert "chỉ gửi tin báo ngắn" in await answered(zalo, 1)

    second = visitor.secret[:9]
    await stage.later(minutes=6)
    zalo.write("b", second)

    assert "chỉ gửi tin báo ngắn" in await answered(zalo, 2)
    assert stage.rows(NotificationAddress, kind=AddressKind.ZALO_BOT)[0].address == ""


async def test_a_code_that_zalo_has_lost_can_be_sent_again(stage, url, zalo):
    visitor = await Visitor(stage, url).joins("Kho bạc")
    code, zalo.lost = await code_on(visitor), 1
    zalo.write("a", code)
    await sees(lambda: not zalo.lost)

    assert stage.rows(NotificationAddress)[0].address == ""

    zalo.write("a", code)

    assert "Đã kết nối" in await answered(zalo, 1)


async def test_a_month_that_is_used_up_is_seen_and_passes(stage, url, zalo):
    visitor = await bound(stage, url, zalo)
    zalo.quota = 1
    await opens_a_period(stage)
    await to_bells(visitor)

    assert "đã hết số tin của ngày hoặc của tháng" in visitor.card
    assert stage.rows(NotificationAddress)[0].trouble is AddressProblem.SPENT


async def test_an_error_of_the_platform_itself_is_temporary(stage, url, zalo):
    await bound(stage, url, zalo)
    before, zalo.failures = len(zalo.arrivals), 1
    await opens_a_period(stage)
    await stage.later(minutes=1)

    assert len(zalo.arrivals) == before + 1


async def test_no_token_stands_in_a_log(stage, url, zalo, caplog):
    caplog.set_level(logging.INFO, "thidua")
    await bound(stage, url, zalo)
    zalo.failures = 3
    await opens_a_period(stage)
    await sees(lambda: "trouble where=" in caplog.text)  # only a failed poll is logged
    wrong = ZaloBot(TOKEN[::-1], "http://zalo", httpx.ASGITransport(zalo.app))
    with pytest.raises(Exception, match="ZALO_BOT_TOKEN") as raised:
        await wrong.check_connection()
    await wrong.stop()

    told = caplog.text + "".join(traceback.format_exception(raised.value))

    assert TOKEN not in told
    assert TOKEN[::-1] not in told
