"""A Zalo Bot: receives messages by webhook or polling, and can write to anybody who has written.

Its API reports errors with HTTP 200. The token is part of every URL, so no URL and no error of the
HTTP client ever leaves this module.
"""

import asyncio
import hmac
import json
import re
from collections import deque
from collections.abc import Callable, Mapping
from contextlib import suppress
from datetime import timedelta
from functools import partial
from typing import Any
from urllib.parse import quote

import httpx

from bot.channel import (
    BoldRuns,
    ChannelError,
    ChannelUnavailable,
    ChatUnreachable,
    ConversationClosed,
    MessageRejected,
    NotConfigured,
    Notification,
    QuotaExhausted,
)
from bot.database import TRANSIENT
from bot.logs import LOG, log_error
from bot.outbound_proxy import make_client, measure_clock_skew
from bot.system.signals import sleep_unless_stopped
from bot.zalo.error_reports import describe_reply
from bot.zalo.incoming import Doorway
from bot.zalo.incoming_messages import (
    ZaloMessage,
    get_json_path,
    read_id,
    read_json,
    read_text,
    read_time,
)
from bot.zalo.photo_download import fetch_photo
from models.people.tables import AddressKind

API = "https://bot-api.zaloplatforms.com"
HOOK = "/zalo/bot"
INVITE = "https://bot.zaloplatforms.com/groups/invite/"
STICKER = "message.sticker.received"
MESSAGES = {f"message.{kind}.received" for kind in ("text", "image", "voice", "unsupported")}
"""The events that are answered. Stickers, and whatever Zalo adds later, are ignored."""
ANSWERED_WITHIN = 15.0
POLL_SECONDS = 30
FIRST_PAUSE, LONGEST_PAUSE = 1.0, 300.0
"""Seconds from an error to the next poll; the pause doubles each time."""
NOTHING_NEW, NO_MORE_TESTS = 408, 426
WEBHOOK_OK = "webhook.ok"
REFUSED, NO_ANSWER = "Zalo refuses the address", "Zalo does not answer"
TRIES = 4
EXPECTED_ERRORS = (401, 403, 408, 410, 422, 429)
_OUTCOME = re.compile(r"webhook(\.\w{1,20}){1,3}")
ERRORS: dict[object, Callable[[], ChannelError]] = {
    400: MessageRejected,
    401: partial(NotConfigured, "Zalo does not know ZALO_BOT_TOKEN"),
    404: partial(NotConfigured, "Zalo has changed the calls of its bots"),
    410: ChatUnreachable,
    422: ConversationClosed,
    429: QuotaExhausted,
}
"""Errors by Zalo's code. All others count as temporary, even 403 (“internal server error”)."""


class ZaloBot:
    """The client of a Zalo Bot. Its `contact` is empty until Zalo has answered."""

    pause = 1.0
    clock_skew: timedelta | None = None
    """How far this machine's clock was from Zalo's at the last answer."""

    def __init__(
        self, token: str, api: str = API, transport: httpx.AsyncBaseTransport | None = None
    ) -> None:
        self._wire = make_client(ANSWERED_WITHIN, transport, f"{api}/bot{token}/")
        self.contact, self._name, self._pause = "", "", FIRST_PAUSE
        self.reports = deque[str](maxlen=1)
        """The description of the last unexpected reply, until it is stored."""
        self.group_invitation = ""
        """The link by which a group's leader adds the bot; empty if it may not join groups."""
        # Derived from the token, so that every process knows it without a setting of its own.
        self._secret = hmac.digest(token.encode(), b"webhook", "sha256").hex()

    async def notify(self, notification: Notification) -> None:
        """Send a notification."""
        await self.write(notification.address, notification.text, notification.bold)

    async def write(self, address: str, text: str, bold: BoldRuns = ()) -> int:
        """Send a text; return when Zalo took it in milliseconds, or 0 if it does not say."""
        send = partial(self._call, "sendMessage", chat_id=address, text=text)
        if bold:
            styles = [{"start": start, "len": length, "st": ["b"]} for start, length in bold]
            with suppress(MessageRejected):  # the words matter more than their style
                return read_time(get_json_path(await send(text_styles=styles), "date"))
        return read_time(get_json_path(await send(), "date"))

    async def fetch(self, url: str) -> bytes:
        """Download a photo that somebody has sent."""
        return await fetch_photo(self._wire, url)

    async def check_connection(self) -> str:
        """Fetch the bot's identity, and return its name."""
        me = await self._call("getMe")
        if not read_id(get_json_path(me, "id")):
            self.reports.append(describe_reply("getMe", me))
            raise ChannelUnavailable
        self.contact = f"https://zalo.me/{me['id']}"
        self._name, account = read_text(me.get("display_name")), read_text(me.get("account_name"))
        can_join = me.get("can_join_groups") and account
        self.group_invitation = INVITE + quote(account) if can_join else ""
        return str(me.get("account_name") or me["id"])

    async def test_webhook(self) -> str:
        """Have Zalo call the webhook, and return its outcome, such as `webhook.ok`.

        It is empty if there is no webhook, or if the day's tests are used up.
        """
        try:
            result = await self._call("testWebhook")
        except MessageRejected:
            return ""
        return _read_outcome(result) if result else ""

    async def stop(self) -> None:
        """Close the connections."""
        await self._wire.aclose()

    async def _call(self, method: str, seconds: float = ANSWERED_WITHIN, **body: object) -> Any:
        try:
            answer = await self._wire.post(method, json=body, timeout=seconds)
        except httpx.HTTPError:
            raise ChannelUnavailable from None
        reply, self.clock_skew = read_json(answer.content), measure_clock_skew(answer)
        if not isinstance(reply, dict):
            if not answer.is_server_error:
                self.reports.append(describe_reply(method, reply, answer.status_code))
            raise ChannelUnavailable
        if not reply.get("ok"):
            code = read_id(reply.get("error_code", reply.get("errorCode")))
            number = int(code) if code.isascii() and code.isdecimal() else 0
            if (method, number) in (("getUpdates", NOTHING_NEW), ("testWebhook", NO_MORE_TESTS)):
                return None
            if number not in EXPECTED_ERRORS and method not in ("deleteWebhook", "testWebhook"):
                self.reports.append(describe_reply(method, reply, answer.status_code))
            error = ERRORS.get(number, ChannelUnavailable)()
            raise error
        return reply.get("result")

    # -- incoming messages --------------------------------------------------------------------

    async def listen(self, door: Doorway, webhook: str = "") -> None:
        """Register the URL `webhook`, unwatched; if there is none or it fails, poll for good."""
        if not webhook or await self.register_webhook(webhook):
            await self.poll(door, asyncio.Event())

    async def register_webhook(self, url: str) -> str:
        """Set the webhook, with a few tries; return its fault, or empty if it has none.

        Zalo keeps a webhook that fails its trial call.
        """
        self._pause = FIRST_PAUSE
        for _ in range(TRIES):
            try:
                await self._greet()
                result = await self._call("setWebhook", url=url, secret_token=self._secret)
            except MessageRejected:
                return REFUSED
            except ChannelError as error:
                await self._rest(error, asyncio.Event())
            else:
                trial = get_json_path(result, "verification")
                return _read_outcome(trial) if get_json_path(trial, "ok") is False else ""
        return NO_ANSWER

    async def poll(self, door: Doorway, stop: asyncio.Event) -> None:
        """Delete the webhook, and poll until told to stop. A poll under way is finished first."""
        may_have_webhook, last = True, None
        while not stop.is_set():
            try:
                if may_have_webhook:
                    with suppress(MessageRejected):  # Zalo's answer if there is none
                        await self._call("deleteWebhook")
                    await self._greet()
                    may_have_webhook = False
                update = await self._call(
                    "getUpdates", POLL_SECONDS + 10, timeout=f"{POLL_SECONDS}"
                )
            except ChannelError as error:
                await self._rest(error, stop)
                continue
            self._pause = FIRST_PAUSE
            if update == last:  # Zalo has been seen to answer every poll at once, with the same
                await sleep_unless_stopped(stop, self.pause)
                continue
            last = update
            for event in _list_events(update):
                await self._take_polled(event, door)

    async def _greet(self) -> None:
        if not self.contact:
            LOG.info("Zalo bot %s", await self.check_connection())

    async def _rest(self, error: ChannelError, stop: asyncio.Event) -> None:
        """Log an error and wait, twice as long each time."""
        if isinstance(error, NotConfigured):
            LOG.error("bells kind=zalo-bot: %s", error.words)
        else:
            log_error("zalo-bot", error)
        await sleep_unless_stopped(stop, self._pause)
        self._pause = min(self._pause * 2, LONGEST_PAUSE)

    async def _take_polled(self, event: object, door: Doorway) -> None:
        """Handle an event, retrying while the database is down: Zalo may deliver it only once."""
        while True:
            try:
                await self._take(event, door)
            except TRANSIENT as error:
                log_error("zalo-bot", error)
                await asyncio.sleep(FIRST_PAUSE)
                continue
            except Exception as error:  # noqa: BLE001 - one odd event must not end the polling
                log_error("zalo-bot", error)
            return

    async def receive(self, body: bytes, headers: Mapping[str, str], door: Doorway) -> int:
        """Handle a webhook call, and return its status: 200 once the message is stored."""
        proof = headers.get("x-bot-api-secret-token", "")
        if not hmac.compare_digest(proof.encode(), self._secret.encode()):
            return 403
        try:
            update = json.loads(body.strip() or b"{}")  # a trial call may be empty
        except (ValueError, RecursionError):
            return 400
        try:
            for event in _list_events(update):
                await self._take(event, door)
        except TRANSIENT as error:
            log_error("zalo-bot", error)
            return 503
        return 200

    async def _take(self, event: object, door: Doorway) -> None:
        message = read_update(event, self._name)
        if message is None:
            if get_json_path(event, "event_name") != STICKER:
                self.reports.append(describe_reply("update", event))
        elif reply := await door.receive(message):
            try:
                await self.write(message.group or message.address, reply)
            except ChannelError as error:  # the message was taken, and only our reply has failed
                log_error("zalo-bot", error)
            else:
                await door.record_reply(message.kind)


def _list_events(update: object) -> list[object]:
    """Return the events of an update, which holds one or a list, bare or as its `result`."""
    result = update.get("result", update) if isinstance(update, dict) else update
    return [event for event in (result if isinstance(result, list) else [result]) if event]


def _read_outcome(trial: object) -> str:
    """Return how Zalo's trial call to the webhook ended, as a word that is safe to log."""
    outcome = read_text(get_json_path(trial, "outcome"))
    return outcome if _OUTCOME.fullmatch(outcome) else "unknown"


def read_update(update: object, bot_name: str = "") -> ZaloMessage | None:
    """Return the message in an update, in a group without its mention of the bot; else None."""
    event = get_json_path(update, "result") or update
    message, name = get_json_path(event, "message"), read_text(get_json_path(event, "event_name"))
    address = read_id(get_json_path(message, "chat", "id"))
    place = get_json_path(message, "chat", "chat_type")
    if (name and name not in MESSAGES) or place not in ("PRIVATE", "GROUP") or not address:
        return None
    photo = read_text(get_json_path(message, "photo_url") or get_json_path(message, "photo"))
    text = read_text(get_json_path(message, "caption" if photo else "text"))
    number, sent_at = (
        read_id(get_json_path(message, "message_id")),
        read_time(get_json_path(message, "date")),
    )
    if place == "PRIVATE":
        return ZaloMessage(AddressKind.ZALO_BOT, address, number, text, sent_at, photo)
    # A name has spaces, so only a known one can be cut out whole.
    name = re.escape(bot_name) if bot_name else r"\S+"
    words, mentions = re.subn(f"@{name}", " ", text, count=1, flags=re.IGNORECASE)
    writer = read_id(get_json_path(message, "from", "id"))
    is_mention = bool(mentions) or text.startswith("@")
    return ZaloMessage(
        AddressKind.ZALO_BOT, writer, number, words.strip(" ,:"), sent_at, "", address, is_mention
    )
