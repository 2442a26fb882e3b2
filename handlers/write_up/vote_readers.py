"""Read who stood for an office, how a matter was decided, and the figures of a vote."""

import re
from collections.abc import Iterator, Mapping, Sequence
from itertools import groupby
from typing import NamedTuple

from handlers.intents.parsing.names import mark_units
from handlers.intents.parsing.sentence_types import is_question
from handlers.intents.parsing.unit_lists import HANDS, NAMES_ONLY, Listed
from handlers.toolkit.grammar.examples import UNIT
from handlers.toolkit.grammar.sentence import Sentence, Token
from handlers.write_up.readers import COURTESIES, Members, read_unit_list
from models.shared.grammar.vocabulary import APPROVING, ENDING, OPENING, PLAIN_NO
from models.voting.refusals import NomineesNotRead, SlipsNotRead, TooManyVotes, UnitsNotRead
from models.voting.rules.motion import ABSTAIN, NO, YES
from models.voting.rules.paper_count_and_lots import BLANK, INVALID
from models.voting.rules.usual_motions import make_unit_option
from models.voting.rules.write_up import HallMatter, Way

Candidates = dict[int, int | None]
"""The ids of the units that stood for an office, each with its votes if they were given."""

_OFFICES = {
    HallMatter.HEAD: "(?:cụm |khối )?trưởng(?: cụm| khối)?|head",
    HallMatter.DEPUTY: "(?:cụm |khối )?phó(?: cụm| khối)?|deputy",
}
_WAYS = {
    Way.AGREED: "(?:thống nhất )?không biểu quyết|luân phiên|no vote|rotation",
    Way.SLIPS: "(?:bỏ )?phiếu (?:giấy|kín)|bỏ phiếu|(?:paper )?slips",
    Way.UNANIMOUS: (
        f"(?:giơ tay )?(?:(?:{APPROVING}) (?:hết|cả|100)|tất cả (?:{APPROVING}))|giơ tay nhất trí"
    ),
    Way.HANDS: "giơ tay(?: có ý kiến khác)?|hands",
}
_DECIDING = (
    "bầu|biểu quyết|phiếu|giơ tay|trúng cử|điểm|votes?|voted|voting|elect(?:ed|ion)?|slips|hands"
    "|points?"
)
_ROTATION = "(?:theo )?luân phiên|(?:by )?rotation"
_BESIDE_WAY = f"{COURTESIES}|biểu quyết(?= bằng| giơ)|bầu(?= bằng| giơ)|bằng|theo|by"
_BESIDE_NOMINEES = "[,:]|bầu|làm|là|chọn|đơn vị|năm 20[0-9]{2}|20[0-9]{2}|với|elected|is"
_BESIDE_FIGURES = f"{OPENING}|{ENDING}|phiếu|được|và|có|slips?|votes?|and"
_FIGURE = re.compile("([0-9]{1,3})(?:/[0-9]{1,3})?")
_OFFICE = "xoffice"
_MARK = "xmark"


class Nomination(NamedTuple):
    """What a text says of some offices."""

    candidates: Mapping[HallMatter, Candidates]
    ways: Mapping[HallMatter, Way]
    """The manners that it states."""


def mark_candidate(unit_id: int) -> str:
    """Return the mark of a hand or slip for this unit."""
    return make_unit_option(unit_id, "").key


def read_way(text: str) -> Way | None:
    """Read a text that only names a manner of deciding, such as “phiếu giấy”; else None."""
    sentence = Sentence.read(text).drop(_BESIDE_WAY)
    return next((way for way, words in _WAYS.items() if sentence.find(f"^(?:{words})$")), None)


def mentions_way(text: str) -> bool:
    """Say whether a text names a manner of deciding, whatever else it says."""
    return bool(Sentence.read(text).find("|".join(_WAYS.values())))


def tells_of_decision(text: str, *, counts_approval: bool) -> bool:
    """Say whether a text speaks of votes, elections or points, and asks for no information."""
    sentence = Sentence.read(text).drop("địa điểm|thời điểm")
    if is_question(sentence) or sentence.find("xem|show"):
        return False
    return bool(sentence.find(f"{_DECIDING}|{APPROVING}" if counts_approval else _DECIDING))


# -- nominees -------------------------------------------------------------------------------------


def read_nominees(text: str, offices: Sequence[HallMatter], members: Members) -> Nomination:
    """Read “trưởng Tư pháp 4, Nội vụ 3; phó Y tế”. A number after a unit is its votes.

    Unless the offices are named, they follow each other: by lines, or one unit for each. Raises
    NomineesNotRead.
    """
    sentence = mark_units(Sentence.read(text), members)
    is_rotation = bool(sentence.find(_ROTATION))
    ways = {}
    for office, words in _OFFICES.items():
        on_slips = f"(?:{words}) (?:: )?(?:{_WAYS[Way.SLIPS]})"
        if not is_rotation and sentence.find(on_slips):
            ways[office] = Way.SLIPS
            sentence = _put_slots(sentence, on_slips, _OFFICE, office)
        sentence = _put_slots(sentence, words, _OFFICE, office)
    sentence = sentence.drop(f"{_ROTATION}|{_BESIDE_NOMINEES}|{_BESIDE_FIGURES}")

    if sentence.find(_OFFICE):
        candidates = _read_named_offices(sentence)
    else:
        candidates = _read_offices_in_order(sentence, offices)
    if not candidates or not candidates.keys() <= {*offices}:
        raise NomineesNotRead
    return Nomination(candidates, dict.fromkeys(candidates, Way.AGREED) if is_rotation else ways)


def _read_named_offices(sentence: Sentence) -> dict[HallMatter, Candidates]:
    """Give each office the units after its name, or in each case those before it."""
    tokens = sentence.drop(";").tokens
    runs = [[*run] for _, run in groupby(tokens, key=lambda token: token.word == _OFFICE)]
    names = [run for run in runs if run[0].word == _OFFICE]
    lists = [run for run in runs if run[0].word != _OFFICE]
    offices = [token.value for name in names for token in name]
    if not len(offices) == len({*offices}) == len(names) == len(lists):
        raise NomineesNotRead
    return {office: _read_candidates(run) for office, run in zip(offices, lists, strict=True)}


def _read_offices_in_order(
    sentence: Sentence, offices: Sequence[HallMatter]
) -> dict[HallMatter, Candidates]:
    lists = [_read_candidates(line.tokens) for line in sentence.split(";")]
    if len(offices) == 1:
        lists = [_read_candidates(sentence.drop(";").tokens)]
    elif len(lists) == 1 and all(votes is None for votes in lists[0].values()):
        lists = [{unit_id: None} for unit_id in lists[0]]
    elif len(lists) == 1:  # “Tư pháp 4, Nội vụ 3” may be two rivals, or both winners
        raise NomineesNotRead
    if len(lists) > len(offices):
        raise NomineesNotRead
    return dict(zip(offices, lists, strict=False))


def _read_candidates(tokens: Sequence[Token]) -> Candidates:
    candidates: Candidates = {}
    uncounted = None
    for token in tokens:
        figure = _FIGURE.fullmatch(token.word)
        if token.word == UNIT and token.value not in candidates:
            candidates[token.value] = None
            uncounted = token.value
        elif figure and uncounted:
            candidates[uncounted] = int(figure[1])
            uncounted = None
        else:
            raise NomineesNotRead
    if len({votes is None for votes in candidates.values()}) != 1:
        raise NomineesNotRead
    return candidates


# -- hands ----------------------------------------------------------------------------------------


def states_dissent(text: str) -> bool:
    """Say whether a text speaks of units that did not agree."""
    return bool(Sentence.read(text).find(f"{HANDS.states[NO]}|{HANDS.states[ABSTAIN]}"))


def read_dissent(
    text: str, earlier: Mapping[int, str], members: Members, present: Listed
) -> dict[int, str]:
    """Read the marks of the units that did not agree, by their ids. Raises UnitsNotRead.

    “Y tế nữa” and “Y tế đồng ý” amend the `earlier` answer.
    """
    named = read_unit_list(text, HANDS, members, present)
    agreeing = {unit_id for unit_id, state in named.states.items() if state == YES}
    is_amended = named.is_addition or not agreeing.isdisjoint(earlier)
    marks = {**(earlier if is_amended else {}), **named.states}
    dissent = {unit_id: mark or NO for unit_id, mark in marks.items() if mark != YES}
    # “Y tế, Nội vụ đồng ý” does not say what the others did.
    if agreeing and not (dissent or is_amended or named.covers_rest):
        raise UnitsNotRead
    return dissent


def read_supporters(text: str, members: Members, present: Listed) -> list[int]:
    """Read the ids of the units that raised a hand for a candidate. Raises UnitsNotRead."""
    return [*read_unit_list(text, NAMES_ONLY, members, present).states]


# -- figures --------------------------------------------------------------------------------------


def states_figures(text: str, members: Members) -> bool:
    """Say whether a text has a number after a unit's name, which is then that unit's votes."""
    return bool(mark_units(Sentence.read(text), members).find(f"{UNIT} (?:: )?[0-9]+"))


def read_figures(
    text: str, candidates: Sequence[int], members: Members, present: int
) -> dict[str, int]:
    """Read “6 đồng ý, 1 không” or “Thanh tra 5, Y tế 2” as numbers of votes by mark.

    A number alone counts those in favour. Raises SlipsNotRead, TooManyVotes.
    """
    is_choice = len(candidates) > 1
    sentence = mark_units(Sentence.read(text), members)
    for mark, words in _list_mark_words(is_choice=is_choice):
        sentence = _put_slots(sentence, words, _MARK, mark)
    tokens = sentence.drop(f"[,;:]|{_BESIDE_FIGURES}").tokens

    keys = {unit_id: mark_candidate(unit_id) if is_choice else YES for unit_id in candidates}
    if not is_choice and len(tokens) == 1 and (figure := _FIGURE.fullmatch(tokens[0].word)):
        figures = {YES: int(figure[1])}
    else:
        figures = _pair_figures(tokens, keys)
    if is_choice and not figures.keys() >= {*keys.values()}:
        raise SlipsNotRead
    check_figures(figures, present)
    return figures


def strip_second_round(text: str) -> str:
    """Return the figures of “vòng 2 Nội vụ 4, Thanh tra 2”, and any other text as it is."""
    sentence = Sentence.read(text)
    match = sentence.find("^(?:vòng|lần|round) (?:2|hai)")
    return sentence.cut(sentence.locate(match)[1]).typed if match else text


def check_figures(figures: Mapping[str, int], present: int) -> None:
    """Raise TooManyVotes if there are more votes than units that attended."""
    if sum(figures.values()) > present:
        raise TooManyVotes(sum(figures.values()), present)


def _list_mark_words(*, is_choice: bool) -> Iterator[tuple[str, str]]:
    """Yield each kind of slip with its words. A negation comes before what it negates."""
    yield INVALID, "không hợp lệ|invalid"
    yield BLANK if is_choice else ABSTAIN, "không(?: có)? ý kiến|trắng|blank"
    if not is_choice:
        yield NO, f"{HANDS.states[NO]}|{PLAIN_NO}"
        yield YES, f"{HANDS.states[YES]}|yes"


def _pair_figures(tokens: Sequence[Token], keys: Mapping[int, str]) -> dict[str, int]:
    """Read pairs of a figure and what it counts, in either order. `keys` has the units' marks."""
    figures = {}
    if not tokens or len(tokens) % 2:
        raise SlipsNotRead
    for pair in zip(tokens[::2], tokens[1::2], strict=True):
        number, name = sorted(pair, key=lambda token: token.word in (_MARK, UNIT))
        figure = _FIGURE.fullmatch(number.word)
        mark = keys.get(name.value) if name.word == UNIT else name.word == _MARK and name.value
        if figure is None or not mark or mark in figures:
            raise SlipsNotRead
        figures[mark] = int(figure[1])
    return figures


def _put_slots(sentence: Sentence, words: str, slot: str, value: str) -> Sentence:
    return sentence.mark(words, slot, lambda _match: value)
