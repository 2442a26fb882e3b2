"""Read an order's secrecy, deadline and units, for a decision that the head has yet to pick.

A decision has its own title, so no word of the order has to be spared as part of a question.
"""

from datetime import datetime, timedelta

from handlers.intents.commands.free_text import ABOUT_DEADLINE, MARKS_DEADLINE
from handlers.intents.commands.slot_filling import DEADLINE_HOURS, read_duration
from handlers.intents.commands.vote_question import quote_secrecy
from handlers.intents.definitions import UNIT
from handlers.intents.facts import Facts
from handlers.intents.parsing.dates_and_times import TIMES, read_moment
from handlers.intents.parsing.sentence import Sentence
from handlers.intents.parsing.slots import mark_slots
from handlers.route import encode_moment
from handlers.voting.deciding.ordered_terms import OrderedTerms
from models.shared.refusals import Refusal
from models.voting.actions.opening import check_closing_time
from models.voting.rules.motion import MotionKind

_TIME = f"(?:{'|'.join(TIMES)})"
_MOMENT = f"(?:(?:{ABOUT_DEADLINE}|ngày|,|:) ){{0,3}}{_TIME}"
_DEADLINE = (
    f"(?:{MARKS_DEADLINE}|thời gian|deadline|until|before|by)(?: {_MOMENT}){{1,3}}"
    f"|(?:(?:sáng|trưa|chiều) )?{_TIME}(?: {_MOMENT})? (?:thì )?(?:chốt|đóng|kết thúc)"
)
_OFFICES = {
    MotionKind.HEAD: "(?:cụm|khối) trưởng|trưởng (?:cụm|khối)|(?<!deputy )head",
    MotionKind.DEPUTY: "phó|deputy",
}
_PASSED_OVER = f"(?:thay(?: cho| thế)?|trừ|không phải) {UNIT}"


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
    )


def _read_deadline(words: Sentence, now: datetime) -> tuple[int, datetime | None]:
    """Return a deadline's minutes or its moment; neither if no vote can have it."""
    minutes = read_duration(words)
    try:
        until = None if minutes else read_moment(words, now, DEADLINE_HOURS)
        check_closing_time(until or now + timedelta(minutes=minutes), now)
    except Refusal:
        return 0, None
    return minutes, until
