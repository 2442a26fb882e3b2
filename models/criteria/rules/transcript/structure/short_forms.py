"""Spell out the short forms and synonyms beside an amount, so that one wording remains to parse.

Only the words that belong to an amount change: “max 5đ”, “bớt 1 điểm”, “(–) 4”.
"""

import re

from models.criteria.rules.transcript.wording import find_total_limit, is_each

NUMBER = r"[0-9]{1,4}(?:[.,][0-9]{1,2})?(?![0-9]|[.,][0-9])"
_POINTS = r"(?:điểm|đ)(?!\w| nóng| đen)"
_LIMIT = r"(?:tối đa|không quá|nhiều nhất)"
_SCORING = r"\b(?:trừ|phạt|cộng|thưởng|giảm)\b(?:[^0-9;\n]|(?<=mục )[0-9.]{1,8}){0,30}"
_END = r"(?= ?(?:$|[);]|[.,](?![0-9])))"
_SPELLED = r"(?:không|một|mốt|hai|ba|bốn|năm|lăm|sáu|bảy|tám|chín|mười|mươi|trăm|phẩy|nửa)"
_REWRITES = tuple(
    (re.compile(pattern, re.IGNORECASE | re.MULTILINE), replacement)
    for pattern, replacement in (
        (r"\bko (?=(?:vượt )?quá [0-9])", "không "),
        (rf"(?<=[0-9]) \({_SPELLED}(?: {_SPELLED}){{0,3}}\)(?= {_POINTS})", ""),
        (r"(?<=tối đa )[-−+](?=[0-9])", ""),
        (r"\bmax:? \+?(?=[0-9])", "tối đa "),
        (rf"\b(?:khống chế(?: ở| chung| là)?|trần):? (?={NUMBER} ?{_POINTS})", "tối đa "),
        (rf"(?<=[,(]) ?(?:≤|<=) ?(?={NUMBER} ?{_POINTS}{_END})", " tối đa "),
        (r"\( tối đa", "(tối đa"),
        (rf"\b(?:bớt|khấu trừ) (?=(?:đến )?{NUMBER} ?{_POINTS}|{_LIMIT} [0-9])", "trừ "),
        (rf"\btrừ đến (?!0 )({NUMBER} ?{_POINTS}) thì (?:thôi|dừng)", r"trừ tối đa \1"),
        (
            rf"({_SCORING}(?:{_LIMIT}|cao nhất) {NUMBER}){_END}",
            r"\1 điểm",
        ),
        (rf"(/[^\W\d][^0-9;\n]*, (?:không quá|nhiều nhất) {NUMBER}){_END}", r"\1 điểm"),
        (r"\btrừ hết(?: số)? điểm thì (?:thôi|dừng)", "trừ đến hết điểm"),
        (r"(?<=[0-9] )đ/c\b", "đồng chí"),
        (rf"^\([-−–]\) ?({NUMBER})(?: ?{_POINTS})?", r"trừ \1 điểm"),
        (rf"^\(\+\) ?({NUMBER})(?: ?{_POINTS})?", r"cộng \1 điểm"),
        (rf"({NUMBER} ?{_POINTS}) một (?!lần|cách|số|năm|mức|trong|phần|nửa)(?=[^\W\d])", r"\1/"),
    )
)
_TAKES = re.compile(rf"(?:\btrừ |(?<!\w)[-−–]){NUMBER} ?{_POINTS}", re.IGNORECASE)
_GIVES = re.compile(rf"(?:\b(?:cộng|thưởng|thêm) |\+)(?:{NUMBER}|nửa) ?{_POINTS}", re.IGNORECASE)


def expand_short_forms(cell: str) -> str:
    """Return a cell in the usual wording, with each of its prices in a sentence of its own."""
    if not any(map(str.isdigit, cell)):
        return cell
    for pattern, replacement in _REWRITES:
        cell = pattern.sub(replacement, cell)
    return re.sub(r"[^;\n]+", lambda sentence: _separate_prices(sentence[0]), cell)


def _separate_prices(sentence: str) -> str:
    """Divide two prices at the only comma between them, unless they may share a rate or a limit."""
    if not (losses := list(_TAKES.finditer(sentence))):
        return sentence
    first, *others = losses
    second = others[0] if others else _GIVES.search(sentence, first.end())
    if not second or len(others) > 1:
        return sentence
    between = sentence[first.end() : second.start()]
    if between.count(", ") != 1:
        return sentence
    comma = first.end() + between.index(", ")
    left, right = sentence[:comma], sentence[comma + len(", ") :]
    are_apart = not others or (is_each(left) and is_each(right) and not find_total_limit(sentence))
    return f"{left}; {right}" if are_apart else sentence
