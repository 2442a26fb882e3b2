"""Prepare the English examples for the models that read English.

The phrases of `examples/english/` may also hold the `{names}` of its `fillers.toml`. Each is
learnt in several variants, in which the terms of a line of `synonyms.csv` replace each other.
"""

import json
import math
import re
import tomllib
from collections import Counter
from functools import cache

from handlers.intents.classifier.english_features import describe_sentence, describe_words
from handlers.intents.classifier.features import FIELDS
from handlers.intents.classifier.models import FreeTextKind
from handlers.toolkit.grammar.language import is_english, list_telling_words
from models.shared.text import fold_text, is_syllable
from tests.intents.training.examples import (
    FOLDER,
    Example,
    list_singles,
    load_short_phrases,
    read_examples,
    spell_out,
    tag_runs,
)

STRONGEST = 3
"""The weight of a word that only English has."""
VARIANTS = 5
_NOTATION = re.compile(r"{\w+}s?|\[\w+:")


@cache
def load_fillers():
    return tomllib.loads((FOLDER / "english" / "fillers.toml").read_text("utf-8"))


@cache
def load_synonyms():
    lines = (FOLDER / "english" / "synonyms.csv").read_text("utf-8").splitlines()
    return {term.lower(): line.split(",") for line in lines for term in line.split(",")}


@cache
def compile_synonyms():
    """Match the first two terms of each line; the further ones also have other meanings."""
    terms = {term for terms in load_synonyms().values() for term in terms[:2]}
    longest_first = sorted(terms, key=lambda term: (-len(term), term))
    return re.compile(rf"(?i)(?<![\w{{-])(?:{'|'.join(map(re.escape, longest_first))})(?![\w'])")


def swap_synonyms(text, rng):
    def swap(match):
        return rng.choice([match[0], rng.choice(load_synonyms()[match[0].lower()])])

    return compile_synonyms().sub(swap, text)


def load_written_examples():
    return list_singles(read_examples("english_*.txt") + read_examples("english/*.txt"))


def load_english_examples():
    """Return the written phrases, the English ones of `requests.toml`, and texts for a field."""
    short = [x for x in load_short_phrases() if is_english(_NOTATION.sub("", x.text))]
    texts = [text for name in ("reason", "fault", "motion") for text in load_fillers()[name]]
    answers = [Example(("answer",), text, "field") for text in texts]
    return load_written_examples() + short + answers


def count_words(texts):
    return Counter(word for text in texts for word in list_telling_words(_NOTATION.sub("", text)))


def weigh_english_words():
    """Return the file that says how much likelier each word is in English than in Vietnamese."""
    fillers = [text for name, texts in load_fillers().items() if name != "person" for text in texts]
    written = [example.text for example in load_written_examples()]
    english = count_words([*fillers, *load_synonyms(), *written])
    vietnamese = count_words(
        fold_text(example.text) for example in read_examples("*.txt") if not example.text.isascii()
    )
    weights = {}
    for word in sorted(filter(str.isascii, english)):
        odds = english[word] / english.total() * vietnamese.total() / (vietnamese[word] + 0.5)
        most = 1 if is_syllable(word) else STRONGEST  # “the” is also a bare “thế”
        weights[word] = max(-STRONGEST, min(most, round(math.log(odds))))
    return json.dumps(weights, separators=(",", ":")).encode()


def vary_example(example, rng):
    """Fill in a phrase's names, and sometimes put a run-up before it or a courtesy after it."""
    fillers = load_fillers()
    text = swap_synonyms(example.text, rng)
    if example.labels != ("answer",):
        text = rng.choice(["", "", "{before} "]) + text + rng.choice(["", "", "", "{after}"])
    while name := re.search(f"{{({'|'.join(fillers)})}}", text):
        text = text.replace(name[0], rng.choice(fillers[name[1]]), 1)
    if re.match("(?i)(wh|how|is |are |did|does|has|can |could)", example.text):
        text = text.rstrip("?") + rng.choice(["", "?"])
    if rng.randrange(6) == 0:
        text = re.sub(r"[,.?!](?= |$)", "", text.lower())
    return example._replace(text=text)


def spell_out_variants(examples, rng):
    """Yield each example several times, with a sentence and the parts of its tokens."""
    for example in examples:
        for _ in range(VARIANTS):
            yield example, *spell_out(vary_example(example, rng), rng)


def describe_intents(variants, rng):
    """Yield the features and label of each variant; one that stands alone gets any context."""
    contexts = sorted({example.context for example, _, _ in variants} - {""})
    for example, sentence, _ in variants:
        anywhere = rng.choice(["", "", "", "", rng.choice(contexts), rng.choice(FIELDS)])
        yield describe_sentence(sentence, example.context or anywhere), example.labels[0]


def describe_parts(variants):
    commands = {example.labels for example, _, _ in variants if "[" in example.text}
    for example, sentence, parts in variants:
        if example.labels in commands:
            yield describe_words(sentence, example.labels[0]), tag_runs(parts, list(FreeTextKind))
