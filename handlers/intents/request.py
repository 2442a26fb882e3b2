"""Read a typed sentence as a request: what it may mean, with its slots, and how sure that is."""

from dataclasses import dataclass, replace

from handlers.intents import grammar, names
from handlers.intents.commands.command import Command, Verb
from handlers.intents.commands.reading import read_command
from handlers.intents.cues import find_cued_intent
from handlers.intents.facts import Facts
from handlers.intents.follow_ups import Exchange, find_follow_up, leans_on_last, speaks_of_self
from handlers.intents.intents import ITEM, UNIT, Target, load_intents, load_matcher
from handlers.intents.matcher import Match
from handlers.intents.moments import TIMES
from handlers.intents.periods import PERIOD, read_period_key
from handlers.intents.rulebook.questions import find_rule_route
from handlers.intents.sentence import BREAKS, Sentence
from handlers.intents.slots import THEM, mark_slots
from handlers.intents.small_talk import Remark, find_remark
from handlers.intents.spelling import Words, drop_courtesies
from handlers.screen import Button
from models.shared.text import fold

LONGEST = 400
"""The most characters in a request; a longer text is not matched."""
SURE, LEAD, POSSIBLE = 0.42, 0.11, 0.17
"""The score and the lead over the next intent that need no asking back; the least that is shown."""
OFFERED = 3
BY_TITLE = 0.6
"""The score of an item whose title holds the whole request."""
BY_CUE = 0.7
"""The score of a request that is recognised by its cue, or as a command."""
OVER_CUE, AS_EXAMPLE = 0.66, 0.8
"""The scores from which likeness overrules a cue for another intent, and for a kindred one."""
_KINDRED = (
    {
        "unit",
        "points",
        "status",
        "missing",
        "late",
        "leaders",
        "ranking",
        "download_table",
        "periods",
    },
    {"deadline", "objection_deadline", "report_deadline", "lateness", "reports", "criteria"},
    {"item", "correct", "evidence", "evidence_sent", "score"},
    {"meetings", "next_meeting", "attend", "replies"},
)
_INTENT_OF_VERB = {
    Verb.EXTEND: "more_time",
    Verb.MOVE_DEADLINE: "more_time",
    Verb.ASK_TIME: "more_time",
    Verb.REMIND: "remind",
    Verb.REMIND_VOTERS: "run_vote",
    Verb.REMIND_INVITED: "replies",
    Verb.RETURN: "return_sheet",
    Verb.OBJECT: "object",
    Verb.ANNOUNCE: "announce",
    Verb.QUICK_VOTE: "quick_vote",
    Verb.CALL_MEETING: "call_meeting",
    Verb.MOVE_MEETING: "change_meeting",
    Verb.ATTEND: "attend",
    Verb.SUBSTITUTE: "attend",
    Verb.EXCUSE: "attend",
    Verb.QUIET: "quiet",
}
_OF_UNITS = frozenset({"points", "status", "missing", "unit"})
"""Questions that a short follow-up asks about the same units."""
_OPENS_ITEM = rf"^{ITEM}$|(?:sửa|chữa|mở|chấm|nhập|điền|open|change)(?: lại)?(?: điểm)? {ITEM}"
_ABOUT_UNIT_AT_MOST, _SHORT, _LONG = 6, 5, 12
_BY_SUBJECT = frozenset({"correct", "evidence"})


@dataclass(frozen=True, slots=True)
class Request:
    """What a text may mean for this person."""

    score: float = 0.0
    """The score of the best intent, whether or not the person may use it."""
    offers: tuple[Button, ...] = ()
    """Screens that they may open now, the likeliest first."""
    is_sure: bool = False
    """The first offer is what was meant."""
    is_refusal: bool = False
    """The text asks that something not be done."""
    barred: tuple[Target, str] | None = None
    """What was clearly meant but cannot be opened, and the fact that is lacking."""
    intents: tuple[str, ...] = ()
    """The one intent that was clearly meant, or the three likeliest, whoever may use them."""
    command: Command | None = None
    remark: Remark | None = None
    is_question: bool = False
    is_explicit: bool = False
    """It orders an item to be opened by its code, which is as good as a press."""
    unused: tuple[str, ...] = ()
    """Slots, as they were typed, of which the first offer knows nothing."""
    strangers: tuple[str, ...] = ()
    """Named bodies that are not in the cluster."""
    text: str = ""

    @property
    def is_understood(self) -> bool:
        """Whether it is clear what is wanted, even if it cannot be had."""
        return bool(self.is_sure or self.command or self.barred)


def extract_meaningful_words(text: str) -> Words:
    """Return the words of a text that carry its meaning; none of a text that is too long."""
    return drop_courtesies(load_matcher().split(text)) if len(text) <= LONGEST else ()


def match_text_to_intent(facts: Facts, text: str) -> Request:
    """Match a text as one request. What it names is noted in `facts`."""
    if len(text) > LONGEST:
        return Request()
    return read_as_request(facts, mark_slots(facts, text), Exchange())


def read_as_request(facts: Facts, sentence: Sentence, last: Exchange) -> Request:
    """Read a sentence with marked slots as one request. What it names is noted in `facts`."""
    text = sentence.typed
    if command := read_command(facts, sentence, last):
        return Request(BY_CUE, intents=(_INTENT_OF_VERB[command.verb],), command=command, text=text)
    if route := find_rule_route(facts, sentence, last):
        link = Button(facts.turn.t("The rule").unescape(), route)
        return Request(BY_CUE, (link,), True, intents=("rule",), is_question=True, text=text)
    return _match_intent(facts, sentence, last) if sentence.drop("[,;:?]").tokens else Request()


def _match_intent(facts: Facts, sentence: Sentence, last: Exchange) -> Request:
    """Find the intent by the last exchange, by a cue, or by likeness to the examples."""
    text, words = sentence.typed, _list_words(sentence)
    matches = [match for match in _rank(facts, sentence) if match.score >= POSSIBLE]
    score = matches[0].score if matches else 0.0
    is_question = grammar.asks_for_facts(sentence) or grammar.is_yes_no_question(sentence)
    cued = find_cued_intent(sentence)
    sequel = find_follow_up(sentence, last)
    is_only_name = bool(matches) and matches[0].intent in ("unit", "meetings", "reports")
    if sequel and (
        not (cued or _is_clear(matches)) or is_only_name or sequel in (cued, "download_table")
    ):
        cued, score = sequel, 0.0
    remark = find_remark(sentence)
    if remark and (
        (
            remark is Remark.LATER
            and not is_question
            and score < AS_EXAMPLE
            and not grammar.is_order(sentence)
        )
        or not (cued or score >= SURE)
    ):
        return Request(remark=remark, text=text)
    # An example such as “không dự họp được” is itself negated, and then means what it says.
    example = matches[0].example if matches else ()
    if grammar.is_refusal(words) and "dừng" not in text.lower() and not grammar.is_refusal(example):
        return Request(score, is_refusal=True)
    is_clear = _is_clear(matches) and (not grammar.is_negated(words) or grammar.is_negated(example))
    if cued and not (is_clear and _overrules(matches[0], cued, score)):
        matches, is_clear = [Match(cued, max(score, BY_CUE), ())], True
    if not matches:
        return Request(text=text)
    if matches[0].intent == "unit" and not is_question and len(words) > _ABOUT_UNIT_AT_MOST:
        is_clear = False  # a unit's name alone does not explain a long order
    _note_slots(facts, sentence, last, matches[0].intent, is_follow_up=cued == sequel != "")
    request = _offer(facts, matches, is_clear=is_clear)
    unused = _list_unused(facts, sentence, request)
    if unused and request.score < OVER_CUE:  # a loose likeness that leaves a slot unexplained
        request = _offer(facts, matches, is_clear=False)
    return replace(
        request,
        is_question=is_question,
        is_explicit=request.intents == ("item",) and bool(sentence.find(_OPENS_ITEM)),
        unused=unused,
        strangers=_list_strangers(facts, sentence, request),
        text=text,
    )


def _overrules(best: Match, cued: str, score: float) -> bool:
    """Say whether the likeness to an example counts more than a cue for another intent."""
    is_refined = any({best.intent, cued} <= kin for kin in _KINDRED)
    return score >= (AS_EXAMPLE if is_refined else OVER_CUE)


def _is_clear(matches: list[Match]) -> bool:
    best, *others = matches or [Match("", 0.0, ())]
    return best.score >= SURE and all(best.score - other.score >= LEAD for other in others[:1])


def _list_words(sentence: Sentence, *, with_units: bool = True) -> Words:
    """Return the words for the matcher: units and items as slots, anything else as typed."""
    matcher, slots = load_matcher(), (ITEM, UNIT) if with_units else (ITEM,)
    words: list[str] = []
    for token in sentence.tokens:
        if token.word == THEM or (token.word == names.STRANGER and with_units):
            words.append(UNIT)
        elif token.value is not None and token.word not in slots:
            words += matcher.split(sentence.text[token.start : token.end])
        elif token.word not in BREAKS:
            words.append(fold(token.word))
    return drop_courtesies(matcher.correct(tuple(words)))


def _rank(facts: Facts, sentence: Sentence) -> list[Match]:
    """Rank the text with and without names as slots: “kế hoạch” may or may not be a unit."""
    matcher, has_units = load_matcher(), sentence.find(rf"{UNIT}|{THEM}|{names.STRANGER}")
    rankings = [matcher.rank(_list_words(sentence))]
    if has_units:
        rankings.append(matcher.rank(_list_words(sentence, with_units=False)))
    if sentence.find(PERIOD) and (timeless := _list_words(sentence.drop(PERIOD))):
        rankings.append(matcher.rank(timeless))
    if len(sentence.tokens) > _LONG:  # courtesies and reasons drown the clause that asks
        orders = [clause for clause in sentence.split(",|;|để") if grammar.is_order(clause)]
        rankings += [
            matcher.rank(_list_words(clause)) for clause in orders[:2] if clause.tokens[_SHORT:]
        ]
    has_item = sentence.find(ITEM)
    unnamed = {"unit": not has_units, "item": not has_item}
    best = max(rankings, key=lambda ranking: ranking[0].score)
    matches = [match for match in best if not unnamed.get(match.intent)]
    if not has_item and not has_units and matches[0].score < BY_TITLE:
        facts.named_item, share = facts.find_title(_list_words(sentence))
        if facts.named_item:
            matches.append(Match("item", BY_TITLE * share**2, ()))
    return sorted(matches, key=lambda match: -match.score)


def _note_slots(
    facts: Facts, sentence: Sentence, last: Exchange, intent: str, *, is_follow_up: bool
) -> None:
    """Note what the sentence names; a follow-up keeps the rest from the last exchange."""
    units, is_own = sentence.list_values(UNIT), speaks_of_self(sentence)
    leans = is_follow_up or leans_on_last(sentence)
    if units and is_own and facts.unit and sentence.find("và|với|hơn|so"):
        units.insert(0, facts.unit)
    elif not units and sentence.find(THEM):
        units = last.list_units(facts)
    elif not units and leans and not is_own and intent in _OF_UNITS:
        units = list(last.units)
    if codes := sentence.list_values(ITEM):
        facts.named_item = facts.find_item(codes[0])
    elif intent in _BY_SUBJECT:
        is_short = intent == "evidence" and not sentence.tokens[_SHORT:]
        points_at_item = sentence.find("(?:mục|tiêu chí|vào) (?:này|đó|đấy|ấy)")
        facts.named_item = facts.find_subject(sentence) or (
            last.item if points_at_item or is_short else 0
        )
    key = read_period_key(sentence) if sentence.find(PERIOD) else last.period if leans else ""
    facts.focus(tuple(dict.fromkeys(units)), key)


def _offer(facts: Facts, matches: list[Match], *, is_clear: bool) -> Request:
    offers: dict[str, Button] = {}
    barred = None
    for match in matches:
        targets = load_intents()[match.intent].targets
        if target := next((option for option in targets if not facts.find_lack(option)), None):
            offer = facts.make_button(target)
            offers.setdefault(offer.to, offer)
        elif match is matches[0] and is_clear:
            barred = targets[-1], facts.find_lack(targets[-1])
        if len(offers) == OFFERED:
            break
    intents = tuple(candidate.intent for candidate in matches[: 1 if is_clear else OFFERED])
    is_sure = is_clear and not barred
    return Request(
        matches[0].score, tuple(offers.values()), is_sure, barred=barred, intents=intents
    )


def _list_strangers(facts: Facts, sentence: Sentence, request: Request) -> tuple[str, ...]:
    """List the bodies outside the cluster, if the request can only be about members."""
    strangers = sentence.list_values(names.STRANGER)
    is_of_members = not _OF_UNITS.isdisjoint(request.intents)
    return tuple(strangers) if strangers and is_of_members and not facts.votes else ()


def _list_unused(facts: Facts, sentence: Sentence, request: Request) -> tuple[str, ...]:
    """List the slots that were said and that the screen to be opened does not take."""
    names_something = any(token.value is not None for token in sentence.tokens)
    # While a vote is open, a name may be somebody's choice, which is never repeated.
    if not request.is_sure or request.intents == ("rule",) or not names_something or facts.votes:
        return ()
    targets = load_intents()[request.intents[0]].targets
    target = next(option for option in targets if not facts.find_lack(option))
    if target.to.startswith("ask.answer"):  # an answer names what it is about
        return tuple(
            sentence.list_typed(UNIT)[len(facts.named_units) :][:3] if facts.named_units else ()
        )
    takes = {
        UNIT: {"named_unit", "named_sheet"},
        ITEM: {"named_item"},
        PERIOD: {"period", "table", "sheet", "half", "year"},
    }
    unused = [slot for slot, facts_of in takes.items() if facts_of.isdisjoint(target.needs)]
    is_about_today = request.intents[0] in ("tasks", "score", "calendar", "help", "home")
    return tuple(sentence.list_typed(*unused, *(() if is_about_today else TIMES)))
