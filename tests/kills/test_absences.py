"""The bot is switched off, or loses its database, while votes and deadlines run out."""

import sqlite3
from contextlib import closing, suppress
from datetime import timedelta
from random import Random

import pytest
from sqlalchemy.exc import OperationalError

from bot.jobs.presence import ABSENT_AFTER, Presence
from bot.playground.telegram.user_actions import send_user_text
from bot.system.logs import log_error
from bot.telegram.trial import TelegramTrial
from handlers.toolkit.i18n import translator
from handlers.voting.papers.resolution import list_vote_notes
from models.people.tables import AddressKind, Cluster
from models.scoring.tables import Period
from models.shared.dates import compute_day_end, get_local_date
from models.shared.messaging_tables import HEARTBEAT, Lease, Letter
from models.voting.actions.counting import number_count_minutes
from models.voting.queries.outcome.minutes import count_minutes
from models.voting.queries.outcome.record import load_record_state
from models.voting.rules.motion import VotingForm
from models.voting.tables import MotionState
from tests.kills.absence_helpers import (
    HOUR,
    MINUTE,
    cut_database,
    open_vote,
    run_for,
    switch_off,
    without_database,
)
from tests.record.record_helpers import checked
from tests.stage import run_jobs
from tests.voting.room import Room
from tests.voting.sessions import SessionDriver
from tests.zalo.platforms import Zalo
from tests.zalo.zalo_bot_helpers import sees
from tests.zalo.zalo_chat_helpers import at_first_item, notified

TOMORROW = "19h tối nay nhắc các đơn vị 14h chiều mai họp tại hội trường"


async def play_absences(stage, seed, absent_after):
    """Return what went wrong in a review with a meeting, through three random absences."""
    rng, faults = Random(seed), []  # noqa: S311 - seeded
    head, member = await stage.head(), await stage.joins("Kho bạc")
    stage.open_period()
    sitting = SessionDriver(stage)
    if seed % 2 == 0:
        sitting = Room(stage)
    await head.send(TOMORROW)
    await head.tap("Hẹn")
    written_on = get_local_date(stage.clock())
    for last in (False, False, True):
        minutes, form = rng.randint(5, 30), rng.choice([VotingForm.OPEN, VotingForm.SECRET])
        motion = open_vote(sitting, rng.randint(0, 7), minutes, form)
        end = sitting.motion(motion).closes_at
        await run_for(stage, rng.uniform(0, 0.99) * (end - stage.clock()))
        time = rng.uniform(16, 60) * HOUR if last else rng.uniform(1, 40) * MINUTE
        is_hit = end <= stage.clock() + time
        if absent_after is ABSENT_AFTER and rng.random() < 0.5:
            await cut_database(stage, time)
        else:
            await switch_off(stage, time, absent_after)
        vote = sitting.motion(motion)
        if vote.state is not MotionState.OPEN:
            faults.append("shut out")
            continue
        await run_for(stage, max(vote.closes_at - stage.clock() - 9 * MINUTE, timedelta()))
        until = translator("vi").moment(vote.closes_at)
        if is_hit and not any(f"đến {until}" in x and "gián đoạn" in x for x in head.texts):
            faults.append("not told")
        await run_for(stage, 10 * MINUTE)
        assert sitting.motion(motion).state is not MotionState.OPEN
    days = {get_local_date(post.at) for post in member.from_bot if "chiều mai" in str(post.data)}
    assert "mục" in checked(stage)
    return faults + ["wrong day"] * len(days - {written_on})


@pytest.mark.parametrize("seed", range(2))
async def test_no_absence_shuts_a_unit_out_or_names_a_wrong_day(stage, seed):
    assert await play_absences(stage, seed, ABSENT_AFTER) == []


async def test_without_the_rule_the_same_play_goes_wrong(stage):
    assert set(await play_absences(stage, 1, timedelta.max)) == {"shut out", "wrong day"}


@pytest.mark.parametrize(
    ("voters", "seconds", "is_extended"),
    [(7, 40, True), (8, 40, False), (7, 8, True), (7, 4, False)],
)
async def test_only_a_real_absence_with_a_unit_missing_extends(stage, voters, seconds, is_extended):
    sitting = SessionDriver(stage)
    motion = open_vote(sitting, voters)
    await run_for(stage, 15 * MINUTE - timedelta(seconds=3))
    await switch_off(stage, timedelta(seconds=seconds))

    assert (sitting.motion(motion).state is MotionState.OPEN) is is_extended


async def test_a_short_cut_extends_a_vote_and_record_and_minutes_say_so(either_stage):
    stage, sitting = either_stage, SessionDriver(either_stage)
    motion = open_vote(sitting, 7)
    await run_for(stage, 15 * MINUTE - timedelta(seconds=10))
    await cut_database(stage, timedelta(seconds=20))
    await run_for(stage, 20 * MINUTE)
    paper = sitting.by(number_count_minutes, sitting.id)
    minutes = stage.do(lambda s: count_minutes(s, sitting.actor(s, "Cục Thuế"), paper))
    record = stage.do(
        lambda s: load_record_state(s, s.get_one(Cluster, sitting.cluster_id_in(s)), 2026)
    )
    (entry,) = [each for each in record.milestones if each.kind == "extended"]

    assert sitting.motion(motion).state is MotionState.CLOSED
    assert entry.absent_until - entry.at == timedelta(seconds=20)
    assert "gián đoạn từ 08:44 đến 08:45 ngày 09/11/2026. Đã gia hạn biểu quyết." in " ".join(
        list_vote_notes(minutes.results, translator("vi"))
    )


async def test_one_living_process_means_no_absence(stage):
    sitting = SessionDriver(stage)
    motion = open_vote(sitting, 7, minutes=5)
    end = sitting.motion(motion).closes_at
    other = Presence(stage.database, stage.clock, stage.clock)
    with without_database(stage), suppress(OperationalError):
        await run_jobs(stage.app)
    for _ in range(61):
        stage.clock.advance(ABSENT_AFTER)
        await other.record_heartbeat()
    await run_jobs(stage.app)

    assert (sitting.motion(motion).closes_at, sitting.motion(motion).closed_at) == (
        end,
        stage.clock(),
    )


async def test_a_database_without_a_heartbeat_had_no_absence(stage):
    sitting = SessionDriver(stage)
    motion = open_vote(sitting, 7)
    stage.do(lambda session: session.delete(session.get_one(Lease, HEARTBEAT)))
    stage.clock.advance(HOUR)
    stage.absent_after = ABSENT_AFTER
    await stage.restart()
    await run_jobs(stage.app)

    assert sitting.motion(motion).state is MotionState.CLOSED


async def test_the_head_extends_a_missed_deadline_with_one_press(stage):
    head = await stage.head()
    stage.open_period(days=0)
    await switch_off(stage, 23 * HOUR)
    letter = next(post for post in head.from_bot if "không nộp được" in post.data["text"])
    await head.tap("Gia hạn nộp", message_id=letter.data["message_id"])

    assert stage.rows(Period)[0].due_at == compute_day_end(
        get_local_date(stage.clock() + 24 * HOUR)
    )


@pytest.mark.parametrize(("hours", "is_sent"), [(11, True), (23, False)])
async def test_a_late_announcement_goes_back_to_the_head(stage, hours, is_sent):
    head, member = await stage.head(), await stage.joins("Kho bạc")
    await head.send(TOMORROW)
    await head.tap("Hẹn")
    await switch_off(stage, hours * HOUR)

    assert any("chiều mai" in text for text in member.texts) is is_sent
    assert any("Chưa gửi, vì hệ thống" in text for text in head.texts) is not is_sent


async def test_tomorrow_counts_from_when_it_was_written(stage):
    member = await stage.joins("Kho bạc")
    send_user_text(stage.world, member.person, member.chat, "8h sáng mai nhắc tôi gửi báo cáo")
    await switch_off(stage, 23 * HOUR)

    assert [x.not_before for x in stage.rows(Letter, kind="own-reminder")] == [
        stage.clock() + 30 * MINUTE
    ]


async def test_an_open_question_in_zalo_gets_one_warning(stage):
    chat = await at_first_item(stage)
    idle = await chat.zalo.join("Hải quan")
    for _ in range(2):
        await switch_off(stage, 24 * HOUR)
        await notified(stage)

    assert chat.transcript().count("có thể đã mất") == 1
    assert "có thể đã mất" not in idle.transcript()


@pytest.mark.parametrize(("texts", "is_open"), [([], True), (["3h chiều mai", "ký tên"], False)])
async def test_a_question_in_zalo_is_open_without_any_duty(stage, texts, is_open):
    zalo = Zalo(stage, AddressKind.ZALO_BOT)
    await zalo.restart()
    chat = await zalo.join("Hải quan")
    for text in ("nhắc tôi", *texts):
        await chat.send(text)
    await switch_off(stage, HOUR)
    await notified(stage)

    assert ("có thể đã mất" in chat.transcript()) is is_open


async def test_a_late_reminder_is_listed_with_the_time_at_which_it_came(stage):
    member = await stage.joins("Kho bạc")
    await member.send("10h sáng nay nhắc tôi gửi báo cáo")
    await switch_off(stage, 24 * HOUR)
    await member.tap_data("reminders.pending")

    assert "Đã nhắc lúc 08:30 thứ Ba 10/11" in member.card


async def test_a_press_is_answered_while_storing_hangs(stage, monkeypatch):
    head = await stage.head()
    await head.tap(head.buttons[0], settle=False)
    raws, accept = await stage.pull(), stage.app.accept

    async def accept_once_answered(updates):
        await sees(lambda: "Chưa lưu được" in head.toast)
        await accept(updates)

    monkeypatch.setattr("bot.telegram.trial.SLOW_STORING", 0.01)
    monkeypatch.setattr(stage.app, "accept", accept_once_answered)
    await TelegramTrial(stage.app).accept(raws)

    assert "Chưa lưu được" in head.toast


async def test_a_press_that_cannot_be_stored_is_answered(stage):
    head = await stage.head()
    await head.tap(head.buttons[0], settle=False)
    raws = await stage.pull()
    with without_database(stage), pytest.raises(OperationalError):
        await TelegramTrial(stage.app).accept(raws)

    assert "Chưa lưu được" in head.toast


def test_the_log_names_a_full_disk(caplog):
    with closing(sqlite3.connect(":memory:")) as connection, pytest.raises(sqlite3.Error) as full:
        connection.executescript("PRAGMA max_page_count=1; CREATE TABLE t(x)")
    connection.close()
    log_error("polling", OperationalError("", None, full.value))
    log_error("files", OSError(28, "private"))

    assert "error=OperationalError(SQLITE_FULL)" in caplog.text
    assert "error=OSError(ENOSPC)" in caplog.text


async def test_sleep_is_an_absence_even_if_only_the_wall_clock_shows_it(stage):
    sitting = SessionDriver(stage)
    motion = open_vote(sitting, 7)
    stage.app.presence.absent_after = ABSENT_AFTER
    await stage.later(hours=1)

    assert sitting.motion(motion).closes_at == stage.clock() + 16 * MINUTE


@pytest.mark.parametrize(("name", "owner"), [("alive", "0" * 32), ("present", "")])
async def test_an_upgrade_is_an_absence_under_either_name_of_the_heartbeat(stage, name, owner):
    sitting = SessionDriver(stage)
    motion = open_vote(sitting, 7)
    stage.do(lambda session: session.delete(session.get_one(Lease, HEARTBEAT)))
    stage.do(lambda session: session.add(Lease(name=name, owner=owner, until=stage.clock())))
    stage.clock.advance(HOUR)
    stage.absent_after = ABSENT_AFTER
    await stage.restart()

    assert sitting.motion(motion).closes_at == stage.clock() + 16 * MINUTE
