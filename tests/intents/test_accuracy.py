"""How many held-out requests are understood. With `-s` it prints the figures and the misses."""

from dataclasses import replace
from statistics import median
from time import thread_time

import pytest
from markupsafe import Markup

from handlers.intents.conversation import interpret_text
from handlers.intents.current_screen import TypingPlace
from handlers.intents.facts import Facts
from handlers.intents.request import match_text_to_intent
from handlers.toolkit.grammar.examples import load_matcher
from handlers.toolkit.screen import Screen
from models.shared.text import fold_text
from tests.intents.spellings import list_by_spelling, load_held_out
from tests.intents.training.examples import load_examples
from tests.intents.turns import with_turn

AT_LEAST = 0.84
SETS = ("held_out", "held_out_second")


def measure(turn, requests):
    """Return the shares understood and opened at once, the misses, and each request's seconds."""
    misses, at_once, seconds = [], 0, []
    for intents, text in requests:
        began = thread_time()
        match = match_text_to_intent(Facts(turn), text)
        seconds.append(thread_time() - began)
        if intents.isdisjoint(match.intents):
            misses.append((text, match.intents, round(match.score, 2)))
        else:
            at_once += len(match.intents) == 1
    return 1 - len(misses) / len(requests), at_once / len(requests), misses, sorted(seconds)


@pytest.mark.parametrize("name", SETS)
async def test_held_out_requests_are_served_or_among_three_buttons(stage, name):
    head = await stage.head()
    stage.open_period()
    load_matcher()
    shares = {}
    for kind, requests in list_by_spelling(name).items():
        shares[kind], at_once, misses, seconds = with_turn(
            stage, head, lambda turn, requests=requests: measure(turn, requests)
        )
        wrong = sum(len(intents) == 1 for _, intents, _ in misses)
        print(
            f"\n{kind}: {shares[kind]:.1%} of {len(requests)}, at once {at_once:.0%},",
            f"sure and wrong {wrong}; median {median(seconds) * 1000:.1f} ms,",
            f"99th percentile {seconds[len(seconds) * 99 // 100] * 1000:.1f} ms",
            *(f"\n  {miss}" for miss in misses),
        )

    assert min(shares.values()) >= AT_LEAST, shares


def test_no_held_out_request_is_an_example():
    examples = {fold_text(example.text) for example in load_examples()}

    assert not examples & {fold_text(text) for name in SETS for _, _, text in load_held_out(name)}


async def test_usual_texts_are_not_taken_for_requests(stage):
    head = await stage.head()
    usual = {
        "settings.named": ["Trần Thị Hạnh", "nguyễn văn an", "Dạ tôi tên là Trần Thị Lan ạ"],
        "announce.typed:1": ["Mời họp sáng thứ Hai", "Chưa đủ minh chứng", "Gửi nhầm cụm"],
        "calendar.theme:1:2026": ["Sửa bảng tiêu chí cho đủ", "trùng lịch họp của tỉnh"],
        "quick.typed:1": ["Đồng ý họp tại Huế không?"],
    }

    def is_stopped(turn, asks, text):
        place = TypingPlace("", asks, (), (), False, lambda: Screen(Markup("?"), ((),)))
        return interpret_text(replace(turn, text=text), place) is not None

    def list_stopped(turn):
        return [text for asks in usual for text in usual[asks] if is_stopped(turn, asks, text)]

    assert not with_turn(stage, head, list_stopped)
