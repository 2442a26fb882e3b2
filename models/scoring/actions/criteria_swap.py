"""The head gives a running period the criteria table that is now in force."""

from collections.abc import Collection, Sequence
from datetime import datetime
from typing import Any

from sqlmodel import Session, col, select

from models.criteria.actions import store_assignments
from models.criteria.rules.answers import deserialize_answer, serialize_answer
from models.criteria.tables import SetState
from models.people.access import Actor, Right, require_right
from models.people.outbox import enqueue_letters
from models.scoring import access
from models.scoring.actions.period import get_late_terms
from models.scoring.actions.period_helpers import (
    list_recipients,
    lock_sheets,
    log_change,
    refresh_period,
)
from models.scoring.actions.sheets.evidence import include_late_evidence
from models.scoring.actions.sheets.proxy import discard_entry
from models.scoring.actions.sheets.submission import compute_leaders
from models.scoring.actions.sheets.superseding import drop_outdated_appraisals
from models.scoring.queries.criteria_swap import Swap, SwapPlan, plan_swap
from models.scoring.queries.progress_board import Targets, load_period_sheets
from models.scoring.queries.sheet_deadlines import get_sheet_deadline
from models.scoring.refusals import SwapChanged
from models.scoring.rules.proxy import ProxyEntry
from models.scoring.rules.stages import Stage
from models.scoring.tables import (
    Appraisal,
    Entry,
    Evidence,
    Exchange,
    Period,
    ProxySheet,
    Sheet,
    SheetState,
)
from models.shared import audit_verbs
from models.shared.dates import get_local_date
from models.shared.refusals import DateInPast


def swap_table(
    session: Session,
    me: Actor,
    period_id: int,
    fingerprint: str,
    why: str,
    due_at: datetime,
    now: datetime,
    same: Collection[int],
) -> None:
    """Score a period by the table in force, keeping what units entered for matching items.

    Who: the cluster's head. When: before cross-scoring and before the score table is open; the
    `fingerprint` is that of the plan she saw. Does: moves answers, notes, evidence and appraisals
    to the new codes, and the assignments that adoption could not place; the rest stays in the audit
    log. A handed-in sheet that would differ from its receipt is returned with `why`, until `due_at`
    at least. Each unit is told. Repeating it changes nothing. Refuses: NotForYou, NotYourCluster,
    SwapChanged, DateInPast, what `plan_swap` refuses.

    `same` is as in `plan_swap`.
    """
    period = access.lock_period_with_right(session, me, period_id, Right.RUN)
    require_right(me, period.cluster_id, Right.RUN)  # new criteria are not an outgoing head's
    sheets = lock_sheets(session, period)
    plan = plan_swap(session, period, same=same)
    if plan is None:
        return
    if plan.fingerprint != fingerprint:
        raise SwapChanged
    if due_at <= now:
        raise DateInPast(due_at)
    log_change(
        session,
        me,
        period,
        audit_verbs.CRITERIA_SWAPPED,
        now,
        old=period.criteria_set_id,
        new=plan.criteria.id,
    )
    entries = access.list_entries(session, period_id)
    for sheet_id in [key for key in entries if plan.sheets[key].drops_entry]:
        discard_entry(
            session,
            me,
            access.load_sheet_for_head(session, me, sheet_id, get_local_date(now), lock=True),
            now,
        )
        del entries[sheet_id]
    period.criteria_set_id = plan.criteria.id
    period.targets = None
    store_assignments(session, me, plan.criteria, plan.assignments, now)
    period.late_per_day, period.late_cap = get_late_terms(session, period.cluster_id, period.year)
    for sheet in sheets:
        _move_sheet(session, me, period, sheet, plan, entries.get(sheet.id), now)
        outcome = plan.sheets.get(sheet.id)
        if outcome is None:  # excused: there is nobody to tell
            continue
        if outcome.goes_back:
            sheet.state = SheetState.RETURNED
            sheet.returned_why = why
            sheet.due_at = max(due_at, get_sheet_deadline(sheet, period))
            sheet.appraised_at = None
            sheet.time_asked_why = ""
            include_late_evidence(session, sheet.id)
        people = list_recipients(session, me, period, [sheet.unit_id], now)
        key = f"{sheet.id}:{plan.criteria.id}"
        enqueue_letters(
            session,
            now,
            "table-swapped",
            key,
            people,
            sheet=sheet.id,
            kept=outcome.kept,
            lost=len(outcome.lost),
        )
    if any(sheet.state == SheetState.SUBMITTED for sheet in sheets) and not plan.criteria.frozen_at:
        plan.criteria.state = SetState.FROZEN
        plan.criteria.frozen_at = now
    _update_totals(session, period, sheets, now)
    refresh_period(session, me, period, now)


def _move_sheet(
    session: Session,
    me: Actor,
    period: Period,
    sheet: Sheet,
    plan: SwapPlan,
    entry: ProxyEntry | None,
    now: datetime,
) -> None:
    """Give every row that names an item of this sheet the item's new code, or retire it."""
    drop_outdated_appraisals(session, sheet, {})  # the log of its edits has the old codes
    swap = plan.swap
    old_targets = plan.old_targets.get(sheet.unit_id, {})
    targets = plan.assignments.targets.get(sheet.unit_id, {})
    lost = _move_entries(session, sheet, swap, targets)
    sheet.extras_declared = False  # the new table may have other bonuses and penalties
    matches = swap.matches
    if sheet.postponed:
        sheet.postponed = [matches[code] for code in sheet.postponed if code in matches]
    if entry:
        swap = swap.adapt(entry)
        matches = {**matches, **swap.matches}
        _move_proxy(session.get_one(ProxySheet, sheet.id), entry, swap, targets)
    standing = {
        old: new
        for old, new in swap.matches.items()
        if old not in lost and swap.keeps_points(old, old_targets, targets)
    }
    appraisals = session.exec(select(Appraisal).where(Appraisal.sheet_id == sheet.id)).all()
    kept = [
        Appraisal(**_read_row(row, code=standing[row.code]))
        for row in appraisals
        if row.code in standing
    ]
    _replace_rows(session, appraisals, kept)
    if len(standing) < len(swap.new.items):
        sheet.appraised_at = None
    for exchange in session.exec(select(Exchange).where(Exchange.sheet_id == sheet.id)).all():
        exchange.code = standing.get(exchange.code, "")
        if not exchange.code:
            exchange.answered_at = exchange.answered_at or now
    pieces = select(Evidence).where(
        Evidence.sheet_id == sheet.id, col(Evidence.removed_at).is_(None)
    )
    for piece in session.exec(pieces).all():
        if piece.code in matches:
            piece.code = matches[piece.code]
        else:
            piece.removed_at = now
            piece.removed_by = me.person_id
    sheet.computed = {}
    sheet.handed_up_at = None
    log_change(
        session, me, period, audit_verbs.CRITERIA_SWAPPED, now, sheet, old={"lost": sorted(lost)}
    )


def _move_entries(session: Session, sheet: Sheet, swap: Swap, targets: Targets) -> set[str]:
    """Carry the unit's answers and notes over, and return the old codes of the lost answers."""
    entries = session.exec(select(Entry).where(Entry.sheet_id == sheet.id)).all()
    # A version that no card has shown: nothing from before the swap can be undone after it.
    version = max((row.version for row in entries), default=0) + 1
    kept = []
    lost = set()
    for row in entries:
        answer = (
            None
            if row.answer is None
            else swap.carry(row.code, deserialize_answer(row.answer), targets)
        )
        if row.answer is not None and answer is None:
            lost.add(row.code)
        if row.code in swap.matches:
            moved: dict[str, Any] = {
                "code": swap.matches[row.code],
                "answer": answer and serialize_answer(answer),
            }
            moved["batch"] = row.batch if answer else None
            kept.append(Entry(**_read_row(row, **moved, version=version)))
    _replace_rows(session, entries, kept)
    return lost


def _move_proxy(row: ProxySheet, entry: ProxyEntry, swap: Swap, targets: Targets) -> None:
    carried = {code: swap.carry(code, answer, targets) for code, answer in entry.answers.items()}
    row.answers = {
        swap.matches[code]: serialize_answer(answer) for code, answer in carried.items() if answer
    }
    row.notes = {new: entry.notes[old] for old, new in swap.matches.items() if old in entry.notes}


def _read_row(row: Entry | Appraisal, **changes: Any) -> dict[str, Any]:
    return {name: getattr(row, name) for name in type(row).model_fields} | changes


def _replace_rows(
    session: Session, old: Sequence[Entry | Appraisal], new: Sequence[Entry | Appraisal]
) -> None:
    for row in old:
        session.delete(row)
    session.flush()  # the code is part of the key, and two items may trade their codes
    session.add_all(new)


def _update_totals(
    session: Session, period: Period, sheets: Sequence[Sheet], now: datetime
) -> None:
    all_sheets = load_period_sheets(session, period)
    for sheet in sheets:
        totals = all_sheets.compute_totals(sheet)
        sheet.answered = totals.answered
        sheet.countable = totals.countable
        sheet.points = totals.final
    if period.stage is Stage.APPRAISAL:
        compute_leaders(session, period, now)
