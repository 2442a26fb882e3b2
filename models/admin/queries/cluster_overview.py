"""The overview of all clusters in a year, whose statements do not grow with their number."""

from collections import defaultdict
from dataclasses import dataclass
from datetime import date, datetime
from statistics import mode

from sqlalchemy import func
from sqlmodel import Session, col, select

from models.admin.queries.dossiers import SentDossier, load_dossiers
from models.admin.queries.unapproved_tables import list_unapproved
from models.criteria.tables import CriteriaSet, SetState
from models.people.tables import (
    Cluster,
    ClusterKind,
    EmulationYear,
    Mandate,
    Office,
    OfficeTerm,
    has_account,
    holds_office_on,
    is_valid_on,
)
from models.scoring.queries.sheet_deadlines import count_days_late
from models.scoring.rules.stages import Stage
from models.scoring.tables import NOT_CANCELLED, NOT_EXCUSED, Period, PeriodCode, Sheet, SheetState
from models.shared.dates import get_local_date
from models.shared.text import make_sort_key
from models.shared.years import YearKind
from models.year.queries.calendar_rows import load_records
from models.year.queries.current_review import list_nearby_years, pick_closing_year
from models.year.queries.review_deadlines import (
    REVIEW_OF,
    choose_conference,
    choose_review,
    load_schedules,
)
from models.year.rules.steps import YearStep


@dataclass(frozen=True, slots=True)
class PeriodProgress:
    """A period in counts, without points. `late` sheets were handed in late, or are overdue."""

    code: PeriodCode
    stage: Stage
    sheets: int
    handed_in: int
    late: int
    is_unapproved: bool
    """Its table is locked, but the units have yet to approve this version."""


@dataclass(frozen=True, slots=True)
class DeskRow:
    """A cluster's year. `period` is the year-end one, else the one opened last."""

    code: str
    name: str
    archived: bool
    head_joined: bool
    has_criteria: bool
    period: PeriodProgress | None
    conference_at: datetime | None
    dossier: SentDossier | None
    kind: ClusterKind
    conference: YearStep
    """The conference that is held at `conference_at`."""
    year_kind: YearKind


def list_years(session: Session, today: date) -> tuple[list[int], int]:
    """Return the selectable years, and as the default the one that most clusters are closing."""
    cluster_ids = session.exec(select(Cluster.id).filter_by(archived_at=None)).all()
    records = load_records(session, cluster_ids, list_nearby_years(today), today)
    closing = sorted(
        pick_closing_year(own, cluster_id, today)
        for cluster_id, own in records.split_by_cluster().items()
    )

    this_year = YearKind.CALENDAR.get_year(today)
    first = session.scalar(select(func.min(EmulationYear.year))) or this_year
    years = [first, this_year, *closing]
    return list(range(min(years), max(years) + 1)), mode(closing or [this_year])


def load_desk(session: Session, year: int, now: datetime) -> list[DeskRow]:
    """Load a row for every cluster, in the order of their names."""
    today = get_local_date(now)
    clusters = session.exec(select(Cluster)).all()
    heads = select(OfficeTerm.cluster_id).where(
        OfficeTerm.office == Office.HEAD, holds_office_on(today)
    )
    of_head = (col(Mandate.cluster_id) == OfficeTerm.cluster_id) & (
        col(Mandate.unit_id) == OfficeTerm.unit_id
    )
    joined = heads.join(Mandate, of_head).where(
        is_valid_on(Mandate, today), has_account(Mandate.person_id)
    )
    adopted = select(CriteriaSet.cluster_id).where(
        CriteriaSet.year <= year, col(CriteriaSet.state).in_((SetState.ADOPTED, SetState.FROZEN))
    )
    with_head = set(session.exec(joined))
    with_criteria = set(session.exec(adopted))
    periods = _load_periods(session, year, now)
    dossiers = load_dossiers(session, year)
    schedules = load_schedules(session, [cluster.id for cluster in clusters], [year])
    return [
        DeskRow(
            code=cluster.code,
            name=cluster.name,
            archived=cluster.archived_at is not None,
            head_joined=cluster.id in with_head,
            has_criteria=cluster.id in with_criteria,
            period=periods.get(cluster.id),
            conference_at=choose_conference(schedules, cluster.id, year, now, cluster.year_kind),
            dossier=dossiers.get(cluster.id),
            kind=cluster.kind,
            conference=REVIEW_OF[
                choose_review(schedules, cluster.id, year, now, cluster.year_kind)
            ].conference,
            year_kind=cluster.year_kind,
        )
        for cluster in sorted(clusters, key=lambda cluster: make_sort_key(cluster.name))
    ]


def _load_periods(session: Session, year: int, now: datetime) -> dict[int, PeriodProgress]:
    query = select(Period).where(Period.year == year, NOT_CANCELLED)
    in_order = query.order_by(col(Period.code) == PeriodCode.YEAR_END, col(Period.id))
    periods = {period.cluster_id: period for period in session.exec(in_order)}
    ids = [period.id for period in periods.values()]
    sheets = defaultdict[int, list[Sheet]](list)
    for sheet in session.exec(select(Sheet).where(col(Sheet.period_id).in_(ids), NOT_EXCUSED)):
        sheets[sheet.period_id].append(sheet)
    unapproved = list_unapproved(session, periods.values(), year)
    return {
        key: _count_progress(period, sheets[period.id], now, is_unapproved=period.id in unapproved)
        for key, period in periods.items()
    }


def _count_progress(
    period: Period, sheets: list[Sheet], now: datetime, *, is_unapproved: bool
) -> PeriodProgress:
    handed_in = [sheet for sheet in sheets if sheet.state is SheetState.SUBMITTED]
    missing = [sheet for sheet in sheets if sheet.state is not SheetState.SUBMITTED]
    late = sum(sheet.late_days > 0 for sheet in handed_in)
    overdue = sum(count_days_late(sheet, period, now) > 0 for sheet in missing)
    return PeriodProgress(
        code=period.code,
        stage=period.stage,
        sheets=len(sheets),
        handed_in=len(handed_in),
        late=late + overdue,
        is_unapproved=is_unapproved,
    )
