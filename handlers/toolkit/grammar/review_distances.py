"""Read a time that is counted from a review: “10 ngày trước tổng kết”."""

import re
from typing import NamedTuple

from handlers.toolkit.grammar.dates_and_times import (
    HOUR,
    MINUTES,
    NUMBER,
    PART,
    REVIEW,
    SPAN,
    VAGUE,
)
from handlers.toolkit.grammar.sentence import Sentence, compile_pattern
from models.shared.grammar.number_words import read_small_number
from models.shared.text import fold_text
from models.year.rules.steps import YearStep


class ReviewDistance(NamedTuple):
    """How long before a step of the calendar something is; negative for after it."""

    step: YearStep
    days: int = 0
    minutes: int = 0
    year: int = 0
    """The year of the review, if it is named."""


_NAME = (
    r"(?:(?:khi|ngày|hôm|giờ|hết|đến|cuộc|buổi|kỳ|đợt|lễ|diễn ra|tổ chức|họp|hội nghị|the) )*"
    r"(?P<deadline>hạn(?: (?:chót|cuối|nộp|bảng|tự|chấm|điểm|báo cáo|kỳ))* )?"
    r"(?:(?P<half>(?:sơ kết|tổng kết(?= (?:6|sáu) tháng))(?: (?:6|sáu) tháng(?: đầu)?| giữa)?"
    r"|(?:họp|hội nghị) giữa năm|mid ?year)|tổng kết(?: cuối)?|(?:họp|hội nghị) cuối năm|year end)"
    r"(?! quý| tháng| tuần| phong trào| năm (?:sau|tới|học))"
    r"(?: (?:review|conference|meeting|thi đua|(?:của )?(?:cụm|khối)))*"
    r"(?P<english_deadline>(?: submission)? deadline)?"
    r"(?: năm(?: nay)?(?! ngày))?(?: (?P<year>20[0-9]{2}))?"
)
_DAYS_IN = {"ngay": 1, "hom": 1, "day": 1, "tuan": 7, "week": 7, "thang": 30, "month": 30}
_MINUTES_IN = {"phut": 1, "minute": 1, "tieng": 60, "hour": 60}
_AMOUNT = (
    rf"(?P<count>{NUMBER}|nửa|an?|one)"
    r" (?P<unit>ngày|hôm|tuần|tháng|phút|tiếng|(?:day|week|month|minute|hour)s?)"
    r"(?! làm việc| rưỡi)"
)
_BEFORE = "trước|before|beo"
"""A sentence spells “before” as “beo”, taking its letters for the Telex keyboard's marks."""
# Without diacritics “thứ sáu” ends like “sau”.
_SIDE = rf"(?P<side>{_BEFORE}|after|(?<!thứ )sau)"
_DISTANCES = (
    rf"{_AMOUNT} {_SIDE} {_NAME}",
    rf"{_SIDE} {_NAME}(?: khoảng| tầm| độ| chừng)? (?!(?:6|sáu) tháng){_AMOUNT}",
    rf"(?P<side>trước) {_AMOUNT}(?: so với)? {_NAME}",
    rf"(?P<side>còn) {_AMOUNT}(?: nữa)?(?: là| thì)?(?: tới)? {_NAME}",
    rf"(?:ngày )?(?P<unit>hôm|day) {_SIDE} {_NAME}",
)
_DURATION = f"(?:{SPAN}|{MINUTES})"
_FROM_OTHER_EVENT = (
    rf"(?:trước|^sau(?! đó| đây| khoảng| tầm| độ| chừng| đúng))(?: [^,;: ]+){{1,6}}? {_DURATION}"
    rf"(?! nữa)|^{_DURATION} (?:{_BEFORE}|after)(?: [^,;: ]+){{1,3}}$"
    rf"|{_DURATION} (?:(?:{_BEFORE}|after)(?: tết)?|sau (?:tết|khi|ngày|hạn|hội nghị|đại hội))"
)


def mark_review_distances(sentence: Sentence) -> Sentence:
    """Put a slot with a `ReviewDistance` in place of each, before other times are marked."""
    for pattern in _DISTANCES:
        sentence = sentence.mark(pattern, REVIEW, _read_distance)
    return sentence


def mark_other_distances(timed: Sentence) -> Sentence:
    """Keep marked times that depend on an event from being counted from today.

    “7h ngày tổng kết” is on the review's day. The day of “trước Tết 10 ngày” has to be asked for.
    """
    on_the_day = rf"(?:(?<={HOUR} )|(?<={PART} ))(?:ngày|hôm) {_NAME}"
    without_distance = rf"(?:^|(?<={HOUR} ))(?:trước|sau|gần) {_NAME}$"
    return (
        timed.mark(on_the_day, REVIEW, _read_name)
        .mark(without_distance, VAGUE, str)
        .mark(_FROM_OTHER_EVENT, VAGUE, str)
    )


def _read_name(match: re.Match[str]) -> ReviewDistance:
    if match["deadline"] or match["english_deadline"]:
        step = YearStep.MID_REPORT if match["half"] else YearStep.YEAR_REPORT
    else:
        step = YearStep.MID_REVIEW if match["half"] else YearStep.YEAR_REVIEW
    return ReviewDistance(step, year=int(match["year"] or 0))


def _read_distance(match: re.Match[str]) -> ReviewDistance:
    count = _read_count(match.groupdict().get("count") or "1")
    if fold_text(match["side"]) in ("sau", "after"):
        count = -count
    unit = fold_text(match["unit"]).removesuffix("s")
    days = int(count * _DAYS_IN.get(unit, 0))
    minutes = int(count * _MINUTES_IN.get(unit, 0))
    return _read_name(match)._replace(days=days, minutes=minutes)


def _read_count(words: str) -> float:
    if fold_text(words) == "nua":
        return 0.5
    return read_small_number(words) if compile_pattern(NUMBER).fullmatch(words) else 1
