"""Prepare, change, call and cancel meetings, and tell the invited units."""

from collections.abc import Iterator, Sequence
from datetime import datetime, time, timedelta

from sqlmodel import Session, col, select

from models.criteria.queries import find_current, get_cached_table
from models.meetings.queries.begun_meeting import START_UNDONE
from models.meetings.queries.meeting import (
    find_start_time,
    has_begun,
    list_invited_ids,
    load_meeting,
    lock_cancellable_meeting,
    lock_editable_meeting,
    lock_meeting_for_changes,
)
from models.meetings.queries.meeting_year import choose_meeting_year
from models.meetings.refusals import (
    MeetingCancelled,
    MeetingChanged,
    MeetingNotCalled,
    MeetingOfNobody,
    MeetingStarted,
    PapersFull,
)
from models.meetings.rules import (
    MAY_BE_EMPTY,
    PAPERS_AT_MOST,
    TIMES,
    TOLD,
    USUAL_SHARE,
    Changes,
    MeetingField,
    Value,
    add_implied_changes,
    check_times,
    clean_meeting_text,
    clean_reason,
    compute_usual_answer_deadline,
    is_soon,
)
from models.meetings.tables import Invitee, Meeting, MeetingKind, MeetingPaper, Presence, Reply
from models.people import access
from models.people.access import Actor, Right
from models.people.actions.audit_log import log_action
from models.people.outbox import (
    enqueue_group_news,
    enqueue_letter_at,
    enqueue_letters,
    invalidate_screens,
    recheck_reminders,
)
from models.people.queries.members import list_member_units, list_representatives
from models.people.tables import Cluster, Role
from models.scoring.actions.sheets.evidence import NewEvidence
from models.scoring.rules.evidence import clean_file_name
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Letter, LetterState
from models.shared.refusals import RemindedToday
from models.shared.topic_names import make_cluster_topic
from models.year.actions.review_stages import keep_stages_derived
from models.year.refusals import NothingPending
from models.year.rules.steps import make_moment_at_hour

# -- inviting --------------------------------------------------------------------------------------


def set_invited_units(
    session: Session, me: Actor, meeting_id: int, units: Sequence[int], now: datetime
) -> None:
    """Set the invited units; once the meeting is called, units can only be added.

    Who: the cluster's head. When: the meeting is not cancelled and not begun. Does: ignores units
    that are not members today; a unit added after the call is invited at once. Refuses: NotForYou,
    NotYourCluster, MeetingCancelled, MeetingStarted.
    """
    meeting = lock_editable_meeting(session, me, meeting_id, now)
    members = {
        unit.unit_id for unit in list_member_units(session, meeting.cluster_id, get_local_date(now))
    }
    before = set(list_invited_ids(session, meeting))
    wanted = members & set(units)
    if meeting.called_at is None:
        for unit_id in before - wanted:
            session.delete(session.get_one(Invitee, (meeting_id, unit_id)))
    added = sorted(wanted - before)
    for unit_id in added:
        session.add(Invitee(meeting_id=meeting_id, unit_id=unit_id))
    invalidate_meeting_screens(session, me, meeting)
    if added and meeting.called_at is not None:
        log_meeting_change(session, me, meeting, "invited", now, new={"units": added})
        _invite_units(session, meeting, added, now)
        recheck_reminders(session, meeting.cluster_id, now)


def call_meeting(session: Session, me: Actor, meeting_id: int, now: datetime) -> bool:
    """Call the meeting by inviting its units; return False if it was called already.

    Who: the cluster's head. When: the meeting and its answer deadline lie ahead. Does: sends the
    invitation to every joined person of each chosen unit that is still a member. Refuses:
    NotForYou, NotYourCluster, MeetingCancelled, MeetingOfNobody, DateInPast.
    """
    meeting = load_meeting(session, me, meeting_id, Right.RUN, lock=True)
    if meeting.called_at is not None:
        return False
    lock_editable_meeting(session, me, meeting_id, now)
    meeting.answer_by = compute_answer_deadline(meeting, now)
    check_times(meeting.starts_at, meeting.ends_at, meeting.answer_by, now)
    set_invited_units(session, me, meeting_id, list_invited_ids(session, meeting), now)
    units = list_invited_ids(session, meeting)
    if not units:
        raise MeetingOfNobody
    with keep_stages_derived(session, meeting.cluster_id, meeting.year, now):
        meeting.called_at = now
    log_meeting_change(session, me, meeting, "called", now, new={"units": len(units)})
    _invite_units(session, meeting, units, now)
    _tell_group(session, meeting, "called", now)
    _tell_observers(session, meeting, [meeting.starts_at], now)
    invalidate_meeting_screens(session, me, meeting)
    recheck_reminders(session, meeting.cluster_id, now)
    return True


def compute_answer_deadline(meeting: Meeting, now: datetime) -> datetime:
    """Return the answer deadline for a draft called now: its own, or the default if that passed."""
    if meeting.answer_by <= now < meeting.starts_at:
        return compute_usual_answer_deadline(meeting.starts_at, now)
    return meeting.answer_by


def _invite_units(session: Session, meeting: Meeting, units: Sequence[int], now: datetime) -> None:
    soon = is_soon([meeting.starts_at], now)
    for unit_id, people in iterate_recipients(session, meeting, units, now):
        key = f"{meeting.id}:{unit_id}"
        about = {"meeting": meeting.id, "unit": unit_id}
        if soon:  # waiting for the end of quiet hours may be too late
            enqueue_letters(session, now, "invitation-soon", key, people, **about)
        else:
            enqueue_letters(session, now, "invitation", key, people, **about)


def _tell_group(session: Session, meeting: Meeting, news: str, now: datetime) -> None:
    key = f"{meeting.id}:{meeting.version}"
    enqueue_group_news(
        session, now, "meeting", key, meeting.cluster_id, meeting=meeting.id, news=news
    )


def _tell_observers(
    session: Session, meeting: Meeting, moments: Sequence[Value], now: datetime
) -> None:
    """Queue a letter to the standing body's observers about the meeting's current version."""
    all_speakers = list_representatives(session, meeting.cluster_id, get_local_date(now))
    people = [
        speaker.person_id
        for speaker in all_speakers
        if speaker.role == Role.OBSERVER and speaker.reachable
    ]
    key = f"{meeting.id}:{meeting.version}"
    if is_soon(moments, now):
        enqueue_letters(session, now, "meeting-observed-soon", key, people, meeting=meeting.id)
    else:
        enqueue_letters(session, now, "meeting-observed", key, people, meeting=meeting.id)


def iterate_recipients(
    session: Session, meeting: Meeting, units: Sequence[int], now: datetime
) -> Iterator[tuple[int, list[int]]]:
    """Yield the id of each of these units with the ids of its reachable people."""
    all_speakers = list_representatives(session, meeting.cluster_id, get_local_date(now))
    for unit_id in units:
        people = (
            speaker for speaker in all_speakers if speaker.unit_id == unit_id and speaker.reachable
        )
        yield unit_id, list(dict.fromkeys(speaker.person_id for speaker in people))


def remind_units(session: Session, me: Actor, meeting_id: int, now: datetime) -> int:
    """Remind the units that have not answered, and return how many were reminded.

    Who: the cluster's head or secretary. When: the meeting is called and lies ahead. Does: queues a
    letter to every joined person of each such unit, at most one a day. Refuses: NotForYou,
    NotYourCluster, MeetingNotCalled, MeetingCancelled, MeetingStarted, NothingPending,
    RemindedToday.
    """
    meeting = load_meeting(session, me, meeting_id, Right.REMIND, lock=True)
    if meeting.called_at is None:
        raise MeetingNotCalled
    if meeting.cancelled_at is not None:
        raise MeetingCancelled
    if find_start_time(meeting) <= now:
        raise MeetingStarted(find_start_time(meeting))
    members = {
        unit.unit_id for unit in list_member_units(session, meeting.cluster_id, get_local_date(now))
    }
    waiting = [
        unit_id
        for unit_id in list_invited_ids(session, meeting, waiting=True)
        if unit_id in members
    ]
    if not waiting:
        raise NothingPending
    asked = iterate_recipients(session, meeting, waiting, now)
    reminded = sum(
        _remind_unit(session, meeting, unit_id, people, now) for unit_id, people in asked
    )
    if not reminded:
        raise RemindedToday
    log_meeting_change(session, me, meeting, "reminded", now, new={"units": reminded})
    return reminded


def _remind_unit(
    session: Session, meeting: Meeting, unit_id: int, people: Sequence[int], now: datetime
) -> bool:
    key = f"{meeting.id}:{unit_id}:{get_local_date(now)}"
    new = enqueue_letters(
        session, now, "invitation-reminder", key, people, meeting=meeting.id, unit=unit_id
    )
    return new > 0


# -- cancelling ------------------------------------------------------------------------------------


def cancel_meeting(session: Session, me: Actor, meeting_id: int, why: str, now: datetime) -> bool:
    """Cancel a called meeting; return False if it was cancelled already.

    Who: the cluster's head. When: it is not held. Does: tells everybody invited the reason, and
    ends their duties for it. Refuses: NotForYou, NotYourCluster, MeetingNotCalled, MeetingStarted,
    WhyNeeded, TextTooLong.
    """
    meeting = load_meeting(session, me, meeting_id, Right.RUN, lock=True)
    if meeting.called_at is None:
        raise MeetingNotCalled
    if meeting.cancelled_at is not None:
        return False
    lock_cancellable_meeting(session, me, meeting_id, now)
    meeting.cancelled_at = now
    meeting.cancelled_why = clean_reason(why)
    meeting.version += 1
    log_meeting_change(session, me, meeting, "cancelled", now, why=meeting.cancelled_why)
    for unit_id, people in iterate_recipients(
        session, meeting, list_invited_ids(session, meeting), now
    ):
        key = f"{meeting_id}:{unit_id}"
        about = {"meeting": meeting_id, "unit": unit_id}
        if is_soon([meeting.starts_at], now):
            enqueue_letters(session, now, "meeting-cancelled-soon", key, people, **about)
        else:
            enqueue_letters(session, now, "meeting-cancelled", key, people, **about)
    _tell_group(session, meeting, "changed", now)
    _tell_observers(session, meeting, [meeting.starts_at], now)
    invalidate_meeting_screens(session, me, meeting)
    recheck_reminders(session, meeting.cluster_id, now)
    return True


def discard_draft(session: Session, me: Actor, meeting_id: int, now: datetime) -> None:
    """Discard the draft of a meeting that has not been called.

    Who: the cluster's head. Does: removes it from all lists, and tells nobody. Repeating it changes
    nothing. Refuses: NotForYou, NotYourCluster, MeetingChanged if it was called meanwhile.
    """
    meeting = load_meeting(session, me, meeting_id, Right.RUN, lock=True)
    if meeting.called_at is not None:
        raise MeetingChanged
    if meeting.cancelled_at is None:
        meeting.cancelled_at = now
        log_meeting_change(session, me, meeting, "dropped", now)


def invalidate_meeting_screens(session: Session, me: Actor, meeting: Meeting) -> None:
    """Invalidate every screen that shows the meeting."""
    cluster = meeting.cluster_id
    invalidate_screens(session, make_cluster_topic(cluster), but=me.chat)


def log_meeting_change(
    session: Session, me: Actor, meeting: Meeting, verb: str, now: datetime, **facts: object
) -> None:
    """Add an entry about a meeting to the audit log."""
    log_action(session, me, meeting.cluster_id, f"meeting:{meeting.id}", verb, now, **facts)


# -- preparing -------------------------------------------------------------------------------------


MORNING = time(7)
_REVIEWS = (MeetingKind.PREPARATORY, MeetingKind.YEAR_END)


def require_chair(me: Actor, cluster_id: int, kind: MeetingKind, year: int) -> None:
    """Admit the head in office, and to a year's closing meetings also the head of that year."""
    access.require_right(me, cluster_id, Right.MANAGE, year if kind in _REVIEWS else None)


def create_draft(
    session: Session,
    me: Actor,
    cluster_id: int,
    kind: MeetingKind,
    title: str,
    starts_at: datetime,
    now: datetime,
    year: int | None = None,
) -> int:
    """Create the draft of a meeting, for `year` if the caller knows it, and return its id.

    Who: the cluster's head. When: its start lies ahead. Does: the draft, which nobody else sees,
    has the default quorum and answer deadline, and all current members as invitees. Repeating it
    returns the same draft. Refuses: NotForYou, NotYourCluster, DateInPast, and what
    `clean_meeting_text` raises for the title.
    """
    access.get_seat(me, cluster_id)
    year = year or choose_meeting_year(session, cluster_id, kind, starts_at)
    require_chair(me, cluster_id, kind, year)
    check_times(starts_at, None, None, now)
    # Locked, so that two simultaneous presses create one draft.
    session.get(Cluster, cluster_id, with_for_update={"key_share": True})
    drafts = select(Meeting.id).filter_by(cluster_id=cluster_id, called_at=None, cancelled_at=None)
    same = session.exec(drafts.filter_by(kind=kind, year=year, starts_at=starts_at)).first()
    if same is not None:
        return same
    return add_meeting(session, me, cluster_id, kind, year, title, starts_at, now).id


def add_meeting(
    session: Session,
    me: Actor,
    cluster_id: int,
    kind: MeetingKind,
    year: int,
    title: str,
    starts_at: datetime,
    now: datetime,
) -> Meeting:
    """Store a meeting of all member units, as a draft. The caller has checked the right."""
    meeting = Meeting(
        cluster_id=cluster_id,
        year=year,
        kind=kind,
        title=clean_meeting_text(MeetingField.TITLE, title),
        starts_at=starts_at,
        answer_by=compute_usual_answer_deadline(starts_at, now),
        quorum=_load_quorum(session, cluster_id, year),
        made_by=me.person_id,
        made_at=now,
    )
    session.add(meeting)
    session.flush()  # the invited units need the meeting's id
    for unit in list_member_units(session, cluster_id, get_local_date(min(now, starts_at))):
        session.add(Invitee(meeting_id=meeting.id, unit_id=unit.unit_id))
    log_meeting_change(
        session, me, meeting, "prepared", now, new={"starts_at": starts_at.isoformat()}
    )
    return meeting


def _load_quorum(session: Session, cluster_id: int, year: int) -> str:
    """Return the ballot quorum of the adopted criteria table; two thirds without a table."""
    criteria = find_current(session, cluster_id, year)
    if criteria is None:
        return USUAL_SHARE
    return get_cached_table(session, criteria.id, criteria.content_hash).table.ballot.quorum[:10]


# -- editing ---------------------------------------------------------------------------------------


def change_meeting(
    session: Session, me: Actor, meeting_id: int, changes: Changes, version: int, now: datetime
) -> bool:
    """Change fields of a meeting, and return whether anything changed.

    Who: the cluster's head. When: it is not cancelled; once its time has passed, only with a new
    start, and while its minutes hold only the roll; `version` is the one that was on screen.
    Does: a new start moves the end and the answer deadline too, and a meeting that has begun then
    begins afresh. A conference never changes its year. Once it is called, everybody invited is
    told of the change, and must answer again for a new start. Refuses: NotForYou,
    NotYourCluster, MeetingCancelled, MeetingStarted, MeetingChanged, DateInPast, MeetingEndsFirst,
    AnswerByTooLate, and what `clean_meeting_text` raises.
    """
    meeting = lock_meeting_for_changes(session, me, meeting_id, changes, now)
    wanted = add_implied_changes(_check_changes(changes), meeting.starts_at, meeting.ends_at, now)
    fresh = {part: to for part, to in wanted.items() if getattr(meeting, part.value) != to}
    if not fresh:
        return False
    if meeting.called_at is not None and meeting.version != version:
        raise MeetingChanged
    old = {part: getattr(meeting, part.value) for part in fresh}
    if TIMES & set(fresh):
        _check_order(meeting, fresh, now)
    if has_begun(meeting, now):
        _undo_start(session, me, meeting, fresh, now)
    old_day = get_local_date(meeting.starts_at)
    with keep_stages_derived(session, meeting.cluster_id, meeting.year, now):
        for part, to in fresh.items():
            setattr(meeting, part.value, to)
    if meeting.called_at is not None and get_local_date(meeting.starts_at) > old_day:
        meeting.postponed_at = now
    if MeetingField.STARTS in fresh and meeting.kind is MeetingKind.THEMATIC:
        meeting.year = choose_meeting_year(
            session, meeting.cluster_id, meeting.kind, meeting.starts_at
        )
    log_meeting_change(
        session,
        me,
        meeting,
        "changed",
        now,
        old=_serialize_for_audit(old),
        new=_serialize_for_audit(fresh),
    )
    if meeting.called_at is not None:
        _tell_change(session, meeting, old, now)
        _keep_own_answer(session, me, meeting)
    invalidate_meeting_screens(session, me, meeting)
    if meeting.called_at is not None:
        recheck_reminders(session, meeting.cluster_id, now)
    return True


def _undo_start(
    session: Session, me: Actor, meeting: Meeting, fresh: Changes, now: datetime
) -> None:
    """Drop a meeting's roll, its progress and its acting chair; the audit log keeps them.

    Raises MeetingStarted unless the changes give it a new start.
    """
    if MeetingField.STARTS not in fresh:
        raise MeetingStarted(meeting.starts_at)
    log_meeting_change(session, me, meeting, START_UNDONE, now, old=meeting.acting_unit_id)
    for stay in session.exec(select(Presence).filter_by(meeting_id=meeting.id)).all():
        session.delete(stay)
    meeting.roll_opened_at = None
    meeting.roll_until = None
    meeting.acting_unit_id = None
    meeting.acting_until = None
    meeting.skipped_steps = []


def _keep_own_answer(session: Session, me: Actor, meeting: Meeting) -> None:
    """Let the head's own acceptance hold for the time that she has just chosen."""
    unit_id = access.get_seat(me, meeting.cluster_id).unit_id
    own = session.get(Invitee, (meeting.id, unit_id)) if unit_id else None
    if own is not None and own.reply is Reply.COMES:
        own.seen_version = meeting.version


def _check_order(meeting: Meeting, fresh: Changes, now: datetime) -> None:
    """Check the new times; a past answer deadline is allowed if only the end changes."""
    starts_at, ends_at, answer_by = (
        fresh.get(part, getattr(meeting, part.value))
        for part in (MeetingField.STARTS, MeetingField.ENDS, MeetingField.ANSWER_BY)
    )
    asked_anew = not fresh.keys().isdisjoint((MeetingField.STARTS, MeetingField.ANSWER_BY))
    if isinstance(starts_at, datetime):
        check_times(starts_at, ends_at, answer_by if asked_anew else None, now)


def _check_changes(changes: Changes) -> Changes:
    """Validate the texts among the changes; optional ones may stay empty."""
    return {
        part: clean_meeting_text(part, to)
        if isinstance(to, str) and (to or part not in MAY_BE_EMPTY)
        else to
        for part, to in changes.items()
    }


def _serialize_for_audit(values: Changes) -> dict[str, str | None]:
    """Serialize field values for the audit log."""
    return {
        part.value: to.isoformat() if isinstance(to, datetime) else to
        for part, to in values.items()
    }


def _tell_change(session: Session, meeting: Meeting, old: Changes, now: datetime) -> None:
    told = [part.value for part in MeetingField if part in old and part in TOLD]
    if not told:
        return
    meeting.version += 1
    if MeetingField.STARTS in old:
        meeting.time_version = meeting.version
    before = old.get(MeetingField.STARTS)
    about = {
        "meeting": meeting.id,
        "version": meeting.version,
        "changed": told,
        "was": before.isoformat() if isinstance(before, datetime) else "",
        "at": now.isoformat(),
    }
    soon = is_soon([before, meeting.starts_at], now)
    for unit_id, people in iterate_recipients(
        session, meeting, list_invited_ids(session, meeting), now
    ):
        key = f"{meeting.id}:{unit_id}:{meeting.version}"
        if soon:
            enqueue_letters(
                session, now, "meeting-changed-soon", key, people, unit=unit_id, **about
            )
        else:
            enqueue_letters(session, now, "meeting-changed", key, people, unit=unit_id, **about)
    _tell_group(session, meeting, "changed", now)
    _tell_observers(session, meeting, [before, meeting.starts_at], now)


def add_paper(
    session: Session, me: Actor, meeting_id: int, given: NewEvidence, now: datetime
) -> bool:
    """Attach a paper to the meeting; return False if it has that file already.

    Who: the cluster's head. When: it is not cancelled, not begun, and has fewer than ten papers.
    Does: units get the paper with their invitation; they are told of later ones at most once a day.
    Refuses: NotForYou, NotYourCluster, MeetingCancelled, MeetingStarted, PapersFull.
    """
    meeting = lock_editable_meeting(session, me, meeting_id, now)
    papers = session.exec(select(MeetingPaper).where(MeetingPaper.meeting_id == meeting_id)).all()
    if given.sha256 in {paper.sha256 for paper in papers}:
        return False
    if len(papers) >= PAPERS_AT_MOST:
        raise PapersFull(PAPERS_AT_MOST)
    session.add(
        MeetingPaper(
            meeting_id=meeting_id,
            sha256=given.sha256,
            name=clean_file_name(given.name),
            kind=given.kind.value,
            by=me.person_id,
            at=now,
        )
    )
    log_meeting_change(
        session, me, meeting, "attached", now, new={"name": clean_file_name(given.name)}
    )
    if meeting.called_at is not None:
        for unit_id, people in iterate_recipients(
            session, meeting, list_invited_ids(session, meeting), now
        ):
            _tell_paper(session, meeting, unit_id, people, now)
    invalidate_meeting_screens(session, me, meeting)
    return True


def _tell_paper(
    session: Session, meeting: Meeting, unit_id: int, people: Sequence[int], now: datetime
) -> None:
    """Queue today's letter about new papers; who already had it gets one tomorrow morning."""
    today = get_local_date(now)
    about = {"meeting": meeting.id, "unit": unit_id}
    tomorrow = today + timedelta(days=1)
    key, next_key = (f"{meeting.id}:{unit_id}:{day}" for day in (today, tomorrow))
    told = _list_told_people(session, "meeting-papers", key, people)
    enqueue_letters(session, now, "meeting-papers", key, people, **about)
    for person in told:
        morning = make_moment_at_hour(tomorrow, MORNING)
        enqueue_letter_at(session, now, morning, "meeting-papers", next_key, person, about)


def _list_told_people(
    session: Session, kind: str, key: str, people: Sequence[int]
) -> Sequence[int]:
    """Return those of `people` whose letter is sent or being sent, so too late to update."""
    keys = [f"{kind}:{key}:{person}" for person in people]
    on_its_way = col(Letter.held_until).is_not(None)
    query = select(Letter.person_id).where(
        col(Letter.key).in_(keys), (col(Letter.state) == LetterState.SENT) | on_its_way
    )
    person_ids = session.exec(query.order_by(col(Letter.person_id))).all()
    return [person_id for person_id in person_ids if person_id is not None]


def remove_paper(session: Session, me: Actor, paper_id: int, now: datetime) -> None:
    """Remove a paper from its meeting; do nothing if it is already gone.

    Who: the cluster's head. When: not cancelled, not begun. Does: nobody can fetch it any more; the
    audit log keeps its name. Refuses: NotForYou, NotYourCluster, MeetingCancelled, MeetingStarted.
    """
    paper = session.get(MeetingPaper, paper_id)
    if paper is None:
        return
    meeting = lock_editable_meeting(session, me, paper.meeting_id, now)
    # Read again: another press may have removed it while this one waited for the meeting.
    paper = session.get(MeetingPaper, paper_id, populate_existing=True)
    if paper is None:
        return
    session.delete(paper)
    log_meeting_change(session, me, meeting, "removed", now, old={"name": paper.name})
    invalidate_meeting_screens(session, me, meeting)
