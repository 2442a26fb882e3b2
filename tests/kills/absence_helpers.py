"""An office whose PC is switched off, whose line fails, or whose data come back from a backup."""

import asyncio
import re
import sqlite3
from contextlib import contextmanager, suppress
from datetime import timedelta
from pathlib import Path
from tempfile import mkdtemp

import httpx
import pytest
from sqlalchemy.exc import OperationalError
from telegram import Bot
from telegram.error import NetworkError

from bot.backups.create import back_up
from bot.backups.restore import restore_backup
from bot.jobs.presence import ABSENT_AFTER
from bot.telegram.service import Connection
from models.people.tables import AddressKind
from models.voting.rules.motion import VotingForm
from tests.bot.backups.backup_helpers import config_of, unheard
from tests.inprocess import InProcess
from tests.stage import run_jobs
from tests.zalo.platforms import Zalo
from tests.zalo.zalo_chat_helpers import notified

SECOND = timedelta(seconds=1)
MINUTE = timedelta(minutes=1)
HOUR = timedelta(hours=1)
FAULTS = ("refuses", "hangs", "gateway")
GATEWAY_PAGE = b"<html>Please sign in to the network</html>"


async def run_for(stage, time):
    """Let time pass in which the bot runs, and hears the channels that work."""
    presence = stage.app.presence
    presence.absent_after = timedelta.max
    await stage.later(seconds=time.total_seconds())
    await run_jobs(stage.app)  # the first one has found the next deadline


async def watch_for(stage, seconds):
    """Let time pass second by second, as it does for a real process."""
    stage.app.presence.absent_after = ABSENT_AFTER
    for _ in range(seconds):
        await stage.later(seconds=1)
    stage.app.presence.absent_after = timedelta.max


async def switch_off(stage, time, absent_after=ABSENT_AFTER):
    await stage.app.presence.record_heartbeat()
    stage.clock.advance(time)
    stage.absent_after = absent_after
    await stage.restart()
    await run_jobs(stage.app)
    await run_for(stage, timedelta())


@contextmanager
def without_database(stage):
    def refuse(*_):
        raise OperationalError("", None, sqlite3.OperationalError())

    stage.absent_after = stage.app.presence.absent_after = ABSENT_AFTER
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(stage.database, "do", refuse)
        patch.setattr(stage.database, "run", refuse)
        yield


async def cut_database(stage, time):
    await stage.app.presence.record_heartbeat()
    with without_database(stage):
        stage.clock.advance(time)
        with suppress(OperationalError):
            await run_jobs(stage.app)
    await run_jobs(stage.app)
    await run_for(stage, timedelta(seconds=20))


def open_vote(sitting, voters, minutes=15, form=VotingForm.OPEN):
    motion = sitting.add(form=form, title=f"Kế hoạch {sitting.stage.rng.random()}")
    sitting.open(motion, minutes=minutes)
    sitting.cast_all(motion, *["yes"] * voters)
    return motion


def make_backup(stage, folder):
    back_up(config_of(stage), stage.database, folder / "backup.tar", unheard)


async def restore(stage, folder, *, is_announced=True):
    """Go on from the backup in this folder, on a new PC."""
    config = config_of(stage, Path(mkdtemp(dir=folder)))
    restore_backup(config, folder / "backup.tar", stage.clock(), unheard)
    stage.url = config.database_url
    stage.absent_after = ABSENT_AFTER
    await stage.restart()
    if is_announced:
        await run_for(stage, timedelta())
        await notified(stage)


class Line:
    """The way by which one member's messages reach the bot. Sending has tests of its own."""

    def __init__(self, stage):
        self.stage = stage
        self.fault = ""

    async def mend(self):
        await run_for(self.stage, timedelta())
        self.fault = ""
        await self.deliver_what_waited()
        await watch_for(self.stage, 6)
        await notified(self.stage)

    async def deliver_what_waited(self):
        self.stage.app.presence.absent_after = ABSENT_AFTER
        await self.stage.settle()

    async def fail(self, refusal):
        """Refuse a call or let it hang; return if a gateway is to answer it."""
        if self.fault == "refuses":
            raise refusal
        if self.fault == "hangs":
            await asyncio.Event().wait()

    def watch(self, channel, probe):
        async def ask_impatiently(is_awaited):
            async with asyncio.timeout(0.001 if self.fault == "hangs" else None):
                return await probe(is_awaited)

        self.stage.probes[channel] = ask_impatiently


class TelegramLine(Line):
    async def connect(self, unit):
        stage = self.stage
        self.member = await stage.joins(unit)
        request = InProcess(stage.world)
        answer = request.do_request
        pull = stage.pull

        async def call(*args, **kwargs):
            await self.fail(NetworkError("refused"))
            return (200, GATEWAY_PAGE) if self.fault else await answer(*args, **kwargs)

        async def pull_unless_dead():
            return [] if self.fault else await pull()

        request.do_request = call
        stage.pull = pull_unless_dead
        bot = Bot(stage.bot.token, request=request, get_updates_request=request)
        self.watch("telegram", Connection(bot).probe)
        await stage.restart()
        return self

    @property
    def texts(self):
        return self.member.texts

    async def agree(self):
        await self.member.tap("Đồng ý")


class ZaloLine(Line):
    async def connect(self, unit):
        zalo = Zalo(self.stage, AddressKind.ZALO_BOT)
        self.watch("zalo-bot", lambda is_awaited: zalo.ours.probe(is_awaited))  # noqa: PLW0108
        await zalo.restart()
        self.member = await zalo.join(unit)
        self.waiting = []
        await self.member.send("menu")
        answer = zalo.ours._wire.post

        async def call(method, **kwargs):
            if not self.fault or method == "sendMessage":
                return await answer(method, **kwargs)
            await self.fail(httpx.ConnectError("refused"))
            if self.fault == "revoked":
                return httpx.Response(200, json={"ok": False, "error_code": 401})
            return httpx.Response(200, content=GATEWAY_PAGE)

        zalo.ours._wire.post = call
        return self

    @property
    def texts(self):
        return self.member.received

    async def agree(self):
        code = re.findall(r"^([A-Z]+1)\. Đồng ý", "\n".join(self.texts), re.MULTILINE)[-1]
        if self.fault:
            self.waiting.append(self.member.write(code))
        else:
            await self.member.send(code)

    async def deliver_what_waited(self):
        await super().deliver_what_waited()
        await self.member.deliver(*self.waiting)
        self.waiting.clear()
