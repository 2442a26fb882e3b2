"""What a write-up has to say, and what its figures come to, without rehearsing it.

What an applied version has entered counts as open, since a correction enters it anew.
"""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from sqlmodel import Session, select

from models.criteria.rules.settings import BallotRules
from models.meetings.queries.meeting import list_invited_ids
from models.meetings.queries.past_meeting import Occasion, find_occasion_meeting
from models.meetings.queries.rollcall import list_roll_units
from models.meetings.rules import Quorum
from models.meetings.tables import REVIEWED, Meeting, MeetingKind, has_current_roll, is_written_up
from models.people.access import Actor, Right, holds_right
from models.people.queries.members import list_member_units
from models.people.queries.year_kind import load_year_kind
from models.people.tables import Cluster
from models.pledges.queries.agreement import find_current_agreement_id
from models.pledges.tables import AgreementWord
from models.scoring.queries.period import find_period
from models.shared.dates import get_local_date
from models.shared.refusals import DateInFuture, UnknownButton
from models.voting.queries.conferences.conference import load_conference
from models.voting.queries.deciding.due_decisions import (
    Decision,
    ReviewState,
    is_decision_due,
    list_vacant_offices,
)
from models.voting.queries.preparing.opening import load_voting_rules
from models.voting.queries.write_up import (
    DOCUMENT_JSON,
    find_applied_version,
    find_entries,
    load_writer,
)
from models.voting.refusals import DayOfOtherYear, TooFewToVote
from models.voting.rules.conference import StepKind
from models.voting.rules.further_round import (
    calls_for_round,
    derive_next_terms,
    has_default_majority,
)
from models.voting.rules.motion import (
    YES,
    Method,
    MotionKind,
    MotionTerms,
    Option,
    OwnUnitRule,
    TieStep,
    build_usual_terms,
    choose_method,
)
from models.voting.rules.paper_count_and_lots import BLANK, INVALID
from models.voting.rules.tally import Count, compute_quorum, count_votes_needed, tally_sums
from models.voting.rules.usual_motions import make_unit_option
from models.voting.rules.write_up import (
    ELECTIONS,
    MOTION_KINDS,
    HallMatter,
    HallVote,
    Sequel,
    Way,
    WriteUp,
)

DECISIONS = {
    HallMatter.TABLE: Decision.TABLE,
    HallMatter.HONOURS: Decision.HONOURS,
    HallMatter.HEAD: Decision.ELECTION,
    HallMatter.DEPUTY: Decision.ELECTION,
}
"""The decision of a review to which each matter belongs."""
_HALF_YEAR = timedelta(days=183)
_LATELY = timedelta(days=60)

# -- what is open ---------------------------------------------------------------------------------


def load_occasion_review(
    session: Session, me: Actor, occasion: Occasion, now: datetime
) -> ReviewState | None:
    """Load the review that a meeting decides, if it is of such a kind."""
    cluster_id, kind, year, _ = occasion
    if kind not in REVIEWED:
        return None
    # What is due depends on there being a meeting, even one that is not stored yet.
    meeting = find_occasion_meeting(session, occasion) or Meeting(
        cluster_id=cluster_id,
        kind=kind,
        year=year,
        title="",
        starts_at=now,
        answer_by=now,
        made_by=me.person_id,
        made_at=now,
    )
    period = find_period(session, cluster_id, year, REVIEWED[kind])
    return ReviewState(session.get_one(Cluster, cluster_id), year, REVIEWED[kind], period, meeting)


def list_due_matters(
    session: Session, me: Actor, occasion: Occasion, now: datetime
) -> tuple[HallMatter, ...]:
    """List the matters that nothing else has decided. Elections are not an outgoing head's."""
    review = load_occasion_review(session, me, occasion, now)
    if review is None:
        return ()
    scored = (HallMatter.TABLE, HallMatter.HONOURS)
    due = {matter for matter in scored if is_decision_due(session, review, DECISIONS[matter])}
    if _has_annulled_honour(session, occasion, now):
        due.add(HallMatter.HONOURS)

    is_in_office = holds_right(load_writer(session, me, occasion), occasion.cluster_id, Right.RUN)
    if is_in_office and is_decision_due(session, review, Decision.ELECTION):
        vacant = list_vacant_offices(session, review)
        due |= {matter for matter, kind in ELECTIONS.items() if kind in vacant}
    if applied := find_applied_version(session, occasion):
        due.update(DOCUMENT_JSON.validate_python(applied.document).decided)
    return tuple(matter for matter in HallMatter if matter in due)


def _has_annulled_honour(session: Session, occasion: Occasion, now: datetime) -> bool:
    """Say whether a begun meeting has a vote on an honour that has to be held again."""
    meeting = find_occasion_meeting(session, occasion)
    if meeting is None or meeting.closed_at or not has_current_roll(meeting):
        return False
    step = load_conference(session, meeting, now).find_step(StepKind.HONOURS)
    return step is not None and bool(step.undecided)


def has_settled_day(session: Session, occasion: Occasion) -> bool:
    """Say whether the meeting's roll was called without the write-up, which fixes its day."""
    meeting = find_occasion_meeting(session, occasion)
    if meeting is None or not has_current_roll(meeting):
        return False
    entries = find_entries(session, occasion)
    return entries is None or not entries.has_called_roll


def has_settled_roll(session: Session, occasion: Occasion, now: datetime) -> bool:
    """Say whether the bot knows who attended. A roll without a quorum was broken off."""
    meeting = find_occasion_meeting(session, occasion)
    if meeting is None or not has_current_roll(meeting):
        return False
    if entries := find_entries(session, occasion):
        return not entries.has_taken_roll
    units = list_roll_units(session, meeting, get_local_date(now))
    present = sum(unit.here is not None for unit in units)
    return is_written_up(meeting) or Quorum(meeting.quorum, len(units), present).met


def find_occasion_agreement(session: Session, occasion: Occasion) -> int | None:
    """Find the id of the agreement that such a meeting signs, if the bot has its text."""
    return find_current_agreement_id(session, occasion.cluster_id, occasion.agreement_year)


def takes_contents(session: Session, occasion: Occasion) -> bool:
    """Say whether the agreement's text is the write-up's to give."""
    entries = find_entries(session, occasion)
    is_own = entries is not None and entries.has_entered_agreement
    return is_own or find_occasion_agreement(session, occasion) is None


def list_settled_signers(session: Session, occasion: Occasion) -> set[int]:
    """List the units that have answered the agreement other than by the write-up."""
    agreement_id = find_occasion_agreement(session, occasion)
    answered = session.exec(select(AgreementWord.unit_id).filter_by(agreement_id=agreement_id))
    entries = find_entries(session, occasion)
    return set(answered).difference(entries.signer_ids if entries else ())


# -- checks of single answers ---------------------------------------------------------------------


def check_day(session: Session, occasion: Occasion, held_at: datetime, now: datetime) -> None:
    """Raise DateInFuture or DayOfOtherYear unless such a meeting can have been held then."""
    day = get_local_date(held_at)
    if held_at > now:
        raise DateInFuture(day)
    first, last = load_year_kind(session, occasion.cluster_id).compute_span(occasion.year)
    if occasion.kind in (MeetingKind.PREPARATORY, MeetingKind.YEAR_END):
        first += _HALF_YEAR
    elif occasion.kind is not MeetingKind.MID_YEAR:
        first -= _HALF_YEAR
    # A cluster that tries the bot out holds its conference in any season.
    earliest = min(first, get_local_date(now - _LATELY))
    if not earliest <= day <= last + _HALF_YEAR:
        raise DayOfOtherYear(day)


def check_quorum(session: Session, occasion: Occasion, draft: WriteUp) -> None:
    """Raise TooFewToVote unless enough units attended for a vote to count."""
    members, present = _list_attendance(session, occasion, draft)
    ballot = load_voting_rules(session, occasion.cluster_id, occasion.year)
    needed = compute_quorum(build_usual_terms(MotionKind.SCORE_TABLE, ballot).quorum, len(members))
    if len(present) < needed:
        raise TooFewToVote(len(present), needed)


def _list_attendance(
    session: Session, occasion: Occasion, draft: WriteUp
) -> tuple[set[int], set[int]]:
    """Return the members on the meeting's day, and those of them that attended."""
    if draft.held_at is None:
        raise UnknownButton
    day = get_local_date(draft.held_at)
    members = {unit.unit_id for unit in list_member_units(session, occasion.cluster_id, day)}
    meeting = find_occasion_meeting(session, occasion)
    if meeting and has_settled_roll(session, occasion, draft.held_at):
        stayed = {unit.unit_id for unit in list_roll_units(session, meeting, day) if unit.here}
        return members, members & stayed
    invited = members.intersection(list_invited_ids(session, meeting)) if meeting else members
    return members, invited.difference(draft.absent or ())


# -- the result of one vote -----------------------------------------------------------------------


@dataclass(frozen=True, slots=True)
class Forecast:
    """What a vote's figures give under the cluster's own majority."""

    is_won: bool
    leader_id: int
    """The candidate with the most votes; 0 for a tie, and for any other matter."""
    votes: int
    """The most votes for one candidate, or those in favour."""
    present: int
    entitled: int
    needed: int
    sequels: tuple[Sequel, ...]
    """What the hall can have made of it; nothing if it is won."""
    candidates: tuple[int, ...]
    """The units that would stand in a second round."""


def build_hall_terms(matter: HallMatter, ballot: BallotRules, source: str = "") -> MotionTerms:
    """Build a vote's usual terms, in which neither points nor a lot break a tie.

    Those would give a winner whom the head has not stated.
    """
    terms = build_usual_terms(MOTION_KINDS[matter], ballot, source)
    return replace(terms, ties=(TieStep.RUN_OFF,))


def foresee_vote(session: Session, occasion: Occasion, draft: WriteUp, vote: HallVote) -> Forecast:
    """Count a vote whose hands or slips the draft has."""
    members, present = _list_attendance(session, occasion, draft)
    ballot = load_voting_rules(session, occasion.cluster_id, occasion.year)
    terms = build_hall_terms(vote.matter, ballot)
    nominees = draft.nominees.get(vote.matter, ()) if vote.matter in ELECTIONS else ()
    options = [make_unit_option(unit_id, "") for unit_id in nominees]
    count = _count_figures(draft, vote._replace(round=1), options, terms, len(members), present)
    if vote.round > 1:
        terms = derive_next_terms(terms, count, ballot)
        options = [option for option in options if option.key in count.candidates]
        count = _count_figures(draft, vote, options, terms, len(members), present)

    is_choice = len(options) > 1
    votes = max(count.votes.values()) if is_choice else count.votes[YES]
    leaders = [option for option in options if not is_choice or count.votes[option.key] == votes]
    is_first_choice = vote.round == 1 and calls_for_round(count)
    possible = {
        Sequel.DECLARED: has_default_majority(terms) and 2 * votes > count.sizes.present,
        Sequel.SECOND_ROUND: is_first_choice,
        Sequel.NOBODY: True,
    }
    return Forecast(
        is_won=count.passed,
        leader_id=(leaders[0].unit_id or 0) if len(leaders) == 1 else 0,
        votes=votes,
        present=count.sizes.present,
        entitled=len(members),
        needed=count_votes_needed(terms, count),
        sequels=() if count.passed else tuple(sequel for sequel in Sequel if possible[sequel]),
        candidates=tuple(x.unit_id or 0 for x in options if x.key in count.candidates),
    )


def _count_figures(
    draft: WriteUp,
    vote: HallVote,
    options: Sequence[Option],
    terms: MotionTerms,
    entitled: int,
    present: set[int],
) -> Count:
    method = choose_method(MOTION_KINDS[vote.matter], options)
    figures: Mapping[str, int] = draft.slips.get(vote.key, {})
    if draft.get_way(vote.matter) is not Way.SLIPS:
        is_barred = vote.honour and terms.own_unit is OwnUnitRule.EXCLUDED
        voters = present - {vote.honour.unit_id} if vote.honour and is_barred else present
        usual = YES if method is Method.APPROVE else BLANK
        hands = draft.get_hands(vote)
        figures = Counter(hands.get(unit_id, usual) for unit_id in voters)
    collected = sum(figures.values())
    invalid = figures.get(INVALID, 0)
    return tally_sums(method, options, terms, figures, collected, invalid, entitled, len(present))
