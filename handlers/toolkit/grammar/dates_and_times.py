"""Find days, hours and durations in a sentence. `models.shared.dates` turns them into moments."""

import re
from datetime import date, datetime, time, timedelta

from handlers.toolkit.grammar import english_times as english
from handlers.toolkit.grammar.sentence import Sentence, compile_pattern
from models.shared.dates import ZONE, convert_to_local, get_local_date, parse_moment, read_hour
from models.shared.grammar.number_words import SMALL_NUMBER, read_small_number
from models.shared.grammar.time_parsing import LAST_SECOND, Hour
from models.shared.grammar.vocabulary import ENDING
from models.shared.refusals import DateInPast, NoSuchDay, NotADate
from models.shared.text import fold_text
from models.year.rules.steps import USUAL_HOUR

DAY = "xday"
HOUR = "xhour"
SPAN = "xspan"
MINUTES = "xminutes"
VAGUE = "xvague"
TIMES = (DAY, HOUR, SPAN, MINUTES, VAGUE)
"""The words that stand for a day, an hour, some days, some minutes, and “next week”."""

DEADLINE_HOURS = {"sang": time(11, 30), "trua": time(12), "chieu": time(17)}
"""When a deadline ends that names only a part of the day."""
MEETING_HOURS = {"sang": USUAL_HOUR, "trua": time(11, 30), "chieu": time(14), "toi": time(19)}
"""When a meeting begins that names only a part of the day."""
MOVING = "lùi|dời|đổi|chuyển|hoãn|thêm|gia hạn|move|postpone"
_BEFORE_MORNING = ("sang", "qua", "đến", "tới", "vào", "trước", "trong", "hết", "thành", "buổi")
_SANG_AS_TO = "".join(f"(?<!{word} )" for word in _BEFORE_MORNING) + "sang"

NUMBER = rf"[0-9]{{1,3}}|{SMALL_NUMBER}"
_PART = "sáng|trưa|chiều|tối|đêm"
WEEKDAY = r"thứ (?:hai|ba|tư|năm|sáu|bảy|[2-7])|t[2-7]|chủ nhật|cn"
_WEEK = r"tuần (?:này|sau|tới)"
_DATE = r"[0-9]{1,2}[/-][0-9]{1,2}(?:[/-][0-9]{2,4})?"
_DAYS = (
    rf"(?:(?:{WEEKDAY})(?: {_WEEK})?(?: ,)? )?(?:ngày )?{_DATE}"
    rf"|(?:ngày )?(?:mùng |mồng )?(?:{NUMBER}) tháng (?:{NUMBER}|tư|này|sau|tới)"
    r"(?! đầu| cuối)(?: năm 20[0-9]{2})?"
    rf"|(?:{_WEEK} )?(?:{WEEKDAY})(?: (?:{_WEEK}|này|tới))?"
    rf"|(?:(?:ngày|mùng|mồng|hôm) |(?=(?:{NUMBER}) tây))(?P<bare>{NUMBER})(?: tây)?"
    r"(?! ngày| xhour)"
    r"|(?:(?<=đến )|(?<=sang )|(?<=hết )|(?<=tới )|(?<=thành ))(?P<number>[0-9]{1,2})"
    f"(?=$| (?:{ENDING}|cơ|đi|thôi|chứ|được|có|vì|,|;))"
    r"|(?:cuối|hết|đầu) tuần(?: (?:này|sau|tới))?"
    r"|hôm nay|(?:ngày )?mai|ngày (?:kia|mốt)|(?:(?<=sáng )|(?<=chiều ))(?:(?P<today>nay)|mốt)"
    r"|(?:cuối|hết) tháng(?: (?:này|sau|[0-9]{1,2}))?"
)
_HOURS = (
    r"(?:[0-9]{1,2}[hg:](?:[0-9]{2})?"
    rf"|(?:{NUMBER})(?: giờ(?: [0-5][05](?: phút)?(?! tháng))?"
    r"|(?= rưỡi(?! tỷ| triệu| ph| tiếng))))"
    r"(?: rưỡi)?"
    r"(?: (?:sáng|trưa|chiều|đêm|tối(?! (?:không|sẽ|muốn|bận))))?"
)
_LUNAR = "âm lịch|lịch (?:âm|ta)|rằm|(?:tháng|ra) giêng|tháng chạp(?! hành| nhận)"
_OF_OTHER_CALENDAR = (
    rf"(?:(?:{DAY}(?: ,| theo)?|ngày|{NUMBER}) )*(?:{_LUNAR})(?: (?:{_LUNAR}|{DAY}|tháng [0-9]+))*"
    rf"|{DAY} (?:âm|âl|al|tết|giêng|chạp|năm (?:sau|tới))|[0-9]{{1,2}} tết|{SPAN} làm việc"
)
"""These look like a day, but are counted otherwise."""
_WEEK_DAYS = 7
_ENGLISH_TIMES = {
    HOUR: english.HOURS,
    DAY: english.DAYS,
    SPAN: english.SPANS,
    MINUTES: english.MINUTES,
    VAGUE: english.VAGUE_TIMES,
}


def mark_times(sentence: Sentence) -> Sentence:
    """Put slots in place of the days, hours and durations."""
    timed = _mark_english_times(sentence).mark(_HOURS, HOUR, lambda match: read_hour(match[0]))
    timed = timed.mark(rf"(?:(?:{WEEKDAY}) )?tuần (?:sau|tới) nữa", VAGUE, str)
    named = timed.mark(_DAYS, DAY, lambda match: _quote_day(timed, match))
    return (
        named.mark(
            rf"(?P<count>{NUMBER}|nửa) (?P<unit>ngày|hôm|tuần"
            r"|nguoi(?=$| nua| nhé| vì| đi| ,| duoc))",
            SPAN,
            _count_days,
        )
        .mark(
            rf"{_COUNT} (?P<unit>phút|ph?|tiếng)(?P<half> rưỡi)?",
            MINUTES,
            _count_minutes,
        )
        .mark(r"(?:tuần|tháng) (?:sau|tới)|(?:vài|ít|dăm) (?:ba )?(?:ngày|hôm)", VAGUE, str)
        .mark(_OF_OTHER_CALENDAR, VAGUE, lambda _: _OF_OTHER_CALENDAR)
    )


def _mark_english_times(sentence: Sentence) -> Sentence:
    for word, readers in _ENGLISH_TIMES.items():
        for pattern, read in readers.items():
            sentence = sentence.mark_typed(pattern, word, read)
    return sentence


def list_other_days(sentence: Sentence) -> list[str]:
    """List the days of another calendar as they were typed: “23 tháng chạp”."""
    return [sentence.text[i:j] for _, i, j, value in sentence.tokens if value == _OF_OTHER_CALENDAR]


def mark_bare_day(sentence: Sentence) -> Sentence:
    """Take the number in “19 cơ” or “20 được không” for a day, where nothing else can be meant."""
    if sentence.list_typed(*TIMES):
        return sentence
    bare = f"(?:[12]?[0-9]|3[01])(?=$| (?:{ENDING}|cơ|đi|thôi|chứ|được|vậy|,|;))"
    return sentence.mark(bare, DAY, lambda match: f"ngày {match[0]}")


def _quote_day(sentence: Sentence, match: re.Match[str]) -> str | None:
    """Return a day's words so that they stand without their sentence; None for the name Mai."""
    if number := match["bare"] or match["number"]:
        return f"ngày {read_small_number(number)}"
    if sentence.extract(match).typed == "Mai" and match.start() > 0:
        return None
    return "hôm nay" if match["today"] else match[0].lower()


def _read_count(match: re.Match[str]) -> int:
    """Return how many days or minutes a duration has; 0 for a half."""
    return 0 if fold_text(match["count"]) == "nua" else read_small_number(match["count"])


def _count_days(match: re.Match[str]) -> int | None:
    is_weeks = fold_text(match["unit"]).startswith("tu")
    return _read_count(match) * (_WEEK_DAYS if is_weeks else 1) or None


def _count_minutes(match: re.Match[str]) -> int:
    count = _read_count(match)
    return count if fold_text(match["unit"]).startswith("p") else _count_delay(match)


def read_moment(
    sentence: Sentence, now: datetime, hours: dict[str, time], day: date | None = None
) -> datetime | None:
    """Return the moment that a sentence names; None if it names no day or hour.

    `hours` gives the usual hour for each part of the day, and under "" for none; without that, a
    day means its end. An hour alone is on `day`, or today. Of “from … to …” the last day counts.
    Raises NotADate, NoSuchDay, DateInPast, DateTooFar.
    """
    days = sentence.list_values(DAY)
    typed_hours = sentence.list_values(HOUR)
    part = _find_part_of_day(sentence)
    if not days and not typed_hours and not (part and day):
        return None
    if list_other_days(sentence) or (not days and sentence.list_values(VAGUE)):
        raise NotADate(", ".join(sentence.list_typed(*TIMES)))
    wording = days[-1] if days else f"{day or get_local_date(now):%d/%m/%Y}"
    return _read_day_at(wording, find_hour(sentence, hours), now)


def find_hour(sentence: Sentence, hours: dict[str, time]) -> time | None:
    """Return the hour that a sentence names, or the one in `hours` for its part of the day."""
    typed_hours: list[Hour] = sentence.list_values(HOUR)
    part = _find_part_of_day(sentence)
    # In “dời từ 8h sang 14h” the last hour counts, and in “từ 8h đến 11h” the first.
    if sentence.find(rf"{HOUR}(?: \S+){{0,2}} (?:sang|thành|xuống|qua)(?: \S+)? {HOUR}"):
        typed_hours = typed_hours[-1:]
    return typed_hours[0].convert_to_time(part) if typed_hours else hours.get(part, hours.get(""))


def _find_part_of_day(sentence: Sentence) -> str:
    """Return the part of the day that stands beside a day or an hour, as “sang”; else nothing."""
    if named := sentence.find(f"(?:{DAY}|in the) ({'|'.join(english.PARTS)})"):
        return english.PARTS[named[1].lower()]

    # Without its accent, “sáng” (morning) looks like “sang” (to).
    if sentence.find(MOVING) or not sentence.text.isascii():
        sentence = sentence.drop(_SANG_AS_TO)

    match = sentence.find(
        rf"(?P<part>{_PART}) (?:{DAY}|{HOUR})|{DAY} (?:buổi |vào buổi )?(?P<after>sáng|chiều)"
        rf"|buổi (?P<alone>{_PART})"
    )
    if match is None or match["part"] == "toi":  # also “tới”, until
        return ""
    return fold_text(match["part"] or match["after"] or match["alone"])


def _read_day_at(wording: str, hour: time | None, now: datetime) -> datetime:
    return parse_moment(f"{hour:%H:%M:%S} {wording}" if hour else wording, now)


# -- the time of a reminder -----------------------------------------------------------------------

PART = "xpart"
AHEAD = "xahead"
REPEATED = "xrepeated"
REVIEW = "xreview"
REMINDER_TIMES = (*TIMES, PART, AHEAD, REPEATED, REVIEW)
"""The further words: a part of the day, “two days before”, “every”, “a week before the review”."""

_USUAL_HOURS = {
    "sang": Hour(9, 0, "sang"),
    "trua": Hour(11, 30, "trua"),
    "chieu": Hour(14, 0, "chieu"),
    "toi": Hour(19, 0, "toi"),
    "dem": Hour(21, 0, "dem"),
    "dau": Hour(7, 30, "sang"),
    "dau sang": Hour(7, 30, "sang"),
    "dau chieu": Hour(13, 30, "chieu"),
    "cuoi": Hour(16, 30, "chieu"),
    "het": Hour(16, 30, "chieu"),
    "cuoi sang": Hour(11, 0, "sang"),
    "cuoi chieu": Hour(16, 30, "chieu"),
}
_PARTS = (
    rf"(?:(?P<edge>đầu|cuối) (?:giờ )?)?(?:buổi |in the )?"
    rf"(?P<part>{_PART}|{'|'.join(english.PARTS)})"
    r"(?: sớm)?(?! kiến| tạo| đa| thiểu)"
    r"|(?P<alone>đầu|cuối|hết(?= giờ)) (?:giờ(?: làm việc| làm)?|ngày)"
)
_COUNT = rf"(?P<count>{NUMBER}|nửa)"
_HALF = r"(?P<half> rưỡi| ?30(?: phút| p)?)?"
_CLOCK_HOURS = rf"{_COUNT} ?(?:giờ|h|g){_HALF}"
_AFTER = r"(?<=sau )(?<!thứ sau )(?<!tuần sau )(?<!tháng sau )"
_DELAYS = (
    rf"{_CLOCK_HOURS}(?= nữa)",
    rf"{_AFTER}(?![7-9]|[0-9]{{2}}){_CLOCK_HOURS}(?! (?:{_PART}))",
    rf"{_COUNT} tiếng(?: đồng hồ)?{_HALF}",
)
_EVENT = r"(?:(?:khi|ngày|giờ|hết|đến|cuộc|buổi) )*(?:hạn(?: nộp| chót| cuối)?|họp|hội nghị)"
_DAY_MINUTES = 24 * 60
_AMOUNT = f"(?:{SPAN}|{MINUTES})"


def mark_reminder_times(sentence: Sentence) -> Sentence:
    """Do what `mark_times` does, and also mark what is a time only beside “remind me”."""
    sentence = _mark_english_times(sentence)  # before “20th” is taken for a day of this month
    for pattern in _DELAYS:
        sentence = sentence.mark(pattern, MINUTES, _count_delay)
    sentence = (
        sentence.mark(
            r"day ([0-9]{1,2})|(?:the )?([0-9]{1,2}) (?:st|nd|rd|th)(?=$| xrepeated| at| to)",
            DAY,
            lambda match: f"ngày {match[1] or match[2]}",
        )
        .mark(
            "(?:ngày|hôm) (?:hết hạn|đến hạn|hạn chót|hạn cuối)(?: nộp)?(?! là)",
            AHEAD,
            lambda _: timedelta(),
        )
        .mark(
            "sau (?:giờ |khi )?(?:nghỉ|ăn) trưa|ăn trưa xong",
            PART,
            lambda _: _USUAL_HOURS["dau chieu"],
        )
        .mark(
            r"(?<=lúc )[0-9]{1,2}\.[0-9]{2}",
            HOUR,
            lambda match: read_hour(match[0].replace(".", ":")),
        )
        .mark("hôm qua", SPAN, lambda _: -1)
        .mark(r"ngày (?:mốt|[0-9]{1,2}\.[0-9]{1,2}(?:\.20[0-9]{2})?)", DAY, lambda match: match[0])
        .mark(
            r"(?<=lúc )[0-9]{1,2}(?= (?:sáng|chiều|tối))", HOUR, lambda match: Hour(int(match[0]))
        )
        .mark(
            rf"({NUMBER}) giờ (mười(?: lăm)?|(?:hai|ba) mươi(?: lăm)?)(?: phút)?",
            HOUR,
            _read_spoken_hour,
        )
        .mark(r"[0-9]{1,2}-[0-9]{1,2}(?:[hg]| giờ)", VAGUE, str)
        .mark(
            "giờ này tuần (?:sau|tới)|tuần (?:sau|tới) giờ này",
            MINUTES,
            lambda _: _WEEK_DAYS * _DAY_MINUTES,
        )
        .mark(
            "giờ này (?:ngày )?mai|(?:ngày )?mai (?:tầm )?giờ này", MINUTES, lambda _: _DAY_MINUTES
        )
    )
    timed = (
        mark_times(sentence)
        .mark(r"(?:^|(?<=trưa )|(?<=tối )|(?<=đêm )|(?<=xhour ))nay", DAY, lambda _: "hôm nay")
        .mark(r"(?:hôm )?mốt(?<!mot)", DAY, lambda _: "ngày kia")
        .mark(r"đầu tháng ([0-9]{1,2})", DAY, lambda match: f"1/{match[1]}")
        .mark(
            r"hôm (?:kia|khác|sau|ấy|đó)|(?:lát|tí|chút|xíu|mấy hôm) nữa|lát|tuần này|lúc khác"
            rf"|(?:đầu|giữa) (?:{VAGUE}|tuần|tháng)|(?:gần|sắp) (?:đến |tới |hết )?hạn"
            rf"|(?:(?<=xhour )|(?<=sáng )|(?<=chiều ))qua$|tuần trước|"
            r"(?:khi|lúc|hôm) (?:nào )?(?:rảnh|tiện)|hôm nào (?:đó|đấy)",
            VAGUE,
            str,
        )
        .mark(r"[0-9]+[hg:][0-9]*", VAGUE, str)  # no such hour exists
        .mark(_PARTS, PART, _read_part)
    )
    exact = timed.mark(
        rf"{HOUR} kém (?P<count>{NUMBER}|{MINUTES})", HOUR, lambda match: _read_to(timed, match)
    )
    return exact.mark(
        rf"trước (?:{_EVENT}(?: \S+){{0,4}}? |đó )?{_AMOUNT}|{_AMOUNT} trước {_EVENT}"
        rf"|{SPAN} trước(?= {DAY})|{_AMOUNT} before the (?:deadline|meeting)",
        AHEAD,
        lambda match: _sum_durations(exact.extract(match)),
    )


def _count_delay(match: re.Match[str]) -> int:
    hours = _read_count(match)
    return hours * 60 + (30 if match["half"] or not hours else 0)


def _read_spoken_hour(match: re.Match[str]) -> Hour:
    return Hour(read_small_number(match[1]), read_small_number(match[2]))


def _read_part(match: re.Match[str]) -> Hour | None:
    """Return the usual hour of a part of the day; a bare “toi” or “sang” needs a time beside it."""
    words = fold_text(" ".join(filter(None, match.group("edge", "alone", "part"))))
    before, after = match.string[: match.start()], match.string[match.end() :]
    is_after_time = not after and before.endswith((f"{DAY} ", f"{REPEATED} "))  # “mai toi lam”
    is_beside_time = is_after_time or after.startswith((f" {DAY}", f" {HOUR}", f" {REPEATED}"))
    if match[0] in ("toi", "sang", "dem") and not is_beside_time:
        return None
    return _USUAL_HOURS.get(english.PARTS.get(words, words))


def _read_to(sentence: Sentence, match: re.Match[str]) -> Hour:
    """Read “8h kém 15”."""
    words = sentence.extract(match)
    hour: Hour = words.list_values(HOUR)[0]
    minutes = sum(words.list_values(MINUTES)) if match["count"] == MINUTES else _read_count(match)
    return hour._replace(hour=hour.hour - 1 or 12, minute=60 - minutes)


def _sum_durations(sentence: Sentence) -> timedelta:
    days = sum(sentence.list_values(SPAN))
    minutes = sum(sentence.list_values(MINUTES))
    return timedelta(days=days, minutes=minutes)


def adds_to_time(time_so_far: Sentence, phrase: Sentence) -> bool:
    """Say whether a phrase only gives what a time still lacks, such as the hour of its day."""
    if not time_so_far.tokens:
        return True
    if time_so_far.find(MINUTES) or phrase.find(f"{MINUTES}|{SPAN}|{VAGUE}|{REPEATED}"):
        return False
    if time_so_far.find(PART) and any(hour.part for hour in phrase.list_values(HOUR)):
        return False  # “sáng mai nhắc tôi 2h chiều đi họp”
    kinds = (f"{DAY}|{SPAN}|{REVIEW}", HOUR, PART)
    repeats = any(time_so_far.find(kind) and phrase.find(kind) for kind in kinds)
    has_part = any(hour.part for hour in time_so_far.list_values(HOUR))
    return not repeats and not (has_part and phrase.find(PART))


def place_in_next_week(when: Sentence) -> Sentence:
    """Take a bare weekday for next week's."""
    tokens = (
        token._replace(value=f"{token.value} tuần sau")
        if token.word == DAY and compile_pattern(WEEKDAY).fullmatch(str(token.value))
        else token
        for token in when.tokens
    )
    return Sentence(when.text, tuple(tokens))


def read_reminder_time(
    when: Sentence, now: datetime, earlier: datetime | None = None, event: datetime | None = None
) -> datetime | None:
    """Return the moment that marked words name; None if they leave it unclear.

    A missing day or hour is that of the `earlier` time which they correct, or else today and 9:00.
    “Two days before” counts back from `event`, or from the named time. Raises as `read_moment`.
    """
    if when.find(f"{VAGUE}|{REVIEW}") or not when.tokens or len(when.list_values(HOUR)) > 1:
        return None
    if ahead := when.list_values(AHEAD):
        return _count_back(when.drop(AHEAD), ahead[0], now, event)
    if when.find(MINUTES):
        is_delay = not when.find(f"{DAY}|{HOUR}|{PART}")
        return _round_to_minute(now + _sum_durations(when)) if is_delay else None
    hour = choose_hour(when, get_default_hour(earlier))
    if hour is None:
        return None
    day = get_local_date(
        now + _sum_durations(when) if when.find(SPAN) else max(earlier or now, now)
    )
    wordings = when.list_values(DAY) or [f"{day:%d/%m/%Y}"]
    moments = {_read_next_day_at(wording, hour, now) for wording in wordings}
    return moments.pop() if len(moments) == 1 else None


def _round_to_minute(moment: datetime) -> datetime:
    return (moment + timedelta(seconds=30)).replace(second=0, microsecond=0)


def read_deadline_time(
    when: Sentence, now: datetime, hours: dict[str, time] = DEADLINE_HOURS
) -> datetime | None:
    """Read a reminder's words as a deadline: a day means its end, and a part of one its `hours`.

    Returns None if they name no single moment. Raises as `read_moment`.
    """
    if when.find(rf"{REPEATED}|{AHEAD}|không|\?"):
        return None

    last_hour = LAST_SECOND
    if not when.find(f"{HOUR}|{MINUTES}"):
        for part, end in hours.items():
            if when.list_values(PART) == [_USUAL_HOURS[part]]:
                when = when.drop(PART)
                last_hour = end
    return read_reminder_time(when, now, datetime.combine(get_local_date(now), last_hour, ZONE))


def _count_back(
    when: Sentence, ahead: timedelta, now: datetime, event: datetime | None
) -> datetime | None:
    if event is None or when.find(DAY):
        is_known = when.find(DAY if ahead.days else HOUR)
        named = read_reminder_time(when, now) if is_known else None
        return named - ahead if named else None
    if ahead and not ahead.days:
        return event - ahead
    hour = choose_hour(when, get_default_hour(None))
    return _read_day_at(f"{get_local_date(event - ahead):%d/%m/%Y}", hour, now)


def get_default_hour(earlier: datetime | None) -> time:
    """Return the hour of a reminder that names none: that of the time it corrects, or 9:00."""
    return convert_to_local(earlier).time() if earlier else time(_USUAL_HOURS["sang"].hour)


def choose_hour(when: Sentence, default: time) -> time | None:
    """Return the hour that marked words name, or the default; None for one that no day has."""
    parts: list[Hour] = when.list_values(PART)
    hours: list[Hour] = when.list_values(HOUR) or parts
    if hours:
        return hours[0].convert_to_time(next((hour.part for hour in parts if hour.part), ""))
    return default


def _read_next_day_at(wording: str, hour: time, now: datetime) -> datetime:
    """Read a day at an hour; on Monday at noon, “8h thứ hai” is next Monday."""
    try:
        return _read_day_at(wording, hour, now)
    except NotADate, NoSuchDay:
        raise NoSuchDay(wording) from None
    except DateInPast as passed:
        if not compile_pattern(WEEKDAY).fullmatch(wording):
            raise DateInPast(datetime.combine(get_local_date(passed.moment), hour, ZONE)) from None
    return _read_day_at(f"{wording} tới", hour, now)
