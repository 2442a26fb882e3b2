"""The schools' year with photos, an item with levels, a signed copy and an objection."""

from tests.journeys.school_year_helpers import TABLE, appraise, decide_at_conference, present_table
from tests.journeys.year_helpers import (
    join,
    let_days_pass,
    open_review_and_call_conference,
    take_task,
    wait_for_news,
)

LEVELS = (
    ("3", "Xếp loại chi bộ", "6"),
    ("-", "Hoàn thành xuất sắc nhiệm vụ", "6"),
    ("-", "Hoàn thành tốt nhiệm vụ", "4"),
    ("-", "Hoàn thành nhiệm vụ", "2"),
    ("-", "Không hoàn thành nhiệm vụ", "0"),
)
TABLE_WITH_LEVELS = (*TABLE[:3], *LEVELS, *TABLE[4:])


async def work_through_eventful_year(stage, people, invitations):
    """Play the year. The last person is a clerk who proves her points and then objects."""
    head, *_, clerk = people
    await join(people, invitations)
    await stage.later(hours=1)
    await open_review_and_call_conference(stage, head, people[1:])
    await vote_from_afar(stage, head, clerk)
    await let_days_pass(stage, 4)
    await take_task(stage, head, "Bắt đầu tự chấm")
    for place, person in enumerate(people[:-1]):
        if person is not head:
            await person.follow_reminder()
        await person.send(f"I.7={5 - place},5")
        await submit_with_full_marks(person)

    await score_with_photos(clerk)
    await submit_with_full_marks(clerk)
    await clerk.choose("Gửi bản đã ký")
    await clerk.send_photo(3)
    await clerk.choose("Xong")

    await appraise(stage, people)
    await present_table(stage, head)
    await object_in_vain(stage, clerk, head)
    await decide_at_conference(stage, people)


async def vote_from_afar(stage, head, clerk):
    """Open a vote that the clock will end. The clerk's next message is sent below her receipt."""
    await wait_for_news(stage)
    await head.send("lấy ý kiến việc tổ chức giải bóng chuyền")
    await head.choose("Việc khác", "Mở biểu quyết")
    await wait_for_news(stage)
    await clerk.choose("Đồng ý")
    await clerk.go_home()


async def submit_with_full_marks(person):
    await person.confirm_part()
    await person.confirm_part()
    await person.choose("Nộp, tổng")


async def score_with_photos(clerk):
    """Answer from a part's list, prove two items, and correct an answer in a sentence."""
    await clerk.follow_reminder()
    await clerk.send("7")
    await clerk.send("0,5")
    await clerk.send_photo(1, "I.7")
    await clerk.send("3")
    await clerk.choose("Hoàn thành tốt")
    await clerk.send_photo(2, "I.3")
    await clerk.send("sửa mục I.7 thành 1")
    await clerk.choose("Đúng, lưu")


async def object_in_vain(stage, clerk, head):
    await wait_for_news(stage)
    await head.go_home()
    await clerk.send("đề nghị xem lại điểm mục II.4 lên 4 vì đã có minh chứng")
    await clerk.choose("Gửi")
    await wait_for_news(stage)
    await head.choose("Trả lời")
    await head.send("Minh chứng nộp sau hạn")
    await head.choose("Giữ nguyên điểm", "Gửi")
    await take_task(stage, head, "Điều hành")
