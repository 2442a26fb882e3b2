"""The menus, counted: few entries on two levels, and a way to every screen that they omit."""

from collections import Counter
from datetime import UTC, datetime, timedelta

from handlers.home.main_menu import list_section_buttons
from handlers.toolkit.i18n import translator
from handlers.toolkit.route import get_route_name
from models.people.tables import Role
from models.scoring.tables import PeriodCode
from tests.home.walking import draw, list_buttons
from tests.scoring.cross_scoring.rounds import Round
from tests.scoring.way import PeriodDriver
from tests.year.calendar_helpers import Year

HEAD_LIMIT, REPRESENTATIVE_LIMIT = 25, 15


def list_entries(stage, phone):
    """List the routes of the main menu's lines, and of the lines of the menus that these open."""
    sections = [line.to for line in list_section_buttons(1, translator("vi"))]
    menus = [draw(stage, phone, route) for route in sections if route.startswith("menu.")]
    return sections, [way.to for menu in menus for way in menu.buttons if way.role != "back"]


def list_links(stage, phone, route):
    return {get_route_name(way.to) for way in list_buttons(draw(stage, phone, route))}


def reach_cross_scoring(stage):
    """Score half a year, then let the year's sheets be cross-scored; all features are on."""
    Year(stage, 2026).in_force()
    PeriodDriver(stage, code=PeriodCode.MID_YEAR)
    return Round(stage)


def play_fullest_moments(stage):
    cross = reach_cross_scoring(stage)
    yield "cross-scoring"
    cross.score_all()
    cross.close()
    cross.way.appraise_all()
    yield "appraised"
    cross.way.open()
    yield "review"
    stage.clock.advance(timedelta(days=4))
    cross.way.agree()
    yield "agreed"
    stage.clock.advance(datetime(2027, 1, 20, 2, tzinfo=UTC) - stage.clock())
    yield "two years at once"


async def test_the_menus_have_few_entries_on_two_levels_and_each_screen_once(stage):
    limits = {
        await stage.head(): HEAD_LIMIT,
        await stage.joins("Cục Thống kê"): HEAD_LIMIT,  # the deputy head
        await stage.joins("Kho bạc"): REPRESENTATIVE_LIMIT,
        await stage.joins("Cục Hải quan", Role.OFFICER): REPRESENTATIVE_LIMIT,
    }
    most = Counter()
    for moment in play_fullest_moments(stage):
        for phone, limit in limits.items():
            sections, lines = list_entries(stage, phone)
            # A route may open another's screen, so the screens themselves are compared.
            screens = [draw(stage, phone, route).route for route in (*sections, *lines)]
            names = [get_route_name(route) for route in screens]
            most[limit] = max(most[limit], len(screens))

            assert len(screens) <= limit, moment
            assert len(set(names)) == len(names), moment
            assert [name for name in names[len(sections) :] if name.startswith("menu.")] == []

    help_entry = 0 if stage.by_page else 1  # the page has the help in its own menu
    assert most == {HEAD_LIMIT: 24 + help_entry, REPRESENTATIVE_LIMIT: 14 + help_entry}


async def test_what_no_menu_lists_is_offered_by_the_screen_that_it_belongs_to(stage):
    head, unit = await stage.head(), await stage.joins("Kho bạc")
    period_id = reach_cross_scoring(stage).period_id
    activities = "movement.list registration.year consult.list practice.list ask.list"
    offered = [
        (head, f"board.show:{period_id}", "ranking.show cross.progress period.all"),
        (head, "people.show:1", "secretary.ask"),
        (head, "settings.show", "seats.show"),
        (head, "criteria.show:1", "criteria.file"),
        (head, "announce.list:1", activities),
        (unit, f"board.show:{period_id}", "cross.task period.all"),
        (unit, "settings.show", "seats.show"),
        (unit, "announce.list:1", activities),
        (unit, "agenda.list:1", "honours.show record.show handover.show"),
        (unit, "calendar.show:1", "basis.plan calendar.file calendar.step"),
    ]

    for phone, route, names in offered:
        listed = {get_route_name(line) for line in list_entries(stage, phone)[1]}
        assert get_route_name(route) in listed
        assert set(names.split()) <= list_links(stage, phone, route) - listed, route
    for menu, name in (
        ("announce.list:1", "features.list"),
        ("menu.scoring:1", "features.list"),
        ("menu.meetings:1", "handover.show"),
    ):
        assert name in list_links(stage, head, menu)
        assert name not in list_links(stage, unit, menu)


async def test_the_papers_of_an_earlier_period_are_found_with_that_period(stage):
    unit = await stage.joins("Kho bạc")
    earlier = PeriodDriver(stage, code=PeriodCode.MID_YEAR)
    earlier.submit_all()
    earlier.close()
    earlier.open()
    PeriodDriver(stage)
    board, sheet = f"board.show:{earlier.period_id}", f"sheet.show:{earlier.sheet_of('Kho bạc')}"

    assert {board, sheet} <= {way.to for way in draw(stage, unit, "period.all:1").buttons}
    assert "sheet.paper" in list_links(stage, unit, sheet)
    assert "ranking.show" in list_links(stage, unit, board)


async def test_a_dossier_is_offered_only_for_a_year_in_which_the_cluster_worked(stage):
    head = await stage.head()
    assert "dossier.show" not in list_links(stage, head, "menu.meetings:1")

    PeriodDriver(stage)
    assert "dossier.show" in list_links(stage, head, "menu.meetings:1")
