"""Send a sheet as a PDF or a picture, to its own unit or to a reader of the progress board."""

from functools import partial

from handlers.documents.file_names import build_file_name, name_period_in_file
from handlers.documents.stored_editions import in_cluster_language
from handlers.scoring.papers.sheet_paper import build_sheet_pdf
from handlers.scoring.papers.sheet_picture import render_sheet_picture
from handlers.scoring.periods import progress_board
from handlers.scoring.sheets.sheet import load_readable_sheet, show_sheet
from handlers.toolkit import on
from handlers.toolkit.screen import File, Screen
from handlers.toolkit.turn import Turn
from models.people.access import speaks_for
from models.scoring.queries.sheets.sheet import SheetDetails


@on.show("sheet.paper", needs="file")
def export_pdf(turn: Turn, sheet_id: int) -> Screen:
    """Send the sheet as a PDF for printing."""
    sheet = load_readable_sheet(turn, sheet_id)
    return _show_origin(turn, sheet).with_files(make_sheet_pdf(turn, sheet))


def make_sheet_pdf(turn: Turn, sheet: SheetDetails) -> File:
    """Return a sheet as a PDF that is rendered later."""
    turn = in_cluster_language(turn, sheet.status.period.cluster_id)
    return File(_name_file(turn, sheet, "pdf"), partial(build_sheet_pdf, sheet, turn.t, turn.now))


@on.show("sheet.picture", needs="file")
def export_picture(turn: Turn, sheet_id: int) -> Screen:
    """Send a summary of the sheet as a picture."""
    sheet = load_readable_sheet(turn, sheet_id)
    make = partial(render_sheet_picture, sheet, turn.t, turn.now)
    return _show_origin(turn, sheet).with_files(
        File(_name_file(turn, sheet, "png"), make, kind="photo")
    )


def _show_origin(turn: Turn, sheet: SheetDetails) -> Screen:
    """Show the screen that offered the file: the unit's own sheet, or its sheet on the board."""
    period = sheet.status.period
    if speaks_for(
        turn.me.add_period_seats(period.period_id), period.cluster_id, sheet.status.unit_id
    ):
        return show_sheet(turn, sheet.status.sheet_id)
    return progress_board.show_sheet(turn, sheet.status.sheet_id, 0)


def _name_file(turn: Turn, sheet: SheetDetails, suffix: str) -> str:
    period = name_period_in_file(sheet.status.period, turn.t.year_kind)
    return build_file_name("bang-tu-cham-diem", sheet.status.unit_name, period, suffix)
