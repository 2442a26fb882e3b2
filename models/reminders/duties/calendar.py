"""Derive the duties from the year's calendar, such as the plan, registration and dossier.

An overdue step remains a duty until its year is over; its reminders end earlier.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta

from sqlmodel import Session, col

from models.elections.tables import Handover
from models.people.rules.features import Feature
from models.people.tables import EmulationYear, Office, OfficeTerm, holds_office_on
from models.reminders.duties.active_subjects import Survey
from models.shared.dates import end_of_day, local_date
from models.shared.duties import Duty, DutyKind
from models.shared.tables import CLUSTERS, TODAY, YEARS, fetch_prepared, select_columns
from models.year.queries.calendar import group_dates, group_done
from models.year.queries.progress import list_done_steps
from models.year.queries.suggested_dates import list_suggested_steps
from models.year.rules.steps import USUAL, Who, YearStep, due_for, usual_moment

ASKED_AFTER = timedelta(days=30)
"""How long after its deadline people are reminded of a step."""
_ASKED = tuple(step for step in YearStep if USUAL[step].asked)
PLANNED = select_columns(
    EmulationYear.cluster_id, EmulationYear.year, EmulationYear.planned_at
).where(
    col(EmulationYear.cluster_id).in_(CLUSTERS),
    col(EmulationYear.year).in_(YEARS),
    col(EmulationYear.planned_at).is_not(None),
)
_HEADS = select_columns(OfficeTerm.cluster_id, OfficeTerm.unit_id, OfficeTerm.from_on).where(
    col(OfficeTerm.cluster_id).in_(CLUSTERS),
    col(OfficeTerm.office) == Office.HEAD,
    holds_office_on(TODAY),
)
_HANDOVERS = select_columns(
    Handover.cluster_id,
    Handover.year,
    Handover.outgoing_id,
    Handover.incoming_id,
    Handover.outgoing_at,
).where(col(Handover.cluster_id).in_(CLUSTERS), col(Handover.year).in_(YEARS))


@dataclass(frozen=True, slots=True)
class _Owing:
    """An open step of a calendar in force; `done` holds the units that have done their part."""

    cluster_id: int
    year: int
    step: YearStep
    at: datetime
    done: frozenset[int]
    planned_at: datetime
    year_ends: datetime
    is_suggested: bool


def list_duties(
    session: Session, cluster_ids: Sequence[int], now: datetime, survey: Survey | None = None
) -> list[Duty]:
    """List the duties for the unfinished steps of the calendars that are in force."""
    survey = survey or Survey(session, cluster_ids, now)
    if not survey.has.calendar:
        return []
    owed_steps = list(_owing(survey))
    if not owed_steps:
        return []
    units = _units(survey)
    givers = _givers(session, owed_steps) if survey.has.handover else {}

    def asked(owed_step: _Owing) -> Collection[int]:
        if USUAL[owed_step.step].who is Who.UNITS:
            return units.get(owed_step.cluster_id, {})
        if given := givers.get((owed_step.cluster_id, owed_step.year, owed_step.step)):
            return given
        last = min(owed_step.at, end_of_day(date(owed_step.year, 12, 31)))
        return list_responsible_heads(survey.list_heads(owed_step.cluster_id, owed_step.year), last)

    def due(owed_step: _Owing, unit_id: int) -> datetime:
        if USUAL[owed_step.step].who is not Who.UNITS:
            return owed_step.at
        return due_for(owed_step.at, units[owed_step.cluster_id][unit_id])

    return [
        _duty(owed_step, unit_id, due(owed_step, unit_id))
        for owed_step in owed_steps
        for unit_id in asked(owed_step)
        if unit_id not in owed_step.done
    ]


def _givers(
    session: Session, owed_steps: Sequence[_Owing]
) -> dict[tuple[int, int, YearStep], list[int]]:
    """Return who must act on each handover: the outgoing head until it confirms, then the next."""
    where = {
        "clusters": sorted({owed_step.cluster_id for owed_step in owed_steps}),
        "years": sorted({owed_step.year for owed_step in owed_steps}),
    }
    return {
        (row.cluster_id, row.year, YearStep.HANDOVER): [
            row.outgoing_id if row.outgoing_at is None else row.incoming_id
        ]
        for row in fetch_prepared(session, _HANDOVERS, **where)
    }


def _owing(survey: Survey) -> Iterator[_Owing]:
    records, now = survey.records, survey.now
    chosen, done = group_dates(records.dates), group_done(records.done)
    clusters = records.split_by_cluster()
    registering = survey.find_users(Feature.REGISTRATION)
    for row in records.planned:
        key = (row.cluster_id, row.year)
        dates = {step: usual_moment(step, row.year) for step in _ASKED} | chosen.get(key, {})
        ends, year = dates[YearStep.HANDOVER], clusters[row.cluster_id].narrow(*key)
        met, suggested = list_done_steps(year, row.year), list_suggested_steps(year, *key)
        if year.agreements:  # the head's part is done, and the units owe their signatures
            met |= {YearStep.SIGNING}
        if (*key, YearStep.GUIDANCE.value) not in year.chosen:
            met |= {YearStep.GUIDANCE}
        for step in _ASKED:
            if step is YearStep.REGISTRATION and row.cluster_id not in registering:
                continue
            at, by_units = dates[step], USUAL[step].who is Who.UNITS
            done_units = frozenset(done.get(key, {}).get(step, ()) if by_units else ())
            if step not in met and row.planned_at < at and now <= max(at, ends) + ASKED_AFTER:
                yield _Owing(*key, step, at, done_units, row.planned_at, ends, step in suggested)


def _units(survey: Survey) -> dict[int, dict[int, date]]:
    """Map each cluster to its units, and the day on which each joined."""
    units: dict[int, dict[int, date]] = {}
    for row in survey.records.members:
        units.setdefault(row.cluster_id, {})[row.unit_id] = row.from_on
    return units


Heads = Sequence[tuple[int, date]]
"""The units that are a cluster's head today, and since when."""


def map_head_units(
    session: Session, cluster_ids: Sequence[int], today: date
) -> Mapping[int, Heads]:
    """Map each cluster to the units that head it today, and since when."""
    heads: dict[int, list[tuple[int, date]]] = {}
    for row in fetch_prepared(session, _HEADS, clusters=cluster_ids, today=today):
        heads.setdefault(row.cluster_id, []).append((row.unit_id, row.from_on))
    return heads


def list_responsible_heads(heads: Heads, due_at: datetime) -> list[int]:
    """Return the heads responsible for a step: those whose term had begun by its deadline."""
    return [unit_id for unit_id, since in heads if since <= local_date(due_at)]


def _duty(owing: _Owing, unit_id: int, due_at: datetime) -> Duty:
    code = owing.step.value
    whose = {"by_head": True} if USUAL[owing.step].who is Who.HEAD else {}
    return Duty(
        kind=DutyKind.DOCUMENT,
        thing=f"step:{owing.year}:{code}",
        ref=f"{owing.year}:{code}",
        cluster_id=owing.cluster_id,
        unit_id=unit_id,
        due_at=due_at,
        until=max(due_at, owing.year_ends) + ASKED_AFTER,
        quiet_after=due_at + ASKED_AFTER,
        about={"year": owing.year, "code": code, **whose},
        since=owing.planned_at,
        is_suggested=owing.is_suggested,
    )
