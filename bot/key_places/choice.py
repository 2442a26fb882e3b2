"""Chooses at each start whether new keys go to the user's state folder.

The choice is stored in KEYS_DIR, because `thidua doctor` may run as another user or outside the
service's sandbox, where it would choose differently.
"""

from contextlib import suppress
from pathlib import Path

from pydantic import BaseModel, ValidationError

from bot.config import Config
from bot.files.store import write_durably
from bot.key_places.key_files import PRIVATE, make_place
from bot.settings.installation_folder import is_in_installation
from bot.system.state_folder import lasts_as_long, locate_state_folder
from bot.system.tool_folders import is_existing_path

_STORED = "state-folder.json"
_MOST_LOSSES = 2
"""Once may be a new PC. Twice in a row is a disk or a profile that is reset at every boot."""


class Choice(BaseModel):
    """The state folder that was considered, and whether keys go there."""

    state: Path | None
    is_used: bool
    losses: int = 0
    """At how many starts in a row it had vanished."""


def needs_place(config: Config) -> bool:
    """Tell whether keys belong outside KEYS_DIR. The machines of PostgreSQL must share theirs."""
    return config.sqlite_path is not None and is_in_installation(config.keys_dir)


def choose_state_folder(config: Config) -> Path | None:
    """Choose and prepare the state folder for new keys; None if they are to stay in KEYS_DIR."""
    if not needs_place(config):
        return None
    choice = judge_state_folder(config)
    if choice.state and choice.is_used:
        try:
            make_place(choice.state, config.keys_dir)
        except OSError:
            choice.is_used = False
    with suppress(OSError):  # then no vote can be opened, and `thidua doctor` says why
        config.keys_dir.mkdir(PRIVATE, parents=True, exist_ok=True)
        write_durably(config.keys_dir / _STORED, choice.model_dump_json().encode())
    return find_chosen_state_folder(config)


def judge_state_folder(config: Config) -> Choice:
    """Judge whether this user's state folder is a lasting place outside the installation."""
    state = locate_state_folder()
    if state is None or is_in_installation(state) or not lasts_as_long(state, config.keys_dir):
        return Choice(state=state, is_used=False)

    earlier = read_choice(config)
    losses = 0
    if earlier and earlier.state == state and not is_existing_path(state):
        losses = earlier.losses + earlier.is_used
    return Choice(state=state, is_used=losses < _MOST_LOSSES, losses=losses)


def read_choice(config: Config) -> Choice | None:
    """Return the choice of the last start; None if there is none that can be read."""
    try:
        return Choice.model_validate_json((config.keys_dir / _STORED).read_bytes())
    except OSError, ValidationError:
        return None


def find_chosen_state_folder(config: Config) -> Path | None:
    """Return the state folder that the last start has chosen; None if keys go to KEYS_DIR."""
    choice = read_choice(config) if needs_place(config) else None
    if choice is None or choice.state is None or not choice.is_used:
        return None
    # Resolved, because the Microsoft Store's Python redirects AppData into a folder of its own.
    return choice.state.resolve()
