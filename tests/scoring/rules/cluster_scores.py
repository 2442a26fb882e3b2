"""Clusters with scores, for tests of what counts and who ranks where."""

from decimal import Decimal

from hypothesis import strategies as st

from models.criteria.rules.settings import Layer
from models.shared.points import convert_from_hundredths, convert_to_hundredths
from tests.criteria.rules.criteria_tables import small_document, small_table
from tests.scoring.rules.unit_scores_helpers import make_unit_scores

SMALL = small_table()
FULL = {item.code: Decimal("0.00") if item.code[0] in "BT" else item.max for item in SMALL.items}


def d(text):
    return Decimal(text)


def with_method(method, **more):
    return small_table(final_score={"method": method, **more})


def with_honours(*honours, **changes):
    """The small table with these honours, (code, places[, grade]), and tie-breakers if given."""
    document = small_document(**changes)
    document["honours"] = [
        {
            "rank": number,
            "code": code,
            "vi": "Đề nghị",
            "count": count,
            "needs_grade": grade[0] if grade else None,
        }
        for number, (code, count, *grade) in enumerate(honours, start=1)
    ]
    return small_table(**document)


def scored(unit_id, points=FULL, layer=Layer.AGREED, **facts):
    """A unit with one layer of scores."""
    return make_unit_scores(unit_id, {layer: points}, **facts)


def worth(unit_id, final, **facts):
    """A unit whose final score is `final`, 30 to 200; what it lacks, it lacks in section II."""
    lost, points = 200 - Decimal(final), dict(FULL)
    for code in ("tasks", "order", "waves", "report", "leader", "level", "plan"):
        taken = min(lost, points[code])
        points[code] -= taken
        lost -= taken
    return scored(unit_id, points, **facts)


CHANCE = st.randoms(use_true_random=True)  # one draw for a whole cluster: quick to make up
ASSIGNABLE = [item.code for item in SMALL.items if item.na_allowed]
ASKED = ["plan", "met", "waves"]


def _points(rng, item):
    """Often none, half or all of the points, so that units are equal now and then."""
    most = convert_to_hundredths(item.max)
    return convert_from_hundredths(rng.choice([0, most // 2, most, rng.randint(0, most)]))


def _whole(rng):
    return {item.code: _points(rng, item) for item in SMALL.items}


def _some(rng):
    share = rng.choice([0, 0.5, 0.9, 1])
    return {code: points for code, points in _whole(rng).items() if rng.random() < share}


def _any_of(rng, codes):
    return frozenset(code for code in codes if rng.random() < 1 / 3)


def _unit(rng, unit_id):
    """In any state: some layers whole, some partial, some facts that stand against it."""
    return make_unit_scores(
        unit_id,
        {
            Layer.SELF: rng.choice([_whole, _whole, _some])(rng),
            Layer.STANDING: _some(rng),
            Layer.CROSS: _some(rng),
            Layer.AGREED: _some(rng),
        },
        not_assigned=_any_of(rng, ASSIGNABLE),
        late_points=rng.choice([d("0.00"), d("1.50"), d("300.00")]),
        grounds=tuple(_any_of(rng, ["X.1"])),
        submitted=rng.random() < 0.8,
        asked_of_peers=_any_of(rng, ASKED),
        blank_parts=_any_of(rng, ["II", "B", "T"]),
    )


LAYERS = CHANCE.map(_whole)
SOME = CHANCE.map(_some)


def clusters(least=1):
    return st.builds(
        lambda rng, size: [_unit(rng, unit_id) for unit_id in range(1, size + 1)],
        CHANCE,
        st.integers(least, 8),
    )
