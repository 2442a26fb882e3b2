"""What the chair and a latecomer read about a vote whose voters were fixed without her."""

from collections.abc import Sequence
from dataclasses import replace

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, warn
from handlers.toolkit.route import pack
from models.voting.queries.rolls.latecomers import Latecomer

_ROWS = 3
"""Further units come up as these are settled."""


def list_latecomer_rows(latecomers: Sequence[Latecomer], t: Translator) -> list[Entry]:
    """Return the chair's warning for each unit, leading to the way in which it can still vote."""
    by_unit: dict[int, Latecomer] = {}
    for latecomer in latecomers:
        by_unit.setdefault(latecomer.unit_id, latecomer)
    return [_make_row(latecomer, t) for latecomer in [*by_unit.values()][:_ROWS]]


def _make_row(latecomer: Latecomer, t: Translator) -> Entry:
    label = t(
        "%(unit)s: %(name)s has no ballot in the open vote.",
        unit=latecomer.unit_name,
        name=latecomer.name,
    )
    if latecomer.can_raise_hand:
        row = warn(label, t("Record the hand"), pack("hands.show", latecomer.motion_id))
    else:
        row = warn(
            label,
            t("Cancel and open again"),
            pack("voting.voiding", latecomer.motion_id, 0, latecomer.unit_id),
            note=t("Or continue without this unit, which can vote from the next motion."),
        )
    return replace(row, short=Markup("{}: {}").format(row.action, latecomer.unit_name))


def advise_latecomer(latecomer: Latecomer, t: Translator) -> Markup:
    """Tell a latecomer how her unit can still vote."""
    if latecomer.can_raise_hand:
        return t(
            "You were not your unit's voter when this vote opened. Please raise your hand, and "
            "the chair will record it."
        )
    return t(
        "You were not your unit's voter when this vote opened. Ask the chair to cancel it and "
        "open it again, or vote from the next motion."
    )
