"""Two programs on one PostgreSQL database: a request that waits in one hears of the other."""

import asyncio
from contextlib import AsyncExitStack
from types import SimpleNamespace

from bot.page.signing_in.visitor_cookies import name_plain_http_cookie
from bot.timing.clock import read_system_clock
from tests.bench import programs
from tests.page.scoring.worksheet import Worksheet
from tests.page.server.kills_helpers import seated
from tests.page.visitor import plain_client
from tests.stage import Stage

FIRST = "I.1.1"
WITHOUT_SWEEP = """
import runpy, sys
from bot.page import long_polling
long_polling.SWEEP_SECONDS = 3600
sys.argv[1:] = ["run"]
runpy.run_module("bot", run_name="__main__")
"""


async def hold_request(grid):
    """Return a request for news that is being held. Word of an earlier save may still end one."""
    for _ in range(3):
        request = asyncio.create_task((await grid.load()).ask_for_news())
        done, _ = await asyncio.wait([request], timeout=0.5)
        if not done:
            return request
    raise AssertionError("no request was held")


async def fetch_changed_rows(grid):
    """Ask for news, and again if a letter, which may come after the start, ended that wait."""
    answer = await grid.ask_for_news()
    if answer.status_code == 204:
        answer = await grid.ask_for_news()
    return answer


async def test_a_cell_saved_in_one_process_ends_the_wait_in_the_other(postgresql_url, tmp_path):
    stage = Stage(postgresql_url)
    stage.moment = read_system_clock()
    sheet_id, token = next(iter(seated(stage).items()))
    stage.database.close()
    async with AsyncExitStack() as stack:
        started, grids = {}, []
        for name in ("one", "other"):
            port = programs.free_port()
            settings = {"DATABASE_URL": postgresql_url, "WEB_LISTEN": f"127.0.0.1:{port}"}
            started[port] = programs.Program(tmp_path, name, "-c", WITHOUT_SWEEP, **settings)
            stack.callback(started[port].stop)
        for port, program in started.items():
            programs.wait_for(port, "/live", program)
            url = f"http://127.0.0.1:{port}"
            cookies = {name_plain_http_cookie(port): token}
            wire = plain_client(base_url=url, headers={"Origin": url}, cookies=cookies, timeout=60)
            await stack.enter_async_context(wire)
            grids.append(Worksheet(SimpleNamespace(wire=wire), f"grid.sheet:{sheet_id}"))

        for value, (waiting, saving) in (("80", grids), ("90", grids[::-1])):
            held = await hold_request(waiting)

            assert await (await saving.load()).save(FIRST, result=value) is None

            assert (await held).status_code == 204
            assert (await fetch_changed_rows(waiting)).status_code == 200
