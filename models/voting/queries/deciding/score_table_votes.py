"""Which version of a score table a vote was about, and whether the present one is approved."""

from sqlalchemy import func
from sqlmodel import Session, col, select

from models.criteria.rules.settings import BallotRules
from models.meetings.tables import REVIEWED, Meeting, MeetingKind
from models.people.tables import ConsentRequest
from models.scoring.queries.period import find_period
from models.scoring.queries.score_table.unfinished_work import count_unanswered
from models.scoring.rules.stages import Stage, TableApproval
from models.scoring.tables import (
    ExchangeKind,
    Period,
    PeriodCode,
    Reopening,
    ScoreChange,
    Sheet,
    TableVersion,
)
from models.shared import audit_verbs
from models.shared.audit import Audit
from models.shared.tables import select_columns
from models.voting.queries.conferences.programme import find_reviewed_period
from models.voting.queries.outcome.void_votes import has_asked_units
from models.voting.rules.motion import YES, MotionKind, VotingForm, build_usual_terms
from models.voting.rules.score_motion import CHANGE, read_score_motion
from models.voting.rules.tally import read_count
from models.voting.rules.usual_motions import MotionDraft
from models.voting.tables import OWN_HAND, HandDispute, Motion, MotionState, OpenVote, ReviewSession

_VERSION_VERBS = (audit_verbs.TABLE_OPENED, audit_verbs.POINTS_AGREED, audit_verbs.TABLE_REOPENED)
"""The audit verbs that began a version, for old votes that do not name theirs."""


def find_voted_period(session: Session, motion: Motion) -> Period | None:
    """Return the period whose table a motion approves; None where it is not scored here."""
    if motion.kind is not MotionKind.SCORE_TABLE:
        return None
    if "period" in motion.subject:
        return session.get_one(Period, motion.subject["period"])
    review = session.get_one(ReviewSession, motion.session_id)
    if motion.state is MotionState.DRAFT:
        return find_period_to_approve(session, review)

    # Opened without a table, or by a version that did not store the period.
    meeting = session.get(Meeting, review.meeting_id) if review.meeting_id else None
    is_mid_year = meeting is not None and meeting.kind is MeetingKind.MID_YEAR
    code = PeriodCode.MID_YEAR if is_mid_year else PeriodCode.YEAR_END
    period = find_period(session, review.cluster_id, review.year, code)
    began_later = period and motion.opened_at and period.opened_at > motion.opened_at
    return None if began_later else period


def find_period_to_approve(session: Session, agenda: ReviewSession) -> Period | None:
    """Return the period whose table a new motion of this session would approve.

    A review's meeting has its own. Elsewhere it is the year's latest review, unless that is a
    mid-year one whose result is published.
    """
    meeting = session.get(Meeting, agenda.meeting_id) if agenda.meeting_id else None
    if meeting and meeting.kind in REVIEWED:
        return find_reviewed_period(session, meeting)

    if year_end := find_period(session, agenda.cluster_id, agenda.year, PeriodCode.YEAR_END):
        return year_end
    mid_year = find_period(session, agenda.cluster_id, agenda.year, PeriodCode.MID_YEAR)
    return mid_year if mid_year and mid_year.stage is not Stage.PUBLISHED else None


def draft_table_motion(period: Period, ballot: BallotRules, source: str) -> MotionDraft:
    """Draft the approval of a period's table; its opening binds it to the version of that time."""
    return MotionDraft(
        MotionKind.SCORE_TABLE,
        VotingForm.OPEN,
        build_usual_terms(MotionKind.SCORE_TABLE, ballot, source),
        subject={"period": period.id, "version": period.version},
        is_mid_year=period.code is PeriodCode.MID_YEAR,
    )


def find_voted_version(session: Session, motion: Motion) -> int:
    """Return the version of the table on which a vote was opened; 0 if no table was open."""
    period = find_voted_period(session, motion)
    if period is None:
        return 0
    if "version" in motion.subject:
        return int(motion.subject["version"])
    sheets = session.exec(select(Sheet.id).where(Sheet.period_id == period.id))
    query = select_columns(func.count()).where(
        col(Audit.thing).in_(
            [f"period:{period.id}", *(f"sheet:{sheet_id}" for sheet_id in sheets)]
        ),
        col(Audit.verb).in_(_VERSION_VERBS),
        col(Audit.at) <= motion.opened_at,
    )
    return int(session.execute(query).scalar_one())


def is_table_changed(session: Session, motion: Motion) -> bool:
    """Tell whether a vote was on a score table that has a later version by now."""
    period = find_voted_period(session, motion)
    return period is not None and find_voted_version(session, motion) < period.version


def list_table_motions(session: Session, period: Period) -> list[Motion]:
    """List the motions on a period's table that are not void, as they were opened; drafts last."""
    motions = _list_all_table_motions(session, period)
    return [motion for motion in motions if motion.state is not MotionState.VOID]


def _list_all_table_motions(session: Session, period: Period) -> list[Motion]:
    query = (
        select(Motion)
        .join(ReviewSession, col(ReviewSession.id) == Motion.session_id)
        .where(
            Motion.cluster_id == period.cluster_id,
            Motion.kind == MotionKind.SCORE_TABLE,
            ReviewSession.year == period.year,
            col(ReviewSession.dropped_at).is_(None),
        )
        .order_by(col(Motion.opened_at).nulls_last(), col(Motion.id))
    )
    return [
        motion
        for motion in session.exec(query).all()
        if (about := find_voted_period(session, motion)) and about.id == period.id
    ]


def find_open_table_vote(session: Session, period: Period) -> int | None:
    """Find the id of an open vote on the table's present version."""
    votes = (x for x in list_table_motions(session, period) if x.state is MotionState.OPEN)
    return next((x.id for x in votes if find_voted_version(session, x) == period.version), None)


def is_about_scores(session: Session, motion: Motion, period: Period) -> bool:
    """Say whether a motion approves this period's table, or changes points in it."""
    if change := read_score_motion(motion.subject):
        return session.get_one(Sheet, change.sheet_id).period_id == period.id
    return find_voted_period(session, motion) is period


def find_open_vote_on_scores(session: Session, period: Period) -> Motion | None:
    """Find the open vote on a period's table or on one change; one is held at a time."""
    query = select(Motion).filter_by(cluster_id=period.cluster_id, state=MotionState.OPEN)
    running = session.exec(query.order_by(col(Motion.id))).all()
    return next((motion for motion in running if is_about_scores(session, motion, period)), None)


def find_approval(session: Session, period: Period) -> TableApproval:
    """Return what the units have said about a period's table; the last count decides."""
    motions = _list_all_table_motions(session, period)
    votes = [
        (find_voted_version(session, motion), motion)
        for motion in motions
        if motion.state in (MotionState.OPEN, MotionState.CLOSED)
    ]
    last = next((x for _, x in reversed(votes) if x.state is MotionState.CLOSED), None)
    if last and not read_count(last.result).passed:
        is_overruled = _was_locked_after(session, period, last)
        return TableApproval.OVERRULED if is_overruled else TableApproval.REJECTED
    passed = {
        version: read_count(motion.result).passed
        for version, motion in votes
        if motion.state is MotionState.CLOSED
    }
    if period.version and passed.get(period.version):
        return TableApproval.APPROVED

    confirmed = _list_confirmed_versions(session, period) if motions else []
    if confirmed:
        return TableApproval.CONFIRMED if period.version in confirmed else TableApproval.OUTDATED
    # A vote on an earlier version that is still open may yet pass.
    if any(version < period.version and passed.get(version, True) for version, _ in votes):
        return TableApproval.OUTDATED
    return TableApproval.NONE


def awaits_new_vote(session: Session, period: Period) -> bool:
    """Say whether a table is locked, but a vote has rejected it or approved other points."""
    return period.stage.is_fixed and find_approval(session, period).needs_vote


def _list_confirmed_versions(session: Session, period: Period) -> list[int]:
    """List the versions that a second office has let stand although no vote decided on them."""
    logged = select(Audit).filter_by(thing=f"period:{period.id}", verb=audit_verbs.SECONDED)
    requests = [
        session.get_one(ConsentRequest, entry.new["request"])
        for entry in session.exec(logged).all()
    ]
    return [
        difference["version"]
        for request in requests
        for difference in request.details.get("differences", ())
        if difference.get("is_undecided")
    ]


def is_table_approved(session: Session, period: Period) -> bool:
    """Say whether a vote has passed the table as it is now."""
    return find_approval(session, period) is TableApproval.APPROVED


def find_unsettled_vote(session: Session, period: Period) -> Motion | None:
    """Find the vote because of which the head cannot lock or publish a table alone.

    Once the units have been asked, only a passed vote or a second office takes the table further.
    A locked table whose approval `needs_vote` is not published even with a second office.
    """
    if period.stage not in (Stage.REVIEW, Stage.LOCKED):
        return None
    motions = reversed(_list_all_table_motions(session, period))
    last = next((motion for motion in motions if has_asked_units(session, motion)), None)
    if last is None:
        return None

    approval = find_approval(session, period)
    if approval is TableApproval.APPROVED:
        return None
    if last.closed_at is None:
        return last
    if period.locked_at:
        # What was decided about a locked table stands, and so does a lock after the vote.
        is_settled = approval is not TableApproval.NONE or period.locked_at > last.closed_at
        return None if is_settled else last
    return None if _was_reopened_after_passing(session, period, last) else last


def _was_reopened_after_passing(session: Session, period: Period, vote: Motion) -> bool:
    """Say whether a table under review was locked as a vote passed it.

    A second office has then confirmed its correction, whose result still needs a new vote.
    """
    if vote.state is not MotionState.CLOSED or not read_count(vote.result).passed:
        return False
    return session.get(TableVersion, (period.id, find_voted_version(session, vote))) is not None


def _was_locked_after(session: Session, period: Period, vote: Motion) -> bool:
    """Tell whether the table was locked after a vote, other than by correcting one item."""
    if period.locked_at is None or vote.closed_at is None or period.locked_at <= vote.closed_at:
        return False
    corrections = select(Reopening.id).filter_by(period_id=period.id, confirmed_at=period.locked_at)
    return session.exec(corrections.where(col(Reopening.sheet_id).is_not(None))).first() is None


def count_objections_to_approved_table(session: Session, period: Period) -> int:
    """Count the unanswered objections that keep a passed vote from locking its table."""
    waiting = count_unanswered(session, period.id, ExchangeKind.OBJECTION)
    return waiting if waiting and find_approval(session, period) is TableApproval.APPROVED else 0


def find_supporters(session: Session, period: Period) -> frozenset[int]:
    """Return the units that voted by name for the present version and have not disputed that."""
    votes = [
        motion.id
        for motion in list_table_motions(session, period)
        if motion.state is MotionState.CLOSED
        and find_voted_version(session, motion) == period.version
    ]
    if not votes:
        return frozenset()
    cast = session.exec(select(OpenVote).filter_by(motion_id=votes[-1])).all()
    disputes = select(HandDispute.unit_id).filter_by(motion_id=votes[-1], list_hash=OWN_HAND)
    in_favour = frozenset(vote.unit_id for vote in cast if YES in vote.marks)
    disputed = session.exec(disputes).all()
    return in_favour.difference(disputed)


def is_unapplied_change(session: Session, motion: Motion) -> bool:
    """Tell whether a change of points has passed, but its count could not make it."""
    if CHANGE not in motion.subject or motion.state is not MotionState.CLOSED:
        return False
    changes = session.exec(select(ScoreChange).filter_by(motion_id=motion.id))
    is_applied = any(change.version or change.new_points is not None for change in changes)
    return read_count(motion.result).passed and not is_applied


def quotes_old_points(session: Session, draft: Motion) -> bool:
    """Tell whether the item of a drafted change has been changed since, so its title is false."""
    change = read_score_motion(draft.subject)
    if change is None:
        return False
    changes = select(ScoreChange.id).filter_by(sheet_id=change.sheet_id, code=change.code)
    return bool(session.exec(changes.where(col(ScoreChange.version) > change.version)).all())
