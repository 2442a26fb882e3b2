"""Which review a cluster has under way, or comes to next."""

from datetime import date, timedelta

from sqlmodel import Session

from models.meetings.tables import MeetingKind
from models.people.rules.beginning import FirstStep, propose_beginning
from models.scoring.tables import REVIEWS, PeriodCode
from models.shared.dates import get_local_date
from models.year.queries.calendar_rows import YearRecords, load_records
from models.year.queries.conferences import find_called_meeting, is_conference_held
from models.year.queries.half_years import HalfYear
from models.year.queries.review_deadlines import REVIEW_OF
from models.year.rules.steps import DateSource, YearStep

WAITS_FOR_HEAD = timedelta(days=75)
"""How long after its last date an unfinished review stays the current one."""
PLANNED_AHEAD = timedelta(days=30)
"""How long before a year's last sheets are due the cluster turns to the next year's documents."""


def list_nearby_years(today: date) -> list[int]:
    """List the years whose records `pick_current_review` needs, for either kind of year."""
    return list(range(today.year - 2, today.year + 2))


def find_current_review(session: Session, cluster_id: int, today: date) -> HalfYear:
    """Load a cluster's records, and return the review that is under way or next."""
    records = load_records(session, [cluster_id], list_nearby_years(today), today)
    return pick_current_review(records, cluster_id, today)


def pick_current_review(records: YearRecords, cluster_id: int, today: date) -> HalfYear:
    """Return the review that is under way or next. Its year is the one that the cluster works on.

    A closing review stays current at least until its year ends, for its papers and the handover.
    """
    year = records.get_year_kind(cluster_id).get_year(today)
    stored = [row.year for row in records.years if row.cluster_id == cluster_id]
    year = max(year, min(stored, default=year))  # a new cluster may begin with the coming year

    this = records.narrow(cluster_id, year)
    closing = HalfYear(cluster_id, year - 1, PeriodCode.YEAR_END)
    if _is_still_closing(records.narrow(cluster_id, year - 1), this, closing, today):
        return closing

    mid_year = HalfYear(cluster_id, year, PeriodCode.MID_YEAR)
    if not _has_begun_closing(this) and _is_unfinished(this, mid_year, today):
        return mid_year
    return HalfYear(cluster_id, year, PeriodCode.YEAR_END)


def find_closing_year(session: Session, cluster_id: int, day: date) -> int:
    """Load a cluster's records, and return the year that “the year-end review” means on a day."""
    records = load_records(session, [cluster_id], list_nearby_years(day), day)
    return pick_closing_year(records, cluster_id, day)


def pick_closing_year(records: YearRecords, cluster_id: int, day: date) -> int:
    """Return the year that “the year-end review” means, with its votes and dossier.

    That is the current review's year, or the one before while its review is recent or unfinished.
    """
    _, year, code = pick_current_review(records, cluster_id, day)
    last = records.narrow(cluster_id, year - 1)
    has_past = any(row.cluster_id == cluster_id and row.year < year for row in records.years)
    if code is PeriodCode.YEAR_END or not (has_past or _has_begun_closing(last)):
        return year

    is_recent = day <= records.get_year_kind(cluster_id).get_closing_season(year - 1)[1]
    is_overtaken = any(row.period in REVIEWS for row in records.narrow(cluster_id, year).periods)
    is_held = is_conference_held(last, YearStep.YEAR_REVIEW)
    is_left_over = _has_begun_closing(last) and not (is_held or last.dossiers or is_overtaken)
    return year - 1 if is_recent or is_left_over else year


def find_year_to_close(session: Session, cluster_id: int, day: date) -> int:
    """Return the year that a closing conference on a day is for, where nobody names it.

    It never closes a year that has just begun, unless the head has named that year by opening
    its year-end scoring, and no other.
    """
    records = load_records(session, [cluster_id], list_nearby_years(day), day)
    year = pick_closing_year(records, cluster_id, day)
    scored = [row.year for row in records.periods if row.period is PeriodCode.YEAR_END]
    if scored == [year]:
        return year
    by_season = propose_beginning(records.get_year_kind(cluster_id), FirstStep.REVIEW, day)
    return min(year, by_season.year)


def find_year_to_plan(session: Session, cluster_id: int, day: date) -> int:
    """Return the year that a new agreement or draft is for: the next, once this one is closing."""
    records = load_records(session, [cluster_id], list_nearby_years(day), day)
    review = pick_current_review(records, cluster_id, day)
    if review.code is PeriodCode.MID_YEAR:
        return review.year

    sheets_day = _find_day(records.narrow(cluster_id, review.year), review, YearStep.YEAR_REPORT)
    usual_day = records.get_year_kind(cluster_id).get_usual_day(YearStep.YEAR_REPORT, review.year)
    return review.year + 1 if day >= min(sheets_day, usual_day) - PLANNED_AHEAD else review.year


def _is_still_closing(last: YearRecords, this: YearRecords, review: HalfYear, today: date) -> bool:
    """Say whether a year that has ended still has its review, dossier or handover ahead."""
    if not (last.years or last.periods or last.meetings):
        return False
    if any(row.period in REVIEWS for row in this.periods):
        return False

    # A roster stores its year without dates.
    has_new_roster = bool(this.years) and not (this.planned or last.planned)
    has_moved_on = (
        has_new_roster
        or bool(last.dossiers)
        or any(not row.is_tentative for row in this.planned)
        or any(row.source is DateSource.CALENDAR for row in this.dates)
    )
    is_expected = last.planned or _has_begun_closing(last)
    if is_expected and _is_unfinished(last, review, today):
        return True

    last_day = max(_find_day(last, review, step) for step in (YearStep.DOSSIER, YearStep.HANDOVER))
    return today <= last_day and not has_moved_on


def _has_begun_closing(own: YearRecords) -> bool:
    return (
        any(row.closing_chosen_on for row in own.years)
        or any(row.period is PeriodCode.YEAR_END for row in own.periods)
        or any(row.kind in (MeetingKind.PREPARATORY, MeetingKind.YEAR_END) for row in own.meetings)
    )


def _is_unfinished(own: YearRecords, review: HalfYear, today: date) -> bool:
    """Say whether a review's conference is ahead, or its work has lately been left undone."""
    step = REVIEW_OF[review.code].conference
    meeting = find_called_meeting(own, step)
    if meeting is None and is_conference_held(own, step):  # the whole review was done on paper
        return False

    day = get_local_date(meeting.starts_at) if meeting else _find_day(own, review, step)
    period = next((row for row in own.periods if row.period is review.code), None)
    if period and not period.stage.is_fixed:
        return today <= max(day, get_local_date(period.due_at)) + WAITS_FOR_HEAD
    if meeting:
        return today <= day and meeting.closed_at is None

    # The usual day may have passed before the cluster was set up for this review.
    chosen_on = next((row.closing_chosen_on for row in own.years), None)
    is_dated = any(row.code == step and row.source is DateSource.CALENDAR for row in own.dates)
    if chosen_on and not (is_dated or own.dossiers):
        day = max(day, chosen_on + WAITS_FOR_HEAD)
    return today <= day


def _find_day(own: YearRecords, review: HalfYear, step: YearStep) -> date:
    usual = own.get_year_kind(review.cluster_id).get_usual_day(step, review.year)
    return next((get_local_date(row.at) for row in own.dates if row.code == step), usual)
