"""Correct what a cluster was set up to begin with."""

from datetime import date, datetime, timedelta

from sqlmodel import Session, col, delete, func, select, update

from models.criteria.actions import add_version, adopt_version
from models.criteria.queries import find_current, read_table_document
from models.criteria.rules.editing.settings import move_to_year
from models.criteria.tables import SetState
from models.people import access
from models.people.access import Actor, Right
from models.people.actions.audit_log import log_action
from models.people.outbox import enqueue_daytime_letters, invalidate_screens, recheck_reminders
from models.people.queries.members import list_joined_people
from models.people.rules.beginning import Beginning, FirstStep
from models.people.tables import Cluster, EmulationYear, Mandate, Membership, OfficeTerm
from models.scoring.actions.cancelling import cancel_period
from models.scoring.tables import NOT_CANCELLED, Period
from models.shared.dates import get_local_date
from models.shared.topic_names import make_cluster_topic
from models.year.actions.calendar import lock_year
from models.year.queries.beginning import can_correct_beginning, load_beginning
from models.year.queries.calendar import load_year_calendar
from models.year.queries.review_deadlines import REVIEW_OF
from models.year.refusals import BeginningSettled, ReviewUnderWay
from models.year.tables import CalendarStep


def correct_beginning(
    session: Session, me: Actor | None, cluster_id: int, new: Beginning, now: datetime
) -> None:
    """Let a cluster begin with another year, kind of year or step.

    Who: the cluster's head, or the operator (`me` is None). When: no sheet is begun. Does: takes
    members, offices and the criteria table along; cancels unused periods, drops the calendar's
    dates and tells the units of that. Votes, papers and the record stay. Repeating it changes
    nothing. Refuses: NotForYou, NotYourCluster, BeginningSettled, ReviewUnderWay.
    """
    if me is not None:
        access.require_right(me, cluster_id, Right.RUN)
    cluster = session.get_one(
        Cluster, cluster_id, with_for_update={"key_share": True}, populate_existing=True
    )
    today = get_local_date(now)
    old = load_beginning(session, cluster_id)
    if new == old.narrow_to_day(today):
        _replace_first_year(session, cluster_id, old, new, today)
        return

    # Locked, so that no period opens and no sheet is begun after the check.
    lock_year(session, cluster_id, old.year)
    periods = select(Period.id).where(Period.cluster_id == cluster_id, NOT_CANCELLED)
    period_ids = session.exec(periods.with_for_update()).all()
    if not can_correct_beginning(session, cluster_id, today):
        raise BeginningSettled
    if _has_called_review(session, cluster_id, old.year, now) or (period_ids and me is None):
        raise ReviewUnderWay

    if me is not None:
        for period_id in period_ids:
            cancel_period(session, me, period_id, now)
    had_dates = _drop_dates(session, cluster_id)
    cluster.year_kind = new.year_kind
    _replace_first_year(session, cluster_id, old, new, today)
    _extend_founders(session, cluster_id, new.compute_span(today)[0])
    _fit_first_terms(session, cluster_id, old, new, today)
    _carry_table(session, cluster_id, old.year, new.year, now)
    session.flush()  # seats and calendars are read by plain statements

    thing = f"cluster:{cluster_id}"
    log_action(session, me, cluster_id, thing, "began-anew", now, old=old.key, new=new.key)
    if had_dates:
        _tell_members(session, me, cluster_id, now)
    invalidate_screens(session, make_cluster_topic(cluster_id), but=me.chat if me else 0)
    recheck_reminders(session, cluster_id, now)


def begin_with_review(
    session: Session, me: Actor, cluster_id: int, year: int, now: datetime
) -> None:
    """Let an unused cluster close the year before its first, once its conference is dated."""
    first = load_beginning(session, cluster_id)
    has_period = session.scalar(select(Period.id).filter_by(cluster_id=cluster_id).limit(1))
    if year < first.year and not has_period:
        earlier = Beginning(first.year_kind, year, FirstStep.REVIEW)
        correct_beginning(session, me, cluster_id, earlier, now)


def _has_called_review(session: Session, cluster_id: int, year: int, now: datetime) -> bool:
    calendar = load_year_calendar(session, cluster_id, year, now)
    conferences = (calendar.get_state(review.conference) for review in REVIEW_OF.values())
    return any(state.link and calendar.is_ahead(state.step, now) for state in conferences)


def _drop_dates(session: Session, cluster_id: int) -> bool:
    """Return the cluster's calendars to their usual dates, and say whether they had others."""
    dated = session.scalar(select(CalendarStep.code).filter_by(cluster_id=cluster_id).limit(1))
    session.execute(delete(CalendarStep).filter_by(cluster_id=cluster_id))
    years = update(EmulationYear).filter_by(cluster_id=cluster_id)
    session.execute(years.values(planned_at=None, is_tentative=False, closing_chosen_on=None))
    return dated is not None


def _replace_first_year(
    session: Session, cluster_id: int, old: Beginning, new: Beginning, today: date
) -> None:
    before = lock_year(session, cluster_id, old.year)
    first = lock_year(session, cluster_id, new.year)
    first.theme = first.theme or before.theme
    first.basis = first.basis or before.basis
    if new.step is FirstStep.REVIEW and first.closing_chosen_on is None:
        first.closing_chosen_on = today

    years = delete(EmulationYear).filter_by(cluster_id=cluster_id)
    session.execute(years.where(col(EmulationYear.year) < new.year))


def _extend_founders(session: Session, cluster_id: int, first_day: date) -> None:
    """Let the first members and their people be there from a day on. Nobody loses a past day."""
    for table in (Membership, Mandate):
        earliest = select(func.min(table.from_on)).where(table.cluster_id == cluster_id)
        founded_on = session.scalar(earliest)
        if founded_on and first_day < founded_on:
            founders = update(table).filter_by(cluster_id=cluster_id, from_on=founded_on)
            session.execute(founders.values(from_on=first_day))


def _fit_first_terms(
    session: Session, cluster_id: int, old: Beginning, new: Beginning, today: date
) -> None:
    """Give the offices of set-up the new first year, up to any term that follows them."""
    first_day, last_day = new.compute_span(today)
    terms = session.exec(select(OfficeTerm).filter_by(cluster_id=cluster_id)).all()
    founded_on = min((term.from_on for term in terms), default=None)
    for term in terms:
        if term.from_on != founded_on or term.motion_id is not None:
            continue
        eves = [
            later.from_on - timedelta(days=1)
            for later in terms
            if later.office is term.office and later.from_on > term.from_on
        ]
        term.from_on = min(term.from_on, first_day)
        if term.to_on == old.year_kind.get_last_day(old.year):
            term.to_on = min([last_day, *eves])


def _carry_table(session: Session, cluster_id: int, old: int, new: int, now: datetime) -> None:
    """Adopt the old first year's table for the new one, unless that has a table already."""
    table = find_current(session, cluster_id, old)
    if table is None or find_current(session, cluster_id, new):
        return

    carried = add_version(session, cluster_id, move_to_year(read_table_document(table), new), now)
    carried.state = SetState.DRAFT  # it has retired if the choice was corrected before
    adopt_version(session, carried, now)
    if table.state is SetState.ADOPTED and table.put_to_vote_at is None:
        table.state = SetState.RETIRED


def _tell_members(session: Session, me: Actor | None, cluster_id: int, now: datetime) -> None:
    people = set(list_joined_people(session, cluster_id, get_local_date(now)))
    if me is not None:
        people.discard(me.person_id)
    key = f"{cluster_id}:{now.isoformat()}"
    enqueue_daytime_letters(session, now, "began-anew", key, people, cluster=cluster_id)
