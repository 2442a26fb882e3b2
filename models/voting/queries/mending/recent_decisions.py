"""What was lately decided in a cluster and can still be mended."""

from dataclasses import dataclass
from datetime import datetime, timedelta

from sqlmodel import Session, col, select

from models.announcements.tables import Announcement
from models.criteria.queries import find_current, find_newest_version
from models.criteria.tables import CriteriaSet
from models.dossier.queries.dossier import list_sent_dossiers
from models.dossier.tables import Dossier
from models.meetings.tables import Meeting, can_reopen
from models.people.queries.unit_changes import list_changes
from models.people.tables import UnitChange
from models.scoring.queries.progress_board import find_latest_period
from models.scoring.tables import Period, ProxySheet, Sheet
from models.voting.queries.mending.corrections import can_vote_again
from models.voting.queries.units.membership import is_built_on
from models.voting.queries.write_up import find_correctable_source
from models.voting.tables import Motion, MotionState

RECENT = timedelta(days=60)
"""The age up to which a counted vote, a change of units or an announcement is listed."""
VOTES_AT_MOST = 40


@dataclass(frozen=True, slots=True)
class Decisions:
    """The decisions of a cluster that have a repair today."""

    period: Period | None
    sheets: tuple[Sheet, ...]
    """Those of the period."""
    entered: tuple[ProxySheet, ...]
    """The sheets that were entered for a unit, until the score table is agreed."""
    votes: tuple[Motion, ...]
    """Open votes, and counted ones that can be held again."""
    meetings: tuple[Meeting, ...]
    """Called meetings that lie ahead, and closed ones that can be reopened."""
    unit_change: UnitChange | None
    announcement: Announcement | None
    dossier: Dossier | None
    next_criteria: CriteriaSet | None
    """The newest version of next year's table, if one was lately adopted and has no period yet."""


def load_decisions(session: Session, cluster_id: int, year: int, now: datetime) -> Decisions:
    """Load what can be mended; `year` is the one under review. The caller checks the right."""
    period = find_latest_period(session, cluster_id)
    since = now - RECENT
    sheets = tuple(session.exec(select(Sheet).filter_by(period_id=period.id))) if period else ()
    changeable = [sheet.id for sheet in sheets if period and not period.stage.is_fixed]
    entered = select(ProxySheet).where(col(ProxySheet.sheet_id).in_(changeable))
    announcements = (
        select(Announcement)
        .filter_by(cluster_id=cluster_id, withdrawn_at=None)
        .where(Announcement.at > since)
        .order_by(col(Announcement.id).desc())
    )
    change = next(iter(list_changes(session, cluster_id)), None)
    unit_change = (
        change if change and change.at > since and not is_built_on(session, change) else None
    )
    next_criteria = (
        None
        if period and period.year > year
        else _find_adopted_criteria(session, cluster_id, year + 1, since)
    )
    return Decisions(
        period=period,
        sheets=sheets,
        entered=tuple(session.exec(entered.order_by(col(ProxySheet.sheet_id)))),
        votes=_list_votes(session, cluster_id, since),
        meetings=_list_meetings(session, cluster_id, now),
        unit_change=unit_change,
        announcement=session.exec(announcements.limit(1)).first(),
        dossier=next(iter(list_sent_dossiers(session, cluster_id, (year, year - 1))), None),
        next_criteria=next_criteria,
    )


def _find_adopted_criteria(
    session: Session, cluster_id: int, year: int, since: datetime
) -> CriteriaSet | None:
    adopted = find_current(session, cluster_id, year)
    is_recent = adopted and (adopted.adopted_at or since) > since
    return find_newest_version(session, cluster_id, year) if is_recent else None


def _list_votes(session: Session, cluster_id: int, since: datetime) -> tuple[Motion, ...]:
    is_open = col(Motion.state) == MotionState.OPEN
    query = (
        select(Motion)
        .where(Motion.cluster_id == cluster_id, is_open | (col(Motion.closed_at) > since))
        .order_by(col(Motion.id).desc())
        .limit(VOTES_AT_MOST)
    )
    motions = session.exec(query).all()[::-1]
    repeated = {motion.replaces_id for motion in motions if motion.state is MotionState.OPEN}
    # What a write-up has entered is corrected by telling it again.
    by_session = {motion.session_id: motion for motion in motions}
    told = {key for key, motion in by_session.items() if find_correctable_source(session, motion)}
    return tuple(
        motion
        for motion in motions
        if motion.session_id not in told
        if motion.state is MotionState.OPEN
        or (motion.id not in repeated and can_vote_again(session, motion))
    )


def _list_meetings(session: Session, cluster_id: int, now: datetime) -> tuple[Meeting, ...]:
    query = select(Meeting).filter_by(cluster_id=cluster_id, cancelled_at=None)
    return tuple(
        meeting
        for meeting in session.exec(query.order_by(col(Meeting.id)))
        if can_reopen(meeting, now)
        or (meeting.called_at and not meeting.closed_at and meeting.starts_at > now)
    )
