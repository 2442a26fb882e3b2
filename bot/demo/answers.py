"""The units' answers in the demo: scripted, random, or the best possible."""

from collections.abc import Callable, Mapping
from dataclasses import replace
from decimal import Decimal
from random import Random

from models.criteria.rules.answers import Answer
from models.criteria.rules.items import parse_answer
from models.criteria.rules.kinds import RuleKind
from models.criteria.rules.kinds.rule import Compared
from models.criteria.rules.table import Item
from models.scoring.queries.sheets.sheet import ItemState


def parse_scripted_answer(state: ItemState, text: str | None) -> Answer:
    """Parse a unit's scripted answer. Without one, use a default that meets the target."""
    if text is None and isinstance(state.item.rule, Compared):
        text = "52/50"  # like all others, so that nobody is ahead
    if text is None:
        return state.item.rule.make_best_answer(state.item, state.target)
    return parse_answer(state.item, text, state.target)


def pick_likely_answer(item: Item, rng: Random) -> Answer:
    """Return a random answer typical of a good unit; for some rule kinds, the best one."""
    best = item.rule.make_best_answer(item, None)
    return _LIKELY[item.kind](best, rng) if item.kind in _LIKELY else best


def _share(best: Answer, rng: Random) -> Answer:
    return replace(best, actual=Decimal(rng.choice(("100", "100", "98.5", "96", "92.5"))))


def _lead(best: Answer, rng: Random) -> Answer:
    return replace(best, actual=Decimal(rng.choice(("104", "108.5", "112"))))


def _pick_level(_: Answer, rng: Random) -> Answer:
    return Answer(tier=rng.choice((1, 1, 2)))


def _pick_events(best: Answer, rng: Random) -> Answer:
    reach = best.count or 0
    return Answer(count=rng.choice((reach, reach, max(reach - 1, 0))))


def _pick_violations(best: Answer, rng: Random) -> Answer:
    return Answer(counts={code: rng.choice((0, 0, 0, 1)) for code in best.counts})


def _pick_rare_count(_: Answer, rng: Random) -> Answer:
    return Answer(count=rng.choice((0, 0, 1)))


_LIKELY: Mapping[RuleKind, Callable[[Answer, Random], Answer]] = {
    RuleKind.PROPORTIONAL: _share,
    RuleKind.TARGET_LEADER: _lead,
    RuleKind.TIERED: _pick_level,
    RuleKind.COUNT: _pick_events,
    RuleKind.SUBTRACT: _pick_violations,
    RuleKind.BONUS: _pick_rare_count,
    RuleKind.DEDUCTION: _pick_rare_count,
}
