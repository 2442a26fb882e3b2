"""The texts that a sheet takes from any screen: answers such as `3=95`, and details of evidence."""

from dataclasses import replace

from handlers.intents.conversation_keys import Conversation
from handlers.intents.facts import Facts
from handlers.intents.fields.open_field import sounds_like_question
from handlers.intents.parsing.reminders import read_reminder_request
from handlers.intents.request import LONGEST
from handlers.scoring.sheets.attachments import file_targets
from handlers.scoring.sheets.loading import load_sheet
from handlers.scoring.sheets.proposed_answers import is_proposed_list
from handlers.scoring.sheets.sheet_routes import is_own_sheet_route
from handlers.scoring.sheets.typed_lines import MAX_TYPED_LENGTH
from handlers.sheet_messages.message import (
    SHEET_FIELD,
    Destination,
    Handling,
    ShownScreen,
    is_sheet_field,
)
from handlers.toolkit.grammar.sentence import Sentence
from handlers.toolkit.route import HOME, is_ballot_route, is_home, unpack
from handlers.toolkit.turn import Turn
from models.scoring.rules.evidence import names_document, reads_as_link
from models.shared.topic_names import make_sheet_topic

_TAKE_LINES = (SHEET_FIELD, "evidence.typed", "filing.typed")
"""Questions at which `3=95` can only be meant for the sheet."""
_REPLIES = ("ask.answer", "ask.offer")


def find_text_destination(turn: Turn, shown: ShownScreen, text: str) -> Destination | None:
    """Decide where a text goes; None if it is a request, or answers the screen's own question."""
    return _direct_to_evidence(shown, text) or _direct_lines_to_sheet(turn, shown, text)


def _direct_to_evidence(shown: ShownScreen, text: str) -> Destination | None:
    """Below a receipt for evidence, attach a link or read a document's number back."""
    field = Conversation.load(shown.kept).evidence_field
    if not field or shown.asks.startswith("sheet.noted"):  # a note may cite a document too
        return None

    handler, args = unpack(field)
    sheet_id, item = map(int, args)
    if reads_as_link(text):
        return Destination(Handling.SAVE, handler, text, sheet_id, item)
    if names_document(text) and not _is_request(text):
        return Destination(Handling.READ_BACK, handler, text, sheet_id, item)
    return None


def _is_request(text: str) -> bool:
    is_question = "?" in text or sounds_like_question(Sentence.read(text[:LONGEST]))
    return is_question or read_reminder_request(text, tuple) is not None


def are_sheet_lines(turn: Turn, text: str, asks: str) -> bool:
    """Say whether a text is only lines such as `3=95`, which the open field cannot be meant by."""
    if asks and not asks.startswith(_TAKE_LINES):
        return False
    return bool(_parse_lines(turn, text))


def depends_on_screen(turn: Turn, text: str, asks: str) -> bool:
    """Say whether lines such as `3=95` would mean other items if another part were in view."""
    if not is_sheet_field(asks):
        return False
    table = load_sheet(turn, int(unpack(asks)[1][0])).loaded
    return any(len(table.list_meant(key)) > 1 for key, _ in _parse_lines(turn, text))


def _parse_lines(turn: Turn, text: str) -> list[tuple[str, str]]:
    return replace(turn, text=text).parse_pairs(MAX_TYPED_LENGTH)


def _direct_lines_to_sheet(turn: Turn, shown: ShownScreen, text: str) -> Destination | None:
    """Give such lines to the unit's sheet, and read them back where they may mean another.

    Further answers join those that are read back, which would otherwise be lost.
    """
    proposed = _list_proposed_answers(turn, shown)
    is_preview = shown.route.startswith("workbook.preview") or is_proposed_list(shown.route)
    has_own_reader = is_sheet_field(shown.asks) or is_preview
    may_be_secret = is_ballot_route(shown.route) and not turn.by_zalo
    if (has_own_reader and not proposed) or may_be_secret:
        return None
    if not are_sheet_lines(turn, text, shown.asks):
        return None
    sheet_id = file_targets.find_open_sheet(turn, shown.topic)
    if not sheet_id:
        return None

    if proposed:
        answers = [*proposed, *_parse_lines(turn, text)]
        lines = {key.casefold(): f"{key}={value}" for key, value in answers}
        return Destination(Handling.READ_BACK, SHEET_FIELD, "\n".join(lines.values()), sheet_id)

    is_at_sheet = is_own_sheet_route(shown.route) and shown.topic == make_sheet_topic(sheet_id)
    is_sure = is_at_sheet or (turn.by_zalo and _concerns_no_other_unit(turn, shown))
    handling = Handling.ANSWER if is_sure else Handling.READ_BACK
    return Destination(handling, SHEET_FIELD, text, sheet_id)


def _concerns_no_other_unit(turn: Turn, shown: ShownScreen) -> bool:
    """Say whether she is at home or at a reminder, and has not just asked about others' sheets."""
    is_reply = shown.route.startswith(_REPLIES)
    if is_reply or Conversation.load(shown.kept).last_reply:
        facts = Facts(turn)
        if facts.look_up("run") or facts.appraises:
            return False
    return is_reply or is_home(shown.route or HOME) or is_own_sheet_route(shown.route)


def _list_proposed_answers(turn: Turn, shown: ShownScreen) -> list[tuple[str, str]]:
    """List the keys and values of the lines that the screen reads back."""
    proposal = Conversation.load(shown.kept).proposal
    if proposal is None or not shown.route.startswith("sheet.show"):
        return []
    return _parse_lines(turn, proposal.text)
