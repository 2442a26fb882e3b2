"""Worksheets over HTTP: the page, its changes, a row's detail, and what is saved.

Writes bypass the inbox; `Grid.save_all` makes a repeated request harmless. Several cells are one
transaction, which is repeated without the refused cells, so that the rest is saved.
"""

import asyncio
from collections.abc import Awaitable, Callable, Collection, Mapping, Sequence
from dataclasses import asdict, replace
from datetime import UTC, datetime, timedelta
from functools import partial

from starlette.datastructures import UploadFile
from starlette.exceptions import HTTPException
from starlette.requests import Request
from starlette.responses import JSONResponse, RedirectResponse, Response
from starlette.routing import Route

from bot.database import Database
from bot.files.inspection import inspect_upload
from bot.files.store import Store
from bot.files.worker_pool import Workers
from bot.page.channel import PageChannel
from bot.page.errors import SignedOutError
from bot.page.file_previews import Previews
from bot.page.forms import SMALL_FORM, make_drawn_mark, open_form, read_drawn_mark
from bot.page.read_only_requests import PageReader
from bot.page.screens import name_person
from bot.page.signing_in.visitor_cookies import Visits, respond_with_html
from bot.page.templating import render_template
from bot.page.worksheets.grid_form import read_edits, read_paste
from bot.page.worksheets.grid_transactions import (
    RowsNotSavedError,
    WorksheetSnapshot,
    attach_file,
    explain_fault,
    find_kind,
    open_grid,
    take_snapshot,
    try_paste,
)
from bot.page.worksheets.grid_updates import GridNews, GridState, save_and_watch
from bot.sending.channel import LARGEST_FILE
from bot.turns.lost_requests import LostTimes
from handlers.home.main_menu import SCORING
from handlers.toolkit.grid import Edit, NotSavedError, Row
from handlers.toolkit.i18n import Translator
from handlers.toolkit.route import url_of
from handlers.toolkit.turn import Turn, Upload
from models.people.refusals import PageFromLostTime
from models.shared.refusals import FileNotExpected, FileTooLarge, Refusal

MAX_FIELDS = 20_000
MAX_BODY = LARGEST_FILE + 2**16
FILES_AT_ONCE = 2
RESTORE_WARNING_LASTS = timedelta(days=3)
Faults = Mapping[str, NotSavedError]
Marks = Mapping[str, object]
"""A form's hidden fields: whose it is, and when it was drawn."""


class Grids:
    """The routes below `/bang/`, and the previews that they show."""

    def __init__(
        self,
        database: Database,
        reader: PageReader,
        store: Store,
        visits: Visits,
        page: PageChannel,
        send_text: Callable[[Request, str, str], Awaitable[str]],
    ) -> None:
        self._send_text = send_text
        self._database = database
        self._reader = reader
        self._store = store
        self._visits = visits
        self._previews = Previews(reader, store)
        self._news = GridNews(reader, visits, page)
        self._lost_times = LostTimes()
        self._workers = Workers()
        self._slots = asyncio.Semaphore(FILES_AT_ONCE)

    def list_routes(self) -> list[Route]:
        """Return the routes."""
        return [
            Route("/bang/{route}", self.show),
            Route("/bang/{route}", self.save, methods=["POST"]),
            Route("/bang/{route}/chep", self.paste, methods=["POST"]),
            Route("/bang/{route}/moi", self.list_stamps),
            Route("/bang/{route}/dong", self.show_rows),
            Route("/bang/{route}/muc/{key}", self.show_detail),
            Route("/bang/{route}/muc/{key}", self.attach, methods=["POST"]),
            *self._previews.list_routes(),
        ]

    async def show(self, request: Request) -> Response:
        """Send the whole page."""
        response = await self._render_page(request, request.path_params["route"], [], {})
        self._visits.renew(request, response)
        return response

    async def list_stamps(self, request: Request) -> Response:
        """Send a stamp for each row, or nothing if the browser shows the present revision.

        A page that was drawn before a restore is refused, upon which it reloads itself.
        """
        lost = await self._lost_times.find_last(self._database)
        is_older = 0 < read_drawn_mark(request.query_params) < lost.stop
        # With the clock set back, a reloaded page would be older too, and reload for ever.
        if is_older and lost.stop <= self._reader.clock().timestamp():
            raise PageFromLostTime
        return await self._news.answer(request)

    async def show_rows(self, request: Request) -> Response:
        """Send the summary and the rows that are asked for."""
        keys = set(request.query_params.get("keys", "").split(","))
        snapshot, turn = await self._read(request, request.path_params["route"], keys)
        return _send_patch([snapshot], {}, turn.t)

    async def show_detail(self, request: Request) -> Response:
        """Send a row's detail panel; without scripts, as a page of its own."""
        route = request.path_params["route"]
        key = request.path_params["key"]
        detail, turn = await self._reader.read(
            request, lambda turn: (open_grid(turn, route).read_detail(key), turn)
        )
        files = [
            (attachment, await self._previews.count_pages(attachment))
            for attachment in detail.attachments
        ]
        template = "grid/detail.html" if _is_script(request) else "grid/detail_page.html"
        values = {"detail": detail, "files": files, **_describe_frame(turn, route)}
        return respond_with_html(render_template(template, turn.t, **values))

    async def paste(self, request: Request) -> Response:
        """Answer a pasted text with the `fields` that it fills, its preview's `url`, or `why` not.

        Nothing is saved: the script posts the fields as if they had been typed.
        """
        route = request.path_params["route"]
        turn = await self._admit(request)
        async with open_form(request, max_fields=10, max_bytes=MAX_BODY) as form:
            paste = read_paste(form)
            marks = _read_marks(form)

        def fit(turn: Turn) -> tuple[dict[str, str], str]:
            self._check_marks(turn, marks)
            return try_paste(turn, route, paste)

        fields, why = await self._reader.read(request, fit)
        if fields:
            return JSONResponse({"fields": fields})
        try:
            screen, text = await self._reader.read(
                request, lambda turn: open_grid(turn, route).hand_over_paste(paste)
            )
        except (NotSavedError, Refusal) as fault:
            return JSONResponse({"why": why or explain_fault(fault, turn.t).why})
        return JSONResponse({"url": await self._send_text(request, screen, text)})

    async def save(self, request: Request) -> Response:
        """Save the changed rows of a form. Those that fail come back with their reasons.

        Without scripts the summary's buttons submit the form too, and `next` says which one did.
        """
        route = request.path_params["route"]
        if _read_length(request) > SMALL_FORM:
            await self._admit(request)
        async with open_form(request, max_fields=MAX_FIELDS, max_bytes=MAX_BODY) as form:
            edits = read_edits(form)
            pressed = str(form.get("next"))
            marks = _read_marks(form)
        if len(edits) > 1 and len(edits) > await self._count_rows(request, route):
            raise HTTPException(413)
        saved, refused, t = await self._save_edits(request, edits, marks)
        route = saved[-1].route if saved else route
        if refused or t is None:
            snapshot, turn = await self._read(request, route, refused)
            saved = [*saved, snapshot]
            t = turn.t
        faults = {key: explain_fault(fault, t) for key, fault in refused.items()}
        if faults and not _is_script(request):
            return await self._render_page(request, route, edits, faults)
        if _is_script(request):
            return _send_patch(saved, faults, t)
        links = {str(n): url_of(link.to) for n, link in enumerate(saved[-1].summary.links)}
        return RedirectResponse(links.get(pressed, f"/bang/{saved[-1].route}?saved"), 303)

    async def _save_edits(
        self, request: Request, edits: Sequence[Edit], marks: Marks
    ) -> tuple[list[WorksheetSnapshot], dict[str, NotSavedError | Refusal], Translator | None]:
        """Return the saved rows, the others' faults, and the language if anything was saved."""

        def write(
            turn: Turn, route: str, batch: Sequence[Edit]
        ) -> tuple[WorksheetSnapshot, GridState | None, Translator]:
            self._check_marks(turn, marks)
            return *save_and_watch(turn, route, batch), turn.t

        route = request.path_params["route"]
        t = None
        saved: list[WorksheetSnapshot] = []
        refused: dict[str, NotSavedError | Refusal] = {}
        while batch := edits[: find_kind(route).rows_at_once]:
            try:
                work = partial(write, route=route, batch=batch)
                snapshot, state, t = await self._reader.run(request, work)
            except RowsNotSavedError as error:
                refused |= error.faults
                edits = [edit for edit in edits if edit.key not in refused]
            else:
                ticket = self._news.issue_ticket(request, route, state) if state else ""
                saved.append(replace(snapshot, ticket=ticket))
                route = snapshot.route
                edits = edits[len(batch) :]
        return saved, refused, t

    async def attach(self, request: Request) -> Response:
        """Add a file to a row."""
        route = request.path_params["route"]
        key = request.path_params["key"]

        def read_row(turn: Turn, marks: Marks) -> Row:
            self._check_marks(turn, marks)
            return open_grid(turn, route).read_row(key)

        turn = await self._admit(request)
        async with open_form(request, max_fields=10, max_files=1, max_bytes=MAX_BODY) as form:
            row = await self._reader.read(request, partial(read_row, marks=_read_marks(form)))
            file = form.get("file")
            if not row.takes_files or not isinstance(file, UploadFile):
                raise FileNotExpected
            async with self._slots:
                upload = await asyncio.to_thread(self._keep, file.filename or "", await file.read())
        work = partial(attach_file, route=route, key=key, upload=upload)
        return _send_patch([await self._reader.run(request, work)], {}, turn.t)

    def _check_marks(self, turn: Turn, marks: Marks) -> None:
        """Refuse a form of somebody who has signed out since, or of a time that is lost."""
        if marks["person"] not in (None, name_person(turn.chat_id)):
            raise SignedOutError
        if self._lost_times.includes(turn.session, read_drawn_mark(marks)):
            raise PageFromLostTime

    def _keep(self, name: str, content: bytes) -> Upload:
        upload = self._workers.run(inspect_upload, name, content, "")
        self._store.put(upload.content)
        return upload

    async def _admit(self, request: Request) -> Turn:
        """Check the sender's right and the body's size before a large body is read."""
        route = request.path_params["route"]
        turn = await self._reader.read(request, lambda turn: open_grid(turn, route).turn)
        if _read_length(request) > MAX_BODY:
            raise FileTooLarge(LARGEST_FILE >> 20)
        return turn

    async def _count_rows(self, request: Request, route: str) -> int:
        return await self._reader.read(
            request, lambda turn: len(list(open_grid(turn, route).list_keys()))
        )

    async def _read(
        self, request: Request, route: str, keys: Collection[str] | None = None
    ) -> tuple[WorksheetSnapshot, Turn]:
        return await self._reader.read(
            request, lambda turn: (take_snapshot(open_grid(turn, route), route, keys), turn)
        )

    async def _render_page(
        self, request: Request, route: str, edits: Sequence[Edit], faults: Faults
    ) -> Response:
        grid, turn = await self._read(request, route)
        lost = await self._lost_times.find_last(self._database)
        typed = {edit.key: edit.values for edit in edits if edit.key in faults}
        editable = {row.key for row in grid.rows if row.cells}
        page = await asyncio.to_thread(
            render_template,
            "grid/page.html",
            turn.t,
            grid=grid,
            **_describe_frame(turn, route),
            news=await self._news.read(request, route),
            faults=faults,
            typed=typed,
            stranded=[
                value for key in typed if key not in editable for value in typed[key].values()
            ],
            is_saved="saved" in request.query_params,
            restore_warning=_warn_of_restore(lost, turn),
        )
        return respond_with_html(page, 422 if faults else 200)


def _is_script(request: Request) -> bool:
    return "x-fragment" in request.headers


def _read_length(request: Request) -> int:
    """Return the body's size; a body that does not state it counts as too large."""
    return int(request.headers.get("content-length") or MAX_BODY + 1)


def _read_marks(form: Mapping[str, object]) -> Marks:
    return {name: form.get(name) for name in ("person", "drawn")}


def _warn_of_restore(lost: range, turn: Turn) -> str:
    """Say for some days which entries a restore has lost: the cells just show older values."""
    since = datetime.fromtimestamp(lost.start, UTC)
    until = datetime.fromtimestamp(lost.stop, UTC)
    if turn.now > until + RESTORE_WARNING_LASTS:
        return ""
    return turn.t(
        "The data have been restored from a backup. Whatever was entered between %(since)s and "
        "%(until)s is lost, so please check this table.",
        since=turn.t.moment(since),
        until=turn.t.moment(until),
    )


def _describe_frame(turn: Turn, route: str) -> dict[str, object]:
    seat = turn.me.body or turn.seat
    return {
        "route": route,
        "person": name_person(turn.chat_id),
        **make_drawn_mark(turn.now),
        "cluster": seat.cluster_name,
        "unit": seat.unit_name,
        "section": SCORING,
        "url_of": url_of,
    }


def _describe_fault(fault: NotSavedError) -> dict[str, object]:
    offered = {"correction": asdict(fault.correction)} if fault.correction else {}
    return {"why": fault.why, "kind": fault.kind, **offered}


def _send_patch(snapshots: Sequence[WorksheetSnapshot], faults: Faults, t: Translator) -> Response:
    grid = replace(snapshots[-1], rows=[row for snapshot in snapshots for row in snapshot.rows])
    patch = {
        "url": f"/bang/{grid.route}",
        "html": render_template(
            "grid/patch.html", t, grid=grid, url_of=url_of, faults={}, typed={}
        ),
        "subtotals": grid.summary.subtotals,
        "revisions": [(snapshot.previous_revision, snapshot.revision) for snapshot in snapshots],
        "ticket": grid.ticket,
        "replaced": {
            name: old for snapshot in snapshots for name, old in snapshot.replaced.items()
        },
        "faults": {key: _describe_fault(fault) for key, fault in faults.items()},
    }
    return JSONResponse(patch, 422 if faults else 200)
