"""What the screens of proposed points have in common."""

from collections.abc import Mapping
from dataclasses import replace
from decimal import Decimal
from typing import Any

from markupsafe import Markup

from handlers.toolkit.formatting import cite_item, format_highest_points
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, Status
from handlers.toolkit.screen import NoticeCue, Screen, join_lines
from models.criteria.rules.kinds.rule import Compared
from models.criteria.rules.table import Item
from models.scoring.rules.typed_points import Ruling


def store_ruling(ruling: Ruling) -> dict[str, Any]:
    """Return what a screen keeps of a ruling."""
    stored: dict[str, Any] = {"typed": ruling.value, "why": ruling.reason}
    if ruling.lacks_points:
        stored["lacks_points"] = True
    if ruling.choices:
        stored["choices"] = [[*choice] for choice in ruling.choices]
    return stored


def list_waiting_reason(ruling: Ruling, t: Translator) -> tuple[Entry, ...]:
    """Return the row of a reason that waits for its points; none without a reason."""
    return (Entry(t("Reason"), note=ruling.reason),) if ruling.reason else ()


def lay_out_proposal(
    item: Layout, entries: tuple[Entry, ...], question: str, t: Translator
) -> Layout:
    """Return an item's layout with points that do not count yet; `question` asks for a lack."""
    footnote = "" if question else t("To correct it, type different points or a different reason.")
    return replace(
        item,
        status=Status(t("Not saved yet"), "waiting"),
        entries=entries,
        question=question,
        footnote=footnote,
        placeholder=t("Correction and reason"),
    )


def point_to_main_button(screen: Screen, t: Translator) -> Screen:
    """Say that it takes a press on the screen's main button, if it has one."""
    labels = [button.label for row in screen.rows for button in row if button.style == "primary"]
    if not labels:
        return screen
    return screen.with_notice(
        t("Nothing has been done yet. To go ahead, press “%(label)s”.", label=labels[0]),
        NoticeCue.NOTHING_DONE,
    )


def say_unchanged(t: Translator) -> Markup:
    """Say that the proposed points are dropped."""
    return t("All right, the points stay as they are.")


def say_saved(points: Mapping[str, str], t: Translator) -> Markup:
    """Name the points that were saved, by their items' labels."""
    return join_lines(
        *(
            t("✅ Saved %(code)s: %(points)s", code=cite_item(code, t), points=points[code])
            for code in points
        )
    )


def say_items_wait(t: Translator) -> Markup:
    """Say why the result cannot be sent yet."""
    return t("It can be sent once every item has its points.")


def ask_for_points(item: Item, t: Translator) -> Markup:
    """Ask for an item's points, or for its result."""
    if isinstance(item.rule, Compared):
        return t("What is the correct result? The points are calculated from it.")
    return t(
        "How many points should the item get in total (0 to %(max)s)?",
        max=format_highest_points(item, t),
    )


def explain_quick_entry(t: Translator, code: str, points: str) -> Markup:
    """Explain how to change an item without opening it, by this example."""
    return t(
        "To change points, type something like: %(code)s=%(points)s because evidence is missing",
        code=code,
        points=points,
    )


def write_fewer_points(item: Item, declared: Decimal | None, t: Translator) -> str:
    """Return points for an example of a cut, which fit the item."""
    return t.points(max((declared or item.max) - 1, Decimal(0)))
