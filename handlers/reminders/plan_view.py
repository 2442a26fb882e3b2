"""Screens of the planned reminders, and the head's weekly summary."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from itertools import groupby

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.paging import select_page
from handlers.reminders.duty_view import Names, name_shared_duty
from handlers.reminders.ladders_view import format_step_day, format_tone
from handlers.reminders.reminders_view import MAX_UNITS_NAMED, Reminder, render_reminder
from handlers.route import pack
from handlers.screen import Button, Screen, button, join_lines, join_paragraphs, to_plain_text
from handlers.words import bold, home_button, office_name, quote, small
from handlers.year.calendar_words import name_calendar_step
from models.people.tables import Office
from models.reminders.plan import Desk, Owed, PlanState, SlotState, WeekState
from models.reminders.rules.plan import Planned, mark_of
from models.shared.duties import Duty, DutyKind
from models.year.queries.calendar import StepState

# -- reminder plan --------------------------------------------------------------------------------


PER_PAGE = 5
MAX_LABEL_LENGTH = 40
"""How many characters a phone shows on a button of full width."""
_SOMEBODY = 0
"""Stands for a unit that a sample reminder must not name."""


def format_moment(at: datetime, now: datetime, t: Translator) -> Markup:
    """Format a moment as its time and day."""
    return Markup("{} {}").format(t.time(at), t.day(at, now))


def render_reminder_plan(state: PlanState, page: int, now: datetime, t: Translator) -> Screen:
    """Render a page of the planned reminders, the next one first."""
    desk = state.desk
    current = select_page(state.planned, page, PER_PAGE, "reminders.plan", desk.cluster_id)
    text = join_paragraphs(
        join_lines(bold(t("📨 Reminders to come")), Markup("{}").format(desk.cluster_name)),
        not current.rows
        and t("No reminder is to come: nobody owes anything that has a deadline ahead."),
        *(_format_entry(planned, now, t) for planned in current.rows),
        current.rows and small(t("As things stand now: whoever finishes before is not reminded.")),
    )
    rows = [
        (_make_open_button(planned, desk, t, first=number == 1),)
        for number, planned in enumerate(current.rows, current.first)
    ]
    links = (
        button(t("🪜 Steps"), "ladders.list", desk.cluster_id),
        button(t("Zalo group"), "zalo.show" if desk.may_run else "zalo.text", desk.cluster_id),
        home_button(t),
    )
    return Screen(
        text,
        (*rows, *current.turning, links),
        route=current.route,
        topic=f"reminders:{desk.cluster_id}",
    )


def _format_entry(planned: Planned, now: datetime, t: Translator) -> Markup:
    return join_lines(
        bold(format_moment(planned.at, now, t)),
        name_shared_duty(planned.duties[0], t),
        _format_step_and_tone(planned, t),
        t("⏸ Held back: nobody receives it.") if planned.held else _format_reach(planned, t),
    )


def _format_step_and_tone(planned: Planned, t: Translator) -> Markup:
    days = format_step_day(planned.days, planned.duties[0].kind, t)
    return Markup("{} · {}").format(days, format_tone(planned.slot.tone, t))


def _format_reach(planned: Planned, t: Translator) -> Markup:
    return t.n(
        "%(count)s recipient · units that owe it: %(units)s",
        "%(count)s recipients · units that owe it: %(units)s",
        planned.people,
        units=len(planned.units),
    )


def _make_open_button(planned: Planned, desk: Desk, t: Translator, *, first: bool) -> Button:
    label = Markup("{}{} · {}").format(
        "⏸ " if planned.held else "",
        t.short_date(planned.at),
        name_shared_duty(planned.duties[0], t),
    )
    style = "primary" if first else ""
    return button(
        to_plain_text(label, MAX_LABEL_LENGTH),
        "reminders.slot",
        *_list_payload_args(desk, planned),
        style=style,
    )


def _list_payload_args(desk: Desk, planned: Planned) -> tuple[object, ...]:
    return desk.cluster_id, planned.at, mark_of(planned.thing)


# -- one reminder --------------------------------------------------------------------------------


def render_planned_reminder(state: SlotState, now: datetime, t: Translator) -> Screen:
    """Render one planned reminder: its recipients, and the text that they will read."""
    planned = state.planned
    text = join_paragraphs(
        join_lines(
            bold(t("📨 Reminder at %(when)s", when=format_moment(planned.at, now, t))),
            name_shared_duty(planned.duties[0], t),
            small(_format_step_and_tone(planned, t)),
        ),
        planned.held and bold(t("⏸ Held back: nobody receives it.")),
        join_lines(*_describe_recipients(state, t)),
        join_lines(
            t("As %(unit)s will read it:", unit=state.units.get(state.reader_unit, "")),
            quote(_format_sample(state, t)),
        ),
    )
    return Screen(
        text,
        (*_make_change_rows(state, t), (_make_back_button(state.desk, t),)),
        route=pack("reminders.slot", *_list_payload_args(state.desk, planned)),
        topic=f"reminders:{state.desk.cluster_id}",
    )


def _describe_recipients(state: SlotState, t: Translator) -> Iterable[Markup]:
    planned = state.planned
    if planned.own:
        yield t.n(
            "%(count)s recipient of the units that owe it: %(units)s.",
            "%(count)s recipients of the units that owe it: %(units)s.",
            len(planned.own),
            units=_join_unit_names(planned.told, state.units, t),
        )
    if planned.desk:
        yield t.n(
            "%(count)s recipient of the list of who is behind (%(head)s, %(secretary)s).",
            "%(count)s recipients of the list of who is behind (%(head)s, %(secretary)s).",
            len(planned.desk),
            head=office_name(Office.HEAD, state.desk.kind, t),
            secretary=office_name(Office.SECRETARY, state.desk.kind, t),
        )
    if state.unheard:
        yield t(
            "⚠️ Nobody can be reached of: %(units)s.",
            units=_join_unit_names(state.unheard, state.units, t),
        )


def _join_unit_names(unit_ids: tuple[int, ...], units: Mapping[int, str], t: Translator) -> str:
    names = [units.get(unit_id, "") for unit_id in unit_ids]
    return (
        t.joined(names)
        if len(names) <= MAX_UNITS_NAMED
        else f"{', '.join(names[:MAX_UNITS_NAMED])}, …"
    )


def _format_sample(state: SlotState, t: Translator) -> Markup:
    """Format the reminder's exact text, hiding which unit scores or explains to which."""
    items = [replace(item, duty=_hide_other_unit(item.duty)) for item in state.items]
    names = Names({**state.units, _SOMEBODY: str(t("(name of the unit)"))})
    at = state.planned.at
    return render_reminder(Reminder(items, names), at, t).text


def _hide_other_unit(duty: Duty) -> Duty:
    if "unit" not in duty.about:
        return duty
    return replace(duty, about={**duty.about, "unit": _SOMEBODY})


def _make_change_rows(state: SlotState, t: Translator) -> Iterable[tuple[Button, ...]]:
    if not state.desk.may_run:
        return
    planned = state.planned
    args = _list_payload_args(state.desk, planned)
    yield (button(t("📨 Remind now"), "reminders.now", *args, style="primary"),)
    if planned.held:
        yield (button(t("▶️ Let this reminder go out"), "reminders.release", *args),)
    else:
        yield (button(t("⏸ Hold back this reminder"), "reminders.hold", *args),)


def _make_back_button(desk: Desk, t: Translator) -> Button:
    return button(t("◀️ The reminders to come"), "reminders.plan", desk.cluster_id)


# -- notices -------------------------------------------------------------------------------------


def format_held_notice(t: Translator) -> Markup:
    """Say that the reminder is held back."""
    return t("⏸ This reminder is held back: nobody will receive it.")


def format_released_notice(t: Translator) -> Markup:
    """Say that the reminder will be sent after all."""
    return t("▶️ This reminder will go out as planned.")


# -- week -----------------------------------------------------------------------------------------


MAX_SECTION_LINES = 6
"""How many lines a section of the summary shows; the others are counted."""


def render_week_letter(
    state: WeekState, late: datetime | None, now: datetime, t: Translator
) -> Screen:
    """Render the head's weekly summary: what is due, who is behind, what will be sent."""
    text = join_paragraphs(
        join_lines(
            bold(t("📅 The cluster's work this week")),
            Markup("{}").format(state.desk.cluster_name),
            small(t("Until %(when)s", when=format_moment(state.until, now, t))),
            late and small(t("Late reminder: it was to come at %(when)s.", when=t.moment(late))),
        ),
        _format_section(
            t("Due this week"),
            [
                *(_format_due(pending, now, t) for pending in state.due),
                *_format_calendar_steps(state.steps, now, t),
            ],
            t,
        ),
        _format_section(t("Behind"), [_format_behind(pending, t) for pending in state.behind], t),
        _format_section(t("Reminders of this week"), [*_format_planned(state.planned, now, t)], t),
    )
    return Screen(text, tuple(_make_week_rows(state, t)))


def _format_section(title: Markup, entries: Sequence[Markup], t: Translator) -> Markup | None:
    if not entries:
        return None
    hidden = len(entries) - MAX_SECTION_LINES
    more = hidden > 0 and t.n("And %(count)s more thing.", "And %(count)s more things.", hidden)
    return join_lines(
        bold(title), *(Markup("– {}").format(entry) for entry in entries[:MAX_SECTION_LINES]), more
    )


def _format_due(pending: Owed, now: datetime, t: Translator) -> Markup:
    at, what = format_moment(pending.duty.due_at, now, t), name_shared_duty(pending.duty, t)
    if pending.duty.kind is DutyKind.MEETING:
        return t("%(when)s: %(what)s", when=at, what=what)
    return t.n(
        "%(when)s: %(what)s (%(count)s unit has not finished)",
        "%(when)s: %(what)s (%(count)s units have not finished)",
        len(pending.units),
        when=at,
        what=what,
    )


def _format_calendar_steps(
    steps: Iterable[StepState], now: datetime, t: Translator
) -> Iterable[Markup]:
    for state in steps:
        what = name_calendar_step(state.step, t)
        yield t("%(when)s: %(what)s", when=format_moment(state.at, now, t), what=what)


def _format_behind(pending: Owed, t: Translator) -> Markup:
    names = pending.units
    units = (
        t.joined(names)
        if len(names) <= MAX_UNITS_NAMED
        else f"{', '.join(names[:MAX_UNITS_NAMED])}, …"
    )
    return t("%(what)s: %(units)s", what=name_shared_duty(pending.duty, t), units=units)


def _format_planned(planned: Iterable[Planned], now: datetime, t: Translator) -> Iterable[Markup]:
    """Yield a line for each moment, since a person gets one message for several duties."""
    for at, together in groupby(planned, key=lambda reminder: reminder.at):
        group = list(together)
        unheld = [reminder for reminder in group if not reminder.held]
        names = dict.fromkeys(
            name_shared_duty(reminder.duties[0], t) for reminder in unheld or group
        )
        what = t.joined(names)
        if not unheld:
            yield t("%(when)s: %(what)s (held back)", when=format_moment(at, now, t), what=what)
            continue
        yield t.n(
            "%(when)s: %(what)s (%(count)s recipient)",
            "%(when)s: %(what)s (%(count)s recipients)",
            len(frozenset[int]().union(*(reminder.own | reminder.desk for reminder in unheld))),
            when=format_moment(at, now, t),
            what=what,
        )


def _make_week_rows(state: WeekState, t: Translator) -> Iterable[tuple[Button, ...]]:
    cluster_id = state.desk.cluster_id
    yield (button(t("📨 The cluster's reminders"), "reminders.plan", cluster_id, style="primary"),)
    if state.period_id is not None:
        yield (button(t("📊 Progress board"), "board.show", state.period_id),)
