"""Submit and withdraw a sheet, and compute the points that come from comparing all units.

A sheet is a unit's self-assessment. After self-scoring it is appraised: the cluster's head, or a
unit that she appoints, checks its points.
"""

import json
from datetime import datetime
from decimal import Decimal
from typing import Any

from sqlmodel import Session, col, func, select

from models.criteria.rules.points import Totals, compute_late_points
from models.criteria.tables import CriteriaSet, SetState
from models.people.access import Actor
from models.people.outbox import (
    enqueue_daytime_letters,
    enqueue_letters,
    invalidate_screens,
    recheck_reminders,
)
from models.scoring import access
from models.scoring.access import OpenSheet
from models.scoring.actions.period_helpers import (
    list_period_heads,
    list_period_topics,
    list_sheet_people,
    log_change,
)
from models.scoring.actions.sheets.approval import require_approval
from models.scoring.actions.sheets.evidence import include_late_evidence
from models.scoring.actions.sheets.sheet import (
    LockedSheet,
    require_editable_sheet,
    update_sheet_totals,
)
from models.scoring.actions.sheets.superseding import (
    Entries,
    drop_outdated_appraisals,
    retire_entry,
)
from models.scoring.queries.last_sheet import find_last_submission
from models.scoring.queries.progress_board import load_period_sheets
from models.scoring.queries.score_table.compared_points import map_compared_points
from models.scoring.queries.sheet_deadlines import get_sheet_deadline
from models.scoring.queries.sheets.evidence import Piece, list_evidence_pieces
from models.scoring.queries.sheets.sheet import has_lateness_deduction
from models.scoring.refusals import (
    EnteredByProxy,
    SheetEmpty,
    SheetNotHandedIn,
    TooLateToWithdraw,
    WrongStage,
)
from models.scoring.rules.stages import Stage
from models.scoring.tables import Entry, Period, Sheet, SheetState, Submission
from models.shared import audit_verbs
from models.shared.dates import get_local_date
from models.shared.topic_names import make_sheet_topic

# -- comparing all units ---------------------------------------------------------------------------


def compute_leaders(session: Session, period: Period, now: datetime) -> None:
    """Compute the points of the items that compare units, and update the sheets' totals.

    Runs when self-scoring closes, and whenever the submitted sheets change afterwards. Logs the
    points that change; the same answers give the same points.
    """
    sheets = load_period_sheets(session, period)
    computed = map_compared_points(sheets)
    for sheet in sheets.handed_in:
        _log_computed_points(session, period, sheet, computed[sheet.unit_id], now)
        sheet.computed = computed[sheet.unit_id]
        final = sheets.compute_totals(sheet).final - sheets.compute_fine(sheet)
        sheet.points = max(final, Decimal(0))


def _log_computed_points(
    session: Session, period: Period, sheet: Sheet, computed: dict[str, str], now: datetime
) -> None:
    for code, points in computed.items():
        old = sheet.computed.get(code)
        if old != points:
            log_change(
                session,
                None,
                period,
                audit_verbs.COMPUTED,
                now,
                sheet,
                part=code,
                old=old,
                new=points,
            )


# -- submission ------------------------------------------------------------------------------------


def submit_sheet(session: Session, me: Actor, sheet_id: int, now: datetime) -> str:
    """Submit the sheet, and return its receipt.

    Who: anybody who speaks for the unit. When: until the deadline, or late within its grace period.
    Does: freezes the criteria table at the first submission, stores a copy of all entries, counts
    days late, sends the receipt to the actor's colleagues and tells the head when all are in. A
    second time returns the same receipt. It replaces what was entered on the unit's behalf.
    Refuses: NotYourUnit, PeriodOver, SheetEmpty, LeaderApproves, EnteredByProxy.
    """
    # Exclusive lock: comparing all units must not see a sheet that is half submitted.
    access.hold_period(session, sheet_id, alone=True)
    open_sheet = access.load_own_sheet(session, me, sheet_id, get_local_date(now), lock=True)
    sheet = open_sheet.sheet
    period = open_sheet.period
    submitted_before = _find_current_submission(session, sheet)
    if submitted_before is not None and open_sheet.entry is None:
        return submitted_before.receipt

    require_approval(session, me, open_sheet, now)
    locked = require_editable_sheet(session, me, open_sheet, now)
    totals = update_sheet_totals(locked)
    if totals.answered == 0:
        raise SheetEmpty

    entries = _copy_entries(locked, totals)
    if open_sheet.entry:
        retire_entry(session, me, open_sheet, entries, locked.loaded.items, now)
        _announce_replacement(locked, open_sheet.entry.proxy.person_id)
    drop_outdated_appraisals(session, sheet, totals.workings)
    submission = keep_submission(locked, totals, entries, locked.days)
    if period.stage is Stage.APPRAISAL:
        compute_leaders(session, period, now)

    receipt = submission.receipt
    locked.log(
        "submitted",
        new={
            "receipt": receipt,
            "points": str(submission.points),
            "late_days": submission.late_days,
        },
    )

    colleagues = _list_colleagues(session, me, open_sheet, now)
    enqueue_letters(session, now, "receipt", receipt, colleagues, sheet=sheet_id, receipt=receipt)
    announce_last_sheet(session, me, period, now)
    invalidate_screens(
        session, make_sheet_topic(sheet_id), *list_period_topics(period), but=me.chat
    )
    recheck_reminders(session, period.cluster_id, now)
    return receipt


def announce_last_sheet(session: Session, me: Actor, period: Period, now: datetime) -> None:
    """Tell the heads if no sheet is missing any more. The actor reads that in her receipt."""
    last = find_last_submission(session, period)
    if last is None:
        return
    heads = sorted({*list_period_heads(session, period, now)} - {me.person_id})
    enqueue_daytime_letters(
        session, now, "sheets-complete", last.receipt, heads, period=period.id, receipt=last.receipt
    )


def _announce_replacement(locked: LockedSheet, proxy_id: int) -> None:
    """Tell the heads, and whoever entered the sheet for the unit, that it has sent its own."""
    heads = list_period_heads(locked.session, locked.period, locked.now)
    people = sorted({proxy_id, *heads} - {locked.me.person_id})
    key = f"{locked.sheet.id}:{locked.found.entry_number}"
    enqueue_letters(
        locked.session, locked.now, "proxy-replaced", key, people, sheet=locked.sheet.id
    )


def _find_current_submission(session: Session, sheet: Sheet) -> Submission | None:
    if sheet.state != SheetState.SUBMITTED:
        return None
    return session.exec(
        select(Submission)
        .where(Submission.sheet_id == sheet.id, col(Submission.withdrawn_at).is_(None))
        .order_by(col(Submission.number).desc())
    ).first()


def keep_submission(desk: LockedSheet, totals: Totals, entries: Entries, days: int) -> Submission:
    """Mark a locked sheet as submitted, `days` late, and return its new submission.

    Stores a copy of `entries`, and freezes the criteria table.
    """
    sheet = desk.sheet
    period = desk.period
    count_earlier = select(func.count(col(Submission.id))).where(Submission.sheet_id == sheet.id)
    number = desk.session.exec(count_earlier).one() + 1
    penalty = compute_late_points(days, period.late_per_day, period.late_cap)
    final = totals.final
    if not has_lateness_deduction(desk.loaded):
        final = max(final - penalty, Decimal(0))

    submission = Submission(
        sheet_id=desk.sheet.id,
        number=number,
        by=desk.me.person_id,
        at=desk.now,
        receipt=f"{period.code}{period.year % 100}-{desk.sheet.id:05}-{number}",
        points=final,
        late_days=days,
        late_points=penalty,
        entries=json.dumps(entries, ensure_ascii=False, sort_keys=True),
    )

    sheet.points = final
    sheet.late_days = days
    sheet.answered = totals.answered
    sheet.countable = totals.countable
    sheet.state = SheetState.SUBMITTED
    sheet.returned_why = ""
    sheet.handed_up_at = None
    sheet.handed_back_why = ""
    _freeze_criteria(desk.session, period, desk.now)
    desk.session.add(submission)
    return submission


def _copy_entries(locked: LockedSheet, totals: Totals) -> dict[str, dict[str, Any]]:
    """Map item codes to the answer, note, points and evidence that a submission stores."""
    rows = locked.session.exec(select(Entry).where(Entry.sheet_id == locked.sheet.id)).all()
    answered = {row.code: (row.answer, row.note) for row in rows}
    evidence: dict[str, list[dict[str, Any]]] = {}
    for piece in list_evidence_pieces(locked.session, locked.sheet.id):
        evidence.setdefault(piece.code, []).append(_describe_evidence(piece))

    entries: dict[str, dict[str, Any]] = {}
    for code in sorted({*answered, *evidence} & totals.workings.keys()):
        answer, note = answered.get(code, (None, ""))
        points = str(totals.workings[code].points)
        entries[code] = {"answer": answer, "note": note, "points": points}
        if code in evidence:
            entries[code]["evidence"] = evidence[code]
    return entries


def _describe_evidence(piece: Piece) -> dict[str, Any]:
    """Return the details by which a submission identifies a piece of evidence."""
    details = {
        "sha256": piece.sha256 if piece.is_file else "",
        "url": piece.url,
        "name": piece.name,
        "number": piece.number,
        "date": piece.on.isoformat() if piece.on else "",
        "issuer": piece.issuer,
    }
    return {name: value for name, value in details.items() if value}


def _freeze_criteria(session: Session, period: Period, now: datetime) -> None:
    criteria = session.get_one(CriteriaSet, period.criteria_set_id)
    if criteria.state == SetState.ADOPTED:
        criteria.state = SetState.FROZEN
        criteria.frozen_at = now


def withdraw_sheet(session: Session, me: Actor, sheet_id: int, now: datetime) -> None:
    """Take a submitted sheet back to change it.

    Who: anybody who speaks for the unit. When: until the sheet's deadline. Does: the sheet is a
    draft again; the submission stays as withdrawn; colleagues are told. Refuses: NotYourUnit,
    SheetNotHandedIn, EnteredByProxy, WrongStage, TooLateToWithdraw.
    """
    access.hold_period(session, sheet_id)
    open_sheet = access.load_own_sheet(session, me, sheet_id, get_local_date(now), lock=True)
    sheet = open_sheet.sheet
    period = open_sheet.period
    submission = _find_current_submission(session, sheet)

    if submission is None:
        raise SheetNotHandedIn
    if open_sheet.entry:
        raise EnteredByProxy
    if period.stage is not Stage.SCORING:
        raise WrongStage(period.stage)
    due = get_sheet_deadline(sheet, period)
    if now > due:
        raise TooLateToWithdraw(due)

    submission.withdrawn_at = now
    sheet.state = SheetState.DRAFT
    include_late_evidence(session, sheet_id)
    receipt = submission.receipt
    log_change(session, me, period, "withdrew", now, sheet, old={"receipt": receipt})

    colleagues = _list_colleagues(session, me, open_sheet, now)
    enqueue_letters(session, now, "withdrawn", receipt, colleagues, sheet=sheet_id, receipt=receipt)
    invalidate_screens(
        session, make_sheet_topic(sheet_id), *list_period_topics(period), but=me.chat
    )
    recheck_reminders(session, period.cluster_id, now)


def _list_colleagues(
    session: Session, me: Actor, open_sheet: OpenSheet, now: datetime
) -> list[int]:
    people = list_sheet_people(session, open_sheet, now)
    return [person for person in people if person != me.person_id]
