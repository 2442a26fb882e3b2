"""A turn: who acts, when, on what, and the session of its one transaction."""

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from datetime import date, datetime
from random import Random
from typing import Any, TypeVar, TypeVarTuple, cast

from sqlmodel import Session

from handlers.i18n import Translator
from handlers.route import stamped
from handlers.upload import Upload as Upload  # noqa: PLC0414 - handlers import it with Turn
from models.people.access import Actor, Seat
from models.people.refusals import Stranger
from models.people.tables import channel_of
from models.shared.days import local_date
from models.shared.refusals import TextTooLong, UnknownButton
from models.voting.keys import Keys, NoKeys

_NUMBER = re.compile(r"-?[0-9]{1,9}")
"""Ids and counts; nothing that a database could not hold."""
_PAIR = re.compile(r"^\s*([^\s=]{1,20})\s*=\s*(.+?)\s*$")
LINES_AT_MOST = 60
"""Lines such as `3=8` that are taken at once."""


Parser = Callable[[Callable[..., Any], tuple[Any, ...]], Any]
"""Gives the result of a function for its arguments; see `Turn.parse`."""
Result = TypeVar("Result")
Args = TypeVarTuple("Args")


@dataclass(frozen=True, slots=True)
class Turn:
    """What a handler is given. A turn without an event (a redrawing) has no text and no user."""

    session: Session
    now: datetime
    t: Translator
    chance: Random
    bot_name: str
    chat_id: int
    user_id: int = 0
    first_name: str = ""
    private: bool = True
    person: Actor | None = None
    args: tuple[str, ...] = ()
    text: str = field(default="", repr=False)
    filled: Mapping[str, str] = field(default_factory=dict, repr=False)
    """The fields that were filled in on a page, by their keys, to a FORMS handler."""
    kept: Mapping[str, Any] = field(default_factory=dict, repr=False)
    upload: Upload | None = field(default=None, repr=False)
    """The file that was sent, to a FILES handler; else none."""
    keys: Keys = field(default_factory=NoKeys, repr=False)
    """The keys of open secret ballots."""
    page: str = ""
    """The address of our page for browsers; empty where there is none for others to open."""
    bells: Mapping[str, str] = field(default_factory=dict)
    """Kinds of bells that are set up, and where people write to be bound to one."""
    read: dict[tuple[int, ...], Any] = field(default_factory=dict, repr=False)
    """What letters that are worded together have in common: by clusters, what is owed there."""
    parser: Parser | None = field(default=None, repr=False)
    device: str = ""
    """Which of the person's browsers pressed the button; empty for anything else."""
    mail_signs_in: bool = True
    """Whether codes that open a page may be sent through this installation's mail server."""

    def parse(self, function: Callable[[*Args], Result], *args: *Args) -> Result:
        """Return `function(*args)`, computed in a worker process while no transaction is open.

        The first call rolls the turn back; the handler then runs again and gets the result or the
        exception. So `function` is pure and at module level, and `args` can be pickled and compare
        equal on the second run. A redrawing cannot be replayed: there the call is direct.
        """
        if self.parser is None:
            return function(*args)
        return cast("Result", self.parser(function, args))

    @property
    def today(self) -> date:
        """The day it is in Vietnam."""
        return local_date(self.now)

    @property
    def by_page(self) -> bool:
        """Whether the chat is our page in a browser."""
        return channel_of(self.chat_id) == "page"

    @property
    def by_zalo(self) -> bool:
        """Whether the chat is in Zalo."""
        return channel_of(self.chat_id) == "zalo"

    @property
    def me(self) -> Actor:
        """The person who acts; Stranger if they hold no seat today, inside a cluster or outside."""
        if self.person is None or not self.person.everywhere:
            raise Stranger
        return self.person

    @property
    def seat(self) -> Seat:
        """The seat at hand; Stranger without one."""
        seat = self.me.seat
        if seat is None:
            raise Stranger
        return seat

    @property
    def stamp(self) -> str:
        """Tells the drafts apart that a person begins."""
        return self.now.strftime("%Y%m%d%H%M%S%f")

    def number(self, position: int) -> int:
        """A numeric argument; UnknownButton if the payload was tampered with."""
        word = self.word(position)
        if not _NUMBER.fullmatch(word):
            raise UnknownButton
        return int(word)

    def page_at(self, position: int) -> int:
        """Which page of a list is wanted; the first where the argument is missing."""
        return max(self.number(position), 0) if len(self.args) > position else 0

    def word(self, position: int) -> str:
        """A textual argument; UnknownButton if it is missing."""
        if position >= len(self.args):
            raise UnknownButton
        return self.args[position]

    def moment(self, position: int) -> datetime:
        """An argument that is a moment; UnknownButton if the payload was tampered with."""
        found = stamped(self.word(position))
        if found is None:
            raise UnknownButton
        return found

    def answer(self, position: int) -> str:
        """What was typed; or the offer that was pressed instead, which is the argument there."""
        return self.args[position] if len(self.args) > position else self.text

    def kept_text(self, name: str) -> str:
        """What was typed before and rests with the card; empty if nothing was."""
        return str(self.kept.get(name, ""))

    def pairs(self, at_most: int) -> list[tuple[str, str]]:
        """The keys and values of lines such as `3=8`; none if any line is something else.

        TextTooLong beyond `at_most` characters.
        """
        if len(self.text) > at_most:
            raise TextTooLong(at_most)
        found = [_PAIR.match(line) for line in self.text.splitlines() if line.strip()]
        return [(each[1], each[2]) for each in found if each] if all(found) else []
