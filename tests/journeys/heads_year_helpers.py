"""A head's whole year in Zalo. Of eight units, one is silent and two never join.

She makes no mistake, and sends only what the newest message offers or asks for.
"""

import re
from datetime import timedelta

from models.people.actions.signing_in.start_codes import make_start_code
from tests.journeys.people_helpers import OfficePC, ZaloUser
from tests.journeys.plain_review_helpers import in_2027
from tests.journeys.school_year_helpers import EMULATION
from tests.journeys.transcript_helpers import Transcript, record_zalo
from tests.journeys.year_helpers import (
    let_bot_work_until,
    post_code_in_group,
    send_what_is_due,
    wait_for_news,
)

UNITS = (
    "Sở Tài chính",
    "Sở Tư pháp",
    "Sở Nội vụ",
    "Thanh tra tỉnh",
    "Cục Thống kê",
    "Kho bạc Nhà nước",
    "Bảo hiểm xã hội",
    "Sở Ngoại vụ",
)
NAMES = (
    "Lê Thu Hoa",
    "Vũ Đức Nam",
    "Trần Thị Bình",
    "Phạm Văn Cường",
    "Đỗ Minh Dung",
    "Hoàng Minh Đức",
)
TASKS = (
    "Hoàn thành chỉ tiêu được giao",
    "Chất lượng tham mưu",
    "Cải cách hành chính",
    "Chuyển đổi số",
    "Quản lý tài chính, tài sản",
    "Thực hành tiết kiệm",
    "Tiếp công dân",
    "Đào tạo, bồi dưỡng",
    "Phối hợp công tác",
    "Văn hóa công sở",
)
POLICIES = (
    "Học tập, quán triệt nghị quyết",
    "Xây dựng Đảng",
    "Xây dựng đoàn thể",
    "Quy chế dân chủ",
    "Phòng, chống tham nhũng",
)
TABLE = (
    ("TT", "Nội dung", "Điểm chuẩn"),
    ("I", "Thực hiện nhiệm vụ chính trị", "600"),
    *((str(row), name, "60") for row, name in enumerate(TASKS, 1)),
    ("II", "Thực hiện chủ trương, chính sách", "150"),
    *((str(row), name, "30") for row, name in enumerate(POLICIES, 1)),
    ("III", "Công tác thi đua, khen thưởng", "200"),
    *((str(row), name, "25") for row, name in enumerate(EMULATION[:8], 1)),
    ("IV", "Điểm thưởng", "50"),
    ("1", "Có mô hình mới được nhân rộng", "30"),
    ("2", "Được cấp trên khen thưởng", "20"),
    ("", "Tổng cộng", "1000"),
)
POINTS = ((50, 0, 0), (48, 0, 20), (55, 30, 0), (52, 0, 0), (45, 0, 0))
"""What the first five units give themselves for I.4 and the two bonuses. The rest is full."""
MISSING_TOTALS = "BHXH 925, Ngoại vụ 920, Kho bạc 915"
PLEDGES = "1. Hoàn thành các chỉ tiêu được giao\n2. Đẩy mạnh cải cách hành chính"
DOSSIER_DETAILS = {
    "Địa danh": "Thanh Hóa",
    "Số tờ trình": "12",
    "Số báo cáo": "13",
    "Số biên bản": "14",
    "Kết luận": "Thống nhất kết quả bình xét",
    "Kết quả nổi bật": "Hoàn thành các chỉ tiêu",
    "Tồn tại": "Còn nộp bảng chậm",
    "Nguyên nhân": "Cán bộ kiêm nhiệm",
    "Phương hướng": "Đôn đốc thường xuyên",
}
GROUP = "group"
TYPING = timedelta(seconds=30)


class HeadsYear:
    """The story, stretch by stretch."""

    def __init__(self, installation, monkeypatch):
        self.stage = installation.stage
        self.stage.app.dispatcher.local_page = "http://127.0.0.1:8080"
        self.transcript = Transcript(self.stage.clock)
        record_zalo(installation.zalo, self.transcript, monkeypatch)
        self.people = [ZaloUser(installation, name) for name in NAMES]
        self.head, self.deputy, self.objector, self.punctual, _, self.silent = self.people

    async def play(self):
        await self.start_cluster()
        await self.hold_signing()
        await self.hold_mid_year_review()
        await self.collect_year_end_sheets()
        await self.appraise()
        await self.write_up_conference()
        await self.send_dossier()
        await self.hand_over()

    async def write(self, person, *steps):
        """Send each text, choose each `[label]`, and send a photo for None."""
        self.transcript.writer = person.name
        for step in steps:
            self.stage.clock.advance(TYPING)
            if step is None:
                await person.send_photo(len(person.texts))
            elif step.startswith("["):
                await person.choose(step.strip("[]"))
            else:
                await person.send(step)
        self.transcript.writer = None

    async def act(self, person, *steps):
        """Write, and let the others hear of it."""
        await self.write(person, *steps)
        await wait_for_news(self.stage)

    async def wait_until(self, day, month, hour=10):
        moment = in_2027(day, month, hour)
        await let_bot_work_until(self.stage, moment)
        await send_what_is_due(self.stage, moment)

    async def start_cluster(self):
        stage = self.stage
        head = self.head
        stage.clock.set(in_2027(11, 1, 9))
        start_code = stage.do(lambda session: make_start_code(session, stage.clock(), stage.rng))
        await self.write(head, start_code, "Cụm thi đua số 3", "\n".join(UNITS))
        await self.write(head, "[Sở Tài chính]", "[Sở Tư pháp]", "[sơ kết năm 2027]", head.name)
        await self.write(head, "CHỐT", "[Bảng tiêu chí]", "\n".join(map("\t".join, TABLE)))
        await self.write(head, "[tiếp tục]", "[Thông qua]", "[thông qua]")
        await self.write(head, "[Mời đại diện]", "[Tạo 7 mã]")
        codes = re.findall(r"^\w{5}-\w{5}$", "\n".join(head.texts), re.MULTILINE)
        await self.write(head, "MENU", "[Nối nhóm của cụm]", "[Nối nhóm Zalo]")
        await post_code_in_group(head, GROUP)
        await stage.settle()
        for person, code in zip(self.people[1:], codes[:5], strict=True):
            await self.write(person, code, "[Đúng]", person.name)

    async def call_meeting(self, dates):
        """Let her give the dates, and the punctual unit accept the invitation."""
        await self.act(self.head, "[Chọn ngày hội nghị]", f"{dates} tại hội trường tầng 3", "CHỐT")
        await self.write(self.punctual, "[Dự họp]")

    async def hold_signing(self):
        await self.write(self.head, "MENU")
        await self.call_meeting("8h 22/1")
        await self.wait_until(22, 1, 15)
        await self.write(self.head, "MENU", "[Đã họp rồi]", "Nguyễn Văn An, Giám đốc", "[Đủ cả]")
        await self.act(self.head, f"GIAO ƯỚC THI ĐUA NĂM 2027\n{PLEDGES}", None, "GHI")

    async def submit_sheets(self):
        for person, (points, *bonuses) in zip(self.people[:5], POINTS, strict=True):
            column = [*[60] * 3, points, *[60] * 6, *[30] * 5, *[25] * 8, *bonuses]
            await self.write(person, "CHẤM", "\n".join(map(str, column)), "LƯU", "NỘP")

    async def enter_missing_sheets(self, day):
        """Let her follow the reminder that names the three units."""
        totals = f"{MISSING_TOTALS}, nhận {day}"
        await self.act(self.head, "[Xem và nhắc]", "[Nhập thay]", totals, "LƯU")

    async def hold_mid_year_review(self):
        """The meeting agrees on the self-scores, so she neither closes nor appraises."""
        self.stage.clock.set(in_2027(17, 5, 10))  # nothing is due in the months between
        await self.wait_until(18, 5)
        await self.call_meeting("nộp 28/6, họp 8h 9/7")
        await self.wait_until(15, 6)
        await self.submit_sheets()
        await self.wait_until(29, 6)
        await self.enter_missing_sheets("28/6")
        await self.wait_until(9, 7, 15)
        await self.act(self.head, "MENU", "[Đã họp rồi]", "[Đủ cả]", "[Thống nhất]", "GHI")
        await self.act(self.punctual, "[Đúng]")

    async def collect_year_end_sheets(self):
        self.stage.clock.set(in_2027(17, 10, 10))
        await self.wait_until(18, 10)
        await self.call_meeting("nộp 10/12, họp 8h 28/12")
        await self.wait_until(29, 11)
        await self.submit_sheets()
        await self.wait_until(13, 12)
        await self.enter_missing_sheets("10/12")
        await self.act(self.head, "[Chốt tự chấm]")

    async def appraise(self):
        """Let her strike a bonus, and give it back when the unit has explained."""
        await self.act(self.deputy, "[Thẩm định]", "DUYỆT HẾT")
        await self.write(self.head, "Nội vụ mục IV.1 còn 0 vì chưa có quyết định", "LƯU")
        await self.act(self.head, "[Các bảng còn lại]", "DUYỆT HẾT")
        await self.act(self.objector, "[Xem kết quả]", "[IV.1]", "Đã có quyết định số 12", "GỬI")
        await self.act(self.head, "[Trả lời]", "30 vì đã bổ sung quyết định", "GỬI")
        await self.wait_until(22, 12)
        await self.act(self.head, "[Mở bảng điểm]", "MỞ")

    async def write_up_conference(self):
        """One unit was absent, one opposed the scores, and slips chose the head by 4 to 3."""
        head = self.head
        await self.wait_until(28, 12, 15)
        await self.write(head, "MENU", "[Đã họp rồi]", "Kho bạc", "[UBND tỉnh]")
        await self.write(head, "[có ý kiến khác]", "Tư pháp", "[trở đi]")
        await self.write(head, "trưởng Tư pháp 4, Nội vụ 3; phó Thống kê 7", "[Phiếu giấy]")
        await self.write(head, "[Công nhận trúng cử]", "[Phiếu giấy]")
        await self.act(head, f"GIAO ƯỚC THI ĐUA NĂM 2028\n{PLEDGES}", None, "GHI")
        await self.act(self.punctual, "[Đúng]")

    async def send_dossier(self):
        await self.wait_until(29, 12)
        await self.write(self.head, "MENU", "[Hồ sơ đề nghị]", "đăng nhập")
        pc = OfficePC(self.stage)
        await pc.open("/vao")
        await pc.choose("Tiếp tục", {"Mã": re.search(r"\w{4}-\w{4}", self.head.screen)[0]})
        await pc.choose("Hồ sơ đề nghị khen thưởng năm 2027")
        await pc.choose("Điền 9 thông tin")
        await pc.choose("Tiếp tục", DOSSIER_DETAILS)
        await pc.choose("Tải hồ sơ để trình ký")
        await pc.choose("Ghi nhận đã gửi hôm nay")
        await wait_for_news(self.stage)

    async def hand_over(self):
        await self.act(self.head, "MENU", "[Bàn giao]", "CHỐT")
        await self.act(self.deputy, "[Danh mục bàn giao]", "CHỐT")

    def count_heads_messages(self):
        return sum(event.kind == "→" for event in self.transcript.chats[self.head.name])

    def write_transcript(self):
        return self.transcript.write(
            {
                self.head.name: "The head",
                self.punctual.name: "A punctual unit",
                self.silent.name: "The silent unit",
                GROUP: "The group",
            }
        )
