"""Take a unit that leaves the cluster out of the rankings that are not agreed yet, and back in."""

from collections.abc import Collection
from datetime import datetime

from sqlmodel import Session, col, select

from models.people.access import Actor
from models.scoring.actions.period_helpers import log_change, refresh_period
from models.scoring.actions.score_table.versions import begin_version
from models.scoring.queries.score_table.departures import IS_UNFIXED
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, Sheet
from models.shared import audit_verbs


def set_unranked(
    session: Session,
    me: Actor,
    cluster_id: int,
    unit_ids: Collection[int],
    now: datetime,
    *,
    unranked: bool,
) -> None:
    """Say whether these units' sheets go without a rank; their points stay.

    Who: an action that ends their membership, or undoes that. Does: leaves locked tables alone, and
    begins a new version of an open one. Repeating it changes nothing.
    """
    query = select(Period).where(Period.cluster_id == cluster_id, IS_UNFIXED)
    locked = query.order_by(col(Period.id)).with_for_update()
    for period in session.exec(locked.execution_options(populate_existing=True)).all():
        sheets = session.exec(
            select(Sheet).where(
                Sheet.period_id == period.id,
                col(Sheet.unit_id).in_(unit_ids),
                Sheet.unranked != unranked,
            )
        ).all()
        if not sheets:
            continue
        for sheet in sheets:
            sheet.unranked = unranked
            verb = audit_verbs.SHEET_UNRANKED if unranked else audit_verbs.SHEET_RANKED
            log_change(session, me, period, verb, now, sheet)
        if period.stage is Stage.REVIEW:
            begin_version(session, period, now)
        refresh_period(session, me, period, now)
