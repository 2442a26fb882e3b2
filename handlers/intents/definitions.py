"""Load what can be asked for from the `requests.toml` beside each subject's handlers."""

import re
import tomllib
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

from handlers.intents.parsing.matcher import Matcher

UNIT, ITEM = "xunit", "xitem"
"""The words that stand for a unit's name and an item's code, in examples and in requests."""


@dataclass(frozen=True, slots=True)
class IntentTarget:
    """A screen that serves an intent. `needs` and the `{names}` in `to` are those of `Facts`."""

    to: str
    vi: str
    en: str
    needs: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Intent:
    """Something that people ask for. The first target whose needs are met serves it."""

    targets: tuple[IntentTarget, ...]
    phrases: tuple[str, ...]
    guide: str
    """Some words of the passage in the guides that says how it is done."""
    is_about_scores: bool
    """It concerns a period's sheets or scores, and so also the units that have left since."""


@cache
def load_intents() -> dict[str, Intent]:
    """Return all intents by name."""
    return {
        name: Intent(
            targets=tuple(map(_read_target, entry["opens"])),
            phrases=_read_phrases(entry["phrases"]),
            guide=entry.get("guide", ""),
            is_about_scores=path.parent.name in ("criteria", "scoring"),
        )
        for path in sorted(Path(__file__).parent.parent.glob("*/requests.toml"))
        for name, entry in tomllib.loads(path.read_text("utf-8")).items()
    }


@cache
def load_matcher() -> Matcher:
    """Return the index of all example phrases."""
    return Matcher(
        {name: intent.phrases for name, intent in load_intents().items()}, load_concepts()
    )


@cache
def load_concepts() -> dict[str, list[str]]:
    """Return the terms that mean the same, by the name of what they mean."""
    concepts = tomllib.loads(Path(__file__).with_name("concepts.toml").read_text("utf-8"))
    return {name: terms.split(", ") for name, terms in concepts.items()}


def _read_target(entry: dict[str, Any]) -> IntentTarget:
    needs = (*entry.get("if", "").split(), *re.findall(r"{(\w+)}", entry["to"]))
    return IntentTarget(entry["to"], entry["vi"], entry["en"], needs)


def _read_phrases(text: str) -> tuple[str, ...]:
    return tuple(
        phrase.strip().format(unit=UNIT, item=ITEM) for phrase in re.findall(r"[^|\n]+", text)
    )
