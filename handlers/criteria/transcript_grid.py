"""The grid on which an imported criteria table is checked and put right."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import groupby

from markupsafe import Markup

from handlers.criteria.issues_view import BONUS_PLACES, DIRECTIONS, TIMES, ask_about
from handlers.criteria.outline_view import QUESTIONS
from handlers.criteria.proposals_view import summarize_rule
from handlers.toolkit.file_grid import (
    GLIMPSE,
    FileCell,
    FileGrid,
    Fix,
    GridControl,
    GridRow,
    Look,
    Section,
    name_columns,
    offer_choice,
    shorten_cell,
)
from handlers.toolkit.i18n import N_, Translator
from handlers.toolkit.layout import Status
from models.criteria.rules.editing.rows import ADDED_RULES, ITEM_RULES, RowEdit
from models.criteria.rules.kinds import RuleKind
from models.criteria.rules.transcript.corrections import (
    CHOSEN_KINDS,
    GROUP_KINDS,
    TIMES_PREFIX,
    ColumnRole,
    list_kind_keys,
)
from models.criteria.rules.transcript.draft import TableDraft, list_leaves
from models.criteria.rules.transcript.issues import (
    NO_ROW,
    Issue,
    IssueCause,
    sort_issues,
)
from models.criteria.rules.transcript.model import (
    ALL_TABLES,
    FULL_SCALE,
    SIGNS,
    STANDARD,
    SUMMING,
    BonusPlace,
    Direction,
    RowKind,
    Times,
)
from models.criteria.rules.transcript.review import Review, RowReview
from models.criteria.rules.transcript.structure.blocks import TableRun
from models.criteria.rules.transcript.structure.columns import get_cell
from models.criteria.rules.transcript.structure.outline import IN, OUT
from models.criteria.rules.transcript.wording import CellAmount, parse_cell_points
from models.criteria.rules.validation import MOST_PARTS

ROLES: Mapping[ColumnRole, str] = {
    ColumnRole.NUMBER: N_("Row number"),
    ColumnRole.GROUP: N_("Group of items"),
    ColumnRole.NAME: N_("Item name"),
    ColumnRole.POINTS: N_("Maximum points"),
    ColumnRole.SELF: N_("Self-score column"),
    ColumnRole.RULE: N_("How it is scored"),
    ColumnRole.PROOF: N_("Evidence column"),
    ColumnRole.SCORER: N_("Scoring body"),
    ColumnRole.PLUS: N_("Bonus points"),
    ColumnRole.MINUS: N_("Deducted points"),
    ColumnRole.LIMIT: N_("Limit for this rule"),
    ColumnRole.IGNORE: N_("Ignore"),
}
KINDS: Mapping[str, str] = {
    RowKind.PART: N_("A part"),
    RowKind.CEILING: N_("With a cap"),
    RowKind.SUM: N_("Sum of its rows"),
    RowKind.GROUP: N_("Group of items"),
    RowKind.ITEM: N_("An item"),
    RowKind.WHOLE: N_("One item with the rows below"),
    RowKind.LEVELS: N_("Item with levels"),
    RowKind.NOTE: N_("Explanation"),
    RowKind.BONUS: N_("Bonus points"),
    RowKind.DEDUCTION: N_("Deducted points"),
    RowKind.TOTAL: N_("Total row"),
    RowKind.SKIP: N_("Ignore"),
    RowKind.JOINED: N_("Shares the points above"),
    RowKind.HEADING: N_("Column headings"),
    RowKind.LEVEL: N_("A level"),
    RowKind.UNUSED: N_("Not used yet"),
    OUT: N_("← Move out one level"),
    IN: N_("→ Move into the row above"),
}
_BONUSES: Mapping[BonusPlace, str] = {
    BonusPlace.INSIDE: N_("Its bonuses are included"),
    BonusPlace.OUTSIDE: N_("Its bonuses are added to the table's total"),
}
_LOOKS: Mapping[RowKind, Look] = {
    RowKind.PART: "part",
    RowKind.TOTAL: "part",
    RowKind.GROUP: "group",
    RowKind.CEILING: "group",
    RowKind.UNUSED: "unused",
    RowKind.SKIP: "skipped",
    RowKind.NOTE: "skipped",
    RowKind.LEVEL: "skipped",
}
_NUMBER_FIRST = re.compile(r"([-−–+]? ?[0-9][0-9.,]{0,5}) ?(?:điểm|đ) ?([(/].*|)")
_SUMMED = (
    ColumnRole.NUMBER,
    ColumnRole.GROUP,
    ColumnRole.NAME,
    ColumnRole.POINTS,
    ColumnRole.PLUS,
    ColumnRole.MINUS,
)
"""The columns that take room, as far as they hold anything."""


def build_grid(review: Review, t: Translator) -> FileGrid:
    """Show the file's rows as they are read, with a control for everything that may be wrong."""
    grids = {at: grid for grid in review.table.grids for at in range(grid.start, grid.end)}

    def find_leader(row: RowReview) -> int | None:
        grid = None if row.row.loose else grids.get(row.row.at)
        return review.table.leaders[grid.start] if grid else None

    issues, remarks = sort_issues(review)
    builder = _Builder(review, issues, remarks, t)
    sections = []
    seen = set()
    for leader, rows in groupby(review.rows, find_leader):
        grid = None if leader is None else grids[leader]
        sections.append(builder.build_section(grid, list(rows), is_first=leader not in seen))
        seen.add(leader)
    hint = t("Change the type of a column or row, and the totals update straight away.")
    of_file = (*issues, *(replace(remark, remedies=()) for remark in remarks))
    return FileGrid(
        status=describe_status(review, issues, t),
        hint=f"{describe_numbers(review, t)} {hint.unescape()}",
        sections=tuple(sections),
        summary=summarize_draft(review.draft, t),
        questions=tuple(ask_about(issue, review, t) for issue in of_file if issue.row == NO_ROW),
        controls=tuple(_list_controls(review, t)),
        is_compact=True,
        is_open=bool(issues),
    )


def describe_status(review: Review, issues: Sequence[Issue], t: Translator) -> Status:
    """Say what the file's own sums confirm. There is no tick while anything is open."""
    draft = review.draft
    if fault := next(_list_faults(review, t), None):
        return Status(fault.unescape(), "bad")
    if count := len(issues):
        words = t.n("%(count)s thing to check", "%(count)s things to check", count)
        return Status(words.unescape(), "waiting")
    if len(draft.base) > MOST_PARTS and any(x.children and not x.levels for x in draft.base):
        words = t("More than %(most)s parts: they become groups of one part", most=MOST_PARTS)
        return Status(words.unescape(), "waiting")
    if count := sum(not remark.is_about_item for remark in sort_issues(review)[1]):
        return Status(t("Notes that are not calculated: %(count)s", count=count).unescape())
    return _describe_total(review, t)


def _describe_total(review: Review, t: Translator) -> Status:
    draft = review.draft
    is_assumed = any(line.assumed for line in review.table.transcript.lines)
    if draft.stated is None and draft.total == FULL_SCALE and not is_assumed:
        return Status(t("The points add up to 100").unescape())
    if draft.stated is None or is_assumed:
        return Status(t("The file has no total to check against").unescape())
    transcript = review.table.transcript
    points = t.points(draft.total)
    words = t("The total of %(points)s matches the file", points=points)
    if given := transcript.replaced_total:
        words = t(
            "Total corrected to %(points)s; the file says %(given)s",
            points=points,
            given=t.points(given),
        )
    elif transcript.total and transcript.total != draft.total:
        bonus = t.points(transcript.total - draft.total)
        words = t(
            "%(points)s points and %(bonus)s bonus points match the file",
            points=points,
            bonus=bonus,
        )
    return Status(words.unescape(), "good")


def _list_faults(review: Review, t: Translator) -> Iterator[Markup]:
    draft = review.draft
    if review.faults:
        yield t("The table cannot be used as it is")
    if count := len(review.lost):
        yield t.n("%(count)s scored row is not used", "%(count)s scored rows are not used", count)
    if draft.stated not in (None, draft.total):
        yield t(
            "Adds up to %(found)s; the file says %(given)s",
            found=t.points(draft.total),
            given=t.points(draft.stated or draft.total),
        )
    if count := len(review.differences):
        yield t.n("%(count)s subtotal does not match", "%(count)s subtotals do not match", count)
    if count := review.nameless:
        yield t.n("%(count)s item has no name", "%(count)s items have no name", count)


def describe_numbers(review: Review, t: Translator) -> str:
    """Say how many of the file's numbers count."""
    used = sum(len(row.used) for row in review.rows)
    unused = sum(len(row.unused) for row in review.rows)
    if written := review.written:
        unused += len({*written.figures, *written.unsettled})
    return describe_use(used, unused, review.ignored, t)


def describe_use(used: int, unused: int, ignored: int, t: Translator) -> str:
    """Word the counts of the numbers that are used, unused, and in columns that are not read."""
    words = (
        t("Numbers used: %(used)s. Not used: %(unused)s.", used=used, unused=unused)
        if unused
        else t("All %(used)s numbers in the file are used.", used=used)
    )
    if ignored:
        words += " " + t("Numbers in ignored columns: %(count)s.", count=ignored)
    return words.unescape()


def summarize_draft(draft: TableDraft, t: Translator) -> str:
    """Count the table's parts, items and points."""
    items = 0
    waiting = list(draft.base)
    parts = sum(bool(node.children) and not node.levels for node in waiting)
    while waiting:
        node = waiting.pop()
        items += node.levels or not node.children
        if node.children and not node.levels:
            waiting += list_leaves([node]) if node.takes else node.children
    counts = (
        parts and t.n("%(count)s part", "%(count)s parts", parts),
        t.n("%(count)s item", "%(count)s items", items),
        t("%(points)s points", points=t.points(draft.total)),
        draft.bonus and t("with bonus points"),
        draft.minus and t("with deductions"),
    )
    return " · ".join(words.unescape() for words in counts if isinstance(words, str))


def _list_controls(review: Review, t: Translator) -> Iterator[GridControl]:
    table = review.table
    if len(table.names) > 1:
        names = {str(at): f"{at + 1}. {shorten_cell(x)}" for at, x in enumerate(table.names)}
        names[ALL_TABLES] = t("All tables as one")
        yield offer_choice("table", t("Table in the file"), names[table.chosen], names)
    for line in table.transcript.lines[:1]:
        if line.assumed and line.points:
            yield GridControl("start", str(t("Points before any deduction")), t.points(line.points))


class _Builder:
    """Builds the sections of a grid, with each row's rule or question in a last column."""

    def __init__(
        self, review: Review, issues: Sequence[Issue], remarks: Sequence[Issue], t: Translator
    ) -> None:
        self.review = review
        self.t = t
        self.issues = {issue.row: issue for issue in issues}
        self.remarks = {remark.row: remark for remark in remarks if not remark.is_about_item}
        self.related = {row for issue in issues for row in issue.related}
        # A phone shows only the open rows; a wrong answer must stay in sight to be noticed.
        self.related.update(review.table.last_corrected if issues else ())
        lines = review.table.transcript.lines
        written = review.written
        prices = written.prices if written else {}
        self.directions = {lines[at].row: price.directions for at, price in prices.items()}
        codes = written.codes if written else ()
        self.declined = {lines[at].row for at, code in codes if code in review.declined}
        self.times = {lines[at].row: x for at, x in (written.times if written else {}).items()}
        self.summed = {line.row for line in lines if line.summing == RowKind.SUM}
        keys = list_kind_keys(lines)
        self.bonus_places = {
            lines[at].row: (keys[at].replace("kind", "bonus"), place)
            for at, place in review.draft.bonus_places.items()
        }
        self.kinds = {kind: t(words) for kind, words in KINDS.items()}

    def build_section(
        self, grid: TableRun | None, rows: Sequence[RowReview], *, is_first: bool
    ) -> Section:
        if grid is None:
            return Section((), tuple(self._build_row(row, {}, ()) for row in rows))
        t = self.t
        table = self.review.table
        unread = self.review.open_columns
        labels = {role.value: t(words) for role, words in ROLES.items()}
        own = [x for x in table.grids if table.leaders[x.start] == grid.start]
        names = name_columns([row.cells for x in own for row in table.rows[x.start : x.end]])
        samples = name_columns([row.cells for x in own for row in table.rows[x.first : x.end]])
        known = dict(enumerate(table.roles[grid.start]))
        roles = {}
        columns = []
        folded = []
        for at, name in names.items():
            key = f"role.{grid.start}.{at}"
            role = known.get(at, ColumnRole.IGNORE)
            present = self.kinds[RowKind.UNUSED] if key in unread else labels[role]
            is_summed = role in _SUMMED and (at in samples or role is ColumnRole.POINTS)
            if is_summed or key in unread or not self.review.draft.base:
                roles[at] = role
                columns.append(offer_choice(key, name, present, labels))
            else:
                sample = samples.get(at) or t("empty")
                label = name if sample == name else f"{name} ({sample})"
                folded.append(offer_choice(key, label, present, labels))
        rules = (ColumnRole.RULE, ColumnRole.LIMIT)
        notes = [at for at, role in known.items() if role in rules and at not in roles]
        # The columns' own headings stand above their roles.
        body = (row for row in rows if row.kind is not RowKind.HEADING)
        shown = tuple(self._build_row(row, roles, notes) for row in body)
        if not is_first:
            return Section((), shown)
        return Section(tuple(columns), shown, tuple(folded), str(t("Scoring rule")))

    def _build_row(
        self, row: RowReview, roles: Mapping[int, ColumnRole], notes: Sequence[int]
    ) -> GridRow:
        t = self.t
        at = row.row.at
        if row.kind is RowKind.TOTAL and self.issues:  # the total gets no tick yet
            row = replace(row, sums={place: x for place, x in row.sums.items() if x[0] != x[1]})
        is_heading = row.kind in (RowKind.PART, RowKind.GROUP, RowKind.CEILING)
        offered: list[str] = [*CHOSEN_KINDS, *(SUMMING if is_heading else ())]
        if is_heading or row.kind in STANDARD:
            offered += [OUT, IN] if row.depth else [IN]
        label = t("Type of row %(number)s", number=at + 1)
        labels = {kind: self.kinds[kind] for kind in offered}
        control = offer_choice(f"kind.{at}", label, self.kinds[row.kind], labels)
        cells = list(
            _build_cells(replace(row, is_typed=True) if at in self.summed else row, roles, t)
        )
        note = shorten_cell(" ".join(get_cell(row.row.cells, column) for column in notes))
        if named := [place for place, cell in enumerate(cells) if cell.role == "name"]:
            cells[named[-1]] = replace(cells[named[-1]], note=note)
        built = GridRow(
            control, (*cells, self._build_rule(row)), _LOOKS.get(row.kind, ""), row.depth
        )
        if row.kind is RowKind.CEILING and not row.depth:
            built = replace(built, look="part")
        if at in self.issues:
            return replace(built, attention="open")
        return replace(built, attention="related") if at in self.related else built

    def _build_question(self, issue: Issue) -> FileCell:
        question = ask_about(issue, self.review, self.t)
        if issue.cause is not IssueCause.TERMS:
            return FileCell("", "rule", question=question)
        field = GridControl(f"terms.{issue.row}", question.text, "")
        question = replace(question, fixes=question.fixes[1:])
        return FileCell("", "rule", control=field, question=question)

    def _build_rule(self, row: RowReview) -> FileCell:
        """Return the row's question, or else its rule's examples with the choice of another."""
        t = self.t
        at = row.row.at
        if at in self.issues:
            return self._build_question(self.issues[at])
        chosen = self.review.table.marks.get(f"price.{at}")
        is_free = chosen == Direction.FREE or at in self.declined
        examples = "\n".join(self._describe_rules(row))
        # A bonus or deduction that is scored itself names its limit in its example.
        is_block = row.is_block and not (row.rules or row.free)
        if (row.kind is RowKind.CEILING or is_block) and row.points:
            ceiling = t("Count at most %(given)s", given=t.points(row.points))
            examples = f"{ceiling}\n{examples}".strip()
        examples = "\n".join(filter(None, (examples, *self._describe_limits(row))))
        if row.free and row.free.max:
            typed = t("Points entered by hand, up to %(points)s", points=t.points(row.free.max))
            if row.kind in STANDARD:
                typed = t("Bonus entered by hand, up to %(points)s", points=t.points(row.free.max))
            examples = f"{examples}\n{typed}".strip()
        elif row.item and row.item.kind is RuleKind.BINARY:
            examples = str(t(DIRECTIONS[RowEdit.BINARY]))
        elif (is_free or row.item) and not examples:
            examples = str(t("Points entered by hand"))
        fixes: tuple[Fix, ...] = ()
        if at in self.bonus_places:
            key, place = self.bonus_places[at]
            examples = f"{examples}\n{t(_BONUSES[place])}".strip()
            fixes += tuple(Fix(str(t(BONUS_PLACES[x])), key, x) for x in BonusPlace if x != place)
        cell = FileCell(examples, "rule", fixes=fixes)
        if labels := self._list_other_rules(row, Direction.FREE if is_free else chosen):
            label = t("Rule of row %(number)s", number=at + 1)
            cell = replace(cell, control=offer_choice(f"price.{at}", label, t("Change"), labels))
        if remark := self.remarks.get(at):
            return replace(cell, remark=ask_about(remark, self.review, t).text, tone="waiting")
        return cell

    def _list_other_rules(self, row: RowReview, chosen: str | None) -> dict[str, Markup]:
        """Label the other readings of a row's own prices, then the rules of the row editor."""
        t = self.t
        at = row.row.at
        is_replaced = chosen in ITEM_RULES
        labels = {
            f"{TIMES_PREFIX}{times}": t(TIMES[times])
            for times in Times
            if self.times.get(at, times) != times and not is_replaced
        }
        rules: list[str] = [*(self.directions.get(at) or (SIGNS if chosen in SIGNS else ()))]
        if row.item:
            rules += ITEM_RULES if row.kind in STANDARD else ADDED_RULES
        elif rules:
            rules.append(Direction.FREE)
        labels |= {str(x): t(DIRECTIONS[x]) for x in rules if x != chosen or x in QUESTIONS}
        if is_replaced:
            labels[Direction.READ] = t("As the file says")
        return labels

    def _describe_rules(self, row: RowReview) -> Iterator[str]:
        """Yield the examples of a row's rules; those of an item's bonus are named as such."""
        if row.kind is RowKind.JOINED:  # the folded grid hides the rows' types
            yield str(self.kinds[row.kind])
        for rule in row.rules:
            examples = summarize_rule(rule, self.t)
            if row.kind in STANDARD and rule.item.kind is RuleKind.BONUS:
                examples = self.t("Bonus: %(examples)s", examples=examples).unescape()
            yield examples

    def _describe_limits(self, row: RowReview) -> Iterator[str]:
        """Say how much the rows below a heading take away and add at most."""
        t = self.t
        if row.loss_limit:
            yield t("Its deductions: at most %(points)s", points=t.points(row.loss_limit))
        if limit := self.review.draft.bonus_limits.get(row.row.at):
            yield t("Its bonuses: at most %(points)s", points=t.points(limit))


def _build_cells(
    row: RowReview, roles: Mapping[int, ColumnRole], t: Translator
) -> Iterator[FileCell]:
    """Yield a row's cells. Words run on over empty cells, as a merged cell does in the file."""
    texts = dict(enumerate(map(shorten_cell, row.row.cells)))
    if not roles:
        texts = {0: shorten_cell(row.row.text)}
        roles = {0: ColumnRole.NAME, 1: ColumnRole.POINTS}
    places = list(roles)
    priced = [at for at in places if roles[at] is ColumnRole.POINTS]
    # Of several columns of points, the field stands in the one that counts.
    priced.sort(
        key=lambda at: (
            not row.points or parse_cell_points(texts.get(at, "")) != CellAmount(row.points)
        )
    )
    scored = next((at for at in priced if texts.get(at)), next(iter(priced), None))
    while places:
        at = places.pop(0)
        span = 1
        text = texts.get(at, "")
        role = roles[at]
        is_words = role in (ColumnRole.GROUP, ColumnRole.NAME) or (
            role is ColumnRole.NUMBER and " " in text
        )
        while text and is_words and places and not texts.get(places[0]):
            if roles[places[0]] not in (ColumnRole.GROUP, ColumnRole.NAME):
                break
            places = places[1:]
            span = span + 1
        if at == scored:
            yield _build_points(row, at, text, t)
        elif at in row.groups or (at in row.sums and scored is None):
            cell = FileCell(text, "name", control=_offer_group_kinds(row, at, t), span=span)
            yield _add_sum(cell, row, at, t) if at in row.sums else cell
        elif at in row.unused:
            yield FileCell(
                text, "name" if is_words else "", str(t("not used")), "waiting", span=span
            )
        elif role in (ColumnRole.IGNORE, ColumnRole.SELF, ColumnRole.PROOF):
            yield FileCell(shorten_cell(text, GLIMPSE), "ignored")
        elif is_words:
            yield FileCell(text, "name", span=span)
        else:
            yield FileCell(text, "number" if role is ColumnRole.NUMBER else "", span=span)


def _offer_group_kinds(row: RowReview, at: int, t: Translator) -> GridControl | None:
    if at not in row.groups:
        return None
    labels = {kind.value: t(KINDS[kind]) for kind in GROUP_KINDS}
    key = f"kind.{row.row.at}.{at}"
    label = shorten_cell(row.row.cells[at], GLIMPSE)
    return offer_choice(key, label, t(KINDS[row.groups[at]]), labels)


def _build_points(row: RowReview, at: int, text: str, t: Translator) -> FileCell:
    """Return the cell of points, in which another number can be typed."""
    is_read = row.points is not None and (row.is_typed or not text)
    shown = t.points(row.points) if is_read and row.points else text
    label = t("Points of row %(number)s", number=row.row.at + 1)
    note = ""
    if len(shown) > len("1.000,5"):  # the field gets the number, and the words follow it
        match = _NUMBER_FIRST.fullmatch(shown)
        shown, note = (match[1], match[2]) if match else ("", shown)
    cell = FileCell(
        "", "points", control=GridControl(f"points.{row.row.at}", str(label), shown), note=note
    )
    if at in row.unused:
        return replace(cell, remark=str(t("not used")), tone="waiting")
    if row.is_typed and text:
        cell = replace(cell, remark=t("the file says %(points)s", points=text).unescape())
    return _add_sum(cell, row, row.cell, t) if row.cell in row.sums else cell


def _add_sum(cell: FileCell, row: RowReview, at: int, t: Translator) -> FileCell:
    given, actual_sum = row.sums[at]
    if given == actual_sum:
        return replace(cell, remark=f"✓ {cell.remark}".strip(), tone="good")
    return replace(
        cell, remark=str(t("adds up to %(points)s", points=t.points(actual_sum))), tone="bad"
    )
