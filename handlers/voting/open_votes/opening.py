"""The head opens votes, follows them, extends them, and ends them."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from typing import Any

from markupsafe import Markup

from handlers.people.consent import request_consent
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.deadlines import is_only_time, parse_deadline, parse_extension
from handlers.toolkit.field_kinds import ForOthers, OwnDraft
from handlers.toolkit.route import decode_moment
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.voting.ballot_screens.ballot_call import render_call
from handlers.voting.chair_screen.roll_first import ask_roll_for_agenda
from handlers.voting.next_screen import follow_session, follow_vote, show_session, show_vote
from handlers.voting.open_votes import reminder_letters_view
from handlers.voting.opening_preview import opening_lists_view
from handlers.voting.opening_preview import opening_view as view
from handlers.voting.opening_preview.decided_matter_view import render_reason_question
from handlers.voting.opening_preview.opening_plan import OpeningPlan, get_vote_opening_plan
from handlers.voting.opening_preview.opening_warnings import needs_roll_call
from handlers.voting.opening_preview.ordered_terms import get_ordered_terms
from handlers.voting.progress import extend_or_end_view, progress_view
from handlers.voting.progress.progress_view import render_vote_options
from handlers.voting.wording.motion_words import join_unit_names, warn_of_printing
from models.people import access
from models.people.access import Right
from models.people.queries.members import list_representatives
from models.people.refusals import ConsentNeeded
from models.shared.dates import compute_day_end
from models.shared.refusals import DateInPast, UnknownButton
from models.shared.savepoint import open_savepoint
from models.voting.actions import counting
from models.voting.actions import open_votes as open_vote_actions
from models.voting.actions.conferences.voting_method import apply_manner, remember_manner
from models.voting.actions.opening import open_motions
from models.voting.actions.witnessing import count_or_ask
from models.voting.queries.motion import load_motion, load_session
from models.voting.queries.preparing.opening import Opening, load_opening
from models.voting.queries.running.ballot import BallotState, load_ballot
from models.voting.queries.running.open_votes import (
    VoteBoard,
    VoteProgress,
    list_doubted_units,
    list_finished_votes,
    list_reachable_pending_voters,
    load_opening_progress,
    load_session_progress,
    load_vote_board,
)
from models.voting.refusals import (
    AlreadyDecided,
    MotionChanged,
    NoSooner,
    NothingToOpen,
    VotesMissing,
)
from models.voting.rules.closing_time import choose_closing_time
from models.voting.rules.motion import VotingForm
from models.voting.rules.voting_method import Manner
from models.voting.tables import Motion, ReviewSession

# -- opening ---------------------------------------------------------------------------------------


OFFERED_DAYS = 3
"""Working days of the longer deadline that the head can choose with one press."""
MEETING_MINUTES = 30
"""Minutes that a vote at a meeting is open, unless something else is chosen."""


def _load_opening(turn: Turn, session_id: int) -> Opening:
    return load_opening(
        turn.session, turn.me, session_id, turn.now, has_page=bool(turn.installation.page)
    )


def _load_plan(turn: Turn, state: Opening) -> OpeningPlan:
    """Return the plan on screen, reduced to the drafts that still exist; else the usual plan."""
    stored = get_vote_opening_plan(turn.kept, state.session_id)
    if stored is None:
        return _make_usual_plan(turn, state)
    versions = {draft.motion_id: draft.version for draft in state.drafts}
    timing = _make_usual_plan(turn, state) if stored.usual else stored
    return replace(
        timing,
        is_remote=stored.is_remote,
        by_hands=stored.by_hands,
        versions={
            motion_id: versions[motion_id] for motion_id in stored.versions if motion_id in versions
        },
    )


def _make_usual_plan(turn: Turn, state: Opening) -> OpeningPlan:
    """Plan all complete drafts, for half an hour at a meeting, else until the usual deadline."""
    versions = {draft.motion_id: draft.version for draft in state.drafts if draft.missing is None}
    durations = {draft.minutes for draft in state.drafts}
    if len(durations) == 1 and (minutes := durations.pop()):  # a quick vote keeps its own
        return OpeningPlan(state.session_id, versions, minutes=minutes, usual=True)
    if state.roll_called:
        return OpeningPlan(state.session_id, versions, minutes=MEETING_MINUTES, usual=True)
    until = choose_closing_time(turn.now)
    return OpeningPlan(state.session_id, versions, until=until, usual=True)


@on.show("voting.open")
def preview_motions_to_open(turn: Turn, session_id: int) -> Screen:
    """Show which motions would be opened now, and until when."""
    state = _load_opening(turn, session_id)
    return _render_preview(turn, state, _load_plan(turn, state))


@on.show("voting.remote")
def preview_remote_opening(turn: Turn, session_id: int) -> Screen:
    """Show the planned motions as remote votes, on the day of their review's meeting."""
    state = _load_opening(turn, session_id)
    return _render_preview(turn, state, replace(_load_plan(turn, state), is_remote=True))


def preview_drafts(turn: Turn, session_id: int, only: int | None = None) -> Screen:
    """Show what opening all complete drafts of a session, or `only` this one, would do."""
    state = _load_opening(turn, session_id)
    plan = replace(_make_usual_plan(turn, state), is_remote=get_ordered_terms(turn).is_remote)
    chosen = get_vote_opening_plan(turn.kept, session_id)
    if chosen and only in chosen.versions and chosen.closes_at(turn.now) > turn.now:
        plan = replace(chosen, versions=plan.versions)  # a question has interrupted this opening
    elif only and not state.at_meeting:  # those who were at its meeting have gone home
        until = choose_closing_time(turn.now)
        plan = _close_plan_at(plan, until, turn.now)
    versions = {key: version for key, version in plan.versions.items() if only in (None, key)}
    return _render_preview(turn, state, replace(plan, versions=versions))


def _render_preview(turn: Turn, state: Opening, plan: OpeningPlan) -> Screen:
    if question := ask_roll_for_agenda(turn, state, plan):
        return question

    offers = [
        (str(turn.t("until tonight")), compute_day_end(turn.today)),
        (
            str(turn.t.n("%(count)s working day", "%(count)s working days", OFFERED_DAYS)),
            choose_closing_time(turn.now, OFFERED_DAYS),
        ),
    ]
    screen = view.render_preview(state, plan, offers, turn.now, turn.t)
    printing = warn_of_printing((draft.form for draft in plan.list_chosen(state)), turn.t)
    return screen.with_notice(printing) if printing and turn.by_zalo else screen


@on.act("voting.until")
def set_closing_time(turn: Turn, session_id: int, closing: str) -> Screen:
    """Change the planned closing time; `closing` is minutes from the opening, or a moment."""
    state = _load_opening(turn, session_id)
    plan = _load_plan(turn, state)
    if closing.isdigit():
        if int(closing) not in view.MINUTES:
            raise UnknownButton
        plan = replace(plan, minutes=int(closing), until=None, usual=False)
        return _render_preview(turn, state, plan)
    moment = decode_moment(closing)
    if moment is None:
        raise UnknownButton
    return _render_preview(turn, state, _close_plan_at(plan, moment, turn.now))


def _close_plan_at(plan: OpeningPlan, moment: datetime, now: datetime) -> OpeningPlan:
    if moment <= now:
        raise DateInPast(moment)
    return replace(plan, minutes=0, until=moment, usual=False)


@on.text("voting.typed", kind=OwnDraft())
def take_typed_closing_time(turn: Turn, session_id: int) -> Screen:
    """Put the typed closing time into the plan."""
    state = _load_opening(turn, session_id)
    moment = parse_deadline(turn.text, turn.written)
    return _render_preview(turn, state, _close_plan_at(_load_plan(turn, state), moment, turn.now))


@on.show("voting.choose")
def ask_motions(turn: Turn, session_id: int, page: PageNumber = 0) -> Screen:
    """Ask which motions are opened together."""
    state = _load_opening(turn, session_id)
    return opening_lists_view.ask_motions(state, _load_plan(turn, state), page, turn.t)


@on.act("voting.pick", light=True)
def toggle_motion_to_open(
    turn: Turn, session_id: int, motion_id: int, wanted: bool, page: PageNumber
) -> Screen:
    """Add a motion to the plan, or remove it."""
    state = _load_opening(turn, session_id)
    plan = _load_plan(turn, state)
    drafts = {draft.motion_id: draft.version for draft in state.drafts}
    if motion_id not in drafts:
        raise NothingToOpen
    versions = {other: version for other, version in plan.versions.items() if other != motion_id}
    if wanted:
        versions[motion_id] = drafts[motion_id]
    return opening_lists_view.ask_motions(state, replace(plan, versions=versions), page, turn.t)


@on.act("voting.all", light=True)
def pick_all_motions(turn: Turn, session_id: int, wanted: bool, page: PageNumber) -> Screen:
    """Put all drafts into the plan, or none."""
    state = _load_opening(turn, session_id)
    versions = {draft.motion_id: draft.version for draft in state.drafts} if wanted else {}
    plan = replace(_load_plan(turn, state), versions=versions)
    return opening_lists_view.ask_motions(state, plan, page, turn.t)


@on.show("voting.voters")
def list_voters(turn: Turn, session_id: int, page: PageNumber = 0) -> Screen:
    """List who would vote for each unit; where another of its people could, lead to that."""
    state = _load_opening(turn, session_id)
    voters = {unit.unit_id: unit.person_id for unit in state.units}
    changeable = {
        person.unit_id
        for person in list_representatives(turn.session, state.cluster_id, turn.today)
        if person.unit_id and person.joined and person.person_id != voters.get(person.unit_id)
    }
    return opening_lists_view.render_voters(
        state, _load_plan(turn, state), page, turn.t, changeable
    )


def open_or_warn(
    turn: Turn,
    session_id: int,
    motion_ids: Sequence[int],
    minutes: int = MEETING_MINUTES,
    *,
    by_hands: bool = False,
    until: datetime | None = None,
) -> Screen | None:
    """Open those of these motions that are drafts; or return the warning, and open none."""
    state, plan = plan_opening(turn, session_id, motion_ids, minutes, until=until)
    if any(draft.is_moved_to_paper for draft in plan.list_chosen(state)):
        return _render_preview(turn, state, plan)
    return open_selected_motions(turn, state, plan, by_hands=by_hands) if plan.versions else None


def preview_draft(turn: Turn, draft: Motion) -> Screen:
    """Read one draft back. Outside a meeting, it is open until the usual closing time."""
    at_meeting = turn.session.get_one(ReviewSession, draft.session_id).meeting_id is not None
    until = None if at_meeting else choose_closing_time(turn.now)
    return _render_preview(turn, *plan_opening(turn, draft.session_id, [draft.id], until=until))


def plan_opening(
    turn: Turn,
    session_id: int,
    motion_ids: Sequence[int],
    minutes: int = MEETING_MINUTES,
    *,
    until: datetime | None = None,
) -> tuple[Opening, OpeningPlan]:
    """Load a session's drafts, and plan to open those that are among these motions."""
    state = _load_opening(turn, session_id)
    versions = {
        draft.motion_id: draft.version for draft in state.drafts if draft.motion_id in motion_ids
    }
    plan = OpeningPlan(session_id, versions, minutes, is_remote=get_ordered_terms(turn).is_remote)
    if until and versions:
        plan = _close_plan_at(plan, until, turn.now)
    return state, plan


def open_selected_motions(
    turn: Turn,
    state: Opening,
    plan: OpeningPlan,
    *,
    is_warned: bool = False,
    by_hands: bool = False,
    prepare: Callable[[], None] | None = None,
) -> Screen | None:
    """Open the planned motions, or return the warning. Every screen opens votes through here.

    What `prepare` writes is kept only if the motions are opened.
    """
    if by_hands:  # the plan keeps it through any question that comes first
        plan = replace(plan, by_hands=True)
    if question := ask_roll_for_agenda(turn, state, plan):
        return question
    chosen = plan.list_chosen(state)
    if not is_warned and (needs_roll_call(state, chosen) or any(map(state.is_short, chosen))):
        return _render_preview(turn, state, plan)

    args = state.session_id, dict(plan.versions), plan.closes_at(turn.now)
    try:
        with open_savepoint(turn.session):
            if prepare:
                prepare()
            open_motions(
                turn.session,
                turn.installation.keys,
                turn.me,
                *args,
                turn.now,
                turn.rng,
                by_hands=plan.by_hands,
                has_page=bool(turn.installation.page),
            )
    except AlreadyDecided as decided:
        return replace(render_reason_question(turn, decided.motion_id), kept=plan.to_kept())
    except ConsentNeeded as needed:
        return request_consent(turn, needed)
    return None


@on.act("voting.opened")
def open_votes(
    turn: Turn, session_id: int, before: int, stamp: str, is_warned: bool = False
) -> Screen:
    """Open the motions on screen; a second press shows the votes that the first one opened."""
    state = _load_opening(turn, session_id)
    plan = get_vote_opening_plan(turn.kept, session_id)
    if plan is None or plan.checksum != stamp:
        if state.openings > before:
            return follow_session(turn, session_id)
        raise MotionChanged
    if not plan.versions:
        raise NothingToOpen
    if warning := open_selected_motions(turn, state, plan, is_warned=is_warned):
        return warning
    notice = turn.t.n(
        "✅ Voting is open on %(count)s motion, and the units are being notified.",
        "✅ Voting is open on %(count)s motions, and the units are being notified.",
        len(plan.versions),
    )
    if any(draft.is_moved_to_paper for draft in plan.list_chosen(state)):
        notice = announce_paper(turn)
    return follow_session(turn, session_id).with_notice(notice)


def announce_paper(turn: Turn) -> Markup:
    """Say that the votes have moved to paper, and that their ballots must be printed."""
    if turn.by_zalo:
        return turn.t("Switched to paper ballots. Print them from the web app and hand them out.")
    return turn.t("Switched to paper ballots. Print them and hand them out.")


@on.act("voting.hands")
def open_by_hands(turn: Turn, session_id: int, checksum: str) -> Screen:
    """Turn the votes on screen that lack voters into shows of hands, and open them."""
    state = _load_opening(turn, session_id)
    plan = get_vote_opening_plan(turn.kept, session_id)
    if plan is None:  # a second press
        return follow_session(turn, session_id)
    chosen = plan.list_chosen(state)
    if plan.checksum != checksum or plan.versions != {
        draft.motion_id: draft.version for draft in chosen
    }:
        raise MotionChanged
    short = [draft.motion_id for draft in chosen if state.needs_hands(draft)]
    apply_manner(turn.session, turn.me, short, Manner.HANDS, turn.now)
    year = load_session(turn.session, turn.me, session_id).year
    remember_manner(turn.session, turn.me, state.cluster_id, Manner.HANDS, turn.now, year)
    minutes = plan.minutes or MEETING_MINUTES
    warning = open_or_warn(turn, session_id, [*plan.versions], minutes, by_hands=True)
    return warning or follow_session(turn, session_id)


@on.show("voting.run")
def list_open_votes(turn: Turn, session_id: int, page: PageNumber = 0) -> Screen:
    """List the session's open votes."""
    return show_session(turn, session_id, page)


# -- letters --------------------------------------------------------------------------------------


@on.letter("ballot-remind", calls=True)
def write_reminder_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Remind a voter of the votes that they can cast and have not, if there still are any."""
    votes = load_opening_progress(turn.session, params["agenda"], params["opening"], turn.now)
    pending = [vote for vote in votes if _is_pending(turn, vote)]
    if moved_id := params.get("extended") or params.get("last_call"):
        ends = [vote.closes_at for vote in votes if vote.motion_id == moved_id]
        pending = [vote for vote in pending if vote.closes_at in ends]
    if not pending:
        return None
    if len(votes) == 1:
        ballot = load_ballot(turn.session, turn.me, votes[0].motion_id, turn.now)
        return _render_ballot_reminder(turn, ballot, params) if ballot.mine else None
    review = turn.session.get_one(ReviewSession, params["agenda"])
    cluster_name = access.get_seat(turn.me, review.cluster_id).cluster_name
    reminder = reminder_letters_view.render_reminder(
        review.id,
        review.title,
        cluster_name,
        pending,
        turn.now,
        turn.t,
        is_extended="extended" in params,
    )
    return _add_last_call(turn, reminder, params)


def _render_ballot_reminder(turn: Turn, ballot: BallotState, params: Mapping[str, Any]) -> Screen:
    t = turn.t
    is_extended = "extended" in params
    heading = t("Voting has been extended") if is_extended else t("Your unit has not voted yet")
    return _add_last_call(turn, render_call(turn, ballot, heading), params)


def _add_last_call(turn: Turn, reminder: Screen, params: Mapping[str, Any]) -> Screen:
    if "last_call" not in params:
        return reminder
    return reminder.with_notice(turn.t("⏰ The chair has announced the last five minutes."))


def _is_pending(turn: Turn, progress: VoteProgress) -> bool:
    units = list_reachable_pending_voters(turn.session, progress, turn.now)
    return any(unit.person_id == turn.me.person_id for unit in units)


# -- a running vote --------------------------------------------------------------------------------


def _load_board(turn: Turn, motion_id: int) -> VoteBoard:
    return load_vote_board(turn.session, turn.me, motion_id, turn.now)


@on.show("voting.show", is_step=True)
def show_turnout(turn: Turn, motion_id: int) -> Screen:
    """Show who has voted and who has not; once the vote has ended, its result."""
    return show_vote(turn, motion_id)


@on.show("voting.options")
def show_vote_options(turn: Turn, motion_id: int) -> Screen:
    """Show an open vote's rules and rare acts; once the vote has ended, its result."""
    state = load_vote_board(turn.session, turn.me, motion_id, turn.now)
    if not state.progress.is_open:
        return show_vote(turn, motion_id)
    return render_vote_options(state, turn.now, turn.t)


@on.show("voting.follow")
def return_to_vote(turn: Turn, motion_id: int) -> Screen:
    """Go back to the vote, or to the chair's screen that shows it."""
    return follow_vote(turn, motion_id)


def _find_open_board(turn: Turn, motion_id: int) -> VoteBoard | None:
    """Return the vote's board, or None once it has ended. Refuse anybody but the head."""
    state = _load_board(turn, motion_id)
    load_motion(turn.session, turn.me, motion_id, Right.RUN)
    return state if state.progress.is_open else None


@on.act("voting.remind")
def remind_voters(turn: Turn, motion_id: int) -> Screen:
    """Remind the units that have not voted on this motion or on one opened with it."""
    open_vote_actions.remind_voters(turn.session, turn.me, motion_id, turn.now)
    progress = _load_board(turn, motion_id).progress
    votes = load_opening_progress(turn.session, progress.session_id, progress.opening, turn.now)
    units = {
        unit.unit_id: unit
        for vote in votes
        for unit in list_reachable_pending_voters(turn.session, vote, turn.now)
    }
    notice = turn.t("🔔 Reminding: %(units)s.", units=join_unit_names([*units.values()], turn.t))
    return follow_vote(turn, motion_id).with_notice(notice)


# -- more time ------------------------------------------------------------------------------------


@on.show("voting.more")
def ask_extension(turn: Turn, motion_id: int) -> Screen:
    """Ask for a later closing time."""
    state = _find_open_board(turn, motion_id)
    if state is None:
        return follow_vote(turn, motion_id)
    return extend_or_end_view.ask_later_closing_time(state, turn.now, turn.t)


@on.text("voting.later", kind=ForOthers(claims=is_only_time))
def take_typed_extension(turn: Turn, motion_id: int) -> Screen:
    """Read the typed closing time back."""
    present = _load_board(turn, motion_id).progress.closes_at
    return confirm_extension(turn, motion_id, parse_extension(turn.text, present, turn.written))


@on.show("voting.later")
def confirm_extension(turn: Turn, motion_id: int, closes_at: datetime) -> Screen:
    """Ask before the vote is extended to this time; refuse an earlier one."""
    state = _find_open_board(turn, motion_id)
    if state is None or closes_at == state.progress.closes_at:
        return follow_vote(turn, motion_id)
    if closes_at < state.progress.closes_at:
        raise NoSooner
    return extend_or_end_view.confirm_extension(state, closes_at, turn.t)


@on.act("voting.extend")
def extend_vote(turn: Turn, motion_id: int, closes_at: datetime) -> Screen:
    """Extend the vote to this time; a second press changes nothing."""
    if closes_at <= turn.now:
        raise DateInPast(closes_at)
    open_vote_actions.extend_vote(turn.session, turn.me, motion_id, closes_at, turn.now)
    notice = turn.t("⏰ The vote is open until %(when)s.", when=turn.t.moment(closes_at))
    return follow_vote(turn, motion_id).with_notice(notice)


# -- the end --------------------------------------------------------------------------------------


@on.show("voting.ending")
def confirm_end(turn: Turn, motion_id: int) -> Screen:
    """Ask before the vote is ended; refuse while votes are missing, unless its count is overdue."""
    state = _find_open_board(turn, motion_id)
    if state is None:
        return follow_vote(turn, motion_id)
    if state.missing and not progress_view.is_count_overdue(state.progress, turn.now):
        raise VotesMissing(len(state.missing))
    return extend_or_end_view.confirm_ending_vote(state, turn.t)


@on.act("voting.end")
def end_vote(turn: Turn, motion_id: int, is_warned: bool = False) -> Screen:
    """Count now; ask first if that would make the vote void or leave out a unit in the room."""
    state = _find_open_board(turn, motion_id)
    if state is not None and progress_view.is_count_overdue(state.progress, turn.now):
        counting.close_due(turn.session, turn.installation.keys, motion_id, turn.now, turn.me)
    elif state and state.progress.form is not VotingForm.PAPER and not (state.can_end or is_warned):
        return confirm_end(turn, motion_id)
    else:
        count_or_ask(turn.session, turn.installation.keys, turn.me, [motion_id], turn.now)
    return follow_vote(turn, motion_id)


@on.show("voting.ending_all")
def confirm_ending_all(turn: Turn, session_id: int) -> Screen:
    """Ask before all finished votes are counted; if there are none, return to the session."""
    review = load_session(turn.session, turn.me, session_id, Right.RUN)
    votes = load_session_progress(turn.session, turn.me, session_id, turn.now)
    ready = list_finished_votes(turn.session, votes, turn.now)
    if not ready:
        return follow_session(turn, session_id)
    doubted = list_doubted_units(turn.session, ready)
    return extend_or_end_view.confirm_ending_all(session_id, review.title, ready, turn.t, doubted)


@on.act("voting.end_all")
def end_finished_votes(turn: Turn, session_id: int) -> Screen:
    """Count the votes that were named on screen, all or none; a second press changes nothing."""
    motion_ids = [int(motion_id) for motion_id in turn.kept.get("ending", ())]
    boards = [_load_board(turn, motion_id) for motion_id in motion_ids]
    if any(board.progress.is_open and not board.can_end for board in boards):
        return confirm_ending_all(turn, session_id)
    count_or_ask(turn.session, turn.installation.keys, turn.me, motion_ids, turn.now)
    boards = [_load_board(turn, motion_id) for motion_id in motion_ids]
    if waiting := [board.progress for board in boards if board.progress.is_open]:
        return follow_vote(turn, waiting[0].motion_id)
    screen = follow_session(turn, session_id)
    if not motion_ids:
        return screen
    notice = turn.t.n("✅ %(count)s vote counted.", "✅ %(count)s votes counted.", len(motion_ids))
    return screen.with_notice(notice)
