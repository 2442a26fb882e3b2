"""Derive the head's duty to repeat or cancel the votes that a restore has stopped.

Home shows such a vote itself, so this duty is on no list.
"""

from collections.abc import Sequence
from datetime import datetime, timedelta

from sqlmodel import Session, col, select

from models.reminders.duties.active_subjects import Survey
from models.shared.dates import compute_working_day_end
from models.shared.duties import Duty, DutyKind
from models.shared.restores import find_last_restore
from models.voting.queries.mending.corrections import find_year
from models.voting.tables import RESTORED, Motion, MotionState

_ASKED_EVERY = timedelta(weeks=1)
"""The clock never ends such a vote, so the duty falls due anew until she has decided."""


def list_awaited_decisions(
    session: Session, cluster_ids: Sequence[int], now: datetime
) -> list[Duty]:
    """List one duty for each opening whose votes are stopped, since she decides on them at once."""
    motions = _list_first_stopped_motions(session, cluster_ids)
    restored_at = find_last_restore(session) if motions else None
    if restored_at is None:
        return []

    asked_at = now - (now - restored_at) % _ASKED_EVERY
    survey = Survey(session, cluster_ids, now)
    return [
        Duty(
            kind=DutyKind.ANSWER,
            thing=f"restored:{motion.id}",
            ref=str(motion.id),
            cluster_id=motion.cluster_id,
            unit_id=unit_id,
            due_at=compute_working_day_end(asked_at, 1),
            about={"what": "restored", "question": motion.title},
            since=restored_at,
        )
        for motion in motions
        for unit_id, _ in survey.list_heads(motion.cluster_id, find_year(session, motion))
    ]


def _list_first_stopped_motions(session: Session, cluster_ids: Sequence[int]) -> list[Motion]:
    stopped = select(Motion).where(
        col(Motion.cluster_id).in_(cluster_ids),
        Motion.state == MotionState.OPEN,
        Motion.void_why == RESTORED,
    )
    first: dict[tuple[int, int | None], Motion] = {}
    for motion in session.exec(stopped.order_by(col(Motion.id))):
        first.setdefault((motion.session_id, motion.opening), motion)
    return [*first.values()]
