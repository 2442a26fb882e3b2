"""What a chat without files offers in place of a download."""

from collections.abc import Sequence

from markupsafe import Markup

from handlers.home.papers.mailing import can_mail
from handlers.home.papers.mailing_view import offer_mail
from handlers.toolkit.route import get_route_name, unpack
from handlers.toolkit.screen import Button, Screen
from handlers.toolkit.turn import Turn
from handlers.voting.papers.meeting_decisions_view import offer_decisions
from models.people.queries.members import name_head_unit
from models.people.tables import MailedPaper

_ATTACHMENTS = frozenset(
    {
        "announce.file",
        "ballot.paper",
        "consult.file",
        "evidence.all",
        "evidence.send",
        "invited.papers",
        "meeting.fetch",
        "practice.file",
        "report.open",
        "sheetfiles.send",
    }
)
"""Files whose content no screen gives as text."""
_PAPER_OF_SCREEN = {"sheetfiles.show": "sheet.paper", "rollcall.decisions": "rollcall.minutes"}
"""Screens to which a reader comes for a printed paper, each with that paper's route."""


def map_substitutes(turn: Turn, screen: Screen) -> dict[str, Button]:
    """Map the routes of a screen's downloads to the buttons that give them as text or by mail."""
    return {
        download.to: substitute
        for download in screen.buttons
        if (substitute := _find_substitute(turn, screen, download.to))
    }


def _find_substitute(turn: Turn, screen: Screen, route: str) -> Button | None:
    name, args = unpack(route)
    if name == "rollcall.minutes" and get_route_name(screen.route) != "rollcall.decisions":
        return offer_decisions(int(args[0]), turn.t)

    kind = {"sheet.paper": MailedPaper.SHEET, "rollcall.minutes": MailedPaper.MINUTES}.get(name)
    return offer_mail(kind, int(args[0]), turn.t) if kind and can_mail(turn) else None


def lacks_paper(screen: Screen, downloads: Sequence[Button]) -> bool:
    """Say whether one of these downloads is the paper for which a reader comes to the screen."""
    paper = _PAPER_OF_SCREEN.get(get_route_name(screen.route))
    return any(get_route_name(download.to) == paper for download in downloads)


def say_who_has_files(turn: Turn, screen: Screen, downloads: Sequence[Button]) -> Markup:
    """Name the unit that has a file without which a screen is incomplete; else return nothing."""
    routes = {get_route_name(download.to) for download in downloads}
    is_for_paper = lacks_paper(screen, downloads)
    seat = turn.me.seat or turn.me.body
    if seat is None or (routes.isdisjoint(_ATTACHMENTS) and not is_for_paper):
        return Markup()

    holder = name_head_unit(turn.session, seat.cluster_id, turn.today)
    if is_for_paper:
        return turn.t(
            "📄 The bot cannot send files in Zalo. Ask %(unit)s for the copy to print.", unit=holder
        )
    return turn.t(
        "📎 The bot cannot send files in Zalo. Ask %(unit)s for the attached file.", unit=holder
    )
