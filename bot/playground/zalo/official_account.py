"""A local imitation of Zalo's Official Accounts: rotating tokens, reply windows and webhooks."""

import asyncio
import hashlib
import itertools
import json
from collections import deque
from datetime import datetime, timedelta
from http import HTTPStatus
from typing import Any

from starlette.applications import Starlette
from starlette.requests import Request
from starlette.responses import JSONResponse, Response
from starlette.routing import Route

from bot.playground.mail_and_zalo_log import Arrivals, ArrivedMessage, Clock
from bot.playground.zalo.common import Deliver, PictureHost, Timestamps

WAY = "zalo-oa"
WINDOW = timedelta(days=7)
FREE_WINDOW = timedelta(hours=48)
ACCESS_LASTS = timedelta(hours=25)
REFRESH_LASTS = timedelta(days=90)
A_MINUTE = 100
LONGEST = 2000
GOVERNMENT = 4
BUSINESS = 2


class AccountError(Exception):
    """A platform error, which is sent with HTTP status 200."""

    def __init__(self, code: int, message: str) -> None:
        super().__init__(message)
        self.code = code
        self.message = message


class AccountPlatform:
    """One app, its account, and the people who write to it."""

    def __init__(
        self, clock: Clock, app_id: str, secret: str, key: str, *, government: bool = False
    ) -> None:
        self._clock = clock
        self._app_id = app_id
        self._secret = secret
        self._key = key
        self.government = government
        self.oa_id = "2512523625412515"
        self.arrivals = Arrivals()
        self.deliver: Deliver | None = None
        self.signed_plainly = False
        """Whether signatures come without `mac=` before them."""
        self.quota = 500
        """How many more messages may be sent over 48 hours after their recipient last wrote."""
        self.lost_answers = 0
        """How many more token renewals take effect but lose their response."""
        self.refused_renewals: list[tuple[int, int]] = []
        """The HTTP status and error code of the next renewals, which leave the token unused."""
        self.asked_anew, self.may_answer = asyncio.Event(), asyncio.Event()
        """A token renewal sets the first event, and then waits for the second."""
        self.may_answer.set()
        self._access = ("", clock())
        self._refresh: dict[str, datetime] = {}
        self._numbers = itertools.count(1)
        self._wrote: dict[str, datetime] = {}
        self._calls = deque[datetime]()
        self.pictures = PictureHost()
        self._times = Timestamps(clock)
        self.app = Starlette(
            routes=[
                Route("/v4/oa/access_token", self._renew, methods=["POST"]),
                Route("/v2.0/oa/getoa", self._describe_account),
                Route("/v2.0/oa/message", self._send_old, methods=["POST"]),
                Route("/v3.0/oa/message/cs", self._send_new, methods=["POST"]),
                self.pictures.route,
            ]
        )

    # -- tokens -------------------------------------------------------------------------------

    def issue_first_refresh_token(self) -> str:
        """Issue a refresh token, as the account's admin gets by authorizing the app."""
        token = f"refresh-{next(self._numbers)}"
        self._refresh[token] = self._clock() + REFRESH_LASTS
        return token

    def revoke(self) -> None:
        """Revoke the current access token."""
        self._access = ("", self._clock())

    async def _renew(self, request: Request) -> Response:
        form = await request.form()
        now = self._clock()
        self.asked_anew.set()
        await self.may_answer.wait()
        if self.refused_renewals:
            status, code = self.refused_renewals.pop()
            return JSONResponse({"error": code, "error_name": "Please try again later"}, status)
        if request.headers.get("secret_key") != self._secret or form["app_id"] != self._app_id:
            return JSONResponse({"error": -14002, "error_name": "Invalid app"})
        until = self._refresh.pop(str(form.get("refresh_token")), None)  # each is good once
        if form.get("grant_type") != "refresh_token" or until is None or until <= now:
            return JSONResponse({"error": -14014, "error_name": "Invalid refresh token"})
        access = f"access-{next(self._numbers)}"
        self._access = (access, now + ACCESS_LASTS)
        pair = {"access_token": access, "refresh_token": self.issue_first_refresh_token()}
        if self.lost_answers:
            self.lost_answers -= 1
            return Response("", 502)
        return JSONResponse({**pair, "expires_in": f"{int(ACCESS_LASTS.total_seconds())}"})

    def _check(self, request: Request) -> None:
        token, until = self._access
        now = self._clock()
        if not token or request.headers.get("access_token") != token or until <= now:
            raise AccountError(-216, "Access token is invalid")
        while self._calls and self._calls[0] <= now - timedelta(minutes=1):
            self._calls.popleft()
        if len(self._calls) >= A_MINUTE:
            raise AccountError(-32, "Your application reach limit call api")
        self._calls.append(now)

    # -- messages -----------------------------------------------------------------------------

    async def _describe_account(self, request: Request) -> Response:
        try:
            self._check(request)
        except AccountError as error:
            return JSONResponse({"error": error.code, "message": error.message})
        kind = GOVERNMENT if self.government else BUSINESS
        data = {"oa_id": self.oa_id, "name": "Thi đua tỉnh", "oa_type": kind}
        return JSONResponse({"error": 0, "message": "Success", "data": data})

    async def _send_old(self, request: Request) -> Response:
        return await self._send(request, taken=self.government, otherwise=-240)

    async def _send_new(self, request: Request) -> Response:
        return await self._send(request, taken=not self.government, otherwise=-235)

    async def _send(self, request: Request, *, taken: bool, otherwise: int) -> Response:
        try:
            self._check(request)
            if not taken:
                raise AccountError(otherwise, "not for this kind of account")  # noqa: TRY301
            data = self._keep(await request.json())
        except AccountError as error:
            return JSONResponse({"error": error.code, "message": error.message})
        return JSONResponse({"error": 0, "message": "Success", "data": data})

    def _keep(self, body: dict[str, Any]) -> dict[str, str]:
        person = body["recipient"]["user_id"]
        text = body["message"]["text"]
        now = self._clock()
        wrote = self._wrote.get(person)
        if not isinstance(person, str) or not 1 <= len(text) <= LONGEST:
            raise AccountError(-201, "Params is invalid")
        if wrote is None or now - wrote > WINDOW:
            raise AccountError(-230, "User has not interacted with the OA in the past 7 days")
        if now - wrote > FREE_WINDOW:
            if not self.quota:
                raise AccountError(-211, "Out of quota")
            self.quota -= 1
        number = f"m{next(self._numbers)}"
        self.arrivals.append(ArrivedMessage(WAY, person, text, now, key=number))
        return {"message_id": number, "user_id": person, "sent_time": f"{next(self._times)}"}

    # -- what people do -----------------------------------------------------------------------

    def compose(
        self, person: str, text: str = "", photo: bytes = b"", file_name: str = ""
    ) -> dict[str, Any]:
        """Record a person's text, photo or named document (else a recording); return its event."""
        now = self._clock()
        number = f"m{next(self._numbers)}"
        self._wrote[person] = now
        self.arrivals.append(
            ArrivedMessage(WAY, person, text, now, key=number, mine=True, has_file=bool(photo))
        )
        name = "text"
        message = dict[str, Any](text=text, msg_id=number)
        if photo or not text:
            if file_name:
                name = "file"
            elif photo:
                name = "image"
            else:
                name = "audio"
            payload = {"url": self.pictures.put(photo)} | ({"name": file_name} if file_name else {})
            message["attachments"] = [{"type": name, "payload": payload}]
        return self._describe(f"user_send_{name}", sender={"id": person}, message=message)

    async def write(self, person: str, text: str, photo: bytes = b"") -> int:
        """Send a person's text or photo to the account; return the webhook's status."""
        return await self.post(self.compose(person, text, photo))

    async def unfollow(self, person: str) -> int:
        """Report that a person unfollowed the account; return the webhook's status."""
        return await self.post(self._describe("unfollow", follower={"id": person}))

    async def withdraw(self, person: str) -> int:
        """Report that a person wants their data deleted; return the webhook's status."""
        return await self.post(self._describe("user_withdraw", user_id=person))

    async def try_webhook(self) -> bool:
        """Say whether the console would save the webhook: its unsigned trial call must get 200."""
        body = json.dumps(self._describe("user_send_text", sender={"id": "0"})).encode()
        return self.deliver is not None and await self.deliver(body, {}) == HTTPStatus.OK

    def _describe(self, event: str, **facts: Any) -> dict[str, Any]:
        ours = {"app_id": self._app_id, "oa_id": self.oa_id, "recipient": {"id": self.oa_id}}
        return {**ours, "event_name": event, "timestamp": f"{next(self._times)}", **facts}

    async def post(self, event: dict[str, Any]) -> int:
        """Sign an event and post it to the webhook once; return the status, 0 without one.

        Zalo does not retry after an error status, only after a failed connection.
        """
        body = json.dumps(event, ensure_ascii=False).encode()
        signed = self._app_id.encode() + body + event["timestamp"].encode() + self._key.encode()
        proof = hashlib.sha256(signed).hexdigest()
        headers = {"X-ZEvent-Signature": proof if self.signed_plainly else f"mac={proof}"}
        return await self.deliver(body, headers) if self.deliver else 0
