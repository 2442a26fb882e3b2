"""Stores the input that awaits confirmation beside the card, until its writer has settled it.

It is stored as soon as a screen holds it, so it outlives whatever replaces that screen, be it a
reply, a notification or a redraw. `bot/turns/input_guard.py` decides what the replies say of it.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, fields, replace
from datetime import date
from typing import Any

from sqlmodel import col, select

from bot.sending.screen_json import restore_buttons
from bot.turns.drafts import KEPT_FOR
from handlers.intents.conversation_keys import Conversation
from handlers.intents.withdrawals import is_cancelling, is_giving_up
from handlers.routing_tables import on
from handlers.toolkit.route import get_route_name, is_home, unpack
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import FILE_PART, UnsavedInput, Work, describe_text
from models.shared.messaging_tables import Card
from models.shared.refusals import Refusal

MOST_WAITING = 10
MOST_OFFERS = 3
"""After so many offers, input is mentioned again only when its work is concluded."""


@dataclass(frozen=True, slots=True, repr=False)
class WaitingInput:
    """An `UnsavedInput`, with what draws its screen again."""

    route: str
    kept: dict[str, Any]
    name: str
    parts: dict[str, int]
    work: str
    ending_field: str
    """The field whose text saves or replaces it, if there is one."""
    person: int | None
    on: str
    """The day on which it was entered."""
    offers: int = 0
    """How often it has been offered since it left the screen."""
    work_ids: list[int] = field(default_factory=list)
    is_kept: bool = True
    """False if nothing is left of it but its name, for the sentence that it was not saved."""
    source: str = ""

    @property
    def is_spent(self) -> bool:
        """Whether nothing will bring it up again."""
        return not self.work and self.offers >= MOST_OFFERS

    @property
    def holds_files(self) -> bool:
        """Whether it has received files, which no word takes back."""
        return any(part.startswith(FILE_PART) for part in self.parts)

    def blocks(self, route: str) -> bool:
        """Say whether a route would conclude the work to which this input belongs."""
        concluded = on.get_traits(route).concludes
        if concluded is Work.ALL_APPRAISALS:
            return self.work == Work.APPRAISAL
        if concluded != self.work:
            return False
        return any(unpack(route)[1][:1] == (str(work_id),) for work_id in self.work_ids)

    def list_overtaken_parts(self, present: UnsavedInput) -> list[str]:
        """List the things that it would change, and that have changed since it was entered."""
        versions = self.parts.items()
        return [part for part, version in versions if present.parts.get(part, version) != version]

    def is_overtaken(self, present: UnsavedInput) -> bool:
        """Say whether everything that it would change has changed since it was entered."""
        return len(self.list_overtaken_parts(present)) == len(self.parts)

    def is_replaced_on(self, screen: Screen) -> bool:
        """Say whether a screen leads to this input's route with newer input of the same kind."""
        if all(link.to != self.route or link.role == "notice" for link in screen.buttons):
            return False
        shared_keys = (self.kept.keys() & screen.kept.keys()) - on.WAYS_BACK.keys()
        return any(self.kept[key] != screen.kept[key] for key in shared_keys)

    def store(self) -> dict[str, Any]:
        """Return its fields by name. `asdict` would copy each value of a long table."""
        return {each.name: getattr(self, each.name) for each in fields(self)}

    def give_up(self) -> WaitingInput:
        """Return what is needed to tell its writer that it was not saved."""
        if self.is_spent:
            return self
        return replace(self, kept={}, work="", offers=0, is_kept=False)


class InputWaits(Exception):  # noqa: N818 - a state of the turn, not an error
    """An act would conclude the work to which unsaved input belongs, and has not run."""

    def __init__(self, route: str) -> None:
        super().__init__(get_route_name(route))
        self.route = route


def describe_input(turn: Turn, route: str, kept: Mapping[str, Any]) -> UnsavedInput | None:
    """Describe a screen's input as things stand now; None if it cannot be saved any more."""
    describe = on.get_traits(route).holds
    at_screen = replace(turn, args=unpack(route)[1], kept=kept)
    try:
        unsaved = describe(at_screen) if describe else None
    except Refusal:
        return None
    if unsaved is None and (proposal := Conversation.load(kept).proposal):
        return describe_text(proposal.text, turn.t)
    return unsaved


def load_waiting(turn: Turn, card: Card) -> list[WaitingInput]:
    """Return the inputs that wait in a chat, the newest last."""
    stored = (WaitingInput(**draft["input"]) for draft in card.drafts or () if "input" in draft)
    oldest_day = turn.today - KEPT_FOR
    return [
        waiting.give_up() if date.fromisoformat(waiting.on) < oldest_day else waiting
        for waiting in stored
        if waiting.person == card.person_id  # the chat may have been somebody else's
    ]


def store_waiting(card: Card, inputs: Sequence[WaitingInput]) -> None:
    """Replace the inputs that wait in a chat."""
    others = [draft for draft in card.drafts or () if "input" not in draft]
    newest = [waiting for waiting in inputs if waiting.is_kept][-MOST_WAITING:]
    stored = (waiting if waiting in newest else waiting.give_up() for waiting in inputs)
    drafts = [*others, *({"input": waiting.store()} for waiting in stored)] or None
    if drafts != card.drafts:  # even an equal value would be written
        card.drafts = drafts


def find_waiting(inputs: Sequence[WaitingInput], route: str) -> WaitingInput | None:
    """Return the newest of the inputs that this route draws."""
    return next((waiting for waiting in reversed(inputs) if waiting.route == route), None)


def find_kept(inputs: Sequence[WaitingInput], route: str) -> WaitingInput | None:
    """Return the newest of the inputs that this route can bring back."""
    return find_waiting([waiting for waiting in inputs if waiting.is_kept], route)


def shows_waiting_input(turn: Turn, card: Card) -> bool:
    """Say whether the chat's present screen holds input that waits."""
    return find_kept(load_waiting(turn, card), card.route) is not None


def find_resumed_input(turn: Turn, card: Card, pressed: str) -> Mapping[str, Any] | None:
    """Return what was kept with the input to which a button leads back; else None.

    Whatever has been answered anew since, also in another chat, is dropped from it for good.
    """
    inputs = load_waiting(turn, card)
    waiting = find_kept(inputs, pressed)
    if waiting is None:
        return None

    resumed = drop_overtaken(turn, waiting)
    store_waiting(card, [resumed if each is waiting else each for each in inputs])
    return resumed.kept


def end_input_by_press(turn: Turn, card: Card, pressed: str) -> None:
    """Forget the input on screen if one of that screen's own buttons is pressed."""
    inputs = load_waiting(turn, card)
    shown = find_waiting(inputs, card.route)
    if shown is None or (shown.holds_files and is_home(pressed)):
        return
    # The buttons of a notice belong to the reply that stands above the input.
    if any(x.to == pressed and x.role != "notice" for x in restore_buttons(card.screen)):
        store_waiting(card, [waiting for waiting in inputs if waiting is not shown])


def end_input_by_words(turn: Turn, card: Card, pressed: str, text: str) -> None:
    """Treat words for a button as its press, except that a mere “thôi” leaves files waiting."""
    shown = find_waiting(load_waiting(turn, card), card.route)
    only_leaves = is_cancelling(text) and not is_giving_up(text)
    if not (shown and shown.holds_files and only_leaves):
        end_input_by_press(turn, card, pressed)


def end_input_by_field(turn: Turn, card: Card, asks: str, reply: Screen) -> None:
    """Forget the input on screen if its field has settled it, or has led where its “no” leads."""
    inputs = load_waiting(turn, card)
    shown = find_waiting(inputs, card.route)
    if shown is None:
        return
    is_declined = any(x.to == reply.route and not x.role for x in restore_buttons(card.screen))
    if is_declined or shown.ending_field == asks:
        store_waiting(card, [waiting for waiting in inputs if waiting is not shown])


def check_nothing_waits(turn: Turn, card: Card, pressed: str) -> None:
    """Raise InputWaits if an act would pass over unsaved input, in any of the person's chats."""
    if not on.get_traits(pressed).concludes:
        return
    inputs = [*_take_from_other_chats(turn, card, pressed), *load_waiting(turn, card)]
    inputs = [drop_overtaken(turn, x) if x.blocks(pressed) else x for x in inputs]
    store_waiting(card, inputs)
    if any(waiting.blocks(pressed) for waiting in inputs):
        raise InputWaits(pressed)


def drop_overtaken(turn: Turn, waiting: WaitingInput) -> WaitingInput:
    """Return input without what would overwrite newer values; give it up if that is all of it."""
    present = describe_input(turn, waiting.route, waiting.kept)
    if present is None:
        return waiting
    if waiting.is_overtaken(present):
        return waiting.give_up()

    overtaken = waiting.list_overtaken_parts(present)
    if not (overtaken and present.drop_parts):
        return waiting
    kept = present.drop_parts(overtaken)
    rest = describe_input(turn, waiting.route, kept)
    if rest is None:
        return waiting.give_up()
    return replace(waiting, kept=kept, name=str(rest.name), parts=dict(rest.parts))


def _take_from_other_chats(turn: Turn, card: Card, pressed: str) -> list[WaitingInput]:
    """Return the inputs in the person's other chats that block an act, and end them there."""
    # Two turns that waited for each other's cards would deadlock.
    others = (
        select(Card)
        .where(Card.person_id == turn.me.person_id, Card.chat_id != card.chat_id)
        .where(col(Card.drafts).is_not(None))
        .with_for_update(skip_locked=True)
    )
    taken = []
    for other in turn.session.exec(others).all():
        inputs = load_waiting(turn, other)
        moved = [x for x in inputs if x.blocks(pressed) and _can_be_shown(turn, x)]
        # That chat may still show the input, and would store it anew if it found no trace of it.
        spent = [replace(x, work="", offers=MOST_OFFERS) for x in moved]
        store_waiting(other, [*(x for x in inputs if x not in moved), *spent])
        taken += moved
    return taken


def _can_be_shown(turn: Turn, waiting: WaitingInput) -> bool:
    return not (turn.by_zalo and on.get_traits(waiting.route).needs)
