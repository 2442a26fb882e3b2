"""Whether a criteria table is the one that the units have voted for."""

from sqlmodel import Session, col, select

from models.criteria.queries import find_previous_adopted_table, read_table_document
from models.criteria.rules.comparison import normalize_value
from models.criteria.rules.editing.settings import move_to_year
from models.criteria.tables import CriteriaSet
from models.shared.audit import Audit
from models.voting.queries.decisions import Matter, list_deciding_votes
from models.voting.rules.motion import MotionKind


def differs_from_voted_criteria(session: Session, draft: CriteriaSet) -> bool:
    """Tell whether the units have adopted the year's criteria, and this draft says otherwise.

    They voted on the year's table as it was last drafted by then, or else on keeping the old one.
    """
    cluster_id, year = draft.cluster_id, draft.year
    votes = list_deciding_votes(session, cluster_id, {Matter(MotionKind.DOCUMENT, year)})
    if not votes:
        return False
    versions = session.exec(select(CriteriaSet.id).filter_by(cluster_id=cluster_id, year=year))
    # A draft is edited in place, so only the log knows what it held at the vote.
    drafted = session.exec(
        select(Audit)
        .where(col(Audit.thing).in_([f"criteria:{set_id}" for set_id in versions]))
        .where(Audit.verb == "drafted", col(Audit.at) <= votes[-1].opened_at)
        .order_by(col(Audit.id).desc())
    ).first()
    if drafted is not None:
        return bool(drafted.new["hash"] != draft.content_hash)
    previous = find_previous_adopted_table(session, cluster_id, year)
    if previous is None:
        return False
    kept = move_to_year(read_table_document(previous), year)
    return bool(normalize_value(kept) != normalize_value(read_table_document(draft)))
