"""Derive the units' duties of self-scoring, appraisal and cross-scoring.

A duty is a task that a unit has yet to do, with its deadline. Duties are not stored, but computed
from the data. Here they are to submit the unit's own sheet, to check (appraise) others' sheets, and
to score other units (cross-scoring).
"""

from collections.abc import Iterator, Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import Row, bindparam, or_
from sqlmodel import Session, col

from models.criteria.queries import get_cached_table
from models.criteria.tables import CriteriaSet
from models.reminders.duties import appraisal
from models.reminders.duties.active_subjects import Survey
from models.scoring.queries.sheet_deadlines import compute_late_limit, find_item_deadline
from models.scoring.rules.stages import Stage
from models.scoring.tables import (
    NOT_EXCUSED,
    CrossRound,
    CrossTask,
    Entry,
    Period,
    Sheet,
    SheetState,
)
from models.shared.dates import get_local_date
from models.shared.duties import Duty, DutyKind
from models.shared.tables import CLUSTERS, fetch_prepared, select_columns

_SHEETS = (
    select_columns(
        Period.id,
        Period.cluster_id,
        Period.year,
        Period.code,
        Period.due_at,
        Period.opened_at,
        Period.grace_days,
        Period.late_until,
        Period.late_per_day,
        Period.late_cap,
        Sheet.state,
        Period.criteria_set_id,
        CriteriaSet.content_hash,
        col(Sheet.id).label("sheet_id"),
        Sheet.unit_id,
        col(Sheet.due_at).label("own_due"),
        Sheet.answered,
        Sheet.countable,
    )
    .join(Sheet, col(Sheet.period_id) == Period.id)
    .join(CriteriaSet, col(CriteriaSet.id) == Period.criteria_set_id)
    .where(
        col(Period.cluster_id).in_(CLUSTERS),
        col(Sheet.state) != SheetState.SUBMITTED,
        NOT_EXCUSED,
        or_(
            col(Period.stage) == Stage.SCORING,
            (col(Period.stage) == Stage.APPRAISAL) & (col(Sheet.state) == SheetState.RETURNED),
            (col(Period.stage) == Stage.APPRAISAL) & (col(Sheet.due_at) > col(Period.closed_at)),
        ),
    )
)
_ANSWERED = select_columns(Entry.sheet_id, Entry.code).where(
    col(Entry.sheet_id).in_(bindparam("sheets", expanding=True)),
    col(Entry.code).in_(bindparam("codes", expanding=True)),
    col(Entry.answer).is_not(None),
)
_TASKS = (
    select_columns(
        Period.id,
        Period.cluster_id,
        Period.year,
        Period.code,
        CrossRound.due_at,
        CrossRound.opened_at,
        col(CrossTask.id).label("task_id"),
        CrossTask.rater_unit_id,
        Sheet.unit_id,
    )
    .join(CrossRound, col(CrossRound.period_id) == Period.id)
    .join(CrossTask, col(CrossTask.period_id) == Period.id)
    .join(Sheet, col(Sheet.id) == CrossTask.sheet_id)
    .where(
        col(Period.cluster_id).in_(CLUSTERS),
        col(CrossRound.closed_at).is_(None),
        col(CrossTask.submitted_at).is_(None),
    )
)


def list_duties(
    session: Session, cluster_ids: Sequence[int], now: datetime, survey: Survey | None = None
) -> list[Duty]:
    """List the duties to submit sheets, appraise them, answer questions and score other units."""
    survey = survey or Survey(session, cluster_ids, now)

    duties: list[Duty] = []
    if survey.has.open_sheet:
        duties += _list_sheet_duties(session, cluster_ids, now)
    duties += appraisal.list_duties(session, cluster_ids, now, survey)
    if survey.has.cross_round:
        tasks = fetch_prepared(session, _TASKS, clusters=cluster_ids)
        duties += map(_make_cross_duty, tasks)
    return duties


def name_unopened_sheets(year: int, code: str) -> str:
    """Return the `Duty.thing` of a period's sheets while the period has no id yet."""
    return f"sheet:{year}:{code}"


def list_thing_names(duty: Duty) -> set[str]:
    """Return the values of `Duty.thing` under which a duty's reminders may have been skipped."""
    if duty.has_progress and not duty.is_for_early_items and duty.kind is DutyKind.SHEET:
        return {duty.thing, name_unopened_sheets(duty.about["year"], duty.about["code"])}
    return {duty.thing}


def _list_sheet_duties(
    session: Session, cluster_ids: Sequence[int], now: datetime
) -> Iterator[Duty]:
    """Yield the duties for the sheets and early items that can still be handed in."""
    rows = fetch_prepared(session, _SHEETS, clusters=cluster_ids)
    yield from _list_item_duties(session, rows, now)

    for row in rows:
        due_at = max(row.own_due, row.due_at) if row.own_due else row.due_at
        until = compute_late_limit(due_at, row.grace_days, row.late_until)
        if now > until:
            continue

        about = _describe_period(row) | {"done": row.answered, "all": row.countable}
        if row.state == SheetState.RETURNED:
            about["returned"] = True
        elif row.late_per_day and until > due_at:
            about["late_cost"] = (row.late_per_day, row.late_cap)
        yield Duty(
            kind=DutyKind.SHEET,
            thing=f"sheet:{row.id}",
            ref=str(row.sheet_id),
            cluster_id=row.cluster_id,
            unit_id=row.unit_id,
            due_at=due_at,
            until=until,
            about=about,
            since=row.opened_at,
        )


def _list_item_duties(session: Session, rows: Sequence[Row[Any]], now: datetime) -> Iterator[Duty]:
    """Yield one duty per sheet for the next unanswered items that are due before the sheet."""
    deadlines_by_period = {row.id: _map_item_deadlines(session, row, now) for row in rows}
    dated_codes = [code for deadlines in deadlines_by_period.values() for code in deadlines]
    if not dated_codes:
        return

    entries = fetch_prepared(
        session, _ANSWERED, sheets=[row.sheet_id for row in rows], codes=dated_codes
    )
    answered = {(entry.sheet_id, entry.code) for entry in entries}

    for row in rows:
        unanswered = {
            code: at
            for code, at in deadlines_by_period[row.id].items()
            if (row.sheet_id, code) not in answered
        }
        if not unanswered or row.own_due:
            continue

        due_at = min(unanswered.values())
        codes = [code for code, at in unanswered.items() if at == due_at]
        loaded = get_cached_table(session, row.criteria_set_id, row.content_hash)
        labels = [loaded.items[code].label for code in codes]
        yield Duty(
            kind=DutyKind.SHEET,
            thing=f"items:{row.id}:{get_local_date(due_at)}",
            ref=str(row.sheet_id),
            cluster_id=row.cluster_id,
            unit_id=row.unit_id,
            due_at=due_at,
            until=due_at,
            about=_describe_period(row) | {"items": labels, "number": loaded.number_of[codes[0]]},
            since=row.opened_at,
        )


def _map_item_deadlines(session: Session, row: Row[Any], now: datetime) -> dict[str, datetime]:
    """Map item codes to their own deadlines, where these lie ahead and before the sheet's."""
    items = get_cached_table(session, row.criteria_set_id, row.content_hash).table.dated
    deadlines = {item.code: find_item_deadline(item, row.opened_at) for item in items}
    return {code: at for code, at in deadlines.items() if at and now <= at < row.due_at}


def _make_cross_duty(row: Row[Any]) -> Duty:
    return Duty(
        kind=DutyKind.CROSS,
        thing=f"cross:{row.id}",
        ref=str(row.task_id),
        cluster_id=row.cluster_id,
        unit_id=row.rater_unit_id,
        due_at=row.due_at,
        until=None,
        about=_describe_period(row) | {"unit": row.unit_id},
        since=row.opened_at,
    )


def _describe_period(row: Row[Any]) -> dict[str, Any]:
    return {"code": row.code.value, "year": row.year}
