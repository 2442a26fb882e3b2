"""An answer to an invitation also says who casts the unit's votes at the meeting."""

from datetime import datetime
from random import Random

from sqlalchemy import delete
from sqlmodel import Session, col, select

from models.meetings.actions import invitation_reply
from models.meetings.actions.meeting import log_meeting_change
from models.meetings.queries.meeting import find_unit_person, load_meeting, lock_editable_meeting
from models.meetings.refusals import DelegateNeeded
from models.meetings.rules import clean_substitute_name
from models.meetings.tables import Invitee, Meeting, Reply
from models.people.access import Actor, Right, require_right
from models.people.actions.consent import withdraw_requests
from models.people.actions.mandates import close_mandate, create_invitation, create_seat
from models.people.actions.person_names import rename_person
from models.people.actions.seat_notices import Cause, announce_end, record_voter
from models.people.outbox import enqueue_letters, invalidate_screens
from models.people.queries.members import find_namesake, list_representatives
from models.people.refusals import NotForYou
from models.people.tables import Cluster, Mandate, Role
from models.shared.dates import get_local_date
from models.shared.topic_names import make_cluster_topic
from models.voting.actions.agenda import is_second_vote, is_unit_leader
from models.voting.queries.conferences.substitute_seats import SEAT_MADE, find_delegate_seat
from models.voting.queries.conferences.substitutes import find_renamable_delegate
from models.voting.queries.motion import find_voting_leader
from models.voting.tables import ReviewSession, Substitute


def answer_invitation(
    session: Session,
    me: Actor,
    meeting_id: int,
    given: invitation_reply.InvitationAnswer,
    version: int,
    now: datetime,
    *,
    unit_id: int | None = None,
) -> None:
    """Answer an invitation, and give a substitute the unit's vote unless the leader keeps it.

    Who, when, refuses: as `answer_invitation`. Does: also tells the leader if somebody else named
    the substitute. Somebody who speaks for another unit, too, gets the vote only from the leader.
    A seat that was made for a substitute ends when the answer no longer names its holder.
    """
    meeting, row = invitation_reply.lock_invitation(session, me, meeting_id, unit_id, now)
    delegate = row.delegate
    invitation_reply.answer_invitation(
        session, me, meeting_id, given, version, now, unit_id=row.unit_id
    )
    if row.delegate != delegate:
        _end_dropped_seat(session, me, meeting, row, now)
    if row.delegate != delegate or row.proxy_id is None:
        _assign_vote(session, me, meeting, row, now)


def correct_delegate_name(
    session: Session, me: Actor, meeting_id: int, unit_id: int, typed: str, now: datetime
) -> bool:
    """Correct a substitute's name in the answer and on the seat; the code stays valid.

    Who: the unit's leader. When: the unit may still answer. Returns False and changes nothing if
    there is no unclaimed seat for this answer, or the name is a colleague's. Refuses: NotForYou,
    and as `invited.lock_invitation` and `clean_substitute_name`.
    """
    meeting, row = invitation_reply.lock_invitation(session, me, meeting_id, unit_id, now)
    if not is_unit_leader(me, meeting.cluster_id, unit_id):
        raise NotForYou
    name = clean_substitute_name(typed)
    seat = find_renamable_delegate(session, meeting, unit_id, row.delegate, now)
    people = list_representatives(session, meeting.cluster_id, get_local_date(now), unit_id=unit_id)
    if seat is None or find_namesake((person for person in people if person != seat), name):
        return False
    rename_person(session, me, seat.person_id, name, now)
    row.delegate = name
    invalidate_screens(session, make_cluster_topic(meeting.cluster_id), but=me.chat)
    return True


def keep_or_give_vote(
    session: Session,
    me: Actor,
    meeting_id: int,
    unit_id: int,
    now: datetime,
    *,
    keeps: bool,
) -> None:
    """Say whether the leader keeps the unit's vote while a substitute attends.

    Who: the unit's leader. When: the unit sends somebody, and may still answer. Does: tells the
    substitute. The choice outlasts later answers. The same again changes nothing. Refuses:
    NotForYou, DelegateNeeded, and what `invited.require_answerable` does.
    """
    meeting, row = invitation_reply.lock_invitation(session, me, meeting_id, unit_id, now)
    if not is_unit_leader(me, meeting.cluster_id, unit_id):
        raise NotForYou
    if row.reply is not Reply.SUBSTITUTE:
        raise DelegateNeeded
    before = row.proxy_id
    row.leader_votes = keeps
    _assign_vote(session, me, meeting, row, now)
    if row.proxy_id != before:
        key = f"{meeting.id}:{unit_id}:{now.isoformat()}"
        told = [before or row.proxy_id or 0]
        enqueue_letters(
            session,
            now,
            "delegate-named",
            f"{key}:{keeps:d}",
            told,
            meeting=meeting.id,
            unit=unit_id,
            name=row.delegate,
        )
    invalidate_screens(session, make_cluster_topic(meeting.cluster_id), but=me.chat)


def invite_delegate(
    session: Session, me: Actor, meeting_id: int, unit_id: int, now: datetime, rng: Random
) -> tuple[int, str] | None:
    """Return a seat and a code for a unit's substitute; None for one who has joined, or a leader.

    Who: the unit's leader, or its year's head. When: the meeting lies ahead. Does: adds a
    substitute's seat unless the unit has somebody of that name, and gives it the vote that the
    answer gave. The code needs consent as `list_guarded_units` says. Refuses: DelegateNeeded, and
    as `invited.lock_invitation` (the leader) or `lock_editable_meeting` (anybody else).
    """
    meeting = load_meeting(session, me, meeting_id)
    cluster_id = meeting.cluster_id
    today = get_local_date(now)
    if is_unit_leader(me, cluster_id, unit_id):
        meeting, _ = invitation_reply.lock_invitation(session, me, meeting_id, unit_id, now)
    else:
        require_right(me, cluster_id, Right.INVITE, meeting.year)
        meeting = lock_editable_meeting(session, me, meeting_id, now)
    row = session.get(Invitee, (meeting_id, unit_id), with_for_update=True, populate_existing=True)
    if row is None or row.reply is not Reply.SUBSTITUTE:
        raise DelegateNeeded
    known = find_namesake(
        list_representatives(session, cluster_id, today, unit_id=unit_id), row.delegate
    )
    if known and (known.joined or known.role == Role.LEADER):
        return None
    if known:
        mandate_id = known.mandate_id
    else:
        mandate_id = create_seat(
            session,
            me,
            session.get_one(Cluster, cluster_id),
            unit_id,
            row.delegate,
            Role.SUBSTITUTE,
            now,
            today,
        )
        log_meeting_change(session, me, meeting, SEAT_MADE, now, unit_id=unit_id, new=mandate_id)
        _assign_vote(session, me, meeting, row, now)
        invalidate_screens(session, make_cluster_topic(cluster_id), but=me.chat)
    return mandate_id, create_invitation(session, None, mandate_id, now, rng, made_by=me.person_id)


def _end_dropped_seat(
    session: Session, me: Actor, meeting: Meeting, row: Invitee, now: datetime
) -> None:
    """End the seat that was made for an earlier answer, with its codes and waiting requests."""
    cluster_id = meeting.cluster_id
    today = get_local_date(now)
    seat = find_delegate_seat(session, meeting, row.unit_id, today)
    if seat is None or find_namesake([seat], row.delegate):
        return
    mandate = session.get_one(
        Mandate, seat.mandate_id, with_for_update=True, populate_existing=True
    )
    cause = Cause(now, me.person_id)
    withdraw_requests(session, mandate, now)
    close_mandate(session, mandate, cause, today)
    announce_end(session, mandate, cause)
    invalidate_screens(session, make_cluster_topic(cluster_id), but=me.chat)


def _assign_vote(
    session: Session, me: Actor, meeting: Meeting, row: Invitee, now: datetime
) -> None:
    proxy = _choose_proxy(session, me, meeting, row, now)
    cluster_id = meeting.cluster_id
    today = get_local_date(now)
    if proxy == row.proxy_id:
        return
    log_meeting_change(
        session, me, meeting, "voter-named", now, unit_id=row.unit_id, old=row.proxy_id, new=proxy
    )
    row.proxy_id = proxy
    sessions = select(ReviewSession.id).where(ReviewSession.meeting_id == meeting.id)
    session.execute(
        delete(Substitute).where(
            col(Substitute.unit_id) == row.unit_id, col(Substitute.session_id).in_(sessions)
        )
    )
    how = "proxy" if proxy else "proxy-ended"
    cause = Cause(now, me.person_id, None)
    record_voter(session, cluster_id, row.unit_id, how, today, cause)
    invalidate_screens(session, make_cluster_topic(cluster_id), but=me.chat)
    if proxy and not is_unit_leader(me, cluster_id, row.unit_id):
        people = list_representatives(session, cluster_id, today, unit_id=row.unit_id)
        leaders = [
            speaker.person_id
            for speaker in people
            if speaker.role == Role.LEADER and speaker.joined
        ]
        key = f"{meeting.id}:{row.unit_id}:{now.isoformat()}"
        enqueue_letters(
            session,
            now,
            "delegate-votes",
            key,
            leaders,
            meeting=meeting.id,
            unit=row.unit_id,
            name=row.delegate,
        )


def _choose_proxy(
    session: Session, me: Actor, meeting: Meeting, row: Invitee, now: datetime
) -> int | None:
    if row.leader_votes or not row.delegate:
        return None
    cluster_id = meeting.cluster_id
    unit_id = row.unit_id
    person_id = find_unit_person(session, meeting, unit_id, row.delegate, get_local_date(now))
    if person_id is None or person_id == find_voting_leader(session, cluster_id, unit_id, now):
        return None
    return None if is_second_vote(session, me, cluster_id, unit_id, person_id, now) else person_id
