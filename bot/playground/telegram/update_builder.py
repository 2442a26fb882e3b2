"""Turns messages and membership changes into the updates that the bot receives."""

from bot.playground.bot_api.params import Json
from bot.playground.telegram.chats import MEMBERS, Chat, Post
from bot.playground.telegram.state import World

ADMIN_RIGHTS = (
    "can_be_edited",
    "can_manage_chat",
    "can_change_info",
    "can_delete_messages",
    "can_invite_users",
    "can_restrict_members",
    "can_pin_messages",
    "can_manage_video_chats",
    "can_promote_members",
    "can_post_stories",
    "can_edit_stories",
    "can_delete_stories",
    "can_send_welcome_messages",
    "is_anonymous",
)
DENIED = {"can_be_edited", "is_anonymous"}
MEMBER_RIGHTS = (
    "can_send_messages",
    "can_send_audios",
    "can_send_documents",
    "can_send_photos",
    "can_send_videos",
    "can_send_video_notes",
    "can_send_voice_notes",
    "can_send_polls",
    "can_send_other_messages",
    "can_add_web_page_previews",
    "can_react_to_messages",
    "can_edit_tag",
    "can_change_info",
    "can_invite_users",
    "can_pin_messages",
    "can_manage_topics",
)


def queue_message_update(world: World, chat: Chat, post: Post) -> None:
    """Queue an update for a message, if the bot may see it."""
    if chat.type == "private" or (
        chat.present(world.bot_id) and _is_seen_by_bot(world, chat, post)
    ):
        world.updates.push("message", post.data, ("chat", chat.id))


def _is_seen_by_bot(world: World, chat: Chat, post: Post) -> bool:
    """Apply privacy mode, which lets through commands, replies and service messages: no mention."""
    if not world.privacy or post.is_service or chat.members[world.bot_id] == "administrator":
        return True
    answered = post.data.get("reply_to_message", {})
    if answered.get("from", {}).get("id") == world.bot_id:
        return True
    text = post.data.get("text", "").lower()
    addressee = text.split(maxsplit=1)[0].partition("@")[2] if text.startswith("/") else None
    return addressee in ("", world.bot["username"].lower())


def describe_membership(world: World, chat: Chat, user_id: int) -> Json:
    """Return a user's membership in a chat as a Bot API ChatMember."""
    status = chat.members.get(user_id, "left")
    place: Json = {"user": world.describe_user(user_id), "status": status}
    if status == "administrator":
        place |= {right: right not in DENIED for right in ADMIN_RIGHTS}
    elif status == "creator":
        place["is_anonymous"] = False
    elif status == "restricted":  # here: one who may only read
        place |= {"is_member": True, "until_date": 0, **dict.fromkeys(MEMBER_RIGHTS, False)}
    elif status == "kicked":
        place["until_date"] = 0
    return place


def change_member_status(world: World, chat: Chat, user_id: int, status: str, by: int) -> None:
    """Change a user's status in a chat, with the resulting update and service message."""
    was = chat.present(user_id)
    before = describe_membership(world, chat, user_id)
    chat.members[user_id] = status
    report_member(world, chat, user_id, before, by)
    if chat.type != "private" and was != (status in MEMBERS):
        _announce(world, chat, user_id, by, joined=not was)


def report_member(world: World, chat: Chat, user_id: int, before: Json, by: int) -> None:
    """Queue the my_chat_member or chat_member update for a change of status."""
    kind = "my_chat_member" if user_id == world.bot_id else "chat_member"
    body = {
        "chat": chat.to_json(),
        "from": world.describe_user(by),
        "date": int(world.clock().timestamp()),
        "old_chat_member": before,
        "new_chat_member": describe_membership(world, chat, user_id),
    }
    world.updates.push(kind, body, ("member", chat.id))


def _announce(world: World, chat: Chat, user_id: int, by: int, *, joined: bool) -> None:
    user = world.describe_user(user_id)
    content = {"new_chat_members": [user]} if joined else {"left_chat_member": user}
    queue_message_update(world, chat, world.post(chat, by, content))
