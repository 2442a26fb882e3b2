"""The names in an outgoing head's papers. She corrects their spelling, but manages no seats."""

from collections.abc import Sequence

from handlers.i18n import Translator
from handlers.layout import Entry, Layout
from handlers.navigation import make_home_row
from handlers.paging import select_page
from handlers.people.representatives_view import make_units_row
from handlers.route import pack
from handlers.screen import Screen, button, compose
from models.people.queries.members import MemberUnit, Speaker
from models.people.rules.unit_change import ChangeKind

PER_PAGE = 8


def render_unit_names(
    cluster_id: int, units: Sequence[MemberUnit], page: int, t: Translator
) -> Screen:
    """List the units, each leading to its names."""
    listed = select_page(units, page, PER_PAGE, "people.show", cluster_id)
    entries = tuple(
        Entry(unit.name, to=pack("people.unit", cluster_id, unit.unit_id), short=unit.short_name)
        for unit in listed.rows
    )
    layout = Layout(t("Correct names of units, people"), entries=entries)
    return compose(layout, (*listed.turning, make_home_row(t)), route=listed.route)


def render_names_of_unit(
    cluster_id: int, unit: MemberUnit, people: Sequence[Speaker], t: Translator
) -> Screen:
    """Offer to correct the name of a unit, or of one of its people."""
    entries = tuple(
        Entry(person.name, to=pack("people.rename", person.mandate_id)) for person in people
    )
    label = t("Correct the unit's name")
    respell = button(label, "units.ask", cluster_id, ChangeKind.RENAME.value, unit.unit_id)
    return compose(
        Layout(unit.name, entries=entries, section=t("Correct names of units, people")),
        ((respell,), make_units_row(cluster_id, t)),
        route=pack("people.unit", cluster_id, unit.unit_id),
    )
