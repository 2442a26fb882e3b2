"""Renews and stores an Official Account's tokens, in one process at a time.

A refresh token works only once, so its successor is stored before anything else is done.
"""

import asyncio
import hashlib
import uuid
from dataclasses import dataclass, field
from datetime import datetime, timedelta

import httpx
from sqlalchemy import delete
from sqlmodel import Session, col

from bot.database import Database
from bot.sending.channel import (
    ChannelError,
    ChannelUnavailable,
    GatewayAnswered,
    NotConfigured,
    convert_network_error,
)
from bot.sending.outbox import LEASE, take_lease
from bot.timing.clock import Clock
from bot.zalo.incoming_messages import get_json_path, read_json
from models.shared.messaging_tables import Lease, ZaloToken

RENEWING = "zalo-oa"
"""The name of the lease for renewing."""
EARLY = timedelta(hours=1)
ANSWERED_WITHIN = LEASE.total_seconds() - 5
TRIES = 20
LOST = "Zalo does not take the refresh token: have the account's admin allow the app again"
LOST_TOKEN = (-14014, -14020)
REFUSALS = range(-14999, -14000)
"""The codes by which Zalo's OAuth service refuses what it was sent. Any other error may pass."""


@dataclass(frozen=True, slots=True)
class OaApp:
    """The credentials of the operator's Zalo app, with its first refresh token."""

    app_id: str
    secret: str = field(repr=False)
    key: str = field(repr=False)
    first: str = field(repr=False)

    @property
    def began_with(self) -> str:
        """The hash of the first refresh token, which the database stores with its successors."""
        return hashlib.sha256(self.first.encode()).hexdigest()


class Tokens:
    """Provides a valid access token, renewing it when needed."""

    def __init__(
        self, database: Database, clock: Clock, app: OaApp, wire: httpx.AsyncClient, url: str
    ) -> None:
        self._database = database
        self._clock = clock
        self._app = app
        self._wire = wire
        self._url = url
        self._holder = uuid.uuid4().hex
        self._under_way = set[asyncio.Task[str]]()
        self._alone = asyncio.Lock()

    async def get_access_token(self, dead: str = "") -> str:
        """Return a valid access token other than `dead`, which Zalo has just rejected.

        Raises ChannelUnavailable, NotConfigured.
        """
        token = await self._database.run(self._read)
        if token is not None and self._is_good(token, dead):
            return token.access
        # Shielded: the new tokens must be stored even if the caller is cancelled.
        task = asyncio.create_task(self._await_newer_token(dead))
        self._under_way.add(task)
        task.add_done_callback(self._under_way.discard)
        return await asyncio.shield(task)

    async def _await_newer_token(self, dead: str) -> str:
        """Renew the token, or wait for the process that is renewing it, and return it."""
        for _ in range(TRIES):
            async with self._alone:
                if await self._database.run(self._take):
                    return await self._renew_token(dead)
            await asyncio.sleep(LEASE.total_seconds() / TRIES)
            token = await self._database.run(self._read)
            if token is not None and self._is_good(token, dead):
                return token.access
        raise ChannelUnavailable

    async def settle(self) -> None:
        """Wait until running renewals have stored their tokens."""
        await asyncio.gather(*self._under_way, return_exceptions=True)

    def _is_good(self, token: ZaloToken, dead: str) -> bool:
        return token.access != dead and self._clock() < token.until - EARLY

    def _read(self, session: Session) -> ZaloToken | None:
        token = session.get(ZaloToken, self._app.app_id)
        return token if token and token.began_with == self._app.began_with else None

    def _take(self, session: Session) -> bool:
        return take_lease(session, RENEWING, self._holder, self._clock())

    async def _renew_token(self, dead: str) -> str:
        """Renew the token unless another process just has, and release the lease."""
        try:
            token = await self._database.run(self._read)
            if token is not None and self._is_good(token, dead):
                return token.access
            return await self._renew(token.refresh if token else self._app.first)
        finally:
            await self._database.run(self._let_go)

    async def _renew(self, refresh: str) -> str:
        form = {
            "refresh_token": refresh,
            "app_id": self._app.app_id,
            "grant_type": "refresh_token",
        }
        headers = {"secret_key": self._app.secret}
        try:
            async with asyncio.timeout(ANSWERED_WITHIN):
                answer = await self._wire.post(self._url, data=form, headers=headers)
        except (httpx.HTTPError, TimeoutError, ValueError) as error:
            raise convert_network_error(error) from None

        reply = read_json(answer.content)
        if not isinstance(reply, dict):
            raise GatewayAnswered(answer.status_code)
        if not (get_json_path(reply, "access_token") and get_json_path(reply, "refresh_token")):
            raise _explain_failure(answer.status_code, get_json_path(reply, "error"))
        until = self._clock() + timedelta(seconds=int(reply.get("expires_in", "90000")))
        access = str(reply["access_token"])
        following = str(reply["refresh_token"])
        await self._database.run(lambda session: self._keep(session, access, following, until))
        return access

    def _keep(self, session: Session, access: str, refresh: str, until: datetime) -> None:
        session.merge(
            ZaloToken(
                app_id=self._app.app_id,
                access=access,
                refresh=refresh,
                until=until,
                began_with=self._app.began_with,
            )
        )

    def _let_go(self, session: Session) -> None:
        mine = delete(Lease).where(col(Lease.name) == RENEWING, col(Lease.owner) == self._holder)
        session.execute(mine)


def _explain_failure(status: int, code: object) -> ChannelError:
    """Tell a renewal that the operator must repair from one that is worth another try."""
    is_passing = httpx.codes.is_server_error(status) or status == httpx.codes.TOO_MANY_REQUESTS
    if is_passing or code not in REFUSALS:
        reason = code if isinstance(code, int) else f"HTTP {status}"
        return ChannelUnavailable(code=f"token renewal: {reason}")
    if code in LOST_TOKEN:
        return NotConfigured(LOST)
    return NotConfigured(f"Zalo does not take ZALO_OA_APP_ID and ZALO_OA_SECRET (error {code})")
