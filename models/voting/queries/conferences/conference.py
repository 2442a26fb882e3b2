"""A meeting's progress. Order, skipping and steps without a vote are stored; the rest is derived.

Nothing here checks rights, and the motions include drafts, which only the office may see.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime

from sqlmodel import Session, col, select

from models.criteria.rules.settings import BallotRules
from models.elections.queries.election import OFFICE_OF, find_elected_unit, find_term_of_vote
from models.elections.rules.terms_of_office import is_term_due
from models.honours.queries.honour_plan import read_choices
from models.meetings.queries.rollcall import RollUnit, list_roll_units
from models.meetings.rules import Quorum
from models.meetings.tables import Meeting, MeetingKind
from models.people.tables import Cluster, Office, OfficeTerm
from models.pledges.queries.agreement import (
    AgreementState,
    build_agreement_state,
    find_current_agreement_id,
)
from models.pledges.tables import Agreement
from models.record.rules import hash_value
from models.scoring.tables import Period, TableVersion
from models.shared.dates import get_local_date
from models.shared.shared_reads import mark_common_fact
from models.shared.tables import select_columns
from models.voting.queries.conferences.programme import (
    find_review,
    find_reviewed_period,
    group_by_step,
    list_motions,
    list_spoken_steps,
)
from models.voting.queries.deciding.due_decisions import (
    Decision,
    ReviewState,
    find_filled_offices,
    is_decision_due,
    map_won_elections,
)
from models.voting.queries.deciding.score_table_votes import find_unsettled_vote
from models.voting.queries.motion import find_repetition, map_meeting_voters
from models.voting.queries.outcome.shortened_votes import list_shortened_votes
from models.voting.queries.preparing.agenda import is_outlasting_question
from models.voting.queries.preparing.opening import load_voting_rules
from models.voting.queries.preparing.secret_ballot_access import excludes_any_voter
from models.voting.rules.conference import SPOKEN_STEPS, StepKind, StepProgress, order_steps
from models.voting.rules.motion import MotionKind, VotingForm
from models.voting.rules.tally import read_count
from models.voting.rules.voting_method import Manner
from models.voting.tables import Motion, MotionState, ReviewSession, is_set_aside
from models.year.queries.current_review import list_nearby_years


@dataclass(frozen=True, slots=True)
class Step:
    """A step of a meeting and its motions, in the order of the agenda."""

    kind: StepKind
    number: int
    state: StepProgress
    motions: tuple[Motion, ...]

    @property
    def open_motions(self) -> list[Motion]:
        """The motions that are being voted on or counted."""
        return [motion for motion in self.motions if motion.state is MotionState.OPEN]

    @property
    def drafts(self) -> list[Motion]:
        """The motions that wait to be opened."""
        return [motion for motion in self.motions if motion.state is MotionState.DRAFT]

    @property
    def undecided(self) -> list[Motion]:
        """The ended motions that still need a repetition, a further round or a lot."""
        return [motion for motion in self.motions if _is_undecided(motion, self.motions)]

    @property
    def waiting_revotes(self) -> list[Motion]:
        """The drafts and undecided votes that are to replace an earlier vote."""
        return [motion for motion in (*self.drafts, *self.undecided) if motion.replaces_id]


@dataclass(frozen=True, slots=True, kw_only=True)
class Conference:
    """A meeting with its steps in order. Its rows are valid within the transaction only."""

    meeting: Meeting
    cluster: Cluster
    units: tuple[RollUnit, ...]
    period: Period | None
    agreement_year: int
    agreement: AgreementState | None
    steps: tuple[Step, ...] = ()
    ballot: BallotRules
    """The voting rules of the year's criteria table."""
    with_voters: frozenset[int]
    """The units that can vote on a phone."""
    honour_choices: tuple[tuple[int, str], ...]
    """The head's changes to the suggested honours, as unit id and code."""
    voters: Mapping[int, int]
    """The voter of each of those units."""
    is_paper_only: bool
    """Secret votes are held on paper, since some voter could not cast them otherwise."""

    @property
    def meeting_id(self) -> int:
        """The meeting's id."""
        return self.meeting.id

    @property
    def review(self) -> ReviewState:
        """The review that a mid-year, preparatory or year-end meeting decides."""
        review = find_review(self.meeting)
        return ReviewState(self.cluster, review.year, review.code, self.period, self.meeting)

    @property
    def quorum(self) -> Quorum:
        """How many of the invited units are present."""
        present = sum(unit.here is not None for unit in self.units)
        return Quorum(self.meeting.quorum, len(self.units), present)

    @property
    def current(self) -> Step:
        """The step of the vote opened last, else the first pending one; at the end, closing."""
        if self.meeting.closed_at is not None:
            return self.steps[-1]
        votes = [(motion, step) for step in self.steps for motion in step.open_motions]
        if votes:
            return max(votes, key=lambda vote: (vote[0].opened_at, vote[0].opening))[1]
        return next(step for step in self.steps if step.state is StepProgress.PENDING)

    @property
    def motions(self) -> list[Motion]:
        """The motions of all steps."""
        return [motion for step in self.steps for motion in step.motions]

    @property
    def waives_approval(self) -> bool:
        """Whether the chair has chosen to lock the table without a vote."""
        return StepKind.APPROVAL in self.meeting.skipped_steps

    @property
    def has_phones(self) -> bool:
        """Whether every unit in the room can vote on a phone."""
        return all(unit.unit_id in self.with_voters for unit in self.units if unit.here)

    @property
    def manner(self) -> Manner:
        """How the cluster votes; until the chair has answered, what suits the room."""
        if self.cluster.voting_manner:
            return Manner(self.cluster.voting_manner)
        if any(motion.form is VotingForm.PAPER for motion in self.motions):
            return Manner.PAPER
        return Manner.PHONES if self.has_phones else Manner.HANDS

    @property
    def fingerprint(self) -> str:
        """A short hash that changes with each step taken, but not with each vote cast."""
        steps = [f"{step.kind} {step.state}" for step in self.steps]
        motions = [f"{motion.id} {motion.version} {motion.state}" for motion in self.motions]
        table = f"{self.period.stage} {self.period.version}" if self.period else ""
        chosen = [f"{unit_id} {code}" for unit_id, code in self.honour_choices]
        return hash_value([self.meeting.version, table, steps, motions, self.manner.value, chosen])[
            :8
        ]

    def find_step(self, kind: str) -> Step | None:
        """Return the step of this kind, if the meeting has one."""
        kind = StepKind.TABLE if kind == StepKind.APPROVAL else kind
        return next((step for step in self.steps if step.kind == kind), None)


@mark_common_fact
def load_conference(
    session: Session, meeting: Meeting, now: datetime, *, has_page: bool = True
) -> Conference:
    """Read a meeting's steps and how far each has come."""
    today = get_local_date(now)
    year = meeting.year + (meeting.kind is MeetingKind.YEAR_END)
    agreement_id = find_current_agreement_id(session, meeting.cluster_id, year)
    agreement = session.get(Agreement, agreement_id) if agreement_id else None
    voters = map_meeting_voters(session, meeting, now)
    conference = Conference(
        meeting=meeting,
        cluster=session.get_one(Cluster, meeting.cluster_id),
        units=list_roll_units(session, meeting, today),
        period=find_reviewed_period(session, meeting),
        agreement_year=year,
        agreement=build_agreement_state(session, agreement, today) if agreement else None,
        ballot=load_voting_rules(session, meeting.cluster_id, meeting.year),
        with_voters=frozenset(voters),
        voters=voters,
        is_paper_only=excludes_any_voter(session, voters.values(), has_page=has_page),
        honour_choices=tuple(
            sorted(read_choices(session, meeting.cluster_id, meeting.year).items())
        ),
    )
    return replace(conference, steps=tuple(_list_steps(session, conference)))


def find_awaited_vote(session: Session, conference: Conference) -> Motion | None:
    """Find an open vote that the closing waits for: the meeting's own, or one that it cut short."""
    motions = (*conference.motions, *list_shortened_votes(session, conference.meeting_id))
    awaited = (vote for vote in motions if not is_outlasting_question(conference.meeting, vote))
    return next((motion for motion in awaited if motion.state is MotionState.OPEN), None)


def find_won_elections(session: Session, meeting: Meeting) -> dict[MotionKind, Motion]:
    """Return the last vote that filled each office, head first, at any meeting of the year."""
    return map_won_elections(session, meeting.cluster_id, meeting.year)


def find_last_vacancy(session: Session, conference: Conference) -> Office | None:
    """Return the office that is still to be filled, if the other one has been."""
    filled = find_filled_offices(session, conference.cluster.id, conference.meeting.year)
    vacant = [office for kind, office in OFFICE_OF.items() if kind not in filled]
    return vacant[0] if len(vacant) == 1 else None


def find_unrecorded_election(session: Session, cluster_id: int, year: int) -> Motion | None:
    """Return a vote of the year that filled an office and has no term yet, the head's first."""
    won = map_won_elections(session, cluster_id, year).values()
    return next((motion for motion in won if not find_term_of_vote(session, motion.id)), None)


def list_due_elections(session: Session, today: date) -> list[int]:
    """List the ids of all clusters' won elections whose term is due and not recorded."""
    recorded = select(OfficeTerm.id).where(OfficeTerm.motion_id == Motion.id).exists()
    query = (
        select_columns(
            Motion.cluster_id, ReviewSession.year, Motion.id, Motion.closed_at, Cluster.year_kind
        )
        .join(Cluster, col(Cluster.id) == Motion.cluster_id)
        .join(ReviewSession, col(ReviewSession.id) == Motion.session_id)
        .where(
            col(Motion.kind).in_(list(OFFICE_OF)),
            col(ReviewSession.year) >= min(list_nearby_years(today)),
            ~recorded,
        )
    )
    due = {
        motion_id: (cluster_id, year)
        for cluster_id, year, motion_id, closed_at, year_kind in session.execute(query)
        if closed_at and is_term_due(year, get_local_date(closed_at), today, year_kind)
    }
    return [
        motion.id
        for cluster_id, year in sorted(set(due.values()))
        for motion in map_won_elections(session, cluster_id, year).values()
        if motion.id in due
    ]


def find_other_winners(session: Session, cluster_id: int, year: int, kind: MotionKind) -> set[int]:
    """Return the units that the year's votes have elected to another office than this one."""
    won = map_won_elections(session, cluster_id, year)
    return {find_elected_unit(motion) for other, motion in won.items() if other is not kind}


def was_locked(session: Session, period: Period) -> bool:
    """Return whether some version of a period's table has been agreed."""
    return bool(session.exec(select(TableVersion.version).filter_by(period_id=period.id)).first())


def must_lock_before_vote(session: Session, period: Period, meeting: Meeting | None) -> bool:
    """Say whether a table was reopened and the head may lock it, which comes before its vote.

    If a deputy chairs the running `meeting`, only the vote locks it.
    """
    if meeting and meeting.acting_unit_id:
        return False
    if period.stage.is_fixed or not was_locked(session, period):
        return False
    return find_unsettled_vote(session, period) is None


def _list_steps(session: Session, conference: Conference) -> list[Step]:
    meeting = conference.meeting
    held = list_motions(session, meeting_id=meeting.id)
    groups = group_by_step(meeting, conference.period, held, list_spoken_steps(session, meeting))
    steps = {
        kind: Step(kind, number, StepProgress.PENDING, tuple(motions))
        for number, (kind, motions) in enumerate(groups.items(), 1)
    }
    return [
        replace(steps[kind], state=_find_state(session, conference, steps[kind]))
        for kind in order_steps(set(steps), meeting.step_order)
    ]


def _find_state(session: Session, conference: Conference, step: Step) -> StepProgress:
    if step.open_motions:
        return StepProgress.PENDING
    if not step.waiting_revotes and _IS_DONE[step.kind](session, conference, step):
        return StepProgress.DONE
    meeting = conference.meeting
    is_skipped = step.kind in meeting.skipped_steps or meeting.closed_at is not None
    return StepProgress.SKIPPED if is_skipped else StepProgress.PENDING


def _is_undecided(motion: Motion, among: Sequence[Motion]) -> bool:
    if motion.state is MotionState.VOID:
        # After a cancelled first round the head plans afresh; an earlier vote simply stands.
        is_given_up = motion.round == 1 and (is_set_aside(motion) or motion.replaces_id)
        lost_its_first_round = any(
            other.id == motion.follows_id and other.state is MotionState.VOID for other in among
        )
        return not (is_given_up or lost_its_first_round) and find_repetition(among, motion) is None
    if motion.state is not MotionState.CLOSED or not read_count(motion.result).further:
        return False
    return not is_set_aside(motion) and all(other.follows_id != motion.id for other in among)


def _had_quorum(_session: Session, conference: Conference, _step: Step) -> bool:
    is_over = conference.meeting.closed_at is not None
    came = sum(is_over or not unit.left_at_closing for unit in conference.units if unit.stays)
    return came >= max(conference.quorum.needed, 1)


def _is_decided(session: Session, conference: Conference, step: Step) -> bool:
    return not is_decision_due(session, conference.review, Decision(step.kind))


def _are_honours_proposed(session: Session, conference: Conference, step: Step) -> bool:
    return not (step.drafts or step.undecided) and _is_decided(session, conference, step)


def _are_criteria_adopted(_session: Session, _conference: Conference, step: Step) -> bool:
    return any(motion.result and read_count(motion.result).passed for motion in step.motions)


def _have_those_present_answered(_session: Session, conference: Conference, _step: Step) -> bool:
    agreement = conference.agreement
    if agreement is None:
        return False
    silent = {unit.unit_id for unit in agreement.units if unit.signed is None}
    present = {unit.unit_id for unit in conference.units if unit.here}
    return not (silent & present if present else silent)


def _was_held(_session: Session, conference: Conference, step: Step) -> bool:
    return step.kind in conference.meeting.held_steps


_IS_DONE: dict[StepKind, Callable[[Session, Conference, Step], bool]] = {
    **dict.fromkeys(SPOKEN_STEPS, _was_held),
    StepKind.ROLL: _had_quorum,
    StepKind.TABLE: _is_decided,
    StepKind.HONOURS: _are_honours_proposed,
    StepKind.ELECTION: _is_decided,
    StepKind.CRITERIA: _are_criteria_adopted,
    StepKind.AGREEMENT: _have_those_present_answered,
    StepKind.OTHER: lambda _session, _conference, step: not (step.drafts or step.undecided),
    StepKind.CLOSE: lambda _session, conference, _step: conference.meeting.closed_at is not None,
}
