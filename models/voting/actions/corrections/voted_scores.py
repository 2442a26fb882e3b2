"""Make the change of points that a vote has passed, and undo it if that vote is annulled."""

from contextlib import suppress
from datetime import datetime

from sqlalchemy import delete
from sqlmodel import Session, col, select

from models.people.access import Actor, load_actor
from models.people.outbox import recheck_reminders
from models.scoring import access
from models.scoring.access import OpenSheet
from models.scoring.actions.score_table import review
from models.scoring.actions.score_table.correcting import make_approved_change, undo_change
from models.scoring.actions.stage_changes import drop_request
from models.scoring.queries.score_table.reopening import find_waiting_reopening
from models.scoring.refusals import UnknownItem
from models.scoring.rules.stages import Stage
from models.scoring.tables import Exchange, ExchangeKind, Reopening, ScoreChange, Sheet
from models.shared.dates import get_local_date
from models.shared.refusals import Refusal
from models.shared.savepoint import open_savepoint
from models.voting.rules.score_motion import CHANGE, ScoreMotion, read_score_motion
from models.voting.rules.tally import read_count
from models.voting.tables import Motion


def lock_voted_sheet(session: Session, motion: Motion, now: datetime) -> OpenSheet | None:
    """Lock the sheet that a motion would change; None for other motions, or if its unit has left.

    When: before anything is written to the record, since scoring takes the locks in this order.
    """
    if change := read_score_motion(motion.subject):
        with suppress(Refusal):
            return access.lock_sheet_for_vote(session, change.sheet_id, get_local_date(now))
    return None


def reserve_voted_item(session: Session, motion: Motion, now: datetime) -> None:
    """Note that a vote is open on an item, so that nobody changes it alone. Who: `open_motions`."""
    if proposed := read_score_motion(motion.subject):
        session.add(_make_empty_change(session, motion, proposed, now))


def release_voted_item(session: Session, motion: Motion) -> None:
    """Forget a vote that has changed no item. Who: its count, and whatever makes it void."""
    if CHANGE in motion.subject:
        session.execute(delete(ScoreChange).filter_by(motion_id=motion.id, version=None))


def _make_empty_change(
    session: Session, motion: Motion, proposed: ScoreMotion, now: datetime
) -> ScoreChange:
    return ScoreChange(
        period_id=session.get_one(Sheet, proposed.sheet_id).period_id,
        sheet_id=proposed.sheet_id,
        code=proposed.code,
        why=proposed.why,
        at=now,
        motion_id=motion.id,
    )


def apply_score_motion(session: Session, motion: Motion, now: datetime) -> None:
    """Make the change of a counted motion if it has passed, and answer objections.

    A passed vote answers all objections to its item that were waiting when it opened. A failed one
    answers only the objection for which it was opened.
    """
    proposed = read_score_motion(motion.subject)
    opened = lock_voted_sheet(session, motion, now)
    if proposed is None or opened is None or not opened.period.stage.is_open:
        return
    release_voted_item(session, motion)
    chair = load_actor(session, motion.made_by, get_local_date(now))
    change = _make_empty_change(session, motion, proposed, now)
    waiting = find_waiting_reopening(session, opened.period.id)
    if waiting and (waiting.sheet_id, waiting.code) == (proposed.sheet_id, proposed.code):
        drop_request(session, None, opened.period, waiting, now)  # the units have answered instead
    objection = session.get(Exchange, proposed.exchange_id) if proposed.exchange_id else None
    if read_count(motion.result).passed:
        # A vote must be counted even if its sheet was replaced by one without this item.
        # Its result then says that it changed nothing.
        with suppress(Refusal), open_savepoint(session):
            request = _make_request(opened, proposed, chair, now)
            answered = _list_voted_objections(session, motion, proposed)
            if made := make_approved_change(session, chair, opened, request, now, answered):
                change = made
                made.motion_id = motion.id
            else:
                points = review.find_item_points(session, opened, proposed.code)
                change.old_points = change.new_points = points
    elif objection is not None and objection.answered_at is None:
        answer = proposed.answer_if_declined
        review.record_objection_answer(
            session, chair, objection, opened, answer, now, accepted=False
        )
    session.add(change)


def _list_objections(session: Session, proposed: ScoreMotion) -> list[Exchange]:
    query = select(Exchange).filter_by(
        kind=ExchangeKind.OBJECTION, sheet_id=proposed.sheet_id, code=proposed.code
    )
    return list(session.exec(query.order_by(col(Exchange.id))))


def _list_voted_objections(
    session: Session, motion: Motion, proposed: ScoreMotion
) -> list[Exchange]:
    """List the objections that a passed vote answers, in place of any answer given meanwhile."""
    return [
        objection
        for objection in _list_objections(session, proposed)
        if objection.id == proposed.exchange_id or _was_waiting(objection, motion.opened_at)
    ]


def _was_waiting(objection: Exchange, at: datetime | None) -> bool:
    if at is None or objection.at > at:
        return False
    return objection.answered_at is None or objection.answered_at > at


def _make_request(
    opened: OpenSheet, proposed: ScoreMotion, chair: Actor, now: datetime
) -> Reopening:
    return Reopening(
        period_id=opened.period.id,
        why=proposed.why,
        by=chair.person_id,
        at=now,
        confirmed_at=now,
        sheet_id=proposed.sheet_id,
        code=proposed.code,
        typed=proposed.typed,
        exchange_id=proposed.exchange_id,
    )


def undo_score_motion(session: Session, me: Actor, motion: Motion, now: datetime) -> None:
    """Take back what an annulled motion has changed; the objections it answered wait again."""
    proposed = read_score_motion(motion.subject)
    opened = lock_voted_sheet(session, motion, now)
    if proposed is None or opened is None:
        return
    changes = session.exec(select(ScoreChange).filter_by(motion_id=motion.id)).all()
    answers = [(change.at, proposed.why) for change in changes]
    for change in changes:
        if change.version:
            with suppress(UnknownItem):  # the change went with the sheet that had this item
                undo_change(session, me, opened, change, now)
        session.delete(change)

    if opened.period.stage is Stage.REVIEW:
        for objection in _list_objections(session, proposed):
            is_answered_by_count = (objection.answered_at, objection.answer) in answers
            if is_answered_by_count or objection.id == proposed.exchange_id:
                _reopen_objection(objection)
        recheck_reminders(session, motion.cluster_id, now)
    review.invalidate_score_table_screens(session, opened, me)


def _reopen_objection(objection: Exchange) -> None:
    objection.answer = ""
    objection.accepted = None
    objection.answered_by = objection.answered_at = None
