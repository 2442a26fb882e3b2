"""Tell whoever knows a conference's day, in person or in a group, that it no longer holds."""

from datetime import datetime

from sqlmodel import Session

from models.people.access import Actor
from models.people.outbox import (
    enqueue_daytime_letters,
    enqueue_group_news,
    enqueue_letters,
    has_group_news,
)
from models.people.queries.members import list_other_people
from models.shared.dates import get_local_date
from models.year.queries.calendar_state import YearCalendar
from models.year.rules.steps import YearStep


def announce_cancellation(
    session: Session,
    me: Actor,
    before: YearCalendar,
    step: YearStep,
    now: datetime,
    *,
    is_urgent: bool = False,
) -> None:
    """Tell the cluster's people and groups that a conference has lost the day that it had.

    Urgent news does not wait for the end of people's quiet hours.
    """
    state = before.get_conference(step)
    people = list_other_people(session, me, before.cluster_id, get_local_date(now))
    key = f"{before.cluster_id}:{before.year}:{step.value}:{now.isoformat()}"
    was = state.at.isoformat()
    facts = {"cluster": before.cluster_id, "year": before.year, "step": step.value, "was": was}
    if is_urgent:
        enqueue_letters(session, now, "conference-cancelled", key, people, **facts)
    else:
        enqueue_daytime_letters(session, now, "conference-cancelled", key, people, **facts)
    tell_groups_of_change(session, before, step, now, cancelled_day=was)


def tell_groups_of_change(
    session: Session, before: YearCalendar, step: YearStep, now: datetime, cancelled_day: str = ""
) -> None:
    """Post a conference's new day or its cancellation, unless it had no day that groups knew.

    A meeting that was called has posts of its own.
    """
    state = before.get_conference(step)
    if state.link is not None:
        return
    conference = f"{before.year}:{step.value}"
    had_day = before.is_dated(state) or state.is_called_off
    if had_day or has_group_news(session, "due", f"conference:{conference}", before.cluster_id):
        enqueue_group_news(
            session,
            now,
            "conference",
            f"{conference}:{now.isoformat()}",
            before.cluster_id,
            conference=conference,
            year=before.year,
            step=step.value,
            was=cancelled_day,
        )
