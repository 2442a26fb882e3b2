"""Identifies a visitor: the cookies, the kind of browser, and the language before signing in."""

import re
import secrets
from functools import partial
from urllib.parse import unquote, urlsplit

from sqlmodel import Session
from starlette.requests import Request
from starlette.responses import Response

from bot.database import Database
from bot.network.browser_key import BrowserKey
from bot.page.signing_in.language_choice import read_chosen_language
from bot.timing.clock import Clock
from bot.turns.browser_replies import reseal_replies
from handlers.toolkit.i18n import Translator, choose_translator
from models.people.actions.signing_in import devices
from models.people.queries.logins import LASTS, SHOWN

COOKIE = "__Host-thidua"
COOKIE_HERE = "thidua"
"""The cookie over plain HTTP (on this machine, or with PLAIN_HTTP), where `__Host-` is refused."""
PLAIN_HTTP = "thidua.plain_http"
"""The key of the PLAIN_HTTP setting in a request's scope."""
_CHOSEN_COOKIE = "thidua.cookie"
_NEW_TOKEN = "thidua.token"  # noqa: S105 - a key of the request's scope
POSTPONED_SECONDS = 600
LOOPBACK = {"127.0.0.1", "localhost", "[::1]"}

# The first that is found counts: most browsers also name those that they resemble.
_BROWSERS = (
    ("Zalo", r"Zalo (?:android|iOS)"),
    ("Facebook", r"FBA[NV]/"),
    ("Cốc Cốc", r"coc_coc_browser"),
    ("Edge", r"Edg(?:e|A|iOS)?/"),
    ("Samsung Internet", r"SamsungBrowser/"),
    ("Opera", r"OPR/"),
    ("Firefox", r"Firefox/|FxiOS/"),
    ("Chrome", r"Chrom(?:e|ium)/|CriOS/"),
    ("Safari", r"Safari/"),
)
_MACHINES = (
    ("iPhone", r"iPhone|Zalo iOS"),
    ("iPad", r"iPad"),
    ("Android", r"Android|Zalo android"),
    ("Windows", r"Windows"),
    ("Mac", r"Macintosh"),
    ("Linux", r"Linux|CrOS"),
)


def describe_user_agent(agent: str) -> str:
    """Describe a User-Agent header as in “Chrome · Windows”; empty if it is not recognised."""
    parts = [
        next((name for name, mark in names if re.search(mark, agent)), "")
        for names in (_BROWSERS, _MACHINES)
    ]
    return " · ".join(filter(None, parts))


def describe_browser(request: Request) -> str:
    """Describe the browser that has sent a request; empty if it is not recognised."""
    return describe_user_agent(request.headers.get("user-agent", ""))


def is_in_zalo(request: Request) -> bool:
    """Say whether the page is shown inside Zalo's app."""
    return describe_browser(request).startswith("Zalo")


def name_plain_http_cookie(port: int | None) -> str:
    """Return the plain-HTTP cookie's name. It holds the port, which cookies ignore."""
    return f"{COOKIE_HERE}-{port or 80}"


class Visits:
    """Reads and sets a browser's cookies, and finds who is signed in."""

    def __init__(self, database: Database, clock: Clock) -> None:
        self._database = database
        self._clock = clock

    def _name_cookie(self, request: Request) -> tuple[str, bool]:
        """Return the cookie's name for this request, and whether only HTTPS may carry it."""
        if _CHOSEN_COOKIE not in request.scope:
            request.scope[_CHOSEN_COOKIE] = self._choose_cookie(request)
        chosen: tuple[str, bool] = request.scope[_CHOSEN_COOKIE]
        return chosen

    @staticmethod
    def _choose_cookie(request: Request) -> tuple[str, bool]:
        host = request.headers.get("host", "")
        here = host.rpartition(":")[0] in LOOPBACK or host in LOOPBACK
        if request.url.scheme != "http" or not (here or request.scope.get(PLAIN_HTTP)):
            return COOKIE, True
        plain = name_plain_http_cookie(request.url.port)
        # An HTTPS proxy that forwards no headers looks like this machine; the browser knows better.
        by_https = request.headers.get("origin", "").startswith("https:")
        if COOKIE in request.cookies or (by_https and plain not in request.cookies):
            return COOKIE, True
        return plain, False

    def is_unencrypted(self, request: Request) -> bool:
        """Tell whether this visit crosses the network in the clear, as PLAIN_HTTP allows."""
        return bool(request.scope.get(PLAIN_HTTP)) and not self._name_cookie(request)[1]

    def read_token(self, request: Request) -> str:
        """Return the token in the browser's cookie, or its new one; empty if it has none."""
        renewed: str = request.scope.get(_NEW_TOKEN, "")
        return renewed or request.cookies.get(self._name_cookie(request)[0], "")

    def replace_inherited_token(self, session: Session, request: Request) -> None:
        """Give a browser that has changed hands a new token, which `renew` puts into its cookie."""
        token = request.cookies.get(self._name_cookie(request)[0], "")
        renewed = devices.renew_inherited_token(session, token, secrets.token_hex(16))
        request.scope[_NEW_TOKEN] = renewed
        if renewed != token and (chat := devices.find_chat(session, renewed, self._clock())):
            keys = BrowserKey(token), BrowserKey(renewed)
            reseal_replies(session, chat, self.identify_device(request), *keys)

    def identify_device(self, request: Request) -> str:
        """Identify the browser by its id in the list of devices, which signs nobody in."""
        return devices.hash_token(self.read_token(request))[:SHOWN]

    def hand(self, request: Request, response: Response, token: str) -> None:
        """Set the browser's sign-in cookie to this token."""
        name, secure = self._name_cookie(request)
        lasts = int(LASTS.total_seconds())
        response.set_cookie(name, token, lasts, secure=secure, httponly=True, samesite="lax")

    def renew(self, request: Request, response: Response) -> None:
        """Restart the cookie's lifetime, so that only an unused browser is signed out."""
        self.hand(request, response, self.read_token(request))

    def postpone(self, request: Request, response: Response, destination: str) -> None:
        """Have the browser remember the screen of a link while its invitation is confirmed."""
        if destination.startswith("/s/"):
            name, secure = self._name_cookie(request)
            route = urlsplit(destination).path.removeprefix("/s/")
            response.set_cookie(
                f"{name}-next", route, POSTPONED_SECONDS, secure=secure, httponly=True
            )

    def get_postponed(self, request: Request) -> str:
        """Return the route that `postpone` has left with the browser, if any."""
        return unquote(request.cookies.get(f"{self._name_cookie(request)[0]}-next", ""))

    def hand_hall_code(self, request: Request, response: Response, code: str) -> None:
        """Have the browser hold a hall screen's code until it is closed; it signs nobody in."""
        name, secure = self._name_cookie(request)
        response.set_cookie(f"{name}-hall", code, secure=secure, httponly=True, samesite="lax")

    def get_hall_code(self, request: Request) -> str:
        """Return the code that `hand_hall_code` has left with the browser, if any."""
        return request.cookies.get(f"{self._name_cookie(request)[0]}-hall", "")

    def is_insecure(self, request: Request) -> bool:
        """Tell whether a form came over plain HTTP, where the browser will drop the cookie."""
        return self._name_cookie(request)[1] and request.headers.get("origin", "").startswith(
            "http:"
        )

    async def find_chat(self, request: Request) -> int | None:
        """Return the chat that the browser is signed in to, or None."""
        token = self.read_token(request)
        if not token:
            return None
        return await self._database.run(
            partial(devices.find_signed_in_account, token=token, now=self._clock())
        )

    def choose_translator(self, request: Request) -> Translator:
        """Return a visitor's translator, for a page that knows no person."""
        return choose_translator(visitor=read_chosen_language(request))


def respond_with_html(text: str, status: int = 200) -> Response:
    """Return an HTML response."""
    return Response(text, status, media_type="text/html; charset=utf-8")


def get_client_address(request: Request) -> str:
    """Return the client's IP address; empty if it is unknown."""
    return request.client.host if request.client else ""
