"""Assembles the page's routes and middleware into one application."""

import asyncio
from collections.abc import Awaitable, Callable, Mapping, Sequence
from functools import partial

from starlette.applications import Starlette
from starlette.exceptions import HTTPException
from starlette.middleware import Middleware
from starlette.middleware.gzip import GZipMiddleware
from starlette.requests import Request
from starlette.responses import PlainTextResponse, RedirectResponse, Response
from starlette.routing import Route
from starlette.types import ASGIApp

from bot.database import Database
from bot.files.store import Store
from bot.page.assets import serve_asset
from bot.page.channel import PageChannel
from bot.page.downloads import serve_download
from bot.page.endpoints import Accept, Talk
from bot.page.errors import FRAGMENT, SignedOutError, answer_error
from bot.page.forms import Posted, to_updates
from bot.page.guides import serve_guide
from bot.page.hall_screen import Hall
from bot.page.push import PushRoutes
from bot.page.read_only_requests import PageReader
from bot.page.security_headers import SEEN_SCHEME, Guarded
from bot.page.signing_in.sign_in import Door
from bot.page.signing_in.visitor_cookies import Visits
from bot.page.worksheets.grid import Grids
from bot.timing.clock import Clock
from handlers.toolkit.route import GUIDES_PATH
from models.voting.ballot_sealing import Keys

GZIP_LEVEL = 4


class Site:
    """The routes of the page."""

    def __init__(
        self,
        database: Database,
        page: PageChannel,
        accept: Accept,
        keys: Keys,
        clock: Clock,
        address: str = "",
        sleep: Callable[[float], Awaitable[None]] = asyncio.sleep,
        frame: str = "",
        *,
        mails: bool = False,
        store: Store | None = None,
        plain_http: bool = False,
        more_routes: Sequence[Route] = (),
        has_zalo: bool,
    ) -> None:
        self._plain_http = plain_http
        self._more_routes = more_routes
        self._database = database
        self._page = page
        self._store = store
        self._frame = frame
        self._keys = keys
        self._clock = clock
        self._address = address
        self._visits = Visits(database, clock)
        self._door = Door(
            database,
            clock,
            sleep,
            self._submit_first_text,
            self._submit_waiting_press,
            mails=mails,
            has_zalo=has_zalo,
        )
        self._reader = PageReader(database, page, clock)
        self._hall = Hall(database, page.changes, clock, sleep)
        self._talk = Talk(database, page, accept, clock, self._door)

    def make_app(self) -> ASGIApp:
        """Create the ASGI application with all routes, behind the security middleware."""
        download = partial(
            serve_download, shelf=self._page.out, visits=self._visits, clock=self._clock
        )
        routes = [
            Route("/bam", self._talk.post, methods=["POST"]),
            Route("/gui", self._talk.post, methods=["POST"]),
            Route("/da-xem", self._talk.note_seen_letters, methods=["POST"]),
            Route("/moi", self._talk.serve_news),
            Route("/", self._talk.show),
            Route("/s/{route:path}", self._talk.show),
            *self._door.list_routes(),
            *self._hall.list_routes(),
            *self._more_routes,
            *PushRoutes(self._reader).list_routes(),
            Route("/f/{key}/{name:path}", download),
            Route("/look/{name}", serve_asset),
            Route("/look/{hash}/{name}", serve_asset),
            Route(GUIDES_PATH + "{name}", serve_guide),
            Route("/live", _say_live),
        ]
        if self._store:
            send = self._talk.send_text
            grids = Grids(self._database, self._reader, self._store, self._visits, self._page, send)
            routes += grids.list_routes()
        return Starlette(
            routes=routes,
            middleware=[
                Middleware(Guarded, self._address, self._frame, self._plain_http),
                Middleware(GZipMiddleware, compresslevel=GZIP_LEVEL),
            ],
            exception_handlers={HTTPException: answer_error, SignedOutError: self._ask_to_sign_in},
        )

    async def _ask_to_sign_in(self, request: Request, _error: Exception) -> Response:
        if FRAGMENT in request.headers or request.url.path == "/moi":
            return Response(status_code=401)
        if request.method == "POST":
            return RedirectResponse("/", 303)
        return await self._door.show_code_form(request)

    async def _submit_first_text(self, chat: int, text: str, language: str) -> None:
        """Submit the first text of a person who is signing in and has no cookie yet."""
        await self._talk.take(to_updates(Posted({}, text), chat, {}, (), language))

    async def _submit_waiting_press(
        self, request: Request, chat: int, marks: Mapping[str, str]
    ) -> Response:
        """Submit the press that had to wait for a PIN."""
        return await self._talk.submit(request, chat, Posted(marks))


async def _say_live(request: Request) -> Response:
    return PlainTextResponse("live", headers={SEEN_SCHEME: request.url.scheme})
