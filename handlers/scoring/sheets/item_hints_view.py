"""What is known about an item before it is asked: its target, and its mid-year entry."""

from decimal import Decimal
from typing import NamedTuple

from markupsafe import Markup

from handlers.criteria.kinds.view import format_unit_suffix
from handlers.scoring.layouts import join_with_dots
from handlers.scoring.wording.item_view import format_answer
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import NO_WORDS, Rows, button, to_plain_text
from models.criteria.rules.partial_answers import lacks_target
from models.pledges.queries.goal_items import GoalOffer
from models.scoring.queries.sheets.sheet import ItemState, SheetDetails

NOTE_LENGTH = 120


class KnownTarget(NamedTuple):
    """A target that the unit has stated before, and where; no `source` for the item's own."""

    value: Decimal
    source: Markup = NO_WORDS


def find_known_target(
    view: SheetDetails, state: ItemState, goal: GoalOffer | None, t: Translator
) -> KnownTarget | None:
    """Return the target to fill in where the unit has to state one, if it has done so before."""
    if not lacks_target(state.item, state.target):
        return None
    if state.answer and state.answer.target is not None:
        return KnownTarget(state.answer.target)
    if goal and goal.target is not None:
        return KnownTarget(goal.target, t("as registered"))
    midyear = view.midyear.get(state.item.code)
    if midyear and midyear.answer.target is not None:
        return KnownTarget(midyear.answer.target, t("as at mid-year"))
    return None


def describe_known_target(state: ItemState, known: KnownTarget, t: Translator) -> Markup:
    """Name the target against which a result will be saved."""
    value = t.points(known.value) + format_unit_suffix(state.item)
    return join_with_dots(t("Unit's target: %(target)s", target=value), known.source)


def describe_midyear(view: SheetDetails, state: ItemState, t: Translator) -> Markup:
    """Give the mid-year entry for as long as anything of it is offered."""
    midyear = view.midyear.get(state.item.code)
    if midyear is None or not (state.answer is None or lacks_attachments(view, state)):
        return NO_WORDS
    pieces = len(midyear.pieces)
    return join_with_dots(
        t("At mid-year: %(answer)s", answer=format_answer(state.item, midyear.answer, t)),
        midyear.note and f"“{to_plain_text(midyear.note, NOTE_LENGTH)}”",
        pieces and t.n("%(count)s attachment", "%(count)s attachments", pieces),
    )


def lacks_attachments(view: SheetDetails, state: ItemState) -> bool:
    """Say whether the item had a note or evidence at mid-year, and has none now."""
    midyear = view.midyear.get(state.item.code)
    if midyear is None:
        return False
    return bool((midyear.note and not state.note) or (midyear.pieces and not state.proof.pieces))


def offer_midyear(view: SheetDetails, state: ItemState, t: Translator) -> Rows:
    """Offer the whole mid-year entry; once the item has an answer, only its note and evidence."""
    args = (view.status.sheet_id, state.number)
    if state.answer is None and state.item.code in view.midyear:
        return (
            (button(t("As at mid-year"), "sheet.midyear", *args, state.version, role="choice"),),
        )
    if lacks_attachments(view, state):
        label = t("Copy the mid-year note and evidence")
        return ((button(label, "sheet.reuse", *args, role="link"),),)
    return ()
