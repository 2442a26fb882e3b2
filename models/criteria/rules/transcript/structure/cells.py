"""Read the cells of a table's rows as lines. Every filled cell is either used or reported."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal
from itertools import pairwise

from models.criteria.rules.import_report import Unused, UnusedKind
from models.criteria.rules.transcript.model import Direction, FileRow, Line, Times
from models.criteria.rules.transcript.scoring import find_loss, split_rules
from models.criteria.rules.transcript.structure.columns import Cells, Columns, get_cell
from models.criteria.rules.transcript.structure.row_numbers import (
    NUMBERED,
    RowNumber,
    are_linked,
    parse_row_number,
    split_leading_number,
)
from models.criteria.rules.transcript.wording import (
    CellAmount,
    clean_text,
    drop_closing_points,
    find_closing_points,
    find_total_limit,
    is_bonus_or_deduction,
    is_up_to,
    list_point_mentions,
    parse_cell_points,
    parse_deduction,
    parse_level,
    parse_unsigned_price,
    spell_rate,
    split_own_points,
    states_rate,
)
from models.shared.text import fold_text

NAMED_AT_MOST = 200
_BULLETED = re.compile(r"[-–—+•*·]\s*\S|[a-zđ]\)\s")
_BLANK = re.compile(r"^[.…_ ]*/")
"""Room for a score before the maximum: “…/20”."""
_OURS = re.compile(r"(cum|khoi|hoi dong|thuong truc|don vi|to|doan|cac)\b|diem")
"""Names of scorers that belong to the cluster or act for it."""
_LIMITS_OCCASION = re.compile(r"toi da.*(?:\bmoi\b|/ ?(?:lan|vu|loi))|\bmoi\b.*toi da")
"""The heading of a column whose numbers limit each single occasion."""
PROSE = Columns(None, (0,), None)


@dataclass(slots=True)
class UnplacedLine:
    """A line whose place in the table is still open, with the hints that its row gives."""

    line: Line
    number: RowNumber
    row: FileRow
    column: int = 0
    """Which of several columns of words it stands in; -1 for a heading above its table."""
    unused: list[Unused] = field(default_factory=list)
    bold: bool = False
    weighted: bool = False
    """Its points stand in a column of weights."""
    shared_row: int | None = None
    """The row of its sibling, if that one's merged cell of points reaches down beside it."""


def read_entries(
    rows: Sequence[FileRow], columns: Columns
) -> tuple[list[UnplacedLine], list[Unused]]:
    """Return the entries of a table's rows, and what is left out above the first of them."""
    entries: list[UnplacedLine] = []
    above: list[Unused] = []
    priced: UnplacedLine | None = None
    for row in _blank_repeated_groups(list(_share_merged_rules(rows, columns)), columns):
        row_columns = PROSE if row.loose else columns
        row_entries = [] if row.hidden else list(_read_row(row, row_columns))
        entries += row_entries
        if row_entries and _find_price_column(row, columns) is not None:
            priced = row_entries[-1]
        elif priced and _find_price_column(priced.row, columns) not in row.merged:
            priced = None
        elif priced and len(row_entries) == 1 and _is_sibling(row_entries[0], priced):
            row_entries[0].shared_row = priced.row.at
        if not row_entries:
            (entries[-1].unused if entries else above).append(report_row(row, columns))
    _mark_signed_bonuses(entries)
    _move_running_numbers(entries)
    _nest_codes(entries)
    return entries, above


def _find_price_column(row: FileRow, columns: Columns) -> int | None:
    """Return the first column in which a row has points, a bonus or a deduction."""
    places = (columns.points, *columns.spare, columns.plus, columns.minus)
    return next((at for at in places if parse_cell_points(get_cell(row.cells, at))), None)


def _is_sibling(entry: UnplacedLine, above: UnplacedLine) -> bool:
    """Tell whether a row without points is a criterion like the one above, and no explanation."""

    def find_rank(line: UnplacedLine) -> tuple[object, ...]:
        if line.number.style:
            return line.column, *_rank_number(line.number)
        return line.column, line.bold, line.row.indent

    is_rule = not entry.line.number and bool(list_point_mentions(entry.line.name))
    return entry.line.points is None and not is_rule and find_rank(entry) == find_rank(above)


def _rank_number(number: RowNumber) -> tuple[object, ...]:
    """Return what the numbers of siblings have in common."""
    return number.style, number.written.count("."), number.written.isdigit()


def join_shared_points(entries: Sequence[UnplacedLine]) -> list[UnplacedLine]:
    """Make one item of the rows that share a merged cell of points, with the names of all.

    A row stays by itself once the file's owner has given it a kind or points.
    """
    joined: list[UnplacedLine] = []
    places: dict[int | None, int] = {}
    for entry in entries:
        own = entry.line
        if entry.shared_row not in places or own.marked or own.is_typed:
            places[entry.row.at] = len(joined)
            joined.append(entry)
            continue
        at = places[entry.shared_row]
        first = joined[at].line
        line = replace(
            first,
            name=f"{first.name.rstrip('.;, ')}; {own.name}",
            more=_join_distinct((first.more, own.more), "\n"),
            proof=_join_distinct((first.proof, own.proof), "; "),
            joined_rows=(*first.joined_rows, own.row),
        )
        joined[at] = replace(joined[at], line=line, unused=[*joined[at].unused, *entry.unused])
    return joined


def _join_distinct(texts: Sequence[str], separator: str) -> str:
    return separator.join(dict.fromkeys(filter(None, texts)))


def _share_merged_rules(rows: Sequence[FileRow], columns: Columns) -> Iterator[FileRow]:
    """Give a rule in a merged cell to each row beside it that is an item like the first."""

    def find_rank(row: FileRow) -> tuple[object, ...]:
        number = parse_row_number(get_cell(row.cells, columns.number))
        has_points = parse_cell_points(get_cell(row.cells, columns.points)) is not None
        return has_points, *_rank_number(number)

    tops: dict[int, FileRow] = {}
    for row in rows:
        cells = list(row.cells)
        for at in (*columns.how, *columns.spare, *filter(None, (columns.plus, columns.minus))):
            top = tops[at] = tops.get(at, row) if at in row.merged else row
            rule = get_cell(top.cells, at)
            is_rule = list_point_mentions(rule) and (
                states_rate(rule) or not parse_cell_points(rule)
            )
            if top is not row and is_rule and find_rank(top) == find_rank(row):
                cells += [""] * (at + 1 - len(cells))
                cells[at] = rule
        yield replace(row, cells=tuple(cells))


def _blank_repeated_groups(rows: Sequence[FileRow], columns: Columns) -> Iterator[FileRow]:
    """Treat a group's name that is repeated beside each of its items like a merged cell."""
    above: Cells = ()
    for row in rows:
        cells = ["" if at in columns.ignored else cell for at, cell in enumerate(row.cells)]
        if not row.hidden:
            for at in [at for at in columns.texts if get_cell(cells, at)][:-1]:
                if cells[at] != get_cell(above, at):
                    break
                cells[at] = ""
            in_group = len(columns.texts) > 1 and not get_cell(cells, columns.texts[0])
            if in_group and cells[0] == get_cell(above, 0) and columns.number == 0:
                cells[0] = ""
            above = row.cells
        yield replace(row, cells=tuple(cells))


def _move_running_numbers(entries: Sequence[UnplacedLine]) -> None:
    """Move a number beside both a group and its first item to the item, if items count on."""
    runs_on = any(
        are_linked(group.number, second.number)
        and group.line.number.count(".") == second.line.number.count(".")
        for group, first, second in zip(entries, entries[1:], entries[2:], strict=False)
        if group.row is first.row and group.column < first.column == second.column
        if not first.number.style
    )
    for group, first in pairwise(entries) if runs_on else ():
        if group.row is first.row and group.column < first.column and not first.number.style:
            first.number = group.number
            first.line = replace(first.line, number=group.line.number)
            group.number = RowNumber()
            group.line = replace(group.line, number="")


def _nest_codes(entries: Sequence[UnplacedLine]) -> None:
    """Let codes such as 100, 110 and 111 nest as 1, 1.1 and 1.1.1 do."""
    numbered = [entry for entry in entries if entry.number.style == NUMBERED]
    codes = [entry.number.written for entry in numbered]
    if codes[:1] == ["100"] and all(re.fullmatch("[0-9]{3}", code) for code in codes):
        for entry, code in zip(numbered, codes, strict=True):
            entry.number = RowNumber(".".join(code.rstrip("0")), NUMBERED)


def _mark_signed_bonuses(entries: Sequence[UnplacedLine]) -> None:
    """Turn a few points with a plus sign, among many without a sign, into bonuses."""
    scored = [
        entry
        for entry in entries
        if entry.line.points and not is_bonus_or_deduction(entry.line.name)
    ]
    signed = [
        entry for entry in scored if entry.line.written.startswith("+") and not entry.line.plus
    ]
    for entry in signed if 3 * len(signed) < len(scored) else ():
        entry.line = replace(entry.line, points=None, plus=entry.line.points)


def report_row(row: FileRow, columns: Columns = PROSE) -> Unused:
    """Describe a row that is left out."""
    kind = UnusedKind.HIDDEN_ROW if row.hidden else UnusedKind.PARAGRAPH
    points = parse_cell_points(get_cell(row.cells, columns.points))
    if row.is_unread_page:
        return Unused(UnusedKind.PAGE, row.text)
    if points is None:
        loss = None if row.hidden else find_loss(row.text)
        return Unused(UnusedKind.DEDUCTION if loss else kind, row.text, points=loss)
    kind = kind if row.hidden or row.loose else UnusedKind.ROW
    rest = (cell for at, cell in enumerate(row.cells) if at not in (columns.number, columns.points))
    number = get_cell(row.cells, columns.number)
    return Unused(kind, " | ".join(filter(None, rest)), number=number, points=points.points)


def has_words(text: str) -> bool:
    """Tell whether a text is more than dots, dashes and boxes to be filled in."""
    return any(map(str.isalnum, text))


def _read_row(row: FileRow, columns: Columns) -> Iterator[UnplacedLine]:
    for cells in split_stacked_row(row.cells, columns):
        entries = _read_words(cells, columns, row)
        if entries:
            _read_points(entries, cells, columns)
            _read_sources(entries, cells, columns)
            entries += _read_prices(entries[-1], cells, columns)
        yield from entries


def _read_words(cells: Cells, columns: Columns, row: FileRow) -> list[UnplacedLine]:
    """Make an entry of each filled column of words, from the outermost."""
    texts = [get_cell(cells, at) for at in columns.texts] or [""]
    left = sorted(range(min(columns.texts, default=0)), key=lambda at: at != columns.number)
    left += [columns.number] if columns.number and columns.number not in left else []
    priced = (columns.points, columns.plus, columns.minus, *columns.spare)
    before = [cells[at] for at in left if get_cell(cells, at) and at not in priced]
    numbers = [parse_row_number(cell) for cell in before]
    number = max(numbers, key=lambda x: (bool(x.style), x.written.isalpha()), default=RowNumber())
    # Words in the column of numbers belong to a cell that is merged across it.
    merged = [cell for cell, number in zip(before, numbers, strict=True) if not number.style]
    texts[0] = " ".join([*merged, texts[0]]).strip()
    how = "\n".join(filter(has_words, (get_cell(cells, at) for at in columns.how)))
    if not any(map(has_words, texts)):
        texts = [*texts, how]
        how = ""
    entries: list[UnplacedLine] = []
    # A column of numbers between groups and items numbers the items.
    numbered = next((n for n, at in enumerate(columns.texts) if at > (columns.number or 0)), 0)
    # So does one before a group that has a number of its own.
    if len(texts) > numbered + 1 and all(texts[numbered : numbered + 2]) and not merged:
        numbered += split_leading_number(texts[numbered])[0].style == NUMBERED
    waiting = number
    number = RowNumber()
    for column, text in enumerate(texts):
        number = waiting if column == numbered else number
        if has_words(text):
            own, words = (number, text) if number.style else split_leading_number(text)
            name, more = _split_name(words if has_words(words) else text)
            written = own.written if own.style == NUMBERED else ""
            cell = (*columns.texts, *columns.how, 0, 0)[column]
            line = Line(0, written, name, more=more, up_to=is_up_to(words), row=row.at, cell=cell)
            # A row is bold by its first words; that says nothing of the columns beside them.
            entries.append(UnplacedLine(line, own, row, column, bold=row.bold and not entries))
            number = RowNumber()
    if how:
        _append_explanation(entries[-1], how)
    return entries


def _split_name(text: str) -> tuple[str, str]:
    """Split a cell into its name and what is listed or priced below it."""
    rows = list(filter(has_words, text.splitlines()))
    name = rows[:1]
    for row in rows[1:]:
        if (
            _BULLETED.match(row) or list_point_mentions(row) or parse_level(row)
        ) and split_own_points(row)[0]:
            break
        name.append(row)
    return " ".join(name), "\n".join(rows[len(name) :])


def _append_explanation(entry: UnplacedLine, text: str) -> None:
    entry.line = replace(entry.line, more=f"{entry.line.more}\n{text}".strip())


def _read_points(entries: Sequence[UnplacedLine], cells: Cells, columns: Columns) -> None:
    """Give the row's points to its innermost entry; the others may name theirs in words."""
    last = entries[-1]
    filled = [at for at in (columns.points, *columns.spare) if has_words(get_cell(cells, at))]
    read = [
        (at, reading)
        for at in filled
        if (reading := parse_cell_points(_BLANK.sub("", get_cell(cells, at))))
    ]
    # A rate beside a maximum is the rule, whichever column comes first.
    maxima = [(at, amount) for at, amount in read if not amount.each]
    read = maxima if maxima and len(read) > len(entries) else read
    for at in filled:
        if at not in dict(read):
            _append_explanation(last, get_cell(cells, at))
    used = sorted(read[: len(entries)], key=lambda pair: abs(pair[1].points))
    for entry, (at, reading) in zip(reversed(entries), used, strict=False):
        entry.weighted = at == columns.weight
        entry.line = replace(
            entry.line,
            points=reading.points,
            each=reading.each,
            up_to=reading.up_to or entry.line.up_to,
            written=clean_text(get_cell(cells, at)),
        )
        if reading.each and _has_terms(rate := spell_rate(get_cell(cells, at))):
            _append_explanation(entry, f"trừ {rate}" if reading.points < 0 else rate)
    for at, reading in read[len(entries) :]:
        if reading.points != last.line.points:
            label = get_cell(columns.labels, at) or last.line.name
            last.unused.append(Unused(UnusedKind.NUMBER, label, points=reading.points))
    for entry in entries:
        is_priced = any(
            parse_cell_points(get_cell(cells, at)) for at in (columns.plus, columns.minus)
        )
        # A row without a name continues the rules of the item above it.
        is_priced |= columns.points is not None and entry.column >= len(columns.texts) > 0
        if entry.line.points is None and not is_priced:
            name, points = split_own_points(entry.line.name)
            if points is None and entry.number.style and columns.points is None:
                points = find_closing_points(name)
            name = drop_closing_points(name, points) if has_words(name) else entry.line.name
            # A blank in a column of points is no maximum; levels that stand for that column are.
            rule = entry.line.more if filled or columns.points is None else ""
            points = _find_highest_level(rule) if points is None else points
            entry.line = replace(entry.line, name=name, points=points)


def _find_highest_level(text: str) -> Decimal | None:
    """Return the most that a rule gives, if it consists of levels alone."""
    levels = [level.points if (level := parse_level(rule)) else None for rule in split_rules(text)]
    return (
        max(filter(None, levels), default=None) if len(levels) > 1 and None not in levels else None
    )


def _has_terms(rate: str) -> bool:
    """Tell whether a rate has a number besides its price, such as a limit."""
    return any(map(str.isdigit, rate.partition("/")[2]))


def _read_price_cell(
    entry: UnplacedLine, cell: str, *, is_minus: bool
) -> tuple[str, CellAmount | None]:
    """Return a cell's words and its amount. A rate that is an item's rule stays a sentence."""
    reading = parse_cell_points(cell)
    if rate := spell_rate(cell) if reading or "\n" not in cell else "":
        is_loss = is_minus or cell.lower().startswith(("-", "−", "–", "trừ"))
        rate = f"{'trừ' if is_loss else 'cộng'} {rate}"
        if reading is None or entry.line.is_scored:
            return rate, None
        if _has_terms(rate):
            _append_explanation(entry, rate)
    return cell, reading


def _list_price_columns(entry: UnplacedLine, cells: Cells, columns: Columns) -> list[int | None]:
    """List the columns with prices. “Toàn mục cộng không quá 6 điểm” joins the entry's words."""
    cell = get_cell(cells, columns.plus)
    is_wide = entry.line.is_scored and re.search(r"\b(?:toàn|cả|tổng)\b", cell, re.IGNORECASE)
    if not (is_wide and find_total_limit(cell)) or len(list_point_mentions(cell)) > 1:
        return [columns.plus, columns.minus]
    _append_explanation(entry, cell if "cộng" in cell.lower() else f"Điểm cộng {cell}")
    return [columns.minus]


def _read_prices(entry: UnplacedLine, cells: Cells, columns: Columns) -> list[UnplacedLine]:
    """Read the columns for bonus and deduction; a minus sign overrules the column.

    Returns an entry for each bonus that is written out in words.
    """
    bonuses = []
    for at in _list_price_columns(entry, cells, columns):
        cell, reading = _read_price_cell(entry, get_cell(cells, at), is_minus=at == columns.minus)
        label = get_cell(columns.labels, at)
        if (
            reading is None
            and at == columns.plus
            and list_point_mentions(cell)
            and not parse_deduction(cell)
        ):
            for rule in filter(has_words, split_rules(cell)):
                line = Line(
                    0, "", rule, plus=next(iter(list_point_mentions(rule)), None), row=entry.row.at
                )
                bonuses.append(UnplacedLine(line, RowNumber(), entry.row, entry.column + 1))
        elif reading is None or entry.line.minus:
            if has_words(cell):
                # The column's heading speaks only of the prices in it.
                has_others = any(map(parse_unsigned_price, split_rules(entry.line.text)))
                direction = "" if has_others or at == columns.plus else Direction.MINUS
                _append_explanation(entry, cell)
                minus = entry.line.minus or Decimal(0)
                entry.line = replace(entry.line, minus=minus, direction=direction)
        elif reading.points:
            if _LIMITS_OCCASION.search(fold_text(label)) and not reading.each:
                _append_explanation(
                    entry, f"tối đa {abs(reading.points):f} điểm/lần".replace(".", ",")
                )
            line = replace(entry.line, times=Times.EACH) if states_rate(label) else entry.line
            if line.points is None:
                is_cap = "toi da" in fold_text(label) and not reading.each
                line = replace(line, each=reading.each, up_to=reading.up_to or is_cap)
            if at == columns.minus or reading.points < 0:
                entry.line = replace(line, minus=abs(reading.points))
            else:
                entry.line = replace(line, plus=reading.points)
    return bonuses


def _read_sources(entries: Sequence[UnplacedLine], cells: Cells, columns: Columns) -> None:
    """Read which evidence a row needs, and which outside body scores it."""
    first, last = entries[0], entries[-1]
    if has_words(proof := clean_text(get_cell(cells, columns.proof))):
        last.line = replace(last.line, proof=proof)
    name = clean_text(get_cell(cells, columns.scorer))
    if is_outside_body(name):
        first.line = replace(first.line, scorer=name)


def is_outside_body(name: str) -> bool:
    """Tell whether a cell names a scorer from outside the cluster; a score does not."""
    fits = len("so") < len(name) <= NAMED_AT_MOST and any(map(str.isalpha, name))
    return fits and not _OURS.match(fold_text(name)) and not parse_cell_points(name)


def split_stacked_row(cells: Cells, columns: Columns) -> Iterator[Cells]:
    """Split a row that holds several items, a paragraph each, beside as many points."""
    values = get_cell(cells, columns.points).splitlines()
    text = max((at for at in columns.texts if get_cell(cells, at)), default=None)
    names = get_cell(cells, text).splitlines()
    stacked = len(values) > 1 and all(map(parse_cell_points, values))
    if not stacked or len(names) - len(values) not in (0, 1):
        yield cells
        return
    values = [""] * (len(names) - len(values)) + values
    numbers = get_cell(cells, columns.number).splitlines()
    if len(numbers) != len(names):
        numbers = [" ".join(numbers), *[" ".join(numbers) if values[0] else ""] * (len(names) - 1)]
    for at, parts in enumerate(zip(numbers, names, values, strict=True)):
        own = dict(zip((columns.number, text, columns.points), parts, strict=True))
        yield [own.get(place, "" if at else cell) for place, cell in enumerate(cells)]
