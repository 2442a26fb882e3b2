"""Prepares the keys of secret votes for a start, and finds those that are out of reach."""

from pathlib import Path

from sqlmodel import Session, select

from bot.commands.terminal import get_translator, print_warning
from bot.config import Config
from bot.database import Database
from bot.key_places.choice import choose_state_folder
from bot.key_places.key_files import locate_place, read_note
from bot.key_places.moving import (
    find_original,
    follow_renamed_folder,
    list_outside_files,
    move_keys_out,
)
from bot.system.refusals import KeyMissing, KeyOfOriginal, KeyOfOtherUser
from bot.system.tool_folders import is_existing_path
from models.shared.refusals import Refusal
from models.voting.queries.running.interruptions import NEEDS_KEY
from models.voting.tables import Motion


def prepare_keys(config: Config, database: Database, *, adopt: bool) -> None:
    """Put the keys where this process will look for them, and warn of those that it lacks.

    Raises KeyOfOtherUser unless `adopt` is set, because the operator can mend that at once.
    """
    follow_renamed_folder(config.keys_dir)
    for fault in database.read(lambda session: list_key_faults(session, config.keys_dir)):
        if isinstance(fault, KeyOfOtherUser) and not adopt:
            raise fault
        print_warning(fault.describe(get_translator()).unescape())
    if state := choose_state_folder(config):
        move_keys_out(config.keys_dir, state)


def list_open_seals(session: Session) -> list[str]:
    """List the seals of the votes that need their keys."""
    return list(session.exec(select(Motion.seal).where(NEEDS_KEY)))


def list_key_faults(session: Session, keys_dir: Path) -> list[Refusal]:
    """List why keys of open votes that were put outside KEYS_DIR cannot be used; each once."""
    faults: list[Refusal] = []
    for seal in list_open_seals(session):
        fault = _find_key_fault(keys_dir, seal)
        if fault is not None and fault not in faults:
            faults.append(fault)
    return faults


def _find_key_fault(keys_dir: Path, seal: str) -> Refusal | None:
    if is_existing_path(keys_dir / f"{seal}.key"):
        return None
    state = None
    try:
        state = read_note(keys_dir, seal)
        return _find_fault_in_state_folder(keys_dir, seal, state) if state else None
    except PermissionError:
        return KeyOfOtherUser(state or keys_dir)
    except OSError:
        return KeyMissing(state or keys_dir)


def _find_fault_in_state_folder(keys_dir: Path, seal: str, state: Path) -> Refusal | None:
    try:
        (locate_place(state, keys_dir) / f"{seal}.key").open("rb").close()
    except FileNotFoundError:
        files = list_outside_files(keys_dir, seal)
        if not files:
            return KeyMissing(state)
        # Without an original, the folder was renamed, and the next start fetches the key.
        original = find_original(keys_dir, files[-1])
        return KeyOfOriginal(original.parent) if original else None
    return None
