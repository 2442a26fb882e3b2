"""Files of invitation codes: a list, slips with QR codes, or messages to forward."""

import asyncio
import os
import sys
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from datetime import datetime
from pathlib import Path

import typer

from bot.commands.terminal import err, get_translator, print_line, read_time
from bot.config import Config
from bot.database import Database
from bot.sending.channel import ChannelError
from bot.telegram.bot_name import read_bot_name
from bot.telegram.interface import TokenUnknownError
from bot.wiring.notifiers import create_notifiers
from handlers.people.invitation_files import (
    WaysIn,
    build_invitations_text,
    build_invitations_workbook,
    get_zalo_link,
)
from handlers.people.invitation_slips import build_invitation_slips
from models.people.actions.bulk_invitations import InvitedPerson
from models.people.tables import AddressKind

EACH = "{cluster}"
"""The placeholder in a file name that asks for one file per cluster."""
Make = Callable[[Sequence[InvitedPerson], WaysIn, datetime], bytes]
SHAPES: Mapping[str, Make] = {
    ".xlsx": lambda made, ways, _: build_invitations_workbook(made, ways),
    ".pdf": build_invitation_slips,
    ".txt": lambda made, ways, _: build_invitations_text(made, ways),
}


@contextmanager
def create_output_files(
    paths: Sequence[Path], codes: Sequence[str]
) -> Iterator[list[tuple[str, Path]]]:
    """Create the empty output files; yield each with its cluster's code, or "" for all.

    They are created before the invitation codes, which a bad path would otherwise lose. Only their
    owner can read them, and those left empty are deleted. Raises OSError if one exists or cannot be
    created.
    """
    files = [
        (code if EACH in path.name else "", path.with_name(path.name.replace(EACH, code)))
        for path in paths
        for code in (codes if EACH in path.name else [""])
    ]
    made: list[Path] = []
    try:
        for _, path in files:
            if path.suffix.lower() not in SHAPES:
                ends = ", ".join(SHAPES)
                t = get_translator()
                raise OSError(
                    str(t("%(path)s: the name must end with %(ends)s", path=path, ends=ends))
                )
            path.parent.mkdir(parents=True, exist_ok=True)
            os.close(os.open(path, os.O_CREAT | os.O_EXCL | os.O_WRONLY, 0o600))
            made.append(path)
        yield files
    finally:
        for path in made:
            if path.stat().st_size == 0:
                path.unlink()


def write_invitations(
    files: Sequence[tuple[str, Path]], made: Sequence[InvitedPerson], ways: WaysIn, now: datetime
) -> None:
    """Write to each file the invitations of its cluster, or of all clusters."""
    t = get_translator()
    for code, path in files:
        for_it = [invitation for invitation in made if code in ("", invitation.cluster_code)]
        if for_it:
            with err.status(str(t("Writing %(path)s…", path=path))):
                path.write_bytes(SHAPES[path.suffix.lower()](for_it, ways, now))
            print_line(f"{path}: {len(for_it)}")


def load_page_url_and_bot_name(config: Config, database: Database | None) -> WaysIn:
    """Return where codes can be used; warn if the links will not work for others.

    Zalo is asked only with a `database`, which holds an Official Account's tokens.
    """
    t = get_translator()
    name = read_bot_name(config)
    zalo = ""
    if config.telegram_token and not name:
        from bot.admin.connection_checks import fetch_bot_name  # loads slowly; seldom needed here

        asking = err.status(str(t("Asking Telegram for the bot's name…")))
        with asking, suppress(TokenUnknownError, ChannelError, TimeoutError):
            name = asyncio.run(fetch_bot_name(config))
        if not name:
            print_line(t("Telegram does not answer: the codes are without its links."), to=err)
    if database and config.has_zalo:
        zalo = asyncio.run(_fetch_zalo_link(config, database))
        if not zalo:
            print_line(t("Zalo does not answer: the codes are without its link."), to=err)
    if not config.has_way_in:
        local = t(
            "PUBLIC_URL is not set in .env: the links and QR codes open on this machine only."
        )
        print_line(local, to=err)
        if sys.stdin.isatty() and not typer.confirm(str(t("Make them all the same?"))):
            raise typer.Exit(1)
    return WaysIn(config.link_url, name, zalo)


async def _fetch_zalo_link(config: Config, database: Database) -> str:
    """Ask Zalo for the link to the chat; return an empty string if that fails."""
    notifiers = create_notifiers(config, database, read_time)
    for kind, notifier in notifiers.items():
        if kind is not AddressKind.MAIL:
            with suppress(ChannelError, TimeoutError):
                await notifier.check_connection()
        await notifier.stop()
    return get_zalo_link({kind: notifier.contact for kind, notifier in notifiers.items()})
