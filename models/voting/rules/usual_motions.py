"""Draft the motions of a usual scoring session (*phiên thường lệ*) from an agreed ranking.

Nothing is decided here: people review, edit and open the drafts. Their titles are worded elsewhere,
from each draft's subject.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from enum import StrEnum
from fractions import Fraction
from math import lcm
from typing import Any

from models.criteria.rules.settings import BallotRules, Honour
from models.criteria.rules.table import CriteriaTable
from models.scoring.rules.ties_and_honours import (
    BALLOT,
    Candidate,
    find_barred_honours,
    get_tie_breaker_value,
)
from models.voting.rules.motion import (
    MotionKind,
    MotionTerms,
    Option,
    VotingForm,
    build_usual_terms,
    get_default_voting_form,
)

# -- nominees -------------------------------------------------------------------------------------
# Candidates for next year's head and deputy (*luân phiên, kế nhiệm, dẫn đầu, bầu tự do*).


class Nomination(StrEnum):
    """How the candidates for head and deputy are nominated."""

    FREE = "free"
    """All units but the present head."""
    ROTATION = "rotation"
    """The unit that has waited longest to be head; among equals, the next in the roster."""
    DEPUTY = "deputy"
    """The deputy moves up."""
    LEADER = "leader"
    """The best unit of the agreed ranking."""


@dataclass(frozen=True, slots=True)
class Member:
    """A member unit. `headed` is the last day of its latest term as head."""

    unit_id: int
    name: str
    head: bool = False
    deputy: bool = False
    headed: date | None = None


Names = tuple[Member, ...]
Groups = Sequence[Sequence[int]]


def list_nominees(
    members: Sequence[Member], way: Nomination, ranked: Groups = ()
) -> tuple[Names, Names]:
    """Return the candidates for head and those for deputy.

    `ranked` holds the ranking's unit ids, grouped by rank, the best first. If `way` finds nobody
    (no deputy, no ranking), every unit but the head is a candidate. A sole candidate for head is
    not a candidate for deputy.
    """
    others = tuple(member for member in members if not member.head) or tuple(members)
    nominated = {
        Nomination.FREE: others,
        Nomination.ROTATION: _pick_by_rotation(members, others),
        Nomination.DEPUTY: tuple(member for member in others if member.deputy),
        Nomination.LEADER: _pick_best_ranked(members, ranked),
    }
    heads = nominated[way] or others
    alone = heads if len(heads) == 1 else ()
    left = tuple(member for member in others if member not in alone)
    if way is Nomination.FREE or not alone:
        return heads, left
    if way is Nomination.LEADER:
        return heads, _pick_best_ranked(left, ranked) or left
    return heads, _pick_by_rotation(members, left)


def _pick_by_rotation(members: Sequence[Member], others: Names) -> Names:
    """Pick the unit that has waited longest; among equals, the first after the head."""
    at = next((place for place, member in enumerate(members) if member.head), -1)
    after = [*members[at + 1 :], *members[: at + 1]]
    waiting = [member for member in after if member in others]
    return tuple(sorted(waiting, key=lambda member: member.headed or date.min)[:1])


def _pick_best_ranked(members: Sequence[Member], ranked: Groups) -> Names:
    """Pick the best-ranked unit, or all that share that rank, even the present head."""
    by_unit = {member.unit_id: member for member in members}
    for group in ranked:
        leading_units = tuple(by_unit[unit_id] for unit_id in group if unit_id in by_unit)
        if leading_units:
            return leading_units
    return ()


# -- templates ------------------------------------------------------------------------------------


@dataclass(frozen=True, slots=True)
class Ranked:
    """A unit in the agreed table. `candidate` is None if it has no final score."""

    unit_id: int
    name: str
    rank: int | None
    honour: str
    grounds: tuple[str, ...] = ()
    candidate: Candidate | None = None


@dataclass(frozen=True, slots=True)
class AgreedTable:
    """A year's agreed score table, with the best unit first."""

    period_id: int
    version: int
    table: CriteriaTable
    units: tuple[Ranked, ...]
    undecided: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class MotionDraft:
    """A motion to be put on an agenda. The fields after `subject` are what its title needs."""

    kind: MotionKind
    form: VotingForm
    terms: MotionTerms
    options: tuple[Option, ...] = ()
    subject: Mapping[str, Any] = field(default_factory=dict, hash=False)
    unit_name: str = ""
    honour: Honour | None = field(default=None, hash=False)
    is_mid_year: bool = False


@dataclass(frozen=True, slots=True)
class UsualMotions:
    """The drafts of a usual session, and the honours that wait for an earlier vote's result."""

    drafts: tuple[MotionDraft, ...]
    waiting: tuple[Honour, ...] = ()


def map_merits(
    table: CriteriaTable, units: Sequence[Ranked], options: Sequence[Option]
) -> dict[str, tuple[str, ...]]:
    """Map each option's key to its final score and tie-breaker values; higher is better.

    A tie-breaker that cannot be computed for every option is left out. The result is empty if any
    option has no final score.
    """
    known = {unit.unit_id: unit.candidate for unit in units}
    option_candidates = [
        known.get(option.unit_id) if option.unit_id else None for option in options
    ]
    candidates = [candidate for candidate in option_candidates if candidate is not None]
    if not candidates or len(candidates) < len(options):
        return {}
    columns = [[str(candidate.final) for candidate in candidates]]
    for step in table.tie_breakers:
        if step.by == BALLOT:
            break
        values = [get_tie_breaker_value(step, candidate) for candidate in candidates]
        known_values = [merit for merit in values if merit is not None]
        if len(known_values) == len(values):
            columns.append(_scale_to_integers(known_values))
    keys = [option.key for option in options]
    return dict(zip(keys, zip(*columns, strict=True), strict=True))


def _scale_to_integers(values: Sequence[Fraction]) -> list[str]:
    """Scale fractions to integers in the same order, since a third has no exact decimal."""
    common = lcm(*(fraction.denominator for fraction in values))
    return [str(int(fraction * common)) for fraction in values]


# -- the motions ------------------------------------------------------------------------------


def make_unit_option(unit_id: int, name: str) -> Option:
    """Make the option that stands for a unit."""
    return Option(f"u{unit_id}", name, unit_id)


def draft_usual_motions(
    agreed: AgreedTable | None,
    members: Sequence[Member],
    ballot: BallotRules,
    year: int,
    source: str = "",
) -> UsualMotions:
    """Draft the usual motions: the score table, its honours, and next year's head and deputy."""
    drafts: list[MotionDraft] = []
    waiting: list[Honour] = []
    if agreed is not None:
        terms = build_usual_terms(MotionKind.SCORE_TABLE, ballot, source)
        about = {"period": agreed.period_id, "version": agreed.version}
        drafts.append(MotionDraft(MotionKind.SCORE_TABLE, VotingForm.OPEN, terms, subject=about))
        drafts += _draft_proposals(agreed, ballot, source)
        chosen, waiting = _draft_choices(agreed, ballot, source)
        drafts += chosen
    drafts += draft_elections(agreed, list_nominees(members, Nomination.FREE), ballot, year, source)
    return UsualMotions(tuple(drafts), tuple(waiting))


def draft_criteria_motion(ballot: BallotRules, year: int, source: str) -> MotionDraft:
    """Draft the adoption of a year's criteria; its opening binds it to their newest version."""
    terms = build_usual_terms(MotionKind.DOCUMENT, ballot, source)
    return MotionDraft(MotionKind.DOCUMENT, VotingForm.OPEN, terms, subject={"criteria": year})


def apply_tie_breaks(agreed: AgreedTable, passed: Collection[tuple[int, str]]) -> AgreedTable:
    """Apply the votes that broke ties; `passed` holds their (unit id, honour code) pairs."""
    units = tuple(
        replace(
            unit,
            honour=unit.honour
            or next((code for unit_id, code in passed if unit_id == unit.unit_id), ""),
        )
        for unit in agreed.units
    )
    open_ = tuple(
        honour.code
        for honour in agreed.table.honours
        if honour.code in agreed.undecided
        and sum(unit.honour == honour.code for unit in units) < honour.count
    )
    return replace(agreed, units=units, undecided=open_)


def _draft_proposals(agreed: AgreedTable, ballot: BallotRules, source: str) -> list[MotionDraft]:
    """Draft a motion for each unit that the ranking gives an honour which needs a vote."""
    return [
        MotionDraft(
            MotionKind.HONOUR,
            get_default_voting_form(MotionKind.HONOUR, ballot),
            build_usual_terms(MotionKind.HONOUR, ballot, source),
            subject={"unit": unit.unit_id, "honour": honour.code, "period": agreed.period_id},
            unit_name=unit.name,
            honour=honour,
        )
        for honour in agreed.table.honours
        if honour.needs_ballot
        for unit in agreed.units
        if unit.honour == honour.code
    ]


def _draft_choices(
    agreed: AgreedTable, ballot: BallotRules, source: str
) -> tuple[list[MotionDraft], list[Honour]]:
    """Draft a choice among the tied units of each undecided honour.

    Also returns the honours that must wait, because they go to the losers of an earlier choice.
    """
    drafts = []
    waiting = []
    asked: set[int] = set()
    for honour in agreed.table.honours:
        if honour.code not in agreed.undecided:
            continue
        equals = _list_equals(agreed, honour)
        places = honour.count - sum(unit.honour == honour.code for unit in agreed.units)
        ids = {unit.unit_id for unit in equals}
        if not 1 <= places < len(equals) or asked & ids:
            waiting.append(honour)
            continue
        asked |= ids
        options = tuple(make_unit_option(unit.unit_id, unit.name) for unit in equals)
        merits = map_merits(agreed.table, agreed.units, options)
        terms = replace(
            build_usual_terms(MotionKind.CHOICE, ballot, source), seats=places, merits=merits
        )
        form = get_default_voting_form(MotionKind.CHOICE, ballot)
        about = {"honour": honour.code, "period": agreed.period_id}
        drafts.append(MotionDraft(MotionKind.CHOICE, form, terms, options, about, honour=honour))
    return drafts, waiting


def _list_equals(agreed: AgreedTable, honour: Honour) -> tuple[Ranked, ...]:
    """Return the best eligible units without an honour that no tie-breaker separates."""
    fit = [
        unit
        for unit in agreed.units
        if not unit.honour and _fits_honour(agreed.table, honour, unit)
    ]
    if not fit:
        return ()
    best = min(unit.rank or len(agreed.units) for unit in fit)
    level = [unit for unit in fit if unit.rank == best]
    options = [make_unit_option(unit.unit_id, unit.name) for unit in level]
    option_merits = map_merits(agreed.table, agreed.units, options)
    numbers = {key: tuple(map(Decimal, values)) for key, values in option_merits.items()}
    highest = max(numbers.values(), default=())
    return tuple(
        unit
        for unit, option in zip(level, options, strict=True)
        if numbers.get(option.key, ()) == highest
    )


def _fits_honour(table: CriteriaTable, honour: Honour, unit: Ranked) -> bool:
    if unit.candidate is None or unit.rank is None:
        return False
    if any(code == honour.code for code, _ in find_barred_honours(table, unit.grounds)):
        return False
    order = [band.code for band in table.grades]
    needed = honour.needs_grade
    return not needed or order.index(unit.candidate.grade) <= order.index(needed)


def group_by_rank(agreed: AgreedTable | None) -> tuple[tuple[int, ...], ...]:
    """Group the ranked units' ids by rank, the best first."""
    places: dict[int, list[int]] = {}
    for unit in agreed.units if agreed else ():
        if unit.rank:
            places.setdefault(unit.rank, []).append(unit.unit_id)
    return tuple(tuple(places[rank]) for rank in sorted(places))


def draft_elections(
    agreed: AgreedTable | None,
    standing: tuple[Sequence[Member], Sequence[Member]],
    ballot: BallotRules,
    year: int,
    source: str = "",
) -> list[MotionDraft]:
    """Draft the elections of head and deputy for the year after `year`."""
    drafts = []
    for kind, units in zip((MotionKind.HEAD, MotionKind.DEPUTY), standing, strict=True):
        options = tuple(make_unit_option(unit.unit_id, unit.name) for unit in units)
        merits = map_merits(agreed.table, agreed.units, options) if agreed else {}
        terms = replace(build_usual_terms(kind, ballot, source), merits=merits)
        form = get_default_voting_form(kind, ballot)
        drafts.append(MotionDraft(kind, form, terms, options, {"year": year + 1}))
    return drafts
