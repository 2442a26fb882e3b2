"""`thidua relocate`: takes the data out of a folder that uv or pipx may delete."""

from pathlib import Path
from typing import Annotated

import typer

from bot.commands.terminal import (
    exit_on_error,
    get_translator,
    print_line,
    show_progress,
    warn_of_endangered_data,
)
from bot.settings.installation_folder import (
    choose_safe_home,
    find_default_installation_folder,
    find_installation_folder,
    is_lived_in,
    is_relocating,
)
from bot.system.tool_folders import is_tool_folder

relocation = typer.Typer()


@relocation.command()
def relocate(
    folder: Annotated[
        Path | None,
        typer.Argument(help="The new folder; if left out, one in which the data is found unasked."),
    ] = None,
) -> None:
    """Move .env, database, files, keys and backups to another folder. Stop the bot first."""
    source = find_installation_folder().resolve()
    t = get_translator()
    if folder is not None:
        target = folder.expanduser().resolve()
    else:
        target = choose_safe_home().resolve() if is_tool_folder(source) else source
    with exit_on_error():
        from bot.commands import folder_move
        from bot.system.refusals import NothingToRelocate

        if is_relocating(target) or (source != target and is_lived_in(source)):
            with show_progress(t("Copying")) as progress:
                folder_move.relocate_installation(source, target, progress)
        elif not is_lived_in(target):
            raise NothingToRelocate(source)
    print_line(t("The data is in %(folder)s.", folder=target).unescape())
    if find_default_installation_folder().resolve() != target:
        words = t('Name it from now on: thidua --home "%(folder)s" run', folder=target)
        print_line(words.unescape())
    warn_of_endangered_data()
