"""Reads the parameters of a Bot API call, the same way for every kind of body."""

import json
from dataclasses import dataclass
from typing import Any

from bot.playground.errors import make_bad_request
from bot.playground.telegram.formatting import normalize_entities, parse_html

Json = dict[str, Any]
MAX_TEXT = 4096
MAX_CAPTION = 1024


@dataclass(frozen=True, slots=True)
class Upload:
    """A file as it came in a multipart body."""

    name: str
    mime: str
    content: bytes


class Params:
    """A call's parameters. The accessors raise Telegram's errors for invalid values."""

    def __init__(self, values: Json) -> None:
        self.values = values

    def __contains__(self, name: str) -> bool:
        return self.values.get(name) is not None

    def read_text(self, name: str, default: str = "") -> str:
        """Return a parameter as a string; numbers and booleans are converted."""
        value = self.values.get(name)
        if value is None:
            return default
        if isinstance(value, str):
            return _require_well_formed(value)
        if isinstance(value, bool | int | float):
            return json.dumps(value)
        raise make_bad_request(f'field "{name}" must be of type String')

    def read_integer(self, name: str, default: int = 0) -> int:
        """Return a parameter as an integer, parsing it if it is a string."""
        value = self.values.get(name)
        if value is None or value == "":
            return default
        try:
            return int(value)
        except TypeError, ValueError, OverflowError:
            raise make_bad_request(f'field "{name}" must be a valid Number') from None

    def read_flag(self, name: str) -> bool:
        """Return a parameter as a boolean, parsing it if it is a string."""
        return str(self.values.get(name, "")).lower() in {"true", "1", "yes"}

    def read_structure(self, name: str) -> Any:
        """Return an object or list, parsing a string as JSON; None if it is absent."""
        value = self.values.get(name)
        if not isinstance(value, str):
            return value
        if not value.strip():
            return None
        try:
            return json.loads(value)
        except ValueError:
            raise make_bad_request(f"can't parse {name} JSON object") from None

    def record(self, name: str) -> Json:
        """Return an object parameter; empty if it is absent."""
        value = self.read_structure(name) or {}
        if not isinstance(value, dict):
            raise make_bad_request(f"can't parse {name} JSON object")
        return value


def _require_well_formed(value: str) -> str:
    if not value.isascii():
        try:
            value.encode()
        except UnicodeEncodeError:
            raise make_bad_request("strings must be encoded in UTF-8") from None
    return value


def read_formatted_text(
    params: Params, field: str = "text", entities: str = "entities"
) -> tuple[str, list[Json]]:
    """Return the text in `field` and its entities, from the parse mode or as given."""
    text = params.read_text(field)
    mode = params.read_text("parse_mode").lower()
    if mode == "html":
        return normalize_entities(*parse_html(text))
    if mode not in {"", "none"}:
        raise make_bad_request("unsupported parse_mode")
    given = params.read_structure(entities) or []
    if not isinstance(given, list) or not all(isinstance(entity, dict) for entity in given):
        raise make_bad_request("can't parse entities: expected an Array of MessageEntity")
    return normalize_entities(text, [entity for entity in given if _has_place(entity)])


def _has_place(entity: Json) -> bool:
    return all(isinstance(entity.get(key), int) for key in ("offset", "length"))


def read_message_text(params: Params) -> Json:
    """Return a message's `text` and `entities`; refuse an empty or overlong text."""
    text, entities = read_formatted_text(params)
    if not text:
        empty = not params.read_text("text")
        raise make_bad_request("message text is empty" if empty else "text must be non-empty")
    if len(text) > MAX_TEXT:
        raise make_bad_request("message is too long")
    return {"text": text, "entities": entities} if entities else {"text": text}


def read_message_caption(params: Params) -> Json:
    """Return a message's caption fields, empty if it has none; refuse an overlong caption."""
    caption, entities = read_formatted_text(params, "caption", "caption_entities")
    if len(caption) > MAX_CAPTION:
        raise make_bad_request("message caption is too long")
    content: Json = {"caption": caption} if caption else {}
    if entities:
        content["caption_entities"] = entities
    return content
