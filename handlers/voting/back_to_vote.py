"""Lead back to a vote that waits for sheets, after reminding, entering one or ending the time.

The card remembers the vote, so that the screens on the way need not know who opened them.
"""

from dataclasses import replace

from handlers.on import ROUTES
from handlers.route import get_route_name, unpack
from handlers.screen import Button, Screen
from handlers.turn import Turn

VOTE_KEY = "waiting_vote"
_ON_THE_WAY = ("proxy.", "batch.", "timer.")
_ERRANDS = frozenset({"board.remind", "proxy.save", "batch.save", "timer.end", "timer.set"})
"""The acts after which the vote is shown again."""


def set_vote_to_return_to(screen: Screen) -> Screen:
    """Make the errands that begin on this screen end on it, with what it keeps."""
    return replace(screen, kept={**screen.kept, VOTE_KEY: [screen.route, dict(screen.kept)]})


def return_to_vote(turn: Turn, request: str, screen: Screen) -> Screen:
    """Show the waiting vote instead of `screen`, if this request has ended an errand from it."""
    has_files_left = screen.route.startswith("batch.")
    if VOTE_KEY not in turn.kept or get_route_name(request) not in _ERRANDS or has_files_left:
        return screen

    route, kept = turn.kept[VOTE_KEY]
    name, args = unpack(route)
    vote = ROUTES[name](replace(turn, args=args, kept=kept))
    beside_notice = ((link,) for link in screen.buttons if link.role == "notice")
    return replace(vote, rows=(*beside_notice, *vote.rows)).with_notice(screen.notice)


def keep_way_to_vote(turn: Turn, screen: Screen) -> Screen:
    """Have a screen of an errand lead back to the waiting vote, instead of the progress board."""
    if VOTE_KEY not in turn.kept or not screen.route.startswith(_ON_THE_WAY):
        return screen

    route, _ = turn.kept[VOTE_KEY]

    def redirect(link: Button) -> Button:
        if get_route_name(link.to) != "board.show":
            return link
        return replace(link, label=turn.t("Back to the vote"), to=route)

    rows = tuple(tuple(map(redirect, row)) for row in screen.rows)
    return replace(screen, rows=rows, kept={**screen.kept, VOTE_KEY: turn.kept[VOTE_KEY]})
