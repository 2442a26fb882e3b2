"""Stop signals, and waits that end early when the server is told to stop."""

import asyncio
import os
import signal
import threading
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from types import FrameType
from typing import Any

STOP_SIGNALS = (signal.SIGTERM, signal.SIGINT)
EXIT_SECONDS = 15.0
"""More than an orderly stop takes, and less than Compose and systemd are told to wait."""


def listen_for_stop() -> asyncio.Event:
    """Return an event that SIGTERM and Ctrl+C set."""
    stop = asyncio.Event()
    loop = asyncio.get_running_loop()
    for name in STOP_SIGNALS:
        try:
            loop.add_signal_handler(name, stop.set)
        except NotImplementedError:  # Windows
            signal.signal(name, lambda *_: loop.call_soon_threadsafe(stop.set))
    return stop


def limit_time_to_stop(on_timeout: Callable[[], None]) -> None:
    """Have a stop signal end the process by force if it hangs. Call it after `listen_for_stop`.

    A thread that waits for the database cannot be cancelled, and the event loop itself may be
    waiting for that thread. So neither the handler nor its timer depends on the loop.
    """

    def exit_by_force() -> None:
        on_timeout()
        os._exit(1)

    def start_timer(previous: object, number: int, frame: FrameType | None) -> None:
        timer = threading.Timer(EXIT_SECONDS, exit_by_force)
        timer.daemon = True
        timer.start()
        if callable(previous):
            previous(number, frame)

    for name in STOP_SIGNALS:
        signal.signal(name, partial(start_timer, signal.getsignal(name)))


async def run_unless_stopped[T](stop: asyncio.Event, work: Callable[[], T]) -> T | None:
    """Run `work` in a daemon thread and return its result, or None as soon as `stop` is set."""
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


async def sleep_unless_stopped(stop: asyncio.Event, seconds: float) -> None:
    """Wait for so many seconds, or until `stop` is set."""
    with suppress(TimeoutError):
        async with asyncio.timeout(seconds):
            await stop.wait()
