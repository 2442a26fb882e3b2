"""Take a person's name out of a polite answer: “Dạ tôi tên là Trần Thị Lan ạ”.

Dạ, Em, Anh, Là, Nha and A are also parts of names, so a word is dropped only where its neighbours
or its small letter show that it is none.
"""

import re
from unicodedata import normalize

from models.shared.grammar.vocabulary import CLOSING, ENDING, OPENING, THANKS
from models.shared.refusals import TitleInName, UnitForName
from models.shared.text import fold_text, match_any

JOB_TITLE = re.compile(
    r"(?:(?:phó|quyền|tổng) )*(?:giám đốc|chủ tịch|bí thư|chánh (?:văn phòng|thanh tra|án)"
    r"|(?:hiệu|chi cục|cục|viện|thủ|chỉ huy) trưởng|trưởng (?:phòng|ban)|chuyên viên)\b ?",
    re.IGNORECASE,
)
PUBLIC_BODY = (
    r"(?:Sở|Ban|Phòng|Cục|Chi cục|Chi nhánh|Văn phòng|UBND|Ủy ban|Uỷ ban|Trường|Trung tâm|Viện"
    r"|Bệnh viện|Công ty|Ngân hàng|Kho bạc|Bảo hiểm|Thanh tra|Tòa án|Toà án|Công an|Đài|Báo"
    r"|Hội(?! đồng)|Liên đoàn|Liên minh|Bưu điện|Điện lực|Xã|Phường|Huyện"
    r"|Thị trấn|Tổng [cC]ông ty|Xí nghiệp|Nhà máy|Hợp tác xã)\b"
)
"""Words with which the name of a public body begins."""
_YES = match_any(f"{OPENING}|thưa|xin chào|chào bạn|chào")
_SELF = match_any("tôi|em|mình|tui|cháu|anh|chị|tớ")
_OTHER = match_any("đồng chí ấy|đồng chí đó|anh ấy|chị ấy|người đó|người thay|người dự thay|đó")
_NAME = match_any("họ và tên|họ tên|tên") + f"(?: {match_any('đầy đủ|đúng')}(?= l[àa] |:))?"
_WHO = f"(?:{_OTHER}|{_SELF})"
_IS = "(?:là|(?-i:la))"
_LEAD_IN = re.compile(
    rf"(?:{_YES}(?: ạ)?[ ,.!]+)*(?:"
    rf"(?:{_WHO} {_NAME}|{_NAME} (?:{match_any('của')} )?{_WHO}(?= {_IS} |:)|{_NAME} tôi)"
    rf"(?: {_IS})?"
    rf"|(?:{_WHO}|{_NAME}) {_IS}|{_NAME}(?=:)|{match_any('họ và tên|họ tên|sửa thành|đổi thành')}"
    rf"|[đd][ồo]ng (?-i:ch[íi])|đ/c|my name is|i am)[ :]+"
    rf"|(?:{_YES} )*{_YES}(?: ạ)?[,.!] ?"
    rf"|(?:{OPENING}) (?:(?:vâng|là) )?(?=(?:\S+ ){{2}}\S)|(?-i:dạ |là )(?=\S+ \S)",
    re.IGNORECASE,
)
_COURTESY = re.compile(f"(?:[ ,]+(?:{ENDING}|nhá|(?:xin )?(?:{THANKS})))+[.! ]*$")
_MAYBE_COURTESY = re.compile(f"[ ,]+(?:{fold_text(CLOSING)}|đây)[.! ]*$")
_FORM_OF_ADDRESS = re.compile(f"(?:{match_any('anh|chị|ông|bà|cô|bác|thầy|em')}|chú|cháu) +")
"""Without their accents, the last two are the family names Chu and Châu."""
_WORDS_OF_A_FULL_NAME = 3
_LONGEST = 300
"""Characters beyond which a text is no name, and is left to be refused."""


def strip_name_courtesies(typed: str) -> str:
    """Return a typed name without the lead-in and the courtesies around it."""
    text = normalize("NFC", typed).strip()
    if len(text) > _LONGEST:
        return text
    name = _COURTESY.sub("", text)
    while (match := _LEAD_IN.match(name)) and len(name) > match.end():
        name = name[match.end() :]
    shorter = _MAYBE_COURTESY.sub("", name)
    if address := _FORM_OF_ADDRESS.match(shorter):
        shorter = shorter[address.end() :]
    if shorter.istitle() and len(shorter.split()) >= _WORDS_OF_A_FULL_NAME:
        name = shorter
    return name if name == text else name.rstrip(".! ")


def has_title_in_name(typed: str) -> bool:
    """Say whether a job title stands before the first comma, where the name belongs."""
    return JOB_TITLE.search(normalize("NFC", typed).partition(",")[0]) is not None


def split_name_and_title(typed: str) -> tuple[str, str]:
    """Split “Lê An, Giám đốc” at its comma; the title may be missing.

    Raises TitleInName, UnitForName. A few family names, such as Ban, also begin the name of a
    public body, so whoever is given a title is a person.
    """
    if has_title_in_name(typed):
        raise TitleInName
    name, _, title = strip_name_courtesies(typed).partition(",")
    if not title.strip() and re.match(PUBLIC_BODY, name, re.IGNORECASE):
        raise UnitForName
    return name.strip(), title.strip()
