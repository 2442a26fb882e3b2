"""What an invited unit answers: it comes, sends somebody in its place, or asks to be excused.

Each answer carries the version of the meeting that it saw. A new time therefore asks everybody
again, and an old message cannot confirm a time that it never showed.
"""

from dataclasses import dataclass
from datetime import datetime
from typing import Any

from sqlmodel import Session

from models.meetings.actions.meeting import log_meeting_change
from models.meetings.queries.meeting import (
    choose_invited_unit,
    find_delegate_id,
    find_start_time,
    load_meeting,
)
from models.meetings.refusals import (
    AnswerAfterMeeting,
    DelegateNeeded,
    MeetingCancelled,
    MeetingMoved,
    MeetingNotCalled,
)
from models.meetings.rules import NAME_LIMIT, clean_reason, clean_substitute_name
from models.meetings.tables import Invitee, Meeting, Reply
from models.people.access import Actor
from models.people.outbox import enqueue_letters, invalidate_screens, recheck_reminders
from models.scoring.actions.sheets.evidence import NewEvidence
from models.scoring.rules.evidence import clean_file_name
from models.shared.dates import get_local_date
from models.shared.text import clean_line
from models.shared.topic_names import make_cluster_topic


@dataclass(frozen=True, slots=True)
class InvitationAnswer:
    """An answer to an invitation, with the substitute or the reason for absence, if any."""

    reply: Reply
    delegate: str = ""
    delegate_title: str = ""
    why: str = ""
    proof: NewEvidence | None = None
    """The authorisation's file."""


def answer_invitation(
    session: Session,
    me: Actor,
    meeting_id: int,
    given: InvitationAnswer,
    version: int,
    now: datetime,
    *,
    unit_id: int | None = None,
) -> bool:
    """Answer an invitation for one of the actor's units, and return whether anything changed.

    Who: anybody who speaks for an invited unit. When: the meeting is called, not cancelled and not
    begun; `version` is the one that was on screen. Does: replaces the earlier answer, updates the
    head's list, stops the reminders, and tells a new or a replaced substitute. Refuses:
    NotYourCluster, NotInvited, MeetingNotCalled, MeetingCancelled, AnswerAfterMeeting, MeetingMoved
    (the screen showed another time), DelegateNeeded, WhyNeeded, TextTooLong, HiddenCharacters.
    """
    meeting, row = lock_invitation(session, me, meeting_id, unit_id, now)
    if version < meeting.time_version:
        raise MeetingMoved(meeting.starts_at)
    wanted = _build_column_values(given, row)
    before = {name: getattr(row, name) for name in wanted}
    if wanted == before and row.seen_version >= meeting.time_version:
        return False
    for name, value in wanted.items():
        setattr(row, name, value)
    row.replied_by = me.person_id
    row.replied_at = now
    row.seen_version = meeting.version
    _tell_delegates(session, me, meeting, row, before["delegate"], now)
    log_meeting_change(
        session,
        me,
        meeting,
        "answered",
        now,
        unit_id=row.unit_id,
        old=_serialize_for_audit(before),
        new=_serialize_for_audit(wanted),
    )
    invalidate_screens(session, make_cluster_topic(meeting.cluster_id), but=me.chat)
    recheck_reminders(session, meeting.cluster_id, now)
    return True


def _tell_delegates(
    session: Session, me: Actor, meeting: Meeting, row: Invitee, before: str, now: datetime
) -> None:
    """Queue letters to the new substitute and to the replaced one, if they use the bot."""
    if row.delegate == before:
        return
    key = f"{meeting.id}:{row.unit_id}:{now.isoformat()}"
    about = {"meeting": meeting.id}
    about |= {"unit": row.unit_id}
    named, released = (
        _list_known_person(session, me, meeting, row, name, now) for name in (row.delegate, before)
    )
    enqueue_letters(session, now, "delegate-named", key, named, name=row.delegate, **about)
    enqueue_letters(session, now, "delegate-released", key, released, name=before, **about)


def _list_known_person(
    session: Session, me: Actor, meeting: Meeting, row: Invitee, name: str, now: datetime
) -> list[int]:
    """List the id of the unit's person with that name; empty if unknown, or the actor."""
    person_id = (
        find_delegate_id(session, meeting, row.unit_id, name, get_local_date(now)) if name else None
    )
    return [person_id] if person_id and person_id != me.person_id else []


def require_answerable(
    session: Session, me: Actor, meeting_id: int, now: datetime, *, unit_id: int | None = None
) -> None:
    """Check that the actor's unit can answer, before asking for a name or a reason.

    Raises NotYourCluster, NotInvited, MeetingNotCalled, MeetingCancelled, AnswerAfterMeeting.
    """
    lock_invitation(session, me, meeting_id, unit_id, now)


def attach_authorisation(
    session: Session,
    me: Actor,
    meeting_id: int,
    proof: NewEvidence,
    now: datetime,
    *,
    unit_id: int | None = None,
) -> None:
    """Attach the substitute's authorisation to the unit's answer, replacing an earlier file.

    Who: anybody who speaks for the unit. When: it sends somebody, and may still answer. Does: the
    head can fetch the file. The same file again changes nothing. Refuses: NotYourCluster,
    NotInvited, MeetingNotCalled, MeetingCancelled, AnswerAfterMeeting, DelegateNeeded.
    """
    meeting, row = lock_invitation(session, me, meeting_id, unit_id, now)
    if row.reply is not Reply.SUBSTITUTE:
        raise DelegateNeeded
    if row.authorisation == proof.sha256:
        return
    row.authorisation = proof.sha256
    row.authorisation_name = clean_file_name(proof.name)
    new = {"name": row.authorisation_name}
    log_meeting_change(session, me, meeting, "authorised", now, unit_id=row.unit_id, new=new)
    invalidate_screens(session, make_cluster_topic(meeting.cluster_id), but=me.chat)


def lock_invitation(
    session: Session, me: Actor, meeting_id: int, unit_id: int | None, now: datetime
) -> tuple[Meeting, Invitee]:
    """Share-lock the meeting, then lock the unit's invitation, always in this order."""
    meeting = load_meeting(session, me, meeting_id)
    meeting = session.get_one(
        Meeting, meeting_id, with_for_update={"read": True}, populate_existing=True
    )
    unit_id = choose_invited_unit(session, me, meeting, unit_id)
    if meeting.called_at is None:
        raise MeetingNotCalled
    if meeting.cancelled_at is not None:
        raise MeetingCancelled
    if find_start_time(meeting) <= now:
        raise AnswerAfterMeeting(find_start_time(meeting))
    row = session.get_one(
        Invitee, (meeting_id, unit_id), with_for_update=True, populate_existing=True
    )
    return meeting, row


def _build_column_values(given: InvitationAnswer, row: Invitee) -> dict[str, Any]:
    """Return the column values of an answer, clearing those of other kinds of answer."""
    values: dict[str, Any] = dict.fromkeys(
        ("delegate", "delegate_title", "why", "authorisation", "authorisation_name"), ""
    )
    if given.reply is Reply.EXCUSED:
        values["why"] = clean_reason(given.why)
    if given.reply is Reply.SUBSTITUTE:
        values["delegate"] = clean_substitute_name(given.delegate)
        title = given.delegate_title
        values["delegate_title"] = clean_line(title, NAME_LIMIT) if title.strip() else ""
        values |= _build_authorisation(given, row, values["delegate"])
    return values | {"reply": given.reply}


def _build_authorisation(given: InvitationAnswer, row: Invitee, delegate: str) -> dict[str, str]:
    """Return the columns of the new authorisation, or of the old one for the same substitute."""
    if given.proof is not None:
        name = clean_file_name(given.proof.name)
        return {"authorisation": given.proof.sha256, "authorisation_name": name}
    if row.delegate != delegate:
        return {}
    return {"authorisation": row.authorisation, "authorisation_name": row.authorisation_name}


def _serialize_for_audit(values: dict[str, Any]) -> dict[str, Any]:
    """Return an answer's values for the audit log, without empty ones and the file's hash."""
    return {name: value for name, value in values.items() if value and name != "authorisation"}
