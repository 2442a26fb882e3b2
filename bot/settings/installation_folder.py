"""Finds an installation's folder, which holds its `.env`, its data and its keys.

A command may be run from anywhere. Unless a folder is named, it looks in the working folder, where
the released versions kept everything, and then where the program is installed. A program that uv or
pipx has installed uses the user's data folder instead, and still finds what earlier versions left
in those tools' folders.
"""

import os
import re
import sys
from pathlib import Path

from bot.system.tool_folders import (
    find_own_tool_folder,
    is_existing_path,
    is_tool_folder,
    list_tool_folders,
    locate_user_folder,
)
from handlers.documents.text_files import UTF_8, DecodedText, decode_text

HOME = "THIDUA_HOME"
DATABASE = "data/thidua.db"
RELOCATION_JOURNAL = "thidua-relocating.json"
TRACES = (".env", DATABASE, RELOCATION_JOURNAL)
"""The files by which an installation's folder is recognised."""
_LANGUAGES = ("vi", "en")
_LANGUAGE_LINE = re.compile(r"\s*(?:export\s+)?LANGUAGE\s*=[ \t]*(\S*)", re.IGNORECASE)
_SYSTEM_LOCALES = re.compile(r"(?:[a-z]{2,3}|c|posix)(?:[_.:@-].*)?")


def find_installation_folder() -> Path:
    """Return the installation's folder, against which relative paths in settings are resolved."""
    if given := os.environ.get(HOME):
        return Path(given).expanduser().resolve()
    return find_default_installation_folder()


def find_default_installation_folder() -> Path:
    """Return the installation's folder for a command that names none."""
    here = Path.cwd()
    if "DATABASE_URL" in os.environ:  # set up by its environment, as containers are
        return here
    candidates = [here, *_list_default_folders()]
    folder = next(filter(is_lived_in, candidates), None)
    return folder or next(iter(_list_left_with_tools()), candidates[-1])


def choose_safe_home() -> Path:
    """Return a folder that no tool deletes; if possible, one that is searched by default."""
    safe = [folder for folder in _list_default_folders() if not is_tool_folder(folder)]
    return safe[-1] if safe else locate_user_folder()


def list_endangered_folders() -> list[Path]:
    """List the folders of tools and caches that hold data: the one in use, and others found."""
    used = find_installation_folder().resolve()
    folders = [used] if is_lived_in(used) and is_tool_folder(used) else []
    return folders + [folder for folder in _list_left_with_tools() if folder != used]


def is_lived_in(folder: Path) -> bool:
    """Tell whether a folder holds an installation."""
    return any(is_existing_path(folder / trace) for trace in TRACES)


def is_in_installation(path: Path) -> bool:
    """Tell whether a path lies in the installation's folder, and so in each copy of that."""
    return Path(os.path.realpath(path)).is_relative_to(find_installation_folder().resolve())


def is_relocating(folder: Path) -> bool:
    """Tell whether a move into this folder has been begun and not finished."""
    return is_existing_path(folder / RELOCATION_JOURNAL)


def is_chosen() -> bool:
    """Say whether the home folder is evidently intended, so a database may be created there."""
    named = any(name in os.environ for name in (HOME, "DATABASE_URL", "TELEGRAM_TOKEN"))
    return (
        named
        or is_lived_in(find_installation_folder())
        or find_installation_folder() in _list_default_folders()
    )


def choose_empty_folder() -> None:
    """Make the working folder the installation's, if it is empty and nothing names another."""
    if not is_chosen() and not any(Path.cwd().iterdir()):
        os.environ[HOME] = str(Path.cwd())


def find_overlooked_database() -> Path | None:
    """Return a database in one of the usual places, unless the operator has named the place."""
    if HOME in os.environ or "DATABASE_URL" in os.environ:
        return None
    folders = (Path.cwd(), *_list_default_folders(), *_list_left_with_tools())
    return next(filter(is_existing_path, (folder / DATABASE for folder in folders)), None)


def decode_env_file(folder: Path) -> DecodedText | None:
    """Decode a folder's `.env`, which is empty if it cannot be opened; None if it is garbled."""
    try:
        content = (folder / ".env").read_bytes()
    except OSError:
        return DecodedText("", UTF_8)
    return decode_text(content)


def has_system_language() -> bool:
    """Say whether LANGUAGE holds the operating system's locales, such as `en_US:en` or `fr`."""
    value = os.environ.get("LANGUAGE", "").lower()
    return value not in _LANGUAGES and _SYSTEM_LOCALES.fullmatch(value) is not None


def read_language_setting(folder: Path | None = None) -> str:
    """Read LANGUAGE; empty if it is not set.

    The operating system's locales count only if `.env` names no language, and only if one of them
    is Vietnamese or English.
    """
    in_file = _read_env_file_language(folder or find_installation_folder())
    if not has_system_language():
        return os.environ.get("LANGUAGE", in_file)
    codes = re.findall(r"(?:^|:)([a-z]+)", os.environ["LANGUAGE"].lower())
    return in_file or next((code for code in codes if code in _LANGUAGES), "")


def _read_env_file_language(folder: Path) -> str:
    """Read LANGUAGE without loading the configuration, so that `--help` starts quickly."""
    decoded = decode_env_file(folder)
    lines = decoded.text.splitlines() if decoded else []
    values = [match[1] for match in map(_LANGUAGE_LINE.match, lines) if match]
    return values[-1].strip("'\"") if values else ""


def _list_default_folders() -> list[Path]:
    """List the default data folders of this program; a new installation uses the last one."""
    source = Path(__file__).parents[2]
    clone = [source] if (source / "pyproject.toml").is_file() else []
    if find_own_tool_folder():
        return clone or [locate_user_folder()]
    return clone if sys.prefix == sys.base_prefix else [Path(sys.prefix).parent, *clone]


def _list_left_with_tools() -> list[Path]:
    """List the folders of uv and pipx that hold earlier versions' data, if one runs this too.

    Those versions used the parent folder of their virtual environment. That of the running one
    comes first.
    """
    if (own := find_own_tool_folder()) is None:
        return []
    own = own.resolve()
    others = [
        folder
        for folder in list_tool_folders()
        if folder != own and is_existing_path(folder / DATABASE)
    ]
    return [own, *others] if is_lived_in(own) else others
