"""Present a screen that a typed text has opened, or has only brought again."""

from handlers.intents.current_screen import TypingPlace, is_ended_ballot
from handlers.intents.fields.read_back import mark_as_guessed
from handlers.intents.parsing.sentence_types import ControlWord, match_control_phrase
from handlers.intents.replies import ScreenOpening
from handlers.intents.reply_view import render_reply
from handlers.intents.request import extract_meaningful_words
from handlers.intents.typed_confirmations import say_nothing_done
from handlers.toolkit import on
from handlers.toolkit.screen import NoticeCue, Screen
from handlers.toolkit.turn import Turn
from handlers.voting.chair_screen.back_to_chair import keep_way_back


def present_requested_screen(turn: Turn, opening: ScreenOpening, screen: Screen) -> Screen:
    """Return the screen that a typed request has opened, with the request's notice.

    If the request was a question and the screen is a draft, which would take any further text, only
    a button to it is offered.
    """
    if opening.is_only_offered(screen):
        sentence = turn.t("Did you mean one of these?")
        offer = render_reply(sentence, [opening.link], turn.t, route="ask.offer")
        screen = keep_way_back(turn, offer)
    if opening.notice:  # which Zalo would send alone, if that screen is already open
        screen = screen.with_notice(opening.notice).with_chat(below=True)
    return screen if opening.is_explicit else mark_as_guessed(screen)


def explain_unchanged_screen(turn: Turn, place: TypingPlace, screen: Screen) -> Screen:
    """Add a notice that nothing was done if a text has only brought the same screen again.

    That is needed on a vote's receipt, and on a step if the text repeats words of its main button.
    """
    if screen.route != place.route or is_ended_ballot(screen.route, screen.buttons):
        return screen
    words = extract_meaningful_words(turn.text)
    if place.is_receipt and match_control_phrase(words) is not ControlWord.THANKS:
        return screen.with_notice(
            turn.t("⚠️ That message has not changed your vote. To change it, press “Vote again”.")
        )
    if screen.notice or not words or not on.get_traits(place.route).is_step:
        return screen
    for button in (button for row in screen.rows for button in row):
        if button.style == "primary" and {*words} <= {*extract_meaningful_words(button.label)}:
            return screen.with_notice(say_nothing_done(turn, button), NoticeCue.NOTHING_DONE)
    return screen
