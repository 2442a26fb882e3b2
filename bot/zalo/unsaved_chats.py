"""Tells those who write to the Zalo bot that nothing can be stored just now."""

from bot.sending.channel import ChannelError
from bot.sending.paced_queue import PacedQueue, Urgency
from bot.system.logs import log_error
from bot.zalo.incoming_messages import ZaloMessage
from bot.zalo.messenger import Messenger
from handlers.toolkit.formatting import say_not_saved_yet
from handlers.toolkit.i18n import choose_translator


class UnsavedChats:
    """The private chats whose messages wait to be stored. Its replies need no database."""

    def __init__(self, messenger: Messenger, queue: PacedQueue) -> None:
        self._messenger = messenger
        self._queue = queue
        self._is_told = dict[str, bool]()

    def add(self, message: ZaloMessage) -> None:
        """Note that a message has arrived."""
        if not message.group:
            self._is_told.setdefault(message.address, False)

    def remove(self, message: ZaloMessage) -> None:
        """Note that a message has been stored."""
        self._is_told.pop(message.address, None)

    async def tell_all(self) -> None:
        """Say “not saved yet” in each chat that has not been told, and still waits."""
        while untold := [address for address, is_told in self._is_told.items() if not is_told]:
            self._is_told[untold[0]] = True
            try:
                await self._queue.wait_for_turn(Urgency.REPLY, self._messenger.pause)
                await self._messenger.write(untold[0], say_not_saved_yet(choose_translator()))
            except ChannelError as error:
                log_error("zalo-bot", error)
