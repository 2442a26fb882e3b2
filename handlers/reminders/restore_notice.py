"""Tell people what a restore has lost, and let them check who has access again."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import datetime
from typing import Any

from markupsafe import Markup

from handlers.toolkit import on
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.navigation import home_button
from handlers.toolkit.screen import Button, LetterParts, Screen, button, compose, join_lines
from handlers.toolkit.turn import Turn
from models.people import access
from models.people.access import Right
from models.people.queries.logins import SignIn, list_channels, list_persons_browsers
from models.people.tables import Role

MOST_BROWSERS = 8


@on.letter("backup-restored")
def write_restore_letter(turn: Turn, params: Mapping[str, Any]) -> Screen:
    """Say from when on entries are lost, list the reader's devices, and ask leaders to check."""
    t = turn.t
    loss = render_loss(params, t)
    browsers = list_persons_browsers(turn.session, turn.me.person_id)[:MOST_BROWSERS]
    names = [_name_browser(browser, t) for browser in browsers]
    devices = [*names, *_name_chats(turn)]
    people = _offer_people(turn)
    layout = replace(
        loss,
        entries=tuple(
            Entry(name, heading="" if position else t("Signed in as you"))
            for position, name in enumerate(devices)
        ),
        footnote=join_lines(
            t("If one of these is no longer yours, sign it out, or use “Devices” on your page."),
            people and t("Please also check that nobody who has left is among your people again."),
        ),
    )
    sign_outs = [
        (button(t("Sign out: %(device)s", device=name), "ways.end", browser.id),)
        for browser, name in zip(browsers, names, strict=True)
    ]
    rows = (*([(people,)] if people else []), *sign_outs, (home_button(t),))
    matter = Markup("{}. {}").format(loss.title, _describe_loss(params, t))
    return compose(layout, rows, letter=LetterParts(matter=matter, link=home_button(t)))


def render_loss(params: Mapping[str, Any], t: Translator) -> Layout:
    """Return the part of the notice that a group gets too."""
    votes = t("Any vote that was open at that time has been stopped, and has to be held again.")
    return Layout(
        t("The bot's data has been restored from a backup"),
        body=join_lines(_describe_loss(params, t), votes),
    )


def _describe_loss(params: Mapping[str, Any], t: Translator) -> Markup:
    return t(
        "Anything entered after %(when)s has been lost. Please check, and enter it again.",
        when=t.moment(datetime.fromisoformat(params["since"])),
    )


def _name_browser(browser: SignIn, t: Translator) -> Markup:
    kind = browser.kind or t("An unknown browser")
    seen = t("last used %(when)s", when=t.date(browser.seen_at)) if browser.seen_at else ""
    return Markup(", ").join(filter(None, (kind, seen)))


def _name_chats(turn: Turn) -> list[str]:
    channels = list_channels(turn.session, turn.me.person_id, signed_in=True)
    return [name for name in ("Telegram", "Zalo") if name.lower() in channels]


def _offer_people(turn: Turn) -> Button | None:
    """Return the button to the people for whom the reader answers; None if she leads nobody."""
    for seat in turn.me.seats:
        if access.holds_right(turn.me, seat.cluster_id, Right.INVITE):
            return button(turn.t("Units and people"), "people.show", seat.cluster_id)
    for seat in turn.me.seats:
        if seat.role == Role.LEADER:
            label = turn.t("Representatives of the units")
            return button(label, "seats.show", seat.cluster_id, seat.unit_id)
    return None
