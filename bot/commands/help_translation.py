"""Arranges the command line's help, and translates it into the language that LANGUAGE names."""

from collections.abc import Iterator
from typing import TYPE_CHECKING, Any

import typer
from typer.core import TyperGroup

from bot.commands.help_sections import SECTIONS
from bot.settings.installation_folder import read_language_setting

if TYPE_CHECKING:
    from handlers.toolkit.i18n import Translator

HELP_OPTIONS = ["--help", "-h"]


class Commands(TyperGroup):
    """The root command group, with its help in the operator's language."""

    def main(self, *args: Any, **options: Any) -> Any:
        """Translate the help if LANGUAGE is Vietnamese, then run the command line."""
        _sort_into_sections(self)
        for part in _list_parts(self):
            if getattr(part, "is_flag", False):
                part.metavar = ""  # Typer would show `<bool>`, as if the flag took a value
        if read_language_setting().lower().startswith("vi"):
            from handlers.toolkit.i18n import translator

            t = translator("vi")
            _name_the_parts(t)
            _translate(self, t)
        return super().main(*args, **options)


def _sort_into_sections(group: Any) -> None:
    """Give each command its heading and its place. One without a section comes first."""
    for section in SECTIONS:
        for name in section.commands:
            command = group.commands.pop(name)
            command.rich_help_panel = section.help
            group.commands[name] = command


def _list_parts(command: Any) -> Iterator[Any]:
    """Yield a command and its options, and those of its subcommands."""
    context = typer.Context(command, help_option_names=HELP_OPTIONS)
    yield from (command, *command.params, command.get_help_option(context))
    for subcommand in getattr(command, "commands", {}).values():
        yield from _list_parts(subcommand)


def _translate(command: Any, t: Translator) -> None:
    """Translate the help of a command, its options and its subcommands."""
    given = {
        "help": t("Show this message and exit."),
        "install_completion": t("Install completion for the current shell."),
        "show_completion": t("Show completion for the current shell, to copy it."),
    }
    for part in _list_parts(command):
        if part.help:
            part.help = str(given.get(part.name) or t(part.help))
    for subcommand in command.commands.values():
        if subcommand.rich_help_panel:
            subcommand.rich_help_panel = str(t(subcommand.rich_help_panel))


def _name_the_parts(t: Translator) -> None:
    """Translate the headings and labels that Typer adds to the help."""
    from typer import rich_utils  # late: it loads Markdown and syntax highlighting

    for name, text in {
        "ARGUMENTS_PANEL_TITLE": t("Arguments"),
        "OPTIONS_PANEL_TITLE": t("Options"),
        "COMMANDS_PANEL_TITLE": t("Commands"),
        "ERRORS_PANEL_TITLE": t("Error"),
        "DEFAULT_STRING": t("[default: {}]"),
        "REQUIRED_LONG_STRING": t("[required]"),
    }.items():
        setattr(rich_utils, name, str(text))
