"""What is announced about the voters of a roll: recent changes, proxies, several votes."""

import json
from collections.abc import Sequence
from datetime import datetime, timedelta

from sqlalchemy import exists, func
from sqlmodel import Session, col, select

from models.people.tables import Mandate, Person, is_valid_on
from models.record.tables import RecordEntry
from models.shared.dates import get_local_date
from models.voting.queries.motion import BALLOTS_END, VotingUnit
from models.voting.queries.running.full_turnout import HAS_VOTED
from models.voting.rules.motion import VotingForm
from models.voting.rules.voters import VoterNote
from models.voting.tables import (
    RESTORED,
    Elector,
    Motion,
    MotionState,
    ReviewSession,
    Substitute,
)

RECENT = timedelta(days=30)


def note_voters(
    session: Session, agenda: ReviewSession, units: Sequence[VotingUnit], now: datetime
) -> tuple[VoterNote, ...]:
    """List the units of a roll whose voter is anything but their long-standing leader."""
    changed = _find_changes(session, agenda, now)
    notes = []
    givers = _map_givers(session, agenda.id) if any(unit.substitute for unit in units) else {}
    for unit in units:
        same = [
            other_unit.code
            for other_unit in units
            if unit.person_id and other_unit.person_id == unit.person_id
        ]
        day = changed.get(unit.code, "")
        first = same[0] if len(same) > 1 else ""
        if day or first or unit.substitute:
            note = VoterNote(unit.code, unit.short_name, day, unit.substitute, first)
            if unit.substitute:
                note = note._replace(proxy_name=unit.person_name, proxy_id=unit.person_id)
            if unit.substitute and (giver := givers.get(unit.unit_id)):
                note = note._replace(given_by=giver.name, giver_id=giver.id)
            notes.append(note)
    return tuple(notes)


def _map_givers(session: Session, session_id: int) -> dict[int, Person]:
    """Map the units with a registered proxy to who registered it."""
    query = select(Substitute.unit_id, Person).join(Person, col(Person.id) == Substitute.by)
    return dict(session.exec(query.where(Substitute.session_id == session_id)).all())


def _find_changes(session: Session, agenda: ReviewSession, now: datetime) -> dict[str, str]:
    """Map unit codes to their last change within 30 days, or since another session last voted."""
    last_vote = session.exec(
        select(func.max(Motion.opened_at)).where(
            Motion.cluster_id == agenda.cluster_id,
            Motion.session_id != agenda.id,
            Motion.state == MotionState.CLOSED,
        )
    ).one()
    since = get_local_date(min(last_vote, now - RECENT)).isoformat() if last_vote else ""
    bodies = session.exec(
        select(RecordEntry.body)
        .where(RecordEntry.cluster_id == agenda.cluster_id, RecordEntry.kind == "voter-changed")
        .order_by(col(RecordEntry.id))
    ).all()
    return {
        facts["unit"]: facts["from"]
        for facts in (json.loads(body)["facts"] for body in bodies)
        if not facts["how"].startswith("proxy")
        and since <= facts["from"] <= get_local_date(now).isoformat()
    }


def read_notes(motion: Motion) -> tuple[VoterNote, ...]:
    """Return what was announced when the motion was opened."""
    return tuple(VoterNote(**note) for note in motion.voter_notes)


def find_opening_notes(session: Session, session_id: int, opening: int) -> tuple[VoterNote, ...]:
    """Return what was announced for the motions that were opened together."""
    query = select(Motion).where(Motion.session_id == session_id, Motion.opening == opening)
    motion = session.exec(query).first()
    return read_notes(motion) if motion else ()


def is_on_open_roll(session: Session, mandate: Mandate) -> bool:
    """Return whether the mandate's holder casts its unit's vote in an open motion."""
    query = (
        select(Motion.id)
        .join(Elector, col(Elector.motion_id) == Motion.id)
        .where(Motion.cluster_id == mandate.cluster_id, Motion.state == MotionState.OPEN)
        .where(Elector.unit_id == mandate.unit_id, Elector.person_id == mandate.person_id)
    )
    return session.exec(query).first() is not None


def find_uncast_ballot(session: Session, mandate: Mandate, now: datetime) -> int | None:
    """Find the first open motion that waits for the mandate's holder to vote for its unit."""
    query = (
        select(Motion.id)
        .join(Elector, col(Elector.motion_id) == Motion.id)
        .where(Motion.cluster_id == mandate.cluster_id, Motion.state == MotionState.OPEN)
        .where(Motion.form != VotingForm.PAPER, Motion.void_why != RESTORED, now < BALLOTS_END)
        .where(Elector.unit_id == mandate.unit_id, Elector.person_id == mandate.person_id)
        .where(col(Elector.excluded).is_(False), ~HAS_VOTED)
        .order_by(col(Motion.id))
    )
    return session.exec(query).first()


def find_missed_vote(
    session: Session, cluster_id: int, unit_id: int, now: datetime
) -> tuple[int, str, int | None] | None:
    """Find an open vote that nobody of the unit can cast; return its id, title and former voter.

    Either it is secret and the unit had no voter, or the voter lost the seat before voting.
    """
    is_seated = exists().where(
        col(Mandate.person_id) == Elector.person_id,
        col(Mandate.cluster_id) == cluster_id,
        col(Mandate.unit_id) == unit_id,
        is_valid_on(Mandate, get_local_date(now)),
    )
    return session.exec(
        select(Motion.id, Motion.title, col(Elector.person_id))
        .join(Elector, col(Elector.motion_id) == Motion.id)
        .where(Motion.cluster_id == cluster_id, Motion.state == MotionState.OPEN)
        .where(Motion.form != VotingForm.PAPER, col(Motion.closes_at) > now)
        .where(Elector.unit_id == unit_id, col(Elector.excluded).is_(False))
        .where((col(Motion.form) == VotingForm.SECRET) | col(Elector.person_id).is_not(None))
        .where(~is_seated, ~HAS_VOTED)
        .order_by(col(Motion.id))
    ).first()
