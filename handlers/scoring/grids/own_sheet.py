"""A unit's own sheet as a grid."""

import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from decimal import Decimal
from functools import cached_property

from handlers.criteria.kinds.view import format_unit_suffix, get_target
from handlers.criteria.scoring_words import describe_violation, explain_scoring
from handlers.documents.paper.typesetting import unescape_text
from handlers.scoring.grids.base import SheetGrid, make_key
from handlers.scoring.grids.pasting import prepare_paste
from handlers.scoring.layouts import join_with_dots
from handlers.scoring.sheets.answer_confirmation_view import explain_how_answer_was_read
from handlers.scoring.sheets.attachments.evidence import convert_upload
from handlers.scoring.sheets.cells import combine_cells_into_answer, edit_cells, make_cells
from handlers.scoring.sheets.item import find_known_target_of
from handlers.scoring.sheets.item_hints_view import (
    KnownTarget,
    describe_known_target,
    describe_midyear,
    lacks_attachments,
)
from handlers.scoring.sheets.part_view import name_confirmation
from handlers.scoring.sheets.submitting.submission_view import describe_approval, describe_lateness
from handlers.scoring.sheets.typed_lines_view import describe_reading
from handlers.scoring.wording.item_points import format_item_points
from handlers.scoring.wording.item_view import (
    explain_stating_points,
    format_answer,
    mark_confirmed_together,
    mark_stated_points,
    name_required_evidence,
)
from handlers.toolkit.formatting import period_of, quote
from handlers.toolkit.grid import (
    Cell,
    CellCorrection,
    Column,
    Edit,
    NotSavedError,
    Paste,
    Press,
    Row,
    RowDetail,
    Summary,
    write_number,
)
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Figure, Status
from handlers.toolkit.route import pack
from handlers.toolkit.screen import button, join_lines, to_plain_text
from handlers.toolkit.turn import Turn, Upload
from models.criteria.refusals import UnknownLevel, YesOrNoNeeded
from models.criteria.rules.answers import PERCENT
from models.criteria.rules.kinds import RuleKind
from models.criteria.rules.partial_answers import (
    is_answer,
    lacks_target,
    read_lone_amount,
    write_amount,
)
from models.criteria.rules.plausibility import find_doubt, replace_result
from models.criteria.rules.readings import list_readings
from models.criteria.rules.table import CriteriaTable, Item
from models.scoring import access
from models.scoring.actions.sheets import evidence, midyear, parts
from models.scoring.actions.sheets import sheet as act
from models.scoring.queries.sheets.claims import find_claim, find_latest_batch, list_claims
from models.scoring.queries.sheets.evidence import find_reused_evidence
from models.scoring.queries.sheets.sheet import (
    ItemState,
    SheetDetails,
    SheetRows,
    load_sheet_details,
)
from models.scoring.tables import SheetState
from models.shared.refusals import Refusal, UnknownButton

CHOICE_FITS = 16
"""Characters that a closed list shows; a longer choice is repeated under the item."""


class OwnGrid(SheetGrid):
    """Answers, notes and evidence, for those who speak for the unit."""

    _has_changed = False

    def open(self, *, lock: bool) -> None:
        turn = self.turn
        self._pressed: set[str] = set()
        if lock:  # in the order in which attaching and handing in take their locks
            access.hold_period(turn.session, self.subject_id)
        self.found = access.load_own_sheet(
            turn.session, turn.me, self.subject_id, turn.today, lock=lock
        )

    @cached_property
    def view(self) -> SheetDetails:
        """The sheet with all its items."""
        return self._load_view()

    def _load_view(self, rows: SheetRows | None = None) -> SheetDetails:
        turn = self.turn
        opened = self.found
        # Otherwise a viewer only adds the search for a change to undo, which no grid offers.
        viewer = turn.me.person_id if opened.is_being_replaced else None
        return load_sheet_details(turn.session, opened, turn.now, viewer, rows=rows)

    @cached_property
    def desk(self) -> act.LockedSheet:
        """The sheet as actions change it; the grid must have been opened with `lock`."""
        return act.require_editable_sheet(
            self.turn.session, self.turn.me, self.found, self.turn.now
        )

    @property
    def table(self) -> CriteriaTable:
        return self.view.loaded.table

    def name_columns(self) -> dict[Column, str]:
        t = self.t
        return {
            "name": t("Content"),
            "maximum": t("Out of"),
            "answer": t("Result"),
            "points": t("Points"),
            "evidence": t("Evidence"),
            "note": t("Note"),
        }

    def summarize(self) -> Summary:
        t = self.t
        view = self.view
        status = self.view.status
        links = [button(t("Excel, PDF, more"), "sheet.downloads", self.subject_id)]
        if status.editable:
            links.append(
                button(t("Check and submit"), "sheet.check", self.subject_id, style="primary")
            )
        else:  # withdrawing, or asking for more time
            links.append(button(t("Other actions"), "sheet.show", self.subject_id))
        is_submitted = status.state == SheetState.SUBMITTED
        submission_status = (
            Status(t("Submitted"), "good")
            if is_submitted
            else Status(t("Not submitted"), "waiting")
        )
        return Summary(
            title=period_of(status.period, t),
            status=submission_status,
            context=t(
                "%(done)s/%(all)s items · due %(day)s",
                done=view.totals.answered,
                all=view.totals.countable,
                day=t.day(status.due_at, self.turn.now),
            ),
            figure=Figure(t.points(view.points), f"/{t.points(self.table.scale.base_max)}"),
            links=tuple(links),
            subtotals=self.write_subtotals({**view.totals.by_part, **view.totals.by_group}),
            warning="" if is_submitted else self._write_warning(),
        )

    def _write_warning(self) -> str:
        t = self.t
        status = self.view.status
        return join_lines(
            describe_lateness(status, t),
            status.replaces
            and t(
                "✍️ The sheet entered by %(name)s counts until you submit this one.",
                name=status.replaces.by,
            ),
            status.returned_why
            and t("The head of the cluster has returned the sheet. Reason:")
            + quote(status.returned_why),
            describe_approval(status, t),
            not status.editable and t("Submissions have closed."),
        )

    def read_item(self, item: Item) -> Row:
        t = self.t
        state = self.view.items[item.code]
        takes_files = self.view.takes_evidence(item.code)
        is_editable = self.view.status.editable
        columns = self.describe(item)
        columns["points"] = format_item_points(item, state.points, t)
        columns["evidence"] = self.count_evidence(state) or (t("+ Add") if takes_files else "")
        columns["note"] = Cell("note", state.note) if is_editable else state.note
        below: tuple[tuple[str, Cell | str], ...] = ()
        hint = self._write_hint(state)
        cells = make_cells(state, t) if is_editable else {}
        if is_editable:
            columns["answer"] = cells.get("result", "")
            if known := self._find_known_target(state):
                cells["target"] = replace(cells["target"], placeholder=write_number(known.value, t))
                hint = hint or describe_known_target(state, known, t)
            if item.tiers and len(cells["result"].label) > CHOICE_FITS:
                hint = hint or cells["result"].label
            below = tuple(
                (
                    describe_violation(item, index, t),
                    cells.get(violation.code, ""),
                )
                for index, violation in enumerate(item.violations)
            )
        elif state.answer:
            columns["answer"] = format_answer(item, state.answer, t)
        return Row(
            make_key(item),
            item.label,
            columns,
            hint=join_with_dots(
                self._describe_claim(state), hint, describe_midyear(self.view, state, t)
            ),
            below=below,
            changed_by=state.by,
            takes_files=takes_files,
            target=cells.get("target"),
            presses=tuple(_list_presses(self.view, state, t)) if is_editable else None,
        )

    def _describe_claim(self, state: ItemState) -> str:
        """Say what the part's button would store, or that it has stored this answer."""
        t = self.t
        claim = find_claim(self.view, state)
        if claim is None:
            return mark_confirmed_together(state, t)
        return t(
            "If left blank and confirmed: %(answer)s",
            answer=format_answer(state.item, claim.answer, t),
        )

    def _find_known_target(self, state: ItemState) -> KnownTarget | None:
        """Return the target that an empty cell stands for."""
        if state.answer is not None or not lacks_target(state.item, state.target):
            return None
        return find_known_target_of(self.turn, self.view, state)

    def _write_hint(self, state: ItemState) -> str:
        t = self.t
        item = state.item
        target = get_target(state)
        if mark := mark_stated_points(state, t):
            return mark
        if state.complete and state.points is None:
            return t("→ calculated across the cluster after the deadline")
        if state.not_assigned:
            return t("target not assigned")
        if target and (target, item.unit) != (Decimal(100), PERCENT):
            return t(
                "Unit's target: %(target)s", target=t.points(target) + format_unit_suffix(item)
            )
        return explain_scoring(state, t) if item.per_unit else ""

    def read_detail(self, key: str) -> RowDetail:
        t = self.t
        item = self.find_item(key)
        state = self.view.items[item.code]
        args = (self.subject_id, state.number)
        links = [
            button(t("Open this item"), "sheet.item", *args),
            button(t("Manage evidence"), "evidence.show", *args),
        ]
        text = join_lines(
            explain_scoring(state, t),
            explain_stating_points(item, t),
            item.na_allowed and t("If it was not assigned, enter “NA”."),
            name_required_evidence(self.view, state, t),
        )
        uses = find_reused_evidence(self.turn.session, self.found)
        return self.show_evidence(self.view, item, text, uses, links)

    def write(self, edit: Edit, values: Mapping[str, str]) -> None:
        state = self.view.items[self.find_item(edit.key).code]
        if answered := [value for name, value in edit.values.items() if name != "note"]:
            values = {**values, **self._edit_cells(state, edit.values)}
            if not edit.confirmed:
                self._check_meaning(state, edit.values)
            text = combine_cells_into_answer(state.item, values)
            if not text and any(answered):
                raise NotSavedError(self.t("Enter the result too."))
            if (
                read_lone_amount(state.item, values.get("result", ""), state.target)
                and not values["target"]
            ):
                raise NotSavedError(self._ask_for_target(state.item))
            is_new_result = edit.values.keys() & {"result", "target"} or "result" not in values
            if text and is_new_result and not edit.confirmed:
                self._check_plausible(state, values.get("result", ""), text)
            try:
                # A row has one edit, so a long column can be written in one flush.
                with self.turn.session.no_autoflush:
                    self._has_changed |= act.enter_answer(self.desk, state.item, text)
            except (UnknownLevel, YesOrNoNeeded) as refusal:  # worded for buttons and typing
                raise NotSavedError(self.t("Open the cell's list and choose.")) from refusal
        if values["note"] != state.note:
            self._has_changed |= act.enter_note(self.desk, state.item, values["note"])

    def _edit_cells(self, state: ItemState, edits: Mapping[str, str]) -> dict[str, str]:
        values = edit_cells(state, edits, self.t)
        if values.get("target") == "" and (known := self._find_known_target(state)):
            values["target"] = write_amount(known.value)
        return values

    def _check_meaning(self, state: ItemState, edits: Mapping[str, str]) -> None:
        """Offer to save a number as points if it is an unlikely result, or cannot be one."""
        t = self.t
        cell = next(iter(make_cells(state, self.t).values()))
        text = edits.get(cell.name, "")
        *results, points = list_readings(state.item, text, state.target, is_asked=True)
        if cell.choices or points == text:
            return
        stated = describe_reading(self.view, state, points, t)
        correction = CellCorrection(
            cell.name, points, to_plain_text(t("Save %(value)s", value=stated))
        )
        if not results:
            raise NotSavedError(t("Did you mean “%(read)s”?", read=stated), "refused", correction)
        result = self._describe_edits(state, edits)
        raise NotSavedError(
            t("%(read)s or %(likely)s?", read=result, likely=stated), "doubt", correction
        )

    def fit_paste(self, paste: Paste) -> list[Edit]:
        edits = super().fit_paste(paste)
        return edits if all(map(self._is_plain_figure, edits)) else []

    def _is_plain_figure(self, edit: Edit) -> bool:
        """Say whether a pasted figure has one meaning, and cannot be meant for a count below."""
        state = self.view.items[self.find_item(edit.key).code]
        (figure,) = edit.values.values()
        is_clear = list_readings(state.item, figure, state.target) == [figure]
        return "target" in edit.values or (is_clear and not state.item.counted)

    def hand_over_paste(self, paste: Paste) -> tuple[str, str]:
        return pack("sheet.show", self.subject_id), prepare_paste(self, paste, _can_read)

    def _describe_edits(self, state: ItemState, edits: Mapping[str, str]) -> str:
        try:
            text = combine_cells_into_answer(state.item, self._edit_cells(state, edits))
        except Refusal as refusal:
            return unescape_text(refusal.describe(self.t))
        return unescape_text(describe_reading(self.view, state, text, self.t)) if text else ""

    def finish_writing(self) -> None:
        if self._has_changed:
            self.view = self._load_view(act.finish_entering(self.desk))

    def press(self, key: str, payload: str) -> None:
        _serve_press(self.turn, self.subject_id, self.find_item(key).code, payload)
        self._pressed.add(key)
        self.view = self._load_view()

    def list_affected(self, keys: Iterable[str]) -> set[str]:
        """Add the row with each part's buttons, and after a press all rows of its part."""
        affected = set(keys)
        for part in self.table.parts:
            rows = [make_key(item) for item in part.items]
            if not affected.isdisjoint(rows):
                affected.update(rows[-1:] if self._pressed.isdisjoint(rows) else rows)
        return affected

    def _ask_for_target(self, item: Item) -> str:
        if item.kind is RuleKind.TARGET_LEADER:
            return self.t("Enter the target in the cell below; 0 if none was set.")
        return self.t("Enter the target in the cell below.")

    def _check_plausible(self, state: ItemState, typed: str, answer: str) -> None:
        t = self.t
        item = state.item
        if doubt := find_doubt(item, answer, state.target):
            reading = explain_how_answer_was_read(state, doubt, t)
            if doubt.likely is None:
                raise NotSavedError(t("Did you mean “%(read)s”?", read=reading), "doubt")
            likely = t.points(doubt.likely) + format_unit_suffix(item)
            label = to_plain_text(t("Save %(value)s", value=likely))
            correction = CellCorrection("result", replace_result(typed, doubt.likely), label)
            meant = describe_reading(self.view, state, replace_result(answer, doubt.likely), t)
            question = t("%(read)s or %(likely)s?", read=reading, likely=meant)
            raise NotSavedError(question, "doubt", correction)

    def attach(self, key: str, upload: Upload) -> None:
        turn = self.turn
        code = self.find_item(key).code
        evidence.attach_file(
            turn.session, turn.me, self.subject_id, code, convert_upload(upload), "", turn.now
        )
        del self.view


def _can_read(item: Item, text: str, target: Decimal | None) -> bool:
    """Say whether a text answers an item, or would with its target."""
    readings = list_readings(item, text, target)
    return any(is_answer(item, x, target) or read_lone_amount(item, x, target) for x in readings)


# -- the buttons in the rows: confirm a part, undo that, copy from mid-year ------------------------

_PAYLOAD = re.compile(r"([a-z]+)((?:-[0-9]{1,9})+)")


def _list_presses(view: SheetDetails, state: ItemState, t: Translator) -> Iterator[Press]:
    """Yield an item's buttons. Those of a whole part stand at its last item, below all claims."""
    code = state.item.code
    if state.answer is None and code in view.midyear:
        yield _make_press(t("As at mid-year"), "midyear", state.version)
    elif lacks_attachments(view, state):
        yield _make_press(t("Copy the mid-year note and evidence"), "reuse", state.version)
    part = next(part for part in view.loaded.table.parts if part.code == state.part)
    if code != part.items[-1].code:
        return
    states = view.list_in_part(part.code)
    if claims := list_claims(view, states):
        label = name_confirmation(claims, t, is_whole=len(claims) == len(states))
        stamps = (claim.stamp for claim in claims)
        yield _make_press(t("Part %(code)s", code=part.label) + ": " + label, "rest", *stamps)
    if batch := find_latest_batch(states):
        count = sum(other.batch == batch for other in states)
        yield _make_press(t("Undo the %(count)s confirmed items", count=count), "unrest", batch)


def _make_press(label: str, verb: str, *numbers: int) -> Press:
    return Press(to_plain_text(label, len(label)), "-".join(map(str, (verb, *numbers))))


def _serve_press(turn: Turn, sheet_id: int, code: str, payload: str) -> None:
    """Do what a button in an item's row stands for. Raises a Refusal."""
    parsed = _PAYLOAD.fullmatch(payload)
    numbers = [int(number) for number in parsed[2].split("-")[1:]] if parsed else []
    args = (turn.session, turn.me, sheet_id)
    match parsed and parsed[1]:
        case "rest":
            parts.confirm_together(*args, set(numbers), turn.now)
        case "unrest":
            parts.undo_batch(*args, numbers[0], turn.now)
        case "midyear":
            midyear.copy_answer(*args, code, numbers[0], turn.now)
        case "reuse":
            midyear.copy_attachments(*args, code, turn.now)
        case _:
            raise UnknownButton
