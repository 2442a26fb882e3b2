"""Find figures and differences in a sentence, in digits or words: “18 điểm”, “trừ nửa điểm”."""

import re
from collections.abc import Iterator
from decimal import Decimal
from typing import NamedTuple
from unicodedata import normalize

from models.shared.grammar.number_words import NUMBER_WORDS, find_numbers, split_sentence
from models.shared.grammar.point_words import KEEP, OTHER_POINTS, POINTS_WORD, REPORTED, cut_points
from models.shared.grammar.reasons import (
    BECAUSE,
    CLAUSE_END,
    CLAUSE_SIGN,
    NEGATION,
    compile_any_case,
    is_denied,
    split_clauses,
)
from models.shared.points import parse_points
from models.shared.refusals import Refusal
from models.shared.text import WORDS_AT_MOST, match_any


class PointsDelta(NamedTuple):
    """Points to add, or with a minus to take away."""

    points: Decimal
    is_further: bool
    """It goes on from an earlier change: “trừ thêm 1 điểm”."""
    is_restated: bool
    """It confirms or limits an earlier change: “vẫn trừ 4”, “cộng thêm 1 thôi”."""


class LoneFigure(NamedTuple):
    """The only figure of a sentence."""

    text: str
    is_count: bool
    """It counts something or changes the points, and so is not the points themselves."""
    has_unit: bool = False
    """The word for points follows it."""


_WORD = match_any(NUMBER_WORDS)
AMOUNT = compile_any_case(
    r"(?!(?<=để )sau\b)"  # “later”, and not a “sáu” without its accent
    rf"(?<![\w/.-])(?<![0-9][,:])(?P<number>(?>-?[0-9]+(?:[.,][0-9]+)*"
    rf"(?: {match_any('phẩy')} [0-9]+| {match_any('rưỡi')})?"
    rf"|{match_any('không')}(?= {POINTS_WORD}| ph[ẩa]y)(?: {_WORD})*|{_WORD}(?: {_WORD})*))"
    rf"(?:(?:/[0-9]+)? ?(?P<unit>{POINTS_WORD})(?P<half> {match_any('rưỡi')})?"
    r"|(?P<percent> ?%))?(?!\w)"
)
_COUNTS_NOTHING = compile_any_case(
    rf"{CLAUSE_END.pattern}| {match_any('là|thì|is|seems|would|will|it|for|as|then|instead')}"
)
_ENDS_IN_LABEL = compile_any_case(
    rf"{match_any('số|ngày|tháng|quý|tuần|lần|mục|điều|khoản|item|page')} $"
)
DIFFERENCE = compile_any_case(
    rf"(?:(?P<less>{match_any('trừ|bớt|giảm|hạ|deduct|take off|dock')}|\btake(?= .{{1,12}} off\b))"
    rf"|(?<!t[ổo]ng ){match_any('cộng|tăng|nâng|thêm')})"
    rf"(?:\s+{match_any('đi|bớt|cho')}|\s+(?P<further>{match_any('thêm|tiếp')}))?\s+"
    rf"(?:(?P<just_half>{match_any('nửa')} {POINTS_WORD})|{AMOUNT.pattern})"
    rf"(?: (?:off|from)\b)?(?P<more>\s+{match_any('nữa')})?"
)
_RESTATING = compile_any_case(match_any("vẫn|chỉ|giữ|thôi|thay vì|như cũ|still|only|just"))
FEW_WORDS = 5
"""So few words around a figure are no reason."""
RUN_ON = compile_any_case(
    rf"^(?:\S+ ){{0,3}}{match_any('trừ|bớt|cho|chấm|xuống')} [0-9]+(?:[.,][0-9]+)?"
    rf"(?= (?:{NEGATION}|{match_any('thiếu|chậm|sai|có|nộp')}) )"
)
"""Points whose reason follows without a sign: “trừ 0,5 thiếu minh chứng”."""


def list_closing_amounts(
    reply: str, end: re.Pattern[str] = CLAUSE_END
) -> Iterator[tuple[re.Match[str], str]]:
    """Yield each figure that ends a clause in the writer's own voice, with the words before it."""
    for match in AMOUNT.finditer(reply):
        *_, (lead, is_reason) = split_clauses(reply[: match.start()])
        is_quoted = REPORTED.search(lead) or compile_any_case(rf"{KEEP}|{match_any('bị')}").search(
            lead
        )
        is_other = is_reason or is_quoted or is_denied(lead) or match["percent"]
        if not is_other and end.match(reply[match.end() :]):
            yield match, lead


def may_give_points(text: str) -> bool:
    """Say whether a figure that was not read as points may still be meant so: “hay là cứ 8,5”."""
    reply = normalize("NFC", text).strip()[:WORDS_AT_MOST]
    statement = BECAUSE.split(reply)[0]
    is_short = len(statement.split()) <= FEW_WORDS and len(AMOUNT.findall(statement)) == 1
    return any(
        match["unit"]
        or (
            is_short
            and match[0][0].isdigit()
            and not compile_any_case(match_any("số")).search(lead)
        )
        for match, lead in list_closing_amounts(reply)
    )


def list_possible_points(text: str) -> list[str]:
    """List the figures in the writer's own voice that neither count nor number anything."""
    reply = normalize("NFC", text).strip()[:WORDS_AT_MOST]
    return [
        format_amount(match)
        for match, lead in list_closing_amounts(reply, _COUNTS_NOTHING)
        if (match["unit"] or match[0][0].isdigit()) and not _ENDS_IN_LABEL.search(lead)
    ]


def find_lone_figure(text: str) -> LoneFigure | None:
    """Return a sentence's only figure, unless it is denied, numbers something or has a reason."""
    reply = normalize("NFC", text).strip()[:WORDS_AT_MOST]
    figures = [match for match in AMOUNT.finditer(reply) if match["number"][0].isdigit()]
    if len(figures) != 1 or BECAUSE.search(reply):
        return None

    [figure] = figures
    before, after = reply[: figure.start()], reply[figure.end() :]
    is_denied = re.search(NEGATION, re.split(CLAUSE_SIGN, before)[-1], re.IGNORECASE)
    if is_denied or _ENDS_IN_LABEL.search(before) or any(map(str.isdigit, before + after)):
        return None
    stands_alone = figure["unit"] or _COUNTS_NOTHING.match(after)
    is_difference = DIFFERENCE.search(reply) is not None
    is_count = is_difference or not stands_alone
    return LoneFigure(format_amount(figure), is_count=is_count, has_unit=bool(figure["unit"]))


def split_off_difference(text: str) -> tuple[PointsDelta | None, str]:
    """Take “trừ 2 điểm” out of a sentence, unless it is denied, quoted or a part of the reason."""
    reply = RUN_ON.sub(r"\g<0>,", normalize("NFC", text).strip())
    matches = DIFFERENCE.finditer(reply) if len(reply) <= WORDS_AT_MOST else ()
    ordered = [match for match in matches if is_ordered(reply, match)]
    if len(ordered) != 1:
        return None, reply
    match = ordered[0]
    try:
        points = Decimal("0.5") if match["just_half"] else parse_points(format_amount(match))
    except Refusal:
        return None, reply
    difference = PointsDelta(
        -points if match["less"] else points,
        is_further=bool(match["further"] or match["more"]),
        is_restated=bool(_RESTATING.search(BECAUSE.split(reply)[0])),
    )
    return difference, cut_points(reply, match)


def is_ordered(reply: str, difference: re.Match[str]) -> bool:
    """Say whether the writer asks for this amount, and neither quotes nor denies it."""
    *_, (lead, is_reason) = split_clauses(reply[: difference.start()])
    after = reply[difference.end() :]
    is_quoted = REPORTED.search(lead) or compile_any_case(match_any("bị")).search(lead)
    if is_reason or is_quoted or is_denied(lead) or OTHER_POINTS.match(after):
        return False
    return bool(
        difference["unit"] or difference.groupdict().get("just_half") or CLAUSE_END.match(after)
    )


def format_amount(match: re.Match[str]) -> str:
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
