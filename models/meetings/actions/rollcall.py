"""Roll call (*điểm danh*): units check in or are ticked in, and their stays are recorded.

Attendance is stored as one row for each stay, so the quorum at any moment can be queried.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from sqlalchemy import func
from sqlmodel import Session, select

from models.meetings.actions.checkpoint import send_checkpoint
from models.meetings.actions.meeting import invalidate_meeting_screens, log_meeting_change
from models.meetings.actions.stand_in_consent import put_requests_to_hall
from models.meetings.queries.begun_meeting import is_of_present_sitting
from models.meetings.queries.rollcall import list_stays, list_unit_stays
from models.meetings.refusals import (
    MeetingCancelled,
    MeetingEnded,
    MeetingNotCalled,
    NotInvited,
    NotKeepingRoll,
    ReopeningTooLate,
    RollNotOpened,
    RollOver,
    RollTooEarly,
    TooManyNotes,
)
from models.meetings.rules import (
    LONGEST_MEETING,
    REOPENED,
    compute_roll_call_end,
    compute_roll_call_start,
    is_among_guests,
    is_roll_current,
    split_guest_names,
)
from models.meetings.tables import Invitee, Meeting, Presence, Reply, can_reopen, is_written_up
from models.people import access
from models.people.access import Actor, Right
from models.people.outbox import enqueue_letters, recheck_reminders
from models.people.queries.members import list_reachable_people, list_representatives
from models.people.refusals import NotForYou, NotYourCluster
from models.people.tables import Role
from models.shared import audit_verbs
from models.shared.audit import Audit
from models.shared.dates import get_local_date
from models.shared.refusals import DateInPast
from models.shared.text import clean_line, clean_lines

# -- stays ----------------------------------------------------------------------------------------


@dataclass(frozen=True, slots=True)
class NotedStay:
    """A unit's stay after a check-in or check-out. `new` is False if nothing changed."""

    presence_id: int
    name: str
    came_at: datetime
    left_at: datetime | None
    new: bool
    is_named: bool = False
    """The unit had been ticked in, and the actor's name has now been added."""


def lock_called_meeting(
    session: Session, me: Actor, meeting_id: int, right: Right | None
) -> Meeting:
    """Lock and return a called meeting, so that nobody can check in while it is being ended.

    The row is read again, as the lock may have been waited for. Raises NotYourCluster, NotForYou,
    MeetingNotCalled, MeetingCancelled.
    """
    meeting = session.get(Meeting, meeting_id, with_for_update=True, populate_existing=True)
    if meeting is None:
        raise NotYourCluster
    if right is None:
        access.get_seat(me, meeting.cluster_id)
    else:
        me = me.grant_meeting_chair_rights(meeting_id)
        access.require_right(me, meeting.cluster_id, right, meeting.year)
    if meeting.called_at is None:
        raise MeetingNotCalled
    if meeting.cancelled_at is not None:
        raise MeetingCancelled
    return meeting


def lock_ongoing_meeting(
    session: Session, me: Actor, meeting_id: int, right: Right | None
) -> Meeting:
    """Lock and return a called meeting that has not ended.

    Raises MeetingEnded, and what `lock_called_meeting` raises.
    """
    meeting = lock_called_meeting(session, me, meeting_id, right)
    if meeting.closed_at is not None:
        raise MeetingEnded(meeting.closed_at)
    return meeting


def find_check_in_window(meeting: Meeting) -> tuple[datetime, datetime]:
    """Return when the roll call was first opened, and until when people may check in.

    Raises RollNotOpened if it was never opened, or the meeting has been postponed far since.
    """
    opened_at = meeting.roll_opened_at
    until = meeting.roll_until
    if opened_at is None or until is None or not is_roll_current(opened_at, meeting.starts_at):
        raise RollNotOpened
    return opened_at, until


def find_stay(session: Session, meeting: Meeting, presence_id: int) -> Presence | None:
    """Return a stay at this meeting; None if it was deleted or belongs to another meeting."""
    stay = session.get(Presence, presence_id)
    return stay if stay is not None and stay.meeting_id == meeting.id else None


def begin_stay(
    session: Session,
    me: Actor,
    meeting: Meeting,
    unit_id: int,
    before: int,
    name: str,
    now: datetime,
    *,
    own: bool,
) -> NotedStay:
    """Begin a unit's stay, unless it is present already. The caller has checked the right.

    `own` means that the actor checks in personally. `before` is the number of the unit's stays that
    the actor had seen, so that an old button cannot check it in again. Raises RollNotOpened.
    """
    opened_at, _ = find_check_in_window(meeting)
    stays = list_unit_stays(session, meeting.id, unit_id)
    if stays and (stays[-1].left_at is None or len(stays) != before):
        return _describe_stay(stays[-1], new=False)
    # A clock that has stepped back must not bring anybody in before roll call, or before they left.
    came_at = max([now, opened_at, *(stay.left_at for stay in stays if stay.left_at)])
    stay = Presence(
        meeting_id=meeting.id,
        unit_id=unit_id,
        person_id=me.person_id if own else None,
        name=name,
        came_at=came_at,
        by=me.person_id,
    )
    _add_stays(session, me, meeting, [stay], now)
    return _describe_stay(stay, new=True)


def _add_stays(
    session: Session, me: Actor, meeting: Meeting, stays: Sequence[Presence], now: datetime
) -> None:
    session.add_all(stays)
    session.flush()  # the screen that follows names a stay by its id
    for stay in stays:
        _log_stay(session, me, meeting, stay, "came", now, new=serialize_stay(stay))
    _announce_roll(session, me, meeting, now)
    # A unit that has come no longer needs to answer the invitation.
    recheck_reminders(session, meeting.cluster_id, now)


def end_stay(
    session: Session, me: Actor, meeting: Meeting, stay: Presence | None, now: datetime
) -> NotedStay | None:
    """End a stay; one that has ended keeps its time. Return None if `stay` is None.

    The caller has checked the right, and that the meeting has not ended.
    """
    if stay is None:
        return None
    if stay.left_at is not None:
        return _describe_stay(stay, new=False)
    stay.left_at = max(now, stay.came_at)  # the clock may have stepped back
    note_stay(session, me, meeting, stay, "left", now, new=serialize_stay(stay))
    return _describe_stay(stay, new=True)


def _describe_stay(stay: Presence, *, new: bool) -> NotedStay:
    return NotedStay(stay.id, stay.name, stay.came_at, stay.left_at, new)


def strike_stay(
    session: Session, me: Actor, meeting: Meeting, stay: Presence, now: datetime
) -> None:
    """Delete a stay that was recorded by mistake or for another day; the audit log keeps it.

    The caller has checked the right.
    """
    strike_stays(session, me, meeting, [stay], now)


def strike_stays(
    session: Session, me: Actor, meeting: Meeting, stays: Sequence[Presence], now: datetime
) -> None:
    """Do `strike_stay` for several stays."""
    for stay in stays:
        _log_stay(session, me, meeting, stay, "struck", now, old=serialize_stay(stay))
    _announce_roll(session, me, meeting, now)
    for stay in stays:
        session.delete(stay)


def serialize_stay(stay: Presence) -> dict[str, str | None]:
    """Serialize a stay for the audit log."""
    left = stay.left_at.isoformat() if stay.left_at else None
    return {"name": stay.name, "came_at": stay.came_at.isoformat(), "left_at": left}


def note_stay(
    session: Session,
    me: Actor,
    meeting: Meeting,
    stay: Presence,
    verb: str,
    now: datetime,
    **values: object,
) -> None:
    """Log a change to a stay, and bring the screens and requests that rest on it up to date."""
    _log_stay(session, me, meeting, stay, verb, now, **values)
    _announce_roll(session, me, meeting, now)


def _log_stay(
    session: Session,
    me: Actor,
    meeting: Meeting,
    stay: Presence,
    verb: str,
    now: datetime,
    **values: object,
) -> None:
    log_meeting_change(
        session, me, meeting, verb, now, part=f"unit:{stay.unit_id}", unit_id=stay.unit_id, **values
    )


def _announce_roll(session: Session, me: Actor, meeting: Meeting, now: datetime) -> None:
    put_requests_to_hall(session, meeting, now)
    invalidate_meeting_screens(session, me, meeting)


# -- opening and closing ---------------------------------------------------------------------------


def open_roll(
    session: Session, me: Actor, meeting_id: int, until: datetime | None, now: datetime
) -> None:
    """Open or reopen the roll call, so that units can check in until `until` (None: all day).

    Who: the cluster's head. When: from an hour before a called meeting until its day ends. Does:
    opens the window or moves its end, and tells the people of the absent units. Repeating the same
    end changes nothing. Refuses: NotForYou, NotYourCluster, MeetingNotCalled, MeetingCancelled,
    MeetingEnded, RollTooEarly, RollOver, DateInPast.
    """
    meeting = lock_ongoing_meeting(session, me, meeting_id, Right.RUN)
    if now < compute_roll_call_start(meeting.starts_at):
        raise RollTooEarly(compute_roll_call_start(meeting.starts_at))
    last = compute_roll_call_end(meeting.starts_at, meeting.ends_at)
    if now >= last or is_written_up(meeting):
        raise RollOver(min(last, now))
    until = min(until or last, last)
    if until <= now:
        raise DateInPast(until)
    since = _begin_roll_call(session, me, meeting, now)
    if (meeting.roll_opened_at, meeting.roll_until) == (since, until):
        return
    old = meeting.roll_until
    meeting.is_held_on_paper = False
    meeting.roll_opened_at = since
    meeting.roll_until = until
    _note_window(session, me, meeting, audit_verbs.ROLL_OPENED, old, now)
    _tell_absent_units(session, me, meeting, until, now)
    invalidate_meeting_screens(session, me, meeting)
    recheck_reminders(session, meeting.cluster_id, now)


def _begin_roll_call(session: Session, me: Actor, meeting: Meeting, now: datetime) -> datetime:
    """Return when this roll call was first opened; delete the stays from before a postponement."""
    opened_at = meeting.roll_opened_at
    if opened_at is None or is_roll_current(opened_at, meeting.starts_at):
        return opened_at or now
    for stay in list_stays(session, meeting.id):
        strike_stay(session, me, meeting, stay, now)
    return now


def _tell_absent_units(
    session: Session, me: Actor, meeting: Meeting, until: datetime, now: datetime
) -> None:
    """Tell the people of the absent units, except the actor, that the roll call is open."""
    invited = session.exec(select(Invitee).where(Invitee.meeting_id == meeting.id)).all()
    units = frozenset(row.unit_id for row in invited) - _list_present_unit_ids(session, meeting)
    today = get_local_date(now)
    people = list_reachable_people(session, meeting.cluster_id, units, today, me.person_id)
    # A leader who has sent somebody would check the unit in from her office.
    if sending := {row.unit_id for row in invited if row.proxy_id in people}:
        asked = {
            speaker.person_id
            for speaker in list_representatives(session, meeting.cluster_id, today)
            if speaker.unit_id in units
            and not (speaker.unit_id in sending and speaker.role == Role.LEADER)
        }
        people = [person for person in people if person in asked]
    stamp = until.isoformat()
    key = f"{meeting.id}:{meeting.time_version}:{stamp}"
    enqueue_letters(session, now, "roll-open", key, people, meeting=meeting.id, until=stamp)


def close_roll(session: Session, me: Actor, meeting_id: int, now: datetime) -> None:
    """Close the roll call, so that later arrivals must be ticked in.

    Who: the cluster's head. When: the roll call has been opened. Repeating it changes nothing.
    Refuses: NotForYou, NotYourCluster, MeetingNotCalled, MeetingCancelled, MeetingEnded,
    RollNotOpened.
    """
    meeting = lock_ongoing_meeting(session, me, meeting_id, Right.RUN)
    opened_at, old = find_check_in_window(meeting)
    if old <= now:
        return
    meeting.roll_until = max(now, opened_at)
    _note_window(session, me, meeting, "roll-closed", old, now)
    invalidate_meeting_screens(session, me, meeting)


def end_meeting(session: Session, me: Actor, meeting_id: int, now: datetime) -> None:
    """End the meeting, close its roll call, freeze its attendance list and send its checkpoint.

    Who: the cluster's head. When: from an hour before a called meeting on. Repeating it changes
    nothing. Refuses: NotForYou, NotYourCluster, MeetingNotCalled, MeetingCancelled, RollTooEarly.
    """
    meeting = lock_called_meeting(session, me, meeting_id, Right.RUN)
    if meeting.closed_at is not None:
        return
    if now < compute_roll_call_start(meeting.starts_at):
        raise RollTooEarly(compute_roll_call_start(meeting.starts_at))
    # A clock that has stepped back must not end the meeting before what happened in it.
    meeting.closed_at = max(now, _find_last_event(session, meeting) or now)
    if meeting.roll_until is not None:
        meeting.roll_until = min(meeting.roll_until, meeting.closed_at)
    present = len(_list_present_unit_ids(session, meeting))
    new = {"at": meeting.closed_at.isoformat(), "present": present}
    if _was_left_open(session, meeting, now):
        new["was_left_open"] = True
    log_meeting_change(session, me, meeting, audit_verbs.MEETING_ENDED, now, new=new)
    invalidate_meeting_screens(session, me, meeting)
    send_checkpoint(session, meeting, now)
    recheck_reminders(session, meeting.cluster_id, now)


def _was_left_open(session: Session, meeting: Meeting, now: datetime) -> bool:
    """Say whether the roll call, or the last reopening, lies further back than a meeting lasts."""
    reopenings = select(func.max(Audit.at)).where(
        is_of_present_sitting(meeting.id), Audit.verb == REOPENED
    )
    began_at = session.exec(reopenings).one() or meeting.roll_opened_at
    return began_at is not None and now >= began_at + LONGEST_MEETING


def get_right_to_reopen(me: Actor, meeting_id: int) -> Right:
    """Return the right by which the actor may reopen a meeting: a deputy's own is enough."""
    has_chaired = any(seat.chairs and seat.chairs.meeting_id == meeting_id for seat in me.seats)
    return Right.TAKE_CHAIR if has_chaired else Right.RUN


def resume_meeting(session: Session, me: Actor, meeting_id: int, now: datetime) -> None:
    """Let a closed meeting go on, beginning with a new roll call; its minutes say so.

    Who: the head, or the deputy who chaired. When: on the day of its closing. What the closing
    published or recorded stays. Repeating it changes nothing. Refuses: NotForYou, NotYourCluster,
    MeetingNotCalled, MeetingCancelled, ReopeningTooLate.
    """
    meeting = lock_called_meeting(session, me, meeting_id, get_right_to_reopen(me, meeting_id))
    if meeting.closed_at is None:
        return
    if not can_reopen(meeting, now):
        raise ReopeningTooLate
    log_meeting_change(session, me, meeting, REOPENED, now, old=meeting.closed_at.isoformat())
    for stay in list_stays(session, meeting.id):
        stay.left_at = stay.left_at or meeting.closed_at
    meeting.closed_at = None
    invalidate_meeting_screens(session, me, meeting)
    recheck_reminders(session, meeting.cluster_id, now)


# -- checking in and out ---------------------------------------------------------------------------


def check_in(
    session: Session, me: Actor, meeting_id: int, unit_id: int, before: int, now: datetime
) -> NotedStay:
    """Check the actor's unit in at a meeting.

    Who: anybody who speaks for an invited unit. When: the roll call is open. Does: begins the
    unit's stay, unless it is present already; if it was ticked in, adds the actor's name. `before`
    is the number of its stays that the actor had seen, so that an old button cannot check it in
    again. Refuses: NotYourCluster, NotInvited, MeetingNotCalled, MeetingCancelled, MeetingEnded,
    RollNotOpened, RollOver, TextTooLong.
    """
    meeting = _load_own_meeting(session, me, meeting_id, unit_id)
    _, until = find_check_in_window(meeting)
    if now >= until:
        raise RollOver(until)
    noted = begin_stay(session, me, meeting, unit_id, before, me.name, now, own=True)
    stay = session.get_one(Presence, noted.presence_id)
    if stay.person_id or stay.left_at or is_among_guests(me.name, stay.name):
        return noted
    is_named = _rename_stay(session, me, meeting, stay, _add_guests(stay.name, me.name), now)
    return replace(noted, name=stay.name, is_named=is_named)


def check_out(
    session: Session, me: Actor, meeting_id: int, unit_id: int, presence_id: int, now: datetime
) -> NotedStay | None:
    """Check the actor's unit out before the meeting ends.

    Who: anybody who speaks for the unit. When: it is there, the meeting goes on. Does: ends that
    stay; a stay that has ended keeps its time. Refuses: NotYourCluster, NotInvited,
    MeetingNotCalled, MeetingCancelled, MeetingEnded, RollNotOpened.
    """
    meeting = _load_own_meeting(session, me, meeting_id, unit_id)
    find_check_in_window(meeting)
    stay = find_stay(session, meeting, presence_id)
    mine = stay if stay is not None and stay.unit_id == unit_id else None
    return end_stay(session, me, meeting, mine, now)


def _load_own_meeting(session: Session, me: Actor, meeting_id: int, unit_id: int) -> Meeting:
    meeting = lock_ongoing_meeting(session, me, meeting_id, None)
    mine = access.speaks_for(me, meeting.cluster_id, unit_id)
    if not mine or session.get(Invitee, (meeting_id, unit_id)) is None:
        raise NotInvited
    return meeting


def _list_present_unit_ids(session: Session, meeting: Meeting) -> set[int]:
    stays = list_stays(session, meeting.id)
    return {stay.unit_id for stay in stays if stay.left_at is None}


def _find_last_event(session: Session, meeting: Meeting) -> datetime | None:
    stays = list_stays(session, meeting.id)
    moments = [moment for stay in stays for moment in (stay.came_at, stay.left_at)]
    return max(filter(None, (*moments, meeting.roll_opened_at)), default=None)


# -- the audit log and the cards ------------------------------------------------------------------


def _note_window(
    session: Session,
    me: Actor,
    meeting: Meeting,
    verb: str,
    old: datetime | None,
    now: datetime,
) -> None:
    new = meeting.roll_until.isoformat() if meeting.roll_until else None
    log_meeting_change(
        session, me, meeting, verb, now, old=old.isoformat() if old else None, new=new
    )


# -- keeping the list, as head or secretary --------------------------------------------------------


NAME_LIMIT = 120
NOTE_AT_MOST = 8000
NOTES_AT_MOST = 100


def mark_unit_present(
    session: Session, me: Actor, meeting_id: int, unit_id: int, before: int, now: datetime
) -> NotedStay:
    """Record a unit as present, for example if it has no phone at hand or comes late.

    Who: the units of the cluster's head and secretary. When: the roll call has been opened once,
    and the meeting has not ended. Does: begins the unit's stay like `check_in`, under the
    substitute's name if one was named, else under the actor's for their own unit. Refuses:
    NotYourCluster, NotKeepingRoll, NotInvited, MeetingNotCalled, MeetingCancelled, MeetingEnded,
    RollNotOpened.
    """
    meeting = _lock_called_meeting(session, me, meeting_id)
    invitee = session.get(Invitee, (meeting_id, unit_id))
    if invitee is None:
        raise NotInvited
    name = _name_attendee(me, meeting, invitee)
    return begin_stay(session, me, meeting, unit_id, before, name, now, own=False)


def mark_units_present(
    session: Session, me: Actor, meeting_id: int, unit_ids: Sequence[int], now: datetime
) -> None:
    """Do `mark_unit_present` for those of these invited units that have had no stay yet."""
    meeting = _lock_called_meeting(session, me, meeting_id)
    opened_at, _ = find_check_in_window(meeting)
    noted = {stay.unit_id for stay in list_stays(session, meeting_id)}
    invitees = {
        x.unit_id: x for x in session.exec(select(Invitee).filter_by(meeting_id=meeting_id))
    }
    stays = [
        Presence(
            meeting_id=meeting_id,
            unit_id=unit_id,
            person_id=None,
            name=_name_attendee(me, meeting, invitees[unit_id]),
            came_at=max(now, opened_at),
            by=me.person_id,
        )
        for unit_id in unit_ids
        if unit_id not in noted
    ]
    if stays:
        _add_stays(session, me, meeting, stays, now)


def _name_attendee(me: Actor, meeting: Meeting, invitee: Invitee) -> str:
    if invitee.reply is Reply.SUBSTITUTE:
        return invitee.delegate
    return me.name if access.speaks_for(me, meeting.cluster_id, invitee.unit_id) else ""


def mark_unit_departed(
    session: Session, me: Actor, meeting_id: int, presence_id: int, now: datetime
) -> NotedStay | None:
    """Record that a unit leaves before the end; a stay that has ended keeps its time.

    Who, when: as `mark_unit_present`. Refuses: NotYourCluster, NotKeepingRoll, MeetingNotCalled,
    MeetingCancelled, MeetingEnded, RollNotOpened.
    """
    meeting = _lock_called_meeting(session, me, meeting_id)
    return end_stay(session, me, meeting, find_stay(session, meeting, presence_id), now)


def name_guest(
    session: Session,
    me: Actor,
    meeting_id: int,
    presence_id: int,
    name: str,
    now: datetime,
    *,
    more: bool = False,
) -> bool:
    """Name who attends for a unit, for the list and the minutes; return whether that is new.

    Who, when: as `mark_unit_present`. With `more`, the name is added to the existing ones.
    Refuses: as `mark_unit_departed`, and NothingTyped, TextTooLong, HiddenCharacters.
    """
    meeting = _lock_called_meeting(session, me, meeting_id)
    guest_name = clean_line(name, NAME_LIMIT)
    stay = find_stay(session, meeting, presence_id)
    if stay is None:
        return False
    names = _add_guests(stay.name, guest_name) if more else guest_name
    return _rename_stay(session, me, meeting, stay, names, now)


def _add_guests(names: str, others: str) -> str:
    return clean_line(
        "; ".join(dict.fromkeys((*split_guest_names(names), *split_guest_names(others)))),
        NAME_LIMIT,
    )


def _rename_stay(
    session: Session, me: Actor, meeting: Meeting, stay: Presence, names: str, now: datetime
) -> bool:
    if stay.name == names:
        return False
    note_stay(session, me, meeting, stay, audit_verbs.ATTENDEE_NAMED, now, old=stay.name, new=names)
    stay.name = names
    return True


def add_discussion_note(
    session: Session, me: Actor, meeting_id: int, text: str, now: datetime
) -> None:
    """Append a note of the discussion, for the minutes.

    Who: as `mark_unit_present`. When: the roll call has been opened once; also after the meeting.
    Repeating the last note changes nothing.
    Refuses: NotYourCluster, NotKeepingRoll, MeetingNotCalled,
    MeetingCancelled, RollNotOpened, NothingTyped, TextTooLong, TooManyNotes.
    """
    meeting = _lock_called_meeting(session, me, meeting_id, lock_called_meeting)
    remark = clean_lines(text, NOTE_AT_MOST)
    if meeting.discussion[-1:] == [remark]:
        return
    if len(meeting.discussion) >= NOTES_AT_MOST:
        raise TooManyNotes(NOTES_AT_MOST)
    meeting.discussion = [*meeting.discussion, remark]
    log_meeting_change(session, me, meeting, "said", now, new=remark)
    invalidate_meeting_screens(session, me, meeting)


def remove_discussion_note(
    session: Session, me: Actor, meeting_id: int, number: int, now: datetime
) -> None:
    """Remove the last note of the discussion; the audit log keeps it.

    Nothing changes unless there are still `number` notes, as were on screen. Rights and refusals
    are those of `add_discussion_note`.
    """
    meeting = _lock_called_meeting(session, me, meeting_id, lock_called_meeting)
    if number != len(meeting.discussion) or not number:
        return
    old = meeting.discussion[-1]
    meeting.discussion = meeting.discussion[:-1]
    log_meeting_change(session, me, meeting, "said no more", now, old=old)
    invalidate_meeting_screens(session, me, meeting)


def delete_stay(
    session: Session, me: Actor, meeting_id: int, presence_id: int, now: datetime
) -> bool:
    """Delete a stay that was recorded by mistake, and return whether it existed.

    The audit log keeps it. Rights and refusals are those of `mark_unit_departed`.
    """
    meeting = _lock_called_meeting(session, me, meeting_id)
    stay = find_stay(session, meeting, presence_id)
    if stay is None:
        return False
    strike_stay(session, me, meeting, stay, now)
    recheck_reminders(session, meeting.cluster_id, now)
    return True


def _lock_called_meeting(
    session: Session,
    me: Actor,
    meeting_id: int,
    lock: Callable[..., Meeting] = lock_ongoing_meeting,
) -> Meeting:
    """Lock a meeting whose roll has been called, for the head or the secretary."""
    try:
        meeting = lock(session, me, meeting_id, Right.REMIND)
    except NotForYou:
        raise NotKeepingRoll from None
    find_check_in_window(meeting)
    return meeting
