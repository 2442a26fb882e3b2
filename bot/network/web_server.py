"""Runs a web server in this process, on a socket that is bound before it is announced."""

import asyncio
import contextlib
import socket
from collections.abc import AsyncIterator, Awaitable, Callable, Iterator
from functools import partial

import uvicorn
from starlette.requests import Request
from starlette.responses import PlainTextResponse, Response
from starlette.routing import Route
from starlette.types import ASGIApp

from bot.system.supervisor import supervise

STOP_WITHIN = 5
"""Seconds that running requests get to finish at shutdown."""
KEEP_ALIVE = 75
"""Seconds for which an idle connection stays open: longer than reading a question takes."""


def bind_socket(place: str) -> socket.socket:
    """Return a socket that listens at host:port. Raises OSError if the port is in use."""
    host, _, port = place.rpartition(":")
    host = host.strip("[]")
    family = socket.AF_INET6 if ":" in host else socket.AF_INET
    listener = socket.create_server((host, int(port)), family=family, backlog=1024)
    # Connections inherit it. Without it a body waits 40 ms for its headers to be acknowledged.
    listener.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    listener.setblocking(False)
    return listener


class EmbeddedServer(uvicorn.Server):
    """A uvicorn server that leaves signal handling to the program."""

    @contextlib.contextmanager
    def capture_signals(self) -> Iterator[None]:
        """Install no signal handlers."""
        yield


@contextlib.asynccontextmanager
async def serve_on_socket(
    app: ASGIApp, listener: socket.socket, proxies: str = ""
) -> AsyncIterator[None]:
    """Serve an application on a socket during a block.

    `proxies` lists the addresses whose X-Forwarded-For and X-Forwarded-Proto are trusted; by
    default only this machine's.
    """
    config = uvicorn.Config(
        app,
        lifespan="off",
        log_config=None,
        access_log=False,
        server_header=False,
        forwarded_allow_ips=proxies or None,
        timeout_keep_alive=KEEP_ALIVE,
        timeout_graceful_shutdown=STOP_WITHIN,
    )
    server = EmbeddedServer(config)
    stop = asyncio.Event()
    task = supervise("web server", partial(server.serve, sockets=[listener]), stop)
    try:
        yield
    finally:
        stop.set()
        server.should_exit = True
        await asyncio.gather(task, return_exceptions=True)
        listener.close()


def list_health_routes(is_ready: Callable[[], Awaitable[bool]]) -> list[Route]:
    """Return `/live`, which always answers, and `/ready`, which answers 503 unless `is_ready`."""

    async def live(_request: Request) -> Response:
        return PlainTextResponse("live")

    async def ready(_request: Request) -> Response:
        good = await is_ready()
        return PlainTextResponse("ready" if good else "not ready", 200 if good else 503)

    return [Route("/live", live), Route("/ready", ready)]
