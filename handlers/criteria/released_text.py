"""Text versions of layouts. Released scripts may import them; no screen uses them."""

from markupsafe import Markup

from handlers.criteria.outline_view import lay_out_version
from handlers.i18n import Translator
from models.criteria.queries import Editable


def describe_version(table: Editable, t: Translator) -> Markup:
    """Say which table is being edited, and that an adopted one gets a new draft."""
    return lay_out_version(table, t).to_text()
