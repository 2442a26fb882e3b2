"""The criteria table by which a year is scored if nobody adopts another."""

from hashlib import sha256

from sqlmodel import Session

from models.criteria.queries import (
    find_current,
    find_previous_adopted_table,
    read_table_document,
    serialize_table,
)
from models.criteria.rules.editing.settings import move_to_year
from models.criteria.tables import CriteriaSet, SetState
from models.voting.queries.deciding.voted_criteria import (
    contradicts_votes,
    is_vote_on_criteria_open,
)


def find_standing_table(session: Session, cluster_id: int, year: int) -> CriteriaSet | None:
    """Return the year's table, else the last one, unless a vote stands in the way of keeping it."""
    if current := find_current(session, cluster_id, year):
        return current
    earlier = find_previous_adopted_table(session, cluster_id, year)
    if earlier is None:
        return None

    content = serialize_table(move_to_year(read_table_document(earlier), year))
    unsaved = CriteriaSet(
        cluster_id=cluster_id,
        year=year,
        version=0,
        state=SetState.DRAFT,
        title=earlier.title,
        content=content,
        content_hash=sha256(content.encode()).hexdigest(),
    )
    if contradicts_votes(session, unsaved) or is_vote_on_criteria_open(session, unsaved):
        return None
    return earlier
