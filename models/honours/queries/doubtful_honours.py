"""Proposals for honours that a corrected score table has put in doubt."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date

from sqlmodel import Session

from models.criteria.rules.settings import Honour
from models.honours.queries.honour_changes import HonourChange, list_honour_changes
from models.honours.queries.honours import (
    find_proposal_basis,
)
from models.honours.tables import HonourProposal
from models.people.queries.members import map_unit_names
from models.voting.queries.mending.corrections import can_vote_again, list_revotes
from models.voting.tables import Motion, MotionState


@dataclass(frozen=True, slots=True)
class DoubtfulHonour:
    """A place of an honour that the ranks of a corrected table fill otherwise."""

    proposal_id: int
    """0 for a place that is free."""
    unit_name: str
    old_rank: int | None
    rank: int | None
    rival_name: str
    """The successor, if the proposed unit has fallen below it; else empty."""
    motion_id: int | None
    """The vote that made the proposal, if it can be held again now."""
    honour: Honour | None
    successor_name: str
    """The unit that the new ranks suggest; empty if they name no single one."""
    is_barred: bool
    """The proposed unit no longer qualifies."""


def list_doubtful_honours(
    session: Session, cluster_id: int, year: int, today: date
) -> list[DoubtfulHonour]:
    """List how the undecided proposals differ from a corrected table. Checks no right."""
    changes = list_honour_changes(session, cluster_id, year)
    units = [unit for change in changes for unit in (change.holder, change.successor) if unit]
    names = map_unit_names(session, [unit.unit_id for unit in units], today) if units else {}
    short_names = {unit_id: short_name for unit_id, (_, short_name) in names.items()}
    return [_describe_change(session, change, short_names) for change in changes]


def _describe_change(
    session: Session, change: HonourChange, names: Mapping[int, str]
) -> DoubtfulHonour:
    proposal = change.proposal
    holder = change.holder
    successor_name = names[change.successor.unit_id] if change.successor else ""
    return DoubtfulHonour(
        proposal_id=proposal.id if proposal else 0,
        unit_name=names[holder.unit_id] if holder else "",
        old_rank=proposal.rank if proposal else None,
        rank=holder.rank if holder else None,
        rival_name=successor_name if _is_overtaken(change) else "",
        motion_id=_find_repeatable_vote(session, proposal) if proposal else None,
        honour=change.honour,
        successor_name=successor_name,
        is_barred=change.is_barred,
    )


def _is_overtaken(change: HonourChange) -> bool:
    """Say whether a proposed unit has fallen, and now stands below its successor."""
    if change.is_barred or not (change.proposal and change.holder and change.successor):
        return False
    rank = change.holder.rank or 0
    return rank > (change.proposal.rank or rank) and rank > (change.successor.rank or rank)


def find_present_rank(session: Session, proposal: HonourProposal) -> int | None:
    """Return the unit's rank in the agreed table; without such a table, that of the proposal."""
    ground = find_proposal_basis(session, proposal.cluster_id, proposal.year)
    ranks = {unit.unit_id: unit.rank for unit in ground.contenders} if ground else {}
    return ranks.get(proposal.unit_id, proposal.rank)


def _find_repeatable_vote(session: Session, proposal: HonourProposal) -> int | None:
    motion = session.get(Motion, proposal.motion_id) if proposal.motion_id else None
    if motion is None or not can_vote_again(session, motion):
        return None
    is_running = any(revote.state is MotionState.OPEN for revote in list_revotes(session, motion))
    return None if is_running else motion.id
