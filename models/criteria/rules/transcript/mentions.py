"""Take a sentence apart into its amounts of points, its other numbers and its words on scoring.

This knows nothing of rules. It errs towards finding too much, which only costs a question.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from decimal import Decimal

from models.criteria.rules.transcript.model import Direction
from models.criteria.rules.transcript.vocabulary import BONUS, DEDUCTION, EACH, POINTS_UNIT
from models.criteria.rules.transcript.wording import find_occasion_limit, is_each, parse_amount


def _compile_mentions(*patterns: str) -> re.Pattern[str]:
    return re.compile("|".join(patterns), re.IGNORECASE)


_NO_SCORE = _compile_mentions(
    r"\b(?:ngày|trước|sau|hạn|từ|đến) [0-9]{1,2}[/.-][0-9]{1,2}\b(?![/.-][0-9]| ?(?:điểm|đ\b|%))",
    r"\b[0-9]{1,2}[/.-](?:[0-9]{1,2}[/.-])?(?:19|20)[0-9]{2}\b",
    r"\b(?:số:? )?[0-9]+[a-z]?(?:/[0-9]{4})?[/-](?-i:[A-ZĐ]{2})[\w/-]*",
    r"\b(?:19[4-9]|20[0-9])[0-9]\b(?! ?(?:điểm|đ\b))",
    r"\b(?:nghị (?:định|quyết)|thông tư|quyết định|chỉ thị|kết luận|công văn|đề án|chương trình"
    r"|điều|khoản|chương|mẫu|biểu|phụ lục|mục|phần|tiêu chí|tiêu chuẩn|ngày|tháng|quý|kỳ|khóa|khoá"
    r"|lớp|cấp độ|mức độ|mức|loại|hạng|nhóm|cột|số|trang|iso)(?: số)?"
    r" (?>[0-9]+(?:\.[0-9]+)*(?:(?:, | và )[0-9]+(?:\.[0-9]+)+)*)"
    r"(?<!hệ số .)(?![,.][0-9]| ?(?:điểm|đ\b|%|/))",
    r"\b[0-9]{1,2} ?(?:h|giờ) ?[0-9]{2}\b|\b0?[369] tháng (?:đầu|cuối)\b",
    r"\b(?-i:[A-ZĐ]+-?[0-9]+|[0-9]+[A-Z]+)\b|\bcovid-19|\b4\.0\b",
    r"^\W*[0-9]{1,2}(?:\.[0-9]{1,2})*[.)] |\([0-9]{1,2}\)",
)
"""Dates, years, legal references, names and the numbers of rows."""
_OTHER_SENSE = _compile_mentions(
    r"\b(?:địa|thời|trọng|kiểm|quan|thí|ưu|khuyết|nhược|cao|đặc|tụ|dứt|tiêu|hình|làm|đạo) điểm\b"
    r"(?! (?:trừ|cộng|thưởng))",
    r"\bđiểm (?:nóng|đen|danh|sáng|trường|mới|du lịch|bán|giao dịch|cầu|thi|tin|[a-e](?= khoản))\b",
    r"\b(?:loại|ngoại|bài|phòng|diệt|khấu|bù) trừ\b|\btrừ (?:sâu|trường hợp|khi|các ngày|ngày)\b",
    r"\b(?:công|tổng) cộng\b|\bcộng (?:đồng|tác|hòa|hoà|sản)\b|\b(?:khen|giải|tiền) thưởng\b",
    r"\bxử phạt\b",
)
_NUMBER = re.compile(r"[0-9]+(?:[.,][0-9]+)*")
_UNIT = _compile_mentions(rf" ?{POINTS_UNIT.pattern}(?!\w)")
_NO_UNIT = _compile_mentions(r" ?(?:$|[;),.]|/ ?[^\W\d])")
_PRICING = _compile_mentions(
    r"(?:\b(?:trừ|cộng|thưởng|phạt|được|tối đa|không quá|là)|^|:) ?[-−–+(]? ?$"
)
_LIMITING = _compile_mentions(
    r"\b(?:tối đa|không (?:được )?(?:\w+ ){0,2}quá|nhiều nhất|cao nhất|trần|khống chế|giới hạn)\b"
    r"[^0-9,;]{0,40}$"
)
_RANGE = _compile_mentions(
    rf" ?{POINTS_UNIT.pattern}? ?(?:[-–—]|đến|tới|to) ?[0-9][0-9.,]* ?{POINTS_UNIT.pattern}(?!\w)"
)
_VERB = _compile_mentions(
    r"\b(?:(trừ|phạt|giảm(?=(?: ở mục \w+)? (?:tối đa|không|cao nhất|nhiều nhất)))|cộng|thưởng)\b"
)
_SIGN = re.compile(r"(?:^|[ (:])(?:([-−–])|\+)$")
_SENTENCES = re.compile(r"[;\n]+|(?<=[^\W\d_]|\))\.\s+")

_EFFECT = _compile_mentions(
    r"\b(?:trừ|cộng|thưởng|phạt|mất|giảm|hạ|không|chưa|nửa|nhân|chia|hủy|huỷ|bớt)"
    r"(?: (?:được|bị|có|cho|tính|chấm|đạt|hết|toàn|bộ|thêm|đi|một|nửa|số|vào|tổng|đôi|cả))* điểm\b",
    r"\bđiểm\b.{0,60}\b(?:trừ|nhân|chia|tỷ lệ|tỉ lệ|bình quân|trung bình cộng|làm tròn|âm|liệt"
    r"|quy đổi|quy về|không (?:\w+ ){0,2}quá|tính (?:cho|theo|bằng)|bằng (?:không|điểm))\b",
    r" [x×*] #|\bđiểm ?=|\bđiểm (?:trừ|cộng|thưởng|phạt|khuyến khích)\b",
    r"\b(?:bị|thì|sẽ|mức|khoản|không) trừ\b|\btrừ (?:hết|thêm|tiếp|dần|vào|theo|gấp|như)\b",
    r"\b(?:được|không) cộng\b|\bcộng (?:thêm|dồn)\b",
    r"\bhạ (?:\w+ ){0,2}(?:bậc|mức|loại|hạng)\b|\bkhông (?:được )?(?:bình )?(?:xét|xếp loại)\b",
    r"\b(?:nhân (?:với )?hệ số|hệ số:? [0-9]|nhân (?:đôi|hai|ba)\b)",
    r"\b(?:tính|chấm) (?:điểm )?theo (?:tỷ|tỉ) lệ\b",
    r"\bchỉ (?:được )?(?:tính|cộng|trừ|chấm|chọn|lấy)\b|\bchọn (?:một|0?1) trong\b",
    rf"\b(?:{BONUS.en}|{DEDUCTION.en})\b|(?:#|\b{POINTS_UNIT.en}) \(?(?:for )?{EACH.en}",
    r"\b(?:deduct(?:ed)?|disqualified|multipl(?:y|ied) by|(?:choose|select|pick) (?:only )?one)\b",
)
"""Words that change points wherever they stand."""
_BY_SHARE = "theo (?:tỷ|tỉ) lệ"
_GUIDANCE = _compile_mentions(
    rf"\b(?:điểm|trừ|cộng|phạt|gấp|hệ số|{_BY_SHARE}|tương ứng|áp dụng|tối đa|trở đi)\b",
    r"\bkhông (?:được )?(?:tính|chấm)\b|\b(?:tính (?:là|bằng|như)|coi như)\b",
    rf"\b(?:{POINTS_UNIT.en} (?:are|is|if|for)|proportion(?:al|ally)?|all or nothing)\b",
)
"""Words that do so where the file explains how points are given."""
_NEUTRAL = _compile_mentions(
    r"\b(?:tự )?(?:chấm|bảng|thang|phiếu|cách (?:tính|cho)) điểm\b(?<!không chấm điểm)",
    r"\b(?:(?:đạt|được|cho|chấm|tính) )?(?:(?:đủ|trọn) (?:số )?điểm|điểm (?:tối đa|chuẩn))\b",
)
_DENIED = _compile_mentions(r"\b(?:không|chưa|nửa|hết|mất|quá|%)\W*(?:số )?$")


@dataclass(frozen=True, slots=True)
class PointAmount:
    """Points that a sentence names. `direction` is empty where no verb or sign gives one."""

    points: Decimal | None
    direction: str
    is_limit: bool
    is_rate: bool
    """It counts, or limits, each occasion."""


@dataclass(frozen=True, slots=True)
class Sentence:
    """A sentence with its amounts, its other numbers, and the `rest` of its words."""

    text: str
    amounts: tuple[PointAmount, ...]
    quantities: tuple[Decimal | None, ...]
    rest: str


def split_sentences(text: str, direction: str = "") -> Iterator[Sentence]:
    """Yield the sentences of a cell; an amount without a verb has the `direction` of its column."""
    for part in _SENTENCES.split(text):
        if words := part.strip(" .•*"):
            yield _parse_sentence(words, direction)


def _parse_sentence(text: str, direction: str) -> Sentence:
    words = _OTHER_SENSE.sub("§", _NO_SCORE.sub("§", text))
    amounts = []
    quantities = []
    rest = ""
    end = 0
    for number in _NUMBER.finditer(words):
        lead = words[end : number.start()]
        after = words[number.end() :]
        unit = _UNIT.match(after)
        if _RANGE.match(after):  # a range counts by its top
            rest = rest + lead
            end = number.end() + (unit.end() if unit else 0)
        elif unit or (_NO_UNIT.match(after) and _PRICING.search(words[: number.start()])):
            is_limit = bool(_LIMITING.search(lead)) or after.startswith(" điểm (tối đa)")
            is_rate = bool(find_occasion_limit(text)) if is_limit else is_each(words)
            sign = _find_direction(words[: number.start()]) or direction
            amounts.append(PointAmount(parse_amount(number[0]), sign, is_limit, is_rate))
            rest = f"{rest}{lead}#"
            end = number.end() + (unit.end() if unit else 0)
        else:
            quantities.append(parse_amount(number[0]))
    return Sentence(text, tuple(amounts), tuple(quantities), rest + words[end:])


def _find_direction(before: str) -> str:
    """Return the direction that the last sign or verb before an amount gives it."""
    verbs = [*_VERB.finditer(before), *_SIGN.finditer(before)]
    if not verbs:
        return ""
    return Direction.MINUS if verbs[-1][1] else Direction.PLUS


def speaks_of_scoring(words: str, *, is_guidance: bool) -> bool:
    """Tell whether words change points. `is_guidance`: they explain how points are given."""
    words = _NEUTRAL.sub(lambda x: x[0] if _DENIED.search(words[: x.start()]) else "§", words)
    return bool(_EFFECT.search(words) or (is_guidance and _GUIDANCE.search(words)))


def speaks_of_share(words: str) -> bool:
    """Tell whether words may give points in proportion to a result."""
    return re.search(f"{_BY_SHARE}|(?:tỷ|tỉ) lệ %", words, re.IGNORECASE) is not None
