"""Recognise a command by its verb, and read its slots from the rest of the sentence."""

import re
from collections.abc import Callable
from dataclasses import replace
from datetime import date, time

from handlers.intents import grammar
from handlers.intents.commands import free_text
from handlers.intents.commands.command import Command, Verb
from handlers.intents.commands.free_text import EVERYBODY, LEAD, MEETING, separate_reason
from handlers.intents.facts import Facts
from handlers.intents.follow_ups import Exchange
from handlers.intents.intents import ITEM, UNIT
from handlers.intents.moments import DAY, HOUR, MINUTES, SPAN, TIMES, VAGUE, Hour, read_moment
from handlers.intents.names import STRANGER
from handlers.intents.sentence import Sentence
from handlers.intents.slots import THEM
from models.shared.days import local, local_date
from models.shared.refusals import Refusal

_DEADLINE_HOURS = {"sang": time(11, 30), "trua": time(12), "chieu": time(17)}
_MEETING_HOURS = {"": time(8), "chieu": time(14), "toi": time(19)}
_TIME = "|".join(TIMES)
_WHO = rf"{UNIT}|{THEM}|{STRANGER}"
_VOTE = "bỏ phiếu|biểu quyết|bầu|bình chọn|phiếu|vote"
_MORE_TIME = (
    r"nới|du di|châm chước|linh động|nộp (?:chậm nhất|muộn nhất)"
    r"|(?:được|cho|để) nộp (?:đến|tới|sang|vào)|"
    rf"hạn (?:mới|của {UNIT}) (?:là|sang|thành)|cộng (?:thêm )?{SPAN}|"
    r"gia hạn|(?:lùi|dời|nới|kéo dài|kéo|giãn|đổi|chuyển|hoãn|đẩy|lui|thêm"
    r"|đặt lại)(?: \S+){0,2} hạn|khất"
    rf"|thêm (?:thời gian|{SPAN}|{VAGUE}|mấy (?:ngày|hôm))"
    rf"|(?:xin|cho)(?: \S+){{0,5}} nộp (?:muộn|trễ|chậm|sau|bù)"
    rf"|(?:cho|để) (?:bên )?(?:{_WHO})(?: \S+){{0,5}} (?:đến|tới|sang|qua)(?: hết| sáng"
    rf"| chiều)? (?:{_TIME})"
    rf"|xin(?: \S+){{0,3}} (?:đến|tới|sang|vào)(?: hết)? (?:{DAY}|{VAGUE})|xin (?:lùi|hoãn|dời)"
    r"|extend"
)
_REMIND = (
    r"nhắc(?: nhở)?|đôn đốc|đốc thúc|thúc giục|giục|hối(?: thúc)?(?= x| mấy| các| bên| giúp)"
    r"|thúc(?<!kết thúc)(?<!chính thúc)(?<!hình thúc)|remind"
)
_RETURN = (
    r"(?:gửi|chuyển|hoàn) trả|bác (?:bảng|bài|hồ sơ)"
    r"|(?:không|chưa) (?:nhận|chấp nhận|duyệt) (?:bảng|bài|hồ sơ) (?:của )?xunit|"
    rf"(?<!kiểm )(?<!phúc )(?<!thẩm )trả(?! lời)(?: \S+){{0,2}} (?:lại|về|bài|bảng|hồ sơ|{_WHO})"
    rf"|(?:yêu cầu|bảo|cho|bắt|đề nghị) (?:bên )?(?:{_WHO}) (?:làm|chấm|sửa|nộp) lại"
)
_OBJECT = (
    r"oan|(?:trừ|hạ|chấm).* (?:không|chưa) (?:đúng|hợp lý|công bằng)|"
    r"thắc mắc(?= (?:về )?(?:điểm|xitem))|kháng nghị|(?:xin|đề nghị) (?:cộng|trả|tính|khôi phục)"
    r"(?: lại)? điểm|"
    r"khiếu nại|phúc khảo|phúc tra|kiến nghị|phản đối"
    r"|(?:không|chưa) (?:đồng ý|nhất trí|đồng tình|chịu|phục)"
    rf"|(?:đề nghị|xin|nhờ|yêu cầu)(?: \S+){{0,2}} (?:xem(?: xét)?|chấm) lại"
    rf"|(?:có|nêu|gửi|xin) ý kiến(?= (?:về |với |ở )?(?:điểm|{ITEM}))"
    rf"|(?:trừ|chấm)(?: \S+){{0,3}} (?:oan|sai|không đúng|chưa đúng|chưa thỏa đáng)"
    rf"|ý kiến (?:về )?{ITEM}"
)
_ABSENT = (
    r"(?:xin|cho \S+) (?:cáo|kiếu|khất họp|miễn)|cáo (?:bận|vắng|ốm)|nghỉ (?:buổi )?họp"
    r"|đành vắng|xin lỗi.* vắng|"
    r"(?:vắng|nghỉ) (?:buổi|cuộc|hội nghị)|(?:không|chẳng) (?:sang|qua|ra|lên|vào|góp mặt"
    r"|thu xếp)(?: \S+){0,3} (?:họp|hội nghị)|"
    r"(?:xin|báo)(?: phép)?(?: được| cho \S+)? (?:vắng|nghỉ)(?! hưu)(?: mặt)?|vắng (?:mặt|họp)"
    r"|(?:tôi|mình|em|chị|anh|sẽ) vắng|cáo lỗi"
    r"|không (?:thể )?(?:đi|dự|tham dự|đến|tới|về|có mặt)(?: dự)?(?: họp| hội nghị| cuộc họp)?"
    r"(?: \S+){0,3} được"
    r"|không (?:thể )?(?:đi |đến |tham )?(?:dự|họp)|không tham gia (?:được )?(?:họp|hội nghị"
    r"|cuộc họp)"
)
_ATTEND = (
    r"(?:tôi|mình|em|chị|anh|chú|bác|cô)(?: sẽ| có)? (?:sang|qua|lên|về|đến|tới|ra) (?:dự|họp)"
    r"|nhận lời|"
    r"(?:đăng ký|ghi tên)(?: \S+){0,3} (?:dự|đi họp)"
    r"|sẽ (?:đến|tới|đi|tham gia)(?: \S+)? (?:đúng giờ|đầy đủ|họp|hội nghị)|"
    r"xác nhận(?: \S+){0,3} (?:dự|tham dự|đi họp|có mặt)|(?:sẽ|có|vẫn) (?:đi |đến |tham )?dự"
    r"|sẽ(?: \S+){0,2} (?:có mặt|đi họp|về họp|đến họp)|(?:đi|về|dự) họp (?:chứ|chớ)"
    r"|(?:có|vẫn) đi họp|(?:tôi|mình|em|chị|anh) (?:đi họp|dự họp|tham dự|dự được|đi được)"
)
_CALL = (
    rf"(?:gọi|lên|mở|xếp|đặt|bố trí|sắp xếp)(?: một| 1)?(?: cuộc| buổi| phiên)? họp|"
    rf"(?:mời|triệu tập|tổ chức|(?:lên|đặt|xếp|tạo) lịch|tạo|hẹn)(?: \S+){{0,6}}? (?:{MEETING})"
    rf"|^{LEAD}(?:(?:{_TIME}|sáng|chiều|cụm|cả) )*họp"
)
_SHIFT = (
    rf"(?:dời|lùi|hoãn|đổi|chuyển)(?: \S+){{0,3}} (?:{MEETING})"
    rf"|(?:{MEETING})(?: \S+){{0,2}} (?:dời|lùi|chuyển|đổi) (?:sang|đến|qua|về)"
)
_QUIET = (
    r"cấm (?:nhắn|nhắc|gửi)|"
    r"(?:đừng|không|khỏi|ngừng|thôi) (?:gửi|gọi|réo)|để (?:\S+ )?(?:yên|ngủ|nghỉ)"
    r"|tắt (?:\S+ )?(?:báo|tiếng)|"
    r"(?:đừng|không|chớ|khỏi|ngừng|tắt|miễn)(?: \S+){0,2} (?:nhắn|nhắc|báo|phiền|gửi tin"
    r"|nhận tin|chuông)"
    r"|yên lặng|im lặng|yên tĩnh|giờ nghỉ|chỉ (?:nhắn|nhắc|gửi|báo)"
)
_NOON = 12

Reader = Callable[[Facts, Sentence, Exchange], Command | None]


def read_command(facts: Facts, sentence: Sentence, last: Exchange) -> Command | None:
    """Return the command that a sentence gives; None if it gives none, or only opens a screen."""
    if not facts.cluster:
        return None
    readers: tuple[Reader, ...] = (_read_quiet, _read_quick_vote, _read_announcement)
    if not grammar.asks_for_facts(sentence) and not grammar.forbids(sentence):
        readers += (_read_substitute, _read_return, _read_objection, _read_reminder)
        readers += (_read_absence, _read_meeting, _read_more_time)
    found = next(filter(None, (read(facts, sentence, last) for read in readers)), None)
    return found and replace(found, cluster=facts.cluster, stamp=facts.turn.draft_id)


def fill_units(facts: Facts, command: Command, sentence: Sentence, last: Exchange) -> Command:
    """Add the units that a sentence names or refers to, less those after “trừ”."""
    wanted, *excepted = [*sentence.split(rf"(?:ngoại )?trừ(?= (?:bên )?{UNIT})")] or [sentence]
    units = wanted.list_values(UNIT)
    if not units and wanted.list_values(THEM):
        units = last.list_units(facts)
    if not units and (excepted or wanted.find("(?:chưa|chậm|trễ) nộp|còn (?:nợ|thiếu)")):
        units = facts.owing if command.verb in (Verb.REMIND, Verb.EXTEND) else []
    spared = {unit for part in excepted for unit in part.list_values(UNIT)}
    for name in sentence.list_values(STRANGER):
        command = command.remark(facts.turn.t("The cluster has no unit “%(name)s”.", name=name))
    return replace(
        command, units=tuple(unit for unit in dict.fromkeys(units) if unit not in spared)
    )


def fill_time(facts: Facts, command: Command, sentence: Sentence) -> Command:
    """Add the moment or the number of days that a sentence names, or say why that is not used."""
    t, hours, day = facts.turn.t, _DEADLINE_HOURS, _find_present_day(facts, command)
    if command.verb in (Verb.CALL_MEETING, Verb.MOVE_MEETING):
        hours = dict(_MEETING_HOURS)
        if command.at:
            hours[""] = local(command.moment).time()
        elif command.verb is Verb.MOVE_MEETING and facts.coming:
            hours[""] = local(facts.coming.starts_at).time()
    try:
        moment = read_moment(sentence, facts.turn.now, hours, day)
    except Refusal as refusal:
        return replace(command, at="").remark(refusal.said(t))
    if moment:
        return replace(command, at=moment.isoformat(), days=0)
    if spans := sentence.list_values(SPAN):
        return replace(command, at="", days=spans[0])
    for words in sentence.list_typed(VAGUE, MINUTES):
        command = command.remark(t("I need an exact day for “%(words)s”.", words=words))
    return command


def _find_present_day(facts: Facts, command: Command) -> date | None:
    """Return the day to which an hour alone refers."""
    if command.at:
        return local_date(command.moment)
    is_moved = command.verb is Verb.MOVE_MEETING
    return local_date(facts.coming.starts_at) if is_moved and facts.coming else None


def _read_with_reason(
    facts: Facts, verb: Verb, sentence: Sentence, trigger: str, last: Exchange
) -> Command:
    frame, reason = separate_reason(sentence, trigger)
    # “Hải quan đang bận, cho họ thêm 3 ngày” names the unit in the reason.
    named = frame if frame.find(rf"{UNIT}|{STRANGER}") or not sentence.find(UNIT) else sentence
    return fill_time(facts, fill_units(facts, Command(verb, text=reason), named, last), frame)


def _read_more_time(facts: Facts, sentence: Sentence, last: Exchange) -> Command | None:
    # A unit with a day or a span, in no question, can only be given time.
    is_implied = (
        sentence.find(UNIT)
        and sentence.find(rf"{SPAN}|(?:đến|tới|sang|hạn)(?: \S+){{0,2}} {DAY}")
        and not grammar.is_yes_no_question(sentence)
        and not sentence.find(rf"{MEETING}|đã nộp|(?:muộn|trễ|chậm) {SPAN} rồi")
    )
    if not (is_implied or sentence.find(_MORE_TIME)) or sentence.find(
        rf"{_VOTE}|giải trình|hạn (?:góp ý|báo cáo)"
    ):
        return None
    trigger = _MORE_TIME if sentence.find(_MORE_TIME) else rf"{SPAN}|{DAY}"
    command = _read_with_reason(facts, Verb.EXTEND, sentence, trigger, last)
    if not facts.look_up("run"):
        if set(command.units) - {facts.unit} or sentence.find(EVERYBODY):
            return command
        return replace(command, verb=Verb.ASK_TIME, units=())
    if command.units or sentence.find(_WHO):
        return command
    if sentence.find(EVERYBODY) or not sentence.find("gia hạn|thêm|xin"):
        return replace(command, verb=Verb.MOVE_DEADLINE)
    return replace(command, units=last.units)


def _read_return(facts: Facts, sentence: Sentence, last: Exchange) -> Command | None:
    if not sentence.find(_RETURN) or sentence.find("bị trả"):
        return None
    command = _read_with_reason(facts, Verb.RETURN, sentence, _RETURN, last)
    return command if sentence.find(_WHO) else replace(command, units=last.units)


def _read_reminder(facts: Facts, sentence: Sentence, last: Exchange) -> Command | None:
    urge = (
        rf"{_REMIND}|^{LEAD}(?:nhắn|bảo|kêu|báo|gọi)(?= (?:cho )?(?:bên )?(?:{_WHO}|{EVERYBODY}"
        rf"|mấy)(?: \S+){{0,3}} nộp)"
    )
    other = (
        r"(?:lịch|mốc|tự|bị|được|lần|tin|tần suất|dừng|đặt|bớt|nhận) nhắc"
        r"|nhắc (?:tôi|mình|em|chị|anh|việc|trước|nhiều|tự động|hoài|mãi)"
    )
    if not sentence.find(urge) or sentence.find(other):
        return None
    frame, words = separate_reason(sentence, urge)
    named = frame if frame.find(_WHO) else sentence
    is_of_sheets = sentence.find("nộp|chấm|bảng|bài|hạn|submitted")
    if sentence.find(_VOTE) or (last.question == "turnout" and not is_of_sheets):
        return fill_units(facts, Command(Verb.REMIND_VOTERS), named, last)
    if sentence.find("xác nhận|giấy mời") or (last.question == "replies" and not is_of_sheets):
        return fill_units(facts, Command(Verb.REMIND_INVITED), named, last)
    if sentence.find("báo cáo(?! tự)|giao ước|đăng ký|góp ý"):
        return None
    is_plain = (
        is_of_sheets
        or sentence.find("chưa|chậm|trễ|late|handed|behind")
        or not sentence.find(rf"{_WHO}|{EVERYBODY}")
    )
    if words and not is_plain and (told := free_text.find_message(sentence, _REMIND)):
        return fill_units(facts, Command(Verb.ANNOUNCE, text=told[1]), told[0], last)
    command = fill_units(facts, Command(Verb.REMIND), named, last)
    if not command.units and not sentence.find(STRANGER):
        is_for_all = sentence.find(rf"{EVERYBODY}|hết|ai|mấy|những")
        command = replace(command, units=(not is_for_all and last.units) or tuple(facts.owing))
    for unused in filter(None, [words, *frame.list_typed(*TIMES)]):
        remark = facts.turn.t("The reminder has a fixed text, without “%(words)s”.", words=unused)
        command = command.remark(remark)
    return command


def _read_objection(facts: Facts, sentence: Sentence, last: Exchange) -> Command | None:
    others = rf"{_VOTE}|dự thảo|(?:xem|trả lời|các|những|có) (?:kiến nghị|khiếu nại)"
    if not sentence.find(_OBJECT) or sentence.find(others) or sentence.find("(?:biết|thấy) không"):
        return None
    frame, reason = separate_reason(sentence, _OBJECT)
    codes = sentence.list_values(ITEM)
    item = facts.find_item(codes[0]) if codes else facts.find_subject(sentence) or last.item
    command = fill_units(facts, Command(Verb.OBJECT, text=reason, item=item), frame, last)
    if codes and not item:
        return command.remark(facts.turn.t("I did not find that item in the criteria table."))
    # While a vote is open, “tôi không đồng ý …” may be somebody's choice.
    return command if item or (not facts.votes and (reason or facts.look_up("review"))) else None


def _read_announcement(facts: Facts, sentence: Sentence, last: Exchange) -> Command | None:
    verb = (
        rf"(?:chuyển|gửi)(?= (?:tới|đến|cho) (?:{EVERYBODY}) thông báo)|"
        r"loan (?:báo|tin)|(?:đăng|phát|đưa) tin|truyền đạt|thông tin(?= (?:cho|tới|đến))|"
        r"(?:(?:gửi|đăng|ra|soạn|phát|tạo|viết)(?: giúp(?: \S+)?)?(?: một| cái| 1)? )?thông báo"
        r"|(?:nhắn(?: tin)?|báo(?: tin)?|gửi(?: tin(?: nhắn)?)?|phổ biến|nói)(?=(?: giúp"
        rf"(?: \S+)?)?(?: cho| tới| đến| với)? (?:{EVERYBODY}|{_WHO}))"
        r"|announce"
    )
    told = free_text.find_message(sentence, verb)
    if told is None:
        return None
    address, text = told
    is_dictated = address.find(r":|rằng|là|nội dung")
    if not is_dictated and (grammar.asks_for_facts(sentence) or not facts.look_up("run")):
        return None
    if not is_dictated and address.find("nhắn|báo(?<!thông báo)") and sentence.find("nộp(?! .*x)"):
        return None  # a reminder
    return fill_units(facts, Command(Verb.ANNOUNCE, text=text), address, last)


def _read_quick_vote(facts: Facts, sentence: Sentence, _last: Exchange) -> Command | None:
    found = free_text.find_motion(sentence)
    if found is None or (grammar.asks_for_facts(found[0]) and not sentence.find(":")):
        return None
    frame, question = found
    if not frame.find(":|việc|về|xem") and (
        grammar.asks_for_facts(sentence) or not facts.look_up("run")
    ):
        return None
    minutes = [
        *frame.list_values(MINUTES),
        *(days * 24 * 60 for days in frame.list_values(SPAN)),
        *(hour.hour * 60 for hour in frame.list_values(HOUR)),
    ]
    form = "secret" if frame.find("kín") else ""
    return Command(Verb.QUICK_VOTE, text=question, minutes=next(iter(minutes), 0), title=form)


def _read_meeting(facts: Facts, sentence: Sentence, last: Exchange) -> Command | None:
    is_moved = sentence.find(_SHIFT) or (
        last.question == "meeting" and sentence.find("(?:dời|lùi|hoãn|đổi|chuyển)(?! hạn)")
    )
    if not is_moved and (not sentence.find(_CALL) or grammar.is_yes_no_question(sentence)):
        return None
    frame, place, topic = free_text.separate_place_and_topic(sentence)
    if not place and not frame.find(rf"{_TIME}|buổi (?:sáng|chiều)"):
        return None
    verb = Verb.MOVE_MEETING if is_moved else Verb.CALL_MEETING
    command = Command(verb, place=place, text=topic, title=free_text.find_meeting_kind(sentence))
    return fill_time(facts, fill_units(facts, command, frame, last), frame)


def _read_substitute(facts: Facts, sentence: Sentence, _last: Exchange) -> Command | None:
    found = free_text.find_substitute(sentence)
    if found is None or _asks_about_rules(sentence) or sentence.find("^(?:thế |vậy )?còn"):
        return None
    return _check_meeting_day(
        facts, Command(Verb.SUBSTITUTE, name=found[0], title=found[1]), sentence
    )


def _read_absence(facts: Facts, sentence: Sentence, last: Exchange) -> Command | None:
    if _asks_about_rules(sentence):
        return None
    is_of_meeting = last.question == "meeting" or sentence.find(MEETING)
    if (
        is_of_meeting
        and sentence.find("(?<!biên )(?<!văn )(?<!giao )(?<!ủy )bận|kẹt|vướng")
        and not sentence.find(rf"{_ABSENT}|{_MORE_TIME}|nộp|chấm|dời|hoãn|đang|{UNIT}")
    ):
        return _check_meeting_day(facts, Command(Verb.EXCUSE), sentence)
    if sentence.find(_ABSENT):
        frame, reason = separate_reason(sentence, _ABSENT)
        return _check_meeting_day(facts, Command(Verb.EXCUSE, text=reason), frame)
    is_coming = sentence.find(_ATTEND) and not sentence.find(
        rf"chưa|không|nhắc|(?:mấy|bao nhiêu|những) (?:đơn vị|người)|{UNIT}"
    )
    return _check_meeting_day(facts, Command(Verb.ATTEND), sentence) if is_coming else None


def _asks_about_rules(sentence: Sentence) -> bool:
    return bool(sentence.find(rf"{_VOTE}|trừ|điểm")) and grammar.is_yes_no_question(sentence)


def _check_meeting_day(facts: Facts, command: Command, sentence: Sentence) -> Command:
    """Remark on a day that was said and is not that of the coming meeting."""
    days = sentence.list_typed(DAY)
    if not days or facts.coming is None:
        return command
    said = fill_time(facts, command, sentence.drop(HOUR))
    if said.at and local_date(said.moment) == local_date(facts.coming.starts_at):
        return command
    return command.remark(facts.turn.t("“%(day)s” is not the day of this meeting.", day=days[-1]))


def _read_quiet(facts: Facts, sentence: Sentence, _last: Exchange) -> Command | None:
    if not sentence.find(_QUIET) or sentence.find(rf"{_WHO}|{EVERYBODY}|thông báo :"):
        return None
    hours = read_quiet_hours(sentence)
    command = Command(Verb.QUIET, hours=hours)
    if any(hour.minute for hour in sentence.list_values(HOUR)):
        command = command.remark(facts.turn.t("Quiet hours begin and end on the full hour."))
    return command if hours else None


def read_quiet_hours(sentence: Sentence) -> tuple[int, ...]:
    """Return the evening and the morning hour that a sentence names; -1 for one that it omits."""
    said = sentence.list_values(HOUR)
    if bare := sentence.find(rf"(?:từ )?([0-9]{{1,2}})(?:-([0-9]{{1,2}})h?| (?:đến|tới) {HOUR})"):
        said = [*(Hour(int(hour), 0, "") for hour in bare.groups() if hour), *said]
    if not said:
        return (17, 8) if sentence.find("(?:ngoài|trong) giờ (?:hành chính|làm việc)") else ()
    if sentence.find("chỉ"):  # “chỉ nhắn từ 8h đến 17h” names the other hours
        said.reverse()
    if len(said) == 1 and (said[0].part == "sang" or sentence.find(f"trước {HOUR}")):
        return -1, said[0].hour
    evening = said[0].hour + _NOON * (said[0].hour < _NOON)
    return evening, said[1].hour if said[1:] else -1


def read_free_text(text: str) -> str:
    """Return a typed answer without a leading “vì” or “lý do là”."""
    return re.sub(r"(?i)^(lý do( là)?|ly do( la)?|bởi vì|tại vì|vì)\b[ :]*", "", text.strip())
