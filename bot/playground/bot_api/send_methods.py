"""Bot API: new messages."""

from datetime import timedelta
from pathlib import Path
from typing import Any

from bot.playground.bot_api.params import (
    Json,
    Params,
    Upload,
    read_message_caption,
    read_message_text,
)
from bot.playground.errors import ApiError, make_bad_request
from bot.playground.telegram.access_checks import (
    check_speaking,
    check_writable,
    find_chat,
    reply_to,
    require_writable_chat,
)
from bot.playground.telegram.chats import Chat, Post
from bot.playground.telegram.files import MAX_DOWNLOAD, MAX_UPLOAD, StoredFile
from bot.playground.telegram.keyboards import read_markup
from bot.playground.telegram.state import World

ALBUM = range(2, 11)
TYPING = timedelta(seconds=5)
CAPTION_FIELDS = ("caption", "caption_entities")
ACTIONS = {
    "typing",
    "upload_photo",
    "record_video",
    "upload_video",
    "record_voice",
    "upload_voice",
    "upload_document",
    "choose_sticker",
    "find_location",
    "record_video_note",
    "upload_video_note",
}


def send_message(world: World, params: Params) -> Json:
    """Send a text message."""
    return _send(world, params, read_message_text(params))


def send_photo(world: World, params: Params) -> Json:
    """Send a photo with an optional caption."""
    return _send_file(world, params, "photo")


def send_document(world: World, params: Params) -> Json:
    """Send a document with an optional caption."""
    return _send_file(world, params, "document")


def _send_file(world: World, params: Params, kind: str) -> Json:
    find_chat(world, params)
    caption = read_message_caption(params)
    stored = read_file(world, params, kind, params.values.get(kind))
    return _send(world, params, {**stored.describe(), **caption}, stored)


def _send(world: World, params: Params, content: Json, stored: StoredFile | None = None) -> Json:
    chat = require_writable_chat(world, params)
    inline, other = read_markup(params)
    content = {**reply_to(world, chat, params), **content}
    if inline:
        content["reply_markup"] = inline
    if params.read_flag("protect_content"):
        content["has_protected_content"] = True
    if thread := params.read_integer("message_thread_id"):
        content |= {"message_thread_id": thread, "is_topic_message": True}
    _show_keyboard(chat, other)
    return _post(world, chat, content, stored).data


def _post(world: World, chat: Chat, content: Json, stored: StoredFile | None = None) -> Post:
    check_speaking(world, chat, f"{stored.kind}s" if stored else "text messages")
    chat.typing_until = None
    return world.post(chat, world.bot_id, content, stored)


def _show_keyboard(chat: Chat, markup: Json | None) -> None:
    """Set or remove the reply keyboard, which belongs to the chat and not to the message."""
    if markup and "keyboard" in markup:
        chat.keyboard = markup
    elif markup and markup.get("remove_keyboard"):
        chat.keyboard = None


def read_file(world: World, params: Params, kind: str, value: Any) -> StoredFile:
    """Resolve a file parameter: an upload, an `attach://` reference or a known file_id."""
    if isinstance(value, str) and value.startswith("attach://"):
        value = params.values.get(value.removeprefix("attach://"))
    if isinstance(value, Upload):
        if len(value.content) > MAX_UPLOAD:
            raise ApiError(413, "Request Entity Too Large")
        return world.files.keep(value, kind)
    if not value:
        raise make_bad_request(f"there is no {kind} in the request")
    return world.files.find(str(value), kind)


def send_media_group(world: World, params: Params) -> list[Json]:
    """Send an album as one message per item, all with the same `media_group_id`."""
    items = params.read_structure("media")
    if not isinstance(items, list) or len(items) not in ALBUM:
        raise make_bad_request("expected from 2 to 10 messages to send as an album")
    media = [read_media(world, params, item) for item in items]
    person = world.people.get(find_chat(world, params).id)
    if person is not None and person.blocked:  # worded differently from a single message's error
        raise make_bad_request('failed to send message #1 with the error message "USER_IS_BLOCKED"')
    chat = require_writable_chat(world, params)
    extra = {**reply_to(world, chat, params), "media_group_id": world.take_next_album()}
    return [_post(world, chat, {**extra, **content}, file).data for content, file in media]


def read_media(world: World, params: Params, item: Any) -> tuple[Json, StoredFile]:
    """Read one InputMedia; return the message's content and its file."""
    kind = item.get("type") if isinstance(item, dict) else None
    if kind not in {"photo", "document"}:
        raise make_bad_request("can't parse InputMedia: type must be photo or document here")
    stored = read_file(world, params, kind, item.get("media"))
    return {**stored.describe(), **read_message_caption(Params(item))}, stored


def _require_source_post(world: World, params: Params, refusal: str) -> Post:
    source = find_chat(world, params, "from_chat_id")
    post = source.posts.get(params.read_integer("message_id"))
    if post is None:
        raise make_bad_request(refusal)
    return post


def copy_message(world: World, params: Params) -> Json:
    """Send a copy of a message as the bot's own, optionally with a new caption or keyboard."""
    post = _require_source_post(world, params, "message to copy not found")
    if post.is_service:
        raise make_bad_request("message can't be copied")
    content = _copy_content(post)
    if "caption" in params and "text" not in content:
        content = {key: value for key, value in content.items() if key not in CAPTION_FIELDS}
        content |= read_message_caption(params)
    return {"message_id": _send(world, params, content, post.file)["message_id"]}


def forward_message(world: World, params: Params) -> Json:
    """Forward a message, naming its origin."""
    post = _require_source_post(world, params, "message to forward not found")
    if post.is_service:
        raise make_bad_request("message can't be forwarded")
    chat = require_writable_chat(world, params)
    origin = {"type": "user", "date": post.data["date"], "sender_user": post.data["from"]}
    return _post(world, chat, {**_copy_content(post), "forward_origin": origin}, post.file).data


def _copy_content(post: Post) -> Json:
    shown = ("text", "entities", "photo", "document", *CAPTION_FIELDS)
    return {key: post.data[key] for key in shown if key in post.data}


def send_chat_action(world: World, params: Params) -> bool:
    """Show "typing…" for five seconds."""
    if params.read_text("action") not in ACTIONS:
        raise make_bad_request("wrong parameter action in request")
    chat = find_chat(world, params)
    check_writable(world, chat)
    chat.typing_until = world.clock() + TYPING
    chat.touch(world.take_next_version())
    return True


def get_file(world: World, params: Params) -> Json:
    """Return the download path of a file of at most 20 MB."""
    stored = world.files.by_id.get(params.read_text("file_id"))
    if stored is None:
        raise make_bad_request("invalid file_id")
    size = len(stored.content)
    if size > MAX_DOWNLOAD:
        raise make_bad_request("file is too big")
    return {
        "file_id": stored.id,
        "file_unique_id": stored.unique_id,
        "file_size": size,
        "file_path": _write_to_disk(world.local, stored) if world.local else stored.path,
    }


def _write_to_disk(folder: Path, stored: StoredFile) -> str:
    place = folder / stored.path
    place.parent.mkdir(parents=True, exist_ok=True)
    place.write_bytes(stored.content)
    return str(place)


METHODS = {
    "sendMessage": send_message,
    "sendPhoto": send_photo,
    "sendDocument": send_document,
    "sendMediaGroup": send_media_group,
    "copyMessage": copy_message,
    "forwardMessage": forward_message,
    "sendChatAction": send_chat_action,
    "getFile": get_file,
}
