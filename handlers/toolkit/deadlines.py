"""Read the answer to a question for a time, which may be worded like the time of a reminder."""

from contextlib import suppress
from datetime import datetime, time, timedelta

from handlers.toolkit.grammar.dates_and_times import (
    DAY,
    DEADLINE_HOURS,
    HOUR,
    MEETING_HOURS,
    MINUTES,
    PART,
    REMINDER_TIMES,
    SPAN,
    TIMES,
    VAGUE,
    choose_hour,
    mark_times,
    read_deadline_time,
    read_moment,
)
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.grammar.time_phrases import read_time_alone
from models.shared.dates import (
    LONGEST,
    compute_day_end,
    convert_to_local,
    get_local_date,
    parse_moment,
    round_up_to_minute,
)
from models.shared.refusals import NotADate, Refusal

_OF_DAYS = "|".join(word for word in REMINDER_TIMES if word not in (HOUR, PART))
_NEEDS_NO_DEADLINE = rf"{DAY}|[0-9]\S*|nay|(?:in|sau) (?:{SPAN}|{MINUTES})|from now"
"""A date in any form, and a length that is said to count from now."""


def parse_deadline(text: str, now: datetime) -> datetime:
    """Parse a date and time, or words such as “in 20 minutes” and “chiều mai”.

    Raises NotADate, NoSuchDay, DateInPast, DateTooFar.
    """
    try:
        return parse_moment(text, now)
    except NotADate:
        if deadline := _read_words(text, now, DEADLINE_HOURS):
            return deadline
        raise


def read_extension(words: Sentence, present: datetime, now: datetime) -> datetime | None:
    """Return the deadline that marked words give in place of `present`; None unless they name one.

    A length counts from the present deadline, and an hour alone is on its day. Raises what
    `read_moment` raises.
    """
    slots = [token.word for token in words.tokens if token.word in TIMES]
    if VAGUE in slots or len(slots) != len(set(slots)):
        return None

    length = timedelta(days=sum(words.list_values(SPAN)), minutes=sum(words.list_values(MINUTES)))
    says_more = words.text.startswith("+") or words.find(f"thêm {HOUR}|{HOUR} nữa")
    if slots == [HOUR] and says_more:  # “2 giờ” is 2 hours, or two o'clock
        (hour,) = words.list_values(HOUR)
        length = timedelta(hours=hour.hour, minutes=hour.minute)
    elif not length:
        return read_moment(words, now, DEADLINE_HOURS, get_local_date(present))
    elif DAY in slots or HOUR in slots:
        return None

    deadline = present + length
    is_whole_day = deadline == compute_day_end(get_local_date(deadline))
    return deadline if is_whole_day else round_up_to_minute(deadline)


def is_only_time(text: str) -> bool:
    """Say whether a text is a time or a length alone, which elsewhere might put something off."""
    return len(text) <= LONGEST and read_time_alone(text) is not None


def parse_extension(text: str, present: datetime, now: datetime) -> datetime:
    """Parse the answer to a question for a later deadline. Raises what `parse_deadline` raises."""
    words = mark_times(Sentence.read(text[:LONGEST]))
    stands_alone = present <= now or words.find(_NEEDS_NO_DEADLINE)
    deadline = None if stands_alone else read_extension(words, present, now)
    return deadline or parse_deadline(text, now)


def rewrite_deadline(text: str, now: datetime) -> str:
    """Write words such as “in 20 minutes” in figures, for a rule that calls `parse_moment`.

    Any other text is returned as it is. Raises NoSuchDay, DateInPast, DateTooFar.
    """
    return _rewrite(text, now, DEADLINE_HOURS)


def rewrite_end(text: str, start: datetime, now: datetime) -> str:
    """Do what `rewrite_deadline` does, counting from a start.

    A day that is the start's own when counted from today, as “mai” may be, is that day. A text
    that names another day is returned as it is.
    """
    when = read_time_alone(text) if len(text) <= LONGEST else None
    if not (when and when.find(DAY)):
        return rewrite_deadline(text, start)

    with suppress(Refusal):
        end = parse_deadline(text, now)
        if get_local_date(end) == get_local_date(start):
            return _write_moment(end)
    return text


def rewrite_start(text: str, now: datetime) -> str:
    """Do what `rewrite_deadline` does, but take a part of the day for its beginning."""
    return _rewrite(text, now, MEETING_HOURS)


def _rewrite(text: str, now: datetime, hours: dict[str, time]) -> str:
    moment = _read_words(text, now, hours) if _is_worded(text, now) else None
    return text if moment is None else _write_moment(moment)


def _write_moment(moment: datetime) -> str:
    if moment == compute_day_end(get_local_date(moment)):
        return f"{get_local_date(moment):%d/%m/%Y}"
    return f"{convert_to_local(moment):%H:%M %d/%m/%Y}"


def _is_worded(text: str, now: datetime) -> bool:
    """Say whether `parse_moment` finds no date in a text, as opposed to a wrong one."""
    try:
        parse_moment(text, now)
    except Refusal as refusal:
        return isinstance(refusal, NotADate)
    return False


def _read_words(text: str, now: datetime, hours: dict[str, time]) -> datetime | None:
    when = read_time_alone(text) if len(text) <= LONGEST else None
    return read_deadline_time(when, now, hours) if when else None


def read_time_of_day(text: str) -> time | None:
    """Read `8`, `8:00`, `at 8 am` or `2h chiều`; None for a text that is not just one hour."""
    text = text.strip()
    if len(text) > LONGEST:
        return None
    when = read_time_alone(f"{text}h" if text.isdecimal() else text)
    if when is None or when.find(_OF_DAYS) or len(when.list_values(HOUR)) != 1:
        return None
    return choose_hour(when, time())


def read_part_of_day(text: str) -> time | None:
    """Read `buổi chiều` or `in the morning` as its usual hour, which the caller must read back."""
    when = read_time_alone(text) if len(text) <= LONGEST else None
    if when is None or when.find(f"{_OF_DAYS}|{HOUR}") or len(when.list_values(PART)) != 1:
        return None
    return choose_hour(when, time())
