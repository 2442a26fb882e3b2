"""The field at which an organiser types the totals of several units. They wait in a batch.

It stands here, above the batch, because it reads the names of units.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence

from markupsafe import Markup

from handlers.intents.parsing.unit_totals import (
    UnitTotal,
    find_lone_day,
    find_lone_unit,
    parse_unit_totals,
    resembles_unit_totals,
)
from handlers.scoring.sheets.batch.batch import get_files, render_list
from handlers.scoring.sheets.batch.files import BatchFile, make_typed_total
from handlers.scoring.sheets.on_behalf.proxy import review_draft, show_units
from handlers.toolkit import on
from handlers.toolkit.field_kinds import OwnDraft
from handlers.toolkit.screen import Screen, join_lines
from handlers.toolkit.turn import Turn
from models.people.access import Right
from models.people.queries.members import MemberUnit, list_member_units, load_units
from models.scoring import access
from models.scoring.queries.progress_board import list_sheets
from models.scoring.refusals import UnitHasNoSheet
from models.scoring.rules.totals_only import WHOLE
from models.scoring.tables import Period
from models.shared.refusals import Refusal


def _is_for_field(turn: Turn, period_id: int) -> bool:
    """Say whether a text gives totals, so that it is not taken for a request about a unit."""
    if "?" in turn.text:
        return False
    try:
        period = access.load_period(turn.session, turn.me, period_id, Right.PREPARE)
    except Refusal:
        return False
    units = _list_units(turn, period)
    if resembles_unit_totals(turn.text, units):
        return True
    if not get_files(turn, period) and find_lone_unit(turn.text, units):
        return True
    try:
        return bool(_read_totals(turn, period, units))
    except Refusal:
        return False


@on.text("batch.typed", kind=OwnDraft(claims=_is_for_field, leaves_numbers=True))
def add_typed_totals(turn: Turn, period_id: int) -> Screen:
    """Add totals to the list that is read back, or correct them there; a name alone is chosen."""
    period = access.load_period(turn.session, turn.me, period_id, Right.PREPARE)
    units = _list_units(turn, period)
    sheet_ids = _map_sheet_ids(turn, period)
    files = get_files(turn, period)
    chosen = find_lone_unit(turn.text, units)
    if chosen in sheet_ids and not files:
        return review_draft(turn, sheet_ids[chosen])

    names = {unit.unit_id: unit.short_name for unit in units}
    refused = defaultdict[Markup, list[str]](list)
    for total in _read_totals(turn, period, units):
        try:
            files = _put_total(turn, files, sheet_ids.get(total.unit_id), total)
        except Refusal as refusal:
            refused[refusal.describe(turn.t)].append(names[total.unit_id])

    screen = render_list(turn, period, files) if files else show_units(turn, period_id)
    return screen.with_notice(_describe_refused(turn, refused)) if refused else screen


def _map_sheet_ids(turn: Turn, period: Period) -> dict[int, int]:
    return {sheet.unit_id: sheet.id for sheet in list_sheets(turn.session, period)}


def _list_units(turn: Turn, period: Period) -> list[MemberUnit]:
    """List all units, so that the name of one which owes nothing is not taken for another's."""
    members = list_member_units(turn.session, period.cluster_id, turn.today)
    unit_ids = {*_map_sheet_ids(turn, period), *(unit.unit_id for unit in members)}
    return load_units(turn.session, sorted(unit_ids), turn.today)


def _read_totals(turn: Turn, period: Period, units: Sequence[MemberUnit]) -> list[UnitTotal]:
    """Return the text's totals; for a day alone, the waiting totals with that day."""
    waiting = {x.sheets[0]: x.points for x in get_files(turn, period) if x.is_typed and x.points}
    is_about_waiting = waiting and not resembles_unit_totals(turn.text, units)
    day = find_lone_day(turn.text, turn.today) if is_about_waiting else None
    if day is None:
        return parse_unit_totals(turn.text, units, turn.today)
    return [
        UnitTotal(unit_id, f"{waiting[sheet_id].totals[WHOLE]:f}", day)
        for unit_id, sheet_id in _map_sheet_ids(turn, period).items()
        if sheet_id in waiting
    ]


def _put_total(
    turn: Turn, files: Sequence[BatchFile], sheet_id: int | None, total: UnitTotal
) -> list[BatchFile]:
    """Add a total, or put it in place of the unit's earlier one, whose day stays. May refuse."""
    if sheet_id is None:
        raise UnitHasNoSheet
    earlier = next((file for file in files if file.is_typed and file.sheets == [sheet_id]), None)
    earlier_day = earlier.points.received_on if earlier and earlier.points else None
    typed = make_typed_total(turn, sheet_id, total.figure, total.day or earlier_day)
    if earlier is None:
        return [*files, typed]
    return [typed if file is earlier else file for file in files]


def _describe_refused(turn: Turn, refused: Mapping[Markup, Sequence[str]]) -> Markup:
    lines = (
        turn.t("⚠️ Not taken for %(units)s: %(reason)s", units=", ".join(names), reason=reason)
        for reason, names in refused.items()
    )
    return join_lines(*lines)
