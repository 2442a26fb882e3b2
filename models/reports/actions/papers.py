"""Submit a sheet together with the report that waits beside it."""

from datetime import datetime

from sqlmodel import Session

from models.people.access import Actor
from models.reports.actions.report import hand_in
from models.reports.queries.papers import PaperState, list_papers
from models.scoring.actions.sheets.submission import submit_sheet
from models.scoring.queries.sheets.sheet import SheetDetails
from models.shared.dates import get_local_date
from models.year.queries.half_years import HalfYear


def submit_with_report(session: Session, me: Actor, view: SheetDetails, now: datetime) -> None:
    """Submit the sheet, and hand in the unit's report if it is written and still a draft.

    Rights and refusals are those of `submit_sheet`. A second time changes nothing, not even a
    report that was begun since.
    """
    status = view.status
    period = view.status.period
    submit_sheet(session, me, status.sheet_id, now)
    papers = list_papers(session, view, get_local_date(now)) if status.editable else ()
    if any(paper.state is PaperState.WRITTEN for paper in papers):
        hand_in(
            session, me, HalfYear(period.cluster_id, period.year, period.code), status.unit_id, now
        )
