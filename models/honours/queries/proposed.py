"""Which units the score table shows as proposed for an honour."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field

from sqlmodel import Session

from models.criteria.rules.settings import Honour
from models.honours.queries.honour_list import list_honour_motions
from models.honours.queries.honour_plan import read_choices
from models.honours.queries.honours import (
    GONE,
    ProposedHonour,
    list_proposals,
    map_years_votes,
    read_votes,
)
from models.honours.rules.honour_plan import make_honour
from models.honours.tables import HonourProposal
from models.voting.rules.motion import MotionKind
from models.voting.tables import MotionState
from models.year.queries.half_years import find_dossier_sent_day


@dataclass(frozen=True, slots=True)
class VotedHonours:
    """The honours that were voted on or proposed; for any other, the ranking names the units.

    `proposed` maps honour codes to unit ids. `tied` holds the codes whose ties the conference has
    to break.
    """

    proposed: Mapping[str, frozenset[int]] = field(default_factory=dict, hash=False)
    tied: frozenset[str] = frozenset()
    complete: bool = False
    """Whether these are all proposals, so that the ranking adds none."""
    honours: tuple[Honour, ...] = ()
    """The proposed honours, which the criteria table need not know."""


def group_proposals(proposals: Iterable[ProposedHonour | HonourProposal]) -> VotedHonours:
    """Group these proposals by honour, as a complete list."""
    units: dict[str, frozenset[int]] = {}
    honours: dict[str, Honour] = {}
    for proposal in proposals:
        units[proposal.code] = units.get(proposal.code, frozenset()) | {proposal.unit_id}
        honours[proposal.code] = make_honour(proposal.vi, code=proposal.code, english=proposal.en)
    return VotedHonours(units, complete=True, honours=tuple(honours.values()))


def load_voted_honours(session: Session, cluster_id: int, year: int) -> VotedHonours:
    """Return the year's proposals, or defer to the ranking while nothing has been decided."""
    key = (session, cluster_id, year)
    rows = list_proposals(*key)
    if rows or find_dossier_sent_day(*key) or map_years_votes(*key) or read_choices(*key):
        return group_proposals(row for row in rows if row.state is not GONE)
    return VotedHonours()


def find_run_off_winners(
    session: Session, cluster_id: int, year: int
) -> frozenset[tuple[int, str]]:
    """Return (unit id, honour code) of the units that a vote chose among several for an honour."""
    return frozenset(
        (unit_id, motion.subject["honour"])
        for motion in list_honour_motions(session, cluster_id, year)
        if motion.kind is MotionKind.CHOICE and motion.state is MotionState.CLOSED
        for unit_id, vote in read_votes(motion).items()
        if vote.passed
    )
