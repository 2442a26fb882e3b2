"""Decides which screen a text answers.

In a chat that is the open question, and otherwise the newest message above the text, or the one
that it quotes. On the page it is the screen. A screen whose matter has ended asks nothing.
"""

from dataclasses import replace

from bot.sending.screen_json import restore_buttons
from bot.turns.card_description import SCREEN_KEPT_FOR, awaits_input, describe_card, is_notification
from bot.turns.card_rendering import render_card_route
from bot.turns.events import Event
from bot.turns.quotes import quotes_other_message
from handlers.intents.letter_replies import find_replied_route, list_reply_routes
from handlers.intents.readers.voting.typed_votes import (
    find_shown_vote,
    has_secret_vote,
    is_late_choice,
)
from handlers.routing_tables import on
from handlers.sheet_messages.message import is_sheet_field
from handlers.sheet_messages.pastes import find_paste_destination
from handlers.toolkit.route import HOME, is_ballot_route
from handlers.toolkit.turn import Turn
from handlers.voting.casting.ballot_routes import marks_or_casts
from models.shared.messaging_tables import REPLY_ROUTES, Card, Letter
from models.shared.stored_screen import is_encrypted
from models.voting.queries.running.asked_votes import (
    find_letter_of_message,
    find_unanswered_letter,
    list_asked_votes,
)


def find_answered_card(turn: Turn, event: Event, card: Card) -> Card:
    """Return the chat's card, or an unstored one for the screen that a text answers instead.

    That is the screen whose question a letter has put, or else the home screen.
    """
    is_private_text = event.kind == "text" and event.private and not event.from_group
    if not (is_private_text and turn.is_seated) or _shows_secret_ballot(turn, card):
        return card

    typed = replace(turn, text=event.text, kept={})
    letter = _find_answered_letter(turn, event, card)
    if question := _find_letter_question(typed, event, card, letter):
        return question
    if event.quoted_id or not _asks_nothing_more(typed, card, letter):
        return card
    return Card(chat_id=card.chat_id, route=HOME)


def _shows_secret_ballot(turn: Turn, card: Card) -> bool:
    """Say whether a text may be a secret choice, whichever message has come since the ballot."""
    return is_encrypted(card.screen) or (is_ballot_route(card.route) and has_secret_vote(turn))


def _find_answered_letter(turn: Turn, event: Event, card: Card) -> Letter | None:
    """Return the Telegram letter that a text quotes, or else the newest one below the card."""
    if turn.by_page or turn.by_zalo:
        return None
    if quotes_other_message(event, card):
        return find_letter_of_message(turn.session, turn.me, card.chat_id, event.quoted_id)
    if event.quoted_id or not card.buried:
        return None
    return find_unanswered_letter(turn.session, turn.me, card.chat_id, turn.now, turn.message_id)


def _find_letter_question(
    turn: Turn, event: Event, card: Card, letter: Letter | None
) -> Card | None:
    """Return the question that a letter has put, if it is still open and the text answers it."""
    if event.is_forwarded:
        return None
    is_quoted = bool(event.quoted_id)
    route = find_replied_route(turn, _list_letter_routes(card, letter), is_quoted=is_quoted)
    if not route:
        return None
    if not is_quoted and find_paste_destination(turn, describe_card(turn, card), event.text):
        return None

    screen = render_card_route(turn, Card(chat_id=card.chat_id, route=route))
    if not screen.asks:
        return None
    question = Card(chat_id=card.chat_id, route=screen.route, topic=screen.topic, asks=screen.asks)
    return question if is_quoted or not _has_open_question(turn, card, question) else None


def _list_letter_routes(card: Card, letter: Letter | None) -> list[str]:
    """List the screens that take a reply to a letter. In Zalo, the letter has become the card."""
    if letter:
        return list(letter.params.get(REPLY_ROUTES, ()))
    routes = [button.to for button in restore_buttons(card.screen)]
    if is_notification(card.screen):
        return list_reply_routes([card.route, *routes])
    # An objection begins with its button's label, so it also answers a screen that she has opened.
    return [route for route in routes if on.get_traits(route).takes_reply == "objection"]


def _has_open_question(turn: Turn, card: Card, letter_question: Card) -> bool:
    """Say whether the card asks something that comes before the question of a newer letter.

    That is so while she has it in mind. Later it yields, but only to a date or to points, and not
    if it is a step of the same sheet.
    """
    if is_notification(card.screen):
        return False
    is_ballot = any(marks_or_casts(button.to) for button in restore_buttons(card.screen))
    is_asking = awaits_input(card) or is_ballot or bool(on.get_traits(card.route).about)
    is_same_sheet = is_sheet_field(letter_question.asks) and card.topic == letter_question.topic
    takes_any_text = on.get_traits(letter_question.route).takes_reply == "text"
    return is_asking and (is_same_sheet or takes_any_text or _is_in_mind(turn, card))


def _is_in_mind(turn: Turn, card: Card) -> bool:
    return card.used_at is not None and turn.now - card.used_at <= SCREEN_KEPT_FOR


def _asks_nothing_more(turn: Turn, card: Card, letter: Letter | None) -> bool:
    """Say whether the card is an ended ballot, or an old screen without a question above a letter.

    An ended ballot still takes a late choice, which must be told that it has cast nothing.
    """
    if card.asks:
        return False
    vote = find_shown_vote(card.route)
    if vote and vote in list_asked_votes(turn.session, turn.me, turn.now):
        return False
    if vote and is_ballot_route(card.route):
        return not is_late_choice(turn, vote, is_below_letter=letter is not None)
    return letter is not None and not (awaits_input(card) or _is_in_mind(turn, card))
