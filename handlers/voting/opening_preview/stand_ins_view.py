"""The chair's two questions about somebody who has come in a leader's place."""

from collections.abc import Sequence
from dataclasses import replace
from zlib import crc32

from markupsafe import Markup, escape

from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.layout_parts import make_rows
from handlers.toolkit.navigation import back_button, make_back_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, Screen, button, compose, join_lines, split_into_rows
from models.meetings.queries.rollcall import Roll, RollUnit
from models.people.queries.members import Speaker

_UNITS_PER_PAGE = 8
_NAMES_OFFERED = 4


def hash_person_name(name: str) -> str:
    """Return a checksum by which a button names a person who may have no seat yet."""
    return f"{crc32(name.encode()):08x}"


def ask_unit(state: Roll, page: int, t: Translator) -> Screen:
    """List the invited units other than the chair's own."""
    units = [unit for unit in state.units if unit.unit_id not in state.mine]
    current = select_page(units, page, _UNITS_PER_PAGE, "standin.units", state.meeting_id)
    layout = Layout(
        t("Which unit has sent a substitute?"),
        entries=tuple(
            Entry(unit.short_name, to=pack("standin.ask", state.meeting_id, unit.unit_id))
            for unit in current.rows
        ),
        section=t("Roll call"),
    )
    rows = (*current.turning, make_back_row(t, "chair.show", state.meeting_id))
    return compose(layout, rows, route=current.route)


def _explain_roll_change(unit: RollUnit, t: Translator) -> Markup:
    """Say what naming somebody does to the unit's line of the roll call."""
    if unit.here is None:
        return t("The unit will be marked as present, represented by the person you name.")
    if not unit.here.name:
        return t(
            "The unit checked in without a name, which means its leader. The roll call will show "
            "the person you name instead."
        )
    return t(
        "The roll call shows %(names)s, and the person you name will be added. A voter who is "
        "already on it keeps the vote.",
        names=unit.here.name,
    )


def ask_name(meeting_id: int, unit: RollUnit, names: Sequence[str], t: Translator) -> Screen:
    """Ask for the substitute's name, and offer those that are known."""
    args = (meeting_id, unit.unit_id)
    question = (
        t("Choose a name, or type it.") if names else t("Please type the person's full name.")
    )
    layout = Layout(
        t("Who is attending for %(unit)s?", unit=unit.short_name),
        body=_explain_roll_change(unit, t),
        question=question,
        footnote=t("Anyone who has not joined gets a code straight away."),
        section=t("Roll call"),
        placeholder=t("Full name"),
    )
    offers = [
        button(name, "standin.invite", *args, hash_person_name(name))
        for name in names[:_NAMES_OFFERED]
    ]
    if unit.here and unit.here.name:
        offers.append(button(t("Correct the roll call"), "rollcall.unit", *args, role="link"))
    return compose(
        layout,
        (*split_into_rows(offers, 1), make_back_row(t, "chair.show", meeting_id)),
        route=pack("standin.ask", *args),
        asks=pack("standin.named", *args),
    )


def render_code(
    meeting_id: int,
    unit_id: int,
    speaker: Speaker,
    back: Button,
    t: Translator,
    *,
    may_rename: bool,
) -> Screen:
    """Render the card of a substitute's code, short enough to leave its QR code in sight.

    The web app shows a code for as long as the route stays, so no other screen has this route.
    """
    args = (meeting_id, unit_id)
    name = speaker.name
    layout = Layout(t("Show this code only to %(name)s.", name=name), section=t("Roll call"))
    rename = button(t("Correct the name"), "standin.rename", *args, hash_person_name(name))
    rows = make_rows(
        Button(str(t("Continue")), to=back.to, style="primary"),
        may_rename and replace(rename, role="link"),
    )
    return compose(
        layout, rows, route=pack("standin.code", *args, speaker.mandate_id), is_dialog=True
    )


def describe_code(code: str, links: Sequence[str], t: Translator) -> Markup:
    """Return the message with a substitute's code and its link."""
    return join_lines(t("The code is <code>%(code)s</code>", code=code), *map(escape, links[:1]))


def ask_correct_name(meeting_id: int, unit_id: int, name: str, t: Translator) -> Screen:
    """Ask for the right spelling of a substitute's name."""
    args = (meeting_id, unit_id, hash_person_name(name))
    layout = Layout(
        t("Correct the name"),
        context=name,
        question=t("Please type the person's full name."),
        section=t("Roll call"),
        placeholder=t("Full name"),
    )
    back = back_button(t, "absent.show", meeting_id, unit_id)
    return compose(
        layout, ((back,),), route=pack("standin.rename", *args), asks=pack("standin.renamed", *args)
    )
