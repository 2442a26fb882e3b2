"""A local imitation of Zalo's bot platform, with its quota and its errors sent as HTTP 200."""

import asyncio
import itertools
import json
import re
from collections import Counter, deque
from collections.abc import Awaitable, Callable
from email.utils import formatdate
from enum import Enum, auto
from random import Random
from typing import Any

from starlette.applications import Starlette
from starlette.requests import Request
from starlette.responses import JSONResponse, Response
from starlette.routing import Route

from bot.playground.mail_and_zalo_log import Arrivals, ArrivedMessage, Clock
from bot.playground.zalo.common import Deliver, PictureHost, Timestamps

WAY = "zalo-bot"
LONGEST = 2000
"""UTF-16 units, of which most emoji take two."""
A_MONTH = 3000
SECRET_LENGTHS = range(8, 257)
BOT_ID = "1783045120994512345"
BOT_NAME = "Bot Thi đua"
WEBHOOK_OK = "webhook.ok"
_LINK = re.compile(r"https?://\S")
_Method = Callable[[dict[str, Any]], Awaitable[Any]]


class BotError(Exception):
    """A platform error, which is sent with HTTP status 200."""

    def __init__(self, code: int, description: str) -> None:
        super().__init__(description)
        self.code = code
        self.description = description


class Overlap(Enum):
    """What the platform does with several open polls. Nobody has measured what Zalo does."""

    SPLITS = auto()
    """Each event goes to the oldest poll."""
    COPIES = auto()
    """Each event goes to all polls."""
    FORGETS = auto()
    """An older poll stays open, but gets nothing."""
    CUTS = auto()
    """An older poll ends without news."""
    REFUSES = auto()
    """A second poll is an error."""
    REPEATS = auto()
    """Every poll is answered at once with the last event."""


class BotPlatform:
    """One bot and the people who write to it. `idle`: seconds until a poll ends without news."""

    webhook_error = 400
    """The code that a poll gets while a webhook is set. Another source says 409."""

    def __init__(self, clock: Clock, token: str, idle: float = 30.0, quota: int = A_MONTH) -> None:
        self._clock = clock
        self._token = token
        self._idle = idle
        self.quota = quota
        self.arrivals = Arrivals()
        self.keeps_messages = True
        """Whether a message waits for the next poll. Public sources disagree on what Zalo does."""
        self.dropped: list[dict[str, Any]] = []
        """The events that met no open poll, or that `lose_share` has picked."""
        self.overlap = Overlap.SPLITS
        self._lost_share = 0.0
        self._rng = Random(0)  # noqa: S311 - must be repeatable
        self.lost = 0
        """How many more updates are taken from the queue but never arrive."""
        self.failures = 0
        """How many more calls fail with an internal server error."""
        self.timeouts = 0
        """How many more messages are not sent, and are answered with 408."""
        self.stuck: dict[str, Any] | list[dict[str, Any]] | None = None
        """An update, or a list of them, with which every poll is answered at once."""
        self.polls = 0
        self.can_join_groups = True
        self.groups: set[str] = set()
        """The groups whose leaders have added the bot, and not removed it."""
        self.busy = 0
        """How many more messages are refused with 429, although the month has some left."""
        self.daily_quota = A_MONTH
        """Zalo's price list names a monthly limit, and its FAQ a daily one."""
        self.protected: set[str] = set()
        """The people whose texts Zalo withholds from bots."""
        self.previews_links = True
        """Whether a text with a link becomes a preview card, which reaches the bot empty."""
        self.inactive: set[str] = set()
        """The people who must write again before the bot may write to them."""
        self.reaches_webhooks = True
        """Whether a webhook's address is accepted at all."""
        self.webhook_outcome = WEBHOOK_OK
        """What a trial call finds. A webhook that fails it is kept, and gets no events."""
        self.webhook_tests = 10
        """How many more trial calls may be asked for today."""
        self.webhook = self._secret = ""
        self.deliver: Deliver | None = None
        self.pictures = PictureHost()
        self._times = Timestamps(clock)
        self._known: set[str] = set()
        self._waiting = deque[dict[str, Any]]()
        self._takers: list[asyncio.Future[dict[str, Any] | None]] = []
        self._numbers = itertools.count(1)
        self._spent = Counter[str]()
        self._add_routes()

    def _add_routes(self) -> None:
        self._methods = {
            "getMe": self._get_me,
            "getUpdates": self._get_updates,
            "setWebhook": self._set_webhook,
            "deleteWebhook": self._delete_webhook,
            "testWebhook": self._test_webhook,
            "sendMessage": self._send_message,
        }
        calls = Route("/bot{token}/{method}", self._serve_call, methods=["GET", "POST"])
        self.app = Starlette(routes=[calls, self.pictures.route])

    @property
    def open_polls(self) -> int:
        """How many polls could get an event now."""
        return len(self._takers)

    def introduce(self, person: str) -> None:
        """Let the bot write to a person, as if they had written to it some time ago."""
        self._known.add(person)

    def lose_share(self, share: float, seed: int = 0) -> None:
        """From now on, drop this share of people's messages, whether polled or posted."""
        self._lost_share = share
        self._rng.seed(seed)

    def compose(self, person: str, text: str = "", photo: bytes = b"") -> dict[str, Any]:
        """Record a person's text or photo (with neither, a document); return its event."""
        self._known.add(person)
        self.inactive.discard(person)
        message = self._record_message(person, "PRIVATE", person, text, has_file=bool(photo))
        name, content = ("text", {"text": text}) if text else ("unsupported", {})
        if photo:
            name = "image"
            content = {"photo_url": self.pictures.put(photo), "caption": text}
        if person in self.protected or (self.previews_links and not photo and _LINK.search(text)):
            name = "unsupported"
            content = {}
        return {"event_name": f"message.{name}.received", "message": message | content}

    def compose_in_group(self, group: str, person: str, text: str) -> dict[str, Any]:
        """Record a mention of the bot in a group, or a reply to its post; return the event."""
        message = self._record_message(group, "GROUP", person, text)
        return {"event_name": "message.text.received", "message": message | {"text": text}}

    def _record_message(
        self, chat: str, chat_type: str, person: str, text: str, *, has_file: bool = False
    ) -> dict[str, Any]:
        """Add a person's message to a chat, and return it for an event, without its content."""
        number = f"m{next(self._numbers)}"
        self.arrivals.append(
            ArrivedMessage(WAY, chat, text, self._clock(), key=number, mine=True, has_file=has_file)
        )
        return {
            "message_id": number,
            "date": next(self._times),
            "from": {"id": person, "display_name": person, "is_bot": False},
            "chat": {"id": chat, "chat_type": chat_type},
        }

    def write(self, person: str, text: str, photo: bytes = b"") -> None:
        """Queue a person's text or photo for a bot that polls."""
        self.enqueue(self.compose(person, text, photo))

    def write_in_group(self, group: str, person: str, text: str) -> None:
        """Queue a group's message for a bot that polls, which hears it only if it is mentioned."""
        event = self.compose_in_group(group, person, text)
        if group in self.groups and f"@{BOT_NAME}" in text:
            self.enqueue(event)

    def enqueue(self, event: dict[str, Any]) -> None:
        """Offer an event to a bot that polls. An open poll takes only one."""
        if self._rng.random() < self._lost_share:
            self.dropped.append(event)
        elif self.overlap is Overlap.REPEATS:
            self.stuck = event
            self._answer_polls(event, self.open_polls)
        elif self._takers:
            self._answer_polls(event, self.open_polls if self.overlap is Overlap.COPIES else 1)
        elif self.keeps_messages:
            self._waiting.append(event)
        else:
            self.dropped.append(event)

    def _answer_polls(self, event: dict[str, Any] | None, count: int) -> None:
        """End the oldest polls, with an event or without news."""
        for _ in range(count):
            self._takers.pop(0).set_result(event)

    async def post(self, event: dict[str, Any]) -> int:
        """Call the bot's webhook with an event; return its status, or 0 if there is none.

        A dropped event counts as 200, since its writer notices nothing.
        """
        if not self.webhook or self.deliver is None or self.webhook_outcome != WEBHOOK_OK:
            return 0
        if self._rng.random() < self._lost_share:
            self.dropped.append(event)
            return 200
        body = json.dumps({"ok": True, "result": event}).encode()
        return await self.deliver(body, {"X-Bot-Api-Secret-Token": self._secret})

    async def _serve_call(self, request: Request) -> Response:
        method = self._methods.get(request.path_params["method"])
        try:
            if request.path_params["token"] != self._token:
                raise BotError(401, "Unauthorized")  # noqa: TRY301 - said like all others
            if method is None:
                raise BotError(404, "Not Found")  # noqa: TRY301
            if self.failures:
                self.failures -= 1
                raise BotError(403, "Internal server error")  # noqa: TRY301
            result = await self._serve(method, request)
        except BotError as error:
            reply = {"ok": False, "error_code": error.code, "description": error.description}
            return self._answer(reply)
        if result is None:
            return Response("", 502)
        return self._answer({"ok": True, "result": result})

    async def _serve(self, method: _Method, request: Request) -> Any:
        """Run a method. A poll ends when its client hangs up, so that it takes no later update."""
        parameters = await _read_parameters(request)
        if method != self._get_updates:
            return await method(parameters)
        poll = asyncio.ensure_future(method(parameters))
        hang_up = asyncio.ensure_future(request.receive())  # all that can follow the body
        try:
            await asyncio.wait((poll, hang_up), return_when=asyncio.FIRST_COMPLETED)
            return poll.result() if poll.done() else None
        finally:
            poll.cancel()
            hang_up.cancel()
            await asyncio.gather(poll, hang_up, return_exceptions=True)

    def _answer(self, body: dict[str, Any]) -> Response:
        date = formatdate(self._clock().timestamp(), usegmt=True)
        return JSONResponse(body, headers={"Date": date})

    async def _get_me(self, _body: dict[str, Any]) -> Any:
        names = {"account_name": "bot.thidua", "display_name": BOT_NAME}
        return {"id": BOT_ID, **names, "can_join_groups": self.can_join_groups}

    async def _set_webhook(self, body: dict[str, Any]) -> Any:
        url = body.get("url", "")
        secret = body.get("secret_token", "")
        is_valid = url.startswith("https://") and len(secret) in SECRET_LENGTHS
        if not is_valid or not self.reaches_webhooks:
            raise BotError(400, "Bad request")
        self.webhook = url
        self._secret = secret
        return {"url": url, "verification": self._verify_webhook()}

    async def _test_webhook(self, _body: dict[str, Any]) -> Any:
        if not self.webhook:
            raise BotError(400, "Bad request")
        if not self.webhook_tests:
            raise BotError(426, "Too many tests today")
        self.webhook_tests -= 1
        return self._verify_webhook()

    def _verify_webhook(self) -> dict[str, Any]:
        outcome = self.webhook_outcome
        return {"ok": outcome == WEBHOOK_OK, "url": self.webhook, "outcome": outcome}

    async def _delete_webhook(self, _body: dict[str, Any]) -> Any:
        if not self.webhook:
            raise BotError(400, "Bad request")
        self.webhook = ""
        return {"url": ""}

    async def _get_updates(self, body: dict[str, Any]) -> Any:
        """Return one update, which leaves the queue even if the response is lost."""
        self.polls += 1
        if self.webhook:
            raise BotError(self.webhook_error, "A webhook is set")
        if self.stuck:
            return self.stuck
        seconds = min(self._idle, float(body.get("timeout", 30)))
        update = self._waiting.popleft() if self._waiting else await self._wait_for_event(seconds)
        if update is None:
            raise BotError(408, "Request timeout")
        if self.lost:
            self.lost -= 1
            return None
        return update

    async def _wait_for_event(self, seconds: float) -> dict[str, Any] | None:
        if self._takers and self.overlap is Overlap.REFUSES:
            raise BotError(409, "Conflict")
        if self.overlap is Overlap.CUTS:
            self._answer_polls(None, self.open_polls)
        elif self.overlap is Overlap.FORGETS:
            self._takers.clear()

        taker = asyncio.get_running_loop().create_future()
        self._takers.append(taker)
        try:
            await asyncio.wait([taker], timeout=seconds)
        finally:
            if taker in self._takers:
                self._takers.remove(taker)
        return taker.result() if taker.done() else None

    async def _send_message(self, body: dict[str, Any]) -> Any:
        person = body.get("chat_id")
        text = body.get("text")
        now = self._clock()
        if not isinstance(person, str) or not isinstance(text, str):
            raise BotError(400, "Bad request")
        if not 1 <= len(text.encode("utf-16-le")) // 2 <= LONGEST:
            raise BotError(400, "text must have 1 to 2000 characters")
        if person not in self._known | self.groups:
            raise BotError(410, "The chat_id is invalid")
        if person in self.inactive:
            raise BotError(422, "the user has not interacted with the bot")
        if self.timeouts:
            self.timeouts -= 1
            raise BotError(408, "Request timeout")
        if self.busy:
            self.busy -= 1
            raise BotError(429, "Quota exceeded")
        limits = {f"{now:%Y-%m}": self.quota, f"{now:%F}": self.daily_quota}
        if any(self._spent[period] >= limit for period, limit in limits.items()):
            raise BotError(429, "Quota exceeded")
        self._spent.update(limits.keys())
        number = f"m{next(self._numbers)}"
        styles = body.get("text_styles", ())
        bold = tuple((run["start"], run["len"]) for run in styles if "b" in run["st"])
        self.arrivals.append(ArrivedMessage(WAY, person, text, now, key=number, bold=bold))
        return {"message_id": number, "date": next(self._times)}


async def _read_parameters(request: Request) -> dict[str, Any]:
    """Read a call's parameters from its query, and from a form or JSON."""
    parameters: dict[str, Any] = dict(request.query_params)
    try:
        if "form" in request.headers.get("content-type", ""):
            parameters.update(await request.form())
        elif await request.body():
            parameters.update(await request.json())
        if isinstance(styles := parameters.get("text_styles"), str):
            parameters["text_styles"] = json.loads(styles)
    except ValueError, TypeError:
        raise BotError(400, "Bad request") from None
    return parameters
