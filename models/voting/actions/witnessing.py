"""Have a show of hands confirmed by a second unit before it is counted, or disputed afterwards."""

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import delete
from sqlmodel import Session, col, select

from models.people.access import Actor, Right, load_actor, speaks_for
from models.people.outbox import enqueue_letters, invalidate_screens
from models.people.queries.members import codes_of
from models.people.refusals import NotForYou
from models.record.actions import append
from models.shared.audit import note
from models.shared.days import local_date
from models.voting.actions.counting import close_early
from models.voting.actions.running import mark_motions
from models.voting.actions.vote_messages import make_hands_params, outdate_witness_requests
from models.voting.keys import Keys
from models.voting.queries.following import opening_topic
from models.voting.queries.hands import list_other_answers
from models.voting.queries.minutes import papers_of, uncovered
from models.voting.queries.motion import motion_for, motions_of, session_for
from models.voting.queries.witnessing import (
    NOTICE,
    HandList,
    choose_to_witness,
    list_hand_lists,
    stamp_lists,
)
from models.voting.refusals import (
    HandsChanged,
    MarksInvalid,
    MinutesIssued,
    NoHandCounted,
    NotAWitness,
    WitnessNeeded,
)
from models.voting.tables import (
    OWN_HAND,
    HandCheck,
    HandDispute,
    Motion,
    MotionState,
    OpenVote,
    ReviewSession,
)
from models.year.queries.announcement import people_of


def count_or_ask(
    session: Session, keys: Keys, me: Actor, motion_ids: Sequence[int], now: datetime
) -> None:
    """Count complete votes of one session now, and ask for a witness of those that need one.

    Who: the cluster's head. Does: as `close_early`; asking twice changes nothing. Refuses: as
    `close_early`, but never WitnessNeeded.
    """
    # All locks come first: a count holds the cluster's record until the transaction ends.
    motions = [motion_for(session, me, key, Right.RUN, lock=True) for key in sorted(motion_ids)]
    unasked = []
    for motion in sorted(motions, key=lambda motion: motion.place):
        try:
            close_early(session, keys, me, motion.id, now)
        except WitnessNeeded:
            if session.get(HandCheck, motion.id) is None:
                unasked.append(motion)
    if unasked:
        _ask_for_witness(session, me, unasked, now)


def _ask_for_witness(session: Session, me: Actor, motions: Sequence[Motion], now: datetime) -> None:
    cluster_id, session_id = motions[0].cluster_id, motions[0].session_id
    for motion in motions:
        session.add(HandCheck(motion_id=motion.id, asked_by=me.person_id, asked_at=now))
        _log(session, me, motion, "witness-asked", now)
    session.flush()  # the lists are read with their requests
    lists = [x for x in list_hand_lists(session, session_id, now) if x.awaits_witness]
    units = frozenset(unit for hand_list in lists for unit in hand_list.provisional)
    readers = {person for hand_list in lists for person in hand_list.witnesses.values()}
    readers.update(people_of(session, cluster_id, units, local_date(now)))
    key = f"{session_id}:{stamp_lists(lists)}:{now:%Y%m%dT%H%M%S}"
    readers.discard(me.person_id)
    thread = make_hands_params(session, motions[-1], warns=False)
    enqueue_letters(
        session, now, "witness-asked", key, sorted(readers), agenda=session_id, **thread
    )
    mark_motions(session, motions, by=me.chat)
    invalidate_screens(session, opening_topic(cluster_id))


def confirm_hands(
    session: Session, keys: Keys, me: Actor, session_id: int, stamp: str, now: datetime
) -> list[int]:
    """Confirm the lists that `stamp` names, which counts their votes; return the motions' ids.

    Who: the voter of a unit in the room, other than those that entered hands. When: the head has
    asked for the count, which is made in her name. Refuses: NotYourCluster, NotAWitness,
    HandsChanged, and as `close_early`.
    """
    lists = _lock_lists(session, me, session_id, stamp, now)
    for hand_list in lists:
        check = session.get_one(HandCheck, hand_list.motion_id)
        check.witness_id, check.witness_unit_id = me.person_id, hand_list.find_witness_unit(me)
        head = load_actor(session, check.asked_by or 0, local_date(now))
        _log(session, me, session.get_one(Motion, check.motion_id), "hands-witnessed", now)
        close_early(session, keys, head, hand_list.motion_id, now)
    return [hand_list.motion_id for hand_list in lists]


def object_to_hands(
    session: Session, me: Actor, session_id: int, stamp: str, now: datetime, motion_id: int = 0
) -> None:
    """Object to the lists of hands, or to one motion's; the head must then ask again.

    A unit stops a list only once, so that it cannot hold up the meeting. If that list is counted
    unchanged, the objection stands in the record. Who, when and refusals: as `confirm_hands`.
    """
    for hand_list in _lock_lists(session, me, session_id, stamp, now):
        unit_id = hand_list.find_witness_unit(me)
        is_meant = motion_id in (0, hand_list.motion_id)
        if not is_meant or unit_id is None or unit_id in hand_list.objectors:
            continue
        motion = session.get_one(Motion, hand_list.motion_id)
        _add_dispute(session, me, motion.id, unit_id, hand_list.list_hash, now)
        withdraw_request(session, motion.id)
        _log(session, me, motion, "hands-objected", now)
        mark_motions(session, [motion], by=me.chat)


def withdraw_request(session: Session, motion_id: int) -> None:
    """Stop waiting for a witness of an open vote; its notice period must begin again."""
    withdrawn = delete(HandCheck).where(col(HandCheck.motion_id) == motion_id)
    if session.execute(withdrawn.returning(col(HandCheck.motion_id))).first():
        outdate_witness_requests(session, session.get_one(Motion, motion_id))


def _lock_lists(
    session: Session, me: Actor, session_id: int, stamp: str, now: datetime
) -> list[HandList]:
    session_for(session, me, session_id)
    for motion in sorted(motions_of(session, session_id), key=lambda motion: motion.id):
        if motion.state is MotionState.OPEN:
            motion_for(session, me, motion.id, lock=True)
    waiting = [x for x in list_hand_lists(session, session_id, now) if x.awaits_witness]
    lists = choose_to_witness(waiting, me)
    if waiting and not lists:
        raise NotAWitness
    if not lists or stamp_lists(lists) != stamp:
        raise HandsChanged
    return lists


def end_notices(session: Session, now: datetime) -> None:
    """Redraw the screens of votes that the head may count without a witness from now on."""
    due = select(HandCheck).where(
        col(HandCheck.is_notice_running), col(HandCheck.asked_at) <= now - NOTICE
    )
    for check in session.exec(due.with_for_update(skip_locked=True)).all():
        check.is_notice_running = False
        mark_motions(session, [session.get_one(Motion, check.motion_id)], by=None)


def can_dispute(session: Session, motion: Motion) -> bool:
    """Say whether a vote is counted and no minutes hold it yet."""
    papers = papers_of(session, session.get_one(ReviewSession, motion.session_id))
    since = papers[-1].at if papers else None
    return motion.state is MotionState.CLOSED and bool(uncovered(session, [motion], since))


def dispute_hand(
    session: Session, me: Actor, motion_id: int, unit_id: int, now: datetime, answer: str = ""
) -> None:
    """Put on record that a unit did not vote as it was entered. The result stands.

    `answer` is the key of what the unit says that it voted for, if it says so.

    Who: anybody who speaks for the unit. When: after the count, until its minutes are issued. Does:
    appends to the record and tells the units that ran the vote; twice changes nothing. Refuses:
    NotYourCluster, NotForYou, NoHandCounted, MinutesIssued, MarksInvalid.
    """
    motion = motion_for(session, me, motion_id)
    agenda = session_for(session, me, motion.session_id, lock=True)  # as numbering minutes does
    if not speaks_for(me, motion.cluster_id, unit_id):
        raise NotForYou
    vote = session.get(OpenVote, (motion_id, unit_id))
    if motion.state is not MotionState.CLOSED or vote is None or not (vote.hand or vote.written):
        raise NoHandCounted
    if session.get(HandDispute, (motion_id, unit_id, OWN_HAND)) is not None:
        return
    if not can_dispute(session, motion):
        raise MinutesIssued
    if answer and answer not in list_other_answers(motion, vote.marks):
        raise MarksInvalid
    _add_dispute(session, me, motion_id, unit_id, OWN_HAND, now).answer = answer
    facts = {"ballot": motion.seal, "unit": codes_of(session, [unit_id])[unit_id]}
    append(session, motion.cluster_id, agenda.year, "hand-disputed", facts, now, me)
    _log(session, me, motion, "hand-disputed", now)
    check = session.get(HandCheck, motion_id)
    readers = {vote.person_id, motion.made_by, (check and check.asked_by) or vote.person_id}
    enqueue_letters(
        session,
        now,
        "hand-disputed",
        f"{motion_id}:{unit_id}",
        sorted(readers - {me.person_id}),
        motion=motion_id,
    )
    mark_motions(session, [motion], by=me.chat)


def _add_dispute(
    session: Session, me: Actor, motion_id: int, unit_id: int, list_hash: str, now: datetime
) -> HandDispute:
    dispute = HandDispute(
        motion_id=motion_id, unit_id=unit_id, list_hash=list_hash, person_id=me.person_id, at=now
    )
    session.add(dispute)
    return dispute


def _log(session: Session, me: Actor, motion: Motion, verb: str, now: datetime) -> None:
    thing = f"motion:{motion.id}"
    note(session, now, verb, thing, person_id=me.person_id, cluster_id=motion.cluster_id)
