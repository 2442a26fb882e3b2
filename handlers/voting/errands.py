"""End an errand on the screen from which it began: the chair's, or that of a waiting vote."""

from contextlib import suppress
from dataclasses import replace

from handlers.toolkit import on
from handlers.toolkit.route import get_route_name, unpack
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.voting.casting.ballot import show_ballot
from handlers.voting.chair_screen.back_to_chair import (
    RETURN_KEY,
    VOTE_KEY,
    get_meeting_to_return_to,
    keep_way_back,
    keep_way_to_vote,
    show_kept_route,
)
from handlers.voting.chair_screen.chair_view import (
    load_meeting_step,
    move_to_notice,
    show_chair_screen,
)
from handlers.voting.conference.hall_scores import follow_chair
from models.shared.refusals import Refusal
from models.voting.queries.conferences.vote_auto_open import find_vote_to_follow
from models.voting.rules.conference import StepKind


@on.sequel("rollcall.here")
def show_awaited_ballot(turn: Turn, check_in: str, receipt: Screen) -> Screen:
    """Put the ballot that awaits a unit below the receipt of its arrival, if there is one."""
    if turn.by_zalo:  # which asks the meeting's next question after every answer
        return receipt

    unit_id = int(unpack(check_in)[1][1])
    if motion_id := find_vote_to_follow(turn.session, turn.me, turn.now):
        with suppress(Refusal):  # the arrival stands, even if she cannot cast that vote
            ballot = show_ballot(replace(turn, kept={}), motion_id, unit_id)
            return ballot.with_notice(receipt.notice)
    return receipt


@on.way_back(VOTE_KEY)
def return_to_waiting_vote(turn: Turn, request: str, screen: Screen) -> Screen:
    """Return to the waiting vote if this request ended an errand from it; else link to it."""
    has_files_left = screen.route.startswith("batch.")
    if on.get_traits(request).returns_to == "vote" and not has_files_left:
        screen = _show_waiting_vote(turn, screen)
    return keep_way_to_vote(turn, screen)


def _show_waiting_vote(turn: Turn, receipt: Screen) -> Screen:
    route, kept = turn.kept[VOTE_KEY]
    vote = show_kept_route(replace(turn, kept=kept), route)
    beside_notice = ((link,) for link in receipt.buttons if link.role == "notice")
    return replace(vote, rows=(*beside_notice, *vote.rows)).with_notice(receipt.notice)


@on.way_back(RETURN_KEY)
def return_to_chair_screen(turn: Turn, request: str, screen: Screen) -> Screen:
    """Return to the chair's screen if this request ended an errand from it; else link to it."""
    meeting_id = get_meeting_to_return_to(turn)
    follow_chair(turn, screen)
    if meeting_id and _ends_chair_errand(turn, meeting_id, request):
        step = show_chair_screen(turn, meeting_id)
        if turn.by_page and get_route_name(request) == "objections.record":
            step = replace(step, rows=move_to_notice(step.rows, "agreeing.retract"))
        return step.with_notice(screen.notice).with_files(*screen.files)
    return keep_way_back(turn, screen)


def _ends_chair_errand(turn: Turn, meeting_id: int, request: str) -> bool:
    name = get_route_name(request)
    if name == "dossier.written":  # the report's step needs several texts, this step only one
        return load_meeting_step(turn, meeting_id).step.kind is StepKind.TASKS
    if name == "handover.name":  # after the closing, the handover's list comes next
        return load_meeting_step(turn, meeting_id).conference.meeting.closed_at is None
    return on.get_traits(name).returns_to == "chair"
