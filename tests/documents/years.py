"""A year played from blank sheets to its dossier, and ways to read its papers."""

from datetime import date, timedelta
from decimal import Decimal
from functools import lru_cache
from io import BytesIO
from random import Random
from zipfile import ZipFile

from docx import Document
from sqlalchemy import delete, update

from models.criteria.rules.answers import Answer
from models.honours.actions import honours
from models.honours.tables import HonourProposal
from models.meetings.actions import rollcall
from models.people.rules.unit_change import ChangeKind, UnitRequest
from models.people.tables import Cluster, Office, OfficeTerm
from models.shared.dates import get_local_date
from models.shared.issued_papers import PaperEdition, PaperFile
from models.voting.actions.units.membership import change_units
from tests.documents.minutes.minutes_helpers import words
from tests.documents.papers import text_of
from tests.honours.honours_helpers import FLAG, MERIT, Honours
from tests.meetings.rollcall_helpers import EIGHT, CalledMeeting
from tests.people.consents import do_with_consent
from tests.remembered import remembered_conversation
from tests.scoring.way import PeriodDriver
from tests.voting.sessions import SessionDriver


class Year(SessionDriver):
    """A year whose table is agreed and whose conference is in session."""

    votes, voted = Honours.votes, Honours.voted

    @staticmethod
    @remembered_conversation
    async def play(stage, seed=0):
        rng, head = Random(seed), await stage.head()  # noqa: S311 - seeded
        stage.clock.advance(timedelta(days=-5))  # objections are over by the conference
        way = PeriodDriver(stage)
        meeting = CalledMeeting(stage)
        way.submit_all({n: {"I.1.1": Answer(Decimal(rng.randint(94, 100)))} for n in range(8)})
        way.close()
        cut = rng.sample(range(8), 4)
        way.appraise_all({n: {"I.1.1": (f"9{n % 3},5", "chưa có xác nhận số liệu")} for n in cut})
        way.open()
        stage.clock.advance(EIGHT - stage.clock())
        year = Year(stage, meeting_id=meeting.opened().id)
        for _, name in year.units():
            meeting.comes(name, 0)
        way.agree()
        year.phone, year.period_id, year.meeting_id = head, way.period_id, meeting.id
        year.key = f"{year.cluster_id}:2026"
        return year

    def propose(self, unit, code):
        self.by(honours.propose_units, self.cluster_id, 2026, [(self.unit(unit), code)])

    async def decide(self):
        """Vote on two honours, withdraw one of them, and number the count minutes."""
        self.voted("Kho bạc", FLAG)
        self.voted("Thống kê", MERIT)
        self.by(honours.withdraw_proposal, self.stage.rows(HonourProposal)[-1].id, "đơn vị xin rút")
        await self.act(f"results.number:{self.id}")
        return self

    async def act(self, payload, phone=None):
        """Press on the living card."""
        phone = phone or self.phone
        await self.stage.settle()
        await phone.send("/start")
        await phone.tap_data(payload)

    async def send(self):
        await self.act(f"honours.sent:{self.key}")

    async def download(self, payload="", phone=None):
        phone = phone or self.phone
        before = len(phone.files)
        await self.act(payload or f"dossier.zip:{self.key}", phone)
        assert len(phone.files) > before, phone.card
        return phone.files[-1][1]

    def rename(self):
        self._change(ChangeKind.RENAME, self.unit("Kho bạc"), 0, "Kho bạc khu vực XI")

    def merge(self):
        self._change(ChangeKind.MERGE, self.unit("Thống kê"), self.unit("Hải quan"), "Cục Hợp nhất")

    def _change(self, kind, unit, other, name):
        self.stage.clock.advance(timedelta(days=2))
        request = UnitRequest(kind, get_local_date(self.stage.clock()), unit, other, name, name)
        args = (self.cluster_id, request, self.stage.clock())
        do_with_consent(self.stage, lambda s: change_units(s, self.actor(s, self.head), *args))

    async def hand_over(self, first=date(2027, 1, 8)):
        """Make Kho bạc the head from that day, and go there."""
        office = {"cluster_id": self.cluster_id, "office": Office.HEAD}
        term = {"unit_id": self.unit("Kho bạc"), "from_on": first, "to_on": date(2027, 12, 31)}

        def work(session):
            terms = delete(OfficeTerm).filter_by(**office)
            session.execute(terms.where(OfficeTerm.from_on > date(2026, 12, 1)))
            old = update(OfficeTerm).filter_by(**office).where(OfficeTerm.to_on >= first)
            session.execute(old.values(to_on=first - timedelta(days=1)))
            session.add(OfficeTerm(**office, **term))

        self.stage.do(work)
        self.stage.clock.advance(first - get_local_date(self.stage.clock()))
        self.head, self.phone = "Kho bạc", await self.stage.joins("Kho bạc")


def forget_place(stage):
    """Leave the cluster as the set-up page creates it."""
    stage.do(lambda session: setattr(session.get_one(Cluster, 1), "province", ""))


@remembered_conversation
async def close_conference(stage):
    """Return a year whose conference is closed, in a cluster without optional features."""
    forget_place(stage)
    stage.do(lambda session: setattr(session.get_one(Cluster, 1), "features", ""))
    year = await (await Year.play(stage)).decide()
    year.by(rollcall.end_meeting, year.meeting_id)
    return year


def forget_editions(stage):
    """Leave the database as a version that stored no papers did."""
    stage.do(
        lambda session: [session.execute(delete(x)).rowcount for x in (PaperFile, PaperEdition)]
    )


def unpack(content):
    with ZipFile(BytesIO(content)) as archive:
        return {name: archive.read(name) for name in archive.namelist()}


def by_number(content):
    """Return a dossier's papers by their number in its table of contents."""
    return {int(name[:2]): file for name, file in reversed(unpack(content).items())}


@lru_cache(maxsize=32)
def read_text(content):
    """Return all words of a PDF or Word file on one line, those of its foot included."""
    if content.startswith(b"%PDF"):
        return text_of(content)
    foot = [line.text for line in Document(BytesIO(content)).sections[0].footer.paragraphs]
    return " ".join(" ".join([words(content), *foot]).split())
