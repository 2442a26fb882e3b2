"""Read a measured result from a standardized line: an amount, a share, or a part of a whole."""

import re
from decimal import ROUND_HALF_UP, Decimal

from models.criteria.rules.answers import PERCENT
from models.criteria.rules.sentence_answers.idioms import standardize_name
from models.criteria.rules.sentence_answers.sentences import (
    FIGURE,
    NEGATION,
    Amount,
    Reading,
    list_amounts,
    names_item,
    split_clauses,
    write_figure,
)
from models.criteria.rules.table import Item
from models.shared.grammar.vocabulary import CLOSING
from models.shared.text import fold_text

_ALL = Decimal(100)
_PAIR = 2
_PLAN = (
    r"(?:ke hoach|chi tieu|du toan|muc dang ky|dang ky|muc giao|muc tieu|cam ket|phan dau|yeu cau)"
)
_TARGET = re.compile(
    rf"\b({_PLAN}|giao)( (la|giao|duoc|co|von|de ra|dat ra|cho|thu|khoang|chi|ca))*$"
)
"""Example: “kế hoạch giao 120, đạt 110” (the plan set 120, we reached 110)."""
_WHOLE = re.compile(
    r"(\b(tren|trong|tong|cu|tiep nhan|nhan)|/)( (tong|so|cong|la|co|von))*$|^tong so"
)
"""Example: “45 trên tổng số 50 hồ sơ” (45 of 50 files in all)."""
_DONE = re.compile(r"\b(dat|duoc|lam|thu|thuc hien|hoan thanh|xong|dung (han|hen)|giai ngan|da)\b")
"""Example: “đã làm 18, còn thiếu 2” (18 are done, 2 are still missing)."""
_REACHED = re.compile(r"\b(dat|duoc|la|len|tuc|bang|chiem|(chi|xuong) con)$")
"""Example: “giải ngân đạt 95%” (disbursement reached 95%)."""
_EXCESS = re.compile(
    rf"\b(vuot|(cao|nhieu) hon|(?<!thap )(?<!it )(?<!kem )hon {_PLAN}|doi ra|lam them)\b"
)
"""Example: “vượt kế hoạch 5%” (we are 5% above the plan)."""
_SHORTFALL = re.compile(r"\b(thieu|hut|kem|con cach|(thap|it) hon|cham|con lai|ton)\b|\bcon$")
"""Example: “còn thiếu 5%” (5% is still missing)."""
_UNDONE = re.compile(r"\b(chua|khong) (?!co\b|bi\b)\w|\bcham\b|\bthem$")
"""Example: “5% chưa giải ngân” (5% has not been disbursed)."""
_CHANGE = re.compile(r"\b(tang|giam|am|neu|ngoai|truoc|tung)\b( \w+){0,2}$")
"""Example: “tăng 5%” (it rose by 5%)."""
_BOUND = re.compile(r"\b(chua|khong) (dat|toi|den|duoc|phai|day|du|qua|vuot|thieu)( \w+){0,2}$")
"""Example: “chưa tới 90%” (it is less than 90%)."""
_AT_PLAN = re.compile(
    rf"\b(du|dung|tron|bang|dat|y chang|khop|hoan thanh|xong|ve dich) (\w+ )?{_PLAN}"
)
"""Example: “hoàn thành đúng kế hoạch” (we finished just as planned)."""
_EVERYTHING = re.compile(
    r"\b(toan bo|tron ven|tat ca|tuyet doi|deu"
    r"|(giai ngan|xai|tieu|lam|xong|dat|chi|han|hen|nop|dong|gop)"
    r" (het|sach|du)"
    r"|het (sach|tron|veo|roi|ca|von)|du (ca|het)|day du)\b"
)
"""Example: “đã giải ngân hết” (everything has been disbursed)."""
_NOT_QUITE = re.compile(
    r"\b(khong|chua|gan|sap|suyt|hau|vuot|hon|thieu|vai|may|se|phan dau|co gang|xem|nao|gi)\b"
)
"""Example: “gần đủ kế hoạch” (we have almost met the plan)."""
_NOTHING_LATE = re.compile(r"\bkhong (\w+ ){0,6}cham\b")
"""Example: “không có hồ sơ nào trễ hạn” (no file was late)."""
_NOTHING_DONE = re.compile(r"\b(chua|khong) (\w+ ){1,5}(nao|dong gi)\b")
"""Example: “chưa giải ngân được đồng nào” (no money has been disbursed yet)."""
HALF = re.compile(
    r"(?:\b(1|phan|duoc|dat|moi|hon|gan|co|chiem|xong|thanh|ngan|hien) |^)nua\b"
    r"(?! (?:nam|thang|ngay|buoi|gio|tieng)\b)"
)
"""Example: “mới được một nửa” (only half is done so far)."""
_PLAIN_ENDING = re.compile(
    f"$|({fold_text(CLOSING)}|roi|thoi|em|anh|chi|chau|tron|so voi|gi do|do|luon|thi"
    rf"|{_PLAN})\b"
)
"""Example: “được 95 rồi ạ” (we have reached 95)."""


def read_result(item: Item, line: str) -> Reading | None:
    """Read a result, its target, and how often the item's one deduction applies."""
    rest, times = _split_deduction(item, line)
    if times is None:
        return _read_measure(item, line)
    reading = _read_measure(item, rest) or _read_measure(item, line)
    return reading and Reading(f"{reading.figures}; {write_figure(times)}", False)


def _split_deduction(item: Item, line: str) -> tuple[str, Decimal | None]:
    """Take the clause that counts the item's one deduction out of a line."""
    if len(item.counted) != 1:
        return line, None
    own = set(standardize_name(item.counted[0].vi).split())
    own -= {"tung", "de", "viec", "lan", "bi", "co", *standardize_name(item.name_vi).split()}
    clauses = split_clauses(re.sub(r"(%|dung han)", r"\1 ,", line))
    for place, clause in enumerate(clauses):
        amounts = list_amounts(clause)
        if own.isdisjoint(clause.split()) or any(amount.is_percent for amount in amounts):
            continue
        if len(amounts) == 1 or (not amounts and NEGATION.search(clause)):
            rest = " , ".join(clauses[:place] + clauses[place + 1 :])
            return rest, amounts[0].value if amounts else Decimal(0)
    return line, None


def _read_measure(item: Item, line: str) -> Reading | None:
    worded = write_shares(line)
    amounts = list_amounts(worded)
    if item.unit != PERCENT:
        reading = _read_in_unit(item, amounts, worded)
    elif any(amount.is_percent for amount in amounts):
        reading = _read_percentages(item, amounts, worded)
    else:
        reading = _infer_percentage(item, amounts, worded)
    is_literal = worded == line and not NEGATION.search(line)
    return reading and Reading(reading.figures, reading.is_sure and is_literal)


def write_shares(line: str, *, is_exact: bool = False) -> str:
    """Write “ba phần tư”, “một nửa” and “gấp rưỡi” as percentages, rounded unless `is_exact`."""
    compute = compute_exact_percentage if is_exact else compute_percentage

    def write_fraction(match: re.Match[str]) -> str:
        share = compute(Decimal(match[1]), Decimal(match[2]))
        return match[0] if share is None else f"{share:f}%"

    line = re.sub(rf"({FIGURE}) phan ({FIGURE})(?![0-9.%$])", write_fraction, line)
    line = re.sub(rf"\bgap ({FIGURE})( lan)?", lambda by: f"dat {Decimal(by[1]) * 100:f}%", line)
    line = re.sub(
        rf"({FIGURE}) lan(?= (so voi )?{_PLAN})", lambda by: f"{Decimal(by[1]) * 100:f}%", line
    )
    return HALF.sub(_write_half, line)


def _write_half(match: re.Match[str]) -> str:
    return "50%" if match[1] in (None, "1", "phan") else f"{match[1]} 50%"


def compute_exact_percentage(part: Decimal, whole: Decimal) -> Decimal | None:
    """Return a part as a percentage that is not rounded; None if it is no likely part."""
    return part * 100 / whole if whole and 0 <= part <= whole * 10 else None


def compute_percentage(part: Decimal, whole: Decimal) -> Decimal | None:
    """Return a part as a percentage with two decimals; None if it is no likely part."""
    share = compute_exact_percentage(part, whole)
    return None if share is None else share.quantize(Decimal("0.01"), ROUND_HALF_UP)


def _propose_percentage(value: Decimal | None) -> Reading | None:
    return None if value is None or value < 0 else Reading(write_figure(value) + PERCENT, False)


def _propose_pair(part: Decimal, whole: Decimal) -> Reading | None:
    is_likely = compute_percentage(part, whole) is not None
    return Reading(f"{write_figure(part)}/{write_figure(whole)}", False) if is_likely else None


def _find_direction(item: Item, amount: Amount) -> int:
    """Return 1 for an amount above the plan, -1 for one that is missing from it, or else 0."""
    name = standardize_name(item.name_vi.partition(" (")[0])  # without “(thiếu 1% trừ …)”
    if _REACHED.search(amount.before) and not re.search(r"\b(chua|khong) dat la$", amount.before):
        is_late = re.search(r"\b(cham|thieu|con lai) (la|chiem)$", amount.before)
        return -1 if is_late and not _SHORTFALL.search(name) else 0
    around = re.sub(r"\bkhong (co |bi )?(\w+ )*?(cham|thieu)\b", "", amount.after)
    if _EXCESS.search(amount.before) or re.fullmatch(rf"tang( so voi {_PLAN})", amount.before):
        return 1
    if amount.before.endswith(("tang", "giam")) and re.match(rf"so voi {_PLAN}", amount.after):
        return 1 if amount.before.endswith("tang") else -1
    is_missing = bool(_SHORTFALL.search(amount.before) or _UNDONE.search(amount.before))
    is_missing = is_missing or bool(_UNDONE.search(around) and not re.search(_PLAN, around))
    return -1 if is_missing and not (_SHORTFALL.search(name) or NEGATION.search(name)) else 0


def _is_target(amount: Amount) -> bool:
    """Say whether an amount is the plan itself, which the 2 of “vượt kế hoạch 2” is not."""
    is_difference = _EXCESS.search(amount.before) or _SHORTFALL.search(amount.before)
    is_compared = "so voi" in amount.before and not re.search(r"\w so voi", amount.before)
    return bool(_TARGET.search(amount.before)) and (is_compared or not is_difference)


def _is_no_result(amount: Amount) -> bool:
    """Say whether a number is only a bound, or a change from some other figure."""
    is_from_plan = re.match(rf"so voi {_PLAN}", amount.after)
    return bool(
        _BOUND.search(amount.before)
        or (
            _CHANGE.search(amount.before)
            and not is_from_plan
            and not _REACHED.search(amount.before)
        )
    )


def _read_percentages(item: Item, amounts: list[Amount], line: str) -> Reading | None:
    if re.search(r"\btu [0-9.%]+ (den|toi) [0-9]|[0-9%] (hay|hoac|den) [0-9]", line):
        return None
    if len(amounts) == 1 and names_item(item, line.partition("con lai")[2]):
        return _propose_percentage(_ALL - amounts[0].value)
    if (
        "tang" in standardize_name(item.name_vi).split()
        and len(amounts) == _PAIR
        and any(map(_is_target, amounts))
    ):
        amounts = [
            amount._replace(before=re.sub(r" ?tang( truong)?$", "", amount.before))
            for amount in amounts
        ]
    shares = [amount for amount in amounts if amount.is_percent and not _is_no_result(amount)]
    plain = [share for share in shares if not _find_direction(item, share)]
    if len(amounts) == _PAIR and len(plain) == _PAIR:
        return _read_two_percentages(item, plain)
    if len(amounts) == _PAIR and not amounts[0].is_percent and _TARGET.search(amounts[1].before):
        return (
            _read_two_percentages(item, amounts) if amounts[1].before.startswith("tren") else None
        )
    if len(plain) == 1 and not (len(shares) > 1 and _TARGET.search(plain[0].before)):
        is_sure = len(amounts) == 1 and not _TARGET.search(plain[0].before)
        return Reading(write_figure(plain[0].value) + PERCENT, is_sure)
    return _read_difference(item, shares[0]) if len(shares) == 1 else None


def _read_two_percentages(item: Item, amounts: list[Amount]) -> Reading | None:
    pair = _order_pair(amounts)
    if pair is None:
        named = [
            amount.value
            for amount in amounts
            if names_item(item, f"{amount.before} {amount.after}")
        ]
        return _propose_percentage(named[0]) if len(named) == 1 else None
    part, whole = pair
    if whole.value == item.target:
        return _propose_percentage(part.value)
    return Reading(f"{write_figure(part.value)}%/{write_figure(whole.value)}%", False)


def _read_difference(item: Item, share: Amount) -> Reading | None:
    """Read “vượt kế hoạch 5%”; a bare “vượt 90%” may as well mean a little more than 90%."""
    is_from_plan = re.search(_PLAN, f"{share.before} {share.after}")
    direction = _find_direction(item, share)
    if share.value >= (_ALL if is_from_plan or direction < 0 else _ALL / 2):
        return None
    if item.target is None:
        return _propose_pair(_ALL + direction * share.value, _ALL)
    base = item.target if is_from_plan or direction > 0 else _ALL
    return _propose_percentage(base + direction * share.value)


def _infer_percentage(item: Item, amounts: list[Amount], line: str) -> Reading | None:
    """Read a percentage from a line without a percent sign."""
    if not amounts:
        return _read_idiom(item, line)
    if pair := find_part_and_whole(item, amounts):
        return (
            _propose_pair(*pair)
            if item.target is None
            else _propose_percentage(compute_percentage(*pair))
        )
    amount = amounts[0]
    if len(amounts) > 1 or _is_no_result(amount):
        return None
    if amount.is_money or not _PLAIN_ENDING.match(amount.after):
        is_all = (
            _is_all_done(line) or re.search(r"\b(ca|du) [0-9]", line) or _NOTHING_LATE.search(line)
        )
        return _propose_percentage(_ALL) if is_all and not _find_direction(item, amount) else None
    if _find_direction(item, amount):
        return None
    return Reading(write_figure(amount.value), not _TARGET.search(amount.before))


def _read_idiom(item: Item, line: str) -> Reading | None:
    if _NOTHING_LATE.search(line) and re.search("dung h[ae]n", standardize_name(item.name_vi)):
        return _propose_percentage(_ALL)
    if _NOTHING_DONE.search(line) and _DONE.search(line) and not _UNDONE.search(line[5:]):
        return _propose_percentage(Decimal(0))
    if not _is_all_done(line):
        return None
    if item.target is None:
        return _propose_pair(_ALL, _ALL)
    return _propose_percentage(item.target if _AT_PLAN.search(line) else _ALL)


def _is_all_done(line: str) -> bool:
    line = re.sub(r"\b(nao|ai) cung\b", "deu", line)
    text = re.sub(r"khong (thieu|hon|thua) khong \w+|khong (con|thieu|sot) [^,]*", "", line)
    return bool(_AT_PLAN.search(text) or _EVERYTHING.search(text)) and not _NOT_QUITE.search(text)


def _order_pair(amounts: list[Amount]) -> tuple[Amount, Amount] | None:
    """Return the result and then its target, if a word says which is which."""
    first, second = amounts
    is_target = [_is_target(amount) for amount in amounts]
    if is_target[0] != is_target[1]:
        return (second, first) if is_target[0] else (first, second)
    if (
        re.match(rf"(\w+ )?(theo )?({_PLAN}|duoc giao)$", second.after)
        and not first.is_percent
        and (not second.before or second.before.endswith("so voi"))
    ):
        return first, second
    if _WHOLE.search(second.before) and not second.before.endswith("cong nhan"):
        return first, second
    return (second, first) if _WHOLE.search(first.before) else None


def _match_scales(amounts: list[Amount]) -> list[Amount]:
    """In “120 trên 100 tỷ” the scale is said once for both."""
    known = next((amount.value for amount in amounts if amount.is_money), None)
    if not known:
        return amounts

    def scale(value: Decimal) -> Decimal:
        scaled = (value * Decimal(1000) ** power for power in range(-3, 4))
        return min(scaled, key=lambda candidate: max(candidate / known, known / candidate))

    return [
        amount
        if amount.is_money or not amount.value
        else amount._replace(value=scale(amount.value))
        for amount in amounts
    ]


def find_part_and_whole(item: Item, amounts: list[Amount]) -> tuple[Decimal, Decimal] | None:
    """Return what was done and what was due from two amounts; the second may be a difference."""
    if len(amounts) != _PAIR or any(_is_no_result(amount) for amount in amounts):
        return None
    first, second = amounts = _match_scales(amounts)
    if pair := _order_pair(amounts):
        part, whole = pair
        direction = _find_direction(item, part)
        return whole.value + direction * part.value if direction else part.value, whole.value
    if direction := _find_direction(item, second):
        own = f"{first.before} {first.after.removesuffix(second.before) or first.after}"
        if _DONE.search(own):
            return first.value, first.value - direction * second.value
        return first.value + direction * second.value, first.value
    is_share = item.unit == PERCENT or item.tiers
    is_told = second.before and not re.search(r"\b(den|toi|hay|hoac)$", second.before)
    is_told = is_told or (first.after and second.after and not second.before)
    return (
        (second.value, first.value)
        if is_share and is_told and first.value >= second.value
        else None
    )


def _read_in_unit(item: Item, amounts: list[Amount], line: str) -> Reading | None:
    """Read a result that is no percentage, with its target if that is said or follows."""
    shares = [amount for amount in amounts if amount.is_percent]
    amounts = [amount for amount in amounts if not amount.is_percent]
    if len(amounts) == 1:
        return _read_one_amount(item, amounts[0], shares, line)
    if pair := find_part_and_whole(item, amounts):
        is_plain = not shares and not any(_find_direction(item, amount) for amount in amounts)
        is_sure = is_plain and amounts[0].is_money == amounts[1].is_money
        return Reading("/".join(map(write_figure, pair)), is_sure) if min(pair) >= 0 else None
    if not amounts:
        is_none = not shares and _NOTHING_DONE.search(line) and _DONE.search(line)
        return Reading("0", False) if is_none else None
    if any(_find_direction(item, amount) or _is_no_result(amount) for amount in amounts):
        return None
    targets = [amount.value for amount in amounts if _TARGET.search(amount.before)]
    total = sum(
        (amount.value for amount in amounts if not _TARGET.search(amount.before)), Decimal(0)
    )
    if " va " not in line or len(targets) > 1 or re.search(r"trong do|gom|tong|/|tren", line):
        return None
    return _propose_pair(total, targets[0]) if targets else Reading(write_figure(total), False)


def _read_one_amount(item: Item, amount: Amount, shares: list[Amount], line: str) -> Reading | None:
    is_target = bool(_TARGET.search(amount.before))
    if _is_no_result(amount) or _find_direction(item, amount):
        return None
    if is_target and len(shares) == 1 and not _is_no_result(shares[0]):
        direction = _find_direction(item, shares[0])
        share = shares[0].value
        rate = _ALL + direction * share if direction else share
        return _propose_pair(round(amount.value * rate / _ALL, 2), amount.value)
    is_each = re.search(r"\b(ca|du|het)$", amount.before) and re.search(_PLAN, amount.after)
    if not shares and (is_each or (_is_all_done(line) and (is_target or _AT_PLAN.search(line)))):
        return _propose_pair(amount.value, amount.value)
    return None if is_target else Reading(write_figure(amount.value), not shares)
