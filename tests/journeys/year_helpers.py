"""The steps with which a year in chat begins, and the waiting between its steps."""

import re

from bot.admin.links import ROOT, SIGN_IN
from tests.admin.clerk import new_secret
from tests.criteria.own_tables import word_file
from tests.journeys.people_helpers import OfficePC

SAMPLE_TABLE = object()


async def set_up(
    installation, bot, token, units, table, day="27/11/2026", beginning="calendar-2026-review"
):
    """Go through the set-up pages at the PC, and return the texts of the invitations."""
    pc = OfficePC(installation.stage)
    await pc.open(ROOT + SIGN_IN)
    await pc.press(pc.main_button, {"line.link": new_secret(installation.stage)})
    roster = "\n".join([f"{units[0]} (Cụm trưởng)", f"{units[1]} (Cụm phó)", *units[2:]])
    await pc.choose(
        "Tiếp tục",
        {"Tên cụm": "Cụm thi đua số 3", "mỗi dòng": roster, "Sắp tới": beginning},
    )
    await pc.choose("Tạo cụm")
    await pc.choose("Tiếp theo")
    if table is SAMPLE_TABLE:
        await pc.choose("Dùng bảng mẫu")
    else:
        await pc.press(pc.main_button, file=("bang-diem.docx", word_file(table)))
        await pc.choose("Đúng, tiếp tục")
    await pc.choose("Dùng bảng này")
    await pc.choose("Tiếp theo")
    await pc.choose("Tiếp tục", {"Ngày": day})
    await pc.choose("Chọn ngày này")
    await pc.choose("Cách tham gia")
    await pc.choose(bot)
    await pc.choose("Thử và lưu", {"oken": token})
    await installation.load_settings()
    await pc.choose("Tiếp tục")
    await pc.choose("Mời các đại diện")
    return [text.text_content() for text in pc.tree.xpath("//section[button]/p")]


async def join(people, invitations):
    for person, invitation in zip(people, invitations, strict=True):
        await person.send(re.search(r"^\w{5}-\w{5}$", invitation, re.MULTILINE)[0])
        await person.choose("Đúng")
        await person.send(person.name)


async def wait_for_news(stage):
    """Let the letters be sent, and then the notifications that gather them."""
    await stage.later(seconds=10)
    await stage.later(seconds=35)


async def let_days_pass(stage, days):
    for _ in range(days):
        await stage.later(days=1)
    await wait_for_news(stage)


async def take_task(stage, person, *labels):
    await wait_for_news(stage)
    await person.go_home()
    await person.choose(*labels)


async def chair(stage, head, *labels):
    """Take the conference's next steps, going back to its screen if news has covered it."""
    for label in labels:
        if not head.is_offered(label):
            await take_task(stage, head, "Điều hành")
        await head.choose(label)


async def open_review_and_call_conference(stage, head, members):
    await take_task(stage, head, "Mở đợt", "Mở đợt")
    await take_task(stage, head, "Mời họp", "Theo lịch năm")
    await head.send("Hội trường tầng 3")
    await head.choose("Triệu tập")
    await wait_for_news(stage)
    for member in members:
        await member.choose("Dự họp")
