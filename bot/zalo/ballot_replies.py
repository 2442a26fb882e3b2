"""Replies to a named ballot: a choice in its own words, or several letters such as `A C D`."""

from collections.abc import Sequence
from dataclasses import replace

from bot.turns.events import Event
from bot.turns.routing import handle_event
from bot.zalo.text_menu import Prompt, parse_option_key
from handlers.route import get_route_name, pack, unpack
from handlers.screen import Screen
from handlers.turn import Turn
from handlers.voting.casting.choice import map_choice_labels
from models.people.refusals import NoSuchChoice
from models.shared.messaging_tables import Card
from models.voting.queries.asked_votes import list_asked_votes
from models.voting.queries.ballot import ballot_state
from models.voting.rules.typed_choice import find_named_choice


def read_back_unless_certain(turn: Turn, event: Event, card: Card, route: str) -> str:
    """Return the route to press for a reply: one that would cast a vote may only read it back.

    Messages can be late and name no question. So only the choice's own words cast it, if they were
    written after the call, and no other question is open or has just ended.
    """
    name, args = unpack(route)
    if name != "ballot.tap":
        return route
    prompt = Prompt.from_stored(card.screen)
    state = ballot_state(turn.session, turn.me, int(args[0]), turn.now)
    choice = find_named_choice(event.text, map_choice_labels(state, turn.t))
    is_own_words = choice is not None and not parse_option_key(event.text)
    is_after_call = event.is_timed and 0 < (card.message_id or 0) < event.sent_at
    is_only_question = (
        not (prompt.is_doubted or prompt.waiting)
        and len(state.mine) == 1
        and list_asked_votes(turn.session, turn.me, turn.now) == [state.motion_id]
    )
    return (
        route if is_own_words and is_after_call and is_only_question else pack("ballot.pick", *args)
    )


def mark_options(turn: Turn, event: Event, card: Card, routes: Sequence[str]) -> Screen:
    """Press these options of the ballot on screen in turn, and read the choice back."""

    def press(route: str, on: Screen | None) -> Screen:
        tap = replace(event, kind="tap", text=route, message_id=card.message_id or 0)
        return handle_event(replace(turn, kept=on.kept) if on else turn, tap, card).screen

    ballot = unpack(routes[0])[1][:2]
    screen = unmarked = press(pack("ballot.vote", *ballot), None)
    # A ranking's buttons change with every place, so an option is followed by its name.
    names = {route: name for name, route in _map_options(screen).items()}
    for route in routes:
        current = _map_options(screen).get(names.get(route, ""))
        if current is None:
            raise NoSuchChoice
        screen = press(current, screen)
        if "⚠️" in screen.notice:  # more marks than seats
            return unmarked.with_notice(screen.notice)
    has_pages = any(get_route_name(b.to) == "ballot.page" for row in screen.rows for b in row)
    return screen if has_pages else press(pack("ballot.sure", *ballot), screen)


def _map_options(screen: Screen) -> dict[str, str]:
    return {
        button.full_label or button.label: button.to
        for row in screen.rows
        for button in row
        if button.role == "option"
    }
