"""`thidua run` in an empty folder, and browsers that must meet no Vietnamese on its pages."""

import asyncio
import re
from contextlib import asynccontextmanager

from playwright.async_api import expect

from bot.timing.clock import read_system_clock
from bot.turns.dispatch import MIN_READING_TIME
from tests.bench.programs import Program, free_port
from tests.browser import SEEN_WITHIN
from tests.page.browsing import PHONE

MAIN = "main .primary"
ALLOWED = ("Thi Đua Bot", "Tiếng Việt")
VIETNAMESE = re.compile(r"[À-ÖØ-öø-ɏḀ-ỿ]")
LIST_TEXTS = """() => {
  const names = ["title", "alt", "placeholder", "aria-label", "data-label", "label"];
  const list = (root) => [...root.querySelectorAll("*")].flatMap((node) => [
    ...names.map((name) => node.getAttribute(name)),
    ...[...node.childNodes].filter((x) => x.nodeType === Node.TEXT_NODE).map((x) => x.data),
    node.matches("input:not([type=hidden]), textarea") ? node.value : "",
    ...(node.matches("template") ? list(node.content) : []),
  ]);
  return list(document).filter(Boolean);
}"""
"""All that a page holds, also what is folded away and what its scripts show later."""


class Server:
    """The real program. Only its folder, its ports and its clock are not a user's."""

    def __init__(self, folder, now, **settings):
        self.url = f"http://127.0.0.1:{free_port()}"
        self._log = folder / "run.log"
        self._clock = folder / "clock"
        self.set_clock(now)
        self.home = folder / "home"
        self.home.mkdir(exist_ok=True)
        self.program = Program(
            folder,
            "run",
            "-m",
            "tests.journeys.movable_run",
            "run",
            WEB_LISTEN=self.url.removeprefix("http://"),
            THIDUA_HOME=str(self.home),  # otherwise the data would be kept in this checkout
            CLOCK_FILE=str(self._clock),
            **settings,
        )

    def set_clock(self, now):
        self._write_offset(now - read_system_clock())

    def advance_clock(self, span):
        self._write_offset(self._offset + span)

    def _write_offset(self, offset):
        self._offset = offset
        draft = self._clock.with_suffix(".new")
        draft.write_text(str(offset.total_seconds()))
        draft.replace(self._clock)

    @property
    def printed(self):
        return self._log.read_text("utf-8")

    async def wait_for_link(self):
        """Return the link that the program prints, once its page is served."""
        async with asyncio.timeout(120):
            while "page at" not in (printed := self.printed):
                assert self.program.process.poll() is None, printed
                await asyncio.sleep(0.1)
        return re.search(r"http://\S+#\w+", printed)[0]


@asynccontextmanager
async def run_program(folder, now, **settings):
    """Run the program for the length of a block, from the moment `now` on."""
    server = Server(folder, now, **settings)
    try:
        yield server
    finally:
        server.program.kill()


async def open_reader(browser, server):
    """Open a small phone's browser without cookies. Its English must not count as a choice."""
    context = await browser.new_context(viewport=PHONE, locale="en-GB")
    context.set_default_timeout(SEEN_WITHIN)
    return Reader(await context.new_page(), server)


class Reader:
    """Somebody in a browser of their own, who reads every page that an action leads to."""

    def __init__(self, page, server):
        self.page = page
        self.server = server
        self.card = page.locator("#card")

    async def read(self):
        await self.page.wait_for_load_state()
        await expect(self.page.locator("[aria-busy]")).to_have_count(0)
        texts = await self.page.evaluate(LIST_TEXTS)
        ours = [re.sub("|".join(ALLOWED), "", text) for text in texts]
        assert [text for text in ours if VIETNAMESE.search(text)] == [], self.page.url
        assert await self.page.locator("html").get_attribute("lang") == "en"

    async def open(self, url):
        await self.page.goto(url)
        await self.read()

    async def open_home(self):
        await self.open(f"{self.server.url}/s/home.show")

    async def follow(self, selector):
        """Press a link or a form's button that loads another page."""
        async with self.page.expect_navigation():
            await self.page.locator(f"{selector}:visible").first.click()
        await self.read()

    async def press(self, route, letter=None):
        """Press the first button to a route in a letter, or else on the card."""
        buttons = (letter or self.card).locator(f'button[value^="{route}"]:visible')
        assert await buttons.count(), f"no {route} in: {await self.card.inner_text()}"
        # The page, too, takes a sooner press for a slip, and it goes by the browser's clock.
        await asyncio.sleep(MIN_READING_TIME.total_seconds())
        async with self._answered():
            await buttons.first.click()
            # The page refuses a press just after a letter has moved the chat, and says so.
            if await self.page.locator('[data-about="missed"]').is_visible():
                await asyncio.sleep(MIN_READING_TIME.total_seconds())
                await buttons.first.click()

    async def say(self, text):
        await self.page.locator("#text").fill(text)
        async with self._answered():
            await self.page.keyboard.press("Enter")

    @asynccontextmanager
    async def _answered(self):
        """Wait until the answer is drawn: each answer brings its forms a new id."""
        self.server.advance_clock(MIN_READING_TIME)  # a sooner press would be a double tap
        form_id = self.page.locator("#press [name=form]")
        before = await form_id.input_value()
        async with self.page.expect_response(re.compile("/(bam|gui|s/)")):
            yield
        await expect(form_id).not_to_have_value(before)
        await self.read()

    async def fill(self, field, text):
        await self.page.locator(f'[name="line.{field}"]').fill(text)


async def choose_english(admin, link):
    await admin.page.goto(link)
    await expect(admin.page.locator("html")).to_have_attribute("lang", "vi")
    await admin.follow("#language")
    await admin.follow(MAIN)


async def set_up_cluster(admin, units, criteria):
    await admin.fill("name", "River Cluster")
    await admin.fill("units", "\n".join(units))
    await admin.page.get_by_label("Year 2026: year-end review").check()
    await admin.follow(MAIN)
    await admin.page.locator('[name="line.head"]').select_option(label=units[0])
    await admin.follow(MAIN)

    await admin.follow('a[href*="tieu-chi"]')
    file = {"name": "criteria.csv", "mimeType": "text/csv", "buffer": criteria.encode()}
    await admin.page.locator("[name=file]").set_input_files(file)
    await admin.follow(MAIN)
    await admin.follow('[name="line.confirmed"]')
    await admin.follow('[name="line.use"]')

    await admin.follow('a[href*="hoi-nghi"]')
    await admin.fill("day", "December 18")
    await admin.follow(MAIN)
    await expect(admin.page.locator("main")).to_contain_text("Fri 18 Dec 2026")
    await admin.follow('[name="line.confirmed"]')


async def invite_units(admin, units):
    """Return the link of each unit's invitation."""
    await admin.follow('[name="line.whom"][value=all]')
    messages = admin.page.locator("section.card")
    return {
        unit: re.search(r"http://\S+", await messages.filter(has_text=unit).inner_text())[0]
        for unit in units
    }


async def join(member, link, name):
    await member.open(link)
    await member.follow(MAIN)
    await member.press("join.accept")
    await member.say(name)
    return member
