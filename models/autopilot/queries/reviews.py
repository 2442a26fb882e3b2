"""For each coming review: when its scoring would open, or what the head has to be asked."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum
from functools import cached_property

from sqlmodel import Session, col, select

from models.autopilot.queries.criteria import find_standing_table
from models.autopilot.queries.ended_reviews import is_outcome_unknown
from models.autopilot.rules import (
    NOTICE,
    SHORTEST_EXPECTED_PERIOD,
    SHORTEST_PERIOD,
    UNITS_SCORE,
    find_earliest_opening,
    find_morning_before,
)
from models.autopilot.tables import CalendarNotice
from models.criteria.queries import find_previous_adopted_table, get_cached_table
from models.criteria.rules.points import carry_late_days_over
from models.criteria.tables import CriteriaSet
from models.people.tables import OpeningMode
from models.scoring.queries.period import find_cancelled, is_self_scored
from models.scoring.queries.sheet_deadlines import USUAL_GRACE_DAYS, compute_late_limit
from models.scoring.tables import NOT_CANCELLED, REVIEWS, Period, PeriodCode, Sheet, SheetState
from models.shared.dates import count_days_between, get_local_date
from models.voting.queries.deciding.voted_criteria import is_rejected
from models.year.queries.calendar import build_calendar
from models.year.queries.calendar_rows import load_records
from models.year.queries.calendar_state import STEP_OF, StepState, YearCalendar
from models.year.queries.coming_meetings import list_running_years
from models.year.queries.current_review import list_nearby_years
from models.year.queries.review_deadlines import REVIEW_OF
from models.year.rules.steps import DateSource, YearStep
from models.year.tables import CalendarStep

ASKED_AHEAD = UNITS_SCORE + 2 * NOTICE
"""How long before a date the head is asked for what it lacks: a week before the usual notice."""
USUAL_REVIEW = timedelta(weeks=5)
"""From the opening of self-scoring to the conference, if no stage is shortened."""


class Question(StrEnum):
    """What only the head can tell the calendar."""

    TABLE = "table"
    """Whether the cluster scores, and by which criteria."""
    CONFERENCE = "conference"
    DEADLINE = "deadline"
    CONSENT = "consent"
    """Whether scoring may open by itself."""
    OUTCOME = "outcome"
    """Whether the conference was held and, at year-end, who comes next."""
    NEW_DATE = "new-date"
    """When a conference that was called off will be held."""


@dataclass(frozen=True, slots=True)
class LateDays:
    """A period's days for late sheets, and the deadline from which they count."""

    days: int
    due_at: datetime


@dataclass(frozen=True, slots=True)
class Opening:
    """A review's self-scoring as the clock would open it."""

    opens_at: datetime
    due_at: datetime
    table_year: int
    notice_key: str
    """Changes with the planned dates, so that new ones are announced again."""
    is_announced: bool

    @property
    def notice_at(self) -> datetime:
        """When the head and the deputy should hear of it."""
        return find_morning_before(self.opens_at, NOTICE)


@dataclass(frozen=True)
class Review:
    """Cached reads about a mid-year or year-end review. Make a new one after any change."""

    session: Session
    calendar: YearCalendar
    code: PeriodCode
    now: datetime

    @property
    def sheets(self) -> StepState:
        """The calendar's step for handing in the sheets."""
        return self.calendar.get_state(STEP_OF[self.code])

    @property
    def conference(self) -> StepState:
        """The calendar's step for the conference."""
        return self.calendar.get_state(REVIEW_OF[self.code].conference)

    @property
    def postponement_code(self) -> str:
        """The `CalendarStep.code` under which a later day for the opening is stored."""
        return f"{self.code.value}:opening"

    @property
    def is_ahead(self) -> bool:
        """Whether the calendar still has to lead to it."""
        if not self.calendar.reminds_of_reviews or self.calendar.is_behind(self.code, self.now):
            return False
        if self.code is PeriodCode.MID_YEAR and self.calendar.get_state(YearStep.YEAR_REPORT).link:
            return False
        has_deadline = self.sheets.source in (DateSource.CALENDAR, DateSource.LAST_YEAR)
        return self._awaits_conference or (has_deadline and self.now < self.sheets.at)

    @property
    def _awaits_conference(self) -> bool:
        return self.calendar.is_ahead(self.conference.step, self.now)

    @property
    def near_at(self) -> datetime:
        """When the calendar begins to prepare it, and first asks the head for what is missing."""
        return find_morning_before(min(self.sheets.at, self.conference.at), ASKED_AHEAD)

    @property
    def is_near(self) -> bool:
        """Whether it is time to prepare it."""
        return self.is_ahead and self.now >= self.near_at

    @cached_property
    def table(self) -> CriteriaSet | None:
        """The criteria by which the clock may open it."""
        table = find_standing_table(self.session, self.calendar.cluster_id, self.calendar.year)
        return None if table is None or is_rejected(self.session, table) else table

    @cached_property
    def awaits_opening(self) -> bool:
        """Whether the units are to score themselves, and nobody has opened or cancelled that."""
        calendar = self.calendar
        if not (self.is_ahead and calendar.is_scored(self.code)) or self.sheets.link:
            return False
        if find_cancelled(self.session, calendar.cluster_id, calendar.year, self.code):
            return False
        if self.table is None:
            return True
        loaded = get_cached_table(self.session, self.table.id, self.table.content_hash)
        return is_self_scored(loaded.table, self.code)

    @cached_property
    def possible_opening(self) -> Opening | None:
        """The opening that its table and dates allow, whether or not the head wants it."""
        if not self.awaits_opening or self.table is None or self.sheets.source is DateSource.USUAL:
            return None
        due_at = self.sheets.at
        if self.conference.source is not DateSource.USUAL and due_at > self.conference.at:
            return None

        planned_at = self._find_planned_opening()
        key = f"opening:{self.code.value}:{planned_at:%Y%m%d}:{due_at:%Y%m%d%H%M}"
        notice = self.session.get(CalendarNotice, (self.calendar.cluster_id, key))
        opens_at = max(planned_at, find_earliest_opening(notice.at if notice else self.now))

        shortest = SHORTEST_EXPECTED_PERIOD if self.sheets.is_suggested else SHORTEST_PERIOD
        if get_local_date(self.now) > get_local_date(opens_at):  # the bot was away on that day
            opens_at = self.now
        if opens_at + shortest > due_at or self.now >= due_at:
            return None
        return Opening(opens_at, due_at, self.table.year, key, notice is not None)

    @property
    def opening(self) -> Opening | None:
        """The opening that the clock will carry out."""
        is_automatic = self.calendar.opening_mode is OpeningMode.AUTOMATIC
        return self.possible_opening if is_automatic else None

    @property
    def is_too_late_to_open(self) -> bool:
        """Whether it has a table and a deadline, but the clock can no longer open it in time."""
        if not self.is_near or self.sheets.source is DateSource.USUAL:
            return False
        return self.awaits_opening and self.table is not None and self.possible_opening is None

    def fit_grace_days(self, last: LateDays | None) -> int:
        """Return how many of the last period's days for late sheets fit before the conference."""
        due_at = self.sheets.at
        days = carry_late_days_over(last.days, last.due_at, due_at) if last else USUAL_GRACE_DAYS
        return self.calendar.reviews[self.code].fit_grace_days(due_at, days)

    def _find_planned_opening(self) -> datetime:
        usual = find_morning_before(self.sheets.at, UNITS_SCORE)
        key = (self.calendar.cluster_id, self.calendar.year, self.postponement_code)
        postponed = self.session.get(CalendarStep, key)
        return postponed.at if postponed and usual < postponed.at < self.sheets.at else usual

    @property
    def needs_new_date(self) -> bool:
        """Whether its conference was called off a week ago or more, and still awaits a day."""
        undated_at = self.conference.undated_at
        is_due = undated_at is not None and count_days_between(undated_at, self.now) >= NOTICE.days
        return is_due and self.calendar.awaits_date(self.code, self.now)

    @property
    def has_had_table(self) -> bool:
        """Whether the cluster has adopted criteria, for this year or an earlier one."""
        calendar = self.calendar
        return bool(
            find_previous_adopted_table(self.session, calendar.cluster_id, calendar.year + 1)
        )

    def find_last_call(self, question: Question) -> datetime | None:
        """Return from when an unanswered question holds up the units' scoring; None if never.

        Without her consent, the head is reminded to open the scoring herself.
        """
        if not (self.awaits_opening and self.has_had_table):
            return None
        if question is Question.CONFERENCE and self.possible_opening is None:
            return find_morning_before(self.conference.at, USUAL_REVIEW)
        if question in (Question.TABLE, Question.DEADLINE):
            return find_morning_before(min(self.sheets.at, self.conference.at), UNITS_SCORE)
        return None

    @property
    def is_held_up_by_date(self) -> bool:
        """Whether scoring can wait no longer for the date of a conference that is still ahead."""
        if self.conference.source is not DateSource.USUAL or not self.is_near:
            return False
        needed_at = self.find_last_call(Question.CONFERENCE)
        if needed_at is None or get_local_date(self.now) < get_local_date(needed_at):
            return False
        return Question.CONFERENCE in self.list_questions()

    def list_questions(self) -> Iterator[Question]:
        """Yield what the head should be asked by now, the most basic question first."""
        if is_outcome_unknown(self.session, self.calendar, self.code, self.now):
            yield Question.OUTCOME
        if self.needs_new_date:
            yield Question.NEW_DATE
        if not self.is_near:
            return
        if self.awaits_opening and self.table is None:
            yield Question.TABLE
        if self.possible_opening and self.calendar.opening_mode is OpeningMode.UNDECIDED:
            yield Question.CONSENT

        lacks_deadline = self.awaits_opening and self.table and not self.possible_opening
        if self.conference.source is DateSource.USUAL and self._awaits_conference:
            if lacks_deadline or self.now >= self.conference.at - ASKED_AHEAD:
                yield Question.CONFERENCE
        elif lacks_deadline and (
            self.calendar.opening_mode is OpeningMode.AUTOMATIC
            or self.sheets.source is DateSource.USUAL
        ):
            yield Question.DEADLINE


def list_running_calendars(session: Session, cluster_id: int, now: datetime) -> list[YearCalendar]:
    """Load this year's calendar, after last year's while that may still be under review."""
    today = get_local_date(now)
    records = load_records(session, [cluster_id], list_nearby_years(today), today)
    return [
        build_calendar(records, cluster_id, year, now)
        for year in list_running_years(records, today)
    ]


def list_coming_reviews(session: Session, cluster_id: int, now: datetime) -> list[Review]:
    """List the reviews of the running years that lie ahead, the next one first."""
    reviews = (
        Review(session, calendar, code, now)
        for calendar in list_running_calendars(session, cluster_id, now)
        for code in REVIEWS
    )
    return [review for review in reviews if review.is_ahead]


def find_last_review_period(session: Session, cluster_id: int) -> Period | None:
    """Return the mid-year or year-end period that was opened last."""
    query = select(Period).where(
        Period.cluster_id == cluster_id, col(Period.code).in_(REVIEWS), NOT_CANCELLED
    )
    return session.exec(query.order_by(col(Period.id).desc())).first()


def find_last_late_days(session: Session, cluster_id: int) -> LateDays | None:
    """Return the days for late sheets that the last review had."""
    last = find_last_review_period(session, cluster_id)
    return LateDays(last.grace_days, last.due_at) if last else None


def find_unused_period(session: Session, cluster_id: int) -> Period | None:
    """Return the last review's period if no unit has handed in a sheet in it."""
    period = find_last_review_period(session, cluster_id)
    if period is None:
        return None
    handed_in = select(Sheet.id).where(
        Sheet.period_id == period.id, Sheet.state != SheetState.DRAFT
    )
    return None if session.exec(handed_in).first() else period


def make_pause_key(unused: Period) -> str:
    """Return the key under which the calendar notes that it has paused after an unused period."""
    return f"unused:{unused.id}"


def will_pause_opening(session: Session, cluster_id: int, now: datetime) -> bool:
    """Say whether the head will be asked before the next opening, as the last one stayed unused.

    A period that still takes sheets is expected to get some.
    """
    unused = find_unused_period(session, cluster_id)
    if unused is None:
        return False
    if session.get(CalendarNotice, (cluster_id, make_pause_key(unused))) is not None:
        return False
    closes_at = compute_late_limit(unused.due_at, unused.grace_days, unused.late_until)
    return unused.closed_at is not None or now > closes_at
