"""Hold back a proposal that its writer has tried in vain to correct.

It has no main button, however often it is redrawn, and a “yes” or a verb only reads it back again.
"""

from collections.abc import Sequence
from dataclasses import replace
from typing import Literal

from handlers.intents.conversation_keys import DISPUTED, Conversation, drop_keys
from handlers.intents.parsing import sentence_types
from handlers.intents.request import LONGEST
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.on import is_about
from handlers.toolkit.route import get_route_name
from handlers.toolkit.screen import Button, Screen
from handlers.toolkit.turn import Turn
from models.shared.grammar.leftovers import find_leftovers

_OBJECTS = r"^(?:à|không(?= )|thôi)|nhầm|sai|sửa|đổi|chứ|riêng|trừ"
_SAVES = ("sheet.set", "sheet.meant")


def mark_disputed_proposal(
    turn: Turn, text: str, before: Sequence[Button], screen: Screen
) -> Screen:
    """Hold back a proposal if a correction has left its confirmation as it was `before`."""
    if not (_is_proposal(screen) and _may_correct(text[:LONGEST])):
        return screen

    # A doubtful answer to an item has no main button, but “yes” would save it.
    confirming = {
        link.to for link in screen.buttons if link.style == "primary" or link.to.startswith(_SAVES)
    }
    return _hold_back(turn, screen, [link.to for link in before if link.to in confirming])


def keep_dispute(turn: Turn, screen: Screen) -> Screen:
    """Hold back a disputed proposal on a new drawing of its screen."""
    if not Conversation.load(turn.kept).disputed:
        return screen
    return _hold_back(turn, screen, [x.to for x in screen.buttons if is_disputed(turn, x.to)])


def is_disputed(turn: Turn, route: str) -> bool:
    """Say whether a route would confirm a proposal that is held back."""
    return route in (Conversation.load(turn.kept).disputed or ())


def read_back_again(turn: Turn, screen: Screen, route: str) -> Screen:
    """Say that a disputed proposal is still the old one, and let the next message confirm it."""
    notice = turn.t(
        "Nothing is done yet: this is still the old version. Confirm again, or change it."
    )
    screen = replace(screen, kept=drop_keys(screen.kept, DISPUTED))
    if turn.by_zalo:  # which would send the notice alone, although it points to what is below
        screen = screen.with_chat(is_redrawn=False, below=True)
    return _restyle(screen, [route], "primary").with_notice(notice)


def _hold_back(turn: Turn, screen: Screen, routes: list[str]) -> Screen:
    if not routes:
        return screen

    screen = Conversation(disputed=routes).add_to(screen)
    if turn.by_zalo:  # without a main button, its verb would be read as a new text
        return screen
    return _restyle(screen, routes, "")


def _restyle(screen: Screen, routes: list[str], style: Literal["", "primary"]) -> Screen:
    rows = tuple(
        tuple(replace(link, style=style) if link.to in routes else link for link in row)
        for row in screen.rows
    )
    return replace(screen, rows=rows)


def _is_proposal(screen: Screen) -> bool:
    if is_about(get_route_name(screen.route), "proposal"):
        return True
    # Any other screen that holds typed input, such as an appraiser's points, and has refused the
    # text or replied beside it.
    is_text_unused = bool(screen.notice) and not screen.notice_tone.confirms
    return bool(screen.asks and screen.kept) and is_text_unused


def _may_correct(text: str) -> bool:
    sentence = Sentence.read(text)
    if sentence.find(_OBJECTS):
        return True
    return bool(find_leftovers([text])) and not sentence_types.is_question(sentence)
