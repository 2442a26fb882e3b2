"""A voter hands on her own seat only after voting, since a roll is frozen at the opening."""

from dataclasses import dataclass
from datetime import datetime

from sqlmodel import Session, select

from models.people.queries.members import find_mandate_cluster_and_unit
from models.people.tables import Invitation, Mandate, Person, is_valid_on
from models.shared.dates import get_local_date
from models.voting.queries.rolls.voters import find_uncast_ballot
from models.voting.refusals import VoteBeforeLeaving


@dataclass(frozen=True, slots=True)
class WaitingHandover:
    """A seat whose successor cannot join until its holder has voted on a motion."""

    voter_id: int
    voter: str
    successor: str
    unit: str
    motion_id: int


def find_waiting_handover(
    session: Session, invitation_id: int, now: datetime
) -> WaitingHandover | None:
    """Find the handover by which an invitation would unseat its maker before she has voted.

    A replacement by somebody else does not wait, or its holder could stop it by not voting.
    """
    invitation = session.get(Invitation, invitation_id)
    if invitation is None:
        return None

    today = get_local_date(now)
    offered = session.get_one(Mandate, invitation.mandate_id)
    held = session.exec(
        select(Mandate).where(Mandate.id == offered.replaces_id, is_valid_on(Mandate, today))
    ).first()
    if held is None or held.person_id != invitation.made_by:
        return None

    motion_id = find_uncast_ballot(session, held, now)
    place = find_mandate_cluster_and_unit(session, held.id, today)
    if motion_id is None or place is None:
        return None

    voter = session.get_one(Person, held.person_id)
    successor = session.get_one(Person, offered.person_id)
    _, unit = place
    return WaitingHandover(voter.id, voter.name, successor.name, unit, motion_id)


def require_predecessor_voted(session: Session, invitation_id: int, now: datetime) -> None:
    """Raise VoteBeforeLeaving if an invitation would unseat its maker before she has voted."""
    if waiting := find_waiting_handover(session, invitation_id, now):
        raise VoteBeforeLeaving(waiting.voter)
