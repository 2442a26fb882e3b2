"""Join a price with its condition, its unit and its limit, where these stand in other cells.

“-2 | vụ | 6” becomes the one cell “-2/vụ (tối đa 6 điểm)”. The grid shows the joined cells.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from decimal import Decimal

from models.criteria.rules.transcript.model import FileRow
from models.criteria.rules.transcript.structure.blocks import TableRun, list_grids
from models.criteria.rules.transcript.structure.columns import Columns, get_cell
from models.criteria.rules.transcript.structure.row_numbers import (
    NUMBERED,
    Levels,
    parse_row_number,
    split_leading_number,
)
from models.criteria.rules.transcript.structure.short_forms import NUMBER, expand_short_forms
from models.criteria.rules.transcript.vocabulary import is_english
from models.criteria.rules.transcript.wording import (
    find_total_limit,
    is_bonus_or_deduction,
    is_each,
    list_point_mentions,
    parse_amount,
    parse_cell_points,
    parse_deduction,
    remove_limit,
)
from models.shared.text import fold_text

_UNIT = re.compile(r"don vi tinh|dvt|(?:cach )?tinh (?:theo|cho|tren)")
_CONDITION = re.compile(r"\b(?:dieu kien|loi|truong hop|ly do|hanh vi)\b")
_OCCASION = re.compile(r"(?!điểm|đ$|tỷ|triệu|nghìn)[^\W\d][^0-9\n]{1,28}", re.IGNORECASE)
_STEP = re.compile(rf"{NUMBER} ?%")
_DITTO = re.compile(r"-? ?nt ?[-.]?|như trên\.?", re.IGNORECASE)
_REMARK = re.compile(
    r"(?:(?:tính (?:trên|cho|theo) )?(?:mỗi|từng) (?P<unit>[^\W\d][^0-9,;(.\n]{0,24}?))?[ ,;(]*"
    r"(?:(?:(?:trừ|cộng|thưởng|phạt|tính) )?(?:tối đa|không quá|nhiều nhất) "
    rf"(?P<limit>{NUMBER}(?: ?[^\W\d][^0-9,;()./\n]{{0,24}})?))?[).]*",
    re.IGNORECASE,
)
"""A cell that says nothing but how often a price counts, and how far."""
_COUNTED = re.compile(
    r"(?P<words>\b(?:tối đa|không quá|nhiều nhất)|(?<=\btính )đến) (?P<count>[0-9]{1,2}) "
    r"(?!điểm|đ\b)(?P<unit>[^\W\d][^0-9,;()./\n]{0,24}?)(?= ?(?:$|[,;.)\n]))",
    re.IGNORECASE,
)
_SIGNS = ("-", "−", "–", "+")
_VERB = re.compile(r"\b(?:trừ|cộng|thưởng|phạt|giảm|mất)\b|(?<!\w)[-−–+][0-9]", re.IGNORECASE)
_BARE_RATE = re.compile(rf"(?<![\w/.,])({NUMBER})(?=/[a-zđ])")
_BARE_AMOUNT = re.compile(
    rf"(?:(?<=: )|(?<=[^\W\d] )(?={NUMBER} ?đ))(?P<amount>{NUMBER})(?: ?(?:điểm|đ))?(?=\.?$)"
)
_BARE_GAIN = re.compile(rf"(?<=[^\W\d] )(\+{NUMBER})(?= ?(?:$|[,(]))")
_SHARED_LIMIT = re.compile(
    rf"\(?(?:tổng|chung|cộng lại) (?:không quá|tối đa) ({NUMBER})(?: ?(?:điểm|đ))?\)?",
    re.IGNORECASE,
)
_SINGLE = re.compile(r"\(0?1 ([^\W\d][^0-9,;()\n]{0,24})[,;)]")
"""What one amount is for, in brackets: “(01 bài)”."""
_SIGNED = re.compile(rf"(?<=[^\W\d]) [-−–]({NUMBER})(?: ?(?:điểm|đ)(?!\w)|$)")


def find_unit(row: FileRow, columns: Columns) -> str:
    """Return the occasion that a row names in the column of units, such as “hồ sơ”; or nothing."""
    unit = get_cell(row.cells, _find_unit_column(columns))
    return unit if _OCCASION.fullmatch(unit) else ""


def join_side_columns(rows: Sequence[FileRow]) -> list[FileRow]:
    """Return a file's rows with the prices of all its grids joined."""
    joined = list(rows)
    for grid in list_grids(rows):
        joined[grid.first : grid.end] = join_grid(rows, grid)
    return joined


def join_grid(rows: Sequence[FileRow], grid: TableRun) -> list[FileRow]:
    """Return the rows below a grid's headings, with their prices joined unless in English."""
    inside = rows[grid.first : grid.end]
    columns = grid.columns
    if not columns.texts or is_english(row.text for row in rows[grid.start : grid.end]):
        return list(inside)
    joined: list[FileRow] = []
    above: Sequence[str] = ()
    for row, is_in_block in zip(inside, _mark_blocks(inside, columns), strict=True):
        cells = list(row.cells)
        for at in (at for at in columns.how if _DITTO.fullmatch(get_cell(cells, at))):
            cells[at] = get_cell(above, at) or cells[at]
        above = tuple(cells)
        if not row.hidden:
            _RowJoiner(cells, columns, is_in_block=is_in_block).join()
        joined.append(replace(row, cells=tuple(cells)))
    return joined


def _mark_blocks(rows: Sequence[FileRow], columns: Columns) -> Iterator[bool]:
    """Tell for each row whether it stands below a heading of bonuses or deductions."""
    levels = Levels()
    block = None
    for row in rows:
        own, name = split_leading_number(get_cell(row.cells, columns.texts[-1]))
        number = parse_row_number(get_cell(row.cells, columns.number))
        number = number if number.style else own
        is_heading = is_bonus_or_deduction(name)
        depth = levels.place(number, beside=is_heading)
        if block is not None and depth <= block and number.style == NUMBERED:
            block = None
        yield block is not None
        if is_heading and block is None:
            block = depth


def _find_unit_column(columns: Columns) -> int | None:
    named = (at for at, label in enumerate(columns.labels) if _UNIT.fullmatch(fold_text(label)))
    return next((at for at in named if at not in (columns.points, columns.plus)), None)


def _write_points(points: Decimal) -> str:
    return f"{abs(points).normalize():f} điểm".replace(".", ",")


class _RowJoiner:
    """Rewrites the cells of one row in place."""

    def __init__(self, cells: list[str], columns: Columns, *, is_in_block: bool) -> None:
        self.cells = cells
        self.columns = columns
        self.is_in_block = is_in_block
        self.name = columns.texts[-1]
        self.verbs = {columns.plus: "cộng", columns.minus: "trừ"}
        self.scales = [at for at in (columns.points, *columns.spare) if at is not None]

    def get(self, column: int | None) -> str:
        return get_cell(self.cells, column)

    def join(self) -> None:
        columns = self.columns
        priced = [at for at in (columns.plus, columns.minus) if at is not None and self.get(at)]
        for at in (at for at in (*columns.how, *priced) if self.get(at)):
            self._spell_rule(at)
        for at in priced or sorted(at for at in self.scales if self.get(at))[:1]:
            if (amount := parse_cell_points(self.get(at))) and amount.points and not amount.up_to:
                self._join_price(at, abs(amount.points), is_alone=len(priced) <= 1)
        for at in columns.limits:
            if (limit := parse_cell_points(self.get(at))) and limit.points and not limit.each:
                verb = self._find_verb(at)
                self.cells[at] = f"{verb} tối đa {_write_points(limit.points)}".strip()
        self._price_counted_limit()

    def _spell_rule(self, at: int) -> None:
        """Give the amounts in a column of rules their unit, and their column's verb."""
        cell = self.cells[at]
        verb = self.verbs.get(at, "")
        condition = self._find_condition(at)
        if condition is not None and not verb and re.match(r"[-−–+]?[0-9]", cell):
            cell = f"{self.cells[condition]}: {cell}"
            self.cells[condition] = ""
        if verb and (parse_cell_points(cell) or re.match(rf"[-−–+]?{NUMBER} ?/", cell)):
            return
        cell = expand_short_forms(_BARE_RATE.sub(r"\1 điểm", cell))

        def add_verb(sentence: re.Match[str]) -> str:
            words = sentence[0]
            if verb and (shared := _SHARED_LIMIT.fullmatch(words.strip())):
                return f"Tổng điểm {verb} không quá {shared[1]} điểm"
            words = _BARE_GAIN.sub(r"\1 điểm", words)
            words = words if parse_deduction(words) else _SIGNED.sub(r" trừ \1 điểm", words)
            is_plain = verb and not (_VERB.search(words) or find_total_limit(words))
            return _BARE_AMOUNT.sub(rf"{verb} \g<amount> điểm", words) if is_plain else words

        self.cells[at] = re.sub(r"[^;\n]+", add_verb, cell)

    def _find_condition(self, price: int) -> int | None:
        """Return the filled column just before a price that says what it is for."""
        at = price - 1
        label = fold_text(get_cell(self.columns.labels, price - 1))
        is_own = at > self.name and at not in (*self.scales, *self.verbs)
        return at if is_own and self.get(at) and _CONDITION.search(label) else None

    def _find_verb(self, limit: int) -> str:
        """Return the verb of the prices that a column of limits is for, unless it is for both."""
        before = sorted(at for at in self.verbs if at is not None and at < limit)
        return self.verbs[before[-1]] if before and len(self.columns.limits) > 1 else ""

    def _join_price(self, at: int, price: Decimal, *, is_alone: bool) -> None:
        cell = self.cells[at]
        words = self.get(self.name)
        side, remark = self._find_remark(at, is_alone=is_alone)
        unit = (remark and remark["unit"]) or self._find_unit()
        limit = (remark and remark["limit"]) or ""
        limit += " điểm" if re.fullmatch(NUMBER, limit) else ""
        if (condition := self._find_condition(at)) is not None and at in self.verbs:
            cell = f"{self.cells[condition]}: {self.verbs[at]} {_write_points(price)}"
            self.cells[at] = ""
            self.cells[condition] = ""
            self.cells[at if words else self.name] = f"{cell}, tối đa {limit}" if limit else cell
        else:
            single = _SINGLE.search(words) if self.is_in_block else None
            unit = unit or (single[1] if single else "")
            is_counted = bool(_COUNTED.search(words)) and not list_point_mentions(words)
            unit = unit or ("lần" if is_each(words) and (limit or is_counted) else "")
            most = find_total_limit(f"tối đa {limit}") or Decimal(0)
            if not (unit or "/" in cell) or not self._is_price(at, is_below_limit=price < most):
                return
            cell += "" if "/" in cell else f"/{unit.lower()}"
            self.cells[at] = (
                f"{cell} (tối đa {limit})" if limit and not find_total_limit(cell) else cell
            )
            if find_total_limit(cell):
                return
        if side is not None:
            self.cells[side] = ""

    def _find_unit(self) -> str:
        unit = self.get(_find_unit_column(self.columns))
        if _STEP.fullmatch(unit):
            return f"mỗi {unit}"
        return unit if _OCCASION.fullmatch(unit) else ""

    def _find_remark(
        self, price: int, *, is_alone: bool
    ) -> tuple[int | None, re.Match[str] | None]:
        """Return the cell that says how often or how far a price counts, if it says no more."""
        columns = self.columns
        following = [at for at in columns.limits if at > price][:1]
        others = [at for at in self.scales if at > price and self.is_in_block]
        shared = [at for at in columns.how if at not in columns.limits] if is_alone else []
        own = following if len(columns.limits) > 1 else [*columns.limits] * is_alone
        for at in (at for at in (*own, *others, *shared) if self.get(at)):
            limit = parse_cell_points(self.cells[at])
            if at not in shared and limit and limit.points and not limit.each:
                return at, _REMARK.fullmatch(f"tối đa {_write_points(limit.points)}")
            lead = "tối đa " if at in own and self.cells[at][0].isdigit() else ""
            if remark := _REMARK.fullmatch(lead + self.cells[at]):
                return at, remark
        return None, None

    def _is_price(self, at: int, *, is_below_limit: bool) -> bool:
        """Tell whether a cell is a price; “10 | mỗi quý” may be an item that is done quarterly."""
        if at in self.verbs or self.cells[at].startswith(_SIGNS) or "/" in self.cells[at]:
            return True
        number = parse_row_number(self.get(self.columns.number))
        is_bullet = bool(number.style) and number.style != NUMBERED
        return self.is_in_block or is_below_limit or (is_bullet and not self._find_unit())

    def _price_counted_limit(self) -> None:
        """Turn “3 điểm/đề tài, tối đa 2 đề tài” into a limit of 6 points."""
        columns = self.columns
        places = [at for at in (self.name, *columns.how, *self.scales, *self.verbs) if self.get(at)]
        for at in (at for at in places if at is not None):
            if not (counted := _COUNTED.search(self.cells[at])):
                continue
            unit = re.escape(counted["unit"])
            start = max(self.cells[at].rfind(mark, 0, counted.start()) for mark in ";\n") + 1
            texts = [self.cells[at][start : counted.start()], " | ".join(map(self.get, places))]
            rate = rf"({NUMBER}) ?(?:điểm|đ)? ?/ ?(?:{unit}|lần)"
            rate += rf"|(?:mỗi|cứ 0?1) {unit}[^0-9;|]*({NUMBER}) ?(?:điểm|đ)(?!\w)"
            matches = (re.findall(rate, remove_limit(text), re.IGNORECASE) for text in texts)
            prices = next(filter(None, matches), [])
            is_named = re.search(rf"(?:/ ?|mỗi |cứ 0?1 ){unit}", texts[1], re.IGNORECASE)
            is_only = len(list_point_mentions(texts[0])) <= 1 and len(prices) == 1
            if is_named and is_only and (price := parse_amount("".join(prices[0]))):
                most = _write_points(price * int(counted["count"]))
                cell = self.cells[at]
                self.cells[at] = f"{cell[: counted.start()]}tối đa {most}{cell[counted.end() :]}"
