"""How the record's entries are serialised and chained by hashes."""

import hashlib
import json
import unicodedata
from typing import Any

FIRST = "0" * 64
"""The hash that precedes the first entry of a chain."""
DOMAIN = "thidua-record-1"
FORMAT = "thidua-record-1"
"""The format name of an exported record."""
SHORT = 16
"""How many hexadecimal digits of a hash are posted and printed."""


def serialize_canonically(value: Any) -> str:
    """Serialise to canonical JSON: sorted keys, no spaces, NFC. A float raises TypeError."""
    return json.dumps(
        _convert_to_plain_value(value),
        ensure_ascii=False,
        sort_keys=True,
        separators=(",", ":"),
        allow_nan=False,
    )


def _convert_to_plain_value(value: Any) -> Any:
    if isinstance(value, str):
        return unicodedata.normalize("NFC", value)
    if isinstance(value, dict):
        if _has_only_plain_text(value):  # as the points by item, which are most of a score table
            return value
        return {
            _convert_to_plain_value(str(key)): _convert_to_plain_value(child)
            for key, child in value.items()
        }
    if isinstance(value, list | tuple):
        return [_convert_to_plain_value(child) for child in value]
    if value is None or isinstance(value, bool | int):
        return value
    raise TypeError(f"{type(value).__name__} has no canonical form")


def _has_only_plain_text(mapping: dict[Any, Any]) -> bool:
    parts = [*mapping, *mapping.values()]
    return {*map(type, parts)} == {str} and unicodedata.is_normalized("NFC", " ".join(parts))


def hash_entry(before: str, body: str) -> str:
    """Hash an entry together with the domain and the previous entry's hash."""
    return hashlib.sha256(f"{DOMAIN}\n{before}\n{body}".encode()).hexdigest()


def hash_value(value: Any) -> str:
    """Hash the canonical JSON of a value, such as a manifest, a roll or a table."""
    return hashlib.sha256(serialize_canonically(value).encode()).hexdigest()
