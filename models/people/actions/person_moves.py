"""Move a person to another unit, or give their seat to a successor."""

from contextlib import suppress
from datetime import date, datetime, timedelta

from sqlmodel import Session, select

from models.people import access
from models.people.access import Actor, Right
from models.people.actions.consent import require_consent
from models.people.actions.mandates import (
    create_seat,
    end_mandate,
    log_seat_change,
    revoke_invitations,
    set_last_day,
)
from models.people.actions.seat_notices import Cause, announce_end, announce_start, has_joined
from models.people.actions.single_seat import merge_seats
from models.people.outbox import enqueue_letters, invalidate_screens, recheck_reminders
from models.people.queries.members import list_member_units
from models.people.queries.seat_rights import holds_seat, load_mandate_to_hand_on
from models.people.refusals import ConsentNeeded, MandateOver, NotYourCluster, SameUnit
from models.people.rules.consent import ConsentKind, SeatChange
from models.people.tables import Cluster, ConsentRequest, Mandate, Person, Role, is_valid_on
from models.shared import audit_verbs
from models.shared.topic_names import make_cluster_topic


def move_person(
    session: Session,
    me: Actor,
    mandate_id: int,
    unit_id: int,
    now: datetime,
    today: date,
    consent: ConsentRequest | None = None,
) -> int:
    """Move a person to another unit of the cluster, and return the new mandate's id.

    Who: the cluster's head. When: the mandate holds and the unit is a member. Does: ends the
    mandate with its codes and begins one in the other unit; it is the same person, who needs no new
    code if they have joined, and is told. Refuses: NotForYou, NotYourCluster, MandateOver,
    SameUnit, ConsentNeeded (of both units, for somebody who has joined).
    """
    old = access.load_row(session, me, Mandate, mandate_id, Right.INVITE, lock=True)
    _require_current(old, today)
    if old.role in (Role.APPRAISER, Role.OBSERVER):
        raise NotYourCluster
    if old.unit_id == unit_id:
        raise SameUnit
    if all(unit.unit_id != unit_id for unit in list_member_units(session, old.cluster_id, today)):
        raise NotYourCluster
    if has_joined(session, old.person_id):
        units = [touched_unit_id for touched_unit_id in (old.unit_id, unit_id) if touched_unit_id]
        change = SeatChange(
            kind=ConsentKind.MOVE,
            cluster_id=old.cluster_id,
            asked_by=me.person_id,
            units=units,
            mandate_id=mandate_id,
            person_id=old.person_id,
            details={"unit": unit_id},
        )
        require_consent(session, change, now, consent)
    revoke_invitations(session, me, mandate_id, now)
    set_last_day(session, old, today - timedelta(days=1))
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
    cause = Cause(now, me.person_id, consent)
    seat = merge_seats(session, new, cause)

    log_seat_change(
        session,
        me.person_id,
        new,
        audit_verbs.SEAT_MOVED,
        now,
        old={"unit": old.unit_id},
        new={"unit": unit_id},
    )
    if old.person_id != me.person_id:
        enqueue_letters(session, now, "unit-changed", str(new.id), [old.person_id], mandate=seat.id)
    announce_end(session, old, cause, moved=True)
    if seat is new:
        announce_start(session, new, cause)
    invalidate_screens(session, make_cluster_topic(old.cluster_id), but=me.chat)
    recheck_reminders(session, old.cluster_id, now)
    return seat.id


def name_successor(
    session: Session, me: Actor, mandate_id: int, name: str, now: datetime, today: date
) -> int:
    """Name a successor for a seat, and return the id of their mandate.

    Who: the seat's manager or holder. When: the mandate holds. Does: ends it with its codes and
    names the other person for the same unit and role; they still have to be invited. The actor's
    own seat, and one whose end needs consent, holds until its successor is admitted.
    Refuses: NotForYou, NotYourCluster, MandateOver.
    """
    old = load_mandate_to_hand_on(session, me, mandate_id, lock=True)
    _require_current(old, today)
    if old.unit_id is None:
        raise NotYourCluster

    replaces_id: int | None = mandate_id
    if not holds_seat(me, mandate_id):
        with suppress(ConsentNeeded):  # one consent then covers both the end and the start
            end_mandate(session, me, mandate_id, now, today)
            replaces_id = old.replaces_id

    named = select(Mandate).where(Mandate.replaces_id == mandate_id, is_valid_on(Mandate, today))
    for earlier in session.exec(named).all():
        if session.get_one(Person, earlier.person_id).name == name:
            return earlier.id
        end_mandate(session, me, earlier.id, now, today)

    cluster = session.get_one(Cluster, old.cluster_id)
    new_id = create_seat(session, me, cluster, old.unit_id, name, Role(old.role), now, today)
    session.get_one(Mandate, new_id).replaces_id = replaces_id
    return new_id


def _require_current(mandate: Mandate, today: date) -> None:
    if mandate.to_on is not None and mandate.to_on < today:
        raise MandateOver
