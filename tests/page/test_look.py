"""What is visible and uncovered in a real browser, on a small phone and on an office PC."""

import pytest

from models.voting.rules.motion import MotionKind
from tests.page.look_helpers import MEASURE, SET_TEXT_SIZE, find_violations, lengthen_names
from tests.page.tour import PC, PHONE, PRIMARY, UNIT, open_tour
from tests.stage import EVERYBODY
from tests.voting.sessions import SessionDriver

ZALO = "Mozilla/5.0 (Linux; Android 13) Chrome/109.0 Mobile Safari/537.36 Zalo android/12100"
IN_VIEW = {
    "score": {
        "reminder": [".letter:last-child"],
        "sheet": ["h1", "#card .state", PRIMARY, "#text"],
        "item": ["h1", ".ask", "#card .row > *", ".rules > summary", "#text"],
        "answered": ["h1", ".notice", ".ask", "#text"],
        "home": ["h1", "#card .state", "#card .figure", PRIMARY, "#text"],
        "board": ["h1", "#card .figure", PRIMARY],
        "hand-in": ["h1", "#card .figure", PRIMARY],
        "receipt": ["h1", ".seal", "#card .figure"],
        "appraisal": ["h1", PRIMARY, "#text"],
        "score-table": ["h1", "#card li:first-child, #card tbody tr:first-child"],
    },
    "vote": {
        "ballot": ["h1", ".ask", ".option"],
        "choice": ["h1", PRIMARY],
        "voted": ["h1", ".seal"],
        "chair": ["h1", "#card .figure", PRIMARY, "[value^=quick]", "[value^=hall]"],
        "result": ["h1", "#card li:first-child"],
    },
}
"""For each tour and screen, what must be seen without scrolling."""


@pytest.fixture
def by_page():
    return EVERYBODY


async def find_faults(page, wanted, start):
    """Measure one screen in each size, scrolled to `start` whenever the size has changed."""
    faults = {"phone": await page.evaluate(MEASURE, wanted)}
    await page.evaluate(SET_TEXT_SIZE, "36px")
    faults["200 %"] = await page.evaluate(MEASURE, [])
    await page.evaluate(SET_TEXT_SIZE, "")
    faults["axe, phone"] = await find_violations(page)
    await page.set_viewport_size(PC)
    await page.locator(start).evaluate("(each) => each.scrollIntoView()")
    faults["PC"] = await page.evaluate(MEASURE, [*wanted, ".sidebar a"])
    await page.emulate_media(color_scheme="dark")
    faults["axe, dark PC"] = await find_violations(page)
    await page.emulate_media(color_scheme="light")
    await page.set_viewport_size(PHONE)
    return [f"{where}: {fault}" for where, faults_there in faults.items() for fault in faults_there]


@pytest.mark.parametrize("story", IN_VIEW)
async def test_each_screen_shows_what_matters_and_covers_nothing(stage, story):
    stage.do(lengthen_names)
    seen, faults = [], []
    async with open_tour(stage) as tour:
        async for name in getattr(tour, story)():
            start = ".letter:last-child" if name == "reminder" else "#card"
            screen_faults = await find_faults(tour.page, IN_VIEW[story][name], start)
            seen.append(name)
            faults += [f"{name}, {fault}" for fault in screen_faults]

    assert seen == list(IN_VIEW[story])
    assert not faults, "\n".join(faults)


async def test_a_long_ballot_in_zalo_opens_on_the_warning_and_the_number_of_options(stage):
    await stage.joins(UNIT)
    sitting = SessionDriver(stage)
    options = sitting.unit_options(*(name for _, name in sitting.units()))
    motion = sitting.add(MotionKind.HEAD, options=options)
    sitting.open()
    async with open_tour(stage, user_agent=ZALO) as tour:
        await tour.open(f"ballot.show:{motion}")

        assert await tour.page.evaluate(MEASURE, ["#zalo", "h1", ".ask"]) == []
        assert "trong 8" in await tour.page.inner_text(".ask")


async def test_the_first_visit_is_small_accessible_and_says_what_this_is(stage):
    async with open_tour(stage) as tour:
        await tour.page.goto("/")
        loaded = await tour.page.evaluate(
            "performance.getEntries().filter((each) => 'transferSize' in each)"
            ".map((each) => [each.name, each.transferSize])"
        )

        assert all(address.startswith(tour.url) for address, _ in loaded)
        assert 0 < sum(size for _, size in loaded) < 100_000
        assert "tự chấm điểm, bỏ phiếu" in await tour.page.inner_text("main")
        assert await find_violations(tour.page) == []
