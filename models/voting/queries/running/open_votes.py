"""The progress of open votes: who has voted (never how), and which votes are due to count."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import cached_property

from sqlalchemy import bindparam
from sqlmodel import Session, col, select

from models.people import access
from models.people.access import Actor, Right
from models.people.queries.members import map_unit_names
from models.people.tables import Person
from models.shared.dates import get_local_date
from models.shared.messaging_tables import Inbox
from models.shared.tables import copy_fields, select_columns
from models.voting.queries.hall.witnessing import (
    HandList,
    find_unconfirmed_choices,
    list_hand_lists,
    load_hand_list,
)
from models.voting.queries.motion import (
    find_units_that_voted,
    list_opened_together,
    list_overdue_motions,
    list_session_motions,
    list_units_in_room,
    list_units_present_at_close,
    list_units_present_now,
    load_motion,
    load_session,
    may_in_vote,
)
from models.voting.refusals import NotOpenYet
from models.voting.rules.motion import (
    Absent,
    Method,
    MotionKind,
    MotionTerms,
    Option,
    QuorumOn,
    VotingForm,
    choose_method,
    read_options,
    read_terms,
)
from models.voting.rules.score_motion import read_group_title
from models.voting.rules.tally import is_quorum_met
from models.voting.rules.voting_method import allows_hands
from models.voting.tables import RESTORED, Elector, Motion, MotionState, OpenVote, ReviewSession

# -- voting ---------------------------------------------------------------------------------------


@dataclass(frozen=True, slots=True)
class OnRoll:
    """A unit on a motion's roll: who votes for it, and whether its vote is in."""

    unit_id: int
    name: str
    short_name: str
    person_id: int | None
    voter: str
    excluded: bool
    present: bool
    voted: bool


@dataclass(frozen=True, kw_only=True)
class VoteProgress:
    """The turnout of an opened motion: who has voted, but never how."""

    motion_id: int
    session_id: int
    cluster_id: int
    opening: int
    title: str
    round: int
    form: VotingForm
    method: Method
    state: MotionState
    terms: MotionTerms
    opened_at: datetime
    closes_at: datetime
    closed_at: datetime | None
    manifest_hash: str
    place: int
    roll: tuple[OnRoll, ...]
    programme_no: str = ""
    options: tuple[Option, ...]
    is_quick: bool
    """It is a question put on the spot, so its screens lead to no list of motions."""
    group_title: str
    """What a chat group reads, if the title is not for it."""
    is_by_hands: bool = False
    """It is a show of hands. In any other vote, a unit's silence says nothing."""
    is_restored: bool
    """It was open in a restored backup, and can only be cancelled."""
    held_until: datetime | None = None
    key_away_since: datetime | None
    unheard_ids: frozenset[int]

    @property
    def awaits_key(self) -> bool:
        """Whether it is secret, and stands still because its key is out of reach."""
        return self.is_open and self.key_away_since is not None

    @property
    def is_interrupted(self) -> bool:
        """Whether it waits for its key, or for the head after a lost connection or a restore."""
        awaits_head = self.is_open and (self.is_restored or self.held_until is not None)
        return awaits_head or self.awaits_key

    @property
    def unheard(self) -> tuple[OnRoll, ...]:
        """Units that could not reach the bot at the closing time, and have not voted since."""
        return tuple(
            unit for unit in self.roll if unit.unit_id in self.unheard_ids and not unit.voted
        )

    @property
    def is_open(self) -> bool:
        """Whether the vote has not ended yet, even if its closing time has passed."""
        return self.state is MotionState.OPEN

    def takes_votes(self, now: datetime) -> bool:
        """Return whether the vote is open and its closing time has not passed."""
        return self.is_open and not self.is_restored and now < self.closes_at

    @cached_property
    def voted(self) -> int:
        """How many units' votes are in."""
        return sum(elector.voted for elector in self.roll)

    @cached_property
    def waiting(self) -> tuple[OnRoll, ...]:
        """Units with a voter that could vote and have not."""
        return tuple(
            elector
            for elector in self.roll
            if elector.voter and not elector.excluded and not elector.voted
        )

    @cached_property
    def silent(self) -> tuple[OnRoll, ...]:
        """Units for which nobody can vote."""
        return tuple(
            elector
            for elector in self.roll
            if not elector.voter and not elector.excluded and not elector.voted
        )


@dataclass(frozen=True, slots=True)
class VoteBoard:
    """A motion's progress, and what its reader may do."""

    progress: VoteProgress
    session_title: str
    cluster_name: str
    missing: tuple[OnRoll, ...]
    """Units that could vote now and have not."""
    present: int
    """How many units count as present: at the meeting (or at its end), or having voted."""
    may_run: bool
    may_prepare: bool
    may_remind: bool
    hands_missing: tuple[OnRoll, ...]
    """Units at the meeting, joined or not, that have no vote yet and could raise a hand."""
    at_meeting: bool
    hand_list: HandList | None
    marking: frozenset[int]
    """Of `hands_missing`, the units whose voter has chosen and not yet confirmed."""
    there: frozenset[int]
    """The units that are at the meeting now."""
    doubted: tuple[OnRoll, ...]
    """For the head only; see `list_doubted_units`."""
    offers_last_call: bool = False
    """The reader can announce the last five minutes; see `queries.last_call.add_last_call`."""

    @property
    def waits_for_absent(self) -> bool:
        """Whether only units that are not at the meeting still have to vote."""
        is_absent = {unit.unit_id not in self.there for unit in self.missing}
        return self.at_meeting and not self.hands_missing and is_absent == {True}

    @property
    def remaining_hands(self) -> int:
        """How many units one press for all remaining hands would enter."""
        return len(self.hands_missing) - len(self.marking)

    @property
    def needs_hands(self) -> bool:
        """Whether hands come next. In a vote by phone, only once all who have one have voted."""
        awaits_phones = not self.progress.is_by_hands and set(self.missing) & set(
            self.hands_missing
        )
        return bool(self.remaining_hands) and not awaits_phones

    @property
    def takes_agreement(self) -> bool:
        """Whether the remaining units may be entered as agreeing without being named."""
        vote = self.progress
        return vote.is_by_hands and vote.method is Method.APPROVE and bool(self.remaining_hands)

    @property
    def awaits_witness(self) -> bool:
        """Whether the head has asked for the count and only a witness is missing."""
        return self.can_end and self.hand_list is not None and self.hand_list.awaits_witness

    @property
    def has_quorum(self) -> bool:
        """Whether a count now would be valid."""
        return _has_quorum(self.progress, self.present)

    @property
    def can_end(self) -> bool:
        """Whether a count now would be valid and leave out nobody who can still vote."""
        if self.progress.is_restored:
            return False
        return self.has_quorum and not self.missing and not self.hands_missing


def load_vote_board(session: Session, me: Actor, motion_id: int, now: datetime) -> VoteBoard:
    """Load a motion's board for somebody who may see boards. Raises NotOpenYet for a draft."""
    motion = load_motion(session, me, motion_id)
    load_session(session, me, motion.session_id, Right.SEE_BOARD)
    if motion.state is MotionState.DRAFT:
        raise NotOpenYet
    agenda = session.get_one(ReviewSession, motion.session_id)
    progress = load_vote_progress(session, [motion], now)[0]
    there = list_units_present_now(session, agenda, now)
    hands_missing = list_missing_hands(progress, there)
    marking = find_unconfirmed_choices(session, motion_id) if hands_missing else {}
    may_run = may_in_vote(session, me, motion, Right.RUN)
    hand_list = (
        load_hand_list(session, motion, now) if progress.voted and progress.is_open else None
    )
    return VoteBoard(
        progress,
        agenda.title,
        access.get_seat(me, motion.cluster_id).cluster_name,
        list_pending_voters(progress, there),
        _count_present(
            progress, list_units_present_at_close(session, agenda, motion.opened_at, now, now)
        ),
        may_run=may_run,
        may_prepare=may_in_vote(session, me, motion, Right.PREPARE),
        may_remind=may_in_vote(session, me, motion, Right.REMIND),
        hands_missing=hands_missing,
        at_meeting=bool(there),
        hand_list=hand_list,
        marking=frozenset(unit.unit_id for unit in hands_missing if unit.unit_id in marking),
        there=there,
        doubted=list_doubted_units(session, [progress]) if may_run else (),
    )


def list_doubted_units(session: Session, votes: Sequence[VoteProgress]) -> tuple[OnRoll, ...]:
    """List the units whose voter may have meant to change her choice in one of these open votes."""
    named = [x.motion_id for x in votes if x.is_open and x.voted and x.form is VotingForm.OPEN]
    query = select(OpenVote.unit_id).where(col(OpenVote.motion_id).in_(named), OpenVote.is_doubted)
    doubted = set(session.exec(query)) if named else set()
    return tuple(
        {x.unit_id: x for vote in votes for x in vote.roll if x.unit_id in doubted}.values()
    )


def _has_quorum(progress: VoteProgress, present: int) -> bool:
    measured = present if progress.terms.quorum_on is QuorumOn.PRESENCE else progress.voted
    return is_quorum_met(progress.terms.quorum, len(progress.roll), measured)


def list_missing_hands(progress: VoteProgress, there: frozenset[int]) -> tuple[OnRoll, ...]:
    """List the units at the meeting that have no vote yet and could raise a hand."""
    if not allows_hands(progress.form, progress.method):
        return ()
    return tuple(x for x in progress.roll if x.unit_id in there and not (x.voted or x.excluded))


def _count_present(progress: VoteProgress, there: frozenset[int]) -> int:
    return sum(elector.unit_id in there or elector.voted for elector in progress.roll)


def load_vote_progress(
    session: Session, motions: Sequence[Motion], now: datetime
) -> list[VoteProgress]:
    """Load the progress of opened motions, in their order, with batched queries."""
    if not motions:
        return []
    ids = [motion.id for motion in motions]
    done = find_units_that_voted(session, ids)
    rolls = _map_rolls(session, ids)
    units = sorted({elector.unit_id for roll in rolls.values() for elector, _ in roll})
    names = map_unit_names(session, units, get_local_date(now))
    return [_build_progress(motion, rolls[motion.id], names, done[motion.id]) for motion in motions]


def _map_rolls(session: Session, ids: Sequence[int]) -> dict[int, list[tuple[Elector, str]]]:
    """Map motion ids to their rolls with the voters' names, ordered by unit."""
    rows = session.execute(
        select_columns(Elector, Person.name)
        .outerjoin(Person, col(Person.id) == Elector.person_id)
        .where(col(Elector.motion_id).in_(list(ids)))
        .order_by(col(Elector.unit_id))
    ).all()
    rolls: dict[int, list[tuple[Elector, str]]] = {motion_id: [] for motion_id in ids}
    for elector, name in rows:
        rolls[elector.motion_id].append((elector, name or ""))
    return rolls


def _build_progress(
    motion: Motion,
    roll: Sequence[tuple[Elector, str]],
    names: Mapping[int, tuple[str, str]],
    done: set[int],
) -> VoteProgress:
    opened_at = motion.opened_at or motion.closes_at
    closes_at = motion.closes_at or opened_at
    if opened_at is None or closes_at is None:
        raise NotOpenYet
    on_roll = []
    for elector, voter in roll:
        name, short_name = names.get(elector.unit_id, ("", ""))
        on_roll.append(
            OnRoll(
                unit_id=elector.unit_id,
                name=name,
                short_name=short_name,
                person_id=elector.person_id,
                voter=voter,
                excluded=elector.excluded,
                present=elector.present,
                voted=elector.unit_id in done,
            )
        )
    return VoteProgress(
        **copy_fields(VoteProgress, motion),
        group_title=read_group_title(motion.subject),
        motion_id=motion.id,
        method=choose_method(motion.kind, read_options(motion.options)),
        terms=read_terms(motion.terms),
        options=read_options(motion.options),
        opened_at=opened_at,
        closes_at=closes_at,
        is_restored=motion.void_why == RESTORED,
        unheard_ids=frozenset(motion.unheard_units),
        is_quick=motion.kind is MotionKind.QUICK,
        roll=tuple(on_roll),
    )


def load_session_progress(
    session: Session, me: Actor, session_id: int, now: datetime
) -> list[VoteProgress]:
    """Load the progress of a session's opened motions, for somebody who may see boards."""
    load_session(session, me, session_id, Right.SEE_BOARD)
    opened = [motion for motion in list_session_motions(session, session_id) if motion.opening]
    return load_vote_progress(session, opened, now)


def list_finished_votes(
    session: Session, votes: Sequence[VoteProgress], now: datetime
) -> tuple[VoteProgress, ...]:
    """List a session's votes that have their quorum and in which everybody who can has voted."""
    ready = [
        vote
        for vote in votes
        if vote.is_open
        and not vote.is_restored
        and vote.form is not VotingForm.PAPER
        and vote.voted
    ]
    if not ready:
        return ()
    lists = list_hand_lists(session, ready[0].session_id, now)
    waiting = {x.motion_id for x in lists if x.awaits_witness and not x.is_notice_over(now)}
    agenda = session.get_one(ReviewSession, ready[0].session_id)
    there = list_units_present_now(session, agenda, now)
    return tuple(
        vote
        for vote in ready
        if vote.motion_id not in waiting
        and not list_pending_voters(vote, there)
        and not list_missing_hands(vote, there)
        and _has_quorum(
            vote,
            _count_present(
                vote, list_units_present_at_close(session, agenda, vote.opened_at, now, now)
            ),
        )
    )


def load_opening_progress(
    session: Session, session_id: int, opening: int, now: datetime
) -> list[VoteProgress]:
    """Load the progress of the motions of one opening, in the order of the agenda."""
    return load_vote_progress(session, list_opened_together(session, session_id, opening), now)


def list_open_vote_progress(session: Session, cluster_id: int, now: datetime) -> list[VoteProgress]:
    """Load the progress of a cluster's open votes, sorted by closing time."""
    return load_vote_progress(
        session, session.scalars(_OPEN_IN, {"cluster": cluster_id}).all(), now
    )


_OPEN_IN = (
    select_columns(Motion)
    .where(col(Motion.cluster_id) == bindparam("cluster"), col(Motion.state) == MotionState.OPEN)
    .order_by(col(Motion.closes_at), col(Motion.session_id), col(Motion.place), col(Motion.id))
)


def list_pending_voters(progress: VoteProgress, there: frozenset[int]) -> tuple[OnRoll, ...]:
    """List the units that can still vote and have not; `there` are those at the meeting."""
    if progress.terms.absent is Absent.CAST:
        return progress.waiting
    return tuple(
        elector for elector in progress.waiting if elector.present or elector.unit_id in there
    )


def list_reachable_pending_voters(
    session: Session, progress: VoteProgress, now: datetime
) -> tuple[OnRoll, ...]:
    """List the units that can vote in their chats now and have not."""
    if progress.form is VotingForm.PAPER or not progress.takes_votes(now):
        return ()
    return list_pending_voters(progress, list_units_in_room(session, progress.session_id, now))


# -- due votes ------------------------------------------------------------------------------------


LATE_UPDATES = timedelta(minutes=2)
"""How long a count waits for presses that arrived in time but are not handled yet."""


def list_due_motions(session: Session, now: datetime, since: datetime) -> list[int]:
    """List the votes whose time is over and that need not wait for an unhandled press.

    `since` is when this process started, since no press could be handled before.
    """
    motion_ids = list_overdue_motions(session, now)
    if not motion_ids:
        return []
    waiting = session.exec(
        select(Inbox.received_at)
        .where(col(Inbox.done_at).is_(None))
        .order_by(col(Inbox.received_at))
        .limit(1)
    ).first()
    if waiting is None:
        return motion_ids
    motions = [session.get_one(Motion, motion_id) for motion_id in motion_ids]
    return [motion.id for motion in motions if not _awaits_press(motion, waiting, now, since)]


def _awaits_press(motion: Motion, received_at: datetime, now: datetime, since: datetime) -> bool:
    closes_at = motion.closes_at or now
    return received_at < closes_at and now < max(closes_at, since) + LATE_UPDATES
