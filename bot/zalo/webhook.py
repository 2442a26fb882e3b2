"""Middleware that receives Zalo's webhook calls in front of the page's application."""

from collections.abc import Awaitable, Callable, Mapping

from starlette.requests import ClientDisconnect, Request
from starlette.responses import PlainTextResponse
from starlette.types import ASGIApp, Receive, Scope, Send

LARGEST_EVENT = 2**18

Receiver = Callable[[bytes, Mapping[str, str]], Awaitable[int]]
"""Takes an event's body and headers, and returns the status of the response."""


class Webhook:
    """Passes what is posted to one path to a receiver; every other request is the page's."""

    def __init__(self, page: ASGIApp, path: str, receiver: Receiver) -> None:
        self._page = page
        self._path = path
        self._receiver = receiver

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Serve one request."""
        if scope["type"] != "http" or scope["path"] != self._path or scope["method"] != "POST":
            await self._page(scope, receive, send)
            return
        try:
            status = await self._take(Request(scope, receive))
        except ClientDisconnect:
            return
        await PlainTextResponse("", status)(scope, receive, send)

    async def _take(self, request: Request) -> int:
        body = b""
        async for chunk in request.stream():
            body += chunk
            if len(body) > LARGEST_EVENT:
                return 413
        return await self._receiver(body, request.headers)
