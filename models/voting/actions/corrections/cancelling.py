"""Cancel a vote or withdraw an honour, with a second office's consent where a vote is at stake.

Whether cancelling a vote needs consent depends only on how many have voted, because a rule that
looked at their choices would reveal them.
"""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from sqlmodel import Session

from models.honours.actions.honours import LIVE, withdraw_proposal
from models.honours.queries.honours import load_proposal
from models.people.access import (
    Actor,
    Right,
)
from models.people.queries.consent import find_seconding_unit
from models.people.rules.consent import ConsentKind
from models.people.tables import ConsentRequest
from models.shared.dates import get_local_date
from models.shared.refusals import WhyNeeded
from models.shared.text import require_reason
from models.voting.actions.corrections.correction_notes import note_correction
from models.voting.actions.corrections.decision_guard import require_second_office
from models.voting.actions.open_votes import WHY_AT_MOST, void_vote
from models.voting.queries.mending.corrections import is_outcome_foreseeable
from models.voting.queries.motion import load_motion
from models.voting.rules.corrections import CorrectionKind, VoteCorrection
from models.voting.tables import RESTORED, MotionState


def cancel_votes(
    session: Session,
    me: Actor,
    motion_ids: Sequence[int],
    why: str,
    now: datetime,
    consent: ConsentRequest | None = None,
) -> None:
    """Cancel those of a cluster's votes that are still open, all or none.

    Who: the head; with a second office once an outcome can be foreseen. Does: as `void_vote`.
    Refuses: NotForYou, NotYourCluster, ReasonNeeded, TextTooLong, ConsentNeeded.
    """
    reason = require_reason(" ".join(why.split()), WHY_AT_MOST)
    motions = [load_motion(session, me, key, Right.RUN, lock=True) for key in sorted(motion_ids)]
    running = [motion for motion in motions if motion.state is MotionState.OPEN]
    if consent is None and any(is_outcome_foreseeable(session, motion) for motion in running):
        details = {"motions": [motion.id for motion in running], "why": reason}
        require_second_office(session, me, running[0].cluster_id, ConsentKind.CANCEL, details)
    correction = _add_consent(
        session, VoteCorrection(CorrectionKind.CANCELLED, now, reason), consent, now
    )
    for motion in running:
        must_be_repeated = motion.void_why == RESTORED
        void_vote(session, me, motion.id, reason, now, along_with=motion_ids)
        if not must_be_repeated:
            note_correction(session, me, motion, correction, now)


def withdraw_honour(
    session: Session,
    me: Actor,
    proposal_id: int,
    why: str,
    now: datetime,
    consent: ConsentRequest | None = None,
) -> None:
    """Withdraw a proposal for an honour.

    Who: the head of its year; with a second office if a vote has made it. Does: as
    `withdraw_proposal`. Refuses: ConsentNeeded, and what `withdraw_proposal` refuses.
    """
    proposal = load_proposal(session, me, proposal_id, Right.RUN, lock=True)
    if consent is None and proposal.motion_id and proposal.state in LIVE:
        details = {"proposal": proposal_id, "why": require_reason(why, missing=WhyNeeded)}
        require_second_office(session, me, proposal.cluster_id, ConsentKind.WITHDRAW, details)
    correction = _add_consent(session, VoteCorrection(CorrectionKind.WITHDRAWN, now), consent, now)
    withdraw_proposal(session, me, proposal_id, why, now, correction)


def _add_consent(
    session: Session, correction: VoteCorrection, consent: ConsentRequest | None, now: datetime
) -> VoteCorrection:
    if consent is None:
        return correction
    unit_id = find_seconding_unit(session, consent, get_local_date(now))
    return replace(correction, confirmed_by=unit_id, by_operator=consent.decided_by is None)
