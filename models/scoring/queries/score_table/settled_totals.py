"""The totals that the units will see in a score table, as far as they are known beforehand."""

from decimal import Decimal

from sqlmodel import Session

from models.criteria.rules.settings import Layer
from models.scoring.queries.score_table.compared_points import map_compared_points
from models.scoring.queries.score_table.ranking import PEERS_COUNT, compute_unfiltered_score_table
from models.scoring.queries.score_table.scores import PeriodScores
from models.scoring.queries.score_table.unfinished_work import list_unsent_appraisals
from models.scoring.tables import Period, SheetState


def map_settled_totals(session: Session, period: Period) -> dict[int, Decimal]:
    """Map the units' ids to their totals, the best first. The caller has checked the head's right.

    It is empty if opening the table would change a total, or reveal a score that is hidden so far.
    """
    scores, _, ranking = compute_unfiltered_score_table(session, period)
    if not period.stage.is_open and (_will_change(scores) or _has_hidden_scores(session, scores)):
        return {}

    submitted = {sheet.unit_id for sheet in scores.declared.handed_in}
    return {
        standing.unit_id: standing.final
        for standing in ranking.standings
        if standing.unit_id in submitted and standing.final is not None
    }


def _will_change(scores: PeriodScores) -> bool:
    sheets = scores.declared
    if any(sheet.state == SheetState.RETURNED for sheet in sheets.sheets):
        return True
    compared = map_compared_points(sheets)
    return any(sheet.computed != compared[sheet.unit_id] for sheet in sheets.handed_in)


def _has_hidden_scores(session: Session, scores: PeriodScores) -> bool:
    """Say whether a total could tell the head how others have scored her own unit."""
    sheets = scores.declared
    rule = sheets.loaded.table.final_score
    if scores.asked and (rule.method in PEERS_COUNT or Layer.CROSS in rule.fallback_order):
        return True
    return bool(list_unsent_appraisals(session, sheets.period.id))
