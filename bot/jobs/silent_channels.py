"""Warns the operator when a channel sends and nothing comes back, or it is full."""

from collections.abc import Collection
from datetime import datetime, timedelta
from functools import partial

from sqlmodel import Session

from bot.channel import ChannelError, Notification, Notifier
from bot.clock import Clock
from bot.database import Database
from bot.logs import LOG, log_error
from bot.sending.outbox import take_lease
from handlers.home.silent_channel_view import describe_limit, describe_silence, write_operator_mail
from handlers.i18n import Translator
from models.people.actions.channels.zalo_plan import list_reported_limits
from models.shared.channel_status import TrafficProof, list_silent_channels, record_warning

LEASE_NAME = "silence"
RUNS_EVERY = timedelta(hours=1)


class SilenceAlarm:
    """Each silence is told once, to the operator by mail.

    `channels` are those that are set up. Without `mail` or the `operator`'s address, only the log,
    the administrator's pages and the commands say it.
    """

    def __init__(
        self,
        database: Database,
        clock: Clock,
        holder: str,
        channels: Collection[str],
        mail: Notifier | None,
        operator: str,
        t: Translator,
    ) -> None:
        self._database = database
        self._clock = clock
        self._holder = holder
        self._channels = channels
        self._mail = mail
        self._operator = operator
        self._t = t

    async def warn(self) -> None:
        """Tell of every silent channel, again if the mail fails, and of the last hour's limits."""
        now = self._clock()
        silent = await self._database.run(partial(self._claim_silent, now))
        for channel, proof in silent.items():
            LOG.warning("channel=%s sends, but nothing comes back; see `thidua doctor`", channel)
            warning = describe_silence(channel, proof, self._t)
            key = f"silence-{channel}-{proof.unanswered_since:%Y%m%d%H%M%S}"
            if not proof.is_operator_warned and await self._mail_operator(warning, key, now):
                await self._database.run(partial(record_warning, channel=channel))
        for limit in await self._database.run(partial(self._claim_limits, now)):
            LOG.warning("channel=zalo-bot plan: %s; see docs/zalo.md", limit)
            key = f"{limit.replace(' ', '-')}-{now:%Y%m%d%H}"
            await self._mail_operator(describe_limit(limit, self._t), key, now)

    def _claim_limits(self, now: datetime, session: Session) -> list[str]:
        limits = list_reported_limits(session, now - RUNS_EVERY)
        return limits if limits and take_lease(session, LEASE_NAME, self._holder, now) else []

    def _claim_silent(self, now: datetime, session: Session) -> dict[str, TrafficProof]:
        silent = list_silent_channels(session, self._channels)
        if not silent or not take_lease(session, LEASE_NAME, self._holder, now):
            return {}
        return silent

    async def _mail_operator(self, warning: str, key: str, now: datetime) -> bool:
        if self._mail is None or not self._operator:
            return False
        subject, text = write_operator_mail(warning, self._t)
        try:
            await self._mail.notify(Notification(self._operator, subject, text, key, now))
        except ChannelError as error:
            log_error("silence", error)
            return False
        return True
