"""Adds the security headers to every answer, and refuses forms from other sites."""

from urllib.parse import urlsplit

from starlette.exceptions import HTTPException
from starlette.requests import Request
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from bot.page.errors import answer_error
from bot.page.signing_in.visitor_cookies import PLAIN_HTTP
from bot.system.logs import LOG

SEEN_SCHEME = "X-Seen-Scheme"
"""A header of `/live` by which `thidua doctor` checks that the proxy is trusted."""
POLICY = (
    "default-src 'none'; style-src 'self'; script-src 'self'; img-src 'self' blob:; "
    "connect-src 'self'; manifest-src 'self'; worker-src 'self'; form-action 'self'; "
    "frame-ancestors 'none'; base-uri 'none'"
)
HEADERS = {
    "Cache-Control": "no-store",
    "Content-Security-Policy": POLICY,
    # Not `no-referrer`: a form's own Origin would become `null`.
    "Referrer-Policy": "same-origin",
    "X-Content-Type-Options": "nosniff",
    "X-Frame-Options": "DENY",
    "X-Robots-Tag": "noindex",
}


class Guarded:
    """Middleware that adds the security headers, and accepts forms only from this site.

    `frame` is the address of a page that may embed this one, as the demo's does. `plain_http` says
    that the operator lets people sign in without HTTPS.
    """

    def __init__(
        self, app: ASGIApp, address: str, frame: str = "", plain_http: bool = False
    ) -> None:
        self._plain_http = plain_http
        self._app = app
        self._address = urlsplit(address).netloc
        self._headers = dict(HEADERS)
        if frame:
            del self._headers["X-Frame-Options"]
            policy = POLICY.replace("frame-ancestors 'none'", f"frame-ancestors {frame}")
            self._headers["Content-Security-Policy"] = policy

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Refuse what another site's page has sent, and answer every error with a sentence."""
        if scope["type"] != "http":
            await self._app(scope, receive, send)
            return
        scope[PLAIN_HTTP] = self._plain_http
        request = Request(scope)
        started = False

        async def answer(message: Message) -> None:
            nonlocal started
            if message["type"] == "http.response.start":
                started = True
                known = {name.lower() for name, _ in message["headers"]}
                message["headers"] += [
                    (name.lower().encode(), value.encode())
                    for name, value in self._headers.items()
                    if name.lower().encode() not in known
                ]
            await send(message)

        try:
            self._check_origin(request)
            await self._app(scope, receive, answer)
        except Exception as error:  # noqa: BLE001 - the web server would log what people typed
            response = answer_error(request, error)
            if not started:
                await response(scope, receive, answer)

    def _check_origin(self, request: Request) -> None:
        headers = request.headers
        # The browser's own header counts first: a proxy may have rewritten the host.
        if request.method != "POST" or headers.get("sec-fetch-site") == "same-origin":
            return
        origin = headers.get("origin", "").partition("://")[2]
        if not origin or origin not in (headers.get("host"), self._address):
            cause = "no Origin" if origin == "" else "Origin is neither Host nor PUBLIC_URL"
            LOG.warning("form refused: %s", cause)
            raise HTTPException(403)
