"""The scores on the hall screen, which follows the chair. Guests see it, so it has no evidence."""

from contextlib import suppress
from dataclasses import replace

from handlers.scoring.score_table.session_view import tabulate_items
from handlers.toolkit.i18n import Translator
from handlers.toolkit.route import get_route_name, unpack
from handlers.toolkit.screen import Screen, WideRow, WideTable
from handlers.toolkit.turn import Turn
from handlers.voting.chair_screen.back_to_chair import get_meeting_to_return_to
from models.people.refusals import NotForYou, NotYourCluster
from models.scoring.queries.score_table.scores import ScoreTable, TableRow
from models.voting.actions.conferences.hall_codes import show_in_hall

_ITEMS_SHOWN = 10
"""More cannot be read from the back of a hall."""
_UNIT_ROUTES = frozenset({"ranking.unit", "ranking.items"})
_ITEM_ROUTES = frozenset({"agreeing.correcting", "ranking.item", "ranking.history", "evidence.of"})


def follow_chair(turn: Turn, screen: Screen) -> None:
    """Show the hall the unit and item of a screen that was opened from the chair's."""
    meeting_id = get_meeting_to_return_to(turn)
    route = get_route_name(screen.route)
    if not (meeting_id and turn.person):
        return
    sheet_id = number = 0
    if route in _UNIT_ROUTES | _ITEM_ROUTES:
        _, args = unpack(screen.route)
        sheet_id = int(args[0])
        number = int(args[1]) if route in _ITEM_ROUTES else 0
    with suppress(NotForYou, NotYourCluster):  # the other offices look without steering the hall
        show_in_hall(turn.session, turn.me, meeting_id, sheet_id, number)


def tabulate_shown_items(table: ScoreTable, row: TableRow, number: int, t: Translator) -> WideTable:
    """Return the items around the marked one; without one, first those whose layers differ."""
    whole = tabulate_items(table, row, t)
    scores = list(row.items.values())
    positions = sorted(
        range(len(scores)),
        key=lambda index: abs(index + 1 - number) if number else not scores[index].differs,
    )
    rows = (
        WideRow(whole.rows[index].cells, mine=index + 1 == number)
        for index in sorted(positions[:_ITEMS_SHOWN])
    )
    return replace(whole, rows=tuple(rows))
