"""Python takes media types from Windows' registry, where other programs leave wrong ones."""

import mimetypes

import httpx

from bot.playground.server import create_app
from bot.playground.telegram.state import World


async def test_the_demo_serves_its_scripts_as_javascript_whatever_the_system_says(monkeypatch):
    mimetypes.init()
    monkeypatch.setitem(mimetypes.types_map, ".js", "text/plain")
    assert mimetypes.guess_type("app.js")[0] == "text/plain"

    async with httpx.AsyncClient(
        transport=httpx.ASGITransport(create_app(World(), first_routes=()))
    ) as client:
        response = await client.get("http://127.0.0.1/page/app.js")

    assert response.headers["Content-Type"].startswith("text/javascript")
