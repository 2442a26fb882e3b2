"""Reads a posted form, and turns it into updates for the inbox."""

import hashlib
import json
import re
import secrets
from collections.abc import Iterable, Mapping, Sequence
from contextlib import AbstractAsyncContextManager
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

from starlette.datastructures import FormData, UploadFile
from starlette.exceptions import HTTPException
from starlette.requests import Request
from starlette.types import Message

from bot.sending.cards import CARD
from bot.sending.channel import LARGEST_FILE
from handlers.toolkit.route import LIMIT
from models.shared.refusals import FileTooLarge, Refusal, TextTooLong

MAX_TEXT = 200_000
"""Characters of one message, or of all fields of one form. More is refused, never cut."""
MAX_FIELDS = 5_000
MAX_FILES = 20
LARGEST_FORM = 3 * LARGEST_FILE
LARGEST_TEXT_FORM = 20 * MAX_TEXT
"""Bytes of a form without files, in which a Vietnamese letter takes up to nine."""
SMALL_FORM = 2**16
"""Bytes of a form that holds a code, a PIN or an address, perhaps pasted with its message."""
_MARKS = ("form", "to", "message", "seen", "asks", "state", "person", "queued", "drawn")
_MARK_LIMIT = 200
_PART_BITS = 5
"""The low bits of an update's id count the parts of its form."""
_FIRST_ID = 1 << 62
_SECONDS = re.compile(r"[0-9]{1,12}")


@dataclass(frozen=True, slots=True, repr=False)
class Posted:
    """The content of a posted form."""

    marks: Mapping[str, str]
    """The hidden fields, and the button."""
    text: str = ""
    filled: Mapping[str, str] = field(default_factory=dict)
    files: Sequence[tuple[str, bytes]] = ()

    @property
    def seen(self) -> str:
        """The route of the screen that the form was on; empty if it does not say."""
        return "".join(filter(str.isprintable, self.marks.get("seen", "")[:LIMIT]))

    @property
    def drawn_at(self) -> int:
        """When the form was drawn, in seconds since the epoch; 0 if it does not say."""
        return read_drawn_mark(self.marks)

    def find_excess(self) -> Refusal | None:
        """Return why the form cannot be taken, if a part of it is too large."""
        if len(self.text) + sum(map(len, self.filled.values())) > MAX_TEXT:
            return TextTooLong(MAX_TEXT)
        if any(len(content) > LARGEST_FILE for _, content in self.files):
            return FileTooLarge(LARGEST_FILE >> 20)
        return None


def make_drawn_mark(now: datetime) -> dict[str, str]:
    """Return the hidden field by which a form says when it was drawn."""
    return {"drawn": str(int(now.timestamp()))}


def read_drawn_mark(form: Mapping[str, object]) -> int:
    """Return when a form was drawn, in seconds since the epoch; 0 if it does not say."""
    mark = str(form.get("drawn"))
    return int(mark) if _SECONDS.fullmatch(mark) else 0


def open_form(
    request: Request, *, max_fields: int, max_files: int = 0, max_bytes: int = SMALL_FORM
) -> AbstractAsyncContextManager[FormData]:
    """Parse the request's body, but none of what is beyond the limits. Raises HTTPException.

    Every form is read through here: the parser's own limits do not bound its time.
    """
    is_multipart = request.headers.get("content-type", "").startswith("multipart/")
    limit = max_bytes if is_multipart else min(max_bytes, LARGEST_TEXT_FORM)
    declared = request.headers.get("content-length", "")
    if declared.isdecimal() and int(declared) > limit:
        raise HTTPException(413)
    received = separators = 0

    async def receive() -> Message:
        nonlocal received, separators
        message = await request.receive()
        chunk = message.get("body", b"")
        received += len(chunk)
        # The parser steps through empty fields one by one, and does not count them.
        separators += 0 if is_multipart else chunk.count(b"&")
        if received > limit:
            raise HTTPException(413)
        if separators > max_fields:
            raise HTTPException(400)
        return message

    return Request(request.scope, receive).form(
        max_files=max_files, max_fields=max_fields, max_part_size=10 * MAX_TEXT
    )


async def read_form(request: Request, *, small: bool = False) -> Posted:
    """Parse the request's body. Raises HTTPException beyond the limits."""
    max_bytes = SMALL_FORM if small else LARGEST_FORM
    async with open_form(
        request, max_fields=MAX_FIELDS, max_files=MAX_FILES, max_bytes=max_bytes
    ) as form:
        chosen = [upload for upload in form.getlist("file") if isinstance(upload, UploadFile)]
        return Posted(
            {name: str(form[name])[:_MARK_LIMIT] for name in _MARKS if name in form},
            _clean(form.get("text", "")),
            _read_fields(form.multi_items()),
            [(x.filename or "", await x.read()) for x in chosen if x.size or x.filename],
        )


def _clean(value: object) -> str:
    return str(value).replace("\r\n", "\n").strip()


def _read_fields(sent: Iterable[tuple[str, object]]) -> dict[str, str]:
    """Return the fields by key; a pressed offer follows its field and replaces its value."""
    fields: dict[str, str] = {}
    for name, value in sent:
        key = name.removeprefix("line.")
        if key != name:
            fields[key] = _clean(value) or fields.get(key, "")
    return fields


def to_updates(
    posted: Posted,
    chat: int,
    browser: Mapping[str, str],
    file_keys: Sequence[str],
    language: str,
) -> list[Mapping[str, Any]]:
    """Return the form's parts in Telegram's shape. The same form always gets the same ids."""
    marks = posted.marks
    digests = [hashlib.sha256(content).hexdigest() for _, content in posted.files]
    form = marks.get("form") or secrets.token_hex(8)
    content = [chat, browser, form, sorted(marks.items()), posted.text, posted.filled, digests]
    digest = hashlib.sha256(json.dumps(content).encode()).digest()
    first_id = _FIRST_ID | int.from_bytes(digest[:7]) << _PART_BITS
    page: dict[str, Any] = {**browser, "seen": posted.seen, "drawn_at": posted.drawn_at}
    if posted.seen and "state" in marks:
        page["tab"] = {"state": marks["state"], "asks": marks.get("asks", "")}
    if "queued" in marks:
        page["is_queued"] = True
    sender = {"from": {"id": chat, "first_name": "", "language_code": language}}
    number = marks.get("message", "")
    place = {
        "chat": {"id": chat, "type": "private"},
        "message_id": int(number) if number.isdecimal() else CARD,
    }
    if "to" in marks:
        query = {"id": "page", "data": marks["to"], "message": place, **sender}
        return [{"update_id": first_id, "callback_query": query, "page": page}]
    return [
        {"update_id": first_id + index, "message": part | place | sender, "page": page}
        for index, part in enumerate(_split(posted, file_keys, digests))
    ]


def _split(posted: Posted, keys: Sequence[str], digests: Sequence[str]) -> list[dict[str, Any]]:
    """Return a message for the fields and one for each file; the text goes with the first file."""
    parts: list[dict[str, Any]] = [{"filled": posted.filled}] if posted.filled else []
    text = posted.text
    album = keys[0] if len(keys) > 1 else ""
    for (name, content), key, digest in zip(posted.files, keys, digests, strict=True):
        ids = {"file_id": key, "file_unique_id": digest}
        document = ids | {"file_name": name, "file_size": len(content)}
        parts.append({"document": document, "caption": text, "media_group_id": album})
        text = ""
    return [*parts, {"text": text}] if text else parts


def get_form_id(update_id: int) -> int:
    """Return the id of the form that an update is part of."""
    return update_id >> _PART_BITS
