"""The approved year: six schools go from their invitations to the closed conference in a chat."""

import re

from bot.playground.telegram.state import DEFAULT_TOKEN
from tests.journeys.people_helpers import ZaloUser
from tests.journeys.year_helpers import (
    chair,
    join,
    let_days_pass,
    open_review_and_call_conference,
    set_up,
    take_task,
    wait_for_news,
)
from tests.newcomer.mind import PEOPLE
from tests.zalo.platforms import TOKEN

SCHOOLS = ("Lê Lợi", "Nguyễn Trãi", "Quang Trung", "Hàm Rồng", "Đông Sơn", "Ba Đình")
UNITS = tuple(f"Trường THPT {name}" for name in SCHOOLS)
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
ABSENT = SCHOOLS.index("Đông Sơn")
YES = "Đồng ý"
NO = "Không đồng ý"
ABSTAIN = "Không có ý kiến"


async def invite_schools(installation, user, size=None, table=TABLE, **when):
    """Set the cluster up for a class of user, and return the people and their invitations."""
    units = UNITS[:size]
    people = [user(installation, name) for name in PEOPLE[: len(units)]]
    if user is ZaloUser:
        return people, await set_up(installation, "Bot Zalo", TOKEN, units, table, **when)
    return people, await set_up(installation, "Telegram", DEFAULT_TOKEN, units, table, **when)


async def work_through_year(stage, people, invitations):
    await join(people, invitations)
    await stage.later(hours=1)
    await open_review_and_call_conference(stage, people[0], people[1:])
    await score_and_appraise(stage, people)
    await hold_conference(stage, people)


async def score_and_appraise(stage, people):
    head = people[0]
    await let_days_pass(stage, 4)
    await take_task(stage, head, "Bắt đầu tự chấm")
    for place, person in enumerate(people):
        if person is not head:
            await person.follow_reminder()
        await person.choose("Chuyển đổi số")
        await person.send(f"{5.5 - place:g}".replace(".", ","))
        await person.confirm_part()
        await person.confirm_part()
        await person.choose("Nộp, tổng")
    await appraise(stage, people)


async def appraise(stage, people):
    head, deputy, *others = people
    await take_task(stage, head, "Chốt tự chấm", "Chốt tự chấm", "Thẩm định", SCHOOLS[-1])
    await head.send("II.4=3 vì thiếu minh chứng")
    await head.choose("Lưu mục", *["Công nhận"] * 5)
    await take_task(stage, deputy, "Thẩm định điểm", "Duyệt lần lượt", "Công nhận")
    await others[-1].choose("Xem kết quả", "Không giải trình")


async def vote(stage, people, *choices):
    """Let everybody cast her choice in one message, and the head count."""
    await wait_for_news(stage)
    for person, choice in zip(people, choices, strict=True):
        await person.choose(choice)
    await wait_for_news(stage)
    await chair(stage, people[0], "Kiểm phiếu")


async def vote_by_hands(stage, head, against=""):
    """Open a vote, enter the hands and count. Its result arrives before the next one."""
    await chair(stage, head, "Mở b")
    if against:
        await head.send(against)
        await head.choose("Ghi ")
    else:
        await chair(stage, head, "giơ tay đồng ý")
    await chair(stage, head, "Kiểm phiếu")
    await wait_for_news(stage)


async def hold_conference(stage, people):
    await present_table(stage, people[0])
    await decide_at_conference(stage, people)


async def present_table(stage, head):
    await let_days_pass(stage, 14)
    await head.send("bắt đầu họp")
    await head.send(f"vắng {SCHOOLS[ABSENT]}")
    await head.choose("Ghi ", "Trình bảng điểm")


async def decide_at_conference(stage, people):
    head = people[0]
    present = [person for person in people if person is not people[ABSENT]]
    await head.send("Hàm Rồng I.7 lên 3 vì đã bổ sung minh chứng")
    await head.choose("biểu quyết")
    await vote(stage, present, YES, YES, YES, NO, YES)
    await chair(stage, head, "Mở biểu quyết")
    await vote(stage, present, YES, YES, YES, YES, ABSTAIN)
    await head.send("lấy ý kiến việc góp quỹ cụm 2 triệu")
    await head.choose("Việc khác")
    await head.choose("Mở biểu quyết")
    await vote(stage, present, YES, NO, YES, YES, NO)
    await wait_for_news(stage)

    await head.choose("UBND tỉnh")
    await head.send("giơ tay")
    await vote_by_hands(stage, head)
    await head.choose(SCHOOLS[1])
    await vote_by_hands(stage, head, against=SCHOOLS[3])
    await head.choose(SCHOOLS[2])
    await vote_by_hands(stage, head)

    await head.choose("Bỏ qua bước", "Mời xác nhận")
    await wait_for_news(stage)
    await people[-1].choose("Đúng")
    await wait_for_news(stage)
    await stage.later(minutes=1)
    # In Telegram, the letter about her own unit's honour stands below that question.
    if any("Ai chủ trì và ký văn bản?" in text for text in head.texts[-2:]):
        await head.send("Nguyễn Văn An, Hiệu trưởng")
    await head.choose("Bế mạc")
    await wait_for_news(stage)


def write_transcript(zalo, people):
    """Return these people's chats in Zalo, without codes and hashes."""
    parts = []
    for person in people:
        parts.append(f"======== {person.name}")
        parts += [
            f"→ {x.text}" if x.mine else f"{x.text}\n----"
            for x in zalo.arrivals.list_messages(person.name)
        ]
    return SECRETS.sub("…", "\n".join(parts)) + "\n"
