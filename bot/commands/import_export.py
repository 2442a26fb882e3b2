"""`thidua cluster` and `thidua criteria`: import and export clusters and criteria tables."""

import sys
from collections.abc import Callable, Mapping, Sequence
from datetime import datetime
from enum import StrEnum
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Any

import typer

from bot.commands import terminal
from bot.commands.terminal import (
    exit_on_error,
    load_config_or_exit,
    open_database_for_reading,
    open_migrated_database,
    print_line,
    read_time,
    show_progress,
)
from models.shared.dates import get_local_date

if TYPE_CHECKING:
    from bot.database import Database
    from models.criteria.tables import CriteriaSet


class Format(StrEnum):
    """The file format of an exported document."""

    YAML = "yaml"
    XLSX = "xlsx"


clusters = typer.Typer(
    no_args_is_help=True, help="Import or export clusters with their units and people."
)
criteria = typer.Typer(no_args_is_help=True, help="Check, import, adopt or export criteria tables.")
Cluster = Annotated[str, typer.Option("--cluster", help="The cluster's code.")]
Year = Annotated[int | None, typer.Option(help="The year; this year if left out.")]
TableYear = Annotated[
    int | None, typer.Option(help="The year; the one that the cluster works on if left out.")
]
FileYear = Annotated[
    int | None, typer.Option(min=2000, max=2100, help="The table's year, whichever the file names.")
]
Form = Annotated[
    Format | None, typer.Option("--format", help="YAML, or an Excel workbook; by FILE if left out.")
]
Output = Annotated[
    Path | None, typer.Option("--output", "-o", help="Write FILE instead of printing; it is new.")
]
Document = Annotated[
    Path, typer.Argument(help="YAML, Excel (.xlsx, .xls), Word (.docx, .doc), PDF, CSV or text.")
]
Template = Annotated[Path, typer.Argument(help="The file to make: .xlsx or .yaml.")]
Make = Callable[[Mapping[str, Any]], bytes]


def _give(data: Mapping[str, Any], form: Format | None, output: Path | None, make: Make) -> None:
    """Print a document as YAML, or write it into a new file."""
    from bot.files.import_export import is_workbook, to_yaml

    chosen = form or (Format.XLSX if output and is_workbook(output) else Format.YAML)
    if output is None and chosen is Format.XLSX:
        raise OSError("A workbook cannot be printed: give --output FILE.xlsx")
    content = make(data) if chosen is Format.XLSX else to_yaml(data)
    if output is None:
        typer.echo(content.decode(), nl=False)
    else:
        _write(output, content)


def _write(path: Path, content: bytes) -> None:
    """Write a new file and print its path. Raises OSError if it exists."""
    with path.open("xb") as file:
        file.write(content)
    t = terminal.get_translator()
    print_line(t("%(path)s: written", path=path).unescape())


@clusters.command("import")
def import_cluster_files(
    paths: Annotated[
        list[Path], typer.Argument(help="YAML files or workbooks (.xlsx), or folders of them.")
    ],
    *,
    yes: Annotated[bool, typer.Option("--yes", "-y", help="Do not ask before seats end.")] = False,
    check: Annotated[
        bool, typer.Option("--check", help="Say what would change; change nothing.")
    ] = False,
    same_people: Annotated[
        bool,
        typer.Option(
            "--same-people", help="Names that changed a little in the same seat were corrected."
        ),
    ] = False,
    same_units: Annotated[
        bool,
        typer.Option("--same-units", help="Units that another cluster has, too, are the same."),
    ] = False,
) -> None:
    """Create or update clusters from files; a file with errors changes nothing.

    Who comes, moves and ends is said first. Who is taken out of a file speaks no longer: from now
    on or, in next year's file, from new year on. What is not certain is asked: whether a name
    was corrected or somebody else has come, and whether a code means another cluster's unit.
    """
    config = load_config_or_exit()
    now = read_time()
    with exit_on_error():
        from bot.commands.cluster_import import Take, read_again_if_stored
        from bot.files.import_export import (
            expand_document_paths,
            make_roster_defaults,
            read_cluster,
        )
        from handlers.toolkit.i18n import translator

        files = expand_document_paths(paths)
        t = terminal.get_translator()
        file_language = translator(config.language)
        defaults = make_roster_defaults(file_language, get_local_date(now))
        read = list[dict[str, Any]]()
        with show_progress(t("Checking")) as told_to:
            for path in files:
                told_to(len(read), len(files))
                read.append(read_cluster(path, file_language, defaults))

        with open_migrated_database(config, begin=True, read_only=check) as database:
            read = [
                read_again_if_stored(database, path, data, file_language, defaults)
                for path, data in zip(files, read, strict=True)
            ]
            take = Take(yes=yes, check=check, same_people=same_people, same_units=same_units)
            take.import_files(database, read, now)


@clusters.command("export")
def export_cluster_file(
    code: Annotated[str, typer.Argument(help="The cluster's code.")],
    year: Year = None,
    form: Form = None,
    output: Output = None,
) -> None:
    """Print a cluster as YAML, or write it into a file, the way it would be imported."""
    with exit_on_error(), open_database_for_reading() as database:
        from bot.files.import_export import choose_year, export_roster_data
        from handlers.people.roster_workbook import build_roster_workbook

        today = get_local_date(read_time())
        chosen = database.read(lambda session: choose_year(session, code, year, today))
        data = database.read(lambda session: export_roster_data(session, code, chosen))
        _give(data, form, output, build_roster_workbook)


@clusters.command("template")
def write_cluster_template(path: Template) -> None:
    """Make a file to start a cluster from: a sample, with instructions."""
    language = load_config_or_exit(storage_only=True).language
    with exit_on_error():
        from bot.files.import_export import is_workbook
        from bot.files.templates import make_cluster_template

        _write(path, make_cluster_template(language, as_workbook=is_workbook(path)))


@criteria.command("check")
def check_criteria_file(path: Document, year: FileYear = None) -> None:
    """Check a criteria table: every fault at once, each with its line or cell and what to do.

    Of a table of the cluster's own shape it says what is still to be settled.
    """
    config = load_config_or_exit(storage_only=True)
    today = get_local_date(read_time())
    with exit_on_error():
        from bot.files.criteria_conversion import report_import
        from bot.files.import_export import read_criteria
        from handlers.toolkit.i18n import translator
        from models.criteria.rules.editing.settings import move_to_year

        t = translator(config.language)
        data = read_criteria(path, t, today, year=year)
        if year:
            data = move_to_year(data, year)
    for line in report_import(data, t):
        print_line(line)
    print_line(f"{path}: no fault; {data['title_vi']}")


@criteria.command("import")
def import_criteria_file(
    path: Document,
    cluster: Cluster,
    *,
    adopt: Annotated[
        bool, typer.Option(help="The members have adopted it: periods opened from now on use it.")
    ] = False,
    year: FileYear = None,
) -> None:
    """Add a criteria table as the next version of a cluster's year.

    The file may be the cluster's own table in Word, Excel, PDF or text; doubts are asked.
    """
    config = load_config_or_exit()
    now = read_time()
    with exit_on_error():
        from bot.files.criteria_conversion import report_import
        from bot.files.import_export import (
            choose_criteria_year,
            import_criteria,
            load_closing_year,
            load_latest_criteria,
            read_criteria,
        )
        from handlers.toolkit.i18n import translator
        from models.criteria.rules.editing.settings import move_to_year

        t = translator(config.language)
        today = get_local_date(now)
        ask = _ask_choice if sys.stdin.isatty() else None
        with open_migrated_database(config) as database:
            chosen = database.do(
                lambda session: choose_criteria_year(session, cluster, year, today)
            )
            before = database.do(lambda session: load_latest_criteria(session, cluster, chosen))
            closing = database.do(lambda session: load_closing_year(session, cluster, today))
            data = read_criteria(path, t, today, before, ask, chosen, None if year else closing)
            if year:
                data = move_to_year(data, year)
            row = database.do(
                lambda session: import_criteria(session, cluster, data, now, adopted=False)
            )
            for line in report_import(data, t):
                print_line(line)
            if adopt:
                row = _adopt_table(database, row.id, now, config.language)
    _say_version(cluster, row)


def _ask_choice(question: str, answers: Sequence[str]) -> int:
    """Ask a multiple-choice question at the terminal; return the answer's index."""
    print_line(question)
    for at, answer in enumerate(answers, 1):
        print_line(f"  {at}. {answer}")
    chosen = 0
    while not 1 <= chosen <= len(answers):
        chosen = typer.prompt(f"1-{len(answers)}", type=int)
    return chosen - 1


@criteria.command("adopt")
def adopt_criteria_table(cluster: Cluster, year: TableYear = None) -> None:
    """Mark the year's newest table as adopted: periods opened from now on use it."""
    config = load_config_or_exit()
    now = read_time()
    with exit_on_error(), open_migrated_database(config) as database:
        from bot.files.import_export import choose_criteria_year, load_newest_criteria

        chosen = database.do(
            lambda session: choose_criteria_year(session, cluster, year, get_local_date(now))
        )
        newest = database.read(lambda session: load_newest_criteria(session, cluster, chosen))
        row = _adopt_table(database, newest.id, now, config.language)
    _say_version(cluster, row)


def _adopt_table(database: Database, set_id: int, now: datetime, language: str) -> CriteriaSet:
    """Adopt a version, and name the items that lose their targets, outside bodies or links."""
    from bot.files.import_export import adopt_criteria
    from handlers.criteria.unmatched_view import warn_of_unmatched
    from handlers.toolkit.i18n import translator

    row, dropped = database.do(lambda session: adopt_criteria(session, set_id, now))
    for warning in warn_of_unmatched(dropped, translator(language)):
        print_line(warning.striptags())
    return row


@criteria.command("export")
def export_criteria_file(
    cluster: Cluster, year: TableYear = None, form: Form = None, output: Output = None
) -> None:
    """Print the year's adopted table as YAML, or write it into a file."""
    with exit_on_error(), open_database_for_reading() as database:
        from bot.files.import_export import choose_criteria_year, export_criteria_data
        from handlers.criteria.criteria_workbook import write_criteria_workbook

        today = get_local_date(read_time())
        chosen = database.read(lambda session: choose_criteria_year(session, cluster, year, today))
        data = database.read(lambda session: export_criteria_data(session, cluster, chosen))
        _give(data, form, output, write_criteria_workbook)


@criteria.command("template")
def write_criteria_template(path: Template, year: FileYear = None) -> None:
    """Make a file to start a criteria table from: a sample, with instructions."""
    language = load_config_or_exit(storage_only=True).language
    with exit_on_error():
        from bot.files.import_export import is_workbook
        from bot.files.templates import make_criteria_template

        year = year or get_local_date(read_time()).year
        _write(path, make_criteria_template(language, year, as_workbook=is_workbook(path)))


@criteria.command("copy")
def copy_criteria_table(
    cluster: Cluster,
    from_year: Annotated[int, typer.Argument()],
    to_year: Annotated[int, typer.Argument()],
) -> None:
    """Start a year's table from another year's, as a draft."""
    config = load_config_or_exit()
    now = read_time()
    with exit_on_error(), open_migrated_database(config) as database:
        from bot.files.cluster_lookup import load_cluster_by_code
        from models.criteria.actions import copy_year

        row = database.do(
            lambda session: copy_year(
                session, load_cluster_by_code(session, cluster).id, from_year, to_year, now
            )
        )
    _say_version(cluster, row)


def _say_version(cluster: str, row: CriteriaSet) -> None:
    print_line(f"{cluster} {row.year}: version {row.version}, {row.state.value}")
