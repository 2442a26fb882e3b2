"""Runs background jobs with APScheduler, also when the machine's clock is stepped.

APScheduler keeps each job's next run as a wall-clock time, so a watchdog on the event loop's
monotonic clock corrects those times. This module also notices stalled jobs, stops gracefully, and
logs failures without user data.

Each periodic job has its own trigger, so a long broadcast delays no other job.
"""

import asyncio
from collections.abc import Awaitable, Callable
from datetime import UTC, datetime, timedelta
from time import monotonic
from typing import Any

from apscheduler.schedulers.asyncio import AsyncIOScheduler
from apscheduler.triggers.base import BaseTrigger
from apscheduler.triggers.date import DateTrigger

from bot.system.logs import LOG, log_error
from bot.system.supervisor import supervise
from bot.timing.clock import read_system_clock

Job = Callable[[], Awaitable[object]]
PeriodicJob = tuple[Job, BaseTrigger]

WATCH_EVERY_SECONDS = 1.0
SMALLEST_STEP_SECONDS = 5.0
"""Leases and holds have a margin for smaller corrections of the clock."""
_AT_ONCE = DateTrigger(datetime(1970, 1, 1, tzinfo=UTC), timezone="UTC")
"""Unlike the present moment, this one is still due after the clock has stepped back."""


class _Every(BaseTrigger):  # type: ignore[misc]
    """Fires one period from now; `IntervalTrigger` never fires before the time of its creation."""

    def __init__(self, period: timedelta) -> None:
        self._period = period

    def get_next_fire_time(self, _previous: datetime | None, now: datetime) -> datetime:
        return now + self._period


class _WithoutBacklog(BaseTrigger):  # type: ignore[misc]
    """Skips a trigger's missed times, which APScheduler would list one by one in the event loop."""

    def __init__(self, trigger: BaseTrigger) -> None:
        self._trigger = trigger

    def get_next_fire_time(self, previous: datetime | None, now: datetime) -> datetime | None:
        fire_time: datetime | None = self._trigger.get_next_fire_time(previous, now)
        if previous is not None and fire_time is not None and fire_time <= now:
            fire_time = self._trigger.get_next_fire_time(None, now + timedelta.resolution)
        return fire_time


def repeat_every(period: timedelta) -> BaseTrigger:
    """Return a trigger that fires one period after it was scheduled or last fired."""
    return _Every(period)


class Scheduler:
    """Jobs run concurrently, but never two of one name. Missed runs are made up for once.

    Triggers go by the machine's clock. When the corrected clock steps or the machine wakes,
    `on_clock_step` is called, and jobs wait for `pause_after_step` before they start. Running jobs
    go on.
    """

    def __init__(
        self,
        on_clock_step: Callable[[], None] = lambda: None,
        pause_after_step: timedelta = timedelta(),
    ) -> None:
        defaults = {"coalesce": True, "max_instances": 1, "misfire_grace_time": None}
        self._scheduler = AsyncIOScheduler(timezone="UTC", job_defaults=defaults)
        self._on_clock_step = on_clock_step
        self._pause_after_step = pause_after_step
        self._running: set[asyncio.Task[Any]] = set()
        self._stopping = False
        self._watchdog: asyncio.Task[None] | None = None
        self.get_correction: Callable[[], timedelta] = timedelta
        """Returns what the jobs' clock adds to the machine's."""
        self.never_paused: set[str] = set()
        """The names of the jobs that do not wait after a step."""
        self._clock_offset = self._measure_clock_offset()
        self._paused_until = monotonic()
        self._stalls_at: dict[str, float] = {}

    def add_job(
        self,
        name: str,
        job: Job,
        trigger: BaseTrigger | None = None,
        stalls_after: timedelta | None = None,
    ) -> None:
        """Run a job whenever its trigger fires; without a trigger, once and at once.

        With `stalls_after`, a periodic job counts as stalled if it has not succeeded for that long,
        and a single one if it has not ended that long after it was first asked for.
        """
        if stalls_after is not None:
            self._stalls_at.setdefault(name, monotonic() + stalls_after.total_seconds())
        self._scheduler.add_job(
            self._run_job,
            _AT_ONCE if trigger is None else _WithoutBacklog(trigger),
            args=(name, job, None if trigger is None else stalls_after),
            id=name,
            replace_existing=True,
        )

    def bring_forward(self, *names: str) -> None:
        """Run these periodic jobs now, and from then on by their triggers."""
        for name in names:
            self._scheduler.modify_job(name, next_run_time=read_system_clock())

    def start(self) -> None:
        """Start running jobs."""
        self._clock_offset = self._measure_clock_offset()
        self._scheduler.start()
        self._watchdog = supervise("watchdog", self._watch)

    async def stop(self) -> None:
        """Start no further job, and wait for the running ones, which APScheduler would cancel."""
        if self._stopping or self._watchdog is None:
            return
        self._stopping = True
        self._watchdog.cancel()
        self._scheduler.pause()
        try:
            await asyncio.gather(*self._running)
        finally:
            self._scheduler.shutdown(wait=False)

    def list_stalled_jobs(self) -> list[str]:
        """Return the names of the jobs that are past their `stalls_after`."""
        now = monotonic()
        return sorted(name for name, at in self._stalls_at.items() if at < now)

    async def _run_job(self, name: str, job: Job, next_within: timedelta | None) -> None:
        if name not in self.never_paused:
            await self._wait_after_clock_step()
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
            log_error(name, error)
        else:
            if next_within is not None:
                self._stalls_at[name] = monotonic() + next_within.total_seconds()
        finally:
            self._running.discard(task)
            if next_within is None:
                self._stalls_at.pop(name, None)

    async def _wait_after_clock_step(self) -> None:
        self._notice_clock_step()  # after a step forward, jobs are due before the watchdog looks
        if (pause := self._paused_until - monotonic()) > 0:
            try:
                await asyncio.sleep(pause)
            except asyncio.CancelledError:
                if not self._stopping:  # APScheduler would log a stop as the job's failure
                    raise

    def _measure_clock_offset(self) -> float:
        """Return a number that changes only when the jobs' clock steps or the machine sleeps."""
        return (read_system_clock() + self.get_correction()).timestamp() - monotonic()

    def _notice_clock_step(self) -> None:
        before = self._clock_offset
        self._clock_offset = self._measure_clock_offset()
        if abs(step := self._clock_offset - before) < SMALLEST_STEP_SECONDS:
            return
        LOG.warning("clock stepped seconds=%+.0f", step)
        self._paused_until = monotonic() + self._pause_after_step.total_seconds()
        self._on_clock_step()

    async def _watch(self) -> None:
        reported: list[str] = []
        while True:
            await asyncio.sleep(WATCH_EVERY_SECONDS)
            self._notice_clock_step()
            self._correct_run_times()
            if (stalled := self.list_stalled_jobs()) != reported:
                (LOG.error if stalled else LOG.info)("jobs stalled=%s", ",".join(stalled) or "none")
                reported = stalled

    def _correct_run_times(self) -> None:
        """Bring forward the runs that are further off than their trigger allows."""
        now = read_system_clock()
        for job in self._scheduler.get_jobs():
            latest = job.trigger.get_next_fire_time(None, now)
            if latest is not None and job.next_run_time > latest:
                job.modify(next_run_time=latest)
        self._scheduler.wakeup()  # its timer knows nothing of a step forward
