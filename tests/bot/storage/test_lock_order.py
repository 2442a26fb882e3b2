"""On PostgreSQL a sender deadlocks neither with a vote nor with another sender."""

import asyncio
import time
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from functools import partial
from random import SystemRandom

import pytest
from sqlmodel import Session, select, text

from bot.playground.telegram.user_actions import send_user_text
from bot.sending import cards, outbox
from bot.sending.group_letters import requeue_vote_cards
from bot.sending.letter_locks import lock_letters
from bot.turns import inbox
from models.announcements.tables import Announcement
from models.people.outbox import recheck_reminders
from models.reminders.actions.due_reminders import queue_due_reminders
from models.shared.messaging_tables import Alarm, Card, Letter, LetterState
from models.shared.refusals import StaleCard
from models.shared.topic_names import make_turnout_topic
from models.voting.actions import open_votes
from models.voting.rules.motion import VotingForm
from models.voting.tables import MotionState
from tests.autopilot.calendar_helpers import change_cluster
from tests.scoring.one_moment_helpers import _somebody_waits
from tests.voting.sessions import SessionDriver


async def test_recording_a_letter_holds_nothing_while_it_waits_for_a_card(postgresql_stage):
    stage = postgresql_stage
    phone = await stage.joins("Cục Hải quan")
    stage.open_period()
    await stage.later(seconds=5)
    letter = stage.rows(Letter, chat_id=phone.user_id)[-1]
    sent = outbox.LetterResult(letter.id, phone.user_id, LetterState.SENT, message_id=999)
    record = partial(outbox.record_letter_results, results=[sent], now=stage.clock())

    with Session(stage.database.engine) as turn:
        turn.get(Card, phone.user_id, with_for_update=True)
        recording = stage.database.run_soon(partial(stage.database.do, record))
        while not _somebody_waits(stage):  # noqa: ASYNC110 - only the database knows
            await asyncio.sleep(0.01)
        free = select(Letter.id).where(Letter.id == letter.id).with_for_update(skip_locked=True)
        assert turn.exec(free).all() == [letter.id]
    await recording

    assert stage.rows(Letter, id=letter.id)[0].message_id == 999


def claim_letters(session, now):
    return outbox.claim_due_letters(session, now, SystemRandom(), "bot", 100, "", ())


def record_edits(session, letter_ids, now):
    edits = [outbox.OutgoingLetter(letter_id, 0, {}) for letter_id in letter_ids]
    outbox.record_letter_edits(session, edits, now)


def record_results(session, letter_ids, now):
    results = [
        outbox.LetterResult(letter_id, 0, LetterState.SENT, message_id=999, is_edit=True)
        for letter_id in letter_ids
    ]
    outbox.record_letter_results(session, results, now)


def add_held_letter(session, kind, motion):
    letter = Letter(
        key=kind,
        kind=kind,
        person_id=motion.made_by,
        params={"agenda": motion.session_id, "opening": motion.opening},
        made_at=motion.opened_at,
        not_before=motion.opened_at,
        held_until=motion.opened_at + outbox.HOLD,
        state=LetterState.SENT,
        message_id=1,
        stale=True,
    )
    session.add(letter)
    session.flush()
    return letter.id


def prepare_count(stage):
    """Return a vote that is ready for its count, with two letters that the count outdates."""
    votes = SessionDriver(stage)
    motion_id = votes.add(form=VotingForm.OPEN)
    votes.open(motion_id)
    votes.cast_all(motion_id, *["yes"] * 8)
    # The count takes the second of these first.
    letter_ids = [
        stage.do(partial(add_held_letter, kind=kind, motion=votes.motion(motion_id)))
        for kind in ("witness-asked", "ballot-complete")
    ]
    return votes, motion_id, letter_ids


def count_beside_sender(votes, motion_id, work, monkeypatch):
    """Start a sender's work between the count's two letters, and see that both get through."""
    stage = votes.stage
    outdate_witness_requests = open_votes.outdate_witness_requests
    recordings = []

    def let_sender_in_between(session, motion):
        recordings.append(sender.submit(stage.database.do, work))
        while not (_somebody_waits(stage) or recordings[0].done()):
            time.sleep(0.01)
        outdate_witness_requests(session, motion)

    monkeypatch.setattr(open_votes, "outdate_witness_requests", let_sender_in_between)
    with ThreadPoolExecutor(1) as sender:
        votes.close_early(motion_id)

    assert [recording.exception() for recording in recordings] == [None]
    assert votes.motion(motion_id).state is MotionState.CLOSED


@pytest.mark.parametrize("record", [record_edits, record_results])
def test_a_count_and_a_sender_meet_at_two_letters(postgresql_stage, monkeypatch, record):
    stage = postgresql_stage
    votes, motion_id, letter_ids = prepare_count(stage)
    work = partial(record, letter_ids=letter_ids, now=stage.clock())

    count_beside_sender(votes, motion_id, work, monkeypatch)

    assert [stage.rows(Letter, id=key)[0].held_until for key in letter_ids] == [None, None]


def test_locking_does_not_wait_for_a_letter_that_is_gone(postgresql_stage):
    stage = postgresql_stage
    votes = SessionDriver(stage)
    votes.open(votes.add(form=VotingForm.OPEN))
    first, *others = sorted(letter.id for letter in stage.rows(Letter))
    free = select(Letter.id).order_by(Letter.id).with_for_update(skip_locked=True)

    with Session(stage.database.engine) as sender:
        lock_letters(sender, [first, max(others) + 1])
        assert stage.do(lambda session: session.exec(free).all()) == others


def add_next_in_thread(session, earlier_id):
    """Make a letter the sent message of a thread, and queue the one that takes it over."""
    earlier = session.get_one(Letter, earlier_id)
    earlier.params = {**earlier.params, "thread": earlier.kind}
    earlier.held_until = None
    letter = Letter(
        key=f"after-{earlier.key}",
        kind="ballot-results",
        person_id=earlier.person_id,
        params={**earlier.params, "edits_within": 600},
        made_at=earlier.made_at,
        not_before=earlier.made_at,
        state=LetterState.WAITING,
    )
    session.add(letter)
    session.flush()
    return letter.id


def test_a_count_and_a_sender_meet_at_two_threads(postgresql_stage, monkeypatch):
    stage = postgresql_stage
    votes, motion_id, earlier_ids = prepare_count(stage)
    _, second_id = [stage.do(partial(add_next_in_thread, earlier_id=key)) for key in earlier_ids]
    claim = partial(claim_letters, now=stage.clock())

    count_beside_sender(votes, motion_id, claim, monkeypatch)

    assert second_id in [letter.letter_id for letter in stage.do(claim)]
    assert stage.rows(Letter, id=second_id)[0].message_id == 1


def test_burying_cards_and_recording_them_take_one_order(postgresql_stage):
    stage = postgresql_stage
    for chat_id in (12, 11):
        stage.do(partial(cards.lock_or_create_card, chat_id=chat_id))

    def bury(session):
        # Without the index, the rows come in the order in which they were written.
        session.execute(text("SET LOCAL enable_indexscan = off"))
        cards.mark_cards_buried(session, [11, 12])

    def record(session, chat_id):
        result = cards.CardResult(chat_id, version=0, message_id=999, made=0)
        cards.record_card_results(session, [result], stage.clock(), "sender")

    with ThreadPoolExecutor(1) as outbox_sender, Session(stage.database.engine) as card_sender:
        record(card_sender, 11)
        burying = outbox_sender.submit(stage.database.do, bury)
        while not (_somebody_waits(stage) or burying.done()):
            time.sleep(0.01)
        record(card_sender, 12)
        card_sender.commit()

    assert burying.exception() is None
    assert {card.chat_id for card in stage.rows(Card, buried=True, message_id=999)} == {11, 12}


def run_beside_locked(stage, table, work):
    """Do some work while another transaction holds a table's rows; fail if it waits for them."""

    def work_without_waiting(session):
        session.execute(text("SET LOCAL lock_timeout = '2s'"))
        return work(session, now=stage.clock())

    with Session(stage.database.engine) as other:
        assert other.exec(select(table).with_for_update()).all()
        return stage.do(work_without_waiting)


async def test_the_sender_of_a_scheduled_announcement_waits_for_no_alarm(postgresql_stage):
    stage = postgresql_stage
    head = await stage.head()
    await stage.joins("Kho bạc")
    await head.send("8h mai nhắc các đơn vị mang dấu")
    await head.tap(head.buttons[0])
    stage.clock.advance(timedelta(days=1))

    run_beside_locked(stage, Alarm, claim_letters)

    assert len(stage.rows(Announcement)) == 1


def test_a_groups_card_that_is_locked_is_requeued_later(postgresql_stage):
    stage = postgresql_stage
    change_cluster(stage, group_chat_id=-10)
    votes = SessionDriver(stage)
    motion_id = votes.add(form=VotingForm.OPEN)
    votes.open(motion_id)
    requeue = partial(requeue_vote_cards, topics=[make_turnout_topic(motion_id)])

    assert run_beside_locked(stage, Letter, requeue) == {make_turnout_topic(motion_id)}
    assert stage.do(partial(requeue, now=stage.clock())) == set()


async def test_a_reminder_that_is_locked_is_outdated_later(postgresql_stage):
    stage = postgresql_stage
    phone = await stage.joins("Cục Hải quan")
    stage.open_period()
    await stage.later(seconds=5)
    letter_id = stage.rows(Letter, chat_id=phone.user_id)[-1].id
    finished = {"open": True, "tells": [["1/sheet:0/0/0", "Bảng tự chấm điểm"]]}
    stage.do(lambda session: session.get_one(Letter, letter_id).sqlmodel_update(finished))
    stage.do(partial(recheck_reminders, cluster_id=1, now=stage.clock()))

    run_beside_locked(stage, Letter, queue_due_reminders)
    assert not stage.rows(Letter, id=letter_id)[0].stale

    await stage.app.upkeep.redraw_stale_cards()
    await stage.app.reminders.enqueue_due_reminders()
    assert stage.rows(Letter, id=letter_id)[0].stale


async def test_a_refusal_holds_nothing_while_another_process_runs_its_update(postgresql_stage):
    stage, now = postgresql_stage, postgresql_stage.clock()
    phone = await stage.joins("Cục Hải quan")
    person = stage.world.get_person(phone.user_id)
    send_user_text(stage.world, person, stage.world.get_chat(person), "/start")
    [update] = await stage.pull()
    stage.do(partial(inbox.store_updates, raws=[update], now=now))
    refuse = partial(stage.app.dispatcher.show_refusal, refusal=StaleCard(), now=now)

    with Session(stage.database.engine) as turn:
        inbox.find_next_update(turn, phone.user_id)
        turn.get(Card, phone.user_id, with_for_update=True)
        refusing = asyncio.create_task(
            stage.database.run(partial(refuse, update_id=update["update_id"]))
        )
        while not _somebody_waits(stage):  # noqa: ASYNC110 - only the database knows
            await asyncio.sleep(0.01)
        inbox.mark_done(turn, update["update_id"], now)
        turn.commit()

    assert await refusing is None
