"""The clock follows the chat service's own answers, and is cautious without one."""

# ruff: noqa: F811 - tests name the imported fixtures as parameters

import asyncio
from contextlib import asynccontextmanager, suppress
from datetime import timedelta
from email.utils import format_datetime
from functools import partial

import httpx
import pytest
from aiohttp import web
from aiohttp.test_utils import RawTestServer
from telegram.error import NetworkError

from bot.commands.terminal import read_time
from bot.config import load_config
from bot.database import Database
from bot.jobs.timekeeper import WAIT_SECONDS, Timekeeper
from bot.notifications.channel_traffic import CallLog
from bot.sending.channel import ChannelError
from bot.telegram.channel import make_bot
from bot.timing.scheduler import Scheduler
from bot.timing.service_clock import ServiceClock, forget_service_time
from bot.zalo.access_tokens import OaApp
from bot.zalo.official_account import OfficialAccount
from bot.zalo.zalo_bot import ZaloBot
from models.admin.actions.sign_in import list_keys
from tests.bot.cli_helpers import place, run  # noqa: F401
from tests.bot.service_clock_helpers import WRONG, Pc, ahead_or_behind
from tests.stage import MONDAY
from tests.zalo.simulated_time_helpers import run_in_simulated_time

DATE = format_datetime(MONDAY, usegmt=True)
MINUTE = timedelta(minutes=1)
HOUR = timedelta(hours=1)
NONE = timedelta()


@pytest.fixture
def pc(monkeypatch, place):
    return Pc(monkeypatch, load_config().keys_dir)


@pytest.mark.parametrize(("seconds", "left"), [(120, 120), (-120, -120), (121, 0), (-121, 0)])
def test_only_an_error_of_more_than_two_minutes_is_corrected(pc, seconds, left):
    pc.error = timedelta(seconds=seconds)

    assert pc.start_clock()() - MONDAY == timedelta(seconds=left)


def test_answers_that_differ_by_seconds_do_not_move_the_clock(pc):
    pc.error = timedelta(seconds=121)
    clock = pc.start_clock()
    pc.answer(clock, wrong_by=timedelta(seconds=3))

    assert clock() == MONDAY


@pytest.mark.parametrize("date", ["", "soon", "Mon, 09 Nov 2026 01:30:00", "Mon, 99 Nov 2026 1:30"])
def test_a_missing_or_odd_date_says_nothing(pc, date):
    pc.error = WRONG
    clock = pc.start_clock(has_line=False)
    clock.note_answer({"Date": date}, clock.read_pc())

    assert (clock(), clock.error) == (pc.read(), None)


def test_an_answer_that_has_waited_while_the_pc_slept_says_nothing(pc):
    clock = pc.start_clock()
    asked_at = clock.read_pc()
    pc.sleep(HOUR)
    clock.note_answer({"Date": DATE}, asked_at)

    assert (clock(), clock.must_ask) == (MONDAY + HOUR, True)


@pytest.mark.parametrize(
    ("before", "after", "off_for", "behind"),
    [
        pytest.param(WRONG, WRONG, HOUR, NONE, id="still ahead"),
        pytest.param(WRONG, WRONG, 2 * WRONG, NONE, id="still ahead, long off"),
        pytest.param(-WRONG, -WRONG, HOUR, NONE, id="still behind"),
        pytest.param(-WRONG, -WRONG, 2 * WRONG, WRONG, id="perhaps mended from behind"),
        pytest.param(WRONG, NONE, HOUR, NONE, id="mended from ahead"),
        pytest.param(WRONG, NONE, 2 * WRONG, WRONG, id="perhaps still ahead"),
        pytest.param(-WRONG, NONE, HOUR, NONE, id="mended from behind"),
        pytest.param(-WRONG, -MINUTE, NONE, MINUTE, id="mended by hand"),
        pytest.param(NONE, -9000 * WRONG, HOUR, HOUR, id="an empty battery"),
    ],
)
def test_without_a_line_the_clock_is_right_or_else_behind(pc, before, after, off_for, behind):
    pc.error = before
    pc.start_clock()
    pc.time.advance(off_for)
    pc.error = after

    assert pc.start_clock(has_line=False)() == read_time() == pc.time() - behind


@ahead_or_behind
def test_a_running_clock_does_not_move_when_the_pcs_is_mended(pc, error):
    pc.error = error
    clock = pc.start_clock()
    steps = []
    scheduler = Scheduler(partial(steps.append, "step"))
    scheduler.get_correction = clock.get_correction
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("bot.timing.scheduler.read_system_clock", pc.read)
        patch.setattr("bot.timing.scheduler.monotonic", pc.tick)
        scheduler._notice_clock_step()
        steps.clear()
        pc.error = NONE
        scheduler._notice_clock_step()

    assert (clock(), steps) == (MONDAY, [])


@pytest.mark.parametrize("note", ["", "[]", '{"told": "soon"}', None])
def test_a_damaged_or_forgotten_note_leaves_the_pcs_time(pc, note):
    pc.error = WRONG
    pc.start_clock()
    if note is None:
        forget_service_time(pc.folder)
    else:
        (pc.folder / "clock").write_text(note)

    assert read_time() == pc.read()


def test_a_folder_that_cannot_be_written_does_not_stop_the_correction(pc):
    pc.error = WRONG
    pc.folder.write_text("a file")

    assert pc.start_clock()() == MONDAY


@ahead_or_behind
def test_a_commands_link_lasts_half_an_hour_by_the_bots_clock(pc, error):
    pc.error = error
    pc.start_clock()
    run("migrate")
    assert run("admin").exit_code == 0

    database = Database(load_config().database_url)
    [link] = database.do(partial(list_keys, now=MONDAY))
    database.close()
    assert link.expires_at == MONDAY + 30 * MINUTE


# -- wrong answers --------------------------------------------------------------------------------


def answer_each_minute(pc, clock, errors):
    """Let the service answer with these errors; return the clock's error after each."""
    after = []
    for error in errors:
        pc.time.advance(MINUTE)
        pc.answer(clock, wrong_by=error)
        after.append(clock() - pc.time())
    return after


@ahead_or_behind
@pytest.mark.parametrize("of_pc", [NONE, HOUR], ids=["right PC", "corrected PC"])
def test_one_wrong_answer_moves_neither_the_bots_clock_nor_a_commands(pc, error, of_pc):
    pc.error = of_pc
    clock = pc.start_clock()

    assert answer_each_minute(pc, clock, [error]) == [NONE]
    assert (read_time(), clock.is_fresh) == (pc.time(), False)


@ahead_or_behind
def test_answers_that_agree_for_ten_minutes_overrule_a_steady_clock(pc, error):
    assert answer_each_minute(pc, pc.start_clock(), [error] * 11) == [NONE] * 10 + [error]


@pytest.mark.parametrize("other", [NONE, HOUR], ids=["with the clock", "with nobody"])
def test_an_answer_that_disagrees_begins_the_ten_minutes_anew(pc, other):
    errors = [WRONG] * 9 + [other] + [WRONG] * 11

    assert answer_each_minute(pc, pc.start_clock(), errors) == [NONE] * 20 + [WRONG]


@pytest.mark.parametrize("event", ["start", "step", "sleep"])
def test_only_the_first_answer_after_a_doubt_is_taken_however_late(pc, event):
    clock = pc.start_clock(has_line=event != "start")
    if event == "step":
        pc.error = HOUR
    elif event == "sleep":
        pc.sleep(HOUR)
    clock.read_pc()
    clock.must_ask = False  # as when the line was down
    pc.time.advance(3 * HOUR)

    assert answer_each_minute(pc, clock, [WRONG, NONE]) == [WRONG, WRONG]


# -- asking ---------------------------------------------------------------------------------------


@pytest.mark.parametrize(("answers_after", "waits"), [(1, 1), (60, WAIT_SECONDS)])
def test_a_start_waits_briefly_and_once_for_the_first_answer(pc, answers_after, waits):
    pc.error = WRONG
    clock = pc.start_clock(has_line=False)

    async def answer():
        await asyncio.sleep(answers_after)
        pc.answer(clock)

    async def refuse():
        raise ChannelError

    async def wait_twice():
        timekeeper = Timekeeper(clock, [asyncio.Event().wait, refuse, answer])
        await asyncio.gather(timekeeper.settle_doubt(), timekeeper.settle_doubt())
        return asyncio.get_running_loop().time()

    assert run_in_simulated_time(wait_twice()) == waits
    assert clock() == (MONDAY if answers_after == waits else pc.read())


@ahead_or_behind
async def test_a_second_process_that_only_stands_by_follows_too(pc, error):
    first, second = pc.start_clock(), pc.start_clock()

    async def ask():
        pc.answer(second)

    pc.error = error
    pc.answer(first)
    second.read_pc()
    await Timekeeper(second, [ask]).ask_if_stale()

    assert first() == second() == MONDAY


# -- whose answers count --------------------------------------------------------------------------


@asynccontextmanager
async def serve_dated(status, text, **headers):
    async def answer(_request):
        return web.Response(status=status, text=text, headers={"Date": DATE, **headers})

    async with RawTestServer(answer) as server:
        yield f"http://127.0.0.1:{server.port}"


async def ask_telegram(url, calls):
    bot = make_bot("1:a", url, calls)
    async with bot.request:
        await bot.delete_webhook()


async def ask_zalo_bot(url, calls):
    bot = ZaloBot("1:a", url)
    bot.calls = calls
    try:
        await bot.ask_time()
    finally:
        await bot.stop()


async def ask_official_account(url, calls):
    account = OfficialAccount(OaApp("1", "s", "k", "r"), None, None, url)
    account.calls = calls
    account._tokens.get_access_token = partial(asyncio.sleep, 0, "token")
    try:
        await account.ask_time()
    finally:
        await account.stop()


@pytest.mark.parametrize("ask", [ask_telegram, ask_zalo_bot, ask_official_account])
@pytest.mark.parametrize(
    ("status", "text", "is_own"),
    [
        (200, '{"ok": true, "result": true, "error": 0}', True),
        (200, "<html>Please sign in to the network</html>", False),
        (502, '{"message": "Bad gateway"}', False),
    ],
)
async def test_only_the_services_own_answer_tells_the_time(pc, ask, status, text, is_own):
    pc.error = WRONG
    clock = ServiceClock()
    async with serve_dated(status, text) as url:
        with suppress(ChannelError, NetworkError):
            await ask(url, CallLog(clock=clock))

    assert clock() == (MONDAY if is_own else MONDAY + WRONG)


@pytest.mark.parametrize("ask", [ask_telegram, ask_zalo_bot, ask_official_account])
@pytest.mark.parametrize(
    ("headers", "is_cached"),
    [
        ({"age": "3600"}, True),
        ({"X-Cache": "HIT from proxy"}, True),
        ({"Cache-Status": "Proxy; hit"}, True),
        ({"Age": "0", "X-Cache": "MISS", "Cache-Control": "no-cache"}, False),
    ],
)
async def test_a_cached_answer_does_not_tell_the_time(pc, ask, headers, is_cached):
    pc.error = WRONG
    clock = ServiceClock()
    async with serve_dated(200, '{"ok": true, "result": true, "error": 0}', **headers) as url:
        with suppress(ChannelError):
            await ask(url, CallLog(clock=clock))

    assert clock() == (MONDAY + WRONG if is_cached else MONDAY)


async def test_a_bare_end_of_a_poll_may_be_a_gateways(pc):
    pc.error = WRONG
    bare = httpx.MockTransport(lambda _: httpx.Response(408, headers={"Date": DATE}))
    bot = ZaloBot("1:a", "http://zalo", bare)

    assert (await bot.fetch_update(1), bot.calls.clock.error) == (None, None)
