"""The fixed words for actions that recur in Zalo. Unlike a letter, a word never moves."""

import re
import unicodedata
from collections.abc import Sequence

from handlers.home.zalo_view import Word
from handlers.i18n import Translator
from handlers.route import get_route_name
from handlers.screen import Button, Screen, to_plain_text
from models.shared.text import fold

_TYPED = {
    Word.CHANGE: "sua|sua lai|change",
    Word.SKIP: "bo qua|skip",
    Word.NEXT: "tiep|next",
    Word.SUBMIT: "nop|submit",
    Word.EVIDENCE: "minh chung|evidence",
    Word.NOTE: "ghi chu|note",
    Word.DETAILS: "chi tiet|details",
    Word.BACK: "quay lai|back",
    Word.AGREE: "dong y|agree",
}
_PARTICLES = ("dạ", "vâng", "vang", "tôi", "toi", "ạ", "nhé", "nhe")
_BY_ROUTE = {
    "sheet.check": Word.SUBMIT,
    "sheet.note": Word.NOTE,
    "evidence.show": Word.EVIDENCE,
    "ask.edit": Word.CHANGE,
}
_READ_BACK = ("ask.run", "ask.append", "sheet.meant", "sheet.sure")
"""Besides the binding actions, these confirm what their screen has read back."""
_SECOND_QUESTIONS = ("sheet.doubt", "sheet.faults")


def read_word(text: str) -> Word | None:
    """Return the word that a whole message is, with or without accents and polite particles."""
    # Without accents the polite “dạ” and “ạ” would equal the past “đã” and the asking “à”.
    words = re.findall(r"\w+|\?", unicodedata.normalize("NFC", text).lower())
    bare = fold(" ".join(word for word in words if word not in _PARTICLES))
    for word, typed in _TYPED.items():
        if re.fullmatch(typed, bare):
            return word
    return None


def find_word(button: Button, screen: Screen, t: Translator) -> Word | None:
    """Return the word for what a button does; None if it needs a letter."""
    route = get_route_name(button.to)
    if button.role in ("entry", "choice", "option"):
        return None
    if button.role == "back":
        return Word.BACK
    if button.label in (to_plain_text(t("Skip for now")), to_plain_text(t("Add it later"))):
        return Word.SKIP
    if button.label == to_plain_text(t("Next item")):
        return Word.NEXT
    is_follow_up = button.role == "notice" or get_route_name(screen.route) in _SECOND_QUESTIONS
    if route == "sheet.item" and is_follow_up:
        return Word.CHANGE
    return _BY_ROUTE.get(route)


def find_confirmation(buttons: Sequence[Button], binding: Sequence[Button]) -> Button | None:
    """Return the button that “đồng ý” presses; None wherever that could be misunderstood."""
    # In a vote the word is a choice, too. It confirms only if both readings come to the same.
    rivals = [b for b in buttons if b.role == "option" and "dong y" in fold(b.label)]
    ticked = [b for b in buttons if b.role == "option" and b.selected]
    if rivals and [read_word(re.sub(r"\d", "", b.label)) for b in ticked] != [Word.AGREE]:
        return None
    if binding:
        return binding[0] if len(binding) == 1 and binding[0].style == "primary" else None
    confirming = [button for button in buttons if _confirms_read_back(button)]
    return confirming[0] if len(confirming) == 1 else None


def _confirms_read_back(button: Button) -> bool:
    return get_route_name(button.to) in _READ_BACK or is_proposal(button)


def is_proposal(button: Button) -> bool:
    """Say whether a button saves the answer or the text that its screen proposes."""
    return get_route_name(button.to) in ("sheet.set", "ask.confirm") and button.style == "primary"
