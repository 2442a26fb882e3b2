"""Enter a show of hands (*biểu quyết giơ tay*) in a named vote.

A unit's own vote always wins. Casting holds a shared lock on the motion and overwrites a hand;
entering a hand holds the exclusive lock and leaves a cast vote alone. No hand ends a vote: see
`witnessing` for that.
"""

from collections.abc import Sequence
from datetime import datetime, timedelta

from sqlmodel import Session, col, select

from models.meetings.actions import rollcall
from models.meetings.tables import Presence
from models.people.access import Actor, Right, Seat, has_right
from models.people.outbox import (
    enqueue_letter_at,
    enqueue_letters,
    invalidate_screens,
    recheck_reminders,
)
from models.people.queries.members import list_reachable_people
from models.people.tables import Office, Unit
from models.shared.audit import note_all
from models.shared.audit_verbs import HAND_ENTERED
from models.shared.dates import get_local_date
from models.shared.topic_names import (
    make_ballot_topic,
    make_cluster_topic,
    make_group_topic,
    make_person_topic,
    make_turnout_topic,
)
from models.voting.actions.open_votes import record_extension
from models.voting.actions.vote_messages import (
    freeze_witness_requests,
    keep_hand_messages,
    make_hands_params,
)
from models.voting.actions.witnessing import withdraw_request
from models.voting.queries.hall.witnessing import NOTICE, find_unconfirmed_choices
from models.voting.queries.motion import (
    check_open,
    find_rights_year,
    find_units_that_voted,
    list_roll,
    list_units_in_room,
    load_motion,
)
from models.voting.refusals import (
    HandOfAbsent,
    MarksInvalid,
    NoHands,
    NotAnElector,
    OwnUnitExcluded,
    OwnVoteStands,
)
from models.voting.rules.motion import (
    choose_method,
    is_valid,
    list_choices,
    read_options,
    read_terms,
)
from models.voting.rules.voting_method import allows_hands
from models.voting.tables import Elector, Motion, MotionState, OpenVote, ReviewSession

TELL_AFTER = timedelta(seconds=30)
"""The delay before a unit is told, so that several entries and corrections make one message."""


def enter_hand(
    session: Session,
    me: Actor,
    motion_id: int,
    unit_id: int,
    marks: Sequence[str] | None,
    now: datetime,
) -> None:
    """Enter or correct one unit's hand; `None` removes it.

    Who: the cluster's head or secretary. When: the vote is open, the unit is present and has not
    voted itself. Does: keeps it, logs it and tells the unit. The same again changes nothing.
    Refuses: NotForYou, NotYourCluster, NotOpenYet, VoteVoid, VoteClosed, NoHands, MarksInvalid,
    NotAnElector, OwnUnitExcluded, OwnVoteStands, HandOfAbsent.
    """
    motion = _lock_motion(session, me, motion_id, marks, now)
    elector = session.get(Elector, (motion_id, unit_id))
    if elector is None:
        raise NotAnElector
    if elector.excluded:
        raise OwnUnitExcluded
    vote = session.get(OpenVote, (motion_id, unit_id), populate_existing=True)
    if vote is not None and not vote.hand:
        raise OwnVoteStands
    wanted = None if marks is None else list(marks)
    if wanted == (vote.marks if vote else None):
        return
    if vote is not None:
        _keep_earlier_message(session, motion, vote, now)
    if wanted is None:
        session.delete(vote)
    elif unit_id in list_units_in_room(session, motion.session_id, now):
        session.merge(_make_votes(session, me, motion, [elector], wanted, now)[0])
    else:
        raise HandOfAbsent
    _log_change(session, me, motion, [elector], wanted, now)
    _announce_hands(session, me, [motion], {unit_id}, now)


def enter_remaining_hands(
    session: Session, me: Actor, motion_id: int, marks: Sequence[str], now: datetime
) -> int:
    """Enter the same hand for every unit that is present and has no vote yet; return how many.

    Who: the cluster's head or secretary. When: the vote is open. Does: as `enter_hand`, but spares
    a unit whose voter is marking the ballot. Refuses: NotForYou, NotYourCluster, NotOpenYet,
    VoteVoid, VoteClosed, NoHands, MarksInvalid.
    """
    return enter_hands_in_all(session, me, [motion_id], marks, now)


def enter_hands_in_all(
    session: Session, me: Actor, motion_ids: Sequence[int], marks: Sequence[str], now: datetime
) -> int:
    """Do `enter_remaining_hands` in several votes of a session; return for how many units."""
    motions = [_lock_motion(session, me, motion_id, marks, now) for motion_id in sorted(motion_ids)]
    present = list_units_in_room(session, motions[0].session_id, now) if motions else frozenset()
    entered = set[int]()
    for motion in motions:
        waiting = present - find_units_that_voted(session, [motion.id])[motion.id]
        waiting -= find_unconfirmed_choices(session, motion.id).keys()
        roll = [x for x in list_roll(session, motion.id) if x.unit_id in waiting and not x.excluded]
        if roll:
            session.add_all(_make_votes(session, me, motion, roll, list(marks), now))
            _log_change(session, me, motion, roll, list(marks), now)
            entered.update(elector.unit_id for elector in roll)
    if entered:
        _announce_hands(session, me, motions, entered, now)
    return len(entered)


def strike_with_hands(
    session: Session, me: Actor, meeting_id: int, presence_id: int, now: datetime
) -> int | None:
    """Delete a stay from the roll call, and with it the unit's hands in open votes.

    Returns the number of hands removed, or None if there was no such stay. Who, when and refusals:
    as `delete_stay`.
    """
    stay = session.get(Presence, presence_id)
    if not rollcall.delete_stay(session, me, meeting_id, presence_id, now) or stay is None:
        return None
    return _remove_hands_of_absent(session, me, meeting_id, stay.unit_id, now)


def note_departure_before_vote(
    session: Session, me: Actor, meeting_id: int, presence_id: int, now: datetime
) -> rollcall.NotedStay | None:
    """Note that a unit has left, and remove the hands that were entered for it in open votes.

    Who, when and refusals: as `rollcall.mark_unit_departed`.
    """
    departure = rollcall.mark_unit_departed(session, me, meeting_id, presence_id, now)
    if departure is not None:
        unit_id = session.get_one(Presence, presence_id).unit_id
        _remove_hands_of_absent(session, me, meeting_id, unit_id, now)
    return departure


def _remove_hands_of_absent(
    session: Session, me: Actor, meeting_id: int, unit_id: int, now: datetime
) -> int:
    open_motions = (
        select(Motion)
        .join(ReviewSession, col(ReviewSession.id) == Motion.session_id)
        .where(ReviewSession.meeting_id == meeting_id, Motion.state == MotionState.OPEN)
        .order_by(col(Motion.id))
        .with_for_update(of=Motion)
    )
    changed = []
    for motion in session.exec(open_motions).all():
        vote = session.get(OpenVote, (motion.id, unit_id), populate_existing=True)
        if vote is None or not vote.hand:
            continue
        if unit_id not in list_units_in_room(session, motion.session_id, now):
            _keep_earlier_message(session, motion, vote, now)
            session.delete(vote)
            elector = session.get_one(Elector, (motion.id, unit_id))
            _log_change(session, me, motion, [elector], None, now)
            changed.append(motion)
    if changed:
        _announce_hands(session, me, changed, {unit_id}, now)
    return len(changed)


def announce_written(
    session: Session, me: Actor, motion: Motion, unit_id: int, now: datetime
) -> None:
    """Make a written opinion provisional like a hand: tell its unit, and leave it time."""
    withdraw_request(session, motion.id)
    if session.get_one(Elector, (motion.id, unit_id)).person_id is not None:
        leave_time_to_replace(session, me, motion, now)
    _announce_hands(session, me, [motion], {unit_id}, now)


def find_entering_seat(me: Actor, cluster_id: int, year: int | None) -> Seat:
    """Return the seat by which somebody enters other units' votes."""
    seats = me.grant_chair_rights().seats
    return next(
        x for x in seats if x.cluster_id == cluster_id and has_right(x, Right.PREPARE, year)
    )


def _lock_motion(
    session: Session, me: Actor, motion_id: int, marks: Sequence[str] | None, now: datetime
) -> Motion:
    motion = load_motion(session, me, motion_id, Right.PREPARE, lock=True)
    check_open(motion, now)
    options = read_options(motion.options)
    seats = read_terms(motion.terms).seats
    method = choose_method(motion.kind, options)
    if not allows_hands(motion.form, method):
        raise NoHands
    if marks is not None and not is_valid(method, list_choices(method, options), seats, marks):
        raise MarksInvalid
    return motion


def _make_votes(
    session: Session,
    me: Actor,
    motion: Motion,
    electors: Sequence[Elector],
    marks: list[str],
    now: datetime,
) -> list[OpenVote]:
    year = find_rights_year(session, me, motion)
    seat = find_entering_seat(me, motion.cluster_id, year)
    offices = set(seat.list_offices(year))
    if offices.isdisjoint({Office.HEAD, Office.SECRETARY}):
        # The deputy in the chair acts as the head; verifiers accept hands from no third office.
        offices.add(Office.HEAD)
    entered_by = {
        "offices": sorted(office.value for office in offices),
        "unit": session.get_one(Unit, seat.unit_id).code,
    }
    return [
        OpenVote(
            motion_id=elector.motion_id,
            unit_id=elector.unit_id,
            marks=marks,
            person_id=me.person_id,
            at=now,
            hand=entered_by | {"late": not elector.present},
        )
        for elector in electors
    ]


def _log_change(
    session: Session,
    me: Actor,
    motion: Motion,
    electors: Sequence[Elector],
    marks: list[str] | None,
    now: datetime,
) -> None:
    """Log changed hands. The list needs a new request for its count, and the units need time."""
    facts = {"person_id": me.person_id, "cluster_id": motion.cluster_id, "new": marks}
    lines = [facts | {"unit_id": elector.unit_id} for elector in electors]
    note_all(session, now, HAND_ENTERED, f"motion:{motion.id}", lines)
    withdraw_request(session, motion.id)
    if marks is None:
        _tell_of_removal(session, me, motion, electors[0].unit_id, now)
    elif any(elector.person_id not in (None, me.person_id) for elector in electors):
        leave_time_to_replace(session, me, motion, now)


def _keep_earlier_message(session: Session, motion: Motion, vote: OpenVote, now: datetime) -> None:
    people = list_reachable_people(
        session, motion.cluster_id, frozenset({vote.unit_id}), get_local_date(now)
    )
    keep_hand_messages(session, motion, people)
    freeze_witness_requests(session, motion, people, vote.at)


def _tell_of_removal(
    session: Session, me: Actor, motion: Motion, unit_id: int, now: datetime
) -> None:
    key = f"{motion.id}:{unit_id}:{now:%Y%m%dT%H%M%S%f}"
    thread = make_hands_params(session, motion, warns=True)
    params = {"motion": motion.id, "unit": unit_id, "marks": None, **thread}
    units = frozenset({unit_id})
    today = get_local_date(now)
    for person_id in list_reachable_people(
        session, motion.cluster_id, units, today, but=me.person_id
    ):
        enqueue_letter_at(session, now, now + TELL_AFTER, "hand-entered", key, person_id, params)


def leave_time_to_replace(
    session: Session, me: Actor | None, motion: Motion, now: datetime
) -> None:
    """Move a near deadline, or hands entered in its last second would be counted unseen."""
    earliest = now + TELL_AFTER + NOTICE
    if motion.closes_at is None or motion.closes_at >= earliest:
        return
    closes_at = earliest.replace(second=0, microsecond=0) + timedelta(minutes=1)
    record_extension(session, me, motion, closes_at, now)


def _announce_hands(
    session: Session, me: Actor, motions: Sequence[Motion], unit_ids: set[int], now: datetime
) -> None:
    cluster_id = motions[0].cluster_id
    session_id = motions[0].session_id
    people = list_reachable_people(session, cluster_id, frozenset(unit_ids), get_local_date(now))
    key = f"{session_id}:{now:%Y%m%dT%H%M%S%f}"
    readers = sorted({*people} - {me.person_id})
    due = now + TELL_AFTER
    thread = make_hands_params(session, motions[-1], warns=True)
    enqueue_letters(
        session, due, "hands-entered", key, readers, agenda=session_id, at=now.isoformat(), **thread
    )
    invalidate_screens(
        session,
        *(make_person_topic(person_id) for person_id in people),
        *(make_turnout_topic(motion.id) for motion in motions),
        *(make_ballot_topic(motion.id) for motion in motions),
        make_cluster_topic(cluster_id),
        make_group_topic(cluster_id),
        but=me.chat,
    )
    recheck_reminders(session, cluster_id, now)
