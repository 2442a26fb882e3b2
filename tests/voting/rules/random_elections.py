"""Random elections as plain data, small enough for ties and failures to be common."""

from models.voting.rules.motion import Base, Method, MotionTerms, Op, Option, TieStep, read_terms
from models.voting.rules.tally import count_ballots

OPS = [operator.value for operator in Op]
BASES = [base.value for base in Base]
STEPS = [step.value for step in TieStep]
METHODS = ("approve", *["choose"] * 6, "rank", "rank")
SHARES = ((1, 2), (2, 3), (1, 3), (1, 4), (1, 10), (70, 100), (3, 4), (4, 5), (90, 100), (1, 1))
MERITS = ("0", "0.5", "1", "1.00", "2", "-1", "10.25")
NO_MERITS = ("", "NaN", "nhiều", "Infinity")


def election(rng):
    """What was asked, by which terms, and every ballot that came in."""
    method = rng.choice(METHODS) if rng.randrange(50) else "comment"
    keys = rng.sample("ABCDEFGHIJ", rng.choice([1, 2, 2, 3, 3, 4, 5, 6, 9]))
    seats = rng.choice([1, 1, 1, 2, 2, 3, 4, 6])
    marked = {"approve": ["yes", "no", "abstain"], "comment": []}.get(method, keys)
    cast = rng.choice([0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 12, 15, 30])
    weights = [rng.choice([1, 1, 2, 5]) for _ in marked]
    ballots = [_ballot(rng, method, marked, seats, weights) for _ in range(cast)]
    if method in {"choose", "rank"} and rng.randrange(2):
        ballots = _level(rng, method, keys, ballots)
    entitled = len(ballots) + rng.choice([0, 0, 0, 1, 2, 5])
    return {
        "method": method,
        "keys": keys,
        "seats": seats,
        "min_yes": rng.choice([0, 0, 0, 0, 0, 1, 2, 5]),
        "thresholds": _thresholds(rng, method),
        "ties": _ladder(rng),
        "merits": _merits(rng, keys),
        "ballots": ballots,
        "entitled": entitled,
        "present": rng.randint(0, entitled),
    }


def _thresholds(rng, method):
    """Often none for a choice: a high one leaves seats empty, and then no tie matters."""
    number = 0 if method == "choose" and rng.randrange(2) else rng.choice([0, 1, 1, 2, 3])
    return [(rng.choice(OPS), *rng.choice(SHARES), rng.choice(BASES)) for _ in range(number)]


def _ladder(rng):
    """Any steps in any order, a later one often behind the merits, which may decide only a part."""
    steps = rng.sample(STEPS, rng.randint(0, len(STEPS)))
    return steps if rng.randrange(2) else ["criteria", *(set(steps[:1]) - {"criteria"})]


def _merits(rng, keys):
    """None; as many for all; or in a disorder that must decide nothing."""
    length = rng.choice([0, 1, 1, 2, 3])
    merits = {key: [rng.choice(MERITS) for _ in range(length)] for key in keys}
    match rng.randrange(6):
        case 0:
            del merits[rng.choice(keys)]
        case 1:
            merits[rng.choice(keys)].append("3")
        case 2:
            merits[rng.choice(keys)] = [rng.choice(NO_MERITS) for _ in range(length)]
        case _:
            pass
    return merits


def _ballot(rng, method, marked, seats, weights):
    if rng.random() < 0.1:
        return rng.choices([*marked, "X", "yes"], k=rng.randint(0, len(marked) + 1))
    if method == "approve":
        return rng.choices(marked, [5, 2, 1])
    if method == "choose":
        wanted = rng.choices(marked, weights, k=rng.randint(0, seats))
        return list(dict.fromkeys(wanted))
    return sorted(
        marked,
        key=lambda key: rng.random() * weights[marked.index(key)],
        reverse=True,
    )


def _level(rng, method, keys, ballots):
    """All options equal, but for a ballot or two: most of what ties are about happens here."""
    orders = [[*keys[start:], *keys[:start]] for start in range(len(keys))]
    level = orders if method == "rank" else [[key] for key in keys] * rng.randint(1, 2)
    level += ballots[: rng.choice([0, 0, 1, 1, 2])]
    return rng.sample(level, len(level))


def terms_of(asked):
    """The same terms as the product keeps them."""
    stored = MotionTerms(thresholds=()).serialize() | {
        key: asked[key] for key in ("seats", "min_yes", "ties", "merits")
    }
    stored["thresholds"] = [
        {"op": op, "num": num, "den": den, "base": base}
        for op, num, den, base in asked["thresholds"]
    ]
    return read_terms(stored)


def counted(asked):
    """What the product counts."""
    return count_ballots(
        Method(asked["method"]),
        [Option(key) for key in asked["keys"]],
        terms_of(asked),
        [tuple(marks) for marks in asked["ballots"]],
        asked["entitled"],
        asked["present"],
    )


def ours(asked):
    """The same, as it is stored."""
    return counted(asked).serialize()
