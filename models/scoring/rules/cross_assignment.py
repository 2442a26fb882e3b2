"""Assign units to cross-score (*chấm chéo*) each other, and choose the items that they score."""

import random
from collections import Counter, deque
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from itertools import pairwise

from models.criteria.rules.kinds.rule import DEDUCTIONS, Compared
from models.criteria.rules.settings import ALL, PEER, SYSTEM
from models.criteria.rules.table import CriteriaTable, Item

# -- pairing ---------------------------------------------------------------------------------------
# First choose which units are paired, without saying who scores whom.
#
# A set of pairs in which no unit exceeds a number of partners is a simple b-matching. It is grown
# like any matching: greedily, then along augmenting trails, from several random starts.


Partners = Mapping[int, set[int]]
Ends = Callable[[int, bool], bool]

_ATTEMPTS = 8  # random starts; one is enough unless conflicts leave little choice


def pair_units(
    units: Sequence[int], most: int, conflicts: frozenset[frozenset[int]], rng: random.Random
) -> Partners:
    """Map each unit to at most `most` partners, preferring more pairs, then an even spread."""
    allowed = {
        unit: {other for other in units if frozenset((unit, other)) not in conflicts} - {unit}
        for unit in units
    }
    bound = sum(min(most, len(others)) for others in allowed.values()) // 2
    best = _attempt_pairing(allowed, most, rng)
    for _ in range(_ATTEMPTS - 1):
        if _count_pairs(best) == bound:
            break
        best = max(best, _attempt_pairing(allowed, most, rng), key=_rate_pairing)
    return best


def _count_pairs(partners: Partners) -> int:
    return sum(map(len, partners.values())) // 2


def _rate_pairing(partners: Partners) -> tuple[int, int]:
    """Rate a pairing by its number of pairs, then by how evenly they are spread."""
    return _count_pairs(partners), -sum(len(others) ** 2 for others in partners.values())


def _attempt_pairing(allowed: Partners, most: int, rng: random.Random) -> Partners:
    partners = _pair_greedily(allowed, most, rng)
    _add_pairs(allowed, partners, most)
    _even_out_partners(allowed, partners)
    return partners


def _pair_greedily(allowed: Partners, most: int, rng: random.Random) -> Partners:
    pairs = [(one, other) for one in allowed for other in sorted(allowed[one]) if one < other]
    rng.shuffle(pairs)
    partners: Partners = {unit: set() for unit in rng.sample(list(allowed), len(allowed))}
    for one, other in pairs:
        if len(partners[one]) < most and len(partners[other]) < most:
            _flip_trail(partners, (one, other))
    return partners


def _flip_trail(partners: Partners, trail: Sequence[int]) -> None:
    """Toggle each pair of neighbours on the trail: pair the unpaired, and separate the paired."""
    for one, other in pairwise(trail):
        partners[one].symmetric_difference_update({other})
        partners[other].symmetric_difference_update({one})


def _add_pairs(allowed: Partners, partners: Partners, most: int) -> None:
    """Add a pair for each augmenting trail whose ends have room for another partner."""
    for start in partners:

        def has_room(unit: int, joined: bool, start: int = start) -> bool:
            return joined and len(partners[unit]) + (unit == start) < most

        while len(partners[start]) < most:
            trail = _find_trail(allowed, partners, start, has_room)
            if trail is None:
                break
            _flip_trail(partners, trail)


def _even_out_partners(allowed: Partners, partners: Partners) -> None:
    """Move partners to units that have few from units that have at least two more."""
    changed = True
    while changed:
        changed = False
        highest = max(map(len, partners.values()))
        for start in sorted(partners, key=lambda unit: len(partners[unit])):
            few = len(partners[start])
            if few + 2 > highest:
                break

            def has_more(unit: int, joined: bool, few: int = few) -> bool:
                return not joined and len(partners[unit]) >= few + 2

            trail = _find_trail(allowed, partners, start, has_more)
            if trail is not None:
                _flip_trail(partners, trail)
                changed = True


def _find_trail(
    allowed: Partners, partners: Partners, start: int, ends: Ends
) -> Sequence[int] | None:
    """Find the shortest alternating trail from `start` to a unit that `ends` accepts.

    Steps alternate between new and existing pairs. The search reaches each unit at most once by
    each kind of step, and returns None if it finds no trail.
    """
    seen = {(start, False)}
    waiting: deque[tuple[tuple[int, ...], bool]] = deque([((start,), False)])
    while waiting:
        trail, joined = waiting.popleft()
        here = trail[-1]
        for unit in sorted(partners[here] if joined else allowed[here] - partners[here]):
            if (unit, not joined) in seen or _is_on_trail(trail, here, unit):
                continue
            if ends(unit, not joined):
                return (*trail, unit)
            seen.add((unit, not joined))
            waiting.append(((*trail, unit), not joined))
    return None


def _is_on_trail(trail: Sequence[int], one: int, other: int) -> bool:
    return any({one, other} == {*step} for step in pairwise(trail))


# -- assignment ------------------------------------------------------------------------------------
# Two units that score each other could strike a bargain, so every pair has one direction only. That
# is why a unit can have at most half of the others as its reviewers.


FEWEST = 3  # of two units, one would be scored by nobody or both by each other


@dataclass(frozen=True, slots=True)
class Assignment:
    """`tasks` maps a rater unit to the units it scores; units in `short` have too few raters."""

    tasks: Mapping[int, tuple[int, ...]]
    short: tuple[int, ...]


def count_most_reviewers(units: int) -> int:
    """Return the most reviewers that each unit can have: half of the others, rounded down."""
    return (units - 1) // 2


def assign_raters(
    units: Sequence[int], per_unit: int, conflicts: frozenset[frozenset[int]], rng: random.Random
) -> Assignment:
    """Assign each unit to score `per_unit` others and to be scored by as many.

    `conflicts` are pairs of units that may not score each other in either direction. If they leave
    too few partners, the shortfall is kept as small and as evenly spread as the search can; a unit
    with few partners is scored rather than made to score. The same `rng` gives the same
    assignment, in the order of `units`.

    Raises ValueError for fewer than 3 units, a unit named twice, or a `per_unit` outside 1 to
    `count_most_reviewers`.
    """
    if len(units) < FEWEST or len(set(units)) != len(units):
        raise ValueError(f"cross-scoring needs at least {FEWEST} different units: {units}")
    if not 1 <= per_unit <= count_most_reviewers(len(units)):
        raise ValueError(f"{len(units)} units cannot have {per_unit} reviewers each")
    tasks = _direct_pairs(pair_units(units, 2 * per_unit, conflicts, rng), rng)
    scored = [unit for others in tasks.values() for unit in others]
    return Assignment(
        tasks={unit: tuple(sorted(tasks[unit], key=units.index)) for unit in units},
        short=tuple(unit for unit in units if scored.count(unit) < per_unit),
    )


def is_assignment_valid(
    tasks: Iterable[tuple[int, int]],
    units: Sequence[int],
    per_unit: int,
    conflicts: frozenset[frozenset[int]],
) -> bool:
    """Return whether pairs (rater unit, scored unit) drawn earlier are still valid.

    They must name only `units`. No unit may score itself, its own rater or a unit it has a conflict
    with, nor be scored by more than `per_unit`.
    """
    pairs = list(tasks)
    joined = [frozenset(pair) for pair in pairs]
    scored = Counter(unit for _, unit in pairs)
    return (
        len(set(joined)) == len(joined)
        and all(len(pair) > 1 and pair not in conflicts for pair in joined)
        and {unit for pair in pairs for unit in pair} <= set(units)
        and all(count <= per_unit for count in scored.values())
    )


def _direct_pairs(partners: Partners, rng: random.Random) -> Mapping[int, Sequence[int]]:
    """Direct the pairs, so that each unit scores half of its partners and the rest score it.

    The pairs are split into maximal trails and directed along them. A unit with an odd number of
    partners is an end of one trail; those with the fewest partners start theirs.
    """
    left = {unit: set(others) for unit, others in partners.items()}
    tasks: dict[int, list[int]] = {unit: [] for unit in partners}
    odd = [unit for unit in partners if len(partners[unit]) % 2]
    for start in sorted(odd, key=lambda unit: len(partners[unit])):
        if len(left[start]) % 2:
            _direct_trail(_walk_trail(left, start, rng), tasks)
    for start in partners:
        while left[start]:
            _direct_trail(_walk_trail(left, start, rng), tasks)
    return tasks


def _walk_trail(left: Partners, start: int, rng: random.Random) -> Sequence[int]:
    """Walk a random trail over the remaining pairs until it is stuck, removing those it uses."""
    trail = [start]
    while left[trail[-1]]:
        here = trail[-1]
        following = rng.choice(sorted(left[here]))
        left[here].remove(following)
        left[following].remove(here)
        trail.append(following)
    return trail


def _direct_trail(trail: Sequence[int], tasks: Mapping[int, list[int]]) -> None:
    """Add tasks against the trail's direction, so that its first unit gains a rater."""
    for scored, rater in pairwise(trail):
        tasks[rater].append(scored)


def list_peer_items(table: CriteriaTable) -> frozenset[str]:
    """Return the codes of the items that peers score; empty if the table has no reviewers.

    Items whose points come from comparing all units are never included. If the table asks peers
    about all items, or marks none for them, they score all but deductions and items that the
    system verifies.
    """
    rule = table.final_score
    if not rule.reviewers_per_unit:
        return frozenset()
    marked = frozenset(item.code for item in table.items if _is_asked_of_peers(item, rule.items))
    return marked or frozenset(item.code for item in table.items if _is_asked_of_peers(item, ALL))


def _is_asked_of_peers(item: Item, items: str) -> bool:
    if isinstance(item.rule, Compared):
        return False
    if items == ALL:
        return item.rule.part != DEDUCTIONS and item.verifier != SYSTEM
    return item.verifier == PEER
