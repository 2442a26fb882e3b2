"""The hall screen in a browser: all of it is on the projector, in type that a hall can read."""

import pytest
from playwright.async_api import expect

from models.voting.rules.motion import MotionKind, VotingForm
from tests.browser import open_browser
from tests.page.visitor import served
from tests.page.voting.hall_browser_helpers import QUESTION
from tests.voting.assembly import Assembly

MEASURE = """() => {
  const main = document.querySelector("#hall main");
  const edge = main.getBoundingClientRect();
  const parts = [...main.querySelectorAll("h1, p, li, td")];
  const isCut = (each) => {
    const box = each.getBoundingClientRect();
    return box.top < edge.top || box.bottom > edge.bottom + 1 || box.right > edge.right;
  };
  const sizes = parts.map((each) => parseFloat(getComputedStyle(each).fontSize));
  return [parts.filter(isCut).map((each) => each.innerText), Math.min(...sizes) / innerHeight];
}"""
SMALLEST = 20 / 768
"""Of the screen's height: 4 cm on a screen that is 1.5 m high."""


async def check(page, text, picture):
    await expect(page.locator("#hall main")).to_contain_text(text)
    for width, height in ((1920, 1080), (1366, 768)):
        await page.set_viewport_size({"width": width, "height": height})
        await page.evaluate("dispatchEvent(new Event('resize'))")
        cut, smallest = await page.evaluate(MEASURE)
        await page.screenshot(path=picture)
        assert cut == []
        assert smallest >= SMALLEST, text


@pytest.mark.parametrize("size", [5, 30])
async def test_every_slide_fits_the_projector(stage, size, tmp_path):
    room = Assembly(stage, size, scored=True)
    room.way.appraise_all()
    room.way.open()
    async with served(stage) as url, open_browser() as browser:
        page = await browser.new_page(service_workers="block")
        await page.goto(f"{url}/chieu#{room.make_hall_code()}")
        await check(page, f"{size}. ", tmp_path / "ranking.png")
        assert page.url == f"{url}/chieu"

        motion_id = room.add(form=VotingForm.OPEN, title=QUESTION)
        room.open(minutes=5)
        room.cast_all(motion_id, *["yes", None, "yes", "no", "yes"] * (size // 5))
        await check(page, f"{size * 4 // 5}/{size}", tmp_path / "vote.png")
        await expect(page.locator("[data-ends-at]")).to_contain_text("còn ")
        await room.run_out(motion_id)
        await check(page, "Không đồng ý", tmp_path / "result.png")

        options = room.unit_options(*room.names)
        motion_id = room.add(MotionKind.HEAD, title="Bầu Cụm trưởng năm 2027", options=options)
        room.open(minutes=5)
        await check(page, f"0/{size}", tmp_path / "election.png")
        room.cast_all(motion_id, *[options[n].key for n in (1, 1, 3, 1, 1)] * (size // 5))
        room.close_early(motion_id)
        await check(page, "80%", tmp_path / "elected.png")
