"""Sheets without a database, and workbooks filled in as a person at a desk would."""

import json
from datetime import UTC, datetime, timedelta
from decimal import Decimal
from io import BytesIO
from random import Random

from openpyxl import load_workbook

from handlers.criteria.sheetbook.layout import MARK, NOTE, RESULT, TARGET, lay_out_sheet
from models.criteria.queries import parse_stored_table
from models.criteria.rules.answers import Answer
from models.criteria.rules.items import is_complete
from models.criteria.rules.kinds import COUNTING, RuleKind
from models.criteria.rules.points import sum_sheet
from models.scoring import access
from models.scoring.queries.period import PeriodState
from models.scoring.queries.sheets.evidence import EvidenceCounts
from models.scoring.queries.sheets.sheet import (
    ItemState,
    SheetDetails,
    SheetStatus,
    compute_automatic_values,
    load_sheet_details,
)
from models.scoring.tables import PeriodCode, SheetState
from models.shared.dates import get_local_date
from models.shared.points import ZERO
from tests.criteria.rules.criteria_tables import sample_document
from tests.scoring.sheets.sheet_helpers import sheet_of

NOW = datetime(2026, 11, 9, 1, 30, tzinfo=UTC)


def view_of(
    document=None,
    answers=None,
    *,
    notes=None,
    targets=None,
    days=0,
    versions=None,
    unit_name="Cục Hải quan",
    code=PeriodCode.YEAR_END,
    state=SheetState.DRAFT,
    sheet_id=7,
    unit_id=3,
    late_points=ZERO,
    proven=True,
):
    """A unit's sheet; `targets`: code -> the head's, none for what was not assigned."""
    loaded = parse_stored_table(json.dumps(document or sample_document(), default=str))
    answers, notes, targets = answers or {}, notes or {}, targets or {}
    optional = next(
        (period.optional_sections for period in loaded.table.periods if period.code == code), ()
    )
    totals = sum_sheet(
        loaded.table,
        answers,
        automatic=compute_automatic_values(days),
        targets={code: value for code, value in targets.items() if value is not None},
        optional_parts=frozenset(optional),
        unproven=frozenset() if proven else loaded.evidence_required,
    )
    proof = EvidenceCounts(1, 1, 1) if proven else EvidenceCounts(0, 0, 0)
    items = {
        item.code: _state(loaded, item, answers, notes, targets, totals, versions or {}, proof)
        for item in loaded.table.items
    }
    due = NOW + timedelta(days=14)
    period = PeriodState(
        period_id=5,
        cluster_id=2,
        cluster_name="Cụm thi đua số 10",
        year=2026,
        code=code,
        criteria_set_id=1,
        due_at=due,
        closes_at=due,
        grace_days=0,
        late_per_day=ZERO,
        late_cap=ZERO,
        published=False,
        over=False,
        is_unreviewed=False,
        is_review_over=False,
    )
    status = SheetStatus(
        sheet_id,
        period,
        unit_id,
        unit_name,
        state,
        due,
        totals.answered,
        totals.countable,
        totals.final,
        "",
        days,
        late_points,
        editable=state is not SheetState.SUBMITTED,
    )
    return SheetDetails(status, loaded, items, totals, None)


def view_on(stage, phone):
    """The sheet that the phone's card is about, as it is now."""
    now, sheet_id = stage.clock(), sheet_of(phone)
    return stage.do(
        lambda session: load_sheet_details(
            session, access._load_unchecked_sheet(session, sheet_id, get_local_date(now)), now
        )
    )


def _state(loaded, item, answers, notes, targets, totals, versions, proof):
    code = item.code
    answer, target = answers.get(code), targets.get(code)
    complete = answer is not None and is_complete(item, answer, target)
    return ItemState(
        item,
        loaded.number_of[code],
        loaded.part_of[code],
        answer,
        complete,
        totals.workings[code].points if complete else None,
        notes.get(code, ""),
        versions.get(code, 1 if answer or code in notes else 0),
        "",
        None,
        target,
        code in targets and target is None,
        proof,
    )


def any_answer(item, rng: Random, assigned=None):
    """An answer that an official may give for `item`."""
    if item.na_allowed and rng.random() < 0.2:
        return Answer(not_assigned=True)
    times = {violation.code: rng.choice([0, 0, 1, 2, 5, 9]) for violation in item.counted}
    amount = Decimal(rng.randrange(0, 13_000)) / 100
    if item.kind is RuleKind.SUBTRACT:
        return Answer(counts=times)
    if item.kind is RuleKind.TIERED:
        return Answer(tier=rng.randint(1, len(item.tiers)))
    if item.kind is RuleKind.BINARY:
        return Answer(met=rng.random() < 0.7)
    if item.kind in (RuleKind.PROPORTIONAL, RuleKind.TARGET_LEADER):
        own = assigned is None and item.target is None
        target = Decimal(rng.randrange(100, 13_000)) / 100 if own else None
        return Answer(actual=amount, target=target, counts=times if item.counted else {})
    times = Answer(count=rng.choice([0, 1, 2, 3, 7]))
    points = Answer(actual=item.max * 37 / 100)
    others = {RuleKind.POINTS: points, **dict.fromkeys(COUNTING, times)}
    return others.get(
        RuleKind.POINTS if item.is_given else item.kind
    ) or item.rule.make_best_answer(item, assigned)


def any_answers(view, seed, share=1.0):
    """Answers to about that share of a sheet's items."""
    rng = Random(seed)  # noqa: S311 - the same chances each time
    return {
        code: any_answer(state.item, rng, state.target)
        for code, state in view.items.items()
        if rng.random() < share
    }


class WorkbookEditor:
    """A workbook open at a desk: cells are filled in by item, then it is saved."""

    def __init__(self, content, view):
        self.book = load_workbook(BytesIO(content))
        self.page = self.book.worksheets[0]
        self.view = view
        self.blocks = {block.item.code: block for block in lay_out_sheet(view).blocks}

    def place(self, code, column=RESULT, violation=None):
        """Where something of an item is filled in: "G12"."""
        block = self.blocks[code]
        if violation is None:
            return f"{column}{block.row}"
        return next(
            f"{column}{row}"
            for block_violation, row in block.below
            if block_violation.code == violation
        )

    def write(self, code, value, column=RESULT, violation=None):
        self.page[self.place(code, column, violation)] = value

    def answer(self, code, answer, t):
        """Fill in an answer as its kind asks."""
        item = self.blocks[code].item
        if answer.not_assigned:
            self.write(code, "x", MARK)
            return
        if answer.tier is not None:
            tier = item.tiers[answer.tier - 1]
            self.write(code, t.pick(tier.vi, tier.en))
        elif answer.met is not None:
            self.write(code, str(t("Met") if answer.met else t("Not met")))
        elif answer.count is not None:
            self.write(code, answer.count)
        elif answer.actual is not None:
            self.write(code, float(answer.actual))
        if answer.target is not None:
            self.write(code, float(answer.target), TARGET)
        for violation, times in answer.counts.items():
            self.write(code, times, violation=violation)

    def note(self, code, text):
        self.write(code, text, NOTE)

    def save(self):
        content = BytesIO()
        self.book.save(content)
        return content.getvalue()
