"""Read units with their totals: “BHXH 925, Ngoại vụ 920, nhận 29/6”.

A text is read whole or not at all, so that no total slips to a neighbouring name.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date
from itertools import groupby, zip_longest
from unicodedata import normalize

from handlers.intents.parsing.names import STRANGER, list_namesakes, mark_units
from handlers.toolkit.grammar.dates_and_times import DAY
from handlers.toolkit.grammar.examples import UNIT
from handlers.toolkit.grammar.sentence import Sentence, Token
from models.people.queries.members import MemberUnit
from models.scoring.refusals import (
    NameFitsNone,
    NameFitsSeveral,
    OneDayNeeded,
    OneTotalNeeded,
    TotalsNeeded,
    UnitNamedTwice,
)
from models.shared.dates import parse_past_day
from models.shared.grammar.vocabulary import ENDING
from models.shared.points import strip_hidden_characters

_LINE_NUMBER = re.compile(r"^ *[0-9]{1,2}[.)] +(?=[^\W\d])", re.MULTILINE)
_DAY_RECEIVED = (
    r"(?:(?:ngày )?(?:nhận|nộp|gửi|received)(?: :| on| vào| từ)? "
    r"|(?=ngày |hôm |[0-9]{1,2}/[0-9]{1,2}(?![0-9])))"
    rf"(?P<day>[^\s,;:]+(?: (?!{UNIT})[^\s,;:]+){{0,5}})"
)
_NAME = f"(?:{UNIT}|{STRANGER})"
_POINTS = "điểm|đ|points?"
_AFTER_TOTAL = f"(?<=[0-9] )(?:(?:{_POINTS})(?: và| and)?|và|and)"
_BEFORE_TOTAL = "(?:(?:tổng|điểm|là|được|thành) ){0,3}(?:tổng|điểm|là|được|thành)(?= [0-9])"
_WRONG_TOTAL = "(?:chứ )?không phải(?: là)? [0-9][0-9.,]*"
_LEADING = "và|and|còn|à|nhầm|sửa|lại|nhập|thay|cho|điểm|đơn vị|bên|xã|phường|trường|phòng|ban"
_BEFORE_NAME = f"(?:(?:{_LEADING}) ){{0,3}}(?:{_LEADING})(?= {_NAME})"
_PAIR = f"{_NAME}(?: [,:])? [0-9][0-9.,]*(?: (?:{_POINTS}))?(?:$| [,;]| và| {_NAME})"


@dataclass(frozen=True, slots=True)
class UnitTotal:
    """A unit's total as it was typed, and the day of its receipt if that was given."""

    unit_id: int
    figure: str
    day: date | None


def parse_unit_totals(text: str, units: Sequence[MemberUnit], today: date) -> list[UnitTotal]:
    """Pair each name with the figure behind it. A single day is that of all units in the text.

    Raises TotalsNeeded, NameFitsNone, NameFitsSeveral, OneTotalNeeded, UnitNamedTwice,
    OneDayNeeded, and what `parse_past_day` raises.
    """
    sentence = _drop_fillers(_mark_days(_mark_names(text, units), today))
    pairs = _split_pairs(sentence.drop(DAY))
    unit_ids: list[int] = []
    for name, figure in pairs:
        unit_id = _identify_unit(name, units)
        if len(figure.tokens) != 1:
            raise OneTotalNeeded(strip_hidden_characters(f"{name.typed} {figure.typed}".strip()))
        _refuse_figure_in_name(name, figure, unit_id, units)
        if unit_id in unit_ids:
            raise UnitNamedTwice(strip_hidden_characters(name.typed))
        unit_ids.append(unit_id)

    figures = [figure.typed for _, figure in pairs]
    days = _list_days(sentence, pairs)
    return [UnitTotal(*total) for total in zip(unit_ids, figures, days, strict=True)]


def find_lone_day(text: str, today: date) -> date | None:
    """Return the day of a text that says nothing else: “nhận 29/6”. Raises Refusal."""
    sentence = Sentence.read(text).drop(ENDING)
    if not sentence.find(f"^{_DAY_RECEIVED}$"):
        return None
    days: list[date] = _mark_days(sentence, today).list_values(DAY)
    [day] = days
    return day


def find_lone_unit(text: str, units: Sequence[MemberUnit]) -> int | None:
    """Return the id of the unit whose name is the whole text."""
    sentence = _drop_fillers(_mark_names(text, units))
    words = [token.word for token in sentence.tokens]
    return sentence.tokens[0].value if words == [UNIT] else None


def resembles_unit_totals(text: str, units: Sequence[MemberUnit]) -> bool:
    """Say whether a text that could not be read was probably meant as units with their totals."""
    return bool(_mark_names(text, units).find(_PAIR))


def _mark_names(text: str, units: Sequence[MemberUnit]) -> Sentence:
    """Mark the units. A figure alone names none, although “10” is short for “Phường 10”."""
    # Without the spaces, “Phường 1:925” would hold one figure.
    plain = Sentence.read(re.sub(" ?[:=] ?", " : ", _LINE_NUMBER.sub("", text)))
    tokens: list[Token] = []
    for token in mark_units(plain, units).tokens:
        if token.value is None or any(map(str.isalpha, plain.text[token.start : token.end])):
            tokens.append(token)
        else:
            tokens += (x for x in plain.tokens if token.start <= x.start < token.end)
    return replace(plain, tokens=tuple(tokens)).drop(f"(?:{ENDING})(?=(?: ;)?$)")


def _mark_days(sentence: Sentence, today: date) -> Sentence:
    def read_day(match: re.Match[str]) -> date:
        # A day just ahead is a slip, and must not become last year's, when the sheet was in time.
        return parse_past_day(sentence.extract(match, "day").typed, today, months_back=6)

    return sentence.mark(_DAY_RECEIVED, DAY, read_day)


def _drop_fillers(sentence: Sentence) -> Sentence:
    sentence = sentence.drop(_WRONG_TOTAL)
    return sentence.drop(_AFTER_TOTAL).drop("[,;:]").drop(_BEFORE_TOTAL).drop(_BEFORE_NAME)


def _split_pairs(sentence: Sentence) -> list[tuple[Sentence, Sentence]]:
    """Return each run of words with the run of figures behind it, which may be empty."""
    if not sentence.tokens or _is_figure(sentence.tokens[0]):
        raise TotalsNeeded
    runs = [replace(sentence, tokens=tuple(run)) for _, run in groupby(sentence.tokens, _is_figure)]
    return list(zip_longest(runs[::2], runs[1::2], fillvalue=sentence.cut(0, 0)))


def _is_figure(token: Token) -> bool:
    return token.word[0].isdecimal()


def _identify_unit(name: Sentence, units: Sequence[MemberUnit]) -> int:
    """Return the one unit that all these words name."""
    words = [token.word for token in name.tokens]
    if words == [UNIT]:
        return int(name.tokens[0].value)

    # Only the diacritics tell Đông Sơn from Đồng Sơn, and some names have a comma.
    spelling = _spell(name.typed)
    exact = [x.unit_id for x in units if spelling in (_spell(x.name), _spell(x.short_name))]
    if len(exact) == 1:
        return exact[0]
    if set(words) == {UNIT}:
        raise OneTotalNeeded(strip_hidden_characters(name.cut(0, 1).typed))
    if "\n" not in name.typed and (unit_id := find_lone_unit(spelling, units)):
        return unit_id

    shown = strip_hidden_characters(" ".join(name.typed.split()))
    namesakes = exact or list_namesakes(name.typed, units)
    if len(namesakes) > 1:
        raise NameFitsSeveral(shown, "; ".join(x.name for x in units if x.unit_id in namesakes))
    raise NameFitsNone(shown)


def _refuse_figure_in_name(
    name: Sentence, figure: Sentence, unit_id: int, units: Sequence[MemberUnit]
) -> None:
    """Refuse “Hậu Lộc 2,95” if there is a Hậu Lộc 2 too, whose total may be 95."""
    typed = name.text[name.tokens[0].start : figure.tokens[0].end]
    before_decimals = re.sub("[,.][0-9][0-9.,]*$", "", typed)
    other_id = find_lone_unit(before_decimals, units)
    if other_id not in (None, unit_id):
        names = "; ".join(x.name for x in units if x.unit_id in (unit_id, other_id))
        raise NameFitsSeveral(strip_hidden_characters(typed), names)


def _spell(name: str) -> str:
    return " ".join(re.findall(r"\w+", normalize("NFC", name).casefold()))


def _list_days(sentence: Sentence, pairs: Sequence[tuple[Sentence, Sentence]]) -> list[date | None]:
    """Return each pair's day: the text's only one, or else the one that follows its name."""
    days = sentence.list_values(DAY)
    if len(days) <= 1:
        return (days or [None]) * len(pairs)

    names = {name.tokens[0] for name, _ in pairs}
    is_day = [token.word == DAY for token in sentence.tokens if token.word == DAY or token in names]
    if is_day != [False, True] * len(pairs):
        raise OneDayNeeded
    return days
