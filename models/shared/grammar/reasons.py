"""The clauses of a typed sentence: where each ends, and whether it is a reason or a denial."""

import re
from collections.abc import Iterator
from unicodedata import normalize

from models.shared.grammar.vocabulary import (
    CLOSING,
)
from models.shared.text import WORDS_AT_MOST, match_any


def compile_any_case(pattern: str) -> re.Pattern[str]:
    """Compile a pattern that ignores case."""
    return re.compile(pattern, re.IGNORECASE)


NEGATION = match_any("không|chưa|chẳng|ko|k|not|cannot|don't|don’t")
COURTESY = match_any(f"{CLOSING}|thôi|vậy|nhỉ|đi|mới đúng|chứ|rồi|luôn")
BECAUSE_WORD = (
    "(?<!don )(?<!thay )"
    + match_any("bởi vì|vì|do|bởi|lý do|because of|because|since")
    + "(?!(?<=vi) ph[ạa]m)"
    "(?<!muc do)(?<!cap do)(?<!che do)(?<!tien do)"
)
BECAUSE = compile_any_case(BECAUSE_WORD)
"""The word that begins a reason."""
CLAUSE_SIGN = r"[,;.!:](?![0-9])|\n|\s[-–]\s"
_CLAUSE_BREAK = compile_any_case(
    rf"{CLAUSE_SIGN}|{match_any('nên|nhưng|but|so')}|(?P<because>{BECAUSE_WORD})"
)
_COMPARED = "(?:out|instead) of [0-9]+"
TAIL = rf"(?:\s*(?:{COURTESY}|{_COMPARED}|{match_any('như cũ|như ban đầu|như tự chấm')}))*"
CLAUSE_END = compile_any_case(rf"{TAIL}\s*(?:$|{CLAUSE_SIGN}|{BECAUSE_WORD})")
EDGE = " \n,;.:!-–"
_SAME_REASON = compile_any_case(
    rf"\W*(?:{match_any('vẫn|cứ|giữ nguyên|giữ|với|cùng')} )*{match_any('lý do|lí do')}"
    rf"(?: {match_any('vẫn|giữ nguyên|như cũ|như trên|như vậy|cũ|đó')})+{TAIL}\W*$"
    rf"|\W*{match_any('giữ nguyên lý do|giữ lý do')}{TAIL}\W*$"
)


def drop_same_reason(text: str) -> str:
    """Return a text without its closing “lý do như cũ”."""
    return text if len(text) > WORDS_AT_MOST else _SAME_REASON.sub("", text)


def split_off_reason(text: str) -> tuple[str, str]:
    """Cut a text before the word that begins its reason; the second half is empty without one."""
    reply = normalize("NFC", text)
    because = BECAUSE.search(reply)
    if because is None:
        return reply, ""
    return reply[: because.start()].rstrip(EDGE), reply[because.start() :]


def strip_because(reason: str) -> str:
    """Return a reason without the “vì” that begins it."""
    return compile_any_case(rf"^{BECAUSE_WORD}[\s:]*").sub("", reason)


def split_clauses(reply: str) -> Iterator[tuple[str, bool]]:
    """Yield each clause, and whether a word such as “vì” begins it."""
    start = 0
    is_reason = False
    for match in _CLAUSE_BREAK.finditer(reply):
        yield reply[start : match.start()], is_reason
        start = match.end()
        is_reason = bool(match["because"])
    yield reply[start:], is_reason


def is_denied(before: str) -> bool:
    """Say whether the words before something deny it."""
    return compile_any_case(NEGATION).search(before) is not None
