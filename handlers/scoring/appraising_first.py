"""Lead to the appraisals that come before a score table is opened."""

from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import Button, button
from handlers.toolkit.turn import Turn
from models.scoring.queries.score_table.unfinished_work import list_unappraised_returns
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period


def offer_appraisal(period_id: int, stage: Stage, t: Translator) -> Button:
    """Return the button to a period's appraisal, which begins when self-scoring is closed."""
    route = "agreeing.close" if stage is Stage.SCORING else "appraisal.show"
    return button(t("Appraise first"), route, period_id)


def offer_required_appraisal(turn: Turn, period: Period) -> Button:
    """Return the way to the appraisals without which the table has no totals."""
    if returned := list_unappraised_returns(turn.session, period):
        # It can be appraised once the return is undone.
        return button(turn.t("See the returned sheet"), "board.unit", returned[0].id)
    return offer_appraisal(period.id, period.stage, turn.t)
