"""Ask for consent to a change of seats, and answer.

An action calls `require_consent`. Its caller catches ConsentNeeded and calls `ask_consent`. After
a yes, `handlers.people.second_office` runs the action again with the answered request.
"""

from collections.abc import Collection
from dataclasses import asdict, replace
from datetime import datetime, timedelta
from typing import Any

from sqlmodel import Session, col, select

from models.people import access
from models.people.access import Actor
from models.people.actions.seat_notices import has_joined
from models.people.outbox import (
    enqueue_letter_at,
    enqueue_letters,
    invalidate_screens,
    mark_letters_outdated,
)
from models.people.queries.consent import (
    awaits_seconding,
    compute_answer_deadline,
    compute_lapse_time,
    find_approvers,
    is_administrator,
    is_first_of_two,
    is_waiting,
    list_backers,
    list_backing_units,
    list_guarded_units,
    list_hall_people,
    list_people_to_ask,
    list_waiting,
    needs_seconding,
    opens_to_other_units,
)
from models.people.queries.members import list_office_people
from models.people.refusals import ConsentNeeded, NotYoursToConfirm, RequestOver
from models.people.rules.consent import (
    BY_HALL,
    BY_OTHER_UNITS,
    ConsentKind,
    ConsentState,
    SeatChange,
)
from models.people.tables import ConsentRequest, Mandate, Unit
from models.shared.audit import write_audit_entry
from models.shared.dates import get_local_date
from models.shared.duties import make_duties_topic
from models.shared.messaging_tables import Letter
from models.shared.topic_names import make_cluster_topic

_UNTIL_MORNING = timedelta(hours=8, seconds=1)


def require_consent(
    session: Session, change: SeatChange, now: datetime, consent: ConsentRequest | None = None
) -> None:
    """Stop a change until every unit that has a say in it has agreed.

    Who: an action, before it changes a seat. Refuses: ConsentNeeded.
    """
    # Of two people who join a unit at once, the second must see the first.
    units = select(Unit.id).where(col(Unit.id).in_(change.units)).order_by(col(Unit.id))
    session.exec(units.with_for_update(key_share=True)).all()
    guarded = list_guarded_units(session, change, get_local_date(now))
    given = consent.units if consent and consent.state is ConsentState.GIVEN else []
    if not {*guarded} <= {*given}:
        raise ConsentNeeded(replace(change, units=guarded))


def call_for_second_office(
    me: Actor, cluster_id: int, kind: ConsentKind, details: dict[str, Any]
) -> ConsentNeeded:
    """Return the refusal that holds the actor's request for a second office."""
    own_unit = access.find_own_unit(me, cluster_id) or 0
    return ConsentNeeded(SeatChange(kind, cluster_id, me.person_id, [own_unit], details=details))


def ask_consent(session: Session, change: SeatChange, now: datetime) -> ConsentRequest:
    """Put a change before those who can agree to it.

    Who: whoever was refused with ConsentNeeded. Does: stores the request and writes to them; the
    same request again changes nothing.
    """
    asked = asdict(change)
    for waiting in list_waiting(session, change.cluster_id, now):
        is_same = all(getattr(waiting, name) == value for name, value in asked.items())
        # Two screens may lead to one and the same change.
        if is_same or waiting.details.get("differences", 0) == change.details.get("differences"):
            return waiting
    request = ConsentRequest.make_for_change(change, now)
    session.add(request)
    session.flush()  # the letters need its id
    today = get_local_date(now)
    told = list_people_to_ask(session, request, today)
    is_taking = change.kind is ConsentKind.TAKE
    if is_taking and is_administrator(session, change.asked_by):
        told.update(list_office_people(session, change.cluster_id, today))
    elif is_taking:
        told.add(change.asked_by)
    _log_request(session, request, "consent-asked", change.asked_by, now)
    key = str(request.id)
    params = _make_letter_params(request)
    if change.kind is not ConsentKind.CORRECTION:  # which is announced to everybody
        enqueue_letters(session, now, "consent-asked", key, sorted(told), **params)
    _schedule_later_letters(session, request, told, now)
    return request


def _schedule_later_letters(
    session: Session, request: ConsentRequest, told: set[int], now: datetime
) -> None:
    """Queue what is said if nobody answers: the question to other units, and the lapse."""
    key = str(request.id)
    params = _make_letter_params(request)
    if opens_to_other_units(request):
        opens_at = compute_answer_deadline(request) + _UNTIL_MORNING
        for person_id in sorted(
            list_people_to_ask(session, request, get_local_date(opens_at)) - told
        ):
            enqueue_letter_at(session, now, opens_at, "consent-overdue", key, person_id, params)

    if lapses_at := compute_lapse_time(request):
        readers = set(list_office_people(session, request.cluster_id, get_local_date(now)))
        for party in (request.asked_by, request.person_id):
            if party and has_joined(session, party):
                readers.add(party)
        for person_id in sorted(readers):
            enqueue_letter_at(session, now, lapses_at, "consent-lapsed", key, person_id, params)


def settle_request(
    session: Session, me: Actor | None, request: ConsentRequest, state: ConsentState, now: datetime
) -> None:
    """End a request that was answered on its subject's own screen. The caller checks the right."""
    if request.state is ConsentState.WAITING:
        request.state = state
        request.decided_by = me.person_id if me else None
        session.add(request)
        session.flush()  # one that was not stored yet needs its id
        _log_request(session, request, f"consent-{state}", request.decided_by, now)


def widen_request(
    session: Session, request: ConsentRequest, present: set[int], now: datetime
) -> None:
    """Let these people in the room answer a request today, in place of those who could before.

    Who: `put_requests_to_hall`. Does: writes to each of them once.
    """
    today = get_local_date(now)
    if present == set(list_hall_people(request, today)):
        return
    hall = {"day": today.isoformat(), "people": sorted(present)}
    request.details = {**request.details, "hall": hall}
    _redraw_request(session, request)
    told = sorted(present.intersection(find_approvers(session, request, today)))
    enqueue_letters(
        session, now, "consent-asked", str(request.id), told, **_make_letter_params(request)
    )


def record_consent(
    session: Session, me: Actor | None, request_id: int, now: datetime
) -> ConsentRequest | None:
    """Consent to a request, and return it if that was the last consent that it needed.

    Who: one of `find_approvers`; the operator (`me` is none). When: the request waits. Does: takes
    their units off those awaited, or asks for a second yes if theirs is not enough alone.
    Refuses: NotYourCluster, NotYoursToConfirm, RequestOver.
    """
    request = _lock_waiting(session, me, request_id, now)
    if me and _has_said_yes(session, me, request, now):  # pressed twice
        return None
    units = _require_approver(session, me, request, now)
    is_backer = me is not None and me.person_id in list_backers(
        session, request, get_local_date(now)
    )
    if me and is_backer and not list_backing_units(request):
        _endorse_request(session, me, request, now)
        return None
    is_first = is_first_of_two(session, request, get_local_date(now))
    if me and not is_backer and (is_first or needs_seconding(session, request, me)):
        endorse_request(session, me, request, now)
        return None
    request.awaited = [unit_id for unit_id in request.awaited if unit_id not in units]
    _log_request(session, request, "consent-given", me.person_id if me else None, now)
    if request.awaited:
        return None
    request.given_as = BY_OTHER_UNITS if is_backer else _name_capacity(me, request, units, now)
    _close_request(session, me, request, ConsentState.GIVEN, now)
    return request


def _has_said_yes(session: Session, me: Actor, request: ConsentRequest, now: datetime) -> bool:
    if awaits_seconding(session, request, me, get_local_date(now)):
        return True
    if access.list_own_unit_ids(me, request.cluster_id).isdisjoint(list_backing_units(request)):
        return False
    return me.person_id not in find_approvers(session, request, get_local_date(now))


def _endorse_request(session: Session, me: Actor, request: ConsentRequest, now: datetime) -> None:
    units = sorted(access.list_own_unit_ids(me, request.cluster_id))
    request.details = {**request.details, "backed_by": units}
    _log_request(session, request, "consent-endorsed", me.person_id, now)


def _name_capacity(
    me: Actor | None, request: ConsentRequest, units: set[int], now: datetime
) -> str:
    if me is None:
        return "operator"
    if units <= access.list_own_unit_ids(me, request.cluster_id):
        return "unit"
    is_in_room = me.person_id in list_hall_people(request, get_local_date(now))
    has_office = access.holds_right(me, request.cluster_id, access.Right.SEE_BOARD)
    return BY_HALL if is_in_room and not has_office else "office"


def endorse_request(session: Session, me: Actor, request: ConsentRequest, now: datetime) -> None:
    """Note the first of two confirmations, and ask for the second. The caller checks the right."""
    request.endorsed_by = me.person_id
    _log_request(session, request, "consent-endorsed", me.person_id, now)
    seconders = sorted(find_approvers(session, request, get_local_date(now)))
    enqueue_letters(
        session, now, "consent-asked", str(request.id), seconders, **_make_letter_params(request)
    )


def decline_request(session: Session, me: Actor, request_id: int, now: datetime) -> None:
    """Decline a request, or withdraw one's own.

    Who: one of `find_approvers`; the asker; who has endorsed it. When: the request waits. Does:
    ends it, and no seat changes. Refuses: NotYourCluster, NotYoursToConfirm, RequestOver.
    """
    request = _lock_waiting(session, me, request_id, now)
    state = ConsentState.WITHDRAWN
    if me.person_id != request.asked_by:
        if me.person_id != request.endorsed_by:
            _require_approver(session, me, request, now)
        state = ConsentState.DECLINED
    _log_request(session, request, f"consent-{state}", me.person_id, now)
    _close_request(session, me, request, state, now)


def withdraw_requests(session: Session, mandate: Mandate, now: datetime) -> None:
    """End the waiting requests about a seat. The caller checks the right."""
    for request in list_waiting(session, mandate.cluster_id, now):
        if request.mandate_id == mandate.id:
            request.state = ConsentState.WITHDRAWN
            _redraw_request(session, request)


def drop_requests(session: Session, mandate: Mandate, user_id: int, now: datetime) -> None:
    """End the requests about a seat that this account has just taken: they meant another holder."""
    withdraw_requests(session, mandate, now)
    claims = select(ConsentRequest).where(ConsentRequest.user_id == user_id)
    for request in session.exec(claims).all():
        if not is_waiting(session, request, now):
            request.user_id = None


def drop_requests_to_cancel(
    session: Session, cluster_id: int, motion_id: int, now: datetime
) -> None:
    """End the requests to cancel a vote that has ended meanwhile."""
    for request in list_waiting(session, cluster_id, now):
        if request.kind is ConsentKind.CANCEL and motion_id in request.details["motions"]:
            request.state = ConsentState.WITHDRAWN
            _redraw_request(session, request)


def drop_overtaken_requests(
    session: Session, cluster_id: int, kinds: Collection[str], now: datetime
) -> None:
    """End the requests for differences of these kinds, since their matter has moved on."""
    for request in list_waiting(session, cluster_id, now) if kinds else ():
        if any(x["kind"] in kinds for x in request.details.get("differences", ())):
            request.state = ConsentState.WITHDRAWN
            _redraw_request(session, request)


def _lock_waiting(
    session: Session, me: Actor | None, request_id: int, now: datetime
) -> ConsentRequest:
    request = (
        access.load_row(session, me, ConsentRequest, request_id, lock=True)
        if me
        else session.get(ConsentRequest, request_id, with_for_update=True)
    )
    if request is None or not is_waiting(session, request, now):
        raise RequestOver
    return request


def _require_approver(
    session: Session, me: Actor | None, request: ConsentRequest, now: datetime
) -> set[int]:
    if me is None:
        return set(request.awaited)
    units = find_approvers(session, request, get_local_date(now)).get(me.person_id)
    if not units:
        raise NotYoursToConfirm
    return units


def _close_request(
    session: Session, me: Actor | None, request: ConsentRequest, state: ConsentState, now: datetime
) -> None:
    request.state = state
    request.decided_by = me.person_id if me else None
    # The inviter learns that a seat was taken from the letter "joined".
    joined = state is ConsentState.GIVEN and request.kind is ConsentKind.TAKE
    if state is not ConsentState.WITHDRAWN and not joined and has_joined(session, request.asked_by):
        key = str(request.id)
        enqueue_letters(
            session,
            now,
            "consent-answered",
            key,
            [request.asked_by],
            **_make_letter_params(request),
        )


def _make_letter_params(request: ConsentRequest) -> dict[str, int | None]:
    return {"request": request.id, "cluster": request.cluster_id}


def _log_request(
    session: Session, request: ConsentRequest, verb: str, person_id: int | None, now: datetime
) -> None:
    # The details of a request about a seat are personal, and so may be what a screen had kept.
    asked = {**(request.details if request.kind.is_about_vote else {}), "kind": request.kind.value}
    asked.pop("repeat", None)
    write_audit_entry(
        session,
        now,
        verb,
        f"consent:{request.id}",
        new=asked,
        cluster_id=request.cluster_id,
        person_id=person_id,
    )
    _redraw_request(session, request)


def _redraw_request(session: Session, request: ConsentRequest) -> None:
    """Have the cards and the letters that show a request say how it stands now."""
    cluster_id = request.cluster_id
    people = session.exec(select(Mandate.person_id).where(Mandate.cluster_id == cluster_id))
    keys = [
        f"{kind}:{request.id}:{person_id}"
        for person_id in people
        for kind in ("consent-asked", "consent-overdue")
    ]
    mark_letters_outdated(session, col(Letter.key).in_(keys))
    invalidate_screens(session, make_cluster_topic(cluster_id), make_duties_topic(cluster_id))
