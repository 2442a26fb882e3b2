"""`python -m tests.bench conference`: what opening a vote for 30 costs, and how soon votes show."""

import asyncio
import time
from contextlib import AsyncExitStack, ExitStack
from functools import partial

from lxml import html

from tests.bench.checkouts import prepare_each
from tests.bench.clients.tabs import Browser, Chat
from tests.bench.report import format_columns, format_spread
from tests.bench.stored import (
    expect_envelopes,
)
from tests.page.visitor import plain_client

SETTLE_SECONDS = 2
"""Before an opening: all phones wait, and the last vote's letters are out."""
FOLLOWING_SECONDS = 5
"""From the press: by then every letter about the vote is due."""
QUIET_SECONDS, QUIET_STATEMENTS = 1.5, 30
"""That has ended when fewer statements run in this time. Idle, about half as many do."""
LAST_PHONE = "opening → the ballot on the last phone, s"


class HallScreen:
    """Follows the hall screen as its script does."""

    def __init__(self, wire):
        self._wire, self._seen = wire, ""

    async def wait_for(self, voted):
        """Poll until so many units are shown as having voted; return that moment."""
        while True:
            answer = await self._wire.get("/chieu/moi", params={"seen": self._seen})
            tree = html.fromstring(answer.text)
            self._seen = tree.get("data-seen")
            if tree.xpath("//ul[contains(@class, 'tiles')]") and (
                len(tree.xpath("//li[@class='good']")) >= voted
            ):
                return time.perf_counter()


class Conference:
    """One version's program, with a meeting of thirty units under way."""

    def __init__(self, stack, kind, checkout):
        self.name, self._scripts = checkout.name, checkout.scripts
        url = stack.enter_context(checkout.migrate_database(kind)).template
        self._url = url
        self._tokens, self._hall_code, self._meeting_id = checkout.call("start_conference", url)
        (self._server,) = stack.enter_context(checkout.serve(url, counted=True))

    async def hold_vote(self, question):
        """Return the samples of each measure in one secret quick vote."""
        port = self._server.port
        url = f"http://127.0.0.1:{port}"
        phones = [Chat(Browser([port], token), self._scripts) for token in self._tokens]
        async with AsyncExitStack() as stack:
            client = plain_client(base_url=url, headers={"Origin": url}, timeout=30)
            wire = await stack.enter_async_context(client)
            await wire.post("/chieu", data={"code": self._hall_code})
            for phone in phones:
                stack.push_async_callback(phone.browser.close)
                await phone.visit("home.show")
            await phones[0].send(f"/bieuquyet {question}")
            if phones[0].shows("Biểu quyết việc gì?"):  # versions before 0.9.0 have no such list
                await phones[0].press("Việc khác")
            tasks = await stack.enter_async_context(asyncio.TaskGroup())
            for phone in phones:
                stack.callback(tasks.create_task(phone.follow()).cancel)
            await asyncio.sleep(SETTLE_SECONDS)
            with expect_envelopes(self._url, len(phones)):
                measurements = await self._open_vote(phones) | await cast_votes(
                    phones, HallScreen(wire)
                )
            await phones[0].visit(f"chair.show:{self._meeting_id}")
            await phones[0].press("Kiểm phiếu")
        return measurements

    async def _open_vote(self, phones):
        (head, *members), server = phones, self._server
        began, cpu, statements = time.perf_counter(), server.cpu(), server.count_statements()
        async with asyncio.timeout(60), asyncio.TaskGroup() as tasks:
            tasks.create_task(head.press("Mở bỏ phiếu kín"))
            for member in members:
                await member.ballot_shown.wait()
            last_phone, until_then = time.perf_counter() - began, server.count_statements()
        await asyncio.sleep(began + FOLLOWING_SECONDS - time.perf_counter())
        await wait_until_quiet(server)
        return {
            LAST_PHONE: [last_phone],
            "statements until then": [until_then - statements],
            "statements with all that follows": [server.count_statements() - statements],
            "processor time with all that follows, s": [server.cpu() - cpu],
        }


async def wait_until_quiet(server):
    async with asyncio.timeout(60):
        while True:
            before = server.count_statements()
            await asyncio.sleep(QUIET_SECONDS)
            if server.count_statements() - before < QUIET_STATEMENTS:
                return


async def cast_votes(phones, hall):
    await phones[0].press("Bỏ phiếu")
    for phone in phones:
        await phone.press("Đồng ý")
    singles = []
    for voted, phone in enumerate(phones[:10], 1):
        shown, began = asyncio.create_task(hall.wait_for(voted)), time.perf_counter()
        await phone.press("Xác nhận")
        singles.append(await shown - began)
    shown, began = asyncio.create_task(hall.wait_for(len(phones))), time.perf_counter()
    await asyncio.gather(*(phone.press("Xác nhận") for phone in phones[10:]))
    return {
        "a cast → the hall screen, s": singles,
        "20 casts at once → all on the hall screen, s": [await shown - began],
    }


def describe(samples):
    return {
        name: format_spread(values, 0 if name.startswith("statements") else 2)
        for name, values in samples.items()
    }


def run(checkouts, kinds, *, rounds):
    """Let the versions vote in turn, and print. Times run from sending the press."""
    for kind in kinds:
        measurements = {checkout.name: {} for checkout in checkouts}
        with ExitStack() as stack:
            conferences = prepare_each(checkouts, partial(Conference, stack, kind))
            for number in range(1, rounds + 1):
                for conference in conferences.values():
                    for name, values in asyncio.run(
                        conference.hold_vote(f"Nội dung {number}")
                    ).items():
                        measurements[conference.name].setdefault(name, []).extend(values)
        columns = {name: describe(samples) for name, samples in measurements.items()}
        print(format_columns(f"{kind}: median (range) of {rounds} votes", columns))
        if len(measurements) > 1:
            pairs = zip(*(samples[LAST_PHONE] for samples in measurements.values()), strict=True)
            ratios = format_spread([one / other for one, other in pairs])
            print(f"\nuntil the last phone, {' / '.join(measurements)}: {ratios}")
        print(flush=True)
