"""Find the date that people mean by the name of a review, such as “tổng kết”."""

from dataclasses import dataclass
from datetime import datetime, timedelta

from sqlmodel import Session

from models.people.queries.year_kind import load_year_kind
from models.shared.dates import get_local_date
from models.year.queries.calendar import load_year_calendar
from models.year.queries.conferences import CONFERENCE_OF
from models.year.queries.current_review import WAITS_FOR_HEAD
from models.year.queries.open_conferences import YearConference
from models.year.queries.working_years import find_working_year
from models.year.rules.steps import DateSource, YearStep


@dataclass(frozen=True, slots=True)
class ReviewDate:
    """When a year's conference begins, or its sheets are due."""

    year: int
    at: datetime
    is_expected: bool
    """Nobody has chosen the date for that year."""
    is_called_off: bool


def find_meeting_step(kind: str) -> YearStep | None:
    """Return the step of the calendar that a kind of meeting is; None if it is none."""
    return next((step for step, other in CONFERENCE_OF.items() if other == kind), None)


def load_review_date(
    session: Session, cluster_id: int, year: int, step: YearStep, now: datetime
) -> ReviewDate:
    """Load a step's date from the year's calendar."""
    calendar = load_year_calendar(session, cluster_id, year, now)
    state = calendar.get_conference(step)
    at = state.starts_at if step in CONFERENCE_OF else state.at
    return ReviewDate(
        year, at, is_expected=not calendar.is_dated(state), is_called_off=state.is_called_off
    )


def find_coming_review(
    session: Session, cluster_id: int, step: YearStep, now: datetime, days_back: int = 0
) -> ReviewDate:
    """Return the first date of a step that lies ahead, or at most `days_back` days behind."""
    today = get_local_date(now)
    this_year = load_year_kind(session, cluster_id).get_year(today)
    working_year = find_working_year(session, cluster_id, today)
    for year in (this_year - 1, this_year):
        review = load_review_date(session, cluster_id, year, step, now)
        # The calendar also has usual dates for a year that the cluster never worked on.
        is_real = year >= working_year or review.is_called_off or not review.is_expected
        if is_real and get_local_date(review.at) >= today - timedelta(days=days_back):
            return review
    return load_review_date(session, cluster_id, this_year + 1, step, now)


def find_review_to_move(
    session: Session, cluster_id: int, step: YearStep, now: datetime
) -> ReviewDate:
    """Return the date that an order to move means: one that has lately passed, or else the next."""
    return find_coming_review(session, cluster_id, step, now, WAITS_FOR_HEAD.days)


def find_dated_conference(session: Session, cluster_id: int, now: datetime) -> ReviewDate | None:
    """Return the date that an order to move “the conference” means: the nearest that was chosen."""
    steps = (step for step in CONFERENCE_OF if step is not YearStep.PREPARATORY)
    planned = (find_review_to_move(session, cluster_id, step, now) for step in steps)
    dated = (review for review in planned if review.is_called_off or not review.is_expected)
    return min(dated, key=lambda review: abs(review.at - now), default=None)


def find_conference_to_cancel(
    session: Session, cluster_id: int, named: YearStep | None, now: datetime
) -> YearConference | None:
    """Find the conference that an order to cancel names, or else the nearest with only a date."""
    if named is YearStep.PREPARATORY:
        return None
    if named is not None:
        return YearConference(find_review_to_move(session, cluster_id, named, now).year, named)

    distances = {}
    for step in CONFERENCE_OF:
        planned = find_review_to_move(session, cluster_id, step, now)
        calendar = load_year_calendar(session, cluster_id, planned.year, now)
        if calendar.can_call_off(step) and calendar.get_state(step).source is not DateSource.USUAL:
            distances[YearConference(planned.year, step)] = abs(planned.at - now)
    return min(distances, key=lambda conference: distances[conference], default=None)
