"""The English tour's cluster from a reminder to an election, for the pictures of the docs."""

from datetime import timedelta
from functools import partial

from playwright.async_api import expect
from sqlalchemy import delete, update

from bot.demo.tour.cluster import CODE, CRITERIA, NAMES, _write_roster
from bot.files.import_export import import_cluster, import_criteria, read_criteria
from handlers.toolkit.i18n import translator
from handlers.toolkit.route import url_of
from models.meetings.actions.start_now import mark_all_units_present, start_unplanned
from models.meetings.tables import MeetingKind
from models.shared.messaging_tables import PageLetter
from models.voting.actions.conferences import hall_codes
from models.voting.rules.motion import MotionKind, VotingForm
from models.voting.tables import ReviewSession
from tests.page.tour import PC, PHONE, PRIMARY
from tests.scoring.way import PeriodDriver
from tests.voting.sessions import SessionDriver

UNITS = [unit for unit, _ in NAMES["en"].units]
HEAD, MEMBER, *OTHERS = UNITS
TITLE = NAMES["en"].meeting


class EnglishStory:
    """Plays the review, and collects its `shots` by name."""

    def __init__(self, tour, wide):
        self.tour, self.stage, self.page = tour, tour.stage, tour.page
        self.wide = wide
        self.shots = {}

    async def play(self):
        self.stage.do(self._import_cluster)
        self.phones = {unit: await self.stage.joins(unit, cluster=CODE) for unit in UNITS}
        period = PeriodDriver(self.stage, CODE)
        await self._score(period)
        await self._rank(period)
        await self._vote()
        return self.shots

    def _import_cluster(self, session):
        earlier = self.stage.clock() - timedelta(days=30)
        import_cluster(session, _write_roster("en", earlier.year), earlier)
        table = read_criteria(CRITERIA, translator("en"))
        import_criteria(session, CODE, table, earlier, adopted=True)

    async def _clear_messages(self):
        """Remove the messages that have piled up while the story skipped ahead."""
        await self.stage.settle()
        self.stage.do(lambda session: session.execute(delete(PageLetter)))

    async def _open(self, route, unit=MEMBER):
        await self._clear_messages()
        await self.page.set_viewport_size(PHONE)
        await self.tour.open(route, unit, CODE)

    async def _shoot(self, name):
        self.shots[name] = await self.page.screenshot(style="* { scrollbar-width: none; }")

    async def _show(self, name, route, unit=MEMBER):
        await self._open(route, unit)
        await self._shoot(name)

    async def _download(self, name, route):
        head = self.phones[HEAD]
        await head.tap_data(route)
        _, self.shots[name] = head.files[-1]

    async def _submit(self, unit, late_answers):
        phone = self.phones[unit]
        answers = f"I.1=yes I.2=yes I.3={late_answers} I.4=yes I.5=yes I.6=yes"
        await phone.send("/score")
        await phone.send(answers)
        if "They are results" in phone.buttons:
            await phone.tap("They are results")
        await phone.send("/submit")
        await phone.tap("Submit")

    async def _score(self, period):
        sheet = period.sheet_of(MEMBER)
        for late_answers, unit in enumerate((*OTHERS[:3], HEAD)):
            await self._submit(unit, late_answers)
        await self._clear_messages()
        await self.stage.later(days=11, hours=1)
        await self.tour.open("home.show", MEMBER, CODE)
        await self._shoot("reminder")

        await self._open(f"sheet.show:{sheet}")
        await self.tour.press(PRIMARY)
        await self._shoot("sheet")
        await self._open(f"sheet.item:{sheet}:3")
        await self._shoot("item")
        await self.tour.answer("4")
        await self._show("home", "home.show")

        await self.page.set_viewport_size(self.wide)
        await self.page.goto(url_of(f"sheet.show:{sheet}"), wait_until="commit")
        await self.page.wait_for_selector("#worksheet.scripted")
        await self._shoot("grid")
        await self._submit(MEMBER, 4)
        await self._show("receipt", f"sheet.check:{sheet}")
        await self._show("board", f"board.show:{period.period_id}", HEAD)

    async def _rank(self, period):
        await self._submit(OTHERS[-1], 5)
        period.close()
        period.appraise_all()
        period.open()
        await self.stage.later(days=4)
        await self._download("score-table", f"ranking.picture:{period.period_id}")

    async def _vote(self):
        chair = SessionDriver(self.stage, cluster=CODE, head=HEAD)
        meeting = chair.by(start_unplanned, chair.cluster_id, MeetingKind.YEAR_END, TITLE)
        chair.by(mark_all_units_present, meeting)
        room = SessionDriver(self.stage, cluster=CODE, head=HEAD, meeting_id=meeting)
        self.stage.do(lambda session: session.execute(update(ReviewSession).values(title=TITLE)))
        await self._approve_scores(room, meeting)

        options = room.unit_options(*OTHERS[:3])
        election = room.add(MotionKind.HEAD, title="Election of the head for 2027", options=options)
        room.open(minutes=5)
        await self._show("ballot", f"ballot.show:{election}")
        for place, unit in enumerate(UNITS[:-1]):
            room.cast(election, unit, options[min(place, 1)].key)
        await self._show("chair", f"chair.show:{meeting}", HEAD)
        room.cast(election, UNITS[-1], options[1].key)
        await room.run_out(election)
        await self._show("result", f"results.show:{election}")
        await self._download("results", f"results.picture:{room.id}")

    async def _approve_scores(self, room, meeting):
        title = "Approval of the 2026 score table"
        motion = room.add(MotionKind.SCORE_TABLE, VotingForm.OPEN, title=title)
        room.open(minutes=5)
        room.cast_all(motion, "yes", "yes", None, "yes", "yes", "yes")
        code = room.by(partial(hall_codes.make_code, rng=self.stage.rng), meeting)
        await self.page.set_viewport_size(PC)
        await self.page.goto(f"/chieu#{code}")
        await expect(self.page.locator("#hall main")).to_contain_text("5/6")
        await self._shoot("hall")
        room.cast(motion, UNITS[2], "no")
        await room.run_out(motion)
