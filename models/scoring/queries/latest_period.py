"""A cluster's latest period with its sheets, in one statement."""

from dataclasses import dataclass
from datetime import datetime

from sqlmodel import Session, col

from models.people.tables import Mandate, has_account, speaks_in_review
from models.scoring.queries.progress_board import CLUSTER_PERIODS
from models.scoring.queries.sheet_deadlines import is_sheet_closed
from models.scoring.tables import NOT_EXCUSED, Period, ProxySheet, Sheet, SheetState
from models.shared.dates import get_local_date
from models.shared.tables import TODAY, select_columns

_LATEST = CLUSTER_PERIODS.with_only_columns(col(Period.id)).limit(1).correlate(None)
_JOINED = select_columns(Mandate.id).where(
    col(Mandate.cluster_id) == Period.cluster_id,
    col(Mandate.unit_id) == Sheet.unit_id,
    has_account(Mandate.person_id),
    speaks_in_review(TODAY),
)
_BY_PROXY = select_columns(ProxySheet.sheet_id).where(col(ProxySheet.sheet_id) == Sheet.id)
_SHEETS = (
    select_columns(
        Period, Sheet, _JOINED.exists().label("joined"), _BY_PROXY.exists().label("by_proxy")
    )
    .outerjoin(Sheet, (col(Sheet.period_id) == Period.id) & NOT_EXCUSED)
    .where(col(Period.id) == _LATEST.scalar_subquery())
)


@dataclass(frozen=True, slots=True)
class Glance:
    """A period's progress with one unit's sheet. Other units' sheets are only counted."""

    period: Period
    sheet: Sheet | None
    by_proxy: bool
    """The unit's sheet was entered on its behalf."""
    units: int
    submitted: int
    to_remind: int
    """Units that may still hand in, have a representative, and were not reminded today."""
    unjoined: int
    """Units that have not submitted, and of which nobody has joined."""
    awaits_others: bool
    """Another unit has joined, and has not submitted."""


def load_glance(
    session: Session, cluster_id: int, unit_id: int | None, now: datetime
) -> Glance | None:
    """Load the period that was opened last, with that unit's sheet."""
    today = get_local_date(now)
    sheet_rows = session.execute(_SHEETS, {"cluster": cluster_id, "today": today}).all()
    if not sheet_rows:
        return None
    period = sheet_rows[0].Period
    rows = [row for row in sheet_rows if row.Sheet]
    own = next((row for row in rows if row.Sheet.unit_id == unit_id), None)
    missing = [row for row in rows if row.Sheet.state != SheetState.SUBMITTED]
    return Glance(
        period,
        own.Sheet if own else None,
        by_proxy=bool(own and own.by_proxy),
        units=len(rows),
        submitted=len(rows) - len(missing),
        to_remind=sum(
            not is_sheet_closed(row.Sheet, period, now) and not row.Sheet.was_reminded_on(today)
            for row in missing
            if row.joined
        ),
        unjoined=sum(not row.joined for row in missing),
        awaits_others=any(row.joined and row is not own for row in missing),
    )
