"""Complete a list of units, so that a cluster can be created from it."""

from collections.abc import Sequence
from dataclasses import replace

from handlers.people.representatives_view import make_placeholder_name
from handlers.toolkit.i18n import Translator
from models.admin.rules.unit_list import ListedUnit, add_short_names
from models.people.rules.unit_change import NAME_LIMIT
from models.people.tables import NAME_AT_MOST
from models.shared.text import clean_line


def complete_units(units: Sequence[ListedUnit], t: Translator) -> list[ListedUnit]:
    """Give each unit a short name and a person. Raises what `clean_line` raises."""
    return [
        replace(
            unit,
            name=clean_line(unit.name, NAME_LIMIT),
            short_name=clean_line(unit.short_name, NAME_LIMIT),
            person=clean_line(
                unit.person or make_placeholder_name(unit.short_name, t), NAME_AT_MOST
            ),
        )
        for unit in add_short_names(units)
    ]
