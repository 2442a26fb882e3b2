"""The help screen, its links to the guides, and the menu of commands."""

from collections.abc import Mapping

from markupsafe import Markup

from handlers.toolkit import advertised
from handlers.toolkit.advertised import Advertised
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Details, Layout
from handlers.toolkit.navigation import make_home_row
from handlers.toolkit.route import GUIDES_PATH
from handlers.toolkit.screen import (
    Button,
    Screen,
    compose,
    join_lines,
    join_paragraphs,
    to_plain_text,
)
from models.people.access import Right, Seat, has_right
from models.people.tables import Office


def list_commands(t: Translator) -> list[tuple[str, str]]:
    """Return the name and description of each command."""
    return [
        (t.pick(command.vi, command.en), t(command.description).unescape())
        for command in advertised.ADVERTISED
    ]


def explain_main_jobs(seat: Seat | None, t: Translator) -> Markup:
    """Say what the bot is for, with a line for each everyday command; nothing without a seat."""
    if seat is None:
        return Markup()
    return join_paragraphs(_state_purpose(t), _list_everyday_commands(seat, t))


def _state_purpose(t: Translator) -> Markup:
    return t("I take your unit's self-assessment and votes, and remind you before each deadline.")


def _list_everyday_commands(seat: Seat, t: Translator) -> Markup:
    return join_paragraphs(
        _write_commands(_describe_member_commands(seat, t), t),
        _write_commands(_describe_office_commands(seat, t), t),
    )


def _describe_member_commands(seat: Seat, t: Translator) -> dict[Advertised, Markup]:
    commands = (
        advertised.SCORE,
        advertised.SUBMIT,
        advertised.RESULTS,
        advertised.REMINDERS,
        advertised.TASKS,
        advertised.LANGUAGE,
    )
    descriptions = {command: t(command.description) for command in commands}
    if not has_right(seat, Right.REMIND):
        descriptions[advertised.REMINDERS] = t("When you will be reminded")
    return descriptions


def _describe_office_commands(seat: Seat, t: Translator) -> dict[Advertised, Markup]:
    descriptions = {}
    if has_right(seat, Right.OPEN_SCORING):
        descriptions[advertised.OPEN] = t("Open a self-scoring period")
    if has_right(seat, Right.REMIND):
        descriptions[advertised.STATUS] = t(advertised.STATUS.description)
        descriptions[advertised.REMIND] = t("Remind the units that have not finished")
    if Office.HEAD in seat.offices:
        descriptions[advertised.VOTE] = t("Open a vote on the scores, or on your own question")
    return descriptions


def _write_commands(descriptions: Mapping[Advertised, Markup], t: Translator) -> Markup:
    lines = (Markup("{}: {}").format(x.spell(t), words) for x, words in descriptions.items())
    return join_lines(*lines)


def list_guides(seat: Seat | None, t: Translator) -> list[tuple[Markup, str]]:
    """Return the title and the path of each guide that this person needs."""
    if seat is None:
        return []
    guides = [(t("Representative's guide (in Vietnamese)"), f"{GUIDES_PATH}dai-dien")]
    if Office.HEAD in seat.offices:
        guides.append((t("Head's guide (in Vietnamese)"), f"{GUIDES_PATH}cum-truong"))
    return guides


def link_guides(seat: Seat | None, page: str, t: Translator) -> Markup:
    """Return a line with the address of each guide; nothing if the page has no address.

    Text, not buttons: Telegram refuses a whole message whose button has a local address.
    """
    guides = list_guides(seat, t) if page else []
    return join_lines(
        *(Markup("{}: {}{}").format(name, page.rstrip("/"), to) for name, to in guides)
    )


def render_help(
    seat: Seat | None, t: Translator, *, by_page: bool = False, page: str = ""
) -> Screen:
    """Explain how to use the bot, for this person's role and for a chat or the page."""
    how_to_ask = (
        t("You can also just ask: “when is the deadline?”")
        if seat is not None
        else t("Press a button, or type the answer when a question is asked.")
    )
    main_jobs = explain_main_jobs(seat, t)
    details = None
    if by_page and seat:  # folded away, the commands keep the guides in sight on a phone
        main_jobs = _state_purpose(t)
        details = Details(t("Commands"), _list_everyday_commands(seat, t))
    layout = Layout(
        t("Help"),
        body=join_paragraphs(main_jobs, how_to_ask),
        details=details,
        footnote=(
            t("To go back to the start, choose “Home page” in the menu ☰.")
            if by_page
            else link_guides(seat, page, t)
        ),
    )
    guides = list_guides(seat, t) if by_page else []
    rows = tuple((Button(to_plain_text(name), url=path, role="menu"),) for name, path in guides)
    return compose(layout, (*rows, make_home_row(t)), route="help.show")
