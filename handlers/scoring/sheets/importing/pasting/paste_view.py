"""What a preview says of a pasted table: how much was read, and what is missing or in doubt."""

from collections.abc import Collection, Sequence
from itertools import groupby

from markupsafe import Markup

from handlers.scoring.sheets.importing.pasting.kept_paste import KeptPaste
from handlers.scoring.wording.item_points import format_item_points
from handlers.toolkit.formatting import cite_item
from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import to_plain_text
from models.criteria.rules.table import CriteriaTable
from models.scoring.queries.sheets.sheet import SheetDetails
from models.scoring.refusals import ColumnNeeded

_LIST_SHOWN = 300
_ANSWERS_SHOWN = 6
"""More answers are named without their points."""


def count_read_items(table: CriteriaTable, unread: Collection[str], t: Translator) -> Markup:
    """Say for how many items a paste has points. Bonuses and deductions need none."""
    read = table.standard_codes.difference(unread)
    return t("%(done)s/%(all)s items read", done=len(read), all=len(table.standard_codes))


def name_open_items(
    view: SheetDetails, unread: Collection[str], paste: KeptPaste, t: Translator
) -> Markup:
    """Name the items that have points neither in the paste nor in the sheet; nothing if none.

    The advice depends on the cause: pasting the same table again brings no row that was lost.
    """
    if paste.is_doubtful:
        return ColumnNeeded().describe(t)
    missing = set(unread).intersection(view.totals.missing)
    lost = missing.difference(paste.rest_codes, paste.blank_codes)
    is_only_top = paste.rest_until and view.loaded.table.standard_codes <= {*paste.rest_codes}
    if len(unread) == len(view.items) and not is_only_top:
        return t(
            "No self-scores were found. Please copy only the column “Self-score” and paste it here."
        )
    if not missing:
        return Markup()

    codes = _name_items(view, missing, t)
    if lost and paste.stretches:
        return t(
            "Still missing: %(codes)s. Please copy only the column “Self-score” and paste it here.",
            codes=codes,
        )
    if missing.intersection(paste.rest_codes).difference(paste.blank_codes):
        return t("Still missing: %(codes)s. You can paste the rest now.", codes=codes)
    item = next(state.item for code, state in view.items.items() if code in missing)
    example = t("%(code)s=%(points)s points", code=item.label, points=t.points(item.max))
    return t(
        "Still missing: %(codes)s. Send their points, such as %(example)s.",
        codes=codes,
        example=example,
    )


def name_staying_answers(view: SheetDetails, unread: Collection[str], t: Translator) -> Markup:
    """Name the saved answers that stay, because the paste has nothing in their place."""
    staying = {
        code: state.points for code, state in view.items.items() if code in unread and state.answer
    }
    if not staying:
        return Markup()
    named = _name_items(view, staying, t)
    if len(staying) <= _ANSWERS_SHOWN:
        named = ", ".join(
            item.label + ("" if points is None else f" ({format_item_points(item, points, t)})")
            for item, points in ((view.items[code].item, x) for code, x in staying.items())
        )
    return t("Not in the paste, so the saved points stay: %(items)s.", items=named)


def name_open_extras(view: SheetDetails, unread: Collection[str], t: Translator) -> Markup:
    """Name the bonuses and deductions that have no points; nothing if all have some."""
    extras = set(unread).difference(view.loaded.table.standard_codes)
    blank = {code for code in extras if not view.items[code].answer}
    if not blank:
        return Markup()
    return t("No bonus or deduction was read for %(codes)s.", codes=_name_items(view, blank, t))


def _name_items(view: SheetDetails, codes: Collection[str], t: Translator) -> str:
    runs = groupby(view.items, lambda code: code in codes)
    names = (
        _name_run([view.items[code].item.label for code in run], t)
        for is_named, run in runs
        if is_named
    )
    return to_plain_text(cite_item(", ".join(names), t), _LIST_SHOWN)


def _name_run(codes: Sequence[str], t: Translator) -> str:
    if not codes[2:]:
        return ", ".join(codes)
    return t("items %(first)s to %(last)s", first=codes[0], last=codes[-1])


def explain_pasting_as_text(view: SheetDetails, t: Translator, *, by_zalo: bool) -> Markup:
    """Say on an empty sheet what to do if Excel's cells came as a picture; nothing on any other."""
    if view.status.answered or not view.status.editable:
        return Markup()
    if by_zalo:
        return t("If it is your table from Excel, paste it again and choose “Gửi dạng chữ”.")
    return t("If it is your table from Excel, paste it again and press Esc to send it as text.")


def offer_pasting(view: SheetDetails, t: Translator, *, takes_files: bool) -> Markup:
    """Say on an empty sheet that its table can be pasted; nothing on any other."""
    if view.status.answered or not view.status.editable:
        return Markup()
    if takes_files:
        return t("You can also send or paste a Word or Excel table with its “Self-score” column.")
    return t("If you have scored in Word or Excel, paste the table or its column of points here.")
