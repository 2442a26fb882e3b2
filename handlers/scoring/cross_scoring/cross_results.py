"""The points that peers have given, for those who appraise a sheet."""

from handlers.scoring.cross_scoring import cross_results_view as view
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.criteria.rules.settings import Layer
from models.people.queries.members import map_unit_names
from models.people.refusals import NotForYou
from models.scoring import access
from models.scoring.queries.cross_round import load_peer_scores
from models.scoring.queries.progress_board import load_period_sheets
from models.scoring.refusals import CrossBlind
from models.scoring.visibility import build_reader
from models.shared.refusals import UnknownButton


@on.show("cross.sheets")
def list_sheets(turn: Turn, period_id: int, page: PageNumber = 0) -> Screen:
    """List the submitted sheets that the reader appraises, once their cross-scores may be seen."""
    period = access.load_period(turn.session, turn.me, period_id)
    reader = build_reader(turn.session, turn.me, period, turn.today)
    submitted = load_period_sheets(turn.session, period).handed_in
    sheets = [sheet for sheet in submitted if reader.may_appraise(sheet)]
    if not sheets:
        raise NotForYou
    if not any(reader.sees(sheet, Layer.CROSS) for sheet in sheets):
        raise CrossBlind
    names = map_unit_names(turn.session, [sheet.unit_id for sheet in sheets], turn.today)
    rows = [(sheet.id, names[sheet.unit_id][1]) for sheet in sheets]
    return view.render_sheets(period.id, rows, turn.t, page)


@on.show("cross.results")
def show_part_scores(turn: Turn, sheet_id: int, part: int, page: PageNumber = 0) -> Screen:
    """Show a sheet's cross-scores in one of its cross-scored parts, counted from 0."""
    results = load_peer_scores(turn.session, turn.me, sheet_id, turn.today)
    parts = [group for group in results.loaded.table.parts if results.list_in_part(group.code)]
    if not 0 <= part < len(parts):
        raise UnknownButton
    return view.render_part_cross_scores(results, parts, part, page, turn.t)


@on.show("cross.result")
def show_item_scores(turn: Turn, sheet_id: int, number: int) -> Screen:
    """Show each peer's points and comment for one item."""
    results = load_peer_scores(turn.session, turn.me, sheet_id, turn.today)
    item = results.loaded.find_item_by_number(number)
    if item is None or item.code not in results.items:
        raise UnknownButton
    return view.render_peer_scores(results, results.items[item.code], turn.t)
