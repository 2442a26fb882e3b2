"""The page beside Telegram: what a press costs, what open pages cost, and kills at work."""

import asyncio
import html
import re
import time
from collections import defaultdict

import httpx
from sqlmodel import select

from bot.database import Database
from bot.page.signing_in.visitor_cookies import name_plain_http_cookie
from bot.timing.clock import read_system_clock
from models.people import access
from models.people.actions.signing_in import devices
from models.people.tables import PAGE_NUMBERS, Account
from models.scoring.tables import Sheet
from models.shared.audit import Audit
from models.shared.dates import get_local_date
from tests.bench import programs
from tests.bench.clients.people import gather_people
from tests.bench.clients.scripts import SheetPress
from tests.bench.clusters import Source
from tests.bench.stored import (
    expect_script_stored,
    require_stored,
)
from tests.bench.talk import Watch, prepare, quietest
from tests.page.server.kills_helpers import ANSWERS, at_work

WAITING = 500
KILLS = 5
_BUTTON = re.compile(r'name="to" value="([^"]*)"')
_HIDDEN = re.compile(r'<input type="hidden" name="(form|seen|asks|state)" value="([^"]*)">')
_SEEN = re.compile(r'data-seen="([^"]+)"')


class Reader:
    """Somebody who does in a browser what `people.Person` does in Telegram."""

    def __init__(self, url, number):
        self.id = number
        headers = {"Origin": url, "X-Fragment": "1"}
        cookies = {name_plain_http_cookie(httpx.URL(url).port): f"token-{number}"}
        self.wire = httpx.AsyncClient(
            base_url=url, headers=headers, cookies=cookies, follow_redirects=True, timeout=90
        )
        self.page, self._marks = "", {}

    async def send(self, text):
        """Type."""
        if not self.page:
            self._read(await self.wire.get("/"))
        fields = self._marks | {"text": text}
        self._read(await self.wire.post("/gui", data=fields, files={"file": ("", b"")}))

    async def press(self, _message, data):
        """Press, and see the page that follows."""
        self._read(await self.wire.post("/bam", data=self._marks | {"to": data}))

    def _read(self, answer):
        answer.raise_for_status()
        self.page = answer.text.partition('id="card"')[2] or answer.text
        self.seen = _SEEN.search(answer.text)[1]
        self._marks = {name: html.unescape(value) for name, value in _HIDDEN.findall(answer.text)}

    async def answered(self):
        """The answer has come with the press."""

    async def quiet(self):
        """Nothing comes after it."""

    @property
    def card(self):
        return {"message_id": 0}

    def payloads(self, prefix="", _card=None):
        """The payloads on the page that begin so."""
        return [payload for payload in _BUTTON.findall(self.page) if payload.startswith(prefix)]

    def list_new_answers(self):
        """The payloads of the answers that are not the stored one."""
        tags = (
            tag
            for tag in re.findall("<button[^>]*>", self.page)
            if 'aria-pressed="true"' not in tag
        )
        return [data for data in _BUTTON.findall("".join(tags)) if data.startswith("sheet.set")]


def give_pages(url, people):
    """The last `people` of a database have a browser, too; their tokens by their units' sheets."""
    database = Database(url)

    def work(session):
        now, tokens = read_system_clock(), {}
        sheets = {sheet.unit_id: sheet.id for sheet in session.exec(select(Sheet)).all()}
        query = select(Account).order_by(Account.user_id.desc()).limit(people)
        for account in session.exec(query).all():
            number = PAGE_NUMBERS + 8 * account.user_id
            session.add(Account(person_id=account.person_id, channel="page", user_id=number))
            devices.sign_in(session, number, f"token-{number}", now)
            (seat,) = access.load_person_as_actor(
                session, account.person_id, get_local_date(now)
            ).seats
            tokens[sheets[seat.unit_id]] = f"token-{number}"
        return tokens

    try:
        return database.do(work)
    finally:
        database.close()


def launch(folder, database_url, port, **more):
    """The bot with its page."""
    return programs.Program(
        folder, "bot", "-m", "bot", "run",
        DATABASE_URL=database_url, WEB_LISTEN=f"127.0.0.1:{port}", READING_SECONDS="0", **more,
    )  # fmt: skip


async def compare(folder, source, crowd, seconds):
    """The same people's presses through Telegram and through the page, one after the other."""
    ground, telegram = programs.playground(folder)
    database_url, port = source.fresh(), programs.free_port()
    tokens = give_pages(database_url, crowd)
    bot = launch(
        folder, database_url, port, TELEGRAM_TOKEN=programs.TOKEN, TELEGRAM_API_URL=telegram
    )
    try:
        programs.wait_for(port, "/live", bot)
        readers = [
            Reader(f"http://127.0.0.1:{port}", int(token.removeprefix("token-")))
            for token in tokens.values()
        ]
        ways = {"Telegram": await gather_people(telegram, crowd), "page": readers}
        measurements = {}
        for name, people in ways.items():
            script = SheetPress()
            await prepare(people, script, at_once=10)
            with expect_script_stored(database_url, script):
                measurements[name] = await quietest(
                    people, script, seconds, lambda: Watch(bot, [ground], database_url)
                )
    finally:
        bot.stop()
        ground.stop()
        source.drop(database_url)
    return measurements


async def wait_open(folder, source, pages, seconds):
    """Memory before and with so many open pages, and the processor's share while nothing comes."""
    database_url, port = source.fresh(), programs.free_port()
    tokens = give_pages(database_url, pages)
    bot = launch(folder, database_url, port)
    try:
        programs.wait_for(port, "/live", bot)
        url = f"http://127.0.0.1:{port}"
        readers = [Reader(url, int(token.removeprefix("token-"))) for token in tokens.values()]
        slots = asyncio.Semaphore(10)

        async def opens(reader):
            async with slots:
                await reader.send("/start")

        async def waits(reader):
            while True:
                await reader.wire.get("/moi", params={"seen": reader.seen})
                await asyncio.sleep(0.3)

        await asyncio.gather(*map(opens, readers))
        await asyncio.sleep(3)
        alone, began, cpu = bot.rss(), time.perf_counter(), bot.cpu()
        await asyncio.sleep(seconds / 3)
        share_alone = (bot.cpu() - cpu) / (time.perf_counter() - began)
        waiting = [asyncio.create_task(waits(reader)) for reader in readers]
        await asyncio.sleep(5)
        began, cpu = time.perf_counter(), bot.cpu()
        await asyncio.sleep(seconds)
        share = (bot.cpu() - cpu) / (time.perf_counter() - began)
        open_ = bot.rss()
        for task in waiting:
            task.cancel()
        await asyncio.gather(*waiting, return_exceptions=True)
    finally:
        bot.stop()
        source.drop(database_url)
    return alone, open_, share_alone, share


async def killed(folder, source, people):
    """People answer in browsers while the program is killed: lost, doubled, and of how many."""
    database_url, port = source.fresh(), programs.free_port()
    tokens = give_pages(database_url, people)
    bot = launch(folder, database_url, port)
    try:
        programs.wait_for(port, "/live", bot)
        url = f"http://127.0.0.1:{port}"
        tasks = [asyncio.create_task(at_work(url, *entry)) for entry in tokens.items()]
        for _ in range(KILLS):
            await asyncio.sleep(2)
            bot.kill()
            bot = launch(folder, database_url, port)
        await asyncio.gather(*tasks)
    finally:
        bot.stop()
    done, database = defaultdict(list), Database(database_url)
    try:
        query = select(Audit.thing, Audit.new).where(Audit.verb == "answered").order_by(Audit.id)
        for thing, new in database.do(lambda session: session.exec(query).all()):
            done[thing].append(float(new["answer"]["actual"]))
    finally:
        database.close()
        source.drop(database_url)
    wanted = {70.0 + number for number in range(1, ANSWERS + 1)}
    lost = sum(len(wanted - set(answers)) for answers in done.values())
    lost += ANSWERS * (people - len(done))
    doubled = sum(len(answers) - len(set(answers)) for answers in done.values())
    require_stored("answers", ANSWERS * people - lost, ANSWERS * people)
    return lost, doubled, ANSWERS * people


def run(kinds, folder, *, quick):
    """Measure and print."""
    waiting, crowds, seconds = (50, (1,), 2.0) if quick else (WAITING, (1, 50), 8.0)
    for kind in kinds:
        source = Source(kind, folder, waiting)
        try:
            for crowd in crowds:
                measurements = asyncio.run(compare(folder, source, crowd, seconds))
                for way, figures in measurements.items():
                    print(f"{kind}, {crowd} pressing by {way}: {figures}", flush=True)
                page, telegram = measurements["page"], measurements["Telegram"]
                print(
                    f"  page : Telegram: time {page.p50 / telegram.p50:.2f}, "
                    f"processor {page.cpu / telegram.cpu:.2f}",
                    flush=True,
                )
            alone, open_, idle, share = asyncio.run(
                wait_open(folder, source, waiting, 5 if quick else 60)
            )
            print(
                f"{kind}, {waiting} open pages: {alone:.0f} MiB, with them {open_:.0f} MiB; "
                f"processor {idle:.2%}, with them {share:.2%}",
                flush=True,
            )
            people = min(waiting, 50)
            lost, doubled, answers = asyncio.run(killed(folder, source, people))
            print(
                f"{kind}, {people} people, {answers} answers, {KILLS} kills: "
                f"{lost} lost, {doubled} doubled",
                flush=True,
            )
        finally:
            source.close()
