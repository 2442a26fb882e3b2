"""Decide by the state of the unit's sheet where a file goes, or why it cannot be kept.

`about` is the topic of the person's screen. The sheet that it names goes before the latest one.
"""

from collections.abc import Iterator

from handlers.scoring.appraising.explanations_view import is_item_open_for_explanation
from handlers.scoring.sheets.loading import load_sheet
from handlers.toolkit import on
from handlers.toolkit.route import is_home
from handlers.toolkit.turn import Turn
from models.reports.queries.papers import SheetPaper, list_papers, select_missing_papers
from models.scoring.queries.appraisal import load_own_appraisal
from models.scoring.queries.progress_board import find_latest_period, find_sheet_id
from models.scoring.queries.sheets.sheet import SheetDetails, SheetStatus
from models.scoring.refusals import (
    FileBeforeChoice,
    FileBeforeScoring,
    FileBesideQuestion,
    FileNeedsWithdrawal,
    FileTooLate,
)
from models.scoring.rules.stages import Stage
from models.scoring.tables import SheetState
from models.shared.refusals import FileNotExpected, Refusal
from models.shared.topic_names import make_sheet_topic, read_topic_id


def _list_candidates(turn: Turn, about: str) -> list[int]:
    sheet_on_screen = read_topic_id(about, make_sheet_topic)
    kept = (seat.places[-1].sheet_id for seat in turn.me.former)
    candidates = (sheet_on_screen, _find_newest_sheet(turn), *kept)
    return [sheet_id for sheet_id in candidates if sheet_id is not None]


def _find_newest_sheet(turn: Turn) -> int | None:
    seat = turn.me.seat
    if seat is None or seat.unit_id is None:
        return None
    period = find_latest_period(turn.session, seat.cluster_id)
    return find_sheet_id(turn.session, period.id, seat.unit_id) if period else None


def _load_own_sheets(turn: Turn, about: str) -> Iterator[SheetDetails]:
    for sheet_id in _list_candidates(turn, about):
        try:
            sheet = load_sheet(turn, sheet_id)
        except Refusal:  # the sheet is not the person's
            continue
        yield sheet


def find_open_sheet(turn: Turn, about: str) -> int | None:
    """Return the id of the sheet whose evidence the unit can change now; None if there is none."""
    sheets = _load_own_sheets(turn, about)
    return next((sheet.status.sheet_id for sheet in sheets if _is_open(sheet)), None)


def _is_open(sheet: SheetDetails) -> bool:
    return any(map(sheet.takes_evidence, sheet.items))


def find_sheet_for_evidence(turn: Turn, about: str) -> SheetDetails | None:
    """Return the unit's sheet that is open, or has an item to be explained."""
    sheets = _load_own_sheets(turn, about)
    return next((x for x in sheets if _is_open(x) or find_questioned_items(turn, x)), None)


def find_sheet_for_file(turn: Turn, about: str) -> int | None:
    """Return the id of the unit's sheet that takes evidence, or else of one that takes a paper."""
    lacking = (x for x in _load_own_sheets(turn, about) if list_wanted_papers(turn, x))
    sheet = find_sheet_for_evidence(turn, about) or next(lacking, None)
    return sheet.status.sheet_id if sheet else find_submitted_sheet(turn, about)


def list_wanted_papers(turn: Turn, sheet: SheetDetails) -> list[SheetPaper]:
    """List the papers that are still to come with a sheet."""
    return select_missing_papers(sheet.status, list_papers(turn.session, sheet, turn.today))


def find_submitted_sheet(turn: Turn, about: str) -> int | None:
    """Return the id of the unit's sheet that takes a signed copy; None if there is none."""
    statuses = (sheet.status for sheet in _load_own_sheets(turn, about))
    return next((status.sheet_id for status in statuses if takes_signed_copy(status)), None)


def takes_signed_copy(status: SheetStatus) -> bool:
    """Say whether a sheet has been submitted, and its table is not locked yet."""
    return status.state is SheetState.SUBMITTED and not status.period.stage.is_fixed


def find_questioned_items(turn: Turn, sheet: SheetDetails) -> frozenset[str]:
    """Return the codes of the items that the unit may explain, or on which an answer is awaited."""
    if sheet.status.period.stage is not Stage.APPRAISAL:
        return frozenset()
    appraisal = load_own_appraisal(turn.session, turn.me, sheet.status.sheet_id, turn.now)
    return frozenset(
        code
        for code, item in appraisal.items.items()
        if item.waits or is_item_open_for_explanation(appraisal, item, turn.now)
    )


def explain_closed_sheet(status: SheetStatus) -> Refusal:
    """Return the refusal of a file for a sheet that cannot be edited."""
    return FileNeedsWithdrawal() if status.withdrawable else FileTooLate()


def explain_unkept_file(turn: Turn, about: str, route: str) -> Refusal:
    """Return the refusal of a file that nothing has taken, with what its sender can do.

    `route` is that of her screen. Only home says that self-scoring has not opened yet.
    """
    sheet = next(_load_own_sheets(turn, about), None)
    if sheet and (sheet.status.editable or find_questioned_items(turn, sheet)):
        return FileBesideQuestion()
    if on.get_traits(route).has_papers:
        return FileBeforeChoice()
    if sheet:
        return explain_closed_sheet(sheet.status)
    is_early = is_home(route) and _awaits_first_period(turn)
    return FileBeforeScoring() if is_early else FileNotExpected()


def _awaits_first_period(turn: Turn) -> bool:
    seat = turn.me.seat
    if seat is None or seat.unit_id is None:
        return False
    return find_latest_period(turn.session, seat.cluster_id) is None
