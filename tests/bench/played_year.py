"""A year of any size in Zalo, from the start in the chat to the dossier at the office PC."""

import re
from contextlib import asynccontextmanager
from itertools import product

from handlers.toolkit.route import get_route_name
from models.dossier.tables import Dossier
from models.meetings.tables import Meeting
from models.people.actions.signing_in.start_codes import make_start_code
from models.scoring.rules.stages import Stage
from models.scoring.tables import Entry, Period, Sheet
from models.voting.tables import OpenVote
from tests.journeys.people_helpers import READING, PageUser, ZaloUser
from tests.journeys.year_helpers import chair, let_days_pass, wait_for_news
from tests.meetings.signer_helpers import let_leaders_sign
from tests.scoring.sheets.pasting_helpers import FIELDS, TASKS

PLACES = [
    " ".join(words)
    for words in product(
        ("Tân", "Phú", "Vĩnh", "Xuân", "Quảng", "Hải", "Nga", "Thọ", "Cẩm", "Yên"),
        ("Lộc", "Thịnh", "Giang", "Khê", "Châu", "Lâm"),
    )
]
SITES = ("ở xã", "ở thôn", "ở trường", "ở cơ quan")
PARTS = ("I", "II", "III", "IV", "V")
ITEM_POINTS = 10


class PlayedYear:
    """The story. It tells `name_step` what is about to happen.

    Its conference is played twice from the same state: written up afterwards, and in the chat.
    """

    def __init__(self, installation, units, items, name_step):
        self.installation = installation
        self.stage = installation.stage
        self.places = PLACES[:units]
        self.items = items
        self.name_step = name_step
        self.people = [ZaloUser(installation, f"Nguyễn {place}") for place in self.places]
        self.head, *self.members = self.people

    async def play(self):
        await self.start_cluster()
        await self.open_review()
        await self.submit_sheets()
        await self.appraise()
        restore = self.installation.take_snapshot()
        await self.write_up()
        restore()
        await self.hold_conference()
        async with self.sit_at_pc() as pc:
            await self.fetch_papers(pc)

    async def act(self, step, person, *messages):
        """Send each text, and choose each `[label]`."""
        for message in messages:
            self.name_step(f"{step}: {message}" if message.startswith("[") else step)
            await (person.choose(message[1:-1]) if message[0] == "[" else person.send(message))

    async def lead(self, step, *messages):
        """Let the head act, and the news of it go out."""
        await self.act(step, self.head, *messages)
        await wait_for_news(self.stage)

    async def chair(self, *labels):
        for label in labels:
            self.name_step(f"conference: [{label}]")
            await chair(self.stage, self.head, label)
            await wait_for_news(self.stage)

    async def wait(self, days):
        self.name_step("days pass")
        await let_days_pass(self.stage, days)

    def write_criteria(self):
        """Return the criteria table as a file of tab-separated text."""
        names = (" ".join(words) for words in product(TASKS, FIELDS, SITES))
        count = self.items // len(PARTS)
        lines = ["TT\tNội dung\tĐiểm"]
        for part in PARTS:
            lines.append(f"{part}\tNhóm nhiệm vụ {part}\t{count * ITEM_POINTS}")
            lines += (f"{number}\t{next(names)}\t{ITEM_POINTS}" for number in range(1, count + 1))
        return "\n".join(lines).encode()

    @asynccontextmanager
    async def sit_at_pc(self):
        """Let the head sign in at the office PC, and close its page afterwards."""
        await self.act("signing in", self.head, "đăng nhập")
        pc = PageUser(self.installation, self.head.name)
        await pc.send(re.search(r"\w{4}-\w{4}", self.head.screen)[0])
        yield pc
        self.stage.page_phones.remove(pc.phone)
        await pc.phone.wire.aclose()
        await wait_for_news(self.stage)

    async def start_cluster(self):
        stage, head = self.stage, self.head
        units = [f"Xã {place}" for place in self.places]
        code = stage.do(lambda session: make_start_code(session, stage.clock(), stage.rng))
        await self.act("start", head, code, "Cụm 1", "\n".join(units), units[0], units[1])
        await self.act("start", head, "[Tổng kết năm 2026]", head.name, "[Tạo cụm]")
        async with self.sit_at_pc() as pc:
            await self.act("criteria", pc, "[Bảng tiêu chí]")
            await pc.phone.send_file("tieu-chi.csv", self.write_criteria())
            await self.act("criteria", pc, "[tiếp tục]", "[thông qua]")
        await self.act(
            "invitations", head, "menu", "[Mời đại diện]", f"[Tạo {len(self.members)} mã]"
        )
        codes = re.findall(r"\b\w{5}-\w{5}\b", "\n".join(head.texts))
        for member, code in zip(self.members, codes, strict=True):
            await self.act("joining", member, code, "[Đúng]", member.name)
        await stage.later(hours=5)

    async def open_review(self):
        await self.lead("dates", "menu", "[Chọn ngày hội nghị]", "27/11/2026", "[Dùng các]")
        await self.lead("opening", "menu", "[Mở đợt]", "[Mở đợt]")
        await self.lead("calling", "menu", "[Mời họp]", "[Theo lịch]", "Hội trường", "[Triệu tập]")
        for member in self.members:
            await self.act("invitation", member, "[Dự họp]")

    async def submit_sheets(self):
        """Each unit pastes its column, and falls shorter than the unit before it."""
        await self.wait(4)
        for place, person in enumerate(self.people):
            short = (str(9 - place // 10), f"9,{9 - place % 10}")
            column = "\n".join((*short, *[str(ITEM_POINTS)] * (self.items - len(short))))
            await self.act("sheet", person, "/tucham", column, "[Lưu]", "[Nộp]")
        assert len(self.stage.rows(Entry)) == len(self.people) * self.items

    async def appraise(self):
        await wait_for_news(self.stage)
        await self.lead("closing", "menu", "[Chốt tự chấm]", "[Chốt tự chấm]")
        await self.act("appraisal", self.head, "menu", "[Thẩm định điểm]", "[Duyệt lần lượt]")
        await self.act("appraisal", self.head, "II.1=9,99 vì thiếu minh chứng", "[Lưu mục]")
        await self.lead("appraisal", *["[Công nhận]"] * len(self.members))
        deputy = self.members[0]
        await self.act("appraisal", deputy, "menu", "[Thẩm định điểm]", "[Duyệt lần lượt]")
        await self.act("appraisal", deputy, "[Công nhận]")
        await self.wait(14)

    async def write_up(self):
        """Let the head record the conference three days later, and a witness confirm it."""
        absentee, *nominees = (f"Xã {self.places[place]}" for place in (-1, 1, 2))
        await self.wait(3)
        await self.act("write-up", self.head, "menu", "[Đã họp rồi]", "Nguyễn An, Chủ tịch")
        await self.act("write-up", self.head, absentee, "[UBND tỉnh]", "[Giơ tay, đồng ý hết]")
        await self.act("write-up", self.head, ", ".join(nominees), "[Giơ tay, đồng ý hết]")
        await self.act("write-up", self.head, "1. Hoàn thành nhiệm vụ\n2. Giữ gìn đoàn kết")
        await self.head.send_photo()
        await self.lead("write-up", "[ghi cuộc họp]")
        await self.act("witness of the write-up", self.members[2], "[Đúng]")
        await wait_for_news(self.stage)
        self.check_end()

    async def hold_conference(self):
        await self.lead("conference", "bắt đầu họp", "[Có mặt đủ]")
        await self.chair("Trình bảng điểm", "Mở biểu quyết thông qua")
        for person in self.people:
            await self.act("vote", person, "[Đồng ý]")
        await wait_for_news(self.stage)
        assert len(self.stage.rows(OpenVote)) == len(self.people)
        await self.chair("Kiểm phiếu", "UBND tỉnh")
        await self.act("conference", self.head, "giơ tay")
        await self.chair("Mở b", "giơ tay đồng ý", "Kiểm phiếu")
        for _ in ("head", "deputy"):
            await self.chair("Xã ", "Mở b", "giơ tay đồng ý", "Kiểm phiếu")
        self.stage.do(let_leaders_sign)
        await self.chair("Bỏ qua bước", "Mời xác nhận")
        witness = next(member for member in self.members if member.is_offered("Đúng"))
        await self.act("witness", witness, "[Đúng]")
        await self.chair("Bế mạc và nhận")
        self.check_end()

    def check_end(self):
        assert [period.stage for period in self.stage.rows(Period)] == [Stage.PUBLISHED]
        assert [bool(meeting.closed_at) for meeting in self.stage.rows(Meeting)] == [True]

    async def fetch_papers(self, pc):
        """Download the year's papers, and record the dossier as sent."""
        [period], [meeting] = self.stage.rows(Period), self.stage.rows(Meeting)
        sheet_id = self.stage.rows(Sheet)[0].id
        year = f"{period.cluster_id}:{period.year}"
        for route in (
            f"sheet.paper:{sheet_id}",
            f"board.bundle:{period.id}",
            f"ranking.picture:{period.id}",
            f"ranking.pdf:{period.id}",
            f"ranking.excel:{period.id}",
            f"rollcall.minutes:{meeting.id}:1",
            f"record.take:{year}",
            f"dossier.download:{year}",
        ):
            before = pc.phone.files
            await self.press(pc, route)
            assert pc.phone.files != before, pc.screen
        for route in ("dossier.show", "honours.sending", "honours.sent"):
            await self.press(pc, f"{route}:{year}")
        assert [bool(dossier.sent_on) for dossier in self.stage.rows(Dossier)] == [True]

    async def press(self, pc, route):
        self.name_step(get_route_name(route))
        self.stage.clock.advance(READING)
        await pc.phone.tap_data(route)
