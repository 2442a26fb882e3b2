"""Announce, postpone and open a review's self-scoring."""

from datetime import datetime

from sqlmodel import Session

from models.autopilot.queries.criteria import find_standing_table
from models.autopilot.queries.reviews import Review, find_last_late_days
from models.autopilot.rules import propose_postponement
from models.autopilot.tables import CalendarNotice
from models.criteria.actions import add_version, adopt_version
from models.criteria.queries import find_newest_version, read_table_document
from models.criteria.rules.editing.settings import move_to_year
from models.people import access
from models.people.access import Actor, Right
from models.people.outbox import enqueue_daytime_letters
from models.people.queries.members import list_office_people
from models.people.tables import Office
from models.scoring.actions.period import create_period
from models.scoring.refusals import PeriodExists
from models.scoring.tables import PeriodCode
from models.shared.dates import get_local_date
from models.shared.refusals import StaleCard
from models.shared.tables import insert_new
from models.year.actions.calendar import invalidate_year_screens, lock_year, log_year_change
from models.year.queries.calendar import load_year_calendar
from models.year.tables import CalendarStep


def claim_notice(session: Session, cluster_id: int, key: str, now: datetime) -> bool:
    """Note that a cluster is being told something; return False if it was told before."""
    return insert_new(session, CalendarNotice, cluster_id=cluster_id, key=key, at=now)


def list_openers(review: Review) -> set[int]:
    """Return the ids of the head's and the deputy's people."""
    calendar = review.calendar
    today = get_local_date(review.now)
    heads = list_office_people(review.session, calendar.cluster_id, today, year=calendar.year)
    deputies = list_office_people(review.session, calendar.cluster_id, today, Office.DEPUTY)
    return {*heads, *deputies}


def announce_opening(review: Review, me: Actor | None = None) -> None:
    """Tell the head and the deputy once when scoring will open, except whoever has just set it."""
    cluster_id = review.calendar.cluster_id
    opening = review.opening
    if opening is None or not claim_notice(
        review.session, cluster_id, opening.notice_key, review.now
    ):
        return

    people = list_openers(review)
    if me is not None:
        people.discard(me.person_id)
    enqueue_daytime_letters(
        review.session,
        review.now,
        "opening-planned",
        f"{cluster_id}:{opening.notice_key}",
        people,
        cluster=cluster_id,
        year=review.calendar.year,
        code=review.code.value,
        notice=opening.notice_key,
    )


def postpone_opening(
    session: Session,
    me: Actor,
    cluster_id: int,
    year: int,
    code: PeriodCode,
    at: datetime,
    now: datetime,
) -> None:
    """Let self-scoring open on the later day that was offered. Its deadline stays.

    Who: the head or deputy. Does: tells the other one. A second time changes nothing. Refuses:
    NotForYou, NotYourCluster, PeriodExists; StaleCard if the plan has changed since the offer.
    """
    access.require_right(me, cluster_id, Right.OPEN_SCORING, year)
    lock_year(session, cluster_id, year)
    review = Review(session, load_year_calendar(session, cluster_id, year, now), code, now)
    if review.sheets.link:
        raise PeriodExists
    opening = review.opening
    if opening is not None and opening.opens_at >= at:
        return
    if opening is None or at != propose_postponement(opening.opens_at, opening.due_at):
        raise StaleCard

    session.merge(
        CalendarStep(
            cluster_id=cluster_id,
            year=year,
            code=review.postponement_code,
            at=at,
            by=me.person_id,
            set_at=now,
        )
    )
    session.flush()  # the opening is worked out again
    log_year_change(
        session,
        me,
        (cluster_id, year),
        "postponed-opening",
        now,
        part=code.value,
        new=at.isoformat(),
    )

    postponed = Review(session, review.calendar, code, now)
    announce_opening(postponed, me)
    invalidate_year_screens(session, me, cluster_id)


def keep_last_table(session: Session, cluster_id: int, year: int, now: datetime) -> None:
    """Adopt the last table again for a year that has none, unless a vote stands in the way.

    This waits until a period opens, so that the units can decide on other criteria until then.
    """
    lock_year(session, cluster_id, year)
    table = find_standing_table(session, cluster_id, year)
    if table is None or table.year == year:
        return

    draft = find_newest_version(session, cluster_id, year)
    kept = add_version(session, cluster_id, move_to_year(read_table_document(table), year), now)
    adopt_version(session, kept, now)
    if draft is not None and draft.version < kept.version and draft.put_to_vote_at is None:
        draft.version = kept.version + 1  # only a later version can still be adopted
    session.flush()  # the period looks its table up


def open_scoring(review: Review) -> None:
    """Open a review's self-scoring, with as many of the last period's late days as fit."""
    session = review.session
    calendar = review.calendar
    due_at = review.sheets.at
    grace_days = review.fit_grace_days(find_last_late_days(session, calendar.cluster_id))

    keep_last_table(session, calendar.cluster_id, calendar.year, review.now)
    create_period(
        session,
        None,
        calendar.cluster_id,
        calendar.year,
        review.code,
        due_at,
        grace_days,
        review.now,
    )
