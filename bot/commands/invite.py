"""`thidua invite` makes codes; `thidua consent` confirms a request that nobody else answers."""

from pathlib import Path
from typing import Annotated

import typer

from bot.commands.terminal import (
    err,
    exit_on_error,
    get_translator,
    load_config_or_exit,
    open_migrated_database,
    print_line,
)
from models.people.rules.invitation_expiry import VALID_FOR, get_last_valid_day

inviting = typer.Typer()


@inviting.command()
def invite(
    clusters: Annotated[
        list[str] | None,
        typer.Argument(metavar="[CLUSTER]...", help="Codes of clusters; without any, all of them."),
    ] = None,
    *,
    unit: Annotated[str, typer.Option(help="Only this unit (part of its name).")] = "",
    heads: Annotated[
        bool, typer.Option("--heads", help="Only the unit that heads each cluster.")
    ] = False,
    everyone: Annotated[bool, typer.Option("--all", help="Also those who have joined.")] = False,
    new: Annotated[
        bool, typer.Option("--new", help="Only who has no code that is still good.")
    ] = False,
    end_earlier: Annotated[
        bool, typer.Option("--end-earlier", help="End the codes that these people have already.")
    ] = False,
    days: Annotated[
        int, typer.Option(min=1, max=90, help="How long the codes are good.")
    ] = VALID_FOR.days,
    output: Annotated[
        list[Path] | None,
        typer.Option(
            "--output",
            "-o",
            help="Write a new FILE instead of printing: .xlsx a list, .pdf slips with QR codes to "
            "be cut out, .txt messages to forward. May be repeated: all have the same codes. "
            "With {cluster} in its name: a file for each cluster.",
        ),
    ] = None,
) -> None:
    """Create invitation codes; each is shown once and is not stored.

    Codes that are out stay good, unless you end them. Of several codes for one person the first
    that is used counts.
    """
    from bot.commands.listening_address import use_listening_address  # keeps --help quick

    config = use_listening_address(load_config_or_exit())
    with exit_on_error(), open_migrated_database(config) as database:
        from bot.commands.invitation_codes import (
            InviteOptions,
            create_invitations,
            print_invitations,
        )

        asked = InviteOptions(
            clusters=clusters or [],
            heads=heads,
            joined=everyone,
            without_code=new,
            unit=unit,
            days=days,
            end_others=end_earlier,
        )
        made = create_invitations(database, config, asked, output or [])
    t = get_translator()
    if not output:
        print_invitations(made, config)
    if made:
        count = t.n(
            "%(count)s code, good once, until the end of %(day)s.",
            "%(count)s codes, each good once, until the end of %(day)s.",
            len(made),
            day=t.date(get_last_valid_day(made[0].until)),
        )
        print_line(count, to=err)
    else:
        print_line(
            t("Nobody is left to invite; with --all, those who have joined are, too."), to=err
        )


@inviting.command()
def consent(
    number: Annotated[
        int | None, typer.Argument(min=1, max=2**31 - 1, help="The request to confirm.")
    ] = None,
) -> None:
    """List the requests that wait for a unit or a second office, or confirm one.

    Ask the unit itself first, not the head. The unit is told that you confirmed it.
    """
    only_lists = number is None
    with (
        exit_on_error(),
        open_migrated_database(
            load_config_or_exit(storage_only=only_lists), read_only=only_lists
        ) as database,
    ):
        from bot.commands.seat_consent import confirm_or_list

        t = get_translator()
        run = database.read if only_lists else database.do
        for line in run(lambda session: confirm_or_list(session, number, t)):
            print_line(line)
