"""Bot API methods that edit or delete messages and answer callback queries."""

from collections.abc import Iterable
from datetime import timedelta

from bot.playground.bot_api.params import Json, Params, read_message_caption, read_message_text
from bot.playground.bot_api.send_methods import read_media
from bot.playground.errors import make_bad_request
from bot.playground.telegram.access_checks import find_chat, require_own_post, require_writable_chat
from bot.playground.telegram.chats import Chat, Post
from bot.playground.telegram.files import StoredFile
from bot.playground.telegram.keyboards import read_markup
from bot.playground.telegram.state import World

DELETABLE = timedelta(hours=48)
MAX_DELETE = 100
MAX_ANSWER = 200
TEXT = ("text", "entities")
CAPTION = ("caption", "caption_entities")
MEDIA = ("photo", "document", *CAPTION)
NOT_MODIFIED = (
    "message is not modified: specified new message content and reply markup are exactly "
    "the same as a current content and reply markup of the message"
)


def edit_message_text(world: World, params: Params) -> Json:
    """Replace a message's text and keyboard; omitting the keyboard removes it."""
    chat, post = _require_edited_post(world, params)
    if "text" not in post.data:
        raise make_bad_request("there is no text in the message to edit")
    return _edit(world, chat, post, params, content=read_message_text(params), fields=TEXT)


def edit_message_caption(world: World, params: Params) -> Json:
    """Replace a message's caption and keyboard."""
    chat, post = _require_edited_post(world, params)
    if "text" in post.data:
        raise make_bad_request("there is no caption in the message to edit")
    return _edit(world, chat, post, params, content=read_message_caption(params), fields=CAPTION)


def edit_message_media(world: World, params: Params) -> Json:
    """Replace a message's file, caption and keyboard."""
    chat, post = _require_edited_post(world, params)
    content, stored = read_media(world, params, params.read_structure("media"))
    return _edit(world, chat, post, params, content=content, fields=(*TEXT, *MEDIA), stored=stored)


def edit_message_reply_markup(world: World, params: Params) -> Json:
    """Replace or remove a message's keyboard."""
    chat, post = _require_edited_post(world, params)
    return _edit(world, chat, post, params, content={}, fields=())


def _require_edited_post(world: World, params: Params) -> tuple[Chat, Post]:
    chat = require_writable_chat(world, params)
    return chat, require_own_post(world, chat, params)


def _edit(
    world: World,
    chat: Chat,
    post: Post,
    params: Params,
    *,
    content: Json,
    fields: Iterable[str],
    stored: StoredFile | None = None,
) -> Json:
    """Replace a post's `fields` with `content`, and its keyboard with that of the call."""
    inline, _ = read_markup(params)
    replaced = {*fields, "reply_markup"}
    data = {key: value for key, value in post.data.items() if key not in replaced} | content
    if inline:
        data["reply_markup"] = inline
    if all(data.get(key) == post.data.get(key) for key in (*TEXT, *MEDIA, "reply_markup")):
        raise make_bad_request(NOT_MODIFIED)
    data["edit_date"] = int(world.clock().timestamp())
    post.file = stored or post.file
    post.edited = post.edited or bool(fields)
    world.change(chat, post, data)
    return data


def delete_message(world: World, params: Params) -> bool:
    """Delete a message that is less than 48 hours old."""
    chat = find_chat(world, params)
    post = chat.posts.get(params.read_integer("message_id"))
    if post is None:
        raise make_bad_request("message to delete not found")
    if not _may_delete(world, chat, post):
        raise make_bad_request("message can't be deleted")
    world.delete(chat, post)
    return True


def delete_messages(world: World, params: Params) -> bool:
    """Delete up to 100 messages, skipping those that are gone or cannot be deleted."""
    ids = params.read_structure("message_ids")
    are_whole = isinstance(ids, list) and all(isinstance(message_id, int) for message_id in ids)
    if not are_whole or not 0 < len(ids) <= MAX_DELETE:
        raise make_bad_request("expected from 1 to 100 message identifiers")
    chat = find_chat(world, params)
    for message_id in ids:
        post = chat.posts.get(message_id)
        if post is not None and _may_delete(world, chat, post):
            world.delete(chat, post)
    return True


def _may_delete(world: World, chat: Chat, post: Post) -> bool:
    """Tell whether the bot may delete a post: others' in groups only as an administrator."""
    allowed = (
        post.sender == world.bot_id
        or chat.type == "private"
        or chat.members.get(world.bot_id) == "administrator"
    )
    return allowed and world.clock() - post.at < DELETABLE


def answer_callback_query(world: World, params: Params) -> bool:
    """Answer a button press, with a toast or an alert if there is a text."""
    text = params.read_text("text")
    if len(text) > MAX_ANSWER:
        raise make_bad_request("MESSAGE_TOO_LONG")
    world.answer_query(params.read_text("callback_query_id"), text, params.read_flag("show_alert"))
    return True


METHODS = {
    "editMessageText": edit_message_text,
    "editMessageCaption": edit_message_caption,
    "editMessageMedia": edit_message_media,
    "editMessageReplyMarkup": edit_message_reply_markup,
    "deleteMessage": delete_message,
    "deleteMessages": delete_messages,
    "answerCallbackQuery": answer_callback_query,
}
