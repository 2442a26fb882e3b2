"""Versions of the open score table: each change begins one, and a vote is about exactly one."""

from datetime import datetime

from sqlmodel import Session

from models.criteria.queries import map_targets
from models.criteria.rules.assignments import serialize_targets
from models.people.outbox import enqueue_letters
from models.people.queries.members import list_review_people
from models.scoring.tables import Period
from models.shared.dates import get_local_date


def begin_version(session: Session, period: Period, now: datetime) -> None:
    """Begin the next version of the score table, notifying all if the last was put to the vote.

    Every action that changes an open table calls this, holding the period's exclusive lock.
    """
    if period.voted_version == period.version:
        people = list_review_people(session, period.cluster_id, get_local_date(now))
        key = f"{period.id}:{period.version}"
        enqueue_letters(session, now, "table-changed", key, people, period=period.id)
    period.version += 1


def freeze_targets(session: Session, period: Period) -> None:
    """Copy its table's targets into the period, so that a later roster changes none of its points.

    Called when the table is opened or put to the vote. Replaces an earlier copy.
    """
    targets = map_targets(session, period.criteria_set_id)
    period.targets = {str(unit_id): serialize_targets(own) for unit_id, own in targets.items()}


def bind_version(session: Session, period_id: int) -> int:
    """Lock the period, mark its table's current version as put to the vote, and return it."""
    period = session.get_one(Period, period_id, with_for_update=True, populate_existing=True)
    if period.stage.is_open and period.targets is None:  # opened by an earlier release
        freeze_targets(session, period)
    period.voted_version = period.version
    return period.version
