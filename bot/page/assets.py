"""Styles, scripts and icons, at addresses that change whenever one of them does."""

import hashlib
from functools import cache
from pathlib import Path

from starlette.exceptions import HTTPException
from starlette.requests import Request
from starlette.responses import Response

STATIC = Path(__file__).with_name("static")
GROUND = Path(__file__).parent.parent / "playground" / "page" / "ground.css"
_TYPES = {
    ".css": "text/css",
    ".html": "text/html",
    ".js": "text/javascript",
    ".png": "image/png",
    ".svg": "image/svg+xml",
    ".webmanifest": "application/manifest+json",
}


@cache
def _read_assets() -> dict[str, bytes]:
    paths = [GROUND, *sorted(STATIC.iterdir())]
    return {path.name: path.read_bytes() for path in paths if path.suffix in _TYPES}


@cache
def _hash_assets() -> str:
    """Hash all assets together, so that scripts can import each other by relative paths."""
    return hashlib.sha256(b"\0".join(_read_assets().values())).hexdigest()[:12]


def make_asset_url(name: str) -> str:
    """Return the address under which browsers may keep a file for good."""
    return f"/look/{_hash_assets()}/{name}"


async def serve_asset(request: Request) -> Response:
    """Answer with a file; it is cached for long only under the present hash."""
    name = request.path_params["name"]
    content = _read_assets().get(name)
    if content is None:
        raise HTTPException(404)
    is_current = request.path_params.get("hash") == _hash_assets()
    headers = {
        "Cache-Control": "max-age=31536000, immutable" if is_current else "max-age=3600",
        "Service-Worker-Allowed": "/",  # `offline.js` answers for the whole site
    }
    return Response(content, media_type=_TYPES[Path(name).suffix], headers=headers)
