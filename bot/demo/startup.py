"""Starts the demo or the playground. The demo's page shows progress while the rest loads."""

from collections.abc import Callable
from contextlib import aclosing
from pathlib import Path
from types import ModuleType

from rich.console import Console

from bot.demo.tour.start_page import Entrance, OpenTour
from bot.playground.server import serve
from bot.playground.telegram.state import World
from bot.system.garbage_collector import pause_collector
from bot.system.signals import listen_for_stop, run_unless_stopped, sleep_unless_stopped
from bot.timing.clock import MovableClock

FIRST_LOOK_SECONDS = 1.5
"""A waiting browser loads the tour before the other clusters take their share of the processor."""


async def run_playground(port: int, language: str, out: Console) -> None:
    """Run only the local Bot API server, until interrupted."""
    world = World(MovableClock())
    world.language = language
    async with serve(world, port) as url:
        out.print(f"Playground: [bold]{url}[/]   (TELEGRAM_API_URL={url}, any token)")
        await listen_for_stop().wait()


async def run_demo(port: int, keep: Path | None, out: Console) -> None:
    """Run the tour, then also the free exploration, in one process, until interrupted."""
    clock = MovableClock()
    stop = listen_for_stop()
    world = World(clock)
    world.preparing = "Đang chuẩn bị ba cụm: chấm điểm, thẩm định, bỏ phiếu…"
    entrance = Entrance(world)
    async with serve(world, port, entrance.routes) as url, aclosing(entrance):
        out.print(f"Thi Đua Bot, demo: [bold]{url}[/]\nPress Ctrl+C to stop.", highlight=False)
        with pause_collector():
            open_tour = await run_unless_stopped(stop, _import_tour)
            if open_tour is None:
                return
            await entrance.open(open_tour)
        out.print("The tour is ready.")
        await sleep_unless_stopped(stop, FIRST_LOOK_SECONDS)
        program = None if stop.is_set() else await run_unless_stopped(stop, _import_program)
        if program:
            await program.play_demo(url, world, clock, keep, stop, out)


async def run_text_demo(language: str, write: Callable[[str], None]) -> None:
    """Play the tour in a terminal; `write` prints a line. Raises TourUnfinished."""
    with pause_collector():
        from bot.demo.tour.text_tour import play_text_tour

    await play_text_tour(str(language), write, listen_for_stop())


def _import_tour() -> OpenTour:
    from bot.demo.tour.session import open_tour  # takes seconds, so the page is served first

    return open_tour


def _import_program() -> ModuleType:
    from bot.demo import free_exploration

    return free_exploration
