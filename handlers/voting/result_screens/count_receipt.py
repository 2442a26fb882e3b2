"""Give whoever has ended a vote all that its result's letter says, so that she needs none."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from handlers.record.record_view import describe_checkpoint
from handlers.toolkit.layout import Layout
from handlers.toolkit.screen import Rows, Screen, join_lines, join_paragraphs
from handlers.toolkit.turn import Turn
from handlers.voting.result_screens.results_letters_view import describe_participation
from handlers.voting.result_screens.results_view import make_share_button
from handlers.voting.wording.motion_words import extend_letter
from handlers.voting.wording.result_sentence import describe_sequel
from handlers.voting.wording.results_words import describe_unheard_units
from models.people.outbox import list_clusters_with_group
from models.record.queries import read_checkpoint
from models.voting.queries.outcome.record import find_receipt_params
from models.voting.queries.outcome.results import Result, load_results_of_session
from models.voting.tables import Motion


def add_count_receipt(turn: Turn, screen: Screen, result: Result) -> Screen:
    """Complete the screen of an ended vote for the person who has ended it."""
    params = _find_params(turn, result.motion_id)
    if params is None:
        return screen

    t = turn.t
    particulars = join_lines(
        describe_sequel(result, t),
        describe_participation(result, t),
        describe_unheard_units([result], t),
    )
    layout = screen.layout or Layout("", body=screen.text)
    layout = replace(layout, body=join_paragraphs(layout.body, particulars))
    rows = (*screen.rows[:-1], *_offer_sharing(turn, result), *screen.rows[-1:])
    return _add_checkpoint(turn, replace(screen, layout=layout, rows=rows), params)


def _offer_sharing(turn: Turn, result: Result) -> Rows:
    """Offer in Telegram the text for a group that the bot cannot post in, as the letter does."""
    if turn.by_page or turn.by_zalo or list_clusters_with_group(turn.session, [result.cluster_id]):
        return ()
    results = load_results_of_session(turn.session, turn.me, result.session_id)
    return ((make_share_button(results, turn.t),),)


def add_own_checkpoint(turn: Turn, screen: Screen, motion_id: int) -> Screen:
    """End the results of an opening with their checkpoint, for the person who has ended it."""
    params = _find_params(turn, motion_id)
    return _add_checkpoint(turn, screen, params) if params else screen


def _find_params(turn: Turn, motion_id: int) -> Mapping[str, Any] | None:
    motion = turn.session.get_one(Motion, motion_id)
    return find_receipt_params(turn.session, motion, turn.me.person_id)


def _add_checkpoint(turn: Turn, screen: Screen, params: Mapping[str, Any]) -> Screen:
    footnote = describe_checkpoint(read_checkpoint(params), turn.today, turn.t)
    return extend_letter(screen, footnote=footnote).with_chat(stays=True)
