"""Several polls lose fewer messages than one, and never more, whatever Zalo does with them."""

import asyncio
from random import Random

import pytest

from bot.playground.zalo.bot_platform import Overlap
from bot.zalo import polls
from tests.zalo.simulated_time_helpers import (
    SlowDoorway,
    poll_without_queue,
    run_in_simulated_time,
)

SENT = [str(number) for number in range(200)]
UNHELPFUL = [overlap for overlap in Overlap if overlap is not Overlap.SPLITS]


async def write_in_bursts(platform, bot):
    """Write in threes, 30 ms apart. Return whether the bot was listening after each burst."""
    rng, listening = Random(1), set()  # noqa: S311 - seeded
    await asyncio.sleep(5)
    for number, text in enumerate(SENT, 1):
        platform.write("lan", text)
        await asyncio.sleep(0.03)
        if number % 3 == 0 or number == len(SENT):
            await asyncio.sleep(rng.uniform(2, 12))
            listening.add(await bot.probe(is_awaited=True))
    return listening


def play_bursts(overlap):
    """Return what is stored, whether a count could go on, and how many polls it has taken."""
    door = SlowDoorway(0)

    async def play():
        async with poll_without_queue(door, overlap) as (platform, network):
            network.round_trip = 0.1
            network.jitter = 0.04
            return await write_in_bursts(platform, network.bot), platform.polls

    listening, calls = run_in_simulated_time(play())
    return door.stored, listening, calls


def test_all_of_200_messages_arrive_in_order_if_zalo_splits_them():
    assert play_bursts(Overlap.SPLITS)[:2] == (SENT, {True})


def test_without_the_hold_some_would_overtake_others(monkeypatch):
    monkeypatch.setattr("bot.zalo.reordering.HOLD_SECONDS", 0)
    stored, _, _ = play_bursts(Overlap.SPLITS)

    assert stored != SENT
    assert sorted(stored, key=int) == SENT


@pytest.mark.parametrize("overlap", UNHELPFUL)
def test_otherwise_no_fewer_arrive_than_with_one_poll(overlap, monkeypatch):
    stored, listening, calls = play_bursts(overlap)
    monkeypatch.setattr(polls, "POLL_SECONDS", (30,))
    stored_alone, _, calls_alone = play_bursts(overlap)

    assert len(stored) >= len(stored_alone) >= len(SENT) // 3
    assert stored == sorted(set(stored), key=int)
    assert listening == {True}
    assert calls < 2 * calls_alone


@pytest.mark.parametrize("overlap", [Overlap.CUTS, Overlap.REFUSES])
def test_a_second_poll_is_tried_ever_more_rarely_and_the_bot_stays_listening(overlap, caplog):
    async def watch_for_three_hours():
        async with poll_without_queue(SlowDoorway(0), overlap) as (platform, network):
            states = set()
            for _ in range(3 * 3600):
                await asyncio.sleep(1)
                states.add(network.bot.receiving)
            platform.overlap = Overlap.SPLITS
            await asyncio.sleep(3700)
            return states, network.most_polls, network.cancelled_polls

    caplog.set_level("INFO", "thidua")

    assert run_in_simulated_time(watch_for_three_hours()) == ({"polling"}, 3, 0)
    waits = [record.args[0] for record in caplog.records if "one poll" in record.msg]
    assert waits == [60, 240, 960, 3600, 3600, 3600]
    assert "trouble" not in caplog.text


def test_idle_polls_never_end_together():
    async def find_fewest_open():
        async with poll_without_queue(SlowDoorway(0)) as (platform, _):
            await asyncio.sleep(5)
            for text in "123":
                platform.write("lan", text)
            await asyncio.sleep(1)
            counts = set()
            for _ in range(5000):
                await asyncio.sleep(0.02)
                counts.add(platform.open_polls)
            return counts

    assert run_in_simulated_time(find_fewest_open()) == {2, 3}


def test_a_forgotten_poll_does_not_stand_in_for_one_that_has_failed():
    door = SlowDoorway(0)

    async def write_after_failures():
        async with poll_without_queue(door, Overlap.FORGETS) as (platform, _):
            await asyncio.sleep(5)
            platform.failures = 2
            for text in "12":
                platform.write("lan", text)
                await asyncio.sleep(2)

    run_in_simulated_time(write_after_failures())

    assert door.stored == ["1", "2"]


def test_after_an_outage_one_poll_retries_and_three_are_back_within_two_minutes():
    async def count_polls():
        async with poll_without_queue(SlowDoorway(0)) as (platform, network):
            await asyncio.sleep(5)
            network.is_down = True
            await asyncio.sleep(100)
            network.calls = 0
            await asyncio.sleep(100)
            during = network.calls, network.bot.receiving
            network.is_down = False
            await asyncio.sleep(75)
            return during, platform.open_polls

    assert run_in_simulated_time(count_polls()) == ((10, None), 3)


def test_a_stop_waits_for_the_open_polls_and_stores_what_they_bring():
    door, stop = SlowDoorway(0), asyncio.Event()

    async def write_after_stop():
        async with poll_without_queue(door, stop=stop) as (platform, network):
            await asyncio.sleep(5)
            stop.set()
            for text in "1234":
                await asyncio.sleep(1)
                platform.write("lan", text)
            return network.cancelled_polls, platform.polls

    assert run_in_simulated_time(write_after_stop()) == (0, 3)
    assert door.stored == ["1", "2", "3"]
