"""Tell the words that give a command from those that it passes on: a reason, a message, a name."""

from dataclasses import replace

from handlers.intents.intents import ITEM, UNIT
from handlers.intents.moments import DAY, HOUR, MINUTES, SPAN, TIMES
from handlers.intents.names import STRANGER
from handlers.intents.periods import PERIOD
from handlers.intents.sentence import Sentence, Token
from handlers.intents.slots import THEM
from models.year.tables import MeetingKind

_PERSON = "tôi|mình|em|anh|chị|cô|chú|cháu|bạn|bot|đồng chí"
LEAD = (
    rf"(?:(?:{_PERSON}|ơi|à|ừ|dạ|vâng|ok|chào|alo|này|thế|vậy|rồi|giờ|thì|nhờ|phiền|làm ơn"
    r"|vui lòng|hãy"
    r"|giúp|hộ|cho|muốn|cần|xin|có thể|đề nghị|tiện|,|;) )*"
)
"""Whatever may stand before the verb of a command."""
EVERYBODY = (
    r"(?:(?:tất cả|toàn bộ|toàn thể) )?(?:các|mọi) (?:đơn vị|bên|đồng chí)(?: thành viên"
    r"| trong (?:cụm|khối))?"
    r"|mọi người|(?:cả|toàn) (?:cụm|khối|bộ)|tất cả|anh em|chung|everyone|everybody|all units"
)
MEETING = r"(?<!tổng )(?<!phối )(?<!trường )(?<!phù )họp|hội nghị"
_COURTESY = (
    rf"(?:(?:nhé|ạ|nhỉ|với|đi|luôn|giúp(?: (?:{_PERSON}))?|(?:có )?được không|(?:xin "
    rf"|{_PERSON} )?cảm ơn(?: \S+){{0,3}}"
    rf"|(?:nhé|ạ) (?:{_PERSON})|,|;|:|\?)(?: |$))+$"
)
_FRAME_WORDS = (
    r"xét|đồng ý|nhất trí|chấp thuận|(?:chậm|muộn) nhất|"
    rf"{EVERYBODY}|{_PERSON}|{UNIT}|{THEM}|{STRANGER}|{ITEM}|{PERIOD}|{'|'.join(TIMES)}|{MEETING}"
    r"|cụm trưởng|đơn vị|(?:chưa|chậm|trễ) nộp|tự chấm|thi đua|thời (?:hạn|gian)|làm ơn"
    r"|vui lòng|có thể|đề nghị"
    r"|cảm ơn|được không|tổng kết|thẩm định|kết quả|hồ sơ|báo cáo|hoàn thành|khẩn trương|bị trừ"
    r"|sắp tới|thông cảm"
    r"|cho|của|bên|và|với|về|đến|tới|sang|qua|hết|trước|trong|vào|lúc|từ|thêm|nữa|lại|hạn|chót"
    r"|cuối|nộp|bài|bảng"
    r"|điểm|sửa|gửi|ngày|hôm|sáng|chiều|trưa|xin|phép|muốn|cần|nhờ|phiền|hãy|giúp|hộ|nhé|ạ|ơi"
    r"|dạ|vâng|à|đi|luôn"
    r"|ngay|gấp|sớm|nhanh|lên|giờ|thì|là|thế|vậy|rồi|riêng|mấy|các|những|hai|cả|cái|một|lần"
    r"|tiếng|chút|này|đó"
    r"|chúng|cuộc|buổi|cụm|khối|được|để|chào|thôi|ừ|ok|mới|nào|ai|dùm|mong|kính|thưa|trừ|ngoại"
    r"|lời|tin|dự|ở|\?"
)
"""Words that belong to the wording of a command, and say nothing that must be passed on."""
_BECAUSE = (
    r"(?:với |kèm )?lý do(?: là| vì)?(?: :)?|(?:bởi|tại) vì|(?<!đơn )vì|(?<!hôm )(?<!lý )do"
    r"|because|:"
)
_CONTENT_AT_LEAST = 2
_HONORIFIC = "đồng chí|anh|chị|ông|bà|cô|chú|em|duoc"
_POSITION = (
    r"(?:phó |quyền )?(?:tổng )?(?:giám đốc|(?:chi )?cục (?:trưởng|phó)|chánh \S+ \S+"
    r"|trưởng (?:phòng|ban)|chủ tịch)"
    r"|phó (?:phòng|ban|văn phòng)|chuyên viên|kế toán trưởng|pgd|pct|cvp"
)
_NOBODY = (
    r"người(?: khác)?|cấp phó|cán bộ|đại diện|ai(?: đó)?|một|phó|của|tôi|mình|sẽ|là|cho|bên"
    r"|đơn vị|,|:"
)
_KINDS = {
    MeetingKind.PREPARATORY: "trù bị",
    MeetingKind.MID_YEAR: "sơ kết",
    MeetingKind.YEAR_END: "tổng kết",
    MeetingKind.SIGNING: "ký(?: kết)? giao ước",
}


def quote(words: Sentence) -> str:
    """Return words as they were typed, without the courtesies at their end."""
    return words.drop(_COURTESY).drop("^(?:(?:,|;|:) ?)+").typed.strip()


def _has_content(words: Sentence) -> bool:
    return len(words.drop(_FRAME_WORDS).tokens) >= _CONTENT_AT_LEAST


def _is_plain_statement(clause: Sentence) -> bool:
    """Say whether a clause without slots tells something, though mostly in a command's words."""
    has_slot = any(token.value is not None for token in clause.tokens)
    is_long = len(clause.tokens) > 2 * _CONTENT_AT_LEAST
    return is_long and not has_slot and bool(clause.drop(_FRAME_WORDS).tokens)


def separate_reason(sentence: Sentence, trigger: str) -> tuple[Sentence, str]:
    """Split a sentence into the command, whose verb matches `trigger`, and the reason for it."""
    frame: list[Token] = []
    reasons: list[Sentence] = []
    is_explained = False
    for clause in sentence.split(",|;|(?:cho )?nên"):
        marker = clause.find(_BECAUSE)
        start, stop = clause.locate(marker) if marker else (len(clause.tokens),) * 2
        before, after = clause.cut(0, start), clause.cut(stop)
        if after.find(trigger) and not sentence.cut(0, len(frame) + start).find(trigger):
            before, after = replace(clause, tokens=before.tokens + after.tokens), clause.cut(0, 0)
        if before.find(trigger) and not is_explained:
            command, loose = _separate_loose_words(before, trigger)
            frame += command.tokens
            reasons += loose
        elif _has_content(before) or _is_plain_statement(before):
            reasons.append(before)
        else:
            frame += before.tokens
        reasons.append(after)
        is_explained = is_explained or bool(after.tokens and frame)
    text = ", ".join(filter(None, map(quote, reasons)))
    return replace(sentence, tokens=tuple(frame)), text


def _separate_loose_words(clause: Sentence, trigger: str) -> tuple[Sentence, list[Sentence]]:
    """Split off a reason that stands before or after the verb without any sign."""
    match = clause.find(trigger)
    start, stop = clause.locate(match) if match else (0, 0)
    before, after, loose = clause.cut(0, start), clause.cut(stop), []
    first, last = 0, len(clause.tokens)
    if _has_content(before):
        first = clause.tokens.index(before.drop(_FRAME_WORDS).tokens[0])
        loose.append(clause.cut(first, start))
    if _has_content(after):
        last = clause.tokens.index(after.drop(_FRAME_WORDS).tokens[0])
        last -= last > stop and clause.tokens[last - 1].word in (ITEM, "đi", "di")
        loose.append(clause.cut(last))
    head = clause.tokens[:first] if _has_content(before) else before.tokens
    return replace(clause, tokens=head + clause.tokens[start:last]), loose


def find_message(sentence: Sentence, verb: str) -> tuple[Sentence, str] | None:
    """Split “thông báo cho cả cụm là …” into the address and the message; None without one."""
    address = (
        rf"giúp(?: (?:{_PERSON}))?|cho|tới|đến|với|gửi|bên|và|{EVERYBODY}|{UNIT}|{THEM}"
        rf"|{STRANGER}|cụm(?= :| là)"
        r"|thông báo|biết|khẩn|gấp|mới|nhé|(?:nội dung )?như sau|nội dung|,"
    )
    match = sentence.find(rf"^{LEAD}(?:{verb})(?: (?:{address}))*(?: là| rằng)?(?: :)?")
    if match is None:
        return None
    stop = sentence.locate(match)[1]
    message = sentence.cut(stop)
    if len(message.drop(_COURTESY).tokens) < _CONTENT_AT_LEAST or message.find("^một việc"):
        return None
    text = sentence.text[message.tokens[0].start :].strip()
    return sentence.cut(0, stop), _capitalise(
        text.rstrip('”"')
        if sentence.text[: message.tokens[0].start].rstrip().endswith(("“", '"'))
        else text
    )


def _capitalise(text: str) -> str:
    return text[:1].upper() + text[1:]


def find_motion(sentence: Sentence) -> tuple[Sentence, str] | None:
    """Split “lấy ý kiến nhanh: …” into the command and the question, with options on own lines."""
    verb = (
        rf"(?:(?:mở|tạo|tổ chức|làm|lập|lấy|cho(?: (?:{EVERYBODY}|cụm))?)(?: giúp(?: \S+)?)?"
        r"(?: một| cái| cuộc| 1)* )"
        r"(?:biểu quyết|bình chọn|bỏ phiếu|thăm dò|vote|poll|khảo sát|phiếu(?: (?:hỏi|lấy"
        r"|xin) ý kiến)?)|biểu quyết"
        r"|(?:lấy|xin|hỏi|thăm dò) ý kiến|thăm dò"
    )
    terms = (
        rf"nhanh|kín|công khai|giúp(?: (?:{_PERSON}))?|{EVERYBODY}|cụm|cho"
        rf"|(?:trong|thời gian|hạn)(?: vòng)?|{MINUTES}|{SPAN}"
        rf"|(?<=trong ){HOUR}|,|về|việc|xem|nội dung|câu hỏi|là|với|:"
    )
    match = sentence.find(rf"^{LEAD}(?:{verb})(?: (?:{terms}))*")
    if match is None or (sentence.find("dự thảo") and not sentence.find(":|không|thông qua")):
        return None
    stop = sentence.locate(match)[1]
    frame, question = sentence.cut(0, stop), sentence.cut(stop)
    if ending := question.find(
        rf"(?:(?:,|;) )?(?:(?:trong|thời gian|hạn|mở)(?: vòng)? (?:{MINUTES}|{SPAN}|{HOUR})"
        rf"|(?:bỏ )?phiếu kín)(?: \S+){{0,4}}$"
    ):
        start = question.locate(ending)[0]
        frame = replace(frame, tokens=frame.tokens + question.tokens[start:])
        question = question.cut(0, start)
    if len(question.drop(_COURTESY).tokens) <= _CONTENT_AT_LEAST or question.find(
        "^(?:đồng ý hay không|một việc)$"
    ):
        return None
    return frame, _capitalise(_list_options(question))


def _list_options(question: Sentence) -> str:
    """Add the options of “họp ở A hay B” on lines of their own."""
    text = question.drop(r"(?:(?:nhé|ạ|,|;)(?: |$))+$").typed
    choice = question.drop(_COURTESY)
    match = choice.find(
        rf"(?:(?:ở|tại|vào|chọn|đi|:) |(?=(?:sáng |chiều )?{DAY} ))(?P<options>(?:(?!ở |tại "
        rf"|: )\S+ ){{1,12}}(?:hay|hoặc) (?!không|chưa|thôi).+)"
    )
    if match is None or "\n" in text:
        return text
    options = choice.extract(match, "options").split(",|(?:hay|hoặc)(?: là)?(?: ở| tại| vào)?")
    return "\n".join([text, *(_capitalise(option.typed) for option in options)])


def separate_place_and_topic(sentence: Sentence) -> tuple[Sentence, str, str]:
    """Split a call to a meeting into the rest, the place and what the meeting is about."""
    stops = rf",|;|{DAY}|{HOUR}|(?:vào|lúc|từ|sáng|chiều) (?:lúc |sáng |chiều )?x\S+"
    place, topic = (
        "tại(?! liệu)|ở|địa điểm(?: họp)?(?: là| sang| về| :)*",
        "(?:để |về việc |về |nội dung(?: là| :)? |vì |(?=bàn ))",
    )
    venue = _match_until(rf"{stops}|để|về|bàn|nội dung|vì")
    rooms, parts = "hội trường|phòng họp|trực tuyến", []
    for pattern in (
        rf"(?:(?:{place}) |(?={rooms}))(?P<words>{venue})",
        rf"{topic}(?P<words>{_match_until(stops)})",
    ):
        match = sentence.find(pattern)
        parts.append(quote(sentence.extract(match, "words")) if match else "")
        if match:
            start, stop = sentence.locate(match)
            sentence = replace(sentence, tokens=sentence.tokens[:start] + sentence.tokens[stop:])
    return sentence, _capitalise(parts[0]), _capitalise(parts[1])


def _match_until(stops: str) -> str:
    """Return the pattern of a run of words that ends before one of `stops`."""
    word = rf"(?!(?:{stops})(?!\S))\S+"
    return f"{word}(?: {word})*"


def find_meeting_kind(sentence: Sentence) -> str:
    """Return the kind of meeting that a sentence names; a thematic one if it names none."""
    kinds = (kind for kind, words in _KINDS.items() if sentence.find(words))
    return next(kinds, MeetingKind.THEMATIC).value


def find_substitute(sentence: Sentence) -> tuple[str, str] | None:
    """Return the name and the position of who goes instead; None if nobody is sent."""
    goes = r"(?:sẽ )?(?:đi|dự|họp|tham dự|tham gia)(?: (?:họp|dự|hội nghị|cuộc họp|tổng kết))*"
    sends = r"cử|ủy quyền(?: cho)?|phân công|giao(?: cho)?"
    for pattern in (
        rf"(?:người )?{goes} thay(?: \S+){{0,3}}? (?:là|:) (?P<who>.+)",
        rf"(?:{sends}) (?!{goes})(?P<who>.+?)(?: ,)? (?:{goes}|thay)",
        rf".*(?:nhờ|để|cho) (?P<who>.+?) {goes} thay",
        rf"(?:^|(?<=, )|(?<=; ))(?P<who>(?:(?!không |bận |; )\S+ )+?){goes} thay",
        rf"(?P<who>(?:{_HONORIFIC}|{_POSITION}) (?:[^ ,;]+ )+?)(?:sẽ )?thay (?:mặt )?(?:tôi|mình)",
        rf"(?:cử|ủy quyền cho) (?P<who>(?:{_HONORIFIC}|{_POSITION}) .+)",
    ):
        if match := sentence.find(pattern):
            return read_person(sentence.extract(match, "who"))
    return ("", "") if sentence.find(rf"{goes} thay") else None


def read_person(words: Sentence) -> tuple[str, str]:
    """Split “anh Lê An, Phó Giám đốc” or “phó giám đốc Lê An” into the name and the position."""
    words = words.drop(_COURTESY).drop(
        rf"^(?:(?:{_NOBODY}|{'|'.join(TIMES)}) )*(?:{_HONORIFIC})(?= \S)"
    )
    name, position = words, words.cut(0, 0)
    if match := words.find(_POSITION):
        start, stop = words.locate(match)
        following = words.cut(stop).find(rf",|là|{_HONORIFIC}")
        if words.cut(0, start).drop(_NOBODY).tokens:
            name, position = words.cut(0, start), words.cut(start)
        else:
            stop += words.cut(stop).locate(following)[0] if following else 0
            name, position = words.cut(stop), words.cut(start, stop)
    elif comma := words.find(","):
        start, stop = words.locate(comma)
        name, position = words.cut(0, start), words.cut(stop)
    name = name.drop(rf"^(?:(?:,|là|{_HONORIFIC}) )+|(?:(?:,|là)(?: |$))+$")
    typed = name.typed if name.drop(_NOBODY).tokens else ""
    return typed.title() if typed.islower() else typed, _capitalise(quote(position))
