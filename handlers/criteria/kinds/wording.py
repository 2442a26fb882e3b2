"""Turn the wording of a criteria table into that of a question or a choice."""

import re

_COUNTED = re.compile(
    r"(?:(?:có|mỗi|số|các)\s+)?(sáng kiến|mô hình|đề tài|đề án|công trình|giải pháp|giải thưởng"
    r"|bằng khen|giấy khen|huân chương|tin, bài|tin bài|bài viết|phong trào|chuyên đề)\b",
    re.IGNORECASE,
)
_EACH = re.compile(r"(?:mỗi(?: lần| lượt| một)?|each)\s+(?=\S)", re.IGNORECASE)
_LACKING = re.compile(r"(.+?) (?:không có|còn thiếu|bị thiếu)")


def find_counted_noun(name: str) -> str:
    """Return the thing that an item counts, if its name begins with it: “Sáng kiến được …”."""
    match = _COUNTED.match(name)
    return match[1].lower() if match else ""


def name_fault(rule: str) -> str:
    """Name a fault as a choice: “Mỗi văn bản không có” becomes “Thiếu văn bản”."""
    match = _EACH.match(rule)
    if match is None:
        return rule
    fault = rule[match.end() :]
    lacking = _LACKING.fullmatch(fault)
    return f"Thiếu {lacking[1]}" if lacking else fault[0].upper() + fault[1:]
