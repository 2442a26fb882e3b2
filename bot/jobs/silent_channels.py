"""Warns the operator when a channel is down or full, or nothing comes back from it."""

from collections.abc import Callable, Collection
from dataclasses import replace
from datetime import datetime, timedelta
from functools import partial

from sqlmodel import Session

from bot.database import Database
from bot.sending.channel import ChannelError, Notification, Notifier
from bot.sending.outbox import take_lease
from bot.system.logs import LOG, log_error
from bot.timing.clock import Clock
from handlers.home.silent_channel_view import (
    describe_failures,
    describe_limit,
    describe_silence,
    describe_unheard_channel,
    write_operator_mail,
)
from handlers.toolkit.i18n import Translator
from models.people.actions.channels.zalo_plan import list_reported_limits
from models.shared.channel_status import (
    TrafficProof,
    list_silent_channels,
    load_proof,
    record_warning,
)
from models.shared.hearing import Gap, is_warning_due, list_unheard_channels, record_outage_warning

LEASE_NAME = "silence"
RUNS_EVERY = timedelta(hours=1)
LOGS_EVERY = timedelta(seconds=15)
LASTING = timedelta(minutes=15)
"""A shorter outage is only logged."""


class SilenceAlarm:
    """Mails the operator of each silence once, and of a lasting outage once a day.

    `channels` are those that are set up. Without `mail` or the `operator`'s address, only the log,
    the administrator's pages and the commands say it. `get_running_since` returns when the program
    last started or woke up.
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
        get_running_since: Callable[[], datetime],
    ) -> None:
        self._database = database
        self._clock = clock
        self._holder = holder
        self._channels = channels
        self._mail = mail
        self._operator = operator
        self._t = t
        self._get_running_since = get_running_since
        self._logged_as_down = set[str]()

    async def log_outages(self) -> None:
        """Log each channel that has gone down since the last call."""
        down = {outage.channel for outage in await self._database.look(self._list_outages)}
        for channel in sorted(down - self._logged_as_down):
            LOG.error("channel=%s is down; see `thidua doctor`", channel)
        self._logged_as_down = down

    async def warn(self) -> None:
        """Tell of outages and silences, again if the mail fails, and of the last hour's limits."""
        now = self._clock()
        await self._warn_of_outages(now)
        await self._warn_of_silences(now)
        await self._warn_of_limits(now)

    async def _warn_of_outages(self, now: datetime) -> None:
        lasting = await self._database.run(partial(self._claim_lasting_outages, now))
        for channel, proof in lasting.items():
            warning = describe_unheard_channel(channel, proof.unheard_since or now, proof, self._t)
            if proof.failures:
                warning = f"{warning} {describe_failures(proof, self._t)}"
            if await self._mail_operator(warning, f"outage-{channel}-{now:%Y%m%d}", now):
                await self._database.run(partial(record_outage_warning, channel=channel, now=now))

    async def _warn_of_silences(self, now: datetime) -> None:
        silent = await self._database.run(partial(self._claim_silent, now))
        for channel, proof in silent.items():
            LOG.warning("channel=%s sends, but nothing comes back; see `thidua doctor`", channel)
            warning = describe_silence(channel, proof, self._t)
            key = f"silence-{channel}-{proof.unanswered_since:%Y%m%d%H%M%S}"
            if not proof.is_operator_warned and await self._mail_operator(warning, key, now):
                await self._database.run(partial(record_warning, channel=channel))

    async def _warn_of_limits(self, now: datetime) -> None:
        for limit in await self._database.run(partial(self._claim_limits, now)):
            LOG.warning("channel=zalo-bot plan: %s; see docs/zalo.md", limit)
            key = f"{limit.replace(' ', '-')}-{now:%Y%m%d%H}"
            await self._mail_operator(describe_limit(limit, self._t), key, now)

    def _list_outages(self, session: Session) -> list[Gap]:
        """List the present outages, without the time in which the PC was off or asleep."""
        unheard = list_unheard_channels(session, self._channels)
        running_since = self._get_running_since()
        gaps = (replace(gap, since=max(gap.since, running_since)) for gap in unheard)
        return [gap for gap in gaps if gap.is_outage]

    def _claim_lasting_outages(self, now: datetime, session: Session) -> dict[str, TrafficProof]:
        channels = [
            outage.channel
            for outage in self._list_outages(session)
            if outage.length >= LASTING and is_warning_due(session, outage.channel, now)
        ]
        if not channels or not take_lease(session, LEASE_NAME, self._holder, now):
            return {}
        return {channel: load_proof(session, channel) for channel in channels}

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
