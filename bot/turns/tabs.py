"""Gives each browser tab its own position, though a person has one card.

The card stands where the person acted last. A form names the screen that it was on; if the card
is elsewhere, that screen is drawn again before the turn. Unconfirmed input (`kept`) never leaves
the server: a form holds only its digest, and the input of other tabs is parked beside the card.
"""

import hashlib
import json
from collections.abc import Mapping
from dataclasses import replace
from datetime import date, timedelta
from typing import Any

from bot.sending.screen_json import serialize_screen
from bot.turns.browser_replies import list_replies
from bot.turns.card_rendering import render_card_route, render_view
from bot.turns.drafts import Drafts
from bot.turns.events import Event
from bot.turns.reading import is_pasted_table
from handlers.home.draft_kinds import identify_draft
from handlers.intents.fields.unconfirmed_text import keep_conversation
from handlers.routing_tables import on
from handlers.toolkit.errands import strip_return_route
from handlers.toolkit.route import get_route_name, is_home, unpack
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.voting.chair_screen.back_to_chair import keep_way_back
from models.shared.messaging_tables import Card
from models.shared.refusals import UnknownButton

PARKED_AT_MOST = 8
PARKED_FOR = timedelta(days=2)
_CHOICES = frozenset({"veiled", "uncast"})
"""No digest is made of an uncast vote; the ballot's own button names what it confirms."""

Kept = Mapping[str, Any]


def hash_unconfirmed_input(kept: Kept) -> str:
    """Return the digest by which a form refers to unconfirmed input; empty if there is none."""
    if not kept:
        return ""
    named = {key: key in _CHOICES or value for key, value in kept.items()}
    return hashlib.sha256(json.dumps(named, sort_keys=True).encode()).hexdigest()[:16]


def render_route(turn: Turn, card: Card, route: str) -> tuple[Screen, str]:
    """Return the screen at an address, and the digest of the input that it shows.

    Raises Refusal. The caller rolls back whatever the handler writes.
    """
    name, args = unpack(route)
    if name not in on.ROUTES:
        raise UnknownButton
    drafts = Drafts(replace(turn, kept=card.kept), card, route)
    here = [kept for at, kept in _list_positions(turn, card) if at == route]
    # Like a button of an earlier message, Back takes the present input along.
    carried = drafts.turn.kept if _CHOICES.isdisjoint(drafts.turn.kept) else {}
    kept = here[0] if here else carried
    shown = replace(turn, args=args, kept=kept)
    screen = drafts.add_resume_buttons(render_view(shown, name))
    screen = keep_way_back(shown, keep_conversation(strip_return_route(shown), screen))
    return screen, hash_unconfirmed_input(kept) if kept.keys() & screen.kept.keys() else ""


def move_card_to_tab(turn: Turn, event: Event, card: Card) -> bool:
    """Move the card to the screen on which the event happened; False if that is outdated."""
    if event.tab is None:  # Telegram, or a letter's button
        if event.device and event.message_id:
            _park_input(turn, card, _list_parked(turn, card))
        return not event.seen
    is_here = (event.seen, event.tab.state) == (card.route, hash_unconfirmed_input(card.kept))
    if (is_here and _is_same_question(event, card)) or _continues_input(turn, event, card):
        return True
    kept = _swap_input(turn, card, event.seen, event.tab.state)
    if kept is None and event.seen == card.route:
        return False
    card.route = event.seen
    card.kept = dict(kept or {})
    if event.kind == "tap" and is_home(event.seen) and get_route_name(event.text) not in on.ACTS:
        return True  # home is costly to draw, and hands nothing on to the screens that it opens
    screen = render_card_route(replace(turn, user_id=0), card)
    card.route = screen.route
    card.asks = screen.asks
    card.takes = screen.takes
    card.kept = dict(screen.kept)
    card.screen = serialize_screen(screen)
    if kept is None or screen.route != event.seen:
        return False
    return (
        _has_button(screen, event.text) if event.kind == "tap" else _is_same_question(event, card)
    )


def drop_superseded_input(card: Card) -> None:
    """Forget parked input for the work that the card shows now: it cannot be confirmed twice."""
    if card.parked:
        work = _get_draft_key_or_route(card.route, card.kept)
        others = [
            entry
            for entry in card.parked
            if _get_draft_key_or_route(entry["route"], entry["kept"]) != work
        ]
        card.parked = others or None


def _get_draft_key_or_route(route: str, kept: Kept) -> str:
    return identify_draft(route, kept) or route


def _is_same_question(event: Event, card: Card) -> bool:
    return event.kind != "text" or (event.tab is not None and event.tab.asks == card.asks)


def _has_button(screen: Screen, pressed: str) -> bool:
    shown = screen.secret_version[1] if screen.secret_version else screen
    return any(button.to == pressed for row in shown.rows for button in row)


def _continues_input(turn: Turn, event: Event, card: Card) -> bool:
    """Say whether the card is collecting files or pieces of a table from this same screen."""
    if card.kept and event.seen == card.route and is_pasted_table(turn, event, card):
        return True
    if event.kind != "file" or not card.kept:
        return False
    latest = list_replies(turn.session, event.chat_id, event.device, limit=1)
    return any((x.kind, x.origin, x.route) == ("file", event.seen, card.route) for x in latest)


def _list_parked(turn: Turn, card: Card) -> list[dict[str, Any]]:
    return [
        entry
        for entry in card.parked or ()
        if entry["person"] == card.person_id  # the chat may have been somebody else's
        and turn.today - date.fromisoformat(entry["on"]) <= PARKED_FOR
    ]


def _list_positions(turn: Turn, card: Card) -> list[tuple[str, Kept]]:
    parked = [(entry["route"], entry["kept"]) for entry in _list_parked(turn, card)]
    return [(card.route, card.kept), *parked]


def _swap_input(turn: Turn, card: Card, route: str, state: str) -> Kept | None:
    """Return the input with this digest, and park the card's; None if that input is gone."""
    draft = Drafts(turn, card, route).turn.kept
    positions = [*_list_positions(turn, card), ("", draft), ("", {})]
    usable = [kept for at, kept in positions if at == route or _CHOICES.isdisjoint(kept)]
    tab_input = next((kept for kept in usable if hash_unconfirmed_input(kept) == state), None)
    if tab_input is not card.kept:
        _park_input(
            turn, card, [entry for entry in _list_parked(turn, card) if entry["kept"] != tab_input]
        )
    return tab_input


def _park_input(turn: Turn, card: Card, others: list[dict[str, Any]]) -> None:
    if card.kept:
        owner = {"person": card.person_id, "on": turn.today.isoformat()}
        others = [{"route": card.route, "kept": card.kept, **owner}, *others]
    card.parked = others[:PARKED_AT_MOST] or None
