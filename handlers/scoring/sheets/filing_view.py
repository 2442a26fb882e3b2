"""The screen that asks which item or paper an unassigned file belongs to."""

from collections.abc import Mapping, Sequence
from typing import Any

from handlers.i18n import Translator
from handlers.layout import Entry, Layout, Status
from handlers.route import pack
from handlers.scoring.buttons import set_button_role
from handlers.scoring.sheets.papers_view import name_paper
from handlers.screen import Screen, button, compose, to_plain_text
from handlers.words import format_with_code, sheet_topic
from models.scoring.queries.sheet import ItemState, SheetView
from models.year.queries.papers import Paper, PaperKind

ITEMS_OFFERED = 6
"""How many items get a button; any other one is typed."""
NAME_LENGTH = 100
FILES_SHOWN = 5
"""How many files are listed by name."""


def ask_item(
    view: SheetView,
    takers: Sequence[ItemState],
    files: Sequence[Mapping[str, Any]],
    t: Translator,
    papers: Sequence[Paper] = (),
    part: int = 0,
    *,
    papers_lead: bool = False,
) -> Screen:
    """List the files that were sent and ask for their item; `takers` has the likeliest first.

    They may also be one of the owed `papers`. `part` is the number of the part that was on screen.
    """
    sheet_id = view.status.sheet_id
    args = (sheet_id, part) if part else (sheet_id,)
    names = [file["name"] for file in files[:FILES_SHOWN]]
    items = [
        Entry(
            to_plain_text(format_with_code(state.item, t), NAME_LENGTH),
            to=pack("filing.put", sheet_id, state.number),
        )
        for state in takers[: ITEMS_OFFERED // 2 if papers_lead else ITEMS_OFFERED]
    ]
    owed = [
        Entry(name_paper(paper, view.status, t), to=_pack_filing(paper, sheet_id))
        for paper in papers[:ITEMS_OFFERED]
    ]
    layout = Layout(
        t("What is this file?") if papers_lead else t("Which item does it prove?"),
        status=Status(t("Not saved yet"), "waiting"),
        body=t.n(
            "%(count)s file has come: %(names)s",
            "%(count)s files have come: %(names)s",
            len(files),
            names=", ".join(names) + (", …" if files[FILES_SHOWN:] else ""),
        ),
        entries=(*owed, *items) if papers_lead else (*items, *owed),
        question=t("Choose the item, or type its code.") if items else "",
        section=t("Self-assessment"),
    )
    others = (
        (button(t("📎 It is the signed sheet"), "filing.signed", sheet_id),),
        (button(t("✖️ It is no evidence"), "sheet.show", sheet_id),),
    )
    return compose(
        layout,
        set_button_role("link", others),
        route=pack("filing.where", *args),
        topic=sheet_topic(sheet_id),
        asks=pack("filing.typed", sheet_id),
        takes=pack("filing.take", *args),
        kept={"filing": sheet_id, "files": [dict(file) for file in files]},
    )


def _pack_filing(paper: Paper, sheet_id: int) -> str:
    if paper.kind is PaperKind.REPORT:
        return pack("filing.report", sheet_id)
    return pack("filing.signed", sheet_id, *([paper.position] if paper.position else []))
