"""`thidua record`: export a year's record, and verify an exported one."""

from pathlib import Path
from typing import Annotated

import typer

from bot.commands.terminal import (
    err,
    exit_on_error,
    get_translator,
    open_database_for_reading,
    print_line,
    read_time,
)
from bot.settings.installation_folder import read_language_setting

_VERDICTS = {
    0: "The record is valid. In the Vietnamese report, lines that begin with CHÚ Ý are warnings.",
    1: "The record is NOT valid, or lacks what you asked for. The Vietnamese report says why.",
    2: "The file or an argument cannot be read. The Vietnamese report says why.",
}
"""The verifier's exit status -> its meaning for a reader of English."""
_NO_CHECKPOINT = "Without --checkpoint, a shortened or rewritten record would pass too."

record = typer.Typer(no_args_is_help=True, help="Export or verify the record of a cluster's year.")


@record.command("export")
def record_export(
    cluster: Annotated[str, typer.Argument(help="The cluster's code.")],
    year: Annotated[int, typer.Argument(help="The emulation year.")],
    output: Annotated[
        Path | None, typer.Option("--output", "-o", help="The file to write; it is new.")
    ] = None,
) -> None:
    """Write a year's record into a file, with the program that checks it beside it."""
    with exit_on_error():
        from bot.files.cluster_lookup import load_cluster_by_code
        from handlers.record.record import read_verifier_source, serialize_export
        from handlers.record.record_view import VERIFIER, name_export
        from models.record.rules import SHORT
        from models.voting.queries.outcome.record import export_record

        with open_database_for_reading() as database:
            content = database.read(
                lambda session: export_record(
                    session, load_cluster_by_code(session, cluster), year, read_time()
                )
            )
        path = output or Path(name_export(cluster, year))
        with path.open("xb") as file:
            file.write(serialize_export(content))
        beside = path.with_name(VERIFIER)
        beside.write_bytes(read_verifier_source())
    count = len(content["entries"])
    head = content["head"][:SHORT]
    mark = f" --checkpoint {count}:{head}" if count else ""
    t = get_translator()
    command = f"python {beside} verify {path}{mark}"
    print_line(t("%(path)s: %(count)s entries", path=path, count=count).unescape())
    print_line(t("To check it, with nothing but Python: %(command)s", command=command).unescape())


@record.command("verify")
def record_verify(
    path: Annotated[Path, typer.Argument(help="An exported record.")],
    *,
    checkpoint: Annotated[
        list[str] | None, typer.Option(help="NUMBER:HASH, as posted in the group.")
    ] = None,
    fingerprint: Annotated[
        list[str] | None, typer.Option(help="UNIT:HASH, as an envelope's receipt shows it.")
    ] = None,
) -> None:
    """Verify an exported record. Exits with 0 if it is valid, 1 if not, and 2 if unreadable."""
    from bot import verify

    words = ["verify", str(path)]
    for name, given in (("--checkpoint", checkpoint), ("--fingerprint", fingerprint)):
        words += [f"{name}={mark}" for mark in given or ()]
    status = verify.main(words)
    if read_language_setting() == "en":
        # The standalone verifier has no catalogue, and scripts read its report on standard output.
        print_line(_VERDICTS[status], to=err)
        if status == 0 and not checkpoint:
            print_line(_NO_CHECKPOINT, to=err)
    raise typer.Exit(status)
