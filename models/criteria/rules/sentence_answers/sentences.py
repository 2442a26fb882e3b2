"""Reduce a worded answer to a standardized line, which the readers of each kind of item share.

The line has no diacritics, a space around each comma, and figures for all numbers: “92.5%” is a
percentage, and “0.5$” an amount of money in the item's unit.
"""

import re
from decimal import Decimal
from itertools import pairwise
from typing import NamedTuple

from models.criteria.rules.answers import PERCENT
from models.criteria.rules.kinds.measured import Measured
from models.criteria.rules.sentence_answers.filler_removal import (
    mark_asides,
    remove_asides,
    remove_question,
    remove_references,
    reword_retorts,
)
from models.criteria.rules.sentence_answers.idioms import (
    standardize_name,
    standardize_spelling,
    standardize_words,
)
from models.criteria.rules.table import Item
from models.shared.grammar.number_words import SCALES, Number, find_numbers, split_sentence
from models.shared.text import fold_text

FIGURE = r"[0-9]+(?:\.[0-9]+)?"
NEGATION = re.compile(r"\b(khong|chua)\b")
"""Example: “chưa ban hành” (it has not been issued yet)."""
_LARGEST = 10**18
_WORDS_AROUND_FIGURE = 3
_MONEY = "$"
_AMOUNT = re.compile(rf"({FIGURE})([%$]?)")
"""Example: “đạt 92,5%” (we reached 92.5%)."""
_CLAUSE_END = re.compile(r",|\b(?:va|nhung|chu|ma)\b")
"""Example: “vắng 1 buổi và gửi chậm 2 lần” (we missed 1 meeting and sent late twice)."""
_RANGE = re.compile(r"\b(một hai|hai ba|ba bốn|bốn năm|năm sáu|năm bảy|dăm ba)\b")
"""Example: “có hai ba sáng kiến” (there are two or three initiatives)."""
_TIME = re.compile(
    rf"{FIGURE} (gio|h|phut|tieng|hom(?! nay| qua)|lat|luc(?! luong))\b"
    r"(?: (?:kem )?[0-9]+(?: phut\b|(?= (?:sang|trua|chieu|toi)\b| ,|$)))?"
)
"""Example: “chờ em 5 phút” (give me 5 minutes)."""
_NEGATIVE = re.compile(r"[-–−]\s*[0-9]")
"""Example: “tăng trưởng -2%” (growth was -2%)."""


class Reading(NamedTuple):
    """An answer as the item's rule reads it: “95%”, “12/15”, “0 2”, the number of a level."""

    figures: str
    is_sure: bool


class StandardLine(NamedTuple):
    """A standardized line, and whether it is all that was said."""

    line: str
    is_whole: bool


class Amount(NamedTuple):
    """A number of a line, with the words of its clause up to the neighbouring numbers."""

    value: Decimal
    is_percent: bool
    is_money: bool
    before: str
    after: str


def standardize_sentence(item: Item, text: str, *, is_supposed: bool) -> StandardLine | None:
    """Return the line of a text; None if a number is negative or absurdly large.

    Raises what `find_numbers` raises.
    """
    spelled = standardize_spelling(text)
    bare = reword_retorts(remove_references(spelled))
    if _NEGATIVE.search(bare):
        return None
    if not item.tiers and not isinstance(item.rule, Measured):
        bare = _RANGE.sub("vài", bare)
    marked = re.sub(r"[;()]|[.!](?= )", " , ", mark_asides(bare)).replace("+", " và ")
    words = split_sentence(marked, is_unmarked=text.isascii())
    for number in reversed(find_numbers(words)):
        if number.value > _LARGEST:
            return None
        words[number.start : number.stop] = [_write_number(number, words, item.unit)]
    sentence = standardize_words(" ".join(word for word in words if word != "?"))
    line = remove_asides(remove_question(sentence) if is_supposed else sentence)
    line = _remove_name_numbers(item, _remove_durations(item, _remove_times(item, line)))
    is_whole = bare == spelled and _list_words(line) == _list_words(
        sentence.replace("nowadays", "")
    )
    return StandardLine(line, is_whole)


def _list_words(line: str) -> list[str]:
    return line.replace(",", " ").split()


def _write_number(number: Number, words: list[str], unit: str) -> str:
    """Write a number for the line; “850 triệu” is expressed in a unit such as “tỷ đồng”."""
    scale = 1
    for word in unit.lower().split():
        scale *= SCALES.get(word, 1)
    following = fold_text(" ".join(words[number.stop : number.stop + 2]))
    is_money = number.is_absolute or bool(re.match(r"(dong|d|vnd)\b(?! chi)", following))
    # Where millions count, “500 nghìn” is half of one.
    is_money = is_money or (scale == SCALES["triệu"] and number.value >= scale / 10)
    is_in_scale = (
        scale == SCALES["nghìn"] and number.stop - number.start > 1 and not number.value % scale
    )
    value = number.value / scale if is_money or is_in_scale else number.value
    return f"{value.normalize():f}" + (PERCENT if number.is_percent else _MONEY * is_money)


def _remove_times(item: Item, line: str) -> str:
    """Remove “2 giờ” and “5 phút”, with their clause unless it has another number.

    They stay if the item counts in them.
    """
    counted = standardize_name(" ".join(list_names(item)[1:])).split()
    own = {*counted, "hom"} if "ngay" in counted else set(counted)
    kept = []
    for clause in line.split(" , "):
        rest = _TIME.sub(lambda time: time[0] if time[1] in own else "", clause)
        if rest == clause or list_amounts(rest):
            kept.append(" ".join(rest.split()))
    return " , ".join(kept)


def _remove_durations(item: Item, line: str) -> str:
    """Remove “6 tháng” and “3 ngày”, unless the item counts in them."""
    counted = " ".join(list_names(item)[1:])
    if "ngay" in standardize_name(counted).split():
        line = re.sub(
            r"(?<![0-9.])([0-9]+) tuan\b", lambda weeks: f"{int(weeks[1]) * 7} ngay", line
        )
    for span in {"ngay", "tuan", "thang"} - set(standardize_name(counted).split()):
        line = re.sub(rf"(?<![0-9.])[0-9]+ {span}\b", span, line)
    return line


def _remove_name_numbers(item: Item, line: str) -> str:
    """Remove a number of the item's name where it is repeated with two words next to it."""
    name = standardize_name(item.name_vi).replace(",", ".").split()
    for place, word in enumerate(name):
        if not word[0].isdigit():
            continue
        for start in range(max(place - 2, 0), min(place, len(name) - 3) + 1):
            phrase = name[start : start + 3]
            rest = " ".join(phrase_word for phrase_word in phrase if phrase_word != word)
            shorter = f" {line} ".replace(f" {' '.join(phrase)} ", f" {rest} ").strip()
            if not isinstance(item.rule, Measured) or list_amounts(shorter):
                line = shorter
    return line


def split_clauses(line: str) -> list[str]:
    """Split a line at its commas and conjunctions."""
    return [clause.strip() for clause in _CLAUSE_END.split(line) if clause.strip()]


def list_amounts(line: str) -> list[Amount]:
    """Return the numbers of a line in order."""
    amounts = []
    for clause in split_clauses(line):
        pieces = _AMOUNT.split(clause)
        for place in range(1, len(pieces), 3):
            before, figure, sign, after = (piece.strip() for piece in pieces[place - 1 : place + 3])
            amounts.append(Amount(Decimal(figure), sign == PERCENT, sign == _MONEY, before, after))
    return amounts


def list_names(item: Item) -> list[str]:
    """Return the item's name, then its unit and the names of its levels and violations."""
    levels = [tier.vi for tier in item.tiers]
    return [item.name_vi, item.unit, *levels, *(fault.vi for fault in item.violations)]


def names_item(item: Item, words: str) -> bool:
    """Say whether two words in a row are from the item's name."""
    name = standardize_name(item.name_vi).split()
    return not set(pairwise(name)).isdisjoint(pairwise(words.split()))


def write_figure(value: Decimal) -> str:
    """Write a number as an official types it: “92,5”."""
    return f"{value.normalize():f}".replace(".", ",")


def is_remark(text: str) -> bool:
    """Say whether a text that could not be read is a sentence, and no attempt at a figure."""
    words = re.findall(r"[^\W\d]+", text)
    return len(words) > (_WORDS_AROUND_FIGURE if any(map(str.isdigit, text)) else 1)
