"""Brings the keys of open votes to where a starting process looks for them.

Each step can be killed at any line and repeated: a key is removed only after its copy is durable.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from bot.files.store import sync_folder, write_durably
from bot.key_places.key_files import (
    KINDS,
    NOTE,
    locate_note,
    locate_place,
    make_place,
    read_note,
    read_owner,
    shred_duplicate,
    write_note,
)
from bot.system.logs import log_error
from bot.system.tool_folders import is_existing_path

_SEAL_PATTERN = "[0-9a-f]" * 32


def follow_renamed_folder(keys_dir: Path) -> None:
    """Take over the keys that were made while KEYS_DIR had another path. A copy takes none."""
    for seal in _list_seals(keys_dir, NOTE):
        with _log_failure():
            for path in list_outside_files(keys_dir, seal):
                state = path.parent.parent
                is_elsewhere = path.parent != locate_place(state, keys_dir)
                if is_elsewhere and find_original(keys_dir, path) is None:
                    place = make_place(state, keys_dir)
                    path.replace(place / path.name)
                    sync_folder(place)


def move_keys_out(keys_dir: Path, state: Path) -> None:
    """Move the keys that lie in KEYS_DIR, as after an upgrade, into its place in a state folder."""
    for seal in _list_seals(keys_dir, "key"):
        with _log_failure():
            # One start by root must not take them out of the usual user's reach.
            if (keys_dir / f"{seal}.key").stat().st_uid == state.stat().st_uid:
                _move_vote_out(keys_dir, seal, state)


def _move_vote_out(keys_dir: Path, seal: str, state: Path) -> None:
    # A move that was killed is finished where it began, even if HOME has changed since.
    if moved := _list_own_files(keys_dir, seal):
        place = moved[0].parent
    else:
        place = locate_place(state, keys_dir)
        write_note(keys_dir, seal, state)
    for path in _list_files(keys_dir, seal):
        write_durably(place / path.name, path.read_bytes())
        shred_duplicate(path)


def move_keys_in(keys_dir: Path) -> None:
    """Move the keys from their place into KEYS_DIR, where the machines of PostgreSQL share them."""
    for seal in _list_seals(keys_dir, NOTE):
        with _log_failure():
            for path in _list_own_files(keys_dir, seal):
                write_durably(keys_dir / path.name, path.read_bytes())
                shred_duplicate(path)
            if is_existing_path(keys_dir / f"{seal}.key"):
                locate_note(keys_dir, seal).unlink()


def list_outside_files(keys_dir: Path, seal: str) -> list[Path]:
    """List a vote's key files in all places of its noted state folder. Raises OSError."""
    state = read_note(keys_dir, seal)
    places = sorted(state.iterdir()) if state else []
    return [path for place in places for path in _list_files(place, seal)]


def find_original(keys_dir: Path, key_file: Path) -> Path | None:
    """Return the other KEYS_DIR that still needs this key, and of which ours is thus a copy.

    Raises OSError if that cannot be told.
    """
    owner = read_owner(key_file.parent)
    try:
        locate_note(owner, key_file.stem).stat()
    except FileNotFoundError, NotADirectoryError:
        return None
    return None if owner.samefile(keys_dir) else owner  # one folder may have two paths


def _list_own_files(keys_dir: Path, seal: str) -> list[Path]:
    state = read_note(keys_dir, seal)
    return _list_files(locate_place(state, keys_dir), seal) if state else []


def _list_files(folder: Path, seal: str) -> list[Path]:
    return list(filter(is_existing_path, (folder / f"{seal}.{kind}" for kind in KINDS)))


def _list_seals(keys_dir: Path, ending: str) -> list[str]:
    return sorted(path.stem for path in keys_dir.glob(f"{_SEAL_PATTERN}.{ending}"))


@contextmanager
def _log_failure() -> Iterator[None]:
    """Go on with the next vote. The keys of this one stay where they are, and none is lost."""
    try:
        yield
    except OSError as error:
        log_error("keys", error)
