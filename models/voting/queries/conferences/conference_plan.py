"""What a step of a meeting, or a decision outside one, puts to the vote next."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from sqlmodel import Session

from models.criteria.rules.settings import BallotRules
from models.elections.queries.election import OFFICE_OF, find_elected_unit
from models.honours.queries.honour_plan import list_honour_drafts
from models.people.queries.members import MemberUnit
from models.people.tables import Office
from models.scoring.rules.stages import TableApproval
from models.scoring.tables import Period
from models.voting.queries.conferences.conference import Conference, Step
from models.voting.queries.conferences.programme import list_motions
from models.voting.queries.deciding.due_decisions import (
    Decision,
    ReviewState,
    is_decision_open,
    is_motion_on,
    list_vacant_offices,
    map_next_holders,
    map_won_elections,
)
from models.voting.queries.deciding.score_table_votes import draft_table_motion, find_approval
from models.voting.queries.motion import list_unit_ids_on_ballot
from models.voting.queries.preparing.electorate import PlannedBallot
from models.voting.queries.preparing.opening import load_voting_rules
from models.voting.rules.conference import StepKind, StepProgress
from models.voting.rules.further_round import calls_for_round, derive_next_terms
from models.voting.rules.motion import (
    Absent,
    Method,
    MotionKind,
    MotionTerms,
    OwnUnitRule,
    TieStep,
    VotingForm,
    build_usual_terms,
    choose_method,
    get_default_voting_form,
    read_options,
    read_terms,
)
from models.voting.rules.tally import read_count
from models.voting.rules.usual_motions import MotionDraft, draft_criteria_motion
from models.voting.rules.voting_method import Manner, choose_form, fit_form, list_manners
from models.voting.tables import Motion, MotionState


class PlannedRules(NamedTuple):
    """The rules under which a planned vote would be opened."""

    method: Method
    terms: MotionTerms
    round: int


@dataclass(frozen=True, slots=True)
class NextVotes:
    """The motions to open together next.

    Of `drafts`, `again`, `new` and `lot`, only `drafts` and `new` are ever set together.
    """

    drafts: tuple[Motion, ...] = ()
    again: tuple[Motion, ...] = ()
    """Ended motions that need a repetition or a further round."""
    new: tuple[MotionDraft, ...] = ()
    lot: Motion | None = None
    """A motion whose tie must first be broken by lot."""
    elected: frozenset[int] = frozenset()
    """Units that have one of the two offices, and do not stand for the other."""
    ballot: BallotRules | None = None
    """The cluster's voting rules, if these votes decide its review."""

    @property
    def can_open(self) -> bool:
        """Whether there is anything to vote on now."""
        return bool(self.planned)

    @property
    def planned(self) -> tuple[Motion | MotionDraft, ...]:
        """The motions that would be opened or repeated."""
        return (*self.drafts, *self.again, *self.new)

    @property
    def office_to_nominate(self) -> MotionKind | None:
        """The office whose first round is next. A repeated or further round has its nominees."""
        if not self.planned or self.again or any(draft.round > 1 for draft in self.drafts):
            return None
        kind = self.planned[0].kind
        return kind if kind in OFFICE_OF else None

    @property
    def nominee_ids(self) -> set[int]:
        """The units that stand on the stored ballots, and have no office yet."""
        ballots = map(list_unit_ids_on_ballot, (*self.drafts, *self.again))
        return {unit_id for ballot in ballots for unit_id in ballot} - self.elected

    def list_rules(self) -> list[PlannedRules]:
        """List the rules of the planned votes; for a counted one, those of its further round."""
        return [_read_planned_rules(motion, self.ballot) for motion in self.planned]

    def list_ballots(self, manner: Manner | None, ballot: BallotRules) -> list[PlannedBallot]:
        """List the planned votes as they would be held, in `manner` if one is chosen."""
        return [
            PlannedBallot(
                form=choose_form(manner, motion.kind, ballot) if manner else motion.form,
                method=rules.method,
                terms=rules.terms,
            )
            for motion, rules in zip(self.planned, self.list_rules(), strict=True)
        ]

    def list_eligible(self, units: Iterable[MemberUnit]) -> list[MemberUnit]:
        """List those of the units that can stand, in their order but with the present head last."""
        eligible = (unit for unit in units if unit.unit_id not in self.elected)
        return sorted(eligible, key=lambda unit: Office.HEAD in unit.offices)


def _read_planned_rules(motion: Motion | MotionDraft, ballot: BallotRules | None) -> PlannedRules:
    if isinstance(motion, MotionDraft):
        return PlannedRules(choose_method(motion.kind, motion.options), motion.terms, round=1)

    terms = read_terms(motion.terms)
    options = read_options(motion.options)
    if motion.state is not MotionState.CLOSED:
        return PlannedRules(choose_method(motion.kind, options), terms, motion.round)

    count = read_count(motion.result)
    candidates = [option for option in options if option.key in count.candidates]
    method = choose_method(motion.kind, candidates)
    return PlannedRules(method, derive_next_terms(terms, count, ballot), motion.round + 1)


def plan_votes(session: Session, conference: Conference, step: Step, source: str) -> NextVotes:
    """Find a step's next votes: what is undecided, then what is drafted, then the usual ones.

    `source` names the criteria table, for the majorities that it states.
    """
    votes = _plan_step(session, conference, step, source)
    return replace(votes, new=tuple(fit_to_hall(draft, conference) for draft in votes.new))


def find_decision_awaiting_round(
    session: Session, review: ReviewState, motions: Sequence[Motion]
) -> Decision | None:
    """Find a matter whose last count calls for a further round, given the year's motions."""
    for decision in (Decision.HONOURS, Decision.ELECTION):
        if not any(is_motion_on(session, motion, review, decision) for motion in motions):
            continue
        undecided = _load_review_step(session, review, decision).undecided
        counts = (read_count(vote.result) for vote in undecided if vote.state is MotionState.CLOSED)
        if any(map(calls_for_round, counts)) and is_decision_open(session, review, decision):
            return decision
    return None


def _load_review_step(session: Session, review: ReviewState, decision: Decision) -> Step:
    meeting_id = review.meeting.id if review.meeting else None
    held = list_motions(
        session, cluster_id=review.cluster.id, year=review.year, meeting_id=meeting_id
    )
    motions = tuple(motion for motion in held if is_motion_on(session, motion, review, decision))
    return Step(StepKind(decision), number=0, state=StepProgress.PENDING, motions=motions)


def find_remote_tie(session: Session, review: ReviewState, decision: Decision) -> Step | None:
    """Find a matter's remote votes, if a count during the meeting has left one undecided.

    The meeting decides anew what was undecided before it began, and so does a deputy in the chair,
    who cannot open a remote vote.
    """
    meeting = review.meeting
    if meeting is None or meeting.roll_opened_at is None or meeting.acting_unit_id:
        return None
    remote = _load_review_step(session, replace(review, meeting=None), decision)
    counted = (vote for vote in remote.undecided if vote.state is MotionState.CLOSED)
    last_count = max((vote.closed_at for vote in counted if vote.closed_at), default=None)
    if last_count is None or last_count < meeting.roll_opened_at:
        return None
    own = _load_review_step(session, review, decision).motions
    is_taken_up = any(vote.opened_at and vote.opened_at >= last_count for vote in own)
    return None if is_taken_up else remote


def plan_decision(
    session: Session, review: ReviewState, decision: Decision, source: str
) -> NextVotes:
    """Find the next votes on a review's table, honours or offices, each in its usual form.

    They go on from those of its running meeting, or else from those held without a meeting.
    """
    step = find_remote_tie(session, review, decision) or _load_review_step(
        session, review, decision
    )
    ballot = load_voting_rules(session, review.cluster.id, review.year)
    return _plan_review_step(session, review, step, ballot, source)


def _plan_step(session: Session, conference: Conference, step: Step, source: str) -> NextVotes:
    if step.kind in (StepKind.TABLE, StepKind.HONOURS, StepKind.ELECTION):
        return _plan_review_step(session, conference.review, step, conference.ballot, source)
    if step.kind is StepKind.CRITERIA:
        return _continue_votes(step) or _plan_criteria(conference, step, source)
    return _continue_votes(step, at_once=1) or NextVotes()


def _plan_review_step(
    session: Session, review: ReviewState, step: Step, ballot: BallotRules, source: str
) -> NextVotes:
    if step.kind is StepKind.TABLE:
        return _plan_approval(session, review.period, step, ballot, source)
    if step.kind is StepKind.HONOURS:
        return replace(_plan_honours(session, review, step, source), ballot=ballot)
    return replace(_plan_election(session, review, step, ballot, source), ballot=ballot)


def _continue_votes(step: Step, at_once: int | None = None) -> NextVotes | None:
    for motion in step.undecided:
        if motion.state is MotionState.CLOSED and read_count(motion.result).further == TieStep.LOT:
            return NextVotes(lot=motion)
    if step.undecided:
        return NextVotes(again=_take_first_motions(step.undecided, at_once))
    return NextVotes(drafts=_take_first_motions(step.drafts, at_once)) if step.drafts else None


def _take_first_motions(motions: list[Motion], at_once: int | None) -> tuple[Motion, ...]:
    """Return the first motions; only those of one session can be opened together."""
    return tuple(
        motion for motion in motions[:at_once] if motion.session_id == motions[0].session_id
    )


def _plan_approval(
    session: Session, period: Period | None, step: Step, ballot: BallotRules, source: str
) -> NextVotes:
    if period is None or find_approval(session, period) is TableApproval.APPROVED:
        return NextVotes()
    approvals = (motion for motion in step.motions if motion.kind is MotionKind.SCORE_TABLE)
    step = replace(step, motions=tuple(approvals))
    if step.drafts:
        return NextVotes(drafts=(step.drafts[0],))
    draft = draft_table_motion(period, ballot, source)
    return NextVotes(new=(_keep_rules(draft, step),))


def _plan_criteria(conference: Conference, step: Step, source: str) -> NextVotes:
    if step.state is StepProgress.DONE:
        return NextVotes()
    draft = draft_criteria_motion(conference.ballot, conference.meeting.year + 1, source)
    return NextVotes(new=(_keep_rules(draft, step),))


def _keep_rules(draft: MotionDraft, step: Step) -> MotionDraft:
    """Put a question again under the rules of its last attempt."""
    earlier = [motion for motion in step.motions if motion.round == 1]
    if not earlier:
        return draft
    return replace(draft, terms=read_terms(earlier[-1].terms))


def _plan_honours(session: Session, review: ReviewState, step: Step, source: str) -> NextVotes:
    """Open what the year's plan asks for together with what is drafted."""
    begun = _continue_votes(step) or NextVotes()
    if step.undecided:
        return begun
    drafted = [draft.subject for draft in step.drafts]
    wanted = list_honour_drafts(
        session, review.cluster.id, review.year, source, meeting=review.meeting
    )
    return replace(begun, new=tuple(draft for draft in wanted if draft.subject not in drafted))


def _plan_election(
    session: Session, review: ReviewState, step: Step, ballot: BallotRules, source: str
) -> NextVotes:
    """Plan the next election: the head's first, so that the winner is off the deputy's ballot."""
    won = map_won_elections(session, review.cluster.id, review.year)
    vacant = list_vacant_offices(session, review)
    for revote in step.waiting_revotes:
        won.pop(revote.kind, None)
        vacant.append(revote.kind)
    kind = next((kind for kind in OFFICE_OF if kind in vacant), None)
    if kind is None:
        return NextVotes()
    elected = frozenset(map(find_elected_unit, won.values()))
    if kind is MotionKind.DEPUTY and MotionKind.HEAD not in won:  # the head was named
        elected |= {map_next_holders(session, review)[Office.HEAD]}

    step = replace(step, motions=tuple(motion for motion in step.motions if motion.kind is kind))
    if begun := _continue_votes(step, at_once=1):
        return replace(begun, elected=elected)
    form = get_default_voting_form(kind, ballot)
    terms = build_usual_terms(kind, ballot, source)
    draft = MotionDraft(kind, form, terms, subject={"year": review.year + 1})
    return NextVotes(new=(_keep_rules(draft, step),), elected=elected)


def fit_to_hall(draft: MotionDraft, conference: Conference) -> MotionDraft:
    """Put a draft into the meeting's manner of voting, and let no count wait for an absent unit."""
    manner = conference.manner
    if manner is Manner.HANDS and manner not in list_manners(draft.kind, conference.ballot):
        manner = Manner.PHONES if conference.has_phones else Manner.PAPER
    form = choose_form(manner, draft.kind, conference.ballot)
    terms = draft.terms
    form = fit_form(form, draft.kind, is_paper_only=conference.is_paper_only)
    if form is not VotingForm.OPEN and terms.own_unit is OwnUnitRule.SHOWN:
        terms = replace(terms, own_unit=OwnUnitRule.ALLOWED)
    absent = Absent.WRITTEN if form is VotingForm.OPEN else Absent.NONE
    return replace(draft, form=form, terms=replace(terms, absent=absent))
