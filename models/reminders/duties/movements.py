"""Derive the units' duties to register for movements and to report on them."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date, datetime, timedelta
from typing import Any

from sqlalchemy import Date, Row, bindparam
from sqlmodel import Session, col

from models.movements.queries import parse_report_days
from models.movements.rules import COMES_NEAR, STILL_TAKEN, find_current_report_day
from models.movements.tables import Movement, MovementReport, MovementUnit
from models.people.rules.features import Feature
from models.people.tables import Membership, is_valid_on
from models.reminders.duties.active_subjects import Survey
from models.shared.dates import compute_day_end, get_local_date
from models.shared.duties import Duty, DutyKind
from models.shared.tables import CLUSTERS, TODAY, fetch_prepared, select_columns
from models.year.rules.steps import NEWCOMERS_HAVE

_OPEN = (
    col(Movement.cluster_id).in_(CLUSTERS)
    & col(Movement.ended_at).is_(None)
    & (col(Movement.ends_on) >= bindparam("since", type_=Date()))
)
_UNITS = (
    select_columns(
        Movement.id,
        Movement.cluster_id,
        Movement.name,
        Movement.ends_on,
        Movement.register_by,
        Movement.report_on,
        Membership.unit_id,
        Membership.from_on,
        col(Movement.at).label("launched_at"),
        MovementUnit.at,
        col(MovementReport.due_on).label("reported_for"),
    )
    .join(Membership, col(Membership.cluster_id) == Movement.cluster_id)
    .outerjoin(
        MovementUnit,
        (col(MovementUnit.movement_id) == Movement.id)
        & (col(MovementUnit.unit_id) == Membership.unit_id),
    )
    .outerjoin(
        MovementReport,
        (col(MovementReport.movement_id) == Movement.id)
        & (col(MovementReport.unit_id) == Membership.unit_id),
    )
    .where(_OPEN, is_valid_on(Membership, TODAY))
)
"""Selects a row for each report of a unit, and one for a unit without any."""


def list_duties(
    session: Session, cluster_ids: Sequence[int], now: datetime, survey: Survey | None = None
) -> list[Duty]:
    """List the duties to register for a movement or, once registered, to report on it."""
    survey = survey or Survey(session, cluster_ids, now)
    if not survey.has.movement:
        return []
    today = get_local_date(now)
    rows = fetch_prepared(
        session,
        _UNITS,
        today=today,
        clusters=sorted(survey.find_users(Feature.MOVEMENTS)),
        since=today - STILL_TAKEN,
    )
    reported = {(row.id, row.unit_id, row.reported_for) for row in rows}
    units = {(row.id, row.unit_id): row for row in rows}
    return [duty for row in units.values() for duty in _iterate_duties(row, reported, today)]


_AHEAD = select_columns(Movement.cluster_id, Movement.report_on).where(_OPEN)


def find_next_duty_times(
    session: Session, cluster_ids: Sequence[int], now: datetime
) -> dict[int, datetime]:
    """Map each cluster to when its next movement report comes near and so becomes a duty."""
    moments: dict[int, datetime] = {}
    for row in fetch_prepared(session, _AHEAD, clusters=cluster_ids, since=get_local_date(now)):
        for day in parse_report_days(row.report_on):
            near = compute_day_end(day - COMES_NEAR - timedelta(days=1)) + timedelta(seconds=1)
            if near > now:
                moments[row.cluster_id] = min(near, moments.get(row.cluster_id, near))
    return moments


def _iterate_duties(row: Row[Any], reported: set[tuple[Any, ...]], today: date) -> Iterator[Duty]:
    if row.at is None:
        if today <= row.ends_on:
            due_on = row.register_by
            if row.from_on > due_on:
                due_on = min(row.from_on + NEWCOMERS_HAVE, row.ends_on)
            join = _build_duty(row, "join", f"join:{row.id}", due_on, row.ends_on)
            yield replace(join, since=row.launched_at)
        return
    day = find_current_report_day(parse_report_days(row.report_on), get_local_date(row.at), today)
    if day is None or (row.id, row.unit_id, day) in reported or today > day + STILL_TAKEN:
        return
    yield _build_duty(row, "report", f"report:{row.id}:{day.isoformat()}", day, day + STILL_TAKEN)


def _build_duty(row: Row[Any], what: str, thing: str, due_on: date, until: date) -> Duty:
    return Duty(
        kind=DutyKind.MOVEMENT,
        thing=thing,
        ref=str(row.id),
        cluster_id=row.cluster_id,
        unit_id=row.unit_id,
        due_at=compute_day_end(due_on),
        until=compute_day_end(until),
        about={"name": row.name, "what": what},
    )
