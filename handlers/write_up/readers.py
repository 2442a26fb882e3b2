"""Read what the head types about a past meeting. A text is read whole, or not at all."""

import re
from collections.abc import Mapping, Sequence

from handlers.intents.parsing.names import mark_units
from handlers.intents.parsing.score_sentences import split_off_units
from handlers.intents.parsing.unit_lists import (
    ATTENDANCE,
    HANDS,
    NAMES_ONLY,
    PRESENT,
    Listed,
    Vocabulary,
    parse_unit_list,
)
from handlers.toolkit.grammar.examples import UNIT
from handlers.toolkit.grammar.sentence import Sentence
from models.criteria.rules.settings import Honour
from models.people.queries.members import MemberUnit
from models.shared.text import fold_text
from models.shared.vocabulary import ENDING, OPENING, PLAIN_NO, PLAIN_YES
from models.voting.refusals import (
    HandsNotRead,
    HonoursNotRead,
    SignedPageNeeded,
    SlipsNotRead,
    UnitsNotRead,
)
from models.voting.rules.motion import ABSTAIN, NO, YES
from models.voting.rules.paper_count_and_lots import BLANK, INVALID
from models.voting.rules.usual_motions import make_unit_option
from models.voting.rules.write_up import HallMatter

Members = Sequence[MemberUnit]

_COURTESIES = f"[,;:]|{OPENING}|{ENDING}|à|em|please"
_NOT_YET = (
    "^(?:(?:chưa|không(?= (?:bầu|ký|xét|trình)))"
    "(?: (?:bầu|ký|xét|trình|thông qua|quyết định)(?: khen| giao ước)?)?|để sau|not yet|later)$"
)
_SIGNED = f"^(?:{PLAIN_YES}|rồi|(?:có |đã )?ký(?: rồi)?)$"
_OFFICES = {
    HallMatter.HEAD: "(?:cụm |khối )?trưởng(?: cụm| khối)?|head",
    HallMatter.DEPUTY: "(?:cụm |khối )?phó(?: cụm| khối)?|deputy",
}
_NOMINEES = Vocabulary({office.value: words for office, words in _OFFICES.items()}, "^$")
_UNSIGNED = Vocabulary({"unsigned": "(?:chưa|không) ký|not signed"}, NAMES_ONLY.no_exception)
_NO_HONOUR = re.compile(r"(?:khong|bo|thoi|no|none)(?: (?:co|duoc|khen|thuong|honour))*")
_HONOUR_FILLERS = {
    *fold_text(ENDING).split("|"),
    "da",
    "them",
    "cho",
    "duoc",
    "tang",
    "de",
    "nghi",
    "la",
    "va",
    "gets",
}
_REST = "^(?:(?:các đơn vị )?còn lại|the rest)$"
_MARK = "xmark"


def says_not_yet(text: str) -> bool:
    """Say whether a text leaves a matter undecided: “chưa”, “chưa bầu”."""
    return bool(Sentence.read(text).drop(_COURTESIES).find(_NOT_YET))


def read_whether_signed(text: str) -> bool | None:
    """Read a bare yes or no to whether the agreement was signed; None for any other text."""
    sentence = Sentence.read(text).drop(_COURTESIES)
    if sentence.find(_SIGNED):
        return True
    return False if sentence.find(f"^(?:{PLAIN_NO})$") or says_not_yet(text) else None


def _read_states(
    text: str, vocabulary: Vocabulary, members: Members, listed: Listed
) -> dict[int, str]:
    """Map the ids of the named units to what is said of each. Raises UnitsNotRead."""
    named = parse_unit_list(text, vocabulary, members, listed)
    if named is None:
        raise UnitsNotRead
    return {listed[number].unit_id: state for number, state in named.states.items()}


def read_absent_units(text: str, members: Members, invited: Listed) -> tuple[int, ...]:
    """Read who was absent. Raises UnitsNotRead, also for a list of those who were present."""
    states = _read_states(text, ATTENDANCE, members, invited)
    if PRESENT in states.values():
        raise UnitsNotRead
    return tuple(states)


def read_unsigned_units(text: str, members: Members, signers: Listed) -> tuple[int, ...]:
    """Read which of the attending units did not sign. Raises SignedPageNeeded."""
    try:
        return tuple(_read_states(text, _UNSIGNED, members, signers))
    except UnitsNotRead as refusal:
        raise SignedPageNeeded from refusal


def read_nominees(
    text: str, offices: Sequence[HallMatter], members: Members, listed: Listed
) -> dict[HallMatter, tuple[int, ...]]:
    """Read who stood for these offices: by their names, or one unit for each in their order.

    Raises UnitsNotRead.
    """
    nominees: dict[str, list[int]] = {}
    for line in filter(str.strip, re.split("[;\n]", text)):
        words = Sentence.read(line).drop("bầu|làm|chọn|elected").list_runs()
        for unit_id, office in _read_states(" ".join(words), _NOMINEES, members, listed).items():
            nominees.setdefault(office, []).append(unit_id)

    unlabelled = nominees.pop("", [])
    if (unlabelled and nominees) or not nominees.keys() <= {*offices}:
        raise UnitsNotRead
    if len(offices) == 1 and unlabelled:
        return {offices[0]: tuple(dict.fromkeys(unlabelled))}
    if len(unlabelled) > len(offices) or not (unlabelled or nominees):
        raise UnitsNotRead
    nominees |= {office: [unit_id] for office, unit_id in zip(offices, unlabelled, strict=False)}
    return {HallMatter(office): tuple(dict.fromkeys(ids)) for office, ids in nominees.items()}


def read_honours(text: str, members: Members, honours: Sequence[Honour]) -> dict[int, str]:
    """Read “Tài chính bằng khen, Y tế không” as honour codes by unit id; empty for none.

    Of several honours that fit the words, those that the ranking gives out are meant. Raises
    HonoursNotRead.
    """
    chosen: dict[int, str] = {}
    waiting: list[int] = []
    for clause in filter(str.strip, re.split("[,;\n]", text)):
        unit_ids, rest = split_off_units(clause, members)
        waiting += unit_ids
        words = [
            word for word in re.findall(r"\w+", fold_text(rest)) if word not in _HONOUR_FILLERS
        ]
        if words and not waiting:
            raise HonoursNotRead
        if words:
            chosen |= dict.fromkeys(waiting, _find_honour_code(rest, words, honours))
            waiting = []
    if waiting or not chosen:
        raise HonoursNotRead
    return chosen


def _find_honour_code(typed: str, words: Sequence[str], honours: Sequence[Honour]) -> str:
    # Folded, “không cờ” (no flag) reads like “không có” (none); both take the honour away.
    if _NO_HONOUR.fullmatch(" ".join(words)):
        return ""
    spelt = {"bk": ("bang", "khen")}
    wanted = {part for word in words for part in spelt.get(word, (word,))}
    fitting = [x for x in honours if wanted <= {*re.findall(r"\w+", fold_text(f"{x.vi} {x.en}"))}]
    if len(fitting) > 1:
        fitting = [honour for honour in fitting if honour.count]
    if len(fitting) != 1 or "có" in typed.lower().split():
        raise HonoursNotRead
    return fitting[0].code


def read_hands(
    text: str, candidates: Sequence[int], members: Members, present: Listed
) -> dict[int, str]:
    """Read the marks of a show of hands by unit id: who did not agree, or who chose whom.

    Raises UnitsNotRead, HandsNotRead.
    """
    if len(candidates) <= 1:
        states = _read_states(text, HANDS, members, present)
        return {unit_id: state or NO for unit_id, state in states.items() if state != YES}

    marks: dict[int, str] = {}
    for line in filter(str.strip, re.split("[;\n]", text)):
        name, colon, voters = line.partition(":")
        named, rest = split_off_units(name, members)
        if not colon or rest or len(named) != 1 or named[0] not in candidates:
            raise HandsNotRead
        if Sentence.read(voters).find(_REST):
            unit_ids = {unit.unit_id for unit in present.values()} - marks.keys()
        else:
            unit_ids = set(_read_states(voters, NAMES_ONLY, members, present))
        if not unit_ids.isdisjoint(marks):
            raise HandsNotRead
        marks |= dict.fromkeys(sorted(unit_ids), make_unit_option(named[0], "").key)
    if not marks:
        raise HandsNotRead
    return marks


def read_slips(
    text: str, candidates: Sequence[int], members: Members, present: int
) -> dict[str, int]:
    """Read “6 đồng ý, 1 không” or “Thanh tra 5, Y tế 2” as numbers of slips by mark.

    A bare number is taken only if every slip was in favour. Raises SlipsNotRead.
    """
    is_choice = len(candidates) > 1
    if not is_choice and text.strip() in (str(present), f"{present}/{present}"):
        return {YES: present}

    sentence = _mark_slips(
        Sentence.read(text), BLANK if is_choice else ABSTAIN, is_choice=is_choice
    )
    if is_choice:
        sentence = mark_units(sentence, members)
    tokens = sentence.drop(f"{_COURTESIES}|phiếu|được|và|có|slips?|votes?|and").tokens
    keys = {unit_id: make_unit_option(unit_id, "").key for unit_id in candidates}
    marks = [
        x.value if x.word == _MARK else keys.get(x.value) for x in tokens if x.word in (_MARK, UNIT)
    ]
    figures = [token.word for token in tokens if re.fullmatch("[0-9]{1,3}", token.word)]
    is_paired = all(
        (left.word in figures) != (right.word in figures)
        for left, right in zip(tokens[::2], tokens[1::2], strict=False)
    )
    is_whole = len(tokens) == 2 * len(marks) == 2 * len(figures) == 2 * len({*marks} - {None})
    if not (marks and is_paired and is_whole):
        raise SlipsNotRead
    return dict(zip(filter(None, marks), map(int, figures), strict=True))


def _mark_slips(sentence: Sentence, blank: str, *, is_choice: bool) -> Sentence:
    """Put a slot in place of the words for each kind of slip."""
    patterns: Mapping[str, str] = {
        INVALID: "không hợp lệ|invalid",
        blank: "không(?: có)? ý kiến|trắng|blank",
        **(
            {}
            if is_choice
            else {NO: f"{HANDS.states[NO]}|{PLAIN_NO}", YES: f"{HANDS.states[YES]}|yes"}
        ),
    }
    for mark, pattern in patterns.items():
        while match := sentence.find(pattern):
            sentence = sentence.merge(*sentence.locate(match), _MARK, mark)
    return sentence
