"""The head says that a conference was held without the bot."""

from datetime import datetime

from sqlmodel import Session

from models.meetings.tables import Meeting, has_current_roll
from models.people import access
from models.people.access import Actor, Right
from models.people.outbox import recheck_reminders
from models.shared.refusals import StaleCard
from models.year.actions.calendar import (
    invalidate_year_screens,
    lock_year,
    log_year_change,
    store_step_mark,
)
from models.year.queries.calendar import load_year_calendar
from models.year.queries.half_years import HalfYear
from models.year.queries.review_deadlines import REVIEW_OF


def mark_conference_held(
    session: Session, me: Actor, review: HalfYear, now: datetime, *, is_held: bool
) -> None:
    """Note that a review's conference was held on paper, or take that back.

    Who: that year's head. Does: ends the review, and leaves its sheets as they are. A second time
    changes nothing. Refuses: NotForYou, NotYourCluster; StaleCard if the conference has since been
    put off.
    """
    cluster_id, year, code = review
    step = REVIEW_OF[code].conference
    seat = access.require_right(me, cluster_id, Right.MANAGE, year)
    lock_year(session, cluster_id, year)
    conference = load_year_calendar(session, cluster_id, year, now).get_state(step)
    meeting = None
    if conference.link is not None:
        meeting = session.get_one(
            Meeting, conference.link.ref, with_for_update=True, populate_existing=True
        )
    if is_held and (meeting or conference).starts_at > now:
        raise StaleCard

    if meeting is not None:
        is_changed = _mark_meeting(meeting, is_held=is_held)
    else:
        mark = (cluster_id, year, step, seat.unit_id or 0)
        is_changed = store_step_mark(session, me, mark, done=is_held, now=now)
    if not is_changed:
        return

    session.flush()  # calendars are read by plain statements
    verb = "step-done" if is_held else "step-undone"
    log_year_change(session, me, (cluster_id, year), verb, now, part=step.value)

    invalidate_year_screens(session, me, cluster_id)
    recheck_reminders(session, cluster_id, now)


def _mark_meeting(meeting: Meeting, *, is_held: bool) -> bool:
    """Store the head's word, unless a roll call speaks for itself; say whether anything changed."""
    if meeting.is_held_on_paper == is_held or meeting.closed_at or has_current_roll(meeting):
        return False
    meeting.is_held_on_paper = is_held
    return True
