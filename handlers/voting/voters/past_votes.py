"""The message that tells a new leader what was done in their unit's name in earlier votes."""

from collections.abc import Mapping
from typing import Any

from handlers.toolkit import on
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Screen, compose, join_lines
from handlers.toolkit.turn import Turn
from handlers.voting.wording.motion_words import format_title, shorten_title
from models.people.access import speaks_for
from models.people.queries.members import map_unit_names
from models.shared.dates import get_local_date
from models.voting.queries.rolls.past_votes import PastVote, list_past_votes

_SHOWN = 5
_TITLE = 120


@on.letter("past-votes")
def write_past_votes(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """List the votes, each leading to its result."""
    t = turn.t
    cluster_id = params["cluster"]
    unit_id = params["unit"]
    votes = list_past_votes(turn.session, cluster_id, unit_id, turn.me.person_id, turn.now)
    if not votes or not speaks_for(turn.me, cluster_id, unit_id):
        return None
    unit = map_unit_names(turn.session, [unit_id], turn.today)[unit_id][0]
    entries = tuple(_describe_vote(vote, t) for vote in votes[:_SHOWN])
    hidden = len(votes) - len(entries)
    layout = Layout(
        t("Done in the name of %(unit)s before you joined", unit=unit),
        entries=entries,
        footnote=join_lines(
            hidden and t.n("… and %(count)s more.", "… and %(count)s more.", hidden),
            t(
                "If that was not someone from your unit, tell the other units and the standing "
                "body."
            ),
        ),
    )
    return compose(layout)


def _describe_vote(vote: PastVote, t: Translator) -> Entry:
    acts = (
        vote.has_voted and t("cast the unit's vote"),
        vote.has_witnessed and t("confirmed the votes recorded for others"),
        vote.has_counted and t("counted the paper ballots"),
    )
    return Entry(
        shorten_title(format_title(vote.title, vote.round, t), _TITLE),
        note=f"{t.date(get_local_date(vote.closed_at))}: {', '.join(act for act in acts if act)}",
        to=pack("results.show", vote.motion_id),
    )
