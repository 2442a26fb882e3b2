"""The fixed words that stand for buttons in a chat that has none."""

import re
from enum import StrEnum

from handlers.toolkit.i18n import Translator
from models.shared.grammar.vocabulary import BESIDE_COMMAND, list_words
from models.shared.text import fold_text


class Word(StrEnum):
    """An action that is asked for by the same word in every message."""

    CHANGE = "change"
    SKIP = "skip"
    NEXT = "next"
    SUBMIT = "submit"
    EVIDENCE = "evidence"
    NOTE = "note"
    MORE = "more"
    BACK = "back"
    AGREE = "agree"
    """No button has it. As a fixed word, “đồng ý ạ” (agree) is read without its particle."""
    OPEN = "open"
    SEND = "send"
    CONFIRM = "confirm"
    ALL_MET = "all met"
    SCORE = "score"
    SAVE = "save"
    ACCEPT = "accept"
    ACCEPT_ALL = "accept all"
    REMIND = "remind"
    ROLL_CALL = "roll call"
    ALL_HERE = "all here"
    ALL_AGREE = "all agree"
    RECORD = "record"
    PRESENT = "present"
    ADJOURN = "adjourn"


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
    Word.SAVE: "luu|save",
    Word.ACCEPT: "duyet|accept",
    Word.ACCEPT_ALL: "duyet het|duyet tat ca|accept all",
    Word.REMIND: "nhac|remind",
    Word.ROLL_CALL: "diem danh|roll call",
    Word.ALL_HERE: "co du|all here",
    Word.ALL_AGREE: "dong y het|all agree",
    Word.RECORD: "ghi|record",
    Word.PRESENT: "trinh|present",
    Word.ADJOURN: "be mac|adjourn",
}
_PARTICLE = re.compile(BESIDE_COMMAND)


def parse_control_word(text: str) -> Word | None:
    """Return the word that a whole message is, with or without accents and polite particles."""
    bare = fold_words(text)
    for word, typed in _TYPED.items():
        if re.fullmatch(typed, bare):
            return word
    return None


def fold_words(text: str) -> str:
    """Return a message without accents, polite particles and signs other than a question mark."""
    # Without accents the polite “dạ” and “ạ” would equal the past “đã” and the asking “à”.
    return fold_text(" ".join(word for word in list_words(text) if not _PARTICLE.fullmatch(word)))


def name_order(word: Word, number: int, t: Translator) -> str:
    """Return a verb as it is to be sent, followed by its number unless that is 0."""
    names = {
        Word.SUBMIT: t("SUBMIT"),
        Word.OPEN: t("OPEN"),
        Word.SEND: t("SEND"),
        Word.CONFIRM: t("CONFIRM"),
        Word.ALL_MET: t("ALL MET"),
        Word.SAVE: t("SAVE"),
        Word.ACCEPT: t("ACCEPT"),
        Word.ACCEPT_ALL: t("ACCEPT ALL"),
        Word.REMIND: t("REMIND"),
        Word.ROLL_CALL: t("ROLL CALL"),
        Word.ALL_HERE: t("ALL HERE"),
        Word.ALL_AGREE: t("ALL AGREE"),
        Word.RECORD: t("RECORD"),
        Word.PRESENT: t("PRESENT"),
        Word.ADJOURN: t("ADJOURN"),
    }
    return f"{names[word]} {number}" if number else str(names[word])
