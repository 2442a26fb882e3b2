"""A worksheet's units of work. Each runs in one transaction and returns plain values.

A worksheet's cell is posted with a digest of the value that it showed, and is refused if it would
overwrite a different value. A transaction saves at most 400 rows, so that a long paste does not
delay a vote; only its trial, which is rolled back, takes all rows at once.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime

from bot.sending.cards import lock_or_create_card
from bot.turns.drafts import Drafts
from handlers.criteria.outline_grid import OutlineGrid
from handlers.home.draft_kinds import identify_draft
from handlers.scoring.grids.appraisal import AppraisalGrid
from handlers.scoring.grids.on_behalf import ProxyGrid
from handlers.scoring.grids.own_sheet import OwnGrid
from handlers.toolkit.grid import Column, Edit, Grid, NotSavedError, Paste, Row, Summary
from handlers.toolkit.i18n import Translator
from handlers.toolkit.route import pack, unpack
from handlers.toolkit.screen import NO_WORDS, Screen
from handlers.toolkit.turn import Turn, Upload
from models.criteria.refusals import TableChanged
from models.shared.refusals import Refusal, UnknownButton
from models.shared.stored_screen import is_encrypted

GRIDS: dict[str, type[Grid]] = {
    "grid.sheet": OwnGrid,
    "grid.proxy": ProxyGrid,
    "grid.outline": OutlineGrid,
    "grid.appraisal": AppraisalGrid,
}


@dataclass(frozen=True, slots=True, repr=False)
class WorksheetSnapshot:
    """A worksheet's summary with some or all of its rows."""

    route: str
    revision: str
    kind: type[Grid]
    columns: dict[Column, str]
    summary: Summary
    rows: list[Row]
    previous_revision: str = ""
    """After a write: a browser that showed this revision has missed nobody else's change."""
    replaced: dict[str, str] = field(default_factory=dict)
    """After a write: the stamps that the rows' cells had before, by `<row>.<cell>`."""
    deadlines: tuple[datetime, ...] = ()
    """After a write: the moments after which the revision changes by itself."""
    ticket: str = ""
    """After a write: with it, a browser that shows this revision can wait for changes."""


class RowsNotSavedError(Exception):
    """Some rows have faults, so the transaction is rolled back with all its rows."""

    def __init__(self, faults: Mapping[str, NotSavedError | Refusal]) -> None:
        super().__init__(len(faults))
        self.faults = faults


def read_route(turn: Turn, route: str) -> tuple[type[Grid], int]:
    """Return the kind of worksheet that a route names, and its subject. Raises UnknownButton."""
    return find_kind(route), replace(turn, args=unpack(route)[1]).read_number(0)


def find_kind(route: str) -> type[Grid]:
    """Return the kind of worksheet that a route names. Raises UnknownButton."""
    name, _ = unpack(route)
    if name not in GRIDS:
        raise UnknownButton
    return GRIDS[name]


def open_grid(turn: Turn, route: str, *, lock: bool = False) -> Grid:
    """Open the worksheet that a route names. Raises a Refusal if it is not the person's."""
    kind, subject_id = read_route(turn, route)
    if kind.draft_route:
        card = lock_or_create_card(turn.session, turn.chat_id)
        turn = Drafts(replace(turn, kept=card.kept), card, pack(kind.draft_route, subject_id)).turn
    return kind(turn, subject_id, lock=lock)


def take_snapshot(grid: Grid, route: str, keys: Collection[str] | None = None) -> WorksheetSnapshot:
    """Read the rows with these keys, as far as they exist; without keys, all rows."""
    revision = grid.read_revision()  # first: a change during the reading is then fetched again
    rows = [grid.read_row(key) for key in grid.list_keys() if keys is None or key in keys]
    route = pack(unpack(route)[0], grid.subject_id)
    return WorksheetSnapshot(
        route=route,
        revision=revision,
        kind=type(grid),
        columns=grid.name_columns(),
        summary=grid.summarize(),
        rows=rows,
    )


def save_edits(turn: Turn, route: str, edits: Sequence[Edit]) -> WorksheetSnapshot:
    """Store edits and return their rows. Raises RowsNotSavedError, or what `open_grid` does."""
    _outdate_card(turn)
    grid = open_grid(turn, route, lock=True)
    revision = grid.read_revision()
    if faults := grid.save_all(edits):
        raise RowsNotSavedError(faults)
    if grid.draft_route:
        _keep_draft(turn, grid)
    snapshot = take_snapshot(grid, route, grid.list_affected(edit.key for edit in edits))
    return replace(
        snapshot,
        previous_revision=revision,
        replaced=grid.replaced,
        deadlines=tuple(grid.list_deadlines()),
    )


def try_paste(turn: Turn, route: str, paste: Paste) -> tuple[dict[str, str], str]:
    """Return the fields that a paste fills, or else why one of them cannot be saved.

    It is saved to find that out, so the caller must roll back. Raises a Refusal.
    """
    grid = open_grid(turn, route, lock=True)
    if paste.cell not in grid.read_row(paste.key).cells:
        raise TableChanged
    edits = grid.fit_paste(paste)
    for key, fault in grid.save_all(edits).items():
        if isinstance(fault, Refusal) or fault.kind != "incomplete":
            return {}, f"{grid.read_row(key).code}: {explain_fault(fault, turn.t).why}"
    fields = {f"v.{x.key}.{name}": value for x in edits for name, value in x.values.items()}
    return fields, ""


def explain_fault(fault: NotSavedError | Refusal, t: Translator) -> NotSavedError:
    """Return a fault with its sentence in the reader's language."""
    return NotSavedError(fault.describe(t)) if isinstance(fault, Refusal) else fault


def attach_file(turn: Turn, route: str, key: str, upload: Upload) -> WorksheetSnapshot:
    """Add a file to a row and return the row. Raises a Refusal."""
    _outdate_card(turn)
    grid = open_grid(turn, route, lock=True)
    revision = grid.read_revision()
    grid.attach(key, upload)
    return replace(
        take_snapshot(grid, route, grid.list_affected([key])), previous_revision=revision
    )


def _outdate_card(turn: Turn) -> None:
    """Have the person's last screen drawn anew when it is next opened; it may show old totals."""
    card = lock_or_create_card(turn.session, turn.chat_id)  # locked first, as in every turn
    if card.screen and not is_encrypted(card.screen):
        card.screen = {**card.screen, "outdated": True}


def _keep_draft(turn: Turn, grid: Grid) -> None:
    card = lock_or_create_card(turn.session, turn.chat_id)
    key = pack(grid.draft_route, grid.subject_id)
    Drafts(replace(turn, kept={}), card, "").save_changes(
        Screen(NO_WORDS, route=key, kept=grid.turn.kept)
    )
    if identify_draft(card.route, card.kept) == key:
        card.kept = dict(grid.turn.kept)
    parked = card.parked or ()
    card.parked = [x for x in parked if identify_draft(x["route"], x["kept"]) != key] or None
