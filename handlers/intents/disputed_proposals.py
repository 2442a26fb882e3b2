"""Take the main button from a proposal that its writer has tried in vain to correct."""

from collections.abc import Sequence
from dataclasses import replace

from handlers.intents.parsing import grammar
from handlers.intents.parsing.sentence import Sentence
from handlers.intents.request import LONGEST
from handlers.screen import Button, Screen
from models.shared.leftovers import find_leftovers

_OBJECTS = r"^(?:à|không(?= )|thôi)|nhầm|sai|sửa|đổi|chứ|riêng|trừ"
_PROPOSALS = ("ask.command", "ask.reminder", "quick.new", "sheet.propose", "sheet.again")


def demote_disputed_proposal(text: str, before: Sequence[Button], screen: Screen) -> Screen:
    """Make the main button an ordinary one if a correction has left it as it was `before`."""
    if not _is_proposal(screen):
        return screen

    routes = {link.to for link in before}
    unchanged = [link for link in screen.buttons if link.style == "primary" and link.to in routes]
    if not (unchanged and _may_correct(text[:LONGEST])):
        return screen

    rows = tuple(
        tuple(replace(link, style="") if link in unchanged else link for link in row)
        for row in screen.rows
    )
    return replace(screen, rows=rows)


def _is_proposal(screen: Screen) -> bool:
    if screen.route.startswith(_PROPOSALS):
        return True
    # Any other screen that holds typed input, such as an appraiser's points, and has refused more.
    return bool(screen.asks and screen.kept) and screen.notice.startswith("⚠️")


def _may_correct(text: str) -> bool:
    sentence = Sentence.read(text)
    if sentence.find(_OBJECTS):
        return True
    return bool(find_leftovers([text])) and not grammar.is_question(sentence)
