"""Read a typed sentence as a request: what it may mean, with its slots, and how sure that is."""

from collections import defaultdict
from dataclasses import replace

from handlers.intents.answering.guides import search_guides
from handlers.intents.classifier.features import FIELDS
from handlers.intents.classifier.models import ANSWER, SURE, classify
from handlers.intents.classifier.network import Guess
from handlers.intents.commands.free_text import EVERYBODY
from handlers.intents.disambiguation import STATES_CHOICE, choose_neighbour, may_invite_to_join
from handlers.intents.facts import Facts
from handlers.intents.follow_ups import LastQuestion, continues_last, find_follow_up
from handlers.intents.interpretation import Request, read_as_intent
from handlers.intents.parsing import sentence_types
from handlers.intents.parsing.periods import PERIOD
from handlers.intents.parsing.slots import mark_slots
from handlers.intents.period_requests import asks_to_open_review
from handlers.toolkit.grammar.examples import UNIT, load_matcher
from handlers.toolkit.grammar.normalization import Words, drop_courtesies
from handlers.toolkit.grammar.sentence import BREAKS, Sentence
from models.scoring.rules.clauses import read_clauses
from models.shared.grammar.vocabulary import PERSON
from models.shared.text import fold_text

LONGEST = 400
"""The most characters in a request; a longer text is not matched."""
POSSIBLE = 0.03
"""The least probability of a reading that is offered."""
OFFERED = 3
BY_TITLE = 0.6
"""The probability of an item whose title holds the whole request."""
TITLE_SHARE = 0.6
"""The share of a request that an item's name must take up for the item to be offered."""
DOUBTFUL_WEIGHT, SEQUEL_WEIGHT = 0.3, 5
"""Factors for the odds of a doubtful reading, and of the last question after “còn …”."""
DECISIVE_WEIGHT = 100
"""The factor where a word or two settle it, as “đừng” turns round a command of any length."""
_NEGATIONS = "đừng|khỏi|khoan|không(?! phải)|chưa|dont|not|no|never"
_GUESSES_READ = 5
_IDLE_RATIO = 4
"""No button is offered for a reading that is so many times less likely than none at all."""


def extract_meaningful_words(text: str) -> Words:
    """Return the words of a text that carry its meaning; none of a text that is too long."""
    return drop_courtesies(load_matcher().split(text)) if len(text) <= LONGEST else ()


def match_text_to_intent(facts: Facts, text: str) -> Request:
    """Match a text as one request."""
    if len(text) > LONGEST:
        return Request()
    return read_as_request(facts, mark_slots(facts, text), LastQuestion())


def read_as_request(facts: Facts, sentence: Sentence, last: LastQuestion) -> Request:
    """Read a sentence with marked slots as one request."""
    words = drop_courtesies(fold_text(x.word) for x in sentence.tokens if x.word not in BREAKS)
    if not words:
        return Request(text=sentence.typed)
    intent = find_follow_up(sentence, last) or load_matcher().find_exact(words)
    if asks_to_open_review(facts, sentence):
        intent = "open_period"
    if intent and last.question not in FIELDS:
        intent = choose_neighbour(facts, sentence, intent)
        return replace(read_as_intent(facts, sentence, last, intent), score=1.0, certainty=1.0)
    guesses = _guess_intents(facts, sentence, last)
    score = 1 - next(guess.probability for guess in guesses if guess.label == ANSWER)
    if intent and len(words) > 1:
        guesses = [Guess(intent, 1.0)]
    return replace(_weigh_guesses(facts, sentence, last, guesses), score=score)


def _guess_intents(facts: Facts, sentence: Sentence, last: LastQuestion) -> list[Guess]:
    """Classify a sentence, in which the own unit's name means “we”."""
    is_only_own = sentence.list_values(UNIT) == [facts.unit] and len(sentence.tokens) > 1
    we = "our" if sentence.is_english else "tôi"
    tokens = (x._replace(word=we) if is_only_own and x.word == UNIT else x for x in sentence.tokens)
    wording = replace(sentence, tokens=tuple(tokens))
    if pause := wording.find(rf"để (?P<self>{PERSON}) .+ đã(?: nhé| ;)*$"):
        wording = wording.merge(
            *wording.locate(pause, "self"), "tôi", None
        )  # elders say “để chú … đã”
    guesses = classify(wording, last.question)
    factors = {last.intent: SEQUEL_WEIGHT} if continues_last(sentence, last) else {}
    if sentence_types.is_refusal(extract_meaningful_words(sentence.typed)) and sentence.find(
        _NEGATIONS
    ):
        of_self = (
            () if sentence.find(f"{UNIT}|{EVERYBODY}") else ("quiet", "excuse", "later", "skip")
        )
        factors |= dict.fromkeys(("refusal", *of_self), DECISIVE_WEIGHT)
    # A choice must not end up in a command or a route.
    if sentence.find(STATES_CHOICE) and facts.votes:
        if sentence.is_english:  # its model can be too sure for any factor
            return [Guess("vote", 1.0), Guess(ANSWER, 0.0)]
        factors["vote"] = DECISIVE_WEIGHT
    odds = {label: x * factors.get(label, 1) for label, x in guesses}
    if "call_meeting" in odds and may_invite_to_join(facts, sentence):
        # Equal odds make the bot ask which invitation is meant.
        odds["people"] = odds["call_meeting"] = (odds["people"] + odds["call_meeting"]) / 2
    total = sum(odds.values())
    return sorted(
        (Guess(label, x / total) for label, x in odds.items()), key=lambda x: -x.probability
    )


def _weigh_guesses(
    facts: Facts, sentence: Sentence, last: LastQuestion, guesses: list[Guess]
) -> Request:
    """Add up the guesses that come to the same; serve the best if that is enough, else offer."""
    readings: dict[object, Request] = {}
    by_words = defaultdict[object, float](float)
    total = 1.0
    for label, probability in guesses[:_GUESSES_READ]:
        if probability < POSSIBLE:
            break
        fresh = facts.renew()
        request = read_as_intent(fresh, sentence, last, choose_neighbour(fresh, sentence, label))
        weight = probability * (DOUBTFUL_WEIGHT if request.is_doubtful else 1)
        total -= probability - weight
        by_words[request.outcome] += probability
        same = readings.setdefault(request.outcome, request)
        best = readings[request.outcome] = replace(same, certainty=same.certainty + weight)
        if best.is_settled and best.certainty >= SURE * total:
            break
    ranked = sorted(readings.values(), key=lambda request: -request.certainty)
    if ranked and ranked[0].is_settled:
        certainty = ranked[0].certainty / total
        # A reading that cannot be had has no button, so the choices would all be wrong. A screen
        # that only leaves words unused can be one of the choices, but a period casts no doubt.
        unused = set(ranked[0].unused) - set(sentence.list_typed(PERIOD))
        can_be_offered = ranked[0].is_sure and unused
        if certainty >= SURE or (by_words[ranked[0].outcome] >= SURE and not can_be_offered):
            return replace(ranked[0], certainty=certainty)
    if ranked and not ranked[0].intents and last.question in FIELDS:
        return Request(text=sentence.typed)  # most likely the field's answer
    ranked = [replace(x, certainty=x.certainty / total) for x in ranked]
    return _offer(facts, sentence, ranked, last.appraised_sheet)


def _offer(
    facts: Facts, sentence: Sentence, ranked: list[Request], appraised_sheet: int
) -> Request:
    """Offer the likeliest readings, an item of that title, or a passage of the guides."""
    clause = read_clauses(sentence.typed, facts.criteria)[0] if facts.criteria else None
    share = len(clause.name) / len(clause.name + clause.words) if clause and clause.name else 0
    if clause and clause.item and share >= TITLE_SHARE:
        facts.named_item = facts.find_item(clause.item.code)
        item = read_as_intent(
            facts, sentence, LastQuestion(appraised_sheet=appraised_sheet), "item"
        )
        ranked = [*ranked, replace(item, certainty=BY_TITLE * share**2)]
        ranked.sort(key=lambda request: -request.certainty)
    idle = sum(request.certainty for request in ranked if not request.intents)
    ranked = [request for request in ranked if request.certainty >= idle / _IDLE_RATIO]
    choices = [*{choice.to: choice for request in ranked for choice in request.offers}.values()]
    labels = [choice.label for choice in choices]
    offers = [x for index, x in enumerate(choices) if x.label not in labels[:index]][:OFFERED]
    passage = search_guides(facts, sentence)
    if passage and passage.label not in (offer.label for offer in offers):
        offers = [*offers[: OFFERED - 1], passage]
    intents = [intent for request in ranked for intent in request.intents][:OFFERED]
    return Request(
        offers=tuple(offers),
        intents=tuple(intents),
        remark=None if offers or not ranked else ranked[0].remark,
        is_likelier_remark=sum(x.certainty for x in ranked if x.remark or x.is_refusal) > 1 / 2,
        text=sentence.typed,
    )
