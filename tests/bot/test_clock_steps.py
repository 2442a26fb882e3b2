"""Timed work goes on, and happens once, when the machine's clock steps or the machine sleeps."""

import asyncio
import time
from datetime import datetime, timedelta

import httpx
import pytest
from apscheduler.triggers.cron import CronTrigger

from bot.backups import schedule
from bot.config import Config
from bot.serving.monitor import monitor_app
from bot.timing.scheduler import Scheduler, repeat_every
from models.people.actions.signing_in import invitation_codes
from models.people.outbox import enqueue_letter_at
from models.people.tables import AddressKind, Role
from models.shared.messaging_tables import Letter, LetterState
from models.voting.tables import MotionState
from tests.bot.scheduler_helpers import OFTEN, BlockedJob
from tests.bot.sending.letters_helpers import owe_all, person_of
from tests.notifications.notifications_helpers import with_bells
from tests.notifications.push_helpers import join_with_push, pushing
from tests.reminders.reminding_helpers import DUE_IN, reminded, until
from tests.voting.sessions import SessionDriver

BACK = timedelta(hours=-7)
CLOCK_READERS = (
    "apscheduler.schedulers.base",
    "apscheduler.executors.base",
    "apscheduler.triggers.interval",
    "apscheduler.triggers.date",
    "bot.timing.clock",
)


class Machine:
    """The wall clock as APScheduler and the bot read it, and the scheduler's monotonic clock."""

    def __init__(self):
        self.wall = self.elapsed = timedelta()

    def step(self, by, stage=None):
        self.wall += by
        if stage:
            stage.clock.advance(by)

    def pass_time(self, by):
        self.wall += by
        self.elapsed += by


@pytest.fixture
def machine(monkeypatch):
    machine = Machine()

    class SteppedDatetime(datetime):
        @classmethod
        def now(cls, tz=None):
            return datetime.now(tz) + machine.wall

    for module in CLOCK_READERS:
        monkeypatch.setattr(f"{module}.datetime", SteppedDatetime)
    monkeypatch.setattr(
        "bot.timing.scheduler.monotonic", lambda: time.monotonic() + machine.elapsed.total_seconds()
    )
    monkeypatch.setattr("bot.timing.scheduler.WATCH_EVERY_SECONDS", OFTEN.total_seconds())
    monkeypatch.setattr("bot.wiring.app.SECOND", 5 * OFTEN)
    monkeypatch.setattr("models.shared.hearing.HEARTBEAT_EVERY", 20 * OFTEN)
    monkeypatch.setattr("bot.wiring.app.PAUSE_AFTER_STEP", OFTEN)
    return machine


@pytest.fixture
async def scheduler(machine):
    scheduler = Scheduler()
    scheduler.start()
    yield scheduler
    await scheduler.stop()


async def wait_until(condition):
    async with asyncio.timeout(60):
        while not condition():  # noqa: ASYNC110 - what is awaited is in the database
            await asyncio.sleep(OFTEN.total_seconds())


def add_counted_job(scheduler, name, trigger=None):
    runs = []

    async def run():
        runs.append(name)

    scheduler.add_job(name, run, trigger)
    return runs


async def wait_for_more(runs):
    wanted = len(runs) + 5
    await wait_until(lambda: len(runs) >= wanted)


# -- the scheduler --------------------------------------------------------------------------------


async def test_jobs_go_on_after_a_step_back(machine, scheduler, caplog):
    quick = add_counted_job(scheduler, "quick", repeat_every(OFTEN))
    hourly = add_counted_job(scheduler, "hourly", repeat_every(timedelta(hours=1)))
    single = add_counted_job(scheduler, "single")
    machine.step(BACK)
    await wait_for_more(quick)

    assert (len(single), len(hourly)) == (1, 0)
    assert "clock stepped seconds=-25200" in caplog.text

    machine.pass_time(timedelta(hours=1))
    await wait_until(lambda: hourly)


async def test_decades_of_missed_runs_are_made_up_for_once(machine, scheduler):
    daily = add_counted_job(scheduler, "daily", repeat_every(timedelta(days=1)))
    yearly = add_counted_job(scheduler, "yearly", CronTrigger(month=1, timezone="UTC"))
    each_second = add_counted_job(scheduler, "second", CronTrigger(second="*", timezone="UTC"))
    quick = add_counted_job(scheduler, "quick", repeat_every(OFTEN))
    machine.step(timedelta(days=10_000))  # listing the missed runs would never end
    await wait_for_more(quick)

    assert (len(daily), len(yearly)) == (1, 1)
    assert each_second


async def test_jobs_wait_after_a_step_and_a_stop_does_not_wait_for_them(machine, caplog):
    steps = []
    scheduler = Scheduler(lambda: steps.append(1), pause_after_step=timedelta(hours=1))
    runs = add_counted_job(scheduler, "quick", repeat_every(OFTEN))
    scheduler.start()
    machine.step(timedelta(seconds=2))
    await wait_for_more(runs)
    assert not steps

    machine.step(timedelta(days=2))
    runs.clear()
    await wait_until(lambda: steps)
    await asyncio.sleep(5 * OFTEN.total_seconds())
    await scheduler.stop()
    await asyncio.sleep(OFTEN.total_seconds())

    assert (steps, runs) == ([1], [])
    assert [record for record in caplog.records if record.levelname == "ERROR"] == []


async def test_a_hanging_single_job_stalls_however_often_it_is_asked_for(machine, scheduler):
    letters = BlockedJob()
    for stalled in ([], ["letters"]):
        scheduler.add_job("letters", letters.run, stalls_after=timedelta(hours=1))
        await letters.started.wait()
        machine.pass_time(timedelta(minutes=40))
        assert scheduler.list_stalled_jobs() == stalled

    letters.may_end.set()
    await wait_until(lambda: not scheduler.list_stalled_jobs())


# -- the running bot ------------------------------------------------------------------------------


async def start(stage):
    """Replace the stage's process by one whose scheduler runs."""
    await stage.restart()
    await stage.app.start()


async def ask_monitor(stage, path):
    app = monitor_app(stage.app, Config(_env_file=None, database_url=stage.url))
    async with httpx.AsyncClient(transport=httpx.ASGITransport(app)) as client:
        return await client.get(f"http://127.0.0.1{path}")


async def test_a_vote_is_counted_and_waiting_letters_leave_after_a_step_back(machine, either_stage):
    stage = either_stage
    person = person_of(stage, await stage.joins("Kho bạc"))
    about = {"period": stage.open_period()}
    sitting, now = SessionDriver(stage), stage.clock()
    motion = sitting.add()
    await start(stage)

    def enqueue(session):
        for key, wait in (("soon", timedelta(seconds=30)), ("tomorrow", timedelta(days=1))):
            enqueue_letter_at(session, now, now + wait, "moved", key, person, about)

    stage.do(enqueue)
    machine.step(BACK, stage)
    sitting.open(minutes=5)
    stage.clock.advance(timedelta(minutes=6))
    await wait_until(lambda: sitting.motion(motion).state is not MotionState.OPEN)
    await wait_until(lambda: stage.rows(Letter, kind="moved", state=LetterState.SENT))

    (waiting,) = stage.rows(Letter, kind="moved", state=LetterState.WAITING)
    assert waiting.not_before == now + timedelta(days=1)
    assert (await ask_monitor(stage, "/ready")).status_code == 200


@pytest.mark.parametrize("fault", ["hangs", "fails"])
async def test_ready_fails_while_counting_is_stalled(machine, stage, monkeypatch, caplog, fault):
    repaired = asyncio.Event()

    async def count(_counter):
        if fault == "fails" and not repaired.is_set():
            raise ValueError
        await repaired.wait()

    monkeypatch.setattr("bot.wiring.app.VoteCounter.count_due_votes", count)
    stage.app.database.close()
    stage.app = stage.new_app()
    await stage.begin()
    await stage.app.start()
    machine.pass_time(timedelta(minutes=1))
    assert (await ask_monitor(stage, "/ready")).status_code == 200

    machine.pass_time(timedelta(minutes=2))
    await wait_until(lambda: "jobs stalled=count\n" in caplog.text)
    assert (await ask_monitor(stage, "/ready")).status_code == 503
    assert "thidua_jobs_stalled 1\n" in (await ask_monitor(stage, "/metrics")).text

    repaired.set()
    await wait_until(lambda: not stage.app.jobs.list_stalled_jobs())
    assert (await ask_monitor(stage, "/ready")).status_code == 200


async def test_a_backup_starts_after_a_step_back_and_may_take_hours(machine, stage, monkeypatch):
    began = []

    def copy_until_stopped(_config, _database, _now, check_stop):
        began.append(1)
        while True:
            check_stop(0, 1)
            time.sleep(OFTEN.total_seconds())

    monkeypatch.setattr(schedule, "back_up_if_due", copy_until_stopped)
    monkeypatch.setattr(schedule, "CHECK_EVERY", OFTEN)
    await start(stage)
    async with schedule.schedule_backups(None, stage.database, stage.clock):
        machine.step(BACK)
        await wait_until(lambda: began)
        machine.pass_time(timedelta(hours=3))
        await wait_until(lambda: not stage.app.jobs.list_stalled_jobs())

        assert (await ask_monitor(stage, "/ready")).status_code == 200


# -- stored times ---------------------------------------------------------------------------------


async def reboot_with_step(stage, by):
    stage.clock.advance(by)
    await stage.restart()
    await stage.later()


@pytest.mark.telegram
@pytest.mark.parametrize("step", [BACK, -BACK])
async def test_a_letter_in_flight_during_a_step_is_sent_once(stage, monkeypatch, step):
    person = person_of(stage, await stage.joins("Kho bạc"))
    stage.open_period()
    await stage.settle()
    sent, send, run = [], stage.app.ways.send, stage.database.run

    async def note_and_send(*args, letter, **options):
        sent.append(letter)
        return await send(*args, letter=letter, **options)

    async def step_after_the_first_claim(work):
        monkeypatch.setattr(stage.database, "run", run)
        claimed = await run(work)
        stage.clock.advance(step)
        return claimed

    stage.clock.advance(timedelta(hours=-8))
    owe_all(stage, [person], "one")
    stage.clock.advance(timedelta(hours=8))
    monkeypatch.setattr(stage.app.ways, "send", note_and_send)
    monkeypatch.setattr(stage.database, "run", step_after_the_first_claim)
    await stage.app.letter_sender.send_due()

    assert len(sent) == 1


@pytest.mark.telegram
async def test_a_letters_retry_does_not_wait_for_the_old_time(stage):
    person = person_of(stage, await stage.joins("Kho bạc"))
    stage.open_period()
    await stage.settle()
    stage.world.faults.order({"method": "sendMessage", "times": 1, "error_code": 502})
    owe_all(stage, [person], "one")
    await stage.settle()
    assert [letter.attempts for letter in stage.rows(Letter, state=LetterState.WAITING)] == [1]

    await reboot_with_step(stage, BACK)

    assert [letter.state for letter in stage.rows(Letter, kind="moved")] == [LetterState.SENT]


@pytest.mark.parametrize("step", [BACK, timedelta(days=3)])
async def test_a_waiting_mail_is_sent_once_after_a_step(stage, step):
    person = await with_bells(stage, AddressKind.MAIL)
    owe_all(stage, [person], "one")
    await stage.settle()
    mail = stage.notifiers[AddressKind.MAIL]
    assert not mail.arrived

    await reboot_with_step(stage, step)
    assert len(mail.arrived) == 1

    await stage.later(hours=8)
    assert len(mail.arrived) == 1


async def test_a_waiting_push_is_sent_after_a_step_back(stage):
    async with pushing(stage) as service:
        await until(stage, 9, 16)
        _, subscription = await join_with_push(stage, service)
        stage.open_period(DUE_IN)
        await stage.settle()
        assert not subscription.messages

        await reboot_with_step(stage, BACK)

        assert len(subscription.messages) == 1


async def test_a_reminder_is_not_repeated_when_its_hour_comes_again(stage):
    officer = await stage.joins("Kho bạc", Role.OFFICER)
    stage.open_period(DUE_IN)
    await until(stage, 16, 15)
    await reboot_with_step(stage, BACK)
    await until(stage, 16, 15)

    assert len(reminded(officer)) == 1


async def test_a_clock_that_was_days_ahead_does_not_silence_those_days(stage):
    officer = await stage.joins("Kho bạc", Role.OFFICER)
    stage.open_period(DUE_IN)
    await until(stage, 15, 9)
    await until(stage, 20, 10)
    await reboot_with_step(stage, timedelta(days=-5))
    await until(stage, 16, 9)

    sent = stage.rows(Letter, kind="remind", state=LetterState.SENT)
    assert sorted(letter.sent_at.day for letter in sent) == [16, 20]
    assert reminded(officer)


async def test_wrong_codes_do_not_lock_somebody_out_for_the_length_of_a_step(stage):
    now = stage.clock()
    for _ in range(invitation_codes.MAX_TRIES):
        stage.do(lambda session: invitation_codes.count_wrong_code(session, 1, now))

    stage.do(lambda session: invitation_codes.check_wrong_code_limit(session, 1, now + BACK))
    with pytest.raises(invitation_codes.TooManyTries):
        stage.do(
            lambda session: invitation_codes.check_wrong_code_limit(
                session, 1, now - timedelta(seconds=5)
            )
        )
