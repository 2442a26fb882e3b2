"""One plain mid-year review of five units, run as the READMEs say, and the year-end after it."""

from datetime import datetime, timedelta

from bot.files import import_export
from handlers.toolkit.i18n import translator
from models.people.actions.bulk_invitations import Whom, invite_people
from models.shared.dates import ZONE, convert_to_local, get_local_date
from tests.bot.group_helpers import Group
from tests.journeys.people_helpers import READING, TelegramUser, ZaloUser
from tests.journeys.transcript_helpers import Transcript, record_telegram, record_zalo
from tests.journeys.year_helpers import let_bot_work_until, post_code_in_group, wait_for_news

POINTS = ("1=47 2=28 3=20", "1=46 2=30 3=18", "1=50 2=29 3=18", "1=44 2=27 3=19", "1=45 2=26 3=17")
"""What the head, the prompt member, two others and the late member send."""
YEAR_END_POINTS = "1=48 2=29 3=19"
WAKING_HOURS = (7, 9, 14, 16, 20)
"""The hours at which the bot's tick comes round while nobody writes."""


def in_2027(day, month, hour, minute=0):
    return datetime(2027, month, day, hour, minute, tzinfo=ZONE)


YEAR_END_MEETING = in_2027(22, 12, 8)


class PlainReview:
    """The story. A subclass has the names of its language and the messages of its chat."""

    def __init__(self, installation, monkeypatch):
        self.installation = installation
        self.stage = installation.stage
        self.monkeypatch = monkeypatch
        self.transcript = Transcript(self.stage.clock)
        self.people = [self.user_class(installation, name) for name in self.names]
        self.head, self.prompt_member, *_, self.late_member = self.people

    async def set_up(self):
        """Import the roster and the table, let everybody join, and link the group."""
        self.stage.clock.set(in_2027(14, 5, 9))
        for person, code in zip(self.people, self._import_and_invite(), strict=True):
            await self.join(person, code)
        await self.link_group()
        await self.wait_until(in_2027(17, 5, 8, 30))
        self.start_recording()

    def _import_and_invite(self):
        now = self.stage.clock()
        t = translator(self.language)
        roster_file = self.installation.folder / "roster.yaml"
        roster_file.write_text(self.roster, "utf-8")
        table_file = self.installation.folder / "criteria.csv"
        table_file.write_text(self.table, "utf-8")
        defaults = import_export.make_roster_defaults(t, get_local_date(now))
        roster = import_export.read_cluster(roster_file, t, defaults)
        table = import_export.read_criteria(table_file, t, get_local_date(now))

        def work(session):
            code = import_export.import_cluster(session, roster, now).code
            import_export.import_criteria(session, code, table, now, adopted=True)
            cluster = import_export.load_cluster_by_code(session, code)
            invited = invite_people(session, cluster, Whom(), now, self.stage.rng)
            in_order = sorted(invited, key=lambda person: self.roster.index(person.place))
            return [person.code for person in in_order]

        return self.stage.do(work)

    async def wait_until(self, moment, is_over=lambda: False):
        """Let time pass until this moment, or until `is_over` says so."""
        while not is_over() and (now := convert_to_local(self.stage.clock())) < moment:
            next_hour = now.replace(minute=0, second=0) + timedelta(hours=1)
            while next_hour.hour not in WAKING_HOURS:
                next_hour += timedelta(hours=1)
            await self.stage.later(seconds=(min(next_hour, moment) - now).total_seconds())
            await self.stage.later(seconds=45)  # notifications gather their letters first

    async def act(self, person, *steps):
        """Send each text and choose each `[label]`, and then let the news go out."""
        for step in steps:
            self.transcript.writer = self.address(person)
            if step.startswith("["):
                await self.choose(person, step.strip("[]"))
            else:
                await person.send(step)
            self.transcript.writer = None
        await wait_for_news(self.stage)

    async def open_scoring(self):
        await self.act(self.head, self.help, *self.opening)
        await self.stage.later(minutes=20)

    async def submit(self, person, points):
        await self.act(person, self.scoring, points, self.submitting)

    async def submit_sheets(self):
        """Let one unit submit at once, three after a reminder, and the last on the last day."""
        head, prompt, third, fourth, late = zip(self.people, POINTS, strict=True)
        await self.act(self.prompt_member, self.help, self.reminders)
        await self.submit(*prompt)
        await self.wait_until(in_2027(25, 5, 10, 30))
        for person, points in (third, head, fourth):
            await self.submit(person, points)
        await self.wait_until(in_2027(31, 5, 15, 30))
        await self.submit(*late)
        await self.wait_until(in_2027(1, 6, 10, 30))

    async def open_vote(self):
        self.vote_opened_at = self.stage.clock()
        await self.act(self.head, *self.opening_the_vote)
        await self.stage.later(minutes=20)

    async def cast_votes(self, *, is_reminder_needed):
        """Let all agree; the late member only after her reminder, if one is needed."""
        for person in self.people[:-1]:
            await self.act(person, self.agreeing)
        if is_reminder_needed:
            await self.stage.later(minutes=20)
            since = self.stage.clock()
            address = self.address(self.late_member)
            await self.wait_until(
                since + timedelta(days=7), lambda: self.transcript.list_unasked(address, since)
            )
        await self.act(self.late_member, self.agreeing)

    async def count_and_publish(self):
        await self.stage.later(minutes=20)
        await self.act(self.head, *self.counting)
        await self.stage.later(minutes=20)
        await self.act(self.head, *self.publishing)
        await self.wait_until(self.stage.clock() + timedelta(days=1))

    async def play(self, *, is_reminder_needed=True):
        await self.set_up()
        await self.open_scoring()
        await self.submit_sheets()
        await self.open_vote()
        await self.cast_votes(is_reminder_needed=is_reminder_needed)
        await self.count_and_publish()

    async def date_year_end(self):
        """Let the head type the meeting's day below the letter that asks for it."""
        await self.act(self.head, self.reminders)
        await let_bot_work_until(self.stage, in_2027(19, 10, 8))
        await self.wait_until(in_2027(18, 10, 10, 30))
        await self.act(self.head, *self.dating)

    async def move_reminders(self):
        """Let the head move the days of the reminders at their card."""
        await self.act(self.head, self.reminders, *self.moving_reminders)
        await self.act(self.late_member, self.reminders)

    async def answer_year_end_reminder(self):
        """Let the prompt member type her points below the first reminder, and submit."""
        await let_bot_work_until(self.stage, in_2027(20, 11, 8))
        await self.wait_until(in_2027(19, 11, 15, 30))
        await self.act(self.prompt_member, YEAR_END_POINTS, self.submitting)

    async def wait_through_year_end(self):
        await let_bot_work_until(self.stage, YEAR_END_MEETING)

    def write_transcript(self):
        return self.transcript.write(
            {
                self.address(self.head): "The head",
                self.address(self.prompt_member): "A prompt member",
                self.address(self.late_member): "The late member",
                self.group_address: "The group",
            }
        )


class TelegramReview(PlainReview):
    """In Telegram, in English."""

    user_class = TelegramUser
    language = "en"
    names = ("Ann Lee", "Bob Ray", "Cara Diaz", "Dan Cole", "Eve Moss")
    roster = """\
cluster: River Cluster
head: Water Board
units: [Water Board, Port Authority, City Library, Fire Service, Parks Office]
"""
    table = "No,Criterion,Points\n1,Plan fulfilled,50\n2,Budget kept,30\n3,Reports on time,20\n"
    help = "/help"
    scoring = "/score"
    submitting = "[Submit]"
    reminders = "/reminders"
    dating = ("22/12/2027", "[Use these deadlines]")
    moving_reminders = ("10 and 2 days before, at 14:00", "[Save]")
    opening = ("/open", "[Mid-year review]", "[31 May]", "[Open the period]")
    opening_the_vote = ("/vote", "[Approval of]", "[Open the vote]")
    agreeing = "[Agree]"
    counting = ("[Count the votes now]",)
    publishing = ("publish", "[Publish]")

    def address(self, person):
        return person.phone.chat.id

    async def join(self, person, code):
        person.phone.person.language_code = "en"
        await person.send(f"/start {code}")
        await person.choose("Yes")
        await person.send(person.name)

    async def link_group(self):
        group = Group(self.stage, *(person.phone for person in self.people), bot_admin=False)
        await self.stage.later(minutes=1)
        self.stage.clock.advance(READING)
        await group.press(self.head.phone, "🔗 Link this group to the cluster")
        self.group_address = group.chat.id

    def start_recording(self):
        record_telegram(self.stage.world, self.transcript, self.monkeypatch)

    async def choose(self, person, label):
        self.stage.clock.advance(READING)
        self.transcript.add(self.address(person), "→", f"[{person.phone.find_caption(label)}]")
        await person.phone.tap(label)


class ZaloReview(PlainReview):
    """In Zalo, in Vietnamese."""

    user_class = ZaloUser
    language = "vi"
    names = ("Lê Thu Hoa", "Vũ Đức Nam", "Trần Thị Bình", "Phạm Văn Cường", "Đỗ Minh Dung")
    roster = """\
cluster: Cụm 1
head: Sở Tài chính
units: [Sở Tài chính, Sở Tư pháp, Sở Nội vụ, Sở Xây dựng, Sở Y tế]
"""
    table = (
        "TT,Nội dung,Điểm chuẩn\n1,Hoàn thành kế hoạch,50\n2,Thực hiện dự toán,30\n"
        "3,Báo cáo đúng hạn,20\n"
    )
    help = "/help"
    scoring = "/tucham"
    submitting = "NỘP"
    reminders = "/lichnhac"
    dating = ("22/12/2027", "[Dùng các thời hạn này]")
    moving_reminders = ("trước 10 và 2 ngày, lúc 14h", "LƯU")
    opening = ("/modot", "[Sơ kết]", "[31/05]", "MỞ")
    opening_the_vote = ("/bieuquyet", "[Thông qua bảng điểm]", "[Mở biểu quyết]")
    agreeing = "P1"
    counting = ("[Kiểm phiếu]",)
    publishing = ("công bố kết quả", "[Công bố]")
    group_address = "group"

    def address(self, person):
        return person.name

    async def join(self, person, code):
        for text in (code, "A", person.name):
            await person.send(text)

    async def link_group(self):
        await self.head.send("nhóm Zalo")
        await self.head.choose("Nối nhóm Zalo")
        await post_code_in_group(self.head, self.group_address)

    def start_recording(self):
        record_zalo(self.installation.zalo, self.transcript, self.monkeypatch)

    async def choose(self, person, label):
        await person.choose(label)
