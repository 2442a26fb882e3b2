"""A year's honours and proposals, the table and votes behind them, and a unit's history."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from typing import Any

from sqlmodel import Session, col, select

from models.criteria.queries import get_cached_table
from models.criteria.rules.settings import Honour
from models.criteria.rules.table import CriteriaTable
from models.criteria.tables import CriteriaSet
from models.honours.queries.honour_list import identify_honour, list_honour_motions, list_honours
from models.honours.rules.honour_plan import HonourSource
from models.honours.rules.honours import (
    BARRING,
    UNVOTED,
    Contender,
    HonourObstacle,
    HonourVerdict,
    judge_unit,
    judge_units,
    strip_honour_prefix,
)
from models.honours.tables import HonourProposal, HonourQuota, HonourState
from models.people import access
from models.people.access import Actor, Right, has_right
from models.people.queries.members import map_unit_names
from models.people.refusals import NotYourCluster
from models.people.tables import Cluster, Membership
from models.scoring.queries.period import find_agreed_version, find_period, read_agreed_table
from models.scoring.tables import PeriodCode, TableVersion
from models.shared.dates import compute_day_end, get_local_date
from models.shared.tables import copy_fields, select_columns
from models.shared.text import fold_text
from models.voting.refusals import NoAgreedTable
from models.voting.rules.corrections import (
    CorrectionKind,
    VoteCorrection,
    find_standing_correction,
    read_corrections,
)
from models.voting.rules.motion import (
    SHOWN_FROM,
    YES,
    Base,
    Method,
    VotingForm,
    choose_method,
    read_options,
    read_terms,
)
from models.voting.rules.tally import Count, count_votes_needed, read_count
from models.voting.tables import Motion, MotionState

# -- what honours rest on -------------------------------------------------------------------------


@dataclass(frozen=True, slots=True, kw_only=True)
class Vote:
    """The last vote on a unit for an honour.

    With very few secret ballots, `votes` is None and `needed` is 0. `waits` means that the unit is
    still a candidate in a further round or a lot.
    """

    motion_id: int
    passed: bool
    votes: int | None
    base: int
    named_base: Base
    needed: int = 0
    waits: bool = False
    is_base_of_units: bool
    """Its base counts units: they voted by name or by hand, or some of them cast no ballot."""
    correction: VoteCorrection | None = None
    """What has set it aside. A replaced vote has not `passed`; a withdrawn proposal's has."""
    has_lost_tie: bool
    """No winner had more votes: a tie step went against the unit, or none was left."""

    @property
    def is_replaced(self) -> bool:
        """Whether a later vote has decided in its place."""
        return self.correction is not None and self.correction.kind is CorrectionKind.REPLACED


@dataclass(frozen=True, slots=True)
class ProposalBasis:
    """The basis of a year's proposals: agreed table, votes and quotas. `table` has all honours."""

    period_id: int
    table: CriteriaTable
    contenders: tuple[Contender, ...]
    votes: Mapping[tuple[int, str], Vote]
    quotas: Mapping[str, tuple[int, str]]
    source: HonourSource = HonourSource.TABLE
    stated: frozenset[str] = frozenset()
    """The codes of the honours that the criteria table itself states."""

    def demands_vote(self, honour: Honour) -> bool:
        """Say whether the criteria table forbids proposing this honour without a vote."""
        return honour.needs_ballot and honour.code in self.stated

    def bars_unit(self, honour: Honour, unit: Contender) -> bool:
        """Say whether the table keeps a unit from an honour, whatever the votes."""
        return judge_unit(self.table, honour, unit, {}).why in BARRING

    def compute_quota(self, honour: Honour) -> int:
        """Return how many units may be proposed for an honour."""
        return self.quotas.get(honour.code, (honour.count, ""))[0]

    def map_vote_outcomes(self, code: str) -> dict[int, bool]:
        """Map unit ids to whether their vote for that honour passed."""
        return {
            unit: vote.passed
            for (unit, honour_code), vote in self.votes.items()
            if honour_code == code
        }


def load_proposal_basis(
    session: Session, cluster_id: int, year: int, as_of: datetime | None = None
) -> ProposalBasis:
    """Load the basis of a year's proposals. Raises NoAgreedTable."""
    agreed_table = find_agreed_version(session, cluster_id, year)
    if agreed_table is None:
        raise NoAgreedTable
    period, kept = agreed_table
    content = read_agreed_table(session, kept)
    listed = list_honours(session, cluster_id, year)
    criteria = session.get_one(CriteriaSet, content["criteria"])
    table = get_cached_table(session, criteria.id, criteria.content_hash).table
    return ProposalBasis(
        period_id=period.id,
        table=replace(table, honours=listed.honours),
        contenders=list_contenders(session, kept),
        votes=map_years_votes(session, cluster_id, year, as_of),
        quotas=load_quotas(session, cluster_id, year),
        source=listed.source,
        stated=listed.stated,
    )


def list_contenders(session: Session, version: TableVersion) -> tuple[Contender, ...]:
    """List the units of an agreed score table."""
    return tuple(_read_contender(unit) for unit in read_agreed_table(session, version)["units"])


def _read_contender(stored: Mapping[str, Any]) -> Contender:
    return Contender(
        stored["unit"],
        stored["rank"],
        stored["grade"],
        tuple(stored["grounds"]),
        stored["honour"],
    )


def load_quotas(session: Session, cluster_id: int, year: int) -> dict[str, tuple[int, str]]:
    """Map honour codes to the quota and its source, where the head has set one."""
    query = select(HonourQuota).where(
        HonourQuota.cluster_id == cluster_id, HonourQuota.year == year
    )
    return {quota.code: (quota.count, quota.source) for quota in session.exec(query).all()}


def map_years_votes(
    session: Session, cluster_id: int, year: int, as_of: datetime | None = None
) -> dict[tuple[int, str], Vote]:
    """Map each pair of unit id and honour code to the last counted vote on it.

    Corrections that were made after `as_of` are left out.
    """
    motions = list_honour_motions(session, cluster_id, year)
    counted = [motion for motion in motions if motion.state is MotionState.CLOSED]
    votes: dict[tuple[int, str], Vote] = {}
    for motion in sorted(counted, key=lambda motion: (motion.closed_at, motion.id)):
        code = motion.subject.get("honour") or _find_code(session, motion, year)
        corrections = [x for x in read_corrections(motion.corrections) if not x.is_after(as_of)]
        for unit_id, counted_vote in read_votes(motion).items():
            correction = find_standing_correction(corrections, unit_id)
            vote = replace(counted_vote, correction=correction if counted_vote.passed else None)
            votes[unit_id, code] = replace(vote, passed=False) if vote.is_replaced else vote
    return votes


def _find_code(session: Session, motion: Motion, year: int) -> str:
    """Find the honour of a motion for which none was chosen; the head may have named it since."""
    named = session.exec(select(HonourProposal.code).filter_by(motion_id=motion.id)).first()
    if named:
        return named
    return identify_honour(motion, list_honours(session, motion.cluster_id, year).honours).code


def read_votes(motion: Motion) -> dict[int, Vote]:
    """Return a counted motion's vote by unit id; of a choice, each unit that could be chosen."""
    count = read_count(motion.result)
    options = read_options(motion.options)
    shown = motion.form is not VotingForm.SECRET or count.valid >= SHOWN_FROM
    base = count.needs[0].size if count.needs else count.sizes.entitled
    if choose_method(motion.kind, options) is Method.APPROVE:
        unit = motion.subject.get("unit") or next((option.unit_id for option in options), None)
        keys = {unit: YES} if unit is not None else {}
    else:
        keys = {option.unit_id: option.key for option in options if option.unit_id is not None}
    return {unit: _build_vote(motion, count, key, base, shown=shown) for unit, key in keys.items()}


def _build_vote(motion: Motion, count: Count, key: str, base: int, *, shown: bool) -> Vote:
    votes = count.votes.get(key, 0) if shown else None
    least = count_votes_needed(read_terms(motion.terms), count)
    waits = bool(count.further) and key in count.candidates
    needed = least if shown else 0
    has_passed = key in count.elected
    is_level = any(count.votes.get(winner) == votes for winner in count.elected)
    return Vote(
        motion_id=motion.id,
        passed=has_passed,
        votes=votes,
        base=base,
        named_base=count.named_base if count.needs else Base.ENTITLED,
        needed=needed,
        waits=waits,
        is_base_of_units=motion.form is VotingForm.OPEN or base > count.sizes.cast,
        has_lost_tie=not has_passed and (is_level or key in count.tied),
    )


# -- proposals ------------------------------------------------------------------------------------


GONE = HonourState.WITHDRAWN
DECIDED = frozenset({HonourState.AWARDED, HonourState.NOT_AWARDED, GONE})


@dataclass(frozen=True, slots=True)
class ProposedHonour:
    """A proposal and its outcome. `decided_on` is the day of sending, later of the decision."""

    proposal_id: int
    cluster_id: int
    year: int
    unit_id: int
    unit_name: str
    code: str
    vi: str
    en: str
    rank: int | None
    vote: Vote | None
    state: HonourState
    decision_no: str
    decided_on: date | None
    decided_by: str
    why: str
    voted_name: str = ""
    """The name under which the unit was voted on, if it has been renamed since."""


@dataclass(frozen=True, slots=True)
class UnproposedUnit:
    """A unit that is not proposed, with the reason; `why` is None if it could be proposed."""

    unit_id: int
    unit_name: str
    rank: int | None
    why: HonourObstacle | None
    ground_vi: str
    ground_en: str
    vote: Vote | None


@dataclass(frozen=True, slots=True)
class HonourCard:
    """An honour of the year: its quota, and who is proposed, could be, or is left out."""

    code: str
    vi: str
    en: str
    quota: int
    source: str
    needs_ballot: bool
    proposals: tuple[ProposedHonour, ...]
    open: tuple[UnproposedUnit, ...]
    left_out: tuple[UnproposedUnit, ...]
    changed: tuple[tuple[ProposedHonour, UnproposedUnit], ...] = ()
    """Proposals that the table and votes no longer support as before, with their new verdicts."""


@dataclass(frozen=True, slots=True)
class YearHonours:
    """The honours of a year. Without an agreed table, it holds only the existing proposals."""

    cluster_id: int
    cluster_name: str
    year: int
    agreed: bool
    honours: tuple[HonourCard, ...]
    withdrawn: tuple[ProposedHonour, ...]
    may_run: bool
    may_see: bool
    """Whether the reader may see why units are left out."""
    other_years: tuple[int, ...] = ()
    """The previous and the next year, if they have anything to show."""

    def list_voted_units(self, card: HonourCard) -> tuple[UnproposedUnit, ...]:
        """List the units that won their vote and can be proposed, except withdrawn ones."""
        back = {proposal.unit_id for proposal in self.withdrawn if proposal.code == card.code}
        return tuple(
            unit
            for unit in card.open
            if unit.vote is not None and unit.vote.passed and unit.unit_id not in back
        )

    @property
    def open(self) -> tuple[tuple[int, str], ...]:
        """The (unit id, honour code) pairs that can be proposed now."""
        return tuple((unit.unit_id, card.code) for card in self.honours for unit in card.open)


# -- the year ---------------------------------------------------------------------------------


def load_year_honours(
    session: Session,
    me: Actor,
    cluster_id: int,
    year: int,
    today: date,
    as_of: datetime | None = None,
) -> YearHonours:
    """Load a year's honours as the actor sees them. Raises NotYourCluster.

    Votes have their corrections up to `as_of`, or else up to the end of `today`.
    """
    access.get_seat(me, cluster_id)
    cluster = session.get_one(Cluster, cluster_id)
    ground = find_proposal_basis(session, cluster_id, year, as_of or compute_day_end(today))
    rows = list_proposals(session, cluster_id, year)
    unit_ids = {row.unit_id for row in rows}
    unit_ids |= {contender.unit_id for contender in ground.contenders} if ground else set()
    names = {unit: name for unit, (name, _) in map_unit_names(session, [*unit_ids], today).items()}
    votes = map_years_votes(session, cluster_id, year) if ground is None else ground.votes
    former = _map_former_names(session, rows, names, today)
    states = [
        replace(convert_proposal_row(row, names, votes), voted_name=former.get(row.id, ""))
        for row in rows
    ]
    seats = [seat for seat in me.seats if seat.cluster_id == cluster_id]
    return YearHonours(
        cluster_id=cluster_id,
        cluster_name=cluster.name,
        year=year,
        agreed=ground is not None,
        honours=_build_cards(ground, states, names)
        if ground
        else _build_cards_without_table(states),
        withdrawn=tuple(state for state in states if state.state is GONE),
        may_run=access.holds_right(_grant_chair_rights(me, year), cluster_id, Right.RUN, year),
        may_see=any(
            has_right(seat, Right.SEE_BOARD, year) or year in seat.was_head for seat in seats
        ),
        other_years=tuple(
            other_year
            for other_year in (year - 1, year + 1)
            if other_year == cluster.year_kind.get_year(today)
            or find_period(session, cluster_id, other_year, PeriodCode.YEAR_END)
        ),
    )


def _map_former_names(
    session: Session, rows: Sequence[HonourProposal], names: Mapping[int, str], today: date
) -> dict[int, str]:
    """Map the proposals of units that were renamed after their vote to the name of that day."""
    motion_ids = [row.motion_id for row in rows if row.motion_id]
    if not motion_ids:
        return {}
    opened = select(Motion.id, Motion.opened_at).where(col(Motion.id).in_(motion_ids))
    days = {motion_id: get_local_date(at) for motion_id, at in session.exec(opened) if at}
    former = {}
    for day in {day for day in days.values() if day < today}:
        names_then = map_unit_names(session, [*names], day)
        for row in (row for row in rows if days.get(row.motion_id or 0) == day):
            if fold_text(names_then[row.unit_id][0]) != fold_text(names[row.unit_id]):
                former[row.id] = names_then[row.unit_id][0]
    return former


def find_proposal_basis(
    session: Session, cluster_id: int, year: int, as_of: datetime | None = None
) -> ProposalBasis | None:
    """Return what a year's proposals rest on; None while no table is agreed."""
    try:
        return load_proposal_basis(session, cluster_id, year, as_of)
    except NoAgreedTable:
        return None


def list_proposals(session: Session, cluster_id: int, year: int) -> list[HonourProposal]:
    """List all proposals of a year, best rank first."""
    query = select(HonourProposal).where(
        HonourProposal.cluster_id == cluster_id, HonourProposal.year == year
    )
    return sorted(
        session.exec(query).all(),
        key=lambda proposal: (proposal.rank is None, proposal.rank or 0, proposal.id),
    )


def convert_proposal_row(
    row: HonourProposal, names: Mapping[int, str], votes: Mapping[tuple[int, str], Vote]
) -> ProposedHonour:
    """Convert a proposal's row for the screens, from names and votes already loaded."""
    vote = votes.get((row.unit_id, row.code))
    return ProposedHonour(
        **copy_fields(ProposedHonour, row),
        proposal_id=row.id,
        unit_name=names[row.unit_id],
        vote=vote if vote is not None and vote.motion_id == row.motion_id else None,
    )


def _build_cards(
    ground: ProposalBasis, states: Sequence[ProposedHonour], names: Mapping[int, str]
) -> tuple[HonourCard, ...]:
    used = ground.stated | {state.code for state in states} | {code for _, code in ground.votes}
    honours = (honour for honour in ground.table.honours if honour.code in used)
    return tuple(_build_card(ground, honour, states, names) for honour in honours)


def _build_card(
    ground: ProposalBasis,
    honour: Honour,
    states: Sequence[ProposedHonour],
    names: Mapping[int, str],
) -> HonourCard:
    mine = tuple(state for state in states if state.code == honour.code and state.state is not GONE)
    quota = ground.compute_quota(honour)
    passed = ground.map_vote_outcomes(honour.code)
    proposed = frozenset(proposal.unit_id for proposal in mine)
    unit_verdicts = judge_units(ground.table, honour, quota, ground.contenders, passed, proposed)
    told = [_build_unproposed_unit(ground, honour, verdict, names) for verdict in unit_verdicts]
    given = {
        contender.unit_id for contender in ground.contenders if contender.honour == honour.code
    }
    return HonourCard(
        code=honour.code,
        vi=strip_honour_prefix(honour.vi),
        en=strip_honour_prefix(honour.en),
        quota=quota,
        source=ground.quotas.get(honour.code, (0, ""))[1],
        needs_ballot=honour.needs_ballot,
        proposals=mine,
        open=tuple(unit for unit in told if unit.why is None),
        left_out=tuple(unit for unit in told if _is_worth_telling(unit, given, quota)),
        changed=tuple(_iterate_doubted_proposals(ground, honour, mine, names)),
    )


def _iterate_doubted_proposals(
    ground: ProposalBasis,
    honour: Honour,
    proposals: Sequence[ProposedHonour],
    names: Mapping[int, str],
) -> Iterator[tuple[ProposedHonour, UnproposedUnit]]:
    """Yield the proposals that a later table or vote puts in doubt; none is withdrawn here."""
    now = {contender.unit_id: contender for contender in ground.contenders}
    for proposal in proposals:
        if proposal.state in DECIDED or proposal.unit_id not in now:
            continue
        verdict = judge_unit(
            ground.table, honour, now[proposal.unit_id], ground.map_vote_outcomes(honour.code)
        )
        is_waived = verdict.why is HonourObstacle.NO_BALLOT and not ground.demands_vote(honour)
        if (verdict.why in BARRING | UNVOTED and not is_waived) or verdict.rank != proposal.rank:
            yield proposal, _build_unproposed_unit(ground, honour, verdict, names)


def _is_worth_telling(unit: UnproposedUnit, given: set[int], quota: int) -> bool:
    """Return whether the ranking or a vote named the unit, or only a bar kept it out."""
    if unit.why is None:
        return False
    near = unit.rank is None or unit.rank <= quota
    return (
        unit.vote is not None
        or unit.unit_id in given
        or (near and unit.why in {HonourObstacle.GROUND, HonourObstacle.GRADE})
    )


def _build_unproposed_unit(
    ground: ProposalBasis, honour: Honour, verdict: HonourVerdict, names: Mapping[int, str]
) -> UnproposedUnit:
    named = next((one for one in ground.table.ineligibility if one.code == verdict.ground), None)
    return UnproposedUnit(
        unit_id=verdict.unit_id,
        unit_name=names[verdict.unit_id],
        rank=verdict.rank,
        why=verdict.why,
        ground_vi=named.vi if named else "",
        ground_en=named.en if named else "",
        vote=ground.votes.get((verdict.unit_id, honour.code)),
    )


def _build_cards_without_table(states: Sequence[ProposedHonour]) -> tuple[HonourCard, ...]:
    """Group the proposals by honour, for a year whose table is reopened or not in the bot."""
    live = [state for state in states if state.state is not GONE]
    return tuple(
        HonourCard(
            code,
            mine[0].vi,
            mine[0].en,
            len(mine),
            "",
            needs_ballot=False,
            proposals=tuple(mine),
            open=(),
            left_out=(),
        )
        for code in dict.fromkeys(state.code for state in live)
        for mine in [[state for state in live if state.code == code]]
    )


# -- one proposal -----------------------------------------------------------------------------


def require_honour_planner(me: Actor, cluster_id: int, year: int) -> None:
    """Admit a year's head, and the deputy who chairs its review. Raises what `require` raises."""
    access.require_right(_grant_chair_rights(me, year), cluster_id, Right.RUN, year)


def _grant_chair_rights(me: Actor, year: int) -> Actor:
    return me.grant_review_chair_rights(year, PeriodCode.YEAR_END)


def load_proposal(
    session: Session, me: Actor, proposal_id: int, right: Right | None = None, *, lock: bool = False
) -> HonourProposal:
    """Load a proposal of one of the actor's clusters, checking `right` and locking if asked."""
    return access.load_yearly_row(session, me, HonourProposal, proposal_id, right, lock=lock)


def build_proposal_state(session: Session, row: HonourProposal, today: date) -> ProposedHonour:
    """Load a proposal's unit name and vote, and convert it for the screens."""
    names = {row.unit_id: map_unit_names(session, [row.unit_id], today)[row.unit_id][0]}
    return convert_proposal_row(row, names, map_years_votes(session, row.cluster_id, row.year))


# -- a unit's history -----------------------------------------------------------------------------


def list_unit_history(
    session: Session, me: Actor, unit_id: int, today: date
) -> tuple[ProposedHonour, ...]:
    """List a unit's proposals in the actor's clusters, latest year first, except withdrawn."""
    clusters = {seat.cluster_id for seat in me.seats}
    query = (
        select(HonourProposal)
        .where(
            HonourProposal.unit_id == unit_id,
            col(HonourProposal.cluster_id).in_(clusters),
            HonourProposal.state != HonourState.WITHDRAWN,
        )
        .order_by(col(HonourProposal.year).desc(), col(HonourProposal.id))
    )
    rows = session.exec(query).all()
    names = {unit: name for unit, (name, _) in map_unit_names(session, [unit_id], today).items()}
    return tuple(convert_proposal_row(row, names, {}) for row in rows)


def load_unit_name(session: Session, me: Actor, unit_id: int, today: date) -> str:
    """Return the name of a past or present member unit. Raises NotYourCluster."""
    query = select_columns(Membership.id).where(
        col(Membership.unit_id) == unit_id,
        col(Membership.cluster_id).in_({seat.cluster_id for seat in me.seats}),
    )
    if session.execute(query).first() is None:
        raise NotYourCluster
    return map_unit_names(session, [unit_id], today)[unit_id][0]
