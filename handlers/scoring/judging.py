"""Points typed for a unit's items: appraisers and peers type them alike."""

from collections.abc import Callable

from handlers.screen import Screen
from handlers.turn import LINES_AT_MOST, Turn
from models.scoring.refusals import UnknownItem
from models.scoring.rules.stages import Verdict, read_verdict

TYPED_AT_MOST = 3000

Save = Callable[[Turn, str, Verdict, int | None], str]
"""Takes an item's number or code, what is said of it, and the version on screen."""


def typed(
    turn: Turn, save: Save, one: Callable[[Turn, int, int], Screen], front: Callable[[Turn], Screen]
) -> Screen:
    """Points and reason: for the item on screen, or `3=90 vì …` for any, several lines at once.

    Of several lines all are taken or none: the first that cannot be refuses the whole.
    """
    pairs = turn.parse_pairs(TYPED_AT_MOST)
    if pairs and len(pairs) <= LINES_AT_MOST:
        for key, text in pairs:
            save(turn, key, read_verdict(text), None)
        words = turn.t.n("✅ Saved: %(count)s item.", "✅ Saved: %(count)s items.", len(pairs))
        return front(turn).with_notice(words)
    if len(turn.args) < 3:  # noqa: PLR2004 - no item is on screen
        raise UnknownItem(turn.text)
    return one(turn, turn.number(1), turn.number(2))
