"""The outline editor's screens: the list of rows, one row, and the questions about it."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal

from markupsafe import Markup

from handlers.criteria.import_report_view import (
    BRIEF,
    KINDS,
    back_to_table,
    describe_entry,
    describe_sum_mismatch,
)
from handlers.toolkit.i18n import N_, Translator
from handlers.toolkit.layout import Entry, Layout, Status
from handlers.toolkit.navigation import back_button, make_back_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import (
    NAMES_SHOWN,
    Button,
    InputField,
    PageParts,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    join_paragraphs,
    shorten_names,
    split_into_rows,
    to_plain_text,
)
from models.criteria.queries import Editable
from models.criteria.rules.editing.lines import EditorLine
from models.criteria.rules.editing.rows import Cursor, RowEdit, list_edits
from models.criteria.rules.import_report import StatedSum, UnusedKind
from models.criteria.rules.kinds import RuleKind
from models.criteria.rules.kinds.rule import BONUS, DEDUCTIONS, SECTIONS
from models.criteria.rules.labels import write_label
from models.criteria.tables import SetState
from models.shared.document_validation import coerce_list, read_number
from models.shared.points import ZERO

PER_PAGE = 8
ENTRIES_ROOM = 1200
"""Characters that an item's levels or violations share on its screen."""
NUMBERS_SHOWN = 6

MENUS: Mapping[str, Mapping[RowEdit, str]] = {
    "role": {
        RowEdit.PART: N_("A part (I, II, III…)"),
        RowEdit.ITEM: N_("An item that is scored"),
        RowEdit.MERGE_LEVELS: N_("An item; the rows inside are its levels"),
        RowEdit.BONUS: N_("Bonus points"),
        RowEdit.DEDUCTION: N_("Deducted points"),
        RowEdit.NOTE: N_("A note to the row above"),
        RowEdit.IGNORE: N_("Ignore it"),
        RowEdit.UNGROUP: N_("Ignore the heading, keep the rows inside"),
    },
    "rule": {
        RowEdit.FREE: N_("Points entered by hand"),
        RowEdit.LEVELS: N_("One of several levels"),
        RowEdit.EACH: N_("Points for each time"),
        RowEdit.LESS: N_("Points off for each violation"),
        RowEdit.BINARY: N_("Met or not met"),
        RowEdit.TARGET: N_("By the share of a target reached"),
        RowEdit.SHORTFALL: N_("Points off for each per cent short"),
        RowEdit.CEILING: N_("Count its rows up to a limit"),
        RowEdit.SUM: N_("Add up its rows without a limit"),
    },
    "place": {
        RowEdit.INDENT: N_("Put it inside the row above"),
        RowEdit.OUTDENT: N_("End the group before this row"),
        RowEdit.CODE: N_("Change its number"),
        RowEdit.ADD: N_("Add items below"),
    },
}
_MENU_NAMES = {
    "role": N_("Kind of row"),
    "rule": N_("Scoring rule"),
    "place": N_("Level, number, new rows"),
}
QUESTIONS: Mapping[RowEdit, str] = {
    RowEdit.POINTS: N_("How many points at most?"),
    RowEdit.CEILING: N_("How many points at most?"),
    RowEdit.WORDING: N_("Enter the row's wording."),
    RowEdit.CODE: N_("Enter the row's number, such as II.3."),
    RowEdit.ADD: N_("Enter the new items, one on each line. Example: Reports on time = 5"),
    RowEdit.LEVELS: N_("Enter all levels, one on each line. Example: Good = 10"),
    RowEdit.EACH: N_("How many points for each time?"),
    RowEdit.SHORTFALL: N_("How many points off for each per cent short?"),
    RowEdit.LESS: N_(
        "Enter the violations, one on each line. Example: A late report = 0.5, at most 3"
    ),
}
_RULES: Mapping[str, RowEdit] = {
    RuleKind.SUBTRACT: RowEdit.LESS,
    RuleKind.BINARY: RowEdit.BINARY,
    RuleKind.PROPORTIONAL: RowEdit.TARGET,
    RuleKind.TARGET_LEADER: RowEdit.TARGET,
}
_ENTRY_KEYS = {RowEdit.LEVELS: "tiers", RowEdit.LESS: "violations"}
_SIGNS = {BONUS: "+", DEDUCTIONS: "−"}
ROW_SHOWN = 100
"""Characters of a row's wording in a list."""


def render_outline(table: Editable, page: int, t: Translator) -> Screen:
    """Render a page of rows, with a jump to every part."""
    paging = select_page(table.listed, page, PER_PAGE, "outline.show", table.set_id)
    parts = [
        Button(
            t("Part %(code)s", code=line.label).unescape(),
            paging.way(position // PER_PAGE),
            role="choice",
        )
        for position, index in enumerate(table.listed)
        if (line := table.lines[index]).area and not line.depth and paging.last > 1
    ]
    version = lay_out_version(table, t)
    page_number = (
        t("Page %(page)s of %(pages)s", page=paging.number + 1, pages=paging.last + 1)
        if paging.last
        else ""
    )
    layout = replace(
        version,
        due=page_number,
        body=join_lines(
            version.body,
            *(describe_sum_mismatch(table, difference, t) for difference in table.differences[:1]),
        ),
        entries=tuple(_make_row_entry(table, index, t) for index in paging.rows),
        footnote=t("Press a row to change it, or type its number or a few of its words."),
        placeholder=t("Find a row"),
    )
    # A page pins the row of the primary button, so the arrows stay under the thumb.
    done = button(t("Done editing"), "criteria.preview", table.set_id, style="primary")
    rows = (
        (*paging.back, done, *paging.on),
        *split_into_rows(parts, 4),
        *split_into_rows(offer_undo(table, "outline.undo", t, paging.number), 1),
    )
    return compose(
        layout,
        rows,
        route=paging.route,
        asks=pack("outline.find", table.set_id),
        page=PageParts(grid=pack("grid.outline", table.set_id)),
    )


def render_matches(table: Editable, matches: Sequence[int], t: Translator) -> Screen:
    """Render the first rows that contain the words searched for."""
    is_cut = len(matches) > PER_PAGE
    layout = Layout(
        t("Rows with these words: %(count)s.", count=len(matches)),
        body=t("These are the first. Type more words to narrow them down.") if is_cut else "",
        question="" if matches else t("Please try other words, or the row's number."),
        entries=tuple(_make_row_entry(table, index, t) for index in matches[:PER_PAGE]),
        placeholder=t("Find a row"),
    )
    back = button(t("All rows"), "outline.show", table.set_id, role="back")
    return compose(layout, ((back,),), route=back.to, asks=pack("outline.find", table.set_id))


def lay_out_version(table: Editable, t: Translator) -> Layout:
    """Begin a card with the table that is being edited; an adopted one gets a new draft."""
    is_draft = table.state == SetState.DRAFT
    return Layout(
        t("Table of %(year)s, version %(number)s", year=table.data["year"], number=table.version),
        body="" if is_draft else t("A change makes a new draft. This version stays as it is."),
    )


def _make_row_entry(table: Editable, index: int, t: Translator) -> Entry:
    line = table.lines[index]
    points = "" if line.points is None else to_plain_text(t.points(line.points), 12)
    status = None
    if not line.area:
        status = Status(
            t(KINDS[line.unused]) if line.unused is UnusedKind.NOTE else t("does not count")
        )
    elif line.area == SECTIONS and line.is_heading:
        status = Status(t("Subtotal"))
    return Entry(
        to_plain_text(_name_row(line), ROW_SHOWN),
        points and _SIGNS.get(line.area, "") + points,
        status,
        to=pack("outline.row", *table.key, index),
        warns=_find_difference(table, line) is not None,
    )


def _name_row(line: EditorLine) -> str:
    return f"{line.label} {line.name}".strip() or "…"


def offer_undo(table: Editable, route: str, t: Translator, *args: object) -> tuple[Button, ...]:
    """Return the undo button, if there is an edit to take back."""
    undo = button(t("Undo the edit"), route, *table.key, *args, role="link")
    return (undo,) if table.can_undo else ()


def describe_saved_edit(before: Editable, after: Editable, t: Translator) -> Markup:
    """Say that an edit was saved, and what it did to the total."""
    if before.key == after.key:
        return t("It was like that already.")
    return join_lines(
        t("✅ Saved in draft %(number)s.", number=after.version),
        before.total != after.total
        and t(
            "Standard points: %(old)s → %(new)s.",
            old=t.points(before.total),
            new=t.points(after.total),
        ),
    )


def _find_difference(table: Editable, line: EditorLine) -> StatedSum | None:
    """Find the subtotal in the table's own file that a heading does not add up to."""
    if line.area != SECTIONS or not line.is_heading:
        return None
    return next((stated for stated in table.differences if stated.code == line.code), None)


# -- one row --------------------------------------------------------------------------------------


def render_row(table: Editable, index: int, t: Translator, onward: Button | None = None) -> Screen:
    """Render a row as it is understood, with the edits that it allows."""
    at = Cursor(table.lines, index)
    key = (*table.key, index)
    possible = list_edits(at)
    difference = _find_difference(table, at.line)
    numbers = [line for line in at.list_unused_below() if line.unused is UnusedKind.NUMBER]
    rule = describe_rule(at.line, t)
    facts = (*rule[1:], *(describe_entry(line, BRIEF, t) for line in numbers[:NUMBERS_SHOWN]))
    layout = Layout(
        _name_row(at.line),
        context=describe_row_kind(at, t),
        body=join_lines(*rule[:1], difference and describe_sum_mismatch(table, difference, t)),
        entries=tuple(map(Entry, facts)),
    )
    direct = {RowEdit.POINTS: t("Change points"), RowEdit.WORDING: t("Change wording")}
    changes = [
        button(words, "outline.ask", *key, edit, role="menu")
        for edit, words in direct.items()
        if edit in possible
    ]
    changes += [
        button(t(_MENU_NAMES[name]), "outline.menu", *key, name, role="menu")
        for name, edits in MENUS.items()
        if not possible.isdisjoint(edits)
    ]
    before = [n for n in table.listed if n < index]
    after = [n for n in table.listed if n > index]
    page = len(before) // PER_PAGE
    navigation = (
        *(button("◀️", "outline.row", *table.key, n) for n in before[-1:]),
        button(t("All rows"), "outline.show", table.set_id, page),
        *(button("▶️", "outline.row", *table.key, n) for n in after[:1]),
    )
    last = (
        *offer_undo(table, "outline.undo", t, page),
        replace(back_to_table(table, t), role="back"),
    )
    rows = (*([(onward,)] if onward else []), *split_into_rows(changes, 2), navigation, last)
    takes_points = RowEdit.POINTS in possible
    layout = replace(layout, placeholder=t("New maximum") if takes_points else t("Find a row"))
    asks = pack("outline.find", *(key if takes_points else key[:1]))
    return compose(layout, rows, route=pack("outline.row", *key), asks=asks)


def ask_for_correction(
    row: Screen, table: Editable, index: int, number: int, t: Translator
) -> Screen:
    """Let the screen of item `number`, which is the row at `index`, take new points or words."""
    question = t("Type the right maximum or the right wording, or choose what to change.")
    return compose(
        replace(row.layout or Layout(""), question=question, placeholder=""),
        row.rows,
        route=pack("outline.item", table.set_id, number),
        asks=pack("outline.corrected", *table.key, index),
    )


def describe_row_kind(at: Cursor, t: Translator) -> Markup:
    """Say what kind of row it is, with its points."""
    line = at.line
    points = t("%(points)s points", points=t.points(line.points)) if line.points else ""
    if not line.area:
        details = [t(KINDS[line.unused]), points, t("does not count")]
    elif line.area != SECTIONS:
        role = MENUS["role"][RowEdit.BONUS if line.area == BONUS else RowEdit.DEDUCTION]
        details = [
            t(role),
            t("up to %(points)s", points=points) if points else t("no cap of its own"),
        ]
    elif line.is_heading:
        details = [t("Sum of the rows inside"), points]
        if line.node.get("ceiling"):
            details[1] = t("up to %(points)s", points=points)
        if taken := read_number(line.node, "taken_max"):
            details.append(t("takes away at most %(points)s points", points=t.points(taken)))
    else:
        details = [t("Item in %(code)s", code=write_label(line.parent or "", line.hidden)), points]
    return Markup(" · ").join(filter(None, details))


def describe_rule(line: EditorLine, t: Translator) -> list[Markup]:
    """Name an item's rule, then list its levels or violations."""
    if not line.area or line.is_heading:
        return []
    if price := read_number(line.values, "per_percent"):
        return [t(MENUS["rule"][RowEdit.SHORTFALL]) + f": {t.points(price)}"]
    if price := read_number(line.values, "per_unit"):
        every = line.values.get("every") or 1
        sign = "-" if line.node["kind"] == RuleKind.DEDUCTION else "+"
        points = f"{sign}{t.points(price)}"
        if every > 1:
            return [t("For each full %(every)s: %(points)s points", points=points, every=every)]
        return [t(MENUS["rule"][RowEdit.EACH]) + f": {points}"]
    rule = RowEdit.LEVELS if line.node.get("tiers") else _RULES.get(line.node["kind"], RowEdit.FREE)
    entries = _list_entries(line, rule, t)
    names = shorten_names([name for name, _, _ in entries], ENTRIES_ROOM)
    prices = (t.points(points) + cap for _, points, cap in entries)
    listed = zip(names, prices, strict=True)
    return [t(MENUS["rule"][rule]), *(Markup("{}: {}").format(*entry) for entry in listed)]


def _list_entries(line: EditorLine, rule: RowEdit, t: Translator) -> list[tuple[str, Decimal, str]]:
    """List the levels or violations: name, points, and any cap as it is typed behind them."""
    entries = []
    for entry in coerce_list(line.node.get(_ENTRY_KEYS.get(rule, ""))):
        cap = read_number(entry, "cap")
        typed_cap = f", {t('up to %(points)s', points=_write_typed(cap, t))}" if cap else ""
        entries.append((entry["vi"], read_number(entry, "points") or ZERO, typed_cap))
    return entries


def _write_rule(line: EditorLine, rule: RowEdit, t: Translator) -> str:
    entries = _list_entries(line, rule, t)
    return "\n".join(write_entries([(name, points)], t) + cap for name, points, cap in entries)


def render_edit_menu(table: Editable, index: int, name: str, t: Translator) -> Screen:
    """Render one group of a row's edits."""
    at = Cursor(table.lines, index)
    key = (*table.key, index)
    possible = list_edits(at)
    inside = len(at.list_inside())
    choices = []
    for edit, words in MENUS[name].items():
        if edit in possible:
            route = "outline.ask" if needs_typed_value(at.line, edit) else "outline.edit"
            choices.append(Entry(t(words), to=pack(route, *key, edit)))
    inner_rows_note = (
        t("This also concerns the rows inside it (%(count)s).", count=inside)
        if name == "role" and inside
        else ""
    )
    layout = Layout(
        t(_MENU_NAMES[name]),
        context=join_lines(to_plain_text(_name_row(at.line), ROW_SHOWN), describe_row_kind(at, t)),
        body=inner_rows_note,
        entries=tuple(choices),
    )
    back = back_button(t, "outline.row", *key)
    return compose(layout, ((back,),), route=pack("outline.menu", *key, name))


def needs_typed_value(line: EditorLine, edit: RowEdit) -> bool:
    """Say whether something has to be typed for the edit; a new item may need its points."""
    return edit in QUESTIONS or (edit is RowEdit.ITEM and not line.points)


def ask_edit_value(
    table: Editable, index: int, edit: RowEdit, t: Translator, *, by_page: bool
) -> Screen:
    """Ask for an edit's points or words."""
    at = Cursor(table.lines, index)
    key = (*table.key, index)
    rows: Rows = (make_back_row(t, "outline.row", *key),)
    if edit is RowEdit.POINTS and RowEdit.UNCAP in list_edits(at):
        rows = ((button(t("No limit"), "outline.edit", *key, RowEdit.UNCAP, role="choice"),), *rows)
    layout = Layout(
        to_plain_text(_name_row(at.line), ROW_SHOWN),
        context=describe_row_kind(at, t),
        question=t(QUESTIONS.get(edit, QUESTIONS[RowEdit.POINTS])),
    )
    route = pack("outline.ask", *key, edit)
    asks = pack("outline.typed", *key, edit)
    if edit not in (RowEdit.WORDING, RowEdit.LEVELS, RowEdit.LESS, RowEdit.ADD):
        return compose(layout, rows, route=route, asks=asks)
    present = at.line.name if edit is RowEdit.WORDING else _write_rule(at.line, edit, t)
    return compose_rewrite_question(layout, rows, present, route=route, asks=asks, by_page=by_page)


def write_entries(entries: Iterable[tuple[str, Decimal]], t: Translator) -> str:
    """Write entries as they are typed, without separators of thousands, which look decimal."""
    return "\n".join(f"{name} = {_write_typed(value, t)}" for name, value in entries)


def _write_typed(value: Decimal, t: Translator) -> str:
    return f"{value.normalize():f}".replace(".", "," if t.locale == "vi" else ".")


def compose_rewrite_question(
    layout: Layout, rows: Rows, present: str, *, route: str, asks: str, by_page: bool
) -> Screen:
    """Ask for a text that need not be retyped: a page has it in the field, a chat to be copied."""
    if by_page:
        title = to_plain_text(layout.question, NAMES_SHOWN)
        field = InputField("text", title, kind="lines", value=present, needed=True, asked=True)
        return compose(
            replace(layout, question=""),
            rows,
            route=route,
            asks=asks,
            page=PageParts(fields=(field,), fills=asks),
        )
    copy = present and Markup("<code>{}</code>").format(to_plain_text(present, NAMES_SHOWN))
    return compose(
        replace(layout, body=join_paragraphs(layout.body, copy)), rows, route=route, asks=asks
    )
