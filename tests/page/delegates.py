"""Drivers that do over HTTP what the page's scripts do, against a program of its own process."""

import asyncio
import contextlib

import httpx
from lxml import html

from bot.page.signing_in.visitor_cookies import name_plain_http_cookie
from bot.timing.clock import read_system_clock
from tests.bench import programs
from tests.page.reading import hidden_fields, label_of
from tests.page.visitor import plain_client
from tests.stage import Stage
from tests.voting.assembly import Assembly


class Server:
    """`thidua run` on a database in which a conference of thirty is under way."""

    def __init__(self, database_url, folder, start):
        self.stage = Stage(database_url)
        self.stage.moment = read_system_clock()  # the program's own
        self.room = Assembly(self.stage)
        self.hall_code = self.room.make_hall_code()
        self.port = programs.free_port()
        self.url = f"http://127.0.0.1:{self.port}"
        self._launch = lambda: start(
            folder, "bot", "-m", "bot", "run",
            DATABASE_URL=database_url, WEB_LISTEN=f"127.0.0.1:{self.port}", READING_SECONDS="0",
        )  # fmt: skip

    async def start(self):
        self.program = self._launch()
        await asyncio.to_thread(programs.wait_for, self.port, "/live", self.program)

    @contextlib.asynccontextmanager
    async def running(self):
        """Yield a driver for each unit's leader, the head first."""
        delegates = [Delegate(self.url, token) for token in self.room.tokens.values()]
        await self.start()
        try:
            yield delegates
        finally:
            for delegate in delegates:
                await delegate.wire.aclose()
            if self.program.process.poll() is None:
                self.program.stop()
            self.stage.database.close()


class Delegate:
    """A leader's phone. Where no answer comes it sends the same request again."""

    def __init__(self, url, token):
        cookies = {name_plain_http_cookie(httpx.URL(url).port): token}
        headers = {"Origin": url, "X-Fragment": "1"}
        self.wire = plain_client(base_url=url, headers=headers, cookies=cookies, timeout=70)

    async def _ask(self, method, path, **content):
        while True:
            with contextlib.suppress(httpx.TransportError):
                answer = await self.wire.request(method, path, **content)
                if answer.status_code != 503:
                    answer.raise_for_status()
                    self.tree = html.fromstring(answer.text) if answer.text else self.tree
                    return answer
            await asyncio.sleep(0.2)

    @property
    def card(self):
        return self.tree.xpath("string(//section[@id='card'])")

    def _read(self, name):
        return self.tree.xpath(f"string(//main[@id='talk']/@data-{name})")

    async def open(self, route):
        await self._ask("GET", f"/s/{route}")

    async def wait_for_ballot(self):
        """Poll until a vote comes up by itself, and go there."""
        while True:
            answer = await self._poll()
            if answer.status_code == 200 and "X-Follow" in answer.headers:
                return
            if follow := answer.headers.get("X-Follow") or self._read("follow"):
                await self._ask("GET", follow)
                return

    async def _poll(self):
        return await self._ask(
            "GET", "/moi", params={"seen": self._read("seen"), "follow": "screen"}
        )

    async def press(self, label):
        buttons = self.tree.xpath("//section[@id='card']//button[@form='press']")
        route = next((x.get("value") for x in buttons if label_of(x).startswith(label)), None)
        assert route, f"no {label!r} on {self.card}"
        await self._ask("POST", "/bam", data=hidden_fields(self.tree) | {"to": route})

    async def draft_quick_vote(self, question):
        await self.open("home.show")
        fields = hidden_fields(self.tree, "composer") | {"text": f"/bieuquyet {question}"}
        await self._ask("POST", "/gui", data=fields, files={"file": ("", b"")})
