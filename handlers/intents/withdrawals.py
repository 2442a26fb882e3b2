"""Recognise the words by which somebody takes back what has just been read back to her."""

from handlers.intents.follow_ups import FILLERS
from handlers.intents.parsing.sentence_types import ControlWord, match_control_phrase
from handlers.intents.request import LONGEST, extract_meaningful_words
from handlers.toolkit.grammar.sentence import Sentence
from models.scoring.rules.appraiser_replies import ends_by_keeping, is_only_keeping, restores_points
from models.scoring.rules.clauses import split_off_rejection

TAKES_BACK = "^không|^sai|nhầm"
PADDING = f"để|thôi|đi|luôn|này|{FILLERS}"
_GIVING_UP = "^(?:(?:bỏ|hủy|xóa) ?)+(?:câu hỏi)?$|^(?:không|khỏi) (?:cần|gửi|hỏi|mở|biểu quyết)$"


def is_giving_up(text: str) -> bool:
    """Say whether a text only says to drop a draft: “thôi bỏ đi”."""
    return bool(Sentence.read(text[:LONGEST]).drop(PADDING).find(_GIVING_UP))


def is_cancelling(text: str) -> bool:
    """Say whether a text is nothing but “back”, “cancel” or “drop it”."""
    control = match_control_phrase(extract_meaningful_words(text[:LONGEST]))
    return control in (ControlWord.BACK, ControlWord.CANCEL) or is_giving_up(text)


def is_taking_back(text: str) -> bool:
    """Say whether a text rejects a proposal, or asks to leave things as they were."""
    text = text[:LONGEST]
    is_rejection = split_off_rejection(text) or Sentence.read(text).find(TAKES_BACK)
    return (
        bool(is_rejection)
        or is_only_keeping(text)
        or ends_by_keeping(text)
        or restores_points(text)
    )
