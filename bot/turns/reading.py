"""Decides what an event means. No button is pressed and no screen is opened here.

Reading can still change data: a reader may set the writer's own reminder, or put off an item of her
sheet.
"""

from dataclasses import replace

from markupsafe import Markup

from bot.sending.screen_json import restore_buttons
from bot.turns import quotes
from bot.turns.answered_screen import find_answered_card
from bot.turns.card_description import (
    describe_card,
    describe_file,
    describe_place,
    get_seen_screen,
    is_covered,
)
from bot.turns.card_rendering import render_card_route
from bot.turns.events import Event
from bot.turns.meaning import Answer, Deliver, Direct, Meaning, Open, Press, Say
from handlers.home.concerned_seat import select_seat_of_sheet
from handlers.home.typed_codes import is_meant_as_code
from handlers.intents.conversation import interpret_text
from handlers.intents.current_screen import Reply, TypingPlace
from handlers.intents.opened_screens import explain_unchanged_screen
from handlers.intents.readers.voting.unchanged_screens import (
    explain_unread_text,
)
from handlers.intents.slash_commands import serve_command_as_request
from handlers.intents.typed_confirmations import TypedPress, confirm_joining
from handlers.routing_tables import on
from handlers.sheet_messages.message import Destination, Handling, ShownScreen, is_sheet_field
from handlers.sheet_messages.pastes import find_paste_destination
from handlers.sheet_messages.routing import find_destination
from handlers.toolkit.advertised import find_advertised
from handlers.toolkit.route import get_route_name
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.voting.chair_screen.back_to_chair import keep_way_back
from models.shared.messaging_tables import Card
from models.shared.refusals import NotUnderstood, ReplyNotTaken
from models.shared.stored_screen import is_encrypted


def read_event(turn: Turn, event: Event, card: Card) -> Meaning:
    """Return what an event means. Raises Refusal, such as NotUnderstood."""
    if event.kind == "text":
        return _read_text(turn, event, card)
    if event.kind == "command":
        return _read_command(turn, event, card)
    if event.kind == "file" and event.file and turn.is_seated:
        shown = describe_card(turn, card)
        return Direct(find_destination(turn, shown, describe_file(event.file)))
    return Direct()


def is_pasted_table(turn: Turn, event: Event, card: Card) -> bool:
    """Say whether a text is a pasted table, or a piece of one.

    The pieces of a long table may arrive before the bot has replied to the one before.
    """
    if event.kind != "text" or not turn.is_seated:
        return False
    return find_paste_destination(turn, describe_card(turn, card), event.text) is not None


def has_handler(event: Event) -> bool:
    """Say whether a handler takes the whole command, with any words that follow its name."""
    command = find_advertised(event.command)
    return event.command in on.COMMANDS and not (command and command.request and event.text)


def _read_text(turn: Turn, event: Event, card: Card) -> Meaning:
    if not turn.is_seated:  # a stranger can only present a code, and confirm it
        return _find_joining_press(turn, event, card) or Direct()

    answered = find_answered_card(turn, event, card)
    if answered is card:
        return _read_text_at(turn, event, card)

    answer = Answer(answered.route, answered.asks)
    if answered.asks and not is_sheet_field(answered.asks):  # only points have readers of their own
        return answer
    turn = select_seat_of_sheet(replace(turn, kept={}), answered.route)
    meaning = _read_text_at(turn, event, answered)
    return answer if answered.asks and isinstance(meaning, Direct) else meaning


def _read_text_at(turn: Turn, event: Event, card: Card) -> Meaning:
    shown = describe_card(turn, card)
    destination = _find_text_destination(turn, event, card, shown)
    if destination and destination.handling is not Handling.ANSWER:
        return Deliver(destination)

    asks = destination.route if destination else card.asks
    return (
        _find_joining_press(turn, event, card)
        or _read_request(turn, event, card, shown, asks)
        or Direct(destination)
    )


def _read_request(
    turn: Turn, event: Event, card: Card, shown: ShownScreen, asks: str
) -> Meaning | None:
    """Return the meaning of a text that is a request.

    Return None if it is an invitation or sign-in code, or an answer to the field `asks`.
    """
    if not asks and is_encrypted(get_seen_screen(event, card)):
        return _withhold_secret_choice(turn, card)
    if not asks and is_meant_as_code(event.text):
        return None

    place = quotes.move_to_quote(turn, event, card, describe_place(turn, event, card, shown, asks))
    if quotes.quotes_other_message(event, card):
        return _read_quoting_text(turn, event, place)
    return _read_text_on_card(turn, event, place)


def _find_text_destination(
    turn: Turn, event: Event, card: Card, shown: ShownScreen
) -> Destination | None:
    """Return the sheet that a text is for, if any.

    A text from a group, a forwarded text and a reply to an older message are never for a sheet.
    """
    if event.from_group or event.is_forwarded or quotes.quotes_other_message(event, card):
        return None
    return find_destination(turn, shown, event.text)


def _find_joining_press(turn: Turn, event: Event, card: Card) -> Meaning | None:
    """Take a yes for the answer to “Is this you?”, if that is the last thing that was asked."""
    if is_covered(turn, card) or quotes.quotes_other_message(event, card):
        return None
    buttons = restore_buttons(get_seen_screen(event, card))
    press = confirm_joining(replace(turn, text=event.text), buttons)
    return None if press is None else _convert_reply(turn, event, press)


def _withhold_secret_choice(turn: Turn, card: Card) -> Say:
    """Answer a text on a secret ballot without reading it, since it may be the choice."""
    sentence = Markup("⚠️ ") + turn.t("On a secret ballot, use the buttons.")
    undone = turn.t("Nothing was done, because messages are not kept during a secret ballot.")
    screen = render_card_route(turn, card).with_notice(sentence + " " + undone)
    return Say(screen, is_withheld=True)


def _read_text_on_card(turn: Turn, event: Event, place: TypingPlace) -> Meaning | None:
    """Ask the readers what a text means. None leaves it to the open question."""
    typed = replace(turn, text=event.text)
    try:
        with quotes.refuse_forwarded_changes(turn, event):
            reply = interpret_text(typed, place)
    except NotUnderstood:
        if (reply := explain_unread_text(typed, place)) is None:
            raise
    if reply is None:
        return None

    meaning = _convert_reply(turn, event, reply)
    if isinstance(meaning, Say):
        return Say(explain_unchanged_screen(typed, place, meaning.screen))
    if isinstance(meaning, Open):
        return replace(meaning, typed_on=place)
    return meaning


def _read_quoting_text(turn: Turn, event: Event, place: TypingPlace) -> Meaning:
    """Read a reply to an older message: it can be a request, or a vote if that is a ballot."""
    typed = replace(turn, text=event.text)
    try:
        reply = interpret_text(replace(typed, kept={}), place)
    except NotUnderstood:
        reply = explain_unread_text(typed, place)
    if reply is None:
        raise ReplyNotTaken
    return _convert_reply(turn, event, reply)


def _read_command(turn: Turn, event: Event, card: Card) -> Meaning:
    """Read a member's private command as a typed request, unless it has a handler or a code."""
    if not (event.private and turn.is_seated) or has_handler(event):
        return Direct()
    if is_meant_as_code(event.text):
        return Direct()

    may_be_secret_choice = is_encrypted(get_seen_screen(event, card))
    typed = replace(turn, text="" if may_be_secret_choice else event.text)
    place = describe_place(turn, event, card, describe_card(turn, card), card.asks)
    with quotes.refuse_forwarded_changes(turn, event):
        reply = serve_command_as_request(typed, event.command, place)
    return _convert_reply(turn, event, reply)


def _convert_reply(turn: Turn, event: Event, reply: Reply | TypedPress) -> Press | Open | Say:
    """Turn what a reader has returned into a meaning. Raises Refusal for a forbidden press."""
    if isinstance(reply, Screen):
        return Say(keep_way_back(turn, reply))
    if not isinstance(reply, TypedPress):
        return Open(reply)
    if event.from_group and get_route_name(reply.route) not in on.ROUTES:
        raise NotUnderstood  # the group is told that its messages cast no vote
    return Press(quotes.propose_forwarded_press(reply.route) if event.is_forwarded else reply.route)
