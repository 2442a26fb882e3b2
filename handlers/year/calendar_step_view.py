"""Screens for one step of the year, and for moving it to another date."""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime

from markupsafe import Markup

from handlers.toolkit.forms_view import fact
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, ProgressBar
from handlers.toolkit.layout_parts import collect, count_units, group, list_warnings, make_rows
from handlers.toolkit.navigation import home_button, make_back_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    Screen,
    button,
    compose,
    join_lines,
    shorten_names,
    split_into_rows,
)
from handlers.year.calendar_view import (
    CalendarReader,
    find_step_status,
    get_calendar_key,
    make_topic,
)
from handlers.year.calendar_words import (
    describe_begun_meeting,
    describe_step_task,
    format_days_left,
    format_short_date,
    format_step_date,
    name_calendar_step,
    warn_of_days_off,
)
from handlers.year.calling_off_view import offer_calling_off
from handlers.year.planned_venue import PlannedVenue
from handlers.year.review_deadlines_view import word_dates_question
from models.people.rules.features import Feature
from models.scoring.tables import PeriodCode
from models.year.queries.calendar_state import (
    MEETING_OF,
    PERIOD_OF,
    LinkKind,
    StepState,
    YearCalendar,
)
from models.year.queries.open_conferences import DATED_IN_WORDS, MAIN_CONFERENCES
from models.year.queries.review_deadlines import REVIEW_OF
from models.year.rules.steps import MoveMode, StepMove, YearStep

TASK_ROUTES: Mapping[YearStep, str] = {
    YearStep.PLAN: "criteria.show",
    YearStep.SIGNING: "agreement.year",
    YearStep.REGISTRATION: "registration.year",
    YearStep.DOSSIER: "dossier.show",
    YearStep.HANDOVER: "handover.show",
}
"""The steps that are done by a task of their own, and its route, which takes cluster and year."""


def render_step(
    calendar: YearCalendar, state: StepState, reader: CalendarReader, now: datetime, t: Translator
) -> Screen:
    """Show what a step asks and until when; the main button leads to its task.

    The head may type a new date here.
    """
    is_ahead = state.at > now and not (state.done or calendar.is_undated(state))
    missing = [name for unit, name in calendar.units.items() if unit not in state.done_by]
    is_counted = bool(state.asked and state.by_units) and not state.done
    done = len(state.done_by)
    units = len(calendar.units)
    move = pack("calendar.move", *_get_step_key(calendar, state))
    may_move = reader.may_run and calendar.can_move(state)
    days_off = warn_of_days_off([(state.step, state.at)], t) if is_ahead else ()
    is_only_planned = state.done or state.is_suggested or state.is_called_off
    is_late = state in calendar.list_overdue(now)
    layout = Layout(
        name_calendar_step(state.step, t),
        context=t("%(cluster)s · %(year)s", cluster=calendar.cluster_name, year=calendar.year),
        status=find_step_status(calendar, state, reader, now, t),
        due=format_days_left(state.at, now, t).removeprefix("⚠️ ") if is_ahead or is_late else "",
        figure=count_units(done, units, t("units have done it")) if is_counted else None,
        progress=ProgressBar(done, units) if is_counted else None,
        body=describe_step_task(state.step, t),
        entries=collect(
            Entry(
                t("Planned for") if is_only_planned else t("Due on"),
                _format_date(calendar, state, t),
            ),
            *list_warnings(days_off, *((t("Move the date"), move) if may_move else ())),
            is_counted and fact(t("Yet to finish"), t.joined(shorten_names(missing))),
        ),
        footnote=describe_begun_meeting(state, now, t),
        section=t("Calendar"),
    )
    task = _find_task(calendar, state, reader, t)
    is_done = state.done or (state.by_units and reader.has_done(state))
    needs_date = may_move and state.is_called_off
    dating = button(t("📅 Set the meeting date"), "calendar.move", *_get_step_key(calendar, state))
    rows = make_rows(
        needs_date and replace(dating, style="primary"),
        task is not None and (task if is_done or needs_date else replace(task, style="primary")),
        reader.may_run and _offer_held_mark(calendar, state, now, t),
        *(replace(other, role="link") for other in _list_other_buttons(calendar, state, reader, t)),
        (*make_back_row(t, "calendar.show", calendar.cluster_id, calendar.year), home_button(t)),
    )
    route = pack("calendar.step", *_get_step_key(calendar, state))
    screen = compose(layout, rows, route=route, topic=make_topic(calendar))
    return _ask_for_date(screen, calendar, state) if may_move else screen


def _ask_for_date(
    screen: Screen, calendar: YearCalendar, state: StepState, *shown_at: datetime
) -> Screen:
    """Let a screen take a step's date; for a conference or its sheets, in a whole sentence."""
    key = _get_step_key(calendar, state)
    if state.step in MAIN_CONFERENCES:
        return replace(screen, asks=pack("calendar.dates", *key, *shown_at))
    if state.step in DATED_IN_WORDS:
        return replace(screen, asks=pack("calendar.dates", *key, *shown_at)).with_page(
            expects="date"
        )
    return replace(screen, asks=pack("calendar.move", *key)).with_page(expects="date")


def _format_date(calendar: YearCalendar, state: StepState, t: Translator) -> str:
    return t("No date chosen") if calendar.is_undated(state) else format_step_date(state.at, t)


def _get_step_key(calendar: YearCalendar, state: StepState) -> tuple[int, int, str]:
    return (*get_calendar_key(calendar), state.step.value)


def _find_task(
    calendar: YearCalendar, state: StepState, reader: CalendarReader, t: Translator
) -> Button | None:
    """Return the button to the step's task or, for the head, the button that begins it."""
    labels = {
        YearStep.SIGNING: t("✍️ Emulation agreement"),
        YearStep.REGISTRATION: t("📝 Registration"),
        YearStep.HANDOVER: t("🤝 Handover list"),
    }
    if reader.may_run or state.done:
        labels[YearStep.DOSSIER] = t("🗂 Dossier")
        if not state.done:
            labels[YearStep.PLAN] = t("📑 Criteria table")
    if state.step in labels:
        return button(labels[state.step], TASK_ROUTES[state.step], *get_calendar_key(calendar))
    if state.link is not None and state.link.kind is LinkKind.MEETING:
        return button(t("Open the meeting"), "meeting.show", state.link.ref)
    if state.link is not None:
        return button(t("📊 Progress board"), "board.show", state.link.ref)
    return _offer_beginning(calendar, state, t) if reader.may_run and not state.done else None


def _offer_beginning(calendar: YearCalendar, state: StepState, t: Translator) -> Button | None:
    if state.step in MEETING_OF:
        kind = MEETING_OF[state.step].value
        return button(t("Prepare the meeting"), "meeting.new", calendar.cluster_id, kind)
    code = PeriodCode.YEAR_END if state.step is YearStep.GUIDANCE else PERIOD_OF.get(state.step)
    if code is not None:
        return button(
            t("🗓 Open a self-scoring period"), "period.due", *get_calendar_key(calendar), code.value
        )
    period = calendar.get_state(
        YearStep.YEAR_REPORT
    ).link  # appraisal and cross-scoring begin there
    return button(t("📊 Progress board"), "board.show", period.ref) if period else None


def _offer_held_mark(
    calendar: YearCalendar, state: StepState, now: datetime, t: Translator
) -> Button | None:
    """Offer to write a past conference up, or to take back that it was only noted as held."""
    code = next((code for code in REVIEW_OF if REVIEW_OF[code].conference is state.step), None)
    if code is None:
        return None

    review = (*get_calendar_key(calendar), code.value)
    if state.is_on_paper:
        return button(t("Not done after all"), "autopilot.held", *review, 0, role="link")
    if state.done or state.starts_at > now or state.is_held(now):
        return None
    occasion = (
        calendar.cluster_id,
        REVIEW_OF[code].kind,
        calendar.year,
        state.link.ref if state.link else 0,
    )
    return button(t("It has been held"), "writeup.show", *occasion)


def _list_other_buttons(
    calendar: YearCalendar, state: StepState, reader: CalendarReader, t: Translator
) -> Iterator[Button]:
    args = _get_step_key(calendar, state)
    if state.step is YearStep.PLAN and Feature.CONSULTATION in calendar.features:
        yield button(t("Comments on drafts"), "consult.list", calendar.cluster_id)
    if state.step in PERIOD_OF and Feature.REPORTS in calendar.features:
        label = t("Units' reports") if reader.may_run else t("Our report")
        yield button(label, "report.year", *get_calendar_key(calendar), PERIOD_OF[state.step].value)
    if not reader.may_run:
        return
    # The guidance is a letter outside the product, so only the head knows that it has gone.
    if state.step is YearStep.GUIDANCE:
        if not state.done:
            yield button(t("✅ Mark as done"), "calendar.done", *args, 1)
        elif state.done_by:
            yield button(t("Not done after all"), "calendar.done", *args, 0)
    if state.step in PERIOD_OF and state.link is None:
        yield button(t("Open later, or skip scoring"), "autopilot.show", calendar.cluster_id)
    yield from _list_date_buttons(calendar, state, t)


def _list_date_buttons(calendar: YearCalendar, state: StepState, t: Translator) -> Iterator[Button]:
    args = _get_step_key(calendar, state)
    if calendar.can_move(state) and not state.is_called_off:
        yield button(t("Move the date"), "calendar.move", *args)
    if calendar.can_call_off(state.step):
        yield offer_calling_off(calendar, state.step, t)
    if state.step is YearStep.PREPARATORY and calendar.can_drop_preparatory:
        yield button(t("Remove the date"), "calendar.undate", *get_calendar_key(calendar))


# -- moving a step ---------------------------------------------------------------------------------


def ask_date(
    calendar: YearCalendar,
    state: StepState,
    offers: Sequence[datetime],
    now: datetime,
    t: Translator,
) -> Screen:
    """Ask for a step's new date, offering likely ones as buttons."""
    key = _get_step_key(calendar, state)
    layout = Layout(
        t("Move: %(step)s", step=name_calendar_step(state.step, t)),
        entries=(Entry(t("Current date"), _format_date(calendar, state, t)),),
        question=word_dates_question(state.step, t)
        if state.step in MAIN_CONFERENCES
        else t("Choose a date, or type one: 15/11, 15/11 17:00, next Friday."),
        placeholder="15/11",
    )
    dates = [
        button(format_short_date(at, t, now), "calendar.sure", *key, at, role="choice")
        for at in offers
    ]
    rows = make_rows(
        # Zalo folds the last options away, and a date can be typed anyway.
        calendar.can_call_off(state.step) and offer_calling_off(calendar, state.step, t),
        *split_into_rows(dates, 2),
        make_back_row(t, "calendar.step", *key),
    )
    screen = compose(layout, rows, route=pack("calendar.move", *key))
    return _ask_for_date(screen, calendar, state)


def confirm_step_rescheduling(
    calendar: YearCalendar,
    state: StepState,
    ways: Mapping[MoveMode, Sequence[StepMove]],
    new: datetime,
    better: datetime | None,
    venue: PlannedVenue | None,
    t: Translator,
    warnings: Iterable[str],
) -> Screen:
    """Show the old and the new date, what else would move, and warnings about days off.

    `ways` maps each way of moving the step to its changes; see `list_move_modes` for those that are
    missing. `better` is a working day near a date that is a day off. A conference has a `venue`.
    """
    key = _get_step_key(calendar, state)
    conference = calendar.get_conference(state.step)
    changes = next(iter(ways.values()))
    along = [change for change in ways.get(MoveMode.ALONG, ()) if change.step is not state.step]
    day_off = warn_of_days_off([(state.step, new)], t)
    repair = (
        (t("Working day: %(when)s", when=t.day(better)), pack("calendar.sure", *key, better))
        if better
        else ()
    )
    order_warning = (
        t("This step cannot be moved there on its own: the steps would be out of order.")
        if along and MoveMode.ALONE not in ways
        else ""
    )
    name = name_calendar_step(state.step, t)
    is_first = venue is not None and not calendar.is_dated(conference)
    dates = (
        Entry(t("Current date"), _format_date(calendar, conference, t)),
        Entry(t("New date"), format_step_date(new, t)),
    )
    layout = Layout(
        name if is_first else t("Move: %(step)s", step=name),
        entries=(
            *((Entry(t("Time"), format_step_date(new, t)),) if is_first else dates),
            *(venue.list_entries(t) if venue else ()),
            *list_warnings(day_off, *repair),
            *list_warnings(warnings, t("Another date"), pack("calendar.move", *key)),
            *_list_dependent_moves(along, t),
        ),
        question=join_lines(
            order_warning,
            conference.link is not None
            and conference.link.kind is LinkKind.MEETING
            and conference.at != new
            and t("The meeting already scheduled will move to this time."),
            venue is not None and venue.describe_invitation(state.step, t),
        ),
        footnote=_describe_effects(calendar, changes, t),
    )
    invites = venue is not None and venue.invites
    rows = make_rows(
        *_list_confirm_buttons(key, ways, new, t, invites=invites, is_first=is_first),
        button(t("Another date"), "calendar.move", *key, role="link"),
        make_back_row(t, "calendar.step", *key),
    )
    kept = {way.value: serialize_changes(way_changes) for way, way_changes in ways.items()}
    route = pack("calendar.sure", *key, new)
    screen = compose(layout, rows, route=route, kept={**kept, **(venue.kept if venue else {})})
    return _ask_for_date(screen, calendar, state, new)


def _list_dependent_moves(along: Sequence[StepMove], t: Translator) -> tuple[Entry, ...]:
    """List the steps that would move along, with warnings about days off."""
    moves = (
        Entry(
            name_calendar_step(change.step, t),
            format_step_date(change.new, t),
            note=t("Previously: %(when)s", when=t.day(change.old)),
        )
        for change in along
    )
    days_off = warn_of_days_off([(change.step, change.new) for change in along], t)
    heading = t("These steps would have too little time, and can be moved too:")
    return (*group(heading, moves), *list_warnings(days_off))


def serialize_changes(changes: Sequence[StepMove]) -> list[list[str]]:
    """Serialize the changes on screen, so that confirming applies exactly these."""
    return [
        [change.step.value, change.old.isoformat(), change.new.isoformat()] for change in changes
    ]


def _describe_effects(calendar: YearCalendar, changes: Sequence[StepMove], t: Translator) -> Markup:
    """Say which open deadlines move with the steps, and who is notified."""
    links = {calendar.get_state(change.step).link for change in changes}
    kinds = {link.kind for link in links if link is not None}
    return join_lines(
        LinkKind.PERIOD in kinds
        and t(
            "Self-scoring is open, so its deadline moves with this date, and everyone in the "
            "cluster will be notified."
        ),
        LinkKind.ROUND in kinds
        and t(
            "Cross-scoring is open, so its deadline moves with this date, and the units will be "
            "notified."
        ),
        None in links and t("The people concerned will be notified."),
    )


def _list_confirm_buttons(
    key: tuple[int, int, str],
    ways: Collection[MoveMode],
    new: datetime,
    t: Translator,
    *,
    invites: bool,
    is_first: bool,
) -> Iterator[Button]:
    alone = t("✅ Confirm the date") if is_first else t("✅ Move the date")
    labels = {
        MoveMode.ALONG: t("✅ Move these too"),
        MoveMode.ALONE: t("Only this one") if MoveMode.ALONG in ways else alone,
    }
    if invites:
        labels[next(iter(ways))] = t("✅ Confirm the dates and invite")
    for place, way in enumerate(ways):
        style = "" if place else "primary"
        yield button(labels[way], "calendar.moved", *key, new, way.value, style=style)
