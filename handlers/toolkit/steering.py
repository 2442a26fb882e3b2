"""Recognise words that are meant for the bot, such as “xong”, so that no paper prints them."""

import re

from handlers.toolkit.grammar.examples import load_matcher
from handlers.toolkit.grammar.normalization import drop_courtesies
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.reply_words import parse_control_word
from models.shared.grammar.vocabulary import MILD, POLITE, Grade, grade_answer, is_unmistakable
from models.shared.refusals import NotAName

_STEERING = (
    "(?:đã )?(?:xong|hết)|(?:à |ghi |gõ |gửi )?nhầm|sai|công bố|done|finished|oops|wrong|publish"
)
_OBJECTION_OPENING = re.compile(
    r"^\s*(?:(?:ch[ưu]a|kh[ôo]ng) [đd][úu]ng|not right)(?:\s*[,.:;!\n–-]| v[ìi] )\s*(?=\w+\W+\w)",
    re.IGNORECASE,
)
_LONGEST = 400
"""Characters beyond which a text is no mere word for the bot."""


def is_steering_word(text: str) -> bool:
    """Say whether a text is only a verb of the bot, an “ok”, or a word such as “xong” (done)."""
    if len(text) > _LONGEST:
        return False

    is_verb = parse_control_word(re.sub(r" [0-9]{1,3}\b", "", text, count=1)) is not None
    sentence = Sentence.read(text)
    is_ok = grade_answer(sentence.line).is_only(Grade.ACKNOWLEDGING)
    return is_verb or is_ok or _says_done_or_wrong(sentence)


def _says_done_or_wrong(sentence: Sentence) -> bool:
    return bool(sentence.drop(f"{POLITE}|{MILD}").find(f"^(?:(?:{_STEERING}) ?)+$"))


def states_objection(text: str) -> bool:
    """Say whether a text is “chưa đúng” (not right) with a reason after it."""
    return _OBJECTION_OPENING.match(text) is not None


def strip_objection_opening(text: str) -> str:
    """Return the reason in “Chưa đúng, …”, and any other text as it is."""
    return _OBJECTION_OPENING.sub("", text)


def require_name(text: str) -> str:
    """Return the text that was typed for a name or a job title. Raises NotAName.

    Lưu (save) and Dung (right) are also names, so with capitals only unmistakable words count.
    """
    if len(text) > _LONGEST:
        return text

    sentence = Sentence.read(text)
    is_yes_or_no = grade_answer(sentence.line) and is_unmistakable(text)
    is_order = not text.istitle() and (is_steering_word(text) or _begins_request(text))
    if is_yes_or_no or is_order or _says_done_or_wrong(sentence):
        raise NotAName(text.strip())
    return text


def _begins_request(text: str) -> bool:
    """Say whether a text has several words, and an example of a request begins with them."""
    matcher = load_matcher()
    words = drop_courtesies(matcher.split(text))
    return len(words) > 1 and matcher.begins_example(words)
