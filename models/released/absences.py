"""The calls by which released versions made up for an absence, or for a restore."""

from datetime import datetime

from sqlmodel import Session

from models.reminders.actions.absence import make_up_for_gap
from models.shared.hearing import PROGRAM, Gap
from models.voting.actions.interruptions import make_up_for_gap_in_votes
from models.voting.actions.restored_votes import stop_restored_votes
from models.voting.rules.motion import VotingForm


def make_up_for_absence(session: Session, since: datetime, now: datetime) -> None:
    """Make up for a time in which the program did not run."""
    make_up_for_gap(session, Gap(PROGRAM, since, now))


def extend_interrupted_votes(session: Session, since: datetime, now: datetime) -> None:
    """Extend the votes whose end has fallen into a time in which the program did not run."""
    make_up_for_gap_in_votes(session, Gap(PROGRAM, since, now))


def stop_restored_secret_votes(session: Session, now: datetime) -> int:
    """Stop the votes that were open in a backup; return how many of them are secret."""
    return sum(motion.form is VotingForm.SECRET for motion in stop_restored_votes(session, now))
