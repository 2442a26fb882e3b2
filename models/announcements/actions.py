"""Send, correct, withdraw and confirm announcements, and remind units to confirm them."""

from dataclasses import dataclass
from datetime import datetime
from typing import Any

from sqlalchemy import delete
from sqlmodel import Session, col, select

from models.announcements.queries import (
    list_addressed_units,
    load_announcement,
    load_confirmations,
    map_queued_delivery_times,
)
from models.announcements.refusals import (
    AllConfirmed,
    AnnouncementWithdrawn,
    EmptyAnnouncement,
    NotAddressed,
    NotArrivedYet,
    NoUnitsChosen,
)
from models.announcements.tables import Announcement, AnnouncementRead, AnnouncementUnit
from models.people import access
from models.people.access import Actor, Right, list_own_unit_ids, make_draft_key
from models.people.outbox import (
    enqueue_daytime_letters,
    invalidate_screens,
    outdate_letters,
)
from models.people.queries.members import list_member_units, list_reachable_people
from models.scoring.actions.sheets.evidence import NewEvidence
from models.scoring.rules.evidence import clean_file_name
from models.shared.audit import write_audit_entry
from models.shared.dates import get_local_date
from models.shared.duties import make_duties_topic
from models.shared.refusals import RemindedToday
from models.shared.tables import insert_new
from models.shared.text import clean_lines, require_reason
from models.shared.topic_names import make_announcement_topic, make_cluster_topic

SAID_AT_MOST = 3000


@dataclass(frozen=True, slots=True)
class NewAnnouncement:
    """An announcement to send. `stamp` tells a person's drafts apart; `units` None means all."""

    stamp: str
    said: str = ""
    file: NewEvidence | None = None
    units: frozenset[int] | None = None


def clean_announcement_text(text: str) -> str:
    """Validate and return an announcement's text. Raises NothingTyped, TextTooLong."""
    return clean_lines(text, SAID_AT_MOST)


def send_announcement(
    session: Session, me: Actor, cluster_id: int, draft: NewAnnouncement, now: datetime
) -> int:
    """Send an announcement to all units or to some, and return its id.

    Who: the cluster's head. When: it has text or a file, and units. Does: stores it and queues a
    letter to everybody of these units who has joined, outside their quiet hours; the sender counts
    as having read it. Repeating the same draft changes nothing and returns the same id. Refuses:
    NotForYou, NotYourCluster, EmptyAnnouncement, TextTooLong, NoUnitsChosen.
    """
    access.require_right(me, cluster_id, Right.RUN)
    key = make_draft_key(me, draft.stamp)
    text = clean_announcement_text(draft.said) if draft.said else ""
    file = draft.file
    if not text and file is None:
        raise EmptyAnnouncement
    # A simultaneous press waits at this insert.
    new = insert_new(
        session,
        Announcement,
        cluster_id=cluster_id,
        draft=key,
        said=text,
        sha256=file.sha256 if file else "",
        file_name=clean_file_name(file.name) if file else "",
        file_kind=file.kind.value if file else "",
        by=me.person_id,
        at=now,
    )
    sent = session.exec(select(Announcement).where(Announcement.draft == key)).one()
    if new:
        _deliver_announcement(session, me, sent, draft, now)
    return sent.id


def _deliver_announcement(
    session: Session, me: Actor, sent: Announcement, draft: NewAnnouncement, now: datetime
) -> None:
    cluster_id = sent.cluster_id
    sent_id = sent.id
    members = {unit.unit_id for unit in list_member_units(session, cluster_id, get_local_date(now))}
    units = frozenset(members if draft.units is None else members & draft.units)
    if not units:
        raise NoUnitsChosen
    for unit_id in sorted(units):
        session.add(AnnouncementUnit(announcement_id=sent_id, unit_id=unit_id))
    _store_confirmation(session, me, sent_id, units & list_own_unit_ids(me, cluster_id), now)
    people = list_reachable_people(session, cluster_id, units, get_local_date(now), me.person_id)
    enqueue_daytime_letters(
        session,
        now,
        "announcement",
        str(sent_id),
        people,
        announcement=sent_id,
        topic=make_announcement_topic(sent_id),
    )
    _log_change_of_announcement(
        session, me, cluster_id, sent_id, "announced", now, new={"units": sorted(units)}
    )
    _refresh_screens(session, me, cluster_id, sent_id)


def confirm_announcement(session: Session, me: Actor, announcement_id: int, now: datetime) -> bool:
    """Confirm an announcement for the actor's units, and return whether that is new.

    Who: anybody of a unit that it was sent to, whichever seat is active. When: it is not withdrawn.
    Does: stores who confirmed and when. Repeating it changes nothing. Refuses: NotYourCluster,
    NotAddressed, AnnouncementWithdrawn.
    """
    announcement = load_announcement(session, me, announcement_id)
    if announcement.withdrawn_at is not None:
        raise AnnouncementWithdrawn
    units = list_own_unit_ids(me, announcement.cluster_id) & list_addressed_units(
        session, announcement_id
    )
    if not units:
        raise NotAddressed
    if not _store_confirmation(session, me, announcement_id, units, now):
        return False
    _log_change_of_announcement(
        session, me, announcement.cluster_id, announcement_id, "confirmed", now, unit_id=min(units)
    )
    _refresh_screens(session, me, announcement.cluster_id, announcement_id)
    return True


# -- correcting, withdrawing and reminding ---------------------------------------------------------


def correct_announcement(
    session: Session, me: Actor, announcement_id: int, text: str, now: datetime, *, anew: bool
) -> bool:
    """Change the text of a sent announcement, and return whether it differs.

    Who: the cluster's head. When: it is not withdrawn. Does: edits the sent messages; with `anew`,
    asks all its units to confirm it again. The same text changes nothing. Refuses: NotForYou,
    NotYourCluster, AnnouncementWithdrawn, NothingTyped, TextTooLong.
    """
    row = _lock_announcement(session, me, announcement_id)
    words = clean_announcement_text(text)
    if row.said == words:
        return False
    old = row.said
    row.said = words
    row.corrected_at = now
    new = {"said": words, "anew": anew}
    _log_change_of_announcement(
        session, me, row.cluster_id, announcement_id, "corrected", now, old=old, new=new
    )
    if anew:
        _ask_anew(session, me, row, now)
    _edit_messages(session, announcement_id)
    _refresh_screens(session, me, row.cluster_id, announcement_id)
    return True


def _ask_anew(session: Session, me: Actor, row: Announcement, now: datetime) -> None:
    """Delete the confirmations of the old text, and ask the units to confirm the new one."""
    number = row.id
    units = list_addressed_units(session, row.id)
    session.execute(delete(AnnouncementRead).where(col(AnnouncementRead.announcement_id) == number))
    _store_confirmation(session, me, number, units & list_own_unit_ids(me, row.cluster_id), now)
    people = list_reachable_people(
        session, row.cluster_id, units, get_local_date(now), me.person_id
    )
    people = [
        person_id
        for person_id in people
        if person_id not in map_queued_delivery_times(session, number, people)
    ]
    key = f"{number}:{now.isoformat()}"
    enqueue_daytime_letters(session, now, "announcement-again", key, people, announcement=number)


def withdraw_announcement(
    session: Session, me: Actor, announcement_id: int, why: str, now: datetime
) -> bool:
    """Withdraw a sent announcement; return False if it was withdrawn already.

    Who: the cluster's head. Does: edits the sent messages to say so, with the reason; nobody is
    asked to confirm it any more. Refuses: NotForYou, NotYourCluster, ReasonNeeded, TextTooLong.
    """
    announcement = load_announcement(session, me, announcement_id)
    access.require_right(me, announcement.cluster_id, Right.RUN)
    if announcement.withdrawn_at is not None:
        return False
    row = _lock_announcement(session, me, announcement_id)
    row.withdrawn_at = now
    row.withdrawn_why = require_reason(why)
    _log_change_of_announcement(
        session, me, row.cluster_id, announcement_id, "withdrawn", now, why=row.withdrawn_why
    )
    _edit_messages(session, announcement_id)
    _refresh_screens(session, me, row.cluster_id, announcement_id)
    return True


def _lock_announcement(session: Session, me: Actor, announcement_id: int) -> Announcement:
    """Load and lock an announcement for the head to change. Raises AnnouncementWithdrawn."""
    row = access.load_row(session, me, Announcement, announcement_id, Right.RUN, lock=True)
    if row.withdrawn_at is not None:
        raise AnnouncementWithdrawn
    return row


def _edit_messages(session: Session, announcement_id: int) -> None:
    """Mark the announcement's sent letters as stale, so that they are rewritten."""
    for kind in ("announcement", "announcement-again"):
        outdate_letters(session, kind, announcement_id)


def remind_units(session: Session, me: Actor, announcement_id: int, now: datetime) -> int:
    """Remind the units that have not confirmed, and return how many people are asked.

    Who: the cluster's head or secretary. When: some member unit has not confirmed. Does: queues a
    letter to each joined person of these units outside their quiet hours, at most one a day, except
    to those who have not received the announcement yet. Refuses: NotForYou, NotYourCluster,
    AnnouncementWithdrawn, AllConfirmed, NotArrivedYet, RemindedToday.
    """
    announcement = load_announcement(session, me, announcement_id)
    access.require_right(me, announcement.cluster_id, Right.REMIND)
    if announcement.withdrawn_at is not None:
        raise AnnouncementWithdrawn
    today = get_local_date(now)
    done = load_confirmations(session, announcement_id).keys()
    members = {unit.unit_id for unit in list_member_units(session, announcement.cluster_id, today)}
    owing = list_addressed_units(session, announcement_id) & members - done
    if not owing:
        raise AllConfirmed
    people = list_reachable_people(session, announcement.cluster_id, owing, today)
    coming = map_queued_delivery_times(session, announcement_id, people)
    if people and coming.keys() >= set(people):
        raise NotArrivedYet(min(coming.values()))
    people = [person_id for person_id in people if person_id not in coming]
    key = f"{announcement_id}:{today.isoformat()}"
    asked = enqueue_daytime_letters(
        session, now, "announcement-again", key, people, announcement=announcement_id
    )
    if not asked:
        raise RemindedToday
    _log_change_of_announcement(
        session,
        me,
        announcement.cluster_id,
        announcement_id,
        "reminded",
        now,
        new={"people": asked},
    )
    invalidate_screens(session, make_announcement_topic(announcement_id), but=me.chat)
    return asked


def _store_confirmation(
    session: Session, me: Actor, announcement_id: int, units: frozenset[int], now: datetime
) -> bool:
    """Store the actor's confirmation for these units, and return whether any is new."""
    session.flush()  # the announcement's own row comes before what refers to it
    new = [
        insert_new(
            session,
            AnnouncementRead,
            announcement_id=announcement_id,
            person_id=me.person_id,
            unit_id=unit_id,
            at=now,
        )
        for unit_id in sorted(units)
    ]
    return any(new)


def _log_change_of_announcement(
    session: Session,
    me: Actor,
    cluster_id: int,
    announcement_id: int,
    verb: str,
    now: datetime,
    **facts: Any,
) -> None:
    thing = f"announcement:{announcement_id}"
    facts |= {"person_id": me.person_id, "cluster_id": cluster_id}
    write_audit_entry(session, now, verb, thing, **facts)


def _refresh_screens(session: Session, me: Actor, cluster_id: int, announcement_id: int) -> None:
    """Invalidate the screens that show the announcement, and have the reminders rechecked.

    The alarm is left to a later transaction, since this one may already hold letters.
    """
    topics = (
        make_announcement_topic(announcement_id),
        make_cluster_topic(cluster_id),
        make_duties_topic(cluster_id),
    )
    invalidate_screens(session, *topics, but=me.chat)
