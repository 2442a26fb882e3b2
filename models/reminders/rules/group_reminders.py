"""Which of the members' duties a cluster's group is told of, and at which few steps."""

from collections.abc import Iterator
from datetime import datetime
from typing import Any, NamedTuple

from models.people.rules.zalo_posts import PostTopic
from models.reminders.rules.duty_times import JUST_TOLD
from models.reminders.rules.plan import ReminderSnapshot
from models.reminders.rules.schedule import USUAL, ReminderTime, Tone, list_reminder_times
from models.shared.duties import Duty, DutyKind


class PlannedPost(NamedTuple):
    """A post to queue. Its key keeps it from being queued again."""

    kind: str
    key: str
    at: datetime
    params: dict[str, Any]


def is_public(duty: Duty) -> bool:
    """Say whether every member may know that a unit owes this. An appraiser's question is not."""
    return duty.is_members and duty.kind is not DutyKind.ANSWER


def find_topic(duty: Duty) -> PostTopic:
    """Return the kind of post that reminds of a duty."""
    topics = {
        DutyKind.MEETING: PostTopic.MEETINGS,
        DutyKind.BALLOT: PostTopic.VOTES,
    }
    return topics.get(duty.kind, PostTopic.REMINDERS)


def plan_posts(book: ReminderSnapshot, since: datetime, now: datetime) -> list[PlannedPost]:
    """List the posts for duties that are new, or whose step has come after `since`."""
    posts = (post for duty in book.duties for post in _plan_for_duty(book, duty, since, now))
    return sorted({(post.kind, post.key): post for post in posts}.values(), key=lambda p: p[:2])


def _plan_for_duty(
    book: ReminderSnapshot, duty: Duty, since: datetime, now: datetime
) -> Iterator[PlannedPost]:
    zone = min(book.zones)
    if duty.kind is DutyKind.MEETING and not duty.is_expected:
        starts = datetime.fromisoformat(duty.about["starts"])
        schedule = book.schedules.get(DutyKind.MEETING, USUAL[DutyKind.MEETING])
        for eve in list_reminder_times(schedule, starts, zone)[-1:]:
            if eve.at > now + JUST_TOLD:
                params = {"meeting": int(duty.ref), "starts": duty.about["starts"]}
                yield PlannedPost("meeting-eve", f"{duty.ref}:{starts:%F %R}", eve.at, params)
        return
    if not is_public(duty):
        return
    if is_announced(duty) and now < duty.due_at:
        yield PlannedPost("due", f"{duty.thing}:new", now, {"thing": duty.thing})
    for step in _choose_steps(duty, book.list_steps(duty, zone)):
        if since < step.at <= now:
            yield PlannedPost("due", f"{duty.thing}:{step.at:%F %R}", now, {"thing": duty.thing})


def is_announced(duty: Duty) -> bool:
    """Say whether the group is told of a duty as soon as the head has set it."""
    if duty.kind is DutyKind.DOCUMENT:
        return (duty.is_agreement and "came_signed" not in duty.about) or duty.is_consultation
    if duty.kind is DutyKind.MOVEMENT:
        return bool(duty.about["what"] == "join")
    return duty.kind in (DutyKind.SHEET, DutyKind.CROSS) and not duty.is_for_early_items


def _choose_steps(duty: Duty, steps: tuple[ReminderTime, ...]) -> list[ReminderTime]:
    """Keep the first audible step and the last one in time; for a sheet, the first late one too."""
    ahead = [step for step in steps if step.days >= 0 and step.tone is not Tone.CALM]
    if duty.kind is DutyKind.BALLOT:  # it has just had a post of its own
        return ahead[-1:]
    late = [step for step in steps if step.days < 0 and duty.kind is DutyKind.SHEET]
    return [*ahead[:1], *ahead[-1:], *late[:1]]
