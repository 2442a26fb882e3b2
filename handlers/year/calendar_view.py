"""Screens and letters of the year's calendar as a whole."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from markupsafe import Markup

from handlers.toolkit.formatting import office_name
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, Status
from handlers.toolkit.layout_parts import join_parts, list_warnings, make_rows
from handlers.toolkit.navigation import home_button, make_back_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    PageParts,
    Rows,
    Screen,
    WideRow,
    WideTable,
    button,
    compose,
)
from handlers.year.calendar_words import (
    format_short_date,
    format_step_date,
    format_units_done,
    name_calendar_step,
    name_step_owner,
    warn_of_disorder,
)
from handlers.year.review_deadlines_view import make_replan_button, warn_of_overrun
from models.people.tables import Office
from models.shared.dates import get_local_date, name_holiday
from models.shared.topic_names import make_cluster_topic
from models.year.queries.calendar import find_listed_date
from models.year.queries.calendar_state import LinkKind, StepState, YearCalendar
from models.year.queries.review_deadlines import REVIEW_OF
from models.year.rules.review_deadlines import Milestone
from models.year.rules.steps import YearStep


@dataclass(frozen=True, slots=True)
class CalendarReader:
    """The reader's rights and units, and the years that they can browse."""

    may_run: bool
    units: tuple[int, ...]
    """The units that they represent in the cluster, that of the current seat first."""
    first_year: int
    last_year: int

    def has_done(self, state: StepState) -> bool:
        """Return whether all of the reader's units have done the step."""
        return bool(self.units) and state.done_by.issuperset(self.units)


def make_topic(calendar: YearCalendar) -> str:
    """Return the topic of the calendar's screens, which is that of the whole cluster."""
    return make_cluster_topic(calendar.cluster_id)


def get_calendar_key(calendar: YearCalendar) -> tuple[int, int]:
    """Return the cluster's id and the year, with which every calendar payload begins."""
    return calendar.cluster_id, calendar.year


# -- the whole year ------------------------------------------------------------------------------


def render_calendar(
    calendar: YearCalendar, reader: CalendarReader, now: datetime, t: Translator
) -> Screen:
    """List the steps and the reviews' deadlines by date."""
    steps = calendar.steps
    lines = [_make_step_line(calendar, state, reader, now, t) for state in steps]
    lines = sorted((*lines, *_list_deadline_lines(calendar, steps, t)), key=lambda line: line.at)
    meetings = ((review, review.find_next_meeting(now)) for review in calendar.reviews.values())
    overruns = list_warnings(warn_of_overrun(review, at, t) for review, at in meetings if at)
    disorder = list_warnings([warn_of_disorder(calendar, now, t)])
    warnings = (*(list_disorder(calendar, now, t) if reader.may_run else disorder), *overruns)
    layout = replace(
        _lay_out_heading(calendar, t),
        body=t("Today: %(day)s", day=t.day(now, get_reference_day(calendar))),
        entries=(*warnings, *(line.entry for line in lines)),
    )
    rows = make_rows(
        *_list_action_rows(calendar, reader, now, t),
        not reader.may_run
        and button(t("Criteria table"), "criteria.table", calendar.cluster_id, role="link"),
        _make_year_row(calendar, reader),
        home_button(t),
    )
    headings = (t("Step of the year"), t("Date and time"), t("Done by"), t("State"))
    return compose(
        layout,
        rows,
        route=pack("calendar.show", *get_calendar_key(calendar)),
        topic=make_topic(calendar),
        page=PageParts(
            table=WideTable(headings, tuple(line.row for line in lines)) if lines else None
        ),
    )


@dataclass(frozen=True, slots=True)
class _Line:
    """A step or a deadline, as a row of the list and of a wide page's table."""

    at: datetime
    name: Entry
    day: str
    owner: str

    @property
    def entry(self) -> Entry:
        return replace(self.name, note=join_parts(self.day, self.owner))

    @property
    def row(self) -> WideRow:
        status = self.name.status.to_text() if self.name.status else ""
        return WideRow((self.name.label, self.day, self.owner, status), self.name.to)


def _make_step_line(
    calendar: YearCalendar, state: StepState, reader: CalendarReader, now: datetime, t: Translator
) -> _Line:
    name = name_calendar_step(state.step, t)
    entry = Entry(
        Markup("{}. {}").format(calendar.get_position(state), name),
        status=find_step_status(calendar, state, reader, now, t),
        to=pack("calendar.step", *get_calendar_key(calendar), state.step.value),
        short=name,
    )
    at = find_listed_date(state, calendar.steps)
    return _Line(at, entry, _describe_date(calendar, state, t), _describe_owner(calendar, state, t))


def _list_deadline_lines(
    calendar: YearCalendar, steps: Sequence[StepState], t: Translator
) -> Iterator[_Line]:
    """Yield the deadlines of unfinished stages, except those that one of the steps shows."""
    shown = {(state.step, state.at) for state in steps}
    for code, review in REVIEW_OF.items():
        deadlines = calendar.reviews[code].deadlines
        for stage, at in deadlines.items():
            is_void = stage is Milestone.LATE and at <= deadlines.get(Milestone.SCORING, at)
            if not is_void and (review.steps.get(stage), at) not in shown:
                by_head = stage in (Milestone.APPRAISAL, Milestone.TABLE)
                owner = office_name(Office.HEAD, calendar.kind, t) if by_head else ""
                day = format_short_date(at, t, get_reference_day(calendar))
                yield _Line(at, Entry(stage.describe(t)), day, owner)


def list_disorder(calendar: YearCalendar, now: datetime, t: Translator) -> tuple[Entry, ...]:
    """Return the warning of two steps that are out of order; it leads to moving the later one."""
    if (pair := calendar.find_misplaced(now)) is None:
        return ()
    step = pair[1] if calendar.can_move(calendar.get_state(pair[1])) else pair[0]
    move = pack("calendar.move", *get_calendar_key(calendar), step.value)
    return list_warnings([warn_of_disorder(calendar, now, t)], t("Move the date"), move)


def _lay_out_heading(calendar: YearCalendar, t: Translator) -> Layout:
    theme = calendar.theme and t("Theme of the year: “%(theme)s”", theme=calendar.theme)
    return Layout(
        t("Calendar for %(year)s", year=calendar.year),
        context=theme or calendar.cluster_name,
        section=t("Calendar"),
    )


def _find_next_step(
    calendar: YearCalendar, reader: CalendarReader, now: datetime
) -> StepState | None:
    """Return the first required step ahead that is not done, by all or by the reader's units."""
    ahead = (
        state
        for state in calendar.steps
        if calendar.is_coming(state, now) and not reader.has_done(state)
    )
    return next(ahead, None)


def find_step_status(
    calendar: YearCalendar, state: StepState, reader: CalendarReader, now: datetime, t: Translator
) -> Status | None:
    """Return a step's state in a word; a step that is simply ahead has none."""
    if state.is_skipped:
        return Status(t("No longer needed"))
    is_done = state.done or (state.has_all_sheets and state.at <= now)
    if is_done or (state.by_units and reader.has_done(state) and not reader.may_run):
        return Status(t("Done"), "good")
    if calendar.is_optional(state):
        return Status(t("Date cancelled") if state.is_called_off else t("Optional"))
    return _find_pending_status(calendar, state, reader, now, t)


def _find_pending_status(
    calendar: YearCalendar, state: StepState, reader: CalendarReader, now: datetime, t: Translator
) -> Status | None:
    if state.is_held(now):
        return Status(t("Under way"), "waiting")
    if calendar.waits_for_sheets(state) and not calendar.has_lapsed(state, now):
        return Status(t("After the self-scoring"))
    if state.at <= now:
        late = Status(t("Not done")) if state.is_suggested else Status(t("Overdue"), "bad")
        return Status(t("Past")) if calendar.has_lapsed(state, now) else late
    return (
        Status(t("Up next"), "waiting") if state is _find_next_step(calendar, reader, now) else None
    )


def _describe_owner(calendar: YearCalendar, state: StepState, t: Translator) -> Markup:
    if state.asked and state.by_units and not state.done:
        return format_units_done(state, len(calendar.units), t)
    return name_step_owner(state.step, calendar.kind, t)


def _describe_date(calendar: YearCalendar, state: StepState, t: Translator) -> str:
    """Return a step's day and its holiday. A deadline must not read as the day it was done on."""
    if calendar.is_undated(state):
        return t("No date chosen")
    day = format_short_date(state.at, t, get_reference_day(calendar))
    if state.is_suggested:
        day = t("expected %(day)s", day=day)
    if not state.done or (state.link and state.link.kind is LinkKind.MEETING):
        return " · ".join(filter(None, (day, name_holiday(get_local_date(state.at), t.locale))))
    was_due = state.link or (
        calendar.planned_at and calendar.planned_at < state.at and not state.is_suggested
    )
    return t("was due %(day)s", day=day) if was_due and not state.is_skipped else ""


def get_reference_day(calendar: YearCalendar) -> datetime:
    """Return a day in the calendar's year; dates in other years are shown with their year."""
    return next(state.usual_at for state in calendar.steps if state.step is YearStep.PLAN)


def _offer_deadlines(calendar: YearCalendar, now: datetime, t: Translator) -> Button:
    """Offer to count the deadlines back from the next conference, or first to give its day."""
    for code in REVIEW_OF:
        if calendar.is_scored(code) and (starts_at := calendar.find_review_start(code, now)):
            return make_replan_button(calendar.cluster_id, code, starts_at, t, calendar.year)
    return button(t("📅 Set the meeting date"), "schedule.day", calendar.cluster_id)


def _list_action_rows(
    calendar: YearCalendar, reader: CalendarReader, now: datetime, t: Translator
) -> Rows:
    key = get_calendar_key(calendar)
    return make_rows(
        reader.may_run and replace(_offer_deadlines(calendar, now, t), role="link"),
        reader.may_run
        and button(
            t("What the bot does automatically"), "autopilot.show", calendar.cluster_id, role="link"
        ),
        (
            button(t("Plan (Word)"), "basis.plan", *key, role="link"),
            button(t("Download (.ics)"), "calendar.file", *key, role="link"),
        ),
        reader.may_run
        and (
            button(t("Theme of the year"), "calendar.theme", *key, role="link"),
            button(t("Legal basis"), "basis.show", *key, role="link"),
        ),
    )


def _make_year_row(calendar: YearCalendar, reader: CalendarReader) -> tuple[Button, ...]:
    before, after = calendar.year - 1, calendar.year + 1
    name = calendar.year_kind.format_number
    return tuple(
        button(label, "calendar.show", calendar.cluster_id, year)
        for label, year in ((f"◀️ {name(before)}", before), (f"{name(after)} ▶️", after))
        if reader.first_year <= year <= reader.last_year
    )


# -- letters ---------------------------------------------------------------------------------------


def render_move_letter(calendar: YearCalendar, steps: Sequence[YearStep], t: Translator) -> Screen:
    """Render the letter that lists the steps' new dates."""
    layout = Layout(
        t("Calendar for %(year)s", year=calendar.year),
        body=t(
            "%(cluster)s has changed dates in its emulation calendar for %(year)s:",
            cluster=calendar.cluster_name,
            year=calendar.year,
        ),
        entries=tuple(
            Entry(name_calendar_step(step, t), format_step_date(calendar.get_state(step).at, t))
            for step in steps
        ),
    )
    key = get_calendar_key(calendar)
    return compose(
        layout, ((button(t("See the calendar"), "calendar.show", *key, style="primary"),),)
    )


def ask_theme(calendar: YearCalendar, limit: int, t: Translator) -> Screen:
    """Ask for the theme of the year."""
    layout = replace(
        _lay_out_heading(calendar, t),
        question=t("Please type the theme of the year, at most %(limit)s characters.", limit=limit),
        placeholder=t("Theme of the year"),
    )
    key = get_calendar_key(calendar)
    route = pack("calendar.theme", *key)
    return compose(layout, (make_back_row(t, "calendar.show", *key),), route=route, asks=route)
