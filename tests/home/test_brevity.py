"""Home stays short and cheap: few choices, nothing far ahead, few statements."""

from datetime import UTC, datetime, timedelta

import pytest

from models.people.tables import Role
from tests.home.home_helpers import JANUARY
from tests.home.statements import list_home_statements
from tests.home.walking import draw, list_buttons, walk
from tests.scoring.cross_scoring.rounds import Round
from tests.scoring.way import PeriodDriver
from tests.year.calendar_helpers import Year


def play_period(stage):
    """Take a period through its stages, and stop in each."""
    way = PeriodDriver(stage)
    yield "scoring"
    way.submit_all()
    way.close()
    yield "appraisal"
    way.appraise_all()
    way.open()
    yield "review"
    stage.clock.advance(timedelta(days=4))
    way.agree()
    yield "agreed"


@pytest.mark.telegram  # a page also reads its device, letters and replies
async def test_home_takes_few_statements(either_stage):
    stage = either_stage
    limits = {await stage.head(): 23, await stage.joins("Cục Hải quan"): 15}
    Year(stage, 2026).in_force()
    for name in play_period(stage):
        for phone, limit in limits.items():
            assert 0 < len(await list_home_statements(stage, phone)) <= limit, name


async def test_no_menu_has_more_than_eight_choices(stage):
    phones = await stage.head(), await stage.joins("Cục Hải quan")
    Year(stage, 2026).in_force()
    Round(stage)
    for phone in phones:
        screens = walk(stage, phone)
        long = {
            route: choices
            for route, screen in screens.items()
            if len(choices := list_choices(screen)) > 8
        }

        assert len(screens) > 30
        assert not long


def list_choices(screen):
    """List a screen's ways on. The rows of a list (units, items, days) count as one."""
    ways = (
        button
        for button in list_buttons(screen)
        if button.role != "back" and button.to != "home.show"
    )
    if screen.route.startswith(("menu.", "ladders.list")):
        return [button.to for button in ways]
    return sorted({button.to.partition(":")[0] for button in ways if button.style != "primary"})


async def test_duties_that_are_months_ahead_are_not_listed(stage):
    stage.clock.advance(JANUARY - stage.clock())
    head = await stage.head()
    Year(stage, 2026).in_force()
    stage.clock.advance(timedelta(days=14))
    listed = list_buttons(draw(stage, head, "reminders.mine"))

    assert [button.to for button in listed] == [
        "agreement.year:1:2026",
        "reminders.pending",
        "home.show",
    ]


async def test_last_years_conference_and_dossier_come_before_preparing_the_new_year(stage):
    head = await stage.head()
    list(play_period(stage))
    stage.clock.advance(datetime(2027, 2, 2, 2, tzinfo=UTC) - stage.clock())
    home = draw(stage, head, "home.show")

    assert home.layout.title == "Điều hành hội nghị tổng kết"
    assert home.rows[1][0].label == "Hồ sơ đề nghị khen thưởng năm 2026"
    assert "Chuẩn bị năm 2027" not in home.text


@pytest.mark.parametrize(
    ("unit", "role", "hidden"),
    [
        ("Cục Thuế", Role.LEADER, {"scoring"}),
        ("Cục Hải quan", Role.OFFICER, {"scoring", "appraisal"}),
    ],
)
async def test_the_sidebar_opens_what_the_reader_may_see(stage, unit, role, hidden):
    phone = await stage.joins(unit, role)

    def open_sections():
        names = ("scoring", "results", "meeting")
        return [draw(stage, phone, f"section.{name}").route.partition(":")[0] for name in names]

    assert open_sections() == ["menu.scoring", "section.results", "menu.meetings"]
    for name in play_period(stage):
        assert open_sections()[:2] == [
            "menu.scoring",
            "section.results" if name in hidden else "ranking.show",
        ]
        assert [button.style for button in list_buttons(draw(stage, phone, "home.show"))].count(
            "primary"
        ) == 1
