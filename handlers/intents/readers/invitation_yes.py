"""Serve a bare “có” or “đồng ý” below an invitation, or below a reminder to answer one."""

from handlers.intents.current_screen import TypingPlace
from handlers.intents.facts import Facts
from handlers.intents.parsing.sentence_types import is_plain_yes
from handlers.intents.replies import render_route
from handlers.intents.typed_confirmations import say_nothing_done
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.shared.grammar.vocabulary import is_consent


def bring_invitation(turn: Turn, place: TypingPlace) -> Screen | None:
    """Show the invitation that the screen asks her to answer, and name the button that accepts."""
    is_yes = is_plain_yes(turn.text) or is_consent(turn.text)
    if not is_yes or place.asks or place.holds_input or place.is_ballot or Facts(turn).votes:
        return None
    main = [link.to for link in place.redraw().buttons if link.style == "primary"]
    route = next((x for x in (place.route, *main) if x.startswith("invited.show:")), None)
    if route is None:
        return None

    invitation = render_route(turn, route)
    accepting = next((x for x in invitation.buttons if x.to.startswith("invited.comes:")), None)
    return invitation.with_notice(say_nothing_done(turn, accepting)) if accepting else None
