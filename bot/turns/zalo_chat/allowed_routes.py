"""Decides what may be done in Zalo: all but secret ballots and the routes that declare `needs=`.

If a sentence mentions a button, add a replacement to `handlers/home/zalo_wording.py`. `python -m
tests.page.crawl --zalo` prints each screen.
"""

import re
from dataclasses import replace
from urllib.parse import unquote

from markupsafe import Markup
from sqlmodel import Session

from handlers.home import zalo_view as view
from handlers.home.home import show_home
from handlers.home.papers.mailing import ask_address, can_mail
from handlers.home.papers.substitutes import lacks_paper, map_substitutes, say_who_has_files
from handlers.routing_tables import on
from handlers.toolkit.route import HOME, get_route_name, is_home, read_subject_id
from handlers.toolkit.screen import Screen, join_lines, join_paragraphs
from handlers.toolkit.turn import Turn
from models.people.tables import MailedPaper
from models.shared.refusals import Refusal
from models.voting.queries.running.ballot import load_ballot
from models.voting.queries.secrecy import has_open_secret, is_open_secret, is_secret

OFFERED = frozenset(
    name for name in (*on.ROUTES, *on.ACTS, *on.IDEMPOTENT_ACTS) if not on.get_traits(name).needs
)
BINDING = frozenset(name for name in OFFERED - on.ROUTES.keys() if not on.get_traits(name).light)
"""The acts that a reply letter alone cannot carry out, because they need a verb or a code.

That is every act that is not declared `light`, so a new one is safe by default.
"""

_BALLOT = re.compile(r"ballot\.(?P<step>\w+):(?P<id>[0-9]{1,9})(?::|$)")


def is_offered(session: Session, route: str) -> bool:
    """Say whether a screen may be shown, or a button pressed, in Zalo."""
    return get_route_name(route) in OFFERED and not is_secret_ballot(session, route)


def is_binding(route: str) -> bool:
    """Say whether a button reaches others or is final."""
    return get_route_name(route) in BINDING


def is_secret_ballot(session: Session, route: str) -> bool:
    """Say whether a route belongs to the ballot or the receipt of a secret vote."""
    match = _BALLOT.match(route)
    return match is not None and match["step"] != "list" and is_secret(session, int(match["id"]))


def invites_secret_choice(session: Session, route: str) -> bool:
    """Say whether a text typed on this screen may be somebody's choice in an open secret vote."""
    match = _BALLOT.match(route)
    if match is None:
        return False
    return (has_open_secret if match["step"] == "list" else is_open_secret)(
        session, int(match["id"])
    )


def list_linked_routes(text: str, page: str) -> list[str]:
    """Return the routes of the screens to which a text links."""
    paths = re.findall(rf"{re.escape(page.rstrip('/'))}/s/([\w.:%-]*\w)", text)
    return [unquote(path) for path in paths]


def refer_to_secret_ballot(turn: Turn, route: str) -> Screen:
    """Return the link to a secret ballot, with its question and deadline while it is open."""
    try:
        match = _BALLOT.match(route)
        if match and match["step"] != "list":
            state = load_ballot(turn.session, turn.me, int(match["id"]), turn.now)
            if state.takes_ballots(turn.now):
                return Screen(
                    view.render_secret_ballot_notice([state], turn.installation.page, turn.t),
                    route=route,
                )
    except Refusal:
        pass  # the page will say why
    return view.refer_secret_ballot(turn.installation.page, route, turn.t)


def refer_to_page(turn: Turn, title: str, route: str, origin: str) -> Screen:
    """Return a screen with the link to a route in the web app, and a way back to `origin`."""
    if match := is_secret_ballot(turn.session, route) and _BALLOT.match(route):
        return refer_to_secret_ballot(turn, f"ballot.show:{match['id']}")
    back = origin if is_offered(turn.session, origin) else HOME
    url = view.build_screen_url(turn.installation.page, route)
    screen = view.refer_to_page(title, url, back, turn.t, turn.me.seat)
    text = join_lines(screen.text, _find_local_address(turn))
    return replace(screen, text=text, kept=turn.kept)


def _find_local_address(turn: Turn) -> str:
    """Return the page's address for somebody who is sent to the computer that runs the bot."""
    return (
        turn.installation.local_page
        if not turn.installation.page and view.uses_bots_computer(turn.me.seat)
        else ""
    )


def drop_page_buttons(turn: Turn, screen: Screen) -> Screen:
    """Replace the documents, and the buttons that need the page, by what Zalo can offer.

    That is a line on where to go or whom to ask, and the same paper as text or by mail.
    """
    dropped = [button for button in screen.buttons if not is_offered(turn.session, button.to)]
    rows = [tuple(button for button in row if button not in dropped) for row in screen.rows]
    substitutes = map_substitutes(turn, screen)
    opens_page = turn.installation.page or view.uses_bots_computer(turn.me.seat)
    if not opens_page:
        dropped = [button for button in dropped if button.to not in substitutes]

    named = [button for button in dropped if button.role != "back"]
    secret = [button.to for button in named if is_secret_ballot(turn.session, button.to)]
    labels = [button.label for button in named if button.to not in secret]
    has_documents = any(file.kind == "document" for file in screen.files)
    is_due = has_documents or any(b.style == "primary" and b.to not in secret for b in named)
    is_due = is_due or lacks_paper(screen, named)
    is_question = screen.layout is not None and screen.layout.kind == "question"
    url = view.build_screen_url(turn.installation.page, screen.route)
    pointer = Markup() if opens_page else say_who_has_files(turn, screen, named)
    if not pointer and (is_due or (labels and not is_question)):
        pointer = view.point_to_page(labels, url, turn.me.seat, turn.t, is_due=is_due)
        pointer = join_lines(pointer, _find_local_address(turn))

    ballot = secret and view.refer_secret_ballot(turn.installation.page, secret[0], turn.t).text
    text = join_paragraphs(screen.text, join_lines(ballot, pointer))
    rows.append(tuple(substitutes.values()))
    return replace(screen, text=text, rows=tuple(filter(None, rows)), files=())


def restrict_to_zalo(turn: Turn, screen: Screen, origin: str) -> Screen:
    """Return the screen if Zalo may show it, and otherwise the link to it."""
    if not turn.is_seated:
        return screen if is_home(screen.route) else show_home(turn)
    is_public = not screen.secret_version and not is_secret_ballot(turn.session, screen.route)
    if get_route_name(screen.route) == "help.show":
        shown = view.render_zalo_help(turn.installation.page, turn.t, turn.me.seat)
    elif is_public and not on.get_traits(screen.route).needs:
        return drop_page_buttons(turn, screen)
    elif (
        get_route_name(screen.route) == "sheet.downloads"
        and not turn.installation.page
        and can_mail(turn)
    ):
        shown = ask_address(turn, MailedPaper.SHEET, read_subject_id(screen.route))
    else:
        title = screen.layout.title if screen.layout and is_public else ""
        shown = refer_to_page(turn, title, screen.route, origin)
    return shown.with_notice(screen.notice) if screen.notice and is_public else shown
