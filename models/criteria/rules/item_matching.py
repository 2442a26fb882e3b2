"""Match the items of two criteria tables, and carry answers from one table to the other.

A code says only where an item stands, so items are matched by their words. Similar words are not
enough: "cấp tỉnh" and "cấp xã" differ by one. In doubt nothing matches, and the head is asked.
"""

import re
from collections import Counter
from collections.abc import Callable, Collection, Hashable, Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from decimal import Decimal

from models.criteria.rules.answers import Answer
from models.criteria.rules.items import check_answer
from models.criteria.rules.kinds import RuleKind
from models.criteria.rules.kinds.measured import Measured
from models.criteria.rules.table import CriteriaTable, Group, Item, walk_tree
from models.shared.refusals import Refusal
from models.shared.text import fold_text

Words = tuple[str, ...]
_WORD = re.compile(r"\w+|[<>≤≥=%]")
_PRICE = re.compile(r"[0-9][0-9.,]{0,8} ?(?:điểm|đ)(?!\w)|(?<=trừ )[0-9][0-9.,]*", re.IGNORECASE)
SELF_EXPLAINING = 6
"""A name of fewer words ("Đúng thời hạn") means something only under its heading."""
ALIKE = 0.6
"""The share of the shorter name's words that a rewording keeps."""
FEW_CHANGES = 3
"""With no more unmatched items than this, one that kept its code may be reworded wholly."""


@dataclass(frozen=True, slots=True)
class _Leaf:
    code: str
    area: str
    headings: tuple[Words, ...]
    name: Words
    unpriced_name: Words


_KEYS: tuple[Callable[[_Leaf], Hashable], ...] = (
    lambda leaf: (leaf.area, leaf.headings, leaf.name),
    lambda leaf: (leaf.area, leaf.headings[-1], leaf.name),
    lambda leaf: (leaf.area, leaf.name) if len(leaf.name) >= SELF_EXPLAINING else None,
    lambda leaf: leaf,
    lambda leaf: (leaf.area, leaf.headings, leaf.unpriced_name),
)
"""Keys that identify an item, tried in order. Only among equal names does the code count."""


def match_items(old: CriteriaTable, new: CriteriaTable) -> dict[str, str]:
    """Map old codes to new codes, one to one, for the items that both tables have."""
    before, after = list(_list_leaves(old)), list(_list_leaves(new))
    matches: dict[str, str] = {}
    for key in _KEYS:
        pairs = _pair_unique(
            ((key(leaf), leaf.code) for leaf in before), ((key(leaf), leaf.code) for leaf in after)
        )
        taken = set(matches.values())
        matches = {old: new for old, new in pairs.items() if new not in taken} | matches
    return matches


def find_rewordings(
    old: CriteriaTable, new: CriteriaTable, matches: Mapping[str, str]
) -> list[tuple[str, str]]:
    """Pair the unmatched items that may be one criterion in other words: (old code, new code)."""
    taken = set(matches.values())
    before = [leaf for leaf in _list_leaves(old) if leaf.code not in matches]
    after = [leaf for leaf in _list_leaves(new) if leaf.code not in taken]
    candidates = [
        (likeness, first.code == second.code, first.code, second.code)
        for first in before
        for second in after
        if first.area == second.area
        and (
            (likeness := _compare_names(first.name, second.name)) >= ALIKE
            or (first.code == second.code and len(before) <= FEW_CHANGES)
        )
    ]
    pairs: dict[str, str] = {}
    for *_, old_code, new_code in sorted(
        candidates, key=lambda candidate: candidate[:2], reverse=True
    ):
        if old_code not in pairs and new_code not in pairs.values():
            pairs[old_code] = new_code
    return [(leaf.code, pairs[leaf.code]) for leaf in before if leaf.code in pairs]


def move_codes(
    codes: Collection[str], old: CriteriaTable, new: CriteriaTable, matches: Mapping[str, str]
) -> list[str]:
    """Return the new table's codes for some parts, groups and items of the old one.

    A group stays whole, with any new items, if a group of its name has the same old items.
    """
    taken = set(matches.values())
    groups = _index_unique(
        [
            ((_split_name(node.name_vi), frozenset(taken.intersection(node.codes))), node.code)
            for node in walk_tree(new.parts)
            if isinstance(node, Group)
        ]
    )
    nodes = {node.code: node for node in walk_tree(old.parts)}
    moved = []
    for node in (nodes[code] for code in codes if code in nodes):
        items = [matches[x.code] for x in walk_tree([node]) if x.code in matches]
        key = _split_name(node.name_vi), frozenset(items)
        moved += [groups[key]] if isinstance(node, Group) and key in groups else items
    return moved


def _compare_names(first: Words, second: Words) -> float:
    """Return the share of the shorter name's words that the other one has too."""
    return len({*first} & {*second}) / max(min(len({*first}), len({*second})), 1)


def carry_answer(old: Item, new: Item, answer: Answer, target: Decimal | None) -> Answer | None:
    """Convert an answer for the matching item; return None if its meaning would change."""
    carried = answer if answer.not_assigned else _translate_answer(old, new, answer)
    if carried is not None:
        try:
            check_answer(new, carried, target)
        except Refusal:
            return None
    return carried


def scores_alike(old: Item, new: Item) -> bool:
    """Return whether matching items give the same points for the same answer and evidence."""
    terms = ("kind", "max", "unit", "parameters", "tiers", "violations", "evidence_required")
    return all(getattr(old, name) == getattr(new, name) for name in terms)


def _translate_answer(old: Item, new: Item, answer: Answer) -> Answer | None:
    if scores_alike(old, new):
        return answer
    points = answer.actual if old.is_given and answer.points is None else answer.points
    if points is not None:
        return _carry_points(old, new, points)
    are_measured = isinstance(old.rule, Measured) and isinstance(new.rule, Measured)
    if old.kind is not new.kind and not are_measured:
        return _change_kind(old, new, answer)
    if (old.is_given, fold_text(old.unit)) != (new.is_given, fold_text(new.unit)):
        return None
    tiers = _pair_unique(
        *([(_split_name(x.vi), n) for n, x in enumerate(item.tiers, 1)] for item in (old, new))
    )
    codes = _pair_by_words(*([(x.vi, x.code) for x in item.counted] for item in (old, new)))
    level_gone = answer.tier is not None and answer.tier not in tiers
    if level_gone or any(times and code not in codes for code, times in answer.counts.items()):
        return None
    counts = {codes[code]: times for code, times in answer.counts.items() if code in codes}
    carried = replace(answer, tier=answer.tier and tiers[answer.tier], counts=counts)
    return None if carried == Answer() != answer else carried


def _carry_points(old: Item, new: Item, points: Decimal) -> Answer | None:
    # 8 of 10 points is not 8 of 20, and a comparison between units needs the result.
    if old.max != new.max or new.kind is RuleKind.TARGET_LEADER:
        return None
    return Answer(points) if new.is_given else Answer(points=points)


def _change_kind(old: Item, new: Item, answer: Answer) -> Answer | None:
    """Carry what another kind of rule asks for too: all or nothing, or a count of one event."""
    if new.kind is RuleKind.BINARY and answer.tier:
        points = old.tiers[answer.tier - 1].points
        return Answer(met=bool(points)) if points in (0, old.max) else None
    if answer.met is not None and [tier.points for tier in new.tiers] == [new.max, 0]:
        return Answer(tier=1 if answer.met else 2)
    if answer.count is not None and _count_same_event(old, new):
        return Answer(counts={new.counted[0].code: answer.count})
    if answer.counts and _count_same_event(new, old):
        return Answer(count=answer.counts.get(old.counted[0].code))
    return None


def _count_same_event(adding: Item, deducting: Item) -> bool:
    """Tell whether one item adds points for the only event that the other deducts them for."""
    if (adding.kind, deducting.kind, len(deducting.counted)) != (
        RuleKind.COUNT,
        RuleKind.SUBTRACT,
        1,
    ):
        return False
    event = set(_split_unpriced(deducting.counted[0].vi)) - set(_split_name("điểm trừ"))
    return event <= set(_split_name(adding.name_vi))


def _pair_by_words[T](old: list[tuple[str, T]], new: list[tuple[str, T]]) -> dict[T, T]:
    """Pair violations by their words, even if the price in them was corrected."""
    exact, unpriced = (
        _pair_unique(*([(split(words), value) for words, value in side] for side in (old, new)))
        for split in (_split_name, _split_unpriced)
    )
    return unpriced | exact


def _pair_unique[T](
    old: Iterable[tuple[Hashable, T]], new: Iterable[tuple[Hashable, T]]
) -> dict[T, T]:
    """Map old values to new values, for the keys that occur exactly once on each side."""
    before, after = _index_unique(list(old)), _index_unique(list(new))
    return {value: after[key] for key, value in before.items() if key in after}


def _index_unique[T](pairs: list[tuple[Hashable, T]]) -> dict[Hashable, T]:
    times = Counter(key for key, _ in pairs)
    return {key: value for key, value in pairs if key is not None and times[key] == 1}


def _list_leaves(table: CriteriaTable) -> Iterator[_Leaf]:
    for part in table.parts:
        area = ""
        if part is table.bonus:
            area = "bonus"
        elif part is table.deductions:
            area = "deductions"
        yield from _walk_items(part, area, ())


def _walk_items(group: Group, area: str, above: tuple[Words, ...]) -> Iterator[_Leaf]:
    headings = (*above, _split_name(group.name_vi))
    for child in group.children:
        if isinstance(child, Group):
            yield from _walk_items(child, area, headings)
        else:
            yield _Leaf(
                child.code,
                area,
                headings,
                _split_name(child.name_vi),
                _split_unpriced(child.name_vi),
            )


def _split_name(name: str) -> Words:
    """Split a name into words, ignoring case, accents, spacing and punctuation."""
    return tuple(_WORD.findall(fold_text(name)))


def _split_unpriced(name: str) -> Words:
    return _split_name(_PRICE.sub(" ", name))
