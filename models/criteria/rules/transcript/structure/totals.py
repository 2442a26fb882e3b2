"""Tell a table's total, its subtotal rows and the end of the form from its criteria."""

import re
from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from itertools import pairwise

from models.criteria.rules.import_report import Unused, UnusedKind
from models.criteria.rules.transcript import vocabulary
from models.criteria.rules.transcript.model import RowKind
from models.criteria.rules.transcript.scoring import find_points, sounds_like_levels
from models.criteria.rules.transcript.structure.cells import UnplacedLine, join_shared_points
from models.criteria.rules.transcript.structure.nesting_search import (
    ROOT,
    ZERO,
    LevelReading,
    find_reading,
)
from models.criteria.rules.transcript.structure.row_numbers import (
    BOLD,
    HEADING,
    NUMBERED,
    Levels,
    RowNumber,
    are_linked,
    find_parents,
)
from models.criteria.rules.transcript.structure.weights import share_points_by_weight
from models.criteria.rules.transcript.wording import (
    find_reference,
    find_total_limit,
    is_bonus,
    is_bonus_or_deduction,
    limits_losses,
    list_point_mentions,
    parse_deduction,
    parse_level,
    parse_price_each,
    states_gain,
)
from models.shared.text import fold_text

_PART = vocabulary.PART_NUMBER.pattern
_TOTAL = re.compile(
    rf"{vocabulary.TOTAL.pattern}(?: {_PART}(?: ?[-+,–] ?{_PART})*)? ?(?:[:.=(].*)?"
)
_FORMULA = re.compile(
    rf"diem (?:con lai|cuoi cung) ?[=(] ?{_PART}(?: ?[-+–−] ?{_PART})+\)?"
    r"|(?:diem|ket qua|tong)\b[^=]*= ?[ivx]+(?: ?\+ ?[ivx]+)* ?[-–−] ?[ivx]+(?: ?[-+–−] ?[ivx]+)*"
    r"|(?:diem|ket qua)(?: thi dua)? (?:cuoi cung|chung cuoc|chinh thuc|thuc dat|sau khi [a-z ,]+)"
)
"""The result after the deductions. A mere sum of parts may be the heading above them."""
_SIGNATURE = re.compile(
    r"(?:nguoi lap(?: bieu| bang)?|noi nhan|(?:tm\. )?(?:cum|khoi) truong|thu truong don vi)"
    r"(?: ?[:(].*)?"
)
_REMARK = re.compile(r"\b(?:(?:tính|nằm|cộng|trừ) (?:thêm |thẳng )?(?:ngoài|trong|vào)|chỉ tính)\b")
_NOTE = re.compile(rf"{vocabulary.NOTE.pattern}\b", re.IGNORECASE)
_COLUMN = 20
"""Levels between one column of words and the next; more than any numbering has."""


@dataclass(frozen=True, slots=True)
class TableBody:
    """The criteria of a table, its stated total, and the entries that come after them."""

    reading: LevelReading
    total: Decimal | None
    tail: list[UnplacedLine]
    sums: tuple[tuple[int, Decimal], ...] = ()
    """The rows of the file that were read as sums, with their points; 0 if these are unused."""


def read_total(entry: UnplacedLine) -> Decimal | None:
    """Return the points of a row that is called a sum: 0 if it has none, None for other rows."""
    line = entry.line
    name = fold_text(entry.line.name)
    if line.marked:
        return abs(line.points or ZERO) if line.marked == RowKind.TOTAL else None
    is_called = vocabulary.LIKELY_TOTAL.match(name) or _FORMULA.fullmatch(name)
    is_called = is_called or _match_total_label(entry)
    likely = is_called and not line.number[-1:].isdigit()
    if not (likely or _TOTAL.fullmatch(name)) or limits_losses(line.text):
        return None
    first_sentence = line.name.partition(". ")[0]
    return abs(line.points or next(iter(find_points(first_sentence)), ZERO))


def _match_total_label(entry: UnplacedLine) -> re.Match[str] | None:
    """Match the word for a sum in the column of numbers, whatever the next cell goes on to say."""
    label = next(filter(None, entry.row.cells), "")
    if not entry.line.name.startswith(label):
        return None
    return vocabulary.TOTAL_LABEL.fullmatch(fold_text(label))


def is_plain_total(entry: UnplacedLine) -> bool:
    """Tell whether a paragraph states the total, and not a grade, a cap or somebody's score."""
    return _TOTAL.fullmatch(fold_text(entry.line.name)) is not None and bool(read_total(entry))


def is_remark(entry: UnplacedLine) -> bool:
    """Tell whether a row only says where bonuses or deductions count, and so heads none."""
    line = entry.line
    is_priced = parse_price_each(line.text) or parse_deduction(line.text)
    is_bare = not (line.written or line.name.endswith(":") or is_priced)
    return is_bare and _REMARK.search(line.name.partition("(")[0]) is not None


def read_body(entries: Sequence[UnplacedLine]) -> TableBody:
    """Take the sums out of a table's entries, and nest the rest so that the sums hold."""
    entries = join_shared_points(entries)
    called = [read_total(entry) for entry in entries]
    block = ""
    for at, line in enumerate(entry.line for entry in entries):
        block = line.name if is_bonus_or_deduction(line.name) else block
        if block and not is_bonus(block) and states_gain(line.name) and find_total_limit(line.name):
            called[at] = None  # a limit of bonuses is no sum of the deductions above it
    closing = _find_closing_rows(entries, called)
    for at in _find_running_totals(entries, called, closing):
        called[at] = closing.pop(at)
    body = _read_with_sums(entries, called)
    if not closing:
        return body
    other = _read_with_sums(entries, [closing.get(at, total) for at, total in enumerate(called)])
    old, new = body.reading, other.reading
    headings = {line.points for line, below in pairwise(new.lines) if below.level > line.level}
    gained = new.confirmed - old.confirmed + old.failed - new.failed
    return other if gained > 1 and set(closing.values()) <= headings else body


def _find_closing_rows(
    entries: Sequence[UnplacedLine], called: Sequence[Decimal | None]
) -> dict[int, Decimal]:
    """Find rows that may be subtotals whatever their words: unnumbered, at the end of a list."""
    closing = {}
    last = RowNumber()
    points = ZERO
    final = max((at for at, x in enumerate(entries) if x.line.number or x.line.points), default=0)
    for at, entry in enumerate(entries):
        is_end = at >= final or called[at + 1] is not None
        is_end = is_end or is_bonus_or_deduction(entries[at + 1].line.name)
        following = RowNumber() if is_end else entries[at + 1].number
        ends_list = is_end or (following.style == NUMBERED and not are_linked(last, following))
        own = entry.line.points or ZERO
        is_open = called[at] is None and not entry.number.style and not entry.line.marked
        if ends_list and is_open and own > points > 0:
            closing[at] = own
        points = own if own > 0 else points
        last = entry.number if entry.line.number else last
    return closing


def _find_running_totals(
    entries: Sequence[UnplacedLine],
    called: Sequence[Decimal | None],
    closing: Mapping[int, Decimal],
) -> list[int]:
    """List the closing rows whose points are exactly those of all numbered parts above them."""
    places = [at for at, total in enumerate(called) if total is None and at not in closing]
    items = [replace(entries[at]) for at in places] if closing else []
    _hint_levels(items, set())
    parents = find_parents([entry.line.level for entry in items])
    added, _ = _estimate_sums(items, parents)
    parts = {places[at]: (items[at], added[at]) for at, x in enumerate(parents) if x == ROOT}
    totals = []
    count = 0
    standard = ZERO
    bonus = ZERO
    for at in sorted({*parts, *closing}):
        if at in closing:
            totals += [at] if count > 1 and closing[at] in (standard, standard + bonus) else []
            continue
        entry, inside = parts[at]
        points = (entry.line.is_scored and entry.line.points) or inside
        if is_bonus(entry.line.name):
            bonus += points
        elif not is_bonus_or_deduction(entry.line.name):
            count = count + (entry.number.style == NUMBERED)
            standard = standard + points
    return totals


def _read_with_sums(
    entries: Sequence[UnplacedLine], amounts: Sequence[Decimal | None]
) -> TableBody:
    """Read a table in which the entries that have an amount are sums."""
    items: list[UnplacedLine] = []
    sums: list[tuple[int, Decimal, UnplacedLine]] = []
    for entry, points in zip(entries, amounts, strict=True):
        if points is None:
            items.append(replace(entry, unused=list(entry.unused)))
        else:
            sums.append((len(items), points, entry))
    if not items:
        return TableBody(LevelReading([], 0, 0, ZERO), None, [])
    _hint_levels(items, {place for place, _, _ in sums})
    share_points_by_weight(items)
    total, end, taken = _assign_sums(items, sums)
    items, tail = _split_tail(items, end, {place for place, _, _ in sums})
    if total is None and (body := _try_last_as_total(items, tail)):
        return replace(body, sums=(*taken, *body.sums))
    return replace(_make_body(items, find_reading(items, total), total, tail), sums=tuple(taken))


def _make_body(
    items: Sequence[UnplacedLine],
    reading: LevelReading,
    total: Decimal | None,
    tail: list[UnplacedLine],
) -> TableBody:
    pairs = zip(reading.lines, items, strict=True)
    lines = [replace(line, unused=tuple(entry.unused)) for line, entry in pairs]
    return TableBody(replace(reading, lines=lines), total, tail)


def _hint_levels(items: Sequence[UnplacedLine], after_sums: set[int]) -> None:
    """Give each line the level that its column and its numbering suggest."""
    columns: dict[int, Levels] = {}
    first_beside = next((at for at, x in enumerate(items) if is_bonus_or_deduction(x.line.name)), 0)
    # Bonuses that come only after the last numbered row belong to the table, not to that row.
    closes_table = not any(entry.line.number for entry in items[first_beside:])
    has_blocks = any(x.line.number in ("II", "B") for x in items[first_beside:]) and first_beside
    for at, entry in enumerate(items):
        number = entry.number
        beside = is_bonus_or_deduction(entry.line.name)
        following = items[at + 1] if at + 1 < len(items) else entry
        heads_list = following.line.number in ("1", "a") and following.column <= entry.column
        above = columns.get(entry.column, Levels()).open
        is_block = heads_list or entry.line.name.isupper() or RowNumber("", BOLD) in above[1:2]
        if beside and closes_table and not list_point_mentions(entry.line.name):
            number = RowNumber("", HEADING)
        elif beside and has_blocks and is_block and not number.style and at not in after_sums:
            number = RowNumber("", BOLD)  # parts follow, so it is a block of the present one
            del above[1:]
        elif not number.style:
            name = entry.line.name.partition("(")[0] if beside else entry.line.name
            if name.isupper() or (beside and (heads_list or at in after_sums)):
                number = RowNumber("", HEADING)
            elif entry.bold or (heads_list and not list_point_mentions(entry.line.name)):
                number = RowNumber("", BOLD)
        elif number.style != NUMBERED and heads_list and entry.line.is_scored:
            number = RowNumber("", BOLD)
        columns = {place: levels for place, levels in columns.items() if place <= entry.column}
        depth = columns.setdefault(entry.column, Levels()).place(number, beside=beside)
        entry.line = replace(entry.line, level=entry.column * _COLUMN + depth)


def _assign_sums(
    items: Sequence[UnplacedLine], sums: Sequence[tuple[int, Decimal, UnplacedLine]]
) -> tuple[Decimal | None, int, list[tuple[int, Decimal]]]:
    """Give subtotals to their headings. Return the total, the table's end, and `TableBody.sums`."""
    taken = []
    parents = find_parents([entry.line.level for entry in items])
    added, below = _estimate_sums(items, parents)
    total = None
    end = len(items)
    first = next((at for at, entry in enumerate(items) if entry.line.is_scored), 0)
    largest = max((points for _, points, _ in sums), default=ZERO)
    bonus = sum(
        (
            entry.line.points or added[at]
            for at, entry in enumerate(items)
            if parents[at] == ROOT and is_bonus(entry.line.name)
        ),
        ZERO,
    )
    for place, points, entry in sums:
        closed = _list_closed(parents, place)
        fitting = [at for at in closed if points in (items[at].line.points, added[at])]
        blank = [at for at in closed if items[at].line.points is None]
        named = [
            at for at in blank if items[at].line.number == (find_reference(entry.line.name) or None)
        ]
        fitting = named or fitting
        is_last = not below[place] and not any(
            is_bonus_or_deduction(items[at].line.name) for at in blank
        )
        ends_here = points == added[ROOT] - below[place]
        # A total may count the bonus; it is never the sum of the deductions above it.
        has_bonus = bool(bonus) and points == added[ROOT] + bonus and not below[place]
        is_last |= has_bonus
        is_total = points == largest and not fitting and (is_last or ends_here or not blank)
        if vocabulary.SUBTOTAL.search(fold_text(entry.line.name)) and (
            below[place] or len(sums) > 1
        ):
            is_total = False
        above = items[max(place - 1, 0)]
        taken.append((entry.row.at, points))
        if points and total in (None, points) and (points == added[ROOT] or is_total):
            total = points
            end = place if place > first and (is_last or ends_here) else end
        elif points and (fitting or blank) and (total is None or points < total):
            heading = items[(fitting or blank)[0]]
            is_cap = (
                heading.line.up_to or entry.line.up_to or "toi da" in fold_text(entry.line.name)
            )
            heading.line = replace(heading.line, points=heading.line.points or points, up_to=is_cap)
        else:
            above.unused.append(Unused(UnusedKind.PARAGRAPH, entry.row.text, points=points or None))
            taken[-1] = entry.row.at, points if has_bonus and total == added[ROOT] else ZERO
            end = min(end, place) if place > first and is_last else end
        if entry.line.more or entry.line.proof or entry.line.plus or entry.line.minus:
            above.unused.append(Unused(UnusedKind.PARAGRAPH, entry.row.text))
        above.unused += entry.unused
    return total, end, taken


def _estimate_sums(
    items: Sequence[UnplacedLine], parents: Sequence[int]
) -> tuple[dict[int, Decimal], list[Decimal]]:
    """Estimate from the hints the points inside each heading, and from each row to the end."""
    inside: dict[int, list[UnplacedLine]] = defaultdict(list)
    added: dict[int, Decimal] = defaultdict(Decimal)
    below = [ZERO] * (len(items) + 1)
    for at in reversed(range(len(items))):
        line = items[at].line
        if sounds_like_levels([entry.line for entry in inside[at]]):
            added[at] = max(entry.line.points or ZERO for entry in inside[at])
        if line.is_scored:
            inside[parents[at]].append(items[at])
        if not is_bonus_or_deduction(line.name):
            added[parents[at]] += (line.is_scored and line.points) or added[at]
        below[at] = added[ROOT]
    return added, below


def _list_closed(parents: Sequence[int], place: int) -> list[int]:
    """List the headings that end just above a place, from the outermost."""
    still_open = parents[place] if place < len(parents) else ROOT
    path = []
    at = parents[place - 1] if place else ROOT
    while at != ROOT:
        path.append(at)
        at = parents[at]
    return [at for at in reversed(path) if at > still_open] or path[::-1]


def _split_tail(
    items: Sequence[UnplacedLine], end: int, after_sums: Collection[int] = ()
) -> tuple[list[UnplacedLine], list[UnplacedLine]]:
    """Split off grades, remarks and signatures. Bonuses and deductions may follow the total."""
    closing = len(items)
    for at in reversed(range(len(items))):
        line = items[at].line
        is_priced = (line.points and not line.up_to) or line.plus or line.minus
        if is_priced or line.marked or is_bonus_or_deduction(line.name):
            break
        if (
            line.points is None
            and vocabulary.GRADES.search(fold_text(line.name))
            and not parse_level(line.name)
        ):
            closing = at
        if not line.number and _SIGNATURE.fullmatch(fold_text(line.name)):
            closing = at
    body = list(items[: min(end, closing)])
    tail: list[UnplacedLine] = []
    heading: UnplacedLine | None = None
    for at, entry in enumerate(items[end:closing], end):
        is_bare = at in after_sums and not (entry.number.style or entry.line.written)
        is_note = (is_bare or _NOTE.match(entry.line.name)) and not find_total_limit(
            entry.line.text
        )
        if heading is None or is_note or entry.line.level <= heading.line.level:
            is_named = is_bonus_or_deduction(entry.line.name) and not is_remark(entry)
            heading = entry if entry.line.marked or is_named else None
        (body if heading or entry.line.marked else tail).append(entry)
        if heading is entry and entry.line.marked and parse_deduction(entry.line.name):
            heading = None  # a footnote that is a deduction heads none of the notes after it
    return body, [*tail, *items[closing:]]


def _try_last_as_total(items: Sequence[UnplacedLine], tail: list[UnplacedLine]) -> TableBody | None:
    """Take the row with the most points for the total, whatever it is called, if that adds up."""
    scored = [at for at, entry in enumerate(items) if entry.line.is_scored]
    if not scored:
        return None
    at = max(scored, key=lambda place: items[place].line.points or ZERO)
    entry = items[at]
    total = items[at].line.points
    stands_out = not entry.number.style and items[scored[0]].number.style == NUMBERED
    if (
        entry.line.marked
        or at != scored[-1]
        or not (stands_out or _is_called_sum(entry, items[at - 1]))
    ):
        return None
    body, rest = _split_tail([*items[:at], *items[at + 1 :]], at)
    reading = find_reading(body, total)
    if reading.worth != total:
        return None
    body[-1].unused += entry.unused
    new_body = _make_body(body, reading, total, [*rest, *tail])
    return replace(new_body, sums=((entry.row.at, reading.worth),))


def _is_called_sum(entry: UnplacedLine, above: UnplacedLine) -> bool:
    """Tell whether a row is named as a sum; “Tổng kết năm” in a numbered list is an item."""
    in_list = entry.line.number[-1:].isdigit() and above.line.level == entry.line.level
    return fold_text(entry.line.name).startswith("tong ") and not in_list
