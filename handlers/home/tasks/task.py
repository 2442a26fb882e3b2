"""A thing to do: its words and its button are made together, so they cannot disagree."""

from dataclasses import dataclass
from typing import Any

from handlers.home.reader_facts import Situation
from handlers.reminders.duty_view import lay_out_duty, make_duty_button
from handlers.toolkit.layout import Layout
from handlers.toolkit.screen import Button
from models.shared.duties import Duty


@dataclass(frozen=True, slots=True)
class Task:
    """The home screen's card if it comes first, else a line of its menu."""

    layout: Layout
    action: Button
    duty: Duty | None = None
    links: tuple[Button, ...] = ()
    """Shortcuts under the card's button."""


def make_task_from_button(action: Button, *links: Button, **parts: Any) -> Task:
    """Make a task that is named after its button; `parts` are further fields of `Layout`."""
    return Task(
        Layout(strip_leading_emoji(action.full_label or action.label), **parts), action, links=links
    )


def make_duty_task(here: Situation, duty: Duty) -> Task:
    """Make the task of a duty, in the words of its reminders."""
    layout = lay_out_duty(duty, here.names, here.now, here.t)
    return Task(layout, make_duty_button(duty, here.names, here.t, first=True), duty)


def strip_leading_emoji(label: str) -> str:
    """Return a label without the emoji that it begins with on other screens."""
    first, _, rest = label.partition(" ")
    return rest if rest and not any(map(str.isalnum, first)) else label
