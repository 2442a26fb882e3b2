"""Serve pictures of stored files to those who may see the files."""

import asyncio
import re
from collections.abc import Callable

from starlette.exceptions import HTTPException
from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import Route

from bot.files.previews import count_pages, render_page_preview
from bot.files.store import Store
from bot.files.worker_pool import WorkerError, Workers
from bot.page.read_only_requests import PageReader
from handlers.toolkit.layout import Attachment
from models.scoring.queries.sheets.stored_files import may_see_file
from models.shared.refusals import Refusal

SMALL_SIDE = 320
LARGE_SIDE = 1800
AT_ONCE = 2
CACHED = {"Cache-Control": "private, max-age=86400, immutable", "Vary": "Cookie"}
"""The address names the content. `Vary` keeps it from the next person at the same browser."""


class Previews:
    """`/xem/<hash>`, with `co=nho` for a thumbnail and `trang=2` for a later page."""

    def __init__(self, reader: PageReader, store: Store) -> None:
        self._reader = reader
        self._store = store
        self._workers = Workers()
        self._slots = asyncio.Semaphore(AT_ONCE)

    def list_routes(self) -> list[Route]:
        """Return the route of the pictures."""
        return [Route("/xem/{sha256}", self.show)]

    async def show(self, request: Request) -> Response:
        """Send a picture. A file that is closed to the reader looks like one that is not there."""
        sha256 = request.path_params["sha256"]
        page = request.query_params.get("trang", "1")
        side = SMALL_SIDE if request.query_params.get("co") == "nho" else LARGE_SIDE
        if not re.fullmatch("[0-9a-f]{64}", sha256) or not re.fullmatch("[1-9][0-9]{0,3}", page):
            raise HTTPException(404)
        is_open = await self._reader.run(
            request, lambda turn: may_see_file(turn.session, turn.me, sha256, turn.now)
        )
        jpeg = await self._run(render_page_preview, sha256, int(page), side) if is_open else None
        if jpeg is None:
            raise HTTPException(404)
        return Response(jpeg, media_type="image/jpeg", headers=CACHED)

    async def count_pages(self, file: Attachment) -> int:
        """Return how many pictures there are of a file. The caller has checked the right."""
        if file.kind == "pdf":
            return await self._run(count_pages, file.stored) or 0
        return int(file.kind == "picture")

    async def _run[Result, *Args](
        self, job: Callable[[bytes, *Args], Result], sha256: str, *args: *Args
    ) -> Result | None:
        def run() -> Result:
            return self._workers.run(job, self._store.get(sha256), *args)

        try:
            async with self._slots:
                return await asyncio.to_thread(run)
        except Refusal, WorkerError:
            return None
