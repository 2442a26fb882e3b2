"""Whose consent a change of seats needs, who can give it, and which requests wait for it."""

from collections import defaultdict
from collections.abc import Collection
from datetime import date, datetime, timedelta

from sqlmodel import Session, col, select

from models.people.access import Actor, Right, list_own_unit_ids, may
from models.people.queries.members import MemberUnit, Speaker, list_representatives, member_units
from models.people.queries.unit_changes import list_changes
from models.people.rules.consent import (
    ANSWER_DAYS,
    BY_HALL,
    ESTABLISHED_AFTER,
    WAITS_FOR,
    ConsentKind,
    ConsentState,
    SeatChange,
)
from models.people.rules.unit_change import UnitRequest
from models.people.tables import ConsentRequest, Invitation, Mandate, Office, Role, has_account
from models.shared import audit_verbs
from models.shared.audit import Audit
from models.shared.dates import end_of_working_day, local_date


def list_guarded_units(session: Session, change: SeatChange, today: date) -> list[int]:
    """List the units of a change that have a say in it.

    A unit has one once anybody but the asker has joined for it, and keeps it when they leave. The
    head's unit speaks through the asker. A second vote for one person always needs consent, and
    starting again has chosen its units already. A leader's earlier substitutes have no say in her
    next one.
    """
    if change.kind in (ConsentKind.PROXY, ConsentKind.RESTART):
        return change.units
    members = member_units(session, change.cluster_id, today)
    heads = {member.unit_id for member in members if Office.HEAD in member.offices}
    own = heads & _map_seats(session, change.cluster_id, today)[change.asked_by]
    holders = list_past_holders(session, change.cluster_id)
    holders -= _list_own_substitutes(session, change, today)
    guarded = {unit_id for unit_id, _, person_id in holders if person_id != change.asked_by} - own
    if guarded and change.kind in (ConsentKind.TAKE, ConsentKind.MOVE):
        # Otherwise the head could found units in the chat and cast their votes.
        guarded |= {
            unit_change.unit_id
            for unit_change in list_changes(session, change.cluster_id)
            if UnitRequest.from_json(unit_change.request).founds_unit
        } - own
    return [unit_id for unit_id in change.units if unit_id in guarded]


def _list_own_substitutes(
    session: Session, change: SeatChange, today: date
) -> set[tuple[int, Role, int]]:
    """Return the substitutes whom a leader invited or confirmed, if her code seats a further one.

    For any other change, such as one that takes a seat from its holder, return nobody.
    """
    if change.kind is not ConsentKind.TAKE or change.details.get("replaces"):
        return set()
    seat = session.get(Mandate, change.mandate_id) if change.mandate_id else None
    if seat is None or seat.unit_id is None or seat.role != Role.SUBSTITUTE:
        return set()
    people = list_representatives(session, change.cluster_id, today, unit_id=seat.unit_id)
    if not any(
        (person.person_id, person.role) == (change.asked_by, Role.LEADER) for person in people
    ):
        return set()
    mandate_ids = session.exec(
        select(Mandate.id).where(
            Mandate.cluster_id == change.cluster_id,
            Mandate.unit_id == seat.unit_id,
            Mandate.role == Role.SUBSTITUTE,
        )
    ).all()
    invited = select(Invitation.id).where(
        col(Invitation.mandate_id).in_(mandate_ids), Invitation.made_by == change.asked_by
    )
    confirmed = select(ConsentRequest).where(
        col(ConsentRequest.mandate_id).in_(mandate_ids),
        ConsentRequest.kind == ConsentKind.TAKE,
        ConsentRequest.state == ConsentState.GIVEN,
        ConsentRequest.decided_by == change.asked_by,
    )
    invitation_ids = {*session.exec(invited)}
    invitation_ids.update(request.details["invitation"] for request in session.exec(confirmed))
    things = [f"mandate:{mandate_id}" for mandate_id in mandate_ids]
    joinings = select(Audit).where(
        col(Audit.thing).in_(things), Audit.verb == audit_verbs.SEAT_TAKEN
    )
    return {
        (seat.unit_id, Role.SUBSTITUTE, entry.person_id)
        for entry in session.exec(joinings)
        if entry.person_id and entry.new and entry.new["invitation"] in invitation_ids
    }


def list_past_holders(session: Session, cluster_id: int) -> set[tuple[int, Role, int]]:
    """Return (unit, role, person) of everybody who has ever joined for a member unit."""
    rows = session.exec(
        select(Mandate, has_account(Mandate.person_id)).where(
            Mandate.cluster_id == cluster_id,
            col(Mandate.role).not_in((Role.APPRAISER, Role.OBSERVER)),
        )
    ).all()
    mandates = {f"mandate:{mandate.id}": mandate for mandate, _ in rows}
    # Only the log knows who held a seat before it changed hands, or before their data was deleted.
    logged = select(Audit.thing, Audit.person_id).where(
        col(Audit.thing).in_(mandates), Audit.verb == audit_verbs.SEAT_TAKEN
    )
    held = [(mandates[thing], person_id or 0) for thing, person_id in session.exec(logged)]
    held += [(mandate, mandate.person_id) for mandate, joined in rows if joined]
    return {(mandate.unit_id or 0, mandate.role, person_id) for mandate, person_id in held}


def _map_seats(
    session: Session, cluster_id: int, today: date, me: Actor | None = None
) -> defaultdict[int, set[int]]:
    """Map each person who has joined, and `me`, to the units that they speak for."""
    seats = defaultdict[int, set[int]](set)
    if me is not None:
        seats[me.person_id] = set(list_own_unit_ids(me, cluster_id))
    for speaker in list_representatives(session, cluster_id, today):
        if speaker.joined and speaker.unit_id:
            seats[speaker.person_id].add(speaker.unit_id)
    return seats


def find_approvers(
    session: Session, request: ConsentRequest, today: date, me: Actor | None = None
) -> dict[int, set[int]]:
    """Map each person who may answer a request to the units whose consent their yes gives.

    People answer for their own unit; those of a second office answer for any. The asker and the
    person who gains never answer, and people of the head's unit answer for no other unit. Once
    somebody has endorsed the request, it is also open to those who may second them. Those in the
    room answer for an attendee, and whom they have let in answers nothing for a week. A request
    that no second office has answered in time is open to every other unit. `me` counts as having
    joined, since a script may act as somebody without an account.
    """
    members = member_units(session, request.cluster_id, today)
    heads = {member.unit_id for member in members if Office.HEAD in member.offices}
    offices = {member.unit_id for member in members if member.offices}
    seats = _map_seats(session, request.cluster_id, today, me)
    askers = seats.pop(request.asked_by, set())
    seats.pop(request.person_id or 0, None)
    newcomers = _list_admitted_by_hall(session, request)
    for person_id in newcomers:
        seats.pop(person_id, None)
    awaited, answerable, hall = set(request.awaited), {}, list_hall_people(request, today)
    if request.kind.is_about_vote:
        own = askers | awaited
        second = _find_confirming_units(session, request, own, newcomers, today)
        return {x: awaited for x, units in seats.items() if units & second and not units & own}
    for person_id, units in seats.items():
        if units & heads:
            answerable[person_id] = awaited & heads
        elif (units & offices or person_id in hall) and not units & askers:
            answerable[person_id] = awaited
        else:
            answerable[person_id] = awaited & units
    approvers = {person_id: units for person_id, units in answerable.items() if units}
    if request.endorsed_by is None:
        return approvers

    arrivals = find_admin_arrivals(session, request.cluster_id)
    endorsers = seats.get(request.endorsed_by, set())
    seconders = {}
    for person_id, units in seats.items():
        arrived_at = arrivals.get(person_id)
        is_established = arrived_at is None or arrived_at <= request.at - ESTABLISHED_AFTER
        has_say = person_id in approvers or bool(awaited & heads)
        if person_id in approvers and arrived_at is None:
            seconders[person_id] = approvers[person_id]
        elif not units & endorsers and (units & heads or (is_established and has_say)):
            seconders[person_id] = awaited
    return seconders


def _find_confirming_units(
    session: Session, request: ConsentRequest, own: set[int], barred: list[int], today: date
) -> set[int]:
    if today > local_date(compute_answer_deadline(request)):
        return {unit.unit_id for unit in member_units(session, request.cluster_id, today)}
    is_own = request.details.get("points_of") in own
    offices = list_second_offices(
        session, request.cluster_id, own, today, is_about_own_points=is_own, barred=barred
    )
    return {unit.unit_id for unit in offices}


def list_hall_people(request: ConsentRequest, today: date) -> list[int]:
    """List who is in the room with a request's newcomer; that holds for the day."""
    hall = request.details.get("hall")
    return list(hall["people"]) if hall and hall["day"] == today.isoformat() else []


def _list_admitted_by_hall(session: Session, request: ConsentRequest) -> list[int]:
    """List who was confirmed only by the room, too lately for their leader to have objected."""
    query = (
        select(Mandate.person_id)
        .join(ConsentRequest, col(ConsentRequest.mandate_id) == Mandate.id)
        .where(ConsentRequest.cluster_id == request.cluster_id)
        .where(
            ConsentRequest.given_as == BY_HALL, ConsentRequest.at > request.at - ESTABLISHED_AFTER
        )
    )
    return [*session.exec(query)]


def find_hall_request(session: Session, me: Actor, now: datetime) -> ConsentRequest | None:
    """Find a newcomer's request that the actor can confirm from the room."""
    today = local_date(now)
    for cluster_id in sorted({seat.cluster_id for seat in me.seats}):
        for request in list_waiting(session, cluster_id, now):
            is_in_room = me.person_id in list_hall_people(request, today)
            if is_in_room and me.person_id in find_approvers(session, request, today):
                return request
    return None


def list_second_offices(
    session: Session,
    cluster_id: int,
    own: Collection[int],
    today: date,
    *,
    is_about_own_points: bool = False,
    barred: Collection[int] = (),
) -> list[MemberUnit]:
    """List the units that can confirm what the units `own` may not do alone.

    They are the others with an office; if nobody of those has joined, all others. The secretary
    never confirms the head's own points. The people in `barred` do not count as having joined.
    """
    joined = {
        unit_id
        for person_id, units in _map_seats(session, cluster_id, today).items()
        if person_id not in barred and units.isdisjoint(own)
        for unit_id in units
    }
    others = [unit for unit in member_units(session, cluster_id, today) if unit.unit_id not in own]
    if is_about_own_points:
        others = [unit for unit in others if unit.offices != {Office.SECRETARY}]
    offices = [unit for unit in others if unit.offices]
    return offices if any(unit.unit_id in joined for unit in offices) else others


def has_other_people(
    session: Session, cluster_id: int, person_id: int, own: Collection[int]
) -> bool:
    """Tell whether anybody else has ever joined for a unit that is not one of `own`."""
    holders = list_past_holders(session, cluster_id)
    return any(unit_id not in own and holder != person_id for unit_id, _, holder in holders)


def needs_second_office(session: Session, me: Actor, cluster_id: int) -> bool:
    """Tell whether the actor has anybody to ask: somebody of another unit has joined, ever."""
    return has_other_people(session, cluster_id, me.person_id, list_own_unit_ids(me, cluster_id))


def find_seconding_unit(session: Session, request: ConsentRequest, today: date) -> int:
    """Return the unit of the person who answered a request; 0 for the operator."""
    seats = _map_seats(session, request.cluster_id, today)
    return min(seats[request.decided_by or 0], default=0)


def is_administrator(session: Session, inviter_id: int | None) -> bool:
    """Tell whether an inviter is the desk or an administrator, who alone have no account."""
    return inviter_id is not None and not session.exec(select(has_account(inviter_id))).one()


def find_admin_arrivals(session: Session, cluster_id: int) -> dict[int, datetime]:
    """Map the people who first entered a cluster by an administrator's code to that moment."""
    invitation_ids = session.exec(
        select(Invitation.id)
        .join(Mandate, col(Mandate.id) == Invitation.mandate_id)
        .where(
            Mandate.cluster_id == cluster_id,
            col(Invitation.used_at).is_not(None),
            col(Invitation.made_by).is_not(None),
            ~has_account(Invitation.made_by),
        )
    ).all()
    if not invitation_ids:
        return {}
    mandate_ids = session.exec(select(Mandate.id).where(Mandate.cluster_id == cluster_id))
    things = [f"mandate:{mandate_id}" for mandate_id in mandate_ids]
    joinings = select(Audit).where(
        col(Audit.thing).in_(things), Audit.verb == audit_verbs.SEAT_TAKEN
    )
    first: dict[int, Audit] = {}
    for entry in session.exec(joinings.order_by(col(Audit.id))):
        first.setdefault(entry.person_id or 0, entry)
    return {
        person_id: entry.at
        for person_id, entry in first.items()
        if entry.new and entry.new["invitation"] in invitation_ids
    }


def needs_seconding(session: Session, request: ConsentRequest, me: Actor) -> bool:
    """Tell whether the actor's consent needs a second person's as well.

    It does if an administrator made both the request's code and the actor's, since one person at
    the desk could hold both. The head is exempt: she can invite whom she likes.
    """
    return (
        request.endorsed_by is None
        and is_administrator(session, request.asked_by)
        and not may(me, request.cluster_id, Right.INVITE)
        and me.person_id in find_admin_arrivals(session, request.cluster_id)
    )


def compute_answer_deadline(request: ConsentRequest) -> datetime:
    """Return when a request should be answered; one for a second office then opens to all units."""
    if request.kind.is_about_vote:
        return end_of_working_day(request.at, ANSWER_DAYS)
    return request.at + WAITS_FOR


def _has_lapsed(request: ConsentRequest, now: datetime) -> bool:
    if request.kind is ConsentKind.CORRECTION:  # its table says that it waits, until it is answered
        return False
    time_for_others = WAITS_FOR if request.kind.is_about_vote else timedelta()
    return now >= compute_answer_deadline(request) + time_for_others


def is_waiting(session: Session, request: ConsentRequest, now: datetime) -> bool:
    """Tell whether a request can still be answered."""
    if request.state is not ConsentState.WAITING or _has_lapsed(request, now):
        return False
    last_day = session.get_one(Mandate, request.mandate_id).to_on if request.mandate_id else None
    return last_day is None or last_day >= local_date(now)


def list_waiting(session: Session, cluster_id: int | None, now: datetime) -> list[ConsentRequest]:
    """List the requests that can be answered, oldest first: of one cluster, or of all."""
    query = select(ConsentRequest).where(ConsentRequest.state == ConsentState.WAITING)
    if cluster_id is not None:
        query = query.where(ConsentRequest.cluster_id == cluster_id)
    rows = session.exec(query.order_by(col(ConsentRequest.id))).all()
    return [request for request in rows if is_waiting(session, request, now)]


def find_claim(session: Session, user_id: int) -> ConsentRequest | None:
    """Find the latest request for a seat that this account made and was not given."""
    query = select(ConsentRequest).where(ConsentRequest.user_id == user_id)
    return session.exec(query.order_by(col(ConsentRequest.id).desc())).first()


def is_turned_away(session: Session, cluster_id: int, speaker: Speaker) -> bool:
    """Tell whether a named person has not joined, and their last request was declined."""
    if speaker.joined:
        return False
    states = select(ConsentRequest.state).where(
        ConsentRequest.cluster_id == cluster_id,
        ConsentRequest.mandate_id == speaker.mandate_id,
        ConsentRequest.kind == ConsentKind.TAKE,
    )
    last = session.exec(states.order_by(col(ConsentRequest.id).desc())).first()
    return last is ConsentState.DECLINED
