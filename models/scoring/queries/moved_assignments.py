"""Plan the targets, outside bodies and links that a period has after a swap of its table."""

from itertools import pairwise

from sqlmodel import Session, col, select

from models.criteria.queries import (
    get_table,
    load_assignments,
    load_current_criteria,
    load_inherited_assignments,
)
from models.criteria.rules.assignments import (
    Assignments,
    Unmatched,
    find_unmatched,
    recover_assignments,
)
from models.criteria.rules.item_matching import match_items
from models.criteria.tables import CriteriaSet, SetState


def plan_assignments(
    session: Session, own: CriteriaSet, criteria: CriteriaSet, matches: dict[str, str]
) -> tuple[Assignments, Unmatched]:
    """Return the assignments of `criteria` after a swap from `own`, and what has no match.

    Adoption moves most of them. The swap adds those that only its `matches` can place, such as
    those of reworded items.
    """
    old = get_table(session, own)
    new = get_table(session, criteria)
    current = load_current_criteria(session, own.cluster_id, own.year)
    present = load_assignments(session, current)
    if criteria.id != current.id:  # a draft, which is adopted with the swap
        present = load_inherited_assignments(session, current, new)

    former = load_assignments(session, own)
    moved = _trace_items(session, own, criteria)
    left = {code: match for code, match in matches.items() if code not in moved}
    return (
        recover_assignments(present, former, old, new, left),
        find_unmatched(former, old, matches | moved),
    )


def _trace_items(session: Session, first: CriteriaSet, last: CriteriaSet) -> dict[str, str]:
    """Map the codes of the items that each adoption from one table to a later one has matched."""
    between = select(CriteriaSet).where(
        CriteriaSet.cluster_id == first.cluster_id,
        CriteriaSet.year == first.year,
        CriteriaSet.version > first.version,
        CriteriaSet.version < last.version,
        CriteriaSet.state != SetState.DRAFT,
    )
    rows = (first, *session.exec(between.order_by(col(CriteriaSet.version))), last)
    traced = {code: code for code in get_table(session, first).codes}
    for before, after in pairwise(get_table(session, row) for row in rows):
        matches = match_items(before, after)
        traced = {code: matches[latest] for code, latest in traced.items() if latest in matches}
    return traced
