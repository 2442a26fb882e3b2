"""What the hall screen reads. It has no person behind it, so it gets a plain member's view."""

from datetime import datetime

from sqlmodel import Session, col, select

from models.meetings.tables import HallCode, Meeting
from models.people.actions.signing_in.invitation_codes import hash_code
from models.scoring.queries.score_table.ranking import NOTHING_CHANGED, Changed
from models.scoring.queries.score_table.scores import ScoreTable
from models.shared.topic_names import make_cluster_topic, make_group_topic, make_hall_topic
from models.voting.queries.conferences.conference import Conference
from models.voting.queries.deciding.voted_ranking import load_members_table
from models.voting.queries.motion import list_units_in_room
from models.voting.queries.running.open_votes import (
    VoteProgress,
    list_missing_hands,
    list_pending_voters,
    load_vote_progress,
)
from models.voting.tables import Motion


def find_meeting(session: Session, code: str, now: datetime) -> Meeting | None:
    """Return the meeting that a code opens now, however the code was typed."""
    return session.exec(
        select(Meeting)
        .join(HallCode, col(HallCode.meeting_id) == Meeting.id)
        .where(
            HallCode.code_hash == hash_code(code),
            HallCode.expires_at > now,
            col(Meeting.cancelled_at).is_(None),
        )
    ).first()


def find_expiry(session: Session, meeting_id: int, now: datetime) -> datetime | None:
    """Return when the last of a meeting's codes expires; None if none is valid."""
    valid = select(HallCode.expires_at).where(
        HallCode.meeting_id == meeting_id, HallCode.expires_at > now
    )
    return max(session.exec(valid).all(), default=None)


def list_topics(meeting: Meeting) -> set[str]:
    """Return the topics whose changes concern a hall screen."""
    return {
        make_cluster_topic(meeting.cluster_id),
        make_group_topic(meeting.cluster_id),
        make_hall_topic(meeting.id),
    }


def find_shown_item(session: Session, meeting_id: int) -> tuple[int, int]:
    """Return the sheet and item number that the hall shows, each 0 for none."""
    shown = select(HallCode.sheet_id, HallCode.item_number).filter_by(meeting_id=meeting_id)
    return max(((sheet_id, number) for sheet_id, number in session.exec(shown)), default=(0, 0))


def choose_open_vote(session: Session, motions: list[Motion], now: datetime) -> VoteProgress:
    """Return the first of these open votes that still waits for a unit, else the first."""
    votes = load_vote_progress(session, motions, now)
    there = list_units_in_room(session, motions[0].session_id, now)
    return min(
        votes,
        key=lambda vote: not (list_pending_voters(vote, there) or list_missing_hands(vote, there)),
    )


def list_last_ended(conference: Conference) -> list[Motion]:
    """Return the vote that ended last, with the ended ones that were opened together with it."""
    ended = [motion for motion in conference.motions if motion.closed_at is not None]
    if not ended:
        return []
    last = max(ended, key=lambda motion: (motion.closed_at, motion.opening))
    return [x for x in ended if (x.session_id, x.opening) == (last.session_id, last.opening)]


def read_open_table(
    session: Session,
    conference: Conference,
    now: datetime,
    points: Changed = NOTHING_CHANGED,
) -> ScoreTable | None:
    """Return the score table once it is open to all units; as it would be with other `points`."""
    return load_members_table(session, conference.period, now, points)
