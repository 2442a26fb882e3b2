"""The world of the playground, in memory: one bot, its people, their chats."""

from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import TYPE_CHECKING

from bot.playground.bot_api.params import Json
from bot.playground.bot_api.profile_methods import Profile
from bot.playground.errors import PlaygroundError, make_bad_request
from bot.playground.page_api.other_channels import Window
from bot.playground.telegram.call_log import Calls
from bot.playground.telegram.chats import Chat, Post, SimulatedUser, Toast
from bot.playground.telegram.faults import Faults
from bot.playground.telegram.files import Files, StoredFile
from bot.playground.telegram.rate_limits import Flood, FloodLimits
from bot.playground.telegram.update_queue import Updates
from bot.timing.clock import Clock, MovableClock

if TYPE_CHECKING:
    from pathlib import Path

DEFAULT_TOKEN = "424242:playground-token-of-nobody-at-all"  # noqa: S105 - opens only the playground
FIRST_PERSON = 1_000_001
QUERY_LIFE = timedelta(seconds=15)


@dataclass(slots=True)
class Query:
    """A callback query that awaits the bot's answer."""

    id: str
    person: int
    chat_id: int
    at: datetime


class World:
    """The whole state of the imitated Telegram.

    Args:
        clock: the source of time; a MovableClock can be moved from the people's side.
        tokens: the accepted bot tokens; if empty, any of the form digits:word is accepted.
        flood: the built-in limits on sending, or None for no limits.
        privacy: whether the bot in groups sees only what is meant for it.
    """

    def __init__(
        self,
        clock: Clock | None = None,
        *,
        tokens: Sequence[str] = (),
        flood: FloodLimits | None = None,
        privacy: bool = True,
        bot_name: str = "Thi Đua Bot",
        bot_username: str = "thidua_playground_bot",
    ) -> None:
        self.clock: Clock = clock or MovableClock()
        self.tokens = frozenset(tokens)
        bot_id = int((tokens[0] if tokens else DEFAULT_TOKEN).partition(":")[0])
        self.bot: Json = {
            "id": bot_id,
            "is_bot": True,
            "first_name": bot_name,
            "username": bot_username,
        }
        self.bot_id = bot_id
        self.privacy = privacy
        self.people: dict[int, SimulatedUser] = {}
        self.windows = dict[int, Window]()
        self.chats: dict[int, Chat] = {}
        self.queries: dict[str, Query] = {}
        self.files = Files()
        self.file_address = True
        """Whether files can be fetched at /file/, which a self-hosted Bot API server lacks."""
        self.local: Path | None = None
        """A folder in which the bot finds files instead, as with `--local`."""
        self.profile = Profile()
        self.updates = Updates(self.clock)
        self.faults = Faults()
        self.calls = Calls()
        self.flood = Flood(flood, self.clock) if flood else None
        self.next_deadline: Callable[[], datetime | None] = lambda: None
        self.next_reminder: Callable[[], datetime | None] = lambda: None
        self.clock_moved: list[Callable[[], None]] = []
        self.page_address = ""
        """Where the bot's links to its own page lead, if `open_page` is set."""
        self.open_page: Callable[[int], Awaitable[Window | None]] | None = None
        """Returns the page on which a person in Telegram is signed in, if there can be one."""
        self.preparing = ""
        """The progress text shown while the demo is being prepared; empty once it is ready."""
        self.opened: Sequence[int] = ()
        self.language = "vi"
        """The language of the playground's page: "vi" or "en"."""
        self.language_changed: list[Callable[[], Awaitable[None]]] = []
        self._version = 0
        self._last_id = 0
        self._last_query = 0
        self._last_album = 0

    def open_with(self, people: Sequence[int]) -> None:
        """Mark the demo as ready, and choose the people whom the page opens first."""
        self.preparing = ""
        self.opened = people

    async def switch_language(self, language: str) -> None:
        """Show the page in this language, and have the program inside follow if it is new."""
        if language != self.language:
            self.language = language
            for follow in self.language_changed:
                await follow()

    def take_next_version(self) -> int:
        """Return the next version number, which orders all visible changes."""
        self._version += 1
        return self._version

    def add_person(
        self,
        first_name: str,
        username: str | None = None,
        language_code: str = "vi",
        note: str = "",
    ) -> int:
        """Add a person who has not pressed Start yet; return their id, also their chat's."""
        person_id = FIRST_PERSON + len(self.people)
        person = SimulatedUser(person_id, first_name, username, language_code, note)
        chat = Chat(person_id, "private", first_name, username)
        chat.members = {person_id: "member", self.bot_id: "member"}
        self.people[person_id] = person
        self.chats[person_id] = chat
        return person_id

    def get_person(self, person_id: int) -> SimulatedUser:
        """Return the person with this id. Raises PlaygroundError (404)."""
        if person_id not in self.people:
            raise PlaygroundError(404, f"There is no person {person_id}.")
        return self.people[person_id]

    def get_chat(self, person: SimulatedUser, chat_id: int | None = None) -> Chat:
        """Return one of the person's chats; by default the private one with the bot."""
        chat = self.chats.get(person.id if chat_id is None else chat_id)
        if chat is None or not chat.present(person.id):
            raise PlaygroundError(404, f"{person.first_name} is in no chat {chat_id}.")
        return chat

    def describe_user(self, user_id: int) -> Json:
        """Return a person or the bot as a Bot API User."""
        return self.bot if user_id == self.bot_id else self.people[user_id].to_user()

    def post(
        self,
        chat: Chat,
        sender: int,
        content: Json,
        file: StoredFile | None = None,
    ) -> Post:
        """Put a message into the chat; `content` is all but its id, sender, date and chat."""
        now = self.clock()
        data = {
            "message_id": self._take_next_id(chat),
            "from": self.describe_user(sender),
            "chat": chat.to_json(),
            "date": int(now.timestamp()),
            **content,
        }
        post = Post(id=data["message_id"], sender=sender, data=data, at=now, version=0, file=file)
        for member in chat.members:
            if member not in {sender, self.bot_id}:
                chat.unread[member] += 1
        chat.touch(self.take_next_version(), post)
        return post

    def _take_next_id(self, chat: Chat) -> int:
        """Return the next message id. Supergroups have their own counter; others share one."""
        if chat.type == "supergroup":
            chat.last_id += 1
            return chat.last_id
        self._last_id += 1
        return self._last_id

    def change(self, chat: Chat, post: Post, content: Json) -> None:
        """Replace a post's data with an edited version."""
        post.data = content
        chat.touch(self.take_next_version(), post)

    def delete(self, chat: Chat, post: Post) -> None:
        """Delete a post."""
        chat.remove(post, self.take_next_version())

    def take_next_album(self) -> str:
        """Return the id for a new media group."""
        self._last_album += 1
        return str(13_000_000_000_000_000 + self._last_album)

    def open_query(self, person: SimulatedUser, chat: Chat) -> str:
        """Register a callback query and return its id."""
        self._last_query += 1
        query_id = str(4_000_000_000_000_000 + self._last_query)
        self.queries[query_id] = Query(query_id, person.id, chat.id, self.clock())
        if len(self.queries) > 10_000:  # noqa: PLR2004 - far more than can be alive
            self.queries.pop(next(iter(self.queries)))
        return query_id

    def answer_query(self, query_id: str, text: str, show_alert: bool) -> None:
        """Show the bot's answer to the person who pressed; refuse a late or second answer."""
        query = self.queries.pop(query_id, None)
        if query is None or self.clock() - query.at > QUERY_LIFE:
            raise make_bad_request(
                "query is too old and response timeout expired or query ID is invalid"
            )
        if text:
            version = self.take_next_version()
            toast = Toast(version, query.chat_id, query_id, text, show_alert)
            self.people[query.person].toasts.append(toast)
            self.chats[query.chat_id].touch(version)

    def close(self) -> None:
        """End all long polls and deliveries, because the server is stopping."""
        self.updates.close()
        for chat in self.chats.values():
            chat.changed.close()
