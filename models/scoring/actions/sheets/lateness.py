"""Take back the lateness of sheets whose deadline has been extended."""

import json
from datetime import datetime
from decimal import Decimal

from sqlmodel import Session, col, select

from models.people.access import Actor
from models.scoring.actions.period_helpers import lock_sheets, log_change
from models.scoring.queries.progress_board import PeriodSheets, load_period_sheets
from models.scoring.tables import Period, Sheet, Submission


def clear_lateness(session: Session, me: Actor, period: Period, now: datetime) -> None:
    """Count all sheets as in time, and give back the points that lateness has cost them.

    Who: an action that has locked a period in self-scoring and put its deadline into the future,
    so that everything was handed in before it. The audit log keeps the former days.
    """
    lock_sheets(session, period)
    sheets = load_period_sheets(session, period)
    for sheet in sheets.sheets:
        if sheet.late_days:
            log_change(session, me, period, "cleared-lateness", now, sheet, old=sheet.late_days)
            _clear_submission(session, sheets, sheet)
        if sheet.answered:  # a draft's running total may hold a deduction too
            sheet.points = sheets.compute_totals(sheet).final


def _clear_submission(session: Session, sheets: PeriodSheets, sheet: Sheet) -> None:
    """Take the deduction out of the last receipt. A returned sheet may have changed since."""
    late = sheets.compute_totals(sheet)
    late_final = max(late.final - sheets.compute_fine(sheet), Decimal(0))
    sheet.late_days = 0
    timely = sheets.compute_totals(sheet)

    submissions = select(Submission).where(Submission.sheet_id == sheet.id)
    last = session.exec(submissions.order_by(col(Submission.number).desc()).limit(1)).one()
    last.late_days = 0
    last.late_points = Decimal(0)
    last.points += max(timely.final, Decimal(0)) - late_final

    entries = json.loads(last.entries)
    for code in entries.keys() & timely.workings.keys():
        if timely.workings[code].points != late.workings[code].points:
            entries[code]["points"] = str(timely.workings[code].points)
    last.entries = json.dumps(entries, ensure_ascii=False, sort_keys=True)
