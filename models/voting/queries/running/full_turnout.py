"""Find the open votes in which everybody who can vote has done so."""

from datetime import datetime
from typing import NamedTuple

from sqlalchemy import bindparam, case, func
from sqlmodel import Session, col
from sqlmodel.sql.sqltypes import UTCDateTime

from models.shared.tables import select_columns
from models.voting.queries.running.interruptions import ENDS_BY_CLOCK
from models.voting.rules.motion import Absent
from models.voting.tables import Elector, Envelope, Motion, OpenVote


class FullTurnout(NamedTuple):
    """Votes that were opened together and wait for nobody."""

    session_id: int
    opening: int
    units: int
    """How many units have voted; it grows if a latecomer votes too."""


_SEALED, _SAID = (
    select_columns(table.unit_id)
    .where(col(table.motion_id) == Elector.motion_id, col(table.unit_id) == Elector.unit_id)
    .correlate(Elector)
    .exists()
    for table in (Envelope, OpenVote)
)
HAS_VOTED = _SEALED | _SAID
"""Whether an `Elector` of an open vote has cast it."""
_IS_AWAITED = (
    col(Elector.person_id).is_not(None)
    & ~col(Elector.excluded)
    & (col(Elector.present) | (col(Motion.terms)["absent"].as_string() == Absent.CAST.value))
    & ~HAS_VOTED
)
_FULL = (
    select_columns(
        Motion.session_id, Motion.opening, func.count(case((HAS_VOTED, Elector.unit_id)).distinct())
    )
    .join(Elector, col(Elector.motion_id) == Motion.id)
    .where(
        ENDS_BY_CLOCK,
        col(Motion.closes_at) > bindparam("now", type_=UTCDateTime()),
    )
    .group_by(col(Motion.session_id), col(Motion.opening))
    .having(func.count(case((_IS_AWAITED, 1))) == 0)
)


def find_full_turnouts(session: Session, now: datetime) -> set[FullTurnout]:
    """Find the openings of all clusters that could be counted before their time is over."""
    return {FullTurnout(*row) for row in session.execute(_FULL, {"now": now})}
