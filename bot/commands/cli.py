"""The command line: `thidua`, also run as `python -m bot`.

Commands import their dependencies when they run, so that the help appears at once.
"""

import os
from datetime import timedelta
from enum import StrEnum
from functools import partial
from pathlib import Path
from typing import Annotated

import typer

from bot import __version__
from bot.commands.admin import administering, print_first_link, print_start_code
from bot.commands.backup import backups
from bot.commands.help_translation import HELP_OPTIONS, Commands
from bot.commands.import_export import clusters, criteria
from bot.commands.invite import inviting
from bot.commands.people import people
from bot.commands.record import record
from bot.commands.relocate import relocation
from bot.commands.terminal import (
    choose_bot_language,
    err,
    exit_on_error,
    get_translator,
    load_config_or_exit,
    open_database,
    open_migrated_database,
    out,
    print_line,
    require_installation_folder,
)
from bot.settings.installation_folder import HOME, choose_empty_folder
from bot.system.garbage_collector import pause_collector

app = typer.Typer(
    cls=Commands,
    context_settings={"help_option_names": HELP_OPTIONS},
    no_args_is_help=True,
    rich_markup_mode="markdown",
    help="Thi Đua Bot: the chat bot that runs an emulation cluster's year.\n\n"
    "Try it without a token: `thidua demo`. Use it: `thidua run`, and open the link that it "
    "prints. Without a browser: `thidua cluster import FILE`, `thidua criteria import FILE "
    "--cluster CODE --adopt`, `thidua invite CODE`.",
)
app.add_typer(clusters, name="cluster")
app.add_typer(criteria, name="criteria")
files = typer.Typer(
    no_args_is_help=True, help="Measure or clean up the files that people have sent."
)
app.add_typer(files, name="files")
app.add_typer(record, name="record")
app.add_typer(inviting)
app.add_typer(people)
app.add_typer(administering)
app.add_typer(backups)
app.add_typer(relocation)

Port = Annotated[int, typer.Option(help="The port on 127.0.0.1.", envvar="PORT")]


class ServerFile(StrEnum):
    """The files in `docs` that are also shipped in the wheel."""

    UNIT = "thidua.service"
    CADDY = "Caddyfile"
    OFFICE_CADDY = "office.Caddyfile"
    NGINX = "nginx.conf"
    GUIDE = "operations.md"


class TourLanguage(StrEnum):
    """The languages of the demo's tour."""

    VIETNAMESE = "vi"
    ENGLISH = "en"


def _say_version(wanted: bool) -> None:
    if wanted:
        print_line(f"thidua {__version__}")
        raise typer.Exit


@app.callback()
def apply_global_options(
    *,
    home: Annotated[
        Path | None,
        typer.Option(
            envvar=HOME,
            help="The folder with .env and data; else the working folder, or the program's own.",
        ),
    ] = None,
    _version: Annotated[
        bool,
        typer.Option("--version", help="Show the version.", callback=_say_version, is_eager=True),
    ] = False,
) -> None:
    """What holds for every command."""
    if home is not None:
        os.environ[HOME] = str(home.expanduser().resolve())


@app.command()
def demo(
    port: Port = 8080,
    *,
    keep: Annotated[
        Path | None, typer.Option(help="Keep the demo's database in this file.")
    ] = None,
    text: Annotated[
        bool, typer.Option("--text", help="Play the tour in this terminal, without a browser.")
    ] = False,
    empty: Annotated[
        bool, typer.Option("--empty", help="Start a cluster of your own in imitated chats.")
    ] = False,
    language: Annotated[
        TourLanguage | None,
        typer.Option(help="The language of --text or --empty; otherwise LANGUAGE."),
    ] = None,
) -> None:
    """Take a tour of the real bot: a reminder, a score sheet and a vote. It needs no token."""
    from bot.commands.startup_checks import require_free_port
    from bot.system.event_loop import run_server
    from bot.system.logs import set_up

    if keep or language or empty:  # the plain demo shows its page before any texts are loaded
        t = get_translator()
        if text and keep:
            raise typer.BadParameter(t("--text keeps nothing."), param_hint="--keep")
        if empty and (text or keep):
            problem = t("It goes with neither --text nor --keep.")
            raise typer.BadParameter(problem, param_hint="--empty")
        if language and not (text or empty):
            problem = t("Add --text, or choose the language in the browser.")
            raise typer.BadParameter(problem, param_hint="--language")

    set_up("WARNING")
    with exit_on_error():
        from bot.demo.startup import run_demo, run_text_demo

        if text:
            run_server(run_text_demo(language or get_translator().locale, print_line))
            return
        require_free_port(f"127.0.0.1:{port}", "--port")
        if empty:
            from bot.demo.own_cluster import run_empty_demo

            run_server(run_empty_demo(port, str(language or choose_bot_language()), out))
        else:
            run_server(run_demo(port, keep, out))


@app.command("run")
def run_bot(
    webhook: Annotated[
        str | None, typer.Option(help="Receive at this public HTTPS address instead of polling.")
    ] = None,
    *,
    adopt_folders: Annotated[
        bool,
        typer.Option(
            "--adopt-folders", help="Go on with this FILES_DIR and KEYS_DIR: the old ones are lost."
        ),
    ] = False,
) -> None:
    """Start the bot: the web app, and Zalo and Telegram if they are connected."""
    from bot.system.event_loop import run_server

    choose_empty_folder()
    config = load_config_or_exit(uses_proxy=True)
    with exit_on_error():
        from bot.commands.listening_address import note_listening_address
        from bot.commands.startup_checks import (
            lock_sqlite_file,
            require_free_port,
            require_usable_webhook_url,
        )
        from bot.system.refusals import PortTaken

        t = get_translator()
        if not (config.telegram_token or config.web_listen):
            nobody = t(
                "TELEGRAM_TOKEN is not set, and WEB_LISTEN is empty: nobody could come in. Leave "
                "WEB_LISTEN out to serve the page, get a token from @BotFather, or try thidua demo."
            )
            print_line(nobody, to=err)
            raise typer.Exit(2)
        if webhook:
            require_usable_webhook_url(webhook, config.telegram_api_url)
            require_free_port(config.webhook_listen, "WEBHOOK_LISTEN")
        try:
            if config.web_listen:
                require_free_port(config.web_listen, "WEB_LISTEN")
        except PortTaken as taken:
            if config.telegram_token is None:
                raise
            print_line(taken.describe(t), to=err)  # people still come by Telegram
        if config.sqlite_path and not config.sqlite_path.exists():
            require_installation_folder()
        with lock_sqlite_file(config.sqlite_path):
            with pause_collector():
                with open_database(config, begin=True) as database:
                    from bot.commands.key_checks import prepare_keys

                    database.upgrade()
                    prepare_keys(config, database, adopt=adopt_folders)
                from bot.admin.welcome import Welcome
                from bot.commands.multi_process_checks import join_installation
                from bot.serving.serve import serve_until_stopped
                from bot.telegram.interface import TokenUnknownError
            welcome = Welcome(partial(print_first_link, config), partial(print_start_code, config))
            try:
                with join_installation(config, adopt=adopt_folders), note_listening_address(config):
                    run_server(serve_until_stopped(config, webhook, welcome))
            except TokenUnknownError:
                unknown = t(
                    "Telegram does not know this TELEGRAM_TOKEN. Copy it again from @BotFather "
                    "into .env; it looks like 123456:ABC…"
                )
                print_line(unknown, to=err)
                raise typer.Exit(2) from None


@app.command()
def playground(port: Port = 8081) -> None:
    """Run a local imitation of Telegram; a bot reaches it with TELEGRAM_API_URL."""
    from bot.commands.startup_checks import require_free_port
    from bot.system.event_loop import run_server

    with exit_on_error():
        require_free_port(f"127.0.0.1:{port}", "--port")
        from bot.demo.startup import run_playground

        run_server(run_playground(port, choose_bot_language(), out))


@app.command()
def migrate() -> None:
    """Upgrade the database to the newest schema."""
    t = get_translator()
    with (
        exit_on_error(),
        out.status(str(t("Migrating…"))),
        open_migrated_database(load_config_or_exit(), begin=True),
    ):
        pass
    print_line(t("The schema is the newest."))


@app.command()
def settings() -> None:
    """Print every setting with its default and its explanation, as the start of a .env."""
    typer.echo((Path(__file__).parents[2] / ".env.example").read_text("utf-8"), nl=False)


@app.command()
def show(name: Annotated[ServerFile, typer.Argument(help="The file to print.")]) -> None:
    """Print the systemd unit, a proxy's configuration, or the operator's guide."""
    typer.echo((Path(__file__).parents[2] / "docs" / name).read_text("utf-8"), nl=False)


@app.command()
def doctor() -> None:
    """Check configuration, database, token, clock and disk; show how to fix each problem."""
    import asyncio

    from bot.commands.doctor import run_checks

    good = True
    for finding in asyncio.run(run_checks()):
        good = good and finding.good
        sign = "[green]✓[/]" if finding.good else "[red]✗[/]"
        out.print(f"{'[yellow]![/]' if finding.is_open else sign} {finding.what}: ", end="")
        out.print(finding.said, markup=False)
        if (finding.is_open or not finding.good) and finding.mend:
            out.print(f"    → {finding.mend}", markup=False)
    raise typer.Exit(0 if good else 1)


@files.command("sweep")
def sweep_files(
    days: Annotated[int, typer.Option(min=1, help="Spare what was sent in the last days.")] = 2,
) -> None:
    """Delete uploaded files that nothing uses."""
    with exit_on_error(), open_migrated_database(config := load_config_or_exit()) as database:
        from bot.files.store import Store
        from bot.timing.clock import read_system_clock
        from models.schema import list_known_files

        known = database.read(list_known_files)
        now = read_system_clock()
        swept = Store(config.files_dir).sweep(known, now - timedelta(days=days))
    t = get_translator()
    print_line(t("%(count)s files deleted.", count=swept))


@files.command("report")
def report_files() -> None:
    """Show the disk space that each cluster and year uses, and how much is free."""
    config = load_config_or_exit(storage_only=True)
    with exit_on_error(), open_migrated_database(config, read_only=True) as database:
        from bot.commands.disk_report import write_disk_report

        for line in write_disk_report(database, config, get_translator()):
            print_line(line)
