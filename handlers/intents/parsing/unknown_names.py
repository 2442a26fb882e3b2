"""Find a name that fits no unit, where a request says whom it is about: “remind Oakwood”."""

import re
from itertools import pairwise, takewhile

from handlers.intents.classifier.features import list_words
from handlers.intents.classifier.models import is_familiar
from handlers.intents.parsing.names import STRANGER
from handlers.toolkit.grammar.examples import UNIT, load_matcher
from handlers.toolkit.grammar.language import load_english_words
from handlers.toolkit.grammar.sentence import Sentence, Token, compile_pattern
from models.shared.text import is_syllable

_ADDRESSEE = f"(?:(?:riêng|ngay|gấp|lại|giúp) )?(?:cho|tới|đến|{UNIT})"
_FREE_TEXT = (
    r"(?:vì(?<!đơn vi)|để|rằng|là|về|:|because|that|about) .*"
    rf"|(?<=thông báo )(?!{_ADDRESSEE} )[^:]+$"
)
"""A reason or a message may name anybody."""
_BEFORE_NAME = (
    "(?:nhắc(?: nhở)?|giục|đôn đốc|cho|của"
    "|remind|nudge|chase|give|extend|tell|announce to|reminder to|for|^has|^did|^is)"
    "(?: bên| đơn vị| xã| phường| trường)?"
)
"""The words after which a request says whom it is about."""
_AFTER_NAME = r"^(?:$|[;?]|nộp|đã|được|đến|thêm|nhé|to|until|by|submit|submitted|sent)"
"""The words before which a name is recognised although no capital shows it."""
_AFTER_UNIT = f"{UNIT} (?:và|and)"


def mark_unknown_name(sentence: Sentence) -> Sentence:
    """Put a slot in place of the first name that stands where a unit's name is expected."""
    request = sentence.drop(_FREE_TEXT)
    if request.find(UNIT):
        starts = _list_ends(request, _AFTER_UNIT)
    else:
        starts = _list_ends(request, _BEFORE_NAME) or [0]

    for start in starts:
        if length := _count_capitalised(request, start) or _count_unfamiliar(request, start):
            stop = start + length
            return sentence.merge(start, stop, STRANGER, sentence.cut(start, stop).typed)
    return sentence


def _list_ends(sentence: Sentence, pattern: str) -> list[int]:
    matches = compile_pattern(pattern).finditer(sentence.line)
    return [sentence.locate(match)[1] for match in matches]


def _is_plain_word(token: Token) -> bool:
    return token.value is None and token.word.isalpha()


def _count_capitalised(sentence: Sentence, start: int) -> int:
    """Count the words of a name with capitals; 0 for a known term, such as “Cụm” or “Excel”."""
    tokens = takewhile(_is_plain_word, sentence.tokens[start:])
    typed = (re.sub("['’]s$", "", sentence.text[token.start : token.end]) for token in tokens)
    length = len(list(takewhile(str.istitle, typed)))
    if length == 1 and _begins_compound(sentence, start):
        return 0

    if sentence.is_english and sentence.cut(start).find("^(?:please|kindly)"):
        return 0

    words = list_words(sentence)[start : start + length]
    # Any sentence begins with a capital.
    is_certain = start > 0 or (length > 1 and sentence.cut(length).find(_AFTER_NAME))
    return length if is_certain and not load_matcher().has_phrase(words) else 0


def _begins_compound(sentence: Sentence, start: int) -> bool:
    """Say whether a syllable is the first half of an everyday word, as in “Khẩn trương”."""
    pair = list_words(sentence)[start : start + 2]
    if sentence.cut(start + 1).find(_AFTER_NAME) or not all(map(is_syllable, pair)):
        return False
    return is_familiar(" ".join(pair))


def _count_unfamiliar(sentence: Sentence, start: int) -> int:
    """Count the words of a name without capitals: one word or two syllables that no request has."""
    words = list_words(sentence)
    if not 0 < start < len(words):
        return 0
    length = 2 if is_syllable(words[start]) else 1
    stop = start + length
    is_plain = sum(map(_is_plain_word, sentence.tokens[start:stop])) == length
    if not (is_plain and sentence.cut(stop).find(_AFTER_NAME)):
        return 0

    may_be_english = sentence.is_english or length == 1
    if may_be_english and sentence.tokens[start].word in load_english_words():
        return 0

    # Nearly every syllable is familiar by itself, so syllables are judged beside their neighbours.
    pairs = map(" ".join, pairwise(words[start - 1 : stop + 1]))
    is_known = any(map(is_familiar, pairs)) if length > 1 else is_familiar(words[start])
    return 0 if is_known or load_matcher().has_phrase(words[start:stop]) else length
