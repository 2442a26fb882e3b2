"""A next head who was named without an election, and the elections that came before."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime

from sqlmodel import Session, col, select

from models.elections.queries.handover import find_handover
from models.people.tables import Office, OfficeTerm
from models.shared.audit import Audit
from models.voting.queries.conferences.programme import list_motions
from models.voting.rules.motion import MotionKind
from models.voting.tables import MotionState

NAMED, DEPUTY_NAMED, WITHDRAWN = "named-head", "named-deputy", "naming-withdrawn"
"""The verbs of the audit log, which holds what a naming changed."""


@dataclass(frozen=True, slots=True)
class Naming:
    """What naming the next head changed. Its rows last for the transaction."""

    unit_id: int
    terms: Sequence[OfficeTerm]
    """The head's term, and the renewed terms of the other offices."""
    former_ends: Mapping[int, date]
    """The last days of the terms that it shortened, by their ids."""


def find_named_term(
    session: Session, cluster_id: int, year: int, until: datetime | None = None
) -> OfficeTerm | None:
    """Find the term of the head who was named to follow `year`, if that was done by `until`."""
    line = _find_standing_naming(session, cluster_id, year)
    if line is None or (until and line.at > until):
        return None
    query = select(OfficeTerm).filter_by(
        cluster_id=cluster_id, unit_id=line.unit_id, office=Office.HEAD, motion_id=None
    )
    return session.exec(query.where(col(OfficeTerm.id).in_(line.new))).first()


def find_named_deputy(session: Session, cluster_id: int, year: int) -> OfficeTerm | None:
    """Find the term of the deputy who was named together with the head who follows `year`."""
    line = _find_standing_naming(session, cluster_id, year)
    if line is None:
        return None
    named = select(Audit.unit_id).filter_by(thing=line.thing, verb=DEPUTY_NAMED)
    query = select(OfficeTerm).filter_by(office=Office.DEPUTY, motion_id=None)
    query = query.where(col(OfficeTerm.unit_id).in_(named.where(Audit.id > line.id)))
    return session.exec(query.where(col(OfficeTerm.id).in_(line.new))).first()


def find_naming_time(session: Session, cluster_id: int, year: int) -> datetime | None:
    """Find when the head who follows `year` was named, unless that has been withdrawn."""
    line = _find_standing_naming(session, cluster_id, year)
    return line.at if line else None


def _find_standing_naming(session: Session, cluster_id: int, year: int) -> Audit | None:
    lines = select(Audit).where(
        Audit.thing == f"year:{cluster_id}:{year + 1}", col(Audit.verb).in_([NAMED, WITHDRAWN])
    )
    line = session.exec(lines.order_by(col(Audit.id).desc())).first()
    return line if line and line.verb == NAMED and line.new else None


def find_naming(session: Session, cluster_id: int, year: int) -> Naming | None:
    """Find the naming after `year`, with those of its terms that are left."""
    line = _find_standing_naming(session, cluster_id, year)
    if line is None or line.unit_id is None:
        return None
    query = select(OfficeTerm).filter_by(cluster_id=cluster_id, motion_id=None)
    terms = session.exec(query.where(col(OfficeTerm.id).in_(line.new))).all()
    former_ends = {int(key): date.fromisoformat(day) for key, day in line.old.items()}
    return Naming(line.unit_id, terms, former_ends)


def find_revocable_naming(
    session: Session, cluster_id: int, year: int, today: date
) -> Naming | None:
    """Find the naming after `year`, unless its term has begun or its handover is complete."""
    naming = find_naming(session, cluster_id, year)
    if naming is None:
        return None
    terms = [term for term in naming.terms if term.from_on > today]
    has_head = any(x.office is Office.HEAD and x.unit_id == naming.unit_id for x in terms)
    handover = find_handover(session, cluster_id, year)
    if not has_head or (handover and handover.incoming_at):
        return None
    return replace(naming, terms=terms)


def list_election_states(session: Session, cluster_id: int, year: int) -> set[MotionState]:
    """Return the states of the year's votes for head that have been opened."""
    motions = list_motions(session, cluster_id=cluster_id, year=year)
    return {motion.state for motion in motions if motion.kind is MotionKind.HEAD and motion.opening}
