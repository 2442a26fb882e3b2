"""Serve a typed request for a reminder, and go back to the question that it interrupted.

The writer's own reminder is set at once and read back. One for other units takes a press.
"""

import json
from contextlib import suppress
from dataclasses import asdict, dataclass, field, replace
from datetime import datetime, timedelta
from typing import Any

from markupsafe import Markup

from handlers import on
from handlers.formatting import quote
from handlers.intents.answering.small_talk import Remark, reply_to_remark
from handlers.intents.commands.command import Verb
from handlers.intents.conversation_keys import COMMAND, CONVERSATION_KEYS, REMINDER
from handlers.intents.current_screen import Reply, TypingPlace
from handlers.intents.facts import Facts
from handlers.intents.fields.unconfirmed_text import (
    hash_typed_text,
    is_readable,
    keep_conversation,
    render_question,
)
from handlers.intents.parsing import dates_and_times as times
from handlers.intents.parsing import grammar
from handlers.intents.parsing import reminders as parsing
from handlers.intents.parsing.reminders import Matter, ReminderRequest
from handlers.intents.parsing.sentence import Sentence
from handlers.intents.parsing.splitting import read_message
from handlers.intents.replies import point_to_screen
from handlers.intents.reply_view import add_reply, render_reply
from handlers.intents.request import extract_meaningful_words
from handlers.layout import Layout
from handlers.reminders import requested
from handlers.reminders.duty_view import name_shared_duty
from handlers.reminders.requested import format_reminder_time
from handlers.route import unpack
from handlers.screen import Button, Rows, Screen, button, compose, join_lines
from handlers.turn import Turn
from models.people import access
from models.reminders.actions import requested as act
from models.reminders.actions.schedules import Snooze, find_snooze_end, snooze_duties_until
from models.reminders.queries import list_all_duties, own_duties
from models.reminders.requested import (
    Addressees,
    PendingReminder,
    find_text_just_reminded,
    list_duties_to_snooze,
    list_pending_reminders,
)
from models.shared.duties import Duty, DutyKind
from models.shared.refusals import DateInPast, Refusal, StaleCard
from models.shared.text import fold_text
from models.voting.queries.secrecy import has_open_secret, is_secret
from models.year.refusals import NothingPending

_QUESTION = "ask.reminder"
_REMINDING_VERBS = (Verb.REMIND, Verb.REMIND_VOTERS, Verb.REMIND_INVITED)
_DUTIES_NAMED = 3
_LONGEST = 2 * act.LONGEST_TEXT


@dataclass(frozen=True, slots=True)
class Draft:
    """A reminder as far as it is known. It is stored with the card."""

    text: str = ""
    at: str = ""
    """In ISO format. A time that has passed is kept, because “mai” may put it right."""
    is_next_week: bool = False
    """She said “tuần sau”, and was asked for the day."""
    cluster: int = 0
    """The cluster whose units are reminded; 0 for the writer's own reminder."""
    units: list[int] = field(default_factory=list)
    things: list[str] = field(default_factory=list)
    letter_id: int = 0
    """The reminder that has been set, which a correction replaces."""
    origin: str = ""
    """The route of the interrupted question."""
    conversation: dict[str, Any] = field(default_factory=dict)
    """What that question had stored under the `CONVERSATION_KEYS`."""
    is_immediate: bool = False
    """The units are reminded at the press; `at` is when it was asked for."""
    is_repeated: bool = False
    """She asked for a series, so `at` is only offered."""
    text_if_now: str = ""
    """If given, she may instead send these words at once."""

    @property
    def moment(self) -> datetime | None:
        """The time that was named."""
        return datetime.fromisoformat(self.at) if self.at else None

    @property
    def addressees(self) -> Addressees:
        """The units to remind."""
        return Addressees(self.cluster, tuple(self.units), tuple(self.things))

    @property
    def digest(self) -> str:
        """The short name that ties the confirming button to what was read back."""
        return hash_typed_text(json.dumps(asdict(self), sort_keys=True))


def serve_reminder_request(
    turn: Turn, place: TypingPlace, *, is_command: bool = False
) -> Reply | None:
    """Set, correct or list reminders; None for a text about anything else."""
    if len(turn.text) > _LONGEST:
        return None
    sentence = Sentence.read(turn.text)
    move = parsing.read_move(sentence)
    # The cluster's schedule has the same name, but only an office can open that.
    is_own_list = sentence.find("xem lịch nhắc") and not Facts(turn).look_up("remind")
    if move or parsing.asks_to_cancel(sentence) or parsing.asks_for_list(sentence) or is_own_list:
        return (
            None if _may_be_answer(turn, place) else _manage_reminders(turn, place, sentence, move)
        )
    request = parsing.read_reminder_request(
        turn.text, lambda: Facts(turn).units, lambda: _is_small_talk(turn, place)
    )
    if request is None:
        return (
            None
            if is_command
            else _amend_draft(turn, place, sentence) or _offer_snooze(turn, place, sentence)
        )
    is_answer = not (is_command or request.is_explicit) and _may_be_answer(turn, place)
    # At “Nhắc 4 đơn vị?”, “để mai hẵng nhắc” is about that command.
    is_of_command = COMMAND in turn.kept and not (is_command or request.is_explicit)
    is_answer = is_answer or (is_of_command and not request.is_for_units)
    if is_answer or (request.text and _is_secret_ballot(turn, place)):
        return None
    draft = _begin_draft(turn, place, request)
    if request.is_immediate:
        return _render_question(turn, replace(draft, at=turn.now.isoformat(), is_immediate=True))
    return _apply_time(turn, draft, request.when)


def _is_small_talk(turn: Turn, place: TypingPlace) -> bool:
    remark = read_message(turn, turn.text, place.exchange)[0].remark
    return remark in (Remark.LATER, Remark.NOTED, Remark.CHAT)


def _offer_snooze(turn: Turn, place: TypingPlace, sentence: Sentence) -> Screen | None:
    """Offer a reminder to somebody who says when she will go on."""
    when, at = parsing.read_pause(sentence), None
    if when is None or (place.asks and not place.is_at_sheet) or COMMAND in turn.kept:
        return None
    with suppress(Refusal):
        at = times.read_reminder_time(when, turn.now)
    if at is None or not list_duties_to_snooze(turn.session, turn.me, at, turn.now):
        return None
    label = turn.t("Remind at %(when)s?", when=format_reminder_time(turn, at))
    draft, offer = _note_origin(turn, place), button(label, "ask.when", at)
    screen = _reply(turn, draft, reply_to_remark(Remark.LATER, turn.t), [offer])
    return replace(screen, kept={**screen.kept, REMINDER: asdict(draft)})


def _may_be_answer(turn: Turn, place: TypingPlace) -> bool:
    takes_prose = place.asks and not (place.is_at_sheet or place.is_ballot)
    return bool(takes_prose) and is_readable(turn, place.asks)


def _is_secret_ballot(turn: Turn, place: TypingPlace) -> bool:
    """Say whether words that are typed here may tell of a secret choice, and must not be stored."""
    if not place.is_ballot:
        return False
    name, args = unpack(place.route)
    return (has_open_secret if name == "ballot.list" else is_secret)(turn.session, int(args[0]))


def _manage_reminders(
    turn: Turn, place: TypingPlace, sentence: Sentence, move: tuple[Sentence, Sentence] | None
) -> Reply | None:
    """Move or cancel the one reminder that is named; otherwise lead to the list."""
    pending = list_pending_reminders(turn.session, turn.me.person_id, turn.now)
    name = parsing.read_reminder_name(move[0] if move else sentence)
    is_cancel = parsing.asks_to_cancel(sentence) and not grammar.is_question(sentence)
    if name.tokens:
        named = [reminder for reminder in pending if _is_named(reminder, name, turn.now)]
    else:
        just_set = turn.kept.get(REMINDER, {}).get("letter_id")
        named = [reminder for reminder in pending if reminder.letter_id == just_set]
        named = named or (pending if move else [])
    if len(named) == 1 and move:
        return _move_reminder(turn, place, named[0], move[1])
    if len(named) == 1 and is_cancel:
        receipt = requested.cancel_reminder(turn, named[0].letter_id).notice
        return _reply(turn, _note_origin(turn, place), receipt, [])
    if place.route == _QUESTION and is_cancel:
        return leave_reminder(turn)
    is_about_list = parsing.asks_for_list(sentence) or sentence.find("lời nhắc|hẹn")
    if (COMMAND in turn.kept or not pending) and not is_about_list:
        return None  # it is about the cluster's schedule, or about a command's draft
    return _offer_list(turn, place, is_unclear=bool(pending and (move or is_cancel)))


def _is_named(reminder: PendingReminder, name: Sentence, now: datetime) -> bool:
    """Say whether a reminder has the named day and hour, and most of the named words."""
    words = set(fold_text(name.drop("|".join(times.REMINDER_TIMES)).line).split())
    known = words.intersection(fold_text(Sentence.read(reminder.text).line).split())
    try:
        at = times.read_reminder_time(name, now, reminder.at)
    except Refusal:
        return False
    tolerance = timedelta(hours=0 if name.find(times.HOUR) else 3)  # “sáng mai”
    is_then = at is not None and abs(at - reminder.at) <= tolerance
    return is_then and 4 * len(known) >= 3 * len(words)


def _move_reminder(
    turn: Turn, place: TypingPlace, reminder: PendingReminder, when: Sentence
) -> Screen:
    whom = reminder.addressees or Addressees(0)
    draft = replace(
        _note_origin(turn, place),
        text=reminder.text,
        at=reminder.at.isoformat(),
        cluster=whom.cluster,
        units=[*whom.units],
        things=[*whom.things],
        letter_id=reminder.letter_id,
    )
    return _apply_time(turn, draft, when)


def _offer_list(turn: Turn, place: TypingPlace, *, is_unclear: bool) -> Screen:
    """Lead to the pending reminders, where a press cancels one."""
    doubt = join_lines(
        is_unclear and turn.t("Nothing has changed yet. Which reminder do you mean?")
    )
    if place.holds_input:
        link = requested.make_list_button(turn)
        return add_reply(place.redraw(), doubt or point_to_screen(turn, link), [link])
    screen = requested.show_pending_reminders(turn)
    return screen.with_notice(doubt) if doubt else screen


def _begin_draft(turn: Turn, place: TypingPlace, request: ReminderRequest) -> Draft:
    draft = _note_origin(turn, place)
    if not request.is_for_units:
        text = request.text or ("" if draft.cluster else draft.text)
        text = text or find_text_just_reminded(turn.session, turn.me.person_id, turn.now)
        if REMINDER in turn.kept and Sentence.read(turn.text).find("^(?:à )?nhầm|^à không"):
            earlier = _load_draft(turn)
            if not earlier.cluster:
                return replace(earlier, text=text or earlier.text)
        return replace(draft, text=text, cluster=0)
    cluster_id = turn.seat.cluster_id
    access.require(turn.me, cluster_id, act.get_needed_right(request.text))
    things = _list_things(turn, request.matter) if request.matter else []
    text, text_if_now = (
        words and turn.t("Reminder: %(what)s", what=words).unescape()
        for words in (request.text, request.text_if_now)
    )
    draft = replace(draft, text_if_now=text_if_now)
    return replace(draft, text=text, cluster=cluster_id, units=[*request.units], things=things)


def _note_origin(turn: Turn, place: TypingPlace) -> Draft:
    """Return a draft that remembers the screen to go back to, if that waits for something."""
    if place.route == _QUESTION and REMINDER in turn.kept:
        return replace(_load_draft(turn), at="", letter_id=0)
    if turn.kept.get(COMMAND, {}).get("verb") in _REMINDING_VERBS:
        return Draft()  # its button, which reminds all units, would seem to confirm this reminder
    is_open = place.asks or place.holds_input or place.is_confirmation or COMMAND in turn.kept
    if place.is_receipt or not (is_open or place.is_ballot or place.redraw().takes):
        return Draft()
    keys = turn.kept.keys() & CONVERSATION_KEYS - {REMINDER}
    return Draft(origin=place.route, conversation={key: turn.kept[key] for key in keys})


def _list_things(turn: Turn, matter: Matter) -> list[str]:
    """Return the `Duty.thing`s that the members owe in a matter. Raises NothingPending."""
    duties = list_all_duties(turn.session, [turn.seat.cluster_id], turn.now)
    # People also call the sheet a report.
    fallbacks = {Matter.ANY: [Matter.SHEET, *Matter], Matter.REPORT: [matter, Matter.SHEET]}
    for wanted in fallbacks.get(matter, [matter]):
        things = {
            duty.thing
            for duty in duties
            if duty.is_members
            and _is_about(duty, wanted)
            and turn.now <= (duty.quiet_after or turn.now)
        }
        if things:
            return sorted(things)
    raise NothingPending


def _is_about(duty: Duty, matter: Matter) -> bool:
    return matter in duty.about if duty.kind is DutyKind.DOCUMENT else duty.kind.value == matter


def _amend_draft(turn: Turn, place: TypingPlace, sentence: Sentence) -> Screen | None:
    """Take a text for the missing time or words, or for a correction of the time just set."""
    if REMINDER not in turn.kept:
        return None
    draft, is_asked = _load_draft(turn), place.route == _QUESTION
    if not is_asked:
        pending = list_pending_reminders(turn.session, turn.me.person_id, turn.now)
        is_pending = any(reminder.letter_id == draft.letter_id for reminder in pending)
        if not is_pending or (draft.origin and not sentence.find("nhầm|đổi|dời|lùi")):
            return None
    is_hour = is_asked and turn.text.strip().isdecimal()
    if when := parsing.read_time_alone(f"{turn.text.strip()}h" if is_hour else turn.text):
        return _apply_time(turn, draft, when)
    control = grammar.match_control_phrase(extract_meaningful_words(turn.text))
    if not is_asked or control or grammar.is_question(sentence):
        return None
    lacks_words = draft.moment and draft.moment > turn.now and not (draft.text or draft.cluster)
    if not lacks_words or _is_secret_ballot(turn, replace(place, route=draft.origin)):
        return None
    return _advance(turn, replace(draft, text=turn.text.strip()))


def _apply_time(turn: Turn, draft: Draft, when: Sentence) -> Screen:
    """Go on with the time that some words name, or ask for one."""
    draft = replace(draft, is_immediate=False, is_repeated=bool(when.find(times.REPEATED)))
    when = when.drop(times.REPEATED)
    if draft.is_next_week:
        when = times.place_in_next_week(when)
    vague = Sentence.read(" ".join(when.list_typed(times.VAGUE)))
    draft = replace(draft, is_next_week=bool(vague.find("tuần (?:sau|tới)")))
    try:
        at = times.read_reminder_time(when, turn.now, draft.moment, _find_event(turn, draft, when))
    except DateInPast as refusal:
        at = refusal.moment
    except Refusal as refusal:
        return _render_question(turn, replace(draft, at="")).with_notice(refusal.said(turn.t))
    return _advance(turn, replace(draft, at=at.isoformat() if at else ""))


def _find_event(turn: Turn, draft: Draft, when: Sentence) -> datetime | None:
    """Return the deadline or the meeting that “trước hạn 2 ngày” counts back from."""
    words = Sentence.read(" ".join(when.list_typed(times.AHEAD)))
    if not words.find("hạn|họp|hội nghị"):
        return None
    kind = DutyKind.SHEET if words.find("hạn") else DutyKind.MEETING
    if draft.cluster:
        duties = list_all_duties(turn.session, [draft.cluster], turn.now)
    else:
        duties = own_duties(turn.session, turn.me, turn.now)
    dates = (duty.due_at for duty in duties if duty.kind is kind and duty.due_at > turn.now)
    return min(dates, default=None)


def _advance(turn: Turn, draft: Draft) -> Screen:
    """Set the writer's own reminder if it is complete; otherwise ask what is still open."""
    session, at = turn.session, draft.moment
    if at is None or at <= turn.now or draft.cluster or draft.is_repeated:
        return _render_question(turn, draft)
    duties = [] if draft.text else list_duties_to_snooze(session, turn.me, at, turn.now)
    if not (draft.text or duties):
        return _render_question(turn, draft)
    replaced = _cancel_replaced(turn, draft)
    if draft.text:
        letter_id = act.schedule_own_reminder(session, turn.me, draft.text, at, turn.now)
    else:
        letter_id = snooze_duties_until(session, turn.me, at, turn.now)
    promise, links = requested.promise_reminder(turn, at)
    if draft.text:
        matter = join_lines(quote(draft.text), requested.say_where_words_are(turn))
    else:
        names = dict.fromkeys(name_shared_duty(duty, turn.t) for duty in duties[:_DUTIES_NAMED])
        matter = join_lines(*names, _warn_of_deadline(turn, at))
    sentence = join_lines(promise, matter, replaced)
    return _reply(turn, replace(draft, letter_id=letter_id), sentence, links)


def _cancel_replaced(turn: Turn, draft: Draft) -> str:
    """Cancel the reminder that a draft corrects, or the earlier snooze, and say so."""
    is_snooze = not (draft.text or draft.cluster)
    for reminder in list_pending_reminders(turn.session, turn.me.person_id, turn.now):
        is_replaced = reminder.letter_id == draft.letter_id or (is_snooze and reminder.is_snooze)
        if is_replaced and (reminder.at, reminder.text) != (draft.moment, draft.text):
            act.cancel_reminder(turn.session, turn.me, reminder.letter_id, turn.now)
            when = format_reminder_time(turn, reminder.at)
            return turn.t("It replaces the one at %(when)s.", when=when)
    return ""


def _warn_of_deadline(turn: Turn, at: datetime) -> str:
    for duty in own_duties(turn.session, turn.me, turn.now):
        if turn.now < duty.due_at <= at and not duty.is_suggested:
            what, when = name_shared_duty(duty, turn.t), format_reminder_time(turn, duty.due_at)
            return turn.t("⚠️ Due before then: %(what)s, %(when)s.", what=what, when=when)
    return ""


def _reply(turn: Turn, draft: Draft, sentence: Markup, links: list[Button]) -> Screen:
    """Reply above the interrupted question, or else alone; a set reminder can be taken back."""
    t = turn.t
    if draft.letter_id:
        undo = button(t("Cancel the reminder"), "ask.unremind", draft.letter_id, role="link")
        links = [*links, undo]
    screen = render_reply(sentence, links, t, route="ask.offer")
    if draft.origin:
        earlier = replace(turn, kept=_get_input(turn) | draft.conversation)
        with suppress(Refusal):  # the question may have closed meanwhile
            question = keep_conversation(earlier, render_question(earlier, draft.origin))
            screen = add_reply(question, sentence, links)
    stored = {REMINDER: asdict(draft)} if draft.letter_id else {}
    return replace(screen, kept={**screen.kept, **stored})


def _get_input(turn: Turn) -> dict[str, Any]:
    return {key: value for key, value in turn.kept.items() if key not in CONVERSATION_KEYS}


def _load_draft(turn: Turn) -> Draft:
    if REMINDER not in turn.kept:
        raise StaleCard
    return Draft(**turn.kept[REMINDER])


def _render_question(turn: Turn, draft: Draft) -> Screen:
    """Ask for the time, for the words, or for the press that schedules a reminder for units."""
    t, at = turn.t, draft.moment
    whom = draft.cluster and requested.describe_addressees(turn, draft.addressees)
    body = join_lines(whom, draft.text and quote(draft.text))
    if draft.cluster and draft.text and turn.notifier_contacts:
        body = join_lines(body, t("Mail and notifications only link to these words."))
    when = format_reminder_time(turn, at) if at else ""
    rows: Rows = ()
    if draft.is_immediate:
        warnings = requested.warn_of_delivery(turn, draft.addressees, turn.now)
        layout = Layout(t("Remind them now?"), body=join_lines(body, warnings))
        rows = ((button(t("Send the reminder"), "ask.schedule", draft.digest, style="primary"),),)
    elif at is None or at <= turn.now or draft.is_repeated:
        reason = t("⚠️ %(when)s has passed.", when=when) if at else ""
        if draft.is_repeated:
            reason = t("A reminder comes only once; it cannot be repeated.")
        layout = Layout(
            t("When shall the reminder come?"),
            body=join_lines(reason, body),
            question=t("Choose a time, or type one, such as “Friday 15:00”."),
        )
        rows = tuple(
            (button(format_reminder_time(turn, end), "ask.when", end, role="choice"),)
            for end in _suggest_times(turn, at)
        )
    elif draft.cluster:
        warnings = requested.warn_of_delivery(turn, draft.addressees, at)
        layout = Layout(t("Remind at %(when)s?", when=when), body=join_lines(body, warnings))
        rows = (
            (button(t("Schedule the reminder"), "ask.schedule", draft.digest, style="primary"),),
        )
    else:
        layout = Layout(
            t("What shall I remind you of at %(when)s?", when=when),
            question=t("Your unit has no open task for then. Type the words to send you."),
        )
    if draft.cluster and draft.text_if_now and not (draft.is_immediate or draft.letter_id):
        rows = (*rows, (button(t("Send it now instead"), "ask.now", role="link"),))
    leave = button(t("Never mind"), "ask.resume", role="back")
    kept = _get_input(turn) | {REMINDER: asdict(draft)}
    return compose(layout, (*rows, (leave,)), route=_QUESTION, kept=kept, is_dialog=True)


def _suggest_times(turn: Turn, named: datetime | None) -> list[datetime]:
    """List the ends of the snoozes, and the next occurrence of the hour that was named."""
    moments = {find_snooze_end(turn.session, turn.me, span, turn.now) for span in Snooze}
    if named:
        moments.add(named + timedelta(days=max(0, (turn.now - named).days + 1)))
    return sorted(moments, key=lambda moment: (moment != named, moment))


@on.show(_QUESTION)
def show_reminder_question(turn: Turn) -> Screen:
    """Draw the open question about a reminder again."""
    return _render_question(turn, _load_draft(turn))


@on.show("ask.now")
def confirm_sending_now(turn: Turn) -> Screen:
    """Read a reminder for units back to be sent at once, with its date among its words."""
    draft = _load_draft(turn)
    if not (draft.cluster and draft.text_if_now):
        raise StaleCard
    at_once = replace(draft, text=draft.text_if_now, text_if_now="", is_immediate=True)
    return _render_question(turn, replace(at_once, at=turn.now.isoformat()))


@on.show("ask.resume")
def leave_reminder(turn: Turn) -> Screen:
    """Drop the draft of a reminder, and go back to what it interrupted."""
    draft = replace(_load_draft(turn), letter_id=0)
    return _reply(turn, draft, turn.t("All right, nothing has been done."), [])


@on.act("ask.when", light=True)
def choose_reminder_time(turn: Turn, at: datetime) -> Screen:
    """Go on with one of the offered times."""
    return _advance(turn, replace(_load_draft(turn), at=at.isoformat(), is_repeated=False))


@on.act("ask.schedule")
def schedule_for_units(turn: Turn, digest: str) -> Screen:
    """Schedule or send the reminder for units that was read back."""
    draft = _load_draft(turn)
    if draft.digest != digest or draft.moment is None:
        raise StaleCard
    if draft.is_immediate:
        units = act.remind_units(
            turn.session, turn.me, draft.addressees, draft.text, digest, turn.now
        )
        return _reply(turn, draft, requested.describe_outcome(turn, draft.text, units), [])
    replaced = _cancel_replaced(turn, draft)
    letter_id = act.schedule_units_reminder(
        turn.session, turn.me, draft.addressees, draft.text, draft.moment, turn.now
    )
    when = format_reminder_time(turn, draft.moment)
    receipt = turn.t("⏰ The reminder will go out at <b>%(when)s</b>.", when=when)
    return _reply(turn, replace(draft, letter_id=letter_id), join_lines(receipt, replaced), [])


@on.act("ask.unremind", idempotent=True, light=True)
def take_reminder_back(turn: Turn, letter_id: int) -> Screen:
    """Cancel a reminder from its receipt, and stay at the question that it interrupted."""
    listed = requested.cancel_reminder(turn, letter_id)
    if REMINDER not in turn.kept:
        return listed
    return _reply(turn, replace(_load_draft(turn), letter_id=0), listed.notice, [])
