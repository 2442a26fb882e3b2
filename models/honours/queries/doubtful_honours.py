"""Proposals for honours that a corrected score table has put in doubt."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from sqlmodel import Session

from models.criteria.rules.settings import Honour
from models.honours.queries.honours import (
    DECIDED,
    GONE,
    ProposalBasis,
    find_proposal_basis,
    list_proposals,
)
from models.honours.rules.honours import Contender
from models.honours.tables import HonourProposal
from models.people.queries.members import unit_names
from models.voting.queries.corrections import can_vote_again, list_revotes
from models.voting.tables import Motion, MotionState


@dataclass(frozen=True, slots=True)
class DoubtfulHonour:
    """A proposal whose unit no longer qualifies, or has fallen behind a unit without the honour."""

    proposal_id: int
    unit_name: str
    old_rank: int | None
    rank: int | None
    rival_name: str
    """The best unit that now stands above it; empty if the unit no longer qualifies."""
    motion_id: int | None
    """The vote that made the proposal, if it can be held again now."""


def list_doubtful_honours(
    session: Session, cluster_id: int, year: int, today: date
) -> list[DoubtfulHonour]:
    """List the undecided proposals that the agreed table no longer supports. Checks no right."""
    proposals = [row for row in list_proposals(session, cluster_id, year) if row.state is not GONE]
    ground = find_proposal_basis(session, cluster_id, year) if proposals else None
    if ground is None:
        return []
    contenders = {contender.unit_id: contender for contender in ground.contenders}
    honours = {honour.code: honour for honour in ground.table.honours}
    doubts = []
    for row in proposals:
        unit = contenders.get(row.unit_id)
        honour = honours.get(row.code)
        if row.state in DECIDED or unit is None or honour is None:
            continue
        is_barred = ground.bars(honour, unit)
        rival = None if is_barred else _find_rival(ground, honour, row, unit, proposals)
        if is_barred or rival:
            names = unit_names(session, [unit.unit_id, (rival or unit).unit_id], today)
            doubts.append(
                DoubtfulHonour(
                    row.id,
                    names[unit.unit_id][1],
                    row.rank,
                    unit.rank,
                    names[rival.unit_id][1] if rival else "",
                    _find_repeatable_vote(session, row),
                )
            )
    return doubts


def find_present_rank(session: Session, proposal: HonourProposal) -> int | None:
    """Return the unit's rank in the agreed table; without such a table, that of the proposal."""
    ground = find_proposal_basis(session, proposal.cluster_id, proposal.year)
    ranks = {unit.unit_id: unit.rank for unit in ground.contenders} if ground else {}
    return ranks.get(proposal.unit_id, proposal.rank)


def _find_rival(
    ground: ProposalBasis,
    honour: Honour,
    proposal: HonourProposal,
    unit: Contender,
    proposals: Sequence[HonourProposal],
) -> Contender | None:
    """Find the best unit that stands above a fallen one and could still have its honour."""
    if not (proposal.rank and unit.rank and unit.rank > proposal.rank):
        return None
    # A unit that was proposed at a better rank has an honour that is at least as high.
    settled = {
        other.unit_id
        for other in proposals
        if other.code == honour.code or (other.rank and other.rank <= proposal.rank)
    }
    # The units have turned these down. A vote that was merely replaced says nothing of its unit.
    settled |= {
        unit_id
        for (unit_id, code), vote in ground.votes.items()
        if code == honour.code and not vote.is_replaced
    }
    rivals = (
        other
        for other in ground.contenders
        if other.rank and other.rank < unit.rank and other.unit_id not in settled
        if not ground.bars(honour, other)
    )
    return min(rivals, key=lambda other: other.rank or 0, default=None)


def _find_repeatable_vote(session: Session, proposal: HonourProposal) -> int | None:
    motion = session.get(Motion, proposal.motion_id) if proposal.motion_id else None
    if motion is None or not can_vote_again(session, motion):
        return None
    is_running = any(revote.state is MotionState.OPEN for revote in list_revotes(session, motion))
    return None if is_running else motion.id
