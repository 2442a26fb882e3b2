"""Settings entered in the administrator's browser: one private JSON file for each group.

They lie in KEYS_DIR, which all processes share and no backup copies. In the database, a bot's
token would let whoever holds a backup read what voters press.
"""

import json
from pathlib import Path

GROUPS = {
    "address": ("public_url",),
    "mail": (
        "smtp_host",
        "smtp_port",
        "smtp_security",
        "smtp_user",
        "smtp_password",
        "smtp_sender",
    ),
    "zalo-bot": ("zalo_bot_token",),
    "zalo-oa": ("zalo_oa_app_id", "zalo_oa_secret", "zalo_oa_secret_key", "zalo_oa_refresh_token"),
    "telegram": ("telegram_token",),
    "contact": ("push_contact",),
}
"""Settings that belong together. If the environment has the first, it decides the whole group."""
SERVER_ONLY = frozenset({"zalo-oa"})
"""Never taken from the browser: whoever knows these can sign a message in anybody's name."""


def locate_group(keys_dir: Path, group: str) -> Path:
    """Return the file of a group."""
    return keys_dir / "settings" / f"{group}.json"


def read_groups(keys_dir: Path) -> dict[str, dict[str, str]]:
    """Return the values of each stored group; a file that cannot be read counts as none."""
    groups = {}
    for group, names in GROUPS.items():
        try:
            values = json.loads(locate_group(keys_dir, group).read_bytes())
            groups[group] = {name: str(values[name]) for name in names}
        except OSError, ValueError, LookupError, TypeError:
            continue
    return groups
