"""Gather the data for minutes and other official papers."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from operator import attrgetter

from sqlmodel import Session, col, select

from models.dossier.queries.paper_details import MINUTES_CODE, find_typed_secretary, load_details
from models.dossier.rules.paper_details import PaperDetail, complete_number
from models.meetings.queries.chair import (
    find_last_change_of_chair,
    find_takeover_time,
)
from models.meetings.queries.rollcall import Roll, list_reopenings
from models.meetings.tables import (
    Meeting,
    MeetingKind,
    find_day_outside_meeting,
    is_after_last_day,
    is_written_up,
)
from models.people import access
from models.people.access import Actor
from models.people.queries.members import (
    Speaker,
    map_unit_names,
)
from models.people.refusals import NotYourCluster
from models.people.tables import Cluster, ClusterKind, Mandate, Office, Person
from models.record.tables import IssuedPaper, RecordEntry
from models.scoring.queries.score_table.changes import ListedChange
from models.scoring.queries.score_table.reopening import list_corrections
from models.shared.dates import get_local_date
from models.shared.tables import select_columns
from models.shared.text import is_placeholder_name
from models.voting.queries.conferences.attendees import (
    count_absent_units,
    find_attendees,
    find_units_with_stand_in,
)
from models.voting.queries.conferences.later_decisions import (
    ProposalChange,
    find_later_lock,
    is_voted_after,
    list_later_proposal_changes,
)
from models.voting.queries.conferences.proceedings import Proceedings, read_proceedings
from models.voting.queries.conferences.programme import (
    find_preparatory_meeting,
    find_review,
    list_motions,
)
from models.voting.queries.conferences.remote_votes import (
    list_shortened_remote_votes,
    list_votes_before_write_up,
    list_votes_counted_before,
    list_votes_ended_at,
)
from models.voting.queries.conferences.scoring_session import (
    compute_meeting_end,
    list_meeting_changes,
)
from models.voting.queries.conferences.table_events import TableEvent, list_table_events
from models.voting.queries.conferences.write_up_notes import (
    WriteUpNotes,
    find_write_up_notes,
    list_struck_sessions,
)
from models.voting.queries.deciding.score_table_votes import find_voted_period
from models.voting.queries.hall.show_of_hands import find_witnessing_time
from models.voting.queries.mending.corrections import list_remote_revotes
from models.voting.queries.motion import (
    has_roll,
    list_roll,
    list_session_motions,
    list_units_present_at_close,
)
from models.voting.queries.outcome.results import (
    ENDED,
    NamedVote,
    ReplacedVote,
    Result,
    load_motion_results,
    load_named_votes,
)
from models.voting.queries.outcome.signers import (
    REVIEWS,
    Signatory,
    find_chairs_day,
    load_meeting_signers,
    map_signers,
)
from models.voting.queries.preparing.rule_consents import add_rule_consents
from models.voting.rules.conference import StepKind
from models.voting.rules.motion import TieStep, VotingForm
from models.voting.tables import (
    LotDraw,
    Motion,
    MotionState,
    PaperCount,
    ReviewSession,
)

# -- issuing --------------------------------------------------------------------------------------


@dataclass(frozen=True, slots=True)
class Issuing:
    """The cluster's details for a paper's letterhead and signatures; unknown ones are empty."""

    issuer: str
    parent: str
    kind: ClusterKind
    place: str
    sign: str
    head: str
    secretary: str
    head_title: str = ""
    head_unit: str = ""


def load_issuer(session: Session, cluster_id: int, today: date, year: int | None = None) -> Issuing:
    """Load the cluster's letterhead, and who signs as head and secretary (of `year`)."""
    cluster = session.get_one(Cluster, cluster_id)
    signing = map_signers(session, cluster_id, today, year)
    secretary = signing[Office.SECRETARY].name
    return Issuing(
        issuer=cluster.name,
        parent=cluster.council,
        kind=cluster.kind,
        place=cluster.place or cluster.province,
        sign=cluster.short_name,
        head=signing[Office.HEAD].name,
        secretary="" if is_placeholder_name(secretary) else secretary,
        head_title=signing[Office.HEAD].title,
        head_unit=signing[Office.HEAD].unit,
    )


# -- count minutes --------------------------------------------------------------------------------
# Count minutes (*biên bản kiểm phiếu*) are fixed at the moment when they are numbered.


@dataclass(frozen=True, slots=True)
class NumberedPaper:
    """A paper that has its number."""

    paper_id: int
    number: int
    code: str
    at: datetime
    sign: str

    @property
    def full(self) -> str:
        """Number and sign as they are printed: "03/BB-CTĐ10"."""
        sign = f"{self.code}-{self.sign}" if self.sign else self.code
        return f"{self.number:02}/{sign}"


@dataclass(frozen=True, slots=True)
class Checkpoint:
    """An entry of the record that is printed on a paper."""

    year: int
    seq: int
    hash: str


@dataclass(frozen=True, slots=True, kw_only=True)
class CountMinutes:
    """Count minutes: the results up to their numbering, and the people who sign for them."""

    paper: NumberedPaper
    issuing: Issuing
    session_title: str
    meeting_title: str
    place: str
    begun_at: datetime
    ended_at: datetime
    head: Signatory
    secretary: Signatory
    tellers: tuple[Signatory, ...]
    """Those who counted in the hall. A write-up does not say who did."""
    results: tuple[Result, ...]
    checkpoint: Checkpoint
    supplement: bool
    """Earlier minutes of the same session hold its earlier results."""
    earlier: tuple[NumberedPaper, ...] = ()
    """The earlier minutes of the same session."""
    struck: tuple[NumberedPaper, ...]
    """The minutes of the votes that a corrected write-up has replaced by these."""
    named: Mapping[int, tuple[NamedVote, ...]] = field(hash=False)
    """Who voted how, by motion."""
    typed_secretary: str
    """The secretary's name if the head has given it, which she may do after the numbering."""
    corrected_on: date | None = None
    """The day of this edition, if it corrects an earlier one with the same number."""
    change_of_chair: int
    """The audit entry that last changed the chair of their meeting; 0 for none."""
    met_on: date | None
    """The meeting's day, if a vote of the hall was entered afterwards and its time is unknown."""


def list_count_papers(session: Session, agenda: ReviewSession) -> list[IssuedPaper]:
    """List a session's numbered count minutes, the oldest first."""
    subject = f"session:{agenda.id}:count-minutes"
    rows = session.exec(
        select(IssuedPaper)
        .where(
            IssuedPaper.cluster_id == agenda.cluster_id,
            (col(IssuedPaper.subject) == subject) | col(IssuedPaper.subject).like(f"{subject}:%"),
        )
        .order_by(col(IssuedPaper.id))
    ).all()
    return list(rows)


def list_numbered_minutes(
    session: Session, agenda: ReviewSession, today_sign: str
) -> tuple[NumberedPaper, ...]:
    """List a session's numbered count minutes as frozen values for a screen."""
    return tuple(
        _build_numbered_paper(paper, today_sign) for paper in list_count_papers(session, agenda)
    )


def _build_numbered_paper(row: IssuedPaper, sign: str) -> NumberedPaper:
    return NumberedPaper(row.id, row.number, row.code, row.at, sign)


def list_uncovered_motions(
    session: Session, motions: Sequence[Motion], since: datetime | None
) -> list[Motion]:
    """List the motions that ended, or whose lot was drawn, after the minutes of `since`."""
    drawn = _map_confirmed_lots(session, motions)
    return [
        motion
        for motion in motions
        if motion.closed_at is not None
        and (
            since is None
            or motion.closed_at > since
            or (motion.id in drawn and drawn[motion.id] > since)
        )
    ]


def _map_confirmed_lots(session: Session, motions: Sequence[Motion]) -> dict[int, datetime]:
    """Map the ids of motions with a confirmed lot to the time of confirmation."""
    ids = [motion.id for motion in motions]
    rows = session.exec(
        select(LotDraw).where(
            col(LotDraw.motion_id).in_(ids), col(LotDraw.confirmed_by).is_not(None)
        )
    ).all()
    return {row.motion_id: row.drawn_at or row.committed_at for row in rows}


# -- the minutes ----------------------------------------------------------------------------------


def count_minutes(session: Session, me: Actor, paper_id: int) -> CountMinutes:
    """Load count minutes as they stood when they were numbered. Raises NotYourCluster."""
    paper = session.get(IssuedPaper, paper_id)
    agenda = _find_papers_session(session, paper) if paper is not None else None
    if paper is None or agenda is None:
        raise NotYourCluster
    access.get_seat(me, paper.cluster_id)
    motions, before = _list_covered_motions(session, agenda, paper)
    day = get_local_date(paper.at)
    meeting = session.get(Meeting, agenda.meeting_id) if agenda.meeting_id else None
    begun_at = min(motion.opened_at or paper.at for motion in motions)
    reviews = (meeting and meeting.kind in REVIEWS) or any("honour" in x.subject for x in motions)
    who = load_issuer(session, paper.cluster_id, day)
    # Those who ran the vote sign, even if the minutes get their number after a handover.
    year = agenda.year if reviews else None
    held_on = get_local_date(begun_at)
    in_office = find_chairs_day(session, paper.cluster_id, f"motion:{motions[0].id}", held_on)
    signing = map_signers(session, paper.cluster_id, held_on, year, in_office=in_office)
    chair = signing[Office.HEAD]
    secretary = signing[Office.SECRETARY]
    change_of_chair = 0
    if meeting is not None and any(
        _was_open_during_meeting(session, motion, meeting) for motion in motions
    ):
        signers = load_meeting_signers(session, meeting)
        chair = signers.chair
        secretary = signers.secretary
        change_of_chair = find_last_change_of_chair(session, meeting.id)
    replaced = _map_replaced_votes(session, motions, _build_numbered_paper(paper, who.sign))
    results = tuple(
        replace(
            _add_table_corrections(session, _relate_to_meeting(session, result, meeting)),
            replaced=replaced.get(result.motion_id),
        )
        for result in add_rule_consents(session, _load_results_at(session, motions, paper.at))
    )
    met_on = None
    if meeting and any(_is_entered_late(result, meeting) for result in results):
        met_on = get_local_date(meeting.starts_at)
    return CountMinutes(
        paper=_build_numbered_paper(paper, who.sign),
        issuing=who,
        session_title=agenda.title,
        meeting_title=meeting.title if meeting else "",
        place=meeting.place if meeting else "",
        begun_at=begun_at,
        ended_at=max(result.closed_at or paper.at for result in results),
        head=chair,
        secretary=secretary,
        tellers=_list_tellers(session, results, paper.at),
        results=_sort_as_held(
            _add_roll_call(session, agenda, vote_result) for vote_result in results
        ),
        checkpoint=_build_checkpoint(session, agenda, paper.chain_head),
        supplement=before is not None,
        earlier=tuple(
            x for x in list_numbered_minutes(session, agenda, who.sign) if x.paper_id < paper_id
        ),
        struck=tuple(
            numbered
            for other in list_struck_sessions(session, agenda)
            for numbered in list_numbered_minutes(session, other, who.sign)
        ),
        named=_map_named_votes(session, results),
        typed_secretary=find_typed_secretary(session, paper.cluster_id, year),
        change_of_chair=change_of_chair,
        met_on=met_on,
    )


def _is_entered_late(result: Result, meeting: Meeting) -> bool:
    """Say whether a meeting's hands or paper ballots may have been entered only afterwards."""
    if result.is_after_meeting or not has_roll(meeting):
        return False
    if is_written_up(meeting):
        return True
    entered_at = result.closed_at if result.form is VotingForm.PAPER else result.opened_at
    return entered_at is not None and is_after_last_day(meeting, entered_at)


def _was_open_during_meeting(session: Session, motion: Motion, meeting: Meeting) -> bool:
    """Say whether a vote was open at some time between a meeting's roll call and its closing."""
    if not (has_roll(meeting) and meeting.roll_opened_at and motion.opened_at and motion.closed_at):
        return False
    return motion.closed_at >= meeting.roll_opened_at and not is_voted_after(
        session, meeting, motion
    )


def _map_replaced_votes(
    session: Session, motions: Sequence[Motion], paper: NumberedPaper
) -> dict[int, ReplacedVote]:
    """Map the ids of repeated votes to their first vote, if that is not among `motions`."""
    replaced = {}
    for motion in motions:
        earlier = session.get(Motion, motion.replaces_id) if motion.replaces_id else None
        if earlier is None or earlier.closed_at is None or earlier in motions:
            continue
        numbers = (
            other.full
            for other in list_numbered_minutes(
                session, session.get_one(ReviewSession, earlier.session_id), paper.sign
            )
            if other.at >= earlier.closed_at and other.paper_id < paper.paper_id
        )
        replaced[motion.id] = ReplacedVote(earlier.title, earlier.closed_at, next(numbers, ""))
    return replaced


def _map_named_votes(
    session: Session, results: Sequence[Result]
) -> dict[int, tuple[NamedVote, ...]]:
    return {
        vote_result.motion_id: load_named_votes(session, vote_result) for vote_result in results
    }


def _relate_to_meeting(session: Session, result: Result, meeting: Meeting | None) -> Result:
    """Mark a preparatory meeting's vote, and what was voted or witnessed outside the meeting."""
    if meeting is None:
        return result
    is_later = is_voted_after(session, meeting, session.get_one(Motion, result.motion_id))
    witnessed_at = find_witnessing_time(session, result.motion_id) if result.witness else None
    return replace(
        result,
        is_after_meeting=is_later or not result.has_meeting,
        is_preparatory=meeting.kind is MeetingKind.PREPARATORY,
        witnessed_on=find_day_outside_meeting(meeting, witnessed_at) if witnessed_at else None,
    )


def _add_table_corrections(session: Session, result: Result) -> Result:
    """Add to a counted vote on a score table how that table was corrected."""
    period = find_voted_period(session, session.get_one(Motion, result.motion_id))
    if period is None or result.count is None:
        return result
    return replace(result, table_corrections=list_corrections(session, period.id))


def _add_roll_call(session: Session, agenda: ReviewSession, result: Result) -> Result:
    """Add how many units were in the room: a count takes every unit that voted as present."""
    if result.closed_at is None:
        return result
    there = list_units_present_at_close(session, agenda, result.opened_at, result.closed_at)
    if not there:
        return result
    present = [x for x in list_roll(session, result.motion_id) if x.unit_id in there]
    return replace(
        result,
        by_roll_call=len(present),
        is_excluded_unit_present=any(elector.excluded for elector in present),
    )


def _sort_as_held(results: Iterable[Result]) -> tuple[Result, ...]:
    """Sort ended votes as they were counted; those counted together keep the agenda's order."""
    return tuple(sorted(results, key=attrgetter("closed_at", "session_id", "opening")))


def _find_papers_session(session: Session, paper: IssuedPaper) -> ReviewSession | None:
    kind, _, rest = paper.subject.partition(":")
    number, _, what = rest.partition(":")
    if kind != "session" or not what.startswith("count-minutes"):
        return None
    return session.get(ReviewSession, int(number))


def _list_covered_motions(
    session: Session, agenda: ReviewSession, paper: IssuedPaper
) -> tuple[list[Motion], datetime | None]:
    """Return the motions that these minutes cover, and the time of the previous minutes."""
    earlier = [
        other_paper.at
        for other_paper in list_count_papers(session, agenda)
        if (other_paper.id) < (paper.id)
    ]
    before = max(earlier, default=None)
    motions = [
        motion
        for motion in list_session_motions(session, agenda.id)
        if motion.closed_at is not None and motion.closed_at <= paper.at
    ]
    drawn = _map_confirmed_lots(session, motions)
    return [
        motion
        for motion in list_uncovered_motions(session, motions, before)
        if before is None
        or (motion.closed_at or paper.at) > before
        or drawn.get(motion.id, paper.at) <= paper.at
    ], before


def _load_results_at(
    session: Session, motions: Sequence[Motion], at: datetime
) -> tuple[Result, ...]:
    """Load the results as they stood at that time, without lots that were drawn later."""
    drawn = _map_confirmed_lots(session, motions)
    return tuple(
        restore_result_before_lot(vote_result)
        if drawn.get(vote_result.motion_id, at) > at
        else vote_result
        for vote_result in load_motion_results(session, motions)
    )


def restore_result_before_lot(result: Result) -> Result:
    """Return the result as it was before its lot was drawn."""
    count = result.count
    if count is None or count.decided_by != TieStep.LOT.value:
        return result
    clear = tuple(key for key in count.elected if key not in count.candidates)
    waiting = replace(
        count,
        elected=clear,
        tied=count.candidates,
        seats_left=len(count.elected) - len(clear),
        decided_by="",
        further=TieStep.LOT.value,
    )
    return replace(result, count=waiting, lot=None)


def _list_tellers(
    session: Session, results: Sequence[Result], at: datetime
) -> tuple[Signatory, ...]:
    """List the people who counted paper ballots, sorted by their units' names."""
    ids = [result.motion_id for result in results if not result.are_slips_confirmed]
    rows = session.execute(
        select_columns(PaperCount.person_id, PaperCount.unit_id, Person.name)
        .join(Person, col(Person.id) == PaperCount.person_id)
        .where(col(PaperCount.motion_id).in_(ids))
        .distinct()
    ).all()
    names = map_unit_names(session, [row[1] for row in rows], get_local_date(at))
    titles = dict(
        session.execute(
            select_columns(Mandate.person_id, Mandate.title).where(
                col(Mandate.person_id).in_([row[0] for row in rows])
            )
        ).all()
    )
    tellers = [
        Signatory(name, titles.get(person) or "", names[unit][0]) for person, unit, name in rows
    ]
    return tuple(sorted(tellers, key=lambda teller: (teller.unit, teller.name)))


def _build_checkpoint(session: Session, agenda: ReviewSession, head: str) -> Checkpoint:
    query = select_columns(RecordEntry.seq).where(
        col(RecordEntry.cluster_id) == agenda.cluster_id,
        col(RecordEntry.year) == agenda.year,
        col(RecordEntry.hash) == head,
    )
    return Checkpoint(agenda.year, session.execute(query).scalar_one(), head)


# -- minutes --------------------------------------------------------------------------------------


@dataclass(frozen=True, slots=True)
class Preparation:
    """The preparatory meeting before a conference, and those of its decisions that stand."""

    held_at: datetime
    number: str
    results: tuple[Result, ...]
    score_changes: tuple[ListedChange, ...]
    table_events: tuple[TableEvent, ...]
    change_votes: tuple[Result, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class Minutes:
    """A meeting, its roll, and who issues the minutes."""

    roll: Roll
    issuing: Issuing
    chair: Signatory
    secretary: Signatory
    results: tuple[Result, ...] = ()
    """What was voted on in its scoring sessions, in their order."""
    checkpoints: tuple[Checkpoint, ...] = ()
    """The heads of the record's chains that hold these results."""
    proceedings: Proceedings = field(default_factory=Proceedings)
    number: str
    """The number of the minutes as the head typed it, with or without a suffix."""
    conclusion: str
    named: Mapping[int, tuple[NamedVote, ...]] = field(hash=False)
    """Who voted how, by motion."""
    attendees: Mapping[int, tuple[Speaker, ...]] = field(hash=False)
    """By unit, who is known to have come although the roll call names nobody."""
    corrected_on: date | None = None
    """The day of this edition, if it corrects minutes that went with a dossier."""
    sent_on: date | None = None
    """When the edition that it corrects was sent."""
    units_with_stand_in: frozenset[int]
    """The units for which somebody came in the leader's place, announced or not."""
    preparation: Preparation | None
    tasks: str
    """The tasks of the second half-year, if the meeting has agreed on them."""
    score_changes: tuple[ListedChange, ...]
    is_chair_outgoing: bool
    """She chaired as the head of the meeting's year, after her term."""
    table_events: tuple[TableEvent, ...]
    proposal_changes: tuple[ProposalChange, ...]
    """The honours that were proposed or withdrawn after the closing."""
    later_lock_at: datetime | None
    """When the score table was first agreed, if the meeting had left it undecided."""
    chair_office: Office | None
    """The office of the chair's unit."""
    taken_over_at: datetime | None
    """When the head took the chair over from the deputy."""
    earlier_votes: tuple[Result, ...]
    """The remote votes that ended at the meeting."""
    prior_votes: tuple[Result, ...]
    """The remote votes on its review that were counted before it."""
    write_up: WriteUpNotes | None
    """None for a live meeting."""

    @property
    def first_vote_at(self) -> datetime | None:
        """When the first vote in the room was opened, or a remote one was counted there."""
        opened = (result.opened_at for result in self.results if not result.is_after_meeting)
        counted = (result.closed_at for result in self.earlier_votes)
        return min(filter(None, (*opened, *counted)), default=None)

    @property
    def begun_at(self) -> datetime:
        """When the roll was called; the invitation's time if people only checked in before it."""
        roll = self.roll
        if roll.is_written_up:
            return min(roll.starts_at, roll.opened_at or roll.starts_at)
        steps = [step.at for step in self.proceedings.steps if step.kind.is_movable]
        if roll.opened_at and self.first_vote_at:
            steps.append(max(roll.opened_at, self.first_vote_at))
        start = max(roll.starts_at, roll.opened_at or roll.starts_at)
        earliest = min([*steps, roll.closed_at or start])
        if earliest >= start:
            return start
        return min(earliest, roll.opened_at or earliest)


def load_minutes(session: Session, roll: Roll, until: datetime | None = None) -> Minutes:
    """Load a meeting's minutes, with the offices and people of the meeting's day."""
    day = get_local_date(roll.starts_at)
    ended = until or roll.closed_at
    meeting = session.get_one(Meeting, roll.meeting_id)
    signers = load_meeting_signers(session, meeting)
    results, checkpoints = _load_meeting_results(session, roll, until)
    results = tuple(_relate_to_meeting(session, vote_result, meeting) for vote_result in results)
    results = tuple(
        replace(result, absent_count=count_absent_units(session, roll.units, result))
        for result in add_rule_consents(session, results)
    )
    held = [vote_result.motion_id for vote_result in results if not vote_result.is_after_meeting]
    # Whoever confirms a write-up from her office need not have been in the hall.
    attended = [] if roll.is_written_up else held
    earlier_votes = _load_earlier_votes(session, meeting, roll, until)
    preparation = load_preparation(session, meeting)
    told = (*results, *earlier_votes, *(preparation.results if preparation else ()))
    prior_votes = _load_prior_votes(session, meeting, roll, until, told)
    decided = (*prior_votes, *earlier_votes, *(x for x in results if x.motion_id in held))
    has_approved_table = any(result.passed and result.table_version for result in decided)
    proposal_changes: tuple[ProposalChange, ...] = ()
    if until and meeting.kind in REVIEWS:
        proposal_changes = list_later_proposal_changes(session, meeting, until)
    proceedings = (
        read_proceedings(session, roll.meeting_id, ended)
        if ended
        else Proceedings(reopenings=list_reopenings(session, roll.meeting_id))
    )
    return Minutes(
        roll=roll,
        issuing=load_issuer(session, roll.cluster_id, day),
        chair=signers.chair,
        secretary=signers.secretary,
        results=results,
        checkpoints=checkpoints,
        proceedings=proceedings,
        number=meeting.minutes_no,
        score_changes=list_meeting_changes(session, meeting),
        table_events=list_table_events(session, meeting),
        is_chair_outgoing=signers.is_chair_outgoing,
        chair_office=signers.chair_office,
        taken_over_at=find_takeover_time(session, meeting.id),
        conclusion=meeting.conclusion,
        named=_map_named_votes(session, (*prior_votes, *earlier_votes, *results)),
        attendees=find_attendees(session, roll, attended),
        units_with_stand_in=find_units_with_stand_in(session, roll, held),
        preparation=preparation,
        tasks=_read_agreed_tasks(session, meeting),
        proposal_changes=proposal_changes,
        later_lock_at=None if has_approved_table else find_later_lock(session, meeting),
        earlier_votes=earlier_votes,
        prior_votes=prior_votes,
        write_up=find_write_up_notes(session, meeting),
    )


def _find_first_arrival(roll: Roll) -> datetime | None:
    arrivals = [stay.span.since for unit in roll.units for stay in unit.stays]
    if roll.is_written_up:  # its roll carries the time of entry
        arrivals.append(roll.starts_at)
    return min(arrivals, default=None)


def _load_prior_votes(
    session: Session, meeting: Meeting, roll: Roll, until: datetime | None, told: Sequence[Result]
) -> tuple[Result, ...]:
    """Load the remote votes from before a meeting, except those that are `told` elsewhere."""
    since = _find_first_arrival(roll) or roll.starts_at
    told_ids = {result.motion_id for result in told}
    counted = list_votes_counted_before(session, meeting, since)
    motions = [motion for motion in counted if motion.id not in told_ids]
    results = _sort_as_held(load_motion_results(session, motions) if motions else ())
    results = tuple(_relate_to_meeting(session, result, meeting) for result in results)
    return tuple(result.drop_corrections_after(until) if until else result for result in results)


def _load_earlier_votes(
    session: Session, meeting: Meeting, roll: Roll, until: datetime | None
) -> tuple[Result, ...]:
    motions = []
    if since := _find_first_arrival(roll):
        end = compute_meeting_end(meeting) if roll.closed_at or roll.is_written_up else until
        motions = list_votes_ended_at(session, meeting, since, end)
    # Neither an early closing nor an emptied roll may keep a last call out of the minutes.
    shortened = list_shortened_remote_votes(session, meeting, until)
    motions += [motion for motion in shortened if motion not in motions]
    results = load_motion_results(session, motions) if motions else ()
    return tuple(result.drop_corrections_after(until) if until else result for result in results)


def _read_agreed_tasks(session: Session, meeting: Meeting) -> str:
    if StepKind.TASKS not in meeting.held_steps:
        return ""
    return load_details(session, find_review(meeting), None).values[PaperDetail.TASKS]


def load_preparation(session: Session, conference: Meeting) -> Preparation | None:
    """Load what a conference takes up from its preparatory meeting, if there was one."""
    meeting = find_preparatory_meeting(session, conference)
    if meeting is None:
        return None
    motions = [*list_motions(session, meeting_id=meeting.id)]
    begun_at = conference.roll_opened_at or conference.starts_at
    counted = [
        motion
        for motion in (*motions, *list_remote_revotes(session, motions))
        if motion.state is MotionState.CLOSED and motion.closed_at and motion.closed_at <= begun_at
    ]
    replaced = {motion.replaces_id for motion in counted}
    standing = [motion for motion in counted if motion.id not in replaced]
    results = load_motion_results(session, standing) if standing else ()
    on_changes = {motion.id for motion in standing if "change" in motion.subject}
    last_version = max((result.table_version for result in results), default=0)
    decisions = (
        _relate_to_meeting(session, result, meeting)
        for result in results
        if result.passed and result.motion_id not in on_changes
        if result.table_version in (0, last_version)
    )
    sign = f"{MINUTES_CODE}-{session.get_one(Cluster, meeting.cluster_id).short_name}"
    return Preparation(
        held_at=meeting.starts_at,
        number=complete_number(meeting.minutes_no, sign.removesuffix("-")),
        results=_sort_as_held(decisions),
        score_changes=list_meeting_changes(session, meeting),
        table_events=list_table_events(session, meeting),
        change_votes=tuple(result for result in results if result.motion_id in on_changes),
    )


def is_only_announcing_results(session: Session, meeting_id: int) -> bool:
    """Say whether a conference takes up a preparatory meeting's decisions, with no vote itself."""
    preparation = load_preparation(session, session.get_one(Meeting, meeting_id))
    if preparation is None or not preparation.results:
        return False
    motions = list_motions(session, meeting_id=meeting_id)
    return all(motion.state is not MotionState.CLOSED for motion in motions)


def _load_meeting_results(
    session: Session, roll: Roll, until: datetime | None
) -> tuple[tuple[Result, ...], tuple[Checkpoint, ...]]:
    """Load the meeting's results, their repetitions and the record's last checkpoints.

    With `until`, nothing later is included.
    """
    motions = list_motions(session, meeting_id=roll.meeting_id)
    ended = [motion for motion in motions if motion.state in ENDED]
    ended += list_remote_revotes(session, ended)
    if roll.is_written_up and (last_moment := until or roll.closed_at):
        meeting = session.get_one(Meeting, roll.meeting_id)
        between = list_votes_before_write_up(session, meeting, last_moment)
        told = [*ended, *list_shortened_remote_votes(session, meeting, until)]
        ended += [motion for motion in between if motion not in told]
    results = _sort_as_held(load_motion_results(session, ended) if ended else ())
    entries = select_columns(RecordEntry.seq, RecordEntry.hash).filter_by(
        cluster_id=roll.cluster_id
    )
    if until is not None:
        results = tuple(
            vote_result.drop_corrections_after(until)
            for vote_result in results
            if (vote_result.closed_at or until) <= until
        )
        entries = entries.where(col(RecordEntry.at) <= until)
    last = entries.order_by(col(RecordEntry.seq).desc()).limit(1)
    return results, tuple(
        Checkpoint(year, *head)
        for year in sorted({vote_result.year for vote_result in results})
        for head in session.execute(last.filter_by(year=year))
    )
