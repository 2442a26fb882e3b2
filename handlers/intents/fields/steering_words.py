"""Keep a word that steers the bot, such as “xong” or CHỐT 2, out of a paper's contents."""

from handlers.intents.conversation_keys import Conversation
from handlers.intents.current_screen import Reply, TypingPlace
from handlers.intents.fields.unconfirmed_text import takes_content
from handlers.intents.replies import ScreenOpening
from handlers.toolkit.screen import to_plain_text
from handlers.toolkit.steering import is_steering_word
from handlers.toolkit.turn import Turn
from handlers.voting.conference.chair_routes import is_chair_step


def decline_steering_word(turn: Turn, place: TypingPlace) -> Reply | None:
    """Say that such a word was not saved; None for any other text, or any other kind of field.

    The question is left, unless it has a way on or holds a text that waits to be saved.
    """
    if not (takes_content(place.asks) and is_steering_word(turn.text)):
        return None

    notice = turn.t("“%(text)s” was not saved.", text=to_plain_text(turn.text.strip()))
    has_way_on = any(link.style == "primary" for link in (*place.buttons, *place.actions))
    ways_back = [link for link in place.buttons if link.leads_back or is_chair_step(link.to)]
    if has_way_on or not ways_back or Conversation.load(turn.kept).proposal:
        return place.redraw().with_notice(notice)
    return ScreenOpening(ways_back[-1], notice, is_explicit=True)
