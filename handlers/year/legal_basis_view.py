"""The screen on which the head edits the legal texts that papers cite."""

from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.layout_parts import list_warnings, make_rows
from handlers.toolkit.navigation import back_button
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Screen, button, compose
from models.year.queries.legal_basis import Basis


def render_legal_basis(cluster_id: int, year: int, basis: Basis, t: Translator) -> Screen:
    """List the legal texts, warn of those out of force, and ask for another list."""
    args = (cluster_id, year)
    expired = (
        t(
            "%(number)s has been out of force since %(day)s.",
            number=law.number,
            day=t.date(law.since),
        )
        for law in basis.expired
    )
    footnote = "" if basis.own else t("These are the laws of the day; they change by themselves.")
    layout = Layout(
        t("What papers of %(year)s are based on", year=year),
        entries=(*list_warnings(expired), *(Entry(line) for line in basis.lines)),
        question=t(
            "To change the list, please type or paste all texts, one a line: laws, decisions, the"
            " regulation of the cluster."
        ),
        footnote=footnote,
        placeholder=t("Legal basis"),
    )
    rows = make_rows(
        bool(basis.own) and button(t("The laws of the day"), "basis.usual", *args, role="link"),
        back_button(t, "calendar.show", *args),
    )
    route = pack("basis.show", *args)
    return compose(layout, rows, route=route, asks=route)
