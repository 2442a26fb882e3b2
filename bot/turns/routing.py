"""Which handler an event means, from the card that it met; a button, a text, a command, a file."""

from dataclasses import dataclass, replace
from functools import partial

from markupsafe import Markup

from bot.channel import LARGEST_FILE
from bot.turns.drafts import Drafts
from bot.turns.events import Event, FileRef
from bot.turns.outcome import FileWanted
from handlers.asking.conversation import TYPED, Place, interpret
from handlers.home import group, home
from handlers.route import unpack
from handlers.scoring.sheets import filing, workbook
from handlers.screen import Button, Screen
from handlers.tables import ACTS, ANSWERS, COMMANDS, FILES, FORMS, GROUP_ROUTES, NODS, ROUTES
from handlers.turn import Turn
from handlers.voting.conference.chair import lead_back
from handlers.voting.conference.way_back import hide_way_back, keep_way_back
from models.shared.post import Card
from models.shared.refusals import (
    FileNotExpected,
    FileTooLarge,
    PrivateOnly,
    Refusal,
    StaleCard,
    UnknownButton,
)

WORKBOOK = "workbook.take"
"""Takes a workbook where the screen asks for no file."""
LOOSE = "filing.take"
"""Takes all else there, if the unit's sheet has a use for it."""
PROOFS = (LOOSE, "evidence.take", "explaining.take", "explaining.enclose")
"""Take what proves an item; the unit's own workbook is read instead, wherever the card stands."""
_OF_ONE_ITEM = ("sheet.item", "evidence.", "explaining.item")
"""Where an item is on screen that takes no file, it is no other item's either."""
_ABOUT_SHEETS = ("sheet.", "evidence.", "explaining.")
"""What a screen may ask for in words while a file still belongs to the sheet."""


@dataclass(frozen=True, slots=True)
class Result:
    """A handler's screen, how it is to be placed, and whether what was sent was taken."""

    screen: Screen
    below: bool
    taken: bool = False


def handle(turn: Turn, event: Event, card: Card) -> Result:
    """What the event leads to. Raises Refusal, or FileWanted for a file not fetched yet."""
    if event.kind == "text" and (result := _requested(turn, event, card)):
        return result
    if not (event.kind == "tap" and event.text.startswith("ask.")):
        turn = replace(turn, kept={key: x for key, x in turn.kept.items() if key != TYPED})
    drafts = Drafts(hide_way_back(turn), card, event.text if event.kind == "tap" else "")
    result = _route(drafts.turn, event, card)
    request = {"tap": event.text, "file": card.takes}.get(event.kind, "")
    return replace(result, screen=lead_back(turn, request, drafts.save(result.screen)))


def _route(turn: Turn, event: Event, card: Card) -> Result:
    if event.kind == "tap":
        return _tapped(turn, event, card)
    if event.kind == "added":
        return Result(group.greet(turn), below=True)
    if event.kind == "command":
        return _commanded(turn, event)
    if event.kind == "file":
        return _sent(turn, event, card)
    if event.kind == "filled":
        return _filled(turn, event, card)
    return _typed(turn, event, card)


def drawn_again(turn: Turn, card: Card) -> Screen:
    """The card's route; the home screen where that is refused now, or nothing was shown."""
    if not card.route:
        return home.home(turn)
    try:
        name, args = unpack(card.route)
        shown = replace(turn, args=args, kept=card.kept)
        return keep_way_back(shown, ROUTES.get(name, home.home)(hide_way_back(shown)))
    except Refusal:
        return home.home(turn)


def _tapped(turn: Turn, event: Event, card: Card) -> Result:
    name, args = unpack(event.text)
    if not event.private and name not in GROUP_ROUTES:
        raise PrivateOnly
    living = card.message_id in (None, event.message_id)
    if name in ACTS:
        if not living and event.private:
            raise StaleCard
        return Result(ACTS[name](replace(turn, args=args)), below=False)
    shows = ROUTES.get(name) or NODS.get(name)
    if shows is None:
        raise UnknownButton
    return Result(shows(replace(turn, args=args)), below=not living)


def _commanded(turn: Turn, event: Event) -> Result:
    if not event.private:
        return Result(group.greet(turn), below=True)
    handler = COMMANDS.get(event.command, COMMANDS["start"])
    return Result(handler(replace(turn, text=event.text)), below=True)


def _requested(turn: Turn, event: Event, card: Card) -> Result | None:
    """Serve a text that asks for something; None for a code or the answer to the open question."""
    if turn.person is None or not turn.person.everywhere:
        return None
    if not card.asks and "veiled" in card.screen:  # it may be the secret choice: never read it
        sentence = Markup("⚠️ ") + turn.t("On a secret ballot, use the buttons.")
        return Result(drawn_again(turn, card).noticing(sentence), below=False, taken=True)
    if not card.asks and home.holds_code(event.text):
        return None
    found = interpret(replace(turn, text=event.text), _describe_place(turn, card))
    if found is None:
        return None
    if isinstance(found, Screen):
        return Result(keep_way_back(turn, found), below=True)
    if unpack(found)[0] not in ROUTES:
        raise UnknownButton
    return replace(handle(turn, replace(event, kind="tap", text=found), card), below=True)


def _describe_place(turn: Turn, card: Card) -> Place:
    buttons = [
        Button(each["label"], each.get("to", ""), role=each.get("role", ""))
        for row in card.screen.get("rows", ())
        for each in row
    ]
    showing = [each for each in buttons if each.to.partition(":")[0] in ROUTES]
    return Place(
        card.route,
        card.asks,
        showing,
        [each.label for each in buttons if each not in showing],
        takes_date=card.screen.get("expects") in ("date", "moment"),
        holds_input=bool(hide_way_back(turn).kept.keys() - {TYPED, "cast"}),
        redraw=partial(drawn_again, turn, card),
    )


def _typed(turn: Turn, event: Event, card: Card) -> Result:
    if turn.person is None or not turn.person.everywhere or not card.asks:
        return Result(home.take_code(replace(turn, text=event.text)), below=True)
    name, args = unpack(card.asks)
    screen = ANSWERS[name](replace(turn, args=args, text=event.text))
    return Result(screen, below=False, taken=True)


def _filled(turn: Turn, event: Event, card: Card) -> Result:
    """The fields that stood on the card, all at once."""
    if not (fills := card.screen.get("fills")):
        raise StaleCard
    name, args = unpack(fills)
    return Result(FORMS[name](replace(turn, args=args, filled=event.filled)), below=False)


def _sent(turn: Turn, event: Event, card: Card) -> Result:
    """A file is fetched only where one is expected, and only from a person with a seat."""
    if turn.person is None or not turn.person.everywhere:
        raise FileNotExpected
    name, args = _taker(turn, event.file, card)
    if not name or event.file is None:
        raise FileNotExpected
    if event.file.size > LARGEST_FILE:
        raise FileTooLarge(LARGEST_FILE >> 20)
    if event.upload is None:
        raise FileWanted(event.chat_id, event.file)
    if name in PROOFS and workbook.is_filled_in(turn, event.upload):
        name, args = WORKBOOK, ()
    if name == WORKBOOK and not card.takes and event.upload.kind != "xlsx":
        raise FileNotExpected
    return Result(
        FILES[name](replace(turn, args=args, upload=event.upload)), below=False, taken=True
    )


def _taker(turn: Turn, file: FileRef | None, card: Card) -> tuple[str, tuple[str, ...]]:
    """What takes the file, with which arguments; empty where nothing has a use for it.

    What the card says; else the workbook's reader; else the unit's sheet, which asks for the item.
    """
    if card.takes:
        return unpack(card.takes)
    if file is None:
        return "", ()
    if file.name.lower().endswith(".xlsx") or "spreadsheet" in file.mime:
        return WORKBOOK, ()
    elsewhere = card.asks and not card.asks.startswith(_ABOUT_SHEETS)
    if elsewhere or card.route.startswith(_OF_ONE_ITEM):
        return "", ()
    sheet_id = filing.awaited(turn, card.topic)
    return (LOOSE, (str(sheet_id),)) if sheet_id else ("", ())
