"""The fixed words of Zalo: recurring actions, yes and no. Unlike a letter, a word never moves."""

import re
import unicodedata
from collections.abc import Sequence
from enum import StrEnum

from handlers.home.zalo_view import Word
from handlers.i18n import Translator
from handlers.route import get_route_name
from handlers.screen import Button, Screen, to_plain_text
from models.shared.text import fold_text
from models.voting.rules.motion import YES


class PlainAnswer(StrEnum):
    """A plain answer to a question."""

    YES = "yes"
    """It says that what was read is right: “đúng”, “vâng”."""
    ASSENT = "assent"
    """It could also be the choice on a ballot: “có”, “nhất trí”."""
    NO = "no"


# Without its accents “đúng” may be “đừng”, and “vâng” may be “vắng”: those two need them.
_ANSWERS = {
    PlainAnswer.YES: "(đúng|phải|được|chuẩn|chính xác)( rồi| vậy| thế)?|dung (roi|vay)|chinh xac"
    "|xác nhận|xac nhan|(ok|oke|okay|ừ)( anh| chị| (gửi|nộp) (đi|luôn))?|gửi đi|confirm|right",
    PlainAnswer.ASSENT: "có|co|đồng ý|dong y|nhất trí|nhat tri|tán thành|tan thanh|yes|agree",
    PlainAnswer.NO: "(không|khong|ko)( có| co| phải| phai| đúng| dung)?|chưa đúng|chua dung"
    "|sai( rồi| roi)?|no|none",
}
_COURTESIES = ("dạ", "vâng", "tôi", "ạ", "nhé", "em", "cháu")
_REFUSING = re.compile(r"(khong|khong co|khong phai|chua dung|no|none|not right)(,|$)")
_OPINION = re.compile(r"\b(khong|co|dong y|nhat tri|tan thanh|no|yes|agree|disagree)\b")
_LETTER_SEPARATOR = re.compile(r"(?:[\s,;.>+-]|\bVÀ\b|\bAND\b)+")
_TYPED = {
    Word.CHANGE: "sua|sua lai|doi|doi lai|change",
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
    "ballot.vote": Word.CHANGE,
}
BINDING_READ_BACK = (
    "sheet.submit",
    "workbook.apply",
    "report.given",
    "approval.hand",
    "approval.submit",
    "ballot.cast",
    "hands.confirm",
    "hands.deny",
    "hands.dispute",
    "quick.open",
    "tellers.put",
    "schedule.adopt",
    "period.open",
    "period.moved",
    "agreeing.closed",
    "agreeing.summed",
    "meeting.call",
    "explaining.send",
    "objections.objected",
    "voting.opened",
)
"""The binding actions that a plain yes confirms too. Elsewhere it may be a vote, or mere thanks."""
_READ_BACK = (
    "ask.run",
    "ask.schedule",
    "ask.append",
    "sheet.meant",
    "sheet.sure",
    "join.accept",
    "join.way",
)
"""Besides the binding actions, these confirm what their screen has read back."""
_SECOND_QUESTIONS = ("sheet.doubt", "sheet.faults")


def parse_control_word(text: str) -> Word | None:
    """Return the word that a whole message is, with or without accents and polite particles."""
    # Without accents the polite “dạ” and “ạ” would equal the past “đã” and the asking “à”.
    words = re.findall(r"\w+|\?", unicodedata.normalize("NFC", text).lower())
    bare = fold_text(" ".join(word for word in words if word not in _PARTICLES))
    for word, typed in _TYPED.items():
        if re.fullmatch(typed, bare):
            return word
    return None


def read_answer(text: str) -> PlainAnswer | None:
    """Return the plain yes or no that a whole message is, with or without polite particles."""
    words = re.findall(r"\w+|\?", unicodedata.normalize("NFC", text).lower())
    bare = " ".join(word for word in words if word not in _COURTESIES)
    if not bare:
        return PlainAnswer.YES if {"dạ", "vâng"} & {*words} else None
    return next((answer for answer, typed in _ANSWERS.items() if re.fullmatch(typed, bare)), None)


def strip_courtesies(text: str) -> str:
    """Return a text without the polite words before and after it."""
    courtesy = f"(?:{'|'.join(_COURTESIES)})"
    return re.sub(rf"^(?:{courtesy}\b\W*)+|(?:\W+{courtesy})+\W*$", "", text, flags=re.IGNORECASE)


def split_letters(text: str) -> list[str]:
    """Return the letters of a message that holds nothing else, each once and in their order."""
    letters = [part for part in _LETTER_SEPARATOR.split(text.upper()) if part]
    are_letters = all(re.fullmatch("[A-Z]", letter) for letter in letters)
    return list(dict.fromkeys(letters)) if are_letters else []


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
    """Return the button that confirms what was read back; None if there is no single one."""
    if binding:
        return binding[0] if len(binding) == 1 and binding[0].style == "primary" else None
    confirming = [button for button in buttons if _confirms_read_back(button)]
    return confirming[0] if len(confirming) == 1 else None


def map_answers(
    buttons: Sequence[Button], confirming: Button | None, screen: Screen, t: Translator
) -> dict[str, Button]:
    """Map “đồng ý” and the plain answers to the buttons for which they can only be meant."""
    options = {button.label: button for button in buttons if button.role == "option"}
    present = [button for button in buttons if get_route_name(button.to) == "rollcall.here"]
    refusals = [button for button in buttons if is_refusal(button)]
    answers = {
        PlainAnswer.ASSENT.value: present[0] if len(present) == 1 else options.get(t("Agree")),
        PlainAnswer.NO.value: refusals[0] if len(refusals) == 1 else options.get(t("Disagree")),
    }
    if confirming:
        keys = [Word.AGREE, PlainAnswer.ASSENT, PlainAnswer.YES]
        if get_route_name(confirming.to) == "ballot.cast":
            answers[PlainAnswer.NO.value] = next(
                (b for b in buttons if "ballot.vote" in b.to), None
            )
            keys = [PlainAnswer.YES] if _could_be_other_choice(screen) else keys
        elif get_route_name(confirming.to) == "voting.count":  # “đồng ý” is the head's vote again
            keys = [PlainAnswer.YES]
        elif screen.asks and confirming.to.startswith("sheet."):  # the item reads its own yes
            keys = [Word.AGREE]
        answers |= {key.value: confirming for key in keys}
    return {key: button for key, button in answers.items() if button}


def _could_be_other_choice(read_back: Screen) -> bool:
    """Say whether “đồng ý” could mean another choice than the one that a ballot reads back."""
    marks = read_back.kept.get("uncast", {}).get("marks")
    choice = to_plain_text(read_back.layout.question, 1000) if read_back.layout else ""
    return marks != [YES] and bool(_OPINION.search(fold_text(choice)))


def is_refusal(button: Button) -> bool:
    """Say whether a button is the “no” to its screen's question."""
    if button.role in ("entry", "choice", "option") or button.style == "danger":
        return False
    label = re.sub(r"^\W+", "", fold_text(button.label))
    return bool(_REFUSING.match(label)) or (button.style == "primary" and label[:6] == "khong ")


def _confirms_read_back(button: Button) -> bool:
    return get_route_name(button.to) in _READ_BACK or is_proposal(button)


def is_proposal(button: Button) -> bool:
    """Say whether a button saves the answer or the text that its screen proposes."""
    return get_route_name(button.to) in ("sheet.set", "ask.confirm") and button.style == "primary"
