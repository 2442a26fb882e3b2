"""The results of votes, as every member of the cluster may read them.

What must stay secret is removed here, before any view: a secret vote with few valid ballots loses
its numbers, and nothing links a secret choice to a unit.
"""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime

from sqlmodel import Session, col, select

from models.criteria.rules.settings import Honour
from models.honours.queries.honour_list import list_honours
from models.people.access import Actor
from models.people.queries.members import map_unit_names
from models.people.tables import Cluster, ClusterKind, OfficeTerm
from models.scoring.queries.score_table.scores import TableCorrection
from models.shared.audit import Audit
from models.shared.audit_verbs import SLIPS_ENTERED
from models.shared.dates import get_local_date
from models.shared.shared_reads import mark_common_fact
from models.shared.tables import copy_fields, select_columns
from models.voting.queries.deciding.score_table_votes import (
    find_voted_version,
    is_table_changed,
    is_unapplied_change,
)
from models.voting.queries.hall.show_of_hands import (
    CheckedHands,
    Hand,
    load_hand_checks,
    load_hands,
    load_written_units,
)
from models.voting.queries.motion import (
    find_repetition,
    list_named_votes,
    list_roll,
    list_session_motions,
    load_motion,
    load_session,
)
from models.voting.queries.outcome.shortened_votes import LastCall, list_last_calls
from models.voting.queries.outcome.void_votes import find_void_turnout
from models.voting.queries.preparing.criteria_changes import CriteriaChanges, find_voted_changes
from models.voting.queries.rolls.voters import read_notes
from models.voting.refusals import NotOpenYet, StillOpen, VoteRestored
from models.voting.rules.corrections import (
    VoteCorrection,
    find_whole_correction,
    read_corrections,
)
from models.voting.rules.motion import (
    SHOWN_FROM,
    Absent,
    Base,
    Method,
    MotionKind,
    MotionTerms,
    Option,
    TieStep,
    VotingForm,
    choose_method,
    read_options,
    read_terms,
)
from models.voting.rules.score_motion import read_group_title
from models.voting.rules.tally import Count, Marks, read_count
from models.voting.rules.voters import VoterNote
from models.voting.tables import (
    ANNULLED,
    NO_QUORUM,
    RESTORED,
    Elector,
    LotDraw,
    Motion,
    MotionState,
    OpenVote,
    PaperCount,
    ReviewSession,
    Turnout,
    is_denied,
)

# -- result states --------------------------------------------------------------------------------


ENDED = frozenset({MotionState.CLOSED, MotionState.VOID})


@dataclass(frozen=True, slots=True)
class Named:
    """The names of a unit or another option on the day of the count."""

    name: str
    short_name: str


@dataclass(frozen=True, slots=True)
class Lot:
    """The state of a drawing of lots: announced, drawn or confirmed."""

    source: str
    committed_at: datetime
    commitment: str
    drawn: str
    drawn_at: datetime | None
    confirmed: bool
    by: int
    """The person who announced it, or typed last what was drawn."""


@dataclass(frozen=True, slots=True)
class NamedCorrection:
    """A correction of a vote, with the names of the units and the honour that it refers to."""

    correction: VoteCorrection
    unit: str
    confirmed_by: str
    new_winners: tuple[str, ...]
    new_honour: Honour | None


@dataclass(frozen=True, slots=True)
class ReplacedVote:
    """The earlier vote on a question, as the count minutes of the new one cite it."""

    title: str
    closed_at: datetime
    minutes_no: str
    """The number of its count minutes; empty if it had none yet."""


@dataclass(frozen=True, slots=True)
class MissedQuorum:
    """Who took part in a vote that is void because too few did."""

    voted: int
    entitled: int
    silent: tuple[Named, ...]
    """The units that were allowed to vote, and did not."""
    marks: tuple[tuple[Named, Marks], ...]
    """What each unit chose; empty unless the vote was named."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Result:
    """A motion and its outcome. A vote that is still open appears only in lists."""

    motion_id: int
    session_id: int
    cluster_id: int
    cluster_name: str
    cluster_kind: ClusterKind
    year: int
    place: int
    round: int
    kind: MotionKind
    form: VotingForm
    method: Method
    title: str
    state: MotionState
    void_why: str
    opening: int
    opened_at: datetime | None
    closed_at: datetime | None
    """When votes were no longer taken; on paper, when the count was closed."""
    seal: str
    options: tuple[Option, ...]
    names: Mapping[str, Named] = field(hash=False)
    """Option key -> its names."""
    terms: MotionTerms
    count: Count | None
    few: bool
    """There are too few valid secret ballots to show numbers; `count` has only the outcome."""
    unit: Named | None
    """The unit that the motion is about, if any."""
    honour: Honour | None
    office_year: int
    """The year for which an office is given."""
    issued: int
    """Ballots handed out: on paper as counted, else one for each unit that could cast it."""
    lot: Lot | None
    next_round: int
    """The id of its further round, or of its repetition if it is void; 0 for none."""
    next_drafted: bool
    """Whether `next_round` is still a draft."""
    next_counted: bool = False
    """Whether `next_round` has been counted."""
    voter_notes: tuple[VoterNote, ...] = ()
    table_version: int = 0
    """The version of the score table that was voted on; 0 for anything else."""
    hands: tuple[tuple[str, Hand], ...] = ()
    """Each counted hand, with its unit's name."""
    by_roll_call: int | None = None
    """For count minutes: the units that the roll call had at the meeting when the vote ended."""
    witness: str
    """The name of the unit that confirmed the hands."""
    is_unwitnessed: bool
    """Hands that needed a witness were counted without one."""
    objections: tuple[str, ...]
    """The names of the units that called the list of hands wrong."""
    disputes: tuple[str, ...]
    """The names of the units that deny their own hand."""
    programme_no: str = ""
    written: tuple[str, ...]
    """The names of the units that were counted by a written opinion."""
    tellers: tuple[str, ...]
    """The names of the units whose people counted the paper ballots."""
    are_slips_confirmed: bool
    """Those units have only confirmed the figures of a write-up; who counted is unknown."""
    real_answers: tuple[tuple[str, str], ...]
    """The names of disputing units, each with the key of what it says that it voted for."""
    corrections: tuple[NamedCorrection, ...]
    replaces_why: str = ""
    """Why this vote was held in place of an earlier one; empty for any other vote."""
    is_after_meeting: bool = False
    """For both minutes: the vote was opened after its meeting had ended."""
    table_corrections: tuple[TableCorrection, ...] = ()
    """For count minutes: the corrections of the table that was voted on, earlier and later."""
    is_provisional: bool
    """Its hands still wait for their witness."""
    has_meeting: bool
    """Whether its session belongs to a meeting."""
    replaced: ReplacedVote | None = None
    """For count minutes: the vote that this one repeats, unless the same minutes hold it."""
    absent_count: int = 0
    """For minutes and the hall: the entitled units that were away and did not vote."""
    criteria: CriteriaChanges | None
    rule_confirmed_by: str | None = None
    """For minutes: the unit that allowed a lower rule than the cluster's; "" for the operator."""
    is_by_those_present: bool = False
    """That consent was to a majority of those present, where the cluster has set no other."""
    has_term: bool
    """It is an election whose term has been recorded."""
    is_unapplied: bool
    """It has passed a change of points that could not be made."""
    group_title: str
    """What a chat group reads, if the title is not for it."""
    is_table_changed: bool
    """Whether the score table that was voted on has a later version."""
    keeps_earlier_result: bool
    """It is a void new vote, and the result that it was to replace stands."""
    is_preparatory: bool = False
    """For minutes: a preparatory meeting held it, so it must not be told as the conference's."""
    absences: tuple[tuple[datetime, datetime], ...] = ()
    """For minutes: the start and end of each absence of the bot that has extended it."""
    unheard: tuple[Named, ...]
    """The units without a vote whose voters could not reach the bot at the deadline."""
    missed_quorum: MissedQuorum | None
    """None unless the vote lacked its quorum, and it is known who voted."""
    is_excluded_unit_present: bool = False
    """For count minutes: a unit in the room had no vote, because the motion is about it."""
    last_calls: tuple[LastCall, ...]
    witnessed_on: date | None = None
    """For both minutes: the day of the witness's confirmation, unless it was the meeting's."""

    def drop_corrections_after(self, moment: datetime) -> Result:
        """Return the result as a paper of that moment would give it."""
        known = (x for x in self.corrections if not x.correction.is_after(moment))
        of_table = (x for x in self.table_corrections if not x.is_after(moment))
        return replace(self, corrections=tuple(known), table_corrections=tuple(of_table))

    @property
    def shows_named_votes(self) -> bool:
        """Whether all may read each unit's vote. Those of a cancelled vote stay unread."""
        has_run_its_course = self.count is not None or self.missed_quorum is not None
        return self.form is VotingForm.OPEN and has_run_its_course

    @property
    def is_annulled(self) -> bool:
        """Whether its count fell with a list of hands that a unit has denied."""
        return self.void_why.startswith(ANNULLED)

    @property
    def is_remote(self) -> bool:
        """Whether the units voted without meeting. Hands and paper ballots need a room."""
        is_outside = self.is_after_meeting or not (self.has_meeting or self.hands)
        return is_outside and self.form is not VotingForm.PAPER

    @property
    def standing_correction(self) -> VoteCorrection | None:
        """What has set the whole decision aside; None while any of it stands."""
        corrections = [named.correction for named in self.corrections]
        units = {option.unit_id or 0 for option in self.options if option.key in self.elected}
        return find_whole_correction(corrections, () if self.method is Method.APPROVE else units)

    @property
    def passed(self) -> bool:
        """Whether anything was adopted or anybody chosen."""
        return self.count is not None and self.count.passed

    @property
    def is_consultative(self) -> bool:
        """Whether it only gathers answers, and so can neither pass nor fail."""
        return self.method is Method.COMMENT or self.terms.is_poll

    @property
    def is_unanimous(self) -> bool:
        """Whether every ballot was for all that passed. Never if the numbers are secret."""
        count = self.count
        if count is None or self.few or not count.passed:
            return False
        return all(count.votes.get(key) == count.sizes.cast for key in count.elected)

    @property
    def elected(self) -> tuple[str, ...]:
        """The keys of the winning options; for an approved sole candidate, that candidate's."""
        keys = self.count.elected if self.count else ()
        if self.method is Method.APPROVE:
            return tuple(option.key for option in self.options) if keys else ()
        return keys

    def list_full_names(self, keys: Sequence[str]) -> list[str]:
        """Return the full names of the options with these keys."""
        return [self.names[key].name for key in keys if key in self.names]


@dataclass(frozen=True, slots=True)
class SessionResults:
    """All motions of a session that were opened, in the order of its agenda."""

    session_id: int
    cluster_id: int
    cluster_name: str
    year: int
    title: str
    meeting_id: int | None
    results: tuple[Result, ...]

    @property
    def ended(self) -> tuple[Result, ...]:
        """The results of the votes that are counted or void."""
        return tuple(vote_result for vote_result in self.results if vote_result.state in ENDED)


# -- result votes ---------------------------------------------------------------------------------


@dataclass(frozen=True, slots=True)
class NamedVote:
    """How a unit voted by name. `written`: on paper, entered by the office."""

    unit: Named
    marks: tuple[str, ...]
    said: str
    written: bool
    hand_by: str = ""
    """Who entered the unit's raised hand; empty for any other vote."""


def load_named_votes(session: Session, result: Result) -> tuple[NamedVote, ...]:
    """List how each unit voted in a named vote, by unit name; nothing unless all may read it."""
    if not result.shows_named_votes or result.closed_at is None:
        return ()
    rows = session.exec(select(OpenVote).where(OpenVote.motion_id == result.motion_id)).all()
    names = map_unit_names(session, [row.unit_id for row in rows], get_local_date(result.closed_at))
    hands = load_hands(session, [result.motion_id])[result.motion_id]
    votes = [
        NamedVote(
            Named(*names[row.unit_id]),
            tuple(row.marks),
            row.said,
            bool(row.written),
            hands[row.unit_id].entered_by if row.hand else "",
        )
        for row in rows
    ]
    return tuple(sorted(votes, key=lambda vote: vote.unit.name))


def list_envelope_fingerprints(
    session: Session, result: Result
) -> tuple[tuple[int, Named, str], ...]:
    """List each envelope of a secret vote as (unit id, names, fingerprint), by unit name."""
    if result.form is not VotingForm.SECRET or result.closed_at is None:
        return ()
    rows = session.exec(select(Turnout).where(Turnout.motion_id == result.motion_id)).all()
    names = map_unit_names(session, [row.unit_id for row in rows], get_local_date(result.closed_at))
    entries = [(row.unit_id, Named(*names[row.unit_id]), row.fingerprint) for row in rows]
    return tuple(sorted(entries, key=lambda entry: entry[1].name))


# -- results --------------------------------------------------------------------------------------


_KNOWN = frozenset({Base.ENTITLED, Base.PRESENT, Base.CAST})
"""The bases whose size reveals nothing about single ballots."""
LOT = TieStep.LOT.value


def load_result(session: Session, me: Actor, motion_id: int) -> Result:
    """Load a vote's result for the actor.

    Raises NotYourCluster, NotOpenYet, StillOpen, VoteRestored.
    """
    motion = load_motion(session, me, motion_id)
    if motion.state is MotionState.DRAFT:
        raise NotOpenYet
    if motion.state is MotionState.OPEN and motion.void_why == RESTORED:
        raise VoteRestored(motion.title)
    if motion.state is MotionState.OPEN:
        raise StillOpen
    return load_motion_results(session, [motion])[0]


def load_results_of_session(session: Session, me: Actor, session_id: int) -> SessionResults:
    """Load a session's results for the actor. Raises NotYourCluster."""
    return load_session_results(session, load_session(session, me, session_id))


def load_group_results(session: Session, session_id: int) -> SessionResults:
    """Load a session's results for the cluster's group chat, without checking rights."""
    return load_session_results(session, session.get_one(ReviewSession, session_id))


def load_group_result(session: Session, motion_id: int) -> Result:
    """Load one result for the cluster's group chat, without checking rights."""
    return load_motion_results(session, [session.get_one(Motion, motion_id)])[0]


@mark_common_fact
def load_session_results(session: Session, agenda: ReviewSession) -> SessionResults:
    """Load a session's results. Drafts are left out, and open votes have no count."""
    known = [
        motion
        for motion in list_session_motions(session, agenda.id)
        if motion.state is not MotionState.DRAFT
    ]
    cluster = session.get_one(Cluster, agenda.cluster_id)
    return SessionResults(
        session_id=agenda.id,
        cluster_id=agenda.cluster_id,
        cluster_name=cluster.name,
        year=agenda.year,
        title=agenda.title,
        meeting_id=agenda.meeting_id,
        results=load_motion_results(session, known),
    )


@mark_common_fact
def load_motion_results(session: Session, motions: Sequence[Motion]) -> tuple[Result, ...]:
    """Load the results of motions, in their order, with batched queries."""
    context = _Around(session, motions)
    return tuple(_build_result(session, motion, context) for motion in motions)


def find_confirmed_slips(session: Session, motion_ids: set[int]) -> set[int]:
    """Find those of the votes on paper whose figures the head has entered in a write-up."""
    if not motion_ids:
        return set()
    things = {f"motion:{motion_id}": motion_id for motion_id in motion_ids}
    query = select(Audit.thing).filter_by(verb=SLIPS_ENTERED).where(col(Audit.thing).in_(things))
    return {things[thing] for thing in session.exec(query)}


class _Around:
    """The related data of several motions, loaded in batches for their results."""

    def __init__(self, session: Session, motions: Sequence[Motion]) -> None:
        ids = [motion.id for motion in motions]
        self.sessions = {
            key: session.get_one(ReviewSession, key)
            for key in {motion.session_id for motion in motions}
        }
        self.clusters = {
            key: session.get_one(Cluster, key) for key in {motion.cluster_id for motion in motions}
        }
        self.hands = load_hands(session, [motion.id for motion in motions if motion.result])
        named = [
            motion.id for motion in motions if motion.result and motion.form is VotingForm.OPEN
        ]
        self.written = load_written_units(session, named)
        entered = {key: [*self.hands[key], *self.written[key]] for key in ids}
        checked = [motion.id for motion in motions if entered[motion.id] or is_denied(motion)]
        self.checks = load_hand_checks(session, checked)
        counts = session.exec(select(PaperCount).where(col(PaperCount.motion_id).in_(ids))).all()
        self.tellers = {key: {x.unit_id for x in counts if x.motion_id == key} for key in ids}
        self.confirmed_slips = find_confirmed_slips(session, {x.motion_id for x in counts})
        involved = {key: [*entered[key], *self.tellers[key]] for key in ids}
        self.names = _map_names(session, motions, involved, self.checks)
        self.honours = {
            (agenda.cluster_id, agenda.year): _map_honours(session, agenda.cluster_id, agenda.year)
            for agenda in self.sessions.values()
        }
        lots = session.exec(select(LotDraw).where(col(LotDraw.motion_id).in_(ids))).all()
        self.lots = {
            lot.motion_id: Lot(**copy_fields(Lot, lot), confirmed=lot.confirmed_by is not None)
            for lot in lots
        }
        on_paper = {count.motion_id: count.numbers.get("issued", 0) for count in counts}
        self.issued = {**_count_sent_ballots(session, motions), **on_paper}
        self.versions = {motion.id: find_voted_version(session, motion) for motion in motions}
        self.changed_tables = {motion.id for motion in motions if is_table_changed(session, motion)}
        follow = select_columns(Motion.follows_id, Motion.id, Motion.state).where(
            col(Motion.follows_id).in_(ids), col(Motion.state) != MotionState.VOID
        )
        self.following = {row[0]: (row[1], row[2]) for row in session.execute(follow).all()}
        self.following |= _map_repetitions(session, motions)


def _map_repetitions(
    session: Session, motions: Sequence[Motion]
) -> dict[int | None, tuple[int, MotionState]]:
    """Map the ids of void motions to the id and state of their repetitions."""
    void = [motion for motion in motions if motion.state is MotionState.VOID]
    among = {
        key: list_session_motions(session, key) for key in {motion.session_id for motion in void}
    }
    repetitions = (
        (motion.id, find_repetition(among[motion.session_id], motion)) for motion in void
    )
    return {key: (again.id, again.state) for key, again in repetitions if again is not None}


def _map_names(
    session: Session,
    motions: Sequence[Motion],
    involved: Mapping[int, Sequence[int]],
    checks: Mapping[int, CheckedHands],
) -> dict[int, dict[int, Named]]:
    """Map motion ids to their units' names, by unit id, on the day on which the vote ended."""
    units = {
        motion.id: {
            *(option.unit_id for option in read_options(motion.options) if option.unit_id),
            *([motion.subject["unit"]] if motion.subject.get("unit") else []),
            *involved[motion.id],
            *motion.unheard_units,
            *_list_corrected_units(motion),
            *checks[motion.id].objections,
            *filter(None, [checks[motion.id].witness]),
        }
        for motion in motions
    }
    by_day: dict[date, dict[int, Named]] = {}
    everybody = sorted(set().union(*units.values()))
    names_by_motion = {}
    for motion in motions:
        day = _get_last_day(motion)
        if day not in by_day:
            rows = map_unit_names(session, everybody, day)
            by_day[day] = {unit_id: Named(*names) for unit_id, names in rows.items()}
        names_by_motion[motion.id] = by_day[day]
    return names_by_motion


def _list_corrected_units(motion: Motion) -> list[int]:
    return [
        unit_id
        for correction in read_corrections(motion.corrections)
        for unit_id in (correction.unit_id, correction.confirmed_by, *correction.new_winners)
        if unit_id
    ]


def _name_corrections(
    motion: Motion, units: Mapping[int, Named], honours: Mapping[str, Honour]
) -> tuple[NamedCorrection, ...]:
    names = {unit_id: unit.name for unit_id, unit in units.items()}
    return tuple(
        NamedCorrection(
            correction,
            names.get(correction.unit_id, ""),
            names.get(correction.confirmed_by, ""),
            tuple(names[unit_id] for unit_id in correction.new_winners),
            honours.get(correction.new_honour),
        )
        for correction in read_corrections(motion.corrections)
    )


def _find_end_of_voting(motion: Motion) -> datetime | None:
    """Return when voting stopped; the count comes a moment later, or long after an outage."""
    at = motion.closed_at
    due = motion.held_until or motion.closes_at
    if at is None or due is None or motion.form is VotingForm.PAPER:
        return at
    return min(at, due)


def _get_last_day(motion: Motion) -> date:
    moment = _find_end_of_voting(motion) or motion.opened_at
    if moment is None:
        raise ValueError("nothing came of what was never opened")
    return get_local_date(moment)


def _map_honours(session: Session, cluster_id: int, year: int) -> dict[str, Honour]:
    return {honour.code: honour for honour in list_honours(session, cluster_id, year).honours}


def _count_sent_ballots(session: Session, motions: Sequence[Motion]) -> Counter[int]:
    """Count by motion the units that had a voter and were admitted when the vote opened."""
    remote = [motion.id for motion in motions if read_terms(motion.terms).absent is Absent.CAST]
    query = select(Elector.motion_id).where(
        col(Elector.motion_id).in_(
            [motion.id for motion in motions if motion.form is not VotingForm.PAPER]
        ),
        col(Elector.person_id).is_not(None),
        ~col(Elector.excluded),
        col(Elector.present) | col(Elector.motion_id).in_(remote),
    )
    return Counter(session.exec(query))


def _build_result(session: Session, motion: Motion, around: _Around) -> Result:
    motion_id = motion.id
    agenda = around.sessions[motion.session_id]
    cluster = around.clusters[motion.cluster_id]
    units = around.names[motion_id]
    options = read_options(motion.options)
    honours = around.honours[motion.cluster_id, agenda.year]
    count, few = _extract_readable_count(motion)
    following = around.following.get(motion_id, (0, MotionState.VOID))
    unit_id = motion.subject.get("unit")
    check = around.checks[motion_id]
    fields = copy_fields(Result, motion)
    fields |= {
        "closed_at": _find_end_of_voting(motion),
        "replaces_why": motion.replaces_why if motion.round == 1 else "",
    }
    return Result(
        **fields,
        motion_id=motion_id,
        cluster_name=cluster.name,
        cluster_kind=cluster.kind,
        year=agenda.year,
        method=choose_method(motion.kind, options),
        table_version=around.versions[motion.id],
        is_table_changed=motion.id in around.changed_tables,
        voter_notes=read_notes(motion),
        unheard=tuple(units[unheard_id] for unheard_id in motion.unheard_units),
        hands=tuple((units[key].name, x) for key, x in around.hands[motion_id].items()),
        written=tuple(units[key].name for key in around.written[motion_id]),
        tellers=tuple(units[key].name for key in sorted(around.tellers[motion_id]) if count),
        are_slips_confirmed=motion_id in around.confirmed_slips,
        witness=units[check.witness].name if check.witness else "",
        is_unwitnessed=check.is_unwitnessed,
        is_provisional=check.is_provisional,
        objections=tuple(units[key].name for key in check.objections),
        disputes=tuple(units[key].name for key in check.disputes),
        real_answers=tuple((units[key].name, answer) for key, answer in check.real_answers.items()),
        options=options,
        names={option.key: _name_option(option, units) for option in options},
        terms=read_terms(motion.terms),
        count=count,
        few=few,
        unit=units.get(unit_id) if unit_id else None,
        honour=honours.get(motion.subject.get("honour", "")),
        criteria=find_voted_changes(session, motion.subject),
        office_year=motion.subject.get("year") or agenda.year + 1,
        issued=max(around.issued.get(motion_id, 0), count.sizes.cast) if count else 0,
        lot=around.lots.get(motion_id),
        next_round=following[0],
        next_drafted=following[1] is MotionState.DRAFT,
        next_counted=following[1] is MotionState.CLOSED,
        corrections=_name_corrections(motion, units, honours),
        has_meeting=agenda.meeting_id is not None,
        has_term=_has_term(session, motion),
        is_unapplied=is_unapplied_change(session, motion),
        group_title=read_group_title(motion.subject),
        keeps_earlier_result=_keeps_earlier_result(session, motion),
        missed_quorum=_load_missed_quorum(session, motion),
        last_calls=list_last_calls(session, motion),
    )


def _load_missed_quorum(session: Session, motion: Motion) -> MissedQuorum | None:
    voted = find_void_turnout(session, motion) if motion.void_why == NO_QUORUM else None
    if voted is None:
        return None

    roll = list_roll(session, motion.id)
    names = map_unit_names(session, [elector.unit_id for elector in roll], _get_last_day(motion))
    units = {unit_id: Named(*both) for unit_id, both in names.items()}
    allowed = [elector.unit_id for elector in roll if not elector.excluded]
    votes = list_named_votes(session, motion.id)
    return MissedQuorum(
        voted=len(voted),
        entitled=len(roll),
        silent=tuple(units[unit_id] for unit_id in allowed if unit_id not in voted),
        marks=tuple((units[vote.unit_id], tuple(vote.marks)) for vote in votes),
    )


def _keeps_earlier_result(session: Session, motion: Motion) -> bool:
    if motion.state is not MotionState.VOID or motion.replaces_id is None:
        return False
    earlier = session.get_one(Motion, motion.replaces_id)
    is_changed = read_corrections(earlier.corrections) or is_table_changed(session, earlier)
    return earlier.state is MotionState.CLOSED and not is_changed


def _has_term(session: Session, motion: Motion) -> bool:
    if motion.kind not in (MotionKind.HEAD, MotionKind.DEPUTY):
        return False
    return bool(session.exec(select(OfficeTerm.id).filter_by(motion_id=motion.id)).all())


def _name_option(option: Option, units: Mapping[int, Named]) -> Named:
    unit = units.get(option.unit_id) if option.unit_id else None
    label = option.label or option.key
    return unit or Named(label, label)


def _extract_readable_count(motion: Motion) -> tuple[Count | None, bool]:
    """Return the publishable part of the count, and whether its numbers were withheld."""
    if motion.state is not MotionState.CLOSED or not motion.result:
        return None, False
    count = read_count(motion.result)
    if motion.form is not VotingForm.SECRET or count.valid >= SHOWN_FROM:
        return count, False
    elected = tuple(sorted(count.elected, key=lambda key: (count.places.get(key, 0), key)))
    # A threshold based on valid ballots would reveal their number, or the abstentions.
    open_ = all(need.base in _KNOWN for need in count.needs)
    needs = count.needs if open_ else ()
    told = replace(count, votes={}, abstain=0, invalid=0, valid=0, elected=elected, needs=needs)
    return replace(told, decided_by=count.decided_by if count.decided_by == LOT else ""), True
