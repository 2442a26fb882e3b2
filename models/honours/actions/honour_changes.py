"""Draft the votes that bring a year's proposals in line with a corrected score table."""

from collections.abc import Sequence
from datetime import datetime
from typing import NamedTuple

from sqlmodel import Session

from models.honours.queries.honour_changes import HonourChange
from models.honours.queries.honour_list import list_honour_motions
from models.honours.rules.honour_plan import INSTEAD_OF
from models.people.access import Actor, Right
from models.voting.actions.agenda import build_motion_row, lock_agenda
from models.voting.actions.corrections.revoting import tighten_draft
from models.voting.actions.motion import delete_motion, note_motion
from models.voting.queries.mending.corrections import can_vote_again
from models.voting.queries.motion import find_last_agenda_position
from models.voting.rules.usual_motions import MotionDraft
from models.voting.tables import Motion, MotionState


class PlannedChange(NamedTuple):
    """A difference from the new ranks, and the motion that would remove it."""

    change: HonourChange
    draft: MotionDraft
    title: str


def draft_honour_changes(
    session: Session,
    me: Actor,
    session_id: int,
    changes: Sequence[PlannedChange],
    why: str,
    now: datetime,
) -> list[Motion]:
    """Put a motion for each change on an agenda, in place of any earlier drafts of changes.

    Who: the head. A motion that passes ends the proposal in whose place it stands. Refuses:
    NotForYou, NotYourCluster, SessionDropped.
    """
    agenda = lock_agenda(session, me, session_id, Right.RUN)
    for old in list_honour_motions(session, agenda.cluster_id, agenda.year):
        if old.state is MotionState.DRAFT and INSTEAD_OF in old.subject:
            delete_motion(session, me, old.session_id, old.id, old.version, now)

    motions = []
    first_place = find_last_agenda_position(session, session_id) + 1
    for place, (change, draft, title) in enumerate(changes, first_place):
        motion = build_motion_row(me, agenda, draft, place, title)
        if earlier := _find_earlier_vote(session, change):
            motion.replaces_id = earlier.id
            motion.replaces_why = why
        session.add(motion)
        session.flush()  # the audit log needs its id
        tighten_draft(session, motion, now)
        note_motion(session, me, motion, "motion-added", now, new=motion.kind.value)
        motions.append(motion)
    return motions


def _find_earlier_vote(session: Session, change: HonourChange) -> Motion | None:
    if change.proposal is None or change.proposal.motion_id is None:
        return None
    vote = session.get_one(Motion, change.proposal.motion_id)
    return vote if can_vote_again(session, vote) else None
