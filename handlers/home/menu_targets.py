"""Where the main menu leads: each section opens what matters there now, for any reader."""

from handlers import on
from handlers.home import menus
from handlers.home.home import show_home
from handlers.layout import Layout
from handlers.navigation import make_home_row
from handlers.scoring.score_table import ranking
from handlers.scoring.sheets import sheet
from handlers.screen import Screen, button, compose
from handlers.turn import Turn
from models.people.access import Right, has_right
from models.scoring.queries.progress_board import find_sheet_id, latest_period, list_cluster_periods
from models.scoring.rules.stages import Stage
from models.shared.topic_names import cluster_topic


def _is_member(turn: Turn) -> bool:
    """Return whether the person sits in a cluster. Everybody else has only the home screen."""
    return turn.person is not None and turn.person.seat is not None and turn.person.body is None


@on.show("section.scoring")
def open_scoring_section(turn: Turn) -> Screen:
    """Open the menu of the current cluster's periods, sheets and score tables."""
    if not _is_member(turn):
        return show_home(turn)
    return menus.show_scoring_menu(turn, turn.seat.cluster_id)


@on.show("section.more")
def open_more_section(turn: Turn) -> Screen:
    """Open the menu of all that the other sections do not hold."""
    if not _is_member(turn):
        return show_home(turn)
    return menus.show_more_menu(turn, turn.seat.cluster_id)


@on.show("section.sheet")
def open_sheet_section(turn: Turn) -> Screen:
    """Open the unit's sheet of the latest period, or else the scoring menu."""
    if not _is_member(turn):
        return show_home(turn)
    seat = turn.seat
    period = latest_period(turn.session, seat.cluster_id)
    if (
        period
        and seat.unit_id
        and (sheet_id := find_sheet_id(turn.session, period.id, seat.unit_id))
    ):
        return sheet.show_sheet(turn, sheet_id)
    return menus.show_scoring_menu(turn, seat.cluster_id)


@on.show("section.results")
def open_results_section(turn: Turn) -> Screen:
    """Open the latest score table that the person may see."""
    if not _is_member(turn):
        return show_home(turn)
    seat = turn.seat
    for period in list_cluster_periods(turn.session, seat.cluster_id):
        if period.stage.is_open or (
            period.stage is Stage.APPRAISAL and has_right(seat, Right.SEE_POINTS, period.year)
        ):
            return ranking.show_table(turn, period.id)
    t = turn.t
    layout = Layout(
        t("No score table yet"), body=t("It appears here once the sheets are appraised.")
    )
    rows = (
        (button(t("Scoring, ballots"), "agenda.list", seat.cluster_id, role="menu"),),
        make_home_row(t),
    )
    return compose(layout, rows, route="section.results", topic=cluster_topic(seat.cluster_id))


@on.show("section.meeting")
def open_meetings_section(turn: Turn) -> Screen:
    """Open the menu of the current cluster's meetings and votes."""
    if not _is_member(turn):
        return show_home(turn)
    return menus.show_meetings_menu(turn, turn.seat.cluster_id)


@on.show("section.papers")
def open_papers_section(turn: Turn) -> Screen:
    """Open the list of the current cluster's papers."""
    if not _is_member(turn):
        return show_home(turn)
    return menus.show_papers_menu(turn, turn.seat.cluster_id)
