"""A public body's Official Account rings who writes to it; its platform is imitated here."""

import asyncio
import logging
import traceback
from datetime import timedelta

import httpx
import pytest
from starlette.responses import PlainTextResponse

from bot.playground.zalo.official_account import A_MINUTE, AccountPlatform
from bot.sending.channel import (
    ChannelUnavailable,
    ConversationClosed,
    NotConfigured,
    Notification,
    RateLimited,
)
from bot.zalo.access_tokens import OaApp
from bot.zalo.incoming import Doorway
from bot.zalo.official_account import HOOK, Hooked, OfficialAccount
from models.people.tables import AddressKind, AddressProblem, NotificationAddress
from models.shared.messaging_tables import Lease, ZaloToken
from tests.notifications.mail_helpers import PAGE, opens_a_period, to_bells
from tests.notifications.notifications_helpers import Ringer
from tests.page.visitor import Visitor, served

APP, SECRET, KEY = "413", "the app's secret", "the account's key"


class Official:
    """The platform, and the bot's side of it."""

    def __init__(self, stage, *, government=False):
        self.stage = stage
        self.platform = AccountPlatform(stage.clock, APP, SECRET, KEY, government=government)
        self.first = self.platform.issue_first_refresh_token()
        self.platform.deliver = self.hook
        self.account = self.begin()

    def begin(self, first=""):
        """A process of ours."""
        app = OaApp(APP, SECRET, KEY, first or self.first)
        transport = httpx.ASGITransport(self.platform.app)
        database, clock = self.stage.database, self.stage.clock
        account = OfficialAccount(app, database, clock, "http://oa", "http://oauth", transport)
        account.pause = 0.0
        return account

    async def hook(self, body, headers):
        door = Doorway(self.stage.database, self.stage.clock, PAGE)
        hooked = Hooked(PlainTextResponse("the page"), self.account, door)
        async with httpx.AsyncClient(transport=httpx.ASGITransport(hooked)) as wire:
            answer = await wire.post(f"http://here{HOOK}", content=body, headers=headers)
        await asyncio.gather(*self.account._under_way)
        return answer.status_code

    def sound(self, person="84a"):
        return Notification(person, "", "Cụm 10: có việc", "ring-1", self.stage.clock())


@pytest.fixture(params=[False, True], ids=["business", "government"])
async def official(stage, request):
    stage.notifiers, stage.address = {AddressKind.ZALO_OA: Ringer()}, PAGE
    await stage.restart()
    new_official = Official(stage, government=request.param)
    stage.notifiers[AddressKind.ZALO_OA] = new_official.account
    return new_official


@pytest.fixture
async def either(either_stage):
    new_official = Official(either_stage)
    yield new_official
    await new_official.account.stop()


async def test_a_code_links_zalo_for_notifications_until_the_person_unfollows(stage, official):
    platform = official.platform
    await official.account.check_connection()
    async with served(stage) as url:
        visitor = await Visitor(stage, url).joins("Kho bạc")
        await to_bells(visitor)
        await visitor.tap("Qua Zalo")
        await visitor.tap("Chỉ nhận tin báo")
        code = visitor.secret[:9]

        assert f"https://zalo.me/{platform.oa_id}" in visitor.card
        assert await platform.write("84a", "xin chào") == 200
        assert platform.arrivals[-1].mine  # a citizen, so far

        platform.signed_plainly = True
        await platform.write("84a", code)

        assert "Đã kết nối" in platform.arrivals[-1].text

        await opens_a_period(stage)

        assert "Đã mở đợt tự chấm điểm" in platform.arrivals[-1].text

        await stage.later(days=8)
        await to_bells(visitor)
        await visitor.tap("Thử")
        await stage.settle()
        await visitor.look()

        assert "nhắn một chữ đến đó" in visitor.card

        await platform.write("84a", "có đây")

        assert stage.rows(NotificationAddress)[0].trouble is None

        assert await platform.unfollow("84a") == 200
        assert stage.rows(NotificationAddress)[0].address == ""


async def test_an_event_without_zalos_signature_is_ignored(stage, official):
    real = official.hook
    stage.do(
        lambda session: session.add(
            NotificationAddress(person_id=1, kind=AddressKind.ZALO_OA, address="84b")
        )
    )

    async def forged(body, headers):
        return await real(body.replace(b"84a", b"84b"), headers)

    official.platform.deliver = forged

    assert await official.platform.withdraw("84a") == 200
    assert await official.platform.try_webhook()
    assert await real(b"{}", {"x-zevent-signature": "mac="}) == 200
    assert await real(b"[1", {}) == 200
    assert stage.rows(NotificationAddress)[0].address == "84b"

    official.platform.deliver = real
    await official.platform.withdraw("84b")

    assert stage.rows(NotificationAddress)[0].address == ""


async def test_tokens_rotate_and_the_newest_is_found_by_every_process(either):
    other = either.begin()
    await either.platform.write("84a", "chào")
    asked = (
        either.account.check_connection(),
        either.account.check_connection(),
        other.check_connection(),
    )
    names = await asyncio.gather(*asked)
    await either.account.notify(either.sound())
    either.platform.revoke()
    await asyncio.gather(either.account.notify(either.sound()), other.notify(either.sound()))
    either.stage.clock.advance(timedelta(hours=25))
    later = either.begin()
    await later.notify(either.sound())
    for account in (other, later):
        await account.stop()

    assert names == ["Thi đua tỉnh"] * 3
    assert len([arrival for arrival in either.platform.arrivals if "có việc" in arrival.text]) == 4
    assert len(either.stage.rows(ZaloToken)) == 1
    assert either.stage.rows(Lease, name="zalo-oa") == []


async def test_a_lost_refresh_token_needs_a_new_one_from_the_accounts_admin(either):
    either.platform.lost_answers = 1
    with pytest.raises(ChannelUnavailable):
        await either.account.check_connection()
    with pytest.raises(NotConfigured, match="allow the app again"):
        await either.account.check_connection()
    again = either.begin(either.platform.issue_first_refresh_token())

    assert await again.check_connection() == "Thi đua tỉnh"

    await again.stop()


async def test_a_process_that_is_stopped_midway_keeps_the_tokens(either):
    either.platform.may_answer.clear()
    asking = asyncio.create_task(either.account.check_connection())
    await either.platform.asked_anew.wait()
    asking.cancel()
    await asyncio.gather(asking, return_exceptions=True)
    either.platform.may_answer.set()
    await either.account.stop()
    next_life = either.begin()

    assert await next_life.check_connection() == "Thi đua tỉnh"

    await next_life.stop()


async def test_windows_quotas_and_rates_are_told_apart(either):
    with pytest.raises(ConversationClosed):
        await either.account.notify(either.sound())
    await either.platform.write("84a", "chào")
    for _ in range(A_MINUTE + 2):
        try:
            await either.account.notify(either.sound())
        except RateLimited:
            break
    else:
        pytest.fail("no end to what may be sent in a minute")


async def test_no_secret_stands_in_a_log(either, caplog):
    caplog.set_level(logging.INFO)
    either.platform.lost_answers = 1
    told = ""
    for _ in range(2):
        try:
            await either.account.check_connection()
        except Exception as error:  # noqa: BLE001 - whatever it says
            told += "".join(traceback.format_exception(error))
    told += caplog.text

    assert "NotConfigured" in told
    assert not [secret for secret in (SECRET, KEY, either.first) if secret in told]


async def test_outside_the_reply_window_an_address_waits_until_its_person_writes(stage, official):
    person = 1
    stage.do(
        lambda session: session.add(
            NotificationAddress(person_id=person, kind=AddressKind.ZALO_OA, address="84z")
        )
    )
    stage.do(
        lambda session: setattr(
            session.get(NotificationAddress, (1, "zalo-oa")), "due_at", stage.clock()
        )
    )
    await stage.settle()

    assert stage.rows(NotificationAddress)[0].trouble is AddressProblem.CLOSED


@pytest.mark.parametrize(("status", "code"), [(200, -32), (200, -1), (503, -14020), (429, -32)])
async def test_a_passing_error_is_not_taken_for_a_lost_token(stage, status, code):
    official = Official(stage)
    official.platform.refused_renewals = [(status, code)]
    with pytest.raises(ChannelUnavailable):
        await official.account.check_connection()

    assert await official.account.check_connection() == "Thi đua tỉnh"

    await official.account.stop()


async def test_a_wrong_secret_is_not_taken_for_a_lost_token(stage):
    official = Official(stage)
    official.platform.refused_renewals = [(200, -14002)]
    with pytest.raises(NotConfigured, match="ZALO_OA_SECRET"):
        await official.account.check_connection()
    await official.account.stop()
