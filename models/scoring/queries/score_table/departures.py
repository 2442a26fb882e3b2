"""Which units of a ranking have left the cluster, and which rankings a leaving unit stands in."""

from collections.abc import Collection
from datetime import date, timedelta

from sqlmodel import Session, col, select

from models.people.queries.unit_changes import load_memberships
from models.people.queries.year_kind import load_year_kind
from models.scoring.rules.stages import Stage
from models.scoring.tables import NOT_EXCUSED, Period, PeriodCode, Sheet, SheetState
from models.shared.dates import get_local_date

IS_UNFIXED = col(Period.stage).in_((Stage.SCORING, Stage.APPRAISAL, Stage.REVIEW))


def map_departures(
    session: Session, period: Period, unranked: Collection[int] = ()
) -> dict[int, date]:
    """Map the units that have left, or are to leave, to their first day outside the cluster.

    A unit that left after the period was over is among them only if it is `unranked`. A year's
    honours are decided after its table is locked, at the latest in the next year's first quarter.
    """
    _, over_on = load_year_kind(session, period.cluster_id).get_closing_season(period.year)
    if period.code is not PeriodCode.YEAR_END and period.stage.is_fixed and period.locked_at:
        over_on = get_local_date(period.locked_at)
    return {
        unit_id: member.to_on + timedelta(days=1)
        for unit_id, member in load_memberships(session, period.cluster_id).items()
        if member.to_on and (member.to_on < over_on or unit_id in unranked)
    }


def list_ranking_stages(
    session: Session, cluster_id: int, unit_ids: Collection[int], day: date, today: date
) -> set[Stage]:
    """Return the stages of the recent periods that rank these units if they leave on `day`."""
    last_year = load_year_kind(session, cluster_id).get_year(today) - 1
    query = (
        select(Period.stage)
        .join(Sheet, col(Sheet.period_id) == Period.id)
        .where(
            Period.cluster_id == cluster_id,
            IS_UNFIXED | (col(Period.year) >= last_year),
            Period.stage != Stage.CANCELLED,
            col(Sheet.unit_id).in_(unit_ids),
            NOT_EXCUSED,
        )
    )
    if day <= today:  # otherwise there is still time to hand a sheet in
        query = query.where(Sheet.state != SheetState.DRAFT)
    return {Stage(stage) for stage in session.exec(query)}


def has_agreed_table_with_unranked_unit(
    session: Session, cluster_id: int, unit_ids: Collection[int]
) -> bool:
    """Return whether a table was agreed in which one of these units has no rank for leaving."""
    query = (
        select(Sheet.id)
        .join(Period, col(Period.id) == Sheet.period_id)
        .where(
            Period.cluster_id == cluster_id,
            col(Period.stage).in_((Stage.LOCKED, Stage.PUBLISHED)),
            col(Sheet.unit_id).in_(unit_ids),
            col(Sheet.unranked),
        )
    )
    return session.exec(query).first() is not None
