"""Have shows of hands confirmed or denied by a second unit, or disputed afterwards.

A meeting's lists are usually counted first and confirmed together. The others, which `counting`
tells apart, are confirmed before their count.

The witness's button carries a hash of the lists, so it confirms only what the witness saw.
"""

from collections import defaultdict
from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import delete
from sqlmodel import Session, col, select

from models.honours.actions.honours import notify_proposed_units
from models.people.access import Actor, Right, load_actor, speaks_for
from models.people.actions.audit_log import log_action
from models.people.outbox import enqueue_letter_at, enqueue_letters, invalidate_screens
from models.people.queries.members import list_reachable_people, map_unit_codes
from models.people.refusals import NotForYou
from models.people.rules.consent import ANSWER_DAYS
from models.record.actions import append_entry
from models.shared.dates import compute_working_day_end, get_local_date
from models.voting.actions.corrections.denied_hands import add_dispute, annul_denied_vote, may_deny
from models.voting.actions.counting import close_early
from models.voting.actions.criteria_votes import adopt_passed_criteria
from models.voting.actions.open_votes import invalidate_motion_screens
from models.voting.actions.vote_messages import (
    keep_hand_messages,
    make_hands_params,
    outdate_result_letters,
    outdate_witness_requests,
)
from models.voting.ballot_sealing import Keys
from models.voting.queries.conferences.vote_auto_open import make_opening_topic
from models.voting.queries.hall.provisional_results import is_provisional
from models.voting.queries.hall.show_of_hands import WITNESSED, list_other_answers
from models.voting.queries.hall.witnessing import (
    HEAD_START,
    NOTICE,
    HandList,
    choose_to_witness,
    find_asked_last,
    hash_hand_lists,
    list_counted_lists,
    list_hand_lists,
    load_hand_list,
    was_in_room,
)
from models.voting.queries.motion import list_roll, list_session_motions, load_motion, load_session
from models.voting.queries.outcome.minutes import list_count_papers, list_uncovered_motions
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
    get_ballot_id,
)


def count_or_ask(
    session: Session, keys: Keys, me: Actor, motion_ids: Sequence[int], now: datetime
) -> None:
    """Count complete votes of one session now, and ask for a witness of those that need one first.

    Who: the cluster's head. Does: as `close_early`; asking twice changes nothing. Refuses: as
    `close_early`, but never WitnessNeeded.
    """
    # All locks come first: a count holds the cluster's record until the transaction ends.
    motions = [load_motion(session, me, key, Right.RUN, lock=True) for key in sorted(motion_ids)]
    unasked = []
    for motion in sorted(motions, key=lambda motion: motion.place):
        try:
            close_early(session, keys, me, motion.id, now, provisionally=True)
        except WitnessNeeded:
            if session.get(HandCheck, motion.id) is None:
                unasked.append(motion)
    if unasked:
        _ask_for_witness(session, me, unasked, now)


def ask_to_confirm_results(session: Session, me: Actor, session_id: int, now: datetime) -> None:
    """Ask for one witness of all provisional results of a session.

    Who: the head of its year. Does: writes to who can witness and to the voters whose hands were
    entered, and starts the notice period; twice changes nothing. Refuses: NotForYou,
    NotYourCluster.
    """
    unasked = [
        session.get_one(Motion, hand_list.motion_id)
        for hand_list in _lock_results(session, me, session_id, now)
        if hand_list.asked_at is None
    ]
    if unasked:
        _ask_for_witness(session, me, unasked, now)


def finalize_without_witness(session: Session, me: Actor, session_id: int, now: datetime) -> None:
    """Make a session's provisional results final although nobody has confirmed them.

    Who: the head of its year. When: the notice period of each is over. Does: results, record and
    minutes say that there was no witness. Refuses: NotForYou, NotYourCluster, WitnessNeeded.
    """
    lists = _lock_results(session, me, session_id, now)
    if not all(hand_list.is_notice_over(now) for hand_list in lists):
        raise WitnessNeeded
    _finalize_results(session, me, lists, None, now)


def settle_unattended_results(session: Session, session_id: int, now: datetime) -> None:
    """Ask for the witness of a session's provisional results; much later, go on without one.

    Who: the scheduler, in any process, when the head has left them for hours.
    """
    pending = select(Motion).filter_by(session_id=session_id, state=MotionState.CLOSED)
    locked = pending.order_by(col(Motion.id)).with_for_update()
    motions = {x.id: x for x in session.exec(locked.execution_options(populate_existing=True))}
    lists = list_counted_lists(session, session_id, now)
    if unasked := [motions[x.motion_id] for x in lists if x.asked_at is None]:
        _ask_for_witness(session, None, unasked, now)
    elif all(x.asked_at and compute_working_day_end(x.asked_at, ANSWER_DAYS) < now for x in lists):
        _finalize_results(session, None, lists, None, now)


def _lock_results(session: Session, me: Actor, session_id: int, now: datetime) -> list[HandList]:
    load_session(session, me, session_id, Right.RUN)
    _lock_unsettled(session, me, session_id)
    return list_counted_lists(session, session_id, now)


def _ask_for_witness(
    session: Session, me: Actor | None, motions: Sequence[Motion], now: datetime
) -> None:
    cluster_id = motions[0].cluster_id
    session_id = motions[0].session_id
    asker = me.person_id if me else None
    for motion in motions:
        check = session.get(HandCheck, motion.id) or HandCheck(motion_id=motion.id)
        check.asked_by = asker
        check.asked_at = now
        check.is_notice_running = True
        session.add(check)
        _log_motion_change(session, me, motion, "witness-asked", now)
    session.flush()  # the lists are read with their requests
    lists = [x for x in list_hand_lists(session, session_id, now) if x.awaits_witness]
    units = frozenset(unit for hand_list in lists for unit in hand_list.provisional)
    readers = {person for hand_list in lists for person in hand_list.witnesses.values()}
    if motions[0].state is MotionState.OPEN:
        readers.update(list_reachable_people(session, cluster_id, units, get_local_date(now)))
        keep_hand_messages(session, motions[-1], readers)  # a settled request names no hand
        thread = make_hands_params(session, motions[-1], warns=False)
    else:  # the units' other people have had the results; an edit of those would make no sound
        rolls = (elector for motion in motions for elector in list_roll(session, motion.id))
        readers.update(x.person_id for x in rolls if x.person_id and x.unit_id in units)
        thread = {}
    key = f"{session_id}:{hash_hand_lists(lists)}:{now:%Y%m%dT%H%M%S}"
    enqueue_letters(
        session, now, "witness-asked", key, sorted(readers - {asker}), agenda=session_id, **thread
    )
    last = sorted(find_asked_last(lists) - {asker})
    due = now + HEAD_START
    params = {"agenda": session_id, "is_last": True}
    for person_id in last:
        enqueue_letter_at(session, now, due, "witness-asked", f"{key}:last", person_id, params)
    invalidate_motion_screens(session, motions, by=me.chat if me else None)
    invalidate_screens(session, make_opening_topic(cluster_id))


def confirm_hands(
    session: Session, keys: Keys, me: Actor, session_id: int, stamp: str, now: datetime
) -> list[int]:
    """Confirm the lists that `stamp` names, which makes their results final; return the ids.

    Who: a voter who was in the room, of a unit that entered no hands. When: the head has asked for
    a witness; a vote that is still open is counted in her name. Refuses: NotYourCluster,
    NotAWitness, HandsChanged, and as `close_early`.
    """
    lists = _lock_lists(session, me, session_id, stamp, now)
    by_unit = defaultdict[int | None, list[HandList]](list)
    for hand_list in (x for x in lists if x.is_counted):
        by_unit[hand_list.find_witness_unit(me)].append(hand_list)
    for unit_id, counted in by_unit.items():
        _finalize_results(session, me, counted, unit_id, now)
    for hand_list in (x for x in lists if not x.is_counted):
        check = session.get_one(HandCheck, hand_list.motion_id)
        check.witness_id = me.person_id
        check.witness_unit_id = hand_list.find_witness_unit(me)
        head = load_actor(session, check.asked_by or 0, get_local_date(now))
        _log_motion_change(session, me, session.get_one(Motion, check.motion_id), WITNESSED, now)
        close_early(session, keys, head, hand_list.motion_id, now)
    return [hand_list.motion_id for hand_list in lists]


def _finalize_results(
    session: Session,
    me: Actor | None,
    lists: Sequence[HandList],
    witness: int | None,
    now: datetime,
) -> None:
    """End the wait of provisional results; `witness` is the confirming unit, if there is one."""
    motions = [session.get_one(Motion, hand_list.motion_id) for hand_list in lists]
    if not motions:
        return
    for motion in motions:
        check = session.get_one(HandCheck, motion.id)
        check.is_pending = check.is_notice_running = False
        check.witness_id = me.person_id if me and witness else None
        check.witness_unit_id = witness
        adopt_passed_criteria(session, motion, now)
        _log_motion_change(session, me, motion, WITNESSED if witness else "hands-unwitnessed", now)
        notify_proposed_units(session, motion, now)
    facts = {
        "ballots": [get_ballot_id(motion) for motion in motions],
        "asked_at": max(x.asked_at or now for x in lists).isoformat(timespec="seconds"),
        "witness": map_unit_codes(session, [witness])[witness] if witness else "",
    }
    year = session.get_one(ReviewSession, motions[0].session_id).year
    append_entry(session, motions[0].cluster_id, year, "hands-confirmed", facts, now, me)
    outdate_witness_requests(session, motions[0])
    outdate_result_letters(session, motions)
    invalidate_motion_screens(session, motions, by=me.chat if me else None)


def deny_hands(
    session: Session, me: Actor, session_id: int, stamp: str, motion_id: int, now: datetime
) -> None:
    """Deny the list behind a provisional result, which annuls it and the votes that rest on it.

    Who and when: as `confirm_hands`, but not the chair's unit. Refuses: NotYourCluster,
    NotAWitness, HandsChanged.
    """
    load_session(session, me, session_id, lock=True)  # so that no dependent vote opens meanwhile
    lists = _lock_lists(session, me, session_id, stamp, now)
    hand_list = next((x for x in lists if x.motion_id == motion_id and x.is_counted), None)
    unit_id = hand_list.find_witness_unit(me) if hand_list else None
    if hand_list is None or unit_id is None or not may_deny(me, hand_list):
        raise NotAWitness
    _log_motion_change(session, me, session.get_one(Motion, motion_id), "hands-denied", now)
    annul_denied_vote(session, me, hand_list, unit_id, now)


def object_to_hands(
    session: Session, me: Actor, session_id: int, stamp: str, now: datetime, motion_id: int = 0
) -> None:
    """Object to the lists of open votes, or to one motion's; the head must then ask again.

    A unit stops a list only once, so that it cannot hold up the meeting. If that list is counted
    unchanged, the objection stands in the record. Who, when and refusals: as `confirm_hands`.
    """
    for hand_list in _lock_lists(session, me, session_id, stamp, now):
        unit_id = hand_list.find_witness_unit(me)
        is_meant = motion_id in (0, hand_list.motion_id) and not hand_list.is_counted
        if not is_meant or unit_id is None or unit_id in hand_list.objectors:
            continue
        motion = session.get_one(Motion, hand_list.motion_id)
        add_dispute(session, me, motion.id, unit_id, hand_list.list_hash, now)
        withdraw_request(session, motion.id)
        _log_motion_change(session, me, motion, "hands-objected", now)
        invalidate_motion_screens(session, [motion], by=me.chat)


def withdraw_request(session: Session, motion_id: int) -> None:
    """Stop waiting for a witness of an open vote; its notice period must begin again."""
    withdrawn = delete(HandCheck).where(col(HandCheck.motion_id) == motion_id)
    if session.execute(withdrawn.returning(col(HandCheck.motion_id))).first():
        outdate_witness_requests(session, session.get_one(Motion, motion_id))


def _lock_lists(
    session: Session, me: Actor, session_id: int, stamp: str, now: datetime
) -> list[HandList]:
    load_session(session, me, session_id)
    _lock_unsettled(session, me, session_id)
    waiting = [x for x in list_hand_lists(session, session_id, now) if x.awaits_witness]
    lists = choose_to_witness(waiting, me)
    if waiting and not lists:
        raise NotAWitness
    if not lists or hash_hand_lists(lists) != stamp:
        raise HandsChanged
    return lists


def _lock_unsettled(session: Session, me: Actor, session_id: int) -> None:
    """Lock a session's open votes and provisional results."""
    for motion in sorted(list_session_motions(session, session_id), key=lambda motion: motion.id):
        if motion.state is MotionState.OPEN or is_provisional(session, motion.id):
            load_motion(session, me, motion.id, lock=True)


def invalidate_overdue_witness_screens(session: Session, now: datetime) -> None:
    """Redraw the screens of votes in which the head may now go on without a witness."""
    due = select(HandCheck).where(
        col(HandCheck.is_notice_running), col(HandCheck.asked_at) <= now - NOTICE
    )
    for check in session.exec(due.with_for_update(skip_locked=True)).all():
        check.is_notice_running = False
        invalidate_motion_screens(session, [session.get_one(Motion, check.motion_id)], by=None)


def can_dispute(session: Session, motion: Motion) -> bool:
    """Say whether a vote is counted and no minutes hold it yet."""
    papers = list_count_papers(session, session.get_one(ReviewSession, motion.session_id))
    since = papers[-1].at if papers else None
    return motion.state is MotionState.CLOSED and bool(
        list_uncovered_motions(session, [motion], since)
    )


def find_list_to_deny(
    session: Session, me: Actor, motion: Motion, unit_id: int, now: datetime
) -> HandList | None:
    """Return a counted vote's list if disputing this unit's hand would annul its result."""
    hand_list = load_hand_list(session, motion, now)
    can_deny = hand_list and unit_id in hand_list.provisional and may_deny(me, hand_list)
    return hand_list if can_deny and was_in_room(session, me, motion, unit_id) else None


def dispute_hand(
    session: Session, me: Actor, motion_id: int, unit_id: int, now: datetime, answer: str = ""
) -> None:
    """Put on record that a unit did not vote as it was entered.

    A final result stands. A provisional one is annulled if the actor was in the room.
    `answer` is the key of what the unit says that it voted for, if it says so.

    Who: anybody who speaks for the unit. When: after the count, until its minutes are issued. Does:
    appends to the record and tells the units that ran the vote; twice changes nothing. Refuses:
    NotYourCluster, NotForYou, NoHandCounted, MinutesIssued, MarksInvalid.
    """
    session_id = load_motion(session, me, motion_id).session_id
    agenda = load_session(session, me, session_id, lock=True)  # as numbering minutes does
    motion = load_motion(session, me, motion_id, lock=True)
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
    if hand_list := find_list_to_deny(session, me, motion, unit_id, now):
        _log_motion_change(session, me, motion, "hands-denied", now)
        annul_denied_vote(session, me, hand_list, unit_id, now)
        return
    add_dispute(session, me, motion_id, unit_id, OWN_HAND, now).answer = answer
    facts = {"ballot": get_ballot_id(motion), "unit": map_unit_codes(session, [unit_id])[unit_id]}
    append_entry(session, motion.cluster_id, agenda.year, "hand-disputed", facts, now, me)
    _log_motion_change(session, me, motion, "hand-disputed", now)
    check = session.get(HandCheck, motion_id)
    readers = {vote.person_id, motion.made_by, (check and check.asked_by) or vote.person_id}
    key = f"{motion_id}:{unit_id}"
    others = sorted(readers - {me.person_id})
    enqueue_letters(session, now, "hand-disputed", key, others, motion=motion_id)
    invalidate_motion_screens(session, [motion], by=me.chat)


def _log_motion_change(
    session: Session, me: Actor | None, motion: Motion, verb: str, now: datetime
) -> None:
    log_action(session, me, motion.cluster_id, f"motion:{motion.id}", verb, now)
