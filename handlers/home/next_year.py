"""Begin a year by one confirmation: last year's table, honours and calendar."""

from collections.abc import Mapping
from typing import Any

from handlers import on
from handlers.criteria import criteria
from handlers.criteria.consultation_warning import warn_of_consultation
from handlers.home.home import show_home
from handlers.home.next_year_view import render_carry_over
from handlers.layout import Layout
from handlers.screen import Screen, button, compose
from handlers.turn import Turn
from models.criteria.queries import require_version
from models.next_year.actions import carry_over
from models.next_year.queries import TableSource, plan_carry_over
from models.people import access
from models.people.access import Right
from models.shared.refusals import UnknownButton


def _require_year(turn: Turn, cluster_id: int, year: int) -> None:
    access.require(turn.me, cluster_id, Right.RUN)
    if abs(year - turn.today.year) > 1:
        raise UnknownButton


@on.show("year.start")
def show_carry_over(turn: Turn, cluster_id: int, year: int) -> Screen:
    """Show what the year would begin with; ask for a table if the cluster has never had one."""
    _require_year(turn, cluster_id, year)
    plan = plan_carry_over(turn.session, cluster_id, year, turn.now)
    if plan is None:
        return criteria.show_criteria_table(turn, cluster_id, year)
    if not (plan.adopts_table or plan.issues_calendar or plan.consultation_id):
        return show_home(turn).with_notice(turn.t("✅ The year %(year)s has begun.", year=year))
    if not (plan.adopts_table and plan.source is TableSource.DRAFT):
        return render_carry_over(plan, turn.now, turn.t)
    draft = require_version(turn.session, turn.me, plan.table.version.set_id)
    return render_carry_over(plan, turn.now, turn.t, *warn_of_consultation(turn, draft))


@on.act("year.begin")
def begin_year(turn: Turn, cluster_id: int, year: int, shown: str) -> Screen:
    """Carry over what was shown, and lead on from the home screen."""
    _require_year(turn, cluster_id, year)
    carry_over(turn.session, turn.me, cluster_id, year, shown, turn.now)
    return show_home(turn).with_notice(turn.t("✅ The year %(year)s has begun.", year=year))


@on.letter("year-to-begin", daytime=True)
def write_invitation_to_begin(turn: Turn, params: Mapping[str, Any]) -> Screen | None:
    """Ask the head to begin the year, unless its table and calendar are in force by now."""
    t, cluster_id, year = turn.t, params["cluster"], params["year"]
    if not access.may(turn.me, cluster_id, Right.RUN):
        return None
    plan = plan_carry_over(turn.session, cluster_id, year, turn.now)
    if plan is None or not (plan.adopts_table or plan.issues_calendar):
        return None
    label = t("Begin the year %(year)s", year=year)
    layout = Layout(
        label,
        context=access.seat_in(turn.me, cluster_id).cluster_name,
        body=t("One confirmation carries over the criteria table, honours and calendar."),
    )
    return compose(layout, ((button(label, "year.start", cluster_id, year, style="primary"),),))
