"""Infer for the minutes who represented a unit at a meeting, and who missed a vote."""

from collections.abc import Sequence

from sqlmodel import Session, col, select

from models.meetings.queries.rollcall import Roll, RollUnit
from models.meetings.rules import is_among_guests
from models.people.queries.members import Speaker, list_representatives
from models.people.tables import Role
from models.shared.dates import get_local_date
from models.voting.queries.hall.show_of_hands import find_witnessing_time
from models.voting.queries.outcome.results import Result
from models.voting.tables import (
    Elector,
    HandCheck,
    Motion,
    OpenVote,
    PaperCount,
    Substitute,
    Turnout,
)


def find_attendees(
    session: Session, roll: Roll, motion_ids: Sequence[int]
) -> dict[int, tuple[Speaker, ...]]:
    """Map each unit to who took part in the hall, else to whom the head has given its vote."""
    people = list_representatives(session, roll.cluster_id, get_local_date(roll.starts_at))
    active = _list_active(session, roll, motion_ids)
    proxies = select(Substitute).where(
        Substitute.session_id == Motion.session_id,
        Elector.motion_id == Motion.id,
        Elector.person_id == Substitute.person_id,
        col(Elector.present),
        col(Motion.id).in_(motion_ids),
    )
    # Whom a unit announces itself may not come after all.
    seats = {(speaker.unit_id, speaker.person_id) for speaker in people}
    named_by_head = {
        (proxy.unit_id, proxy.person_id)
        for proxy in session.exec(proxies)
        if (proxy.unit_id, proxy.by) not in seats
    }
    attendees = {}
    for unit in roll.attended:
        staff = [speaker for speaker in people if speaker.unit_id == unit.unit_id]
        attendees[unit.unit_id] = tuple(
            [speaker for speaker in staff if (unit.unit_id, speaker.person_id) in active]
            or [speaker for speaker in staff if (unit.unit_id, speaker.person_id) in named_by_head]
        )
    return attendees


def find_units_with_stand_in(
    session: Session, roll: Roll, motion_ids: Sequence[int]
) -> frozenset[int]:
    """Find the units for which a substitute or a proxy is on the roll call, and no leader."""
    people = list_representatives(session, roll.cluster_id, get_local_date(roll.starts_at))
    electors = select(Elector.unit_id, Elector.person_id)
    voters = set(session.exec(electors.where(col(Elector.motion_id).in_(motion_ids))))
    led = set()
    replaced = set()
    for unit in roll.attended:
        names = "; ".join(stay.name for stay in unit.stays)
        for person in people:
            if person.unit_id != unit.unit_id or not is_among_guests(person.name, names):
                continue
            if person.role == Role.LEADER:
                led.add(unit.unit_id)
            elif person.role == Role.SUBSTITUTE or (unit.unit_id, person.person_id) in voters:
                replaced.add(unit.unit_id)
    return frozenset(replaced - led)


def count_absent_units(session: Session, units: Sequence[RollUnit], result: Result) -> int:
    """Count the entitled units that were away all through a meeting's vote, and cast nothing."""
    count = result.count
    opened_at = result.opened_at
    closed_at = result.closed_at
    if not (count and opened_at and closed_at and any(unit.stays for unit in units)):
        return 0
    if result.is_after_meeting:
        return 0
    electors = select(Elector.unit_id).filter_by(motion_id=result.motion_id, excluded=False)
    entitled = set(session.exec(electors))
    voted = {
        unit_id
        for table in (OpenVote, Turnout)
        for unit_id in session.exec(select(table.unit_id).filter_by(motion_id=result.motion_id))
    }
    present = {
        unit.unit_id
        for unit in units
        for stay in unit.stays
        if stay.span.since <= closed_at and (stay.span.until or closed_at) >= opened_at
    }
    return min(len(entitled - voted - present), len(entitled) - count.sizes.cast)


def _list_active(
    session: Session, roll: Roll, motion_ids: Sequence[int]
) -> set[tuple[int | None, int | None]]:
    """Return (unit, person) of everybody who voted, witnessed or counted at the meeting."""
    named = select(OpenVote.unit_id, OpenVote.person_id).where(
        col(OpenVote.motion_id).in_(motion_ids),
        col(OpenVote.hand).is_(None),
        OpenVote.written == "",
    )
    if roll.closed_at:
        named = named.where(OpenVote.at <= roll.closed_at)
    secret = select(Elector.unit_id, Elector.person_id).where(
        col(Elector.motion_id).in_(motion_ids),
        col(Elector.present),
        Turnout.motion_id == Elector.motion_id,
        Turnout.unit_id == Elector.unit_id,
    )
    counts = session.exec(select(PaperCount).where(col(PaperCount.motion_id).in_(motion_ids)))
    tellers = [(row.unit_id, row.person_id) for row in counts if not roll.is_entered_late(row.at)]
    checks = session.exec(select(HandCheck).where(col(HandCheck.motion_id).in_(motion_ids))).all()
    witnesses = []
    for check in checks:
        witnessed_at = find_witnessing_time(session, check.motion_id)
        if not (witnessed_at and roll.is_entered_late(witnessed_at)):
            witnesses.append((check.witness_unit_id, check.witness_id))
    return {*session.exec(named), *session.exec(secret), *tellers, *witnesses}
