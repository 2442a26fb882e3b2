"""Finds the user's local, unsynced state folder, and judges whether what is put there will last."""

import os
import sys
import tempfile
from pathlib import Path
from typing import NamedTuple

from bot.system.tool_folders import is_existing_path

_MOUNTS = Path("/proc/self/mountinfo")
_PASSING_SYSTEMS = frozenset({"tmpfs", "ramfs", "overlay", "aufs", "fuse.fuse-overlayfs"})
"""File systems whose content ends with a reboot or with its container."""
_CONTAINER_SIGNS = (Path("/.dockerenv"), Path("/run/.containerenv"))


class _Mount(NamedTuple):
    root: Path
    is_passing: bool


def locate_state_folder() -> Path | None:
    """Return this program's folder in the user's state folder; None if the user has no home."""
    variables = ["XDG_STATE_HOME"]
    if sys.platform == "win32":
        variables.append("LOCALAPPDATA")  # unlike APPDATA, it does not roam
    for name in variables:
        if (named := Path(os.environ.get(name, ""))).is_absolute():
            return named / "thidua"

    home = Path(os.path.expanduser("~"))  # noqa: PTH111 - `Path.home` raises for a user without one
    return home / ".local/state/thidua" if home.is_absolute() and is_existing_path(home) else None


def lasts_as_long(folder: Path, other: Path) -> bool:
    """Tell whether a folder's content will outlive whatever the other's does, such as a reboot."""
    folder, other = (Path(os.path.realpath(path)) for path in (folder, other))
    temporary = Path(tempfile.gettempdir()).resolve()
    if folder.is_relative_to(temporary) and not other.is_relative_to(temporary):
        return False
    mount = _find_mount(folder)
    return mount is None or not mount.is_passing or mount == _find_mount(other)


def _find_mount(path: Path) -> _Mount | None:
    """Return the innermost mount around a path, and of two at one place the one on top."""
    around = [mount for mount in _list_mounts() if path.is_relative_to(mount.root)]
    return max(reversed(around), key=lambda mount: len(mount.root.parts), default=None)


def _list_mounts() -> list[_Mount]:
    """List Linux's mounts; none on other systems."""
    if not is_existing_path(_MOUNTS):
        return []
    is_in_container = any(map(is_existing_path, _CONTAINER_SIGNS))
    mounts = []
    for line in os.fsdecode(_MOUNTS.read_bytes()).splitlines():
        place, _, source = line.partition(" - ")
        root = Path(place.split(" ")[4].replace(r"\040", " "))
        is_containers_own = is_in_container and root == Path("/")
        mounts.append(_Mount(root, is_containers_own or source.split(" ")[0] in _PASSING_SYSTEMS))
    return mounts
