"""Sends due Web Push messages concurrently. Any number of processes may do so."""

import asyncio
from datetime import timedelta
from functools import partial
from random import Random

from sqlmodel import Session

from bot.database import Database
from bot.notifications import push_queue
from bot.notifications.sender import ASKED_TO_WAIT, LONGEST_WAIT, NO_ANSWER
from bot.sending.channel import (
    ChannelUnavailable,
    ChatUnreachable,
    NotConfigured,
    Pusher,
    RateLimited,
    VapidKey,
)
from bot.system.logs import LOG, log_error
from bot.timing.clock import Clock
from handlers.toolkit.i18n import choose_translator
from handlers.toolkit.turn import Installation, Turn
from models.shared.channel_status import record_send_error
from models.shared.shared_reads import share_reads


class PushSender:
    """Sends due pushes. One that is repeated after a crash replaces its first copy, by its tag."""

    def __init__(
        self, database: Database, pusher: Pusher | None, clock: Clock, rng: Random, address: str
    ) -> None:
        self._database = database
        self._pusher = pusher
        self._clock = clock
        self._rng = rng
        self._address = address
        self._key: VapidKey | None = None

    async def load_key(self) -> None:
        """Load the key, creating it at the first start; with push off, suspend subscriptions."""
        if self._pusher is None:
            await self._database.run(push_queue.suspend_subscriptions)
        else:
            keep = partial(push_queue.get_or_store_key, make_key=self._pusher.make_key)
            self._key = await self._database.run(keep)

    async def stop(self) -> None:
        """Close the connections."""
        if self._pusher is not None:
            await self._pusher.stop()

    async def send_due(self) -> int:
        """Send one batch, and return its size."""
        if self._pusher is None or self._key is None:
            await self.load_key()
            return 0
        batch = await self._database.run(self._claim_batch)
        await asyncio.gather(
            *(self._send_and_record(self._pusher, push, self._key) for push in batch)
        )
        return len(batch)

    def _claim_batch(self, session: Session) -> list[push_queue.OutgoingPush]:
        t = choose_translator()
        blank = Turn(
            session=session,
            now=self._clock(),
            t=t,
            rng=self._rng,
            chat_id=0,
            installation=Installation(page=self._address),
        )
        with share_reads(session):
            return push_queue.claim_due_pushes(blank)

    async def _send_and_record(
        self, pusher: Pusher, claimed: push_queue.OutgoingPush, key: VapidKey
    ) -> None:
        record = partial(push_queue.record_failure, fault=NO_ANSWER)
        try:
            await pusher.push(claimed.message, key)
        except ChatUnreachable:
            record = partial(push_queue.delete_expired_subscription)
        except RateLimited as error:
            wait = timedelta(seconds=min(error.seconds, LONGEST_WAIT))
            record = partial(push_queue.record_failure, fault=ASKED_TO_WAIT, wait=wait)
        except NotConfigured as error:
            LOG.error("push: %s", error.words)
            record = partial(push_queue.record_failure, fault=error.words)
            await self._record_error(error.words)
        except ChannelUnavailable as error:
            LOG.warning("push: %s", error.code)
            record = partial(push_queue.record_failure, fault=error.code)
            await self._record_error(error.code)
        except Exception as error:  # noqa: BLE001 - one message must not hold up the others
            log_error("push", error)
        else:
            record = partial(push_queue.record_sent)
        await self._database.run(partial(record, claimed=claimed, now=self._clock()))

    async def _record_error(self, code: str) -> None:
        work = partial(record_send_error, channel="push", code=code, now=self._clock())
        await self._database.run(work)
