"""What Zalo's two platforms share: webhooks, the times of messages, and a host of photos."""

from collections.abc import Awaitable, Callable, Mapping

from starlette.requests import Request
from starlette.responses import RedirectResponse, Response
from starlette.routing import Route

from bot.playground.mail_and_zalo_log import Clock

Deliver = Callable[[bytes, Mapping[str, str]], Awaitable[int]]
"""Calls the webhook with a body and headers, and returns the HTTP status."""


class Timestamps:
    """Strictly increasing millisecond timestamps, even if the demo's clock stops or goes back."""

    def __init__(self, clock: Clock) -> None:
        self._clock = clock
        self._last = 0

    def __next__(self) -> int:
        self._last = max(self._last + 1, int(self._clock().timestamp() * 1000))
        return self._last


class PictureHost:
    """Serves photos at addresses like Zalo's, to a client whose transport leads here."""

    def __init__(self) -> None:
        self.origin = "https://f20-zpc.zdn.vn"
        self.redirects = False
        self.requests: list[str] = []
        self._photos: dict[str, bytes] = {}
        self.route = Route("/jpg/{name}", self._serve)

    def put(self, content: bytes) -> str:
        """Keep a photo, and return its address."""
        name = f"{len(self._photos)}.jpg"
        self._photos[name] = content
        return f"{self.origin}/jpg/{name}"

    async def _serve(self, request: Request) -> Response:
        self.requests.append(str(request.url))
        if self.redirects:
            return RedirectResponse(request.url.path)
        content = self._photos.get(request.path_params["name"])
        return Response(content, 404 if content is None else 200, media_type="image/jpeg")
