"""Which of the tour's steps are done. It is read from the bot's data, and stored nowhere."""

from dataclasses import dataclass
from enum import StrEnum

from sqlmodel import Session, col, select

from bot.demo.tour.cluster import TourCluster
from models.meetings.tables import Meeting
from models.scoring.tables import Sheet, SheetState
from models.shared.messaging_tables import PageReply
from models.voting.rules.motion import VotingForm
from models.voting.tables import Envelope, Motion, MotionState, OpenVote


class TourStep(StrEnum):
    """The tour's steps, in their order."""

    REMIND = "remind"
    HAND_IN = "hand-in"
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
    motion_id: int = 0
    """The open vote; 0 if there is none."""
    is_secret: bool = False
    voted: frozenset[int] = frozenset()
    """The units that have cast the open vote."""


def read_progress(session: Session, cluster: TourCluster) -> Progress:
    """Return the progress. A step that the visitor has made needless counts as done."""
    sheets = session.exec(select(Sheet).where(Sheet.period_id == cluster.period_id)).all()
    missing = {sheet.unit_id for sheet in sheets if sheet.state != SheetState.SUBMITTED}
    motions = session.exec(select(Motion).order_by(col(Motion.id))).all()
    motion = next((motion for motion in motions if motion.state == MotionState.OPEN), None)
    is_counted = any(motion.state == MotionState.CLOSED for motion in motions)
    voted = list_voted_units(session, motion.id) if motion else frozenset()
    minutes = _find_minutes(session)
    conditions = {
        TourStep.REMIND: not missing or any(sheet.reminded_at for sheet in sheets),
        TourStep.HAND_IN: cluster.in_zalo.unit_id not in missing,
        TourStep.CALL: is_counted or motion is not None,
        TourStep.VOTE: is_counted or len(voted) == len(sheets),
        TourStep.COUNT: is_counted,
        TourStep.MINUTES: bool(minutes and session.get_one(Meeting, cluster.meeting_id).closed_at),
    }
    done = frozenset(step for step, is_done in conditions.items() if is_done)
    if motion is None:
        return Progress(done, minutes)
    is_secret = motion.form is VotingForm.SECRET
    return Progress(done, minutes, motion.id, is_secret, voted)


def list_voted_units(session: Session, motion_id: int) -> frozenset[int]:
    """Return the units that have cast a named vote or a secret ballot."""
    named = session.exec(select(OpenVote.unit_id).where(OpenVote.motion_id == motion_id))
    secret = session.exec(select(Envelope.unit_id).where(Envelope.motion_id == motion_id))
    return frozenset([*named, *secret])


def _find_minutes(session: Session) -> str:
    """Return the key of the meeting's minutes, which are sent before those of the counts."""
    replies = select(PageReply.files).where(col(PageReply.route).startswith("chair.show"))
    for files in session.exec(replies.order_by(col(PageReply.id).desc())):
        for file in files or ():
            if "bien-ban" in file["name"] and file["name"].endswith(".pdf"):
                return str(file["key"])
    return ""
