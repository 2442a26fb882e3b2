"""Foresee a cluster's duties for the rest of its year, so that their reminders can be shown.

A forecast is the snapshot from which reminders are sent, with the duties that will arise by
themselves: the sheets of a period that the calendar will open, and the meetings and reports that
are still far off. The rules that send reminders read it as they read any snapshot.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from sqlmodel import Session

from models.autopilot.queries.reviews import (
    LateDays,
    Opening,
    Review,
    find_last_late_days,
    list_running_calendars,
    will_pause_opening,
)
from models.autopilot.rules import find_next_run
from models.people.rules.features import Feature
from models.reminders.duties import reports
from models.reminders.duties.active_subjects import Survey
from models.reminders.duties.conferences import list_coming_conferences
from models.reminders.duties.ended_reviews import silence_ended_reviews
from models.reminders.duties.scoring import name_unopened_sheets
from models.reminders.queries import load_snapshot
from models.reminders.rules.plan import ReminderSnapshot
from models.scoring.queries.period_units import PlannedPeriod, list_period_units
from models.scoring.queries.sheet_deadlines import compute_late_limit
from models.scoring.tables import REVIEWS
from models.shared.dates import compute_day_end, get_local_date
from models.shared.duties import Duty, DutyKind


def list_running_reviews(session: Session, cluster_id: int, now: datetime) -> list[Review]:
    """List both reviews of each running year in their order, also those that are over."""
    return [
        Review(session, calendar, code, now)
        for calendar in list_running_calendars(session, cluster_id, now)
        for code in REVIEWS
    ]


def load_forecast(session: Session, cluster_id: int, now: datetime) -> ReminderSnapshot:
    """Load a cluster's snapshot, with the duties that will arise if nobody acts."""
    snapshot = load_snapshot(session, cluster_id, now)
    reviews = list_running_reviews(session, cluster_id, now)

    foreseen = (
        *_list_unopened_sheets(session, cluster_id, reviews),
        *list_coming_conferences(session, cluster_id, now),
        *(duty for review in reviews for duty in _list_coming_reports(review)),
    )
    duties = list({duty.key: duty for duty in (*snapshot.duties, *foreseen)}.values())
    for review in reviews:
        duties = _end_with_conference(review, duties)
    return replace(snapshot, duties=tuple(duties))


def foresee_opening(review: Review) -> Opening | None:
    """Return the opening that the calendar will carry out without asking the head first."""
    opening = review.opening
    if opening is None or opening.is_announced:
        return opening
    if will_pause_opening(review.session, review.calendar.cluster_id, review.now):
        return None
    # The head's time to object counts from the notice, which waits for the calendar's next run.
    return replace(review, now=find_next_run(review.now)).opening


def _list_unopened_sheets(
    session: Session, cluster_id: int, reviews: Sequence[Review]
) -> Iterator[Duty]:
    """Yield the duties that the units will have once the calendar has opened these reviews."""
    last_late_days = find_last_late_days(session, cluster_id)
    for review in reviews:
        opening = foresee_opening(review)
        if opening is None:
            continue

        year = review.calendar.year
        grace_days = review.fit_grace_days(last_late_days)
        last_late_days = LateDays(grace_days, opening.due_at)  # the next period takes them over
        period = PlannedPeriod(cluster_id, year, review.code, opening.due_at)
        for unit_id in list_period_units(session, period, get_local_date(opening.opens_at)):
            yield Duty(
                kind=DutyKind.SHEET,
                thing=name_unopened_sheets(year, review.code),
                ref="0",
                cluster_id=cluster_id,
                unit_id=unit_id,
                due_at=opening.due_at,
                until=compute_late_limit(opening.due_at, grace_days, None),
                about={"code": review.code.value, "year": year, "done": 0, "all": 0},
                since=opening.opens_at,
            )


def _list_coming_reports(review: Review) -> list[Duty]:
    """List the duties to hand in a review's report, as they will be on the day of its deadline."""
    calendar = review.calendar
    if Feature.REPORTS not in calendar.features or review.sheets.at <= review.now:
        return []

    thing = reports.make_duty_subject(calendar.year, review.code)
    owed = reports.list_duties(review.session, [calendar.cluster_id], review.sheets.at)
    duties = [duty for duty in owed if duty.thing == thing]
    opening = foresee_opening(review)
    if opening is None:
        return duties
    # The opening names the report, and makes an expected deadline a binding one.
    told_at = opening.opens_at
    return [
        replace(
            duty, since=max(duty.since or told_at, told_at), is_suggested=False, reminder_days=None
        )
        for duty in duties
    ]


def _end_with_conference(review: Review, duties: list[Duty]) -> list[Duty]:
    """Return the duties, with the end that a coming conference will put to their reminders."""
    day_after = compute_day_end(get_local_date(review.conference.at)) + timedelta(minutes=1)
    of_year = [duty for duty in duties if duty.about.get("year") == review.calendar.year]
    if day_after <= review.now or not of_year:
        return duties

    survey = Survey(review.session, [review.calendar.cluster_id], day_after)
    ends = {duty.key: duty.quiet_after for duty in silence_ended_reviews(survey, of_year)}
    return [replace(duty, quiet_after=ends.get(duty.key, duty.quiet_after)) for duty in duties]
