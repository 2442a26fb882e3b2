"""A year-end conference of eight units that the head writes up three days later."""

from dataclasses import replace
from datetime import timedelta
from decimal import Decimal

from sqlalchemy import delete

from handlers.voting.wording.motion_words import make_cluster_wording
from models.criteria.rules.answers import Answer
from models.dossier.tables import DossierDraft
from models.honours.rules.honour_plan import LEVELS
from models.meetings.queries.past_meeting import Occasion
from models.meetings.tables import Meeting, MeetingKind
from models.people.tables import Cluster
from models.shared.messaging_tables import ZaloGroup
from models.voting.actions.write_up.closing import confirm_write_up
from models.voting.actions.write_up.recorder import Recorder
from models.voting.actions.write_up.recording import record_write_up
from models.voting.queries.write_up import load_confirmation
from models.voting.rules.write_up import HallMatter, SignedPage, Way, WriteUp
from models.voting.tables import Motion, ReviewSession
from tests.documents.sample_files import picture
from tests.honours.honour_years import edit_honours
from tests.meetings.meetings import STARTS, Gathering
from tests.scoring.way import PeriodDriver
from tests.voting.sessions import SessionDriver
from tests.zalo.platforms import Group
from tests.zalo.zalo_chat_helpers import join_without_page

ENTERED = STARTS + timedelta(days=3, hours=1)
"""9:00 on the Friday after the conference."""
FLAG, CERTIFICATE = (honour.code for honour in LEVELS["province"])
PERCENTS = (96, 100, 99, 98, 97, 95, 94, 93)
"""The first item's result, by the unit's place on the roster."""
PAGE = SignedPage("ab" * 32, "giao-uoc.jpg")
PHOTO = picture()
CONTENTS = "1. Hoàn thành nhiệm vụ được giao\n2. Giữ gìn đoàn kết"


class PastConference(Gathering):
    """A conference whose sheets are appraised. `units` has the ids, in the roster's order."""

    def __init__(self, stage, *, called=True, at=ENTERED):
        stage.do(lambda session: edit_honours(session, lambda _honours: []))
        self.way = PeriodDriver(stage)
        self.way.submit_all(
            {place: {"I.1.1": Answer(Decimal(percent))} for place, percent in enumerate(PERCENTS)}
        )
        self.way.close()
        self.way.appraise_all()
        super().__init__(stage, called=called)
        self.votes = SessionDriver.__new__(SessionDriver)
        self.votes.stage, self.votes.cluster = stage, self.cluster
        self.votes.everybody_joins()
        self.units, self.names = zip(*self.votes.units(), strict=True)
        stage.clock.set(at)

    def forget_signer(self):
        """Have the head asked who chairs and signs, as at a year's first meeting."""
        self.stage.do(lambda session: session.execute(delete(DossierDraft)))

    async def wait(self):
        """Let the letters, notifications and posts go out."""
        for seconds in (10, 35, 30):
            await self.stage.later(seconds=seconds)

    def draft(self, way=Way.UNANIMOUS, **changes):
        """The last unit was absent; the fifth gets a certificate too; the third becomes head."""
        usual = WriteUp(
            draft_id=f"draft-{self.stage.rng.getrandbits(32)}",
            held_at=STARTS,
            place="Hội trường tầng 2",
            chair="Nguyễn Văn An, Giám đốc",
            absent=(self.units[7],),
            level="province",
            honours={self.units[4]: CERTIFICATE},
            nominees={HallMatter.HEAD: (self.units[2],), HallMatter.DEPUTY: (self.units[3],)},
            ways=dict.fromkeys(HallMatter, way),
            contents=CONTENTS,
            page=PAGE,
        )
        return replace(usual, **changes)

    def make_recorder(self, session, who=None):
        stage = self.stage
        words, source = make_cluster_wording(session.get_one(Cluster, 1), 2026)
        me, now = self.actor(session, who or self.head), stage.clock()
        sign_by = now + timedelta(days=10)
        return Recorder(session, stage.keys, me, now, stage.rng, "Hội nghị", words, source, sign_by)

    def record(self, draft=None, *, who=None, kind=MeetingKind.YEAR_END):
        """Record a write-up, by default the usual one; return the meeting's id."""
        draft = draft or self.draft()

        def work(session):
            recorder = self.make_recorder(session, who)
            return record_write_up(recorder, Occasion(1, kind, 2026, 0), draft).id

        return self.stage.do(work)

    def load_confirmation(self, place):
        """What the leader of the unit at this place is asked to confirm."""

        def work(session):
            me = self.actor(session, self.names[place])
            meeting = session.get_one(Meeting, self.id)
            return load_confirmation(session, me, meeting, self.stage.clock())

        return self.stage.do(work)

    def confirm(self, place=5):
        """The leader of the unit at this place says that the write-up is right."""
        stamp = self.load_confirmation(place).stamp
        self.stage.do(
            lambda session: confirm_write_up(
                session,
                self.stage.keys,
                self.actor(session, self.names[place]),
                self.id,
                stamp,
                self.stage.clock(),
            )
        )

    @property
    def session_id(self):
        return self.stage.rows(ReviewSession, meeting_id=self.id)[-1].id

    @property
    def motions(self):
        return self.stage.rows(Motion, session_id=self.session_id)


class ZaloConference(PastConference):
    """The same, with `chats` in Zalo: the head's, an attending and an absent unit's, the group."""

    @classmethod
    async def prepare(cls, stage, *, knows_signer=True, called=True):
        chats = await join_without_page(stage, "Cục Thuế", "Dự trữ", "Bảo hiểm xã hội")
        for unit in ("Thống kê", "Kho bạc", "Ngân hàng", "Hải quan", "Quản lý thị trường"):
            await stage.joins(unit)
        conference = cls(stage, called=called)
        if not knows_signer:
            conference.forget_signer()
        await conference.wait()

        group = Group(chats[0].zalo)
        stage.do(lambda session: session.add(ZaloGroup(cluster_id=1, address=group.address)))
        conference.chats = (*chats, group)
        return conference
