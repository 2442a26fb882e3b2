"""Find the words of a row that change its points in a way that no rule can count.

A rule has one price for each event and one limit for all events. Whatever goes beyond that is a
proviso: the row is scored freely and stays open, until its owner says to count without it.
So is every rule in English.
"""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from itertools import pairwise

from models.criteria.rules.transcript.english_rules import find_english_rule
from models.criteria.rules.transcript.model import Line
from models.criteria.rules.transcript.vocabulary import EACH
from models.criteria.rules.transcript.wording import (
    find_occasion_limit,
    parse_deduction,
    split_clauses,
)

_N = r"(?<![0-9.,])[0-9]{1,4}(?:[.,][0-9]{1,2})?"
_SPELLED = r"(?:một|hai|ba|bốn|năm|sáu|bảy|tám|chín|mười|nửa)"
_POINTS = r"(?:điểm|đ)(?!\w| nóng| đen)"
_VERB = r"(?<!công )(?<!tổng )(?<!khen )(?<!ngoại )(?<!loại )\b(?:trừ|cộng|thưởng|phạt)"
_TO = r"(?: ?[-–—] ?| đến | tới )"
_PER = r" ?(?:/ ?[^\W\d]|(?:cho )?mỗi\b)"

_AMOUNTS = (
    rf"(?:{_VERB}|\b(?:được|tối đa|không quá)) (?:thêm |đi )?(?:một )?{_SPELLED} (?:số )?{_POINTS}",
    rf"{_VERB} (?:hết|toàn bộ|(?:một )?nửa|gấp|{_N} ?%)(?: số)?(?: điểm)?",
    r"\bmất (?:hết|toàn bộ) (?:số )?điểm",
    rf"{_N} ?% (?:tổng )?(?:số )?điểm",
    r"\b(?:nhân (?:với )?hệ số|hệ số:? [0-9][0-9,]*)",
    rf"{_N}(?:(?: ?/ ?|, |; | hoặc ){_N})+ ?{_POINTS}",
    rf"{_N}(?: ?{_POINTS})?{_TO}{_N}(?: ?{_POINTS})?(?<![0-9]){_PER}\w*",
    rf"\b(?:mỗi|cứ) [^0-9;\n]{{1,80}}{_N}(?: ?{_POINTS})?{_TO}{_N} ?{_POINTS}",
    rf"(?<!dẫn )\b(?:đến|tới) {_N} ?{_POINTS}{_PER}\w*",
    rf"\bmỗi [^0-9;\n]{{1,80}}(?<!dẫn )\b(?:đến|tới) {_N} ?{_POINTS}",
    rf"\btrừ {_N} ?{_POINTS}[^;.\n]*\btrừ {_N} ?{_POINTS}",
    r"\b(?:trừ|cộng) thêm(?= ?(?:$|[.;)]))",
    # These are cells of points that hold more than one number.
    rf"^[-−–+]?(?:từ )?{_N}(?:(?: ?/ ?|, |; | hoặc |{_TO}){_N})+(?:$|{_PER}\w*)",
    rf"^[-−–+]?(?:{_N} ?(?:[x×*] |\((?:tối đa|không quá)).*|đến {_N}{_PER}\w*)",
)
"""Amounts that are no single number of points."""
_CHANGES = (
    rf"\b(?:gấp|nhân) (?:đôi|rưỡi|hai|ba|{_N})\b",
    r"\blần (?:thứ \w+|đầu|sau|tiếp theo|kế tiếp)\b|\b(?:tăng|giảm) dần\b|\blũy tiến\b",
    r"\bchia (?:đều|đôi)\b",
    rf"\b(?:ít nhất|tối thiểu|thấp nhất)(?: là)? {_N} ?{_POINTS}",
    rf"{_VERB} (?:từ )?{_N} ?{_POINTS}(?: ?/ ?[^\W\d]+)* trở lên",
    (
        rf"(?:\b(?:tối đa|không quá)|\bchỉ (?:tính|cộng|trừ)) (?:{_N}|{_SPELLED}) (?!{_POINTS})"
        r"(?<!tính một )(?<!tính 1 )(?<!tính 01 )(?<!trừ một )(?<!cộng một )(?!ngày|giờ)[^\W\d]+"
    ),
    rf"\b(?:tối đa|không quá)(?: bằng)? (?:{_N} ?%|một nửa|[0-9]/[0-9])",
    r"\b(?:mức|giải|cấp|thành tích|hình thức(?: \w+){0,2}) cao nhất|\bkhông cộng dồn",
    r"\bt[uù][yỳ] (?:theo |vào )?(?:mức độ|tính chất|quy mô)",
    r"\bkhông (?:được )?(?:bình )?(?:xét|xếp loại)\b|\bhạ (?:\w+ )?(?:bậc|mức|loại)\b",
    rf"(?<![0-9,.])0 {_POINTS}|\bkhông (?:được |có |cho |tính |chấm )+điểm",
    rf"\bkhông (?:bị |được )?(?:trừ|cộng) {_N}",
    rf"{_VERB} {_N}[^;\n]*{_VERB} {_N}(?= ?(?:$|[/;)]|[.,](?![0-9])))",
)
"""Words that change a price. Without a price they may be about anything."""
_FLAGS = re.IGNORECASE | re.MULTILINE
_AMOUNT, _CHANGE = (re.compile("|".join(patterns), _FLAGS) for patterns in (_AMOUNTS, _CHANGES))
_STEP = re.compile(
    r"\b(?:tăng|giảm|vượt|thiếu|hụt|chậm|trễ|muộn|(?:thấp|cao) hơn)(?: \w+){0,2}"
    rf"(?<! từ)(?<! trên)(?<! quá)(?<! dưới) (?!0?1 ){_N} ?(?:%|ngày|bậc)(?![^;\n]*trở lên)"
    r"|\btheo số (?:lần|lượt|người|vụ)\b"
    rf"|{EACH.en}[\w ]{{0,40}}\b",
    re.IGNORECASE,
)


@dataclass(frozen=True, slots=True)
class Proviso:
    """Words that no rule counts. `may_waive`: their row can be counted without them."""

    words: str
    may_waive: bool
    is_item: bool = True
    is_step: bool = False
    """Saying how often the amount counts would make a rule of it."""


def join_words(lines: Iterable[Line]) -> str:
    """Return the words of some lines, with the cells that state a rate."""
    return "\n".join(f"{line.text}\n{line.written}" if line.each else line.text for line in lines)


def find_proviso(text: str, *, is_priced: bool) -> str:
    """Return the first proviso of a text, or nothing. `is_priced`: a rule would be applied."""
    if rule := find_english_rule(text):
        return rule

    for pair in pairwise(split_clauses(text)):  # a list of deductions is read one by one
        text = text.replace(", ".join(pair), "; ".join(pair))
    match = _AMOUNT.search(text) or (_CHANGE.search(text) if is_priced else None)
    return find_occasion_limit(text) or (match[0] if match else _find_low_limit(text))


def _find_low_limit(text: str) -> str:
    """Return a sentence whose limit is less than its price."""
    losses = filter(None, map(parse_deduction, split_clauses(text)))
    return next((loss.words for loss in losses if loss.cap and loss.cap < loss.points), "")


def find_step(text: str) -> str:
    """Return a difference that may count once or for each such step: “giảm 1%”, “chậm 3 ngày”."""
    match = _STEP.search(text)
    return match[0] if match else ""
