"""One year-end of six schools in Zalo, against its approved transcript.

After a change of wording, run it with `APPROVE=1`, and review the difference like code.
"""

import os
import re
from pathlib import Path

from tests.journeys.installation_helpers import install
from tests.journeys.people_helpers import ZaloUser
from tests.journeys.year_helpers import (
    join,
    let_days_pass,
    open_review_and_call_conference,
    set_up,
    take_task,
    wait_for_news,
)
from tests.newcomer.mind import PEOPLE
from tests.zalo.platforms import TOKEN

APPROVED = Path(__file__).with_name("zalo_year.txt")
SCHOOLS = ("Lê Lợi", "Nguyễn Trãi", "Quang Trung", "Hàm Rồng", "Đông Sơn", "Ba Đình")
TEACHING = (
    "Thực hiện kế hoạch giáo dục",
    "Duy trì sĩ số",
    "Tỷ lệ tốt nghiệp",
    "Học sinh giỏi cấp tỉnh",
    "Giáo dục đạo đức, lối sống",
    "Đổi mới phương pháp dạy học",
    "Chuyển đổi số",
    "Bồi dưỡng giáo viên",
    "Quản lý tài chính, tài sản",
    "An toàn trường học",
)
EMULATION = (
    "Ban hành kế hoạch phát động",
    "Đăng ký thi đua đúng hạn",
    "Sáng kiến được công nhận",
    "Nhân rộng điển hình tiên tiến",
    "Tuyên truyền gương người tốt",
    "Bình xét công khai",
    "Khen thưởng kịp thời",
    "Báo cáo đúng hạn",
    "Dự họp cụm đầy đủ",
    "Tham gia hoạt động chung",
)
TABLE = (
    ("I", "Thực hiện nhiệm vụ năm học", "60"),
    *((str(row), name, "6") for row, name in enumerate(TEACHING, 1)),
    ("II", "Công tác thi đua, khen thưởng", "40"),
    *((str(row), name, "4") for row, name in enumerate(EMULATION, 1)),
    ("", "Tổng cộng", "100"),
)
SECRETS = re.compile(r"\b[0-9A-Z]{5}-[0-9A-Z]{5}\b|(?<=:)[0-9a-f]{16}\b")
LETTERED = re.compile(r"^[A-Z]\. ", re.MULTILINE)


async def send_all(person, *texts):
    for text in texts:
        await person.send(text)


async def score_and_appraise(stage, people):
    head, deputy, *others = people
    await let_days_pass(stage, 4)
    await take_task(stage, head, "Bắt đầu tự chấm")
    for place, person in enumerate(people):
        if person is not head:
            await person.send("chấm")
        await send_all(
            person, "7", f"{5.5 - place:g}".replace(".", ","), "đạt hết", "đạt hết 2", "nộp"
        )
    await take_task(stage, head, "Chốt tự chấm", "Chốt tự chấm", "Thẩm định", SCHOOLS[-1])
    await send_all(head, "II.4=3 vì thiếu minh chứng", "lưu")
    await head.choose(*["Công nhận"] * 5)
    await take_task(stage, deputy, "Thẩm định điểm", "Duyệt lần lượt", "Công nhận")
    await others[-1].choose("Xem kết quả", "Không giải trình")


async def vote(stage, people, *numbers):
    """Let everybody send the code with her number, in one message, and the head count."""
    await wait_for_news(stage)
    for person, number in zip(people, numbers, strict=True):
        await person.send(re.search(rf"^([A-Z]{number})\. ", person.screen, re.MULTILINE)[1])

        assert person.screen.startswith("✅"), person.screen
    await wait_for_news(stage)
    await people[0].send("chốt")


async def vote_by_hands(stage, head):
    """Open a vote, enter all hands for it and count. Its result arrives before the next one."""
    await head.choose("Mở", "giơ tay đồng ý", "Kiểm phiếu")
    await wait_for_news(stage)


async def hold_conference(stage, people):
    head = people[0]
    await let_days_pass(stage, 14)
    await take_task(stage, head, "Điều hành", "có mặt đủ", "Trình bảng điểm")
    await send_all(head, "Hàm Rồng I.7 lên 3 vì đã bổ sung minh chứng")
    await head.choose("biểu quyết")
    await vote(stage, people, 1, 1, 1, 1, 2, 1)
    await head.send("mở")
    await vote(stage, people, 1, 1, 1, 1, 1, 3)
    await send_all(head, "lấy ý kiến việc góp quỹ cụm 2 triệu", "mở")
    await vote(stage, people, 1, 2, 1, 2, 1, 2)
    await wait_for_news(stage)
    await head.choose("UBND tỉnh", "Giơ tay")
    await vote_by_hands(stage, head)
    for school in SCHOOLS[1:3]:
        await head.choose(school)
        await vote_by_hands(stage, head)
    await head.choose("Bỏ qua bước", "Mời xác nhận")
    await wait_for_news(stage)
    await people[-1].choose("Đúng")
    await wait_for_news(stage)
    await stage.later(minutes=1)
    await head.choose("Bế mạc")
    await wait_for_news(stage)


def write_transcript(zalo, people):
    """Return the chats of the head, the deputy and one member; the other three are alike."""
    parts = []
    for person in (*people[:2], people[-1]):
        parts.append(f"======== {person.name}")
        parts += [
            f"→ {x.text}" if x.mine else f"{x.text}\n----" for x in zalo.arrivals.of(person.name)
        ]
    return SECRETS.sub("…", "\n".join(parts)) + "\n"


async def test_a_year_end_reads_as_approved(empty_url, tmp_path, monkeypatch):
    async with install(empty_url, tmp_path, monkeypatch) as installation:
        stage, units = installation.stage, [f"Trường THPT {name}" for name in SCHOOLS]
        people = [ZaloUser(installation, name) for name in PEOPLE[: len(units)]]
        await join(people, await set_up(installation, "Bot Zalo", TOKEN, units, TABLE))
        await stage.later(hours=1)
        await open_review_and_call_conference(stage, people[0], people[1:])
        await score_and_appraise(stage, people)
        await hold_conference(stage, people)
    transcript = write_transcript(installation.zalo, people)
    texts = [text for person in people for text in person.texts]
    long = [text for text in texts if len(text) > 600]
    print(f"the bot sent {len(texts)} messages, {len(long)} of them over 600 characters")
    if os.environ.get("APPROVE"):
        APPROVED.write_text(transcript, "utf-8")

    assert transcript == APPROVED.read_text("utf-8")
    assert len(long) <= 0.03 * len(texts)
    assert max(len(LETTERED.findall(text)) for text in texts) == 5
