"""What the minutes of a handover (*biên bản bàn giao*) state."""

from dataclasses import dataclass
from datetime import date, datetime

from sqlmodel import Session, col, select

from models.elections.queries.election import find_elected_name
from models.elections.queries.handover import find_handover, list_handover_lines
from models.elections.refusals import HandoverUnconfirmed
from models.elections.rules.handover import HandoverLine
from models.elections.tables import Handover
from models.people import access
from models.people.access import Actor
from models.people.queries.members import list_representatives, map_unit_names
from models.people.tables import Office, OfficeTerm
from models.shared.dates import get_local_date
from models.voting.queries.outcome.minutes import Issuing, load_issuer
from models.voting.queries.outcome.signers import Signatory
from models.voting.tables import Motion, ReviewSession


@dataclass(frozen=True, slots=True)
class HandoverMinutes:
    """A confirmed handover, with the names of the day on which it was completed."""

    issuing: Issuing
    year: int
    completed_at: datetime
    giver: Signatory
    taker: Signatory
    lines: tuple[HandoverLine, ...]
    elected_name: str
    """The name under which the incoming unit was elected, if it has been renamed since."""
    is_taken_on_paper: bool
    """The outgoing unit has noted the other's signature, so nobody knows the day of completion."""


def load_handover_minutes(
    session: Session, me: Actor, cluster_id: int, year: int
) -> HandoverMinutes:
    """Load the handover after that year. Raises NotYourCluster, HandoverUnconfirmed."""
    access.get_seat(me, cluster_id)
    row = find_handover(session, cluster_id, year)
    if row is None or row.outgoing_at is None or row.incoming_at is None:
        raise HandoverUnconfirmed
    given_on, taken_on = get_local_date(row.outgoing_at), get_local_date(row.incoming_at)
    taker = _load_party(session, cluster_id, row.incoming_id, row.incoming_by, taken_on)
    term = _find_elected_term(session, row)
    return HandoverMinutes(
        issuing=load_issuer(session, cluster_id, taken_on),
        year=year,
        completed_at=max(row.outgoing_at, row.incoming_at),
        giver=_load_party(session, cluster_id, row.outgoing_id, row.outgoing_by, given_on),
        taker=taker,
        lines=list_handover_lines(session, row),
        elected_name=find_elected_name(session, term, taker.unit) if term else "",
        is_taken_on_paper=row.incoming_by is None,
    )


def _find_elected_term(session: Session, row: Handover) -> OfficeTerm | None:
    return session.exec(
        select(OfficeTerm)
        .filter_by(cluster_id=row.cluster_id, unit_id=row.incoming_id, office=Office.HEAD)
        .join(Motion, col(Motion.id) == OfficeTerm.motion_id)
        .join(ReviewSession, col(ReviewSession.id) == Motion.session_id)
        .where(ReviewSession.year == row.year)
        .order_by(col(OfficeTerm.id).desc())
    ).first()


def _load_party(
    session: Session, cluster_id: int, unit_id: int, person_id: int | None, day: date
) -> Signatory:
    """Return the unit's own person who confirmed; nobody if another unit recorded it for them."""
    unit = map_unit_names(session, [unit_id], day)[unit_id][0]
    for speaker in list_representatives(session, cluster_id, day):
        if (speaker.unit_id, speaker.person_id) == (unit_id, person_id):
            return Signatory(speaker.name, speaker.title, unit)
    return Signatory("", "", unit)
