"""Find what the typed question of a quick vote says about the vote itself.

A term that is a clause of its own binds. Inside a sentence it may be the very matter that is voted
on, as in “Có bầu bằng phiếu kín không?”, so there it is only pointed out.
"""

import re
from datetime import datetime
from typing import NamedTuple

from models.shared.dates import parse_moment
from models.shared.refusals import Refusal
from models.shared.text import fold_text
from models.voting.rules.motion_edits import MotionContent


def _compile(pattern: str) -> re.Pattern[str]:
    """Compile a pattern that also matches in capitals, or without diacritics."""
    either = "".join(
        x if x.isascii() or not x.isalpha() else f"[{x}{fold_text(x)}]" for x in pattern
    )
    return re.compile(either, re.IGNORECASE | re.MULTILINE)


def _compile_clause(words: str) -> re.Pattern[str]:
    return _compile(rf"(?:^|(?<=[?(])|[,;.]|(?<=\S) [–-]) *(?:{words})(?:\.? *$|(?=[,;:.)]))")


_SECRECY = r"(?:(?:bỏ )?phiếu|biểu quyết|bình chọn|bầu) kín|ẩn danh|secret ballot"
_SHARE = r"(?:(?:trên|ít nhất) )?(?:[1-9]/[1-9][0-9]?|[0-9]{2,3} ?%)"
_AGREE = r"(?:số )?(?:(?:đơn vị|phiếu|thành viên) )?(?:đồng ý|tán thành|nhất trí)"
_SECRECY_CLAUSE = _compile_clause(f"{_SECRECY}|kín")
_MAJORITY_CLAUSE = _compile_clause(rf"cần (?P<share>{_SHARE}|quá bán) {_AGREE}")

_SECRET = _compile(rf"\b(?:{_SECRECY}|không (?:ghi tên|công khai))\b")
_NAMED = _compile(r"\b(?:(?:bỏ phiếu|biểu quyết) công khai|giơ tay)\b|^công khai$")
_MAJORITY = _compile(
    rf"\b(?:cần (?:đạt |có )?{_SHARE}"
    rf"|{_SHARE}(?: \w+){{0,4}}? (?:{_AGREE}|trở lên)"
    rf"|(?:{_SHARE}|[0-9]+|phần (?:ba|tư)) (?:trở lên )?(?:{_AGREE}|số phiếu))"
)
_SEATS = _compile(r"\b(?:chọn|bầu|lấy)(?: ra| tối đa)? (?:0?[2-9]|hai|ba|bốn) \w+(?: vị)?")
_DEADLINE = _compile(
    r"(?:^|(?<=[,;.?(])) *(?:(?:thời )?hạn(?! nộp| chế| mức)|(?:trả lời|bỏ phiếu|biểu quyết) "
    r"(?:trước|trong|đến))\b(?P<when>[^,;?)\n]*)"
)
_MINUTES_IN = {"phut": 1, "tieng": 60, "gio": 60, "ngay": 24 * 60}
_SPAN = re.compile(rf"\b(?:trong|han):? ([0-9]+) ?({'|'.join(_MINUTES_IN)})\W*$")


class StatedTerms(NamedTuple):
    """A question without the clauses that state its terms, and those terms."""

    text: str
    is_secret: bool
    majority: str
    """A share as it was typed; empty for the usual one."""


def split_off_terms(text: str) -> StatedTerms:
    """Take “(bỏ phiếu kín, cần 2/3 đồng ý)” out of a question.

    Rival terms stay, since they are the options of a vote on how to vote.
    """
    rest = text if _NAMED.search(text) else _SECRECY_CLAUSE.sub("", text)
    is_secret = rest != text

    shares = _MAJORITY_CLAUSE.findall(rest)
    majority = shares[0] if len(shares) == 1 else ""
    if majority:
        rest = _MAJORITY_CLAUSE.sub("", rest)

    if rest != text:
        rest = re.sub(r" ?\([ ,;]*\)|(?<=[(\n])[ ,;]+", "", rest).strip(" ,;:\n")
    return StatedTerms(rest, is_secret, majority)


def list_unbound_terms(content: MotionContent, *, is_secret: bool) -> list[str]:
    """List the words of a title or an option that sound like a term which the vote has not."""
    text = "\n".join([content.title, *(option.label for option in content.options)])
    patterns = (_NAMED if is_secret else _SECRET, _MAJORITY, _DEADLINE)
    matches = [pattern.search(text) for pattern in patterns]
    if content.options or "," in text:  # the candidates may stand in the title
        matches.append(_SEATS.search(text))
    return [match[0].strip() for match in matches if match]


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
