"""What a ballot says about the points that it decides."""

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.scoring.score_table.session_view import list_change_lines
from handlers.screen import NO_WORDS, join_lines
from models.voting.queries.ballot import BallotState
from models.voting.rules.score_motion import ScoreMotion

_UNFOLDED = 3
"""More changes would push the choices off a phone."""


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
        return describe_score_motion(state.score_motion, t)
    heading = t.n(
        "%(count)s change since the table was presented:",
        "%(count)s changes since the table was presented:",
        len(changes),
    )
    lines = list_change_lines(changes, t)
    if len(changes) > _UNFOLDED:
        lines = Markup("<blockquote expandable>{}</blockquote>").format(lines)
    return join_lines(heading, lines)
