"""A review of four schools whose head knows only `/bieuquyet`, and picks from what it shows."""

from tests.journeys.school_year_helpers import NO, SCHOOLS, YES
from tests.journeys.year_helpers import (
    join,
    open_review_and_call_conference,
    take_task,
    wait_for_news,
)
from tests.meetings.signer_helpers import let_leaders_sign

VOTE = "/bieuquyet"
SIZE = 4


async def submit_sheets(stage, people, invitations, *, has_meeting):
    """Go from the invitations to the last sheet, or on to the day of the conference."""
    head, *members = people
    await join(people, invitations)
    await stage.later(hours=1)
    if has_meeting:
        await open_review_and_call_conference(stage, head, members)
    else:
        await take_task(stage, head, "Mở đợt", "Mở đợt")

    for place, person in enumerate(people):
        await take_task(stage, person, "Bắt đầu tự chấm", "Chuyển đổi số")
        await person.send(str(5 - place))
        await person.confirm_part()
        await person.confirm_part()
        await person.choose("Nộp, tổng")
    if has_meeting:
        await stage.later(days=18)
    await wait_for_news(stage)


async def cast_votes(stage, people, *choices, motions=1):
    await wait_for_news(stage)
    for person, choice in zip(people, choices, strict=True):
        for _ in range(motions):
            if not person.is_offered(NO):
                await person.send(VOTE)
            await person.choose(choice)
    await wait_for_news(stage)


async def open_named_vote(head):
    if "ghi tên" not in head.screen:
        await head.choose("Đổi hình thức", "ghi tên")
    await head.choose("Mở biểu quyết")


async def count_votes(stage, head, matter):
    if not head.is_offered("Kiểm phiếu"):
        await head.send(VOTE)
        await head.choose(matter)
    await head.choose("Kiểm phiếu")
    if head.is_offered("Kết thúc và"):
        await head.choose("Kết thúc và")
    await wait_for_news(stage)


async def decide_review(stage, people, *, is_year_end, has_meeting):
    head = people[0]
    await head.send(VOTE)
    await head.choose("Thông qua")
    if has_meeting:
        await head.choose("ó mặt đủ")
    await head.choose("Mở biểu quyết")
    await cast_votes(stage, people, YES, YES, YES, NO)
    await count_votes(stage, head, "Thông qua")
    if not is_year_end:
        return

    await head.send(VOTE)
    await head.choose("Khen thưởng", "UBND tỉnh")
    await open_named_vote(head)
    await cast_votes(stage, people, *[YES] * SIZE, motions=3)
    await count_votes(stage, head, "Khen thưởng")

    for nominee in SCHOOLS[1:3]:
        await head.send(VOTE)
        await head.choose("Bầu Cụm", nominee)
        await open_named_vote(head)
        await cast_votes(stage, people, *[YES] * SIZE)
        await count_votes(stage, head, "Bầu Cụm")

    if has_meeting:
        stage.do(let_leaders_sign)
        await head.choose("Bỏ qua bước", "Bế mạc")
    else:
        await head.choose("Công bố", "Công bố")
    await wait_for_news(stage)
