"""What follows a change in any of the year's features: audit entry, screens and letters."""

from datetime import datetime
from typing import Any

from sqlmodel import Session

from models.people.access import Actor
from models.people.actions.audit_log import log_action
from models.people.outbox import enqueue_daytime_letters, invalidate_screens, recheck_reminders
from models.people.queries.members import list_other_people
from models.shared.dates import get_local_date
from models.shared.topic_names import make_cluster_topic


def log_change(
    session: Session, me: Actor, cluster_id: int, thing: str, verb: str, now: datetime, **facts: Any
) -> None:
    """Log what the actor did to `thing`, and invalidate the cluster's screens."""
    log_action(session, me, cluster_id, thing, verb, now, **facts)
    invalidate_screens(session, make_cluster_topic(cluster_id), but=me.chat)


def log_duty_change(
    session: Session, me: Actor, cluster_id: int, thing: str, verb: str, now: datetime, **facts: Any
) -> None:
    """Log a change that may add, move or end a duty, and recheck the cluster's reminders."""
    log_change(session, me, cluster_id, thing, verb, now, **facts)
    recheck_reminders(session, cluster_id, now)


def tell_others(
    session: Session,
    me: Actor,
    cluster_id: int,
    kind: str,
    key: object,
    now: datetime,
    **facts: Any,
) -> None:
    """Queue a letter to everybody of the cluster but the actor, outside their quiet hours."""
    people = list_other_people(session, me, cluster_id, get_local_date(now))
    enqueue_daytime_letters(session, now, kind, str(key), people, **facts)
