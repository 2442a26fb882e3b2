"""Load the units' mid-year and year-end reports, with other facts about each unit's year."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from decimal import Decimal

from sqlmodel import Session, col, select

from models.movements.queries import list_cluster_movements, list_unit_progress
from models.people import access
from models.people.access import Actor, Right, has_right, list_own_unit_ids
from models.people.queries.members import MemberUnit, list_member_units, load_units
from models.people.refusals import NotForYou, NotYourCluster
from models.people.tables import Cluster, Person
from models.pledges.queries.agreement import build_agreement_state, find_current_agreement_id
from models.pledges.tables import Agreement
from models.reports.rules import PARTS, Words
from models.reports.tables import UnitReport
from models.scoring.queries.period_units import list_period_units, plan_review
from models.scoring.tables import NOT_CANCELLED, Period, Sheet, SheetState
from models.shared.tables import select_columns
from models.year.queries.half_years import HalfYear, find_dossier_sent_day


@dataclass(frozen=True, slots=True)
class UnitFacts:
    """Recorded facts about a unit's year. `signed` is None if there is no agreement."""

    state: SheetState | None = None
    """The state of the unit's sheet; None before the period is opened."""
    points: Decimal | None = None
    """The unit's self-scored points, once it has handed in its sheet."""
    answered: int = 0
    countable: int = 0
    signed: bool | None = None
    movements: tuple[tuple[str, int | None], ...] = ()
    """The name of each movement that the unit takes part in, with its latest percentage."""
    sheet_id: int | None = None


@dataclass(frozen=True, slots=True)
class ReportState:
    """A unit's report, handed in or being written."""

    half: HalfYear
    cluster_name: str
    unit_id: int
    unit_name: str
    short_name: str
    words: Words = field(default_factory=Words)
    sha256: str = ""
    file_name: str = ""
    handed_in_at: datetime | None = None
    by: str = ""
    at: datetime | None = None
    known: UnitFacts = field(default_factory=UnitFacts)
    is_asked: bool = True
    """The unit owes it: it is one of the review's units, and has not left the cluster."""

    @property
    def is_missing(self) -> bool:
        """Whether the unit still has to hand it in."""
        return self.is_asked and self.handed_in_at is None

    @property
    def empty(self) -> bool:
        """Whether there is nothing to hand in."""
        return not (self.words.results or self.sha256)


@dataclass(frozen=True, slots=True)
class Reports:
    """The reports of all units, as far as the reader may see them."""

    half: HalfYear
    cluster_name: str
    units: tuple[ReportState, ...]
    sent_on: date | None
    """When the dossier was sent; no report changes after it."""
    mine: frozenset[int]
    may_see: bool
    former: frozenset[int]
    """The reader's units that have left the cluster; they read their report, but cannot edit it."""

    @property
    def handed_in(self) -> int:
        """The number of units that have handed in their report."""
        return sum(unit.handed_in_at is not None for unit in self.units)

    @property
    def listed(self) -> list[ReportState]:
        """The reports that are owed or handed in."""
        return [unit for unit in self.units if unit.is_asked or unit.handed_in_at]

    def get_unit(self, unit_id: int) -> ReportState:
        """Return a unit's report if the reader may see it. Raises NotYourCluster, NotForYou."""
        unit = next((unit for unit in self.units if unit.unit_id == unit_id), None)
        if unit is None:
            raise NotYourCluster
        if not (self.may_see or unit_id in self.mine | self.former):
            raise NotForYou
        return unit


def load_reports(session: Session, me: Actor, half: HalfYear, today: date) -> Reports:
    """Load all units' reports; raise NotYourCluster unless the actor has a seat in that review."""
    places = (place for seat in me.former for place in seat.places)
    former = frozenset(x.unit_id for x in places if (x.cluster_id, x.year, x.code) == half)
    if not former:
        access.get_seat(me, half.cluster_id)
    seats = [seat for seat in me.seats if seat.cluster_id == half.cluster_id]
    mine = list_own_unit_ids(me, half.cluster_id)
    return Reports(
        half,
        session.get_one(Cluster, half.cluster_id).name,
        list_unit_reports(session, half, today, own=mine),
        find_dossier_sent_day(session, half.cluster_id, half.year),
        mine,
        may_see=any(
            has_right(seat, Right.SEE_BOARD) or half.year in seat.was_head for seat in seats
        ),
        former=former,
    )


def list_unit_reports(
    session: Session, half: HalfYear, today: date, own: Collection[int] = ()
) -> tuple[ReportState, ...]:
    """List the reports and facts of a review's units in the roster's order; no right is checked.

    A later member is among them only if it has handed in a report, or is the reader's `own` unit.
    """
    name = session.get_one(Cluster, half.cluster_id).name
    rows = {
        row.unit_id: (row, by)
        for row, by in session.exec(
            select(UnitReport, Person.name)
            .join(Person, col(Person.id) == UnitReport.by)
            .where(
                UnitReport.cluster_id == half.cluster_id,
                UnitReport.year == half.year,
                UnitReport.code == half.code,
            )
        )
    }
    members = [unit.unit_id for unit in list_member_units(session, half.cluster_id, today)]
    reviewed = list_period_units(session, plan_review(*half), today)
    handed_in = {unit_id for unit_id, (row, _) in rows.items() if row.handed_in_at}
    later = (unit_id for unit_id in members if unit_id in handed_in or unit_id in own)
    unit_ids = list(dict.fromkeys([*reviewed, *later]))
    units = load_units(session, unit_ids, today)
    known = _map_unit_facts(session, half, units, today)
    states = (_build_state(half, name, x, rows.get(x.unit_id), known[x.unit_id]) for x in units)
    asked = set(reviewed).intersection(members)
    return tuple(replace(state, is_asked=state.unit_id in asked) for state in states)


def _build_state(
    half: HalfYear,
    cluster: str,
    unit: MemberUnit,
    report_and_author: tuple[UnitReport, str] | None,
    known: UnitFacts,
) -> ReportState:
    named = (half, cluster, unit.unit_id, unit.name, unit.short_name)
    if report_and_author is None:
        return ReportState(*named, known=known)
    row, by = report_and_author
    return ReportState(
        *named,
        words=Words(*(getattr(row, part) for part in PARTS)),
        sha256=row.sha256,
        file_name=row.file_name,
        handed_in_at=row.handed_in_at,
        by=by,
        at=row.at,
        known=known,
    )


# -- other facts about each unit -------------------------------------------------------------------


def _map_unit_facts(
    session: Session, half: HalfYear, units: Sequence[MemberUnit], today: date
) -> Mapping[int, UnitFacts]:
    sheets = {
        row.unit_id: row
        for row in session.execute(
            select_columns(
                Sheet.id, Sheet.unit_id, Sheet.state, Sheet.points, Sheet.answered, Sheet.countable
            )
            .join(Period, col(Period.id) == Sheet.period_id)
            .where(
                col(Period.cluster_id) == half.cluster_id,
                col(Period.year) == half.year,
                col(Period.code) == half.code,
                NOT_CANCELLED,
            )
        )
    }
    signed = _map_signatures(session, half, today)
    moving = _map_movements(session, half, today)
    facts_by_unit: dict[int, UnitFacts] = defaultdict(UnitFacts)
    for unit in units:
        sheet = sheets.get(unit.unit_id)
        done = sheet is not None and sheet.state is SheetState.SUBMITTED
        facts_by_unit[unit.unit_id] = UnitFacts(
            state=sheet.state if sheet else None,
            points=sheet.points if sheet and done else None,
            answered=sheet.answered if sheet else 0,
            countable=sheet.countable if sheet else 0,
            signed=signed.get(unit.unit_id),
            movements=tuple(moving[unit.unit_id]),
            sheet_id=sheet.id if sheet else None,
        )
    return facts_by_unit


def _map_signatures(session: Session, half: HalfYear, today: date) -> Mapping[int, bool]:
    agreement_id = find_current_agreement_id(session, half.cluster_id, half.year)
    if agreement_id is None:
        return {}
    agreement = build_agreement_state(session, session.get_one(Agreement, agreement_id), today)
    return {unit.unit_id: unit.signed is True for unit in agreement.units}


def _map_movements(
    session: Session, half: HalfYear, today: date
) -> defaultdict[int, list[tuple[str, int | None]]]:
    movements_by_unit: defaultdict[int, list[tuple[str, int | None]]] = defaultdict(list)
    for movement in reversed(list_cluster_movements(session, half.cluster_id)):
        if movement.year != half.year or movement.withdrawn:
            continue
        for unit in list_unit_progress(session, movement, today):
            if unit.registered_at is not None:
                percent = unit.last.percent if unit.last else None
                movements_by_unit[unit.unit_id].append((movement.name, percent))
    return movements_by_unit
