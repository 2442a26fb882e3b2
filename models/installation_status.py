"""The state of an installation: its clusters, who has joined, its queues and its failures."""

from collections import defaultdict
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import Executable, func
from sqlmodel import Session, col

from models.people.queries.logins import map_unused_code_expiries
from models.people.queries.push import DeliveryFault, list_delivery_faults
from models.people.tables import Account, Cluster, Mandate, Membership, has_account, is_valid_on
from models.shared.dates import get_local_date
from models.shared.messaging_tables import (
    IS_WAITING,
    Card,
    Inbox,
    Letter,
    LetterState,
    PendingNotification,
)
from models.shared.tables import select_columns
from models.shared.text import make_sort_key

LATELY = timedelta(days=7)
"""How long a failure is reported."""


@dataclass(frozen=True, slots=True)
class ClusterState:
    """A cluster's counts of units and people."""

    code: str
    name: str
    units: int
    units_joined: int
    """Units of which somebody has joined."""
    people: int
    joined: int
    invited: int
    """People who have not joined and hold a valid code."""


@dataclass(frozen=True, slots=True)
class Overview:
    """An installation's counts, without people's names. `…_since` dates the oldest in a queue."""

    clusters: tuple[ClusterState, ...]
    unreachable: int
    """Accounts that cannot be written to."""
    updates_waiting: int
    updates_since: datetime | None
    letters_waiting: int
    letters_since: datetime | None
    cards_waiting: int
    rings_waiting: int
    letters_failed: int
    errors: tuple[str, ...]
    """References of the unexpected errors that users have met lately."""
    delivery_faults: tuple[DeliveryFault, ...] = ()


def load_overview(session: Session, now: datetime) -> Overview:
    """Load the overview with a fixed number of statements, however many clusters there are."""
    updates = session.execute(
        select_columns(func.count(), func.min(Inbox.received_at)).where(
            col(Inbox.done_at).is_(None)
        )
    ).one()
    due = (IS_WAITING, col(Letter.not_before) <= now)
    letters = session.execute(
        select_columns(func.count(), func.min(Letter.not_before)).select_from(Letter).where(*due)
    ).one()
    failed = (col(Letter.state) == LetterState.DEAD, col(Letter.made_at) > now - LATELY)
    errors = select_columns(Inbox.error).where(
        col(Inbox.error).is_not(None), col(Inbox.received_at) > now - LATELY
    )

    def count_rows(query: Executable) -> int:
        return int(session.execute(query).scalar_one())

    return Overview(
        clusters=_list_cluster_states(session, now),
        unreachable=count_rows(select_columns(func.count(col(Account.unreachable_at)))),
        updates_waiting=updates[0],
        updates_since=updates[1],
        letters_waiting=letters[0],
        letters_since=letters[1],
        cards_waiting=count_rows(
            select_columns(func.count()).where(col(Card.shown) < Card.wanted, ~col(Card.dead))
        ),
        rings_waiting=count_rows(
            select_columns(func.count()).where(col(PendingNotification.due_at) <= now)
        ),
        letters_failed=count_rows(select_columns(func.count()).select_from(Letter).where(*failed)),
        errors=tuple(session.scalars(errors.order_by(col(Inbox.update_id))).all()),
        delivery_faults=list_delivery_faults(session, now - LATELY),
    )


def _list_cluster_states(session: Session, now: datetime) -> tuple[ClusterState, ...]:
    """Count each cluster's units and people; sort by code, with 2 before 10."""
    today = get_local_date(now)
    clusters = session.execute(select_columns(Cluster.id, Cluster.code, Cluster.name)).all()
    members = session.execute(
        select_columns(Membership.cluster_id, Membership.unit_id).where(
            is_valid_on(Membership, today)
        )
    ).all()
    people = session.execute(
        select_columns(
            Mandate.id,
            Mandate.cluster_id,
            Mandate.unit_id,
            has_account(Mandate.person_id).label("joined"),
        ).where(is_valid_on(Mandate, today))
    ).all()
    coded = map_unused_code_expiries(session, None, now)
    units_of = defaultdict[int, set[int]](set)
    people_of = defaultdict[int, list[Any]](list)
    for member in members:
        units_of[member.cluster_id].add(member.unit_id)
    for person in people:
        people_of[person.cluster_id].append(person)
    states = []
    for row in sorted(clusters, key=lambda row: make_sort_key(row.code)):
        units = units_of[row.id]
        here = people_of[row.id]
        joined = [person.unit_id for person in here if person.joined]
        invited = sum(not person.joined and person.id in coded for person in here)
        states.append(
            ClusterState(
                code=row.code,
                name=row.name,
                units=len(units),
                units_joined=len(units & set(joined)),
                people=len(here),
                joined=len(joined),
                invited=invited,
            )
        )
    return tuple(states)
