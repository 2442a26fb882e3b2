"""The address on which the running program listens, which may differ from the one in `.env`.

`make run PORT=…` sets it for one process only, so that process notes it for the commands that
print links.
"""

from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from bot.commands.startup_checks import require_free_port
from bot.config import Config
from bot.system.refusals import PortTaken


@contextmanager
def note_listening_address(config: Config) -> Iterator[None]:
    """Note WEB_LISTEN for the length of a block. Without the note, links use the setting."""
    note = _locate_note(config)
    with suppress(OSError):
        note.write_text(config.web_listen, "utf-8")
    try:
        yield
    finally:
        with suppress(OSError):
            note.unlink()


def use_listening_address(config: Config) -> Config:
    """Return the configuration with the running program's WEB_LISTEN, if one is running."""
    try:
        address = _locate_note(config).read_text("utf-8")
        require_free_port(address, "WEB_LISTEN")
    except PortTaken:
        return config.model_copy(update={"web_listen": address})
    except OSError, ValueError:
        pass
    # A note whose port is free was left by a process that was killed.
    return config


def _locate_note(config: Config) -> Path:
    if config.sqlite_path is not None:
        return Path(f"{config.sqlite_path}-address")
    return config.files_dir / "address"
