"""The connection trial reports what Zalo does with several polls, and can pause them all."""

import asyncio
from contextlib import asynccontextmanager
from datetime import timedelta
from functools import partial

import pytest

from bot.admin.connection_trial import write_report
from bot.config import Config
from bot.playground.zalo.bot_platform import Overlap
from bot.zalo.incoming import Doorway
from models.shared.channel_status import Receiving, record_receiving
from models.shared.connection_trial import load_trial, start_trial
from tests.stage import MONDAY
from tests.zalo.platforms import TOKEN
from tests.zalo.simulated_time_helpers import poll_without_queue, run_in_simulated_time


@asynccontextmanager
async def begin_trial(stage, overlap=Overlap.SPLITS):
    """Yield the platform, the network, and a function by which the operator writes."""

    def clock():
        return MONDAY + timedelta(seconds=now())

    async def write(*texts):
        for text in texts:
            await asyncio.sleep(3)
            platform.write("lan", text)
        await asyncio.sleep(3)

    now = asyncio.get_running_loop().time
    stage.do(partial(start_trial, channel="zalo-bot", code="246810", now=MONDAY))
    stage.do(lambda session: record_receiving(session, "zalo-bot", Receiving.POLLING, "", MONDAY))
    door = Doorway(stage.database, clock, "")
    async with poll_without_queue(door, overlap) as (platform, network):
        await write("kiểm tra kết nối 246810", "A", *"12345", "xong")
        yield platform, network, write


@pytest.mark.parametrize(
    ("overlap", "words"),
    [
        (Overlap.SPLITS, "each message goes to one poll"),
        (Overlap.COPIES, "each message goes to all polls"),
        (Overlap.FORGETS, "only the newest poll gets messages"),
        (Overlap.CUTS, "the older poll is cut off"),
        (Overlap.REFUSES, "a second poll is refused"),
        (Overlap.REPEATS, "the last event is repeated"),
    ],
)
def test_the_report_names_the_behaviour_that_the_polls_have_met(flat, overlap, words):
    async def play():
        async with begin_trial(flat, overlap):
            pass

    run_in_simulated_time(play())
    config = Config(_env_file=None, zalo_bot_token=TOKEN)
    report = flat.do(partial(write_report, config=config, now=MONDAY))

    assert f"trial, burst: ok\ntrial, overlapping polls: {words}\n" in report


@pytest.mark.parametrize(("keeps", "result"), [(True, "ok"), (False, "lost")])
def test_the_pause_begins_once_all_polls_have_ended_by_themselves(flat, keeps, result):
    async def play():
        async with begin_trial(flat) as (platform, network, write):
            platform.keeps_messages = keeps
            await write(*["xong"] * 5)
            open_before = platform.open_polls
            await write("1")
            for _ in range(40):
                if "nhắn số 2 ngay" in platform.arrivals[-1].text:
                    break
                await asyncio.sleep(1)
            open_in_pause = platform.open_polls
            await write("2")
            await asyncio.sleep(10)
            if not keeps:
                await write("xong")
            return open_before, open_in_pause, platform.open_polls, network.cancelled_polls

    assert run_in_simulated_time(play()) == (3, 0, 3, 0)
    assert flat.do(partial(load_trial, channel="zalo-bot")).results["pause"] == result
