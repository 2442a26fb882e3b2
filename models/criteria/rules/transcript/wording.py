"""Read points from the wording of an official's table: amounts, prices, levels and caps."""

import re
import unicodedata
from collections.abc import Sequence
from dataclasses import dataclass
from decimal import Decimal
from functools import lru_cache

from models.criteria.rules.transcript.english_rules import find_stated_limit, split_stated_points
from models.criteria.rules.transcript.vocabulary import (
    ALONE,
    AT_MOST,
    BONUS,
    DEDUCTION,
    DEGREE,
    EACH,
    PART,
    POINTS_UNIT,
)
from models.shared.text import has_hidden

_N = r"(?<![0-9])([0-9]{1,6}(?:[.,][0-9]{1,3})?)"
_POINTS = rf"{_N}\s*(?:điểm|đ)(?!\w)"
_WRITTEN = re.compile(r"([0-9]+)(?:[.,]([0-9]+))?")
_MENTION = re.compile(_POINTS, re.IGNORECASE)
_BEFORE = r"(?:(?:tổng |số )?điểm(?: chuẩn| tối đa)?|tổng|tối đa|cao nhất)?\s*(?:là\s*)?:?\s*"
_IN_BRACKETS = re.compile(
    rf"\s*[(\[]\s*{_BEFORE}(?:(?:từ )?0 ?(?:-|–|đến) ?)?{_POINTS}"
    r"(?:\s*tối đa)?\s*[)\]](?:\s*[.:;]?\s*$)?",
    re.IGNORECASE,
)
_AT_THE_END = re.compile(
    rf"[:–—-]\s*{_BEFORE}{_POINTS}\s*(?:$|[.;(]|,? [^0-9]{{0,30}}:$|:$)", re.IGNORECASE
)
_LAST_WORDS = re.compile(rf"[^\W\d] {_POINTS}[.;:]?$", re.IGNORECASE)
_PRICING = re.compile(r"\b(?:trừ|(?<!điểm )(?:cộng|(?<!khen )thưởng)\W*$)", re.IGNORECASE)
_AT_MOST = re.compile(
    rf"(?:{AT_MOST.vi}"
    r"(?=[^0-9]{0,6}[0-9.,]+\s*(?:điểm|đ)(?!\w))|tối đa)"
    rf"\s*(?:là\s*)?:?\s*{_N}(?:\s*(?:điểm|đ)(?!\w)|(?=\s*(?:[);]|[.,](?![0-9])|$)))",
    re.IGNORECASE,
)
_AT_MOST_OR_RATE = re.compile(
    rf"{_AT_MOST.pattern}|(?:tối đa|không quá) {_N}(?= ?/\D)", re.IGNORECASE
)
_OCCASION = (
    r"(?! ?(?:0?1 |một )?(?:năm|đơn vị|tiêu chí|tiêu chuẩn|mục|phần|nội dung|kỳ (?:chấm|xét))\b)"
)
"""A limit for each year, unit or item is one for all that a sheet counts."""
_RATE_AFTER = re.compile(
    rf" ?(?:/|(?:cho |đối với |trong )?(?:mỗi|từng)\b|(?:cho |trên |trong )?(?:một|0?1)(?= ))"
    rf"{_OCCASION} ?(?:0?1 )?[^\W\d]+",
    re.IGNORECASE,
)
_WHOLE_PERIOD = re.compile(r" ?(?:(?:cho |trong )?cả|trong|/) ?(?:năm|kỳ chấm)\b", re.IGNORECASE)
_RATE_BEFORE = re.compile(
    rf"\b(?<!của )(?:mỗi|từng)\b{_OCCASION}(?:[^0-9;.(\n]|\b0?1 (?!điểm|đ\b)){{1,80}}\Z",
    re.IGNORECASE,
)
_TAKEN = re.compile(
    r"(?:\btrừ\s*(?:đi\s*|thêm\s*|ngay\s*)?[:(]?|[:(] ?[-−–]|^[-−–](?=[0-9]))"
    rf"\s*{_N}\s*(?:(?:điểm|đ)(?!\w)|(?=/\D)|$)",
    re.IGNORECASE,
)
_TAKEN_EACH = re.compile(
    r"(?:\b(?:(?<!xử )phạt|giảm|mất)(?: đi| thêm)? |\s[-−–]"
    r"|\b(?:trừ điểm|điểm trừ|(?:bị|mức) (?:trừ|phạt|giảm):"
    r"|(?:trừ|(?<!xử )phạt|bị giảm|bị mất) (?=(?:cho |đối với )?(?:mỗi|từng)\b))"
    rf"(?:[^0-9;]|\b0?1 (?!điểm|đ\b)){{0,60}}?){_POINTS}(?! nóng| đen)",
    re.IGNORECASE,
)
"""Further wordings of a deduction, which are certain only beside “mỗi” or “/lần”."""
_GIVEN = re.compile(
    r"(?:(?<!không )(?<!chưa )\b(?:được(?: hưởng| tính)?|(?<!công )(?<!tổng )cộng|(?<!khen )thưởng)"
    rf"(?: thêm)? |\+ ?){_POINTS}"
    r"|(?:^|\bđược )(?:cộng|thưởng)(?::| (?:mỗi|cho)\b)|\bđiểm (?:cộng|thưởng)\b|\bcộng điểm\b",
    re.IGNORECASE,
)
"""A verb or sign that belongs to the price itself. What is priced says nothing of its direction."""
_SIGNED = re.compile(rf"[-−–+]{_POINTS} ?(?:/|mỗi|cho mỗi)", re.IGNORECASE)
_NUMBER_WORDS = {"hai": 2, "ba": 3, "bốn": 4, "năm": 5, "sáu": 6, "bảy": 7, "tám": 8, "mười": 10}
_PER = re.compile(
    r"(?:\b(?:mỗi|(?<!căn )cứ)(?: có| đủ| thêm)? |(?<=[mđ]) ?/ ?)(?:\w+ \((?=[0-9]+\)))?"
    rf"([0-9]{{1,4}}|(?<!mỗi )(?<!/)(?<!/ )năm|{'|'.join(sorted(set(_NUMBER_WORDS) - {'năm'}))})"
    r"\)? (?!điểm|đ\b|%|triệu|tỷ|nghìn)(?=[^\W\d])",
    re.IGNORECASE,
)
_NO_QUANTITY = re.compile(r"\([1-9]\)|\bngày [0-9]{1,2}/[0-9]{1,2}(?:/[0-9]{4})?\b")
"""The mark of a footnote, and a date."""
_ONE = re.compile(r"(?<![0-9.,])0?1 (?!%|triệu|tỷ)(?=[^\W\d])")
_EACH = re.compile(
    rf"\b{EACH.vi}\b|(?:điểm|đ)\s*(?:/|(?:cho|đối với) (?:một|1|01|từng)\b)", re.IGNORECASE
)
_ONE_EVENT = re.compile(
    rf"(?<!từ )(?<!từ 0)(?:{_ONE.pattern}(?!điểm|đ\b)|\bmột (?!số|phần|trong|nửa))|\btừng\b"
    r"|(?:[0-9]|trừ) ?/ ?(?-i:[a-zđ])",
    re.IGNORECASE,
)
"""A price that is given for a single event: “vắng 01 buổi trừ 2 điểm”, “trừ 2/lần”."""
_ONLY_ONCE = re.compile(r"\b(?:chỉ|tính|trừ|cộng) (?:một|0?1) lần\b", re.IGNORECASE)
_NAMED_EVENT = re.compile(rf".*:(?=\W*(?:\w+ )?{_POINTS} ?/)", re.IGNORECASE)
"""What stands before a complete rate only says which events count."""
_RATE = re.compile(rf"\(?(?:[+\-−–]|cộng|trừ)? ?{_N} ?(?:điểm|đ)? ?/ ?(.*[^\W\d].*)", re.IGNORECASE)
_CELL = re.compile(
    rf"(tối đa(?: là)?|không quá|đến|dưới|≤|<=?)?:?\s*([+\-−–]|cộng|trừ)?\s*{_N}\s*(?:điểm|đ)?"
    r"\s*(?:tối đa)?\s*(/.{1,30})?",
    re.IGNORECASE,
)
_SPAN = re.compile(
    rf"(?:từ\s*)?{_N}\s*(?:điểm|đ)?\s*(?:-+>?|–|—|→|÷|đến|tới)\s*(?:<|dưới)?\s*{_N}\s*(?:điểm|đ)?",
    re.IGNORECASE,
)
_ENGLISH_CELL = re.compile(
    rf"(?:(?P<limit>{AT_MOST.en}:?|[0-9.]{{1,6}} ?(?:[-–—]|to))|out of)? ?(?P<amount>[-−–+]? ?{_N})"
    rf"(?: ?{POINTS_UNIT.pattern}\.?)?(?: (?P<late_limit>{AT_MOST.en}))?",
    re.IGNORECASE,
)
_SPAN_OF_POINTS = re.compile(rf"{_SPAN.pattern}(?<=[mđ])(?!\w)", re.IGNORECASE)
_UP_TO = re.compile(rf"(?<!dẫn )\b(?:đến|tới) {_POINTS}(?! nóng| đen)", re.IGNORECASE)
_OUTCOME = re.compile(
    rf"(?::|(?:thì )?điểm(?: \w+){{0,2}} (?:là|bằng):?|thì(?: được| đạt)?)"
    rf"\s*{_N}\s*(?:điểm|đ)?[.;]?$",
    re.IGNORECASE,
)
_QUALIFIED = re.compile(rf"\w\W+{_POINTS}\W+(?!nếu|khi|đối với)[^\W\d]", re.IGNORECASE)
"""Words on both sides of the points. A condition that follows them is the level's own name."""
_DEGREE = re.compile(DEGREE.pattern, re.IGNORECASE)
_REFERENCE = re.compile(
    r"(?i:mục|phần|tiêu chí|tiêu chuẩn) ([A-Za-z]?[0-9][0-9.]*|[IVX]+\b|\w\b)"
    r"( ?(?:[,+]|và|đến) ?\w)?"
)
MOST_POINTS = 10_000
"""A larger number is money or a head count."""
_CLAUSES = re.compile(r"[;\n]+|(?<=[^\W\d_])\.\s+")
_BRACKETS = str.maketrans("()[]", "    ")
_EDGES = " \t:;,.-–—+•*"


@dataclass(frozen=True, slots=True)
class CellAmount:
    """Points as a cell says them; below zero they are taken off.

    `each`: for every occasion; `up_to`: that many at most.
    """

    points: Decimal
    each: bool = False
    up_to: bool = False


@dataclass(frozen=True, slots=True)
class Priced:
    """Words with the points they are worth; `cap`: the most that they come to."""

    words: str
    points: Decimal
    cap: Decimal | None = None


def clean_text(text: str) -> str:
    """Return text as one line in NFC, without hidden characters."""
    line = " ".join(unicodedata.normalize("NFC", text).split())
    return (
        "".join(character for character in line if not has_hidden(character))
        if not line.isprintable()
        else line
    )


def parse_amount(written: str) -> Decimal | None:
    """Parse a number in a criteria table; it has two decimals at most, so 1.000 is a thousand."""
    match = _WRITTEN.fullmatch(written)
    if match is None or len(match[2] or "") > len("000"):
        return None
    if len(match[2] or "") == len("000"):
        value = Decimal(match[1] + match[2]) if match[1].strip("0") else None
    else:
        value = Decimal(f"{match[1]}.{match[2] or 0}").normalize() + 0
    return value if value is not None and value <= MOST_POINTS else None


def parse_cell_points(cell: str) -> CellAmount | None:
    """Parse a cell of points: 20; 2,5 điểm; tối đa 5; 0 - 5; -2; 1 điểm/lần."""
    return _parse_cell(cell)


@lru_cache(maxsize=4096)
def _parse_cell(cell: str) -> CellAmount | None:
    text = clean_text(cell.translate(_BRACKETS)).strip(" .*'")
    if span := _SPAN.fullmatch(text):
        high = parse_amount(span[2])
        return None if high is None else CellAmount(high, up_to=True)
    match = _CELL.fullmatch(text)
    if match is None:
        return _parse_english_cell(text)
    points = parse_amount(match[3])
    if points is None:
        return None
    is_taken = (match[2] or "+").lower() not in ("+", "cộng")
    is_rate = any(map(str.isalpha, match[4] or ""))
    if match[4] and not is_rate:  # 8/10 is a score or a date
        return None
    is_limit = bool(match[1]) or "tối đa" in text.lower().partition("/")[0]
    return CellAmount(-points if is_taken else points, is_rate, is_limit)


def _parse_english_cell(text: str) -> CellAmount | None:
    """Parse “20 points”, “max 5” or “0 to 5 marks”."""
    match = _ENGLISH_CELL.fullmatch(text)
    if match is None or (amount := parse_cell_points(match["amount"])) is None:
        return None
    return CellAmount(amount.points, up_to=bool(match["limit"] or match["late_limit"]))


def spell_rate(cell: str) -> str:
    """Write a cell such as “-2/vụ (tối đa 6)” as an unsigned sentence; empty if it is no rate."""
    match = _RATE.fullmatch(clean_text(cell))
    return f"{match[1]} điểm/{match[2]}" if match and parse_amount(match[1]) else ""


def split_own_points(text: str) -> tuple[str, Decimal | None]:
    """Return a text and the points that it states: “… (20 điểm)”, “…: 20 điểm”, “tối đa 20 điểm”.

    Points in brackets are removed from the text.
    """
    name, stated = split_stated_points(text)
    if stated:
        return name, parse_amount(stated)

    match = _IN_BRACKETS.search(text) or _AT_THE_END.search(text)
    before = text[: match.start()] if match else text
    is_price = _EACH.search(before) or (
        _PRICING.search(before) and not is_bonus_or_deduction(before)
    )
    if is_price or (not match and (_TAKEN.search(text) or limits_losses(text))):
        return text, None if "trừ" in text.lower() or _TAKEN.search(text) else find_total_limit(
            text
        )
    if match and match.re is _IN_BRACKETS and not _IN_BRACKETS.search(text, match.end()):
        return f"{before}{text[match.end() :]}".strip(), parse_amount(match[1])
    if match and re.search(r":\s*$", before):  # “Đi muộn: -1 điểm”
        return text, None
    match = match or _find_limit(text)
    return text, parse_amount(match[1]) if match else None


def drop_closing_points(name: str, points: Decimal | None) -> str:
    """Return “Phong trào: 10 điểm” without these points, which a new maximum would make false."""
    match = re.fullmatch(r"(?=[^:]*\w)([^:]+?) ?: ?([0-9][0-9.,]*) ?điểm[.;]?", name)
    is_own = match and parse_amount(match[2]) == points and not list_point_mentions(match[1])
    return match[1] if match and is_own else name


def find_closing_points(text: str) -> Decimal | None:
    """Return the points with which a sentence of prose ends: “Báo cáo đúng hạn 10 điểm”."""
    match = _LAST_WORDS.search(text)
    if match is None or len(list_point_mentions(text)) > 1 or is_each(text) or is_degree(text):
        return None
    return None if _PRICING.search(text[: match.start(1)]) else parse_amount(match[1])


def split_clauses(text: str) -> list[str]:
    """Split an explanation into its sentences."""
    clauses = (strip_marks(clean_text(part)) for part in _CLAUSES.split(text))
    return [piece for clause in clauses if clause for piece in _split_losses(clause)]


def _split_losses(clause: str) -> list[str]:
    """Split a sentence that is a list of deductions: “A trừ 2 điểm, B trừ 4 điểm”."""
    pieces = re.split(r"(?<=điểm), ", clause)
    is_list = len(pieces) > 1 and all(
        parse_deduction(piece) and not find_total_limit(piece) for piece in pieces
    )
    return pieces if is_list else [clause]


def strip_marks(text: str, marks: str = _EDGES) -> str:
    """Strip bullets and punctuation from a sentence, but not the sign of “-2 điểm/lần”."""
    return text.rstrip(marks) if _SIGNED.match(text) else text.strip(marks)


def parse_deduction(clause: str) -> Priced | None:
    """Parse a deduction and its price: “Mỗi báo cáo chậm trừ 2 điểm”."""
    match = _TAKEN.search(clause)
    if match is None and is_each(clause) and not states_gain(clause):
        match = _TAKEN_EACH.search(_AT_MOST.sub("", clause))
    points = parse_amount(match[1]) if match else None
    if match is None or not points or len(_MENTION.findall(clause)) > 1 + _has_cap(clause):
        return None
    return Priced(clause, points, find_total_limit(clause))


def parse_price_each(clause: str) -> Priced | None:
    """Parse a price for each event that is not said to be taken off: “Hội thi: 2 điểm/lần”."""
    if _TAKEN.search(clause) or not _EACH.search(clause) or parse_deduction(clause):
        return None
    figures = _MENTION.findall(_AT_MOST.sub("", clause))
    points = parse_amount(figures[0]) if len(figures) == 1 else None
    return Priced(clause, points, find_total_limit(clause)) if points else None


def parse_unsigned_price(clause: str) -> Priced | None:
    """Parse a price whose sentence does not say whether it is given or taken off."""
    return None if states_gain(clause) else parse_price_each(clause)


def states_gain(text: str) -> bool:
    """Tell whether a text says that its points are given."""
    return _GIVEN.search(text) is not None


def lacks_gain(name: str) -> bool:
    """Tell whether an item's wording has a price, and nowhere says that it is given."""
    return any(map(parse_unsigned_price, split_clauses(name))) and not states_gain(name)


def lacks_loss(words: str) -> bool:
    """Tell whether a violation's wording has a price, and nowhere says that it is taken off."""
    return parse_unsigned_price(words) is not None and "trừ" not in words.lower()


def note_gain(name: str) -> str:
    """Let an item's wording say that its price is given, which its heading or a person has said."""
    return f"{name} (điểm cộng)" if lacks_gain(name) else name


def note_loss(words: str) -> str:
    """Let a violation's wording say that its price is taken off."""
    return f"{words} (điểm trừ)" if lacks_loss(words) else words


def count_events_per_price(clause: str) -> int:
    """Return for how many events a price is: 5 for “Cứ 5 bài được 1 điểm”."""
    match = _PER.search(clause)
    return (_NUMBER_WORDS.get(match[1].lower()) or int(match[1]) or 1) if match else 1


def has_other_numbers(clause: str) -> bool:
    """Tell whether a sentence has a number besides its price, its cap and its count of events."""
    clause = _NO_QUANTITY.sub("", clause)
    rest = _PER.sub(" ", remove_limit(_NAMED_EVENT.sub("", clause)), count=1)
    rest = _MENTION.sub("", _TAKEN.sub("", rest), count=1)
    return re.search("[0-9]", _ONE.sub("", rest)) is not None


def states_condition(clause: str) -> bool:
    """Tell whether a sentence's other numbers are only a duration: “Quá 24 giờ: 1đ/lần”."""
    if not (event := _NAMED_EVENT.match(clause)) or has_other_numbers(clause):
        return False
    units = re.findall(r"[0-9](?![0-9]| đến) ?(\w*)", event[0].lower())
    return all(unit in ("phút", "giờ", "ngày") and f"/{unit}" not in clause for unit in units)


def parse_level(clause: str) -> Priced | None:
    """Parse a level and its points: “Hoàn thành tốt: 15 điểm”."""
    match = _OUTCOME.search(clause)
    if (
        match is None
        and len(list_point_mentions(clause)) == 1
        and not _SPAN_OF_POINTS.search(clause)
    ):
        match = _MENTION.search(clause)
    if match is None or _TAKEN.search(clause):
        return None
    words = (clause[: match.start()] + clause[match.end() :]).strip(f"{_EDGES}()[]")
    if _EACH.search(clause) or _AT_MOST.search(clause) or not words:
        return None
    points = parse_amount(match[1])
    if points is None:
        return None
    return Priced(clause if qualifies_points(clause) else words, points)


def qualifies_points(level: str) -> bool:
    """Tell whether a level goes on after its points: “không gửi: 0 điểm cho toàn bộ tiêu chí”."""
    return _QUALIFIED.search(level) is not None and not _OUTCOME.search(level)


def find_total_limit(text: str) -> Decimal | None:
    """Return the limit that a text names for all occasions together: “không quá 5 điểm”."""
    match = _find_limit(text)
    return parse_amount(match[1] if match else find_stated_limit(text))


def find_occasion_limit(text: str) -> str:
    """Return the words that limit each single occasion: “tối đa 3 điểm/lần”; or nothing."""
    return next(filter(None, map(_quote_occasion_limit, _AT_MOST_OR_RATE.finditer(text))), "")


def _find_limit(text: str) -> re.Match[str] | None:
    return next((x for x in _AT_MOST.finditer(text) if not _quote_occasion_limit(x)), None)


def _quote_occasion_limit(limit: re.Match[str]) -> str:
    if after := _RATE_AFTER.match(limit.string, limit.end()):
        return limit[0] + after[0]
    if _WHOLE_PERIOD.match(limit.string, limit.end()):
        return ""
    before = _RATE_BEFORE.search(limit.string, max(limit.start() - 100, 0), limit.start())
    return before[0] + limit[0] if before else ""


def remove_limit(text: str) -> str:
    """Return a text without the limit that it names for all occasions together."""
    return _AT_MOST.sub(lambda limit: limit[0] if _quote_occasion_limit(limit) else "", text)


def _has_cap(clause: str) -> bool:
    return _AT_MOST.search(clause) is not None


def list_point_mentions(text: str) -> Sequence[Decimal | None]:
    """List every number of points in a text."""
    return [parse_amount(figure) for figure in _MENTION.findall(text)]


def is_up_to(text: str) -> bool:
    """Tell whether a text's points are an upper limit: “từ 1 đến 5 điểm”, “tối đa 5 điểm”."""
    limit = _SPAN_OF_POINTS.search(text) or _AT_MOST.search(text) or find_stated_limit(text)
    return bool(limit) and not is_each(text)


def find_upper_bound(clause: str) -> Decimal | None:
    """Return the top of a sentence's only amount, if that is a limit or a range: “đến 3 điểm”."""
    # “Trừ 2/buổi, tối đa 7 điểm” has a price.
    if _TAKEN.search(clause) or find_occasion_limit(clause):
        return None
    if span := _SPAN_OF_POINTS.search(clause):
        low, high = parse_amount(span[1]), parse_amount(span[2])
        is_range = low is not None and high is not None and low < high
        return (
            high
            if is_range and not list_point_mentions(remove_limit(clause.replace(span[0], "")))
            else None
        )
    match = _UP_TO.search(clause) or _AT_MOST.search(clause)
    if match is None or list_point_mentions(remove_limit(clause.replace(match[0], ""))):
        return None
    return parse_amount(match[1])


def is_each(text: str) -> bool:
    """Tell whether a text's points are for each event."""
    return _EACH.search(text) is not None


def states_rate(text: str) -> bool:
    """Tell whether a text gives its points for each event, or for a single one of several."""
    return not _ONLY_ONCE.search(text) and (is_each(text) or bool(_ONE_EVENT.search(text)))


def states_times(text: str) -> bool:
    """Tell whether a text says how often its points count: for each event, or only once."""
    return states_rate(text) or _ONLY_ONCE.search(text) is not None


def is_degree(text: str) -> bool:
    """Tell whether words sound like one level of several: “từ 90% trở lên”, “khá”, “giải nhì”."""
    return _DEGREE.search(text) is not None


def find_reference(text: str) -> str:
    """Return the number of the one row that a text refers to: “1.2” of “… ở mục 1.2 …”."""
    match = _REFERENCE.search(text)
    return match[1].rstrip(".") if match and not match[2] else ""


def limits_losses(text: str) -> bool:
    """Tell whether a text only caps deductions: “tổng điểm trừ không quá 2 điểm”."""
    is_taken = re.search(r"trừ|(?<!xử )\bphạt\b", text, re.IGNORECASE)
    return bool(is_taken and _find_limit(text)) and len(list_point_mentions(text)) == 1


_LEAD_IN = (
    r"(?:(?:phần|mục|nhóm|tiêu chí|tiêu chuẩn|điều) (?:thứ )?\w{1,4}\W+)?"
    r"(?:(?:các|những|bảng|khung|phần|nhóm|nội dung|tiêu chí|trường hợp"
    r"|quy định|về|được|bị|tính|xét) ){0,4}"
)
_AND = r"(?:,| và| ?[/-]) ?"
_BOTH = rf"(?:cộng|thưởng){_AND}(?:trừ|phạt)(?: điểm| khác|{ALONE})"
_ENGLISH_LEAD_IN = (
    rf"(?:{PART.en} \w{{1,4}}\W+)?(?:(?:optional|possible|other|general|less:?) )?"
    rf"(?:(?:{BONUS.en}|{DEDUCTION.en})(?: and | & | ?/ ?|, ))?"
)
_ENGLISH_END = (
    r"(?: (?:criteria|items?|tasks?|questions?|section))?"
    rf"(?:$| ?[:(\[,]| [-–—] | for |(?: and | & | ?/ ?)(?:{BONUS.en}|{DEDUCTION.en}))"
)
_BONUS = re.compile(
    rf"{_LEAD_IN}(?:{BONUS.vi}|{_BOTH}|{DEDUCTION.vi}{_AND}(?:điểm )?(?:thưởng|cộng))\b"
    rf"|{_ENGLISH_LEAD_IN}{BONUS.en}{_ENGLISH_END}"
)
_MINUS = re.compile(
    rf"{_LEAD_IN}(?:{DEDUCTION.vi}|{_BOTH}|{BONUS.vi}{_AND}(?:điểm )?(?:trừ|phạt))\b"
    rf"|{_ENGLISH_LEAD_IN}{DEDUCTION.en}{_ENGLISH_END}"
)


def is_bonus(name: str) -> bool:
    """Tell whether a heading is called “Điểm thưởng” or the like; a mention is not enough."""
    return _BONUS.match(clean_text(name).lower()) is not None


def is_minus(name: str) -> bool:
    """Tell whether a heading is called “Điểm trừ” or the like; a mention is not enough."""
    return _MINUS.match(clean_text(name).lower()) is not None


def is_bonus_or_deduction(name: str) -> bool:
    """Tell whether a heading is that of bonuses or of deductions."""
    return is_bonus(name) or is_minus(name)
