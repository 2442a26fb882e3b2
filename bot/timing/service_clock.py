"""The clock of a real installation: the PC's, corrected by the chat service's answers.

The last answer is noted in KEYS_DIR, which stays with the PC, for commands and for the next start.
"""

import json
import os
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from email.utils import parsedate_to_datetime
from pathlib import Path
from time import monotonic

from bot.system.logs import LOG
from bot.timing.clock import read_system_clock

NOTE = "clock"
TOLERANCE = timedelta(minutes=2)
"""A PC's clock that is wrong by no more than this is left as it is."""
SLOWEST_ANSWER = timedelta(seconds=10)
"""The date of a slower answer may be old, or from before a step of the PC's clock."""
JITTER = timedelta(seconds=15)
"""Two measurements of the same error differ by less than this."""
FRESH_FOR = timedelta(minutes=1)
AGREEMENT = timedelta(minutes=10)
"""For this long all answers must agree, before they overrule a clock that runs steadily."""


@dataclass(frozen=True, slots=True)
class _Answer:
    """A time that the service has told, and the monotonic clock's reading when we learned it."""

    time: datetime
    tick: float

    @property
    def age(self) -> timedelta:
        return timedelta(seconds=monotonic() - self.tick)

    def agrees_with(self, time: datetime) -> bool:
        """Say whether a time that is told now continues this one."""
        return abs(self.time + self.age - time) <= JITTER


class ServiceClock:
    """A `Clock` that follows the service. Without a `folder` it remembers nothing."""

    def __init__(self, folder: Path | None = None) -> None:
        self.error: timedelta | None = None
        """How far the service was ahead of the PC at the last answer that was believed."""
        self.must_ask = True
        """The service has not been asked since the start, or since the PC's clock has stepped."""
        self._note = folder / NOTE if folder else None
        self._correction = timedelta()
        self._answer: _Answer | None = None
        self._noted: _Answer | None = None
        self._is_guess = False
        self._is_steady = False
        """An answer has come since the start, and since the PC's clock last stepped or slept."""
        self._first_dissent: _Answer | None = None
        """The earliest of the answers in a row that agree on a very different time."""
        self._skipped: tuple[datetime, datetime] | None = None
        self._pc_offset = read_system_clock().timestamp() - monotonic()
        self._load_note()
        self._guess_correction(read_system_clock())

    def __call__(self) -> datetime:
        """Return the corrected time as an aware datetime in UTC."""
        return self.read_pc() + self._correction

    def read_pc(self) -> datetime:
        """Return the PC's own time. If it has stepped or slept, the correction is in doubt."""
        now = read_system_clock()
        before = self._pc_offset
        self._pc_offset = now.timestamp() - monotonic()
        if abs(self._pc_offset - before) > JITTER.total_seconds():
            self.must_ask = True
            self._is_steady = False
            self._guess_correction(now)
        return now

    def get_correction(self) -> timedelta:
        """Return what is added to the PC's time just now."""
        self.read_pc()
        return self._correction

    @property
    def is_fresh(self) -> bool:
        """Whether the service has confirmed the time within the last minute."""
        return self._answer is not None and not self._is_guess and self._answer.age < FRESH_FOR

    def note_answer(self, headers: Mapping[str, str], asked_at: datetime) -> None:
        """Take the `Date` header of the service's own answer. `asked_at` is from `read_pc`."""
        now = self.read_pc()
        if _is_cached(headers) or not timedelta() <= now - asked_at <= SLOWEST_ANSWER:
            return
        try:
            told = parsedate_to_datetime(headers.get("Date", ""))
            error = told - now
        except ValueError, TypeError, OverflowError:  # the second: a date without a zone
            return

        answer = _Answer(told, monotonic())
        if self._is_steady and abs(error - self._correction) > TOLERANCE:
            has_lasted = self._note_dissent(answer) >= AGREEMENT
            if not has_lasted:
                return
        self._follow_answer(answer, now)

    def _note_dissent(self, answer: _Answer) -> timedelta:
        """Note an answer that contradicts the clock; return for how long all have said the same."""
        if self._first_dissent is None or not self._first_dissent.agrees_with(answer.time):
            self._first_dissent = answer
        return self._first_dissent.age

    def _follow_answer(self, answer: _Answer, now: datetime) -> None:
        self.error = answer.time - now
        before = self._correction
        if abs(self.error - before) > JITTER:
            self._correction = self.error if abs(self.error) > TOLERANCE else timedelta()
        if self._correction > before and not self._is_guess:
            self._skipped = now + before, now + self._correction
        self._answer = answer
        self._first_dissent = None
        self._is_guess = False
        self._is_steady = True
        self.must_ask = False
        self._write_note(answer, has_changed=self._correction != before)

    def correct(self, moment: datetime) -> datetime:
        """Return a past reading as it would have been with the last correction forward."""
        if self._skipped is None:
            return moment
        start, end = self._skipped
        return moment + (end - start) if moment < end else moment

    def _guess_correction(self, now: datetime) -> None:
        """Choose between the last correction and none, since somebody may have mended the clock.

        The earlier time is taken, so that no deadline passes too soon, unless it is known to be
        over. If both are, the clock goes on from the last answer. What a later answer adds to a
        guess is time in which the bot was really away, so `correct` does not hide it.
        """
        if self._answer is None:
            return
        least = self._answer.time + self._answer.age - now
        possible = [each for each in (timedelta(), self._correction) if each >= least - TOLERANCE]
        self._correction = min(possible, default=least)
        self._is_guess = True

    def _load_note(self) -> None:
        if self._note is None:
            return
        with suppress(OSError, ValueError, LookupError, TypeError, OverflowError):
            note = json.loads(self._note.read_bytes())
            told = datetime.fromisoformat(note["told"]).astimezone(UTC)
            self._correction = timedelta(seconds=note["correction"])
            self._answer = _Answer(told, monotonic())

    def _write_note(self, answer: _Answer, *, has_changed: bool) -> None:
        is_due = has_changed or self._noted is None or self._noted.age >= FRESH_FOR
        if self._note is None or not is_due:
            return
        seconds = self._correction.total_seconds()
        if has_changed:
            LOG.warning("clock corrected seconds=%+.0f", seconds)

        self._noted = answer
        draft = self._note.with_name(f"{NOTE}-{os.getpid()}")
        with suppress(OSError):  # only commands and a start without a line need the note
            self._note.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
            note = {"told": answer.time.isoformat(), "correction": seconds}
            draft.write_text(json.dumps(note), "utf-8")
            draft.replace(self._note)


def _is_cached(headers: Mapping[str, str]) -> bool:
    """Say whether an answer has an `Age`, or a header such as `X-Cache: HIT`."""
    reports = [value for name, value in headers.items() if "cache" in name.lower()]
    return headers.get("Age", "0") != "0" or any("hit" in report.lower() for report in reports)


def forget_service_time(folder: Path) -> None:
    """Delete the note, once there is no chat service that could put it right."""
    with suppress(OSError):
        (folder / NOTE).unlink()
