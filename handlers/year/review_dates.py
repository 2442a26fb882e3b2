"""Read back the deadline, the start and the venue that the head types; what she omits stays."""

from dataclasses import replace
from datetime import date, datetime, time

from handlers.toolkit import on
from handlers.toolkit.deadlines import parse_deadline, rewrite_deadline, rewrite_start
from handlers.toolkit.field_kinds import ForOthers
from handlers.toolkit.route import decode_moment, encode_moment
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.year.calendar import load_editable_calendar, preview_step_rescheduling
from handlers.year.planned_venue import VENUE
from handlers.year.review_deadlines import (
    ask_which_conference,
    find_earliest_start,
    find_next_conference,
    list_reviews,
    parse_review_code,
    require_head,
    show_proposed_deadlines,
)
from handlers.year.typed_dates import (
    DUE,
    MEETING,
    TypedDates,
    TypedMoment,
    answers_for_dates,
    read_dates,
)
from models.meetings.rules import MeetingField, choose_start, clean_meeting_text
from models.scoring.tables import PeriodCode
from models.shared.dates import compute_day_end, convert_to_local, get_local_date
from models.shared.refusals import UnknownButton
from models.year.queries.calendar import load_year_calendar
from models.year.queries.calendar_state import PERIOD_OF, STEP_OF, YearCalendar
from models.year.queries.current_review import find_current_review
from models.year.queries.named_reviews import find_coming_review
from models.year.queries.open_conferences import (
    DATED_IN_WORDS,
    YearConference,
    list_open_conferences,
)
from models.year.queries.review_deadlines import REVIEW_OF
from models.year.refusals import UnclearDates
from models.year.rules.review_deadlines import Milestone
from models.year.rules.steps import YearStep, compute_meeting_start, parse_in_year


@on.text("schedule.day", kind=ForOthers(claims=answers_for_dates))
def take_review_dates(
    turn: Turn,
    cluster_id: int,
    code: str = "",
    year: int = 0,
    is_changed: bool = False,
    conference_at: datetime | None = None,
    due_at: datetime | None = None,
) -> Screen:
    """Read typed dates back, for the meeting that the text or else the question names."""
    require_head(turn, cluster_id)
    typed = read_dates(turn.text)
    asked = _get_step(code) if code else None
    if asked and typed.conference not in (None, asked):
        return take_review_dates(replace(turn, kept={}), cluster_id)

    turn = _keep_venue(turn, typed)
    day = _read_day(turn, typed.meeting) if not year else None
    day = day or (get_local_date(conference_at) if conference_at else None)
    step = typed.conference or asked
    if step is None and day is None and typed.due and typed.due.day and not typed.venue:
        due_at = parse_deadline(_write_moment(turn, typed.due, None), turn.now)
        return show_deadline_alone(turn, cluster_id, due_at)

    if step:
        conference = YearConference(year or _find_year(turn, cluster_id, step, day), step)
        is_certain = True
    else:
        conference, is_certain = _choose_conference(turn, cluster_id, day, typed, conference_at)
    calendar = load_year_calendar(turn.session, cluster_id, conference.year, turn.now)
    due_at = _read_deadline(turn, typed, calendar, conference, due_at)
    if due_at and conference.code and not (typed.meeting or typed.venue or conference_at):
        return show_deadline_alone(turn, cluster_id, due_at, conference.code, conference.year)

    start = compute_meeting_start(_read_start(turn, typed, calendar, conference, conference_at))
    if not is_certain:
        return ask_which_conference(turn, cluster_id, start, due_at)
    if conference.code is None:
        return preview_step_rescheduling(turn, cluster_id, *conference, start)
    return show_proposed_deadlines(
        turn, cluster_id, conference.code, start, conference.year, is_changed, due_at
    )


@on.text("calendar.dates", kind=ForOthers(claims=answers_for_dates))
def take_step_dates(
    turn: Turn, cluster_id: int, year: int, step: YearStep, shown_at: datetime | None = None
) -> Screen:
    """Read back what is typed at a conference or a sheets' deadline in the calendar."""
    calendar = load_editable_calendar(turn, cluster_id, year)
    if step not in DATED_IN_WORDS:
        raise UnknownButton
    is_deadline = step in PERIOD_OF
    conference = YearConference(year, _get_step(PERIOD_OF[step]) if is_deadline else step)
    typed = read_dates(turn.text, DUE if is_deadline else MEETING)
    if typed.conference not in (None, conference.step):
        return take_review_dates(replace(turn, kept={}), cluster_id)

    turn = _keep_venue(turn, typed)
    due_at = _read_deadline(turn, typed, calendar, conference, shown_at if is_deadline else None)
    start = None if is_deadline else shown_at
    if due_at and conference.code and not (typed.meeting or typed.venue or start):
        return show_deadline_alone(turn, cluster_id, due_at, conference.code, year)

    start = _read_start(turn, typed, calendar, conference, start)
    if due_at and conference.code:
        start = compute_meeting_start(start)
        return show_proposed_deadlines(
            turn, cluster_id, conference.code, start, year, due_at=due_at
        )
    return preview_step_rescheduling(turn, cluster_id, *conference, start)


def _keep_venue(turn: Turn, typed: TypedDates) -> Turn:
    if typed.venue is None:
        return turn
    venue = typed.venue and clean_meeting_text(MeetingField.PLACE, typed.venue)
    return replace(turn, kept={**turn.kept, VENUE: venue})


# -- which meeting --------------------------------------------------------------------------------


def _get_step(code: str) -> YearStep:
    return REVIEW_OF[parse_review_code(code)].conference


def _read_day(turn: Turn, typed: TypedMoment | None) -> date | None:
    return get_local_date(parse_deadline(typed.day, turn.now)) if typed and typed.day else None


def _choose_conference(
    turn: Turn, cluster_id: int, day: date | None, typed: TypedDates, shown_at: datetime | None
) -> tuple[YearConference, bool]:
    """Return the likeliest conference of a day, and whether the question has named that one."""
    named = find_next_conference(turn, cluster_id)
    if day is None:
        return named, True
    if typed.due:
        fitting = list_reviews(turn, cluster_id, day)
    else:
        fitting = list_open_conferences(turn.session, cluster_id, day, turn.now)
    if len(fitting) == 1:
        return fitting[0], fitting[0].code is not None or fitting[0] == named

    calendar = load_year_calendar(turn.session, cluster_id, named.year, turn.now)
    others = (calendar.get_conference(x.step) for x in fitting if x != named)
    may_move_other = any(calendar.is_dated(x) and x.at < calendar.plan[named.step] for x in others)
    is_named = named in fitting and not (shown_at or may_move_other)
    return (named, True) if is_named else (fitting[0], False)


def _find_year(turn: Turn, cluster_id: int, step: YearStep, day: date | None) -> int:
    """Return the year whose conference can be held on a day, or else that of the coming one."""
    fitting = list_open_conferences(turn.session, cluster_id, day, turn.now) if day else []
    for conference in fitting:
        if conference.step is step:
            return conference.year
    return find_coming_review(turn.session, cluster_id, step, turn.now).year


# -- the two dates --------------------------------------------------------------------------------


def _read_deadline(
    turn: Turn,
    typed: TypedDates,
    calendar: YearCalendar,
    conference: YearConference,
    shown_at: datetime | None,
) -> datetime | None:
    """Return the deadline that she has typed now or at the last read-back, if any."""
    if typed.due is None:
        return shown_at
    if conference.code is None:  # the launch has no sheets
        raise UnclearDates(turn.text)

    sheets = calendar.get_state(STEP_OF[conference.code])
    is_told = sheets.link is not None or conference.step in calendar.scheduled
    is_known = sheets.is_chosen or (is_told and not typed.due.day)
    known = shown_at or (sheets.at if is_known else None)
    planned = calendar.get_state(conference.step).at
    text = rewrite_deadline(_write_moment(turn, typed.due, known), turn.now)
    return _parse_near(turn, text, calendar, planned)


def _read_start(
    turn: Turn,
    typed: TypedDates,
    calendar: YearCalendar,
    conference: YearConference,
    shown_at: datetime | None,
) -> datetime:
    """Return a conference's start; the end of its day if it has never been given an hour."""
    state = calendar.get_conference(conference.step)
    moment = typed.meeting or TypedMoment()
    if not (moment.day or shown_at or calendar.is_dated(state)):
        raise UnclearDates(turn.text)

    known = shown_at or state.at
    text = rewrite_start(_write_moment(turn, moment, known, keeps_hour=False), turn.now)
    start = _parse_near(turn, text, calendar, state.at)
    day = get_local_date(start)
    if start != compute_day_end(day):
        return start
    if day == turn.today:
        known = compute_meeting_start(known)
    return _round_to_button(choose_start(day, turn.now, convert_to_local(known).time()))


def _write_moment(
    turn: Turn, typed: TypedMoment, known: datetime | None, *, keeps_hour: bool = True
) -> str:
    """Write a typed moment for the parser of dates, with what it lacks from the `known` one."""
    if known is None and not typed.day:
        raise UnclearDates(turn.text)

    day = typed.day
    hour: time | None = typed.hour
    if known:
        day = day or f"{get_local_date(known):%d/%m/%Y}"
        if keeps_hour and hour is None and known != compute_day_end(get_local_date(known)):
            hour = convert_to_local(known).time()
    return f"{hour:%H:%M} {day}" if hour else day


def _parse_near(turn: Turn, text: str, calendar: YearCalendar, planned: datetime) -> datetime:
    earliest = find_earliest_start(turn, text, get_local_date(planned))
    return _round_to_button(parse_in_year(text, earliest, calendar.year, calendar.year_kind))


def _round_to_button(at: datetime) -> datetime:
    """Return a moment in whole minutes, as its button will carry it."""
    return decode_moment(encode_moment(at)) or at


# -- a deadline alone -----------------------------------------------------------------------------


@on.show("schedule.due")
def show_deadline_alone(
    turn: Turn, cluster_id: int, due_at: datetime, code: str = "", year: int = 0
) -> Screen:
    """Read a deadline back as that of the named review, or of the next one after it."""
    require_head(turn, cluster_id)
    if code:
        review = parse_review_code(code)
        step = REVIEW_OF[review].conference
        year = year or _find_year(turn, cluster_id, step, get_local_date(due_at))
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
