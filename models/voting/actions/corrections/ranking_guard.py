"""The guard before a score table under review, for whatever changes it without its editor.

It knows no step's effect: it tries the step out, and compares the table before and after.
"""

from collections.abc import Callable, Mapping
from datetime import datetime
from functools import partial
from typing import Any

from sqlmodel import Session, col, select

from models.people.access import Actor, list_own_unit_ids
from models.people.rules.consent import ConsentKind
from models.people.rules.unit_change import UnitRequest
from models.scoring.access import forget_sheets
from models.scoring.actions.score_table.departures import set_unranked
from models.scoring.queries.score_table.changes import favours_units
from models.scoring.queries.score_table.departures import IS_UNFIXED
from models.scoring.queries.score_table.ranking import score_table
from models.scoring.queries.score_table.reopening import may_correct_alone
from models.scoring.queries.score_table.scores import ScoreTable, TableRow
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, ScoreChange
from models.scoring.visibility import build_reader
from models.shared.dates import local_date
from models.shared.savepoint import open_savepoint
from models.voting.actions.corrections.decision_guard import require_second_office
from models.voting.rules.ranking_steps import RankingStep


def guard_ranking(
    session: Session,
    me: Actor,
    period: Period,
    attempt: Callable[[], None],
    asked: Mapping[str, Any],
    now: datetime,
) -> None:
    """Demand a second office for a step that favours the actor's unit, or alters a voted item.

    Who: an action that has locked the period. Does: runs `attempt` and undoes it. `asked` has the
    `step`, what is needed to take it later, and under `sheets` the ids of those whose points it
    replaces. Refuses: ConsentNeeded, and what `attempt` refuses.
    """
    cluster_id, today = period.cluster_id, local_date(now)
    if period.stage is not Stage.REVIEW or may_correct_alone(session, me, cluster_id, period.year):
        return
    reader = build_reader(session, me, period, today)
    before = score_table(session, period, reader, now, today)
    with open_savepoint(session) as savepoint:
        attempt()
        after = score_table(session, period, reader, now, today)
        savepoint.undo()
    forget_sheets(session)
    pairs = [(_get_row(before, x), _get_row(after, x)) for x in asked.get("sheets", ())]
    voted = [code for old, new in pairs for code in _list_altered_voted_items(session, old, new)]
    is_favoured = favours_units(before, after, list_own_unit_ids(me, cluster_id))
    if voted or is_favoured:
        details = {
            **asked,
            "period": period.id,
            "version": period.version,
            "is_favoured": is_favoured,
            "voted": voted,
            "totals": [[old.unit_id, _write_total(old), _write_total(new)] for old, new in pairs],
        }
        require_second_office(session, me, cluster_id, ConsentKind.RANKING, details)


def guard_unranking(
    session: Session, me: Actor, cluster_id: int, request: UnitRequest, now: datetime
) -> None:
    """Do `guard_ranking` for units that leave without a rank. Who: `change_units`."""
    attempt = partial(set_unranked, session, me, cluster_id, request.leaving, now, unranked=True)
    asked = {"step": RankingStep.UNRANK, "request": request.to_json()}
    query = select(Period).where(Period.cluster_id == cluster_id, IS_UNFIXED)
    locked = query.order_by(col(Period.id)).with_for_update()
    for period in session.exec(locked.execution_options(populate_existing=True)).all():
        guard_ranking(session, me, period, attempt, asked, now)


def _get_row(table: ScoreTable, sheet_id: int) -> TableRow:
    return next(row for row in table.rows if row.sheet_id == sheet_id)


def _write_total(row: TableRow) -> str | None:
    return None if row.final is None else str(row.final)


def _list_altered_voted_items(session: Session, old: TableRow, new: TableRow) -> list[str]:
    voted = select(ScoreChange.code).filter_by(sheet_id=old.sheet_id)
    codes = session.exec(voted.where(col(ScoreChange.motion_id).is_not(None))).all()
    before, after = ({code: item.final for code, item in row.items.items()} for row in (old, new))
    return sorted({code for code in codes if before.get(code) != after.get(code)})
