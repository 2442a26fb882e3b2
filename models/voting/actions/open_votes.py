"""Extend or void an open vote, remind its voters, send its result, draft a further round."""

from collections.abc import Collection, Sequence
from datetime import datetime, timedelta

from sqlalchemy import delete
from sqlmodel import Session, col, select

from models.people.access import Actor, Right, get_chaired_year, holds_right
from models.people.actions.audit_log import log_action
from models.people.actions.consent import drop_requests_to_cancel
from models.people.outbox import (
    enqueue_daytime_letters,
    enqueue_group_letter,
    enqueue_letters,
    invalidate_screens,
    is_silenced,
    recheck_reminders,
)
from models.people.queries.members import list_reachable_people, map_unit_codes
from models.people.tables import Account
from models.record.actions import append_entry
from models.shared import audit_verbs
from models.shared.audit import Audit, write_audit_entry
from models.shared.dates import get_local_date
from models.shared.text import require_reason
from models.shared.topic_names import (
    make_ballot_topic,
    make_cluster_topic,
    make_group_topic,
    make_turnout_topic,
)
from models.voting.actions.corrections.voted_scores import release_voted_item
from models.voting.actions.vote_messages import (
    arrange_checkpoint,
    keep_hand_messages,
    make_result_params,
    outdate_opening_letters,
    outdate_turnout_letters,
    outdate_witness_requests,
)
from models.voting.queries.mending.corrections import find_year
from models.voting.queries.motion import (
    check_open,
    find_last_agenda_position,
    find_units_that_voted,
    list_opened_together,
    list_result_readers,
    list_units_present_now,
    load_motion,
    load_session,
    lock_open_motion,
)
from models.voting.queries.preparing.opening import load_voting_rules
from models.voting.queries.running.full_turnout import FullTurnout
from models.voting.queries.running.open_votes import (
    list_reachable_pending_voters,
    load_opening_progress,
)
from models.voting.queries.session_heads import list_session_heads
from models.voting.refusals import (
    ClosingTooLate,
    EverybodyVoted,
    NoFurtherRound,
    NoSooner,
    NotOpenYet,
    PaperOnly,
    RemindedLately,
    StillOpen,
    VoteClosed,
)
from models.voting.rules.further_round import calls_for_round, derive_next_terms
from models.voting.rules.motion import VotingForm, read_terms
from models.voting.rules.tally import read_count
from models.voting.tables import (
    BY_HEAD,
    IS_ENTERED,
    RESTORED,
    Envelope,
    Motion,
    MotionState,
    OpenVote,
    ReviewSession,
    draft_like,
    get_ballot_id,
)

# -- running --------------------------------------------------------------------------------------


LONGEST = timedelta(days=60)
"""How long a vote may stay open."""
MADE_UP = timedelta(minutes=10), timedelta(hours=4)
"""The least and the most time that a vote gets after an absence."""
WHY_AT_MOST = 500


def invalidate_motion_screens(session: Session, motions: Sequence[Motion], by: int | None) -> None:
    """Invalidate every screen that shows one of these motions.

    The chat `by` is left out, because its own turn redraws its screen.
    """
    topics = {make_ballot_topic(motion.id) for motion in motions} | {
        make_turnout_topic(motion.id) for motion in motions
    }
    topics |= {make_cluster_topic(motion.cluster_id) for motion in motions}
    topics |= {make_group_topic(motion.cluster_id) for motion in motions}
    invalidate_screens(session, *sorted(topics), but=by)


def extend_vote(
    session: Session, me: Actor, motion_id: int, closes_at: datetime, now: datetime
) -> None:
    """Give a vote more time.

    Who: the cluster's head. When: it is open and its time is not over. Does: moves the closing time
    later, writes it into the record, tells the voters who have not voted. The same
    time again changes nothing. Refuses: NotForYou, NotYourCluster, VoteClosed, VoteVoid,
    NotOpenYet, NoSooner, ClosingTooLate.
    """
    motion = lock_open_motion(session, me, motion_id, now)
    if closes_at == motion.closes_at:
        return
    if motion.closes_at is not None and closes_at < motion.closes_at:
        raise NoSooner
    if motion.opened_at is not None and closes_at > motion.opened_at + LONGEST:
        raise ClosingTooLate(LONGEST.days)
    record_extension(session, me, motion, closes_at, now)
    tell_of_extension(session, me, motion, closes_at, now)


def record_extension(
    session: Session,
    me: Actor | None,
    motion: Motion,
    closes_at: datetime,
    now: datetime,
    *,
    is_backdated: bool = False,
) -> None:
    """Move a locked vote's closing time, and write that into the record.

    A backdated extension took effect at an earlier `now`, which its entry keeps.
    """
    old_end = None if motion.form is VotingForm.PAPER else motion.closes_at
    deadline = now if is_backdated else old_end
    motion.closes_at = closes_at
    motion.held_until = None
    motion.unheard_units = []
    year = find_year(session, motion)
    facts = {"ballot": get_ballot_id(motion), "closes_at": closes_at.isoformat()}
    append_entry(session, motion.cluster_id, year, "extended", facts, now, me, deadline=deadline)


def record_unheard_units(session: Session, motion: Motion, kind: str, now: datetime) -> None:
    """Write into the record which units a locked vote is "held" for, or ends with as "unheard"."""
    codes = map_unit_codes(session, motion.unheard_units)
    facts = {"ballot": get_ballot_id(motion), "units": sorted(codes.values())}
    append_entry(session, motion.cluster_id, find_year(session, motion), kind, facts, now)


def tell_of_extension(
    session: Session, me: Actor | None, motion: Motion, closes_at: datetime, now: datetime
) -> None:
    """Queue one letter for all votes of the opening that get this closing time."""
    invalidate_motion_screens(session, [motion], by=me.chat if me else None)
    recheck_reminders(session, motion.cluster_id, now)
    if motion.form is VotingForm.PAPER:
        return
    votes = load_opening_progress(session, motion.session_id, motion.opening, now)
    units = [
        x
        for vote in votes
        if vote.motion_id == motion.id
        for x in list_reachable_pending_voters(session, vote, now)
    ]
    people = sorted({unit.person_id for unit in units if unit.person_id is not None})
    outdate_opening_letters(session, motion, people)
    key = f"{motion.session_id}:{motion.opening}:until:{closes_at:%Y%m%dT%H%M%S}"
    enqueue = enqueue_letters if closes_at <= now + SOON else enqueue_daytime_letters
    others = [person for person in people if me is None or person != me.person_id]
    enqueue(
        session,
        now,
        "ballot-remind",
        key,
        others,
        agenda=motion.session_id,
        opening=motion.opening,
        extended=motion.id,
    )


def announce_full_turnout(session: Session, turnout: FullTurnout, now: datetime) -> None:
    """Tell the head's people, once, that everybody has voted.

    Who: the scheduler; two last votes that are cast at once would not see each other. During a
    meeting the chair watches her screen, so only those in Zalo are told, where none is redrawn.
    """
    agenda = session.get_one(ReviewSession, turnout.session_id)
    people = list_session_heads(session, agenda.id, get_local_date(now))
    if list_units_present_now(session, agenda, now):
        in_zalo = select(Account.person_id).filter_by(channel="zalo")
        people = list(session.exec(in_zalo.where(col(Account.person_id).in_(people))))
    key = f"{agenda.id}:{turnout.opening}:{turnout.units}"
    enqueue_letters(
        session, now, "ballot-complete", key, people, agenda=agenda.id, opening=turnout.opening
    )


def void_vote(
    session: Session,
    me: Actor,
    motion_id: int,
    why: str,
    now: datetime,
    along_with: Collection[int] = (),
) -> None:
    """Declare an open vote void, and destroy its envelopes unopened.

    Screens call `cancelling.cancel_votes`, which first asks for any consent that is needed.
    `along_with` are the ids of the votes that the same act cancels.

    Who: the cluster's head. When: it is not counted yet. Does: puts the reason into the record and
    into a letter to everybody. A second time changes nothing. Refuses: NotForYou, NotYourCluster,
    NotOpenYet, VoteClosed, ReasonNeeded, TextTooLong.
    """
    motion = load_motion(session, me, motion_id, Right.RUN, lock=True)
    if motion.state is MotionState.VOID:
        return
    if motion.state is MotionState.CLOSED:
        raise VoteClosed(motion.closed_at or now)
    if motion.state is MotionState.DRAFT:
        raise NotOpenYet
    reason = require_reason(" ".join(why.split()), WHY_AT_MOST)
    motion.unheard_units = []  # nobody's ballot counts
    declare_void(session, motion, BY_HEAD + reason, now, me)
    # Send the reason now, without waiting for the other votes of its opening.
    if _has_other_open_votes(session, motion, along_with):  # else one letter tells of all
        queue_results(session, motion, now, alone=True)


def _has_other_open_votes(session: Session, motion: Motion, ending: Collection[int] = ()) -> bool:
    """Return whether a vote that was opened together with this one stays open."""
    together = list_opened_together(session, motion.session_id, motion.opening)
    return any(other.state is MotionState.OPEN and other.id not in ending for other in together)


def queue_results(
    session: Session,
    motion: Motion,
    now: datetime,
    *,
    alone: bool = False,
    but: int = 0,
    author: int = 0,
) -> None:
    """Queue the result letters of the whole opening, or of this motion `alone`; not to `but`.

    They do not alert the `author`, who has counted the votes and has the result before her.
    """
    key = f"{motion.session_id}:{motion.opening}"
    params = {"agenda": motion.session_id, "opening": motion.opening}
    if alone:
        key = f"{key}:{motion.id}"
        params = {**params, "motion": motion.id}
    params |= arrange_checkpoint(session, motion, now, alone=alone)
    if is_silenced(session):
        return
    readers = list_result_readers(session, motion, now)
    by_hand = [] if alone else _list_people_counted_by_hand(session, motion, now)
    others = [person for person in readers if person not in (*by_hand, but)]
    # While other votes of the opening run, its message still leads to their ballots.
    thread = {} if alone else make_result_params(session, motion)
    delivery = thread | {"author": author}
    enqueue_letters(session, now, "hands-counted", key, by_hand, **params, **delivery)
    enqueue_letters(session, now, "ballot-results", key, others, **params, **delivery)
    enqueue_group_letter(session, now, "ballot-counted", key, motion.cluster_id, **params)


def _list_people_counted_by_hand(session: Session, motion: Motion, now: datetime) -> list[int]:
    """List the people of the units counted by a hand or in writing in a vote of this opening."""
    units = session.exec(
        select(OpenVote.unit_id)
        .join(Motion, col(Motion.id) == OpenVote.motion_id)
        .where(Motion.session_id == motion.session_id, Motion.opening == motion.opening)
        .where(Motion.state == MotionState.CLOSED, IS_ENTERED)
    ).all()
    if not units:
        return []
    return list_reachable_people(session, motion.cluster_id, frozenset(units), get_local_date(now))


def declare_void(
    session: Session, motion: Motion, why: str, now: datetime, me: Actor | None = None
) -> None:
    """End an open motion without a result; the caller must hold its lock.

    `why` is a reason as docs/record.md lists them under `void`. `me` is None for the scheduler.
    Deletes the envelopes unopened, writes the record and tells everybody.
    """
    # Without its envelopes, nothing else would say who has taken part in a secret vote.
    voted = sorted(find_units_that_voted(session, [motion.id])[motion.id])
    thing = f"motion:{motion.id}"
    log_action(session, me, motion.cluster_id, thing, audit_verbs.MOTION_VOIDED, now, new=voted)
    session.execute(delete(Envelope).where(col(Envelope.motion_id) == motion.id))
    readers = list_result_readers(session, motion, now)
    for kind in ("hands-entered", "witness-asked"):
        keep_hand_messages(session, motion, readers, kind)
    # An alert would interrupt the head while she opens a restored vote again.
    author = me if motion.void_why == RESTORED else None
    record_void(session, motion, why, now, me)
    announce_result(session, motion, now, author)


def record_void(
    session: Session, motion: Motion, why: str, now: datetime, me: Actor | None
) -> None:
    """Make a locked motion void and write that into the record, telling nobody."""
    reason = RESTORED if motion.void_why == RESTORED and me is None else why
    motion.state = MotionState.VOID
    motion.void_why = reason
    motion.closed_at = now
    release_voted_item(session, motion)
    facts = {"ballot": get_ballot_id(motion), "why": why}
    append_entry(session, motion.cluster_id, find_year(session, motion), "void", facts, now, me)


def announce_result(session: Session, motion: Motion, now: datetime, me: Actor | None) -> None:
    """Invalidate an ended motion's screens and, if it was its opening's last, send the results.

    The units on the roll and the group each get one letter per opening. Call it late in the
    transaction that ends the motion; `me` is who has had it counted.
    """
    invalidate_motion_screens(session, [motion], by=None)
    recheck_reminders(session, motion.cluster_id, now)
    drop_requests_to_cancel(session, motion.cluster_id, motion.id, now)
    outdate_turnout_letters(session, motion)
    if motion.form is VotingForm.OPEN:
        outdate_witness_requests(session, motion)
    if not _has_other_open_votes(session, motion):
        year = get_chaired_year(me, motion.cluster_id) if me else None
        chair = (
            me.person_id
            if me and holds_right(me.grant_chair_rights(), motion.cluster_id, Right.RUN, year)
            else 0
        )
        queue_results(session, motion, now, author=chair)


def draft_next_round(session: Session, me: Actor, motion_id: int) -> int:
    """Draft the run-off or second round that a result calls for; return its id.

    Who: the cluster's head. When: the motion is counted and left seats undecided. Does: appends a
    draft with the remaining options to the agenda. If that round exists already, its id is
    returned, unless it ended void. Refuses: NotForYou, NotYourCluster, StillOpen, NoFurtherRound.
    """
    motion = load_motion(session, me, motion_id, Right.RUN)
    # The round takes the agenda's next place, which an item added meanwhile would take too.
    agenda = load_session(session, me, motion.session_id, Right.RUN, lock=True)
    session.refresh(motion)
    stands = (Motion.follows_id == motion_id, Motion.state != MotionState.VOID)
    made = session.exec(select(Motion).where(*stands).order_by(col(Motion.id))).first()
    if made is not None:
        return made.id
    if motion.state is not MotionState.CLOSED:
        raise StillOpen
    count = read_count(motion.result)
    if not calls_for_round(count):
        raise NoFurtherRound
    ballot = load_voting_rules(session, motion.cluster_id, agenda.year)
    among = set(count.candidates)
    options = [option for option in motion.options if option["key"] in among]
    following = draft_like(
        motion,
        place=find_last_agenda_position(session, motion.session_id) + 1,
        made_by=me.person_id,
        options=options,
        terms=derive_next_terms(read_terms(motion.terms), count, ballot).serialize(),
        round=motion.round + 1,
        follows_id=motion.id,
    )
    session.add(following)
    session.flush()  # its id
    invalidate_screens(
        session, make_cluster_topic(motion.cluster_id), make_ballot_topic(motion.id), but=me.chat
    )
    return following.id


# -- reminders ------------------------------------------------------------------------------------


PAUSE = timedelta(minutes=10)
"""The shortest time between two reminders about one opening."""
SOON = timedelta(hours=3)
"""If a vote closes within this time, reminders are sent at once, even in quiet hours."""


def remind_voters(session: Session, me: Actor, motion_id: int, now: datetime) -> int:
    """Remind the voters who have not voted; return how many people are reminded.

    Who: the cluster's head or secretary. When: the motion is open, its time is not over, and no
    reminder went out in ten minutes. Does: queues a letter to each voter who has not voted on
    everything that was opened with it. The letter is worded when sent, and dropped if they have
    voted by then. Refuses: NotForYou, NotYourCluster, NotOpenYet, VoteVoid, VoteClosed, PaperOnly,
    EverybodyVoted, RemindedLately.
    """
    motion = load_motion(session, me, motion_id, Right.REMIND)
    check_open(motion, now)
    if motion.form is VotingForm.PAPER:
        raise PaperOnly
    load_session(session, me, motion.session_id, Right.REMIND, lock=True)
    people = _list_owing_voters(session, motion.session_id, motion.opening, now)
    if not people:
        raise EverybodyVoted
    thing = f"session:{motion.session_id}"
    part = f"opening:{motion.opening}"
    last = _find_last_entry_time(session, thing, part)
    if last is not None and last <= now < last + PAUSE:
        raise RemindedLately(last + PAUSE)
    key = f"{motion.session_id}:{motion.opening}:{now:%Y%m%dT%H%M%S}"
    params = {"agenda": motion.session_id, "opening": motion.opening}
    if motion.closes_at is not None and motion.closes_at <= now + SOON:
        enqueue_letters(session, now, "ballot-remind", key, people, **params)
    else:
        enqueue_daytime_letters(session, now, "ballot-remind", key, people, **params)
    write_audit_entry(
        session,
        now,
        audit_verbs.VOTERS_REMINDED,
        thing,
        part=part,
        person_id=me.person_id,
        cluster_id=motion.cluster_id,
        new=len(people),
    )
    invalidate_screens(session, make_turnout_topic(motion_id), but=me.chat)
    return len(people)


def is_reminded_lately(session: Session, session_id: int, opening: int, now: datetime) -> bool:
    """Say whether it is too soon for another reminder about an opening."""
    last = _find_last_entry_time(session, f"session:{session_id}", f"opening:{opening}")
    return last is not None and last <= now < last + PAUSE


def _list_owing_voters(session: Session, session_id: int, opening: int, now: datetime) -> list[int]:
    """List the voters whose unit has not voted on some motion of the opening."""
    votes = load_opening_progress(session, session_id, opening, now)
    units = [unit for vote in votes for unit in list_reachable_pending_voters(session, vote, now)]
    return sorted({unit.person_id for unit in units if unit.person_id is not None})


def _find_last_entry_time(session: Session, thing: str, part: str) -> datetime | None:
    query = select(Audit.at).where(
        Audit.thing == thing, Audit.part == part, Audit.verb == audit_verbs.VOTERS_REMINDED
    )
    return session.exec(query.order_by(col(Audit.id).desc()).limit(1)).first()
