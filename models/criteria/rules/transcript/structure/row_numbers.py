"""Infer a row's depth from its numbering: I, 1, 1.1, a), -, +. The sums may overrule it."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, field

from models.criteria.rules.transcript.vocabulary import PART

_HEAD = rf"(?:{PART.vi}(?:\s+thứ)?|{PART.en}(?= (?-i:[0-9]|[IVX]+\b|[A-Z]\b)))"
_SIGN = (
    r"(?:[IVXLC]+|[A-ZĐ]{1,2}[0-9]{0,2}|[a-zđ]|[0-9]{1,3})"
    r"(?:\.\s?(?:[0-9]{1,3}|[IVX]+|[A-Za-zĐđ](?![\wĐđ])))*[A-Za-zđ]?"
)
_ALONE = re.compile(rf"(?:{_HEAD}\s+)?\(?([\wĐđ]+(?:[.-][\wĐđ]+)*)(\s*[.):/-]*)", re.IGNORECASE)
_AFTER_DOT = re.compile(r"(?<=[.)])\s+")
_LONGEST = 12
"""The most characters in a number; a longer word in its column is something else."""
_LEADING = re.compile(rf"\(?({_SIGN})\s*([.):/](?![0-9])|[-–](?=\s))\s*(?=\S)")
_ABBREVIATION = re.compile(r"[A-Z]{1,2}/[A-Z]{1,2}(?:$| [&(]| [A-Z]?[a-z])")
"""“UI/UX design” has no number."""
_DOTTED = re.compile(r"([0-9]{1,2}(?:\.[0-9]{1,2})+)()\s+(?=[^\W\d_])")
"""1.1 needs no sign behind it."""
_NAMED = re.compile(rf"{_HEAD}\s+({_SIGN})\b\s*([.:)–-]?)\s*(?=\S)", re.IGNORECASE)
_ORDINALS = dict(
    zip(
        ("nhất", "một", "hai", "ba", "tư", "bốn", "năm", "sáu"),
        ("I", "I", "II", "III", "IV", "IV", "V", "VI"),
        strict=True,
    )
)
_SPELLED = re.compile(
    rf"(?:phần (?:thứ )?)?({'|'.join(_ORDINALS)})$|phần (?:thứ )?({'|'.join(_ORDINALS)}) ?[.:–-]",
    re.IGNORECASE,
)
"""A part's number in words."""
_BULLET = re.compile(r"([-–—+•*·○▪])\s*(?=\S)")
_ROMAN = re.compile(r"M{0,3}(?:XC|XL|L?X{0,3})(?:IX|IV|V?I{0,3})", re.IGNORECASE)
_ROMAN_VALUES = {"I": 1, "V": 5, "X": 10, "L": 50, "C": 100}
_LETTERS = "aăâbcdđeêfghijklmnoôơpqrstuưvxy"
BULLET = "-"
HEADING = "="
"""A heading without a number, in capitals or across the whole table."""
BOLD = "!"
"""A bold row without a number."""
PLAIN = ""
NUMBERED = "?"
_MOST_OPEN = 12
_TOKEN = re.compile(r"[0-9]+|[^\W\d_]+")
NEAR = 3
"""The largest step between numbers of one list, since one may be skipped or repeated."""


@dataclass(frozen=True, slots=True)
class RowNumber:
    """A row's number or bullet as it is written, with the punctuation `behind` it."""

    written: str = ""
    style: str = PLAIN
    behind: str = ""

    @property
    def kind(self) -> tuple[str, bool]:
        """What numbers of one list have in common: the sign behind them, and digits or letters."""
        return self.behind, self.written[-1:].isdigit()


def parse_row_number(cell: str) -> RowNumber:
    """Parse a cell that holds only a number or bullet; an empty `RowNumber` for anything else."""
    text = cell.strip()
    if text and text in "-–—+•*·○▪":
        return RowNumber(text, BULLET + text)
    if spelled := _SPELLED.fullmatch(text):
        return RowNumber(_ORDINALS[(spelled[1] or spelled[2]).lower()], NUMBERED)
    match = _ALONE.fullmatch(_AFTER_DOT.sub("", text).replace(",", "."))
    if match is None or len(match[1]) > _LONGEST:
        return RowNumber()
    if match[1].isalpha() and len(match[1]) > len("aa") and not _parse_roman(match[1]):
        return RowNumber()
    head = match.string[: match.start(1)].rstrip("(").lower()  # tells “Phần 2” from the item “2”
    return RowNumber(match[1], NUMBERED, head or match[2].strip())


def split_leading_number(text: str) -> tuple[RowNumber, str]:
    """Split a row's text into its leading number and the remaining words."""
    if _ABBREVIATION.match(text):
        return RowNumber(), text
    if match := _BULLET.match(text):
        return RowNumber(match[1], BULLET + match[1]), text[match.end() :]
    if match := _LEADING.match(text) or _DOTTED.match(text):
        return RowNumber(_AFTER_DOT.sub("", match[1]), NUMBERED, match[2]), text[match.end() :]
    if (match := _SPELLED.match(text)) and match[2]:
        return RowNumber(_ORDINALS[match[2].lower()], NUMBERED, "phần "), text
    if match := _NAMED.match(text):
        # “Điều 1.” stays part of the name, and its word tells it from the “1.” inside it.
        return RowNumber(match[1], NUMBERED, text[: match.start(1)].lower()), text
    return RowNumber(), text


@dataclass(slots=True)
class Levels:
    """The numbers that are open above a row, from the outermost."""

    open: list[RowNumber] = field(default_factory=list)
    last: dict[tuple[str, bool], RowNumber] = field(default_factory=dict)
    """The last number of each kind: a list may run on through all groups."""

    def place(self, number: RowNumber, *, beside: bool = False) -> int:
        """Add the next row, and return its level; 0 is the outermost.

        `beside` says that it heads bonuses or deductions, and so begins no list inside a part.
        """
        if number.style == NUMBERED:
            above = self._count_above(number)
            if above is None:  # a list of its own, inside the innermost number
                above = (
                    0
                    if (beside and number.written.isupper()) or _is_part(number)
                    else self._count_numbered()
                )
            del self.open[above:]
            self.last[number.kind] = number
        elif number.style == HEADING:
            self.open.clear()
        else:
            styles = [number.style for number in self.open]
            if number.style in styles:
                del self.open[styles.index(number.style) :]
        del self.open[_MOST_OPEN:]
        self.open.append(number)
        return len(self.open) - 1

    def _count_numbered(self) -> int:
        """Count the open levels up to the innermost number, since bullets hold no numbers.

        Before a table's first number all open levels count: its heading has no number itself.
        """
        if not self.last:
            return len(self.open)
        known = [
            at for at, number in enumerate(self.open) if number.style in (NUMBERED, HEADING, BOLD)
        ]
        return known[-1] + 1 if known else 0

    def _count_above(self, number: RowNumber) -> int | None:
        """Count the open numbers that stand above a new one; None if it begins a list."""
        known = [at for at, number in enumerate(self.open) if number.style == NUMBERED]
        for at in reversed(known):  # I.1 is inside I, and 6a in 6
            if _extends_number(self.open[at].written, number.written):
                return at + 1
        restarts = number.written in ("1", "a") and self.open and self.open[-1].style == BOLD
        same = [at for at in known if self.open[at].kind == number.kind]
        runs_on = number.kind in self.last and _is_next(self.last[number.kind], number, 1)
        if restarts or (runs_on and not same):
            return None
        for places, most in ((same, 1), (known, 1), (known, NEAR)):
            for at in reversed(places):  # the next in the innermost list that it continues
                if _is_next(self.open[at], number, most):
                    return at
        return self._find_neighbour(number, known, same)

    def _find_neighbour(self, number: RowNumber, known: list[int], same: list[int]) -> int | None:
        """Find the open number beside which one stands that continues no list."""
        for at in known:  # 3.1 without a 3 is beside 2, and so is 4 after it
            if _begins_next(self.open[at].written, number.written):
                return at
        if number.written[0].isdigit() and "." in number.written:
            for at in known:  # 2.1 without a 2 is beside 1.1
                if self.open[at].written.count(".") >= number.written.count("."):
                    return at
        # Codes such as TC_A and TC_B have no order, but begin alike.
        alike = (at for at in same if _are_codes(self.open[at].written, number.written))
        return next(alike, None)


def _begins_next(before: str, written: str) -> bool:
    old, new = _split_steps(before), _split_steps(written)
    return (len(old) > 1 or len(new) > 1) and 0 < _parse_arabic(old[0]) == _parse_arabic(new[0]) - 1


def _are_codes(one: str, other: str) -> bool:
    first, second = _split_steps(one), _split_steps(other)
    return len(first) == len(second) > 1 and first[0] == second[0] and first[0].isalpha()


def _is_part(number: RowNumber) -> bool:
    """Tell whether a number is II, III …, which begins a part even if I is missing."""
    return number.written.isupper() and _parse_roman(number.written) > 1


def _extends_number(outer: str, inner: str) -> bool:
    """Tell whether `inner` extends `outer`, as 2.1 extends 2."""
    group = _split_steps(outer.casefold())
    own = _split_steps(inner.casefold())
    return len(own) > len(group) and own[: len(group)] == group


def _split_steps(written: str) -> list[str]:
    """Split a number into its steps, so that “a7.1” and “a.7.1” are the same."""
    return _TOKEN.findall(written) or [written]


def are_linked(before: RowNumber, number: RowNumber) -> bool:
    """Tell whether a number follows another in one list (2, 3) or extends it (2, 2.1)."""
    if before.style != NUMBERED or number.style != NUMBERED or before == number:
        return False
    return _extends_number(before.written, number.written) or _is_next(before, number, NEAR)


def find_parents(levels: Sequence[int]) -> list[int]:
    """Return for each row the nearest row above it with a lower level, or -1."""
    parents = []
    path = [-1]
    for at, level in enumerate(levels):
        while len(path) > 1 and levels[path[-1]] >= level:
            path.pop()
        parents.append(path[-1])
        path.append(at)
    return parents


def _is_next(before: RowNumber, number: RowNumber, most: int) -> bool:
    """Tell whether a number continues a list; its punctuation tells “1.” from “1”."""
    *group, last = _split_steps(before.written)
    *own, new = _split_steps(number.written)
    if [part.casefold() for part in group] != [part.casefold() for part in own]:
        return False
    for value in (_parse_arabic, _parse_letter, _parse_roman):
        old = value(last)
        fresh = value(new)
        if old and fresh and last.isupper() == new.isupper():
            step = fresh - old
            if step == 1 or (value is _parse_letter and 0 < step <= NEAR):
                return True
            if most > 1 and before.behind == number.behind and 0 <= step <= most:
                return True
    return False


def _parse_arabic(text: str) -> int:
    return int(text) if text.isdecimal() and len(text) <= _LONGEST else 0


def _parse_letter(text: str) -> int:
    return _LETTERS.find(text.lower()) + 1 if len(text) == 1 and text.isalpha() else 0


def _parse_roman(text: str) -> int:
    if not _ROMAN.fullmatch(text):
        return 0
    values = [_ROMAN_VALUES.get(letter, 0) for letter in text.upper()]
    pairs = zip(values, [*values[1:], 0], strict=True)
    return sum(-value if value < after else value for value, after in pairs)
