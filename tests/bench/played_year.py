"""A year of any size in Zalo, from the start in the chat to the dossier at the office PC."""

import re
from contextlib import asynccontextmanager
from itertools import product

from handlers.toolkit.route import get_route_name
from models.dossier.tables import Dossier
from models.meetings.tables import Meeting
from models.people.actions.signing_in.start_codes import make_start_code
from models.scoring.rules.stages import Stage
from models.scoring.tables import Entry, Period, ProxySheet, Sheet
from models.voting.tables import OpenVote, WriteUpState, WriteUpVersion
from tests.journeys.people_helpers import READING, PageUser, TelegramUser, ZaloUser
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

    The head's dates, totals, appraisal and write-up are played from the same state in each channel.
    The year then goes on without the write-up: its conference is held in the chat.
    """

    def __init__(self, installation, units, items, name_step):
        self.installation = installation
        self.stage = installation.stage
        self.places = PLACES[:units]
        self.items = items
        self.name_step = name_step
        self.people = [ZaloUser(installation, f"Nguyễn {place}") for place in self.places]
        self.head, *self.members = self.people
        self.telegram = TelegramUser(installation, self.head.name)
        self.punctual = units - units // 4
        """How many units submit their sheets."""
        self.channel = "Zalo"

    async def play(self):
        await self.start_cluster()
        await self.play_in_each_channel(self.set_dates)
        await self.open_review()
        await self.submit_sheets()
        await self.play_in_each_channel(self.enter_totals)
        await self.play_in_each_channel(self.appraise)
        await self.appraise_head()
        restore = self.installation.take_snapshot()
        await self.wait(3)
        await self.play_in_each_channel(self.write_up)
        restore()
        await self.hold_conference()
        async with self.sit_at_pc() as pc:
            await self.fetch_papers(pc)

    async def play_in_each_channel(self, part):
        """Play a part of the head in Telegram and in the browser, undo both, and then in Zalo."""
        restore = self.installation.take_snapshot()
        self.channel = "Telegram"
        await self.act("signing in", self.telegram, await self.fetch_sign_in_code(), "[Đúng]")
        await part(self.telegram)
        restore()
        self.channel = "browser"
        async with self.sit_at_pc() as pc:
            await part(pc)
        restore()
        self.channel = "Zalo"
        await part(self.head)

    async def act(self, step, person, *messages):
        """Send each text, and choose each `[label]`."""
        for message in messages:
            first_line = message.partition("\n")[0]
            is_alike = step in ("joining", "sheet") and not message.startswith("[")
            self.name_step(step if is_alike else f"{step}, {self.channel}: {first_line:.36}")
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

    async def fetch_sign_in_code(self):
        await self.act("signing in", self.head, "đăng nhập")
        return re.search(r"\w{4}-\w{4}", self.head.screen)[0]

    @asynccontextmanager
    async def sit_at_pc(self):
        """Let the head sign in at the office PC, and close its page afterwards."""
        pc = PageUser(self.installation, self.head.name)
        await pc.send(await self.fetch_sign_in_code())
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

    async def set_dates(self, head):
        await self.act("dates", head, "menu", "[Chọn ngày hội nghị]")
        await self.act("dates", head, "hạn nộp 16/11, họp 8h ngày 27/11 tại Hội trường UBND xã")
        await self.act("dates", head, "họp 7h30", "[gửi giấy mời]")
        await wait_for_news(self.stage)
        assert [bool(meeting.called_at) for meeting in self.stage.rows(Meeting)] == [True]

    async def open_review(self):
        for member in self.members:
            await self.act("invitation", member, "[Dự họp]")
        await self.lead("opening", "menu", "[Mở đợt]", "[Mở đợt]")

    async def submit_sheets(self):
        """Each punctual unit pastes its column, and falls shorter than the unit before it."""
        await self.wait(4)
        for place, person in enumerate(self.people[: self.punctual]):
            short = (str(9 - place // 10), f"9,{9 - place % 10}")
            column = "\n".join((*short, *[str(ITEM_POINTS)] * (self.items - len(short))))
            await self.act("sheet", person, "/tucham", column, "[Lưu]", "[Nộp]")
        assert len(self.stage.rows(Entry)) == self.punctual * self.items
        await self.wait(7)

    async def enter_totals(self, head):
        """Let the head type the totals of all other units in one message, and correct one."""
        missing = self.places[self.punctual :]
        best = self.items * ITEM_POINTS - 20
        totals = ", ".join(f"{place} {best - number}" for number, place in enumerate(missing))
        await self.act("totals", head, "menu", "[Nhập thay]", f"{totals}, nhận 16/11")
        await self.act("totals", head, f"{missing[0]} {best},5", f"[ưu {len(missing)} bảng]")
        await wait_for_news(self.stage)
        assert len(self.stage.rows(ProxySheet)) == len(missing)

    async def appraise(self, head):
        """Let the head cut one item, and accept all sheets, page by page."""
        await self.act("closing", head, "menu", "[Chốt tự chấm]", "[Chốt tự chấm]")
        await self.act("appraisal", head, "menu", "[Thẩm định điểm]")
        cut = f"{self.places[1]} mục II.1 còn 9,99 điểm vì thiếu minh chứng"
        await self.act("appraisal", head, cut, "[ưu]", "[Các bảng còn lại]")
        while head.is_offered("bảng ở trang này"):
            await self.act("appraisal", head, "[bảng ở trang này]")
        await self.act("appraisal", head, "[bảng đang chờ]")
        await wait_for_news(self.stage)
        assert sum(bool(x.appraised_at) for x in self.stage.rows(Sheet)) == len(self.members)

    async def appraise_head(self):
        deputy = self.members[0]
        await self.act("appraisal", deputy, "menu", "[Thẩm định điểm]", "[bảng đang chờ]")
        await self.wait(7)

    async def write_up(self, head):
        """Let the head record the conference with changed points and honours, and correct it."""
        absentee, next_head, next_deputy, other = (self.places[x] for x in (-1, 1, 2, 4))
        change = f"{other} mục III.2 còn 9,95 vì báo cáo chậm"
        await self.act("write-up", head, "menu", "[Đã họp rồi]", "Nguyễn An, Chủ tịch", absentee)
        await self.act("write-up", head, "[UBND tỉnh]", change, f"{other} bằng khen")
        await self.act("write-up", head, "[Giơ tay, đồng ý hết]", f"{next_head}, {next_deputy}")
        await self.act("write-up", head, "[Giơ tay, đồng ý hết]")
        await self.act("write-up", head, "1. Hoàn thành nhiệm vụ\n2. Giữ gìn đoàn kết")
        self.name_step(f"write-up, {self.channel}: the photo, and the read-back")
        await head.send_photo()
        await self.act("write-up", head, "[hi cuộc họp]")
        await self.confirm_write_up("confirmation")
        await self.act("correction", head, "nhầm", f"8 {other}", "[hi bản đã sửa]")
        await self.confirm_write_up("confirmation of the correction")

    async def confirm_write_up(self, step):
        await wait_for_news(self.stage)
        self.name_step(step)
        await self.members[0].choose("Đúng")
        await wait_for_news(self.stage)
        assert self.stage.rows(WriteUpVersion)[-1].state is WriteUpState.APPLIED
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
