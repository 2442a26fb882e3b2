"""`thidua run` where there is no Telegram, or one that does not answer."""

import asyncio
import re
from pathlib import Path
from random import SystemRandom
from types import SimpleNamespace

import pytest
from sqlmodel import select

from bot.database import Database
from bot.playground.mail_server import LocalMailServer
from bot.timing.clock import read_system_clock
from models.people.actions import mandates
from models.people.queries.members import list_representatives
from models.people.tables import Cluster
from models.shared.dates import get_local_date
from tests.bench import programs
from tests.kills.nursery import Forked
from tests.page.server.serving_helpers import said
from tests.page.visitor import Visitor, plain_client


@pytest.fixture
def installation(sqlite_url, tmp_path):
    """A database with the sample clusters, and a code for somebody."""
    database = Database(sqlite_url)

    def work(session):
        now = read_system_clock()
        cluster = session.exec(select(Cluster)).first()
        who = list_representatives(session, cluster.id, get_local_date(now))[0]
        return mandates.create_invitation(session, None, who.mandate_id, now, SystemRandom())

    code = database.do(work)
    database.close()
    return sqlite_url, code


async def joined(port, code):
    """Come in by the page, as a person does; what is shown then."""
    url = f"http://127.0.0.1:{port}"
    async with plain_client(
        base_url=url, headers={"Origin": url}, follow_redirects=True, timeout=30
    ) as wire:
        shown = (await wire.post("/vao", data={"code": code})).text
        fields = dict(re.findall(r'type="hidden" name="(\w+)" value="([^"]*)"', shown))
        to = re.search(r'name="to" value="(join\.accept:\d+)"', shown)[1]
        return (await wire.post("/bam", data=fields | {"to": to})).text


@pytest.mark.parametrize("telegram", ["none", "does not answer"])
async def test_people_come_in_and_are_served_without_telegram(installation, tmp_path, telegram):
    url, code = installation
    port = programs.free_port()
    nobody = f"http://127.0.0.1:{programs.free_port()}"
    token = {} if telegram == "none" else {"TELEGRAM_TOKEN": programs.TOKEN}
    program = programs.Program(  # not forked: it has to import all that it needs by itself
        tmp_path, "bot", "-m", "bot", "run",
        DATABASE_URL=url, WEB_LISTEN=f"127.0.0.1:{port}", TELEGRAM_API_URL=nobody,
        READING_SECONDS="0", **token,
    )  # fmt: skip
    try:
        programs.wait_for(port, "/live", program)
        shown = await joined(port, code)
    finally:
        took = program.stop()

    assert "Đã xác nhận người đại diện" in shown
    assert program.process.returncode == 0
    assert took < 10


async def test_telegram_that_answers_later_is_taken_up(installation, tmp_path):
    url, _code = installation
    port, telegram = programs.free_port(), programs.free_port()
    program = Forked(
        tmp_path, "bot", "-m", "bot", "run",
        DATABASE_URL=url, WEB_LISTEN=f"127.0.0.1:{port}", TELEGRAM_TOKEN=programs.TOKEN,
        TELEGRAM_API_URL=f"http://127.0.0.1:{telegram}",
    )  # fmt: skip
    ground = None
    try:
        programs.wait_for(port, "/live", program)
        ground = Forked(tmp_path, "playground", "-m", "bot", "playground", "--port", str(telegram))
        programs.wait_for(telegram, "/playground/clock", ground)
        await said(program, "polling as @")
    finally:
        program.stop()
        if ground is not None:
            ground.kill()


async def test_a_person_who_has_only_the_page_sets_up_e_mail_in_the_running_program(
    installation, tmp_path
):
    url, code = installation
    port, server = programs.free_port(), LocalMailServer(read_system_clock)
    async with server.listen() as mail:
        program = Forked(
            tmp_path, "bot", "-m", "bot", "run",
            DATABASE_URL=url, WEB_LISTEN=f"127.0.0.1:{port}", SMTP_HOST="127.0.0.1",
            SMTP_PORT=f"{mail}", SMTP_SECURITY="none", SMTP_SENDER="thidua@tinh.gov.vn",
        )  # fmt: skip
        visitor = Visitor(SimpleNamespace(wires=[]), f"http://127.0.0.1:{port}")
        try:
            await asyncio.to_thread(programs.wait_for, port, "/live", program, 90)
            await visitor.enter(code)
            await asyncio.sleep(1.1)  # people read what they confirm
            await visitor.tap("Đúng")
            await visitor.say("/settings")
            await visitor.tap("Nhận tin báo")
            await visitor.tap("Qua thư điện tử")
            await visitor.say("van.an@tinh.gov.vn")
            async with asyncio.timeout(60):
                await server.came.wait()
            await visitor.look()
            await visitor.say(server.arrivals[0].subject)
        finally:
            await visitor.wire.aclose()
            await asyncio.to_thread(program.stop)
    log = await asyncio.to_thread(Path(program.log.name).read_text, "utf-8")

    assert "sẵn sàng van.an@tinh.gov.vn" in visitor.card
    assert "van.an" not in log
