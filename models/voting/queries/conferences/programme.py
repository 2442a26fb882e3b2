"""The programme of a meeting: which steps it has, and the numbers of its steps and votes.

A step keeps its number when the chair takes it out of turn, as on a printed programme. A vote is
numbered within its step (3.1, 3.2) and keeps that number from its opening on.
"""

from collections.abc import Iterable, Sequence
from datetime import datetime
from functools import cache
from itertools import count

from sqlalchemy import bindparam
from sqlmodel import Session, col, select
from sqlmodel.sql.expression import SelectOfScalar

from models.dossier.queries.paper_details import load_details
from models.dossier.rules.paper_details import REPORT_TEXTS
from models.meetings.tables import REVIEWED, Meeting, MeetingKind
from models.scoring.queries.period import find_period
from models.scoring.tables import Period
from models.shared.dates import compute_day_end, get_local_date
from models.voting.queries.motion import find_repetition
from models.voting.rules.conference import SPOKEN_STEPS, StepKind, classify_motion, order_steps
from models.voting.tables import Motion, MotionState, ReviewSession
from models.year.queries.half_years import HalfYear

_SCORED = {StepKind.TABLE, StepKind.HONOURS}
"""Steps that need a period that was scored here, and is not settled by its self-scores."""
_USUAL_STEPS = {
    MeetingKind.SIGNING: {StepKind.AGREEMENT},
    MeetingKind.MID_YEAR: {StepKind.TABLE},
    MeetingKind.PREPARATORY: {*_SCORED, StepKind.ELECTION, StepKind.CRITERIA},
    MeetingKind.YEAR_END: {*_SCORED, StepKind.ELECTION, StepKind.AGREEMENT},
    MeetingKind.THEMATIC: set(),
}


def find_reviewed_period(session: Session, meeting: Meeting) -> Period | None:
    """Return the period that a meeting reviews, if it was scored here."""
    code = REVIEWED.get(meeting.kind)
    return find_period(session, meeting.cluster_id, meeting.year, code) if code else None


def find_review(meeting: Meeting) -> HalfYear:
    """Return the review that a mid-year, preparatory or year-end meeting belongs to."""
    return HalfYear(meeting.cluster_id, meeting.year, REVIEWED[meeting.kind])


def find_preparatory_meeting(session: Session, meeting: Meeting) -> Meeting | None:
    """Return the last preparatory meeting that was held before a year-end conference."""
    if meeting.kind is not MeetingKind.YEAR_END:
        return None
    query = (
        select(Meeting)
        .filter_by(cluster_id=meeting.cluster_id, year=meeting.year, kind=MeetingKind.PREPARATORY)
        .where(col(Meeting.cancelled_at).is_(None), col(Meeting.roll_opened_at) < meeting.starts_at)
    )
    return session.exec(query.order_by(col(Meeting.starts_at).desc())).first()


def list_spoken_steps(session: Session, meeting: Meeting) -> set[StepKind]:
    """Return a meeting's steps without a vote; of a closed one, those that it came to.

    A conference that decides everything in one sitting hears the report if that was written here.
    """
    steps = {kind for kind in SPOKEN_STEPS if kind in (*meeting.held_steps, *meeting.skipped_steps)}
    if meeting.closed_at or meeting.kind not in (MeetingKind.MID_YEAR, MeetingKind.YEAR_END):
        return steps
    with_report = steps | {StepKind.REPORT, StepKind.DISCUSSION}
    if meeting.kind is MeetingKind.MID_YEAR:
        return with_report | {StepKind.TASKS}
    if find_preparatory_meeting(session, meeting):
        return with_report | {StepKind.DECISIONS}
    texts = load_details(session, find_review(meeting), None).values
    return with_report if any(texts[part] for part in REPORT_TEXTS) else steps


def find_report_cutoff(session: Session, meeting_id: int) -> datetime | None:
    """Return the end of a meeting's day, if the cluster's report was presented there."""
    meeting = session.get_one(Meeting, meeting_id)
    is_presented = StepKind.REPORT in meeting.held_steps
    return compute_day_end(get_local_date(meeting.starts_at)) if is_presented else None


def list_motions(session: Session, **of_sessions: int | None) -> Sequence[Motion]:
    """List the motions of the sessions with these column values, except sessions given up."""
    given = {name: value for name, value in of_sessions.items() if value is not None}
    empty = tuple(name for name in of_sessions if name not in given)
    return session.scalars(_select_motions(tuple(given), empty), given).all()


@cache
def _select_motions(given: tuple[str, ...], empty: tuple[str, ...]) -> SelectOfScalar[Motion]:
    values: dict[str, object] = {name: bindparam(name) for name in given}
    values |= dict.fromkeys(empty)
    sessions = select(ReviewSession.id).filter_by(dropped_at=None, **values)
    query = select(Motion).where(col(Motion.session_id).in_(sessions))
    return query.order_by(col(Motion.session_id), col(Motion.place))


def group_by_step(
    meeting: Meeting,
    period: Period | None,
    motions: Iterable[Motion],
    spoken: Iterable[StepKind],
) -> dict[StepKind, list[Motion]]:
    """Map a meeting's steps, in the order of their numbers, to their motions."""
    usual = _USUAL_STEPS[meeting.kind] - (set() if period and not period.is_unreviewed else _SCORED)
    groups: dict[StepKind, list[Motion]] = {}
    for motion in motions:
        kind = classify_motion(motion.kind, motion.subject)
        is_of_other_year = motion.subject.get("criteria") not in (None, meeting.year + 1)
        groups.setdefault(
            kind if kind in usual and not is_of_other_year else StepKind.OTHER, []
        ).append(motion)
    return {kind: groups.get(kind, []) for kind in order_steps({*usual, *groups, *spoken}, ())}


def number_votes(
    session: Session, session_id: int, opening: Sequence[Motion] = ()
) -> dict[int, str]:
    """Map the motions of a session's meeting to their numbers; empty without a meeting.

    Drafts get the next free numbers of their step, first those that are `opening` now. A further
    round or a repetition keeps the number of its question.
    """
    meeting_id = session.get_one(ReviewSession, session_id).meeting_id
    if meeting_id is None:
        return {}
    meeting = session.get_one(Meeting, meeting_id)
    motions = list_motions(session, meeting_id=meeting_id)
    numbers = {motion.id: motion.programme_no for motion in motions if motion.opening}
    earlier = {motion.id: motion.follows_id for motion in motions if motion.follows_id}
    for motion in motions:
        if motion.state is MotionState.VOID and (again := find_repetition(motions, motion)):
            earlier[again.id] = motion.id
    period = find_reviewed_period(session, meeting)
    steps = group_by_step(meeting, period, motions, list_spoken_steps(session, meeting))
    for step_number, step_motions in enumerate(steps.values(), 1):
        candidates = (f"{step_number}.{index}" for index in count(1))
        free = (number for number in candidates if number not in numbers.values())
        drafts = [motion for motion in step_motions if not motion.opening]
        for draft in sorted(drafts, key=lambda draft: draft not in opening):
            numbers[draft.id] = numbers.get(earlier.get(draft.id, 0)) or next(free)
    return numbers
