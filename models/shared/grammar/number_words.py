"""Find the numbers in a Vietnamese sentence, in digits or in words: “một ngàn rưỡi”, “hăm hai”."""

import re
from dataclasses import dataclass
from decimal import Decimal
from typing import NamedTuple
from unicodedata import normalize

from models.shared.points import parse_decimal
from models.shared.text import fold_text

_DIGITS = {"một": 1, "hai": 2, "ba": 3, "bốn": 4, "năm": 5, "sáu": 6, "bảy": 7, "bẩy": 7}
_DIGITS |= {"tám": 8, "chín": 9}
_LAST_DIGITS = {"mốt": 1, "tư": 4, "lăm": 5, "nhăm": 5, "không": 0}
"""Digits that never begin a number."""
_TENS = {"mười": 10, "hăm": 20, "băm": 30}
SCALES = {"nghìn": 10**3, "ngàn": 10**3, "triệu": 10**6, "tỷ": 10**9, "tỉ": 10**9}
_JOINTS = ("mươi", "chục", "trăm", "linh", "lẻ", "rưỡi", "rưởi", "phẩy", "phảy")
_MARKED = {fold_text(word): word for word in (*_JOINTS, *_LAST_DIGITS, *SCALES, *_TENS, *_DIGITS)}
NUMBER_WORDS = "|".join(
    word for word in (*_DIGITS, *_LAST_DIGITS, *_TENS, *_JOINTS) if word != "không"
)
"""A pattern for one word of a number below a thousand."""
_ONES = "|".join(_DIGITS)
SMALL_NUMBER = rf"(?:(?:hai|ba) mươi|mười)(?: (?:{_ONES}|mốt|tư|lăm))?|hai (?:mốt|lăm)|{_ONES}"
"""A pattern for a number below 40 in words, such as a day, a month or an hour."""
_TOKEN = re.compile(r"[0-9]+(?:[.,][0-9]+)*|[^\W\d_]+|[%/,;?]")
_NO_NUMBER = re.compile(
    r"\b(?:đến|tới|ngày) [0-9]{1,2}/[0-9]{1,2}(?:/[0-9]{2,4})?\b|"
    r"\bn[ăa]m (?:20[0-9]{2}|nay|ni|r[ồo]i|qua|h[ọo]c)\b|\bt[ỷỉyi] l[ệe]\b|"
    r"(?:\b(?:c[ảa]|trong|cu[ốo]i|[đd][ầa]u|gi[ữu]a|h[ằàa]ng) |(?<=ho[ạa]ch )|(?<=to[áa]n ))"
    r"n[ăa]m\b(?! ?%| (?:m[ưu][ơo]i|tr[ăa]m|ch[ụu]c|ph[ẩa]y|ng[àah]))"
)
_LOOKALIKES = re.compile(
    r"hai long|ba con|bay gio|sau (thu|hang|khi|do|top)|tam (khoang|tinh|thoi|[0-9].*)|trong tam"
    r"|(cac|nhung|moi|tai|o|co) tram|tram (y|bom|bien|xa|dat|chua|khong|nao)"
)
"""Without diacritics, these pairs of words seem to hold a digit."""
_PERCENT = re.compile(r"ph[ầa]n tr[ăa]m|per ?cent|％")
THOUSANDS = re.compile(r"[1-9][0-9]{0,2}\.[0-9]{3}")
"""Read as thousands, though it might be a decimal."""
_TEN = 10
_HUNDRED = 100


class Number(NamedTuple):
    """A number, and the words that it takes up."""

    value: Decimal
    start: int
    stop: int
    is_percent: bool
    is_absolute: bool
    """It was said in millions or billions, whatever the unit of the question."""


def split_sentence(text: str, *, is_unmarked: bool | None = None) -> list[str]:
    """Return words, figures and signs; number words get their diacritics if the text has none.

    `is_unmarked` says whether it was typed without diacritics, if it has been reworded since.
    """
    plain = normalize("NFC", text).lower().replace("nửa chục", "5").replace("nửa trăm", "50")
    plain = _NO_NUMBER.sub(" ", _PERCENT.sub("%", plain))
    words: list[str] = _TOKEN.findall(plain)
    if not (text.isascii() if is_unmarked is None else is_unmarked):
        return words
    return [
        word if _is_lookalike(words, place) else _MARKED.get(word, word)
        for place, word in enumerate(words)
    ]


def _is_lookalike(words: list[str], place: int) -> bool:
    pairs = (words[max(place - 1, 0) : place + 1], words[place : place + 2])
    if re.fullmatch("[0-9]+ tram", " ".join(pairs[0])):  # “2 trạm”, unless the number goes on
        return "".join(pairs[1][1:]) not in _MARKED
    return any(_LOOKALIKES.fullmatch(" ".join(pair)) for pair in pairs)


@dataclass(slots=True)
class _Sum:
    """A number while its words are read."""

    total: Decimal = Decimal(0)
    group: Decimal = Decimal(0)
    digits: Decimal | None = None
    place: int = 1
    """The last hundred or scale: a half, or a lone digit after it, is a part of that."""
    scale: int = 1

    def add_digit(self, digit: int) -> None:
        self.digits = Decimal(digit) if self.digits is None else self.digits * _TEN + digit

    def multiply(self, factor: int) -> None:
        self.group += (1 if self.digits is None else self.digits) * factor
        self.digits = None
        self.place = 1 if factor == _TEN else factor

    def add_scale(self, scale: int) -> None:
        if scale > self.scale:
            self.total = (self.value or Decimal(1)) * scale
            self.scale = scale
        else:
            self.total += (self.group + (self.digits or 0)) * scale
        self.group = Decimal(0)
        self.digits = None
        self.place = scale

    @property
    def value(self) -> Decimal:
        digits = self.digits or Decimal(0)
        if self.place > 1 and digits < _TEN:  # “hai trăm tư” is 240, “một tỷ hai” 1.2 billion
            digits *= self.place // _TEN
        return self.total + self.group + digits

    def read(self, word: str) -> bool:
        """Add a word; False if it is no part of a number."""
        digit = _DIGITS.get(word, _LAST_DIGITS.get(word))
        if word in ("mươi", "chục") or (word == "mười" and self.digits is not None):
            self.multiply(_TEN)
        elif word in _TENS:
            self.group = self.group + _TENS[word]
            self.place = 1
        elif word in SCALES:
            self.add_scale(SCALES[word])
        elif word == "trăm":
            self.multiply(_HUNDRED)
        elif word in ("rưỡi", "rưởi"):
            self.group += Decimal(self.place) / 2
        elif word in ("linh", "lẻ"):
            self.place = 1
        elif digit is not None:
            self.add_digit(digit)
        else:
            return False
        return True


def find_numbers(words: list[str]) -> list[Number]:
    """Return the numbers among the words. Raises what `parse_decimal` raises."""
    numbers = []
    start = 0
    while start < len(words):
        word = words[start]
        is_zero_point = words[start : start + 2] == ["không", "phẩy"]
        if word[0].isdigit() or word in (*_DIGITS, *_TENS, "trăm", "chục") or is_zero_point:
            numbers.append(_read_number(words, start))
        start = max(start + 1, numbers[-1].stop if numbers else 0)
    return numbers


def read_small_number(text: str) -> int:
    """Return a whole number that is written in digits, or that matches `SMALL_NUMBER`."""
    return int(find_numbers(split_sentence(fold_text(text)))[0].value)


def _read_number(words: list[str], start: int) -> Number:
    number = _Sum()
    stop = start
    while stop < len(words):
        word = words[stop]
        following = "".join(words[stop + 1 : stop + 2])
        if (
            word[0].isdigit()
            and number.digits is None
            and (stop == start or words[stop - 1] in SCALES)
        ):
            number.digits = parse_decimal(
                word.replace(".", "") if THOUSANDS.fullmatch(word) else word
            )
        elif word in ("phẩy", "phảy") and (
            decimals := find_numbers(_take_decimals(words, stop + 1))
        ):
            zeros = "0" * (following == "không")
            whole = number.group + (number.digits or 0)
            number.group = Decimal(0)
            number.place = 1
            number.digits = whole + Decimal(f"0.{zeros}{int(decimals[0].value)}")
            stop += decimals[0].stop
        elif _ends_number(words, start, stop) or not number.read(word):
            break
        stop += 1
    value = number.value
    is_percent = words[stop : stop + 1] == ["%"]
    if is_percent and words[stop + 1 : stop + 2] == ["rưỡi"]:
        value = value + Decimal("0.5")
        stop = stop + 1
    return Number(value, start, stop + is_percent, is_percent, number.scale > SCALES["nghìn"])


def _ends_number(words: list[str], start: int, stop: int) -> bool:
    """Say whether a word that could be a digit begins something else: “2 năm”, “ba không đạt”."""
    word = words[stop]
    following = "".join(words[stop + 1 : stop + 2])
    if word == "không":
        return following not in ("trăm", "phẩy")
    return (
        stop > start and words[stop - 1][0].isdigit() and word in {*_DIGITS, *_LAST_DIGITS, *_TENS}
    )


def _take_decimals(words: list[str], start: int) -> list[str]:
    taken: list[str] = []
    for word in words[start : start + 3]:
        if not (
            word in {*_DIGITS, *_LAST_DIGITS, "mươi", "mười"} or (word.isdecimal() and not taken)
        ):
            break
        taken.append("năm" if word == "lăm" and not taken else word)
    return taken
