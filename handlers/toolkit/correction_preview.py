"""The screen that shows what a correction entails before it is made."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from typing import Any

from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout
from handlers.toolkit.screen import Button, Rows, Screen, compose, join_lines


@dataclass(frozen=True, slots=True, kw_only=True)
class Correction:
    """A change that is about to be made, in the words of its screen."""

    section: str
    """What is being corrected, for the page's header: `Sửa điểm Kho bạc`."""
    change: str
    """Old and new, as the title: `I.2.3: 24 → 30 điểm`."""
    reason: str = ""
    consequences: Sequence[Entry | str | None]
    """What follows from it. A text becomes a plain row; None and empty texts are skipped."""
    stays: str
    """What it leaves as it is: `Bản đã gửi và nhật ký giữ nguyên.`"""
    context: str = ""
    """A light line beside the title, such as the wording of the item."""
    question: str = ""
    """A choice that the correction leaves to the person; no answer to it is the main button."""


def preview_correction(
    correction: Correction,
    confirm: Button,
    back_to: str,
    t: Translator,
    *,
    other_rows: Rows = (),
    **fields: Any,
) -> Screen:
    """Show a correction with its consequences, and `confirm` as the one main button.

    `back_to` is the route that leaves everything as it is. `other_rows` stand between the two, and
    `fields` are those of `Screen`, such as `route` and `kept`.
    """
    layout = Layout(
        correction.change,
        context=correction.context,
        body=join_lines(correction.reason and t("Reason: %(reason)s", reason=correction.reason)),
        entries=_list_consequences(correction.consequences, t),
        question=correction.question,
        footnote=correction.stays,
        section=correction.section,
    )
    rows = (
        (replace(confirm, style="" if correction.question else "primary"),),
        *other_rows,
        (Button(t("◀️ Leave it as it is").striptags(), back_to, role="back"),),
    )
    return compose(layout, rows, is_dialog=True, **fields)


def _list_consequences(
    consequences: Iterable[Entry | str | None], t: Translator
) -> tuple[Entry, ...]:
    entries = [Entry(row) if isinstance(row, str) else row for row in consequences if row]
    if not entries:
        return ()
    return (replace(entries[0], heading=t("What this will change")), *entries[1:])
