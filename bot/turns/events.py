"""What has happened in a chat, in our words, read from a raw update."""

import json
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import Any, Literal

from handlers.turn import Upload

Kind = Literal[
    "tap",
    "command",
    "text",
    "filled",
    "file",
    "blocked",
    "unblocked",
    "added",
    "removed",
    "rights",
    "migrated",
]


@dataclass(frozen=True, slots=True)
class FileRef:
    """A file that rests at its channel. `size` in bytes and `mime` are what the update claims."""

    id: str
    unique_id: str
    kind: Literal["photo", "document"]
    name: str = field(default="", repr=False)
    size: int = 0
    mime: str = ""
    caption: str = field(default="", repr=False)
    album: str = ""
    """What the files of one sending have in common; empty for a file that came alone."""


@dataclass(frozen=True, slots=True)
class Tab:
    """What a form says of its screen: the digest of its unconfirmed input, and its question."""

    state: str
    asks: str


@dataclass(frozen=True, slots=True)
class Event:
    """One thing that a person (or a channel) did. Ids are the channel's."""

    kind: Kind
    chat_id: int
    private: bool
    user_id: int = 0
    first_name: str = field(default="", repr=False)
    language: str = ""
    message_id: int = 0
    """The tapped message, or the one that was typed."""
    text: str = field(default="", repr=False)
    """The typed text, a command's argument, or a button's payload."""
    command: str = ""
    mention: str = ""
    """Whose command it is, where that was said: `/start@our_bot`."""
    callback_id: str = ""
    new_chat_id: int = 0
    file: FileRef | None = None
    """A photo or a document; none for other attachments."""
    filled: Mapping[str, str] = field(default_factory=dict, repr=False)
    """The fields of a page's form, by their keys."""
    seen: str = ""
    """What the page showed when this was done on it; empty where nothing says so."""
    upload: Upload | None = field(default=None, repr=False)
    """The file itself, once it has been fetched and looked into."""
    device: str = ""
    """Which of the person's browsers sent it; empty for anything else."""
    tab: Tab | None = None
    reply_key: str = ""
    """The public key of that browser."""
    update_id: int = 0
    """Set only where a browser waits for the reply."""
    sent_at: int = 0
    """When a message was written in Zalo, in milliseconds of Zalo's clock."""
    withheld: bool = False
    """Its content was discarded before the inbox: it may have been a secret choice."""


# -- updates --------------------------------------------------------------------------------------
# A raw update becomes an Event; it is read by hand, as most of it does not concern us. Whichever
# way it came, it is written down in the shape in which Telegram sends it.


ALLOWED_UPDATES = ("message", "callback_query", "my_chat_member")
PRIVATE = "private"
Json = Mapping[str, Any]


def parse(body: str) -> dict[str, Any]:
    """A stored update."""
    loaded: dict[str, Any] = json.loads(body)
    return loaded


def lane_of(raw: Mapping[str, Any]) -> int:
    """Whose update it is: its person's, or its chat's where there is no person.

    An update that we have no use for is told by lane 0.
    """
    for kind in ALLOWED_UPDATES:
        body = raw.get(kind)
        if isinstance(body, Mapping):
            sender = body.get("from") or body.get("chat") or {}
            return int(sender.get("id", 0))
    return 0


_OF_A_MESSAGE = ("message_id", "chat", "date")
"""What a press needs of the message that it was made on."""


_OF_OTHERS = frozenset({"reply_to_message", "external_reply", "quote", "pinned_message"})
"""What a message brings of another one, which may be our own card."""


def kept_of(raw: Mapping[str, Any]) -> Mapping[str, Any]:
    """An update as it is written down: nothing of what the message pressed or answered shows.

    It may show a choice that is not cast yet, and what is written down may end in a backup.
    """
    if isinstance(said := raw.get("message"), Mapping) and not _OF_OTHERS.isdisjoint(said):
        said = {key: value for key, value in said.items() if key not in _OF_OTHERS}
        return {**raw, "message": said}
    query = raw.get("callback_query")
    if not isinstance(query, Mapping) or not isinstance(query.get("message"), Mapping):
        return raw
    message = {key: query["message"][key] for key in _OF_A_MESSAGE if key in query["message"]}
    return {**raw, "callback_query": {**query, "message": message}}


def read(raw: Mapping[str, Any]) -> Event | None:
    """The event in a raw update; none for what does not concern us.

    Read by hand: of a press we need six fields, and building the whole tree of objects for them
    (message, keyboard, entities) costs more than the rest of the turn.
    """
    event = _read_update(raw)
    if event is not None and "zalo" in raw:
        return replace(event, **raw["zalo"])
    if event is None or "page" not in raw:
        return event
    page = raw["page"]
    tab = Tab(**page["tab"]) if "tab" in page else None
    return replace(event, **{**page, "tab": tab}, update_id=raw["update_id"])


def _read_update(raw: Json) -> Event | None:
    if "callback_query" in raw:
        return _tap(raw["callback_query"])
    if "message" in raw:
        return _message(raw["message"])
    if "my_chat_member" in raw:
        return _membership(raw["my_chat_member"])
    return None


def _event(kind: Kind, chat: Json, user: Json, message_id: int = 0, **more: Any) -> Event:
    return Event(
        kind,
        chat["id"],
        chat["type"] == PRIVATE,
        user["id"],
        user["first_name"],
        user.get("language_code", ""),
        message_id,
        **more,
    )


def _tap(query: Json) -> Event | None:
    message = query.get("message")
    if message is None or "data" not in query:
        return None
    return _event(
        "tap",
        message["chat"],
        query["from"],
        message["message_id"],
        text=query["data"],
        callback_id=query["id"],
        seen=query.get("seen", ""),
        device=query.get("device", ""),
    )


def _message(message: Json) -> Event | None:
    chat, user = message["chat"], message.get("from")
    if "migrate_to_chat_id" in message:
        return Event(
            "migrated", chat["id"], private=False, new_chat_id=message["migrate_to_chat_id"]
        )
    if user is None or user.get("is_bot") or "sender_chat" in message:
        return None
    text, place = message.get("text"), (chat, user, message["message_id"])
    seen = message.get("seen", "")
    if text is None:
        return _wordless(message, place, seen)
    if text.startswith("/"):
        word = text.split(maxsplit=1)[0]
        rest = text.removeprefix(word)
        command, _, mention = word[1:].partition("@")
        return _event(
            "command", *place, text=rest.strip(), command=command.lower(), mention=mention
        )
    return _event("text", *place, text=text, seen=seen)


def _wordless(message: Json, place: tuple[Json, Json, int], seen: str) -> Event | None:
    """A page's form, or a file; none for what brings neither."""
    if "filled" in message:
        return _event("filled", *place, filled=message["filled"], seen=seen)
    if not _ATTACHMENTS & message.keys():
        return None
    return _event("file", *place, file=_file(message), seen=seen)


def _file(message: Json) -> FileRef | None:
    """The photo, in its largest size, or the document; none for what is neither."""
    if photos := message.get("photo"):
        largest = max(photos, key=lambda each: each["width"] * each["height"])
        return _reference("photo", largest, message)
    if "document" in message and "animation" not in message:
        return _reference("document", message["document"], message)
    return None


def _reference(kind: Literal["photo", "document"], file: Json, message: Json) -> FileRef:
    return FileRef(
        file["file_id"],
        file["file_unique_id"],
        kind,
        file.get("file_name", ""),
        file.get("file_size", 0),
        file.get("mime_type", ""),
        message.get("caption", ""),
        message.get("media_group_id", ""),
    )


_ATTACHMENTS = frozenset(
    {
        "photo",
        "document",
        "video",
        "audio",
        "voice",
        "animation",
        "sticker",
        "video_note",
        "contact",
        "location",
        "venue",
        "poll",
        "dice",
        "story",
        "paid_media",
    }
)


def _membership(change: Json) -> Event | None:
    chat, user = change["chat"], change["from"]
    here = _is_present(change["new_chat_member"])
    if here == _is_present(change["old_chat_member"]):
        return _event("rights", chat, user) if here and chat["type"] != PRIVATE else None
    if chat["type"] == PRIVATE:
        return _event("unblocked" if here else "blocked", chat, user)
    return _event("added" if here else "removed", chat, user)


def _is_present(member: Json) -> bool:
    """Who is restricted may be there, or have gone."""
    there = member["status"] in {"member", "administrator"}
    return there or (member["status"] == "restricted" and bool(member.get("is_member")))
