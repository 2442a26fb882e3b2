"""Converts screens to the JSON that the database stores; an uncast choice is encrypted."""

import base64
import json
import zlib
from dataclasses import asdict, is_dataclass
from datetime import datetime
from typing import Any, cast

from markupsafe import Markup

from bot.sending.redrawing import is_dialog
from handlers.toolkit.layout import to_html
from handlers.toolkit.screen import Button, ChatParts, Screen
from models.shared.messaging_tables import Card
from models.shared.stored_screen import StoredButton, StoredScreen, is_encrypted
from models.voting.ballot_sealing import KeyLost, Keys, StoreAway


def serialize_screen(screen: Screen, *, with_layout: bool = True) -> StoredScreen:
    """Convert a screen's text, buttons and page-only parts to JSON values."""
    stored = _serialize_page_parts(screen, with_layout=with_layout)
    if screen.chat.under_finger:
        stored["under_finger"] = screen.chat.under_finger
    if screen.chat.led_by:
        stored["led_by"] = screen.chat.led_by
        stored["follows_answer"] = screen.chat.follows_answer
    if screen.drawn_notice:
        stored["drawn_notice"] = str(screen.drawn_notice)
    if screen.chat.thread:
        stored["thread"] = screen.chat.thread
    stored["text"] = truncate_to_message(screen.text)
    stored["rows"] = [[_serialize_button(button) for button in row] for row in screen.rows]
    return stored


def _serialize_button(button: Button) -> StoredButton:
    values = (
        ("label", button.label),
        ("to", button.to),
        ("url", button.url),
        ("style", button.style),
        ("role", button.role),
        ("selected", button.selected),
        ("badge", button.badge and _serialize_layout(button.badge)),
        ("full_label", button.full_label),
    )
    return cast("StoredButton", {key: value for key, value in values if value})


def _serialize_page_parts(screen: Screen, *, with_layout: bool) -> StoredScreen:
    """Convert what only the page shows: layout, fields, date picker and table."""
    parts: dict[str, Any] = {}
    body = screen.text
    if screen.notice and body.startswith(screen.notice):
        parts["notice"] = screen.notice
        body = body[len(screen.notice) :]
    if screen.page.grid:
        parts["grid"] = screen.page.grid
        parts["opens_grid"] = not screen.page.grid_is_optional
    plain = {
        "per_device": screen.page.per_device,
        "expects": screen.page.expects,
        "fills": screen.page.fills,
    }
    parts |= {key: value for key, value in plain.items() if value}
    if screen.page.file_grid:
        parts["file_grid"] = asdict(screen.page.file_grid)
    if screen.page.fields:
        parts["fields"] = [
            {key: value for key, value in asdict(field).items() if value}
            for field in screen.page.fields
        ]
    if screen.page.table:
        parts["table"] = asdict(screen.page.table)
        parts["listed"] = screen.page.listed
    stored: StoredScreen = json.loads(json.dumps(parts)) if parts else {}
    if screen.layout and with_layout:
        # Handlers may add paragraphs around a composed screen; the page must show those too.
        before, composed, after = str(body).partition(screen.layout.to_text())
        if composed:
            added = {"before": before.strip(), "after": after.strip()}
            stored["layout"] = _serialize_layout(screen.layout) | added
    return stored


def _serialize_layout(part: Any) -> Any:
    """Convert a part of a layout to JSON values, with every string as escaped HTML."""
    if isinstance(part, str):
        return to_html(part)
    if isinstance(part, int):
        return part
    if isinstance(part, tuple):
        return [_serialize_layout(child) for child in part]
    if isinstance(part, datetime):
        return part.isoformat()
    if is_dataclass(part):
        return {
            name: _serialize_layout(value)
            for name in part.__dataclass_fields__
            if (value := getattr(part, name)) not in (None, "", ())
        }
    return part


def restore_buttons(stored: StoredScreen) -> tuple[Button, ...]:
    """Return a stored screen's buttons, with what a typed reply needs to know of them."""
    return tuple(
        Button(x["label"], x.get("to", ""), style=x.get("style", ""), role=x.get("role", ""))
        for row in stored.get("rows", ())
        for x in row
    )


def restore_screen(card: Card) -> Screen:
    """Return the card's screen as it was stored, without its notice and that notice's buttons."""
    text = card.screen["text"].removeprefix(card.screen.get("notice", "")).strip()
    buttons = tuple(button for button in restore_buttons(card.screen) if button.role != "notice")
    return Screen(
        Markup(text),  # noqa: S704 - stored as HTML
        (buttons,) if buttons else (),
        route=card.route,
        topic=card.topic,
        asks=card.asks,
        takes=card.takes,
        kept=card.kept,
        is_dialog=True,
        chat=ChatParts(is_redrawn=True, beside=card.route),
    )


def restore_notice(screen: Screen, stored: StoredScreen) -> Screen:
    """Put a stored screen's notice on the screen that is drawn in its place."""
    notice = stored.get("notice")
    return screen.with_notice(Markup(notice)) if notice else screen  # noqa: S704 - stored as HTML


def checksum_screen(stored: StoredScreen) -> int:
    """Return a checksum of what a screen says, apart from its notice and any secret choice."""
    text = stored.get("text", "").removeprefix(stored.get("notice", "")).strip()
    buttons = [x for row in stored.get("rows", ()) for x in row if x.get("role") != "notice"]
    return zlib.crc32(json.dumps([text, buttons, stored.get("table")]).encode())


PADDED_SIZE = 16_000
"""A screen is padded to this many bytes before encryption, so its length reveals no choice."""


def serialize_and_encrypt(screen: Screen, keys: Keys, *, with_layout: bool = True) -> StoredScreen:
    """Serialize a screen, and encrypt the version of it that shows an uncast choice.

    The version without the choice is stored in clear, for when the ballot's key is gone. Encrypting
    may raise KeyLost or StoreAway. Only the page needs the layout, which is costly to convert.
    """
    stored = serialize_screen(screen, with_layout=with_layout)
    if screen.secret_version:
        stored["seal"], shown = screen.secret_version
        plain = json.dumps(
            serialize_screen(shown, with_layout=with_layout), ensure_ascii=False
        ).encode()
        encrypted = keys.encrypt_choice(stored["seal"], plain.ljust(PADDED_SIZE))
        stored["veiled"] = base64.b64encode(encrypted).decode()
    elif screen.route and is_dialog(screen):
        stored["dialog"] = True
    return stored


def decrypt_screen(stored: StoredScreen, keys: Keys) -> StoredScreen:
    """Return the screen with its uncast choice; the clear version if the key is gone."""
    if not is_encrypted(stored):
        return stored
    try:
        plain = keys.decrypt_choice(stored["seal"], base64.b64decode(stored["veiled"]))
    except KeyLost, StoreAway, ValueError:
        return stored
    shown: StoredScreen = json.loads(plain)
    return shown


TEXT_LIMIT = 4096


def truncate_to_message(text: Markup) -> str:
    """Cut a text at a line's end so that it fits one message. Tags never span lines.

    Views paginate whatever can grow. This is the fallback: a cut screen is better than none.
    """
    if len(text) <= TEXT_LIMIT:
        return str(text)
    kept = []
    length = 0
    for line in text.split("\n"):
        length += len(line.striptags()) + 1
        if length > TEXT_LIMIT - 2:
            break
        kept.append(line)
    else:
        return str(text)
    return "\n".join([*kept, "…"])
