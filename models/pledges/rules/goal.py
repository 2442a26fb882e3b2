"""Parse a unit's progress on a target, and compare it with the plan."""

import re
from dataclasses import dataclass
from decimal import Decimal
from hashlib import sha256
from unicodedata import normalize

from models.pledges.rules.agreement import AgreementItem
from models.shared.grammar.vocabulary import CLOSING, OPENING
from models.shared.points import LARGEST, strip_hidden_characters
from models.shared.refusals import NotANumber, NumberTooLarge
from models.shared.text import clean_lines, fold_text

KEY = 12
"""The length of a target's key, as used in buttons and rows."""
AMOUNT_AT_MOST = 60
SAID_AT_MOST = 500
_SPACES = " \u00a0\u2009\u202f"
_GROUPED = re.compile(
    rf"[1-9][0-9]{{0,2}}(?:[.{_SPACES}][0-9]{{3}})+(?:,[0-9]+)?(?![0-9]|[.,][0-9])"
)
"""1.200 is one thousand two hundred, as in all Vietnamese papers."""
_PLAIN = re.compile(r"[0-9]+(?:[.,][0-9]+)?(?![0-9]|[.,][0-9])")
_THOUSANDS_OR_NOT = re.compile(r"[1-9][0-9]{0,2},[0-9]{3}")
"""Matches an ambiguous number: 1,200 may mean 1.2 or 1200."""
_TIMES = {
    "nghin": 10**3,
    "ngan": 10**3,
    "trieu": 10**6,
    "tr": 10**6,
    "ty": 10**9,
    "ti": 10**9,
}
_AT_MOST = re.compile(r"[<≤]|\b(?:duoi|khong qua|khong vuot|toi da|giam|it hon|nho hon)\b")
_YEAR = re.compile(r"\bnăm +20[0-9]{2}\b", re.IGNORECASE)
_BEFORE_VERDICT = f"(?:(?:{fold_text(OPENING)}|thua|van) )*"
_AFTER_VERDICT = f"(?: (?:{fold_text(CLOSING)}))*"
_REACHED = re.compile(
    rf"{_BEFORE_VERDICT}(?:(?:(?:lam )?xong|hoan thanh|dat)(?: roi)?|roi|yes|done){_AFTER_VERDICT}"
)
"""Takes “xong rồi ạ”, and leaves “xong 2 đợt”."""
_NOT_REACHED = re.compile(
    rf"{_BEFORE_VERDICT}(?:chua(?: xong| hoan thanh| dat)?|no|not yet|not done){_AFTER_VERDICT}"
)
"""Takes “dạ chưa”, and leaves “chưa có số liệu”."""
_PARTING = " ,;:.–-\n\t"


@dataclass(frozen=True, slots=True)
class GoalStanding:
    """A unit's progress on a target. `actual` is in the target's unit; None without a number."""

    amount: str = ""
    """The number as it was written, with its unit."""
    actual: Decimal | None = None
    done: bool = False
    """Whether the unit says that it has reached a target without a planned figure."""
    said: str = ""
    is_under_way: bool = False
    """Whether the unit says that it has not reached such a target. A mere remark says neither."""


def make_target_key(content: AgreementItem) -> str:
    """Return a target's key: a hash of its text and unit of measure, but not of its plan."""
    return sha256(f"{fold_text(content.text)}|{fold_text(content.measure)}".encode()).hexdigest()[
        :KEY
    ]


def parse_planned_figure(content: AgreementItem) -> Decimal | None:
    """Return the figure to reach; None if the plan has no number, several, or an upper limit."""
    plan = _YEAR.sub("", content.plan)
    if _AT_MOST.search(fold_text(plan)):
        return None
    number_and_rest = _split_number(
        plan[(digit.start() if (digit := re.search(r"[0-9]", plan)) else len(plan)) :]
    )
    if number_and_rest is None or re.search(r"[0-9]", number_and_rest[1]):
        return None
    value, _ = _convert_to_measure(*number_and_rest, content.measure)
    return value or None


def compute_percent_done(content: AgreementItem, actual: Decimal | None) -> int | None:
    """Return the percentage of the plan that is done, rounded down; it may exceed 100."""
    plan = parse_planned_figure(content)
    return None if plan is None or actual is None else int(actual * 100 / plan)


def read_standing(content: AgreementItem, typed: str) -> GoalStanding:
    """Parse typed progress: “480”, “480/500”, “480 cây, đã nghiệm thu”, or text without a plan.

    “96%” for a target that is not measured in per cent means that share of the plan. Raises
    NotANumber, NumberTooLarge, NothingTyped, TextTooLong.
    """
    text = clean_lines(typed, SAID_AT_MOST)
    plan = parse_planned_figure(content)
    counted = plan is not None or content.measure
    number_and_rest = _split_number(text) if counted else None
    if number_and_rest is None:
        if plan is not None:
            raise NotANumber(strip_hidden_characters(text))
        return GoalStanding(said=text)
    rest = number_and_rest[1].lstrip()
    if rest.startswith("/"):  # the plan was typed too, as in 480/500
        whole = _split_number(rest[1:].lstrip())
        if whole is None or _convert_to_measure(*whole, content.measure)[0] != plan:
            raise NotANumber(strip_hidden_characters(text))
        text = text[: len(text) - len(number_and_rest[1])].rstrip() + whole[1]
        number_and_rest = (number_and_rest[0], whole[1])
    if number_and_rest[1].lstrip().startswith("%") and "%" not in content.measure + content.plan:
        if plan is None:
            raise NotANumber(strip_hidden_characters(text))
        value = number_and_rest[0] * plan / 100
        words = number_and_rest[1].lstrip()[1:]
    else:
        value, words = _convert_to_measure(*number_and_rest, content.measure)
    if value > LARGEST:
        raise NumberTooLarge(LARGEST)
    amount = text[: len(text) - len(words)].strip(_PARTING)[:AMOUNT_AT_MOST]
    return GoalStanding(amount, value, said=words.strip(_PARTING))


def read_verdict(typed: str) -> bool | None:
    """Read a bare yes or no to “Is it done?”; None for a text that says anything more."""
    if "chữa" in normalize("NFC", typed).lower():  # “repaired”, which folds like “not yet”
        return None
    words = " ".join(re.sub(r"[,.!]", " ", fold_text(typed)).split())
    if _REACHED.fullmatch(words):
        return True
    return False if _NOT_REACHED.fullmatch(words) else None


def _split_number(text: str) -> tuple[Decimal, str] | None:
    """Split a text into its leading number and the rest; None if that is missing or ambiguous."""
    match = _GROUPED.match(text) or _PLAIN.match(text)
    if match is None or _THOUSANDS_OR_NOT.fullmatch(match[0]):
        return None
    digits = match[0]
    if _GROUPED.fullmatch(digits):
        digits = re.sub(rf"[.{_SPACES}]", "", digits)
    return Decimal(digits.replace(",", ".")), text[match.end() :]


def _convert_to_measure(value: Decimal, rest: str, measure: str) -> tuple[Decimal, str]:
    """Convert a value to the target's unit, and return it with the text after the typed unit.

    For example, “950 triệu” is 0.95 of “tỷ đồng”.
    """
    units = fold_text(measure).split()
    words = re.findall(r"\s*[^\s,;:.]+", rest)
    if not words or not rest.startswith(words[0]):
        return value, rest
    taken = 0
    times = _TIMES.get(fold_text(words[0]))
    if times is not None:
        value = value * times / _TIMES.get(units[0] if units else "", 1)
        taken = 1
        units = [unit for unit in units if unit not in _TIMES] or ["dong"]
    for word, unit in zip(words[taken:], units, strict=False):
        if fold_text(word) != unit:
            break
        taken += 1
    if not taken and rest.lstrip().startswith("%"):
        return value, rest.lstrip()[1:]
    return value, rest[sum(len(word) for word in words[:taken]) :]
