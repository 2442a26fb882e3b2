"""Read new days or a new hour for a schedule, which the head types at the card of her reminders.

For example “10 and 2 days before, at 14:00”, “trước 2 và 1 tuần”, “ngày 11 và 14/11” or “8h sáng”.
"""

import re
from dataclasses import replace
from datetime import time

from handlers.intents.current_screen import TypingPlace
from handlers.intents.readers.reminders.schedule_days import (
    count_dates,
    read_schedule_days,
    write_weeks_in_days,
)
from handlers.reminders.overview import get_selected_cluster
from handlers.reminders.schedule_change import PROPOSAL_ROUTE, ScheduleChange, propose_change
from handlers.toolkit.deadlines import read_part_of_day, read_time_of_day
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.route import is_home, unpack
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.people import access
from models.people.access import Right
from models.reminders.rules.schedule import read_days, require_reminder_hour, write_days_in_figures
from models.shared.duties import DutyKind
from models.shared.refusals import Refusal

_PLACES = ("reminders.plan:", "reminders.pending", f"{PROPOSAL_ROUTE}:")
_SCHEDULE_SCREEN = re.compile(r"ladders\.show:[0-9]+:(?P<kind>sheet|meeting)")
_NAMES_SCHEDULE = "(?:lịch nhắc|reminder schedule) (?:thành|sang|to) .*(?:trước|before)"
_LONGEST = 100
_MEETING = re.compile(r"\b(?:meetings?|h[oọ]p|h[oộ]i ngh[iị])\b", re.IGNORECASE)
_ORDER_WORD = (
    "(?:đổi|chuyển|sửa|giờ|ngày|lịch|nhắc|sang|thành|change|move|set|the|remind|reminders?|time|to"
    "|schedule|of|about|for|meeting(?= reminder))"
)
_ORDER = f"^{_ORDER_WORD}(?: {_ORDER_WORD})*"
"""Takes “đổi giờ nhắc sang”. It leaves the “tôi” of “nhắc tôi”, which asks for her own reminder."""
_UNITS = "^(?:(?:các )?đơn vị|cả cụm|cả khối|(?:all )?units|everyone)"
_HOUR_AFTER_AT = re.compile(r"(?:at|l[uú]c) ([0-9]{1,2})", re.IGNORECASE)
_NUMBER_OR_WEEKS = re.compile(r"\b(?:[0-9]+|weeks?|tu[aầ]n)\b", re.IGNORECASE)


def serve_schedule_change(turn: Turn, place: TypingPlace) -> Screen | None:
    """Read a typed change back; None for any other text, screen or reader.

    Raises ScheduleLimits, NotAReminderHour.
    """
    if len(turn.text) > _LONGEST:
        return None
    schedule_screen = _SCHEDULE_SCREEN.fullmatch(place.route)
    is_at_reminders = bool(schedule_screen) or place.route.startswith(_PLACES)
    if not (is_at_reminders or _is_order_at_home(turn, place)):
        return None

    name, args = unpack(place.route)
    cluster_id = int(args[0]) if is_at_reminders and args else get_selected_cluster(turn)
    if not access.holds_right(turn.me, cluster_id, Right.RUN):
        return None
    parts = _read_days_and_time(write_weeks_in_days(turn.text))
    if parts is None:
        return None

    change = ScheduleChange(
        DutyKind(schedule_screen["kind"]) if schedule_screen else DutyKind.SHEET
    )
    if name == PROPOSAL_ROUTE:  # a further text corrects the read-back, or adds its other half
        change = ScheduleChange.unpack(DutyKind(args[1]), args[2], int(args[3]))
    if _MEETING.search(turn.text) and change.kind is not DutyKind.MEETING:
        change = ScheduleChange(DutyKind.MEETING)

    days, at = parts
    if days:
        change = replace(change, days=read_schedule_days(turn, cluster_id, change.kind, days))
    if at:
        change = replace(change, hour=require_reminder_hour(at))
    _, packed_days, hour = change.args
    return propose_change(turn, cluster_id, change.kind, packed_days, hour)


def _is_order_at_home(turn: Turn, place: TypingPlace) -> bool:
    """Say whether a member's text at home names the schedule, and so needs no card above it."""
    if not (is_home(place.route) and turn.me.seats):
        return False
    return bool(Sentence.read(turn.text).find(_NAMES_SCHEDULE))


def _read_days_and_time(text: str) -> tuple[str, time | None] | None:
    """Find the days and the time in a text that may begin with an order, and name a meeting."""
    words = Sentence.read(text).drop(_ORDER)
    parts = _split_days_and_time(_MEETING.sub(" ", words.drop(_UNITS).typed))
    if parts is None:
        return None
    dates = count_dates(parts[0])
    if dates and _MEETING.search(text) and not Sentence.read(text).find("nhắc|remind|reminders?"):
        return None  # “họp 20/12” is the meeting's own day
    if words.find(_UNITS):
        # “Remind the units 10 days before the deadline” asks for one more reminder.
        count = dates or len(re.findall("[0-9]+", write_days_in_figures(parts[0])))
        return parts if count > 1 else None
    return parts


def _split_days_and_time(text: str) -> tuple[str, time | None] | None:
    """Split a text into a list of days and a time, in either order; None if it holds more."""
    if _is_list_of_days(text):
        return text, None

    words = text.split()
    for count in range(len(words)):
        first = " ".join(words[:count])
        second = " ".join(words[count:])
        for days, hour in ((first, second), (second, first)):
            if (not days or _is_list_of_days(days)) and (at := _read_time(hour)):
                return days, at
    return None


def _is_list_of_days(text: str) -> bool:
    """Say whether a text is meant as a list of days, even if `read_days` refuses its numbers."""
    if count_dates(text):
        return True
    try:
        read_days(_NUMBER_OR_WEEKS.sub("1", text))
    except Refusal:
        return False
    return True


def _read_time(text: str) -> time | None:
    """Read a time or a part of the day. A bare number is none, since it counts days here."""
    text = text.strip(" ,.;")
    if hour := _HOUR_AFTER_AT.fullmatch(text):
        return read_time_of_day(hour[1])
    if not text or text.isdecimal():
        return None
    return read_time_of_day(text) or read_part_of_day(text)
