"""Send each filled table to the unit that it names, or ask whose it is; then save them together."""

from collections.abc import Callable, Sequence
from dataclasses import replace

from handlers.scoring.sheets.attachments.unassigned_files import get_held_files
from handlers.scoring.sheets.batch import batch_view as view
from handlers.scoring.sheets.batch.files import (
    BatchFile,
    compute_checksum,
    is_own_sheet,
    name_fillable_sheets,
    open_sheet,
    plan_batch,
    read_upload,
)
from handlers.scoring.sheets.importing.filled_table_view import warn_of_other_unit
from handlers.scoring.sheets.on_behalf.proxy import show_units
from handlers.scoring.sheets.submitting.last_sheet import say_entry_was_last
from handlers.scoring.sheets.submitting.submission import show_checklist
from handlers.scoring.sheets.unsaved_answers import name_file_part, name_table_part
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.screen import Screen, join_lines
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import UnsavedInput, Work
from models.people.access import Right, may_in_review
from models.people.refusals import NotForYou
from models.scoring.queries.progress_board import find_latest_period
from models.scoring.queries.sheets.sheet import load_sheet_status
from models.scoring.tables import Period
from models.shared.refusals import StaleCard


def find_batch_period(turn: Turn, sheet_id: int = 0) -> Period | None:
    """Return a sheet's period or the latest, if the person fills in several of its sheets."""
    if turn.me.seat is None:
        return None
    period = (
        open_sheet(turn, sheet_id).period
        if sheet_id
        else find_latest_period(turn.session, turn.seat.cluster_id)
    )
    if period is None or period.stage.is_fixed:
        return None
    return period if len(name_fillable_sheets(turn, period)) > 1 else None


def sort_upload(
    turn: Turn,
    sheet_id: int,
    take: Callable[[], Screen],
    *,
    is_on_screen: bool,
    is_one_of_many: bool,
) -> Screen:
    """Let `take` give a file to the sheet at hand, unless it may be another unit's.

    A table that names nobody is that sheet's only if the sheet `is_on_screen`. Files that come
    together are always listed.
    """
    period = find_batch_period(turn, sheet_id)
    file = read_upload(turn, period) if period else None
    if period is None or file is None:
        return take()

    is_meant = file.sheets == [sheet_id] if file.sheets else is_on_screen
    if is_meant and not is_one_of_many:
        screen = take()
        if "workbook" not in screen.kept:
            return screen
        # If another unit's file follows this preview, both are listed.
        file.sheets = [sheet_id]
        return replace(screen, kept={**screen.kept, **view.keep_batch(period.id, [file])})

    earlier = get_files(turn, period) or [
        BatchFile(sha256=held["sha256"], name=held["name"])
        for held in get_held_files(turn.kept, sheet_id)
    ]
    if is_on_screen and not (earlier or is_one_of_many):
        if file.points is None:
            return _warn_of_name(turn, take(), file, sheet_id)
        file.sheets = [*dict.fromkeys([*file.sheets, sheet_id])]
    return _add_file(turn, period, earlier, file)


def _warn_of_name(turn: Turn, screen: Screen, file: BatchFile, sheet_id: int) -> Screen:
    named = open_sheet(turn, next(other for other in file.sheets if other != sheet_id))
    shown = open_sheet(turn, sheet_id)
    return screen.with_notice(warn_of_other_unit(named.unit_name, shown.unit_name, turn.t))


def _load_period(turn: Turn, period_id: int) -> Period:
    period = turn.session.get(Period, period_id)
    if period is None or len(name_fillable_sheets(turn, period)) <= 1:
        raise NotForYou
    return period


def get_files(turn: Turn, period: Period) -> list[BatchFile]:
    """Return the files and typed totals that wait on the card."""
    if turn.kept.get("batch") != period.id:
        return []
    return [BatchFile.model_validate_json(file) for file in turn.kept["batch_files"]]


def _find_file(files: Sequence[BatchFile], key: str) -> BatchFile:
    for file in files:
        if file.key == key:
            return file
    raise StaleCard


@on.file("batch.take", accepts={"table", "several files"})
def add_upload(turn: Turn, period_id: int) -> Screen:
    """Add a file to the list. One that cannot be read is listed too, so that it is not missed."""
    period = _load_period(turn, period_id)
    upload = turn.require_upload()
    file = read_upload(turn, period) or BatchFile(sha256=upload.sha256, name=upload.name)
    return _add_file(turn, period, get_files(turn, period), file)


def _add_file(turn: Turn, period: Period, earlier: Sequence[BatchFile], file: BatchFile) -> Screen:
    files = [*(other for other in earlier if other.key != file.key), file]
    if len(files) == 1 and file.points and len(file.sheets) != 1:
        return view.ask_unit(period.id, files, file, name_fillable_sheets(turn, period), 0, turn.t)
    return render_list(turn, period, files)


def render_list(turn: Turn, period: Period, files: Sequence[BatchFile], page: int = 0) -> Screen:
    """Read back what saving these files and totals would do."""
    opened = open_sheet(turn, min(name_fillable_sheets(turn, period)))
    state = load_sheet_status(opened, turn.now).period
    outcomes = plan_batch(turn, files)
    takes_totals = may_in_review(turn.me, period, Right.PREPARE)
    return view.render_list(state, files, outcomes, page, turn.t, takes_totals=takes_totals)


def _describe_files(turn: Turn, period_id: int) -> UnsavedInput | None:
    files = get_files(turn, _load_period(turn, period_id))
    if not files:
        return None
    sheet_ids = tuple(sheet_id for file in files for sheet_id in file.sheets)
    parts = [name_file_part(file.sha256) for file in files if not file.is_typed]
    parts += map(name_table_part, sheet_ids)
    return UnsavedInput(
        name=view.name_batch(files, turn.t),
        parts=dict.fromkeys(parts, 0),
        work=Work.SHEET,
        work_ids=sheet_ids,
        is_file=not all(file.is_typed for file in files),
    )


@on.show("batch.show", holds=_describe_files)
def show_list(turn: Turn, period_id: int, page: PageNumber = 0) -> Screen:
    """List the waiting files, each with its unit and the total that saving would leave."""
    period = _load_period(turn, period_id)
    return render_list(turn, period, get_files(turn, period), page)


@on.show("batch.whose", holds=_describe_files)
def ask_unit(turn: Turn, period_id: int, key: str, page: PageNumber = 0) -> Screen:
    """Ask whose sheet a waiting file is; of a typed total, whether to leave it out."""
    period = _load_period(turn, period_id)
    files = get_files(turn, period)
    file = _find_file(files, key)
    if file.is_typed:
        return view.ask_about_total(period_id, files, file, turn.t)
    sheets = name_fillable_sheets(turn, period) if file.points else {}
    return view.ask_unit(period_id, files, file, sheets, page, turn.t)


@on.act("batch.assign", light=True)
def assign_file(turn: Turn, period_id: int, key: str, sheet_id: int) -> Screen:
    """Give a waiting file to a sheet; with the id 0, take it off the list."""
    period = _load_period(turn, period_id)
    files = get_files(turn, period)
    file = _find_file(files, key)
    if sheet_id in name_fillable_sheets(turn, period) and not file.is_typed:
        file.sheets = [sheet_id]
    else:
        files.remove(file)
    if file.is_typed and not files:
        return show_units(turn, period_id)
    return render_list(turn, period, files)


@on.act("batch.save", returns_to="vote")
def save_batch(turn: Turn, period_id: int, checksum: str) -> Screen:
    """Save the lines that were read back with a total; other files stay on the list."""
    period = _load_period(turn, period_id)
    files = get_files(turn, period)
    outcomes = plan_batch(turn, files)
    if checksum != compute_checksum(files, outcomes):
        raise StaleCard

    left = []
    for file, outcome in zip(files, outcomes, strict=True):
        if outcome.save:
            outcome.save()
        elif not file.is_typed:
            left.append(file)

    receipt = join_lines(view.write_receipt(outcomes, turn.t), say_entry_was_last(turn, period_id))
    if left:
        return render_list(turn, period, left).with_notice(receipt)
    for file in files:
        if is_own_sheet(turn, open_sheet(turn, file.sheets[0])):
            return show_checklist(turn, file.sheets[0]).with_notice(receipt)
    return show_units(turn, period_id).with_notice(receipt)
