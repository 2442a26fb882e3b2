"""One request to an administrator's page: who it is, what the form holds, and how to answer."""

import secrets
from collections.abc import Awaitable, Callable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from functools import partial
from urllib.parse import quote

from sqlmodel import Session, select
from starlette.requests import Request
from starlette.responses import RedirectResponse, Response
from starlette.routing import Route

from bot.admin.links import ROOT, SIGN_IN
from bot.config import Config
from bot.database import Database
from bot.files.store import Store
from bot.page.forms import make_drawn_mark, read_form
from bot.page.signing_in.language_choice import remember_language
from bot.page.signing_in.visitor_cookies import Visits, respond_with_html
from bot.page.templating import render_template
from bot.timing.clock import Clock
from bot.turns.lost_requests import LostTimes
from handlers.toolkit.i18n import Translator
from models.admin.actions.sign_in import find_role
from models.admin.refusals import AdministratorsOnly
from models.admin.tables import AdminRole
from models.people.refusals import LostByRestore
from models.people.tables import Cluster
from models.shared.refusals import Refusal
from models.voting.actions.corrections.comparison import keep_decisions

REFUSED = 422


class AdminVisits(Visits):
    """Administrators' sign-ins. Their cookie is separate, so a member's sign-in grants nothing."""

    def _name_cookie(self, request: Request) -> tuple[str, bool]:
        name, secure = super()._name_cookie(request)
        return f"{name}-admin", secure


@dataclass(frozen=True, slots=True)
class Services:
    """What the pages depend on. `bot_name` returns the Telegram bot's username, if known."""

    config: Config
    database: Database
    store: Store
    clock: Clock
    visits: AdminVisits
    bot_name: Callable[[], str]
    notifier_contacts: Mapping[str, str]
    lost_times: LostTimes = field(default_factory=LostTimes)


@dataclass(slots=True)
class Visit:
    """A request to an admin page. `typed` holds the form, `error` the message of a refusal."""

    request: Request
    services: Services
    role: AdminRole | None
    now: datetime
    t: Translator
    typed: Mapping[str, str] = field(default_factory=dict, repr=False)
    files: Sequence[tuple[str, bytes]] = field(default=(), repr=False)
    error: str = ""

    def get(self, name: str) -> str:
        """Return a field of the form; empty if it was not sent."""
        return self.typed.get(name, "")

    def load_config(self) -> Config:
        """Return the settings as they are stored now, even before the server has taken them up."""
        return self.services.config.with_stored()

    async def run[T](self, work: Callable[[Session], T], cluster_code: str = "") -> T:
        """Run work in one transaction. It must leave alone what a cluster's units have decided.

        That cluster is the one of `cluster_code`, or else of the URL.
        """
        code = cluster_code or self.request.path_params.get("code")

        def compare(session: Session) -> T:
            cluster_ids = session.exec(select(Cluster.id).filter_by(code=code)).all()
            return keep_decisions(session, None, cluster_ids, self.now, partial(work, session))

        is_writing = code and self.request.method == "POST"
        return await self.services.database.run(compare if is_writing else work)

    def render_page(self, template: str, /, **values: object) -> Response:
        """Answer with one of the templates in `admin/`."""
        common = {
            "root": ROOT,
            "role": self.role,
            "now": self.now,
            "path": self.request.url.path,
            "switch_to": self._link_in_language,
            "typed": self.typed,
            "error": self.error,
            "form_id": secrets.token_hex(16),
            **make_drawn_mark(self.now),
        }
        text = render_template(f"admin/{template}.html", self.t, **common | values)
        return respond_with_html(text, REFUSED if self.error else 200)

    def _link_in_language(self, language: str) -> str:
        return f"?{self.request.url.include_query_params(lang=language).query}"


Handler = Callable[[Visit], Awaitable[Response]]


def redirect_to(path: str = "") -> Response:
    """Redirect to another of the administrator's pages."""
    return RedirectResponse(ROOT + path, 303)


def respond_with_file(name: str, content: bytes) -> Response:
    """Answer with a file to be saved."""
    headers = {"Content-Disposition": f"attachment; filename*=UTF-8''{quote(name, safe='')}"}
    return Response(content, media_type="application/octet-stream", headers=headers)


@dataclass(frozen=True, slots=True)
class AdminPage:
    """A route: `act` handles a POST; `show` answers a GET, and a POST that `act` refused.

    `needs` is the least role that may open it; None for the sign-in page alone. `fallback` is
    shown, with the reason, when `show` refuses.
    """

    path: str
    show: Handler
    act: Handler | None = None
    needs: AdminRole | None = AdminRole.DESK
    fallback: Handler | None = None

    def to_route(self, services: Services) -> Route:
        """Return the route, which checks the sign-in before it reads a form."""
        methods = ["GET", "POST"] if self.act else ["GET"]
        return Route(ROOT + self.path, partial(self._answer, services), methods=methods)

    async def _answer(self, services: Services, request: Request) -> Response:
        now = services.clock()
        token = services.visits.read_token(request)
        role = await services.database.run(partial(find_role, token=token, now=now))
        if self.needs and role is None:
            return redirect_to(SIGN_IN)
        if self.needs is AdminRole.ADMIN and role is not AdminRole.ADMIN:
            raise AdministratorsOnly
        visit = Visit(request, services, role, now, services.visits.choose_translator(request))
        if self.act is None or request.method != "POST":
            response = await self._show(visit)
            if role:
                services.visits.renew(request, response)
            remember_language(request, response)
            return response
        posted = await read_form(request, small=role is None)
        visit.typed = posted.filled
        visit.files = posted.files
        try:
            if excess := posted.find_excess():
                raise excess
            is_lost = partial(services.lost_times.includes, second=posted.drawn_at)
            if await services.database.run(is_lost):
                raise LostByRestore
            return await self.act(visit)
        except Refusal as refusal:
            visit.error = refusal.describe(visit.t)
        return await self._show(visit)

    async def _show(self, visit: Visit) -> Response:
        try:
            return await self.show(visit)
        except Refusal as refusal:
            visit.error = refusal.describe(visit.t)
            return await self.fallback(visit) if self.fallback else visit.render_page("refused")
