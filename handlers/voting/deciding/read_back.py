"""Read a review's decision back to the head, let her change it, and open its vote."""

from collections.abc import Callable, Sequence
from datetime import datetime

from handlers.honours import honour_plan_view
from handlers.honours.unvoted_proposals import read_back_proposals
from handlers.people.consent import request_consent
from handlers.toolkit import on
from handlers.toolkit.deadlines import parse_deadline
from handlers.toolkit.field_kinds import OwnDraft
from handlers.toolkit.i18n import load_cluster_translator
from handlers.toolkit.reply_words import Word
from handlers.toolkit.route import encode_moment, pack
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.voting.chair_screen.back_to_chair import set_vote_to_return_to
from handlers.voting.chair_screen.roll_first import ask_roll
from handlers.voting.deciding import read_back_view as view
from handlers.voting.deciding.decision_list import list_decisions
from handlers.voting.deciding.planned_vote import PlannedVote, keep_planned_vote, plan_vote
from handlers.voting.deciding.unit_points import ask_unit
from handlers.voting.due_decisions.words import (
    Waiting,
    explain_waiting,
    name_decision,
    name_review_session,
    say_changed_meanwhile,
)
from handlers.voting.next_screen import follow_opened_votes, follow_session
from handlers.voting.open_votes.opening import open_or_warn, open_selected_motions, plan_opening
from handlers.voting.open_votes.paper_ballots import send_ballots
from handlers.voting.opening_preview.ordered_terms import (
    amend_ordered_terms,
    get_ordered_terms,
    warn_of_unmet_terms,
)
from handlers.voting.outcome.results import show_result
from handlers.voting.wording.motion_words import make_cluster_wording
from handlers.voting.wording.step_words import name_table_change
from models.honours.queries.honour_plan import load_plan
from models.people.access import Right, get_chaired_year, require_right
from models.people.refusals import ConsentNeeded
from models.scoring.actions.stage_changes import close_and_open_table
from models.scoring.tables import PeriodCode
from models.shared.dates import compute_day_end
from models.shared.savepoint import open_savepoint
from models.voting.actions.conferences.voting_method import apply_manner, remember_manner
from models.voting.actions.corrections.cancelling import cancel_votes
from models.voting.actions.opening import check_closing_time
from models.voting.actions.review_votes import draft_review_votes, set_nominees
from models.voting.queries.deciding.decision_obstacles import find_running_vote
from models.voting.queries.deciding.due_decisions import (
    Decision,
    ReviewState,
    classify_decision,
    find_meeting_without_roll,
    is_decision_open,
    load_review,
)
from models.voting.queries.preparing.opening import load_opening
from models.voting.refusals import NoAgreedTable
from models.voting.rules.voting_method import Manner
from models.voting.tables import Motion
from models.year.queries.half_years import HalfYear


def _with_plan(
    turn: Turn, key: HalfYear, decision: Decision, serve: Callable[[PlannedVote], Screen]
) -> Screen:
    """Serve a decision's plan; if it cannot be voted on now, show what comes first instead."""
    is_election = decision is Decision.ELECTION
    year = get_chaired_year(turn.me, key.cluster_id) if is_election else key.year
    require_right(
        turn.me.grant_review_chair_rights(key.year, key.code), key.cluster_id, Right.RUN, year
    )
    review = load_review(turn.session, key, turn.now)
    if not is_decision_open(turn.session, review, decision):
        notice = turn.t("That needs no vote any more.")
        return list_decisions(turn, key.cluster_id).with_notice(notice)
    if waiting := explain_waiting(turn, review, decision):
        return _show_waiting(turn, review, decision, waiting)

    ordered = get_ordered_terms(turn)
    meeting = find_meeting_without_roll(turn.session, review, turn.now)
    if meeting and not ordered.is_remote:
        route = pack("decide.show", *key, decision)
        remote = pack("decide.remote", *key, decision)
        return keep_planned_vote(turn, ask_roll(turn, meeting.id, route, remote))
    if decision is Decision.POINTS and review.period:
        warning = warn_of_unmet_terms([ordered.secrecy, ordered.deadline, ordered.majority], turn.t)
        units = ask_unit(turn, review, review.period)
        return units.with_notice(warning) if warning else units

    plan = plan_vote(turn, review, decision)
    return serve(plan) if plan.votes.can_open else _complete_plan(plan)


def _complete_plan(plan: PlannedVote) -> Screen:
    """Lead to what a plan lacks: the lot that breaks a tie, or honours."""
    turn = plan.turn
    if plan.votes.lot:
        return show_result(turn, plan.votes.lot.id)
    return keep_planned_vote(turn, _complete_honours(turn, plan.review))


def _show_waiting(turn: Turn, review: ReviewState, decision: Decision, waiting: Waiting) -> Screen:
    running = find_running_vote(turn.session, review, decision)
    if running and classify_decision(running) is decision:
        return follow_session(turn, running.session_id)
    name = name_decision(turn, review, decision)
    route = pack("decide.show", *review.key, decision)
    screen = view.render_waiting(review, name, waiting, route, turn.t)
    return set_vote_to_return_to(keep_planned_vote(turn, screen))


def _complete_honours(turn: Turn, review: ReviewState) -> Screen:
    """Ask for the level or the units of the honours, or read back those that need no vote."""
    honours = load_plan(
        turn.session, review.cluster.id, review.year, asks_level=True, meeting=review.meeting
    )
    if honours is None:
        raise NoAgreedTable
    if honours.lacks_level:
        return honour_plan_view.ask_level(honours, honour_plan_view.BEFORE_VOTE, turn.t)
    if honours.list_without_vote() and not get_ordered_terms(turn).units:
        return read_back_proposals(turn, honours)
    return honour_plan_view.render_units(honours, honour_plan_view.BEFORE_VOTE, 0, turn.t)


def _read_back(plan: PlannedVote) -> Screen:
    if plan.takes_nominees and not plan.nominees:
        return view.ask_nominees(plan)
    # The button that opens the vote may lie under the finger that has just chosen something.
    return view.render_read_back(plan).with_chat(unasked=True)


@on.show("decide.show")
def show_decision(
    turn: Turn, cluster_id: int, year: int, code: PeriodCode, decision: Decision
) -> Screen:
    """Read a decision back, or first ask for what it lacks."""

    def show(plan: PlannedVote) -> Screen:
        # The suggested honours follow the ranking, which an order that names units may not.
        if decision is Decision.HONOURS and plan.ordered.units and not plan.votes.again:
            return _complete_plan(plan)
        return _read_back(plan)

    return _with_plan(turn, HalfYear(cluster_id, year, code), decision, show)


@on.show("decide.honours")
def read_honours_back(turn: Turn, cluster_id: int, year: int) -> Screen:
    """Leave the editable list of honours for the read-back of their vote."""
    turn = amend_ordered_terms(turn, units=())
    return show_decision(turn, cluster_id, year, PeriodCode.YEAR_END, Decision.HONOURS)


# -- the head's choices ---------------------------------------------------------------------------


@on.show("decide.remote")
def choose_remote_vote(
    turn: Turn, cluster_id: int, year: int, code: PeriodCode, decision: Decision
) -> Screen:
    """Read a decision back as a remote vote, on the day of the review's meeting."""
    turn = amend_ordered_terms(turn, is_remote=True)
    return show_decision(turn, cluster_id, year, code, decision)


@on.show("decide.nominees")
def ask_nominees(
    turn: Turn, cluster_id: int, year: int, code: PeriodCode, decision: Decision
) -> Screen:
    """Ask which units stand in the next election."""

    def ask(plan: PlannedVote) -> Screen:
        return view.ask_nominees(plan) if plan.takes_nominees else _read_back(plan)

    return _with_plan(turn, HalfYear(cluster_id, year, code), decision, ask)


@on.show("decide.nominate")
def change_nominee(
    turn: Turn,
    cluster_id: int,
    year: int,
    code: PeriodCode,
    decision: Decision,
    unit_id: int,
    stands: bool,
) -> Screen:
    """Put a unit on the planned ballot, or take it off."""
    return nominate_units(
        turn, HalfYear(cluster_id, year, code), decision, [unit_id], stands=stands
    )


def nominate_units(
    turn: Turn, key: HalfYear, decision: Decision, unit_ids: Sequence[int], *, stands: bool
) -> Screen:
    """Put units on the planned ballot or take them off, and read the election back."""

    def nominate(plan: PlannedVote) -> Screen:
        if not plan.takes_nominees:
            return _read_back(plan)
        others = [unit.unit_id for unit in plan.nominees if unit.unit_id not in unit_ids]
        return _read_back(plan.choose(nominees=[*others, *unit_ids] if stands else others))

    return _with_plan(turn, key, decision, nominate)


@on.show("decide.how")
def ask_method(
    turn: Turn, cluster_id: int, year: int, code: PeriodCode, decision: Decision
) -> Screen:
    """Ask whether the units vote by hands, on phones or on paper."""
    return _with_plan(turn, HalfYear(cluster_id, year, code), decision, view.ask_method)


@on.show("decide.manner")
def choose_method(
    turn: Turn, cluster_id: int, year: int, code: PeriodCode, decision: Decision, manner: Manner
) -> Screen:
    """Read a decision back as a vote in this manner."""
    key = HalfYear(cluster_id, year, code)
    return _with_plan(turn, key, decision, lambda plan: _read_back(plan.choose(manner=manner)))


@on.show("decide.when")
def ask_deadline(
    turn: Turn, cluster_id: int, year: int, code: PeriodCode, decision: Decision
) -> Screen:
    """Ask until when the vote is open."""
    return _with_plan(turn, HalfYear(cluster_id, year, code), decision, view.ask_deadline)


@on.show("decide.until")
def choose_deadline(
    turn: Turn, cluster_id: int, year: int, code: PeriodCode, decision: Decision, until: datetime
) -> Screen:
    """Read a decision back with this deadline."""

    def set_deadline(plan: PlannedVote) -> Screen:
        check_closing_time(until, turn.now)
        return _read_back(plan.choose(until=encode_moment(until)))

    return _with_plan(turn, HalfYear(cluster_id, year, code), decision, set_deadline)


@on.text("decide.typed", kind=OwnDraft())
def take_typed_deadline(
    turn: Turn, cluster_id: int, year: int, code: PeriodCode, decision: Decision
) -> Screen:
    """Read a decision back with the typed deadline."""
    until = parse_deadline(turn.text, turn.written)
    return choose_deadline(turn, cluster_id, year, code, decision, until)


# -- opening --------------------------------------------------------------------------------------


@on.act("decide.open", word=Word.OPEN)
def open_decision(
    turn: Turn,
    cluster_id: int,
    year: int,
    code: PeriodCode,
    decision: Decision,
    stamp: str,
    is_warned: bool = False,
) -> Screen:
    """Open the vote that was read back; a second press shows it."""

    def open_if_unchanged(plan: PlannedVote) -> Screen:
        if plan.stamp != stamp:
            return _read_back(plan).with_notice(say_changed_meanwhile(turn.t))
        return open_planned_vote(plan, is_warned=is_warned)

    return _with_plan(turn, HalfYear(cluster_id, year, code), decision, open_if_unchanged)


def _warn_of_shortage(plan: PlannedVote) -> Screen | None:
    """Warn if too few units could vote on a plan, and store nothing.

    The usual warning leads on to stored drafts, which cannot be opened before their table is.
    """
    turn = plan.turn
    with open_savepoint(turn.session) as trial:
        [motion] = _draft_motions(plan)
        state = load_opening(
            turn.session,
            turn.me,
            motion.session_id,
            turn.now,
            has_page=bool(turn.installation.page),
        )
        draft = next(draft for draft in state.drafts if draft.motion_id == motion.id)
        trial.undo()
    return view.render_shortage(plan, state, draft) if state.is_short(draft) else None


def _open_with_table(plan: PlannedVote, period_id: int) -> Screen:
    """Open a table and the vote on it together. If a question comes first, open neither."""
    turn = plan.turn
    [motion] = _draft_motions(plan)
    state, opening = plan_opening(turn, motion.session_id, [motion.id], until=plan.until)
    objections_end = opening.closes_at(turn.now)
    if plan.review.meeting:  # it takes objections for the rest of its day
        objections_end = max(objections_end, compute_day_end(turn.today))

    def open_table() -> None:
        close_and_open_table(turn.session, turn.me, period_id, objections_end, turn.now)

    by_hands = plan.manner is Manner.HANDS
    question = open_selected_motions(
        turn, state, opening, is_warned=True, by_hands=by_hands, prepare=open_table
    )
    return question or _follow_opening(turn, plan.manner, state.session_id)


def open_planned_vote(plan: PlannedVote, *, is_warned: bool = False) -> Screen:
    """Draft a plan's motions and open them; return the vote, or what must come first."""
    turn = plan.turn
    review = plan.review
    manner = plan.manner
    if plan.decision is Decision.TABLE and review.period and not review.period.stage.is_open:
        shortage = None if is_warned else _warn_of_shortage(plan)
        return shortage or _open_with_table(plan, review.period.id)

    if outdated := find_running_vote(turn.session, review, plan.decision):
        reason = name_table_change(load_cluster_translator(review.cluster)).unescape()
        try:
            cancel_votes(turn.session, turn.me, [outdated.id], reason, turn.now)
        except ConsentNeeded as needed:
            return request_consent(turn, needed)

    drafts = _draft_motions(plan)
    session_id = drafts[0].session_id
    warning = open_or_warn(
        turn,
        session_id,
        [draft.id for draft in drafts],
        by_hands=manner is Manner.HANDS,
        until=plan.until,
    )
    return warning or _follow_opening(turn, manner, session_id)


def _follow_opening(turn: Turn, manner: Manner, session_id: int) -> Screen:
    if manner is Manner.PAPER and not turn.by_zalo:
        return send_ballots(turn, session_id)
    return follow_opened_votes(turn, session_id)


def _draft_motions(plan: PlannedVote) -> list[Motion]:
    """Store a plan's motions as drafts, with its nominees and in its manner."""
    turn = plan.turn
    session = turn.session
    review = plan.review
    nominees = [unit.unit_id for unit in plan.nominees]
    words, _ = make_cluster_wording(review.cluster, review.year)
    title = name_review_session(review)

    drafts = draft_review_votes(session, turn.me, review, plan.votes, title, words, turn.now)
    if plan.takes_nominees:
        set_nominees(session, turn.me, drafts[0], nominees, turn.now)
    if manner := plan.chosen_manner:
        apply_manner(session, turn.me, [draft.id for draft in drafts], manner, turn.now)
        if review.meeting:
            remember_manner(session, turn.me, review.cluster.id, manner, turn.now, review.year)
    return drafts
