"""What is visible and uncovered in the worksheets on an office PC."""

from pathlib import Path

import pytest
from playwright.async_api import expect
from sqlalchemy import update

from models.people.tables import Person
from models.scoring.tables import Entry
from tests.meetings.meetings import HEAD
from tests.page.grid_tour import fill_sheet, visit, walk_grids
from tests.page.look_helpers import SET_TEXT_SIZE, find_violations, lengthen_names
from tests.page.scoring.worksheet import cell
from tests.page.tour import PC, UNIT, open_tour
from tests.scoring.way import PeriodDriver
from tests.stage import EVERYBODY

MEASURE = Path(__file__).with_name("measure_grid.js").read_text("utf-8")
SUMMARY = ["h1", "#summary .status", "#summary .figure", "#summary .primary", "#saving", "thead th"]
IN_VIEW = {
    "evidence": ["#detail h2", "#detail label", "#detail img", ".selected-row .evidence a"],
    "grid": [".sidebar a", "td.answer input:not([type])", "td.note textarea", ".fault button"],
    "on-behalf": [".sidebar a", "td.points input:not([type])"],
    "paste": ["#unpasted", "td.points input:not([type])"],
    "outline": ["td.name textarea", "td.maximum input:not([type])"],
    "appraisal": [
        ".sidebar a",
        "#detail h2",
        "#detail img",
        "[data-do=accept]",
        ".selected-row textarea",
    ],
}
LIST_BROKEN_WORDS = """() => {
  const broken = [];
  const texts = document.createTreeWalker(document.querySelector(".grid"), NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    for (const word of texts.currentNode.data.matchAll(/[\\p{L}\\d]+/gu)) {
      const range = new Range();
      range.setStart(texts.currentNode, word.index);
      range.setEnd(texts.currentNode, word.index + word[0].length);
      if (range.getClientRects().length > 1) broken.push(word[0]);
    }
  }
  return broken;
}"""
DESKTOP = {"viewport": PC, "is_mobile": False, "has_touch": False}


@pytest.fixture
def by_page():
    return EVERYBODY


async def test_each_worksheet_shows_what_matters_and_covers_nothing(stage):
    stage.do(lengthen_names)
    faults = {}
    async with open_tour(stage, **DESKTOP) as tour:
        page = tour.page
        async for name in walk_grids(tour):
            problems = await page.evaluate(MEASURE, [SUMMARY + IN_VIEW[name], False])
            await page.emulate_media(color_scheme="dark" if name == "evidence" else "light")
            problems += await find_violations(page)
            await page.evaluate(SET_TEXT_SIZE, "36px")
            problems += [f"200 %: {x}" for x in await page.evaluate(MEASURE, [SUMMARY, True])]
            await page.evaluate(SET_TEXT_SIZE, "")
            faults[name] = problems

    assert faults == {name: [] for name in IN_VIEW}


async def test_without_scripts_enter_saves_and_the_sheet_can_be_handed_in(stage):
    await stage.joins(UNIT)
    sheet_id = PeriodDriver(stage).sheet_of(UNIT)
    async with open_tour(stage, java_script_enabled=False, **DESKTOP) as tour:
        page = tour.page
        await tour.open(f"sheet.show:{sheet_id}")
        await page.click("[data-grid]")
        await cell(page, "I.1.1").fill("98")
        await page.keyboard.press("Enter")
        await expect(page.locator("#saving")).to_contain_text("đã lưu")

        await cell(page, "I.2.1").select_option("1")
        await page.click("#summary .primary")
        await page.click("#card [value^='sheet.submit']")
        await expect(page.locator("#card .figure")).to_contain_text("158")
        await expect(page.locator(".seal")).to_be_visible()
    assert {entry.code for entry in stage.rows(Entry)} == {"I.1.1", "I.2.1"}


@pytest.mark.parametrize("language", ["vi", "en"])
async def test_the_appraisal_breaks_no_word(stage, language):
    way = PeriodDriver(stage)
    async with open_tour(stage, **DESKTOP) as tour:
        async for _ in fill_sheet(tour, way):
            break  # the first item has its evidence now
        way.submit_all()
        way.close()
        await tour.open("home.show", HEAD)
        stage.do(lambda session: session.exec(update(Person).values(locale=language)))
        await visit(tour, f"appraisal.sheet:{way.sheet_of(UNIT)}", HEAD)

        assert await tour.page.get_attribute("html", "lang") == language
        assert await tour.page.evaluate(LIST_BROKEN_WORDS) == []
