"""Plan what happens to a period's sheets if it switches to the criteria table now in force."""

from collections import defaultdict
from collections.abc import Collection, Mapping
from dataclasses import dataclass, replace
from hashlib import sha256

from sqlalchemy import ColumnElement
from sqlmodel import Session, col

from models.criteria.queries import (
    LoadedCriteria,
    find_current,
    get_cached_table,
    load_current_criteria,
)
from models.criteria.rules.answers import Answer
from models.criteria.rules.assignments import Assignments, Unmatched
from models.criteria.rules.item_matching import (
    carry_answer,
    find_rewordings,
    match_items,
    scores_alike,
)
from models.criteria.tables import CriteriaSet, SetState
from models.scoring.queries.moved_assignments import plan_assignments
from models.scoring.queries.period import is_of_periods, is_self_scored
from models.scoring.queries.progress_board import (
    PeriodSheets,
    Targets,
    list_cluster_periods,
    load_period_sheets,
)
from models.scoring.queries.sheets.proxy import adapt_table
from models.scoring.queries.sheets.sheet import add_up_answers
from models.scoring.refusals import ComesOfPeriods, CrossScoredAlready, PeriodNotInTable, WrongStage
from models.scoring.rules.proxy import ProxyEntry
from models.scoring.tables import Appraisal, CrossRound, Entry, Evidence, Period, Sheet, SheetState
from models.shared.tables import select_columns

REWORDINGS_ASKED = 60
"""The head's answers about them have to fit into a button."""


@dataclass(frozen=True, slots=True)
class Swap:
    """Two criteria tables and their matching items: old code -> new code."""

    old: LoadedCriteria
    new: LoadedCriteria
    matches: Mapping[str, str]

    def carry(self, code: str, answer: Answer, targets: Targets) -> Answer | None:
        """Convert an answer to the new table and its `targets`; None if it cannot be kept."""
        match = self.matches.get(code)
        if match is None:
            return None
        return carry_answer(self.old.items[code], self.new.items[match], answer, targets.get(match))

    def adapt(self, entry: ProxyEntry | None) -> Swap:
        """Return the swap for a sheet entered on its unit's behalf, whose totals count as items."""
        if entry is None:
            return self
        totals = entry.answers.keys() - self.old.items.keys()
        old, new = adapt_table(self.old, totals), adapt_table(self.new, totals)
        reworded = {
            code: match
            for code, match in self.matches.items()
            if code in old.items and match in new.items
        }
        return Swap(old, new, reworded | match_items(old.table, new.table))

    def keeps_points(self, code: str, old_targets: Targets, new_targets: Targets) -> bool:
        """Return whether an old item's points, and so its appraisal, hold in the new table."""
        match = self.matches.get(code)
        return (
            match is not None
            and old_targets.get(code) == new_targets.get(match)
            and scores_alike(self.old.items[code], self.new.items[match])
        )


@dataclass(frozen=True, slots=True)
class SheetOutcome:
    """What a swap does to one sheet. Items are named by their old codes."""

    unit_id: int
    kept: int
    lost: tuple[str, ...]
    """Items whose answer, note or evidence has no place in the new table."""
    goes_back: bool
    """It was handed in, but its answers, gaps or total would differ from its receipt."""
    drops_entry: bool = False
    """It is a proxy entry that would differ from its receipt, and has to be entered again."""


@dataclass(frozen=True, slots=True)
class SwapPlan:
    """The effects of a swap, shown to the head before she confirms it."""

    criteria: CriteriaSet
    swap: Swap
    sheets: Mapping[int, SheetOutcome]
    lost_appraisals: int
    old_targets: Mapping[int, Targets]
    """The targets by which the period has been scored, by unit id."""
    assignments: Assignments
    """Those of the new table, after the swap."""
    unmatched: Unmatched
    rewordings: tuple[tuple[str, str], ...]
    """(Old code, new code) of items that may be the same criterion in other words."""

    @property
    def fingerprint(self) -> str:
        """A hash of the new table and the losses, to check that they are still those shown."""
        costs = [
            (key, sheet.lost, sheet.goes_back, sheet.drops_entry)
            for key, sheet in self.sheets.items()
        ]
        shown = (self.criteria.id, costs, self.lost_appraisals, self.unmatched.codes)
        return sha256(repr(shown).encode()).hexdigest()[:8]


def is_outdated(session: Session, period: Period) -> bool:
    """Return whether a running period is scored by another table than the one in force."""
    if not period.stage.is_running or is_of_periods(period):
        return False
    current = find_current(session, period.cluster_id, period.year)
    return current is not None and current.id != period.criteria_set_id


def list_outdated_periods(session: Session, cluster_id: int, year: int) -> list[Period]:
    """List the year's running periods that could take the table in force, newest first."""
    periods = list_cluster_periods(session, cluster_id)
    return [period for period in periods if period.year == year and is_outdated(session, period)]


def find_period_for_draft(session: Session, draft: CriteriaSet) -> Period | None:
    """Return the newest running period that could be scored by a draft once it is adopted."""
    if draft.state != SetState.DRAFT:
        return None
    current = find_current(session, draft.cluster_id, draft.year)
    if current is None or current.version > draft.version:
        return None
    for period in list_cluster_periods(session, draft.cluster_id):
        if period.year == draft.year and period.stage.is_running and not is_of_periods(period):
            table = get_cached_table(session, draft.id, draft.content_hash).table
            if is_self_scored(table, period.code) and not session.get(CrossRound, period.id):
                return period
    return None


def plan_swap(
    session: Session,
    period: Period,
    draft: CriteriaSet | None = None,
    same: Collection[int] = (),
) -> SwapPlan | None:
    """Plan a swap without changing anything; return None if the period has the table in force.

    `draft` is tried in place of the table in force. `same` has the positions of those of the
    plan's `rewordings` that are the same criterion.
    Raises WrongStage, ComesOfPeriods, CrossScoredAlready, PeriodNotInTable.
    """
    if not period.stage.is_running:
        raise WrongStage(period.stage)
    if is_of_periods(period):
        raise ComesOfPeriods
    if session.get(CrossRound, period.id) is not None:
        raise CrossScoredAlready
    criteria = draft or load_current_criteria(session, period.cluster_id, period.year)
    if criteria.id == period.criteria_set_id:
        return None
    new = get_cached_table(session, criteria.id, criteria.content_hash)
    if not is_self_scored(new.table, period.code):
        raise PeriodNotInTable
    all_sheets = load_period_sheets(session, period)
    matches = match_items(all_sheets.loaded.table, new.table)
    rewordings = tuple(
        find_rewordings(all_sheets.loaded.table, new.table, matches)[:REWORDINGS_ASKED]
    )
    matches |= dict(pair for position, pair in enumerate(rewordings) if position in same)
    swap = Swap(all_sheets.loaded, new, matches)
    replaced = session.get_one(CriteriaSet, period.criteria_set_id)
    assignments, unmatched = plan_assignments(session, replaced, criteria, matches)
    targets = {sheet.id: assignments.targets.get(sheet.unit_id, {}) for sheet in all_sheets.sheets}
    noted = _list_codes(session, period, Entry, col(Entry.note) != "")
    proven = _list_codes(session, period, Evidence, col(Evidence.removed_at).is_(None))
    appraised = _list_codes(session, period, Appraisal)
    sheets = {sheet.id: sheet for sheet in all_sheets.sheets}
    swaps = {key: swap.adapt(all_sheets.entries.get(key)) for key in sheets}
    own = replace(all_sheets, entries={})
    outcomes = {
        key: _plan_sheet(own, swap, sheet, noted[key] | proven[key], targets[key])
        for key, sheet in sheets.items()
    }
    for key in all_sheets.entries:
        entered = _plan_sheet(all_sheets, swaps[key], sheets[key], set(), targets[key])
        lost = tuple(sorted({*entered.lost, *outcomes[key].lost}))
        outcomes[key] = replace(entered, lost=lost, goes_back=False, drops_entry=entered.goes_back)
    lost_appraisals = sum(
        outcomes[key].drops_entry
        or code in outcomes[key].lost
        or not swaps[key].keeps_points(code, all_sheets.get_targets(sheet), targets[key])
        for key, sheet in sheets.items()
        for code in appraised[key]
    )
    return SwapPlan(
        criteria=criteria,
        swap=swap,
        sheets=outcomes,
        lost_appraisals=lost_appraisals,
        old_targets=all_sheets.targets,
        assignments=assignments,
        unmatched=unmatched,
        rewordings=rewordings,
    )


def _plan_sheet(
    sheets: PeriodSheets, swap: Swap, sheet: Sheet, annotated: set[str], targets: Targets
) -> SheetOutcome:
    answers = sheets.get_answers(sheet)
    carried = {code: swap.carry(code, answer, targets) for code, answer in answers.items()}
    kept = {swap.matches[code]: answer for code, answer in carried.items() if answer is not None}
    lost = {code for code, answer in carried.items() if answer is None}
    lost |= annotated - swap.matches.keys()
    proven = {swap.matches.get(code) for code in sheets.proven.get(sheet.id, ())}
    terms = (sheet.late_days, sheets.period)
    before = add_up_answers(
        swap.old, answers, sheets.get_targets(sheet), *terms, unproven=sheets.get_unproven(sheet)
    )
    after = add_up_answers(
        swap.new, kept, targets, *terms, unproven=swap.new.evidence_required - proven
    )
    new_gaps = set(after.missing) - {swap.matches.get(code) for code in before.missing}
    differs = bool(lost or new_gaps) or before.final != after.final
    goes_back = differs and sheet.state == SheetState.SUBMITTED
    return SheetOutcome(sheet.unit_id, len(kept), tuple(sorted(lost)), goes_back)


def _list_codes(
    session: Session,
    period: Period,
    table: type[Entry | Evidence | Appraisal],
    *conditions: ColumnElement[bool],
) -> Mapping[int, set[str]]:
    """Map sheet ids to the item codes that have a row in `table` meeting the conditions."""
    query = (
        select_columns(table.sheet_id, table.code)
        .join(Sheet, col(Sheet.id) == table.sheet_id)
        .where(col(Sheet.period_id) == period.id, *conditions)
    )
    codes: dict[int, set[str]] = defaultdict(set)
    for sheet_id, code in session.execute(query).all():
        codes[sheet_id].add(code)
    return codes
