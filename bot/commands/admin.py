"""`thidua admin` prints a one-time link to the administrator's pages; so does a first start."""

import sys
from datetime import datetime
from typing import TYPE_CHECKING, Annotated

import typer

from bot.commands.terminal import (
    err,
    exit_on_error,
    get_translator,
    load_config_or_exit,
    open_migrated_database,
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
    if not config.web_listen:
        print_line(t("WEB_LISTEN is empty, so there is no page to sign in to."), to=err)
        raise typer.Exit(2)
    with exit_on_error(), open_migrated_database(config) as database:
        from bot.admin.links import create_link
        from models.admin.tables import AdminRole

        role = AdminRole.DESK if desk else AdminRole.ADMIN
        link = database.do(lambda session: create_link(session, config, role, read_time()))
    print_line(link)
    print_line(
        t("Valid for one use, within 7 days." if desk else "Valid for one use, within 30 minutes."),
        to=err,
    )


def print_first_link(config: "Config", database: "Database", now: datetime) -> None:
    """Print the set-up link if nobody administers yet."""
    from bot.admin.links import offer_first_link

    watched = sys.stdout.isatty()
    t = get_translator()
    if link := database.do(lambda session: offer_first_link(session, config, now, watched=watched)):
        print_line(
            t("Open this link in a browser to set things up. It works once, for 30 minutes:")
        )
        print_line(f"\n    {link}\n")
        print_line(t("For another one: %(program)s admin", program=spell_program()).unescape())
