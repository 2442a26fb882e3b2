"""How a year's proposals differ from what a corrected score table suggests.

An honour that the units gave or refused against the ranks is their decision, and no difference,
unless its unit has fallen since.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from functools import cached_property

from sqlmodel import Session, col, select

from models.criteria.rules.settings import Honour
from models.honours.queries.honours import (
    DECIDED,
    GONE,
    ProposalBasis,
    find_proposal_basis,
    list_contenders,
    list_proposals,
)
from models.honours.queries.suggestions import suggest_by_ranks
from models.honours.rules.honour_plan import Pair, Suggestion
from models.honours.rules.honours import Contender
from models.honours.tables import HonourProposal
from models.scoring.tables import TableVersion
from models.voting.tables import Motion


@dataclass(frozen=True, slots=True)
class HonourChange:
    """One place of an honour that the new ranks fill otherwise. Its row lasts one transaction."""

    honour: Honour
    proposal: HonourProposal | None
    """None for a place that is free."""
    holder: Contender | None
    """The proposed unit, as the table has it now."""
    successor: Contender | None
    """None if the ranks name no single unit."""
    is_barred: bool = False
    """The proposed unit no longer qualifies."""


def list_honour_changes(session: Session, cluster_id: int, year: int) -> list[HonourChange]:
    """List the differences, the highest honour first. Checks no right."""
    rows = list_proposals(session, cluster_id, year)
    has_standing = any(row.state not in DECIDED for row in rows)
    ground = find_proposal_basis(session, cluster_id, year) if has_standing else None
    if ground is None:
        return []

    query = select(TableVersion).filter_by(period_id=ground.period_id)
    versions = session.exec(query.order_by(col(TableVersion.version))).all()
    if len(versions) == 1:
        return []
    return _Comparison(session, (cluster_id, year), ground, versions, rows).list_changes()


class _Comparison:
    """A year's proposals beside the suggestions of each version of its table."""

    def __init__(
        self,
        session: Session,
        key: tuple[int, int],
        ground: ProposalBasis,
        versions: Sequence[TableVersion],
        rows: Sequence[HonourProposal],
    ) -> None:
        self._session = session
        self._key = key
        self._ground = ground
        self._versions = versions
        self._rows = rows
        self._standing = {(row.unit_id, row.code): row for row in rows if row.state is not GONE}
        self._units = {unit.unit_id: unit for unit in ground.contenders}
        self._suggested: dict[int, set[Pair]] = {}

    def list_changes(self) -> list[HonourChange]:
        """Pair each proposal that has lost its support with the unit that is suggested instead."""
        if all(map(self._rests_on_present_ranks, self._standing.values())):
            return []
        return [change for honour in self._ground.table.honours for change in self._compare(honour)]

    def _compare(self, honour: Honour) -> Iterator[HonourChange]:
        proposals = [row for row in self._standing.values() if row.code == honour.code]
        suggested = [unit for unit, code in self._suggestion.codes.items() if code == honour.code]
        newcomers = [unit for unit in suggested if self._is_newcomer((unit, honour.code))]
        # A unit that the first table suggested too was passed over on purpose, so it comes last.
        passed_over = {
            unit for unit, code in self._list_suggested(self._first_version) if code == honour.code
        }
        newcomers.sort(key=lambda unit: unit in passed_over)

        for row in proposals:
            holder = self._units.get(row.unit_id)
            if holder and self._has_lost_support(row, holder, honour):
                successor = self._units[newcomers.pop(0)] if newcomers else None
                is_barred = self._ground.bars_unit(honour, holder)
                yield HonourChange(honour, row, holder, successor, is_barred)

        free_places = max(len(suggested) - len(proposals), 0)
        for unit_id in [unit for unit in newcomers if unit not in passed_over][:free_places]:
            yield HonourChange(honour, None, None, self._units[unit_id])

    def _has_lost_support(self, row: HonourProposal, holder: Contender, honour: Honour) -> bool:
        if row.state in DECIDED:
            return False
        if self._ground.bars_unit(honour, holder):
            return True

        is_tied = any(row.unit_id in tie.unit_ids for tie in self._suggestion.ties)
        if is_tied or self._suggestion.codes.get(row.unit_id) == row.code:
            return False
        has_fallen = bool(row.rank and holder.rank and holder.rank > row.rank)
        return has_fallen or self._was_suggested(row)

    def _is_newcomer(self, pair: Pair) -> bool:
        return pair not in self._standing and pair not in self._turned_down

    @cached_property
    def _suggestion(self) -> Suggestion:
        """What the present table suggests, around what the units have decided on its ranks."""
        places = Counter(code for _, code in self._standing)
        quotas = {
            honour.code: self._ground.compute_quota(honour) for honour in self._ground.table.honours
        }
        kept = [
            pair
            for pair, row in self._standing.items()
            if self._rests_on_present_ranks(row) and not self._was_suggested(row)
            if places[row.code] <= quotas.get(row.code, 0)
        ]
        refused = [
            pair
            for pair, moment in self._turned_down.items()
            if self._has_present_ranks(self._find_version(moment))
        ]
        return suggest_by_ranks(
            self._session,
            self._key,
            self._ground,
            self._versions[-1],
            dict.fromkeys(self._standing, True),
            kept=kept,
            refused=refused,
        )

    @cached_property
    def _turned_down(self) -> dict[Pair, datetime]:
        """When each refused or withdrawn honour was decided. A replaced vote refuses nothing."""
        votes = self._ground.votes
        moments = {
            (row.unit_id, row.code): row.at
            for row in self._rows
            if row.state is GONE and (row.unit_id, row.code) not in votes
        }
        for pair, vote in votes.items():
            if not (pair in self._standing or vote.waits or vote.is_replaced):
                moments[pair] = self._find_opening(vote.motion_id)
        return moments

    @cached_property
    def _first_version(self) -> TableVersion:
        return self._find_version(min(map(self._find_decision_time, self._standing.values())))

    def _was_suggested(self, row: HonourProposal) -> bool:
        version = self._find_version(self._find_decision_time(row))
        return (row.unit_id, row.code) in self._list_suggested(version)

    def _list_suggested(self, version: TableVersion) -> set[Pair]:
        """List what the ranks of one version suggest; its ties go to the proposed units."""
        if version.version not in self._suggested:
            ground = replace(self._ground, contenders=list_contenders(self._session, version))
            decided = dict.fromkeys(self._standing, True)
            suggestion = suggest_by_ranks(self._session, self._key, ground, version, decided)
            self._suggested[version.version] = set(suggestion.codes.items())
        return self._suggested[version.version]

    def _rests_on_present_ranks(self, row: HonourProposal) -> bool:
        unit = self._units.get(row.unit_id)
        if unit and unit.rank != row.rank:
            return False
        return self._has_present_ranks(self._find_version(self._find_decision_time(row)))

    def _has_present_ranks(self, version: TableVersion) -> bool:
        return set(list_contenders(self._session, version)) == set(self._ground.contenders)

    def _find_version(self, moment: datetime) -> TableVersion:
        earlier = [version for version in self._versions if version.at <= moment]
        return earlier[-1] if earlier else self._versions[0]

    def _find_decision_time(self, row: HonourProposal) -> datetime:
        return self._find_opening(row.motion_id) if row.motion_id else row.at

    def _find_opening(self, motion_id: int) -> datetime:
        return self._session.get_one(Motion, motion_id).opened_at or self._versions[0].at
