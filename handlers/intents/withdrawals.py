"""Recognise the words by which somebody takes back what has just been read back to her."""

from handlers.intents.parsing.grammar import ControlWord, match_control_phrase
from handlers.intents.parsing.sentence import Sentence
from handlers.intents.request import LONGEST, extract_meaningful_words
from models.scoring.rules.appraiser_replies import ends_by_keeping, only_keeps, restores_points
from models.scoring.rules.clauses import split_off_rejection

TAKES_BACK = "^không|^sai|nhầm"


def is_cancelling(text: str) -> bool:
    """Say whether a text is nothing but “back” or “cancel”."""
    control = match_control_phrase(extract_meaningful_words(text[:LONGEST]))
    return control in (ControlWord.BACK, ControlWord.CANCEL)


def is_taking_back(text: str) -> bool:
    """Say whether a text rejects a proposal, or asks to leave things as they were."""
    text = text[:LONGEST]
    is_rejection = split_off_rejection(text) or Sentence.read(text).find(TAKES_BACK)
    return bool(is_rejection) or only_keeps(text) or ends_by_keeping(text) or restores_points(text)
