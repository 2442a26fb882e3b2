"""Follow a text that says what it does to a draft: “sửa lý do thành: …”, “bổ sung thêm: …”."""

from dataclasses import replace

from handlers.intents.current_screen import TypingPlace
from handlers.intents.fields.unconfirmed_text import get_kind, read_draft, submit_edited_draft
from handlers.intents.parsing import sentence_types
from handlers.toolkit.field_kinds import OwnValue
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.shared.text import WORDS_AT_MOST

_DRAFT = "(?:lý do|lí do|giải trình)"
_LEAD = "^(?:(?:à|thôi|,|cho|tôi|xin) )*"
_REPLACING = (
    rf"{_LEAD}(?:(?:sửa|đổi|thay|ghi|viết)(?: lại)? {_DRAFT}(?: lại)?"
    rf"|{_DRAFT}(?: chỉ| cứ| thì| mới| ghi| để| sửa| đổi| lại)*)(?: thành| là| :)+"
)
_ADDING = (
    rf"{_LEAD}(?:(?:bổ sung|ghi|nói|viết) thêm|bổ sung|thêm)(?: vào)?(?: {_DRAFT}| ý)?(?: là| :)+"
)


def edit_draft(turn: Turn, place: TypingPlace) -> Screen | None:
    """Replace or continue the reason or the explanation on screen; None for any other text."""
    kind = get_kind(place.asks)
    if not place.asks or isinstance(kind, OwnValue) or kind.draft not in ("why", "said"):
        return None
    if len(turn.text) > WORDS_AT_MOST:  # the field refuses it
        return None
    sentence = Sentence.read(turn.text)
    order = (adding := sentence.find(_ADDING)) or sentence.find(_REPLACING)
    rest = sentence.cut(sentence.locate(order)[1]) if order else None
    if not (rest and rest.tokens) or sentence_types.is_question(rest):
        return None
    text = f"{read_draft(turn, place.asks) if adding else ''}\n{rest.typed_with_rest}".strip()
    return submit_edited_draft(replace(turn, text=text), place.route, place.asks)
