"""The fixed words that stand for buttons in a chat that has none."""

from enum import StrEnum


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
    """Only messages of 0.6.0 or older offer it."""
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
