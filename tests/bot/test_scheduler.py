"""The scheduler stops quietly."""

import asyncio

from bot.timing.scheduler import Scheduler


async def test_stopping_during_a_look_for_work_logs_no_error(caplog):
    looking, ended = asyncio.Event(), asyncio.Event()

    async def look():
        looking.set()
        try:
            await asyncio.Future()
        finally:
            ended.set()

    scheduler = Scheduler({}, {}, look)
    scheduler.start()
    await looking.wait()
    await scheduler.stop()
    await ended.wait()

    assert [each.getMessage() for each in caplog.records if each.levelname == "ERROR"] == []
