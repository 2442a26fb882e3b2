"""Read back the days or the hour that the head has typed at her reminders, and save them."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from markupsafe import Markup

from handlers.reminders.overview import show_overview
from handlers.reminders.plan_view import format_moment
from handlers.reminders.schedules_view import (
    explain_days_off,
    list_schedule_hours,
    name_schedule_days,
)
from handlers.toolkit import on
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Layout
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Screen, button, compose, join_lines
from handlers.toolkit.turn import Turn
from models.people import access
from models.people.access import Right
from models.reminders.actions.schedules import change_reminder_schedule
from models.reminders.plan import load_reminder_schedule, plan_with_schedule
from models.reminders.rules.plan import Planned
from models.reminders.rules.schedule import (
    USUAL,
    ReminderSchedule,
    change_hour,
    choose_days,
    read_days,
)
from models.shared.duties import DutyKind
from models.shared.refusals import UnknownButton

PROPOSAL_ROUTE = "ladders.propose"
_UNCHANGED = "-"


@dataclass(frozen=True, slots=True)
class ScheduleChange:
    """New days, a new hour or both, for the reminders of sheets or of meetings."""

    kind: DutyKind
    days: tuple[int, ...] = ()
    hour: int = 0
    """0 if it stays as it is."""

    @classmethod
    def unpack(cls, kind: DutyKind, days: str, hour: int) -> ScheduleChange:
        """Read a change from a button's arguments. Raises UnknownButton, ScheduleLimits."""
        if kind not in (DutyKind.SHEET, DutyKind.MEETING):
            raise UnknownButton
        return cls(kind, () if days == _UNCHANGED else read_days(days), hour)

    @property
    def args(self) -> tuple[str, str, int]:
        """The change as a button's arguments."""
        return self.kind.value, ",".join(map(str, self.days)) or _UNCHANGED, self.hour

    def apply(self, schedule: ReminderSchedule) -> ReminderSchedule:
        """Return a schedule with this change. Raises UnknownButton for an hour out of range."""
        if self.days:
            schedule = choose_days(schedule, self.days, USUAL[self.kind])
        if self.hour:
            schedule = change_hour(schedule, self.hour)
        return schedule


@on.show(PROPOSAL_ROUTE)
def propose_change(turn: Turn, cluster_id: int, kind: DutyKind, days: str, hour: int) -> Screen:
    """Read a change back, with the dates that it would give. Nothing is saved yet."""
    access.require_right(turn.me, cluster_id, Right.RUN)
    t = turn.t
    change = ScheduleChange.unpack(kind, days, hour)
    schedule = change.apply(load_reminder_schedule(turn.session, cluster_id, kind))
    planned = plan_with_schedule(turn.session, cluster_id, kind, schedule, turn.now)

    misses_last_day = kind is DutyKind.SHEET and 0 not in schedule.days
    body = join_lines(
        _describe_next(planned, turn.now, t),
        misses_last_day and t("No reminder comes on the deadline's day."),
    )
    save = button(t("Save"), "ladders.save", cluster_id, *change.args, style="primary")
    return compose(
        Layout(_ask_about_schedule(kind, schedule, t), body=body, section=t("Upcoming reminders")),
        ((save,), make_back_row(t, "reminders.plan", cluster_id)),
        route=pack(PROPOSAL_ROUTE, cluster_id, *change.args),
    )


@on.act("ladders.save")
def save_change(turn: Turn, cluster_id: int, kind: DutyKind, days: str, hour: int) -> Screen:
    """Save a change that was read back, and show the card with its new dates."""
    change = ScheduleChange.unpack(kind, days, hour)
    change_reminder_schedule(turn.session, turn.me, cluster_id, kind, change.apply, turn.now)
    receipt = turn.t("✅ The reminder schedule has been changed.")
    return show_overview(turn, cluster_id).with_notice(receipt)


def _ask_about_schedule(kind: DutyKind, schedule: ReminderSchedule, t: Translator) -> Markup:
    when = name_schedule_days(kind, schedule.days, t)
    hours = t.joined(list_schedule_hours(schedule))
    if kind is DutyKind.MEETING:
        return t("Remind the units of meetings %(when)s, at %(hours)s?", when=when, hours=hours)
    return t("Remind the units of their sheets %(when)s, at %(hours)s?", when=when, hours=hours)


def _describe_next(planned: Sequence[Planned], now: datetime, t: Translator) -> Markup:
    """Give the dates up to the next deadline that has any."""
    in_time = [reminder for reminder in planned if reminder.at <= reminder.duties[0].due_at]
    if not in_time:
        return t("No reminder is planned by this schedule at present.")

    nearest = [x for x in in_time if x.thing == in_time[0].thing]
    moments = list(dict.fromkeys(x.at for x in nearest))
    if len(set(map(t.time, moments))) == 1:
        dates = t.joined([t.day(at, now) for at in moments])
    else:
        dates = t.joined([format_moment(at, now, t) for at in moments])
    days_off = explain_days_off((x.slot.day_off for x in nearest), t)
    return join_lines(t("Next: %(dates)s.", dates=dates), days_off)
