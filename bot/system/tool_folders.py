"""Recognises caches and the folders of uv and pipx, whose content is deleted without warning."""

import os
import sys
from pathlib import Path

_RECEIPTS = ("uv-receipt.toml", "pipx_metadata.json")
"""What these tools write into an environment that they manage."""
_CACHE_TAG = "CACHEDIR.TAG"
"""The file with which uv and pipx mark their caches (https://bford.info/cachedir/)."""


def find_own_tool_folder() -> Path | None:
    """Return the folder around the running environment, if that is a tool's or in a cache."""
    if sys.prefix == sys.base_prefix:
        return None
    environment = Path(sys.prefix)
    has_receipt = any(is_existing_path(environment / name) for name in _RECEIPTS)
    return environment.parent if has_receipt or _is_in_cache(environment.parent) else None


def list_tool_folders() -> list[Path]:
    """List the folders in which uv and pipx keep environments, the running one's first."""
    own = find_own_tool_folder()
    caches = [*_read_folders("UV_CACHE_DIR"), *(own.parents if own else ())]
    folders = [*([own] if own else []), *_read_folders("UV_TOOL_DIR")]
    for pipx_home in (
        *_read_folders("PIPX_HOME"),
        _find_user_folder() / ".local/pipx",
        _find_user_folder() / "pipx",
    ):
        folders += [pipx_home / "venvs", pipx_home / ".cache"]
    for base in _list_base_folders():
        caches += [base / "uv", base / "uv/cache"]
        folders += [base / "uv/tools", base / "uv/data/tools"]
        folders += [base / "pipx/venvs", base / "pipx/pipx/venvs"]
        folders += filter(_is_cache, [base / "pipx", base / "pipx/pipx/Cache"])
    for cache in filter(_is_cache, caches):  # the numbers change with uv's version
        folders += [*cache.glob("archive-v*"), *cache.glob("environments-v*/*")]
    return list(dict.fromkeys(folder.resolve() for folder in folders if is_existing_path(folder)))


def is_tool_folder(folder: Path) -> bool:
    """Tell whether a folder is, or lies in, a cache or a folder of uv or pipx."""
    folder = folder.resolve()
    return _is_in_cache(folder) or any(map(folder.is_relative_to, list_tool_folders()))


def locate_user_folder() -> Path:
    """Return the folder for the data of a program that a tool has installed."""
    if sys.platform == "win32":
        # Not AppData: the Microsoft Store's Python redirects it into a folder that goes with it.
        return _find_user_folder() / "thidua-data"
    if sys.platform == "darwin":
        return _find_user_folder() / "Library/Application Support/thidua"
    return (
        next(iter(_read_folders("XDG_DATA_HOME")), _find_user_folder() / ".local/share") / "thidua"
    )


def is_existing_path(path: Path) -> bool:
    """Tell whether a path exists; unlike `Path.exists`, say no where this user may not look."""
    return os.path.exists(path)  # noqa: PTH110


def _is_cache(folder: Path) -> bool:
    return is_existing_path(folder / _CACHE_TAG) or folder in (
        _find_user_folder() / ".cache",
        _find_user_folder() / "Library/Caches",
    )


def _is_in_cache(folder: Path) -> bool:
    return any(map(_is_cache, (folder, *folder.parents)))


def _list_base_folders() -> list[Path]:
    """List where programs keep a user's data and caches on Linux, macOS and Windows."""
    usual = (".local/share", ".cache", "Library/Application Support", "Library/Caches")
    named = _read_folders("XDG_DATA_HOME", "XDG_CACHE_HOME", "APPDATA", "LOCALAPPDATA")
    return [*named, *(_find_user_folder() / folder for folder in usual)]


def _read_folders(*variables: str) -> list[Path]:
    """Return the absolute paths that these environment variables hold."""
    paths = (Path(os.environ.get(name, "")) for name in variables)
    return [path for path in paths if path.is_absolute()]


def _find_user_folder() -> Path:
    """Return the user's folder. `Path.home` raises for a container's user who has none."""
    return Path(os.path.expanduser("~"))  # noqa: PTH111
