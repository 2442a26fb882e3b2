"""Whether a cluster lacks a head with a term, and who acts in the meantime."""

from datetime import date

from sqlmodel import Session, select

from models.elections.queries.election import find_elected_unit
from models.elections.queries.succession import list_election_states
from models.people.queries.lost_people import is_head_lost
from models.people.queries.members import list_member_units
from models.people.queries.year_kind import load_year_kind
from models.people.tables import Office, OfficeTerm, holds_office_on
from models.voting.queries.conferences.conference import find_unrecorded_election
from models.voting.rules.motion import MotionKind
from models.voting.tables import MotionState
from models.year.queries.current_review import find_current_review


def is_office_vacant(session: Session, cluster_id: int, today: date) -> bool:
    """Say whether no member has a running or coming term as head, or is being elected to one."""
    members = {unit.unit_id for unit in list_member_units(session, cluster_id, today)}
    heads = select(OfficeTerm.unit_id).where(
        OfficeTerm.cluster_id == cluster_id,
        OfficeTerm.office == Office.HEAD,
        OfficeTerm.to_on >= today,
    )
    if any(unit_id in members for unit_id in session.exec(heads)):
        return False

    this_year = load_year_kind(session, cluster_id).get_year(today)
    for year in (this_year - 1, this_year):
        if MotionState.OPEN in list_election_states(session, cluster_id, year):
            return False
        won = find_unrecorded_election(session, cluster_id, year)
        if won and won.kind is MotionKind.HEAD and find_elected_unit(won) in members:
            return False
    return True


def needs_appointed_head(session: Session, cluster_id: int, today: date) -> bool:
    """Say whether the office is vacant, and the last head is not still closing her year."""
    if not is_office_vacant(session, cluster_id, today):
        return False
    has_head = any(
        Office.HEAD in unit.offices for unit in list_member_units(session, cluster_id, today)
    )
    if not has_head or is_head_lost(session, cluster_id, today):
        return True
    this_year = load_year_kind(session, cluster_id).get_year(today)
    return find_current_review(session, cluster_id, today).year >= this_year


def find_acting_term(session: Session, cluster_id: int, today: date) -> OfficeTerm | None:
    """Return the ended term of a head who acts on because she has no successor."""
    query = select(OfficeTerm).where(
        OfficeTerm.cluster_id == cluster_id,
        OfficeTerm.office == Office.HEAD,
        OfficeTerm.to_on < today,
        holds_office_on(today),
    )
    term = session.exec(query).first()
    return term if term and is_office_vacant(session, cluster_id, today) else None
