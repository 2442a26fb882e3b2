"""The work of `thidua invite`: create invitation codes, and print them or write them to files."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import timedelta
from functools import partial
from pathlib import Path
from random import SystemRandom

from sqlmodel import Session, select

from bot.commands.terminal import get_translator, print_line, print_warning, read_time
from bot.config import Config
from bot.database import Database
from bot.files.cluster_lookup import load_cluster_by_code
from bot.telegram.bot_name import read_bot_name
from handlers.people.invitation_view import list_invitation_links
from handlers.people.representatives_view import name_unnamed_leader
from models.people.actions.bulk_invitations import (
    InvitedPerson,
    Whom,
    add_seats_to_invite,
    invite_people,
)
from models.people.tables import Cluster
from models.shared.text import make_sort_key


@dataclass(frozen=True, slots=True)
class InviteOptions:
    """The options of `thidua invite`. An empty `clusters` means all clusters."""

    clusters: Sequence[str]
    heads: bool
    joined: bool
    without_code: bool
    unit: str
    days: int
    end_others: bool


def create_invitations(
    database: Database, config: Config, asked: InviteOptions, paths: Sequence[Path]
) -> list[InvitedPerson]:
    """Create the invitation codes and write them to the files. Raises LookupError, OSError."""
    now = read_time()
    rng = SystemRandom()
    whom = Whom(asked.heads, asked.joined, asked.without_code, asked.unit)
    valid_for = timedelta(days=asked.days)

    def work(session: Session) -> list[InvitedPerson]:
        made: list[InvitedPerson] = []
        for code in codes:
            cluster = load_cluster_by_code(session, code)
            unnamed = partial(name_unnamed_leader, locale=cluster.locale)
            add_seats_to_invite(session, cluster, whom, unnamed, now)
            made += invite_people(
                session, cluster, whom, now, rng, valid_for, end_others=asked.end_others
            )
        return made

    codes = database.read(lambda session: _list_cluster_codes(session, asked.clusters))
    if not paths:
        return database.do(work)
    from bot.commands.invitation_files import (  # what makes files loads slowly
        create_output_files,
        load_page_url_and_bot_name,
        write_invitations,
    )

    with create_output_files(paths, codes) as files:
        ways = load_page_url_and_bot_name(config, database)
        made = database.do(work)
        write_invitations(files, made, ways, now)
    return made


def print_invitations(made: Sequence[InvitedPerson], config: Config) -> None:
    """Print a line for each code, which ends with its Telegram link if the bot's name is known."""
    bot_name = read_bot_name(config)
    has_several_clusters = len({invitation.cluster_code for invitation in made}) > 1
    for invitation in made:
        columns = [invitation.code, invitation.speaker.name, invitation.place]
        if has_several_clusters:
            columns.append(invitation.cluster_code)
        columns += list_invitation_links(invitation.code, "", bot_name)
        print_line("  ".join(columns))

    if made and config.telegram_token and not bot_name:
        t = get_translator()
        print_warning(
            t("People send these codes to the bot. After its first run, you also get links.")
        )


def _list_cluster_codes(session: Session, wanted: Sequence[str]) -> list[str]:
    """Return the codes of the wanted clusters, or of all in use. Raises LookupError."""
    if wanted:
        return [load_cluster_by_code(session, code).code for code in dict.fromkeys(wanted)]
    in_use = select(Cluster.code).filter_by(archived_at=None)
    return sorted(session.exec(in_use).all(), key=make_sort_key)
