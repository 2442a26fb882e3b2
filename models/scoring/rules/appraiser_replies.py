"""Read an appraiser's reply in a sentence: “chấp nhận, cho 18 điểm vì phiếu thu còn hạn”."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from decimal import Decimal
from enum import Enum, auto
from typing import NamedTuple
from unicodedata import normalize

from models.criteria.rules.item_codes import find_item_code
from models.scoring.rules.stages import TypedVerdict, read_verdict
from models.shared.grammar.number_words import NUMBER_WORDS, find_numbers, split_sentence
from models.shared.grammar.vocabulary import (
    APPROVING,
    CLOSING,
    OK,
    OPENING,
    Grade,
    grade_answer,
    list_words,
)
from models.shared.points import parse_points
from models.shared.refusals import Refusal
from models.shared.text import WORDS_AT_MOST, match_any


class Stance(Enum):
    """What a reply says about the request that it answers."""

    NONE = auto()
    ACCEPTS = auto()
    DECLINES = auto()
    UNCLEAR = auto()
    """It speaks of other points, but not of which exactly: “cộng thêm 2 điểm”."""


class Choice(NamedTuple):
    """One of the results that a difference may mean, and how it comes about: “30 − 4”."""

    value: str
    working: str = ""


@dataclass(frozen=True, slots=True)
class TypedReply:
    """A reply's new points (or result) and its reason, both still text; either may be empty."""

    value: str
    reason: str
    stance: Stance = Stance.NONE
    choices: tuple[Choice, ...] = ()
    """In place of the value, if its difference could count from several figures."""

    def gives_points(self, points: Decimal | None) -> bool:
        """Say whether the reply names exactly these points."""
        try:
            return parse_points(self.value) == points
        except Refusal:
            return False

    def keeps_points(self, present: Decimal | None) -> bool:
        """Say whether the reply declines, and names no other points than the present ones."""
        return self.stance is Stance.DECLINES and (not self.value or self.gives_points(present))


class PointsDelta(NamedTuple):
    """Points to add, or with a minus to take away."""

    points: Decimal
    is_further: bool
    """It goes on from an earlier change: “trừ thêm 1 điểm”."""
    is_restated: bool
    """It confirms or limits an earlier change: “vẫn trừ 4”, “cộng thêm 1 thôi”."""


class Address(NamedTuple):
    """Which item a sentence is about, and the rest of the sentence."""

    code: str
    corrects_last: bool
    """It takes back what was just said or saved: “à nhầm, …”."""
    rest: str


class LoneFigure(NamedTuple):
    """The only figure of a sentence."""

    text: str
    is_count: bool
    """It counts something or changes the points, and so is not the points themselves."""
    has_unit: bool = False
    """The word for points follows it."""


class Order(Enum):
    """What a sentence asks for the whole sheet."""

    AGREE_WITH_REST = auto()
    SEND = auto()


def _compile_pattern(pattern: str) -> re.Pattern[str]:
    return re.compile(pattern, re.IGNORECASE)


_ACCEPT = (
    match_any(
        f"chấp nhận|chấp thuận|tiếp thu|{APPROVING}|công nhận|thống nhất với"
        "|accept|accepted|agree|agreed"
    )
    + f"(?: {match_any('với')})?"
)
_NOT = match_any("không|chưa|chẳng|ko|k|not|cannot|don't|don’t")
_KEEP = match_any(
    "giữ nguyên|để nguyên|giữ điểm|vẫn giữ|bảo lưu|bác bỏ|từ chối|keep|decline|reject"
)
_CHANGE = match_any(
    "nâng|tăng|cộng|sửa|điều chỉnh|thay đổi|giảm|hạ|trả lại|cho thêm|cho đủ|cho lại"
)
_SETS_TO = r"\b(?:(?:put|set|go|raise|restore|change)(?: it| them| the points)? )?(?:back )?to\b"
_CUE = f"{_SETS_TO}|" + match_any(
    "cho họ|cho|chấm|tính|được|đạt|lên|thành|còn|xuống|về|chốt|lấy|thống nhất|điểm mới"
    "|tổng cộng"
    "|give|get|gets|award|should be|should get|make it"
)
_COURTESY = match_any(f"{CLOSING}|thôi|vậy|nhỉ|đi|mới đúng|chứ|rồi|luôn")
_FILLER = match_any(
    f"mà thôi|à không|à|ờ|{OPENING}|{OK}|nhầm|đúng|thì|là|tôi|mình|xin|chỉ|lại|vẫn|sẽ|nên|và|điểm"
    "|ý kiến|giải trình|đơn vị|của|này|mục|một phần|please|only|score|down"
    "|let['’]?s|(?:i|we)['’]ll|i"
)
_BECAUSE = (
    "(?<!don )(?<!thay )"
    + match_any("bởi vì|vì|do|bởi|lý do|because of|because|since")
    + "(?!(?<=vi) ph[ạa]m)"
    "(?<!muc do)(?<!cap do)(?<!che do)(?<!tien do)"
)
BECAUSE = _compile_pattern(_BECAUSE)
"""The word that begins a reason."""
_WORD = match_any(NUMBER_WORDS)
_UNIT = r"(?:điểm|diem|đ|d|points?|pts?)(?!\w)"
_AMOUNT = _compile_pattern(
    r"(?!(?<=để )sau\b)"  # “later”, and not a “sáu” without its accent
    rf"(?<![\w/.-])(?<![0-9][,:])(?P<number>(?>-?[0-9]+(?:[.,][0-9]+)*"
    rf"(?: {match_any('phẩy')} [0-9]+| {match_any('rưỡi')})?"
    rf"|{match_any('không')}(?= {_UNIT}| ph[ẩa]y)(?: {_WORD})*|{_WORD}(?: {_WORD})*))"
    rf"(?:(?:/[0-9]+)? ?(?P<unit>{_UNIT})(?P<half> {match_any('rưỡi')})?|(?P<percent> ?%))?(?!\w)"
)
_SIGN = r"[,;.!:](?![0-9])|\n|\s[-–]\s"
_CLAUSE_BREAK = _compile_pattern(
    rf"{_SIGN}|{match_any('nên|nhưng|but|so')}|(?P<because>{_BECAUSE})"
)
_COMPARED = "(?:out|instead) of [0-9]+"
_TAIL = rf"(?:\s*(?:{_COURTESY}|{_COMPARED}|{match_any('như cũ|như ban đầu|như tự chấm')}))*"
_CLAUSE_END = _compile_pattern(rf"{_TAIL}\s*(?:$|{_SIGN}|{_BECAUSE})")
_COUNTS_NOTHING = _compile_pattern(
    rf"{_CLAUSE_END.pattern}| {match_any('là|thì|is|seems|would|will|it|for|as|then|instead')}"
)
_ENDS_IN_LABEL = _compile_pattern(
    rf"{match_any('số|ngày|tháng|quý|tuần|lần|mục|điều|khoản|item|page')} $"
)
_ENDS_IN_CUE = _compile_pattern(
    rf"(?:{_CUE}|{_ACCEPT})(?:\s+(?:{_FILLER}|{match_any('đủ|mức')}))*\s*$"
)
_PADDING = _compile_pattern(
    rf"{match_any('từ|from')} [0-9][0-9.,]*|{_ACCEPT}|{_CHANGE}|{_CUE}|{_COURTESY}|{_FILLER}|\W"
)
_REPORTED = _compile_pattern(
    match_any(
        "tự chấm|đề nghị|yêu cầu|muốn|đòi|đã|đang|nếu|quy định|quy chế|tiêu chí chỉ|tối đa|mỗi"
        "|thêm|trừ"
    )
)
"""Before points, these make them somebody else's, a rule's, or a difference."""
_OTHER_POINTS = _compile_pattern(
    rf"\s*(?:/|{match_any('mỗi|một|thưởng|cộng|trừ|nữa|yếu|chưa|cần|là không|là sai|là chưa')})"
)
"""After “điểm”, these make it something else than the item's points."""
_ASKS_CHANGE = _compile_pattern(
    rf"(?:\s|{_FILLER})*(?:{_CHANGE}|{match_any('cho|thêm|trừ')})"
    rf"(?:.{{0,30}}{_UNIT}|\s+{match_any('lên|thành|xuống|thêm')})"
)
ENGLISH_GO_AHEAD = (
    "(?:go ahead(?: and)?|(?:send|save|open|do) (?:it|that|them)|(?<=yes )(?:send|save))(?: now)?"
)
"""The words that order what has been read back, and name nothing else."""
_GO_AHEAD = _compile_pattern(rf"\b{ENGLISH_GO_AHEAD}\b|{match_any('gửi|lưu lại|lưu')}|{_COURTESY}")
_ITEM_IS_FINE = _compile_pattern(
    rf"{match_any('mục này|cái này')}(?: {match_any('thì')})? {match_any('ok|oke|được|đúng|chuẩn')}"
    rf"{_TAIL}\W*"
)
_EDGE = " \n,;.:!-–"
_DIFFERENCE = _compile_pattern(
    rf"(?:(?P<less>{match_any('trừ|bớt|giảm|hạ|deduct|take off|dock')}|\btake(?= .{{1,12}} off\b))"
    rf"|(?<!t[ổo]ng ){match_any('cộng|tăng|nâng|thêm')})"
    rf"(?:\s+{match_any('đi|bớt|cho')}|\s+(?P<further>{match_any('thêm|tiếp')}))?\s+"
    rf"(?:(?P<just_half>{match_any('nửa')} {_UNIT})|{_AMOUNT.pattern})"
    rf"(?: (?:off|from)\b)?(?P<more>\s+{match_any('nữa')})?"
)
_RESTATING = _compile_pattern(match_any("vẫn|chỉ|giữ|thôi|thay vì|như cũ|still|only|just"))
_GIVES = _compile_pattern(rf"{match_any('cho họ|cho|chấm|để|chốt|xuống')}\s+$")
_GIVES_TO = _compile_pattern(rf"{match_any('cho')}(?:\s+[^\W\d]+){{1,3}}\s+$")
_RECIPIENT = _compile_pattern(
    rf"^ {match_any('cho')} (?:{match_any('đơn vị|cơ quan')}|[^\W\d]+)(?={_CLAUSE_END.pattern})"
)
"""Who gets the points that stand before it: “1 điểm cho phòng vì …”."""
_SHORT = 5
"""So few words around a figure are no reason."""
_AS_DECLARED = _compile_pattern(rf"{match_any('như')}(?: \w+){{1,2}} {match_any('tự chấm')}")
_GIVING_BACK = _compile_pattern(
    rf"{match_any('trả lại|cho lại|cộng lại|cho đủ|nâng lên|tăng lên|cộng lên')}"
    rf"\s+{_AMOUNT.pattern}"
)
_LOWERING = _compile_pattern(rf"{match_any('giảm|hạ|bớt')} {match_any('xuống')} {_AMOUNT.pattern}")
_RETURNING = _compile_pattern(
    rf"(?<!bị )(?<!bi ){match_any('trả lại')}(?: {match_any('cho họ|cho đơn vị')})? "
    rf"{_AMOUNT.pattern}{_CLAUSE_END.pattern}"
)
_SECOND_THOUGHT = _compile_pattern(
    rf"^(?:\W|{match_any('à|ơ|ấy|thôi|chết|tôi|mình|gõ|ghi|bị')})*"
    rf"(?:{match_any('nhầm|lộn|khoan')}(?: {match_any('rồi')})?"
    rf"(?=\s*(?:$|[,.;!:0-9]|{_CUE}|{_CHANGE}))"
    rf"|{match_any('không phải|không')}(?=\s*[,;]\s*\S)|{match_any('à')}(?=,? [0-9]))"
)
_RETHINKING = _compile_pattern(
    rf"(?:{_SIGN})(?:\W*{match_any('mà thôi|à không|à mà|à|thôi|nhầm|hay là|sửa lại')})+\W*"
)
_HESITATION = _compile_pattern(match_any("thôi|nhầm|hay là|nặng quá|nhẹ quá|hơi nặng|hơi nhẹ"))
_SAME_REASON = _compile_pattern(
    rf"\W*(?:{match_any('vẫn|cứ|giữ nguyên|giữ|với|cùng')} )*{match_any('lý do|lí do')}"
    rf"(?: {match_any('vẫn|giữ nguyên|như cũ|như trên|như vậy|cũ|đó')})+{_TAIL}\W*$"
    rf"|\W*{match_any('giữ nguyên lý do|giữ lý do')}{_TAIL}\W*$"
)
_LAST_ITEM = _compile_pattern(
    rf"{match_any('mục|cái|câu')} {match_any('vừa rồi|vừa nãy|vừa lưu|trước')}"
)
_BEFORE_CODE = _compile_pattern(match_any("mở|xem|sang|qua|đến|ở|tại|với|thẩm định"))
_AS_BEFORE = _compile_pattern(rf"{_KEEP}|{match_any('như cũ|như trước|như vậy|cứ|để')}")
_UNCHANGED = _compile_pattern(match_any("giữ|như cũ|như trước|keep"))
_ALL_THE_REST = _compile_pattern(match_any("còn lại|mục khác|hết|tất cả|toàn bộ"))
_SENDING = _compile_pattern(
    rf"{match_any('gửi|nộp')}(?: {match_any('luôn|lại')})?(?: {match_any('kết quả')})?"
)
_AROUND_ORDER = _compile_pattern(
    match_any("các|những|cả|theo|như|tự chấm|chấm chéo|họ|bảng|xong|giúp|anh|chị|em|cô|chú|cháu")
)
_RUN_ON = _compile_pattern(
    rf"^(?:\S+ ){{0,3}}{match_any('trừ|bớt|cho|chấm|xuống')} [0-9]+(?:[.,][0-9]+)?"
    rf"(?= (?:{_NOT}|{match_any('thiếu|chậm|sai|có|nộp')}) )"
)
"""Points whose reason follows without a sign: “trừ 0,5 thiếu minh chứng”."""
_RESTORING = _compile_pattern(
    rf"{match_any('giữ|như|theo')}(?: \w+){{0,3}} {match_any('tự chấm')}"
    rf"|{match_any('như')} (?:{match_any('đơn vị')}|\w+) {match_any('chấm|khai')}"
    rf"|{match_any('trả lại|cho lại')} {match_any('điểm|đủ|như')}"
    rf"|{match_any('bỏ trừ')}"
    rf"|{_NOT} {match_any('trừ')}(?: {_UNIT})?(?: {match_any('nữa')})?{_TAIL}\W*$"
)
_DOCUMENT_NUMBER = _compile_pattern(rf"{match_any('số')} [0-9]+\b(?!,[0-9]| ?%| {_UNIT})")
_NO_POINTS = _compile_pattern(
    rf"{_NOT} {match_any('cho|tính|được|cộng|công nhận')}(?: {_UNIT})?{_CLAUSE_END.pattern}"
)
_SO_NO_POINTS = _compile_pattern(
    rf"\W*{match_any('nên')} {_NOT} (?:{match_any('cộng|công nhận')}(?: {_UNIT})?"
    rf"|{match_any('cho|tính|được')} {_UNIT}){_TAIL}\W*$"
)
_NO_CUTS = _compile_pattern(
    rf"{_NOT} {match_any('trừ|sửa')}(?: {_UNIT}| m[ụu]c)? {match_any('gì|nào')}"
)
_OWN_REQUEST = _compile_pattern(
    rf"^(?:\W|{match_any('dạ|kính|xin|chúng|tôi|em|mình|bên|đơn vị|trường')})*"
    rf"{match_any('đề nghị|đề xuất|kiến nghị')}[\s:]*"
)
_AROUND_VOTE = match_any("đưa|đem|ra|cho|mở|để|đề nghị|hội nghị|cả cụm|các|lấy|tiến hành|việc|cái")
_VOTE = _compile_pattern(match_any("biểu quyết|bỏ phiếu"))


def strip_own_request(text: str) -> str:
    """Drop the “đề nghị” that opens a unit's proposal; in a reply it would quote somebody."""
    return _OWN_REQUEST.sub("", normalize("NFC", text))


def asks_for_vote(text: str) -> bool:
    """Say whether a text, apart from any reason, only calls for a vote: “đưa ra biểu quyết”."""
    statement = BECAUSE.split(normalize("NFC", text)[:WORDS_AT_MOST])[0]
    rest, mentions = _VOTE.subn("", statement)
    return mentions > 0 and not _PADDING.sub("", _compile_pattern(_AROUND_VOTE).sub("", rest))


def restores_points(text: str) -> bool:
    """Say whether a text without figures gives a unit its own points: “giữ như xã chấm”."""
    statement = BECAUSE.split(normalize("NFC", text)[:WORDS_AT_MOST])[0]
    has_figures = any(map(str.isdigit, _DOCUMENT_NUMBER.sub("", statement)))
    match = None if has_figures else _RESTORING.search(statement)
    if match is None:
        return False
    *_, (lead, _) = _split_clauses(statement[: match.start()])
    return not _is_denied(lead)


def returns_points(text: str) -> bool:
    """Say whether a text undoes a cut and names the points: “trả lại cho họ 2,5”."""
    return bool(_RETURNING.search(BECAUSE.split(normalize("NFC", text)[:WORDS_AT_MOST])[0]))


def split_off_denial(text: str) -> str | None:
    """Return the reason beside “không tính” or “nên không cộng”; None for any other text."""
    if match := _NO_POINTS.match(text):
        return strip_because(text[match.end() :].strip(_EDGE))
    match = _SO_NO_POINTS.search(text[:WORDS_AT_MOST])
    return strip_because(text[: match.start()]) if match else None


def split_off_second_thought(text: str) -> tuple[str, str]:
    """Cut “cho 5 vì báo chậm, mà thôi 6,5” before the points that replace the first, if any."""
    for match in reversed([*_RETHINKING.finditer(text[:WORDS_AT_MOST])]):
        if names_points(later := text[match.end() :]):
            return text[: match.start()], later
    return text, ""


def is_only_hesitation(text: str) -> bool:
    """Say whether the words beside corrected points weigh them, and so are no new reason."""
    return bool(_HESITATION.search(text)) and not BECAUSE.search(text)


def drop_same_reason(text: str) -> str:
    """Return a text without its closing “lý do như cũ”."""
    return text if len(text) > WORDS_AT_MOST else _SAME_REASON.sub("", text)


def parse_points_and_reason(text: str, *, computed: bool = False) -> TypedReply:
    """Find the new points anywhere in a reply, in digits or words, and what it says beside them.

    Numbers that belong to the reason stay there. A `computed` item takes a result, so that points
    in a sentence are not taken for one.
    """
    reply = _RUN_ON.sub(r"\g<0>,", normalize("NFC", text).strip())
    verdict = read_verdict(reply)
    if verdict.is_figure and any(map(str.isdigit, verdict.value)):
        return TypedReply(verdict.value, verdict.reason)
    if len(reply) > WORDS_AT_MOST:  # refused as a reason
        return TypedReply("", reply)
    stance = _read_stance(reply)
    amounts = [(match, _weigh_number(reply, match, stance)) for match in _AMOUNT.finditer(reply)]
    firm = [match for match, is_firm in amounts if is_firm and not (computed and match["unit"])]
    values = {_format_amount(match) for match in firm}
    if len(values) == 1 and (value := values.pop()):
        return TypedReply(value, _cut_points(reply, firm[0]), stance)
    if not (values or computed) and (given := _read_given(reply, stance)):
        return given
    if stance is Stance.NONE and any(is_firm is not None for _, is_firm in amounts):
        stance = Stance.UNCLEAR
    return TypedReply(
        "", reply if _has_substance(reply) or stance is Stance.DECLINES else "", stance
    )


def _list_closing_amounts(
    reply: str, end: re.Pattern[str] = _CLAUSE_END
) -> Iterator[tuple[re.Match[str], str]]:
    """Yield each figure that ends a clause in the writer's own voice, with the words before it."""
    for match in _AMOUNT.finditer(reply):
        *_, (lead, is_reason) = _split_clauses(reply[: match.start()])
        is_quoted = _REPORTED.search(lead) or _compile_pattern(
            rf"{_KEEP}|{match_any('bị')}"
        ).search(lead)
        is_other = is_reason or is_quoted or _is_denied(lead) or match["percent"]
        if not is_other and end.match(reply[match.end() :]):
            yield match, lead


def _read_given(reply: str, stance: Stance) -> TypedReply | None:
    """Read points that are given among other words: “thôi nới cho 8,5”, “cho xã 9 điểm”."""
    given = [
        (match, lead)
        for match, lead in _list_closing_amounts(reply)
        if _GIVES.search(lead)
        or (match["unit"] and _GIVES_TO.search(lead) and not _DIFFERENCE.search(lead + match[0]))
    ]
    if len(given) != 1 or not (value := _format_amount(given[0][0])):
        return None
    match, lead = given[0]
    before = reply[: match.start() - len(lead)].strip(_EDGE)
    if len(lead.split()) > _SHORT:
        return TypedReply(value, _cut_points(reply, match), stance)
    after = _compile_pattern(f"^{_TAIL}").sub("", reply[match.end() :]).strip(_EDGE)
    is_hesitation = not _has_substance(_compile_pattern(match_any("mà")).sub("", before))
    parts = (strip_because(part) for part in ("" if is_hesitation else before, after))
    return TypedReply(value, ", ".join(filter(_has_substance, parts)), stance)


def may_give_points(text: str) -> bool:
    """Say whether a figure that was not read as points may still be meant so: “hay là cứ 8,5”."""
    reply = normalize("NFC", text).strip()[:WORDS_AT_MOST]
    statement = BECAUSE.split(reply)[0]
    is_short = len(statement.split()) <= _SHORT and len(_AMOUNT.findall(statement)) == 1
    return any(
        match["unit"]
        or (
            is_short
            and match[0][0].isdigit()
            and not _compile_pattern(match_any("số")).search(lead)
        )
        for match, lead in _list_closing_amounts(reply)
    )


def list_possible_points(text: str) -> list[str]:
    """List the figures in the writer's own voice that neither count nor number anything."""
    reply = normalize("NFC", text).strip()[:WORDS_AT_MOST]
    return [
        _format_amount(match)
        for match, lead in _list_closing_amounts(reply, _COUNTS_NOTHING)
        if (match["unit"] or match[0][0].isdigit()) and not _ENDS_IN_LABEL.search(lead)
    ]


def read_spoken_verdict(text: str, *, computed: bool = False) -> TypedVerdict:
    """Split a text like `read_verdict`, but find points anywhere in its sentence."""
    reply = parse_points_and_reason(text, computed=computed)
    return TypedVerdict(reply.value, reply.reason) if reply.value else read_verdict(text)


def is_confirmation(text: str) -> bool:
    """Say whether a text only says yes to what is on screen: “ok”, “đúng rồi, gửi đi”."""
    words = _GO_AHEAD.sub("ok", " ".join(list_words(text))).replace("?", "")
    return grade_answer(words).is_only(Grade.ACKNOWLEDGING | Grade.RIGHT)


def split_off_address(text: str) -> Address:
    """Take the item that a sentence is about out of it; a code in its reason stays there."""
    reply = normalize("NFC", text).strip()
    if len(reply) > WORDS_AT_MOST:  # refused as a reason
        return Address("", corrects_last=False, rest=reply)
    rest, corrections = _SECOND_THOUGHT.subn("", reply, count=1)
    named = find_item_code(rest) or _LAST_ITEM.search(rest)
    before = rest[: named.start()] if named else ""
    lead = _BEFORE_CODE.sub("", before)
    if named is None or _has_substance(_AMOUNT.sub("", _DIFFERENCE.sub("", lead))):
        return Address("", is_retraction(reply), rest.lstrip(_EDGE) if corrections else rest)
    rest = f"{lead.strip()} {rest[named.end() :].strip()}".lstrip(" \n,;.:!–").removeprefix("- ")
    code = named[named.lastindex] if named.lastindex else ""
    return Address(
        code,
        not code,
        rest.strip() if _has_substance(rest) or _read_stance(rest) is not Stance.NONE else "",
    )


def is_retraction(text: str) -> bool:
    """Say whether a text takes back what was just said or saved: “à nhầm, …”, “… mới đúng”."""
    reply = normalize("NFC", text).strip()[:WORDS_AT_MOST]
    return bool(_SECOND_THOUGHT.match(reply)) or reply.lower().rstrip(_EDGE).endswith("mới đúng")


def split_off_reason(text: str) -> tuple[str, str]:
    """Cut a text before the word that begins its reason; the second half is empty without one."""
    reply = normalize("NFC", text)
    because = BECAUSE.search(reply)
    if because is None:
        return reply, ""
    return reply[: because.start()].rstrip(_EDGE), reply[because.start() :]


def find_lone_figure(text: str) -> LoneFigure | None:
    """Return a sentence's only figure, unless it is denied, numbers something or has a reason."""
    reply = normalize("NFC", text).strip()[:WORDS_AT_MOST]
    figures = [match for match in _AMOUNT.finditer(reply) if match["number"][0].isdigit()]
    if len(figures) != 1 or BECAUSE.search(reply):
        return None

    [figure] = figures
    before, after = reply[: figure.start()], reply[figure.end() :]
    is_denied = re.search(_NOT, re.split(_SIGN, before)[-1], re.IGNORECASE)
    if is_denied or _ENDS_IN_LABEL.search(before) or any(map(str.isdigit, before + after)):
        return None
    stands_alone = figure["unit"] or _COUNTS_NOTHING.match(after)
    is_difference = _DIFFERENCE.search(reply) is not None
    is_count = is_difference or not stands_alone
    return LoneFigure(_format_amount(figure), is_count=is_count, has_unit=bool(figure["unit"]))


def split_off_difference(text: str) -> tuple[PointsDelta | None, str]:
    """Take “trừ 2 điểm” out of a sentence, unless it is denied, quoted or a part of the reason."""
    reply = _RUN_ON.sub(r"\g<0>,", normalize("NFC", text).strip())
    matches = _DIFFERENCE.finditer(reply) if len(reply) <= WORDS_AT_MOST else ()
    ordered = [match for match in matches if _is_ordered(reply, match)]
    if len(ordered) != 1:
        return None, reply
    match = ordered[0]
    try:
        points = Decimal("0.5") if match["just_half"] else parse_points(_format_amount(match))
    except Refusal:
        return None, reply
    difference = PointsDelta(
        -points if match["less"] else points,
        is_further=bool(match["further"] or match["more"]),
        is_restated=bool(_RESTATING.search(BECAUSE.split(reply)[0])),
    )
    return difference, _cut_points(reply, match)


def _is_ordered(reply: str, difference: re.Match[str]) -> bool:
    *_, (lead, is_reason) = _split_clauses(reply[: difference.start()])
    after = reply[difference.end() :]
    is_quoted = _REPORTED.search(lead) or _compile_pattern(match_any("bị")).search(lead)
    if is_reason or is_quoted or _is_denied(lead) or _OTHER_POINTS.match(after):
        return False
    return bool(
        difference["unit"] or difference.groupdict().get("just_half") or _CLAUSE_END.match(after)
    )


def parse_points_or_difference(text: str) -> TypedReply | None:
    """Read the points of “trả lại 12 điểm”, which may be the new ones or a difference."""
    return _read_ordered_amount(_GIVING_BACK, text, Stance.ACCEPTS)


def parse_lowering(text: str) -> TypedReply | None:
    """Read the points of “giảm xuống 2 điểm”, which may be the new ones or a cut."""
    return _read_ordered_amount(_LOWERING, text, Stance.NONE)


def _read_ordered_amount(order: re.Pattern[str], text: str, stance: Stance) -> TypedReply | None:
    reply = normalize("NFC", text).strip()[:WORDS_AT_MOST]
    ordered = [match for match in order.finditer(reply) if _is_ordered(reply, match)]
    if len(ordered) != 1:
        return None
    return TypedReply(_format_amount(ordered[0]), _cut_points(reply, ordered[0]), stance)


def names_points(text: str) -> bool:
    """Say whether a text gives points, or a difference."""
    return bool(split_off_difference(text)[0] or parse_points_and_reason(text).value)


def is_only_agreement(text: str) -> bool:
    """Say whether a text only agrees, or says yes: “đồng ý nhé”, “ok”."""
    is_yes = is_confirmation(text) or bool(_ITEM_IS_FINE.fullmatch(normalize("NFC", text)))
    return is_yes or parse_points_and_reason(text) == TypedReply("", "", Stance.ACCEPTS)


def is_only_keeping(text: str, *, allows_reason: bool = True) -> bool:
    """Say whether a text only says to leave the points alone: “thôi, giữ nguyên như cũ”."""
    clauses = _split_clauses(normalize("NFC", text)[:WORDS_AT_MOST])
    statement = " ".join(
        clause for clause, is_reason in clauses if not (is_reason and allows_reason)
    )
    return bool(_AS_BEFORE.search(statement)) and not _has_substance(_AS_BEFORE.sub("", statement))


def ends_by_keeping(text: str) -> bool:
    """Say whether a text without figures concludes that nothing is to change: “…, để như cũ”."""
    reply = normalize("NFC", text)[:WORDS_AT_MOST].rstrip(_EDGE)
    *_, (clause, is_reason) = _split_clauses(reply)
    if is_reason or any(map(str.isdigit, reply)) or not _UNCHANGED.search(clause):
        return False
    return not _has_substance(_AROUND_ORDER.sub("", _AS_BEFORE.sub("", clause)))


def parse_appraisal_command(text: str) -> Order | None:
    """Read “các mục còn lại đồng ý hết” or “gửi kết quả cho đơn vị đi”; None for other text."""
    reply = _NO_CUTS.sub("", normalize("NFC", text)[:WORDS_AT_MOST])
    reply = _AROUND_ORDER.sub("", _AS_DECLARED.sub("", reply))
    if _ALL_THE_REST.search(reply) and _compile_pattern(rf"{_ACCEPT}|{_KEEP}|\bok\b").search(reply):
        rest = _AS_BEFORE.sub("", _ALL_THE_REST.sub("", reply))
        return None if _has_substance(rest) else Order.AGREE_WITH_REST
    return (
        Order.SEND
        if _SENDING.search(reply) and not _has_substance(_SENDING.sub("", reply))
        else None
    )


def strip_because(reason: str) -> str:
    """Return a reason without the “vì” that begins it."""
    return _compile_pattern(rf"^{_BECAUSE}[\s:]*").sub("", reason)


def _split_clauses(reply: str) -> Iterator[tuple[str, bool]]:
    """Yield each clause, and whether a word such as “vì” begins it."""
    start = 0
    is_reason = False
    for match in _CLAUSE_BREAK.finditer(reply):
        yield reply[start : match.start()], is_reason
        start = match.end()
        is_reason = bool(match["because"])
    yield reply[start:], is_reason


def _read_stance(reply: str) -> Stance:
    """Return the first stance outside the reasons; “giữ nguyên” outweighs a polite “tiếp thu”."""
    stances = []
    for clause in (clause for clause, is_reason in _split_clauses(reply) if not is_reason):
        if match := _compile_pattern(_KEEP).search(clause):
            if not _is_denied(clause[: match.start()]):
                return Stance.DECLINES
        elif match := _compile_pattern(rf"{_ACCEPT}|(?:{_CHANGE}|{_CUE})(?=.*{_UNIT})").search(
            clause
        ):
            if _is_denied(clause[: match.start()]):
                stances.append(Stance.DECLINES)
            elif _compile_pattern(_ACCEPT).search(clause):
                stances.append(Stance.ACCEPTS)
        if _ASKS_CHANGE.match(clause):
            stances.append(Stance.UNCLEAR)
    return next(iter(stances), Stance.NONE)


def _is_denied(before: str) -> bool:
    return _compile_pattern(_NOT).search(before) is not None


def _weigh_number(reply: str, match: re.Match[str], stance: Stance) -> bool | None:
    """Say whether a number is the new points: True, False if it may be, None if it is not."""
    before, after = reply[: match.start()], reply[match.end() :]
    *_, (lead, is_reason) = _split_clauses(before)
    is_cued = _ENDS_IN_CUE.search(lead)
    is_last = _CLAUSE_END.match(after)
    if not match["unit"]:
        is_plain = not _has_substance(lead if is_cued else before) and not is_reason
        return True if is_last and is_plain else None
    if _is_denied(lead) or _compile_pattern(_KEEP).search(lead):
        return None
    if not is_cued:
        is_alone = not is_reason and not _has_substance(lead) and not _OTHER_POINTS.match(after)
        return bool(is_last) and not _compile_pattern(_CHANGE).search(lead) if is_alone else None
    is_doubtful = _REPORTED.search(lead) or _OTHER_POINTS.match(after)
    return not is_doubtful and (not is_reason or (stance is Stance.ACCEPTS and bool(is_last)))


def _has_substance(text: str) -> bool:
    return bool(_PADDING.sub("", text))


def _format_amount(match: re.Match[str]) -> str:
    """Return the number in digits; empty if its words are no single number."""
    typed = match["number"]
    has_half = bool(match["half"])
    if not has_half and not any(map(str.isalpha, typed)):
        return typed + "%" * bool(match["percent"])
    words = split_sentence(typed)
    try:
        numbers = find_numbers(words)
    except Refusal:
        return ""
    if words != ["không"] and (len(numbers) != 1 or typed.startswith("-")):
        return ""
    value = (numbers[0].value if numbers else Decimal(0)) + Decimal("0.5") * has_half
    return f"{value.normalize():f}".replace(".", ",") + "%" * bool(match["percent"])


def _cut_points(reply: str, match: re.Match[str]) -> str:
    """Return the reason: the sentence without its points, which may yet be corrected."""
    restating = match_any("giữ nguyên mức|giữ mức|still|just")
    cues = rf"{match_any('từ|from')} [0-9][0-9.,]*|{restating}|{_CHANGE}|{_CUE}|{_FILLER}"
    before = _compile_pattern(rf"(?:(?:{cues})\s*)+$").sub("", reply[: match.start()])
    after = _RECIPIENT.sub("", reply[match.end() :])
    after = _compile_pattern(f"^{_TAIL}").sub("", after).strip(_EDGE)
    # What is left of the points' own clause, such as “vậy” or “cho họ”, is no part of the reason.
    head, comma, lead = before.rpartition(", ")
    before = head if comma and not _has_substance(lead) else before
    after = after if _has_substance(_AROUND_ORDER.sub("", after)) else ""
    parts = [part.strip(_EDGE) for part in (before, after) if _has_substance(part)]
    return strip_because(", ".join(parts))
