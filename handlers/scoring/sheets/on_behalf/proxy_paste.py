"""Read a unit's table, or its column of points, that is pasted on the unit's behalf."""

from handlers.scoring.sheets.importing.pasting.column import read_pasted_column
from handlers.scoring.sheets.importing.pasting.reading import read_piece
from handlers.scoring.sheets.importing.pasting.recognition import is_column, is_table
from handlers.scoring.sheets.on_behalf.proxy_draft import split_typed_points
from handlers.toolkit.turn import Turn
from models.criteria.rules.table import CriteriaTable
from models.scoring.refusals import ColumnNeeded, NotTypedPoints
from models.scoring.rules.filled_table import FilledTable


def read_paste_for_unit(turn: Turn, table: CriteriaTable) -> FilledTable | None:
    """Read the turn's text as a paste; None if it was typed. Raises Refusal."""
    text = turn.text
    if "\n" not in text:
        return None
    if is_column(text, table):
        return None if _gives_totals(text, table) else read_pasted_column(text, table)
    if "\t" not in text and not is_table(text, table):
        return None

    filled = turn.parse(read_piece, (), text, table, str(turn.t("Self-score"))).filled
    if not (filled.answers or filled.totals or filled.rivals):
        raise ColumnNeeded
    return filled


def _gives_totals(text: str, table: CriteriaTable) -> bool:
    """Say whether bare figures are one total for each part."""
    try:
        return bool(split_typed_points(table, text))
    except NotTypedPoints:
        return False
