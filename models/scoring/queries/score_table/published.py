"""What everybody may know of a period's table: its stage, and its totals once published."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from decimal import Decimal
from typing import Any

from sqlmodel import Session, col, select

from models.people.queries.members import map_unit_names
from models.scoring.queries.period import load_agreed_units
from models.scoring.queries.progress_board import load_period_criteria
from models.scoring.queries.score_table.ranking import is_ranked, rank_open_table
from models.scoring.queries.score_table.reopening import was_published_again
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, PeriodCode
from models.shared.shared_reads import mark_common_fact


@dataclass(frozen=True, slots=True)
class PublishedPlace:
    """A unit's published total, and its rank if it has one."""

    unit: str
    points: Decimal
    rank: int | None


@dataclass(frozen=True, slots=True)
class PublicTable:
    """A period as a group may see it. It has `places` only if it is published."""

    period_id: int
    code: PeriodCode
    year: int
    stage: Stage
    review_due_at: datetime | None
    places: tuple[PublishedPlace, ...]
    replaces_earlier: bool
    """Another version of it was published before."""


def load_public_table(session: Session, period_id: int, today: date) -> PublicTable:
    """Load a period's stage, and its results if they are published."""
    period = session.get_one(Period, period_id)
    places = _list_places(session, period, today) if period.stage is Stage.PUBLISHED else ()
    return PublicTable(
        period_id=period.id,
        code=period.code,
        year=period.year,
        stage=period.stage,
        review_due_at=period.review_due_at,
        places=places,
        replaces_earlier=bool(places) and was_published_again(session, period.id),
    )


def load_published_table(session: Session, cluster_id: int, today: date) -> PublicTable | None:
    """Load the results that a cluster published last."""
    latest = find_last_published_period(session, cluster_id)
    return load_public_table(session, latest.id, today) if latest else None


def find_last_published_period(session: Session, cluster_id: int) -> Period | None:
    """Find the period whose results a cluster published last."""
    return session.exec(
        select(Period)
        .where(Period.cluster_id == cluster_id, Period.stage == Stage.PUBLISHED)
        .order_by(col(Period.published_at).desc())
        .limit(1)
    ).first()


def find_agreed_result(
    session: Session, period: Period, unit_id: int
) -> tuple[Decimal | None, int | None]:
    """Return a unit's total and rank in the agreed table; no rank if the period gives none."""
    units = load_agreed_units(session, period.id)
    entry = next((unit for unit in units if unit["unit"] == unit_id), None)
    if entry is None or entry["final"] is None:
        return None, None
    has_ranks = is_ranked(load_period_criteria(session, period).table, period)
    return Decimal(entry["final"]), entry["rank"] if has_ranks else None


@mark_common_fact
def list_open_places(
    session: Session, period: Period
) -> Sequence[tuple[int, Decimal | None, int | None]]:
    """List the unit ids, totals and ranks in a table that is open to the units, the best first."""
    if period.stage.is_fixed and (units := load_agreed_units(session, period.id)):
        return [(unit["unit"], _read_total(unit), unit["rank"]) for unit in units]
    ranking = rank_open_table(session, period).ranking
    return [(standing.unit_id, standing.final, standing.rank) for standing in ranking.standings]


def _read_total(unit: Mapping[str, Any]) -> Decimal | None:
    return None if unit["final"] is None else Decimal(unit["final"])


def _list_places(session: Session, period: Period, today: date) -> tuple[PublishedPlace, ...]:
    table, _, ranking = rank_open_table(session, period)
    names = map_unit_names(session, [standing.unit_id for standing in ranking.standings], today)
    has_ranks = is_ranked(table, period)
    places = [
        PublishedPlace(
            names[standing.unit_id][1], standing.final, standing.rank if has_ranks else None
        )
        for standing in ranking.standings
        if standing.final is not None
    ]
    # Without ranks the order must not give one either.
    return tuple(places if has_ranks else sorted(places, key=lambda place: place.unit))
