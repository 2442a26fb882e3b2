"""From answers to the points of a whole sheet, its grade, and what lateness costs."""

from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from decimal import ROUND_DOWN, Decimal
from fractions import Fraction

from models.criteria.rules.answers import Answer
from models.criteria.rules.items import NOTHING, UNANSWERED, compute_item_points
from models.criteria.rules.kinds import ADDED, COUNTING
from models.criteria.rules.kinds.rule import Working
from models.criteria.rules.settings import FULL_MARKS, Scale
from models.criteria.rules.table import CriteriaTable, Group, Item
from models.criteria.rules.terms import SUBMISSION_LOG
from models.shared.dates import (
    compute_day_end,
    compute_working_day_end,
    count_days_between,
    get_local_date,
)
from models.shared.points import HUNDREDTH, ZERO, round_half_up, round_points

# -- summing --------------------------------------------------------------------------------------


Points = Mapping[str, Decimal]
NO_CODES: frozenset[str] = frozenset()
REMEMBERED = 5000
"""The most workings that a table caches: those of about a hundred sheets."""


@dataclass(frozen=True, slots=True)
class Sums:
    """A unit's points, part by part and together.

    `by_part`: part code -> points, bonus and deductions after their caps, both 0 or more.
    `assigned_by_part`: the most each section could give this unit. `base` is the sum of the
    sections, `rescaled_base` what it comes to on the scale's base_max.
    """

    by_part: Points
    assigned_by_part: Points
    base: Decimal
    assigned_max: Decimal
    rescaled_base: Decimal
    bonus: Decimal
    deductions: Decimal
    final: Decimal
    by_group: Points = field(default_factory=dict, kw_only=True)
    """The points of each group inside a part that has a limit of its own."""


def sum_points(
    table: CriteriaTable,
    points: Points,
    *,
    not_assigned: frozenset[str] = NO_CODES,
    optional_parts: frozenset[str] = NO_CODES,
) -> Sums:
    """Add up one unit's `points`, item code -> 0.00 or more; an item without points adds none.

    Items not assigned leave the most that could be reached ("rescale") or count in full
    ("full_marks"), whatever `points` says of them. A section among `optional_parts` in which no
    item has points is left out as if it had not been assigned. The base is scaled to base_max and
    rounded once; the final score is never below final_min, nor above base_max unless the table
    lets it.
    """
    left_out = _find_left_out_items(table, points, optional_parts) if optional_parts else NO_CODES
    unassigned = not_assigned - left_out
    counted = _count_unassigned(table, points, unassigned) if unassigned else points
    by_part = {
        part.code: round_points(min(part.add_up(counted), table.caps[part.code]))
        for part in table.parts
    }
    reachable = {
        part.code: _compute_reachable_points(table, part, unassigned)
        if left_out.isdisjoint(part.codes)
        else ZERO
        for part in table.sections
    }
    base = sum((by_part[part.code] for part in table.sections), ZERO)
    assigned_max = sum(reachable.values(), ZERO)
    rescaled = _rescale_base(base, assigned_max, table.scale.base_max)
    bonus = by_part[table.bonus.code] if table.bonus else ZERO
    deductions = by_part[table.deductions.code] if table.deductions else ZERO
    return Sums(
        by_part=by_part,
        assigned_by_part=reachable,
        base=base,
        assigned_max=assigned_max,
        rescaled_base=rescaled,
        bonus=bonus,
        deductions=deductions,
        final=_compute_final_points(table.scale, rescaled + bonus - deductions),
        by_group={
            x.code: round_points(x.add_up(counted)) for part in table.parts for x in part.limited
        },
    )


def sum_points_by_part(table: CriteriaTable, points: Points) -> dict[str, Decimal]:
    """Map each part's code to the sum of its items' points, before the part's cap."""
    return {part.code: part.add_rows(points) for part in table.parts}


def counts_in_full(table: CriteriaTable, code: str) -> bool:
    """Tell whether the item is worth its maximum to a unit that was not assigned it."""
    return table.not_assigned_treatment == FULL_MARKS and table.by_code[code].kind not in ADDED


def _find_left_out_items(
    table: CriteriaTable, points: Points, optional: frozenset[str]
) -> frozenset[str]:
    """Return the item codes of the optional sections in which no item has points."""
    blank = [
        part.codes
        for part in table.sections
        if part.code in optional and part.codes.isdisjoint(points)
    ]
    return NO_CODES.union(*blank)


def _count_unassigned(table: CriteriaTable, points: Points, codes: frozenset[str]) -> Points:
    """Give unassigned items their maximum, or no points at all: 0 would count as a deduction."""
    full = (code for code in codes & table.by_code.keys() if counts_in_full(table, code))
    assigned = {code: value for code, value in points.items() if code not in codes}
    return assigned | {code: table.by_code[code].max for code in full}


def _compute_reachable_points(
    table: CriteriaTable, part: Group, not_assigned: frozenset[str]
) -> Decimal:
    """Return the most that a unit can get in `part`, less unassigned items under rescaling."""
    gone = (part.codes & not_assigned) if not_assigned else NO_CODES
    lost = {code for code in gone if not counts_in_full(table, code)}
    if not lost:
        return part.standard
    return part.add_up({item.code: item.max for item in part.items if item.code not in lost})


def _rescale_base(base: Decimal, assigned_max: Decimal, base_max: Decimal) -> Decimal:
    """Rescale `base` from `assigned_max` to `base_max`: 570 of 600 is 950 of 1000."""
    if not assigned_max:
        return ZERO
    if assigned_max == base_max:
        return base
    return round_half_up(Fraction(base) * Fraction(base_max) / Fraction(assigned_max))


def _compute_final_points(scale: Scale, points: Decimal) -> Decimal:
    highest = points if scale.may_exceed_base else min(points, scale.base_max)
    return round_points(max(highest, scale.final_min))


# -- grades ---------------------------------------------------------------------------------------
# Grades (*xếp loại*) are decided by exact shares, which are never rounded.


Share = tuple[Decimal, Decimal]
"""Points and their maximum (above 0). They are compared exactly, so no rounding decides."""


Shares = Mapping[str, Share]
NO_SHARES: Shares = {}


def map_item_shares(table: CriteriaTable, points: Points, left_out: frozenset[str]) -> Shares:
    """Map each item to its points and standard points, if any grade has a minimum for items."""
    if not any(band.min_each_item for band in table.grades):
        return NO_SHARES
    items = (item for part in table.sections for item in part.items)
    return {
        item.code: (points.get(item.code, ZERO), item.max)
        for item in items
        if item.max and item.code not in left_out
    }


def find_grade(
    table: CriteriaTable, sums: Sums, final: Decimal | None = None, items: Shares = NO_SHARES
) -> str:
    """Return the code of a unit's grade, by its exact share of the standard points.

    The total is `final` (left out: the sums' own final score, bonus and deductions included) of
    base_max; a section is its points of what the unit could reach there. Sections that were not
    assigned set no floor.
    """
    points = sums.final if final is None else final
    sections = _map_section_shares(sums).values()
    return find_highest_grade(table, (points, table.scale.base_max), sections, items.values())


def find_highest_grade(
    table: CriteriaTable, whole: Share, sections: Iterable[Share], items: Collection[Share] = ()
) -> str:
    """Return the highest grade whose minimums for total, sections and items are all reached.

    Where the total reaches a band but a section or an item does not, the next lower band is tried,
    down to the last, which asks for nothing.
    """
    shares = list(sections)
    return next(
        band.code
        for band in table.grades
        if _reaches_share(whole, band.min_total)
        and all(_reaches_share(share, band.min_each_section) for share in shares)
        and (
            not band.min_each_item
            or all(_reaches_share(item_share, band.min_each_item) for item_share in items)
        )
    )


@dataclass(frozen=True, slots=True)
class HeldBack:
    """A section or item that is too weak for the grade that a unit's total would give.

    `part` is its label, and `item` says whether it is an item. `percent` is what it reached,
    rounded down to two decimals so that it never looks sufficient.
    """

    grade: str
    part: str
    percent: Decimal
    needed: Decimal
    item: bool = False


def find_grade_obstacle(
    table: CriteriaTable, sums: Sums, final: Decimal, items: Shares = NO_SHARES
) -> HeldBack | None:
    """Find the weakest section, else item, that costs a better grade; None if none does."""
    whole = (final, table.scale.base_max)
    earned = next(band for band in table.grades if _reaches_share(whole, band.min_total))
    asked = ((_map_section_shares(sums), earned.min_each_section), (items, earned.min_each_item))
    for is_item, (shares, needed) in enumerate(asked):
        weak = [
            (points * 100 / most, code)
            for code, (points, most) in shares.items()
            if not _reaches_share((points, most), needed)
        ]
        if weak:
            percent, part = min(weak)
            shown = percent.quantize(HUNDREDTH, ROUND_DOWN)
            return HeldBack(earned.code, table.get_label(part), shown, needed, item=bool(is_item))
    return None


def _map_section_shares(sums: Sums) -> Shares:
    reachable = sums.assigned_by_part
    return {code: (sums.by_part[code], most) for code, most in reachable.items() if most}


def _reaches_share(share: Share, percent: Decimal) -> bool:
    points, most = share
    return points * 100 >= percent * most


# -- lateness -------------------------------------------------------------------------------------


def count_late_days(due_at: datetime, at: datetime) -> int:
    """Count days late as officials do: each calendar day begun after the deadline is one.

    A deadline of 17:00 missed by an hour is one day. In time is 0.
    """
    return 0 if at <= due_at else max(1, count_days_between(due_at, at))


def compute_late_points(days: int, per_day: Decimal, cap: Decimal) -> Decimal:
    """Return the points lost for `days` of lateness, at most `cap`."""
    return round_points(min(per_day * days, cap))


def compute_end_of_grace(due_at: datetime, grace_days: int) -> datetime:
    """Return the last moment at which a late sheet is accepted: the end of its days of grace."""
    if grace_days == 0:
        return due_at
    return compute_day_end(get_local_date(due_at) + timedelta(days=grace_days))


USUAL_LATE_DAYS = 2
"""The working days for late sheets in a review that is planned by its two dates."""


def plan_late_sheets(due_at: datetime) -> datetime:
    """Return until when late sheets are usually taken."""
    return compute_working_day_end(due_at, USUAL_LATE_DAYS)


def carry_late_days_over(days: int, old_due_at: datetime, due_at: datetime) -> int:
    """Return the days of grace after a moved deadline. The usual ones stay working days."""
    is_usual = compute_end_of_grace(old_due_at, days) == plan_late_sheets(old_due_at)
    return count_days_between(due_at, plan_late_sheets(due_at)) if is_usual else days


# -- a whole sheet --------------------------------------------------------------------------------


NO_POINTS: Mapping[str, Decimal] = {}
BLANK = Answer()


@dataclass(frozen=True, slots=True)
class Totals(Sums):
    """A sheet's sums and its progress.

    `answered` of `countable` items are done; `missing` are the others, `pending` wait for the
    whole cluster (0.00 until then), `over_caps` are the counted items and the groups whose cap took
    something away.
    """

    answered: int
    countable: int
    missing: tuple[str, ...]
    pending: tuple[str, ...]
    over_caps: tuple[str, ...]
    workings: Mapping[str, Working]

    def sum_group(self, group: Group) -> Decimal:
        """Return what a group inside a part counts, within its limits."""
        return group.add_up(_list_points({code: self.workings[code] for code in group.codes}))


def _list_points(workings: Mapping[str, Working]) -> Points:
    """Return the points of the answered items, but for those that are left out as not assigned."""
    return {
        code: working.points or ZERO
        for code, working in workings.items()
        if working.answered and (working.points or not working.not_assigned)
    }


def sum_sheet(
    table: CriteriaTable,
    answers: Mapping[str, Answer],
    *,
    automatic: Mapping[str, int] = NOTHING,
    targets: Mapping[str, Decimal] = NO_POINTS,
    leader: Mapping[str, Decimal] = NO_POINTS,
    optional_parts: frozenset[str] = NO_CODES,
    unproven: frozenset[str] = NO_CODES,
) -> Totals:
    """Add up one unit's sheet; keys of `answers`, `targets` and `leader` are item codes.

    Unanswered items count 0.00 and, in the sections, are missing; what an item not assigned means
    is said by sum_points. An optional section left wholly blank is left out as if it had not been
    assigned; once begun, it counts like any other. The items in `unproven` count 0.00 until they
    are proved, whatever was answered or computed; answered they are all the same.
    """
    blank = frozenset(
        part.code
        for part in table.sections
        if part.code in optional_parts and not _is_part_begun(part, answers)
    )
    asked = [item.code for part in table.sections if part.code not in blank for item in part.items]
    workings = {
        item.code: _work_out_item(
            table, item, answers.get(item.code, BLANK), automatic, targets.get(item.code)
        )
        for item in table.items
    }
    for part in table.sections:
        if part.code in blank:
            workings |= dict.fromkeys(part.codes, UNANSWERED)
    workings |= _complete_leader_items(workings, leader) | _zero_unproven_items(workings, unproven)
    return _compute_totals(table, workings, asked, blank)


def _is_part_begun(part: Group, answers: Mapping[str, Answer]) -> bool:
    return any(answers.get(item.code, BLANK) != BLANK for item in part.items)


def _work_out_item(
    table: CriteriaTable,
    item: Item,
    answer: Answer,
    automatic: Mapping[str, int],
    target: Decimal | None,
) -> Working:
    """Work out an item's points through the table's cache: a turn changes only one item."""
    known = table.workings
    key = (item.code, *answer.said, target, *automatic.items())
    working = known.get(key)
    if working is None:
        working = compute_item_points(item, answer, automatic=automatic, assigned_target=target)
        if working.not_assigned and counts_in_full(table, item.code):
            working = replace(working, points=item.max)
        if len(known) >= REMEMBERED:
            known.clear()
        known[key] = working
    return working


def _complete_leader_items(
    workings: Mapping[str, Working], leader: Mapping[str, Decimal]
) -> dict[str, Working]:
    """Complete the pending workings with the points from comparing all units."""
    return {
        code: replace(workings[code], points=points, pending=False)
        for code, points in leader.items()
        if code in workings and workings[code].pending
    }


def _zero_unproven_items(
    workings: Mapping[str, Working], codes: frozenset[str]
) -> dict[str, Working]:
    """Set the answered items that lack their evidence to zero points, and not pending."""
    return {
        code: replace(workings[code], points=ZERO, pending=False, unproven=True)
        for code in codes
        if code in workings and workings[code].answered and not workings[code].not_assigned
    }


def _compute_totals(
    table: CriteriaTable, workings: Mapping[str, Working], asked: list[str], blank: frozenset[str]
) -> Totals:
    points = {
        code: working.points or ZERO for code, working in workings.items() if working.answered
    }
    not_assigned = frozenset(code for code, working in workings.items() if working.not_assigned)
    sums = sum_points(table, points, not_assigned=not_assigned, optional_parts=blank)
    missing = tuple(code for code in asked if not workings[code].answered)
    return Totals(
        by_part=sums.by_part,
        assigned_by_part=sums.assigned_by_part,
        base=sums.base,
        assigned_max=sums.assigned_max,
        rescaled_base=sums.rescaled_base,
        bonus=sums.bonus,
        deductions=sums.deductions,
        final=sums.final,
        by_group=sums.by_group,
        answered=len(asked) - len(missing),
        countable=len(asked),
        missing=missing,
        pending=tuple(code for code in asked if workings[code].pending),
        over_caps=tuple(_list_exceeded_caps(table, workings, _list_points(workings))),
        workings=workings,
    )


def _list_exceeded_caps(
    table: CriteriaTable, workings: Mapping[str, Working], points: Points
) -> Iterator[str]:
    earned = sum_points_by_part(table, points)
    for part in table.parts:
        for item in part.items:
            working = workings[item.code]
            if working.capped and not working.unproven and item.kind in COUNTING:
                yield item.code
        yield from (x.code for x in part.limited if x.add_rows(points) > x.add_up(points))
        if earned[part.code] > table.caps[part.code]:
            yield part.code


def find_lateness_rule(table: CriteriaTable) -> tuple[str, str, Decimal, Decimal | None] | None:
    """Return the cost of lateness as (item code, violation code, points a day, cap), or None.

    It is the table's first violation that is counted from the submission log.
    """
    for item in table.items:
        for violation in item.violations:
            if violation.auto_from == SUBMISSION_LOG:
                return item.code, violation.code, violation.points, violation.cap
    return None
