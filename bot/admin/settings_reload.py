"""Restarts the server's components, within the process, whenever the stored settings change."""

import asyncio
import socket
from collections.abc import Awaitable, Callable, Iterator
from contextlib import contextmanager
from functools import partial

from bot.config import Config
from bot.network.web_server import bind_socket
from bot.settings.stored_settings import read_groups
from bot.system.logs import LOG
from bot.system.signals import sleep_unless_stopped
from bot.system.supervisor import supervise
from bot.telegram.interface import TokenUnknownError

POLL_SECONDS = 2.0
Bind = Callable[[str], socket.socket]


@contextmanager
def _hold_ports() -> Iterator[Bind]:
    """Keep each port bound across restarts, so that browsers wait and are not refused."""
    held: dict[str, socket.socket] = {}

    def bind(place: str) -> socket.socket:
        if place not in held:
            held[place] = bind_socket(place)
        return held[place].dup()

    try:
        yield bind
    finally:
        for listener in held.values():
            listener.close()


async def serve_with_stored_settings(
    config: Config,
    serve: Callable[[Config, asyncio.Event, Bind], Awaitable[None]],
    ending: asyncio.Event,
) -> None:
    """Call `serve` with the present settings and an event that stops it, until `ending` is set.

    Every process watches the files, whichever of them wrote one.
    """

    async def watch(stored: object, stop: asyncio.Event) -> None:
        while not ending.is_set() and read_groups(config.keys_dir) == stored:
            await sleep_unless_stopped(ending, POLL_SECONDS)
        stop.set()

    with _hold_ports() as bind:
        while not ending.is_set():
            stop = asyncio.Event()
            watcher = supervise("settings", partial(watch, read_groups(config.keys_dir), stop))
            present = config.with_stored()
            try:
                await serve(present, stop, bind)
            except TokenUnknownError:
                if config.is_fixed("telegram") or not config.web_listen:
                    raise
                # Ending here would take down the only page on which the token can be corrected.
                LOG.error("Telegram does not know the token that was entered under Connections")
                await serve(present.with_values({"telegram_token": ""}), stop, bind)
            finally:
                watcher.cancel()
