"""Serves the Markdown guides and their pictures, to anybody, without a sign-in."""

import re
from dataclasses import dataclass
from functools import cache
from itertools import pairwise
from pathlib import Path
from typing import TYPE_CHECKING

from markupsafe import Markup
from starlette.exceptions import HTTPException
from starlette.requests import Request
from starlette.responses import FileResponse, Response

from bot.page.signing_in.visitor_cookies import respond_with_html
from bot.page.templating import render_template
from handlers.home.guide_passages import MANUAL
from handlers.toolkit.i18n import translator

if TYPE_CHECKING:
    from markdown_it.token import Token


@dataclass(frozen=True, slots=True)
class GuideSection:
    """A heading with the text and the picture below it."""

    title: str
    body: Markup

    @property
    def anchor(self) -> str:
        """The heading's id as GitHub makes it, so that a link works in both places."""
        return re.sub(r"[^\w -]", "", self.title.lower()).replace(" ", "-")


def serve_guide(request: Request) -> Response:
    """Answer with a guide, named without its `.md`, or with one of the pictures."""
    name = request.path_params["name"]
    files = {path.name: path for path in MANUAL.iterdir()}
    if f"{name}.md" in files:
        return respond_with_html(_render_guide(files[f"{name}.md"]))
    if name in files and name.endswith(".png"):
        return FileResponse(files[name], headers={"Cache-Control": "max-age=3600"})
    raise HTTPException(404)


@cache
def _render_guide(path: Path) -> Markup:
    from markdown_it import MarkdownIt  # late, to keep start-up short

    parser = MarkdownIt("commonmark", {"html": False}).enable("table")
    tokens = parser.parse(path.read_text("utf-8"))
    for block, inline in pairwise(tokens):
        for child in inline.children or ():
            _adapt_to_page(child, block)

    starts = [index for index, token in enumerate(tokens) if token.type == "heading_open"]
    sections = []
    for start, end in pairwise([*starts, len(tokens)]):
        _, title, _, *body = tokens[start:end]
        text = Markup(parser.renderer.render(body, parser.options, {}))  # noqa: S704 - our own file
        sections.append(GuideSection(title.content, text))
    return render_template("guide.html", translator("vi"), intro=sections[0], tasks=sections[1:])


def _adapt_to_page(token: Token, block: Token) -> None:
    """Point a link at a guide's address instead of its file; make a picture load lazily."""
    from PIL import Image  # late, to keep start-up short

    if token.type == "link_open":
        token.attrSet("href", re.sub(r"^([\w-]+)\.md", r"\1", str(token.attrs["href"])))
    elif token.type == "image":
        with Image.open(MANUAL / str(token.attrs["src"])) as picture:
            token.attrs.update(loading="lazy", width=picture.width, height=picture.height)
        block.attrSet("class", "picture")
