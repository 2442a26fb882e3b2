"""Enter a show of hands (*biểu quyết giơ tay*) in a named vote.

A unit's own vote always wins. Casting holds a shared lock on the motion and overwrites a hand;
entering a hand holds the exclusive lock and leaves a cast vote alone. No hand ends a vote.
"""

from collections.abc import Sequence
from datetime import datetime

from sqlmodel import Session

from models.people.access import Actor, Right, has
from models.people.outbox import enqueue_letters, invalidate_screens, recheck_reminders
from models.people.tables import Unit
from models.record.rules import digest
from models.shared.audit import note
from models.shared.days import local_date
from models.voting.queries.motion import check_open, motion_for, roll_of, there_now, voted
from models.voting.refusals import (
    HandOfAbsent,
    MarksInvalid,
    NoHands,
    NotAnElector,
    OwnUnitExcluded,
    OwnVoteStands,
)
from models.voting.rules.motion import choices, is_valid, method_of, read_options, read_terms
from models.voting.rules.turnout import allows_hands
from models.voting.tables import Elector, Motion, OpenVote, ReviewSession
from models.year.queries.announcement import people_of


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
    if wanted is None:
        session.delete(vote)
    elif unit_id in _find_present(session, motion, now):
        session.merge(_make_vote(session, me, motion, elector, wanted, now))
    else:
        raise HandOfAbsent
    _announce(session, me, motion, [unit_id], wanted, now)


def enter_remaining_hands(
    session: Session, me: Actor, motion_id: int, marks: Sequence[str], now: datetime
) -> int:
    """Enter the same hand for every unit that is present and has no vote yet; return how many.

    Who: the cluster's head or secretary. When: the vote is open. Does: as `enter_hand`. Refuses:
    NotForYou, NotYourCluster, NotOpenYet, VoteVoid, VoteClosed, NoHands, MarksInvalid.
    """
    motion = _lock_motion(session, me, motion_id, marks, now)
    waiting = _find_present(session, motion, now) - voted(session, [motion_id])[motion_id]
    roll = [x for x in roll_of(session, motion_id) if x.unit_id in waiting and not x.excluded]
    session.add_all([_make_vote(session, me, motion, each, list(marks), now) for each in roll])
    _announce(session, me, motion, [each.unit_id for each in roll], list(marks), now)
    return len(roll)


def _lock_motion(
    session: Session, me: Actor, motion_id: int, marks: Sequence[str] | None, now: datetime
) -> Motion:
    motion = motion_for(session, me, motion_id, Right.PREPARE, lock=True)
    check_open(motion, now)
    options, seats = read_options(motion.options), read_terms(motion.terms).seats
    method = method_of(motion.kind, options)
    if not allows_hands(motion.form, method):
        raise NoHands
    if marks is not None and not is_valid(method, choices(method, options), seats, marks):
        raise MarksInvalid
    return motion


def _find_present(session: Session, motion: Motion, now: datetime) -> frozenset[int]:
    return there_now(session, session.get_one(ReviewSession, motion.session_id), now)


def _make_vote(
    session: Session, me: Actor, motion: Motion, elector: Elector, marks: list[str], now: datetime
) -> OpenVote:
    seat = next(x for x in me.seats if x.cluster_id == motion.cluster_id and has(x, Right.PREPARE))
    return OpenVote(
        motion_id=elector.motion_id,
        unit_id=elector.unit_id,
        marks=marks,
        person_id=me.person_id,
        at=now,
        hand={
            "offices": sorted(office.value for office in seat.offices),
            "unit": session.get_one(Unit, seat.unit_id).code,
            "late": not elector.present,
        },
    )


def _announce(
    session: Session,
    me: Actor,
    motion: Motion,
    unit_ids: Sequence[int],
    marks: list[str] | None,
    now: datetime,
) -> None:
    cluster_id, change = motion.cluster_id, digest([now.isoformat(), marks])[:16]
    for unit_id in unit_ids:
        who = {"person_id": me.person_id, "cluster_id": cluster_id, "unit_id": unit_id}
        note(session, now, "hand-entered", f"motion:{motion.id}", new=marks, **who)
        people = people_of(session, cluster_id, frozenset({unit_id}), local_date(now))
        key, readers = f"{motion.id}:{unit_id}:{change}", sorted({*people} - {me.person_id})
        enqueue_letters(
            session, now, "hand-entered", key, readers, motion=motion.id, unit=unit_id, marks=marks
        )
        invalidate_screens(session, *(f"person:{each}" for each in people), but=me.chat)
    invalidate_screens(
        session, f"votes:{motion.id}", f"ballot:{motion.id}", f"group:{cluster_id}", but=me.chat
    )
    recheck_reminders(session, cluster_id, now)
