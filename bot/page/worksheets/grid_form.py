"""Read a worksheet's form. Scripts post the same fields as the plain form, but fewer.

A cell is `v.<row>.<cell>`, the stamp of what it showed is `s.<row>.<cell>`, and `sure.<row>`
confirms a doubtful value. A row's button sends `press` with the value `<row>.<payload>`.
"""

from collections.abc import Mapping

from bot.page.forms import MAX_TEXT
from handlers.documents.readers.pasted import split_copied_cells
from handlers.toolkit.grid import Edit, Paste, make_change_digest
from models.shared.refusals import TextTooLong


def read_edits(form: Mapping[str, object]) -> list[Edit]:
    """Return an edit for each row in which a cell differs from what it showed."""
    edits: dict[str, Edit] = {}
    for field, sent in form.items():
        if not field.startswith("v."):
            continue
        key, _, name = field.removeprefix("v.").partition(".")
        value = str(sent).replace("\r\n", "\n").strip()
        seen = str(form.get(f"s.{key}.{name}"))
        if make_change_digest(value) != seen:
            edit = edits.setdefault(key, Edit(key, confirmed=f"sure.{key}" in form))
            edit.values[name] = value
            edit.expected[name] = seen
    key, _, payload = str(form.get("press", "")).partition(".")
    if payload:
        edits.setdefault(key, Edit(key)).pressed = payload
    return list(edits.values())


def read_paste(form: Mapping[str, object]) -> Paste:
    """Return the `text` that was pasted into the `field`. Raises TextTooLong, TooMuchToRead."""
    text = str(form.get("text", ""))
    if len(text) > MAX_TEXT:
        raise TextTooLong(MAX_TEXT)
    key, _, cell = str(form.get("field")).removeprefix("v.").partition(".")
    return Paste(key, cell, text.replace("\r\n", "\n"), split_copied_cells(text))
