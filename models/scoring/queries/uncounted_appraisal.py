"""Find the items whose appraisal does not go into the final points under the cluster's method."""

from dataclasses import dataclass

from sqlmodel import Session

from models.scoring.queries.progress_board import load_period_criteria
from models.scoring.queries.score_table.scores import list_cross_scored
from models.scoring.rules.cross_assignment import list_peer_items
from models.scoring.rules.final_points import counts_appraisal, drop_cross_scores
from models.scoring.tables import CrossRound, Period


@dataclass(frozen=True, slots=True)
class UncountedAppraisal:
    """The items of a sheet whose appraised points change no total."""

    codes: frozenset[str] = frozenset()
    awaits_peers: bool = False
    """Cross-scoring is not over: an item that gets no cross-scores counts as appraised."""


def find_uncounted_appraisal(session: Session, period: Period, sheet_id: int) -> UncountedAppraisal:
    """Find where a sheet's appraisal does not count, without revealing an open round's scores."""
    table = load_period_criteria(session, period).table
    rule = table.final_score
    if counts_appraisal(rule):
        return UncountedAppraisal()

    without_peers = drop_cross_scores(rule, keeps_self_scores=period.keeps_self_scores)
    if not counts_appraisal(without_peers):
        return UncountedAppraisal(frozenset(table.codes))

    crossing = session.get(CrossRound, period.id)
    if period.stage.is_open or (crossing and crossing.closed_at):
        return UncountedAppraisal(list_cross_scored(session, period, sheet_id, rule))
    return UncountedAppraisal(list_peer_items(table), awaits_peers=True)
