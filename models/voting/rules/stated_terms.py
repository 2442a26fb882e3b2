"""Find what the typed question of a quick vote says about the vote itself.

A term that is a clause of its own binds. Inside a sentence it may be the very matter that is voted
on, as in “Có bầu bằng phiếu kín không?”, so there its writer is asked about it.
"""

import re
from datetime import datetime
from typing import NamedTuple

from models.shared.dates import parse_moment
from models.shared.grammar.vocabulary import APPROVING, ENDING, THANKS
from models.shared.refusals import Refusal
from models.shared.text import fold_text
from models.voting.rules.motion import Base, MotionTerms, Op, Threshold, restore_written_share
from models.voting.rules.motion_edits import MotionContent, read_share


def _compile_pattern(pattern: str) -> re.Pattern[str]:
    """Compile a pattern that also matches in capitals, or without diacritics."""
    either = "".join(
        x if x.isascii() or not x.isalpha() else f"[{x}{fold_text(x)}]" for x in pattern
    )
    return re.compile(either, re.IGNORECASE | re.MULTILINE)


def _compile_clause(words: str) -> re.Pattern[str]:
    return _compile_pattern(
        rf"(?:^|(?<=[?(])|[,;.]|(?<=\S) [–-]) *(?:{words})(?:\.? *$|(?=[,;:.)]))"
    )


_SECRECY = r"(?:(?:bỏ )?phiếu|biểu quyết|bình chọn|bầu) kín|ẩn danh|secret ballot|anonymous"
_ENGLISH_SHARES = {"two thirds": "2/3", "three quarters": "3/4"}
_SHARE = (
    r"(?:(?:trên|ít nhất) )?"
    r"(?:[1-9]/[1-9][0-9]?|[0-9]{2,3} ?%|two[- ]thirds|three[- ]quarters)"
)
_ANY_SHARE = rf"(?:{_SHARE}|(?:(?:trên|ít nhất) )?(?:một|hai|ba|[1-3]) phần (?:ba|tư))"
_AGREE = f"(?:số )?(?:(?:đơn vị|phiếu|thành viên) )?(?:{APPROVING})"
_NEEDS = r"(?:it |we )?(?:needs?|needing|requires|requiring)"
_TO_CARRY = (
    r"(?:majority|(?:is )?(?:needed|required)|must agree|in favou?r|to (?:pass|carry|agree))"
)
_BARE_PERCENTAGE = (
    rf"{_NEEDS} (?:a )?[0-9]+ ?%(?! \w)"
    r"|(?:a )?[0-9]+ ?% (?:(?:is )?(?:needed|required)|in favou?r)(?! \w)"
)
"""“We need 90%” may be about a target or a price, so it is asked about."""
_SECRECY_CLAUSE = _compile_clause(f"{_SECRECY}|kín")
_MAJORITY_CLAUSE = _compile_clause(
    rf"(?!{_BARE_PERCENTAGE})"
    rf"(?:cần (?={_ANY_SHARE} {_AGREE}|quá bán)|{_NEEDS} (?:a )?|(?:a )?(?={_SHARE} {_TO_CARRY}))"
    rf"(?P<share>{_ANY_SHARE}|quá bán)(?: {_AGREE}|(?: {_TO_CARRY})+)?"
)

_SECRET = _compile_pattern(
    rf"\b(?:{_SECRECY}|giấu tên|không (?:ghi tên|công khai)|secret (?:vote|poll))\b"
)
_NAMED = _compile_pattern(
    r"\b(?:(?:bỏ phiếu|biểu quyết) công khai|giơ tay|show of hands)\b|^công khai$"
)
_MANNER = _compile_pattern(
    r"\b(?:cách|hình thức|phương (?:thức|pháp)|thế nào|kiểu|tỷ lệ|tỉ lệ|đa số|quy tắc"
    r"|how|way|method|format|rule|majority)\b"
)
_STATED_SHARE = _compile_pattern(_ANY_SHARE)
_HALF = r"quá bán\b|(?:by|needs a|absolute) majority"
_MAJORITY = _compile_pattern(
    rf"\b(?:(?:cần|{_NEEDS}) (?:đạt |có )?{_ANY_SHARE}|{_SHARE} {_TO_CARRY}"
    rf"|{_ANY_SHARE}(?: \w+){{0,4}}? (?:{_AGREE}|trở lên)"
    rf"|(?:{_ANY_SHARE}|[0-9]+) (?:trở lên )?(?:{_AGREE}|số phiếu)|{_HALF})"
)
_SEATS = _compile_pattern(
    r"\b(?:chọn|bầu|lấy|elect|choose|pick)(?: ra| tối đa)?"
    r" (?P<seats>0?[2-9]|hai|ba|bốn|two|three|four) \w+(?: vị)?"
)
_COURTESY = fold_text(f"xin|trân trọng|{ENDING}|{THANKS}")
_COURTESIES = re.compile(rf"(?:\W|\b(?:{_COURTESY})\b)*")
SENTENCE_BREAK = re.compile(r"[^\WA-Z][.!] +\w")
"""In the last option of a line, this begins a remark. “TP. Huế” is an abbreviation."""
_DIGITS = {
    "mot": "1",
    "hai": "2",
    "ba": "3",
    "bon": "4",
    "tu": "4",
    "two": "2",
    "three": "3",
    "four": "4",
}
_DEADLINE = _compile_pattern(
    r"(?:^|(?<=[,;.?(])) *(?:(?:thời )?hạn(?! nộp| chế| mức)|deadline(?! for| of)"
    r"|chốt(?= (?:lúc |trước )?[0-9]+ ?[hg:])"
    r"|(?:trả lời|bỏ phiếu|biểu quyết) (?:trước|trong|đến))\b(?P<when>[^,;?)\n]*)"
)
_MINUTES_IN = {"phut": 1, "min": 1, "minute": 1, "tieng": 60, "gio": 60, "hour": 60, "ngay": 1440}
_SPAN = re.compile(
    rf"(?:^|\b(?:trong|han|in|deadline):? )([0-9]{{1,4}}) ?({'|'.join(_MINUTES_IN)})s?"
    r"(?: nua)?\W*$"
)
_ALSO_MOMENTS = ("gio", "ngay")
"""“Hạn 2 giờ” is a time of day, and days are read as dates."""


class StatedTerms(NamedTuple):
    """A question without the clauses that state its terms, and those terms."""

    text: str
    is_secret: bool
    majority: str
    """A share as it was typed, but in figures; empty for the usual one."""


def split_off_terms(text: str) -> StatedTerms:
    """Take “(bỏ phiếu kín, cần 2/3 đồng ý)” out of a question.

    Rival terms stay, since they are the options of a vote on how to vote.
    """
    rest = text if _NAMED.search(text) else _SECRECY_CLAUSE.sub("", text)
    is_secret = rest != text

    shares = _MAJORITY_CLAUSE.findall(rest)
    majority = _write_in_figures(shares[0]) if len(shares) == 1 else ""
    if majority:
        rest = _MAJORITY_CLAUSE.sub("", rest)

    if rest != text:
        rest = re.sub(r" ?\([ ,;]*\)|(?<=[(\n])[ ,;]+", "", rest).strip(" ,;:\n")
    return StatedTerms(rest, is_secret, majority)


def mentions_majority_or_seats(text: str) -> bool:
    """Say whether a text speaks of a majority, or of how many options are chosen."""
    return bool(_MAJORITY.search(text) or _SEATS.search(text))


def speaks_of_manner(text: str) -> bool:
    """Say whether a text speaks of how something is done or decided."""
    return any(pattern.search(text) for pattern in (_MANNER, _NAMED, _SECRET, _MAJORITY))


def read_minutes(words: str) -> int:
    """Return the minutes of “10 phút” or “2 hours”; 0 for any other words."""
    span = _SPAN.fullmatch(fold_text(words).lstrip(" :"))
    return int(span[1]) * _MINUTES_IN[span[2]] if span and span[2] not in _ALSO_MOMENTS else 0


def quote_majority(text: str) -> str:
    """Return the words of a text that state a majority; empty if none do."""
    match = _MAJORITY.search(text)
    return match[0] if match else ""


def find_trailing_words(content: MotionContent) -> str:
    """Return the words after a question or its options, unless they only thank or list options.

    Terms that bind have left the title, so in any language these words have no effect. Those that
    sound like a term are left to `list_unbound_terms`.
    """
    _, mark, rest = content.title.rpartition("?")
    rest = _find_remark_after_options(content) or (rest if mark else "")
    words = fold_text(rest)
    lists_options = any(fold_text(option.label) in words for option in content.options)
    is_known_term = mentions_majority_or_seats(rest) or _SECRET.search(rest) or _NAMED.search(rest)
    if lists_options or is_known_term or _COURTESIES.fullmatch(words):
        return ""
    return rest.strip(' ,;:.()"“”')


def _find_remark_after_options(content: MotionContent) -> str:
    """Return the sentences that follow the last option, in its own label or in the title."""
    labels = [option.label for option in content.options]
    if not labels or any(map(SENTENCE_BREAK.search, labels[:-1])):
        return ""

    listed = re.search(f"{re.escape(labels[-1])}.*", content.title, re.IGNORECASE)
    ending = listed[0] if listed else labels[-1]
    start = SENTENCE_BREAK.search(ending)
    return ending[start.end() - 1 :] if start else ""


def list_unbound_terms(content: MotionContent, *, is_secret: bool, units: int = 0) -> list[str]:
    """List the words of a title or an option that sound like a term which the vote has not.

    A majority is compared by the votes that it takes of so many `units`.
    """
    labels = [option.label for option in content.options]
    text = "\n".join([content.title, *labels])
    is_choice_of_manner = _MANNER.search(content.title) or sum(map(speaks_of_manner, labels)) > 1
    own = content.title if is_choice_of_manner else text
    matches = [*(_NAMED if is_secret else _SECRET).finditer(own)]
    matches += (x for x in _MAJORITY.finditer(own) if not has_majority(content.terms, x[0], units))
    matches += _DEADLINE.finditer(text)
    if content.options or "," in text:  # the candidates may stand in the title
        matches += (x for x in _SEATS.finditer(text) if _read_seats(x) != content.terms.seats)
    return list(dict.fromkeys(match[0].strip() for match in matches))


def find_wanted_majority(content: MotionContent, units: int) -> Threshold | None:
    """Return the majority that a title states, if the vote could have it but has another."""
    match = _MAJORITY.search(content.title)
    if match is None or content.terms.is_poll or has_majority(content.terms, match[0], units):
        return None
    return _read_majority(match[0], units)


def find_wanted_seats(content: MotionContent) -> int | None:
    """Return how many options a title would have chosen, if the vote could do so but does not."""
    match = _SEATS.search(content.title)
    if match is None or content.terms.is_poll:
        return None

    seats = _read_seats(match)
    is_possible = seats < len(content.options)
    return seats if is_possible and seats != content.terms.seats else None


def has_majority(terms: MotionTerms, words: str, units: int) -> bool:
    """Say whether a vote of so many units needs as many votes as a quoted majority would."""
    stated = _read_majority(words, units)
    if stated is None or not units or not terms.thresholds:
        return False
    return stated.count_needed(units) == terms.thresholds[0].count_needed(units)


def _read_majority(words: str, units: int) -> Threshold | None:
    """Read a share, or else a number of votes; None if so many units cannot reach it."""
    if _compile_pattern(_HALF).fullmatch(words):
        return Threshold(Op.MORE_THAN, 1, 2, Base.ENTITLED)

    stated = _STATED_SHARE.search(words)
    if stated is None:
        votes = int(words.split(maxsplit=1)[0])
        return Threshold(Op.AT_LEAST, votes, units, Base.ENTITLED) if 0 < votes <= units else None

    figures = _write_in_figures(stated[0])
    try:
        op, share = read_share(figures)
    except Refusal:
        return None
    return Threshold(op, *restore_written_share(share, figures), Base.ENTITLED)


def _write_in_figures(share: str) -> str:
    """Turn “hai phần ba” or “two-thirds” into “2/3”; any other share stays as it is."""
    words = fold_text(share).split()
    if "phan" not in words:
        return _ENGLISH_SHARES.get(share.lower().replace("-", " "), share)
    return " ".join(_DIGITS.get(word, word) for word in words).replace(" phan ", "/")


def _read_seats(match: re.Match[str]) -> int:
    word = fold_text(match["seats"])
    return int(_DIGITS.get(word, word))


def names_deadline(words: str, minutes: int, until: datetime | None, now: datetime) -> bool:
    """Say whether a term states the vote's very deadline: its minutes, or without any `until`."""
    clause = _DEADLINE.match(words)
    if clause is None:
        return False
    if minutes:
        span = _SPAN.search(fold_text(words))
        return span is not None and int(span[1]) * _MINUTES_IN[span[2]] == minutes

    try:
        return parse_moment(f"hạn{clause['when']}", now) == until
    except Refusal:
        return False
