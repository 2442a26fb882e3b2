"""A year-end conference of eight units that the head writes up three days later."""

from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal

from sqlalchemy import delete

from bot.jobs.job_turn import make_job_turn
from handlers.voting.wording.write_up_recorder import make_recorder
from models.criteria.rules.answers import Answer
from models.dossier.tables import DossierDraft
from models.honours.rules.honour_plan import LEVELS
from models.honours.rules.honours import strip_honour_prefix
from models.honours.tables import HonourProposal
from models.meetings.queries.past_meeting import Occasion
from models.meetings.tables import MeetingKind
from models.people.tables import OfficeTerm
from models.scoring.tables import Period
from models.shared.messaging_tables import ZaloGroup
from models.voting.actions.write_up.answering import (
    confirm_write_up,
    object_to_write_up,
    settle_write_up,
)
from models.voting.actions.write_up.rehearsal import rehearse_write_up
from models.voting.actions.write_up.sending import send_write_up
from models.voting.queries.write_up import find_write_up, list_due_versions
from models.voting.rules.write_up import HallMatter, Sequel, SignedPage, StatedHonour, Way, WriteUp
from models.voting.tables import Motion, ReviewSession, WriteUpState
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
FLAG_NAME, CERTIFICATE_NAME = (strip_honour_prefix(honour.vi) for honour in LEVELS["province"])
PERCENTS = (96, 100, 99, 98, 97, 95, 94, 93)
"""The first item's result, by the unit's place on the roster."""
PAGE = SignedPage("ab" * 32, "giao-uoc.jpg")
PHOTO = picture()
CONTENTS = "1. Hoàn thành nhiệm vụ được giao\n2. Giữ gìn đoàn kết"


class PastConference(Gathering):
    """A conference whose sheets are appraised. `units` has the ids, in the roster's order."""

    occasion = Occasion(1, MeetingKind.YEAR_END, 2026, 0)

    def __init__(self, stage, *, called=True, at=ENTERED, is_head_alone=False):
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
        if not is_head_alone:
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
            honours=(
                StatedHonour(self.units[1], FLAG_NAME),
                *(StatedHonour(unit_id, CERTIFICATE_NAME) for unit_id in self.units[2:5]),
            ),
            nominees={HallMatter.HEAD: (self.units[2],), HallMatter.DEPUTY: (self.units[3],)},
            ways=dict.fromkeys(HallMatter, way),
            contents=CONTENTS,
            page=PAGE,
        )
        return replace(usual, **changes)

    def draft_contest(self, **changes):
        """One hand is against the table, and the head is declared elected by 4 slips to 3."""
        contest = self.draft(
            ways=dict.fromkeys(HallMatter, Way.UNANIMOUS)
            | {HallMatter.TABLE: Way.HANDS, HallMatter.HEAD: Way.SLIPS},
            nominees={
                HallMatter.HEAD: (self.units[2], self.units[4]),
                HallMatter.DEPUTY: (self.units[3],),
            },
            hands={HallMatter.TABLE: {self.units[6]: "no"}},
            slips={HallMatter.HEAD: {f"u{self.units[2]}": 4, f"u{self.units[4]}": 3}},
            sequels={HallMatter.HEAD: Sequel.DECLARED},
        )
        return replace(contest, **changes)

    def act(self, action, *args, who=None):
        """Run an action that takes a recorder, by default as the head."""

        def work(session):
            turn = make_job_turn(session, self.actor(session, who or self.head), self.stage.clock())
            return action(make_recorder(replace(turn, rng=self.stage.rng), self.occasion), *args)

        return self.stage.do(work)

    def rehearse(self, draft, *, who=None):
        return self.act(rehearse_write_up, self.occasion, draft, who=who)

    def send(self, draft=None, *, who=None):
        """Send a write-up as it is read back, by default the usual one; return its version."""
        draft = draft or self.draft()
        stamp = self.rehearse(draft, who=who).outcome.stamp
        return self.act(send_write_up, self.occasion, draft, stamp, who=who)

    @property
    def sent(self):
        """The latest version."""
        return self.stage.do(lambda session: find_write_up(session, self.occasion))

    def confirm(self, place=5):
        """The leader of the unit at this place, by default the deputy's, confirms it."""
        self.act(confirm_write_up, self.sent.version_id, who=self.names[place])

    def object(self, place=6, why="Đơn vị tôi không đồng ý"):
        self.by(object_to_write_up, self.sent.version_id, why, who=self.names[place])

    def record(self, draft=None):
        """Send a write-up and have it confirmed by whoever is needed; return the meeting's id."""
        sent = self.send(draft)
        while awaited := sent.list_awaited_units(self.stage.clock()):
            strictest = min(sent.list_open_needs(self.stage.clock()), key=lambda x: len(x.unit_ids))
            unit_ids = awaited.intersection(strictest.unit_ids)
            self.confirm(5 if self.units[5] in unit_ids else self.units.index(min(unit_ids)))
            sent = self.sent
        assert sent.state is WriteUpState.APPLIED
        return sent.occasion.meeting_id

    def let_days_pass(self, days):
        """Move the clock, and let the scheduler settle what is then due."""
        self.stage.clock.advance(timedelta(days=days))
        due = self.stage.do(lambda session: list_due_versions(session, self.stage.clock()))
        for version_id in due:
            self.act(settle_write_up, version_id)

    @property
    def table_stage(self):
        return self.stage.rows(Period)[0].stage

    @property
    def proposals(self):
        """Each proposed unit with its honour's name."""
        return sorted((row.unit_id, row.vi) for row in self.stage.rows(HonourProposal))

    @property
    def new_offices(self):
        """The units that hold the offices in the middle of the next year."""
        terms = self.stage.rows(OfficeTerm, cluster_id=1)
        return {x.office: x.unit_id for x in terms if x.from_on <= date(2027, 7, 1) <= x.to_on}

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
