"""Read which units the chair names, and what she says of each: “vắng Ba Đình”, “2 4”.

A text is read whole or not at all, so that a misspelt name is never passed over.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from itertools import groupby

from handlers.intents.parsing.names import mark_units
from handlers.toolkit.grammar.examples import UNIT
from handlers.toolkit.grammar.sentence import Sentence, Token
from models.meetings.queries.rollcall import RollUnit
from models.people.queries.members import MemberUnit
from models.shared.grammar.vocabulary import AGREEING, PARTICLES
from models.voting.queries.running.open_votes import OnRoll
from models.voting.rules.motion import ABSTAIN, NO, YES

ABSENT = "absent"
PRESENT = "present"

Listed = Mapping[int, RollUnit | OnRoll | MemberUnit]
"""The units that may be named, by their numbers."""

_STATE = "xstate"
_NUMBERS = re.compile(r"[0-9]{1,3}(?:[,.][0-9]{1,3})*")
_HEAD_COUNT = "[0-9]+ (?:đơn vị|xã|phường|trường|units?)(?! số| [0-9])"
_NOBODY = "(?:không|chẳng)(?: có)? (?:ai|(?:đơn vị|xã|phường|trường) nào)(?: cả)?|nobody|none|^0$"
_EVERYBODY = "(?:(?:tất cả )?còn lại|tất cả|all|the rest)(?: đều)?"
_ADDING = "nữa|thêm|cũng|also|too"
_FILLERS = (
    f"[,;:]|và|với|{PARTICLES}|à|nhầm|em|tôi|thôi|chỉ(?: có)?|riêng|còn|là|thì|đã|rồi|hôm nay"
    "|các|đơn vị|xã|phường|trường|bên|số|and|only|is|are"
)
_AWAY = (
    "(?:xin |báo )?vắng(?: mặt| họp)?|thiếu|(?:không|chưa) (?:có mặt|đến|tới|dự)(?: họp)?|absent"
)
_HERE = "có mặt|(?:vừa |mới )?(?:đến|tới)|present"
_AGREES = f"(?:giơ tay )?(?:{AGREEING})|giơ tay|agrees?"
_DISAGREES = f"(?:giơ tay )?không (?:{_AGREES})|phản đối|disagrees?|against"
_OTHER_REQUEST = (
    r"\?|ai|nào|mấy|bao nhiêu|nhắc|giục|báo|xin|xem|ghi|lấy|biểu quyết|who|which|remind"
)
_EXCEPT = "(?:ngoại )?trừ|except"


@dataclass(frozen=True, slots=True)
class Vocabulary:
    """The patterns of the answers to one of the chair's questions."""

    states: Mapping[str, str]
    """What can be said of a unit. A negation comes before what it negates."""
    no_exception: str
    """Says that the units which are not named are as expected."""


NAMES_ONLY = Vocabulary({}, f"{_NOBODY}|^không(?: có)?(?: ạ)?$")
ATTENDANCE = Vocabulary(
    {ABSENT: f"{_AWAY}|{_EXCEPT}", PRESENT: _HERE},
    f"(?:{_NOBODY})(?: (?:{_AWAY}))?|không vắng ai"
    f"|(?:{_EVERYBODY} )?(?:có mặt |đến )?(?:đầy )?đủ(?: cả)?|{_EVERYBODY} (?:{_HERE})",
)
HANDS = Vocabulary(
    {
        ABSTAIN: "không(?: có)? ý kiến|phiếu trắng|abstains?",
        NO: f"{_DISAGREES}|{_EXCEPT}",
        YES: _AGREES,
    },
    f"(?:{_NOBODY})(?: (?:{_DISAGREES}))?|{_EVERYBODY} (?:{_AGREES})|(?:{_AGREES}) (?:hết|cả)",
)


@dataclass(frozen=True, slots=True)
class UnitList:
    """The units that a text names."""

    states: Mapping[int, str]
    """What is said of each unit, by its number; empty for a name that stands alone."""
    is_addition: bool = False
    """It continues the list that was read back: “Đông Sơn nữa”."""
    covers_rest: bool = False
    """It says that there is no other exception: “còn lại đồng ý”."""


def parse_unit_list(
    text: str, vocabulary: Vocabulary, units: Sequence[MemberUnit], listed: Listed
) -> UnitList | None:
    """Read a list of units; None if any word is unknown, or could be about another unit."""
    sentence = mark_units(Sentence.read(text), units)
    # In answer to “who disagrees?”, a bare “trừ 8” may mean that unit or all the others.
    if sentence.find(_HEAD_COUNT) or sentence.find(f"^(?:{_EXCEPT})"):
        return None

    words = _mark_states(sentence.drop(vocabulary.no_exception), vocabulary)
    covers_rest = bool(sentence.find(vocabulary.no_exception))
    if not words.tokens:
        return UnitList({}, covers_rest=True) if covers_rest else None

    states: dict[int, str] = {}
    for token, state in _pair_with_states(words.tokens):
        for number in _read_numbers(token, listed):
            if number not in listed or states.setdefault(number, state) != state:
                return None
    # “Chỉ Hàm Rồng đồng ý” says of all others what the question does not expect.
    if sentence.find("chỉ|only") and {YES, PRESENT} & set(states.values()):
        return None

    is_addition = bool(sentence.find(_ADDING))
    return UnitList(states, is_addition, covers_rest) if states else None


def resembles_unit_list(text: str, vocabulary: Vocabulary) -> bool:
    """Say whether a text that could not be read was probably meant as a list of units."""
    sentence = Sentence.read(text).drop(vocabulary.no_exception)
    words = [token.word for token in _mark_states(sentence, vocabulary).tokens]
    if sentence.find(_OTHER_REQUEST) or set(words) <= {_STATE}:
        return False
    return _STATE in (words[0], words[-1]) or not any(map(str.isalpha, "".join(words)))


def _mark_states(sentence: Sentence, vocabulary: Vocabulary) -> Sentence:
    """Put a slot in place of each state's words, and drop the words that say nothing."""
    for state, pattern in vocabulary.states.items():
        while match := sentence.find(pattern):
            sentence = sentence.merge(*sentence.locate(match), _STATE, state)
    return sentence.drop(f"{_ADDING}|{_FILLERS}")


def _pair_with_states(tokens: Sequence[Token]) -> list[tuple[Token, str]]:
    """Give each name the state before or after its run of names; empty if they do not pair up."""
    states: list[str] = []
    runs: list[list[Token]] = []
    for is_state, run in groupby(tokens, key=lambda token: token.word == _STATE):
        if is_state:
            states.extend(token.value for token in run)
        else:
            runs.append(list(run))

    states = states or [""]
    if len(states) != len(runs):
        return []
    return [(name, state) for names, state in zip(runs, states, strict=True) for name in names]


def _read_numbers(token: Token, listed: Listed) -> list[int]:
    """Return the numbers that a word stands for, with 0 for anything unknown."""
    if token.word == UNIT:
        return [number for number, unit in listed.items() if unit.unit_id == token.value] or [0]
    if not _NUMBERS.fullmatch(token.word):
        return [0]
    return [int(number) for number in re.split("[,.]", token.word)]
