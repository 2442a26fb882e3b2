"""Offer a button to an item that a sentence only mentions, instead of opening the item.

An example is “giấy OCOP mai chị gửi sau” (I will send the OCOP certificate tomorrow). Opening the
item would put another question before her, which her next message would answer unawares.
"""

from dataclasses import replace

from handlers.intents.conversation_keys import Conversation
from handlers.intents.current_screen import Reply, TypingPlace
from handlers.intents.facts import Facts
from handlers.intents.fields.unconfirmed_text import render_question
from handlers.intents.parsing import sentence_types
from handlers.intents.parsing.splitting import read_message
from handlers.intents.replies import ScreenOpening, render_route
from handlers.intents.reply_view import add_reply, render_reply
from handlers.intents.request import LONGEST
from handlers.intents.rulebook.subjects import find_item_subject
from handlers.scoring.sheets.answer_confirmation_view import TO_EDIT
from handlers.scoring.sheets.attachments.evidence import offer_moving_to
from handlers.scoring.sheets.attachments.last_sent import FOLLOWING_HANDLER, list_last_sent
from handlers.scoring.sheets.loading import load_sheet
from handlers.toolkit.formatting import cite_item
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.i18n import Translator
from handlers.toolkit.route import get_route_name, pack, unpack
from handlers.toolkit.screen import Button, Screen, button, join_lines, to_plain_text
from handlers.toolkit.turn import Turn
from models.criteria.queries import LoadedCriteria
from models.criteria.rules.item_codes import find_item_code
from models.criteria.rules.table import Item
from models.scoring.queries.sheets.sheet import SheetDetails
from models.scoring.refusals import SheetHandedIn
from models.scoring.rules.clauses import read_clauses
from models.scoring.rules.item_mentions import (
    asks_for_evidence,
    asks_to_open_item,
    list_named_items,
)
from models.scoring.rules.item_references import list_meant_items


def find_leading_item(turn: Turn, place: TypingPlace) -> ScreenOpening | None:
    """At a sheet's list, open the item whose code begins a text that no other reader has taken."""
    code, _, rest = turn.text.strip().partition(" ")
    if not place.is_at_sheet or place.is_at_item or not rest or "=" in rest or code.isdecimal():
        return None

    sheet = load_sheet(turn, int(unpack(place.asks)[1][0]))
    if code not in sheet.items:
        return None
    link = button("", "sheet.item", sheet.status.sheet_id, sheet.items[code].number)
    return ScreenOpening(link, is_explicit=True)


def serve_item_beside_evidence(turn: Turn, place: TypingPlace) -> Reply | None:
    """Serve a text that names one item, and is typed below a photo's receipt or a list of evidence.

    If it asks for that item's evidence, that is opened. If it is not understood, she is offered the
    item, and to move the photo there. Return None for other texts.
    """
    receipt_field = Conversation.load(turn.kept).evidence_field
    field = place.asks if place.asks.startswith("evidence.typed") else receipt_field
    may_cite_document = "/" in turn.text
    if not field or place.is_at_item or may_cite_document or not place.awaits_file:
        return None

    sheet = load_sheet(turn, int(unpack(field)[1][0]))
    item = _find_only_item(turn.text, sheet.loaded)
    if item is None or not sheet.status.editable or asks_to_open_item(turn.text, item):
        return None
    args = sheet.status.sheet_id, sheet.items[item.code].number
    if asks_for_evidence(turn.text, item):
        return ScreenOpening(button("", "evidence.show", *args), is_explicit=True)

    request = read_message(turn, turn.text, place.exchange)[0]
    if request.is_understood or sentence_types.is_question(Sentence.read(turn.text[:LONGEST])):
        return None
    question = _link_question(item, pack("sheet.item", *args, *TO_EDIT), turn.t)
    evidence = [link for link in request.offers if link.to == pack("evidence.show", *args)]
    return _offer(turn, place, sheet, item, [question, *evidence])


def _find_only_item(text: str, table: LoadedCriteria) -> Item | None:
    items = list_meant_items(text, table)
    return items[0] if len(items) == 1 else None


def offer_instead_of_opening(
    turn: Turn, place: TypingPlace, opening: ScreenOpening
) -> Screen | None:
    """Replace the opening of an item by a button to it, if the text has only mentioned the item.

    An item's list of evidence stores no answer, so it is replaced only at the sheet or below a
    photo's receipt, where she would lose her place. Return None if the opening may go ahead.
    """
    name, args = unpack(opening.link.to)
    is_below_receipt = Conversation.load(turn.kept).evidence_field is not None
    is_evidence = name == "evidence.show" and (place.is_at_sheet or is_below_receipt)
    if not (name == "sheet.item" or is_evidence):
        return None

    sheet = load_sheet(turn, int(args[0]))
    item = sheet.loaded.find_item_by_number(int(args[1]))
    if item is None or not _mentions(turn, item):
        return None
    if not sheet.status.editable:
        return None if opening.is_question else _decline_figure(turn, sheet, opening.link)
    is_asked_for = asks_for_evidence if is_evidence else asks_to_open_item
    if is_asked_for(turn.text, item):
        return None

    link = opening.link if is_evidence else _link_question(item, opening.link.to, turn.t)
    return _offer(turn, place, sheet, item, [link])


def _decline_figure(turn: Turn, sheet: SheetDetails, link: Button) -> Screen | None:
    """Show a closed sheet's item, and say that the typed figure was not saved; None without one."""
    clauses = read_clauses(turn.text[:LONGEST], sheet.loaded)
    if not any(char.isdigit() for clause in clauses for char in clause.words):
        return None

    screen = render_route(turn, link.to)
    can_withdraw = any(x.to.startswith("sheet.recall") for x in screen.buttons)
    advice = can_withdraw and SheetHandedIn().describe(turn.t)
    return screen.with_notice(join_lines(turn.t("Nothing was saved from that message."), advice))


def _mentions(turn: Turn, item: Item) -> bool:
    """Say whether a text names an item.

    “À nhầm” (oops, my mistake) names none, although it leads to the last one.
    """
    if find_item_code(turn.text) or item.code in turn.text or list_named_items(turn.text, [item]):
        return True
    return bool(find_item_subject(Facts(turn), Sentence.read(turn.text[:LONGEST])))


def _link_question(item: Item, route: str, t: Translator) -> Button:
    name = t.pick(item.name_vi, item.name_en).partition(" (")[0]
    return Button(
        to_plain_text(t("Open %(code)s %(name)s", code=cite_item(item.label, t), name=name)), route
    )


def _offer(
    turn: Turn, place: TypingPlace, sheet: SheetDetails, item: Item, links: list[Button]
) -> Screen:
    """Say that nothing was saved, above her screen if that awaits anything.

    If she has just sent evidence, say where it is, and offer to move it to the item.
    """
    sentence = turn.t("Nothing was saved from that message.")
    if sent := list_last_sent(turn, sheet.status.sheet_id):
        sentence = turn.t(
            "Nothing more was saved or moved. The evidence just sent is still at %(code)s.",
            code=sheet.loaded.table.get_label(sent[0].code),
        )
    offers = [*links, *offer_moving_to(turn, sheet, item.code)]
    if not (place.asks or place.holds_input or place.awaits_file):
        return render_reply(sentence, offers, turn.t, route="ask.offer")
    screen = add_reply(place.redraw(), sentence, offers)
    # A yes or a no may now be meant for the offer, and so is read back. The next photo may be for
    # the mentioned item, and so follows no earlier one.
    takes = render_question(turn, place.route).takes if place.awaits_file else ""
    if get_route_name(screen.takes) == FOLLOWING_HANDLER and not place.is_at_item:
        takes = pack("filing.take", unpack(screen.takes)[1][0])
    return Conversation(side_question="").add_to(replace(screen, takes=takes))
