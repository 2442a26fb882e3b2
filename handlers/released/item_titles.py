"""The finder of titles that scripts call; the bot itself uses `read_clauses`."""

from collections.abc import Sequence
from itertools import pairwise

from handlers.intents.parsing.normalization import Words, split_words

_AROUND_ITEM = frozenset(
    split_words(
        "muc tieu chi xem mo cham diem sua nhap tim ve cho toi cua den phan duoc bao nhieu may "
        "item open show the "
    )
)
TITLE_SHARE = 0.6
"""The share of a request's word pairs that an item's title must hold."""


def find_item_by_title(words: Words, titles: Sequence[str]) -> tuple[int, float]:
    """Return the index of the title that holds most of the request, and that share or 0."""
    pairs = [pair for pair in pairwise(words) if not _AROUND_ITEM.issuperset(pair)]
    needed = [pair for pair in pairs if _AROUND_ITEM.isdisjoint(pair)]
    if not needed or not titles:
        return 0, 0.0
    held = [_list_pairs(title) for title in titles]
    best = max(range(len(titles)), key=lambda n: (len(held[n].intersection(pairs)), -len(held[n])))
    # Half a pair is added because one pair alone, such as “hội nghị”, proves little.
    share = len(held[best].intersection(needed)) / (len(needed) + 0.5)
    return best, share if share >= TITLE_SHARE else 0.0


def _list_pairs(title: str) -> frozenset[tuple[str, str]]:
    return frozenset(pairwise(split_words(title)))
