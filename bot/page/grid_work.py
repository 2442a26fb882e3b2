"""A worksheet's units of work. Each runs in one transaction and returns plain values."""

from collections.abc import Collection
from dataclasses import dataclass, field, replace

from bot.sending.cards import lock_or_create_card
from bot.turns.drafts import Drafts
from handlers.criteria.outline_grid import OutlineGrid
from handlers.grid import Column, Edit, Grid, Row, Summary
from handlers.home.drafts import identify_draft
from handlers.route import pack, unpack
from handlers.scoring.grids.appraised import AppraisalGrid
from handlers.scoring.grids.on_behalf import ProxyGrid
from handlers.scoring.grids.own import OwnGrid
from handlers.screen import NO_WORDS, Screen
from handlers.turn import Turn, Upload
from models.shared.refusals import UnknownButton

GRIDS: dict[str, type[Grid]] = {
    "grid.sheet": OwnGrid,
    "grid.proxy": ProxyGrid,
    "grid.outline": OutlineGrid,
    "grid.appraisal": AppraisalGrid,
}


@dataclass(frozen=True, slots=True, repr=False)
class Snapshot:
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
    """After a write: the stamps that the row's cells had before, by `<row>.<cell>`."""


def open_grid(turn: Turn, route: str, *, lock: bool = False) -> Grid:
    """Open the worksheet that a route names. Raises a Refusal if it is not the person's."""
    name, args = unpack(route)
    if name not in GRIDS:
        raise UnknownButton
    kind, subject_id = GRIDS[name], replace(turn, args=args).number(0)
    if kind.draft_route:
        card = lock_or_create_card(turn.session, turn.chat_id)
        turn = Drafts(replace(turn, kept=card.kept), card, pack(kind.draft_route, subject_id)).turn
    return kind(turn, subject_id, lock=lock)


def take_snapshot(grid: Grid, route: str, keys: Collection[str] | None = None) -> Snapshot:
    """Read the rows with these keys, as far as they exist; without keys, all rows."""
    revision = grid.read_revision()  # first: a change during the reading is then fetched again
    rows = [grid.read_row(key) for key in grid.list_keys() if keys is None or key in keys]
    route = pack(unpack(route)[0], grid.subject_id)
    return Snapshot(route, revision, type(grid), grid.name_columns(), grid.summarize(), rows)


def save_edit(turn: Turn, route: str, edit: Edit) -> Snapshot:
    """Store an edit and return its row. Raises NotSavedError or a Refusal."""
    _outdate_card(turn)
    grid = open_grid(turn, route, lock=True)
    revision, cells = grid.read_revision(), grid.read_row(edit.key).cells
    grid.save(edit)
    if grid.draft_route:
        _keep_draft(turn, grid)
    replaced = {f"{edit.key}.{name}": cell.stamp for name, cell in cells.items()}
    snapshot = take_snapshot(grid, route, {edit.key})
    return replace(snapshot, previous_revision=revision, replaced=replaced)


def attach_file(turn: Turn, route: str, key: str, upload: Upload) -> Snapshot:
    """Add a file to a row and return the row. Raises a Refusal."""
    _outdate_card(turn)
    grid = open_grid(turn, route, lock=True)
    revision = grid.read_revision()
    grid.attach(key, upload)
    return replace(take_snapshot(grid, route, {key}), previous_revision=revision)


def _outdate_card(turn: Turn) -> None:
    """Have the person's last screen drawn anew when it is next opened; it may show old totals."""
    card = lock_or_create_card(turn.session, turn.chat_id)  # locked first, as in every turn
    if card.screen and "veiled" not in card.screen:
        card.screen = {**card.screen, "outdated": True}


def _keep_draft(turn: Turn, grid: Grid) -> None:
    card, key = (
        lock_or_create_card(turn.session, turn.chat_id),
        pack(grid.draft_route, grid.subject_id),
    )
    Drafts(replace(turn, kept={}), card, "").save_changes(
        Screen(NO_WORDS, route=key, kept=grid.turn.kept)
    )
    if identify_draft(card.route, card.kept) == key:
        card.kept = dict(grid.turn.kept)
    parked = card.parked or ()
    card.parked = [x for x in parked if identify_draft(x["route"], x["kept"]) != key] or None
