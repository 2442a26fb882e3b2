"""Open pages without a browser: each makes the requests that its version's scripts make.

They follow `live.js`, `grid.js`, `grid-edits.js` and `outbox.js` over HTTP/1.1, for a visible tab.
The benchmark `untouched` checks them against Chromium.
"""

import asyncio
import json
import re
import secrets
import time
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import NamedTuple

import aiohttp
from lxml import html

from bot.page.signing_in.visitor_cookies import name_plain_http_cookie
from tests.page.reading import hidden_fields, label_of

SILENCE_SECONDS = 30
HELD_SECONDS = 70
POLL_SECONDS = 3
_STAMP = re.compile(r'name="s\.([^"]+)" value="([^"]*)"')
_ROW = re.compile(r'<tbody data-key="([^"]+)" data-stamp="([^"]*)"')
_PER_CENT = re.compile(
    r'<input name="v\.([^"]+\.result)" aria-label="(\S+) [^"]*" value=""><small(?: data-live)?>%<'
)
"""An empty cell that takes a percentage."""


@dataclass(frozen=True)
class Scripts:
    """What differs between the scripts of the versions that can be measured."""

    worksheet_rest: float | None
    """The least seconds between a waiting worksheet's requests; None if it polls instead."""
    follow: str
    rows_per_post: int

    @classmethod
    def read(cls, root):
        page = Path(root, "bot", "page")
        folder = page / "static" if (page / "static").is_dir() else page / "looks"  # up to 0.3.0

        def read(name):
            return (folder / name).read_text("utf-8")

        rest = re.search(r"REST_MS = (\d+)", read("grid.js"))
        return cls(
            worksheet_rest=int(rest[1]) / 1000 if rest else None,
            follow=re.search(r'query\.set\("follow", "(\w+)"\)', read("live.js"))[1],
            rows_per_post=int(re.search(r"ROWS_PER_POST = .*?(\d+);", read("grid-edits.js"))[1]),
        )


class Reply(NamedTuple):
    """The status is 0 if the connection failed or fell silent."""

    status: int
    headers: Mapping[str, str]
    text: str


class Browser:
    """One person's connections. Like a proxy, it takes the next process if one does not answer."""

    def __init__(self, ports, token):
        self._ports, self.requests = list(ports), 0
        host = f"127.0.0.1:{ports[0]}"
        cookie = f"{name_plain_http_cookie(ports[0])}={token}"
        self._session = aiohttp.ClientSession(
            connector=aiohttp.TCPConnector(limit=6, keepalive_timeout=HELD_SECONDS),
            cookie_jar=aiohttp.DummyCookieJar(),
            headers={"Host": host, "Origin": f"http://{host}", "Cookie": cookie},
        )

    @property
    def port(self):
        """Where its requests go now."""
        return self._ports[0]

    async def request(self, path, query=None, form=None, *, seconds=SILENCE_SECONDS, whole=False):
        """GET, or POST a form. `whole` asks as the address bar does, and not as a script."""
        self.requests += 1
        for port in tuple(self._ports):
            try:
                async with self._session.request(
                    "GET" if form is None else "POST",
                    f"http://127.0.0.1:{port}{path}",
                    params=query,
                    data=form,
                    headers={} if whole else {"X-Fragment": "1"},
                    timeout=aiohttp.ClientTimeout(total=seconds),
                ) as reply:
                    return Reply(reply.status, reply.headers, (await reply.read()).decode())
            except TimeoutError:
                break
            except aiohttp.ClientError:
                if port == self.port:
                    self._ports.append(self._ports.pop(0))
        return Reply(0, {}, "")

    async def close(self):
        await self._session.close()


def require_success(reply, *statuses):
    """Return the reply. A refusal means that the benchmark no longer fits the program."""
    if reply.status not in (200, *statuses) or reply.headers.get("X-Outcome") == "refused":
        raise RuntimeError(f"HTTP {reply.status}: {reply.text[-500:]}")
    return reply


def is_temporary(reply):
    return reply.status in (0, 408, 429) or reply.status >= 500


async def back_off(failures):
    await asyncio.sleep(min(0.25 * 2**failures, 10))


def read_data(name, page):
    """Return the first `data-` attribute of this name."""
    match = re.search(f' data-{name}="([^"]*)"', page)
    return match[1] if match else ""


class Chat:
    """The chat page."""

    def __init__(self, browser, scripts):
        self.browser, self._scripts, self._page = browser, scripts, ""
        self._poll, self._is_busy = None, False
        self.ballot_shown = asyncio.Event()

    def _show(self, reply):
        self._page = require_success(reply).text
        if read_data("url", self._page).startswith("/s/ballot."):
            self.ballot_shown.set()
        else:
            self.ballot_shown.clear()

    async def open(self):
        """Press the button for home. Unlike a link, it leaves a card that a job keeps current."""
        await self._navigate("/bam", {"form": secrets.token_hex(12), "to": "home.show"})

    async def open_link(self, route):
        """Load a whole page, as from a mail; return the address of the screen that it shows."""
        self._show(await self.browser.request(f"/s/{route}", whole=True))
        return read_data("url", self._page)

    async def visit(self, route):
        await self._navigate(f"/s/{route}")

    def shows(self, words):
        return words in self._page

    async def press(self, label):
        tree = html.fromstring(self._page)
        buttons = tree.xpath("//section[@id='card']//button[@form='press']")
        route = next((x.get("value") for x in buttons if label_of(x).startswith(label)), None)
        if route is None:
            raise RuntimeError(f"no {label!r} among {[label_of(button) for button in buttons]}")
        await self._navigate("/bam", hidden_fields(tree) | {"to": route})

    async def send(self, text):
        fields = hidden_fields(html.fromstring(self._page), "composer")
        await self._navigate("/gui", fields | {"text": text}, resends=True)

    async def _navigate(self, path, form=None, *, resends=False):
        self._is_busy = True
        if self._poll:
            self._poll.cancel()
        try:
            failures = 0
            while is_temporary(reply := await self.browser.request(path, form=form)) and resends:
                await back_off(failures := failures + 1)
            self._show(reply)
        finally:
            self._is_busy = False

    async def follow(self):
        """Keep the page current, until cancelled. A press aborts the poll."""
        while True:
            while self._is_busy:  # noqa: ASYNC110 - the script looks this often, too
                await asyncio.sleep(0.1)
            async with asyncio.TaskGroup() as tasks:
                self._poll = tasks.create_task(self._keep_polling())

    async def _keep_polling(self):
        failures = 0
        async with asyncio.TaskGroup() as spare:
            while True:
                query = {"seen": read_data("seen", self._page), "follow": self._scripts.follow}
                spare.create_task(self.browser.request("/live"))
                reply = await self.browser.request("/moi", query, seconds=HELD_SECONDS)
                failures = failures + 1 if is_temporary(reply) else 0
                await (back_off(failures) if failures else self._apply(reply))

    async def _apply(self, reply):
        if require_success(reply, 204).status == 200:
            self._show(reply)
            follow = read_data("follow", self._page)
        else:
            follow = reply.headers.get("X-Follow")
        if follow:
            self._show(await self.browser.request(follow))
        elif reply.status == 204:
            await asyncio.sleep(float(reply.headers.get("Retry-After", 0)))


class Worksheet:
    """A unit's own sheet. `cells` maps the names of its per-cent cells to their items' codes."""

    def __init__(self, browser, scripts, sheet_id):
        self.browser, self.sheet_id, self._scripts = browser, sheet_id, scripts
        self._url = f"/bang/grid.sheet:{sheet_id}"
        self.polls = scripts.worksheet_rest is None
        self._outbox = asyncio.Lock()
        self.refreshed_at = []
        """The moments at which rows that somebody else had changed arrived."""

    async def open(self):
        page = require_success(await self.browser.request(self._url, whole=True)).text
        self._revision, self._person = read_data("revision", page), read_data("person", page)
        self._rows, self._stamps = dict(_ROW.findall(page)), dict(_STAMP.findall(page))
        self._ticket = read_data("ticket", page)
        self.cells = dict(_PER_CENT.findall(page))

    async def answer(self, name, value):
        """Save a per-cent cell, with the target if its item asks for one."""
        target = name.removesuffix("result") + "target"
        await self.save({name: str(value)} | ({target: "100"} if target in self._stamps else {}))

    async def save(self, values):
        """Post cells by name, again and again until the program has confirmed them."""
        names, step = list(values), self._scripts.rows_per_post
        async with self._outbox:
            for start in range(0, len(names), step):
                form = {"form": secrets.token_hex(12), "person": self._person}
                for name in names[start : start + step]:
                    form |= {f"v.{name}": values[name], f"s.{name}": self._stamps[name]}
                failures = 0
                while is_temporary(reply := await self.browser.request(self._url, form=form)):
                    await back_off(failures := failures + 1)
                self._merge(json.loads(require_success(reply).text))

    def _merge(self, patch):
        self._rows.update(_ROW.findall(patch["html"]))
        self._stamps.update(_STAMP.findall(patch["html"]))
        self._ticket = patch.get("ticket") or self._ticket
        for previous, following in patch["revisions"]:
            if previous == self._revision:
                self._revision = following

    async def follow(self):
        """Fetch what colleagues change, until cancelled."""
        await (self._keep_polling() if self.polls else self._keep_waiting())

    async def _keep_polling(self):
        while True:
            await asyncio.sleep(POLL_SECONDS)
            if not self._outbox.locked():
                seen = self._revision
                reply = await self.browser.request(f"{self._url}/moi", {"seen": seen})
                await self._apply(reply, seen)

    async def _keep_waiting(self):
        ballot, unread = "", "0"
        while True:
            rested = time.perf_counter() + self._scripts.worksheet_rest
            if not self._outbox.locked():
                query = {"seen": self._revision, "ballot": ballot, "ticket": self._ticket}
                query["unread"] = unread
                reply = await self.browser.request(f"{self._url}/moi", query, seconds=HELD_SECONDS)
                ballot = reply.headers.get("X-Follow", ballot)
                unread = reply.headers.get("X-Unread", unread)
                if self._ticket == query["ticket"]:
                    self._ticket = reply.headers.get("X-Ticket", self._ticket)
                await self._apply(reply, query["seen"])
                if is_temporary(reply) or "Retry-After" in reply.headers:
                    await asyncio.sleep(POLL_SECONDS)
            await asyncio.sleep(rested - time.perf_counter())

    async def _apply(self, reply, seen):
        if is_temporary(reply) or require_success(reply, 204).status == 204:
            return
        news = json.loads(reply.text)
        changed = [key for key, stamp in news["stamps"].items() if self._rows[key] != stamp]
        fresh = await self.browser.request(f"{self._url}/dong", {"keys": ",".join(changed)})
        if fresh.status == 200 and not self._outbox.locked() and self._revision == seen:
            self._merge(json.loads(fresh.text))
            self._revision = news["revision"]
            if changed:
                self.refreshed_at.append(time.perf_counter())
