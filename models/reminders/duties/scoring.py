"""Derive the units' duties of self-scoring, appraisal and cross-scoring."""

from collections.abc import Iterator, Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import Row, bindparam, or_
from sqlmodel import Session, col

from models.criteria.queries import get_cached_table
from models.criteria.tables import CriteriaSet
from models.reminders.duties import appraisal
from models.reminders.duties.active_subjects import Survey
from models.scoring.queries.sheet_deadlines import accepted_until, item_due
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
from models.shared.dates import local_date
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
    """List the duties to hand in sheets, appraise them, answer exchanges and score peers."""
    survey = survey or Survey(session, cluster_ids, now)
    sheets = _sheets(session, cluster_ids, now) if survey.has.open_sheet else ()
    tasks = fetch_prepared(session, _TASKS, clusters=cluster_ids) if survey.has.cross_round else ()
    return [*sheets, *appraisal.list_duties(session, cluster_ids, now, survey), *map(_task, tasks)]


def _sheets(session: Session, cluster_ids: Sequence[int], now: datetime) -> Iterator[Duty]:
    """Yield the duties for the sheets and early items that can still be handed in."""
    rows = fetch_prepared(session, _SHEETS, clusters=cluster_ids)
    yield from _early_items(session, rows, now)
    for row in rows:
        due_at = max(row.own_due, row.due_at) if row.own_due else row.due_at
        until = accepted_until(due_at, row.grace_days, row.late_until)
        about = _period(row) | {"done": row.answered, "all": row.countable}
        if row.late_per_day and until > due_at and row.state != SheetState.RETURNED:
            about["late_cost"] = row.late_per_day, row.late_cap
        if now <= until:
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


def _early_items(session: Session, rows: Sequence[Row[Any]], now: datetime) -> Iterator[Duty]:
    """Yield one duty per sheet for the next unanswered items that are due before the sheet."""
    due = {(row.id, code): at for row in rows for code, at in _own_dues(session, row, now).items()}
    if not due:
        return
    asked = {"sheets": [row.sheet_id for row in rows], "codes": [code for _, code in due]}
    answered = {(row.sheet_id, row.code) for row in fetch_prepared(session, _ANSWERED, **asked)}
    for row in rows:
        left = {
            code: at
            for (period_id, code), at in due.items()
            if period_id == row.id and (row.sheet_id, code) not in answered
        }
        if not left or row.own_due:
            continue
        first = min(left.values())
        codes = [code for code, at in left.items() if at == first]
        numbers = get_cached_table(session, row.criteria_set_id, row.content_hash).number_of
        yield Duty(
            kind=DutyKind.SHEET,
            thing=f"items:{row.id}:{local_date(first)}",
            ref=str(row.sheet_id),
            cluster_id=row.cluster_id,
            unit_id=row.unit_id,
            due_at=first,
            until=first,
            about=_period(row) | {"items": codes, "number": numbers[codes[0]]},
            since=row.opened_at,
        )


def _own_dues(session: Session, row: Row[Any], now: datetime) -> dict[str, datetime]:
    """Map item codes to their own deadlines, where these lie ahead and before the sheet's."""
    items = get_cached_table(session, row.criteria_set_id, row.content_hash).table.dated
    deadlines = {item.code: item_due(item, row.opened_at) for item in items}
    return {code: at for code, at in deadlines.items() if at and now <= at < row.due_at}


def _task(row: Row[Any]) -> Duty:
    return Duty(
        kind=DutyKind.CROSS,
        thing=f"cross:{row.id}",
        ref=str(row.task_id),
        cluster_id=row.cluster_id,
        unit_id=row.rater_unit_id,
        due_at=row.due_at,
        until=None,
        about=_period(row) | {"unit": row.unit_id},
        since=row.opened_at,
    )


def _period(row: Row[Any]) -> dict[str, Any]:
    return {"code": row.code.value, "year": row.year}
