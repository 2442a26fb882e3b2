"""Read which units get which honours: “Y tế bằng khen”, or “Cờ thi đua: Tài chính, Nội vụ”."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import groupby
from typing import NamedTuple

from handlers.intents.parsing.names import STRANGER, mark_units
from handlers.toolkit.grammar.examples import UNIT
from handlers.toolkit.grammar.sentence import Sentence, Token
from handlers.write_up.readers import Members
from models.honours.rules.honour_plan import NAME_AT_MOST
from models.shared.grammar.vocabulary import ENDING, OPENING
from models.shared.text import clean_line, fold_text
from models.voting.refusals import HonourNameNeeded, HonoursNotRead

REST = 0
"""Stands for all units that she has not named."""

_REST = "(?:(?:các )?đơn vị )?còn lại|the rest"
_KINDS = (
    "cờ|bằng khen|bk|giấy khen|danh hiệu|huân chương|huy chương|kỷ niệm chương|tập thể"
    "|flag|certificate"
)
_NO_HONOUR = "^(?:không|bỏ|thôi|no|none)(?: (?:có|cờ|được|bằng|khen|thưởng|gì|honour))*$"
_ADDING = "thêm|also"
_FILLERS = f"[,:]|{OPENING}|{ENDING}|{_ADDING}|cho|được|tặng|đề nghị|là|và|đều|gồm|gets?|and|for"
_BEFORE_NAME_PART = ("của", "cua", "bộ", "bo", "trưởng", "ngành", "thể", "chương")
"""After these words a unit's name belongs to an honour's: “Bằng khen của Bộ Tài chính”."""
_LIST_MARK = re.compile(r"^\s*(?:[0-9]{1,2}[.)]|[-•*+–])\s+")


class KnownHonour(NamedTuple):
    """An honour that a few of its words may stand for."""

    name: str
    english: str
    is_usual: bool
    """The cluster gives it out, so it is meant where others fit too."""


class TypedHonours(NamedTuple):
    """The names of each unit's honours, by its id or REST; a unit may have none."""

    by_unit: dict[int, tuple[str, ...]]
    is_addition: bool
    """The units keep what they have: “Y tế thêm cờ”."""


def read_honours(text: str, members: Members, known: Sequence[KnownHonour]) -> TypedHonours:
    """Read units with their honours, line by line. Raises HonoursNotRead, HonourNameNeeded."""
    by_unit: dict[int, tuple[str, ...]] = {}
    known = list(known)
    for line in filter(str.strip, re.split("[;\n]", text)):
        for unit_ids, words in _pair_units_with_words(_mark_recipients(line, members)):
            names = _read_names(words, known, is_set_off=":" in line)
            known += [KnownHonour(name, "", is_usual=True) for name in names]
            for unit_id in unit_ids:
                by_unit[unit_id] = tuple(dict.fromkeys((*by_unit.get(unit_id, ()), *names)))
    if not by_unit:
        raise HonoursNotRead
    return TypedHonours(by_unit, bool(Sentence.read(text).find(_ADDING)))


def read_honour_names(text: str, members: Members, known: Sequence[KnownHonour]) -> list[str]:
    """Read honours that are named without any unit. Raises HonoursNotRead, HonourNameNeeded."""
    lines = [_mark_recipients(line, members) for line in re.split("[;\n]", text) if line.strip()]
    if any(line.find(UNIT) for line in lines):
        raise HonoursNotRead
    names = [name for line in lines for name in _read_names(line, known, is_set_off=False)]
    if not names:
        raise HonoursNotRead
    return names


def _mark_recipients(line: str, members: Members) -> Sentence:
    """Put a slot in place of each unit that is not part of an honour's name."""
    plain = Sentence.read(_LIST_MARK.sub("", line))
    marked = mark_units(plain, members).mark(_REST, UNIT, lambda _match: REST)
    tokens: list[Token] = []
    for token in marked.tokens:
        is_in_name = bool(tokens) and tokens[-1].word in _BEFORE_NAME_PART
        if token.word in (UNIT, STRANGER) and is_in_name:
            tokens += [word for word in plain.tokens if token.start <= word.start < token.end]
        elif token.word == STRANGER:
            raise HonoursNotRead
        else:
            tokens.append(token)
    return replace(marked, tokens=tuple(tokens))


def _pair_units_with_words(line: Sentence) -> Iterator[tuple[list[int], Sentence]]:
    """Pair each run of units with the words after it, or in each case with those before it."""
    runs: list[list[int] | Sentence] = []
    for is_unit, tokens in groupby(line.tokens, key=lambda token: token.word == UNIT):
        run = replace(line, tokens=tuple(tokens))
        if is_unit and runs and isinstance(runs[-1], list):
            runs[-1] += run.list_values(UNIT)
        elif is_unit:
            runs.append(run.list_values(UNIT))
        elif run.drop(_FILLERS).tokens:
            runs.append(run)

    units = [run for run in runs if isinstance(run, list)]
    words = [run for run in runs if isinstance(run, Sentence)]
    if len(units) != len(words):
        raise HonoursNotRead
    return zip(units, words, strict=True)


def _read_names(words: Sentence, known: Sequence[KnownHonour], *, is_set_off: bool) -> list[str]:
    """Read “cờ và bằng khen”, or “không”. A name that `is_set_off` by a colon may be any."""
    if _strip_fillers(words).find(_NO_HONOUR):
        return []
    parts = words.split(f"(?:,|và|and)(?= (?:{_KINDS})(?!\\S))")
    stripped = [_strip_fillers(part) for part in parts]
    return [_read_name(part, known, is_set_off=is_set_off) for part in stripped if part.tokens]


def _strip_fillers(words: Sentence) -> Sentence:
    """Drop the fillers before and after a name, and keep those within it."""
    meant = words.drop(_FILLERS).tokens
    if not meant:
        return words.cut(0, 0)
    return words.cut(words.tokens.index(meant[0]), words.tokens.index(meant[-1]) + 1)


def _read_name(words: Sentence, known: Sequence[KnownHonour], *, is_set_off: bool) -> str:
    typed = words.typed
    # Folded, “có” (yes) reads like “cờ” (flag).
    has_kind = words.find(f"^(?:{_KINDS})") and not typed.lower().startswith("có")
    is_free_name = is_set_off and len(words.tokens) > 1 and not words.find(r"\?|\S*[0-9]\S*|không")
    wanted = _list_words(re.sub(r"(?i)\bbk\b", "bằng khen", typed))
    if same := [honour for honour in known if wanted == _list_words(honour.name)]:
        return same[0].name
    if not (has_kind or is_free_name):
        raise HonoursNotRead

    fitting = [honour for honour in known if wanted <= _list_words(honour.name, honour.english)]
    names = {honour.name for honour in fitting if honour.is_usual} or {x.name for x in fitting}
    if len(names) > 1:
        raise HonourNameNeeded(typed)
    return names.pop() if names else clean_line(typed[0].upper() + typed[1:], NAME_AT_MOST)


def _list_words(*texts: str) -> set[str]:
    return {*re.findall(r"\w+", fold_text(" ".join(texts)))}
