"""What became of an imported file: whether its sums agree, and what in it was not used."""

from collections import Counter
from collections.abc import Mapping
from dataclasses import replace

from markupsafe import Markup

from handlers.toolkit.formatting import bold
from handlers.toolkit.i18n import N_, Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, Screen, button, compose, join_lines, to_plain_text
from models.criteria.queries import Editable
from models.criteria.rules.editing.lines import EditorLine
from models.criteria.rules.editing.rows import Cursor
from models.criteria.rules.import_report import StatedSum, UnusedKind
from models.criteria.rules.transcript.model import FULL_SCALE
from models.criteria.tables import SetState
from models.shared.document_validation import coerce_mapping

SUMS_SHOWN = 4
UNUSED_SHOWN = 3
PER_PAGE = 8
BRIEF, LISTED = 70, 300
"""Characters of an unused text in the preview, and in the list; its own screen has all of it."""
KINDS: Mapping[UnusedKind, str] = {
    UnusedKind.ROW: N_("Unused row"),
    UnusedKind.HIDDEN_ROW: N_("Hidden row"),
    UnusedKind.NUMBER: N_("Unused number"),
    UnusedKind.COLUMN: N_("Unused column"),
    UnusedKind.PARAGRAPH: N_("Paragraph"),
    UnusedKind.TABLE: N_("Another table"),
    UnusedKind.HIDDEN_SHEET: N_("Hidden sheet"),
    UnusedKind.NOTE: N_("Note to the row above"),
    UnusedKind.PRICE: N_("Unclear how it counts, so points are entered by hand"),
    UnusedKind.DEDUCTION: N_("Deduction that is not calculated"),
    UnusedKind.PAGE: N_("Unread page"),
    UnusedKind.OPEN: N_("Rule that is not calculated"),
    UnusedKind.POSSIBLE_SUM: N_("Scored as an item, but may be a sum"),
}
_OPEN_ROWS = (UnusedKind.OPEN, UnusedKind.POSSIBLE_SUM)
_OPEN_KINDS: Mapping[UnusedKind, str] = {
    UnusedKind.POSSIBLE_SUM: N_("Items that may be sums of the rows above them: %(count)s"),
    UnusedKind.PRICE: N_("Amounts not marked as a bonus or a deduction: %(count)s"),
    UnusedKind.DEDUCTION: N_("Deductions that are not calculated: %(count)s"),
    UnusedKind.PAGE: N_("Pages that could not be read: %(count)s"),
    UnusedKind.OPEN: N_("Rows whose rules are not calculated: %(count)s"),
}


def back_to_table(table: Editable, t: Translator) -> Button:
    """Return the button to a draft's preview, or to the year's table."""
    label = t("◀️ Back to the draft") if table.state == SetState.DRAFT else t("◀️ Back")
    return button(label, "criteria.preview", table.set_id)


def describe_sums(table: Editable, t: Translator) -> Markup:
    """Compare the table's sums with the file's; empty for a table that was not imported."""
    sums = table.sums
    differing = table.differences
    if sums is None:
        return Markup()
    if differing:
        rest = len(differing[SUMS_SHOWN:])
        return join_lines(
            *(describe_sum_mismatch(table, difference, t) for difference in differing[:SUMS_SHOWN]),
            rest and t("⚠️ Other totals that do not match: %(count)s.", count=rest),
        )
    lost = _describe_lost_points(table, t)
    unused = (table.lines[n] for n in table.unused)
    open_rows = [line.name for line in unused if line.unused in _OPEN_ROWS]
    if not (lost or sums) and table.table.scale.base_max == FULL_SCALE:
        return t("The points add up to 100") + "."
    if lost or not sums:
        return join_lines(
            lost and Markup("⚠️ {}.").format(lost),
            *(
                Markup("• {}").format(to_plain_text(name, BRIEF))
                for name in open_rows[:UNUSED_SHOWN]
            ),
            not sums and t("⚠️ The file has no total to check against. Please check the points."),
        )
    if sums[0].code:
        return t("The subtotals match the file, which has no grand total to check against.")
    return t("✅ The totals match the file: %(points)s points.", points=t.points(sums[0].stated))


def _describe_lost_points(table: Editable, t: Translator) -> Markup:
    kinds = [table.lines[index].unused for index in table.unused if table.lines[index].points]
    if rows := kinds.count(UnusedKind.ROW):
        return t.n("%(count)s scored row is not used", "%(count)s scored rows are not used", rows)
    if columns := kinds.count(UnusedKind.COLUMN):
        return t.n("%(count)s column is not used", "%(count)s columns are not used", columns)
    all_kinds = (table.lines[index].unused for index in table.unused)
    kinds += [kind for kind in all_kinds if kind in (UnusedKind.PAGE, *_OPEN_ROWS)]
    for kind, words in _OPEN_KINDS.items():
        if count := kinds.count(kind):
            return t(words, count=count)
    return Markup()


def describe_sum_mismatch(table: Editable, stated_sum: StatedSum, t: Translator) -> Markup:
    """Describe a sum of the file that the table's rows do not add up to."""
    sums = {"stated": t.points(stated_sum.stated), "actual": t.points(stated_sum.actual)}
    if not stated_sum.code:
        return t("⚠️ The file's total is %(stated)s, but the table adds up to %(actual)s.", **sums)
    return t(
        "⚠️ %(code)s says %(stated)s, but its rows add up to %(actual)s.",
        code=table.table.get_label(stated_sum.code),
        **sums,
    )


def describe_unused_entries(table: Editable, t: Translator) -> Markup:
    """Say how much of the file was not used, and name the entries that matter most."""
    indexes = table.unused
    if not indexes:
        return Markup()
    rest = Counter(table.lines[index].unused for index in indexes[UNUSED_SHOWN:])
    counted = Markup(", ").join(t(KINDS[kind]).lower() + f" ({n})" for kind, n in rest.items())
    return join_lines(
        bold(t("Not used for scoring:")),
        *(Markup("• ") + describe_entry(table.lines[n], BRIEF, t) for n in indexes[:UNUSED_SHOWN]),
        counted and t("• Also: %(kinds)s", kinds=counted),
    )


def describe_entry(line: EditorLine, limit: int, t: Translator) -> Markup:
    """Describe one unused entry, with its number."""
    text = to_plain_text(f"{line.code} {line.name}".strip(), limit)
    entry = Markup("{}: “{}”").format(t(KINDS[line.unused]), text)
    return entry if line.points is None else entry + " · " + bold(t.points(line.points))


def render_unused_entries(table: Editable, page: int, t: Translator) -> Screen:
    """Render a page of the unused entries, each with a button to use it."""
    paging = select_page(table.unused, page, PER_PAGE, "outline.unused", table.set_id)
    entries = []
    for position, index in enumerate(paging.rows, paging.first):
        line = table.lines[index]
        above = Cursor(table.lines, index).find_above()
        target = table.lines.index(above) if above and line.unused is UnusedKind.NUMBER else index
        entry = Entry(
            describe_entry(line, LISTED, t),
            note=t("(at %(code)s)", code=above.label) if above else "",
            to=pack("outline.row", *table.key, target),
            short=f"{position}. {to_plain_text(line.name, BRIEF // 2)}",
        )
        entries.append(entry)
    more = coerce_mapping(table.data.get("source")).get("more")
    pages = t("Page %(page)s of %(pages)s", page=paging.number + 1, pages=paging.last + 1)
    layout = Layout(
        t("Not used for scoring (%(count)s)", count=len(table.unused)),
        body=t("⚠️ The file has %(count)s more, too many to list.", count=more) if more else "",
        entries=tuple(entries),
        question=t("If one of these should count, choose it.") if entries else "",
        footnote=pages if paging.last else "",
        section=t("Criteria table"),
    )
    back = replace(back_to_table(table, t), role="back")
    return compose(layout, (*paging.turning, (back,)), route=paging.route)
