"""English requests are carried out with their units, times, points and terms."""

from pathlib import Path

import pytest

from handlers.intents.commands.vote_question import put_options_on_lines, quote_secrecy
from handlers.intents.parsing.reminders import read_reminder_request
from handlers.intents.parsing.sentence import Sentence
from models.voting.rules.stated_terms import split_off_terms
from tests.intents.measure import judge_phrases, read_phrases

REQUESTS = Path(__file__).parent / "regression" / "english.jsonl"


async def test_each_request_stores_or_shows_what_its_writer_wants():
    [(setting, phrases)] = read_phrases([REQUESTS]).items()

    judged = judge_phrases(phrases, setting)
    verdicts = {phrase["text"]: verdict async for phrase, _, verdict in judged}

    assert verdicts == {phrase["text"]: "right" for phrase in phrases}


@pytest.mark.parametrize(
    ("question", "options"),
    [
        ("the venue: Hue, Vinh or Da Lat", ["Hue", "Vinh", "Da Lat"]),
        ("the colour. Options: red, blue", ["Red", "Blue"]),
        ("the fee: raise it or not", []),
        ("the fee: 2 million or more", []),
        ("the guests: Hue, Vinh", []),
        ("the rule: units that come late to meetings or leave lose a point", []),
    ],
)
def test_only_alternatives_become_options(question, options):
    assert put_options_on_lines(question).splitlines()[1:] == options


@pytest.mark.parametrize(
    ("order", "is_secret"),
    [("a yes/no secret vote", True), ("vote anonymously", True), ("don't make it secret", False)],
)
def test_secrecy_is_read_with_its_denial(order, is_secret):
    assert bool(quote_secrecy(Sentence.read(order))) is is_secret


def test_a_majority_binds_only_as_a_clause_of_its_own():
    assert split_off_terms("A new fee, two-thirds majority needed") == ("A new fee", False, "2/3")
    assert split_off_terms("Shall we drop the two-thirds majority?").majority == ""


@pytest.mark.parametrize(
    "text",
    [
        "do not remind me tomorrow",
        "don't send me a reminder tomorrow",
        "no need to remind me on Friday",
        "I'll chase them tomorrow",
        "did you remind everyone on Monday?",
    ],
)
def test_a_reminder_that_is_refused_or_only_spoken_of_is_not_set(text):
    assert read_reminder_request(text, tuple) is None


def test_a_vietnamese_word_without_diacritics_is_no_english_refusal():
    assert read_reminder_request("mai lam not nhac toi nhe", tuple) is not None
    assert read_reminder_request("do not remind me tomorrow", tuple) is None
