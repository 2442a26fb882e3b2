"""The confirmation of a command: it asks for what is missing, and one press runs it."""

import json
import zlib
from dataclasses import asdict, replace
from datetime import datetime
from functools import partial

from markupsafe import Markup

from handlers.intents.commands import meetings, messages, scoring
from handlers.intents.commands.command import Command, CommandKind, CommandSlot, Verb, name_units
from handlers.intents.commands.corrections import fill_slot
from handlers.intents.commands.vote_terms import read_ordered_terms
from handlers.intents.conversation_keys import Conversation
from handlers.intents.facts import Facts
from handlers.intents.reply_view import render_reply
from handlers.meetings.send_invitations import doubt_venue
from handlers.people.reminder_link import list_schedule_links
from handlers.toolkit import on
from handlers.toolkit.field_kinds import OwnDraft
from handlers.toolkit.layout import Layout
from handlers.toolkit.reply_words import Word
from handlers.toolkit.route import decode_moment, pack
from handlers.toolkit.screen import (
    Button,
    Rows,
    Screen,
    button,
    compose,
    join_lines,
    split_into_rows,
)
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import UnsavedInput, describe_order
from handlers.voting.deciding.decision_list import put_decisions_first
from handlers.voting.preparing.quick_vote import ask_change, preview_question
from handlers.voting.preparing.quick_vote_view import QuickQuestion
from models.meetings.rules import suggest_start_times
from models.people.refusals import NotForYou
from models.shared.dates import compute_working_day_end, convert_to_local
from models.shared.refusals import StaleCard, UnknownButton
from models.shared.text import REASON_AT_LEAST

KINDS: dict[Verb, CommandKind] = {
    Verb.EXTEND: scoring.Extend(),
    Verb.MOVE_DEADLINE: scoring.MoveDeadline(),
    Verb.ASK_TIME: scoring.AskTime(),
    Verb.REMIND: scoring.Remind(),
    Verb.RETURN: scoring.Return(),
    Verb.OBJECT: scoring.Object(),
    Verb.CALL_MEETING: meetings.CallMeeting(),
    Verb.MOVE_MEETING: meetings.MoveMeeting(),
    Verb.REMIND_INVITED: meetings.RemindInvited(),
    Verb.ATTEND: meetings.Attend(),
    Verb.SUBSTITUTE: meetings.SendSubstitute(),
    Verb.EXCUSE: meetings.Excuse(),
    Verb.ANNOUNCE: messages.Announce(),
    Verb.QUICK_VOTE: messages.QuickVote(),
    Verb.REMIND_VOTERS: messages.RemindVoters(),
    Verb.QUIET: messages.Quiet(),
}
OFFERED_DAYS = (1, 3, 5)
UNITS_OFFERED = 12
EVERY_UNIT = "all"
_ALWAYS_TO_ALL = (Verb.REMIND_VOTERS, Verb.REMIND_INVITED)
"""Reminders that go to all who are missing, so that no unit can be chosen instead."""
_ABOUT_REMINDERS = (Verb.REMIND, Verb.REMIND_VOTERS, Verb.REMIND_INVITED, Verb.QUIET)


def find_unmet_precondition(facts: Facts, command: Command) -> str:
    """Return the first fact that a command needs and that does not hold; empty if all do."""
    return KINDS[command.verb].find_lack(facts, command)


def find_command(turn: Turn) -> Command | None:
    """Return the command on the card."""
    stored = Conversation.load(turn.kept).command
    return Command.from_stored(stored) if stored else None


def load_command(turn: Turn) -> tuple[Facts, Command]:
    """Return the command on the card. Raises StaleCard, and NotForYou if it is not allowed now."""
    facts = Facts(turn)
    command = find_command(turn)
    if command is None or command.cluster != facts.cluster:
        raise StaleCard
    if find_unmet_precondition(facts, command):
        raise NotForYou
    facts.may_name_leavers = KINDS[command.verb].may_name_leavers
    return facts, command


def serialize_command(command: Command) -> dict[str, object]:
    """Return a command's fields as they come back from the database."""
    stored: dict[str, object] = json.loads(json.dumps(asdict(command)))
    return stored


def store_command(command: Command) -> dict[str, object]:
    """Return what the screen that reads a command back keeps."""
    return Conversation(command=serialize_command(command)).to_kept()


def hash_command(command: Command) -> str:
    """Return a short name that ties the confirming button to what was shown."""
    shown = asdict(replace(command, remarks=()))
    del shown["names_stranger"]  # hashing it would change the buttons that people hold
    return f"{zlib.crc32(json.dumps(shown).encode()):08x}"


def render_command(facts: Facts, command: Command, slot: CommandSlot | None = None) -> Screen:
    """Ask for `slot` or for the first missing one; if none is, ask for confirmation."""
    if command.verb is Verb.QUICK_VOTE:
        preview = partial(_preview_quick_vote, facts.turn, command)
        return put_decisions_first(facts.turn, command.cluster, read_ordered_terms(facts), preview)
    t = facts.turn.t
    kind = KINDS[command.verb]
    had_units = bool(command.units)
    if command.names_stranger and not had_units and command.verb in _ALWAYS_TO_ALL:
        sentence = join_lines(
            *command.remarks, t("Nobody has been reminded. Please check the name.")
        )
        link = button(t("The cluster"), "ask.answer", "offices")
        return render_reply(sentence, [link], t, route="ask.offer")

    command = kind.complete(facts, command)
    slot = slot or _find_missing(kind, command)
    if (
        slot is CommandSlot.UNITS
        and not command.units
        and (had_units or not kind.list_units(facts))
    ):
        sentence = join_lines(*command.remarks, t("There is no unit that this applies to."))
        link = button(t("Progress board"), "board.show", command.subject)
        return render_reply(sentence, [link], t, route="ask.offer")
    proposal = kind.propose(facts, command)
    layout = Layout(
        kind.name(facts) if slot else proposal.title,
        body=join_lines(*proposal.lines, *(Markup("⚠️ ") + remark for remark in command.remarks)),
        question=_ask_for_slot(facts, command, slot) if slot else "",
        footnote=command.then and t("Next: “%(text)s”", text=command.then),
    )
    if slot and facts.turn.by_zalo and not layout.footnote:  # Zalo shows no button that cancels
        layout = replace(layout, footnote=t("To drop this, type “cancel”."))
    cancel = button(t("Never mind"), "home.show", role="link")
    related = [(link,) for link in list_related_links(facts.turn, command)]
    if slot:
        route = pack("ask.command", command.verb, slot)
        asks = pack("ask.slot", slot)
        rows = (*_offer_values(facts, command, slot), *related, (cancel,))
        return compose(layout, rows, route=route, asks=asks, kept=store_command(command))
    confirm = button(proposal.label, "ask.run", hash_command(command), style="primary")
    edit = [button(t("Change"), "ask.edit", role="link")] if list_slots(command) else []
    route = pack("ask.command", command.verb)
    rows = ((confirm,), (*edit, cancel), *related)
    return compose(layout, rows, route=route, kept=store_command(command))


def list_related_links(turn: Turn, command: Command) -> list[Button]:
    """List the buttons that stand with a command's confirmation and with its receipt."""
    return list_schedule_links(turn) if command.verb in _ABOUT_REMINDERS else []


def list_slots(command: Command) -> tuple[CommandSlot, ...]:
    """Return the slots of a command that can be changed."""
    return (*KINDS[command.verb].required, *KINDS[command.verb].optional)


def _find_missing(kind: CommandKind, command: Command) -> CommandSlot | None:
    is_for_all = not command.units and command.verb in (Verb.ANNOUNCE, Verb.CALL_MEETING)
    if is_for_all and command.names_stranger:
        return CommandSlot.UNITS
    missing = (slot for slot in kind.list_required(command) if not getattr(command, slot))
    is_too_short = 0 < len(command.text) < REASON_AT_LEAST and command.verb is not Verb.ANNOUNCE
    return next(missing, CommandSlot.TEXT if is_too_short else None)


def _preview_quick_vote(turn: Turn, command: Command) -> Screen:
    question = QuickQuestion(command.cluster, command.text, "", is_secret=bool(command.title))
    until = command.moment if command.at else None
    screen = preview_question(turn, question, command.minutes, until)
    if command.remarks:  # her deadline could not be used
        screen = ask_change(replace(turn, kept=screen.kept), command.cluster, 0, is_wording=False)
    later = command.then and turn.t("Please type “%(text)s” again afterwards.", text=command.then)
    notice = join_lines(*command.remarks, later)
    return screen.with_notice(notice) if notice else screen


def _ask_for_slot(facts: Facts, command: Command, slot: CommandSlot) -> Markup:
    t = facts.turn.t
    return {
        CommandSlot.UNITS: t("For which units? Choose one, or type their names."),
        CommandSlot.AT: t(
            "For when? Choose a day, or type one, such as “Friday” or “14:00 20/11”."
        ),
        CommandSlot.TEXT: KINDS[command.verb].ask_text(facts),
        CommandSlot.PLACE: t("Where is the meeting?"),
        CommandSlot.NAME: KINDS[command.verb].ask_name(facts),
        CommandSlot.ITEM: t("Which item? Type its code or its subject."),
        CommandSlot.HOURS: t("From when to when? For example “21:00 to 7:00”."),
    }[slot]


def _offer_values(facts: Facts, command: Command, slot: CommandSlot) -> Rows:
    t = facts.turn.t
    kind = KINDS[command.verb]
    choices: list[Button] = []
    if slot is CommandSlot.UNITS:
        choices = [
            button(name_units(facts, (unit_id,)), "ask.fill", slot, unit_id, role="choice")
            for unit_id in kind.list_units(facts)[:UNITS_OFFERED]
        ]
        if command.verb not in (Verb.RETURN, Verb.OBJECT):
            choices.append(button(t("All units"), "ask.fill", slot, EVERY_UNIT, role="choice"))
    elif slot is CommandSlot.AT:
        choices = [
            button(t.day(moment, facts.turn.now), "ask.fill", slot, moment, role="choice")
            for moment in _offer_moments(facts, command)
        ]
    return split_into_rows(choices, 2)


def _offer_moments(facts: Facts, command: Command) -> list[datetime]:
    now = facts.turn.now
    if command.verb is Verb.MOVE_MEETING and (called := facts.find_meeting_to_move(command.title)):
        return suggest_start_times(None, now, convert_to_local(called.starts_at).time())
    if command.verb in (Verb.CALL_MEETING, Verb.MOVE_MEETING):
        return suggest_start_times(None, now)
    start = max(now, facts.latest.due_at) if facts.latest else now
    return [compute_working_day_end(start, days) for days in OFFERED_DAYS]


def _describe_command(turn: Turn) -> UnsavedInput | None:
    """Describe the command on the card, once it is complete or holds words of its writer."""
    command = find_command(turn)
    if command is None:
        return None
    kind = KINDS[command.verb]
    if not command.text and _find_missing(kind, command):
        return None
    return describe_order(turn.t("the request “%(name)s”", name=kind.name(Facts(turn))))


@on.show("ask.command", holds=_describe_command, about={"proposal"})
def show_command(turn: Turn, verb: Verb, slot: CommandSlot | None = None) -> Screen:
    """Show the command on the card, or begin an empty one; with `slot`, ask for that."""
    facts = Facts(turn)
    command = find_command(turn)
    if command is None or (command.verb, command.cluster) != (verb, facts.cluster):
        command = Command(verb, facts.cluster)
    if verb is Verb.QUICK_VOTE or (slot and slot not in list_slots(command)):
        raise UnknownButton
    if not facts.cluster or find_unmet_precondition(facts, command):
        raise NotForYou
    return render_command(facts, command, slot)


@on.show("ask.edit", holds=_describe_command, word=Word.CHANGE)
def ask_what_to_change(turn: Turn) -> Screen:
    """Offer the slots of the command on the card."""
    (facts, command) = load_command(turn)
    t = turn.t
    labels = {
        CommandSlot.UNITS: t("Change the units"),
        CommandSlot.AT: t("Change the day or hour"),
        CommandSlot.TEXT: t("Change the wording"),
        CommandSlot.PLACE: t("Change the place"),
        CommandSlot.NAME: t("Change the person"),
        CommandSlot.ITEM: t("Change the item"),
        CommandSlot.HOURS: t("Change the day or hour"),
    }
    if command.verb is Verb.CALL_MEETING:
        labels[CommandSlot.NAME] = t("Change the meeting's name")
    rows = (
        *(
            (button(labels[slot], "ask.command", command.verb, slot),)
            for slot in list_slots(command)
        ),
        (button(t("Leave it as it is"), "ask.command", command.verb, role="back"),),
    )
    kind = KINDS[command.verb]
    layout = Layout(kind.name(facts), body=join_lines(*kind.propose(facts, command).lines))
    return compose(layout, rows, route="ask.edit", kept=store_command(command))


def _doubt_slot_value(turn: Turn, slot: CommandSlot) -> Markup:
    return doubt_venue(turn) if slot is CommandSlot.PLACE else Markup()


@on.text("ask.slot", kind=OwnDraft(doubt=_doubt_slot_value))
def read_slot(turn: Turn, slot: CommandSlot) -> Screen:
    """Fill the slot that was asked for with the typed text."""
    facts, command = load_command(turn)
    return render_command(facts, fill_slot(facts, command, slot, turn.text))


@on.act("ask.fill", light=True)
def choose_slot_value(turn: Turn, slot: CommandSlot, value: str) -> Screen:
    """Fill the slot that was asked for with an offered unit or day."""
    facts, command = load_command(turn)
    command = replace(command, remarks=())
    if slot is CommandSlot.AT and (moment := decode_moment(value)):
        return render_command(facts, replace(command, at=moment.isoformat(), days=0))
    if slot is not CommandSlot.UNITS:
        raise UnknownButton
    units = [
        unit for unit in KINDS[command.verb].list_units(facts) if value in (str(unit), EVERY_UNIT)
    ]
    if value == EVERY_UNIT and command.verb is Verb.EXTEND and facts.look_up("scoring"):
        return render_command(facts, replace(command, verb=Verb.MOVE_DEADLINE, units=(), text=""))
    return render_command(facts, replace(command, units=tuple(units)))


def run_command(turn: Turn, digest: str) -> tuple[Command, Markup, Button]:
    """Run the command on the card if it is the one that was shown; return it with its receipt."""
    facts, command = load_command(turn)
    kind = KINDS[command.verb]
    if hash_command(command) != digest or _find_missing(kind, command):
        raise StaleCard
    return command, *kind.run(facts, replace(command, stamp=command.stamp or turn.draft_id))
