"""The words that stand around points in a sentence, and are no reason for them."""

import re
from unicodedata import normalize

from models.shared.grammar.reasons import (
    BECAUSE,
    CLAUSE_END,
    COURTESY,
    EDGE,
    TAIL,
    compile_any_case,
    strip_because,
)
from models.shared.grammar.vocabulary import (
    APPROVING,
    OK,
    OPENING,
)
from models.shared.text import WORDS_AT_MOST, match_any

ACCEPT = (
    match_any(
        f"chấp nhận|chấp thuận|tiếp thu|{APPROVING}|công nhận|thống nhất với"
        "|accept|accepted|agree|agreed"
    )
    + f"(?: {match_any('với')})?"
)
KEEP = match_any("giữ nguyên|để nguyên|giữ điểm|vẫn giữ|bảo lưu|bác bỏ|từ chối|keep|decline|reject")
CHANGE = match_any("nâng|tăng|cộng|sửa|điều chỉnh|thay đổi|giảm|hạ|trả lại|cho thêm|cho đủ|cho lại")
_SETS_TO = r"\b(?:(?:put|set|go|raise|restore|change)(?: it| them| the points)? )?(?:back )?to\b"
CUE = f"{_SETS_TO}|" + match_any(
    "cho họ|cho|chấm|tính|được|đạt|lên|thành|còn|xuống|về|chốt|lấy|thống nhất|điểm mới"
    "|tổng cộng"
    "|give|get|gets|award|should be|should get|make it"
)
FILLER = match_any(
    f"mà thôi|à không|à|ờ|{OPENING}|{OK}|nhầm|đúng|thì|là|tôi|mình|xin|chỉ|lại|vẫn|sẽ|nên|và|điểm"
    "|ý kiến|giải trình|đơn vị|của|này|mục|một phần|please|only|score|down"
    "|let['’]?s|(?:i|we)['’]ll|i"
)
POINTS_WORD = r"(?:điểm|diem|đ|d|points?|pts?)(?!\w)"
PADDING = compile_any_case(
    rf"{match_any('từ|from')} [0-9][0-9.,]*|{ACCEPT}|{CHANGE}|{CUE}|{COURTESY}|{FILLER}|\W"
)
REPORTED = compile_any_case(
    match_any(
        "tự chấm|đề nghị|yêu cầu|muốn|đòi|đã|đang|nếu|quy định|quy chế|tiêu chí chỉ|tối đa|mỗi"
        "|thêm|trừ"
    )
)
"""Before points, these make them somebody else's, a rule's, or a difference."""
OTHER_POINTS = compile_any_case(
    rf"\s*(?:/|{match_any('mỗi|một|thưởng|cộng|trừ|nữa|yếu|chưa|cần|là không|là sai|là chưa')})"
)
"""After “điểm”, these make it something else than the item's points."""
_RECIPIENT = compile_any_case(
    rf"^ {match_any('cho')} (?:{match_any('đơn vị|cơ quan')}|[^\W\d]+)(?={CLAUSE_END.pattern})"
)
"""Who gets the points that stand before it: “1 điểm cho phòng vì …”."""
SECOND_THOUGHT = compile_any_case(
    rf"^(?:\W|{match_any('à|ơ|ấy|thôi|chết|tôi|mình|gõ|ghi|bị')})*"
    rf"(?:{match_any('nhầm|lộn|khoan')}(?: {match_any('rồi')})?"
    rf"(?=\s*(?:$|[,.;!:0-9]|{CUE}|{CHANGE}))"
    rf"|{match_any('không phải|không')}(?=\s*[,;]\s*\S)|{match_any('à')}(?=,? [0-9]))"
)
_HESITATION = compile_any_case(match_any("thôi|nhầm|hay là|nặng quá|nhẹ quá|hơi nặng|hơi nhẹ"))
AROUND_ORDER = compile_any_case(
    match_any("các|những|cả|theo|như|tự chấm|chấm chéo|họ|bảng|xong|giúp|anh|chị|em|cô|chú|cháu")
)


def is_only_hesitation(text: str) -> bool:
    """Say whether the words beside corrected points weigh them, and so are no new reason."""
    return bool(_HESITATION.search(text)) and not BECAUSE.search(text)


def is_retraction(text: str) -> bool:
    """Say whether a text takes back what was just said or saved: “à nhầm, …”, “… mới đúng”."""
    reply = normalize("NFC", text).strip()[:WORDS_AT_MOST]
    return bool(SECOND_THOUGHT.match(reply)) or reply.lower().rstrip(EDGE).endswith("mới đúng")


def has_substance(text: str) -> bool:
    """Say whether a text has more than the words that stand around points."""
    return bool(PADDING.sub("", text))


def cut_points(reply: str, match: re.Match[str]) -> str:
    """Return the reason: the sentence without its points, which may yet be corrected."""
    restating = match_any("giữ nguyên mức|giữ mức|still|just")
    cues = rf"{match_any('từ|from')} [0-9][0-9.,]*|{restating}|{CHANGE}|{CUE}|{FILLER}"
    before = compile_any_case(rf"(?:(?:{cues})\s*)+$").sub("", reply[: match.start()])
    after = _RECIPIENT.sub("", reply[match.end() :])
    after = compile_any_case(f"^{TAIL}").sub("", after).strip(EDGE)
    # What is left of the points' own clause, such as “vậy” or “cho họ”, is no part of the reason.
    head, comma, lead = before.rpartition(", ")
    before = head if comma and not has_substance(lead) else before
    after = after if has_substance(AROUND_ORDER.sub("", after)) else ""
    parts = [part.strip(EDGE) for part in (before, after) if has_substance(part)]
    return strip_because(", ".join(parts))
