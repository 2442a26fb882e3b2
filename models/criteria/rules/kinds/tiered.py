"""Theo mức: one level of several, its fixed points."""

import re
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from models.criteria.refusals import UnknownLevel
from models.criteria.rules.answers import Answer
from models.criteria.rules.kinds.rule import (
    HIGHEST,
    POINTS,
    Rule,
    Target,
    Times,
    Working,
    cap_points,
    check_highest_points,
)
from models.criteria.rules.terms import Terms, Tier
from models.shared.document_validation import (
    Fault,
    Path,
    coerce_mapping,
    coerce_text,
    expect_list,
    expect_record,
    expect_text,
    iterate_mappings,
    make_fault,
    read_number,
)
from models.shared.points import parse_points, strip_hidden_characters
from models.shared.refusals import NotANumber
from models.shared.text import fold_text

_LEAST_WORD = 3  # letters of a piece of a level's words
_NUMBERED = re.compile(r"muc ([1-9][0-9]?)")
_ROMAN = {"i": "1", "ii": "2", "iii": "3", "iv": "4"}
_GRADE = re.compile(
    r"\b(?:muc|loai|cap|bac)(?: do)?(?: so)? ([0-9]|i{1,3}|iv)\b(?![.,][0-9]| ?%| diem)"
)


def check_levels_descend(path: Path, node: Mapping[Any, Any]) -> Iterator[Fault]:
    """Check that levels descend from the item's highest points and have distinct names."""
    tiers = list(iterate_mappings(node, "tiers"))
    inside = read_number(coerce_mapping(node.get("params")), "highest")
    highest = read_number(node, "highest") if inside is None else inside
    most = highest or read_number(node, "max") or None
    names = set()
    above = None
    for place, tier in tiers:
        points = read_number(tier, "points")
        name = fold_text(coerce_text(tier.get("vi")))
        where = (*path, *place, "points")
        if points is not None and above is None and most not in (None, points):
            yield make_fault(where, "tier_max_differs", tier=points, max=most)
        if points is not None and above is not None and points >= above:
            yield make_fault(where, "tiers_not_descending", tier=points, above=above)
        if name and name in names:
            yield make_fault(
                (*path, *place, "vi"), "duplicate_words", value=strip_hidden_characters(tier["vi"])
            )
        names.add(name)
        above = above if points is None else points


class Tiered(Rule):
    """The points of the level that was reached."""

    parameters = HIGHEST
    lists = {
        "tiers": expect_list(
            expect_record({"vi": expect_text(300), "points": POINTS}, {"en": expect_text(300)}), 2
        )
    }
    needed = frozenset({"tiers"})
    agreements = (check_levels_descend, check_highest_points)

    def read(self, item: Terms, line: str, assigned: Target) -> Answer:
        return Answer(tier=read_level(item.tiers, line))

    def check(self, item: Terms, answer: Answer, assigned: Target) -> None:
        if answer.tier is not None and not 1 <= answer.tier <= len(item.tiers):
            raise UnknownLevel(str(answer.tier), len(item.tiers))

    def is_complete(self, item: Terms, answer: Answer, assigned: Target) -> bool:
        return answer.tier is not None

    def compute_points(
        self, item: Terms, answer: Answer, automatic: Times, assigned: Target
    ) -> Working:
        return cap_points(item, item.tiers[(answer.tier or 1) - 1].points)

    def make_best_answer(self, item: Terms, assigned: Target) -> Answer:
        return Answer(tier=1)


def read_level(tiers: tuple[Tier, ...], line: str) -> int:
    """Find a level by its number, else its points, else its words or a unique part of them.

    A number from 1 to the count of levels is the number of a level, as in buttons.
    """
    by_number = {str(number): number for number in range(1, len(tiers) + 1)}
    try:
        return by_number.get(line) or _find_level_by_points(tiers, line)
    except NotANumber:
        return _find_level_by_words(tiers, line)


def list_grades(words: str) -> list[str]:
    """Return the numbers by which words name levels: 2 for “đạt chuẩn mức độ 2” or “loại II”."""
    return [_ROMAN.get(number, number) for number in _GRADE.findall(fold_text(words))]


def has_grades(tiers: Iterable[Tier]) -> bool:
    """Say whether levels have numbers of their own, so that “mức 1” is no position."""
    return any(list_grades(tier.vi) for tier in tiers)


def _find_level_by_points(tiers: tuple[Tier, ...], line: str) -> int:
    points = parse_points(line)
    return _require_one_level(
        (n for n, tier in enumerate(tiers, 1) if tier.points == points), tiers, line
    )


def _find_level_by_words(tiers: tuple[Tier, ...], line: str) -> int:
    words = fold_text(line)
    names = [(n, {fold_text(tier.vi), fold_text(tier.en)}) for n, tier in enumerate(tiers, 1)]
    exact = [n for n, tier_names in names if words in tier_names]
    numbered = _NUMBERED.fullmatch(words)
    if (
        numbered
        and not (exact or has_grades(tiers))
        and not any("muc " in name for _, tier_names in names for name in tier_names)
    ):
        exact = [n for n, _ in names if n == int(numbered[1])]
    # “Đúng” only agrees, though it looks like a part of “đúng hạn” or “nội dung”.
    if exact or len(words) < _LEAST_WORD or words in ("dung", "phai", "vang"):
        return _require_one_level(exact, tiers, line)
    pieces = (
        n for n, tier_names in names if any(f" {words} " in f" {name} " for name in tier_names)
    )
    return _require_one_level(pieces, tiers, line)


def _require_one_level(levels: Iterable[int], tiers: tuple[Tier, ...], line: str) -> int:
    candidates = list(levels)
    if len(candidates) != 1:
        raise UnknownLevel(strip_hidden_characters(line), len(tiers))
    return candidates[0]
