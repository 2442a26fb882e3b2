"""The playground's HTTP server, which listens only on loopback."""

import asyncio
import contextlib
import mimetypes
from collections.abc import AsyncIterator, Sequence
from functools import partial
from html import escape
from pathlib import Path
from typing import Any, cast
from urllib.parse import urlsplit

import uvicorn
from starlette.applications import Starlette
from starlette.convertors import Convertor, register_url_convertor
from starlette.middleware import Middleware
from starlette.requests import Request
from starlette.responses import HTMLResponse, RedirectResponse, Response
from starlette.routing import BaseRoute, Mount, Route
from starlette.staticfiles import StaticFiles
from starlette.types import ASGIApp, Receive, Scope, Send
from uvicorn.protocols.http.h11_impl import H11Protocol

from bot.network.web_server import EmbeddedServer, bind_socket
from bot.playground.bot_api.endpoints import BotSide, FileSide
from bot.playground.bot_api.params import Json
from bot.playground.errors import PlaygroundError
from bot.playground.page_api.control_endpoints import StageEndpoints
from bot.playground.page_api.json_responses import respond_with_json
from bot.playground.page_api.other_channels import set_sign_in_cookies
from bot.playground.page_api.user_endpoints import PeopleSide
from bot.playground.telegram.state import World

PAGE = Path(__file__).with_name("page")
LOCAL = {"127.0.0.1", "localhost"}
LANGUAGES = ("vi", "en")


class _Negative(Convertor[int]):
    """A URL convertor for group ids, which are negative and so refused by Starlette's `int`."""

    regex = "-[0-9]+"

    def convert(self, value: str) -> int:
        return int(value)

    def to_string(self, value: int) -> str:
        return str(value)


register_url_convertor("negative", _Negative())


class LocalOnly:
    """Refuses requests for other hosts and from other sites' pages (DNS rebinding, forgery)."""

    def __init__(self, app: ASGIApp) -> None:
        self.app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Let local requests through."""
        if scope["type"] == "http" and not _is_local(scope):
            refusal = respond_with_json({"error": "Only this machine may come in."}, 403)
            await refusal(scope, receive, send)
            return
        await self.app(scope, receive, send)


def _is_local(scope: Scope) -> bool:
    for name, value in scope["headers"]:
        text = value.decode("latin-1")
        if name == b"host" and text.rpartition(":")[0] not in LOCAL and text not in LOCAL:
            return False
        if name == b"origin" and urlsplit(text).hostname not in LOCAL:
            return False
    return True


def create_app(world: World, first_routes: Sequence[BaseRoute]) -> Starlette:
    """Build the app that serves the Bot API, the people's side and the page.

    `first_routes` come before its own. If they take `/`, the page is still at `/explore`.
    """
    # Windows' registry may say text/plain, and browsers refuse modules of that type.
    mimetypes.add_type("text/javascript", ".js")
    bot_side = BotSide(world)
    _listen_to_webhook_replies(world, bot_side)
    routes = [
        *first_routes,
        Route("/bot{token}/{method}", cast("Any", bot_side)),
        Route("/file/bot{token}/{path:path}", cast("Any", FileSide(bot_side))),
        *PeopleSide(world).routes,
        *StageEndpoints(world).routes,
        Route("/", partial(_index, world)),
        Route("/explore", partial(_index, world)),
        Route("/waiting", partial(_show_waiting_page, world)),
        Mount("/page", StaticFiles(directory=PAGE, check_dir=False)),
    ]
    return Starlette(
        routes=routes,
        middleware=[Middleware(LocalOnly)],
        exception_handlers={PlaygroundError: _refuse},
    )


def _listen_to_webhook_replies(world: World, bot_side: BotSide) -> None:
    running: set[asyncio.Task[None]] = set()

    def run(reply: Json) -> None:
        task = asyncio.ensure_future(bot_side.reply_in_webhook(reply))
        running.add(task)
        task.add_done_callback(running.discard)

    world.updates.delivery.on_reply = run


async def _show_waiting_page(world: World, _: Request) -> Response:
    """Show a self-refreshing page until the demo is ready, then redirect to it."""
    if not world.preparing:
        people = ",".join(map(str, world.opened))
        return RedirectResponse(f"/#people={people}", 303)
    page = _read_page("waiting.html", world)
    again = {"Refresh": "1", "Cache-Control": "no-store"}
    return HTMLResponse(page.replace("{said}", escape(world.preparing)), headers=again)


def _read_page(name: str, world: World) -> str:
    """Read a page's HTML, marked with the language in which it is to be shown."""
    page = (PAGE / name).read_text("utf-8")
    return page.replace('<html lang="vi">', f'<html lang="{world.language}">')


async def _index(world: World, request: Request) -> Response:
    """Show the page. `?lang=` chooses its language, which then holds until another is chosen."""
    if (language := request.query_params.get("lang", "")) in LANGUAGES:
        await world.switch_language(language)
    if world.preparing:
        return RedirectResponse("/waiting", 303)
    if not (PAGE / "index.html").exists():
        return respond_with_json({"error": "The page is not here."}, 404)
    answer = HTMLResponse(_read_page("index.html", world), headers={"Cache-Control": "no-cache"})
    set_sign_in_cookies(answer, world.windows)
    return answer


async def _refuse(_: Request, error: Exception) -> Response:
    status = error.status if isinstance(error, PlaygroundError) else 500
    return respond_with_json({"error": str(error)}, status)


class _Protocol(H11Protocol):
    """Lets the app cut its own connection, which faults need."""

    def connection_made(self, transport: asyncio.Transport) -> None:  # type: ignore[override]
        self.app_state = {**self.app_state, "transport": transport}
        super().connection_made(transport)


@contextlib.asynccontextmanager
async def serve(
    world: World, port: int = 0, first_routes: Sequence[BaseRoute] = ()
) -> AsyncIterator[str]:
    """Run the playground in this loop and give its base URL; port 0 takes a free one.

    Leaving ends the long polls at once.
    """
    with bind_socket(f"127.0.0.1:{port}") as listener:
        address = f"http://127.0.0.1:{listener.getsockname()[1]}"
        server = EmbeddedServer(_make_config(create_app(world, first_routes)))
        task = asyncio.ensure_future(server.serve(sockets=[listener]))
        try:
            await _wait_until_started(server, task)
            yield address
        finally:
            server.should_exit = True
            world.close()
            await task


def _make_config(app: ASGIApp) -> uvicorn.Config:
    return uvicorn.Config(
        app,
        http=_Protocol,
        lifespan="off",
        log_config=None,
        access_log=False,
        server_header=False,
        timeout_graceful_shutdown=2,
        timeout_keep_alive=75,
    )


async def _wait_until_started(server: uvicorn.Server, task: asyncio.Task[None]) -> None:
    while not server.started:
        if task.done():
            await task
            raise RuntimeError("the playground did not start")
        await asyncio.sleep(0.005)
