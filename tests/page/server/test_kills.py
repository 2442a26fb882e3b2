"""Killed while people press in their browsers: what was sent is done, and done once."""

import asyncio

from bot.timing.clock import read_system_clock
from models.shared.audit import Audit
from tests.bench import programs
from tests.kills.nursery import Forked
from tests.page.server.kills_helpers import ANSWERS, at_work, seated
from tests.stage import Stage


async def test_each_answer_is_saved_once_though_the_program_is_killed(sqlite_url, tmp_path):
    stage = Stage(sqlite_url)
    stage.moment = read_system_clock()  # the program's own
    tokens = seated(stage)
    stage.database.close()
    port = programs.free_port()

    def launch():
        return Forked(
            tmp_path, "bot", "-m", "bot", "run",
            DATABASE_URL=sqlite_url, WEB_LISTEN=f"127.0.0.1:{port}", READING_SECONDS="0",
        )  # fmt: skip

    program = launch()
    try:
        programs.wait_for(port, "/live", program)
        url = f"http://127.0.0.1:{port}"
        people = [asyncio.create_task(at_work(url, *entry)) for entry in tokens.items()]
        for _ in range(3):
            await asyncio.sleep(1)
            program.kill()
            program = launch()
        async with asyncio.timeout(120):
            await asyncio.gather(*people)
    finally:
        program.stop()

    stage = Stage(sqlite_url)
    done = {}
    for entry in stage.rows(Audit):
        if entry.verb == "answered":
            done.setdefault(entry.thing, []).append(float(entry.new["answer"]["actual"]))
    wanted = [70.0 + number for number in range(1, ANSWERS + 1)]
    stage.database.close()

    assert len(done) == len(tokens) > 5
    assert all(answers == wanted for answers in done.values()), done
