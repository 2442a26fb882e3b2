"""Rows and a screen about units whose voter is not in the room, each with its remedy."""

from collections.abc import Sequence
from dataclasses import replace

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.layout import Entry, Layout
from handlers.route import pack
from handlers.screen import Button, Screen, button, compose, split_into_rows, to_plain_text
from models.voting.queries.absent_voters import AbsentVoter

_ROWS = 6
"""Further units come up as these are settled."""
_NAMES_LENGTH = 200


def list_absent_voter_rows(absent: Sequence[AbsentVoter], t: Translator) -> list[Entry]:
    """Return a row for each unit, those first that one press can settle."""
    ordered = sorted(absent, key=lambda each: (each.is_kept, not each.attendees))
    rows = [_make_row(each, t) for each in ordered[:_ROWS]]
    if others := [each.unit_name for each in ordered[_ROWS:]]:
        names = to_plain_text(t.joined(others), _NAMES_LENGTH)
        rows.append(Entry(t("The voter is also absent for: %(units)s.", units=names), warns=True))
    return rows


def _make_row(absent: AbsentVoter, t: Translator) -> Entry:
    if absent.is_kept:
        return Entry(t("%(unit)s: the leader votes from afar.", unit=absent.unit_name))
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
        return t("%(unit)s has nobody who votes.", unit=absent.unit_name)
    return t(
        "%(unit)s: its voter, comrade %(name)s, is not on the roll call.",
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
    args = (absent.meeting_id, absent.unit_id)
    return [
        button(t("Let %(name)s vote", name=name), "absent.give", *args, person_id)
        for person_id, name in absent.attendees.items()
        if not absent.is_kept
    ]


def render_absent_voter(
    absent: AbsentVoter, cluster_id: int, session_id: int | None, t: Translator
) -> Screen:
    """Render a unit's remedies. `session_id`: the chair came from that session's opening."""
    args = (absent.meeting_id, absent.unit_id)
    actions = list_handover_buttons(absent, t)
    if absent.voter_name:
        actions.append(
            button(t("%(name)s is here, too", name=absent.voter_name), "absent.here", *args)
        )
    hint = t("The unit and its leader are told, and the minutes name the proxy.")
    if not absent.attendees:
        hint = t(
            "Whoever attends has not joined, and can raise a hand or use a paper ballot. To vote "
            "on a phone, he or she must first be added to the unit and join."
        )
        actions.append(
            button(t("Add a person to the unit"), "people.unit", cluster_id, absent.unit_id)
        )
    back = (
        button(t("◀️ Back"), "voting.open", session_id, role="back")
        if session_id
        else button(t("Back to the conference"), "chair.show", absent.meeting_id, role="back")
    )
    if absent.attendees and not absent.is_kept:
        actions[0] = replace(actions[0], style="primary")
    layout = Layout(
        t("Who votes for %(unit)s?", unit=absent.unit_name),
        body=_describe_absence(absent, t),
        entries=(Entry(t("In the room"), absent.guests or t("no name given")),),
        footnote=hint,
    )
    return compose(
        layout, (*split_into_rows(actions, 1), (back,)), route=pack("absent.show", *args)
    )
