"""Reads a stored screen into what the templates show, whether or not it has a layout."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any

from markupsafe import Markup, escape

from bot.page.rendering.richtext import (
    Paragraph,
    is_long,
    sanitize_html,
    split_heading,
    split_paragraphs,
)
from handlers.toolkit.layout import Attachment, Details, Entry, Figure, Layout, ProgressBar, Status
from handlers.toolkit.notice_tone import NoticeTone
from handlers.toolkit.screen import InputField, WideRow
from models.shared.stored_screen import StoredScreen

_PARTS: dict[str, type] = {
    "layout": Layout,
    "status": Status,
    "figure": Figure,
    "progress": ProgressBar,
    "entries": Entry,
    "details": Details,
    "attachments": Attachment,
}
_REQUIRED = {
    "layout": ("title",),
    "status": ("label",),
    "figure": ("value",),
    "entries": ("label",),
    "details": ("label", "text"),
    "attachments": ("name",),
}
"""Texts without a default; they are not stored when they are empty."""
_NUMBER = re.compile(r"[-+−–\d.,/% ]*")


@dataclass(frozen=True, slots=True)
class TableColumn:
    """A column of a table in which at least one cell is filled."""

    index: int
    title: str
    numeric: bool


@dataclass(frozen=True, slots=True)
class CardContent:
    """The parts of a card or a letter, ready for the templates."""

    layout: Layout
    notice: Sequence[Paragraph]
    body: Sequence[Paragraph]
    listed: Sequence[Paragraph]
    """What the table replaces on a wide screen."""
    after: Sequence[Paragraph]
    columns: Sequence[TableColumn]
    rows: Sequence[WideRow]

    @property
    def folds_title(self) -> bool:
        """Whether the title is cut after four lines. What is put to a vote never is."""
        return self.layout.kind != "ballot" and is_long(sanitize_html(self.layout.title))

    def needs_count(self, options: int) -> bool:
        """Say whether the question omits the number of options, with or without a blank vote."""
        last_number = re.findall(r"\d+", escape(self.layout.question).striptags())[-1:]
        return last_number not in ([str(options)], [str(options - 1)])

    @property
    def warns(self) -> bool:
        """Whether the notice is a refusal or a warning."""
        return any(paragraph.tone is NoticeTone.WARNING for paragraph in self.notice)


def read_content(screen: StoredScreen, header: str = "") -> CardContent:
    """Read the result of `screen_json.serialize_screen`, without repeating the `header`."""
    notice = screen.get("notice", "")
    if "layout" in screen:
        stored = dict(screen["layout"])
        notice = f"{notice}\n\n{stored.pop('before', '')}"
        closing = stored.pop("after", "")
        layout = _restore("layout", stored)
        text = str(layout.body)
    else:
        title, text = split_heading(screen["text"].removeprefix(notice).strip())
        text = text.removeprefix(f"{escape(header)}\n")
        layout = Layout(sanitize_html(title))
        closing = ""
    listing = screen.get("listed")
    body, listed, after = text.partition(listing) if listing else (text, "", "")
    table = screen.get("table") or {"columns": (), "rows": ()}
    rows = [WideRow(*row) for row in table["rows"]]
    return CardContent(
        layout,
        notice=split_paragraphs(notice),
        body=split_paragraphs(body),
        listed=split_paragraphs(listed),
        after=split_paragraphs(f"{after}\n\n{closing}"),
        columns=[
            TableColumn(index, title, all(_NUMBER.fullmatch(row.cells[index]) for row in rows))
            for index, title in enumerate(table["columns"])
            if any(row.cells[index] for row in rows)
        ],
        rows=rows,
    )


def _restore(name: str, stored: Any) -> Any:
    """Rebuild a part of a layout from JSON."""
    if name == "ends_at":
        return datetime.fromisoformat(stored)
    if isinstance(stored, list):
        return tuple(_restore(name, part) for part in stored)
    if isinstance(stored, dict):
        values = {key: _restore(key, value) for key, value in stored.items()}
        return _PARTS[name](**dict.fromkeys(_REQUIRED.get(name, ()), Markup()) | values)
    return sanitize_html(stored) if isinstance(stored, str) else stored


def read_fields(screen: StoredScreen, unsaved: Mapping[str, str]) -> list[InputField]:
    """Return a form's fields, holding what was sent and not saved."""
    fields = [InputField(**{"title": "", **field}) for field in screen.get("fields", ())]
    if any(field.wrong for field in fields):
        unsaved = {}  # the refused values are in their fields, and all others were saved
    return [replace(field, value=unsaved.get(field.key) or field.value) for field in fields]
