"""Messages delivered outside Telegram: by mail or in Zalo."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime

Clock = Callable[[], datetime]


@dataclass(frozen=True, slots=True)
class Arrival:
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
    bold: tuple[str, ...] = ()
    """The parts of the text that are shown in bold."""
    writer: str = ""
    """Who has written it, in a group."""


class Arrivals(list[Arrival]):
    """The messages of all addresses, oldest first."""

    def of(self, address: str) -> list[Arrival]:
        """List the messages of one address."""
        return [each for each in self if each.address == address]
