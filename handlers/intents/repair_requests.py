"""Lead a head who speaks of a mistake to its repair. The words are found by rule."""

from dataclasses import replace

from handlers.home.recent_decisions import offer_latest_write_up, offer_repairs
from handlers.intents.commands import confirmation
from handlers.intents.commands.command import Verb
from handlers.intents.commands.free_text import find_meeting_kind
from handlers.intents.conference_days import link_conference_day
from handlers.intents.facts import Facts
from handlers.intents.follow_ups import FILLERS, speaks_of_self
from handlers.intents.interpretation import Request
from handlers.intents.parsing import sentence_types
from handlers.intents.parsing.periods import PERIOD
from handlers.intents.parsing.slots import mark_slots
from handlers.intents.replies import ScreenOpening
from handlers.intents.request import LONGEST, extract_meaningful_words
from handlers.toolkit.grammar.examples import ITEM, UNIT
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.screen import Screen, button
from handlers.toolkit.turn import Turn
from handlers.year.review_dates import take_review_dates
from handlers.year.typed_dates import names_both_dates
from models.shared.grammar.leftovers import refuse_leftovers
from models.year.queries.named_reviews import (
    find_conference_to_cancel,
    find_meeting_step,
)

_DEEDS = (
    "mở|bấm|ấn|chọn|nhập|ghi|gõ|viết|gửi|nộp|bầu|chấm|cộng|khóa|chốt|thêm|xóa|hủy|mời|duyệt"
    "|bế mạc|thông qua|biểu quyết|công bố"
)
_WITHOUT_DIACRITICS = (
    rf"(?:^|(?:{_DEEDS}|bị|tôi|mình) )nhầm(?! mục (?:đích|tiêu))|nhầm (?:rồi|lẫn|mất|đơn vị)|nhầm$"
    rf"|lỡ (?:tay|bấm|(?:{_DEEDS})(?: \S+)* (?:rồi|mất))"
)
"""Where “nham” is not “nhằm” (in order to), and “lo” is not “lo” (to worry)."""
_ASKS_FOR_REPAIR = (
    "mistakes?|mistaken(?:ly)?|errors?|typos?|wrong(?:ly)?|oops|whoops|undo|by accident"
    "|accidentally|hoàn tác|(?:sửa|chữa) lỗi"
)
_OWN_INPUT = (
    "(?:my|our)(?: own| last)? (?:sheet|self|scores?|points|answers?|submission|vote|ballot|choice)"
    "|(?:i|we)(?: \\S+)? (?:voted|submitted)"
)
_NO_MISTAKE = (
    r"(?:không|chẳng|chưa|đâu)(?: có)?(?: gì| bị)? (?:sai|nhầm)|sai (?:gòn|phạm)|đúng (?:hay )?sai"
    r"|(?:bỏ )?lỡ (?:hạn|hẹn|mất hạn)|bỏ lỡ"
    r"|(?:no|not|nothing|without|any(?:thing)?|whats?)(?: \S+)? (?:mistakes?|errors?|typos?|wrong)"
)
_REOPENING = "^(?:\\S+ ){0,3}mở lại (?:hội nghị|cuộc họp|buổi họp)"
_CALLING_OFF = "hủy|hoãn|không họp|không tổ chức|bỏ|cancel|call off|postpone"
_DATING = (Verb.MOVE_DEADLINE, Verb.EXTEND, Verb.CALL_MEETING, Verb.MOVE_MEETING)
_SHORTEST_MESSAGE = 4
"""A command's text of fewer words is the complaint itself: “thông báo sai rồi”."""
_COMMAND_REGRETTED = r"(?:trả|trả lại|gia hạn|nhắc|giục) nhầm|^(?:\S+ )?lỡ"
"""These report a command that was given, and must not prepare it once more."""


def _read_planned_dates(facts: Facts, request: Request) -> ScreenOpening | Screen | None:
    """Read back a review's new deadline, its new day, or both."""
    command = request.command
    is_about_dates = command is None or command.verb in _DATING
    if is_about_dates and names_both_dates(facts.turn.text):
        return take_review_dates(replace(facts.turn, kept={}), facts.cluster)
    if command and (link := link_conference_day(facts, command)):
        refuse_leftovers((), request.unused)
        return ScreenOpening(link)
    return None


def find_repair(turn: Turn, request: Request) -> ScreenOpening | Screen | None:
    """Return the screen that mends what a head's text is about; None for any other text."""
    facts = Facts(turn)
    is_head = facts.look_up("run")
    if len(turn.text) > LONGEST or not (is_head or _has_just_handed_over(facts)):
        return None
    if is_head and (dates := _read_planned_dates(facts, request)):
        return dates
    words = Sentence.read(turn.text)
    if is_head and words.find(_REOPENING) and (meeting_id := facts.held or facts.meeting):
        return ScreenOpening(button(turn.t("Reopen the meeting"), "chair.reopening", meeting_id))
    if not admits_mistake(words):
        return _propose_calling_off(facts, request, words) if is_head else None
    sentence = mark_slots(facts, turn.text)
    if _corrects_last_words(sentence) or _has_better_reading(facts, sentence, request):
        return None
    unit_id = next(iter(sentence.list_values(UNIT)), 0)
    points_first = bool(unit_id and sentence.find("điểm"))
    repairs = offer_repairs(facts.cluster, turn.t, unit_id, points_first=points_first)
    return ScreenOpening(offer_latest_write_up(turn, facts.cluster) or repairs)


def find_named_repairs(turn: Turn) -> str | None:
    """Return the route of the list of repairs if a head has typed just its name."""
    name = turn.t("Fix a mistake")
    if extract_meaningful_words(turn.text) != extract_meaningful_words(name):
        return None
    facts = Facts(turn)
    return offer_repairs(facts.cluster, turn.t).to if facts.look_up("run") else None


def _has_just_handed_over(facts: Facts) -> bool:
    """Say whether the writer is a former head, and is not filling in a sheet as a member."""
    return bool(facts.seat and facts.seat.was_head) and not facts.unsent


def admits_mistake(sentence: Sentence) -> bool:
    """Say whether a sentence speaks of a mistake, as “nhầm”, “sai”, “lỡ” or “oops” may."""
    rest = sentence.drop(_NO_MISTAKE)
    is_spelt_out = any(token.word in ("nhầm", "sai", "lỡ") for token in rest.tokens)
    return is_spelt_out or bool(rest.find(f"{_WITHOUT_DIACRITICS}|{_ASKS_FOR_REPAIR}"))


def _corrects_last_words(sentence: Sentence) -> bool:
    """Say whether a sentence only puts a value in place of the last: “à nhầm, 36”."""
    value = rf"[0-9]\S*|{UNIT}|{PERIOD}"
    rest = sentence.drop(rf"nhầm|oops|{value}|mới đúng|điểm|{FILLERS}")
    return bool(sentence.find(rf"(?:nhầm|oops) (?:rồi )?(?:, )?(?:{value})")) and not rest.tokens


def _has_better_reading(facts: Facts, sentence: Sentence, request: Request) -> bool:
    """Say whether the text also says what to do, or asks something that has an answer."""
    if command := request.command:
        is_message = len(command.text.split()) >= _SHORTEST_MESSAGE
        is_complete = command.units or command.at or command.item or is_message
        is_wanted = is_complete and not sentence.find(_COMMAND_REGRETTED)
        return bool(is_wanted) and not confirmation.find_unmet_precondition(facts, command)
    if sentence.find("(?:mấy|bao nhiêu) điểm"):  # what a unit's fault costs
        return True
    if not request.is_sure:
        return False
    is_known_phrase = request.score == request.certainty == 1
    return bool(
        is_known_phrase
        or sentence.find(f"{ITEM}|{_OWN_INPUT}")
        or (request.is_answered and sentence_types.is_question(sentence))
        or (request.intents == ("my_name",) and speaks_of_self(sentence))
    )


def _propose_calling_off(facts: Facts, request: Request, words: Sentence) -> ScreenOpening | None:
    """Take “hủy hội nghị tổng kết” for the planned day while no invitation has gone out."""
    if request.intents != ("change_meeting",) or request.command or request.is_refusal:
        return None
    kind = find_meeting_kind(words)
    if not words.find(_CALLING_OFF) or facts.find_meeting_to_move(kind):
        return None

    now = facts.turn.now
    conference = find_conference_to_cancel(
        facts.session, facts.cluster, find_meeting_step(kind), now
    )
    if conference is None:
        return None
    label = facts.turn.t("Postpone without a date, or cancel")
    return ScreenOpening(button(label, "calendar.cancel", facts.cluster, *conference))
