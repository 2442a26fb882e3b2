"""The Jinja2 environment in which all of the page's HTML is rendered."""

from collections.abc import Hashable, MutableMapping
from functools import cache
from pathlib import Path
from typing import Any

import segno
from jinja2 import Environment, FileSystemLoader, StrictUndefined
from markupsafe import Markup

from bot.page.assets import make_asset_url
from handlers.home.main_menu import SECTIONS
from handlers.toolkit.i18n import Translator

TEMPLATES = Path(__file__).with_name("templates")


class _Environment(Environment):
    def make_globals(self, d: MutableMapping[str, Any] | None) -> MutableMapping[str, Any]:
        """Give a template a copy of the globals; the usual ChainMap slows each of its imports."""
        return {**self.globals, **(d or {})}


ENVIRONMENT = _Environment(
    loader=FileSystemLoader(TEMPLATES),
    autoescape=True,
    undefined=StrictUndefined,
    trim_blocks=True,
    lstrip_blocks=True,
    auto_reload=False,
)


def render_template(template: str, t: Translator, /, **values: object) -> Markup:
    """Render a template in the reader's language."""
    return Markup(ENVIRONMENT.get_template(template).render(values, t=t))  # noqa: S704 - autoescaped


@cache
def _render_constant(template: str, t: Translator, /, **values: Hashable) -> Markup:
    """Render once a part of every page that is the same for all readers of a language."""
    return render_template(template, t, **values)


ENVIRONMENT.globals.update(
    asset_url=make_asset_url, sections=SECTIONS, render_constant=_render_constant
)


def draw_qr_code(link: str) -> Markup:
    """Draw a link as a QR code in inline SVG."""
    qr = segno.make_qr(link, error="m")
    return Markup(qr.svg_inline(light="white", omitsize=True))  # noqa: S704 - only paths
