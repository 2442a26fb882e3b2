"""The bot's side of a typed conversation: a sentence with a few buttons."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from markupsafe import Markup

from handlers.toolkit.grammar.normalization import split_words
from handlers.toolkit.i18n import Translator
from handlers.toolkit.navigation import make_home_row
from handlers.toolkit.screen import Button, Screen, join_lines


def render_reply(sentence: Markup, ways: Sequence[Button], t: Translator, **fields: Any) -> Screen:
    """Return a screen that is only a notice, which the page draws as a chat bubble."""
    rows = (
        *((replace(link, role=link.role or "menu"),) for link in ways),
        make_home_row(t),
    )
    return Screen(sentence, rows, notice=sentence, **fields)


def add_reply(
    screen: Screen, sentence: Markup, ways: Sequence[Button], *, is_minor: bool = False
) -> Screen:
    """Put a sentence above a screen, and its buttons before those of the screen.

    With `is_minor` they follow the screen's own instead, as the undo of a receipt should.
    """
    # The sentence may name a button, so one that leads there under another label is not enough.
    existing = {(shown.to, split_words(shown.label)) for row in screen.rows for shown in row}
    added = tuple(
        (replace(link, role="notice", style=""),)
        for link in ways
        if (link.to, split_words(link.label)) not in existing
    )
    rows = (*screen.rows[:-1], *added, *screen.rows[-1:]) if is_minor else (*added, *screen.rows)
    return replace(screen, rows=rows).with_notice(sentence)


def list_examples(t: Translator) -> Markup:
    """Say what can be asked."""
    return t(
        "You can ask, for example: “when is the deadline”, “what is still missing”, “our points”, "
        "“when is the meeting”."
    )


def explain_control_words(t: Translator) -> Markup:
    """Say what can be typed while a question is open."""
    advice = t("Type the answer or press a button. “Back”, “skip” and “cancel” work as words, too.")
    return join_lines(advice, list_examples(t))
