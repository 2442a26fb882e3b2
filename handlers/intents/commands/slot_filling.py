"""Read the slots of a command from its sentence."""

import re
from collections.abc import Callable
from dataclasses import replace
from datetime import date, datetime, time
from functools import partial
from itertools import chain

from handlers.intents.classifier.models import FreeTextKind
from handlers.intents.commands import free_text
from handlers.intents.commands.command import Command, Verb, explain_unknown_name, name_units
from handlers.intents.commands.free_text import COUNTED_UNITS, EVERYBODY, Wording
from handlers.intents.commands.vote_question import (
    list_unused_terms,
    put_options_on_lines,
    quote_question,
    quote_secrecy,
    widen_question,
)
from handlers.intents.facts import Facts
from handlers.intents.follow_ups import OWN_UNIT, LastQuestion
from handlers.intents.parsing.names import OFFICE_HOLDER, STRANGER
from handlers.intents.parsing.slots import THEM, mark_slots
from handlers.intents.rulebook.subjects import find_item_subject
from handlers.toolkit.formatting import capitalise
from handlers.toolkit.grammar.dates_and_times import (
    DAY,
    DEADLINE_HOURS,
    HOUR,
    MEETING_HOURS,
    MINUTES,
    SPAN,
    TIMES,
    VAGUE,
    list_other_days,
    mark_bare_day,
    read_deadline_time,
    read_moment,
)
from handlers.toolkit.grammar.examples import ITEM, UNIT, load_matcher
from handlers.toolkit.grammar.sentence import Sentence
from handlers.year.typed_dates import names_only_deadline
from models.meetings.queries.meeting import load_meeting
from models.meetings.rules import choose_start
from models.meetings.tables import MeetingKind
from models.shared.dates import convert_to_local, get_local_date
from models.shared.grammar.leftovers import arrange_leftovers, find_leftovers, list_second_thoughts
from models.shared.grammar.time_parsing import Hour
from models.shared.refusals import Refusal
from models.shared.text import fold_text
from models.year.queries.conferences import CONFERENCE_OF
from models.year.queries.named_reviews import (
    find_dated_conference,
    find_meeting_step,
    find_review_to_move,
)
from models.year.queries.open_conferences import list_open_conferences
from models.year.rules.steps import USUAL_HOUR

_FROM_NOW = f"in {MINUTES}(?: {MINUTES})?|(?:đến|là|sang|thành) {MINUTES}(?: {MINUTES})? nữa"
"""“Thêm 2 tiếng nữa” is not among these: it counts from the present deadline."""
_WHO = rf"{UNIT}|{THEM}|{STRANGER}"
_BETWEEN_CLAUSES = rf"(?<!{UNIT} )[,;]|[,;](?! (?:bên )?{UNIT})"
"""A comma that does not merely continue a list of units."""
_TIMES = f"(?:{'|'.join(TIMES)})"
_INSTEAD_OF = rf"(?:thay (?:vì|cho)|chứ không phải|instead of)(?: \S+)?(?: (?:{DAY}|{HOUR}))+"
_REPLACED_TIME = (
    rf"{_INSTEAD_OF}|(?:(?:từ|hạn|là|from)(?: \S+)?? {_TIMES}(?: {_TIMES})*"
    rf"|{_TIMES}(?= (?:, )?(?:đến|tới) |(?: \S+){{0,3}} (?:sang|thành|xuống|qua|lên) "
    rf"|(?: [^,; ]+){{2,}} [,;] ))(?= .+ {_TIMES})"
)
"""A time before the one that counts: “từ 8h sang 14h”, “mai hết hạn rồi, cho thêm 2 ngày”."""
_DENIAL = "(?:không|chưa|(?<!nội )đừng|khỏi|khoan)(?: (?:cần|nên|được|vội|có|phải))?"
_ORDER_WORDS = {
    Verb.ANNOUNCE: "thông báo|gửi thông báo",
    Verb.CALL_MEETING: "mời|triệu tập",
    Verb.EXTEND: "gia hạn|lùi|kéo dài",
    Verb.MOVE_DEADLINE: "gia hạn|lùi|kéo dài|dời|đổi",
    Verb.MOVE_MEETING: "dời|đổi|lùi|hoãn|chuyển",
    Verb.QUICK_VOTE: "mở|tạo|lấy ý kiến|cho biểu quyết",
    Verb.RETURN: "trả(?! lời)",
    **dict.fromkeys((Verb.REMIND, Verb.REMIND_INVITED, Verb.REMIND_VOTERS), "nhắc|giục|đôn đốc"),
}
"""A denial turns an order round only before its own verb: not in “chưa nộp thì nhắc”."""
_EXCEPT = (
    "(?:ngoại )?trừ|except(?: for)?|apart from|but not"
    "|(?:(?<=everyone )|(?<=everybody )|(?<=all ))but"
)
_SALUTATION = (
    r"^(?:dear|hello|good morning|this is)(?: [a-z]+){1,3}(?= [,;])|[a-z]+ [a-z]+ here(?= [,;])"
    r"|(?:regards|thanks|thank you|sincerely) [,;](?: [a-z]+){1,3}(?: ;)?$"
)
"""A name in these words is the reader's or the writer's, and no part of the order."""
_NOON = 12
_DAY_MINUTES = 24 * 60
_ABOUT_CALLED_MEETING = (
    Verb.MOVE_MEETING,
    Verb.REMIND_INVITED,
    Verb.ATTEND,
    Verb.SUBSTITUTE,
    Verb.EXCUSE,
)

Reader = Callable[[Facts, Wording, LastQuestion], Command | None]


def read_command(
    facts: Facts, sentence: Sentence, last: LastQuestion, intent: str
) -> tuple[Command | None, list[str]]:
    """Return a sentence's command with its leftovers; no command if it only opens a screen."""
    if not facts.cluster or intent not in _READERS:
        return None, []
    wording = Wording.read(sentence, intent)
    if _READERS[intent] is _read_quick_vote:
        wording = widen_question(wording)
    if (command := _READERS[intent](facts, wording, last)) is None:
        return None, []
    command = replace(command, cluster=facts.cluster, stamp=facts.turn.draft_id, intent=intent)
    if command.verb in _ABOUT_CALLED_MEETING:
        command = _fill_named_meeting(facts, command, wording.frame)
    if denial := _quote_denial(command, wording.frame):
        return command, [denial]

    leftovers = _list_leftovers(facts, command, wording.frame)
    if command.verb is Verb.QUICK_VOTE:
        leftovers = find_leftovers((), [*leftovers, *list_unused_terms(wording.frame)])
    leftovers = arrange_leftovers(sentence.text, leftovers)
    return command, leftovers or _list_other_subjects(facts, command, sentence)


def _quote_denial(command: Command, frame: Sentence) -> str:
    """Return the words by which a sentence denies its own order, as in “đừng trả lại”; or none."""
    if command.verb not in _ORDER_WORDS:
        return ""
    denial = frame.find(f"{_DENIAL} (?:{_ORDER_WORDS[command.verb]})")
    return frame.extract(denial).typed if denial else ""


def _list_other_subjects(facts: Facts, command: Command, sentence: Sentence) -> list[str]:
    """List the other units that a command for the writer's own unit speaks of.

    In “Long Châu gọi báo vắng” it is Long Châu that stays away. In “bận họp với Long Châu” that
    unit only plays a part in the reason.
    """
    if command.verb not in (Verb.ATTEND, Verb.SUBSTITUTE, Verb.EXCUSE, Verb.ASK_TIME):
        return []
    subject = sentence.drop("(?:vì(?<!đơn vi)|do|bận|với|ở|tại|chờ|cử) [^,;]+")
    others = tuple(token for token in subject.tokens if token.value != facts.unit)
    return replace(subject, tokens=others).list_typed(UNIT, STRANGER)


def _fill_named_meeting(facts: Facts, command: Command, frame: Sentence) -> Command:
    """Tie a command to the called meeting that it names, unless that is the coming one."""
    if command.verb is Verb.MOVE_MEETING:
        named = facts.find_meeting_to_move(command.title)
    else:
        named = facts.find_coming(free_text.find_meeting_kind(frame))
    if named is None or named == facts.find_coming(""):
        return command
    meeting = load_meeting(facts.session, facts.turn.me, named.meeting_id)
    return replace(command, subject=meeting.id, version=meeting.version)


def _list_leftovers(facts: Facts, command: Command, frame: Sentence) -> list[str]:
    """List what matters among the words of an order, and is not in its command."""
    # A message is passed on to its end, also where the tagger has left words out.
    said = (x for x in frame.tokens if frame.text[x.start :].lower() not in command.text.lower())
    frame = replace(frame, tokens=tuple(x for x in said if x.value != facts.unit or x.word != UNIT))
    recognised = _list_unused_times(facts, command, frame.drop(_REPLACED_TIME))
    recognised += [] if command.units else frame.list_typed(UNIT)
    if command.verb in (Verb.EXTEND, Verb.RETURN) and fold_text(command.text).startswith("neu "):
        recognised.append(command.text)  # a condition is no reason
    if command.verb not in (Verb.ANNOUNCE, Verb.QUICK_VOTE):  # which show all of her words
        recognised = list_second_thoughts(frame.text) or recognised
    rest = replace(frame, tokens=tuple(x for x in frame.tokens if x.value is None))
    used = r"[0-9]\S*|không|đừng" if command.hours else f"{COUNTED_UNITS}|lần [0-9]"
    return find_leftovers(rest.drop(used).drop(_SALUTATION).list_runs(), recognised)


def _list_deadline_clauses(frame: Sentence) -> list[str]:
    """List the clauses that date the sheets' deadline, which is never a meeting's day."""
    clauses = frame.split(",|;|và|còn|and")
    return [
        clause.typed
        for clause in clauses
        if clause.find(f"{DAY}|{SPAN}") and names_only_deadline(clause.typed)
    ]


def _list_unused_times(facts: Facts, command: Command, frame: Sentence) -> list[str]:
    if command.verb in (Verb.ATTEND, Verb.SUBSTITUTE, Verb.EXCUSE):
        named = fill_time(facts, command, frame.drop(HOUR))
        meeting = facts.find_coming(free_text.find_meeting_kind(frame)) or facts.coming
        day = meeting and get_local_date(meeting.starts_at)
        return frame.list_typed(DAY) if named.at and get_local_date(named.moment) != day else []
    is_of_meeting = command.verb in (Verb.CALL_MEETING, Verb.MOVE_MEETING)
    if is_of_meeting and (deadlines := _list_deadline_clauses(frame)):
        return deadlines
    if command.at or command.days or command.minutes:
        hours = frame.list_typed(HOUR)[2 if command.minutes else 1 :]  # “từ 8h đến 11h”
        return [*frame.list_typed(DAY, SPAN, VAGUE, MINUTES)[1:], *hours]
    # A time in an earlier clause is a reason: “mai hết hạn rồi, nhắc họ đi”.
    unused = frame.drop(f"^.*{_TIMES} .*[,;](?= )").list_typed(DAY, HOUR, SPAN)
    is_refused = command.remarks and command.verb is not Verb.REMIND  # which says so itself
    return [] if command.hours or is_refused else unused


def fill_units(facts: Facts, command: Command, sentence: Sentence, last: LastQuestion) -> Command:
    """Add the units that a sentence names or refers to, less those after “trừ”."""
    wanted, *excepted = [*sentence.split(rf"(?:{_EXCEPT})(?= (?:bên )?{UNIT})")] or [sentence]
    units = _list_wanted_units(wanted)
    if not units and wanted.list_values(THEM):
        units = last.list_units(facts)
        if units and not facts.may_name_leavers:
            units = [unit.unit_id for unit in facts.members if unit.unit_id in units]
            command = replace(command, names_stranger=not units)
    if wanted.find(f"{STRANGER}|{EVERYBODY}"):
        command = replace(command, names_stranger=not wanted.find(EVERYBODY))
    is_for_late = excepted or wanted.find("(?:chưa|chậm|trễ) nộp|còn (?:nợ|thiếu)")
    if is_for_late and not (units or command.names_stranger):
        units = facts.owing if command.verb in (Verb.REMIND, Verb.EXTEND) else []
    spared = {unit for part in excepted for unit in part.list_values(UNIT)}
    for name in sentence.list_values(STRANGER):
        command = command.with_remark(explain_unknown_name(facts, name))
    return replace(
        command, units=tuple(unit for unit in dict.fromkeys(units) if unit not in spared)
    )


def _list_wanted_units(sentence: Sentence) -> list[int]:
    """List the named units, less those that “…, Quang Trung chị gọi rồi” only tells of."""
    clauses = [clause for clause in sentence.split(_BETWEEN_CLAUSES) if clause.find(UNIT)]
    only = [x for x in clauses if x.find(f"(?:chỉ|mỗi) .*{UNIT}|{UNIT} thôi")]
    orders = [x for x in clauses if not x.find(f"{UNIT} .*(?:rồi|đã)|khỏi|không cần|đừng")]
    return [unit for clause in only or orders or clauses for unit in clause.list_values(UNIT)]


def fill_time(facts: Facts, command: Command, sentence: Sentence) -> Command:
    """Add the moment or the number of days that a sentence names, or say why that is not used."""
    t = facts.turn.t
    hours = DEADLINE_HOURS
    day = _find_present_day(facts, command)
    sentence = sentence.drop(_INSTEAD_OF)
    if command.verb in (Verb.CALL_MEETING, Verb.MOVE_MEETING):
        hours = _choose_meeting_hours(facts, command, sentence)
    try:
        moment = read_moment(sentence, facts.turn.written, hours, day)
    except Refusal as refusal:
        return replace(command, at="").with_remark(refusal.describe(t))
    if not moment and (delay := sentence.find(_FROM_NOW)):
        moment = read_deadline_time(sentence.extract(delay), facts.turn.written)
    if moment:
        return replace(command, at=moment.isoformat(), days=0)
    if spans := sentence.list_values(SPAN):
        return replace(command, at="", days=spans[0])
    for words in sentence.list_typed(VAGUE, MINUTES):
        command = command.with_remark(t("I need an exact day for “%(words)s”.", words=words))
    return command


def _choose_meeting_hours(facts: Facts, command: Command, sentence: Sentence) -> dict[str, time]:
    """Return a meeting's hour for each part of the day, and under "" the one that it keeps."""
    hour = USUAL_HOUR
    if command.at:
        hour = convert_to_local(command.moment).time()
    elif start := _find_start_to_move(facts, command):
        hour = convert_to_local(start).time()
    if [fold_text(typed) for typed in sentence.list_typed(DAY)] == ["hom nay"]:
        hour = convert_to_local(choose_start(facts.turn.today, facts.turn.now, hour)).time()

    hours = {**MEETING_HOURS, "": hour}
    if hour.hour < _NOON:
        hours["sang"] = hour
    return hours


def _find_present_day(facts: Facts, command: Command) -> date | None:
    """Return the day to which an hour alone refers."""
    if command.at:
        return get_local_date(command.moment)
    start = _find_start_to_move(facts, command)
    return get_local_date(start) if start else None


def _find_start_to_move(facts: Facts, command: Command) -> datetime | None:
    """Return when the meeting that a command moves begins, by its invitation or the calendar."""
    if command.verb is not Verb.MOVE_MEETING:
        return None
    if called := facts.find_meeting_to_move(command.title):
        return called.starts_at
    if step := find_meeting_step(command.title):
        return find_review_to_move(facts.session, facts.cluster, step, facts.turn.now).at
    planned = find_dated_conference(facts.session, facts.cluster, facts.turn.now)
    return planned.at if planned else None


def _read_with_reason(facts: Facts, verb: Verb, wording: Wording, last: LastQuestion) -> Command:
    frame = wording.frame
    # “Hải quan đang bận, cho họ thêm 3 ngày” names the unit in the reason.
    has_name = wording.sentence.find(f"{UNIT}|(?:cho|for) {STRANGER}")
    is_named = frame.find(rf"{UNIT}|{STRANGER}|{EVERYBODY}") or not has_name
    command = Command(verb, text=wording.quote(FreeTextKind.TEXT))
    command = fill_units(facts, command, frame if is_named else wording.sentence, last)
    return fill_time(facts, command, frame)


def _read_more_time(facts: Facts, wording: Wording, last: LastQuestion) -> Command:
    command = _read_with_reason(facts, Verb.EXTEND, wording, last)
    frame = wording.frame
    if not (command.at or command.days or list_other_days(frame)):
        command = fill_time(facts, command, mark_bare_day(frame.drop(VAGUE)))
    if not facts.look_up("run"):
        others = set(frame.list_values(UNIT)) - {facts.unit}
        is_for_others = others or frame.find(f"cho (?:{EVERYBODY})")
        return command if is_for_others else replace(command, verb=Verb.ASK_TIME, units=())
    if command.units or command.names_stranger or frame.find(_WHO):
        return command
    if frame.find(EVERYBODY) or not (last.units or frame.find("gia hạn|thêm|xin")):
        return replace(command, verb=Verb.MOVE_DEADLINE)
    return replace(command, units=last.units)


def _read_return(facts: Facts, wording: Wording, last: LastQuestion) -> Command:
    command = _read_with_reason(facts, Verb.RETURN, wording, last)
    reason = wording.get_words(FreeTextKind.TEXT)
    due = reason.find(f"(?:trước|nhất|hạn|by|before|until|due)(?: \\S+){{0,2}} {DAY}")
    if due and not (command.at or command.days):
        command = fill_time(facts, command, reason.extract(due))
    return command if wording.sentence.find(_WHO) else replace(command, units=last.units)


def _read_reminder(facts: Facts, wording: Wording, last: LastQuestion) -> Command:
    sentence = wording.sentence
    frame = wording.frame
    command = fill_units(facts, Command(Verb.REMIND), frame if frame.find(_WHO) else sentence, last)
    is_for_all = sentence.find(rf"{EVERYBODY}|hết|ai|mấy|những")
    names_person = sentence.find(
        f"(?:nhắc|nhở|giục|đốc) (?:{OFFICE_HOLDER}|anh|chị|ông|bà|đồng chí)"
    )
    if not (command.units or sentence.find(STRANGER) or (names_person and not is_for_all)):
        command = replace(command, units=(not is_for_all and last.units) or tuple(facts.owing))
    command = replace(command, text=wording.quote(FreeTextKind.TEXT)).drop_text(facts.turn.t)
    if frame.find("báo cáo(?! tự)|giao ước|đăng ký|góp ý"):
        return command.with_remark(facts.turn.t("This reminder is about the self-assessment only."))
    return command


def _read_addressees(facts: Facts, wording: Wording, last: LastQuestion, verb: Verb) -> Command:
    return fill_units(facts, Command(verb), wording.sentence, last)


def _quote_objection(wording: Wording) -> str:
    """Return an objection's reason; all of it if the rest has a figure or begins the reason."""
    has_figure = wording.frame.find(r"[0-9]\S*")
    if not (reason := wording.quote(FreeTextKind.TEXT)):
        return wording.sentence.typed if has_figure else ""
    before = wording.sentence.cut(0, wording.parts[FreeTextKind.TEXT][0].start)
    is_apart = not before.tokens or before.find(f",|;|:|vì|do|là|rằng|because|since|{ITEM}|{UNIT}")
    if is_apart and not has_figure:
        return reason
    return wording.quote_message() if wording.sentence.find(":") else wording.sentence.typed


def _fill_unit_from_reason(facts: Facts, command: Command, sentence: Sentence) -> Command:
    """Take an objection to be about the unit that it speaks of first, and mention a second one."""
    named = [unit for unit in sentence.list_values(UNIT) if unit != facts.unit]
    if not (named and (first := sentence.find(f"{UNIT}|{OWN_UNIT}"))):
        return command
    # “… của Sản Nhi chứ không phải viện tôi” disowns a fault for which her unit has lost points.
    is_disowned = sentence.find(f"không phải(?: là| của)* (?:{OWN_UNIT})")
    if sentence.extract(first).list_values(UNIT) == named[:1] and not is_disowned:
        return replace(command, units=(named[0],))
    remark = facts.turn.t(
        "If it is about the points of %(unit)s, type that unit's name.",
        unit=name_units(facts, (named[0],)),
    )
    return command.with_remark(remark)


def draft_objection(facts: Facts, reason: str) -> Command:
    """Make an objection of a reason alone, about the item and the unit that it names."""
    sentence = mark_slots(facts, reason)
    codes = sentence.list_values(ITEM)
    item = facts.find_item(codes[0]) if codes else find_item_subject(facts, sentence)
    command = Command(Verb.OBJECT, facts.cluster, text=reason, item=item)
    return _fill_unit_from_reason(facts, command, sentence)


def _read_objection(facts: Facts, wording: Wording, last: LastQuestion) -> Command | None:
    frame = wording.frame
    reason = _quote_objection(wording)
    codes = frame.list_values(ITEM) or wording.sentence.list_values(ITEM)
    item = (
        facts.find_item(codes[0])
        if codes
        else find_item_subject(facts, frame.drop("khiếu nại(?= điểm| mục| về)"))
        or last.item
        or find_item_subject(facts, wording.sentence)
    )
    command = fill_units(facts, Command(Verb.OBJECT, text=reason, item=item), frame, last)
    if not command.units:
        command = _fill_unit_from_reason(facts, command, wording.sentence)
    if codes and not item:
        return command.with_remark(
            facts.turn.t(
                "I cannot tell which item that is. Type its whole code, or words of its name."
            )
        )
    is_for_answers = facts.look_up("run") and not frame.find("tôi|mình")
    is_wanted = reason or (facts.look_up("review") and not is_for_answers)
    # While a vote is open, “tôi không đồng ý …” may be somebody's choice.
    return command if item or (is_wanted and not facts.votes) else None


def _read_announcement(facts: Facts, wording: Wording, last: LastQuestion) -> Command | None:
    command = Command(Verb.ANNOUNCE, text=wording.quote_message())
    addressed = wording.frame.drop(f"(?<=thông báo )của {STRANGER}")  # that is its author
    command = fill_units(facts, command, addressed, last)
    return None if command.is_blank else command


def read_duration(sentence: Sentence) -> int:
    """Return the minutes of the duration that a sentence names, or 0."""
    hours = sentence.list_values(HOUR) if sentence.find(f"trong(?: vòng)? {HOUR}") else []
    days = (count * _DAY_MINUTES for count in sentence.list_values(SPAN))
    return int(next(chain(sentence.list_values(MINUTES), days, (x.hour * 60 for x in hours)), 0))


def _read_quick_vote(facts: Facts, wording: Wording, _last: LastQuestion) -> Command | None:
    # A time that is not called the deadline is left over: “mai mở biểu quyết …”.
    is_deadline = wording.frame.find(free_text.MARKS_DEADLINE)
    frame = wording.frame if is_deadline else wording.frame.drop(f"{DAY}|{HOUR}")
    question = quote_question(wording)
    if not question:
        return None

    asks_whether = bool(wording.sentence.find("whether"))
    command = Command(
        Verb.QUICK_VOTE,
        text=capitalise(put_options_on_lines(question, asks_whether=asks_whether)),
        minutes=read_duration(frame),
        title="secret" if quote_secrecy(frame) else "",
    )
    return command if command.minutes else fill_time(facts, command, frame)


def _takes_order_for_text(wording: Wording) -> bool:
    """Say whether the tagger has made free text of the opening words, which name the meeting."""
    runs = wording.parts.get(FreeTextKind.TEXT, ())
    matcher = load_matcher()
    concepts = matcher.list_concepts(matcher.split(wording.frame.typed))
    if not runs or runs[0].start or "meeting" in concepts:
        return False
    named = free_text.find_meeting_kind(wording.sentence)
    return named != free_text.find_meeting_kind(wording.frame)


def _drop_name_from_text(wording: Wording) -> Wording:
    """Keep the words that name a meeting from also being what it is about."""
    runs = wording.parts.get(FreeTextKind.TEXT, [])
    if review := free_text.find_review_name(wording.sentence):
        tokens = wording.sentence.tokens
        runs = [run for run in runs if tokens[run.stop - 1].start not in review.span]
    if _takes_order_for_text(wording):
        runs = []
    parts = {**wording.parts, FreeTextKind.TEXT: runs}
    return replace(wording, parts={kind: found for kind, found in parts.items() if found})


def _read_meeting(facts: Facts, wording: Wording, last: LastQuestion, verb: Verb) -> Command | None:
    wording = _drop_name_from_text(wording)
    frame = wording.frame
    text = wording.quote(FreeTextKind.TEXT)
    if verb is Verb.MOVE_MEETING and frame.find("hủy|không họp|bỏ|cancel|call off"):
        return None
    command = Command(
        verb,
        place=capitalise(wording.quote(FreeTextKind.PLACE)),
        text=capitalise(text) if verb is Verb.CALL_MEETING else text,
        title=free_text.find_meeting_kind(wording.sentence if frame.find("họp$") else frame),
    )
    if verb is Verb.CALL_MEETING:
        command = replace(command, name=free_text.find_meeting_name(frame))
    command = fill_time(facts, fill_units(facts, command, frame, last), frame)
    if verb is Verb.CALL_MEETING and command.title == MeetingKind.THEMATIC:
        command = _fill_review_kind(facts, command, wording.sentence)
    if command.at and len(hours := frame.list_values(HOUR)) > 1 and verb is Verb.CALL_MEETING:
        start, end = convert_to_local(command.moment), hours[1].convert_to_time()
        minutes = (end.hour - start.hour) * 60 + end.minute - start.minute
        command = replace(command, minutes=minutes % (_DAY_MINUTES // 2))  # “từ 7h tối đến 9h”
    is_only_planned = find_meeting_step(command.title) and not facts.find_meeting_to_move(
        command.title
    )
    if verb is Verb.MOVE_MEETING and is_only_planned:
        return command  # it has no invitation to open instead
    return None if command.is_blank and not command.remarks else command


def _fill_review_kind(facts: Facts, command: Command, sentence: Sentence) -> Command:
    """Give a review's meeting its kind. “The review meeting” is the one that fits its day."""
    if review := free_text.find_review_name(sentence):
        return replace(command, title=review.kind.value)
    if not free_text.is_called_review(sentence):
        return command

    day = get_local_date(command.moment) if command.at else facts.turn.today
    conferences = list_open_conferences(facts.session, facts.cluster, day, facts.turn.now)
    kinds = (CONFERENCE_OF[conference.step] for conference in conferences if conference.code)
    return replace(command, title=next(kinds, MeetingKind.THEMATIC).value)


def _read_substitute(_facts: Facts, wording: Wording, _last: LastQuestion) -> Command:
    name, title = wording.read_substitute()
    return Command(Verb.SUBSTITUTE, name=name, title=title)


def _read_quiet(facts: Facts, wording: Wording, _last: LastQuestion) -> Command | None:
    hours = read_quiet_hours(wording.sentence)
    command = Command(Verb.QUIET, hours=hours)
    if any(hour.minute for hour in wording.sentence.list_values(HOUR)):
        command = command.with_remark(facts.turn.t("Quiet hours begin and end on the full hour."))
    return command if hours else None


_READERS: dict[str, Reader] = {
    "more_time": _read_more_time,
    "return_sheet": _read_return,
    "remind": _read_reminder,
    "remind_voters": partial(_read_addressees, verb=Verb.REMIND_VOTERS),
    "remind_invited": partial(_read_addressees, verb=Verb.REMIND_INVITED),
    "object": _read_objection,
    "announce": _read_announcement,
    "quick_vote": _read_quick_vote,
    "call_meeting": partial(_read_meeting, verb=Verb.CALL_MEETING),
    "change_meeting": partial(_read_meeting, verb=Verb.MOVE_MEETING),
    "will_attend": lambda *_: Command(Verb.ATTEND),
    "substitute": _read_substitute,
    "excuse": lambda _, wording, __: Command(Verb.EXCUSE, text=wording.quote(FreeTextKind.TEXT)),
    "quiet": _read_quiet,
}


def read_quiet_hours(sentence: Sentence) -> tuple[int, ...]:
    """Return the evening and the morning hour that a sentence names; -1 for one that it omits."""
    hours = sentence.list_values(HOUR)
    if bare := sentence.find(rf"(?:từ )?([0-9]{{1,2}})(?:-([0-9]{{1,2}})h?| (?:đến|tới) {HOUR})"):
        hours = [*(Hour(int(hour)) for hour in bare.groups() if hour), *hours]
    if not hours:
        return (17, 8) if sentence.find("(?:ngoài|trong) giờ (?:hành chính|làm việc)") else ()
    if sentence.find("chỉ|only"):  # “chỉ nhắn từ 8h đến 17h” names the other hours
        hours.reverse()
    if len(hours) == 1 and (
        hours[0].part in ("sang", "am") or sentence.find(f"(?:trước|before) {HOUR}")
    ):
        return -1, hours[0].hour
    evening = hours[0].hour + _NOON * (hours[0].hour < _NOON)
    return evening, hours[1].hour if len(hours) > 1 else -1


def read_free_text(text: str) -> str:
    """Return a typed answer without a leading “vì” or “lý do là”."""
    return re.sub(r"(?i)^(lý do( là)?|ly do( la)?|bởi vì|tại vì|vì)\b[ :]*", "", text.strip())
