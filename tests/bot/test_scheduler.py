"""Jobs run side by side, survive their failures, and finish before the scheduler stops."""

import asyncio
from datetime import timedelta
from unittest.mock import AsyncMock, Mock

import pytest

from bot.timing.scheduler import Scheduler, repeat_every
from bot.turns.inbox import KEEP_DONE
from models.shared.messaging_tables import Inbox
from tests.bot.scheduler_helpers import OFTEN, BlockedJob


@pytest.fixture
async def scheduler():
    scheduler = Scheduler()
    scheduler.start()
    yield scheduler
    await scheduler.stop()


async def test_a_slow_job_runs_once_at_a_time_and_delays_no_other(scheduler):
    slow, runs = BlockedJob(), asyncio.Queue()

    async def ask_for_the_slow_job():
        scheduler.add_job("slow", slow.run)
        await runs.put(None)

    scheduler.add_job("quick", ask_for_the_slow_job, repeat_every(OFTEN))
    await slow.started.wait()
    for _ in range(runs.qsize() + 5):
        await runs.get()

    assert slow.starts == 1
    slow.started.clear()
    slow.may_end.set()
    await slow.started.wait()
    assert slow.starts == 2


async def test_a_failed_job_runs_again_and_its_message_is_not_logged(scheduler, caplog):
    runs = asyncio.Queue()

    async def fail():
        await runs.put(None)
        raise ValueError("Không đồng ý")

    scheduler.add_job("count", fail, repeat_every(OFTEN))
    await runs.get()
    await runs.get()

    assert "trouble where=count" in caplog.text
    assert "Không đồng ý" not in caplog.text


async def test_stopping_waits_for_a_running_job_and_starts_no_other(scheduler):
    running, late = BlockedJob(), BlockedJob()
    scheduler.add_job("running", running.run)
    await running.started.wait()

    stopping = asyncio.create_task(scheduler.stop())
    await asyncio.sleep(0)
    scheduler.add_job("late", late.run)
    running.may_end.set()
    await stopping

    assert (running.ends, late.starts) == (1, 0)


async def test_a_stop_that_times_out_cancels_the_job_and_logs_no_error(scheduler, caplog):
    endless = BlockedJob()
    scheduler.add_job("endless", endless.run)
    await endless.started.wait()

    with pytest.raises(TimeoutError):
        await asyncio.wait_for(scheduler.stop(), 0.01)

    assert endless.ends == 0
    assert [record.getMessage() for record in caplog.records if record.levelname == "ERROR"] == []


async def test_the_started_bot_deletes_updates_once_they_can_no_longer_repeat(stage, monkeypatch):
    await stage.joins("Kho bạc")
    monkeypatch.setattr(stage.app, "jobs", Mock(spec=Scheduler))
    await stage.app.start()
    jobs = {call.args[0]: call.args[1] for call in stage.app.jobs.add_job.call_args_list}

    stage.clock.advance(KEEP_DONE - timedelta(hours=1))
    await jobs["retention"]()
    assert stage.rows(Inbox)

    stage.clock.advance(timedelta(hours=2))
    await jobs["retention"]()
    assert not stage.rows(Inbox)


async def test_stopping_ends_when_a_redraw_has_just_finished(stage):
    upkeep = stage.app.upkeep
    redraw = AsyncMock()
    upkeep._start_redrawing(redraw())
    await asyncio.sleep(0)  # it has run, and the callback that removes it has not

    await upkeep.stop()

    redraw.assert_awaited_once()
    assert upkeep._redraws == set()
