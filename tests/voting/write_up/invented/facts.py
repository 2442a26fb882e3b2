"""Invent what happened at a conference, and work out its outcome without the program's code."""

from collections import Counter
from dataclasses import dataclass, replace
from datetime import time
from random import Random

from tests.journeys.troubled.story import NAMES

TABLE, HONOURS, HEAD, DEPUTY = "Bảng điểm", "Khen thưởng", "Cụm trưởng 2027", "Cụm phó 2027"
SECOND_ROUND = f"{HEAD}, vòng 2"
UNANIMOUS, HANDS, SLIPS, AGREED = WAYS = ("unanimous", "hands", "slips", "agreed")
YES, NO, ABSTAIN, INVALID = "yes", "no", "abstain", "invalid"
FLAG, CERTIFICATE = "Cờ thi đua của UBND tỉnh", "Bằng khen của Chủ tịch UBND tỉnh"
OTHER_HONOURS = (
    "Cờ thi đua của Chính phủ",
    "Cờ thi đua của Ủy ban MTTQ tỉnh",
    "Giấy khen của Cụm trưởng",
    "Tập thể lao động xuất sắc",
)
DECLARED, ANOTHER_ROUND, NOBODY = "declared", "round", "nobody"
SECOND_ITEM = 10
"""Every unit has these points for the item that the hall does not change."""


@dataclass(frozen=True)
class Facts:
    """A conference on 15/12/2026. Units are named; the first is the head, the second the deputy."""

    units: tuple
    points: dict
    """Of the first item, before the meeting."""
    hour: time
    place: str
    absent: frozenset
    changes: dict
    """The first item's points as the hall changed them, by unit."""
    honours: tuple
    """Pairs of unit and honour."""
    nominees: dict
    ways: dict
    marks: dict
    """By the vote's title: what each unit did, or would have done had it attended."""
    sequel: str
    """What the hall does, if it can, about a vote that misses its majority."""
    contents: tuple
    unsigned: frozenset

    @property
    def present(self):
        return [unit for unit in self.units if unit not in self.absent]

    @property
    def totals(self):
        return {unit: points + SECOND_ITEM for unit, points in (self.points | self.changes).items()}

    @property
    def suggestion(self):
        """The usual honours of the first three; None if a tie leaves them open."""
        totals = self.totals
        best = sorted(self.units, key=totals.get, reverse=True)[:4]
        if totals[best[0]] == totals[best[1]] or totals[best[2]] == totals[best[3]]:
            return None
        return {(best[0], FLAG), (best[1], CERTIFICATE), (best[2], CERTIFICATE)}

    def get_matter(self, vote):
        return next((matter for matter in self.ways if vote.startswith(matter)), HONOURS)

    def get_way(self, vote):
        return self.ways[self.get_matter(vote)]

    def list_rivals(self, vote):
        """The candidates of a choice; none for a yes-or-no vote."""
        nominees = self.nominees.get(self.get_matter(vote), ())
        return nominees if len(nominees) > 1 else ()

    def get_marks(self, vote):
        is_unanimous = self.get_way(vote) == UNANIMOUS
        return {unit: YES if is_unanimous else self.marks[vote][unit] for unit in self.present}

    def count(self, vote):
        return Counter(self.get_marks(vote).values())

    def find_leader(self, vote):
        """Return the mark with the most votes, YES in a yes-or-no vote, or None for a tie."""
        count = self.count(vote)
        ranked = sorted(self.list_rivals(vote), key=count.__getitem__, reverse=True) or [YES]
        return None if ranked[1:] and count[ranked[0]] == count[ranked[1]] else ranked[0]

    def find_sequel(self, vote):
        """Return what the hall made of a first round; None if it reached its majority."""
        votes = self.count(vote)[self.find_leader(vote)]
        if 2 * votes > len(self.units):
            return None
        if self.sequel == DECLARED and 2 * votes > len(self.present):
            return DECLARED
        has_round = self.sequel != NOBODY and vote == HEAD and len(self.list_rivals(vote)) == 2
        return ANOTHER_ROUND if has_round else NOBODY

    def is_won(self, vote):
        return self.get_way(vote) == AGREED or self.find_sequel(vote) in (None, DECLARED)

    def find_winner(self, office):
        if office == DEPUTY and self.find_winner(HEAD) is None:
            return None
        if self.is_won(office):
            return (
                self.find_leader(office) if self.list_rivals(office) else self.nominees[office][0]
            )
        return self.find_leader(SECOND_ROUND) if self.find_sequel(office) == ANOTHER_ROUND else None

    @property
    def votes(self):
        """The titles of the votes that were held."""
        titles = [TABLE, *map(name_honour_vote, self.honours), HEAD]
        if self.ways[HEAD] != AGREED and self.find_sequel(HEAD) == ANOTHER_ROUND:
            titles.append(SECOND_ROUND)
        if self.find_winner(HEAD):
            titles.append(DEPUTY)
        return [title for title in titles if self.get_way(title) != AGREED]

    @property
    def proposed(self):
        return {honour for honour in self.honours if self.is_won(name_honour_vote(honour))}

    @property
    def is_settled_by_silence(self):
        """Whether nothing in it needs tellers or a second office."""
        is_declared = any(self.find_sequel(x) == DECLARED for x in self.votes if x != SECOND_ROUND)
        return not (self.changes or is_declared or SLIPS in map(self.get_way, self.votes))

    @property
    def is_possible(self):
        """Whether a hall could have done this, without a lot and with an agreed table."""
        if 3 * len(self.present) < 2 * len(self.units) or not self.is_won(TABLE):
            return False
        if SECOND_ROUND not in self.votes:
            return True
        is_contested = all(self.count(HEAD)[unit] for unit in self.nominees[HEAD])
        return is_contested and self.find_leader(SECOND_ROUND) is not None


def name_honour_vote(honour):
    return ": ".join(honour)


@dataclass(frozen=True)
class Story:
    """The facts, the head's notes with one slip, and how that slip comes to light."""

    facts: Facts
    notes: Facts
    line: str
    """The read-back's line that is wrong."""
    correction: str
    noticed: str
    """When: at the “read-back”, once it is “sent”, by an “objection”, or once it is “applied”."""
    is_silent: bool
    """The units do not answer where silence suffices."""

    def concerns(self, unit):
        """Say whether either version nominates a unit, or proposes it for an honour."""
        versions = (self.facts, self.notes)
        named = [units for x in versions for units in (*x.nominees.values(), *x.honours)]
        return any(unit in units for units in named)


def invent_story(seed):
    rng = Random(seed)  # noqa: S311 - the same story each time
    size = rng.choice([rng.randint(5, 9), rng.randint(5, 12), rng.randint(5, 30)])
    sequel = rng.choice([DECLARED, ANOTHER_ROUND, NOBODY, DECLARED])
    noticed = rng.choice(["read-back", "sent", "objection", "applied", "applied"])
    make_slip = rng.choice(_SLIPS)
    is_silent = rng.random() < 0.25
    while True:
        facts = _invent_facts(rng, NAMES[:size], sequel)
        slip = make_slip(rng, facts) if facts.is_possible else None
        if not (slip and slip[0].is_possible and _has_same_votes(facts, slip[0])):
            continue
        if facts.is_settled_by_silence or not is_silent:
            return Story(facts, *slip, noticed, is_silent)


def _has_same_votes(facts, notes):
    """One line cannot add or remove the deputy's election."""
    return bool(facts.find_winner(HEAD)) == bool(notes.find_winner(HEAD))


def _invent_facts(rng, units, sequel):
    points = dict(zip(units, rng.sample(range(50, 90), len(units)), strict=True))
    if rng.random() < 0.3:
        best = sorted(units, key=points.get, reverse=True)
        place = rng.choice([0, 2])
        points[best[place + 1]] = points[best[place]]
    changed = rng.sample(units, rng.choice([0, 0, 1, 2]))
    absent = rng.sample(units[1:], rng.randint(0, len(units) // 3))
    heads = tuple(rng.sample(units, rng.choice([1, 1, 2, 2, 3])))
    deputies = tuple(rng.sample([x for x in units if x not in heads], rng.choice([1, 1, 1, 2])))
    facts = Facts(
        units=units,
        points=points,
        hour=rng.choice([time(8), time(14), time(7, 30)]),
        place="Hội trường tầng 2",
        absent=frozenset(absent),
        changes={unit: points[unit] + rng.choice([-9, -2, -1, 1]) for unit in changed},
        honours=(),
        nominees={HEAD: heads, DEPUTY: deputies},
        ways=_invent_ways(rng, heads, deputies),
        marks={},
        sequel=sequel,
        contents=tuple(f"Hoàn thành chỉ tiêu thứ {n} của năm" for n in range(1, rng.randint(3, 9))),
        unsigned=frozenset(
            rng.sample([x for x in units if x not in absent], rng.choice([0, 0, 1]))
        ),
    )
    facts = replace(facts, honours=_invent_honours(rng, facts))
    votes = (TABLE, *map(name_honour_vote, facts.honours), HEAD, SECOND_ROUND, DEPUTY)
    return replace(facts, marks={vote: _invent_marks(rng, facts, vote) for vote in votes})


def _invent_ways(rng, heads, deputies):
    table = rng.choice(WAYS)
    head = rng.choice([HANDS, SLIPS] if heads[1:] else WAYS)
    for_sole_deputy = WAYS if head == AGREED else (UNANIMOUS, HANDS, SLIPS)
    return {
        TABLE: table,
        HONOURS: rng.choice([table, rng.choice(WAYS)]),
        HEAD: head,
        DEPUTY: rng.choice([HANDS, SLIPS] if deputies[1:] else for_sole_deputy),
    }


def _invent_honours(rng, facts):
    if facts.suggestion and rng.random() < 0.5:
        return tuple(sorted(facts.suggestion))
    first, *others = sorted(facts.units, key=facts.totals.get, reverse=True)[:5]
    honours = [(first, FLAG), *((x, CERTIFICATE) for x in rng.sample(others, rng.randint(1, 3)))]
    if rng.random() < 0.6:
        honours.append((rng.choice([first, *others]), rng.choice(OTHER_HONOURS)))
    return tuple(honours)


def _invent_marks(rng, facts, vote):
    rivals = facts.list_rivals(vote)
    marks = rivals or (YES, NO, ABSTAIN)
    weights = [5, 4, 2][: len(rivals)] or rng.choice([[1, 0, 0], [8, 1, 1], [6, 3, 1]])
    if facts.get_way(vote) == SLIPS:
        marks, weights = (*marks, INVALID), [*weights, sum(weights) / 20]
    return {unit: rng.choices(marks, weights)[0] for unit in facts.units}


# -- slips: each returns the notes, the wrong line and its correction, or None --------------------


def _mistake_hour(_rng, facts):
    return replace(facts, hour=time(9)), "Giờ bắt đầu", f"{facts.hour.hour}h{facts.hour:%M}"


def _mistake_place(_rng, facts):
    return replace(facts, place="Phòng họp số 1"), "Địa điểm", facts.place


def _mistake_absentee(rng, facts):
    unit = rng.choice([unit for unit in facts.units[1:] if unit not in facts.unsigned])
    correction = f"{unit} nữa" if unit in facts.absent else f"{unit} có mặt"
    return replace(facts, absent=facts.absent ^ {unit}), "Thành phần", correction


def _mistake_deputy(rng, facts):
    others = [x for x in facts.units if x not in (*facts.nominees[HEAD], *facts.nominees[DEPUTY])]
    if facts.list_rivals(DEPUTY) or not (others and facts.find_winner(HEAD)):
        return None
    notes = replace(facts, nominees={**facts.nominees, DEPUTY: (rng.choice(others),)})
    return notes, DEPUTY, facts.nominees[DEPUTY][0]


def _mistake_honour(rng, facts):
    holders = Counter(unit for unit, _ in facts.honours)
    others = [unit for unit in facts.units if unit not in holders]
    right = rng.choice(facts.honours)
    if holders[right[0]] > 1 or not others:
        return None
    wrong = (rng.choice(others), right[1])
    notes = replace(
        facts,
        honours=tuple(wrong if honour == right else honour for honour in facts.honours),
        marks={**facts.marks, name_honour_vote(wrong): facts.marks[name_honour_vote(right)]},
    )
    return notes, HONOURS, f"{wrong[0]} không; {name_honour_vote(right)}"


def _mistake_points(rng, facts):
    unit = rng.choice([*facts.changes] or facts.units)
    right = (facts.points | facts.changes)[unit]
    notes = replace(facts, changes={**facts.changes, unit: right - 4})
    return notes, TABLE, write_change(unit, right)


def _mistake_dissent(rng, facts):
    against = [unit for unit in facts.present if facts.marks[TABLE][unit] == NO]
    if facts.ways[TABLE] != HANDS or not against:
        return None
    unit = rng.choice(against)
    notes = replace(facts, marks={**facts.marks, TABLE: {**facts.marks[TABLE], unit: YES}})
    return notes, TABLE, f"{unit} cũng không đồng ý"


def write_change(unit, points):
    return f"{unit} mục I.1 còn {points} vì số liệu đã đối chiếu lại"


_SLIPS = (
    _mistake_hour,
    _mistake_place,
    _mistake_absentee,
    _mistake_absentee,
    _mistake_deputy,
    _mistake_honour,
    _mistake_points,
    _mistake_dissent,
)
