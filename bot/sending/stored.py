"""A drawn screen as rows keep it: its text and buttons, and an uncast choice only encrypted."""

import base64
import json
import zlib
from collections.abc import Mapping
from dataclasses import asdict, fields, is_dataclass
from datetime import datetime
from typing import Any

from markupsafe import Markup, escape

from handlers.screen import Screen
from models.voting.keys import KeyLost, Keys, StoreAway


def to_stored(screen: Screen) -> dict[str, Any]:
    """What a card's row keeps of a drawn screen: its text, its buttons, a page's fields."""
    return {
        **_for_pages(screen),
        "text": fitting(screen.text),
        "rows": [
            [
                {
                    key: value
                    for key, value in (
                        ("label", each.label),
                        ("to", each.to),
                        ("url", each.url),
                        ("style", each.style),
                        ("role", each.role),
                        ("selected", each.selected),
                        ("badge", _serialize(each.badge)),
                        ("full_label", each.full_label),
                    )
                    if value
                }
                for each in row
            ]
            for row in screen.rows
        ],
    }


def _for_pages(screen: Screen) -> dict[str, Any]:
    """What only a page draws: fields, a picker, a table; as JSON gives it back."""
    found: dict[str, Any] = {}
    body = screen.text
    if screen.notice and body.startswith(screen.notice):
        found["notice"], body = screen.notice, body[len(screen.notice) :]
    if screen.layout:
        # Handlers may add paragraphs around a composed screen; the page must show those too.
        before, composed, after = body.partition(screen.layout.to_text())
        if composed:
            added = {"before": before.strip(), "after": after.strip()}
            found["layout"] = _serialize(screen.layout) | added
    if screen.grid:
        found["grid"], found["opens_grid"] = screen.grid, not screen.grid_is_optional
    if screen.per_device:
        found["per_device"] = True
    if screen.expects:
        found["expects"] = screen.expects
    if screen.fills:
        found["fills"] = screen.fills
    if screen.fields:
        found["fields"] = [
            {key: value for key, value in asdict(each).items() if value} for each in screen.fields
        ]
    if screen.table:
        found["table"], found["listed"] = asdict(screen.table), screen.listed
    return json.loads(json.dumps(found)) if found else found


def _serialize(part: Any) -> Any:
    """Convert a part of a layout to JSON values, with every string as escaped HTML."""
    if isinstance(part, str):
        return str(escape(part))
    if isinstance(part, tuple):
        return [_serialize(each) for each in part]
    if isinstance(part, datetime):
        return part.isoformat()
    if is_dataclass(part):
        values = ((each.name, getattr(part, each.name)) for each in fields(part))
        return {name: _serialize(value) for name, value in values if value not in (None, "", ())}
    return part


def fingerprint(stored: Mapping[str, Any]) -> int:
    """Return a checksum of what a screen says, apart from its notice and any secret choice."""
    text = stored.get("text", "").removeprefix(stored.get("notice", "")).strip()
    buttons = [x for row in stored.get("rows", ()) for x in row if x.get("role") != "notice"]
    return zlib.crc32(json.dumps([text, buttons, stored.get("table")]).encode())


VEILED = 16_000
"""Bytes of a screen before it is veiled: whatever is chosen on it, it is as long."""


def to_veiled(screen: Screen, keys: Keys) -> dict[str, Any]:
    """What a card's row keeps of a screen; an uncast choice that it shows, encrypted.

    Beside that stands the screen without the choice, for when the key is gone. Raises KeyLost,
    StoreAway for a screen that shows one.
    """
    stored = to_stored(screen)
    if screen.secretly:
        stored["seal"], shown = screen.secretly
        plain = json.dumps(to_stored(shown), ensure_ascii=False).encode()
        veiled = keys.veil(stored["seal"], plain.ljust(VEILED))
        stored["veiled"] = base64.b64encode(veiled).decode()
    return stored


def unveiled(stored: Mapping[str, Any], keys: Keys) -> Mapping[str, Any]:
    """What is really shown; what was stored openly, where no key brings it to light any more."""
    if "veiled" not in stored:
        return stored
    try:
        plain = keys.unveil(stored["seal"], base64.b64decode(stored["veiled"]))
    except (KeyLost, StoreAway, ValueError):
        return stored
    shown: dict[str, Any] = json.loads(plain)
    return shown


TEXT_LIMIT = 4096


def fitting(text: Markup) -> str:
    """The text, cut at whole lines to what a message holds. Tags do not cross lines' ends.

    Views page what may grow; this is the net below them: a screen cut short is better than one
    that is never shown.
    """
    if len(text) <= TEXT_LIMIT:
        return str(text)
    kept, length = [], 0
    for line in text.split("\n"):
        length += len(line.striptags()) + 1
        if length > TEXT_LIMIT - 2:
            break
        kept.append(line)
    else:
        return str(text)
    return "\n".join([*kept, "…"])
