"""Honours that no criteria table states, and the honours that a ranking suggests."""

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from enum import StrEnum
from hashlib import sha256

from models.criteria.rules.settings import Honour
from models.honours.rules.honours import strip_honour_prefix
from models.scoring.rules.ties_and_honours import FLAG
from models.shared.text import fold_text, lower_article

NAME_AT_MOST = 120
INSTEAD_OF = "instead_of"
"""In a motion's subject: the unit whose proposal for this honour ends if it passes; 0 for none."""
Pair = tuple[int, str]
"""Unit id and honour code."""
_IN_TITLE = re.compile(
    r"(?:cờ|bằng khen|giấy khen|danh hiệu|huân chương)\b.*?(?= cho | đối với |\.?$)", re.IGNORECASE
)


class HonourSource(StrEnum):
    """Where the suggested honours and their numbers come from."""

    TABLE = "table"
    LAST_YEAR = "last_year"
    USUAL = "usual"


def make_honour(name: str, count: int = 0, *, code: str = "", english: str = "") -> Honour:
    """Make an honour that no table states. The same name gives the same code in every year."""
    name = strip_honour_prefix(name)
    # Grounds that bar only flags recognise them by the code's prefix.
    prefix = FLAG if "cờ" in name.lower().split() else "KT"
    code = code or f"{prefix}_{sha256(fold_text(name).encode()).hexdigest()[:8].upper()}"
    vi = f"Đề nghị tặng {name}"
    en = f"Propose {lower_article(english) or name}"
    return Honour(0, code, vi, en, count, needs_grade=None, needs_ballot=True)


USUAL: tuple[Honour, ...] = (
    make_honour("Cờ thi đua của Chính phủ", english="the Government's Emulation Flag"),
    make_honour("Cờ thi đua của UBND tỉnh", 1, english="the provincial Emulation Flag"),
    make_honour("Bằng khen của Thủ tướng Chính phủ", english="the Prime Minister's Certificate"),
    make_honour("Bằng khen của Chủ tịch UBND tỉnh", 2, english="the Chairman's Certificate"),
)
LEVELS: Mapping[str, tuple[Honour, ...]] = {
    "province": (USUAL[1], USUAL[3]),
    "ministry": (
        make_honour("Cờ thi đua của Bộ", 1, english="the ministry's Emulation Flag"),
        make_honour("Bằng khen của Bộ trưởng", 2, english="the Minister's Certificate"),
    ),
    "central": (replace(USUAL[0], count=1), replace(USUAL[2], count=2)),
}
"""The flag and the certificate of each authority that a cluster may belong to."""
DEFAULT_LEVEL = "province"
"""The level by which votes and proposals are read while their cluster has chosen none."""
UNNAMED = make_honour("Khen thưởng", english="a commendation")
"""Stands for the honour of a motion that names none."""


def read_honour_from_title(title: str) -> Honour:
    """Return the honour that a motion's title names, or UNNAMED."""
    named = _IN_TITLE.search(title)
    return make_honour(named[0]) if named else UNNAMED


def find_same(honours: Iterable[Honour], wanted: Honour) -> Honour | None:
    """Find the honour of the same name, whatever its capitals and accents."""
    name = fold_text(strip_honour_prefix(wanted.vi))
    return next(
        (honour for honour in honours if fold_text(strip_honour_prefix(honour.vi)) == name), None
    )


def merge_honours(listed: Sequence[Honour], others: Iterable[Honour]) -> tuple[Honour, ...]:
    """Add the honours with a new code, each before the first lesser one."""
    merged = list(listed)
    for other in others:
        if all(honour.code != other.code for honour in merged):
            lesser = (
                n for n, honour in enumerate(merged) if _weigh_honour(honour) > _weigh_honour(other)
            )
            merged.insert(next(lesser, len(merged)), other)
    return tuple(merged)


def _weigh_honour(honour: Honour) -> tuple[bool, bool, bool]:
    name = honour.vi.lower()
    return "cờ" not in name.split(), "bằng khen" not in name, "chính phủ" not in name


@dataclass(frozen=True, slots=True)
class Tie:
    """More units are tied than an honour has places left."""

    honour: Honour
    unit_ids: tuple[int, ...]
    places: int


@dataclass(frozen=True, slots=True)
class Suggestion:
    """The honour code that the ranking suggests for each unit id, and the ties that remain."""

    codes: Mapping[int, str]
    ties: tuple[Tie, ...]


def suggest_honours(
    honours: Sequence[Honour],
    ranking: Sequence[Sequence[int]],
    *,
    given: Mapping[int, str],
    barred: Collection[Pair],
    decided: Mapping[Pair, bool],
    shares_last: bool,
) -> Suggestion:
    """Assign each honour to `count` units, going down the ranking's groups of tied units.

    `given` is already assigned. `decided` holds the decisions of votes or the head; it only breaks
    ties, so that changing one row moves no other. With `shares_last`, a small group of tied units
    all get the last honour.
    """
    codes = dict(given)
    ties = list[Tie]()
    awaited: dict[int, int] = {}  # by group: the units that a tie's ballot will leave over
    for honour in honours:
        places = honour.count - sum(code == honour.code for code in codes.values())
        for number, group in enumerate(ranking):
            if places <= 0:
                break
            if number in awaited:
                reserved = min(places, awaited[number])
                places = places - reserved
                awaited[number] = awaited[number] - reserved
                continue
            equals = [x for x in group if x not in codes and (x, honour.code) not in barred]
            is_shared = shares_last and honour is honours[-1] and len(equals) <= 2 * honour.count
            chosen, tie = (
                (equals, None) if is_shared else _pick_units(honour, equals, places, decided)
            )
            codes |= dict.fromkeys(chosen, honour.code)
            places -= len(equals)
            if tie:
                ties.append(tie)
                awaited[number] = len(tie.unit_ids) - tie.places
    return Suggestion(codes, tuple(ties))


def _pick_units(
    honour: Honour, equals: list[int], places: int, decided: Mapping[Pair, bool]
) -> tuple[list[int], Tie | None]:
    if len(equals) <= places:
        return equals, None
    chosen = [unit_id for unit_id in equals if decided.get((unit_id, honour.code))]
    rest = [unit_id for unit_id in equals if (unit_id, honour.code) not in decided]
    left = places - len(chosen)
    if len(rest) <= left:
        return chosen + rest, None
    return chosen, Tie(honour, tuple(rest), left) if left > 0 else None
