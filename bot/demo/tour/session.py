"""One playing of the tour, over HTTP: its state, *Làm hộ tôi*, the minutes and its chats."""

import asyncio
import io
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from functools import partial
from random import SystemRandom

from sqlmodel import Session
from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import Route
from starlette.types import ASGIApp

from bot.demo.personas import Persona, load_persona_actor
from bot.demo.tour.autoplay import STEP_SECONDS, Helper
from bot.demo.tour.background import play_background
from bot.demo.tour.installation import Installation, run_tour_installation
from bot.demo.tour.people import NoWayOnError
from bot.demo.tour.progress import TourStep
from bot.playground.bot_api.params import Json
from bot.playground.errors import PlaygroundError
from bot.playground.page_api.json_responses import respond_with_json
from bot.playground.page_api.other_channels import set_sign_in_cookies
from bot.playground.server import create_app
from bot.system.supervisor import supervise
from handlers.toolkit.route import url_of
from handlers.voting.conference.hall_codes import PATH as HALL_PATH
from models.voting.actions.conferences.hall_codes import make_code

PICTURE_SCALE = 1.6


@asynccontextmanager
async def open_tour(language: str, number: str) -> AsyncIterator[ASGIApp]:
    """Run a new tour during a block, and yield its application. `number` identifies it."""
    async with run_tour_installation(language) as installation:
        tour = Tour(installation, language, number)
        try:
            yield create_app(installation.world, tour.routes)
        finally:
            await tour.stop()


class Tour:
    """The routes that the tour adds to those of its playground."""

    def __init__(self, installation: Installation, language: str, number: str) -> None:
        self._installation = installation
        self._number = number
        self._helper = Helper(installation, language)
        self._background = supervise("tour", partial(play_background, installation))
        self._helping: asyncio.Task[None] | None = None
        self._leading: asyncio.Task[None] | None = None
        self._hands = asyncio.Lock()  # playing and leading use the same three screens
        self._failed: TourStep | None = None
        self._hall_codes: dict[int, str] = {}
        self.routes = [
            Route("/state", self._send_state),
            Route("/steps/{step}", self._start_step, methods=["POST"]),
            Route("/steps/{step}/screens", self._start_leading, methods=["POST"]),
            Route("/minutes.pdf", self._send_minutes),
            Route("/minutes.png", self._send_minutes_picture),
        ]

    async def stop(self) -> None:
        """End what runs in the background."""
        tasks = [task for task in (self._background, self._helping, self._leading) if task]
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)

    @property
    def _is_helping(self) -> bool:
        return self._helping is not None and not self._helping.done()

    async def _send_state(self, _request: Request) -> Response:
        """Describe the steps and the three people, and sign the browser in to their pages."""
        installation = self._installation
        helper = self._helper
        is_helping = self._is_helping  # first, so that a step which ends meanwhile is seen as done
        cluster = installation.cluster
        progress = await helper.read_progress()
        state = {
            "number": self._number,
            "done": [step for step in TourStep if step in progress.done],
            "acting": (helper.acting or "head") if is_helping else "",
            "failed": self._failed or "",
            "sentence": await helper.choose_sentence(progress.current or TourStep.MINUTES),
            "head": _describe(cluster.head, installation.head.port),
            "zalo": _describe(cluster.in_zalo, installation.zalo.port),
            "telegram": _describe(cluster.in_telegram),
            "links": installation.world.page_address,
            "start": url_of(helper.choose_head_route(progress)),
            "path": helper.head.path,
            "moves": helper.head.moves,
            "hall": HALL_PATH,
            "meeting": progress.meeting_id,
        }
        response = respond_with_json(state)
        set_sign_in_cookies(response, installation.world.windows)
        if progress.meeting_id:  # as if the code had been typed at the hall's computer
            name, _ = installation.head.cookie
            code = await self._obtain_hall_code(progress.meeting_id)
            response.set_cookie(f"{name}-hall", code, httponly=True, samesite="lax")
        return response

    async def _obtain_hall_code(self, meeting_id: int) -> str:
        """Return the code of a meeting's hall screen, which the head makes at first use."""
        installation = self._installation

        def make_as_head(session: Session) -> str:
            now = installation.clock()
            head = load_persona_actor(session, installation.cluster.head, now)
            return make_code(session, head, meeting_id, now, SystemRandom())

        if meeting_id not in self._hall_codes:
            self._hall_codes[meeting_id] = await installation.app.database.run(make_as_head)
        return self._hall_codes[meeting_id]

    async def _start_step(self, request: Request) -> Response:
        """Begin to play a step. While one is being played, a further request changes nothing."""
        step = _read_step(request)
        if not self._is_helping:
            self._failed = None
            self._helping = asyncio.create_task(self._attempt(self._helper.play, step))
        return respond_with_json({"ok": True}, 202)

    async def _start_leading(self, request: Request) -> Response:
        """Begin to bring up a step's screens, unless that is under way."""
        step = _read_step(request)
        if self._leading is None or self._leading.done():
            self._failed = None
            self._leading = asyncio.create_task(self._attempt(self._helper.lead_to, step))
        return respond_with_json({"ok": True}, 202)

    async def _attempt(self, work: Callable[[TourStep], Awaitable[None]], step: TourStep) -> None:
        try:
            async with self._hands, asyncio.timeout(STEP_SECONDS):
                await work(step)
        except NoWayOnError, PlaygroundError, TimeoutError:
            self._failed = step

    async def _load_minutes(self) -> bytes:
        key = (await self._helper.read_progress()).minutes
        installation = self._installation
        content = key and installation.pages.channel.out.get(key, installation.app.clock())
        if not content:
            raise PlaygroundError(404, "There are no minutes.")
        return content

    async def _send_minutes(self, _: Request) -> Response:
        return Response(await self._load_minutes(), media_type="application/pdf")

    async def _send_minutes_picture(self, _: Request) -> Response:
        return Response(_render_pages(await self._load_minutes()), media_type="image/png")


def _read_step(request: Request) -> TourStep:
    if request.path_params["step"] not in set(TourStep):
        raise PlaygroundError(404, "There is no such step.")
    return TourStep(request.path_params["step"])


def _describe(persona: Persona, port: int = 0) -> Json:
    _, unit, _ = persona.seat.key
    return {"id": persona.user_id, "name": persona.seat.speaker.name, "unit": unit, "port": port}


def _render_pages(pdf: bytes) -> bytes:
    """Return a PDF's pages below each other as a PNG, since phones show no PDF within a page."""
    import pypdfium2  # only the last step needs them
    from PIL import Image

    with pypdfium2.PdfDocument(pdf) as document:
        pages = [page.render(scale=PICTURE_SCALE).to_pil() for page in document]
        width, height = pages[0].size
        picture = Image.new("RGB", (width, height * len(pages)))
        content = io.BytesIO()
        for number, page in enumerate(pages):
            picture.paste(page, (0, height * number))
    picture.save(content, "PNG", compress_level=1)
    return content.getvalue()
