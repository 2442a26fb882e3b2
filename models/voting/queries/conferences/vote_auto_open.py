"""Find the vote that should open automatically on a voter's page during a meeting."""

from datetime import datetime

from sqlalchemy import bindparam
from sqlmodel import Session, col

from models.meetings.tables import Meeting
from models.people.access import Actor
from models.shared.tables import CLUSTERS, fetch_prepared, select_columns
from models.shared.topic_names import read_topic_id
from models.voting.queries.running.ballot import list_votes_to_cast, load_session_ballots
from models.voting.tables import ReviewSession

_RUNNING = (
    select_columns(ReviewSession.id)
    .join(Meeting, col(Meeting.id) == ReviewSession.meeting_id)
    .where(
        col(Meeting.cluster_id).in_(CLUSTERS),
        col(Meeting.roll_opened_at).is_not(None) | (col(Meeting.starts_at) <= bindparam("now")),
        col(Meeting.closed_at).is_(None),
        col(Meeting.cancelled_at).is_(None),
    )
    .order_by(col(ReviewSession.id).desc())
)


def make_opening_topic(cluster_id: int) -> str:
    """Return the topic that changes whenever a meeting's vote opens or needs a witness."""
    return f"opened:{cluster_id}"


def is_opening_topic(topic: str) -> bool:
    """Tell whether this is the `make_opening_topic` of some cluster."""
    return read_topic_id(topic, make_opening_topic) is not None


def list_followed_sessions(session: Session, cluster_ids: list[int], now: datetime) -> list[int]:
    """List the sessions of running meetings, newest first: their votes come up by themselves."""
    return [row.id for row in fetch_prepared(session, _RUNNING, clusters=cluster_ids, now=now)]


def find_vote_to_follow(session: Session, me: Actor, now: datetime) -> int | None:
    """Return the newest motion of a running meeting on which the actor has yet to vote."""
    for session_id in list_followed_sessions(session, [x.cluster_id for x in me.seats], now):
        _, states = load_session_ballots(session, me, session_id, now)
        if owed := [state for state, line in list_votes_to_cast(states, now) if not line.voted]:
            return max(owed, key=lambda state: state.opening).motion_id
    return None
