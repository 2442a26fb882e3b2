"""Change a command that is on the card by a further text."""

import re
from dataclasses import replace

from handlers.intents.classifier.models import SURE, FreeTextKind, classify
from handlers.intents.commands.command import Command, CommandSlot, Verb
from handlers.intents.commands.free_text import (
    EVERYBODY,
    Wording,
    find_meeting_kind,
    find_meeting_name,
    read_person,
)
from handlers.intents.commands.slot_filling import (
    fill_time,
    fill_units,
    read_free_text,
    read_quiet_hours,
)
from handlers.intents.definitions import load_intents
from handlers.intents.facts import Facts
from handlers.intents.follow_ups import FILLERS, OWN_UNIT, LastQuestion
from handlers.intents.parsing import sentence_types
from handlers.intents.parsing.names import STRANGER
from handlers.intents.parsing.slots import mark_slots
from handlers.intents.rulebook.subjects import find_item_subject
from handlers.toolkit.formatting import capitalise
from handlers.toolkit.grammar.dates_and_times import HOUR, TIMES, mark_bare_day
from handlers.toolkit.grammar.examples import ITEM, UNIT
from handlers.toolkit.grammar.sentence import Sentence
from models.announcements.actions import clean_announcement_text
from models.meetings.rules import PLACE_LIMIT, clean_substitute_name
from models.meetings.tables import MeetingKind
from models.shared.grammar.leftovers import refuse_leftovers
from models.shared.grammar.vocabulary import ENDING, PARTICLES, strip_courtesies
from models.shared.text import clean_lines, require_reason

_CORRECTING = (
    r"à|không|nhầm|thôi|đổi|sửa|chuyển|lùi|thành|sang|lại|cho|đến|tới|hết|hạn|vào|lúc|là|thêm"
    r"|cả|nữa|luôn|cũng"
    r"|như|bỏ|trừ|bớt|ra|chỉ|mỗi|sáng|chiều|buổi|đi|chứ|quên|khỏi|tương tự|phải|mà"
    r"|khoảng|tầm|đủ|hay|hẳn|được|xin|tôi|mình"
)
_DENIED = (
    rf"(?:, )?chứ không phải .+|không phải (?:(?!mà |, |; )\S+ )+(?:,|;|mà)(?= (?!{ENDING})\S)"
)
"""The wrong half of “A chứ không phải B” and of “không phải B, mà là A”."""
_OF_A_UNIT = ("unit", "status", "late", "correct")
"""What a few words around a name are taken for when no command is open."""
_MEETS_AT = rf"họp (?:ở|tại) (?P<place>.+?)(?= (?:,|;|{ENDING}|đi|thôi|vì)(?!\S)|$)"
WRITTEN = (Verb.ANNOUNCE, Verb.OBJECT)
"""The commands whose point is a text that their writer has composed."""
_LONGEST_SLOT = 300
_LOOSE_WORDS = 7


def fill_slot(facts: Facts, command: Command, slot: CommandSlot, text: str) -> Command:
    """Read a text as the value of one slot; remark on it if it is none. Raises Refusal."""
    command = replace(command, remarks=())
    if slot is CommandSlot.TEXT:
        is_message = command.verb is Verb.ANNOUNCE
        cleaned = (
            clean_announcement_text(text) if is_message else require_reason(read_free_text(text))
        )
        return replace(command, text=cleaned)
    sentence = mark_slots(facts, clean_lines(text, _LONGEST_SLOT))
    if slot is CommandSlot.PLACE:
        place = sentence.drop("^(?:ở|tại|địa điểm(?: họp)?(?: là| :)?)").typed
        return replace(command, place=clean_lines(strip_courtesies(place, PARTICLES), PLACE_LIMIT))
    if slot is CommandSlot.NAME and command.verb is Verb.CALL_MEETING:
        return replace(command, name=capitalise(strip_courtesies(sentence.typed, PARTICLES)))
    if slot is CommandSlot.NAME:
        name, title = read_person(sentence)
        return replace(command, name=clean_substitute_name(name), title=title or command.title)
    filled = _read_value(facts, command, slot, sentence)
    if filled == command and not getattr(command, slot):
        return command.with_remark(facts.turn.t("I did not understand “%(words)s”.", words=text))
    return filled


def _read_value(facts: Facts, command: Command, slot: CommandSlot, sentence: Sentence) -> Command:
    if slot is CommandSlot.HOURS:
        return replace(command, hours=read_quiet_hours(sentence))
    if slot is CommandSlot.ITEM:
        code = next(iter(sentence.list_values(ITEM)), sentence.text.strip())
        # “I.1.1 vì …” answers the next question, too.
        if reason := sentence.find(rf"{ITEM} (?:[,:] )?(?:vì|bởi vì|do|[,:]) (?P<words>.+)"):
            command = replace(command, text=sentence.extract(reason, "words").typed_with_rest)
        return replace(command, item=facts.find_item(code) or find_item_subject(facts, sentence))
    if slot is CommandSlot.UNITS and sentence.find(EVERYBODY) and command.verb is Verb.EXTEND:
        command = replace(command, verb=Verb.MOVE_DEADLINE, units=(), text="")
    elif slot is CommandSlot.UNITS:
        command = fill_units(facts, command, sentence, LastQuestion())
    else:
        refuse_leftovers((), _list_unused_names(facts, command, sentence))
    return fill_time(facts, command, sentence)


def correct_command(
    facts: Facts, command: Command, sentence: Sentence, slots: tuple[CommandSlot, ...]
) -> Command | None:
    """Apply “đến thứ hai thôi”, “thêm Kho bạc” or “vì …”; None if the text corrects nothing."""
    command = replace(command, remarks=())
    if names_other_meeting(facts, command, find_meeting_kind(sentence)):
        return None
    has_wording = command.verb in WRITTEN and CommandSlot.TEXT in slots
    if has_wording and (text := _replace_figure(command.text, sentence)):
        return replace(command, text=text)
    sentence = sentence.drop(_DENIED)
    if command.verb is Verb.OBJECT and CommandSlot.UNITS in slots and not sentence.find(UNIT):
        sentence = sentence.mark(OWN_UNIT, UNIT, lambda _: facts.unit)
    if change := sentence.find("(?:cho|đổi|sửa|chuyển) thành .+"):  # “8h sớm quá, cho thành 9h”
        sentence = sentence.extract(change)
    is_call = command.verb is Verb.CALL_MEETING
    if (
        CommandSlot.NAME in slots
        and not is_call
        and sentence.find("^(?:à|nhầm|đổi|thôi|sửa|không)")
    ):
        name, title = Wording.read(sentence, "substitute").read_substitute()
        return replace(command, name=name, title=title or command.title) if name else None
    if CommandSlot.TEXT in slots and sentence.find("^(?:lý do|vì|bởi vì|tại vì|do)(?! sao)"):
        return fill_slot(facts, command, CommandSlot.TEXT, sentence.text)
    return (
        (_change_hours(command, sentence) if CommandSlot.HOURS in slots else None)
        or (_change_place(facts, command, sentence) if CommandSlot.PLACE in slots else None)
        or (_rename_meeting(command, sentence) if is_call and CommandSlot.NAME in slots else None)
        or _change_units_or_time(facts, command, sentence, slots)
    )


def names_other_meeting(facts: Facts, command: Command, kind: str) -> bool:
    """Say whether a kind of meeting was named which is not the one that a command moves."""
    if command.verb is not Verb.MOVE_MEETING or kind == MeetingKind.THEMATIC:
        return False
    return facts.find_meeting_to_move(kind) != facts.find_meeting_to_move(command.title)


def _change_hours(command: Command, sentence: Sentence) -> Command | None:
    rest = sentence.drop(f"{HOUR}|từ|sau|{FILLERS}|{_CORRECTING}")
    if rest.tokens or not sentence.list_typed(HOUR):
        return None
    hours = read_quiet_hours(sentence)
    pairs = zip(hours, command.hours or hours, strict=True)
    return replace(command, hours=tuple(new if new >= 0 else old for new, old in pairs))


def _change_place(facts: Facts, command: Command, sentence: Sentence) -> Command | None:
    wording = Wording.read(sentence, "change_meeting")
    place = wording.quote(FreeTextKind.PLACE)
    frame = wording.frame
    if (match := sentence.find(_MEETS_AT)) and not sentence_types.is_question(sentence):
        named = sentence.extract(match, "place")
        # In “họp ở thư viện, phòng hội đồng đang sửa” the tagger may take either for the place.
        if not place.startswith(named.typed) and not named.list_typed(*TIMES):
            place = named.typed
            frame = sentence.cut(0, sentence.locate(match)[0])
    if not place or sentence.find("đâu|nào"):
        return None
    place = strip_courtesies(place, PARTICLES)
    return fill_time(facts, replace(command, place=capitalise(place)), frame)


def _change_units_or_time(
    facts: Facts, command: Command, sentence: Sentence, slots: tuple[CommandSlot, ...]
) -> Command | None:
    if CommandSlot.AT in slots and command.verb not in (Verb.CALL_MEETING, Verb.MOVE_MEETING):
        sentence = mark_bare_day(sentence)
    has_time = CommandSlot.AT in slots and sentence.list_typed(*TIMES)
    units = tuple(sentence.list_values(UNIT)) if CommandSlot.UNITS in slots else ()
    rest = sentence.drop("|".join((UNIT, *TIMES, FILLERS, _CORRECTING)))
    if not (has_time or units) or not _asks_nothing_new(command, sentence, rest, slots):
        return None
    refuse_leftovers(rest.list_runs(), _list_unused_names(facts, command, sentence, units))
    if units:
        command = replace(command, units=_combine_units(command.units, units, sentence))
    return fill_time(facts, command, sentence) if has_time else command


def _list_unused_names(
    facts: Facts, command: Command, sentence: Sentence, used: tuple[int, ...] = ()
) -> list[str]:
    """List the bodies that a correction names, and that the command will not be about."""
    known = {*used, *command.units}
    if command.verb is Verb.ASK_TIME:
        known.add(facts.unit or 0)
    names = (token for token in sentence.tokens if token.word in (UNIT, STRANGER))
    return [sentence.text[name.start : name.end] for name in names if name.value not in known]


def _replace_figure(text: str, sentence: Sentence) -> str:
    """Apply “4/1 chứ không phải 5/1” to a text that has the wrong figure once; else return none."""
    figure = r"[0-9]+(?:[/:.,][0-9]+)*"
    halves = [half.typed for half in sentence.split("chứ không phải")]
    match [re.findall(figure, half) for half in halves]:
        case [[right], [wrong]] if re.findall(figure, text).count(wrong) == 1:
            return re.sub(figure, lambda match: right if match[0] == wrong else match[0], text)
    return ""


def _rename_meeting(command: Command, sentence: Sentence) -> Command | None:
    """Apply a text that only says what the meeting is: “họp giao ban”, “là họp sơ kết”."""
    rest = sentence.drop(f"^(?:(?:{FILLERS}|{_CORRECTING}|tên|đây|ghi|cuộc) )+")
    is_only_name = rest.find("^(?:họp|hội nghị)") and not rest.find("|".join(("ở|tại", *TIMES)))
    if not is_only_name or sentence_types.is_question(sentence):
        return None
    kind = find_meeting_kind(rest)
    name = find_meeting_name(rest)
    is_said = name or kind != MeetingKind.THEMATIC
    return replace(command, title=kind, name=name) if is_said else None


def _asks_nothing_new(
    command: Command, sentence: Sentence, rest: Sentence, slots: tuple[CommandSlot, ...]
) -> bool:
    """Say whether a correction's other words, as in “áp dụng luôn cho …”, may be passed over."""
    if not rest.tokens:
        return True
    # Where the reason is asked for, “sếp đi công tác 3 ngày” is that reason.
    awaits_reason = (
        CommandSlot.TEXT not in slots and not command.text and command.verb is not Verb.REMIND
    )
    is_asked = sentence_types.is_question(sentence)
    if len(rest.tokens) > (1 if awaits_reason else _LOOSE_WORDS) or is_asked:
        return False
    if Sentence.read(sentence.text).find(_DENIED):
        return True
    is_loose = len(rest.tokens) <= 1 or sentence.find("cũng|nốt|nữa|tương tự|áp dụng|nhầm|sót|quên")
    label, probability = classify(sentence)[0]
    is_order = label in load_intents() and label not in (command.intent, *_OF_A_UNIT)
    is_negated = sentence.find("đừng|không cần|khoan")
    return bool(is_loose) and not is_negated and not (is_order and probability >= SURE)


def _combine_units(
    before: tuple[int, ...], named: tuple[int, ...], sentence: Sentence
) -> tuple[int, ...]:
    if sentence.find("bỏ|trừ|bớt|khỏi"):
        return tuple(unit for unit in before if unit not in named)
    if sentence.find("không phải"):
        return tuple(unit for unit in named if unit not in before)
    is_added = sentence.find("thêm|cả|nữa|cũng|và|còn|luôn|nốt|sót") and not sentence.find(
        "chỉ|nhầm"
    )
    return tuple(dict.fromkeys((*before, *named))) if is_added else named
