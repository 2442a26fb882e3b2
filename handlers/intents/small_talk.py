"""Recognise remarks that neither ask for anything nor answer anything, and reply to them."""

from enum import StrEnum

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.intents.sentence import Sentence

_ME = "tôi|mình|em|anh|chị|cô|chú|bác|cháu"


class Remark(StrEnum):
    """A kind of small talk."""

    LATER = "later"
    THANKS = "thanks"
    NOTED = "noted"
    GREETING = "greeting"
    CHAT = "chat"


_PATTERNS = {
    Remark.LATER: (
        rf"^(?:(?:thôi|ừ|à|ờ|vậy|thế|ok|,|{_ME}) )*(?:để (?:xday|lát|chút|tí|sau|hôm|khi|lúc"
        rf"|chiều|tối|đó|đấy|xvague|(?:(?:{_ME}) )?(?:hỏi|xem|tìm|kiểm tra|tính|nghĩ|coi|tra|lục"
        r"|gọi))"
        rf"|(?:chờ|đợi)(?: (?:{_ME}))? (?:(?:một |1 )?(?:chút|tí|tý|lát|xíu|tẹo)|đã|xminutes)"
        r"|(?:khoan|từ từ|hượm|gượm|lát|tí|chút|xíu)(?! nộp| nhắc))"
        rf"|(?:xday|lát(?: nữa)?|tí(?: nữa)?|chiều|tối|hôm khác) (?:(?:{_ME}) )?(?:làm"
        r"|tính)(?: tiếp| sau)?(?: \S+)?$"
        rf"|(?:{_ME}) (?:đang bận|bận (?:chút|tí|rồi)|đi (?:ăn|đón|họp đã|ra)|chưa (?:soạn|có số"
        r"|rõ|biết|nhớ|chắc)|không (?:nhớ|rõ|chắc))"
        r"|(?:tạm )?(?:nghỉ|dừng|ngưng) (?:tay|đã|chút|tí|ở đây|tại đây)|hỏi lại"
        r"|nghe điện thoại|có khách"
    ),
    Remark.THANKS: (
        r"(?:cảm|cám) ơn|thanks?|tks|vất vả"
        r"|(?:giỏi|tốt|hay|tiện|nhanh|tuyệt) (?:quá|lắm|thật|ghê|vời|đấy)"
    ),
    Remark.NOTED: (
        r"^(?:\S+ ){1,2}(?:nhỉ|ghê|thật|quá|đấy|thế)$|^(?:ôi|ối|chà|ui|trời ơi|may quá)|yên tâm|"
        r"(?:biết|hiểu|rõ|nhớ|thấy|được|ok) rồi|ra (?:thế|vậy|là)"
        r"|(?:thế|vậy) (?:à|hả|ư|thôi|thì thôi|cũng được)$"
        r"|hỏi (?:cho biết|vậy|thế|chơi|thử)|^(?:ừ|ờ|à|ừm|ồ|haha|hihi)(?: \S+)?$"
        r"|(?:gõ|nhắn|bấm) (?:nhầm|lộn)$"
    ),
    Remark.GREETING: r"^a ?lô|có ai (?:ở đó|không)|^(?:xin |kính |\S+ )?chào|^chúc|tạm biệt|hẹn gặp"
    r"|khỏe không",
    Remark.CHAT: (
        r"trời(?! ơi)|thời tiết|ăn (?:cơm|trưa|sáng|gì)|cà phê"
        r"|(?:cốc|ấm|ly|chén|uống) (?:chè|trà|nước)|bóng đá|giá vàng"
        r"|(?:mệt|chán|buồn ngủ|đói|nóng|lạnh|khó|rắc rối|dài|lâu|lag) (?:quá|thật|ghê|thế)"
        r"|mấy tuổi|người hay (?:là )?máy|robot|tên (?:là )?gì|kể chuyện|yêu|xinh|dễ thương"
        r"|nghỉ hưu rồi"
        r"|mạng (?:\S+ ){0,2}(?:chậm|yếu)|^(?!bot|em|anh|chị|bạn|cháu|ad|trời)\S+ ơi"
    ),
}


def find_remark(sentence: Sentence) -> Remark | None:
    """Return the kind of small talk that a sentence may be."""
    return next((remark for remark, words in _PATTERNS.items() if sentence.find(words)), None)


def reply_to_remark(remark: Remark, t: Translator) -> Markup:
    """Say a polite word."""
    return {
        Remark.LATER: t("Of course, whenever it suits you. What was saved stays saved."),
        Remark.THANKS: t("You are welcome."),
        Remark.NOTED: t("Just write if you need anything else."),
        Remark.GREETING: t("Good day! What can I do for you?"),
        Remark.CHAT: t("I can only help with the cluster's work. Just write if you need anything."),
    }[remark]
