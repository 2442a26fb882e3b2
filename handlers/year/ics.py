"""Calendar files (.ics, RFC 5545), and the year's steps as their events."""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import UTC, date, datetime
from typing import TYPE_CHECKING

from handlers.toolkit.i18n import Translator
from handlers.year.calendar_words import describe_step_task, name_calendar_step
from models.shared.dates import compute_day_end, get_local_date
from models.year.queries.calendar_state import YearCalendar

if TYPE_CHECKING:
    import icalendar

PRODUCT = "-//Thi Dua Bot//VI"
ORGANIZER = "mailto:noreply@thidua.invalid"
"""Calendar programs accept a change or a cancellation only from the event's organizer.

Nobody reads mail at this address: answers are given in the chat.
"""
_CONTROL = re.compile(r"[\x00-\x08\x0b-\x1f\x7f-\x9f\ud800-\udfff]")
"""Control characters other than line feed and tab, which a text must not contain."""
_ADDRESS = re.compile(r"https?://[^\s\x00-\x20\x7f\"<>]+")


@dataclass(frozen=True, slots=True)
class CalendarEvent:
    """A calendar entry: a meeting with a start and an end, a single moment, or a whole day.

    Without `ends_at` it is a moment, or the whole day if `starts_at` is the end of a local day, as
    deadlines are. The same `uid` with a higher `sequence` replaces what a program imported before.
    `stamped_at` is the time of the last change.
    """

    uid: str
    title: str
    starts_at: datetime
    ends_at: datetime | None = None
    where: str = ""
    says: str = ""
    url: str = ""
    sequence: int = 0
    stamped_at: datetime | None = None
    is_tentative: bool = False


def render_calendar_file(
    name: str, events: Iterable[CalendarEvent], *, cancelled: bool = False
) -> bytes:
    """Render the events as one file; calendar programs list it under `name`.

    A `cancelled` file removes the events again (RFC 5546, 3.2.5). Outlook and Apple Calendar go by
    the method, Google's import by the status; where neither is understood, the title has to say it.
    """
    import icalendar  # imported late: that takes a sixth of a second

    calendar = icalendar.Calendar()
    calendar.add("prodid", PRODUCT)
    calendar.add("version", "2.0")
    calendar.add("calscale", "GREGORIAN")
    calendar.add("method", "CANCEL" if cancelled else "PUBLISH")
    events = list(events)
    if len(events) != 1:  # with a name, Outlook opens a single meeting as a new calendar
        calendar.add("x-wr-calname", icalendar.vText(_clean_line(name)))
    for event in events:
        calendar.add_component(_build_component(event, name, cancelled=cancelled))
    return bytes(calendar.to_ical())


def _build_component(event: CalendarEvent, organizer: str, *, cancelled: bool) -> icalendar.Event:
    import icalendar

    component = icalendar.Event()
    component.add("uid", _clean_line(event.uid))
    component.add("dtstamp", (event.stamped_at or event.starts_at).astimezone(UTC))
    component.add("sequence", event.sequence)
    status = "TENTATIVE" if event.is_tentative else "CONFIRMED"
    component.add("status", "CANCELLED" if cancelled else status)
    component.add("transp", "TRANSPARENT" if cancelled else "OPAQUE")
    component.add("organizer", ORGANIZER, parameters={"cn": _clean_line(organizer)})
    component.add("summary", _clean_line(event.title))
    for name, moment in _list_times(event):
        component.add(name, moment)
    for name, text in (("location", event.where), ("description", event.says)):
        if text.strip():
            component.add(name, _clean_text(text))
    if _ADDRESS.fullmatch(event.url):
        component.add("url", event.url)
    return component


def _list_times(event: CalendarEvent) -> list[tuple[str, date]]:
    """Return the start and end properties, in UTC so that the file needs no time zone."""
    starts_at = event.starts_at.astimezone(UTC)
    if event.ends_at is not None and event.ends_at > starts_at:
        return [("dtstart", starts_at), ("dtend", event.ends_at.astimezone(UTC))]
    day = get_local_date(starts_at)
    return [("dtstart", day if starts_at == compute_day_end(day) else starts_at)]


def _clean_text(text: str) -> str:
    """Remove control characters, and end lines with a line feed, which the file escapes."""
    return _CONTROL.sub("", text.replace("\r\n", "\n").replace("\r", "\n")).strip()


def _clean_line(text: str) -> str:
    """Clean a text and join it into one line."""
    return " ".join(_clean_text(text).split())


# -- the year's steps as events --------------------------------------------------------------------


_COUNTED_FROM = datetime(2020, 1, 1, tzinfo=UTC)


def build_step_events(
    calendar: YearCalendar, now: datetime, host: str, t: Translator
) -> tuple[str, tuple[CalendarEvent, ...]]:
    """Return the calendar's name and an event for each step; later ones replace earlier ones."""
    sequence = int((now - _COUNTED_FROM).total_seconds() // 60)
    name = t("%(cluster)s · %(year)s", cluster=calendar.cluster_name, year=calendar.year)
    events = tuple(
        CalendarEvent(
            f"step-{calendar.cluster_id}-{calendar.year}-{state.step.value}@{host or 'thidua'}",
            name_calendar_step(state.step, t).striptags(),
            state.at,
            says=describe_step_task(state.step, t).striptags(),
            sequence=sequence,
            stamped_at=now,
            is_tentative=state.is_suggested,
        )
        for state in calendar.steps
        if not state.is_called_off
    )
    return name.striptags(), events
