"""Lead on after “xong” (done) or “ok”, below evidence or in the editor of the criteria."""

from handlers.intents.conversation_keys import Conversation
from handlers.intents.current_screen import TypingPlace
from handlers.intents.parsing import sentence_types
from handlers.intents.request import LONGEST
from handlers.scoring.sheets.sheet_routes import is_sheet_step
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.route import pack, unpack
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.shared.grammar.vocabulary import POLITE, Grade


def find_end_of_editing(turn: Turn, place: TypingPlace) -> str | None:
    """Return the way on for “xong” in the criteria's editor or at an item's list of evidence."""
    if Conversation.load(turn.kept).proposal:
        return None
    text = turn.text
    if place.route.startswith("evidence.show"):
        onward = (x.to for x in place.buttons if is_sheet_step(x.to) and x.role != "notice")
        return next(onward, None) if _goes_on(text) else None
    if not place.route.startswith(("outline.show", "outline.row", "outline.item")):
        return None
    return pack("criteria.preview", unpack(place.route)[1][0]) if _says_done(text) else None


def acknowledge_at_sheet(turn: Turn, place: TypingPlace) -> Screen | None:
    """Go on with the question after “ok” or “xong” to a photo's receipt, which answers no item."""
    is_below_receipt = Conversation.load(turn.kept).evidence_field is not None
    if not is_below_receipt or place.has_waiting_input or not place.is_at_sheet:
        return None
    if not _goes_on(turn.text):
        return None
    return place.redraw().with_notice(turn.t("All right, let us go on."))


def _says_done(text: str) -> bool:
    return bool(
        Sentence.read(text[:LONGEST]).drop(POLITE).find("^(?:(?:sửa )?xong(?: rồi)?|done)$")
    )


def _goes_on(text: str) -> bool:
    return _says_done(text) or sentence_types.grade_reply(text).is_only(Grade.ACKNOWLEDGING)
