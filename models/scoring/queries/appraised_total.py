"""The total of a sheet while it is being appraised."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from decimal import Decimal

from sqlmodel import Session

from models.criteria.rules.answers import Answer
from models.criteria.rules.points import sum_points
from models.criteria.rules.settings import Layer
from models.scoring.queries.appraisal import AppraisalDetails
from models.scoring.queries.score_table.scores import Recognised, gather_scores
from models.scoring.tables import Period
from models.shared.points import ZERO


@dataclass(frozen=True, slots=True)
class AppraisedSums:
    """The points of each part, and the total after the deduction for lateness."""

    by_part: Mapping[str, Decimal]
    total: Decimal
    by_group: Mapping[str, Decimal]


def sum_appraised(session: Session, view: AppraisalDetails) -> AppraisedSums:
    """Add up a sheet's appraised points, counting items not yet appraised as declared."""
    items = view.items
    sheet = view.sheet
    blank = frozenset(part for part, most in sheet.totals.assigned_by_part.items() if not most)
    points = {code: item.declared or ZERO for code, item in items.items()}
    for item in view.differing:
        if item.judgement and item.judgement.points is not None:
            points[item.code] = item.judgement.points
    points |= map_computed_points(session, view)
    sums = sum_points(
        sheet.loaded.table,
        {
            code: item_points
            for code, item_points in points.items()
            if items[code].state.part not in blank
        },
        not_assigned=frozenset(code for code in items if items[code].working.not_assigned),
        optional_parts=blank,
    )
    late_points = sheet.totals.final - sheet.points
    return AppraisedSums(sums.by_part, max(sums.final - late_points, ZERO), sums.by_group)


def map_computed_points(session: Session, view: AppraisalDetails) -> dict[str, Decimal]:
    """Map a sheet's appraised computed items to the points that they have once it is sent."""
    results = {
        code: Recognised(None, item.judgement.answer, item.judgement.reason)
        for code, item in view.items.items()
        if item.computed and item.judgement
    }
    return _try_results(session, view, results) if results else {}


def preview_result_points(
    session: Session,
    view: AppraisalDetails,
    code: str,
    result: Answer | None,
    *,
    has_reason: bool = True,
) -> Decimal:
    """Return a computed item's points with this result, or the declared one, without saving it.

    With a reason, a result needs no evidence.
    """
    tried = Recognised(None, result, "…" if has_reason else "")
    return _try_results(session, view, {code: tried}).get(code, ZERO)


def _try_results(
    session: Session, view: AppraisalDetails, results: Mapping[str, Recognised]
) -> dict[str, Decimal]:
    status = view.sheet.status
    period = session.get_one(Period, status.period.period_id)
    tried = {(status.sheet_id, code): result for code, result in results.items()}
    layers = gather_scores(session, period, tried).layers.get(status.sheet_id, {})
    standing = layers.get(Layer.STANDING, {})
    return {code: standing[code] for code in results if code in standing}


def sum_appraised_for_unit(session: Session, view: AppraisalDetails) -> Decimal:
    """Return the appraised total without computed points, which tell of other units' results."""
    items = {
        code: replace(item, judgement=None) if item.computed else item
        for code, item in view.items.items()
    }
    return sum_appraised(session, replace(view, items=items)).total
