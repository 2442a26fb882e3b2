"""The terms of office that are recorded when a result is published."""

from datetime import datetime

from sqlmodel import Session

from models.elections.queries.election import find_term_of_vote
from models.people.access import Actor, Right, holds_right
from models.scoring.tables import Period, PeriodCode
from models.voting.queries.deciding.due_decisions import load_period_review, map_won_elections
from models.voting.tables import Motion


def list_elections_to_record(
    session: Session, me: Actor, period: Period, now: datetime
) -> list[Motion]:
    """List the won elections whose terms the actor records by publishing a period's result.

    There are none during the review's meeting, which records them when it closes.
    """
    if period.code is not PeriodCode.YEAR_END or not holds_right(me, period.cluster_id, Right.RUN):
        return []
    if load_period_review(session, period, now).meeting:
        return []

    won = map_won_elections(session, period.cluster_id, period.year).values()
    return [motion for motion in won if not find_term_of_vote(session, motion.id)]
