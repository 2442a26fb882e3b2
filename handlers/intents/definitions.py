"""Load what can be asked for from the `requests.toml` beside each subject's handlers."""

import re
from dataclasses import dataclass
from functools import cache
from typing import Any

from handlers.toolkit.grammar.examples import load_entries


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
            phrases=entry["phrases"],
            guide=entry.get("guide", ""),
            is_about_scores=entry["subject"] in ("criteria", "scoring"),
        )
        for name, entry in load_entries().items()
    }


def _read_target(entry: dict[str, Any]) -> IntentTarget:
    needs = (*entry.get("if", "").split(), *re.findall(r"{(\w+)}", entry["to"]))
    return IntentTarget(entry["to"], entry["vi"], entry["en"], needs)
