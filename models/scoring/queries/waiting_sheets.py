"""What an appraiser should know of a sheet before she accepts it together with others."""

from collections.abc import Iterable
from dataclasses import dataclass
from decimal import Decimal

from sqlmodel import Session

from models.criteria.rules.kinds import RuleKind
from models.scoring.queries.appraisal import AppraisalDetails, AppraisalMark, AppraisedItem
from models.scoring.queries.appraised_total import sum_appraised
from models.scoring.rules.full_marks import compute_checksum


@dataclass(frozen=True, slots=True)
class WaitingSheet:
    """A sheet that waits to be accepted, with its totals and what is doubtful in it."""

    declared: Decimal
    appraised: Decimal
    changed: tuple[AppraisedItem, ...]
    bonuses: tuple[AppraisedItem, ...]
    """The claimed bonuses that nobody has appraised."""
    unproven: int
    """How many waiting items lack the evidence that they need."""
    amended: int
    """How many items the unit has edited since they were appraised."""
    totals_only: bool
    needs_resending: bool
    example: AppraisedItem | None
    """An item whose points can be typed, to show how."""


def summarize_waiting_sheet(session: Session, view: AppraisalDetails) -> WaitingSheet:
    """Sum a sheet up for the list. Points that its unit took off itself are not doubtful."""
    sheet = view.sheet
    waiting = view.list_marked(AppraisalMark.WAITING)
    amended = sum(item.is_amended for item in view.items.values())
    return WaitingSheet(
        declared=sheet.points,
        appraised=sum_appraised(session, view).total if view.differing else sheet.points,
        changed=view.differing,
        bonuses=tuple(x for x in waiting if x.state.item.kind is RuleKind.BONUS and x.declared),
        unproven=sum(item.state.unproven for item in waiting),
        amended=0 if sheet.status.period.of_periods else amended,
        totals_only=sheet.totals_only,
        needs_resending=view.changed_since_told,
        example=next((item for item in waiting if item.declared and not item.computed), None),
    )


def compute_list_checksum(views: Iterable[AppraisalDetails]) -> int:
    """Return a number that changes if one of these sheets is submitted or appraised anew."""
    return compute_checksum(*map(_list_facts, views))


def _list_facts(view: AppraisalDetails) -> tuple[object, ...]:
    sheet = view.sheet
    receipt = sheet.receipt and sheet.receipt.receipt
    items = [(item.declared, item.version, item.scored_by) for item in view.items.values()]
    return sheet.status.sheet_id, receipt, sheet.points, items
