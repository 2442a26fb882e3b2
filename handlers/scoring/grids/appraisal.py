"""The appraisal of a sheet as a grid, with each item's evidence beside it."""

from collections.abc import Mapping
from functools import cached_property

from handlers.criteria.scoring_words import explain_scoring
from handlers.scoring.appraising.appraisal_view import can_appraise, format_declared_points
from handlers.scoring.appraising.typed_results import describe_result
from handlers.scoring.appraising.uncounted_words import warn_of_uncounted
from handlers.scoring.grids.base import SheetGrid, make_key
from handlers.scoring.rule_repair import offer_rule_repair
from handlers.scoring.sheets.cells import format_answer_for_cell
from handlers.scoring.sheets.importing.pasting.coded_rows import CodedRows, split_coded_rows
from handlers.scoring.sheets.importing.pasting.rows import FIGURE
from handlers.scoring.wording.item_view import (
    describe_declaration,
    mark_stated_points,
    name_required_evidence,
)
from handlers.toolkit.grid import (
    Cell,
    Column,
    Edit,
    NotSavedError,
    Paste,
    Row,
    RowDetail,
    Summary,
    write_number,
)
from handlers.toolkit.grid_paste import fit_figures
from handlers.toolkit.layout import Figure, Status
from handlers.toolkit.screen import button, join_lines
from models.criteria.rules.table import CriteriaTable, Item
from models.scoring import access
from models.scoring.actions import appraisal as act
from models.scoring.queries.appraisal import AppraisalDetails, AppraisedItem, load_appraisal_details
from models.scoring.queries.appraised_total import sum_appraised
from models.scoring.queries.sheets.evidence import find_cross_duplicates
from models.scoring.rules.column_headings import names_appraisals
from models.scoring.rules.stages import read_verdict
from models.scoring.visibility import build_reader


class AppraisalGrid(SheetGrid):
    """Recognised points and reasons, for whoever appraises the sheet or a part of it."""

    opens_detail = True
    _has_changed = False

    def open(self, *, lock: bool) -> None:
        turn = self.turn
        sheet_id = self.subject_id
        if lock:
            access.hold_period(turn.session, sheet_id)
        self.found = access.require_sheet_to_judge(
            turn.session, turn.me, sheet_id, turn.today, lock=lock
        )

    @cached_property
    def view(self) -> AppraisalDetails:
        """The items that the reader appraises."""
        turn = self.turn
        reader = build_reader(turn.session, turn.me, self.found.period, turn.today)
        return load_appraisal_details(turn.session, self.found, reader, turn.now)

    @cached_property
    def desk(self) -> act.AppraisalDesk:
        """The sheet as actions change it; the grid must have been opened with `lock`."""
        turn = self.turn
        return act.make_appraisal_desk(turn.session, turn.me, self.found, turn.now, self.view)

    @property
    def table(self) -> CriteriaTable:
        return self.view.sheet.loaded.table

    def name_columns(self) -> dict[Column, str]:
        t = self.t
        return {
            "name": t("Content"),
            "maximum": t("Out of"),
            "answer": t("Self-scored"),
            "points": t("Appraised"),
            "note": t("Reason"),
            "evidence": t("Evidence"),
        }

    def summarize(self) -> Summary:
        t = self.t
        view = self.view
        sums = sum_appraised(self.turn.session, self.view)
        link = button(t("Other actions"), "appraisal.whole", self.subject_id)
        if can_appraise(view) and not view.is_sent:
            link = button(
                t("Check and finish"), "appraisal.whole", self.subject_id, style="primary"
            )
        status = (
            Status(t("Result sent"), "good")
            if view.is_sent
            else Status(t("Being appraised"), "waiting")
        )
        return Summary(
            title=self.found.unit_name,
            status=status,
            context=t(
                "%(done)s/%(all)s items · self-scored %(points)s",
                done=view.progress[0],
                all=view.progress[1],
                points=t.points(view.sheet.points),
            ),
            figure=Figure(t.points(sums.total), t("provisional")),
            links=(link,),
            subtotals=self.write_subtotals({**sums.by_part, **sums.by_group}),
            warning=warn_of_uncounted(view, view.items.values(), t),
        )

    def read_item(self, item: Item) -> Row:
        t = self.t
        appraised = self.view.items[item.code]
        declared = self._write_declared(appraised)
        value = ""
        reason = ""
        if judgement := appraised.judgement:
            result = format_answer_for_cell(judgement.answer, t) if judgement.answer else declared
            value = write_number(judgement.points, t) or result
            reason = judgement.reason
        is_open = can_appraise(self.view) and not appraised.working.not_assigned
        columns = self.describe(item)
        columns["answer"] = format_declared_points(appraised, t)
        columns["points"] = Cell("points", value, proposed=declared) if is_open else value
        columns["note"] = Cell("note", reason) if is_open else reason
        columns["evidence"] = self.count_evidence(appraised.state) or t("View")
        hint = join_lines(
            mark_stated_points(appraised.state, t),
            reason and warn_of_uncounted(self.view, [appraised], t),
            appraised.computed and t("Enter the result; the points are calculated from it."),
            judgement
            and judgement.answer
            and describe_result(self.turn, self.view, appraised, judgement.answer),
            appraised.scored_by and t("🏛 Scored by %(body)s", body=appraised.scored_by),
            appraised.waits and t("A question or explanation is awaiting a reply."),
            appraised.waiting_explanation
            and t("Giving points back accepts the explanation, and the unit is told."),
        )
        changed_by = judgement.by if judgement else ""
        return Row(make_key(item), item.label, columns, hint=hint, changed_by=changed_by)

    def _write_declared(self, appraised: AppraisedItem) -> str:
        if not appraised.computed:
            return write_number(appraised.declared, self.t)
        answer = appraised.state.answer
        return format_answer_for_cell(answer, self.t) if answer else ""

    def read_detail(self, key: str) -> RowDetail:
        t = self.t
        turn = self.turn
        item = self.find_item(key)
        sheet = self.view.sheet
        appraised = self.view.items[item.code]
        state = appraised.state
        args = (self.subject_id, appraised.state.number)
        links = [button(t("Open this item"), "appraisal.item", *args)]
        links += offer_rule_repair(turn, sheet, state)
        declared = describe_declaration(
            state, appraised.working, name_required_evidence(sheet, state, t), t
        )
        text = join_lines(explain_scoring(state, t), declared)
        uses = {}
        if state.proof.pieces:
            access.load_sheet_for_evidence(turn.session, turn.me, self.subject_id, turn.today)
            links.append(button(t("Download evidence"), "evidence.of", *args))
            if not self.view.from_outside:
                uses = find_cross_duplicates(turn.session, turn.me, self.found, turn.today)
        return self.show_evidence(sheet, item, text, uses, links)

    def write(self, edit: Edit, values: Mapping[str, str]) -> None:
        appraised = self.view.items[self.find_item(edit.key).code]
        verdict = read_verdict(values["points"])
        points = verdict.value
        reason = verdict.reason or values["note"]
        if not points:
            raise NotSavedError(self.t("Enter the appraised points."))
        recognition = act.parse_recognition(appraised, points)
        if recognition.differs and not reason:
            raise NotSavedError(self.t("Give the reason in the next cell."), "incomplete")
        if edit.values.get("note") and not recognition.differs:
            raise NotSavedError(self.t("A reason is only saved if the points change."))
        reason = act.check_change_reason(appraised, recognition, reason)
        self._has_changed |= act.enter_judgement(self.desk, appraised, recognition, reason, None)

    def fit_paste(self, paste: Paste) -> list[Edit]:
        """Take points by their codes or from the cursor down, and reasons from the next column."""
        if coded := split_coded_rows(paste.text, self.table):
            return self._fit_coded_rows(coded)
        reasons = paste.columns[1] if paste.columns[1:] else ()
        if paste.cell != "points" or any(map(FIGURE.fullmatch, reasons)):
            return []
        edits = fit_figures(self.read_rows(), paste, columns=2)
        if any(reasons[len(edits) :]) or self.is_read_otherwise(paste, (x.key for x in edits)):
            return []
        for edit, reason in zip(edits, reasons, strict=False):
            edit.values |= {"note": reason} if reason else {}
        return edits

    def _fit_coded_rows(self, rows: CodedRows) -> list[Edit]:
        if rows.strays or (rows.heading and not names_appraisals(rows.heading)):
            return []
        edits = []
        for code, points in rows.values.items():
            reason = {"note": rows.remarks[code]} if rows.remarks.get(code) else {}
            edits.append(Edit(make_key(self.table.get_item(code)), {"points": points, **reason}))
        return edits

    def hand_over_paste(self, _paste: Paste) -> tuple[str, str]:
        raise NotSavedError(
            self.t(
                "Copy only the appraised points, without headings, subtotals or empty cells. The "
                "items' codes may stand before them, and the reasons behind them."
            )
        )

    def finish_writing(self) -> None:
        if self._has_changed:
            act.finish_judging(self.desk)
            del self.view, self.desk
