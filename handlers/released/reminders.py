"""What `handlers.reminders` offered to scripts, and no longer uses itself."""

from datetime import datetime

from markupsafe import Markup

from handlers.i18n import Translator
from handlers.reminders.duty_view import Names, lay_out_duty
from models.shared.duties import Duty


def format_duty(duty: Duty, names: Names, now: datetime, t: Translator) -> Markup:
    """Format a duty's card as text."""
    return lay_out_duty(duty, names, now, t).to_text()
