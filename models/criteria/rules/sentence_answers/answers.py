"""Read an answer that is a sentence, with the item in hand.

The reading is sure if every other word is a courtesy, a usual lead-in, or a word of the item
itself. Anything else that holds a likely answer is only a proposal, which somebody confirms.
"""

import re
from decimal import Decimal
from itertools import pairwise
from unicodedata import normalize

from models.criteria.rules.answers import (
    IN_POINTS,
    LINE_LIMIT,
    PERCENT,
    is_measured_in_points,
    says_not_assigned,
)
from models.criteria.rules.kinds import RuleKind
from models.criteria.rules.kinds.measured import Measured
from models.criteria.rules.kinds.tiered import has_grades
from models.criteria.rules.sentence_answers.counts import (
    FAULT,
    read_count,
    read_points,
    read_share,
    read_violations,
)
from models.criteria.rules.sentence_answers.idioms import standardize_name
from models.criteria.rules.sentence_answers.levels import read_level
from models.criteria.rules.sentence_answers.results import HALF, read_result
from models.criteria.rules.sentence_answers.sentences import (
    NEGATION,
    Reading,
    list_amounts,
    list_names,
    names_item,
    split_clauses,
    standardize_sentence,
    write_figure,
)
from models.criteria.rules.spoken_answers import strip_wording
from models.criteria.rules.table import Item
from models.shared.grammar.number_words import SCALES, THOUSANDS, find_numbers, split_sentence
from models.shared.grammar.vocabulary import CLOSING, OPENING, Grade, grade_answer
from models.shared.refusals import Refusal
from models.shared.text import fold_text

__all__ = [
    "USUAL_WORDS",
    "Reading",
    "is_asked",
    "is_bare_answer",
    "is_double_denial",
    "list_choices",
    "list_figures",
    "read_worded_answer",
    "says_unknown",
    "split_off_remark",
    "write_example",
]

USUAL_WORDS = frozenset(
    re.findall(
        r"[^\s|]+",
        f"""
        {fold_text(OPENING)} {fold_text(CLOSING)}
        thua roi thoi oi chau em anh chi bac chu co toi tui minh chung ben
        don vi quan nha tinh dong cua la dat duoc bi thi ma va voi so ve o tai cho tu cham ghi nhap
        dien ket qua thuc hien hoan thanh ke hoach giao tieu du toan tong cong tat ca tron dung het
        den nay gio nam trong tren xep loai hang thu muc nhom dung thuoc diem lan luot vu viec cai
        truong hop cuoc buoi dot nguoi pham loi sai xay ra de phat sinh nao gi khong chua ok
        mo deu day di luon moi xin phep bao cao ban hanh van tham gia % , ; /
        """,
    )
)
_ASKS = re.compile(
    r"\?|\b(à|hả|ư|nhỉ|(?<![0-9] )sao|phải không|đúng không|được không)\W*$|\w (chưa|không)\W*$"
)
"""Example: “70 à” (is it 70)."""
_HEDGE = re.compile(
    r"\b(khoang|gan|hon|duoi|tam|chac|uoc|hinh nhu|du kien|hay|hoac|moi (nam|nguoi|don vi|dot))\b"
    r"|(?<![0-9%$] )\btren [0-9]"
)
"""Example: “khoảng 95%” (about 95%)."""
_UNKNOWN = re.compile(
    r"\b(khong|chua) (biet|ro|nho|chac|hieu|nam|thong ke|tong hop|co (so lieu|ket qua))\b"
)
"""Example: “tôi chưa rõ” (I am not sure yet)."""
_LACKS_FIGURES = re.compile(
    r"\b(chua|thieu|dang cho|doi|khong (co|du))( \w+){0,3} so lieu\b"
    r"|\bso lieu( \w+){0,6} (chua|thieu|khong (co|du))\b"
)
"""Example: “đang chờ số liệu” (we are waiting for the figures)."""
_YES = re.compile(
    r"\b(ok|vang|co|dat|roi|dung|xong|hoan thanh|du|dam bao|bao dam|tot|nghiem"
    r"|(da|van) \w+)\b|^duoc\b"
)
"""Example: “đã ban hành rồi” (it has already been issued)."""
_NO_FAULT = re.compile(
    r"\b(khong|chua) (co |ai |bi |de )*"
    r"(vi pham|khieu nai|van de|sai|xay|loi|thieu|sot|(?P<thing>\w+ \w+) nao)"
)
"""Example: “không có ai vi phạm” (nobody broke the rules)."""
_SLIP = re.compile(r"[0-9](?![hg])[a-zA-Z][0-9]")
"""Example: “được 1o0 ạ” (we got 100, typed with the letter o)."""
_NO_FIGURE = re.compile(rf"[0-9%] đâu\b\D*$|{_SLIP.pattern}")
"""A figure that is denied, or has a typing slip in it.

Example: “có được 95% đâu” (we did not get 95%).
"""
_AFTER_POINTS = re.compile(r"(diem|hay|hoac|gi do|thoi|vay)\b|$")
"""Example: “bên em 8 điểm” (8 points for us)."""
_REMARK_WORDS = 3
_YEAR = re.compile(r"\bnam 20[0-9]{2}\b")
"""Example: “kết quả năm 2026” (the result of 2026)."""
_LONGEST = 2 * LINE_LIMIT  # characters; a question may repeat the name of its item
_RETORT = re.compile(r"\b(dau co|co dau|lam gi co)\b")
"""Example: “làm gì có vi phạm” (of course there was no violation)."""
_NOT_ASSIGNED = re.compile(
    r"\b(khong|chua) (co |duoc |thay |ai |tinh |nganh |cap tren )*giao\b"
    r"(?! (dich|uoc|thong|ban|luu|nop|dung|du|kip|cham)\b)"
    r"|\bkhong (co chi tieu(?! nao)|ap dung|thuoc dien)\b"
)
"""Example: “đơn vị không được giao chỉ tiêu” (the unit was given no target)."""
_POLITE = re.compile(r"^dạ,? |,? [ạa]?[.!]*$|[.!]+$")
"""Example: “dạ, có ạ” (yes, said politely)."""
_MET_LABELS = ("có", "x", "met", "not met")
_NONE_LABELS = ("không", "không có", "không vi phạm", "không xảy ra", "không phát sinh", "none")
_FULL = re.compile(r"\b100%|\b([0-9]+) (?:/|tren) \1\b")
"""Example: “đã nộp đủ 12/12” (all 12 of 12 were handed in)."""
_LACKING = re.compile(r"\b(thieu|sap|hoan(?! thanh| tat)|ky toi|dang (lam|chuan bi)|bo do)\b")
"""Example: “bên em đang chuẩn bị” (we are still preparing it)."""


def is_asked(text: str) -> bool:
    """Say whether a text ends as a question: “70 à” asks, while “70 ạ” answers."""
    plain = " ".join(split_sentence(text))
    return bool(_ASKS.search(plain)) and not re.fullmatch(
        r"(dạ|vẫn|thưa|à)( ,)? (chưa|không)", plain
    )


def read_worded_answer(item: Item, text: str, *, is_supposed: bool = False) -> Reading | None:
    """Return the answer that a sentence holds, if any; `is_supposed` reads it from a question."""
    has_words = re.search(r"[^\W\d]|[%?]", text)  # figures alone are the item's own business
    if not has_words or len(text) > _LONGEST or _NO_FIGURE.search(text):
        return None
    try:
        sentence = standardize_sentence(item, text, is_supposed=is_supposed)
    except Refusal:
        return None
    if sentence is None or _lacks_figures(item, text) or is_double_denial(item, text):
        return None
    line = sentence.line
    is_question = is_asked(text) and not is_supposed
    if not list_amounts(line) and (_UNKNOWN.search(line) or (is_question and not item.tiers)):
        return None
    reading = _read_stated_points(item, line) or _read_by_kind(item, line)
    reading = reading or _read_comparison(item, text) or _read_points_in_words(item, line)
    if reading is None or _denies_something_else(item, line, reading):
        return None
    is_doubtful = is_asked(text) or THOUSANDS.search(text) or _RETORT.search(fold_text(text))
    is_stated = sentence.is_whole and not is_doubtful
    return Reading(reading.figures, reading.is_sure and is_stated and _is_plain(item, line))


def states_points_in_words(item: Item, text: str) -> bool:
    """Say whether a text gives an item's points without a figure: “tối đa”, “nửa điểm”."""
    line = standardize_name(text)
    return not list_amounts(line) and read_points(item, line) is not None


def _lacks_figures(item: Item, text: str) -> bool:
    """Say whether a text tells that figures are missing, and has given none before that."""
    words = fold_text(text)
    remark = _LACKS_FIGURES.search(words)
    if remark is None or any("so lieu" in fold_text(fault.vi) for fault in item.counted):
        return False
    return not any(map(str.isdigit, words[: remark.start()]))


def is_double_denial(item: Item, text: str) -> bool:
    """Say whether a “không có” may mean met or not met, as it does for “Không có đơn thư”."""
    if item.tiers:
        is_met_or_not = not NEGATION.match(fold_text(item.tiers[0].vi))
    else:
        is_met_or_not = item.kind is RuleKind.BINARY
    if not (
        is_met_or_not and re.search(r"(^|, )khong\b", fold_text(item.name_vi.partition(" (")[0]))
    ):
        return False
    denial = r"khong (co|phat sinh)\b"
    return bool(re.match(denial, strip_wording(text))) and not _NO_FAULT.search(fold_text(text))


def _read_comparison(item: Item, text: str) -> Reading | None:
    """Read a level such as “Bằng năm trước”, whose words are elsewhere dropped as an aside."""
    words = fold_text(text).replace("nam ngoai", "nam truoc").replace("nhu nam", "bang nam")
    levels = [
        level
        for level, tier in enumerate(item.tiers, 1)
        if "nam truoc" in (name := fold_text(tier.vi)) and name in words
        if not NEGATION.search(standardize_name(words.partition(name)[0]))
    ]
    return Reading(str(levels[0]), False) if len(levels) == 1 and not is_asked(text) else None


def _read_points_in_words(item: Item, line: str) -> Reading | None:
    """Read “đủ điểm” and “trừ nửa điểm” for an item whose points are usually computed."""
    if item.is_given or item.kind in (RuleKind.DEDUCTION, RuleKind.TARGET_LEADER):
        return None
    is_plain = _is_plain(item, re.sub(r"\btru nua\b", "", line)) and not NEGATION.search(line)
    reading = read_points(item, line) if is_plain and not list_amounts(line) else None
    return reading and Reading(reading.figures + IN_POINTS, False)


def _denies_something_else(item: Item, line: str, reading: Reading) -> bool:
    """Say whether a zero comes only from a “không” that is not about the item."""
    if reading.figures != "0" or list_amounts(line) or not NEGATION.search(line):
        return False
    faults = standardize_name(" ".join(fault.vi for fault in item.counted)).split()
    shared = {*pairwise(faults)}.intersection(pairwise(line.split()))
    is_named = any(not USUAL_WORDS.issuperset(pair) and "khong" not in pair for pair in shared)
    is_about_faults = is_named or _NO_FAULT.search(line) or FAULT.search(line)
    return not (is_about_faults or _is_about_item(item, line))


def list_figures(item: Item, text: str) -> list[str]:
    """Return the figures of a sentence that might each be the answer; asides are left out."""
    try:
        sentence = standardize_sentence(item, text[:_LONGEST], is_supposed=False)
    except Refusal:
        return []
    amounts = list_amounts(sentence.line) if sentence and not _SLIP.search(text) else []
    if item.is_given:  # “2 giải bóng chuyền” are no points
        amounts = [amount for amount in amounts if _AFTER_POINTS.match(amount.after)]
    if not (item.tiers or isinstance(item.rule, Measured)):
        amounts = [amount for amount in amounts if not amount.is_percent and not amount.is_money]
    if item.tiers:  # a small bare number would be taken for the number of a level
        amounts = [
            amount for amount in amounts if amount.is_percent or amount.value > len(item.tiers)
        ]
    figures = (write_figure(amount.value) + PERCENT * amount.is_percent for amount in amounts)
    return list(dict.fromkeys(figures))


def list_choices(item: Item, text: str) -> list[str]:
    """Return the figures among which a sentence leaves its answer open; none if it does not.

    A sum that nobody has said comes last, and only if its parts are joined as a list.
    """
    reading = read_worded_answer(item, text)
    stated = list_figures(item, text)
    is_count = not (item.is_given or item.tiers or isinstance(item.rule, Measured))
    # The other kinds read several figures as one answer, such as a result and its target.
    is_open = reading is None or (is_count and not reading.is_sure)
    is_sum = reading is not None and reading.figures not in ("0", *stated)
    if len(item.counted) > 1 or (item.counted and not is_sum) or not (is_open and len(stated) > 1):
        return []
    if reading and reading.figures in stated:
        return list(dict.fromkeys([reading.figures, *stated]))
    return [*stated, reading.figures] if reading and _is_list(item, text) else stated


def _is_list(item: Item, text: str) -> bool:
    """Say whether a conjunction joins a text's figures, or each further one begins its clause."""
    sentence = standardize_sentence(item, text, is_supposed=False)
    line = sentence.line if sentence else ""
    is_joined = re.search(r"[0-9].*\b(va|voi|them)\b.*[0-9]", line)
    return bool(is_joined) or not any(amount.before for amount in list_amounts(line)[1:])


def split_off_remark(item: Item, text: str) -> str:
    """Return what is said after a bare answer, as in “3 điểm, vì …”; empty if that is little."""
    answer, *rest = re.split(r"[,;.]\s+(?:vì\s+)?|\s+vì\s+", text.strip(), maxsplit=1)
    remark = "".join(rest)
    if len(remark.split()) < _REMARK_WORDS or not is_bare_answer(item, answer):
        return ""
    return remark if set(re.findall(r"\w+", fold_text(remark))) - USUAL_WORDS else ""


def is_bare_answer(item: Item, text: str) -> bool:
    """Say whether a text holds an answer alone, with its unit and courtesies at most.

    That is a label as it stands, or a figure that no word but a lead-in precedes: “thứ hai” and
    “lần 2” count nothing. Words of the item's name do not count: “kế hoạch 10 bài” is no result.
    """
    is_unclear = len(text) > _LONGEST or is_asked(text) or is_double_denial(item, text)
    if is_unclear or _YEAR.search(fold_text(text)):
        return False
    if says_not_assigned(strip_wording(text)) or _is_label(item, text):
        return True
    try:
        words = split_sentence(normalize("NFKC", text))
        for number in reversed(find_numbers(words)):
            if text.isascii() and _may_be_other_words(words[number.start : number.stop]):
                return False
            words[number.start : number.stop] = ["0"]
    except Refusal:
        return False
    value = strip_wording(" ".join(words))
    if not any(map(str.isdigit, text)) and _is_figure_of_speech(item, text):
        return False
    names = fold_text(item.unit if item.tiers else " ".join(list_names(item)[1:]))
    units = {*re.findall(r"\w+", names), "diem", "d", "lan", IN_POINTS}
    return bool(re.match(r"\W*\d", value)) and units.issuperset(re.findall(r"[^\W\d]+", value))


def _may_be_other_words(number: list[str]) -> bool:
    """Say whether a number is one only by the diacritics that it was given: “sau”, “ba tram”."""
    return not number[-1].isascii() and (len(number) == 1 or number[-1] == "trăm")


def _is_figure_of_speech(item: Item, text: str) -> bool:
    """Say whether a number in words may be a rank, a name or a denial: “nhất”, “cô Ba”."""
    is_chosen = item.tiers or item.kind is RuleKind.BINARY or item.counts_once
    return bool(is_chosen or re.search(r"\b(nhất|nhì|cô|anh|chị|em)\b|^tư\b", text.lower()))


def _is_label(item: Item, text: str) -> bool:
    """Say whether a text is one of the item's choices as it stands: “tốt ạ”, but not “tốt rồi”."""
    typed = _POLITE.sub("", " ".join(normalize("NFC", text).lower().split()))
    if item.tiers:
        labels = [name for tier in item.tiers for name in (tier.vi, tier.en)]
        if not has_grades(item.tiers):
            labels += [f"mức {level}" for level in range(1, len(item.tiers) + 1)]
    elif item.kind is RuleKind.BINARY or item.counts_once:
        if re.fullmatch(r"((da|khong|chua) )?dat|chua", strip_wording(text)):
            return True  # no particle makes a courtesy of these
        labels = [*_MET_LABELS, *_NONE_LABELS]
    else:
        labels = ["tối đa"] if item.is_given else [*_NONE_LABELS]
    # Accents count where they were typed: “cô” is no “có”.
    return any(typed in (label.lower().rstrip("."), fold_text(label)) for label in labels if label)


def says_unknown(text: str) -> bool:
    """Say whether a text only tells that the answer is not known yet."""
    return bool(_UNKNOWN.search(fold_text(text))) and not any(map(str.isdigit, text))


def _read_stated_points(item: Item, line: str) -> Reading | None:
    """Read the points that a sentence states for an item whose points are usually computed."""
    amounts = list_amounts(line)
    if item.is_given or is_measured_in_points(item) or len(amounts) != 1:
        return None
    unit, *rest = amounts[0].after.split() or [""]
    if unit != "diem" or not USUAL_WORDS.issuperset(rest[:1]) or NEGATION.search(line):
        return None
    # A penalty's points are those that are taken; elsewhere those that are left.
    line = re.sub(r"\b(bi|tru)\b", "" if item.kind is RuleKind.DEDUCTION else "tru", line)
    reading = read_points(item, line)
    if reading is None or amounts[0].value > item.highest:
        return None
    if reading.is_sure and any(tier.points == amounts[0].value for tier in item.tiers):
        return None
    return Reading(reading.figures + IN_POINTS, False)


def _read_by_kind(item: Item, line: str) -> Reading | None:
    if item.na_allowed and _NOT_ASSIGNED.search(line) and not list_amounts(line):
        return Reading("na", False)
    if item.tiers:
        return (
            None
            if grade_answer(f"ok {line}").is_only(Grade.ACKNOWLEDGING | Grade.RIGHT)
            else read_level(item, line) or _read_as_met(item, line)
        )
    if item.kind is RuleKind.BINARY:
        reading = _read_yes_or_no(item, line)
        # “Không mở được file” denies something, but not this item.
        is_unrelated = reading == Reading("0", True) and not _is_about_item(item, line)
        return None if is_unrelated else reading
    if item.kind is RuleKind.SUBTRACT:
        return read_violations(item, line)
    if isinstance(item.rule, Measured):
        return read_result(item, line)
    return (
        read_share(item, line) or read_points(item, line)
        if item.is_given
        else read_count(item, line)
    )


def _is_plain(item: Item, line: str) -> bool:
    """Say whether a line has only usual words and the item's own, and no hedge."""
    own = [standardize_name(name) for name in list_names(item)]
    initials = {"".join(word[0] for word in name.split()) for name in own}
    words = {word for word in line.split() if not word[0].isdigit()}
    is_hedged = _HEDGE.search(line) and (list_amounts(line) or not item.tiers)
    is_known = words <= {*USUAL_WORDS, *initials, *" ".join(own).split()}
    return is_known and not is_hedged and _fits_money(item, line)


def _is_about_item(item: Item, line: str) -> bool:
    return _is_plain(item, line) or names_item(item, line) or bool(_LACKING.search(line))


def _fits_money(item: Item, line: str) -> bool:
    """Say whether the money in a line is likely for the item: not “1 đồng” where billions count."""
    sums = [amount.value for amount in list_amounts(line) if amount.is_money]
    is_in_money = "đồng" in item.unit.lower() or not SCALES.keys().isdisjoint(
        item.unit.lower().split()
    )
    return not sums or (is_in_money and min(sums) >= Decimal("0.01"))


def _read_as_met(item: Item, line: str) -> Reading | None:
    """Read a yes or a no for two levels of which the second denies the first."""
    lower = [fold_text(tier.vi) for tier in item.tiers[1:]]
    reading = _read_yes_or_no(item, line) if len(lower) == 1 and NEGATION.match(lower[0]) else None
    return reading and Reading("1" if reading.figures == "1" else "2", False)


def _read_yes_or_no(item: Item, line: str) -> Reading | None:
    if amounts := list_amounts(line):
        # Any number of them meets “Có sản phẩm mới”, which asks for no number itself.
        is_had = re.fullmatch(r"co \D*", fold_text(item.name_vi.partition(" (")[0]))
        is_counted = is_had and amounts[0].value and names_item(item, amounts[0].after)
        is_full = is_counted or not list_amounts(_FULL.sub("", line))
        is_met = is_full and not NEGATION.search(line) and not _LACKING.search(line)
        return Reading("1", False) if is_met else None
    if NEGATION.search(line):
        return _read_denial(item, line)
    if _LACKING.search(line) or HALF.search(line) or re.search(r"\bdau$", line):
        return Reading("0", False)
    return Reading("1", True) if _YES.search(line) else None


def _read_denial(item: Item, line: str) -> Reading | None:
    """Read a yes-or-no answer that holds a “không” or a “chưa”."""
    if re.search(r"\bkhong phai\b", line):
        return None
    if denial := _NO_FAULT.search(line):  # “không vi phạm” may well mean that the item is met
        name = standardize_name(item.name_vi.partition(" (")[0])
        if denial["thing"] and not (NEGATION.search(name) or FAULT.search(denial[0])):
            # “chưa có sản phẩm nào” denies what the item asks for; another thing may be a fault.
            return Reading("0", False) if denial["thing"] in name else None
        rest = _NO_FAULT.sub("", line)
        return None if NEGATION.search(rest) or _LACKING.search(rest) else Reading("1", False)
    if " ma " in line:
        return Reading("0", False)
    told = [clause for clause in split_clauses(line) if not NEGATION.search(clause)]
    if any(_YES.search(clause) and clause not in ("ok", "vang") for clause in told):
        # All of the item is needed, so one thing undone fails it.
        return Reading("0", False) if re.search(r"\b(nhung|con) .*chua\b", line) else None
    return Reading("0", True)


def write_example(item: Item, target: Decimal | None) -> str:
    """Return an answer that fits the item, to show how one is typed."""
    if item.kind is RuleKind.SUBTRACT:
        return "1 lần" if len(item.counted) == 1 else "0"
    if isinstance(item.rule, Measured):
        amount = write_figure(target or item.target or Decimal(120))
        return "92,5" if item.unit == PERCENT else f"{amount} {item.unit}".strip()
    return write_figure(item.max) if item.is_given else f"2 {item.unit}".strip()
