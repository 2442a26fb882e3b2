"""A voter hands on her own seat only after voting, since a roll is frozen at the opening."""

from datetime import datetime

from sqlmodel import Session, select

from models.people.tables import Invitation, Mandate, Person, valid_on
from models.shared.dates import local_date
from models.voting.queries.voters import has_uncast_ballot
from models.voting.refusals import VoteBeforeLeaving


def require_ballots_cast(
    session: Session, mandate_id: int, arranged_by: int | None, now: datetime
) -> None:
    """Raise VoteBeforeLeaving if a seat's holder gives it up herself while she has to vote.

    A replacement by somebody else does not wait, or its holder could stop it by not voting.
    """
    held = select(Mandate).where(Mandate.id == mandate_id, valid_on(Mandate, local_date(now)))
    mandate = session.exec(held).first()
    if mandate and mandate.person_id == arranged_by and has_uncast_ballot(session, mandate, now):
        raise VoteBeforeLeaving(session.get_one(Person, mandate.person_id).name)


def require_predecessor_voted(session: Session, invitation_id: int, now: datetime) -> None:
    """Raise VoteBeforeLeaving if an invitation would unseat its maker before she has voted."""
    invitation = session.get(Invitation, invitation_id)
    if invitation and (replaced := session.get_one(Mandate, invitation.mandate_id).replaces_id):
        require_ballots_cast(session, replaced, invitation.made_by, now)
