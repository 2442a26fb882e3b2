"""Read the labelled phrases, and spell them out as somebody might type them.

The files in `examples/` list phrases, with diacritics, under the heading `# intent`:

    {unit}, {item}      any unit's name; any item's code
    [text:…]            free text that the tagger must find; also [place:…], [name:…], [title:…]
    late > …            the phrase follows a question with the intent `late`; after `item >` or
                        `field >`, an item or another field is open
    a b = … || …        under `# two`: one message with the intents `a` and `b`
"""

import re
from datetime import date
from functools import cache
from pathlib import Path
from typing import NamedTuple
from unicodedata import normalize

import yaml

from bot.files.import_export import SAMPLES
from handlers.intents.classifier.models import PAIR
from handlers.intents.definitions import load_intents
from handlers.intents.parsing.slots import mark_names_and_times
from handlers.toolkit.grammar.examples import ITEM, UNIT
from models.people.queries.members import MemberUnit
from models.shared.text import fold_text

FOLDER = Path(__file__).with_name("examples")
TODAY = date(2026, 11, 10)
_LINE = re.compile(r"(?:(?P<context>[a-z_-]+) > )?(?:(?P<labels>\w+ \w+) = )?(?P<text>.+)")
_MARK = re.compile(r"\[(text|place|name|title):([^\]]*)\]|(\|\|)")
_COURTESIES = (
    *("{}", "{} please", "{}, thanks", "{}. Thank you.", "Hi, {}", "Hello. {}", "ok {}"),
    *("Good morning, {}", "Sorry, {}", "One more thing, {}", "Actually, {}", "Right, {}"),
)


class Example(NamedTuple):
    labels: tuple
    text: str
    context: str = ""

    def split(self):
        """Return the requests of a pair as examples of their own."""
        parts = self.text.split("||")
        return [
            Example((label,), part.strip(" ,.;"), self.context)
            for label, part in zip(self.labels, parts, strict=True)
        ]


def parse_examples(text):
    label = ""
    for line in filter(None, normalize("NFC", text).splitlines()):
        if line.startswith("# "):
            label = line[2:]
            continue
        match = _LINE.fullmatch(line)
        labels = match["labels"].split() if label == PAIR else [label]
        yield Example(tuple(labels), match["text"], match["context"] or "")


def read_examples(pattern):
    files = sorted(FOLDER.glob(pattern))
    return [example for file in files for example in parse_examples(file.read_text("utf-8"))]


def load_short_phrases():
    return [
        Example((name,), phrase.replace(UNIT, "{unit}").replace(ITEM, "{item}"))
        for name, intent in load_intents().items()
        for phrase in intent.phrases
    ]


def load_examples():
    """Return the Vietnamese models' phrases: those of `examples/` and of every `requests.toml`.

    They include `english_*.txt`, because these models also read sentences that mix both languages.
    """
    return load_short_phrases() + read_examples("*.txt")


def list_singles(examples):
    return [part for example in examples for part in example.split()]


def tag_runs(parts, wanted):
    """Tag the first word of each part B and the rest I; the others O, or A after the first part."""
    tags, before = [], None
    for held in parts:
        part = next((part for part in held if part in wanted), None)
        outside = "A" if any(tag != "O" for tag in tags) else "O"
        tags.append(f"{'I' if part == before else 'B'}-{part}" if part else outside)
        before = part
    return tags


def vary_english_examples(rng):
    """Yield each English request once more, with a courtesy before or after it.

    English has few phrases, so that most of its words would be too rare to get weights.
    """
    for example in read_examples("english_*.txt"):
        frame = "{}" if example.context else rng.choice(_COURTESIES)
        yield example._replace(text=frame.format(example.text.rstrip(".")))


@cache
def load_clusters():
    files = sorted((SAMPLES / "clusters").glob("*.yaml"))
    return [
        [
            MemberUnit(number, unit["name"], unit["short_name"], frozenset())
            for number, unit in enumerate(yaml.safe_load(file.read_text("utf-8"))["units"], 1)
        ]
        for file in files
    ]


def spell_out(example, rng, *, is_bare=False):
    """Return the sentence with names filled in, and each token's part, if it has one.

    `is_bare` leaves out diacritics and punctuation.
    """
    units = rng.choice(load_clusters())
    text = re.sub("{unit}", lambda _: rng.choice(units).short_name, example.text)
    text = text.replace("{item}", "II.1.3")
    if is_bare:
        text = re.sub(r"[,.?!;](?= |$)", "", fold_text(text))
    plain, spans, position = "", [], 0
    for mark in _MARK.finditer(text):
        plain += text[position : mark.start()]
        inside = mark[2] or ""
        spans.append((mark[1] or "second", len(plain), len(plain) + (len(inside) or len(text))))
        plain, position = plain + inside, mark.end()
    sentence = mark_names_and_times(plain + text[position:], units, TODAY)
    return sentence, [
        [part for part, start, end in spans if start <= token.start < end]
        for token in sentence.tokens
    ]
