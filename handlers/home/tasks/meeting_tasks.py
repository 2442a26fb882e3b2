"""What a meeting or a vote that is under way needs of the reader."""

from collections.abc import Iterator
from itertools import chain
from typing import Any

from sqlalchemy import Row

from handlers.home.reader_facts import Situation
from handlers.home.tasks.dossier_tasks import is_left_to_predecessor, list_review_wrap_up_tasks
from handlers.home.tasks.task import Task, make_duty_task, make_task_from_button
from handlers.meetings.outcome_view import offer_write_up
from handlers.meetings.rollcall_view import make_present_button
from handlers.people.consent_summary import describe_change
from handlers.people.consent_votes import describe_vote_request
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Layout, ProgressBar, Status
from handlers.toolkit.screen import button, join_lines
from handlers.toolkit.turn import Turn
from handlers.voting.casting.witnessing_view import name_witness_request
from handlers.voting.opening_preview.latecomers_view import advise_latecomer
from models.meetings.queries.chair import is_chair_vacant
from models.meetings.queries.meeting import ROLL_AFTER, ROLL_BEFORE
from models.meetings.queries.past_meeting import Occasion
from models.meetings.queries.rollcall import list_reopenings, load_roll_call
from models.meetings.tables import Meeting, has_current_roll, is_written_up
from models.people.access import Right, has_right, holds_right
from models.people.queries.consent import find_approvers, find_hall_request, list_waiting
from models.people.rules.consent import ConsentKind
from models.people.tables import Role
from models.scoring.tables import SheetState
from models.shared.dates import get_local_date
from models.shared.duties import DutyKind
from models.voting.queries.conferences.scoring_session import is_in_scoring_session
from models.voting.queries.hall.provisional_results import list_provisional
from models.voting.queries.hall.show_of_hands import list_own_hands
from models.voting.queries.hall.tellers import load_paper_counts
from models.voting.queries.hall.witnessing import find_session_to_witness, list_hand_lists
from models.voting.queries.mending.corrections import find_waiting_revote
from models.voting.queries.motion import may_in_vote
from models.voting.queries.preparing.agenda import find_running_meeting
from models.voting.queries.rolls.latecomers import list_latecomers
from models.voting.queries.rolls.voters import find_missed_vote
from models.voting.queries.running.open_votes import (
    VoteProgress,
    list_finished_votes,
    list_open_vote_progress,
    load_vote_board,
)
from models.voting.rules.conference import StepKind
from models.voting.rules.paper_count_and_lots import is_counted_by_hand
from models.voting.tables import Motion, MotionState, ReviewSession
from models.year.queries.calendar_state import MEETING_OF
from models.year.queries.review_deadlines import REVIEW_OF

_WITH_PAPERS = {review.kind for review in REVIEW_OF.values()}


def list_hall_tasks(here: Situation) -> Iterator[Task]:
    """List one's own answers and ballots first: everybody waits for them."""
    if here.survey.has.seat_request:
        yield from _list_corrections_to_confirm(here)
    if here.survey.has.open_vote or here.survey.has.provisional:
        yield from _list_witness_requests(here)
    yield from (make_duty_task(here, duty) for duty in here.duties if duty.kind is DutyKind.BALLOT)
    if here.survey.has.seat_request:
        yield from _list_newcomer_to_confirm(here)
    if (
        not here.chairs
        and here.survey.has.paper_vote
        and (motion_id := _find_vote_to_count(here.turn))
    ):
        yield make_task_from_button(button(here.t("Paper ballot count"), "tellers.show", motion_id))
    yield from _list_deputys_meeting(here)
    yield from _list_roll_calls(here)
    if here.chairs and here.survey.has.revote:
        yield from _list_waiting_revote(here)
    if here.survey.has.provisional:
        yield from _list_results_to_confirm(here)
    if here.seat.finishes or has_right(here.seat, Right.PREPARE):
        yield from _list_office_tasks(here)
    if not here.is_head and here.survey.has.open_vote:
        yield from _list_entered_hands(here)
    if here.survey.has.open_vote and (here.seat.role == Role.LEADER or not here.is_head):
        yield from _list_missed_vote(here)
    yield from _list_scoring_session(here)


def _list_deputys_meeting(situation: Situation) -> Iterator[Task]:
    """Lead the deputy to the meeting that she chairs, or that waits for a chair."""
    t = situation.t
    seat = situation.seat
    if seat.chairs and not seat.chairs.is_closed:
        action = button(t("Run today's meeting"), "chair.show", seat.chairs.meeting_id)
        yield make_task_from_button(action)
        return
    if not has_right(seat, Right.TAKE_CHAIR):
        return

    for row in situation.survey.records.meetings:
        is_today = get_local_date(row.starts_at) == situation.turn.today
        if not is_today or row.cluster_id != seat.cluster_id or situation.leads(row.year):
            continue
        if is_chair_vacant(situation.turn.session.get_one(Meeting, row.id), situation.now):
            action = button(t("Run today's meeting"), "chair.show", row.id)
            body = t("The meeting has not been begun yet. You can chair it.")
            yield make_task_from_button(action, body=body)


def _list_scoring_session(situation: Situation) -> Iterator[Task]:
    """Offer a unit to propose a change while it takes part in agreeing the scores."""
    turn = situation.turn
    t = situation.t
    period = situation.period
    sheet = situation.sheet
    if period is None or situation.leads(period.year):
        return
    if is_in_scoring_session(turn.session, turn.me, period, turn.now):
        is_ranked = sheet and sheet.state == SheetState.SUBMITTED
        place = ("ranking.unit", sheet.id) if sheet and is_ranked else ("ranking.show", period.id)
        action = button(t("Propose a score change"), *place, 0)
        yield Task(Layout(t("The units are reviewing the scores")), action)


def _list_office_tasks(situation: Situation) -> Iterator[Task]:
    """List the day's meeting before open votes; once it is closed, its papers wait for them."""
    meeting = _find_todays_meeting(situation)
    votes = _list_votes_to_follow(situation) if situation.chairs else ()
    if meeting is not None and is_left_to_predecessor(situation, meeting.year):
        return iter(votes)
    if meeting is not None and meeting.closed_at:
        return chain(votes, _list_meetings(situation, meeting))
    return chain(_list_meetings(situation, meeting), votes, _list_meetings_to_close(situation))


def _list_meetings_to_close(situation: Situation) -> Iterator[Task]:
    """Lead to a meeting of an earlier day that was reopened, and whose minutes lack their end."""
    turn = situation.turn
    t = situation.t
    for row in situation.survey.records.meetings:
        is_left_open = not row.closed_at and get_local_date(row.starts_at) < turn.today
        is_own = row.cluster_id == situation.cluster_id and situation.leads(row.year)
        if is_left_open and is_own and list_reopenings(turn.session, row.id):
            action = button(t("Close the meeting"), "chair.show", row.id, StepKind.CLOSE)
            body = t("The meeting of %(day)s is still open.", day=t.date(row.starts_at))
            yield make_task_from_button(action, body=body)


def list_predecessors_meetings(situation: Situation) -> Iterator[Task]:
    """Lead the new head to the day's meeting that the outgoing head chairs; she may stand in."""
    meeting = _find_todays_meeting(situation)
    if meeting and not meeting.closed_at and is_left_to_predecessor(situation, meeting.year):
        yield from _list_meetings(situation, meeting)


def _list_corrections_to_confirm(situation: Situation) -> Iterator[Task]:
    turn = situation.turn
    t = situation.t
    for request in list_waiting(turn.session, situation.cluster_id, situation.now):
        if request.kind is ConsentKind.CORRECTION or not request.kind.is_about_vote:
            continue  # these have tasks of their own
        if turn.me.person_id in find_approvers(turn.session, request, turn.today):
            yield _ask_to_confirm(request.id, describe_vote_request(turn.session, request, t), t)


def _ask_to_confirm(request_id: int, body: str, t: Translator) -> Task:
    layout = Layout(t("Your confirmation is needed"), status=Status(t("New"), "waiting"), body=body)
    return Task(layout, button(t("Read and answer"), "consent.show", request_id))


def _list_newcomer_to_confirm(situation: Situation) -> Iterator[Task]:
    turn = situation.turn
    t = situation.t
    if request := find_hall_request(turn.session, turn.me, turn.now):
        yield _ask_to_confirm(request.id, describe_change(turn.session, request, t), t)


def _list_missed_vote(situation: Situation) -> Iterator[Task]:
    """Tell somebody who came after a vote was opened how her unit can still vote."""
    turn = situation.turn
    t = situation.t
    seat = situation.seat
    missed = []
    if seat.role in (Role.OFFICER, Role.SUBSTITUTE):
        latecomers = list_latecomers(turn.session, turn.me, seat.cluster_id, turn.now)
        own = (late for late in latecomers if late.person_id == turn.me.person_id)
        missed = [(late.motion_id, late.title, advise_latecomer(late, t)) for late in own]
    elif seat.unit_id and all(duty.kind is not DutyKind.BALLOT for duty in situation.duties):
        vote = find_missed_vote(turn.session, seat.cluster_id, seat.unit_id, turn.now)
        advice = t(
            "The voter list was fixed when the vote opened. To take part, ask the head to cancel "
            "it and open it again."
        )
        missed = [(*vote[:2], advice)] if vote else []
    for motion_id, title, advice in missed[:1]:
        layout = Layout(t("You have no ballot in this vote"), context=title, body=advice)
        yield Task(layout, button(t("See the vote"), "ballot.show", motion_id))


def _list_waiting_revote(situation: Situation) -> Iterator[Task]:
    """Lead to what a vote that is held again still needs of the head."""
    t = situation.t
    revote = find_waiting_revote(situation.turn.session, situation.cluster_id, situation.now)
    if revote is None:
        return
    if not may_in_vote(situation.turn.session, situation.turn.me, revote, Right.RUN):
        return
    action = button(t("Finish the new vote"), "results.show", revote.id)
    if revote.state is MotionState.DRAFT:
        action = button(t("Open the new vote"), "voting.open", revote.session_id)
    yield make_task_from_button(action, body=revote.title)


def _list_roll_calls(situation: Situation) -> Iterator[Task]:
    """Ask a unit to check in while the roll call is open, unless it has been there already.

    A tick by the chair stands for the unit's leader, so its other people are still asked.
    """
    turn = situation.turn
    t = situation.t
    is_leader = situation.seat.role == Role.LEADER
    for row in situation.survey.records.meetings:
        is_open = row.roll_until and turn.now < row.roll_until and not row.closed_at
        if not (is_open and row.cluster_id == situation.cluster_id and situation.seat.unit_id):
            continue
        if situation.leads(row.year) and not is_left_to_predecessor(situation, row.year):
            continue
        state = load_roll_call(turn.session, turn.me, row.id, turn.today)
        for unit in state.units:
            is_asked = not unit.stays or (not is_leader and state.can_add_reader(unit))
            if unit.unit_id == situation.seat.unit_id and is_asked and state.is_open_at(turn.now):
                layout = Layout(
                    state.title,
                    status=Status(t("Roll call is open"), "waiting"),
                    body=t("When you arrive at the meeting, please press the button."),
                )
                yield Task(layout, make_present_button(state, unit, t))


def _list_witness_requests(situation: Situation) -> Iterator[Task]:
    if session_id := find_session_to_witness(
        situation.turn.session, situation.turn.me, situation.now
    ):
        lists = list_hand_lists(situation.turn.session, session_id, situation.now)
        yield make_task_from_button(
            button(name_witness_request(lists, situation.t), "hands.check", session_id)
        )


def _list_results_to_confirm(situation: Situation) -> Iterator[Task]:
    """Lead the head to provisional results that their meeting has left behind."""
    turn = situation.turn
    cluster_id = situation.cluster_id
    for motion in list_provisional(turn.session, cluster_id)[:1]:
        review = turn.session.get_one(ReviewSession, motion.session_id)
        is_head = situation.leads(review.year)
        is_left = not find_running_meeting(turn.session, cluster_id, turn.now)
        if is_head and is_left:
            action = button(situation.t("See the hands to be witnessed"), "hands.check", review.id)
            yield make_task_from_button(action, body=review.title)


def _list_entered_hands(situation: Situation) -> Iterator[Task]:
    turn = situation.turn
    hands = list_own_hands(turn.session, turn.me, situation.cluster_id, MotionState.OPEN)
    if hands and not find_session_to_witness(turn.session, turn.me, situation.now):
        label = (
            situation.t("See my unit's recorded vote")
            if hands[0].is_written
            else situation.t("See my unit's recorded hand")
        )
        yield make_task_from_button(button(label, "hands.mine", hands[0].motion.session_id))


def _list_votes_to_follow(situation: Situation) -> Iterator[Task]:
    if not situation.survey.has.open_vote:
        return
    t = situation.t
    votes = list_open_vote_progress(situation.turn.session, situation.cluster_id, situation.now)
    if situation.seat.finishes:
        votes = [vote for vote in votes if _may_follow(situation.turn, vote)]
    for vote in votes[:1]:
        if vote.is_interrupted:
            action = button(t("Decide on the vote"), "voting.show", vote.motion_id)
            yield make_task_from_button(action, body=vote.title)
        elif is_counted_by_hand(vote.form, vote.method):
            yield make_task_from_button(
                button(t("Paper ballot count"), "tellers.show", vote.motion_id)
            )
        else:
            label = t("🗳 Votes: %(done)s/%(all)s", done=vote.voted, all=len(vote.roll))
            action = button(label, "voting.show", vote.motion_id)
            if _is_ready_to_count(situation.turn, vote):
                action = button(t("Count the votes now"), "voting.count", vote.motion_id)
            progress = ProgressBar(vote.voted, len(vote.roll))
            yield make_task_from_button(action, body=vote.title, progress=progress)


def _may_follow(turn: Turn, vote: VoteProgress) -> bool:
    """Say whether the reader may see a vote's board. An outgoing head has only her year's."""
    motion = turn.session.get_one(Motion, vote.motion_id)
    return may_in_vote(turn.session, turn.me, motion, Right.SEE_BOARD)


def _is_ready_to_count(turn: Turn, vote: VoteProgress) -> bool:
    """Say whether everybody has voted, and the reader can count without deciding anything else."""
    if not list_finished_votes(turn.session, [vote], turn.now):
        return False
    board = load_vote_board(turn.session, turn.me, vote.motion_id, turn.now)
    return board.may_run and board.can_end and not board.awaits_witness


def _find_todays_meeting(situation: Situation) -> Row[Any] | None:
    """Find the day's first meeting that is not closed, or else its first."""
    today = situation.turn.today
    meetings = [
        row
        for row in situation.survey.records.meetings
        if row.cluster_id == situation.cluster_id
        and holds_right(
            situation.turn.me.grant_meeting_chair_rights(row.id),
            row.cluster_id,
            Right.PREPARE,
            row.year,
        )
        and (
            get_local_date(row.starts_at) == today
            or -ROLL_BEFORE <= situation.now - row.starts_at < ROLL_AFTER
        )
    ]
    return min(meetings, key=lambda row: (bool(row.closed_at), row.starts_at), default=None)


def _list_meetings(situation: Situation, row: Row[Any] | None) -> Iterator[Task]:
    """Lead to the chair's screen on the whole day of a meeting, also if none was called for it."""
    t = situation.t
    if row is not None:
        if row.closed_at and situation.chairs and row.kind in _WITH_PAPERS:
            yield from list_review_wrap_up_tasks(situation)  # its screen holds the minutes too
        elif row.closed_at:
            yield make_task_from_button(
                button(t("Minutes of today's meeting"), "chair.show", row.id)
            )
        elif not (is_written_up(row) or situation.has_write_up(row.kind, row.year)):
            action = button(t("Run today's meeting"), "chair.show", row.id)
            is_between_heads = (row.cluster_id, row.year) in situation.survey.outgoing_heads
            body = join_lines(
                t("Begins at %(when)s", when=t.moment(row.starts_at)),
                is_between_heads
                and t("The head of %(year)s still chairs its meeting.", year=row.year),
            )
            occasion = Occasion(row.cluster_id, row.kind, row.year, row.id)
            offers = [offer_write_up(occasion, t)] if situation.leads(row.year) else []
            if has_current_roll(row):  # what the live meeting asks of her must keep its place
                yield make_task_from_button(action, *offers, body=body)
                return
            yield make_task_from_button(action, body=body)
            if row.starts_at <= situation.now:
                yield from map(make_task_from_button, offers)
    elif situation.chairs and situation.calendar.planned_at:
        yield from _list_uncalled_meetings(situation)


def _list_uncalled_meetings(situation: Situation) -> Iterator[Task]:
    """Lead to today's conference, which only the year's calendar has."""
    t = situation.t
    today = situation.turn.today
    for step, kind in MEETING_OF.items():
        state = situation.calendar.get_state(step)
        occasion = Occasion(situation.cluster_id, kind, situation.calendar.year, 0)
        is_due = not (state.done or situation.calendar.is_optional(state))
        if not is_due or get_local_date(state.at) != today:
            continue
        if situation.has_write_up(kind, occasion.year):
            continue
        yield make_task_from_button(
            button(t("Run today's meeting"), "chair.new", situation.cluster_id, kind.value)
        )
        if state.starts_at <= situation.now:
            yield make_task_from_button(offer_write_up(occasion, t))


def _find_vote_to_count(turn: Turn) -> int | None:
    """Return the first open paper vote that lacks a teller and that my unit may still count."""
    seat = turn.seat
    for vote in list_open_vote_progress(turn.session, seat.cluster_id, turn.now):
        if is_counted_by_hand(vote.form, vote.method) and any(
            unit.unit_id == seat.unit_id for unit in vote.roll
        ):
            state = load_paper_counts(turn.session, turn.me, vote.motion_id, turn.now)
            counted = any(count.unit_id == seat.unit_id for count in state.counts)
            if state.may_count and state.units < state.needed and not counted:
                return vote.motion_id
    return None
