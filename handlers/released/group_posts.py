"""The posts about votes that scripts could render for a Telegram group."""

from collections.abc import Sequence

from handlers.formatting import bot_button
from handlers.home.groups.vote_posts_view import IN_TELEGRAM, describe_call, describe_results
from handlers.i18n import Translator
from handlers.screen import Screen, join_lines
from models.voting.queries.open_votes import VoteProgress
from models.voting.queries.results import Result, SessionResults

FEW = 5
SHORT_TITLE = 60
MOTIONS_SHOWN = IN_TELEGRAM.votes


def render_group_notice(
    cluster: str, title: str, votes: Sequence[VoteProgress], bot_name: str, t: Translator
) -> Screen | None:
    """Announce opened votes to the group, with their hashes."""
    if not votes:
        return None
    hashes = (vote.manifest_hash for vote in votes[:MOTIONS_SHOWN])
    text = join_lines(cluster, title, describe_call(votes, IN_TELEGRAM, t), *hashes)
    return Screen(text, ((bot_button(bot_name, t),),))


def render_results_group_letter(
    session_results: SessionResults, results: Sequence[Result], bot: str, t: Translator
) -> Screen:
    """Render the results of votes that were opened together for the cluster's group."""
    text = join_lines(session_results.title, describe_results(results, IN_TELEGRAM, t))
    return Screen(text, ((bot_button(bot, t),),))
