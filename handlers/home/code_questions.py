"""Choose the question that is put before an invitation or a sign-in code is used."""

from collections.abc import Collection
from dataclasses import replace

from markupsafe import Markup

from handlers.home import shared_login_view, welcome_view
from handlers.home.zalo_wording import load_zalo_translator
from handlers.toolkit.i18n import Translator, choose_translator
from handlers.toolkit.screen import Screen, join_lines
from handlers.toolkit.turn import Turn
from models.people.access import Actor
from models.people.actions.signing_in import logins
from models.people.queries.login_owners import (
    list_others_reminded,
    list_stranded_seats,
    may_invite_another,
    must_confirm_unit,
)
from models.people.queries.logins import (
    InvitationState,
    LinkOffer,
    find_valid_invitation,
)
from models.people.refusals import InvitationOver
from models.people.tables import Mandate, identify_channel
from models.voting.queries.rolls.voters import find_uncast_ballot


def confirm_joining(turn: Turn, state: InvitationState) -> Screen:
    """Ask the first question about a code that has just been presented."""
    t = choose_words(turn, state)
    owner = turn.person
    if owner is None:
        if turn.by_zalo:
            loss = _say_reminders_end(turn, state.person_name, t)
            return welcome_view.confirm_joining_in_zalo(state, loss, t)
        return welcome_view.confirm_joining(state, t)

    if not must_confirm_unit(turn.session, state, owner):
        return ask_who_joins(turn, state, owner)
    # Under her own name no second question follows, which would say what the code takes.
    is_last = not may_invite_another(state, owner)
    warning = welcome_view.warn_of_held_seat(state, t) if turn.by_zalo and is_last else Markup()
    return _keep_off_home(turn, shared_login_view.confirm_unit(state, warning, t))


def ask_who_joins(turn: Turn, state: InvitationState, owner: Actor) -> Screen:
    """Ask whether the login's owner or somebody new is writing, once the unit is settled."""
    channel = identify_channel(turn.chat_id)
    t = choose_words(turn, state)
    return _keep_off_home(turn, shared_login_view.ask_who_joins(state, owner.name, channel, t))


def confirm_lockout(turn: Turn, state: InvitationState, owner: Actor) -> Screen | None:
    """Ask a newcomer before he takes the owner's last way in; None if she has another."""
    warning = _warn_of_lockout(turn, owner, state.displaces)
    if not warning:
        return None
    t = choose_words(turn, state)
    question = shared_login_view.confirm_lockout(state.invitation_id, owner.name, warning, t)
    return _keep_off_home(turn, question)


def is_unit_settled(turn: Turn, state: InvitationState, owner: Actor) -> bool:
    """Say whether the writer has said yes about the code's unit, or need not be asked."""
    return "is_of_unit" in turn.kept or not must_confirm_unit(turn.session, state, owner)


def _keep_off_home(turn: Turn, question: Screen) -> Screen:
    """Give a question an address of its own, or the owner's other browsers would show it at home.

    Zalo shows nothing but home to somebody without a seat.
    """
    if turn.by_zalo and not turn.is_seated:
        return question
    return replace(question, route="join.again")


def _warn_of_lockout(turn: Turn, owner: Actor, ending: Collection[int | None] = ()) -> Markup:
    """Say that this login is the owner's last way into a seat that she keeps; else nothing."""
    seats = list_stranded_seats(turn.session, owner, turn.now, ending=ending)
    if not seats:
        return Markup()
    mandates = [turn.session.get_one(Mandate, seat.mandate_id) for seat in seats]
    has_ballot = any(find_uncast_ballot(turn.session, mandate, turn.now) for mandate in mandates)
    return shared_login_view.warn_of_lockout(owner.name, seats, turn.t, has_ballot=has_ballot)


def _say_reminders_end(turn: Turn, name: str, t: Translator) -> Markup:
    others = list_others_reminded(turn.session, turn.chat_id, name)
    return shared_login_view.say_reminders_end([person.name for person in others], t)


def choose_words(turn: Turn, invitation: InvitationState | None = None) -> Translator:
    """Choose the language again, for a reader of whom the turn has learnt more."""
    chosen = "" if turn.person else turn.chosen_language
    t = choose_translator(visitor=chosen, person=turn.person, cluster=invitation)
    return load_zalo_translator(t.locale) if turn.by_zalo else t


def confirm_login(turn: Turn, offer: LinkOffer) -> Screen:
    """Ask before a sign-in code is used, and say who loses anything by it."""
    render = welcome_view.confirm_login_in_zalo if turn.by_zalo else welcome_view.confirm_login
    if turn.person is None:
        return render(offer, _say_reminders_end(turn, offer.name, turn.t), turn.t)
    signed_out = shared_login_view.say_owner_signed_out(offer.former, offer.name, turn.t)
    loss = join_lines(signed_out, _warn_of_lockout(turn, turn.person))
    return _keep_off_home(turn, render(offer, loss, turn.t))


def recall_confirmation(turn: Turn) -> Screen | None:
    """Draw again the confirmation of a code that this chat has presented, while it is valid."""
    if invitation_id := turn.kept.get("invitation"):
        state = find_valid_invitation(turn.session, invitation_id, turn.now, turn.today)
        if state is None:
            raise InvitationOver
        return _recall_question(turn, state)
    if code_hash := turn.get_kept_text("way"):
        offer = logins.recall_offer(turn.session, turn.chat_id, code_hash, turn.now, turn.today)
        return confirm_login(turn, offer) if offer else None
    return None


def _recall_question(turn: Turn, state: InvitationState) -> Screen:
    owner = turn.person
    if owner is None or not is_unit_settled(turn, state, owner):
        return confirm_joining(turn, state)
    if "is_newcomer" in turn.kept and (question := confirm_lockout(turn, state, owner)):
        return question
    return ask_who_joins(turn, state, owner)
