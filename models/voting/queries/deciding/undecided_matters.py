"""The honours and offices of a year that still have no winner."""

from collections import Counter

from sqlmodel import Session

from models.criteria.rules.settings import Honour
from models.elections.queries.election import OFFICE_OF
from models.honours.queries.honour_list import identify_honour, list_honour_motions
from models.honours.queries.honours import GONE, find_proposal_basis, list_proposals
from models.people.tables import Office
from models.voting.queries.conferences.programme import list_motions
from models.voting.queries.deciding.due_decisions import ReviewState, list_vacant_offices
from models.voting.queries.outcome.void_votes import has_asked_units
from models.voting.rules.tally import read_count
from models.voting.tables import Motion, MotionState


def list_undecided_honours(session: Session, cluster_id: int, year: int) -> list[Honour]:
    """List the honours that have a free place, and whose last vote has not decided it."""
    motions = list_honour_motions(session, cluster_id, year)
    asked = [motion for motion in motions if has_asked_units(session, motion)]
    ground = find_proposal_basis(session, cluster_id, year) if asked else None
    if ground is None:
        return []

    asked.sort(key=lambda motion: (motion.opened_at, _is_inconclusive(motion)))
    last_votes = {identify_honour(motion, ground.table.honours): motion for motion in asked}
    proposals = list_proposals(session, cluster_id, year)
    taken = Counter(row.code for row in proposals if row.state is not GONE)
    return [
        honour
        for honour, vote in last_votes.items()
        if _is_inconclusive(vote) and taken[honour.code] < max(ground.compute_quota(honour), 1)
    ]


def _is_inconclusive(motion: Motion) -> bool:
    return motion.state is not MotionState.CLOSED or read_count(motion.result).seats_left > 0


def list_offices_to_elect(session: Session, review: ReviewState) -> list[Office]:
    """List next year's vacant offices, whether or not the units have voted on them."""
    return [OFFICE_OF[kind] for kind in list_vacant_offices(session, review)]


def list_undecided_offices(session: Session, review: ReviewState) -> list[Office]:
    """List the offices that an election in a review's year has left vacant."""
    motions = list_motions(session, cluster_id=review.cluster.id, year=review.year)
    return [
        OFFICE_OF[kind]
        for kind in list_vacant_offices(session, review)
        if any(motion.kind is kind and has_asked_units(session, motion) for motion in motions)
    ]
