"""The files of a whole sheet: the unit attaches its papers, and readers fetch them."""

from handlers.scoring.sheets.attachments import papers_view as view
from handlers.toolkit import on
from handlers.toolkit.route import pack
from handlers.toolkit.screen import File, Screen
from handlers.toolkit.turn import Turn
from models.people.refusals import NotForYou
from models.reports.queries.papers import PaperPlace, PaperState, SheetPaper, list_papers
from models.scoring import access
from models.scoring.access import OpenSheet
from models.scoring.actions.sheets import sheet_files as act
from models.scoring.queries.sheets.proxy import list_files, select_handed_in
from models.scoring.queries.sheets.sheet import (
    SheetDetails,
    load_own_sheet_details,
    load_sheet_details,
)
from models.scoring.refusals import EvidenceGone
from models.scoring.rules.sheet_papers import SIGNED
from models.scoring.rules.stages import Stage
from models.scoring.tables import SheetFile
from models.scoring.visibility import build_reader
from models.shared.refusals import UnknownButton


def _load_files(turn: Turn, sheet_id: int) -> tuple[OpenSheet, list[SheetFile]]:
    """Return the sheet and its visible files. They show all points: peers and bodies get none."""
    opened = access.load_readable_sheet(turn.session, turn.me, sheet_id, turn.today)
    reader = build_reader(turn.session, turn.me, opened.period, turn.today)
    if not reader.sees_evidence(opened.sheet):
        raise NotForYou
    files = list_files(turn.session, sheet_id)
    return opened, files if _is_own(turn, opened) else select_handed_in(files, opened.entry)


def _is_own(turn: Turn, opened: OpenSheet) -> bool:
    return access.is_own_sheet(turn.me, opened)


def _list_attachable(turn: Turn, sheet: SheetDetails) -> dict[int, SheetPaper]:
    """Map positions to the papers that are kept with the sheet; 0 is the signed copy."""
    unasked = SheetPaper(PaperPlace.SIGNED_SHEET, PaperState.MISSING, required=False)
    papers = list_papers(turn.session, sheet, turn.today)
    return {0: unasked} | {p.position: p for p in papers if p.kind is not PaperPlace.REPORT}


def _get_code(paper: SheetPaper) -> str:
    return paper.document.code if paper.position and paper.document else SIGNED


@on.show("sheetfiles.show")
def show_files(turn: Turn, sheet_id: int, position: int = 0) -> Screen:
    """List a sheet's files; ask its own unit for the signed copy, or the paper at `position`."""
    return _render_files(turn, sheet_id, position)


def _render_files(turn: Turn, sheet_id: int, position: int, code: str = SIGNED) -> Screen:
    """Render the files; the unit gets those of the paper with this `code`, else at `position`."""
    opened, files = _load_files(turn, sheet_id)
    is_own = _is_own(turn, opened)
    sheet = load_sheet_details(
        turn.session, opened, turn.now, turn.me.person_id if is_own else None
    )
    if not is_own or opened.period.stage.is_fixed:
        return view.list_files(sheet, files, _find_back_route(turn, opened), turn.t)
    papers = _list_attachable(turn, sheet)
    positions = {_get_code(paper): place for place, paper in papers.items()}
    paper = papers.get(positions.get(code) or position, papers[0])
    # Originals, and papers that the table no longer asks for, stand with the signed copy.
    shown = [file for file in files if positions.get(file.paper, 0) == paper.position]
    # Once the check is gone, this screen is the way to the papers that the receipt does not name.
    is_only_way = not (sheet.status.editable or paper.position)
    others = [other for place, other in papers.items() if place and is_only_way]
    return view.ask_for_paper(sheet, paper, shown, others, turn.t)


def _find_back_route(turn: Turn, opened: OpenSheet) -> str:
    if _is_own(turn, opened):
        return pack("sheet.show", opened.sheet.id)
    reader = build_reader(turn.session, turn.me, opened.period, turn.today)
    if opened.period.stage is Stage.APPRAISAL and reader.may_appraise(opened.sheet):
        return pack("appraisal.sheet", opened.sheet.id)
    return pack("board.sheet", opened.sheet.id, 0)


@on.show("sheetfiles.send", needs="file")
def send_file(turn: Turn, sheet_id: int, file_id: int) -> Screen:
    """Send one of the sheet's files."""
    file = next(
        (candidate for candidate in _load_files(turn, sheet_id)[1] if candidate.id == file_id), None
    )
    if file is None:
        raise EvidenceGone
    screen = _render_files(turn, sheet_id, 0, file.paper)
    return screen.with_files(File(file.name, stored=file.sha256))


@on.file("sheetfiles.take", accepts={"several files"})
def attach_file(turn: Turn, sheet_id: int, position: int = 0) -> Screen:
    """Attach the uploaded file to the sheet as its signed copy, or as the paper at `position`."""
    upload = turn.require_upload()
    return attach_signed_copy(turn, sheet_id, {upload.sha256: upload.name}, position)


def attach_signed_copy(turn: Turn, sheet_id: int, files: act.Files, position: int = 0) -> Screen:
    """Attach files of one paper to the sheet of the person's unit, and list that paper's files."""
    sheet = load_own_sheet_details(turn.session, turn.me, sheet_id, turn.now)
    paper = _list_attachable(turn, sheet).get(position)
    if paper is None:
        raise UnknownButton
    act.attach_files(turn.session, turn.me, sheet_id, files, turn.now, _get_code(paper))
    return show_files(turn, sheet_id, position).with_notice(turn.t("✅ Attached to the sheet."))


@on.act("sheetfiles.remove", light=True, amends=True)
def remove_file(turn: Turn, sheet_id: int, file_id: int, position: int = 0) -> Screen:
    """Remove a file that the person's unit attached, and stay with the paper at `position`."""
    act.remove_file(turn.session, turn.me, sheet_id, file_id, turn.now)
    return show_files(turn, sheet_id, position)
