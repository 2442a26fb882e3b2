"""Gather the data for a cluster's mid-year or annual report (*báo cáo sơ kết, tổng kết*)."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, datetime, timedelta

from sqlalchemy import ColumnElement, func
from sqlmodel import Session, col, select
from sqlmodel.sql.expression import SelectOfScalar

from models.elections.queries.election import find_elected_name
from models.elections.queries.succession import find_named_term
from models.honours.queries.honours import (
    GONE,
    HonourCard,
    ProposedHonour,
    list_proposals,
    load_year_honours,
)
from models.meetings.tables import Invitee, Meeting, MeetingKind, Presence, is_meeting_held
from models.movements.queries import (
    MovementState,
    UnitProgress,
    list_cluster_movements,
    list_unit_progress,
)
from models.people.access import Actor
from models.people.queries.members import map_unit_names
from models.people.queries.year_kind import load_year_kind
from models.people.tables import EmulationYear, Office, OfficeTerm
from models.pledges.queries.agreement import (
    AgreementState,
    build_agreement_state,
    find_current_agreement_id,
)
from models.pledges.queries.goal import GoalsState, load_review_goals
from models.pledges.rules.agreement import AgreementItem
from models.pledges.tables import Agreement
from models.practices.queries import PracticeState, list_cluster_practices
from models.reports.queries.report import ReportState, list_unit_reports
from models.scoring.queries.period_units import list_period_units, plan_review
from models.scoring.tables import PeriodCode
from models.shared.dates import compute_day_end, get_local_date
from models.shared.tables import select_columns
from models.voting.queries.deciding.voted_criteria import find_passed_changes
from models.voting.queries.outcome.signers import find_office_day
from models.voting.queries.preparing.criteria_changes import CriteriaChanges
from models.voting.tables import Motion, MotionState, ReviewSession
from models.year.queries.half_years import HalfYear


@dataclass(frozen=True, slots=True)
class Figures:
    """A year's key figures. `signed` is None if the year has no agreement."""

    units: int
    signed: int | None
    movements: int
    meetings: int
    proposals: int
    asked_to_sign: int
    """The agreement's units, which may be others than those of the review."""


@dataclass(frozen=True, slots=True)
class HeldMeeting:
    """A meeting whose day has come, and how many of the invited units were there."""

    title: str
    starts_at: datetime
    present: int
    invited: int
    is_confirmed: bool
    """Whether anybody has recorded that it took place."""


@dataclass(frozen=True, slots=True)
class OfficeHolder:
    """A unit that is head or deputy in a year."""

    office: Office
    unit_name: str
    elected_name: str
    """The name under which the unit was elected, if it has been renamed since."""
    is_elected: bool
    """False if no vote here has given it the office."""


@dataclass(frozen=True, slots=True)
class ClusterReport:
    """The data of a report on the first half of a year or on all of it."""

    half: HalfYear
    cluster_name: str
    units: tuple[ReportState, ...]
    goals: GoalsState
    """The targets, with the progress that was reported for this review."""
    movements: tuple[tuple[MovementState, tuple[UnitProgress, ...]], ...]
    meetings: tuple[HeldMeeting, ...]
    practices: tuple[PracticeState, ...]
    """The good practices that units shared in that year."""
    proposals: tuple[ProposedHonour, ...]
    figures: Figures
    before: Figures | None
    """The previous year's figures, if there is any data on it."""
    theme: str
    tasks: tuple[AgreementItem, ...]
    """The contents of next year's agreement, if it exists by the year's end."""
    honours: tuple[HonourCard, ...]
    offices: tuple[OfficeHolder, ...]
    next_offices: tuple[OfficeHolder, ...]
    """Who has been elected for the next year, or named as its head."""
    tasks_signed: int
    """How many units have signed the next year's agreement."""
    until: datetime | None
    """The cut-off: later events are left out, however late the report is written."""
    sign_by: datetime | None
    """The deadline of the next year's agreement, while units still have time to sign it."""
    next_criteria: CriteriaChanges | None
    """The next year's criteria, if the units have passed them."""
    tasks_asked: int
    """How many units are asked to sign the next year's agreement."""

    def covers(self, moment: datetime) -> bool:
        """Say whether something that happened then belongs in this report."""
        return self.until is None or moment <= self.until


def load_cluster_report(
    session: Session, me: Actor, half: HalfYear, now: datetime
) -> ClusterReport:
    """Load the report's data as of `now`. Raises NotYourCluster."""
    today = get_local_date(now)
    honours = load_year_honours(session, me, half.cluster_id, half.year, today)
    whole = half.code is PeriodCode.YEAR_END
    proposed = tuple(proposal for card in honours.honours for proposal in card.proposals if whole)
    practices = list_cluster_practices(session, half.cluster_id, today)
    year = session.get(EmulationYear, (half.cluster_id, half.year))
    until = now if whole else min(now, _find_mid_year_end(session, half))
    agreement = _read_next_agreement(session, half, now) if whole else None
    criteria = find_passed_changes(session, half.cluster_id, half.year + 1, now) if whole else None
    office_day = find_office_day(session, half.cluster_id, half.year, get_local_date(until))
    return ClusterReport(
        half=half,
        cluster_name=honours.cluster_name,
        units=list_unit_reports(session, half, today),
        goals=load_review_goals(session, me, half, until, now),
        movements=tuple(
            (movement, list_unit_progress(session, movement, today))
            for movement in reversed(_list_years_movements(session, half.cluster_id, half.year))
            if whole or movement.at <= until
        ),
        meetings=_list_held_meetings(session, half.cluster_id, half.year, until),
        practices=tuple(
            practice
            for practice in reversed(practices)
            if practice.year == half.year and practice.at <= until
        ),
        proposals=proposed,
        figures=_load_figures(session, half, now),
        before=_find_last_years_figures(session, half.cluster_id, half.year - 1, now),
        theme=(year.theme or "") if year else "",
        tasks=agreement.contents if agreement else (),
        honours=honours.honours if whole else (),
        offices=_name_holders(session, _select_terms(half, office_day), today),
        next_offices=_list_next_holders(session, half, now) if whole else (),
        tasks_signed=agreement.signed if agreement else 0,
        until=until,
        sign_by=agreement.find_open_deadline(now) if agreement else None,
        next_criteria=criteria,
        tasks_asked=len(agreement.units) if agreement else 0,
    )


def _find_mid_year_end(session: Session, half: HalfYear) -> datetime:
    """Return the end of the year's seventh month, or the time of a later mid-year conference."""
    query = select_columns(Meeting.starts_at).filter_by(
        cluster_id=half.cluster_id, year=half.year, kind=MeetingKind.MID_YEAR, cancelled_at=None
    )
    last_day = load_year_kind(session, half.cluster_id).compute_month_end(half.year, 7)
    moments: list[datetime] = [compute_day_end(last_day), *session.scalars(query)]
    return max(moments)


def _select_terms(half: HalfYear, day: date) -> SelectOfScalar[OfficeTerm]:
    return select(OfficeTerm).where(
        OfficeTerm.cluster_id == half.cluster_id,
        col(OfficeTerm.office).in_((Office.HEAD, Office.DEPUTY)),
        OfficeTerm.from_on <= day,
        OfficeTerm.to_on >= day,
    )


def _list_next_holders(session: Session, half: HalfYear, now: datetime) -> tuple[OfficeHolder, ...]:
    """Return the next year's head and deputies, as far as they were elected or named by `now`."""
    votes = select_columns(Motion.id).where(col(Motion.closed_at) <= now)
    half_way = load_year_kind(session, half.cluster_id).compute_month_end(half.year + 1, 6)
    terms = _select_terms(half, half_way + timedelta(days=1))
    is_decided: ColumnElement[bool] = col(OfficeTerm.motion_id).in_(votes)
    if named := find_named_term(session, half.cluster_id, half.year, now):
        is_decided |= col(OfficeTerm.id) == named.id
    return _name_holders(session, terms.where(is_decided), get_local_date(now))


def _name_holders(
    session: Session, query: SelectOfScalar[OfficeTerm], today: date
) -> tuple[OfficeHolder, ...]:
    terms = sorted(session.exec(query), key=lambda term: (term.office is not Office.HEAD, term.id))
    names = map_unit_names(session, [term.unit_id for term in terms], today)
    named = ((term, names[term.unit_id][0]) for term in terms)
    return tuple(
        OfficeHolder(
            term.office,
            name,
            find_elected_name(session, term, name),
            is_elected=term.motion_id is not None,
        )
        for term, name in named
    )


def _read_next_agreement(session: Session, half: HalfYear, now: datetime) -> AgreementState | None:
    """Return the next year's agreement as of `now`."""
    query = (
        select(Agreement)
        .filter_by(cluster_id=half.cluster_id, year=half.year + 1)
        .where(col(Agreement.at) <= now)
        .order_by(col(Agreement.id).desc())
    )
    row = session.exec(query).first()
    return build_agreement_state(session, row, get_local_date(now)) if row else None


def _list_years_movements(session: Session, cluster_id: int, year: int) -> list[MovementState]:
    all_movements = list_cluster_movements(session, cluster_id)
    return [
        movement for movement in all_movements if movement.year == year and not movement.withdrawn
    ]


def _load_figures(session: Session, half: HalfYear, now: datetime) -> Figures:
    cluster_id, year, _ = half
    today = get_local_date(now)
    agreement_id = find_current_agreement_id(session, cluster_id, year)
    agreement = None
    if agreement_id is not None:
        agreement = build_agreement_state(session, session.get_one(Agreement, agreement_id), today)
    proposed = list_proposals(session, cluster_id, year)
    return Figures(
        len(list_period_units(session, plan_review(*half), today)),
        agreement.signed if agreement else None,
        len(_list_years_movements(session, cluster_id, year)),
        len(_list_held_meetings(session, cluster_id, year, now)),
        sum(proposal.state is not GONE for proposal in proposed),
        asked_to_sign=len(agreement.units) if agreement else 0,
    )


def _find_last_years_figures(
    session: Session, cluster_id: int, year: int, now: datetime
) -> Figures | None:
    figures = _load_figures(session, HalfYear(cluster_id, year, PeriodCode.YEAR_END), now)
    known = figures.signed is not None or figures.movements or figures.meetings or figures.proposals
    return figures if known else None


def _list_held_meetings(
    session: Session, cluster_id: int, year: int, now: datetime
) -> tuple[HeldMeeting, ...]:
    """List the year's past meetings, the earliest first; a review's only if it counts as held."""
    there = (
        select_columns(func.count(func.distinct(Presence.unit_id)))
        .where(col(Presence.meeting_id) == Meeting.id)
        .scalar_subquery()
    )
    invited = (
        select_columns(func.count()).where(col(Invitee.meeting_id) == Meeting.id).scalar_subquery()
    )
    rows = session.execute(
        select_columns(Meeting, there, invited)
        .where(
            col(Meeting.cluster_id) == cluster_id,
            col(Meeting.year) == year,
            col(Meeting.called_at).is_not(None),
            col(Meeting.cancelled_at).is_(None),
            col(Meeting.starts_at) <= now,
        )
        .order_by(col(Meeting.starts_at))
    ).all()
    held = [meeting for meeting, _, _ in rows if is_meeting_held(meeting)]
    # Nobody is asked whether another kind of meeting took place.
    return tuple(
        HeldMeeting(meeting.title, meeting.starts_at, present, units, is_meeting_held(meeting))
        for meeting, present, units in rows
        if meeting.kind not in (MeetingKind.MID_YEAR, MeetingKind.YEAR_END)
        or (is_meeting_held(meeting) and not _is_replaced(session, meeting, held))
    )


def _is_replaced(session: Session, conference: Meeting, held: Iterable[Meeting]) -> bool:
    """Say whether a conference was left without a result, and a later one of its kind was held."""
    if conference.closed_at or conference.is_held_on_paper:
        return False
    has_successor = any(
        other.kind is conference.kind and other.starts_at > conference.starts_at for other in held
    )
    return has_successor and not _has_counted_vote(session, conference)


def _has_counted_vote(session: Session, meeting: Meeting) -> bool:
    counted = (
        select(Motion.id)
        .join(ReviewSession, col(ReviewSession.id) == Motion.session_id)
        .where(ReviewSession.meeting_id == meeting.id, Motion.state == MotionState.CLOSED)
    )
    return session.exec(counted).first() is not None
