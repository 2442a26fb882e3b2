"""An office whose PC has a wrong clock, and a line to a chat service that knows the time."""

from datetime import timedelta
from email.utils import format_datetime

import pytest

from bot.jobs.presence import ABSENT_AFTER
from bot.jobs.timekeeper import Timekeeper
from bot.timing.clock import MovableClock
from bot.timing.service_clock import ServiceClock
from tests.stage import MONDAY, run_jobs

WRONG = timedelta(hours=15)
ahead_or_behind = pytest.mark.parametrize("error", [WRONG, -WRONG], ids=["ahead", "behind"])


class Pc:
    """The clocks that `ServiceClock` reads. `time` is the true time, and `error` is added to it."""

    def __init__(self, monkeypatch, folder, time=None):
        self.time = time or MovableClock(lambda: MONDAY)
        self.folder = folder
        self.error = self.slept = timedelta()
        monkeypatch.setattr("bot.timing.service_clock.read_system_clock", self.read)
        monkeypatch.setattr("bot.timing.service_clock.monotonic", self.tick)

    def read(self):
        return self.time() + self.error

    def tick(self):
        return (self.time() - self.slept - MONDAY).total_seconds()

    def sleep(self, time):
        self.time.advance(time)
        self.slept += time

    def answer(self, clock, wrong_by=timedelta()):
        date = format_datetime(self.time() + wrong_by, usegmt=True)
        clock.note_answer({"Date": date}, clock.read_pc())

    def start_clock(self, *, has_line=True):
        clock = ServiceClock(self.folder)
        if has_line:
            self.answer(clock)
        return clock


class Office(Pc):
    """The stage on that PC. Only the service's time goes by the line; people always get through."""

    def __init__(self, monkeypatch, folder, stage):
        super().__init__(monkeypatch, folder, stage.clock)
        self.stage = stage
        self.has_line = True
        stage.absent_after = ABSENT_AFTER
        stage.probes = {"telegram": self.call_service}

    async def call_service(self, _is_awaited=False):
        if self.has_line:
            self.answer(self.stage.clock)
        return self.has_line

    async def start(self):
        stage = self.stage
        stage.app.database.close()
        stage.clock = ServiceClock(self.folder)
        stage.app = stage.new_app()
        stage.app.follow_chat_time(Timekeeper(stage.clock, [self.call_service]))
        await stage.app.presence.settle_time()
        await stage.begin()
        await run_jobs(stage.app)

    async def watch(self, seconds=6):
        """Let seconds pass, in each of which the jobs run."""
        for _ in range(seconds):
            self.time.advance(timedelta(seconds=1))
            await run_jobs(self.stage.app)

    async def run_until(self, moment):
        """Skip to a true time, until which the bot is taken to have run."""
        presence = self.stage.app.presence
        presence.absent_after = timedelta.max
        self.time.set(moment)
        for _ in range(2):
            await run_jobs(self.stage.app)
        presence.absent_after = ABSENT_AFTER
