"""Rows and a screen about units whose voter is not in the room, each with its remedy."""

from collections.abc import Sequence
from dataclasses import replace

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, Status
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, Screen, button, compose, split_into_rows, to_plain_text
from handlers.voting.opening_preview.stand_ins_view import hash_person_name
from models.meetings.rules import list_guest_names
from models.voting.queries.conferences.absent_voters import AbsentVoter

_ROWS = 6
"""Further units come up as these are settled."""
_NAMES_LENGTH = 200
_INVITATIONS = 2


def list_absent_voter_rows(absent: Sequence[AbsentVoter], t: Translator) -> list[Entry]:
    """Return a row for each unit, those first that one press can settle."""
    ordered = sorted(absent, key=lambda voter: (voter.is_kept, not voter.attendees))
    rows = [_make_row(voter, t) for voter in ordered[:_ROWS]]
    if others := [voter.unit_name for voter in ordered[_ROWS:]]:
        names = to_plain_text(t.joined(others), _NAMES_LENGTH)
        rows.append(Entry(t("The voter is also absent for: %(units)s.", units=names), warns=True))
    return rows


def _make_row(absent: AbsentVoter, t: Translator) -> Entry:
    if absent.is_kept:
        return Entry(t("%(unit)s: the leader is voting remotely.", unit=absent.unit_name))
    action = t("Hand over the vote") if absent.attendees else t("See what to do")
    return Entry(
        _describe_absence(absent, t),
        warns=True,
        to=pack("absent.show", absent.meeting_id, absent.unit_id),
        action=action,
        short=Markup("{}: {}").format(action, absent.unit_name),
    )


def _describe_absence(absent: AbsentVoter, t: Translator) -> Markup:
    if not absent.voter_name:
        return t("%(unit)s has no voter.", unit=absent.unit_name)
    if not absent.guests:
        return t(
            "%(unit)s is present, but the roll call does not say who has come. Its voter is "
            "%(name)s.",
            unit=absent.unit_name,
            name=absent.voter_name,
        )
    return t(
        "%(unit)s: its voter, %(name)s, is not on the roll call.",
        unit=absent.unit_name,
        name=absent.voter_name,
    )


def make_absent_units_row(meeting_id: int, names: Sequence[str], t: Translator) -> Entry:
    """Return the row that names the units for which nobody has come."""
    units = to_plain_text(t.joined(names), _NAMES_LENGTH)
    return Entry(
        t("Nobody is here for: %(units)s.", units=units),
        warns=True,
        to=pack("rollcall.show", meeting_id),
        action=t("Roll call"),
        short=t("Roll call"),
    )


def list_handover_buttons(absent: AbsentVoter, t: Translator) -> list[Button]:
    """Return a button for each of the unit's people in the room who could vote."""
    return [
        button(
            t("Let %(name)s vote", name=name),
            "absent.give",
            absent.meeting_id,
            absent.unit_id,
            person_id,
        )
        for person_id, name in absent.attendees.items()
        if not absent.is_kept
    ]


def _list_invitation_buttons(absent: AbsentVoter, t: Translator) -> list[Button]:
    """Offer a code for the first of those in the room, or else ask for a name."""
    args = (absent.meeting_id, absent.unit_id)
    buttons = [
        button(t("Invite %(name)s", name=name), "standin.invite", *args, hash_person_name(name))
        for name in list_guest_names(absent.guests)[:_INVITATIONS]
    ]
    return [*buttons, button(t("Somebody else"), "standin.ask", *args)]


def _lay_out_unit(absent: AbsentVoter, t: Translator) -> Layout:
    entries = [Entry(t("In the room"), absent.guests or t("no name given"))]
    if absent.attendees:
        entries.append(Entry(t("Has joined"), t.joined(list(absent.attendees.values()))))
    return Layout(
        t("Who votes on behalf of %(unit)s?", unit=absent.unit_name),
        body=_describe_absence(absent, t),
        entries=tuple(entries),
    )


def _compose(absent: AbsentVoter, layout: Layout, buttons: Sequence[Button]) -> Screen:
    route = pack("absent.show", absent.meeting_id, absent.unit_id)
    return compose(layout, split_into_rows(buttons, 1), route=route)


def render_absent_voter(absent: AbsentVoter, back: Button, t: Translator) -> Screen:
    """Render a unit's remedies: hand the vote over, invite its attendee, or note its voter."""
    actions = list_handover_buttons(absent, t)
    hint = t("The unit and its leader will be notified, and the minutes will name the proxy.")
    if absent.voter_name and not absent.guests:
        replacement = t(
            "If you hand over the vote, the roll call will name that person instead of %(name)s.",
            name=absent.voter_name,
        )
        hint = Markup(" ").join((replacement, hint))
    if not absent.attendees:
        actions = _list_invitation_buttons(absent, t)
        hint = t(
            "The person attending has not joined. They can raise a hand, or scan a code and then "
            "be given the vote here."
        )
    if actions:
        actions[0] = replace(actions[0], style="primary")
    if absent.voter_name:
        label = t("%(name)s is here, too", name=absent.voter_name)
        actions.append(button(label, "absent.here", absent.meeting_id, absent.unit_id))
    return _compose(absent, replace(_lay_out_unit(absent, t), footnote=hint), [*actions, back])


def render_waiting_attendee(
    absent: AbsentVoter, approvers: Markup, back: Button, t: Translator
) -> Screen:
    """Say who can confirm an attendee that has used her code."""
    status = Status(t("Waiting for confirmation"), "waiting")
    return _compose(
        absent, replace(_lay_out_unit(absent, t), status=status, body=approvers), [back]
    )


def render_late_attendee(
    absent: AbsentVoter, remedies: Sequence[Entry], back: Button, t: Translator
) -> Screen:
    """Offer what can be done for an attendee while a vote is open."""
    layout = _lay_out_unit(absent, t)
    body = t("The unit's vote can be handed over as soon as no vote is open.")
    return _compose(
        absent, replace(layout, body=body, entries=(*remedies, *layout.entries)), [back]
    )
