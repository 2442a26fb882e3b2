"""Confirm a correction of the score table, which replaces no vote."""

from datetime import datetime

from sqlmodel import Session

from models.people.access import Actor
from models.scoring.actions.score_table.correcting import apply_correction
from models.scoring.actions.stage_changes import lock_period_to_answer, mark_published
from models.scoring.queries.score_table.reopening import find_waiting_reopening
from models.scoring.rules.stages import Stage, TableApproval
from models.voting.queries.deciding.score_table_votes import find_approval


def confirm_correction(
    session: Session, me: Actor, period_id: int, request_id: int, now: datetime
) -> None:
    """Apply a requested correction; a published result that needs no vote stays published.

    Who, when and refusals: as `apply_correction`.
    """
    period = lock_period_to_answer(session, me, period_id, now)
    was_published = period.stage is Stage.PUBLISHED
    apply_correction(session, me, period_id, request_id, now)
    if find_waiting_reopening(session, period_id):
        return
    if was_published and find_approval(session, period) is TableApproval.NONE:
        mark_published(session, me, period, now)
