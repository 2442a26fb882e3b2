"""Find a level in a standardized line: by its number, band, position, initials or words."""

import re
from collections.abc import Sequence
from decimal import Decimal
from itertools import pairwise

from models.criteria.rules.kinds.tiered import has_grades, list_grades
from models.criteria.rules.sentence_answers.idioms import standardize_name
from models.criteria.rules.sentence_answers.results import (
    compute_exact_percentage,
    find_part_and_whole,
    write_shares,
)
from models.criteria.rules.sentence_answers.sentences import (
    NEGATION,
    Amount,
    Reading,
    list_amounts,
    split_clauses,
)
from models.criteria.rules.table import Item
from models.criteria.rules.terms import Tier
from models.shared.text import fold_text

_BOUND = r"([0-9]+(?:,[0-9]+)?)"
_RANK = re.compile(r"\b(thu|hang|nhom|top|tot|vi tri|xep|dung)$")
"""Example: “xếp thứ 5 toàn quốc” (we rank 5th in the country)."""
_CHANGE = re.compile(r"\b(tang|giam|tut|thieu|kem|vuot|them)$")
"""Example: “đạt 92%, tăng 3%” (we reached 92%, up by 3%)."""
_ABOVE = re.compile(r"\b(tren|hon|sau|ngoai|qua)( (thu|hang|top|nhom))?$")
"""Example: “đạt trên 90%” (we reached over 90%)."""
_BELOW = re.compile(
    r"\b(duoi|(thap|it) hon|(chua|khong) (dat|toi|den|duoc|day)|gan|suyt|truoc)( (thu|hang))?$"
)
"""Example: “chưa tới 80%” (it is less than 80%)."""
_TOP = re.compile(
    r"\b((cao|tot) nhat|(muc|loai) (dau|tren cung)|dau tien|toi da|kich (khung|tran)"
    r"|dung dau|dan dau|top dau|nhat (nuoc|ca nuoc|toan quoc)|quan quan)\b"
)
"""Example: “đạt mức cao nhất” (we reached the highest level)."""
_BOTTOM = re.compile(
    r"\b((thap|kem|te) nhat|cuoi cung|(muc|nhom|dung|xep|hang) cuoi|doi so|chot|bet)\b"
)
"""Example: “bên em ở mức thấp nhất” (we are at the lowest level)."""
_SECOND = re.compile(r"\b(nhi(?= (toan|ca nuoc|nuoc|khoi|cum|tinh|nganh)\b)|a quan\b)")
"""Example: “bên em nhì toàn tỉnh” (we are second in the province)."""
_MIDDLE = re.compile(r"\b(muc|nhom|o|loai) giua\b")
"""Example: “bên em ở mức giữa” (we are at the middle level)."""
_DENIAL = re.compile(r"\b(?:khong|chua|gan|suyt|truot|hut|phan dau|dang ky)\b")
"""Example: “suýt đạt giải nhất” (we nearly won the first prize)."""
_BESIDE_GRADE = re.compile(r"\b(duoi|tren|hon) (muc|loai|cap|bac)\b|\bdau$")
"""Example: “còn dưới mức 2” (we are still below level 2)."""
_CLEAR_LEAD = 2
_FILLERS = frozenset({"co", "con", "viec", "ket", "qua", "danh", "gia", "dat", "duoc", "tro", "vu"})


def read_level(item: Item, line: str) -> Reading | None:
    """Read the number of the level that a line states."""
    if has_grades(item.tiers) and list_grades(line):
        return _read_grade(item.tiers, line)
    has_bands = any(re.search("[0-9]", tier.vi) for tier in item.tiers)
    worded = write_shares(line, is_exact=True) if has_bands else line
    if has_bands and not any("%" in tier.vi for tier in item.tiers):
        worded = _SECOND.sub("thu 2", worded)
    if amounts := list_amounts(worded):
        reading = _read_numbers(item, amounts, worded, has_bands=has_bands)
        # Beside a figure, a yes or a no counts only if the sentence begins with it.
        is_yes_or_no = {fold_text(tier.vi) for tier in item.tiers} == {"co", "khong"}
        if reading or has_bands or (is_yes_or_no and not re.match(r"(co|khong) ,", line)):
            return reading and Reading(reading.figures, reading.is_sure and worded == line)
    reading = _read_position(item.tiers, line) or _read_words(item, line)
    return reading and Reading(reading.figures, reading.is_sure and not amounts)


def _choose_level(levels: Sequence[int], *, is_sure: bool) -> Reading | None:
    return Reading(str(levels[0]), is_sure) if len(set(levels)) == 1 else None


def _read_grade(tiers: Sequence[Tier], line: str) -> Reading | None:
    """Find the level whose label has the number that a line affirms: “mức 1, không phải mức 2”."""
    said = _list_affirmed_grades(line)
    levels = enumerate(tiers, 1)
    fitting = [level for level, tier in levels if said and said == _list_affirmed_grades(tier.vi)]
    return _choose_level(fitting, is_sure=len(list_amounts(line)) <= 1 and not _DENIAL.search(line))


def _list_affirmed_grades(words: str) -> set[str]:
    clauses = split_clauses(fold_text(words))
    affirmed = (x for x in clauses if not (_DENIAL.search(x) or _BESIDE_GRADE.search(x)))
    return {grade for clause in affirmed for grade in list_grades(clause)}


def _read_numbers(
    item: Item, amounts: list[Amount], line: str, *, has_bands: bool
) -> Reading | None:
    levels = list(enumerate(item.tiers, 1))
    first = amounts[0]
    if len(amounts) <= 1 and not first.is_percent:
        is_denied = NEGATION.search(first.before)
        if first.after.startswith("diem"):
            matching_levels = [level for level, tier in levels if tier.points == first.value]
            return None if is_denied else _choose_level(matching_levels, is_sure=True)
        label = re.search(r"\b(muc|nhom|loai|o|dong|phuong an)( so| thu)?$", first.before)
        if label and first.value <= len(levels) and not has_grades(item.tiers):
            matching_levels = [level for level, _ in levels if level == first.value]
            is_upward = "duoi len" in line
            return (
                None
                if is_denied or is_upward
                else _choose_level(matching_levels, is_sure=label[1] == "muc")
            )
    if not has_bands:
        return None
    is_share = any("%" in tier.vi for tier in item.tiers)
    values = _list_shares(item, amounts) if is_share else _list_ranks(amounts, line)
    matching_levels = [
        level for value in values for level, tier in levels if _lies_in_band(tier, value)
    ]
    is_plain = first.is_percent or bool(re.search(r"\b(thu|hang|nhom|top)$", first.before))
    is_exact = values == [first.value] and len(amounts) <= 1 and not NEGATION.search(line)
    return _choose_level(matching_levels, is_sure=is_plain and is_exact)


def _nudge_number(amount: Amount) -> Decimal:
    """Return a number, moved a little to the side that “trên” or “dưới” puts it on."""
    if re.search(r"\bkhong (duoi|qua|thap hon)$", amount.before):
        return amount.value
    is_below = bool(_BELOW.search(amount.before))
    side = -1 if is_below else bool(_ABOVE.search(amount.before))
    return amount.value + Decimal(side) / 1000


def _list_shares(item: Item, amounts: list[Amount]) -> list[Decimal]:
    if not any(amount.is_percent for amount in amounts) and (
        pair := find_part_and_whole(item, amounts)
    ):
        share = compute_exact_percentage(*pair)
        return [] if share is None else [share]
    is_range = re.search(r"\btu$", amounts[0].before)
    shares = amounts if is_range else [amount for amount in amounts if amount.is_percent] or amounts
    return [
        100 - share.value
        if NEGATION.match(share.after) and share.is_percent
        else _nudge_number(share)
        for share in shares
        if not _CHANGE.search(share.before) and (share.is_percent or not _names_things(share))
    ]


def _names_things(amount: Amount) -> bool:
    return amount.is_money or amount.after.startswith(("nguoi", "phieu", "ho so", "luot"))


def _list_ranks(amounts: list[Amount], line: str) -> list[Decimal]:
    """Return the places or other amounts that are stated, without “trên 34 tỉnh” and “5 bậc”."""
    if re.search(r"\b(khong|chua) (lot|vao|nam|thuoc|trong|duoc)|duoi len|cuoi len", line):
        return []
    if re.search(r"\btu .*[0-9].* (len|xuong) .*[0-9]", line):
        return [amounts[-1].value]
    stated = [
        amount
        for place, amount in enumerate(amounts)
        if not (amount.is_percent or amount.after.startswith(("diem", "bac")))
        and not _CHANGE.search(amount.before)
        and not (place and re.search(r"(/|\btren|\btrong)( tong)?( so)?$", amount.before))
    ]
    return [
        _nudge_number(amount)
        for amount in [amount for amount in stated if _RANK.search(amount.before)] or stated
    ]


def _lies_in_band(tier: Tier, value: Decimal) -> bool:
    """Say whether a number fits “từ 80% đến dưới 90%”, “trên 60%”, “trong nhóm 15” and the like."""
    name = fold_text(tier.vi)
    bounds = [Decimal(figure.replace(",", ".")) for figure in re.findall(_BOUND, name)]
    if not bounds:
        return False
    low, high = bounds[0], bounds[-1]
    is_below = re.search(rf"\b(duoi|thap hon|it hon|nho hon) (thu )?{_BOUND}\D*$|<", name)
    is_above = re.search(rf"^\D*\b(tren|sau|hon|ngoai) (thu )?{_BOUND}|>", name) and not (
        is_below and len(bounds) <= 1
    )
    if len(bounds) > 1:
        return (value > low if is_above else value >= low) and (
            value < high if is_below else value <= high
        )
    if is_below or is_above:
        return value < high if is_below else value > low
    if re.search(r"\b(tro len|tu)\b|≥", name) and "tro xuong" not in name:
        return value >= low
    return value <= high if re.search(r"\b(tro xuong|nhom|top|den)\b", name) else value == low


def _read_position(tiers: Sequence[Tier], line: str) -> Reading | None:
    text = " , ".join(_DENIAL.split(clause)[0] for clause in split_clauses(line))
    last = len(tiers)
    lowest = fold_text(tiers[-1].vi)
    places = {
        1: _TOP.search(text)
        or ("%" in lowest and re.search(r"\b(tat ca|toan bo|ai cung|tuyet doi)\b", text)),
        last: _BOTTOM.search(text) or ("tro xuong" in lowest and re.search(r"\b(yeu|kem)\b", text)),
    }
    if last % 2:
        places[last // 2 + 1] = _MIDDLE.search(text)
    return _choose_level([level for level, match in places.items() if match], is_sure=False)


def _read_words(item: Item, line: str) -> Reading | None:
    """Find a level by its name or initials, leaving out the clauses that deny a level."""
    names = [NEGATION.sub("khong", standardize_name(tier.vi)) for tier in item.tiers]
    initials = {
        "".join(word[0] for word in name.split()): name for name in names if name.count(" ") > 1
    }
    line = " ".join(initials.get(word, word) for word in NEGATION.sub("khong", line).split())
    for pair in map(" ".join, pairwise(standardize_name(item.name_vi).split())):
        if not any(pair in name for name in names):
            line = re.sub(rf"\b{re.escape(pair)}\b", "", line)
    line = re.sub(r"[^,]* dau( ma)?(?= , \w)", "khong", line)  # “xuất sắc đâu mà, tốt thôi”
    if set(re.findall(r"\b(tren|duoi|hon) (?:muc|loai|hoan|tot)", line)) - set(
        " ".join(names).split()
    ):
        return None
    affirmed_words: set[str] = set()
    is_sure = not re.search(r"\bdau$", line)
    for clause in split_clauses(line):
        denial = _DENIAL.search(clause)
        if re.search(r"\b(thi|la) khong( \w+){0,2}$", clause) and not _names_denying_level(
            names, clause[clause.rindex("khong") :]
        ):
            is_sure = False
        elif denial and not _names_denying_level(names, clause[denial.start() :]):
            affirmed_words |= set(clause[: denial.start()].split())
            is_sure = False
        else:
            affirmed_words |= set(clause.split())
    sets = [set(name.split()) for name in names]
    shared = set.intersection(*sets)
    # “hoàn thành” is a part of every name, so it is only likely to be the plainest level.
    is_sure = is_sure and not affirmed_words & set().union(*sets) < shared
    return (
        _choose_level(_match_words(sets, affirmed_words), is_sure=is_sure)
        or _choose_level(_match_words(sets, affirmed_words - _FILLERS), is_sure=False)
        or _choose_level(
            _match_words(sets, affirmed_words - _FILLERS - {"hoan", "thanh"}), is_sure=False
        )
        or _choose_level(
            _match_words(sets, affirmed_words - _FILLERS - {"xep", "loai"}), is_sure=False
        )
        or _choose_level(_match_most_words(sets, affirmed_words), is_sure=False)
    )


def _names_denying_level(names: Sequence[str], denial: str) -> bool:
    """Say whether a denial is the name of a level, as “không hoàn thành” may be."""
    words = denial.split()
    known = set(" ".join(names).split()) - _FILLERS
    return len(words) > 1 and any(
        " ".join(words[:2]) in name and set(words) & known <= set(name.split()) for name in names
    )


def _match_most_words(names: Sequence[set[str]], words: set[str]) -> list[int]:
    """Return the one level with a long name of which clearly the most words are said."""
    shared = [len(name & words) for name in names]
    best, second = sorted([*shared, 0], reverse=True)[:2]
    return [shared.index(best) + 1] if best >= second + _CLEAR_LEAD and "khong" not in words else []


def _match_words(names: Sequence[set[str]], words: set[str]) -> list[int]:
    """Return the levels whose names hold all the words that the line shares with any name."""
    common_words = words & set().union(*names)
    shared = set.intersection(*names)
    fitting = [level for level, name in enumerate(names, 1) if common_words <= name]
    exact = [level for level in fitting if names[level - 1] - shared == common_words - shared]
    if not common_words - shared:
        # Words that all levels have choose only the level that has no others.
        return exact if len(common_words - _FILLERS) > 1 else []
    if len(fitting) > 1:
        return exact
    return fitting if common_words - _FILLERS - {"khong"} or exact else []
