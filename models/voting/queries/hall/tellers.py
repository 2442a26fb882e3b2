"""Tellers' counts of paper ballots, and the written opinions of absent units."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import cached_property

from sqlmodel import Session, col, select

from models.honours.queries.honour_list import is_about_honour
from models.meetings.tables import Meeting, Presence
from models.people import access
from models.people.access import Actor, Right
from models.people.queries.members import list_member_units, list_year_heads, map_unit_names
from models.people.tables import Office, Person
from models.shared.dates import get_local_date
from models.shared.tables import copy_fields, select_columns
from models.shared.text import fold_text
from models.voting.queries.motion import (
    list_named_votes,
    list_opened_together,
    list_roll,
    list_session_motions,
    list_unit_ids_on_ballot,
    list_units_present_now,
    load_motion,
    may_in_vote,
)
from models.voting.queries.running.open_votes import OnRoll, load_vote_progress
from models.voting.refusals import (
    CountsDiffer,
    MoreBallotsThanUnits,
    NotAnElector,
    NotOnPaper,
    NotOpenYet,
    NotWritten,
    SecondTellerNeeded,
)
from models.voting.rules.motion import (
    Absent,
    Method,
    MotionTerms,
    Option,
    OwnUnitRule,
    QuorumOn,
    VotingForm,
    choose_method,
    list_choices,
    read_options,
    read_terms,
)
from models.voting.rules.paper_count_and_lots import (
    BLANK,
    COLLECTED,
    OPTION,
    count_ballots_in_room,
    is_counted_by_hand,
    list_count_lines,
    list_eligible_tellers,
)
from models.voting.rules.tally import Count, is_quorum_met, tally_sums
from models.voting.tables import Elector, Motion, MotionState, PaperCount, ReviewSession

# -- paper counts ---------------------------------------------------------------------------------


TELLERS = 2
"""How many units must enter matching counts of paper ballots."""


def count_tellers_needed(session: Session, motion: Motion) -> int:
    """Count the units that must enter the count: one, if only the head's unit had joined."""
    joined = {elector.unit_id for elector in list_roll(session, motion.id) if elector.person_id}
    if len(joined) < TELLERS and motion.opened_at:
        year = session.get_one(ReviewSession, motion.session_id).year
        joined |= list_year_heads(
            session, motion.cluster_id, year, get_local_date(motion.opened_at)
        )
    return TELLERS if len(joined) >= TELLERS else 1


def find_agreed_numbers(session: Session, motion: Motion) -> dict[str, int]:
    """Return the numbers on which the tellers of different units agree.

    Raises SecondTellerNeeded, CountsDiffer.
    """
    counts = session.exec(
        select(PaperCount).where(PaperCount.motion_id == motion.id).order_by(col(PaperCount.at))
    ).all()
    if len({count.unit_id for count in counts}) < count_tellers_needed(session, motion):
        raise SecondTellerNeeded
    if any(count.numbers != counts[0].numbers for count in counts):
        raise CountsDiffer
    return dict(counts[0].numbers)


def list_units_at_vote(session: Session, motion: Motion) -> frozenset[int] | None:
    """Return the units that have been in the room since a vote opened; None outside a meeting."""
    meeting_id = session.get_one(ReviewSession, motion.session_id).meeting_id
    at_opening = {elector.unit_id for elector in list_roll(session, motion.id) if elector.present}
    if meeting_id is None or motion.opened_at is None or not at_opening:
        return None
    stays = select(Presence.unit_id).where(
        Presence.meeting_id == meeting_id,
        col(Presence.left_at).is_(None) | (col(Presence.left_at) >= motion.opened_at),
    )
    return frozenset(session.exec(stays))


def check_against_roll(session: Session, motion: Motion, numbers: Mapping[str, int]) -> None:
    """Raise MoreBallotsThanUnits if a meeting's roll has too few voters for a teller's numbers.

    A final roll refuses nothing: nobody could correct it, and the units' ballots would be lost.
    """
    there = list_units_at_vote(session, motion)
    if there is None or _has_final_roll(session, motion):
        return
    present = sum(x.unit_id in there and not x.excluded for x in list_roll(session, motion.id))
    ballots = count_ballots_in_room(read_terms(motion.terms).absent, numbers)
    if ballots > present:
        raise MoreBallotsThanUnits(ballots, present)


def _has_final_roll(session: Session, motion: Motion) -> bool:
    """Say whether a vote's meeting has ended, so that its attendance list cannot be corrected."""
    meeting_id = session.get_one(ReviewSession, motion.session_id).meeting_id
    return meeting_id is not None and session.get_one(Meeting, meeting_id).closed_at is not None


def _list_last_tellers(session: Session, motion: Motion) -> set[int]:
    """Return the units that counted the session's last paper vote before this one."""
    query = (
        select(Motion.opening, PaperCount.unit_id)
        .join(Motion, col(Motion.id) == PaperCount.motion_id)
        .where(Motion.session_id == motion.session_id, Motion.opening < motion.opening)
    )
    counted = session.exec(query).all()
    last = max((opening for opening, _ in counted), default=0)
    return {unit_id for opening, unit_id in counted if opening == last}


def propose_tellers(session: Session, motion: Motion, now: datetime) -> list[Elector]:
    """Pick two units with a voter to count a motion's paper ballots.

    Of those that may count, it prefers units in the room, then those not on this ballot, then the
    last tellers, then any but the chair's, then those on the fewest ballots opened with it, so that
    one pair counts all.
    """
    roll = list_roll(session, motion.id)
    standing = _list_standing(session, motion)
    together = list_opened_together(session, motion.session_id, motion.opening)
    ballots = [
        list_unit_ids_on_ballot(other_motion)
        for other_motion in together
        if other_motion.form is VotingForm.PAPER
    ]
    members = list_member_units(session, motion.cluster_id, get_local_date(now))
    heads = {member.unit_id for member in members if Office.HEAD in member.offices}
    meeting_id = session.get_one(ReviewSession, motion.session_id).meeting_id
    if meeting_id and (acting := session.get_one(Meeting, meeting_id).acting_unit_id):
        heads = {acting}
    last_tellers = _list_last_tellers(session, motion)
    allowed = find_teller_units(session, motion)
    # A typed question names its candidates only in words.
    labels = [option.label for option in read_options(motion.options)]
    wording = fold_text(" ".join([motion.title, *labels]))
    standing |= {
        member.unit_id
        for member in members
        if fold_text(member.short_name) in wording or fold_text(member.name) in wording
    }

    def rank(elector: Elector) -> tuple[int, ...]:
        unit = elector.unit_id
        return (
            not elector.present,
            unit in standing,
            unit not in last_tellers,
            unit in heads,
            sum(unit in x for x in ballots),
        )

    ranked = sorted((x for x in roll if x.person_id and x.unit_id in allowed), key=rank)
    second = [elector for elector in ranked if elector.person_id != ranked[0].person_id]
    return [*ranked[:1], *second[:1]]


def find_teller_units(session: Session, motion: Motion) -> frozenset[int]:
    """Find the units that may count: none on the ballot, if two others are there to do it."""
    roll = list_roll(session, motion.id)
    at_meeting = any(elector.present for elector in roll)
    unable = [x.unit_id for x in roll if x.person_id is None or (at_meeting and not x.present)]
    return list_eligible_tellers(
        [elector.unit_id for elector in roll], _list_standing(session, motion), unable
    )


def _list_standing(session: Session, motion: Motion) -> frozenset[int]:
    """Return the units on a ballot. Honours that were opened together have one pair of tellers."""
    return list_unit_ids_on_ballot(motion).union(
        *map(list_unit_ids_on_ballot, _list_paper_honours(session, motion))
    )


def _list_paper_honours(session: Session, motion: Motion) -> list[Motion]:
    """List the honours on paper that were opened with this one; none if it is no such honour."""
    together = [
        other_motion
        for other_motion in list_opened_together(session, motion.session_id, motion.opening)
        if other_motion.form is VotingForm.PAPER and is_about_honour(other_motion)
    ]
    return together if any(other_motion.id == motion.id for other_motion in together) else []


def shares_slip(motion: Motion) -> bool:
    """Say whether a motion goes on the slip of all honours: only if every unit may vote on it."""
    excludes = read_terms(motion.terms).own_unit is OwnUnitRule.EXCLUDED
    return is_about_honour(motion) and not excludes


def tally_numbers(
    motion: Motion, terms: MotionTerms, numbers: Mapping[str, int], entitled: int, present: int
) -> Count:
    """Compute the result of a paper vote from the tellers' numbers."""
    options = read_options(motion.options)
    method = choose_method(motion.kind, options)
    votes = {key: numbers.get(f"option:{key}", 0) for key in list_choices(method, options)}
    collected = numbers["collected"]
    invalid = numbers["invalid"]
    blank = numbers.get(BLANK, 0)
    return tally_sums(method, options, terms, votes, collected, invalid, entitled, present, blank)


# -- paper ballots --------------------------------------------------------------------------------


@dataclass(frozen=True, slots=True)
class TellerCount:
    """One teller's count. `numbers` is None while the reader may not see them."""

    person_id: int
    name: str
    unit_id: int
    unit: str
    numbers: Mapping[str, int] | None


@dataclass(frozen=True, slots=True)
class PaperRoll:
    """The attendance at a meeting's paper vote, of the units that may vote."""

    meeting_id: int
    present: int
    absent: tuple[OnRoll, ...]
    is_final: bool = False
    """The meeting has ended."""


@dataclass(frozen=True)
class PaperCounts:
    """The counts of a motion's paper ballots."""

    motion_id: int
    session_id: int
    title: str
    round: int
    method: Method
    terms: MotionTerms
    state: MotionState
    entitled: int
    present: int
    lines: tuple[str, ...]
    """The numbers that are asked for, in their order."""
    labels: Mapping[str, str]
    """Option line -> the option's label; the answers of an approval have none."""
    counts: tuple[TellerCount, ...]
    me: int
    may_count: bool
    may_run: bool
    next_id: int
    """The session's next paper vote that is still open; 0 for none."""
    proposed: tuple[OnRoll, ...]
    """The two units that were called to count."""
    may_print: bool
    expected: int
    """The ballots to hand out, by the roll call."""
    needed: int
    """The units whose people must have counted."""
    roll: PaperRoll | None
    """None unless the vote was opened in a meeting."""

    def outnumbers_roll(self, numbers: Mapping[str, int] | None) -> bool:
        """Say whether a teller's numbers have more ballots than the roll has units."""
        if numbers is None or self.roll is None or self.state is not MotionState.OPEN:
            return False
        return count_ballots_in_room(self.terms.absent, numbers) > self.roll.present

    def needs_longer_roll(self, numbers: Mapping[str, int] | None) -> bool:
        """Say whether a teller's numbers outnumber a roll that can still be corrected."""
        can_be_corrected = self.roll is not None and not self.roll.is_final
        return can_be_corrected and self.outnumbers_roll(numbers)

    @property
    def awaits_roll(self) -> bool:
        """Whether the agreed count cannot end the vote before the roll is corrected."""
        return self.agreed and self.needs_longer_roll(self.counts[0].numbers)

    @property
    def mine(self) -> TellerCount | None:
        """The reader's own count, if any."""
        return next((count for count in self.counts if count.person_id == self.me), None)

    @cached_property
    def units(self) -> int:
        """How many different units have entered a count."""
        return len({count.unit_id for count in self.counts})

    @cached_property
    def agreed(self) -> bool:
        """Whether enough units have entered a count, and all counts match."""
        first = self.counts[0].numbers if self.counts else None
        alike = all(count.numbers == first for count in self.counts)
        return self.units >= self.needed and first is not None and alike

    @property
    def differs(self) -> bool:
        """Whether the reader's own count of an open vote differs from another teller's."""
        mine = self.mine
        if mine is None or self.state is not MotionState.OPEN:
            return False
        return any(count.numbers != mine.numbers for count in self.counts)

    @property
    def lacks_quorum(self) -> bool:
        """Whether the tellers agree on too few ballots for a result."""
        numbers = self.counts[0].numbers if self.agreed else None
        if numbers is None or self.state is not MotionState.OPEN:
            return False
        on_ballots = self.terms.quorum_on is QuorumOn.CAST
        return on_ballots and not is_quorum_met(
            self.terms.quorum, self.entitled, numbers[COLLECTED]
        )


def load_paper_counts(session: Session, me: Actor, motion_id: int, now: datetime) -> PaperCounts:
    """Load the counts of a paper vote. Raises NotOnPaper, NotOpenYet, NotAnElector.

    Tellers count independently: until the vote is closed, numbers are shown only to those who have
    entered their own, and to the offices once two units have.
    """
    motion = load_motion(session, me, motion_id)
    options = read_options(motion.options)
    method = choose_method(motion.kind, options)
    terms = read_terms(motion.terms)
    if motion.state is MotionState.DRAFT:
        raise NotOpenYet
    if not is_counted_by_hand(motion.form, method):
        raise NotOnPaper
    progress = load_vote_progress(session, [motion], now)[0]
    roll = {unit.unit_id for unit in progress.roll}
    mine = access.list_own_unit_ids(me, motion.cluster_id)
    may_see = may_in_vote(session, me, motion, Right.SEE_BOARD)
    if not mine & roll and not may_see:
        raise NotAnElector
    agenda = session.get_one(ReviewSession, motion.session_id)
    there = list_units_present_now(session, agenda, now)
    proposed = {teller.unit_id for teller in propose_tellers(session, motion, now)}
    return PaperCounts(
        **copy_fields(PaperCounts, motion),
        motion_id=motion_id,
        method=method,
        terms=terms,
        entitled=len(progress.roll),
        present=sum(unit.unit_id in there for unit in progress.roll),
        lines=list_count_lines(method, options, terms),
        labels={OPTION + option.key: option.label for option in options},
        counts=_list_counts(session, motion, me, now, office=may_see),
        me=me.person_id,
        needed=count_tellers_needed(session, motion),
        may_count=bool(mine & find_teller_units(session, motion)),
        may_run=may_in_vote(session, me, motion, Right.RUN),
        next_id=_find_next_paper_vote(session, motion),
        proposed=tuple(elector for elector in progress.roll if elector.unit_id in proposed),
        may_print=may_in_vote(session, me, motion, Right.PREPARE),
        expected=sum(
            elector.unit_id in there and not elector.excluded for elector in progress.roll
        ),
        roll=_load_paper_roll(session, motion, agenda, progress.roll),
    )


def _load_paper_roll(
    session: Session, motion: Motion, agenda: ReviewSession, units: Sequence[OnRoll]
) -> PaperRoll | None:
    there = list_units_at_vote(session, motion)
    if there is None or agenda.meeting_id is None:
        return None
    voters = [unit for unit in units if not unit.excluded]
    absent = tuple(unit for unit in voters if unit.unit_id not in there)
    return PaperRoll(
        meeting_id=agenda.meeting_id,
        present=len(voters) - len(absent),
        absent=absent,
        is_final=_has_final_roll(session, motion),
    )


def list_open_counts(
    session: Session, me: Actor, session_id: int, now: datetime
) -> list[PaperCounts]:
    """List the counts of a session's open paper votes, in the order of its agenda."""
    return [
        load_paper_counts(session, me, motion.id, now)
        for motion in list_session_motions(session, session_id)
        if motion.state is MotionState.OPEN and motion.form is VotingForm.PAPER
    ]


def list_slip_counts(
    session: Session, me: Actor, motion_id: int, now: datetime
) -> list[PaperCounts]:
    """List the votes on this motion's slip that await the actor's count, if there are several."""
    slip = filter(shares_slip, _list_paper_honours(session, load_motion(session, me, motion_id)))
    counts = [
        load_paper_counts(session, me, x.id, now) for x in slip if x.state is MotionState.OPEN
    ]
    waiting = [
        count for count in counts if count.may_count and count.mine is None and not count.agreed
    ]
    return waiting if len(waiting) > 1 and motion_id in {x.motion_id for x in waiting} else []


def _find_next_paper_vote(session: Session, motion: Motion) -> int:
    others = [
        (other_motion.place < motion.place, other_motion.place, other_motion.id)
        for other_motion in list_session_motions(session, motion.session_id)
        if other_motion.id != motion.id
        and other_motion.state is MotionState.OPEN
        and other_motion.form is VotingForm.PAPER
    ]
    return min(others)[-1] if others else 0


def _list_counts(
    session: Session, motion: Motion, me: Actor, now: datetime, *, office: bool
) -> tuple[TellerCount, ...]:
    rows = session.execute(
        select_columns(PaperCount, Person.name)
        .join(Person, col(Person.id) == PaperCount.person_id)
        .where(col(PaperCount.motion_id) == motion.id)
        .order_by(col(PaperCount.unit_id), col(PaperCount.person_id))
    ).all()
    names = map_unit_names(session, [row.unit_id for row, _ in rows], get_local_date(now))
    own = any(row.person_id == me.person_id for row, _ in rows)
    ended = motion.state is MotionState.CLOSED
    seen = own or ended or (office and len({row.unit_id for row, _ in rows}) > 1)
    return tuple(
        TellerCount(
            row.person_id,
            name,
            row.unit_id,
            names.get(row.unit_id, ("", ""))[1],
            dict(row.numbers) if seen else None,
        )
        for row, name in rows
    )


# -- written opinions -----------------------------------------------------------------------------


@dataclass(frozen=True, slots=True)
class Opinion:
    """A unit's written opinion, as it was entered."""

    unit: OnRoll
    marks: tuple[str, ...]
    said: str
    paper: str
    paper_name: str


@dataclass(frozen=True, slots=True)
class WrittenVoting:
    """The written opinions of a named vote, and the units that can still give one."""

    motion_id: int
    session_id: int
    title: str
    round: int
    method: Method
    options: tuple[Option, ...]
    seats: int
    closes_at: datetime
    is_open: bool
    waiting: tuple[OnRoll, ...]
    """Absent units that have not voted."""
    opinions: tuple[Opinion, ...]

    def find_unit(self, unit_id: int) -> OnRoll | None:
        """Return the unit if it has given a written opinion or still can."""
        known = (*self.waiting, *(opinion.unit for opinion in self.opinions))
        return next((elector for elector in known if elector.unit_id == unit_id), None)

    def find_opinion(self, unit_id: int) -> Opinion | None:
        """Return a unit's written opinion, if it has given one."""
        return next((opinion for opinion in self.opinions if opinion.unit.unit_id == unit_id), None)


def load_written_opinions(
    session: Session, me: Actor, motion_id: int, now: datetime
) -> WrittenVoting:
    """Load a vote's written opinions for the office. Raises NotWritten if it takes none."""
    motion = load_motion(session, me, motion_id, Right.PREPARE)
    if motion.state is MotionState.DRAFT:
        raise NotOpenYet
    terms = read_terms(motion.terms)
    options = read_options(motion.options)
    if motion.form is not VotingForm.OPEN or terms.absent is Absent.NONE:
        raise NotWritten
    progress = load_vote_progress(session, [motion], now)[0]
    agenda = session.get_one(ReviewSession, motion.session_id)
    there = list_units_present_now(session, agenda, now)
    units = {elector.unit_id: elector for elector in progress.roll}
    return WrittenVoting(
        **copy_fields(WrittenVoting, motion),
        motion_id=motion_id,
        method=choose_method(motion.kind, options),
        options=options,
        seats=terms.seats,
        closes_at=progress.closes_at,
        is_open=progress.takes_votes(now),
        waiting=tuple(
            elector
            for elector in progress.roll
            if not elector.voted and not elector.excluded and elector.unit_id not in there
        ),
        opinions=tuple(
            Opinion(units[row.unit_id], tuple(row.marks), row.said, row.written, row.written_name)
            for row in list_named_votes(session, motion_id)
            if row.written
        ),
    )
