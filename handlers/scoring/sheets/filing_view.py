"""The screen that asks which item an unassigned file belongs to."""

from collections.abc import Mapping, Sequence
from typing import Any

from handlers.i18n import Translator
from handlers.layout import Entry, Layout, Status
from handlers.route import pack
from handlers.scoring.buttons import set_button_role
from handlers.screen import Screen, button, compose, to_plain_text
from handlers.words import format_with_code, sheet_topic
from models.scoring.queries.sheet import ItemState, SheetView

ITEMS_OFFERED = 6
"""How many items get a button; any other one is typed."""
NAME_LENGTH = 100
FILES_SHOWN = 5
"""How many files are listed by name."""


def ask_item(
    view: SheetView, takers: Sequence[ItemState], files: Sequence[Mapping[str, Any]], t: Translator
) -> Screen:
    """List the files that were sent and ask for their item; `takers` has the likeliest first."""
    sheet_id = view.status.sheet_id
    names = [file["name"] for file in files[:FILES_SHOWN]]
    layout = Layout(
        t("Which item does it prove?"),
        status=Status(t("Not saved yet"), "waiting"),
        body=t.n(
            "%(count)s file has come: %(names)s",
            "%(count)s files have come: %(names)s",
            len(files),
            names=", ".join(names) + (", …" if files[FILES_SHOWN:] else ""),
        ),
        entries=tuple(
            Entry(
                to_plain_text(format_with_code(state.item, t), NAME_LENGTH),
                to=pack("filing.put", sheet_id, state.number),
            )
            for state in takers[:ITEMS_OFFERED]
        ),
        question=t("Choose the item, or type its code."),
        section=t("Self-assessment"),
    )
    others = (
        (button(t("📎 It is the signed sheet"), "filing.signed", sheet_id),),
        (button(t("✖️ It is no evidence"), "sheet.show", sheet_id),),
    )
    return compose(
        layout,
        set_button_role("link", others),
        route=pack("filing.where", sheet_id),
        topic=sheet_topic(sheet_id),
        asks=pack("filing.typed", sheet_id),
        takes=pack("filing.take", sheet_id),
        kept={"filing": sheet_id, "files": [dict(file) for file in files]},
    )
