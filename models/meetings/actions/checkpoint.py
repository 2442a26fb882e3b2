"""Queue a meeting's one checkpoint of the record, for its members and its groups."""

from datetime import datetime

from sqlalchemy import update
from sqlmodel import Session, col, select

from models.meetings.rules import LONGEST_MEETING
from models.meetings.tables import Invitee, Meeting
from models.people.outbox import (
    enqueue_group_letter_at,
    enqueue_letter_at,
    make_group_key,
    release_letters,
)
from models.people.queries.members import list_reachable_people
from models.record.queries import MEETING_CHECKPOINT
from models.shared.dates import get_local_date
from models.shared.messaging_tables import IS_WAITING, GroupPost, Letter


def promise_checkpoint(session: Session, meeting: Meeting, now: datetime) -> bool:
    """Make sure that a running meeting's checkpoint comes, even if nobody closes the meeting.

    Returns False if it has been sent already, and so covers nothing that happens now.
    """
    last_day_end = meeting.ends_at or now
    goes_on = get_local_date(last_day_end) > get_local_date(now)
    _enqueue_checkpoint(session, meeting, now, (last_day_end if goes_on else now) + LONGEST_MEETING)

    key = make_group_key(MEETING_CHECKPOINT, str(meeting.id), meeting.cluster_id)
    return session.exec(select(Letter.id).where(Letter.key == key, IS_WAITING)).first() is not None


def send_checkpoint(session: Session, meeting: Meeting, now: datetime) -> None:
    """Have a meeting's checkpoint sent now, unless it has been sent already.

    It is read from the record when it leaves, so it covers the rest of this transaction.
    """
    _enqueue_checkpoint(session, meeting, now, now)
    is_of_meeting = col(Letter.params)["meeting"].as_integer() == meeting.id
    release_letters(session, now, col(Letter.kind) == MEETING_CHECKPOINT, is_of_meeting)
    posts = update(GroupPost).where(
        col(GroupPost.key) == f"{meeting.cluster_id}:{MEETING_CHECKPOINT}:{meeting.id}",
        col(GroupPost.due_at).is_not(None),
    )
    session.execute(posts.values(not_before=now, due_at=now))


def _enqueue_checkpoint(session: Session, meeting: Meeting, now: datetime, at: datetime) -> None:
    key = str(meeting.id)
    params = {"meeting": meeting.id, "year": meeting.year}
    units = frozenset(session.exec(select(Invitee.unit_id).where(Invitee.meeting_id == meeting.id)))
    for person in list_reachable_people(session, meeting.cluster_id, units, get_local_date(now)):
        enqueue_letter_at(session, now, at, MEETING_CHECKPOINT, key, person, params)
    enqueue_group_letter_at(session, now, at, MEETING_CHECKPOINT, key, meeting.cluster_id, params)
