"""The write-up's questions on a small phone."""

from playwright.async_api import expect

from tests.page.browsing import press, say, sign_in, signed_in_page
from tests.voting.write_up.write_up_helpers import PastConference

CHOICES = '#card [value^="writeup.pick:"]'


async def test_all_choices_on_the_ranking_are_in_view(stage):
    async with signed_in_page(stage) as page:
        await sign_in(stage, page.site, page.context, "Cục Thuế")
        PastConference(stage)
        await page.goto("/s/writeup.show:1:year_end:2026:0")
        await say(page, "Hội trường tầng 2")
        await press(page, "writeup.pick:")
        await press(page, "writeup.pick:")

        await expect(page.locator(CHOICES)).to_have_count(5)
        await expect(page.locator("#card .ask")).to_be_in_viewport(ratio=1)
        for choice in await page.locator(CHOICES).all():
            await expect(choice).to_be_in_viewport(ratio=1)
