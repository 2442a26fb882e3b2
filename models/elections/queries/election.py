"""Elections and terms of office: who has won, who holds an office, and from when to when."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from types import MappingProxyType

from sqlmodel import Session, col, select

from models.elections.refusals import VoteReplaced
from models.elections.rules.terms_of_office import compute_usual_term
from models.people.access import Actor, Right, holds_right
from models.people.queries.members import map_unit_names
from models.people.tables import RIVALS, Cluster, ClusterKind, Office, OfficeTerm, holds_office_on
from models.shared.dates import get_local_date
from models.shared.tables import copy_fields
from models.shared.text import fold_text
from models.voting.queries.motion import load_motion
from models.voting.refusals import NotClosed, NotOpenYet, StillOpen, VoteVoid
from models.voting.rules.motion import (
    SHOWN_FROM,
    Method,
    MotionKind,
    VotingForm,
    choose_method,
    read_options,
)
from models.voting.rules.tally import read_count
from models.voting.tables import Motion, MotionState, ReviewSession, is_set_aside

OFFICE_OF: Mapping[MotionKind, Office] = MappingProxyType(
    {MotionKind.HEAD: Office.HEAD, MotionKind.DEPUTY: Office.DEPUTY}
)


@dataclass(frozen=True, slots=True)
class TermState:
    """A unit's term of office."""

    office: Office
    unit_id: int
    unit_name: str
    from_on: date
    to_on: date


@dataclass(frozen=True, slots=True)
class Election:
    """A counted vote for an office, and the effects of recording it.

    `present` is the term of the current or acting holder. `shortened` holds the terms that would
    end the day before `from_on`. `secretary` names the new head's secretary unit, if there is one.
    """

    motion_id: int
    session_id: int
    cluster_id: int
    cluster_name: str
    kind: ClusterKind
    year: int
    office: Office
    unit_id: int
    unit_name: str
    votes: int | None
    """The winner's votes; None if there were too few secret ballots to show numbers."""
    cast: int
    present: TermState | None
    recorded: TermState | None
    from_on: date
    to_on: date
    shortened: tuple[TermState, ...]
    secretary: str
    may_run: bool


def find_elected_unit(motion: Motion) -> int:
    """Return the id of the unit that the vote has elected.

    Raises NotOpenYet, StillOpen, VoteVoid, VoteReplaced; NotClosed if it is not an election or did
    not elect exactly one unit.
    """
    if motion.state is MotionState.DRAFT:
        raise NotOpenYet
    if motion.state is MotionState.OPEN:
        raise StillOpen
    if motion.state is MotionState.VOID:
        raise VoteVoid
    if is_set_aside(motion):
        raise VoteReplaced
    options = read_options(motion.options)
    elected = read_count(motion.result).elected
    if motion.kind not in OFFICE_OF or len(elected) != 1:
        raise NotClosed
    if choose_method(motion.kind, options) is Method.APPROVE:
        chosen = options[0]
    else:
        chosen = next(option for option in options if option.key == elected[0])
    if chosen.unit_id is None:
        raise NotClosed
    return chosen.unit_id


def find_office_holder(
    session: Session, cluster_id: int, office: Office, day: date
) -> OfficeTerm | None:
    """Find the term of the unit that holds the office on that day, or is still acting in it."""
    return session.exec(
        select(OfficeTerm)
        .where(
            OfficeTerm.cluster_id == cluster_id, OfficeTerm.office == office, holds_office_on(day)
        )
        .order_by(col(OfficeTerm.to_on).desc(), col(OfficeTerm.id))
    ).first()


def list_coming_terms(session: Session, cluster_id: int, today: date) -> Sequence[OfficeTerm]:
    """List the terms of office that begin after today, the nearest first."""
    return session.exec(
        select(OfficeTerm)
        .where(OfficeTerm.cluster_id == cluster_id, OfficeTerm.from_on > today)
        .order_by(col(OfficeTerm.from_on), col(OfficeTerm.id))
    ).all()


def list_conflicting_terms(
    session: Session, cluster_id: int, office: Office, unit_id: int, days: tuple[date, date]
) -> list[OfficeTerm]:
    """List the terms that conflict with a unit's new term on these days, the earliest first."""
    same = col(OfficeTerm.office) == office
    twice = (col(OfficeTerm.unit_id) == unit_id) & col(OfficeTerm.office).in_(RIVALS)
    query = select(OfficeTerm).where(
        OfficeTerm.cluster_id == cluster_id,
        same | twice,
        col(OfficeTerm.from_on) <= days[1],
        col(OfficeTerm.to_on) >= days[0],
    )
    return list(session.exec(query.order_by(col(OfficeTerm.from_on), col(OfficeTerm.id))).all())


def find_staying_deputy(
    session: Session, cluster_id: int, head_id: int, days: tuple[date, date], today: date
) -> int | None:
    """Return today's deputy unit if it stays in office when `head_id` is named for these days."""
    deputy = find_office_holder(session, cluster_id, Office.DEPUTY, today)
    if deputy is None or deputy.unit_id == head_id:
        return None
    terms = list_conflicting_terms(session, cluster_id, Office.DEPUTY, 0, days)
    holders = {term.unit_id for term in terms} - {head_id}
    return deputy.unit_id if deputy.unit_id in holders or not holders else None


def find_term_of_vote(session: Session, motion_id: int) -> OfficeTerm | None:
    """Find the term that was recorded for a vote."""
    query = select(OfficeTerm).where(
        OfficeTerm.motion_id == motion_id, col(OfficeTerm.office).in_(RIVALS)
    )
    return session.exec(query).first()


def find_elected_name(session: Session, term: OfficeTerm, name: str) -> str:
    """Return the name under which a term's unit was elected; empty unless `name` differs."""
    motion = session.get(Motion, term.motion_id) if term.motion_id else None
    if motion is None or motion.opened_at is None:
        return ""
    former, _ = map_unit_names(session, [term.unit_id], get_local_date(motion.opened_at))[
        term.unit_id
    ]
    return "" if fold_text(former) == fold_text(name) else former


def find_secretary_for_head(
    session: Session, cluster_id: int, unit_id: int, day: date
) -> int | None:
    """Return the secretary unit for when `unit_id` is head; None if there is no secretary.

    A head that is its own secretary passes both offices to its successor.
    """
    now = find_office_holder(session, cluster_id, Office.SECRETARY, day)
    if now is None:
        return None
    head = find_office_holder(session, cluster_id, Office.HEAD, day)
    return unit_id if head is not None and head.unit_id == now.unit_id else now.unit_id


def load_election(
    session: Session,
    me: Actor,
    motion_id: int,
    now: datetime,
    days: tuple[date, date] | None = None,
) -> Election:
    """Load an election for its screen; `days` overrides the usual dates of the term."""
    motion = load_motion(session, me, motion_id)
    unit_id = find_elected_unit(motion)
    office = OFFICE_OF[motion.kind]
    agenda = session.get_one(ReviewSession, motion.session_id)
    cluster = session.get_one(Cluster, motion.cluster_id)
    today = get_local_date(now)
    cluster_id = motion.cluster_id
    days = days or compute_usual_term(agenda.year, today, cluster.year_kind)
    rows = list_conflicting_terms(session, cluster_id, office, unit_id, days)
    given = find_term_of_vote(session, motion_id)
    present = find_office_holder(session, cluster_id, office, today)
    states = _map_term_states(session, [*rows, *filter(None, (given, present))], today)
    secretary = (
        find_secretary_for_head(session, cluster_id, unit_id, today)
        if office is Office.HEAD
        else None
    )
    units = [holder_id for holder_id in (unit_id, secretary) if holder_id is not None]
    names = map_unit_names(session, units, today)
    count = read_count(motion.result)
    return Election(
        motion_id=motion_id,
        session_id=motion.session_id,
        cluster_id=cluster_id,
        cluster_name=cluster.name,
        kind=cluster.kind,
        year=agenda.year,
        office=office,
        unit_id=unit_id,
        unit_name=names[unit_id][0],
        votes=_find_votes(motion, unit_id),
        cast=count.valid,
        present=states[present.id] if present else None,
        recorded=states[given.id] if given else None,
        from_on=days[0],
        to_on=days[1],
        shortened=tuple(states[term.id] for term in rows if term.from_on < days[0]),
        secretary=names[secretary][0] if secretary is not None else "",
        may_run=holds_right(me, cluster_id, Right.RUN),
    )


def _find_votes(motion: Motion, unit_id: int) -> int | None:
    count = read_count(motion.result)
    options = read_options(motion.options)
    if motion.form is VotingForm.SECRET and count.valid < SHOWN_FROM:
        return None
    votes = count.votes
    if choose_method(motion.kind, options) is Method.APPROVE:
        return votes["yes"]
    return next(votes[option.key] for option in options if option.unit_id == unit_id)


def _map_term_states(
    session: Session, terms: Sequence[OfficeTerm], today: date
) -> dict[int, TermState]:
    names = map_unit_names(session, [term.unit_id for term in terms], today)
    return {
        term.id: TermState(**copy_fields(TermState, term), unit_name=names[term.unit_id][0])
        for term in terms
    }


def get_day_before(day: date) -> date:
    """Return the day before."""
    return day - timedelta(days=1)
