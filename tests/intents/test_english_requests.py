"""English requests are carried out with their units, times, points and terms."""

from pathlib import Path

import pytest

from handlers.intents.commands.vote_question import put_options_on_lines, quote_secrecy
from handlers.intents.parsing.english_points import find_stated_points
from handlers.intents.parsing.reminders import read_reminder_request
from handlers.toolkit.grammar.sentence import Sentence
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
        ("elect a host from Hue, Vinh and Da Lat", ["Hue", "Vinh", "Da Lat"]),
        ("the trip from Hue, Vinh and Da Lat", []),
        ("the fee: raise it or not", []),
        ("the fee: 2 million or more", []),
        ("the fee: 2 million / year", []),
        ("mức quỹ - 500 nghìn / đơn vị / năm", []),
        ("the colour. Options: red / blue", ["Red", "Blue"]),
        ("pick up guests from Hue and Vinh", []),
        ("shall we choose delegates from schools and clinics?", []),
        ("the guests: Hue, Vinh", []),
        ("the rule: units that come late to meetings or leave lose a point", []),
    ],
)
def test_only_alternatives_become_options(question, options):
    assert put_options_on_lines(question).splitlines()[1:] == options


async def test_a_vote_on_whether_to_choose_keeps_its_whole_question(stage):
    head = await stage.head()
    await head.send("start a vote on whether to choose a date between Monday and Friday")

    assert "a date between Monday and Friday" in head.card


@pytest.mark.parametrize(
    ("order", "is_secret"),
    [("a yes/no secret vote", True), ("vote anonymously", True), ("don't make it secret", False)],
)
def test_secrecy_is_read_with_its_denial(order, is_secret):
    assert bool(quote_secrecy(Sentence.read(order))) is is_secret


def test_a_majority_binds_only_as_a_clause_of_its_own():
    assert split_off_terms("A new fee, two-thirds majority needed") == ("A new fee", False, "2/3")
    assert split_off_terms("A new fee, three quarters needed") == ("A new fee", False, "3/4")
    assert split_off_terms("Shall we drop the two-thirds majority?").majority == ""


@pytest.mark.parametrize(
    "text",
    [
        "do not remind me tomorrow",
        "don't send me a reminder tomorrow",
        "no need to remind me on Friday",
        "I'll chase them tomorrow",
        "don't buzz me tomorrow at 9am",
        "Anna rang me at 9 this morning about the concert",
        "did you remind everyone on Monday?",
    ],
)
def test_a_reminder_that_is_refused_or_only_spoken_of_is_not_set(text):
    assert read_reminder_request(text, tuple) is None


def test_a_reminder_may_be_asked_for_with_any_verb():
    request = read_reminder_request("give me a buzz fri 3pm about the parcel", tuple)

    assert (request.when.typed, request.text, request.is_explicit) == (
        "fri 3pm",
        "the parcel",
        True,
    )


@pytest.mark.parametrize(
    ("text", "stated"),
    [
        ("hygiene is a 6, not a 9, two visits were missed", ("6 points", "two visits were missed")),
        ("shave three off their hygiene", ("deduct 3 points", "")),
        ("we held 3 workshops on hygiene", None),
        ("9 is too much for hygiene", None),
        ("raise hygiene by 2", None),
        ("hygiene should be 6, or rather 7", None),
    ],
)
def test_only_one_plain_figure_gives_points(text, stated):
    found = find_stated_points(Sentence.read(text))

    assert (found and (found.points, found.reason)) == stated


def test_a_vietnamese_word_without_diacritics_is_no_english_refusal():
    assert read_reminder_request("mai lam not nhac toi nhe", tuple) is not None
    assert read_reminder_request("do not remind me tomorrow", tuple) is None
