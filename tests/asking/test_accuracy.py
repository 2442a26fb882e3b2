"""How many held-out requests are understood. With `-s` it prints the figures and the misses."""

from statistics import median
from time import thread_time

from handlers.asking.facts import Facts
from handlers.asking.intents import load_intents, load_matcher
from handlers.asking.request import read_request
from models.shared.text import fold
from tests.asking.spellings import list_by_spelling, load_held_out
from tests.asking.turns import with_turn

AT_LEAST = 0.85


def measure(turn, requests):
    """Return the shares understood and opened at once, the misses, and each request's seconds."""
    misses, at_once, seconds = [], 0, []
    for intents, text in requests:
        began = thread_time()
        found = read_request(Facts(turn), text)
        seconds.append(thread_time() - began)
        if intents.isdisjoint(found.intents):
            misses.append((text, found.intents, round(found.score, 2)))
        else:
            at_once += len(found.intents) == 1
    return 1 - len(misses) / len(requests), at_once / len(requests), misses, sorted(seconds)


async def test_held_out_requests_are_served_or_among_three_buttons(stage):
    head = await stage.head()
    stage.open_period()
    load_matcher()
    shares = {}
    for kind, requests in list_by_spelling().items():
        shares[kind], at_once, misses, seconds = with_turn(
            stage, head, lambda turn, requests=requests: measure(turn, requests)
        )
        wrong = sum(len(intents) == 1 for _, intents, _ in misses)
        print(
            f"\n{kind}: {shares[kind]:.1%} of {len(requests)}, at once {at_once:.0%},",
            f"sure and wrong {wrong}; median {median(seconds) * 1000:.1f} ms,",
            f"99th percentile {seconds[len(seconds) * 99 // 100] * 1000:.1f} ms",
            *(f"\n  {each}" for each in misses),
        )

    assert min(shares.values()) >= AT_LEAST, shares


def test_no_held_out_request_is_an_example():
    examples = {fold(text) for each in load_intents().values() for text in each.phrases}

    assert not examples & {fold(text) for _, _, text in load_held_out()}
