"""Bodies from outside the cluster (a department, say) that score the part of their own field."""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import date, datetime

from sqlalchemy import bindparam
from sqlmodel import Session, col

from models.criteria.queries import LoadedCriteria, find_current, get_cached_table
from models.criteria.rules.assignments import get_charged_codes
from models.criteria.rules.parts import collect_item_codes
from models.criteria.tables import CriteriaSet
from models.people.access import Actor, Right, load_cluster
from models.people.queries.logins import map_unused_code_expiries
from models.people.queries.members import (
    Speaker,
    list_representatives,
    list_seated_bodies,
    map_unit_names,
)
from models.people.refusals import NotYourCluster
from models.people.tables import Charge
from models.scoring.queries.progress_board import load_period_criteria
from models.scoring.rules.totals_only import list_covered
from models.scoring.tables import Appraisal, Period, ProxySheet, Sheet
from models.shared.dates import get_local_date
from models.shared.tables import fetch_prepared, select_columns


@dataclass(frozen=True, slots=True)
class OutsideBody:
    """An outside body and the items that it scores."""

    unit_id: int
    name: str
    short_name: str
    codes: tuple[str, ...]
    """The codes of the parts, groups and items as the head chose them."""
    items: frozenset[str]


_CHARGES = (
    select_columns(Charge.unit_id, Charge.codes)
    .where(col(Charge.cluster_id) == bindparam("cluster_id"), col(Charge.year) == bindparam("year"))
    .order_by(col(Charge.unit_id))
)


_TABLE_CHARGES = _CHARGES.add_columns(col(CriteriaSet.kept)).join(
    CriteriaSet,
    (col(CriteriaSet.cluster_id) == Charge.cluster_id)
    & (col(CriteriaSet.id) == bindparam("set_id")),
)


def list_outside_bodies(
    session: Session, period: Period, loaded: LoadedCriteria, today: date
) -> tuple[OutsideBody, ...]:
    """Return the outside bodies that score at least one item of a period's table."""
    rows = fetch_prepared(
        session,
        _TABLE_CHARGES,
        cluster_id=period.cluster_id,
        year=period.year,
        set_id=period.criteria_set_id,
    )
    if not rows:
        return ()
    charges = {row.unit_id: get_charged_codes(row.kept, row.unit_id, row.codes) for row in rows}
    names = map_unit_names(session, list(charges), today)
    bodies = (
        OutsideBody(unit_id, *names[unit_id], tuple(codes), collect_item_codes(loaded.table, codes))
        for unit_id, codes in charges.items()
    )
    return tuple(body for body in bodies if body.items)


def map_scoring_bodies(bodies: Iterable[OutsideBody]) -> Mapping[str, str]:
    """Map item codes to the short names of the outside bodies that score them."""
    names: dict[str, list[str]] = defaultdict(list)
    for body in bodies:
        for code in body.items:
            names[code].append(body.short_name)
    return {code: ", ".join(body_names) for code, body_names in names.items()}


_DONE = (
    select_columns(
        Appraisal.sheet_id,
        Appraisal.code,
        Sheet.period_id,
        col(ProxySheet.number).label("proxy"),
    )
    .join(Sheet, col(Sheet.id) == Appraisal.sheet_id)
    .outerjoin(ProxySheet, col(ProxySheet.sheet_id) == Appraisal.sheet_id)
    .where(col(Sheet.period_id).in_(bindparam("periods", expanding=True)))
)


def map_appraised_codes(session: Session, period_ids: list[int]) -> Mapping[int, frozenset[str]]:
    """Map sheet ids to their appraised items; a total stands for all that it sums up."""
    tables = {}
    codes_by_sheet: dict[int, set[str]] = defaultdict(set)
    for row in fetch_prepared(session, _DONE, periods=period_ids):
        if row.proxy:
            if row.period_id not in tables:
                tables[row.period_id] = load_period_criteria(
                    session, session.get_one(Period, row.period_id)
                ).table
            codes_by_sheet[row.sheet_id].update(list_covered(tables[row.period_id], row.code))
        else:
            codes_by_sheet[row.sheet_id].add(row.code)
    return {sheet_id: frozenset(codes) for sheet_id, codes in codes_by_sheet.items()}


# -- for the head ---------------------------------------------------------------------------------


@dataclass(frozen=True, slots=True)
class BodySummary:
    """An outside body as the head sees it: what it scores this year, and its people."""

    unit_id: int
    name: str
    short_name: str
    codes: tuple[str, ...]
    people: tuple[Speaker, ...]
    invited: frozenset[int]
    """The ids of the mandates that have an unused invitation code."""

    @property
    def joined(self) -> bool:
        """Whether one of its people has joined."""
        return any(person.joined for person in self.people)


@dataclass(frozen=True, slots=True)
class OutsideScoring:
    """A cluster's outside bodies in a year, and the table of which they score parts."""

    cluster_id: int
    year: int
    loaded: LoadedCriteria | None
    """None while the year has no table in force."""
    bodies: tuple[BodySummary, ...]

    def get_body(self, unit_id: int) -> BodySummary:
        """Return the body with this unit id. Raises NotYourCluster."""
        for body in self.bodies:
            if body.unit_id == unit_id:
                return body
        raise NotYourCluster


def load_outside_bodies(
    session: Session, me: Actor, cluster_id: int, year: int, now: datetime
) -> OutsideScoring:
    """Load, for the head, the outside bodies that score this year or have people."""
    load_cluster(session, me, cluster_id, Right.RUN)
    today = get_local_date(now)
    charges = fetch_prepared(session, _CHARGES, cluster_id=cluster_id, year=year)
    charged = {row.unit_id: tuple(row.codes) for row in charges}
    ids = sorted({*charged, *list_seated_bodies(session, cluster_id, today)})
    names = map_unit_names(session, ids, today)
    out = map_unused_code_expiries(session, cluster_id, now)
    row = find_current(session, cluster_id, year)
    return OutsideScoring(
        cluster_id,
        year,
        get_cached_table(session, row.id, row.content_hash) if row else None,
        tuple(
            BodySummary(
                unit_id,
                *names[unit_id],
                charged.get(unit_id, ()),
                people := list_representatives(session, cluster_id, today, unit_id=unit_id),
                frozenset(speaker.mandate_id for speaker in people if speaker.mandate_id in out),
            )
            for unit_id in ids
        ),
    )
