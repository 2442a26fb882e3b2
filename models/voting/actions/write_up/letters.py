"""The few messages of a write-up, which stand for all those of the live actions."""

from datetime import datetime
from typing import Any

from sqlmodel import Session, col

from models.elections.queries.election import find_elected_unit, find_term_of_vote
from models.meetings.tables import Meeting
from models.people.access import Actor
from models.people.outbox import (
    enqueue_daytime_letters,
    enqueue_group_letter,
    mark_letters_outdated,
)
from models.people.queries.members import list_other_people, list_reachable_people
from models.record.queries import find_chain_head
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Letter
from models.voting.queries.conferences.conference import (
    Conference,
    find_won_elections,
    load_conference,
)
from models.voting.queries.write_up import (
    find_last_entry,
)


def notify_units(session: Session, me: Actor, meeting: Meeting, now: datetime) -> None:
    """Queue the one message in which everybody else reads what was entered."""
    params = _make_params(session, meeting)
    people = list_other_people(session, me, meeting.cluster_id, get_local_date(now))
    key = f"{meeting.id}:{params['seq']}"
    enqueue_daytime_letters(session, now, "written-up", key, people, **params)


def outdate_notices(session: Session, meeting: Meeting) -> None:
    """Have the units' messages rewritten, also those that only their pages show yet."""
    has_key = col(Letter.key).startswith(f"written-up:{meeting.id}:")
    mark_letters_outdated(session, has_key)


def notify_head(session: Session, meeting: Meeting, now: datetime) -> None:
    """Tell who wrote a meeting up that it is closed or waits for her, once for each state."""
    entry = find_last_entry(session, meeting.id)
    people = [entry.person_id] if entry and entry.person_id else []
    key = f"{meeting.id}:{load_conference(session, meeting, now).fingerprint}"
    params: dict[str, Any] = {"meeting": meeting.id, "is_closed": meeting.closed_at is not None}
    if meeting.closed_at:
        enqueue_daytime_letters(session, now, "write-up-closed", key, people, **params)
    else:
        enqueue_daytime_letters(session, now, "write-up-waits", key, people, **params)


def announce_closing(session: Session, me: Actor, conference: Conference, now: datetime) -> None:
    """Queue the group's one post, and the letters to the units that the meeting has elected."""
    meeting = conference.meeting
    outdate_notices(session, meeting)
    params = _make_params(session, meeting)
    enqueue_group_letter(
        session, now, "meeting-summary", str(meeting.id), meeting.cluster_id, **params
    )
    for motion in find_won_elections(session, meeting).values():
        if motion in conference.motions and find_term_of_vote(session, motion.id):
            units = frozenset({find_elected_unit(motion)})
            people = list_reachable_people(
                session, meeting.cluster_id, units, get_local_date(now), me.person_id
            )
            enqueue_daytime_letters(
                session, now, "elected", str(motion.id), people, motion=motion.id
            )


def _make_params(session: Session, meeting: Meeting) -> dict[str, Any]:
    """Return the parameters of a message about a meeting that carries the last checkpoint."""
    head = find_chain_head(session, meeting.cluster_id, meeting.year)
    checkpoint = head.make_params() if head else {}
    return {"meeting": meeting.id, "cluster": meeting.cluster_id, **checkpoint}
