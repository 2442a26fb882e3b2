"""People change: somebody moves to another unit, or somebody else takes over a seat."""

from datetime import date, datetime, timedelta

from sqlmodel import Session

from models.people import access
from models.people.access import Actor, Right
from models.people.actions.joining import add_speaker, cease, end_mandate, revoke
from models.people.outbox import mark, owe, wake
from models.people.queries.members import member_units
from models.people.refusals import MandateOver, NotYourCluster, SameUnit
from models.people.tables import Mandate, Person, Role
from models.shared.audit import note


def move(
    session: Session, me: Actor, mandate_id: int, unit_id: int, now: datetime, today: date
) -> int:
    """A person speaks for another unit of the cluster; returns the new mandate's id.

    Who: the cluster's head. When: the mandate holds and the unit is a member. Does: ends the
    mandate with its codes and begins one in the other unit; it is the same person, who needs no new
    code if they have joined, and is told. Refuses: NotForYou, NotYourCluster, MandateOver,
    SameUnit.
    """
    old = _held(session, me, mandate_id, today)
    if old.role == Role.APPRAISER:
        raise NotYourCluster
    if old.unit_id == unit_id:
        raise SameUnit
    if all(each.unit_id != unit_id for each in member_units(session, old.cluster_id, today)):
        raise NotYourCluster
    revoke(session, me, mandate_id, now)
    cease(session, old, today - timedelta(days=1))
    new = Mandate(
        person_id=old.person_id,
        cluster_id=old.cluster_id,
        unit_id=unit_id,
        role=old.role,
        title="",
        from_on=today,
    )
    session.add(new)
    session.flush()  # the letter and the next screen need the mandate's id
    person = session.get_one(Person, old.person_id)
    if person.seat_id == old.id:
        person.seat_id = new.id
    facts = {"old": {"unit": old.unit_id}, "new": {"unit": unit_id}}
    place = {"cluster_id": old.cluster_id, "unit_id": unit_id, "person_id": me.person_id}
    note(session, now, "moved", f"mandate:{new.id}", **place, **facts)
    if old.person_id != me.person_id:
        owe(session, now, "unit-changed", str(new.id), [old.person_id], mandate=new.id)
    mark(session, f"people:{old.cluster_id}", f"cluster:{old.cluster_id}", but=me.chat)
    wake(session, old.cluster_id, now)
    return new.id or 0


def replace(
    session: Session, me: Actor, mandate_id: int, name: str, now: datetime, today: date
) -> int:
    """Somebody else takes over a seat; returns their mandate's id.

    Who: the cluster's head. When: the mandate holds. Does: ends it with its codes and names the
    other person for the same unit and role; they still have to be invited. Refuses: NotForYou,
    NotYourCluster, MandateOver.
    """
    old = _held(session, me, mandate_id, today)
    if old.unit_id is None:
        raise NotYourCluster
    seat = (old.cluster_id, old.unit_id)
    end_mandate(session, me, mandate_id, now, today)
    return add_speaker(session, me, *seat, name, Role(old.role), now, today)


def _held(session: Session, me: Actor, mandate_id: int, today: date) -> Mandate:
    """A mandate that holds today, and that I may manage."""
    row = access.row_for(session, me, Mandate, mandate_id, Right.INVITE, lock=True)
    if row.to_on is not None and row.to_on < today:
        raise MandateOver
    return row
