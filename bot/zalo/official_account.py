"""A public body's Zalo Official Account: sends messages, and receives the webhook's events."""

import asyncio
import hashlib
import hmac
import json
from collections.abc import Callable, Mapping
from functools import partial
from typing import Any

import httpx
from starlette.types import ASGIApp

from bot.database import TRANSIENT, Database
from bot.network.outbound_proxy import make_client
from bot.notifications.channel_traffic import UPDATE, CallLog
from bot.sending.channel import (
    BoldRuns,
    ChannelError,
    ChannelUnavailable,
    ConversationClosed,
    GatewayAnswered,
    NotConfigured,
    Notification,
    QuotaExhausted,
    RateLimited,
    convert_network_error,
)
from bot.sending.paced_queue import PacedQueue
from bot.system.logs import LOG, log_error
from bot.timing.clock import Clock
from bot.zalo.access_tokens import OaApp, Tokens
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
from bot.zalo.photo_download import fetch_photo
from bot.zalo.trial import ZaloTrial
from bot.zalo.webhook import Webhook
from models.people.tables import AddressKind
from models.shared.channel_status import CallError, Direction

API = "https://openapi.zalo.me"
OAUTH = "https://oauth.zaloapp.com"
ANSWERED_WITHIN = 15.0
PAUSE = 30.0
RENEWED_EVERY = 3600.0
"""Seconds between checks of the token; one that is never renewed expires after three months."""
HOOK = "/zalo"
STORED_WITHIN = 1.5
"""Seconds for which the webhook waits for the database: Zalo wants its answer within two."""
TRIES = 5
GOVERNMENT = 4
OLD, NEW = "/v2.0/oa/message", "/v3.0/oa/message/cs"
"""The endpoints for sending: of government accounts, and of all others."""
DIRECTIONS: dict[str, Direction] = {OLD: "sent_at", NEW: "sent_at"}
OTHER_KIND = (-235, -240)
DEAD_TOKEN = (-216, -220, -124)
CLOSED = (-213, -217, -227, -230, -232, -244)
"""The account may not write to this one person."""
MINUTE = 60.0
HOUR = 3600.0
ERRORS: dict[int, Callable[[], ChannelError]] = {
    **dict.fromkeys((-32, -200), partial(RateLimited, MINUTE)),
    **dict.fromkeys((-234, -133), partial(RateLimited, HOUR)),
    **dict.fromkeys(CLOSED, ConversationClosed),
    -212: partial(
        NotConfigured, "register the app for the Official Account API at developers.zalo.me (-212)"
    ),
    -224: partial(NotConfigured, "the account's plan does not include the API: upgrade it (-224)"),
    **dict.fromkeys((-211, -218, -320, -321), QuotaExhausted),
}


class OfficialAccount:
    """The client of an Official Account. It reaches only people who have written within a week."""

    pause = 0.25

    def __init__(
        self,
        app: OaApp,
        database: Database,
        clock: Clock,
        api: str = API,
        oauth: str = OAUTH,
        transport: httpx.AsyncBaseTransport | None = None,
    ) -> None:
        self._wire = make_client(ANSWERED_WITHIN, transport)
        self._app = app
        self._api = api
        self._tokens = Tokens(database, clock, app, self._wire, f"{oauth}/v4/oa/access_token")
        self._send_path = NEW
        self._under_way = set[asyncio.Task[None]]()
        self.contact = ""
        self.calls = CallLog()
        self.queue = PacedQueue()

    async def notify(self, notification: Notification) -> None:
        """Send a notification."""
        await self.write(notification.address, notification.text)

    async def fetch(self, url: str) -> bytes:
        """Download a photo or a document that somebody has sent."""
        return await fetch_photo(self._wire, url, self.calls)

    async def check_connection(self) -> str:
        """Fetch the account's name, and its type, which decides the endpoint for sending."""
        reply = await self._call("GET", "/v2.0/oa/getoa")
        if reply.get("error"):
            raise _convert_error(reply)
        about = reply.get("data") or {}
        self._send_path = OLD if about.get("oa_type") == GOVERNMENT else NEW
        self.contact = f"https://zalo.me/{about.get('oa_id', '')}"
        return str(about.get("name") or "")

    async def probe(self, _is_awaited: bool) -> bool:
        """Say whether Zalo answers. It offers no test of an account's webhook."""
        try:
            reply = await self._call("GET", "/v2.0/oa/getoa")
        except ChannelError:
            return False
        return not reply.get("error")

    async def ask_time(self) -> None:
        """Make a call for the date of its answer. Raises ChannelError."""
        await self._call("GET", "/v2.0/oa/getoa")

    async def stop(self) -> None:
        """Close the connections."""
        await asyncio.gather(*self._under_way, return_exceptions=True)
        await self._tokens.settle()
        await self._wire.aclose()

    async def write(self, address: str, text: str, bold: BoldRuns = ()) -> int:
        """Send a text; return when Zalo took it in milliseconds, or 0 if it does not say."""
        del bold  # an Official Account has only plain text
        if not self.contact:
            await self.check_connection()
        body = {"recipient": {"user_id": address}, "message": {"text": text}}
        reply = await self._call("POST", self._send_path, body)
        if (
            reply.get("error") in OTHER_KIND
        ):  # nothing has gone out: the other call is the right one
            self._send_path = OLD if self._send_path == NEW else NEW
            reply = await self._call("POST", self._send_path, body)
        if reply.get("error"):
            raise _convert_error(reply)
        return read_time(get_json_path(reply, "data", "sent_time"))

    async def _call(self, method: str, path: str, body: Any = None) -> dict[str, Any]:
        """Call the API and return its JSON; if the token is rejected, retry with a new one."""
        try:
            token = await self._tokens.get_access_token()
            reply = await self._request(method, path, body, token)
            if reply.get("error") in DEAD_TOKEN:
                token = await self._tokens.get_access_token(dead=token)
                reply = await self._request(method, path, body, token)
        except ChannelUnavailable as error:
            self.calls.note_error(CallError(path, error.code), DIRECTIONS.get(path))
            raise
        except NotConfigured:
            self.calls.note_error(CallError("access_token", "refused"), "sent_at")
            raise
        return reply

    async def _request(self, method: str, path: str, body: Any, token: str) -> dict[str, Any]:
        headers = {"access_token": token}
        asked_at = self.calls.clock.read_pc()
        try:
            answer = await self._wire.request(method, self._api + path, json=body, headers=headers)
        except httpx.HTTPError as error:
            raise convert_network_error(error) from None
        reply = read_json(answer.content)
        if not isinstance(reply, dict) or not isinstance(reply.get("error"), int):
            raise GatewayAnswered(answer.status_code)

        self.calls.clock.note_answer(answer.headers, asked_at)
        if not reply["error"]:
            self.calls.note_success(DIRECTIONS.get(path))
        else:
            stops = None if reply["error"] in CLOSED else DIRECTIONS.get(path)
            self.calls.note_error(describe_reply(path, reply, answer.status_code), stops)
        return reply

    # -- incoming events ----------------------------------------------------------------------

    async def listen(self, door: Doorway) -> None:
        """Fetch the account's identity, and keep its tokens renewed until cancelled."""
        del door  # Zalo calls us
        while True:
            try:
                if not self.contact:
                    LOG.info("Zalo account %s", await self.check_connection())
                await self._tokens.get_access_token()
            except NotConfigured as error:
                LOG.error("bells kind=zalo-oa: %s", error.words)
                await asyncio.sleep(RENEWED_EVERY)
            except Exception as error:  # noqa: BLE001 - whatever it is, it is tried again
                log_error("zalo-oa", error)
                await asyncio.sleep(PAUSE)
            else:
                await asyncio.sleep(RENEWED_EVERY)

    async def receive(self, body: bytes, headers: Mapping[str, str], door: Doorway) -> int:
        """Handle a webhook call. Always return 200, because Zalo's test call is not signed."""
        if self.take(body, headers.get("x-zevent-signature", ""), door):
            await asyncio.wait(self._under_way, timeout=STORED_WITHIN)
        else:
            LOG.warning("Zalo webhook: ignored a call not signed with ZALO_OA_SECRET_KEY")
        return 200

    def take(self, body: bytes, signature: str, door: Doorway) -> bool:
        """Verify an event's signature, and handle it in the background; False if invalid.

        Zalo does not resend an event that was acknowledged, so the background task retries.
        """
        try:
            event = json.loads(body)
            moment = read_id(event["timestamp"])
        except ValueError, KeyError, TypeError, RecursionError:
            return False
        signed = self._app.app_id.encode() + body + moment.encode() + self._app.key.encode()
        proof = signature.removeprefix("mac=").lower().encode()
        if not hmac.compare_digest(hashlib.sha256(signed).hexdigest().encode(), proof):
            return False
        task = asyncio.create_task(self._serve(event, door))
        self._under_way.add(task)
        task.add_done_callback(self._under_way.discard)
        return True

    async def _serve(self, event: dict[str, Any], door: Doorway) -> None:
        for tried in range(TRIES):
            try:
                await self._act_on(event, door)
            except TRANSIENT as error:
                log_error("zalo-oa", error)
                await asyncio.sleep(1 << tried)
            except Exception as error:  # noqa: BLE001 - one odd event must not end anything else
                log_error("zalo-oa", error)
                return
            else:
                return

    async def _act_on(self, event: dict[str, Any], door: Doorway) -> None:
        name = event.get("event_name")
        if name == "unfollow":
            await door.unlink_address(
                AddressKind.ZALO_OA, read_id(get_json_path(event, "follower", "id"))
            )
        elif name == "user_withdraw":
            who = event.get("user_id") or get_json_path(event, "sender", "id")
            await door.unlink_address(AddressKind.ZALO_OA, read_id(who))
        elif message := read_event(event):
            trial = ZaloTrial(message.kind, self, door)
            if reply := await trial.pass_on(message):
                await trial.send_reply(message, reply)
        elif not name or _is_message(read_text(name)):
            self.calls.note_unknown_update("zalo-oa", describe_reply(UPDATE, event))


def _is_message(event_name: str) -> bool:
    return event_name.startswith("user_send_")


def read_event(event: object) -> ZaloMessage | None:
    """Return the message in a webhook event; None for any other event."""
    name = read_text(get_json_path(event, "event_name"))
    message = get_json_path(event, "message")
    address = read_id(get_json_path(event, "sender", "id"))
    if not _is_message(name) or not address:
        return None
    attachments = get_json_path(message, "attachments")
    url = ""
    file_name = ""
    file = (
        get_json_path(attachments[0], "payload")
        if isinstance(attachments, list) and attachments
        else {}
    )
    if name in ("user_send_image", "user_send_file"):
        url = read_text(get_json_path(file, "url"))
    if name == "user_send_file" and url:
        file_name = read_id(get_json_path(file, "name")) or "file"
    text = (
        ""
        if attachments and name == "user_send_file"
        else read_written_text(get_json_path(message, "text"))
    )
    number = read_id(get_json_path(message, "msg_id"))
    sent_at = read_time(get_json_path(event, "timestamp"))
    return ZaloMessage(
        kind=AddressKind.ZALO_OA,
        address=address,
        number=number,
        text=text,
        sent_at=sent_at,
        photo=url,
        file_name=file_name,
        is_voice=name == "user_send_audio",
        is_sticker=name == "user_send_sticker",
        event_name=name,
    )


def _convert_error(reply: dict[str, Any]) -> ChannelError:
    """Convert an API error to a ChannelError, keeping only its code: its text may hold anything."""
    code = reply["error"]
    known = ERRORS.get(code)
    return known() if known else NotConfigured(f"Zalo answers with error {code!r:.10}")


class Hooked(Webhook):
    """The page's application, with the Official Account's webhook in front of it."""

    def __init__(self, page: ASGIApp, account: OfficialAccount, door: Doorway) -> None:
        super().__init__(page, HOOK, partial(account.receive, door=door))
