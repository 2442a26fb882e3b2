"""The deadlines of a sheet and of its single items, and how late a sheet is."""

from datetime import datetime

from models.criteria.rules.points import carry_late_days_over, compute_end_of_grace, count_late_days
from models.criteria.rules.table import Item
from models.scoring.refusals import ItemOver
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, Sheet, SheetState
from models.shared.dates import compute_day_end, count_days_between, get_local_date

USUAL_GRACE_DAYS = 10
"""For how many days late sheets are taken, unless the head chooses otherwise."""


def get_sheet_deadline(sheet: Sheet, period: Period) -> datetime:
    """Return the period's deadline, or the sheet's own if that is later.

    A unit whose sheet was returned never gets less time than the others.
    """
    return max(sheet.due_at, period.due_at) if sheet.due_at else period.due_at


def compute_late_limit(due_at: datetime, grace_days: int, late_until: datetime | None) -> datetime:
    """Return the last moment for a late sheet: `late_until`, else the end of the grace days.

    A deadline that the head has set beyond `late_until` holds, without late days.
    """
    return max(due_at, late_until) if late_until else compute_end_of_grace(due_at, grace_days)


def find_late_terms(period: Period, due_at: datetime) -> tuple[int, datetime | None]:
    """Return a period's `grace_days` and `late_until` once its deadline has moved to `due_at`.

    Late days that end at a fixed moment move along with a deadline that is put off.
    """
    if period.late_until is None:
        return carry_late_days_over(period.grace_days, period.due_at, due_at), None
    days = count_days_between(period.due_at, period.late_until)
    if days <= 0 or due_at <= period.due_at:
        return period.grace_days, period.late_until
    return carry_late_days_over(days, period.due_at, due_at), None


def compute_sheet_closing(sheet: Sheet, period: Period) -> datetime:
    """Return the last moment at which this sheet is accepted, late days included."""
    return compute_late_limit(
        get_sheet_deadline(sheet, period), period.grace_days, period.late_until
    )


def find_item_deadline(item: Item, opened_at: datetime) -> datetime | None:
    """Return an item's own deadline, ignoring one that lies before the period was opened."""
    if item.due is None or item.due < get_local_date(opened_at):
        return None
    return compute_day_end(item.due)


def find_missed_deadline(
    item: Item, sheet: Sheet, period: Period, now: datetime
) -> datetime | None:
    """Return an item's own deadline if it has passed, unless the sheet has one of its own."""
    due = find_item_deadline(item, period.opened_at)
    return due if due and now > due and sheet.due_at is None else None


def check_item_due(item: Item | None, sheet: Sheet, period: Period, now: datetime) -> None:
    """Raise ItemOver after an item's own deadline, unless the sheet has a deadline of its own."""
    if item and (due := find_missed_deadline(item, sheet, period, now)):
        raise ItemOver(item.label, due)


def is_sheet_closed(sheet: Sheet, period: Period, now: datetime) -> bool:
    """Return whether the sheet is no longer accepted, not even late.

    After self-scoring is closed, only a sheet that was returned or given more time is accepted, and
    only until the score table is opened.
    """
    if sheet.excused_at is not None:
        return True
    if period.stage is not Stage.SCORING and not _is_reopened(sheet, period):
        return True
    return now > compute_sheet_closing(sheet, period)


def _is_reopened(sheet: Sheet, period: Period) -> bool:
    if period.stage is not Stage.APPRAISAL or sheet.state == SheetState.SUBMITTED:
        return False
    extended = bool(sheet.due_at and period.closed_at and sheet.due_at > period.closed_at)
    return extended or sheet.state == SheetState.RETURNED


def get_lateness_start(sheet: Sheet, period: Period) -> datetime:
    """Return the moment after which a sheet is late. Ending its time early does not move it."""
    due_at = get_sheet_deadline(sheet, period)
    return max(due_at, sheet.announced_due_at or due_at)


def count_days_late(sheet: Sheet, period: Period, now: datetime) -> int:
    """Return how many days late the sheet is if submitted now, at least its earlier late days."""
    return max(count_late_days(get_lateness_start(sheet, period), now), sheet.late_days)
