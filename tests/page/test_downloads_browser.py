"""A file that was asked for is saved by that press, and only once."""

from playwright.async_api import expect

from tests.page.browsing import press, sign_in, signed_in_page


async def test_each_press_saves_the_file_and_a_reload_does_not(stage, tmp_path):
    stage.open_period()
    async with signed_in_page(stage) as page:
        await sign_in(stage, page.site, page.context, "Cục Thuế")
        await page.goto("/s/criteria.show:1")
        saved, offered = [], []
        page.on("download", lambda download: saved.append(download.url))

        for _ in range(2):
            async with page.expect_download() as started:
                await press(page, "criteria.file")
            download = await started.value
            assert (await download.path()).read_bytes().startswith(b"PK")

            await page.reload()
            link = page.locator(".file a")
            await expect(link).to_contain_text("Bấm để tải lại")
            offered.append(page.site + await link.get_attribute("href"))

        await page.screenshot(path=tmp_path / "saved.png")
        assert saved == offered
