"""`thidua person` and `thidua status`: one person's data, and the installation's state."""

from pathlib import Path
from typing import Annotated

import typer

from bot.commands.terminal import (
    exit_on_error,
    get_translator,
    load_config_or_exit,
    open_migrated_database,
    print_line,
    read_time,
)

people = typer.Typer()


@people.command()
def person(
    name: Annotated[str, typer.Argument(help="Part of the name, or #NUMBER.")],
    *,
    messages: Annotated[int, typer.Option(min=0, help="How many messages are listed.")] = 15,
    data: Annotated[
        Path | None,
        typer.Option(help="Write all that is kept of the person into this new .xlsx file."),
    ] = None,
    forget: Annotated[
        bool,
        typer.Option("--forget", help="Delete what may be deleted; say what stays and why."),
    ] = False,
    yes: Annotated[bool, typer.Option("--yes", "-y", help="Do not ask before deleting.")] = False,
) -> None:
    """Look up a person and the delivery of their messages; export or delete their data.

    Messages are named by their subject; nothing that was written or voted is shown.
    """
    config = load_config_or_exit(storage_only=True)
    now = read_time()
    with exit_on_error(), open_migrated_database(config, read_only=not forget) as database:
        from bot.commands.person_data import PersonRequest

        asked = PersonRequest(database, now)
        if forget:
            asked.forget(name, yes=yes)
        elif data:
            asked.write(name, data)
        else:
            asked.tell(name, messages)


@people.command()
def status() -> None:
    """Show the clusters, who has joined, waiting and failed messages, and the disk space."""
    config = load_config_or_exit(storage_only=True)
    now = read_time()
    with exit_on_error(), open_migrated_database(config, read_only=True) as database:
        from bot.backups.nightly import find_newest_backup
        from bot.commands.status import describe_backup, write_status_lines
        from bot.storage.disk_space import measure_database_and_disk, measure_folder
        from models.installation_status import load_overview

        state = database.read(lambda session: load_overview(session, now))
        t = get_translator()
        for line in write_status_lines(
            state, measure_database_and_disk(config), measure_folder(config.files_dir), t
        ):
            print_line(line)
        newest = find_newest_backup(config, database, now)
        print_line(t("Nightly backup: %(state)s", state=describe_backup(config, newest, t)))
