"""Tell “nhắc anh nộp …”, by which a writer means himself, from “nhắc anh nam nộp …”.

Names and posts cannot be listed, and are often typed in lower case. So a kinship term stands for
the writer only before a word that is known to begin a task. A missing word costs one question.
"""

from handlers.toolkit.grammar.sentence import Sentence

KINSHIP_TERM = "em|anh|chị|cô|chú|bác|cháu|a|c"

_TASK = (
    r"nộp|gửi|gọi|nhắn|báo|hỏi|xin|mời|trả|ký|in|xem|đọc|viết|soạn|sửa|làm|chấm|nhập|điền|tải|chụp"
    r"|duyệt|trình|rà|chốt|mở|đóng|họp|dự|đi|về|vào|ra|lên|qua|đến|gặp|đón|mang|đem|lấy|mua|đặt|lập"
    r"|uống|giục|nhắc|bỏ|tự chấm|kiểm tra|chuẩn bị|bổ sung|liên hệ|tổng hợp|thẩm định|biểu quyết"
    r"|cập nhật|đăng ký|bàn giao|xác nhận|đôn đốc|công bố|hoàn (?:thành|thiện)"
    r"|việc|vụ|chuyện|cái|hạn|là|rằng|nhớ|phải|cần|để|lại|lúc|trước|sau|nhé|với|[,;:]"
)
_NAME_WITHOUT_DIACRITICS = "lam|ky|bao|tra|trinh|du|dat|lap|dong|dien|vu|mo|doc|viet|han|luc|sau"


def may_begin_with_name(words: Sentence) -> bool:
    """Say whether the words after a kinship term may name somebody else than the writer."""
    if words.find(f"^(?:{_NAME_WITHOUT_DIACRITICS}) (?:{_TASK})"):  # “anh lam nop …” is Lâm
        return True
    return not words.find(f"^(?:{_TASK})")
