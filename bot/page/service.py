"""The page's web server in this process."""

import contextlib
import socket
from collections.abc import AsyncIterator, Callable

from starlette.types import ASGIApp

from bot.network.web_server import bind_socket, serve_on_socket
from bot.page.channel import PageChannel


@contextlib.asynccontextmanager
async def serve_page(
    app: ASGIApp,
    page: PageChannel,
    place: str,
    proxies: str = "",
    bind: Callable[[str], socket.socket] = bind_socket,
) -> AsyncIterator[str]:
    """Serve the page at host:port during a block, yielding its URL. Raises OSError if in use."""
    listener = bind(place)
    async with serve_on_socket(app, listener, proxies):
        try:
            yield f"http://{place.rpartition(':')[0]}:{listener.getsockname()[1]}"
        finally:
            await page.stop()
