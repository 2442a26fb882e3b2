"""Derive the head's duties to answer the questions that people have sent her."""

from collections.abc import Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import Row
from sqlmodel import Session, col

from models.people.queries.questions_to_head import AWAITS_REPLY
from models.people.tables import Inquiry, Office
from models.reminders.duties.active_subjects import Survey
from models.reminders.duties.appraisal import DAYS_TO_ANSWER
from models.reminders.duties.calendar import ASKED_AFTER
from models.shared.dates import compute_working_day_end, get_local_date
from models.shared.duties import Duty, DutyKind
from models.shared.tables import CLUSTERS, fetch_prepared, select_columns

_WAITING = select_columns(Inquiry.id, Inquiry.cluster_id, Inquiry.unit_id, Inquiry.at).where(
    col(Inquiry.cluster_id).in_(CLUSTERS), AWAITS_REPLY
)


def list_duties(
    session: Session, cluster_ids: Sequence[int], now: datetime, survey: Survey | None = None
) -> list[Duty]:
    """List one duty for each unanswered question from outside the head's own unit."""
    survey = survey or Survey(session, cluster_ids, now)
    if not (survey.has.inquiry and survey.concerns(Office.HEAD)):
        return []
    heads = survey.find_holders(Office.HEAD)
    return [
        _make_duty(row, unit_id)
        for row in fetch_prepared(session, _WAITING, clusters=cluster_ids)
        for unit_id, _ in heads.get(row.cluster_id, ())
        if unit_id != row.unit_id
    ]


def _make_duty(row: Row[Any], unit_id: int) -> Duty:
    """Make a duty that is reminded once and never overdue: she may have answered by phone."""
    due_at = compute_working_day_end(row.at, DAYS_TO_ANSWER)
    return Duty(
        kind=DutyKind.ANSWER,
        thing=f"inquiry:{row.id}",
        ref=str(row.id),
        cluster_id=row.cluster_id,
        unit_id=unit_id,
        due_at=due_at,
        until=due_at + ASKED_AFTER,
        about={"what": "inquiry", "unit": row.unit_id},
        since=row.at,
        is_suggested=True,
        reminder_days=(get_local_date(due_at),),
    )
