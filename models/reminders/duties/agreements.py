"""Derive the units' duties to sign the year's agreement, or to say why not."""

from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import Row, exists
from sqlalchemy.orm import aliased
from sqlmodel import Session, col

from models.people.tables import Cluster, Membership, is_valid_on
from models.pledges.rules.agreement import compute_signing_deadline
from models.pledges.tables import Agreement, AgreementWord
from models.reminders.duties.active_subjects import Survey
from models.shared.dates import get_local_date
from models.shared.duties import Duty, DutyKind
from models.shared.tables import CLUSTERS, TODAY, fetch_prepared, select_columns
from models.year.rules.steps import YearStep

STILL_ASKED = timedelta(days=60)
"""How long after its deadline a missing signature remains a duty."""
_FIRST_WORD = aliased(AgreementWord)
_CAME_SIGNED = exists().where(
    col(_FIRST_WORD.agreement_id) == Agreement.id, col(_FIRST_WORD.at) == Agreement.at
)
"""A written-up meeting enters the text together with its signatures."""
_OPEN = (
    select_columns(
        Agreement.id,
        Agreement.cluster_id,
        Agreement.year,
        Agreement.sign_by,
        Agreement.at,
        Membership.unit_id,
        Membership.from_on,
        Cluster.year_kind,
        _CAME_SIGNED.label("came_signed"),
    )
    .join(Cluster, col(Cluster.id) == Agreement.cluster_id)
    .join(Membership, col(Membership.cluster_id) == Agreement.cluster_id)
    .outerjoin(
        AgreementWord,
        (col(AgreementWord.agreement_id) == Agreement.id)
        & (col(AgreementWord.unit_id) == Membership.unit_id),
    )
    .where(
        col(Agreement.cluster_id).in_(CLUSTERS),
        col(Agreement.replaced_at).is_(None),
        col(AgreementWord.unit_id).is_(None),
        is_valid_on(Membership, TODAY),
    )
)


def list_duties(
    session: Session, cluster_ids: Sequence[int], now: datetime, survey: Survey | None = None
) -> list[Duty]:
    """List the duties to sign an agreement; a unit that joined after its year has none."""
    if survey and not survey.has.unsigned_agreement:
        return []
    rows = fetch_prepared(session, _OPEN, clusters=cluster_ids, today=get_local_date(now))
    return [_build_duty(row) for row in rows if row.from_on <= row.year_kind.get_last_day(row.year)]


def _build_duty(row: Row[Any]) -> Duty:
    due_at = compute_signing_deadline(row.sign_by, row.at, row.from_on)
    about = {"agreement": row.id, "code": YearStep.SIGNING.value, "year": row.year}
    return Duty(
        kind=DutyKind.DOCUMENT,
        thing=f"agreement:{row.id}",
        ref=str(row.id),
        cluster_id=row.cluster_id,
        unit_id=row.unit_id,
        due_at=due_at,
        until=due_at + STILL_ASKED,
        about={**about, "came_signed": True} if row.came_signed else about,
        since=row.at,
    )
