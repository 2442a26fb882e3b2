"""Derive the units' running times for explanations and objections, to remind of each once.

No unit has to use them, so they are on no list, and are never overdue.
"""

from collections.abc import Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import Row, bindparam
from sqlmodel import Session, col

from models.reminders.duties.calendar import map_head_units
from models.scoring.queries.sent_appraisals import HAS_UNEXPLAINED_CHANGE, list_accepted_sheets
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, Sheet, SheetState
from models.shared.dates import get_local_date
from models.shared.duties import Duty, DutyKind
from models.shared.tables import CLUSTERS, fetch_prepared, select_columns
from models.voting.queries.running.full_turnout import HAS_VOTED
from models.voting.rules.motion import MotionKind
from models.voting.tables import Elector, Motion, MotionState

_MAY_EXPLAIN = (
    (col(Period.stage) == Stage.APPRAISAL)
    & (col(Sheet.explain_until) >= bindparam("now"))
    & HAS_UNEXPLAINED_CHANGE
)
_VOTES_ON_TABLE = select_columns(Motion.id).where(
    col(Motion.cluster_id) == Period.cluster_id,
    col(Motion.kind) == MotionKind.SCORE_TABLE,
    col(Motion.subject)["period"].as_integer() == Period.id,
)
# A unit must vote and need not object. In one reminder, the second would read as the first.
_IS_UNDER_VOTE = _VOTES_ON_TABLE.where(col(Motion.state) == MotionState.OPEN).exists()
# Whatever its choice: a reminder that depended on it would give a secret ballot away.
_HAS_VOTED_ON_TABLE = (
    _VOTES_ON_TABLE.join(Elector, col(Elector.motion_id) == Motion.id)
    .where(
        col(Motion.state) == MotionState.CLOSED,
        col(Motion.subject)["version"].as_integer() == Period.version,
        col(Elector.unit_id) == Sheet.unit_id,
        HAS_VOTED,
    )
    .exists()
)
_MAY_OBJECT = (
    (col(Period.stage) == Stage.REVIEW)
    & (col(Period.review_due_at) >= bindparam("now"))
    & ~_IS_UNDER_VOTE
    & ~_HAS_VOTED_ON_TABLE
)
_RUNNING = (
    select_columns(
        Period.id,
        Period.cluster_id,
        Period.year,
        Period.code,
        Period.stage,
        Period.review_due_at,
        col(Sheet.id).label("sheet_id"),
        Sheet.unit_id,
        Sheet.appraised_at,
        Sheet.explain_until,
    )
    .join(Sheet, col(Sheet.period_id) == Period.id)
    .where(
        col(Period.cluster_id).in_(CLUSTERS),
        col(Sheet.state) == SheetState.SUBMITTED,
        _MAY_EXPLAIN | _MAY_OBJECT,
    )
)


def list_running_rights(session: Session, cluster_ids: Sequence[int], now: datetime) -> list[Duty]:
    """List the units' rights to object to a table not under vote, and to explain changes."""
    rows = fetch_prepared(session, _RUNNING, clusters=cluster_ids, now=now)
    changed = [row.sheet_id for row in rows if row.stage is Stage.APPRAISAL]
    accepted = list_accepted_sheets(session, changed) if changed else ()
    heads = map_head_units(session, cluster_ids, get_local_date(now)) if rows else {}
    return [
        _make_right(row)
        for row in rows
        if row.sheet_id not in accepted
        # The head has set the time for objections herself.
        if row.stage is Stage.APPRAISAL or row.unit_id not in dict(heads.get(row.cluster_id, ()))
    ]


def _make_right(row: Row[Any]) -> Duty:
    what = "explain"
    ref = row.sheet_id
    until = row.explain_until
    if row.stage is Stage.REVIEW:
        what = "object"
        ref = row.id
        until = row.review_due_at
    return Duty(
        kind=DutyKind.ANSWER,
        thing=f"{what}:{row.id}",
        ref=str(ref),
        cluster_id=row.cluster_id,
        unit_id=row.unit_id,
        due_at=until,
        until=until,
        about={"what": what, "optional": True, "code": row.code.value, "year": row.year},
        since=row.appraised_at,
    )
