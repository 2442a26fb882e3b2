"""Which units can be proposed for an honour, and why the others cannot.

A proposal rests on the agreed table and, if the honour requires it, on a vote that passed. Ties are
never broken here: two units that share a rank are both proposed if two certificates are left; if
one is left, the conference must choose.
"""

import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from enum import StrEnum
from itertools import groupby

from models.criteria.rules.settings import Honour
from models.criteria.rules.table import CriteriaTable
from models.scoring.rules.ties_and_honours import find_barred_honours

QUOTA_AT_MOST = 99
_PROPOSE = re.compile(r"^\s*(?:đề nghị tặng(?: thưởng)?|propose)\s+", re.IGNORECASE)


class HonourObstacle(StrEnum):
    """Why a unit is not proposed."""

    GROUND = "ground"
    """A ground of ineligibility applies to the unit."""
    UNRANKED = "unranked"
    GRADE = "grade"
    NO_BALLOT = "no_ballot"
    """No vote on this unit and honour has been counted."""
    NOT_PASSED = "not_passed"
    LOWER = "lower"
    """The ranking gives the honour to other units."""
    TIED = "tied"
    """It shares a rank with more units than there are places left."""
    QUOTA = "quota"


BARRING = frozenset({HonourObstacle.GROUND, HonourObstacle.UNRANKED, HonourObstacle.GRADE})
UNVOTED = frozenset({HonourObstacle.NO_BALLOT, HonourObstacle.NOT_PASSED})


@dataclass(frozen=True, slots=True)
class Contender:
    """A unit of the agreed table. `honour` is the code that the ranking gives it, if any."""

    unit_id: int
    rank: int | None
    grade: str
    grounds: tuple[str, ...]
    honour: str


@dataclass(frozen=True, slots=True)
class HonourVerdict:
    """Whether a unit can be proposed for an honour: it can if `why` is None."""

    unit_id: int
    rank: int | None
    why: HonourObstacle | None
    ground: str = ""


def strip_honour_prefix(name: str) -> str:
    """Strip the prefix "Đề nghị tặng", which criteria tables use, from an honour's name."""
    bare = _PROPOSE.sub("", name)
    return bare[:1].upper() + bare[1:]


def judge_unit(
    table: CriteriaTable, honour: Honour, contender: Contender, votes: Mapping[int, bool]
) -> HonourVerdict:
    """Decide whether a unit qualifies for an honour, ignoring the quota.

    `votes` maps unit ids to whether their last vote for this honour passed.
    """
    why, ground = _judge_contender(table, honour, contender, votes)
    return HonourVerdict(contender.unit_id, contender.rank, why, ground)


def _judge_contender(
    table: CriteriaTable, honour: Honour, contender: Contender, votes: Mapping[int, bool]
) -> tuple[HonourObstacle | None, str]:
    grounds = [
        ground
        for code, ground in find_barred_honours(table, contender.grounds)
        if code == honour.code
    ]
    if grounds:
        return HonourObstacle.GROUND, grounds[0]
    if contender.rank is None:
        return HonourObstacle.UNRANKED, ""
    if not _reaches_grade(table, honour, contender.grade):
        return HonourObstacle.GRADE, ""
    passed = votes.get(contender.unit_id)
    if passed is False or (honour.needs_ballot and passed is None):
        return (HonourObstacle.NO_BALLOT if passed is None else HonourObstacle.NOT_PASSED), ""
    if passed is None and contender.honour != honour.code:
        return HonourObstacle.LOWER, ""
    return None, ""


def _reaches_grade(table: CriteriaTable, honour: Honour, grade: str) -> bool:
    if not honour.needs_grade:
        return True
    order = [band.code for band in table.grades]
    return grade in order and order.index(grade) <= order.index(honour.needs_grade)


def judge_units(
    table: CriteriaTable,
    honour: Honour,
    quota: int,
    contenders: Sequence[Contender],
    votes: Mapping[int, bool],
    proposed: Collection[int],
) -> tuple[HonourVerdict, ...]:
    """Judge every unit that is not yet proposed for an honour, best rank first.

    Free places go down the ranking, to all who share a rank or to none of them.
    """
    judged = [
        judge_unit(table, honour, contender, votes)
        for contender in contenders
        if contender.unit_id not in proposed
    ]
    fit = sorted(
        (verdict for verdict in judged if verdict.why is None),
        key=lambda verdict: verdict.rank or 0,
    )
    all_verdicts = [verdict for verdict in judged if verdict.why is not None]
    places = quota - len(proposed)
    for _, group in groupby(fit, key=lambda verdict: verdict.rank):
        equals = list(group)
        if len(equals) <= places:
            places -= len(equals)
            all_verdicts += equals
            continue
        why = HonourObstacle.TIED if places > 0 else HonourObstacle.QUOTA
        all_verdicts += [HonourVerdict(verdict.unit_id, verdict.rank, why) for verdict in equals]
        places = 0
    return tuple(
        sorted(all_verdicts, key=lambda verdict: (verdict.rank is None, verdict.rank or 0))
    )
