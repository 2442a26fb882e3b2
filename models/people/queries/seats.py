"""Who speaks for a unit, since when, and by whose invitation."""

from dataclasses import dataclass
from datetime import date
from itertools import takewhile

from sqlmodel import Session, col, select

from models.people.queries.consent import is_turned_away
from models.people.queries.members import Speaker, list_representatives
from models.people.tables import Invitation, Mandate, Person
from models.shared import audit_verbs
from models.shared.audit import Audit
from models.shared.dates import get_local_date


@dataclass(frozen=True, slots=True)
class SeatOrigin:
    """How somebody came to a seat. `invited_by` is empty for the operator."""

    speaker: Speaker
    since: date
    invited_by: str


def list_origins(session: Session, cluster_id: int, unit_id: int, today: date) -> list[SeatOrigin]:
    """List a unit's people, leaders first, without those who were turned away."""
    people = list_representatives(session, cluster_id, today, unit_id=unit_id)
    return [
        find_origin(session, speaker)
        for speaker in people
        if not is_turned_away(session, cluster_id, speaker)
    ]


def find_origin(session: Session, speaker: Speaker) -> SeatOrigin:
    """Find since when somebody has her seat, and who has invited her."""
    log = session.exec(
        select(Audit)
        .where(
            Audit.thing == f"mandate:{speaker.mandate_id}",
            col(Audit.verb).in_((audit_verbs.SEAT_TAKEN, audit_verbs.SEAT_MOVED)),
        )
        .order_by(col(Audit.id).desc())
    ).all()
    if not log:
        return SeatOrigin(speaker, session.get_one(Mandate, speaker.mandate_id).from_on, "")
    # Coming back to one's own seat with a new code does not begin it anew.
    own = takewhile(
        lambda entry: (entry.verb, entry.person_id) == (audit_verbs.SEAT_TAKEN, speaker.person_id),
        log,
    )
    *_, began = log[0], *own
    return SeatOrigin(
        speaker,
        get_local_date(began.at),
        name_person(session, _find_inviter(session, speaker, began)),
    )


def _find_inviter(session: Session, speaker: Speaker, began: Audit) -> int | None:
    if began.verb == audit_verbs.SEAT_MOVED:
        return began.person_id
    used = select(Invitation.made_by).where(
        Invitation.mandate_id == speaker.mandate_id,
        # Earlier releases did not log the invitation; they used it at the moment of joining.
        Invitation.id == began.new["invitation"] if began.new else Invitation.used_at == began.at,
    )
    return session.exec(used).first()


def name_person(session: Session, person_id: int | None) -> str:
    """Return a person's name; empty for nobody."""
    return session.get_one(Person, person_id).name if person_id else ""


def list_seat_holders(session: Session, mandate: Mandate) -> list[int]:
    """List the ids of a seat's person and of all who have ever taken it, the latest first."""
    takers = session.exec(
        select(Audit.person_id)
        .where(Audit.thing == f"mandate:{mandate.id}", Audit.verb == audit_verbs.SEAT_TAKEN)
        .order_by(col(Audit.id).desc())
    )
    return list(dict.fromkeys([mandate.person_id, *filter(None, takers)]))
