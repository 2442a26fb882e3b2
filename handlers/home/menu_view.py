"""The menus behind the home screen. Each screen stands in one of them, or in none.

What is seldom needed is offered by the screen that it belongs to.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from markupsafe import Markup

from handlers.home.recent_decisions import offer_repairs
from handlers.home.tasks.task import strip_leading_emoji
from handlers.toolkit.i18n import Translator
from handlers.toolkit.layout import Layout
from handlers.toolkit.layout_parts import collect
from handlers.toolkit.navigation import make_home_row
from handlers.toolkit.route import pack
from handlers.toolkit.screen import Button, Role, Screen, button, compose
from models.people.access import Right, Seat, has_right
from models.scoring.queries.cross_scores import Crossing
from models.scoring.queries.progress_board import Board
from models.scoring.tables import PeriodCode
from models.shared.topic_names import make_cluster_topic


@dataclass(frozen=True, slots=True)
class MenuFacts:
    """The facts that decide which menu items a person has in a cluster."""

    seat: Seat
    year: int
    """The year under review, whose dossier the menus open."""
    board: Board | None
    sheet_id: int | None
    """The unit's own sheet of the last period."""
    unread: int
    has_dossier: bool
    """Something was scored or met on in that year."""
    mid_review_year: int | None
    """The year of the latest mid-year review, unless it is before `year`."""
    by_page: bool
    crossing: Crossing | None
    """The last period's cross-scoring, while it can take place."""

    @property
    def cluster_id(self) -> int:
        """The id of the seat's cluster."""
        return self.seat.cluster_id


def restyle_button(way: Button, role: Role = "menu") -> Button:
    """Return a button in that role, without its emoji and its emphasis."""
    labels = strip_leading_emoji(way.label), strip_leading_emoji(way.full_label)
    return replace(way, label=labels[0], full_label=labels[1], style="", role=role)


def _render_menu(
    title: Markup, menu: MenuFacts, name: str, choices: Sequence[Button], t: Translator
) -> Screen:
    rows = (*((restyle_button(choice),) for choice in choices), make_home_row(t))
    layout = Layout(title, section=menu.seat.cluster_name)
    route = pack(f"menu.{name}", menu.cluster_id, 0)
    return compose(layout, rows, route=route, topic=make_cluster_topic(menu.cluster_id))


def render_scoring_menu(ways: MenuFacts, t: Translator) -> Screen:
    """Draw the menu of the latest period and the criteria."""
    board = ways.board
    runs = has_right(ways.seat, Right.RUN)
    buttons = []
    if ways.sheet_id is not None:
        buttons.append(button(t("📋 Our self-assessment"), "sheet.show", ways.sheet_id))
    if board is not None:
        buttons.append(button(t("📊 Progress board"), "board.show", board.period.period_id))
        if board.may_appraise and has_right(ways.seat, Right.SEE_POINTS, board.period.year):
            buttons.append(button(t("⚖️ Appraisal"), "appraisal.show", board.period.period_id))
        if ways.crossing and ways.crossing.may_set_up:  # once open, it is on the progress board
            label = t("🔎 Set up cross-scoring")
            buttons.append(button(label, "cross.setup", board.period.period_id))
    if has_right(ways.seat, Right.OPEN_SCORING):
        buttons.append(button(t("🗓 Open a self-scoring period"), "period.new", ways.cluster_id))
    criteria = "criteria.show" if runs else "criteria.table"
    buttons.append(button(t("📑 Criteria table"), criteria, ways.cluster_id))
    if runs:  # cross-scoring and scoring item by item are switched there
        buttons.append(button(t("Optional features"), "features.list", ways.cluster_id))
    return _render_menu(t("Scoring"), ways, "scoring", buttons, t)


def render_meetings_menu(ways: MenuFacts, t: Translator) -> Screen:
    """Draw the menu of meetings, votes and the papers that come of them."""
    cluster_id = ways.cluster_id
    year = ways.year
    mid_year = ways.mid_review_year or year
    led_year = has_right(ways.seat, Right.RUN, year)
    report = t("📝 The cluster's mid-year report %(year)s", year=mid_year)
    dossier = t("🗂 Dossier of proposals for honours %(year)s", year=year)
    buttons = collect(
        button(t("🤝 Meetings"), "meeting.list", cluster_id),
        button(t("🗳 Votes and results"), "agenda.list", cluster_id),
        has_right(ways.seat, Right.RUN) and button(t("Quick vote"), "quick.new", cluster_id),
        button(t("✍️ Emulation agreement"), "agreement.year", cluster_id),
        ways.mid_review_year is not None
        and has_right(ways.seat, Right.RUN, mid_year)
        and button(report, "report.review", cluster_id, mid_year, PeriodCode.MID_YEAR.value),
        led_year and ways.has_dossier and button(dossier, "dossier.show", cluster_id, year),
        led_year and button(t("🤝 Handover"), "handover.show", cluster_id, year),
    )
    return _render_menu(t("Meetings, votes"), ways, "meetings", buttons, t)


def render_more_menu(ways: MenuFacts, t: Translator) -> Screen:
    """Draw the menu of all that the other sections do not hold."""
    cluster_id = ways.cluster_id
    seat = ways.seat
    news = t("Announcements, activities") + (f" ({ways.unread})" if ways.unread else "")
    buttons = collect(
        button(t("To-do list"), "reminders.mine"),
        button(news, "announce.list", cluster_id),
        button(t("Calendar"), "calendar.show", cluster_id),
        has_right(seat, Right.INVITE) and button(t("👥 Units, people"), "people.show", cluster_id),
        has_right(seat, Right.REMIND) and button(t("📨 Reminders"), "reminders.plan", cluster_id),
        bool(has_right(seat, Right.RUN) or seat.finishes) and offer_repairs(cluster_id, t),
        button(t("Settings"), "settings.show"),
        not ways.by_page and button(t("Help"), "help.show"),  # the page's ☰ has it
    )
    return _render_menu(t("Other sections"), ways, "all", buttons, t)
