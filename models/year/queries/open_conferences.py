"""Which conferences of a cluster can be held on a day that somebody has typed."""

from datetime import date, datetime
from typing import NamedTuple

from sqlmodel import Session

from models.people.tables import EmulationYear
from models.scoring.tables import PeriodCode
from models.shared.dates import get_local_date
from models.year.queries.calendar import load_year_calendar
from models.year.queries.calendar_state import YearCalendar
from models.year.queries.current_review import find_closing_year, find_current_review
from models.year.queries.review_deadlines import REVIEW_OF
from models.year.rules.steps import YearStep, compute_allowed_days

MAIN_CONFERENCES = (YearStep.SIGNING, YearStep.MID_REVIEW, YearStep.YEAR_REVIEW)
DATED_IN_WORDS = (*MAIN_CONFERENCES, YearStep.MID_REPORT, YearStep.YEAR_REPORT)
"""The steps at which one sentence may give the deadline, the meeting's start and its venue."""


class YearConference(NamedTuple):
    """A year's launch, or the conference of one of its reviews."""

    year: int
    step: YearStep

    @property
    def code(self) -> PeriodCode | None:
        """The review that it closes; None for the launch."""
        codes = (code for code, review in REVIEW_OF.items() if review.conference is self.step)
        return next(codes, None)


def list_open_conferences(
    session: Session, cluster_id: int, day: date, now: datetime
) -> list[YearConference]:
    """List the conferences not yet held for which the cluster's calendar has room on a day.

    Whoever typed the day chooses among several. If none fits, the current review's is returned, so
    that its refusal can say why.
    """
    today = get_local_date(now)
    _, year, code = find_current_review(session, cluster_id, today)
    current = YearConference(year, REVIEW_OF[code].conference)
    calendar = load_year_calendar(session, cluster_id, year, now)
    stored = session.get(EmulationYear, (cluster_id, year))
    is_closing = bool(stored and stored.closing_chosen_on)
    fitting = _list_fitting(calendar, day, is_closing=is_closing)

    if (unfinished := find_closing_year(session, cluster_id, today)) < year:
        earlier = load_year_calendar(session, cluster_id, unfinished, now)
        fitting = _list_fitting(earlier, day, is_closing=True) + fitting
    if fitting:
        return fitting

    # Whoever has dated the coming conference means to move it, not to add next year's.
    if calendar.is_dated(calendar.get_state(current.step)) and calendar.is_ahead(current.step, now):
        return [current]
    following = load_year_calendar(session, cluster_id, year + 1, now)
    return _list_fitting(following, day, is_closing=False) or [current]


def _list_fitting(calendar: YearCalendar, day: date, *, is_closing: bool) -> list[YearConference]:
    """List a year's conferences that would stand in order with its other steps on a day."""
    first, last = compute_allowed_days(calendar.year, YearStep.YEAR_REVIEW, calendar.year_kind)
    if not first <= day <= last:
        return []

    days = {step: get_local_date(at) for step, at in calendar.plan.items()}
    fits = {YearStep.YEAR_REVIEW: True}
    if not (is_closing or calendar.get_state(YearStep.YEAR_REPORT).link):
        # The sheets' own day may be counted from a launch that was mistaken for a review.
        sheets = calendar.get_state(YearStep.MID_REPORT)
        fits = {
            YearStep.SIGNING: day < get_local_date(sheets.usual_at) and not sheets.link,
            YearStep.MID_REVIEW: day < days[YearStep.GUIDANCE],
            YearStep.YEAR_REVIEW: day > days[YearStep.MID_REVIEW],
        }
    steps = (step for step in fits if fits[step] and not calendar.get_state(step).done)
    return [YearConference(calendar.year, step) for step in steps]
