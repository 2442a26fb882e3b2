"""What a meeting consists of, and when enough units are there."""

import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from datetime import UTC, date, datetime, time, timedelta
from enum import StrEnum
from fractions import Fraction
from itertools import groupby

from models.scoring.refusals import NotALink
from models.scoring.rules.evidence import is_public_link, parse_link
from models.shared.days import (
    ZONE,
    end_of_day,
    local_date,
    parse_moment,
    working_day_by,
    working_day_from,
)
from models.shared.refusals import DateInPast, UnknownButton, WhyNeeded
from models.shared.text import checked_reason, many_lines, one_line
from models.year.refusals import AnswerByTooLate, DelegateNeeded, MeetingEndsFirst, NotAMapLink
from models.year.rules.steps import LATEST_MONTH

# -- meeting --------------------------------------------------------------------------------------
# What a meeting consists of, as its head types it, and the moments that follow from others.


TITLE_LIMIT = 200
PLACE_LIMIT = 300
MAP_LIMIT = 500
PROGRAMME_LIMIT = 5000
NAME_LIMIT = 120
PAPERS_AT_MOST = 10
LETTERS_OF_A_NAME = 2

USUAL_HOUR = time(8)
"""When a conference begins unless its head says otherwise."""
DAYS_TO_ANSWER = 2
"""Answers are wanted by the end of the working day this many days before the meeting."""
DAYS_OFFERED = (7, 14, 21)
SOON = timedelta(hours=36)
"""News of a meeting so near does not wait for the end of anybody's quiet hours."""
SHARES = ("1/2", "2/3", "3/4")
"""The shares of units that regulations ask to be present."""
USUAL_SHARE = "2/3"


class Part(StrEnum):
    """What can be changed of a meeting, by the name under which it is stored."""

    STARTS = "starts_at"
    ENDS = "ends_at"
    PLACE = "place"
    MAP = "map_url"
    PROGRAMME = "programme"
    TITLE = "title"
    ANSWER_BY = "answer_by"
    QUORUM = "quorum"


TIMES = frozenset({Part.STARTS, Part.ENDS, Part.ANSWER_BY})
MAY_BE_EMPTY = frozenset({Part.ENDS, Part.PLACE, Part.MAP, Part.PROGRAMME})
TOLD = frozenset(Part) - {Part.QUORUM}
"""What the invited are told of when it changes."""

Value = str | datetime | None
Changes = Mapping[Part, Value]


# -- what is typed ----------------------------------------------------------------------------


def read_part(part: Part, text: str, now: datetime, starts_at: datetime) -> str | datetime:
    """The value that was typed for a part of a meeting that begins at `starts_at`.

    Raises what the readers of dates, links and texts raise, NotAMapLink, MeetingEndsFirst.
    """
    if part is Part.STARTS:
        return read_start(text, now)
    if part is Part.ENDS:
        return read_end(text, starts_at)
    if part is Part.ANSWER_BY:
        return parse_moment(text, now)
    return checked_text(part, text)


def read_start(text: str, now: datetime) -> datetime:
    """When it begins; a day without an hour means eight in the morning."""
    found = parse_moment(text, now)
    day = local_date(found)
    if found == end_of_day(day):
        found = at_hour(day)
    if found <= now:
        raise DateInPast(found)
    return found


def read_end(text: str, starts_at: datetime) -> datetime:
    """When it ends; an hour alone is one of its day."""
    try:
        found = parse_moment(text, starts_at)
    except DateInPast:
        raise MeetingEndsFirst(starts_at) from None
    if found <= starts_at:
        raise MeetingEndsFirst(starts_at)
    return found


def checked_text(part: Part, text: str) -> str:
    """A text of a meeting as it is stored, within its limit."""
    if part is Part.PROGRAMME:
        return many_lines(text, PROGRAMME_LIMIT)
    if part is Part.MAP:
        return map_link(text)
    if part is Part.QUORUM:
        return checked_share(text)
    return one_line(text, TITLE_LIMIT if part is Part.TITLE else PLACE_LIMIT)


def checked_share(text: str) -> str:
    """A share such as 2/3, of 1 at most."""
    found = re.fullmatch(r"([1-9][0-9]{0,2})/([1-9][0-9]{0,2})", text)
    if not found or int(found[1]) > int(found[2]):
        raise UnknownButton
    return text


def map_link(text: str) -> str:
    """An https address that everybody can reach: a letter whose button cannot be one is lost."""
    try:
        url = parse_link(one_line(text, MAP_LIMIT))
    except NotALink:
        raise NotAMapLink from None
    if not url.lower().startswith("https://") or not is_public_link(url):
        raise NotAMapLink
    return url


def person_name(text: str) -> str:
    """The name of somebody who is sent; DelegateNeeded for what is none."""
    if not text.strip():
        raise DelegateNeeded
    name = one_line(text, NAME_LIMIT)
    if sum(letter.isalpha() for letter in name) < LETTERS_OF_A_NAME:
        raise DelegateNeeded
    return name


def reason(text: str) -> str:
    """Why somebody is excused, or a meeting cancelled."""
    return checked_reason(text, missing=WhyNeeded)


# -- moments ----------------------------------------------------------------------------------


def at_hour(day: date, hour: time = USUAL_HOUR) -> datetime:
    """That hour of a local day."""
    return datetime.combine(day, hour, ZONE).astimezone(UTC)


def offered(planned: date | None, now: datetime, hour: time = USUAL_HOUR) -> list[datetime]:
    """Likely beginnings that lie ahead: the calendar's day, then some weeks from now."""
    days = [working_day_by(planned)] if planned else []
    days += [working_day_from(local_date(now) + timedelta(days=more)) for more in DAYS_OFFERED]
    found = (at_hour(day, hour) for day in dict.fromkeys(days))
    return [moment for moment in found if moment > now]


def usual_answer_by(starts_at: datetime, now: datetime) -> datetime:
    """The end of the working day two days before; for a meeting soon, as late as there is time."""
    before = working_day_by(local_date(starts_at) - timedelta(days=DAYS_TO_ANSWER))
    last = (end_of_day(before), end_of_day(local_date(now)))
    return next((moment for moment in last if now < moment < starts_at), starts_at)


def completed(changes: Changes, starts_at: datetime, ends_at: Value, now: datetime) -> Changes:
    """`changes`, and what a new beginning brings along: the end moves too, answers by another day.

    What is given stays as it is given; the present beginning once more brings nothing along.
    """
    new = changes.get(Part.STARTS)
    if not isinstance(new, datetime) or new == starts_at:
        return changes
    along: dict[Part, Value] = {Part.ANSWER_BY: usual_answer_by(new, now)}
    if isinstance(ends_at, datetime):
        along[Part.ENDS] = ends_at + (new - starts_at)
    return along | dict(changes)


def check_times(starts_at: datetime, ends_at: Value, answer_by: Value, now: datetime) -> None:
    """Raises DateInPast, MeetingEndsFirst, AnswerByTooLate."""
    if starts_at <= now:
        raise DateInPast(starts_at)
    if isinstance(ends_at, datetime) and ends_at <= starts_at:
        raise MeetingEndsFirst(starts_at)
    if isinstance(answer_by, datetime) and answer_by > starts_at:
        raise AnswerByTooLate(starts_at)
    if isinstance(answer_by, datetime) and answer_by <= now:
        raise DateInPast(answer_by)


def is_soon(moments: Iterable[Value], now: datetime) -> bool:
    """Whether a meeting at one of these moments is so near that everybody must know at once."""
    return any(isinstance(moment, datetime) and moment - now < SOON for moment in moments)


def guests(names: str) -> tuple[str, ...]:
    """Who is there for a unit: several names have a semicolon between them."""
    return tuple(filter(None, map(str.strip, names.split(";"))))


def review_year(day: date) -> int:
    """The emulation year of which a year-end review, or the meeting before it, on `day` is."""
    return day.year - (day.month <= LATEST_MONTH)


EARLIEST_SIGNING = 11
"""The month from which the next year's agreement is signed, often at the year-end conference."""


def signing_year(day: date) -> int:
    """The year whose agreement is signed on `day`: in the last weeks of one, the next year's."""
    return day.year + (day.month >= EARLIEST_SIGNING)


# -- quorum ---------------------------------------------------------------------------------------
# Roll call and quorum (*túc số*): how many units must be there, and from when to when they were.
#
# All of it is exact: shares are fractions, counts are whole units, nothing is rounded down.


DEFAULT_SHARE = Fraction(2, 3)
"""Of most regulations, where one says nothing else."""
_FRACTION = re.compile(r"([0-9]{1,4}) ?/ ?([0-9]{1,4})")
_PERCENT = re.compile(r"([0-9]{1,3}) ?%")
_HUNDRED = 100


def parse_share(text: str) -> Fraction | None:
    """A share as it is written: "2/3", "70%"; none unless it is above 0 and at most the whole."""
    said = text.strip()
    found = _FRACTION.fullmatch(said)
    percent = _PERCENT.fullmatch(said)
    part, whole = (
        (int(found[1]), int(found[2]))
        if found
        else (int(percent[1]), _HUNDRED)
        if percent
        else (0, 0)
    )
    return Fraction(part, whole) if 0 < part <= whole else None


def needed(share: Fraction, units: int) -> int:
    """The fewest units that are at least `share` of `units`."""
    return -(-share.numerator * units // share.denominator)


@dataclass(frozen=True, slots=True)
class Quorum:
    """Whether enough units are there. `share` is how the rule writes it: "2/3"."""

    share: str
    units: int
    present: int

    @property
    def needed(self) -> int:
        """How many units must be there."""
        return needed(parse_share(self.share) or DEFAULT_SHARE, self.units)

    @property
    def met(self) -> bool:
        """Whether they are; never without a single unit."""
        return self.units > 0 and self.present >= self.needed


@dataclass(frozen=True, slots=True)
class Span:
    """From a moment (included) to a moment (not included any more); without one it goes on."""

    since: datetime
    until: datetime | None = None

    def holds(self, at: datetime) -> bool:
        """Whether `at` lies in it."""
        return self.since <= at and (self.until is None or at < self.until)


def quorate(stays: Iterable[Span], enough: int) -> tuple[Span, ...]:
    """When at least `enough` units were there at once, from the stays of all of them."""
    found: list[Span] = []
    since = None
    for at, count in _counts(stays):
        if count >= enough and since is None:
            since = at
        elif count < enough and since is not None:
            found.append(Span(since, at))
            since = None
    return (*found, Span(since)) if since is not None else tuple(found)


def most_at_once(stays: Iterable[Span]) -> int:
    """How many units were there together at the best moment."""
    return max((count for _, count in _counts(stays)), default=0)


def _counts(stays: Iterable[Span]) -> Iterator[tuple[datetime, int]]:
    """Each moment at which somebody came or left, and how many are there from then on."""
    all_stays, count = tuple(stays), 0
    steps = [(stay.since, 1) for stay in all_stays]
    steps += [(stay.until, -1) for stay in all_stays if stay.until is not None]
    for at, together in groupby(sorted(steps), key=lambda step: step[0]):
        count += sum(by for _, by in together)
        yield at, count


def minutes_late(came_at: datetime, starts_at: datetime) -> int:
    """Whole minutes after the beginning; who comes within the first one is in time."""
    return max(0, (came_at - starts_at) // timedelta(minutes=1))


# -- when roll can be called ----------------------------------------------------------------------

BEFORE = timedelta(minutes=60)
"""Roll can be called this long before the meeting begins."""


def roll_from(starts_at: datetime) -> datetime:
    """From when on roll can be called."""
    return starts_at - BEFORE


SAME_ROLL = timedelta(hours=4)
"""A meeting that begins later than was said keeps its roll for so long: those who came wait."""


def is_of(opened_at: datetime, starts_at: datetime) -> bool:
    """Whether roll was called for that beginning; not, if it has moved to an afternoon or a day."""
    return starts_at - opened_at <= SAME_ROLL


def is_roll_time(starts_at: datetime, ends_at: datetime | None, now: datetime) -> bool:
    """Return whether roll can be called now without moving the meeting."""
    return roll_from(starts_at) <= now < roll_to(starts_at, ends_at)


def roll_to(starts_at: datetime, ends_at: datetime | None) -> datetime:
    """Until when people can report themselves at all: the end of the meeting's last day."""
    return end_of_day(local_date(max(starts_at, ends_at or starts_at)))
