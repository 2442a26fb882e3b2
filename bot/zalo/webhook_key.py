"""The server's own key, from which the secret of the Zalo bot's webhook is derived.

It lies in KEYS_DIR, which all processes share and which neither a backup nor a page reveals.
"""

import secrets
from contextlib import suppress
from pathlib import Path

from bot.files.store import write_durably


def load_webhook_key(keys_dir: Path, public_url: str) -> bytes:
    """Return the key for an address, creating its file at the first use. Raises OSError."""
    path = keys_dir / "settings" / "webhook.key"
    if not path.exists():
        for folder in (keys_dir, path.parent):
            folder.mkdir(0o700, parents=True, exist_ok=True)
        draft = path.with_name(f".{secrets.token_hex(8)}")
        write_durably(draft, secrets.token_bytes(32))
        try:
            with suppress(FileExistsError):  # another process was first, and its key counts
                path.hardlink_to(draft)
        finally:
            draft.unlink()
    return path.read_bytes() + public_url.encode()
