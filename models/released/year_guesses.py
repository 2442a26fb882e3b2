"""How released versions took a year from the month. Scripts still get these results."""

from datetime import date, datetime, timedelta

from sqlmodel import Session

from models.meetings.tables import MeetingKind
from models.people.rules.beginning import FirstStep, propose_beginning
from models.people.rules.year_head import MONTHS_TO_FINISH, is_successors_term, list_years_headed
from models.scoring.tables import PeriodCode
from models.shared.dates import local_date
from models.shared.years import YearKind
from models.year.queries.calendar_rows import YearRecords, load_records
from models.year.queries.current_review import pick_current_review

LATEST_MONTH = 3
"""Reviews of the year before are held until March (seen: 12 November to 15 March)."""
EARLIEST_SIGNING = 11
"""The month from which the next year's agreement is signed, often at the year-end conference."""
_REVIEWS = (MeetingKind.PREPARATORY, MeetingKind.YEAR_END)


def review_year(day: date) -> int:
    """Return the emulation year that a year-end or preparatory meeting on `day` reviews."""
    return day.year - (day.month <= LATEST_MONTH)


def signing_year(day: date) -> int:
    """Return the year whose agreement is signed on `day`: from November on, the next one."""
    return day.year + (day.month >= EARLIEST_SIGNING)


def find_meeting_year(kind: MeetingKind, moment: datetime) -> int:
    """Return the emulation year to which a meeting of this kind at that moment belongs.

    The reviews of a year are held until March of the next; its agreement is signed from November of
    the one before.
    """
    day = local_date(moment)
    if kind is MeetingKind.SIGNING:
        return signing_year(day)
    return review_year(day) if kind in _REVIEWS else day.year


def find_review_year(session: Session, cluster_id: int, today: date) -> int:
    """Return the year whose papers are due; this one if the cluster has nothing of the last."""
    if (year := review_year(today)) == today.year:
        return year
    last = load_records(session, [cluster_id], [year], today)
    return year if last.years or last.periods or last.meetings else today.year


def find_year_at_hand(records: YearRecords, cluster_id: int, today: date) -> int:
    """Return `find_working_year` from the records of the nearby years."""
    return pick_current_review(records, cluster_id, today).year


def find_year_to_finish(
    from_on: date, to_on: date, next_to_on: date, handed_over: int | None, today: date
) -> int | None:
    """Return the year that a head still leads after her term, if there is one.

    `next_to_on` ends the following term. `handed_over` is the last year that she has handed over.
    """
    year = max(list_years_headed(from_on, to_on), default=None)
    months = 12 * (today.year - to_on.year) + today.month - to_on.month + (today.day > to_on.day)
    if year is None or year == handed_over or months > MONTHS_TO_FINISH:
        return None
    return year if is_successors_term(to_on + timedelta(days=1), next_to_on, year) else None


def find_untold_year(kind: YearKind, code: PeriodCode, at: datetime) -> int:
    """Return the year of a review by the season of its conference."""
    day = local_date(at)
    if code is PeriodCode.YEAR_END:
        return propose_beginning(kind, FirstStep.REVIEW, day).year
    return kind.year_of(day)
