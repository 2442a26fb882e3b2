"""The calendar's work in one cluster, on each working day. It never appraises or publishes."""

from datetime import datetime

from sqlalchemy import func
from sqlmodel import Session, col, select

from models.autopilot.actions.opening import (
    announce_opening,
    claim_notice,
    list_openers,
    open_scoring,
)
from models.autopilot.queries.ended_reviews import is_outcome_unknown
from models.autopilot.queries.reviews import (
    Question,
    Review,
    find_unused_period,
    list_running_calendars,
    make_pause_key,
)
from models.autopilot.rules import DAYS_TO_REPLY, NOTICE
from models.autopilot.tables import CalendarNotice
from models.elections.queries.vacancy import find_acting_term
from models.people.actions.audit_log import log_action
from models.people.outbox import enqueue_daytime_letters, invalidate_screens, recheck_reminders
from models.people.queries.members import list_joined_people, list_office_people
from models.people.tables import Cluster, OpeningMode
from models.scoring.tables import REVIEWS, PeriodCode
from models.shared.dates import compute_working_day_end, count_days_between, get_local_date
from models.shared.topic_names import make_cluster_topic
from models.year.actions.calendar import lock_year, start_calendar
from models.year.queries.calendar import load_year_calendar
from models.year.queries.calendar_state import YearCalendar
from models.year.rules.steps import DateSource, YearStep


def run_calendar(session: Session, cluster_id: int, now: datetime) -> None:
    """Do what a cluster's dates call for. Any number of processes may repeat this."""
    calendars = list_running_calendars(session, cluster_id, now)
    for calendar in calendars:
        _store_expected_dates(session, calendar, now)
        for code in REVIEWS:
            review = Review(session, calendar, code, now)
            if is_outcome_unknown(session, calendar, code, now):
                _ask_once(review, Question.OUTCOME)
            if review.needs_new_date:
                _ask_once(review, Question.NEW_DATE)
            if review.is_near:
                _prepare_review(session, cluster_id, calendar.year, code, now)
        # Until last year's conference is over, its dates may move and it may elect a successor.
        if _is_closing_late(calendar, now):
            return

    # A conference that is postponed without a date may still elect a successor, too.
    if not any(calendar.awaits_date(PeriodCode.YEAR_END, now) for calendar in calendars):
        _announce_acting_head(session, cluster_id, now)


def _is_closing_late(calendar: YearCalendar, now: datetime) -> bool:
    """Say whether a past year's conference is ahead, or the head may yet say how it went."""
    conference = calendar.get_state(YearStep.YEAR_REVIEW)
    is_past_year = calendar.year < calendar.year_kind.get_year(get_local_date(now))
    is_recent = now <= compute_working_day_end(conference.at, DAYS_TO_REPLY)
    return is_past_year and is_recent and calendar.is_planned(conference.step)


def _store_expected_dates(session: Session, calendar: YearCalendar, now: datetime) -> None:
    """Store the dates of a year that nobody has dated, so that its steps are owed.

    These are last year's, which the next year inherits in turn. A year that was decided without a
    conference gets the usual ones, for its dossier and handover.
    """
    inherits = any(state.source is DateSource.LAST_YEAR for state in calendar.steps)
    is_decided = calendar.get_state(YearStep.YEAR_REVIEW).is_waived
    if (inherits or is_decided) and calendar.planned_at is None:
        start_calendar(session, calendar.cluster_id, calendar.year, now)
        invalidate_screens(session, make_cluster_topic(calendar.cluster_id))
        recheck_reminders(session, calendar.cluster_id, now)


def _prepare_review(
    session: Session, cluster_id: int, year: int, code: PeriodCode, now: datetime
) -> None:
    """Open the review's scoring, announce that, or ask for what is missing."""
    lock_year(session, cluster_id, year)
    review = Review(session, load_year_calendar(session, cluster_id, year, now), code, now)
    opening = review.opening

    if opening is None:
        _ask_next_question(review)
    elif opening.is_announced:
        if now >= opening.opens_at:
            open_scoring(review)
    elif not _pause_after_unused_period(review) and now >= opening.notice_at:
        announce_opening(review)


def _pause_after_unused_period(review: Review) -> bool:
    """Ask for consent, once, if nobody handed in last time; return whether it did."""
    session = review.session
    cluster_id = review.calendar.cluster_id
    unused = find_unused_period(session, cluster_id)
    if unused is None or not claim_notice(session, cluster_id, make_pause_key(unused), review.now):
        return False

    session.get_one(Cluster, cluster_id).opening_mode = OpeningMode.UNDECIDED
    log_action(session, None, cluster_id, f"cluster:{cluster_id}", "paused-opening", review.now)
    claim_notice(session, cluster_id, _make_question_key(review, Question.CONSENT), review.now)

    _send_question(review, Question.CONSENT)
    recheck_reminders(session, cluster_id, review.now)
    return True


def _ask_next_question(review: Review) -> None:
    """Put the first question that is new or due again, but not more than one in a week.

    That the clock cannot open the scoring is said at once: its deadline may be days away.
    """
    questions = list(review.list_questions())
    is_urgent = Question.DEADLINE in questions and review.is_too_late_to_open
    if is_urgent and _ask_once(review, Question.DEADLINE):
        return

    session = review.session
    cluster_id = review.calendar.cluster_id
    last_asked = select(func.max(CalendarNotice.at)).where(
        CalendarNotice.cluster_id == cluster_id, col(CalendarNotice.key).startswith("ask:")
    )
    asked_at = session.scalar(last_asked)
    if asked_at and 0 <= count_days_between(asked_at, review.now) < NOTICE.days:
        return

    for question in questions:
        if _ask_once(review, question) or _ask_again(review, question):
            return


def _ask_again(review: Review, question: Question) -> bool:
    """Repeat a question when scoring can wait no longer for it; return whether it did.

    Only the one for a missing date comes more than twice: without it, nobody is asked for a sheet.
    """
    needed_at = review.find_last_call(question)
    if needed_at is None or review.now < needed_at:
        return False
    occasion = get_local_date(review.now) if question is Question.CONFERENCE else "again"
    return _ask_once(review, question, suffix=f":{occasion}")


def _ask_once(review: Review, question: Question, suffix: str = "") -> bool:
    """Put a question unless it was asked before, or nobody can answer it; return whether it did."""
    if not _list_asked(review, question):
        return False
    key = _make_question_key(review, question) + suffix
    if not claim_notice(review.session, review.calendar.cluster_id, key, review.now):
        return False

    _send_question(review, question)
    return True


def _make_question_key(review: Review, question: Question) -> str:
    """Return what a question is asked once for: the cluster as such, a review, or its day."""
    calendar = review.calendar
    if question is Question.OUTCOME:
        return f"outcome:{review.code.value}:{get_local_date(review.conference.at)}"
    if question is Question.NEW_DATE:
        return f"new-date:{review.code.value}:{review.conference.undated_at:%Y-%m-%d}"

    never_scored = question is Question.TABLE and not review.has_had_table
    if never_scored or question is Question.CONSENT:
        return f"ask:{question.value}"
    return f"ask:{question.value}:{calendar.year}:{review.code.value}"


def _list_asked(review: Review, question: Question) -> set[int]:
    """Return the ids of the people who have the right to answer a question."""
    if question in (Question.CONSENT, Question.DEADLINE):
        return list_openers(review)
    year = review.calendar.year if question is not Question.TABLE else None
    return set(
        list_office_people(
            review.session, review.calendar.cluster_id, get_local_date(review.now), year=year
        )
    )


def _send_question(review: Review, question: Question) -> None:
    calendar = review.calendar
    today = get_local_date(review.now)
    enqueue_daytime_letters(
        review.session,
        review.now,
        "calendar-question",
        f"{calendar.cluster_id}:{calendar.year}:{review.code.value}:{question.value}:{today}",
        _list_asked(review, question),
        cluster=calendar.cluster_id,
        year=calendar.year,
        code=review.code.value,
        question=question.value,
    )


def _announce_acting_head(session: Session, cluster_id: int, now: datetime) -> None:
    """Tell everybody once that the head's term has ended, and that she acts on."""
    today = get_local_date(now)
    term = find_acting_term(session, cluster_id, today)
    if term is not None and claim_notice(session, cluster_id, f"acting:{term.id}", now):
        people = list_joined_people(session, cluster_id, today)
        enqueue_daytime_letters(
            session, now, "head-acts-on", str(term.id), people, cluster=cluster_id
        )
