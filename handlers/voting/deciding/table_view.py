"""What the head reads about a score table before she puts it before the units."""

from collections.abc import Sequence
from operator import itemgetter

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.scoring.layouts import join_with_dots
from handlers.scoring.score_table.stage_changes import list_unappraised
from handlers.screen import (
    NO_WORDS,
    Button,
    button,
    join_lines,
    shorten_names,
)
from handlers.voting.words import join_short_names
from models.scoring.queries.score_table.scores import ScoreTable
from models.scoring.rules.stages import Stage
from models.scoring.tables import Sheet

_ROOM_FOR_NAMES = 900
"""Characters with which the totals of thirty units are still one message in Zalo."""


def list_totals(table: ScoreTable, sheets: Sequence[Sheet], t: Translator) -> Markup:
    """List the units' totals, the best first.

    They are provisional until the table is open: the reader may not see every score of her own
    unit, and the items that compare units are computed only then. Its self-score then stands in.
    """
    declared = {sheet.id: sheet.points for sheet in sheets}
    totals = []
    for row in table.rows:
        total = declared[row.sheet_id] if row.final is None else row.final
        if row.submitted and total is not None:
            totals.append((row.listed_name, total))
    totals.sort(key=itemgetter(1), reverse=True)

    names = shorten_names([name for name, _ in totals], _ROOM_FOR_NAMES)
    listed = join_with_dots(
        *(f"{name}: {t.points(total)}" for name, (_, total) in zip(names, totals, strict=True))
    )
    return listed if table.stage.is_open else join_lines(t("Provisional totals:"), listed)


def explain_presenting(table: ScoreTable, t: Translator) -> Markup:
    """Say what opening the table ends, whose self-scores stand, and who has no sheet."""
    unscored = [row.short_name for row in table.rows if not row.submitted]
    missing = unscored and t(
        "These units have no sheet and will not be ranked: %(units)s.",
        units=join_short_names(unscored, t),
    )
    if table.stage.is_open:
        return join_lines(missing)

    if table.stage is Stage.SCORING:
        effect = t("This closes self-scoring, and every unit will see all the scores.")
    else:
        effect = t("Every unit will see all the scores, and explanations will close.")
    return join_lines(effect, _name_unappraised(table, t), missing)


def _name_unappraised(table: ScoreTable, t: Translator) -> Markup:
    names = list_unappraised(table)
    if not names:
        return NO_WORDS
    if len(names) == sum(row.submitted for row in table.rows):
        return t("No sheet has been appraised, so the self-scores count.")
    return t(
        "Not appraised, so their self-scores count: %(units)s.", units=join_short_names(names, t)
    )


def offer_appraising_first(table: ScoreTable, t: Translator) -> Button | None:
    """Return the button to the appraisal, while a sheet can still get one."""
    if table.stage.is_open or not list_unappraised(table):
        return None
    route = "agreeing.close" if table.stage is Stage.SCORING else "appraisal.show"
    return button(t("Appraise first"), route, table.period.period_id)
