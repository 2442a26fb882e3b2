"""What the head reads about a score table before she puts it before the units."""

from markupsafe import Markup

from handlers.scoring.appraising_first import offer_appraisal
from handlers.scoring.layouts import join_with_dots
from handlers.scoring.score_table.stage_changes import list_unappraised
from handlers.scoring.wording.method_words import (
    has_counted_cross_scores,
    list_method_warnings,
    offer_cross_scoring,
    say_unappraised,
)
from handlers.scoring.wording.missing_sheets import describe_missing_sheets
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import (
    NO_WORDS,
    Button,
    join_lines,
    shorten_names,
)
from handlers.toolkit.turn import Turn
from handlers.voting.wording.motion_words import join_short_names
from models.scoring.queries.progress_board import load_board
from models.scoring.queries.score_table.scores import ScoreTable
from models.scoring.queries.score_table.settled_totals import map_settled_totals
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period

_ROOM_FOR_NAMES = 900
"""Characters with which the totals of thirty units are still one message in Zalo."""


def list_totals(turn: Turn, period: Period, table: ScoreTable) -> Markup:
    """List the totals that the ballot will have, the best first, or say that they come later."""
    t = turn.t
    totals = map_settled_totals(turn.session, period)
    if not totals:
        return t("The totals are worked out when the vote opens.")

    name_of = {row.unit_id: row.listed_name for row in table.rows}
    names = shorten_names([name_of[unit_id] for unit_id in totals], _ROOM_FOR_NAMES)
    pairs = zip(names, totals.values(), strict=True)
    return join_with_dots(*(f"{name}: {t.points(total)}" for name, total in pairs))


def explain_presenting(turn: Turn, period: Period, table: ScoreTable) -> Markup:
    """Say what opening the table ends, whose self-scores stand, and which scores are missing."""
    t = turn.t
    board = load_board(turn.session, period, turn.me, turn.now, turn.today)
    missing = join_lines(
        describe_missing_sheets(board, t),
        *(warning.to_text() for warning in list_method_warnings(table, t)),
    )
    if table.stage.is_open:
        return missing

    if table.stage is Stage.SCORING:
        effect = t("This closes self-scoring, and every unit will see all the scores.")
    else:
        effect = t("Every unit will see all the scores, and explanations will close.")
    return join_lines(effect, _name_unappraised(table, t), missing)


def _name_unappraised(table: ScoreTable, t: Translator) -> Markup:
    names = list_unappraised(table)
    if not names:
        return NO_WORDS
    is_every_sheet = len(names) == sum(row.submitted for row in table.rows)
    if is_every_sheet and not has_counted_cross_scores(table):
        return t("No sheet has been appraised, so the self-scores count.")
    return say_unappraised(table, join_short_names(names, t), t)


def offer_appraising_first(table: ScoreTable, t: Translator) -> Button | None:
    """Return the button to a cross-scoring that the method needs, or else to a due appraisal."""
    if crossing := offer_cross_scoring(table, t):
        return crossing
    if table.stage.is_open or not list_unappraised(table):
        return None
    return offer_appraisal(table.period.period_id, table.stage, t)
