"""What people do in the imitated Telegram: write, press buttons, block the bot, form groups."""

from typing import Any

from bot.playground.bot_api.params import Json
from bot.playground.errors import PlaygroundError
from bot.playground.telegram.access_checks import without_reply
from bot.playground.telegram.chats import Chat, Post, SimulatedUser
from bot.playground.telegram.files import StoredFile
from bot.playground.telegram.formatting import normalize_entities
from bot.playground.telegram.state import World
from bot.playground.telegram.update_builder import (
    change_member_status,
    describe_membership,
    queue_message_update,
    report_member,
)

STATUSES = {"creator", "administrator", "member", "restricted", "left", "kicked"}


def send_user_text(
    world: World,
    person: SimulatedUser,
    chat: Chat,
    text: str,
    reply_to: int | None = None,
) -> Post:
    """Send a person's text message, with commands and links marked as Telegram marks them.

    Telegram delivers no tab. Its desktop client, in which people paste tables, sends two spaces.
    """
    body, entities = normalize_entities(text.replace("\t", "  "), [])
    if not body:
        raise PlaygroundError(400, "An empty message cannot be sent.")
    content: Json = {"text": body, "entities": entities} if entities else {"text": body}
    return _send(world, person, chat, content, reply_to=reply_to)


def send_file(
    world: World, person: SimulatedUser, chat: Chat, file: StoredFile, caption: str, album: str = ""
) -> Post:
    """Send a photo or a document; files of one `album` (World.next_album) belong together."""
    content = file.describe()
    if album:
        content["media_group_id"] = album
    body, entities = normalize_entities(caption, [])
    if body:
        content["caption"] = body
    if entities:
        content["caption_entities"] = entities
    return _send(world, person, chat, content, file=file)


def _send(
    world: World,
    person: SimulatedUser,
    chat: Chat,
    content: Json,
    *,
    file: StoredFile | None = None,
    reply_to: int | None = None,
) -> Post:
    _check_able(person, chat)
    if reply_to is not None:
        if reply_to not in chat.posts:
            raise PlaygroundError(404, f"There is no message {reply_to} to reply to.")
        content["reply_to_message"] = without_reply(chat.posts[reply_to].data)
    person.started = person.started or chat.type == "private"
    chat.unread[person.id] = 0
    post = world.post(chat, person.id, content, file)
    queue_message_update(world, chat, post)
    return post


def _check_able(person: SimulatedUser, chat: Chat) -> None:
    if person.deactivated:
        raise PlaygroundError(409, f"{person.first_name} has deleted the account.")
    if chat.type == "private" and person.blocked:
        raise PlaygroundError(409, f"{person.first_name} has blocked the bot.")
    if chat.migrated_to is not None:
        raise PlaygroundError(409, f"The group is now the supergroup {chat.migrated_to}.")


def delete_user_message(
    world: World, person: SimulatedUser, chat: Chat, message_id: int, *, for_all: bool
) -> None:
    """Delete a message for everybody, or hide it from this person only."""
    post = chat.posts.get(message_id)
    if post is None:
        raise PlaygroundError(404, f"There is no message {message_id} to delete.")
    if for_all:
        chat.just_deleted.add(message_id)
        world.delete(chat, post)
    else:
        post.hidden_from |= {person.id}


def press_button(
    world: World, person: SimulatedUser, chat: Chat, message_id: int, button: Any
) -> Json:
    """Press an inline button, named by its label or by {"data"}. A link sends no update."""
    _check_able(person, chat)
    post = chat.posts.get(message_id)
    pressed = post and _find_button(post.data, button)
    if not post or not pressed or person.id in post.hidden_from:
        raise PlaygroundError(404, f"Message {message_id} has no button {button!r} now.")
    if "callback_data" not in pressed:
        return {"callback_query_id": None, "url": pressed.get("url")}
    query_id = world.open_query(person, chat)
    body = {
        "id": query_id,
        "from": person.to_user(),
        "message": post.data,
        "chat_instance": str(chat.id * 7_919),
        "data": pressed["callback_data"],
    }
    world.updates.push("callback_query", body, ("user", person.id))
    return {"callback_query_id": query_id}


def _find_button(data: Json, wanted: Any) -> Json | None:
    rows: list[list[Json]] = data.get("reply_markup", {}).get("inline_keyboard", [])
    field = "text"
    value = wanted
    if isinstance(wanted, dict):
        field = "callback_data"
        value = wanted.get("data")
    return next((button for row in rows for button in row if button.get(field) == value), None)


def set_blocked(world: World, person: SimulatedUser, blocked: bool) -> None:
    """Block or unblock the bot, which gets an update only if the state changes."""
    if person.blocked == blocked:
        return
    chat = world.chats[person.id]
    before = describe_membership(world, chat, world.bot_id)
    person.blocked = blocked
    chat.members[world.bot_id] = "kicked" if blocked else "member"
    report_member(world, chat, world.bot_id, before, by=person.id)


def deactivate_account(world: World, person: SimulatedUser) -> None:
    """Delete the account; Telegram does not tell the bot."""
    person.deactivated = True
    world.chats[person.id].touch(world.take_next_version())


def create_group(world: World, title: str, members: list[int], *, bot_admin: bool = False) -> int:
    """Create a basic group with the bot in it and return its id. The first member owns it."""
    if not title.strip() or not members:
        raise PlaygroundError(400, "A group needs a title and at least one member.")
    people = [world.get_person(person_id) for person_id in members]
    chat = Chat(-4_000_000_001 - len(world.chats), "group", title)
    chat.members = {person.id: "member" for person in people} | {people[0].id: "creator"}
    world.chats[chat.id] = chat
    before = describe_membership(world, chat, world.bot_id)
    chat.members[world.bot_id] = "administrator" if bot_admin else "member"
    report_member(world, chat, world.bot_id, before, by=people[0].id)
    queue_message_update(world, chat, world.post(chat, people[0].id, {"group_chat_created": True}))
    return chat.id


def migrate_to_supergroup(world: World, chat: Chat, *, joins_first: bool = True) -> int:
    """Turn a group into a supergroup and return the new id; the old one stops working.

    Telegram also reports the bot as joining the new chat, before or after the migration.
    """
    if chat.type != "group" or chat.migrated_to is not None:
        raise PlaygroundError(409, "Only a basic group can become a supergroup, and once.")
    owner = next(iter(chat.members))
    new = Chat(-1_000_000_000_000 + chat.id, "supergroup", chat.title)
    outside = describe_membership(world, new, world.bot_id)
    new.members = dict(chat.members)
    world.chats[new.id] = new
    has_bot = new.present(world.bot_id)
    if has_bot and joins_first:
        report_member(world, new, world.bot_id, outside, by=owner)
    queue_message_update(world, chat, world.post(chat, owner, {"migrate_to_chat_id": new.id}))
    chat.migrated_to = new.id
    queue_message_update(world, new, world.post(new, owner, {"migrate_from_chat_id": chat.id}))
    if has_bot and not joins_first:
        report_member(world, new, world.bot_id, outside, by=owner)
    return new.id


def set_member(world: World, chat: Chat, user_id: int, status: str, by: int | None = None) -> None:
    """Add, promote or remove somebody in a group: a person, or the bot."""
    if chat.type == "private" or status not in STATUSES:
        raise PlaygroundError(400, f"A group member cannot become {status!r}.")
    if user_id != world.bot_id:
        world.get_person(user_id)
    actor = by if by is not None else next(iter(chat.members))
    change_member_status(world, chat, user_id, status, by=actor)
