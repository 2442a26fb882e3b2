"""`thidua admin` prints the one-time links and codes for setting up; so does a first start."""

import sys
from datetime import datetime
from random import SystemRandom
from typing import TYPE_CHECKING, Annotated

import typer
from rich.console import Console

from bot.commands.terminal import (
    err,
    exit_on_error,
    get_translator,
    load_config_or_exit,
    open_migrated_database,
    out,
    print_line,
    read_time,
    spell_program,
)

if TYPE_CHECKING:
    from bot.config import Config
    from bot.database import Database

administering = typer.Typer()


@administering.command()
def admin(
    *,
    desk: Annotated[
        bool, typer.Option("--desk", help="For the standing body: clusters, but no settings.")
    ] = False,
) -> None:
    """Print a one-time link that signs a browser in to the administrator's pages."""
    from bot.commands.listening_address import use_listening_address  # keeps --help quick

    config = use_listening_address(load_config_or_exit())
    t = get_translator()
    chats = [] if desk else config.with_stored().list_chats()
    with exit_on_error(), open_migrated_database(config) as database:
        from bot.admin.links import create_link
        from models.admin.tables import AdminRole

        # Scripts read the browser's link, so nothing else goes to standard output.
        printed = [print_start_code(config, database, read_time(), x, to=err) for x in chats]
        if not config.web_listen:
            print_line(t("WEB_LISTEN is empty, so there is no page to sign in to."), to=err)
            raise typer.Exit(0 if any(printed) else 2)
        role = AdminRole.DESK if desk else AdminRole.ADMIN
        link = database.do(lambda session: create_link(session, config, role, read_time()))
    if any(printed):
        print_line(t("Or set things up in a browser:"), to=err)
    print_line(link)
    print_line(
        t("Valid for one use, within 7 days." if desk else "Valid for one use, within 30 minutes."),
        to=err,
    )


def print_start_code(
    config: Config, database: Database, now: datetime, chat: str, to: Console = out
) -> bool:
    """Print a code that starts the first cluster in a chat; say whether there is none yet."""
    from bot.telegram.bot_name import read_bot_name
    from handlers.people.invitation_view import list_invitation_links
    from models.people.actions.signing_in.start_codes import make_start_code

    code = database.do(lambda session: make_start_code(session, now, SystemRandom()))
    if not code:
        return False

    t = get_translator()
    bot_name = read_bot_name(config.with_stored()) if chat == "Telegram" else ""
    links = list_invitation_links(code, "", bot_name)
    if links:
        advice = t("To start your cluster, open this link in Telegram within 30 minutes:")
    else:
        advice = t(
            "To start your cluster, send this code to your bot in %(chat)s within 30 minutes:",
            chat=chat,
        )
    print_line(f"{advice}\n\n    {links[0] if links else code}\n", to=to)
    return True


def print_first_link(config: Config, database: Database, now: datetime) -> None:
    """Print the set-up link if nobody administers yet."""
    from bot.admin.links import offer_first_link
    from models.people.queries.members import has_any_cluster

    if not config.web_listen:
        return
    watched = sys.stdout.isatty()
    t = get_translator()
    if link := database.do(lambda session: offer_first_link(session, config, now, watched=watched)):
        if config.with_stored().has_bot and not database.read(has_any_cluster):
            print_line(t("Or set things up in a browser:"))
        else:
            print_line(
                t("Open this link in a browser to set things up. It works once, for 30 minutes:")
            )
        print_line(f"\n    {link}\n")
        print_line(t("For another one: %(program)s admin", program=spell_program()).unescape())
