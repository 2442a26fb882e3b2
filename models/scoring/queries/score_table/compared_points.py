"""The points of the items that compare all units."""

from decimal import Decimal

from models.criteria.rules.kinds.rule import Compared
from models.criteria.rules.table import Item
from models.scoring.queries.progress_board import PeriodSheets


def map_compared_points(sheets: PeriodSheets) -> dict[int, dict[str, str]]:
    """Compare the submitted sheets, and map each unit's id to what `Sheet.computed` should hold."""
    computed: dict[int, dict[str, str]] = {sheet.unit_id: {} for sheet in sheets.handed_in}
    for item in sheets.loaded.items.values():
        if isinstance(item.rule, Compared):
            for unit_id, points in _compare_units(sheets, item, item.rule).items():
                computed[unit_id][item.code] = str(points)
    return computed


def _compare_units(sheets: PeriodSheets, item: Item, rule: Compared) -> dict[int, Decimal]:
    answers = {
        sheet.unit_id: sheets.get_answers(sheet)[item.code]
        for sheet in sheets.handed_in
        if item.code in sheets.get_answers(sheet) and item.code not in sheets.get_unproven(sheet)
    }
    return dict(rule.compare(item, answers, sheets.map_targets(item.code)))
