"""What may be done in a Zalo chat. Whatever is not listed here gets a link to the page.

To offer another screen, add its route here. If one of its sentences mentions a button, add a
replacement to `handlers/home/zalo_wording.py`. Only choices may begin with a letter, and `A` must
never cancel or go back. `python -m tests.page.crawl --zalo` prints each screen.
"""

import re
from dataclasses import replace
from urllib.parse import unquote

from sqlmodel import Session

from handlers.home import zalo_view as view
from handlers.home.home import show_home
from handlers.route import get_route_name
from handlers.screen import Screen
from handlers.turn import Turn
from models.shared.refusals import Refusal
from models.voting.queries.ballot import ballot_state
from models.voting.queries.secrecy import has_open_secret, is_open_secret, is_secret

HOME = "home.show"
_OFFERED = {
    "home": "show seat",
    "help": "show",
    "join": "accept way decline next",
    "consent": "show give decline",
    "settings": "name",
    "ask": "answer offer keep head send inquiry reply list command edit fill run take rule"
    " confirm append drop",
    "menu": "all cluster meetings news papers scoring",
    "section": "meeting sheet",
    "reminders": "mine",
    "repairs": "list",
    "ways": "show code",
    "sheet": "show part parts item target faults which again doubt propose note history check"
    " recall goal set step sure meant unnote undo submit withdraw"
    " next rest unrest singly none short midyear reuse",
    "approval": "hand submit",
    "evidence": "show describe piece drop remove where move",
    "filing": "where put signed report",
    "sheetfiles": "show remove",
    "workbook": "preview apply",
    "report": "show part goals clear drop given",
    "invited": "show programme comes instead replacing substitute colleague naming excuse vote"
    " sure send",
    "rollcall": "show here leaving leave",
    "ballot": "list show vote page sure pick toggle rank cast",
    "hands": "check confirm object deny mine counted disputing dispute",
    "results": "show",
    "board": "show remind",
    "quick": "new quorum open",
    "voting": "open opened show run remind",
}
OFFERED = frozenset(
    f"{feature}.{verb}" for feature, verbs in _OFFERED.items() for verb in verbs.split()
)
BINDING = frozenset(
    {
        "sheet.submit",
        "sheet.withdraw",
        "workbook.apply",
        "report.given",
        "approval.hand",
        "approval.submit",
        "ballot.cast",
        "consent.give",
        "hands.confirm",
        "hands.deny",
        "hands.dispute",
        "quick.open",
        "voting.opened",
    }
)
"""These bind the unit. Unless one is its screen's main action, only a code of its own takes it."""

_BALLOT = re.compile(r"ballot\.(\w+):([0-9]{1,9})(?::|$)")


def is_offered(session: Session, route: str) -> bool:
    """Say whether a screen may be shown, or a button pressed, in Zalo."""
    return get_route_name(route) in OFFERED and not is_secret_ballot(session, route)


def is_secret_ballot(session: Session, route: str) -> bool:
    """Say whether a route belongs to the paper or the receipt of a secret ballot."""
    match = _BALLOT.match(route)
    return match is not None and match[1] != "list" and is_secret(session, int(match[2]))


def invites_secret_choice(session: Session, route: str) -> bool:
    """Say whether a text typed on this screen may be somebody's choice in an open secret vote."""
    match = _BALLOT.match(route)
    if match is None:
        return False
    return (has_open_secret if match[1] == "list" else is_open_secret)(session, int(match[2]))


def list_linked_routes(text: str, page: str) -> list[str]:
    """Return the routes of the screens to which a text links."""
    paths = re.findall(rf"{re.escape(page.rstrip('/'))}/s/([\w.:%-]*\w)", text)
    return [unquote(path) for path in paths]


def refer_to_secret_ballot(turn: Turn, route: str) -> Screen:
    """Return the link to a secret ballot, with its question and deadline while it is open."""
    try:
        match = _BALLOT.match(route)
        if match and match[1] != "list":
            state = ballot_state(turn.session, turn.me, int(match[2]), turn.now)
            if state.takes(turn.now):
                return Screen(
                    view.render_secret_ballot_notice([state], turn.page, turn.t), route=route
                )
    except Refusal:
        pass  # the page will say why
    return view.refer_secret_ballot(turn.page, route, turn.t)


def refer_to_page(turn: Turn, title: str, route: str, origin: str) -> Screen:
    """Return the link to a route; the conversation can go on at `origin`."""
    if match := is_secret_ballot(turn.session, route) and _BALLOT.match(route):
        return refer_to_secret_ballot(turn, f"ballot.show:{match[2]}")
    back = origin if is_offered(turn.session, origin) else HOME
    screen = view.refer_to_page(title, view.build_screen_url(turn.page, route), back, turn.t)
    return replace(screen, kept=turn.kept)


def restrict_to_zalo(turn: Turn, screen: Screen, origin: str) -> Screen:
    """Return the screen if Zalo may show it, and otherwise the link to it."""
    if turn.person is None or not turn.person.everywhere:
        return screen if screen.route == HOME else show_home(turn)
    is_public = not screen.secret_version and not is_secret_ballot(turn.session, screen.route)
    if get_route_name(screen.route) == "help.show":
        shown = view.render_zalo_help(turn.page, turn.t, turn.person.seat)
    elif is_public and not screen.files and get_route_name(screen.route) in OFFERED:
        return screen
    else:
        title = screen.layout.title if screen.layout and is_public else ""
        shown = refer_to_page(turn, title, screen.route, origin)
    return shown.with_notice(screen.notice) if screen.notice and is_public else shown
