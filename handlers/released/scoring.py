"""What `handlers.scoring` offered to scripts, and no longer uses itself."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import Any

from markupsafe import Markup

from handlers.arguments import with_args
from handlers.formatting import bold, format_highest_points, format_with_code, quote
from handlers.i18n import Translator
from handlers.layout import Figure, Layout
from handlers.scoring.appraising import appraisal_view
from handlers.scoring.appraising.appraisal_view import describe_item
from handlers.scoring.appraising.appraised_item_view import confirm_answer, propose_points
from handlers.scoring.appraising.explanations_view import list_points
from handlers.scoring.cross_scoring import cross_view
from handlers.scoring.cross_scoring.cross_view import _lay_out_item, _lay_out_task
from handlers.scoring.layouts import lay_out_news, name_item
from handlers.scoring.period_changes.time_limits_view import list_time_left
from handlers.scoring.score_table.correcting_view import ask_right_points
from handlers.scoring.sheets.answer_confirmation import confirm_doubtful_answer
from handlers.scoring.sheets.item_view import _qualify_item
from handlers.scoring.sheets.loading import load_sheet
from handlers.scoring.sheets.submitting.submission_view import MAX_ITEM_BUTTONS, _join_first
from handlers.scoring.typed_points import TYPED_AT_MOST
from handlers.screen import (
    NO_WORDS,
    Button,
    Rows,
    Screen,
    button,
    join_lines,
    split_into_rows,
    to_plain_text,
)
from handlers.turn import LINES_AT_MOST, Turn
from models.criteria.rules.settings import EvidenceType, PackagePiece
from models.criteria.rules.table import Item
from models.scoring.queries.appraisal import AppraisalView, AppraisedItem, ItemExchange
from models.scoring.queries.appraisal_overview import UnitAppraisal
from models.scoring.queries.cross_scores import CrossItem, TaskView
from models.scoring.queries.period import PeriodState
from models.scoring.queries.score_table.scores import TableRow
from models.scoring.queries.sheets.sheet import ItemState, SheetView
from models.scoring.queries.time_limits import Timer, UnitLimit
from models.scoring.refusals import UnknownItem
from models.scoring.rules.stages import TypedVerdict, read_verdict
from models.scoring.rules.typed_points import Ruling

Sheets = list[tuple[UnitAppraisal, AppraisalView]]

Save = Callable[[Turn, str, TypedVerdict, int | None], str]
"""Takes an item's number or code, its points and reason, and the version on screen."""
_ITEM_ARGUMENTS = 3
"""The payload of an item's field: the sheet or task, the item's number and its version."""


def format_item(item: AppraisedItem, t: Translator) -> Markup:
    """Format an item as one line: its points, state, evidence and any open question."""
    return describe_item(f"{item.state.number}) {name_item(item.state.item, t)}", item, t).to_text()


def format_reason_prompt(
    view: AppraisalView, found: AppraisedItem, typed: str, t: Translator
) -> Markup:
    """Show the declared and the typed points as text, and ask for the reason."""
    return ask_reason(view, found, typed, found.version, t).text


def ask_reason(
    view: AppraisalView, found: AppraisedItem, typed: str, version: int, t: Translator
) -> Screen:
    """Ask for the reason of points that were typed without one."""
    return propose_points(view, found, Ruling(typed), version, t, needs_reason=True)


def ask_reason_to_concede(
    view: AppraisalView, found: AppraisedItem, said: ItemExchange, typed: str, t: Translator
) -> Screen:
    """Ask for the reason of points that were conceded without one."""
    return confirm_answer(view, found, said, Ruling(typed), t)


def ask_comment(
    task: TaskView, found: CrossItem, typed: str, version: int, t: Translator
) -> Screen:
    """Ask for the comment that the typed cross-score needs."""
    return cross_view.propose_points(task, found, Ruling(typed), version, t, needs_comment=True)


def format_cross_setup_heading(period: PeriodState, t: Translator) -> Markup:
    """Format a round's heading as text: the period and the cluster."""
    return lay_out_news(t("Cross-scoring"), period, t).to_text()


def format_cross_task_heading(task: TaskView, t: Translator) -> Markup:
    """Format a task's heading as text: the period, the scored unit and the rater."""
    return _lay_out_task(task, t).to_text()


def format_cross_item_title(task: TaskView, found: CrossItem, t: Translator) -> Markup:
    """Format an item's code, name, position in the task and maximum as text."""
    return _lay_out_item(task, found, t).to_text()


def list_units_with_time_left(timer: Timer, limits: Sequence[UnitLimit], t: Translator) -> Markup:
    """List the units that still have time as text, one line for each limit."""
    if not limits:
        return t("No unit has time left at present.")
    return Layout("", entries=list_time_left(timer, limits, t)).to_text()


def format_declared_and_appraised(found: AppraisedItem, t: Translator) -> Markup:
    """Format the declared points and, once the unit may see them, the recognised ones."""
    return Layout("", entries=list_points(found, t)).to_text()


def typed(
    turn: Turn, save: Save, one: Callable[[Turn, int, int], Screen], front: Callable[[Turn], Screen]
) -> Screen:
    """Save typed lines and show `front`, or pass the payload's item and version to `one`."""
    pairs = turn.parse_pairs(TYPED_AT_MOST)
    if pairs and len(pairs) <= LINES_AT_MOST:
        for key, text in pairs:
            save(turn, key, read_verdict(text), None)
        notice = turn.t.n("✅ Saved: %(count)s item.", "✅ Saved: %(count)s items.", len(pairs))
        return front(turn).with_notice(notice)
    if len(turn.args) < _ITEM_ARGUMENTS:  # no item is on screen
        raise UnknownItem(turn.text)
    return one(turn, turn.number(1), turn.number(2))


def format_item_title(view: SheetView, state: ItemState, t: Translator) -> Markup:
    """Return an item's heading for a screen of plain text."""
    return join_lines(
        bold(format_with_code(state.item, t)),
        t("up to %(max)s points", max=format_highest_points(state.item, t)),
        _qualify_item(view, state, t),
    )


def load_sheet_from_payload(turn: Turn) -> SheetView:
    """Return the unit's own sheet that the turn's payload names."""
    return with_args(load_sheet)(turn)


def ask_if_meant(turn: Turn, number: int, text: str, seen: int) -> Screen:
    """Read an implausible answer back for the payload's sheet."""
    sheet_id = load_sheet_from_payload(turn).status.sheet_id
    return confirm_doubtful_answer(turn, sheet_id, number, text, seen)


def offer_missing_evidence(view: SheetView, t: Translator) -> Rows:
    """Offer the first items that lack evidence, or the number and date of their decision."""
    if not view.status.editable:
        return ()
    incomplete = [*view.unproven(), *view.unnamed()][:MAX_ITEM_BUTTONS]
    buttons = [
        button(
            t("📎 Evidence of %(code)s", code=item.item.code),
            "evidence.show",
            view.status.sheet_id,
            item.number,
        )
        for item in incomplete
    ]
    return split_into_rows(buttons, 2)


PAPERS_NAMED = 2


def _name_required_papers(view: SheetView, t: Translator) -> Markup:
    table = view.loaded.table
    papers = [table.evidence_types[entry.evidence] for entry in table.package if entry.required]
    return _join_first(
        [to_plain_text(t.pick(paper.vi, paper.en), 60) for paper in papers], PAPERS_NAMED
    )


def warn_missing_attachments(view: SheetView, t: Translator) -> Markup:
    """Name the required papers while a submitted sheet has no file and can still take one."""
    papers = _name_required_papers(view, t)
    if not papers or view.files or view.status.proxy or view.status.period.stage.is_fixed:
        return NO_WORDS
    return t("Not attached yet: %(papers)s", papers=papers)


def list_accompanying_papers(view: SheetView, t: Translator) -> Markup:
    """List the papers that the criteria table requires together with the sheet."""
    table = view.loaded.table
    if not table.package:
        return NO_WORDS
    return join_lines(
        t("To be sent together with the sheet, by the criteria table:"),
        *(_format_paper(piece, table.evidence_types[piece.evidence], t) for piece in table.package),
    )


def _format_paper(piece: PackagePiece, paper: EvidenceType, t: Translator) -> Markup:
    line = Markup("– {}").format(t.pick(paper.vi, paper.en))
    if piece.signed_by_vi:
        line += t(", signed by: %(who)s", who=piece.signed_by_vi)
    return line if piece.required else line + t(" (if there is one)")


def ask_agreed_points(row: TableRow, item: Item, number: int, t: Translator) -> Screen:
    """Ask for the points that the conference has agreed, and the reason."""
    return ask_right_points(row, item, number, Ruling(), t)


def confirm_agreed_points(
    row: TableRow, item: Item, number: int, typed: str, why: str, t: Translator
) -> Screen:
    """Read the agreed points back before they are recorded."""
    editor = ask_right_points(row, item, number, Ruling(typed, why), t)
    layout = Layout(format_with_code(item, t), row.name, figure=Figure(typed), body=quote(why))
    save = button(
        t("Make the correction"), "objections.record", row.sheet_id, number, style="primary"
    )
    return replace(editor, text=layout.to_text(), layout=layout, rows=((save,), *editor.rows))


def make_labelled_back_row(label: str, name: str, *args: object) -> tuple[Button]:
    """Return the row that the page draws as the arrow in its header."""
    return (button(label, name, *args, role="back"),)


def format_change(item: AppraisedItem, t: Translator) -> Markup:
    """Format a changed item: its declared and recognised points, and the reason."""
    return appraisal_view.list_appraised_item(item, t).to_text()


def list_changes(view: AppraisalView, t: Translator) -> Markup:
    """List the items that are recognised otherwise than declared."""
    return join_lines(*(format_change(item, t) for item in view.differing))


def confirm_rest(view: AppraisalView, part: int, t: Translator) -> Screen:
    """Show the part (from 1) or, with 0, the sheet, above the button that agrees with it."""
    if part:
        return appraisal_view.render_appraisal_part(view, part - 1, 0, t)
    return appraisal_view.render_sheet(view, may_run=False, t=t)


def render_whole_sheet(
    view: AppraisalView, left: int, following: int | None, t: Translator, total: Any = None
) -> Screen:
    """Show a sheet's list; `left` sheets wait, this one among them."""
    others = [following] * (left - 1) if following else []
    return appraisal_view.render_sheet(view, may_run=False, t=t, others=others, total=total)
