"""A cluster that is set up at the office PC, and then lives from one working day to the next."""

from contextlib import contextmanager
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta

from sqlmodel import select

from bot.admin.links import ROOT, SIGN_IN
from bot.jobs.calendar_run import CalendarJob
from bot.playground.telegram.state import DEFAULT_TOKEN
from models.reminders.actions.due_reminders import list_due_clusters
from models.shared.dates import ZONE, get_local_date
from models.shared.messaging_tables import IS_WAITING, Letter
from tests.admin.clerk import new_secret
from tests.criteria.own_tables import word_file
from tests.journeys.people_helpers import OfficePC
from tests.zalo.platforms import TOKEN

UNITS = ("Hội Nông dân", "Hội Phụ nữ", "Hội Chữ thập đỏ", "Liên đoàn Lao động")
TABLE = (
    ("I", "Thực hiện nhiệm vụ", "100"),
    ("1", "Hoàn thành kế hoạch công tác", "60"),
    ("2", "Tham gia hoạt động chung", "40"),
    ("", "Tổng cộng", "100"),
)


def set_clock(stage, day, hour):
    stage.clock.advance(datetime.combine(day, time(hour), ZONE) - stage.clock())


async def create_cluster(stage, *, has_table=True, beginning=""):
    """Create the cluster on the set-up pages, and return the browser, which shows its page."""
    pc = OfficePC(stage)
    await pc.open(ROOT + SIGN_IN)
    await pc.press(pc.main_button, {"line.link": new_secret(stage)})
    roster = "\n".join([f"{UNITS[0]} (Cụm trưởng)", f"{UNITS[1]} (Cụm phó)", *UNITS[2:]])
    answers = {"line.name": "Cụm thi đua số 3", "line.units": roster, "line.next": beginning}
    await pc.press(pc.main_button, answers)
    await pc.choose("Tạo cụm")
    if has_table:
        await pc.choose("Tiếp theo")
        await pc.press(pc.main_button, file=("bang-diem.docx", word_file(TABLE)))
        await pc.choose("Đúng, tiếp tục")
        await pc.choose("Dùng bảng này")
    return pc


async def enter_conference(pc, day, name="Hội nghị tổng kết"):
    await pc.choose("Ngày hội nghị")
    await pc.choose("Tiếp tục", {"Ngày": f"{day:%d/%m/%Y}"})
    if "Đây là hội nghị nào?" in pc.text:
        await pc.choose(name)
    await pc.choose("Chọn ngày này")


async def connect_and_invite(installation, pc):
    """Enter both bots' tokens, and return the texts of the invitations."""
    for bot, token in (("Telegram", DEFAULT_TOKEN), ("Bot Zalo", TOKEN)):
        await pc.choose("Cách tham gia")
        await pc.choose(bot)
        await pc.choose("Thử và lưu", {"oken": token})
        await installation.load_settings()
        await pc.choose("Tiếp tục")
    await pc.choose("Mời các đại diện")
    return [text.text_content() for text in pc.tree.xpath("//section[button]/p")]


@dataclass(frozen=True)
class Message:
    day: date
    text: str


class Mornings:
    """Runs the bot's jobs through a morning, and keeps what each person receives unasked."""

    def __init__(self, stage, people):
        self.stage = stage
        self.job = CalendarJob(stage.database, stage.clock)
        self.unasked = {person: [] for person in people}

    async def live_through(self, day):
        set_clock(self.stage, day, 8)
        await self.job.run_calendars()
        await self.deliver()
        set_clock(self.stage, day, 9)
        await self.deliver()

    def has_work(self, session):
        letters = select(Letter.id).where(IS_WAITING)
        return session.exec(letters).first() or list_due_clusters(session, self.stage.clock())

    async def deliver(self):
        """Send the letters that are due, and then the notifications that gather them."""
        if not self.stage.do(self.has_work):
            return
        with self.listen():
            await self.stage.app.settle()
        await self.send_notifications()

    async def send_notifications(self):
        """Let the minute pass for which a notification gathers letters."""
        with self.listen():
            self.stage.clock.advance(timedelta(minutes=1))
            await self.stage.app.settle()

    @contextmanager
    def listen(self, but=None):
        """Keep what arrives meanwhile, except for the person who is acting."""
        known = {person: len(person.texts) for person in self.unasked if person is not but}
        yield

        today = get_local_date(self.stage.clock())
        for person, count in known.items():
            self.unasked[person] += [Message(today, text) for text in person.texts[count:]]
