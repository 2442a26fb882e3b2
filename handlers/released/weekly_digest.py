"""The wording of the weekly digest, which only scripts ask for."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from itertools import groupby
from typing import Any

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.layout import Entry, Layout, Status
from handlers.reminders.duty_view import name_shared_duty
from handlers.reminders.plan_view import _describe_hold, format_moment
from handlers.reminders.reminders_view import (
    join_unit_names,
)
from handlers.screen import (
    Screen,
    button,
    compose,
)
from handlers.turn import Turn
from handlers.year.calendar_words import describe_step_task, name_calendar_step
from handlers.year.layout_parts import group, make_rows
from models.released.weekly_digest import DutyGroup, WeekState, week_state
from models.reminders.rules.plan import (
    LATE,
    Planned,
)
from models.shared.duties import Duty, DutyKind
from models.year.queries.calendar_state import MEETING_OF

MAX_SECTION_LINES = 6
"""How many lines a section of the summary shows; the others are counted."""


def render_week_letter(
    state: WeekState, late: datetime | None, now: datetime, t: Translator
) -> Screen:
    """Render the head's weekly summary: what is due, who is behind, what will be sent."""
    due = [_make_due_entry(pending, now, t) for pending in state.due]
    for step in state.steps:
        task = (
            t("That is the day of the meeting; please send the invitation beforehand.")
            if step.step in MEETING_OF
            else describe_step_task(step.step, t)
        )
        note = Markup("{} · {}").format(t.day(step.at, now), task)
        due.append(Entry(name_calendar_step(step.step, t), note=note))
    footnote = (
        t("This reminder is late: it was due at %(when)s.", when=t.moment(late)) if late else ""
    )
    layout = Layout(
        t("The cluster's work this week"),
        context=state.desk.cluster_name,
        due=t("From now until %(day)s", day=t.day(state.until, now)),
        entries=(
            *_group(t("Due this week"), due, t),
            *_group(t("Behind"), [_make_behind_entry(pending, t) for pending in state.behind], t),
            *_group(t("Reminders of this week"), [*_list_planned(state.planned, now, t)], t),
        ),
        footnote=footnote,
    )
    cluster_id = state.desk.cluster_id
    rows = make_rows(
        button(t("📨 The cluster's reminders"), "reminders.plan", cluster_id, style="primary"),
        state.period_id is not None
        and button(t("📊 Progress board"), "board.show", state.period_id, role="link"),
    )
    return compose(layout, rows)


def _group(heading: str, entries: Sequence[Entry], t: Translator) -> Iterable[Entry]:
    """Put the first entries under a heading, and count the others."""
    yield from group(heading, entries[:MAX_SECTION_LINES])
    if hidden := len(entries[MAX_SECTION_LINES:]):
        yield Entry(t.n("And %(count)s more thing.", "And %(count)s more things.", hidden))


def _make_due_entry(pending: DutyGroup, now: datetime, t: Translator) -> Entry:
    note = format_moment(pending.duty.due_at, now, t)
    if pending.duty.kind is not DutyKind.MEETING:
        note = t.n(
            "%(when)s · %(count)s unit has not finished",
            "%(when)s · %(count)s units have not finished",
            len(pending.units),
            when=note,
        )
        note = Markup("{} · {}").format(note, _name_next_action(pending.duty, t))
    return Entry(name_shared_duty(pending.duty, t), note=note)


def _make_behind_entry(pending: DutyGroup, t: Translator) -> Entry:
    units = join_unit_names(pending.units, t)
    since = t("Overdue since %(when)s", when=t.moment(pending.duty.due_at))
    note = Markup(" · ").join((units, since, _name_next_action(pending.duty, t)))
    return Entry(name_shared_duty(pending.duty, t), note=note)


def _name_next_action(duty: Duty, t: Translator) -> Markup:
    return (
        t("please urge them")
        if duty.is_members
        else t("please finish it, or remind whoever has it")
    )


def _list_planned(planned: Iterable[Planned], now: datetime, t: Translator) -> Iterable[Entry]:
    """Yield an entry for each moment, since a person gets one message for several duties."""
    for at, together in groupby(planned, key=lambda reminder: reminder.at):
        reminders = list(together)
        unheld = [reminder for reminder in reminders if not reminder.held]
        names = dict.fromkeys(
            name_shared_duty(reminder.duties[0], t) for reminder in unheld or reminders
        )
        people = frozenset[int]().union(*(reminder.own | reminder.desk for reminder in unheld))
        reach = Status(t.n("%(count)s recipient", "%(count)s recipients", len(people)))
        status = reach if unheld else _describe_hold(reminders[0], t)
        yield Entry(format_moment(at, now, t), status=status, note=t.joined(names))


def write_week_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Write the head's weekly summary as it stands now, unless it holds no news."""
    state = week_state(turn.session, turn.me, params["cluster"], turn.now)
    if not state.has_news:
        return None
    meant = datetime.fromisoformat(params["meant"])
    late = meant if turn.now > meant + LATE else None
    state = replace(state, planned=()) if turn.by_zalo else state
    letter = render_week_letter(state, late, turn.now, turn.t)
    return replace(letter, silent=not state.steps)  # the units' duties have their own reminders
