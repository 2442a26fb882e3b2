"""Combine the layers of scores into final points, by the method of the criteria table."""

from collections import Counter
from collections.abc import Callable, Hashable, Mapping, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from fractions import Fraction
from math import isqrt
from statistics import median

from models.criteria.rules.points import NO_CODES, Points, Sums, sum_points
from models.criteria.rules.settings import Aggregation, FinalScore, Layer, read_final_score
from models.criteria.rules.table import CriteriaTable
from models.shared.points import ZERO, convert_from_hundredths, round_half_up, round_points

# -- aggregating peers' scores ---------------------------------------------------------------------
# A plain mean lets one rater decide who is first, so a policy (settings.Aggregation) leaves some
# scores out. The rest are averaged exactly and rounded once.


_FEW = 4  # fewer scores than this are too few to leave some out
_MANY = 12  # from here on a quarter at each end can go, enough against three who collude
_LEAST_TO_TRIM = 3  # without both ends one score is left


@dataclass(frozen=True, slots=True)
class Aggregate:
    """Peers' combined points, the number of scores, and the indexes of those left out."""

    points: Decimal
    received: int
    trimmed: tuple[int, ...]


def aggregate_scores(scores: Sequence[Decimal], policy: str, trim_from: int | None) -> Aggregate:
    """Aggregate peers' scores, each 0.00 or more, by a policy of settings.Aggregation.

    default: the median of fewer than 4; without one highest and one lowest up to 11; from 12 on
    without a quarter at each end. drop_extremes: without one highest and one lowest from
    `trim_from` scores on (None: 3), else the mean. trimmed: without a quarter at each end, rounded
    down. The median leaves out all but the middle one or two. Of equal scores, the first given
    counts as the lower.

    Raises ValueError without scores: a score that is missing is not a zero; and for a policy that
    does not exist.
    """
    if not scores:
        raise ValueError("no scores to aggregate")
    count = len(scores)
    side = min(_count_left_out(count, Aggregation(policy), trim_from), _count_all_but_middle(count))
    order = sorted(range(count), key=lambda place: scores[place])
    kept = order[side : count - side]
    mean = sum((Fraction(scores[place]) for place in kept), Fraction(0)) / len(kept)
    return Aggregate(round_half_up(mean), count, tuple(sorted({*order} - {*kept})))


def _count_left_out(count: int, policy: Aggregation, trim_from: int | None) -> int:
    """Return how many scores the policy leaves out at each end."""
    if policy is Aggregation.DEFAULT:
        policy = _choose_by_count(count)
        trim_from = None
    match policy:
        case Aggregation.MEDIAN:
            return _count_all_but_middle(count)
        case Aggregation.TRIMMED:
            return count // 4
        case Aggregation.DROP_EXTREMES:
            return 1 if count >= (trim_from or _LEAST_TO_TRIM) else 0
        case _:
            return 0


def _choose_by_count(count: int) -> Aggregation:
    if count < _FEW:
        return Aggregation.MEDIAN
    return Aggregation.DROP_EXTREMES if count < _MANY else Aggregation.TRIMMED


def _count_all_but_middle(count: int) -> int:
    return (count - 1) // 2


def aggregate_cross_score(scores: Sequence[Decimal], rule: FinalScore) -> Aggregate | None:
    """Aggregate an item's peer scores by the table's rule; return None if there are too few."""
    if len(scores) < max(1, rule.min_received):
        return None
    return aggregate_scores(scores, rule.aggregate, rule.trim_extremes_from)


def measure_disagreement(scores: Sequence[Decimal]) -> Decimal:
    """Return the population standard deviation of the scores, in points.

    Raises ValueError without scores.
    """
    if not scores:
        raise ValueError("no scores to compare")
    values = [Fraction(score) for score in scores]
    mean = sum(values, Fraction(0)) / len(values)
    variance = sum(((value - mean) ** 2 for value in values), Fraction(0)) / len(values)
    # floor(2 x 100 x root), from which half a hundredth is rounded up without ever leaving integers
    twice = isqrt(int(variance * 40_000))
    return convert_from_hundredths((twice + 1) // 2)


# -- outliers -------------------------------------------------------------------------------------
# Scores far from the others: asked for a reason, shown to the appraiser, never left out silently.
#
# Source: the modified z-score of Iglewicz and Hoaglin: distance from the median in units of the
# median absolute deviation (MAD), which 1.4826 makes comparable to a standard deviation.


NORMAL_MAD = Fraction(14826, 10_000)
DEVIATIONS = 3
SHARE = Fraction(1, 10)  # of an item's maximum: what is nearer than this is an honest difference


def needs_comment(points: Decimal, self_points: Decimal, most: Decimal) -> bool:
    """Return whether a score is so far from the declared points that its rater must say why.

    More than a tenth of the item's maximum `most`, in either direction. Raters are blind to each
    other, so the declared points are all there is to compare with while they type.
    """
    return abs(Fraction(points) - Fraction(self_points)) > SHARE * Fraction(most)


def find_outliers(scores: Sequence[Decimal], most: Decimal) -> tuple[int, ...]:
    """Return the indexes of the outliers among the peer scores for one item of one unit.

    An outlier is farther from the median than both 3 x 1.4826 x MAD and a tenth of the item's
    maximum `most`. Two scores never contain one, however far apart they are.
    """
    if not scores:
        return ()
    values = [Fraction(score) for score in scores]
    middle = median(values)
    distances = [abs(value - middle) for value in values]
    limit = max(DEVIATIONS * NORMAL_MAD * median(distances), SHARE * Fraction(most))
    return tuple(place for place, distance in enumerate(distances) if distance > limit)


# -- final points ----------------------------------------------------------------------------------
# A missing score is never a zero: an item without the score that the method needs has no points,
# and is reported as missing.


NO_POINTS: Points = {}
DEFAULT_METHOD = read_final_score({})


@dataclass(frozen=True, slots=True)
class UnitScores:
    """One unit's points in every layer, with all else that its final score depends on.

    `layers`: layer -> item code -> points; what is absent has no score. An item that the unit left
    unanswered has 0.00 of its own, unless its part stands in `blank_parts`: an optional part left
    wholly blank. `list_peer_items`: the items whose cross-scores count. `compute_late_points` are
    taken from the total by the cluster's rule. `grounds`: codes of ineligibility that stand.
    """

    unit_id: int
    layers: Mapping[Layer, Points]
    not_assigned: frozenset[str]
    late_points: Decimal
    grounds: tuple[str, ...]
    submitted: bool
    asked_of_peers: frozenset[str]
    blank_parts: frozenset[str]
    collapsed: CriteriaTable | None
    """The table that scores this unit, if only totals are known of it: see `totals_only.py`."""
    unranked: bool
    """The unit has left the cluster, and the head has decided that it gets no rank."""
    uncounted: frozenset[str]
    """Items that a locked table was agreed without. Only agreed points count for them."""
    keeps_self_scores: bool
    """See `Period.keeps_self_scores`."""


def compute_final_points(
    table: CriteriaTable, scores: UnitScores
) -> tuple[dict[str, Decimal], tuple[str, ...]]:
    """Return a unit's final points by item code, and the items that still lack a score.

    The table's method decides. *agreed*: the first layer present in its fallback order. *standing*:
    the appraised points only. *mean_cross*: the peers' points where they were asked, else as
    *agreed*. *weighted*: the weighted mean of the layers, or as `drop_cross_scores` says. Points
    agreed at the conference override every method but *agreed*, which has its own order. Each item
    is rounded half up once. Unassigned items and blank optional parts never lack a score.
    """
    method = table.final_score.method
    points_by_code = _METHODS[method](table, scores)
    if method != Layer.AGREED:
        points_by_code = {**points_by_code, **scores.layers.get(Layer.AGREED, NO_POINTS)}
    needed, allowed = _list_counted_codes(table, scores)
    left_out = scores.uncounted.difference(scores.layers.get(Layer.AGREED, NO_POINTS))
    points = {
        code: round_points(points_by_code[code])
        for code in allowed
        if code in points_by_code and code not in left_out
    }
    return points, tuple(code for code in needed if code not in points)


def requires_appraisal(rule: FinalScore) -> bool:
    """Say whether the final points need appraised ones, for which no self-score can stand in."""
    if rule.method == "weighted":
        return bool(rule.weights.get(Layer.STANDING))
    if rule.method == "standing":
        return True
    return Layer.STANDING in rule.fallback_order and Layer.SELF not in rule.fallback_order


def counts_cross_scores(rule: FinalScore) -> bool:
    """Say whether the peers' scores go into the final points."""
    if rule.method == "weighted":
        return bool(rule.weights.get(Layer.CROSS))
    return Layer.CROSS in list_precedence(rule)


def counts_appraisal(rule: FinalScore) -> bool:
    """Say whether the appraisal goes into the final points of an item that has every score."""
    if rule.method == "weighted":
        return bool(rule.weights.get(Layer.STANDING))
    layers = [layer for layer in list_precedence(rule) if layer is not Layer.AGREED]
    return layers[:1] == [Layer.STANDING]


def list_precedence(rule: FinalScore) -> tuple[Layer, ...]:
    """List the layers of a method without weights; an item counts the first that has points."""
    if rule.method == "standing":
        return Layer.AGREED, Layer.STANDING
    first = (Layer.AGREED, Layer.CROSS) if rule.method == "mean_cross" else ()
    return tuple(dict.fromkeys((*first, *_list_fallback_layers(rule))))


def drop_cross_scores(rule: FinalScore, *, keeps_self_scores: bool = False) -> FinalScore:
    """Return the method by which an item counts that has no cross-scores.

    The other weights keep their proportion. If that would leave the unit as its own only judge, the
    default method applies, unless the period `keeps_self_scores`.
    """
    weighted = {name for name, weight in rule.weights.items() if weight}
    leaves_self_alone = rule.method == "weighted" and weighted == {Layer.SELF, Layer.CROSS}
    if leaves_self_alone and not keeps_self_scores:
        return replace(rule, method="agreed", fallback_order=DEFAULT_METHOD.fallback_order)

    weights = {name: weight for name, weight in rule.weights.items() if name != Layer.CROSS}
    if rule.method == "standing" or (rule.method == "weighted" and any(weights.values())):
        return replace(rule, weights=weights)
    first = () if rule.method == "agreed" else (Layer.AGREED,)
    order = (layer for layer in _list_fallback_layers(rule) if layer is not Layer.CROSS)
    return replace(rule, method="agreed", fallback_order=(*first, *order))


def _list_fallback_layers(rule: FinalScore) -> tuple[Layer, ...]:
    """List the fallback order. It never ends with the peers, who may stay silent."""
    order = tuple(map(Layer, rule.fallback_order))
    if order[-1:] != (Layer.CROSS,):
        return order
    return tuple(dict.fromkeys((*order, Layer.STANDING, Layer.SELF)))


def compute_layer_total(table: CriteriaTable, scores: UnitScores, layer: Layer) -> Decimal | None:
    """Return a layer's total on the table's scale, or None if it is empty or lacks an item.

    The peers' layer is the plain sum of the items they were asked for. Lateness is not counted.
    """
    given = scores.layers.get(layer, NO_POINTS)
    needed, allowed = _list_counted_codes(table, scores)
    if layer is Layer.CROSS:
        needed = allowed = [code for code in allowed if code in scores.asked_of_peers]
    if not given or not allowed or any(code not in given for code in needed):
        return None
    points = {code: given[code] for code in allowed if code in given}
    if layer is Layer.CROSS:
        return round_points(sum(points.values(), ZERO))
    return add_up_points(table, scores, points).final


def add_up_points(table: CriteriaTable, scores: UnitScores, points: Points) -> Sums:
    """Add up a unit's points, leaving out unassigned items and blank optional parts."""
    return sum_points(
        table, points, not_assigned=scores.not_assigned, optional_parts=scores.blank_parts
    )


def _list_counted_codes(
    table: CriteriaTable, scores: UnitScores
) -> tuple[Sequence[str], Sequence[str]]:
    """Return the codes of the items that must have a score, and of those that may.

    They differ by the bonus and deductions, if the unit left those blank.
    """
    if not scores.not_assigned and not scores.blank_parts:
        return table.codes, table.codes
    blank = [part for part in table.parts if part.code in scores.blank_parts]
    optional = NO_CODES.union(*(part.codes for part in blank))
    gone = scores.not_assigned.union(*(part.codes for part in blank if part in table.sections))
    allowed = [code for code in table.codes if code not in gone]
    return [code for code in allowed if code not in optional], allowed


def _take_agreed_points(table: CriteriaTable, scores: UnitScores) -> dict[str, Decimal]:
    return _take_first_layer(table.final_score, scores)


def _take_first_layer(rule: FinalScore, scores: UnitScores) -> dict[str, Decimal]:
    """Take each item's points from the first layer in the fallback order that has any."""
    points: dict[str, Decimal] = {}
    for layer in reversed(_list_fallback_layers(rule)):
        points.update(scores.layers.get(layer, NO_POINTS))
    return points


def _take_standing_points(_table: CriteriaTable, scores: UnitScores) -> Points:
    return scores.layers.get(Layer.STANDING, NO_POINTS)


def _take_mean_cross_points(table: CriteriaTable, scores: UnitScores) -> Points:
    cross = scores.layers.get(Layer.CROSS, NO_POINTS)
    asked = scores.asked_of_peers
    kept = {
        code: points
        for code, points in _take_agreed_points(table, scores).items()
        if code not in asked
    }
    return kept | {code: points for code, points in cross.items() if code in asked}


def _compute_weighted_points(table: CriteriaTable, scores: UnitScores) -> Points:
    """Return each item's weighted mean, or its points by the method without cross-scores."""
    rule = table.final_score
    without_peers = drop_cross_scores(rule, keeps_self_scores=scores.keeps_self_scores)
    weights = _map_weights(rule)
    alone = _map_weights(without_peers)
    agreed = NO_POINTS if alone else _take_first_layer(without_peers, scores)
    means: dict[str, Decimal] = {}
    for code in table.codes:
        asked = weights if code in scores.asked_of_peers else alone
        mean = _compute_mean(asked, scores.layers, code) if asked else agreed.get(code)
        if mean is not None:
            means[code] = mean
    return means


def _map_weights(rule: FinalScore) -> dict[Layer, Decimal]:
    if rule.method != "weighted":
        return {}
    return {Layer(name): weight for name, weight in rule.weights.items() if weight}


def _compute_mean(
    weights: Mapping[Layer, Decimal], layers: Mapping[Layer, Points], code: str
) -> Decimal | None:
    """Return an item's weighted mean, or None if a layer lacks it. Weights need not sum to 1."""
    together = ZERO
    whole = ZERO
    for layer, weight in weights.items():
        points = layers.get(layer, NO_POINTS).get(code)
        if points is None:
            return None
        together += weight * points
        whole += weight
    if whole == 1:
        return round_points(together)
    # Whole hundredths, half up: exact, since neither number has more than six places.
    return convert_from_hundredths(int((together * 200 + whole) // (whole * 2)))


_METHODS: Mapping[str, Callable[[CriteriaTable, UnitScores], Points]] = {
    "agreed": _take_agreed_points,
    "standing": _take_standing_points,
    "mean_cross": _take_mean_cross_points,
    "weighted": _compute_weighted_points,
}


# -- sensitivity -----------------------------------------------------------------------------------
# The published result uses the simple rule, which can be explained at a meeting. The median and the
# median polish are computed beside it, and the head is told if they give other winners.


SWEEPS = 10  # a fixed limit: where medians average two values, it may never converge exactly
FEWEST_RATERS = 3  # with two, the polish explains every difference by severity alone

Cell = tuple[int, int]


def apply_median_polish(
    matrix: Mapping[Cell, Fraction], sweeps: int = SWEEPS
) -> Mapping[int, Fraction]:
    """Reduce (rater, unit) -> points to unit -> points, removing each rater's general severity.

    Subtracts the median of each rater's row and of each unit's column in turn, at most `sweeps`
    times. A unit's result is its column effect plus the median rater's effect. Cells may be
    missing, but the fewer there are, the worse severity is estimated: see `can_polish`. A constant
    that a rater adds to all its scores changes no difference between two units. Round the results
    like points before comparing them: further digits are residue of the sweeps.

    Source: Tukey, Exploratory Data Analysis (1977), chapter 11.
    """
    left = dict(matrix)
    raters = dict.fromkeys((rater for rater, _ in matrix), Fraction(0))
    units = dict.fromkeys((unit for _, unit in matrix), Fraction(0))
    for _ in range(sweeps):
        moved = [_take_out(left, raters, 0), _take_out(left, units, 1)]
        if not any(moved):
            break
    usual = median(raters.values()) if raters else Fraction(0)
    return {unit: effect + usual for unit, effect in units.items()}


def can_polish(matrix: Mapping[Cell, Fraction]) -> bool:
    """Return whether every unit has enough raters for the polish to tell severity from merit."""
    raters = Counter(unit for _, unit in matrix)
    return bool(raters) and min(raters.values()) >= FEWEST_RATERS


def _take_out(left: dict[Cell, Fraction], effects: dict[int, Fraction], side: int) -> bool:
    """Move each row's (side 0) or column's (1) median into its effect; return whether any moved."""
    lines: dict[int, list[Fraction]] = {}
    for cell, value in left.items():
        lines.setdefault(cell[side], []).append(value)
    middles = {line: median(values) for line, values in lines.items()}
    for line, middle in middles.items():
        effects[line] += middle
    for cell in left:
        left[cell] -= middles[cell[side]]
    return any(middles.values())


def do_methods_disagree(winners: Mapping[str, frozenset[Hashable]]) -> bool:
    """Return whether the methods in `winners` (name -> who would win) disagree."""
    return len(set(winners.values())) > 1
