"""Change a score that the head cannot change alone: a second office or a vote approves it."""

from collections.abc import Sequence
from datetime import datetime
from decimal import Decimal

from sqlmodel import Session, col, select

from models.criteria.rules.kinds.rule import Compared
from models.people.access import Actor, load_actor
from models.people.actions.consent import endorse_request
from models.people.outbox import enqueue_letters
from models.people.queries.consent import is_first_of_two
from models.people.queries.members import list_other_people, map_unit_codes
from models.scoring import access
from models.scoring.access import OpenSheet
from models.scoring.actions import stage_changes
from models.scoring.actions.score_table import review
from models.scoring.actions.score_table.versions import begin_version
from models.scoring.queries.score_table.changes import list_favoured_units
from models.scoring.queries.score_table.reopening import (
    find_consent_request,
    find_waiting_reopening,
    may_confirm,
)
from models.scoring.refusals import NoReopening
from models.scoring.tables import Agreed, Appraisal, Exchange, Reopening, ScoreChange
from models.scoring.visibility import build_reader
from models.shared import audit_verbs
from models.shared.dates import compute_day_end, get_local_date
from models.shared.text import require_reason


def ask_correction(
    session: Session,
    me: Actor,
    sheet_id: int,
    code: str,
    typed: str,
    why: str,
    now: datetime,
    exchange_id: int | None,
) -> None:
    """Ask a second office to confirm other points, or another result, for an item.

    Who: the head, also an outgoing one. When: the table is open to the units. Does: changes nothing
    yet; everybody is told of the request. Refuses: WrongStage, ReopeningWaits, and what
    `draft_request` refuses.
    """
    request = draft_request(session, me, sheet_id, code, typed, why, now, exchange_id)
    period = access.load_period(session, me, request.period_id)
    opened = access.load_any_sheet(session, me, sheet_id, get_local_date(now))
    reader = build_reader(session, me, period, get_local_date(now))
    tables = review.preview_change(session, reader, opened, code, request.typed, now)
    stage_changes.file_request(session, me, period, request, list_favoured_units(*tables))


def draft_request(
    session: Session,
    me: Actor,
    sheet_id: int,
    code: str,
    typed: str,
    why: str,
    now: datetime,
    exchange_id: int | None,
) -> Reopening:
    """Check a change that the head proposes, and return it as a request that is not stored yet.

    `exchange_id` is the objection that it would accept. Refuses: NotForYou, NotYourCluster,
    AnsweredAlready, ReasonNeeded, TextTooLong, and what `check_proposed_points` refuses.
    """
    opened = access.load_any_sheet(session, me, sheet_id, get_local_date(now))
    period = access.load_period_to_finish(session, me, opened.period.id, lock=True)
    if exchange_id:
        review.require_waiting_objection(session, exchange_id, sheet_id, code)
    return Reopening(
        period_id=period.id,
        why=require_reason(why),
        by=me.person_id,
        at=now,
        sheet_id=sheet_id,
        code=code,
        typed=review.check_proposed_points(session, opened, code, typed),
        exchange_id=exchange_id,
    )


def apply_correction(
    session: Session, me: Actor, period_id: int, request_id: int, now: datetime
) -> None:
    """Make the requested correction as the second office; a locked table is locked again.

    Who: as for `stage.confirm_reopening`; the head herself if no other unit has ever joined.
    When: that request waits. Does: records the reopening with its reason and the change, then the
    next version as agreed; tells everybody. A vote on the earlier version does not approve this
    one. If her yes is only the first of two, the request waits on. Refuses: NotForYou,
    NotYourCluster, NoReopening, OtherOfficeNeeded.
    """
    period = stage_changes.lock_period_to_answer(session, me, period_id, now)
    request = find_waiting_reopening(session, period_id)
    if request is None or request.id != request_id or request.sheet_id is None:
        raise NoReopening
    today = get_local_date(now)
    consent = find_consent_request(session, period, request)
    is_first = is_first_of_two(session, consent, today)
    if is_first and may_confirm(session, me, period, request, today):
        endorse_request(session, me, consent, now)
        return

    stage_changes.record_second_office(session, me, period, request, now)
    opened = access.load_any_sheet(session, me, request.sheet_id, today)
    change = make_approved_change(session, me, opened, request, now)
    if change is not None and me.person_id != request.by:
        change.confirmed_by = me.person_id


def make_approved_change(
    session: Session,
    me: Actor,
    opened: OpenSheet,
    request: Reopening,
    now: datetime,
    objections: Sequence[Exchange] | None = None,
) -> ScoreChange | None:
    """Carry out an approved request, and return its change; None if the item stood so already.

    `objections` are those that the approving vote answers. The caller holds the period's lock.
    Raises what `change_points` does, before any write.
    """
    period = opened.period
    asker = load_actor(session, request.by, get_local_date(now))
    version = period.version
    if period.stage.is_fixed:
        _correct_locked_table(session, me, asker, opened, request, now)
    else:
        request.is_before_lock = True
        review.change_under_review(
            session,
            asker,
            opened,
            request.code,
            request.typed,
            request.why,
            request.exchange_id,
            now,
            objections,
        )
    made = select(ScoreChange).filter_by(period_id=period.id, version=version + 1)
    return session.exec(made).first()


def _correct_locked_table(
    session: Session, me: Actor, asker: Actor, opened: OpenSheet, request: Reopening, now: datetime
) -> None:
    period = opened.period
    version = opened.period.version
    today = get_local_date(now)
    moved = review.change_points(
        session, asker, opened, request.code, request.typed, request.why, None, now
    )
    if period.version == version:  # the item stood so already
        begin_version(session, period, now)
    request.old_points, request.new_points = moved or (None, None)
    by_operator = request in session and request.confirmed_by is None
    session.add(request)
    session.flush()  # a voted request is new, and its letter needs the id
    unit_id = opened.sheet.unit_id
    change = {
        "unit": map_unit_codes(session, [unit_id])[unit_id],
        "item": request.code,
        "from": None if request.old_points is None else str(request.old_points),
        "to": None if request.new_points is None else str(request.new_points),
    }
    facts = {"why": request.why, "change": change}
    stage_changes.record_step(
        session, me, period, "table-reopened", now, version=version, more=facts
    )
    stage_changes.lock_corrected(session, me, period, request.why, now)
    people = list_other_people(session, me, period.cluster_id, today)
    enqueue_letters(
        session,
        now,
        "table-corrected",
        str(request.id),
        people,
        request=request.id,
        by_operator=by_operator,
    )


def undo_change(
    session: Session, me: Actor, opened: OpenSheet, change: ScoreChange, now: datetime
) -> None:
    """Give an item back what it had before a change, unless a later change has replaced that.

    The caller holds the period's lock. A table that was locked since is under review again.
    """
    period = opened.period
    key = (change.sheet_id, change.code)
    if period.stage.is_fixed:
        stage_changes.unlock_table(
            session, me, period, "", compute_day_end(get_local_date(now)), now
        )
    else:
        begin_version(session, period, now)
    later = session.exec(
        select(ScoreChange)
        .filter_by(sheet_id=change.sheet_id, code=change.code)
        .where(col(ScoreChange.version) > change.version)
        .order_by(col(ScoreChange.version))
    ).first()
    if later is not None:
        later.old_points = change.old_points
        later.replaced = change.replaced
        return
    is_computed = isinstance(review.get_table_item(session, opened, change.code).rule, Compared)
    row = session.get(Appraisal, key) if is_computed else session.get(Agreed, key)
    if row is None:  # the sheet has been entered anew
        return
    if change.replaced is None:
        session.delete(row)
    elif isinstance(row, Agreed):
        row.points = Decimal(change.replaced["points"])
        row.reason = change.replaced["reason"]
    else:
        row.answer = change.replaced["answer"]
        row.reason = change.replaced["reason"]
    old, new = (
        {"points": None if points is None else str(points)}
        for points in (change.new_points, change.old_points)
    )
    review.note_item(
        session, me, opened, audit_verbs.POINTS_AGREED, change.code, now, old=old, new=new
    )
