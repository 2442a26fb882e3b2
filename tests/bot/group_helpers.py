"""Helpers and values that `test_group.py` shares with other tests."""

import pytest

from bot.playground.telegram.update_builder import queue_message_update
from bot.playground.telegram.user_actions import create_group, press_button, send_user_text
from tests.remembered import remembered_conversation

LINK = "🔗 Gắn nhóm này với cụm"


class Group:
    """The cluster's group, as its members see it."""

    def __init__(self, stage, *phones, bot_admin=True):
        self.stage = stage
        members = [phone.user_id for phone in phones]
        if stage.by_page:
            pytest.skip("groups are Telegram's")
        self.chat = stage.world.chats[
            create_group(stage.world, "Nhóm của cụm", members, bot_admin=bot_admin)
        ]

    async def says(self, phone, text, reply_to=None):
        send_user_text(self.stage.world, phone.person, self.chat, text, reply_to)
        await self.stage.settle()

    async def gets(self, phone, text, **fields):
        """A message with further fields of the Bot API."""
        post = self.stage.world.post(self.chat, phone.user_id, {"text": text, **fields})
        queue_message_update(self.stage.world, self.chat, post)
        await self.stage.settle()

    async def press(self, phone, label=LINK):
        press_button(self.stage.world, phone.person, self.chat, self.posts[-1].id, label)
        await self.stage.settle()

    async def forges(self, phone, data):
        """A press with a payload of one's own making."""
        body = {
            "id": self.stage.world.open_query(phone.person, self.chat),
            "from": phone.person.to_user(),
            "message": self.posts[-1].data,
            "chat_instance": "1",
            "data": data,
        }
        self.stage.world.updates.push("callback_query", body, ("user", phone.user_id))
        await self.stage.settle()

    @property
    def posts(self):
        """What the bot has written."""
        bot = self.stage.world.bot_id
        return [post for _, post in sorted(self.chat.posts.items()) if post.sender == bot
                and "text" in post.data]  # fmt: skip

    @property
    def last(self):
        """The text of the bot's last post."""
        return self.posts[-1].data["text"]

    @property
    def card(self):
        """The pinned card; before anything is pinned, what was written last."""
        pinned = [post for post in self.posts if post.id in self.chat.pins[-1:]]
        return (pinned or self.posts[-1:])[0].data["text"]


def list_buttons(post):
    rows = post.data.get("reply_markup", {}).get("inline_keyboard", [])
    return [button for row in rows for button in row]


@remembered_conversation
async def linked(stage, *phones, bot_admin=True):
    """The head's group, linked to the cluster."""
    head = await stage.head()
    group = Group(stage, head, *phones, bot_admin=bot_admin)
    await stage.settle()
    await group.press(head)
    return head, group
