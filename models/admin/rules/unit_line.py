"""Take apart one line of a list of units, such as “Sở Tài chính (Trưởng khối) - Vũ Thị Lan”.

Dashes, commas and brackets also occur inside names, so the line is split at all of them and only
the pieces that are clearly something else are taken out of the unit's name.
"""

import re
from itertools import dropwhile, takewhile

from models.shared.grammar.name_parsing import JOB_TITLE
from models.shared.text import fold_text

OFFICES = {
    # The deputy comes first: “phó trưởng khối” holds the head's title.
    "deputy": r"(?:cụm|khối) phó|phó (?:trưởng )?(?:cụm|khối)(?: trưởng)?",
    "head": r"(?:cụm|khối) trưởng|trưởng (?:cụm|khối)",
}
_ROLE = re.compile(
    rf"(?:là |làm )?(?:các )?(?:đơn vị )?(?:{'|'.join(OFFICES.values())}|thành viên|thư ký)"
    r"(?: thi đua)?(?: (?:năm )?[0-9]{4})?(?: gồm(?: có)?)?|(?:người )?đại diện",
    re.IGNORECASE,
)
_ADDRESS = re.compile(r"(?:(?:người )?đại diện )?(?:ông|bà|đồng chí|đ/c|đc)\.? ", re.IGNORECASE)
_CONTACT = re.compile(
    r"(?:\b(?:s?đt|điện thoại|e-?mail)\b[:.]? ?)?"
    r"(?:(?<![\w/])(?:\+84|0)(?:[ .-]?[0-9]){8,10}\b|[\w.+-]{1,64}@[\w.-]+)",
    re.IGNORECASE,
)
_PIECE = re.compile(r"[^-–—:,()\[\] ](?:[^-–—:,()\[\]]*[^-–—:,()\[\] ])?")
_SURNAMES = re.compile(
    r"nguyen|tran|le|pham|hoang|huynh|phan|vu|vo|dang|bui|do|ho|ngo|duong|ly|dinh|doan|trinh"
    r"|dao|mai|cao|ha|luong|luu|ta|lam|phung|chu|to|truong|thai|quach|vuong|nong|kieu|tong"
)
_NO_PERSON = re.compile(
    r"(?:Trường|Đoàn Thanh|Đảng|Đài|Hội|Tổ|Tổng|Hồ Chí Minh|Chi Nhánh)\b", re.IGNORECASE
)
_KIND_OF_BODY = re.compile(
    r"(?:(?:truong|thpt|thcs|th|ptdt\w*|tieu hoc|trung hoc|co so|pho thong|mam non|mau giao|chuyen"
    r"|trung cap|cao dang|dai hoc|ubnd|xa|phuong|thi tran|benh vien|trung tam|cong ty|&|va) ?)+"
)
"""Folded words that only begin a name, as in “Trường THPT - Trần Hưng Đạo”."""
_WORDS_OF_A_NAME = range(2, 6)


def find_office(text: str) -> str:
    """Return `head` or `deputy` if the text names that office, else an empty string."""
    return next((name for name, words in OFFICES.items() if re.search(words, text.lower())), "")


def split_line(line: str) -> tuple[str, str]:
    """Return the unit's name and the person's; either is empty if the line has none."""
    line = _CONTACT.sub("", line)
    pieces = list(_PIECE.finditer(line))
    name = list(takewhile(_is_unit_piece, dropwhile(lambda x: not _is_unit_piece(x), pieces)))
    if len(name) == 1 and _KIND_OF_BODY.fullmatch(fold_text(name[0][0])):
        following = pieces[pieces.index(name[0]) + 1 :][:1]
        name += [piece for piece in following if read_personal_name(piece[0]) == piece[0]]
    others = (piece[0] for piece in pieces if piece not in name)
    person = next(filter(None, map(_read_certain_name, others)), "")
    if name:
        unit = line[name[0].start() : name[-1].end()]
        return unit + ")" * (unit.count("(") > unit.count(")")), person
    # “Vũ Thị Lan, Giám đốc Sở Tài chính”
    posts = (_drop_prefix(JOB_TITLE, piece[0]) for piece in pieces if JOB_TITLE.match(piece[0]))
    return next((post for post in posts if " " in post and post != person), ""), person


def read_personal_name(text: str) -> str:
    """Return the text without “ông” or “đ/c” if it has the shape of a person's name."""
    name = _drop_prefix(_ADDRESS, _drop_prefix(JOB_TITLE, text))
    words = name.split()
    is_capitalised = all(word.isalpha() and word[0].isupper() for word in words)
    is_name = len(words) in _WORDS_OF_A_NAME and is_capitalised and not find_office(name)
    return name if is_name else ""


def _read_certain_name(text: str) -> str:
    """Return a person's name only where it cannot be a place, as “Hà Nam” or “Thái Bình” can."""
    name = read_personal_name(text)
    if not name or _NO_PERSON.match(name):
        return ""
    surname, *others = fold_text(name).split()
    is_announced = name != text
    return name if is_announced or (_SURNAMES.fullmatch(surname) and len(others) > 1) else ""


def _is_unit_piece(piece: re.Match[str]) -> bool:
    text = piece[0]
    return not (_ROLE.fullmatch(text) or JOB_TITLE.match(text) or _read_certain_name(text))


def _drop_prefix(prefix: re.Pattern[str], text: str) -> str:
    match = prefix.match(text)
    return text[match.end() :] if match else text
