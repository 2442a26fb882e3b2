"""Reminder schedules: when, in which tone and whom they remind, and their edits."""

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, time, timedelta
from enum import StrEnum
from functools import lru_cache
from typing import Any
from zoneinfo import ZoneInfo

from models.people.rules.quiet_hours import make_local_moment, skip_quiet_hours
from models.reminders.refusals import NotAReminderHour, ScheduleEmpty, ScheduleLimits
from models.shared.dates import count_days_between, find_working_day_by, find_working_day_from
from models.shared.duties import DutyKind
from models.shared.refusals import StaleCard, UnknownButton
from models.shared.text import fold_text

# A step comes some days before the deadline, at an hour of the reader's zone. A step that would
# fall on a day on which offices are closed comes on the last working day before it; after the
# deadline one comes each working day, or the gaps grow: see `list_overdue_days`.
# Of two steps that fall together the later one counts.


class Tone(StrEnum):
    """How a reminder sounds; a calm one comes without a sound."""

    CALM = "calm"
    PLAIN = "plain"
    URGENT = "urgent"


class Audience(StrEnum):
    """Who is reminded of a unit's task: its staff (officers), its leader, the cluster's head."""

    OFFICER = "officer"
    LEADER = "leader"
    HEAD = "head"


OFFICERS = frozenset({Audience.OFFICER})
UNIT = OFFICERS | {Audience.LEADER}
EVERYBODY = UNIT | {Audience.HEAD}

LONGEST_AHEAD = 60
"""The most days before a deadline for a reminder; an earlier one would be forgotten."""
MOST_STEPS = 8
EARLIEST_HOUR = 7
LATEST_HOUR = 20
MOST_AFTER = 20
"""The most working days of reminders after a deadline; after that, a phone call is better."""


@dataclass(frozen=True, slots=True)
class ReminderStep:
    """One step of a reminder schedule, `days` before the deadline or on its day (0)."""

    days: int
    hour: int
    tone: Tone
    audience: frozenset[Audience]


@dataclass(frozen=True, slots=True)
class ReminderSchedule:
    """A reminder schedule: its steps, the earliest first, and how long overdue reminders go on.

    `after_days` counts working days after the deadline. Overdue reminders have the hour, tone and
    audience of the last step.
    """

    steps: tuple[ReminderStep, ...]
    after_days: int
    daily: bool = False
    """Whether overdue reminders come on each working day, instead of about once a week."""

    @property
    def days(self) -> tuple[int, ...]:
        """How many days before the deadline each step comes."""
        return tuple(step.days for step in self.steps)

    def serialize(self) -> list[dict[str, Any]]:
        """Serialize the steps for the database."""
        return [
            {
                "days": step.days,
                "hour": step.hour,
                "tone": step.tone.value,
                "audience": sorted(step.audience),
            }
            for step in self.steps
        ]


def parse_reminder_schedule(
    steps: Sequence[Mapping[str, Any]], after_days: int, *, daily: bool = False
) -> ReminderSchedule:
    """Rebuild a schedule from the steps that `ReminderSchedule.stored` serialized."""
    return ReminderSchedule(tuple(map(_parse_step, steps)), after_days, daily)


def _parse_step(stored: Mapping[str, Any]) -> ReminderStep:
    audience = frozenset(Audience(name) for name in stored["audience"])
    return ReminderStep(stored["days"], stored["hour"], Tone(stored["tone"]), audience)


@dataclass(frozen=True, slots=True)
class ReminderTime:
    """A moment at which a reminder is due, `days` before the deadline (negative after it)."""

    at: datetime
    days: int
    tone: Tone
    audience: frozenset[Audience]
    day_off: date | None = None
    """The day that the head has chosen, if offices are closed then and it comes earlier."""


_USUAL_HOUR = 9


def _make_steps(*steps: tuple[int, Tone, frozenset[Audience]]) -> tuple[ReminderStep, ...]:
    return tuple(ReminderStep(days, _USUAL_HOUR, tone, audience) for days, tone, audience in steps)


_FROM_TWO_WEEKS = _make_steps(
    (14, Tone.CALM, OFFICERS),
    (7, Tone.CALM, OFFICERS),
    (3, Tone.PLAIN, OFFICERS),
    (1, Tone.PLAIN, UNIT),
    (0, Tone.URGENT, EVERYBODY),
)
_FROM_ONE_WEEK = _make_steps(
    (7, Tone.PLAIN, OFFICERS), (1, Tone.PLAIN, UNIT), (0, Tone.URGENT, EVERYBODY)
)
_FROM_THREE_DAYS = _make_steps(
    (3, Tone.PLAIN, OFFICERS), (1, Tone.PLAIN, UNIT), (0, Tone.URGENT, EVERYBODY)
)
_FROM_ONE_DAY = _make_steps((1, Tone.PLAIN, OFFICERS), (0, Tone.URGENT, UNIT))

USUAL: Mapping[DutyKind, ReminderSchedule] = {
    DutyKind.SHEET: ReminderSchedule(_FROM_TWO_WEEKS, 10),
    DutyKind.APPRAISAL: ReminderSchedule(_FROM_THREE_DAYS, 10),
    DutyKind.ANSWER: ReminderSchedule(_FROM_ONE_DAY, 5),
    DutyKind.CROSS: ReminderSchedule(_FROM_THREE_DAYS, 5),
    DutyKind.MEETING: ReminderSchedule(
        _make_steps((7, Tone.PLAIN, UNIT), (1, Tone.PLAIN, UNIT)), 0
    ),
    DutyKind.DOCUMENT: ReminderSchedule(_FROM_ONE_WEEK, 5),
    DutyKind.MOVEMENT: ReminderSchedule(_FROM_ONE_WEEK, 3),
    DutyKind.BALLOT: ReminderSchedule(
        _make_steps((3, Tone.PLAIN, UNIT), (1, Tone.PLAIN, UNIT), (0, Tone.URGENT, EVERYBODY)), 0
    ),
}
"""The schedules that a cluster has until its head changes them."""
LAST_CALL = ReminderSchedule(_make_steps((1, Tone.PLAIN, UNIT), (0, Tone.PLAIN, UNIT)), 0)
"""For something optional that has a deadline: only the last step that leaves `TIME_TO_ACT`."""
TIME_TO_ACT = timedelta(hours=6)
TIME_TO_VOTE = timedelta(minutes=30)
"""A vote's reminder must leave this much; a short vote at a meeting gets none."""
_OFFICE_HOURS = range(8, 17)
SNOOZE_HOURS = 3
MORNING_HOUR = 9


@lru_cache(maxsize=50_000)
def list_reminder_times(
    schedule: ReminderSchedule, due_at: datetime, zone: str
) -> tuple[ReminderTime, ...]:
    """Return a schedule's reminder times for a deadline (aware UTC) in an IANA zone, in order.

    A step before or on the deadline's day is dropped if it cannot come before the deadline.
    """
    by_moment = {step.at: step for step in _compute_times(schedule, due_at, ZoneInfo(zone))}
    return tuple(by_moment[at] for at in sorted(by_moment))


def _compute_times(
    schedule: ReminderSchedule, due_at: datetime, zone: ZoneInfo
) -> Iterator[ReminderTime]:
    due_on = due_at.astimezone(zone).date()
    for step in sorted(schedule.steps, key=lambda step: -step.days):
        day = find_working_day_by(due_on - timedelta(days=step.days))
        at = _place_on_day(day, step.hour, due_at, zone)
        if at < due_at:
            yield ReminderTime(at, step.days, step.tone, step.audience)
    if not schedule.steps:
        return

    last = schedule.steps[-1]
    day = due_on
    overdue_days = list_overdue_days(schedule.after_days, daily=schedule.daily)
    for count in range(1, schedule.after_days + 1):
        day = find_working_day_from(day + timedelta(days=1))
        if count in overdue_days:
            at = make_local_moment(day, last.hour, zone)
            yield ReminderTime(at, (due_on - day).days, last.tone, last.audience)


def _place_on_day(day: date, hour: int, due_at: datetime, zone: ZoneInfo) -> datetime:
    """Return the time of a reminder on a day, in the morning if its hour would miss the deadline.

    Only an hour that the head has chosen moves. The default one leaves an earlier deadline to the
    reminder on its eve.
    """
    at = make_local_moment(day, hour, zone)
    local_due = due_at.astimezone(zone)
    if at < due_at or day != local_due.date() or hour == MORNING_HOUR:
        return at

    earlier_hour = min(MORNING_HOUR, local_due.hour - 1)
    return make_local_moment(day, max(earlier_hour, EARLIEST_HOUR), zone)


def list_times_on(
    schedule: ReminderSchedule, days: Sequence[date], due_at: datetime, zone: str
) -> tuple[ReminderTime, ...]:
    """Return a reminder to the whole unit on each of these days, at the schedule's hour."""
    hour = schedule.steps[-1].hour if schedule.steps else MORNING_HOUR
    moments = (_place_on_day(day, hour, due_at, ZoneInfo(zone)) for day in days)
    return tuple(
        ReminderTime(at, count_days_between(at, due_at), Tone.PLAIN, UNIT) for at in moments
    )


def list_last_call(
    until: datetime, zone: str, hour: int = MORNING_HOUR
) -> tuple[ReminderTime, ...]:
    """Return the one reminder of something optional that can be done only until `until`."""
    times = list_reminder_times(change_hour(LAST_CALL, hour), until - TIME_TO_ACT, zone)
    at_that_hour = tuple(time for time in times if time.at.astimezone(ZoneInfo(zone)).hour == hour)
    return at_that_hour[-1:]


def fit_to_vote(
    steps: Sequence[ReminderTime], opened_at: datetime, closes_at: datetime, zone: str
) -> tuple[ReminderTime, ...]:
    """Let a vote's last reminder leave a quarter of its time, or `TIME_TO_ACT` if that is less.

    It falls within office hours, unless that would be just after the opening.
    """
    margin = min((closes_at - opened_at) / 4, TIME_TO_ACT)
    at = (closes_at - margin).replace(second=0, microsecond=0)
    if steps and steps[-1].days == 0 and steps[-1].at <= at:
        return tuple(steps)

    at = _move_into_office_hours(at, zone, not_before=opened_at + margin)
    earlier = tuple(step for step in steps if count_days_between(step.at, at) > 0)
    if at + TIME_TO_VOTE > closes_at:
        return earlier
    return (*earlier, ReminderTime(at, count_days_between(at, closes_at), Tone.URGENT, EVERYBODY))


def _move_into_office_hours(at: datetime, zone: str, not_before: datetime) -> datetime:
    """Move a time back to the last office hour; if that is too early, only out of the night."""
    time_zone = ZoneInfo(zone)
    local = at.astimezone(time_zone)
    day = local.date()
    if local.hour < _OFFICE_HOURS.start:
        day -= timedelta(days=1)
    day = find_working_day_by(day)
    if day == local.date() and local.hour in _OFFICE_HOURS:
        return at

    afternoon = make_local_moment(day, _OFFICE_HOURS[-1], time_zone)
    if afternoon < not_before:
        return skip_quiet_hours(at, zone, LATEST_HOUR + 1, EARLIEST_HOUR)
    return afternoon


def find_next_morning(now: datetime, zone: str) -> datetime:
    """Return the morning of the next working day, on which a snooze ends."""
    time_zone = ZoneInfo(zone)
    day = find_working_day_from(now.astimezone(time_zone).date() + timedelta(days=1))
    return make_local_moment(day, MORNING_HOUR, time_zone)


def list_overdue_days(after_days: int, *, daily: bool = False) -> tuple[int, ...]:
    """Return the working days after a deadline on which reminders are sent.

    Unless it is daily, these are the first, then one a week, and the last.
    """
    days = range(1, after_days + 1)
    return tuple(day for day in days if daily or day in (1, after_days) or day % 5 == 0)


def find_last_due_reminder(steps: Sequence[ReminderTime], now: datetime) -> ReminderTime | None:
    """Return the last reminder whose time has come; None before the first."""
    return next((step for step in reversed(steps) if step.at <= now), None)


def find_next_time(steps: Sequence[ReminderTime], now: datetime) -> datetime | None:
    """Return the time of the next reminder; None after the last."""
    return next((step.at for step in steps if step.at > now), None)


# -- schedule edits --------------------------------------------------------------------------------


_SEPARATOR = re.compile(r"[\s,;.]+")
_WORDS_BESIDE_DAYS = re.compile(
    r"&|\b(?:remind|only|and|days?|before|the|deadline|meeting|please"
    r"|chi|nhac|va|ngay|truoc|han|nop|hop|thoi|nhe)\b"
)
_DAYS = re.compile(r"[0-9]{1,3}")
# These are matched with their accents, without which “đúng ngày” is also “dừng ngay” (stop now).
_THE_EVE = re.compile(r"\b(?:(?:on )?the day before|(?:v[aà]o )?(?:ng[aà]y )?h[oô]m tr[uư][oớ]c)\b")
_DEADLINE = r"(?:(?:h[eế]t |[dđ][eế]n )?h[aạ]n(?: ch[oó]t)?|cu[oố]i(?: c[uù]ng)?|[dđ][oó])"
_THE_DAY_ITSELF = re.compile(
    r"\b(?:(?:on )?the (?:same |last |due |deadline )?(?:day|date)(?: itself| of)?|on the deadline"
    rf"|(?:v[aà]o )?(?:[dđ][uú]ng|v[aà]o|trong) (?:ng[aà]y(?: {_DEADLINE})?|h[aạ]n)"
    rf"|(?<![0-9] )ng[aà]y {_DEADLINE})\b(?! [0-9])"
)


def write_days_in_figures(text: str) -> str:
    """Replace “on the day” with 0, and “the day before” with 1."""
    return _THE_DAY_ITSELF.sub("0", _THE_EVE.sub("1", " ".join(text.lower().split())))


def read_days(text: str) -> tuple[int, ...]:
    """Parse typed numbers of days before the deadline, the largest first, each once.

    They may be worded as in “10 and 2 days before, and on the day”. Raises ScheduleEmpty if nothing
    was typed, and ScheduleLimits for other words, too many numbers, or one that is too large.
    """
    if not _SEPARATOR.sub("", text):
        raise ScheduleEmpty
    numbers = _WORDS_BESIDE_DAYS.sub(" ", fold_text(write_days_in_figures(text)))
    words = [word for word in _SEPARATOR.split(numbers) if word]
    if not words or not all(_DAYS.fullmatch(word) for word in words):
        raise ScheduleLimits(MOST_STEPS, LONGEST_AHEAD)

    days = sorted({int(word) for word in words}, reverse=True)
    if len(days) > MOST_STEPS or days[0] > LONGEST_AHEAD:
        raise ScheduleLimits(MOST_STEPS, LONGEST_AHEAD)
    return tuple(days)


def require_reminder_hour(at: time | None) -> int:
    """Return the hour of a typed time. Raises NotAReminderHour unless a schedule can have it."""
    if at is None or at.minute or not EARLIEST_HOUR <= at.hour <= LATEST_HOUR:
        raise NotAReminderHour(EARLIEST_HOUR, LATEST_HOUR)
    return at.hour


def change_days(schedule: ReminderSchedule, days: Collection[int]) -> ReminderSchedule:
    """Return the schedule with steps on these days; a new step copies the nearest old one."""
    steps = (_copy_nearest_step(schedule, day_count) for day_count in sorted(days, reverse=True))
    return replace(schedule, steps=tuple(steps))


def _copy_nearest_step(schedule: ReminderSchedule, days: int) -> ReminderStep:
    return replace(_find_nearest_step(schedule, days), days=days)


def _find_nearest_step(schedule: ReminderSchedule, days: int) -> ReminderStep:
    return min(schedule.steps, key=lambda step: (abs(step.days - days), step.days))


def choose_days(
    schedule: ReminderSchedule, days: Collection[int], usual: ReminderSchedule
) -> ReminderSchedule:
    """Return the schedule with steps on these days, and with the safeguards of the `usual` one.

    The last step takes the tone and audience of the usual last one. So a sheet's last reminder
    rings, reaches leaders and tells the head who is behind, whatever its day. A tone or audience
    that the cluster has set itself stays.
    """
    *early_steps, last_step = change_days(schedule, days).steps
    steps = [_fit_early_step(step, schedule, usual) for step in early_steps]
    return replace(schedule, steps=(*steps, _fit_last_step(last_step, schedule, usual)))


def _fit_early_step(
    step: ReminderStep, old: ReminderSchedule, usual: ReminderSchedule
) -> ReminderStep:
    """Give a step its day's usual tone and audience, unless it copies the cluster's own."""
    if _is_set_by_cluster(_find_nearest_step(old, step.days), old, usual):
        return step
    model = _find_nearest_step(usual, step.days)
    return replace(step, tone=model.tone, audience=model.audience)


def _fit_last_step(
    step: ReminderStep, old: ReminderSchedule, usual: ReminderSchedule
) -> ReminderStep:
    """Make a step the last one, and keep what the cluster has changed about that or its day."""
    old_last = old.steps[-1]
    model = old_last if _is_set_by_cluster(old_last, old, usual) else usual.steps[-1]
    if step not in old.steps[:-1] or not _is_set_by_cluster(step, old, usual):
        return replace(step, tone=model.tone, audience=model.audience)

    default = _find_nearest_step(usual, step.days)
    removed = default.audience - step.audience
    tone = model.tone if step.tone is default.tone else step.tone
    return replace(step, tone=tone, audience=(model.audience - removed) | step.audience)


def _is_set_by_cluster(
    step: ReminderStep, schedule: ReminderSchedule, usual: ReminderSchedule
) -> bool:
    """Say whether a step has a tone or audience that choosing days would not have given it."""
    models = [_find_nearest_step(usual, step.days)]
    if step == schedule.steps[-1]:
        models.append(usual.steps[-1])
    return all((step.tone, step.audience) != (model.tone, model.audience) for model in models)


def change_hour(schedule: ReminderSchedule, hour: int) -> ReminderSchedule:
    """Return the schedule with all steps at that hour; raise UnknownButton if out of range."""
    if not EARLIEST_HOUR <= hour <= LATEST_HOUR:
        raise UnknownButton
    return replace(schedule, steps=tuple(replace(step, hour=hour) for step in schedule.steps))


def change_overdue_days(schedule: ReminderSchedule, days: int) -> ReminderSchedule:
    """Return the schedule with reminders for that many working days after the deadline.

    Raises UnknownButton if `days` is out of range.
    """
    if not 0 <= days <= MOST_AFTER:
        raise UnknownButton
    return replace(schedule, after_days=days)


def change_daily(schedule: ReminderSchedule, *, daily: bool) -> ReminderSchedule:
    """Return the schedule with daily reminders after the deadline, or with weekly ones."""
    return replace(schedule, daily=daily)


def change_tone(schedule: ReminderSchedule, days: int, tone: Tone) -> ReminderSchedule:
    """Return the schedule with one step's tone changed; raise StaleCard if that step is gone."""
    return _replace_step(schedule, replace(_get_step(schedule, days), tone=tone))


def change_audience(
    schedule: ReminderSchedule, days: int, audience: frozenset[Audience]
) -> ReminderSchedule:
    """Return the schedule with one step's audience changed. Raises ScheduleEmpty, StaleCard."""
    if not audience:
        raise ScheduleEmpty
    return _replace_step(schedule, replace(_get_step(schedule, days), audience=audience))


def _get_step(schedule: ReminderSchedule, days: int) -> ReminderStep:
    step = next((other for other in schedule.steps if other.days == days), None)
    if step is None:
        raise StaleCard
    return step


def _replace_step(schedule: ReminderSchedule, changed: ReminderStep) -> ReminderSchedule:
    steps = (changed if step.days == changed.days else step for step in schedule.steps)
    return replace(schedule, steps=tuple(steps))
