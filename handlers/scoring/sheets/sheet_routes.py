"""Say whether a route belongs to the sheet of the person's own unit."""

from handlers.toolkit.route import get_route_name

_AROUND_SHEET = ("sheetfiles.", "evidence.", "filing.", "workbook.show")
_FOR_REVIEWERS = ("evidence.of", "evidence.send", "evidence.all")


def is_sheet_step(route: str) -> bool:
    """Say whether a route is a step of filling in or submitting, such as an item or the check."""
    return route.startswith("sheet.")


def is_own_sheet_route(route: str) -> bool:
    """Say whether a route is a step of her sheet, or concerns its evidence, papers or workbook.

    The preview of a filled table does not count, since what she types there corrects that table.
    """
    is_around_sheet = route.startswith(_AROUND_SHEET)
    return is_sheet_step(route) or (is_around_sheet and get_route_name(route) not in _FOR_REVIEWERS)


def asks_for_item_of_file(asks: str) -> bool:
    """Say whether a screen's field takes the item under which a file is to be filed."""
    return get_route_name(asks) in ("filing.typed", "evidence.moved")


def takes_unit_totals(route: str) -> bool:
    """Say whether a route is the list at which the head types other units' totals."""
    return get_route_name(route) == "proxy.units"
