"""The Telegram bot's username, which the running program notes for commands that print links."""

from contextlib import suppress
from pathlib import Path

from bot.config import Config


def note_bot_name(config: Config, name: str) -> None:
    """Note the username that Telegram has given for the token, if the folder can be written."""
    with suppress(OSError):
        config.files_dir.mkdir(mode=0o700, parents=True, exist_ok=True)
        _locate_note(config).write_text(f"{_get_bot_id(config)} {name}", "utf-8")


def read_bot_name(config: Config) -> str:
    """Return the noted username; empty if there is none, or the token is now another bot's."""
    try:
        bot_id, name = _locate_note(config).read_text("utf-8").split()
    except OSError, ValueError:
        return ""
    return name if bot_id == _get_bot_id(config) else ""


def _get_bot_id(config: Config) -> str:
    """Return the token's public part."""
    token = config.telegram_token
    return token.get_secret_value().rpartition(":")[0] if token else ""


def _locate_note(config: Config) -> Path:
    return config.files_dir / "bot-name"
