"""Find the items that a text names in words: “giải ngân”, “xanh sạch đẹp”, “CCHC”.

Most Vietnamese terms are pairs of words, and a pair weighs the more, the fewer names have it.
"""

import math
import re
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from functools import lru_cache
from itertools import pairwise, takewhile
from typing import NamedTuple

from models.criteria.rules.sentence_answers.answers import USUAL_WORDS
from models.criteria.rules.sentence_answers.counts import FAULT
from models.criteria.rules.sentence_answers.idioms import standardize_words
from models.criteria.rules.sentence_answers.sentences import NEGATION, list_names
from models.criteria.rules.table import Item
from models.shared.text import fold_text, is_syllable

HINTED, MENTIONED, BY_INITIALS = 0.35, 0.8, 1.6
"""The least score where there must be a subject, and where there may be; that of “CCHC”."""
LEAD = 1.25
"""How many times the next one's score the best must have to be the only one."""
SHORTEST_INITIALS = 3
_OFFERED = 3
_USUAL_RUN = 3
"""Words that any answer may have point to an item only if so many follow each other."""
_HEAD_WORDS = 5
"""Two words alone are a clear name only if they stand this early: “Tỷ lệ giải ngân …”."""
_TERM_SYLLABLES = 2
_WORD_WEIGHT = 0.25
_DETAIL_WEIGHT = 0.7
_HALF_GENERIC = 0.35
_GENERIC_AS_SPELT = (
    "điểm mục tiêu chí được bao nhiêu thì tối đa tính chấm của có không là gì bị trừ và "
    "các cho đơn vị cụm thế nào phải nộp mấy tôi em mình này đó về sao nếu bên với ở "
    "một xin hỏi muốn lại sửa gửi minh chứng nhập giúp ạ đã trong khi mà như những"
)
_ENGLISH_LINKS = frozenset({"and", "for", "with", "from", "our", "out", "not", "all", "are", "per"})
"""They are no Vietnamese syllables, and yet no initials."""
_EVERYDAY_ENGLISH = frozenset(
    re.findall(
        r"\w+",
        "was were has had have did does done got get gets its his her him she you but yes any few "
        "two six one nine add put set say says see try use let now new old off too yet due met "
        "low top bad just that this they them then than only meet miss mark part over under "
        "less full well",
    )
)
"""Any answer may have these, whichever name's initials or words happen to begin with them."""
_GENERIC = frozenset(fold_text(_GENERIC_AS_SPELT).split()) | _ENGLISH_LINKS
_GAP = re.compile(r",?(?: [^\W\d]+){0,2} ")
"""What may stand between two pieces of one name."""
_WORD = re.compile(r"[^\W\d]+")
_PHRASE = re.compile(r"(?: *[^\W\d]+)+")

Names = tuple[tuple[str, str], ...]
"""Names, each with details that weigh less."""


class ItemName(NamedTuple):
    """A stretch of a text, and the item that it names, or the few that it fits equally."""

    start: int
    stop: int
    items: tuple[Item, ...]
    is_clear: bool
    """It is more than two words from the end of a long name."""


def _list_words(text: str) -> list[str]:
    """Return the words without diacritics, and with short forms such as “bc” spelt out."""
    words = re.findall(r"[^\W\d]+", fold_text(text))
    return " ".join(x if is_syllable(x) else standardize_words(x) for x in words).split()


def _list_terms(text: str) -> dict[str, float]:
    words = _list_words(text)
    return {
        **{word: _WORD_WEIGHT for word in words if word not in _GENERIC},
        **{
            " ".join(pair): 1 if _GENERIC.isdisjoint(pair) else _HALF_GENERIC
            for pair in pairwise(words)
            if not _GENERIC.issuperset(pair)
        },
    }


@lru_cache(maxsize=32)
def _index_names(names: Names) -> list[dict[str, float]]:
    """Weigh the terms of each name and of its details by how few of the names have them."""
    terms = [
        {**{x: w * _DETAIL_WEIGHT for x, w in _list_terms(details).items()}, **_list_terms(name)}
        for name, details in names
    ]
    spread = Counter(term for held in terms for term in held)
    most = math.log(1 + len(names))
    return [
        {x: weight * math.log(1 + len(names) / spread[x]) / most for x, weight in held.items()}
        for held in terms
    ]


@lru_cache(maxsize=4096)
def _write_initials(name: str) -> str:
    """Return a name's initials, followed by the abbreviations that it has itself."""
    words = _list_words(name)
    initials = "".join(word[0] for word in words if word != "va")
    return " ".join([initials, *(word for word in words if _may_be_initials(word))])


def _abbreviates_name(word: str, name: str) -> bool:
    """Say whether a word is short for a name: “attp” for “VSATTP”, but not “was” for “Waste”."""
    initials, _, own = _write_initials(name).partition(" ")
    if word in _EVERYDAY_ENGLISH:
        return not {word, f"{word}s", f"{word}es"}.isdisjoint(own.split())
    if word in initials or f" {word}" in f" {own}":
        return True
    # In an English phrase in capitals, every word looks like an abbreviation.
    is_english_in_capitals = name.isascii() and name.isupper() and " " in name
    return word in own and word.upper() in name and not is_english_in_capitals


def _may_be_initials(word: str) -> bool:
    return len(word) >= SHORTEST_INITIALS and not is_syllable(word) and word not in _ENGLISH_LINKS


def rank_names(text: str, names: Names) -> list[tuple[float, int]]:
    """Score names against a text; return the best first, each with its index."""
    terms = _list_terms(text)
    short = [*filter(_may_be_initials, _list_words(text))]
    scores = [
        sum(held.get(term, 0) for term in terms)
        + BY_INITIALS * any(_abbreviates_name(word, name) for word in short)
        for (name, _), held in zip(names, _index_names(names), strict=True)
    ]
    return sorted(((score, n) for n, score in enumerate(scores)), key=lambda pair: -pair[0])


def choose_among(ranked: Sequence[tuple[float, int]], least: float) -> list[int]:
    """Return the one that leads, or the few that come close to each other; none below `least`."""
    close = [n for score, n in ranked if score >= least and score * LEAD > ranked[0][0]]
    return close[:_OFFERED]


def _list_names(items: Sequence[Item]) -> Names:
    """Return the names, without a rule in brackets, and with the faults that they count."""
    return tuple(
        (
            item.name_vi.partition(" (")[0],
            " ".join([item.name_en.partition(" (")[0], *(x.vi for x in item.counted)]),
        )
        for item in items
    )


def guess_item(text: str, items: Sequence[Item]) -> Item | None:
    """Return the one item whose words are scattered over a text: “họp khối vắng 1 buổi”."""
    fitting = choose_among(rank_names(text, _list_names(items)), 2 * _WORD_WEIGHT)
    return items[fitting[0]] if len(fitting) == 1 else None


def find_short_name(
    text: str, start: int, items: Sequence[Item], earlier: Sequence[Item]
) -> ItemName | None:
    """Return the first word from `start` that is no usual one, if only one item has it: “dược”.

    That is weak evidence, so a word of the `earlier` items, which a text goes on about, is none.
    """
    spell: Callable[[str], str] = fold_text if text.isascii() else str.lower
    phrase = _PHRASE.match(text, start)
    tokens = _WORD.finditer(text, start, phrase.end() if phrase else start)
    first = next((token for token in tokens if not _is_filler(token[0].lower())), None)
    if first is None or any(_has_word(" ".join(list_names(x)), first[0], spell) for x in earlier):
        return None
    names = map(" ".join, _list_names(items))
    fitting = [x for x in zip(items, names, strict=True) if _has_word(x[1], first[0], spell)]
    if len(fitting) != 1:
        return None
    (item, name) = fitting[0]
    stop = first.end()
    for token in takewhile(lambda x: _has_word(name, x[0], spell) and not _is_usual(x[0]), tokens):
        stop = token.end()
    return ItemName(first.start(), stop, (item,), is_clear=False)


def _is_filler(word: str) -> bool:
    """Say whether any answer may have a word. Diacritics tell “dược” from “được”."""
    if fold_text(word) in _GENERIC:
        return _is_generic(word)
    return _is_usual(word) and not FAULT.fullmatch(fold_text(word))


def _is_generic(word: str) -> bool:
    return word in _GENERIC or word in _GENERIC_AS_SPELT.split()


def _has_word(name: str, word: str, spell: Callable[[str], str]) -> bool:
    """Say whether a name has a word, or both halves of its initials: “tngt”."""
    if word.isascii() and not is_syllable(short := word.lower()) and len(short) > SHORTEST_INITIALS:
        return all(half in _write_initials(name) for half in (short[:2], short[2:]))
    return word.lower() in _WORD.findall(spell(name))


def has_negation(text: str) -> bool:
    """Say whether a text has a “không” or a “chưa”, however it is spelt."""
    return bool(NEGATION.search(standardize_words(fold_text(text))))


def list_rival_items(text: str, shown: Item, items: Sequence[Item]) -> list[Item]:
    """Return the items whose words begin a text that has no word of the `shown` one.

    That is too little to name them, and too much to pass over: “tiêm được 1470 cháu”. So is a
    name beside a figure further on: “được giao 20 tỷ, đã giải ngân 17 tỷ”.
    """
    return _list_opening_items(text, shown, items) or _list_measured_items(text, shown, items)


def _list_measured_items(text: str, shown: Item, items: Sequence[Item]) -> list[Item]:
    names = find_item_names(text, items)
    if text[:1].isdigit() or any(shown in name.items for name in names):
        return []
    for start, stop, named, is_clear in names:
        is_measured = re.match(" [0-9]", text[stop:]) and not _is_usual(text[start:stop])
        is_counted = shown.tiers and named[0].counted and re.search("[0-9] ", text[:start][-2:])
        if is_clear and len(named) <= 1 and (is_measured or is_counted):
            return [*named]
    return []


def _list_opening_items(text: str, shown: Item, items: Sequence[Item]) -> list[Item]:
    spell = fold_text if text.isascii() else str.lower
    opening = re.findall(r"\w+", re.split(r"[0-9,;]", spell(text))[0])
    own = _list_words(" ".join(list_names(shown)))
    if not opening or {*_list_words(text)}.intersection(own) - USUAL_WORDS - _GENERIC:
        return []
    length = _USUAL_RUN if fold_text(opening[0]) in USUAL_WORDS | _GENERIC else 1
    phrase = " ".join(opening[:length])
    if len(opening) < length or fold_text(phrase) in " ".join(own):
        return []
    rivals = [
        item
        for item, names in zip(items, _list_names(items), strict=True)
        if re.search(rf"\b{phrase}\b", spell(" ".join(names)))
    ]
    return rivals if len(rivals) < _OFFERED else []


def find_item_names(text: str, items: Sequence[Item]) -> list[ItemName]:
    """Return the stretches of a text that name items, in their order."""
    names = _list_names(items)
    stretches: list[tuple[int, int, list[int]]] = []
    for start, stop in _list_known_phrases(text, names):
        fitting = choose_among(rank_names(text[start:stop], names), HINTED)
        if (
            stretches
            and _GAP.fullmatch(text, stretches[-1][1], start)
            and not has_negation(text[stretches[-1][1] : start])
            and not _is_usual(text[start:stop])
        ):
            first, _, earlier = stretches[-1]
            if shared := [index for index in earlier if index in fitting]:
                stretches[-1] = (first, stop, shared)
                continue
        if fitting:
            stretches.append((start, stop, fitting))
    return [
        ItemName(
            start,
            stop,
            tuple(items[index] for index in fitting),
            any(_is_clear(text[start:stop], names[index][0]) for index in fitting),
        )
        for start, stop, fitting in stretches
    ]


def _is_usual(phrase: str) -> bool:
    """Say whether words after a name are likelier its answer: “tuyển quân hoàn thành”."""
    return USUAL_WORDS.issuperset(_list_words(phrase))


def _is_clear(phrase: str, name: str) -> bool:
    words = tuple(_list_words(phrase))
    match words:
        case first, second:
            return (first, second) in pairwise(_list_words(name)[:_HEAD_WORDS])
    return True


def is_common_term(phrase: str, item: Item) -> bool:
    """Say whether words of an item's name are one term that other matters have too: “bảo hiểm”.

    Its whole name and an abbreviation are more than that.
    """
    words = _list_words(phrase)
    names = [name.partition(" (")[0] for name in (item.name_vi, item.name_en)]
    if words in map(_list_words, names):
        return False
    telling = [word for word in _WORD.findall(phrase.lower()) if not _is_generic(word)]
    match telling:
        case [word] if _may_be_initials(fold_text(word)):
            return any(_has_plain_word(name, word) for name in names)
        case [*syllables] if all(is_syllable(fold_text(word)) for word in syllables):
            return len(syllables) <= _TERM_SYLLABLES
    return False


def _has_plain_word(name: str, word: str) -> bool:
    """Say whether a name has a word that is no abbreviation: “insurance”, but not “OCOP”."""
    is_abbreviation = word.upper() in name and not name.isupper()
    return word in _WORD.findall(name.lower()) and not is_abbreviation


def _list_known_phrases(text: str, names: Names) -> Iterator[tuple[int, int]]:
    """Yield the start and the end of each unbroken run of the names' pairs and initials."""
    known = set[str]().union(*_index_names(names))
    tokens = [*re.finditer(r"\w+", text)]
    initials = " ".join(_write_initials(name) for name, _ in names)
    spans = [
        (first.start(), second.end())
        for first, second in pairwise(tokens)
        if fold_text(f"{first[0]} {second[0]}") in known
    ]
    spans += [
        token.span()
        for token in tokens
        if token[0].isalpha() and _may_be_initials(spelt := " ".join(_list_words(token[0])))
        if spelt in known or spelt in initials
    ]
    run: tuple[int, int] | None = None
    for start, stop in sorted(spans):
        if run and start > run[1] and (text[run[1] : start] != " " or _is_usual(text[start:stop])):
            yield run
            run = None
        run = (run[0], max(run[1], stop)) if run else (start, stop)
    if run:
        yield run
