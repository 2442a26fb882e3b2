"""Who stands as proposed for an honour, as the score table says it: by proposals and votes."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field

from sqlmodel import Session

from models.criteria.rules.settings import Honour
from models.voting.queries.honour_plan import read_choices
from models.voting.queries.honours import GONE, Proposal, proposals_of, votes_of_year
from models.voting.rules.honour_plan import make_honour
from models.voting.tables import HonourProposal
from models.year.queries.report import dossier_sent


@dataclass(frozen=True, slots=True)
class Voted:
    """Honours that were voted on or proposed; of any other the places say who stands for it.

    `proposed`: honour code -> units. `tied`: codes for which equals stand and have to be told apart
    by the conference.
    """

    proposed: Mapping[str, frozenset[int]] = field(default_factory=dict, hash=False)
    tied: frozenset[str] = frozenset()
    complete: bool = False
    """These are all: the places propose nobody else."""
    honours: tuple[Honour, ...] = ()
    """The proposed honours, which the criteria table need not know."""


def group_proposals(proposals: Iterable[Proposal | HonourProposal]) -> Voted:
    """Return exactly these proposals, by honour."""
    units: dict[str, frozenset[int]] = {}
    honours: dict[str, Honour] = {}
    for each in proposals:
        units[each.code] = units.get(each.code, frozenset()) | {each.unit_id}
        honours[each.code] = make_honour(each.vi, code=each.code, english=each.en)
    return Voted(units, complete=True, honours=tuple(honours.values()))


def voted_honours(session: Session, cluster_id: int, year: int) -> Voted:
    """Return the year's proposals, or leave it to the places while nobody has decided anything."""
    key = (session, cluster_id, year)
    rows = proposals_of(*key)
    if rows or dossier_sent(*key) or votes_of_year(*key) or read_choices(*key):
        return group_proposals(row for row in rows if row.state is not GONE)
    return Voted()
