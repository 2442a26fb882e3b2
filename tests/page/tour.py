"""Walks a real browser through the screens that people use most. Each step yields its name."""

import contextlib
from datetime import timedelta
from decimal import Decimal
from urllib.parse import urlsplit

from bot.page.signing_in.visitor_cookies import name_plain_http_cookie
from handlers.toolkit.route import url_of
from models.criteria.rules.answers import Answer
from models.voting.rules.motion import MotionKind
from tests.browser import open_browser
from tests.databases import CLUSTER
from tests.meetings.meetings import HEAD, STARTS, Gathering
from tests.page.phone import COOKIE
from tests.page.visitor import served
from tests.scoring.way import PeriodDriver
from tests.voting.sessions import SessionDriver

PHONE = {"width": 360, "height": 640}
PC = {"width": 1366, "height": 768}
UNIT, PLACE = "Hải quan", 4
PRIMARY = "#card .primary"


@contextlib.asynccontextmanager
async def open_tour(stage, **options):
    """Serve a stage on which everybody uses the page; `options` are the browser context's."""
    async with served(stage) as url, open_browser() as browser:
        context = await browser.new_context(
            locale="vi-VN",
            base_url=url,
            service_workers="block",
            **{"viewport": PHONE, "is_mobile": True, "has_touch": True} | options,
        )
        yield Tour(stage, url, await context.new_page())


class Tour:
    """One browser tab, used in turn by a unit's leader and by the head."""

    def __init__(self, stage, url, page):
        self.stage, self.url, self.page = stage, url, page

    async def open(self, route, unit=UNIT, cluster=CLUSTER):
        await self.page.goto("about:blank")
        phone = await self.stage.joins(unit, cluster=cluster)
        await self.stage.settle()
        name, token = name_plain_http_cookie(urlsplit(self.url).port), phone.wire.cookies[COOKIE]
        await self.page.context.add_cookies([{"name": name, "value": token, "url": self.url}])
        await self.page.goto(url_of(route))

    async def press(self, selector):
        await self._reach_next_screen(self.page.locator(f"{selector}:visible").first.click)

    async def attach(self, files):
        await self._reach_next_screen(lambda: self.page.set_input_files(".attach input", files))

    async def _reach_next_screen(self, act):
        before = await self.page.locator("#press [name=form]").input_value()
        await act()
        await self.page.wait_for_selector(
            f"#press [name=form]:not([value='{before}'])", state="attached"
        )

    async def answer(self, text):
        await self.page.fill("#text", text)
        await self.press(".send")

    async def score(self):
        """From the first reminder to the score table."""
        await self.stage.joins(UNIT)
        way = PeriodDriver(self.stage)
        sheet = way.sheet_of(UNIT)
        await self.stage.later(days=11)
        await self.open("home.show")
        yield "reminder"
        await self.open(f"sheet.show:{sheet}")
        yield "sheet"
        await self.press(PRIMARY)
        yield "item"
        await self.answer("95")
        await self.answer("120")
        await self.answer("100")
        yield "answered"
        await self.open("home.show")
        yield "home"
        answers = {place: {"I.1.1": Answer(Decimal(99 - place))} for place in range(8)}
        way.submit_all(answers, but=(PLACE,))
        await self.open(f"board.show:{way.period_id}", HEAD)
        yield "board"
        await self.open(f"sheet.check:{sheet}")
        yield "hand-in"
        await self.press("#card [value^='sheet.submit']")
        yield "receipt"
        way.close()
        await self.open(f"appraisal.item:{sheet}:1", HEAD)
        yield "appraisal"
        way.appraise_all()
        way.open()
        await self.open(f"ranking.show:{way.period_id}", HEAD)
        yield "score-table"

    async def vote(self):
        """From the opening of a conference to the result of an election."""
        await self.stage.joins(UNIT)
        await self.stage.head()
        meeting = Gathering(self.stage)
        sitting = SessionDriver(self.stage, meeting_id=meeting.id)
        self.stage.clock.advance(STARTS + timedelta(minutes=10) - self.stage.clock())
        await self.open(f"chair.show:{meeting.id}", HEAD)
        await self.press(PRIMARY)
        names = [name for _, name in sitting.units() if UNIT not in name]
        options = sitting.unit_options(*names[1:4])
        motion = sitting.add(MotionKind.HEAD, title="Bầu Cụm trưởng năm 2027", options=options)
        sitting.open(minutes=5)
        await self.open(f"ballot.show:{motion}")
        yield "ballot"
        await self.press(".option:nth-child(2)")
        yield "choice"
        await self.press(PRIMARY)
        yield "voted"
        for place, name in enumerate(names[:-1]):
            sitting.cast(motion, name, options[min(place, 1)].key)
        await self.open(f"chair.show:{meeting.id}", HEAD)
        yield "chair"
        await sitting.run_out(motion)
        await self.open(f"results.show:{motion}")
        yield "result"
