"""Screens of the reminder schedules: for each kind of duty, the steps that remind of it."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date

from markupsafe import Markup

from handlers.toolkit.formatting import make_choice, office_name
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, Status
from handlers.toolkit.layout_parts import collect, make_rows
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.paging import page_menu
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    Screen,
    button,
    compose,
    join_lines,
    split_into_rows,
)
from models.people.tables import ClusterKind, Office
from models.reminders.plan import ReminderScope
from models.reminders.rules.schedule import (
    EARLIEST_HOUR,
    LATEST_HOUR,
    Audience,
    ReminderSchedule,
    ReminderStep,
    Tone,
    list_overdue_days,
)
from models.shared.duties import DutyKind

# -- schedule words --------------------------------------------------------------------------------


def format_duty_kind(kind: DutyKind, t: Translator) -> Markup:
    """Return the name of a kind of duty."""
    return {
        DutyKind.SHEET: t("Self-assessments"),
        DutyKind.APPRAISAL: t("Appraisal"),
        DutyKind.ANSWER: t("Questions, explanations"),
        DutyKind.CROSS: t("Cross-scoring"),
        DutyKind.MEETING: t("Attending meetings"),
        DutyKind.DOCUMENT: t("Calendar steps"),
        DutyKind.MOVEMENT: t("Movements"),
        DutyKind.BALLOT: t("Voting"),
    }[kind]


def format_tone(tone: Tone, t: Translator) -> Markup:
    """Return the name of a reminder's tone."""
    return {
        Tone.CALM: t("gentle, silent"),
        Tone.PLAIN: t("normal, with sound"),
        Tone.URGENT: t("urgent"),
    }[tone]


def format_step_day(days: int, kind: DutyKind, t: Translator) -> Markup:
    """Format a step's day, relative to the deadline or the meeting."""
    if days < 0:
        return t.n("%(count)s day overdue", "%(count)s days overdue", -days)
    if kind is DutyKind.MEETING:
        return (
            t.n("%(count)s day before the meeting", "%(count)s days before the meeting", days)
            if days
            else t("On the day of the meeting")
        )
    if not days:
        return t("On the day of the deadline")
    return t.n("%(count)s day before the deadline", "%(count)s days before the deadline", days)


def name_schedule_days(kind: DutyKind, days: Sequence[int], t: Translator) -> Markup:
    """Name a schedule's days: “10 and 2 days before each deadline, and on the day itself”."""
    is_meeting = kind is DutyKind.MEETING
    before = [count for count in days if count]
    if not before:
        return t("on the day of the meeting") if is_meeting else t("on the day of the deadline")

    numbers = t.joined(map(str, before))
    span = t("1 day") if before == [1] else t("%(numbers)s days", numbers=numbers)
    if is_meeting:
        name = t("%(span)s before each", span=span)
    else:
        name = t("%(span)s before each deadline", span=span)
    return t("%(days)s and on the day itself", days=name) if 0 in days else name


def list_schedule_hours(schedule: ReminderSchedule) -> list[str]:
    """List the hours of a schedule's steps, each once."""
    return list(dict.fromkeys(f"{step.hour:02}:00" for step in schedule.steps))


def format_audience(audience: Audience, kind: ClusterKind, t: Translator) -> Markup:
    """Return the name of a group that a step reminds."""
    return {
        Audience.OFFICER: t("officers"),
        Audience.LEADER: t("the unit's leader"),
        Audience.HEAD: t("list to: %(head)s", head=office_name(Office.HEAD, kind, t)),
    }[audience]


# -- schedules -------------------------------------------------------------------------------------


OFFERED_AFTER = (0, 1, 3, 5, 10, 15, 20)
"""The numbers of working days that are offered for reminders after the deadline."""


@dataclass(frozen=True, slots=True)
class ScheduleState:
    """A cluster's steps for one kind of duty."""

    desk: ReminderScope
    kind: DutyKind
    schedule: ReminderSchedule
    own: bool
    """Whether the cluster has changed the usual steps."""

    @property
    def at(self) -> tuple[object, ...]:
        """The first arguments of all payloads about this schedule."""
        return self.desk.cluster_id, self.kind.value


def _make_step_entry(
    step: ReminderStep, state: ScheduleState, t: Translator, *, opens: bool
) -> Entry:
    audiences = (audience for audience in Audience if audience in step.audience)
    recipients = ", ".join(format_audience(audience, state.desk.kind, t) for audience in audiences)
    return Entry(
        format_step_day(step.days, state.kind, t),
        f"{step.hour}:00",
        note=Markup("{} · {}").format(format_tone(step.tone, t), recipients),
        to=pack("ladders.step", *state.at, step.days) if opens else "",
    )


def _format_overdue_rule(schedule: ReminderSchedule, t: Translator) -> Markup:
    if not schedule.after_days:
        return t("After the deadline: no reminders.")
    if schedule.daily and schedule.after_days > 1:
        return t(
            "After the deadline: the last reminder repeats each working day, up to %(count)s "
            "times.",
            count=schedule.after_days,
        )
    days = t.joined([str(day) for day in list_overdue_days(schedule.after_days)])
    return t("After the deadline: the last reminder repeats on working day %(days)s.", days=days)


# -- the list --------------------------------------------------------------------------------------


def render_reminder_schedules(
    desk: ReminderScope,
    schedules: Mapping[DutyKind, ReminderSchedule],
    own: Collection[DutyKind],
    page: int,
    t: Translator,
) -> Screen:
    """List the kinds of duty, each with the days on which it is reminded of."""
    current = page_menu([*schedules], page, "ladders.list", desk.cluster_id)
    layout = Layout(
        t("Reminder schedules"),
        context=desk.cluster_name,
        entries=tuple(
            Entry(
                format_duty_kind(kind, t),
                status=Status(t("changed")) if kind in own else None,
                note=_summarize(schedules[kind], t),
                to=pack("ladders.show", desk.cluster_id, kind.value),
            )
            for kind in current.rows
        ),
    )
    rows = (*current.turning, make_back_row(t, "reminders.plan", desk.cluster_id))
    return compose(layout, rows, route=current.route)


def _summarize(schedule: ReminderSchedule, t: Translator) -> Markup:
    days = ", ".join(str(step.days) for step in schedule.steps)
    summary = t("Days before the deadline: %(days)s", days=days)
    if not schedule.after_days:
        return summary
    overdue = list_overdue_days(schedule.after_days, daily=schedule.daily)
    return Markup("{} {}").format(summary, t("(+%(count)s after)", count=len(overdue)))


# -- one schedule ----------------------------------------------------------------------------------


def render_reminder_schedule(state: ScheduleState, t: Translator) -> Screen:
    """Render a schedule's steps; for the head, each leads to its change."""
    may_run = state.desk.may_run
    overdue = Entry(
        _format_overdue_rule(state.schedule, t),
        to=pack("ladders.afters", *state.at) if may_run else "",
        short=t("After the deadline"),
    )
    footnote = (
        t("A reminder that falls on a day off is sent on the working day before.")
        if may_run
        else t("Only the head of the cluster can change this schedule.")
    )
    if state.kind is DutyKind.SHEET and state.schedule.after_days:
        ending = t("Reminders end when late sheets are no longer accepted.")
        footnote = join_lines(ending, footnote)
    layout = Layout(
        _format_title(state, t),
        context=state.desk.cluster_name,
        entries=(
            *(_make_step_entry(step, state, t, opens=may_run) for step in state.schedule.steps),
            overdue,
        ),
        footnote=footnote,
    )
    hour = button(t("Change the time"), "ladders.hours", *state.at, role="link")
    usual = button(t("Use the default schedule"), "ladders.sure", *state.at, role="link")
    rows = make_rows(
        may_run and button(t("Change the days"), "ladders.days", *state.at, style="primary"),
        may_run and collect(hour, state.own and usual),
        button(t("◀️ All schedules"), "ladders.list", state.desk.cluster_id, role="back"),
    )
    return compose(layout, rows, route=pack("ladders.show", *state.at))


def _format_title(state: ScheduleState, t: Translator) -> Markup:
    return t("Reminders: %(kind)s", kind=format_duty_kind(state.kind, t))


def ask_days(state: ScheduleState, most: int, furthest: int, t: Translator) -> Screen:
    """Ask the head to type the days before the deadline on which to remind."""
    current_days = ", ".join(str(step.days) for step in state.schedule.steps)
    layout = Layout(
        _format_title(state, t),
        context=t("Current days before the deadline: %(days)s", days=current_days),
        question=t(
            "How many days before the deadline should reminders go out? For example: 14, 7, 3, 1, "
            "0."
        ),
        footnote=t(
            "0 is the day of the deadline. You can set up to %(most)s reminders, up to "
            "%(furthest)s days ahead.",
            most=most,
            furthest=furthest,
        ),
        placeholder=current_days,
    )
    payload = pack("ladders.days", *state.at)
    return compose(
        layout, (make_back_row(t, "ladders.show", *state.at),), route=payload, asks=payload
    )


def ask_hour(state: ScheduleState, t: Translator) -> Screen:
    """Ask at which hour of the reader's day reminders are sent."""
    current_hours = {step.hour for step in state.schedule.steps}
    choices = [
        make_choice(f"{hour}:00", "ladders.hour", *state.at, hour, selected={hour} == current_hours)
        for hour in range(EARLIEST_HOUR, LATEST_HOUR + 1)
    ]
    layout = Layout(
        _format_title(state, t),
        question=t("What time should reminders go out? Choose an hour, or type it."),
        footnote=join_lines(
            t("This is each recipient's local time. Nothing is sent during quiet hours."),
            t("A reminder that would miss its deadline comes that morning."),
        ),
    )
    rows = (*split_into_rows(choices, 4), make_back_row(t, "ladders.show", *state.at))
    route = pack("ladders.hours", *state.at)
    return compose(layout, rows, route=route, asks=pack("ladders.typed_hour", *state.at))


def ask_overdue_days(state: ScheduleState, t: Translator) -> Screen:
    """Ask how often reminders come after the deadline, and for how long."""
    schedule = state.schedule
    durations = [
        make_choice(
            t.n("for %(count)s day", "for %(count)s days", days) if days else t("No reminder"),
            "ladders.after",
            *state.at,
            days,
            selected=days == schedule.after_days,
        )
        for days in OFFERED_AFTER
    ]
    frequencies = tuple(
        make_choice(label, "ladders.daily", *state.at, int(daily), selected=daily == schedule.daily)
        for label, daily in ((t("Daily"), True), (t("Weekly"), False))
    )
    layout = Layout(
        _format_title(state, t),
        body=_format_overdue_rule(schedule, t),
        question=t("How often should a late unit be reminded, and for how many working days?"),
        footnote=t("Reminders also stop once the task can no longer be done."),
    )
    return compose(
        layout,
        (
            frequencies,
            tuple(durations[:1]),
            *split_into_rows(durations[1:], 3),
            make_back_row(t, "ladders.show", *state.at),
        ),
        route=pack("ladders.afters", *state.at),
    )


def render_reminder_step(state: ScheduleState, number: int, t: Translator) -> Screen:
    """Render one step, with its recipients as a tick list and a choice of tones."""
    step = state.schedule.steps[number]
    layout = Layout(
        Markup("{}, {}:00").format(format_step_day(step.days, state.kind, t), step.hour),
        context=_format_title(state, t),
        body=t("Choose the reminder's tone and recipients."),
        entries=tuple(_make_audience_entry(state, step, audience, t) for audience in Audience),
    )
    tones = [
        make_choice(
            format_tone(tone, t),
            "ladders.tone",
            *state.at,
            step.days,
            tone.value,
            selected=tone is step.tone,
        )
        for tone in Tone
    ]
    return compose(
        layout,
        (*split_into_rows(tones, 1), make_back_row(t, "ladders.show", *state.at)),
        route=pack("ladders.step", *state.at, step.days),
    )


def _make_audience_entry(
    state: ScheduleState, step: ReminderStep, audience: Audience, t: Translator
) -> Entry:
    """Make a toggle whose payload holds the whole audience as it will be after the press."""
    if step.audience == {audience}:
        note = t("To remove it, first choose another recipient.")
        return Entry(format_audience(audience, state.desk.kind, t), note=note, selected=True)
    return Entry(
        format_audience(audience, state.desk.kind, t),
        to=pack(
            "ladders.audience", *state.at, step.days, _encode_audience(step.audience ^ {audience})
        ),
        selected=audience in step.audience,
    )


def _encode_audience(audience: Iterable[Audience]) -> str:
    """Encode an audience by its initials; an empty one is a dash."""
    return "".join(sorted(group.value[0] for group in audience)) or "-"


def confirm_reset(state: ScheduleState, usual: ReminderSchedule, t: Translator) -> Screen:
    """Ask before replacing the cluster's own steps by the usual ones."""
    steps = (_make_step_entry(step, state, t, opens=False) for step in usual.steps)
    layout = Layout(
        t("Restore the default schedule?"),
        context=_format_title(state, t),
        entries=(*steps, Entry(_format_overdue_rule(usual, t))),
    )
    yes = (
        button(t("↩️ Restore the default schedule"), "ladders.reset", *state.at, style="primary"),
    )
    return compose(
        layout,
        (yes, make_back_row(t, "ladders.show", *state.at)),
        route=pack("ladders.sure", *state.at),
        is_dialog=True,
    )


AUDIENCE_BY_INITIAL = {audience.value[0]: audience for audience in Audience}
"""In a payload, one letter stands for each group of recipients."""


def explain_days_off(days: Iterable[date | None], t: Translator) -> Markup:
    """Say why the reminders of these chosen days come earlier; empty if there are none."""
    moved = [t.short_date(day) for day in sorted({day for day in days if day})]
    if not moved:
        return Markup()
    return t("Reminders that fall on a day off (%(days)s) come earlier.", days=t.joined(moved))
