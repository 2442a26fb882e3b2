"""Whether a criteria table is the one that the units have voted for."""

from datetime import datetime
from enum import Enum, auto
from typing import Any

from sqlmodel import Session, col, select

from models.criteria.queries import (
    find_previous_adopted_table,
    get_cached_table,
    read_table_document,
)
from models.criteria.rules.comparison import normalize_value
from models.criteria.rules.editing.settings import move_to_year
from models.criteria.tables import CriteriaSet
from models.meetings.tables import Meeting, MeetingKind
from models.shared import audit_verbs
from models.shared.audit import Audit
from models.voting.queries.deciding.decisions import Matter, list_deciding_votes
from models.voting.queries.hall.provisional_results import is_provisional
from models.voting.queries.outcome.void_votes import has_asked_units
from models.voting.queries.preparing.agenda import is_running
from models.voting.queries.preparing.criteria_changes import (
    VOTED_SET,
    CriteriaChanges,
    find_voted_changes,
)
from models.voting.rules.conference import StepKind
from models.voting.rules.motion import MotionKind, MotionTerms, build_usual_terms
from models.voting.rules.tally import read_count
from models.voting.tables import Motion, MotionState


class CriteriaApproval(Enum):
    """What the units have said about a version of the criteria."""

    NO_VOTE = auto()
    """No vote on the year's criteria came before it."""
    PASSED = auto()
    NOT_PASSED = auto()
    """They have voted on the year's criteria, and have not finally passed this version."""


def find_criteria_approval(session: Session, version: CriteriaSet) -> CriteriaApproval:
    """Tell whether a version may be called adopted by the units."""
    if find_adopting_vote(session, version):
        return CriteriaApproval.PASSED
    follows_vote = any(
        vote.opened_at and (version.adopted_at is None or vote.opened_at <= version.adopted_at)
        for vote in _list_motions(session, version)
    )
    return CriteriaApproval.NOT_PASSED if follows_vote else CriteriaApproval.NO_VOTE


def find_adopting_vote(session: Session, version: CriteriaSet) -> Motion | None:
    """Find the last vote that has finally passed a table with this content."""
    for vote in reversed(_list_passed_votes(session, version.cluster_id, version.year)):
        if is_vote_about(session, vote, version) and not is_provisional(session, vote.id):
            return vote
    return None


def differs_from_voted_criteria(session: Session, draft: CriteriaSet) -> bool:
    """Tell whether the units have adopted the year's criteria, and this draft says otherwise.

    A vote that was set aside still counts here, because the table that it adopted stays in force.
    """
    votes = _list_passed_votes(session, draft.cluster_id, draft.year) or [
        x for x in _list_counted(session, draft) if read_count(x.result).passed
    ]
    return bool(votes) and not is_vote_about(session, votes[-1], draft)


def contradicts_votes(session: Session, version: CriteriaSet) -> bool | None:
    """Tell whether a version is not what the year's votes have left in force.

    It is None until the units have been asked. If they have passed nothing, the earlier year's
    table is in force, unless they rejected it too.
    """
    if not any(has_asked_units(session, vote) for vote in _list_motions(session, version)):
        return None
    if any(read_count(vote.result).passed for vote in _list_counted(session, version)):
        return is_rejected(session, version) or differs_from_voted_criteria(session, version)
    previous = find_previous_adopted_table(session, version.cluster_id, version.year)
    is_kept = previous is not None and _keeps_previous_table(session, version)
    return is_rejected(session, version) or not is_kept


def has_counted_vote(session: Session, version: CriteriaSet) -> bool:
    """Tell whether any vote on the criteria of a version's year has had a result."""
    return bool(_list_counted(session, version))


def is_rejected(session: Session, draft: CriteriaSet) -> bool:
    """Tell whether the last vote on a table with this content has failed."""
    votes = [x for x in _list_counted(session, draft) if is_vote_about(session, x, draft)]
    return bool(votes) and not read_count(votes[-1].result).passed


def is_vote_on_criteria_open(session: Session, version: CriteriaSet) -> bool:
    """Tell whether the units are voting on the criteria of a version's year."""
    return any(vote.state is MotionState.OPEN for vote in _list_motions(session, version))


def find_base_version(session: Session, version: CriteriaSet) -> CriteriaSet:
    """Find the table that the units know: the one they last passed, or else an earlier year's."""
    for vote in reversed(_list_passed_votes(session, version.cluster_id, version.year)):
        if vote.subject.get(VOTED_SET, version.id) != version.id:
            return session.get_one(CriteriaSet, vote.subject[VOTED_SET])
    return find_previous_adopted_table(session, version.cluster_id, version.year) or version


def find_passed_changes(
    session: Session, cluster_id: int, year: int, now: datetime
) -> CriteriaChanges | None:
    """Find what the last final vote on a year's criteria had changed in them by `now`."""
    for vote in reversed(_list_passed_votes(session, cluster_id, year)):
        if vote.closed_at and vote.closed_at <= now and not is_provisional(session, vote.id):
            return find_voted_changes(session, vote.subject)
    return None


def find_meeting_to_adopt(session: Session, version: CriteriaSet, now: datetime) -> int | None:
    """Find the id of the running meeting that has yet to vote on this version's year."""
    meetings = select(Meeting).filter_by(
        cluster_id=version.cluster_id, year=version.year - 1, kind=MeetingKind.PREPARATORY
    )
    for meeting in session.exec(meetings).all():
        if is_running(meeting, now) and StepKind.CRITERIA not in meeting.skipped_steps:
            return (
                None
                if _list_passed_votes(session, version.cluster_id, version.year)
                else meeting.id
            )
    return None


def read_voting_rule(session: Session, criteria: CriteriaSet) -> MotionTerms:
    """Return the quorum and majority that a criteria table sets for the cluster's votes."""
    table = get_cached_table(session, criteria.id, criteria.content_hash).table
    return build_usual_terms(MotionKind.DOCUMENT, table.ballot)


def describe_lowering(terms: MotionTerms, rule: MotionTerms, entitled: int) -> dict[str, Any]:
    """Return what a request for a second office stores about terms below the cluster's rule."""
    return {"terms": terms.serialize(), "rule": rule.serialize(), "entitled": entitled}


def _list_passed_votes(session: Session, cluster_id: int, year: int) -> list[Motion]:
    votes = list_deciding_votes(session, cluster_id, {Matter(MotionKind.DOCUMENT, year)})
    return [vote for vote in votes if read_count(vote.result).passed]


def _list_motions(session: Session, version: CriteriaSet) -> list[Motion]:
    """List all motions on the criteria of a version's year; of those counted, the latest last."""
    query = select(Motion).filter_by(cluster_id=version.cluster_id, kind=MotionKind.DOCUMENT)
    motions = session.exec(query.order_by(col(Motion.closed_at), col(Motion.id)))
    return [motion for motion in motions if motion.subject.get("criteria") == version.year]


def _list_counted(session: Session, version: CriteriaSet) -> list[Motion]:
    return [vote for vote in _list_motions(session, version) if vote.state is MotionState.CLOSED]


def is_vote_about(session: Session, vote: Motion, draft: CriteriaSet) -> bool:
    """Tell whether a vote was on a table with this content.

    Up to version 0.5.0 a vote named only the year. It was then on the year's table as it was last
    drafted, or else on keeping the old one.
    """
    if set_id := vote.subject.get(VOTED_SET):
        return session.get_one(CriteriaSet, set_id).content_hash == draft.content_hash
    cluster_id = draft.cluster_id
    year = draft.year
    versions = session.exec(select(CriteriaSet.id).filter_by(cluster_id=cluster_id, year=year))
    # A draft was edited in place, so only the log knows what it held at the vote.
    drafted = session.exec(
        select(Audit)
        .where(col(Audit.thing).in_([f"criteria:{set_id}" for set_id in versions]))
        .where(Audit.verb == audit_verbs.CRITERIA_DRAFTED, col(Audit.at) <= vote.opened_at)
        .order_by(col(Audit.id).desc())
    ).first()
    if drafted is not None:
        return bool(drafted.new["hash"] == draft.content_hash)
    return _keeps_previous_table(session, draft)


def _keeps_previous_table(session: Session, draft: CriteriaSet) -> bool:
    previous = find_previous_adopted_table(session, draft.cluster_id, draft.year)
    if previous is None:
        return True
    kept = move_to_year(read_table_document(previous), draft.year)
    return bool(normalize_value(kept) == normalize_value(read_table_document(draft)))
