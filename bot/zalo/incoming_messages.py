"""A message from either of Zalo's platforms, and the reading of their loosely specified JSON."""

import json
from dataclasses import dataclass, field

from bot.zalo.emoticons import decode_emoticons
from models.people.tables import AddressKind

LONGEST_TEXT = 10_000
"""Characters; Zalo itself lets people send fewer."""
LONGEST_ID = 254
_EARLIEST, _LATEST = 10**12, 10**15
"""Milliseconds: the years 2001 and 33658."""


@dataclass(frozen=True, slots=True, repr=False)
class ZaloMessage:
    """An incoming message. Without text and file it is a recording, a quote or the like."""

    kind: AddressKind
    address: str
    number: str
    """Zalo's id of the message."""
    text: str = ""
    """The text, or a photo's caption."""
    sent_at: int = 0
    """Milliseconds by Zalo's clock; 0 if it does not say."""
    photo: str = ""
    """The address of a photo or a document."""
    group: str = ""
    """The group in which it was written; `address` is then its writer's."""
    is_mention: bool = False
    """In a group it names the bot, rather than only replying to a post."""
    file_name: str = ""
    """The name of a document; a photo has none."""
    is_voice: bool = False
    is_sticker: bool = False
    event_name: str = field(default="", compare=False)
    """Zalo's own word for the kind of message, for the connection report."""


def read_json(content: bytes) -> object:
    """Return the value in a body; the body itself if it is no JSON."""
    try:
        return json.loads(content)
    except ValueError, RecursionError:
        return content


def get_json_path(value: object, *path: str) -> object:
    """Return the value at a path of keys in JSON; None if it is missing."""
    for key in path:
        value = value.get(key) if isinstance(value, dict) else None
    return value


def read_text(value: object) -> str:
    """Return a text as any database can store it; empty for anything else."""
    text = value[:LONGEST_TEXT] if isinstance(value, str) else ""
    return text.replace("\0", "").encode(errors="replace").decode().strip()


def read_written_text(value: object) -> str:
    """Return what a person has written, as she sees it in Zalo."""
    return decode_emoticons(read_text(value))


def read_id(value: object) -> str:
    """Return an id, given as text or number."""
    return read_text(str(value) if isinstance(value, int) else value)[:LONGEST_ID]


def read_time(value: object) -> int:
    """Return a time, given as text or number, in milliseconds; 0 for anything else."""
    digits = read_id(value)
    time = int(digits) if digits.isascii() and digits.isdecimal() else 0
    time = time if time >= _EARLIEST else time * 1000  # some events count seconds
    return time if _EARLIEST <= time < _LATEST else 0
