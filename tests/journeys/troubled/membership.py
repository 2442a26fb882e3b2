"""Units leave, join or merge on 1 January, before the old year is reviewed."""

from tests.journeys.troubled.cluster import CODE, use_invitation
from tests.journeys.troubled.model.hall import name_leader
from tests.journeys.troubled.review import News, choose_from_pages
from tests.journeys.year_helpers import wait_for_news


async def change_members(review):
    change = review.story.change
    head, *members = review.people.values()
    await review.wait_until(review.date_day(9, hour=8))
    await head.send("đơn vị, đại diện")
    await _describe_change(head, change)
    await head.send("01/01/2027")

    news = News(members)
    await head.choose("Ghi thay đổi")
    await wait_for_news(review.stage)
    if asked := news.list_readers("Cần đồng chí xác nhận"):
        await asked[0].choose("Tôi xác nhận")
        await wait_for_news(review.stage)
    if change.newcomer:
        await _invite_leader(review, change.newcomer)


async def _invite_leader(review, unit):
    head = review.head
    await head.go_home()
    await head.send("đơn vị, đại diện")
    await choose_from_pages(head, unit.name)
    await head.choose("Thêm Thủ trưởng")
    await head.send(name_leader(unit))
    code = review.stage.code_for(unit.name, cluster=CODE)
    person = await use_invitation(head.installation, unit.channel, unit.name, code)
    review.people[unit] = review.voters[unit] = person


async def _describe_change(head, change):
    if not change.leavers:
        await head.choose("Thêm đơn vị")
    elif not change.newcomer:
        await choose_from_pages(head, change.leavers[0].name)
        await head.choose("Giải thể")
    else:
        await choose_from_pages(head, change.leavers[0].name)
        await head.choose("Sáp nhập")
        await choose_from_pages(head, change.leavers[1].name)
        await head.choose("đơn vị mới")

    if unit := change.newcomer:
        await head.send(f"Xã {unit.name}; {unit.name}")
