"""What waits for a voter who has cast all of a session's votes."""

from datetime import datetime

from sqlalchemy import bindparam, literal, union_all
from sqlmodel import Session, col

from models.people.access import Actor
from models.scoring.queries.sheet_deadlines import is_sheet_closed
from models.scoring.rules.stages import Stage
from models.scoring.tables import Period, Sheet, SheetState
from models.shared.tables import CLUSTERS, fetch_prepared, select_columns
from models.voting.queries.running.ballot import Vote, list_votes_to_cast, load_ballot
from models.voting.tables import Elector, Motion, MotionState

_OTHER_VOTES = (
    select_columns(literal("vote").label("kind"), Motion.id)
    .join(Elector, col(Elector.motion_id) == Motion.id)
    .where(col(Motion.cluster_id).in_(CLUSTERS), col(Motion.state) == MotionState.OPEN)
    .where(col(Motion.session_id) != bindparam("agenda"))
    .where(col(Elector.person_id) == bindparam("person"))
)
_UNFINISHED_SHEETS = (
    select_columns(literal("sheet").label("kind"), Sheet.id)
    .join(Period, col(Period.id) == Sheet.period_id)
    .where(col(Sheet.unit_id).in_(bindparam("units", expanding=True)))
    .where(col(Sheet.state) != SheetState.SUBMITTED, col(Sheet.handed_up_at).is_(None))
    .where((col(Period.stage) == Stage.SCORING) | (col(Period.stage) == Stage.APPRAISAL))
    .where(col(Period.cluster_id).in_(CLUSTERS))
)
_CANDIDATES = union_all(_OTHER_VOTES, _UNFINISHED_SHEETS)
"""One statement, because a whole hall asks at once and mostly finds nothing."""


def find_waiting_work(
    session: Session, me: Actor, session_id: int, now: datetime
) -> Vote | Sheet | None:
    """Return the actor's newest uncast vote of another session, or else her unfinished sheet."""
    rows = fetch_prepared(
        session,
        _CANDIDATES,
        clusters=[seat.cluster_id for seat in me.seats],
        units=[seat.unit_id for seat in me.seats if seat.unit_id],
        agenda=session_id,
        person=me.person_id,
    )
    newest_first = sorted(rows, key=lambda row: -row.id)

    states = (load_ballot(session, me, row.id, now) for row in newest_first if row.kind == "vote")
    for state, line in list_votes_to_cast(states, now):
        if not line.voted:
            return state, line

    sheets = (session.get_one(Sheet, row.id) for row in newest_first if row.kind == "sheet")
    for sheet in sheets:
        if not is_sheet_closed(sheet, session.get_one(Period, sheet.period_id), now):
            return sheet
    return None
