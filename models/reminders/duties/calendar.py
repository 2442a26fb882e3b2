"""Derive the duties from the year's calendar, such as the plan, registration and dossier.

An overdue step remains a duty until its year is over; its reminders end earlier.
"""

from collections.abc import Mapping, Sequence
from datetime import date, datetime, timedelta

from sqlmodel import Session, col

from models.elections.tables import Handover
from models.people.tables import EmulationYear, Office, OfficeTerm, holds_office_on
from models.reminders.duties.active_subjects import Survey
from models.shared.dates import compute_day_end, get_local_date
from models.shared.duties import Duty, DutyKind
from models.shared.tables import CLUSTERS, TODAY, YEARS, fetch_prepared, select_columns
from models.year.queries.calendar_rows import YearRecords
from models.year.queries.calendar_state import StepState, YearCalendar
from models.year.queries.progress import find_succession
from models.year.rules.steps import YearStep, compute_unit_deadline

ASKED_AFTER = timedelta(days=30)
"""How long after its deadline people are reminded of a step."""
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


def list_duties(
    session: Session, cluster_ids: Sequence[int], now: datetime, survey: Survey | None = None
) -> list[Duty]:
    """List the duties for the unfinished steps of the calendars that have dates."""
    survey = survey or Survey(session, cluster_ids, now)
    if not survey.has.calendar:
        return []
    where = {"clusters": cluster_ids, "years": survey.years}
    # The outgoing head must act on a handover until it confirms, then the next one.
    givers = {
        (row.cluster_id, row.year): row.incoming_id if row.outgoing_at else row.outgoing_id
        for row in (fetch_prepared(session, _HANDOVERS, **where) if survey.has.handover else ())
    }
    joined = {(row.cluster_id, row.unit_id): row.from_on for row in survey.records.members}

    def map_deadlines(calendar: YearCalendar, state: StepState) -> dict[int, datetime]:
        key = (calendar.cluster_id, calendar.year)
        if state.by_units:
            return {
                unit_id: compute_unit_deadline(state.at, joined[key[0], unit_id])
                for unit_id in calendar.units
                if unit_id not in state.done_by
                and joined[key[0], unit_id] <= calendar.year_kind.get_last_day(calendar.year)
            }
        if state.step is YearStep.HANDOVER and key in givers:
            return {givers[key]: state.at}
        last = min(state.at, compute_day_end(calendar.year_kind.get_last_day(calendar.year)))
        return dict.fromkeys(list_responsible_heads(survey.list_heads(*key), last), state.at)

    return [
        _build_duty(calendar, state, unit_id, due_at)
        for calendar in survey.calendars.values()
        for state in calendar.steps
        if _is_owed(calendar, state, now)
        and _has_subject(survey.records_by_cluster[calendar.cluster_id], calendar, state)
        for unit_id, due_at in map_deadlines(calendar, state).items()
    ]


def _is_owed(calendar: YearCalendar, state: StepState, now: datetime) -> bool:
    # Once the agreement is sent, the head's part is done, and the units owe their signatures.
    if not state.asked or state.done or state.is_sent or calendar.is_optional(state):
        return False
    if calendar.waits_for_conference(state):
        return False
    if calendar.is_launch_day(state) and calendar.has_lapsed(state, now):
        return False
    ends = max(state.at, calendar.get_state(YearStep.HANDOVER).at)
    return (calendar.planned_at or now) < state.at and now <= ends + ASKED_AFTER


def _has_subject(records: YearRecords, calendar: YearCalendar, state: StepState) -> bool:
    """Say whether there is anything to do in a step; a date chosen for this year says so."""
    if not calendar.reminds_of_reviews:
        return False
    if not state.is_suggested:
        return True
    if state.step is YearStep.HANDOVER:
        succession = find_succession(records, calendar.year)
        return succession is not None and succession.incoming_id is not None
    if state.step is YearStep.DOSSIER:
        return calendar.get_state(YearStep.YEAR_REPORT).done
    return state.step is not YearStep.PLAN  # last year's table and dates stand


def _build_duty(calendar: YearCalendar, state: StepState, unit_id: int, due_at: datetime) -> Duty:
    year = calendar.year
    code = state.step.value
    return Duty(
        kind=DutyKind.DOCUMENT,
        thing=f"step:{year}:{code}",
        ref=f"{year}:{code}",
        cluster_id=calendar.cluster_id,
        unit_id=unit_id,
        due_at=due_at,
        until=max(due_at, calendar.get_state(YearStep.HANDOVER).at) + ASKED_AFTER,
        quiet_after=due_at + ASKED_AFTER,
        about={"year": year, "code": code, **({} if state.by_units else {"by_head": True})},
        since=calendar.planned_at,
        is_suggested=state.is_suggested,
    )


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
    return [unit_id for unit_id, since in heads if since <= get_local_date(due_at)]
