"""Directs answers such as `3=95` to the unit's sheet from any of its screens."""

from dataclasses import replace

from handlers.intents.conversation_keys import PROPOSAL
from handlers.intents.fields.unconfirmed_text import TextProposal, submit_text
from handlers.route import get_route_name, pack
from handlers.scoring.sheets.attachments import file_targets
from handlers.scoring.sheets.typed_lines import MAX_TYPED_LENGTH
from handlers.screen import Screen
from handlers.turn import Turn
from models.shared.messaging_tables import Card
from models.shared.topic_names import sheet_topic

SHEET_FIELD = "sheet.typed"
_TAKE_LINES = (SHEET_FIELD, "evidence.typed", "filing.typed")
"""Questions at which `3=95` can only be meant for the sheet."""
_SHEET_SCREENS = ("sheet.", "sheetfiles.", "evidence.", "filing.", "workbook.show")
_IDLE_SCREENS = ("home.show", "ask.answer", "ask.offer")


def are_sheet_lines(turn: Turn, text: str, card: Card) -> bool:
    """Say whether a text consists of such answers, and no other question could take it."""
    if card.asks and not card.asks.startswith(_TAKE_LINES):
        return False
    return bool(_parse_lines(turn, text))


def _parse_lines(turn: Turn, text: str) -> list[tuple[str, str]]:
    return replace(turn, text=text).parse_pairs(MAX_TYPED_LENGTH)


def direct_to_sheet(turn: Turn, text: str, card: Card) -> None:
    """Open the sheet's field on the card for such answers. Zalo takes them on any screen."""
    if get_route_name(card.asks) == SHEET_FIELD or card.route.startswith("workbook.preview"):
        return
    is_at_sheet = card.route.startswith(_SHEET_SCREENS)
    if not ((is_at_sheet or turn.by_zalo) and are_sheet_lines(turn, text, card)):
        return

    sheet_id = file_targets.find_open_sheet(turn, card.topic)
    if sheet_id and (turn.by_zalo or card.topic == sheet_topic(sheet_id)):
        card.asks = pack(SHEET_FIELD, sheet_id)


def read_back_sheet_lines(turn: Turn, text: str, card: Card) -> Screen | None:
    """At home or below a reply, propose such answers under the name of their sheet; else None.

    The screen may be about another unit or period, for which she could mean them. Further answers
    join those that are read back, which would otherwise be lost.
    """
    if turn.by_zalo:
        return None
    proposed = _list_proposed_answers(turn, card)
    is_idle = card.route.startswith(_IDLE_SCREENS)
    if not ((is_idle or proposed) and are_sheet_lines(turn, text, card)):
        return None
    sheet_id = file_targets.find_open_sheet(turn, card.topic)
    if not sheet_id:
        return None

    if proposed:
        answers = [*proposed, *_parse_lines(turn, text)]
        lines = {key.casefold(): f"{key}={value}" for key, value in answers}
        text = "\n".join(lines.values())
    typed = replace(turn, text=text, kept={})
    route = pack("sheet.show", sheet_id)
    return submit_text(typed, route, pack(SHEET_FIELD, sheet_id), is_doubtful=True)


def _list_proposed_answers(turn: Turn, card: Card) -> list[tuple[str, str]]:
    """List the keys and values that `read_back_sheet_lines` has put on the card."""
    if PROPOSAL not in card.kept or not card.route.startswith("sheet.show"):
        return []
    return _parse_lines(turn, TextProposal(*card.kept[PROPOSAL]).text)
