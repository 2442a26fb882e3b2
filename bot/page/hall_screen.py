"""The hall screen: a meeting for the projector, opened by a code that can do nothing else."""

import asyncio
from collections.abc import Awaitable, Callable
from functools import partial
from http import HTTPStatus

from sqlmodel import Session
from starlette.requests import Request
from starlette.responses import RedirectResponse, Response
from starlette.routing import Route

from bot.database import Database
from bot.page.forms import open_form
from bot.page.long_polling import Changes
from bot.page.signing_in.destination import Arrival
from bot.page.signing_in.rate_limit import WrongTries
from bot.page.signing_in.sign_in_view import render_missing_cookie_page
from bot.page.signing_in.visitor_cookies import Visits, get_client_address, respond_with_html
from bot.page.templating import render_template
from bot.timing.clock import Clock
from handlers.toolkit.i18n import load_cluster_translator
from handlers.voting.conference.hall_codes import PATH
from handlers.voting.conference.hall_slides import list_agenda, render_hall_slide
from models.shared.topic_versions import count_changes
from models.voting.queries.conferences.conference import load_conference
from models.voting.queries.conferences.hall_screen import find_meeting, list_topics

HEARTBEAT_SECONDS = 10.0
"""The longest time between two redraws; `hall.js` takes a longer silence for a lost connection."""
_TYPED_AT_MOST = 100


class Hall:
    """The routes of the hall screen. They keep nothing between two requests."""

    def __init__(
        self,
        database: Database,
        changes: Changes,
        clock: Clock,
        sleep: Callable[[float], Awaitable[None]],
    ) -> None:
        self._database = database
        self._changes = changes
        self._clock = clock
        self._visits = Visits(database, clock)
        self._tries = WrongTries(database, clock, sleep)

    def list_routes(self) -> list[Route]:
        """Return the routes of the hall screen."""
        return [
            Route(PATH, self.show),
            Route(PATH, self.enter, methods=["POST"]),
            Route(f"{PATH}/moi", self.serve_news),
        ]

    async def show(self, request: Request) -> Response:
        """Answer with the screen, or ask for its code."""
        code = self._visits.get_hall_code(request)
        page = await self._database.run(partial(self._render, code=code, template="hall/page.html"))
        return respond_with_html(page) if page else self._ask(request, is_wrong=bool(code))

    async def enter(self, request: Request) -> Response:
        """Check a posted hall code, and store it in a cookie if it is valid."""
        async with open_form(request, max_fields=1) as form:
            typed = str(form.get("code", ""))[:_TYPED_AT_MOST]
        code = "".join(
            character for character in typed if character.isascii() and character.isalnum()
        )
        if await self._database.run(partial(self._find_topics, code=code)) is None:
            waited = await self._tries.count_wrong_try(get_client_address(request))
            return self._ask(request, is_wrong=True, typed=typed, status=422 if waited else 429)
        if self._visits.is_insecure(request):
            return respond_with_html(
                render_missing_cookie_page(
                    self._visits.choose_translator(request), Arrival(), insecure=True
                )
            )
        response = RedirectResponse(PATH, 303)
        self._visits.hand_hall_code(request, response, code)
        return response

    async def serve_news(self, request: Request) -> Response:
        """Answer with the screen's content once it may have changed, or at the next heartbeat."""
        code = self._visits.get_hall_code(request)
        seen = request.query_params.get("seen", "")
        now = asyncio.get_running_loop().time
        headers = {}
        topics = await self._database.run(partial(self._find_topics, code=code))
        if topics and seen.isdecimal() and len(seen) < _TYPED_AT_MOST:
            until = now() + HEARTBEAT_SECONDS
            changed = await self._changes.wait(topics, int(seen), request, HEARTBEAT_SECONDS)
            if not changed and now() < until - 1:  # displaced by another tab, or shutting down
                headers["Retry-After"] = "1"
        part = await self._database.run(
            partial(self._render, code=code, template="hall/screen.html")
        )
        response = respond_with_html(part, HTTPStatus.OK if part else HTTPStatus.UNAUTHORIZED)
        response.headers.update(headers)
        return response

    def _ask(
        self, request: Request, *, is_wrong: bool, typed: str = "", status: int = 200
    ) -> Response:
        t = self._visits.choose_translator(request)
        error = t("This code is wrong, expired or revoked.") if is_wrong else ""
        return respond_with_html(
            render_template("hall/entry.html", t, path=PATH, error=error, typed=typed), status
        )

    def _find_topics(self, session: Session, code: str) -> set[str] | None:
        meeting = find_meeting(session, code, self._clock())
        return list_topics(meeting) if meeting else None

    def _render(self, session: Session, code: str, template: str) -> str:
        """Render the screen that a code opens; empty if it opens none."""
        now = self._clock()
        meeting = find_meeting(session, code, now)
        if meeting is None:
            return ""
        # Counted first: a change that comes while drawing is then fetched once more, never missed.
        seen = count_changes(session, list_topics(meeting))
        conference = load_conference(session, meeting, now)
        t = load_cluster_translator(conference.cluster)
        slide = render_hall_slide(session, conference, now, t)
        return render_template(
            template,
            t,
            path=PATH,
            seen=seen,
            now=now.isoformat(),
            heading=f"{conference.cluster.name} · {meeting.title}",
            quorum=conference.quorum,
            agenda=list_agenda(conference, t, slide.step),
            slide=slide,
        )
