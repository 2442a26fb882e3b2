"""Serves the files that the bot has sent to a page."""

import asyncio
from datetime import timedelta
from pathlib import PurePath
from urllib.parse import quote

from starlette.requests import Request
from starlette.responses import Response

from bot.page.channel import Shelf
from bot.page.errors import ExpiredFileError
from bot.page.signing_in.visitor_cookies import Visits
from bot.timing.clock import Clock

WITHOUT_COOKIE = timedelta(hours=1)
"""How long the key alone is enough: a phone's downloader often lacks the browser's cookie."""
_OFFICE = "application/vnd.openxmlformats-officedocument"
_BY_CONTENT = {b"\x89PNG": "image/png", b"\xff\xd8\xff": "image/jpeg", b"%PDF": "application/pdf"}
_BY_SUFFIX = {
    ".csv": "text/csv",
    ".doc": "application/msword",
    ".docx": f"{_OFFICE}.wordprocessingml.document",
    ".ics": "text/calendar",
    ".json": "application/json",
    ".txt": "text/plain",
    ".webp": "image/webp",
    ".xls": "application/vnd.ms-excel",
    ".xlsx": f"{_OFFICE}.spreadsheetml.sheet",
    ".zip": "application/zip",
}
"""Only types that a browser does not execute, since the file name comes from the URL."""


async def serve_download(request: Request, shelf: Shelf, visits: Visits, clock: Clock) -> Response:
    """Answer with the file that has this unguessable key."""
    key = request.path_params["key"]
    name = request.path_params["name"]
    within = None if await visits.find_chat(request) else WITHOUT_COOKIE
    content = await asyncio.to_thread(shelf.get, key, clock(), within)
    if content is None:
        raise ExpiredFileError
    named = _BY_SUFFIX.get(PurePath(name).suffix.lower(), "application/octet-stream")
    kind = next((kind for start, kind in _BY_CONTENT.items() if content.startswith(start)), named)
    headers = {"Content-Disposition": f"attachment; filename*=UTF-8''{quote(name, safe='')}"}
    if kind.startswith("image/"):  # shown with its message whenever that is drawn
        headers["Cache-Control"] = "private, max-age=3600"
    return Response(content, media_type=kind, headers=headers)
