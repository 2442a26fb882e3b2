"""Serve what the chair types about the room: who is absent, and who has not raised a hand.

A report is only read back. Her screen has no field for it, so that she can still type any other
request.
"""

import re
from collections.abc import Mapping

from handlers.intents.current_screen import Reply, TypingPlace
from handlers.intents.facts import Facts
from handlers.intents.parsing.unit_lists import (
    ATTENDANCE,
    HANDS,
    NAMES_ONLY,
    PRESENT,
    UnitList,
    Vocabulary,
    parse_unit_list,
    resembles_unit_list,
)
from handlers.intents.request import LONGEST
from handlers.toolkit.route import get_route_name, pack, unpack
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.voting.casting.divided_hands import (
    complete_hands,
    decode_hands,
    encode_hands,
    list_item_ids,
)
from handlers.voting.casting.show_of_hands_view import is_raised, number_units
from handlers.voting.chair_screen.chair_view import load_meeting_step
from handlers.voting.chair_screen.step_panels import may_call_roll
from handlers.voting.wording.unit_numbers import (
    decode_numbers,
    encode_numbers,
    number_invited_units,
    number_voting_units,
)
from models.meetings.queries.rollcall import RollUnit
from models.people.queries.members import list_member_units
from models.shared.text import allow_bare_letters
from models.voting.queries.hall.show_of_hands import ShowOfHands, load_show_of_hands
from models.voting.rules.motion import NO, Method

_ITEM = re.compile(allow_bare_letters("(?:nội dung|item)") + r" ([0-9]{1,2})\b", re.IGNORECASE)


def serve_room_report(turn: Turn, place: TypingPlace) -> Reply | None:
    """Lead to the read-back of a roll call or of hands; None for any other text."""
    if len(turn.text) > LONGEST:
        return None
    return _serve_hands(turn, place) or _serve_attendance(turn, place)


def _serve_attendance(turn: Turn, place: TypingPlace) -> Reply | None:
    is_read_back = get_route_name(place.route) == "chair.absent"
    ticks = (action.to for action in place.actions if action.to.startswith("chair.tick:"))
    roll_route = place.route if is_read_back else next(ticks, "")
    is_asked = bool(roll_route)
    meeting_id = int(unpack(roll_route)[1][0]) if is_asked else _find_meant_meeting(turn, place)
    if meeting_id is None:
        return None
    context = load_meeting_step(turn, meeting_id)
    if not may_call_roll(context):
        return None

    units = number_invited_units(turn, context.conference)
    members = list_member_units(turn.session, context.conference.cluster.id, turn.today)
    report = parse_unit_list(turn.text, ATTENDANCE, members, units)
    if report is None:
        return _ask_again(turn, place, ATTENDANCE) if is_asked else None
    if not (is_asked or any(report.states.values())):
        return None

    read_back = decode_numbers(unpack(place.route)[1][1]) if is_read_back else None
    absent = _find_absent(report, units, read_back)
    return pack("chair.absent", meeting_id, encode_numbers(absent))


def _find_absent(
    report: UnitList, units: Mapping[int, RollUnit], read_back: set[int] | None
) -> set[int]:
    """Return the numbers of the units that are absent after a report.

    Naming who is missing says that the other expected units have come. An arrival, or a correction
    of a unit that is recorded already, says nothing about the others.
    """
    present = {number for number, state in report.states.items() if state == PRESENT}
    missing = report.states.keys() - present
    unrecorded = {number for number, unit in units.items() if unit.here is None}

    if report.covers_rest or (missing & unrecorded and not report.is_addition):
        others = {number for number in unrecorded if not units[number].is_expected}
    else:
        others = unrecorded if read_back is None else read_back
    return (others | missing) - present


def _find_meant_meeting(turn: Turn, place: TypingPlace) -> int | None:
    """Return the meeting that a text on attendance is about, if no roll call is on screen.

    Return None unless the writer may remind units, and the screen waits for nothing else.
    """
    if place.asks or place.holds_input or place.is_ballot:
        return None
    facts = Facts(turn)
    is_meant = facts.look_up("remind") and resembles_unit_list(turn.text, ATTENDANCE)
    return (facts.sitting or facts.meeting) if is_meant else None


def _serve_hands(turn: Turn, place: TypingPlace) -> Reply | None:
    motion_id = _find_shown_vote(place)
    if motion_id is None:
        return None
    state = load_show_of_hands(turn.session, turn.me, motion_id, turn.now)
    vote = state.board.progress
    if not vote.takes_votes(turn.now):
        return None

    if item := _ITEM.match(turn.text):
        items = dict(enumerate(list_item_ids(turn, vote), 1))
        if int(item[1]) not in items:
            return _ask_again(turn, place, HANDS)
        state = load_show_of_hands(turn.session, turn.me, items[int(item[1])], turn.now)
        return _serve_exceptions(turn, place, state, turn.text[item.end() :])

    if get_route_name(place.asks) == "hands.typed":
        return _serve_raised_hands(turn, state, answer=unpack(place.asks)[1][1])
    return _serve_exceptions(turn, place, state, turn.text)


def _serve_raised_hands(turn: Turn, state: ShowOfHands, answer: str) -> str | None:
    """Return the route that reads back the units which have raised a hand for one answer.

    That is the `answer` or candidate that the screen asks about, unless the text names another
    answer.
    """
    vote = state.board.progress
    members = list_member_units(turn.session, vote.cluster_id, turn.today)
    units = number_units(state)
    if report := parse_unit_list(turn.text, NAMES_ONLY, members, units):
        return pack("hands.show", vote.motion_id, answer, encode_numbers(report.states))

    # “Hàm Rồng đồng ý” (Hàm Rồng agrees) and “tất cả đồng ý” (all agree) name their own answer, and
    # add to its hands.
    report = parse_unit_list(turn.text, HANDS, members, units)
    if report is None or vote.method is not Method.APPROVE:
        return None
    hands = report.states or complete_hands(state, {})
    answers = set(hands.values())
    if len(answers) != 1 or "" in answers:
        return None
    answer = answers.pop()
    raised = {number for number, unit in units.items() if is_raised(state, unit, answer)}
    return pack("hands.show", vote.motion_id, answer, encode_numbers(raised | hands.keys()))


def _find_shown_vote(place: TypingPlace) -> int | None:
    """Return the vote whose hands can be entered from the screen."""
    name = get_route_name(place.route)
    if name in ("hands.show", "hands.divided"):
        return int(unpack(place.route)[1][0])
    if name not in ("chair.show", "voting.show", "voting.waiting"):
        return None
    # A latecomer's row may be about another vote.
    links = sorted(place.buttons, key=lambda link: link.role == "entry")
    return next(
        (int(unpack(link.to)[1][0]) for link in links if link.to.startswith("hands.show:")), None
    )


def _serve_exceptions(
    turn: Turn, place: TypingPlace, state: ShowOfHands, text: str
) -> Reply | None:
    vote = state.board.progress
    if vote.method is not Method.APPROVE:
        return None

    members = list_member_units(turn.session, vote.cluster_id, turn.today)
    report = parse_unit_list(text, HANDS, members, number_voting_units(vote))
    if not vote.is_by_hands:
        if report is None or not any(report.states.values()):
            return None
        notice = turn.t(
            "⚠️ Nothing was recorded: in this vote, each unit votes on its own phone. For a unit "
            "that cannot, choose “Record a show of hands”."
        )
        return place.redraw().with_notice(notice)
    if report is None:
        return _ask_again(turn, place, HANDS)

    hands = complete_hands(state, _merge_with_read_back(place, vote.motion_id, report))
    return pack("hands.divided", vote.motion_id, *encode_hands(hands))


def _merge_with_read_back(place: TypingPlace, motion_id: int, report: UnitList) -> dict[int, str]:
    """Return each named unit's answer, added to the answers that are being read back.

    A report that lists anew who disagrees, or that speaks of all the rest, replaces them instead.
    """
    named = {number: answer or NO for number, answer in report.states.items()}
    is_new_list = report.covers_rest or (NO in named.values() and not report.is_addition)
    if is_new_list or not place.route.startswith(f"hands.divided:{motion_id}:"):
        return named
    _, in_favour, against = unpack(place.route)[1]
    return decode_hands(in_favour, against) | named


def _ask_again(turn: Turn, place: TypingPlace, vocabulary: Vocabulary) -> Screen | None:
    if not resembles_unit_list(turn.text, vocabulary):
        return None
    return place.redraw().with_notice(
        turn.t(
            "⚠️ Nothing is recorded: it is not clear which units you mean. "
            "Send their names or numbers again."
        )
    )
