"""Units ask for one more point while the table is voted on, and the head answers."""

import re

from tests.journeys.troubled import checks
from tests.journeys.troubled.review import choose_from_pages
from tests.journeys.troubled.story import Sheet
from tests.journeys.year_helpers import take_task, wait_for_news

WAYS_TO_CORRECT = ("Sửa và biểu quyết lại", "xin xác nhận")


async def send_objections(review, voters):
    """Let units that filled in their own sheet object from their receipt, and return them."""
    objectors = [
        unit
        for unit in voters
        if unit.objects and unit in review.table.points and unit.sheet is not Sheet.ON_PAPER
    ]
    for unit in objectors:
        person = review.people[unit]
        await person.choose("Đề nghị xem lại điểm")
        await person.send("I.1")
        await person.send("Mục này chúng tôi bị tính thiếu")
        await person.choose("Gửi")
    return objectors


async def answer_objections(review, objectors):
    head = review.head
    for unit in objectors:
        checks.check_lock(review)
        await take_task(review.stage, head, "Trả lời")
        await choose_from_pages(head, unit.name)
        if review.story.accepts_objection:
            points = int(re.search(r"tự chấm: (\d+)", head.screen)[1])
            await head.send(f"{points + 1} vì đã có minh chứng")
            review.table.add_points(unit, 1)
        else:
            await head.send("giữ nguyên vì chưa có minh chứng")
        await _send_answer(review)


async def _send_answer(review):
    """Send the answer that is read back. If it needs consent, the first who is asked gives it."""
    head, *members = review.people.values()
    read = {member: set(member.texts) for member in members}
    await head.choose(next(filter(head.is_offered, WAYS_TO_CORRECT), "Gửi"))
    await wait_for_news(review.stage)

    for member in members:
        news = "\n".join(set(member.texts) - read[member])
        if "Cần đồng chí xác nhận" in news:
            await member.choose("Tôi xác nhận")
            return
        if "Có đề nghị sửa điểm" in news:
            await member.choose("Xem đề nghị", "Xác nhận sửa")
            return
