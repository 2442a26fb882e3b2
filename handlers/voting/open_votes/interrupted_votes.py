"""Let the head extend or count held votes, and repeat or cancel those that a restore stopped."""

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from handlers.documents.stored_editions import in_cluster_language
from handlers.toolkit import on
from handlers.toolkit.route import encode_moment
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.voting.next_screen import (
    ask_about_interrupted_votes,
    follow_vote,
    tell_of_missing_keys,
)
from handlers.voting.open_votes.opening import preview_drafts
from models.people.access import Right
from models.voting.actions import interruptions
from models.voting.actions.corrections.cancelling import cancel_votes
from models.voting.actions.opening import repeat_motion
from models.voting.queries.motion import load_motion
from models.voting.queries.running.interruptions import list_interrupted_together
from models.voting.tables import RESTORED


@on.letter("vote-interrupted", calls=True)
def write_interruption_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell the head of missing keys or put a choice to her, if that is still true."""
    if params.get("is_about_key"):
        return tell_of_missing_keys(turn, params["motion"])
    return ask_about_interrupted_votes(turn, params["motion"])


@on.show("voting.decide")
def ask_decision(turn: Turn, motion_id: int) -> Screen:
    """Put the choice to the head; once it is made, show the vote."""
    return ask_about_interrupted_votes(turn, motion_id) or follow_vote(turn, motion_id)


@on.act("voting.resume", idempotent=True)
def extend_held_votes(turn: Turn, motion_id: int, missed: datetime) -> Screen:
    """Extend the votes that are held since this closing time."""
    if _is_current(turn, motion_id, missed):
        interruptions.extend_held_votes(turn.session, turn.me, motion_id, turn.now)
    return follow_vote(turn, motion_id)


@on.act("voting.count_held", idempotent=True)
def count_held_votes(turn: Turn, motion_id: int, missed: datetime) -> Screen:
    """Count the votes that are held since this closing time."""
    if _is_current(turn, motion_id, missed):
        interruptions.count_held_votes(
            turn.session, turn.installation.keys, turn.me, motion_id, turn.now
        )
    return follow_vote(turn, motion_id)


def _is_current(turn: Turn, motion_id: int, missed: datetime) -> bool:
    """Say whether a button is about the vote's present closing time, which it holds in minutes."""
    closes_at = load_motion(turn.session, turn.me, motion_id, Right.RUN).closes_at
    return closes_at is not None and encode_moment(closes_at) == encode_moment(missed)


@on.act("voting.drop", idempotent=True)
def cancel_restored_votes(turn: Turn, motion_id: int, repeats: bool) -> Screen:
    """Cancel the restored votes of an opening; if she `repeats` them, offer to open copies."""
    motion = load_motion(turn.session, turn.me, motion_id, Right.RUN)
    together = list_interrupted_together(turn.session, motion)
    restored = [vote.id for vote in together if vote.void_why == RESTORED]
    if not restored:
        return follow_vote(turn, motion_id)

    t = in_cluster_language(turn, motion.cluster_id).t
    reason = t("The bot's data has been restored from a backup").unescape()
    cancel_votes(turn.session, turn.me, restored, reason, turn.now)
    if not repeats:
        return follow_vote(turn, motion_id)

    drafts = [repeat_motion(turn.session, turn.me, void_id, turn.now) for void_id in restored]
    return preview_drafts(turn, motion.session_id, drafts[0] if len(drafts) == 1 else None)
