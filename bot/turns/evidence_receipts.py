"""In a chat, the receipt for evidence is a line above the sheet's question that she was at.

The handlers answer with the item's list of evidence. The web app shows that list, and so does a
chat in which she has opened it herself.
"""

from collections.abc import Callable
from dataclasses import replace
from datetime import timedelta

from bot.turns.events import Event
from bot.turns.waiting_inputs import shows_waiting_input
from handlers.intents.conversation_keys import EVIDENCE_FIELD, PROPOSAL, SHEET_QUESTION
from handlers.intents.fields.open_field import sounds_like_question
from handlers.intents.fields.unconfirmed_text import submit_text
from handlers.intents.parsing.reminders import read_reminder_request
from handlers.intents.parsing.sentence import Sentence
from handlers.intents.reply_view import add_reply
from handlers.intents.request import LONGEST
from handlers.route import get_route_name, pack, unpack
from handlers.routing_tables import ANSWERS
from handlers.scoring.sheets.attachments.evidence import offer_moving_to
from handlers.scoring.sheets.loading import get_item_code, load_sheet
from handlers.scoring.sheets.part import read_field_numbers
from handlers.screen import NoticeCue, Screen
from handlers.turn import Turn
from models.criteria.rules.partial_answers import is_answer
from models.scoring.queries.sheets.evidence import list_evidence_pieces
from models.scoring.rules.evidence import names_document, reads_as_link
from models.shared.messaging_tables import Card

FOLLOWS_ANSWER_FOR = timedelta(hours=2)
"""For so long after an answer or its last photo, a photo is taken to prove that item."""
_DETOURS = ("evidence.where", "evidence.describe", "filing.where", "filing.parts")
"""These ask one thing about a file, after which she goes on with the sheet."""
_WORDS_OF_ITEM_NAME = 2
"""“Mục 4” opens that item, and says nothing of a photo."""
_ANSWERED_ARGUMENT = {"evidence.take": 1, "filing.take": 2}
"""Where a file's handler has the number of the item that was just answered."""


def return_to_question(
    turn: Turn, event: Event, card: Card, reply: Screen, draw: Callable[[Card], Screen]
) -> Screen:
    """Put a receipt for evidence above her question; return any other reply as it is."""
    if event.file and event.file.album and reply.follows_answer:
        return _keep_album_together(reply)

    if _names_other_item(event, card, reply):
        sheet_id, number = map(int, unpack(reply.route)[1][:2])
        moves = offer_moving_to(turn, sheet_id, number)
        if moves:
            doubt = turn.t("Is what you just sent meant for this item?")
            return replace(add_reply(reply, doubt, moves), cue=NoticeCue.ACT_OFFERED)

    name = get_route_name(reply.route)
    is_receipt = name == "evidence.show" and reply.cue is NoticeCue.EVIDENCE_CHANGED
    is_detour = name in _DETOURS or (name == "evidence.show" and PROPOSAL in reply.kept)
    if turn.by_page or reply.topic != card.topic or not (is_receipt or is_detour):
        return reply

    is_at_question = card.route.startswith("sheet.")
    route = card.route if is_at_question else card.kept.get(SHEET_QUESTION, "")
    if not route:
        return reply
    reads_back = is_at_question and shows_waiting_input(turn, card)
    if not is_receipt:
        # Unsaved input is offered again by its guard, which knows what it had kept.
        return reply if reads_back else replace(reply, kept={**reply.kept, SHEET_QUESTION: route})

    question = draw(card if is_at_question else Card(chat_id=card.chat_id, route=route))
    is_further_file = event.kind == "file" and card.takes.startswith("evidence.take")
    ways = [x for x in reply.buttons if x.role == "notice" or x.to.startswith("evidence.describe")]
    return replace(
        add_reply(question, reply.notice, ways),
        takes=card.takes if is_further_file else reply.takes,
        kept={**question.kept, EVIDENCE_FIELD: reply.asks},
        below=reads_back and turn.by_zalo,
    )


def _names_other_item(event: Event, card: Card, reply: Screen) -> bool:
    """Say whether a sentence below a receipt has only opened an item, which the file may be for."""
    is_at_evidence = EVIDENCE_FIELD in card.kept or card.route.startswith("evidence.show")
    if not is_at_evidence or event.kind != "text" or reply.notice_tone.confirms:
        return False
    is_opened = get_route_name(reply.route) == "sheet.item" and reply.route != card.route
    return is_opened and len(event.text.split()) > _WORDS_OF_ITEM_NAME


def _keep_album_together(reply: Screen) -> Screen:
    """Keep an album's further captions from answering the item that its first one has led to."""
    if get_route_name(reply.takes) != "evidence.take":
        return reply
    return replace(reply, takes=pack("evidence.take", *unpack(reply.takes)[1][:2]))


def take_evidence_text(turn: Turn, text: str, card: Card) -> Screen | None:
    """Below a receipt, attach a link or read a document's number back; None for any other text."""
    field: str = card.kept.get(EVIDENCE_FIELD, "")
    if not field or card.asks.startswith("sheet.noted"):  # a note may cite a document too
        return None

    name, args = unpack(field)
    typed = replace(turn, text=text, kept={})
    if reads_as_link(text):
        return ANSWERS[name](replace(typed, args=args))
    if not names_document(text) or _is_request(text):
        return None
    return submit_text(typed, pack("evidence.show", *args), field)


def _is_request(text: str) -> bool:
    is_question = "?" in text or sounds_like_question(Sentence.read(text[:LONGEST]))
    return is_question or read_reminder_request(text, tuple) is not None


def forget_old_answer(turn: Turn, event: Event, card: Card) -> None:
    """Have a file ask for its item if it would go to one that was answered hours ago."""
    position = _ANSWERED_ARGUMENT.get(get_route_name(card.takes))
    is_at_step = card.route.startswith(("sheet.item:", "sheet.part:", "sheet.check:"))
    if turn.by_page or position is None or event.file is None or not is_at_step:
        return
    args = (*unpack(card.takes)[1], "0", "0")
    sheet_id = int(args[0])
    answered = int(args[position])
    asked = read_field_numbers(card.asks)[0] if card.asks else 0
    if answered in (0, asked):
        return

    sheet = load_sheet(turn, sheet_id)
    if asked and event.file.caption:
        shown = sheet.items[get_item_code(sheet, asked)]
        if is_answer(shown.item, event.file.caption, shown.target):
            return  # the caption takes the file to the item on screen

    code = get_item_code(sheet, answered)
    pieces = list_evidence_pieces(turn.session, sheet_id, code)
    moments = filter(None, (sheet.items[code].at, *(piece.at for piece in pieces)))
    if all(turn.now - moment > FOLLOWS_ANSWER_FOR for moment in moments):
        card.takes = pack("filing.take", sheet_id, 0, answered)
