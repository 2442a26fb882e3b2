"""Renders the chat and its error page. Both are complete without scripts."""

import json
from dataclasses import replace
from functools import lru_cache

from markupsafe import Markup, escape

from bot.page.rendering.buttons import Buttons, arrange_card, arrange_letter, has_main_form
from bot.page.rendering.richtext import sanitize_html
from bot.page.rendering.screen_content import read_content, read_fields
from bot.page.rendering.tab_view import View
from bot.page.templating import render_template
from handlers.home.main_menu import find_section
from handlers.toolkit.i18n import Translator
from handlers.toolkit.route import is_home


def render_tab(view: View, t: Translator, *, fragment: bool = False) -> str:
    """Render a tab: the whole document, or as a `fragment` what is inside its body."""
    fields = read_fields(view.screen, view.filled)
    typed = "" if view.has_encrypted_choice else view.typed
    # Their form is gone, but what was typed must not be.
    if view.filled and not fields and "file_grid" not in view.screen:
        typed = "\n".join(filter(None, view.filled.values()))

    content = read_content(view.screen, view.cluster)
    buttons = arrange_card(view.screen, t)
    if is_home(view.route) and _is_main_label(content.layout.title, buttons):
        content = replace(content, layout=replace(content.layout, title=t("Your next step")))

    page = render_template(
        "chat.html",
        t,
        fragment=fragment,
        view=view,
        unit=view.unit,
        cluster=view.cluster,
        section=find_section(view.route),
        content=content,
        buttons=buttons,
        fields=fields,
        has_main_form=has_main_form(view.screen),
        typed=typed,
        letter_html={
            letter.id: _render_letter(letter.id, json.dumps(letter.screen), t)
            for letter in view.letters
        },
        sanitize=sanitize_html,
    )
    return str(page)


def _is_main_label(title: str, buttons: Buttons) -> bool:
    """Tell whether a title only repeats the filled button."""
    labels = (
        action.label for _, row in buttons.rows for action in row if action.style == "primary"
    )
    return escape(title).striptags() in labels


def render_error_page(words: Markup, t: Translator) -> str:
    """Render an error page with one sentence and a link back."""
    return render_template("notice.html", t, words=words)


@lru_cache(maxsize=2048)
def _render_letter(number: int, stored: str, t: Translator) -> Markup:
    """Render a letter's content. It is cached, since every press shows the same letters again."""
    screen = json.loads(stored)
    content = read_content(screen)
    buttons = arrange_letter(screen, t)
    return render_template(
        "letter.html", t, content=content, buttons=buttons, form=f"reply-{number}"
    )
