"""Rules of meetings: typed details, default times, quorum and the time for roll call."""

import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from enum import StrEnum
from fractions import Fraction
from itertools import groupby

from models.meetings.refusals import AnswerByTooLate, DelegateNeeded, MeetingEndsFirst, NotAMapLink
from models.scoring.refusals import NotALink
from models.scoring.rules.evidence import is_public_link, parse_link
from models.shared.dates import (
    compute_day_end,
    find_working_day_by,
    find_working_day_from,
    get_local_date,
    parse_moment,
)
from models.shared.grammar.name_parsing import strip_name_courtesies
from models.shared.refusals import DateInPast, UnknownButton, WhyNeeded
from models.shared.text import clean_line, clean_lines, fold_text, require_reason
from models.year.rules.steps import USUAL_HOUR, make_moment_at_hour

TITLE_LIMIT = 200
PLACE_LIMIT = 300
MAP_LIMIT = 500
PROGRAMME_LIMIT = 5000
NAME_LIMIT = 120
PAPERS_AT_MOST = 10
LETTERS_OF_A_NAME = 2

DAYS_TO_ANSWER = 2
"""Answers are wanted by the end of the working day this many days before the meeting."""
DAYS_OFFERED = (7, 14, 21)
SOON = timedelta(hours=36)
"""News of a meeting that starts within this time is sent even during quiet hours."""
SHARES = ("1/2", "2/3", "3/4")
"""The shares of units that regulations ask to be present."""
USUAL_SHARE = "2/3"


class MeetingField(StrEnum):
    """The editable fields of a meeting; each value is the name of a column."""

    STARTS = "starts_at"
    ENDS = "ends_at"
    PLACE = "place"
    MAP = "map_url"
    PROGRAMME = "programme"
    TITLE = "title"
    ANSWER_BY = "answer_by"
    QUORUM = "quorum"


TIMES = frozenset({MeetingField.STARTS, MeetingField.ENDS, MeetingField.ANSWER_BY})
MAY_BE_EMPTY = frozenset(
    {MeetingField.ENDS, MeetingField.PLACE, MeetingField.MAP, MeetingField.PROGRAMME}
)
TOLD = frozenset(MeetingField) - {MeetingField.QUORUM}
"""The fields whose changes are announced to the invited units."""

Value = str | datetime | None
Changes = Mapping[MeetingField, Value]


# -- parsing ---------------------------------------------------------------------------------------


def read_part(part: MeetingField, text: str, now: datetime, starts_at: datetime) -> str | datetime:
    """Parse the text typed for one field of a meeting that begins at `starts_at`.

    Raises NotAMapLink, MeetingEndsFirst, and what the parsers of dates, links and texts raise.
    """
    if part is MeetingField.STARTS:
        return read_start(text, now)
    if part is MeetingField.ENDS:
        return read_end(text, starts_at)
    if part is MeetingField.ANSWER_BY:
        return parse_moment(text, now)
    return clean_meeting_text(part, text)


def read_start(text: str, now: datetime, hour: time = USUAL_HOUR) -> datetime:
    """Parse a meeting's start; see `choose_start` for a day without an hour. Raises DateInPast."""
    start = parse_moment(text, now)
    day = get_local_date(start)
    if start == compute_day_end(day):
        start = choose_start(day, now, hour)
    if start <= now:
        raise DateInPast(start)
    return start


def choose_start(day: date, now: datetime, hour: time = USUAL_HOUR) -> datetime:
    """Return the usual hour of a day; today, once that has passed, the next full hour."""
    start = make_moment_at_hour(day, hour)
    if start > now or day != get_local_date(now):
        return start
    next_hour = now.replace(minute=0, second=0, microsecond=0) + timedelta(hours=1)
    return min(next_hour, compute_day_end(day).replace(second=0))


def read_end(text: str, starts_at: datetime) -> datetime:
    """Parse a meeting's end; an hour alone is on the start's day. Raises MeetingEndsFirst."""
    try:
        end = parse_moment(text, starts_at)
    except DateInPast:
        raise MeetingEndsFirst(starts_at) from None
    if end <= starts_at:
        raise MeetingEndsFirst(starts_at)
    return end


def clean_meeting_text(part: MeetingField, text: str) -> str:
    """Validate a text field of a meeting, and return it as it is stored."""
    if part is MeetingField.PROGRAMME:
        return clean_lines(text, PROGRAMME_LIMIT)
    if part is MeetingField.MAP:
        return map_link(text)
    if part is MeetingField.QUORUM:
        return check_share(text)
    return clean_line(text, TITLE_LIMIT if part is MeetingField.TITLE else PLACE_LIMIT)


def check_share(text: str) -> str:
    """Return a fraction such as “2/3” unchanged; raise UnknownButton if malformed or above 1."""
    match = re.fullmatch(r"([1-9][0-9]{0,2})/([1-9][0-9]{0,2})", text)
    if not match or int(match[1]) > int(match[2]):
        raise UnknownButton
    return text


def map_link(text: str) -> str:
    """Return the text as a public https link, or raise NotAMapLink.

    A message whose button has any other link would not be delivered.
    """
    try:
        url = parse_link(clean_line(text, MAP_LIMIT))
    except NotALink:
        raise NotAMapLink from None
    if not url.lower().startswith("https://") or not is_public_link(url):
        raise NotAMapLink
    return url


def clean_substitute_name(text: str) -> str:
    """Return a substitute's cleaned name; raise DelegateNeeded if the text is no name."""
    if not text.strip():
        raise DelegateNeeded
    name = clean_line(strip_name_courtesies(text), NAME_LIMIT)
    if sum(letter.isalpha() for letter in name) < LETTERS_OF_A_NAME:
        raise DelegateNeeded
    return name


def clean_reason(text: str) -> str:
    """Validate and return the reason for an absence or a cancellation."""
    return require_reason(text, missing=WhyNeeded)


# -- moments ----------------------------------------------------------------------------------


def suggest_start_times(
    planned: date | None, now: datetime, hour: time = USUAL_HOUR
) -> list[datetime]:
    """Suggest future start times: on the calendar's day, then one to three weeks from now."""
    days = [find_working_day_by(planned)] if planned else []
    days += [
        find_working_day_from(get_local_date(now) + timedelta(days=more)) for more in DAYS_OFFERED
    ]
    moments = (make_moment_at_hour(day, hour) for day in dict.fromkeys(days))
    return [moment for moment in moments if moment > now]


def compute_usual_answer_deadline(starts_at: datetime, now: datetime) -> datetime:
    """Return the default deadline for answers: the end of the working day two days before.

    If that has passed, it is the end of today, or else the start of the meeting.
    """
    before = find_working_day_by(get_local_date(starts_at) - timedelta(days=DAYS_TO_ANSWER))
    last = (compute_day_end(before), compute_day_end(get_local_date(now)))
    return next((moment for moment in last if now < moment < starts_at), starts_at)


def add_implied_changes(
    changes: Changes, starts_at: datetime, ends_at: Value, now: datetime
) -> Changes:
    """Add what a new start implies to `changes`: a shifted end and a new answer deadline.

    Values given in `changes` take precedence. An unchanged start adds nothing.
    """
    new = changes.get(MeetingField.STARTS)
    if not isinstance(new, datetime) or new == starts_at:
        return changes
    along: dict[MeetingField, Value] = {
        MeetingField.ANSWER_BY: compute_usual_answer_deadline(new, now)
    }
    if isinstance(ends_at, datetime):
        along[MeetingField.ENDS] = ends_at + (new - starts_at)
    return along | dict(changes)


def check_times(starts_at: datetime, ends_at: Value, answer_by: Value, now: datetime) -> None:
    """Check that the start and the answer deadline lie ahead, and that the times are in order.

    Raises DateInPast, MeetingEndsFirst, AnswerByTooLate.
    """
    if starts_at <= now:
        raise DateInPast(starts_at)
    if isinstance(ends_at, datetime) and ends_at <= starts_at:
        raise MeetingEndsFirst(starts_at)
    if isinstance(answer_by, datetime) and answer_by > starts_at:
        raise AnswerByTooLate(starts_at)
    if isinstance(answer_by, datetime) and answer_by <= now:
        raise DateInPast(answer_by)


def is_soon(moments: Iterable[Value], now: datetime) -> bool:
    """Return whether one of these starts is so near that news must ignore quiet hours."""
    starts = (moment for moment in moments if isinstance(moment, datetime))
    return any(
        get_local_date(start) >= get_local_date(now) and start - now < SOON for start in starts
    )


def split_guest_names(names: str) -> tuple[str, ...]:
    """Split the semicolon-separated names of a unit's attendees."""
    return tuple(filter(None, map(str.strip, names.split(";"))))


def list_guest_names(names: str) -> list[str]:
    """List the names of a unit's attendees without their titles."""
    return [guest.partition(",")[0].strip() for guest in split_guest_names(names)]


def is_among_guests(name: str, names: str) -> bool:
    """Say whether a unit's attendees include this person; a title may follow a name."""
    return any(fold_text(guest) == fold_text(name) for guest in list_guest_names(names))


# -- quorum (túc số) -------------------------------------------------------------------------------
# The arithmetic is exact: shares are fractions, counts are whole units, nothing is rounded down.


DEFAULT_SHARE = Fraction(2, 3)
"""The quorum of most regulations, used where no valid one is given."""
_FRACTION = re.compile(r"([0-9]{1,4}) ?/ ?([0-9]{1,4})")
_PERCENT = re.compile(r"([0-9]{1,3}) ?%")
_HUNDRED = 100


def parse_share(text: str) -> Fraction | None:
    """Parse a share such as “2/3” or “70%”; None unless it is above 0 and at most 1."""
    typed_share = text.strip()
    if match := _FRACTION.fullmatch(typed_share):
        part = int(match[1])
        whole = int(match[2])
    elif match := _PERCENT.fullmatch(typed_share):
        part = int(match[1])
        whole = _HUNDRED
    else:
        return None
    return Fraction(part, whole) if 0 < part <= whole else None


def count_needed_units(share: Fraction, units: int) -> int:
    """Return the smallest number of units that is at least `share` of `units`."""
    return -(-share.numerator * units // share.denominator)


@dataclass(frozen=True, slots=True)
class Quorum:
    """A meeting's attendance and its required share, written as in the regulation: “2/3”."""

    share: str
    units: int
    present: int

    @property
    def needed(self) -> int:
        """How many units must be there."""
        return count_needed_units(parse_share(self.share) or DEFAULT_SHARE, self.units)

    @property
    def met(self) -> bool:
        """Whether enough units are present; False if none is invited."""
        return self.units > 0 and self.present >= self.needed


@dataclass(frozen=True, slots=True)
class Span:
    """A time interval that includes `since` and excludes `until`; open-ended without `until`."""

    since: datetime
    until: datetime | None = None


def find_quorate_spans(stays: Iterable[Span], enough: int) -> tuple[Span, ...]:
    """Return the intervals in which at least `enough` of the stays overlap."""
    quorate_spans: list[Span] = []
    since = None
    for at, count in _iterate_head_counts(stays):
        if count >= enough and since is None:
            since = at
        elif count < enough and since is not None:
            quorate_spans.append(Span(since, at))
            since = None
    return (*quorate_spans, Span(since)) if since is not None else tuple(quorate_spans)


def count_peak_attendance(stays: Iterable[Span]) -> int:
    """Return the highest number of units that were present at the same time."""
    return max((count for _, count in _iterate_head_counts(stays)), default=0)


def _iterate_head_counts(stays: Iterable[Span]) -> Iterator[tuple[datetime, int]]:
    """Yield each moment of an arrival or departure, with the number present from then on."""
    all_stays = tuple(stays)
    count = 0
    steps = [(stay.since, 1) for stay in all_stays]
    steps += [(stay.until, -1) for stay in all_stays if stay.until is not None]
    for at, together in groupby(sorted(steps), key=lambda step: step[0]):
        count += sum(by for _, by in together)
        yield at, count


GRACE = timedelta(minutes=5)
"""Calling the roll takes time, so a unit that is noted sooner than this is not late."""


def count_minutes_late(came_at: datetime, starts_at: datetime) -> int:
    """Return the whole minutes by which an arrival followed the start; 0 if it was on time."""
    delay = came_at - starts_at
    return delay // timedelta(minutes=1) if delay >= GRACE else 0


# -- when roll can be called ----------------------------------------------------------------------

BEFORE = timedelta(minutes=60)
"""Roll can be called this long before the meeting begins."""


def compute_roll_call_start(starts_at: datetime) -> datetime:
    """Return the earliest moment at which the roll call can be opened."""
    return starts_at - BEFORE


SAME_ROLL = timedelta(hours=4)
"""A roll call stays valid if the meeting begins at most this long after it was opened."""


def is_roll_current(opened_at: datetime, starts_at: datetime) -> bool:
    """Return whether a roll call still belongs to this start, which may have been postponed."""
    return starts_at - opened_at <= SAME_ROLL


def is_roll_time(starts_at: datetime, ends_at: datetime | None, now: datetime) -> bool:
    """Return whether roll can be called now without moving the meeting."""
    return compute_roll_call_start(starts_at) <= now < compute_roll_call_end(starts_at, ends_at)


LONGEST_MEETING = timedelta(hours=12)
"""A meeting that has been open for so long is over, although nobody has closed it."""
REOPENED = "meeting-reopened"
"""The audit log's verb, from which the minutes learn of a reopening."""


def may_have_lapsed(starts_at: datetime, closed_at: datetime) -> bool:
    """Say whether a closing on a meeting's first day can have come after it was long over."""
    is_first_day = get_local_date(closed_at) == get_local_date(starts_at)
    return is_first_day and closed_at >= compute_roll_call_start(starts_at) + LONGEST_MEETING


def compute_roll_call_end(starts_at: datetime, ends_at: datetime | None) -> datetime:
    """Return the latest moment for units to check in: the end of the meeting's last day."""
    return compute_day_end(get_local_date(max(starts_at, ends_at or starts_at)))
