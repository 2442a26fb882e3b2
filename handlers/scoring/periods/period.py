"""The head or the deputy opens a self-scoring period; the head moves its deadline."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any

from markupsafe import Markup

from handlers.criteria.criteria import list_editable_years, show_draft
from handlers.scoring.period_state import read_period_state
from handlers.scoring.periods import period_view as view
from handlers.scoring.schedule import warn_of_conference_conflict
from handlers.toolkit import on
from handlers.toolkit.arguments import PageNumber
from handlers.toolkit.deadlines import is_only_time, parse_deadline, parse_extension
from handlers.toolkit.field_kinds import ForOthers
from handlers.toolkit.formatting import format_table_title, period_name
from handlers.toolkit.screen import Screen
from handlers.toolkit.turn import Turn
from models.autopilot.actions.opening import keep_last_table
from models.autopilot.queries.criteria import find_standing_table
from models.criteria.actions import store_draft
from models.criteria.queries import find_current, get_cached_table
from models.criteria.refusals import NoCriteria
from models.criteria.rules.editing.settings import move_to_year
from models.criteria.rules.points import compute_end_of_grace
from models.meetings.actions.review_deadlines import move_review_deadline
from models.people import access
from models.people.access import Right
from models.people.queries.members import (
    list_review_speakers,
    map_unit_names,
)
from models.scoring import access as scoring_access
from models.scoring.actions import derived_periods
from models.scoring.actions import period as act
from models.scoring.queries.derived_periods import PeriodParts, load_source_periods
from models.scoring.queries.period import PeriodState, find_cancelled, list_table_periods
from models.scoring.queries.period_units import PlannedPeriod, list_period_units
from models.scoring.queries.progress_board import (
    find_sheet_id,
    list_cluster_periods,
    load_opened_codes,
)
from models.scoring.queries.sheet_deadlines import (
    compute_late_limit,
    compute_sheet_closing,
    find_late_terms,
    get_sheet_deadline,
)
from models.scoring.refusals import PeriodExists, PeriodNotInTable
from models.scoring.rules.stages import Stage
from models.scoring.tables import REVIEWS, Period, PeriodCode, Sheet
from models.shared.dates import compute_day_end
from models.shared.grammar.period_days import find_period_days
from models.shared.points import ZERO
from models.shared.refusals import DateInPast, UnknownButton
from models.shared.years import YearKind
from models.year.actions.review_stages import keep_stages_derived
from models.year.queries.calendar import find_planned_deadline
from models.year.queries.current_review import find_closing_year
from models.year.queries.review_deadlines import load_current_schedule, load_schedule
from models.year.queries.working_years import find_working_year
from models.year.rules.review_deadlines import Milestone

OFFERED_DAYS = (7, 14, 21, 30)
OFFERED_FOR_A_WEEK = (1, 2, 3)
GRACE_OF_A_WEEK = 5
STILL_TIMELY = timedelta(days=45)
"""For this long after its last day, a period is still the one to propose."""


@on.show("period.new")
def ask_period(turn: Turn, cluster_id: int, page: PageNumber = 0) -> Screen:
    """Ask which period to open; a quarter or a month is offered once it has begun."""
    finishes = access.get_year_to_finish(turn.me, cluster_id)
    access.require_right(turn.me, cluster_id, Right.OPEN_SCORING, finishes)
    offered = {
        year: codes
        for year, codes in _map_openable(turn, cluster_id).items()
        if access.holds_right(turn.me, cluster_id, Right.OPEN_SCORING, year)
    }
    proposed = _propose_period(turn, cluster_id, offered)
    return view.ask_period(cluster_id, offered, page, turn.t, proposed)


def _map_openable(turn: Turn, cluster_id: int) -> dict[int, list[PeriodCode]]:
    """Map this year to its openable periods, and last year while it is still being scored."""
    year = turn.get_current_year(cluster_id)
    offered = {year: _list_openable(turn, cluster_id, year)}

    left_over = _list_openable(turn, cluster_id, year - 1)
    is_closing = find_closing_year(turn.session, cluster_id, turn.today) < year
    # Weeks are counted through a school year and its holidays, also in a cluster of calendar years.
    has_weeks_left = turn.today <= YearKind.SCHOOL.compute_month_end(year, 1) and any(
        code.is_week for code in left_over
    )
    if has_weeks_left or (is_closing and PeriodCode.YEAR_END in left_over):
        offered[year - 1] = left_over
    return offered


def _propose_period(
    turn: Turn, cluster_id: int, offered: Mapping[int, Sequence[PeriodCode]]
) -> tuple[PeriodCode, int] | None:
    """Return the next week, else the first period of the year at hand that is not long past."""
    for year in sorted(offered):
        if offered[year] and offered[year][0].is_week:
            return offered[year][0], year
    first = find_working_year(turn.session, cluster_id, turn.today)
    year_kind = turn.get_year_kind(cluster_id)
    timely = (
        (code, year)
        for year in sorted(offered)
        for code in offered[year]
        if year >= first
        and (
            code is PeriodCode.YEAR_END
            or turn.today <= find_period_days(code, year, year_kind)[1] + STILL_TIMELY
        )
    )
    return next(timely, None)


def _list_openable(turn: Turn, cluster_id: int, year: int) -> list[PeriodCode]:
    """Return the periods of a year that can be opened now, the next week first."""
    periods = _list_period_codes(turn, cluster_id, year)
    opened = load_opened_codes(turn.session, cluster_id, year)
    weeks = [code for code in periods if code.is_week]
    reached = max((number for number, code in enumerate(weeks, 1) if code in opened), default=0)
    year_kind = turn.get_year_kind(cluster_id)
    longer = [
        code
        for code in periods
        if not code.is_week
        and (code in REVIEWS or find_period_days(code, year, year_kind)[0] <= turn.today)
    ]
    following = weeks[reached:]
    passed = weeks[:reached]
    offered = [*following[:1], *longer, *following[1:], *passed]
    return [code for code in offered if code not in opened]


def _list_period_codes(turn: Turn, cluster_id: int, year: int) -> Sequence[PeriodCode]:
    """Return the periods of the year's criteria table, or both reviews while it has none."""
    criteria = find_standing_table(turn.session, cluster_id, year)
    if criteria is None:
        return REVIEWS
    table = get_cached_table(turn.session, criteria.id, criteria.content_hash).table
    return list_table_periods(table, turn.get_year_kind(cluster_id))


@on.show("period.all")
def list_periods(turn: Turn, cluster_id: int, page: PageNumber = 0) -> Screen:
    """List all periods that the cluster has opened, the newest first."""
    seat = access.get_seat(turn.me, cluster_id)
    periods = [
        (
            period.id,
            period_name(period.code, period.year, turn.t),
            find_sheet_id(turn.session, period.id, seat.unit_id) if seat.unit_id else None,
        )
        for period in list_cluster_periods(turn.session, seat.cluster_id)
    ]
    return view.render_periods(seat.cluster_id, periods, page, turn.t)


@on.show("period.due", takes_reply="date")
def ask_deadline(turn: Turn, cluster_id: int, year: int, code: PeriodCode) -> Screen:
    """Ask for the deadline, unless the year lacks criteria or the period adds up shorter ones."""
    access.require_right(turn.me, cluster_id, Right.OPEN_SCORING, year)
    is_head = access.holds_right(turn.me, cluster_id, Right.MANAGE, year)
    if find_standing_table(turn.session, cluster_id, year) is None:
        if not is_head:
            raise NoCriteria(year)
        return view.prompt_for_missing_criteria(cluster_id, year, code, turn.t)
    parts = load_source_periods(turn.session, cluster_id, year, code)
    if parts is not None:
        access.require_right(turn.me, cluster_id, Right.RUN, year)
        return _render_parts(turn, cluster_id, year, code, parts)
    if code not in _list_period_codes(turn, cluster_id, year):
        raise PeriodNotInTable
    durations = OFFERED_FOR_A_WEEK if code.is_week else OFFERED_DAYS
    usual = [compute_day_end(turn.today + timedelta(days=days)) for days in durations]
    planned = find_planned_deadline(turn.session, cluster_id, year, code, turn.now)
    schedule = load_schedule(turn.session, cluster_id, year, code)
    offers = [
        at
        for at in usual
        if not warn_of_conference_conflict(schedule, Milestone.SCORING, at, turn.now, turn.t)
    ]
    cancelled_id = find_cancelled(turn.session, cluster_id, year, code) if is_head else None
    return view.ask_due(cluster_id, year, code, offers, turn.t, planned, cancelled_id)


def _render_parts(
    turn: Turn, cluster_id: int, year: int, code: PeriodCode, parts: PeriodParts
) -> Screen:
    """Show the periods that would be added up, and the units that have not submitted in them."""
    planned = PlannedPeriod(cluster_id=cluster_id, year=year, code=code, due_at=turn.now)
    units = list_period_units(turn.session, planned, turn.today)
    names = map_unit_names(turn.session, units, turn.today)
    short_names = {unit_id: names[unit_id][1] for unit_id in units}
    warnings = view.warn_of_unsubmitted(parts, short_names, year, turn.t)
    warnings += view.warn_of_corrected(parts, short_names, year, turn.t)
    return view.render_component_periods(cluster_id, year, code, parts, turn.t, warnings)


@on.act("period.sample")
def draft_sample_table(turn: Turn, cluster_id: int, year: int, code: PeriodCode) -> Screen:
    """Make the sample the draft of a year without a criteria table, for the head to adopt."""
    access.require_right(turn.me, cluster_id, Right.RUN)
    read_sample_table = turn.installation.read_sample_table
    if read_sample_table is None or year not in list_editable_years(turn, cluster_id):
        raise UnknownButton
    if find_current(turn.session, cluster_id, year) is not None:
        return ask_deadline(turn, cluster_id, year, code)
    sample = move_to_year(turn.parse(read_sample_table), year)
    row = store_draft(turn.session, turn.me, cluster_id, sample, turn.now)
    notice = turn.t("This is a sample, not an official table. The head can change any item.")
    return show_draft(turn, row).with_notice(notice)


@on.act("period.taken")
def add_up_periods(
    turn: Turn, cluster_id: int, year: int, code: PeriodCode = PeriodCode.YEAR_END
) -> Screen:
    """Make a period's score table from the agreed tables of its shorter periods."""
    period_id = derived_periods.add_up(turn.session, turn.me, cluster_id, year, code, turn.now)
    return view.render_added_up(_load_period(turn, period_id), turn.t)


@on.text("period.due", kind=ForOthers())
def read_deadline(turn: Turn, cluster_id: int, year: int, code: PeriodCode) -> Screen:
    """Preview the period with the typed deadline."""
    access.require_right(turn.me, cluster_id, Right.OPEN_SCORING, year)
    return preview_period(turn, cluster_id, year, code, parse_deadline(turn.text, turn.written))


@on.show("period.preview")
def preview_period(
    turn: Turn,
    cluster_id: int,
    year: int,
    code: PeriodCode,
    due_at: datetime,
    grace_days: int | None = None,
) -> Screen:
    """Show the terms of the period to be opened, and how many units will be told."""
    access.require_right(turn.me, cluster_id, Right.OPEN_SCORING, year)
    if grace_days is None:
        grace_days = _propose_grace_days(turn, cluster_id, year, code, due_at)
    else:
        _check_grace_days(grace_days)
    parts = load_source_periods(turn.session, cluster_id, year, code)
    if parts is not None:
        access.require_right(turn.me, cluster_id, Right.RUN, year)
        return _render_parts(turn, cluster_id, year, code, parts)
    if due_at <= turn.now:
        raise DateInPast(due_at)
    if code.value in load_opened_codes(turn.session, cluster_id, year):
        raise PeriodExists
    criteria = find_standing_table(turn.session, cluster_id, year)
    if criteria is None:
        raise NoCriteria(year)
    per_day, cap = act.get_late_terms(turn.session, cluster_id, criteria.year)
    planned = PlannedPeriod(cluster_id=cluster_id, year=year, code=code, due_at=due_at)
    units = list_period_units(turn.session, planned, turn.today)
    names = map_unit_names(turn.session, units, turn.today)
    people = list_review_speakers(turn.session, cluster_id, turn.today)
    told = {x.person_id for x in people if x.reachable and x.unit_id in (None, *units)}
    joined = {person.unit_id for person in people if person.joined}
    reached = {person.unit_id for person in people if person.reachable}
    table = get_cached_table(turn.session, criteria.id, criteria.content_hash).table
    plan = view.PeriodPlan(
        cluster_id=cluster_id,
        cluster_name=access.get_seat(turn.me, cluster_id).cluster_name,
        year=year,
        code=code,
        due_at=due_at,
        closes_at=compute_end_of_grace(due_at, grace_days),
        grace_days=grace_days,
        late_per_day=per_day,
        late_cap=cap,
        criteria_title=format_table_title(criteria.title, turn.t),
        units=len(units),
        people=len(told),
        missing=tuple(names[unit_id][1] for unit_id in units if unit_id not in joined),
        is_head=access.holds_right(turn.me, cluster_id, Right.MANAGE, year),
        items=len(table.standard_codes),
        points=sum((part.max for part in table.sections), ZERO),
        unreached=len({*units} - reached),
    )
    warning = _warn_of_deadline(turn, plan, due_at, plan.closes_at)
    return view.render_preview(plan, turn.now, turn.t, warning)


def _propose_grace_days(
    turn: Turn, cluster_id: int, year: int, code: PeriodCode, due_at: datetime
) -> int:
    """Return days of grace that fit the conference and, for a week, end before the next one."""
    usual = GRACE_OF_A_WEEK if code.is_week else act.DEFAULT_GRACE_DAYS
    return load_schedule(turn.session, cluster_id, year, code).fit_grace_days(due_at, usual)


def _check_grace_days(grace_days: int) -> None:
    if grace_days not in range(view.GRACE_BELOW):
        raise UnknownButton


def _warn_of_deadline(
    turn: Turn, period: view.PeriodPlan | Period, due_at: datetime, late_until: datetime
) -> Markup:
    """Say why a deadline, or else the end of its late days, does not fit the conference."""
    schedule = load_current_schedule(turn.session, period.cluster_id, period.year, period.code)
    warning = warn_of_conference_conflict(schedule, Milestone.SCORING, due_at, turn.now, turn.t)
    return warning or warn_of_conference_conflict(
        schedule, Milestone.LATE, late_until, turn.now, turn.t
    )


@on.act("period.open")
def open_period(
    turn: Turn, cluster_id: int, year: int, code: PeriodCode, due_at: datetime, grace_days: int
) -> Screen:
    """Open the period. A second press opens no second one."""
    access.require_right(turn.me, cluster_id, Right.OPEN_SCORING, year)
    _check_grace_days(grace_days)
    if abs(year - turn.get_current_year(cluster_id)) <= 1:
        keep_last_table(turn.session, cluster_id, year, turn.now)
    with keep_stages_derived(turn.session, cluster_id, year, turn.now):
        period_id = act.open_period(
            turn.session, turn.me, cluster_id, year, code, due_at, grace_days, turn.now
        )
    period = turn.session.get_one(Period, period_id)
    state = read_period_state(turn, period)
    _, sheet_id = _adapt_to_reader(turn, state)
    return view.render_opened(state, turn.t, sheet_id)


def _load_period(turn: Turn, period_id: int, right: Right | None = Right.RUN) -> PeriodState:
    return read_period_state(
        turn, scoring_access.load_period(turn.session, turn.me, period_id, right)
    )


@on.show("period.move")
def ask_new_deadline(turn: Turn, period_id: int) -> Screen:
    """Ask the head for another deadline."""
    return view.ask_new_deadline(_load_period(turn, period_id), turn.now, turn.t)


@on.text("period.move", kind=ForOthers(claims=is_only_time))
def read_new_deadline(turn: Turn, period_id: int) -> Screen:
    """Read the typed deadline back for confirmation."""
    present = _load_period(turn, period_id).due_at
    return confirm_new_deadline(turn, period_id, parse_extension(turn.text, present, turn.written))


@on.show("period.sure")
def confirm_new_deadline(turn: Turn, period_id: int, due_at: datetime) -> Screen:
    """Ask before the deadline is moved, with a warning if it does not fit the conference."""
    period = scoring_access.load_period(turn.session, turn.me, period_id, Right.RUN)
    late_until = compute_late_limit(due_at, *find_late_terms(period, due_at))
    warning = _warn_of_deadline(turn, period, due_at, late_until)
    return view.confirm_deadline_change(
        read_period_state(turn, period), due_at, late_until, warning, turn.t
    )


@on.act("period.moved")
def move_deadline(turn: Turn, period_id: int, due_at: datetime) -> Screen:
    """Move the period's deadline."""
    move_review_deadline(turn.session, turn.me, period_id, due_at, turn.now)
    return view.render_deadline_moved(_load_period(turn, period_id), turn.t)


@on.act("period.extend", idempotent=True)
def extend_deadline(turn: Turn, period_id: int, due_at: datetime) -> Screen:
    """Move the deadline from a letter, which may be old, and so never to an earlier time."""
    return move_deadline(turn, period_id, max(due_at, _load_period(turn, period_id).due_at))


def _adapt_to_reader(turn: Turn, period: PeriodState) -> tuple[PeriodState, int | None]:
    """Return a period with the dates of the reader's sheet, and that sheet's id if she has one.

    Of several sheets it is the one that is due first.
    """
    seats = turn.me.add_period_seats(period.period_id).seats
    units = (seat.unit_id for seat in seats if seat.cluster_id == period.cluster_id)
    sheet_ids = (
        find_sheet_id(turn.session, period.period_id, unit_id) for unit_id in units if unit_id
    )
    sheets = [turn.session.get_one(Sheet, sheet_id) for sheet_id in sheet_ids if sheet_id]
    if not sheets:
        return period, None

    row = turn.session.get_one(Period, period.period_id)
    sheet = min(sheets, key=lambda sheet: get_sheet_deadline(sheet, row))
    own = replace(
        period, due_at=get_sheet_deadline(sheet, row), closes_at=compute_sheet_closing(sheet, row)
    )
    return own, sheet.id


@on.letter("opened", calls=True)
def write_opened_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Announce that the period is open, unless it has closed, or the reader has a receipt."""
    period = _load_period(turn, params["period"], right=None)
    has_receipt = params.get("is_own") and params.get("author")
    if period.stage is not Stage.SCORING or has_receipt:
        return None
    period, sheet_id = _adapt_to_reader(turn, period)
    if turn.now > period.closes_at:
        return None
    return view.render_opened_letter(period, sheet_id, turn.t, turn.now)


@on.letter("moved")
def write_moved_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Announce the new deadline, unless it has been moved again."""
    period = _load_period(turn, params["period"], right=None)
    if params.get("due", period.due_at.isoformat()) != period.due_at.isoformat():
        return None
    period, sheet_id = _adapt_to_reader(turn, period)
    return view.render_moved_letter(period, sheet_id, turn.t)
