"""Shows stored screens with the page's own templates, styles and scripts, and measures them."""

import contextlib
import mimetypes
from io import BytesIO
from pathlib import Path

from PIL import Image, ImageDraw

from bot.page.assets import STATIC
from bot.page.rendering import chat_html
from bot.page.rendering.tab_view import View
from handlers.toolkit.i18n import translator
from tests.browser import open_browser
from tests.page.look_helpers import MEASURE
from tests.page.tour import PHONE

RULES = Path(__file__).with_name("rules.js")
ORIGIN = "http://127.0.0.1"
SHOW = """async (html) => {
  const { parse, show } = await import("/look/screen.js");
  show(parse(html), { replace: true });
  if (document.querySelector("#card .after-list")) return []; // its list is read first
  return document.querySelector("#card .primary") ? ["#card .primary"] : [];
}"""
LIST_BROKEN_RULES = "import('/rules.js').then((rules) => rules.listBrokenRules())"
COLUMNS, ROWS, CAPTION = 5, 2, 24


def render(sighting, *, fragment=True):
    view = View(
        screen=sighting.stored,
        route=sighting.route,
        hidden={"form": ""},
        cluster=sighting.cluster,
        unit=sighting.unit,
        asks=sighting.asks,
        has_encrypted_choice=sighting.is_secret,
    )
    return chat_html.render_tab(view, translator("vi"), fragment=fragment)


@contextlib.asynccontextmanager
async def open_page(first, size=PHONE):
    """Yield a page on which `show_sighting` can put any screen. It makes no request."""

    async def answer(route):
        name = route.request.url.rpartition("/")[2]
        path = RULES if name == RULES.name else STATIC / name
        if route.request.is_navigation_request():
            await route.fulfill(body=render(first, fragment=False), content_type="text/html")
        elif name != "page.js" and path.is_file():
            await route.fulfill(path=path, content_type=mimetypes.guess_type(name)[0])
        else:
            await route.abort()

    async with open_browser() as browser:
        context = await browser.new_context(viewport=size, locale="vi-VN", is_mobile=size == PHONE)
        await context.route("**/*", answer)
        page = await context.new_page()
        await page.goto(f"{ORIGIN}/#chat")
        yield page


async def find_faults(page, sighting):
    """Show a screen, and return what is wrong with it."""
    main_action = await page.evaluate(SHOW, render(sighting))
    return await page.evaluate(MEASURE, main_action) + await page.evaluate(LIST_BROKEN_RULES)


def save_contact_sheets(shots, folder):
    """Save (caption, PNG) pairs side by side, ten phones or four PCs to a sheet."""
    folder.mkdir(parents=True, exist_ok=True)
    pictures = [(caption, Image.open(BytesIO(content))) for caption, content in shots]
    width, height = (side + CAPTION for side in pictures[0][1].size)
    columns = COLUMNS if width < height else ROWS
    for start in range(0, len(pictures), columns * ROWS):
        sheet = Image.new("RGB", (columns * width, ROWS * height), "#c9d0da")
        for place, (caption, picture) in enumerate(pictures[start : start + columns * ROWS]):
            left, top = place % columns * width, place // columns * height
            ImageDraw.Draw(sheet).text((left + 4, top + 3), caption, "black", font_size=16)
            sheet.paste(picture, (left, top + CAPTION))
        sheet.save(folder / f"{start // (columns * ROWS):03}.png")
