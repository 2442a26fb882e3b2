"""What all commands share: language, configuration, database and error reporting.

The help must appear at once, so the product is imported only when a command needs it.
"""

import shutil
import sys
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, closing, contextmanager, suppress
from datetime import datetime
from pathlib import Path
from typing import TYPE_CHECKING

import typer
from rich.console import Console
from rich.markup import escape

from bot.settings.installation_folder import (
    find_installation_folder,
    find_overlooked_database,
    is_chosen,
    is_relocating,
    list_endangered_folders,
    read_language_setting,
)

if TYPE_CHECKING:
    from bot.config import Config
    from bot.database import Database
    from bot.system.refusals import FaultyFileError
    from handlers.toolkit.i18n import Translator

out = Console()
err = Console(stderr=True)


def choose_language() -> str:
    """Return LANGUAGE, or else Vietnamese; in a pipe English, whose lines scripts may parse."""
    return read_language_setting() or ("vi" if sys.stdout.isatty() else "en")


def choose_bot_language() -> str:
    """Return the language in which `run` would start the bot, without loading its settings."""
    from handlers.toolkit.i18n import translator

    return translator(read_language_setting()).locale


def spell_program() -> str:
    """Return the name by which a shell finds this program: `thidua`, or `.venv/bin/thidua`."""
    script = Path(sys.executable).with_name("thidua")
    if shutil.which("thidua") or not script.exists():
        return "thidua"
    if script.is_relative_to(Path.cwd()):
        return str(script.relative_to(Path.cwd()))
    return str(script)


def get_translator() -> Translator:
    """Return the translator for the language of the command line."""
    from handlers.toolkit.i18n import translator as of

    return of(choose_language()).keep_dates_numeric()


def load_config_or_exit(*, storage_only: bool = False, uses_proxy: bool = False) -> Config:
    """Load the configuration and set up logging; on errors, print them and exit with 2.

    With `storage_only`, errors in settings that do not concern storage are only warnings. So is
    a malformed proxy address, unless the command `uses_proxy`.
    """
    from bot.config import STORAGE, Config, ConfigError, load_config
    from bot.system.logs import set_up
    from bot.system.refusals import RelocationUnfinished

    home = find_installation_folder()
    if is_relocating(home):
        print_line(RelocationUnfinished(home).describe(get_translator()).unescape(), to=err)
        raise typer.Exit(2)
    warn_of_endangered_data()
    config = None
    try:
        config = load_config()
    except ConfigError as error:
        t = get_translator()
        if not uses_proxy:
            needed = STORAGE if storage_only else Config.model_fields.keys() - {"https_proxy"}
            with suppress(ConfigError):
                config = load_config(needed)
        if config is None:
            err.print(f"[bold red]{t('The configuration is faulty:')}[/]")
            print_line(str(error), to=err)
            raise typer.Exit(2) from None
        print_warning(
            t("This command goes on, but thidua run would not start with these settings:")
        )
        print_line(str(error), to=err)
    if config.public_url_has_path and not storage_only:
        print_warning(describe_public_path())
    set_up(config.log_level)
    return config


def read_time() -> datetime:
    """Return the time as the bot has last corrected it. Call it once the settings have loaded."""
    from bot.config import STORAGE, load_config
    from bot.timing.service_clock import ServiceClock

    return ServiceClock(load_config(STORAGE).keys_dir)()


def warn_of_endangered_data() -> None:
    """Warn of each folder of a tool or a cache that holds data."""
    for folder in list_endangered_folders():
        print_warning(describe_endangered(folder))


def describe_endangered(folder: Path) -> str:
    """Say that the data in a folder may be deleted, and which command moves it."""
    t = get_translator()
    return t(
        "There is data in %(folder)s, where uv, pipx or a cleaning of caches may delete it. Stop "
        'the bot and move it: thidua --home "%(folder)s" relocate',
        folder=folder,
    ).unescape()


def describe_public_path() -> str:
    """Say what is wrong with a path in PUBLIC_URL."""
    t = get_translator()
    return t(
        "PUBLIC_URL has a path, but the page works only at the root of a host. Give it a host of "
        "its own: https://thidua.example.vn"
    )


def require_installation_folder() -> None:
    """Raise NoHome if nothing marks the home folder as the installation's."""
    from bot.system.refusals import NoHome

    if not is_chosen():
        raise NoHome(find_installation_folder())


@contextmanager
def open_migrated_database(
    config: Config, *, begin: bool = False, read_only: bool = False
) -> Iterator[Database]:
    """Open the database at the newest schema. Only `begin` creates a new file.

    With `read_only`, an older database stays unchanged and a migrated copy is read. Otherwise
    raises OlderVersionRunning if the migration would happen under a running server.
    """
    from bot.database import NEWEST

    with open_database(config, begin=begin) as database:
        if "" < database.read_revision() < NEWEST:
            from bot.backups.snapshot import open_with_newest_schema
            from bot.commands.startup_checks import migrate_unless_served

            if read_only:
                with open_with_newest_schema(database) as copy:
                    yield copy
                return
            migrate_unless_served(database, config.sqlite_path)
        database.upgrade()
        yield database
        if not read_only:
            from bot.backups.sign_outs import note_sign_outs_of_command

            note_sign_outs_of_command(config, database, read_time())


def open_database_for_reading() -> AbstractContextManager[Database]:
    """Open the database for a command that changes nothing and needs no other setting."""
    return open_migrated_database(load_config_or_exit(storage_only=True), read_only=True)


@contextmanager
def open_database(config: Config, *, begin: bool = False) -> Iterator[Database]:
    """Open the database with whatever schema it has. Only `begin` makes a new file."""
    from bot.database import Database
    from bot.system.refusals import NoDatabaseYet

    path = config.sqlite_path
    if path is not None and not path.exists():
        _refuse_second_database()
        if not begin:
            raise NoDatabaseYet(path)
        require_installation_folder()
        path.parent.mkdir(0o700, parents=True, exist_ok=True)
        t = get_translator()
        print_line(t("A new database: %(path)s", path=path), to=err)
    with closing(Database(config.database_url)) as database:
        if path is None and not database.read_revision():
            _refuse_second_database()
        yield database


def _refuse_second_database() -> None:
    from bot.system.refusals import DatabaseElsewhere

    if database_path := find_overlooked_database():
        raise DatabaseElsewhere(database_path, find_installation_folder())


@contextmanager
def show_progress(doing: str) -> Iterator[Callable[[int, int], None]]:
    """Show a progress bar during the block; yield its callback, which takes (done, total)."""
    from rich.progress import Progress

    with Progress(console=err) as bar:
        task = bar.add_task(doing, total=None)
        yield lambda done, whole: bar.update(task, completed=done, total=whole)


def print_line(line: str, *, to: Console = out) -> None:
    """Print a line verbatim, without markup or wrapping, so that scripts can read it."""
    to.print(str(line), markup=False, highlight=False, soft_wrap=True)


def print_warning(line: str) -> None:
    """Print a warning to standard error, where it spoils no script's input."""
    err.print(str(line), style="yellow", markup=False, highlight=False, soft_wrap=True)


@contextmanager
def exit_on_error() -> Iterator[None]:
    """Print an expected error from the block as a clear message, and exit with 1."""
    try:
        yield
    except Exception as error:
        lines, summary = _split_error(error)
        if not summary:
            raise
        for line in lines:
            print_line(line, to=err)
        err.print(f"[bold red]{escape(summary)}[/]", soft_wrap=True)
        raise typer.Exit(1) from None


def _split_error(error: Exception) -> tuple[list[str], str]:
    """Return an error's detail lines and its summary; both are empty for a bug."""
    from sqlalchemy.exc import SQLAlchemyError

    from bot.config import ConfigError
    from bot.system.refusals import FaultyFileError
    from models.criteria.refusals import NoCriteria
    from models.shared.refusals import Refusal

    t = get_translator()
    match error:
        case FaultyFileError():
            return error.lines, _word_outcome(error, t)
        case NoCriteria():
            return [], str(t("There is no adopted criteria table for %(year)s.", year=error.year))
        case Refusal():
            return [], error.describe(t).unescape()
        case LookupError() | OSError() | ConfigError():
            return [], _describe_error(error, t)
        case SQLAlchemyError():
            return [], _describe_database_error(error, t)
    return [], ""


def _describe_database_error(error: Exception, t: Translator) -> str:
    from bot.system.refusals import BusyDatabase

    if "database is locked" in str(error):
        return BusyDatabase().describe(t).unescape()
    kind = type(error).__name__
    return str(t("The database is unusable (%(kind)s): see thidua doctor.", kind=kind))


def _describe_error(error: Exception, t: Translator) -> str:
    """Translate the most common file errors, which the system reports only in English."""
    path = getattr(error, "filename", None)
    match error:
        case FileNotFoundError() if path:
            return t("%(path)s: there is no such file or folder.", path=path).unescape()
        case FileExistsError() if path:
            return t("%(path)s exists already, and is not written over.", path=path).unescape()
        case PermissionError() if path:
            return t("%(path)s: this user has no access to it.", path=path).unescape()
    return str(error)


def _word_outcome(error: FaultyFileError, t: Translator) -> str:
    from bot.system.refusals import UnsettledError

    if isinstance(error, UnsettledError):
        words = t(
            "Nothing was imported. Answer these questions by importing the file at a terminal, or "
            "send it to the criteria table in the chat."
        )
        return str(words)
    count = t.n(
        "%(count)s fault; nothing was imported.",
        "%(count)s faults; nothing was imported.",
        len(error.lines),
    )
    return str(count)
