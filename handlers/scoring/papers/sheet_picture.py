"""A unit's self-score sheet at a glance, as a picture for the chat: parts and their groups.

Single items would be too small to read in a chat; the paper and the workbook have them.
"""

from datetime import datetime
from decimal import Decimal

from handlers.documents.paper.typesetting import Data, typeset_png, unescape_text
from handlers.scoring.wording.proxy_words import describe_proxy
from handlers.toolkit.formatting import format_standard_points, period_of
from handlers.toolkit.i18n import Translator
from models.criteria.rules.table import Group, Item
from models.scoring.queries.sheets.sheet import SheetDetails
from models.scoring.tables import SheetState
from models.shared.points import ZERO

MAX_CODES_SHOWN = 8
"""Codes of missing items that are written out."""
PERCENT = 100


def render_sheet_picture(view: SheetDetails, t: Translator, now: datetime) -> bytes:
    """Draw a summary of the sheet as a PNG, 1080 pixels wide."""
    return typeset_png("sheet_picture.typ", build_sheet_picture_data(view, t, now))


def build_sheet_picture_data(view: SheetDetails, t: Translator, now: datetime) -> Data:
    """Return the contents of the sheet's picture as text, for its template."""
    status = view.status
    return {
        "lang": t.locale,
        "title": t("SELF-SCORE SHEET"),
        "unit": status.unit_name,
        "subtitle": f"{status.period.cluster_name} · {unescape_text(period_of(status.period, t))}",
        "state": describe_state(view, t),
        "about": list_submission_details(view, t),
        "points": t.points(view.points),
        "points_word": t("points"),
        "parts": [_build_part(view, part, t) for part in view.loaded.table.parts],
        "edition": t("drawn up at %(when)s", when=t.moment(now)),
    }


def describe_state(view: SheetDetails, t: Translator) -> str:
    """Say that the sheet is submitted, or else how many of its items are answered."""
    status = view.status
    if status.state == SheetState.SUBMITTED:
        return unescape_text(t("Submitted"))
    return unescape_text(
        t("Draft: %(done)s/%(all)s items", done=status.answered, all=status.countable)
    )


def list_submission_details(view: SheetDetails, t: Translator) -> list[str]:
    """List the receipt of a submitted sheet, or else its deadline, and any days of lateness."""
    status = view.status
    receipt = view.receipt
    lines = [t("Deadline %(when)s", when=t.moment(status.due_at))]
    if receipt:
        lines = [
            t("Receipt %(receipt)s", receipt=receipt.receipt),
            describe_proxy(
                status.proxy, t, totals_only=view.totals_only, table=view.loaded.table
            ).rstrip(".")
            if status.proxy
            else t("%(when)s, %(by)s", when=t.moment(receipt.at), by=receipt.by),
        ]
    if status.late_days:
        lines.append(t.n("%(count)s day late", "%(count)s days late", status.late_days))
    return list(map(unescape_text, lines))


def _build_part(view: SheetDetails, part: Group, t: Translator) -> Data:
    table = view.loaded.table
    is_extra = part in (table.bonus, table.deductions)
    sign = "+" if part is table.bonus else "−"
    points = view.totals.by_part[part.code]
    return {
        "name": f"{part.label}. {t.pick(part.name_vi, part.name_en)}",
        "points": (sign if is_extra and points else "") + t.points(points),
        "max": f" / {format_standard_points(part, t)}",
        "rows": []
        if is_extra or part.code in view.items
        else [_build_group_row(view, child, t) for child in part.children],
        "missing": _describe_missing(view, part, t),
    }


def _build_group_row(view: SheetDetails, node: Group | Item, t: Translator) -> Data:
    points = _sum_points(view, node)
    return {
        "name": f"{node.label}. {t.pick(node.name_vi, node.name_en)}",
        "points": t.points(points),
        "max": f" / {format_standard_points(node, t)}",
        "share": int(max(points, ZERO) * PERCENT / node.max) if node.max else 0,
    }


def _sum_points(view: SheetDetails, node: Group | Item) -> Decimal:
    workings = view.totals.workings
    if isinstance(node, Item):
        return workings[node.code].points or ZERO
    return view.totals.sum_group(node)


def _describe_missing(view: SheetDetails, part: Group, t: Translator) -> str:
    codes = [item.label for item in part.items if item.code in view.totals.missing]
    if not codes:
        return ""
    listed = ", ".join(codes[:MAX_CODES_SHOWN])
    if len(codes) > MAX_CODES_SHOWN:
        listed += " …"
    sentence = t.n(
        "%(count)s item without an answer: %(codes)s",
        "%(count)s items without an answer: %(codes)s",
        len(codes),
        codes=listed,
    )
    return unescape_text(sentence)
