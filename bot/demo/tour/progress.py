"""Which of the tour's steps are done. It is read from the bot's data, and stored nowhere."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from sqlmodel import Session, col, select

from bot.demo.tour.cluster import TourCluster
from models.meetings.tables import Meeting, MeetingKind
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, Sheet, SheetState
from models.shared.messaging_tables import PageReply
from models.voting.queries.conferences.programme import list_motions
from models.voting.rules.motion import MotionKind, VotingForm
from models.voting.tables import Envelope, Motion, MotionState, OpenVote

_REVIEWS = (MeetingKind.PREPARATORY, MeetingKind.YEAR_END)


class TourStep(StrEnum):
    """The tour's steps, in their order."""

    REMIND = "remind"
    HAND_IN = "hand-in"
    MEET = "meet"
    CALL = "call"
    VOTE = "vote"
    COUNT = "count"
    MINUTES = "minutes"


@dataclass(frozen=True, slots=True)
class Progress:
    """How far the tour is."""

    done: frozenset[TourStep]
    minutes: str
    """The key under which the page keeps the newest minutes as a PDF; empty if there are none."""
    motion_id: int
    """The open vote on the scores; 0 if there is none."""
    is_secret: bool
    voted: frozenset[int]
    """The units that have cast that vote."""
    meeting_id: int
    """The meeting that reviews the scores; 0 until it begins."""
    is_filled_in: bool
    """The unit in Zalo has answered every item of its sheet."""

    @property
    def current(self) -> TourStep | None:
        """The first step that is not done; None at the end of the tour."""
        return next((step for step in TourStep if step not in self.done), None)


def read_progress(session: Session, cluster: TourCluster, now: datetime) -> Progress:
    """Return the progress. A step that the visitor has made needless counts as done."""
    stage = session.get_one(Period, cluster.period_id).stage
    is_scoring_over = stage not in (Stage.SCORING, Stage.CANCELLED)
    sheets = session.exec(select(Sheet).where(Sheet.period_id == cluster.period_id)).all()
    own_sheet = next(sheet for sheet in sheets if sheet.unit_id == cluster.in_zalo.unit_id)
    is_any_missing = any(sheet.state != SheetState.SUBMITTED for sheet in sheets)

    meeting = find_meeting(session)
    is_too_late_to_remind = is_scoring_over or meeting is not None or not is_any_missing
    votes = _list_votes_on_scores(session, meeting)
    vote = next((vote for vote in votes if vote.state == MotionState.OPEN), None)
    voted = list_voted_units(session, vote.id) if vote else frozenset()
    is_counted = vote is None and any(vote.state == MotionState.CLOSED for vote in votes)
    minutes = _find_minutes(session, meeting.closed_at) if meeting and meeting.closed_at else ""

    conditions = {
        TourStep.REMIND: now >= cluster.reminder_at or is_too_late_to_remind,
        TourStep.HAND_IN: own_sheet.state == SheetState.SUBMITTED or is_scoring_over,
        TourStep.MEET: meeting is not None and stage.is_open,
        TourStep.CALL: is_counted or vote is not None,
        TourStep.VOTE: is_counted or len(voted) == len(sheets),
        TourStep.COUNT: is_counted,
        TourStep.MINUTES: is_counted and bool(minutes),
    }
    return Progress(
        done=frozenset(step for step, is_done in conditions.items() if is_done),
        minutes=minutes,
        motion_id=vote.id if vote else 0,
        is_secret=vote is not None and vote.form is VotingForm.SECRET,
        voted=voted,
        meeting_id=meeting.id if meeting else 0,
        is_filled_in=0 < own_sheet.countable <= own_sheet.answered,
    )


def find_meeting(session: Session) -> Meeting | None:
    """Return the first meeting on the year's scores that has begun, whoever began it."""
    has_begun = col(Meeting.roll_opened_at).is_not(None) & col(Meeting.cancelled_at).is_(None)
    query = select(Meeting).where(col(Meeting.kind).in_(_REVIEWS), has_begun)
    return session.exec(query.order_by(col(Meeting.id))).first()


def list_voted_units(session: Session, motion_id: int) -> frozenset[int]:
    """Return the units that have cast a named vote or a secret ballot."""
    named = session.exec(select(OpenVote.unit_id).where(OpenVote.motion_id == motion_id))
    secret = session.exec(select(Envelope.unit_id).where(Envelope.motion_id == motion_id))
    return frozenset([*named, *secret])


def _list_votes_on_scores(session: Session, meeting: Meeting | None) -> Sequence[Motion]:
    """List a meeting's votes on the score table, except those on paper, which need tellers."""
    motions = list_motions(session, meeting_id=meeting.id) if meeting else ()
    return [
        motion
        for motion in motions
        if motion.kind is MotionKind.SCORE_TABLE and motion.form is not VotingForm.PAPER
    ]


def _find_minutes(session: Session, closed_at: datetime) -> str:
    """Return the key of the meeting's minutes, which are sent before those of the counts."""
    replies = select(PageReply.files).where(
        col(PageReply.route).startswith("chair.show"), PageReply.made_at >= closed_at
    )
    for files in session.exec(replies.order_by(col(PageReply.id).desc())):
        for file in files or ():
            if "bien-ban" in file["name"] and file["name"].endswith(".pdf"):
                return str(file["key"])
    return ""
