"""Sends notifications by mail and Zalo. Each kind has its own pace, and waits for no other."""

import asyncio
from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from datetime import datetime, timedelta
from functools import partial
from random import Random

from sqlmodel import Session

from bot.database import TRANSIENT, Database
from bot.notifications.queue import (
    NotificationQueue,
    OutgoingNotification,
    is_any_notification_due,
    record_delivery,
    record_fault,
    record_no_answer,
    record_outdated,
    record_unreachable,
    reschedule_notification,
)
from bot.sending.channel import (
    ChannelUnavailable,
    ChatUnreachable,
    ConversationClosed,
    NotConfigured,
    NothingToSend,
    Notifier,
    QuotaExhausted,
    RateLimited,
    WordingNotifier,
)
from bot.sending.outbox import take_lease
from bot.system.logs import LOG, log_error
from bot.timing.clock import Clock
from models.people.actions.channels.notification_addresses import refresh_address_suspensions
from models.people.tables import AddressKind, AddressProblem
from models.reminders.actions.notifications import mark_not_notified
from models.shared.channel_status import record_send_error
from models.shared.shared_reads import share_reads

LEASE_NAME = "bells"
"""Stored, so it must match that of an older process during an upgrade."""
AT_ONCE = 10
LONGEST_BATCH = 8.0
"""Seconds for a batch: well within the job's lease."""
LONGEST_WAIT = 3600.0
FIRST_PAUSE, LONGEST_PAUSE = 0.1, 5.0
"""Seconds between attempts to record a result while the database is unavailable."""
REFRESH_ADDRESSES_EVERY = timedelta(minutes=5)
QUOTA_RETRY_AFTER = timedelta(days=1)
"""Zalo does not say when its monthly quota resets, so one notification is tried each day."""
ASKED_TO_WAIT = "the server asks to try later"
NO_ANSWER = "the server does not answer"


class NotificationSender:
    """Claims due notifications, and records the outcome of each before it sends the next."""

    def __init__(
        self,
        database: Database,
        notifiers: Mapping[AddressKind, Notifier],
        clock: Clock,
        rng: Random,
        holder: str,
        address: str,
        get_bot_name: Callable[[], str],
    ) -> None:
        self._database = database
        self._notifiers = notifiers
        self._clock = clock
        self._holder = holder
        wording = [kind for kind in notifiers if isinstance(notifiers[kind], WordingNotifier)]
        self._queue = NotificationQueue(rng, address, notifiers.keys(), wording, get_bot_name)
        self._running = asyncio.Lock()
        self._stopping = False
        self._not_before = dict[AddressKind, float]()

    async def refresh_addresses(self) -> None:
        """Update the state of notification addresses to the channels that are configured now."""
        await self._database.run(
            partial(refresh_address_suspensions, offered=list(self._notifiers), now=self._clock())
        )

    def stop(self) -> None:
        """Start no further notification."""
        self._stopping = True

    async def send_due(self) -> int:
        """Send all notifications that are due, and return how many were claimed."""
        if self._running.locked() or not self._notifiers:
            return 0
        taken = 0
        async with self._running:
            while not self._stopping and (
                batch := await self._database.run(self._claim_with_lease)
            ):
                taken += len(batch)
                await self._send_batch(batch)
        return taken

    async def wait_until_idle(self) -> None:
        """Wait for the notifications that are being sent."""
        async with self._running:
            pass

    def _claim_with_lease(self, session: Session) -> list[OutgoingNotification]:
        now = self._clock()
        if not is_any_notification_due(session, now) or not take_lease(
            session, LEASE_NAME, self._holder, now
        ):
            return []
        with share_reads(session):
            return self._queue.claim_due(session, now, AT_ONCE)

    async def _send_batch(self, batch: Sequence[OutgoingNotification]) -> None:
        by_kind = defaultdict[AddressKind, list[OutgoingNotification]](list)
        for notification in batch:
            by_kind[notification.kind].append(notification)
        until = asyncio.get_running_loop().time() + LONGEST_BATCH
        await asyncio.gather(
            *(
                self._send_in_order(kind, notifications, until)
                for kind, notifications in by_kind.items()
            )
        )

    async def _send_in_order(
        self, kind: AddressKind, batch: Sequence[OutgoingNotification], until: float
    ) -> None:
        """Send one kind's notifications in order; reschedule those that would end too late."""
        loop = asyncio.get_running_loop()
        for outgoing in batch:
            ready = max(self._not_before.get(kind, 0.0), loop.time())
            if self._stopping or ready > until:
                later = self._clock() + timedelta(seconds=max(ready - loop.time(), 0.0))
                await self._database.run(
                    partial(reschedule_notification, outgoing=outgoing, until=later)
                )
                continue
            await asyncio.sleep(ready - loop.time())
            await self._record_with_retries(await self._try_delivery(outgoing))
            self._not_before[kind] = loop.time() + self._notifiers[kind].pause

    async def _record_with_retries(self, what: partial[None]) -> None:
        """Record a result however long the database is down, or the text would be sent again."""
        pause = FIRST_PAUSE
        while True:
            try:
                await self._database.run(what)
            except TRANSIENT as error:
                log_error("bells", error)
                await asyncio.sleep(pause)
                pause = min(pause * 2, LONGEST_PAUSE)
            else:
                return

    async def _try_delivery(self, outgoing: OutgoingNotification) -> partial[None]:
        """Send once, and return the database work that records the outcome."""
        kind = outgoing.kind
        now = self._clock()
        silenced = partial(record_unreachable, outgoing=outgoing, now=now)
        fault = NO_ANSWER
        later = None
        try:
            await self._notifiers[kind].notify(outgoing.content)
        except NothingToSend:
            return partial(record_outdated, outgoing=outgoing, now=now)
        except RateLimited as error:
            later = now + timedelta(seconds=min(error.seconds, LONGEST_WAIT))
            fault = ASKED_TO_WAIT
        except ChatUnreachable:
            return partial(silenced, problem=AddressProblem.GONE, again_at=None)
        except ConversationClosed:
            return partial(silenced, problem=AddressProblem.CLOSED, again_at=None)
        except QuotaExhausted:
            return partial(silenced, problem=AddressProblem.SPENT, again_at=now + QUOTA_RETRY_AFTER)
        except NotConfigured as error:
            LOG.error("bells kind=%s: %s; see `thidua doctor`", kind.value, error.words)
            fault = error.words
        except ChannelUnavailable as error:
            LOG.warning("bells kind=%s: %s", kind.value, error.code)
            fault = error.code
        except Exception as error:  # noqa: BLE001 - one text must not hold up the others
            log_error("bells", error)
        else:
            return partial(record_delivery, outgoing=outgoing, now=self._clock())
        return partial(_record_failure, outgoing=outgoing, now=now, fault=fault, until=later)


def _record_failure(
    session: Session,
    outgoing: OutgoingNotification,
    now: datetime,
    fault: str,
    until: datetime | None,
) -> None:
    mark_not_notified(session, outgoing.letters)
    if until is None:
        record_no_answer(session, outgoing, now)
    else:
        reschedule_notification(session, outgoing, until)
    record_fault(session, outgoing, fault, now)
    if outgoing.kind is AddressKind.MAIL and fault != ASKED_TO_WAIT:
        session.flush()  # the channel's shared row is locked last
        record_send_error(session, outgoing.kind.value, fault, now)
