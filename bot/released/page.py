"""What the page offered to scripts, and no longer uses."""

from markupsafe import Markup

from bot.config import Config
from bot.page.templating import render_template
from handlers.i18n import Translator

COUNCIL = "Hội đồng Thi đua - Khen thưởng"
"""The default council of a Vietnamese cluster."""


def zalo_reads(t: Translator) -> Markup:
    """Render the warning above a secret ballot that is shown inside Zalo's app."""
    return render_template("sign_in/zalo_warning.html", t)


def find_address(config: Config) -> str:
    """Return the public address; without one, that which opens on this machine."""
    return config.page_url
