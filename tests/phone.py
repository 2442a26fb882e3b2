"""Somebody with Telegram: types, presses by label, reads."""

import re
from copy import deepcopy

from bot.playground.bot_api.params import Upload
from bot.playground.telegram.user_actions import press_button, send_file, send_user_text
from handlers.home.tasks.task import strip_leading_emoji

CONFIRMING = ("ask.confirm", "appraisal.save", "appraisal.reply", "cross.save")

_LINKING = ("menu.", "board.show", "settings.show", "announce.list")


class Phone:
    """A person at a phone: types, presses by label, reads."""

    def __init__(self, stage, user_id):
        self.stage, self.user_id = stage, user_id
        self.person = stage.world.get_person(user_id)
        self.chat = stage.world.get_chat(self.person)

    # -- acts ---------------------------------------------------------------------------------

    async def send(self, text):
        """Type a text and wait for what comes of it."""
        send_user_text(self.stage.world, self.person, self.chat, text)
        await self.stage.settle()

    async def enter(self, text):
        """Type a text that is only proposed, and confirm it; it replaces any draft."""
        await self.send(text)
        buttons = [label for label in self.buttons if self.data(label).startswith(CONFIRMING)]
        assert buttons, f"{text!r} was not proposed; there are {self.buttons}\n{self.card}"
        await self.tap(buttons[0])

    async def send_file(
        self,
        name="anh.pdf",
        content=b"%PDF-1.4",
        kind="document",
        caption="",
        album="",
        *,
        mime="application/octet-stream",
        settle=True,
    ):
        """Send a document, or a photo; files of an `album` (`take_next_album`) together."""
        stored = self.stage.world.files.keep(Upload(name, mime, content), kind)
        send_file(self.stage.world, self.person, self.chat, stored, caption, album)
        if settle:
            await self.stage.settle()

    async def send_photo(self, content, caption="", album="", *, settle=True):
        """Send a picture as a photo; Telegram gives it no name."""
        await self.send_file("", content, "photo", caption, album, mime="image/jpeg", settle=settle)

    async def tap(self, label, *, message_id=None, settle=True):
        """Press the button whose label holds `label`, on the newest message that has one."""
        message_id, button = self._button(label, message_id)
        press_button(self.stage.world, self.person, self.chat, message_id, button["text"])
        if settle:
            await self.stage.settle()

    async def seeks(self, label):
        """Press the button of the home card, or the one behind its menus and `_LINKING` screens."""
        wanted, paths, seen = strip_leading_emoji(label), [()], set()
        fold = str.lower if wanted.islower() else str
        await self.stage.settle()  # a letter on its way would cover the menu
        for path in paths:
            await self.send("/start")
            for step in path:
                await self.tap(step)
            if labels := [
                button_label for button_label in self.buttons if wanted in fold(button_label)
            ]:
                await self.tap(min(labels, key=len))
                return
            for button_label in self.buttons:
                if (route := self.data(button_label)).startswith(_LINKING) and route not in seen:
                    seen.add(route)
                    paths.append((*path, button_label))
        raise LookupError(f"no way to {label!r} from the home card")

    async def tap_data(self, data, message_id=None):
        """Press with a payload of one's own making, as a forged client would."""
        post = self.at(message_id or self.card_id)
        await self.send_press({"message": post.data, "data": data})

    def prepare_press(self, label):
        """Return what the phone would send for a button, even if its message changes meanwhile."""
        message_id, button = self._button(label)
        return {"message": deepcopy(self.at(message_id).data), "data": button["callback_data"]}

    async def send_press(self, query):
        """Send a press, given as its message and its payload."""
        body = {
            "id": self.stage.world.open_query(self.person, self.chat),
            "from": self.person.to_user(),
            "chat_instance": "1",
            **query,
        }
        self.stage.world.updates.push("callback_query", body, ("user", self.user_id))
        await self.stage.settle()

    def _button(self, label, message_id=None):
        posts = [self.at(message_id)] if message_id else reversed(self.posts)
        for post in posts:
            for row in post.data.get("reply_markup", {}).get("inline_keyboard", []):
                for button in row:
                    if label in button["text"]:
                        return post.id, button
        raise LookupError(f"no button {label!r}; there are {self.buttons}\n{self.text}")

    # -- what is to be seen -------------------------------------------------------------------

    def at(self, message_id):
        """A message by its number."""
        return self.chat.posts[message_id]

    @property
    def posts(self):
        all_posts = [self.chat.posts[key] for key in sorted(self.chat.posts)]
        return [post for post in all_posts if self.user_id not in post.hidden_from]

    @property
    def from_bot(self):
        """What the bot has written, oldest first."""
        return [post for post in self.posts if post.sender != self.user_id and "text" in post.data]

    @property
    def text(self):
        """The newest message of the bot."""
        return self.from_bot[-1].data["text"] if self.from_bot else ""

    @property
    def files(self):
        """What the bot has sent as files, oldest first: names and contents."""
        return [
            (post.file.name, post.file.content)
            for post in self.posts
            if post.file and post.sender != self.user_id
        ]

    @property
    def texts(self):
        return [post.data["text"] for post in self.from_bot]

    @property
    def card_id(self):
        """The newest message with buttons."""
        armed = [post.id for post in self.posts if post.data.get("reply_markup")]
        return armed[-1] if armed else self.from_bot[-1].id

    @property
    def card(self):
        """Its text."""
        return self.chat.posts[self.card_id].data["text"]

    @property
    def buttons(self):
        """The labels of the newest message with buttons."""
        markup = self.chat.posts[self.card_id].data.get("reply_markup", {})
        rows = markup.get("inline_keyboard", [])
        return [button["text"] for row in rows for button in row]

    def find_caption(self, label):
        """Return the whole caption of the button that holds `label`."""
        return self._button(label)[1]["text"]

    def data(self, label):
        """The payload behind a label."""
        return self._button(label)[1]["callback_data"]

    @property
    def toast(self):
        """The last answer to a press."""
        return self.person.toasts[-1].text if self.person.toasts else ""

    @property
    def points(self):
        """The total on the card."""
        match = re.search(r"(?<=Tổng điểm: )[\d.,]+|[\d.,]+(?= điểm tự chấm)", self.card)
        return match[0] if match else None
