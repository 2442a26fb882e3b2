"""The job that asks again in a channel that can lose what people send."""

from datetime import timedelta
from typing import Protocol, runtime_checkable

from bot.sending.card_sender import CardSender
from bot.sending.cards import CardDelivery

CHECK_REPLIES_EVERY = timedelta(seconds=15)


@runtime_checkable
class LossyChannel(Protocol):
    """A channel in which silence may mean that a reply was lost."""

    async def list_silent_chats(self) -> list[int]:
        """List the chats from which a meeting has waited too long for an answer."""

    async def repeat_question(self, chat: int, holder: str) -> CardDelivery | None:
        """Store and claim a chat's question once more, if it is still open."""


async def ask_again(channel: LossyChannel, sender: CardSender, holder: str) -> None:
    """Send each silent chat its question again."""
    for chat in await channel.list_silent_chats():
        if delivery := await channel.repeat_question(chat, holder):
            sender.deliver(delivery)
