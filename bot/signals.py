"""How a program that serves is told to stop."""

import asyncio
import signal


def listen_for_stop() -> asyncio.Event:
    """Return an event that SIGTERM and Ctrl+C set."""
    stop, loop = asyncio.Event(), asyncio.get_running_loop()
    for name in (signal.SIGTERM, signal.SIGINT):
        try:
            loop.add_signal_handler(name, stop.set)
        except NotImplementedError:  # Windows
            signal.signal(name, lambda *_: loop.call_soon_threadsafe(stop.set))
    return stop
