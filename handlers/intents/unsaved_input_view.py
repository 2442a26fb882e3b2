"""What a reply says of input that still awaits confirmation, or that has been dropped."""

from dataclasses import replace
from datetime import date

from markupsafe import Markup

from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import Button, Screen, to_plain_text
from handlers.toolkit.turn import Turn
from handlers.toolkit.unsaved_input import UnsavedInput


def ask_to_settle(unsaved: UnsavedInput, t: Translator) -> Markup:
    """Say above some input that it must be settled before the step that was asked for."""
    if unsaved.is_file:
        return t("Not saved yet: %(input)s. Please save or discard it first.", input=unsaved.name)
    return t("Not saved yet: %(input)s. Please settle this first.", input=unsaved.name)


def offer_input(turn: Turn, screen: Screen, name: Markup, route: str) -> Screen:
    """Add to a screen that some input is not saved yet, and the button that leads back to it."""
    resume = Button(to_plain_text(turn.t("Return to what is unsaved")), route, role="notice")
    screen = replace(screen, rows=(*screen.rows[:-1], (resume,), *screen.rows[-1:]))
    return _add_sentence(turn, screen, turn.t("Not saved yet: %(input)s.", input=name))


def say_entered_on(turn: Turn, screen: Screen, day: date) -> Screen:
    """Add to a screen that its input is left over from an earlier day."""
    sentence = turn.t("📝 You entered this on %(day)s and have not saved it.", day=turn.t.date(day))
    return _add_sentence(turn, screen, sentence)


def say_not_saved(turn: Turn, screen: Screen, name: Markup) -> Screen:
    """Add to a screen that some input has been dropped."""
    return _add_sentence(turn, screen, turn.t("⚠️ I have not saved %(input)s.", input=name))


def say_table_replaced(turn: Turn, screen: Screen) -> Screen:
    """Add to a preview that an earlier table is dropped. A warning would seem to refuse it."""
    sentence = turn.t("This table replaces your earlier one, whose points were not saved.")
    return _add_sentence(turn, screen, sentence)


def say_order_not_kept(turn: Turn, screen: Screen, name: Markup) -> Screen:
    """Add to a screen that an order was left. A warning would seem to refuse her new request."""
    return _add_sentence(turn, screen, turn.t("I have dropped %(input)s.", input=name))


def say_draft_is_dropped(t: Translator) -> Markup:
    """Answer somebody who has withdrawn her draft in words."""
    return t("All right, the draft is dropped. Nothing was sent.")


def _add_sentence(turn: Turn, screen: Screen, sentence: Markup) -> Screen:
    # Zalo would send a lone notice without the screen, if that has not changed.
    needs_screen = turn.by_zalo and not screen.notice
    return screen.extend_notice(sentence).with_chat(below=screen.chat.below or needs_screen)
