"""With only a bot's token, ten units go from their invitations to true minutes in chat alone.

`-s` prints how many messages the Zalo bot has sent.
"""

import re

from bot.playground.telegram.state import DEFAULT_TOKEN
from bot.zalo.quota import FREE_PLAN, count_sent
from models.people.tables import AddressKind, Device
from tests.journeys.installation_helpers import install
from tests.journeys.people_helpers import OfficePC, TelegramUser, ZaloUser
from tests.journeys.year_helpers import (
    chair,
    join,
    let_days_pass,
    open_review_and_call_conference,
    set_up,
    take_task,
    wait_for_news,
)
from tests.meetings.signer_helpers import let_leaders_sign
from tests.newcomer.checks import MINUTES, Paper, read_archive
from tests.newcomer.mind import PEOPLE
from tests.zalo.platforms import TOKEN

UNITS = (
    "Sở Nội vụ",
    "Sở Tư pháp",
    "Sở Tài chính",
    "Sở Y tế",
    "Sở Xây dựng",
    "Sở Công Thương",
    "Sở Ngoại vụ",
    "Sở Du lịch",
    "Thanh tra tỉnh",
    "Ban Dân tộc",
)
TABLE = (
    ("I", "Thực hiện nhiệm vụ chuyên môn", "500"),
    *((str(row), f"Hoàn thành nhiệm vụ số {row}", "50") for row in range(1, 11)),
    ("II", "Công tác thi đua, khen thưởng", "500"),
    *((str(row), f"Tổ chức phong trào số {row}", "50") for row in range(1, 11)),
    ("", "Tổng cộng", "1000"),
)
CHOICES = (*["Đồng ý"] * 8, "Không có ý kiến", "Không đồng ý")
"""How each unit votes on the score table."""
LOOPBACK = re.compile(r"127\.0\.0\.1|localhost|\[::1\]")
LOST_SHARE, SEED = 0.1, 1
"""The seed loses the ninth and the tenth message."""


async def submit_sheet(person, lost_points):
    """Fall short in the first item of each part."""
    for item, points in (("nhiệm vụ số 1", 50 - lost_points), ("phong trào số 1", 48)):
        await person.choose(item)
        await person.send(str(points))
        await person.confirm_part()
    await person.choose(f"Nộp, tổng {998 - lost_points}")
    assert "Mã tiếp nhận" in person.screen


async def appraise(stage, head, deputy, last):
    await take_task(stage, head, "Chốt tự chấm", "Chốt tự chấm")
    await take_task(stage, head, "Thẩm định điểm", UNITS[-1])
    await head.send("II.2=45 vì thiếu minh chứng")
    await head.choose("Lưu mục II.2")
    await take_task(
        stage, head, "Thẩm định điểm", "Duyệt lần lượt", *["Công nhận"] * (len(UNITS) - 1)
    )
    await take_task(stage, deputy, "Thẩm định điểm", "Duyệt lần lượt", "Công nhận")
    await last.choose("Xem kết quả thẩm định")
    assert "50 → 45 · thiếu minh chứng" in last.screen
    await last.choose("Không giải trình")


async def work_until_first_vote(stage, people):
    head, *members = people
    await stage.later(hours=1)
    await open_review_and_call_conference(stage, head, members)
    await let_days_pass(stage, 7)
    await take_task(stage, head, "Bắt đầu tự chấm")
    await submit_sheet(head, 1)
    for lost_points, member in enumerate(members, 2):
        await member.follow_reminder()
        await submit_sheet(member, lost_points)
    await appraise(stage, head, members[0], members[-1])
    await let_days_pass(stage, 11)
    await chair(stage, head, "Có mặt đủ", "Trình bảng điểm", "Mở biểu quyết thông qua")
    await wait_for_news(stage)


async def vote_without_awaiting_receipts(installation, people):
    """Let Zalo lose two votes, which only the bot and the chair can notice."""
    stage, head = installation.stage, people[0]
    installation.zalo.lose_share(LOST_SHARE, SEED)
    votes = zip(people, CHOICES, strict=True)
    lost = {voter: choice for voter, choice in votes if not await voter.send_once(choice)}
    assert list(lost) == people[8:]

    await stage.later(minutes=2)
    assert "8/10" in head.screen
    assert [unit for unit in UNITS[1:] if unit in head.screen] == list(UNITS[8:])
    assert [x for x in people if "chưa nhận được trả lời" in x.screen] == list(lost)
    for voter, choice in lost.items():
        await voter.choose(choice)


async def vote_on_honours_on_paper(stage, people):
    await chair(stage, people[0], "UBND tỉnh", "Mở bình xét")
    await wait_for_news(stage)
    tellers = [person for person in people if "Mời đồng chí kiểm phiếu" in person.screen]
    assert len(tellers) == 2
    for teller in tellers:
        await teller.choose("thu đủ 10")
        for _ in range(3):
            await teller.send("9 1 0 0")
        await teller.choose("Xác nhận số liệu")
    await chair(stage, people[0], "Công bố kết quả")


async def vote_on_honours_in_secret(stage, people):
    await chair(stage, people[0], "UBND tỉnh", "Mở bình xét")
    await wait_for_news(stage)
    for voter in people:
        answer = "Không đồng ý" if voter is people[-1] else "Đồng ý"
        await voter.choose("Bỏ phiếu", *[answer] * 3, "Xác nhận")
    await chair(stage, people[0], "Kiểm phiếu")


async def elect_and_close(stage, head, witness):
    await chair(stage, head, UNITS[1], "Giơ tay", "Mở bầu", "giơ tay đồng ý", "Kiểm phiếu")
    await chair(stage, head, UNITS[2], "Mở bầu", "giơ tay đồng ý", "Kiểm phiếu")
    stage.do(let_leaders_sign)
    await chair(stage, head, "Bỏ qua bước", "Mời xác nhận")
    await wait_for_news(stage)
    await witness.choose("Đúng")
    await chair(stage, head, "Bế mạc và nhận")
    await wait_for_news(stage)


async def fetch_minutes_at_pc(stage, head):
    await head.send("đăng nhập")
    pc = OfficePC(stage)
    await pc.open("/vao")
    await pc.press(pc.main_button, {"code": re.search(r"\w{4}-\w{4}", head.screen)[0]})
    await pc.choose("Hồ sơ đề nghị")
    await pc.choose("Tải hồ sơ")
    await pc.open("/s/")
    return read_archive(await pc.download(pc.files[0]))[MINUTES]


def check_minutes(minutes, secret_form):
    """Compare the minutes with what the people have entered."""

    def read_column(heading):
        return [(row["Đơn vị"], row[heading]) for row in minutes.rows if heading in row]

    totals = [str(points) for points in (*range(997, 988, -1), 988 - 5)]
    assert read_column("Người dự họp") == list(zip(UNITS, PEOPLE, strict=True))
    assert read_column("Điểm cuối cùng") == list(zip(UNITS, totals, strict=True))
    results = [
        "thông qua bảng điểm thi đua năm 2026, với 8/10 đơn vị đồng ý",
        f"Không đồng ý: 1 đơn vị ({UNITS[9]}); Không có ý kiến: 1 đơn vị ({UNITS[8]})",
        *(f"cho {unit}, với 9/10 phiếu đồng ý, đạt 90% ({secret_form})" for unit in UNITS[:3]),
        f"bầu {UNITS[1]} làm Cụm trưởng năm 2027, với 10/10",
        f"bầu {UNITS[2]} làm Cụm phó năm 2027, với 10/10",
        f"{UNITS[5]} đã xác nhận danh sách giơ tay",
    ]
    assert [result for result in results if result not in minutes.text] == []


async def test_by_zalo_alone_with_a_tenth_of_the_messages_lost(empty_url, tmp_path, monkeypatch):
    async with install(empty_url, tmp_path, monkeypatch) as installation:
        stage, zalo = installation.stage, installation.zalo
        people = [ZaloUser(installation, name) for name in PEOPLE]
        invitations = await set_up(installation, "Bot Zalo", TOKEN, UNITS, TABLE)
        zalo.lose_share(LOST_SHARE, SEED)
        await join(people, invitations)
        await work_until_first_vote(stage, people)
        await vote_without_awaiting_receipts(installation, people)
        await chair(stage, people[0], "Kiểm phiếu")
        await vote_on_honours_on_paper(stage, people)
        await elect_and_close(stage, people[0], people[5])
        assert stage.rows(Device) == []

        check_minutes(await fetch_minutes_at_pc(stage, people[0]), "bỏ phiếu kín bằng phiếu giấy")
        sent = stage.do(lambda session: count_sent(session, AddressKind.ZALO_BOT, stage.clock()))

    print(f"the bot sent {sent}; people sent {len(zalo.arrivals) - sent}, {len(zalo.dropped)} lost")
    assert [x.text for x in zalo.arrivals if LOOPBACK.search(x.text)] == []
    assert sent == sum(len(person.texts) for person in people)
    assert sent < FREE_PLAN / 6


async def test_by_telegram_alone(empty_url, tmp_path, monkeypatch):
    async with install(empty_url, tmp_path, monkeypatch) as installation:
        stage, people = installation.stage, [TelegramUser(installation, name) for name in PEOPLE]
        invitations = await set_up(installation, "Telegram", DEFAULT_TOKEN, UNITS, TABLE)
        await join(people, invitations)
        await work_until_first_vote(stage, people)
        for voter, choice in zip(people, CHOICES, strict=True):
            await voter.choose(choice)
        await chair(stage, people[0], "Kiểm phiếu")
        await vote_on_honours_in_secret(stage, people)
        await elect_and_close(stage, people[0], people[5])
        assert stage.rows(Device) == []

    check_minutes(Paper(*people[0].phone.files[0]), "bỏ phiếu kín")
    sent = [*invitations, *map(str, stage.world.calls.rows)]
    assert sum("Mã tiếp nhận" in text for text in sent) >= len(UNITS)
    assert [text for text in sent if LOOPBACK.search(text)] == []
