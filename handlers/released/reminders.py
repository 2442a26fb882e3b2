"""What `handlers.reminders` offered to scripts, and no longer uses itself."""

from datetime import datetime

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.reminders.duty_view import Names, find_duty_route, lay_out_duty
from handlers.route import url_of
from models.shared.duties import Duty


def format_duty(duty: Duty, names: Names, now: datetime, t: Translator) -> Markup:
    """Format a duty's card as text."""
    return lay_out_duty(duty, names, now, t).to_text()


def link_to_duty(duty: Duty, page: str) -> str:
    """Return the address that opens a duty on the page; empty where there is no page."""
    return page and page.rstrip("/") + url_of(find_duty_route(duty))
