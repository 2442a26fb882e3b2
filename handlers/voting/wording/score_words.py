"""What a ballot says about the points that it decides."""

from collections.abc import Collection, Sequence
from decimal import Decimal

from markupsafe import Markup

from handlers.scoring.score_table.session_view import list_change_lines
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry
from handlers.toolkit.screen import NO_WORDS, join_lines, shorten_names
from models.voting.queries.deciding.voted_ranking import RankedUnit
from models.voting.queries.running.ballot import BallotState
from models.voting.rules.score_motion import ScoreMotion

_UNFOLDED = 3
"""More changes would push the choices off a phone."""
_ROOM_FOR_NAMES = 900
"""Characters with which the ballot of thirty units is still one message in Zalo."""


def describe_score_motion(change: ScoreMotion | None, t: Translator) -> Markup:
    """Name the item and the reason of a motion to change points; nothing for other motions."""
    return (
        join_lines(change.item_name, t("Reason: %(reason)s", reason=change.why))
        if change
        else NO_WORDS
    )


def describe_voted_points(state: BallotState, t: Translator) -> Markup:
    """Describe the one change that is voted on, or those made in the table that is."""
    changes = state.score_changes
    if not changes:
        change = state.score_motion
        return join_lines(describe_score_motion(change, t), change and change.new_ranks)
    heading = t.n(
        "%(count)s change since the table was presented:",
        "%(count)s changes since the table was presented:",
        len(changes),
    )
    lines = list_change_lines(changes, t)
    if len(changes) > _UNFOLDED:
        lines = Markup("<blockquote expandable>{}</blockquote>").format(lines)
    return join_lines(heading, lines)


def describe_ranking(state: BallotState, own_unit_id: int, t: Translator) -> Markup:
    """List the totals that a vote on the score table approves; nothing for other votes."""
    return describe_ranked_units(state.ranking, {own_unit_id}, t)


def describe_ranked_units(
    ranking: Sequence[RankedUnit], own_unit_ids: Collection[int], t: Translator
) -> Markup:
    """List each unit's rank and total, and point to the reader's own."""
    names = shorten_names([unit.name for unit in ranking], _ROOM_FOR_NAMES)
    entries = [
        Entry(
            t("Rank %(rank)s · %(unit)s", rank=unit.rank, unit=name) if unit.rank else name,
            t.points(Decimal(unit.total)) if unit.total else t("no score, not ranked"),
            mine=unit.unit_id in own_unit_ids,
        )
        for unit, name in zip(ranking, names, strict=True)
    ]
    return join_lines(*(entry.to_text() for entry in entries))
