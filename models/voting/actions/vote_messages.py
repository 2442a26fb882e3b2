"""At a meeting, a member has one message about votes opened together; later letters edit it."""

from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import update
from sqlmodel import Session, col, select

from models.people.tables import Mandate
from models.shared.post import Letter
from models.voting.queries.motion import motions_of
from models.voting.tables import Motion, ReviewSession

WARNING_EDITS_WITHIN = timedelta(minutes=10)
"""An edit makes no sound, so a later warning of an entered vote comes as a new message."""
RESULT_EDITS_WITHIN = timedelta(hours=4)
"""As long as a meeting lasts; the result of a vote that ran for days is a new message."""


def make_thread_params(
    session: Session, motion: Motion, edits_within: timedelta = timedelta()
) -> dict[str, Any]:
    """Return the parameters with which a letter takes over the message about a motion's opening.

    There are none outside a meeting, where no chair calls attention to a silent edit.
    """
    if session.get_one(ReviewSession, motion.session_id).meeting_id is None:
        return {}
    return {
        "thread": f"vote:{motion.session_id}:{motion.opening}",
        "edits_within": int(edits_within.total_seconds()),
    }


def make_term_params(session: Session, election: Motion, now: datetime) -> dict[str, Any]:
    """Return the parameters with which a recorded term is added to the message of its result."""
    thread = make_thread_params(session, election, RESULT_EDITS_WITHIN)
    if not thread or now - (election.closed_at or now) > RESULT_EDITS_WITHIN:
        return {}
    together = [
        motion
        for motion in motions_of(session, election.session_id)
        if motion.opening == election.opening
    ]
    if len(together) > 1:  # that message is about other votes, too
        return {}
    return {"agenda": election.session_id, "opening": election.opening, **thread}


def outdate_witness_requests(session: Session, motion: Motion) -> None:
    """Have the sent requests for a witness in a motion's session rewritten."""
    members = select(Mandate.person_id).where(Mandate.cluster_id == motion.cluster_id)
    session.execute(
        update(Letter)
        .where(col(Letter.person_id).in_(members), col(Letter.kind) == "witness-asked")
        .where(col(Letter.message_id).is_not(None))
        .where(col(Letter.params)["agenda"].as_integer() == motion.session_id)
        .values(stale=True)
        .execution_options(synchronize_session=False)
    )
