"""Keeps unsaved input through whatever interrupts it, for text, files and buttons alike.

Input ends by its writer's own yes, no or back, by newer input for the same thing, or with a
sentence that says that it was not saved. Anything else is served beside it, and it is offered
again, unless it is only right at the moment, as a typed order is. A received file ends only when
it is filed, or dropped by its own button.
A step that concludes its work brings it back first.
"""

from collections.abc import Callable, Mapping
from dataclasses import replace
from datetime import date
from typing import Any

from markupsafe import Markup

from bot.turns.card_rendering import render_card_route
from bot.turns.events import Event
from bot.turns.routing import HandlerResult
from bot.turns.waiting_inputs import (
    MOST_OFFERS,
    InputWaits,
    WaitingInput,
    describe_input,
    drop_overtaken,
    find_kept,
    find_waiting,
    load_waiting,
    store_waiting,
)
from handlers.intents import unsaved_input_view as view
from handlers.intents.conversation_keys import Conversation, select_input
from handlers.intents.withdrawals import is_cancelling, is_taking_back
from handlers.routing_tables import on
from handlers.toolkit.route import get_route_name
from handlers.toolkit.screen import NoticeCue, Screen
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import ORDER_PART
from models.shared.messaging_tables import Card
from models.shared.topic_names import make_sheet_topic, read_topic_id


def guard_unsaved_input(
    turn: Turn, event: Event, card: Card, serve: Callable[[], HandlerResult]
) -> HandlerResult:
    """Let `serve` handle an event, and return its reply with what must be said of unsaved input."""
    if not (event.private and turn.is_seated):
        return serve()

    guard = _InputGuard(turn, event, card)
    try:
        result = serve()
    except InputWaits as waits:
        return HandlerResult(guard.ask_before_act(waits.route), below=event.kind != "tap")
    return replace(result, screen=guard.complete_reply(result.screen))


class _InputGuard:
    """A chat's waiting inputs during one event."""

    def __init__(self, turn: Turn, event: Event, card: Card) -> None:
        self._turn = turn
        self._event = event
        self._card = card
        self._shown_route = card.route
        self._inputs = load_waiting(turn, card)
        self._lost: list[WaitingInput] = []
        # An earlier release, or another tab of the browser, may have drawn the screen.
        if find_kept(self._inputs, card.route) is None:
            self._remember(card.route, card.kept, card.asks)
            store_waiting(card, self._inputs)
        shown = find_kept(self._inputs, card.route)
        self._showed_table = shown is not None and bool(shown.source)

    def ask_before_act(self, route: str) -> Screen:
        """Return the input that an act would have passed over; else say that it is lost."""
        self._inputs = load_waiting(self._turn, self._card)
        screen = self._ask_to_settle([route]) or self._show_whole(self._card)
        return self._finish(screen)

    def complete_reply(self, reply: Screen) -> Screen:
        """Return the reply, or the input below the reply's receipt."""
        inputs = load_waiting(self._turn, self._card)  # without what she has just settled
        self._inputs = [waiting for waiting in inputs if not waiting.is_spent]
        held = self._remember(reply.route, reply.kept, reply.asks)
        others = [waiting for waiting in self._inputs if waiting is not held]
        left = find_waiting(others, self._shown_route)
        is_new = held is not None and find_waiting(inputs, reply.route) is None
        if left and ORDER_PART in left.parts and self._ends_order(reply, has_new_input=is_new):
            self._inputs.remove(left)
        if read_topic_id(reply.topic, make_sheet_topic) is not None:
            self._drop_outdated([waiting for waiting in others if waiting.is_kept], reply)
        if left and left in self._inputs and not left.holds_files:
            self._drop_withdrawn(left)

        if held is None and (screen := self._bring_back(reply)):
            return self._finish(screen)
        if held and reply.route != self._shown_route:
            reply = self._name_earlier_day(reply, held)
        if held and self._replaces_table(held, inputs):
            reply = view.say_table_replaced(self._turn, reply)
        return self._finish(self._offer(reply, held))

    def _replaces_table(self, held: WaitingInput, earlier: list[WaitingInput]) -> bool:
        """Say whether a filled table has just taken the place of one from another source."""
        return bool(held.source) and any(
            waiting.source not in ("", held.source) and waiting.parts.keys() <= held.parts.keys()
            for waiting in earlier
            if waiting not in self._inputs and not waiting.is_spent
        )

    def _name_earlier_day(self, reply: Screen, held: WaitingInput) -> Screen:
        """Say when the input that comes back was entered, since she may have forgotten it."""
        day = date.fromisoformat(held.on)
        return view.say_entered_on(self._turn, reply, day) if day < self._turn.today else reply

    def _remember(self, route: str, kept: Mapping[str, Any], asks: str) -> WaitingInput | None:
        """Store the input that a screen holds, in place of older input for the same things."""
        if not Conversation.load(kept).proposal and not on.get_traits(route).holds:
            return None

        kept = select_input(route, kept)
        held = find_kept(self._inputs, route)
        if held is None or held.kept != kept:
            if (unsaved := describe_input(self._turn, route, kept)) is None:
                return None
            held = WaitingInput(
                route=route,
                kept=kept,
                name=str(unsaved.name),
                parts=dict(unsaved.parts) or {route: 0},
                work=str(unsaved.work or ""),
                ending_field=asks if unsaved.ends_at_field else "",
                person=self._card.person_id,
                on=self._turn.today.isoformat(),
                work_ids=list(unsaved.work_ids),
                is_kept=unsaved.is_kept,
                source=unsaved.source,
            )
            others = [x for x in self._inputs if not x.parts.keys() <= held.parts.keys()]
        else:  # input that only comes back replaces nothing
            others = [x for x in self._inputs if x is not held]
        held = replace(held, offers=0)
        self._inputs = [*others, held]
        return held

    def _drop_outdated(self, inputs: list[WaitingInput], reply: Screen) -> None:
        """End the inputs that cannot be saved any more, or whose items were answered anew.

        If only some of its items were, an input keeps the others, unless a whole table has just
        been saved in its place.
        """
        has_saved_table = self._showed_table and reply.notice_tone.confirms
        for waiting in inputs:
            unsaved = describe_input(self._turn, waiting.route, waiting.kept)
            if unsaved is None:
                self._lose(waiting)
            elif waiting.is_overtaken(unsaved):
                self._inputs.remove(waiting)
                if not reply.notice_tone.confirms:  # so the newer answer is a colleague's
                    self._lost.append(waiting)
            elif waiting.list_overtaken_parts(unsaved):
                rest = drop_overtaken(self._turn, waiting)
                self._inputs[self._inputs.index(waiting)] = rest
                if rest.holds_files and rest is not waiting:  # a file waits without its points
                    self._lost.append(waiting)
                elif has_saved_table and not rest.holds_files:
                    self._lose(rest)

    def _ends_order(self, reply: Screen, *, has_new_input: bool) -> bool:
        """Say whether she has completed, replaced or withdrawn the order that was on screen."""
        if reply.cue is NoticeCue.DRAFT_DROPPED or Conversation.load(reply.kept).is_about_order:
            return True
        is_typed = self._event.kind in ("text", "command")
        return is_typed and (has_new_input or is_taking_back(self._event.text))

    def _drop_withdrawn(self, waiting: WaitingInput) -> None:
        """End the input that has just left the screen, if her words have taken it back."""
        text = self._event.text if self._event.kind == "text" else ""
        if is_cancelling(text):
            self._inputs.remove(waiting)
        elif is_taking_back(text):
            self._lose(waiting)

    def _lose(self, waiting: WaitingInput) -> None:
        self._inputs.remove(waiting)
        self._lost.append(waiting)

    def _bring_back(self, reply: Screen) -> Screen | None:
        """Return the input that takes the place of a reply, below its receipt; else None."""
        left = find_kept(self._inputs, self._shown_route)
        is_receipt = reply.notice_tone.confirms
        screen = None
        if any(waiting.blocks(reply.route) for waiting in self._inputs):
            screen = self._ask_to_settle([reply.route])
        elif left and self._event.kind == "file":
            screen = self._redraw(left)
            return screen.with_notice(reply.notice) if screen and is_receipt else None
        elif left and not is_receipt and self._event.kind != "tap":
            # Words may have ordered the screen's concluding act; a button only leads to the screen.
            screen = self._ask_to_settle(_list_blocked_acts(reply, left))
        return screen.with_notice(reply.notice) if screen and is_receipt else screen

    def _ask_to_settle(self, routes: list[str]) -> Screen | None:
        """Show the newest input that blocks one of these routes and can still be saved, if any."""
        for waiting in [x for x in reversed(self._inputs) if any(map(x.blocks, routes))]:
            unsaved = describe_input(self._turn, waiting.route, waiting.kept)
            screen = unsaved and self._redraw(waiting)
            if unsaved and screen:
                self._remember(screen.route, screen.kept, screen.asks)
                return screen.with_notice(view.ask_to_settle(unsaved, self._turn.t))
            self._lose(waiting)
        return None

    def _redraw(self, waiting: WaitingInput) -> Screen | None:
        """Draw an input's screen; None if its route now shows something else."""
        card = Card(chat_id=self._card.chat_id, route=waiting.route, kept=waiting.kept)
        screen = self._show_whole(card)
        if get_route_name(screen.route) == get_route_name(waiting.route):
            return screen
        shown = describe_input(self._turn, screen.route, screen.kept)
        return screen if shown and shown.parts == waiting.parts else None

    def _show_whole(self, card: Card) -> Screen:
        # Of a screen that is only redrawn, Zalo would send the notice without the choices.
        screen = render_card_route(self._turn, card)
        return screen.with_chat(below=self._turn.by_zalo, unasked=True)

    def _offer(self, reply: Screen, held: WaitingInput | None) -> Screen:
        """Add the way back to the newest input that is not on screen."""
        if _is_ballot(reply):  # its receipt will offer the input
            return reply
        others = [waiting for waiting in self._inputs if waiting is not held]
        for waiting in others:
            # No route draws a proposed text.
            is_drawn = on.get_traits(waiting.route).holds is not None
            if not (waiting.is_kept and is_drawn) or waiting.is_replaced_on(reply):
                self._lose(waiting)

        due = [x for x in others if x in self._inputs and x.offers < MOST_OFFERS]
        if not due or (reply.chat.is_redrawn and due[-1].offers):
            return reply
        waiting = due[-1]
        if self._event.kind != "file":  # of an album, she reads only the last reply
            self._inputs[self._inputs.index(waiting)] = replace(waiting, offers=waiting.offers + 1)
        return view.offer_input(self._turn, reply, _read_name(waiting), waiting.route)

    def _finish(self, screen: Screen) -> Screen:
        """Store the inputs that still wait, and name those that were lost."""
        store_waiting(self._card, [waiting for waiting in self._inputs if not waiting.is_spent])
        for lost in self._lost:
            say = view.say_order_not_kept if ORDER_PART in lost.parts else view.say_not_saved
            screen = say(self._turn, screen, _read_name(lost))
        return screen


def _list_blocked_acts(reply: Screen, waiting: WaitingInput) -> list[str]:
    """List the buttons of a sheet's screen that would conclude an input's work at once."""
    if read_topic_id(reply.topic, make_sheet_topic) is None:
        return []
    acts = (button.to for button in reply.buttons if get_route_name(button.to) not in on.ROUTES)
    return [act for act in acts if waiting.blocks(act)]


def _is_ballot(screen: Screen) -> bool:
    """Say whether a screen waits for a choice in a vote, to which nothing may be added."""
    return bool(screen.secret_version) or any(button.role == "option" for button in screen.buttons)


def _read_name(waiting: WaitingInput) -> Markup:
    return Markup(waiting.name)  # noqa: S704 - stored as HTML
