"""Read an order's secrecy, deadline, units and points, for a decision that is yet to be picked.

A decision has its own title, so no word of the order has to be spared as part of a question.
"""

from datetime import datetime, timedelta

from handlers.intents.commands.free_text import ABOUT_DEADLINE, MARKS_DEADLINE
from handlers.intents.commands.slot_filling import read_duration
from handlers.intents.commands.vote_question import cut_off_order, quote_secrecy
from handlers.intents.facts import Facts
from handlers.intents.parsing.slots import mark_slots
from handlers.intents.score_sentence import read_score_sentence
from handlers.toolkit.grammar.dates_and_times import DEADLINE_HOURS, TIMES, read_moment
from handlers.toolkit.grammar.examples import UNIT
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.route import encode_moment
from handlers.voting.opening_preview.ordered_terms import OrderedChange, OrderedTerms
from models.shared.refusals import Refusal
from models.voting.actions.opening import check_closing_time
from models.voting.rules.motion import MotionKind
from models.voting.rules.stated_terms import quote_majority

_TIME = f"(?:{'|'.join(TIMES)})"
_MOMENT = f"(?:(?:{ABOUT_DEADLINE}|ngày|,|:) ){{0,3}}{_TIME}"
_DEADLINE = (
    f"(?:{MARKS_DEADLINE}|thời gian)(?: {_MOMENT}){{1,3}}"
    f"|(?:(?:sáng|trưa|chiều) )?{_TIME}(?: {_MOMENT})? (?:thì )?(?:chốt|đóng|kết thúc)"
)
_OFFICES = {
    MotionKind.HEAD: "(?:cụm|khối) trưởng|trưởng (?:cụm|khối)|(?<!deputy )head",
    MotionKind.DEPUTY: "phó|deputy",
}
_PASSED_OVER = f"(?:thay(?: cho| thế)?|trừ|không phải) {UNIT}"
_LONGEST_CHANGE = 400
"""A longer order is not searched for a change of points."""


def read_ordered_terms(facts: Facts) -> OrderedTerms:
    """Read the terms of the order that has just been typed."""
    sentence = mark_slots(facts, facts.turn.text)
    clause = sentence.find(_DEADLINE)
    deadline = sentence.extract(clause) if clause else sentence.cut(0, 0)
    minutes, until = _read_deadline(deadline, facts.turn.written)
    return OrderedTerms(
        secrecy=quote_secrecy(sentence),
        deadline=deadline.typed,
        minutes=minutes,
        until=encode_moment(until) if until else "",
        units=sentence.drop(_PASSED_OVER).list_values(UNIT),
        elections=[kind.value for kind, office in _OFFICES.items() if sentence.find(office)],
        change=_read_change(facts) or (),
        majority=quote_majority(facts.turn.text),
    )


def _read_change(facts: Facts) -> OrderedChange | None:
    """Read an order's change of one unit's points. If it is unclear, she is asked step by step."""
    matter = cut_off_order(Sentence.read(facts.turn.text))
    if facts.latest is None or not matter.tokens or len(matter.text) > _LONGEST_CHANGE:
        return None

    try:
        sentence = read_score_sentence(facts, matter.typed_with_rest, facts.latest.id)
        if sentence is None:
            return None
        sentence.refuse_further_changes()
        change = sentence.read_possible_change()
    except Refusal:
        return None

    sheet_id = sentence.opened.sheet.id
    if change is None:
        return OrderedChange(sheet_id)
    ruling = change.ruling
    return OrderedChange(sheet_id, change.number, ruling.value, ruling.reason, ruling.choices)


def _read_deadline(words: Sentence, now: datetime) -> tuple[int, datetime | None]:
    """Return a deadline's minutes or its moment; neither if no vote can have it."""
    minutes = read_duration(words)
    try:
        until = None if minutes else read_moment(words, now, DEADLINE_HOURS)
        check_closing_time(until or now + timedelta(minutes=minutes), now)
    except Refusal:
        return 0, None
    return minutes, until
