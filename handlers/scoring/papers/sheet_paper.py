"""A unit's self-score sheet as a paper that its head can sign (*bảng tự chấm điểm*)."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime

from markupsafe import Markup

from handlers.criteria.kinds.view import format_unit_suffix
from handlers.documents.paper.letterhead import Letterhead, format_letterhead
from handlers.documents.paper.typesetting import Data, break_long_words, typeset_pdf, unescape_text
from handlers.scoring.papers.score_table_words import format_maximum_points
from handlers.scoring.papers.sheet_picture import describe_state, list_submission_details
from handlers.scoring.wording.item_view import format_answer
from handlers.toolkit.formatting import period_of
from handlers.toolkit.i18n import Translator
from models.criteria.rules.table import Group, Item, walk_tree
from models.scoring.queries.sheets.sheet import ItemState, SheetDetails
from models.shared.dates import get_local_date
from models.shared.points import ZERO

NONE = "–"
MAX_NOTE_WORD_LENGTH = 13
"""Characters that fit the column of remarks, which is narrow."""


def build_sheet_pdf(
    view: SheetDetails, t: Translator, now: datetime, head: Letterhead | None = None
) -> bytes:
    """Build the sheet as an A4 PDF. Without `head`, the letterhead names only the unit."""
    return typeset_pdf("sheet_paper.typ", build_sheet_paper_data(view, t, now, head), now)


def build_sheet_paper_data(
    view: SheetDetails, t: Translator, now: datetime, head: Letterhead | None = None
) -> Data:
    """Return the contents of the sheet's paper as text, for its template."""
    issuing = head or Letterhead(view.status.unit_name)
    # Nobody has recorded when a unit signed the sheet that somebody else entered for it.
    if view.receipt and issuing.dated is None and not view.status.proxy:
        issuing = replace(issuing, dated=get_local_date(view.receipt.at))
    period = unescape_text(period_of(view.status.period, t))
    return {
        "lang": t.locale,
        "head": format_letterhead(issuing, t),
        "title": t("SELF-SCORE SHEET"),
        "about": f"{period} · {view.status.period.cluster_name}",
        "lines": _list_introduction(view, t),
        "columns": [
            t("Code"),
            t("Content"),
            t("Max."),
            t("Result, grounds"),
            t("Self-scored"),
            t("Remarks"),
        ],
        "rows": [row for part in view.loaded.table.parts for row in _list_part_rows(view, part, t)],
        "sums": _list_totals(view, t),
        "notes": _list_notes(view, t),
        "signers": [
            {"for": "", "as": t("PREPARED BY"), "name": ""},
            {"for": "", "as": t("HEAD OF THE UNIT"), "name": issuing.head},
        ],
        "edition": _describe_edition(view, t, now),
    }


def _describe_edition(view: SheetDetails, t: Translator, now: datetime) -> str:
    """Say when the paper was drawn up, and the sheet's state at that time."""
    drawn = unescape_text(t("drawn up at %(when)s", when=t.moment(now)))
    return f"{describe_state(view, t)} · {drawn}"


def _list_introduction(view: SheetDetails, t: Translator) -> list[Data]:
    table = view.loaded.table
    lines: list[Data] = [
        {"label": t("Unit"), "words": view.status.unit_name},
        {"label": t("Criteria"), "words": t.pick(table.title_vi, table.title_en)},
        {"label": t("State"), "words": describe_state(view, t)},
    ]
    if view.receipt:
        lines.append({"label": t("Received"), "words": ", ".join(list_submission_details(view, t))})
    return lines


def _list_part_rows(view: SheetDetails, part: Group, t: Translator) -> Iterator[Data]:
    points = t.points(view.totals.by_part[part.code])
    yield _build_heading("part", part, points, t)
    if part.code in view.items:  # only its total is known
        return
    for node in walk_tree(part.children):
        if isinstance(node, Item):
            yield _build_item_row(view, view.items[node.code], t)
        else:
            total = view.totals.by_group.get(node.code)
            yield _build_heading("group", node, "" if total is None else t.points(total), t)


def _build_heading(kind: str, node: Group, points: str, t: Translator) -> Data:
    return {
        "kind": kind,
        "code": node.label,
        "name": t.pick(node.name_vi, node.name_en),
        "max": format_maximum_points(node, t),
        "points": points,
    }


def _build_item_row(view: SheetDetails, state: ItemState, t: Translator) -> Data:
    item = state.item
    working = view.totals.workings[item.code]
    pending = unescape_text(t("calculated later"))
    return {
        "kind": "item",
        "code": item.label,
        "name": t.pick(item.name_vi, item.name_en),
        "max": format_maximum_points(item, t),
        "result": _format_result(state, t),
        "points": pending if working.pending else _format_points(state, t),
        "note": break_long_words(state.note, MAX_NOTE_WORD_LENGTH),
    }


def _format_points(state: ItemState, t: Translator) -> str:
    if state.points is None or state.not_assigned or (state.answer and state.answer.not_assigned):
        return NONE
    return t.points(state.points)


def _format_result(state: ItemState, t: Translator) -> str:
    """Format the unit's answer, with the target against which it is measured."""
    if state.not_assigned:
        return unescape_text(t("target not assigned"))
    if state.answer is None:
        return NONE
    phrases = [format_answer(state.item, state.answer, t)]
    if state.target is not None and not state.answer.not_assigned:
        target = Markup("{}{}").format(t.points(state.target), format_unit_suffix(state.item))
        phrases.append(t("target %(target)s", target=target))
    return unescape_text(Markup("; ").join(phrases))


def _list_totals(view: SheetDetails, t: Translator) -> list[Data]:
    totals = view.totals
    rows: list[Data] = []
    if totals.rescaled_base != totals.base:
        name = t(
            "Parts converted to the scale (%(base)s of %(assigned)s assigned)",
            base=t.points(totals.base),
            assigned=t.points(totals.assigned_max),
        )
        rows.append({"name": name, "points": t.points(totals.rescaled_base)})
    late = totals.final - view.points
    if late > ZERO:
        days = view.status.late_days
        name = t.n("Taken off for %(count)s day late", "Taken off for %(count)s days late", days)
        rows.append({"name": name, "points": f"−{t.points(late)}"})
    return [*rows, {"name": t("TOTAL"), "points": t.points(view.points)}]


def _list_notes(view: SheetDetails, t: Translator) -> list[str]:
    if not view.totals.pending:
        return []
    sentence = t.n(
        "%(count)s item is computed for the whole cluster after the deadline.",
        "%(count)s items are computed for the whole cluster after the deadline.",
        len(view.totals.pending),
    )
    return [unescape_text(sentence)]
