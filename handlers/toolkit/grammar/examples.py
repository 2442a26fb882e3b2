"""Load the example phrases of each subject's `requests.toml`, whose words count as known."""

import re
import tomllib
from functools import cache
from pathlib import Path
from typing import Any

import handlers
from handlers.toolkit.grammar.matcher import Matcher

UNIT, ITEM = "xunit", "xitem"
"""The words that stand for a unit's name and an item's code, in examples and in requests."""


@cache
def load_entries() -> dict[str, dict[str, Any]]:
    """Return each intent's entry by name, with its phrases split and its package as `subject`."""
    return {
        name: {**entry, "phrases": _read_phrases(entry["phrases"]), "subject": path.parent.name}
        for path in sorted(Path(handlers.__file__).parent.glob("*/requests.toml"))
        for name, entry in tomllib.loads(path.read_text("utf-8")).items()
    }


@cache
def load_matcher() -> Matcher:
    """Return the index of all example phrases."""
    phrases = {name: entry["phrases"] for name, entry in load_entries().items()}
    return Matcher(phrases, load_concepts())


@cache
def load_concepts() -> dict[str, list[str]]:
    """Return the terms that mean the same, by the name of what they mean."""
    concepts = tomllib.loads(Path(__file__).with_name("concepts.toml").read_text("utf-8"))
    return {name: terms.split(", ") for name, terms in concepts.items()}


def _read_phrases(text: str) -> tuple[str, ...]:
    return tuple(
        phrase.strip().format(unit=UNIT, item=ITEM) for phrase in re.findall(r"[^|\n]+", text)
    )
