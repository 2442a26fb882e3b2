"""People who work in Zalo: the real app behind its real webhook, and the imitated platform."""

import asyncio
import re

import httpx

from bot.playground.zalo.bot_platform import BOT_NAME, BotPlatform
from bot.playground.zalo.official_account import AccountPlatform
from bot.zalo.access_tokens import OaApp
from bot.zalo.incoming import Doorway
from bot.zalo.official_account import OfficialAccount
from bot.zalo.service import add_webhooks
from bot.zalo.zalo_bot import ZaloBot
from models.people.tables import AddressKind
from models.shared.dates import convert_to_local
from tests.notifications.mail_helpers import PAGE
from tests.page.visitor import Visitor, served
from tests.zalo import reading_helpers

FILE_EVENTS = ("image.received", "send_image", "send_file")
TOKEN = "1783:very-secret"


class Zalo:
    """One of the two platforms, and our side of it."""

    def __init__(self, stage, kind):
        self.stage, self.kind = stage, kind
        if kind is AddressKind.ZALO_BOT:
            self.platform, self.path = BotPlatform(stage.clock, TOKEN), "/zalo/bot"
        else:
            self.platform, self.path = AccountPlatform(stage.clock, "413", "s", "k"), "/zalo"
            self.app = OaApp("413", "s", "k", self.platform.issue_first_refresh_token())
        self.platform.deliver = self.call_webhook
        stage.address, stage.talks_in_zalo = PAGE, True

    async def restart(self):
        """Start a process that shares nothing but the database with the one before."""
        stage, transport = self.stage, httpx.ASGITransport(self.platform.app)
        if self.kind is AddressKind.ZALO_BOT:
            self.ours = ZaloBot(TOKEN, "http://zalo", transport)
            await self.ours.listen(None, PAGE + self.path)
        else:
            self.ours = OfficialAccount(
                self.app, self, stage.clock, "http://oa", "http://oauth", transport
            )
            await self.ours.check_connection()
        self.ours.pause = 0.0
        stage.notifiers = {self.kind: self.ours}
        await stage.restart()

    async def run(self, work):
        """Be the account's database: the stage opens its own only after the bells exist."""
        return await self.stage.database.run(work)

    async def call_webhook(self, body, headers):
        stage = self.stage
        door = Doorway(stage.database, stage.clock, PAGE, stage.app.accept, stage.quota)
        transport = httpx.ASGITransport(add_webhooks(stage.site, stage.notifiers, door))
        async with httpx.AsyncClient(transport=transport) as wire:
            response = await wire.post(PAGE + self.path, content=body, headers=headers)
        await asyncio.gather(*getattr(self.ours, "_under_way", ()))
        return response.status_code

    async def accept_invitation(self, invitation, address):
        """Return the chat of somebody who has sent an invitation there, and agreed."""
        chat = Chat(self, address)
        await chat.send(invitation)
        await chat.choose("tôi đồng ý")
        return chat

    async def join(self, unit, address=None, *, agrees=True):
        """Return the chat of somebody who has joined on the page and bound their Zalo there."""
        chat = Chat(self, address or unit)
        async with served(self.stage) as url:
            visitor = await Visitor(self.stage, url).joins(unit)
            await visitor.look("/s/bells.show")
            await visitor.tap("Qua Zalo")
            await visitor.tap("Chỉ nhận tin báo")
            await chat.send(visitor.secret[:9])
            if agrees:
                await visitor.look("/may")
                await visitor.press("Tôi đồng ý")
            chat.cookies, chat.url = dict(visitor.wire.cookies), url
        return chat


class Chat:
    """What one person sees and does in Zalo."""

    def __init__(self, zalo, address):
        self.zalo, self.address = zalo, address
        self.stage, self.platform = zalo.stage, zalo.platform

    def visit(self, url):
        """Return this person's browser, at a page that is served anew."""
        visitor = Visitor(self.stage, url)
        for name, value in self.cookies.items():
            old, new = (address.rpartition(":")[2] for address in (self.url, url))
            visitor.wire.cookies.set(name.replace(old, new), value)
        return visitor

    @property
    def messages(self):
        return self.platform.arrivals.list_messages(self.address)

    @property
    def received(self):
        return [message.text for message in self.messages if not message.mine]

    @property
    def last(self):
        return self.received[-1]

    def write(self, text="", photo=b""):
        """Return the event of a message that Zalo has taken and not delivered yet."""
        return self.platform.compose(self.address, text, photo)

    async def deliver(self, *events):
        for event in events:
            assert await self.platform.post(event) == 200
            await self.stage.settle()
        if any(event["event_name"].endswith(FILE_EVENTS) for event in events):
            await self.stage.later(seconds=5)
        return self.received[-1] if self.received else ""

    async def send(self, text="", photo=b""):
        return await self.deliver(self.write(text, photo))

    def key(self, label):
        """Return the verb, letter, number or code for a label in the last message."""
        key = reading_helpers.find_key(self.last, label)
        assert key, f"no choice {label!r} in:\n{self.last}"
        return key

    async def choose(self, label):
        await reading_helpers.choose(label, lambda: self.last, self.send)
        return self.last

    def transcript(self, start=0):
        signs = {True: "> ", False: ""}
        return "\n\n".join(signs[message.mine] + message.text for message in self.messages[start:])


class Group:
    """A Zalo group to which the bot has been added."""

    def __init__(self, zalo, address="group-10"):
        self.stage, self.platform, self.address = zalo.stage, zalo.platform, address
        self.platform.groups.add(address)

    @property
    def arrivals(self):
        return [
            arrival
            for arrival in self.platform.arrivals.list_messages(self.address)
            if not arrival.mine
        ]

    @property
    def posts(self):
        return [arrival.text for arrival in self.arrivals]

    def write(self, text, person="somebody", *, mention=True):
        """Return the event of a mention of the bot, or else of a reply to one of its posts."""
        words = f"@{BOT_NAME} {text}" if mention else text
        return self.platform.compose_in_group(self.address, person, words)

    async def deliver(self, *events):
        """Return what the bot posts after these events."""
        before = len(self.posts)
        for event in events:
            assert await self.platform.post(event) == 200
            await self.stage.settle()
        await self.stage.later(seconds=5)
        return "\n".join(self.posts[before:])

    async def ask(self, text, person="somebody"):
        return await self.deliver(self.write(text, person))

    async def wait(self, **time):
        """Return what the bot posts by itself when some time has passed."""
        before = len(self.posts)
        await self.stage.settle()
        await self.stage.later(**time)
        await self.stage.later(seconds=30)
        return "\n".join(self.posts[before:])

    async def link(self, head, cluster_id=1):
        return await self.ask(await fetch_group_code(head, cluster_id))

    def transcript(self):
        return "\n\n".join(
            f"[{convert_to_local(arrival.at):%d/%m/%Y %H:%M}] "
            f"{'> ' if arrival.mine else ''}{arrival.text}"
            for arrival in self.platform.arrivals.list_messages(self.address)
        )


async def fetch_group_code(head, cluster_id=1):
    await head.stage.settle()
    await head.send("/start")
    await head.tap_data(f"zalo.show:{cluster_id}")
    await head.tap_data(f"zalo.code:{cluster_id}")
    return re.findall(r"^\w{4}-\w{4}$", "\n".join(head.texts), re.MULTILINE)[-1]
