"""The Back and Home buttons of every screen."""

from collections.abc import Callable
from dataclasses import replace

from handlers.toolkit.i18n import Translator
from handlers.toolkit.screen import Button, button

_BACK_LABELS: dict[str, Callable[[Translator], str]] = {
    "appraisal.show": lambda t: t("◀️ All units"),
    "board.show": lambda t: t("◀️ Back to the board"),
    "board.unit": lambda t: t("◀️ Back to the unit"),
    "calendar.show": lambda t: t("◀️ Back to the calendar"),
    "chair.show": lambda t: t("Back to the meeting"),
    "consult.comment": lambda t: t("◀️ Back to the comment"),
    "consult.list": lambda t: t("◀️ All drafts"),
    "consult.show": lambda t: t("◀️ Back to the draft"),
    "evidence.show": lambda t: t("◀️ All evidence"),
    "explaining.show": lambda t: t("◀️ Appraisal result"),
    "goal.board": lambda t: t("◀️ All units"),
    "honours.show": lambda t: t("◀️ All honours"),
    "invited.show": lambda t: t("◀️ Back to the invitation"),
    "ladders.show": lambda t: t("◀️ Back to the schedule"),
    "meeting.list": lambda t: t("◀️ Meetings"),
    "meeting.show": lambda t: t("◀️ Back to the meeting"),
    "movement.list": lambda t: t("◀️ All movements"),
    "movement.show": lambda t: t("◀️ Back to the movement"),
    "ranking.show": lambda t: t("◀️ Back to the table"),
    "reminders.plan": lambda t: t("◀️ Upcoming reminders"),
    "report.show": lambda t: t("◀️ Back to the report"),
    "rollcall.show": lambda t: t("◀️ Back to the roll call"),
    "settings.show": lambda t: t("◀️ Settings"),
    "sheet.show": lambda t: t("◀️ Back to the sheet"),
}
"""The routes whose Back button names them; that of any other route says only “Back”."""


def back_button(t: Translator, name: str, *args: object, label: str = "") -> Button:
    """Return the button back to the route `name`, which the page draws as the header's arrow."""
    usual = _BACK_LABELS[name](t) if name in _BACK_LABELS else t("◀️ Back")
    return button(label or usual, name, *args, role="back")


def make_back_row(t: Translator, name: str, *args: object, label: str = "") -> tuple[Button]:
    """Return the last row of a screen whose way back is the route `name`."""
    return (back_button(t, name, *args, label=label),)


def home_button(t: Translator) -> Button:
    """Return the button to the home screen."""
    return button(t("🏠 Home"), "home.show")


def make_home_row(t: Translator) -> tuple[Button]:
    """Return the last row of a screen whose way back is the home screen."""
    return (replace(home_button(t), role="back"),)


def list_ways_back(back: Button, t: Translator) -> tuple[Button, ...]:
    """Return a screen's last row: `back` as the header's arrow, and home."""
    return replace(back, role="back"), home_button(t)
