"""How versions up to 0.4.0 sorted text fields; kept for released scripts, and used by nothing else.

Today each field declares its kind (`handlers/field_kinds.py`).
"""

from enum import Enum, auto

from handlers.intents.definitions import load_matcher
from handlers.intents.parsing import grammar
from handlers.intents.parsing.normalization import Words
from handlers.route import unpack
from models.shared.name_parsing import strip_name_courtesies
from models.shared.text import is_syllable

_MIN_FOREIGN_WORDS = 3


class FieldKind(Enum):
    """The kind of answer that a field expects."""

    VERBATIM = auto()
    """Any sentence: a question to the head, an opinion on a ballot."""
    MESSAGE = auto()
    """Words for others, often a question or an order, which are shown again before they count."""
    TITLE = auto()
    REASON = auto()
    NAME = auto()
    VALUE = auto()
    """A number, a date or a code: no sentence."""
    TEXT = auto()


_ROUTES = {
    FieldKind.VERBATIM: "ask. ballot. quick.",
    FieldKind.MESSAGE: "announce.typed announce.corrected appraisal.asked agenda.typed"
    " agenda.lines consult. agreement.typed agreement.changed transcript.",
    FieldKind.TITLE: "agenda. basis. calendar.theme meeting.typed movement.typed outline. rules."
    " meeting.place dossier.typed"
    " outside.named practice.typed registration.titled registration.typed units.name evidence."
    " filing. honours.named honours.sourced honours.decided handover.added",
    FieldKind.NAME: "settings.named people. secretary. moving. invited.named rollcall.name",
    FieldKind.VALUE: "sheet.typed appraisal.typed cross.typed proxy.typed tellers.typed"
    " tellers.slip_typed"
    " ranking.imagined bells. settings.zone ladders.days",
    FieldKind.REASON: "appraisal. approval. board. cross. explaining. agreeing. objections. voting."
    " invited. extension. registration. honours."
    " agreement.said rollcall.said tellers.words",
}
"""Beginnings of the routes that take the answers; the first that fits counts."""
_REASON_ENDINGS = (".why", ".because", ".reason", ".excused", ".withdrawn", ".not_awarded")
LOW, MIDDLE, HIGH, CERTAIN = 0.15, 0.5, 0.8, 0.95
"""Probabilities that a text is a request, from which it is kept out of a field."""
_FAINT = 0.01
"""For a name: the classifier takes many a request for a title, which no name resembles."""
_SURNAMES = ("nguyen", "tran", "le", "pham", "hoang", "huynh", "vu", "vo", "bui", "ngo", "duong")
LONGEST_BARE = 10
"""The most words in a request that has the form neither of a question nor of a command."""


def classify_field(asks: str, *, takes_date: bool) -> FieldKind:
    """Return the kind of the field whose answer goes to this route."""
    if not takes_date and unpack(asks)[0].endswith(_REASON_ENDINGS):
        return FieldKind.REASON
    kinds = (kind for kind, routes in _ROUTES.items() if asks.startswith(tuple(routes.split())))
    return FieldKind.VALUE if takes_date else next(kinds, FieldKind.TEXT)


def find_intent_score_threshold(field: FieldKind, text: str, words: Words) -> float | None:
    """Return the score from which this text is a request; None if it never is."""
    is_addressed = grammar.is_question_or_command(text, words)
    is_reason = field is FieldKind.REASON and not text.endswith("?")
    if is_reason or field in (FieldKind.VERBATIM, FieldKind.MESSAGE):
        return CERTAIN if is_addressed and field is FieldKind.MESSAGE else None
    if field is FieldKind.NAME:
        return _find_name_threshold(text, words, is_addressed=is_addressed)
    if is_addressed:
        return LOW
    is_prose = text.endswith(".") or "“" in text or len(words) > LONGEST_BARE
    if field is FieldKind.TITLE or (is_prose and field is FieldKind.TEXT):
        return HIGH if grammar.is_imperative(words) else CERTAIN
    return MIDDLE


def _find_name_threshold(text: str, words: Words, *, is_addressed: bool) -> float | None:
    name = strip_name_courtesies(text)
    if " " in name and name.istitle():
        return 0.0 if load_matcher().find_exact(words) else None
    is_foreign = len(words) >= _MIN_FOREIGN_WORDS and not all(map(is_syllable, words))
    if is_addressed or is_foreign or grammar.is_imperative(words):
        return 0.0
    return CERTAIN if words[0] in _SURNAMES or len(words) <= 1 else _FAINT
