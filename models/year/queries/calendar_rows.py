"""The few rows from which calendars, schedules and their duties are derived, in one statement."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from sqlalchemy import CompoundSelect, Label, Row, Select, cast, func, literal, null, union_all
from sqlmodel import Session, col

from models.criteria.tables import CriteriaSet, SetState
from models.dossier.tables import Dossier
from models.meetings.tables import Meeting
from models.people.tables import (
    Cluster,
    EmulationYear,
    Membership,
    Office,
    OfficeTerm,
    UnitName,
    holds_office_on,
    is_valid_on,
)
from models.pledges.tables import Agreement, AgreementWord
from models.reports.tables import UnitReport
from models.scoring.rules.stages import Stage
from models.scoring.tables import NOT_CANCELLED, NOT_EXCUSED, CrossRound, Period, Sheet, SheetState
from models.shared.tables import CLUSTERS, TODAY, YEARS, fetch_prepared, select_columns
from models.shared.years import YearKind
from models.voting.tables import IS_TABLE_APPROVAL, Motion
from models.year.tables import CalendarStep, StepDone

Rows = Sequence[Row[Any]]


@dataclass(frozen=True, slots=True)
class YearRecords:
    """Rows of some clusters and years, in the order of their ids; `_PARTS` names their columns."""

    clusters: Rows = ()
    members: Rows = ()
    offices: Rows = ()
    years: Rows = ()
    dates: Rows = ()
    done: Rows = ()
    periods: Rows = ()
    meetings: Rows = ()
    reports: Rows = ()
    dossiers: Rows = ()
    criteria: Rows = ()
    agreements: Rows = ()
    heads: Rows = ()
    """Every term as head, past and future."""
    cancelled: Rows = ()
    """The meetings that were called, and then called off."""

    @property
    def planned(self) -> Rows:
        """The years that have dates of their own, chosen or inherited."""
        return [row for row in self.years if row.planned_at]

    @property
    def chosen(self) -> frozenset[tuple[int, int, str]]:
        """The cluster, year and code of each step whose date the head has typed."""
        return frozenset(
            (row.cluster_id, row.year, row.code) for row in self.dates if row.is_chosen
        )

    def get_year_kind(self, cluster_id: int) -> YearKind:
        """Return the kind of year of one of these clusters."""
        return next(YearKind(x.year_kind) for x in self.clusters if x.cluster_id == cluster_id)

    def has_year(self, year: int) -> bool:
        """Say whether the one cluster of these records existed in that year."""
        return min((row.year for row in self.years), default=year) <= year

    def narrow(self, cluster_id: int, year: int) -> YearRecords:
        """Return the records of one cluster and year."""
        keys = ((cluster_id, year), (cluster_id, None))
        return YearRecords(
            **{
                part: [row for row in getattr(self, part) if (row.cluster_id, row.year) in keys]
                for part in _PARTS
            }
        )

    def split_by_cluster(self) -> dict[int, YearRecords]:
        """Return each cluster's records, in one pass over the rows."""
        parts: dict[int, dict[str, list[Row[Any]]]] = {}
        for part in _PARTS:
            for row in getattr(self, part):
                parts.setdefault(row.cluster_id, {}).setdefault(part, []).append(row)
        return {cluster_id: YearRecords(**rows) for cluster_id, rows in parts.items()}


def _select_yearly(table: Any, *wanted: Any) -> Select[Any]:
    return select_columns(table.cluster_id, table.year, *wanted).where(
        table.cluster_id.in_(CLUSTERS), table.year.in_(YEARS)
    )


def _unite_queries(parts: Mapping[str, Select[Any]]) -> CompoundSelect[Any]:
    """Stack queries, with NULL where one lacks a column. Columns of one name share one type."""
    types = {
        name: column.type
        for query in parts.values()
        for name, column in query.selected_columns.items()
    }

    def pad(part: str, query: Select[Any]) -> Select[Any]:
        own = query.selected_columns
        padded = (own.get(name, cast(null(), kind)).label(name) for name, kind in types.items())
        return query.with_only_columns(
            literal(part).label("part"), *padded, maintain_column_froms=True
        )

    return union_all(*(pad(*part) for part in parts.items()))


def _select_unit_name(column: Any) -> Label[Any]:
    return (
        select_columns(column)
        .where(col(UnitName.unit_id) == Membership.unit_id, col(UnitName.from_on) <= TODAY)
        .order_by(col(UnitName.from_on).desc())
        .limit(1)
        .label(column.key)
    )


_ANSWERED = select_columns(AgreementWord.unit_id).where(
    col(AgreementWord.agreement_id) == Agreement.id,
    col(AgreementWord.unit_id) == Membership.unit_id,
)
_UNSIGNED = select_columns(Membership.id).where(
    col(Membership.cluster_id) == Agreement.cluster_id,
    is_valid_on(Membership, TODAY),
    ~_ANSWERED.correlate(Agreement, Membership).exists(),
)
_EXPLAINED_BY = select_columns(func.max(col(Sheet.explain_until))).where(
    col(Sheet.period_id) == Period.id, col(Period.stage) == Stage.APPRAISAL
)
_SHEETS = select_columns(Sheet.id).where(col(Sheet.period_id) == Period.id)
_AWAITED = _SHEETS.where(col(Sheet.state) != SheetState.SUBMITTED, NOT_EXCUSED)
_APPRAISED = _SHEETS.where(col(Sheet.appraised_at).is_not(None))
_APPROVALS = select_columns(Motion.id).where(
    col(Motion.cluster_id) == Period.cluster_id,
    IS_TABLE_APPROVAL,
    col(Motion.subject)["period"].as_integer() == Period.id,
    col(Motion.subject)["version"].as_integer() == Period.version,
)
DATES = _select_yearly(
    CalendarStep,
    CalendarStep.code,
    CalendarStep.at,
    CalendarStep.set_at,
    CalendarStep.is_chosen,
    CalendarStep.source,
    CalendarStep.cancelled_at,
    CalendarStep.postponed_at,
)
CALLED = _select_yearly(
    Meeting,
    Meeting.id,
    Meeting.kind,
    Meeting.starts_at,
    Meeting.closed_at,
    Meeting.roll_until,
    Meeting.called_at,
    Meeting.roll_opened_at,
    Meeting.is_held_on_paper,
    Meeting.postponed_at,
).where(col(Meeting.called_at).is_not(None), col(Meeting.cancelled_at).is_(None))
_PARTS = {
    "clusters": select_columns(
        col(Cluster.id).label("cluster_id"),
        Cluster.name,
        col(Cluster.kind).label("cluster_kind"),
        Cluster.features,
        Cluster.scoring_scope,
        Cluster.opening_mode,
        Cluster.reminds_of_reviews,
        Cluster.year_kind,
    ).where(col(Cluster.id).in_(CLUSTERS)),
    "members": select_columns(
        Membership.cluster_id,
        Membership.id,
        Membership.unit_id,
        Membership.from_on,
        _select_unit_name(UnitName.name),
        _select_unit_name(UnitName.short_name),
    ).where(col(Membership.cluster_id).in_(CLUSTERS), is_valid_on(Membership, TODAY)),
    "offices": select_columns(
        OfficeTerm.cluster_id, OfficeTerm.unit_id, OfficeTerm.office, OfficeTerm.from_on
    ).where(col(OfficeTerm.cluster_id).in_(CLUSTERS), holds_office_on(TODAY)),
    "years": _select_yearly(
        EmulationYear,
        EmulationYear.theme,
        EmulationYear.planned_at,
        EmulationYear.is_tentative,
        EmulationYear.closing_chosen_on,
        Cluster.year_kind,
    ).join(Cluster, col(Cluster.id) == EmulationYear.cluster_id),
    "dates": DATES,
    "done": _select_yearly(StepDone, StepDone.code, StepDone.unit_id),
    "periods": _select_yearly(
        Period,
        Period.id,
        col(Period.code).label("period"),
        Period.stage,
        _APPROVALS.exists().label("is_approved"),
        Period.opened_by,
        Period.due_at,
        Period.grace_days,
        Period.late_until,
        Period.closed_at,
        Period.locked_at,
        Period.explain_until,
        _EXPLAINED_BY.scalar_subquery().label("explained_by"),
        _AWAITED.exists().label("awaits_sheets"),
        _APPRAISED.exists().label("has_appraisal"),
        Period.review_due_at,
        col(CrossRound.closed_at).label("crossed_at"),
        col(CrossRound.due_at).label("cross_due"),
        Period.opened_at,
    )
    .outerjoin(CrossRound, col(CrossRound.period_id) == Period.id)
    .where(NOT_CANCELLED),
    "meetings": CALLED,
    "cancelled": _select_yearly(Meeting, Meeting.kind, col(Meeting.cancelled_at).label("at")).where(
        col(Meeting.called_at).is_not(None), col(Meeting.cancelled_at).is_not(None)
    ),
    "reports": _select_yearly(
        UnitReport, col(UnitReport.code).label("period"), UnitReport.unit_id
    ).where(col(UnitReport.handed_in_at).is_not(None)),
    "dossiers": _select_yearly(Dossier, Dossier.returned_why),
    "criteria": _select_yearly(
        CriteriaSet, CriteriaSet.id, CriteriaSet.version, CriteriaSet.content_hash
    ).where(col(CriteriaSet.state).in_((SetState.ADOPTED, SetState.FROZEN))),
    "agreements": _select_yearly(
        Agreement, Agreement.sign_by, _UNSIGNED.exists().label("unsigned")
    ).where(col(Agreement.replaced_at).is_(None)),
    "heads": select_columns(
        OfficeTerm.cluster_id, OfficeTerm.unit_id, OfficeTerm.from_on, OfficeTerm.to_on
    ).where(col(OfficeTerm.cluster_id).in_(CLUSTERS), col(OfficeTerm.office) == Office.HEAD),
}
_RECORDS = _unite_queries(_PARTS)


def load_records(
    session: Session, cluster_ids: Sequence[int], years: Sequence[int], today: date
) -> YearRecords:
    """Load the records of these years, with the members and offices of `today`."""
    rows = fetch_prepared(session, _RECORDS, clusters=cluster_ids, years=years, today=today)
    parts: dict[str, list[Row[Any]]] = {}
    for row in sorted(rows, key=lambda row: row.id or 0):
        parts.setdefault(row.part, []).append(row)
    return YearRecords(**parts)
