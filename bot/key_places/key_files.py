"""The files of a vote's keys, in KEYS_DIR or in a place outside the installation's folder.

A *place* is a folder in a user's state folder, named after the path of one KEYS_DIR. For each vote
whose keys are in a place, KEYS_DIR has a note that names the state folder. So another user, or the
same one with another HOME, still finds them, while a copy of KEYS_DIR leads to an empty place.
"""

import hashlib
import os
import secrets
from pathlib import Path

from bot.files.store import write_durably

KINDS = ("veil", "key")
"""The endings of a vote's two key files."""
NOTE = "place"
"""The ending of its note."""
KEY_BYTES = 32
PRIVATE = 0o700
_OWNER = "keys-dir"


def locate_place(state: Path, keys_dir: Path) -> Path:
    """Return the place of a KEYS_DIR in a state folder."""
    return state / hashlib.sha256(os.fsencode(keys_dir.resolve())).hexdigest()[:16]


def make_place(state: Path, keys_dir: Path) -> Path:
    """Create the place of a KEYS_DIR, with a file that names its owner, and return it."""
    place = locate_place(state, keys_dir)
    state.mkdir(PRIVATE, parents=True, exist_ok=True)
    place.mkdir(PRIVATE, exist_ok=True)
    write_durably(place / _OWNER, os.fsencode(keys_dir.resolve()))
    return place


def read_owner(place: Path) -> Path:
    """Return the KEYS_DIR to which a place belongs. Raises OSError."""
    return Path(os.fsdecode((place / _OWNER).read_bytes()))


def locate_note(keys_dir: Path, seal: str) -> Path:
    """Return the file that says in which state folder a vote's keys are."""
    return keys_dir / f"{seal}.{NOTE}"


def write_note(keys_dir: Path, seal: str, state: Path) -> None:
    """Note that a vote's keys are in this state folder."""
    write_durably(locate_note(keys_dir, seal), os.fsencode(state))


def read_note(keys_dir: Path, seal: str) -> Path | None:
    """Return the state folder that is noted for a vote; None without a note. Raises OSError."""
    try:
        return Path(os.fsdecode(locate_note(keys_dir, seal).read_bytes()))
    except FileNotFoundError:
        return None


def shred(path: Path) -> None:
    """Overwrite a key file and delete it, so that a plain disk keeps nothing of the key."""
    try:
        with path.open("r+b") as file:
            file.write(os.urandom(KEY_BYTES))
            file.flush()
            os.fsync(file.fileno())
        path.unlink()
    except FileNotFoundError:
        return


def shred_duplicate(path: Path) -> None:
    """Shred a key file that has been copied, leaving no overwritten file under its name.

    After a kill, the key store's sweep takes the hidden file for a half-written one.
    """
    hidden = path.with_name(f".{secrets.token_hex(4)}")
    path.replace(hidden)
    shred(hidden)
