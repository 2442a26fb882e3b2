"""The inputs of a usual session, and which of its drafts could be opened now."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from typing import Any

from sqlalchemy import func
from sqlmodel import Session, col

from models.criteria.queries import find_current, get_cached_table
from models.criteria.rules.settings import BallotRules, Honour
from models.elections.refusals import SameUnitTwice
from models.honours.queries.honour_list import list_honours
from models.meetings.tables import Meeting
from models.people import access
from models.people.access import Actor, Right
from models.people.queries.members import list_member_units, map_unit_names
from models.people.tables import Office, OfficeTerm
from models.scoring.queries.period import find_agreed_version, read_agreed_table
from models.scoring.queries.score_table.ranking import RankedScores, rank_open_table
from models.scoring.rules.final_points import UnitScores
from models.scoring.rules.ranking import Standing
from models.scoring.rules.ties_and_honours import Candidate
from models.scoring.tables import Period, TableVersion
from models.shared.dates import get_local_date
from models.shared.refusals import Refusal
from models.shared.tables import copy_fields, select_columns
from models.voting.queries.conferences.programme import number_votes
from models.voting.queries.deciding.score_table_votes import find_unsettled_vote
from models.voting.queries.motion import (
    has_roll,
    list_session_motions,
    load_session,
)
from models.voting.queries.preparing.electorate import Electorate, PlannedBallot, load_electorate
from models.voting.queries.preparing.secret_ballot_access import excludes_any_voter
from models.voting.queries.rolls.voters import note_voters
from models.voting.refusals import NoAgreedTable, SecretRankingImpossible, SubjectNeeded
from models.voting.rules.motion import (
    USUAL_BALLOT,
    MotionKind,
    Option,
    OwnUnitRule,
    VotingForm,
    check_motion,
    choose_method,
    read_options,
    read_terms,
)
from models.voting.rules.paper_count_and_lots import is_counted_by_hand
from models.voting.rules.tally import read_count
from models.voting.rules.turnout import count_voters_needed
from models.voting.rules.usual_motions import AgreedTable, Member, Ranked, map_merits
from models.voting.rules.voters import VoterNote
from models.voting.rules.voting_method import Manner, fit_form, list_manners
from models.voting.tables import Motion, MotionState, ReviewSession, is_set_aside

# -- agenda table ---------------------------------------------------------------------------------


_RANKED = "ranked agreed table"


def load_agreed_table(
    session: Session, cluster_id: int, year: int, now: datetime
) -> AgreedTable | None:
    """Load the year's agreed score table; None until it is locked.

    Ranks, honours and grounds come from the version that was agreed and hashed. The values of the
    tie-breakers are computed from the same locked scores.
    """
    agreed_table = find_agreed_version(session, cluster_id, year)
    if agreed_table is None:
        return None
    period, kept = agreed_table
    content = read_agreed_table(session, kept)
    table, units, ranking = _rank_agreed_table(session, period, kept)
    compared = {standing.unit_id: standing for standing in ranking.standings}
    known = {unit.unit_id: unit for unit in units}
    names = map_unit_names(
        session, [unit["unit"] for unit in content["units"]], get_local_date(now)
    )
    return AgreedTable(
        period.id,
        period.version,
        table,
        tuple(
            _build_ranked(unit, names, compared.get(unit["unit"]), known)
            for unit in content["units"]
        ),
        tuple(content["undecided"]),
    )


def _rank_agreed_table(session: Session, period: Period, kept: TableVersion) -> RankedScores:
    """Rank a locked table once in a transaction, however many of its votes compare units."""
    ranked_version, _ = session.info.get(_RANKED, (None, None))
    # Not by its number: a version that a rehearsal has undone leaves that to the next one.
    if ranked_version is not kept:
        session.info[_RANKED] = kept, rank_open_table(session, period)
    ranked: RankedScores = session.info[_RANKED][1]
    return ranked


def _build_ranked(
    row: dict[str, Any],
    names: dict[int, tuple[str, str]],
    standing: Standing | None,
    known: dict[int, UnitScores],
) -> Ranked:
    candidate = (
        Candidate(known[row["unit"]], standing.sums, standing.final, standing.grade)
        if standing is not None and standing.final is not None and row["final"] is not None
        else None
    )
    return Ranked(
        unit_id=row["unit"],
        name=names[row["unit"]][0],
        rank=row["rank"],
        honour=row["honour"],
        grounds=tuple(row["grounds"]),
        candidate=candidate,
    )


def list_members(session: Session, cluster_id: int, today: date) -> tuple[Member, ...]:
    """List the member units in the roster's order, with when each was last head."""
    rows = session.execute(
        select_columns(OfficeTerm.unit_id, func.max(OfficeTerm.to_on))
        .where(
            col(OfficeTerm.cluster_id) == cluster_id,
            col(OfficeTerm.office) == Office.HEAD,
            col(OfficeTerm.from_on) <= today,
        )
        .group_by(col(OfficeTerm.unit_id))
    ).all()
    headed = dict(tuple(row) for row in rows)
    return tuple(
        Member(
            unit.unit_id,
            unit.name,
            head=Office.HEAD in unit.offices,
            deputy=Office.DEPUTY in unit.offices,
            headed=headed.get(unit.unit_id),
        )
        for unit in list_member_units(session, cluster_id, today)
    )


def find_elected_heads(motions: Sequence[Motion]) -> frozenset[int]:
    """Return the unit that the latest successful vote among these motions elected head."""
    counted = [
        motion
        for motion in motions
        if motion.kind is MotionKind.HEAD
        and motion.state is MotionState.CLOSED
        and not is_set_aside(motion)
    ]
    for motion in sorted(counted, key=lambda motion: (motion.closed_at, motion.id), reverse=True):
        elected = read_count(motion.result).elected
        alone = len(motion.options) == 1
        if elected:
            unit_ids = {
                option["unit_id"] for option in motion.options if alone or option["key"] in elected
            }
            return frozenset(unit_ids)
    return frozenset()


def load_voting_rules(session: Session, cluster_id: int, year: int) -> BallotRules:
    """Return the voting rules of the year's criteria table, or the defaults without one."""
    criteria_set = find_current(session, cluster_id, year)
    if criteria_set is None:
        return USUAL_BALLOT
    return get_cached_table(session, criteria_set.id, criteria_set.content_hash).table.ballot


def list_votable_honours(session: Session, cluster_id: int, year: int) -> tuple[Honour, ...]:
    """List the honours that a motion can be about: the criteria table's, then the others."""
    listed = list_honours(session, cluster_id, year)
    return tuple(sorted(listed.honours, key=lambda honour: honour.code not in listed.stated))


def load_merits(
    session: Session, cluster_id: int, year: int, options: Sequence[Option], now: datetime
) -> dict[str, tuple[str, ...]]:
    """Return the values that break ties among these options; empty without an agreed table."""
    agreed = load_agreed_table(session, cluster_id, year, now)
    return map_merits(agreed.table, agreed.units, options) if agreed and options else {}


# -- opening --------------------------------------------------------------------------------------


@dataclass(frozen=True, kw_only=True)
class MotionToOpen(PlannedBallot):
    """A motion that is to be opened. `missing`: what it still lacks."""

    motion_id: int
    place: int
    version: int
    title: str
    round: int
    missing: Refusal | None
    kind: MotionKind
    units: frozenset[int]
    """The units among its options."""
    programme_no: str = ""
    minutes: int
    """For how long a quick vote was meant to be open."""
    is_moved_to_paper: bool
    """It was drafted as a secret ballot, which some voter could not cast."""


@dataclass(frozen=True, kw_only=True)
class Opening(Electorate):
    """A session's drafts, and who would vote on them now."""

    cluster_id: int
    cluster_name: str
    title: str
    roll_called: bool
    openings: int
    dropped: bool
    drafts: tuple[MotionToOpen, ...]
    voter_notes: tuple[VoterNote, ...]
    ballot: BallotRules
    may_invite: bool
    """The reader can seat a unit's leader, which an outgoing head cannot."""

    @property
    def present(self) -> int:
        """How many of the units are at the meeting."""
        return sum(unit.present for unit in self.units)

    @property
    def voters(self) -> int:
        """How many of the units have somebody who can vote in the bot."""
        return sum(unit.person_id is not None for unit in self.units)

    def count_missing_voters(self, draft: MotionToOpen) -> int:
        """Count how many more units would have to be able to vote for this motion to succeed."""
        needed = count_voters_needed(draft.method, draft.terms, len(self.units), self.present)
        return max(min(needed, len(self.units)) - self.count_able(draft), 0)

    def is_short(self, draft: MotionToOpen) -> bool:
        """Say whether the motion cannot succeed, or somebody in the room is left out of it."""
        present = (x for x in self.units if x.present and x.unit_id != draft.excluded_id)
        leaves_out = not all(self.can_vote(draft, unit) for unit in present)
        return leaves_out or self.needs_absent_voter(draft) or self.count_missing_voters(draft) > 0

    def needs_paper(self, draft: MotionToOpen) -> bool:
        """Say whether the motion is short of voters and paper ballots would help."""
        on_paper = replace(draft, form=VotingForm.PAPER)
        return (
            self.is_short(draft)
            and is_counted_by_hand(VotingForm.PAPER, draft.method)
            and not self.is_short(on_paper)
        )

    def needs_hands(self, draft: MotionToOpen) -> bool:
        """Say whether the motion is short of voters and a show of hands would help."""
        return (
            self.is_short(draft)
            and Manner.HANDS in list_manners(draft.kind, self.ballot)
            and not self.is_short(replace(draft, form=VotingForm.OPEN))
        )


def load_opening(
    session: Session, me: Actor, session_id: int, now: datetime, *, has_page: bool = True
) -> Opening:
    """Load a session's drafts and voters for somebody who may open them.

    `has_page`: other people can open the page.
    """
    agenda = load_session(session, me, session_id, Right.RUN)
    meeting = session.get(Meeting, agenda.meeting_id) if agenda.meeting_id else None
    drafts = [
        motion
        for motion in list_session_motions(session, session_id)
        if motion.state is MotionState.DRAFT
    ]
    electorate = load_electorate(session, me, agenda, now)
    numbers = number_votes(session, session_id)
    voters = [unit.person_id for unit in electorate.units if unit.person_id]
    is_paper_only = excludes_any_voter(session, voters, has_page=has_page)
    return Opening(
        **vars(electorate),
        cluster_id=agenda.cluster_id,
        title=agenda.title,
        openings=agenda.openings,
        cluster_name=access.get_seat(me, agenda.cluster_id).cluster_name,
        roll_called=meeting is not None and has_roll(meeting),
        dropped=agenda.dropped_at is not None,
        drafts=tuple(
            replace(
                _build_motion_to_open(session, x, is_paper_only=is_paper_only),
                programme_no=numbers.get(x.id, ""),
            )
            for x in drafts
        ),
        voter_notes=note_voters(session, agenda, electorate.units, now),
        may_invite=access.holds_right(me, agenda.cluster_id, Right.INVITE),
        ballot=load_voting_rules(session, agenda.cluster_id, agenda.year),
    )


def _build_motion_to_open(session: Session, motion: Motion, *, is_paper_only: bool) -> MotionToOpen:
    terms = read_terms(motion.terms)
    options = read_options(motion.options)
    form = fit_form(motion.form, motion.kind, is_paper_only=is_paper_only)
    return MotionToOpen(
        **{**copy_fields(MotionToOpen, motion), "form": form},
        is_moved_to_paper=form is not motion.form,
        motion_id=motion.id,
        method=choose_method(motion.kind, options),
        terms=terms,
        missing=_find_missing_part(session, motion, is_paper_only=is_paper_only),
        units=frozenset(option.unit_id for option in options if option.unit_id is not None),
        excluded_id=find_excluded(motion),
        minutes=motion.subject.get("minutes", 0),
    )


def find_excluded(motion: Motion) -> int | None:
    """Find the unit that may not vote on its own honour."""
    excludes = read_terms(motion.terms).own_unit is OwnUnitRule.EXCLUDED
    return motion.subject.get("unit") if excludes and motion.kind is MotionKind.HONOUR else None


def _is_to_relock(session: Session, motion: Motion, period: Period) -> bool:
    """Say whether a reopened table is locked again before its vote: only if the chair may do so."""
    if not session.scalar(select_columns(TableVersion.version).filter_by(period_id=period.id)):
        return False
    meeting_id = session.get_one(ReviewSession, motion.session_id).meeting_id
    if meeting_id and session.get_one(Meeting, meeting_id).acting_unit_id:
        return False
    return find_unsettled_vote(session, period) is None


def check_draft(session: Session, motion: Motion, *, is_paper_only: bool) -> None:
    """Refuse a draft that cannot be opened yet.

    Raises what `check_motion` does, SubjectNeeded, NoAgreedTable, SameUnitTwice, and
    SecretRankingImpossible where secret votes can be held only on paper.
    """
    terms = read_terms(motion.terms)
    options = read_options(motion.options)
    check_motion(motion.kind, motion.form, motion.title, options, terms, motion.round)
    if (
        is_paper_only
        and fit_form(motion.form, motion.kind, is_paper_only=True) is VotingForm.SECRET
    ):
        raise SecretRankingImpossible
    if motion.kind is MotionKind.HONOUR and "unit" not in motion.subject:
        raise SubjectNeeded
    if "period" in motion.subject:
        period = session.get_one(Period, motion.subject["period"])
        needs_lock = motion.kind is not MotionKind.SCORE_TABLE or _is_to_relock(
            session, motion, period
        )
        if not (period.stage.is_fixed if needs_lock else period.stage.is_open):
            raise NoAgreedTable
    if motion.kind is MotionKind.DEPUTY and motion.round == 1:
        heads = find_elected_heads(list_session_motions(session, motion.session_id))
        if any(option.unit_id in heads for option in options):
            raise SameUnitTwice


def _find_missing_part(session: Session, motion: Motion, *, is_paper_only: bool) -> Refusal | None:
    try:
        check_draft(session, motion, is_paper_only=is_paper_only)
    except Refusal as lack:
        return lack
    return None
