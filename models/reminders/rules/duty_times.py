"""The times at which one duty is reminded. Default days are thinned out; the head's are kept."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import timedelta

from models.criteria.rules.settings import WEEKS
from models.reminders.rules.schedule import (
    USUAL,
    ReminderSchedule,
    ReminderTime,
    Tone,
    fit_to_vote,
    list_last_call,
    list_reminder_times,
    list_times_on,
)
from models.shared.dates import count_days_between, get_local_date, is_working
from models.shared.duties import Duty, DutyKind

JUST_TOLD = timedelta(hours=12)
"""No default reminder is sent this soon after a duty arose, because everybody was just told."""
JUST_TOLD_IF_CALM = timedelta(days=2)
"""The same for a calm step, whose deadline is far off."""
FAR_OFF_DAYS = 7
"""A report's step counts as calm this many days ahead, like that of the sheet that it goes with."""
DAYS_AFTER_ACCEPTING = 3
"""For so long after it has accepted an invitation, a unit gets only the meeting's last reminder."""

Schedules = Mapping[DutyKind, ReminderSchedule]
"""The schedules that a cluster's head has changed."""


def list_duty_times(duty: Duty, schedules: Schedules, zone: str) -> tuple[ReminderTime, ...]:
    """Return a duty's reminder times for a reader in an IANA zone, in order."""
    if duty.is_done_by_vote and not duty.about["has_sheets"]:  # there is nothing to vote on
        return ()
    schedule = schedules.get(duty.kind, USUAL[duty.kind])
    if duty.reminder_days is not None:
        return list_times_on(schedule, duty.reminder_days, duty.due_at, zone)

    steps = _list_scheduled_times(duty, schedules, zone)
    if duty.is_suggested or _is_weekly(duty):
        steps = tuple(slot for slot in steps if slot.days >= 0)

    is_told_once = duty.is_optional or duty.is_done_by_vote
    if schedule.days == USUAL[duty.kind].days or is_told_once:
        return _drop_needless_times(duty, schedule, steps, zone)
    coming = (slot for slot in steps if duty.since is None or slot.at > duty.since)
    return tuple(_note_day_off(slot, duty, schedule) for slot in coming)


def _note_day_off(slot: ReminderTime, duty: Duty, schedule: ReminderSchedule) -> ReminderTime:
    """Note the chosen day of a reminder that a day off has brought forward."""
    chosen = get_local_date(duty.due_at) - timedelta(days=slot.days)
    is_moved = slot.days >= 0 and count_days_between(slot.at, duty.due_at) not in schedule.days
    return replace(slot, day_off=chosen) if is_moved and not is_working(chosen) else slot


def _is_weekly(duty: Duty) -> bool:
    return duty.about.get("code") in WEEKS


def _list_scheduled_times(duty: Duty, schedules: Schedules, zone: str) -> tuple[ReminderTime, ...]:
    """Return the times of a duty's schedule, and those that warn of the duty's very end."""
    if duty.is_optional:
        return list_last_call(duty.due_at, zone)

    schedule = schedules.get(duty.kind, USUAL[duty.kind])
    steps = list_reminder_times(schedule, duty.due_at, zone)
    if schedule is USUAL[DutyKind.DOCUMENT] and not duty.is_members:
        return _thin_out_steps(steps)
    if duty.until and duty.kind is DutyKind.SHEET and schedule.after_days:
        last_call = list_last_call(duty.until, zone, schedule.steps[-1].hour)
        return _add_late_steps(duty, steps, last_call)
    return steps


def _drop_needless_times(
    duty: Duty, schedule: ReminderSchedule, steps: Sequence[ReminderTime], zone: str
) -> tuple[ReminderTime, ...]:
    """Thin out the times of a schedule whose days the head has left as they were."""
    needed = tuple(slot for slot in steps if not _is_just_told(duty, slot))
    if accepted_at := duty.accepted_at:
        early = (
            slot
            for slot in needed[:-1]
            if count_days_between(accepted_at, slot.at) > DAYS_AFTER_ACCEPTING
        )
        return (*early, *needed[-1:])
    if schedule is USUAL[DutyKind.BALLOT] and duty.since:
        return fit_to_vote(needed, duty.since, duty.due_at, zone)
    if duty.is_suggested:
        needed = _pick_advice(duty, needed)
        if duty.repeated_on:
            needed += list_times_on(schedule, [duty.repeated_on], duty.due_at, zone)
    return needed[-1:] if _is_weekly(duty) else needed  # the next week's comes in seven days


def _is_just_told(duty: Duty, slot: ReminderTime) -> bool:
    is_far_off = slot.tone is Tone.CALM or (duty.is_report and slot.days >= FAR_OFF_DAYS)
    pause = JUST_TOLD_IF_CALM if is_far_off else JUST_TOLD
    return duty.since is not None and slot.at < duty.since + pause


def _pick_advice(duty: Duty, in_time: tuple[ReminderTime, ...]) -> tuple[ReminderTime, ...]:
    """Keep the steps for a date that is never overdue. The head hears of most such dates once."""
    if duty.is_members:
        return in_time
    if duty.to_begin == "period":  # no unit can score until she has opened it
        return _thin_out_steps(in_time)
    # The last sheet may come in only after the first slot.
    return in_time[-1:] if duty.is_done_by_vote else in_time[:1]


def _thin_out_steps(steps: Sequence[ReminderTime]) -> tuple[ReminderTime, ...]:
    """Keep the first step, the last one in time and the last of all: the head has many duties."""
    in_time = [slot for slot in steps if slot.days >= 0]
    return tuple(dict.fromkeys((*in_time[:1], *in_time[-1:], *steps[-1:])))


def _add_late_steps(
    duty: Duty, steps: Sequence[ReminderTime], late: Sequence[ReminderTime]
) -> tuple[ReminderTime, ...]:
    """Add those of the `late` steps that come after the deadline, on a day without a step."""
    added = (
        replace(slot, days=min(-1, count_days_between(slot.at, duty.due_at)))
        for slot in late
        if slot.at > duty.due_at and all(count_days_between(slot.at, step.at) for step in steps)
    )
    return tuple(sorted((*steps, *added), key=lambda slot: slot.at))
