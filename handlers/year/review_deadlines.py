"""Ask the head for a review's two dates, and read back what follows from them."""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import date, datetime, time, timedelta
from typing import Any

from handlers.toolkit import on
from handlers.toolkit.layout import Entry
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from handlers.year import review_deadlines_view as view
from handlers.year.planned_venue import (
    PlannedVenue,
    find_invitation_time,
    get_typed_venue,
    load_planned_venue,
)
from models.meetings.actions.review_deadlines import propose_schedule
from models.meetings.tables import Meeting
from models.people import access
from models.people.access import Right
from models.scoring.tables import PeriodCode
from models.shared.dates import get_local_date, parse_day, parse_moment
from models.shared.refusals import Refusal, UnknownButton
from models.year.queries.beginning import can_correct_beginning
from models.year.queries.calendar import load_year_calendar
from models.year.queries.calendar_rows import load_records
from models.year.queries.calendar_state import YearCalendar
from models.year.queries.current_review import find_current_review
from models.year.queries.open_conferences import YearConference, list_open_conferences
from models.year.queries.review_deadlines import REVIEW_OF
from models.year.queries.scored_periods import map_derived_periods
from models.year.refusals import ConferenceTooSoon
from models.year.rules.review_deadlines import Schedule
from models.year.rules.steps import YearStep, make_moment_at_hour

_NEAR_PLAN = timedelta(days=92)
"""A day without its year is taken for next year's if that is this near to the planned day."""


def parse_review_code(code: str) -> PeriodCode:
    """Read which review a button names; UnknownButton for any other period."""
    if code not in {*REVIEW_OF}:
        raise UnknownButton
    return PeriodCode(code)


@on.show("schedule.day", takes_reply="date")
def ask_conference_day(turn: Turn, cluster_id: int, code: str = "", year: int = 0) -> Screen:
    """Ask the head for the two dates of the review that is named, or of the next meeting."""
    require_head(turn, cluster_id)
    if not code:
        conference = find_next_conference(turn, cluster_id)
        name = view.name_with_year(conference, turn.t)
        return view.ask_conference_day(cluster_id, conference.step, name, turn.t)

    review = parse_review_code(code)
    conference = YearConference(year, REVIEW_OF[review].conference)
    name = view.name_with_year(conference, turn.t) if year else conference.step.describe(turn.t)
    screen = view.ask_conference_day(cluster_id, conference.step, name, turn.t)
    route = pack("schedule.day", cluster_id, review.value, year)
    return replace(screen, route=route, asks=route)


def find_next_conference(turn: Turn, cluster_id: int) -> YearConference:
    """Return the first conference to come that has no invitation, or else the current review's."""
    _, year, code = find_current_review(turn.session, cluster_id, turn.today)
    calendar = load_year_calendar(turn.session, cluster_id, year, turn.now)
    current = REVIEW_OF[code].conference
    for step in (YearStep.SIGNING, current, YearStep.YEAR_REVIEW):
        state = calendar.get_conference(step)
        is_over = step is YearStep.SIGNING and (state.is_past(turn.now) or not state.movable)
        if not (state.link or state.done or is_over):
            return YearConference(year, step)
    return YearConference(year, current)


def require_head(turn: Turn, cluster_id: int) -> None:
    """Refuse anybody who cannot plan a review."""
    access.require_right(
        turn.me, cluster_id, Right.RUN, access.get_year_to_finish(turn.me, cluster_id)
    )


def find_earliest_start(turn: Turn, text: str, planned: date) -> datetime:
    """Return the moment from which a typed day is looked for.

    In January, “14/1” for a year-end meeting that is planned for next January is in next January.
    """
    first_day = planned - _NEAR_PLAN
    if first_day <= turn.today:
        return turn.now

    start = make_moment_at_hour(first_day, time())
    with suppress(Refusal):
        day = parse_day(text, turn.today, days_back=(turn.today - first_day).days)
        # A wording such as “ngày mai” would name another day if it were read from that start.
        is_a_date = day == get_local_date(parse_moment(text, start))
        if is_a_date and day <= planned + _NEAR_PLAN:
            return start
    return turn.now


@on.show("schedule.which")
def ask_which_conference(
    turn: Turn, cluster_id: int, at: datetime, due_at: datetime | None = None
) -> Screen:
    """Ask which conference is held at a moment, unless it can only be one review's."""
    require_head(turn, cluster_id)
    conferences = list_open_conferences(turn.session, cluster_id, get_local_date(at), turn.now)
    if due_at:  # only a review has sheets
        conferences = list_reviews(turn, cluster_id, get_local_date(at))
    first = conferences[0]
    if len(conferences) == 1 and first.code:
        return show_proposed_deadlines(turn, cluster_id, first.code, at, first.year, due_at=due_at)

    is_new = can_correct_beginning(turn.session, cluster_id, turn.today)
    screen = view.ask_which_conference(cluster_id, conferences, at, due_at, turn.t, is_new=is_new)
    return replace(screen, kept=PlannedVenue(get_typed_venue(turn), None).kept)


def list_reviews(turn: Turn, cluster_id: int, day: date) -> list[YearConference]:
    """List the reviews whose conference can be held on a day, or else the current one."""
    conferences = list_open_conferences(turn.session, cluster_id, day, turn.now)
    _, year, code = find_current_review(turn.session, cluster_id, turn.today)
    return [x for x in conferences if x.code] or [YearConference(year, REVIEW_OF[code].conference)]


@on.show("schedule.propose")
def show_proposed_deadlines(
    turn: Turn,
    cluster_id: int,
    code: str,
    conference_at: datetime,
    year: int,
    is_changed: bool = False,
    due_at: datetime | None = None,
) -> Screen:
    """Propose deadlines for a review's conference, which if `is_changed` was the other review's."""
    review = parse_review_code(code)
    instead_of = get_other_conference(review) if is_changed else None
    try:
        proposal = propose_schedule(
            turn.session,
            turn.me,
            cluster_id,
            review,
            conference_at,
            turn.now,
            year=year,
            instead_of=instead_of,
            due_at=due_at,
        )
    except ConferenceTooSoon as refusal:
        if get_local_date(conference_at) != turn.today:
            raise
        starts_at = conference_at if conference_at > turn.now else None
        return view.render_conference_today(
            cluster_id, review, starts_at, refusal.describe(turn.t), turn.t
        )
    is_derived = _is_derived(turn, cluster_id, proposal.year, review)
    calendar = load_year_calendar(turn.session, cluster_id, proposal.year, turn.now)
    venue = load_planned_venue(turn, calendar, REVIEW_OF[review].conference)
    return view.render_proposed_deadlines(
        cluster_id,
        review,
        proposal,
        due_at,
        venue,
        turn.t,
        is_changed=is_changed,
        is_derived=is_derived,
    )


def _is_derived(turn: Turn, cluster_id: int, year: int, code: PeriodCode) -> bool:
    records = load_records(turn.session, [cluster_id], [year - 1, year], turn.today)
    return code in map_derived_periods(turn.session, records, year)


def get_other_conference(code: PeriodCode) -> YearStep:
    """Return the conference of the year's other review."""
    return next(review.conference for other, review in REVIEW_OF.items() if other is not code)


@on.letter("schedule")
def write_schedule_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell of adopted deadlines, unless others followed, or a letter of the meeting has them."""
    seat = access.get_seat(turn.me, params["cluster"])
    year = params["year"]
    code = PeriodCode(params["code"])
    calendar = load_year_calendar(turn.session, seat.cluster_id, year, turn.now, seat.unit_id)
    schedule = _get_told_schedule(calendar, code)
    if schedule.adopted_at != datetime.fromisoformat(params["at"]):
        return None
    invited_at = find_invitation_time(turn, calendar, REVIEW_OF[code].conference)
    if invited_at and (invited_at == schedule.adopted_at or params.get("has_notice")):
        return None
    return view.render_adopted_deadlines_letter(
        seat.cluster_name,
        year,
        code,
        schedule,
        turn.t,
        is_moved=params.get("moved", False),
        is_derived=_is_derived(turn, seat.cluster_id, year, code),
    )


def list_dates_for_meeting_letter(
    turn: Turn, meeting: Meeting, params: Mapping[str, Any]
) -> Sequence[Entry]:
    """List the deadlines that were adopted with the call or the change that a letter tells of."""
    code = next((code for code, review in REVIEW_OF.items() if review.kind == meeting.kind), None)
    if code is None:
        return ()
    key = (meeting.cluster_id, meeting.year)
    unit_id = access.get_seat(turn.me, meeting.cluster_id).unit_id
    schedule = _get_told_schedule(load_year_calendar(turn.session, *key, turn.now, unit_id), code)
    told_at = datetime.fromisoformat(params["at"]) if "at" in params else meeting.called_at
    if schedule.adopted_at != told_at:
        return ()
    is_derived = _is_derived(turn, *key, code)
    return view.list_dates_before_conference(code, schedule, turn.t, is_derived=is_derived)


def _get_told_schedule(calendar: YearCalendar, code: PeriodCode) -> Schedule:
    schedule = calendar.reviews[code]
    if schedule.preparatory_at:  # without an hour, unless the head gave one
        return replace(schedule, preparatory_at=calendar.plan[YearStep.PREPARATORY])
    return schedule
