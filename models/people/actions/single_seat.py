"""One person has one seat in a unit, so that handing it on ends her access."""

from collections.abc import Sequence
from datetime import date

from sqlmodel import Session, select

from models.people.actions.mandates import close_mandate
from models.people.actions.seat_notices import Cause
from models.people.tables import Mandate, Person, Role, is_valid_on
from models.shared.dates import get_local_date

_RANKS = {Role.LEADER: 2, Role.SUBSTITUTE: 1}
"""Orders the roles that may do more than the others."""


def merge_seats(session: Session, mandate: Mandate, cause: Cause) -> Mandate:
    """Leave a mandate's holder one seat in its unit, and return that seat.

    Who: the action that has seated her. Does: keeps the highest role, so that no code costs a unit
    its voter. Of equal seats it keeps the one that lasts longest, and then the oldest.
    """
    today = get_local_date(cause.now)
    seats = _list_seats_in_unit(session, mandate, mandate.person_id, today)
    if mandate not in seats:  # it begins on a later day
        return mandate

    kept = max(seats, key=lambda seat: (_RANKS.get(seat.role, 0), seat.to_on or date.max, -seat.id))
    person = session.get_one(Person, mandate.person_id)
    for seat in seats:
        if seat is not kept:
            close_mandate(session, seat, cause, today)
        if person.seat_id == seat.id:
            person.seat_id = kept.id
    return kept


def end_remaining_seats(session: Session, mandate: Mandate, former_id: int, cause: Cause) -> None:
    """End the seats that a mandate's former holder still has in its unit.

    Who: the action that has seated her successor. Up to version 0.8.0, a person could get several.
    A higher role stays, since her successor does not take it.
    """
    today = get_local_date(cause.now)
    for seat in _list_seats_in_unit(session, mandate, former_id, today):
        if _RANKS.get(seat.role, 0) <= _RANKS.get(mandate.role, 0):
            close_mandate(session, seat, cause, today)


def _list_seats_in_unit(
    session: Session, mandate: Mandate, person_id: int, today: date
) -> Sequence[Mandate]:
    seats = select(Mandate).filter_by(
        person_id=person_id, cluster_id=mandate.cluster_id, unit_id=mandate.unit_id
    )
    return session.exec(seats.where(is_valid_on(Mandate, today))).all()
