"""The playground's people, chats and messages."""

from collections import Counter, OrderedDict, deque
from dataclasses import dataclass, field
from datetime import datetime

from bot.playground.bot_api.params import Json
from bot.playground.broadcast import Signal
from bot.playground.telegram.files import StoredFile

MEMBERS = {"creator", "administrator", "member", "restricted"}


@dataclass(slots=True)
class Toast:
    """What a person sees after a press, for three seconds or until they close the alert."""

    version: int
    chat_id: int
    callback_query_id: str
    text: str
    show_alert: bool


@dataclass(slots=True)
class SimulatedUser:
    """A Telegram user. `note` describes the persona."""

    id: int
    first_name: str
    username: str | None = None
    language_code: str = "vi"
    note: str = ""
    started: bool = False
    blocked: bool = False
    deactivated: bool = False
    toasts: deque[Toast] = field(default_factory=lambda: deque(maxlen=50))

    def to_user(self) -> Json:
        """Return the person as a Bot API User."""
        user: Json = {"id": self.id, "is_bot": False, "first_name": self.first_name}
        if self.username:
            user["username"] = self.username
        return {**user, "language_code": self.language_code}


@dataclass(slots=True)
class Post:
    """A message in a chat; `data` is the Bot API Message and is replaced, never changed."""

    id: int
    sender: int
    data: Json
    at: datetime
    version: int
    file: StoredFile | None = None
    edited: bool = False
    hidden_from: frozenset[int] = frozenset()
    """The people who deleted it for themselves. The bot is not told, and can still edit it."""

    @property
    def is_service(self) -> bool:
        """Whether it is a service message, such as the notice that somebody joined."""
        return not any(key in self.data for key in ("text", "photo", "document"))


class Chat:
    """A conversation as all its members see it, and the order in which it changed."""

    def __init__(self, chat_id: int, kind: str, title: str, username: str | None = None) -> None:
        self.id = chat_id
        self.type = kind
        self.title = title
        self.members: dict[int, str] = {}
        self.posts: dict[int, Post] = {}
        self.pins: list[int] = []
        self.migrated_to: int | None = None
        self.just_deleted = set[int]()
        """Ids of messages deleted for everybody; the bot finds out at its first edit of each."""
        self.muted = False
        """Whether only administrators may write."""
        self.typing_until: datetime | None = None
        self.keyboard: Json | None = None
        self.unread: Counter[int] = Counter()
        self.version = 0
        self.last_id = 0
        self.changed = Signal()
        self._order: OrderedDict[int, None] = OrderedDict()
        self._deleted: deque[tuple[int, int]] = deque(maxlen=1000)
        self._json: Json = {"id": chat_id, "type": kind}
        self._json["first_name" if kind == "private" else "title"] = title
        if username:
            self._json["username"] = username

    def to_json(self) -> Json:
        """Return the chat as a Bot API Chat."""
        return self._json

    def present(self, user_id: int) -> bool:
        """Tell whether the user is in the chat."""
        return self.members.get(user_id) in MEMBERS

    def touch(self, version: int, post: Post | None = None) -> None:
        """Record a change of the post, or of the chat itself, and wake the watchers."""
        self.version = version
        if post is not None:
            post.version = version
            self.posts[post.id] = post
            self._order[post.id] = None
            self._order.move_to_end(post.id)
        self.changed.wake_all()

    def remove(self, post: Post, version: int) -> None:
        """Delete a post for everybody."""
        del self.posts[post.id], self._order[post.id]
        if post.id in self.pins:
            self.pins.remove(post.id)
        self._deleted.append((version, post.id))
        self.touch(version)

    def list_changed_since(self, version: int) -> list[Post]:
        """List the posts added or changed after `version`, oldest first, scanning no others."""
        posts = []
        for post_id in reversed(self._order):
            post = self.posts[post_id]
            if post.version <= version:
                break
            posts.append(post)
        return sorted(posts, key=lambda post: post.id)

    def list_deleted_since(self, version: int) -> list[int]:
        """List the ids of the posts deleted after `version`."""
        return [post_id for at, post_id in self._deleted if at > version]
