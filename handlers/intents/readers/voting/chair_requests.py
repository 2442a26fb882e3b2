"""Serve the chair's orders that are matched by their exact words, and never guessed.

Examples are “bắt đầu họp” (start the meeting) and “giơ tay” (by show of hands).
"""

from handlers.intents.commands.free_text import find_meeting_kind
from handlers.intents.current_screen import Reply, TypingPlace
from handlers.intents.facts import Facts
from handlers.intents.parsing.unit_lists import NAMES_ONLY, parse_unit_list
from handlers.intents.request import LONGEST
from handlers.intents.typed_confirmations import TypedPress
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.route import pack, unpack
from handlers.toolkit.turn import Turn
from handlers.voting.chair_screen.chair_view import load_meeting_step
from handlers.voting.conference.chair_routes import is_chair_step
from models.autopilot.queries.ended_reviews import ASKED_WITHIN
from models.meetings.queries.meeting_year import choose_meeting_year
from models.meetings.queries.past_meeting import (
    find_passed_conference,
    find_unclosed_meeting,
    identify_occasion,
)
from models.meetings.tables import MeetingKind
from models.people.queries.members import list_member_units
from models.shared.dates import get_local_date
from models.shared.grammar.vocabulary import OPENING, POLITE
from models.voting.rules.voting_method import Manner
from models.year.queries.calendar import load_year_calendar
from models.year.queries.calendar_state import MEETING_OF

_FILLERS = f"{POLITE}|{OPENING}|bây giờ|chúng ta|ta|xin|thôi|nào|ngay|hôm nay|now"
_START = (
    "^(?:(?:bắt đầu|khai mạc|tiến hành) (?:(?:cuộc |buổi |phiên )?họp|hội nghị)|khai mạc"
    "|(?:start|begin) (?:the )?(?:meeting|conference))$"
)
_KIND = "(?: (?:trù bị|sơ kết|tổng kết|ký(?: kết)? giao ước))?"
_MEETING = f"(?:(?:cuộc |buổi )?họp|hội nghị){_KIND}"
_HELD = (
    f"^(?:(?:cụm |khối )?(?:đã {_MEETING}(?: xong)?(?: rồi)?"
    f"|{_MEETING} (?:(?:đã )?xong(?: rồi)?|rồi))"
    f"|(?:.*(?<!không )(?<!chưa )muốn )?(?:ghi|nhập) lại (?:kết quả )?{_MEETING}"
    "|we have met|write up the meeting)$"
)
_MINUTES = f"^(?:ghi(?: lại)?|viết|lập) biên bản(?: {_MEETING}|{_KIND})$"
_MANNERS = {
    Manner.HANDS: "giơ tay|hands",
    Manner.PHONES: "điện thoại|phones?",
    Manner.PAPER: "phiếu giấy|paper",
    Manner.NAMED: "điện thoại|phones?|ghi tên|công khai|name",
}


def serve_chair_request(turn: Turn, place: TypingPlace) -> Reply | TypedPress | None:
    """Serve one of these orders from the head; None for any other text or writer."""
    sentence = Sentence.read(turn.text[:LONGEST]).drop(_FILLERS)
    if place.asks.startswith("schedule.day") and sentence.find(_HELD):
        return _choose_past_meeting(Facts(turn), sentence)
    # In a field, “Khai mạc” (opening) may be a line of the programme.
    if place.asks or (place.holds_input and not place.is_ballot):
        return None

    if sentence.find(_START):
        return _find_todays_meeting(Facts(turn))
    if sentence.find(_HELD):
        return _choose_past_meeting(Facts(turn), sentence)
    if sentence.find(_MINUTES) and not is_chair_step(place.route):
        return _find_past_meeting(Facts(turn), sentence)
    return _find_manner_button(sentence, place) or _find_nomination(turn, place)


def _find_todays_meeting(facts: Facts) -> str | None:
    """Return the route to today's meeting, also if only the year's calendar has it."""
    turn = facts.turn
    is_head = facts.look_up("manage")
    if not (is_head or facts.look_up("take_chair")):
        return None

    if is_head and not (facts.coming and get_local_date(facts.coming.starts_at) == turn.today):
        calendar = load_year_calendar(turn.session, facts.cluster, facts.year, turn.now)
        for step, kind in MEETING_OF.items():
            state = calendar.get_state(step)
            if not state.done and get_local_date(state.at) == turn.today:
                return pack("chair.new", facts.cluster, kind.value)
    return pack("chair.show", facts.chaired) if facts.chaired else None


def _choose_past_meeting(facts: Facts, sentence: Sentence) -> str | None:
    """Return the route that writes up a meeting, or else asks for its kind."""
    if not facts.look_up("manage"):
        return None
    if route := _find_past_meeting(facts, sentence):
        return route

    turn = facts.turn
    kind = MeetingKind(find_meeting_kind(sentence))
    if kind is MeetingKind.THEMATIC:
        return pack("meeting.past", facts.cluster)
    year = choose_meeting_year(turn.session, facts.cluster, kind, turn.now)
    return pack("writeup.show", facts.cluster, kind, year, 0)


def _find_past_meeting(facts: Facts, sentence: Sentence) -> str | None:
    """Return the route that writes up a meeting that has lately passed, of any kind it names."""
    turn = facts.turn
    if not facts.look_up("manage"):
        return None
    meeting = find_unclosed_meeting(turn.session, facts.cluster, turn.now, ASKED_WITHIN)
    occasions = (
        identify_occasion(meeting) if meeting else None,
        find_passed_conference(turn.session, facts.cluster, turn.now, ASKED_WITHIN),
    )
    kind = find_meeting_kind(sentence)
    fitting = (x for x in occasions if x and kind in (x.kind, MeetingKind.THEMATIC))
    return next((pack("writeup.show", *occasion) for occasion in fitting), None)


def _find_manner_button(sentence: Sentence, place: TypingPlace) -> TypedPress | None:
    """Return the press that chooses a manner of voting, which reaches nobody and can be undone."""
    for action in place.actions:
        if action.to.startswith("chair.manner:"):
            words = _MANNERS[Manner(action.to.rpartition(":")[2])]
            if sentence.find(f"^(?:(?:biểu quyết|bầu|vote) )?(?:(?:bằng|by|on) )?(?:{words})$"):
                return TypedPress(action.to)
    return None


def _find_nomination(turn: Turn, place: TypingPlace) -> TypedPress | str | None:
    """Return the press that nominates the one unit that a text names.

    A unit that is already nominated stays so, although its button would withdraw it. If the unit
    has no button here, return the route to the list of nominees.
    """
    routes = [action.to for action in place.actions if action.to.startswith("chair.nominate:")]
    if not routes or "?" in turn.text or len(turn.text) > LONGEST:
        return None

    conference = load_meeting_step(turn, int(unpack(routes[0])[1][0])).conference
    members = list_member_units(turn.session, conference.cluster.id, turn.today)
    # Under keys that nobody can type: this screen does not number the units as the roll does.
    units = {-unit.unit_id: unit for unit in conference.units}
    named = parse_unit_list(turn.text, NAMES_ONLY, members, units)
    if named is None or len(named.states) != 1:
        return None

    [key] = named.states
    for route in routes:
        unit_id, stands = map(int, unpack(route)[1][2:4])
        if unit_id == units[key].unit_id:
            return TypedPress(route) if stands else place.route
    return pack("chair.nominees", conference.meeting_id)
