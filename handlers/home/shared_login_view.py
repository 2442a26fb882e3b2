"""The questions for a code that is used in another person's account or browser."""

from collections.abc import Sequence

from markupsafe import Markup

from handlers.home import welcome_view
from handlers.toolkit.formatting import address_as_comrade
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Layout
from handlers.toolkit.screen import Screen, button, compose, join_lines, join_paragraphs
from models.people.access import Seat
from models.people.queries.login_owners import is_same_name
from models.people.queries.logins import InvitationState
from models.shared.text import is_placeholder_name


def confirm_unit(invitation: InvitationState, warning: Markup, t: Translator) -> Screen:
    """Ask in a known person's login whether the writer speaks for the code's unit.

    Neither answer is the main one: she may only be trying a code that she is to forward.
    """
    layout = Layout(
        welcome_view.ask_about_unit(invitation, t),
        context=invitation.cluster_name,
        body=join_paragraphs(_describe_code(invitation, t), warning),
    )
    rows = (
        (button(t("Yes, that is right"), "join.accept", invitation.invitation_id),),
        (button(t("No, it is somebody else's code"), "join.decline"),),
    )
    return compose(layout, rows, route="home.show", kept={"invitation": invitation.invitation_id})


def _describe_code(invitation: InvitationState, t: Translator) -> Markup:
    return join_lines(
        welcome_view.name_invited_person(invitation, t),
        welcome_view.describe_invited_seat(invitation, t),
    )


def ask_who_joins(invitation: InvitationState, owner: str, channel: str, t: Translator) -> Screen:
    """Ask whether the login's owner or somebody new is using a code. Neither is the main answer."""
    invited = invitation.person_name
    is_named = not (is_placeholder_name(invited) or is_same_name(invited, owner))
    as_newcomer = t("I am %(name)s", name=invited) if is_named else t("I am new here")
    as_owner = t("I am %(name)s", name=owner)
    if is_placeholder_name(owner):
        as_owner = t("I have used it before")

    layout = Layout(
        t("Who are you?"),
        context=invitation.cluster_name,
        body=join_paragraphs(
            _describe_code(invitation, t),
            _describe_login(owner, channel, t),
            channel == "zalo" and welcome_view.describe_zalo_exposure(t),
        ),
    )
    rows = (
        (button(as_newcomer, "join.new", invitation.invitation_id, 0),),
        (button(as_owner, "join.same", invitation.invitation_id),),
        welcome_view.make_decline_row(t),
    )
    kept = {"invitation": invitation.invitation_id, "is_of_unit": True}
    return compose(layout, rows, route="home.show", kept=kept)


def say_code_is_for_colleague(invitation: InvitationState, t: Translator) -> Markup:
    """Tell a unit's present or former holder why her name has not used the code."""
    return t(
        "⚠️ This code is for %(who)s. If it was meant for you, ask for one in your own name.",
        who=address_as_comrade(invitation.person_name, t),
    )


def _describe_login(owner: str, channel: str, t: Translator) -> Markup:
    who = address_as_comrade(owner, t)
    if channel == "page":
        return t(
            "This browser is signed in as %(who)s. If somebody else joins here, that ends.", who=who
        )
    return t(
        "This account belongs to %(who)s. If somebody else joins here, it passes to that person, "
        "who can still read the messages above.",
        who=who,
    )


def warn_of_lockout(
    owner: str, seats: Sequence[Seat], t: Translator, *, has_ballot: bool
) -> Markup:
    """Say that a login is its owner's last way into these seats. `has_ballot`: she has to vote."""
    return join_lines(
        t(
            "⚠️ %(who)s still represents %(units)s, and is signed in nowhere else. Coming back may "
            "take a new invitation.",
            who=address_as_comrade(owner, t),
            units=t.joined(list(dict.fromkeys(x.unit_name or x.cluster_name for x in seats))),
        ),
        has_ballot and t("A vote is open, and that ballot has not been cast yet."),
    )


def confirm_lockout(invitation_id: int, owner: str, warning: Markup, t: Translator) -> Screen:
    """Ask a newcomer before he takes the owner's last way in."""
    layout = Layout(
        t("Sign %(who)s out?", who=address_as_comrade(owner, t)),
        body=join_paragraphs(
            warning, t("You can also use your code on another phone or computer.")
        ),
    )
    rows = (
        (button(t("Sign out, and join here"), "join.new", invitation_id, 1, style="danger"),),
        (button(t("No, leave it as it is"), "join.decline"),),
    )
    kept = {"invitation": invitation_id, "is_of_unit": True, "is_newcomer": True}
    return compose(layout, rows, route="home.show", kept=kept)


def say_owner_signed_out(owner: str, newcomer: str, t: Translator) -> Markup:
    """Say that confirming a sign-in code takes the login from its owner.

    Somebody who was invited twice is two people with one name, and stays signed in himself.
    """
    if owner == newcomer:
        return t(
            "This account has joined by another invitation. "
            "If you continue, it no longer opens what belongs to that one."
        )
    return t("If you continue, %(who)s is signed out here.", who=address_as_comrade(owner, t))


def say_reminders_end(names: Sequence[str], t: Translator) -> Markup:
    """Say whose reminders stop coming to a Zalo chat; nothing if nobody's do."""
    if not names:
        return Markup()
    who = t.joined([address_as_comrade(name, t) for name in names])
    return t("If you continue, the reminders for %(who)s no longer come here.", who=who)
