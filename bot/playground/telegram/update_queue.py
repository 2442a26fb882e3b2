"""The queue of updates for the bot, fetched by polling or pushed to a webhook."""

import asyncio
import contextlib
from collections import OrderedDict, deque
from collections.abc import Callable, Coroutine, Iterable
from dataclasses import dataclass
from datetime import datetime, timedelta

import aiohttp

from bot.playground.bot_api.params import Json
from bot.playground.errors import (
    ApiError,
    ConnectionCutError,
    make_bad_request,
    make_conflict_error,
)
from bot.timing.clock import Clock

FIRST_UPDATE = 700_000_001
MAX_POLL = 50
MAX_BATCH = 100
DAY = timedelta(hours=24)
LIFETIMES = {"callback_query": timedelta(seconds=150)}
NOT_BY_DEFAULT = {"chat_member", "message_reaction", "message_reaction_count"}
OTHER_POLL = (
    "terminated by other getUpdates request; make sure that only one bot instance is running"
)
MOVE_SECONDS = 1.0
"""The minimum time between two calls that set a webhook."""
LONGEST_RETRY = 60.0
LONGEST_RETRY_AFTER = 3600.0
SECRET_HEADER = "X-Telegram-Bot-Api-Secret-Token"  # noqa: S105 - a header's name

Lane = tuple[str, int]


@dataclass(slots=True)
class Update:
    """An update. Those with the same `lane` are delivered in order, one at a time."""

    id: int
    kind: str
    body: Json
    lane: Lane
    expires: datetime

    def to_json(self) -> Json:
        """Return the update as the bot receives it."""
        return {"update_id": self.id, self.kind: self.body}


@dataclass(slots=True)
class WebhookSettings:
    """A webhook's settings and its last delivery error."""

    url: str
    secret_token: str = ""
    max_connections: int = 40
    last_error_date: int | None = None
    last_error_message: str = ""


class WebhookDelivery:
    """Delivers updates to the webhook, with one concurrent task per lane.

    `first_retry` is the first pause after a failure, in real seconds; it doubles up to a minute.
    `on_reply` gets the Bot API method that a bot may put in its response.
    """

    def __init__(self, pending: OrderedDict[int, Update], clock: Clock) -> None:
        self.pending = pending
        self.clock = clock
        self.webhook: WebhookSettings | None = None
        self.first_retry = 1.0
        self.outage = ""
        """Why every delivery fails, such as an expired certificate; empty while they work."""
        self.on_reply: Callable[[Json], None] = lambda _: None
        self._lanes: dict[Lane, deque[Update]] = {}
        self._tasks: set[asyncio.Task[None]] = set()
        self._slots = asyncio.Semaphore(1)
        self._client: aiohttp.ClientSession | None = None

    def move(self, webhook: WebhookSettings | None) -> None:
        """Cancel the deliveries under way and switch to this webhook."""
        for task in self._tasks:
            task.cancel()
        self._tasks.clear()
        self._lanes.clear()
        self.webhook = webhook
        self._slots = asyncio.Semaphore(webhook.max_connections if webhook else 1)
        client = self._client
        self._client = None
        if client is not None:
            self._keep(client.close())

    def _keep(self, work: Coroutine[None, None, None]) -> None:
        task = asyncio.ensure_future(work)
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)

    def enqueue(self, update: Update) -> None:
        """Deliver the update after the others of its lane."""
        lane = self._lanes.get(update.lane)
        if lane is not None:
            lane.append(update)
            return
        self._lanes[update.lane] = deque([update])
        self._keep(self._run(update.lane))

    async def _run(self, lane: Lane) -> None:
        waiting = self._lanes[lane]
        while waiting:
            await self._deliver(waiting[0])
            waiting.popleft()
        del self._lanes[lane]

    async def _deliver(self, update: Update) -> None:
        pause = self.first_retry
        while update.id in self.pending and self.clock() < update.expires:
            async with self._slots:
                retry_after = await self._attempt(update)
            if retry_after is None:
                break
            await asyncio.sleep(min(retry_after or pause, LONGEST_RETRY_AFTER))
            pause = min(pause * 2, LONGEST_RETRY)
        self.pending.pop(update.id, None)

    async def _attempt(self, update: Update) -> float | None:
        """Post an update once; return None on success, else the Retry-After seconds or 0."""
        webhook = self.webhook
        if webhook is None:
            return None
        if self.outage:
            self._note(webhook, self.outage)
            return 0.0
        headers = {SECRET_HEADER: webhook.secret_token} if webhook.secret_token else {}
        try:
            async with self._get_client().post(
                webhook.url, json=update.to_json(), headers=headers, allow_redirects=False
            ) as answer:
                return await self._read(webhook, answer)
        except (aiohttp.ClientError, TimeoutError, OSError) as error:
            self._note(webhook, f"Connection failed: {type(error).__name__}")
            return 0.0

    async def _read(self, webhook: WebhookSettings, answer: aiohttp.ClientResponse) -> float | None:
        if answer.ok and answer.status < 300:  # noqa: PLR2004 - 2xx only
            with contextlib.suppress(ValueError, aiohttp.ClientError):
                reply = await answer.json(content_type=None)
                if isinstance(reply, dict) and "method" in reply:
                    self.on_reply(reply)
            return None
        self._note(webhook, f"Wrong response from the webhook: {answer.status} {answer.reason}")
        asked = answer.headers.get("Retry-After", "")
        return float(asked) if asked.isdigit() else 0.0

    def _note(self, webhook: WebhookSettings, message: str) -> None:
        webhook.last_error_date = int(self.clock().timestamp())
        webhook.last_error_message = message

    def _get_client(self) -> aiohttp.ClientSession:
        if self._client is None:
            self._client = aiohttp.ClientSession(timeout=aiohttp.ClientTimeout(total=60))
        return self._client


class Updates:
    """The queue; `allowed_updates` is applied when an update is made, as Telegram does."""

    def __init__(self, clock: Clock) -> None:
        self.clock = clock
        self.pending: OrderedDict[int, Update] = OrderedDict()
        self.allowed: frozenset[str] | None = None
        self.delivery = WebhookDelivery(self.pending, clock)
        self._next_id = FIRST_UPDATE
        self._moves_again_at = 0.0
        self._poll: asyncio.Future[None] | None = None
        self._closed = False

    def push(self, kind: str, body: Json, lane: Lane) -> None:
        """Queue an update. Its lane is the chat of a message or the user of a press."""
        if not self._is_wanted(kind):
            return
        expires = self.clock() + LIFETIMES.get(kind, DAY)
        update = Update(self._next_id, kind, body, lane, expires)
        self._next_id += 1
        self.pending[update.id] = update
        if self.delivery.webhook is not None:
            self.delivery.enqueue(update)
        elif self._poll is not None and not self._poll.done():
            self._poll.set_result(None)

    def _is_wanted(self, kind: str) -> bool:
        return kind not in NOT_BY_DEFAULT if self.allowed is None else kind in self.allowed

    def allow(self, kinds: Iterable[str] | None) -> None:
        """Queue only these kinds from now on. Empty means the default; None changes nothing."""
        if kinds is not None:
            self.allowed = frozenset(kinds) or None

    async def fetch(self, offset: int, limit: int, wait: int) -> list[Json]:
        """Return the pending updates, waiting up to `wait` seconds if there are none.

        Raises:
            ApiError: 409 when a webhook is set, or when another poll takes over.
        """
        if self.delivery.webhook is not None:
            raise make_conflict_error(
                "can't use getUpdates method while webhook is active; "
                "use deleteWebhook to delete the webhook first"
            )
        self.interrupt(make_conflict_error(OTHER_POLL))
        updates = self._take(offset, limit)
        if not updates and wait > 0 and not self._closed:
            await self._wait(wait)
            updates = self._take(offset, limit)
        return updates

    async def _wait(self, seconds: int) -> None:
        self._poll = future = asyncio.get_running_loop().create_future()
        try:
            await asyncio.wait_for(future, seconds)
        except TimeoutError:
            pass
        finally:
            if self._poll is future:
                self._poll = None

    def interrupt(self, error: ApiError | ConnectionCutError) -> None:
        """End a poll that is under way with this error."""
        poll = self._poll
        self._poll = None
        if poll is not None and not poll.done():
            poll.set_exception(error)

    def _take(self, offset: int, limit: int) -> list[Json]:
        """Drop the updates that the offset confirms, and return the next ones."""
        if offset < 0:
            offset = next(reversed(self.pending), 0) + offset + 1
        while self.pending and next(iter(self.pending)) < offset:
            self.pending.popitem(last=False)
        return [update.to_json() for update in self._list_unexpired(limit)]

    def _list_unexpired(self, limit: int) -> list[Update]:
        """Return the oldest unexpired updates, dropping the expired ones on the way."""
        now = self.clock()
        updates = []
        expired = []
        for update in self.pending.values():
            if update.expires <= now:
                expired.append(update.id)
            else:
                updates.append(update)
            if len(updates) == limit:
                break
        for update_id in expired:
            del self.pending[update_id]
        return updates

    def may_move(self) -> bool:
        """Tell whether a webhook may be set again yet; if so, restart the waiting time."""
        now = asyncio.get_running_loop().time()
        if now < self._moves_again_at:
            return False
        self._moves_again_at = now + MOVE_SECONDS
        return True

    def set_webhook(self, webhook: WebhookSettings | None) -> None:
        """Deliver to this address from now on, or to none."""
        self.interrupt(make_conflict_error("terminated by setWebhook request"))
        self.delivery.move(webhook)
        if webhook is not None:
            for update in self._list_unexpired(len(self.pending)):
                self.delivery.enqueue(update)

    def drop_pending(self) -> None:
        """Drop all undelivered updates."""
        self.pending.clear()

    def close(self) -> None:
        """End the polls and the deliveries: the server stops."""
        self._closed = True
        self.delivery.move(None)
        if self._poll is not None and not self._poll.done():
            self._poll.set_result(None)


def clamp_batch(limit: int) -> int:
    """Return `limit` if it is from 1 to 100, and otherwise 100."""
    return limit if 0 < limit <= MAX_BATCH else MAX_BATCH


def check_kinds(kinds: object) -> list[str] | None:
    """Validate and return a call's `allowed_updates`."""
    if kinds is None:
        return None
    if not isinstance(kinds, list) or not all(isinstance(kind, str) for kind in kinds):
        raise make_bad_request("can't parse allowed_updates JSON object")
    return kinds
