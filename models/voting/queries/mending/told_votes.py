"""The votes that a write-up has told of and never entered, and what stands in their place."""

from typing import NamedTuple

from sqlmodel import Session, col, select

from models.elections.queries.election import OFFICE_OF
from models.honours.queries.honours import list_proposals
from models.honours.tables import HonourState
from models.meetings.tables import REVIEWED
from models.people.queries.year_kind import load_year_kind
from models.people.tables import OfficeTerm
from models.scoring.queries.period import find_period
from models.scoring.rules.stages import TableApproval
from models.scoring.tables import PeriodCode
from models.voting.queries.deciding.score_table_votes import find_approval
from models.voting.queries.write_up import DOCUMENT_JSON
from models.voting.rules.write_up import ELECTIONS, HallMatter
from models.voting.tables import WriteUpState, WriteUpVersion


class ToldVote(NamedTuple):
    """A matter of a review on which the head has said that the hall voted."""

    year: int
    review: PeriodCode
    matter: HallMatter


class Unvoted(NamedTuple):
    """Something that stands without a vote: a unit's office or honour, or a table's stage."""

    unit_id: int
    what: str


def list_told_votes(session: Session, cluster_id: int, since: int) -> set[ToldVote]:
    """List the votes of the versions that were never applied, from a year on.

    A later version that was applied has entered them, or has had a second office's word.
    """
    query = select(WriteUpVersion).filter_by(cluster_id=cluster_id)
    query = query.where(WriteUpVersion.year >= since, col(WriteUpVersion.kind).in_(REVIEWED))
    versions = session.exec(query.order_by(col(WriteUpVersion.id))).all()
    last_applied = {(x.year, x.kind): x.id for x in versions if x.applied_at}
    unapplied = [x for x in versions if x.id > last_applied.get((x.year, x.kind), 0)]
    if not unapplied:
        return set()
    in_force = [version for version in versions if version.state is WriteUpState.APPLIED]
    return _read_votes(unapplied) - _read_votes(in_force)


def _read_votes(versions: list[WriteUpVersion]) -> set[ToldVote]:
    return {
        ToldVote(version.year, REVIEWED[version.kind], vote.matter)
        for version in versions
        for vote in DOCUMENT_JSON.validate_python(version.document).list_votes()
    }


def list_unvoted(session: Session, cluster_id: int, told: ToldVote) -> set[Unvoted]:
    """List what stands in a told vote's matter without any stored vote."""
    if told.matter in ELECTIONS:
        office = OFFICE_OF[ELECTIONS[told.matter]]
        year_kind = load_year_kind(session, cluster_id)
        terms = select(OfficeTerm).filter_by(cluster_id=cluster_id, office=office, motion_id=None)
        terms = terms.where(OfficeTerm.to_on >= year_kind.get_first_day(told.year + 1))
        terms = terms.where(OfficeTerm.from_on <= year_kind.get_last_day(told.year + 1))
        return {Unvoted(term.unit_id, office.value) for term in session.exec(terms)}

    if told.matter is HallMatter.HONOURS:
        return {
            Unvoted(row.unit_id, row.vi)
            for row in list_proposals(session, cluster_id, told.year)
            if row.motion_id is None and row.state is not HonourState.WITHDRAWN
        }

    period = find_period(session, cluster_id, told.year, told.review)
    if period is None or not period.stage.is_fixed:
        return set()
    is_approved = find_approval(session, period) is TableApproval.APPROVED
    return set() if is_approved else {Unvoted(0, period.stage.value)}
