"""Read a file or a typed total of a batch, and work out what saving it would do to its sheet."""

from collections import Counter
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from hashlib import sha256

from pydantic import BaseModel

from handlers.criteria.sheetbook.file import OpenedWorkbook
from handlers.criteria.sheetbook.layout import compute_sheet_stamp
from handlers.scoring.sheets.importing.filled_table import (
    compare_filled_table_to_sheet,
    find_workbook,
    list_named_units,
    read_filled_table,
    sum_changed_sheet,
)
from handlers.scoring.sheets.importing.filled_table_view import describe_mismatched_totals
from handlers.scoring.sheets.loading import load_sheet
from handlers.scoring.sheets.on_behalf import proxy
from handlers.scoring.sheets.on_behalf.proxy_draft import ProxyDraft
from handlers.scoring.sheets.submitting.submission_view import describe_lateness
from handlers.toolkit.turn import Turn
from models.criteria.rules.items import read_points
from models.people.access import Right, list_own_unit_ids, may_in_review
from models.people.queries.members import map_unit_names
from models.scoring import access
from models.scoring.access import OpenSheet
from models.scoring.actions.sheets.proxy import enter_sheet
from models.scoring.actions.sheets.sheet import WantedEntry, apply_workbook
from models.scoring.actions.sheets.sheet_files import attach_files
from models.scoring.queries.progress_board import find_sheet_id, list_sheets
from models.scoring.queries.sheets.sheet import load_sheet_table
from models.scoring.refusals import NoSelfScores, NoWorkbookChanges, OldWorkbook, ProxyChanged
from models.scoring.rules.filled_table import FilledTable
from models.scoring.rules.sheet_papers import ORIGINAL
from models.scoring.rules.totals_only import WHOLE, list_scorable
from models.scoring.tables import Period
from models.shared.refusals import Refusal


class BatchFile(BaseModel):
    """A file that waits in a batch, or a total that was typed in its place; the card stores it."""

    sha256: str
    """Empty for a typed total."""
    name: str
    sheets: list[int] = []
    """The sheets that it may be. Unless there is exactly one, its sender is asked."""
    points: ProxyDraft | None = None
    """None if they can be read only on the unit's own screen, or not at all."""

    @property
    def is_typed(self) -> bool:
        """Whether it is only a total, whose unit was named with it."""
        return not self.sha256

    @property
    def key(self) -> str:
        """What buttons call it. Two units may send the same content under different names."""
        return sha256(f"{self.sha256 or self.sheets}{self.name}".encode()).hexdigest()[:12]


@dataclass(frozen=True, slots=True)
class Outcome:
    """What confirming the list would do with a file."""

    unit: str = ""
    total: Decimal | None = None
    note: str = ""
    received_on: date | None = None
    lateness: str = ""
    is_correction: bool = False
    doubts: Sequence[str] = ()
    """The items and rows whose points were not taken, or do not add up."""
    version: str = ""
    """That of the sheet which would be changed."""
    save: Callable[[], None] | None = None
    """None if the file is left out; the note then says why."""


def name_fillable_sheets(turn: Turn, period: Period) -> dict[int, str]:
    """Name by their ids the sheets of the person's units; for an organiser, those of all units."""
    own = list_own_unit_ids(turn.me.add_period_seats(period.id), period.cluster_id)
    is_organiser = may_in_review(turn.me, period, Right.PREPARE)
    sheets = [x for x in list_sheets(turn.session, period) if is_organiser or x.unit_id in own]
    names = map_unit_names(turn.session, [sheet.unit_id for sheet in sheets], turn.today)
    return {sheet.id: names[sheet.unit_id][1] for sheet in sheets}


def read_upload(turn: Turn, period: Period) -> BatchFile | None:
    """Read the uploaded file's points and whom it names; None if it is no sheet of the period."""
    upload = turn.require_upload()
    sheets = name_fillable_sheets(turn, period)
    if upload.kind == "image" or not sheets:
        return None

    opened = open_sheet(turn, min(sheets))
    table = load_sheet_table(turn.session, opened, draft=True).table
    try:
        if book := find_workbook(turn, upload):
            return _read_workbook(turn, book) if book.sheet_id in sheets else None
        filled = turn.parse(read_filled_table, upload.content, upload.kind, table)
    except Refusal:
        return None

    file = BatchFile(sha256=upload.sha256, name=upload.name)
    for unit in list_named_units(turn, period.cluster_id, period.year, filled):
        if sheet_id := find_sheet_id(turn.session, period.id, unit.unit_id):
            file.sheets.append(sheet_id)
    if not filled.rivals:
        file.points = ProxyDraft(
            sheet_id=0, seen=0, criteria=opened.content_hash, received_on=turn.today
        )
        file.points.take_table(filled, turn.t)
    return file


def _read_workbook(turn: Turn, book: OpenedWorkbook) -> BatchFile:
    upload = turn.require_upload()
    file = BatchFile(sha256=upload.sha256, name=upload.name, sheets=[book.sheet_id])
    # Her own workbook may conflict with a colleague's changes, which only its preview shows.
    if not is_own_sheet(turn, open_sheet(turn, book.sheet_id)):
        opened, draft = proxy.open_draft(replace(turn, kept={}), book.sheet_id)
        proxy.read_workbook_into_draft(turn, opened, draft, book)
        file.points = draft
    return file


def make_typed_total(turn: Turn, sheet_id: int, figure: str, day: date | None) -> BatchFile:
    """Return a total for another unit's sheet. Without a day, that of its entry stays, or today.

    Raises what `load_proxy_sheet`, `read_points` and `preview_sheet` raise.
    """
    opened, draft = proxy.open_draft(replace(turn, kept={}), sheet_id)
    table = load_sheet_table(turn.session, opened, draft=True).table
    draft.clear_points()
    draft.put(table, WHOLE, read_points(list_scorable(table)[WHOLE], figure))
    draft.received_on = day or draft.received_on
    proxy.preview_draft(turn, opened, draft)
    return BatchFile(sha256="", name=opened.unit_name, sheets=[sheet_id], points=draft)


def open_sheet(turn: Turn, sheet_id: int) -> OpenSheet:
    """Load a sheet of one of the person's clusters, to learn its unit and period."""
    return access.load_any_sheet(turn.session, turn.me, sheet_id, turn.today)


def is_own_sheet(turn: Turn, opened: OpenSheet) -> bool:
    """Say whether the person represents the sheet's unit."""
    return access.is_own_sheet(turn.me, opened)


def plan_batch(turn: Turn, files: Sequence[BatchFile]) -> list[Outcome]:
    """Return each file's outcome, without saving anything."""
    claims = Counter(file.sheets[0] for file in files if file.points and len(file.sheets) == 1)
    return [_plan_file(turn, file, claims) for file in files]


def compute_checksum(files: Sequence[BatchFile], outcomes: Sequence[Outcome]) -> str:
    """Return a digest for the save button, so that only what was read back is saved."""
    shown = [
        (file.sha256, file.sheets, outcome.total, outcome.received_on, outcome.version)
        for file, outcome in zip(files, outcomes, strict=True)
    ]
    return sha256(repr(shown).encode()).hexdigest()[:12]


def _plan_file(turn: Turn, file: BatchFile, claims: Counter[int]) -> Outcome:
    t = turn.t
    if file.points is None:
        return Outcome(
            note=t("No points were imported. Open the unit's sheet and send this file there.")
        )
    if len(file.sheets) != 1:
        return Outcome(note=t("Choose this line to say whose it is."))

    opened = open_sheet(turn, file.sheets[0])
    if claims[opened.sheet.id] > 1:
        return Outcome(opened.unit_name, note=t("This unit is listed twice; keep only one line."))
    if file.points.criteria != opened.content_hash:
        outdated = ProxyChanged() if file.is_typed else OldWorkbook()
        return Outcome(opened.unit_name, note=outdated.describe(t))

    plan = _plan_own_draft if is_own_sheet(turn, opened) and not file.is_typed else _plan_entry
    try:
        return plan(turn, opened.sheet.id, file, file.points)
    except Refusal as refusal:
        return Outcome(opened.unit_name, note=refusal.describe(t))


def _plan_own_draft(turn: Turn, sheet_id: int, file: BatchFile, points: ProxyDraft) -> Outcome:
    sheet = load_sheet(turn, sheet_id)
    if not sheet.status.editable:
        return Outcome(sheet.status.unit_name, note=turn.t("This sheet cannot be changed now."))
    filled = FilledTable(points.answers, points.totals, notes=points.notes)
    changes, warnings = compare_filled_table_to_sheet(filled, sheet, turn.t)
    if not changes:
        raise NoWorkbookChanges
    stamp = compute_sheet_stamp(sheet)

    def save() -> None:
        wanted = {change.code: WantedEntry(change.new, change.note_new) for change in changes}
        apply_workbook(turn.session, turn.me, sheet_id, wanted, stamp, turn.now)
        attach_files(turn.session, turn.me, sheet_id, {file.sha256: file.name}, turn.now, ORIGINAL)

    return Outcome(
        unit=sheet.status.unit_name,
        total=sum_changed_sheet(turn, sheet, changes),
        note=turn.t("Your own unit: saved as a draft, which you still need to submit."),
        doubts=[sheet.loaded.table.get_label(x) for x in (*points.warnings, *dict(warnings))],
        version=stamp,
        save=save,
    )


def _plan_entry(turn: Turn, sheet_id: int, file: BatchFile, points: ProxyDraft) -> Outcome:
    t = turn.t
    opened, saved = proxy.open_draft(replace(turn, kept={}), sheet_id)
    table = load_sheet_table(turn.session, opened, draft=True).table
    draft = points.model_copy()
    draft.files = dict(saved.files)
    if not file.is_typed:
        draft.received_on = saved.received_on
        draft.files[file.sha256] = file.name
    received = proxy.convert_draft(table, draft)
    if not received.answers:
        raise NoSelfScores

    preview = proxy.preview_draft(turn, opened, draft)
    mismatches = dict(describe_mismatched_totals(table, received.answers, draft.totals, t))
    note = ""
    if opened.entry:
        note = t(
            "Replaces the %(points)s points entered before.", points=t.points(opened.sheet.points)
        )
    return Outcome(
        unit=opened.unit_name,
        total=preview.points,
        note=note,
        received_on=draft.received_on,
        lateness=describe_lateness(preview.status, t),
        is_correction=opened.entry is not None,
        doubts=[
            table.get_label(x) for x in (*draft.warnings, *preview.totals.missing, *mismatches)
        ],
        version=str(saved.seen),
        save=lambda: enter_sheet(turn.session, turn.me, sheet_id, received, saved.seen, turn.now),
    )
