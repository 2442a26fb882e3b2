"""Load the good practices that units share, with their followers and commendations."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime

from sqlmodel import Session, col, select

from models.people import access
from models.people.access import Actor
from models.people.queries.members import map_unit_names
from models.people.tables import Cluster
from models.practices.refusals import PracticeWithdrawn
from models.practices.tables import Practice, PracticeFollower
from models.shared.tables import copy_fields, select_columns


@dataclass(frozen=True, slots=True)
class Follower:
    """A unit that follows a practice; `said` is its report on the results, if any."""

    unit_id: int
    name: str
    short_name: str
    said: str


@dataclass(frozen=True, slots=True)
class PracticeState:
    """A good practice as everybody of its cluster reads it."""

    practice_id: int
    cluster_id: int
    cluster_name: str
    year: int
    unit_id: int
    unit_name: str
    short_name: str
    name: str
    said: str
    results: str
    sha256: str
    file_name: str
    file_kind: str
    at: datetime
    commended_at: datetime | None
    followers: tuple[Follower, ...]

    def find_follower(self, unit_id: int) -> Follower | None:
        """Return that unit's entry if it follows the practice."""
        return next((follower for follower in self.followers if follower.unit_id == unit_id), None)


def load_practice(session: Session, me: Actor, practice_id: int, today: date) -> PracticeState:
    """Load a practice of one of the actor's clusters. Raises NotYourCluster, PracticeWithdrawn."""
    row = access.load_row(session, me, Practice, practice_id)
    if row.withdrawn_at is not None:
        raise PracticeWithdrawn
    return _build_states(session, [row], today)[0]


def list_cluster_practices(
    session: Session, cluster_id: int, today: date, *, commended_in: int | None = None
) -> tuple[PracticeState, ...]:
    """List the cluster's practices, newest first; or only those of one year that are commended."""
    query = select(Practice).where(
        Practice.cluster_id == cluster_id, col(Practice.withdrawn_at).is_(None)
    )
    if commended_in is not None:
        query = query.where(Practice.year == commended_in, col(Practice.commended_at).is_not(None))
    return _build_states(
        session, session.exec(query.order_by(col(Practice.id).desc())).all(), today
    )


def _build_states(
    session: Session, rows: Sequence[Practice], today: date
) -> tuple[PracticeState, ...]:
    follows = session.exec(
        select(PracticeFollower)
        .where(col(PracticeFollower.practice_id).in_([row.id for row in rows]))
        .order_by(col(PracticeFollower.at), col(PracticeFollower.unit_id))
    ).all()
    units = {row.unit_id for row in rows} | {follower.unit_id for follower in follows}
    names = map_unit_names(session, sorted(units), today)
    followers: dict[int, list[Follower]] = defaultdict(list)
    for follower in follows:
        followers[follower.practice_id].append(
            Follower(follower.unit_id, *names[follower.unit_id], said=follower.said)
        )
    clusters = {row.cluster_id for row in rows}
    called = {cluster_id: session.get_one(Cluster, cluster_id).name for cluster_id in clusters}
    return tuple(
        PracticeState(
            **copy_fields(PracticeState, row),
            practice_id=row.id,
            cluster_name=called[row.cluster_id],
            unit_name=names[row.unit_id][0],
            short_name=names[row.unit_id][1],
            followers=tuple(followers[row.id]),
        )
        for row in rows
    )


def list_unit_practices(
    session: Session, cluster_id: int, year: int, unit_id: int, *, commended: bool
) -> Sequence[Practice]:
    """List a unit's practices of a year, oldest first; with `commended`, only commended ones."""
    query = select(Practice).where(
        Practice.cluster_id == cluster_id,
        Practice.year == year,
        Practice.unit_id == unit_id,
        col(Practice.withdrawn_at).is_(None),
    )
    if commended:
        query = query.where(col(Practice.commended_at).is_not(None))
    return session.exec(query.order_by(col(Practice.id))).all()


def find_practice_by_key(session: Session, key: str) -> int | None:
    """Return the id of the practice with this draft key; None if it was not shared."""
    return session.scalars(select_columns(Practice.id).where(col(Practice.draft) == key)).first()
