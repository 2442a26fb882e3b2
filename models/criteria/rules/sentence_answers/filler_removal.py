"""Remove from a sentence what is not its answer: dates, documents, past results, slips."""

import re

from models.criteria.rules.sentence_answers.idioms import apply_rewrites, compile_rewrites
from models.shared.grammar.vocabulary import ENDING

_YEAR = re.compile(r"\bn[ăa]m (20[0-9]{2})\b(?![.,][0-9]| ?(?:t[ỷỉyi]|tri[ệe]u)\b(?! l[ệe]))")
"""Example: “năm 2026 đạt 95%” (in 2026 we reached 95%)."""
_ORDER = "quy[ếe]t [đd][ịi]nh|q[đd]|c[ôo]ng v[ăa]n|cv"
_DOCUMENT = (
    rf"{_ORDER}|b[áa]o c[áa]o|bc|k[ếe] ho[ạa]ch|v[ăa]n b[ảa]n"
    r"|th[ôo]ng b[áa]o|k[ếe]t lu[ậa]n|t[ờo] tr[ìi]nh"
)
_MONTH = "[0-9]{1,2}|giêng|hai|ba|tư|năm|sáu|bảy|tám|chín|mười(?: một| hai)?|chạp"
_FEW = "[0-9]+|một|hai|ba|bốn|tư|năm|sáu|bảy|tám|chín|mười"
_REFERENCES = compile_rewrites(
    (
        # Example: “sáng thứ hai em gửi” (I will send it on Monday morning).
        (rf"(?:sáng|trưa|chiều|tối|hôm) thứ (?:{_FEW})|thứ (?:{_FEW}) (?:tuần|này|tới)", " "),
        # Example: “đã ban hành hai tuần trước” (it was issued two weeks ago).
        (rf"(?:{_FEW}) (?:ngày|tuần|tháng) (?:thêm|trước)", " "),
        # Example: “ba năm qua không có vi phạm” (there has been no violation for three years).
        (rf"(?:{_FEW}) năm(?= (?:thêm|rồi|qua))|[0-9]+ năm(?=$|[,.])", " "),
        # Example: “đã ban hành quyết định 15/QĐ-UBND” (decision 15/QĐ-UBND was issued).
        (r"(?:s[ốo] )?[0-9]+(?:/[0-9]{4})?[/-][a-zđ]{2,}[0-9]*(?:[-/][a-zđ]+)*", " "),
        # Example: “đạt 95% theo báo cáo số 12” (we reached 95% according to report no. 12).
        (rf"(?:theo )?(?:{_DOCUMENT}) s[ốo] [0-9]+(?:/[0-9]+)*(?: v[àa] [0-9]+(?! ?\w))?", " "),
        # Example: “ba năm liền đạt loại tốt” (we were rated good three years running).
        (r"\w+ n[ăa]m (?:li[ềe]n|li[êe]n ti[ếe]p|g[ầa]n [đd][âa]y)", " "),
        # Example: “đã gửi báo cáo năm” (the annual report was sent).
        (r"(b[áa]o c[áa]o|t[ổo]ng k[ếe]t) n[ăa]m(?! (?:20|nay|ngo|tr|l[ầa]n|m[ưu]|c[áa]i))", r"\1"),
        # Example: “chậm 2 lần, mỗi lần 3 ngày” (we were late twice, by 3 days each time).
        (r"t[ừu]ng \w+ [0-9]+ (?:ng[àa]y|tu[ầa]n|th[áa]ng)", " "),
        # Example: “có 2 sáng kiến theo quyết định 45” (there are 2 initiatives under decision 45).
        (rf"(?:theo|t[ạa]i) (?:{_ORDER}) [0-9]+", " "),
        # Example: “công văn 1234 đã gửi rồi” (official letter 1234 has been sent).
        (
            rf"({_ORDER}) (?:[0-9]{{3,}}(?![.,][0-9]| ?[%/])|[0-9]+(?= ng[àa]y [0-9]| c[ủu]a ))",
            r"\1",
        ),
        # Example: “đã triển khai Nghị quyết 57” (Resolution 57 has been put into effect).
        (
            (
                r"(ngh[ịi] quy[ếe]t|nq|ngh[ịi] [đd][ịi]nh|ch[ỉi] th[ịi]|[đd][ềe] [áa]n|iso)"
                r" (?:s[ốo] )?[0-9]+(?::[0-9]+)?"
            ),
            r"\1",
        ),
        # Example: “ban hành ngày 15/3/2026” (it was issued on 15 March 2026).
        (r"[0-9]{1,2}[/.-][0-9]{1,2}[/.-](?:20)?[0-9]{2}", " "),
        # Example: “đến 30/11 đạt 92%” (by 30 November we had reached 92%).
        (
            (
                r"(?:ng[àa]y|h[ôo]m|[đd][ếe]n(?: h[ếe]t)?|t[ớo]i|th[ờo]i [đd]i[ểe]m|ch[ốo]t)"
                r" [0-3]?[0-9][/-](?:1[0-2]|0?[1-9])"
            ),
            " ",
        ),
        # Example: “ban hành ngày 15 tháng 3” (it was issued on 15 March).
        (r"ng[àa]y [0-9]{1,2}(?= th[áa]ng)", " "),
        # Example: “6 tháng đầu năm đạt 48%” (we reached 48% in the first 6 months).
        (r"(?:[0-9]{1,2}|sáu|chín) th[áa]ng [đd][ầa]u n[ăa]m", " "),
        # Example: “hết tháng 11 đạt 92%” (we had reached 92% by the end of November).
        (rf"(?<!từng )(?:h[ếe]t )?th[áa]ng (?:{_MONTH})(?:/20[0-9]{{2}})?(?![.,][0-9]| ?%)", " "),
        # Example: “hết quý III đạt 75%” (we had reached 75% by the end of the third quarter).
        (r"(?:h[ếe]t )?qu[ýíy] (?:[1-4]|i{1,3}|iv|một|hai|ba|bốn)(?:/20[0-9]{2})?", " "),
        # Example: “giai đoạn 2021-2025 có 3 sáng kiến” (there were 3 initiatives in 2021–2025).
        (r"(?:giai [đd]o[ạa]n |nhi[ệe]m k[ỳy] |n[ăa]m )?20[0-9]{2} ?[-–] ?20[0-9]{2}", " "),
        # Example: “2026 đạt 95%” (in 2026 we reached 95%).
        (r"^20[23][0-9](?= (?!t[ỷỉyi]\b|tri[ệe]u|tr[êe]n)[^\W\d])", " "),
    )
)
_MARKERS = compile_rewrites(
    (
        # Example: “85%, à nhầm, 95%” (85%, sorry, I mean 95%).
        (
            (
                r"(?:(?:à|a|ấy|í|ý|ồ) )?(?:(?:em|anh|chị|tôi|mình) )?(?:(?:ghi|gõ|nói) )?"
                r"(?:nhầm|nham|lộn)|(?:à|a|ấy) (?:quên|quen)|à (?:thôi|mà)|"
                r"(?:à|ấy) (?:không|ko)(?: phải)?(?! (?:có|bị))|a (?:khong|ko|thoi)(?= ?,| [0-9])|"
                r"s[ửu]a (?:l[ạa]i )?(?:th[àa]nh|l[àa])|xin l[ỗo]i|(?:ý|chính xác|đúng ra) là"
            ),
            " , correction ",
        ),
        # Example: “năm ngoái đạt 90%” (last year we reached 90%).
        (r"n[ăa]m (?:ngo[áa]i|tr[ưu][ớo]c)|(?:c[ùu]ng k[ỳìy]|k[ỳìy] tr[ưu][ớo]c)", " formerly "),
        # Example: “năm nay đạt 95%” (this year we reached 95%).
        (r"(?:c[òo]n )?(?:n[ăa]m (?:nay|ni)|k[ỳìy] n[àa]y)", " nowadays "),
    )
)
_PAST = compile_rewrites(
    (
        # Example: “đạt 95%, tăng 3% so với năm ngoái” (we reached 95%, 3% more than last year).
        (r"(?:tang|giam|(?:cao |thap |kem )?hon|bang|nhu) (?:[^ ,]+ ){0,4}?formerly[^,]*", " "),
        # Example: “90% là năm ngoái, năm nay 95%” (90% was last year, this year it is 95%).
        (r"(?:^|(?<=, ))[^,]*formerly(?: thi)?(?= (?:, )?nowadays| va [^,]*nowadays)", " "),
        # Example: “đạt 95%, năm ngoái 90%” (we reached 95%, last year 90%).
        (r"(?:so voi )?formerly[^,]*?(?= ,| nowadays|$)", " "),
    )
)
_DENIED = compile_rewrites(
    (
        # Example: “95% chứ không phải 85%” (it is 95%, and not 85%).
        (r"chu (?:khong|chua)(?: phai)? [^,]*", " "),
        # Example: “có 3 thôi, không phải 4” (there are only 3, not 4).
        (r"(?<=[0-9] )(?:thoi |, )*khong phai [0-9.]+%?$", " "),
        # Example: “it is 8, not 7” (in English).
        (r"(?<=[0-9%] )(?:, )?not [0-9.]+%?$", " "),
        # Example: “không phải 85% mà là 95%” (it is not 85% but 95%).
        (r"khong phai [^,]*?(?: ,)? ma(?: la)?", " "),
        # Example: “không phải 4 đâu, 3 thôi” (it is not 4, only 3).
        (r"khong phai (?:la )?[0-9.]+%?(?: dau)? ,", " "),
        # Example: “95% mới đúng” (95% is the right figure).
        (r"([0-9.]+[%$]?) moi (?:la )?(?:dung|phai|chuan|chinh xac)(?! h[ae]n)", r"\1"),
    )
)
_QUESTION = compile_rewrites(
    (
        # Example: “giả sử đạt 90%” (suppose that we reach 90%).
        (r"gia su|(?<!tham )gia du|vi du|neu nhu|neu ma|neu|lo nhu|lo ma|cho hoi", " "),
        # Example: “đạt 90% thì được mấy điểm” (how many points does 90% get).
        (
            (
                r"(?:thi )?(?:(?:se|co|bi|duoc|tru|cong|tinh|con|mat|la|ra|het|diem) )*"
                r"(?:(?:bao nhieu|may|nhieu|bn)(?: diem)?|sao|the nao)[^0-9]*$"
            ),
            " ",
        ),
        # Example: “vắng 1 buổi thì có bị trừ không” (does missing 1 meeting cost points).
        (r"thi (?:co )?(?:bi tru|duoc cong|duoc diem|duoc du diem|mat diem)[^0-9]*$", " "),
    )
)
_SLIP = re.compile(r"[,(] ?(?:số )?[0-9][0-9.,]*%? (?:\w+ ){0,2}là (?:\w+ ){0,2}(?:nhầm|lộn|sai)\b")
"""Example: “đạt 95%, số 59 là gõ nhầm” (we reached 95%, the 59 was a typing slip)."""
_NUMBER = r"[0-9][0-9.]*[%$]?"
_CLOCK = re.compile(r"(?<![0-9:])([01]?[0-9]|2[0-3])[:hg][0-5][0-9](?![0-9:%])")
"""Example: “em gửi lúc 14h30” (I sent it at 14:30)."""
_RETORT = re.compile(
    r"(?:^|(?<=[,;.] ))(?P<subject>[^,;.]*?)\b(?:c[óo] |(?=ai |bị |\w+ \w+ nào ))"
    r"(?P<denied>[^,;.]+?) (?:đâu|(?<!dan )(?<!dung )(?<!top )(?<!\bo )dau)"
    f"(?=(?: (?:{ENDING}|a|mà|ma|em|cháu))*(?:[,;.!]|$))"
)
"""Example: “có ai bị nhắc đâu” (nobody was reprimanded at all)."""
_NO_RETORT = re.compile(r"\b(không|khong|ko|k|chưa|chua)\b|\b(ở|tại|từ|vào|đến|tới|đi|về) đâu")
"""Example: “không có ai bị nhắc đâu” (no, nobody was reprimanded)."""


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
