"""People at phones, over HTTP: what they type, press and see."""

import asyncio

from tests.bench.clients.wire import Wire

PATIENCE = 60.0


class Person:
    """One person's private chat with the bot."""

    def __init__(self, url, person_id):
        self.id = person_id
        self.wire = Wire(url)
        self.version = 0
        self.messages = {}
        self.toasts = []
        self._path = f"/playground/people/{person_id}"

    async def send(self, text):
        """Type."""
        return await self.wire.call("POST", f"{self._path}/messages", {"text": text})

    async def press(self, message_id, data):
        """Press the button with this payload; the press's id."""
        body = {"message_id": message_id, "button": {"data": data}}
        answer = await self.wire.call("POST", f"{self._path}/presses", body)
        return answer["callback_query_id"]

    async def look(self, wait=0):
        """What is new: the bot's messages that came or changed, and answers to presses."""
        seen = await self.wire.call(
            "GET", f"{self._path}/messages?after={self.version}&wait={wait}"
        )
        self.version = max(self.version, seen["version"])
        for gone in seen["deleted"]:
            self.messages.pop(gone, None)
        changed = [message for message in seen["messages"] if message["from"] == "bot"]
        news = [message for message in changed if not self._disarmed(message)]
        for message in changed:
            self.messages[message["message_id"]] = message
        self.toasts += seen["toasts"]
        return news, seen["toasts"]

    def _disarmed(self, message):
        """Whether it has only lost its buttons: another one has taken its place, which is news."""
        before = self.messages.get(message["message_id"])
        return bool(before and before["buttons"] and not message["buttons"])

    async def answered(self):
        """Wait until a message of the bot's has come or changed."""
        async with asyncio.timeout(PATIENCE):
            while True:
                changed, _ = await self.look(wait=20)
                if changed:
                    return changed

    def offers(self, prefix):
        """The newest message that has buttons with such payloads, and these payloads."""
        for message_id in sorted(self.messages, reverse=True):
            if payloads := self.payloads(prefix, self.messages[message_id]):
                return message_id, payloads
        return None

    async def sees(self, prefix, *, gone=False):
        """Wait until a message offers such a button, or (`gone`) none any more.

        A letter may come first, which is an answer to nothing.
        """
        async with asyncio.timeout(PATIENCE):
            while bool(self.offers(prefix)) is gone:
                await self.look(wait=20)
        return self.offers(prefix)

    async def chooses(self, prefix, which=0):
        """Press such a button, as soon as there is one; the press's id."""
        message_id, payloads = await self.sees(prefix)
        return await self.press(message_id, payloads[which])

    async def quiet(self, seconds=0.3):
        """Look until nothing new has come for so long."""
        while True:
            await asyncio.sleep(seconds)
            if not any(await self.look()):
                return

    @property
    def card(self):
        """The newest message with buttons."""
        armed = [key for key, message in self.messages.items() if message["buttons"]]
        return self.messages[max(armed)] if armed else None

    def list_new_answers(self):
        """The payloads of the answers that are not the stored one."""
        rows = self.card["buttons"]
        payloads = (
            button.get("data", "")
            for row in rows
            for button in row
            if not button["label"].startswith("●")
        )
        return [data for data in payloads if data.startswith("sheet.set")]

    def payloads(self, prefix="", card=None):
        """The payloads on the card that begin so, in reading order."""
        rows = (card or self.card or {"buttons": []})["buttons"]
        payloads = [button.get("data", "") for row in rows for button in row]
        return [data for data in payloads if data.startswith(prefix)]


async def gather_people(url, count, first=1_000_001):
    """`count` people, whose ids the databases know; an answer for each."""
    wire = Wire(url)
    try:
        for number in range(count):
            made = await wire.call("POST", "/playground/people", {"first_name": f"Người {number}"})
            if made["id"] != first + number:
                raise RuntimeError("the playground counts its people otherwise")
    finally:
        wire.close()
    return [Person(url, first + number) for number in range(count)]
