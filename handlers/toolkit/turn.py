"""A turn: the context in which a handler serves one update, inside one transaction.

A seat is a person's place in a cluster, usually as the representative of one unit; a person may
hold several. The page is the web app. A redraw renders a screen again because its data has changed.
"""

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from datetime import UTC, date, datetime, timedelta
from random import Random
from typing import Any, cast

from sqlmodel import Session

from handlers.toolkit.i18n import Translator
from handlers.toolkit.route import decode_moment
from handlers.toolkit.screen import Screen
from handlers.toolkit.upload import Upload as Upload  # noqa: PLC0414 - handlers import it with Turn
from models.people.access import Actor, Seat, get_year_kind
from models.people.refusals import NoSeat, Stranger
from models.people.tables import identify_channel
from models.shared.dates import get_local_date
from models.shared.refusals import FileNotExpected, TextTooLong, UnknownButton
from models.shared.years import YearKind
from models.voting.ballot_sealing import Keys, NoKeys

_NUMBER = re.compile(r"-?[0-9]{1,9}")
"""Ids and counts, short enough for any integer column."""
_PAIR = re.compile(r"^\s*([^\s=]{1,20})\s*=\s*(.+?)\s*$")
_SHORT_PAIR = re.compile(r"([\w.]{1,20})=([^\s=]+?)[,;]?")
"""One of several pairs on a line: `I.1=26 I.2=17`."""
_CLOCK_SKEW = timedelta(minutes=1)
"""How far a channel's clock may be from ours."""


Parser = Callable[[Callable[..., Any], tuple[Any, ...]], Any]
"""Gives the result of a function for its arguments; see `Turn.parse`."""


class LoginMoved(Exception):  # noqa: N818 - an end of the turn, not an error
    """The login has passed to another person, who is to see `screen` in the chat `chat_id`.

    The turn is committed. A returned screen would be completed with the former owner's drafts.
    """

    def __init__(self, chat_id: int, screen: Screen) -> None:
        super().__init__()
        self.chat_id = chat_id
        self.screen = screen


@dataclass(frozen=True, slots=True)
class Installation:
    """What a turn knows of the running program. A job, which answers nobody, knows none of it."""

    bot_name: str = ""
    """Its username in Telegram."""
    page: str = ""
    """The page's address; empty if other people cannot open it."""
    local_page: str = ""
    """Its address on the computer that runs the bot; empty if there is no page."""
    notifier_contacts: Mapping[str, str] = field(default_factory=dict)
    """The configured kinds of notification, each with the contact at which people subscribe."""
    mail_signs_in: bool = True
    """Whether codes that open a page may be sent through this installation's mail server."""
    keys: Keys = field(default_factory=NoKeys, repr=False)
    """The keys of open secret ballots."""
    read_sample_table: Callable[[], dict[str, Any]] | None = field(default=None, repr=False)
    """Returns the criteria table that comes with the program."""


@dataclass(frozen=True, slots=True)
class Turn:
    """A handler's argument: who acts, when, with what input. A redraw has no text and no user."""

    session: Session
    now: datetime
    t: Translator
    """Translates a message into the reader's language: `t("Saved")`."""
    rng: Random
    chat_id: int
    user_id: int = 0
    private: bool = True
    person: Actor | None = None
    installation: Installation = field(default_factory=Installation)
    args: tuple[str, ...] = ()
    """What follows the route's name in the pressed button's payload."""
    text: str = field(default="", repr=False)
    filled: Mapping[str, str] = field(default_factory=dict, repr=False)
    """For an `on.form` handler: the submitted fields, by key."""
    kept: Mapping[str, Any] = field(default_factory=dict, repr=False)
    """Unconfirmed input that the chat's previous screen has passed on."""
    upload: Upload | None = field(default=None, repr=False)
    """For an `on.file` handler: the file that was sent."""
    read: dict[tuple[int, ...], Any] = field(default_factory=dict, repr=False)
    """A cache of what units still have to do, shared by messages that are rendered together."""
    parser: Parser | None = field(default=None, repr=False)
    device: str = ""
    """Which of the person's browsers pressed the button; empty for anything else."""
    overtaken_at: frozenset[datetime] = frozenset()
    """For a press in a group: when the person's later updates arrived, if they came first."""
    sent_at: int = 0
    """When the text was written, in milliseconds of its channel's clock; 0 if unknown."""
    chosen_language: str = ""
    """The language that somebody who has not joined yet has chosen; empty if none."""
    about_cluster: int = 0
    """The cluster whose years `t` names; 0 for that of the person's selected seat."""
    message_id: int = 0
    """The id of a text that was typed in Telegram, where ids grow within a chat; otherwise 0."""

    def __post_init__(self) -> None:
        """Keep `t` in step with the person, who may join or change seats during a turn."""
        if self.person is None:
            return
        seat = self.person.body or self.person.seat
        if self.about_cluster:
            seats = self.person.everywhere
            seat = next((held for held in seats if held.cluster_id == self.about_cluster), None)
        if seat is not None:
            object.__setattr__(self, "t", self.t.for_years(seat.year_kind))

    def parse[Result, *Args](self, function: Callable[[*Args], Result], *args: *Args) -> Result:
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
        """The date in Vietnam."""
        return get_local_date(self.now)

    def get_year_kind(self, cluster_id: int) -> YearKind:
        """Return the kind of year of one of the actor's clusters. Raises NotYourCluster."""
        return get_year_kind(self.me, cluster_id)

    def get_current_year(self, cluster_id: int) -> int:
        """Return today's year in one of the actor's clusters. Raises NotYourCluster."""
        return self.get_year_kind(cluster_id).get_year(self.today)

    @property
    def written(self) -> datetime:
        """When the text was written, from which “tomorrow” counts; it may have waited since."""
        if not self.sent_at:
            return self.now
        sent = datetime.fromtimestamp(self.sent_at / 1000, UTC)
        has_waited = self.now - sent > _CLOCK_SKEW
        return sent if has_waited else self.now

    @property
    def by_page(self) -> bool:
        """Whether the chat is our page in a browser."""
        return identify_channel(self.chat_id) == "page"

    @property
    def by_zalo(self) -> bool:
        """Whether the chat is in Zalo."""
        return identify_channel(self.chat_id) == "zalo"

    @property
    def is_seated(self) -> bool:
        """Whether the person holds a seat today. Somebody who has left is still a `person`."""
        return self.person is not None and bool(self.person.everywhere)

    @property
    def me(self) -> Actor:
        """The acting person. Raises Stranger if they hold no seat today."""
        if self.person is None or not self.person.everywhere:
            raise Stranger
        return self.person

    @property
    def seat(self) -> Seat:
        """The seat for which the person is acting. Raises Stranger if there is none."""
        seat = self.me.seat
        if seat is None:
            raise NoSeat if self.me.former else Stranger
        return seat

    @property
    def draft_id(self) -> str:
        """An id for a draft that is begun in this turn."""
        return self.now.strftime("%Y%m%d%H%M%S%f")

    def require_upload(self) -> Upload:
        """Return the file that was sent. Raises FileNotExpected if there is none."""
        if self.upload is None:
            raise FileNotExpected
        return self.upload

    def read_number(self, position: int) -> int:
        """Return an integer argument. Raises UnknownButton if it is missing or malformed."""
        word = self.read_word(position)
        if not _NUMBER.fullmatch(word):
            raise UnknownButton
        return int(word)

    def read_page_number(self, position: int) -> int:
        """Return the page number at this position of the arguments; 0 if it is missing."""
        return max(self.read_number(position), 0) if len(self.args) > position else 0

    def read_word(self, position: int) -> str:
        """Return a string argument. Raises UnknownButton if it is missing."""
        if position >= len(self.args):
            raise UnknownButton
        return self.args[position]

    def read_moment(self, position: int) -> datetime:
        """Return a datetime argument. Raises UnknownButton if it is missing or malformed."""
        moment = decode_moment(self.read_word(position))
        if moment is None:
            raise UnknownButton
        return moment

    def read_answer(self, position: int) -> str:
        """Return the suggested answer that a button carries at this position, or the typed text."""
        return self.args[position] if len(self.args) > position else self.text

    def get_kept_text(self, name: str) -> str:
        """Return a text from the unconfirmed input; empty if there is none."""
        return str(self.kept.get(name, ""))

    def parse_pairs(self, at_most: int) -> list[tuple[str, str]]:
        """Split lines such as `3=8` into keys and values; empty if any line is something else.

        Raises TextTooLong beyond `at_most` characters.
        """
        if len(self.text) > at_most:
            raise TextTooLong(at_most)

        pairs = []
        for line in filter(str.strip, self.text.splitlines()):
            for match in _match_pairs(line):
                if match is None:
                    return []
                pairs.append((match[1], match[2]))
        return pairs


def _match_pairs(line: str) -> list[re.Match[str] | None]:
    """Match each word of a line such as `I.1=26 I.2=17`, or else the whole line as one pair."""
    words = [_SHORT_PAIR.fullmatch(word) for word in line.split()]
    if len(words) > 1 and all(words):
        return words
    return [_PAIR.match(line)]
