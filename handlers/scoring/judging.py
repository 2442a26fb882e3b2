"""Points typed for several items at once, by appraisers and peers alike."""

from collections.abc import Callable

from markupsafe import Markup

from handlers.turn import LINES_AT_MOST, Turn
from models.scoring.rules.stages import Verdict, read_verdict

TYPED_AT_MOST = 3000


def save_typed_lines(turn: Turn, save: Callable[[str, Verdict, None], object]) -> Markup | None:
    """Save lines such as `3=90 vì …` and return the notice; None if the text is something else.

    `save` gets each item's number or code, its verdict, and no version to compare. If it refuses
    one line, none is saved.
    """
    pairs = turn.parse_pairs(TYPED_AT_MOST)
    if not pairs or len(pairs) > LINES_AT_MOST:
        return None
    for key, text in pairs:
        save(key, read_verdict(text), None)
    return turn.t.n("✅ Saved: %(count)s item.", "✅ Saved: %(count)s items.", len(pairs))
