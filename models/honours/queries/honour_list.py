"""The honours that a cluster can propose in a year, and their numbers."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace

from sqlalchemy import bindparam
from sqlmodel import Session, col, select

from models.criteria.queries import find_current, get_cached_table
from models.criteria.rules.settings import Honour
from models.criteria.tables import CriteriaSet
from models.honours.rules.honour_plan import (
    DEFAULT_LEVEL,
    LEVELS,
    USUAL,
    HonourSource,
    find_same,
    make_honour,
    merge_honours,
    read_honour_from_title,
)
from models.honours.tables import HonourProposal, HonourState, NamedHonour
from models.people.tables import Cluster
from models.scoring.queries.period import find_period
from models.scoring.tables import PeriodCode
from models.shared.shared_reads import mark_common_fact
from models.voting.rules.motion import MotionKind
from models.voting.tables import Motion, ReviewSession


@dataclass(frozen=True, slots=True)
class HonourList:
    """A year's honours, the highest first. Those that `source` does not give have a count of 0."""

    honours: tuple[Honour, ...]
    source: HonourSource
    stated: frozenset[str]
    """The codes of the criteria table's honours."""


@mark_common_fact
def list_honours(session: Session, cluster_id: int, year: int) -> HonourList:
    """List the table's honours, else last year's, else its level's; then all others known."""
    scored, adopted = _read_tables(session, cluster_id, year)
    stated = scored or adopted
    last_year = _read_proposed(session, cluster_id, year - 1)
    if stated:
        source = HonourSource.TABLE
        honours = stated
    elif any(honour.count for honour in last_year):
        source = HonourSource.LAST_YEAR
        honours = merge_honours((), last_year)
    else:
        level = session.get_one(Cluster, cluster_id).honour_level
        source = HonourSource.USUAL
        honours = LEVELS[level or DEFAULT_LEVEL]
    named = session.exec(select(NamedHonour).filter_by(cluster_id=cluster_id, year=year)).all()
    motions = list_honour_motions(session, cluster_id, year)
    used = {motion.subject.get("honour") for motion in motions}
    for others in (
        adopted,
        [make_honour(row.name, code=row.code) for row in named],
        _read_proposed(session, cluster_id, year),
        [honour for honour in (*last_year, *USUAL) if honour.code in used],
    ):
        honours = merge_honours(honours, (replace(honour, count=0) for honour in others))
    for honour in (*last_year, *USUAL):
        if find_same(honours, honour) is None:
            honours = merge_honours(honours, [replace(honour, count=0)])
    for motion in motions:
        if motion.opening or motion.subject.get("honour"):
            honours = merge_honours(honours, [identify_honour(motion, honours)])
    return HonourList(honours, source, frozenset(honour.code for honour in stated))


def identify_honour(motion: Motion, honours: Sequence[Honour]) -> Honour:
    """Return the honour that a motion is about: the one chosen for it, else that of its title."""
    code = motion.subject.get("honour")
    titled = read_honour_from_title(motion.title)
    if code:
        return next(
            (honour for honour in honours if honour.code == code), replace(titled, code=code)
        )
    return find_same(honours, titled) or titled


def is_about_honour(motion: Motion) -> bool:
    """Say whether a motion proposes a unit for an honour, or chooses among units for one."""
    key = {MotionKind.HONOUR: "unit", MotionKind.CHOICE: "honour"}.get(motion.kind)
    return key is not None and bool(motion.subject.get(key))


_MOTIONS = (
    select(Motion)
    .join(ReviewSession, col(ReviewSession.id) == Motion.session_id)
    .where(
        col(Motion.cluster_id) == bindparam("cluster"),
        col(ReviewSession.year) == bindparam("year"),
        col(ReviewSession.dropped_at).is_(None),
        col(Motion.kind).in_((MotionKind.HONOUR, MotionKind.CHOICE)),
    )
    .order_by(col(Motion.id))
)


def list_honour_motions(session: Session, cluster_id: int, year: int) -> list[Motion]:
    """List the year's motions on honours, drafts included, the oldest first."""
    motions = session.scalars(_MOTIONS, {"cluster": cluster_id, "year": year}).all()
    return [motion for motion in motions if is_about_honour(motion)]


def _read_tables(
    session: Session, cluster_id: int, year: int
) -> tuple[tuple[Honour, ...], tuple[Honour, ...]]:
    """Return the honours of the table that the year is scored by, and of the one adopted last."""
    period = find_period(session, cluster_id, year, PeriodCode.YEAR_END)
    adopted = find_current(session, cluster_id, year)
    scored = session.get_one(CriteriaSet, period.criteria_set_id) if period else adopted
    first, later = (
        get_cached_table(session, row.id, row.content_hash).table.honours if row else ()
        for row in (scored, adopted)
    )
    # The units were not graded by a later version, so its grades cannot be asked for.
    return first, tuple(replace(honour, needs_grade=None) for honour in later)


_PROPOSALS = (
    select(HonourProposal)
    .filter_by(cluster_id=bindparam("cluster"), year=bindparam("year"))
    .order_by(col(HonourProposal.id))
)


def _read_proposed(session: Session, cluster_id: int, year: int) -> list[Honour]:
    """Return the honours of a year's proposals, each with the number that were not withdrawn."""
    rows = session.scalars(_PROPOSALS, {"cluster": cluster_id, "year": year}).all()
    counts = Counter(row.code for row in rows if row.state is not HonourState.WITHDRAWN)
    return [
        make_honour(row.vi, counts[code], code=code, english=row.en)
        for code, row in {row.code: row for row in rows}.items()
    ]
