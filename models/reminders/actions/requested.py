"""Schedule, cancel and carry out the reminders that people ask for."""

import json
from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import datetime
from hashlib import sha256
from typing import Any

from sqlmodel import Session, select

from models.announcements.actions import NewAnnouncement, send_announcement
from models.people import access
from models.people.access import Actor, Right
from models.people.actions.audit_log import log_action
from models.people.outbox import enqueue_daytime_letters, enqueue_letter_at
from models.people.queries.members import list_member_units
from models.people.tables import Office
from models.reminders.actions.schedules import enqueue_manual_reminder
from models.reminders.meeting_reminders import find_people_reminded_at, list_meeting_duties
from models.reminders.queries import load_snapshot
from models.reminders.refusals import ReminderNotPending, TooManyReminders
from models.reminders.requested import (
    Addressees,
    PendingReminder,
    get_needed_right,
    list_owed_things,
    list_pending_reminders,
    read_addressees,
)
from models.reminders.rules.plan import Recipient, ReminderSnapshot
from models.reminders.rules.timing import ReviewOffset, Timing, serialize_timing
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Letter, LetterState
from models.shared.refusals import DateInPast
from models.shared.text import clean_lines

MOST_PENDING = 10
"""Reminders that one person may have waiting, besides the snooze of their duties."""
LONGEST_TEXT = 300


def schedule_own_reminder(
    session: Session,
    me: Actor,
    text: str,
    at: datetime,
    now: datetime,
    timing: Timing | None,
) -> int:
    """Have the actor's own words sent back at a time, and return the letter's id.

    With a `timing`, it repeats from then on, or moves with a review. Who: anybody. Repeating it
    changes nothing. Refuses: NothingTyped, TextTooLong, DateInPast, TooManyReminders,
    NotYourCluster.
    """
    text = clean_lines(text, LONGEST_TEXT)
    if standing := _find_standing(session, me, text, None, timing, now):
        return standing
    return _enqueue_promised(session, me, "own-reminder", at, now, {"text": text}, timing)


def schedule_units_reminder(
    session: Session,
    me: Actor,
    addressees: Addressees,
    text: str,
    at: datetime,
    now: datetime,
    timing: Timing | None,
) -> int:
    """Have units reminded at a time, and return the letter's id. A text goes as an announcement.

    With a `timing`, it repeats from then on, or moves with a review, and passes to the next head.
    Who: the cluster's head; without a text also its secretary. Repeating it changes nothing.
    Refuses: NotForYou, NotYourCluster, NothingTyped, TextTooLong, DateInPast, TooManyReminders.
    """
    access.require_right(me, addressees.cluster, get_needed_right(text))
    if text or not (addressees.things or addressees.matter or addressees.meeting):
        text = clean_lines(text, LONGEST_TEXT)
    addressees = replace(addressees, units=tuple(sorted(addressees.units)))
    if standing := _find_standing(session, me, text, addressees, timing, now):
        return standing

    params = {
        "text": text,
        "cluster": addressees.cluster,
        "units": list(addressees.units),
        "things": sorted(addressees.things),
    }
    if addressees.matter:
        params["matter"] = addressees.matter.value
    if addressees.meeting:
        params["of_meeting"] = addressees.meeting
    return _enqueue_promised(session, me, "units-reminder", at, now, params, timing)


def _find_standing(
    session: Session,
    me: Actor,
    text: str,
    addressees: Addressees | None,
    timing: Timing | None,
    now: datetime,
) -> int | None:
    """Return the id of the same standing reminder, which no key finds once its time has moved."""
    for other in list_pending_reminders(session, me.person_id, now) if timing else ():
        if other.timing == timing and other.text == text and other.addressees == addressees:
            return other.letter_id
    return None


def _enqueue_promised(
    session: Session,
    me: Actor,
    kind: str,
    at: datetime,
    now: datetime,
    params: dict[str, Any],
    timing: Timing | None,
) -> int:
    if at <= now:
        raise DateInPast(at)
    if isinstance(timing, ReviewOffset):
        access.get_seat(me, timing.cluster)

    params = {**params, "promised": at.isoformat()}
    if timing:
        params |= {"timing": serialize_timing(timing), "written": now.isoformat()}
    key = sha256(json.dumps(params).encode()).hexdigest()[:32]
    enqueue_letter_at(
        session, now, at, kind, key, me.person_id, params | {"written": now.isoformat()}
    )
    pending = list_pending_reminders(session, me.person_id, now)
    if sum(not reminder.is_snooze for reminder in pending) > MOST_PENDING:
        raise TooManyReminders(MOST_PENDING)
    return session.exec(select(Letter.id).where(Letter.key == f"{kind}:{key}:{me.person_id}")).one()


def cancel_reminder(session: Session, me: Actor, letter_id: int, now: datetime) -> PendingReminder:
    """Cancel a requested reminder, forget its words, and return what it was.

    Who: whoever asked for it; a standing one for units, the head of the day. When: before its
    time. Refuses: ReminderNotPending.
    """
    letter = session.get(Letter, letter_id, with_for_update=True)
    pending = list_pending_reminders(session, me.person_id, now)
    reminder = next((entry for entry in pending if entry.letter_id == letter_id), None)
    if letter is None or reminder is None or letter.held_until:
        raise ReminderNotPending
    # The key is freed, so that the same reminder can be asked for again.
    letter.state = LetterState.DROPPED
    letter.key = f"cancelled:{letter_id}"
    letter.params = {}
    session.flush()  # a replacement may take the freed key in this transaction
    return reminder


def carry_out_units_reminder(session: Session, letter: Letter, now: datetime) -> None:
    """Remind the units of a due letter once, and note in it which ones were reminded.

    It notes None, and reminds nobody, if the asker has lost the right meanwhile.
    """
    if "reminded" in letter.params:
        return
    if matter := read_addressees(letter).matter:
        things = list_owed_things(session, letter.params["cluster"], matter, now)
        letter.params = {**letter.params, "things": things}

    me = access.load_actor(session, letter.person_id or 0, get_local_date(now))
    addressees = read_addressees(letter)
    text = letter.params["text"]
    units = None
    may_remind = access.holds_right(me, addressees.cluster, get_needed_right(text))
    if may_remind and addressees.meeting:
        units = _remind_of_meeting(session, me, letter, now)
    elif may_remind:
        units = remind_units(session, me, addressees, text, f"scheduled:{letter.id}", now)
    letter.params = {**letter.params, "reminded": units}


def _remind_of_meeting(session: Session, me: Actor, letter: Letter, now: datetime) -> list[int]:
    """Remind all units of the meeting that a due letter names, and return them.

    The asker has her receipt instead, and whom the schedule reminds at that moment has enough.
    """
    addressees = read_addressees(letter)
    cluster_id = addressees.cluster
    duties = list_meeting_duties(session, cluster_id, addressees.meeting, now)
    if not duties:
        return []

    units = sorted(duty.unit_id for duty in duties)
    book = load_snapshot(session, cluster_id, now)
    promised = datetime.fromisoformat(letter.params["promised"])
    informed = {me.person_id, *find_people_reminded_at(book, duties[0], promised)}
    people = {person.person_id for person in book.people if person.unit_id in units}
    enqueue_daytime_letters(
        session,
        now,
        "meeting-reminder",
        f"scheduled:{letter.id}",
        people - informed,
        cluster=cluster_id,
        of_meeting=addressees.meeting,
        meeting=0 if duties[0].is_expected else int(duties[0].ref),
        by=_find_office(me, cluster_id).value,
    )
    _log_reminder(session, me, cluster_id, units, now)
    return units


def _find_office(me: Actor, cluster_id: int) -> Office:
    return Office.HEAD if access.holds_right(me, cluster_id, Right.RUN) else Office.SECRETARY


def _log_reminder(
    session: Session, me: Actor, cluster_id: int, units: Iterable[int], now: datetime
) -> None:
    facts = {"units": sorted(units)}
    log_action(session, me, cluster_id, f"cluster:{cluster_id}", "reminded", now, new=facts)


def remind_units(
    session: Session, me: Actor, addressees: Addressees, text: str, stamp: str, now: datetime
) -> list[int]:
    """Remind units now, once for each `stamp`, and return them. A text goes as an announcement.

    Who: the cluster's head; without a text also its secretary. Refuses: NotForYou, NotYourCluster.
    """
    cluster_id = addressees.cluster
    access.require_right(me, cluster_id, get_needed_right(text))
    members = {unit.unit_id for unit in list_member_units(session, cluster_id, get_local_date(now))}
    units = members.intersection(addressees.units or members)
    if addressees.things or addressees.matter:
        book = load_snapshot(session, cluster_id, now)
        owing = {duty.unit_id for duty in book.duties if duty.is_among(addressees.things)}
        # A unit that has left may still owe a sheet, but gets no announcements.
        units = owing & units if text else owing.intersection(addressees.units or owing)
        if not text:  # her words replace the standard ones
            by = _find_office(me, cluster_id)
            for person in book.people:
                if person.unit_id in units:
                    _remind_person(session, book, person, addressees.things, stamp, now, by)
    _log_reminder(session, me, cluster_id, units, now)
    if units and text:
        draft = NewAnnouncement(stamp, text, units=frozenset(units))
        send_announcement(session, me, cluster_id, draft, now)
    return sorted(units)


def _remind_person(
    session: Session,
    book: ReminderSnapshot,
    person: Recipient,
    things: Sequence[str],
    stamp: str,
    now: datetime,
    by: Office,
) -> None:
    """Remind a person of these things; of a missing reply by the letter that has the answers."""
    unit_id = person.unit_id
    unanswered = [x for x in book.duties if x.unit_id == unit_id and x.missing_reply in things]
    if not unanswered:
        enqueue_manual_reminder(session, person, book.cluster_id, things, stamp, now, by)
    for duty in unanswered:
        enqueue_daytime_letters(
            session,
            now,
            "invitation-reminder",
            f"{stamp}:{duty.ref}:{unit_id}",
            [person.person_id],
            meeting=int(duty.ref),
            unit=unit_id,
        )
