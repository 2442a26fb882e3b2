"""The rule that gives a standing reminder its times: a rhythm, or a distance from a review."""

from collections.abc import Mapping
from dataclasses import asdict, dataclass
from datetime import UTC, date, datetime, time, timedelta
from enum import StrEnum
from typing import Any

from apscheduler.triggers.combining import OrTrigger
from apscheduler.triggers.cron import CronTrigger

from models.shared.dates import ZONE, find_working_day_by, find_working_day_from, get_local_date
from models.year.rules.steps import YearStep

LAST_DAY = 31
"""The day of a rhythm that means the end of the month."""
_FEBRUARY = 2
_DAYS_IN_FEBRUARY = 28
_LONGEST_MOVE = timedelta(days=31)
"""A time that moves off a day off never leaves its month."""


class Frequency(StrEnum):
    """How often a series comes."""

    WEEKLY = "weekly"
    MONTHLY = "monthly"
    QUARTERLY = "quarterly"


@dataclass(frozen=True, slots=True)
class Rhythm:
    """When a series of reminders comes, in Vietnam's time."""

    frequency: Frequency
    day: int
    """Of the week, from Monday as 1, or of the month; 0 in a draft that still lacks it."""
    hour: time
    month: int = 3
    """Of the quarter, from 1 to 3."""

    def find_next(self, after: datetime, *, on_working_days: bool = False) -> datetime:
        """Return the series' first time after a moment. A month that is too short has it last."""
        trigger = self._build_trigger()
        due: datetime = after - _LONGEST_MOVE
        while True:
            due = trigger.get_next_fire_time(None, due + timedelta(seconds=1))
            day = self._find_working_day(due.date()) if on_working_days else due.date()
            if day and (at := datetime.combine(day, self.hour, ZONE)) > after:
                return at.astimezone(UTC)

    def _build_trigger(self) -> Any:
        def build_cron(**days: int | str) -> Any:
            return CronTrigger(hour=self.hour.hour, minute=self.hour.minute, timezone=ZONE, **days)

        if self.frequency is Frequency.WEEKLY:
            return build_cron(day_of_week=self.day - 1)

        is_monthly = self.frequency is Frequency.MONTHLY
        months = "*" if is_monthly else f"{self.month}-12/3"
        trigger = build_cron(month=months, day="last" if self.day == LAST_DAY else self.day)
        if self.day > _DAYS_IN_FEBRUARY and (is_monthly or self.month == _FEBRUARY):
            return OrTrigger([trigger, build_cron(month=_FEBRUARY, day="last")])
        return trigger

    def _find_working_day(self, day: date) -> date | None:
        """Return the working day up to `day`, or else after it, within its week or month.

        Earlier is better, since a deadline usually follows. A week of holidays has none.
        """
        period = "%G-%V" if self.frequency is Frequency.WEEKLY else "%Y-%m"
        for working_day in (find_working_day_by(day), find_working_day_from(day)):
            if working_day.strftime(period) == day.strftime(period):
                return working_day
        return None


@dataclass(frozen=True, slots=True)
class ReviewOffset:
    """How long before a review's conference or deadline a reminder comes; negative for after."""

    cluster: int
    year: int
    step: YearStep
    days: int
    hour: time
    minutes: int = 0
    """If given, these count instead of `days` and `hour`."""

    @property
    def is_after(self) -> bool:
        """Whether the reminder follows the review."""
        return (self.minutes or self.days) < 0

    def count_from(self, review_at: datetime) -> datetime:
        """Return the reminder's time if the review is at that moment."""
        if self.minutes:
            return (review_at - timedelta(minutes=self.minutes)).astimezone(UTC)
        day = get_local_date(review_at) - timedelta(days=self.days)
        return datetime.combine(day, self.hour, ZONE).astimezone(UTC)


Timing = Rhythm | ReviewOffset


def serialize_timing(timing: Timing | None) -> dict[str, Any]:
    """Return a timing as JSON values; nothing for a reminder at a fixed time."""
    return asdict(timing) | {"hour": timing.hour.isoformat()} if timing else {}


def restore_timing(stored: Mapping[str, Any]) -> Timing | None:
    """Return the timing that `serialize_timing` has stored."""
    if not stored:
        return None
    hour = time.fromisoformat(stored["hour"])
    if "frequency" in stored:
        return Rhythm(Frequency(stored["frequency"]), stored["day"], hour, stored["month"])
    step = YearStep(stored["step"])
    return ReviewOffset(
        cluster=stored["cluster"],
        year=stored["year"],
        step=step,
        days=stored["days"],
        hour=hour,
        minutes=stored["minutes"],
    )
