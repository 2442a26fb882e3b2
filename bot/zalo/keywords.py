"""The fixed words of Zalo: verbs, recurring actions, yes and no. A word never moves."""

import re
import unicodedata
from collections.abc import Sequence
from enum import StrEnum

from bot.zalo.allowed_routes import is_binding
from handlers.i18n import Translator
from handlers.reply_words import Word
from handlers.route import get_route_name
from handlers.screen import Button, Screen, to_plain_text
from models.shared.text import COURTESIES, fold_text, strip_courtesies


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
    "|xác nhận|xac nhan|(ok|oke|okay|ừ)( anh| chị)?|right",
    PlainAnswer.ASSENT: "có|co|đồng ý|dong y|nhất trí|nhat tri|tán thành|tan thanh|yes|agree",
    PlainAnswer.NO: "(không|khong|ko)( có| co| phải| phai| đúng| dung)?|chưa đúng|chua dung"
    "|sai( rồi| roi)?|no|none",
}
_REFUSING = re.compile(r"(khong|khong co|khong phai|chua dung|no|none|not right)(,|$)")
_KEY = re.compile(r"\(?([A-Z]|X ?[0-9]{2})[.)]?")
"""A letter, or a code of a message of 0.6.0 or older."""
_TYPED = {
    Word.CHANGE: "sua|sua lai|doi|doi lai|change",
    Word.SKIP: "bo qua|skip",
    Word.NEXT: "tiep|next",
    Word.SUBMIT: "nop|submit",
    Word.EVIDENCE: "minh chung|evidence",
    Word.NOTE: "ghi chu|note",
    Word.MORE: "them|chi tiet|more|details",
    Word.BACK: "quay lai|back",
    Word.AGREE: "dong y|agree",
    Word.OPEN: "mo|open",
    Word.SEND: "gui|goi|send",
    Word.CONFIRM: "chot|confirm",
    Word.ALL_MET: "dat het|all met",
    Word.SCORE: "cham|score",
}
_PARTICLES = (*COURTESIES, "vang", "ừ", "ok", "đi", "di", "luôn")
_BY_ROUTE = {
    "sheet.check": Word.SUBMIT,
    "sheet.note": Word.NOTE,
    "sheet.rest": Word.ALL_MET,
    "evidence.show": Word.EVIDENCE,
    "ask.edit": Word.CHANGE,
    "ballot.vote": Word.CHANGE,
}
VERBS = {
    Word.SUBMIT: {"nộp", "submit"},
    Word.OPEN: {"mở", "open"},
    Word.SEND: {"gửi", "nhắc", "mời", "send", "remind", "invite"},
    Word.CONFIRM: set[str](),
}
"""The words that carry out an act, each with the words by which a label calls for it."""
_VERB_WITHIN = 4
_JOINING = ("join.accept", "join.way")
_SECOND_QUESTIONS = ("sheet.doubt", "sheet.faults")


def choose_verb(label: str) -> Word:
    """Return the verb with which a button's label begins; CHỐT if it has none."""
    words = re.findall(r"\w+", label.lower())[:_VERB_WITHIN]
    return next((verb for word in words for verb in VERBS if word in VERBS[verb]), Word.CONFIRM)


def parse_option_key(text: str) -> str:
    """Return the letter that a whole message is; empty for any other text."""
    match = _KEY.fullmatch(strip_courtesies(text.strip()).upper())
    return match[1].replace(" ", "") if match else ""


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
    bare = " ".join(word for word in words if word not in COURTESIES)
    if not bare:
        return PlainAnswer.YES if {"dạ", "vâng"} & {*words} else None
    return next((answer for answer, typed in _ANSWERS.items() if re.fullmatch(typed, bare)), None)


def find_word(button: Button, screen: Screen, t: Translator) -> Word | None:
    """Return the word for what a button does; None if it has none."""
    route = get_route_name(button.to)
    if button.role in ("entry", "choice", "option") or is_binding(button.to):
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


def map_plain_answers(buttons: Sequence[Button]) -> dict[PlainAnswer, Button]:
    """Map a plain yes to joining, and a plain no to the screen's only refusal."""
    refusals = [button for button in buttons if _is_refusal(button)]
    answers = {PlainAnswer.NO: refusals[0]} if len(refusals) == 1 else {}
    for button in buttons:
        if get_route_name(button.to) in _JOINING:
            answers |= {PlainAnswer.YES: button, PlainAnswer.ASSENT: button}
    return answers


def _is_refusal(button: Button) -> bool:
    """Say whether a button is the “no” to its screen's question."""
    if button.role in ("entry", "choice", "option") or button.style == "danger":
        return False
    label = re.sub(r"^\W+", "", fold_text(button.label))
    return bool(_REFUSING.match(label)) or (button.style == "primary" and label[:6] == "khong ")
