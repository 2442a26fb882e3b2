"""What a cluster has yet to decide in a review, with or without a meeting.

A review is the scoring at mid-year or at the year's end, with the votes that conclude it. A motion
is a question that is put to the vote. A meeting's roll records which units are present. The dossier
is the set of documents with which the cluster finally proposes honours to its authority.

Nothing here checks rights.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from sqlmodel import Session, col, select

from models.elections.queries.election import OFFICE_OF, find_elected_unit
from models.elections.queries.succession import find_named_deputy, find_named_term
from models.honours.queries.honour_list import list_honour_motions
from models.honours.queries.honour_plan import Stand, load_plan
from models.honours.queries.honours import list_proposals, map_years_votes
from models.meetings.rules import compute_roll_call_end
from models.meetings.tables import REVIEWED, Meeting
from models.people.tables import Cluster, Office, OfficeTerm
from models.scoring.queries.period import find_period
from models.scoring.queries.progress_board import list_sheets
from models.scoring.rules.stages import Stage, TableApproval
from models.scoring.tables import REVIEWS, Period, PeriodCode, Sheet, SheetState
from models.shared.dates import get_local_date
from models.voting.queries.conferences.programme import find_review, list_motions
from models.voting.queries.deciding.score_table_votes import (
    find_approval,
    find_voted_period,
    is_about_scores,
)
from models.voting.queries.motion import has_roll
from models.voting.queries.preparing.agenda import find_running_meeting
from models.voting.refusals import NotClosed
from models.voting.rules.conference import StepKind, classify_motion
from models.voting.rules.motion import MotionKind
from models.voting.rules.score_motion import CHANGE, read_score_motion
from models.voting.tables import Motion, MotionState, ReviewSession
from models.year.queries.calendar_rows import YearRecords, load_records
from models.year.queries.conferences import is_conference_held
from models.year.queries.current_review import list_nearby_years
from models.year.queries.half_years import HalfYear, find_dossier_sent_day
from models.year.queries.review_deadlines import REVIEW_OF


class Decision(StrEnum):
    """A matter on which a review votes, in the usual order."""

    TABLE = "table"
    POINTS = "points"
    """A change of one unit's points, which can be moved until the table is decided."""
    HONOURS = "honours"
    ELECTION = "election"


@dataclass(frozen=True, slots=True)
class ReviewState:
    """A mid-year or year-end review. Its rows are valid within the transaction only."""

    cluster: Cluster
    year: int
    code: PeriodCode
    period: Period | None
    """None if the units were not scored here."""
    meeting: Meeting | None
    """The meeting at which it is being decided; None while the units vote remotely."""
    known_approval: TableApproval | None = None
    """The result of `find_approval`, from a caller that has read it and changes nothing."""

    @property
    def key(self) -> HalfYear:
        """What identifies the review: the cluster's id, the year, and which half of it."""
        return HalfYear(self.cluster.id, self.year, self.code)


def load_review(session: Session, key: HalfYear, now: datetime) -> ReviewState:
    """Read a review, with its meeting if that is being held."""
    return _build_review(session, key, find_running_meeting(session, key.cluster_id, now))


def _build_review(session: Session, key: HalfYear, running: Meeting | None) -> ReviewState:
    is_own = running is not None and running.kind in REVIEWED and find_review(running) == key
    return ReviewState(
        cluster=session.get_one(Cluster, key.cluster_id),
        year=key.year,
        code=key.code,
        period=find_period(session, *key),
        meeting=running if is_own else None,
    )


def load_period_review(session: Session, period: Period, now: datetime) -> ReviewState:
    """Read the review to which a period belongs."""
    return load_review(session, HalfYear(period.cluster_id, period.year, period.code), now)


def find_review_to_decide(session: Session, cluster_id: int, now: datetime) -> ReviewState | None:
    """Load a cluster's records, and return the review whose decisions are at hand."""
    today = get_local_date(now)
    records = load_records(session, [cluster_id], list_nearby_years(today), today)
    return pick_review_to_decide(session, records, cluster_id, now)


def pick_review_to_decide(
    session: Session, records: YearRecords, cluster_id: int, now: datetime
) -> ReviewState | None:
    """Find the review of the running meeting, or else the last that has sheets or an invitation.

    What it has left undecided can still be voted on after its conference.
    """
    running = find_running_meeting(session, cluster_id, now)
    if running and running.kind in REVIEWED:
        return _build_review(session, find_review(running), running)

    begun = [key for key in _list_begun_reviews(records) if key.cluster_id == cluster_id]
    if not begun:
        return None
    latest = max(begun, key=lambda key: (key.year, REVIEWS.index(key.code)))
    return _build_review(session, latest, running)


def _list_begun_reviews(records: YearRecords) -> list[HalfYear]:
    scored = [row for row in records.periods if row.period in REVIEWS]
    called = [row for row in records.meetings if row.kind in REVIEWED]
    return [
        *(HalfYear(row.cluster_id, row.year, row.period) for row in scored),
        *(HalfYear(row.cluster_id, row.year, REVIEWED[row.kind]) for row in called),
    ]


def _list_called_meetings(session: Session, cluster_id: int) -> Sequence[Meeting]:
    query = select(Meeting).filter_by(cluster_id=cluster_id, cancelled_at=None)
    query = query.where(col(Meeting.kind).in_(REVIEWED), col(Meeting.called_at).is_not(None))
    return session.exec(query.order_by(col(Meeting.starts_at))).all()


def list_review_meetings(session: Session, review: ReviewState) -> list[Meeting]:
    """List the meeting that is deciding a review; without one, all that were called for it."""
    if review.meeting:
        return [review.meeting]
    called = _list_called_meetings(session, review.cluster.id)
    return [meeting for meeting in called if find_review(meeting) == review.key]


def find_meeting_without_roll(
    session: Session, review: ReviewState, now: datetime
) -> Meeting | None:
    """Find a meeting of the review that is called for today, and whose roll is yet to be called."""
    meetings = list_review_meetings(session, review)
    return next((meeting for meeting in meetings if _awaits_roll(meeting, now)), None)


def _awaits_roll(meeting: Meeting, now: datetime) -> bool:
    has_day_come = get_local_date(meeting.starts_at) <= get_local_date(now)
    is_today = has_day_come and now < compute_roll_call_end(meeting.starts_at, meeting.ends_at)
    return is_today and not (has_roll(meeting) or meeting.closed_at)


def has_ended_without_sheets(session: Session, review: ReviewState, now: datetime) -> bool:
    """Say whether a review's conference has been held, and no unit has submitted a sheet here."""
    sheets = list_sheets(session, review.period) if review.period else ()
    if review.meeting or any(sheet.state != SheetState.DRAFT for sheet in sheets):
        return False

    records = load_records(session, [review.cluster.id], [review.year], get_local_date(now))
    own = records.narrow(review.cluster.id, review.year)
    return is_conference_held(own, REVIEW_OF[review.code].conference)


# -- what is due ----------------------------------------------------------------------------------


def has_due_decisions(session: Session, cluster_id: int, now: datetime) -> bool:
    """Say whether the cluster is in a review that has something to decide."""
    review = find_review_to_decide(session, cluster_id, now)
    return review is not None and bool(list_open_decisions(session, review))


def list_open_decisions(session: Session, review: ReviewState) -> list[Decision]:
    """List what can still be put to the vote: whatever is due, and further honours."""
    return [decision for decision in Decision if is_decision_open(session, review, decision)]


def is_decision_open(session: Session, review: ReviewState, decision: Decision) -> bool:
    """Say whether a matter can still be put to the vote."""
    if decision is Decision.HONOURS and _takes_further_honours(session, review):
        return True
    return is_decision_due(session, review, decision)


def _takes_further_honours(session: Session, review: ReviewState) -> bool:
    if review.code is not PeriodCode.YEAR_END or review.period is None:
        return False
    return review.period.stage is not Stage.PUBLISHED and not _is_dossier_sent(session, review)


def find_next_decision(session: Session, review: ReviewState) -> Decision | None:
    """Find the first matter that is undecided, without reading the later ones."""
    due = (decision for decision in Decision if is_decision_due(session, review, decision))
    return next(due, None)


def is_decision_due(session: Session, review: ReviewState, decision: Decision) -> bool:
    """Say whether a review has this matter, and has not decided it yet."""
    if review.code not in REVIEWS:
        return False
    if decision in (Decision.TABLE, Decision.POINTS):
        return _is_table_due(session, review)
    if review.code is not PeriodCode.YEAR_END:
        return False
    if decision is Decision.HONOURS:
        return _are_honours_due(session, review)
    return bool(list_vacant_offices(session, review))


def _is_table_due(session: Session, review: ReviewState) -> bool:
    period = review.period
    if period is None or period.is_unreviewed:
        return False
    if not period.stage.is_fixed:
        return True

    approval = review.known_approval or find_approval(session, period)
    if approval is TableApproval.APPROVED:
        return False
    if approval.needs_vote and review.meeting is None:
        return True
    meetings = list_review_meetings(session, review)
    if any(StepKind.APPROVAL in meeting.skipped_steps for meeting in meetings):
        return False

    # A meeting also approves a table that has become final without a vote.
    is_final = period.stage is Stage.PUBLISHED or approval.is_by_second_office
    return review.meeting is not None or not (is_final or _is_dossier_sent(session, review))


def _are_honours_due(session: Session, review: ReviewState) -> bool:
    if review.period is None or _is_dossier_sent(session, review):
        return False
    cluster_id = review.cluster.id
    proposals = list_proposals(session, cluster_id, review.year)
    if not (proposals or map_years_votes(session, cluster_id, review.year)):
        return True

    # A closed meeting that has taken up the honours has also decided whom to leave out.
    motions = list_honour_motions(session, cluster_id, review.year)
    begun_at = min([*(row.at for row in proposals), *(x.closed_at for x in motions if x.closed_at)])
    meetings = list_review_meetings(session, review)
    is_over = any(meeting.closed_at and begun_at <= meeting.closed_at for meeting in meetings)
    plan = load_plan(
        session,
        cluster_id,
        review.year,
        suggests=not is_over,
        asks_level=True,
        meeting=review.meeting,
    )
    return plan is None or not plan.is_settled or bool(plan.select(Stand.VOTING))


def _is_dossier_sent(session: Session, review: ReviewState) -> bool:
    """Say whether the dossier has ended a year-end review. A later meeting still decides."""
    if review.meeting or review.code is not PeriodCode.YEAR_END:
        return False
    return find_dossier_sent_day(session, review.cluster.id, review.year) is not None


def list_vacant_offices(session: Session, review: ReviewState) -> list[MotionKind]:
    """List the elections that next year's offices still need, the head's first.

    A meeting also elects to an office that already has a term, unless the head has named her
    successor. Once the dossier is sent, a cluster may go without a new deputy.
    """
    filled = find_filled_offices(session, review.cluster.id, review.year)
    unelected = [kind for kind in OFFICE_OF if kind not in filled]
    if review.meeting or not unelected:
        return unelected

    settled = set(map_next_holders(session, review))
    if _is_dossier_sent(session, review):
        settled.add(Office.DEPUTY)
    return [kind for kind in unelected if OFFICE_OF[kind] not in settled]


def find_filled_offices(session: Session, cluster_id: int, year: int) -> set[MotionKind]:
    """Return the elections that a vote of the year, or the naming of a successor, has settled."""
    filled = set(map_won_elections(session, cluster_id, year))
    if MotionKind.HEAD not in filled and find_named_term(session, cluster_id, year):
        filled.add(MotionKind.HEAD)
        if find_named_deputy(session, cluster_id, year):
            filled.add(MotionKind.DEPUTY)
    return filled


def map_next_holders(session: Session, review: ReviewState) -> dict[Office, int]:
    """Map each office that has a term for the year after a review to the id of its unit."""
    # This year's terms may run on for some weeks, but not into next year's second half.
    midyear = review.cluster.year_kind.compute_month_end(review.year + 1, 6)
    terms = select(OfficeTerm).filter_by(cluster_id=review.cluster.id)
    terms = terms.where(OfficeTerm.to_on > midyear).order_by(col(OfficeTerm.to_on).desc())
    return {term.office: term.unit_id for term in session.exec(terms)}


def map_won_elections(session: Session, cluster_id: int, year: int) -> dict[MotionKind, Motion]:
    """Map each office that a vote of the year has filled to the last such vote, the head first."""
    motions = list_motions(session, cluster_id=cluster_id, year=year)
    won = {motion.kind: motion for motion in motions if _has_winner(motion)}
    return {kind: won[kind] for kind in OFFICE_OF if kind in won}


def _has_winner(motion: Motion) -> bool:
    try:
        return motion.state is MotionState.CLOSED and bool(find_elected_unit(motion))
    except NotClosed:
        return False


def classify_decision(motion: Motion) -> Decision | None:
    """Return the matter that a motion decides; None for any other question."""
    if CHANGE in motion.subject:
        return Decision.POINTS
    step = classify_motion(motion.kind, motion.subject)
    return Decision(step) if step.value in list(Decision) else None


def find_review_of_vote(session: Session, motion: Motion, now: datetime) -> ReviewState | None:
    """Find the review on whose scores, honours or offices a motion is."""
    if classify_decision(motion) is None:
        return None

    period = find_voted_period(session, motion)
    if change := read_score_motion(motion.subject):
        period = session.get_one(Period, session.get_one(Sheet, change.sheet_id).period_id)
    year = session.get_one(ReviewSession, motion.session_id).year
    code = period.code if period else PeriodCode.YEAR_END
    return load_review(session, HalfYear(motion.cluster_id, year, code), now)


def find_roll_before_vote(session: Session, motion: Motion, now: datetime) -> Meeting | None:
    """Find today's meeting that would decide a motion's matter, if its roll is yet to be called."""
    if classify_motion(motion.kind, motion.subject) is StepKind.CRITERIA:
        return _find_own_meeting_without_roll(session, motion, now)

    review = find_review_of_vote(session, motion, now)
    return find_meeting_without_roll(session, review, now) if review else None


def _find_own_meeting_without_roll(
    session: Session, motion: Motion, now: datetime
) -> Meeting | None:
    """Find the review's meeting on whose agenda a motion stands, if it awaits its roll."""
    meeting_id = session.get_one(ReviewSession, motion.session_id).meeting_id
    called = _list_called_meetings(session, motion.cluster_id) if meeting_id else ()
    own = next((meeting for meeting in called if meeting.id == meeting_id), None)
    return own if own and _awaits_roll(own, now) else None


def is_motion_on(session: Session, motion: Motion, review: ReviewState, decision: Decision) -> bool:
    """Say whether a motion of the review's year is about this matter.

    The table and a unit's points count as one matter.
    """
    if decision in (Decision.TABLE, Decision.POINTS):
        return review.period is not None and is_about_scores(session, motion, review.period)
    return review.code is PeriodCode.YEAR_END and classify_decision(motion) is decision
