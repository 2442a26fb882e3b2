"""Parses raw updates into events that do not depend on the channel."""

import json
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import Any, Literal

from handlers.toolkit.turn import Upload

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
    "edited",
]


@dataclass(frozen=True, slots=True)
class FileRef:
    """A file that is still at its channel. `size` (bytes) and `mime` are the sender's claims."""

    id: str
    unique_id: str
    kind: Literal["photo", "document"]
    name: str = field(default="", repr=False)
    size: int = 0
    mime: str = ""
    caption: str = field(default="", repr=False)
    album: str = ""
    """The id shared by files that were sent together; empty for a single file."""
    is_late: bool = False
    """It was sent before the chat's present screen could be read."""
    interrupted_handler: str = ""
    """The route that awaited a file when news took the place of its screen."""
    possible_album: str = ""
    """In Zalo, the id that further photos will have as their `album` if they follow at once."""


@dataclass(frozen=True, slots=True)
class Tab:
    """The screen that a form was on: the digest of its unconfirmed input, and its question."""

    state: str
    asks: str


@dataclass(frozen=True, slots=True)
class Event:
    """One thing that a person or a channel did. Ids are the channel's."""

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
    """The bot that a command addresses, as in `/start@our_bot`, or that a message replies to."""
    callback_id: str = ""
    new_chat_id: int = 0
    file: FileRef | None = None
    """A photo or a document; none for other attachments."""
    filled: Mapping[str, str] = field(default_factory=dict, repr=False)
    """The fields of a page's form, by their keys."""
    seen: str = ""
    """The route that the page showed when this happened; empty if unknown."""
    upload: Upload | None = field(default=None, repr=False)
    """The file itself, once it has been downloaded and inspected."""
    device: str = ""
    """Which of the person's browsers sent it; empty for anything else."""
    tab: Tab | None = None
    reply_key: str = ""
    """The public key of that browser."""
    update_id: int = 0
    """Set only where a browser waits for the reply."""
    sent_at: int = 0
    """When a message was written, in milliseconds of its channel's clock."""
    withheld: bool = False
    """All but a command's name was discarded before the inbox: it may have been a secret choice."""
    is_queued: bool = False
    """The page held this tap back, so it was made before the present screen was drawn."""
    from_group: bool = False
    """It was written in a group, so it answers no question of the private chat."""
    is_timed: bool = False
    """Zalo has given `sent_at`; otherwise that is only the time of arrival."""
    thread: int = 0
    """The topic of a forum in which it was written; 0 for none."""
    quoted_id: int = 0
    """The bot's message to which it replies in a private chat; 0 for none."""
    is_forwarded: bool = False
    drawn_at: int = 0
    """When the pressed message or the page last changed, in seconds since the epoch; or 0."""
    is_unreadable: bool = False
    """It has content of a kind that the bot does not know, such as Telegram's `rich_message`."""


# -- updates --------------------------------------------------------------------------------------
# The inbox stores the updates of every channel in Telegram's format.


ALLOWED_UPDATES = ("message", "callback_query", "my_chat_member", "edited_message")
PRIVATE = "private"
Json = Mapping[str, Any]


def decode_update(body: str) -> dict[str, Any]:
    """Decode the JSON body of an inbox row."""
    loaded: dict[str, Any] = json.loads(body)
    return loaded


def get_lane_id(raw: Mapping[str, Any]) -> int:
    """Return the id of the update's sender, or else of its chat; 0 if the bot ignores it."""
    for kind in ALLOWED_UPDATES:
        body = raw.get(kind)
        if isinstance(body, Mapping):
            sender = body.get("from") or body.get("chat") or {}
            return int(sender.get("id", 0))
    return 0


_PRESSED_MESSAGE_FIELDS = ("message_id", "chat", "date", "edit_date")
"""All that a press needs of the message that held the button."""


_QUOTING_FIELDS = frozenset({"reply_to_message", "external_reply", "quote", "pinned_message"})
"""Fields in which a message contains another one, which may be our own card."""


def strip_quoted_messages(raw: Mapping[str, Any]) -> Mapping[str, Any]:
    """Remove the content of the pressed or quoted message before the update is stored.

    That message may show an uncast ballot choice, and the inbox may end up in a backup. An edit
    is never read, so it loses its content too.
    """
    if isinstance(edit := raw.get("edited_message"), Mapping):
        envelope = {key: edit[key] for key in (*_PRESSED_MESSAGE_FIELDS, "from") if key in edit}
        has_words = "text" in edit or "caption" in edit  # a live location edits itself
        return {**raw, "edited_message": envelope if has_words else {}}
    if isinstance(raw_message := raw.get("message"), Mapping) and not _QUOTING_FIELDS.isdisjoint(
        raw_message
    ):
        kept = {key: value for key, value in raw_message.items() if key not in _QUOTING_FIELDS}
        author = raw_message.get("reply_to_message", {}).get("from", {})
        if author.get("is_bot"):
            kept["replies_to"] = author.get("username", "")
            kept["quoted_id"] = raw_message["reply_to_message"].get("message_id", 0)
        return {**raw, "message": kept}
    query = raw.get("callback_query")
    if not isinstance(query, Mapping) or not isinstance(query.get("message"), Mapping):
        return raw
    message = {
        key: query["message"][key] for key in _PRESSED_MESSAGE_FIELDS if key in query["message"]
    }
    return {**raw, "callback_query": {**query, "message": message}}


def read_group_message(raw: Mapping[str, Any]) -> tuple[int, str] | None:
    """Return a group's id and all that its members can read in a message; None for other updates.

    That includes captions, the addresses behind links, and what anonymous admins write.
    """
    message = raw.get("message")
    if message is None or message["chat"]["type"] == PRIVATE:
        return None
    marks = [*message.get("entities", ()), *message.get("caption_entities", ())]
    links = (mark.get("url", "") for mark in marks)
    parts = (message.get("text", ""), message.get("caption", ""), *links)
    return message["chat"]["id"], " ".join(parts)


def parse_event(raw: Mapping[str, Any]) -> Event | None:
    """Return the event in a raw update; None if the bot ignores it.

    A press needs six fields; building the library's objects for it costs more than its turn.
    """
    event = _parse_update(raw)
    if event is not None and "zalo" in raw:
        return replace(event, **raw["zalo"])
    if event is None or "page" not in raw:
        return event
    page = raw["page"]
    tab = Tab(**page["tab"]) if "tab" in page else None
    return replace(event, **{**page, "tab": tab}, update_id=raw["update_id"])


def _parse_update(raw: Json) -> Event | None:
    if "callback_query" in raw:
        return _parse_callback(raw["callback_query"])
    if "message" in raw:
        return _parse_message(raw["message"])
    if "my_chat_member" in raw:
        return _parse_membership_change(raw["my_chat_member"])
    if (edit := raw.get("edited_message")) and edit["chat"]["type"] == PRIVATE:
        return _make_event("edited", edit["chat"], edit["from"], edit["message_id"])
    return None


def _make_event(kind: Kind, chat: Json, user: Json, message_id: int = 0, **more: Any) -> Event:
    return Event(
        kind=kind,
        chat_id=chat["id"],
        private=chat["type"] == PRIVATE,
        user_id=user["id"],
        first_name=user["first_name"],
        language=user.get("language_code", ""),
        message_id=message_id,
        **more,
    )


def _parse_callback(query: Json) -> Event | None:
    message = query.get("message")
    if message is None or "data" not in query:
        return None
    return _make_event(
        "tap",
        message["chat"],
        query["from"],
        message["message_id"],
        text=query["data"],
        callback_id=query["id"],
        seen=query.get("seen", ""),
        device=query.get("device", ""),
        drawn_at=message.get("edit_date") or message.get("date", 0),
    )


def _parse_message(message: Json) -> Event | None:
    chat = message["chat"]
    user = message.get("from")
    if "migrate_to_chat_id" in message:
        return Event(
            "migrated", chat["id"], private=False, new_chat_id=message["migrate_to_chat_id"]
        )
    if "sender_chat" in message and not message.get("is_automatic_forward"):
        user = {"id": 0, "first_name": ""}  # an admin who writes as the group is nobody we know
    elif user is None or user.get("is_bot") or "sender_chat" in message:
        return None
    thread = message["message_thread_id"] if message.get("is_topic_message") else 0
    sent_at = message.get("date", 0) * 1000
    event = _make_event("text", chat, user, message["message_id"], thread=thread, sent_at=sent_at)
    quoted_id = message.get("quoted_id", 0) if event.private else 0
    event = replace(event, quoted_id=quoted_id, is_forwarded="forward_origin" in message)
    text = message.get("text")
    if text is not None and text.startswith("/"):
        word = text.split(maxsplit=1)[0]
        rest = text.removeprefix(word).strip()
        command, _, mention = word[1:].partition("@")
        return replace(event, kind="command", text=rest, command=command.lower(), mention=mention)
    event = replace(event, seen=message.get("seen", ""), mention=message.get("replies_to", ""))
    return _parse_form_or_file(message, event) if text is None else replace(event, text=text)


def _parse_form_or_file(message: Json, event: Event) -> Event | None:
    """Parse a message without text; None for a service notice, or a group's unknown content."""
    if "filled" in message:
        return replace(event, kind="filled", filled=message["filled"])
    if not _ATTACHMENTS & message.keys():
        is_written = event.private and not _is_service_notice(message)
        return replace(event, kind="file", is_unreadable=True) if is_written else None
    caption = "" if event.private else message.get("caption", "")
    return replace(event, kind="file", file=_find_file(message), text=caption)


def _is_service_notice(message: Json) -> bool:
    """Say whether Telegram itself has written a message, which then awaits no answer."""
    if not message.keys() - _ENVELOPE:  # a pin, whose content is removed before the inbox
        return True
    return any(name.startswith(_SERVICE_NOTICES) for name in message)


def list_content_fields(raw: Json) -> list[str]:
    """List the names of the fields that hold a message's content, such as `text` or `photo`."""
    return sorted(raw.get("message", {}).keys() - _ENVELOPE)


def _find_file(message: Json) -> FileRef | None:
    """Return the document, or the photo in its largest size; None for other attachments."""
    if photos := message.get("photo"):
        largest = max(photos, key=lambda size: size["width"] * size["height"])
        return _make_file_ref("photo", largest, message)
    if "document" in message and "animation" not in message:
        return _make_file_ref("document", message["document"], message)
    return None


def _make_file_ref(kind: Literal["photo", "document"], file: Json, message: Json) -> FileRef:
    return FileRef(
        id=file["file_id"],
        unique_id=file["file_unique_id"],
        kind=kind,
        name=file.get("file_name", ""),
        size=file.get("file_size", 0),
        mime=file.get("mime_type", ""),
        caption=message.get("caption", ""),
        album=message.get("media_group_id", ""),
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
_ENVELOPE = frozenset(
    {"message_id", "message_thread_id", "is_topic_message", "from", "chat", "date"}
)
_SERVICE_NOTICES = (
    *("pinned_message", "message_auto_delete_timer_changed", "chat_background_set"),
    *("write_access_allowed", "connected_website", "proximity_alert_triggered", "forum_topic_"),
    *("successful_payment", "refunded_payment", "gift", "unique_gift", "checklist_tasks_"),
)
"""How the fields of the notices begin that Telegram puts into a private chat."""


def _parse_membership_change(change: Json) -> Event | None:
    chat = change["chat"]
    user = change["from"]
    here = _is_chat_member(change["new_chat_member"])
    if here == _is_chat_member(change["old_chat_member"]):
        return _make_event("rights", chat, user) if here and chat["type"] != PRIVATE else None
    if chat["type"] == PRIVATE:
        return _make_event("unblocked" if here else "blocked", chat, user)
    return _make_event("added" if here else "removed", chat, user)


def _is_chat_member(member: Json) -> bool:
    """Say whether a chat member is in the chat; a restricted one may have left."""
    there = member["status"] in {"member", "administrator"}
    return there or (member["status"] == "restricted" and bool(member.get("is_member")))
