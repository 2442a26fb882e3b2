"""The sections into which `thidua --help` sorts the commands."""

from typing import NamedTuple


class Section(NamedTuple):
    """A heading, which is translated like any `help=`, and the names of the commands below it."""

    help: str
    commands: tuple[str, ...]


SECTIONS = (
    Section(help="Getting started", commands=("demo", "run", "admin")),
    Section(
        help="Clusters and people", commands=("cluster", "criteria", "invite", "consent", "person")
    ),
    Section(help="Checks", commands=("status", "doctor", "record")),
    Section(
        help="Backups and storage",
        commands=("backup", "restore", "relocate", "move", "migrate", "files"),
    ),
    Section(help="Servers and development", commands=("settings", "show", "playground")),
)
