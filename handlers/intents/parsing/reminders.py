"""Split a request for a reminder into whom to remind, when, and the words to bring back.

Rules read it instead of the classifier: it has one verb, and its words may be about anything.
English has many verbs for it, so its models read what these rules cannot.
"""

import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace

from handlers.intents.parsing import sentence_types
from handlers.intents.parsing.english_reminders import WordedReminder, split_reminder
from handlers.intents.parsing.names import OFFICE_HOLDER, STRANGER, mark_units
from handlers.intents.parsing.several_times import Shortened, shorten_counts, shorten_times
from handlers.toolkit.grammar import dates_and_times as times
from handlers.toolkit.grammar.courtesies import CLOSING, COULD_YOU, FINAL_THANKS, ME, PREAMBLE
from handlers.toolkit.grammar.examples import UNIT
from handlers.toolkit.grammar.kinship_terms import KINSHIP_TERM, may_begin_with_name
from handlers.toolkit.grammar.sentence import Sentence, compile_pattern
from handlers.toolkit.grammar.time_phrases import (
    JOINT,
    LINK,
    TIME,
    TIME_PHRASE,
    is_time_alone,
    mark_all_times,
    read_time_alone,
)
from models.people.queries.members import MemberUnit
from models.reminders.requested import Matter
from models.shared.grammar.leftovers import find_leftovers, list_second_thoughts
from models.shared.text import fold_text


@dataclass(frozen=True, slots=True)
class ReminderRequest:
    """What a sentence asks for."""

    when: Sentence
    text: str
    is_for_units: bool = False
    units: tuple[int, ...] = ()
    matter: Matter | None = None
    is_explicit: bool = False
    """It begins by asking that its writer be reminded, so it answers no open question."""
    is_immediate: bool = False
    """The units are to get the words now."""
    text_if_now: str = ""
    """The words with their date, if that may be part of the message instead of its time."""
    leftovers: tuple[str, ...] = ()
    """Words that may change the time or the addressees, and were not used for them."""
    asides: tuple[str, ...] = ()
    """The parts of `text` that the verb does not govern, and that may be requests of their own."""
    lacks_addressee: bool = False
    """It has words, and names neither its writer nor units."""
    left_out: str = ""
    """The further times of a request that names several."""
    names_no_task: bool = False
    """It is for all units, and says neither what they are to do nor what they have not done."""


_NOUN = r"(?:lời|lịch|hẹn|cái) nhắc(?: việc| nhở)?|nhắc (?:hẹn|nhở)|lịch hẹn|reminders?"
_VERB = (
    r"(?:(?:đặt|tạo|cài|lên|hẹn|thêm|gửi)(?: giúp| hộ| cho)?(?: tôi| em| chị| anh| mình)?"
    r"(?: một| 1)?(?: lịch| giờ| lời| hẹn| cái| tin)? )?"
    r"(?:nhắc(?: nhở| việc(?! này| đó)| hẹn)?|đôn đốc|giục|remind)"
    r"|(?:set(?: up)?|schedule|send|create|add|i need|id like)"
    r" a reminder(?: for| to(?= all| every))?"
    r"|^reminder(?: for)?|nudge|chase(?: up)?|ping"
    r"|(?:(?:gửi )?thông báo|nhắn)(?= (?:cho |tới |đến )?(?:các|tất|cả|toàn))"
)
_ENGLISH_VERB = "remind|reminder|nudge|chase|ping"
_ASK = rf"(?:{_VERB})(?: lại| giúp| hộ| cho)*(?: (?P<me>{ME}))?"
_CALL_ME = rf"(?:báo|nhắn(?: tin)?|gọi|kêu|hú|réo|ới)(?: lại)?(?: cho)? (?P<me>{ME})(?! biết| là)"
_ALARM = (
    r"(?:(?:đặt|hẹn|cài) )?báo thức|đặt (?:giờ|chuông|hẹn)|ghi nhớ|nhớ(?= giúp| hộ)"
    rf"|đừng để (?:{ME}) quên|^hẹn(?: giờ)?(?!.* (?:họp|hội nghị|gặp lại|phiếu|biểu quyết))"
)
"""Other verbs ask for a reminder only together with a time."""
_KIND_OF_UNIT = (
    r"(?:đơn vị|thành viên|cơ quan|bên|nơi|chỗ|xã(?: phường)?|phường|huyện|tỉnh|sở(?: ngành)?|ngành"
    r"|phòng(?: ban)?|ban|trường|trạm|cục|hội|trung tâm|bệnh viện|đồng chí|người)"
)
_EVERYBODY = (
    rf"(?:(?:(?:tất cả|toàn bộ|toàn thể|các|những|mấy|mọi|hết|[0-9]+) )+{_KIND_OF_UNIT}|đơn vị"
    rf"|{_KIND_OF_UNIT}(?= nào| chưa| còn))(?: thành viên| nào| trong cụm| trong khối)*"
    r"|(?:cả|toàn) (?:cụm|khối|nhóm)|tất cả|(?:các )?anh (?:chị )?em|(?:những )?ai"
    r"|everyone|everybody|(?:all |the )+(?:units|members|schools)|whoever|anyone|those"
)
_ADDRESSEES = (
    rf"^(?:tới |đến |to |for )?(?:{_EVERYBODY}|(?:bên )?{UNIT}(?: (?:, |và |với |and )?{UNIT})*)"
)
_SOMEBODY_ELSE = rf"^(?:{OFFICE_HOLDER}|{STRANGER}|{UNIT}|anh|chị|ông|bà|đồng chí)"
_MISSING = (
    r"^(?:(?:mà|nếu|đến|tới|lúc|khi|đó|đấy|ấy|vẫn|còn|nào|ai|đơn vị|,|who|that|if they|still) )*"
    r"(?:chưa|thiếu|nợ|chậm|còn lại|hasnt|havent|ha(?:s|ve) not)"
)
_BEHIND = "late|missing|behind|outstanding|remaining|pending|submit|submitted"
_EXCEPTION = "^(?:, )?(?:(?:ngoại )?trừ(?! điểm)|except|apart from|but (?:not|xunit))"
_MATTERS = {
    Matter.BALLOT: r"bỏ phiếu|biểu quyết|bình chọn|bầu|(?:to |the )?voted?",
    Matter.INVITATION: r"(?:trả lời|xác nhận)(?: giấy mời| tham dự| dự| họp| hội nghị)+",
    Matter.CROSS: r"chấm chéo",
    Matter.AGREEMENT: r"ký giao ước(?: thi đua)?",
    Matter.SHEET: r"(?:(?:bảng|bản|phiếu) )?(?:tự chấm|tự đánh giá|chấm điểm)(?: điểm)?"
    r"|bảng(?: điểm)?(?: sơ kết| tổng kết)?|bài"
    r"|(?:their |the )?(?:year end )?(?:sheet|self assessment)s?",
    Matter.REPORT: r"báo cáo",
}
_ERRAND = (
    r"mang|đem|gửi|nộp|gọi|liên hệ|báo(?! cáo)|bổ sung|in|ký|hoàn thành|khẩn trương"
    r"|nhớ|phải|cần|hãy"
)
"""These words begin what the missing units are to do."""
_URGING = (
    r"nộp|gửi|làm|xong|hoàn thành|thì|gấp|ngay|sớm|khẩn trương|(?:lúc|khi) (?:đó|ấy)|,"
    r"|(?:to )?(?:submit|hand in|send in)|submitted|handed in|about|yet"
)
_LEAD_IN = r"[,;:]|là|rằng|nhớ|về việc|to|about"
_BUSY = (
    r"đang|bận|kẹt quá|chưa rảnh|để sau|chưa làm được|không kịp|à không|nhầm|mệt|(?:hay|sợ) quên"
)
_COMPOUNDS = r"ký|bài|tin|nhập|giao|hành"
"""Without diacritics, “đăng ký” and “bàn giao” begin like an excuse."""
_NO_MATTER = (
    r"(?:việc|cái|vụ|chuyện) (?:này|đó|ấy)|lại|sau|tiếp|làm|nữa|lần|một|cái|luôn|để|later|again"
)
_NO_REQUEST = (
    r"(?:đừng(?! quên| x)|không|khỏi|bớt|ngừng|ngưng|dừng(?! x)|tắt|dont|no need|stop"
    r"|(?:do|need|should|must|rather|better|lets|you) not|not to"  # alone, it is a bare “nốt”
    r"|might|maybe|(?:ill|i will)(?!\S))(?: (?!x)\w+){0,2}$"
    r"|(?:chưa|đã(?<!^da)|có|bị|được|vừa|sao|cứ|tự|lịch|lời|mốc|tin|cân|tôi|mình|ai|\w+ thôi)"
    r"(?: thấy| bot| sẽ)?$"
)
"""What stands before the verb where reminding is refused, or only spoken of."""
_ASKS_TO_BE_TOLD = r"^(?:ngày|hạn|cái|các|những|lịch|giờ|điểm|số|việc(?! này))|gì|nào"
_OWN_PART = (
    rf"(?!(?:{TIME}|{JOINT}|[;:]|lại|rồi) )\S+ (?P<part>{times.PART})"
    rf"(?! (?:{times.DAY}|{times.HOUR}|{times.REPEATED}))"
)
"""A part of the day that follows one of her own words, and belongs to no day or hour."""
_PART_ENDING_CLAUSE = f"(?!(?:{PREAMBLE}) ){_OWN_PART}(?= [,;])"
_ONLY_A_TIME = re.compile("(?:dau|cuoi|het|sau|an|in) ")
"""“Đầu giờ chiều” and “in the evening” are never the name of a thing."""
_TIME_BEFORE_VERB = rf"(?P<time>{TIME_PHRASE})(?: (?:{PREAMBLE}))*$"
_COURTESIES_AT_END = rf"(?:[,;]|thì|nhớ)(?: (?:{PREAMBLE}))*$"
_CALENDAR_DATE = re.compile(r"[0-9]/[0-9]|ng[aà]y [0-9]", re.IGNORECASE)
_MINUTES_MARK = re.compile(r"(?<=[0-9])['’](?= n[ữu]a)")
_REFUSAL_BEFORE_REQUEST = r"^.*(?:đừng|khỏi|không cần) nhắc .*?[,;](?= .*nhắc)"
_OF_OTHER_TIME = "trước|hạn|hạn là|chậm nhất|từ|của|cho|số|by|before|until|due|is"
_LIMIT_OF_SERIES = rf"^(?:(?:bắt đầu|kể|từ|cho|đến|tới|hết|trong) )+{TIME_PHRASE}$"
_MISSPELT_VERB = re.compile(r"nh(?:[aăâáấặằ]c|ắ[tk]|ắcc|aw?cs|awsc)")
_ONLY_SPOKEN_OF = (
    r"(?:dont|do not|never|no need)(?! let| forget| want to forget)|stop|did|didnt|why"
)
"""An own reminder is set at once, so these words outweigh the models."""
_ASKS_FOR_ME = (
    rf"(?:^|(?:[,;:?]|please|pls|you|so|and|just|{TIME}) )[a-z]+(?<!ed)(?: at| to)? me"
    r"|remind|(?:a|an|set) (?:reminder|alarm|alert|nudge)|^reminder|me forget|make sure|to self"
)
"""The form of an order. Without it, as in “Anna rang me at 9”, the bot asks before it sets one."""
_CHANGES_ORDER = r"(?:except|apart from|but not|unless|who|whoever) [^,;]+|[0-9]\S*"
_AT_ONCE = r"(?:(?:ngay|luôn|gấp) )?(?:ngay|luôn|gấp|bây giờ)"
_GOING_ON = r"(?:mới |sẽ )?(?:làm|chấm|nhập|điền|khai|tính)(?: tiếp| nốt| sau)?|tiếp tục"
_CANCEL = r"hủy|xóa|bỏ|cancel|delete|(?:dừng|ngừng|tắt)(?= lời nhắc)"
_MOVE = r"đổi|dời|lùi|chuyển|hoãn|sửa"
_WHEN = r"(?:vào )?(?:những )?(?:(?:khi|lúc|ngày|hôm) nào|bao giờ|(?:lúc )?mấy giờ)"
_PARTY = rf"(?:{ME}|{_EVERYBODY}|bot|hệ thống)"
_WILL_REMIND = rf"(?:{_PARTY} )?(?:(?:sẽ|mới|lại) )*(?:được |bị )?nhắc"
_ASKS_WHEN_REMINDED = (
    rf"^(?:(?:{PREAMBLE}|năm nay|vậy|thế|hỏi) ){{0,5}}"
    rf"(?:(?:{_PARTY} )?{_WHEN}(?: thì)? {_WILL_REMIND}"
    rf"|{_WILL_REMIND}(?: {_PARTY})?(?: nộp(?: bảng)?|(?: dự)? họp)? {_WHEN}(?: vậy| thế| ạ| \?)*$"
    r"|(?:when|what time) (?:will|do|does|am|is|are)(?: \S+){0,4} remind(?:ed|ers?)?)"
)
"""It leaves out a condition, as in “khi nào có điểm thì nhắc tôi” (remind me once it is scored)."""


def read_reminder_request(
    text: str, load_units: Callable[[], Sequence[MemberUnit]]
) -> ReminderRequest | None:
    """Read a request for a reminder; None for any other text, or for the standard reminder now."""
    sentence = _read_sentence(text)
    for shortened in _shorten_lists(sentence):
        request = _read_request(_read_sentence(shortened.text), load_units)
        if request and _is_single_time(request.when, shortened.position):
            return replace(request, left_out=shortened.left_out)
    return _read_request(sentence, load_units)


def _shorten_lists(sentence: Sentence) -> Iterator[Shortened]:
    yield from shorten_counts(sentence)
    if sentence.find("and|và"):  # marking is slow, and every typed text comes here
        yield from shorten_times(mark_all_times(sentence))


def _is_single_time(when: Sentence, position: int) -> bool:
    """Say whether a reminder's time covers this position of its text, and is not a series."""
    is_covered = any(token.start <= position < token.end for token in when.tokens)
    return is_covered and not when.find(times.REPEATED)


def _read_request(
    sentence: Sentence, load_units: Callable[[], Sequence[MemberUnit]]
) -> ReminderRequest | None:
    request = _read_by_verb(sentence, load_units)
    is_whole = request and request.when.tokens and not request.lacks_addressee
    if is_whole or not sentence.is_english or not mark_all_times(sentence).find(TIME):
        return request

    worded = split_reminder(mark_units(sentence, load_units()))
    return (_read_worded(worded) if worded else None) or request


def _read_worded(worded: WordedReminder) -> ReminderRequest | None:
    """Read the time and the addressees of a reminder that the models found; None without a time."""
    order = mark_all_times(worded.order)
    message = mark_all_times(worded.message)
    when = order.cut(0, 0)
    doubts = []
    for match in compile_pattern(TIME_PHRASE).finditer(order.line):
        phrase = order.extract(match)
        if order.cut(0, order.locate(match)[0]).find(f"(?:{_OF_OTHER_TIME}|till)$"):
            continue
        if times.adds_to_time(when, phrase):
            when = replace(when, tokens=when.tokens + phrase.tokens)
        else:
            doubts.append(phrase.typed)
    if not when.tokens or order.find(_ONLY_SPOKEN_OF):
        return None

    if unused := order.find(_CHANGES_ORDER):
        doubts.append(order.extract(unused).typed)
    leftovers = (*doubts, *_list_leftovers(when, order.cut(0, 0), message))
    units = tuple(order.list_values(UNIT))
    if worded.is_for_units and (units or order.find(f"{_EVERYBODY}|all|every|cluster")):
        request = _address_units(order.cut(0, 0), when, message)
        is_narrowed = bool(units or order.find("|".join((*_MATTERS.values(), _BEHIND))))
        names_no_task = request.names_no_task and not is_narrowed
        return replace(request, units=units, leftovers=leftovers, names_no_task=names_no_task)

    is_own = bool(order.find(_ASKS_FOR_ME)) and not (worded.is_for_units or units)
    return ReminderRequest(
        when,
        _quote_words(message),
        is_explicit=is_own,
        leftovers=leftovers,
        lacks_addressee=not is_own,
    )


def _read_by_verb(
    sentence: Sentence, load_units: Callable[[], Sequence[MemberUnit]]
) -> ReminderRequest | None:
    parts = _split_at_verb(sentence.drop(_REFUSAL_BEFORE_REQUEST))
    if parts is None:
        return None
    before, verb, after = parts
    if not before.find("sao"):
        before = before.drop(r"(?<=muốn )được$|(?<=xday )(?:cứ|có)$|(?<=thì )cứ$|không thì$")
    return None if before.find(_NO_REQUEST) else _read_parts(before, verb, after, load_units)


def _read_sentence(text: str) -> Sentence:
    """Split a text into words, and mend the spelling of “nhắc tôi”."""
    sentence = Sentence.read(_MINUTES_MARK.sub(" phút", text))
    if sentence.find(f"{COULD_YOU}(?: please)? (?:{_VERB})"):  # its question mark asks nothing
        sentence = sentence.drop(r"\?$")
    tokens = list(sentence.tokens)
    for index, token in enumerate(tokens):
        if _MISSPELT_VERB.fullmatch(token.word):
            tokens[index] = token._replace(word="nhắc")
        elif token.word in ("toi", "tôii", "tooi") and tokens[index - 1].word == "nhắc" and index:
            tokens[index] = token._replace(word="tôi")
    return replace(sentence, tokens=tuple(tokens))


def _read_parts(
    before: Sentence,
    verb: Sentence,
    after: Sentence,
    load_units: Callable[[], Sequence[MemberUnit]],
) -> ReminderRequest | None:
    # “nhắc giúp tôi các đơn vị …” is not for the writer.
    is_for_me = bool(verb.find(f"(?:{ME})(?! reminder)")) and not verb.find(
        "(?:nhắc|giục|đốc).* (?:giúp|hộ)"
    )
    if not is_for_me:
        if subject := before.find(
            rf"(?P<units>(?:{_EVERYBODY}) (?:vẫn |còn |mà )*(?:chưa|thiếu).*?)"
            rf"(?: thì| (?:thì|,) (?P<time>{TIME_PHRASE}))?$"
        ):
            # “… xã nào chưa gửi thì nhắc” names the units first.
            time = before.extract(subject, "time").tokens if subject["time"] else ()
            units = before.extract(subject, "units")
            rest = after.drop("^họ")
            after = replace(after, tokens=time + units.tokens + rest.tokens)
            before = before.cut(0, before.locate(subject)[0])
        named = after if after.find(_ADDRESSEES) else mark_units(after, load_units())
        addressed = named.drop(f"^{_AT_ONCE}(?: cho)?")
        is_urgent = addressed != named or before.find(f"^{_AT_ONCE}$")
        if is_urgent and addressed.find(_ADDRESSEES) and verb.find("nhắc|giục|đốc"):
            if not before.find(_TIME_BEFORE_VERB):
                return _read_immediate(addressed)
            named = addressed
        if named.drop(f"^{TIME_PHRASE}").find(_ADDRESSEES):
            if sentence_types.is_yes_no_question(after):
                return None
            return _read_for_units(mark_units(before, load_units()), verb, named)
        is_for_me = bool(
            before.find(rf"nhớ$|{times.DAY} \S+ thì$") or _is_pause(before)
        ) and not _quote_words(after)

    request = _read_own(before, verb, after, is_for_me=is_for_me)
    if request is None or not request.text or (is_for_me and verb.find("tôi|mình|me")):
        return request
    if is_for_me and (task := _quote_task_of_another(before, verb, after)):
        term = verb.cut(len(verb.tokens) - 1).typed
        text = f"{request.text.removesuffix(task)}{term} {task}"
        return replace(request, text=text, lacks_addressee=True)

    # An alarm or a bare `/remind` is the writer's, unless its words begin with somebody else.
    words = mark_units(Sentence.read(request.text), load_units())
    needs_addressee = not is_for_me and verb.find(
        "nhắc|đôn đốc|giục|thông báo|nhắn|remind|nudge|chase|ping"
    )
    return replace(request, lacks_addressee=bool(needs_addressee or words.find(_SOMEBODY_ELSE)))


def _quote_task_of_another(before: Sentence, verb: Sentence, after: Sentence) -> str:
    """Return the words after “nhắc anh” if they may begin with that man's name; else nothing."""
    words = _take_time(before, after)[2]
    follows_term = verb.find(f"(?:{KINSHIP_TERM})$") and words.tokens[:1] == after.tokens[:1]
    return _quote_words(words) if follows_term and may_begin_with_name(words) else ""


def _split_at_verb(sentence: Sentence) -> tuple[Sentence, Sentence, Sentence] | None:
    """Cut out “nhắc tôi” before any time is marked, since without diacritics “tôi” is “tối”."""
    alarm = rf"(?:{_ALARM})(?: giúp| hộ| cho)*(?: (?P<me>{ME})(?! nay| mai))?"
    match = sentence.find(_ASK) or sentence.find(_CALL_ME) or sentence.find(alarm)
    if match is None:
        return None
    start, stop = sentence.locate(match)
    following = sentence.cut(stop, stop + 1).typed
    is_name = following.istitle() and following.isalpha() and following not in ("Thứ", "Chủ")
    if match["me"] and is_name and not sentence.cut(start, stop).find("tôi|mình|me"):
        if not sentence.find(_ASK):
            return None
        stop -= 1  # “nhắc chị Lan”
    after = sentence.cut(stop).drop(rf"(?<!sau )(?<!trước )một tiếng(?=(?: (?:{CLOSING}))*$)")
    before, after = map(mark_all_times, (sentence.cut(0, start), after))
    return before, sentence.cut(start, stop), after


def _read_own(
    before: Sentence, verb: Sentence, after: Sentence, *, is_for_me: bool
) -> ReminderRequest | None:
    """Read the writer's own reminder. “Nhắc tôi” may also ask to be told something now."""
    is_direct = _is_direct(before)
    if (
        not before.find(TIME)
        and after.find(f"^{times.AHEAD}")
        and sentence_types.is_question(after)
    ):
        return None  # “nhắc tôi ngày hết hạn khi nào”
    is_time_near = before.find(_TIME_BEFORE_VERB) or after.find(f"^{TIME_PHRASE}")
    when, before, after = _take_time(before, after)
    words = _quote_words(after)
    is_timed = bool(when.tokens) and not when.find(times.VAGUE)
    is_question = sentence_types.is_question(after) or sentence_types.asks_for_facts(before)
    if verb.find(_ALARM) and not verb.find("nhắc"):
        is_request = is_timed and is_direct and not is_question
    elif verb.find("^(?:đặt|tạo|hẹn|set)"):
        is_request = bool(when.tokens or not verb.find("set")) and (is_timed or not is_question)
    elif verb.find(_CALL_ME) and not verb.find("tôi|mình") and words:
        is_request = is_timed and is_direct and not (is_question or after.find("họp|vắng|bận"))
    elif not is_for_me:
        is_about_schedule = verb.find("cài") or (when.find(times.REPEATED) and not words)
        is_direct_clause = is_direct or bool(before.find("[,;] (?:hãy|hẵng|nhớ)$"))
        is_plain = (
            is_timed
            and is_direct_clause
            and not (is_question or after.find("rồi|cho (?:tất cả|các)"))
        )
        is_request = (
            bool(is_time_near or (is_plain and when.find(f"^(?:lúc|vào)|{times.HOUR}")))
            and (is_plain or not words)
            and not is_about_schedule
        )
    elif is_time_near:
        is_request = is_direct or not is_question
    elif when.tokens:
        is_request = not is_question and bool(is_direct or verb.find("nhắc"))
    else:
        is_other = (
            is_question or after.find(_ASKS_TO_BE_TOLD) or not verb.find("nhắc(?! việc)|remind")
        )
        is_refused = before.find("thôi$|ngưng|ngừng|tắt") and not after.find("sau")
        is_request = bool(is_direct or before.find("(?:,|thì|nhớ)$")) and not (
            is_other or is_refused
        )
    if not is_request:
        return None
    is_excuse = before.find(_BUSY) or _is_pause(before)
    lead = "" if is_direct or is_excuse else _quote_words(before.drop(_COURTESIES_AT_END))
    return ReminderRequest(
        when,
        ", ".join(filter(None, (lead, words))),
        is_explicit=is_for_me and not lead and bool(when.tokens),
        leftovers=_list_leftovers(when, before, after),
        asides=(lead, *(x.typed for x in [*after.split("với lại|tiện thể|nhân tiện")][1:])),
    )


def _list_leftovers(when: Sentence, before: Sentence, words: Sentence) -> tuple[str, ...]:
    """List what stays on either side of the verb, although it may be meant for the bot.

    That is a further request, a clause that is only a time, or the day of an hour that has none.
    """
    parts = (words,) if when.find(times.AHEAD) else (before, words)
    clauses = [x for part in parts for x in part.split("[,;]|à|nhầm|rồi") if x.find(TIME)]
    doubts = [x.typed for x in clauses if x.find(f"nhắc (?:{ME}|lại)") or is_time_alone(x)]
    has_day = when.find(f"{times.DAY}|{times.SPAN}|{times.AHEAD}|{times.REVIEW}")
    if when.find(f"{times.REPEATED}|{times.REVIEW}"):  # “từ tháng sau, …”, “…, đến hết 30/6”
        limits = [x for x in words.split("[,;]") if x.find(_LIMIT_OF_SERIES)]
        doubts += [x.typed for x in (before, *limits) if x.find(TIME)]
    if when.find(times.HOUR) and not (has_day or words.find("họp|hội nghị")):
        doubts += words.drop(f"(?:{_OF_OTHER_TIME}) {TIME_PHRASE}").list_typed(times.DAY)
    other_days = times.list_other_days(words) if when.tokens else []
    doubts += [x for x in other_days if not has_day or x.lower() in ("âm lịch", "am lich")]
    return tuple(dict.fromkeys(doubts or list_second_thoughts(words.typed)))


def _is_direct(before: Sentence) -> bool:
    """Say whether only a time and courtesies stand before the verb."""
    return not before.drop(TIME_PHRASE).drop(PREAMBLE).tokens


def _is_pause(words: Sentence) -> bool:
    """Say whether words only put the work off: “để thứ sáu tôi làm”."""
    return bool(words.find(_GOING_ON)) and _is_direct(words.drop(f"{_GOING_ON}|{_BUSY}|quá|vậy"))


def read_pause(sentence: Sentence) -> Sentence | None:
    """Return the time in “thôi để mai làm tiếp”; None for a text that puts no work off."""
    if not sentence.find(_GOING_ON) or sentence_types.is_question(sentence):
        return None
    timed = mark_all_times(sentence)
    match = timed.find(TIME_PHRASE)
    return timed.extract(match) if match and _is_pause(timed) else None


def _unmark_own_words(words: Sentence, pattern: str) -> Sentence:
    """Make plain words of the parts of the day that match, as “trưa” is in “đặt cơm trưa”."""
    tokens = list(words.tokens)
    for match in compile_pattern(pattern).finditer(words.line):
        index = words.locate(match, "part")[0]
        token = tokens[index]
        typed = words.text[token.start : token.end].lower()
        if not _ONLY_A_TIME.match(fold_text(typed)):
            tokens[index] = token._replace(word=typed.split()[-1], value=None)
    return replace(words, tokens=tuple(tokens))


def _take_time(before: Sentence, after: Sentence) -> tuple[Sentence, Sentence, Sentence]:
    """Return the reminder's time, and the words before and after the verb without it.

    The time nearest to the verb counts. Another one only adds a missing day or hour, and then only
    after “vào” or “lúc”; otherwise it belongs to the words: “8h mai nhắc tôi họp lúc 14h”.
    """
    when = before.cut(0, 0)
    parts = [_unmark_own_words(before, _PART_ENDING_CLAUSE), _unmark_own_words(after, _OWN_PART)]
    places = (
        # In “đi vắng hết tuần, thứ hai nhắc tôi” the first day ends its own clause.
        (0, rf"(?:{times.DAY}|{times.VAGUE}) , (?=.*{times.DAY}){_TIME_BEFORE_VERB}"),
        (0, _TIME_BEFORE_VERB),
        (0, rf"(?<=, ){_TIME_BEFORE_VERB}"),
        (1, rf"^(?:(?:[,:]|lại) )?(?P<time>{TIME_PHRASE})"),
        (1, rf"(?P<time>{TIME_PHRASE})(?: (?:{CLOSING}))*$"),
        (1, rf"(?=vào|lúc)(?P<time>{TIME_PHRASE})"),
        (0, rf"(?:^|, )(?:(?:{PREAMBLE}) )*(?P<time>{TIME_PHRASE})"),
    )
    for side, pattern in places:
        part = parts[side]
        if not (match := part.find(pattern)):
            continue
        start, stop = part.locate(match, "time")
        phrase = part.cut(start, stop)
        lead = part.cut(0, start)
        names_event = side and when.tokens and part.find("họp|hội nghị")
        is_of_event = names_event and (start or when.find(times.HOUR))
        is_loose = side and when.tokens and phrase.find(f"^(?!vào|lúc).*{times.DAY}")
        if not start and when.find(times.REPEATED):  # “hằng tuần nhắc tôi thứ hai …”
            is_loose = None
        is_other = is_of_event or (is_loose and _quote_words(part.drop(TIME_PHRASE)))
        is_other = (is_other and not when.find(times.AHEAD)) or lead.find(f"(?:{_OF_OTHER_TIME})$")
        # Right after the verb, “hằng tuần” cannot be part of her words, as in “báo cáo hằng tuần”.
        added = phrase.drop(times.REPEATED) if side and not start else phrase
        if is_other or not times.adds_to_time(when, added):
            continue
        if not when.find(times.AHEAD):  # else it is the event's time, which her words must keep
            parts[side] = replace(part, tokens=part.tokens[:start] + part.tokens[stop:])
        when = replace(when, tokens=when.tokens + phrase.tokens)
    day = parts[0].cut(0, 1)  # “mai 2h họp, 1h30 nhắc tôi”
    if when.find(times.HOUR) and day.find(times.DAY) and times.adds_to_time(when, day):
        when = replace(when, tokens=when.tokens + day.tokens)
    return when, parts[0], parts[1]


def _read_for_units(before: Sentence, verb: Sentence, after: Sentence) -> ReminderRequest | None:
    """Read a reminder for units. A time inside the message is its matter: “… mai họp”."""
    if lead := after.find(f"^{TIME_PHRASE}"):
        before = replace(before, tokens=before.tokens + after.extract(lead).tokens)
        after = after.drop(f"^{TIME_PHRASE}")
    rest = after.drop(_ADDRESSEES)
    may_be_now = verb.find("nhắc|giục|đốc") and not before.drop(PREAMBLE).tokens
    if not _is_direct(before):  # an earlier clause gives the reason, with a time of its own
        before = before.drop(r"^(?:\S+ ){3,}[,;]")
    if before.find(f"(?:hạn|dời|họp|thêm) .*(?:{TIME})"):  # it is the time of another command
        return None
    when, dropped, words = _take_time(before, rest)
    is_dated = False
    if not before.find(_TIME_BEFORE_VERB):
        is_marked = when.find("^(?:vào|lúc|at)") and words.find(f"{_MISSING}|^(?:nộp|gửi)")
        # In English, a time before the message is never part of it.
        is_marked = is_marked or (verb.find(_ENGLISH_VERB) and rest.find(f"^{TIME_PHRASE}"))
        # In “lúc 15h: họp vào 8h” the message has a time of its own.
        is_marked = is_marked or rest.find(f"^{TIME_PHRASE} : .*(?:{TIME})")
        is_alone = when.tokens and not before.find(TIME) and not _drop_matter(words).tokens
        if not (is_marked or (is_alone and not rest.find(f"(?:trong|đến) (?:{TIME})"))):
            is_standing = when.find(times.REVIEW) or (
                when.find(times.REPEATED) and when.find(times.DAY)
            )
            is_dated = not before.find(TIME) and bool(is_standing or _begins_with_date(rest))
            if not is_dated:  # the standard reminder could not tell the time in her words
                is_told = may_be_now and rest.find(TIME) and not rest.find(UNIT)
                return _read_immediate(after) if is_told else None
    if when.list_values(times.DAY) == ["hôm nay"] and len(when.tokens) == 1:
        return None
    request = _address_units(after, when, words)
    text_if_now = _quote_words(rest) if is_dated and request.text else ""
    excepted = [words.typed] if words.find(_EXCEPTION) else []
    unused = find_leftovers(dropped.list_runs(), [*dropped.list_typed(UNIT), *excepted])
    leftovers = (*unused, *_list_leftovers(when, dropped, words))
    return replace(request, text_if_now=text_if_now, leftovers=leftovers)


def _begins_with_date(words: Sentence) -> bool:
    """Say whether words begin with a calendar date that is not a meeting's or a deadline's."""
    lead = words.find(f"^(?!đến){TIME_PHRASE}")
    is_date = lead and _CALENDAR_DATE.search(words.extract(lead).typed)
    return bool(is_date) and not words.find("họp|hội nghị|hạn")


def _read_immediate(addressed: Sentence) -> ReminderRequest | None:
    """Read “nhắc ngay các đơn vị mang dấu”; None if the standard reminder says all of it."""
    request = _address_units(addressed, addressed.cut(0, 0), addressed.drop(_ADDRESSEES))
    has_words = request.text and not Sentence.read(request.text).find(_MISSING)
    return replace(request, is_immediate=True) if has_words else None


def _address_units(addressed: Sentence, when: Sentence, words: Sentence) -> ReminderRequest:
    count = len(addressed.tokens) - len(addressed.drop(_ADDRESSEES).tokens)
    units = addressed.cut(0, count).list_values(UNIT)
    is_missing = words.find(_MISSING)
    is_bare = not _drop_matter(words).tokens
    owed = words
    clause = words.find(rf"{_MISSING}(?: \S+){{0,6}}? (?:thì|là|rằng|[,:])") or words.find(
        rf"{_MISSING}(?: kịp)?(?: \S+){{1,6}}?(?= (?:{_ERRAND}) )"
    )
    if clause and not is_bare:
        owed = words.extract(clause)
        words = words.cut(words.locate(clause)[1])
    matter = next((key for key, pattern in _MATTERS.items() if owed.find(pattern)), Matter.ANY)
    if is_bare and (is_missing or matter is not Matter.REPORT):
        names_no_task = not (units or words.drop(CLOSING).tokens)
        return ReminderRequest(when, "", True, tuple(units), matter, names_no_task=names_no_task)
    return ReminderRequest(
        when, _quote_words(words), True, tuple(units), matter if is_missing else None
    )


def _drop_matter(words: Sentence) -> Sentence:
    return words.drop(_MISSING).drop("|".join((*_MATTERS.values(), _URGING, CLOSING)))


def _quote_words(words: Sentence) -> str:
    """Return words as they were typed, without courtesies; empty if they name nothing."""
    words = words.drop(rf"^(?:(?:{_LEAD_IN}|nhé|với|nội dung) )*(?:{_LEAD_IN})")
    if ending := words.find(rf"(?:(?:{FINAL_THANKS}) )*(?:{FINAL_THANKS})$"):
        start = words.locate(ending)[0]
        words = words.cut(0, start + words.cut(start, start + 1).typed.isupper())  # “phòng A”
    excuse = rf"^(?:(?:{ME}|giờ|bây giờ|vì|{times.DAY}) )*(?:{_BUSY})(?! (?:{_COMPOUNDS}))"
    words = words.drop(rf"{excuse}(?: [^,; ]+)*(?: [,;])?")
    return " ".join(words.list_runs()) if words.drop(f"{_NO_MATTER}|{CLOSING}").tokens else ""


def read_move(sentence: Sentence) -> tuple[Sentence, Sentence] | None:
    """Split “lùi cái nhắc 3h sang 4h” into the words that name a reminder, and its new time."""
    if not (sentence.find(f"{_NOUN}|giờ nhắc|^\\S+ nhắc") and sentence.find(_MOVE)):
        return None
    for joint in compile_pattern("sang|thành|đến|tới|qua|xuống|lên").finditer(sentence.line):
        start, stop = sentence.locate(joint)
        if when := read_time_alone(sentence.cut(stop).typed):
            return sentence.cut(0, start), when
    return None


def read_reminder_name(sentence: Sentence) -> Sentence:
    """Return the times and words by which a request to cancel or move a reminder names it."""
    frame = rf"{_NOUN}|(?:giờ )?nhắc(?: (?:{ME}))?|{_CANCEL}|{_MOVE}"
    fillers = r"khỏi|không|đừng|phải|vụ|việc|chuyện|về|vừa|nãy|đã|xong|đặt|của|này|đó"
    named = mark_all_times(sentence.drop(frame))
    return named.drop(f"{PREAMBLE}|{_NO_MATTER}|{LINK}|{fillers}")


def asks_to_cancel(sentence: Sentence) -> bool:
    """Say whether a sentence asks to cancel a reminder."""
    return not sentence.find(_REFUSAL_BEFORE_REQUEST) and bool(
        sentence.find(
            rf"^(?:(?:{PREAMBLE}) )*(?:(?:{_CANCEL})(?: (?!phiếu)\S+){{0,3}}? "
            rf"(?:{_NOUN}|nhắc|hẹn))|(?:khỏi|không|đừng)(?: cần| phải)? nhắc(?: .+)? nữa"
            r"|^(?:thôi )?(?:khỏi|không cần) nhắc"
            rf"|(?:{_NOUN}) .*(?:hủy|xóa|bỏ)(?: (?:{CLOSING}))*$"
        )
    )


def asks_for_list(sentence: Sentence) -> bool:
    """Say whether a sentence asks which reminders are scheduled, or when somebody gets one."""
    return bool(
        sentence.find(_ASKS_WHEN_REMINDED)
        or sentence.find(
            rf"(?:{_NOUN})(?: nào)? (?:của (?:{ME})|(?:(?:{ME}) )?(?:đã|đang) (?:hẹn|đặt|chờ))"
            r"|(?:xem|danh sách|liệt kê|có|còn|những)(?: \S+){0,2} (?:lời nhắc|hẹn nhắc|nhắc hẹn)"
            r"|(?:đã|đang) (?:hẹn|đặt)(?: \S+){0,2} nhắc|^(?:my |list )+reminders|^lời nhắc$"
            r"|(?:đã|đang|có) hẹn (?:những |cái |việc )*gì|danh sách (?:nhắc|hẹn)|xem lịch hẹn"
        )
    )
