"""Tell what a sentence asks for by the words that settle it; they are listed in `cues.toml`."""

import re
import tomllib
from functools import cache
from pathlib import Path

from handlers.intents.sentence import Sentence


@cache
def load_cues() -> list[list[str]]:
    """Return each cue as its intent, followed by its patterns."""
    stored = tomllib.loads(Path(__file__).with_name("cues.toml").read_text("utf-8"))
    return [
        [re.sub(r"<(\w+)>", lambda term: f"(?:{stored['terms'][term[1]]})", part) for part in cue]
        for cue in stored["cues"]
    ]


def find_cued_intent(sentence: Sentence) -> str:
    """Return the intent of the first cue that fits; empty if none does."""
    for intent, *patterns in load_cues():
        if all(
            bool(sentence.find(pattern.removeprefix("!"))) != pattern.startswith("!")
            for pattern in patterns
        ):
            return intent
    return ""
