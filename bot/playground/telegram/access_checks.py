"""Checks which chats and messages the bot may access, with Telegram's errors."""

from bot.playground.bot_api.params import Json, Params
from bot.playground.errors import ApiError, make_bad_request, make_forbidden_error
from bot.playground.telegram.chats import Chat, Post
from bot.playground.telegram.state import World


def find_chat(world: World, params: Params, field: str = "chat_id") -> Chat:
    """Return the chat that the call names, whether or not the bot may write there."""
    value = params.values.get(field)
    if value is None or value == "":
        raise make_bad_request("chat_id is empty")
    try:
        chat = world.chats.get(int(value))
    except TypeError, ValueError, OverflowError:
        chat = None
    if chat is None or not _is_known(world, chat):
        raise make_bad_request("chat not found")
    if chat.migrated_to is not None:
        raise ApiError(
            400,
            "Bad Request: group chat was upgraded to a supergroup chat",
            migrate_to_chat_id=chat.migrated_to,
        )
    return chat


def _is_known(world: World, chat: Chat) -> bool:
    """Tell whether the bot knows a chat: a person must have written or share a group with it."""
    person = world.people.get(chat.id)
    return (
        person is None
        or person.started
        or any(
            chat.type != "private" and chat.present(person.id) and chat.present(world.bot_id)
            for chat in world.chats.values()
        )
    )


def require_writable_chat(world: World, params: Params) -> Chat:
    """Return the call's chat if the bot may write there; count it against the rate limits."""
    chat = find_chat(world, params)
    check_writable(world, chat)
    if world.flood is not None:
        world.flood.pass_one(chat)
    return chat


def check_writable(world: World, chat: Chat) -> None:
    """Refuse as Telegram does when people or their groups have shut the bot out."""
    person = world.people.get(chat.id)
    if person is None:
        _check_group(world, chat)
    elif person.deactivated:
        raise make_forbidden_error("user is deactivated")
    elif person.blocked:
        raise make_forbidden_error("bot was blocked by the user")
    elif not person.started:
        raise make_forbidden_error("bot can't initiate conversation with a user")


def _check_group(world: World, chat: Chat) -> None:
    status = chat.members.get(world.bot_id, "left")
    if status == "kicked":
        raise make_forbidden_error(f"bot was kicked from the {chat.type} chat")
    if status == "left":
        raise make_forbidden_error(f"bot is not a member of the {chat.type} chat")


def check_speaking(world: World, chat: Chat, what: str) -> None:
    """Refuse to send `what` to a group in which the bot may only read."""
    status = chat.members.get(world.bot_id)
    if chat.type != "private" and (status == "restricted" or (chat.muted and status == "member")):
        raise make_bad_request(f"not enough rights to send {what} to the chat")


def check_pinning(world: World, chat: Chat) -> None:
    """Refuse to pin in a group unless the bot is an administrator, even if members may pin."""
    if chat.type != "private" and chat.members.get(world.bot_id) != "administrator":
        raise make_bad_request("not enough rights to manage pinned messages in the chat")


def require_own_post(world: World, chat: Chat, params: Params) -> Post:
    """Return the message that the call edits; refuse one that is not the bot's."""
    if "message_id" not in params:
        raise make_bad_request("message identifier is not specified")
    message_id = params.read_integer("message_id")
    post = chat.posts.get(message_id)
    if message_id in chat.just_deleted:
        chat.just_deleted.remove(message_id)
        raise make_bad_request("MESSAGE_ID_INVALID")
    if post is None:
        raise make_bad_request("message to edit not found")
    if post.sender != world.bot_id or post.is_service:
        raise make_bad_request("message can't be edited")
    return post


def reply_to(world: World, chat: Chat, params: Params) -> Json:
    """Return the `reply_to_message` field of a new message; empty if it is not a reply."""
    asked = params.record("reply_parameters") or {
        "message_id": params.values.get("reply_to_message_id"),
        "allow_sending_without_reply": params.read_flag("allow_sending_without_reply"),
    }
    message_id = Params(asked).read_integer("message_id")
    if not message_id:
        return {}
    source = world.chats.get(Params(asked).read_integer("chat_id", chat.id))
    post = source.posts.get(message_id) if source else None
    if post is not None:
        return {"reply_to_message": without_reply(post.data)}
    if Params(asked).read_flag("allow_sending_without_reply"):
        return {}
    raise make_bad_request("message to be replied not found")


def without_reply(data: Json) -> Json:
    """Return a message without its `reply_to_message`, for quoting it in another."""
    return {key: value for key, value in data.items() if key != "reply_to_message"}
