"""What the views of the criteria offered to scripts, and no screen uses any more."""

from dataclasses import replace

from markupsafe import Markup

from handlers.criteria.outline_view import compose_rewrite_question, lay_out_version
from handlers.i18n import Translator
from handlers.layout import Layout
from handlers.screen import Screen
from handlers.words import bold
from models.criteria.queries import Editable
from models.released import also_accepts


def describe_version(table: Editable, t: Translator) -> Markup:
    """Say which table is being edited, and that an adopted one gets a new draft."""
    return lay_out_version(table, t).to_text()


@also_accepts(compose_rewrite_question)
def ask_to_rewrite(screen: Screen, asked: Markup, present: str, *, by_page: bool) -> Screen:
    """Add to a finished screen the question for a text that need not be retyped."""
    layout = Layout("", body=screen.text, question=bold(asked))
    asking = compose_rewrite_question(
        layout, screen.rows, present, route=screen.route, asks=screen.asks, by_page=by_page
    )
    if by_page:
        return replace(screen, fields=asking.fields, fills=asking.fills)
    return replace(screen, text=asking.text)
