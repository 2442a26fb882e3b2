"""Open a write-up's votes, enter their hands or slips, and count them for good."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import timedelta

from sqlmodel import col, select

from models.elections.queries.election import find_elected_unit
from models.people.actions.audit_log import log_action
from models.people.queries.members import list_member_units
from models.people.rules.consent import ConsentKind
from models.people.tables import Cluster
from models.shared.audit_verbs import SLIPS_ENTERED
from models.shared.dates import get_local_date
from models.voting.actions.conferences.conference import draft_votes
from models.voting.actions.conferences.voting_method import apply_manner
from models.voting.actions.corrections.decision_guard import DEFAULT_REASONS
from models.voting.actions.corrections.revoting import declare_revote
from models.voting.actions.counting import close_early
from models.voting.actions.motion import delete_motion
from models.voting.actions.opening import open_motions
from models.voting.actions.show_of_hands import enter_hand, enter_hands_in_all
from models.voting.actions.tellers import put_count
from models.voting.actions.write_up.sitting import Sitting
from models.voting.ballot_sealing import NoKeys
from models.voting.queries.conferences.conference_plan import NextVotes
from models.voting.queries.deciding.decisions import find_unnamed_vote, replaces_result
from models.voting.queries.deciding.voted_criteria import describe_lowering
from models.voting.queries.hall.show_of_hands import WITNESSED
from models.voting.queries.hall.tellers import count_tellers_needed, find_teller_units
from models.voting.queries.motion import list_named_votes, list_roll, list_session_motions
from models.voting.queries.preparing.opening import load_voting_rules
from models.voting.queries.write_up import DOCUMENT_JSON, list_versions
from models.voting.queries.write_up_plans import (
    build_hall_terms,
    check_quorum,
    foresee_vote,
)
from models.voting.refusals import (
    CountsDoNotAddUp,
    FiguresNeeded,
    MembersChanged,
    TooFewToVote,
    VotedSinceMeeting,
)
from models.voting.rules.further_round import count_by_those_present
from models.voting.rules.motion import (
    YES,
    Absent,
    Base,
    Method,
    MotionTerms,
    VotingForm,
    choose_method,
    list_choices,
    read_options,
    read_terms,
)
from models.voting.rules.paper_count_and_lots import (
    BLANK,
    COLLECTED,
    INVALID,
    ISSUED,
    OPTION,
    normalize_numbers,
)
from models.voting.rules.tally import compute_quorum, count_votes_needed, read_count
from models.voting.rules.usual_motions import MotionDraft
from models.voting.rules.voting_method import Manner
from models.voting.rules.write_up import ELECTIONS, MOTION_KINDS, HallVote, Sequel, Way
from models.voting.rules.write_up_outcome import Need, NeedRole, VoteOutcome
from models.voting.tables import HandCheck, Motion, MotionState, OpenVote

_OPEN_FOR = timedelta(minutes=5)
"""The votes are counted at once. A longer one would be refused if a unit is about to leave."""

# -- drafting -------------------------------------------------------------------------------------


def plan_vote(sitting: Sitting, vote: HallVote) -> MotionDraft:
    """Plan a first round with its form and terms, but without its subject.

    Refuses: FiguresNeeded, TooFewToVote, NobodyToConfirm.
    """
    session = sitting.recorder.session
    occasion = sitting.occasion
    if not sitting.has_quorum:
        check_quorum(session, occasion, sitting.draft)
        sitting.has_quorum = True
    ballot = load_voting_rules(session, occasion.cluster_id, occasion.year)
    terms = build_hall_terms(vote.matter, ballot, sitting.recorder.source)
    is_on_slips = sitting.draft.get_way(vote.matter) is Way.SLIPS
    terms = replace(terms, absent=Absent.NONE if is_on_slips else Absent.WRITTEN)
    if sitting.draft.sequels.get(vote.key) is Sequel.DECLARED:
        terms = _declare_won(sitting, vote, terms)
    form = VotingForm.PAPER if is_on_slips else VotingForm.OPEN
    return MotionDraft(MOTION_KINDS[vote.matter], form, terms)


def _declare_won(sitting: Sitting, vote: HallVote, usual: MotionTerms) -> MotionTerms:
    """Return the majority of those present, if a vote needs it and the cluster has set no other."""
    forecast = foresee_vote(sitting.recorder.session, sitting.occasion, sitting.draft, vote)
    if Sequel.DECLARED not in forecast.sequels:
        return usual
    terms = count_by_those_present(usual)
    winner_id = vote.honour.unit_id if vote.honour else forecast.leader_id
    office = sitting.confirmers.ask_second_office({winner_id} - {0})
    if office is not sitting.recorder.me:
        lowering = describe_lowering(terms, usual, forecast.entitled)
        details = {"session": sitting.entries.session_id, **lowering}
        sitting.confirmers.store_consent(office, ConsentKind.LOWER_RULE, details)
    return terms


def hold_votes(sitting: Sitting, planned: Mapping[HallVote, MotionDraft]) -> list[Motion]:
    """Draft the first rounds of one matter in place of any prepared ones, and count them."""
    recorder = sitting.recorder
    session = recorder.session
    session_id = sitting.entries.session_id
    kinds = {draft.kind for draft in planned.values()}
    for motion in list_session_motions(session, session_id):
        if motion.state is MotionState.DRAFT and motion.kind in kinds:
            delete_motion(session, recorder.me, session_id, motion.id, motion.version, recorder.now)

    votes = NextVotes(new=tuple(planned.values()))
    motions = draft_votes(session, recorder.me, session_id, votes, recorder.words, recorder.now)
    count_votes(sitting, dict(zip(planned, motions, strict=True)))
    return motions


# -- counting -------------------------------------------------------------------------------------


def count_votes(sitting: Sitting, motions: Mapping[HallVote, Motion]) -> None:
    """Open a matter's drafts together, enter what the hall voted, and count them.

    Refuses: FiguresNeeded, MembersChanged, VotedSinceMeeting, TooFewToVote, NobodyToConfirm, and
    what the live actions refuse.
    """
    recorder = sitting.recorder
    draft = sitting.draft
    if any(map(draft.lacks_figures, motions)):
        raise FiguresNeeded
    is_on_slips = any(draft.get_way(vote.matter) is Way.SLIPS for vote in motions)
    _open_votes(sitting, [*motions.values()], Manner.PAPER if is_on_slips else Manner.HANDS)

    for vote, motion in motions.items():
        if is_on_slips:
            _enter_slips(sitting, motion, draft.slips[vote.key])
        else:
            _enter_hands(sitting, motion, draft.get_hands(vote))
        close_early(recorder.session, NoKeys(), recorder.me, motion.id, recorder.now)
        if motion.state is MotionState.VOID:
            entitled = len(list_roll(recorder.session, motion.id))
            cast = sum(draft.slips[vote.key].values()) if is_on_slips else len(sitting.present) - 1
            raise TooFewToVote(cast, compute_quorum(read_terms(motion.terms).quorum, entitled))
        _credit_hands(sitting, vote, motion)
    sitting.votes += [_read_outcome(sitting, vote, motion) for vote, motion in motions.items()]


def _open_votes(sitting: Sitting, motions: Sequence[Motion], manner: Manner) -> None:
    recorder = sitting.recorder
    session = recorder.session
    now = recorder.now
    meeting = sitting.meeting
    held_on = get_local_date(meeting.starts_at)
    # Otherwise the head could choose the voters by naming a day.
    voters = list_member_units(session, meeting.cluster_id, held_on)
    members = list_member_units(session, meeting.cluster_id, sitting.first_sent_on)
    if {unit.unit_id for unit in voters} != {unit.unit_id for unit in members}:
        raise MembersChanged

    _declare_revotes(sitting, motions)
    apply_manner(session, recorder.me, [motion.id for motion in motions], manner, now)
    open_motions(
        session,
        NoKeys(),
        recorder.me,
        sitting.entries.session_id,
        {motion.id: motion.version for motion in motions},
        now + _OPEN_FOR,
        now,
        recorder.rng,
        by_hands=manner is Manner.HANDS,
        members_on=held_on,
    )


def _declare_revotes(sitting: Sitting, motions: Sequence[Motion]) -> None:
    """Make each draft a new vote, if the units had voted on its question before the meeting."""
    session = sitting.recorder.session
    now = sitting.recorder.now
    why = DEFAULT_REASONS[session.get_one(Cluster, sitting.meeting.cluster_id).locale]
    for motion in motions:
        earlier = find_unnamed_vote(session, motion, get_local_date(now))
        if earlier is None or earlier.closed_at is None:
            continue
        if earlier.closed_at >= sitting.meeting.starts_at:
            raise VotedSinceMeeting(earlier.title)
        declare_revote(session, sitting.recorder.me, motion.id, why, now)


def _get_method(motion: Motion) -> Method:
    return choose_method(motion.kind, read_options(motion.options))


def _enter_hands(sitting: Sitting, motion: Motion, hands: Mapping[int, str]) -> None:
    """Enter the hands, and the confirmation that the whole write-up has had."""
    session = sitting.recorder.session
    me = sitting.recorder.me
    now = sitting.recorder.now
    for unit_id, mark in hands.items():
        enter_hand(session, me, motion.id, unit_id, [mark], now)
    usual = [YES] if _get_method(motion) is Method.APPROVE else []
    enter_hands_in_all(session, me, [motion.id], usual, now)

    is_required = replaces_result(session, motion, get_local_date(now))
    witnesses = sitting.ask_witness(is_required=is_required)
    check = HandCheck(
        motion_id=motion.id, asked_by=me.person_id, asked_at=sitting.confirmers.asked_at
    )
    for unit_id, witness in witnesses.items():
        check.witness_id = witness.person_id
        check.witness_unit_id = unit_id
        log_action(session, witness, motion.cluster_id, f"motion:{motion.id}", WITNESSED, now)
    session.add(check)


def _credit_hands(sitting: Sitting, vote: HallVote, motion: Motion) -> None:
    """Let the papers name who first told each hand, since a successor may correct the write-up.

    The record has been written by now, and names the unit that has entered this version.
    """
    session = sitting.recorder.session
    versions = list_versions(session, sitting.occasion)
    if all(version.by == sitting.recorder.me.person_id for version in versions):
        return

    query = select(OpenVote).filter_by(motion_id=motion.id).where(col(OpenVote.hand).is_not(None))
    uncredited = {row.unit_id: row for row in session.exec(query)}
    hands = sitting.draft.get_hands(vote)
    for version in versions:
        told = DOCUMENT_JSON.validate_python(version.document)
        if vote not in told.list_votes() or told.get_way(vote.matter) is Way.SLIPS:
            continue
        if told.nominees.get(vote.matter) != sitting.draft.nominees.get(vote.matter):
            continue
        for unit_id in uncredited.keys() - set(told.absent or ()):
            if told.get_hands(vote).get(unit_id, YES) == hands.get(unit_id, YES):
                uncredited.pop(unit_id).person_id = version.by


def _enter_slips(sitting: Sitting, motion: Motion, slips: Mapping[str, int]) -> None:
    """Enter the head's figures as the count of each teller, of whom she may be one."""
    session = sitting.recorder.session
    me = sitting.recorder.me
    now = sitting.recorder.now
    method = _get_method(motion)
    options = read_options(motion.options)
    if not slips.keys() <= {*list_choices(method, options), INVALID, BLANK}:
        raise CountsDoNotAddUp("options")

    voters = sum(x.present and not x.excluded for x in list_roll(session, motion.id))
    numbers = {OPTION + key: count for key, count in slips.items()}
    numbers |= {ISSUED: voters, COLLECTED: sum(slips.values()), INVALID: slips.get(INVALID, 0)}
    figures = normalize_numbers(method, options, numbers)
    thing = f"motion:{motion.id}"
    log_action(session, me, motion.cluster_id, thing, SLIPS_ENTERED, now, new=figures)

    confirmers = sitting.confirmers
    eligible = find_teller_units(session, motion)
    tellers = [me] if eligible & confirmers.own_ids else []
    if missing := count_tellers_needed(session, motion) - len(tellers):
        present = eligible.intersection(sitting.present)
        unit_ids = confirmers.choose_units(present, eligible, count=missing)
        tellers += confirmers.ask(Need(NeedRole.TELLER, unit_ids, missing)).values()
    for teller in tellers:
        put_count(session, teller, motion.id, figures, now)


def _read_outcome(sitting: Sitting, vote: HallVote, motion: Motion) -> VoteOutcome:
    count = read_count(motion.result)
    terms = read_terms(motion.terms)
    blank = count.abstain if _get_method(motion) is Method.CHOOSE else 0
    figures = {**count.votes, BLANK: blank, INVALID: count.invalid}
    cast = list_named_votes(sitting.recorder.session, motion.id)
    hands = {hand.unit_id: next(iter(hand.marks), "") for hand in cast}
    is_declared = sitting.draft.sequels.get(vote.key) is Sequel.DECLARED
    return VoteOutcome(
        matter=vote.matter,
        honour=vote.honour,
        round=vote.round,
        is_on_slips=motion.form is VotingForm.PAPER,
        candidates=tuple(option.unit_id or 0 for option in read_options(motion.options)),
        figures=tuple(sorted((mark, votes) for mark, votes in figures.items() if votes)),
        hands=tuple(sorted((unit_id, mark) for unit_id, mark in hands.items() if mark != YES)),
        base=count.needs[0].base if count.needs else Base.VALID,
        base_size=count.needs[0].size if count.needs else count.valid,
        needed=count_votes_needed(terms, count),
        is_won=count.passed,
        winner_id=find_elected_unit(motion) if vote.matter in ELECTIONS and count.passed else 0,
        is_declared=is_declared and any(x.base is Base.PRESENT for x in terms.thresholds),
    )
