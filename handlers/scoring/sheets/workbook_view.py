"""The sheet as a workbook: how it goes there and back, and what one that came back would change."""

from collections.abc import Sequence
from dataclasses import dataclass

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.paging import paged
from handlers.route import pack
from handlers.scoring.sheetbook.reading import Change
from handlers.scoring.sheets.item_view import answer_words
from handlers.screen import Button, Rows, Screen, blocks, button, lines, to_plain_text
from handlers.words import bold, sheet_title, sheet_topic, small
from models.criteria.rules.answers import Answer
from models.criteria.rules.items import work_out
from models.criteria.rules.kinds import ADDED
from models.criteria.rules.table import Item
from models.scoring.queries.sheet import SheetView

ON_A_PAGE = 12
"""Lines of a preview on one screen: the longest still fit a message."""
SAID = 60
"""Characters of an answer or a note in a preview."""


@dataclass(frozen=True, slots=True)
class Fault:
    """A wrong cell: where, of which item, and why, in words."""

    cell: str
    code: str
    why: str


@dataclass(frozen=True, slots=True)
class Preview:
    """What a workbook would change in the sheet that has this stamp, and what is wrong in it."""

    stamp: str
    changes: tuple[Change, ...]
    faults: tuple[Fault, ...]
    both: tuple[Change, ...] = ()
    """Changed in the sheet, too, since the workbook was made."""
    total: str = ""
    """What the points of a filled table add up to; empty for our own workbook."""


def card(view: SheetView, t: Translator) -> Screen:
    """How the workbook is filled in and sent back; a file sent to this card is read."""
    status = view.status
    text = blocks(
        sheet_title(status, t),
        lines(
            t("📄 The sheet as an Excel workbook:"),
            t("1. Fill in the yellow cells; points are worked out by themselves."),
            t("2. Save the file and send it here."),
            t("3. Check what would change, then confirm."),
        )
        if status.editable
        else t("📄 The workbook is a copy: the sheet cannot be changed at present."),
    )
    fetch = button(t("📄 Send the workbook"), "workbook.get", status.sheet_id, style="primary")
    return Screen(
        text,
        ((fetch,), _back(view, t)),
        route=pack("workbook.show", status.sheet_id),
        topic=sheet_topic(status.sheet_id),
        takes=takes(view),
    )


def takes(view: SheetView) -> str:
    """A workbook that is sent is read, while the sheet can be changed."""
    return pack("workbook.take", view.status.sheet_id) if view.status.editable else ""


def caption(t: Translator) -> Markup:
    """Beside the file."""
    return t("Please fill in the yellow cells, save, and send the file back here.")


def preview(view: SheetView, found: Preview, page: int, t: Translator) -> Screen:
    """Every wrong cell and every change, a page at a time, and what can be done."""
    status = view.status
    listed = [x for x in found.changes if not (found.total and _gives_full_points(view, x))]
    full = len(found.changes) - len(listed)
    told = [*_fault_lines(found, t), *_change_lines(view, listed, t)]
    told += _both_lines(view, found, t)
    here = paged(told, page, ON_A_PAGE, "workbook.preview", status.sheet_id)
    pages = here.last + 1
    text = blocks(
        sheet_title(status, t),
        lines(
            _counts(found, t),
            found.total and t("<b>Total: %(points)s points</b>", points=found.total),
            full
            and t.n("%(count)s item has full points.", "%(count)s items have full points.", full),
        ),
        lines(*here.rows),
        pages > 1 and small(t("Page %(page)s of %(pages)s", page=here.number + 1, pages=pages)),
        _wrong(found)
        and t("Please mend these cells and send the file again; nothing has been saved yet."),
    )
    rows = (
        *_confirm(view, found, t),
        *here.turning,
        _back(view, t),
    )
    return Screen(
        text,
        rows,
        route=here.route,
        topic=sheet_topic(status.sheet_id),
        takes=takes(view),
    )


def _gives_full_points(view: SheetView, change: Change) -> bool:
    """Whether an item that had no answer gets its standard points: nothing to look at."""
    state = view.items[change.code]
    if change.old is not None or change.new is None or state.item.kind in ADDED:
        return False
    return work_out(state.item, change.new, assigned_target=state.target).points == state.item.max


def _wrong(found: Preview) -> int:
    """Cells to mend; a row that is missing leaves the sheet as it is."""
    return sum(bool(each.cell) for each in found.faults)


def _counts(found: Preview, t: Translator) -> Markup:
    wrong, right = _wrong(found), len(found.changes)
    return lines(
        wrong and bold(t.n("⚠️ %(count)s cell is wrong", "⚠️ %(count)s cells are wrong", wrong)),
        bold(t.n("📄 %(count)s item would change", "📄 %(count)s items would change", right)),
    )


def _fault_lines(found: Preview, t: Translator) -> list[Markup]:
    return [
        t("⚠️ Cell %(cell)s (%(code)s): %(why)s", cell=each.cell, code=each.code, why=each.why)
        if each.cell
        else t("⚠️ %(code)s: %(why)s", code=each.code, why=each.why)
        for each in found.faults
    ]


def _both_lines(view: SheetView, found: Preview, t: Translator) -> list[Markup]:
    """What a person has to choose: the sheet's word stays unless they take the file's."""
    if not found.both:
        return []
    head = t("⚠️ Changed in the sheet as well, after this file was fetched (sheet → file):")
    return [head, *_change_lines(view, found.both, t)]


def _change_lines(view: SheetView, changes: Sequence[Change], t: Translator) -> list[Markup]:
    told: list[Markup] = []
    for change in changes:
        item = view.items[change.code].item
        if change.old != change.new:
            told.append(
                t(
                    "• <b>%(code)s</b>: %(old)s → <b>%(new)s</b>",
                    code=change.code,
                    old=_said(item, change.old, t),
                    new=_said(item, change.new, t),
                )
            )
        if change.note_old != change.note_new:
            note = to_plain_text(change.note_new, SAID) or t("(removed)")
            told.append(t("• <b>%(code)s</b>, note: %(note)s", code=change.code, note=note))
    return told


def _said(item: Item, answer: Answer | None, t: Translator) -> str:
    words = t("no answer") if answer is None else answer_words(item, answer, t)
    return to_plain_text(words, SAID)


def _confirm(view: SheetView, found: Preview, t: Translator) -> Rows:
    count, every = len(found.changes), len(found.changes) + len(found.both)
    args = (view.status.sheet_id, found.stamp)
    rows: list[tuple[Button, ...]] = []
    if count:
        words = (
            t.n("✅ Take the %(count)s right one", "✅ Take the %(count)s right ones", count)
            if _wrong(found)
            else t.n("✅ Take %(count)s change", "✅ Take %(count)s changes", count)
        )
        style = "" if _wrong(found) else "primary"
        rows.append((button(words, "workbook.apply", *args, style=style),))
    if found.both:
        words = t.n(
            "Go by the file for %(count)s item", "Go by the file for all %(count)s items", every
        )
        rows.append((button(words, "workbook.apply", *args, "all"),))
    return tuple(rows)


def _back(view: SheetView, t: Translator) -> tuple[Button, ...]:
    return (button(t("◀️ Back to the sheet"), "sheet.show", view.status.sheet_id),)
