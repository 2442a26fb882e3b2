"""The finder of items that scripts call; the bot itself uses `read_clauses`."""

import re
from collections import Counter
from collections.abc import Iterable
from itertools import pairwise
from typing import NamedTuple
from unicodedata import normalize

from models.criteria.rules.sentence_answers.answers import USUAL_WORDS
from models.criteria.rules.table import Item
from models.shared.text import WORDS_AT_MOST, fold_text

_LEAD_WORDS = 2
"""So many words may stand before a sentence's topic: “còn cái …”."""
_HEAD_PAIRS = 4
"""Two words alone are a topic only if they begin this early in the name: “Tỷ lệ giải ngân …”."""


class Mention(NamedTuple):
    """An item that is named, and the sentence without the name if it begins with that."""

    item: Item
    rest: str
    is_counted: bool
    """The name follows a figure, as what is counted: “4 kỹ thuật”."""


def find_other_item(items: Iterable[Item], text: str, shown: Item | None) -> Mention | None:
    """Return the one item that a text is about, unless it also has words of the `shown` one.

    The name must be the topic, follow “mục” or be counted. Elsewhere it is likelier a part of a
    remark: “95% theo phòng tài chính”.
    """
    sentence = normalize("NFC", text)[:WORDS_AT_MOST]
    tokens = list(re.finditer(r"\w+", sentence))
    words = [fold_text(token[0]) for token in tokens]
    pairs = list(pairwise(words))
    # Words that any answer may have name an item only after “mục”.
    terms = {
        pair
        for before, pair in zip(["", *words], pairs, strict=False)
        if "".join(pair).isalpha() and (before == "muc" or not USUAL_WORDS.issuperset(pair))
    }
    named = [(x, hits) for x in items if (hits := terms.intersection(pairwise(_list_words(x))))]
    if not named or any(item == shown for item, _ in named):
        return None
    spread = Counter(pair for _, hits in named for pair in hits)
    owners = [(item, hits) for item, hits in named if any(spread[pair] == 1 for pair in hits)]
    most = max((len(hits) for _, hits in owners), default=0)
    leaders = [(item, hits) for item, hits in owners if len(hits) == most]
    if len(leaders) != 1:
        return None
    item, hits = leaders[0]
    name = set(pairwise(_list_words(item)))
    start = stop = min(map(pairs.index, hits))
    while start and pairs[start - 1] in name:
        start -= 1
    while stop < len(pairs) and pairs[stop] in name:
        stop += 1
    lead = words[:start]
    clause = sentence[: tokens[start].start()].rpartition(",")[2]
    has_figure = any(map(str.isdigit, "".join(lead)))
    is_strong = stop - start > 1 or pairs[start] in list(pairwise(_list_words(item)))[:_HEAD_PAIRS]
    is_topic = is_strong and not has_figure and len(clause.split()) <= _LEAD_WORDS
    follows_label = lead[-1:] == ["muc"] or lead[-2:] == ["tieu", "chi"]
    if not has_figure and (is_topic or follows_label):
        return Mention(item, sentence[tokens[stop].end() :].lstrip(" ,;:"), is_counted=False)
    is_counted = bool(lead) and lead[-1].isdecimal()
    # A sentence that begins with one figure answers the item on screen, whatever it counts later.
    answers_shown = words[0].isdecimal() and len(lead) > 1
    if follows_label or (is_counted and not answers_shown):
        return Mention(item, sentence, is_counted)
    return None


def _list_words(item: Item) -> list[str]:
    """Return the words of an item's name, without the rule that may follow in brackets."""
    return re.findall(r"\w+", fold_text(item.name_vi.partition(" (")[0]))
