"""In a chat, the receipt for evidence is a line above the sheet's question that she was at.

The handlers answer with the item's list of evidence. The web app shows that list, and so does a
chat in which she has opened it herself.
"""

import re
from collections.abc import Callable, Sequence
from dataclasses import replace

from handlers.intents.conversation_keys import Conversation
from handlers.intents.reply_view import add_reply
from handlers.routing_tables import on
from handlers.scoring.sheets.attachments.evidence_words import confirm_received
from handlers.scoring.sheets.attachments.last_sent import FOLLOWING_HANDLER, list_album_codes
from handlers.scoring.sheets.loading import load_sheet
from handlers.scoring.sheets.sheet_routes import is_sheet_step
from handlers.sheet_messages.files import EVIDENCE_HANDLER
from handlers.sheet_messages.message import Destination, SentFile, ShownScreen
from handlers.toolkit.route import get_route_name, pack, unpack
from handlers.toolkit.screen import Button, NoticeCue, Screen, join_lines
from handlers.toolkit.turn import Turn
from models.shared.grammar.vocabulary import ENDING
from models.shared.text import fold_text
from models.shared.topic_names import make_sheet_topic, read_topic_id

_DETOURS = ("evidence.where", "evidence.describe", "filing.where", "filing.parts")
"""These ask one thing about a file, after which she goes on with the sheet."""
_EVIDENCE_SCREENS = ("sheet.", "evidence.")
"""Here “delete the photo” means evidence; elsewhere it may be a waiting file or the signed copy."""
_REMOVE_PHOTO = re.compile(
    r"(?:xoa|go|bo|huy) (?:anh|hinh|tep|file|minh chung)(?: nay| do| vua gui)?"
    f"(?: (?:di|{fold_text(ENDING)}))?[.!]?|(?:remove|delete) (?:the )?photos?"
)


def return_to_question(
    turn: Turn,
    shown: ShownScreen,
    reply: Screen,
    draw: Callable[[str], Screen],
    file: SentFile | None,
    destination: Destination | None,
) -> Screen:
    """Put a receipt for evidence above her question; return any other reply as it is.

    `draw` renders a route. `file` is what she has sent, if it was no text or press.
    """
    name = get_route_name(reply.route)
    is_receipt = name == "evidence.show" and reply.cue is NoticeCue.EVIDENCE_CHANGED
    is_read_back = name == "evidence.show" and Conversation.load(reply.kept).proposal
    is_detour = name in _DETOURS or is_read_back
    if reply.topic != shown.topic or not (is_receipt or is_detour):
        return reply
    if file is None:
        reply = _keep_following(shown, reply)
    elif file.is_of_album and not turn.by_zalo:
        reply = _confirm_rest_of_album(turn, reply, file.album)
    if turn.by_page:
        return reply

    is_at_question = is_sheet_step(shown.route)
    route = shown.route if is_at_question else Conversation.load(shown.kept).sheet_question
    if not route:
        return reply
    reads_back = is_at_question and shown.has_waiting_input
    if not is_receipt:
        # Unsaved input is offered again by its guard, which knows what it had kept.
        return reply if reads_back else Conversation(sheet_question=route).add_to(reply)

    question = draw(route)
    handler = destination.route if destination else shown.takes
    is_further_file = file and handler.startswith(EVIDENCE_HANDLER)
    ways = [x for x in reply.buttons if x.role == "notice" or x.to.startswith("evidence.describe")]
    return replace(
        add_reply(question, reply.notice, ways, is_minor=True),
        takes=handler if is_further_file else reply.takes,
        kept=Conversation(evidence_field=reply.asks).add_to(question).kept,
    ).with_chat(below=reads_back and turn.by_zalo)


def _confirm_rest_of_album(turn: Turn, reply: Screen, album: str) -> Screen:
    """Repeat the receipts that an album has had for other items, since this reply replaces them.

    Zalo needs none of this: it sends all of an album's receipts as one message.
    """
    sheet_id = read_topic_id(reply.topic, make_sheet_topic)
    if sheet_id is None:
        return reply
    codes = list_album_codes(turn, sheet_id, album)
    earlier = codes[:-1] if reply.notice else codes
    if not earlier:
        return reply
    items = load_sheet(turn, sheet_id).loaded.items
    receipts = (confirm_received(items[code], turn.t) for code in earlier if code in items)
    return reply.with_notice(join_lines(*receipts))


def _keep_following(shown: ShownScreen, reply: Screen) -> Screen:
    """Keep an item that only a file has brought up from passing for open, once that is changed."""
    if get_route_name(shown.takes) != FOLLOWING_HANDLER:
        return reply
    sheet_id, number, *_ = unpack(shown.takes)[1]
    is_same_item = f"{reply.takes}:".startswith(pack(EVIDENCE_HANDLER, sheet_id, number, ""))
    if is_same_item or get_route_name(reply.route) == "evidence.describe":
        return replace(reply, takes=shown.takes)
    return reply


def is_amending(route: str) -> bool:
    """Say whether a receipt's button changes or takes back what the receipt confirms."""
    return on.get_traits(route).amends or get_route_name(route) == "evidence.where"


def find_offered_removal(route: str, buttons: Sequence[Button]) -> Button | None:
    """Return the button of a sheet's screen that removes the evidence which was just sent."""
    if not route.startswith(_EVIDENCE_SCREENS):
        return None
    offers = (button for button in reversed(buttons) if button.role == "notice")
    return next((x for x in offers if get_route_name(x.to) == "evidence.remove"), None)


def asks_to_remove_photo(route: str, text: str) -> bool:
    """Say whether a text at the screen of this route orders a photo to be removed."""
    return route.startswith(_EVIDENCE_SCREENS) and bool(_REMOVE_PHOTO.fullmatch(fold_text(text)))
