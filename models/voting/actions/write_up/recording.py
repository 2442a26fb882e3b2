"""Record a write-up: run a live meeting's actions on the head's draft, in one transaction."""

from dataclasses import replace

from models.elections.actions.succession import name_successor
from models.elections.refusals import SameUnitTwice
from models.honours.actions.honour_plan import choose_honour, set_level
from models.honours.actions.honours import propose_units
from models.honours.queries.honour_plan import HonourPlan, Stand, list_honour_drafts, load_plan
from models.meetings.actions.meeting import log_meeting_change
from models.meetings.actions.past_meeting import (
    lock_past_meeting,
    mark_others_present,
    open_past_roll,
)
from models.meetings.queries.past_meeting import Occasion
from models.meetings.tables import REVIEWED, Meeting
from models.people.access import make_draft_key
from models.people.outbox import silence_letters
from models.pledges.actions.agreement import publish_agreement, record_signed_page
from models.pledges.rules.agreement import read_contents
from models.record.actions import append_entry
from models.scoring.access import forget_sheets
from models.scoring.actions.score_table.correcting import ask_correction
from models.scoring.actions.score_table.review import record_agreed_points
from models.scoring.actions.stage_changes import close_and_open_table
from models.scoring.refusals import ChangeNeedsApproval, OwnUnit
from models.scoring.tables import Period
from models.shared.dates import compute_day_end, get_local_date
from models.shared.refusals import UnknownButton
from models.voting.actions.agenda import ensure_session
from models.voting.actions.conferences.conference import (
    finish_spoken_step,
    skip_step,
    waive_approval,
)
from models.voting.actions.conferences.signer import name_signer
from models.voting.actions.review_votes import draft_review_votes, set_nominees
from models.voting.actions.score_table_votes import lock_table
from models.voting.actions.witnessing import ask_to_confirm_results
from models.voting.actions.write_up.closing import (
    DECIDING_STEPS,
    close_if_settled,
    holds_up_matters,
)
from models.voting.actions.write_up.letters import notify_units
from models.voting.actions.write_up.recorder import Recorder
from models.voting.actions.write_up.votes import enter_votes
from models.voting.queries.conferences.conference import load_conference
from models.voting.queries.conferences.conference_plan import NextVotes, fit_to_hall, plan_decision
from models.voting.queries.decision_obstacles import Obstacle, find_obstacle
from models.voting.queries.due_decisions import (
    Decision,
    ReviewState,
    is_decision_due,
    list_vacant_offices,
)
from models.voting.queries.write_up import WRITTEN_UP, find_recorded_meeting
from models.voting.refusals import DeputyAgreedAlone, HonoursTied, NoAgreedTable, OneNomineeAgreed
from models.voting.rules.conference import SPOKEN_STEPS, StepProgress
from models.voting.rules.further_round import calls_for_round
from models.voting.rules.tally import read_count
from models.voting.rules.write_up import ELECTIONS, HallMatter, PointChange, Way, WriteUp
from models.voting.tables import Motion, MotionState


def record_write_up(recorder: Recorder, occasion: Occasion, draft: WriteUp) -> Meeting:
    """Record what a meeting has decided, and return the meeting.

    Who: the head. When: it is not closed. Does: enters the roll, each due matter and the
    signatures, and tells each unit once. What rests on something unconfirmed stays due; if nothing
    waits, the meeting is closed. The same draft again changes nothing. Refuses: FiguresNeeded,
    MembersChanged, DeputyAgreedAlone, OneNomineeAgreed, and what the live actions refuse.
    """
    session = recorder.session
    me = recorder.me
    now = recorder.now
    lock_past_meeting(session, me, occasion)
    key = make_draft_key(me, draft.draft_id)
    if recorded := find_recorded_meeting(session, occasion.cluster_id, key):
        return recorded

    with silence_letters(session):
        meeting = _enter_meeting(recorder, occasion, draft)
        session_id = ensure_session(session, me, meeting, meeting.title, now)
        review = load_conference(session, meeting, now).review if meeting.kind in REVIEWED else None
        unapproved = _change_points(recorder, review, draft) if review else []
    for change in unapproved:  # the second office must hear of it
        ask_correction(session, me, *change, now, exchange_id=None)

    with silence_letters(session):
        if review:
            _enter_decisions(recorder, meeting, review, draft)
        _enter_signatures(recorder, meeting, draft)
        ask_to_confirm_results(session, me, session_id, now)
        _leave_rest_due(recorder, meeting)
        log_meeting_change(session, me, meeting, WRITTEN_UP, now, new=key)
        facts = {"session": session_id, "held_at": meeting.starts_at.isoformat(timespec="seconds")}
        append_entry(session, meeting.cluster_id, meeting.year, WRITTEN_UP, facts, now, me)
    close_if_settled(session, me, meeting, now)
    notify_units(session, me, meeting, now)
    return meeting


def _enter_meeting(recorder: Recorder, occasion: Occasion, draft: WriteUp) -> Meeting:
    """Enter the day, the attendance, who chaired, and the usual programme."""
    session = recorder.session
    me = recorder.me
    now = recorder.now
    if draft.held_at is None:
        raise UnknownButton
    meeting = open_past_roll(session, me, occasion, recorder.title, draft.held_at, draft.place, now)
    if draft.absent is not None:
        mark_others_present(session, me, meeting, draft.absent, now)
    if draft.chair:
        name, _, title = draft.chair.partition(",")
        name_signer(session, me, meeting.id, name.strip(), title.strip(), now)

    for step in load_conference(session, meeting, now).steps:
        if step.kind in SPOKEN_STEPS and step.state is StepProgress.PENDING:
            finish_spoken_step(session, me, meeting.id, step.kind, now)
    return meeting


# -- scores and honours ---------------------------------------------------------------------------


def _change_points(recorder: Recorder, review: ReviewState, draft: WriteUp) -> list[PointChange]:
    if review.period is None or draft.get_way(HallMatter.TABLE) is Way.LATER:
        return []
    return present_table(recorder, review.period, draft)


def present_table(recorder: Recorder, period: Period, draft: WriteUp) -> list[PointChange]:
    """Open the table and make the hall's changes; return those that need a second office.

    Who: the head. Refuses: what `close_and_open_table` and `record_agreed_points` refuse.
    """
    session = recorder.session
    now = recorder.now
    close_and_open_table(session, recorder.me, period.id, compute_day_end(get_local_date(now)), now)
    forget_sheets(session)
    if period.stage.is_fixed:
        return list(draft.changes)

    unapproved = []
    for change in draft.changes:
        try:
            record_agreed_points(session, recorder.me, *change, now)
        except ChangeNeedsApproval, OwnUnit:  # both are raised before anything is written
            unapproved.append(change)
    return unapproved


def plan_honours(recorder: Recorder, review: ReviewState, draft: WriteUp) -> HonourPlan:
    """Store the hall's changes to the suggested honours, and return the plan.

    Who: the head. When: the table is locked. Refuses: NoAgreedTable, and as `choose_honour`.
    """
    session = recorder.session
    key = (review.cluster.id, review.year)
    if draft.level:
        set_level(session, recorder.me, *key, draft.level, recorder.now)
    for unit_id, code in draft.honours.items():
        choose_honour(session, recorder.me, *key, [unit_id], code, recorder.now)
    plan = load_plan(session, *key, asks_level=True, meeting=review.meeting)
    if plan is None:
        raise NoAgreedTable
    return plan


def _enter_decisions(
    recorder: Recorder, meeting: Meeting, review: ReviewState, draft: WriteUp
) -> None:
    # A successor cannot be named while any hands wait for their witness.
    if draft.get_way(HallMatter.HEAD) is Way.AGREED:
        _name_successors(recorder, review, draft)
    if _is_ready(recorder, review, Decision.TABLE, draft.get_way(HallMatter.TABLE)):
        _enter_table(recorder, meeting, review, draft)
    if _is_ready(recorder, review, Decision.HONOURS, draft.get_way(HallMatter.HONOURS)):
        _enter_honours(recorder, meeting, review, draft)
    for matter in ELECTIONS:
        if _is_ready(recorder, review, Decision.ELECTION, draft.get_way(matter)):
            _enter_election(recorder, meeting, review, draft, matter)


def _is_ready(recorder: Recorder, review: ReviewState, decision: Decision, way: Way) -> bool:
    """Say whether a matter was decided, is due, and rests on nothing that is unsettled."""
    if way is Way.LATER or not is_decision_due(recorder.session, review, decision):
        return False
    return find_obstacle(recorder.session, review, decision, recorder.now) in (None, Obstacle.LOCK)


def _enter_table(recorder: Recorder, meeting: Meeting, review: ReviewState, draft: WriteUp) -> None:
    session = recorder.session
    period = review.period
    is_agreed = draft.get_way(HallMatter.TABLE) is Way.AGREED
    if is_agreed:
        waive_approval(session, recorder.me, meeting.id, recorder.now)
    needs_lock = is_agreed or find_obstacle(session, review, Decision.TABLE) is Obstacle.LOCK
    if period and needs_lock and not period.stage.is_fixed:
        lock_table(session, recorder.me, period.id, recorder.now)
    if not is_agreed:
        votes = plan_decision(session, review, Decision.TABLE, recorder.source)
        drafts = _draft_votes(recorder, meeting, review, votes)
        enter_votes(recorder, meeting, drafts, HallMatter.TABLE, draft)


def _enter_honours(
    recorder: Recorder, meeting: Meeting, review: ReviewState, draft: WriteUp
) -> None:
    session = recorder.session
    key = (review.cluster.id, review.year)
    plan = plan_honours(recorder, review, draft)
    if plan.select(Stand.TIED):
        raise HonoursTied

    is_agreed = draft.get_way(HallMatter.HONOURS) is Way.AGREED
    unvoted = plan.select(Stand.PLANNED) if is_agreed else plan.list_without_vote()
    if picks := [(pick.unit_id, pick.honour.code) for pick in unvoted]:
        propose_units(session, recorder.me, *key, picks, recorder.now)
    if is_agreed:
        return

    votes = plan_decision(session, review, Decision.HONOURS, recorder.source)
    if votes.again:  # the list may have changed since a unit denied it
        wanted = list_honour_drafts(session, *key, recorder.source, meeting=meeting)
        votes = NextVotes(new=tuple(wanted))
    drafts = _draft_votes(recorder, meeting, review, votes)
    enter_votes(recorder, meeting, drafts, HallMatter.HONOURS, draft)


# -- offices --------------------------------------------------------------------------------------


def _name_successors(recorder: Recorder, review: ReviewState, draft: WriteUp) -> None:
    names_deputy = draft.get_way(HallMatter.DEPUTY) is Way.AGREED
    heads = draft.nominees[HallMatter.HEAD]
    deputies = draft.nominees[HallMatter.DEPUTY] if names_deputy else (None,)
    if len(heads) > 1 or len(deputies) > 1:
        raise OneNomineeAgreed
    key = (review.cluster.id, review.year)
    name_successor(recorder.session, recorder.me, *key, heads[0], deputies[0], recorder.now)


def _enter_election(
    recorder: Recorder, meeting: Meeting, review: ReviewState, draft: WriteUp, matter: HallMatter
) -> None:
    session = recorder.session
    if list_vacant_offices(session, review)[0] is not ELECTIONS[matter]:
        return  # it is filled, or follows a head's election that has no winner yet
    if draft.get_way(matter) is Way.AGREED:
        raise DeputyAgreedAlone

    votes = plan_decision(session, review, Decision.ELECTION, recorder.source)
    drafts = _draft_votes(recorder, meeting, review, votes)
    if drafts and drafts[0].round == 1:
        nominees = [unit_id for unit_id in draft.nominees[matter] if unit_id not in votes.elected]
        if not nominees:
            raise SameUnitTwice
        set_nominees(session, recorder.me, drafts[0], nominees, recorder.now)
    enter_votes(recorder, meeting, drafts, matter, draft)


# -- votes, signatures and the rest ---------------------------------------------------------------


def _draft_votes(
    recorder: Recorder, meeting: Meeting, review: ReviewState, votes: NextVotes
) -> list[Motion]:
    if not votes.can_open:
        return []
    session = recorder.session
    conference = load_conference(session, meeting, recorder.now)
    fitted = replace(votes, new=tuple(fit_to_hall(draft, conference) for draft in votes.new))
    return draft_review_votes(
        session, recorder.me, review, fitted, meeting.title, recorder.words, recorder.now
    )


def _enter_signatures(recorder: Recorder, meeting: Meeting, draft: WriteUp) -> None:
    session = recorder.session
    me = recorder.me
    now = recorder.now
    if not (draft.contents or draft.page):
        return
    conference = load_conference(session, meeting, now)
    if conference.agreement is None:
        key = (meeting.cluster_id, conference.agreement_year)
        contents = read_contents(draft.contents)
        publish_agreement(session, me, *key, draft.draft_id, contents, recorder.sign_by, now)
        conference = load_conference(session, meeting, now)
    if conference.agreement is None or draft.page is None:
        return

    present = {unit.unit_id for unit in conference.units if unit.stays} - {*draft.unsigned}
    unanswered = [unit.unit_id for unit in conference.agreement.units if unit.signed is None]
    if signer_ids := [unit_id for unit_id in unanswered if unit_id in present]:
        record_signed_page(session, me, conference.agreement, signer_ids, *draft.page, now)


def _leave_rest_due(recorder: Recorder, meeting: Meeting) -> None:
    """Skip the matters that are left undecided, unless more of them is to be entered afterwards."""
    conference = load_conference(recorder.session, meeting, recorder.now)
    if holds_up_matters(recorder.session, conference):
        return
    for step in conference.steps:
        has_next_round = any(
            calls_for_round(read_count(vote.result))
            for vote in step.undecided
            if vote.state is MotionState.CLOSED
        )
        if step.kind in DECIDING_STEPS and not has_next_round:
            skip_step(recorder.session, recorder.me, conference, step, recorder.now)
