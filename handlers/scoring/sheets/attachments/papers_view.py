"""The papers that go with a sheet: a row for each, and the screen that takes one."""

from collections.abc import Sequence
from dataclasses import replace

from markupsafe import Markup

from handlers.scoring.buttons import make_secondary_button
from handlers.scoring.layouts import join_with_dots, lay_out_sheet_news
from handlers.toolkit.formatting import name_report
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Entry, Layout, Status
from handlers.toolkit.navigation import make_back_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, Screen, button, compose, join_lines, to_plain_text
from models.reports.queries.papers import PaperPlace, PaperState, SheetPaper
from models.scoring.queries.sheets.sheet import SheetDetails, SheetStatus
from models.scoring.rules.sheet_papers import ORIGINAL, SIGNED, is_outdated
from models.scoring.tables import SheetFile
from models.shared.topic_names import make_sheet_topic

NAME_LENGTH = 60
REMOVALS_OFFERED = 6
"""How many of the newest files have a button that detaches them."""


def name_paper(paper: SheetPaper, status: SheetStatus, t: Translator) -> str:
    """Name a paper. The report has the name that it has everywhere else."""
    if paper.kind is PaperPlace.REPORT:
        return name_report(status.period.code, status.period.year, t)
    if paper.kind is PaperPlace.OTHER and paper.document:
        return to_plain_text(t.pick(paper.document.vi, paper.document.en), NAME_LENGTH)
    return t("Signed copy")


def pack_paper_route(paper: SheetPaper, status: SheetStatus) -> str:
    """Return the route of the screen that shows and takes a paper."""
    period = status.period
    if paper.kind is PaperPlace.REPORT:
        return pack(
            "report.show", period.cluster_id, period.year, period.code.value, status.unit_id
        )
    return pack("sheetfiles.show", status.sheet_id, *([paper.position] if paper.position else []))


def list_paper_rows(
    papers: Sequence[SheetPaper], status: SheetStatus, t: Translator, heading: str = ""
) -> tuple[Entry, ...]:
    """Return a row for each paper with its state, under one heading."""
    rows = [_make_row(paper, status, t) for paper in papers]
    heading = heading or t("Submitted with the sheet")
    return (replace(rows[0], heading=heading), *rows[1:]) if rows else ()


def _make_row(paper: SheetPaper, status: SheetStatus, t: Translator) -> Entry:
    row = Entry(name_paper(paper, status, t), to=pack_paper_route(paper, status))
    if paper.state is PaperState.PRESENT:
        return replace(row, status=Status(t("Provided"), "good"))
    if paper.state is PaperState.WRITTEN:
        return replace(row, status=Status(t("Written"), "good"), note=t("goes with the sheet"))
    if paper.state is PaperState.OUTDATED:
        note = t("the total has changed, please sign again")
        return replace(row, note=note, action=t("Send"), warns=True)
    note = t("missing; can be sent later") if paper.required else t("optional")
    return replace(row, note=note, action=t("Send"))


def offer_paper(paper: SheetPaper, status: SheetStatus, t: Translator) -> Button:
    """Return a button to the screen that takes a paper."""
    label = {
        PaperPlace.REPORT: t("Send the report"),
        PaperPlace.SIGNED_SHEET: t("Attach the signed sheet"),
        PaperPlace.OTHER: t("Send: %(paper)s", paper=name_paper(paper, status, t)),
    }[paper.kind]
    return Button(to_plain_text(label), pack_paper_route(paper, status))


def ask_for_paper(
    view: SheetDetails,
    paper: SheetPaper,
    files: Sequence[SheetFile],
    others: Sequence[SheetPaper],
    t: Translator,
) -> Screen:
    """Show the unit its files of one paper, and take more; each of the `others` gets a row."""
    status = view.status
    sheet_id = view.status.sheet_id
    is_signed_sheet = paper.kind is not PaperPlace.OTHER
    is_present = paper.state is PaperState.PRESENT
    position = [paper.position] if paper.position else []
    layout = Layout(
        name_paper(paper, status, t),
        context=t("Signed by: %(who)s", who=paper.signed_by) if paper.signed_by else "",
        status=Status(t("Provided"), "good") if is_present else None,
        body="" if is_present else _ask_to_send(view, paper, t),
        entries=(
            *(_list_file(file, view, t, names_paper=False) for file in files),
            *list_paper_rows(others, status, t, t("Other documents")),
        ),
        file_buttons="photo",
        section=t("Self-assessment"),
    )
    onward = "sheet.check" if status.editable else "sheet.show"
    links = [
        make_secondary_button(
            t("Detach %(name)s", name=file.name), "sheetfiles.remove", sheet_id, file.id, *position
        )
        for file in files
        if not file.by_proxy
    ][-REMOVALS_OFFERED:]
    if is_signed_sheet and not is_present:
        links.insert(0, make_secondary_button(t("Download as PDF"), "sheet.paper", sheet_id))
    done = (button(t("Finished"), onward, sheet_id, style="primary"),)
    return compose(
        layout,
        (
            *((link,) for link in links),
            *([done] if is_present else []),
            make_back_row(t, onward, sheet_id, label=t("◀️ Back")),
        ),
        route=pack_paper_route(paper, status),
        topic=make_sheet_topic(sheet_id),
        takes=pack("sheetfiles.take", sheet_id, *position),
    )


def _ask_to_send(view: SheetDetails, paper: SheetPaper, t: Translator) -> Markup:
    return join_lines(
        paper.signed_for is not None
        and t(
            "⚠️ The total has changed from %(old)s to %(new)s: please have the sheet signed again.",
            old=t.points(paper.signed_for),
            new=t.points(view.signed_points),
        ),
        t("Please send it here, as a file or photos."),
    )


def list_files(view: SheetDetails, files: Sequence[SheetFile], back: str, t: Translator) -> Screen:
    """List all files of a sheet for reading; `back` is the route of the way back."""
    sheet_id = view.status.sheet_id
    layout = lay_out_sheet_news(
        t("Original, signed copy"),
        view.status,
        t,
        entries=tuple(_list_file(file, view, t, names_paper=True) for file in files),
        section=t("Self-assessment"),
    )
    return compose(
        layout,
        ((Button(to_plain_text(t("◀️ Back to the sheet")), back, role="back"),),),
        route=pack("sheetfiles.show", sheet_id),
        topic=make_sheet_topic(sheet_id),
    )


def _list_file(file: SheetFile, view: SheetDetails, t: Translator, *, names_paper: bool) -> Entry:
    document = view.loaded.table.evidence_types.get(file.paper)
    is_old = is_outdated(file.paper, file.points, view.signed_points)
    if file.by_proxy:
        remark: str = t("attached with the entry on behalf")
    elif file.paper == ORIGINAL:
        remark = t("the table that was filled in")
    elif is_old and file.points is not None:
        remark = t("signed for the earlier total of %(points)s", points=t.points(file.points))
    elif names_paper and document:
        remark = to_plain_text(t.pick(document.vi, document.en), NAME_LENGTH)
    else:
        remark = t("Signed copy") if names_paper and file.paper == SIGNED else ""
    to = pack("sheetfiles.send", file.sheet_id, file.id)
    return Entry(file.name, note=join_with_dots(remark, t.moment(file.at)), to=to, warns=is_old)
