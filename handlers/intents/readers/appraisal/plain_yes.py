"""Serve a bare “có” (yes) that answers a question, but still needs a choice or a text after it."""

from handlers.intents.conversation_keys import Conversation
from handlers.intents.current_screen import Reply, TypingPlace
from handlers.intents.facts import Facts
from handlers.intents.parsing.sentence_types import is_plain_yes
from handlers.intents.replies import ScreenOpening
from handlers.intents.typed_confirmations import TypedPress
from handlers.scoring.appraising.explanations_view import is_item_open_for_explanation
from handlers.toolkit.route import pack
from handlers.toolkit.screen import button
from handlers.toolkit.turn import Turn
from models.scoring.queries.appraisal import load_own_appraisal


def serve_plain_yes(turn: Turn, place: TypingPlace) -> Reply | TypedPress | None:
    """Open what a yes asks for, or ask her to choose; None if no question here takes a yes."""
    if place.holds_input or place.is_ballot or not is_plain_yes(turn.text):
        return None
    if any(action.to.startswith("sheet.step:") for action in place.actions):
        return place.redraw().with_notice(turn.t("Please choose what happened."))
    if place.asks:
        return None
    for link in place.buttons:
        if is_plain_yes(link.label.partition(",")[0]):
            return link.to
    return _take_suggestion(turn, place) or _begin_explanation(turn, place)


def _take_suggestion(turn: Turn, place: TypingPlace) -> Reply | TypedPress | None:
    """Answer “Did you mean one of these?”. A suggestion only opens a screen or a read-back."""
    conversation = Conversation.load(turn.kept)
    suggestions = conversation.suggestions
    if place.route.startswith("ask.offer") and conversation.typed:
        suggestions = [x.to for x in (*place.buttons, *place.actions) if x.role == "menu"]
    if len(suggestions) > 1:
        return place.redraw().with_notice(turn.t("Please choose from the list."))
    return TypedPress(suggestions[0]) if suggestions else None


def _begin_explanation(turn: Turn, place: TypingPlace) -> Reply | None:
    """Take a yes as the answer to “Would your unit like to give an explanation?”.

    A notification asks that, so the yes may come on any screen. It opens the only item that can be
    explained, or the list of several.
    """
    facts = Facts(turn)
    if not (facts.sheet and facts.told):
        return None
    if facts.votes and not place.route.startswith("explaining."):
        return None  # it may be somebody's choice

    appraisal = load_own_appraisal(turn.session, turn.me, facts.sheet, turn.now)
    numbers = [
        item.state.number
        for item in appraisal.differing
        if is_item_open_for_explanation(appraisal, item, turn.now)
    ]
    if appraisal.accepted or not numbers:
        return None
    if len(numbers) == 1:
        return pack("explaining.item", facts.sheet, numbers[0])
    notice = turn.t("Please choose the item to explain.")
    return ScreenOpening(button("", "explaining.show", facts.sheet), notice, is_explicit=True)
