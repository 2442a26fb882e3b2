"""A polling bot is deaf only for a round trip, and keeps all that it has received, in order."""

import asyncio

import httpx
import pytest
from sqlalchemy.exc import OperationalError

from bot.playground.zalo.bot_platform import BotPlatform
from bot.timing.clock import read_system_clock
from bot.zalo.zalo_bot import ZaloBot
from models.shared.channel_status import Receiving, record_receiving
from tests.zalo.simulated_time_helpers import (
    ROUND_TRIP,
    Network,
    SlowDoorway,
    poll_without_queue,
    run_in_simulated_time,
)
from tests.zalo.vote_helpers import call_vote, seat_voter


@pytest.mark.parametrize(
    ("errors", "stored"),
    [([], "12345"), ([OperationalError("", {}, OSError())], "12345"), ([KeyError()], "2345")],
    ids=["slow database", "database away", "one odd message"],
)
def test_a_burst_is_stored_in_order_even_if_the_bot_is_stopped_at_once(errors, stored):
    door = SlowDoorway(0.5)
    door.errors = list(errors)

    async def write_quickly():
        async with poll_without_queue(door) as (platform, _):
            for digit in "12345":
                platform.write("lan", digit)
                await asyncio.sleep(ROUND_TRIP + 0.001)

    run_in_simulated_time(write_quickly())

    assert door.stored == list(stored)


@pytest.mark.parametrize("failures", [0, 5])
def test_each_writer_is_told_once_while_nothing_can_be_stored(failures):
    door = SlowDoorway(0)

    async def write_during_two_failures():
        async with poll_without_queue(door) as (platform, _):
            for _ in range(2):
                door.errors = [OperationalError("", {}, OSError())] * failures
                for person in ("lan", "minh", "lan"):
                    platform.write(person, "P1")
                    await asyncio.sleep(1)
                await asyncio.sleep(10)
            return [
                [x.text for x in platform.arrivals.list_messages(p) if not x.mine]
                for p in ("lan", "minh")
            ]

    told = ["Chưa lưu được. Vài phút nữa đồng chí kiểm tra lại."] * 2 if failures else []
    assert run_in_simulated_time(write_during_two_failures()) == [told, told]
    assert door.stored == ["P1"] * 6


def test_who_wrote_before_storing_failed_is_told_too():
    door = SlowDoorway(20)
    door.errors = [OperationalError("", {}, OSError())]

    async def write_while_storing_hangs():
        async with poll_without_queue(door) as (platform, _):
            for person in ("lan", "minh"):
                platform.write(person, "P1")
                await asyncio.sleep(1)
            await asyncio.sleep(70)
            return [len(platform.arrivals.list_messages(person)) for person in ("lan", "minh")]

    assert run_in_simulated_time(write_while_storing_hangs()) == [2, 2]


@pytest.mark.parametrize("empty_poll", [None, {"json": {"ok": False}}, {"text": "timeout"}])
def test_an_empty_poll_is_followed_by_the_next_at_once(empty_poll, caplog):
    async def count_polls():
        async with poll_without_queue(SlowDoorway(0)) as (platform, network):
            network.empty_poll = empty_poll
            await asyncio.sleep(20 * (30 + ROUND_TRIP))
            return platform.polls

    assert run_in_simulated_time(count_polls()) == 21 + 23 + 27  # of 30, 27 and 23 seconds
    assert "trouble" not in caplog.text


def test_the_bot_listens_again_ten_seconds_after_a_long_outage():
    door = SlowDoorway(0)

    async def write_after_outage():
        async with poll_without_queue(door) as (platform, network):
            network.is_down = True
            await asyncio.sleep(300)
            network.is_down = False
            await asyncio.sleep(10)
            platform.write("lan", "A")
            await asyncio.sleep(1)

    run_in_simulated_time(write_after_outage())

    assert door.stored == ["A"]


@pytest.mark.parametrize("error_code", [400, 409])
def test_a_webhook_that_another_program_sets_is_deleted_again(error_code):
    async def set_foreign_webhook():
        async with poll_without_queue(SlowDoorway(0)) as (platform, _):
            platform.webhook_error = error_code
            platform.webhook = "https://other.example/hook"
            await asyncio.sleep(45)
            return platform.webhook, platform.open_polls

    assert run_in_simulated_time(set_foreign_webhook()) == ("", 1)


class FailingPolls(Network):
    """Lets the first polls time out, each after its number of `seconds`."""

    def __init__(self, seconds):
        super().__init__(BotPlatform(read_system_clock, "1").app)
        self.seconds = list(seconds)

    async def handle_async_request(self, request):
        if request.url.path.endswith("getUpdates") and self.seconds:
            await asyncio.sleep(self.seconds.pop())
            raise httpx.ReadTimeout("no answer")
        return await super().handle_async_request(request)


@pytest.mark.parametrize(
    ("failures", "is_down", "is_heard"),
    [
        ([40] * 9, False, True),
        ([40] * 9, True, False),
        ([1], False, True),
        ([5] * 99, False, False),
    ],
    ids=["idle polls hang", "the line hangs", "one quick failure", "only quick failures"],
)
def test_a_poll_that_stays_open_listens_while_zalo_answers(failures, is_down, is_heard):
    async def probe_for_two_minutes():
        network = FailingPolls(failures)
        bot = ZaloBot("1", "http://zalo", network)
        polling = asyncio.create_task(bot.listen(SlowDoorway(0)))
        await asyncio.sleep(9)
        network.is_down = is_down
        answers = set()
        for _ in range(40):
            answers.add(await bot.probe(is_awaited=True))
            await asyncio.sleep(3)
        polling.cancel()
        await asyncio.wait([polling])
        await bot.stop()
        return answers, bot.calls.failures["heard_at"] is None

    answers, is_working = run_in_simulated_time(probe_for_two_minutes())

    assert (answers, is_working) == ({is_heard}, is_heard)


@pytest.mark.parametrize("receiving", Receiving)
async def test_only_a_polled_ballot_says_what_to_do_without_a_receipt(stage, receiving):
    advice = "Không thấy bot xác nhận thì nhắn lại mã."
    voter, sitting = await seat_voter(stage)
    stage.do(lambda session: record_receiving(session, "zalo-bot", receiving, "", stage.clock()))
    await call_vote(sitting)

    assert voter.last.endswith(advice) is (receiving is Receiving.POLLING)
    assert advice not in await voter.send("P1")
