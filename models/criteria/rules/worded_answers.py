"""Read an answer that is a sentence, with the item in hand.

The reading is sure if every other word is a courtesy, a usual lead-in, or a word of the item
itself. Anything else that holds a likely answer is only a proposal, which somebody confirms.
"""

import re
from collections.abc import Sequence
from decimal import Decimal
from typing import NamedTuple

from models.criteria.rules.answers import PERCENT
from models.criteria.rules.kinds import RuleKind
from models.criteria.rules.kinds.measured import Measured
from models.criteria.rules.number_words import (
    SCALES,
    THOUSANDS,
    Number,
    find_numbers,
    split_sentence,
)
from models.criteria.rules.table import Item
from models.criteria.rules.terms import Tier, Violation
from models.shared.refusals import Refusal
from models.shared.text import fold

_USUAL = frozenset(
    re.findall(
        r"\S+",
        """
        da vang thua a nhe nha nghen roi thoi oi chau em anh chi bac chu co toi tui minh chung ben
        don vi quan nha tinh dong cua la dat duoc bi thi ma va voi so ve o tai cho tu cham ghi nhap
        dien ket qua thuc hien hoan thanh ke hoach giao tieu du toan tong cong tat ca tron dung het
        den nay gio nam trong tren xep loai hang thu muc nhom dung thuoc diem lan luot vu viec cai
        truong hop cuoc buoi dot nguoi pham loi sai xay ra de phat sinh nao gi khong ko chua chang
        cha hong no mo deu day di luon moi xin phep bao cao ban hanh van thang % , ; /
        """,
    )
)
_NEGATION = re.compile(r"\b(khong|ko|k|chua|chang|cha|hong|no)\b")
_ASKS = re.compile(
    r"\?|\b(à|hả|ư|nhỉ|sao|phải không|đúng không|được không)\W*$|\w (chưa|không)\W*$"
)
_CHANGES_MEANING = re.compile(
    r"\b(vuot|tang|giam|thieu|kem|neu|am|ngoai|truoc|(chua|khong) (dat|toi|den|duoc|phai)) "
    r"(\w+ ){0,2}#|# (\w+ ){0,2}(nua|truoc)\b"
)
_HEDGE = re.compile(
    r"\b(khoang|gan|hon|duoi|tam|chac|uoc|hinh nhu|du kien|hay|hoac)\b|(?<!# )\btren #"
)
_TARGET = re.compile(r"\b(ke hoach|chi tieu|du toan|giao)( (la|giao|duoc))* $")
_YES = re.compile(r"\b(vang|co|dat|roi|dung|xong|hoan thanh|day du|da \w+)\b")
_ALL_WELL = re.compile(r"\b(du|dung han|dung gio)\b")
_PAIR = 2
_FIGURE = r"([0-9]+(?:,[0-9]+)?)"


class Reading(NamedTuple):
    """An answer as the item's rule reads it: “95%”, “12/15”, “0 2”, the number of a level."""

    figures: str
    is_sure: bool


def is_asked(text: str) -> bool:
    """Say whether a text ends as a question: “70 à” asks, while “70 ạ” answers."""
    plain = " ".join(split_sentence(text))
    return bool(_ASKS.search(plain)) and not re.fullmatch(
        r"(dạ|vẫn|thưa|à)( ,)? (chưa|không)", plain
    )


def read_worded_answer(item: Item, text: str, *, is_supposed: bool = False) -> Reading | None:
    """Return the answer that a sentence holds, if any; `is_supposed` reads it from a question."""
    if not re.search(r"[^\W\d]|[%?]", text):  # figures alone are the item's own business
        return None
    words = split_sentence(_replace_idioms(item, text))
    try:
        numbers = find_numbers(words)
    except Refusal:
        return None
    line = _mask(words, numbers)
    if re.search(r"[-–−]\s*[0-9]", text) or (
        _CHANGES_MEANING.search(line) and not is_supposed and not item.tiers
    ):
        return None
    reading = _read_by_kind(item, words, numbers, line)
    if reading is None:
        return None
    own = _split(
        item.name_vi,
        item.unit,
        *(tier.vi for tier in item.tiers),
        *(fault.vi for fault in item.violations),
    )
    is_money = any(
        number.is_absolute or fold("".join(words[number.stop : number.stop + 1])) == "dong"
        for number in numbers
    )
    is_known = set(line.split()) <= {"#", *_USUAL, *own} and (
        not is_money or _fits_money(item, numbers)
    )
    is_hedged = THOUSANDS.search(text) or (_HEDGE.search(line) and (numbers or not item.tiers))
    return Reading(
        reading.figures, reading.is_sure and is_known and not is_hedged and not is_asked(text)
    )


def _fits_money(item: Item, numbers: Sequence[Number]) -> bool:
    """Say whether an amount of money is likely for the item: not “1 đồng” where billions count."""
    is_scaled = not set(item.unit.lower().split()).isdisjoint(SCALES)
    if is_scaled:
        return all(number.is_absolute or number.value >= SCALES["triệu"] for number in numbers)
    return "đồng" in item.unit.lower()


def _replace_idioms(item: Item, text: str) -> str:
    """Write “một nửa”, “đủ kế hoạch” and “điểm tối đa” as the numbers that they are here."""
    if item.unit == PERCENT and not re.search("[0-9]|tr[ăa]m", text):
        text = re.sub(r"(?i)(m[ộo]t |ph[âa]n )?nửa|mot nua", "50%", text)
        text = re.sub(r"(?i)(đủ|đúng|trọn) (kế hoạch|chỉ tiêu)", "100%", text)
    if item.is_given and not is_asked(text) and not re.search("[0-9]|mấy|nhiêu", text):
        text = re.sub(
            r"(?i)t[ốo]i [đd]a|tuy[ệe]t [đd][ốo]i|trọn điểm|kịch khung", _write(item.max), text
        )
    return text


def _split(*texts: str) -> set[str]:
    return set(re.findall(r"[a-z]+", fold(" ".join(texts))))


def _mask(words: list[str], numbers: Sequence[Number]) -> str:
    """Return the sentence without diacritics, with # for each number."""
    masked = list(words)
    for number in reversed(numbers):
        masked[number.start : number.stop] = ["#"]
    return fold(" ".join(masked))


def _write(value: Decimal) -> str:
    return f"{value.normalize():f}".replace(".", ",")


def _read_by_kind(item: Item, words: list[str], numbers: list[Number], line: str) -> Reading | None:
    if item.tiers:
        return _read_level(item.tiers, numbers, line)
    if item.kind is RuleKind.BINARY:
        return None if numbers else _read_yes_or_no(line)
    if item.kind is RuleKind.SUBTRACT:
        return _read_violations(item.counted, numbers, line)
    if isinstance(item.rule, Measured):
        return _read_result(item, words, numbers, line)
    if item.is_given and len(numbers) == _PAIR and "# tren #" in line:
        return Reading("/".join(_write(number.value) for number in numbers), True)
    return _read_count(item, numbers, line)


def _read_yes_or_no(line: str) -> Reading | None:
    clauses = line.split(",")
    if _NEGATION.search(line) and any(
        _YES.search(clause) and not _NEGATION.search(clause) and clause.split() != ["vang"]
        for clause in clauses
    ):
        return None
    if _NEGATION.search(line):
        # “không vi phạm” may well mean that the item is met.
        denies_the_item = re.search(
            r"\b(khong|chua|chang) (co |bi |de )*(vi pham|sai|xay|loi|\w+ \w+ nao)", line
        )
        return Reading("1" if denies_the_item else "0", not denies_the_item)
    if re.search(r"\bdau$", line):
        return Reading("0", False)
    return Reading("1", True) if _YES.search(line) else None


def _read_count(item: Item, numbers: list[Number], line: str) -> Reading | None:
    if not numbers:
        return Reading("0", not item.is_given) if _NEGATION.search(line) else None
    if numbers[1:] or numbers[0].is_percent:
        return None
    return Reading(_write(_convert(numbers[0], item.unit)), not _NEGATION.search(line))


def _convert(number: Number, unit: str, following: str = "") -> Decimal:
    """Express “850 triệu” in the item's unit, such as “tỷ đồng”."""
    scale = 1
    for word in unit.lower().split():
        scale *= SCALES.get(word, 1)
    is_in_scale = (
        scale == SCALES["nghìn"] and number.stop - number.start > 1 and not number.value % scale
    )
    is_absolute = number.is_absolute or following == "đồng" or is_in_scale
    return number.value / scale if is_absolute else number.value


def _read_result(item: Item, words: list[str], numbers: list[Number], line: str) -> Reading | None:
    """Read a result, its target, and how often the item's one deduction applies."""
    pieces, counts = line.split("#"), ""
    if (
        len(item.counted) == 1
        and numbers[1:]
        and _find_violation(item.counted, " ".join(pieces[-2:]), least=2)
        and not _TARGET.search(pieces[-2])
    ):
        counts, numbers = f"; {_write(numbers[-1].value)}", numbers[:-1]
    amounts = [
        _write(_convert(number, item.unit, "".join(words[number.stop : number.stop + 1])))
        + PERCENT * number.is_percent
        for number in numbers
    ]
    is_sure = not _NEGATION.search(line) and not counts
    if len(amounts) == 1:
        return Reading(amounts[0] + counts, is_sure and not _TARGET.search(pieces[0]))
    if len(amounts) != _PAIR or numbers[0].is_percent != numbers[1].is_percent:
        return None
    if _TARGET.search(pieces[0]):
        amounts.reverse()
    elif not (_TARGET.search(pieces[1]) or re.search(r"\b(tren|trong)\b|/", pieces[1])):
        return None
    # In “120 trên 100 tỷ” the scale is said once for both.
    is_alike = numbers[0].is_absolute == numbers[1].is_absolute
    return Reading("/".join(amounts) + counts, is_sure and is_alike)


def _find_violation(
    violations: Sequence[Violation], clause: str, least: int = 1
) -> Violation | None:
    """Return the one violation that shares most of its own words with a clause."""
    names = [_split(violation.vi) - {"moi", "khong", "lan", "bi", "co"} for violation in violations]
    shared = [len(name & set(clause.split())) for name in names]
    most = max(shared, default=0)
    return violations[shared.index(most)] if most >= least and shared.count(most) == 1 else None


def _read_violations(
    violations: Sequence[Violation], numbers: list[Number], line: str
) -> Reading | None:
    if any(number.is_percent for number in numbers) or "# diem" in line:
        return None
    if not numbers:
        is_of_one = violations[1:] and _find_violation(violations, line, least=2)
        return (
            Reading("0", not is_of_one)
            if _NEGATION.search(line) or _ALL_WELL.search(line)
            else None
        )
    if len(violations) == 1:
        return None if numbers[1:] else Reading(_write(numbers[0].value), True)
    counts: dict[str, str] = {}
    values = iter(numbers)
    for clause in re.split(r"[,;]|\b(?:va|con|nhung)\b", line):
        violation = _find_violation(violations, clause)
        if "#" in clause and (
            violation is None or clause.count("#") > 1 or violation.code in counts
        ):
            return None
        if violation and "#" in clause:
            counts[violation.code] = _write(next(values).value)
        elif violation and (_NEGATION.search(clause) or _ALL_WELL.search(clause)):
            counts.setdefault(violation.code, "0")
    figures = " ".join(counts.get(violation.code, "0") for violation in violations)
    return Reading(figures, len(counts) == len(violations))


def _read_level(tiers: Sequence[Tier], numbers: list[Number], line: str) -> Reading | None:
    """Find a level by the band in which a number lies, by its points, or by its words."""
    levels = list(enumerate(tiers, 1))
    is_sure = not _CHANGES_MEANING.search(line)
    if len(numbers) == 1 and "# diem" in line:
        found = [level for level, tier in levels if tier.points == numbers[0].value]
    elif len(numbers) == 1 and not numbers[0].is_percent and re.search(r"\bmuc (so |thu )?#", line):
        found = [level for level, _ in levels if level == numbers[0].value]
    elif len(numbers) == 1 and any(re.search("[0-9]", tier.vi) for tier in tiers):
        found = [level for level, tier in levels if _lies_in_band(tier, numbers[0], line)]
        is_sure = is_sure and (
            numbers[0].is_percent or bool(re.search(r"\b(thu|hang|nhom|top) #", line))
        )
    else:
        found = [] if numbers else _match_level_words(tiers, line)
    return Reading(str(found[0]), is_sure) if len(found) == 1 else None


def _lies_in_band(tier: Tier, number: Number, line: str) -> bool:
    """Say whether a number fits “từ 80% đến dưới 90%”, “trên 60%”, “trong nhóm 15” and the like."""
    name = fold(tier.vi)
    bounds = [Decimal(figure.replace(",", ".")) for figure in re.findall(_FIGURE, name)]
    if not bounds or (number.is_percent and "%" not in name):
        return False
    nudge = bool(re.search(r"\b(tren|hon|sau|ngoai|qua) (thu |hang |top |nhom )?#", line)) - bool(
        re.search(r"\b(duoi|chua dat|chua toi|chua den|gan|truoc) (thu |hang )?#", line)
    )
    value, low, high = number.value + Decimal(nudge) / 1000, bounds[0], bounds[-1]
    is_below = re.search(rf"\b(duoi|thap hon|it hon|nho hon) (thu )?{_FIGURE}\D*$|<", name)
    is_above = re.search(rf"^\D*\b(tren|sau|hon|ngoai) (thu )?{_FIGURE}|>", name) and not (
        is_below and not bounds[1:]
    )
    if bounds[1:]:
        return (value > low if is_above else value >= low) and (
            value < high if is_below else value <= high
        )
    if is_below or is_above:
        return value < high if is_below else value > low
    if re.search(r"\b(tro len|tu)\b|≥", name) and "tro xuong" not in name:
        return value >= low
    return value <= high if re.search(r"\b(tro xuong|nhom|top|den)\b", name) else value == low


def _match_level_words(tiers: Sequence[Tier], line: str) -> list[int]:
    """Return the levels whose names hold all the words that the sentence shares with any name."""
    initials = ["".join(word[0] for word in fold(tier.vi).split()) for tier in tiers]
    if line in initials:  # “HTXSNV”
        return [level for level, short in enumerate(initials, 1) if short == line]
    names = [_split(tier.vi) for tier in tiers]
    words = set(_NEGATION.sub("khong", line).split())
    names = [{"khong" if word == "chua" else word for word in name} for name in names]
    said = words & set().union({"khong"}, *names)
    fitting = [level for level, name in enumerate(names, 1) if said <= name and said - {"khong"}]
    shared = set.intersection(*names)
    exact = [level for level in fitting if names[level - 1] - shared == said - shared]
    if not said - shared and said not in names:  # words that all levels have choose none
        return []
    return exact if fitting[1:] else fitting if said - _USUAL or exact else []


def write_example(item: Item, target: Decimal | None) -> str:
    """Return an answer that fits the item, to show how one is typed."""
    if item.kind is RuleKind.SUBTRACT:
        return "1" if len(item.counted) == 1 else "0"
    if isinstance(item.rule, Measured):
        amount = _write(target or item.target or Decimal(120))
        return "92,5" if item.unit == PERCENT else f"{amount} {item.unit}".strip()
    return _write(item.max) if item.is_given else f"2 {item.unit}".strip()
