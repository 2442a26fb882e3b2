"""Announce the results of votes in letters to members."""

from collections.abc import Mapping, Sequence
from typing import Any

from markupsafe import Markup

from handlers.record.record_view import describe_checkpoint
from handlers.toolkit import on
from handlers.toolkit.layout import Layout
from handlers.toolkit.route import get_route_name, pack
from handlers.toolkit.screen import LetterParts, Screen, compose, join_lines
from handlers.toolkit.turn import Turn
from handlers.voting.due_decisions.next_step import add_consequences
from handlers.voting.result_screens import results_letters_view
from handlers.voting.wording.motion_words import extend_letter
from models.meetings.queries.meeting import load_meeting
from models.people.access import Right
from models.people.tables import Cluster
from models.record.queries import MEETING_CHECKPOINT, read_checkpoint
from models.shared.messaging_tables import Card
from models.voting.queries.motion import load_session, may_in_session
from models.voting.queries.outcome.record import can_be_receipt, find_letter_checkpoint
from models.voting.queries.outcome.results import (
    ENDED,
    Result,
    SessionResults,
    load_results_of_session,
)

Params = Mapping[str, Any]


@on.letter("ballot-results", urgency="result")
def write_results_letter(turn: Turn, params: Params) -> Screen | None:
    """Announce the results of all votes that were opened together, once all have ended.

    A vote that is declared void before the others have ended is announced alone.
    """
    results = load_results_of_session(turn.session, turn.me, params["agenda"])
    together = select_announced(results, params)
    if not together or _has_receipt(turn, params, together):
        return None
    agenda = load_session(turn.session, turn.me, params["agenda"])
    organises = may_in_session(turn.me, agenda, Right.PREPARE)
    screen = results_letters_view.render_results_letter(results, together, turn.t, shares=organises)
    screen = add_consequences(turn, screen, together[-1].motion_id)
    if "motion" not in params and any(result.is_annulled for result in together):
        return screen  # its checkpoint covers the count; the annulment's letter has the later one
    checkpoint = describe_checkpoint(read_checkpoint(params), turn.today, turn.t)
    return extend_letter(screen, footnote=checkpoint)


def _has_receipt(turn: Turn, params: Params, results: Sequence[Result]) -> bool:
    """Say whether the reader has ended the votes herself, and her chat shows all their results.

    A page keeps no screen once she has left it, so it gets the letter in any case.
    """
    if turn.by_page or not can_be_receipt(params):
        return False
    card = turn.session.get(Card, turn.chat_id)
    if card is None:
        return False
    if "checkpoint" not in params:
        return [card.route] == [pack("voting.show", result.motion_id) for result in results]
    if params["checkpoint"] not in card.screen.get("text", ""):
        return False
    return len(results) == 1 or get_route_name(card.route) == "voting.run"


@on.letter("meeting-checkpoint", daytime=True)
def write_meeting_checkpoint(turn: Turn, params: Params) -> Screen | None:
    """Give a member the checkpoint that covers all that a meeting has decided."""
    meeting = load_meeting(turn.session, turn.me, params["meeting"])
    body = _describe_meeting_checkpoint(turn, params)
    if not body:
        return None
    title = turn.t("The meeting is over")
    if meeting.closed_at:
        # Not a button: of the letters that share a message in Zalo, only the last keeps its own.
        body = join_lines(body, turn.t("To read what was decided, send “meeting minutes”."))
    cluster = turn.session.get_one(Cluster, meeting.cluster_id)
    # A silent letter would stay out of mail and Zalo; in Telegram the results have rung already.
    is_silent = not (turn.by_page or turn.by_zalo)
    return compose(
        Layout(title, context=cluster.name, body=body),
        letter=LetterParts(matter=title, silent=is_silent),
    )


@on.group_letter("meeting-checkpoint")
def write_closing_post(turn: Turn, params: Params) -> Screen | None:
    """Give the cluster's group the checkpoint of a meeting."""
    body = _describe_meeting_checkpoint(turn, params)
    return (
        compose(Layout(turn.t("The meeting is over"), body=body), letter=LetterParts(silent=True))
        if body
        else None
    )


def _describe_meeting_checkpoint(turn: Turn, params: Params) -> Markup:
    head = find_letter_checkpoint(turn.session, MEETING_CHECKPOINT, params)
    return describe_checkpoint(head, turn.today, turn.t)


@on.follow_up("ballot-results")
def update_results_letter(turn: Turn, params: Params, _told: object) -> Screen | None:
    """Rewrite sent results that are no longer provisional."""
    return write_results_letter(turn, params)


def select_announced(session: SessionResults, params: Params) -> list[Result]:
    """Return the results that a letter announces; none while one of its votes is open."""
    if "motion" in params:
        return [result for result in session.results if result.motion_id == params["motion"]]
    results = [result for result in session.results if result.opening == params["opening"]]
    return results if all(result.state in ENDED for result in results) else []
