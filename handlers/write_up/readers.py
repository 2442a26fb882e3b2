"""Read what the head types about a past meeting. A text is read whole, or not at all."""

import re
from collections.abc import Collection, Mapping, Sequence
from datetime import datetime, time

from handlers.intents.parsing.names import mark_units
from handlers.intents.parsing.unit_lists import (
    ABSENT,
    ATTENDANCE,
    NAMES_ONLY,
    PRESENT,
    Listed,
    UnitList,
    Vocabulary,
    parse_unit_list,
)
from handlers.toolkit.grammar.dates_and_times import MEETING_HOURS
from handlers.toolkit.grammar.examples import UNIT
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.steering import require_name
from models.meetings.rules import NAME_LIMIT, PLACE_LIMIT
from models.people.queries.members import MemberUnit
from models.shared.dates import (
    convert_to_local,
    get_local_date,
    names_day,
    parse_past_day,
    read_hour,
)
from models.shared.grammar.name_parsing import split_name_and_title
from models.shared.grammar.vocabulary import ENDING, OPENING, PLAIN_NO, PLAIN_YES
from models.shared.text import clean_line
from models.voting.refusals import DayNeeded, SignedPageNeeded, UnitsNotRead, VenueNotAlone
from models.year.rules.steps import USUAL_HOUR, make_moment_at_hour

Members = Sequence[MemberUnit]

COURTESIES = f"[,;:]|{OPENING}|{ENDING}|à|em|please"
_NOT_YET = (
    "^(?:(?:chưa|không(?= (?:bầu|ký|xét|trình)))"
    "(?: (?:bầu|ký|xét|trình|thông qua|quyết định)(?: khen(?: thưởng)?| giao ước)?)?"
    "|để sau|not yet|later)$"
)
_SIGNED = f"^(?:{PLAIN_YES}|rồi|(?:có |đã )?ký(?: rồi)?)$"
_SIGNATURES = Vocabulary(
    {ABSENT: "(?:chưa|không) ký|not signed", PRESENT: "(?:có|đã) ký|signed"},
    NAMES_ONLY.no_exception,
)
_ABSENCES = Vocabulary(
    ATTENDANCE.states,
    f"{ATTENDANCE.no_exception}|{NAMES_ONLY.no_exception}",
)
_HAS_EXCUSE = r"\b(?:c[óo]|(?P<no>kh[ôo]ng)(?: c[óo])?) (?:l[ýyíi] do|ph[ée]p)\b"
_BECAUSE = r"\b(?:(?:b[ởo]i )?v[ìi]|(?:l[ýyíi] )?do|because(?: of)?) "
_BRACKETED = (
    r"(?P<bracket>(?<=\())(?![^)]*\b(?:kh[ôo]ng|mu[ộo]n|tr[ễe])\b)"
    r"(?=(?:[đd]i|b[ậa]n|(?:b[ịi] )?[ốo]m|ngh[ỉi]|c[ôo]ng t[áa]c|c[óo] vi[ệe]c)\b[^,;()]*\))"
)
"""A bracket needs no “vì” if it tells of an errand or an illness; others may hold any remark."""
_WHY = r"(?P<why>(?:(?!\bv[ắa]ng\b)[^,;\n()#])+)(?=[,;\n)]|$)"
"""A reason runs to the end of its clause, and has no other absence and no unit, masked by #."""
_EXCUSE = re.compile(
    rf"\(?(?:{_HAS_EXCUSE})?(?: ?\(?(?:{_BECAUSE}|{_BRACKETED}){_WHY})?\)?",
    re.IGNORECASE,
)
_EXCUSED = "excused"
_EXCUSES = Vocabulary(
    {_EXCUSED: f"(?:(?:{ATTENDANCE.states[ABSENT]}) )?có lý do", **ATTENDANCE.states},
    _ABSENCES.no_exception,
)
_LEADING_ABSENCE = re.compile(r"^\W*(?:h[ôo]m nay |ch[ỉi] )*v[ắa]ng\b(?: m[ặa]t)?", re.IGNORECASE)
_HOUR = "[0-9]{1,2}(?:[hg:][0-9]{0,2}| giờ)"
_BESIDE_VENUE = f"(?:họp|lúc|hồi|từ) {_HOUR}|chủ trì|chaired"
_PART_OF_DAY = "sáng|chiều"
_NOON = time(12)
_NUMBERED_LINE = re.compile(
    r"\s*(?:(?:sửa |sua )?(?:dòng|dong|line) )?([0-9]{1,2})(?:[.:,)]?(?:\s+|$))(.*)",
    re.IGNORECASE | re.DOTALL,
)
_LIST_ITEM = re.compile(r"\s*(?:[0-9]{1,3}\s*[.)/]|[-•*+–])\s*[^\W\d]")
_BEFORE_VENUE = re.compile(r"^\s*(?:họp )?(?:tại|ở)\s+", re.IGNORECASE)
_AFTER_CHAIR = re.compile(r"[\s,]+(?:là người |làm )?ch[ủu] tr[ìi][\s.]*$", re.IGNORECASE)
_BEFORE_TITLE = re.compile(r"\s+[-–]\s+")


def says_not_yet(text: str) -> bool:
    """Say whether a text leaves a matter undecided: “chưa”, “chưa bầu”."""
    return bool(Sentence.read(text).drop(COURTESIES).find(_NOT_YET))


def read_whether_signed(text: str) -> bool | None:
    """Read a bare yes or no to whether the agreement was signed; None for any other text."""
    sentence = Sentence.read(text).drop(COURTESIES)
    if sentence.find(_SIGNED):
        return True
    return False if sentence.find(f"^(?:{PLAIN_NO})$") or says_not_yet(text) else None


def split_off_line_number(text: str) -> tuple[int, str] | None:
    """Split “8 Thanh tra” into the read-back's line and its answer; None without a number."""
    match = _NUMBERED_LINE.fullmatch(text)
    return (int(match[1]), match[2].strip()) if match else None


def resembles_contents(text: str) -> bool:
    """Say whether a text has several lines, or is an item of a list."""
    return "\n" in text.strip() or _LIST_ITEM.match(text) is not None


def read_start(text: str, earlier: datetime | None, now: datetime) -> datetime:
    """Read when a meeting began. An hour alone keeps the `earlier` day, and a day its hour.

    Raises DayNeeded, and as `parse_past_day`.
    """
    known_hour = convert_to_local(earlier).time() if earlier else USUAL_HOUR
    part = Sentence.read(text).find(_PART_OF_DAY)
    if part and read_hour(text) is None:
        text = f"{_choose_hour(known_hour, part[0]):%H:%M} {text}"

    day = parse_past_day(text, get_local_date(now))
    if not names_day(text):
        if earlier is None:
            raise DayNeeded
        day = get_local_date(earlier)
    hour = read_hour(text)
    return make_moment_at_hour(day, (hour and hour.convert_to_time()) or known_hour)


def _choose_hour(known_hour: time, part_of_day: str) -> time:
    """Return the known hour if it lies in that part of the day, or else the part's usual one."""
    is_morning = part_of_day.lower().startswith("s")
    if is_morning == (known_hour < _NOON):
        return known_hour
    return USUAL_HOUR if is_morning else MEETING_HOURS["chieu"]


def read_venue(text: str) -> str:
    """Read a venue. Raises VenueNotAlone if the text also tells the hour or who chaired."""
    if tells_more_than_venue(text):
        raise VenueNotAlone
    return clean_line(_BEFORE_VENUE.sub("", text), PLACE_LIMIT)


def tells_more_than_venue(text: str) -> bool:
    """Say whether a text states a meeting's hour or its chair."""
    return bool(Sentence.read(text).drop("phòng họp").find(_BESIDE_VENUE))


def may_tell_more_than_venue(text: str) -> bool:
    """Say whether a text has what may be an hour or an absence, or else part of an address."""
    return bool(Sentence.read(text).find(f"{_HOUR}|vắng|absent"))


def separate_title(text: str) -> str:
    """Put a comma in place of the dash in “Lê An - Giám đốc”, and leave out a last “chủ trì”."""
    text = _AFTER_CHAIR.sub("", text)
    return text if "," in text else _BEFORE_TITLE.sub(", ", text, count=1)


def read_chair(text: str) -> str:
    """Read a name, and after it any title. Raises NotAName, and as `split_name_and_title`."""
    name, title = split_name_and_title(require_name(separate_title(text)))
    return clean_line(f"{name}, {title}" if title else name, NAME_LIMIT)


def read_unit_list(text: str, vocabulary: Vocabulary, members: Members, listed: Listed) -> UnitList:
    """Read what is said of each named unit, under the unit's id. Raises UnitsNotRead."""
    named = parse_unit_list(text, vocabulary, members, listed)
    if named is None:
        raise UnitsNotRead
    states = {listed[number].unit_id: state for number, state in named.states.items()}
    return UnitList(states, named.is_addition, named.covers_rest)


def read_absent_units(
    text: str, earlier: Collection[int], members: Members, invited: Listed
) -> tuple[int, ...]:
    """Read who was absent. “Y tế nữa” and “Y tế có mặt” amend the `earlier` answer.

    Raises UnitsNotRead, also for a list of those who were present.
    """
    named = read_unit_list(_strip_excuses(text, members), _ABSENCES, members, invited)
    return _amend_exceptions(earlier, named)


def _find_excuses(text: str, members: Members) -> tuple[str, list[re.Match[str]]]:
    """Return the normalized text and its excuses. The “Vì” of “Ba Vì” begins none."""
    sentence = mark_units(Sentence.read(text), members)
    masked = sentence.text
    for token in (token for token in sentence.tokens if token.word == UNIT):
        masked = masked[: token.start] + "#" * (token.end - token.start) + masked[token.end :]
    return sentence.text, [match for match in _EXCUSE.finditer(masked) if match[0].strip("()")]


def _strip_excuses(text: str, members: Members) -> str:
    text, excuses = _find_excuses(text, members)
    for excuse in reversed(excuses):
        text = text[: excuse.start()] + text[excuse.end() :]
    return text


def read_excused_units(
    text: str, earlier: Mapping[int, str], members: Members, invited: Listed
) -> dict[int, str]:
    """Read who was absent “có lý do” or “do đi công tác”, with any such words.

    Units that are not named keep the `earlier` answer. Raises UnitsNotRead, also if it is unclear
    whom an excuse is for.
    """
    named = read_unit_list(_strip_excuses(text, members), _ABSENCES, members, invited)
    excused = {unit_id: why for unit_id, why in earlier.items() if unit_id not in named.states}
    text, excuses = _find_excuses(text, members)
    start = 0
    for excuse in excuses:
        names = _LEADING_ABSENCE.sub("", text[start : excuse.start()])
        start = excuse.end()
        if excuse["no"]:  # “không phép”
            continue
        # “Vắng có phép: Y tế” names its units afterwards.
        phrase = f"{names} có lý do" if names.strip() else f"có lý do {text[start:]}"
        states = read_unit_list(phrase, _EXCUSES, members, invited).states
        unit_ids = [unit_id for unit_id, state in states.items() if state == _EXCUSED]
        if excuse["bracket"] is not None and len(unit_ids) != 1:
            raise UnitsNotRead
        why = clean_line(excuse["why"].rstrip(". "), NAME_LIMIT) if excuse["why"] else ""
        excused |= dict.fromkeys(unit_ids, why)
    return excused


def read_unsigned_units(
    text: str, earlier: Collection[int], members: Members, signers: Listed
) -> tuple[int, ...]:
    """Read which attending units did not sign, as absentees are read. Raises SignedPageNeeded."""
    try:
        return _amend_exceptions(earlier, read_unit_list(text, _SIGNATURES, members, signers))
    except UnitsNotRead as refusal:
        raise SignedPageNeeded from refusal


def _amend_exceptions(earlier: Collection[int], named: UnitList) -> tuple[int, ...]:
    taken_back = {unit_id for unit_id, state in named.states.items() if state == PRESENT}
    if not taken_back <= {*earlier}:
        raise UnitsNotRead
    kept = earlier if taken_back or named.is_addition else ()
    return tuple(sorted({*kept, *named.states} - taken_back))
