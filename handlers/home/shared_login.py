"""Joining as somebody new in another person's account or browser."""

from dataclasses import replace

from handlers.home import home
from handlers.home.code_questions import (
    ask_who_joins,
    confirm_joining,
    confirm_lockout,
    is_unit_settled,
)
from handlers.people.consent import render_claim
from handlers.people.representatives_view import make_placeholder_name
from handlers.toolkit import on
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import LoginMoved, Turn
from models.people.access import Actor
from models.people.actions import joining
from models.people.outbox import note_actor
from models.people.queries.logins import InvitationState
from models.people.refusals import ConsentNeeded
from models.people.rules.consent import Newcomer
from models.voting.actions.stand_ins import ask_consent_in_hall
from models.voting.actions.voters.leaving import hold_back_successor
from models.voting.refusals import VoteBeforeLeaving


@on.act("join.new", idempotent=True, light=True, joins="seat")
def join_as_newcomer(turn: Turn, invitation_id: int, may_lock_out: bool) -> Screen:
    """Seat the invited person, and give him this login. Raises LoginMoved once it is his.

    `may_lock_out`: he has read that its owner has no other way into her seats.
    """
    owner = turn.person
    if owner is None or turn.kept.get("invitation") != invitation_id:
        return home.show_earlier_outcome(turn, invitation_id)
    invitation = home.load_presented_invitation(turn, invitation_id)
    if not is_unit_settled(turn, invitation, owner):
        return confirm_joining(turn, invitation)

    note_actor(turn.session, None)  # the letters to her are not about an act of her own
    if handover := hold_back_successor(turn.session, invitation_id, turn.now):
        sentence = VoteBeforeLeaving(handover.voter).describe(turn.t)
        return ask_who_joins(turn, invitation, owner).with_notice("⚠️ " + sentence)
    if not may_lock_out and (question := confirm_lockout(turn, invitation, owner)):
        return question

    newcomer = Newcomer(turn.device, may_lock_out, _choose_name(turn, owner, invitation))
    try:
        number = joining.accept_as_newcomer(turn.session, owner, invitation_id, newcomer, turn.now)
    except ConsentNeeded as needed:
        return render_claim(turn, ask_consent_in_hall(turn.session, needed.change, turn.now))
    moved = replace(turn, chat_id=number, user_id=number, kept={})
    raise LoginMoved(number, home.greet_new_holder(moved))


def _choose_name(turn: Turn, owner: Actor, invitation: InvitationState) -> str:
    """Return a placeholder if the code bears the owner's own name, so that he is asked for his."""
    for seat in owner.everywhere:
        if seat.mandate_id == invitation.mandate_id:
            return make_placeholder_name(seat.unit_name or seat.cluster_name, turn.t)
    return ""
