"""Points: exact decimals with two places, whole hundredths in the database.

A point is the unit of a criteria table (0.00 to about 1000.00). Rounding is half up, named here
and applied once, at the end of a rule. What people type is read here too, by hand: never through
`float`, and never by guessing what a separator meant.
"""

import re
import unicodedata
from decimal import ROUND_HALF_UP, Decimal
from fractions import Fraction
from functools import lru_cache

from models.shared.refusals import (
    AmbiguousNumber,
    NegativeNumber,
    NotANumber,
    NumberTooLarge,
    TooManyDecimals,
)

HUNDREDTH = Decimal("0.01")
ZERO = Decimal("0.00")
PLACES = 2
LARGEST = Decimal(999_999_999_999)  # a budget in đồng still fits

TYPED_LIMIT = 20  # characters of a typed number
SHOWN_LIMIT = 30  # characters of a wrong text that a refusal repeats

MINUS = "-−–"  # hyphen, minus sign, en dash: phones type all three
_FULL_WIDTH = str.maketrans("０１２３４５６７８９，．", "0123456789,.")
_SPACE = "[ \u00a0\u2009\u202f]"
_WRITTEN = re.compile(r"([0-9]+)(?:[.,]([0-9]+))?")
_MAYBE_THOUSANDS = re.compile(r"([1-9][0-9]{0,2})[.,]([0-9]{3})")
_HUNDREDS = re.compile(r"[1-9][0-9]{2}(?:,[0-9]{1,2})?")
_GROUPS = r"[1-9][0-9]{0,2}"
_GROUPED = re.compile(
    rf"{_GROUPS}(?:(?P<space>{_SPACE})[0-9]{{3}}(?:(?P=space)[0-9]{{3}})*(?:[.,][0-9]+)?"
    r"|(?P<mark>[.,])[0-9]{3}(?:(?:(?P=mark)[0-9]{3})+(?:(?!(?P=mark))[.,][0-9]+)?"
    r"|(?!(?P=mark))[.,][0-9]+))"
)
"""Unambiguous thousands: grouped by spaces, in several groups, or with two kinds of separator."""
_POINTS = re.compile(r"\s*(?:điểm|diem|đ|points?|pts?)\.?", re.IGNORECASE)


def round_points(value: Decimal) -> Decimal:
    """Round to two decimals, half up: 12.345 -> 12.35."""
    return value.quantize(HUNDREDTH, rounding=ROUND_HALF_UP)


def round_half_up(value: Fraction) -> Decimal:
    """Round a non-negative fraction to two decimals, half up: 2/3 -> 0.67."""
    return convert_from_hundredths(
        (200 * value.numerator + value.denominator) // (2 * value.denominator)
    )


def convert_to_hundredths(value: Decimal) -> int:
    """Convert points to whole hundredths; raise ValueError for a third decimal."""
    scaled = value * 100
    if scaled != scaled.to_integral_value():
        raise ValueError(f"more than two decimals: {value}")
    return int(scaled)


@lru_cache(maxsize=5000)
def convert_from_hundredths(hundredths: int) -> Decimal:
    """Convert whole hundredths to points: 1225 -> Decimal("12.25")."""
    return Decimal(hundredths).scaleb(-PLACES)


def parse_decimal(text: str, beside: str = "") -> Decimal:
    """Parse a typed number: "92,5", "92.50" and "９２，５" are 92.5.

    Thousands may be grouped in any way ("1.250,75", "1,250.75", "1 250,75", "1.250.000"). "1.250"
    is refused as ambiguous, unless the number `beside` it shows which separator groups. The point
    groups in "1.250,75/1.200"; in "1.250/1.200", whose ratio is the same either way; and in
    "1.250/950", as the screens write it. Only ASCII and full-width digits are read, in at most
    twenty characters.

    Raises NotANumber or its subclass AmbiguousNumber, NegativeNumber, TooManyDecimals (0,125;
    12,3456), NumberTooLarge.
    """
    digits = text.strip().translate(_FULL_WIDTH)
    if digits and digits[0] in MINUS and _WRITTEN.fullmatch(digits[1:].strip()):
        raise NegativeNumber(strip_hidden_characters(text))
    if len(text) > TYPED_LIMIT:
        raise NotANumber(strip_hidden_characters(text))
    digits = strip_thousands_separators(digits, _infer_grouping(beside, digits))
    written = _WRITTEN.fullmatch(digits)
    if not written:
        raise NotANumber(strip_hidden_characters(text))
    if two := _MAYBE_THOUSANDS.fullmatch(digits):
        small = round_points(Decimal(f"{two[1]}.{two[2]}")).normalize()  # as it can be typed
        raise AmbiguousNumber(
            strip_hidden_characters(text), two[1] + two[2], f"{small:f}".replace(".", ",")
        )
    return _require_within_limits(text, written[1], written[2] or "")


def parse_points(text: str) -> Decimal:
    """Parse typed points like `parse_decimal`, allowing a unit: "8 điểm" is 8."""
    typed_text = unicodedata.normalize("NFC", text).strip()
    unit = next(
        (match for match in _POINTS.finditer(typed_text) if match.end() == len(typed_text)), None
    )
    return parse_decimal(typed_text[: unit.start()] if unit and unit.start() else text)


def _infer_grouping(text: str, number: str) -> str:
    """Infer the thousands separator of `number` from the `text` beside it; empty if unclear."""
    digits = text.strip().translate(_FULL_WIDTH)
    if two := _MAYBE_THOUSANDS.fullmatch(digits):
        return digits[two.end(1)]
    if _HUNDREDS.fullmatch(digits) and number.startswith(("1.", "2.")):  # of like magnitude
        return "."
    match = _GROUPED.fullmatch(digits)
    return (match["mark"] or "") if match else ""


def strip_thousands_separators(digits: str, known: str = "") -> str:
    """Remove the unambiguous thousands separators of a number; leave other text unchanged.

    `known` is the thousands separator to assume where the number itself is ambiguous.
    """
    match = _GROUPED.fullmatch(digits)
    if match:
        return digits.replace(match["mark"] or match["space"], "")
    certain = known and _MAYBE_THOUSANDS.fullmatch(digits)
    return digits.replace(known, "") if certain else digits


def _require_within_limits(text: str, whole: str, places: str) -> Decimal:
    if len(places) > PLACES:
        raise TooManyDecimals(strip_hidden_characters(text), PLACES)
    value = Decimal(f"{whole}.{places or 0}")
    if value > LARGEST:
        raise NumberTooLarge(LARGEST)
    return value


def strip_hidden_characters(text: str) -> str:
    """Return a refused text without hidden characters, to quote on a screen.

    A long one is cut, between words if possible, and ends with an ellipsis.
    """
    visible = "".join(character for character in text if character.isprintable())
    if len(visible) <= SHOWN_LIMIT:
        return visible
    words = visible[:SHOWN_LIMIT].rpartition(" ")[0].rstrip()
    return (words if len(words) >= SHOWN_LIMIT // 2 else visible[: SHOWN_LIMIT - 1]) + "…"
