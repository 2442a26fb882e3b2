"""Tells those who write to the Zalo bot that nothing can be stored just now."""

from bot.channel import ChannelError, Messenger
from bot.logs import log_error
from bot.sending.paced_queue import PacedQueue, Urgency
from bot.zalo.incoming_messages import ZaloMessage
from handlers.formatting import say_not_saved_yet
from handlers.i18n import translator


class StorageFailure:
    """One run of failures to store. It needs no database, so its replies are not counted."""

    def __init__(self, messenger: Messenger, queue: PacedQueue) -> None:
        self._messenger, self._queue = messenger, queue
        self.is_current = False
        self._told = set[str]()

    def end(self) -> None:
        """Note that a message has been stored."""
        self.is_current = False
        self._told.clear()

    async def tell_writer(self, message: ZaloMessage) -> None:
        """Say “not saved yet” once in a private chat, unless the failure is over."""
        if not self.is_current or message.group or message.address in self._told:
            return
        self._told.add(message.address)
        try:
            await self._queue.wait_for_turn(Urgency.REPLY, self._messenger.pause)
            await self._messenger.write(message.address, say_not_saved_yet(translator("vi")))
        except ChannelError as error:
            log_error("zalo-bot", error)
