"""Runs background jobs with APScheduler, adding a graceful stop and a log without user data."""

import asyncio
from collections.abc import Awaitable, Callable
from datetime import timedelta
from typing import Any

from apscheduler.schedulers.asyncio import AsyncIOScheduler
from apscheduler.triggers.base import BaseTrigger
from apscheduler.triggers.interval import IntervalTrigger

from bot.logs import log_trouble

Job = Callable[[], Awaitable[object]]
PeriodicJob = tuple[Job, BaseTrigger]


def repeat_every(period: timedelta) -> BaseTrigger:
    """Return a trigger that first fires one period from now."""
    return IntervalTrigger(seconds=period.total_seconds(), timezone="UTC")


class Scheduler:
    """Jobs run concurrently, but never two of one name. Missed runs are made up for once."""

    def __init__(self) -> None:
        defaults = {"coalesce": True, "max_instances": 1, "misfire_grace_time": None}
        self._scheduler = AsyncIOScheduler(timezone="UTC", job_defaults=defaults)
        self._running: set[asyncio.Task[Any]] = set()
        self._stopping = False

    def add_job(self, name: str, job: Job, trigger: BaseTrigger | None = None) -> None:
        """Run a job whenever its trigger fires; without a trigger, once and at once."""
        self._scheduler.add_job(
            self._run_job, trigger, args=(name, job), id=name, replace_existing=True
        )

    def start(self) -> None:
        """Start running jobs."""
        self._scheduler.start()

    async def stop(self) -> None:
        """Start no further job, and wait for the running ones, which APScheduler would cancel."""
        if self._stopping or not self._scheduler.running:
            return
        self._stopping = True
        self._scheduler.pause()
        try:
            await asyncio.gather(*self._running)
        finally:
            self._scheduler.shutdown(wait=False)

    async def _run_job(self, name: str, job: Job) -> None:
        task = asyncio.current_task()
        if self._stopping or task is None:
            return
        self._running.add(task)
        try:
            await job()
        except asyncio.CancelledError:
            if not self._stopping:  # a stop that timed out is not the job's failure
                raise
        except Exception as error:  # noqa: BLE001 - APScheduler would log the exception's text
            log_trouble(name, error)
        finally:
            self._running.discard(task)
