"""The demo's page answers at once and says what is being done; the rest is loaded behind it."""

import asyncio
import gc
import threading
from collections.abc import Callable
from importlib import import_module
from pathlib import Path
from typing import Any, TypeVar

from rich.console import Console

from bot.clock import MovableClock
from bot.playground.server import serve
from bot.playground.state import World
from bot.signals import listen_for_stop

T = TypeVar("T")


async def run_playground(port: int, out: Console) -> None:
    """The local Bot API server alone, until interrupted."""
    async with serve(World(MovableClock()), port) as url:
        out.print(f"Playground: [bold]{url}[/]   (TELEGRAM_API_URL={url}, any token)")
        await listen_for_stop().wait()


async def run_demo(port: int, keep: Path | None, out: Console) -> None:
    """Playground and bot in one process, with a seeded cluster, until interrupted."""
    clock, stop = MovableClock(), listen_for_stop()
    world = World(clock)
    world.preparing = "Đang mở chương trình…"
    async with serve(world, port) as url:
        out.print(f"The page is at {url}; three clusters are being prepared, which takes seconds.")
        gc.disable()  # as at every start: what is loaded and played now stays
        program = await unless(stop, lambda: import_module("bot.demo.program"))
        if program:
            await program.play_demo(url, world, clock, keep, stop, out)


async def unless(stop: asyncio.Event, work: Callable[[], T]) -> T | None:
    """What work gives that takes long, or None as soon as somebody no longer wants it."""
    loop = asyncio.get_running_loop()
    done: asyncio.Future[Any] = loop.create_future()

    def give(result: T | None, error: BaseException | None) -> None:
        if done.cancelled():
            return
        if error is None:
            done.set_result(result)
        else:
            done.set_exception(error)

    def run() -> None:
        try:
            result = work()
        except BaseException as error:  # noqa: BLE001 - it is raised where it is waited for
            loop.call_soon_threadsafe(give, None, error)
        else:
            loop.call_soon_threadsafe(give, result, None)

    threading.Thread(target=run, daemon=True).start()
    stopped = asyncio.create_task(stop.wait())
    await asyncio.wait((done, stopped), return_when=asyncio.FIRST_COMPLETED)
    stopped.cancel()
    return done.result() if done.done() else None
