"""A person's own choices: seat, language, alerts, quiet hours and time zone."""

from datetime import datetime

from sqlmodel import Session

from models.people.access import Actor, Right, has_right
from models.people.outbox import invalidate_screens, recheck_reminders
from models.people.refusals import (
    NotYourCluster,
)
from models.people.rules.quiet_hours import is_quiet_span, read_zone
from models.people.tables import (
    Person,
)
from models.shared.refusals import UnknownButton
from models.shared.topic_names import make_person_topic


def switch_active_seat(session: Session, me: Actor, mandate_id: int) -> None:
    """Switch to another of the actor's seats.

    Who: a person with several seats. When: the seat is valid today. Does: remembers the choice.
    Refuses: NotYourCluster.
    """
    if all(seat.mandate_id != mandate_id for seat in me.everywhere):
        raise NotYourCluster
    person = session.get_one(Person, me.person_id)
    person.seat_id = mandate_id
    has_ended = any(seat.mandate_id == mandate_id for seat in me.former)
    person.former_seat_id = mandate_id if has_ended else None
    _redraw_other_chats(session, me)


def switch_to_head_seat(session: Session, me: Actor, cluster_id: int) -> bool:
    """Select the seat in which the actor heads this cluster; return False if there is none."""
    for seat in me.seats:
        if seat.cluster_id == cluster_id and has_right(seat, Right.RUN):
            if seat != me.seat or me.body:
                switch_active_seat(session, me, seat.mandate_id)
            return True
    return False


def choose_language(session: Session, me: Actor, locale: str) -> None:
    """Set the actor's language.

    Who: anybody with a seat. Does: stores `vi` or `en`.
    """
    session.get_one(Person, me.person_id).locale = "en" if locale == "en" else "vi"
    _redraw_other_chats(session, me)


def choose_loudness(session: Session, me: Actor, *, loud: bool) -> None:
    """Set whether feedback on presses is an alert that stays, or a short toast.

    Who: anybody with a seat. Does: stores the choice.
    """
    session.get_one(Person, me.person_id).loud = loud
    _redraw_other_chats(session, me)


def choose_quiet_hours(session: Session, me: Actor, quiet_from: int, quiet_to: int) -> None:
    """Set the local hours in which the actor's messages that can wait are held back.

    Who: anybody with a seat. Does: stores the hours; equal ones mean none. Refuses: UnknownButton
    for hours that do not span a night.
    """
    if not is_quiet_span(quiet_from, quiet_to):
        raise UnknownButton
    person = session.get_one(Person, me.person_id)
    person.quiet_from = quiet_from
    person.quiet_to = quiet_to
    _redraw_other_chats(session, me)


def choose_zone(session: Session, me: Actor, typed: str, now: datetime) -> None:
    """Set the time zone of the actor's reminders and quiet hours.

    Who: anybody with a seat. Does: stores the zone (an IANA name, in any case of letters);
    reminders still to come follow it. Refuses: UnknownZone.
    """
    session.get_one(Person, me.person_id).zone = read_zone(typed)
    _redraw_other_chats(session, me)
    for cluster_id in sorted({seat.cluster_id for seat in me.everywhere}):
        recheck_reminders(session, cluster_id, now)


def _redraw_other_chats(session: Session, me: Actor) -> None:
    """Redraw the actor's cards in their other chats."""
    invalidate_screens(session, make_person_topic(me.person_id), but=me.chat)
