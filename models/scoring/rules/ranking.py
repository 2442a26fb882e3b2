"""The ranking of a cluster (*xếp hạng*): every unit's final score, place and grade.

The best units are proposed for honours: the titles and awards that the criteria table lists.
"""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace
from decimal import Decimal

from models.criteria.rules.points import (
    HeldBack,
    Points,
    Sums,
    find_grade,
    find_grade_obstacle,
    map_item_shares,
)
from models.criteria.rules.table import CriteriaTable
from models.scoring.rules.final_points import UnitScores, add_up_points, compute_final_points
from models.scoring.rules.ties_and_honours import (
    GRADE,
    Blocks,
    Candidate,
    Proposals,
    find_barred_honours,
    propose_honours,
)
from models.shared.memo import Memo
from models.shared.points import round_points


@dataclass(frozen=True, slots=True)
class Standing:
    """A unit's result in the ranking.

    `points` are the final points by item, `missing` the items that still lack a score, and `sums`
    the totals so far. `final` is sums.final less the points for lateness, not below final_min; it
    is None, and `grade` empty, while the sheet is not submitted or a score is missing. `rank` is
    shared by equals (`tied`), and None without a final score or if leaving or a ground of
    ineligibility removes it. `honour` is the proposed honour, `decided_by` the tie-breaker that
    decided it ("section:I"). `blocked` holds (honour code, reason): a ground of ineligibility, or
    "grade" if the unit was in line for the honour but its grade was too low.
    """

    unit_id: int
    points: Points
    missing: tuple[str, ...]
    sums: Sums
    final: Decimal | None
    grade: str
    rank: int | None = None
    tied: bool = False
    honour: str = ""
    decided_by: str = ""
    blocked: Blocks = ()
    held_back: HeldBack | None = None
    """Why the grade is lower than the total would give."""


@dataclass(frozen=True, slots=True)
class Ranking:
    """A cluster's units by rank. `undecided`: codes of honours that only a ballot can decide."""

    standings: tuple[Standing, ...]
    undecided: tuple[str, ...]


def rank_cluster(
    table: CriteriaTable,
    units: Sequence[UnitScores],
    *,
    with_honours: bool = True,
    memo: Memo | None = None,
) -> Ranking:
    """Put a cluster's units in order of merit, and propose the best for the table's honours.

    Highest final score first; equals share a rank and the next is skipped (1, 2, 2, 4); inside a
    tie, and among the unranked at the end, the order is that of `units`. A unit without a rank
    takes none from the others. With a `memo`, only the units that have changed are scored again.
    """
    compute = (memo or Memo()).compute
    scored = [(x, compute(x.unit_id, _score_unit, x.collapsed or table, x)) for x in units]
    candidates = _list_candidates(table, scored)

    ranks = _map_ranks([candidate.final for candidate in candidates])
    places = {candidate.scores.unit_id: ranks[candidate.final] for candidate in candidates}
    proposals = propose_honours(table, candidates) if with_honours else Proposals()

    standings = [
        _place_unit(table, unit, standing, places.get(unit.unit_id), proposals)
        for unit, standing in scored
    ]
    standings.sort(key=lambda standing: standing.rank or len(units) + 1)
    return Ranking(tuple(standings), tuple(proposals.undecided))


def _list_candidates(
    table: CriteriaTable, scored: Sequence[tuple[UnitScores, Standing]]
) -> list[Candidate]:
    """Return the units that get a rank, best first."""
    excluding = {ground.code for ground in table.ineligibility if ground.effect == "unranked"}
    candidates = [
        Candidate(unit, standing.sums, standing.final, standing.grade)
        for unit, standing in scored
        if standing.final is not None and not unit.unranked and excluding.isdisjoint(unit.grounds)
    ]
    return sorted(candidates, key=lambda candidate: candidate.final, reverse=True)


def _place_unit(
    table: CriteriaTable,
    scores: UnitScores,
    standing: Standing,
    place: tuple[int, bool] | None,
    proposals: Proposals,
) -> Standing:
    rank, tied = place or (None, False)
    honour, decided_by = proposals.given.get(scores.unit_id, ("", ""))
    passed_over = tuple((code, GRADE) for code in proposals.passed.get(scores.unit_id, ()))
    blocked = find_barred_honours(table, scores.grounds) + passed_over
    return replace(
        standing, rank=rank, tied=tied, honour=honour, decided_by=decided_by, blocked=blocked
    )


def _score_unit(table: CriteriaTable, scores: UnitScores) -> Standing:
    """Return a unit's points and grade, as yet without a rank or an honour."""
    points, missing = compute_final_points(table, scores)
    sums = add_up_points(table, scores, points)
    if missing or not scores.submitted:
        return Standing(
            unit_id=scores.unit_id, points=points, missing=missing, sums=sums, final=None, grade=""
        )

    final = round_points(max(sums.final - scores.late_points, table.scale.final_min))
    blank_codes = (part.codes for part in table.sections if part.code in scores.blank_parts)
    shares = map_item_shares(table, points, scores.not_assigned.union(*blank_codes))
    grade = find_grade(table, sums, final, shares)
    held_back = find_grade_obstacle(table, sums, final, shares)
    return Standing(
        unit_id=scores.unit_id,
        points=points,
        missing=missing,
        sums=sums,
        final=final,
        grade=grade,
        held_back=held_back,
    )


def _map_ranks(finals: Sequence[Decimal]) -> dict[Decimal, tuple[int, bool]]:
    """Map each final score to (rank, whether it is shared). `finals` must be sorted best first."""
    counts = Counter(finals)
    return {final: (finals.index(final) + 1, count > 1) for final, count in counts.items()}
