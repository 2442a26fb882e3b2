"""Acts on the meaning of a Zalo message. Only here does it reach `handle_event`."""

from dataclasses import replace
from typing import assert_never

from bot.turns.events import Event
from bot.turns.meaning import Press, Say
from bot.turns.routing import handle_event, make_press, make_press_on_old_message
from bot.turns.zalo_chat import allowed_routes, verbs
from bot.turns.zalo_chat.ballot_replies import BallotReply
from bot.turns.zalo_chat.keywords import Order
from bot.turns.zalo_chat.meaning import (
    CarryOut,
    CastVotes,
    Choose,
    PassOn,
    PassOnText,
    ResumeTask,
    RunCommand,
    Show,
    ZaloMeaning,
)
from bot.turns.zalo_chat.meeting_questions import (
    ask_next_question,
    name_question,
    render_question,
)
from bot.turns.zalo_chat.option_keys import Option
from bot.turns.zalo_chat.stored_prompt import Prompt, load_prompt
from handlers.home import zalo_view as view
from handlers.intents.readers.voting.unchanged_screens import warn_of_no_vote
from handlers.routing_tables import on
from handlers.toolkit.advertised import Advertised
from handlers.toolkit.route import get_route_name, is_ballot_route
from handlers.toolkit.screen import NoticeCue, Screen
from handlers.toolkit.turn import Turn
from models.reminders.queries import load_own_duties
from models.shared.duties import DutyKind
from models.shared.messaging_tables import Card
from models.shared.refusals import NotUnderstood


def perform_meaning(  # noqa: C901, PLR0911 - one case for each meaning
    turn: Turn, event: Event, card: Card, meaning: ZaloMeaning
) -> Screen:
    """Do what a message means, and return the reply. Raises what `handle_event` raises."""
    match meaning:
        case Say(screen):
            return screen
        case Press(route):
            return _press_button(turn, event, card, route, label="")
        case Choose(option):
            return _follow_option(turn, event, card, option)
        case CarryOut(order, prompt):
            return _carry_out_order(turn, event, card, order, prompt)
        case CastVotes(ballots, votes):
            return ballots.cast_votes(votes)
        case Show(route):
            return _open_route(turn, event, card, route)
        case ResumeTask(route):
            screen = _open_route(turn, event, card, route).with_chat(below=True)
            return screen.with_notice(view.ask_to_read_again(turn.t), NoticeCue.ASKED_AGAIN)
        case RunCommand(command, notice):
            screen = _run_command(turn, event, card, command)
            return screen.with_notice(notice) if notice else screen
        case PassOn(message):
            return handle_event(turn, message, card).screen
        case PassOnText(text, ballots):
            return _pass_text_on(turn, replace(event, text=text), card, ballots)
    assert_never(meaning)


def _press_button(turn: Turn, event: Event, card: Card, route: str, label: str) -> Screen:
    """Press a button of the card. If Zalo cannot carry its screen, refer to the web app."""
    if not allowed_routes.is_offered(turn.session, route):
        place = route if get_route_name(route) in on.ROUTES else card.route
        return allowed_routes.refer_to_page(turn, label, place, card.route)
    return handle_event(turn, make_press(event, card, route), card).screen


def _follow_option(turn: Turn, event: Event, card: Card, option: Option) -> Screen:
    """Press an option's button, and skip the screens that would only cost a message.

    A list of ballots is replaced by the first open ballot, and the receipt of an answer at a
    meeting comes with the next question.
    """
    route = option.route
    name = get_route_name(route)
    if name == "ballot.list" and option.label and (ballot := render_question(turn, route)):
        return ballot
    screen = _press_button(turn, event, card, route, option.label)
    if name not in on.ROUTES and name_question(route):
        return ask_next_question(turn, route, screen, load_prompt(card).waiting)
    return screen


def _carry_out_order(turn: Turn, event: Event, card: Card, order: Order, prompt: Prompt) -> Screen:
    """Press the button of a verb, and keep the receipt in case the verb comes again."""
    screen = _follow_option(turn, event, card, prompt.options[order.word])
    verbs.record_receipt(turn, card, prompt, order, screen)
    return screen


def _open_route(turn: Turn, event: Event, card: Card, route: str) -> Screen:
    """Show the screen that a text asks for, as a press on an old message would."""
    return handle_event(turn, make_press_on_old_message(event, route), card).screen


def _run_command(turn: Turn, event: Event, card: Card, command: Advertised) -> Screen:
    """Serve a word as its slash command.

    If it was sent on a ballot while a vote is owed, the reply says that no vote was cast: the
    sheet's “submitted” could be taken for that.
    """
    sent = replace(event, kind="command", command=command.vi, text="")
    screen = handle_event(turn, sent, card).screen
    if not is_ballot_route(card.route):
        return screen
    duties = load_own_duties(turn.session, turn.me, turn.now)
    is_awaited = any(duty.kind is DutyKind.BALLOT for duty in duties)
    return warn_of_no_vote(turn, screen) if is_awaited else screen


def _pass_text_on(turn: Turn, event: Event, card: Card, ballots: BallotReply | None) -> Screen:
    """Serve an answer or a request, and say so if it has cast no vote or submitted nothing."""
    try:
        screen = handle_event(turn, event, card).screen
    except NotUnderstood:
        if advice := ballots and ballots.explain_no_vote(None):
            return advice
        raise
    screen = verbs.disown_old_receipt(turn, event.text, screen)
    return (ballots and ballots.explain_no_vote(screen)) or screen
