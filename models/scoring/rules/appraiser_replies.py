"""Read an appraiser's reply in a sentence: “chấp nhận, cho 18 điểm vì phiếu thu còn hạn”."""

import re
from dataclasses import dataclass
from decimal import Decimal
from enum import Enum, auto
from typing import NamedTuple
from unicodedata import normalize

from models.criteria.rules.item_codes import find_item_code
from models.scoring.rules.stages import TypedVerdict, read_verdict
from models.shared.grammar.amounts import (
    AMOUNT,
    DIFFERENCE,
    FEW_WORDS,
    RUN_ON,
    format_amount,
    is_ordered,
    list_closing_amounts,
    split_off_difference,
)
from models.shared.grammar.confirmations import is_confirmation
from models.shared.grammar.point_words import (
    ACCEPT,
    AROUND_ORDER,
    CHANGE,
    CUE,
    FILLER,
    KEEP,
    OTHER_POINTS,
    PADDING,
    POINTS_WORD,
    REPORTED,
    SECOND_THOUGHT,
    cut_points,
    has_substance,
    is_retraction,
)
from models.shared.grammar.reasons import (
    BECAUSE,
    CLAUSE_END,
    CLAUSE_SIGN,
    EDGE,
    NEGATION,
    TAIL,
    compile_any_case,
    is_denied,
    split_clauses,
    strip_because,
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


class Address(NamedTuple):
    """Which item a sentence is about, and the rest of the sentence."""

    code: str
    corrects_last: bool
    """It takes back what was just said or saved: “à nhầm, …”."""
    rest: str


class Order(Enum):
    """What a sentence asks for the whole sheet."""

    AGREE_WITH_REST = auto()
    SEND = auto()


_ENDS_IN_CUE = compile_any_case(
    rf"(?:{CUE}|{ACCEPT})(?:\s+(?:{FILLER}|{match_any('đủ|mức')}))*\s*$"
)
_ASKS_CHANGE = compile_any_case(
    rf"(?:\s|{FILLER})*(?:{CHANGE}|{match_any('cho|thêm|trừ')})"
    rf"(?:.{{0,30}}{POINTS_WORD}|\s+{match_any('lên|thành|xuống|thêm')})"
)
_ITEM_IS_FINE = compile_any_case(
    rf"{match_any('mục này|cái này')}(?: {match_any('thì')})? {match_any('ok|oke|được|đúng|chuẩn')}"
    rf"{TAIL}\W*"
)
_GIVES = compile_any_case(rf"{match_any('cho họ|cho|chấm|để|chốt|xuống')}\s+$")
_GIVES_TO = compile_any_case(rf"{match_any('cho')}(?:\s+[^\W\d]+){{1,3}}\s+$")
_AS_DECLARED = compile_any_case(rf"{match_any('như')}(?: \w+){{1,2}} {match_any('tự chấm')}")
_GIVING_BACK = compile_any_case(
    rf"{match_any('trả lại|cho lại|cộng lại|cho đủ|nâng lên|tăng lên|cộng lên')}"
    rf"\s+{AMOUNT.pattern}"
)
_LOWERING = compile_any_case(rf"{match_any('giảm|hạ|bớt')} {match_any('xuống')} {AMOUNT.pattern}")
_RETURNING = compile_any_case(
    rf"(?<!bị )(?<!bi ){match_any('trả lại')}(?: {match_any('cho họ|cho đơn vị')})? "
    rf"{AMOUNT.pattern}{CLAUSE_END.pattern}"
)
_RETHINKING = compile_any_case(
    rf"(?:{CLAUSE_SIGN})(?:\W*{match_any('mà thôi|à không|à mà|à|thôi|nhầm|hay là|sửa lại')})+\W*"
)
_LAST_ITEM = compile_any_case(
    rf"{match_any('mục|cái|câu')} {match_any('vừa rồi|vừa nãy|vừa lưu|trước')}"
)
_BEFORE_CODE = compile_any_case(match_any("mở|xem|sang|qua|đến|ở|tại|với|thẩm định"))
_AS_BEFORE = compile_any_case(rf"{KEEP}|{match_any('như cũ|như trước|như vậy|cứ|để')}")
_UNCHANGED = compile_any_case(match_any("giữ|như cũ|như trước|keep"))
_ALL_THE_REST = compile_any_case(match_any("còn lại|mục khác|hết|tất cả|toàn bộ"))
_SENDING = compile_any_case(
    rf"{match_any('gửi|nộp')}(?: {match_any('luôn|lại')})?(?: {match_any('kết quả')})?"
)
_RESTORING = compile_any_case(
    rf"{match_any('giữ|như|theo')}(?: \w+){{0,3}} {match_any('tự chấm')}"
    rf"|{match_any('như')} (?:{match_any('đơn vị')}|\w+) {match_any('chấm|khai')}"
    rf"|{match_any('trả lại|cho lại')} {match_any('điểm|đủ|như')}"
    rf"|{match_any('bỏ trừ')}"
    rf"|{NEGATION} {match_any('trừ')}(?: {POINTS_WORD})?(?: {match_any('nữa')})?{TAIL}\W*$"
)
_DOCUMENT_NUMBER = compile_any_case(rf"{match_any('số')} [0-9]+\b(?!,[0-9]| ?%| {POINTS_WORD})")
_NO_POINTS = compile_any_case(
    rf"{NEGATION} {match_any('cho|tính|được|cộng|công nhận')}(?: {POINTS_WORD})?"
    rf"{CLAUSE_END.pattern}"
)
_SO_NO_POINTS = compile_any_case(
    rf"\W*{match_any('nên')} {NEGATION} (?:{match_any('cộng|công nhận')}(?: {POINTS_WORD})?"
    rf"|{match_any('cho|tính|được')} {POINTS_WORD}){TAIL}\W*$"
)
_NO_CUTS = compile_any_case(
    rf"{NEGATION} {match_any('trừ|sửa')}(?: {POINTS_WORD}| m[ụu]c)? {match_any('gì|nào')}"
)
_OWN_REQUEST = compile_any_case(
    rf"^(?:\W|{match_any('dạ|kính|xin|chúng|tôi|em|mình|bên|đơn vị|trường')})*"
    rf"{match_any('đề nghị|đề xuất|kiến nghị')}[\s:]*"
)
_AROUND_VOTE = match_any("đưa|đem|ra|cho|mở|để|đề nghị|hội nghị|cả cụm|các|lấy|tiến hành|việc|cái")
_VOTE = compile_any_case(match_any("biểu quyết|bỏ phiếu"))


def strip_own_request(text: str) -> str:
    """Drop the “đề nghị” that opens a unit's proposal; in a reply it would quote somebody."""
    return _OWN_REQUEST.sub("", normalize("NFC", text))


def asks_for_vote(text: str) -> bool:
    """Say whether a text, apart from any reason, only calls for a vote: “đưa ra biểu quyết”."""
    statement = BECAUSE.split(normalize("NFC", text)[:WORDS_AT_MOST])[0]
    rest, mentions = _VOTE.subn("", statement)
    return mentions > 0 and not PADDING.sub("", compile_any_case(_AROUND_VOTE).sub("", rest))


def restores_points(text: str) -> bool:
    """Say whether a text without figures gives a unit its own points: “giữ như xã chấm”."""
    statement = BECAUSE.split(normalize("NFC", text)[:WORDS_AT_MOST])[0]
    has_figures = any(map(str.isdigit, _DOCUMENT_NUMBER.sub("", statement)))
    match = None if has_figures else _RESTORING.search(statement)
    if match is None:
        return False
    *_, (lead, _) = split_clauses(statement[: match.start()])
    return not is_denied(lead)


def returns_points(text: str) -> bool:
    """Say whether a text undoes a cut and names the points: “trả lại cho họ 2,5”."""
    return bool(_RETURNING.search(BECAUSE.split(normalize("NFC", text)[:WORDS_AT_MOST])[0]))


def split_off_denial(text: str) -> str | None:
    """Return the reason beside “không tính” or “nên không cộng”; None for any other text."""
    if match := _NO_POINTS.match(text):
        return strip_because(text[match.end() :].strip(EDGE))
    match = _SO_NO_POINTS.search(text[:WORDS_AT_MOST])
    return strip_because(text[: match.start()]) if match else None


def split_off_second_thought(text: str) -> tuple[str, str]:
    """Cut “cho 5 vì báo chậm, mà thôi 6,5” before the points that replace the first, if any."""
    for match in reversed([*_RETHINKING.finditer(text[:WORDS_AT_MOST])]):
        if names_points(later := text[match.end() :]):
            return text[: match.start()], later
    return text, ""


def parse_points_and_reason(text: str, *, computed: bool = False) -> TypedReply:
    """Find the new points anywhere in a reply, in digits or words, and what it says beside them.

    Numbers that belong to the reason stay there. A `computed` item takes a result, so that points
    in a sentence are not taken for one.
    """
    reply = RUN_ON.sub(r"\g<0>,", normalize("NFC", text).strip())
    verdict = read_verdict(reply)
    if verdict.is_figure and any(map(str.isdigit, verdict.value)):
        return TypedReply(verdict.value, verdict.reason)
    if len(reply) > WORDS_AT_MOST:  # refused as a reason
        return TypedReply("", reply)
    stance = _read_stance(reply)
    amounts = [(match, _weigh_number(reply, match, stance)) for match in AMOUNT.finditer(reply)]
    firm = [match for match, is_firm in amounts if is_firm and not (computed and match["unit"])]
    values = {format_amount(match) for match in firm}
    if len(values) == 1 and (value := values.pop()):
        return TypedReply(value, cut_points(reply, firm[0]), stance)
    if not (values or computed) and (given := _read_given(reply, stance)):
        return given
    if stance is Stance.NONE and any(is_firm is not None for _, is_firm in amounts):
        stance = Stance.UNCLEAR
    return TypedReply(
        "", reply if has_substance(reply) or stance is Stance.DECLINES else "", stance
    )


def _read_given(reply: str, stance: Stance) -> TypedReply | None:
    """Read points that are given among other words: “thôi nới cho 8,5”, “cho xã 9 điểm”."""
    given = [
        (match, lead)
        for match, lead in list_closing_amounts(reply)
        if _GIVES.search(lead)
        or (match["unit"] and _GIVES_TO.search(lead) and not DIFFERENCE.search(lead + match[0]))
    ]
    if len(given) != 1 or not (value := format_amount(given[0][0])):
        return None
    match, lead = given[0]
    before = reply[: match.start() - len(lead)].strip(EDGE)
    if len(lead.split()) > FEW_WORDS:
        return TypedReply(value, cut_points(reply, match), stance)
    after = compile_any_case(f"^{TAIL}").sub("", reply[match.end() :]).strip(EDGE)
    is_hesitation = not has_substance(compile_any_case(match_any("mà")).sub("", before))
    parts = (strip_because(part) for part in ("" if is_hesitation else before, after))
    return TypedReply(value, ", ".join(filter(has_substance, parts)), stance)


def read_spoken_verdict(text: str, *, computed: bool = False) -> TypedVerdict:
    """Split a text like `read_verdict`, but find points anywhere in its sentence."""
    reply = parse_points_and_reason(text, computed=computed)
    return TypedVerdict(reply.value, reply.reason) if reply.value else read_verdict(text)


def split_off_address(text: str) -> Address:
    """Take the item that a sentence is about out of it; a code in its reason stays there."""
    reply = normalize("NFC", text).strip()
    if len(reply) > WORDS_AT_MOST:  # refused as a reason
        return Address("", corrects_last=False, rest=reply)
    rest, corrections = SECOND_THOUGHT.subn("", reply, count=1)
    named = find_item_code(rest) or _LAST_ITEM.search(rest)
    before = rest[: named.start()] if named else ""
    lead = _BEFORE_CODE.sub("", before)
    if named is None or has_substance(AMOUNT.sub("", DIFFERENCE.sub("", lead))):
        return Address("", is_retraction(reply), rest.lstrip(EDGE) if corrections else rest)
    rest = f"{lead.strip()} {rest[named.end() :].strip()}".lstrip(" \n,;.:!–").removeprefix("- ")
    code = named[named.lastindex] if named.lastindex else ""
    return Address(
        code,
        not code,
        rest.strip() if has_substance(rest) or _read_stance(rest) is not Stance.NONE else "",
    )


def parse_points_or_difference(text: str) -> TypedReply | None:
    """Read the points of “trả lại 12 điểm”, which may be the new ones or a difference."""
    return _read_ordered_amount(_GIVING_BACK, text, Stance.ACCEPTS)


def parse_lowering(text: str) -> TypedReply | None:
    """Read the points of “giảm xuống 2 điểm”, which may be the new ones or a cut."""
    return _read_ordered_amount(_LOWERING, text, Stance.NONE)


def _read_ordered_amount(order: re.Pattern[str], text: str, stance: Stance) -> TypedReply | None:
    reply = normalize("NFC", text).strip()[:WORDS_AT_MOST]
    ordered = [match for match in order.finditer(reply) if is_ordered(reply, match)]
    if len(ordered) != 1:
        return None
    return TypedReply(format_amount(ordered[0]), cut_points(reply, ordered[0]), stance)


def names_points(text: str) -> bool:
    """Say whether a text gives points, or a difference."""
    return bool(split_off_difference(text)[0] or parse_points_and_reason(text).value)


def is_only_agreement(text: str) -> bool:
    """Say whether a text only agrees, or says yes: “đồng ý nhé”, “ok”."""
    is_yes = is_confirmation(text) or bool(_ITEM_IS_FINE.fullmatch(normalize("NFC", text)))
    return is_yes or parse_points_and_reason(text) == TypedReply("", "", Stance.ACCEPTS)


def is_only_keeping(text: str, *, allows_reason: bool = True) -> bool:
    """Say whether a text only says to leave the points alone: “thôi, giữ nguyên như cũ”."""
    clauses = split_clauses(normalize("NFC", text)[:WORDS_AT_MOST])
    statement = " ".join(
        clause for clause, is_reason in clauses if not (is_reason and allows_reason)
    )
    return bool(_AS_BEFORE.search(statement)) and not has_substance(_AS_BEFORE.sub("", statement))


def ends_by_keeping(text: str) -> bool:
    """Say whether a text without figures concludes that nothing is to change: “…, để như cũ”."""
    reply = normalize("NFC", text)[:WORDS_AT_MOST].rstrip(EDGE)
    *_, (clause, is_reason) = split_clauses(reply)
    if is_reason or any(map(str.isdigit, reply)) or not _UNCHANGED.search(clause):
        return False
    return not has_substance(AROUND_ORDER.sub("", _AS_BEFORE.sub("", clause)))


def parse_appraisal_command(text: str) -> Order | None:
    """Read “các mục còn lại đồng ý hết” or “gửi kết quả cho đơn vị đi”; None for other text."""
    reply = _NO_CUTS.sub("", normalize("NFC", text)[:WORDS_AT_MOST])
    reply = AROUND_ORDER.sub("", _AS_DECLARED.sub("", reply))
    if _ALL_THE_REST.search(reply) and compile_any_case(rf"{ACCEPT}|{KEEP}|\bok\b").search(reply):
        rest = _AS_BEFORE.sub("", _ALL_THE_REST.sub("", reply))
        return None if has_substance(rest) else Order.AGREE_WITH_REST
    return (
        Order.SEND
        if _SENDING.search(reply) and not has_substance(_SENDING.sub("", reply))
        else None
    )


def _read_stance(reply: str) -> Stance:
    """Return the first stance outside the reasons; “giữ nguyên” outweighs a polite “tiếp thu”."""
    stances = []
    for clause in (clause for clause, is_reason in split_clauses(reply) if not is_reason):
        if match := compile_any_case(KEEP).search(clause):
            if not is_denied(clause[: match.start()]):
                return Stance.DECLINES
        elif match := compile_any_case(rf"{ACCEPT}|(?:{CHANGE}|{CUE})(?=.*{POINTS_WORD})").search(
            clause
        ):
            if is_denied(clause[: match.start()]):
                stances.append(Stance.DECLINES)
            elif compile_any_case(ACCEPT).search(clause):
                stances.append(Stance.ACCEPTS)
        if _ASKS_CHANGE.match(clause):
            stances.append(Stance.UNCLEAR)
    return next(iter(stances), Stance.NONE)


def _weigh_number(reply: str, match: re.Match[str], stance: Stance) -> bool | None:
    """Say whether a number is the new points: True, False if it may be, None if it is not."""
    before, after = reply[: match.start()], reply[match.end() :]
    *_, (lead, is_reason) = split_clauses(before)
    is_cued = _ENDS_IN_CUE.search(lead)
    is_last = CLAUSE_END.match(after)
    if not match["unit"]:
        is_plain = not has_substance(lead if is_cued else before) and not is_reason
        return True if is_last and is_plain else None
    if is_denied(lead) or compile_any_case(KEEP).search(lead):
        return None
    if not is_cued:
        is_alone = not is_reason and not has_substance(lead) and not OTHER_POINTS.match(after)
        return bool(is_last) and not compile_any_case(CHANGE).search(lead) if is_alone else None
    is_doubtful = REPORTED.search(lead) or OTHER_POINTS.match(after)
    return not is_doubtful and (not is_reason or (stance is Stance.ACCEPTS and bool(is_last)))
