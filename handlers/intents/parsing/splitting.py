"""Read a message as one request, or as two."""

from dataclasses import replace

from handlers.intents.classifier.models import SURE, find_joint
from handlers.intents.commands.command import Command, Verb
from handlers.intents.commands.vote_question import cut_off_order
from handlers.intents.facts import Facts
from handlers.intents.follow_ups import LastQuestion, recall_exchange
from handlers.intents.interpretation import Request, read_as_intent
from handlers.intents.parsing import sentence_types
from handlers.intents.parsing.slots import mark_slots
from handlers.intents.request import LONGEST, extract_meaningful_words, read_as_request
from handlers.toolkit.formatting import capitalise
from handlers.toolkit.grammar.examples import UNIT
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.turn import Turn
from models.people.rules.zalo_posts import CALLS_FOR_VOTE
from models.shared.text import fold_text
from models.voting.rules.quick_vote import read_choice_order, split_vote_lines

LONGEST_DICTATED = 3000
"""The most characters in a message that dictates an announcement."""
LIKELY, POSSIBLE = 0.5, 0.12
"""The probabilities of a joint from which its parts are two requests: any, and two clear ones."""
_SHORTEST_PAIR = 5
_BETWEEN_QUESTIONS = r"[,;?]|và|với lại"
_SHORTEST_QUESTION = 3
_VOTE_ORDER = r"^(?:mở |tạo )?(?:biểu quyết|bỏ phiếu|bình chọn)(?: kín| nhanh)? :"
_SAME_MATTER = (
    {"excuse", "substitute"},
    {"points", "unit"},
    {"item", "correct", "score"},
)


def read_message(turn: Turn, text: str, last: LastQuestion, intent: str = "") -> list[Request]:
    """Return the one or two requests of a message; `intent` is what its writer chose."""
    facts = Facts(turn)
    text = _reword_call_for_vote(text)
    if vote := _read_ordered_choice(facts, text, last) or _read_vote_with_options(
        facts, text, last, is_vote=intent == "quick_vote"
    ):
        return [vote]
    if len(text) > LONGEST:
        return [_read_dictation(facts, text, last)]
    sentence = mark_slots(facts, text)
    pair = _read_pair(facts, sentence, last)
    if not intent:
        return pair or _read_questions(facts, sentence, last)
    chosen = next((mark_slots(facts, x.text) for x in pair if intent in x.intents), sentence)
    return [read_as_intent(facts, chosen, last, intent)]


def read_vote_order(turn: Turn, text: str) -> Command:
    """Read any order for a vote as a quick vote, whose `text` is empty if it has no question.

    If the order has words that cannot be obeyed, all of it is the question.
    """
    request = read_message(turn, text, LastQuestion(), "quick_vote")[0]
    command = request.command
    if command and command.verb is Verb.QUICK_VOTE and not request.unused:
        return command

    sentence = Sentence.read(text)
    question = sentence if request.unused else cut_off_order(sentence)
    order = sentence.cut(0, len(sentence.tokens) - len(question.tokens))
    return Command(
        Verb.QUICK_VOTE,
        cluster=turn.seat.cluster_id,
        text=capitalise(question.typed_with_rest) if question.tokens else "",
        title="secret" if order.find("kín|ẩn danh|secret") else "",
    )


def _reword_call_for_vote(text: str) -> str:
    """Turn “cho anh em biểu quyết …” into the plain order, if a question follows it."""
    call = CALLS_FOR_VOTE.match(fold_text(text))
    question = text.split(maxsplit=len(call[0].split()))[-1] if call else ""
    has_question = len(extract_meaningful_words(question[:LONGEST])) > 1
    return f"mở biểu quyết: {question}" if has_question else text


def _read_ordered_choice(facts: Facts, text: str, last: LastQuestion) -> Request | None:
    """Take all that follows a plain order as typed: the model would cut a list of options."""
    order = read_choice_order(text) if len(text) <= LONGEST_DICTATED else None
    if order is None or len(order.question) > LONGEST:
        return None

    sentence = mark_slots(facts, f"mở biểu quyết: {order.question}")
    request = read_as_intent(facts.renew(), sentence, last, "quick_vote")
    if request.command is None:
        return None

    form = "secret" if order.is_secret else ""
    command = replace(request.command, text=order.text, title=form, minutes=0, at="")
    return replace(request, command=command, unused=())


def _read_vote_with_options(
    facts: Facts, text: str, last: LastQuestion, *, is_vote: bool
) -> Request | None:
    """Read an order to open a vote by its first line; the options below it stay as typed."""
    order, *options = split_vote_lines(text) or [""]
    if options and len(order) <= LONGEST and not cut_off_order(mark_slots(facts, order)).tokens:
        order = f"{order.rstrip(': ')}: {options.pop(0)}"  # the question has a line of its own
    if not options or len(order) > LONGEST or len(text) > LONGEST_DICTATED:
        return None
    sentence = mark_slots(facts, order)
    if is_vote or sentence.find(_VOTE_ORDER):
        request = read_as_intent(facts.renew(), sentence, last, "quick_vote")
    else:
        request = read_as_request(facts.renew(), sentence, last)
    if request.command is None or request.command.verb is not Verb.QUICK_VOTE:
        return None
    question = request.command.text.partition("\n")[0]
    return replace(request, command=replace(request.command, text="\n".join([question, *options])))


def _read_dictation(facts: Facts, text: str, last: LastQuestion) -> Request:
    """Read a long text by its beginning, which may give the order to announce the rest."""
    if len(text) > LONGEST_DICTATED:
        return Request()
    beginning = mark_slots(facts, text[: LONGEST // 2])
    sentence = replace(beginning, text=beginning.text + text[LONGEST // 2 :])
    request = read_as_request(facts, sentence, last)
    return request if request.command and request.command.verb is Verb.ANNOUNCE else Request()


def _read_pair(facts: Facts, sentence: Sentence, last: LastQuestion) -> list[Request]:
    """Return the two requests of a sentence, of which the second may follow up on the first."""
    if len(sentence.tokens) < _SHORTEST_PAIR:
        return []
    joint, likelihood = find_joint(sentence)
    if likelihood < POSSIBLE:
        return []
    start = sentence.cut(0, joint)
    rest = sentence.cut(joint)
    is_list = start.find(f"{UNIT}$") and rest.find(f"^(?:và|với|and) {UNIT}")
    if is_list or (rest.find("^nếu") and not sentence_types.is_question(rest.cut(1))):
        return []  # a condition belongs to the request before it
    # Without the rest of the text, a dictated message ends where the second request begins.
    start = replace(
        start, text=sentence.text[: max(start.tokens[-1].end, sentence.tokens[joint].start)]
    )
    first = read_as_request(facts.renew(), start, last)
    second = read_as_request(facts.renew(), rest, recall_request(first, last))
    is_bare_vote_order = second.intents == ("quick_vote",) and second.is_sure and not second.command
    if is_bare_vote_order and sentence_types.is_question(start) and not first.is_understood:
        return []  # the question is what she wants the vote on
    both = (first, second)
    if {"announce", "quick_vote"}.intersection(first.intents):  # its text may look like a request
        are_requests = likelihood >= SURE and bool(first.command) and second.is_understood
    elif likelihood >= LIKELY:
        are_requests = all(request.is_understood or request.offers for request in both)
        are_requests = are_requests and any(request.is_understood for request in both)
    else:
        are_requests = all(request.is_understood for request in both)
    # A part that is no request by itself may be the other's condition or correction.
    unclear = [x.text for x in both if not x.is_understood]
    pair = [replace(x, unused=(*unclear,)) if x.command and unclear else x for x in both]
    return pair if are_requests and _differ(first, second) else []


def _read_questions(facts: Facts, sentence: Sentence, last: LastQuestion) -> list[Request]:
    """Read a sentence as one request, unless that would leave the second of two questions out."""
    whole = read_as_request(facts, sentence, last)
    questions = [
        part
        for part in sentence.split(_BETWEEN_QUESTIONS)
        if len(part.tokens) >= _SHORTEST_QUESTION and sentence_types.is_question(part)
    ]
    if len(questions) <= 1 or whole.command:
        return [whole]
    joint = sentence.tokens.index(questions[-1].tokens[0])
    first = read_as_request(facts.renew(), sentence.cut(0, joint), last)
    second = read_as_request(facts.renew(), sentence.cut(joint), recall_request(first, last))
    if first.is_sure and second.is_sure:
        return [first, second] if _differ(first, second) else [whole]
    unanswered = tuple(
        half.text.strip(" ,;?")
        for half in (first, second)
        if whole.is_sure and whole.intents[0] not in half.intents
    )
    return [replace(whole, unused=(*whole.unused, *unanswered)) if len(unanswered) == 1 else whole]


def recall_request(request: Request, before: LastQuestion) -> LastQuestion:
    """Return what a request is about, for the one that follows it."""
    if request.command:
        return LastQuestion("", request.command.units, item=request.command.item)
    return recall_exchange(request.offers[0].to) if request.is_sure else before


def _differ(first: Request, second: Request) -> bool:
    """Say whether two parts want different things, and neither is just the other's reason."""
    if first.command and second.command and first.command.verb is second.command.verb:
        units = (first.command.units, second.command.units)
        return all(units) and units[0] != units[1]  # “Hải quan đến 18/11, Kho bạc đến 20/11”
    intents = {*first.intents, *second.intents}
    is_one_matter = len(intents) > 1 and any(intents <= matter for matter in _SAME_MATTER)
    return first.outcome != second.outcome and not is_one_matter
