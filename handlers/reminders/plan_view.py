"""Screens of the planned reminders."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime

from markupsafe import Markup

from handlers.reminders.duty_view import Names, name_shared_duty
from handlers.reminders.reminders_view import (
    Reminder,
    join_unit_names,
    render_reminder,
)
from handlers.reminders.schedules_view import format_duty_kind, format_step_day
from handlers.toolkit.formatting import office_name
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Details, Entry, Layout, Status, warn
from handlers.toolkit.layout_parts import join_parts
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Button,
    Screen,
    button,
    compose,
    join_lines,
    to_uncut_text,
)
from models.people.tables import Office
from models.reminders.plan import PlanState, ReminderScope, SlotState
from models.reminders.rules.plan import Planned, hash_duty_subject
from models.reminders.rules.schedule import MOST_STEPS
from models.shared.duties import Duty

# -- reminder plan --------------------------------------------------------------------------------


PER_PAGE = 6
MAX_LABEL_LENGTH = 40
"""How many characters a phone shows on a button of full width."""
_SOMEBODY = 0
"""Stands for a unit that a sample reminder must not name."""


def format_moment(at: datetime, now: datetime, t: Translator) -> Markup:
    """Format a moment as its time and day."""
    return Markup("{} {}").format(t.time(at), t.day(at, now))


def render_reminder_plan(
    state: PlanState, page: int, now: datetime, t: Translator, requested: Sequence[Entry]
) -> Screen:
    """Render a page of the planned reminders, below the rows of the `requested` ones."""
    planned = (_make_entry(reminder, state.desk, now, t) for reminder in state.planned)
    return render_reminder_list(state.desk.cluster_id, [*requested, *planned], page, t)


def render_reminder_list(
    cluster_id: int, entries: Sequence[Entry], page: int, t: Translator
) -> Screen:
    """Render a page of single reminders, from which the reader picks one."""
    current = select_page(entries, page, PER_PAGE, "reminders.list", cluster_id)
    layout = Layout(
        t("Which reminder?"),
        body="" if entries else t("No reminders are planned."),
        entries=tuple(current.rows),
        section=t("Upcoming reminders"),
    )
    rows = (*current.turning, make_back_row(t, "reminders.plan", cluster_id))
    return compose(layout, rows, route=current.route)


def _make_entry(planned: Planned, desk: ReminderScope, now: datetime, t: Translator) -> Entry:
    duty = planned.duties[0]
    what = name_shared_duty(duty, t)
    label = join_parts(t.short_date(planned.at), what)
    if len(to_uncut_text(label)) > MAX_LABEL_LENGTH:
        label = join_parts(t.short_date(planned.at), format_duty_kind(duty.kind, t))
    return Entry(
        format_moment(planned.at, now, t),
        status=_describe_hold(planned, t),
        note=what,
        to=pack("reminders.slot", *_list_payload_args(desk, planned)),
        short=label,
    )


def _describe_hold(planned: Planned, t: Translator) -> Status | None:
    return Status(t("Skipped"), "waiting") if planned.held else None


def _list_payload_args(desk: ReminderScope, planned: Planned) -> tuple[object, ...]:
    return desk.cluster_id, planned.at, hash_duty_subject(planned.thing)


# -- one reminder --------------------------------------------------------------------------------


def render_planned_reminder(state: SlotState, now: datetime, t: Translator) -> Screen:
    """Render one planned reminder: its recipients, and the text that they will read."""
    planned = state.planned
    reader = state.units.get(state.reader_unit, "")
    layout = Layout(
        t("Reminder at %(when)s", when=format_moment(planned.at, now, t)),
        context=join_lines(
            name_shared_duty(planned.duties[0], t),
            format_step_day(planned.days, planned.duties[0].kind, t),
        ),
        status=_describe_hold(planned, t),
        entries=tuple(_list_recipients(state, t)),
        details=Details(t("What %(unit)s will receive", unit=reader), _format_sample(state, t)),
        section=t("Upcoming reminders"),
    )
    return compose(
        layout,
        (*_make_change_rows(state, t), make_back_row(t, "reminders.plan", state.desk.cluster_id)),
        route=pack("reminders.slot", *_list_payload_args(state.desk, planned)),
    )


def _list_recipients(state: SlotState, t: Translator) -> Iterable[Entry]:
    planned = state.planned
    if planned.own:
        yield Entry(
            t.n(
                "%(count)s person in the units that have not finished: %(units)s.",
                "%(count)s people in the units that have not finished: %(units)s.",
                len(planned.own),
                units=_join_unit_names(planned.told, state.units, t),
            )
        )
    if planned.desk:
        yield Entry(
            t.n(
                "%(count)s person gets the list of these units (%(head)s, %(secretary)s).",
                "%(count)s people get the list of these units (%(head)s, %(secretary)s).",
                len(planned.desk),
                head=office_name(Office.HEAD, state.desk.kind, t),
                secretary=office_name(Office.SECRETARY, state.desk.kind, t),
            )
        )
    if state.unheard:
        units = _join_unit_names(state.unheard, state.units, t)
        repair = pack("people.show", state.desk.cluster_id) if state.desk.may_run else ""
        warning = warn(
            t("Nobody can be reached at: %(units)s.", units=units), t("Invite them"), repair
        )
        yield replace(warning, short=t("Units and people"))


def _join_unit_names(unit_ids: tuple[int, ...], units: Mapping[int, str], t: Translator) -> str:
    return join_unit_names([units.get(unit_id, "") for unit_id in unit_ids], t)


def _format_sample(state: SlotState, t: Translator) -> Markup:
    """Format the reminder's exact text, hiding which unit scores or explains to which."""
    items = [replace(item, duty=_hide_other_unit(item.duty)) for item in state.items]
    names = Names({**state.units, _SOMEBODY: str(t("(unit name)"))})
    at = state.planned.at
    return render_reminder(Reminder(items, names), at, t).text


def _hide_other_unit(duty: Duty) -> Duty:
    if duty.subject_unit_id is None:
        return duty
    return replace(duty, about={**duty.about, "unit": _SOMEBODY})


def _make_change_rows(state: SlotState, t: Translator) -> Iterable[tuple[Button, ...]]:
    if not state.desk.may_run:
        return
    planned = state.planned
    args = _list_payload_args(state.desk, planned)
    if state.is_due_now:
        yield (button(t("📨 Remind now"), "reminders.now", *args, style="primary"),)
    if planned.held:
        yield (button(t("Restore this reminder"), "reminders.release", *args),)
    else:
        yield (button(t("Skip this reminder"), "reminders.hold", *args),)


# -- notices -------------------------------------------------------------------------------------


def describe_next_times(times: Sequence[datetime], now: datetime, t: Translator) -> Markup:
    """Say when a schedule's next reminders go out."""
    if not times:
        return t("No reminder is planned by this schedule at present.")
    shown = [format_moment(at, now, t) for at in times[:MOST_STEPS]]
    if len(times) > MOST_STEPS:
        shown.append(Markup("…"))
    return t("Next reminders: %(times)s", times=Markup(", ").join(shown))


def format_held_notice(t: Translator) -> Markup:
    """Say that the reminder is held back."""
    return t("⏸ This reminder will be skipped: nobody will receive it.")


def format_released_notice(t: Translator) -> Markup:
    """Say that the reminder will be sent after all."""
    return t("▶️ This reminder will go out as planned.")
