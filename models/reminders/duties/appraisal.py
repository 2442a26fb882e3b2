"""Derive the duties of an appraisal: to appraise sheets, and to answer exchanges about them."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import Row, func
from sqlmodel import Session, col

from models.criteria.queries import get_cached_table
from models.criteria.rules.assignments import get_charged_codes
from models.criteria.rules.parts import collect_item_codes
from models.criteria.tables import CriteriaSet
from models.people.queries.members import list_joined_people
from models.people.tables import Charge, Membership, Office, Unit, has_left_lately, is_valid_on
from models.reminders.duties.active_subjects import Survey
from models.scoring.queries.outside_bodies import map_appraised_codes
from models.scoring.queries.sent_appraisals import IS_UNSENT
from models.scoring.rules.stages import Stage
from models.scoring.tables import (
    Appointment,
    Appraisal,
    Exchange,
    ExchangeKind,
    Period,
    Sheet,
    SheetState,
)
from models.shared.dates import compute_working_day_end, get_local_date
from models.shared.duties import Duty, DutyKind
from models.shared.tables import CLUSTERS, TODAY, fetch_prepared, select_columns
from models.year.queries.review_deadlines import Schedules, find_deadline
from models.year.rules.review_deadlines import Milestone

DAYS_TO_ANSWER = 2
"""Working days for answering a question or an explanation."""

_SUCCESSOR = (
    select_columns(Unit.merged_into_id)
    .join(Membership, col(Membership.unit_id) == Unit.id)
    .where(
        col(Unit.id) == Sheet.unit_id,
        col(Membership.cluster_id) == Period.cluster_id,
        has_left_lately(TODAY),
    )
    .limit(1)
    .correlate(Sheet, Period)
    .scalar_subquery()
)
_OWNER = func.coalesce(_SUCCESSOR, Sheet.unit_id).label("owner_id")
"""A sheet's unit, or the one into which that has merged. It does not appraise the sheet."""
_UNTOLD = (
    select_columns(
        Period.id,
        Period.cluster_id,
        Period.year,
        Period.code,
        Period.closed_at,
        Period.criteria_set_id,
        col(Sheet.id).label("sheet_id"),
        Sheet.unit_id,
        _OWNER,
    )
    .join(Sheet, col(Sheet.period_id) == Period.id)
    .where(
        col(Period.cluster_id).in_(CLUSTERS),
        col(Period.stage) == Stage.APPRAISAL,
        col(Period.closed_at).is_not(None),
        col(Sheet.state) == SheetState.SUBMITTED,
        IS_UNSENT,
    )
)
_NAMED = (
    select_columns(Appointment.period_id, Appointment.unit_id)
    .join(Period, col(Period.id) == Appointment.period_id)
    .where(
        col(Period.cluster_id).in_(CLUSTERS), col(Period.stage).in_((Stage.APPRAISAL, Stage.REVIEW))
    )
)
_CHARGES = (
    select_columns(
        col(Period.id).label("period_id"),
        Charge.cluster_id,
        Charge.unit_id,
        Charge.codes,
        CriteriaSet.content_hash,
        CriteriaSet.kept,
    )
    .join(
        Period,
        (col(Period.cluster_id) == Charge.cluster_id) & (col(Period.year) == Charge.year),
    )
    .join(CriteriaSet, col(CriteriaSet.id) == Period.criteria_set_id)
    .where(col(Period.cluster_id).in_(CLUSTERS), col(Period.stage) == Stage.APPRAISAL)
    .order_by(col(Charge.unit_id))
)
_JUDGES = (  # an appraiser's unit that is still a member answers for what it has recognised
    select_columns(Membership.id)
    .where(
        col(Membership.cluster_id) == Period.cluster_id,
        col(Membership.unit_id) == Appraisal.unit_id,
        is_valid_on(Membership, TODAY),
    )
    .exists()
)
_WAITING = (
    select_columns(
        Exchange.id,
        Exchange.kind,
        Exchange.code,
        Exchange.at,
        Exchange.sheet_id,
        Period.cluster_id,
        Period.year,
        col(Period.code).label("period_code"),
        Period.stage,
        Period.review_due_at,
        col(Period.id).label("period_id"),
        Sheet.unit_id,
        _OWNER,
        col(Appraisal.unit_id).label("judge"),
        _JUDGES.label("judges"),
    )
    .join(Period, col(Period.id) == Exchange.period_id)
    .join(Sheet, col(Sheet.id) == Exchange.sheet_id)
    .outerjoin(
        Appraisal,
        (col(Appraisal.sheet_id) == Exchange.sheet_id) & (col(Appraisal.code) == Exchange.code),
    )
    .where(
        col(Period.cluster_id).in_(CLUSTERS),
        col(Period.stage).in_((Stage.APPRAISAL, Stage.REVIEW)),
        col(Exchange.answered_at).is_(None),
    )
    .order_by(col(Exchange.id))
)


def list_duties(
    session: Session, cluster_ids: Sequence[int], now: datetime, survey: Survey | None = None
) -> list[Duty]:
    """List the duties to appraise sheets, and to answer questions, explanations and objections."""
    survey = survey or Survey(session, cluster_ids, now)
    has = survey.has
    today = get_local_date(now)
    appraises = survey.concerns(Office.HEAD, Office.DEPUTY) or has.appointment or has.charge
    untold = (
        fetch_prepared(session, _UNTOLD, clusters=cluster_ids, today=today)
        if has.appraisal and appraises
        else ()
    )
    waiting = (
        fetch_prepared(session, _WAITING, clusters=cluster_ids, today=today) if has.exchange else ()
    )
    if not untold and not waiting:
        return []
    offices = _Offices(survey)
    bodies = _Bodies(survey, untold)
    return [
        *_iterate_appraisal_duties(survey, untold, offices, bodies),
        *_iterate_answer_duties(survey, waiting, offices, bodies),
    ]


class _Bodies:
    """The outside bodies that score some items, and what they have left to score on each sheet."""

    def __init__(self, survey: Survey, untold: Sequence[Row[Any]]) -> None:
        session = survey.session
        charges = (
            fetch_prepared(session, _CHARGES, clusters=survey.cluster_ids)
            if survey.has.charge
            else ()
        )
        self.known: set[tuple[int, int]] = set()
        self._items: dict[int, dict[int, frozenset[str]]] = defaultdict(dict)
        """Period -> body -> the items that it scores."""
        self._all: dict[int, frozenset[str]] = {}
        sets = {row.id: row.criteria_set_id for row in untold}
        for row in charges:
            codes = get_charged_codes(row.kept, row.unit_id, row.codes)
            if codes:
                self.known.add((row.period_id, row.unit_id))
            if row.period_id in sets:
                table = get_cached_table(session, sets[row.period_id], row.content_hash).table
                self._items[row.period_id][row.unit_id] = collect_item_codes(table, codes)
                self._all[row.period_id] = frozenset(table.codes)
        self._done = map_appraised_codes(session, sorted(self._items)) if self._items else {}

    def list_owing_bodies(self, row: Row[Any]) -> list[int]:
        """Return the bodies that have not finished their part of this sheet."""
        done = self._done.get(row.sheet_id, frozenset())
        return [unit_id for unit_id, items in self._items[row.id].items() if items - done]

    def has_work_left(self, row: Row[Any]) -> bool:
        """Return whether the appraisers have work on this sheet besides waiting for bodies."""
        if not self.list_owing_bodies(row):
            return True
        theirs = frozenset[str]().union(*self._items[row.id].values())
        return bool(self._all[row.id] - theirs - self._done.get(row.sheet_id, frozenset()))


class _Offices:
    """Which units hold the offices today, by cluster."""

    def __init__(self, survey: Survey) -> None:
        self._outgoing = survey.outgoing_heads
        self._held: dict[tuple[int, Office], list[int]] = defaultdict(list)
        for row in survey.records.offices:
            self._held[row.cluster_id, row.office].append(row.unit_id)

    def is_head(self, cluster_id: int, unit_id: int) -> bool:
        """Return whether a unit heads the cluster."""
        return unit_id in self._held[cluster_id, Office.HEAD]

    def list_judges(self, cluster_id: int, year: int, unit_id: int) -> list[int]:
        """Return who appraises a unit's sheet: the head's unit, or the deputy's for the head's."""
        outgoing = self._outgoing.get((cluster_id, year))
        if outgoing and outgoing != unit_id:
            return [outgoing]
        heads = self._held[cluster_id, Office.HEAD]
        return self._held[cluster_id, Office.DEPUTY] if unit_id in heads else heads


def _iterate_appraisal_duties(
    survey: Survey, rows: Sequence[Row[Any]], offices: _Offices, bodies: _Bodies
) -> Iterator[Duty]:
    """Yield one duty for each appraising unit, with the number of sheets that wait for it."""
    named: dict[int, set[int]] = defaultdict(set)
    if rows and survey.has.appointment:
        for row in fetch_prepared(survey.session, _NAMED, clusters=survey.cluster_ids):
            named[row.period_id].add(row.unit_id)
    counts: dict[tuple[int, int], int] = defaultdict(int)
    for row in rows:
        whole = {*offices.list_judges(row.cluster_id, row.year, row.owner_id), *named[row.id]}
        for judge in (
            *(whole if bodies.has_work_left(row) else ()),
            *bodies.list_owing_bodies(row),
        ):
            if judge != row.unit_id:
                counts[row.id, judge] += 1
    periods = {row.id: row for row in rows}
    for (period_id, judge), count in counts.items():
        yield _build_appraisal_duty(periods[period_id], judge, count, survey.schedules)


def _build_appraisal_duty(row: Row[Any], unit_id: int, count: int, schedules: Schedules) -> Duty:
    schedule = schedules[row.cluster_id, row.year, row.code]
    due_at = find_deadline(schedule, Milestone.APPRAISAL, row) or row.closed_at
    return Duty(
        kind=DutyKind.APPRAISAL,
        thing=f"appraisal:{row.id}",
        ref=str(row.id),
        cluster_id=row.cluster_id,
        unit_id=unit_id,
        due_at=due_at,
        until=due_at + timedelta(days=60),
        about={"code": row.code.value, "year": row.year, "count": count},
        since=row.closed_at,
    )


def _iterate_answer_duties(
    survey: Survey, rows: Sequence[Row[Any]], offices: _Offices, bodies: _Bodies
) -> Iterator[Duty]:
    """Yield one duty per sheet, kind and answering unit; the oldest exchange sets the deadline."""
    first: dict[tuple[int, ExchangeKind, int], Row[Any]] = {}
    counts: dict[tuple[int, ExchangeKind, int], int] = defaultdict(int)
    for row in rows:
        for unit_id in _list_answering_units(survey, row, offices, bodies):
            key = row.sheet_id, row.kind, unit_id
            first.setdefault(key, row)
            counts[key] += 1
    for key, row in first.items():
        yield _build_answer_duty(row, key[2], counts[key], survey.schedules)


def _list_answering_units(
    survey: Survey, row: Row[Any], offices: _Offices, bodies: _Bodies
) -> Sequence[int]:
    """Return the units that must answer an exchange; none if it belongs to another stage."""
    if (row.kind == ExchangeKind.OBJECTION) != (row.stage is Stage.REVIEW):
        return ()
    if row.kind == ExchangeKind.QUESTION:
        return (row.unit_id,)
    there = row.judges or (row.period_id, row.judge) in bodies.known
    if row.kind == ExchangeKind.EXPLANATION and there:
        return (row.judge,)
    is_hers = row.kind == ExchangeKind.OBJECTION and offices.is_head(row.cluster_id, row.owner_id)
    today = get_local_date(survey.now)
    judges = [
        unit_id
        for unit_id in offices.list_judges(row.cluster_id, row.year, row.owner_id)
        if not is_hers or list_joined_people(survey.session, row.cluster_id, today, unit_id=unit_id)
    ]
    # Without a deputy who has joined, the head's points are left to the units that she appointed.
    judges = judges or [
        named.unit_id
        for named in fetch_prepared(survey.session, _NAMED, clusters=[row.cluster_id])
        if named.period_id == row.period_id and named.unit_id != row.unit_id
    ]
    # With none of these either, it falls to her to appoint one.
    return judges or ([row.owner_id] if is_hers else [])


def _build_answer_duty(row: Row[Any], unit_id: int, count: int, schedules: Schedules) -> Duty:
    due_at = compute_working_day_end(row.at, DAYS_TO_ANSWER)
    if row.kind == ExchangeKind.OBJECTION and row.review_due_at:
        due_at = max(due_at, row.review_due_at)
    conference_at = schedules[row.cluster_id, row.year, row.period_code].conference_at
    if conference_at is not None and row.at < conference_at:
        due_at = min(due_at, conference_at)
    return Duty(
        kind=DutyKind.ANSWER,
        thing=f"{row.kind.value}:{row.sheet_id}",
        ref=str(row.period_id if row.kind == ExchangeKind.OBJECTION else row.sheet_id),
        cluster_id=row.cluster_id,
        unit_id=unit_id,
        due_at=due_at,
        until=due_at + timedelta(days=30),
        about={
            "what": row.kind.value,
            "unit": row.unit_id,
            "count": count,
            "first": row.id,
            "code": row.period_code.value,
            "year": row.year,
        },
        since=row.at,
    )
