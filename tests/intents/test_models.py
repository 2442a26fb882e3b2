"""The trained models fit today's intents, features and examples; if not, run `make intents`."""

import tracemalloc
from array import array
from random import Random

import pytest

from handlers.intents.answering.small_talk import Remark
from handlers.intents.classifier.feature_table import FeatureTable
from handlers.intents.classifier.models import (
    OWN_REMINDER,
    UNITS_REMINDER,
    classify,
    find_joint,
    find_parts,
    locate_model,
)
from handlers.intents.classifier.network import Network
from handlers.intents.definitions import load_intents
from handlers.toolkit.grammar.sentence import Sentence
from tests.intents.training.english import load_english_examples, vary_example
from tests.intents.training.examples import load_examples, spell_out
from tests.intents.training.packing import pack_network, pack_table

NO_INTENT = {*Remark, "refusal", "other", "answer", "skip"}


def test_the_classifier_and_the_examples_know_exactly_todays_intents():
    known = {guess.label for guess in classify(Sentence.read("hạn nộp"))}

    assert known == {*load_intents(), *NO_INTENT}
    assert known == {label for example in load_examples() for label in example.labels}


def test_the_classifier_still_reads_the_examples_that_it_was_trained_on():
    rng = Random(2)  # noqa: S311 - the same sample each time
    sample = rng.sample([example for example in load_examples() if not example.labels[1:]], 400)
    right = [
        classify(spell_out(example, rng)[0], example.context)[0].label == example.labels[0]
        for example in sample
    ]

    assert sum(right) >= 0.95 * len(sample)


def test_the_english_classifier_knows_todays_intents_and_reminders():
    known = {guess.label for guess in classify(Sentence.read("when is the deadline"))}

    assert known == {*load_intents(), *NO_INTENT, OWN_REMINDER, UNITS_REMINDER}


def test_the_english_classifier_still_reads_the_examples_that_it_was_trained_on():
    rng = Random(2)  # noqa: S311 - the same sample each time
    sample = [vary_example(example, rng) for example in rng.sample(load_english_examples(), 200)]
    right = [
        classify(spell_out(example, rng)[0], example.context)[0].label == example.labels[0]
        for example in sample
    ]

    assert sum(right) >= 0.9 * len(sample)


def test_a_sentence_is_english_by_its_own_words_and_not_by_names_or_loans():
    english = ["has Hải quan submitted", "I choose my own", "remind me thu 9am"]
    vietnamese = ["deadline khi nao", "the a", "hanj noopj", "thông báo: the office is closed"]

    assert [text for text in english + vietnamese if Sentence.read(text).is_english] == english
    assert Sentence.read("I choose my own").line == "i choose my own"


def test_a_vietnamese_order_may_begin_with_a_capital_and_dictate_english():
    words = "will be closed tomorrow because of the storm"

    assert not Sentence.read(f"Thông báo the office {words}").is_english
    assert not Sentence.read(f"thong bao the office {words}").is_english
    assert not Sentence.read("Nhắc Hải quan submit report online").is_english
    assert Sentence.read(f"Hải quan {words}").is_english


def test_a_yes_in_telex_is_not_english():
    assert Sentence.read("cos").line == "co"
    assert Sentence.read("cos we were late").line == "cos we were late"


def test_a_stored_network_gives_the_probabilities_of_its_weights():
    embeddings = {"a": array("b", [10, -2]).tobytes(), "b": array("b", [0, 10]).tobytes()}
    stored = Network.from_bytes(pack_network(embeddings, 0.1, {"x": [1, 0], "y": [0, 1]}))

    assert dict(stored.rank(["a", "unknown"])) == pytest.approx({"x": 0.731, "y": 0.269}, abs=0.001)
    assert dict(stored.rank(["unknown"])) == {"x": 0.5, "y": 0.5}


def test_a_table_finds_each_of_its_features_and_no_other():
    features = ["", "hạn", "hạn nộp", "\n", "\0", "\ud83d", *map(str, range(2000))]
    rows = {feature: [index % 128, -(index // 128)] for index, feature in enumerate(features)}
    packed = pack_table({feature: array("b", row).tobytes() for feature, row in rows.items()})
    table = FeatureTable(memoryview(packed))
    strangers = ["han", "hạn ", "x" * 70_000, *map(str, range(2000, 4000))]

    assert {feature: table.find_row(feature).tolist() for feature in features} == rows
    assert {table.find_row(feature) for feature in strangers} == {None}


def test_opening_a_network_copies_none_of_its_embeddings():
    stored = locate_model("intents").read_bytes()
    tracemalloc.start()
    try:
        network = Network.from_bytes(stored)
        _, peak = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()

    assert network.knows("han")
    assert peak < len(stored) / 10


def test_any_words_get_probabilities_and_places_within_the_sentence():
    rng = Random(1)  # noqa: S311 - the same texts each time
    pieces = [
        "hạn",
        "nop",
        " ",
        " ",
        ", ",
        "vì ",
        "w",
        "9",
        "\u0301",
        "\0",
        "😀",
        "'",
        "İ",
        "\n",
        "ǆ",
    ]
    for _ in range(200):
        sentence = Sentence.read("a b " + "".join(rng.choices(pieces, k=rng.randrange(90))))
        places = range(len(sentence.tokens))
        joint, likelihood = find_joint(sentence)
        runs = [run for runs in find_parts(sentence, "more_time").values() for run in runs]

        assert sum(guess.probability for guess in classify(sentence)) == pytest.approx(1)
        assert joint in places
        assert 0 <= likelihood <= 1
        assert all(index in places for run in runs for index in run)
