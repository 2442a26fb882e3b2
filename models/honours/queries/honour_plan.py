"""The ranking with each unit's honour, from the suggestion to the proposal."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from decimal import Decimal
from enum import StrEnum

from sqlmodel import Session, col, select

from models.criteria.rules.settings import Honour
from models.honours.queries.honour_list import list_honour_motions
from models.honours.queries.honours import (
    GONE,
    ProposalBasis,
    Vote,
    list_proposals,
    load_proposal_basis,
)
from models.honours.queries.suggestions import list_given_by_table, suggest_by_ranks
from models.honours.rules.honour_plan import HonourSource, Pair, Suggestion, Tie
from models.honours.tables import HonourChoice, HonourProposal
from models.meetings.tables import REVIEWED, Meeting, MeetingKind
from models.people.queries.members import map_unit_names
from models.people.tables import Cluster
from models.scoring.queries.period import find_agreed_version, read_agreed_table
from models.scoring.queries.score_table.departures import map_departures
from models.scoring.tables import PeriodCode, TableVersion
from models.shared.dates import get_local_date
from models.voting.queries.motion import has_roll, list_unit_ids_on_ballot
from models.voting.queries.preparing.opening import load_voting_rules
from models.voting.rules.motion import MotionKind, build_usual_terms, get_default_voting_form
from models.voting.rules.usual_motions import MotionDraft, make_unit_option
from models.voting.tables import MotionState


class Stand(StrEnum):
    """How far a unit has come towards an honour."""

    PLANNED = "planned"
    """Suggested or chosen, and not put to the vote yet."""
    TIED = "tied"
    VOTING = "voting"
    PROPOSED = "proposed"
    FAILED = "failed"
    WITHDRAWN = "withdrawn"
    LEFT_OUT = "left_out"
    """Its vote passed, but an earlier version sent the dossier without it."""


@dataclass(frozen=True, slots=True)
class UnitHonour:
    """One honour of one unit."""

    unit_id: int
    honour: Honour
    stand: Stand
    vote: Vote | None = None
    proposal_id: int = 0
    is_barred: bool = False
    """By the criteria table: a ground excludes the unit, or its grade is too low."""


@dataclass(frozen=True, slots=True)
class PlanRow:
    """A unit of the agreed ranking with its honours."""

    unit_id: int
    name: str
    short_name: str
    rank: int | None
    points: Decimal | None
    shares_rank: bool
    honours: tuple[UnitHonour, ...]
    left_on: date | None = None
    """The unit's first day outside the cluster, if it has left or is to leave."""


@dataclass(frozen=True, slots=True)
class HonourPlan:
    """A year's ranking and honours, as the head decides on them."""

    cluster_id: int
    year: int
    ground: ProposalBasis
    rows: tuple[PlanRow, ...]
    ties: tuple[Tie, ...]
    lacks_level: bool
    """The head has yet to say whose honours the cluster proposes."""
    beyond_chair: frozenset[Pair] = frozenset()
    """The planned honours that the deputy in the chair cannot record, and so puts to the vote."""

    def select(self, *stands: Stand) -> list[UnitHonour]:
        """List the units' honours in one of these states, in the order of the ranking."""
        return [
            planned_honour
            for row in self.rows
            for planned_honour in row.honours
            if planned_honour.stand in stands
        ]

    def find_row(self, unit_id: int) -> PlanRow | None:
        """Return a unit's row."""
        return next((row for row in self.rows if row.unit_id == unit_id), None)

    @property
    def is_settled(self) -> bool:
        """Whether nothing waits to be voted on or proposed."""
        return not self.select(Stand.PLANNED, Stand.TIED)

    @property
    def recordable(self) -> list[UnitHonour]:
        """What the head may propose without a further vote."""
        planned = self.select(Stand.PLANNED)
        return self.select(Stand.LEFT_OUT) + [
            planned_honour
            for planned_honour in planned
            if not (planned_honour.is_barred or self.ground.demands_vote(planned_honour.honour))
            and (planned_honour.vote is None or planned_honour.vote.passed)
        ]

    @property
    def needs_votes(self) -> bool:
        """Whether anything waits to be put to the vote."""
        return bool(self.select(Stand.TIED) or self.list_to_vote())

    def list_without_vote(self) -> list[UnitHonour]:
        """List what is planned and what the criteria table gives without a vote."""
        return [
            pick
            for pick in self.recordable
            if pick.stand is Stand.PLANNED and not pick.honour.needs_ballot
            if (pick.unit_id, pick.honour.code) not in self.beyond_chair
        ]

    def list_to_vote(self) -> list[UnitHonour]:
        """List the planned honours that are to be put to the vote."""
        exempt = self.list_without_vote()
        return [
            planned_honour
            for planned_honour in self.select(Stand.PLANNED)
            if planned_honour not in exempt
        ]

    def group_tied(self) -> dict[str, list[int]]:
        """Return the ids of the units that a ballot is to choose among, by honour code."""
        tied: dict[str, list[int]] = {}
        for planned_honour in self.select(Stand.TIED):
            tied.setdefault(planned_honour.honour.code, []).append(planned_honour.unit_id)
        return tied

    def list_excesses(self) -> list[tuple[Honour, int, int]]:
        """List each honour that has more units than its quota, with both numbers."""
        ground = self.ground
        meant = self.select(Stand.PLANNED, Stand.VOTING, Stand.PROPOSED)
        return [
            (honour, count, ground.compute_quota(honour))
            for honour in ground.table.honours
            if honour.code in ground.stated or honour.code in ground.quotas
            if (count := sum(planned_honour.honour == honour for planned_honour in meant))
            > ground.compute_quota(honour)
        ]


def load_plan(
    session: Session,
    cluster_id: int,
    year: int,
    *,
    suggests: bool = True,
    asks_level: bool = False,
    meeting: Meeting | None = None,
) -> HonourPlan | None:
    """Read the year's plan; None while its table is not agreed.

    A screen passes `asks_level`, so that it suggests no usual honours before the head has chosen
    their level. Otherwise those of the default level are suggested. `meeting` is the one that is
    being held; a deputy in its chair puts more to the vote than the head would.
    """
    agreed = find_agreed_version(session, cluster_id, year)
    if agreed is None:
        return None
    ground = load_proposal_basis(session, cluster_id, year)
    version = agreed[1]
    chosen_ground = _drop_default_level(session, cluster_id, ground)
    if asks_level:
        ground = chosen_ground

    proposals = list_proposals(session, cluster_id, year)
    choices = read_choices(session, cluster_id, year)
    stands = _read_stands(session, cluster_id, year, ground, proposals, choices)
    ties: tuple[Tie, ...] = ()
    if suggests:
        decided = _map_decided(ground, stands, choices)
        suggestion = suggest_by_ranks(session, (cluster_id, year), ground, version, decided)
        stands, ties = _add_suggestion(ground, suggestion, stands, choices)
    departures = map_departures(session, agreed[0])
    rows = (
        replace(row, left_on=departures.get(row.unit_id))
        for row in _list_rows(session, ground, version, stands, proposals)
    )
    is_blank = not (
        stands or choices or any(map(chosen_ground.compute_quota, chosen_ground.table.honours))
    )
    lacks_level = suggests and is_blank and ground.source is HonourSource.USUAL
    plan = HonourPlan(
        cluster_id=cluster_id,
        year=year,
        ground=ground,
        rows=tuple(rows),
        ties=ties,
        lacks_level=lacks_level,
    )
    return replace(plan, beyond_chair=_list_beyond_chair(session, plan, meeting))


def _list_beyond_chair(
    session: Session, plan: HonourPlan, meeting: Meeting | None
) -> frozenset[Pair]:
    """List what only the head could propose without a vote, if a deputy chairs the review."""
    if meeting is None or meeting.acting_unit_id is None:
        return frozenset()
    if (meeting.year, REVIEWED.get(meeting.kind)) != (plan.year, PeriodCode.YEAR_END):
        return frozenset()

    unvoted = frozenset((pick.unit_id, pick.honour.code) for pick in plan.list_without_vote())
    return unvoted - list_given_by_table(session, plan.cluster_id, plan.year, unvoted)


def _drop_default_level(session: Session, cluster_id: int, ground: ProposalBasis) -> ProposalBasis:
    """Return the basis without the numbers of honours that only the default level gives."""
    if ground.source is not HonourSource.USUAL or session.get_one(Cluster, cluster_id).honour_level:
        return ground
    honours = tuple(replace(honour, count=0) for honour in ground.table.honours)
    return replace(ground, table=replace(ground.table, honours=honours))


def find_due_review(session: Session, cluster_id: int, year: int, now: datetime) -> int | None:
    """Find the year's next meeting that can decide on honours: one in session or still to come."""
    query = select(Meeting).filter_by(
        cluster_id=cluster_id, year=year, cancelled_at=None, closed_at=None
    )
    for meeting in session.exec(query.order_by(col(Meeting.starts_at))).all():
        is_due = has_roll(meeting) or get_local_date(meeting.starts_at) >= get_local_date(now)
        if is_due and meeting.kind in (MeetingKind.PREPARATORY, MeetingKind.YEAR_END):
            return meeting.id
    return None


def read_choices(session: Session, cluster_id: int, year: int) -> dict[int, str]:
    """Return the honour code that the head has chosen for each unit id; empty for none."""
    query = select(HonourChoice).filter_by(cluster_id=cluster_id, year=year)
    return {row.unit_id: row.code for row in session.exec(query).all()}


def _read_stands(
    session: Session,
    cluster_id: int,
    year: int,
    ground: ProposalBasis,
    proposals: Sequence[HonourProposal],
    choices: Mapping[int, str],
) -> dict[Pair, Stand]:
    """Derive the states from votes, choices, motions and proposals; later sources win."""
    stands = {pair: _derive_stand(vote) for pair, vote in ground.votes.items()}
    for row in proposals:
        if row.state is GONE and stands.get((row.unit_id, row.code)) is not Stand.FAILED:
            stands[row.unit_id, row.code] = Stand.WITHDRAWN
    stands |= {pair: Stand.PLANNED for pair in choices.items() if pair[1]}
    for motion in list_honour_motions(session, cluster_id, year):
        for unit_id in list_unit_ids_on_ballot(motion) if motion.subject.get("honour") else ():
            pair = (unit_id, motion.subject["honour"])
            is_stale = pair in ground.votes and ground.votes[pair].motion_id > motion.id
            if motion.state is MotionState.OPEN:
                stands[pair] = Stand.VOTING
            elif motion.state is MotionState.DRAFT and not is_stale:
                stands[pair] = Stand.PLANNED if motion.kind is MotionKind.HONOUR else Stand.TIED
    return stands | {(x.unit_id, x.code): Stand.PROPOSED for x in proposals if x.state is not GONE}


def _derive_stand(vote: Vote) -> Stand:
    """Return the state that a vote alone gives, before choices, motions and proposals."""
    if vote.is_replaced:
        return Stand.WITHDRAWN
    if vote.passed:
        return Stand.LEFT_OUT
    return Stand.VOTING if vote.waits else Stand.FAILED


def _map_decided(
    ground: ProposalBasis, stands: Mapping[Pair, Stand], choices: Mapping[int, str]
) -> dict[Pair, bool]:
    """Map each pair of unit and honour that the head or a vote has decided to whether it won."""
    decided = {
        (unit_id, honour.code): code == honour.code
        for unit_id, code in choices.items()
        for honour in ground.table.honours
    }
    for pair, stand in stands.items():
        if stand in (Stand.PROPOSED, Stand.LEFT_OUT, Stand.FAILED, Stand.WITHDRAWN):
            decided[pair] = stand is not Stand.FAILED
    return decided


def _add_suggestion(
    ground: ProposalBasis,
    suggestion: Suggestion,
    stands: Mapping[Pair, Stand],
    choices: Mapping[int, str],
) -> tuple[dict[Pair, Stand], tuple[Tie, ...]]:
    """Add what is suggested for units that have nothing else, while the honour has places."""
    ongoing = (Stand.PLANNED, Stand.VOTING, Stand.PROPOSED, Stand.LEFT_OUT)
    busy = {unit_id for (unit_id, _), stand in stands.items() if stand in ongoing} | set(choices)
    taken = [code for (_, code), stand in stands.items() if stand is Stand.PROPOSED]
    free = {x.code for x in ground.table.honours if taken.count(x.code) < ground.compute_quota(x)}
    ties = tuple(
        tie for tie in suggestion.ties if tie.honour.code in free and busy.isdisjoint(tie.unit_ids)
    )
    suggested = {
        (unit_id, code): Stand.PLANNED
        for unit_id, code in suggestion.codes.items()
        if unit_id not in busy and code in free
    }
    suggested |= {(unit, tie.honour.code): Stand.TIED for tie in ties for unit in tie.unit_ids}
    return suggested | dict(stands), ties


def _list_rows(
    session: Session,
    ground: ProposalBasis,
    version: TableVersion,
    stands: Mapping[Pair, Stand],
    proposals: Sequence[HonourProposal],
) -> Iterator[PlanRow]:
    units = read_agreed_table(session, version)["units"]
    finals = {unit["unit"]: unit["final"] for unit in units}
    contenders = {contender.unit_id: contender for contender in ground.contenders}
    ranks = {unit_id: None for unit_id, _ in stands} | {x: y.rank for x, y in contenders.items()}
    names = map_unit_names(session, [*ranks], get_local_date(version.at))
    ids = {(row.unit_id, row.code): row.id for row in proposals}
    for unit_id in sorted(ranks, key=lambda unit_id: ranks[unit_id] or len(ranks) + 1):
        contender = contenders.get(unit_id)
        rank = ranks[unit_id]
        final = finals.get(unit_id)
        honours = tuple(
            UnitHonour(
                unit_id=unit_id,
                honour=honour,
                stand=stands[pair],
                vote=ground.votes.get(pair),
                proposal_id=ids.get(pair, 0),
                is_barred=contender is None or ground.bars_unit(honour, contender),
            )
            for honour in ground.table.honours
            if (pair := (unit_id, honour.code)) in stands
        )
        shares_rank = rank is not None and [*ranks.values()].count(rank) > 1
        points = None if final is None else Decimal(final)
        name, short_name = names[unit_id]
        yield PlanRow(
            unit_id=unit_id,
            name=name,
            short_name=short_name,
            rank=rank,
            points=points,
            shares_rank=shares_rank,
            honours=honours,
        )


def list_honour_drafts(
    session: Session,
    cluster_id: int,
    year: int,
    source: str,
    *,
    meeting: Meeting | None,
) -> list[MotionDraft]:
    """List the motions that the year's plan asks for. `source` names the table's majority rule."""
    plan = load_plan(session, cluster_id, year, asks_level=True, meeting=meeting)
    return draft_plan(session, plan, source) if plan else []


def draft_plan(session: Session, plan: HonourPlan, source: str) -> list[MotionDraft]:
    """Draft a motion for each planned honour that is voted on, and a choice for each tie."""
    ballot = load_voting_rules(session, plan.cluster_id, plan.year)
    period_id = plan.ground.period_id
    names = {row.unit_id: row.name for row in plan.rows}
    form = get_default_voting_form(MotionKind.HONOUR, ballot)
    drafts = [
        MotionDraft(
            MotionKind.HONOUR,
            form,
            build_usual_terms(MotionKind.HONOUR, ballot, source),
            subject={
                "unit": planned_honour.unit_id,
                "honour": planned_honour.honour.code,
                "period": period_id,
            },
            unit_name=names[planned_honour.unit_id],
            honour=planned_honour.honour,
        )
        for planned_honour in plan.list_to_vote()
    ]
    return drafts + [
        MotionDraft(
            MotionKind.CHOICE,
            form,
            replace(build_usual_terms(MotionKind.CHOICE, ballot, source), seats=tie.places),
            tuple(make_unit_option(unit_id, names[unit_id]) for unit_id in tie.unit_ids),
            {"honour": tie.honour.code, "period": period_id},
            honour=tie.honour,
        )
        for tie in plan.ties
    ]
