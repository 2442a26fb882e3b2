"""Recognise a plain yes to what has been read back."""

from models.shared.grammar.reasons import COURTESY, compile_any_case
from models.shared.grammar.vocabulary import (
    Grade,
    grade_answer,
    list_words,
)
from models.shared.text import match_any

ENGLISH_GO_AHEAD = (
    "(?:go ahead(?: and)?|(?:send|save|open|do) (?:it|that|them)|(?<=yes )(?:send|save))(?: now)?"
)
"""The words that order what has been read back, and name nothing else."""
_GO_AHEAD = compile_any_case(rf"\b{ENGLISH_GO_AHEAD}\b|{match_any('gửi|lưu lại|lưu')}|{COURTESY}")


def is_confirmation(text: str) -> bool:
    """Say whether a text only says yes to what is on screen: “ok”, “đúng rồi, gửi đi”."""
    words = _GO_AHEAD.sub("ok", " ".join(list_words(text))).replace("?", "")
    return grade_answer(words).is_only(Grade.ACKNOWLEDGING | Grade.RIGHT)
