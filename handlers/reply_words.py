"""The fixed words that stand for buttons in a chat that has none."""

from enum import StrEnum

from handlers.i18n import Translator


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
    REMIND = "remind"
    ROLL_CALL = "roll call"
    ALL_HERE = "all here"
    ALL_AGREE = "all agree"
    RECORD = "record"
    PRESENT = "present"
    ADJOURN = "adjourn"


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
        Word.REMIND: t("REMIND"),
        Word.ROLL_CALL: t("ROLL CALL"),
        Word.ALL_HERE: t("ALL HERE"),
        Word.ALL_AGREE: t("ALL AGREE"),
        Word.RECORD: t("RECORD"),
        Word.PRESENT: t("PRESENT"),
        Word.ADJOURN: t("ADJOURN"),
    }
    return f"{names[word]} {number}" if number else str(names[word])
