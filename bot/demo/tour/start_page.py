"""The demo's first page, and one running tour for each language that is asked for.

It imports nothing of the product, so that the page is served while that is still loading.
"""

import asyncio
import secrets
from collections.abc import Callable
from contextlib import AbstractAsyncContextManager
from pathlib import Path

from starlette.requests import Request
from starlette.responses import FileResponse, Response
from starlette.routing import BaseRoute, Mount, Route
from starlette.staticfiles import StaticFiles
from starlette.types import ASGIApp, Receive, Scope, Send

from bot.playground import server
from bot.playground.errors import PlaygroundError
from bot.playground.page_api.json_responses import respond_with_json
from bot.playground.page_api.other_channels import set_sign_in_cookies
from bot.playground.telegram.state import World

PAGE = Path(__file__).with_name("page")

OpenTour = Callable[[str, str], AbstractAsyncContextManager[ASGIApp]]
"""Takes a language and a number, and runs a tour during a block."""


class _Run:
    """A tour in a task of its own, so that no request's end takes it along."""

    def __init__(self, open_tour: asyncio.Future[OpenTour], language: str) -> None:
        self.number = secrets.token_hex(4)
        self.stop = asyncio.Event()
        self._app: asyncio.Future[ASGIApp] = asyncio.get_running_loop().create_future()
        self.task = asyncio.create_task(self._run(open_tour, language))

    async def _run(self, open_tour: asyncio.Future[OpenTour], language: str) -> None:
        async with (await open_tour)(language, self.number) as app:
            self._app.set_result(app)
            await self.stop.wait()

    async def wait_for_app(self) -> ASGIApp:
        """Return the tour's application once it runs; raise what has kept it from starting."""
        await asyncio.wait((self._app, self.task), return_when=asyncio.FIRST_COMPLETED)
        if self._app.done():
            return self._app.result()
        if not self.task.cancelled():
            self.task.result()
        raise PlaygroundError(503, "The demo is stopping.")


class Entrance:
    """The routes `/` and `/tour/…`. `world` is the free exploration's."""

    def __init__(self, world: World) -> None:
        self._world = world
        self._open_tour: asyncio.Future[OpenTour] = asyncio.get_running_loop().create_future()
        self._runs: dict[str, _Run] = {}
        self._is_closed = False
        self._tasks: set[asyncio.Task[None]] = set()
        self.routes: list[BaseRoute] = [
            Route("/", self._send_page),
            Mount("/tour/page", StaticFiles(directory=PAGE)),
            # The tour's scripts import the playground's by the path that leads there on disk.
            Mount("/playground/page", StaticFiles(directory=server.PAGE)),
            Route("/tour/{language}/runs/{number}", self._end_run, methods=["DELETE"]),
            Mount("/tour/{language}", self._pass_on),
        ]

    async def open(self, open_tour: OpenTour) -> None:
        """Start the tours that browsers wait for, or else the Vietnamese one, and wait for one."""
        self._open_tour.set_result(open_tour)
        await self._find_run(next(iter(self._runs), server.LANGUAGES[0])).wait_for_app()

    async def aclose(self) -> None:
        """Stop all tours."""
        self._is_closed = True
        self._open_tour.cancel()
        for run in self._runs.values():
            run.stop.set()
        await asyncio.gather(*self._tasks, return_exceptions=True)

    def _find_run(self, language: str) -> _Run:
        """Return a language's tour, which is started if there is none."""
        if language not in server.LANGUAGES:
            raise PlaygroundError(404, "There is no tour in this language.")
        if self._is_closed:
            raise PlaygroundError(503, "The demo is stopping.")
        if language not in self._runs:
            run = self._runs[language] = _Run(self._open_tour, language)
            self._tasks.add(run.task)
            run.task.add_done_callback(self._tasks.discard)
        return self._runs[language]

    async def _send_page(self, _: Request) -> Response:
        response = FileResponse(PAGE / "index.html", headers={"Cache-Control": "no-cache"})
        set_sign_in_cookies(response, self._world.windows)
        return response

    async def _end_run(self, request: Request) -> Response:
        """End the tour of this number, so that the next request starts a new one."""
        language = request.path_params["language"]
        run = self._runs.get(language)
        if run and run.number == request.path_params["number"]:
            self._runs.pop(language).stop.set()
        return respond_with_json({"ok": True})

    async def _pass_on(self, scope: Scope, receive: Receive, send: Send) -> None:
        app = await self._find_run(scope["path_params"]["language"]).wait_for_app()
        await app(scope, receive, send)
