"""The whole server, wired as `thidua run` does it, beside imitations of Telegram and Zalo."""

import asyncio
from contextlib import asynccontextmanager
from datetime import timedelta
from functools import partial

import httpx
import pytest

from bot.admin.welcome import Welcome
from bot.config import Config
from bot.network.web_server import bind_socket
from bot.playground.server import serve
from bot.playground.telegram.state import DEFAULT_TOKEN, World
from bot.playground.zalo.bot_platform import BotPlatform
from bot.serving import serve as server
from bot.timing.clock import read_system_clock
from bot.timing.service_clock import ServiceClock
from bot.zalo.zalo_bot import ZaloBot
from models.shared.messaging_tables import HEARTBEAT, Lease
from models.shared.restores import Restore
from models.voting.rules.motion import VotingForm
from tests.bench.programs import free_port
from tests.bot.service_clock_helpers import WRONG, Pc
from tests.stage import MONDAY
from tests.zalo.platforms import TOKEN
from tests.zalo.vote_helpers import PLAN, seat_voter
from tests.zalo.zalo_bot_helpers import sees


@asynccontextmanager
async def run_server(stage, folder, monkeypatch, platform, **settings):
    """Yield the app once it has started, and the times at which the set-up link was due."""
    transport = httpx.ASGITransport(platform.app)
    bot = partial(ZaloBot, api="http://zalo", transport=transport)
    monkeypatch.setattr("bot.zalo.zalo_bot.ZaloBot", bot)
    monkeypatch.setattr("bot.jobs.timekeeper.WAIT_SECONDS", 60)
    started, welcomed, stop = [], [], asyncio.Event()
    monkeypatch.setattr(server, "schedule_preloading", started.append)
    config = Config(_env_file=None, database_url=stage.url, monitor_listen="", **settings)

    def welcome(_database, now):
        welcomed.append(now)

    printers = Welcome(print_link=welcome, print_code=lambda *_: None)
    serving = server._serve(None, printers, config.resolve_paths(folder), stop, bind_socket)
    task = asyncio.create_task(serving)
    try:
        await sees(lambda: started or task.done())
        yield started[0], welcomed
    finally:
        stop.set()
        await task


async def test_zalos_letters_go_out_without_the_web_app(stage, tmp_path, monkeypatch):
    voter, sitting = await seat_voter(stage)
    pc = Pc(monkeypatch, tmp_path, stage.clock)
    async with serve(World()) as url:
        settings = {"telegram_token": DEFAULT_TOKEN, "telegram_api_url": url}
        monkeypatch.setattr(ServiceClock, "note_answer", lambda *_: None)  # the stage's time holds
        async with run_server(
            stage,
            tmp_path,
            monkeypatch,
            voter.platform,
            web_listen="",
            zalo_bot_token=TOKEN,
            **settings,
        ) as (app, _):
            sitting.add(form=VotingForm.OPEN, title=PLAN)
            sitting.open()
            for _ in range(3):
                await app.settle()
                pc.time.advance(timedelta(seconds=20))
            await sees(lambda: PLAN in voter.last)

    assert "\nP1. Đồng ý" in voter.last


@pytest.mark.parametrize("chat", ["telegram", "zalo", ""])
async def test_the_time_is_corrected_before_anything_is_stored(stage, tmp_path, monkeypatch, chat):
    pc = Pc(monkeypatch, tmp_path / "keys", read_system_clock)
    pc.error = WRONG
    pc.start_clock()
    pc.error = -WRONG
    stage.do(lambda session: session.add(Restore(at=read_system_clock() + WRONG, lost_from=MONDAY)))
    platform = BotPlatform(read_system_clock, TOKEN)
    async with serve(World()) as url:
        settings = {
            "telegram": {"telegram_token": DEFAULT_TOKEN, "telegram_api_url": url},
            "zalo": {"zalo_bot_token": TOKEN},
        }.get(chat, {})
        address = f"127.0.0.1:{free_port()}"
        async with run_server(
            stage, tmp_path, monkeypatch, platform, web_listen=address, **settings
        ) as (_, welcomed):
            [heartbeat] = stage.rows(Lease, name=HEARTBEAT)

    times = (*welcomed, heartbeat.until, ServiceClock(pc.folder)())
    assert [round((time - read_system_clock()) / WRONG) for time in times] == [
        0 if chat else -1
    ] * 3
    assert (stage.rows(Restore)[0].at <= read_system_clock()) is bool(chat)
