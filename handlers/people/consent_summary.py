"""Describe a request for consent: what would change, and who can agree to it."""

from collections.abc import Mapping
from datetime import date, timedelta
from typing import Any

from markupsafe import Markup
from sqlmodel import Session

from handlers.people.consent_votes import describe_vote_request
from handlers.people.units_view import describe_unit_change
from handlers.toolkit.formatting import address_as_comrade, role_name
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import join_lines
from models.admin.actions.clusters import ADMINISTRATOR
from models.people.queries.consent import (
    compute_answer_deadline,
    find_approvers,
    is_stranded,
    list_backers,
    list_backing_units,
)
from models.people.queries.lost_people import list_lost_people
from models.people.queries.members import list_representatives, map_unit_names
from models.people.queries.seats import name_person
from models.people.rules.consent import ConsentKind, ConsentState
from models.people.rules.unit_change import UnitRequest
from models.people.tables import Cluster, ConsentRequest, Mandate
from models.shared.dates import get_local_date
from models.voting.queries.rolls.voters import is_on_open_roll
from models.voting.tables import ReviewSession

_MAX_APPROVERS_NAMED = 8


def name_actor(name: str, t: Translator) -> Markup:
    """Name the person who did something; the operator and the desk are "the administrator"."""
    return t("the administrator") if name in ("", ADMINISTRATOR) else address_as_comrade(name, t)


def describe_change(session: Session, request: ConsentRequest, t: Translator) -> Markup:
    """Say what consent would do, who asks, and which other units its beneficiary represents."""
    day = get_local_date(request.at)
    other_units = {
        speaker.unit_id
        for speaker in list_representatives(session, request.cluster_id, day)
        if speaker.person_id == _get_gainer(request) and speaker.unit_id
    }.difference(request.units)
    backing = [_name_unit(session, unit_id, day) for unit_id in list_backing_units(request)]
    asker = {
        "who": name_actor(name_person(session, request.asked_by), t),
        "when": t.moment(request.at),
    }
    origin = (
        t("The code was created by %(who)s and used at %(when)s.", **asker)
        if request.kind is ConsentKind.TAKE
        else t("Requested by %(who)s at %(when)s.", **asker)
    )
    return join_lines(
        _describe_effect(session, request, day, t),
        _unseats_voter(session, request)
        and t(
            "⚠️ A vote is open, and only the current representative can cast it. Let them vote "
            "before you confirm this."
        ),
        other_units
        and request.kind is not ConsentKind.MOVE
        and t(
            "⚠️ This person also represents %(units)s.",
            units=t.joined([_name_unit(session, unit_id, day) for unit_id in sorted(other_units)]),
        ),
        origin,
        backing and t("%(units)s has confirmed it.", units=t.joined(backing)),
        _describe_endorsement(session, request, t),
    )


def _get_gainer(request: ConsentRequest) -> int | None:
    """Return who gains by a request, if that is a known person."""
    return None if request.newcomer else request.person_id


def _describe_endorsement(session: Session, request: ConsentRequest, t: Translator) -> Markup:
    """Say who has given the first of two confirmations, and why that is not enough."""
    if request.endorsed_by is None or request.state is not ConsentState.WAITING:
        return Markup()
    who = address_as_comrade(name_person(session, request.endorsed_by), t)
    if request.kind.is_about_vote:
        return t(
            "Confirmed by %(who)s, whose unit gains by it. So another unit must confirm too.",
            who=who,
        )
    return t(
        "Confirmed by %(who)s, who also joined with an administrator's code. So a second "
        "person must confirm.",
        who=who,
    )


def describe_restart(t: Translator) -> Markup:
    """Say what starting again after a trial means for the units."""
    return t(
        "All sheets, votes, meetings and dossiers so far are archived as a trial, and no longer "
        "count. Units, people, criteria table and dates are kept."
    )


def describe_cause(session: Session, params: Mapping[str, Any], t: Translator) -> Markup:
    """Say who arranged a letter's change (`by`), and who confirmed its `request`, if any."""
    who = name_actor(name_person(session, params["by"]), t)
    if not params["request"]:
        return t("Arranged by %(who)s.", who=who)
    other = name_person(session, session.get_one(ConsentRequest, params["request"]).decided_by)
    return t("Arranged by %(who)s, confirmed by %(other)s.", who=who, other=name_actor(other, t))


def _unseats_voter(session: Session, request: ConsentRequest) -> bool:
    if request.mandate_id is None or request.state is not ConsentState.WAITING:
        return False
    mandate_id = session.get_one(Mandate, request.mandate_id).replaces_id or request.mandate_id
    return is_on_open_roll(session, session.get_one(Mandate, mandate_id))


def _describe_effect(session: Session, request: ConsentRequest, day: date, t: Translator) -> Markup:
    details = request.details
    if request.kind.is_about_vote:
        return describe_vote_request(session, request, t)
    if request.kind is ConsentKind.RESTART:
        return join_lines(t("Start again after a trial"), describe_restart(t))
    if request.kind is ConsentKind.UNITS:
        change = UnitRequest.deserialize(details)
        return join_lines(
            describe_unit_change(
                change, [_name_unit(session, unit_id, day) for unit_id in change.unit_ids], t
            ),
            t("The people of a unit that ends lose their seats."),
            request.person_id and t("The person who asks becomes an officer of the merged unit."),
        )
    return _describe_seat_effect(session, request, day, t)


def _describe_seat_effect(
    session: Session, request: ConsentRequest, day: date, t: Translator
) -> Markup:
    details = request.details
    person_id = _get_gainer(request) or details.get("returns") or details["holder"]
    who = address_as_comrade(name_person(session, person_id), t)
    if request.kind is ConsentKind.PROXY:
        return t(
            "Let %(who)s vote for %(unit)s in “%(title)s”.",
            who=who,
            unit=_name_unit(session, request.units[0], day),
            title=session.get_one(ReviewSession, details["session"]).title,
        )
    mandate = session.get_one(Mandate, request.mandate_id)
    unit = (
        _name_unit(session, mandate.unit_id, day)
        if mandate.unit_id
        else session.get_one(Cluster, mandate.cluster_id).name
    )
    seat = {"who": who, "role": role_name(mandate.role, t), "unit": unit}
    if request.kind is ConsentKind.END:
        return t("End the seat of %(who)s (%(role)s) at %(unit)s.", **seat)
    if request.kind is ConsentKind.MOVE:
        other = _name_unit(session, details["unit"], day)
        return t("Move %(who)s (%(role)s) from %(unit)s to %(other)s.", other=other, **seat)
    former = name_person(session, details["replaces"])
    return join_lines(
        t("Somebody wants to join for %(unit)s as %(who)s (%(role)s).", **seat),
        details.get("returns")
        and t(
            "⚠️ The PIN was right, but only after many wrong tries: it may have been guessed. A yes "
            "opens that person's whole account."
        ),
        request.newcomer
        and t(
            "The code was used on a device of %(who)s, who will be signed out there.",
            who=address_as_comrade(name_person(session, request.person_id), t),
        ),
        former
        and t(
            "The account that %(who)s has used loses the seat.", who=address_as_comrade(former, t)
        ),
    )


def _name_unit(session: Session, unit_id: int, day: date) -> str:
    return map_unit_names(session, [unit_id], day)[unit_id][0]


def name_approvers(session: Session, request: ConsentRequest, today: date, t: Translator) -> Markup:
    """Say whom to call, the unit's own people first, and how the operator can stand in."""
    lost = list_lost_people(session, request.cluster_id, today)
    approvers = set(find_approvers(session, request, today)) - lost
    people = [
        person
        for person in list_representatives(session, request.cluster_id, today)
        if person.person_id in approvers
    ]
    people.sort(key=lambda person: person.unit_id not in request.awaited)
    names = [
        f"{person.name} ({_name_unit(session, person.unit_id or 0, today)})"
        for person in people[:_MAX_APPROVERS_NAMED]
    ]
    return join_lines(
        people and t("These people can confirm it: %(names)s.", names="; ".join(names)),
        _describe_other_units_say(session, request, today, t),
        _point_to_operator(session, request, today, t),
    )


def _point_to_operator(
    session: Session, request: ConsentRequest, today: date, t: Translator
) -> Markup:
    if is_stranded(session, request, today):
        return t(
            "If it cannot wait, ask the administrator or whoever runs the server to confirm "
            "request No. %(number)s, with the command “thidua consent %(number)s”.",
            number=str(request.id),
        )
    return t(
        "If nobody of the unit or of the deputy's unit can, ask whoever runs the server to "
        "confirm request No. %(number)s, with the command “thidua consent %(number)s”.",
        number=str(request.id),
    )


def _describe_other_units_say(
    session: Session, request: ConsentRequest, today: date, t: Translator
) -> Markup:
    last_day = get_local_date(compute_answer_deadline(request))
    if request.kind.is_about_vote and today <= last_day:
        return t("After %(day)s, any other unit can confirm it.", day=t.date(last_day))
    if list_backing_units(request):
        return t("One more unit has to confirm it.")
    if today <= last_day and list_backers(session, request, today):
        return t("It takes two other units together.")
    if len(list_backers(session, request, max(today, last_day + timedelta(days=1)))) > 1:
        return t("After %(day)s, two other units together can confirm it.", day=t.date(last_day))
    return Markup()
