"""Derive the duties of consultations: the units respond, then the head answers and ends it."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import BindParameter, Row, bindparam
from sqlmodel import Session, col

from models.consultation.tables import Consultation, ConsultedDraft, DraftWord
from models.people.tables import Membership, is_valid_on
from models.reminders.duties.active_subjects import Survey
from models.reminders.duties.calendar import map_head_units
from models.shared.dates import compute_working_day_end, get_local_date
from models.shared.duties import Duty, DutyKind
from models.shared.tables import CLUSTERS, TODAY, fetch_prepared, select_columns
from models.year.rules.steps import YearStep

_DRAFTS: BindParameter[Sequence[int]] = bindparam("drafts", expanding=True)
TO_ANSWER = 5
"""Working days after the units' deadline for the head to answer and end the consultation."""
STILL_ASKED = timedelta(days=60)
_OPEN = (
    select_columns(
        Consultation.id,
        Consultation.cluster_id,
        Consultation.year,
        Consultation.kind,
        col(ConsultedDraft.id).label("draft_id"),
        ConsultedDraft.comment_by,
        ConsultedDraft.at,
        ConsultedDraft.unit_id,
    )
    .join(ConsultedDraft, col(ConsultedDraft.consultation_id) == Consultation.id)
    .where(
        col(Consultation.cluster_id).in_(CLUSTERS),
        col(Consultation.ended_at).is_(None),
        col(ConsultedDraft.at).is_not(None),
        col(ConsultedDraft.replaced_at).is_(None),
    )
)
_SILENT = (
    select_columns(col(ConsultedDraft.id).label("draft_id"), Membership.unit_id)
    .join(Consultation, col(Consultation.id) == ConsultedDraft.consultation_id)
    .join(Membership, col(Membership.cluster_id) == Consultation.cluster_id)
    .outerjoin(
        DraftWord,
        (col(DraftWord.draft_id) == ConsultedDraft.id)
        & (col(DraftWord.unit_id) == Membership.unit_id),
    )
    .where(
        col(ConsultedDraft.id).in_(_DRAFTS),
        col(DraftWord.unit_id).is_(None),
        is_valid_on(Membership, TODAY),
    )
)


def list_duties(
    session: Session, cluster_ids: Sequence[int], now: datetime, survey: Survey | None = None
) -> list[Duty]:
    """List the duties of units that have not responded, and the head's duty to end it."""
    if survey and not survey.has.consultation:
        return []
    drafts = {row.draft_id: row for row in fetch_prepared(session, _OPEN, clusters=cluster_ids)}
    if not drafts:
        return []
    today = get_local_date(now)
    silent = fetch_prepared(session, _SILENT, drafts=list(drafts), today=today)
    heads = map_head_units(session, cluster_ids, today)
    return [
        *(
            _build_duty(drafts[row.draft_id], row.unit_id)
            for row in silent
            if row.unit_id != drafts[row.draft_id].unit_id
        ),
        *(
            _build_ending_duty(row, unit)
            for row in drafts.values()
            for unit, _ in heads.get(row.cluster_id, ())
        ),
    ]


def _build_duty(row: Row[Any], unit_id: int) -> Duty:
    return Duty(
        kind=DutyKind.DOCUMENT,
        thing=f"consultation:{row.draft_id}",
        ref=str(row.id),
        cluster_id=row.cluster_id,
        unit_id=unit_id,
        due_at=row.comment_by,
        until=row.comment_by,  # after it nobody can comment, and nobody is asked
        about={"consultation": row.kind.value, "code": YearStep.PLAN.value, "year": row.year},
        since=row.at,
    )


def _build_ending_duty(row: Row[Any], unit_id: int) -> Duty:
    due_at = compute_working_day_end(row.comment_by, TO_ANSWER)
    comment = _build_duty(row, unit_id)
    return replace(
        comment,
        thing=f"consultation-end:{row.draft_id}",
        due_at=due_at,
        until=due_at + STILL_ASKED,
        about={**comment.about, "end": True},
    )
