"""Which row of a table holds its headings, and what each column is for."""

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from itertools import pairwise
from operator import mul

from models.criteria.rules.transcript import vocabulary
from models.criteria.rules.transcript.english_rules import find_english_rule
from models.criteria.rules.transcript.structure.row_numbers import parse_row_number
from models.criteria.rules.transcript.wording import (
    is_degree,
    list_point_mentions,
    parse_cell_points,
    split_own_points,
)
from models.shared.text import fold_text

Cells = Sequence[str]

NUMBER = "number"
TEXT = "text"
POINTS = "points"
HOW = "how"
PROOF = "proof"
OTHER = "other"
SCORER = "scorer"
PLUS = "plus"
MINUS = "minus"
NAMES = "names"
WEIGHT = "weight"
LIMIT = "limit"

_DEDUCTION_RULES = re.compile(
    r"(cach|quy dinh|huong dan|phuong phap)( tinh| thuc| ve)? (diem tru|tru( diem)?)"
)
_LIMIT = re.compile(
    r"((muc|diem|thuong|cong|tru|phat) )?(gioi han( \w+)?|tran|khong qua|khong che)"
)
_PRICE_LIMIT = re.compile(r"((muc|diem|tong) )*(tru|cong|thuong) toi da")
_DIRECTION = re.compile(r"(điểm )?(cộng|trừ|thưởng|phạt)( \([-+]\))?", re.IGNORECASE)
_REACHABLE = re.compile(r"diem toi da (cua )?(don vi )?(co the )?dat( duoc)?")
_ENGLISH_NUMBER = re.compile(vocabulary.NUMBER_COLUMN.en, re.IGNORECASE)
_LONGEST = 80
"""The most characters in a heading; anything longer is a sentence."""


@dataclass(frozen=True, slots=True)
class Columns:
    """The indexes of the columns that are read; `texts` from the outermost heading inwards."""

    number: int | None
    texts: tuple[int, ...]
    points: int | None
    how: tuple[int, ...] = ()
    proof: int | None = None
    scorer: int | None = None
    """The column that names the outside body that scores a row."""
    plus: int | None = None
    minus: int | None = None
    spare: tuple[int, ...] = ()
    """Further columns of points, for rows that have none in `points`."""
    labels: tuple[str, ...] = ()
    weight: int | None = None
    """A column of weights; they stand for the points where a table has none."""
    ignored: tuple[int, ...] = ()
    """Columns that are not read even where they stand among the numbers and names."""
    limits: tuple[int, ...] = ()
    """Those of `how` that hold the most that a price comes to."""

    @property
    def used(self) -> set[int]:
        """The places of all columns that are read."""
        single = (self.number, self.points, self.proof, self.scorer, self.plus, self.minus)
        return {*self.texts, *self.how, *self.spare, *(at for at in single if at is not None)}

    @property
    def lists_names(self) -> bool:
        """Whether the rows are units or people, as in a table of results."""
        first = min(self.texts, default=len(self.labels))
        purposes = list(map(_classify_heading, self.labels[: first + 1]))
        is_ranked = any(vocabulary.RANK_COLUMN.fullmatch(fold_text(label)) for label in self.labels)
        return NAMES in purposes or (is_ranked and TEXT not in purposes)


def get_cell(cells: Cells, place: int | None) -> str:
    """Return a row's cell, or nothing if the row is shorter or the column is missing."""
    return cells[place] if place is not None and place < len(cells) else ""


def _classify_heading(label: str) -> str:
    words = label.partition("(")[0] or label
    if not words or len(words) > _LONGEST or words.lower() == "mức":  # not “mục”
        return ""
    if words.isascii():  # “max_points” and “Points:” are headings; “Số:” numbers a letter
        words = words.replace("_", " ").rstrip(":*")

    text = fold_text(words)
    tests = (
        (vocabulary.NUMBER_COLUMN.fullmatch, NUMBER),
        (vocabulary.SCORER_COLUMN.fullmatch, SCORER),
        (vocabulary.NAMES_COLUMN.fullmatch, NAMES),
        (vocabulary.CRITERIA_COLUMN.search, TEXT),
        (vocabulary.PROOF_COLUMN.search, PROOF),
        (_REACHABLE.fullmatch, POINTS),
        (vocabulary.LATER_COLUMN.search, OTHER),
        (_LIMIT.fullmatch, LIMIT),
        (vocabulary.RULES_COLUMN.search, HOW),
        (vocabulary.BONUS_COLUMN.search, PLUS),
        (vocabulary.DEDUCTION_COLUMN.search, MINUS),
        (vocabulary.WEIGHT_COLUMN.search, WEIGHT),
        (vocabulary.POINTS_COLUMN.search, POINTS),
    )
    return next((purpose for test, purpose in tests if test(text)), "")


def _list_purposes(labels: Cells) -> list[str]:
    """Return each heading's purpose. Beside “Yes”, “No” is an answer and numbers no rows."""
    return [
        "" if before.lower() == "yes" and label.lower() == "no" else _classify_heading(label)
        for before, label in pairwise(("", *labels))
    ]


def states_criteria(heading: str) -> bool:
    """Tell whether a column holds the criteria's numbers, names or standard points."""
    is_scale = bool(vocabulary.SCALE_COLUMN.search(fold_text(heading)))
    return is_scale or _classify_heading(heading) in (NUMBER, TEXT, POINTS, WEIGHT)


def read_headings(
    rows: Sequence[Cells], at: int, *, is_known: bool = False
) -> tuple[Columns, int] | None:
    """Return the columns and the number of heading rows, if headings begin in this row."""
    labels = list(rows[at])
    if sum(map(bool, labels)) < len("ab") or not (is_known or _is_heading(labels)):
        return None
    taken = 1
    while at + taken < len(rows) and _goes_on(labels, rows[at + taken]):
        labels = _join_headings(labels, rows[at + taken])
        taken += 1
    if at + taken < len(rows) and _counts_columns(rows[at + taken]):
        taken += 1
    return _build_columns(_list_purposes(labels), labels), taken


def _is_heading(labels: Cells) -> bool:
    first = next(filter(None, labels))
    if any(map(parse_cell_points, labels)) or (
        parse_row_number(first).style and _classify_heading(first) != NUMBER
    ):
        return False
    if re.match(vocabulary.GRADES.en, fold_text(first)):
        return False

    purposes = set(_list_purposes(labels))
    if purposes <= {NUMBER, ""} and any(map(_ENGLISH_NUMBER.fullmatch, labels)):
        return False  # “Code” and “No” may also name a criterion or a level
    if any(
        vocabulary.SCALE_COLUMN.fullmatch(fold_text(label)) for label in labels if label != first
    ):
        return True
    return bool(
        purposes & {NUMBER, WEIGHT}
        or (purposes & {POINTS, PLUS, MINUS} and purposes & {TEXT, NAMES})
    )


def _goes_on(above: Cells, row: Cells) -> bool:
    """Tell whether a row subdivides the headings above: “Điểm” into “chuẩn” and “tự chấm”."""
    filled = [at for at, cell in enumerate(row) if cell]
    if not filled or any(
        parse_cell_points(row[at].split("\n")[0]) or list_point_mentions(row[at]) for at in filled
    ):
        return False
    first = next(
        (at for at, cell in enumerate(above) if cell and _classify_heading(cell) != NUMBER), 0
    )
    return filled[0] > first


def _join_headings(above: Cells, below: Cells) -> list[str]:
    """Join two rows of headings; a merged cell's text is in the first column that it spans."""
    made = []
    over = ""
    for at in range(max(len(above), len(below))):
        top = above[at] if at < len(above) else ""
        under = below[at] if at < len(below) else ""
        over = top or over
        is_direction = _DIRECTION.fullmatch(under) and _classify_heading(over) != OTHER
        upper = over if under else top
        made.append(under if is_direction else f"{upper} {under}".strip())
    return made


def _counts_columns(row: Cells) -> bool:
    """Tell whether a row only numbers the columns: “(1) (2) (3)”."""
    filled = [cell.strip("() ") for cell in row if cell]
    if len(filled) <= len("ab") or any(len(cell) > 1 for cell in filled):
        return False
    numbers = [cell for cell in filled if cell.isdigit()]
    return bool(numbers) and numbers == [str(at) for at in range(1, len(numbers) + 1)]


def _build_columns(purposes: list[str], labels: Cells) -> Columns:
    def list_places(purpose: str) -> list[int]:
        return [at for at, column_purpose in enumerate(purposes) if column_purpose == purpose]

    # “Trừ tối đa” is the price itself, unless another column has that.
    for at, label in enumerate(labels):
        if _PRICE_LIMIT.fullmatch(fold_text(label)) and purposes[at] in purposes[:at]:
            purposes[at] = LIMIT
        elif _DEDUCTION_RULES.fullmatch(fold_text(label)) and MINUS not in purposes:
            purposes[at] = MINUS  # “Cách trừ điểm” gives its prices their direction
    points = list_places(POINTS)
    likely = [at for at in points if vocabulary.MAXIMUM.search(fold_text(labels[at]))]
    given = [at for at in points if not vocabulary.FILLED_IN.search(fold_text(labels[at]))]
    first = next(iter(likely or given or points), None)
    spare = [at for at in given if at != first]
    texts = [
        at for at in list_places(TEXT) if first is None or at < max([first, *spare])
    ] or list_places(TEXT)[:1]
    # Reports list shares too; only beside criteria are they weights.
    weights = [
        at for at in list_places(WEIGHT) if texts or vocabulary.WEIGHT.search(fold_text(labels[at]))
    ]
    return Columns(
        number=next(iter(list_places(NUMBER)), None),
        texts=tuple(texts),
        points=first,
        how=tuple(sorted({*list_places(HOW), *list_places(LIMIT), *list_places(TEXT)} - {*texts})),
        proof=next(iter(list_places(PROOF)), None),
        scorer=next(iter(list_places(SCORER)), None),
        plus=next(iter(list_places(PLUS)), None),
        minus=next(iter(list_places(MINUS)), None),
        spare=tuple(spare),
        labels=tuple(labels),
        weight=next(iter(weights), None),
        limits=tuple(list_places(LIMIT)),
    )


def guess_columns(rows: Sequence[Cells]) -> Columns | None:
    """Guess the columns of a table without headings from their content."""
    columns = complete_columns(Columns(None, (), None), rows)
    return None if columns.points is None else columns


def complete_columns(named: Columns, rows: Sequence[Cells]) -> Columns:
    """Correct and complete what the headings say by what the columns hold."""
    columns = _complete_names_and_points(named, rows)
    rules = []
    for at in range(min(columns.texts, default=0) + 1, max(map(len, rows), default=0)):
        cells = [cell for row in rows if (cell := get_cell(row, at))]
        priced = sum(map(_states_rule, cells))
        is_open = at not in columns.used and _classify_heading(get_cell(named.labels, at)) != OTHER
        rules += [at] if is_open and 3 * priced > len(cells) else []
    return replace(columns, how=tuple(sorted((*columns.how, *rules))))


def _complete_names_and_points(named: Columns, rows: Sequence[Cells]) -> Columns:
    held: dict[int, list[str]] = {}
    for row in rows:
        filled = [(at, cell) for at, cell in enumerate(row) if cell]
        has_number = any(parse_cell_points(cell.split("\n")[0]) for _, cell in filled)
        for at, cell in filled if has_number and len(filled) > 1 else ():
            held.setdefault(at, []).append(cell)
    places = sorted(held)
    numbers = [
        at for at in places if _is_mostly_true(parse_row_number(cell).style for cell in held[at])
    ]
    amounts = [at for at in places if _holds_amounts(held[at], is_headed=at == named.points)]
    words = [at for at in places if at not in numbers and at not in amounts]
    words = words or [at for at in places if at not in amounts][-1:]
    remarks = _find_remarks(words, held)
    words = [at for at in words if at not in remarks or at in named.texts]
    unknown = (at for at in amounts if not _classify_heading(get_cell(named.labels, at)))
    if named.points in words and any(unknown):  # “Điều kiện chấm điểm” heads no points
        named = replace(named, points=None)
    # Words behind the points explain those before them.
    scale = named.points if named.points in amounts else named.weight
    if scale and not named.spare and any(named.number != at < scale for at in words):
        words = [at for at in words if at < scale]
    texts = [at for at in named.texts if at in words]
    if not texts:
        leftmost = [at for at in words if at < max(amounts, default=0)] or words
        texts = sorted(leftmost, key=lambda at: -sum(map(len, held[at])))[:1]
    if not texts:
        return named
    points = _choose_points(
        named, [at for at in amounts if at > texts[0]] or _drop_numbering(amounts, numbers)
    )
    points = _find_true_maximum(named, points, amounts, rows)
    first = next(iter(points), named.points)
    texts += [
        at
        for at in words
        if (named.number or 0) <= at < (first or 0)
        and at not in named.used
        and not get_cell(named.labels, at)
    ]
    texts += [at for at in words if at < min(texts) and _holds_groups(named, at)]
    numbering = [at for at in numbers if at < min(texts) and at not in points]
    is_maximum = vocabulary.MAXIMUM.search(fold_text(get_cell(named.labels, first)))
    if named.labels and not is_maximum and _holds_scores(rows, max(texts), first):
        first = None
        points = []
    return replace(
        named,
        number=max(numbering, key=lambda at: len(set(held[at])), default=named.number),
        texts=tuple(sorted(set(texts))),
        points=first,
        spare=tuple(points[1:]),
        ignored=tuple(
            at
            for at in range(min(texts))
            if at not in points and (at in remarks or holds_self_scores(get_cell(named.labels, at)))
        ),
        how=tuple(
            sorted({*named.how, *(at for at in named.texts if at > max(texts))} - {*texts, *points})
        ),
    )


def _holds_amounts(cells: Sequence[str], *, is_headed: bool) -> bool:
    """Tell whether most cells are amounts.

    Below a heading of points the first two suffice, since other matter may follow the table.
    """
    amounts = [parse_cell_points(cell.partition("\n")[0]) for cell in cells]
    return _is_mostly_true(amounts) or (is_headed and all(amounts[:2]))


def _states_rule(cell: str) -> bool:
    """Tell whether a cell names a rate, or points other than alone or behind a name."""
    if amount := parse_cell_points(cell):
        return amount.each
    if find_english_rule(cell):
        return True
    return bool(list_point_mentions(cell)) and split_own_points(cell)[0] == cell


def _find_remarks(words: Sequence[int], held: Mapping[int, Sequence[str]]) -> list[int]:
    """Return the columns that repeat a few words, such as who is in charge; they name no item."""
    varied = [at for at in words if 2 * len(set(held[at])) > len(held[at])]
    repeating = [at for at in words if varied and at not in varied]
    return [at for at in repeating if at > varied[0] or len(set(held[at])) == 1]


def _drop_numbering(amounts: Sequence[int], numbers: Sequence[int]) -> list[int]:
    """Return the last column of figures left of the words, unless it numbers the rows."""
    return [at for at in amounts[-1:] if at not in numbers[:1]]


def _holds_groups(named: Columns, place: int) -> bool:
    """Tell whether a column of words, left of the criteria, names their groups."""
    label = get_cell(named.labels, place)
    return (
        bool(label)
        and _classify_heading(label) in ("", HOW, NUMBER)
        and not fold_text(label).endswith("tt")
    )


def _holds_scores(rows: Sequence[Cells], words: int, points: int | None) -> bool:
    """Tell whether a column holds scores, often below the maxima that the words state."""
    pairs = [
        (reading.points, split_own_points(get_cell(row, words))[1])
        for row in rows
        if (reading := parse_cell_points(get_cell(row, points)))
    ]
    falls_short = sum(0 < score < (most or 0) for score, most in pairs)
    return falls_short > 1 and _is_mostly_true(most for _, most in pairs)


def _find_true_maximum(
    named: Columns, points: list[int], amounts: Sequence[int], rows: Sequence[Cells]
) -> list[int]:
    """Prefer the best of several columns of levels, or the product of points and a coefficient."""

    def read(place: int) -> list[Decimal]:
        cells = (parse_cell_points(get_cell(row, place)) for row in rows)
        return [cell.points if cell else Decimal(0) for cell in cells]

    levels = [at for at in amounts if is_degree(get_cell(named.labels, at))]
    if points and not _classify_heading(get_cell(named.labels, points[0])):
        rivals = (at for at in amounts if at > points[0] and not get_cell(named.labels, at))
        points = [next((at for at in rivals if are_scores(read(points[0]), read(at))), points[0])]
    if len(levels) > 1 and set(points[:1]) <= set(levels):
        return [max(levels, key=lambda at: sum(read(at)))]
    factors = [
        at
        for at in amounts
        if vocabulary.FACTOR_COLUMN.match(fold_text(get_cell(named.labels, at)))
    ]
    if factors and points:
        products = list(map(mul, read(points[0]), read(factors[0]), strict=True))
        for at in amounts[amounts.index(factors[0]) + 1 :]:
            if all(x in (0, own) for x, own in zip(products, read(at), strict=True)):
                return [at]
    return points


def are_scores(values: Sequence[Decimal], maxima: Sequence[Decimal]) -> bool:
    """Tell whether a column's numbers could be what a unit scored out of another column's."""
    is_within = all(value <= most for value, most in zip(values, maxima, strict=True))
    return is_within and sum(values) < sum(maxima) <= 4 * sum(values)


def holds_self_scores(label: str) -> bool:
    """Tell whether a heading announces points that somebody fills in later."""
    return _classify_heading(label) == OTHER


def may_hold_scores(label: str) -> bool:
    """Tell whether a heading leaves open that a unit's points stand below it."""
    return _classify_heading(label) in ("", POINTS, OTHER, NAMES)


def _choose_points(named: Columns, amounts: Sequence[int]) -> list[int]:
    """Return the columns of standard points, the main one first; filled-in scores are none."""
    if named.weight is not None and named.weight in amounts and named.points not in amounts:
        return [named.weight]
    if named.points is None:
        unknown = [at for at in amounts if not _classify_heading(get_cell(named.labels, at))]
        explained = [at for at in amounts if at in named.how and not (named.plus or named.minus)]
        return (unknown or explained)[:1]
    # Merged cells shift a value into a neighbouring column that has no heading of its own.
    shifted = [at for at in (named.points + 1, named.points - 1) if not get_cell(named.labels, at)]
    details = [at for at in named.how if _classify_heading(get_cell(named.labels, at)) == HOW]
    details = [at for at in details if fold_text(named.labels[at]).startswith("diem ")]
    return [named.points, *(at for at in (*named.spare, *shifted, *details) if at in amounts)]


def _is_mostly_true(results: Iterable[object]) -> bool:
    return sum(1 if outcome else -1 for outcome in results) > 0
