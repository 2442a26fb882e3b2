"""Break ties, and propose units for honours."""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from decimal import Decimal
from fractions import Fraction
from itertools import groupby

from models.criteria.rules.points import Sums
from models.criteria.rules.settings import Honour, Layer, TieBreaker
from models.criteria.rules.table import CriteriaTable
from models.scoring.rules.final_points import NO_POINTS, UnitScores
from models.scoring.rules.totals_only import WHOLE

# -- tie-breaking (*xét thêm khi bằng điểm*) -------------------------------------------------------


BALLOT = "secret_ballot"


@dataclass(frozen=True, slots=True)
class Candidate:
    """A unit with a final score, in line for honours."""

    scores: UnitScores
    sums: Sums
    final: Decimal
    grade: str


Chosen = list[tuple[Candidate, str]]
"""Each winner with the step that decided: "section:I", "deductions", "layer_mean:cross"."""


def break_tie(
    steps: Sequence[TieBreaker], tied: Sequence[Candidate], places: int
) -> tuple[Chosen, list[Candidate]]:
    """Fill `places` from the more numerous `tied`; return the chosen and those still tied.

    Each step sorts the units that still straddle the last place, until the cut falls between two of
    them. A step that cannot be computed for all of them decides nothing. A secret ballot ends the
    steps: units that are still tied then get no place here.
    """
    chosen: Chosen = []
    left = list(tied)
    for step in steps:
        if step.by == BALLOT:
            break
        ordered = _group_in_order(step, left)
        left = []
        for equals in ordered:
            if len(equals) > places - len(chosen):
                left = equals
                break
            chosen += [(candidate, _name_step(step)) for candidate in equals]
        if len(chosen) == places:
            return chosen, []
    return chosen, left


def _group_in_order(step: TieBreaker, tied: Sequence[Candidate]) -> list[list[Candidate]]:
    """Group the units by the step's value, best first; as one group if any value is missing."""
    values = {
        candidate.scores.unit_id: get_tie_breaker_value(step, candidate) for candidate in tied
    }
    if None in values.values():
        return [list(tied)]

    def get_value(candidate: Candidate) -> Fraction:
        return values[candidate.scores.unit_id] or Fraction(0)

    ordered = sorted(tied, key=get_value, reverse=True)
    return [list(equals) for _, equals in groupby(ordered, key=get_value)]


def get_tie_breaker_value(step: TieBreaker, candidate: Candidate) -> Fraction | None:
    """Return a unit's value for a tie-breaker, higher being better; None if it is unknown."""
    value = _measure_candidate(step, candidate)
    lower_first = step.direction == "asc" if step.direction else step.by == "deductions"
    return -value if lower_first and value is not None else value


def _measure_candidate(step: TieBreaker, candidate: Candidate) -> Fraction | None:
    """Return the value that a step compares, or None if the unit's totals do not give it."""
    collapsed = candidate.scores.collapsed
    if collapsed and (WHOLE in collapsed.by_code or step.by == "layer_mean"):
        return None
    return _VALUES[step.by](step, candidate)


def _compute_section_share(step: TieBreaker, candidate: Candidate) -> Fraction | None:
    """Return the share of a section's assigned points, so that unassigned items cost nothing."""
    code = step.section or ""
    reachable = candidate.sums.assigned_by_part[code]
    return Fraction(candidate.sums.by_part[code]) / Fraction(reachable) if reachable else None


def _compute_layer_mean(step: TieBreaker, candidate: Candidate) -> Fraction | None:
    """Return the mean of the layer's item points, or None if it has none."""
    given = candidate.scores.layers.get(Layer(step.layer or ""), NO_POINTS)
    return Fraction(sum(given.values())) / len(given) if given else None


_VALUES: Mapping[str, Callable[[TieBreaker, Candidate], Fraction | None]] = {
    "section": _compute_section_share,
    "deductions": lambda _step, candidate: Fraction(candidate.sums.deductions),
    "bonus": lambda _step, candidate: Fraction(candidate.sums.bonus),
    "layer_mean": _compute_layer_mean,
}


def _name_step(step: TieBreaker) -> str:
    about = {"section": step.section, "layer_mean": step.layer}.get(step.by)
    return f"{step.by}:{about}" if about else step.by


# -- proposing honours (*đề nghị tặng*) ------------------------------------------------------------
# Ties are broken only if the places do not suffice: a shared third place with two certificates
# needs no vote. What only a secret ballot can decide stays undecided here, and its places do not
# pass to lower ranks.


FLAG = "CTD"
"""The prefix of the codes of honours that are flags (*cờ thi đua*)."""

GRADE = "grade"
"""The reason given when a low grade, not a ground of ineligibility, blocks an honour."""

Blocks = tuple[tuple[str, str], ...]
"""Honours that a unit cannot get: (honour code, the ground's code or "grade")."""


@dataclass(slots=True)
class Proposals:
    """The units proposed for honours.

    `given`: unit id -> (honour code, the tie-breaker that decided, or empty). `passed`: unit id ->
    honours that it missed only by its grade. `undecided`: codes of honours that wait for a ballot.
    """

    given: dict[int, tuple[str, str]] = field(default_factory=dict)
    passed: dict[int, list[str]] = field(default_factory=dict)
    undecided: list[str] = field(default_factory=list)


@dataclass(frozen=True, slots=True)
class _Equals:
    """Tied units. If `waiting` is below their number, a ballot will say which of them remain."""

    members: tuple[Candidate, ...]
    waiting: int


def find_barred_honours(table: CriteriaTable, grounds: Iterable[str]) -> Blocks:
    """Return the honours that these grounds of ineligibility bar, each with its ground.

    A ground with the effect no_flag bars flags; every other bars all honours. The points stay.
    """
    effects = {ground.code: ground.effect for ground in table.ineligibility}
    return tuple(
        (honour.code, ground)
        for honour in table.honours
        for ground in grounds
        if effects[ground] != "no_flag" or honour.code.startswith(FLAG)
    )


def propose_honours(table: CriteriaTable, ranked: Sequence[Candidate]) -> Proposals:
    """Give out the table's honours, in its order, to `ranked`, best first.

    Each goes down the ranking among the units that have none yet, that nothing bars and whose grade
    suffices, until its places are filled. Equals at the last place are told apart by the table's
    tie-breakers; if these do not suffice the honour is undecided, and so is every later one that
    would go to those who lose the ballot.
    """
    proposals = Proposals()
    queue = [
        _Equals(members, len(members))
        for _, group in groupby(ranked, key=lambda candidate: candidate.final)
        for members in [tuple(group)]
    ]
    for honour in table.honours:
        queue = list(_give_honour(table, honour, queue, proposals))
    return proposals


def _give_honour(
    table: CriteriaTable, honour: Honour, queue: Iterable[_Equals], proposals: Proposals
) -> Iterator[_Equals]:
    """Fill one honour's places, and yield the units left for the next honour, best first."""
    places = honour.count
    for equals in queue:
        if not places:
            yield equals
            continue
        fit = [
            candidate
            for candidate in equals.members
            if _fits_honour(table, honour, candidate, proposals)
        ]
        if equals.waiting < len(equals.members):
            taken, left = _reserve_places(honour, equals, min(places, len(fit)), proposals)
        else:
            taken, left = _choose_among_tied(table, honour, equals, fit, places, proposals)
        places -= taken
        yield from left


def _fits_honour(
    table: CriteriaTable, honour: Honour, candidate: Candidate, proposals: Proposals
) -> bool:
    if any(code == honour.code for code, _ in find_barred_honours(table, candidate.scores.grounds)):
        return False
    order = [band.code for band in table.grades]
    if honour.needs_grade and order.index(candidate.grade) > order.index(honour.needs_grade):
        proposals.passed.setdefault(candidate.scores.unit_id, []).append(honour.code)
        return False
    return True


def _reserve_places(
    honour: Honour, equals: _Equals, places: int, proposals: Proposals
) -> tuple[int, list[_Equals]]:
    """Reserve places for the losers of a ballot over an earlier honour."""
    taken = min(places, equals.waiting)
    if taken:
        proposals.undecided.append(honour.code)
    left = equals.waiting - taken
    return taken, [_Equals(equals.members, left)] if left else []


def _choose_among_tied(
    table: CriteriaTable,
    honour: Honour,
    equals: _Equals,
    fit: list[Candidate],
    places: int,
    proposals: Proposals,
) -> tuple[int, list[_Equals]]:
    """Give places to tied units, using the tie-breakers if the places do not suffice."""
    chosen: Chosen = [(candidate, "") for candidate in fit]
    tied: list[Candidate] = []
    if len(fit) > places:
        chosen, tied = break_tie(table.tie_breakers, fit, places)
    for candidate, decided_by in chosen:
        proposals.given[candidate.scores.unit_id] = (honour.code, decided_by)
    gone = [*(candidate for candidate, _ in chosen), *tied]
    rest = tuple(
        candidate for candidate in equals.members if not any(candidate is other for other in gone)
    )
    left = [_Equals(rest, len(rest))] if rest else []
    if tied:
        proposals.undecided.append(honour.code)
        left.insert(0, _Equals(tuple(tied), len(tied) - (places - len(chosen))))
    return (places if tied else len(chosen)), left
