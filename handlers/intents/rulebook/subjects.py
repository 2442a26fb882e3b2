"""Find the item, heading or article that a sentence speaks of.

A subject is an item's number, or a heading's with a minus sign.
"""

import re
from collections.abc import Sequence
from functools import lru_cache

from handlers.intents.facts import Facts
from handlers.toolkit.grammar.examples import ITEM
from handlers.toolkit.grammar.normalization import split_words
from handlers.toolkit.grammar.sentence import Sentence
from models.criteria.rules.item_names import MENTIONED, Names, choose_among, rank_names
from models.criteria.rules.table import Group, walk_tree
from models.scoring.rules.clauses import read_clauses

_ALSO_CALLED = {
    r"grdp|gdp|tang truong": "tốc độ tăng tổng sản phẩm",
    r"par index": "cải cách hành chính",
    r"qp|antt": "quốc phòng an ninh trật tự",
    r"nsnn|thu noi(?! dia)": "thu ngân sách",
    r"dang bo|chi bo": "tổ chức đảng",
    r"don thu|khieu kien": "khiếu nại tố cáo",
    r"(?:vang|nghi|bo|khong du|khong di)(?: \w+){0,2} hop": "vắng mặt cuộc họp",
    r"bao cao (?:tre|muon)|(?:tre|muon|cham) bao cao": "báo cáo gửi chậm",
}
"""What people say, without diacritics, and what tables write for it."""


def list_headings(facts: Facts) -> list[Group]:
    """Return all headings of the table, in its order."""
    parts = facts.criteria.table.parts if facts.criteria else ()
    return [node for node in walk_tree(parts) if isinstance(node, Group)]


def find_by_code(facts: Facts, sentence: Sentence) -> int:
    """Return the subject whose code a sentence has, as in “II.3” or “phần II”; else 0."""
    part = sentence.find("(?:phần|mục|nhóm) ([ivx]{1,4}|[b-d])")
    code = next(iter(sentence.list_values(ITEM)), part[1] if part else "").lower()
    codes = [heading.code.lower() for heading in list_headings(facts)]
    if code in codes and not code.isdecimal():
        return -1 - codes.index(code)
    return facts.find_item(code) if code else 0


def rank_texts(sentence: Sentence, texts: Sequence[tuple[str, str]]) -> list[tuple[float, int]]:
    """Score texts, each a name with details, against a sentence; the best first, with indexes."""
    text = " ".join(
        word if value is None else sentence.text[start:end]
        for word, start, end, value in sentence.tokens
    )
    words = split_words(text)
    written = [
        name
        for words_said, name in _ALSO_CALLED.items()
        if re.search(rf"\b(?:{words_said})\b", " ".join(words))
    ]
    return rank_names(" ".join([*words, *written]), _spell_out(tuple(texts)))


@lru_cache(maxsize=32)
def _spell_out(texts: Names) -> Names:
    """Spell out short forms in the texts, as is done in a sentence."""
    return tuple((" ".join(split_words(name)), " ".join(split_words(x))) for name, x in texts)


def list_subjects(facts: Facts, sentence: Sentence, least: float, *, items_only: bool) -> list[int]:
    """Return the subject that a sentence names in words, or the few that it may name."""
    items = list(facts.criteria.items.values()) if facts.criteria else []
    headings = [] if items_only else list_headings(facts)
    texts = [
        *(
            (x.name_vi, " ; ".join([*(y.vi for y in x.violations), *(y.vi for y in x.tiers)]))
            for x in items
        ),
        *((heading.name_vi, "") for heading in headings),
    ]
    indexes = choose_among(rank_texts(sentence, texts), least)
    return [n + 1 if n < len(items) else len(items) - n - 1 for n in indexes]


def find_item_subject(facts: Facts, sentence: Sentence) -> int:
    """Return the number of the one item that a request names in words; else 0."""
    clauses = read_clauses(sentence.typed, facts.criteria) if facts.criteria else []
    if item := next((clause.item for clause in clauses if clause.name), None):
        return facts.find_item(item.code)
    subjects = list_subjects(facts, sentence, MENTIONED, items_only=True)
    return subjects[0] if len(subjects) == 1 else 0
