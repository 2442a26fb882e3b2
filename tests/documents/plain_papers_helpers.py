"""What no clerk would write on a paper."""

import re

_SOFTWARE = re.compile(
    r"phiên bản|(?:qua|do|trên) hệ thống|hệ thống (?:mở|cộng|tự)|\bbot\b|đầu chuỗi|mã hóa|phương án"
    r"|có ghi tên|đánh số theo|Đại diện đơn vị\b|tổ kiểm phiếu|tổ trưởng|\) \(| · ",
    re.IGNORECASE,
)
_STEP_NUMBER = re.compile(r"(?:^|\s)\d\.\d{1,2}\. |Nội dung \d\.\d")


def find_software_words(text):
    """Return the program's own words and numbering in a paper, and offices that nobody holds."""
    return [*_SOFTWARE.findall(text), *_STEP_NUMBER.findall(text)]
