"""Read the state of a period, and the reader's own unit and sheet in it."""

from handlers.toolkit.turn import Turn
from models.people.access import get_seat
from models.scoring import access
from models.scoring.queries.period import PeriodState, build_period_state
from models.scoring.queries.sheets.sheet import SheetStatus, load_sheet_status
from models.scoring.tables import Period


def read_period_state(turn: Turn, period: Period) -> PeriodState:
    """Return the period's present state, as its screens show it."""
    seat = get_seat(turn.me.add_period_seats(period.id), period.cluster_id)
    return build_period_state(period, seat.cluster_name, turn.now)


def read_own_status(turn: Turn, sheet_id: int) -> SheetStatus:
    """Return the status of a sheet of the reader's own unit."""
    return load_sheet_status(
        access.load_own_sheet(turn.session, turn.me, sheet_id, turn.today), turn.now
    )


def find_own_unit(turn: Turn, cluster_id: int, period_id: int) -> int | None:
    """Return the id of the unit that the reader represents in a cluster, or in its period."""
    seats = (
        seat for seat in turn.me.add_period_seats(period_id).seats if seat.cluster_id == cluster_id
    )
    return next((seat.unit_id for seat in seats if seat.unit_id is not None), None)
