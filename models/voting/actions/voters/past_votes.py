"""Tell a unit's new leader what was done in its name before they joined."""

from datetime import datetime

from sqlmodel import Session

from models.people.outbox import enqueue_letters
from models.people.tables import Mandate, Role
from models.voting.queries.rolls.past_votes import list_past_votes


def notify_of_past_votes(session: Session, mandate_id: int, now: datetime) -> None:
    """Write to somebody who has just taken a seat, if others have acted for their unit in votes.

    Who: whoever seated them. When: it is a leader's seat. Does: writes once for each seat and
    person. This is how a unit learns what somebody did who used its first invitation.
    """
    mandate = session.get_one(Mandate, mandate_id)
    cluster_id = mandate.cluster_id
    unit_id = mandate.unit_id
    person_id = mandate.person_id
    if mandate.role != Role.LEADER or unit_id is None:
        return
    if list_past_votes(session, cluster_id, unit_id, person_id, now):
        enqueue_letters(
            session,
            now,
            "past-votes",
            str(mandate_id),
            [person_id],
            cluster=cluster_id,
            unit=unit_id,
        )
