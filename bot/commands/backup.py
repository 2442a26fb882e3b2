"""`thidua backup`, `restore` and `move`."""

import os
from pathlib import Path
from typing import Annotated

import typer

from bot.commands.terminal import (
    err,
    exit_on_error,
    get_translator,
    load_config_or_exit,
    open_database,
    open_migrated_database,
    print_line,
    read_time,
    require_installation_folder,
    show_progress,
)
from bot.settings.installation_folder import find_installation_folder

backups = typer.Typer()


@backups.command()
def backup(
    path: Annotated[
        Path | None, typer.Argument(help="The file to write; thidua-DAY-TIME.tar if left out.")
    ] = None,
    *,
    verify: Annotated[
        bool,
        typer.Option("--verify", help="Write nothing: check that file, or the newest nightly one."),
    ] = False,
) -> None:
    """Back up everything but the keys of secret ballots into one file. The bot may keep running."""
    with exit_on_error():
        if verify:
            _verify(path)
        else:
            _write(path)


def _write(path: Path | None) -> None:
    from bot.backups.create import back_up
    from bot.system.refusals import NoDatabaseYet
    from models.shared.dates import convert_to_local

    config = load_config_or_exit(storage_only=True)
    t = get_translator()
    if path is None:
        # `sudo -u` keeps the caller's working folder, where a service's user may not write.
        folder = Path() if os.access(".", os.W_OK | os.X_OK) else config.backup_dir
        path = folder / f"thidua-{convert_to_local(read_time()):%Y-%m-%d-%H%M%S}.tar"
    with open_database(config) as database:
        if not database.read_revision():
            raise NoDatabaseYet(config.sqlite_path or Path("DATABASE_URL"))
        with show_progress(t("Copying")) as progress:
            file_count, missing = back_up(config, database, path, progress)
    print_line(t("%(path)s: the database and %(count)s files", path=path, count=file_count))
    if missing:
        print_line(
            t("Missing in FILES_DIR, and so in the backup: %(count)s files", count=missing), to=err
        )
        raise typer.Exit(1)


def _locate_newest_backup() -> Path:
    """Return this installation's newest nightly backup. Raises NoNightlyBackup."""
    from sqlalchemy.exc import SQLAlchemyError

    from bot.backups.nightly import find_newest_backup, find_only_owners_newest
    from bot.system.refusals import DamagedDatabase, NoDatabaseYet, NoNightlyBackup

    config = load_config_or_exit(storage_only=True)
    try:
        with open_migrated_database(config, read_only=True) as database:
            newest = find_newest_backup(config, database, read_time())
    except NoDatabaseYet, DamagedDatabase, SQLAlchemyError:  # just when a backup is needed
        newest = find_only_owners_newest(config)
    if newest is None:
        raise NoNightlyBackup(config.backup_dir)
    return newest.path


def _verify(path: Path | None) -> None:
    from bot.backups.create import verify_backup
    from bot.system.refusals import IncompleteBackup

    t = get_translator()
    if path is None:
        path = _locate_newest_backup()
    with show_progress(t("Checking")) as progress:
        contents = verify_backup(path, progress)
    if contents.missing:
        raise IncompleteBackup(path, len(contents.missing))
    print_line(
        t(
            "%(path)s is sound: the database and %(count)s files",
            path=path,
            count=len(contents.files),
        )
    )
    if not contents.has_checksums:
        print_line(
            t("An earlier version made it, without a checksum: a changed value could go unseen.")
        )


@backups.command()
def restore(
    path: Annotated[Path, typer.Argument(help="What thidua backup has written.")],
    *,
    allow_missing_files: Annotated[
        bool,
        typer.Option("--allow-missing-files", help="Restore it even if some files are not in it."),
    ] = False,
) -> None:
    """Restore a backup: here, or on another machine or database."""
    config = load_config_or_exit(storage_only=True)
    with exit_on_error():
        from bot.backups.restore import restore_backup
        from bot.commands.startup_checks import lock_sqlite_file

        require_installation_folder()
        t = get_translator()
        with lock_sqlite_file(config.sqlite_path), show_progress(t("Restoring")) as progress:
            restored = restore_backup(
                config, path, read_time(), progress, allow_missing_files=allow_missing_files
            )
        print_line(t("Restored. thidua run goes on from here."))
        print_line(
            t(
                "Sign-outs have been repeated up to %(time)s. Whoever signed out or handed over "
                "after that must do so again.",
                time=t.moment(restored.sign_outs_until),
            )
        )
        if restored.stopped_votes:
            print_line(
                t(
                    "Votes that were open have been stopped: %(count)s. Their heads are asked to "
                    "repeat or cancel them.",
                    count=restored.stopped_votes,
                )
            )


def _open_database(url: str) -> str:
    from bot.config import normalize_database_url, resolve_sqlite_path

    try:
        return resolve_sqlite_path(normalize_database_url(url), find_installation_folder())
    except ValueError as error:
        raise typer.BadParameter(str(error)) from None


@backups.command()
def move(
    to: Annotated[
        str,
        typer.Argument(
            help="The new DATABASE_URL; its database is empty.", callback=_open_database
        ),
    ],
) -> None:
    """Copy everything into another database, as from SQLite to PostgreSQL. Stop the bot first."""
    with exit_on_error(), open_database(config := load_config_or_exit(storage_only=True)) as live:
        from bot.backups.database_copy import move_into
        from bot.backups.snapshot import open_with_newest_schema
        from bot.commands.startup_checks import lock_sqlite_file

        t = get_translator()
        with (
            lock_sqlite_file(config.sqlite_path),
            open_with_newest_schema(live) as database,
            show_progress(t("Copying")) as progress,
        ):
            rows = move_into(database, to, progress)
        print_line(
            t("%(count)s rows copied. Now set DATABASE_URL to the new one in .env.", count=rows)
        )
