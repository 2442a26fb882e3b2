"""Remove from a sentence what is not its answer: dates, documents, past results, slips."""

import re

from models.criteria.rules.sentence_answers.idioms import apply_rewrites, compile_rewrites

_YEAR = re.compile(r"\bn[ăa]m (20[0-9]{2})\b(?![.,][0-9]| ?(?:t[ỷỉyi]|tri[ệe]u)\b(?! l[ệe]))")
_ORDER = "quy[ếe]t [đd][ịi]nh|q[đd]|c[ôo]ng v[ăa]n|cv"
_DOCUMENT = (
    rf"{_ORDER}|b[áa]o c[áa]o|bc|k[ếe] ho[ạa]ch|v[ăa]n b[ảa]n"
    r"|th[ôo]ng b[áa]o|k[ếe]t lu[ậa]n|t[ờo] tr[ìi]nh"
)
_MONTH = "[0-9]{1,2}|giêng|hai|ba|tư|năm|sáu|bảy|tám|chín|mười(?: một| hai)?|chạp"
_FEW = "[0-9]+|một|hai|ba|bốn|tư|năm|sáu|bảy|tám|chín|mười"
_REFERENCES = compile_rewrites(
    (
        (rf"(?:sáng|trưa|chiều|tối|hôm) thứ (?:{_FEW})|thứ (?:{_FEW}) (?:tuần|này|tới)", " "),
        (rf"(?:{_FEW}) (?:ngày|tuần|tháng) (?:thêm|trước)", " "),
        (rf"(?:{_FEW}) năm(?= (?:thêm|rồi|qua))|[0-9]+ năm(?=$|[,.])", " "),
        (r"(?:s[ốo] )?[0-9]+(?:/[0-9]{4})?[/-][a-zđ]{2,}[0-9]*(?:[-/][a-zđ]+)*", " "),
        (rf"(?:theo )?(?:{_DOCUMENT}) s[ốo] [0-9]+(?:/[0-9]+)*(?: v[àa] [0-9]+(?! ?\w))?", " "),
        (r"\w+ n[ăa]m (?:li[ềe]n|li[êe]n ti[ếe]p|g[ầa]n [đd][âa]y)", " "),
        (r"(b[áa]o c[áa]o|t[ổo]ng k[ếe]t) n[ăa]m(?! (?:20|nay|ngo|tr|l[ầa]n|m[ưu]|c[áa]i))", r"\1"),
        (r"t[ừu]ng \w+ [0-9]+ (?:ng[àa]y|tu[ầa]n|th[áa]ng)", " "),
        (rf"(?:theo|t[ạa]i) (?:{_ORDER}) [0-9]+", " "),
        (
            rf"({_ORDER}) (?:[0-9]{{3,}}(?![.,][0-9]| ?[%/])|[0-9]+(?= ng[àa]y [0-9]| c[ủu]a ))",
            r"\1",
        ),
        (
            (
                r"(ngh[ịi] quy[ếe]t|nq|ngh[ịi] [đd][ịi]nh|ch[ỉi] th[ịi]|[đd][ềe] [áa]n|iso)"
                r" (?:s[ốo] )?[0-9]+(?::[0-9]+)?"
            ),
            r"\1",
        ),
        (r"[0-9]{1,2}[/.-][0-9]{1,2}[/.-](?:20)?[0-9]{2}", " "),
        (
            (
                r"(?:ng[àa]y|h[ôo]m|[đd][ếe]n(?: h[ếe]t)?|t[ớo]i|th[ờo]i [đd]i[ểe]m|ch[ốo]t)"
                r" [0-3]?[0-9][/-](?:1[0-2]|0?[1-9])"
            ),
            " ",
        ),
        (r"ng[àa]y [0-9]{1,2}(?= th[áa]ng)", " "),
        (r"(?:[0-9]{1,2}|sáu|chín) th[áa]ng [đd][ầa]u n[ăa]m", " "),
        (rf"(?<!từng )(?:h[ếe]t )?th[áa]ng (?:{_MONTH})(?:/20[0-9]{{2}})?(?![.,][0-9]| ?%)", " "),
        (r"(?:h[ếe]t )?qu[ýíy] (?:[1-4]|i{1,3}|iv|một|hai|ba|bốn)(?:/20[0-9]{2})?", " "),
        (r"(?:giai [đd]o[ạa]n |nhi[ệe]m k[ỳy] |n[ăa]m )?20[0-9]{2} ?[-–] ?20[0-9]{2}", " "),
        (r"^20[23][0-9](?= (?!t[ỷỉyi]\b|tri[ệe]u|tr[êe]n)[^\W\d])", " "),
    )
)
_MARKERS = compile_rewrites(
    (
        (
            (
                r"(?:(?:à|a|ấy|í|ý|ồ) )?(?:(?:em|anh|chị|tôi|mình) )?(?:(?:ghi|gõ|nói) )?"
                r"(?:nhầm|nham|lộn)|(?:à|a|ấy) (?:quên|quen)|à (?:thôi|mà)|"
                r"(?:à|ấy) (?:không|ko)(?: phải)?(?! (?:có|bị))|a (?:khong|ko|thoi)(?= ?,| [0-9])|"
                r"s[ửu]a (?:l[ạa]i )?(?:th[àa]nh|l[àa])|xin l[ỗo]i|(?:ý|chính xác|đúng ra) là"
            ),
            " , correction ",
        ),
        (r"n[ăa]m (?:ngo[áa]i|tr[ưu][ớo]c)|(?:c[ùu]ng k[ỳìy]|k[ỳìy] tr[ưu][ớo]c)", " formerly "),
        (r"(?:c[òo]n )?(?:n[ăa]m (?:nay|ni)|k[ỳìy] n[àa]y)", " nowadays "),
    )
)
_PAST = compile_rewrites(
    (
        (r"(?:tang|giam|(?:cao |thap |kem )?hon|bang|nhu) (?:[^ ,]+ ){0,4}?formerly[^,]*", " "),
        (r"(?:^|(?<=, ))[^,]*formerly(?: thi)?(?= (?:, )?nowadays| va [^,]*nowadays)", " "),
        (r"(?:so voi )?formerly[^,]*?(?= ,| nowadays|$)", " "),
    )
)
_DENIED = compile_rewrites(
    (
        (r"chu (?:khong|chua)(?: phai)? [^,]*", " "),
        (r"(?<=[0-9] )(?:thoi |, )*khong phai [0-9.]+%?$", " "),
        (r"khong phai [^,]*?(?: ,)? ma(?: la)?", " "),
        (r"khong phai (?:la )?[0-9.]+%?(?: dau)? ,", " "),
        (r"([0-9.]+[%$]?) moi (?:la )?(?:dung|phai|chuan|chinh xac)(?! h[ae]n)", r"\1"),
    )
)
_QUESTION = compile_rewrites(
    (
        (r"gia su|gia du|vi du|neu nhu|neu ma|neu|lo nhu|lo ma|cho hoi", " "),
        (
            (
                r"(?:thi )?(?:(?:se|co|bi|duoc|tru|cong|tinh|con|mat|la|ra|het|diem) )*"
                r"(?:(?:bao nhieu|may|nhieu|bn)(?: diem)?|sao|the nao)[^0-9]*$"
            ),
            " ",
        ),
        (r"thi (?:co )?(?:bi tru|duoc cong|duoc diem|duoc du diem|mat diem)[^0-9]*$", " "),
    )
)
_SLIP = re.compile(r"[,(] ?(?:số )?[0-9][0-9.,]*%? (?:\w+ ){0,2}là (?:\w+ ){0,2}(?:nhầm|lộn|sai)\b")
_NUMBER = r"[0-9][0-9.]*[%$]?"
_CLOCK = re.compile(r"(?<![0-9:])([01]?[0-9]|2[0-3])[:hg][0-5][0-9](?![0-9:%])")
_RETORT = re.compile(
    r"(?:^|(?<=[,;.] ))(?P<subject>[^,;.]*?)\b(?:c[óo] |(?=ai |bị |\w+ \w+ nào ))"
    r"(?P<denied>[^,;.]+?) (?:đâu|(?<!dan )(?<!dung )(?<!top )(?<!\bo )dau)"
    r"(?=(?: (?:mà|ma|ạ|a|em|cháu|nhé))*(?:[,;.!]|$))"
)
_NO_RETORT = re.compile(r"\b(không|khong|ko|k|chưa|chua)\b|\b(ở|tại|từ|vào|đến|tới|đi|về) đâu")


def remove_references(text: str) -> str:
    """Remove dates, numbers of documents and numbers called a slip from a text in lower case."""
    return apply_rewrites(_REFERENCES, _CLOCK.sub(r"\1 giờ", _SLIP.sub("", text)))


def reword_retorts(text: str) -> str:
    """Write “có ai bị nhắc đâu” as “không có ai bị nhắc”; remove it if it denies a number."""

    def reword(match: re.Match[str]) -> str:
        if _NO_RETORT.search(match[0]):
            return match[0]
        if re.search(rf"\b(?!năm|tư|20[0-9][0-9])(?:{_FEW})\b", match[0]):
            return ""
        return f"{match['subject']}không có {match['denied']}"

    return _RETORT.sub(reword, text)


def mark_asides(text: str) -> str:
    """Put a marker for each mention of a year and each word that announces a correction."""
    latest = max(_YEAR.findall(text), default="")
    dated = _YEAR.sub(lambda year: "năm nay" if year[1] == latest else "năm ngoái", text)
    return apply_rewrites(_MARKERS, dated)


def remove_asides(line: str) -> str:
    """Remove past results and whatever is denied or corrected from a standardized line."""
    line = apply_rewrites(_PAST, line).replace("nowadays", " ")
    statement, *corrections = apply_rewrites(_DENIED, line).split("correction")
    for correction in corrections:
        statement = _apply_correction(statement.strip(" ,"), correction.strip(" ,"))
    return " ".join(statement.split()).strip(" ,")


def _apply_correction(statement: str, correction: str) -> str:
    """Replace the last number by a corrected number, or else the last clause by the new words."""
    if not correction:
        return statement if not re.search("[0-9]", statement) else ""
    new = re.match(rf"(?:(?:phai|la|roi|,) )*({_NUMBER})(.*)", correction)
    old = re.fullmatch(rf"(.*?)({_NUMBER})([^0-9]*)", statement)
    if new and old and not re.match("[^,]*[0-9]", new[2]):
        sign = "%" * (old[2].endswith("%") and new[1][-1].isdigit())
        return f"{old[1]}{new[1]}{sign}{old[3]}{new[2]}"
    return f"{statement.rpartition(',')[0]} , {correction}"


def remove_question(line: str) -> str:
    """Remove “giả sử” and “thì được mấy điểm” from a standardized line."""
    return apply_rewrites(_QUESTION, line)
