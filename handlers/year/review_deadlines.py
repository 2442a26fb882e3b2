"""The head gives the day of a conference, and adopts the deadlines proposed for it."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import datetime
from typing import Any

from handlers import on
from handlers.field_kinds import ForOthers
from handlers.screen import Screen
from handlers.turn import Turn
from handlers.year import review_deadlines_view as view
from models.meetings.actions.review_deadlines import propose_schedule
from models.meetings.rules import read_start
from models.people import access
from models.people.access import Right
from models.scoring.tables import PeriodCode
from models.shared.dates import local_date
from models.shared.refusals import UnknownButton
from models.year.queries.calendar import year_calendar
from models.year.queries.review_deadlines import REVIEW_OF
from models.year.refusals import ConferenceTooSoon
from models.year.rules.steps import YearStep, review_year

MID_YEAR_MONTHS = range(4, 10)
"""A conference in these months is taken for the mid-year one, until the head says otherwise."""


def parse_review_code(code: str) -> PeriodCode:
    """Read which review a button names; UnknownButton for any other period."""
    if code not in {*REVIEW_OF}:
        raise UnknownButton
    return PeriodCode(code)


@on.show("schedule.day")
def ask_conference_day(turn: Turn, cluster_id: int) -> Screen:
    """Ask the head for the day from which the deadlines are counted back."""
    access.require(turn.me, cluster_id, Right.RUN, review_year(turn.today))
    return view.ask_conference_day(cluster_id, turn.t)


@on.text("schedule.day", kind=ForOthers())
def take_conference_day(turn: Turn, cluster_id: int) -> Screen:
    """Propose deadlines for a typed day."""
    at = read_start(turn.text, turn.now).replace(second=0)  # a button holds whole minutes
    return propose_deadlines_for_date(turn, cluster_id, choose_review_by_month(at), at)


def choose_review_by_month(at: datetime) -> PeriodCode:
    """Return the review that a conference at that moment most likely closes."""
    return PeriodCode.MID_YEAR if local_date(at).month in MID_YEAR_MONTHS else PeriodCode.YEAR_END


@on.show("schedule.propose")
def show_proposed_deadlines(
    turn: Turn, cluster_id: int, code: str, conference_at: datetime
) -> Screen:
    """Propose deadlines for the conference that a button names."""
    return propose_deadlines_for_date(turn, cluster_id, parse_review_code(code), conference_at)


def propose_deadlines_for_date(
    turn: Turn, cluster_id: int, code: PeriodCode, at: datetime
) -> Screen:
    """Show the deadlines proposed for a conference that begins `at` that moment."""
    try:
        proposal = propose_schedule(turn.session, turn.me, cluster_id, code, at, turn.now)
    except ConferenceTooSoon as refusal:
        if local_date(at) != turn.today:
            raise
        starts_at = at if at > turn.now else None
        return view.render_conference_today(
            cluster_id, code, starts_at, refusal.said(turn.t), turn.t
        )
    return view.render_proposed_deadlines(cluster_id, code, proposal, turn.t)


@on.letter("schedule")
def write_schedule_letter(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Tell of adopted deadlines, unless others have been adopted since."""
    seat = access.seat_in(turn.me, params["cluster"])
    year = params["year"]
    code = PeriodCode(params["code"])
    calendar = year_calendar(turn.session, seat.cluster_id, year, turn.now, seat.unit_id)
    schedule = calendar.reviews[code]
    if schedule.adopted_at != datetime.fromisoformat(params["at"]):
        return None
    if schedule.preparatory_at:  # without an hour, unless the head gave one
        schedule = replace(schedule, preparatory_at=calendar.plan[YearStep.PREPARATORY])
    return view.render_adopted_deadlines_letter(seat.cluster_name, year, code, schedule, turn.t)
