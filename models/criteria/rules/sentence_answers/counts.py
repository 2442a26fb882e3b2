"""Read events, violations and points from a standardized line."""

import re
from collections.abc import Sequence
from decimal import ROUND_HALF_UP, Decimal
from itertools import pairwise

from models.criteria.rules.kinds import RuleKind
from models.criteria.rules.sentence_answers.idioms import standardize_name
from models.criteria.rules.sentence_answers.results import (
    compute_exact_percentage,
    find_part_and_whole,
)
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
from models.criteria.rules.spoken_answers import strip_wording
from models.criteria.rules.table import Item

_VAGUE = re.compile(r"\b(vai|may|nhieu|tung)\b|[0-9] (\w+ )?(den|toi|hay|hoac) [0-9]|[0-9] , [0-9]")
"""Example: “có vài sáng kiến” (there are a few initiatives)."""
_NO_COUNT = re.compile(
    r"\b(vuot|tang|giam|kem|neu|am|(chua|khong) (toi|den|phai|qua|dat|duoc)) [0-9]|[0-9] / [0-9]"
)
"""Example: “tăng 2 sáng kiến” (there are 2 more initiatives than before)."""
_ALL_WELL = re.compile(
    r"\b(du|dung (han|gio|hen|thanh phan|quy dinh)|kip thoi|an toan|on dinh|nghiem|tot|chinh xac)\b"
)
"""Example: “báo cáo đều gửi đúng hạn” (all reports were sent on time)."""
FAULT = re.compile(r"\b(bi|phai|cham|vang|thieu|sai|lam lai|xay ra)\b")
"""Example: “bị nhắc nhở 1 lần” (we were reprimanded once)."""
_EXCUSED = re.compile(
    r"(?<!khong )\b(co|da) (bao truoc|xin phep|phep|ly do)\b"
    r"|\b(xac minh|ket luan) (la )?(sai|khong)"
)
"""Example: “vắng 1 buổi có xin phép” (we missed 1 meeting, with permission)."""
_PENDING = re.compile(r"\b(dang (cho|xet|trinh|de nghi|xac minh)|chua|khong (duoc|dung|dat))\b")
"""Example: “2 cái đã công nhận, 1 cái đang chờ xét” (2 are recognised, 1 awaits review)."""
_APPLIED = re.compile(r"\b(dang ky|de nghi|de xuat|nop|gui|trinh|nhan)\b")
"""Example: “đăng ký 5 sáng kiến, được công nhận 3” (we entered 5, and 3 were recognised)."""
_OFFERED = re.compile(r"\b((?<!tu )phat dong|giao|ke hoach|de ra|chi tieu)\b")
"""Example: “tỉnh phát động 5, bên tôi theo được 3” (the province launched 5, we joined 3)."""
_TAKEN_UP = re.compile(r"\b(theo|tham gia|huong ung|lam|thuc hien|trien khai|xong|dat)\b")
"""Example: “kế hoạch 6 đợt, đã triển khai 4” (6 rounds were planned, 4 were carried out)."""
_GRADE = re.compile(r"\b(hang|loai|thu|cap|so|lan thu) [0-9]+\b(?! (lan|cai|vu|nguoi))")
"""Example: “được xếp hạng 2” (we were ranked second)."""
_DUTY = re.compile(r"\b((?<!truong )hop|gui|nop|trinh|bao cao|tra loi|ho so)\b")
"""Example: “đã gửi 6 báo cáo” (we sent 6 reports)."""
_DUTY_DONE = re.compile(r"\b(du|dung han|tham gia|da (gui|nop|hop))\b")
"""Example: “tham gia đủ 4 buổi” (we attended all 4 meetings)."""
_OCCASIONS = re.compile(
    r"((?:[a-z]+ )*?(?:hop|gui|nop|nhan|trinh|tham gia|trong|tong)(?: so| du| ca)? )[0-9]+ "
)
"""Example: “họp 4 buổi vắng 1” (of 4 meetings we missed 1)."""
_INQUIRY = re.compile(r"\b(gi|nao|sao|tinh|can|xem|minh chung|diem)\b(?! ?$)|\b(gi|nao|sao)$")
"""Example: “có sáng kiến thì cần minh chứng gì” (what evidence does an initiative need)."""
_PARTICIPANTS = re.compile(r"^(\w+ ){1,3}(tham gia|huong ung)$|^(luot xem|ho dan)")
"""Example: “tổ chức 2 đợt, 300 người tham gia” (we held 2 rounds, 300 people took part)."""
_EACH = re.compile(
    r"(?:\w+ )*(?:tung|moi) (?:loai|thu|cai|loi|muc|khoan)"
    r"(?: (?:deu|cung|dinh|bi|mac|vi|pham|co|xay|ra|dung))* ([0-9]+)\D*"
)
"""Example: “mỗi loại 1 lần” (once for each kind)."""
_COMMON = frozenset({"tung", "khong", "lan", "bi", "co", "duoc", "la", "phai", "qua", "anh"})


def read_points(item: Item, line: str) -> Reading | None:
    """Read the points that a unit gives itself."""
    amounts = list_amounts(line)
    if not amounts or re.search(r"\b1 nua (so )?diem", line):
        return _read_points_idiom(item, line)
    if match := re.search(rf"({FIGURE}) (?:diem )?(?:tren|/) ({FIGURE})", line):
        if Decimal(match[2]) == item.max:
            return Reading(write_figure(Decimal(match[1])), len(amounts) == len(match.groups()))
        return None
    last = amounts[-1]
    is_left = last.before.split()[-1:] == ["con"] and last.after in ("", "diem", "thoi")
    named = [amount for amount in amounts if amount.after.startswith("diem")] or amounts
    if is_left:  # “trừ 1 điểm, vậy còn 14”
        named = [last._replace(before="")]
    if (
        len(named) > 1
        or not (is_left or _are_only_points(named[0], amounts))
        or _VAGUE.search(line)
        or _NO_COUNT.search(line)
    ):
        return None
    if re.search(r"\b(tru|mat|bot|thieu)\b(?!.* xuong$)", named[0].before):
        left = item.max - named[0].value
        return Reading(write_figure(left), False) if left >= 0 else None
    return Reading(write_figure(named[0].value), len(amounts) <= 1 and not NEGATION.search(line))


def _are_only_points(amount: Amount, amounts: Sequence[Amount]) -> bool:
    """Say whether an amount counts nothing else, as “có 3 buổi” does, and has no bare rival."""
    has_rival = any(not (x.before or x.after or x.is_percent) and x != amount for x in amounts)
    is_awarded = re.search(r"\b(tru|mat|bot|cho|tu cham|xuong|len|ghi|lay)$", amount.before)
    is_alone = re.match(r"(diem|d|vi|do|la|thi|cho|nhu|theo|gi|thoi|vay|duoc)\b", amount.after)
    counts_things = strip_wording(f"0 {amount.after}") != "0" and not (is_awarded or is_alone)
    return not (amount.is_percent or has_rival or counts_things)


def read_share(item: Item, line: str) -> Reading | None:
    """Propose the points for “96%” or “18/20”, if the item's name says that they go by the rate."""
    amounts = list_amounts(line)
    if not amounts or "theo ty le" not in standardize_name(item.name_vi) or "diem" in line.split():
        return None
    share = amounts[0].value if amounts[0].is_percent and len(amounts) <= 1 else None
    if share is None and (pair := find_part_and_whole(item, amounts)):
        share = compute_exact_percentage(*pair)
    if share is None or re.search(r"\b(vuot|tang|giam|thieu|khong|chua)\b", line):
        return None
    points = min(item.max, item.max * share / 100).quantize(Decimal("0.01"), ROUND_HALF_UP)
    return Reading(write_figure(points), False)


def _read_points_idiom(item: Item, line: str) -> Reading | None:
    if re.search(r"\b(toi da|tuyet doi|(tron|du|het|full) diem|kich khung)\b", line):
        return None if NEGATION.search(line) else Reading(write_figure(item.max), True)
    if re.search(r"\b(tru|mat|bot)( di)? nua diem", line):
        left = item.max - Decimal("0.5")
        return None if NEGATION.search(line) or left < 0 else Reading(write_figure(left), False)
    if re.search(r"\bnua (so )?diem", line):
        return Reading(write_figure(item.max / 2), False)
    # Only the points themselves can be denied: “không có” may be just what the item asks for.
    return Reading("0", False) if re.search(r"\bkhong (duoc )?diem( nao)?$", line) else None


def read_count(item: Item, line: str) -> Reading | None:
    """Read how many events there were, adding up those that are listed."""
    line = re.sub(r"(?<=chuong )((\w+ ){0,4})hang [0-9]", r"\1", line)
    name = standardize_name(item.name_vi)
    is_penalty = item.kind is RuleKind.DEDUCTION
    if list_amounts(line):
        return _count_faults(name, line) if is_penalty else _add_up(line)
    if NEGATION.match(name) and NEGATION.search(line) and not re.search(r"\b(co|nao|bi)\b", line):
        return None  # it repeats “Không gửi báo cáo”, which is no denial
    if NEGATION.search(line):
        return Reading("0", True) if _denies_all(line) else None
    if _VAGUE.search(line):
        return None
    if is_penalty and _ALL_WELL.search(line):
        return Reading("0", False)
    is_told = re.search(
        r"\b(duoc|bi)\b|^((da )?co|vang|quen|thieu)\b", line
    ) and not _INQUIRY.search(line)
    return Reading("1", False) if is_told and names_item(item, line) else None


def _count_faults(name: str, line: str) -> Reading | None:
    """Count one kind of fault, and not the meetings attended or the reports sent."""
    line = re.sub(r"[0-9]+ (?=(\w+ ){1,3}(, )?khong (co )?ai\b)", "", _remove_occasions(line))
    is_faulty = FAULT.search(line) or re.search(r"\b(khong|chua|quen)\b", line)
    if not list_amounts(line) or (not is_faulty and _DUTY_DONE.search(line)):
        return Reading("0", False) if re.search(r"\b(du|deu|dung han|khong)\b", line) else None
    first, *others = list_amounts(line)
    if (
        others
        and len(split_clauses(line)) <= 1
        and first.after in name.split()
        and line.split().count(first.after) == 1
    ):
        return Reading(write_figure(first.value), False)  # “1 vụ 2 em lớp 11 xô xát”
    reading = _add_up(line)
    is_omission = re.search(r"\b(khong|vang|cham|thieu)\b", name)
    is_unclear = is_omission and _lists_duties(line)
    return reading and Reading(reading.figures, reading.is_sure and not is_unclear)


def _remove_occasions(line: str) -> str:
    """Remove the number of occasions from “họp 4 buổi vắng 1” and “gửi 6 báo cáo, 2 cái chậm”."""
    match = _OCCASIONS.match(line)
    if match is None or FAULT.search(match[0]) or NEGATION.search(match[0]):
        return line
    rest = line[match.end() :]
    is_followed = list_amounts(rest) and FAULT.search(rest)
    return (
        f"{match[1]}{rest}"
        if is_followed or re.search(r"\bkhong\b", rest.partition(",")[2])
        else line
    )


def _denies_all(line: str) -> bool:
    """Say whether no clause without a denial tells of an event."""
    told = (clause for clause in split_clauses(line) if not NEGATION.search(clause))
    return not any(re.search(r"\b(co|bi|vai|may|nhieu) \w", clause) for clause in told)


def _add_up(line: str) -> Reading | None:
    """Return the one count of a line, its stated total, or the sum of its counts."""
    if _VAGUE.search(line) or _NO_COUNT.search(line):
        return None
    amounts = list_amounts(line)
    if len(amounts) == 1:
        is_sure = not NEGATION.search(line) and not _GRADE.search(line)
        is_counted = not amounts[0].is_percent and not amounts[0].after.startswith("diem")
        return Reading(write_figure(amounts[0].value), is_sure) if is_counted else None
    head = re.split(r"\b(?:trong do|bao gom|gom)\b", line)[0]
    amounts = list_amounts(_GRADE.sub("", head)) or amounts
    amounts = [
        amount
        for amount in amounts
        if not amount.is_percent and not amount.after.startswith("diem")
    ]
    amounts = [amount for amount in amounts if not amount.is_money] or amounts
    amounts[1:] = [amount for amount in amounts[1:] if not _PARTICIPANTS.search(amount.after)]
    amounts = [
        amount for amount in amounts if not _PENDING.search(f"{amount.before} {amount.after}")
    ]
    return Reading(write_figure(_find_total(amounts, line)), False) if amounts else None


def _find_total(amounts: Sequence[Amount], line: str) -> Decimal:
    first, *rest = amounts
    if len(rest) == 1 and _is_part_of(rest[0], first):
        return rest[0].value
    totals = [
        amount
        for amount in amounts
        if re.search(r"\b(tong|tat ca|vi chi|cong lai)\b", amount.before)
    ]
    if totals:
        return totals[-1].value
    if rest and (re.search(r"\b(chi|moi)\b(?! bo)", rest[-1].before) or " nhung " in line):
        return rest[-1].value
    if len(rest) == 1 and _APPLIED.search(first.before) and re.search(r"\b(duoc|dat|dung)\b", line):
        return rest[0].value
    others = sum((amount.value for amount in rest), Decimal(0))
    return first.value if len(rest) > 1 and first.value == others else first.value + others


def _is_part_of(part: Amount, whole: Amount) -> bool:
    """Say whether two counts are like those of “tỉnh phát động 5, bên tôi theo được 3”."""
    is_offered = _OFFERED.search(f"{whole.before} {whole.after}") and not _TAKEN_UP.search(
        whole.before.removeprefix("theo ")
    )
    is_added = re.search(r"\bthem\b", f"{part.before} {part.after}")
    is_taken = _TAKEN_UP.search(part.before) and not is_added
    return bool(is_offered and is_taken) and part.value <= whole.value


def read_violations(item: Item, line: str) -> Reading | None:
    """Read how often each of the item's violations occurred."""
    names = [standardize_name(violation.vi) for violation in item.counted]
    line = re.sub(rf"{FIGURE}\$", "", line)  # the sum that a violation was about
    if "%" in line or re.search("[0-9] diem", line) or _EXCUSED.search(line):
        return None
    if match := _EACH.fullmatch(line):
        return Reading(" ".join([match[1]] * len(names)), False)
    if _VAGUE.search(line) or _NO_COUNT.search(line):
        return None
    if len(names) == 1 and list_amounts(line):
        return _count_faults(names[0], line)
    return None if _lists_duties(line) else _read_each_violation(names, line)


def _read_each_violation(names: Sequence[str], line: str) -> Reading | None:
    counts = _count_by_clause(names, _remove_occasions(line))
    if counts is None:
        return None
    if not any(counts.values()):
        return _read_none(names, line, len(counts))
    figures = " ".join(write_figure(counts.get(place, Decimal(0))) for place in range(len(names)))
    stated = [amount.value for amount in list_amounts(line) if amount.value]
    is_stated = sorted(stated) == sorted(filter(None, counts.values()))
    is_apart = all(len(list_amounts(clause)) <= 1 for clause in split_clauses(line))
    is_clear = is_stated and is_apart and not any(map(_lists_duties, split_clauses(line)))
    return Reading(figures, len(counts) == len(names) and is_clear)


def _lists_duties(line: str) -> bool:
    """Say whether a line counts meetings or reports without saying that anything was wrong."""
    is_faulty = FAULT.search(line) or re.search(r"\b(khong|chua|quen)\b", line)
    return bool(list_amounts(line) and _DUTY.search(line) and not is_faulty)


def _read_none(names: Sequence[str], line: str, denied: int) -> Reading | None:
    if not (NEGATION.search(line) or _ALL_WELL.search(line) or list_amounts(line)):
        return None
    return Reading("0", denied in (0, len(names)) and _denies_all(line))


def _count_by_clause(names: Sequence[str], line: str) -> dict[int, Decimal] | None:
    """Return the count of each violation named, by its place; None if one is unclear."""
    counts: dict[int, Decimal] = {}
    implied = set()
    last = None
    line = re.sub(r"(?<!do )\bcon\b(?! thieu)", ",", line)
    for clause in (part for words in split_clauses(line) for part in _split_counts(names, words)):
        place = _find_violation(names, clause)[0]
        amounts = list_amounts(clause)
        if amounts and amounts[0].value:
            place = last if place is None and not re.search(r"\btong\b", clause) else place
            if place is None or "trong do" in clause:
                return None
            counts[place] = counts.get(place, Decimal(0)) + amounts[0].value
        elif place is not None and (amounts or NEGATION.search(clause) or _ALL_WELL.search(clause)):
            counts.setdefault(place, Decimal(0))
            place = None
        elif FAULT.search(clause) and place is not None:
            implied.add(place)
        last = place if not amounts else None
    return dict.fromkeys(implied, Decimal(1)) | counts


def _split_counts(names: Sequence[str], clause: str) -> list[str]:
    """Split “vắng 2 chậm 3” between its numbers, where each side names a violation best."""
    words = clause.split()
    if not list_amounts(clause):
        return [clause]
    for place, (word, following) in enumerate(pairwise(words)):
        is_named = any(f"khong {following}" in name for name in names)
        if word == "khong" and not is_named and FAULT.match(following):
            words[place] = "0"
    places = [place for place, word in enumerate(words) if word[0].isdigit()]
    if len(places) <= 1:
        return [clause]
    later_places = places[2:]
    stop = later_places[0] if later_places else len(words)

    def rate(cut: int) -> int:
        sides = (words[:cut], words[cut:stop])
        leads = [_find_violation(names, " ".join(side))[1] for side in sides]
        return sum(leads) + len(words) * all(leads)

    cut = max(range(places[0] + 1, places[1] + 1), key=rate)
    return [" ".join(words[:cut]), *_split_counts(names, " ".join(words[cut:]))]


def _find_violation(names: Sequence[str], clause: str) -> tuple[int | None, int]:
    """Return the place of the violation that a clause names best, and its lead over the next."""
    clause_words = clause.replace("chua ", "khong ").replace("quen ", "khong ").split()
    scores = []
    for name in names:
        words = name.replace("khong co", "khong co thieu").split()
        shared = (set(words) - _COMMON) & set(clause_words)
        denials = {pair for pair in pairwise(words) if pair[0] == "khong"} & set(
            pairwise(clause_words)
        )
        faults = [word for word in shared if FAULT.fullmatch(word)]
        scores.append(len(shared) + len(denials) + 2 * len(faults))
    best, second, *_ = *sorted(scores, reverse=True), 0, 0
    return scores.index(best) if best > second else None, best - second
