"""A Zalo Bot: receives messages by webhook or polling, and can write to anybody who has written.

Its API reports errors with HTTP 200. The token is part of every URL, so no URL and no error of the
HTTP client ever leaves this module.
"""

import asyncio
import hmac
import json
import re
import time
from collections.abc import Callable, Mapping
from contextlib import aclosing, suppress
from functools import cached_property, partial
from typing import Any
from urllib.parse import quote

import httpx

from bot.database import TRANSIENT
from bot.network.outbound_proxy import make_client
from bot.notifications.channel_traffic import UPDATE, CallLog
from bot.sending.channel import (
    BoldRuns,
    ChannelError,
    ChannelUnavailable,
    ChatUnreachable,
    ConversationClosed,
    GatewayAnswered,
    MessageRejected,
    NotConfigured,
    Notification,
    QuotaExhausted,
    RateLimited,
    convert_network_error,
)
from bot.sending.paced_queue import PacedQueue
from bot.system.logs import LOG, log_error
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
    read_written_text,
)
from bot.zalo.ordered_worker import Submit, work_in_order
from bot.zalo.photo_download import fetch_photo
from bot.zalo.polls import FIRST_PAUSE, LISTENING_AFTER, Polls
from bot.zalo.reordering import Reordering
from bot.zalo.trial import ZaloTrial
from bot.zalo.unsaved_chats import UnsavedChats
from models.people.tables import AddressKind
from models.shared.channel_status import CallError, Direction, Receiving
from models.shared.connection_trial import PAUSE_SECONDS

API = "https://bot-api.zaloplatforms.com"
HOOK = "/zalo/bot"
INVITE = "https://bot.zaloplatforms.com/groups/invite/"
STICKER = "message.sticker.received"
IGNORED = ("message.reaction.received",)
DOCUMENTED = [f"message.{kind}.received" for kind in ("text", "image", "voice", "unsupported")]
"""Any other message is answered too, and reported."""
_MESSAGE = re.compile(r"message\.\w+\.received")
ANSWERED_WITHIN = 15.0
CLOCK_TICK = time.get_clock_info("time").resolution
NOTHING_NEW = 408
NO_MORE_TESTS = 426
WEBHOOK_OK = "webhook.ok"
REFUSED = "Zalo refuses the address"
NO_ANSWER = "Zalo does not answer"
TRIES = 4
BUSY_SECONDS = 5.0
"""How long sending rests after a web page with status 429, which tells nothing of the quota."""
STORE_AGAIN_AFTER = 1.0
NOTHING_TO_RETURN = (
    ("getUpdates", NOTHING_NEW),
    ("deleteWebhook", 400),
    ("testWebhook", 400),
    ("testWebhook", NO_MORE_TESTS),
)
"""Codes that are no failures: there is no news, no webhook, or no test left today."""
DIRECTIONS: dict[str, Direction] = {
    "sendMessage": "sent_at",
    **dict.fromkeys(("getMe", "getUpdates", "setWebhook", "deleteWebhook"), "heard_at"),
}
"""The calls without which the bot cannot send, or cannot receive."""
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

    pause = 0.25
    """Seconds between two messages; Zalo publishes no rate."""
    poll_pause = 1.0
    """Seconds between fruitless polls."""
    receiving: Receiving | None = None
    """How this process gets the messages; None if it does not, or its last attempt has failed."""

    def __init__(
        self,
        token: str,
        api: str = API,
        transport: httpx.AsyncBaseTransport | None = None,
        load_key: Callable[[], bytes] = bytes,
    ) -> None:
        self._wire = make_client(ANSWERED_WITHIN, transport, f"{api}/bot{token}/")
        self.contact = self.name = ""
        self.calls = CallLog()
        self.queue = PacedQueue()
        self._unsaved = UnsavedChats(self, self.queue)
        self._is_storing_stuck = False
        self.group_invitation = ""
        """The link by which a group's leader adds the bot; empty if it may not join groups."""
        self._token = token
        self._load_key = load_key

    @cached_property
    def _secret(self) -> str:
        """The webhook's secret. The server's key hides it from those who know only the token."""
        return hmac.digest(self._token.encode(), b"webhook" + self._load_key(), "sha256").hex()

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
        return await fetch_photo(self._wire, url, self.calls)

    async def check_connection(self) -> str:
        """Fetch the bot's identity, and return its name."""
        me = await self._call("getMe")
        if not read_id(get_json_path(me, "id")):
            self.calls.note_error(describe_reply("getMe", me), "heard_at")
            raise ChannelUnavailable
        self.contact = f"https://zalo.me/{me['id']}"
        self.name = read_text(me.get("display_name"))
        account = read_text(me.get("account_name"))
        can_join = me.get("can_join_groups") and account
        self.group_invitation = INVITE + quote(account) if can_join else ""
        return str(me.get("account_name") or me["id"])

    async def test_webhook(self) -> str:
        """Have Zalo call the webhook, and return its outcome, such as `webhook.ok`.

        It is empty if there is no webhook, or if the day's tests are used up.
        """
        result = await self._call("testWebhook")
        if not result:
            return ""
        outcome = _read_outcome(result)
        self.receiving = Receiving.WEBHOOK if outcome == WEBHOOK_OK else None
        return outcome

    async def probe(self, is_awaited: bool) -> bool:
        """Say whether messages reach us.

        A poll is never cut short for this, since Zalo may lose a message between two polls. Zalo
        allows few tests of a webhook, so one is spent only when a count `is_awaited`.
        """
        try:
            if is_awaited and self.receiving is Receiving.WEBHOOK:
                with suppress(ChannelError):  # a refused test says nothing of the webhook
                    await self.test_webhook()
            if self.receiving:
                await self._call("getMe")
        except ChannelError:
            return False
        return self.receiving is not None and not self._is_storing_stuck

    async def ask_time(self) -> None:
        """Make a call for the date of its answer. Raises ChannelError."""
        await self._call("getMe")

    async def stop(self) -> None:
        """Close the connections."""
        await self._wire.aclose()

    async def _call(self, method: str, seconds: float = ANSWERED_WITHIN, **body: object) -> Any:
        direction = DIRECTIONS.get(method)
        asked_at = self.calls.clock.read_pc()
        try:
            answer = await self._wire.post(method, json=body, timeout=seconds)
        except httpx.HTTPError as cause:
            failure = convert_network_error(cause)
            self.calls.note_error(CallError(method, failure.code), direction)
            raise failure from None
        reply = read_json(answer.content)
        code = _read_error_code(reply) or answer.status_code
        if _has_envelope(reply):
            self.calls.clock.note_answer(answer.headers, asked_at)
        elif (method, code) != ("getUpdates", NOTHING_NEW):  # an empty poll's status may be bare
            gateway = GatewayAnswered(answer.status_code)
            self.calls.note_error(CallError(method, gateway.code), direction)
            if answer.status_code == httpx.codes.TOO_MANY_REQUESTS:
                raise RateLimited(BUSY_SECONDS, gateway.code)
            raise gateway

        if get_json_path(reply, "ok") or (method, code) in NOTHING_TO_RETURN:
            if method != "deleteWebhook":  # it is repeated while polls fail, and hides no failure
                self.calls.note_success(direction)
            return get_json_path(reply, "result")

        error = ERRORS.get(code, ChannelUnavailable)()
        error.code = f"{method}: {code}"
        stops = None if isinstance(error, ChatUnreachable | ConversationClosed) else direction
        self.calls.note_error(describe_reply(method, reply, answer.status_code), stops)
        raise error

    # -- incoming messages --------------------------------------------------------------------

    async def listen(self, door: Doorway, webhook: str = "") -> None:
        """Register the URL `webhook`, unwatched; if there is none or it fails, poll for good."""
        if not webhook or await self.register_webhook(webhook):
            await self.poll(door, asyncio.Event())

    async def register_webhook(self, url: str) -> str:
        """Set the webhook, with a few tries; return its fault, or empty if it has none.

        Zalo keeps a webhook that fails its trial call.
        """
        self.receiving = None
        for tried in range(TRIES):
            try:
                await self.greet()
                result = await self._call("setWebhook", url=url, secret_token=self._secret)
            except MessageRejected:
                return REFUSED
            except OSError:
                return "its key cannot be kept in KEYS_DIR"
            except ChannelError as error:
                _log_failure(error)
                await asyncio.sleep(FIRST_PAUSE * 2**tried)
            else:
                trial = get_json_path(result, "verification")
                if get_json_path(trial, "ok") is False:
                    return _read_outcome(trial)
                self.receiving = Receiving.WEBHOOK
                return ""
        return NO_ANSWER

    async def poll(self, door: Doorway, stop: asyncio.Event) -> None:
        """Delete the webhook, and poll until told to stop. The open polls are finished first.

        Zalo may keep no message between two polls, so storing and replying never delay the next.
        """
        polls = Polls(self)
        trial = ZaloTrial(AddressKind.ZALO_BOT, self, door, lambda: polls.overlap)
        async with work_in_order() as reply_later, work_in_order() as store_later:
            take = partial(self._take_polled, trial=trial, reply_later=reply_later)
            order = Reordering(lambda message: store_later(partial(take, message)))
            try:
                while request := await self._poll_until_pause(polls, trial, order, stop):
                    order.hold(trial.begin_pause(request))
                    await sleep_unless_stopped(stop, PAUSE_SECONDS)
            finally:
                order.release_all()

    async def _poll_until_pause(
        self, polls: Polls, trial: ZaloTrial, order: Reordering, stop: asyncio.Event
    ) -> ZaloMessage | None:
        """Pass messages on until all polls have ended; return one that has asked for a pause."""
        request = None
        async with aclosing(polls.read_updates(stop)) as updates:
            async for update in updates:
                for message in self._read_messages(update):
                    if trial.claim_pause(message):
                        request = message
                        polls.finish()
                    else:
                        self._unsaved.add(message)
                        order.hold(message)
        return request

    async def prepare_polling(self) -> None:
        """Delete any webhook, which would keep the messages from the polls."""
        await self._call("deleteWebhook")
        await self.greet()

    async def fetch_update(self, seconds: int) -> object:
        """Poll once. A poll that has stayed open counts as empty if it times out or is cut off.

        A dead line looks the same from here; `probe` tells them apart.
        """
        loop = asyncio.get_running_loop()
        listening = loop.call_later(LISTENING_AFTER, self.note_listening)
        try:
            return await self._call("getUpdates", seconds + 10, timeout=f"{seconds}")
        except ChannelUnavailable:
            if loop.time() < listening.when():
                raise
            return None
        finally:
            listening.cancel()

    def note_listening(self) -> None:
        """Note that messages reach us by polling."""
        self.receiving = Receiving.POLLING
        self.calls.note_success("heard_at")

    def note_failure(self, error: BaseException, *, has_open_poll: bool) -> None:
        """Note that a poll has failed. The bot still listens if it has another."""
        if has_open_poll and self.receiving:
            self.note_listening()
        else:
            self.receiving = None
            _log_failure(error)

    async def greet(self) -> None:
        """Fetch the bot's identity, unless it is known."""
        if not self.contact:
            LOG.info("Zalo bot %s", await self.check_connection())

    async def _take_polled(
        self, message: ZaloMessage, trial: ZaloTrial, reply_later: Submit
    ) -> None:
        """Store a message, retrying while the database is down: Zalo delivers it only once."""
        try:
            while True:
                try:
                    reply = await trial.pass_on(message)
                    break
                except TRANSIENT as error:
                    log_error("zalo-bot", error)
                    self._unsaved.add(message)
                    self._is_storing_stuck = True
                    reply_later(self._unsaved.tell_all)
                    await asyncio.sleep(STORE_AGAIN_AFTER)
        finally:
            self._is_storing_stuck = False
            self._unsaved.remove(message)
        if reply:
            reply_later(partial(trial.send_reply, message, reply))
        await asyncio.sleep(CLOCK_TICK)  # the inbox orders by time, which is coarse on Windows

    async def receive(self, body: bytes, headers: Mapping[str, str], door: Doorway) -> int:
        """Handle a webhook call, and return its status: 200 once the message is stored."""
        proof = headers.get("x-bot-api-secret-token", "")
        if not hmac.compare_digest(proof.encode(), self._secret.encode()):
            return 403
        try:
            update = json.loads(body.strip() or b"{}")  # a trial call may be empty
        except ValueError, RecursionError:
            return 400
        trial = ZaloTrial(AddressKind.ZALO_BOT, self, door)
        for message in self._read_messages(update):
            try:
                if reply := await trial.pass_on(message):
                    await trial.send_reply(message, reply)
            except TRANSIENT as error:
                log_error("zalo-bot", error)
                self._unsaved.add(message)
                await self._unsaved.tell_all()
                return 503
            self._unsaved.remove(message)
        return 200

    def _read_messages(self, update: object) -> list[ZaloMessage]:
        """Return the messages in an update, and report the events that we did not expect."""
        messages = []
        for event in _list_events(update):
            name = get_json_path(event, "event_name")
            if message := read_update(event, self.name):
                messages.append(message)
            if name not in (STICKER, *IGNORED) and not (
                message and _is_as_documented(event, message)
            ):
                self.calls.note_unknown_update("zalo-bot", describe_reply(UPDATE, event))
        return messages


def _log_failure(error: BaseException) -> None:
    if isinstance(error, NotConfigured):
        LOG.error("bells kind=zalo-bot: %s", error.words)
    else:
        log_error("zalo-bot", error)


def _is_as_documented(event: object, message: ZaloMessage) -> bool:
    """Say whether an event is of a documented kind, and has the content that its name promises."""
    name = get_json_path(event, "event_name")
    if name == "message.text.received":
        return isinstance(get_json_path(event, "message", "text"), str)
    if name == "message.image.received":
        return bool(message.photo or message.group)  # a group's photos are not read
    return name in DOCUMENTED


def _has_envelope(reply: object) -> bool:
    """Say whether a reply has the form of Zalo's own."""
    return get_json_path(reply, "ok") is not None or bool(_read_error_code(reply))


def _read_error_code(reply: object) -> int:
    """Return the error code in a reply; 0 if it has none."""
    code = read_id(get_json_path(reply, "error_code") or get_json_path(reply, "errorCode"))
    return int(code) if code.isascii() and code.isdecimal() else 0


def _list_events(update: object) -> list[object]:
    """Return the events of an update, which holds one or a list, bare or as its `result`."""
    result = update.get("result", update) if isinstance(update, dict) else update
    return [event for event in (result if isinstance(result, list) else [result]) if event]


def _read_outcome(trial: object) -> str:
    """Return how Zalo's trial call to the webhook ended, as a word that is safe to log."""
    outcome = read_text(get_json_path(trial, "outcome"))
    return outcome if _OUTCOME.fullmatch(outcome) else "unknown"


def read_update(update: object, bot_name: str) -> ZaloMessage | None:
    """Return the message in an update, in a group without its mention of the bot; else None."""
    event = get_json_path(update, "result") or update
    message = get_json_path(event, "message")
    name = read_text(get_json_path(event, "event_name"))
    address = read_id(get_json_path(message, "chat", "id"))
    place = get_json_path(message, "chat", "chat_type")
    is_message = not name or (_MESSAGE.fullmatch(name) and name not in IGNORED)
    if not is_message or place not in ("PRIVATE", "GROUP") or not address:
        return None
    photo = read_text(get_json_path(message, "photo_url") or get_json_path(message, "photo"))
    text = read_written_text(get_json_path(message, "caption" if photo else "text"))
    number = read_id(get_json_path(message, "message_id"))
    sent_at = read_time(get_json_path(message, "date"))
    if place == "PRIVATE":
        is_voice = name == "message.voice.received"
        return ZaloMessage(
            kind=AddressKind.ZALO_BOT,
            address=address,
            number=number,
            text=text,
            sent_at=sent_at,
            photo=photo,
            is_voice=is_voice,
            is_sticker=name == STICKER,
            event_name=name,
        )
    if name == STICKER:
        return None
    # A name has spaces, so only a known one can be cut out whole.
    name = re.escape(bot_name) if bot_name else r"\S+"
    words, mentions = re.subn(f"@{name}", " ", text, count=1, flags=re.IGNORECASE)
    writer = read_id(get_json_path(message, "from", "id"))
    is_mention = bool(mentions) or text.startswith("@")
    return ZaloMessage(
        kind=AddressKind.ZALO_BOT,
        address=writer,
        number=number,
        text=words.strip(" ,:"),
        sent_at=sent_at,
        photo="",
        group=address,
        is_mention=is_mention,
    )
