"""Train the models in `handlers/intents/classifier`, and that of the language: `make intents`."""

import re
import sys
import tempfile
from collections import Counter
from pathlib import Path
from random import Random

import pycrfsuite

from handlers.intents.classifier.features import (
    FIELDS,
    describe_halves,
    describe_sentence,
    describe_words,
    list_words,
)
from handlers.intents.classifier.models import PAIR, FreeTextKind, locate_model
from handlers.toolkit.grammar.language import LANGUAGE_MODEL
from handlers.toolkit.grammar.sentence import BREAKS
from tests.intents.training import english
from tests.intents.training.examples import (
    Example,
    list_singles,
    load_examples,
    spell_out,
    tag_runs,
    vary_english_examples,
)
from tests.intents.training.network import Recipe, train_network

MODELS = ("language", "english_intents", "english_parts", "intents", "parts", "joints", "pairs")
"""The first is needed to read the examples of the others."""
ENGLISH = Recipe(
    width=88, epochs=20, features_kept=0.6, most_features=4400, steps_per_deviation=8, sharpness=1.3
)
NO_REQUEST = {"greeting", "thanks", "noted", "later", "chat", "answer", "skip"}
JOINING = {"va", "roi", "voi", "ma", "con", "xong", "tien", "cho", "nho", "xin", "thi"}
JOINERS = (", ", " và ", ", rồi ", " với lại ", "? ", ". ", " ", ", tiện thể ", " à mà ", ", với ")
SEEN_AT_LEAST = 3
"""A feature of a single phrase, which is spelt out twice, teaches nothing."""


def describe_intents(examples, rng):
    """Yield each phrase with and without diacritics; one that stands alone gets any context."""
    singles = list_singles(examples)
    dictated = (re.search(r"\[text:([^\]]+)", example.text) for example in singles[::2])
    singles += [Example(("answer",), match[1], "field") for match in dictated if match]
    contexts = sorted({example.context for example in singles} - {""})
    for example in singles:
        for is_bare in (False, True):
            sentence, _ = spell_out(example, rng, is_bare=is_bare)
            anywhere = rng.choice(["", "", rng.choice(contexts), rng.choice(FIELDS)])
            yield describe_sentence(sentence, example.context or anywhere), example.labels[0]


def describe_parts(examples, rng):
    singles = list_singles(examples)
    commands = {example.labels for example in singles if "[" in example.text}
    for example in (example for example in singles if example.labels in commands):
        for is_bare in (False, True):
            sentence, parts = spell_out(example, rng, is_bare=is_bare)
            yield describe_words(sentence, example.labels[0]), tag_runs(parts, list(FreeTextKind))


def spell_out_messages(examples, rng):
    """Yield sentences with the index of their second request, or 0.

    They are the pairs, as many pairs made of short requests, and longer single requests.
    """
    pairs = [example for example in examples if example.labels[1:]]
    singles = [example for example in examples if not example.labels[1:] and not example.context]
    requests = [example for example in singles if example.labels[0] not in NO_REQUEST]
    short = [example for example in requests if 3 < len(example.text.split()) < 13]
    made = [
        Example((), f"{first.text} ||{rng.choice(JOINERS)}{second.text}")
        for first, second in (rng.sample(short, 2) for _ in pairs)
    ]
    long = [example for example in singles if len(example.text.split()) > 7]
    for example in (*pairs, *pairs, *made, *long):
        sentence, parts = spell_out(example, rng, is_bare=rng.randrange(3) == 0)
        words = (n for n, token in enumerate(sentence.tokens) if token.word not in BREAKS)
        yield sentence, next((n for n in words if "second" in parts[n]), 0)


def describe_joints(examples, rng):
    for sentence, joint in spell_out_messages(examples, rng):
        parts = [["second"] * (0 < joint <= n) for n in range(len(sentence.tokens))]
        yield describe_words(sentence), tag_runs(parts, ["second"])


def describe_pairs(examples, rng):
    """Yield the true joints, and the places at which a single request might be cut."""
    for sentence, joint in spell_out_messages(examples, rng):
        if joint:
            yield describe_halves(sentence, joint), PAIR
            continue
        words = list_words(sentence)
        gaps = range(2, len(words) - 2)
        likely = [n for n in gaps if words[n - 1] in BREAKS or words[n] in JOINING] or gaps
        for gap in rng.sample(likely, min(len(likely), 2)):
            yield describe_halves(sentence, gap), "one"


def train_tagger(data, **parameters):
    data = list(data)
    counts = Counter(feature for words, _ in data for word in words for feature in word)
    trainer = pycrfsuite.Trainer(params={"max_iterations": 100, **parameters}, verbose=False)
    for words, tags in data:
        trainer.append([[x for x in word if counts[x] >= SEEN_AT_LEAST] for word in words], tags)
    with tempfile.TemporaryDirectory() as folder:
        trainer.train(f"{folder}/model")
        return Path(folder, "model").read_bytes()


def train_english_model(name, rng):
    variants = list(english.spell_out_variants(english.load_english_examples(), rng))
    if name == "english_parts":
        return train_tagger(english.describe_parts(variants), c1=1.6, c2=0.3)
    data = list(english.describe_intents(variants, rng))
    return train_network(data, ENGLISH)


def train_model(name, examples):
    rng = Random(1)  # noqa: S311 - the same model each time
    if name == "language":
        return english.weigh_english_words()
    if name.startswith("english_"):
        return train_english_model(name, rng)

    examples = [*examples, *vary_english_examples(rng)]
    if name == "intents":
        return train_network(list(describe_intents(examples, rng)), Recipe(width=112, epochs=12))
    if name == "pairs":
        return train_network(list(describe_pairs(examples, rng)), Recipe(width=16, epochs=4))
    if name == "parts":
        return train_tagger(describe_parts(examples, rng), c1=0.05, c2=0.5)
    return train_tagger(describe_joints(examples, rng), c1=0.2, c2=1.0)


if __name__ == "__main__":
    for name in sys.argv[1:] or MODELS:
        path = LANGUAGE_MODEL if name == "language" else locate_model(name)
        draft = path.with_suffix(".new")
        size = draft.write_bytes(train_model(name, load_examples()))
        draft.replace(path)  # a running program has mapped the old file
        print(f"{name}: {size / 1e6:.1f} MB")
