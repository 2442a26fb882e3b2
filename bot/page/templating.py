"""The Jinja2 environment in which all of the page's HTML is rendered."""

from pathlib import Path

import segno
from jinja2 import Environment, FileSystemLoader, StrictUndefined
from markupsafe import Markup

from bot.page.assets import asset_url
from handlers.home.main_menu import SECTIONS
from handlers.i18n import Translator

TEMPLATES = Path(__file__).with_name("templates")
ENVIRONMENT = Environment(
    loader=FileSystemLoader(TEMPLATES),
    autoescape=True,
    undefined=StrictUndefined,
    trim_blocks=True,
    lstrip_blocks=True,
    auto_reload=False,
)
ENVIRONMENT.globals.update(asset_url=asset_url, sections=SECTIONS)


def render_template(template: str, t: Translator, /, **values: object) -> Markup:
    """Render a template in the reader's language."""
    return Markup(ENVIRONMENT.get_template(template).render(values, t=t))  # noqa: S704 - autoescaped


def draw_qr_code(link: str) -> Markup:
    """Draw a link as a QR code in inline SVG."""
    qr = segno.make_qr(link, error="m")
    return Markup(qr.svg_inline(light="white", omitsize=True))  # noqa: S704 - only paths
