"""The cluster's group chat: the head links it, and its pinned status card updates itself."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from handlers.home.groups import telegram_group_view as view
from handlers.toolkit import on
from handlers.toolkit.i18n import Translator, load_cluster_translator
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.people.access import Right, has_right, require_right
from models.people.actions.channels import telegram_group as act
from models.people.queries.delivery_settings import find_group_restriction
from models.people.refusals import NotForYou
from models.people.tables import Cluster
from models.scoring.queries.progress_board import (
    find_cluster_of_group,
    find_latest_period,
    load_board,
)
from models.voting.actions.vote_messages import repost_open_calls
from models.voting.queries.deciding.score_table_votes import awaits_new_vote
from models.voting.queries.running.open_votes import list_open_vote_progress


@on.show("group.status", in_group=True)
def show_group_status(turn: Turn) -> Screen:
    """Show the status card of a linked group, or else offer to link the group."""
    cluster = find_cluster_of_group(turn.session, turn.chat_id)
    if cluster is not None:
        return _show_status(turn, cluster)
    return view.render_link_offer(turn.kept.get("by") or turn.user_id, turn.t)


@on.show("group.explain")
def explain_linking(turn: Turn, cluster_id: int) -> Screen:
    """Tell the head how her group is linked."""
    require_right(turn.me, cluster_id, Right.RUN)
    return view.render_link_steps(cluster_id, turn.installation.bot_name, turn.t)


@on.act("group.link", in_group=True)
def link_group_chat(turn: Turn) -> Screen:
    """Link the group to the cluster of the head who presses, and send a new card to pin."""
    seats = [seat for seat in turn.me.seats if has_right(seat, Right.RUN)]
    if not seats:
        raise NotForYou
    current = turn.me.seat
    chosen = current if current in seats and current else seats[0]
    act.link_group(turn.session, turn.me, chosen.cluster_id, turn.chat_id, turn.now)
    repost_open_calls(turn.session, chosen.cluster_id, turn.now)
    return _show_status(turn, turn.session.get_one(Cluster, chosen.cluster_id)).with_chat(
        below=True
    )


def _show_status(turn: Turn, cluster: Cluster) -> Screen:
    t = load_cluster_translator(cluster)
    votes = list_open_vote_progress(turn.session, cluster.id, turn.now)
    screen = view.add_open_votes(_render_progress(turn, cluster, t), votes, turn.now, t)
    if find_group_restriction(turn.session, turn.chat_id):
        return view.add_pin_request(screen, turn.installation.bot_name, t)
    return screen


def _render_progress(turn: Turn, cluster: Cluster, t: Translator) -> Screen:
    """Render the latest period, or else that none is open."""
    period = find_latest_period(turn.session, cluster.id)
    if period is None:
        return view.render_idle_status(cluster.id, cluster.name, t)
    board = load_board(turn.session, period, None, turn.now, turn.today)
    state = replace(board, awaits_new_vote=awaits_new_vote(turn.session, period))
    return view.render_scoring_status(state, turn.installation.bot_name, turn.now, t)


@on.letter("barred")
def write_missing_rights_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell the head, or whoever added the bot, of a right that it still lacks in a group."""
    bar = find_group_restriction(turn.session, params["chat"])
    if not bar:
        return None
    cluster = find_cluster_of_group(turn.session, params["chat"])
    return view.render_missing_rights_letter(
        cluster.name if cluster else "", turn.installation.bot_name, turn.t, bar=bar
    )
