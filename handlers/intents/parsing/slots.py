"""Mark all that a sentence names: units, an item, a period, and times."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date

from handlers.intents.facts import Facts
from handlers.intents.parsing import names
from handlers.intents.parsing.periods import mark_periods
from handlers.toolkit.grammar.dates_and_times import mark_times
from handlers.toolkit.grammar.examples import ITEM, UNIT
from handlers.toolkit.grammar.sentence import Sentence
from models.criteria.rules.item_codes import find_item_code
from models.people.queries.members import MemberUnit
from models.shared.years import YearKind

THEM = "xthem"
"""The word that stands for units which were spoken of before: “họ”, “hai bên đó”."""
_THEM = (
    r"(?:(?:cả |mấy |các |những |chúng |hai |ba |bốn |[2-9] )*(?:đơn vị|bên|ông|anh|chỗ|nơi|cục"
    r"|sở|đứa)"
    r" (?:đó|đấy|ấy|này|kia|trên|còn lại))|(?<!giúp )họ(?! tên)|chúng nó|người ta|cả (?:hai"
    r"|2)(?: bên| đơn vị)?|them"
    r"(?! \S)"
)


def mark_slots(facts: Facts, text: str) -> Sentence:
    """Read a text, with a slot in place of everything that it names."""
    year_kind = facts.seat.year_kind if facts.seat else YearKind.CALENDAR
    return mark_names_and_times(text, facts.units, facts.turn.today, year_kind)


def exclude_leavers(facts: Facts, sentence: Sentence) -> Sentence:
    """Let a request name only today's members, and mark its sentence again accordingly.

    A name that fitted only a unit which has left becomes a stranger's.
    """
    facts.may_name_leavers = False
    if not (facts.leavers and sentence.tokens):
        return sentence

    start = sentence.tokens[0].start
    end = sentence.tokens[-1].end
    tokens = mark_slots(facts, sentence.text[:end]).tokens
    marked = replace(sentence, tokens=tuple(token for token in tokens if token.start >= start))
    for name in sentence.tokens:
        if name.word in (UNIT, names.STRANGER):
            marked = _mark_as_stranger(marked, name.start, name.end)
    return marked


def _mark_as_stranger(sentence: Sentence, start: int, end: int) -> Sentence:
    """Make a stranger's name of the words between two places of the text, unless one is a slot."""
    inside = [index for index, token in enumerate(sentence.tokens) if start <= token.start < end]
    if not inside or any(sentence.tokens[index].value is not None for index in inside):
        return sentence
    return sentence.merge(inside[0], inside[-1] + 1, names.STRANGER, sentence.text[start:end])


def mark_names_and_times(
    text: str, units: Sequence[MemberUnit], today: date, year_kind: YearKind = YearKind.CALENDAR
) -> Sentence:
    """Do what `mark_slots` does, for any units and on any day."""
    sentence = Sentence.read(text)
    if code := find_item_code(sentence.text):
        inside = [
            index
            for index, token in enumerate(sentence.tokens)
            if code.start() <= token.start < code.end()
        ]
        key = code[code.lastindex or 0]
        # “mục 2 phần II” is not the second item of the whole table.
        if key.isdecimal() and (part := sentence.find("phần ([ivx]{1,4})")):
            key = f"{part[1].upper()}.{key}"
        sentence = sentence.merge(inside[0], inside[-1] + 1, ITEM, key)
    sentence = names.mark_units(sentence, units)
    sentence = mark_periods(mark_times(sentence), today, year_kind)
    return sentence.mark(_THEM, THEM, str)
