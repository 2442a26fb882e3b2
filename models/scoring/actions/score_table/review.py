"""Review the open score table (*thống nhất*): changes, objections, grounds of ineligibility."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from decimal import Decimal
from typing import Any

from sqlmodel import Session, col, select

from models.criteria.rules.answers import (
    Answer,
    append_target,
    deserialize_answer,
    serialize_answer,
)
from models.criteria.rules.items import parse_answer, parse_given_points
from models.criteria.rules.kinds.rule import Compared
from models.criteria.rules.settings import Layer
from models.criteria.rules.table import Item
from models.people.access import Actor, Right, list_own_unit_ids, may_in_review
from models.people.outbox import enqueue_letters, invalidate_screens, recheck_reminders
from models.people.queries.members import (
    list_joined_people,
    list_member_units,
    list_office_people,
    list_review_people,
)
from models.people.refusals import NotYourCluster
from models.people.tables import Office, Role
from models.scoring import access
from models.scoring.access import OpenSheet
from models.scoring.actions.period_helpers import list_period_heads, list_sheet_people, log_change
from models.scoring.actions.score_table.versions import begin_version
from models.scoring.queries.progress_board import load_period_criteria
from models.scoring.queries.score_table.changes import favours_units, is_item_voted
from models.scoring.queries.score_table.ranking import (
    compute_unfiltered_score_table,
    load_score_table,
)
from models.scoring.queries.score_table.reopening import may_correct_alone
from models.scoring.queries.score_table.scores import Recognised, Results, ScoreTable, gather_scores
from models.scoring.queries.sheets.sheet import load_sheet_table
from models.scoring.refusals import (
    AnsweredAlready,
    ChangeNeedsApproval,
    LeftOut,
    NoSuchGround,
    ObjectedAlready,
    ObjectionLate,
    OwnUnit,
    PointsUnchanged,
    SheetNotHandedIn,
    UnknownItem,
    WrongStage,
)
from models.scoring.rules.answer_outcomes import Outcome, add_answer, compute_gain, is_change_left
from models.scoring.rules.stages import Stage
from models.scoring.tables import (
    Agreed,
    Appointment,
    Appraisal,
    Entry,
    Exchange,
    ExchangeKind,
    Ineligible,
    Period,
    ScoreChange,
    SheetState,
)
from models.scoring.visibility import Reader, build_reader
from models.shared import audit_verbs
from models.shared.dates import get_local_date
from models.shared.points import ZERO
from models.shared.refusals import Refusal
from models.shared.text import clean_line, require_reason
from models.shared.topic_names import make_cluster_topic, make_sheet_topic

TYPED_AT_MOST = 200
Moved = tuple[Decimal | None, Decimal | None] | None
"""An item's points before and after a change, or None if they are the same."""


@dataclass(frozen=True, slots=True)
class PointsChange:
    """An item's points before and after a change and, if they are computed, its new result."""

    before: Decimal | None
    after: Decimal | None
    result: Answer | None = None
    is_new_result: bool = False

    @property
    def changes_nothing(self) -> bool:
        """Whether the item has these points, and this result, already."""
        return self.after == self.before and not self.is_new_result


def record_agreed_points(
    session: Session, me: Actor, sheet_id: int, code: str, typed: str, why: str, now: datetime
) -> None:
    """Record the points that the conference has agreed for an item, without an objection.

    Who: whoever may appraise that sheet, never its own unit. When: the table is under review. Does:
    changes the agreed points (or the recognised result) with the reason, as a new version of the
    table. Repeating the same points changes nothing. Refuses: NotYourCluster, OwnUnit, NotForYou,
    WrongStage, UnknownItem, ReasonNeeded, TextTooLong, OutOfRange, ChangeNeedsApproval, what
    `parse_points` refuses.
    """
    access.hold_period(session, sheet_id, alone=True)
    open_sheet = access.load_appraised_sheet(session, me, sheet_id, get_local_date(now), lock=True)
    require_review_stage(open_sheet.period)
    reason = require_reason(why)
    _refuse_unapproved(session, me, open_sheet, code, typed, now)
    change_under_review(session, me, open_sheet, code, typed, reason, None, now)


def change_under_review(
    session: Session,
    me: Actor,
    opened: OpenSheet,
    code: str,
    typed: str,
    reason: str,
    exchange_id: int | None,
    now: datetime,
    voted: Sequence[Exchange] | None = None,
) -> None:
    """Change an item as `change_points` does, answer its objections, and tell those concerned.

    A vote answers the `voted` objections. Any other change answers its own, and those that ask for
    these very points. Raises what `change_points` does, before any write.
    """
    change = read_change(session, opened, get_table_item(session, opened, code), typed)
    by_vote = voted is not None
    answered = []
    for objection in _list_objections(session, opened, code) if voted is None else voted:
        # A vote that passes other points than an objection's own has not accepted it.
        is_addressed = objection.id == exchange_id and not (by_vote and objection.typed)
        is_granted = _is_granted(session, opened, objection, change, is_addressed=is_addressed)
        is_waiting = objection.answered_at is None
        if by_vote or (is_granted and is_waiting) or (is_addressed and not change.changes_nothing):
            answered.append((objection, is_granted))

    moved = change_points(session, me, opened, code, typed, reason, exchange_id, now)
    if all(x.unit_id != opened.sheet.unit_id for x, _ in answered):  # else the answer tells it
        _tell_unit(session, opened, code, moved, reason, now)
    for objection, is_granted in answered:
        record_objection_answer(
            session, me, objection, opened, reason, now, accepted=is_granted, by_vote=by_vote
        )
    invalidate_score_table_screens(session, opened, me)


def _list_objections(session: Session, opened: OpenSheet, code: str) -> Sequence[Exchange]:
    about = {"kind": ExchangeKind.OBJECTION, "sheet_id": opened.sheet.id, "code": code}
    return session.exec(select(Exchange).filter_by(**about).order_by(col(Exchange.id))).all()


def _is_granted(
    session: Session,
    opened: OpenSheet,
    objection: Exchange,
    change: PointsChange,
    *,
    is_addressed: bool,
) -> bool:
    """Tell whether a change is the one that an objection asks for.

    A change that is meant to answer it need only move the points that way. Without a figure, a unit
    asks for more points for itself, and for fewer for another unit.
    """
    if change.changes_nothing:
        return False

    item = get_table_item(session, opened, objection.code)
    wanted = Decimal(1 if objection.unit_id == opened.sheet.unit_id else -1)
    if objection.typed:
        try:
            asked = read_change(session, opened, item, objection.typed)
        except Refusal:  # its figure was meant for a sheet that has been replaced since
            return False
        if asked == change:
            return True
        wanted = compute_gain(item, asked.before, asked.after)
    return is_addressed and wanted * compute_gain(item, change.before, change.after) > 0


def preview_change(
    session: Session, reader: Reader, opened: OpenSheet, code: str, typed: str, now: datetime
) -> tuple[ScoreTable, ScoreTable]:
    """Return the table without and with a change. Raises what `change_points` raises."""
    change = read_change(session, opened, get_table_item(session, opened, code), typed)
    args = (session, opened.period, reader, now, get_local_date(now))
    key = (opened.sheet.id, code)
    if change.result is None:
        return load_score_table(*args), load_score_table(*args, {key: change.after or ZERO})
    return load_score_table(*args), load_score_table(
        *args, results=_try_result(opened, code, change.result)
    )


def _try_result(opened: OpenSheet, code: str, result: Answer) -> Results:
    # With a reason, a result needs no evidence.
    return {(opened.sheet.id, code): Recognised(None, result, "…")}


def needs_approval(
    session: Session, me: Actor, opened: OpenSheet, code: str, tables: tuple[ScoreTable, ScoreTable]
) -> bool:
    """Tell whether the change between two tables needs a vote or a second office.

    It does after the lock, for an item that is or was voted on, in the actor's own sheet, and if
    it favours the unit of the head who makes it.
    """
    period = opened.period
    own = list_own_unit_ids(me.add_period_seats(period.id), period.cluster_id)
    is_head = may_in_review(me, period, Right.RUN)
    return (
        period.stage.is_fixed
        or opened.sheet.unit_id in own
        or (is_head and favours_units(*tables, own))
        or is_item_voted(session, opened.sheet.id, code)
    )


def _refuse_unapproved(
    session: Session, me: Actor, opened: OpenSheet, code: str, typed: str, now: datetime
) -> None:
    if may_correct_alone(session, me, opened.period.cluster_id, opened.period.year):
        return
    reader = build_reader(session, me, opened.period, get_local_date(now))
    tables = preview_change(session, reader, opened, code, typed, now)
    if needs_approval(session, me, opened, code, tables):
        raise ChangeNeedsApproval


def check_proposed_points(session: Session, opened: OpenSheet, code: str, typed: str) -> str:
    """Return proposed points as one line. Raises PointsUnchanged, and what `read_change` does."""
    typed = clean_line(typed, TYPED_AT_MOST)
    if read_change(session, opened, get_table_item(session, opened, code), typed).changes_nothing:
        raise PointsUnchanged
    return typed


def require_review_stage(period: Period) -> None:
    """Raise WrongStage unless the period's score table is under review."""
    if period.stage is not Stage.REVIEW:
        raise WrongStage(period.stage)


def find_represented_unit(me: Actor, period: Period) -> int:
    """Return the unit that the actor represents in the cluster, preferring the current seat.

    Raises NotYourCluster for observers and strangers.
    """
    for seat in (me.seat, *me.add_period_seats(period.id).seats):
        if seat is None or seat.cluster_id != period.cluster_id:
            continue
        if seat.role != Role.OBSERVER and seat.unit_id:
            return seat.unit_id
    raise NotYourCluster


def get_table_item(session: Session, open_sheet: OpenSheet, code: str) -> Item:
    """Return the item with this code in the sheet's criteria table. Raises UnknownItem."""
    loaded = load_sheet_table(session, open_sheet)
    item = loaded.items.get(code)
    if item is None:
        raise UnknownItem(code)
    return item


def change_points(
    session: Session,
    me: Actor,
    open_sheet: OpenSheet,
    code: str,
    typed: str,
    reason: str,
    exchange_id: int | None,
    now: datetime,
) -> Moved:
    """Change an item's agreed points, or its recognised result if its points are computed.

    The caller has checked the right, and that the table is under review. Begins a new version of
    the table, unless the item stands so already. Returns the points before and after if they
    differ. Raises UnknownItem, SheetNotHandedIn, LeftOut, OutOfRange, and what `parse_points` and
    `parse_answer` raise.
    """
    change = read_change(session, open_sheet, get_table_item(session, open_sheet, code), typed)
    if change.changes_nothing:
        return None

    whole = (
        _keep_earlier_reason(session, open_sheet, code, change, reason) if exchange_id else reason
    )
    if change.result is None:
        points = change.after or ZERO
        replaced = _agree_points(session, me, open_sheet, code, points, whole, exchange_id, now)
    else:
        replaced = _recognise_result(session, me, open_sheet, code, change.result, whole, now)
    points_moved = (change.before, change.after)
    return _write_version(session, me, open_sheet, code, points_moved, replaced, reason, now)


def _keep_earlier_reason(
    session: Session, opened: OpenSheet, code: str, change: PointsChange, answer: str
) -> str:
    """Return the reason that an answer leaves in its layer: a change that remains keeps its own."""
    key = (opened.sheet.id, code)
    if change.result is not None:
        appraisal = session.get(Appraisal, key)
        if appraisal is None or change.result == _find_declared_result(session, opened, code):
            return answer
        return add_answer(appraisal.reason, answer)

    agreed = session.get(Agreed, key)
    if agreed is None:
        return answer
    layers = gather_scores(session, opened.period).layers[opened.sheet.id]
    original = layers[Layer.STANDING].get(code, layers[Layer.SELF].get(code))
    is_left = is_change_left(original, agreed.points, change.after)
    return add_answer(agreed.reason, answer) if is_left else answer


def _find_declared_result(session: Session, opened: OpenSheet, code: str) -> Answer | None:
    if opened.entry:
        return opened.entry.answers.get(code)
    entry = session.get(Entry, (opened.sheet.id, code))
    return deserialize_answer(entry.answer) if entry is not None and entry.answer else None


def read_change(session: Session, opened: OpenSheet, item: Item, typed: str) -> PointsChange:
    """Read what was typed for an item, without saving it. Raises what `change_points` raises."""
    if opened.sheet.state != SheetState.SUBMITTED:
        raise SheetNotHandedIn
    if item.code in gather_scores(session, opened.period).list_left_out(opened.sheet):
        raise LeftOut(item.label)
    before = find_item_points(session, opened, item.code)
    if not isinstance(item.rule, Compared):
        return PointsChange(before, parse_given_points(item, typed))

    declared = _find_declared_result(session, opened, item.code)
    result = parse_answer(item, append_target(declared, typed), opened.targets.get(item.code))
    appraisal = session.get(Appraisal, (opened.sheet.id, item.code))
    present = deserialize_answer(appraisal.answer) if appraisal and appraisal.answer else declared
    after = find_item_points(session, opened, item.code, _try_result(opened, item.code, result))
    return PointsChange(before, after, result, is_new_result=result != present)


def _agree_points(
    session: Session,
    me: Actor,
    open_sheet: OpenSheet,
    code: str,
    points: Decimal,
    reason: str,
    exchange_id: int | None,
    now: datetime,
) -> dict[str, Any] | None:
    """Store an item's agreed points, and return those that they replace."""
    sheet_id = open_sheet.sheet.id
    row = session.get(Agreed, (sheet_id, code))
    replaced = {"points": str(row.points), "reason": row.reason} if row else None
    if row is None:
        row = Agreed(
            sheet_id=sheet_id,
            code=code,
            points=points,
            reason=reason,
            version=0,
            by=me.person_id,
            at=now,
        )
        session.add(row)
    row.points = points
    row.reason = reason
    row.exchange_id = exchange_id
    row.by = me.person_id
    row.at = now
    row.version = row.version + 1
    return replaced


def _recognise_result(
    session: Session,
    me: Actor,
    open_sheet: OpenSheet,
    code: str,
    result: Answer,
    reason: str,
    now: datetime,
) -> dict[str, Any] | None:
    """Store a computed item's recognised result, and return the one that it replaces."""
    sheet_id = open_sheet.sheet.id
    row = session.get(Appraisal, (sheet_id, code))
    replaced = {"answer": row.answer, "reason": row.reason} if row else None
    if row is None:
        unit_id = find_represented_unit(me, open_sheet.period)
        row = Appraisal(
            sheet_id=sheet_id, code=code, version=0, by=me.person_id, unit_id=unit_id, at=now
        )
        session.add(row)
    row.answer = serialize_answer(result)
    row.reason = reason
    row.by = me.person_id
    row.at = now
    row.version += 1
    return replaced


def find_item_points(
    session: Session, open_sheet: OpenSheet, code: str, results: Results | None = None
) -> Decimal | None:
    """Return the item's points that count; while a layer is missing, the latest that it has."""
    scores, _, ranking = compute_unfiltered_score_table(session, open_sheet.period, results)
    for standing in ranking.standings:
        if standing.unit_id == open_sheet.sheet.unit_id and code in standing.points:
            return standing.points[code]
    layers = scores.layers.get(open_sheet.sheet.id, {})
    for layer in (Layer.AGREED, Layer.STANDING, Layer.SELF):
        if code in layers.get(layer, {}):
            return layers[layer][code]
    return None


def _write_version(
    session: Session,
    me: Actor,
    open_sheet: OpenSheet,
    code: str,
    points: tuple[Decimal | None, Decimal | None],
    replaced: dict[str, Any] | None,
    why: str,
    now: datetime,
) -> Moved:
    before, after = points
    begin_version(session, open_sheet.period, now)
    session.add(
        ScoreChange(
            period_id=open_sheet.period.id,
            sheet_id=open_sheet.sheet.id,
            code=code,
            old_points=before,
            new_points=after,
            why=why,
            at=now,
            version=open_sheet.period.version,
            replaced=replaced,
        )
    )
    note_item(
        session,
        me,
        open_sheet,
        audit_verbs.POINTS_AGREED,
        code,
        now,
        why,
        old=_serialize_points(before),
        new=_serialize_points(after),
    )
    return None if before == after else (before, after)


def _tell_unit(
    session: Session, open_sheet: OpenSheet, code: str, moved: Moved, why: str, now: datetime
) -> None:
    """Notify the unit whose points have changed of the old and new points and the reason."""
    if moved is None:
        return
    before, after = (_serialize_points(state)["points"] for state in moved)
    enqueue_letters(
        session,
        now,
        "points-agreed",
        f"{open_sheet.sheet.id}:{code}:{open_sheet.period.version}",
        list_sheet_people(session, open_sheet, now),
        sheet=open_sheet.sheet.id,
        code=code,
        why=why,
        before=before,
        after=after,
    )


def _serialize_points(points: Decimal | None) -> dict[str, str | None]:
    return {"points": None if points is None else str(points)}


def note_item(
    session: Session,
    me: Actor,
    open_sheet: OpenSheet,
    verb: str,
    code: str,
    now: datetime,
    why: str = "",
    **values: Any,
) -> None:
    """Add a line about an item of a sheet to the audit log."""
    log_change(
        session, me, open_sheet.period, verb, now, open_sheet.sheet, part=code, why=why, **values
    )


def invalidate_score_table_screens(session: Session, open_sheet: OpenSheet, me: Actor) -> None:
    """Invalidate the screens of the score table, the sheet and the cluster."""
    period = open_sheet.period
    invalidate_screens(
        session,
        make_sheet_topic(open_sheet.sheet.id),
        make_cluster_topic(period.cluster_id),
        but=me.chat,
    )


# -- objections ------------------------------------------------------------------------------------


def object_to(
    session: Session,
    me: Actor,
    sheet_id: int,
    code: str,
    text: str,
    now: datetime,
    typed: str = "",
    *,
    is_in_session: bool = False,
) -> None:
    """Object (*ý kiến*) to an item's points in the open table, of any unit.

    Who: anybody who speaks for a member unit. When: the table is under review and its time is not
    over, or the unit `is_in_session` about it. Does: stores the objection with the points that it
    proposes (`typed`), tells the head. Refuses: NotYourCluster, WrongStage, ObjectionLate,
    UnknownItem, ReasonNeeded, TextTooLong, ObjectedAlready, and what `check_proposed_points` does.
    """
    # Exclusive lock: the head may be agreeing the table, or a colleague objecting too.
    access.hold_period(session, sheet_id, alone=True)
    open_sheet = access.load_readable_sheet(
        session, me, sheet_id, get_local_date(now), Layer.STANDING
    )
    period = open_sheet.period
    unit_id = find_represented_unit(me, period)
    require_review_stage(period)
    if period.review_due_at is not None and now > period.review_due_at and not is_in_session:
        raise ObjectionLate(period.review_due_at)
    get_table_item(session, open_sheet, code)
    reason = require_reason(text)
    if _is_objection_waiting(session, sheet_id=sheet_id, code=code, unit_id=unit_id):
        raise ObjectedAlready
    objection = Exchange(
        period_id=period.id,
        sheet_id=sheet_id,
        code=code,
        kind=ExchangeKind.OBJECTION,
        said=reason,
        typed=typed and check_proposed_points(session, open_sheet, code, typed),
        by=me.person_id,
        unit_id=unit_id,
        at=now,
    )
    session.add(objection)
    session.flush()  # the letter's key needs the id
    note_item(session, me, open_sheet, audit_verbs.OBJECTED, code, now, why=reason)
    heads = list_period_heads(session, period, now)
    deputies = list_office_people(session, period.cluster_id, get_local_date(now), Office.DEPUTY)
    # The unit whose points are in question is notified, so that it can be heard first.
    theirs = (
        list_sheet_people(session, open_sheet, now) if unit_id != open_sheet.sheet.unit_id else []
    )
    wanted = dict.fromkeys(
        [*heads, *(deputies or _list_stand_ins(session, open_sheet, now)), *theirs]
    )
    people = [person for person in wanted if person != me.person_id]
    enqueue_letters(session, now, "objected", str(objection.id), people, exchange=objection.id)
    invalidate_score_table_screens(session, open_sheet, me)
    recheck_reminders(session, period.cluster_id, now)


def _list_stand_ins(session: Session, opened: OpenSheet, now: datetime) -> list[int]:
    """List the people of the appointed units, if the sheet is the head's own."""
    period = opened.period
    today = get_local_date(now)
    units = list_member_units(session, period.cluster_id, today)
    if not any(x.unit_id == opened.sheet.unit_id and Office.HEAD in x.offices for x in units):
        return []
    appointed = session.exec(select(Appointment.unit_id).where(Appointment.period_id == period.id))
    return [
        person
        for unit_id in appointed.all()
        for person in list_joined_people(session, period.cluster_id, today, unit_id=unit_id)
    ]


def _is_objection_waiting(session: Session, **columns: object) -> bool:
    query = select(Exchange.id).filter_by(kind=ExchangeKind.OBJECTION, answered_at=None, **columns)
    return session.exec(query).first() is not None


def weigh_objection_answer(
    session: Session, opened: OpenSheet, exchange_id: int, typed: str
) -> Outcome:
    """Say what an answer with these points, or with none, comes to. Raises as `read_change`."""
    if not typed:
        return Outcome.KEPT

    objection = session.get_one(Exchange, exchange_id)
    change = read_change(session, opened, get_table_item(session, opened, objection.code), typed)
    if _is_granted(session, opened, objection, change, is_addressed=True):
        return Outcome.ACCEPTED
    return Outcome.KEPT if change.changes_nothing else Outcome.CHANGED_OTHERWISE


def answer_objection(
    session: Session, me: Actor, exchange_id: int, typed: str, why: str, now: datetime
) -> None:
    """Answer an objection with a reason, and with new points or a new result if any are `typed`.

    Who: whoever may appraise that sheet, never its own unit. When: it is unanswered, and the table
    is under review. Does: stores the answer, which accepts only if the points move the way that it
    asks, and tells its unit. Only a change begins a new version of the table. Refuses:
    AnsweredAlready, and what `record_agreed_points` refuses.
    """
    objection, opened = _load_objection_to_answer(session, me, exchange_id, now)
    reason = require_reason(why)
    if weigh_objection_answer(session, opened, exchange_id, typed) is Outcome.KEPT:
        record_objection_answer(session, me, objection, opened, reason, now, accepted=False)
        return

    _refuse_unapproved(session, me, opened, objection.code, typed, now)
    change_under_review(session, me, opened, objection.code, typed, reason, exchange_id, now)


def require_waiting_objection(session: Session, exchange_id: int, sheet_id: int, code: str) -> None:
    """Raise AnsweredAlready unless this is an unanswered objection to this item."""
    if not _is_objection_waiting(session, id=exchange_id, sheet_id=sheet_id, code=code):
        raise AnsweredAlready


def _load_objection_to_answer(
    session: Session, me: Actor, exchange_id: int, now: datetime
) -> tuple[Exchange, OpenSheet]:
    objection = session.get(Exchange, exchange_id)
    if objection is None or objection.kind != ExchangeKind.OBJECTION:
        raise NotYourCluster
    access.hold_period(session, objection.sheet_id, alone=True)
    open_sheet = access.load_appraised_sheet(
        session, me, objection.sheet_id, get_local_date(now), lock=True
    )
    # Read again under the sheet's lock: a colleague may have answered while this press waited.
    session.refresh(objection)
    require_review_stage(open_sheet.period)
    if objection.answered_at is not None:
        raise AnsweredAlready
    return objection, open_sheet


def record_objection_answer(
    session: Session,
    me: Actor,
    objection: Exchange,
    open_sheet: OpenSheet,
    reason: str,
    now: datetime,
    *,
    accepted: bool,
    by_vote: bool = False,
) -> None:
    """Store an objection's answer and tell its unit. The caller has checked the right.

    `by_vote`: a passed vote is the answer, which may have moved the points without accepting it.
    """
    objection.answer = reason
    objection.accepted = accepted
    objection.answered_by = me.person_id
    objection.answered_at = now
    if accepted:
        verb = audit_verbs.OBJECTION_ACCEPTED
    else:
        verb = audit_verbs.OBJECTION_VOTED if by_vote else audit_verbs.OBJECTION_DECLINED
    note_item(session, me, open_sheet, verb, objection.code, now, why=reason)
    people = list_review_people(
        session, open_sheet.period.cluster_id, get_local_date(now), unit_id=objection.unit_id
    )
    key = f"{objection.id}:{open_sheet.period.version}:{verb}"  # an annulled vote asks it again
    enqueue_letters(session, now, "objection-answered", key, people, exchange=objection.id)
    invalidate_score_table_screens(session, open_sheet, me)
    recheck_reminders(session, open_sheet.period.cluster_id, now)


# -- grounds of ineligibility ----------------------------------------------------------------------


def record_ineligibility(
    session: Session,
    me: Actor,
    period_id: int,
    unit_id: int,
    ground: str,
    why: str,
    now: datetime,
) -> None:
    """Record a ground of ineligibility (*không xét, chưa xét*) against a unit.

    Who: the cluster's head. When: the table is not locked. Does: stores it with its reason; the
    score stays. Repeating the same ground changes nothing. Refuses: NotForYou, NotYourCluster,
    WrongStage, NoSuchGround, ReasonNeeded, TextTooLong.
    """
    period = access.lock_unagreed_period(session, me, period_id)
    if find_active_ineligibility(session, period_id, unit_id, ground) is not None:
        return
    if ground not in {
        known_ground.code
        for known_ground in load_period_criteria(session, period).table.ineligibility
    }:
        raise NoSuchGround
    reason = require_reason(why)
    session.add(
        Ineligible(
            period_id=period_id,
            unit_id=unit_id,
            ground=ground,
            why=reason,
            by=me.person_id,
            at=now,
        )
    )
    _note_ground(session, me, period, unit_id, audit_verbs.GROUND_RECORDED, ground, reason, now)


def lift_ineligibility(
    session: Session,
    me: Actor,
    period_id: int,
    unit_id: int,
    ground: str,
    why: str,
    now: datetime,
) -> None:
    """Lift a ground of ineligibility.

    Who: the cluster's head, not for its own unit. When: the table is not locked and the ground
    stands. Does: marks the row as lifted; the reason is in the audit log. Refuses: NotForYou,
    NotYourCluster, OwnUnit, WrongStage, NoSuchGround, ReasonNeeded, TextTooLong.
    """
    period = access.lock_unagreed_period(session, me, period_id)
    if any(seat.unit_id == unit_id for seat in me.add_period_seats(period_id).seats):
        raise OwnUnit
    row = find_active_ineligibility(session, period_id, unit_id, ground)
    if row is None:
        raise NoSuchGround
    row.lifted_at = now
    row.lifted_by = me.person_id
    _note_ground(
        session, me, period, unit_id, audit_verbs.GROUND_LIFTED, ground, require_reason(why), now
    )


def find_active_ineligibility(
    session: Session, period_id: int, unit_id: int, ground: str
) -> Ineligible | None:
    """Return the unit's ground of ineligibility with this code, unless it is absent or lifted."""
    return session.exec(
        select(Ineligible).where(
            Ineligible.period_id == period_id,
            Ineligible.unit_id == unit_id,
            Ineligible.ground == ground,
            col(Ineligible.lifted_at).is_(None),
        )
    ).first()


def _note_ground(
    session: Session,
    me: Actor,
    period: Period,
    unit_id: int,
    verb: str,
    ground: str,
    why: str,
    now: datetime,
) -> None:
    if period.stage is Stage.REVIEW:  # a ground changes ranks and proposals
        begin_version(session, period, now)
    log_change(session, me, period, verb, now, unit_id=unit_id, part=ground, why=why)
    invalidate_screens(session, make_cluster_topic(period.cluster_id), but=me.chat)
