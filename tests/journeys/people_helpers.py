"""People who know only what they read: in Zalo, in Telegram, and at the office PC."""

import re
from datetime import timedelta

from tests.documents.sample_files import picture
from tests.newcomer.browser import Browser, read_text
from tests.page.phone import PagePhone
from tests.zalo import reading_helpers

READING = timedelta(seconds=5)
PATIENCE = 5
"""How often somebody sends a message that gets no reply."""


class Text:
    """A text that somebody is about to send."""

    def __init__(self, person, text):
        self.person = person
        self.text = text
        question = person.texts[-1] if person.texts else ""
        self.label = reading_helpers.find_label(question, text)
        self.is_verb = text == reading_helpers.find_verb(question)

    def __str__(self):
        return f"{self.person.name} sends {self.text!r} ({self.label})"

    async def deliver(self):
        await self.person.deliver_text(self.text)

    def find_again(self):
        """Return what gives the same answer to the newest message; None if that asks otherwise."""
        if not self.label:
            return self
        key = reading_helpers.find_key(self.person.screen, self.label)
        return key and Text(self.person, key)


class Photo:
    """A photo that somebody is about to send."""

    is_verb = False

    def __init__(self, person, content, code="", caption=""):
        self.person = person
        self.content = content
        self.code = code
        self.caption = caption

    def __str__(self):
        return f"{self.person.name} sends a photo"

    async def deliver(self):
        await self.person.deliver_photos([self.content], self.caption)

    def find_again(self):
        """Name its item if the bot has kept it and asks for that; else send it again."""
        is_asked = self.code and "minh chứng cho nội dung nào?" in self.person.screen
        return self.person.write(self.code) if is_asked else self


class Press:
    """A press in Telegram, from a phone that still shows the message as it is now."""

    is_verb = False

    def __init__(self, person, label):
        self.person = person
        self.label = label
        self.caption = person.phone.find_caption(label)
        self.query = person.phone.prepare_press(label)

    def __str__(self):
        return f"{self.person.name} presses {self.label!r}"

    async def deliver(self):
        await self.person.phone.send_press(self.query)

    def find_again(self):
        """Return the press of that button on the newest message; None if it is not there."""
        return Press(self.person, self.label) if self.person.is_offered(self.label) else None


class ChatUser:
    """Takes time to read before each message. A test may step in there, by `before_message`."""

    before_message = None

    def __init__(self, installation, name):
        self.installation = installation
        self.name = name

    def write(self, text):
        return Text(self, text)

    async def send_photo(self, number=0, code="", caption=""):
        """Send a picture that differs from those with another number; `code` is its item's."""
        await self.post(Photo(self, picture(size=(60 + number, 40)), code, caption))

    async def send_album(self, caption):
        """Send two pictures together, each with this caption."""
        self.installation.stage.clock.advance(READING)
        await self.deliver_photos([picture(size=(width, 50)) for width in (60, 61)], caption)

    async def post(self, message):
        if self.before_message:
            await self.before_message(message)
        self.installation.stage.clock.advance(READING)
        await message.deliver()


class ZaloUser(ChatUser):
    """Sends what a message names for a label, and writes again if no reply comes."""

    @property
    def texts(self):
        return [
            x.text for x in self.installation.zalo.arrivals.list_messages(self.name) if not x.mine
        ]

    @property
    def screen(self):
        return self.texts[-1]

    async def deliver_text(self, text):
        await self.installation.write_in_zalo(self.name, text)

    async def deliver_photos(self, contents, caption=""):
        for content in contents:
            await self.installation.write_in_zalo(self.name, caption, content)
        await self.installation.stage.later(seconds=4)  # the bot waits for the rest of an album

    def list_keys(self):
        """Return a message for each menu option that the newest message offers."""
        return [self.write(key) for key in reading_helpers.list_keys(self.screen)]

    async def send_once(self, text):
        """Send a text, and say whether a reply has come."""
        before = len(self.texts)
        await self.post(self.write(text))
        return len(self.texts) > before

    async def send(self, text):
        for _ in range(PATIENCE):
            if await self.send_once(text):
                return
        raise AssertionError(f"no reply to {text!r} after:\n{self.screen}")

    def is_offered(self, label):
        return bool(reading_helpers.find_key(self.screen, label))

    async def choose(self, *labels):
        for label in labels:
            await reading_helpers.choose(label, lambda: self.screen, self.send)

    async def follow_reminder(self):
        await self.send(re.search(r"Nhắn (\w+) để bắt đầu", self.screen)[1])

    async def confirm_part(self):
        await self.send(re.search(r"ĐẠT HẾT(?: \d+)?", self.screen)[0])

    async def go_home(self):
        await self.send("menu")


class TelegramUser(ChatUser):
    """Presses the newest button that has a label."""

    def __init__(self, installation, name):
        super().__init__(installation, name)
        self.phone = installation.stage.stranger(name)

    @property
    def texts(self):
        return self.phone.texts

    @property
    def screen(self):
        return self.phone.text

    async def send(self, text):
        await self.post(self.write(text))

    async def deliver_text(self, text):
        await self.phone.send(text)

    async def deliver_photos(self, contents, caption=""):
        for content in contents:
            await self.phone.send_photo(content, caption, "album" if len(contents) > 1 else "")

    def list_keys(self):
        """Return a press for each button of the newest message."""
        return [Press(self, label) for label in self.phone.buttons]

    def is_offered(self, label):
        return any(label in button for button in self.phone.buttons)

    async def follow_reminder(self):
        await self.choose(self.phone.buttons[0])

    async def choose(self, *labels):
        for label in labels:
            await self.post(Press(self, label))

    async def confirm_part(self):
        await self.choose(next(x for x in self.phone.buttons if "sheet.rest" in self.phone.data(x)))

    async def go_home(self):
        await self.send("/start")


class PageUser(TelegramUser):
    """Uses the web app, in a browser without scripts."""

    def __init__(self, installation, name):
        ChatUser.__init__(self, installation, name)
        self.phone = PagePhone(installation.stage)

    @property
    def screen(self):
        return self.phone.card

    async def choose(self, *labels):
        for label in labels:
            self.installation.stage.clock.advance(READING)
            await self.phone.tap(label)

    async def choose_exactly(self, label):
        """Press the button that has this label, although an earlier one may contain it."""
        rows = self.phone.at(self.phone.card_id).data["reply_markup"]["inline_keyboard"]
        [data] = (x["callback_data"] for row in rows for x in row if x["text"] == label)
        self.installation.stage.clock.advance(READING)
        await self.phone.tap_data(data)


class OfficePC(Browser):
    """The browser on the machine that runs the program."""

    def __init__(self, stage):
        super().__init__(stage.serve_page)
        self.stage = stage

    async def choose(self, label, answers=None, file=None):
        """Press a button, having filled in the fields whose labels hold the keys of `answers`."""
        controls = [x for x in self.tree.xpath("//main//a | //button") if label in read_text(x)]
        assert controls, f"no {label!r} on: {self.text}"
        typed = {
            field.name: answer
            for words, answer in (answers or {}).items()
            for question, field in self.list_fields(controls[0])
            if words in question
        }
        self.stage.clock.advance(READING)
        await self.press(controls[0], typed, file)
        await self.stage.settle()
        assert not self.refusal, self.text
