"""Messages delivered outside Telegram: by mail or in Zalo."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime

Clock = Callable[[], datetime]


@dataclass(frozen=True, slots=True)
class ArrivedMessage:
    """One message in a person's mailbox or Zalo chat."""

    way: str
    """`mail`, `zalo-bot` or `zalo-oa`."""
    address: str
    """A mailbox, or somebody's id at Zalo."""
    text: str
    at: datetime
    subject: str = ""
    key: str = ""
    """The message's id, by which a mailbox recognizes duplicates."""
    mine: bool = False
    """Whether the person sent the message rather than received it."""
    bold: tuple[tuple[int, int], ...] = ()
    """The start and length of each bold part of the text, in UTF-16 units as Zalo counts them."""
    has_file: bool = False


class Arrivals(list[ArrivedMessage]):
    """The messages of all addresses, oldest first."""

    def list_messages(self, address: str) -> list[ArrivedMessage]:
        """List the messages of one address."""
        return [arrival for arrival in self if arrival.address == address]
