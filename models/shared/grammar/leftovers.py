"""The one rule for what a reader of typed messages has not used.

Any other word may be passed over, but a figure, a sign, a name, a denial, an objection, a condition
or a word of time changes what is meant. If one is left, nothing is proposed.
"""

import re
from collections.abc import Callable, Iterable, Sequence

from models.shared.refusals import WordsLeftOver
from models.shared.text import allow_bare_letters

FIGURE = r"[0-9]+(?:[.,/:][0-9]+)*(?: ?%|[hg][0-9]*\b)?"
_CAPITALISED = r"(?-i:[A-Z\u0110][^\W\dA-Z]+)"
NAME = rf"(?!chào|báo|kính|thưa|dạ\b){_CAPITALISED}(?: {_CAPITALISED})+"
TIME = (
    "(?:ngày|sáng|chiều|tối) (?:mai|kia)|thứ (?:hai|ba|tư|năm|sáu|bảy)|chủ nhật"
    "|(?:tuần|tháng|năm) (?:sau|tới)|(?:mỗi|hằng|hàng) (?:ngày|tuần)"
)
_SIGN = "(?:[-–−+]|(?<!tổng )(?:trừ|cộng|bớt|giảm|tăng)(?: thêm| cho| đi| mất)?)(?= ?[0-9])"
_DENIAL = (
    r"(?:không|ko|chưa|đừng)(?: phải| cho| gia hạn|(?=(?: \w+)? [0-9]))"
    r"|(?:not|never|didn.?t|don.?t)(?=(?: \w+)? [0-9])"
)
_AMOUNT = "(?:cao|thấp|nhiều|ít)"
_OBJECTION = f"(?:là|thì|(?<=[0-9] )điểm,?) (?:(?:hơi|quá) {_AMOUNT}|{_AMOUNT} quá)"
"""A figure that is called too high or too low is not the one that its writer wants."""
_CONDITION = "nếu(?! được| tiện| có thể| không có gì)|miễn là|trừ khi|ngoại trừ|hoặc(?! không)"
_TELLING = re.compile(
    allow_bare_letters(
        rf"(?<!\w)(?:{_SIGN}|(?!20[23][0-9]\b){FIGURE}"
        rf"|(?:{_DENIAL}|{_OBJECTION}|{_CONDITION}|{TIME}|{NAME})\b)"
    ),
    re.IGNORECASE,
)
_ALTERATIONS = {
    r"1\b": "2",
    "[0-9]+": "1",
    "-(?! )": "+",
    "trừ|bớt|giảm": "cộng",
    "cộng|tăng": "trừ",
}
_SECOND_THOUGHT = r"\w\W+([Àaà] (?:m[aà] )?(?:kh[oô]ng|ko|th[oô]i|nh[aầ]m|l[oộ]n)\W+\w.*)"
_PART = re.compile(r"(?:[^,;\n]|,(?=[0-9]))+")


def find_leftovers(unused: Iterable[str], recognised: Iterable[str] = ()) -> list[str]:
    """Return what must be asked about among the words that a reader has not used.

    `recognised` are those that it knows to matter, such as a unit's name or a whole clause.
    """
    telling = (words for words in unused if _TELLING.search(words))
    return [*dict.fromkeys(filter(None, (x.strip(" \n,;.:") for x in (*recognised, *telling))))]


def refuse_leftovers(unused: Iterable[str], recognised: Iterable[str] = ()) -> None:
    """Raise WordsLeftOver if `find_leftovers` finds any."""
    if leftovers := find_leftovers(unused, recognised):
        raise WordsLeftOver("”, “".join(leftovers))


def arrange_leftovers(text: str, leftovers: Iterable[str]) -> list[str]:
    """Put leftovers in their text's order, and join adjacent ones. Reworded ones come last."""
    matches = {x: re.search(rf"(?<!\w){re.escape(x)}(?!\w)", text) for x in leftovers}
    spans: list[tuple[int, int]] = []
    for start, end in sorted(match.span() for match in matches.values() if match):
        if spans and not text[spans[-1][1] : start].strip(" "):
            first, last = spans.pop()
            spans.append((first, max(last, end)))
        else:
            spans.append((start, end))
    reworded = [words for words, match in matches.items() if match is None]
    return [*(text[start:end] for start, end in spans), *reworded]


def list_second_thoughts(text: str) -> list[str]:
    """Return the “à không, …” with which a text takes back its own earlier words."""
    return re.findall(_SECOND_THOUGHT, text)


def list_ignored(
    text: str, read: Callable[[str], Sequence[object]], explained: Sequence[range]
) -> list[str]:
    """Report for a reader that keeps no account: it has ignored what makes no difference to it.

    The parts between commas that hold such words are returned. What is `explained` is not tried.
    Words that only repeat the reading or each other are used, as in “trừ 2 điểm, còn 18”.
    """
    reading = read(text)
    ignored = [
        match
        for match in _TELLING.finditer(text if any(reading) else "")
        if not any(match.start() in span and match.end() - 1 in span for span in explained)
        and read(_take_out(text, [match])) == reading
    ]
    if len(ignored) > 1 and read(_take_out(text, ignored)) != reading:
        return []
    starts = [
        match.start()
        for match in ignored
        if match[0] not in reading and read(_alter_token(text, match)) == reading
    ]
    return [x[0] for x in _PART.finditer(text) if any(x.start() <= y < x.end() for y in starts)]


def _take_out(text: str, matches: list[re.Match[str]]) -> str:
    for match in reversed(matches):
        text = text[: match.start()] + " " * len(match[0]) + text[match.end() :]
    return re.sub("[-–−+]? {2,}|[-–−+] $", " ", text).strip()


def _alter_token(text: str, match: re.Match[str]) -> str:
    """Change a figure or turn a sign round: without them, 10 − 5 would still come to 5."""
    rest = text[match.start() :]
    for pattern, other in _ALTERATIONS.items():
        if found := re.match(allow_bare_letters(pattern), rest, re.IGNORECASE):
            return text[: match.start()] + other + rest[found.end() :]
    return _take_out(text, [match])
