"""What a stranger sees, and the screens of joining and signing in."""

from dataclasses import replace

from markupsafe import Markup

from handlers.toolkit.formatting import address_as_comrade, role_name
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Layout
from handlers.toolkit.screen import Button, Screen, button, compose, join_lines, join_paragraphs
from models.people.queries.logins import InvitationState, LinkOffer
from models.people.refusals import InvitationOver
from models.people.tables import Role
from models.shared.refusals import Refusal
from models.shared.text import is_placeholder_name


def render_welcome(t: Translator) -> Screen:
    """Tell a stranger only what the bot is for, and how to join."""
    layout = Layout(
        t("Welcome"),
        body=t(
            "This is where the units of an emulation cluster assess their year, get reminders and "
            "vote."
        ),
        question=t(
            "To take part, please enter your unit's invitation code. If you do not have one, ask "
            "the head of the cluster."
        ),
        placeholder=t("Invitation code"),
    )
    return compose(layout, route="home.show")


def render_no_seat(t: Translator) -> Screen:
    """Tell somebody who has taken part before that she has no seat now."""
    layout = Layout(
        t("You do not represent any unit at present"),
        question=t("If you are invited again, enter your invitation code here."),
        placeholder=t("Invitation code"),
    )
    return compose(layout, route="home.show")


def say_no_cluster_exists(t: Translator) -> Markup:
    """Tell the first writer, who is likely the bot's owner, how to set it up."""
    return t(
        "No cluster has been set up yet. If you run this bot, use the link or code that it "
        "printed when it started. The command “thidua admin” prints another."
    )


def name_invited_person(state: InvitationState, t: Translator) -> Markup:
    """Say whom an invitation is for."""
    if state.unit_name and is_placeholder_name(state.person_name):
        return t("This code is for the representative of this unit")
    return t("This code is for %(who)s", who=address_as_comrade(state.person_name, t))


def describe_invited_seat(state: InvitationState, t: Translator) -> str:
    """Name an invitation's role and unit."""
    role = role_name(state.role, t)
    return Markup("{} · {}").format(role, state.unit_name) if state.unit_name else role


def ask_about_unit(state: InvitationState, t: Translator) -> Markup:
    """Ask whether the writer is the one who speaks for an invitation's unit."""
    if state.role == Role.OBSERVER:
        return t("Do you work for the standing body?")
    if state.role == Role.LEADER:
        return t("Are you the leader or the representative of %(unit)s?", unit=state.unit_name)
    return t("Do you take part for %(unit)s?", unit=state.unit_name)


def confirm_joining(state: InvitationState, t: Translator) -> Screen:
    """Say whom an invitation is for, and ask to confirm before it is used."""
    layout = Layout(
        name_invited_person(state, t),
        context=state.cluster_name,
        body=describe_invited_seat(state, t),
        question=ask_about_unit(state, t),
    )
    yes = button(t("Yes, that is right"), "join.accept", state.invitation_id, style="primary")
    rows = ((yes,), make_decline_row(t))
    return compose(layout, rows, route="home.show", kept={"invitation": state.invitation_id})


def ask_for_invitation_in_zalo(t: Translator) -> str:
    """Tell a stranger who has written in Zalo how to join."""
    return t(
        "This is the emulation cluster's bot. To join, send only the code from your invitation. "
        "If you have none, ask the head of the cluster."
    ).unescape()


def explain_code_refused_in_zalo(refusal: Refusal, t: Translator) -> str:
    """Say why a code opens nothing. Its sender may have used the invitation in a browser."""
    advice = isinstance(refusal, InvitationOver) and _advise_adding_zalo(t)
    return join_lines(refusal.describe(t), advice).unescape()


def _advise_adding_zalo(t: Translator) -> Markup:
    return t(
        "Already joined in a browser? Open “Devices” there, choose “Open on another device” and "
        "send that code here, to use both."
    )


def warn_of_held_seat(state: InvitationState, t: Translator) -> Markup:
    """Say in Zalo that another device loses the seat; nothing if nobody has joined for it."""
    if not state.is_held:
        return Markup()
    return join_lines(
        t(
            "⚠️ This seat is in use on another device. If you join here, that device will lose "
            "access."
        ),
        _advise_adding_zalo(t),
    )


def confirm_joining_in_zalo(state: InvitationState, loss: Markup, t: Translator) -> Screen:
    """Name an invitation's seat and what passes through Zalo, and ask to agree to both.

    `loss` says what others lose by it, if anything.
    """
    name = role_name(state.role, t) if is_placeholder_name(state.person_name) else state.person_name
    seat = Markup(", ").join(filter(None, (name, state.unit_name, state.cluster_name)))
    yes = button(t("Yes, I agree to join"), "join.accept", state.invitation_id, style="primary")
    screen = _ask_zalo_consent(seat, join_paragraphs(warn_of_held_seat(state, t), loss), yes, t)
    return replace(screen, kept={"invitation": state.invitation_id})


def confirm_login_in_zalo(offer: LinkOffer, loss: Markup, t: Translator) -> Screen:
    """Name a sign-in code's maker and what passes through Zalo, and ask to agree to both."""
    yes = button(t("Yes, I agree to work in Zalo"), "join.way", style="primary")
    return replace(_ask_zalo_consent(offer.name, loss, yes, t), kept={"way": offer.code_hash})


def describe_zalo_exposure(t: Translator) -> Markup:
    """Say what somebody agrees to by working in Zalo."""
    return t(
        "Names, points and named votes will pass through Zalo. Anyone who uses this Zalo account "
        "can act in your name."
    )


def _ask_zalo_consent(who: str, warning: str, yes: Button, t: Translator) -> Screen:
    body = join_paragraphs(describe_zalo_exposure(t), warning)
    layout = Layout(t("Is this you: %(name)s?", name=who), body=body)
    no = button(t("That is not me"), "join.decline")
    return compose(layout, ((yes,), (no,)), route="home.show")


def make_decline_row(t: Translator) -> tuple[Button]:
    """Return the row that leaves a code unused."""
    return (button(t("No, this is a mistake"), "join.decline", role="link"),)


def confirm_login(offer: LinkOffer, loss: Markup, t: Translator) -> Screen:
    """Say who made a login code and what others lose by it, and ask before it is used."""
    body = join_paragraphs(
        t(
            "This code was created by %(who)s. If that is you, you can work here as well, with "
            "the same seat, the same work and one vote.",
            who=address_as_comrade(offer.name, t),
        ),
        loss,
    )
    layout = Layout(t("Is this you: %(name)s?", name=offer.name), body=body)
    rows = ((button(t("Yes, that is me"), "join.way", style="primary"),), make_decline_row(t))
    return compose(layout, rows, route="home.show", kept={"way": offer.code_hash})


def render_declined_invitation(t: Translator, presented: object) -> Screen:
    """Ask to return a code that was meant for somebody else; `presented` lets one look again."""
    layout = Layout(
        t("Nothing has been confirmed"),
        body=t(
            "The code and its link still work. If they are somebody else's, please forward them to "
            "that person, or tell the head of the cluster."
        ),
        question=t("If it is yours after all, just send the code again."),
    )
    if not presented:
        return compose(layout, route="home.show")
    again = button(t("View the invitation again"), "join.again")
    layout = replace(layout, question="")
    return compose(layout, ((again,),), route="home.show", kept={"declined": presented})


def say_joined(t: Translator, *, silent: bool) -> Markup:
    """Confirm that the seat is taken. `silent`: notifications are still to be set up."""
    if silent:
        return t("✅ Confirmed. One more step to go.")
    return t("✅ You have joined as your unit's representative.")
