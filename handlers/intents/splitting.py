"""Read a message as one request, or as two."""

import re

from handlers.intents import grammar
from handlers.intents.commands.command import Verb
from handlers.intents.facts import Facts
from handlers.intents.follow_ups import Exchange, recall_exchange
from handlers.intents.intents import UNIT
from handlers.intents.request import BY_CUE, LONGEST, Request, read_as_request
from handlers.intents.sentence import Sentence, compile_pattern
from handlers.intents.slots import mark_slots
from handlers.turn import Turn

LONGEST_DICTATED = 3000
"""The most characters in a message that dictates an announcement."""
_THEN = (
    r"(?:(?:,|;|\?) )?(?:(?:và |rồi )?(?:đồng thời|tiện thể|nhân tiện|tiện đây|sẵn tiện|sau đó"
    r"|ngoài ra)"
    r"|với (?:lại|cả)|xong(?: rồi| thì)?|rồi|và|với|cùng|mà|còn|tiện|để)|,|;|\?"
)
_PLAINLY_THEN = (
    r"đồng thời|tiện thể|nhân tiện|sau đó|(?:rồi|và|xong) (?:nhắc|cho (?:tôi )?xem|xem|gia hạn"
    r"|mở|mời họp)"
)
_DICTATED = (Verb.ANNOUNCE, Verb.QUICK_VOTE)
_SPLITS_TRIED, _WORDS_AT_LEAST = 5, 2
_SAME_MATTER = ({"attend"}, {"points", "unit"}, {"hand_in", "score"}, {"item", "correct"}, {"help"})


def read_message(turn: Turn, text: str, last: Exchange) -> list[Request]:
    """Return the one or two requests of a message."""
    facts = Facts(turn)
    if len(text) > LONGEST:
        return [_read_dictation(facts, text, last)]
    sentence = mark_slots(facts, text)
    whole = read_as_request(facts, sentence, last)
    if whole.score == 1 or whole.is_refusal:
        return [whole]
    is_dictated = whole.command is not None and whole.command.verb in _DICTATED
    joints = list(compile_pattern(_THEN).finditer(sentence.line))
    fallback: Request | None = None
    doubtful: list[Request] = []
    for joint in joints[:_SPLITS_TRIED]:
        start, stop = sentence.locate(joint)
        first, second = sentence.cut(0, start), sentence.cut(stop)
        is_list = first.find(f"{UNIT}$") and second.find(f"^(?:bên |cả )?{UNIT}")
        if is_list and not sentence.cut(start, stop).find("[?;]|còn"):
            continue
        if is_dictated and not sentence.cut(start, stop + 3).find(_PLAINLY_THEN):
            continue
        parts = _read_parts(facts, first, second, last)
        if parts[1:] and _are_two(whole, *parts):
            return parts
        if (
            len(parts) == 1
            and not whole.command
            and (rest := _read_rest(facts, sentence, joint, parts[0]))
        ):
            doubtful = doubtful or [parts[0], rest]
        fallback = (
            parts[-1]
            if len(parts) == 1 and (not fallback or grammar.is_order(second))
            else fallback
        )
    if doubtful or not fallback:
        return doubtful or [whole]
    # In “we have handed in, and ask to withdraw”, the run-up must not decide.
    is_outweighed = (
        not whole.command
        and not whole.is_question
        and grammar.is_order(Sentence.read(fallback.text))
    )
    return [fallback if is_outweighed or not (whole.is_understood or whole.remark) else whole]


def _read_rest(
    facts: Facts, sentence: Sentence, joint: re.Match[str], first: Request
) -> Request | None:
    """Return the unclear order that follows a clear request, so that it is not dropped unsaid."""
    start, stop = sentence.locate(joint)
    rest = sentence.cut(stop)
    is_joined = sentence.cut(start, stop).find("và|rồi|xong|đồng thời|tiện thể|nhân tiện|sau đó")
    if (
        not is_joined
        or rest.typed == first.text
        or not grammar.is_order(rest)
        or not rest.tokens[_WORDS_AT_LEAST:]
    ):
        return None
    request = read_as_request(facts.renew(), rest, Exchange())
    return request if request.offers and not request.is_sure else None


def _read_dictation(facts: Facts, text: str, last: Exchange) -> Request:
    """Read a long text by its beginning, which may give the order to announce the rest."""
    if len(text) > LONGEST_DICTATED:
        return Request()
    beginning = mark_slots(facts, text[: LONGEST // 2])
    sentence = Sentence(beginning.text + text[LONGEST // 2 :], beginning.tokens)
    request = read_as_request(facts, sentence, last)
    return request if request.command and request.command.verb is Verb.ANNOUNCE else Request()


def _read_parts(facts: Facts, first: Sentence, second: Sentence, last: Exchange) -> list[Request]:
    """Return those of two parts that are clear requests; the second follows up on the first."""
    parts = []
    for part in (first, second):
        if len(part.drop(r",|;|\?|ạ|nhé|không|chưa").tokens) < _WORDS_AT_LEAST:
            return []
        request = read_as_request(facts.renew(), part, last)
        is_plain = request.score >= BY_CUE and not grammar.is_report(part)
        is_asked = request.command or request.is_question or is_plain or grammar.is_order(part)
        if request.is_understood and is_asked and request.intents != ("home",):
            parts.append(request)
            last = recall_request(request, last)
    return parts


def recall_request(request: Request, before: Exchange) -> Exchange:
    """Return what a request is about, for the one that follows it."""
    if request.command:
        question = "meeting" if request.intents == ("attend",) else ""
        return Exchange(question, request.command.units, item=request.command.item)
    return recall_exchange(request.offers[0].to) if request.offers else before


def _are_two(whole: Request, first: Request, second: Request) -> bool:
    """Say whether two parts want different things, and neither is just the other's reason."""
    if first.command and second.command:
        is_same = first.command.verb is second.command.verb
        if is_same:  # “Hải quan đến 18/11, Kho bạc đến 20/11”
            return (
                bool(first.command.units and second.command.units)
                and first.command.units != second.command.units
            )
        return first.intents != second.intents
    if whole.command and whole.command.text:
        other = second if first.command else first
        if other.text.lower() in whole.command.text.lower() and not (
            other.is_question or grammar.is_order(Sentence.read(other.text))
        ):
            return False
    if first.offers and second.offers and first.offers[0].to == second.offers[0].to:
        return False
    return not any({*first.intents, *second.intents} <= matter for matter in _SAME_MATTER)
