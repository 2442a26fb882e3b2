"""Read the deadline and the meeting's day that the head has typed; either may come alone."""

from datetime import date, datetime

from handlers.toolkit import on
from handlers.toolkit.deadlines import parse_deadline, rewrite_start
from handlers.toolkit.field_kinds import ForOthers
from handlers.toolkit.route import decode_moment, encode_moment
from handlers.toolkit.screen import Button, Screen, button
from handlers.toolkit.turn import Turn
from handlers.year.calendar import preview_step_rescheduling
from handlers.year.review_deadlines import (
    ask_which_conference,
    find_earliest_start,
    list_reviews,
    parse_review_code,
    require_head,
    show_proposed_deadlines,
)
from handlers.year.typed_dates import gives_only_dates, names_deadline, split_dates
from models.meetings.rules import read_start
from models.scoring.tables import PeriodCode
from models.shared.dates import convert_to_local, get_local_date, parse_moment
from models.year.queries.calendar import load_year_calendar
from models.year.queries.current_review import find_current_review
from models.year.queries.named_reviews import find_coming_review, load_review_date
from models.year.queries.open_conferences import YearConference, list_open_conferences
from models.year.queries.review_deadlines import REVIEW_OF
from models.year.rules.review_deadlines import Milestone
from models.year.rules.steps import YearStep


@on.text("schedule.day", kind=ForOthers(claims=gives_only_dates))
def take_review_dates(
    turn: Turn,
    cluster_id: int,
    code: str = "",
    year: int = 0,
    is_changed: bool = False,
    conference_at: datetime | None = None,
    due_at: datetime | None = None,
) -> Screen:
    """Read typed dates back. At a read-back, the one that she does not type again stays."""
    require_head(turn, cluster_id)
    typed = split_dates(turn.text)
    if typed.due is not None:
        due_at = _read_deadline(turn, typed.due, cluster_id, code, year)
        if typed.meeting is None and conference_at is None:
            return show_deadline_alone(turn, cluster_id, due_at, code, year)
    if typed.meeting is not None or conference_at is None:
        year, conference_at = _read_meeting(turn, typed.meeting or "", cluster_id, code, year)

    if not code:
        return ask_which_conference(turn, cluster_id, conference_at, due_at)
    return show_proposed_deadlines(turn, cluster_id, code, conference_at, year, is_changed, due_at)


def link_both_dates(turn: Turn, cluster_id: int) -> Button | None:
    """Return the button that reads “nộp 30/6, họp 9/7” back where no question asks for it."""
    due, meeting = split_dates(turn.text)
    if not (due and meeting and names_deadline(turn.text) and gives_only_dates(turn.text)):
        return None

    _, conference_at = _read_meeting(turn, meeting, cluster_id, "", 0)
    due_at = _read_deadline(turn, due, cluster_id, "", 0)
    label = turn.t("Deadline and meeting date")
    return button(label, "schedule.which", cluster_id, conference_at, due_at)


def _read_deadline(turn: Turn, words: str, cluster_id: int, code: str, year: int) -> datetime:
    """Return a deadline in whole minutes, as its button will carry it."""
    earliest = turn.now
    if code and year:
        planned = load_review_date(turn.session, cluster_id, year, _get_step(code), turn.now)
        earliest = find_earliest_start(turn, words, get_local_date(planned.at))
    due_at = parse_deadline(words, earliest)
    return decode_moment(encode_moment(due_at)) or due_at


def _read_meeting(
    turn: Turn, words: str, cluster_id: int, code: str, year: int
) -> tuple[int, datetime]:
    """Return a conference's year and its start. Without an hour, it keeps its own."""
    text = rewrite_start(words, turn.now)
    conference = _find_conference(turn, text, cluster_id, code, year)
    planned = load_review_date(turn.session, cluster_id, *conference, turn.now)
    earliest = find_earliest_start(turn, text, get_local_date(planned.at)) if code else turn.now
    start = read_start(text, earliest, convert_to_local(planned.at).time())
    return conference.year, start.replace(second=0)  # a button holds whole minutes


def _find_conference(
    turn: Turn, text: str, cluster_id: int, code: str, year: int
) -> YearConference:
    """Return the conference that the question names, or else one that fits the typed day."""
    if code and year:
        return YearConference(year, _get_step(code))

    day = get_local_date(parse_moment(text, turn.now))
    if not code:
        return list_open_conferences(turn.session, cluster_id, day, turn.now)[0]
    step = _get_step(code)
    return YearConference(_find_review_year(turn, cluster_id, step, day), step)


def _get_step(code: str) -> YearStep:
    return REVIEW_OF[parse_review_code(code)].conference


def _find_review_year(turn: Turn, cluster_id: int, step: YearStep, day: date) -> int:
    """Return the year whose review can be held on a day, or else that of the coming one."""
    for conference in list_open_conferences(turn.session, cluster_id, day, turn.now):
        if conference.step is step:
            return conference.year
    return find_coming_review(turn.session, cluster_id, step, turn.now).year


@on.show("schedule.due")
def show_deadline_alone(
    turn: Turn, cluster_id: int, due_at: datetime, code: str = "", year: int = 0
) -> Screen:
    """Read a deadline back as that of the named review, or of the next one after it."""
    require_head(turn, cluster_id)
    if code:
        review = parse_review_code(code)
        step = REVIEW_OF[review].conference
        year = year or _find_review_year(turn, cluster_id, step, get_local_date(due_at))
    else:
        year, review = find_review_after(turn, cluster_id, due_at)
    sheets = REVIEW_OF[review].steps[Milestone.SCORING]
    return preview_step_rescheduling(turn, cluster_id, year, sheets, due_at)


def find_review_after(turn: Turn, cluster_id: int, due_at: datetime) -> tuple[int, PeriodCode]:
    """Return the year and code of the review that a deadline is for: the current one if it fits."""
    _, year, code = find_current_review(turn.session, cluster_id, turn.today)
    starts_at = load_year_calendar(turn.session, cluster_id, year, turn.now).find_review_start(
        code, turn.now
    )
    if starts_at and due_at < starts_at:
        return year, code
    fitting = list_reviews(turn, cluster_id, get_local_date(due_at))[0]
    return fitting.year, fitting.code or code
