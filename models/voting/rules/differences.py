"""Whether a piece of work makes the change to which a second office has agreed.

A waiting request holds the differences as the release that filed it has written them.
"""

from collections.abc import Mapping, Sequence
from typing import Any

from models.voting.rules.motion import read_terms

_EFFECT_KEYS = {
    "term": ("motion", "office", "unit", "days", "rivals", "leaves"),
    "honour": ("unit", "vi", "state"),
    "criteria": (
        "year",
        "stamp",
        "changed",
        "is_voted",
        "is_rejected",
        "terms",
        "rule",
        "entitled",
    ),
    "period": ("period", "version"),
    "table": ("period", "version", "is_rejected", "is_undecided", "is_publishing"),
    "told": ("year", "review", "matter", "unit", "what"),
    "ranking": (
        "period",
        "version",
        "is_approved",
        "is_favoured",
        "voted",
        "totals",
        "ranks",
        "grounds",
    ),
}
"""The keys that say what a difference does. They are stored, so none may change its name or form.

Any other key only describes, and may come and go. A key that is added here counts as empty in
older requests.
"""


def have_same_effect(
    first: Sequence[Mapping[str, Any]], second: Sequence[Mapping[str, Any]]
) -> bool:
    """Say whether two lists of differences do the same, however they are ordered or described."""
    unmatched = [_read_effect(difference) for difference in second]
    for effect in map(_read_effect, first):
        if effect not in unmatched:
            return False
        unmatched.remove(effect)
    return not unmatched


def _read_effect(difference: Mapping[str, Any]) -> dict[str, Any]:
    keys = ("kind", *_EFFECT_KEYS[difference["kind"]])
    effect = {key: difference[key] for key in keys if difference.get(key)}
    # Voting terms have a stored form of their own, whose reader knows its older versions.
    for key in effect.keys() & {"terms", "rule"}:
        effect[key] = read_terms(effect[key])
    return effect
