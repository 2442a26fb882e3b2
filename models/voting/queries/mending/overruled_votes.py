"""The votes that a request for a second office would pass over."""

from collections.abc import Sequence
from datetime import datetime

from sqlmodel import Session

from models.honours.queries.honour_list import list_honour_motions
from models.scoring.tables import Period
from models.voting.queries.conferences.programme import list_motions
from models.voting.queries.deciding.score_table_votes import list_table_motions
from models.voting.queries.mending.decided_facts import Difference
from models.voting.queries.motion import list_unit_ids_on_ballot
from models.voting.tables import NO_QUORUM, Motion, MotionState


def find_overruled_vote(
    session: Session, cluster_id: int, difference: Difference, asked_at: datetime
) -> Motion | None:
    """Find the last vote on a difference's matter that had run its course when it was asked for."""
    ended = [
        vote
        for vote in _list_votes(session, cluster_id, difference)
        if vote.state is MotionState.CLOSED or vote.void_why == NO_QUORUM
        if vote.closed_at and vote.closed_at <= asked_at
    ]
    return max(ended, key=lambda vote: (vote.closed_at, vote.id), default=None)


def _list_votes(session: Session, cluster_id: int, difference: Difference) -> Sequence[Motion]:
    match difference:
        case {"kind": "term", "motion": motion_id}:
            return [session.get_one(Motion, motion_id)]
        case {"kind": "table" | "ranking", "period": period_id}:
            return list_table_motions(session, session.get_one(Period, period_id))
        case {"kind": "criteria", "year": year}:
            votes = list_motions(session, cluster_id=cluster_id)
            return [vote for vote in votes if vote.subject.get("criteria") == year]
        case {"kind": "honour", "year": year, "code": code, "unit": unit_id}:
            honours = list_honour_motions(session, cluster_id, year)
            same = [vote for vote in honours if vote.subject.get("honour", code) == code]
            # If the unit never stood, the vote that gave the honour to another says most.
            return [vote for vote in same if unit_id in list_unit_ids_on_ballot(vote)] or same
    return []
