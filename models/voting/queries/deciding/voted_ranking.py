"""The ranking on the ballot of a vote on the score table.

It is stored at the opening: the vote is about that version, and no ballot has to rank the units.
"""

from dataclasses import dataclass, replace
from datetime import datetime

from sqlmodel import Session

from models.people.access import Seat
from models.people.tables import Role
from models.scoring.queries.score_table.ranking import NOTHING_CHANGED, Changed, load_score_table
from models.scoring.queries.score_table.scores import ScoreTable
from models.scoring.tables import Period
from models.scoring.visibility import build_reader
from models.shared.dates import get_local_date
from models.voting.queries.deciding.score_table_votes import find_voted_period
from models.voting.tables import Motion


@dataclass(frozen=True, slots=True)
class RankedUnit:
    """A line of the ranking. The total is a decimal's text, so that JSON keeps it exact."""

    unit_id: int
    name: str
    rank: int | None
    total: str
    """Empty for a unit without a sheet, or without all its points."""


def list_ballot_ranking(session: Session, motion: Motion, now: datetime) -> list[RankedUnit]:
    """List all units, best first; none unless the motion is on a table that all may see."""
    table = load_members_table(session, find_voted_period(session, motion), now)
    if table is None:
        return []
    return [
        RankedUnit(
            row.unit_id,
            row.listed_name,
            row.rank if table.ranked else None,
            str(row.final) if row.submitted and row.final is not None else "",
        )
        for row in table.rows
    ]


def load_members_table(
    session: Session, period: Period | None, now: datetime, points: Changed = NOTHING_CHANGED
) -> ScoreTable | None:
    """Return a score table as a unit without an office sees it; None until it is open to all."""
    if period is None or not period.stage.is_open:
        return None

    today = get_local_date(now)
    member = Seat(0, period.cluster_id, "", None, Role.OFFICER)
    reader = replace(build_reader(session, None, period, today), seats=(member,))
    return load_score_table(session, period, reader, now, today, points)
