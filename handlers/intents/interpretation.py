"""Work out what a sentence comes to if it has a given intent: a command, an answer or a screen."""

from dataclasses import dataclass, replace
from itertools import takewhile

from handlers.intents.answering.guides import link_guide
from handlers.intents.answering.small_talk import Remark
from handlers.intents.classifier.models import SURE
from handlers.intents.commands import confirmation
from handlers.intents.commands.command import Command
from handlers.intents.commands.free_text import EVERYBODY, find_meeting_kind
from handlers.intents.commands.slot_filling import read_command
from handlers.intents.conference_days import link_conference_day, link_review_question
from handlers.intents.definitions import IntentTarget, load_intents
from handlers.intents.disambiguation import takes_objection_back
from handlers.intents.facts import RIGHTS, Facts
from handlers.intents.fields.item_answers import is_supposed, link_proposal
from handlers.intents.follow_ups import (
    OWN_UNIT,
    LastQuestion,
    keeps_previous_period,
    speaks_of_self,
)
from handlers.intents.parsing import names, sentence_types
from handlers.intents.parsing.english_points import find_stated_points
from handlers.intents.parsing.periods import PERIOD, read_period_key, split_period_key
from handlers.intents.parsing.slots import THEM, exclude_leavers, mark_slots
from handlers.intents.parsing.unknown_names import mark_unknown_name
from handlers.intents.period_requests import link_named_period, link_opened_period
from handlers.intents.rulebook.questions import NO_ARTICLE, RuleTopic, link_rules
from handlers.intents.rulebook.subjects import find_item_subject
from handlers.scoring.sheets.answer_confirmation_view import TO_EDIT
from handlers.scoring.sheets.sheet_routes import takes_unit_totals
from handlers.toolkit.grammar.dates_and_times import TIMES
from handlers.toolkit.grammar.examples import ITEM, UNIT
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.route import get_route_name
from handlers.toolkit.screen import Button, button
from models.meetings.tables import MeetingKind
from models.year.queries.review_deadlines import REVIEW_OF

_OF_UNITS = frozenset({"points", "status", "missing", "unit"})
"""Questions that a short follow-up asks about the same units."""
_OF_MEMBERS = _OF_UNITS | {"deadline", "extensions", "appraise"}
"""Questions that cannot be about a body outside the cluster."""
_TO_UNITS = frozenset(
    {"more_time", "return_sheet", "remind", "remind_voters", "remind_invited", "announce"}
)
"""Orders that would go to all units, or to those last spoken of, if they named none."""
_OF_APPRAISED_ITEMS = frozenset({"item", "correct", "why_changed", "rule_item", "what_if"})
_OF_JUDGED_UNIT = _OF_APPRAISED_ITEMS | {"missing", "appraise", "points"}
"""Requests that are about the unit whose points are being decided on the screen."""
_OF_ITEM = frozenset({"item", "correct", "evidence", "evidence_sent"})
_OPENS_ITEM = rf"^{ITEM}$|(?:sửa|chữa|mở|chấm|nhập|điền|open|change)(?: lại)?(?: điểm)? {ITEM}"
_EDITS_ITEM = rf"(?:sửa|chữa|change)(?: lại)?(?: điểm)? {ITEM}"
ANY_UNIT = "ai|(?:đơn vị|bên|bảng|xã|trường|viện) nào"
_STAND_IN = "(?:đi|họp|dự|bỏ phiếu|biểu quyết) thay|ủy quyền"
_SOFTENING = (" mô", " hỉ", " hè", " hen", " hén")
"""Regional endings of an order, which elsewhere end a question."""
_ASKS_POLITELY = "^(?:please )?(?:(?:can|could|may|might|would) (?:we|you|it)|could|any chance)"
_IF_OF_ORDER = "^nếu(?= .+ thì (?:nhắc|giục|gia hạn|trả))"
"""This “if” begins the condition of an order, and no question."""
_ANSWERING = ("ask.answer", "ask.rule", "ask.guide")
"""The routes whose screens are a sentence with a button."""
_NAMED_DISPUTES = ("named_explanation", "named_objection")
_NAMED_ROWS = frozenset({"appraised_sheet", *_NAMED_DISPUTES})
_DICTATED_TO = ("explaining.item", "appraisal.item")
"""The screens whose fields show a sentence's rest as a draft, and never save it."""
_FIGURE = r"[0-9]\S*"
_SHORT = 5
_MIN_STATEMENT_TOKENS = 3


@dataclass(frozen=True, slots=True)
class Request:
    """What a text may mean for this person."""

    score: float = 0.0
    """The probability that the text is not an answer to an open field."""
    offers: tuple[Button, ...] = ()
    """Screens that they may open now, the likeliest first."""
    is_sure: bool = False
    """The first offer is what was meant."""
    is_refusal: bool = False
    """The text asks that something not be done."""
    barred: tuple[IntentTarget, str] | None = None
    """What was clearly meant but cannot be opened, and the fact that is lacking."""
    intents: tuple[str, ...] = ()
    """The one intent that was clearly meant, or the three likeliest, whoever may use them."""
    command: Command | None = None
    remark: Remark | None = None
    is_question: bool = False
    is_explicit: bool = False
    """It opens an item by its code or a row by its unit's name, which is as good as a press."""
    unused: tuple[str, ...] = ()
    """What was typed and matters, of which the command or the first offer knows nothing."""
    strangers: tuple[str, ...] = ()
    """Named bodies that are not in the cluster."""
    text: str = ""
    certainty: float = 0.0
    """The probability of this reading."""
    is_skip: bool = False
    """The text asks to leave the item on screen for later."""
    dictated: str = ""
    """The part of the text that is meant for the field which the first offer opens."""
    is_likelier_remark: bool = False
    """It gets choices, but more likely asks for nothing."""

    @property
    def is_understood(self) -> bool:
        """Whether it is clear what is wanted, even if it cannot be had."""
        return bool(self.is_sure or self.command or self.barred)

    @property
    def is_settled(self) -> bool:
        """Whether there is a reply that needs no asking back."""
        return bool(self.is_understood or self.remark or self.is_refusal or self.is_skip)

    @property
    def is_doubtful(self) -> bool:
        """Whether it cannot be had, or leaves a slot unexplained: both hint at a wrong guess."""
        lacks_article = any(
            offer.to.endswith(f"{RuleTopic.REGULATION}:{NO_ARTICLE}") for offer in self.offers
        )
        return bool(
            self.barred or lacks_article or (not self.offers if self.command else self.unused)
        )

    @property
    def is_clear(self) -> bool:
        """Whether the words alone say so, and the reading was not chosen for want of a better."""
        return self.certainty >= SURE

    @property
    def is_answered(self) -> bool:
        """Whether it is served by a sentence."""
        return self.is_sure and get_route_name(self.offers[0].to) in _ANSWERING

    @property
    def outcome(self) -> object:
        """What two readings have in common if they get the same reply."""
        if self.command:
            return self.command.verb
        return self.offers[0].to if self.offers else (bool(self.remark), self.is_skip, self.intents)


def read_as_intent(facts: Facts, sentence: Sentence, last: LastQuestion, intent: str) -> Request:
    """Read a sentence as if its intent were known. What it names is noted in `facts`."""
    plain = Request(text=sentence.typed)
    is_question = sentence_types.is_question(sentence)
    if not is_question and (
        proposal := link_proposal(facts, sentence, last, intent)
        or _link_stated_points(facts, sentence, last, intent)
    ):
        return replace(plain, offers=(proposal,), is_sure=True, intents=("correct",))
    if intent not in load_intents():
        remark = Remark(intent) if intent in list(Remark) else None
        return replace(
            plain, remark=remark, is_refusal=intent == "refusal", is_skip=intent == "skip"
        )
    plain = replace(plain, intents=(intent,), is_question=is_question)
    if not load_intents()[intent].is_about_scores:
        sentence = exclude_leavers(facts, sentence)
    if intent in _OF_MEMBERS | _TO_UNITS and not sentence.find(EVERYBODY):
        sentence = mark_unknown_name(sentence)
    command, leftovers = read_command(facts, sentence, last, intent)
    guide = link_guide(facts, intent) if sentence_types.asks_how(sentence) else None
    asks_of_stand_in = (is_question or guide) and not command and sentence.find(_STAND_IN)
    if (intent == "substitute" or asks_of_stand_in) and facts.sitting:
        # It is too late to answer the invitation, and the rules do not say what to do now.
        intent = "substitute"
        command = None
        guide = None
    if command and not (guide and command.is_blank):
        offers = _offer_command(facts, command, intent)
        *_, ending = sentence.split(",|;")
        is_asked = sentence_types.is_question(ending.drop(_IF_OF_ORDER)) and not (
            command.text or ending.typed.endswith(_SOFTENING) or ending.find(_ASKS_POLITELY)
        )
        return replace(
            plain, command=command, offers=offers, is_question=is_asked, unused=(*leftovers,)
        )
    _note_slots(facts, sentence, last, intent)
    if _corrects_entered_total(facts, sentence, intent):
        intent = "proxy"
    if links := link_rules(facts, sentence, last, intent):
        return replace(plain, offers=links, is_sure=len(links) <= 1, is_question=True)
    return _offer_target(facts, sentence, plain, intent, guide)


def _corrects_entered_total(facts: Facts, sentence: Sentence, intent: str) -> bool:
    """Say whether a change of points is about a sheet that was entered for the named unit."""
    if intent not in ("correct", "appraise") or not sentence.find(_FIGURE):
        return False
    rows = facts.rows if facts.named_unit and facts.look_up("scoring") else ()
    return any(row.may_enter and row.proxy for row in rows if row.unit_id == facts.named_unit)


def _link_stated_points(
    facts: Facts, sentence: Sentence, last: LastQuestion, intent: str
) -> Button | None:
    """Return the button that proposes the points of a freely worded English sentence."""
    stated = find_stated_points(sentence) if intent in ("item", "correct", "answer") else None
    if stated is None or is_supposed(sentence) or {*sentence.list_values(UNIT)} - {facts.unit}:
        return None

    shown = last.item if intent == "answer" else 0
    number = find_item_subject(facts, stated.clause) or shown
    item = facts.get_item(number) if number else None
    if item is None or not item.is_given or sentence.find(ITEM):
        return None
    return link_proposal(facts, mark_slots(facts, f"{item.code} {stated.points}"), last, "item")


def _holds_its_right(facts: Facts, target: IntentTarget) -> bool:
    """Say whether a target needs a right, and the writer has it."""
    rights = RIGHTS.keys() & target.needs
    return bool(rights) and all(map(facts.look_up, rights))


def _offer_target(
    facts: Facts, sentence: Sentence, plain: Request, intent: str, guide: Button | None
) -> Request:
    """Complete a request with its intent's screen or guide, or with the reason why it is barred."""
    if intent == "open_period" and not guide and (opened := link_opened_period(facts, sentence)):
        return replace(plain, offers=(opened,), is_sure=True)
    target = facts.find_target(intent)
    if target is None:
        targets = load_intents()[intent].targets
        # Whoever has the right for one of them must not be told that she lacks another's.
        own = [x for x in targets if _holds_its_right(facts, x)]
        plainest = (own or targets)[-1]
        return replace(plain, barred=(plainest, facts.find_lack(plainest)))
    link = guide if guide and not facts.named_item else facts.make_button(target)
    if link.to.startswith("period.new") and (
        named := link_named_period(facts, sentence, link.label)
    ):
        link, unused = named
        return replace(plain, offers=(link,), is_sure=True, unused=tuple(unused))
    if intent == "schedule" and link is not guide:
        link = link_review_question(facts, sentence, link.label) or link
    if link.to.startswith("sheet.item") and sentence.find(_EDITS_ITEM):
        link = button(link.label, *link.to.split(":"), *TO_EDIT)
    dictated = _quote_after_item(sentence) if link.to.startswith(_DICTATED_TO) else ""
    if link.to.startswith("appraisal.item") and (stated := find_stated_points(sentence)):
        dictated = " because ".join(filter(None, (stated.points, stated.reason)))
    if takes_unit_totals(link.to) and sentence.find(UNIT) and not plain.is_question:
        dictated = _drop_opening_remarks(sentence)
    return replace(
        plain,
        offers=(link,),
        is_sure=True,
        dictated=dictated,
        is_explicit=not _NAMED_ROWS.isdisjoint(target.needs)
        or (intent in ("item", "correct") and bool(sentence.find(_OPENS_ITEM))),
        unused=() if dictated else _list_unused(facts, sentence, intent, target),
        strangers=_list_strangers(sentence, intent),
    )


def _drop_opening_remarks(sentence: Sentence) -> str:
    """Return a text without its first clauses that name nothing: “gõ nhầm, …” (I mistyped, …)."""
    opening = takewhile(lambda token: token.value is None, sentence.tokens)
    ends = [place for place, token in enumerate(opening, 1) if token.word in (",", ";", ":")]
    return sentence.cut(max(ends, default=0)).typed_with_rest


def _quote_after_item(sentence: Sentence) -> str:
    """Return what follows the item and its unit in “giải trình mục I.2.2: …”; empty if little."""
    address = sentence.find(
        rf"{ITEM}(?: (?:của|cho|bên))?(?: {UNIT})?(?: (?P<sign>(?:, )?vì|[,;:]|là))?"
    )
    rest = sentence.cut(sentence.locate(address)[1]) if address else sentence.cut(0, 0)
    is_statement = (
        address and (address["sign"] or len(rest.tokens) >= _MIN_STATEMENT_TOKENS) and rest.tokens
    )
    return rest.typed_with_rest if is_statement and not sentence_types.is_question(rest) else ""


def _offer_command(facts: Facts, command: Command, intent: str) -> tuple[Button, ...]:
    """Return the button that reads the text again as this command; none if it is not allowed.

    A conference that has only a date is moved in the calendar instead.
    """
    if link := link_conference_day(facts, command):
        return (link,)
    if confirmation.find_unmet_precondition(facts, command):
        return ()
    return (button(confirmation.KINDS[command.verb].name(facts).striptags(), "ask.take", intent),)


def _note_slots(facts: Facts, sentence: Sentence, last: LastQuestion, intent: str) -> None:
    """Note what the sentence names; a follow-up keeps the rest from the last exchange."""
    units = sentence.list_values(UNIT)
    is_own = speaks_of_self(sentence)
    is_judging = last.appraised_sheet or (intent == "why_changed" and last.dispute)
    if is_judging and intent in _OF_APPRAISED_ITEMS:
        is_own = bool(sentence.find(OWN_UNIT))  # a mere “tôi” is the appraiser
    leans = keeps_previous_period(sentence)
    if intent == "late" and sentence.find(f"(?:ngoài|trừ)(?: bên)? {UNIT}"):
        units = []
    elif units and is_own and facts.unit and sentence.find("và|với|hơn|so"):
        units.insert(0, facts.unit)
    elif not units and sentence.find(THEM):
        units = last.list_units(facts)
    elif not (units or is_own or sentence.find(ANY_UNIT)) and intent in _OF_JUDGED_UNIT:
        units = last.list_judged_units(facts)
    if not units and leans and not is_own and intent in _OF_UNITS:
        units = list(last.units)
    facts.is_about_own_unit = is_own or bool(sentence.find("(?:muốn|xin|cần) giải trình"))
    kind = find_meeting_kind(sentence) if intent == "minutes" else ""
    facts.named_meeting = "" if kind == MeetingKind.THEMATIC else kind
    if intent == "change_meeting":
        facts.coming = facts.find_meeting_to_move(find_meeting_kind(sentence))
    facts.asks_if_done = sentence_types.is_question(sentence) and bool(
        sentence.find("chưa|giải trình")
    )
    facts.withdraws_objection = intent == "objections" and takes_objection_back(sentence)
    implied_key = last.period if leans else ""
    key = read_period_key(sentence) if sentence.find(PERIOD) else implied_key
    key = _add_named_review(sentence, key) if intent == "next_meeting" else key
    # In a supposed result, “hồi tháng 6” tells when it happened, and names no period.
    facts.focus(tuple(dict.fromkeys(units)), "" if intent == "what_if" else key)
    _note_item(facts, sentence, last, intent)


def _note_item(facts: Facts, sentence: Sentence, last: LastQuestion, intent: str) -> None:
    """Note the item that the sentence names by its code or in words, or points back to."""
    if codes := sentence.list_values(ITEM):
        facts.named_item = facts.find_item(codes[0], last.beside)
    elif intent == "appraise" and sentence.is_english:
        stated = find_stated_points(sentence)
        facts.named_item = find_item_subject(facts, stated.clause if stated else sentence)
    elif intent in _OF_ITEM and not facts.named_item:
        is_short = intent == "item" and len(sentence.tokens) <= _SHORT
        points_back = sentence.find("(?:mục|tiêu chí|vào|cái|chỗ) (?:này|đó|đấy|ấy)")
        facts.named_item = find_item_subject(facts, sentence) or (
            last.item if points_back or is_short or intent == "evidence" else 0
        )
        facts.named_item = facts.named_item or (last.corrected if intent == "correct" else 0)


def _list_strangers(sentence: Sentence, intent: str) -> tuple[str, ...]:
    """List the bodies outside the cluster, if the request can only be about members."""
    strangers = sentence.list_values(names.STRANGER)
    return tuple(strangers) if intent in _OF_MEMBERS else ()


def _add_named_review(sentence: Sentence, key: str) -> str:
    """Return a period's key with the review whose conference the sentence names, if any."""
    kind = find_meeting_kind(sentence)
    year, _ = split_period_key(key)
    keys = (f"{year}-{code.value}" for code, review in REVIEW_OF.items() if review.kind == kind)
    return next(keys, key)


def _list_unused(
    facts: Facts, sentence: Sentence, intent: str, target: IntentTarget
) -> tuple[str, ...]:
    """List the slots that were said and that the screen to be opened does not take."""
    names_something = any(token.value is not None for token in sentence.tokens)
    if not names_something or target.to.startswith("ask.rule"):
        return ()
    if target.to.startswith("ask.answer"):  # an answer names what it is about
        unused_units = (
            sentence.list_typed(UNIT)[len(facts.named_units) :][:3]
            if facts.named_units and not facts.votes
            else ()
        )
        return tuple(unused_units)
    takes = {
        UNIT: {"named_unit", "named_sheet", *_NAMED_ROWS},
        ITEM: {"named_item", *_NAMED_DISPUTES},
        PERIOD: {"period", "table", "sheet", "half", "year", "closing_year", "held"},
    }
    # While a vote is open, a name may be somebody's choice, which is never repeated.
    if facts.named_units == (facts.unit,) or facts.votes:
        del takes[UNIT]
    if not facts.named_period:  # “năm nay” is what every screen shows
        del takes[PERIOD]
    unused = [slot for slot, facts_of in takes.items() if facts_of.isdisjoint(target.needs)]
    is_about_today = intent in ("tasks", "score", "calendar", "help", "home")
    further = sentence.list_typed(UNIT)[1:] if UNIT in takes and UNIT not in unused else []
    return (*sentence.list_typed(*unused, *(() if is_about_today else TIMES)), *further)
