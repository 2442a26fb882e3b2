"""Cut the venue out of a sentence about dates. It goes first, since a street may be called 30/4."""

from dataclasses import replace

from handlers.toolkit.grammar.dates_and_times import DAY, HOUR, WEEKDAY
from handlers.toolkit.grammar.sentence import BREAKS, Sentence, compile_pattern
from handlers.toolkit.grammar.venues import resembles_venue
from models.shared.grammar.vocabulary import CLOSING, THANKS
from models.year.refusals import UnclearDates

_LEAD_IN = (
    r"(?:(?:địa điểm|nơi họp|venue|place)(?: họp)?(?: (?::|là|is|tại|ở|sang|thành))*"
    r"|(?<!hiện )tại(?! vì| sao)|ở|at)"
    rf"(?= )(?! {DAY}| {HOUR})"
)
_BEFORE_PLACE = (*BREAKS, DAY, HOUR, "sang", "in")
"""After these, a venue needs no word that leads to it, if it looks like one."""
_NO_PLACE = "^(?:(?:chỗ|nơi|như) cũ|đâu|the same)|chủ trì"
"""These stand where a venue would, and name none."""
_LATER = "^chưa|(?:báo|tính|chốt) sau|^(?:later|to follow)"
"""These stand where a venue would, and say that there is none yet."""
_WITHDRAWAL = "(?:chưa (?:có|chốt|rõ|biết)|bỏ|xóa) (?:địa điểm|nơi họp)|no venue"
_TIME_LEAD = "vào|lúc|hồi|từ|ngày|buổi|sáng|chiều|on|at|from"
_STREET = "đường|phố|số|ngõ|hẻm|kiệt|phòng|quảng trường|công viên"
_NEXT_CLAUSE = "và|còn|thì|sẽ|dự kiến|(?:các )?đơn vị|and|the"
_TAIL = rf"(?:(?:{_TIME_LEAD}|{_NEXT_CLAUSE}|{CLOSING}|{THANKS}|,|;|\?)(?: |$))+$"


def cut_out_venue(sentence: Sentence, due: str, meeting: str) -> tuple[Sentence, str | None]:
    """Return a marked sentence without its venue, and the venue as in `TypedDates`.

    `due` and `meeting` are the slots that name the two dates. Raises UnclearDates for a place that
    may be where the sheets are handed in, and for a date that may or may not be part of its name.
    """
    if sentence.find(_WITHDRAWAL):
        rest, other = cut_out_venue(sentence.drop(_WITHDRAWAL), due, meeting)
        if other:  # it may be the withdrawn venue, or the new one
            raise UnclearDates(sentence.text)
        return rest, ""

    span = _find_start(sentence, (due, meeting))
    if span is None:
        return sentence, None

    first, start = span
    before = sentence.cut(0, first)
    venue = _drop_tail(_cut_at_end(sentence.cut(start), (due, meeting)))
    if before.find(rf"{due}(?: (?!{meeting}|,|;|và|and)\S+)*$"):
        raise UnclearDates(sentence.text)

    if (index := _find_loose_date(venue)) is not None:
        rest = sentence.cut(start + index + 1)
        has_day = len(before.list_values(DAY)) > bool(before.find(due))
        if before.find(meeting) and not has_day and index == len(venue.tokens) - 1:
            venue = venue.cut(0, index)  # “họp tại Sở Nội vụ 28/12”
        elif not has_day or rest.find(rf"^(?:[^,; ]+ )*(?:{due}|{meeting})"):
            raise UnclearDates(sentence.text)
    after = sentence.tokens[start + len(venue.tokens) :]
    return replace(sentence, tokens=(*before.tokens, *after)), _read_venue(venue)


def _read_venue(words: Sentence) -> str | None:
    if words.find(_LATER):
        return ""
    return words.typed if words.tokens and not words.find(_NO_PLACE) else None


def _find_loose_date(venue: Sentence) -> int | None:
    """Return the index of a date in figures that may be a day, since it is no street's name."""
    for index, token in enumerate(venue.tokens):
        is_date = token.word == DAY and venue.text[token.start].isdigit()
        if is_date and not venue.cut(0, index).find(f"(?:{_STREET})$"):
            return index
    return None


def _find_start(sentence: Sentence, names: tuple[str, ...]) -> tuple[int, int] | None:
    """Return where the words that lead to a venue begin, and where the venue itself does."""
    lead_in = sentence.find(_LEAD_IN)
    span = sentence.locate(lead_in) if lead_in else None
    for index, token in enumerate(sentence.tokens[: span[0] if span else None]):
        may_begin = index == 0 or sentence.tokens[index - 1].word in (*_BEFORE_PLACE, *names)
        if not may_begin or token.value is not None or token.word in BREAKS:
            continue
        words = _cut_at_end(sentence.cut(index), names)
        following = sentence.cut(index + len(words.tokens)).tokens[:1]
        is_subject = any(x.word in names for x in following)  # “Sở Nội vụ nộp 10/12”
        if not is_subject and resembles_venue(_drop_tail(words).typed):
            return index, index
    return span


def _cut_at_end(words: Sentence, names: tuple[str, ...]) -> Sentence:
    """Return the words up to a name, a time that is led in, or a clause that is no address."""
    for index, token in enumerate(words.tokens):
        if token.word in (*names, HOUR) or (token.word == DAY and _is_led_in(words, index)):
            return words.cut(0, index)
        if token.word in BREAKS and not _continues_address(words.cut(index), names):
            return words.cut(0, index)
    return words


def _is_led_in(words: Sentence, index: int) -> bool:
    """Say whether a day is introduced as one, and so is not part of a place's name."""
    typed = words.cut(index, index + 1).typed
    has_own_lead = compile_pattern(f"ngày|(?=thứ|chủ)(?:{WEEKDAY})").match(typed.lower())
    return bool(has_own_lead or words.cut(0, index).find(f"(?:{_TIME_LEAD}|,|;)$"))


def _continues_address(words: Sentence, names: tuple[str, ...]) -> bool:
    """Say whether the clause after a break goes on with a place, or with the name of an office."""
    clause = next(words.split(",|;"), None)
    if clause is None or clause.tokens[0].value is not None or clause.find("|".join(names)):
        return False
    typed = clause.typed
    sign = words.tokens[0]
    is_same_line = "\n" not in words.text[sign.start : clause.tokens[0].start]
    is_name = (is_same_line and typed.istitle()) or (sign.word == "," and typed[0].isupper())
    return is_name or typed[0].isdigit() or resembles_venue(typed)


def _drop_tail(words: Sentence) -> Sentence:
    """Drop the courtesies, and the words that lead to what follows. “Hội trường A” keeps its A."""
    tail = words.find(_TAIL)
    if tail is None:
        return words
    end = words.locate(tail)[0]
    return words.cut(0, end + 1 if words.cut(end, end + 1).typed == "A" else end)
