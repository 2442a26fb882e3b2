"""Annul a provisional result whose list of hands a unit denies, with what rests on it."""

from collections.abc import Collection
from datetime import datetime

from sqlalchemy import delete
from sqlmodel import Session, col

from models.honours.actions.honours import drop_proposals
from models.people.access import Actor, Right, holds_right, list_own_unit_ids
from models.people.queries.members import map_unit_codes
from models.voting.actions.corrections.voted_scores import (
    lock_voted_sheet,
    undo_score_motion,
)
from models.voting.actions.open_votes import (
    declare_void,
    invalidate_motion_screens,
    queue_results,
    record_void,
)
from models.voting.actions.vote_messages import outdate_result_letters, outdate_witness_requests
from models.voting.queries.hall.provisional_results import list_dependents
from models.voting.queries.hall.witnessing import HandList
from models.voting.queries.motion import list_session_motions
from models.voting.tables import (
    DENIED,
    DEPENDED,
    HandCheck,
    HandDispute,
    Motion,
    MotionState,
    get_ballot_id,
)


def may_deny(me: Actor, hand_list: HandList) -> bool:
    """Say whether somebody had no part in a count: the chair cannot undo her own result alone."""
    own = list_own_unit_ids(me, hand_list.cluster_id)
    if own & hand_list.entering_units:
        return False
    if hand_list.acting_unit_id is not None:
        return hand_list.acting_unit_id not in own
    return not holds_right(me, hand_list.cluster_id, Right.RUN, hand_list.year)


def annul_denied_vote(
    session: Session, me: Actor, hand_list: HandList, unit_id: int, now: datetime
) -> None:
    """Make a provisional result and its dependents void, so that they are voted on again.

    The caller has checked that the actor may deny the list for this unit, and holds the locks of
    the session and the motion. The record keeps the annulled counts.
    """
    motion = session.get_one(Motion, hand_list.motion_id)
    dependents = list_dependents(session, motion)
    for dependent in sorted(dependents, key=lambda dependent: dependent.id):
        session.refresh(dependent, with_for_update=True)
    lock_voted_sheet(session, motion, now)
    _annul_motion(session, me, motion, DENIED + map_unit_codes(session, [unit_id])[unit_id], now)
    for dependent in dependents:
        if dependent.state is MotionState.OPEN:
            declare_void(session, dependent, DEPENDED + get_ballot_id(motion), now, me)
        elif dependent.state is MotionState.CLOSED:
            _annul_motion(session, me, dependent, DEPENDED + get_ballot_id(motion), now)
    undo_score_motion(session, me, motion, now)
    add_dispute(session, me, motion.id, unit_id, hand_list.list_hash, now)
    _drop_further_rounds(session, [motion, *dependents])
    outdate_witness_requests(session, motion)
    outdate_result_letters(session, [motion, *dependents])
    invalidate_motion_screens(session, [motion, *dependents], by=None)
    queue_results(session, motion, now, alone=True, but=me.person_id)


def add_dispute(
    session: Session, me: Actor, motion_id: int, unit_id: int, list_hash: str, now: datetime
) -> HandDispute:
    """Store that a unit calls a list of hands wrong. The caller checks the right."""
    dispute = HandDispute(
        motion_id=motion_id, unit_id=unit_id, list_hash=list_hash, person_id=me.person_id, at=now
    )
    session.add(dispute)
    return dispute


def _annul_motion(session: Session, me: Actor, motion: Motion, why: str, now: datetime) -> None:
    for table in (HandCheck, HandDispute):
        session.execute(delete(table).where(col(table.motion_id) == motion.id))
    motion.result = {}
    record_void(session, motion, why, now, me)
    drop_proposals(session, me, motion, now)


def _drop_further_rounds(session: Session, annulled: Collection[Motion]) -> None:
    """Delete the drafts of rounds that the annulled results had called for."""
    annulled_ids = {motion.id for motion in annulled}
    for session_id in {motion.session_id for motion in annulled}:
        for draft in list_session_motions(session, session_id):
            if draft.state is MotionState.DRAFT and draft.follows_id in annulled_ids:
                session.delete(draft)
        for place, motion in enumerate(list_session_motions(session, session_id), 1):
            motion.place = place
