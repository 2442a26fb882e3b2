"""The honours that the ranks of an agreed score table suggest."""

from collections.abc import Collection, Mapping
from dataclasses import replace
from decimal import Decimal
from itertools import groupby

from sqlmodel import Session

from models.honours.queries.honours import GONE, ProposalBasis, list_proposals, load_proposal_basis
from models.honours.rules.honour_plan import HonourSource, Pair, Suggestion, suggest_honours
from models.scoring.queries.period import find_agreed_version
from models.scoring.tables import TableVersion
from models.voting.queries.preparing.opening import load_agreed_table
from models.voting.rules.usual_motions import make_unit_option, map_merits


def suggest_by_ranks(
    session: Session,
    key: tuple[int, int],
    ground: ProposalBasis,
    version: TableVersion,
    decided: Mapping[Pair, bool],
    *,
    kept: Collection[Pair] = (),
    refused: Collection[Pair] = (),
) -> Suggestion:
    """Suggest the honours of a (cluster id, year) by one version of its table.

    `decided` only breaks ties. The `kept` honours stay with their units, and the `refused` ones
    pass on to the next.
    """
    listed = ground.table.honours
    honours = [replace(x, count=ground.compute_quota(x)) for x in listed if ground.compute_quota(x)]
    keeps_numbers = all(honour.count == ground.compute_quota(honour) for honour in listed)
    given = dict(kept)
    if keeps_numbers and not (kept or refused):
        given = {unit.unit_id: unit.honour for unit in ground.contenders if unit.honour}
    barred = {
        (contender.unit_id, honour.code)
        for contender in ground.contenders
        for honour in honours
        if ground.bars_unit(honour, contender)
    }
    barred.update(refused)

    needs_merits = len(given) < sum(honour.count for honour in honours)
    ranking = _group_equals(session, key, ground, version, needs_merits=needs_merits)
    shares_last = ground.source is not HonourSource.TABLE
    return suggest_honours(
        honours, ranking, given=given, barred=barred, decided=decided, shares_last=shares_last
    )


def list_given_by_table(
    session: Session, cluster_id: int, year: int, added: Collection[Pair]
) -> set[Pair]:
    """List the honours that the criteria table gives by rank alone, without any vote.

    Votes and earlier proposals break ties. Those that are being `added` do not, or each tied unit
    would earn its honour by being proposed.
    """
    agreed = find_agreed_version(session, cluster_id, year)
    if agreed is None:
        return set()

    # The head sets the quotas alone, so only the table's own numbers count.
    ground = replace(load_proposal_basis(session, cluster_id, year), quotas={})
    by_rank = {honour.code for honour in ground.table.honours if not honour.needs_ballot}
    if not by_rank:
        return set()

    decided = {pair: vote.passed for pair, vote in ground.votes.items() if not vote.waits}
    for row in list_proposals(session, cluster_id, year):
        if row.state is not GONE and (row.unit_id, row.code) not in added:
            decided[row.unit_id, row.code] = True
    suggestion = suggest_by_ranks(session, (cluster_id, year), ground, agreed[1], decided)
    return {(unit_id, code) for unit_id, code in suggestion.codes.items() if code in by_rank}


def _group_equals(
    session: Session,
    key: tuple[int, int],
    ground: ProposalBasis,
    version: TableVersion,
    *,
    needs_merits: bool,
) -> list[list[int]]:
    """Group the ranked units, the best first; the table's tie-breakers split a shared rank."""
    ranked = sorted((x.rank, x.unit_id) for x in ground.contenders if x.rank)
    groups = [[unit for _, unit in equals] for _, equals in groupby(ranked, key=lambda x: x[0])]
    # Tie-breakers are worked out from all sheets, so they are read only where they can matter.
    can_matter = needs_merits and ground.table.tie_breakers and len(groups) < len(ranked)
    agreed = load_agreed_table(session, *key, version.at) if can_matter else None
    if agreed is None:
        return groups
    split = []
    for group in groups:
        options = {unit_id: make_unit_option(unit_id, "") for unit_id in group}
        known = map_merits(agreed.table, agreed.units, [*options.values()])
        worth = {unit: tuple(map(Decimal, known.get(x.key, ()))) for unit, x in options.items()}
        levels = sorted(set(worth.values()), reverse=True)
        split += [[unit_id for unit_id in group if worth[unit_id] == level] for level in levels]
    return split
