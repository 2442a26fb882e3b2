"""Screens and letters of the year's calendar as a whole."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime

from markupsafe import Markup

from handlers.formatting import quote
from handlers.i18n import Translator
from handlers.layout import Entry, Layout, Status, warn
from handlers.navigation import home_button, make_back_row
from handlers.paging import MENU_LIMIT
from handlers.route import pack
from handlers.screen import (
    Button,
    Rows,
    Screen,
    WideRow,
    WideTable,
    button,
    compose,
    join_lines,
    join_paragraphs,
)
from handlers.year.calendar_words import (
    announce_next_head_term,
    explain_day_off,
    format_short_date,
    format_step_date,
    format_units_done,
    name_calendar_step,
    name_step_owner,
    warn_of_days_off,
    warn_of_early_dossier,
)
from handlers.year.layout_parts import collect, list_warnings, make_rows
from models.shared.dates import local_date, name_holiday
from models.shared.topic_names import cluster_topic
from models.year.queries.calendar import LinkKind, StepState, YearCalendar
from models.year.rules.steps import Copied, YearStep


@dataclass(frozen=True, slots=True)
class CalendarReader:
    """The reader's rights and units, and the years that they can browse."""

    may_run: bool
    units: tuple[int, ...]
    """The units that they represent in the cluster, that of the current seat first."""
    first_year: int
    last_year: int
    carries_over: bool = False
    """They would begin the year with last year's dates, which differ from the draft's."""
    heads_from: date | None = None
    """The day of this year on which their term as head will begin."""

    def has_done(self, state: StepState) -> bool:
        """Return whether all of the reader's units have done the step."""
        return bool(self.units) and state.done_by.issuperset(self.units)


def make_topic(calendar: YearCalendar) -> str:
    """Return the topic of the calendar's screens, which is that of the whole cluster."""
    return cluster_topic(calendar.cluster_id)


def get_calendar_key(calendar: YearCalendar) -> tuple[int, int]:
    """Return the cluster's id and the year, with which every calendar payload begins."""
    return calendar.cluster_id, calendar.year


# -- the whole year ------------------------------------------------------------------------------


def render_calendar(
    calendar: YearCalendar, reader: CalendarReader, now: datetime, t: Translator
) -> Screen:
    """List the steps by date, with their states. Only the head sees a draft's steps."""
    is_visible = reader.may_run or calendar.planned_at is not None
    steps = calendar.steps if is_visible else ()
    entries = tuple(_make_entry(calendar, state, reader, now, t) for state in steps)
    at_hand = _find_steps_at_hand(calendar, now)
    if is_visible:
        body = t("Today: %(day)s", day=t.day(now, get_reference_day(calendar)))
    elif reader.heads_from:
        body = announce_next_head_term(reader.heads_from, calendar.year, t)
    else:
        body = t(
            "The head of the cluster has not put the calendar of %(year)s in force yet. A message"
            " will be sent when it is.",
            year=calendar.year,
        )
    layout = replace(
        _lay_out_heading(calendar, t),
        body=join_lines(body, _describe_draft(calendar, reader, t)),
        entries=tuple(
            entry if state in at_hand else replace(entry, to="")
            for state, entry in zip(steps, entries, strict=True)
        ),
        footnote=t("In force since %(day)s.", day=t.date(calendar.planned_at))
        if calendar.planned_at
        else "",
    )
    rows = make_rows(
        *(_list_action_rows(calendar, reader, t) if is_visible else ()),
        not reader.may_run
        and button(t("Criteria table"), "criteria.table", calendar.cluster_id, role="link"),
        _make_year_row(calendar, reader),
        home_button(t),
    )
    return compose(
        layout,
        rows,
        route=pack("calendar.show", *get_calendar_key(calendar)),
        topic=make_topic(calendar),
        table=_build_table(calendar, entries, t) if entries else None,
    )


def _find_steps_at_hand(calendar: YearCalendar, now: datetime) -> Sequence[StepState]:
    """Return as many steps as a menu holds: the open ones first, then those that ended last."""
    ended = [
        state
        for state in calendar.steps
        if state.done or state.is_skipped or calendar.passed(state, now)
    ]
    still_open = [state for state in calendar.steps if state not in ended]
    return [*still_open, *reversed(ended)][:MENU_LIMIT]


def render_other_steps(
    calendar: YearCalendar, reader: CalendarReader, now: datetime, t: Translator
) -> Screen:
    """List the steps that the calendar shows without a link."""
    at_hand = _find_steps_at_hand(calendar, now)
    others = [state for state in calendar.steps if state not in at_hand]
    layout = replace(
        _lay_out_heading(calendar, t),
        entries=tuple(_make_entry(calendar, state, reader, now, t) for state in others),
    )
    route = pack("calendar.others", *get_calendar_key(calendar))
    return compose(
        layout,
        (make_back_row(t, "calendar.show", calendar.cluster_id, calendar.year),),
        route=route,
        topic=make_topic(calendar),
    )


def _lay_out_heading(calendar: YearCalendar, t: Translator) -> Layout:
    theme = calendar.theme and t("Theme of the year: “%(theme)s”", theme=calendar.theme)
    return Layout(
        t("Calendar of the year %(year)s", year=calendar.year),
        context=theme or calendar.cluster_name,
        section=t("Calendar of the year"),
    )


def _build_table(calendar: YearCalendar, entries: Sequence[Entry], t: Translator) -> WideTable:
    rows = (
        WideRow(
            (
                entry.label,
                _describe_date(calendar, state, t),
                _describe_owner(calendar, state, t),
                entry.status.to_text() if entry.status else "",
            ),
            entry.to,
        )
        for state, entry in zip(calendar.steps, entries, strict=True)
    )
    return WideTable(
        (t("Step of the year"), t("Date and time"), t("Done by"), t("State")), tuple(rows)
    )


def _describe_draft(calendar: YearCalendar, reader: CalendarReader, t: Translator) -> Markup:
    if calendar.planned_at is not None or not reader.may_run:
        return Markup()
    if reader.carries_over:
        return t("These are the usual dates. Putting the calendar in force offers last year's.")
    return t("A draft: the units see it once it is put in force.")


def find_next_step(
    calendar: YearCalendar, reader: CalendarReader | None, now: datetime
) -> StepState | None:
    """Return the first required step ahead that is not done, by all or by the reader's units."""
    ahead = (
        state
        for state in calendar.steps
        if state.at > now
        and not state.done
        and not calendar.is_optional(state)
        and not (reader and reader.has_done(state))
    )
    return next(ahead, None)


def _find_status(
    calendar: YearCalendar, state: StepState, reader: CalendarReader, now: datetime, t: Translator
) -> Status | None:
    """Return a step's state in a word; a step that is simply ahead has none."""
    if state.is_skipped:
        return Status(t("No longer needed"))
    if state.done or (state.by_units and reader.has_done(state) and not reader.may_run):
        return Status(t("Done"), "good")
    if calendar.is_optional(state):
        return Status(t("Optional"))
    if state.is_held(now):
        return Status(t("Under way"), "waiting")
    if state.at <= now:
        late = Status(t("Not done")) if state.is_suggested else Status(t("Overdue"), "bad")
        return Status(t("Past")) if calendar.passed(state, now) else late
    return (
        Status(t("Up next"), "waiting") if state is find_next_step(calendar, reader, now) else None
    )


def _make_entry(
    calendar: YearCalendar, state: StepState, reader: CalendarReader, now: datetime, t: Translator
) -> Entry:
    name = name_calendar_step(state.step, t)
    notes = (_describe_date(calendar, state, t), _describe_owner(calendar, state, t))
    return Entry(
        Markup("{}. {}").format(calendar.place(state), name),
        status=_find_status(calendar, state, reader, now, t),
        note=Markup(" · ").join(filter(None, notes)),
        to=pack("calendar.step", *get_calendar_key(calendar), state.step.value),
        short=name,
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
    if not state.done or (state.link and state.link.kind is LinkKind.MEETING):
        return " · ".join(filter(None, (day, name_holiday(local_date(state.at), t.locale))))
    was_due = state.link or (
        calendar.planned_at and calendar.planned_at < state.at and not state.is_suggested
    )
    return t("was due %(day)s", day=day) if was_due and not state.is_skipped else ""


def get_reference_day(calendar: YearCalendar) -> datetime:
    """Return a day in the calendar's year; dates in other years are shown with their year."""
    return next(state.usual_at for state in calendar.steps if state.step is YearStep.PLAN)


def _list_action_rows(calendar: YearCalendar, reader: CalendarReader, t: Translator) -> Rows:
    key, is_drafting = get_calendar_key(calendar), reader.may_run and calendar.planned_at is None
    route = "year.start" if reader.carries_over else "calendar.making"
    links = collect(
        button(t("Open another step"), "calendar.others", *key, role="link"),
        (reader.may_run or bool(calendar.scheduled))
        and button(
            t("Conference and deadlines"), "schedule.show", calendar.cluster_id, role="link"
        ),
        is_drafting and button(t("Take last year's dates"), "calendar.copying", *key, role="link"),
    )
    return make_rows(
        is_drafting and button(t("✅ Put the calendar in force"), route, *key, style="primary"),
        *links,
        (
            button(t("Plan as a file"), "basis.plan", *key, role="link"),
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
    return tuple(
        button(label, "calendar.show", calendar.cluster_id, year)
        for label, year in ((f"◀️ {before}", before), (f"{after} ▶️", after))
        if reader.first_year <= year <= reader.last_year
    )


# -- issuing the calendar, last year's dates, letters ----------------------------------------------


def confirm_issuing_calendar(
    calendar: YearCalendar, people: int, now: datetime, t: Translator
) -> Screen:
    """Ask before the calendar is put in force, and preview the message that everybody gets."""
    key = get_calendar_key(calendar)
    past_count = sum(state.at <= now and not state.done for state in calendar.steps)
    days_off = (
        warn(
            sentence.removeprefix("⚠️ "),
            t("Move the date"),
            pack("calendar.move", *key, state.step.value),
        )
        for state in calendar.steps
        if state.at > now
        for sentence in warn_of_days_off([(state.step, state.at)], t)
    )
    early_dossier = list_warnings(
        [warn_of_early_dossier(calendar, t)],
        t("Move the dossier's date"),
        pack("calendar.move", *key, YearStep.DOSSIER.value),
    )
    layout = replace(
        _lay_out_heading(calendar, t),
        body=join_paragraphs(
            t.n(
                "%(count)s person will receive this message:",
                "%(count)s people will receive this message:",
                people,
            ),
            quote(render_issue_letter(calendar, now, t).text),
        ),
        entries=(*days_off, *early_dossier),
        footnote=join_lines(
            t(
                "Everybody of the cluster will see this calendar, and whoever has to do a step "
                "will be reminded in time."
            ),
            past_count
            and t.n(
                "%(count)s step lies in the past; nobody is reminded of it.",
                "%(count)s steps lie in the past; nobody is reminded of them.",
                past_count,
            ),
        ),
    )
    confirm = button(t("✅ Put the calendar in force"), "calendar.made", *key, style="primary")
    rows = ((confirm,), make_back_row(t, "calendar.show", calendar.cluster_id, calendar.year))
    return compose(layout, rows, route=pack("calendar.making", *key), is_dialog=True)


def offer_dossier_date(calendar: YearCalendar, t: Translator) -> Rows:
    """Return the button that moves a dossier that is due too early."""
    if not calendar.is_dossier_early:
        return ()
    args = (*get_calendar_key(calendar), YearStep.DOSSIER.value)
    return ((button(t("Move the dossier's date"), "calendar.move", *args),),)


def format_issue_text(calendar: YearCalendar, now: datetime, t: Translator) -> Markup:
    """Format the message that everybody gets when the calendar is put in force."""
    state = find_next_step(calendar, None, now)
    return join_lines(
        t(
            "%(cluster)s has announced the emulation calendar of %(year)s.",
            cluster=calendar.cluster_name,
            year=calendar.year,
        ),
        state
        and t(
            "Next step: %(step)s, %(when)s.",
            step=name_calendar_step(state.step, t),
            when=format_step_date(state.at, t),
        ),
        t("This is for your information. The unit will be reminded of each of its tasks."),
    )


def render_issue_letter(calendar: YearCalendar, now: datetime, t: Translator) -> Screen:
    """Render the letter that says that the calendar is in force."""
    title = t("Calendar of the year %(year)s", year=calendar.year)
    return _render_letter(calendar, Layout(title, body=format_issue_text(calendar, now, t)), t)


def _render_letter(calendar: YearCalendar, layout: Layout, t: Translator) -> Screen:
    key = get_calendar_key(calendar)
    return compose(
        layout, ((button(t("See the calendar"), "calendar.show", *key, style="primary"),),)
    )


def render_move_letter(calendar: YearCalendar, steps: Sequence[YearStep], t: Translator) -> Screen:
    """Render the letter that lists the steps' new dates."""
    layout = Layout(
        t("Calendar of the year %(year)s", year=calendar.year),
        body=t(
            "%(cluster)s has changed dates in the emulation calendar of %(year)s:",
            cluster=calendar.cluster_name,
            year=calendar.year,
        ),
        entries=tuple(
            Entry(name_calendar_step(step, t), format_step_date(calendar.state(step).at, t))
            for step in steps
        ),
    )
    return _render_letter(calendar, layout, t)


def confirm_copying_last_year_dates(
    calendar: YearCalendar, copies: Sequence[Copied], t: Translator
) -> Screen:
    """List last year's dates, and ask before they are taken over."""
    key = get_calendar_key(calendar)
    layout = Layout(
        t("Dates of %(last)s for the year %(year)s", last=calendar.year - 1, year=calendar.year),
        entries=tuple(_make_copied_entry(copied, t) for copied in copies),
        footnote=t("The other steps keep their dates. Every date can still be moved afterwards."),
    )
    confirm = button(t("✅ Take these dates"), "calendar.copied", *key, style="primary")
    rows = ((confirm,), make_back_row(t, "calendar.show", calendar.cluster_id, calendar.year))
    return compose(layout, rows, route=pack("calendar.copying", *key), is_dialog=True)


def _make_copied_entry(copied: Copied, t: Translator) -> Entry:
    entry = Entry(name_calendar_step(copied.step, t), format_step_date(copied.at, t))
    if (day := copied.instead_of) is None:
        return entry
    note = t(
        "the working day before %(day)s (%(why)s)", day=t.date(day), why=explain_day_off(day, t)
    )
    return replace(entry, note=note)


def ask_theme(calendar: YearCalendar, limit: int, t: Translator) -> Screen:
    """Ask for the theme of the year."""
    layout = replace(
        _lay_out_heading(calendar, t),
        question=t("Please type the theme of the year, at most %(limit)s characters.", limit=limit),
        placeholder=t("Theme of the year"),
    )
    route = pack("calendar.theme", *get_calendar_key(calendar))
    return compose(
        layout,
        (make_back_row(t, "calendar.show", calendar.cluster_id, calendar.year),),
        route=route,
        asks=route,
    )
