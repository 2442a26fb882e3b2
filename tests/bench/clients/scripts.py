"""What a person does again and again: at the echo bot, and at ours."""

from collections import Counter


class EchoText:
    """Types; the bot says it again."""

    def __init__(self):
        self._acts = Counter()
        self.answers = 0

    async def prepare(self, person):
        """Open the chat."""
        await person.send("/start")
        await person.answered()

    async def act(self, person):
        """Type a higher result than before: a lower one would be asked about, and not stored."""
        self._acts[person.id] += 1
        self.answers += 1
        # Above the plan: no earlier answer has more points, and none of these could be points.
        whole, hundredths = divmod(10_000 + self._acts[person.id], 100)
        await person.send(f"I.1.1={whole},{hundredths:02}")


class EchoPress(EchoText):
    """Presses; the bot answers the press and changes the message."""

    async def act(self, person):
        """Press the only button."""
        await person.press(person.card["message_id"], person.payloads()[0])


class SheetText(EchoText):
    """Types an item's result; the bot stores it, adds up the sheet and shows the next item."""

    async def prepare(self, person):
        """Open the chat, the sheet and its first item."""
        await super().prepare(person)
        await go_item_by_item(person)


class SheetPress(SheetText):
    """Presses an answer; the bot stores it, adds up the sheet and shows the next item."""

    async def act(self, person):
        """Press an answer that changes something; go on where there is none to press."""
        card = person.card
        answers = person.list_new_answers()
        self._acts[person.id] += 1
        data = answers[self._acts[person.id] % len(answers)] if answers else onwards(person, card)
        self.answers += bool(answers)
        await person.press(card["message_id"], data)


def meaning(data):
    """A payload without the version that it was drawn for."""
    return data.rpartition(":")[0]


def onwards(person, card):
    """A button that only shows something, the nearest to an item."""
    for prefix in ("sheet.item", "sheet.show", "sheet.part", "home.show"):
        payloads = person.payloads(prefix, card)
        if payloads:
            return payloads[-1]
    raise LookupError(f"nowhere to go from {card}")


async def go_item_by_item(person):
    """Go from the home card to the first open item, and on from there without lists."""
    await go(person, "sheet.next")
    if person.payloads("sheet.singly", person.card):
        await go(person, "sheet.singly")


async def go(person, prefix):
    """Press the first button with such a payload and see what it shows."""
    card = person.card
    payloads = person.payloads(prefix, card)
    if not payloads:
        raise LookupError(f"no {prefix} on {card}")
    await person.press(card["message_id"], payloads[0])
    await person.answered()
