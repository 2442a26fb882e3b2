"""The words by which a table names its columns, points, sums, bonuses and deductions.

Criteria tables and filled sheets are read by this one list, in Vietnamese and English. The English
patterns cover a whole label: “Total revenue” and “Bonus scheme in place” are criteria.
"""

import re
from collections.abc import Iterable

from models.shared.text import fold_text


class Term:
    """One meaning, as a regular expression for each language. `pattern` matches either."""

    def __init__(self, *, vi: str, en: str) -> None:
        self.vi = f"(?:{vi})"
        self.en = f"(?:{en})"
        self.pattern = f"(?:{vi}|{en})"

        either = re.compile(self.pattern)
        self.search = either.search
        self.match = either.match
        self.fullmatch = either.fullmatch


# -- amounts and headings of rows, in lower case with their accents --------------------------------

POINTS_UNIT = Term(vi="điểm|đ", en=r"(?:points?|pts?|marks?)\b")
AT_MOST = Term(
    vi="không quá|không vượt quá|tối đa|nhiều nhất|cao nhất",
    en=r"\b(?:max(?:imum(?: of)?|\.)?|up to|at most)",
)
EACH = Term(vi="mỗi|(?<!căn )cứ", en=r"\b(?:each|every|per(?! cent))\b")
PART = Term(
    vi="phần|mục|nhóm|chương|tiêu chí|tiêu chuẩn|nội dung|điều",
    en="part|section|group|category|criterion",
)
NOTE = Term(vi="ghi chú|lưu ý|chú ý", en="notes?(?=:)")

ALONE = r"(?=:?$| (?:\([^()]*?|[-–] )(?:không quá|tối đa|nhiều nhất|cao nhất) [^()]*\)?:?$)"
"""Nothing follows a Vietnamese word but its limit."""
BONUS = Term(
    vi=r"(?:điểm|phần|mục) (?:thưởng|cộng|khuyến khích)|(?:cộng|thưởng) điểm|thưởng$|diem thuong"
    rf"|(?:^thưởng|(?:thành tích )?được cộng|cộng thêm|khuyến khích|điểm ưu tiên){ALONE}",
    en=rf"(?:bonus(?:es)?|extra credits?)(?: {POINTS_UNIT.en})?"
    rf"|(?:extra|additional|added|plus) {POINTS_UNIT.en}",
)
DEDUCTION = Term(
    vi=r"(?:điểm|phần|mục) (?:bị |giảm )?(?:trừ|phạt)|trừ điểm|diem tru"
    rf"|(?:^phạt|bị trừ|điểm giảm){ALONE}",
    en=rf"(?:{POINTS_UNIT.en} )?(?:deductions?|penalty|penalties|demerits?)(?: {POINTS_UNIT.en})?"
    rf"|(?:deducted|minus|negative) {POINTS_UNIT.en}|{POINTS_UNIT.en} (?:deducted|off|lost)",
)
DEGREE = Term(
    vi=r"trở lên|\b(?:từ|dưới|trên|mức|đạt) [0-9]|[<>≤≥] ?[0-9]|[0-9%] đến "
    r"|\b(?:xuất sắc|giỏi|khá|trung bình|yếu)\b"
    r"|^(?:tốt|kém|đạt|chưa|không)\b|\bloại (?:tốt|[a-d])\b"
    r"|\b(?:giải|hạng|thứ) (?:nhất|nhì|hai|ba)\b"
    r"|\bcấp (?:quốc gia|trung ương|bộ|tỉnh|thành phố|huyện|cơ sở|trường|khoa)\W*$"
    r"|hoàn thành (?:tốt )?nhiệm vụ\W*$",
    en=r"\bor (?:more|less|above|below)$|^(?:below|under|over|above|(?:less|more) than) [0-9]"
    r"|[0-9%] to [0-9]|^(?:first|second|third) (?:prize|place)"
    r"|^(?:very )?(?:excellent|outstanding|good|fair|average|(?:un)?satisfactory|poor|weak"
    r"|yes|partly|no|none|(?:fully |partly |partially |not )?met)(?:$| ?[:(]| [-–—])",
)

# -- headings of columns, as `fold_text` gives them ------------------------------------------------

_SCORE = rf"(?:{POINTS_UNIT.en}|scores?)"
_HIGHEST = (
    r"(?:max(?:imum|\.)?|possible|potential|available|allocated|allotted|standard|full|highest)"
)
_OF_POINTS = rf"(?:{_HIGHEST}|total|value|range|allocation|number of|no\. of)"
_ASSESSOR = r"(?:apprais|review|assessor|evaluator|judge|verif|committee|council|cluster|peer)"
_SUBJECT = (
    r"(?:sub-? ?)?(?:criteri(?:on|a)|categor(?:y|ies)|activit(?:y|ies)|(?:indicator|item|section"
    r"|part|group|area|aspect|component|factor|task|question|parameter|element|dimension"
    r"|metric|kpi)s?)"
)

NUMBER_COLUMN = Term(
    vi=r"(stt|tt|so tt|so thu tu|thu tu|muc|khoan|ma|so|tc|#)\.?",
    en=r"((s[lr]?|serial|item|criterion)\.? ?)?(no|nr|number|id|code)\.?|s/n|ref\.?",
)
CRITERIA_COLUMN = Term(
    vi=r"^(cac |ten |nhom )?"
    r"(noi dung|tieu chi|tieu chuan|chi tieu|nhiem vu|danh muc|hang muc|linh vuc|hanh vi|loi vi)",
    en=rf"^(?!{_SCORE} (per|for) )(\w+ ){{0,2}}{_SUBJECT}( name|( ?/ ?| and | of | for )[\w -]+)?$",
)
NAMES_COLUMN = Term(
    vi=r"(ten )?(ho (va )?ten|don vi|co quan|dia phuong|tap the|lop)(,.*)?",
    en=r"(unit|team|school|student|agency|department)( name)?|full name",
)
RANK_COLUMN = Term(vi=r"(xep|thu) hang|vi thu|xep thu", en="rank(ing)?")
PROOF_COLUMN = Term(
    vi=r"minh chung|kiem chung|tai lieu|ho so|can cu cham",
    en=r"^(\w+ )?(evidence|proof|documents)( required)?$|^means of verification$",
)
SCORER_COLUMN = Term(
    vi=r"(co quan|don vi|cac so|so|nganh)((,| va|/)? (ban|nganh|chuyen mon|chu tri|phu trach))*"
    r" (cham( diem)?|tham dinh|danh gia|theo doi)",
    en="scoring (body|agency)",
)
RULES_COLUMN = Term(
    vi=r"cach (cham|tinh|thuc)|phuong phap|huong dan|dien giai|ghi chu|yeu cau"
    r"|quy dinh (cham|cu the)|quy dinh (cong|tru|thuong)|^barem$|^dieu chinh$|^diem moi lan$"
    r"|muc (do|danh gia)|(?<!^diem )chi tiet|mo ta|giai thich",
    en=r"^(\w+ )?(description|detail|note|remark|guid(e|ance|eline)|rule|method|requirement)s?$"
    r"|^how .*scor",
)
POINTS_COLUMN = Term(
    vi=r"\bdiem\b|\btoi da\b|\bthang diem\b",
    en=rf"^({_OF_POINTS} )*({_SCORE}\.?|max(imum|\.)?|possible|out of)( {_OF_POINTS})*$",
)
BARE_POINTS_COLUMN = Term(vi="(so )?diem", en=_SCORE)
SCALE_COLUMN = Term(
    vi=r"(so )?diem (chuan|toi da|quy dinh)|(thang|khung) diem", en=POINTS_COLUMN.en
)
MAXIMUM = Term(vi=r"chuan|toi da|quy dinh|thang|cao nhat", en=rf"\b{_HIGHEST}\b|^out of")
WEIGHT_COLUMN = Term(
    vi=r"^(trong so|t[yi] trong|t[yi] le diem)( diem| toi da| ?%)?$",
    en=r"^(% |\w+ )?weight(s|ing|age)?( in)? ?%?$|^percent(age)?$"
    r"|^% of (\w+ )?(total|score|grade)$",
)
WEIGHT = Term(vi="trong so", en="weight")
FACTOR_COLUMN = Term(vi="he so", en="multiplier|coefficient")
BONUS_COLUMN = Term(
    vi=r"(^|(?<!tong )diem |muc )(cong|thuong)( diem| toi da| muc| moi lan)?($| ?[(,/])",
    en=rf"^{BONUS.en}$",
)
DEDUCTION_COLUMN = Term(
    vi=r"(^|diem |muc )(tru|phat)( diem| toi da| muc| moi lan)?($| ?[(,/])",
    en=rf"^{DEDUCTION.en}$",
)

# -- headings of the columns that are filled in later, folded too ----------------------------------

_REACHED = "(?:earned|awarded|obtained|achieved|scored|received|given|claimed|actual)"

OWN_SCORE_COLUMN = Term(
    vi=r"\btu (cham|danh gia|cho diem|nhan)\b|^(so )?diem don vi|^don vi cham$",
    en=rf"self.?(scor|assess|evaluat|rat(ed|ing))|^(own|our|your|unit('s)?) {_SCORE}$",
)
"""Points of which the heading says that the unit gives them."""
SELF_SCORE_COLUMN = Term(
    vi=rf"{OWN_SCORE_COLUMN.vi}|^(so )?diem (dat|thuc hien|cham$)",
    en=rf"{OWN_SCORE_COLUMN.en}|^{_REACHED} {_SCORE}$|^{_SCORE} {_REACHED}$",
)
"""These, and points that are given by nobody in particular."""
LATER_COLUMN = Term(
    vi=r"tu cham|tu danh gia|tham dinh|dat duoc|diem dat|thuc te|ket qua|thong nhat|phuc tra"
    r"|hoi dong|thuong truc|don vi|(cum|khoi|to|doan|ban|so|cap tren|duoc)( \S+)? cham|cham cheo",
    en=rf"{SELF_SCORE_COLUMN.en}|^{_ASSESSOR}|^({_REACHED}|results?|(agreed|final) {_SCORE})$",
)
FILLED_IN = Term(vi=r"danh gia|cham|dat|tong|nam ", en="^score|total")
NOT_OWN_COLUMN = Term(
    vi=r"chuan|toi da|quy dinh|(thang|khung) diem$|tham dinh|cham cheo|(cum|khoi|hoi dong) cham",
    en=rf"\b{_HIGHEST}\b|^out of$|\b{_ASSESSOR}",
)
"""The maxima, and the points that others give."""
EXPLANATION_COLUMN = Term(
    vi=r"giai trinh|thuyet minh|ly do", en=r"explanation|justification|\breasons?\b"
)
NOT_POINTS_COLUMN = Term(
    vi=rf"{EXPLANATION_COLUMN.vi}|can cu|tai lieu|minh chung|^bang |ket qua$",
    en=rf"{EXPLANATION_COLUMN.en}|evidence|comments?$|\b(sheet|form|table)\b",
)
EXTRA_SCORE_COLUMN = Term(
    vi=r"^[^(]*(diem|cham|gia) (thuong|cong|tru)($| ?\()",
    en=rf"^[^(]*\b({BONUS.en}|{DEDUCTION.en})($| ?\()",
)

# -- sums, and what stands around a table, folded too ----------------------------------------------

PART_NUMBER = Term(
    vi=r"(?:(?:cac )?(?:muc|phan|nhom|tieu chi|tieu chuan|noi dung) )?(?:[ivx]+|[a-e]|[0-9]+)\b",
    en=rf"(?:for |of )?{PART.en}s? (?:[ivx]+|[a-z]|[0-9]+)\b",
)
SUBTOTAL = Term(vi=r"^tieu (?:cong|tong)\b", en=rf"\bsub[- ]?total\b|^{PART.en} (?:\w+ )?total\b")
TOTAL = Term(
    vi=r"(?:diem )?tong(?: cong)?(?: so)?(?: diem)?(?: chuan| toi da)?|cong|diem toi da"
    r"|cong (?:so )?diem(?: chuan|(?= (?:muc|phan) ))",
    en=rf"(?:(?:grand|overall|final|{_HIGHEST}) )*(?:totals?|sum|{SUBTOTAL.en})"
    rf"(?: (?:{_OF_POINTS}|{_SCORE}|{_REACHED}|weight))*"
    rf"|(?:(?:final|{_HIGHEST}) )+{_SCORE}(?: {_HIGHEST})?",
)
LIKELY_TOTAL = Term(
    vi=r"tong (?:cong|(?:so )?diem)\b|diem (?:cong )?toi da (?:cua |cho )?(?:muc|phan)",
    en=rf".*{SUBTOTAL.en}|grand total\b"
    rf"|total (?:for|out of|{_SCORE}|(?:with |including )?(?:{BONUS.en}|{DEDUCTION.en})$)\b",
)
"""How the name of a sum may begin; in a numbered list such a row is an item."""
TOTAL_LABEL = Term(vi=r"tong(?: cong| so)?", en=r"(?:grand )?total")
"""What stands for a sum's number. A bare “Cộng” there may mark a bonus."""
FILLED_TOTAL = Term(
    vi=r"(tong|cong|total)"
    r"( (cong|so|diem|chuan|toi|da|tu|cham|dat|duoc|cac|hai|ba|bon|phan|muc|[ivx]+|[a-e]|\d+))*",
    en=rf"{TOTAL.en}( self score| out of \d+| {PART_NUMBER.pattern})*|.*{SUBTOTAL.en}.*",
)
FILLED_SUBTOTAL = Term(
    vi=r"\D*?\b(phan|muc|cong) ([ivx]+|[a-e]|\d)", en=rf".*{SUBTOTAL.en}.*|\D* {PART_NUMBER.en}"
)
GRADES = Term(vi=r"xep loai|phan loai|xep hang", en=r"^(grades?|grading|ratings?)( scale)?:?$")
TITLE = Term(
    vi=r"(?<!cao )\bbang\b|phieu|tieu chi|thang diem|cham diem|danh gia|chi so",
    en=r"\b(criteria|scoring|score ?(sheet|card)|rubric|evaluation|assessment)\b",
)

_ENGLISH_WORD = re.compile(rf"\b(?:{_SCORE}|{_SUBJECT}|{WEIGHT.en})\b")
_VIETNAMESE_POINTS = re.compile(r"\bdiem\b|\btoi da\b|\bnoi dung\b|\btieu chi\b")


def is_english(texts: Iterable[str]) -> bool:
    """Tell whether a table speaks of its criteria and points in English, and only so."""
    folded = []
    for text in map(fold_text, texts):
        if _VIETNAMESE_POINTS.search(text):
            return False
        folded.append(text)
    return any(map(_ENGLISH_WORD.search, folded))
