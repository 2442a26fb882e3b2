"""The jobs that queue due reminders, and edit the sent ones whose task is done.

A letter is a message in the outbox. A cluster's alarm is the time of its next check for reminders.
"""

import asyncio
from contextlib import suppress
from datetime import datetime, timedelta
from functools import partial
from random import Random

from sqlmodel import Session

from bot.database import TRANSIENT, Database
from bot.sending.channel import (
    Channel,
    ChannelError,
    ChatUnreachable,
    MessageNotFound,
    MessageRejected,
    RateLimited,
)
from bot.sending.outbox import OutgoingLetter, claim_outdated_letters, record_letter_edits
from bot.system.logs import log_error
from bot.timing.clock import Clock
from models.people.tables import identify_channel
from models.reminders.actions.due_reminders import (
    list_due_clusters,
    queue_due_reminders,
    set_alarms,
)
from models.reminders.actions.last_ballots import send_last_ballots
from models.shared.shared_reads import share_reads

PAUSE = 0.05
"""Seconds between two edits, to stay within Telegram's rate limit."""
AT_ONCE = 10
"""Clusters in one transaction; few, so that nobody waits long for it."""
RETRY_AFTER = timedelta(minutes=10)
"""Until a cluster whose reminders hit a bug is tried again."""


class ReminderJobs:
    """Queues and edits reminders. Safe in several processes: work is claimed in the database."""

    def __init__(
        self, database: Database, channel: Channel, clock: Clock, rng: Random, address: str
    ) -> None:
        self._database = database
        self._channel = channel
        self._clock = clock
        self._rng = rng
        self._address = address
        self._not_before = 0.0
        self._retry_at: dict[int, datetime] = {}

    async def create_missing_alarms(self) -> None:
        """Make sure that every cluster has a time at which its reminders are checked."""
        await self._database.run(partial(set_alarms, now=self._clock()))

    async def enqueue_due_reminders(self) -> int:
        """Put due reminders into the outbox; return how many clusters were checked."""
        checked = 0
        while count := await self._check_some_clusters():
            checked += count
        return checked

    async def _check_some_clusters(self) -> int:
        """Check several clusters in one transaction; after a bug, each in its own."""
        now = self._clock()
        postponed = [
            cluster_id
            for cluster_id, until in self._retry_at.items()
            if now < until <= now + RETRY_AFTER
        ]
        try:
            return await self._database.run(
                partial(queue_due_reminders, now=now, most=AT_ONCE, but=postponed)
            )
        except TRANSIENT:
            raise
        except Exception as error:  # noqa: BLE001 - one bad cluster must not hold up the others
            log_error("remind", error)

        checked = 0
        find_clusters = partial(list_due_clusters, now=now, most=AT_ONCE, but=postponed)
        for cluster_id in await self._database.run(find_clusters):
            checked += await self._check_cluster(cluster_id, now)
        return checked

    async def _check_cluster(self, cluster_id: int, now: datetime) -> int:
        """Check one cluster; after a bug its reminders wait for the next attempt."""
        try:
            return await self._database.run(partial(queue_due_reminders, now=now, only=cluster_id))
        except TRANSIENT:
            raise
        except Exception as error:  # noqa: BLE001 - one bad cluster must not hold up the others
            log_error("remind", error)
            self._retry_at[cluster_id] = now + RETRY_AFTER
            return 0

    async def enqueue_last_ballots(self) -> None:
        """Put the ballots into the outbox that polled Zalo voters get shortly before the end."""
        await self._database.run(partial(send_last_ballots, now=self._clock()))

    async def edit_outdated_letters(self) -> int:
        """Edit sent letters that mention a task which is done; return how many."""
        if self._is_rate_limited():
            return 0

        done = []
        for letter in await self._database.run(self._claim_outdated):
            if self._is_rate_limited():
                break
            if await self._edit_letter(letter):
                done.append(letter)

        if done:
            await self._database.run(partial(record_letter_edits, letters=done, now=self._clock()))
        return len(done)

    def _is_rate_limited(self) -> bool:
        return asyncio.get_running_loop().time() < self._not_before

    def _claim_outdated(self, session: Session) -> list[OutgoingLetter]:
        with share_reads(session):
            return claim_outdated_letters(
                session, self._clock(), self._rng, self._channel.username, page=self._address
            )

    async def _edit_letter(self, letter: OutgoingLetter) -> bool:
        """Edit a letter's messages; return False if this should be retried."""
        if letter.on_page:
            with suppress(ChannelError):
                await self._channel.edit(letter.page_id, letter.on_page, letter.stored)

        try:
            await self._channel.edit(letter.chat_id, letter.message_id, letter.stored)
            if identify_channel(letter.chat_id) != "page":
                await asyncio.sleep(PAUSE)
        except RateLimited as error:
            self._not_before = asyncio.get_running_loop().time() + error.seconds
            return False
        except MessageNotFound, MessageRejected, ChatUnreachable:
            return True  # it can never be edited
        except Exception as error:  # noqa: BLE001 - its claim expires, and it is tried again
            log_error("follow-up", error)
            return False
        return True
