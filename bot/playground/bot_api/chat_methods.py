"""Bot API: chats, their members and their pins."""

from bot.playground.bot_api.params import Json, Params
from bot.playground.errors import make_bad_request
from bot.playground.telegram.access_checks import (
    check_pinning,
    check_writable,
    find_chat,
    without_reply,
)
from bot.playground.telegram.chats import MEMBERS, Chat
from bot.playground.telegram.state import World
from bot.playground.telegram.update_builder import (
    change_member_status,
    describe_membership,
    queue_message_update,
)

PERMISSIONS = (
    "can_send_messages",
    "can_send_photos",
    "can_send_documents",
    "can_send_polls",
    "can_send_other_messages",
    "can_pin_messages",
    "can_invite_users",
)


def get_chat(world: World, params: Params) -> Json:
    """Return a chat's full details, with its newest pinned message."""
    chat = find_chat(world, params)
    known = {
        **chat.to_json(),
        "accent_color_id": 0,
        "max_reaction_count": 11,
        "accepted_gift_types": dict.fromkeys(
            (
                "unlimited_gifts",
                "limited_gifts",
                "unique_gifts",
                "premium_subscription",
                "gifts_from_channels",
            ),
            False,
        ),
    }
    if chat.type != "private":
        known["permissions"] = dict.fromkeys(PERMISSIONS, not chat.muted)
    if chat.pins:
        known["pinned_message"] = without_reply(chat.posts[chat.pins[-1]].data)
    return known


def get_chat_member(world: World, params: Params) -> Json:
    """Return a user's membership in a chat."""
    chat = find_chat(world, params)
    user_id = params.read_integer("user_id")
    if user_id != world.bot_id and user_id not in world.people:
        raise make_bad_request("PARTICIPANT_ID_INVALID")
    return describe_membership(world, chat, user_id)


def get_chat_administrators(world: World, params: Params) -> list[Json]:
    """List a group's owner and administrators."""
    chat = _group(world, params)
    chiefs = {"creator", "administrator"}
    return [
        describe_membership(world, chat, user)
        for user, status in chat.members.items()
        if status in chiefs
    ]


def get_chat_member_count(world: World, params: Params) -> int:
    """Count a chat's members, including the bot."""
    chat = find_chat(world, params)
    return sum(status in MEMBERS for status in chat.members.values())


def pin_chat_message(world: World, params: Params) -> bool:
    """Pin a message, and post the service message about it."""
    chat = find_chat(world, params)
    check_writable(world, chat)
    post = chat.posts.get(params.read_integer("message_id"))
    if post is None:
        raise make_bad_request("message to pin not found")
    check_pinning(world, chat)
    if post.id in chat.pins:
        chat.pins.remove(post.id)
    chat.pins.append(post.id)
    notice = world.post(chat, world.bot_id, {"pinned_message": without_reply(post.data)})
    queue_message_update(world, chat, notice)
    return True


def unpin_chat_message(world: World, params: Params) -> bool:
    """Unpin the given message, or the one pinned last."""
    chat = find_chat(world, params)
    check_writable(world, chat)
    newest = chat.pins[-1] if chat.pins else 0
    message_id = params.read_integer("message_id", newest)
    if message_id not in chat.pins:
        raise make_bad_request("message to unpin not found")
    check_pinning(world, chat)
    chat.pins.remove(message_id)
    chat.touch(world.take_next_version())
    return True


def unpin_all_chat_messages(world: World, params: Params) -> bool:
    """Unpin all of a chat's messages."""
    chat = find_chat(world, params)
    check_writable(world, chat)
    check_pinning(world, chat)
    chat.pins.clear()
    chat.touch(world.take_next_version())
    return True


def leave_chat(world: World, params: Params) -> bool:
    """Remove the bot from a group."""
    chat = _group(world, params)
    change_member_status(world, chat, world.bot_id, "left", by=world.bot_id)
    return True


def _group(world: World, params: Params) -> Chat:
    chat = find_chat(world, params)
    if chat.type == "private":
        raise make_bad_request("there are no administrators in the private chat")
    check_writable(world, chat)
    return chat


METHODS = {
    "getChat": get_chat,
    "getChatMember": get_chat_member,
    "getChatAdministrators": get_chat_administrators,
    "getChatMemberCount": get_chat_member_count,
    "pinChatMessage": pin_chat_message,
    "unpinChatMessage": unpin_chat_message,
    "unpinAllChatMessages": unpin_all_chat_messages,
    "leaveChat": leave_chat,
}
