"""Serve a text that is typed on a command's card: a correction, or the slot that it asks for."""

from dataclasses import replace

from handlers.intents.answering.small_talk import Remark
from handlers.intents.commands import confirmation
from handlers.intents.commands.command import Command, CommandSlot, Verb
from handlers.intents.commands.corrections import (
    WRITTEN,
    correct_command,
    fill_slot,
    names_other_meeting,
)
from handlers.intents.commands.free_text import ABOUT_DEADLINE, EVERYBODY, MARKS_DEADLINE
from handlers.intents.commands.slot_filling import read_duration
from handlers.intents.commands.vote_question import VOTE_VERB
from handlers.intents.conversation_keys import Conversation
from handlers.intents.current_screen import Reply, TypingPlace, reply_aside
from handlers.intents.facts import Facts
from handlers.intents.fields.unconfirmed_text import read_draft
from handlers.intents.follow_ups import LastQuestion
from handlers.intents.interpretation import Request
from handlers.intents.parsing import sentence_types
from handlers.intents.parsing.slots import mark_slots
from handlers.intents.parsing.splitting import read_message
from handlers.intents.readers.voting.vote_steps import FILLERS
from handlers.intents.repair_requests import find_repair
from handlers.intents.replies import serve_requests
from handlers.intents.reply_view import render_reply
from handlers.intents.request import LONGEST, extract_meaningful_words
from handlers.intents.unsaved_input_view import say_draft_is_dropped
from handlers.intents.withdrawals import PADDING, is_giving_up
from handlers.toolkit.grammar.dates_and_times import (
    DEADLINE_HOURS,
    MINUTES,
    SPAN,
    TIMES,
    read_moment,
)
from handlers.toolkit.grammar.examples import UNIT
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.grammar.time_phrases import read_time_alone
from handlers.toolkit.route import pack, unpack
from handlers.toolkit.screen import NoticeCue, Screen
from handlers.toolkit.turn import Turn
from models.shared.grammar.leftovers import refuse_leftovers
from models.voting.rules.further_options import is_choice, may_name_person, split_draft

_FOR_GOOD = r"^(?:\S+ ){0,2}thôi(?: ,)? (?:không|khỏi|đừng|hủy)|(?:không|khỏi|đừng) .+ nữa"
_NOT_AFTER_ALL = r"^thôi(?: ,)? (?:không|khỏi) \S+ nữa"
_ADDRESSES_UNITS = "^(?:kính |trân trọng )?(?:đề nghị|yêu cầu)|^(?:kính|trân trọng) (?:mời|gửi)"
_SENDING_VERBS = (Verb.REMIND, Verb.REMIND_VOTERS, Verb.REMIND_INVITED, Verb.ANNOUNCE)
"""Other orders may be what is put to the vote: “Họp lúc 8 giờ”, “Gia hạn cho Kho bạc”."""
_TIME = "|".join(TIMES)
_THE_VOTE = (
    f"(?:(?:cuộc|lượt|việc) )?(?:{VOTE_VERB})|(?:nhận |đủ |(?<=chốt )|(?<=khóa ))phiếu|vote[sd]"
)
_ENDING_VERB = (
    "close[sd]?|shuts?|ends?|finish(?:es)?|expires?|stops|đóng|chốt|khóa|kết thúc"
    f"|(?:stop|dừng|ngừng)(?= it | the | (?:{_THE_VOTE}))"
)
_BESIDE_END = (
    f"{_THE_VOTE}|{_ENDING_VERB}|{_TIME}|{EVERYBODY}|{ABOUT_DEADLINE}|{FILLERS}|trả lời|mở|:"
    "|(?:keep|leave|let|make|set|change|move)(?= it| the)|kết quả|lại|thì|sẽ|khi|open|run|last"
    "|for|in|after|is|be|should|will|when|once|has|have|people|them|they|can|give|answers?|results?"
)
"""All that a sentence about a vote's end is usually made of."""
_DENIAL = "(?:đừng|không)(?: phải|(?= đóng| chốt| khóa| kết thúc))|(?:do )?not|dont"
_ASIDE = ",|mới|(?:kịp|vì|because) .*"
"""What cannot change the time that a sentence about a vote's end names."""
_ENDS_THE_VOTE = (
    rf"^(?:[^,;:? ]+ ){{0,4}}(?:{_ENDING_VERB})(?: the| this)? (?:{_THE_VOTE}|it(?= .*(?:{_TIME})))"
    rf"|^(?:the |this )?(?:vote|voting|poll)(?: should| will| must)? (?:{_ENDING_VERB})"
    rf"|^(?:{_ENDING_VERB})(?: it)? (?:(?:vào )?lúc|at|yesterday|hôm qua)"
)
"""Whatever else it says, such a sentence is no option; “đóng quỹ” (pay into the fund) may be."""
_MORE_TIME = "thêm|gia hạn|lùi|extend|more"
_LONGEST_NAMED = 300
"""The most characters in a text that names an item, units or a time."""
_LONGEST_VALUE = 6
"""The most words in a text that fills one slot, though it resembles the whole command."""


def serve_on_quick_vote(turn: Turn, place: TypingPlace) -> Reply:
    """Take a time on a quick vote's preview for its deadline, and drop it for “thôi bỏ đi”."""
    if not (place.asks.startswith("quick.typed") and place.holds_input) or len(turn.text) > LONGEST:
        return ""
    if is_giving_up(turn.text):
        return _render_dropped(turn)
    sentence = mark_slots(Facts(turn), turn.text)
    # It is no new wording, even while the preview asks for one.
    if sentence.drop(PADDING).find("^(?:vẫn )?mở$"):
        return place.route
    return _serve_beside_question(turn, place, sentence)


def _serve_beside_question(turn: Turn, place: TypingPlace, sentence: Sentence) -> Reply:
    """Serve a deadline or another order; return "" for a text that belongs to the question."""
    question = read_draft(turn, place.asks)
    if _is_at_preview(place) and _offers_ending_time(turn, sentence, question):
        return ""

    others = sentence.drop(f"{_DENIAL}|{_BESIDE_END}|{PADDING}")
    if question and _asks_for_more_time(turn, place, sentence, others):
        return _ask_for_end(turn, place)
    if question and _speaks_of_end(sentence, others):
        return _serve_end(turn, place, sentence, others)

    is_time = not (others.tokens or sentence.find(_DENIAL)) or read_time_alone(turn.text)
    if is_time and sentence.find(_TIME) and (question or sentence.find(MARKS_DEADLINE)):
        return _serve_time(turn, place, sentence, question)
    return _serve_new_order(turn, place)


def _is_at_preview(place: TypingPlace) -> bool:
    return place.route.startswith("quick.new")


def _offers_ending_time(turn: Turn, sentence: Sentence, question: str) -> bool:
    """Say whether a text offers one more time to a question such as “When should the fair end?”."""
    verb = sentence.find(_ENDING_VERB)
    if not verb or sentence.find(f"{_THE_VOTE}|it|hạn|deadline"):
        return False
    return bool(Sentence.read(question).find(verb[0])) and _takes_time_as_option(turn, question)


def _asks_for_more_time(
    turn: Turn, place: TypingPlace, sentence: Sentence, others: Sentence
) -> bool:
    """Say whether a text only adds a span to the deadline, and so names no end: “thêm 1 ngày”."""
    if not (sentence.find(_MORE_TIME) and sentence.find(f"{SPAN}|{MINUTES}")):
        return False
    draft = read_draft(turn, place.asks)
    may_be_option = Sentence.read(draft).find(_MORE_TIME) or _takes_time_as_option(turn, draft)
    if may_be_option and _is_at_preview(place):
        return False
    return not others.drop(f"{_MORE_TIME}|nữa|by").tokens


def _speaks_of_end(sentence: Sentence, others: Sentence) -> bool:
    """Say whether a text says when the vote ends. `others` are its words about anything else."""
    if others.drop(",|mới").tokens:
        is_question = sentence_types.is_question(sentence) and not sentence.find(_TIME)
        is_new_wording = is_question or "\n" in sentence.text
        return not is_new_wording and bool(sentence.find(_ENDS_THE_VOTE))
    lasts = f"(?:run|last|open|mở)(?: for)? (?:{SPAN}|{MINUTES})"
    has_verb = sentence.find(f"{_ENDING_VERB}|{lasts}")
    return bool(has_verb and sentence.find(f"{_TIME}|{_THE_VOTE}"))


def _serve_end(turn: Turn, place: TypingPlace, sentence: Sentence, others: Sentence) -> Reply:
    """Set the deadline that a sentence names, or ask for it. Raises WordsLeftOver."""
    if sentence.find(_TIME) and not sentence.find(_DENIAL):
        refuse_leftovers(others.list_runs())
        if not others.drop(_ASIDE).tokens:  # any other word may be a mistyped day
            return _link_deadline(turn, place, sentence)
    return _ask_for_end(turn, place)


def _ask_for_end(turn: Turn, place: TypingPlace) -> Screen:
    question = turn.t("Nothing has changed. Until when is the vote open? Type a day or a time.")
    return place.redraw().with_notice(question)


def _serve_time(turn: Turn, place: TypingPlace, sentence: Sentence, question: str) -> Reply:
    """Take a time for a quick vote's deadline; return "" if it is one of the options."""
    is_deadline = sentence.find(MARKS_DEADLINE) or place.route.startswith("quick.edit")
    if not is_deadline and _takes_time_as_option(turn, question):
        return ""
    if not is_deadline and mark_slots(Facts(turn), question).find(_TIME):
        doubt = turn.t("Nothing has changed. Is that the deadline, or a change to the question?")
        return place.redraw().with_notice(doubt)
    return _link_deadline(turn, place, sentence)


def _link_deadline(turn: Turn, place: TypingPlace, sentence: Sentence) -> str:
    """Return the route of the quick vote's preview with the deadline that a sentence names."""
    minutes = read_duration(sentence)
    until = "" if minutes else read_moment(sentence, turn.written, DEADLINE_HOURS)
    return pack("quick.new", unpack(place.asks)[1][0], minutes, "", until)


def _takes_time_as_option(turn: Turn, draft: str) -> bool:
    """Say whether a draft still lacks its options, or offers times to choose from."""
    _, options = split_draft(draft)
    if len(options) <= 1:
        return is_choice(draft)
    others = [option for option in options if not may_name_person(option)]  # “Mai” is no day here
    return bool(others and mark_slots(Facts(turn), others[-1]).find(_TIME))


def _serve_new_order(turn: Turn, place: TypingPlace) -> Reply:
    """Let a clear order to write to the units replace a quick vote's preview; else return ""."""
    if not _is_at_preview(place) or Sentence.read(turn.text).find(_ADDRESSES_UNITS):
        return ""
    requests = read_message(turn, turn.text, place.exchange)
    first = requests[0]
    is_order = first.command and first.command.verb in _SENDING_VERBS
    if is_order and may_replace_confirmation(Facts(turn), first):
        return serve_requests(turn, requests)
    return ""


def change_command(turn: Turn, asked: str = "") -> Screen | None:
    """Change a slot other than the one `asked` for, or repeat the last command for other units."""
    facts = Facts(turn)
    command = confirmation.find_command(turn)
    is_open = command is not None
    done = Conversation.load(turn.kept).done_command
    # “cho tôi xem bảng của Kho bạc” names a unit, and repeats nothing.
    if not is_open and done and not Sentence.read(turn.text[:LONGEST]).find("xem"):
        command = replace(Command.from_stored(done), units=(), stamp=turn.draft_id)
    if command is None or command.cluster != facts.cluster or len(turn.text) > LONGEST:
        return None
    slots = confirmation.list_slots(command) if is_open else (CommandSlot.UNITS, CommandSlot.AT)
    slots = tuple(
        slot for slot in slots if slot in confirmation.list_slots(command) and slot != asked
    )
    facts.may_name_leavers = confirmation.KINDS[command.verb].may_name_leavers
    sentence = mark_slots(facts, turn.text)
    if asked == CommandSlot.UNITS and sentence.find(UNIT):
        return None  # the field takes the units, and any time beside them
    corrected = correct_command(facts, command, sentence, slots)
    if (
        corrected is None
        or confirmation.find_unmet_precondition(facts, corrected)
        or not (corrected.units or is_open)
    ):
        return None
    return confirmation.render_command(facts, corrected)


def serve_on_card(turn: Turn, place: TypingPlace, requests: list[Request]) -> Reply:
    """Serve a text that corrects no slot. Only a clear order for something else leaves the card."""
    facts = Facts(turn)
    first = requests[0]
    present = confirmation.find_command(turn)
    if (
        present is None
        or present.cluster != facts.cluster
        or confirmation.find_unmet_precondition(facts, present)
    ):
        return serve_requests(turn, requests)
    is_written = present.verb in WRITTEN and bool(present.text)
    if is_written and place.route == "ask.edit" and not _is_for_bot(turn, first):
        return confirmation.render_command(
            facts, fill_slot(facts, present, CommandSlot.TEXT, turn.text)
        )
    command = first.command
    is_move = command and command.verb is Verb.MOVE_MEETING
    if command and is_move and names_other_meeting(facts, present, command.title):
        return find_repair(turn, first) or serve_requests(turn, requests)
    if command and not first.is_question and len(requests) <= 1 and _continues(present, command):
        refuse_leftovers((), first.unused)
        return _add_to_command(facts, place, present, command)
    # “Đề nghị các đơn vị nộp bảng” speaks to the units, and is no order to the bot.
    may_be_wording = is_written and Sentence.read(turn.text[:LONGEST]).find(_ADDRESSES_UNITS)
    if may_replace_confirmation(facts, first) and not may_be_wording:
        return serve_requests(turn, requests)
    return reply_aside(turn, place, requests)


def _is_for_bot(turn: Turn, request: Request) -> bool:
    is_asked = sentence_types.is_question(Sentence.read(turn.text[:LONGEST]))
    return bool(request.remark or request.is_refusal or is_asked)


def _add_to_command(
    facts: Facts, place: TypingPlace, present: Command, addition: Command
) -> Screen:
    """Change the slots that a further sentence names, and keep the others."""
    changes = {
        slot.value: getattr(addition, slot)
        for slot in confirmation.list_slots(present)
        if getattr(addition, slot)
    }
    if addition.at or addition.days:
        changes |= {"at": addition.at, "days": addition.days}
    if not (changes or addition.remarks):
        unchanged = facts.turn.t("Nothing was changed. To change it, press “Change”.")
        return place.redraw().with_notice(unchanged)
    return confirmation.render_command(facts, replace(present, remarks=addition.remarks, **changes))


def may_replace_confirmation(facts: Facts, request: Request) -> bool:
    """Say whether a request is so clear an order that it may replace an open confirmation."""
    if request.is_question:
        return False
    if request.command:
        return not confirmation.find_unmet_precondition(facts, request.command)
    return request.is_sure and not request.is_answered


def _continues(present: Command, command: Command) -> bool:
    """Say whether a command only adds to the one on the card."""
    if command.verb is Verb.MOVE_MEETING:
        return present.verb in (Verb.CALL_MEETING, Verb.MOVE_MEETING)
    is_same_matter = command.units in ((), present.units) and command.item in (0, present.item)
    # Another person, or another kind of meeting, takes over nothing from the card.
    is_same_name = command.name in ("", present.name) and command.title in ("", present.title)
    return command.verb is present.verb and is_same_matter and is_same_name


def cancel_open_command(turn: Turn, request: Request) -> Screen | None:
    """Close the card for “thôi không gửi nữa”; “khoan đã” and “đừng nhắc Kho bạc” leave it."""
    command = confirmation.find_command(turn)
    # A reminder without any text of the writer's is as quickly made again.
    is_put_off = (
        request.remark is Remark.LATER
        and command
        and command.verb is Verb.REMIND
        and not command.text
    )
    is_withdrawn = not request.is_settled and Sentence.read(request.text).find(_NOT_AFTER_ALL)
    has_command = bool(Conversation.load(turn.kept).command)
    if not has_command or not (request.is_refusal or is_withdrawn or is_put_off):
        return None
    sentence = mark_slots(Facts(turn), turn.text[:LONGEST])
    if not sentence.find("^thôi" if is_put_off else _FOR_GOOD) or sentence.find(UNIT):
        return None
    return _render_dropped(turn)


def _render_dropped(turn: Turn) -> Screen:
    return render_reply(
        say_draft_is_dropped(turn.t), [], turn.t, route="ask.offer", cue=NoticeCue.DRAFT_DROPPED
    )


def _send_substitute(turn: Turn) -> Screen | None:
    """Turn an excuse into a substitute if “để chị Hạnh đi thay vậy” is typed for its reason."""
    present = confirmation.find_command(turn)
    if present is None or present.verb is not Verb.EXCUSE:
        return None
    is_sending = Sentence.read(turn.text[:LONGEST]).find("(?:để|cử|nhờ) .* (?:đi|dự|thay)")
    chosen = "substitute" if is_sending else ""
    command = read_message(turn, turn.text, LastQuestion("meeting"), chosen)[0].command
    return confirmation.render_command(Facts(turn), command) if command and command.name else None


def _fills_slot(turn: Turn, command: Command, asked: str) -> bool:
    """Say whether a text states the item, the units or the time that the bot has asked for."""
    if (
        asked not in (CommandSlot.ITEM, CommandSlot.UNITS, CommandSlot.AT, CommandSlot.HOURS)
        or len(turn.text) > _LONGEST_NAMED
    ):
        return False
    if sentence_types.is_question(Sentence.read(turn.text)):
        return False
    filled = fill_slot(Facts(turn), command, CommandSlot(asked), turn.text)
    return bool(getattr(filled, asked) != getattr(command, asked) or filled.days != command.days)


def serve_beside_slot(turn: Turn, place: TypingPlace) -> Reply | None:
    """Serve a text that is not the value of the slot for which a command asks."""
    # “đổi sang 3 giờ” is no place and no reason.
    if corrected := change_command(turn, unpack(place.asks)[1][0]) or _send_substitute(turn):
        return corrected
    present = confirmation.find_command(turn)
    requests = read_message(turn, turn.text, place.exchange)
    first = requests[0]
    is_prose = unpack(place.asks)[1] == (CommandSlot.TEXT,)
    if present and not first.command and _fills_slot(turn, present, unpack(place.asks)[1][0]):
        return None
    is_call = present and present.verb is Verb.CALL_MEETING
    is_title = is_call and unpack(place.asks)[1] == (CommandSlot.NAME,)
    # “Mục I.1 bị trừ sai” has an answer in the rules too, but asks nothing.
    is_statement = first.is_answered and not _is_for_bot(turn, first)
    may_be_reason = is_prose and (first.remark is Remark.CHAT or is_statement)
    if (
        not first.is_clear
        or first.intents == ("unit",)
        or may_be_reason
        or (is_title and not _is_for_bot(turn, first))
    ):
        return None
    if first.remark or first.is_refusal or (first.is_answered and first.is_question):
        return cancel_open_command(turn, first) or reply_aside(turn, place, requests)
    is_same = first.command and present and first.command.verb is present.verb
    if is_same and first.command and is_prose:  # the whole command once more, or just its reason
        is_whole = first.command.text and (first.command.at or first.command.days)
        return serve_requests(turn, requests) if is_whole else None
    # “địa điểm là hội trường A” is this meeting's place, and moves no other one.
    is_place = unpack(place.asks)[1] == (CommandSlot.PLACE,) and first.intents == (
        "change_meeting",
    )
    is_other = first.is_understood and not (first.is_answered or is_prose or is_place)
    is_value = is_same and len(extract_meaningful_words(turn.text)) <= _LONGEST_VALUE
    return serve_on_card(turn, place, requests) if is_other and not is_value else None
