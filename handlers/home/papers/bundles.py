"""The head's downloads of all that she passes on to units which cannot open the page."""

from dataclasses import replace

from handlers.documents.file_names import build_file_name, name_period_in_file
from handlers.meetings.rollcall_view import get_meeting_day
from handlers.scoring.periods.progress_board import show_board
from handlers.scoring.score_table.ranking import export_pdf
from handlers.scoring.sheet_downloads import make_sheet_pdf
from handlers.scoring.sheets.sheet import load_readable_sheet
from handlers.toolkit import on
from handlers.toolkit.screen import File, Screen
from handlers.toolkit.turn import Turn
from handlers.voting.conference.chair import send_meeting_and_count_minutes
from handlers.voting.conference.meeting_minutes_download import load_readable_roll
from models.meetings.tables import REVIEWED
from models.people.access import Right, require_right
from models.scoring.access import load_period
from models.scoring.queries.period import find_period
from models.scoring.queries.progress_board import load_board


@on.act("chair.bundle", needs="file")
def send_group_papers(turn: Turn, meeting_id: int) -> Screen:
    """Send a meeting's minutes, count minutes and locked score table as one archive of PDFs."""
    screen = send_meeting_and_count_minutes(turn, meeting_id)
    papers = [file for file in screen.files if file.name.endswith(".pdf")]

    roll = load_readable_roll(turn, meeting_id)
    if roll.kind in REVIEWED:
        period = find_period(turn.session, roll.cluster_id, roll.year, REVIEWED[roll.kind])
        if period and period.stage.is_fixed:
            papers += export_pdf(turn, period.id).files

    name = build_file_name(
        "van-ban-gui-nhom", roll.cluster_name, f"{get_meeting_day(roll):%Y-%m-%d}", "zip"
    )
    return replace(screen, files=(_bundle_files(name, papers),))


@on.show("board.bundle", needs="file")
def send_unit_sheets(turn: Turn, period_id: int) -> Screen:
    """Send one archive with a PDF of each sheet that is begun or handed in."""
    period = load_period(turn.session, turn.me, period_id)
    chair = turn.me.grant_review_chair_rights(period.year, period.code)
    require_right(chair, period.cluster_id, Right.RUN, period.year)
    board = load_board(turn.session, period, turn.me, turn.now, turn.today)
    sheets = [load_readable_sheet(turn, row.sheet_id) for row in board.rows if row.answered]

    screen = show_board(turn, period_id)
    if not sheets:
        return screen.with_notice(turn.t("No unit has begun its sheet yet."))

    name = build_file_name(
        "bang-tu-cham-diem", board.period.cluster_name, name_period_in_file(board.period), "zip"
    )
    return screen.with_files(_bundle_files(name, [make_sheet_pdf(turn, sheet) for sheet in sheets]))


def _bundle_files(name: str, files: list[File]) -> File:
    """Return an archive of the files. They are numbered, since two shortened names may be equal."""
    parts = (replace(file, name=f"{number:02}_{file.name}") for number, file in enumerate(files, 1))
    return File(name, parts=tuple(parts))
