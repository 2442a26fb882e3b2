"""The screen that asks which item or paper an unassigned file belongs to."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from markupsafe import Markup

from handlers.scoring.buttons import set_button_role
from handlers.scoring.sheets.attachments.papers_view import name_paper
from handlers.toolkit.formatting import format_with_code
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, Status
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.paging import select_page
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Rows, Screen, button, compose, to_plain_text
from models.reports.queries.papers import PaperPlace, SheetPaper
from models.scoring.queries.sheets.sheet import ItemState, SheetDetails
from models.shared.topic_names import make_sheet_topic

ITEMS_OFFERED = 6
"""How many items get a button; the others are found by their parts."""
PART_ITEMS_OFFERED = 15
"""The same, for a file that was sent to a part's list."""
NAME_LENGTH = 70
FILES_SHOWN = 5
"""How many files are listed by name."""
_STAMP_LENGTH = 8
CRITERIA_ROWS = "criteria_rows"
"""The key under which a waiting file keeps its rows, if they read as a criteria table."""
PREVIEWED_FILE = "previewed_file"
"""The key under which a filled table's preview keeps its file, and the item that it came at."""


class FileOrigin(NamedTuple):
    """Where a file was sent: the numbers of the part on screen and of the item just answered.

    Both count from 1; 0 stands for none.
    """

    part: int = 0
    answered: int = 0


NOWHERE = FileOrigin()


def may_be_criteria(files: Sequence[Mapping[str, Any]]) -> bool:
    """Say whether the waiting files are a single one that reads as a criteria table."""
    return len(files) == 1 and CRITERIA_ROWS in files[0]


def pack_file_route(view: SheetDetails, part_index: int | None, answered: ItemState | None) -> str:
    """Return the route for a file that is sent to a part's list, or to the check after an answer.

    Many items are possible there, so it asks, unless the answer counts nothing without the file.
    """
    sheet_id = view.status.sheet_id
    if answered and answered.unproven:
        return pack("evidence.take", sheet_id, answered.number)
    origin = FileOrigin(
        0 if part_index is None else part_index + 1, answered.number if answered else 0
    )
    return pack("filing.take", sheet_id, *origin)


def ask_item(
    view: SheetDetails,
    takers: Sequence[ItemState],
    files: Sequence[Mapping[str, Any]],
    t: Translator,
    papers: Sequence[SheetPaper],
    origin: FileOrigin,
    *,
    papers_lead: bool,
    page: int,
    named: Collection[str],
    caption: str,
    hint: str,
    others_wait: bool,
) -> Screen:
    """List the files that were sent and ask for their item; `takers` has the likeliest first.

    They may also be one of the missing `papers`, or the cluster's criteria table. The codes that
    their `caption` has `named` are offered beside any part. A `hint` stands below the list.
    With `others_wait`, every answer is about the files of that caption alone, and says so.
    """
    sheet_id = view.status.sheet_id
    stamp = (make_stamp(files),) if others_wait else ()
    args = (sheet_id, *origin) if any(origin) else (sheet_id,)
    offered = takers[: ITEMS_OFFERED // 2 if papers_lead else ITEMS_OFFERED]
    turning: Rows = ()
    first = 0
    for part in view.loaded.table.parts[origin.part - 1 : origin.part]:
        near = [
            s
            for s in takers
            if s.part == part.code or s.number == origin.answered or s.item.code in named
        ]
        listed = select_page(near, page, PART_ITEMS_OFFERED, "filing.where", *args)
        offered = listed.rows or offered
        turning = listed.turning
        first = next((state.number for state in view.list_in_part(part.code)), 0)
    if len(offered) < len(takers):
        turning = (*turning, (button(t("Another item"), "filing.parts", sheet_id),))
    items = [
        Entry(
            to_plain_text(format_with_code(state.item, t), NAME_LENGTH),
            to=pack("filing.put", sheet_id, state.number, *stamp),
        )
        for state in offered
    ]
    owed = [
        Entry(name_paper(paper, view.status, t), to=_pack_filing(paper, sheet_id, *stamp))
        for paper in papers[:ITEMS_OFFERED]
    ]
    entries = [*owed, *items] if papers_lead else [*items, *owed]
    title = t("Which item is it evidence for?")
    if may_be_criteria(files):
        criteria = Entry(t("The cluster's criteria table"), to=pack("filing.criteria", sheet_id))
        entries.insert(0, criteria)
    if papers_lead or may_be_criteria(files):
        title = t("What is this file?")
    layout = Layout(
        title,
        status=Status(t("Not saved yet"), "waiting"),
        body=_count_files(files, t),
        entries=tuple(entries),
        question=_ask_to_choose(caption, t) if items else "",
        footnote=_explain_closed_items(view, t, has_open_items=bool(items)) or hint,
        section=t("Self-assessment"),
    )
    signed_args = (sheet_id, 0, *stamp) if stamp else (sheet_id,)
    others = (
        *turning,
        (button(t("📎 It is the signed sheet"), "filing.signed", *signed_args),),
        (button(t("✖️ It is not evidence"), "filing.drop", sheet_id, make_stamp(files)),),
    )
    return compose(
        layout,
        set_button_role("link", others),
        route=pack("filing.where", sheet_id, *origin, page, make_stamp(files)),
        topic=make_sheet_topic(sheet_id),
        asks=pack("filing.typed", sheet_id, first),
        takes=pack("filing.take", *args),
        kept=keep_files(sheet_id, files),
    )


def offer_filing_as_evidence(preview: Screen, sheet_id: int, t: Translator) -> Screen:
    """Add to a filled table's preview the button that makes its file evidence instead."""
    if PREVIEWED_FILE not in preview.kept:
        return preview
    offer = button(t("📎 It is evidence"), "filing.instead", sheet_id)
    return replace(preview, rows=(*preview.rows[:-1], (offer,), *preview.rows[-1:]))


def make_stamp(files: Sequence[Mapping[str, Any]]) -> str:
    """Identify the files that are asked about, so that a repeated press takes no later ones."""
    return str(files[0]["sha256"][:_STAMP_LENGTH])


def _ask_to_choose(caption: str, t: Translator) -> Markup:
    """Ask for the item, and quote the caption, since several files may be in view."""
    if not caption:
        return t("Choose the item, or type its name or code.")
    return t(
        "Choose the item for “%(caption)s”, or type its name or code.",
        caption=format_caption(caption),
    )


def format_caption(caption: str) -> str:
    """Shorten a caption to one line, by which its sender knows the file."""
    return to_plain_text(" ".join(caption.split()), NAME_LENGTH)


def offer_as_signed_copy(
    view: SheetDetails, files: Sequence[Mapping[str, Any]], t: Translator, *, takes_yes: bool
) -> Screen:
    """Ask whether the files are the signed copy of a submitted sheet, which takes nothing else.

    Only with `takes_yes` does a typed yes attach them.
    """
    sheet_id = view.status.sheet_id
    layout = Layout(
        t("Is this the signed copy of your sheet?"),
        status=Status(t("Not saved yet"), "waiting"),
        body=_count_files(files, t),
        footnote=_explain_closed_items(view, t, has_open_items=False),
        section=t("Self-assessment"),
    )
    attach = button(t("Yes, attach it to the sheet"), "filing.signed", sheet_id)
    if takes_yes:
        attach = replace(attach, style="primary")
    rows = [(attach,), (button(t("No"), "sheet.show", sheet_id),)]
    if may_be_criteria(files):
        rows.insert(1, (button(t("The cluster's criteria table"), "filing.criteria", sheet_id),))
    return compose(
        layout,
        tuple(rows),
        route=pack("filing.where", sheet_id),
        topic=make_sheet_topic(sheet_id),
        takes=pack("filing.take", sheet_id),
        kept=keep_files(sheet_id, files),
    )


def _explain_closed_items(view: SheetDetails, t: Translator, *, has_open_items: bool) -> Markup:
    """Say what she can do if the file is evidence for an item that takes none now."""
    if not view.status.withdrawable:
        return Markup() if has_open_items else t("The sheet takes no more evidence.")
    if has_open_items:
        return t("For any other item, type “withdraw my submission”, then send the file again.")
    return t("To add evidence, type “withdraw my submission”, then send the file again.")


def _count_files(files: Sequence[Mapping[str, Any]], t: Translator) -> Markup:
    names = [file["name"] for file in files[:FILES_SHOWN]]
    return t.n(
        "%(count)s file received: %(names)s",
        "%(count)s files received: %(names)s",
        len(files),
        names=", ".join(names) + (", …" if len(files) > FILES_SHOWN else ""),
    )


def keep_files(sheet_id: int, files: Sequence[Mapping[str, Any]]) -> dict[str, Any]:
    """Return what a screen keeps of the files that wait for their item."""
    return {"filing": sheet_id, "files": [dict(file) for file in files]}


def ask_part(
    question: Screen, view: SheetDetails, takers: Sequence[ItemState], t: Translator
) -> Screen:
    """List the parts in place of the `question` for an item, whose files go on waiting."""
    sheet_id = view.status.sheet_id
    codes = {state.part for state in takers}
    entries = tuple(
        Entry(
            to_plain_text(format_with_code(part, t), NAME_LENGTH),
            to=pack("filing.where", sheet_id, number),
        )
        for number, part in enumerate(view.loaded.table.parts, 1)
        if part.code in codes
    )
    return compose(
        Layout(t("Which item is it evidence for?"), entries=entries, section=t("Self-assessment")),
        (make_back_row(t, "filing.where", sheet_id),),
        route=pack("filing.parts", sheet_id),
        topic=question.topic,
        asks=question.asks,
        takes=question.takes,
        kept=question.kept,
    )


def _pack_filing(paper: SheetPaper, sheet_id: int, stamp: str = "") -> str:
    if paper.kind is PaperPlace.REPORT:
        return pack("filing.report", sheet_id)
    if stamp:
        return pack("filing.signed", sheet_id, paper.position, stamp)
    return pack("filing.signed", sheet_id, *([paper.position] if paper.position else []))
