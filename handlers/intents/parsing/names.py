"""Find the units that a request names."""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import lru_cache

from handlers.intents.parsing.name_parts import NamePart, Names, map_name_parts
from handlers.toolkit.grammar.examples import UNIT
from handlers.toolkit.grammar.normalization import split_words
from handlers.toolkit.grammar.sentence import Sentence
from models.criteria.rules.item_names import SHORTEST_INITIALS
from models.people.queries.members import MemberUnit
from models.shared.text import fold_text, is_syllable

STRANGER = "xstranger"
"""The word that stands for the name of a body that is not in the cluster, or fits several."""
OFFICE_HOLDER = "(?:cụm|khối) (?:trưởng|phó)|thư ký"

_KIND_OF_BODY = re.compile(
    r"^(?:(?:chi cuc|tong cuc|cuc|so|ban|phong|hoi|tinh|thanh pho|ubnd|uy ban nhan dan|uy ban"
    r"|xa|phuong|truong|trung tam|vu) )+"
)
_ORDINARY = (
    r"(?<!cục )(?<!bên )(?<!sở )(?:thống kê (?:giúp|xem|số|các|tình|danh|lại|những|tiến)"
    r"|quản lý (?:người|tài|đại|đơn)|kế hoạch (?:năm|công|hoạt|của|thi|dự)|thuê)"
)
"""Phrases that begin like a unit's name, and are none."""
_AFTER_NAME = (
    "nộp|đã|chưa|đến|tới|thêm|được|và|với|thì|có|xếp|đứng|gửi|bao|mấy|sao|vì|đi|họp|làm|sẽ|cũng|nhé"
)
_OTHER_BODY = (
    r"(?:sở|chi cục|cục|công an|tòa án|bưu điện|điện lực|viện kiểm)"
    r"(?! (?:trưởng|phó|nào|vừa|mới|gì|đó|này|mình|tôi|em|ta|anh|chị|cô|chú)(?!\S))"
    rf"(?: (?!(?:{_AFTER_NAME})(?!\S)|x)[^\W\d]+){{1,4}}"
)
LONGEST_NAME = 12


def mark_units(sentence: Sentence, units: Sequence[MemberUnit]) -> Sentence:
    """Put a slot with the unit's id in place of each name, and mark the names of strangers."""
    names = _list_names(units)
    owners = _map_aliases(names)
    parts = map_name_parts(names)
    ordinary = sentence.find(_ORDINARY)
    skipped = sentence.locate(ordinary)[0] if ordinary and ordinary[0] != "thue" else -1
    bare = _drop_possessives(sentence, names)
    words = fold_text(bare.line).split()
    spans = []
    start = 0
    while start < len(words):
        stop, unit_id = _match_name(bare, words, start, owners)
        unit_ids: tuple[int, ...] = (unit_id,) if unit_id else ()
        end, named_by_part = _match_part(bare, start, parts)
        if named_by_part and (end > stop or not unit_id):
            stop = end
            unit_ids = named_by_part
        if unit_ids and start != skipped:
            spans.append((start, stop, unit_ids))
        start = stop
    for start, stop, unit_ids in reversed(spans):
        if len(unit_ids) > 1:
            sentence = sentence.merge(start, stop, STRANGER, sentence.cut(start, stop).typed)
        else:
            sentence = sentence.merge(start, stop, UNIT, unit_ids[0])
    named = sentence.mark(
        f"(?:chi cục|cục|sở) {UNIT}", UNIT, lambda x: sentence.extract(x).list_values(UNIT)[0]
    )
    return named.mark(_OTHER_BODY, STRANGER, lambda match: _read_stranger(named.extract(match)))


def list_namesakes(name: str, units: Sequence[MemberUnit]) -> tuple[int, ...]:
    """Return the ids of the units that a part of a name fits."""
    part = map_name_parts(_list_names(units)).get(" ".join(fold_text(name).split()))
    return part.unit_ids if part else ()


def _list_names(units: Sequence[MemberUnit]) -> Names:
    return tuple((unit.unit_id, unit.name, unit.short_name) for unit in units)


def _drop_possessives(sentence: Sentence, names: Names) -> Sentence:
    """Read “Hilltop's” as “Hilltop”, unless a unit is called so, like “St Mary's”."""
    tokens = list(sentence.tokens)
    for index, token in enumerate(tokens):
        typed = sentence.text[token.start : token.end]
        stem = re.sub("['’]s$", "", typed)
        if stem == typed or token.value is not None:
            continue
        in_names = {word for _, *both in names for name in both for word in split_words(name)}
        if in_names.isdisjoint(split_words(typed)):
            tokens[index] = token._replace(word=stem.lower(), end=token.start + len(stem))
    return replace(sentence, tokens=tuple(tokens))


def _match_part(
    sentence: Sentence, start: int, parts: dict[str, NamePart]
) -> tuple[int, tuple[int, ...]]:
    """Return the end of the longest part of a name that begins at a word, and its units."""
    # As typed, because “Chi” and “Lí” in a name are no regional words.
    tokens = sentence.tokens[start : start + LONGEST_NAME]
    typed = [sentence.text[token.start : token.end] for token in tokens]
    folded = fold_text(" ".join(typed)).split()
    for length in range(len(tokens), 0, -1):
        part = parts.get(" ".join(folded[:length]))
        if part and part.is_meant_by(" ".join(typed[:length]), begins_text=not start):
            return start + length, part.unit_ids
    return start, ()


def _read_stranger(name: Sentence) -> str | None:
    """Return a body's name, unless it begins with a bare “so”, which is mostly “số”."""
    is_spelt_out = len({token.start for token in name.tokens}) < len(name.tokens)
    return None if is_spelt_out or name.typed.startswith("so ") else name.typed


def _match_name(
    sentence: Sentence, words: list[str], start: int, owners: dict[str, int]
) -> tuple[int, int]:
    """Return the end of the longest name that begins at a word, and its unit or 0."""
    for stop in range(min(start + LONGEST_NAME, len(words)), start, -1):
        if unit_id := owners.get(" ".join(words[start:stop])):
            return stop, unit_id
    # Initials such as “TK” are also short forms of ordinary words, and have been spelt out.
    token = sentence.tokens[start]
    typed = sentence.text[token.start : token.end]
    stop = start + sum(other.start == token.start for other in sentence.tokens[start : start + 4])
    may_be_initials = typed.isupper() or (
        fold_text(typed) == token.word and not is_syllable(token.word)
    )
    return stop, owners.get(f"{fold_text(typed)}.", 0) if may_be_initials else 0


@lru_cache(maxsize=64)
def _map_aliases(units: Names) -> dict[str, int]:
    """Map each alias that only one unit has to that unit; two initials end with a full stop."""
    shared = {key for key, part in map_name_parts(units).items() if len(part.unit_ids) > 1}
    aliases = {
        unit_id: _list_aliases(name, short_name) | (_list_nicknames(short_name) - shared)
        for unit_id, name, short_name in units
    }
    for part in map_name_parts(units).values():
        for unit_id in part.unit_ids:
            aliases[unit_id] |= _abbreviate_proper_name(part.words)
    owners = Counter(alias for unit_aliases in aliases.values() for alias in unit_aliases)
    return {alias: unit for unit, names in aliases.items() for alias in names if owners[alias] == 1}


def _abbreviate_proper_name(words: Sequence[str]) -> set[str]:
    """Return “cva.” for Chu Văn An, and also “ng trai” for Nguyễn Trãi."""
    if not (len(words) > 1 and all(word.istitle() for word in words)):
        return set()
    initials = fold_text("".join(word[0] for word in words))
    aliases = {f"{initials}."} - {"tp."}  # that is “thành phố”
    if words[0] == "Nguyễn":
        aliases.add(" ".join(split_words(" ".join(("ng", *words[1:])))))
    return aliases


def _list_nicknames(short_name: str) -> set[str]:
    """Return “hq.” for Hải quan, and “thi truong” for Quản lý thị trường."""
    words = _KIND_OF_BODY.sub("", " ".join(split_words(short_name))).split()
    # An abbreviation is not shortened again: “bs” is a doctor, and not BV Sản Nhi.
    has_initials = len(words) > 1 and is_syllable(words[0])
    initials = {f"{words[0][0]}{words[1][0]}."} if has_initials else set()
    ending = words[2:]
    return initials | ({" ".join(ending)} - {"nha nuoc", "xa hoi"} if len(ending) > 1 else set())


@lru_cache(maxsize=1024)
def _list_aliases(*names: str) -> frozenset[str]:
    return frozenset(alias for name in names for alias in _shorten(" ".join(split_words(name))))


def _shorten(name: str) -> Iterator[str]:
    """Yield “cuc bao hiem xa hoi tinh”, “bao hiem”, “bhxh” and the like."""
    core = _KIND_OF_BODY.sub("", name)
    for words in (name.split(), core.split()):
        for length in range(1, len(words) + 1):
            if length > 1 or words[length : length + 1] in ([], ["tinh"]):
                yield " ".join(words[:length])
            if length >= SHORTEST_INITIALS:
                yield "".join(word[0] for word in words[:length])
