"""Whose consent a change of seats needs, who can give it, and which requests wait for it."""

from collections import defaultdict
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from datetime import date, datetime, timedelta

from sqlmodel import Session, col, select

from models.people.access import Actor, Right, holds_right, list_own_unit_ids, load_actor
from models.people.queries.lost_people import list_lost_people
from models.people.queries.members import (
    MemberUnit,
    Speaker,
    list_joined_people,
    list_member_units,
    list_representatives,
)
from models.people.queries.seat_rights import manages_within_unit
from models.people.queries.unit_changes import find_last_day_with_unit, list_changes
from models.people.rules.consent import (
    ANSWER_DAYS,
    BY_HALL,
    ESTABLISHED_AFTER,
    WAITS_FOR,
    ConsentKind,
    ConsentState,
    SeatChange,
)
from models.people.rules.second_offices import Candidates, Confirmers, choose_confirmers
from models.people.rules.unit_change import UnitRequest
from models.people.tables import ConsentRequest, Invitation, Mandate, Office, Role, has_account
from models.shared import audit_verbs
from models.shared.audit import Audit
from models.shared.dates import compute_day_end, compute_working_day_end, get_local_date


def list_guarded_units(session: Session, change: SeatChange, today: date) -> list[int]:
    """List the units of a change that have a say in it.

    A unit has one once anybody but the asker has joined for it, and keeps it when they leave. The
    head's unit speaks through the asker. A second vote for one person always needs consent, and
    starting again has chosen its units already. What a unit arranges itself needs no consent.
    """
    if change.kind in (ConsentKind.PROXY, ConsentKind.RESTART):
        return change.units
    if _is_units_own_change(session, change, today):
        return []

    members = list_member_units(session, change.cluster_id, today)
    heads = {member.unit_id for member in members if Office.HEAD in member.offices}
    askers = _map_seats(session, change.cluster_id, today)[change.asked_by]
    own = heads & askers
    holders = list_past_holders(session, change.cluster_id)
    guarded = {unit_id for unit_id, _, person_id in holders if person_id != change.asked_by} - own
    if not own:
        # Otherwise a member who has lost her seat could return by a code that she made before.
        guarded |= {unit_id for unit_id, _, _ in holders} - heads - askers
    if guarded and change.kind in (ConsentKind.TAKE, ConsentKind.MOVE):
        # Otherwise the head could found units in the chat and cast their votes.
        guarded |= _list_added_units(session, change.cluster_id, heads) - own
    return [unit_id for unit_id in change.units if unit_id in guarded]


def _list_added_units(session: Session, cluster_id: int, heads: set[int]) -> set[int]:
    """List the units that were founded in the chat, except while the head's unit was alone.

    Until another unit joins, she is still completing the list that it will find.
    """
    foundings = [
        unit_change
        for unit_change in list_changes(session, cluster_id)
        if UnitRequest.deserialize(unit_change.request).founds_unit
    ]
    if not foundings:
        return set()
    joinings = _list_joinings(session, cluster_id)
    alone_until = next((x.at for x in joinings if x.unit_id not in heads), None)
    return {x.unit_id for x in foundings if alone_until is None or x.at >= alone_until}


def _is_units_own_change(session: Session, change: SeatChange, today: date) -> bool:
    """Tell whether a leader seats or removes her staff, or somebody seats her own successor."""
    if change.kind not in (ConsentKind.TAKE, ConsentKind.END) or change.mandate_id is None:
        return False
    asker = load_actor(session, change.asked_by, today)
    if not manages_within_unit(asker, session.get_one(Mandate, change.mandate_id)):
        return False

    # Whom only the room has let in has no say yet, and so has none to pass on.
    midnight = compute_day_end(today - timedelta(days=1))
    newcomers = _list_admitted_by_hall(session, change.cluster_id, midnight)
    return asker.person_id not in newcomers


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
    that no second office has answered in time is open to every other unit; see also
    `list_backers`. `me` is the person who is answering, and so counts as having joined.
    """
    backers = {
        person_id: set(request.awaited) for person_id in list_backers(session, request, today)
    }
    return backers | _find_direct_approvers(session, request, today, me)


def list_backers(session: Session, request: ConsentRequest, today: date) -> set[int]:
    """List the people of other units, two of which can admit a newcomer whose own unit is silent.

    They are asked once the days for an answer are over, or at once if nobody is left to give one.
    A unit that has backed the request already is left out, as are the head's and the asker's.
    """
    if not _is_open_to_backers(session, request, today):
        return set()

    cluster_id = request.cluster_id
    seats = _map_seats(session, cluster_id, today)
    members = list_member_units(session, cluster_id, today)
    barred_units = {
        *(member.unit_id for member in members if Office.HEAD in member.offices),
        *seats[request.asked_by],
        *request.units,
        *list_backing_units(request),
        *_list_new_units(session, request),
    }
    barred_people = {
        request.asked_by,
        request.person_id,
        request.endorsed_by,
        *_list_admitted_by_hall(session, cluster_id, request.at),
        *_find_direct_approvers(session, request, today),
    }
    return {
        person_id
        for person_id, units in seats.items()
        if person_id not in barred_people and units.isdisjoint(barred_units)
    }


def _is_open_to_backers(session: Session, request: ConsentRequest, today: date) -> bool:
    """Say whether the days for an answer are over, or there is nobody to wait for."""
    if not _may_be_backed(request):
        return False
    is_overdue = today > get_local_date(compute_answer_deadline(request))
    return is_overdue or not list_awaited_people(session, request, today)


def list_awaited_people(session: Session, request: ConsentRequest, today: date) -> set[int]:
    """List those who can answer a request alone, and are still there.

    The people of a newcomer's unit are waited for even if nothing reaches them, since the newcomer
    could take or end their seats.
    """
    lost = list_lost_people(session, request.cluster_id, today)
    if request.kind is ConsentKind.TAKE:
        seats = _map_seats(session, request.cluster_id, today)
        lost = {person_id for person_id in lost if seats[person_id].isdisjoint(request.units)}
    return set(_find_direct_approvers(session, request, today)) - lost


def _list_reachable_approvers(session: Session, request: ConsentRequest, today: date) -> set[int]:
    lost = list_lost_people(session, request.cluster_id, today)
    return set(_find_direct_approvers(session, request, today)) - lost


def is_stranded(session: Session, request: ConsentRequest, today: date) -> bool:
    """Say whether nobody could confirm a newcomer alone, except the person being replaced."""
    if not _may_be_backed(request):
        return False
    return _list_reachable_approvers(session, request, today) <= {request.details["replaces"]}


def map_stranded_units(
    session: Session, requests: Iterable[ConsentRequest], today: date
) -> dict[int, frozenset[int]]:
    """Map clusters to their units whose newcomer `is_stranded` by one of the waiting requests."""
    units: dict[int, frozenset[int]] = {}
    for request in requests:
        if is_stranded(session, request, today):
            known = units.get(request.cluster_id, frozenset())
            units[request.cluster_id] = known.union(request.awaited)
    return units


def list_backing_units(request: ConsentRequest) -> list[int]:
    """List the units of the first of the two backers, once that person has said yes."""
    return list(request.details.get("backed_by", ()))


def _may_be_backed(request: ConsentRequest) -> bool:
    # A return with a doubtful PIN opens a whole account, not only a seat.
    return request.kind is ConsentKind.TAKE and not request.details.get("returns")


def _list_new_units(session: Session, request: ConsentRequest) -> set[int]:
    """List the units whose first invitation was used so lately that its maker could be using it."""
    first: dict[int, _Joining] = {}
    for joining in _list_joinings(session, request.cluster_id):
        first.setdefault(joining.unit_id, joining)
    return {
        unit_id
        for unit_id, joining in first.items()
        if joining.inviter_id and joining.at > request.at - ESTABLISHED_AFTER
    }


def list_people_to_ask(session: Session, request: ConsentRequest, today: date) -> set[int]:
    """List those of a request's approvers who are written to, and reminded."""
    approvers = set(find_approvers(session, request, today))
    is_addition = _may_be_backed(request) and not request.details["replaces"]
    if not is_addition or _is_open_to_backers(session, request, today):
        return approvers

    # A further colleague is the unit's own business, as long as it has somebody to answer.
    own = list_joined_people(session, request.cluster_id, today, unit_id=request.units[0])
    return _list_reachable_approvers(session, request, today).intersection(own) or approvers


def _find_direct_approvers(
    session: Session, request: ConsentRequest, today: date, me: Actor | None = None
) -> dict[int, set[int]]:
    members = list_member_units(session, request.cluster_id, today)
    heads = {member.unit_id for member in members if Office.HEAD in member.offices}
    offices = {member.unit_id for member in members if member.offices}
    seats = _map_seats(session, request.cluster_id, today, me)
    askers = seats.pop(request.asked_by, set())
    seats.pop(request.person_id or 0, None)
    newcomers = _list_admitted_by_hall(session, request.cluster_id, request.at)
    for person_id in newcomers:
        seats.pop(person_id, None)
    awaited = set(request.awaited)
    answerable = {}
    hall = list_hall_people(request, today)
    if request.kind.is_about_vote:
        own = askers | awaited
        second = _find_request_confirmers(session, request, own, newcomers, today)
        barred = own | second.barred
        return {
            person_id: awaited
            for person_id, units in seats.items()
            if units & second.units and units.isdisjoint(barred)
        }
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


def is_first_of_two(session: Session, request: ConsentRequest, today: date) -> bool:
    """Say whether a request waits for an office that gains by it, and then for another unit."""
    if not request.kind.is_about_vote or request.state is not ConsentState.WAITING:
        return False
    askers = _map_seats(session, request.cluster_id, today)[request.asked_by]
    own = askers.union(request.awaited)
    newcomers = _list_admitted_by_hall(session, request.cluster_id, request.at)
    return _find_request_confirmers(session, request, own, newcomers, today).needs_seconding


def _find_request_confirmers(
    session: Session, request: ConsentRequest, own: set[int], barred: list[int], today: date
) -> Confirmers:
    is_overdue = today > get_local_date(compute_answer_deadline(request))
    is_about_own_points = request.details.get("points_of") in own
    candidates = load_candidates(
        session,
        request.cluster_id,
        own,
        today,
        without_secretary=is_about_own_points and not is_overdue,
        barred=barred,
    )
    return choose_confirmers(
        candidates,
        _list_gaining_units(request),
        is_overdue=is_overdue,
        is_endorsed=request.endorsed_by is not None,
    )


def _list_gaining_units(request: ConsentRequest) -> set[int]:
    """List the units to which a request would give an office, an honour, points or a rank."""
    changes = request.details.get("differences", [request.details])
    return {unit_id for change in changes for unit_id in change.get("gaining", ())}


def list_hall_people(request: ConsentRequest, today: date) -> list[int]:
    """List who is in the room with a request's newcomer; that holds for the day."""
    hall = request.details.get("hall")
    return list(hall["people"]) if hall and hall["day"] == today.isoformat() else []


def _list_admitted_by_hall(session: Session, cluster_id: int, at: datetime) -> list[int]:
    """List who was confirmed only by the room, too lately for their leader to have objected."""
    query = (
        select(Mandate.person_id)
        .join(ConsentRequest, col(ConsentRequest.mandate_id) == Mandate.id)
        .where(ConsentRequest.cluster_id == cluster_id)
        .where(ConsentRequest.given_as == BY_HALL, ConsentRequest.at > at - ESTABLISHED_AFTER)
    )
    return [*session.exec(query)]


def find_hall_request(session: Session, me: Actor, now: datetime) -> ConsentRequest | None:
    """Find a newcomer's request that the actor can confirm from the room."""
    today = get_local_date(now)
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
    gaining: Collection[int],
) -> list[MemberUnit]:
    """List the units that are asked first to confirm what the units `own` may not do alone.

    See `choose_confirmers`. The secretary does not confirm the head's own points.
    """
    candidates = load_candidates(
        session, cluster_id, own, today, without_secretary=is_about_own_points
    )
    chosen = choose_confirmers(candidates, set(gaining)).units
    return [
        unit for unit in list_member_units(session, cluster_id, today) if unit.unit_id in chosen
    ]


def load_candidates(
    session: Session,
    cluster_id: int,
    own: Collection[int],
    today: date,
    *,
    without_secretary: bool = False,
    barred: Collection[int] = (),
) -> Candidates:
    """Load the units other than `own`, and their people except for those in `barred`."""
    others = [
        unit for unit in list_member_units(session, cluster_id, today) if unit.unit_id not in own
    ]
    if without_secretary:
        others = [unit for unit in others if unit.offices != {Office.SECRETARY}]

    seats = {
        person_id: units
        for person_id, units in _map_seats(session, cluster_id, today).items()
        if person_id not in barred and units.isdisjoint(own)
    }
    lost = list_lost_people(session, cluster_id, today)
    return Candidates(
        units={unit.unit_id for unit in others},
        offices={unit.unit_id for unit in others if unit.offices},
        seats=list(seats.values()),
        reachable_seats=[units for person_id, units in seats.items() if person_id not in lost],
    )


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


@dataclass(frozen=True, slots=True)
class _Joining:
    """Somebody has taken a seat. The operator's codes have no inviter."""

    at: datetime
    person_id: int
    unit_id: int
    inviter_id: int | None


def _list_joinings(session: Session, cluster_id: int) -> list[_Joining]:
    """List each taking of a seat in the cluster, the oldest first."""
    mandates = session.exec(select(Mandate).where(Mandate.cluster_id == cluster_id)).all()
    units = {f"mandate:{mandate.id}": mandate.unit_id or 0 for mandate in mandates}
    invitations = select(Invitation.id, col(Invitation.made_by)).where(
        col(Invitation.mandate_id).in_([mandate.id for mandate in mandates])
    )
    inviters = dict(session.exec(invitations).all())
    log = select(Audit).where(col(Audit.thing).in_(units), Audit.verb == audit_verbs.SEAT_TAKEN)
    return [
        _Joining(
            at=entry.at,
            person_id=entry.person_id or 0,
            unit_id=units[entry.thing],
            inviter_id=inviters.get(entry.new["invitation"]) if entry.new else None,
        )
        for entry in session.exec(log.order_by(col(Audit.id)))
    ]


def find_admin_arrivals(session: Session, cluster_id: int) -> dict[int, datetime]:
    """Map the people who first entered a cluster by an administrator's code to that moment.

    Whom such a person has brought into her own unit counts too, since nobody else was asked.
    """
    joinings = _list_joinings(session, cluster_id)
    inviters = {joining.inviter_id for joining in joinings}
    administrators = {inviter for inviter in inviters if is_administrator(session, inviter)}

    arrivals: dict[int, datetime] = {}
    units: dict[int | None, set[int]] = {}
    for joining in joinings:
        inviter = joining.inviter_id
        is_brought = inviter in arrivals and joining.unit_id in units[inviter]
        if joining.person_id not in units and (inviter in administrators or is_brought):
            arrivals[joining.person_id] = joining.at
        units.setdefault(joining.person_id, set()).add(joining.unit_id)
    return arrivals


def needs_seconding(session: Session, request: ConsentRequest, me: Actor) -> bool:
    """Tell whether the actor's consent needs a second person's as well.

    It does if an administrator made both the request's code and the actor's, since one person at
    the desk could hold both. The head is exempt: she can invite whom she likes.
    """
    return request.endorsed_by is None and _may_share_desk(session, request, me)


def awaits_seconding(session: Session, request: ConsentRequest, me: Actor, today: date) -> bool:
    """Tell whether the actor has given the first of two confirmations, and can do no more.

    An office that gains decides alone after all once no impartial unit can be reached any more.
    """
    if me.person_id != request.endorsed_by:
        return False
    if not request.kind.is_about_vote or _may_share_desk(session, request, me):
        return True
    return me.person_id not in find_approvers(session, request, today)


def _may_share_desk(session: Session, request: ConsentRequest, me: Actor) -> bool:
    return (
        is_administrator(session, request.asked_by)
        and not holds_right(me, request.cluster_id, Right.INVITE)
        and me.person_id in find_admin_arrivals(session, request.cluster_id)
    )


def opens_to_other_units(request: ConsentRequest) -> bool:
    """Tell whether other units can answer a request once its deadline has passed."""
    return request.kind.is_about_vote or _may_be_backed(request)


def compute_answer_deadline(request: ConsentRequest) -> datetime:
    """Return when a request should be answered; it then lapses, or opens to other units."""
    if opens_to_other_units(request):
        return compute_working_day_end(request.at, ANSWER_DAYS)
    return request.at + WAITS_FOR


def compute_lapse_time(request: ConsentRequest) -> datetime | None:
    """Return when an unanswered request lapses; None if it never does."""
    if request.kind is ConsentKind.CORRECTION:  # its table says that it waits, until it is answered
        return None
    time_for_others = WAITS_FOR if opens_to_other_units(request) else timedelta()
    return compute_answer_deadline(request) + time_for_others


def has_lapsed(session: Session, request: ConsentRequest, now: datetime) -> bool:
    """Tell whether a request has ended only because its time ran out."""
    return _is_time_up(request, now) and _is_unsettled(session, request, now)


def is_waiting(session: Session, request: ConsentRequest, now: datetime) -> bool:
    """Tell whether a request can still be answered."""
    return not _is_time_up(request, now) and _is_unsettled(session, request, now)


def _is_time_up(request: ConsentRequest, now: datetime) -> bool:
    if request.kind.is_retired:
        return True
    lapses_at = compute_lapse_time(request)
    return lapses_at is not None and now >= lapses_at


def _is_unsettled(session: Session, request: ConsentRequest, now: datetime) -> bool:
    if request.state is not ConsentState.WAITING:
        return False
    if not request.mandate_id:
        return True

    today = get_local_date(now)
    last_day = session.get_one(Mandate, request.mandate_id).to_on
    if last_day is None or last_day >= today:
        return True
    is_removal = request.kind is ConsentKind.END
    return is_removal and find_last_day_with_unit(session, request.mandate_id, today) is not None


def list_waiting(session: Session, cluster_id: int | None, now: datetime) -> list[ConsentRequest]:
    """List the requests that can be answered, oldest first: of one cluster, or of all."""
    query = select(ConsentRequest).where(ConsentRequest.state == ConsentState.WAITING)
    if cluster_id is not None:
        query = query.where(ConsentRequest.cluster_id == cluster_id)
    rows = session.exec(query.order_by(col(ConsentRequest.id))).all()
    return [request for request in rows if is_waiting(session, request, now)]


def find_claim(session: Session, user_id: int, browser: str) -> ConsentRequest | None:
    """Find the latest request for a seat that this login made and was not given."""
    query = select(ConsentRequest).where(ConsentRequest.user_id == user_id)
    requests = session.exec(query.order_by(col(ConsentRequest.id).desc())).all()
    return next((x for x in requests if x.newcomer is None or x.newcomer.browser == browser), None)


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
