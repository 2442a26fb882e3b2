"""`python -m tests.bench conference`: how soon 30 phones see a vote, and the hall a cast."""

import asyncio
import time
from statistics import median

from lxml import html

from tests.bench import programs
from tests.bench.clusters import Source
from tests.page.delegates import Server
from tests.page.visitor import plain_client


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


async def receive(delegate):
    await delegate.wait_for_ballot()
    return time.perf_counter()


async def hold_vote(delegates, hall, server, number):
    """Return the seconds of each measure in one secret quick vote."""
    head, *members = delegates
    for each in members:
        await each.open("home.show")
    await head.draft_quick_vote(f"Nội dung {number}")
    arrivals = asyncio.gather(*map(receive, members))
    await asyncio.sleep(1.5)  # all phones wait, and the last vote's letters are out
    began, cpu = time.perf_counter(), server.program.cpu()
    await head.press("Mở bỏ phiếu kín")
    found = {"the head's own press": [time.perf_counter() - began]}
    found["opening → the ballot on the last phone"] = [max(await arrivals) - began]
    found["the program's processor time for that"] = [server.program.cpu() - cpu]

    await head.press("Bỏ phiếu")
    for each in delegates:
        await each.press("Đồng ý")
    singles, polls = [], []
    for voted, each in enumerate(delegates[:10], 1):
        shown, began = asyncio.create_task(hall.wait_for(voted)), time.perf_counter()
        await each.press("Xác nhận")
        singles.append(await shown - began)
        polls.append(asyncio.create_task(each.keep_polling()))
    shown, began = asyncio.create_task(hall.wait_for(len(delegates))), time.perf_counter()
    await asyncio.gather(*(each.press("Xác nhận") for each in delegates[10:]))
    found["a cast → the hall screen"] = singles
    found["20 casts at once → all on the hall screen"] = [await shown - began]
    for each in polls:
        each.cancel()
    await head.open(f"chair.show:{server.room.meeting_id}")
    await head.press("Kiểm phiếu")
    return found


async def measure(database_url, folder, votes):
    server, found = Server(database_url, folder, programs.Program, scored=True), {}
    client = plain_client(base_url=server.url, headers={"Origin": server.url}, timeout=30)
    async with server.running() as delegates, client as wire:
        await wire.post("/chieu", data={"code": server.hall_code})
        for number in range(votes):
            took = await hold_vote(delegates, HallScreen(wire), server, number)
            for name, seconds in took.items():
                found.setdefault(name, []).extend(seconds)
    return found


def run(kinds, folder, *, quick):
    """Print median and worst of each measure; times run from sending the press."""
    for kind in kinds:
        source = Source(kind, folder, 0)
        try:
            found = asyncio.run(measure(source.template, folder, 2 if quick else 4))
        finally:
            source.close()
        print(f"\n| {kind} | median, s | worst, s |\n| --- | --- | --- |")
        for name, seconds in found.items():
            print(f"| {name} | {median(seconds):.2f} | {max(seconds):.2f} |")
